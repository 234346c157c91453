package sim_test

import (
	"reflect"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
)

func TestLatestVersionUsesCurrentProfiles(t *testing.T) {
	latest := sim.LatestVersion()
	if len(latest.Profiles) != len(raft.Profiles) {
		t.Fatalf("latest version has %d profiles, want %d", len(latest.Profiles), len(raft.Profiles))
	}
	for i, p := range raft.Profiles {
		if q := latest.Profiles[i]; q.Name != p.Name || q.Rules != p.Rules {
			t.Errorf("version %s: profile %s =\n%+v, want %s =\n%+v", latest.Version, q.Name, q.Rules, p.Name, p.Rules)
		}
	}
}

func TestVersionsAreValidAndUnique(t *testing.T) {
	seen := map[string]bool{}
	for _, v := range sim.BehaviorVersions {
		if v.Version == "" || seen[v.Version] {
			t.Errorf("version name %q is empty or duplicated", v.Version)
		}
		seen[v.Version] = true
		if err := v.Defaults.Validate(); err != nil || len(v.Profiles) == 0 || v.Defaults.Rules != v.Profiles[0].Rules {
			t.Errorf("version %s: error %v, %d profiles; want valid defaults with the rules of the first profile", v.Version, err, len(v.Profiles))
		}
	}
	if found, err := sim.VersionByName(""); err != nil || found.Version != sim.LatestVersion().Version {
		t.Errorf("empty name selects version %q, %v; want the latest", found.Version, err)
	}
	if _, err := sim.VersionByName("0"); err == nil || !strings.Contains(err.Error(), `unknown behavior version "0": the supported versions are 1.0`) {
		t.Errorf("version 0: got error %v", err)
	}
}

func TestOlderVersionKeepsItsProfilesAndDefaults(t *testing.T) {
	before := map[string]sim.Config{}
	for _, profile := range []string{"", "paper", "production", "raftengine"} {
		c, err := sim.Settings{Profile: profile}.Config()
		if err != nil {
			t.Fatal(err)
		}
		before[profile] = c
	}
	previous := sim.LatestVersion().Version
	simtest.AddVersion(t)
	for profile, c := range before {
		if old, err := (sim.Settings{BehaviorVersion: previous, Profile: profile}).Config(); err != nil || old != c {
			t.Errorf("profile %q of version %s = %+v, want %+v (error %v)", profile, previous, old, c, err)
		}
		now, err := sim.Settings{Profile: profile}.Config()
		if err != nil || now.Rules.FastBackup == c.Rules.FastBackup || now.Nodes != 5 {
			t.Errorf("profile %q of the new version = %+v (error %v), want the new defaults", profile, now, err)
		}
		for form, settings := range map[string]sim.Settings{"brief": sim.MinimalSettings(c), "complete": sim.SettingsOf(c)} {
			if again, err := settings.Config(); err != nil || again != c {
				t.Errorf("profile %q after a round trip through %s settings = %+v (error %v)", profile, form, again, err)
			}
		}
	}
	if _, err := (sim.Settings{BehaviorVersion: "0"}).Config(); err == nil {
		t.Error("settings with an unknown version were accepted")
	}
	if _, err := (sim.Settings{BehaviorVersion: previous, Profile: "fast"}).Config(); err == nil || !strings.Contains(err.Error(), "the profiles are paper") {
		t.Errorf("unknown profile: got error %v", err)
	}
}

func TestFixesSinceListsOnlyLaterVersions(t *testing.T) {
	previous := sim.LatestVersion().Version
	if got := sim.FixesSince(previous); got != "" {
		t.Errorf("fixes since the latest version = %q, want none", got)
	}
	simtest.AddVersionWithFix(t)
	if got := sim.FixesSince(previous); got != simtest.FixText {
		t.Errorf("FixesSince = %q, want the new version's fix", got)
	}
	if got := sim.FixesSince(simtest.NextVersion); got != "" {
		t.Errorf("fixes since the latest version = %q, want none", got)
	}
}

func TestOnlyABugFixChangesOldRuns(t *testing.T) {
	previous := sim.LatestVersion().Version
	play := func() *sim.Run {
		c, err := sim.Settings{BehaviorVersion: previous}.Config()
		if err != nil {
			t.Fatal(err)
		}
		run, err := sim.NewRun(c)
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range []sim.Action{{Do: sim.Timeout, Node: 1}, {Do: sim.RunPolicy, Policy: sim.Drain}} {
			if err := run.Apply(a); err != nil {
				t.Fatal(err)
			}
		}
		return run
	}
	digest := func(r *sim.Run) any { return r.Journal().Digest(0, r.Journal().Len(), func() {}) }
	before := play()
	t.Run("new defaults", func(t *testing.T) {
		simtest.AddVersion(t)
		if !reflect.DeepEqual(digest(play()), digest(before)) {
			t.Error("new defaults changed an old run")
		}
	})
	t.Run("bug fix", func(t *testing.T) {
		simtest.AddVersionWithFix(t)
		if reflect.DeepEqual(digest(play()), digest(before)) {
			t.Error("the bug fix did not change the old run")
		}
	})
}
