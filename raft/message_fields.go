package raft

// Unit is the type of a field's value. It determines how the value is validated and displayed.
type Unit string

// These are the types of value that a field can hold.
const (
	UnitNumber  Unit = "number"
	UnitFlag    Unit = "flag" // UnitFlag is a boolean stored as 0 or 1.
	UnitTerm    Unit = "term"
	UnitIndex   Unit = "index"
	UnitNode    Unit = "node"    // UnitNode is a [NodeID].
	UnitNodes   Unit = "nodes"   // UnitNodes is a [NodeSet].
	UnitRole    Unit = "role"    // UnitRole is a [Role].
	UnitTime    Unit = "time"    // UnitTime is a virtual time in milliseconds.
	UnitMessage Unit = "message" // UnitMessage is a message ID.
	UnitStatus  Unit = "status"  // UnitStatus is a [ResponseStatus].
	UnitRequest Unit = "request" // UnitRequest is a [RequestID].
	UnitText    Unit = "text"
	UnitEntries Unit = "entries"
)

// MessageField describes how one field of [Message] is named in journals and hashes, and how to
// read its value.
type MessageField struct {
	Number      int    // Number identifies the field in journal hashes. It must never change or be reused.
	Key         string // JSON key in journals
	Unit        Unit
	Description string // meaning of the field, for readers of a journal

	number func(*Message) uint64
	text   func(*Message) string // text is the getter for a text field. It is nil for other fields.
	// entries is the getter for a field that holds log entries. It is nil for other fields.
	entries func(*Message) []Entry
}

func numberField(number int, key string, unit Unit, description string, get func(*Message) uint64) MessageField {
	return MessageField{Number: number, Key: key, Unit: unit, Description: description, number: get}
}

func textField(number int, key, description string, get func(*Message) string) MessageField {
	return MessageField{Number: number, Key: key, Unit: UnitText, Description: description, text: get}
}

func entriesField(number int, key, description string, get func(*Message) []Entry) MessageField {
	return MessageField{Number: number, Key: key, Unit: UnitEntries, Description: description, entries: get}
}

// MessageFields lists the message fields in the order in which a journal writes them, after the
// message's ID, the ID of its original if it is a duplicate, and its type.
var MessageFields = []MessageField{
	numberField(1, "from", UnitNode, "the sender", func(m *Message) uint64 { return uint64(m.From) }),
	numberField(2, "to", UnitNode, "the receiver", func(m *Message) uint64 { return uint64(m.To) }),
	numberField(3, "term", UnitTerm, "the sender's term; in a pre-vote, the proposed term",
		func(m *Message) uint64 { return uint64(m.Term) }),
	numberField(4, "lastLogIndex", UnitIndex,
		"the end of the sender's log or snapshot; in TimeoutNow, the target's last matching entry; in ReadIndexReply, the read index",
		func(m *Message) uint64 { return uint64(m.LastLogIndex) }),
	numberField(5, "lastLogTerm", UnitTerm, "the term of the entry at lastLogIndex",
		func(m *Message) uint64 { return uint64(m.LastLogTerm) }),
	numberField(6, "forced", UnitFlag, "the request bypasses leader stickiness",
		func(m *Message) uint64 { return bit(m.Forced) }),
	numberField(7, "prevLogIndex", UnitIndex, "the index of the entry before the new ones; a reply repeats it",
		func(m *Message) uint64 { return uint64(m.PrevLogIndex) }),
	numberField(8, "prevLogTerm", UnitTerm, "the term of the entry at prevLogIndex",
		func(m *Message) uint64 { return uint64(m.PrevLogTerm) }),
	numberField(9, "leaderCommit", UnitIndex, "the leader's commitIndex",
		func(m *Message) uint64 { return uint64(m.LeaderCommit) }),
	entriesField(10, "entries", "the log entries to store, of which a heartbeat has none",
		func(m *Message) []Entry { return m.Entries }),
	numberField(11, "ok", UnitFlag, "the vote was granted or the entries were accepted",
		func(m *Message) uint64 { return bit(m.OK) }),
	numberField(12, "matchIndex", UnitIndex, "the last index at which the follower's log matches the leader's",
		func(m *Message) uint64 { return uint64(m.MatchIndex) }),
	numberField(13, "conflictIndex", UnitIndex, "the follower's hint for the leader's nextIndex",
		func(m *Message) uint64 { return uint64(m.ConflictIndex) }),
	numberField(14, "conflictTerm", UnitTerm, "the term of the follower's conflicting entry",
		func(m *Message) uint64 { return uint64(m.ConflictTerm) }),
	numberField(15, "serial", UnitRequest, "the serial number of the client's request",
		func(m *Message) uint64 { return uint64(m.Serial) }),
	numberField(16, "status", UnitStatus, "the status of a client response",
		func(m *Message) uint64 { return uint64(m.Status) }),
	numberField(17, "leader", UnitNode, "the leader that the client is redirected to",
		func(m *Message) uint64 { return uint64(m.Leader) }),
	textField(18, "text", "the command or its result", func(m *Message) string { return m.Text }),
	numberField(19, "probe", UnitFlag,
		"the leader does not yet know whether the follower has the entry at prevLogIndex",
		func(m *Message) uint64 { return bit(m.Probe) }),
	numberField(20, "round", UnitNumber, "how many times the follower has lost entries in this term",
		func(m *Message) uint64 { return uint64(m.Round) }),
	numberField(21, "stale", UnitFlag, "rejected because of a stale term",
		func(m *Message) uint64 { return bit(m.Stale) }),
	numberField(22, "offset", UnitNumber,
		"the position of a snapshot chunk, counted in keys; in the reply, the number of keys received",
		func(m *Message) uint64 { return uint64(m.Offset) }),
	numberField(23, "done", UnitFlag, "this is the last chunk", func(m *Message) uint64 { return bit(m.Done) }),
	numberField(25, "confirm", UnitNumber, "the heartbeat round that confirms leadership for reads",
		func(m *Message) uint64 { return uint64(m.Confirm) }),
	numberField(29, "notApplied", UnitFlag, "this attempt was not applied, although a later one may be; without this flag or a result, the outcome is unknown",
		func(m *Message) uint64 { return bit(m.NotApplied) }),
	numberField(30, "resent", UnitFlag, "an earlier attempt of the request may have been applied",
		func(m *Message) uint64 { return bit(m.Resent) }),
	numberField(31, "ack", UnitNumber, "the lowest request number for which the client still needs a response",
		func(m *Message) uint64 { return uint64(m.Ack) }),
	numberField(26, "incarnation", UnitNumber,
		"how many times the leader has started over with the follower in this term, plus 1000 per wipe if the leader reuses a term; "+
			"in an election, how many times the candidate has been wiped",
		func(m *Message) uint64 { return uint64(m.Incarnation) }),
	numberField(27, "configIndex", UnitIndex, "the index of the latest configuration that is known to be committed",
		func(m *Message) uint64 { return uint64(m.ConfigIndex) }),
	numberField(34, "removed", UnitFlag, "the receiver's removal from the cluster is committed",
		func(m *Message) uint64 { return bit(m.Removed) }),
	numberField(35, "wipes", UnitNumber, "how many times the follower's disk has been wiped",
		func(m *Message) uint64 { return uint64(m.Wipes) }),
	textField(24, "data", "the contents of the snapshot or chunk", func(m *Message) string { return m.Data.String() }),
	textField(36, "foreignName", "another implementation's own name for the message type", foreignName),
	numberField(37, "unknownFields", UnitNumber,
		"the fields that another implementation did not report, as a bit set indexed by field number",
		unknownFields),
}

// Value returns the field's numeric value in m. For entries it returns their count, and for text it
// returns 1 unless the text is empty.
func (f *MessageField) Value(m *Message) uint64 {
	switch {
	case f.number != nil:
		return f.number(m)
	case f.text != nil:
		return bit(f.text(m) != "")
	default:
		return uint64(len(f.entries(m)))
	}
}

// Text returns the value of a text or status field in m. A status is returned by name.
func (f *MessageField) Text(m *Message) string {
	if f.Unit == UnitStatus {
		return ResponseStatus(f.number(m)).String()
	}
	return f.text(m)
}

// Entries returns the value of an entries field in m. The caller must not modify the result.
func (f *MessageField) Entries(m *Message) []Entry { return f.entries(m) }

// messageFields indexes MessageFields by key.
var messageFields = fieldsByKey()

func fieldsByKey() map[string]*MessageField {
	byKey := make(map[string]*MessageField, len(MessageFields))
	for i := range MessageFields {
		byKey[MessageFields[i].Key] = &MessageFields[i]
	}
	return byKey
}
