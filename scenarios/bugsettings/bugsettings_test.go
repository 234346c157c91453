package bugsettings_test

import (
	"maps"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/sim/startpoint"
	"raftplay/scenarios/bugsettings"
	"raftplay/scenarios/lang"
)

// forEachSafetyRule runs a subtest for each safety rule, with the rule's bug scenario.
func forEachSafetyRule(t *testing.T, test func(*testing.T, raft.Rule, *lang.Scenario)) {
	for _, rule := range raft.RuleList {
		if rule.Kind != raft.Safety {
			continue
		}
		t.Run(rule.Name, func(t *testing.T) {
			bug, err := lang.Load(rule.Name)
			if err != nil {
				t.Fatal(err)
			}
			test(t, rule, bug)
		})
	}
}

// settingsWithout returns the default settings with the given sizes and with rule off.
func settingsWithout(rule raft.Rule, nodes, batchSize int) sim.Settings {
	return sim.Settings{Nodes: &nodes, Params: sim.Params{MaxEntries: &batchSize}, Rules: map[string]bool{rule.Name: false}}
}

func configOf(t *testing.T, s sim.Settings) sim.Config {
	t.Helper()
	config, err := s.Config()
	if err != nil {
		t.Fatal(err)
	}
	return config
}

// meet changes s as little as possible to meet the needs of rule, as the page does when the user accepts its offer.
func meet(t *testing.T, s *sim.Settings, rule raft.Rule) {
	t.Helper()
	for _, need := range bugsettings.Of(rule.ID) {
		if need.IsMetBy(configOf(t, *s)) {
			continue
		}
		switch need.Kind {
		case bugsettings.Nodes:
			s.Nodes = &need.Min
		case bugsettings.BatchSize:
			s.MaxEntries = &need.Min
		case bugsettings.RuleOn, bugsettings.RuleOff:
			s.Rules[need.Rule] = need.Kind == bugsettings.RuleOn
		case bugsettings.BufferedDisk:
			s.Disk = &sim.DiskSettings{Mode: "buffered"}
		case bugsettings.SlowClock:
			s.Overrides = map[string]*sim.NodeSettings{"N-1": {ClockSpeed: new(sim.ClockSpeedOf(10 * int64(need.Max)))}}
		}
		if !need.IsMetBy(configOf(t, *s)) {
			t.Fatalf("the need for %s is still not met", need)
		}
	}
}

// miss changes s so that it does not meet need.
func miss(s *sim.Settings, need bugsettings.Need) {
	switch need.Kind {
	case bugsettings.Nodes:
		s.Nodes = new(3)
		if need.Max > 0 {
			s.Nodes = new(5)
		}
	case bugsettings.BatchSize:
		s.MaxEntries = new(1)
		if need.Max > 0 {
			s.MaxEntries = new(startpoint.BatchSize)
		}
	case bugsettings.RuleOn, bugsettings.RuleOff:
		s.Rules[need.Rule] = need.Kind == bugsettings.RuleOff
	case bugsettings.BufferedDisk:
		s.Disk = nil
	case bugsettings.SlowClock:
		s.Overrides = nil
	}
}

// reachesBug reports whether the scenario bug shows the failure of rule with the settings s. Its schedule
// must violate the invariant, and must not do so once the rule is on.
func reachesBug(t *testing.T, rule raft.Rule, bug *lang.Scenario, s sim.Settings) bool {
	t.Helper()
	withRule := s
	withRule.Rules = maps.Clone(s.Rules)
	withRule.Rules[rule.Name] = true
	return violatesInvariant(t, bug, s) && !violatesInvariant(t, bug, withRule)
}

// violatesInvariant reports whether the schedule of the scenario bug violates the scenario's invariant with the settings s.
func violatesInvariant(t *testing.T, bug *lang.Scenario, s sim.Settings) bool {
	t.Helper()
	scenario := *bug
	scenario.Config = configOf(t, s)
	addsTwins := bug.Config.Nodes == 3 && scenario.Config.Nodes == 5
	if addsTwins {
		scenario.Config.Nodes = 3
	}
	// A step that has become impossible ends the run, which may already have violated the invariant.
	player, err := scenario.Play()
	if player == nil {
		t.Fatal(err)
	}
	run := player.Run()
	if addsTwins {
		if run, err = replayOnFiveNodes(run, configOf(t, s)); err != nil {
			t.Fatal(err)
		}
	}
	return slices.ContainsFunc(invariant.CheckJournal(run.Journal()).Violations(), func(v invariant.Violation) bool {
		return v.Invariant == bug.ExpectedViolations()[0]
	})
}

// The playground has three or five nodes and its own batch size, and a lesson's cluster has a batch size of 1.
func TestEveryBugIsReachableOnceItsNeedsAreMet(t *testing.T) {
	forEachSafetyRule(t, func(t *testing.T, rule raft.Rule, bug *lang.Scenario) {
		for _, nodes := range []int{3, 5} {
			for _, batchSize := range []int{1, startpoint.BatchSize} {
				s := settingsWithout(rule, nodes, batchSize)
				meet(t, &s, rule)
				if !reachesBug(t, rule, bug, s) {
					t.Errorf("from %d nodes and a batch size of %d, the needs %v do not lead to the bug", nodes, batchSize, bugsettings.Of(rule.ID))
				}
			}
		}
	})
}

func TestNoBugIsReachedWithoutOneOfItsNeeds(t *testing.T) {
	forEachSafetyRule(t, func(t *testing.T, rule raft.Rule, bug *lang.Scenario) {
		for _, need := range bugsettings.Of(rule.ID) {
			s := settingsWithout(rule, bug.Config.Nodes, startpoint.BatchSize)
			meet(t, &s, rule)
			miss(&s, need)
			if need.IsMetBy(configOf(t, s)) {
				t.Errorf("the need for %s is still met", need)
			}
			if reachesBug(t, rule, bug, s) {
				t.Errorf("the bug does not need %s", need)
			}
		}
	})
}

func TestEveryScenarioMeetsTheNeedsOfItsBug(t *testing.T) {
	forEachSafetyRule(t, func(t *testing.T, rule raft.Rule, bug *lang.Scenario) {
		for _, need := range bugsettings.Of(rule.ID) {
			if !need.IsMetBy(bug.Config) {
				t.Errorf("the scenario does not use %s", need)
			}
		}
	})
}
