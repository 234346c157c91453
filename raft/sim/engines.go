package sim

import (
	"fmt"
	"strings"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// EngineVersion is a version of the engine: what the names and the defaults in a run's
// settings stood for when it was the newest, by value. So a run of an older engine
// plays as it did, although a profile has got more rules since, or a default is
// another.
//
// A new version is needed when the same settings and actions no longer give the
// same messages and states. What somebody may want back becomes a rule, which the
// profiles of the older versions have as it was: off, if nothing is said. What was
// a mistake is mended without a rule, and Mended says so. Then: an entry here, the
// hashes of golden_test.go, and in tests/compat a new wing, and a verdict on every
// piece of the old ones that is no longer the same.
type EngineVersion struct {
	Version  string
	Profiles []raft.Profile // the first is the default
	Defaults Config         // what settings leave out; Rules are those of the first profile
	Mended   string         // what earlier versions did otherwise, and no rule brings back: a sentence, "" if nothing
	Knows    trace.Knows    // what there was to say: hashes of its runs cover that, and nothing that came later
}

// EngineVersions are all of them, the newest last. An entry never changes once it is
// released: links, kept sessions and scenarios rest on it.
var EngineVersions = []EngineVersion{{
	Version: "1",
	Profiles: []raft.Profile{
		{Name: "paper", Rules: paper1},
		{Name: "production", Rules: production1},
		{Name: "raftengine", Rules: raftengine1},
	},
	Defaults: Config{
		Nodes:   3,
		Rules:   paper1,
		Timers:  Timers{ElectionMin: 150, ElectionMax: 300, Heartbeat: 50},
		Links:   Links{LatencyMin: 5, LatencyMax: 15},
		Clients: Clients{Count: 1},
		Disk:    Disk{LatencyMin: 1, LatencyMax: 10},
		Seed:    1,
	},
	Knows: trace.Knows{MessageFields: 18, Fields: trace.SnapshotDigest, Notes: raft.NoteSays},
}, {
	Version: "2",
	Profiles: []raft.Profile{
		{Name: "paper", Rules: paper2},
		{Name: "production", Rules: production2},
		{Name: "raftengine", Rules: raftengine2},
	},
	Defaults: Config{
		Nodes:   3,
		Rules:   paper2,
		Timers:  Timers{ElectionMin: 150, ElectionMax: 300, Heartbeat: 50},
		Links:   Links{LatencyMin: 5, LatencyMax: 15},
		Clients: Clients{Count: 1},
		Disk:    Disk{LatencyMin: 1, LatencyMax: 10},
		Seed:    1,
	},
	Mended: "A follower that has lost entries is sent them again, and a rejection because of an old term no longer moves nextIndex.",
	Knows:  trace.Knows{MessageFields: 21, Fields: trace.AnswersEmptied, Notes: raft.NoteContinues, Answers: true},
}, {
	Version: "3",
	Profiles: []raft.Profile{
		{Name: "paper", Rules: paper3},
		{Name: "production", Rules: production3},
		{Name: "raftengine", Rules: raftengine3},
	},
	Defaults: Config{
		Nodes:   3,
		Rules:   paper3,
		Timers:  Timers{ElectionMin: 150, ElectionMax: 300, Heartbeat: 50},
		Links:   Links{LatencyMin: 5, LatencyMax: 15},
		Clients: Clients{Count: 1},
		Disk:    Disk{LatencyMin: 1, LatencyMax: 10},
		Seed:    1,
	},
}}

// Newest returns the newest version: the one that plays.
func Newest() EngineVersion { return EngineVersions[len(EngineVersions)-1] }

// EngineNamed returns a version, the newest one for "".
func EngineNamed(version string) (EngineVersion, error) {
	if version == "" {
		return Newest(), nil
	}
	versions := make([]string, len(EngineVersions))
	for i, e := range EngineVersions {
		if e.Version == version {
			return e, nil
		}
		versions[i] = e.Version
	}
	return EngineVersion{}, fmt.Errorf("unknown engine %.20q: this program knows %s", version, strings.Join(versions, ", "))
}

// Profile returns what the engine's profile of this name stood for.
func (e EngineVersion) Profile(name string) (raft.Profile, error) {
	names := make([]string, len(e.Profiles))
	for i, p := range e.Profiles {
		if p.Name == name {
			return p, nil
		}
		names[i] = p.Name
	}
	return raft.Profile{}, fmt.Errorf("unknown profile %q: the profiles are %s", name, strings.Join(names, ", "))
}

// MendedSince tells what was mended after a version, in the words of the later ones.
func MendedSince(version string) string {
	var mended []string
	for i := len(EngineVersions) - 1; i >= 0 && EngineVersions[i].Version != version; i-- {
		if m := EngineVersions[i].Mended; m != "" {
			mended = append([]string{m}, mended...)
		}
	}
	return strings.Join(mended, " ")
}
