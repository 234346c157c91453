package link

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// randomRun returns a run of the given number of actions that imitate a user's clicks. Most actions
// deliver a pending message. The others drop, duplicate or delay a message, send a command, or
// inject a timeout or a fault.
func randomRun(t testing.TB, nodes, clicks int, seed uint64) *sim.Run {
	t.Helper()
	config := sim.DefaultConfig()
	config.Nodes, config.Seed = nodes, seed
	return randomRunOf(t, config, clicks, randomAction)
}

// randomRunOf is like randomRun, but takes the configuration and the source of actions.
func randomRunOf(t testing.TB, config sim.Config, clicks int, next func(*rand.Rand, *trace.State, int) sim.Action) *sim.Run {
	t.Helper()
	nodes, seed := config.Nodes, config.Seed
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	r := rand.New(rand.NewPCG(seed, uint64(nodes)))
	for tries := 0; len(run.Actions()) < clicks; tries++ {
		if tries > 100*clicks {
			t.Fatalf("only %d of %d random actions succeeded", len(run.Actions()), clicks)
		}
		_ = run.Apply(next(r, run.Journal().Last(), nodes)) // Some random actions are invalid in the current state.
	}
	return run
}

func randomAction(r *rand.Rand, s *trace.State, nodes int) sim.Action {
	var pending []trace.MessageID
	leader := raft.None
	for id := 1; id <= nodes; id++ {
		for _, p := range s.Nodes[id].Inbox.All() {
			pending = append(pending, p.ID)
		}
		if s.Nodes[id].Role == raft.Leader && s.Nodes[id].Up {
			leader = raft.NodeID(id)
		}
	}
	node := raft.NodeID(1 + r.IntN(nodes))
	if len(pending) > 0 && r.IntN(20) > 0 {
		a := sim.Action{Do: sim.Deliver, Message: pending[r.IntN(len(pending))]}
		switch r.IntN(25) {
		case 0:
			a.Do = sim.Drop
		case 1:
			a.Do = sim.Duplicate
		case 2:
			a.Do, a.Ms = sim.Delay, 100
		}
		return a
	}
	switch r.IntN(12) {
	case 0:
		return sim.Action{Do: sim.Crash, Node: node}
	case 1, 2:
		return sim.Action{Do: sim.Restart, Node: node}
	case 3:
		return sim.Action{Do: sim.Isolate, Node: node}
	case 4:
		return sim.Action{Do: sim.Heal}
	case 5, 6:
		return sim.Action{Do: sim.Timeout, Node: node}
	case 7:
		return sim.Action{Do: sim.Heartbeat, Node: leader}
	}
	return sim.Action{Do: sim.Request, Node: leader, Command: fmt.Sprintf("set %c %d", 'x'+rune(r.IntN(3)), r.IntN(100))}
}
