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

// startNode creates a simulated node at the root of t and sends its Start request. It stores any failure
// in the node's err field.
func startNode(impl *Implementation, t *tree, o engine.Options) *node {
	n := &node{
		impl:       impl,
		tree:       t,
		at:         t.root,
		start:      impl.startRequest(o),
		initial:    o.Configuration,
		maxID:      raft.MaxNodes,
		unreported: true,
	}
	if !impl.Can(nodeproto.CanReconfigure) { // No other node can join.
		n.maxID = max(int(o.ID), o.Configuration.Voters.Len())
	}
	n.visible.ID = o.ID
	n.log.prefix.Configuration = o.Configuration

	n.err = n.send(n.start)
	return n
}

// Step implements [engine.Node]. If the step cannot be performed, the node is rolled back, and the
// output holds only the error.
func (n *node) Step(in *engine.Input) *engine.Output {
	before := *n
	n.beginStep(in)

	// A fault that is already in the output comes from the node's Start request.
	var dispatchErr error
	failedAtStart := n.out.Diagnostics != nil && n.out.Diagnostics.Fault != nil
	if failedAtStart {
		n.reply = before.reply // The node cannot process the input, so the step reports that fault.
	} else {
		n.request = nil
		n.yield = in.Yield // send uses it while earlier requests are replayed.
		dispatchErr = n.dispatch(in)
		n.yield = nil
	}
	if err := cmp.Or(n.err, dispatchErr); err != nil {
		*n = before
		return &engine.Output{Diagnostics: &raft.Diagnostics{Err: err}}
	}

	n.finishStep(in, before.at.reply.State)
	return &n.out
}

// finishStep completes the output for the input in. before is the state that the node reported before that input.
func (n *node) finishStep(in *engine.Input, before nodeproto.State) {
	if n.reply == nil { // The input needed no request to the protocol node.
		n.reply = withoutEffects(n.at.reply)
	}
	n.settleRequests()
	n.updateTimers(in, before)
	n.machine.share()
	n.out.Role = n.visible.Role
}

// beginStep prepares the node for the input in, by clearing the record of the previous one.
func (n *node) beginStep(in *engine.Input) {
	// The effects of starting the node wait in n.out and are reported with its first step. If that step is a crash,
	// they are discarded.
	keepsStartEffects := n.unreported && in.Kind != engine.Crash
	if !keepsStartEffects {
		n.out = engine.Output{}
	}
	n.unreported = false

	n.reply = nil
	n.log.Changed = 0
	n.machine.replaced = false
	if in.Nodes > 0 { // Zero means that the number of nodes has not changed.
		n.maxID = in.Nodes
	}
}

// withoutEffects returns a reply that has only the parts of r that describe the node's state.
func withoutEffects(r *nodeproto.Reply) *nodeproto.Reply {
	return &nodeproto.Reply{
		State:     r.State,
		Inferred:  r.Inferred,
		Hash:      r.Hash,
		Variables: r.Variables,
		Waiting:   r.Waiting,
		Paused:    r.Paused,
	}
}

// dispatch translates an input of the simulator to requests of the node protocol, and sends them.
func (n *node) dispatch(in *engine.Input) error {
	switch in.Kind {
	case engine.Receive:
		m := in.Message
		if m.Foreign == nil { // Only messages between nodes have a payload.
			return n.handleClientRequest(m)
		}
		return n.send(&nodeproto.Request{Op: nodeproto.Receive, From: int(m.From), Payload: m.Foreign.Payload})
	case engine.Lost:
		n.lost = append(n.lost, in.Message) // The next call of fireTimer reports the loss.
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

// wipe erases the disk of a node that is down. The node protocol has no such request, so wipe sends Start,
// which discards all state, and then Crash.
func (n *node) wipe() error {
	// The node must count as running, or its view would keep any old term, vote and log that it does not report.
	n.down = false
	if err := n.send(n.start); err != nil {
		return err
	}

	// To the rest of the cluster, the node has stayed down, so the effects of Start are discarded.
	n.out = engine.Output{}
	n.reply = nil

	n.down = true
	n.addNote(raft.NoteWiped)
	n.loseVolatileState()
	return n.send(&nodeproto.Request{Op: nodeproto.Crash})
}

func (n *node) loseVolatileState() {
	n.machine = stateMachine{replaced: true}
	n.pending = nil
	n.lost = nil
}

// fireTimer reports the lost messages to the protocol node, and then sends request, which lets time
// pass. Losses are reported only then, because a real RPC takes time to fail. If they were reported
// at once, a node that retries immediately would send an unlimited number of messages over a cut
// link.
func (n *node) fireTimer(request *nodeproto.Request) error {
	lost := n.lost
	n.lost = nil
	for _, m := range lost {
		report := &nodeproto.Request{Op: nodeproto.Lost, From: int(m.From), To: int(m.To), Payload: m.Foreign.Payload}
		if err := n.send(report); err != nil {
			return err
		}
		if n.down { // The report caused a fault.
			return nil
		}
	}
	return n.send(request)
}

// send passes a request to the protocol node, and adds the reply to the node's state and output.
func (n *node) send(request *nodeproto.Request) error {
	next, err := n.tree.next(n.at, request, n.yield)
	if err != nil {
		return err
	}
	reply := next.reply
	if err := n.validateReply(reply); err != nil {
		return fmt.Errorf("the reply to %s is invalid: %w", request.Op, err)
	}

	n.at = next
	n.request = request
	n.reply = combineReplies(n.reply, reply) // One input can take several requests.

	if request.Op != nodeproto.Crash { // Nothing that a crashing node does is visible.
		n.addEffects(reply)
	}
	n.updateView(reply) // The view depends on the applied entries and on any fault, so it comes last.
	return nil
}

// addEffects processes the messages, read indexes, applied entries and diagnostics of a valid reply.
func (n *node) addEffects(reply *nodeproto.Reply) {
	for i := range reply.Messages {
		n.out.Messages = append(n.out.Messages, n.toMessage(&reply.Messages[i]))
	}
	n.confirmReads(reply.Reads)
	for _, applied := range reply.Applied {
		n.apply(applied)
	}
	n.addDiagnostics(reply)
}

// combineReplies returns a reply that has the effects of both replies and the state of the second.
// The first may be nil.
func combineReplies(first, second *nodeproto.Reply) *nodeproto.Reply {
	if first == nil {
		return second
	}

	combined := *second
	combined.Messages = slices.Concat(first.Messages, second.Messages)
	combined.Applied = slices.Concat(first.Applied, second.Applied)
	combined.Reads = slices.Concat(first.Reads, second.Reads)
	combined.Debug = slices.Concat(first.Debug, second.Debug)
	combined.ElapsedMs = first.ElapsedMs + second.ElapsedMs
	return &combined
}

// faultNames maps each kind of fault to its text in journals.
var faultNames = map[nodeproto.FaultKind]string{
	nodeproto.Panic:    "panic",
	nodeproto.Exit:     "exit",
	nodeproto.Deadlock: "deadlock",
	nodeproto.BusyLoop: "busy loop",
	nodeproto.Blocked:  "blocked call",
}

// addDiagnostics adds the debug output and the fault of a reply to the node's output. A fault stops the node.
func (n *node) addDiagnostics(reply *nodeproto.Reply) {
	if len(reply.Debug) == 0 && reply.Fault == nil {
		return
	}

	diagnostics := &raft.Diagnostics{Debug: reply.Debug}
	if earlier := n.out.Diagnostics; earlier != nil {
		diagnostics.Debug = slices.Concat(earlier.Debug, reply.Debug)
	}

	if fault := reply.Fault; fault != nil {
		n.down = true
		diagnostics.Fault = &raft.Fault{Kind: faultNames[fault.Kind], Detail: fault.Stack}
		if fault.Message != "" {
			diagnostics.Fault.Detail = append([]string{fault.Message}, fault.Stack...)
		}
		if n.impl.options.BuiltIn { // The messages of a user's own program are private.
			diagnostics.Fault.PublicMessage = fault.Message
		}
	}
	n.out.Diagnostics = diagnostics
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
	wasLeader := before.Role == leaderRole && in.Kind != engine.Boot // Before a restart, the node was down.

	switch {
	case n.down:
		n.out.Election = raft.Stop
		n.out.Heartbeat = raft.Stop
	case after.Role == leaderRole:
		n.out.Election = raft.Stop
		if !wasLeader || in.Kind == engine.HeartbeatTimeout {
			n.out.Heartbeat = raft.Restart
		}
	case wasLeader:
		n.out.Election = raft.Restart
		n.out.Heartbeat = raft.Stop
	case in.Kind == engine.Boot, in.Kind == engine.ElectionTimeout:
		n.out.Election = raft.Restart
	case in.Kind == engine.Receive && mayPostponeElection(in.Message, &before, after):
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

// Observe implements [engine.Node].
func (n *node) Observe() engine.Observation {
	isLeader := n.visible.Role == raft.Leader
	return engine.Observation{
		Visible:          &n.visible,
		ElectionTimer:    !n.down && !isLeader,
		HeartbeatTimer:   isLeader,
		Log:              n.log.Log,
		Changed:          n.log.Changed,
		Pairs:            n.machine.Pairs(),
		Responses:        n.machine.Responses(),
		ResponsesEvicted: n.machine.replaced,
		Request:          n.request,
		Reply:            n.reply,
		HistoryBytes:     n.at.bytes,
		Err:              n.err,
	}
}

// Fingerprint implements [engine.Node]. It uses the node's own hash if it has one. Otherwise it uses the
// hash of the requests, so that nodes that reached the same state by different paths count as different.
func (n *node) Fingerprint() uint64 {
	h := n.at.history
	if reply := n.at.reply; reply != nil && reply.Hash != "" {
		h = raft.MixString(uint64(n.visible.ID), reply.Hash)
	}

	// The rest is the state that this package keeps outside the protocol node.
	const (
		downTag           = 1
		unsentMessagesTag = 2
	)
	if n.down {
		h = raft.Mix(h, downTag)
	}
	if n.unreported && len(n.out.Messages) > 0 {
		h = raft.Mix(h, unsentMessagesTag)
	}

	h = raft.Mix(h, n.machine.digest)
	h = raft.Mix(h, uint64(n.machine.lastApplied))
	h = raft.Mix(h, uint64(n.machine.base.Index))
	for _, request := range n.pending {
		h = raft.Mix(h, uint64(request.id))
		h = raft.Mix(h, request.index)
	}
	for _, m := range n.lost {
		h = raft.Mix(h, m.Digest())
	}
	return h
}

// Clone implements [engine.Node].
func (n *node) Clone() engine.Node {
	c := *n
	c.machine.StateMachine = n.machine.Clone()

	// The two nodes share these slices. Without spare capacity, the clone copies a slice before it appends.
	c.machine.commands = slices.Clip(n.machine.commands)
	c.lost = slices.Clip(n.lost)
	c.log.Entries = slices.Clip(n.log.Entries)
	c.log.digests = slices.Clip(n.log.digests)
	c.out.Messages = slices.Clip(n.out.Messages)
	c.out.Notes = slices.Clip(n.out.Notes)
	return &c
}

func (n *node) Successor() engine.Node {
	s := *n
	return &s
}

// UnsharedBytes implements [engine.Node] with an estimate. If the log or the state machine has changed
// since prev, all of it counts.
func (n *node) UnsharedBytes(prev engine.Node) int {
	original, hasOriginal := prev.(*node)
	sharesStep := hasOriginal && n.at == original.at
	sharesLog := hasOriginal && n.log.Changed == 0
	sharesMachine := hasOriginal && n.machine.digest == original.machine.digest

	bytes := int(reflect.TypeFor[node]().Size()) + n.at.bytes
	if hasOriginal {
		bytes -= original.at.bytes // A step's size includes that of its ancestors.
	}
	if n.at.node != nil && !sharesStep { // The step holds its own copy of the protocol node.
		bytes += cloneBytes
	}
	if !sharesLog {
		bytes += elementBytes * len(n.log.Entries)
	}
	if !sharesMachine {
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
