package modelcheck

import (
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// sequentialBFS is a textbook breadth-first search with no parallelism and no caches between
// states. It returns the parent edge of each state after the first, and stops after about maxStates
// states.
func sequentialBFS(s *search, first packedStates, maxStates int) (edges []parentEdge) {
	visited := map[fingerprint]bool{s.newWorker().fingerprintOf(first): true}
	for at, queue := 0, []packedStates{first}; at < len(queue) && len(edges) < maxStates; at++ {
		w := s.newWorker()
		w.loadState(queue[at])
		w.expandState()
		w.syncInternTable()
		for i, next := range w.successors() {
			if fp := w.fingerprintOf(next); !visited[fp] {
				visited[fp] = true
				queue, edges = append(queue, next), append(edges, parentEdge{stateID(at), w.out.successors[i].step})
			}
		}
	}
	return edges
}

// Parallel rounds and worker caches do not change the order in which states are visited, or their
// parent edges.
func TestParallelSearchMatchesSequentialOrder(t *testing.T) {
	maxStates := 7000
	if testing.Short() {
		maxStates = 1000
	}
	for name, opts := range map[string]Options{
		"requests":   {Budget: Budget{Timeouts: 2, Commands: []string{"set x 1"}}},
		"faults":     {Budget: Budget{Timeouts: 2, Crashes: 1, Drops: 1, Duplicates: 1}, InOrder: true},
		"five nodes": {Start: newRunJustElected(t, 5), Budget: Budget{Commands: []string{"set x 1", "set x 2"}}},
	} {
		if opts.Start == nil {
			opts.Start = newRun(t, nil)
		}
		opts.Goals, opts.Bounds, opts.Workers = ViolationGoals(invariant.Invariants[:]...), Bounds{Terms: 2, States: 8000}, 3
		s, err := newSearch(t.Context(), opts)
		if err != nil {
			t.Fatal(err)
		}
		want := sequentialBFS(s, s.frontier[0], maxStates)
		if got := s.run(opts).States; got <= len(want) || len(want) < 1000 {
			t.Fatalf("%s: too few states to compare: %d in the parallel search and %d in the sequential search", name, got, len(want)+1)
		}
		for i := range want {
			if got := s.parents.get(stateID(i + 1)); got != want[i] {
				t.Fatalf("%s: state %d has parent edge %+v, want %+v", name, i+1, got, want[i])
			}
		}
	}
}

// newRunJustElected returns a run with the given number of nodes that ends as soon as N-1 is
// elected.
func newRunJustElected(t *testing.T, nodes int) *sim.Run {
	run := newRun(t, func(c *sim.Config) { c.Nodes = nodes })
	leads := Goal{Name: "N-1 leads", Holds: func(s *trace.State) bool { return s.Nodes[1].Role == raft.Leader }}
	for _, a := range mustSearch(t, Options{Start: run, Goals: []Goal{leads}, Budget: Budget{Timeouts: 1}}).Counterexamples[0].Actions {
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	return run
}
