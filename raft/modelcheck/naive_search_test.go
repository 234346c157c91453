package modelcheck

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

// naiveState is a state of the naive search: a simulated cluster and the budget used to reach it.
type naiveState struct {
	cluster *sim.Cluster
	used    [numBudgetedKinds]int
}

// naiveSearch explores the state space by cloning the simulated cluster. It returns the depth at
// which each goal is first reached, or 0 for an unreached goal. The second result is false if the
// state space is too large.
func naiveSearch(opts Options) (depths []int, complete bool) {
	type stateKey struct {
		fingerprint uint64
		used        [numBudgetedKinds]int
	}
	depths = make([]int, len(opts.Goals))
	visited, allowed := map[stateKey]bool{}, opts.Budget.counts()
	level := []naiveState{{cluster: withManualTimers(opts.Start).Cluster().Clone()}}
	for depth := 1; depth <= opts.Bounds.Depth; depth++ {
		var next []naiveState
		for _, from := range level {
			for _, candidate := range candidateSteps(from, opts.Budget.Commands) {
				to := naiveState{from.cluster.Clone(), from.used}
				if candidate.kind < numBudgetedKinds {
					to.used[candidate.kind]++
				}
				if candidate.kind < numBudgetedKinds && to.used[candidate.kind] > allowed[candidate.kind] || to.cluster.Apply(candidate.Action) != nil {
					continue
				}
				if key := (stateKey{to.cluster.Fingerprint(), to.used}); visited[key] {
					continue
				} else if visited[key] = true; len(visited) > 1500 {
					return nil, false
				}
				next = append(next, to)
				for i, g := range opts.Goals {
					if depths[i] == 0 && g.Holds(to.cluster.State()) {
						depths[i] = depth
					}
				}
			}
		}
		level = next
	}
	return depths, true
}

// candidateStep is an action and the budget kind that it counts against.
type candidateStep struct {
	sim.Action
	kind stepKind
}

// candidateSteps returns every action that might be possible in a state. The simulator rejects some
// of them.
func candidateSteps(current naiveState, commands []string) (all []candidateStep) {
	state := current.cluster.State()
	for i := range state.Nodes {
		n, id := &state.Nodes[i], raft.NodeID(i)
		for _, p := range n.Inbox.All() {
			all = append(all, candidateStep{sim.Action{Do: sim.Drop, Message: p.ID}, stepDrop},
				candidateStep{sim.Action{Do: sim.Duplicate, Message: p.ID}, stepDuplicate})
			if n.Paused == trace.NotPaused {
				all = append(all, candidateStep{sim.Action{Do: sim.Deliver, Message: p.ID}, stepDeliver})
			}
		}
		if i == 0 || n.Paused != trace.NotPaused {
			continue
		}
		all = append(all, candidateStep{sim.Action{Do: sim.Timeout, Node: id}, stepTimeout}, candidateStep{sim.Action{Do: sim.Heartbeat, Node: id}, stepHeartbeat},
			candidateStep{sim.Action{Do: sim.Restart, Node: id}, stepRestart}, candidateStep{sim.Action{Do: sim.Compact, Node: id}, stepSnapshot})
		for writes := range int(n.Disk.Writes) + 1 {
			all = append(all, candidateStep{sim.Action{Do: sim.Crash, Node: id, Count: writes}, stepCrash})
			all = append(all, candidateStep{sim.Action{Do: sim.Flush, Node: id, Count: writes + 1}, stepFlush})
		}
		for to := range state.Nodes[1:] {
			all = append(all, candidateStep{sim.Action{Do: sim.Transfer, Node: id, To: raft.NodeID(to + 1)}, stepTransfer})
		}
		if asked := current.used[stepRequest]; asked < len(commands) {
			all = append(all, candidateStep{sim.Action{Do: sim.Request, Node: id, Command: commands[asked], Hold: sim.HoldRequest}, stepRequest})
		}
	}
	return all
}

// From random points in the built-in scenarios, the model checker reaches the same goals at the
// same depths as a naive search of the simulator.
func TestSearchMatchesNaiveSearch(t *testing.T) {
	testenv.SkipIfShort(t)
	compared := 0
	for seed := range uint64(30) {
		rng := rand.New(rand.NewPCG(seed, 9))
		scenario, err := lang.Load(scenarios.List()[rng.IntN(len(scenarios.List()))])
		if err != nil {
			t.Fatal(err)
		}
		played, err := scenario.Play()
		if err != nil {
			t.Fatal(err)
		}
		run, err := played.Run().Fork(1 + rng.IntN(played.Run().Journal().Len()))
		if err != nil {
			t.Fatal(err)
		}
		opts := Options{Start: run, Budget: Budget{Timeouts: 1, Heartbeats: rng.IntN(2), Crashes: rng.IntN(2), Drops: rng.IntN(2), Duplicates: rng.IntN(2),
			Snapshots: rng.IntN(2), Transfers: rng.IntN(2), Commands: []string{"add x 1", "leave N-1"}[:rng.IntN(3)]}, Bounds: Bounds{Depth: 3}}
		for i, prev := range run.Journal().Last().Nodes[1:] {
			for field, differs := range []func(cur *trace.NodeState) bool{
				func(cur *trace.NodeState) bool { return cur.Role != prev.Role },
				func(cur *trace.NodeState) bool { return cur.CurrentTerm > prev.CurrentTerm },
				func(cur *trace.NodeState) bool { return cur.CommitIndex > prev.CommitIndex },
				func(cur *trace.NodeState) bool { return cur.Log.LastIndex() != prev.Log.LastIndex() },
			} {
				name := fmt.Sprintf("%s changes its %s", prev.ID, []string{"role", "term", "commitIndex", "log"}[field])
				opts.Goals = append(opts.Goals, Goal{Name: name, Holds: func(s *trace.State) bool { return differs(&s.Nodes[i+1]) }})
			}
		}
		// The naive search never lets time pass, so it cannot follow the model checker past a deadline.
		if validateRun(run, opts.Budget) != nil || scenario.Config.Rules.Sessions || DependsOnClocks(run.Cluster()) {
			continue
		}
		depths, all := naiveSearch(opts)
		if !all {
			continue
		}
		compared++
		found := map[string]int{}
		for _, f := range mustSearch(t, opts).Counterexamples {
			found[f.Goal.Name] = f.Steps
		}
		for i, g := range opts.Goals {
			if found[g.Name] != depths[i] {
				t.Errorf("%s, after event %d, %s: %s in %d steps, but the naive search needs %d",
					scenario.Name, run.Journal().Len(), opts.Budget, g.Name, found[g.Name], depths[i])
			}
		}
	}
	if t.Logf("compared %d searches", compared); compared < 10 {
		t.Errorf("compared only %d searches, want at least 10", compared)
	}
}
