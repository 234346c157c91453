package sim

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
)

// BehaviorVersion records what the profile names and default settings meant in one release. Links,
// stored sessions and scenarios name their version, so they replay unchanged after a profile or a
// default changes.
type BehaviorVersion struct {
	Version  string
	Profiles []raft.Profile // Profiles lists the rule profiles of this version. The first is the default.
	// Defaults holds the values of omitted settings, including the rules of the default profile.
	Defaults Config
	Fixes    string // user-facing description of the bugs that this version fixed, or ""
}

// versionDelta defines a behavior version by its differences from the next one.
type versionDelta struct {
	version string
	fixes   string
	// revertRules maps a profile name to a function that undoes the next version's changes to that profile.
	revertRules map[string]func(*raft.Rules)
	// revertDefaults undoes the next version's changes to the default settings. It may be nil.
	revertDefaults func(*Config)
}

// versionDeltas lists all behavior versions, oldest first. The last one uses [raft.Profiles] and
// latestDefaults unchanged. A version is named after the release that introduced it.
//
// Add a version whenever the same settings and actions would produce different messages or states:
//
//  1. Append an entry here. In the previous entry, revert each rule, parameter and default that
//     changed. Describe any bug that was fixed without a rule in the new entry's fixes field.
//  2. Add the version to testdata/profiles.txt and its hash to golden_test.go.
//  3. Record an archive for it in tests/compat, and list any old fixture whose result has changed.
//
// A digest covers every field of a message or of a node's state that is not zero. If a new field is
// also set under the settings of an earlier version, [Run.FindDivergence] must leave that field out
// when it checks a digest of that version.
var versionDeltas = []versionDelta{{version: "1.0"}}

// latestDefaults holds the default settings of the latest version, apart from the rules.
var latestDefaults = Config{
	Nodes:   3,
	Timers:  Timers{ElectionMin: 150, ElectionMax: 300, Heartbeat: 50},
	Network: Network{LatencyMin: 5, LatencyMax: 15},
	Clients: Clients{Count: 1},
	Disk:    Disk{LatencyMin: 1, LatencyMax: 10},
	Seed:    1,
}

// BehaviorVersions lists all behavior versions, oldest first. The values of a released version must
// never change, because links, stored sessions and scenarios depend on them.
var BehaviorVersions = buildVersions(versionDeltas, raft.Profiles, latestDefaults)

// buildVersions computes every version by applying the deltas, newest first, to the latest profiles
// and defaults.
func buildVersions(deltas []versionDelta, profiles []raft.Profile, defaults Config) []BehaviorVersion {
	versions := make([]BehaviorVersion, len(deltas))
	for i, delta := range slices.Backward(deltas) {
		profiles = slices.Clone(profiles) // The newer version keeps the original.
		for k := range profiles {
			if revert := delta.revertRules[profiles[k].Name]; revert != nil {
				revert(&profiles[k].Rules)
			}
		}

		if delta.revertDefaults != nil {
			delta.revertDefaults(&defaults)
		}
		defaults.Rules = profiles[0].Rules // The first profile is the default.

		versions[i] = BehaviorVersion{
			Version:  delta.version,
			Profiles: profiles,
			Defaults: defaults,
			Fixes:    delta.fixes,
		}
	}
	return versions
}

// LatestVersion returns the newest behavior version, which new runs use.
func LatestVersion() BehaviorVersion { return BehaviorVersions[len(BehaviorVersions)-1] }

// VersionByName returns the behavior version with the given name, or the latest one if the name is
// empty. If there is no such version, the error lists the supported ones.
func VersionByName(version string) (BehaviorVersion, error) {
	if version == "" {
		return LatestVersion(), nil
	}
	names := make([]string, len(BehaviorVersions))
	for i, v := range BehaviorVersions {
		if v.Version == version {
			return v, nil
		}
		names[i] = v.Version
	}
	return BehaviorVersion{}, fmt.Errorf(
		"unknown behavior version %.20q: the supported versions are %s, and later versions need a newer Raftplay",
		version, strings.Join(names, ", "))
}

// Profile returns the named profile as it was defined in this version. If there is no such profile,
// the error lists the valid names.
func (v BehaviorVersion) Profile(name string) (raft.Profile, error) {
	names := make([]string, len(v.Profiles))
	for i, p := range v.Profiles {
		if p.Name == name {
			return p, nil
		}
		names[i] = p.Name
	}
	return raft.Profile{}, fmt.Errorf("unknown profile %q: the profiles are %s", name, strings.Join(names, ", "))
}

// FixesSince returns the descriptions of all bugs that were fixed after the given version, oldest
// first, or "" if there are none.
func FixesSince(version string) string {
	var fixes []string
	for _, v := range slices.Backward(BehaviorVersions) {
		if v.Version == version {
			break
		}
		if v.Fixes != "" {
			fixes = append(fixes, v.Fixes)
		}
	}
	slices.Reverse(fixes)
	return strings.Join(fixes, " ")
}
