package faults

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// snapshotStep returns a random step. It favors commands, snapshots and restarts, because a snapshot's
// contents become visible only when a node loads it.
func (g *generator) snapshotStep() step {
	switch g.IntN(10) {
	case 0, 1:
		return step{Action: g.request()}
	case 2:
		return step{Action: g.snapshot(g.likelyLeader())}
	case 3:
		return step{Action: g.crashOrRestart()}
	case 4, 5, 6:
		return step{Action: sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 60}}
	}
	return g.next()
}

// A node's keys and cached responses depend only on its last applied index, whether it applied the
// entries itself or loaded them from a snapshot that ends at any index.
func TestStateMachineDependsOnlyOnTheAppliedIndex(t *testing.T) {
	partial := 0
	for i := range scaled(300) {
		seed := *firstSeed + uint64(i)
		r := rand.New(rand.NewPCG(seed, 0))
		g := generator{Rand: r, harness: newHarness(randomConfig(r))}
		states := map[raft.Index]string{}
		for range 100 {
			if next := g.snapshotStep(); len(g.apply(next)) > 0 && next.UpTo > 0 {
				partial++
			}
			for _, n := range g.state.Nodes[1:] {
				got := fmt.Sprint(n.StateMachine, n.Responses)
				if want, seen := states[n.LastApplied]; seen && got != want {
					t.Fatalf("%s has the state %s after entry %d, want %s\nreplay it with: go test ./tests/faults -run %s -seed %d",
						n.ID, got, n.LastApplied, want, t.Name(), seed)
				}
				states[n.LastApplied] = got
			}
		}
	}
	if partial == 0 {
		t.Error("no schedule took a snapshot that ends before the last applied entry")
	}
}
