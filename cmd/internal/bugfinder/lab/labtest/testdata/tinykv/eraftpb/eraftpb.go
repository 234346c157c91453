// Package eraftpb is a stand-in for TinyKV's message types. It has only the names that Raftplay uses.
package eraftpb

import (
	"encoding/json"
	"strings"
)

type MessageType int

const (
	MessageType_MsgAppend MessageType = iota
	MessageType_MsgAppendResponse
	MessageType_MsgRequestVote
	MessageType_MsgRequestVoteResponse
	MessageType_MsgSnapshot
	MessageType_MsgHeartbeat
	MessageType_MsgHeartbeatResponse
	MessageType_MsgTimeoutNow
	MessageType_MsgHup
	MessageType_MsgBeat
	MessageType_MsgPropose
	MessageType_MsgTransferLeader
)

func (t MessageType) String() string {
	return "Msg" + strings.Fields("Append AppendResponse RequestVote RequestVoteResponse Snapshot Heartbeat HeartbeatResponse TimeoutNow")[t]
}

const (
	EntryType_EntryConfChange = 1
	ConfChangeType_AddNode    = 0
	ConfChangeType_RemoveNode = 1
)

type Entry struct {
	EntryType   int
	Term, Index uint64
	Data        []byte
}

type Message struct {
	MsgType                                MessageType
	To, From, Term, LogTerm, Index, Commit uint64
	Entries                                []*Entry
	Snapshot                               *Snapshot
	Reject                                 bool
}

type Snapshot struct {
	Data     []byte
	Metadata *SnapshotMetadata
}

type SnapshotMetadata struct {
	ConfState   *ConfState
	Index, Term uint64
}

type HardState struct{ Term, Vote, Commit uint64 }

type ConfState struct{ Nodes []uint64 }

type ConfChange struct {
	ChangeType int
	NodeId     uint64
	Context    []byte
}

func (c *ConfChange) Marshal() ([]byte, error)    { return json.Marshal(c) }
func (c *ConfChange) Unmarshal(data []byte) error { return json.Unmarshal(data, c) }
