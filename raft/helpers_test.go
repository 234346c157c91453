package raft

import (
	"slices"
	"testing"
)

// Most tests in this package create N-1 of a three-node cluster in a given state, give it one
// input, and check its state and replies. Its peers are N-2 and N-3.

const testTimeout = 150 // minimum election timeout of test nodes, in milliseconds

// figure2 returns the rules of Figure 2, without the no-op entry of §8.
func figure2() Rules {
	r := paper()
	r.LeaderNoOp = false
	return r
}

// newNode returns N-1 of a three-node cluster as a follower in the given term. Its log has one
// entry for each term in log.
func newNode(rules Rules, term Term, log ...Term) *Node {
	n := New(Options{ID: 1, Rules: rules, Configuration: Configuration{Voters: FirstNodes(3)}, MinElectionTimeout: testTimeout})
	n.CurrentTerm = term
	n.Log.Append(entries(log...)...)
	return n
}

// entries returns one command entry for each term, with serial numbers starting at 1.
func entries(terms ...Term) []Entry {
	var out []Entry
	for i, t := range terms {
		out = append(out, Entry{Term: t, Serial: RequestID(i + 1), Command: "add x 1"})
	}
	return out
}

func follower(term Term, log ...Term) *Node { return newNode(figure2(), term, log...) }

// candidateOf returns a node that has just become a candidate in the given term.
func candidateOf(rules Rules, term Term, log ...Term) *Node {
	n := newNode(rules, term-1, log...)
	n.ElectionTimeout(0)
	if n.Role == PreCandidate {
		deliver(n, Message{Type: PreVoteReply, From: 2, Term: term, OK: true})
	}
	return n
}

func candidate(term Term, log ...Term) *Node { return candidateOf(figure2(), term, log...) }

// leaderOf returns a node that has just been elected in the given term with N-2's vote.
func leaderOf(rules Rules, term Term, log ...Term) *Node {
	n := candidateOf(rules, term, log...)
	deliver(n, Message{Type: RequestVoteReply, From: 2, Term: term, OK: true})
	return n
}

func leader(term Term, log ...Term) *Node { return leaderOf(figure2(), term, log...) }

// deliver gives m to the node and returns the messages that it sends.
func deliver(n *Node, m Message) []Message {
	m.To = n.ID
	n.Receive(0, &m)
	return sent(n)
}

func sent(n *Node) []Message { return slices.Clone(n.Output().Messages) }

// mustReply gives m to the node and returns its reply. It fails the test unless the node sends
// exactly one message.
func mustReply(t *testing.T, n *Node, m Message) Message {
	t.Helper()
	out := deliver(n, m)
	if len(out) != 1 {
		t.Fatalf("%s to %s: got %d messages, want 1: %+v", m.Type, n.ID, len(out), out)
	}
	return out[0]
}

// hasNote reports whether the node's last input produced a note with the given code.
func hasNote(n *Node, code NoteCode) bool {
	return slices.ContainsFunc(n.Output().Notes, func(note Note) bool { return note.Code == code })
}

// terms returns the terms of a log's entries.
func terms(l *Log) []Term {
	out := []Term{}
	for i := l.FirstIndex(); i <= l.LastIndex(); i++ {
		out = append(out, l.Entry(i).Term)
	}
	return out
}

// expect reports an error if got differs from want. label describes the value.
func expect[T comparable](t *testing.T, label string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", label, got, want)
	}
}

func expectLog(t *testing.T, n *Node, want ...Term) {
	t.Helper()
	if got := terms(&n.Log); !slices.Equal(got, want) {
		t.Errorf("log terms of %s: got %v, want %v", n.ID, got, want)
	}
}

// testCluster is a cluster without a clock. It delivers all messages in order, except those to or
// from an isolated node.
type testCluster struct {
	nodes     []*Node // indexed by node ID
	isolated  NodeSet
	queue     []Message
	responses []Message
}

func newCluster(rules Rules, n int) *testCluster {
	g := &testCluster{nodes: make([]*Node, n+1)}
	for id := 1; id <= n; id++ {
		g.nodes[id] = New(Options{ID: NodeID(id), Rules: rules, Configuration: Configuration{Voters: FirstNodes(n)}, MinElectionTimeout: testTimeout})
	}
	return g
}

// run gives one node an input and then delivers messages until none are left.
func (g *testCluster) run(id NodeID, input func(*Node)) {
	g.step(id, input)
	for len(g.queue) > 0 {
		m := g.queue[0]
		g.queue = g.queue[1:]
		switch {
		case m.To.IsClient():
			g.responses = append(g.responses, m)
		case !g.isolated.Has(m.To) && !g.isolated.Has(m.From):
			g.step(m.To, func(n *Node) { n.Receive(0, &m) })
		}
	}
}

// step gives one node an input and queues the messages that it sends.
func (g *testCluster) step(id NodeID, input func(*Node)) {
	input(g.nodes[id])
	g.queue = append(g.queue, sent(g.nodes[id])...)
}

func (g *testCluster) timeout(id NodeID)   { g.run(id, func(n *Node) { n.ElectionTimeout(0) }) }
func (g *testCluster) heartbeat(id NodeID) { g.run(id, func(n *Node) { n.HeartbeatTimeout(0) }) }

func (g *testCluster) request(id NodeID, serial RequestID, command string) {
	g.run(id, func(n *Node) {
		n.Receive(0, &Message{Type: ClientRequest, From: Client, To: id, Serial: serial, Text: command})
	})
}
