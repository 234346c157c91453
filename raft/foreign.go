package raft

import "cmp"

// This file defines the values that only other Raft implementations produce. See package engine.

// Foreign holds the parts of a message that belong to another Raft implementation. The receiver
// gets only the payload. The other fields of the [Message] describe it in the terms of Figure 2.
type Foreign struct {
	Payload string          // Payload is opaque. It is not written to journals.
	Name    string          // Name is the implementation's own name for the message type, such as "MsgApp".
	Reply   bool            // Reply is true if the message answers a request.
	Unknown MessageFieldSet // Unknown holds the fields whose values the implementation did not report. They are zero.
}

// MessageFieldSet is a bit set of [MessageFields], indexed by their numbers.
type MessageFieldSet uint64

// MessageFieldSetOf returns the set of the fields with the given keys. It panics if a key is not in
// [MessageFields].
func MessageFieldSetOf(keys ...string) (s MessageFieldSet) {
	for _, key := range keys {
		s |= 1 << messageFields[key].Number
	}
	return s
}

func (s MessageFieldSet) has(f *MessageField) bool { return s&(1<<f.Number) != 0 }

// Knows reports whether the value of the message's field with the given key is known.
func (m *Message) Knows(key string) bool {
	return m.Foreign == nil || !m.Foreign.Unknown.has(messageFields[key])
}

// TypeName returns the name of the message's type in the paper, or the implementation's own name for a
// message that has no equivalent there.
func (m *Message) TypeName() string {
	if m.Type != OtherMessage {
		return m.Type.String()
	}
	return cmp.Or(foreignName(m), "a message")
}

// IsReply reports whether the message answers a request.
func (m *Message) IsReply() bool { return m.Type.Kind().Reply || m.Foreign != nil && m.Foreign.Reply }

func foreignName(m *Message) string {
	if m.Foreign == nil {
		return ""
	}
	return m.Foreign.Name
}

func unknownFields(m *Message) uint64 {
	if m.Foreign == nil {
		return 0
	}
	return uint64(m.Foreign.Unknown)
}

// UnknownText is displayed in place of a value that an implementation did not report.
const UnknownText = "?"

// StateParts is a set of parts of a node's observable state.
type StateParts uint8

// These are the parts of a node's state that another implementation may leave unreported. The
// values appear in journals and must never change.
const (
	// RolePart covers Role. A node that only reports that it is not the leader has the role
	// Follower, marked as unknown.
	RolePart          StateParts = 1 << iota
	TermPart                     // TermPart covers CurrentTerm.
	VotePart                     // VotePart covers VotedFor.
	LeaderPart                   // LeaderPart covers Leader.
	CommitPart                   // CommitPart covers CommitIndex.
	LogPart                      // LogPart covers the log and its snapshot.
	ProgressPart                 // ProgressPart covers Progress.
	ConfigurationPart            // ConfigurationPart covers Configuration.
)

// Knows reports whether the node itself reported all of the given parts of its state. Only such
// values may support a verdict or an explanation.
func (v *Visible) Knows(parts StateParts) bool { return (v.Unknown|v.Inferred)&parts == 0 }

// Format returns text, which displays a value that belongs to the given part of the state. It returns
// [UnknownText] instead if the value is unknown, and prefixes an inferred value with a tilde.
func (v *Visible) Format(part StateParts, text string) string {
	switch {
	case v.Inferred&part != 0:
		return "~" + text
	case v.Unknown&part != 0:
		return UnknownText
	}
	return text
}

// Diagnostics holds what another implementation reports about a step, apart from its effects.
type Diagnostics struct {
	Debug []string // Debug holds the lines that the node printed. They must not be modified.
	// Fault is set if the Raft code failed. The simulator applies the rest of the output and stops the
	// node. The node's next input, if any, is a restart.
	Fault *Fault
	// Err is set if the step could not be performed, for example because the node's host failed or the
	// node is nondeterministic. It says nothing about Raft, and the rest of the output is ignored.
	Err error
}

// Fault is a failure of another implementation's Raft code.
type Fault struct {
	Kind   string   // Kind is "panic", "exit", "deadlock", "busy loop" or "blocked call".
	Detail []string // Detail holds the error message and the source positions, as lines of debug output.
	// PublicMessage is the error message if shared runs may show it, and otherwise "". The messages of a
	// user's own program are private.
	PublicMessage string
}
