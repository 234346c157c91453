package invariant

import (
	"iter"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// Aspects is a set of the aspects of a run that the model checker's reductions change. A reduction
// is sound for a condition that is independent of the aspects that the reduction changes.
type Aspects uint8

// These are the aspects on which a condition can depend.
const (
	NodeNames       Aspects = 1 << iota // which node is which
	PendingMessages                     // the messages in flight
	KnownLeader                         // the leader that a node recognizes, and to which it redirects clients
	Notes                               // the notes that nodes record, even in steps that change nothing

	AllAspects = NodeNames | PendingMessages | KnownLeader | Notes
)

// Effect is the part of a node's event that an [EventPattern] can test.
type Effect struct {
	Node    raft.NodeID
	Elected bool // whether the node becomes leader
	Notes   iter.Seq[raft.Note]
}

// EffectOf returns the effect of an event.
func EffectOf(e *trace.Event) Effect {
	role, changed := e.Value(trace.Role)
	return Effect{Node: e.Node, Elected: changed && raft.Role(role) == raft.Leader, Notes: e.Notes.All()}
}

// EventPattern describes an event that must have happened, or must not have happened if Forbidden
// is set.
type EventPattern struct {
	Matches   func(Effect) bool
	Forbidden bool
}

// ResponsePattern describes all responses that a client has received, in order. Responses to
// session registrations do not count.
type ResponsePattern struct {
	Client  raft.NodeID                // the receiver, or raft.None for all clients together
	Matches []func(*raft.Message) bool // one test per response
}

// These constants limit the size of an [EventCondition].
const (
	MaxEventPatterns    = 16
	MaxResponsePatterns = raft.MaxClients
	MaxResponses        = 100 // per pattern
)

// EventCondition is a condition on what has happened since some point of a run. The zero value is
// always met. The functions in its patterns may be called concurrently.
type EventCondition struct {
	Events    []EventPattern
	Responses []ResponsePattern
}

// Progress records how much of an [EventCondition] has happened. The zero value means that nothing has
// happened yet.
type Progress struct {
	Events    uint16                     // bit i is set if an event has matched EventCondition.Events[i]
	Responses [MaxResponsePatterns]uint8 // the number of responses that have matched each pattern, or mismatch
}

// mismatch is the progress of a response pattern that can no longer be met.
const mismatch = MaxResponses + 1

// IsEmpty reports whether p has no patterns.
func (p *EventCondition) IsEmpty() bool { return len(p.Events)+len(p.Responses) == 0 }

// MatchEvents returns the bits of [Progress.Events] that an effect sets.
func (p *EventCondition) MatchEvents(e Effect) (matched uint16) {
	for i, pattern := range p.Events {
		if pattern.Matches(e) {
			matched |= 1 << i
		}
	}
	return matched
}

// AfterResponse returns the progress after a client receives m.
func (p *EventCondition) AfterResponse(progress Progress, m *raft.Message) Progress {
	if m.Status == raft.Result && m.Text == raft.Registered {
		return progress // Responses to session registrations do not count.
	}

	for i, pattern := range p.Responses {
		isForOtherClient := pattern.Client != raft.None && pattern.Client != m.To
		if isForOtherClient {
			continue
		}

		// A pattern lists all of the client's responses, so one wrong or extra response fails it for good.
		matched := int(progress.Responses[i])
		if matched < len(pattern.Matches) && pattern.Matches[matched](m) {
			progress.Responses[i]++
		} else {
			progress.Responses[i] = mismatch
		}
	}
	return progress
}

// AfterEvent returns the progress after event e of journal j.
func (p *EventCondition) AfterEvent(progress Progress, j *trace.Journal, e *trace.Event) Progress {
	if e.Kind == trace.Handle && e.Node.IsClient() {
		return p.AfterResponse(progress, j.Message(e.Message).Message)
	}
	progress.Events |= p.MatchEvents(EffectOf(e))
	return progress
}

// IsMet reports whether the condition is met at the given progress.
func (p *EventCondition) IsMet(progress Progress) bool {
	for i, pattern := range p.Events {
		happened := progress.Events&(1<<i) != 0
		mustHappen := !pattern.Forbidden
		if happened != mustHappen {
			return false
		}
	}
	for i, pattern := range p.Responses {
		if int(progress.Responses[i]) != len(pattern.Matches) {
			return false
		}
	}
	return true
}
