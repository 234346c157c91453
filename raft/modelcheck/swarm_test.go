package modelcheck

import (
	"context"
	"testing"

	"raftplay/raft/invariant"
	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

// Swarm search finds the Figure 8 bug, in which a leader commits an entry from an earlier term by
// counting replicas. The result does not depend on the number of workers, and shrinks to at most 20
// steps.
func TestSwarmFindsFigure8(t *testing.T) {
	run := newRun(t, toggleRule(t, "commitsOwnTermOnly"))
	opts := Options{
		Start:   run,
		Goals:   ViolationGoals(invariant.LeaderCompleteness),
		Budget:  Budget{Timeouts: 4, Heartbeats: 1},
		Bounds:  Bounds{Terms: 4, States: 3_000_000},
		Workers: 1,
	}
	result, err := Swarm(context.Background(), opts, 1)
	if err != nil || len(result.Counterexamples) != 1 {
		t.Fatalf("%+v, %v", result, err)
	}
	opts.Workers = 3
	if again, err := Swarm(context.Background(), opts, 1); err != nil || again.States != result.States ||
		!sameActions(again.Counterexamples[0].Actions, result.Counterexamples[0].Actions) {
		t.Errorf("%d states with one worker, but %d with three (error %v)", result.States, again.States, err)
	}
	short, err := Shrink(context.Background(), Options{Start: run}, result.Counterexamples[0], 50_000)
	if err != nil || len(short.Actions) > 20 {
		t.Errorf("the shrunk trace has %d of %d steps, want at most 20 (error %v)", len(short.Actions), len(result.Counterexamples[0].Actions), err)
	}
	t.Logf("%d states, %d steps, shrunk to %d", result.States, len(result.Counterexamples[0].Actions), len(short.Actions))
}

// Given the budget of the bug scenario, swarm search finds bugs that need a membership change, a
// wait or a stale log entry, and each trace shrinks to at most 20 steps.
func TestSwarmFindsDeepBugs(t *testing.T) {
	testenv.SkipIfShort(t)
	for rule, seed := range map[string]uint64{"reportsMatchedOnly": 3, "appliesConfigOnAppend": 4, "leaseAllowsForDrift": 4} {
		scenario, err := lang.Load(rule)
		if err != nil {
			t.Fatal(err)
		}
		opts := Options{Start: scenarioStart(t, scenario), Goals: []Goal{scenarioGoal(scenario)}}
		opts.Budget, opts.Bounds = BudgetForActions(scenario.Actions())
		opts.Bounds.States = 1_000_000
		result, err := Swarm(t.Context(), opts, seed)
		if err != nil || len(result.Counterexamples) != 1 {
			t.Errorf("%s: %+v, %v", rule, result, err)
			continue
		}
		short, err := Shrink(t.Context(), Options{Start: opts.Start}, result.Counterexamples[0], 50_000)
		if err != nil || short.Steps > 20 {
			t.Errorf("%s: the shrunk trace has %d of %d steps, want at most 20 (error %v)", rule, short.Steps, result.Counterexamples[0].Steps, err)
		}
		t.Logf("%s: %d states, %d steps, shrunk to %d", rule, result.States, result.Counterexamples[0].Steps, short.Steps)
	}
}

func TestSwarmStopsAtStateLimit(t *testing.T) {
	result, err := Swarm(context.Background(), Options{
		Start:  newRun(t, nil),
		Goals:  ViolationGoals(invariant.Invariants[:]...),
		Budget: Budget{Timeouts: 3},
		Bounds: Bounds{States: 50_000},
	}, 1)
	if err != nil || len(result.Counterexamples) > 0 || result.StopReason != "memory" {
		t.Errorf("%+v, %v", result, err)
	}
}
