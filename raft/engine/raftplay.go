package engine

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// Raftplay is this repository's own implementation, package raft. It can do
// everything, and copies its servers in a time that does not depend on how long
// their logs are.
type Raftplay struct{}

// Name returns the name that a configuration has for it.
func (Raftplay) Name() string { return "raftplay" }

// Can returns that it can do everything.
func (Raftplay) Can() Abilities { return Abilities{Rules: true, Edits: true} }

// New returns a server that starts for the first time.
func (Raftplay) New(o Options) Server { return node{raft.New(o)} }

// node makes a Server of a raft.Node.
type node struct{ *raft.Node }

func (n node) Step(in *Input) *Output {
	if len(n.Departures) == 0 {
		n.take(in)
		return n.Output()
	}
	// What a rule that is off has made possible is found out by playing the step
	// again with the rule on.
	before := n.Node.Clone()
	n.take(in)
	out := n.Output()
	lawful := before // which is needed no more if there is one such rule
	if len(n.Departures) > 1 {
		lawful = new(raft.Node)
	}
	for _, rule := range n.Departures {
		before.CloneInto(lawful)
		rule.Flip(&lawful.Rules)
		node{lawful}.take(in)
		if lawful.Output(); !n.SameStep(lawful) {
			n.Note(rule.Departure())
		}
	}
	return out
}

// take gives the server an input.
func (n node) take(in *Input) {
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
		n.Wipe()
	case Edit:
		n.Edit(*in.Edit)
	case HeartbeatTo:
		n.Heartbeat(in.Now, in.To)
	case StepDown:
		n.Node.StepDown(in.Now)
	case Configure:
		n.Node.Configure(in.Now, in.Settings.Rules, in.Settings.MinElectionTimeout)
	case Continue:
		n.Node.Continue(in.Now, in.Stood)
	case Compact:
		n.Node.Compact(in.Now)
	case Transfer:
		n.Node.Transfer(in.Now, in.To)
	case Join, Leave:
		n.Petition(in.Now, in.To, in.Kind == Leave)
	case Flush:
		n.Node.Flush(in.Now, in.Writes)
	default: // the output of the input before must not count again
		panic(fmt.Sprintf("engine: there is no input of the kind %d", in.Kind))
	}
}

func (n node) Observe() Observation {
	o := Observation{
		Visible: &n.Visible,
		Log:     logOf(&n.Log),
		Changed: n.Log.Touched(),
		Pairs:   n.StateMachine.Pairs(),

		Answered: n.StateMachine.Answered(),
		Forgot:   n.StateMachine.Forgot(),
	}
	o.ElectionTimer, o.HeartbeatTimer = n.Timers()
	return o
}

// logOf returns a log as it can be seen. The entries are shared.
func logOf(l *raft.Log) trace.Log {
	s := l.Snapshot()
	return trace.Log{SnapshotIndex: s.LastIndex, SnapshotTerm: s.LastTerm, SnapshotDigest: trace.DigestOfSnapshot(s.Digest),
		Entries: l.Slice(l.FirstIndex(), 0)}
}

func (n node) Clone() Server     { return node{n.Node.Clone()} }
func (n node) Successor() Server { return node{n.Node.Successor()} }
