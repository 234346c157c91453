package raft

// MessageType identifies the type of a message. Each Raft RPC is two messages, a request and a
// reply, because the network can lose, delay, reorder or duplicate either. [MessageKinds] describes
// each type. The values appear in links and the names in stored sessions, so neither may ever change
// or be reused.
type MessageType uint8

// The message types, starting with those for pre-vote (diss. §9.6), Figure 2 and clients (§8).
const (
	PreVote            MessageType = 1
	PreVoteReply       MessageType = 2
	RequestVote        MessageType = 3
	RequestVoteReply   MessageType = 4
	AppendEntries      MessageType = 5
	AppendEntriesReply MessageType = 6
	ClientRequest      MessageType = 7
	ClientReply        MessageType = 8

	// Snapshot transfer (Figure 13).
	InstallSnapshot      MessageType = 9
	InstallSnapshotReply MessageType = 10

	// Leadership transfer (diss. §3.10).
	TimeoutNow MessageType = 11
	// These three message types are used only when emulating the raftengine library.
	TimeoutNowReply    MessageType = 12
	ChangeMembers      MessageType = 15
	ChangeMembersReply MessageType = 16

	// Follower reads (diss. §6.4).
	ReadIndex      MessageType = 13
	ReadIndexReply MessageType = 14

	// OtherMessage is a message of another implementation that has no equivalent among these types.
	OtherMessage MessageType = 17
)

// maxMessageType is the largest allowed MessageType. It sizes the arrays that are indexed by type.
const maxMessageType = 63

// ResponseStatus is the outcome reported in a response to a client. The values are stored and must
// never change.
type ResponseStatus uint8

const (
	// Result means that the command succeeded. The message's text is its result.
	Result ResponseStatus = 1
	// Redirect means that the node is not the leader. The message names the leader (§8).
	Redirect ResponseStatus = 2
	// Retry means that the node cannot handle the request now, and the client should try again
	// later.
	Retry ResponseStatus = 3
	// Rejected means that the request failed permanently. The message's text gives the reason.
	Rejected ResponseStatus = 4
)

// ResponseStatuses holds the lowercase name of each status, indexed by its value.
var ResponseStatuses = [...]string{Result: "result", Redirect: "redirect", Retry: "retry", Rejected: "rejected"}

// String returns the lowercase name of the status, or "" for the zero value.
func (s ResponseStatus) String() string { return ResponseStatuses[s] }

// Message is an RPC request or reply between nodes, or between a node and a client. [MessageKinds]
// lists the fields that each type uses; the others are zero. A message must not be modified after
// it is sent, and Entries shares memory with the sender's log.
//
// The small fields are grouped to avoid padding, because a run holds many messages.
type Message struct {
	Type     MessageType
	From, To NodeID
	// Forced marks a RequestVote or PreVote that voters must consider even if they have an
	// active leader (diss. §4.2.3).
	Forced bool
	OK     bool           // replies: the vote was granted or the entries were accepted
	Status ResponseStatus // ClientReply: the outcome of the request
	Leader NodeID         // ClientReply: the leader to contact after a Redirect
	// Probe marks an AppendEntries whose prevLogIndex is beyond the follower's matchIndex. A rejection echoes the flag.
	Probe bool
	Stale bool // AppendEntriesReply: rejected for a stale term (§5.1), not for a log mismatch
	// Done marks the last chunk of an InstallSnapshot. In ChangeMembers, it means that the node wants to leave.
	Done bool
	// Round is the number of times that the leader has seen the follower lose entries in this term. It is set in
	// AppendEntries and echoed in the reply.
	Round  uint16
	Serial RequestID // client messages and ReadIndex: identifies the client's request
	// Confirm numbers the heartbeat round that confirms leadership for reads, or is 0. It is set in AppendEntries
	// and echoed in the reply.
	Confirm uint32
	Term    Term // the sender's currentTerm; in PreVote, the proposed term

	// LastLogIndex and LastLogTerm describe the end of the candidate's log in RequestVote and
	// PreVote. In InstallSnapshot they are lastIncludedIndex and lastIncludedTerm, and in
	// TimeoutNow they describe the target's last matching entry. LastLogIndex is also the end of
	// the follower's log in a rejecting AppendEntriesReply, and the read index in ReadIndexReply.
	LastLogIndex Index
	LastLogTerm  Term

	// Fields of AppendEntries. PrevLogIndex is echoed in the reply.
	PrevLogTerm  Term
	PrevLogIndex Index
	LeaderCommit Index
	Entries      []Entry

	// Fields of AppendEntriesReply.
	MatchIndex    Index // last index at which the follower's log is known to match the leader's
	ConflictIndex Index // fast-backup hint for the leader's nextIndex (§5.3)
	ConflictTerm  Term  // term of the conflicting entry, or 0 if the follower's log is too short

	// Incarnation tells apart the lives of a node that was wiped or added again, and is echoed in the
	// reply. In a leader's request it is the receiver's [ReplicationState.Incarnation], plus an offset
	// if the leader was wiped in this term or a later one. In RequestVote and PreVote
	// it is the number of times that the candidate has been wiped.
	Incarnation uint16
	// Wipes is the number of times that the sender of an AppendEntriesReply or InstallSnapshotReply
	// has been wiped.
	Wipes uint16

	// Fields of InstallSnapshot.
	// Offset is the number of snapshot keys that precede this chunk. In the reply, it is the number of keys received.
	Offset uint16
	Data   *Snapshot // Data is the snapshot chunk. It must not be modified.

	// ConfigIndex is the index of the latest configuration entry that the sender of an AppendEntries,
	// InstallSnapshot or PreVote knows to be committed, or 0. A PreVoteReply echoes it.
	ConfigIndex Index

	// Foreign is set only in messages between the nodes of another implementation. It must not be
	// modified.
	Foreign *Foreign

	Text string // the command in a ClientRequest, or the result in a ClientReply
	// Ack is the lowest request number for which the client still needs a response (diss. §6.3). It
	// is set in a ClientRequest that belongs to a session.
	Ack uint32
	// Resent marks a ClientRequest for which an earlier attempt may have been applied.
	Resent bool
	// NotApplied marks a ClientReply to an attempt that has had no effect and never will, so that
	// the client can safely send the command again, even as a new request. If a response has neither
	// this flag nor a result, the outcome is unknown, and only a retry with the same serial number
	// can be detected as a duplicate (§8).
	NotApplied bool
	// Removed tells the receiver of an AppendEntries or InstallSnapshot that its removal is committed.
	Removed bool
}
