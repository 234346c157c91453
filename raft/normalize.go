package raft

import "slices"

// Reduce clears the fields that cannot affect the node's future behavior, so that the model checker
// sees fewer distinct states. It requires that all nodes use the same rules and that clients do not
// follow redirects.
func (n *Node) Reduce() {
	n.Rejected = 0
	if !n.Rules.CheckQuorum {
		n.Active = 0
	}

	usesLeaderContact := n.Rules.PreVote || n.Rules.LeaderStickiness || n.Rules.LeaseReads
	if !usesLeaderContact || n.now >= n.ContactUntil {
		n.ContactUntil = 0
	}
	usesLeaderID := n.Rules.FollowerReads || n.Rules.StickyWithoutTimeout
	if n.Role != Leader && !usesLeaderID {
		n.Leader = None
	}

	// Forced no longer matters to a candidate, which has already sent its RequestVote messages.
	if n.Role == Candidate {
		n.Forced = false
	}
}

// Elapse makes the node behave at the time now as it would have behaved at now+ms. It moves every
// stored time back by ms milliseconds and normalizes those that are too old to matter. The model
// checker uses it instead of advancing the clock, so that states that differ only in the absolute
// time are equal.
func (n *Node) Elapse(now, ms int64) {
	n.now = now

	// All deadlines that have passed are equivalent, so they become 0.
	shiftDeadline := func(deadline *int64) {
		*deadline -= ms
		if *deadline <= now {
			*deadline = 0
		}
	}
	shiftDeadline(&n.ContactUntil)
	shiftDeadline(&n.LeaseUntil)
	n.reads = slices.Clone(n.reads) // Clones of the node share the slice.
	for i := range n.reads {
		shiftDeadline(&n.reads[i].resendAt)
	}

	// The start of a read round matters only until the lease that it would grant has expired.
	if n.Rules.LeaseReads && n.isReadRoundPending() {
		n.ReadRoundStart = max(n.ReadRoundStart-ms, now-n.leaseDuration())
	} else {
		n.ReadRoundStart = 0
	}

	// The start of a catch-up round matters only until the round is overdue.
	if n.Change.Voters != 0 {
		latestOverdueStart := now - n.maxCatchUpRoundMs() - 1
		n.Change.StartTime = max(n.Change.StartTime-ms, latestOverdueStart)
	}
}

// LeaseRound returns the number of the leader's latest heartbeat round that can grant a lease, or 0
// if there is none.
func (n *Node) LeaseRound() uint32 {
	if !n.Rules.LeaseReads {
		return 0
	}
	return n.ReadRound
}

// SymmetricFingerprint returns a fingerprint that ignores the node's own ID. ok is false if the
// rest of the state may treat the nodes a and b differently.
//
// If ok is true on every node, and a and b have the same fingerprint, swapping their IDs changes no node's state.
func (n *Node) SymmetricFingerprint(a, b NodeID) (fingerprint uint64, ok bool) {
	if n.hasPendingWork() || n.hasMembershipHistory() {
		return 0, false // Such state can name nodes in places that the checks below do not cover.
	}

	sets := []NodeSet{
		n.Configuration.Voters, n.Configuration.Old, n.Configuration.Learners,
		n.Granted, n.Rejected, n.Active, n.Joining, n.Leaving, n.Removed,
	}
	for _, set := range sets {
		if set.Has(a) != set.Has(b) {
			return 0, false
		}
	}
	for _, id := range []NodeID{n.VotedFor, n.Leader, n.TransferTarget} {
		if id == a || id == b {
			return 0, false
		}
	}
	haveSameProgress := n.Progress[a] == n.Progress[b] && n.Replication[a] == n.Replication[b]

	anonymous := *n
	anonymous.ID = None
	return anonymous.Fingerprint(), haveSameProgress
}

// hasMembershipHistory reports whether the node's state records a membership change or a wiped disk.
func (n *Node) hasMembershipHistory() bool {
	_, configIndex := n.Log.Configuration()
	hasChanged := configIndex != 0 || n.committedConfig.index != 0
	isChanging := n.Change != (PendingMembershipChange{}) || n.membershipRequestState != (membershipRequestState{})
	hasIncarnations := n.admission != (admission{}) || n.wipes != 0
	return hasChanged || isChanging || hasIncarnations
}

// ReadsClock reports whether the rules make a node's votes or reads depend on how much time has
// passed since it heard from another node.
func (r Rules) ReadsClock() bool { return r.LeaseReads || r.LeaderStickiness || r.PreVote }

// Ignores reports whether m can never affect the node, no matter when it arrives. That is the case
// for a reply from a finished election or an earlier leadership, provided that it does not carry a
// higher term.
func (n *Node) Ignores(m *Message) bool {
	if m.Term > n.CurrentTerm || n.mayLoseTerm() {
		return false
	}

	isFromEarlierTerm := m.Term < n.CurrentTerm
	switch m.Type {
	case PreVoteReply:
		return true // Only a PreVote reply with a higher term can affect the node, and that case was handled above.

	case RequestVoteReply:
		if !m.OK {
			return true // A rejection changes only the set Rejected, which decides nothing.
		}
		electionIsOver := isFromEarlierTerm || n.Role != Candidate
		return electionIsOver && n.Rules.CountsCurrentVotesOnly

	case AppendEntriesReply, InstallSnapshotReply:
		// The rejection of a request from an earlier term matters only if it reveals a wiped disk, or if
		// it counts toward a quorum check.
		if m.Stale && m.Wipes == 0 && !n.Rules.CheckQuorum {
			return true
		}
		mayLeadInTerm := !isFromEarlierTerm && (n.Role == Leader || n.Role == Candidate)
		return !mayLeadInTerm && n.Rules.CountsCurrentAcksOnly

	case TimeoutNow:
		return isFromEarlierTerm && n.Rules.IgnoresOldTimeoutNow
	}
	return false
}

// mayLoseTerm reports whether a crash can return the node to an earlier term.
func (n *Node) mayLoseTerm() bool { return !n.Rules.PersistsTerm || n.slowDisk }

// Rejects reports whether the node will always reject the request m for its stale term, so that the
// sender can learn nothing from the reply except the higher term.
func (n *Node) Rejects(m *Message) bool {
	if m.Term >= n.CurrentTerm || n.mayLoseTerm() {
		return false
	}

	switch m.Type {
	case PreVote, RequestVote:
		return true
	case AppendEntries, InstallSnapshot:
		// With check-quorum, even a rejection tells the sender that this node is active.
		return n.Rules.RejectsStaleLeaders && !n.Rules.TruncatesBeforeRejecting && !n.Rules.CheckQuorum
	}
	return false
}
