package faults

import (
	"math/rand/v2"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// separationOracle follows the network actions of a schedule and predicts which nodes cannot
// communicate. It does not read the simulator's link states.
type separationOracle struct {
	isolated raft.NodeSet
	group    [raft.MaxNodes + 1]int // group is 0 for a node that is not known to be in a partition group.
}

// update records the effect of an accepted action on a cluster that had size nodes before it.
func (o *separationOracle) update(a sim.Action, size int) {
	switch a.Do {
	case sim.Isolate:
		o.isolated = o.isolated.With(a.Node)
	case sim.Partition:
		*o = separationOracle{}
		for _, id := range raft.FirstNodes(size).IDs() {
			o.group[id] = len(a.Groups) + 1
			for i, group := range a.Groups {
				if group.Has(id) {
					o.group[id] = i + 1
				}
			}
		}
	case sim.Heal, sim.Rejoin, sim.ReconnectLink:
		*o = separationOracle{}
	}
}

func (o *separationOracle) separates(a, b raft.NodeID) bool {
	return o.isolated.Has(a) || o.isolated.Has(b) || o.group[a] != o.group[b] && o.group[a] != 0 && o.group[b] != 0
}

// growthStep returns a random step. It favors cutting links, adding nodes and letting the newest node
// campaign, because a new node sends messages to its peers only as a candidate or a leader.
func (g *generator) growthStep() step {
	newest := raft.NodeID(g.size())
	switch g.IntN(10) {
	case 0:
		return step{Action: g.network()}
	case 1:
		return step{Action: sim.Action{Do: sim.Request, Node: g.likelyLeader(), Command: "join " + min(newest+1, 9).String()}}
	case 2:
		return step{Action: sim.Action{Do: sim.Campaign, Node: newest}}
	case 3, 4, 5:
		return step{Action: sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 200}}
	}
	return g.next()
}

// No message reaches or leaves an isolated node or crosses a partition, even if its sender or
// receiver started after the links were cut.
func TestNoMessageCrossesAnIsolationOrPartition(t *testing.T) {
	lateSends := 0 // lateSends counts the messages sent on a cut link of a node that started after the cut.
	for i := range max(scaled(400), 100) {
		seed := *firstSeed + uint64(i)
		r := rand.New(rand.NewPCG(seed, 0))
		a := newHarness(randomConfig(r))
		g := generator{Rand: r, harness: a}
		var oracle separationOracle
		var late raft.NodeSet
		for range 80 {
			next := g.growthStep()
			size := len(a.state.Nodes) - 1
			events := a.apply(next)
			if len(events) > 0 && events[0].Kind == trace.Network {
				oracle.update(next.Action, size)
				late = 0
			}
			for _, e := range events {
				if e.Kind == trace.AddNode {
					oracle.group[e.Node], late = oracle.group[next.Node], late.With(e.Node)
				}
				if e.Kind != trace.Send && e.Kind != trace.Handle {
					continue
				}
				switch m := a.run.Journal().Message(e.Message); {
				case m.From.IsClient() || m.To.IsClient() || m.From == m.To || !oracle.separates(m.From, m.To):
				case e.Kind == trace.Handle:
					t.Fatalf("event %d: %s handles a message from %s across a cut link\nreplay it with: go test ./tests/faults -run %s -seed %d",
						e.Seq, m.To, m.From, t.Name(), seed)
				case late.Has(m.From) || late.Has(m.To):
					lateSends++
				}
			}
		}
	}
	if lateSends == 0 {
		t.Error("no schedule sent a message on a cut link of a new node")
	}
}
