package bugfinder

import (
	"slices"
	"strings"

	"raftplay/raft"
)

// messageKind describes a message on which a schedule depends. Its value names the message in a report.
type messageKind string

const (
	voteRequest     messageKind = "RequestVote"
	grantedVote     messageKind = "vote"
	appendRequest   messageKind = "AppendEntries" // appendRequest includes heartbeats.
	entriesRequest  messageKind = "entries"
	appendReply     messageKind = "AppendEntriesReply"
	acknowledgment  messageKind = "acknowledgment"
	rejection       messageKind = "rejection"
	snapshotRequest messageKind = "InstallSnapshot"
	snapshotReply   messageKind = "reply to a snapshot"
	timeoutNow      messageKind = "TimeoutNow"
	readMessage     messageKind = "message about a read" // Views have no type for these messages.
)

// mayBe reports whether the view of m is consistent with kind. Views are optional, so a message without a
// type may be of any kind.
func (m message) mayBe(kind messageKind) bool {
	v := view(m.Message)
	if v.Type == "" {
		return true
	}

	mayAccept := v.OK == nil || *v.OK
	mayReject := v.OK == nil || !*v.OK
	// TinyKV and etcd answer a heartbeat without looking at the log.
	isAboutLog := v.Type == "AppendEntriesReply" && !strings.HasPrefix(m.Name, "MsgHeartbeat")

	switch kind {
	case grantedVote:
		return v.Type == "RequestVoteReply" && mayAccept
	case entriesRequest:
		return v.Type == "AppendEntries" && len(v.Entries) > 0
	case acknowledgment:
		return isAboutLog && mayAccept
	case rejection:
		return isAboutLog && mayReject
	case snapshotReply: // etcd and TinyKV acknowledge a snapshot as they do entries.
		return v.Type == "InstallSnapshotReply" || m.mayBe(acknowledgment)
	default:
		return v.Type == string(kind)
	}
}

// hasSent reports whether a message that may be of the given kind is in flight from one node to
// another, and is not held.
func (r *run) hasSent(from, to raft.NodeID, kind messageKind) bool {
	if kind == entriesRequest && r.search.hidesEntries {
		kind = appendRequest
	}
	isOnLink := onLink(from, to, unheldMessages)
	return slices.ContainsFunc(r.inFlight, func(m message) bool { return isOnLink(m) && m.mayBe(kind) })
}

// awaitRequest makes a leader send a follower a request of the given kind, unless one is in flight. Some leaders first
// need the reply to an earlier request or to a heartbeat, so it delivers the other messages between the two nodes.
func (r *run) awaitRequest(leader, follower raft.NodeID, kind messageKind) {
	isDone := func() bool { return r.hasSent(leader, follower, kind) || !r.isLeader(leader) }
	r.deliverUntil(between(leader, follower), maxDeliveries, isDone)
	for round := 0; round < probeRounds && !isDone(); round++ {
		r.fireTimer(leader)
		r.deliverUntil(between(leader, follower), maxDeliveries, isDone)
	}
}

// holdReply delivers a leader's requests to a follower, continues the exchange until the follower sends a reply of the
// given kind, and holds that reply.
func (r *run) holdReply(follower, leader raft.NodeID, kind messageKind) {
	r.deliver(leader, follower)
	r.deliverUntil(between(leader, follower), maxDeliveries, func() bool { return r.hasSent(follower, leader, kind) })
	r.hold(follower, leader, kind)
}

// holdRequest waits for a leader's request of the given kind, and holds it.
func (r *run) holdRequest(leader, follower raft.NodeID, kind messageKind) {
	r.awaitRequest(leader, follower, kind)
	r.hold(leader, follower, kind)
}
