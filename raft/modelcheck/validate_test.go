package modelcheck

import (
	"context"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// The error for an unsupported run says how to fix the problem.
func TestUnsupportedRunsAreRejected(t *testing.T) {
	for wantErr, c := range map[string]struct {
		change func(*sim.Config)
		budget Budget
	}{
		"sends messages immediately": {change: func(c *sim.Config) { c.ManualSend = true }},
		"random message loss":        {change: func(c *sim.Config) { c.Network.Loss = 10 }},
		"remove the client timeout":  {change: func(c *sim.Config) { c.Clients.Timeout = 100 }, budget: Budget{Commands: []string{"set x 1"}}},
		"next new node":              {budget: Budget{Commands: []string{"join N-5"}}},
	} {
		opts := Options{Start: newRun(t, c.change), Goals: ViolationGoals(invariant.ElectionSafety), Budget: c.budget}
		if _, err := Search(context.Background(), opts); err == nil || !strings.Contains(err.Error(), wantErr) {
			t.Errorf("want an error containing %q, got %v", wantErr, err)
		}
	}
}

// The model checker gives a new node the same links as the simulator does.
func TestNewNodeCannotReachIsolatedNodeInSearch(t *testing.T) {
	opts := Options{Start: newRun(t, nil), Goals: ViolationGoals(invariant.ElectionSafety), Budget: Budget{Commands: []string{"join N-4"}}}
	if err := opts.Start.Apply(sim.Action{Do: sim.Isolate, Node: 3}); err != nil {
		t.Fatal(err)
	}
	s, err := newSearch(t.Context(), opts)
	if err != nil {
		t.Fatal(err)
	}
	if links := s.table.initial.Links; links[4][3] != trace.Cut || links[4][1] != trace.Open {
		t.Errorf("the links from N-4 are %v, want only the link to N-3 cut", links[4])
	}
	if err := opts.Start.Apply(sim.Action{Do: sim.Partition, Groups: []raft.NodeSet{raft.SetOf(1)}}); err != nil {
		t.Fatal(err)
	}
	if _, err := newSearch(t.Context(), opts); err == nil || !strings.Contains(err.Error(), "during a partition") {
		t.Errorf("want an error about the partition, got %v", err)
	}
}
