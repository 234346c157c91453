package bench

import (
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
)

// cluster is a Raft cluster under benchmark, with node 1 as its leader. Every implementation runs
// the same state machine, with pre-vote and check-quorum enabled.
type cluster interface {
	propose(tb testing.TB, command string) // submits a command to the leader without delivering any messages
	deliverAll(tb testing.TB)              // delivers messages until none are in flight
	committed() int                        // returns the number of commands that the leader has applied
	messages() int                         // returns the number of messages delivered between nodes
	value(key string) string               // reads a key from the leader's state machine
}

// implementation is a named constructor for a cluster that has just elected its leader.
type implementation struct {
	name       string
	newCluster func(tb testing.TB, nodes int) cluster
}

var implementations = []implementation{
	{"etcd", newEtcdCluster},
	{"nodes", newNodeCluster},
	{"cluster", newPlainCluster},
	{"journal", func(tb testing.TB, nodes int) cluster { return newJournaledCluster(tb, nodes, nil) }},
	{"invariants", func(tb testing.TB, nodes int) cluster {
		return newJournaledCluster(tb, nodes, invariant.NewChecker(nodes))
	}},
}

// nodeCluster runs bare Raft nodes, each with an inbox, without the simulator.
type nodeCluster struct {
	nodes       []*raft.Node
	inboxes     [][]raft.Message
	delivered   int
	lastRequest raft.RequestID
}

func newNodeCluster(tb testing.TB, nodes int) cluster {
	c := &nodeCluster{nodes: make([]*raft.Node, nodes+1), inboxes: make([][]raft.Message, nodes+1)}
	for id := 1; id <= nodes; id++ {
		c.nodes[id] = raft.New(raft.Options{ID: raft.NodeID(id), Rules: benchConfig(nodes).Rules,
			Configuration: raft.Configuration{Voters: raft.FirstNodes(nodes)}, MinElectionTimeout: 150})
	}
	c.nodes[1].ElectionTimeout(0)
	c.routeOutput(1)
	c.deliverAll(tb)
	return c
}

func (c *nodeCluster) propose(tb testing.TB, command string) {
	c.lastRequest++
	c.nodes[1].Receive(0, &raft.Message{Type: raft.ClientRequest, From: raft.Client, To: 1, Serial: c.lastRequest, Text: command})
	c.routeOutput(1)
}

func (c *nodeCluster) deliverAll(tb testing.TB) {
	for moved := true; moved; {
		moved = false
		for id := 1; id < len(c.nodes); id++ {
			for i := range c.inboxes[id] {
				c.nodes[id].Receive(0, &c.inboxes[id][i])
				c.routeOutput(id)
				moved = true
			}
			c.delivered += len(c.inboxes[id])
			c.inboxes[id] = c.inboxes[id][:0]
		}
	}
}

// routeOutput moves a node's outgoing messages to the receivers' inboxes.
func (c *nodeCluster) routeOutput(id int) {
	for _, m := range c.nodes[id].Output().Messages {
		if m.To != raft.Client {
			c.inboxes[m.To] = append(c.inboxes[m.To], m)
		}
	}
}

func (c *nodeCluster) committed() int { return int(c.nodes[1].LastApplied) - 1 } // Exclude the leader's no-op entry.
func (c *nodeCluster) messages() int  { return c.delivered }
func (c *nodeCluster) value(key string) string {
	v, _ := c.nodes[1].StateMachine.Get(key)
	return v
}

func benchConfig(nodes int) sim.Config {
	c := sim.DefaultConfig()
	production, err := raft.ProfileByName("production")
	if err != nil {
		panic(err)
	}
	c.Nodes, c.Rules = nodes, production.Rules
	// Match etcd's library, which leaves snapshots and sessions to the application and persists
	// entries before it sends them.
	c.Rules.SnapshotAfter, c.Rules.Sessions, c.Rules.ParallelLeaderWrite = 0, false, false
	return c
}

var (
	election = sim.Action{Do: sim.Timeout, Node: 1}
	drain    = sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}
)

func requestAction(command string) sim.Action {
	return sim.Action{Do: sim.Request, Node: 1, Command: command}
}

// simCluster implements the methods that simulated clusters with and without a journal share.
type simCluster struct {
	*sim.Cluster
	requests int
}

func (c *simCluster) committed() int { return int(c.Observe(1).LastApplied) - 1 }
func (c *simCluster) value(key string) string {
	for _, p := range c.Observe(1).Pairs {
		if p.Key == key {
			return p.Value
		}
	}
	return ""
}

// messages derives the message count from the number of events. Each node's start and the election
// timeout take one event, each client request takes four, and each message takes two.
func (c *simCluster) messages() int {
	return (c.Seq() - c.Config().Nodes - 1 - 4*c.requests) / 2
}

// plainCluster is a simulated cluster without a journal.
type plainCluster struct{ simCluster }

func newPlainCluster(tb testing.TB, nodes int) cluster {
	c, err := sim.New(benchConfig(nodes))
	must(tb, err)
	u := &plainCluster{simCluster{Cluster: c}}
	u.mustApply(tb, election)
	u.deliverAll(tb)
	return u
}

func (c *plainCluster) mustApply(tb testing.TB, a sim.Action) {
	err := c.Apply(a)
	must(tb, err)
}

func (c *plainCluster) propose(tb testing.TB, command string) {
	c.requests++
	c.mustApply(tb, requestAction(command))
}

func (c *plainCluster) deliverAll(tb testing.TB) { c.mustApply(tb, drain) }

// journaledCluster is a simulated cluster that records a journal. If checker is not nil, it also
// checks the invariants after every event.
type journaledCluster struct {
	simCluster
	run     *sim.Run
	checker *invariant.Checker
	checked int // number of events that the checker has processed
}

func newJournaledCluster(tb testing.TB, nodes int, checker *invariant.Checker) *journaledCluster {
	run, err := sim.NewRun(benchConfig(nodes))
	must(tb, err)
	r := &journaledCluster{simCluster: simCluster{Cluster: run.Cluster()}, run: run, checker: checker}
	r.mustApply(tb, election)
	r.deliverAll(tb)
	return r
}

func (r *journaledCluster) mustApply(tb testing.TB, a sim.Action) {
	must(tb, r.run.Apply(a))
	if r.checker == nil {
		return
	}
	for journal := r.run.Journal(); r.checked < journal.Len(); r.checked++ {
		r.checker.Check(journal.Event(r.checked + 1))
	}
}

func (r *journaledCluster) propose(tb testing.TB, command string) {
	r.requests++
	r.mustApply(tb, requestAction(command))
}

func (r *journaledCluster) deliverAll(tb testing.TB) { r.mustApply(tb, drain) }

func must(tb testing.TB, err error) {
	if err != nil {
		tb.Helper()
		tb.Fatal(err)
	}
}
