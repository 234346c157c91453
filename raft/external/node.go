package external

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/nodeproto"
)

// node is a simulated node. It consists of a position in a tree of replies and the state that this
// package derives from those replies.
type node struct {
	impl *Implementation
	tree *tree
	at   *step // at is the latest step of the node's history.
	err  error // err is the reason that the node could not be started.

	start   *nodeproto.Request // start is the request that created the node.
	initial raft.Configuration
	maxID   int  // maxID is the highest node ID that a reply may mention.
	down    bool // down is true from a crash or a fault until the restart.

	visible raft.Visible
	log     logView
	machine stateMachine
	pending []pendingRequest // pending is replaced instead of modified, because clones share it.
	lost    []*raft.Message  // lost holds the lost messages that have not been reported to the protocol node.

	yield func() // yield is the [engine.Input.Yield] of the step in progress, and otherwise nil.

	// The following fields describe the last input.
	request *nodeproto.Request
	reply   *nodeproto.Reply
	out     engine.Output
	// unreported is true if out holds the effects of the Start request. Creating a node has no output,
	// so they become part of the first step.
	unreported bool
}

func startNode(impl *Implementation, t *tree, o engine.Options) *node {
	n := &node{impl: impl, tree: t, at: t.root, start: impl.startRequest(o), initial: o.Configuration, maxID: raft.MaxNodes, unreported: true}
	if !impl.Can(nodeproto.CanReconfigure) {
		n.maxID = max(int(o.ID), o.Configuration.Voters.Len())
	}
	n.visible.ID, n.log.prefix.Configuration = o.ID, o.Configuration
	n.err = n.send(n.start)
	return n
}

func (n *node) Step(in *engine.Input) *engine.Output {
	before := *n
	if !n.unreported || in.Kind == engine.Crash {
		n.out = engine.Output{}
	}
	if in.Nodes > 0 {
		n.maxID = in.Nodes
	}
	n.reply, n.unreported, n.log.Changed, n.machine.replaced = nil, false, 0, false
	var err error
	if d := n.out.Diagnostics; d != nil && d.Fault != nil {
		n.reply = before.reply // The node failed when it started, so it cannot process the input.
	} else {
		n.request, n.yield = nil, in.Yield
		err = n.dispatch(in)
		n.yield = nil
	}
	if err = cmp.Or(n.err, err); err != nil {
		*n = before
		return &engine.Output{Diagnostics: &raft.Diagnostics{Err: err}}
	}
	if last := n.at.reply; n.reply == nil {
		n.reply = &nodeproto.Reply{State: last.State, Inferred: last.Inferred, Hash: last.Hash, Variables: last.Variables, Waiting: last.Waiting, Paused: last.Paused}
	}
	n.settleRequests()
	n.updateTimers(in, before.at.reply.State)
	n.machine.share()
	n.out.Role = n.visible.Role
	return &n.out
}

func (n *node) dispatch(in *engine.Input) error {
	switch in.Kind {
	case engine.Receive:
		if m := in.Message; m.Foreign != nil {
			return n.send(&nodeproto.Request{Op: nodeproto.Receive, From: int(m.From), Payload: m.Foreign.Payload})
		}
		return n.handleClientRequest(in.Message)
	case engine.Lost:
		n.lost = append(n.lost, in.Message)
		return nil
	case engine.ElectionTimeout:
		return n.fireTimer(&nodeproto.Request{Op: nodeproto.ElectionTimeout})
	case engine.HeartbeatTimeout:
		return n.fireTimer(&nodeproto.Request{Op: nodeproto.HeartbeatTimeout})
	case engine.Tick:
		return n.fireTimer(&nodeproto.Request{Op: nodeproto.Tick, Ms: in.Ms})
	case engine.Crash:
		n.addNote(raft.NoteCrashed)
		n.loseVolatileState()
		n.down = true
		return n.send(&nodeproto.Request{Op: nodeproto.Crash})
	case engine.Boot:
		n.loseVolatileState() // A fault is not followed by a Crash input.
		n.down = false
		return n.send(&nodeproto.Request{Op: nodeproto.Restart})
	case engine.Wipe:
		return n.wipe()
	case engine.Compact:
		return n.takeSnapshot(in.UpTo)
	case engine.Transfer:
		return n.send(&nodeproto.Request{Op: nodeproto.Transfer, To: int(in.To)})
	}
	return fmt.Errorf("the node protocol has no request for input kind %d", in.Kind)
}

// wipe erases the disk of a node that is down. The node protocol needs no request for that, because
// Start discards all state. The new node crashes before any of its effects can be seen.
func (n *node) wipe() error {
	n.down = false // Otherwise the view would keep the old values of the parts that the node does not report.
	if err := n.send(n.start); err != nil {
		return err
	}
	n.out, n.reply, n.down = engine.Output{}, nil, true
	n.addNote(raft.NoteWiped)
	n.loseVolatileState()
	return n.send(&nodeproto.Request{Op: nodeproto.Crash})
}

func (n *node) loseVolatileState() {
	n.machine, n.pending, n.lost = stateMachine{replaced: true}, nil, nil
}

// fireTimer reports the lost messages to the protocol node, and then sends request, which lets time
// pass. Losses are reported only then, because a real RPC takes time to fail. If they were reported
// at once, a node that retries immediately would send an unlimited number of messages over a cut
// link.
func (n *node) fireTimer(request *nodeproto.Request) error {
	lost := n.lost
	n.lost = nil
	for _, m := range lost {
		if err := n.send(&nodeproto.Request{Op: nodeproto.Lost, From: int(m.From), To: int(m.To), Payload: m.Foreign.Payload}); err != nil || n.down {
			return err
		}
	}
	return n.send(request)
}

// send passes a request to the protocol node, and adds the reply to the node's state and output.
func (n *node) send(request *nodeproto.Request) error {
	s, err := n.tree.next(n.at, request, n.yield)
	if err != nil {
		return err
	}
	r := s.reply
	if err := n.validateReply(r); err != nil {
		return fmt.Errorf("the reply to %s is invalid: %w", request.Op, err)
	}
	n.at, n.request, n.reply = s, request, combineReplies(n.reply, r)
	if request.Op != nodeproto.Crash {
		for i := range r.Messages {
			n.out.Messages = append(n.out.Messages, n.toMessage(&r.Messages[i]))
		}
		n.confirmReads(r.Reads)
		for _, a := range r.Applied {
			n.apply(a)
		}
		n.addDiagnostics(r)
	}
	n.updateView(r)
	return nil
}

// combineReplies returns a reply that has the effects of both replies and the state of the second.
// The first may be nil.
func combineReplies(first, second *nodeproto.Reply) *nodeproto.Reply {
	if first == nil {
		return second
	}
	r := *second
	r.Messages, r.Applied = slices.Concat(first.Messages, r.Messages), slices.Concat(first.Applied, r.Applied)
	r.Reads, r.Debug = slices.Concat(first.Reads, r.Reads), slices.Concat(first.Debug, r.Debug)
	r.ElapsedMs += first.ElapsedMs
	return &r
}

// faultNames maps each kind of fault to its text in journals.
var faultNames = map[nodeproto.FaultKind]string{
	nodeproto.Panic:    "panic",
	nodeproto.Exit:     "exit",
	nodeproto.Deadlock: "deadlock",
	nodeproto.BusyLoop: "busy loop",
	nodeproto.Blocked:  "blocked call",
}

func (n *node) addDiagnostics(r *nodeproto.Reply) {
	if len(r.Debug) == 0 && r.Fault == nil {
		return
	}
	d := &raft.Diagnostics{Debug: r.Debug}
	if earlier := n.out.Diagnostics; earlier != nil {
		d.Debug = slices.Concat(earlier.Debug, r.Debug)
	}
	if f := r.Fault; f != nil {
		d.Fault, n.down = &raft.Fault{Kind: faultNames[f.Kind], Detail: f.Stack}, true
		if f.Message != "" {
			d.Fault.Detail = append([]string{f.Message}, f.Stack...)
		}
		if n.impl.options.BuiltIn {
			d.Fault.PublicMessage = f.Message
		}
	}
	n.out.Diagnostics = d
}

func (n *node) addNote(code raft.NoteCode, args ...uint64) {
	note := raft.Note{Code: code}
	copy(note.Args[:], args)
	n.out.Notes = append(n.out.Notes, note)
}

// updateTimers derives the timer operations of Figure 2 from an input and the states before and
// after it. It uses neither views nor inferred values, because they must not change the run.
func (n *node) updateTimers(in *engine.Input, before nodeproto.State) {
	after := &n.at.reply.State
	wasLeader := before.Role == leaderRole && in.Kind != engine.Boot
	switch {
	case n.down:
		n.out.Election, n.out.Heartbeat = raft.Stop, raft.Stop
	case after.Role == leaderRole:
		if n.out.Election = raft.Stop; !wasLeader || in.Kind == engine.HeartbeatTimeout {
			n.out.Heartbeat = raft.Restart
		}
	case wasLeader:
		n.out.Election, n.out.Heartbeat = raft.Restart, raft.Stop
	case in.Kind == engine.Boot, in.Kind == engine.ElectionTimeout, in.Kind == engine.Receive && mayPostponeElection(in.Message, &before, after):
		n.out.Election = raft.Restart
	}
}

// mayPostponeElection reports whether m may have reset the election timer, because it came from the
// node's leader or the node granted it a vote (§5.2). If the node does not report its leader, the
// result is true for every request.
func mayPostponeElection(m *raft.Message, before, after *nodeproto.State) bool {
	if m.Foreign == nil || m.Foreign.Reply {
		return false
	}
	from := int(m.From)
	if after.Leader == nil || *after.Leader == from {
		return true
	}
	hadVotedForSender := valueOf(before.VotedFor) == from && valueOf(before.Term) == valueOf(after.Term)
	return valueOf(after.VotedFor) == from && !hadVotedForSender
}

func (n *node) Observe() engine.Observation {
	isLeader := n.visible.Role == raft.Leader
	return engine.Observation{
		Visible: &n.visible, ElectionTimer: !n.down && !isLeader, HeartbeatTimer: isLeader,
		Log: n.log.Log, Changed: n.log.Changed,
		Pairs: n.machine.Pairs(), Responses: n.machine.Responses(), ResponsesEvicted: n.machine.replaced,
		Request: n.request, Reply: n.reply, HistoryBytes: n.at.bytes, Err: n.err,
	}
}

// Fingerprint uses the node's own hash if it has one. Otherwise it uses the hash of the requests, so
// that nodes that reached the same state by different paths count as different.
func (n *node) Fingerprint() uint64 {
	h := n.at.history
	if r := n.at.reply; r != nil && r.Hash != "" {
		h = raft.MixString(uint64(n.visible.ID), r.Hash)
	}
	if n.down {
		h = raft.Mix(h, 1)
	}
	if n.unreported && len(n.out.Messages) > 0 {
		h = raft.Mix(h, 2)
	}
	h = raft.Mix(raft.Mix(raft.Mix(h, n.machine.digest), uint64(n.machine.lastApplied)), uint64(n.machine.base.Index))
	for _, p := range n.pending {
		h = raft.Mix(raft.Mix(h, uint64(p.id)), p.index)
	}
	for _, m := range n.lost {
		h = raft.Mix(h, m.Digest())
	}
	return h
}

func (n *node) Clone() engine.Node {
	c := *n
	c.lost, c.log.Entries, c.log.digests = slices.Clip(n.lost), slices.Clip(n.log.Entries), slices.Clip(n.log.digests)
	c.machine.StateMachine, c.machine.commands = n.machine.Clone(), slices.Clip(n.machine.commands)
	c.out.Messages, c.out.Notes = slices.Clip(n.out.Messages), slices.Clip(n.out.Notes)
	return &c
}

func (n *node) Successor() engine.Node {
	s := *n
	return &s
}

func (n *node) UnsharedBytes(prev engine.Node) int {
	bytes := int(reflect.TypeFor[node]().Size()) + n.at.bytes
	p, ok := prev.(*node)
	if ok {
		bytes -= p.at.bytes
	}
	if n.at.node != nil && (!ok || n.at != p.at) {
		bytes += cloneBytes
	}
	if !ok || n.log.Changed != 0 {
		bytes += elementBytes * len(n.log.Entries)
	}
	if !ok || n.machine.digest != p.machine.digest {
		bytes += elementBytes * (len(n.machine.Pairs()) + len(n.machine.Responses()) + len(n.machine.commands))
	}
	return bytes
}

// valueOf returns *p, or zero if p is nil.
func valueOf[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}
