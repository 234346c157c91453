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
		// A node that lacks a committed entry must not win (§5.4.1), so it waits for a leader.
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
	skipsPreVote := forced && !n.raftenginePreVotesWhenForced()
	switch {
	case n.Rules.PreVote && !skipsPreVote:
		n.becomePreCandidate(forced)
	case forced:
		n.becomeCandidate(forced, NoteForcedElection)
	default:
		n.becomeCandidate(forced, NoteElectionStarted)
	}
}

// becomePreCandidate requests pre-votes for the next term without incrementing currentTerm. forced
// means that the election was requested and not caused by a timeout.
func (n *Node) becomePreCandidate(forced bool) {
	n.resetRoleState()
	n.Role = PreCandidate
	n.Leader = None
	n.Granted = SetOf(n.ID)
	n.Forced = forced
	n.out.Election = Restart

	nextTerm := n.CurrentTerm + 1
	if forced {
		n.recordNote(NoteForcedPreVote, uint64(nextTerm))
	} else {
		n.recordNote(NotePreVoteStarted, uint64(nextTerm))
	}

	if n.hasWonElection() { // A sole voter is its own majority.
		n.becomeCandidate(forced, NotePreVoteWon)
		return
	}
	n.noteOwnVote()
	n.requestVotes(PreVote, nextTerm)
}

// becomeCandidate starts an election. It increments currentTerm, votes for itself, resets the
// election timer and sends RequestVote to all other voters (Figure 2, candidates). reason is the note
// that says why the election starts, and forced means that it bypasses leader stickiness.
func (n *Node) becomeCandidate(forced bool, reason NoteCode) {
	n.resetRoleState()
	n.Role = Candidate
	n.Leader = None
	n.Forced = forced

	n.CurrentTerm++
	if !n.raftengineKeepsOldVote(Candidate) {
		n.VotedFor = n.ID
	}
	n.Granted = SetOf(n.ID)
	n.out.Election = Restart
	n.recordNote(reason, uint64(n.CurrentTerm))
	n.noteOwnVote()

	// A sole voter wins at once, unless its own vote must be flushed first. Flush then checks again.
	awaitsFlush := n.slowDisk && n.Rules.VotesAfterFlush
	if n.hasWonElection() && !awaitsFlush {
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

// requestVotes asks all other voters for their votes in term. kind is RequestVote or PreVote.
func (n *Node) requestVotes(kind MessageType, term Term) {
	// "The RPC includes information about the candidate's log" (§5.4.1). The term is that of the
	// last entry, which may be lower than currentTerm.
	lastTerm := n.Log.LastTerm()
	if !n.Rules.SendsLastEntryTerm {
		lastTerm = n.CurrentTerm
	}

	// A pre-vote reply echoes this index, which lets the node discard replies from before a membership change.
	var configIndex Index
	if kind == PreVote {
		configIndex = n.committedConfig.index
	}

	voters := n.Configuration.AllVoters().Without(n.ID)
	for id := voters.Next(None); id != None; id = voters.Next(id) {
		n.send(Message{
			Type:         kind,
			To:           id,
			Term:         term,
			LastLogIndex: n.Log.LastIndex(),
			LastLogTerm:  lastTerm,
			Forced:       n.Forced,
			Incarnation:  n.wipes,
			ConfigIndex:  configIndex,
		})
	}
}

// hasWonElection reports whether the node has received enough votes to win (§5.2).
func (n *Node) hasWonElection() bool {
	// "If votes received from majority of servers: become leader" (Figure 2, candidates)
	if n.quorumConfig().IsQuorum(n.Granted) {
		return true
	}

	// A node can win without a majority only if a safety rule is off.
	if !n.Rules.ElectionNeedsMajority && n.Role == Candidate {
		return true
	}
	votesWithDuplicates := n.Granted.Len() + int(n.RepeatedVotes)
	return !n.Rules.CountsVotersOnce && 2*votesWithDuplicates > n.Configuration.Voters.Len()
}

// recordVote counts a granted vote.
func (n *Node) recordVote(from NodeID) {
	if !n.Rules.CountsVotersOnce && n.Granted.Has(from) {
		// The counter cannot overflow, because the election ends long before it reaches 255.
		n.RepeatedVotes++
	}
	n.Granted = n.Granted.With(from)
	n.noteVoteTally()
}

// noteVoteTally adds a note with the current vote tally.
func (n *Node) noteVoteTally() {
	voters := n.Configuration.Voters
	granted := (n.Granted & voters).Len()
	counted := n.Granted.Len() + int(n.RepeatedVotes)

	isMiscounted := !n.Rules.CountsVotersOnce && counted > granted
	if isMiscounted && !n.Configuration.isJoint() {
		n.recordNote(NoteVotesMiscounted, uint64(counted), uint64(granted), uint64(voters.Len()))
		return
	}
	n.recordTally(NoteVoteCounted, NoteJointVotes, n.Configuration, n.Granted)
}

// recordTally adds a note that says how many voters of c are in set. It uses the code joint during
// joint consensus, when the old and the new voters are counted separately, and simple otherwise.
func (n *Node) recordTally(simple, joint NoteCode, c Configuration, set NodeSet) {
	count := uint64((set & c.Voters).Len())
	total := uint64(c.Voters.Len())
	if !c.isJoint() {
		n.recordNote(simple, count, total)
		return
	}

	oldCount := uint64((set & c.Old).Len())
	oldTotal := uint64(c.Old.Len())
	n.recordNote(joint, oldCount, oldTotal, count, total)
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
	reply := Message{
		Type:        PreVoteReply,
		To:          m.From,
		Term:        n.CurrentTerm,
		Incarnation: m.Incarnation,
		ConfigIndex: m.ConfigIndex,
	}

	// Only a forced election may depose a working leader (diss. §4.2.3). Every case but the last
	// rejects the request, so their order decides only which reason is recorded.
	protectsLeader := !m.Forced
	switch {
	case m.Term <= n.CurrentTerm:
		n.recordNote(NotePreVoteStaleTerm, uint64(m.Term), uint64(n.CurrentTerm))
	case protectsLeader && n.Role == Leader:
		n.recordNote(NotePreVoteToLeader, uint64(n.CurrentTerm))
	case protectsLeader && n.raftengineSticksToLeader():
		n.recordNote(NotePreVoteLeaderKnown, uint64(n.Leader))
	case protectsLeader && n.hasActiveLeader():
		if n.Leader == None { // The node has forgotten the leader, whose lease may still be valid.
			n.recordNote(NotePreVoteLeaseGuard, uint64(n.ContactUntil))
		} else {
			n.recordNote(NotePreVoteLeaderActive, uint64(n.Leader), uint64(n.ContactUntil))
		}
	case !n.isUpToDate(m):
		n.noteLogComparison(NotePreVoteLogBehind, m)
	default:
		reply.OK = true
		reply.Term = m.Term // The sender counts only the pre-votes for the term that it proposes.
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
	// A granted pre-vote carries the proposed term, so only a rejection can reveal a higher term.
	if !m.OK {
		n.maybeStepDown(m)
	}

	proposedTerm := n.CurrentTerm + 1
	switch {
	case n.Role != PreCandidate:
		n.recordNote(NotePreVoteLate, uint64(n.CurrentTerm))
	case m.OK && m.Term != proposedTerm:
		n.recordNote(NotePreVoteOldTerm, uint64(m.Term), uint64(proposedTerm))
	case m.Incarnation != n.wipes:
		// The voter judged a log that this node no longer has.
		n.recordNote(NoteReplyBeforeWipe, uint64(m.From))
	case m.ConfigIndex != n.committedConfig.index:
		// The voter may have been removed and added again since it replied.
		n.recordNote(NotePreVoteOldConfiguration, uint64(m.From))
	case !m.OK:
		n.Rejected = n.Rejected.With(m.From)
		n.noteVoteTally()
	default:
		n.recordVote(m.From)
		if n.hasWonElection() {
			n.becomeCandidate(n.Forced, NotePreVoteWon)
		}
	}
}

// handleRequestVote implements the receiver side of RequestVote. The numbered comments are the steps of
// Figure 2. The raftengine calls emulate that library, and return false under the standard rules.
func (n *Node) handleRequestVote(m *Message) {
	// A node with an active leader neither updates its term nor grants its vote (§6, diss. §4.2.3).
	if n.Rules.LeaderStickiness && !m.Forced && n.hasActiveLeader() {
		n.noteVoteRequestIgnored()
		return
	}

	n.maybeStepDown(m)
	if n.raftengineHasStopped() {
		return
	}

	reply := Message{Type: RequestVoteReply, To: m.From, Term: n.CurrentTerm, Incarnation: m.Incarnation}
	mayRepeatVote := n.VotedFor == m.From && !n.raftengineRejectsRepeatVote()
	alreadyVoted := n.VotedFor != None && !mayRepeatVote
	switch {
	case m.Term < n.CurrentTerm:
		// 1. Reply false if term < currentTerm (§5.1).
		n.recordNote(NoteVoteStaleTerm, uint64(m.Term), uint64(n.CurrentTerm))
	case alreadyVoted && n.Rules.VotesOncePerTerm:
		// "at most one candidate in a given term, on a first-come-first-served basis" (§5.2)
		n.recordNote(NoteAlreadyVoted, uint64(n.VotedFor), uint64(n.CurrentTerm))
	case n.raftengineWithholdsVote():
		n.recordNote(NoteVoteNotFollower, uint64(n.CurrentTerm))
	case !n.isUpToDate(m):
		n.noteLogComparison(NoteVoteLogBehind, m)
	default:
		// 2. If votedFor is null or candidateId, and the log is up to date, grant the vote (§5.2, §5.4).
		n.VotedFor = m.From
		reply.OK = true
		n.noteLogComparison(NoteVoteGranted, m)
	}

	// Granting a vote resets the election timer (Figure 2, followers).
	if reply.OK {
		n.out.Election = Restart
	} else {
		n.maybeResetElectionTimer()
	}
	n.send(reply)
}

// noteVoteRequestIgnored adds a note that says why leader stickiness makes the node ignore a RequestVote.
func (n *Node) noteVoteRequestIgnored() {
	switch {
	case n.Role == Leader:
		n.recordNote(NoteVoteRequestToLeader, uint64(n.CurrentTerm))
	case n.Leader == None: // The node has forgotten the leader, whose lease may still be valid.
		n.recordNote(NoteVoteLeaseGuard, uint64(n.ContactUntil))
	default:
		n.recordNote(NoteVoteLeaderActive, uint64(n.Leader), uint64(n.ContactUntil))
	}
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
	default:
		n.recordVote(m.From)
		if n.hasWonElection() {
			n.becomeLeader()
		}
	}
}

// becomeLeader makes the node the leader. It initializes nextIndex and matchIndex (Figure 2),
// appends the term's no-op entry (§8) and sends AppendEntries to all followers (§5.2).
func (n *Node) becomeLeader() {
	// This note needs the votes, which resetRoleState clears.
	if n.Configuration.IsQuorum(n.Granted) {
		n.recordNote(NoteElected, uint64(n.CurrentTerm))
	} else {
		n.recordNote(NoteElectedWithoutQuorum, uint64(n.CurrentTerm))
	}

	n.resetRoleState()
	n.Role = Leader
	n.Leader = n.ID
	n.FirstIncarnation = n.chooseFirstIncarnation()
	n.Active = SetOf(n.ID)

	n.out.Heartbeat = Restart
	if n.Rules.CheckQuorum { // The election timer schedules the quorum checks (diss. §6.2).
		n.out.Election = Restart
	} else {
		n.out.Election = Stop
	}

	// Leader Append-Only: "a leader never overwrites or deletes entries in its log" (§5.3).
	if !n.Rules.LeaderAppendOnly {
		n.truncateUnsafely(n.CommitIndex + 1)
	}

	n.initLeaderProgress()
	n.inheritJointRequest()
	n.raftengineRestoreProgress()

	if n.Rules.LeaderNoOp {
		n.propose(Entry{Term: n.CurrentTerm, Kind: NoOpEntry})
		return
	}
	n.sendHeartbeats()
}

// initLeaderProgress makes a new leader start replicating to each peer after the end of its own log (Figure 2).
func (n *Node) initLeaderProgress() {
	peers := n.peers()
	for id := peers.Next(None); id != None; id = peers.Next(id) {
		n.Progress[id] = Progress{NextIndex: n.Log.LastIndex() + 1}
		n.Replication[id] = ReplicationState{}
	}
}

// inheritJointRequest sets [State.Inherited] on a leader that was elected during joint consensus.
func (n *Node) inheritJointRequest() {
	config, configIndex := n.Log.Configuration()
	if !config.isJoint() || !n.Rules.RespondsOnlyIfAsked {
		return
	}

	if configIndex > n.LastApplied {
		n.Inherited = n.Log.Entry(configIndex).Serial
	} else {
		// An applied entry may have been compacted, but the state machine remembers its request.
		n.Inherited = n.StateMachine.jointRequest
	}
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
