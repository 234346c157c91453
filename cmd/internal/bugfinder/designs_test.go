package bugfinder

import (
	"encoding/json"
	"strings"

	"raftplay/raft"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
)

// A design wraps the test node to give it a behavior that no rule provides. It may pass any number of requests to the node.
type design func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply

// designedNode is a test node that follows a design.
type designedNode struct {
	options externaltest.Options
	design  design
	node    nodeproto.Node
	history []*nodeproto.Request
	last    *nodeproto.Reply

	saved       int   // saved is the length of the history that survives a crash.
	now, until  int64 // now is the node's clock, and until is the end of its lease.
	knowsLeader bool
	snapshot    nodeproto.Position // snapshot is what the node wrongly believes about its snapshot.
	deferred    []*nodeproto.Request
	counted     []raft.Message // counted holds the replies that [counting] has withheld.
}

func designed(options externaltest.Options, d design) func() (nodeproto.Node, error) {
	return func() (nodeproto.Node, error) {
		if d == nil {
			return externaltest.New(options), nil
		}
		return &designedNode{options: options, design: d}, nil
	}
}

func (n *designedNode) Close() error { return nil }

func (n *designedNode) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	if request.Op == nodeproto.Start {
		*n = designedNode{options: n.options, design: n.design, node: externaltest.New(n.options), saved: 1}
		return n.pass(request), nil
	}
	var m raft.Message // m is empty unless the request delivers a message.
	if request.Op == nodeproto.Receive {
		if err := json.Unmarshal([]byte(request.Payload), &m); err != nil {
			return nil, err
		}
	}
	n.now += request.Ms
	return n.design(n, request, &m), nil
}

func (n *designedNode) pass(request *nodeproto.Request) *nodeproto.Reply {
	reply, err := n.node.Handle(request)
	if err != nil {
		panic(err)
	}
	n.history, n.last = append(n.history, request), reply
	return reply
}

// passChanged delivers m in place of the request's message.
func (n *designedNode) passChanged(request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
	payload, _ := json.Marshal(m)
	return n.pass(&nodeproto.Request{Op: nodeproto.Receive, From: request.From, Payload: string(payload)})
}

// ignore returns the reply of a node that does nothing.
func (n *designedNode) ignore() *nodeproto.Reply {
	return n.pass(&nodeproto.Request{Op: nodeproto.Lost})
}

// rewind undoes all but the first count requests.
func (n *designedNode) rewind(count int) {
	history := n.history[:count]
	n.node, n.history = externaltest.New(n.options), nil
	for _, request := range history {
		n.pass(request)
	}
}

func (n *designedNode) term() raft.Term { return raft.Term(termOf(n.last)) }

// stickyByFlag refuses votes from the first AppendEntries until its own term changes, and while it is the leader.
func stickyByFlag(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
	if m.Type == raft.RequestVote && (n.knowsLeader || isLeader(n.last)) {
		return n.ignore()
	}
	term, reply := n.term(), n.pass(request)
	n.knowsLeader = m.Type == raft.AppendEntries && m.Term == n.term() || n.knowsLeader && term == n.term() && request.Op != nodeproto.Crash
	return reply
}

// stickyByClock refuses votes for 300 ms after an AppendEntries, even if its election timer is fired.
func stickyByClock(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
	if m.Type == raft.RequestVote && n.now < n.until {
		return n.ignore()
	}
	if m.Type == raft.AppendEntries && m.Term >= n.term() {
		n.until = n.now + 300
	}
	return n.pass(request)
}

// commitsAtHeartbeat is a leader that looks at acknowledgments only when a timer may fire.
func commitsAtHeartbeat(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
	if m.Type == raft.AppendEntriesReply && m.OK {
		n.deferred = append(n.deferred, request)
		return n.ignore()
	}
	var early nodeproto.Reply
	if request.Op == nodeproto.HeartbeatTimeout || request.Op == nodeproto.Tick {
		for _, deferred := range n.deferred {
			reply := n.pass(deferred)
			early.Applied, early.Messages = append(early.Applied, reply.Applied...), append(early.Messages, reply.Messages...)
		}
	}
	if request.Op == nodeproto.HeartbeatTimeout || request.Op == nodeproto.Tick || request.Op == nodeproto.Crash {
		n.deferred = nil
	}
	reply := n.pass(request)
	reply.Applied, reply.Messages = append(early.Applied, reply.Applied...), append(early.Messages, reply.Messages...)
	return reply
}

// unusualDesigns lists correct nodes whose elections or commits need more than the plain moves.
var unusualDesigns = []struct {
	name   string
	on     string // on lists the rules to turn on.
	design design
}{
	{"plain", "", nil},
	{"sticky by flag", "", stickyByFlag},
	{"sticky by clock", "", stickyByClock},
	{"sticky with check-quorum", "leaderStickiness checkQuorum", nil},
	{"pre-vote", "preVote", nil},
	{"no-op", "leaderNoOp", nil},
	{"all extensions", "preVote leaderStickiness checkQuorum leaderNoOp", nil},
	{"commits at a heartbeat", "", commitsAtHeartbeat},
}

// withRules returns a lab node with the rules in on turned on, and the rules in off turned off.
func withRules(on string, off ...string) externaltest.Options {
	node := labNode(off...)
	for _, name := range strings.Fields(on) {
		rule, err := raft.RuleByName(name)
		if err != nil {
			panic(err)
		}
		rule.Set(&node.Rules, true)
	}
	return node
}

// forgetsToPersist returns a design that persists its state after a request, unless forgets is true for it. A later
// request that changes the persistent state also saves the earlier changes.
func forgetsToPersist(forgets func(request *nodeproto.Request, m *raft.Message, before, after *nodeproto.State) bool) design {
	return func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
		if request.Op == nodeproto.Crash {
			n.rewind(n.saved)
		}
		before := n.last.Inferred
		reply := n.pass(request)
		after := reply.Inferred
		old, _ := json.Marshal([]any{before.Term, before.VotedFor, before.Log})
		if state, _ := json.Marshal([]any{after.Term, after.VotedFor, after.Log}); string(state) != string(old) && !forgets(request, m, before, after) {
			n.saved = len(n.history)
		}
		return reply
	}
}

// mutants lists mistakes that matter only in rare situations.
var mutants = []struct {
	name    string
	isQuick bool
	design  design
}{
	{"records a vote only in a higher term", true, func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
		term, count, reply := n.term(), len(n.history), n.pass(request)
		if m.Type == raft.RequestVote && m.Term == term {
			n.rewind(count)
			reply.Inferred = n.last.Inferred
		}
		return reply
	}},
	{"persists a vote only with a new term", true, forgetsToPersist(func(_ *nodeproto.Request, m *raft.Message, before, after *nodeproto.State) bool {
		return m.Type == raft.RequestVote && *before.Term == *after.Term
	})},
	{"persists a follower's log only if it grows", false, forgetsToPersist(func(_ *nodeproto.Request, m *raft.Message, before, after *nodeproto.State) bool {
		return m.Type == raft.AppendEntries && *before.Term == *after.Term && len(after.Log.Entries) <= len(before.Log.Entries)
	})},
	{"does not persist entries that overlap its snapshot", false, forgetsToPersist(func(_ *nodeproto.Request, m *raft.Message, before, _ *nodeproto.State) bool {
		return m.Type == raft.AppendEntries && uint64(m.PrevLogIndex) < before.Log.Snapshot.Index
	})},
	{"loses the term of its snapshot in a crash", false, func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
		log := n.last.Inferred.Log
		if request.Op == nodeproto.Crash {
			n.snapshot = nodeproto.Position{Index: log.Snapshot.Index}
		}
		if m.Type == raft.RequestVote && len(log.Entries) == 0 && log.Snapshot.Index > 0 && log.Snapshot.Index == n.snapshot.Index && m.LastLogTerm > 0 {
			m.LastLogTerm = raft.Term(log.Snapshot.Term + 1)
			return n.passChanged(request, m)
		}
		return n.pass(request)
	}},
	{"gives its snapshot the current term", false, func(n *designedNode, request *nodeproto.Request, _ *raft.Message) *nodeproto.Reply {
		reply := n.pass(request)
		log := reply.Inferred.Log
		if request.Op == nodeproto.TakeSnapshot {
			n.snapshot = nodeproto.Position{Index: log.Snapshot.Index, Term: termOf(reply)}
		}
		for i, sent := range reply.Messages {
			var m raft.Message
			if json.Unmarshal([]byte(sent.Payload), &m) == nil && m.Type == raft.RequestVote && uint64(m.LastLogIndex) == n.snapshot.Index {
				m.LastLogTerm = raft.Term(n.snapshot.Term)
				payload, _ := json.Marshal(m)
				reply.Messages[i].Payload, sent.View.LastLogTerm = string(payload), new(n.snapshot.Term)
			}
		}
		return reply
	}},
	{"takes an empty log after a snapshot for no log", false, func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
		if log := n.last.Inferred.Log; m.Type == raft.RequestVote && len(log.Entries) == 0 && m.LastLogIndex >= raft.Index(log.Snapshot.Index) {
			m.LastLogTerm = max(m.LastLogTerm, raft.Term(log.Snapshot.Term))
			return n.passChanged(request, m)
		}
		return n.pass(request)
	}},
	{"skips the term check at the end of a snapshot", false, func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
		if log := n.last.Inferred.Log; m.Type == raft.AppendEntries && log.Snapshot.Index > 0 && len(log.Entries) > 0 &&
			uint64(m.PrevLogIndex) == log.Snapshot.Index+1 {
			m.PrevLogTerm = raft.Term(log.Entries[0].Term)
			return n.passChanged(request, m)
		}
		return n.pass(request)
	}},
}
