package engine

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// Raftplay is the default implementation, backed by package raft. It clones
// a node in constant time.
type Raftplay struct{}

// Name returns "raftplay".
func (Raftplay) Name() string { return "raftplay" }

// Capabilities reports every optional feature except Tick and Loss. The nodes have no clocks of
// their own, and they do not wait for the outcome of an RPC.
func (Raftplay) Capabilities() Capabilities {
	return Capabilities{
		Rules: true, Edits: true, Restart: true, Wipe: true, Campaign: true, StepDown: true, HeartbeatTo: true,
		Snapshots: true, Transfer: true, Membership: true, SlowDisk: true, FreezeClock: true, Configure: true,
	}
}

// New returns a node in its initial state.
func (Raftplay) New(o Options) Node { return raftNode{raft.New(o)} }

// raftNode adapts a [raft.Node] to the [Node] interface.
type raftNode struct{ *raft.Node }

// Step implements [Node]. It adds a note for each rule whose setting made the step deviate from Raft.
func (n raftNode) Step(in *Input) *Output {
	if len(n.Deviations) == 0 {
		n.dispatch(in)
		return n.Output()
	}

	before := n.Node.Clone()
	n.dispatch(in)
	out := n.Output()
	n.noteDeviations(before, in) // The notes become part of out.
	return out
}

// noteDeviations finds the rules that changed how the node has just handled in. It repeats the step
// once for each deviating rule with that rule corrected, and compares the results. before is a clone of
// the node from before the step, and may be overwritten.
func (n raftNode) noteDeviations(before *raft.Node, in *Input) {
	corrected := before // With a single deviating rule, the saved state is needed only once and can be reused.
	if len(n.Deviations) > 1 {
		corrected = new(raft.Node)
	}

	for _, rule := range n.Deviations {
		before.CloneInto(corrected)
		rule.Toggle(&corrected.Rules)
		raftNode{corrected}.dispatch(in)
		corrected.Output() // Output completes the step, for example by queuing a disk write.
		if !n.SameStepResult(corrected) {
			n.AddNote(rule.DeviationNote())
		}
	}
}

// dispatch calls the raft.Node method that corresponds to the input.
func (n raftNode) dispatch(in *Input) {
	switch in.Kind {
	case Receive:
		n.Receive(in.Now, in.Message)
	case ElectionTimeout:
		n.ElectionTimeout(in.Now)
	case HeartbeatTimeout:
		n.HeartbeatTimeout(in.Now)
	case Campaign:
		n.Campaign(in.Now)
	case Crash:
		n.Crash(in.Writes)
	case Boot:
		n.Boot(in.Now)
	case Wipe:
		n.Wipe(in.Reconfigured)
	case Edit:
		n.ApplyEdit(*in.Edit)
	case HeartbeatTo:
		n.SendHeartbeatTo(in.Now, in.To)
	case StepDown:
		n.Node.StepDown(in.Now)
	case Configure:
		n.Node.Configure(in.Now, *in.Settings)
	case Resume:
		n.Node.Resume(in.Now, in.PausedFor)
	case Compact:
		if in.UpTo == 0 {
			n.Node.Compact(in.Now)
		} else {
			n.CompactUpTo(in.Now, in.UpTo)
		}
	case Transfer:
		n.Node.Transfer(in.Now, in.To)
	case Join, Leave:
		n.RequestMembership(in.Now, in.To, in.Kind == Leave)
	case Flush:
		n.Node.Flush(in.Now, in.Writes)
	default: // Panic, because returning would repeat the previous input's output.
		panic(fmt.Sprintf("engine: unknown input kind %d", in.Kind))
	}
}

// Observe implements [Node].
func (n raftNode) Observe() Observation {
	o := Observation{
		Visible: &n.Visible,
		Log:     traceLog(&n.Log),
		Changed: n.Log.FirstChanged(),
		Pairs:   n.StateMachine.Pairs(),

		Responses:        n.StateMachine.Responses(),
		ResponsesEvicted: n.StateMachine.ResponsesEvicted(),
	}
	o.ElectionTimer, o.HeartbeatTimer = n.ActiveTimers()
	return o
}

// traceLog converts l to a trace.Log that shares its entries.
func traceLog(l *raft.Log) trace.Log {
	snapshot := l.Snapshot()
	log := trace.Log{
		SnapshotIndex:  snapshot.LastIndex,
		SnapshotTerm:   snapshot.LastTerm,
		SnapshotDigest: trace.TruncateDigest(snapshot.Digest),
		Retained:       l.Retained(),
		Entries:        l.Slice(l.FirstIndex(), 0),
	}
	if snapshot.LastIndex > 0 { // Until a snapshot is taken, the field holds the initial configuration.
		log.SnapshotConfiguration = snapshot.Configuration
	}
	return log
}

func (n raftNode) UnsharedBytes(prev Node) int {
	if prev, ok := prev.(raftNode); ok {
		return n.Node.UnsharedBytes(prev.Node)
	}
	return n.Node.UnsharedBytes(&raft.Node{}) // prev is wrapped in another type, so assume that nothing is shared.
}

func (n raftNode) Clone() Node     { return raftNode{n.Node.Clone()} }
func (n raftNode) Successor() Node { return raftNode{n.Node.Successor()} }
