package raft

import "fmt"

// EntryKind distinguishes client commands from Raft's internal entries. [EntryKinds] describes each
// kind. The values appear in links and stored sessions, so they must never change or be reused.
type EntryKind uint8

// The entry kinds.
const (
	// CommandEntry holds a client's command for the state machine.
	CommandEntry EntryKind = 0
	// NoOpEntry is the empty entry that a leader appends at the start of its term, so that it has
	// an entry from its own term to commit (§8).
	NoOpEntry EntryKind = 1
	// ConfigurationEntry holds a new cluster configuration (§6).
	ConfigurationEntry EntryKind = 2
)

// EntryForm is the layout of the JSON array that represents an entry in a journal.
type EntryForm string

// The entry forms. TermOnlyForm and CommandForm each identify one kind of entry. New kinds must use
// NamedForm.
const (
	TermOnlyForm EntryForm = "alone"   // [term]
	CommandForm  EntryForm = "command" // [term, serial, command]
	NamedForm    EntryForm = "named"   // [term, serial, text, kind name]
)

// EntryInfo describes a kind of entry for journals, exports and the front end.
type EntryInfo struct {
	Kind        EntryKind
	Name        string // identifier in journals
	Label       string // shown in log cells and used in expectations; a command entry shows its command instead
	Form        EntryForm
	Section     string
	Description string // purpose of the entry, for users
}

// EntryKinds describes every kind of entry.
var EntryKinds = []EntryInfo{
	{CommandEntry, "command", "command", CommandForm, "§5.3", "a client command for the state machine"},
	{NoOpEntry, "start", "no-op", TermOnlyForm, "§8", "the empty entry that a new leader appends so that it has an entry from its own term to commit"},
	{ConfigurationEntry, "servers", "servers", NamedForm, "§6", "a new cluster configuration; during joint consensus, the old and new members separated by a plus sign"},
}

// Info returns the description of the kind. It panics if the kind is unknown.
func (k EntryKind) Info() *EntryInfo {
	for i := range EntryKinds {
		if EntryKinds[i].Kind == k {
			return &EntryKinds[i]
		}
	}
	panic(fmt.Sprintf("raft: unknown entry kind %d", k))
}

// String returns the kind's name.
func (k EntryKind) String() string { return k.Info().Name }

// Entry is a log entry. Its index is implied by its position in the log.
type Entry struct {
	Term    Term
	Kind    EntryKind
	Serial  RequestID // client request that created the entry (§8), or 0
	Command string    // the client's command or the encoded configuration; empty for a no-op
}
