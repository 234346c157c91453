// Package simtest helps to test packages that store or send runs. It abbreviates rule sets for golden
// files, and adds a fake behavior version for the duration of a test. The functions that add a version
// modify [sim.BehaviorVersions], so they must not be used in parallel tests.
package simtest

import (
	"slices"
	"testing"

	"raftplay/raft/sim"
)

// NextVersion is the name of the version that [AddVersion] and [AddVersionWithFix] add.
const NextVersion = "next"

// FixText is the description of the fake fix in the version that [AddVersionWithFix] adds.
const FixText = "Leaders no longer begin their term with a no-op."

// AddVersion adds a behavior version with different defaults. It inverts fastBackup in every
// profile and uses five nodes. Runs from older versions replay unchanged.
func AddVersion(t testing.TB) {
	t.Helper()
	installVersions(t, slices.Clone(sim.BehaviorVersions), "")
}

// AddVersionWithFix is like [AddVersion], but also simulates a bug fix that changes how older runs
// replay. After the fix, a new leader does not append a no-op entry.
func AddVersionWithFix(t testing.TB) {
	t.Helper()
	versions := slices.Clone(sim.BehaviorVersions)
	for i, v := range versions {
		v.Profiles = slices.Clone(v.Profiles)
		for k := range v.Profiles {
			v.Profiles[k].Rules.LeaderNoOp = false
		}
		v.Defaults.Rules.LeaderNoOp = false
		versions[i] = v
	}
	installVersions(t, versions, FixText)
}

// installVersions replaces the behavior versions until the test ends. It installs versions, followed by the version
// that [AddVersion] describes, which lists the given fixes.
func installVersions(t testing.TB, versions []sim.BehaviorVersion, fixes string) {
	original := sim.BehaviorVersions
	t.Cleanup(func() { sim.BehaviorVersions = original })

	next := versions[len(versions)-1]
	next.Version = NextVersion
	next.Fixes = fixes
	next.Profiles = slices.Clone(next.Profiles)
	for i := range next.Profiles {
		r := &next.Profiles[i].Rules
		r.FastBackup = !r.FastBackup
	}
	next.Defaults.Rules = next.Profiles[0].Rules
	next.Defaults.Nodes = 5

	sim.BehaviorVersions = append(versions, next)
}
