package modelcheck

import (
	"fmt"
	"slices"
	"testing"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/tests/testenv"
)

// countStatesExactly counts the reachable states by comparing their full contents instead of their
// fingerprints.
func countStatesExactly(t *testing.T, opts Options) int {
	t.Helper()
	s, err := newSearch(t.Context(), opts)
	if err != nil {
		t.Fatal(err)
	}
	visited := map[string]bool{}
	for level := []packedStates{s.frontier[0]}; len(level) > 0; {
		var next []packedStates
		for _, encoded := range level {
			w := s.newWorker()
			w.loadState(encoded)
			if !opts.InOrder { // The order in which the messages were sent is irrelevant.
				slices.SortFunc(w.inFlight, func(a, b *message) int { return int(a.internID) - int(b.internID) })
			}
			slices.SortStableFunc(w.inFlight, func(a, b *message) int {
				return int(a.raw.From)<<8 + int(a.raw.To) - int(b.raw.From)<<8 - int(b.raw.To)
			})
			key := fmt.Sprint(w.state.usage, w.state.history, w.state.nodes)
			for _, msg := range w.inFlight {
				key += fmt.Sprint(" ", msg.internID)
			}
			if visited[key] {
				continue
			}
			visited[key] = true
			w.loadState(encoded)
			w.expandState()
			next = append(next, w.successors()...)
		}
		level = next
	}
	return len(visited)
}

func TestFingerprintsDistinguishAllStates(t *testing.T) {
	testenv.SkipIfShort(t)
	for name, opts := range map[string]Options{
		"any order": {Budget: Budget{Timeouts: 2, Duplicates: 1}, Bounds: Bounds{Terms: 2}},
		"in order":  {Budget: Budget{Timeouts: 2, Duplicates: 1, Heartbeats: 1}, Bounds: Bounds{Terms: 2}, InOrder: true},
		"requests":  {Budget: Budget{Timeouts: 1, Commands: []string{"add x 1", "get x"}}, Bounds: Bounds{Terms: 2}},
	} {
		opts.Start, opts.Goals, opts.DisabledReductions = newRun(t, func(c *sim.Config) { c.Nodes = 2 }), ViolationGoals(invariant.Invariants[:]...), Symmetry
		if all, got := countStatesExactly(t, opts), mustSearch(t, opts).States; got != all {
			t.Errorf("%s: got %d states, want %d", name, got, all)
		} else {
			t.Log(name, got)
		}
	}
}
