package lang_test

import (
	"strings"
	"testing"

	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
)

const pinned = "title: T\nprofile: production\nbehaviorVersion: 1.0\n" +
	"steps:\n  - timeout: N-1\n  - drain\n  - request: {node: N-1, command: set x 1}\n  - drain\n"

func mustParse(t *testing.T, text string) *lang.Scenario {
	t.Helper()
	s, err := lang.Parse("s.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func tablesOf(t *testing.T, s *lang.Scenario) string {
	t.Helper()
	p, err := s.Play()
	if err != nil {
		t.Fatal(err)
	}
	return export.FormatTables(trace.Tables(p.Run().Journal()))
}

// A scenario with behaviorVersion keeps that version's defaults. A scenario without it uses the
// latest version.
func TestScenariosPinTheirBehaviorVersion(t *testing.T) {
	unpinned := strings.Replace(pinned, "behaviorVersion: 1.0\n", "", 1)
	was := mustParse(t, unpinned)
	if again := mustParse(t, pinned); again.Config != was.Config || again.BehaviorVersion != "1.0" || was.BehaviorVersion != sim.LatestVersion().Version {
		t.Errorf("version 1.0 is the latest, but the scenarios differ: %+v and %+v", again, was)
	}
	table := tablesOf(t, was)
	t.Run("raised", func(t *testing.T) {
		simtest.AddVersion(t)
		if again := mustParse(t, pinned); again.Config != was.Config || again.BehaviorVersion != "1.0" || tablesOf(t, again) != table {
			t.Errorf("the configuration of version 1.0 changed from %+v to %+v", was.Config, again.Config)
		}
		if now := mustParse(t, unpinned); now.BehaviorVersion != simtest.NextVersion || now.Config.Nodes != 5 || now.Config.Rules.FastBackup {
			t.Errorf("the latest version has the configuration %+v", now.Config)
		}
		as, err := lang.ParseStored("1.0", "s.yaml", []byte(unpinned))
		if err != nil || as.Config != was.Config || as.BehaviorVersion != "1.0" {
			t.Errorf("parsed with default version 1.0: %+v, %v", as, err)
		}
		over, err := lang.ParseStored("1.0", "s.yaml", []byte(strings.Replace(pinned, "behaviorVersion: 1.0", "behaviorVersion: "+simtest.NextVersion, 1)))
		if err != nil || over.BehaviorVersion != simtest.NextVersion {
			t.Errorf("the file's version should override the default: %v", err)
		}
		if unknown, err := lang.ParseStored("0", "s.yaml", []byte(unpinned)); err != nil || unknown.BehaviorVersion != simtest.NextVersion {
			t.Errorf("parsed with an unknown default version: %v", err)
		}
	})
	t.Run("mended", func(t *testing.T) {
		simtest.AddVersionWithFix(t)
		if tablesOf(t, mustParse(t, pinned)) == table {
			t.Error("a bug fix should also apply to pinned versions")
		}
	})
}

// An unknown behavior version is reported with its position and the known versions.
func TestUnknownBehaviorVersionIsRejected(t *testing.T) {
	for text, want := range map[string]string{
		strings.Replace(pinned, "behaviorVersion: 1.0", "behaviorVersion: 9", 1): `s.yaml:3:18: unknown behavior version "9": ` +
			`the supported versions are 1.0, and later versions need a newer Raftplay`,
		strings.Replace(pinned, "behaviorVersion: 1.0", "behaviorVersion: [1]", 1): "s.yaml:3:18: expected a behavior version, got a list",
		strings.Replace(pinned, "behaviorVersion: 1.0", "behaviorVersion:", 1):     "s.yaml:3:1: missing value: expected a behavior version",
	} {
		if _, err := lang.Parse("s.yaml", []byte(text)); err == nil || err.Error() != want {
			t.Errorf("%q:\n got %v\nwant %s", text, err, want)
		}
	}
}

// An encoded run names its behavior version unless that is the latest, and it replays identically.
func TestEncodeWritesOldBehaviorVersion(t *testing.T) {
	record := func(s *lang.Scenario) string {
		p, err := s.Play()
		if err != nil {
			t.Fatal(err)
		}
		text, err := lang.Encode(s, p.Run().Actions())
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	if text := record(mustParse(t, pinned)); strings.Contains(text, "behaviorVersion") {
		t.Errorf("the latest version should not be named:\n%s", text)
	}
	simtest.AddVersion(t)
	s := mustParse(t, pinned)
	text := record(s)
	if !strings.Contains(text, "\nbehaviorVersion: 1.0\n") || strings.Contains(text, "rules") {
		t.Errorf("want behaviorVersion 1.0 and no rules:\n%s", text)
	}
	if again := mustParse(t, text); again.Config != s.Config || again.BehaviorVersion != "1.0" || tablesOf(t, again) != tablesOf(t, s) {
		t.Errorf("the configuration is %+v after a round trip, want %+v", again.Config, s.Config)
	}
	s.BehaviorVersion = "" // as for a run without a scenario
	if again := mustParse(t, record(s)); again.Config != s.Config {
		t.Errorf("without a version, the configuration is %+v after a round trip, want %+v", again.Config, s.Config)
	}
}
