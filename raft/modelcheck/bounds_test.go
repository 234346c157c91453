package modelcheck

import (
	"context"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
)

func TestBoundsAreRelativeToInitialState(t *testing.T) {
	run := newRunWithLeader(t, nil)
	for n := range 12 {
		applyAll(t, run, sim.Action{Do: sim.Request, Node: raft.NodeID(n%2 + 1), Command: "set x 1"},
			drain, sim.Action{Do: sim.Timeout, Node: raft.NodeID(2 - n%2)}, drain)
	}
	if term, log := MaxTermAndIndex(run.Journal().Last()); term < 10 || log < 10 {
		t.Fatalf("the run has only term %d and %d entries, want at least 10 of each", term, log)
	}
	opts := Options{Start: run, Goals: transitionGoal(t, "a leader is elected"), Budget: Budget{Timeouts: 1}, Bounds: Bounds{Terms: 1, Log: 1}}
	expectTrace(t, opts, 3)
	opts.Budget.Timeouts, opts.Bounds.Depth, opts.Goals = 2, 0, ViolationGoals(invariant.ElectionSafety)
	if result := mustSearch(t, opts); result.StopReason != "" || !result.Truncated {
		t.Errorf("the term bound did not truncate the search: %+v", result)
	}
}

func TestInvalidBoundsAndLongLogsAreRejected(t *testing.T) {
	long := newRunWithLeader(t, nil)
	for range MaxLogLength {
		applyAll(t, long, sim.Action{Do: sim.Request, Node: 1, Command: "set x 1"}, drain)
	}
	for wantErr, opts := range map[string]Options{
		"depth is -1":         {Start: newRun(t, nil), Bounds: Bounds{Depth: -1}},
		"terms is -2":         {Start: newRun(t, nil), Bounds: Bounds{Terms: -2}},
		"a log of 65 entries": {Start: long},
	} {
		opts.Goals = ViolationGoals(invariant.ElectionSafety)
		if _, err := Search(context.Background(), opts); err == nil || !strings.Contains(err.Error(), wantErr) {
			t.Errorf("want an error containing %q, got %v", wantErr, err)
		}
	}
}
