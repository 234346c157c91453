package raft

// campaign starts an election (§5.2), or a pre-vote round if that rule is on (diss. §9.6). forced
// means that the election was requested and not caused by a timeout.
func (n *Node) campaign(forced bool) {
	if n.isLearner() {
		n.recordNote(NoteLearnerDoesNotCampaign)
		return
	}
	if n.isRemoved() {
		n.recordNote(NoteNotAVoter)
		return
	}
	if n.hasOutdatedConfiguration() {
		if index := n.committedConfig.index; index == unknownIndex {
			n.recordNote(NoteConfigurationUnknown)
		} else {
			n.recordNote(NoteConfigurationOutdated, uint64(index))
		}
		n.out.Election = Restart
		return
	}
	n.ContactUntil = 0 // The node has given up on its leader.
	// The target of a leadership transfer skips the pre-vote and starts "a new election,
	// incrementing its term" (diss. §3.10).
	if n.Rules.PreVote && (!forced || n.raftenginePreVotesWhenForced()) {
		n.becomePreCandidate(forced)
		return
	}
	if forced {
		n.becomeCandidate(true, NoteForcedElection)
	} else {
		n.becomeCandidate(false, NoteElectionStarted)
	}
}

// becomePreCandidate requests pre-votes for the next term without incrementing currentTerm.
func (n *Node) becomePreCandidate(forced bool) {
	n.resetRoleState()
	n.Role, n.Leader = PreCandidate, None
	n.Granted, n.Forced = SetOf(n.ID), forced
	n.out.Election = Restart
	if forced {
		n.recordNote(NoteForcedPreVote, uint64(n.CurrentTerm+1))
	} else {
		n.recordNote(NotePreVoteStarted, uint64(n.CurrentTerm+1))
	}
	if n.hasWonElection() {
		n.becomeCandidate(forced, NotePreVoteWon)
		return
	}
	n.noteOwnVote()
	n.requestVotes(PreVote, n.CurrentTerm+1)
}

// becomeCandidate starts an election. It increments currentTerm, votes for itself, resets the
// election timer and sends RequestVote to all other voters (Figure 2, candidates). reason is the note
// that says why the election starts.
func (n *Node) becomeCandidate(forced bool, reason NoteCode) {
	n.resetRoleState()
	n.Role, n.Leader = Candidate, None
	n.CurrentTerm++
	if !n.raftengineKeepsOldVote(Candidate) {
		n.VotedFor = n.ID
	}
	n.Granted, n.Forced = SetOf(n.ID), forced
	n.out.Election = Restart
	n.recordNote(reason, uint64(n.CurrentTerm))
	n.noteOwnVote()
	if n.hasWonElection() && !(n.slowDisk && n.Rules.VotesAfterFlush) { // On a slow disk, the node's own vote must be flushed first.
		n.becomeLeader()
		return
	}
	n.requestVotes(RequestVote, n.CurrentTerm)
}

// noteOwnVote adds a note if the node campaigns although it is not a voter in its own configuration.
func (n *Node) noteOwnVote() {
	if !n.Configuration.AllVoters().Has(n.ID) && n.Rules.CountsVotersOnce {
		n.recordNote(NoteOwnVoteNotCounted)
	}
}

func (n *Node) requestVotes(kind MessageType, t Term) {
	// "The RPC includes information about the candidate's log" (§5.4.1). The term is that of the
	// last entry, which may be lower than currentTerm.
	lastTerm := n.Log.LastTerm()
	if !n.Rules.SendsLastEntryTerm {
		lastTerm = n.CurrentTerm
	}
	var configIndex Index
	if kind == PreVote {
		configIndex = n.committedConfig.index
	}
	voters := n.Configuration.AllVoters().Without(n.ID)
	for id := voters.Next(None); id != None; id = voters.Next(id) {
		n.send(Message{Type: kind, To: id, Term: t, Forced: n.Forced, Incarnation: n.wipes, ConfigIndex: configIndex,
			LastLogIndex: n.Log.LastIndex(), LastLogTerm: lastTerm})
	}
}

// hasWonElection reports whether the node has received enough votes to win (§5.2).
func (n *Node) hasWonElection() bool {
	if n.quorumConfig().IsQuorum(n.Granted) { // "If votes received from majority of servers: become leader" (Figure 2, candidates)
		return true
	}
	// A node can win without a majority only if a safety rule is off.
	if !n.Rules.ElectionNeedsMajority && n.Role == Candidate {
		return true
	}
	return !n.Rules.CountsVotersOnce && 2*(1+int(n.Votes)) > n.Configuration.Voters.Len()
}

// recordVote counts a granted vote and reports whether the node has now won.
func (n *Node) recordVote(from NodeID) bool {
	n.Granted = n.Granted.With(from)
	if !n.Rules.CountsVotersOnce { // The Votes counter cannot overflow, because the election ends long before it reaches 255.
		n.Votes++
	}
	n.noteVoteTally()
	return n.hasWonElection()
}

// noteVoteTally adds a note with the current vote tally.
func (n *Node) noteVoteTally() {
	voters := n.Configuration.Voters
	if counted, granted := 1+int(n.Votes), (n.Granted & voters).Len(); !n.Rules.CountsVotersOnce && counted > granted && n.Configuration.Old == 0 {
		n.recordNote(NoteVotesMiscounted, uint64(counted), uint64(granted), uint64(voters.Len()))
		return
	}
	n.recordTally(NoteVoteCounted, NoteJointVotes, n.Configuration, n.Granted)
}

// recordTally adds a note that says how many voters of c are in set. It uses the code joint during
// joint consensus, when the old and the new voters are counted separately, and simple otherwise.
func (n *Node) recordTally(simple, joint NoteCode, c Configuration, set NodeSet) {
	count, of := uint64((set & c.Voters).Len()), uint64(c.Voters.Len())
	if c.Old == 0 {
		n.recordNote(simple, count, of)
		return
	}
	n.recordNote(joint, uint64((set & c.Old).Len()), uint64(c.Old.Len()), count, of)
}

// isUpToDate reports whether the log of the candidate that sent m is at least as up to date as this
// node's (§5.4.1). The higher last term wins, and if the terms are equal, the longer log wins.
func (n *Node) isUpToDate(m *Message) bool {
	if !n.Rules.VoteComparesLogs {
		return true
	}
	if upToDate, handled := n.raftengineIsUpToDate(m); handled {
		return upToDate
	}
	if myTerm := n.Log.LastTerm(); m.LastLogTerm != myTerm && n.Rules.VoteComparesTerms {
		return m.LastLogTerm > myTerm
	}
	return m.LastLogIndex >= n.Log.LastIndex()
}

func (n *Node) noteLogComparison(code NoteCode, m *Message) {
	n.recordNote(code, uint64(m.LastLogIndex), uint64(m.LastLogTerm),
		uint64(n.Log.LastIndex()), uint64(n.Log.LastTerm()))
}

// handlePreVote replies whether this node would vote for the sender in the proposed term (diss.
// §9.6). It does not change the node's term or vote.
func (n *Node) handlePreVote(m *Message) {
	reply := Message{Type: PreVoteReply, To: m.From, Term: n.CurrentTerm, Incarnation: m.Incarnation, ConfigIndex: m.ConfigIndex}
	switch {
	case m.Term <= n.CurrentTerm:
		n.recordNote(NotePreVoteStaleTerm, uint64(m.Term), uint64(n.CurrentTerm))
	case !m.Forced && n.Role == Leader:
		n.recordNote(NotePreVoteToLeader, uint64(n.CurrentTerm))
	case !m.Forced && n.raftengineSticksToLeader():
		n.recordNote(NotePreVoteLeaderKnown, uint64(n.Leader))
	case !m.Forced && n.hasActiveLeader() && n.Leader == None:
		n.recordNote(NotePreVoteLeaseGuard, uint64(n.ContactUntil))
	case !m.Forced && n.hasActiveLeader():
		n.recordNote(NotePreVoteLeaderActive, uint64(n.Leader), uint64(n.ContactUntil))
	case !n.isUpToDate(m):
		n.noteLogComparison(NotePreVoteLogBehind, m)
	default:
		reply.OK, reply.Term = true, m.Term
		n.noteLogComparison(NotePreVoteGranted, m)
	}
	if !reply.OK && !n.Rules.TermInPreVoteReply {
		reply.Term = 0
	}
	n.send(reply)
}

// handlePreVoteReply counts a pre-vote and starts the election once a majority has granted one. A
// late reply from an earlier round for the same term also counts. That is safe because a pre-vote
// is not a promise, and at worst it causes an unnecessary election.
func (n *Node) handlePreVoteReply(m *Message) {
	if !m.OK {
		n.maybeStepDown(m)
	}
	switch {
	case n.Role != PreCandidate:
		n.recordNote(NotePreVoteLate, uint64(n.CurrentTerm))
	case m.OK && m.Term != n.CurrentTerm+1:
		n.recordNote(NotePreVoteOldTerm, uint64(m.Term), uint64(n.CurrentTerm+1))
	case m.Incarnation != n.wipes:
		n.recordNote(NoteReplyBeforeWipe, uint64(m.From))
	case m.ConfigIndex != n.committedConfig.index: // The voter may have been removed and added again since it replied.
		n.recordNote(NotePreVoteOldConfiguration, uint64(m.From))
	case !m.OK:
		n.Rejected = n.Rejected.With(m.From)
		n.noteVoteTally()
	case n.recordVote(m.From):
		n.becomeCandidate(n.Forced, NotePreVoteWon)
	}
}

// handleRequestVote implements the receiver side of RequestVote (Figure 2).
func (n *Node) handleRequestVote(m *Message) {
	if n.Rules.LeaderStickiness && !m.Forced && n.hasActiveLeader() {
		// A node with an active leader neither updates its term nor grants its vote (§6, diss.
		// §4.2.3).
		switch {
		case n.Role == Leader:
			n.recordNote(NoteVoteRequestToLeader, uint64(n.CurrentTerm))
		case n.Leader == None:
			n.recordNote(NoteVoteLeaseGuard, uint64(n.ContactUntil))
		default:
			n.recordNote(NoteVoteLeaderActive, uint64(n.Leader), uint64(n.ContactUntil))
		}
		return
	}
	if n.maybeStepDown(m); n.raftengineHasStopped() {
		return
	}
	reply := Message{Type: RequestVoteReply, To: m.From, Term: n.CurrentTerm, Incarnation: m.Incarnation}
	alreadyVoted := n.VotedFor != None && (n.VotedFor != m.From || n.raftengineRejectsRepeatVote())
	switch {
	case m.Term < n.CurrentTerm: // 1. Reply false if term < currentTerm (§5.1)
		n.recordNote(NoteVoteStaleTerm, uint64(m.Term), uint64(n.CurrentTerm))
	case alreadyVoted && n.Rules.VotesOncePerTerm:
		// "at most one candidate in a given term, on a first-come-first-served basis" (§5.2)
		n.recordNote(NoteAlreadyVoted, uint64(n.VotedFor), uint64(n.CurrentTerm))
	case n.raftengineWithholdsVote():
		n.recordNote(NoteVoteNotFollower, uint64(n.CurrentTerm))
	case !n.isUpToDate(m):
		n.noteLogComparison(NoteVoteLogBehind, m)
	default: // 2. votedFor is null or candidateId, and the log is up to date (§5.2, §5.4)
		n.VotedFor = m.From
		reply.OK = true
		n.out.Election = Restart // "without receiving AppendEntries RPC from current leader or granting vote to candidate" (Figure 2, followers)
		n.noteLogComparison(NoteVoteGranted, m)
	}
	if !reply.OK {
		n.maybeResetElectionTimer()
	}
	n.send(reply)
}

// handleRequestVoteReply counts a vote. The node becomes leader once it has votes from a majority
// (Figure 2, candidates).
func (n *Node) handleRequestVoteReply(m *Message) {
	n.maybeStepDown(m)
	switch {
	case n.Role != Candidate:
		n.recordNote(NoteVoteLate, uint64(m.Term))
	case m.Term < n.CurrentTerm && n.Rules.CountsCurrentVotesOnly:
		// "votes from a majority of the servers in the full cluster for the same term" (§5.2)
		n.recordNote(NoteVoteOldTerm, uint64(m.Term), uint64(n.CurrentTerm))
	case m.Incarnation != n.wipes: // The voter judged a log that this node no longer has.
		n.recordNote(NoteReplyBeforeWipe, uint64(m.From))
	case !m.OK:
		n.Rejected = n.Rejected.With(m.From)
		n.noteVoteTally()
	case n.recordVote(m.From):
		n.becomeLeader()
	}
}

// becomeLeader makes the node the leader. It initializes nextIndex and matchIndex (Figure 2),
// appends the term's no-op entry (§8) and sends AppendEntries to all followers (§5.2).
func (n *Node) becomeLeader() {
	quorum := n.Configuration.IsQuorum(n.Granted)
	n.resetRoleState()
	n.Role, n.Leader = Leader, n.ID
	n.FirstIncarnation = n.chooseFirstIncarnation()
	n.Active = SetOf(n.ID)
	n.out.Heartbeat, n.out.Election = Restart, Stop
	if n.Rules.CheckQuorum {
		n.out.Election = Restart
	}
	if quorum {
		n.recordNote(NoteElected, uint64(n.CurrentTerm))
	} else {
		n.recordNote(NoteElectedWithoutQuorum, uint64(n.CurrentTerm))
	}
	// Leader Append-Only: "a leader never overwrites or deletes entries in its log" (§5.3).
	if !n.Rules.LeaderAppendOnly {
		n.truncateUnsafely(n.CommitIndex + 1)
	}
	for id := n.peers().Next(None); id != None; id = n.peers().Next(id) {
		n.Progress[id], n.Replication[id] = Progress{NextIndex: n.Log.LastIndex() + 1}, ReplicationState{}
	}
	if config, from := n.Log.Configuration(); config.Old != 0 && n.Rules.RespondsOnlyIfAsked {
		if n.Inherited = n.StateMachine.jointRequest; from > n.LastApplied {
			n.Inherited = n.Log.Entry(from).Serial
		}
	}
	n.raftengineRestoreProgress()
	if n.Rules.LeaderNoOp {
		n.propose(Entry{Term: n.CurrentTerm, Kind: NoOpEntry})
		return
	}
	n.sendHeartbeats()
}

// checkQuorum makes a leader step down if it has not heard from a majority since the last check
// (diss. §6.2).
func (n *Node) checkQuorum() {
	if !n.Rules.CheckQuorum {
		n.recordNote(NoteAlreadyLeader)
		return
	}
	heard := n.Active
	if !n.quorumConfig().IsQuorum(heard) {
		n.becomeFollower(n.CurrentTerm, None)
		n.recordTally(NoteQuorumLost, NoteJointQuorumLost, n.Configuration, heard)
		return
	}
	n.Active = SetOf(n.ID)
	n.out.Election = Restart
	n.recordTally(NoteQuorumHeld, NoteJointQuorumHeld, n.Configuration, heard)
}

// maybeResetElectionTimer resets the election timer after a rejected request. Figure 2 forbids that, so it
// happens only if the rule strictTimerReset is off.
func (n *Node) maybeResetElectionTimer() {
	if n.Role != Leader && !n.Rules.StrictTimerReset {
		n.out.Election = Restart
	}
}
