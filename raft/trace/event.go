// Package trace defines the journal of a simulated run. The journal is an ordered list of events,
// each with the exact changes that it made to the visible state and a reference to the event that
// caused it. Applying the events in order reconstructs the [State] at any point. The trace tables
// ([Tables]), the exports and the front end are all derived from the journal.
//
// Package sim appends to a [Journal], and other packages read it with [Journal.Events] and
// [Journal.StateAt]. A journal stores each event as a fixed-size header plus ranges of shared lists, and
// assembles an [Event] when it is read. Appended data is immutable, so branches share their common
// prefix, and states share the nodes' log entries.
package trace

import (
	"raftplay/raft"
	"raftplay/raft/monitor"
)

// MessageID identifies a message within a run. IDs start at 1, and ID 17 is displayed as m17.
type MessageID uint32

// Message is a Raft message together with its ID in the run. It is immutable.
type Message struct {
	ID          MessageID
	DuplicateOf MessageID // DuplicateOf is the ID of the original if this message is a duplicate, and 0 otherwise.
	*raft.Message
}

// Change is the new value of one field of the visible state.
type Change struct {
	Field Field
	Peer  raft.NodeID // Peer is the follower that a NextIndex or MatchIndex change refers to.
	Value uint64
}

// Write is an update to a node's state machine. It sets or deletes either a key or the cached
// response to a client request (§8).
type Write struct {
	Key, Value string
	Deleted    bool
	// Request is nonzero if the write updates the cached response to that request. Key is then unused.
	Request raft.RequestID
}

// LinkState determines how a directed network link treats messages.
type LinkState uint8

// These are the link states. Their values are stored in hashes and must not change.
const (
	Open    LinkState = 0 // Open links deliver messages.
	Cut     LinkState = 1 // Cut links lose messages.
	Holding LinkState = 2 // Holding links hold messages until the link is reconnected.
)

// String returns "open", "cut" or "holds".
func (s LinkState) String() string { return [...]string{"open", "cut", "holds"}[s] }

// Link is the new state of one directed link.
type Link struct {
	From, To raft.NodeID
	State    LinkState
}

// Event is one step of a run, as read from a [Journal]. Its slices are shared with the journal and
// must not be modified.
type Event struct {
	Seq     int         // Seq is the event's position in the journal, starting at 1.
	Time    int64       // Time is the virtual time in milliseconds.
	Kind    Kind        // Kind is the type of the event.
	Node    raft.NodeID // Node is the node or client where the event occurred, or [raft.None] for the whole cluster.
	Message MessageID   // Message is the message that the event affects, or 0.
	Cause   int         // Cause is the sequence number of the event that led to this event, or 0 for an external input.
	Action  int         // Action is the 1-based number of the action that produced the event, or 0 during startup.
	Move    int         // Move is the 1-based number of the policy move that produced the event, or 0 outside a policy.

	Unrecorded bool // Unrecorded omits the event from the trace table.

	Changes []Change
	Entries []raft.Entry // Entries are appended to the node's log.
	Writes  []Write      // Writes are applied to the node's state machine.
	// NewMessages are created by the event. They go into the node's outbox, except in
	// ClientRequest and Duplicate events.
	NewMessages []Message
	Links       []Link
	Notes       Notes // Notes explain the decisions that the node made.
	// Text is a section title, a description of a node's overrides, or the reason for a client's retry.
	Text  string
	Debug []string // Debug holds the lines that another implementation printed. Hashes ignore them.
	// Problems holds what the event shows to be wrong with the behavior of another implementation. Hashes and
	// the JSON form omit them.
	Problems []monitor.Problem
}

// Value returns the new value of the field f and whether the event changed that field.
func (e *Event) Value(f Field) (value uint64, changed bool) {
	for i := range e.Changes {
		if e.Changes[i].Field == f {
			return e.Changes[i].Value, true
		}
	}
	return 0, false
}

// Weight returns how much the event counts against a limit on the number of events. An event counts
// as 1, plus 1 for every eight log entries and writes that it carries, because eight of them can
// occupy a kilobyte.
func (e *Event) Weight() int {
	carried := len(e.Entries) + len(e.Writes)
	for i := range e.NewMessages {
		carried += len(e.NewMessages[i].Entries)
		if data := e.NewMessages[i].Data; data != nil {
			carried += len(data.StateMachine.Pairs())
		}
	}
	return 1 + carried/8
}
