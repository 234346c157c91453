package modelcheck

import (
	"testing"

	"raftplay/tests/testenv"
)

func transitionGoal(t testing.TB, name string) []Goal {
	t.Helper()
	h, err := TransitionGoalByName(name)
	if err != nil {
		t.Fatal(err)
	}
	return WrapTransitionGoals(h)
}

// Losing a client command takes nine steps with three nodes: the first election (3), the request
// and its append (2), a second election without the entry (3), and an AppendEntries to the old
// leader (1).
func TestLosingACommandTakesNineSteps(t *testing.T) {
	opts := Options{
		Start:        newRun(t, nil),
		Goals:        transitionGoal(t, "a command is removed"),
		Budget:       Budget{Timeouts: 2, Commands: []string{"set x 1"}},
		Bounds:       Bounds{Terms: 2},
		NoReductions: true,
	}
	result := mustSearch(t, opts)
	if len(result.Counterexamples) != 1 || result.Counterexamples[0].Steps != 9 || result.States != 31_175 {
		t.Errorf("%d states: %+v", result.States, result.Counterexamples)
	}
}

func TestTransitionGoalsAreReachedAtKnownDepths(t *testing.T) {
	testenv.SkipIfShort(t)
	oneCommand := []string{"set x 1"}
	for _, c := range []struct {
		name      string
		rule      string // the rule to toggle, if any
		budget    Budget
		wantSteps int
	}{
		{"a command is removed", "", Budget{Timeouts: 2, Commands: oneCommand}, 9},
		{"a committed command is removed", "voteComparesLogs", Budget{Timeouts: 2, Commands: oneCommand}, 12},
		{"two nodes lead at the same time", "", Budget{Timeouts: 2}, 6},
		{"a leader is elected", "", Budget{Timeouts: 1}, 3},
		{"a leader steps down", "", Budget{Timeouts: 2}, 5},
		{"a command is committed", "", Budget{Timeouts: 1, Commands: oneCommand}, 9},
		{"a snapshot is installed", "", Budget{Timeouts: 1, Snapshots: 1, Heartbeats: 1}, 8},
		{"One Vote Per Term", "votesOncePerTerm", Budget{Timeouts: 2}, 3},
		{"Elected By a Majority", "electionNeedsMajority", Budget{Timeouts: 1}, 1},
		{"Committed Is Stored", "commitNeedsMajority", Budget{Timeouts: 1}, 3},
		{"Match Is Stored", "persistsLog", Budget{Timeouts: 1, Crashes: 1}, 6},
		{"Next Is Above Match", "retriesFromLastLog", Budget{Timeouts: 2, Heartbeats: 2, Duplicates: 1, Commands: oneCommand}, 13},
	} {
		run := newRun(t, nil)
		if c.rule != "" {
			run = newRun(t, toggleRule(t, c.rule))
		}
		result := mustSearch(t, Options{Start: run, Goals: transitionGoal(t, c.name), Budget: c.budget, Bounds: Bounds{Terms: 3, States: 2_000_000}})
		if len(result.Counterexamples) != 1 || result.Counterexamples[0].Steps != c.wantSteps {
			t.Errorf("%s: %+v", c.name, result)
		}
	}
}
