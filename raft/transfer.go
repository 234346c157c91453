package raft

// Transfer makes a leader transfer leadership to the node to (diss. §3.10). The leader stops
// accepting commands, brings the target's log up to date, and sends it TimeoutNow.
func (n *Node) Transfer(now int64, to NodeID) {
	n.beginStep(now)
	if n.Role != Leader {
		n.recordNote(NoteTransferNotLeader)
		return
	}
	n.startTransfer(to)
}

// startTransfer starts a leadership transfer to the node to, replacing any transfer in progress.
func (n *Node) startTransfer(to NodeID) {
	if n.TransferTarget != None && n.TransferTarget != to {
		n.recordNote(NoteTransferSuperseded, uint64(n.TransferTarget))
	}
	n.TransferTarget = to
	n.TimeoutNowSent = false
	n.LeaseRevoked = true // The target can be elected before the lease expires.

	// "if leadership transfer does not complete after about an election timeout, the prior leader aborts"
	n.out.Election = n.raftengineTransferTimer()
	n.recordNote(NoteTransferStarted, uint64(to))

	n.maybeSendTimeoutNow()
	if n.TimeoutNowSent {
		return
	}

	// The target is not always behind, because a raftengine leader can wait for an index beyond its log.
	if match := n.Progress[to].MatchIndex; match < n.Log.LastIndex() {
		n.recordNote(NoteTargetBehind, uint64(to), uint64(match), uint64(n.Log.LastIndex()))
	}
	if handled := n.raftengineBroadcastForTransfer(); !handled {
		n.sendHeartbeat(to)
	}
}

// maybeSendTimeoutNow sends TimeoutNow to the transfer target once its log is up to date.
func (n *Node) maybeSendTimeoutNow() {
	if n.TransferTarget == None || n.TimeoutNowSent {
		return
	}
	if n.Configuration.Learners.Has(n.TransferTarget) {
		return // The target was demoted during the transfer, which will time out.
	}

	// The leader first updates the target's log (diss. §3.10).
	needed := n.Log.LastIndex()
	if index, handled := n.raftengineTransferIndex(); handled {
		needed = index
	}
	isBehind := n.Progress[n.TransferTarget].MatchIndex < needed
	if isBehind && n.Rules.TransferCatchUp {
		return
	}

	n.sendTimeoutNow()
}

// sendTimeoutNow tells the transfer target to start an election. The message names the last entry that
// the target has acknowledged, so that the target can tell whether it has since lost entries.
func (n *Node) sendTimeoutNow() {
	n.TimeoutNowSent = true
	n.recordNote(NoteTimeoutNow, uint64(n.TransferTarget))

	matchIndex := n.Progress[n.TransferTarget].MatchIndex
	matchTerm, _ := n.Log.Term(matchIndex)
	n.send(Message{
		Type:         TimeoutNow,
		To:           n.TransferTarget,
		Term:         n.CurrentTerm,
		LastLogIndex: matchIndex,
		LastLogTerm:  matchTerm,
		Incarnation:  n.incarnationOf(n.TransferTarget),
	})
}

// resendTimeoutNow sends TimeoutNow again, because the transfer has not completed by the next
// heartbeat and the message may have been lost (§5.1). If it was only delayed, the target ignores
// the copy for its stale term. A target that has since been demoted or fallen behind gets no copy.
func (n *Node) resendTimeoutNow() {
	if n.Rules.RetriesRPCs && n.TimeoutNowSent {
		n.TimeoutNowSent = false
		n.maybeSendTimeoutNow()
	}
}

// abortTransfer cancels a leadership transfer that did not complete in time.
func (n *Node) abortTransfer() {
	n.recordNote(NoteTransferAborted, uint64(n.TransferTarget))
	n.clearTransfer()
	n.out.Election = Stop
	n.finishMembershipChange()
}

// cancelTransferToRemovedNode ends a leadership transfer whose target has left the configuration, so
// that the transfer does not resume if the node is added again.
func (n *Node) cancelTransferToRemovedNode() {
	n.recordNote(NoteTransferTargetRemoved, uint64(n.TransferTarget))
	n.clearTransfer()
	if !n.Rules.CheckQuorum {
		n.out.Election = Stop
	}
}

// clearTransfer forgets the leadership transfer, and any snapshot that was waiting for it.
func (n *Node) clearTransfer() {
	n.TransferTarget = None
	n.TimeoutNowSent = false
	n.deferredSnapshot = 0
}

// isBlockedByTransfer reports whether the leader must not append entries, so that the transfer
// target can catch up.
func (n *Node) isBlockedByTransfer() bool {
	return n.TransferTarget != None && n.Rules.TransferBlocksCommands
}

// handleTimeoutNow makes the target of a leadership transfer start "a new election, incrementing
// its term" without waiting for its election timer.
//
// The raftengine calls emulate that library, which acknowledges the request, but ignores it unless its term and last
// log entry match the target's exactly. They have no effect unless [Rules.TimeoutNowReply] is set.
func (n *Node) handleTimeoutNow(m *Message) {
	n.maybeStepDown(m)

	ignoresOldTerms := n.Rules.IgnoresOldTimeoutNow || n.raftengineIgnoresTimeoutNow(m)
	if m.Term < n.CurrentTerm && ignoresOldTerms {
		n.recordNote(NoteTimeoutNowOld, uint64(m.Term), uint64(n.CurrentTerm))
		return
	}
	if n.Role == Leader {
		n.recordNote(NoteAlreadyLeader)
		return
	}
	if n.ignoreEarlierIncarnation(m) {
		return
	}

	// A wiped node lacks the entries that it acknowledged.
	hasLostEntries := m.Term == n.CurrentTerm && m.LastLogIndex > n.Log.LastIndex()
	if hasLostEntries || n.raftengineIgnoresTimeoutNow(m) {
		n.noteLogComparison(NoteTimeoutNowMismatch, m)
		return
	}

	n.raftengineReplyToTimeoutNow(m)
	const forced = true
	n.campaign(forced)
}
