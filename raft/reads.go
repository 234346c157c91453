package raft

import (
	"cmp"
	"slices"
)

// pendingRead is a read-only request that bypasses the log (diss. §6.4). The leader
//
//  1. waits until an entry from its own term is committed,
//  2. records its commitIndex as the read index,
//  3. confirms its leadership with a heartbeat round or a lease (§6.4.1),
//  4. waits until it has applied the log through the read index, and
//  5. responds from its state machine.
type pendingRead struct {
	request  RequestID
	command  string
	follower NodeID // follower that requested the read index, or None for a client's request
	hasIndex bool   // hasIndex is true once the read index is known.
	index    Index
	round    uint32 // heartbeat round that will confirm the read, or 0 if none has started
	// resendAt is the virtual time, in milliseconds, after which a follower considers its ReadIndex lost.
	resendAt int64
}

// IsRead reports whether command is read-only.
func IsRead(command string) bool { return len(command) > 4 && command[:4] == "get " }

// handleRead handles a client's read-only command without adding it to the log.
func (n *Node) handleRead(m *Message) {
	read := pendingRead{request: m.Serial, command: m.Text}
	if n.Role == Leader {
		n.addPendingRead(read)
		return
	}

	knowsLeader := n.Leader != None && n.Leader != n.ID
	if !n.Rules.FollowerReads || !knowsLeader {
		const notApplied = true
		n.redirectClient(m.Serial, notApplied)
		return
	}

	// The election timer expires unanswered reads, so a learner or a removed node must start it now.
	if n.Rules.RetriesRPCs && !n.needsElectionTimer() {
		n.out.Election = Restart
	}
	n.reads = append(slices.Clip(n.reads), read) // Clones of the node share the slice.
	n.sendReadIndex(len(n.reads)-1, NoteReadIndexRequested)
}

// sendReadIndex asks the leader for the read index of the follower's i-th pending read, and records
// the given note as the reason.
func (n *Node) sendReadIndex(i int, reason NoteCode) {
	if n.Rules.RetriesRPCs {
		n.reads = slices.Clone(n.reads) // Clones of the node share the slice.
		n.reads[i].resendAt = n.now + n.minElectionTimeout
	}
	n.recordNote(reason, uint64(n.Leader))
	n.send(Message{Type: ReadIndex, To: n.Leader, Term: n.CurrentTerm, Serial: n.reads[i].request})
}

// resendReadIndex asks a newly discovered leader for the read indexes that this follower is still
// waiting for.
func (n *Node) resendReadIndex() {
	for i, r := range n.reads {
		if !r.hasIndex && r.follower == None {
			n.sendReadIndex(i, NoteReadIndexRequested)
		}
	}
}

// retryReadIndex resends each ReadIndex whose request or reply appears to be lost (§5.1). A follower calls it
// after it has accepted the AppendEntries m.
func (n *Node) retryReadIndex(m *Message) {
	if !n.Rules.RetriesRPCs {
		return
	}

	// A plain heartbeat shows that the leader is not working on any read. With leases, every heartbeat
	// carries a confirmation round, so that round is no sign of a read.
	mayBeConfirmingRead := m.Confirm != 0 && !n.Rules.LeaseReads
	isLeaderIdle := len(m.Entries) == 0 && !mayBeConfirmingRead

	for i, read := range n.reads {
		if read.hasIndex || n.isSendingReadIndex(read.request) {
			continue
		}
		// A busy leader may never send a plain heartbeat, so each read also has a deadline.
		if isLeaderIdle || n.now >= read.resendAt {
			n.sendReadIndex(i, NoteReadIndexResent)
		}
	}
}

// isSendingReadIndex reports whether the current step has already sent a ReadIndex for request.
func (n *Node) isSendingReadIndex(request RequestID) bool {
	return slices.ContainsFunc(n.out.Messages, func(m Message) bool {
		return m.Type == ReadIndex && m.Serial == request
	})
}

// expireReads gives up on a follower's pending reads when its election timer expires, because no
// leader may ever contact the node again. hadLeader is whether the node knew a leader before the timeout.
func (n *Node) expireReads(hadLeader bool) {
	if !n.Rules.RetriesRPCs || n.Role == Leader {
		return
	}
	isFirstElection := hadLeader && n.Role != Follower
	if isFirstElection {
		return // The winner of the election can still confirm the reads.
	}

	for _, r := range n.reads {
		n.recordNote(NoteReadExpired, uint64(r.request))
		n.respondToClient(r.request, Message{Status: Retry, NotApplied: true})
	}
	n.reads = nil
}

// addPendingRead queues a read on the leader and serves it if possible. Otherwise a note says what the
// read is waiting for.
func (n *Node) addPendingRead(read pendingRead) {
	n.reads = append(slices.Clip(n.reads), read) // Clones of the node share the slice.
	if !n.hasCommittedInTerm() && n.Rules.ReadsAfterTermCommit {
		n.recordNote(NoteReadDeferred, uint64(read.request), uint64(n.CurrentTerm))
	}

	n.serveReads()

	// A heartbeat round cannot confirm a read that arrived after it started.
	if n.isReadRoundPending() && slices.ContainsFunc(n.reads, pendingRead.awaitsRound) {
		n.recordNote(NoteReadNextRound, uint64(read.request), uint64(n.ReadRound))
	}
}

// awaitsRound reports whether the read has its read index, but no heartbeat round has started for it.
func (r pendingRead) awaitsRound() bool { return r.hasIndex && r.round == 0 }

// isReadRoundPending reports whether a majority has yet to acknowledge the latest heartbeat round for reads.
func (n *Node) isReadRoundPending() bool { return n.ReadRound != n.ConfirmedRound }

// hasCommittedInTerm reports whether the entry at commitIndex is from the current term.
func (n *Node) hasCommittedInTerm() bool {
	t, _ := n.Log.Term(n.CommitIndex)
	return t == n.CurrentTerm
}

// handleReadIndex handles a follower's request for a read index.
func (n *Node) handleReadIndex(m *Message) {
	n.maybeStepDown(m)
	if n.Role != Leader {
		n.recordNote(NoteReadIndexNotLeader)
		n.send(Message{Type: ReadIndexReply, To: m.From, Term: n.CurrentTerm, Serial: m.Serial})
		return
	}

	isSameRead := func(r pendingRead) bool { return r.request == m.Serial && r.follower == m.From }
	if n.Rules.RetriesRPCs && slices.ContainsFunc(n.reads, isSameRead) {
		n.recordNote(NoteReadIndexDuplicate, uint64(m.Serial), uint64(m.From))
		return
	}
	n.addPendingRead(pendingRead{request: m.Serial, follower: m.From})
}

// handleReadIndexReply records the read index that the follower must apply before it serves a read.
func (n *Node) handleReadIndexReply(m *Message) {
	n.maybeStepDown(m)

	i := slices.IndexFunc(n.reads, func(r pendingRead) bool {
		return r.request == m.Serial && r.follower == None && !r.hasIndex
	})
	if i < 0 || n.Role == Leader {
		n.recordNote(NoteReadNotPending, uint64(m.Serial))
		return
	}

	// Clones of the node share n.reads, so both paths change a copy.
	if !m.OK {
		n.reads = slices.Concat(n.reads[:i], n.reads[i+1:])
		const notApplied = true
		n.redirectClient(m.Serial, notApplied)
		return
	}

	readIndex := m.LastLogIndex
	n.reads = slices.Clone(n.reads)
	n.reads[i].hasIndex = true
	n.reads[i].index = readIndex
	n.recordNote(NoteReadIndex, uint64(m.Serial), uint64(readIndex), uint64(n.LastApplied))
	n.serveReads()
}

// serveReads responds to every pending read that is ready, and starts a heartbeat round if any read
// needs one.
func (n *Node) serveReads() {
	if len(n.reads) == 0 {
		return
	}

	// A new leader's commitIndex may be stale until it commits an entry from its own term (diss. §6.4).
	isLeader := n.Role == Leader
	trustsCommitIndex := n.hasCommittedInTerm() || !n.Rules.ReadsAfterTermCommit

	var waiting []pendingRead
	needsRound := false
	for _, read := range n.reads {
		if isLeader && trustsCommitIndex && !read.hasIndex {
			read.hasIndex = true
			read.index = n.CommitIndex
		}

		// A follower receives only read indexes that the leader has already confirmed.
		isConfirmed := read.hasIndex && (!isLeader || n.isReadConfirmed(read))
		switch {
		case !isConfirmed:
			needsRound = needsRound || read.awaitsRound()
			waiting = append(waiting, read)
		case read.follower != None:
			n.grantReadIndex(read) // The follower that forwarded the read serves it.
		case n.LastApplied < read.index:
			waiting = append(waiting, read)
		default:
			n.noteRead(read)
			n.respondToClient(read.request, Message{Status: Result, Text: n.StateMachine.Read(read.command)})
		}
	}
	n.reads = waiting

	// Only one round runs at a time. When it completes, checkReadRound calls this method again.
	if needsRound && !n.isReadRoundPending() {
		n.confirmLeadership()
	}
}

// grantReadIndex sends the index of a confirmed read to the follower that asked for it.
func (n *Node) grantReadIndex(read pendingRead) {
	n.recordNote(NoteReadIndexSent, uint64(read.follower), uint64(read.index))
	n.send(Message{
		Type:         ReadIndexReply,
		To:           read.follower,
		Term:         n.CurrentTerm,
		OK:           true,
		Serial:       read.request,
		LastLogIndex: read.index,
	})
}

// confirmLeadership starts a heartbeat round for the pending reads and sends its heartbeats.
func (n *Node) confirmLeadership() {
	n.startReadRound()
	n.recordNote(NoteReadRound, uint64(n.ReadRound))
	n.sendHeartbeatsTo(n.peers())
	n.checkReadRound() // In a single-node cluster, the leader is its own majority.
}

// isReadConfirmed reports whether the leader has established that it was still the leader after r
// arrived.
func (n *Node) isReadConfirmed(r pendingRead) bool {
	if !n.Rules.ConfirmsReads {
		return true
	}
	if r.round != 0 && r.round <= n.ConfirmedRound { // A majority has acknowledged the read's heartbeat round (§8).
		return true
	}
	return n.holdsLease() // A lease replaces the heartbeat round (diss. §6.4.1).
}

// noteRead adds a note that explains why the read r may be served.
func (n *Node) noteRead(r pendingRead) {
	switch {
	case n.Role != Leader:
		n.recordNote(NoteReadFollower, uint64(r.request), uint64(r.index))
	case r.round != 0 && r.round <= n.ConfirmedRound:
		n.recordNote(NoteReadConfirmed, uint64(r.request), uint64(r.index))
	case n.holdsLease():
		n.recordNote(NoteReadLease, uint64(r.request), uint64(r.index), uint64(n.LeaseUntil))
	default:
		n.recordNote(NoteReadUnconfirmed, uint64(r.request), uint64(r.index))
	}
}

// startReadRound starts a heartbeat round that confirms leadership for all reads that already have
// a read index.
func (n *Node) startReadRound() {
	n.ReadRound++
	n.ReadRoundStart = n.now

	n.reads = slices.Clone(n.reads) // Clones of the node share the slice.
	for i := range n.reads {
		if n.reads[i].awaitsRound() {
			n.reads[i].round = n.ReadRound
		}
	}
}

// checkReadRound completes the current heartbeat round if a majority has acknowledged it.
func (n *Node) checkReadRound() {
	if !n.isReadRoundPending() {
		return
	}

	// Round numbers stand in for log indexes, so that QuorumIndex finds the latest round of a quorum.
	var acked [MaxNodes + 1]Index
	peers := n.peers()
	for id := peers.Next(None); id != None; id = peers.Next(id) {
		acked[id] = Index(n.Replication[id].AckedReadRound)
	}
	acked[n.ID] = Index(n.ReadRound)
	if n.quorumConfig().QuorumIndex(&acked) < Index(n.ReadRound) {
		return
	}

	n.ConfirmedRound = n.ReadRound
	if n.Rules.LeaseReads && n.ReadRound >= n.FirstLeaseRound {
		// The lease counts from the start of the round, which precedes every acknowledgment (diss. §6.4.1).
		n.LeaseUntil = n.ReadRoundStart + n.leaseDuration()
	}
	n.serveReads()
}

// leaseDuration returns the length of a lease in milliseconds. It is the shortest election timeout
// in the cluster, reduced to allow for the maximum clock drift (diss. §6.4.1).
func (n *Node) leaseDuration() int64 {
	drift := int64(n.Rules.ClockDrift)
	if !n.Rules.LeaseAllowsForDrift {
		drift = 0
	}
	return cmp.Or(n.leaseTimeout, n.minElectionTimeout) * (1000 - drift) / (1000 + drift)
}

// holdsLease reports whether the leader has a valid lease. A leadership transfer revokes the lease,
// because the target can be elected before the lease expires.
func (n *Node) holdsLease() bool {
	if n.LeaseRevoked && n.Rules.LeaseEndsWithTransfer {
		return false
	}
	return n.Rules.LeaseReads && n.now < n.LeaseUntil
}

// failPendingReads fails all pending reads after the node has lost its leadership.
func (n *Node) failPendingReads() {
	reads := n.reads
	n.reads = nil
	for _, r := range reads {
		switch {
		case r.follower != None: // A reply without OK makes the follower redirect its client.
			n.send(Message{Type: ReadIndexReply, To: r.follower, Term: n.CurrentTerm, Serial: r.request})
		case n.Rules.FailPendingOnStepDown:
			n.recordNote(NoteDeposed, uint64(r.request))
			const notApplied = true
			n.redirectClient(r.request, notApplied)
		}
	}
}
