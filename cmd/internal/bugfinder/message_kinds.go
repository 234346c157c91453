package bugfinder

import (
	"slices"

	"raftplay/raft"
)

// messageKind describes a message on which a schedule depends. Its value names the message in a report.
type messageKind string

const (
	voteRequest     messageKind = "RequestVote"
	grantedVote     messageKind = "vote"
	appendRequest   messageKind = "AppendEntries" // appendRequest includes heartbeats.
	entriesRequest  messageKind = "entries"
	acknowledgment  messageKind = "acknowledgment"
	rejection       messageKind = "rejection"
	snapshotRequest messageKind = "InstallSnapshot"
	snapshotReply   messageKind = "reply to a snapshot"
	timeoutNow      messageKind = "TimeoutNow"
	readMessage     messageKind = "message about a read" // Views have no type for these messages.
)

// mayBe reports whether the view of m is consistent with kind. Views are optional, so a message without a type may be of any kind.
func (m message) mayBe(kind messageKind) bool {
	v := view(m.Message)
	if v.Type == "" {
		return true
	}
	mayAccept := v.OK == nil || *v.OK
	switch kind {
	case grantedVote:
		return v.Type == "RequestVoteReply" && mayAccept
	case entriesRequest:
		return v.Type == "AppendEntries" && len(v.Entries) > 0
	case acknowledgment:
		return v.Type == "AppendEntriesReply" && mayAccept
	case rejection:
		return v.Type == "AppendEntriesReply" && !valueOf(v.OK)
	case snapshotReply: // etcd and TinyKV acknowledge a snapshot as they do entries.
		return v.Type == "InstallSnapshotReply" || m.mayBe(acknowledgment)
	default:
		return v.Type == string(kind)
	}
}

// hasSent reports whether a message that may be of the given kind is in flight from one node to another, and is not held.
func (r *run) hasSent(from, to raft.NodeID, kind messageKind) bool {
	return slices.ContainsFunc(r.inFlight, func(m message) bool { return onLink(from, to, false)(m) && m.mayBe(kind) })
}

// awaitRequest makes a leader send a follower a request of the given kind, unless one is in flight. Some leaders
// first need the reply to an earlier request or to a heartbeat, so it delivers the other messages between the two nodes.
func (r *run) awaitRequest(leader, follower raft.NodeID, kind messageKind) {
	isDone := func() bool { return r.hasSent(leader, follower, kind) || !r.isLeader(leader) }
	r.deliverUntil(between(leader, follower), maxDeliveries, isDone)
	for round := 0; round < probeRounds && !isDone(); round++ {
		r.fireTimer(leader)
		r.deliverUntil(between(leader, follower), maxDeliveries, isDone)
	}
}

// holdRequest waits for a leader's request of the given kind, and holds it.
func (r *run) holdRequest(leader, follower raft.NodeID, kind messageKind) {
	r.awaitRequest(leader, follower, kind)
	r.hold(leader, follower, kind)
}
