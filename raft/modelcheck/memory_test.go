package modelcheck

import (
	"context"
	"fmt"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/tests/testenv"
)

// newRunAfterTimeouts returns a nine-node run with eight messages in flight for each timeout.
func newRunAfterTimeouts(t *testing.T, timeouts int, slowDisk bool) *sim.Run {
	run := newRun(t, func(c *sim.Config) { c.Nodes, c.Disk.Buffered = 9, slowDisk })
	for i := range timeouts {
		applyAll(t, run, sim.Action{Do: sim.Timeout, Node: raft.NodeID(i%9 + 1)})
	}
	return run
}

// Every kind of search stops at its memory limit, and its count stays close to the live heap.
func TestReservedMemoryMatchesHeap(t *testing.T) {
	testenv.SkipUnlessLong(t)
	const limit = 12 << 20
	manyKeys := func(actions ...sim.Action) *sim.Run {
		run := newRunWithLeader(t, nil)
		for i := range 50 {
			applyAll(t, run, sim.Action{Do: sim.Request, Node: 1, Command: fmt.Sprintf("set key%d 1", i)}, drainNodes(1, 2, 3))
		}
		applyAll(t, run, actions...)
		return run
	}
	starts := map[string]*sim.Run{
		"five nodes": newRun(t, func(c *sim.Config) { c.Nodes = 5 }), "many messages": newRunAfterTimeouts(t, 250, false),
		"pending writes": newRunAfterTimeouts(t, 250, true), "long logs": manyKeys(), "snapshot": manyKeys(sim.Action{Do: sim.Compact, Node: 1}),
	}
	for kind, search := range map[string]func(context.Context, Options) (Result, error){
		"exhaustive": Search,
		"random":     func(ctx context.Context, opts Options) (Result, error) { return Swarm(ctx, opts, 1) },
		"liveness":   CheckLiveness,
	} {
		for name, run := range starts {
			before, heap, counted := testenv.LiveHeap(), int64(0), int64(0)
			result, err := search(t.Context(), Options{Start: run, Goals: ViolationGoals(invariant.LogMatching), Workers: 1, Bounds: Bounds{States: 1e6},
				Budget: Budget{Timeouts: 9, Heartbeats: 9, Crashes: 9, Snapshots: 2, Commands: []string{"set x 1", "set y 2"}},
				Reserve: func(bytes int64) bool {
					if bytes > limit {
						heap, counted = testenv.LiveHeap()-before, bytes
					}
					return bytes <= limit
				}})
			t.Logf("%s, %s: heap %d, counted %d", kind, name, heap, counted)
			if err != nil || result.StopReason != "memory" || heap > counted*11/10 || heap < counted/2 || counted > limit*5/4 {
				t.Errorf("%s, %s: stop reason %q, error %v, heap %d, counted %d", kind, name, result.StopReason, err, heap, counted)
			}
		}
	}
}

// A search yields, and notices a cancellation, while it expands a single huge state.
func TestSearchIsCanceledWithinHugeState(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s, err := newSearch(ctx, Options{Start: newRunAfterTimeouts(t, 250, false), Goals: ViolationGoals(invariant.LogMatching), Budget: Budget{Drops: 1}})
	if err != nil {
		t.Fatal(err)
	}
	w := s.newWorker()
	s.yield = func() {
		if w.stepsTried > 0 {
			cancel()
		}
	}
	w.expandChunk(s.frontier[0], w.out)
	if w.stepsTried == 0 || w.stepsTried > 100 {
		t.Errorf("the search tried %d steps, want 1 to 100", w.stepsTried)
	}
}

// Shrinking reserves at least the memory that it holds, and returns its input if it gets none.
func TestShrinkReservesMemory(t *testing.T) {
	run := newRunAfterTimeouts(t, 250, false)
	long := Counterexample{Goal: Goal{Name: "N-1 is down", Holds: func(s *trace.State) bool { return !s.Nodes[1].Up }}, Steps: 2,
		Actions: []sim.Action{{Do: sim.Timeout, Node: 2}, {Do: sim.Crash, Node: 1}}}
	for granted, wantSteps := range map[bool]int{true: 1, false: 2} {
		before, heap, counted, yields := testenv.LiveHeap(), int64(0), int64(0), 0
		opts := Options{Start: run, Workers: 1, Reserve: func(bytes int64) bool { counted = max(counted, bytes); return granted }}
		opts.Yield = func() {
			if yields++; yields > run.Journal().Len() && yields < run.Journal().Len()+10 { // Sample the replays, which follow one yield per event.
				heap = max(heap, testenv.LiveHeap()-before)
			}
		}
		short, err := Shrink(t.Context(), opts, long, 1000)
		if err != nil || short.Steps != wantSteps {
			t.Errorf("granted %t: %d steps, error %v", granted, short.Steps, err)
		}
		if testenv.IsLong && heap > counted {
			t.Errorf("granted %t: heap %d, counted %d", granted, heap, counted)
		}
	}
}
