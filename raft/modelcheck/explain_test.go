package modelcheck

import (
	"slices"
	"testing"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
)

func TestExplainTitlesPhasesAndJustifiesSteps(t *testing.T) {
	correct, doubleVote, lostVote := newRun(t, nil), newRun(t, toggleRule(t, "votesOncePerTerm")), newRun(t, toggleRule(t, "persistsVote"))
	search := func(run *sim.Run, goals []Goal, budget Budget) Counterexample {
		return mustSearch(t, Options{Start: run, Goals: goals, Budget: budget, Bounds: Bounds{Terms: 2}}).Counterexamples[0]
	}
	twoLeaders := ViolationGoals(invariant.ElectionSafety)
	for name, c := range map[string]struct {
		from           *sim.Run
		counterexample Counterexample
		phases         []Phase
		reasons        map[int]string // expected reasons, keyed by step number
	}{
		"a client command is removed": {correct, search(correct, transitionGoal(t, "a command is removed"), Budget{Timeouts: 2, Commands: []string{"set x 1"}}),
			[]Phase{
				{"N-1 is elected without a vote from N-3", 3},
				{"N-1 appends a client command", 2},
				{"N-2 is elected although it lacks N-1's last entry", 3},
				{"N-2 overwrites conflicting entries in N-1's log", 1},
			},
			map[int]string{
				1: "", // The step only sends the RequestVote that step 2 delivers.
				3: "Without this step, N-1 does not append entry 2 from term 1 (step 5).",
				5: "Without this step, the other steps do not reach the goal.",
				9: "This step reaches the goal: A client command is removed from a log, whether or not it was committed.",
			}},
		"two votes in one term": {doubleVote, search(doubleVote, twoLeaders, Budget{Timeouts: 2}),
			[]Phase{{"N-1 is elected without a vote from N-3", 3}, {"N-3 is elected in the same term as N-1", 3}},
			map[int]string{6: "This step violates Election Safety: At most one leader can be elected in a given term."}},
		"a vote is lost in a crash": {lostVote, search(lostVote, twoLeaders, Budget{Timeouts: 2, Crashes: 1}),
			[]Phase{{"N-1 is elected without a vote from N-3", 3}, {"N-2 crashes and restarts", 2}, {"N-3 is elected in the same term as N-1", 3}},
			map[int]string{4: "Without this step, N-2 does not vote for N-3 in term 1 (step 7)."}},
	} {
		explanation, err := Explain(c.from, c.counterexample)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if !slices.Equal(explanation.Phases, c.phases) {
			t.Errorf("%s: unexpected phases %+v", name, explanation.Phases)
		}
		budget := 0
		for _, p := range explanation.Phases {
			budget += p.Steps
		}
		if n := len(c.counterexample.Actions); budget != n || len(explanation.Reasons) != n {
			t.Errorf("%s: the trace has %d steps, but %d are in phases and %d have a reason", name, n, budget, len(explanation.Reasons))
		}
		for at, reason := range c.reasons {
			if explanation.Reasons[at-1] != reason {
				t.Errorf("%s: unexpected reason for step %d: %s", name, at, explanation.Reasons[at-1])
			}
		}
	}
}

func TestExplainRejectsImpossibleStep(t *testing.T) {
	_, err := Explain(newRun(t, nil), Counterexample{
		Goal:    ViolationGoals(invariant.ElectionSafety)[0],
		Actions: []sim.Action{{Do: sim.Timeout, Node: 1}, {Do: sim.Restart, Node: 1}},
	})
	if err == nil || err.Error() != "step 2: N-1 is already running" {
		t.Error(err)
	}
}

// Explain titles the phases for membership changes, snapshots and disk flushes.
func TestExplainTitlesEveryKindOfPhase(t *testing.T) {
	for title, c := range map[string]struct {
		change func(*sim.Config)
		goal   string
		budget Budget
	}{
		"N-1 receives a membership change: join N-4": {nil, "the membership changes", Budget{Timeouts: 1, Commands: []string{"join N-4"}}},
		"N-1 takes a snapshot":                       {nil, "a snapshot is installed", Budget{Timeouts: 1, Snapshots: 1, Heartbeats: 1}},
		"N-1 flushes its writes to disk":             {func(c *sim.Config) { c.Disk.Buffered = true }, "a leader is elected", Budget{Timeouts: 1}},
	} {
		run := newRun(t, c.change)
		result := mustSearch(t, Options{Start: run, Goals: transitionGoal(t, c.goal), Budget: c.budget, Bounds: Bounds{Terms: 2, States: 1_000_000}})
		if len(result.Counterexamples) == 0 {
			t.Errorf("%s: no trace found: %+v", title, result)
			continue
		}
		explanation, err := Explain(run, result.Counterexamples[0])
		if err != nil || !slices.ContainsFunc(explanation.Phases, func(p Phase) bool { return p.Title == title }) {
			t.Errorf("no phase is titled %q: %+v, %v", title, explanation, err)
		}
	}
}

// A wait from the budget is a step with its own phase, but the wait for a timer is part of the timeout's step.
func TestExplainCountsOnlyBudgetedWaits(t *testing.T) {
	for stickiness, want := range map[bool][]Phase{
		false: {{"Time passes", 1}, {"N-1 requests votes for term 1", 1}},
		true:  {{"N-1 requests votes for term 1", 1}},
	} {
		run := newRun(t, func(c *sim.Config) { c.Rules.LeaderStickiness = stickiness })
		actions := append(waitActions(run, 150), sim.Action{Do: sim.Timeout, Node: 1})
		explanation, err := Explain(run, Counterexample{Goal: ViolationGoals(invariant.ElectionSafety)[0], Actions: actions})
		if err != nil || !slices.Equal(explanation.Phases, want) {
			t.Errorf("with leaderStickiness=%t: %+v, %v", stickiness, explanation, err)
		}
	}
}
