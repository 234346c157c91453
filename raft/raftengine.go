package raft

import "strconv"

// This file implements the Dialect rules, which reproduce how the raftengine library differed from
// the paper. The protocol handlers reach them through methods whose names start with "raftengine".
// When its rule is off, such a method does nothing and returns zero values, so a reader who is
// following the paper can skip the call. A result named handled reports that the method has
// replaced the standard behavior.

// raftengineSource cites the version of the library that the Dialect rules reproduce. That version
// is commit 39101c1, which recorded the reference documents. Later versions behave differently.
const raftengineSource = "raftengine 2025-07-06"

// The following methods emulate raftengine's log replication.

// raftengineClearLog deletes a follower's entire log if m has prevLogIndex 0, before the term of m
// is checked.
func (n *Node) raftengineClearLog(m *Message) {
	if n.Rules.TruncatesBeforeRejecting && m.PrevLogIndex == 0 && n.Role == Follower {
		n.truncateUnsafely(1)
	}
}

// raftengineTruncateAtMismatch truncates the log at prevLogIndex after m has failed the
// consistency check, provided that the log extends beyond that index.
func (n *Node) raftengineTruncateAtMismatch(m *Message) {
	if n.Rules.TruncatesBeforeRejecting && m.PrevLogIndex < n.Log.LastIndex() {
		n.truncateUnsafely(m.PrevLogIndex)
	}
}

// raftengineDefersCommit reports whether a follower must leave commitIndex unchanged because
// leaderCommit does not cover all entries in m.
func (n *Node) raftengineDefersCommit(m *Message) bool {
	return n.Rules.CommitsWholeMessages && m.LeaderCommit < m.PrevLogIndex+Index(len(m.Entries))
}

// raftengineIgnoreDuplicate acknowledges m without processing it if the log already has the first
// of its entries.
func (n *Node) raftengineIgnoreDuplicate(m *Message) (handled bool) {
	if !n.Rules.IgnoresDuplicateAppend || len(m.Entries) == 0 {
		return false
	}
	first := m.PrevLogIndex + 1
	if t, known := n.Log.Term(first); !known || t != m.Entries[0].Term {
		return false
	}
	n.recordNote(NoteDuplicateAppend, uint64(first))
	n.acceptAppend(m, first)
	return true
}

// raftengineSendsEarly reports whether the leader sends the new entry at index at to a follower
// because the follower's nextIndex is at least that index.
func (n *Node) raftengineSendsEarly(to NodeID, at Index) bool {
	return n.Rules.OptimisticNextIndex && n.Progress[to].NextIndex >= at
}

// raftengineHandleAccepted handles a successful AppendEntries as the raftengine library does. It returns false
// if the caller must use the standard procedure instead.
func (n *Node) raftengineHandleAccepted(m *Message) (handled bool) {
	if !n.Rules.OptimisticNextIndex || n.overstatesMatchIndex(m) {
		return false
	}

	n.overwriteMatchIndex(m.From, m.MatchIndex)
	if n.Joining.Has(m.From) {
		n.checkCatchUp()
	}

	// Unlike Figure 2, the library tries to commit only once it has sent the follower its whole log.
	progress := &n.Progress[m.From]
	sentAll := progress.NextIndex > n.Log.LastIndex()
	if sentAll {
		n.advanceCommit()
	}
	if n.Role != Leader || !n.peers().Has(m.From) { // The leader or the follower is no longer in the cluster.
		return true
	}

	switch last := n.Log.LastIndex(); {
	case m.MatchIndex > last: // The follower's log is longer than the leader's, so no request can follow it.
		progress.NextIndex = m.MatchIndex + 1
	case m.MatchIndex < last || !sentAll: // The library sends this request even if it has no entries.
		n.sendOptimistically(m.From, m.MatchIndex+1)
	}

	if n.TransferTarget == m.From {
		n.maybeSendTimeoutNow()
	}
	return true
}

// overwriteMatchIndex records a follower's acknowledgment as raftengine does. In contrast to Figure 2,
// a late reply can lower matchIndex, and nextIndex advances by at most one.
func (n *Node) overwriteMatchIndex(follower NodeID, match Index) {
	progress := &n.Progress[follower]
	switch {
	case match > progress.MatchIndex:
		n.recordNote(NoteMatched, uint64(follower), uint64(match))
	case match == progress.MatchIndex:
		n.recordNote(NoteAlreadyMatched, uint64(follower), uint64(match))
	default:
		n.recordNote(NoteMatchIndexLowered, uint64(follower), uint64(match))
	}

	progress.MatchIndex = match
	if progress.NextIndex == match {
		progress.NextIndex++
	}
	n.Replication[follower].Probing = false
}

// sendOptimistically sends a batch of entries that starts at index next, and moves the follower's
// nextIndex past them without waiting for the reply.
func (n *Node) sendOptimistically(to NodeID, next Index) {
	n.sendEntries(to, next, n.Rules.MaxEntries+n.raftengineExtraEntries())

	if next < n.Log.FirstIndex() { // The leader sent a snapshot, which can take several messages.
		n.Progress[to].NextIndex = next
		return
	}
	n.Progress[to].NextIndex = n.Replication[to].Sent + 1
}

// raftengineSendHeartbeat sends a heartbeat that has no entries and refers to the end of the
// leader's log, regardless of the follower's nextIndex.
func (n *Node) raftengineSendHeartbeat(to NodeID) (handled bool) {
	if !n.Rules.EmptyHeartbeats {
		return false
	}
	n.sendAppendEntries(Message{To: to, PrevLogIndex: n.Log.LastIndex(), PrevLogTerm: n.Log.LastTerm()})
	return true
}

// raftengineResendEntries sends a follower the entries from its nextIndex on, even if they are
// already in flight.
func (n *Node) raftengineResendEntries(to NodeID) (handled bool) {
	if !n.Rules.ResendsOnReply {
		return false
	}
	if next := n.Progress[to].NextIndex; next <= n.Log.LastIndex() {
		n.sendEntries(to, next, n.Rules.MaxEntries+n.raftengineExtraEntries())
	}
	return true
}

// raftengineExtraEntries returns how many entries beyond maxEntries the leader may send after an
// acknowledgment.
func (n *Node) raftengineExtraEntries() int {
	if n.Rules.ExceedsMaxEntries {
		return 1
	}
	return 0
}

// raftengineRetryAppend responds to the rejection m by sending a single entry, starting after the
// follower's last index or at the rejected index, whichever is lower.
func (n *Node) raftengineRetryAppend(m *Message) (handled bool) {
	if !n.Rules.RetriesFromLastLog {
		return false
	}

	const batchSize = 1
	next := min(m.LastLogIndex+1, m.PrevLogIndex)
	next = max(next, 1) // The first entry has index 1.
	if !n.Rules.OptimisticNextIndex {
		n.probeFollower(m.From, next, batchSize)
		return true
	}

	// An optimistic leader moves nextIndex past the entry without waiting for the reply.
	progress := &n.Progress[m.From]
	progress.NextIndex = next
	n.recordNote(NoteEntryRetried, uint64(m.From), uint64(next), uint64(next+1))
	n.sendEntries(m.From, next, batchSize)
	progress.NextIndex++
	return true
}

// The following methods emulate raftengine's elections.

// raftenginePreVotesWhenForced reports whether a forced election also starts with a pre-vote.
func (n *Node) raftenginePreVotesWhenForced() bool { return n.Rules.PreVotesWhenForced }

// raftengineKeepsOldVote reports whether a node in the given role leaves votedFor unchanged when it
// enters a new term. With the rule KeepsOldVote, only followers clear votedFor, and candidates do not
// record their own vote.
func (n *Node) raftengineKeepsOldVote(role Role) bool {
	return n.Rules.KeepsOldVote && role != Follower
}

// raftengineRejectsRepeatVote reports whether a node rejects a repeated RequestVote from the
// candidate that it has already voted for.
func (n *Node) raftengineRejectsRepeatVote() bool { return n.Rules.KeepsOldVote }

// raftengineWithholdsVote reports whether the node rejects a RequestVote because it is not a
// follower.
func (n *Node) raftengineWithholdsVote() bool { return n.Rules.OnlyFollowersVote && n.Role != Follower }

// raftengineEndLeadership saves nextIndex and matchIndex for the node's next term as leader, and
// forgets the request of a node that was still catching up.
func (n *Node) raftengineEndLeadership() {
	if n.Joining.Has(n.requester) {
		n.requester = None
	}
	if n.Rules.KeepsProgress {
		kept := n.Progress
		n.keptProgress = &kept
	}
}

// raftengineRestoreProgress gives a new leader the nextIndex and matchIndex that it had for each
// follower when it last stepped down.
func (n *Node) raftengineRestoreProgress() {
	kept := n.keptProgress
	n.keptProgress = nil
	if kept == nil || !n.Rules.KeepsProgress {
		return
	}

	n.recordNote(NoteProgressKept)
	peers := n.peers()
	for id := peers.Next(None); id != None; id = peers.Next(id) {
		wasTracked := kept[id].NextIndex != 0
		if wasTracked {
			n.Progress[id] = kept[id]
		}
	}
}

// raftengineIsUpToDate compares the candidate's log with the voter's last committed entry instead
// of its last entry.
func (n *Node) raftengineIsUpToDate(m *Message) (upToDate, handled bool) {
	if !n.Rules.VoteComparesCommitIndex {
		return false, false
	}
	committedTerm, _ := n.Log.Term(n.CommitIndex)
	return m.LastLogIndex >= n.CommitIndex && m.LastLogTerm >= committedTerm, true
}

// raftengineSticksToLeader reports whether the node rejects pre-votes because it knows a leader, no
// matter how long that leader has been silent.
func (n *Node) raftengineSticksToLeader() bool {
	return n.Rules.StickyWithoutTimeout && n.Leader != None
}

// raftengineKeepSelfAsLeader makes a node that has just stepped down as leader of leaderTerm still
// name itself as the leader, unless it has learned of a newer term or another leader.
func (n *Node) raftengineKeepSelfAsLeader(leaderTerm Term) {
	if n.Rules.StickyWithoutTimeout && n.CurrentTerm == leaderTerm && n.Leader == None {
		n.Leader = n.ID
	}
}

// The following methods emulate raftengine's crash recovery.

// raftenginePersistedCommit returns the commit index that survives a crash.
func (n *Node) raftenginePersistedCommit() Index {
	if !n.Rules.PersistsCommit {
		return 0
	}
	return min(n.CommitIndex, n.Log.LastIndex())
}

// raftengineApplyPersistedCommit rebuilds the state machine up to the persisted commit index after
// a restart.
func (n *Node) raftengineApplyPersistedCommit() {
	if n.Rules.PersistsCommit {
		n.applyCommitted()
	}
}

// The following methods emulate raftengine's snapshots.

// raftengineDeferSnapshot makes a leader transfer leadership instead of taking a snapshot. The node
// takes the snapshot, through index limit at most, once it is a follower.
func (n *Node) raftengineDeferSnapshot(limit Index) (handled bool) {
	if n.Role != Leader || !n.Rules.OnlyFollowersSnapshot {
		return false
	}
	if other := n.Configuration.Voters.Without(n.ID).Next(None); other != None {
		n.startTransfer(other)
		n.deferredSnapshot = limit
	}
	return true
}

// raftengineTakeDeferredSnapshot takes the snapshot that raftengineDeferSnapshot postponed, if any.
func (n *Node) raftengineTakeDeferredSnapshot() {
	if limit := n.deferredSnapshot; limit != 0 {
		n.deferredSnapshot = 0
		n.compact(limit)
	}
}

// raftengineRejectSnapshot rejects the InstallSnapshot m unless the node is a follower in the
// sender's term. A sender with a different term gets no reply.
func (n *Node) raftengineRejectSnapshot(m *Message) (handled bool) {
	isFollowerInTerm := m.Term == n.CurrentTerm && n.Role == Follower
	if !n.Rules.ProbesAfterSnapshot || isFollowerInTerm {
		return false
	}

	n.recordNote(NoteSnapshotRejected, uint64(m.Term), uint64(n.CurrentTerm))
	if m.Term == n.CurrentTerm {
		n.replyToSnapshot(m, Message{Stale: true})
	}
	return true
}

// raftengineProbeAfterSnapshot records that a follower has installed the snapshot, and sends it a
// heartbeat instead of the next entries.
func (n *Node) raftengineProbeAfterSnapshot(m *Message) (handled bool) {
	if !n.Rules.ProbesAfterSnapshot {
		return false
	}

	progress := &n.Progress[m.From]
	if m.MatchIndex > progress.MatchIndex {
		progress.MatchIndex = m.MatchIndex
		n.recordNote(NoteMatched, uint64(m.From), uint64(progress.MatchIndex))
	} else {
		n.recordNote(NoteAlreadyMatched, uint64(m.From), uint64(progress.MatchIndex))
	}
	progress.NextIndex = max(progress.NextIndex, m.MatchIndex+1)

	n.sendHeartbeat(m.From)
	return true
}

// The following methods emulate raftengine's leadership transfer.

// raftengineTransferTimer returns the operation that starts the deadline of a leadership transfer,
// which is Restart if its rule is off.
func (n *Node) raftengineTransferTimer() TimerOp {
	if n.Rules.TransferUsesMaxTimeout {
		return RestartMax
	}
	return Restart
}

// raftengineBroadcastForTransfer sends heartbeats to all followers, instead of only to a transfer
// target that is behind.
func (n *Node) raftengineBroadcastForTransfer() (handled bool) {
	if !n.Rules.TimeoutNowReply {
		return false
	}
	n.sendHeartbeats()
	return true
}

// raftengineTransferIndex returns the index that a transfer target must reach, which is the
// leader's commit index instead of its last index.
func (n *Node) raftengineTransferIndex() (index Index, handled bool) {
	if !n.Rules.TimeoutNowReply {
		return 0, false
	}
	return n.CommitIndex, true
}

// raftengineIgnoresTimeoutNow reports whether the target ignores m because its term or the end of
// its log is not exactly what the leader expects.
func (n *Node) raftengineIgnoresTimeoutNow(m *Message) bool {
	if !n.Rules.TimeoutNowReply {
		return false
	}
	return m.Term != n.CurrentTerm || m.LastLogIndex != n.Log.LastIndex() || m.LastLogTerm != n.Log.LastTerm()
}

// raftengineReplyToTimeoutNow acknowledges m before the target starts its election.
func (n *Node) raftengineReplyToTimeoutNow(m *Message) {
	if n.Rules.TimeoutNowReply {
		n.send(Message{Type: TimeoutNowReply, To: m.From, Term: n.CurrentTerm, OK: true, LastLogIndex: m.LastLogIndex})
	}
}

// handleTimeoutNowReply only records a note, because the target's RequestVote drives the rest of
// the transfer.
func (n *Node) handleTimeoutNowReply(m *Message) {
	n.maybeStepDown(m)
	n.recordNote(NoteTargetReplied, uint64(m.From))
}

// The following methods emulate raftengine's membership changes.

// membershipRequestState is the node state that the rule nodesRequestMembership needs. Under that
// rule, a node asks the leader to add or remove it, and shuts down after it has left. Membership
// changes requested by clients work as usual.
type membershipRequestState struct {
	requester NodeID // requester is the node whose join or leave request the leader is processing, or None.
	leaving   bool   // this node has asked to leave
	stopped   bool   // this node has shut down after leaving or being rejected
}

// RequestMembership makes the node ask leader to add it to the cluster, or to remove it if leaves
// is true. It is used with the rule nodesRequestMembership.
func (n *Node) RequestMembership(now int64, leader NodeID, leaves bool) {
	n.beginStep(now)
	n.membershipRequestState = membershipRequestState{leaving: leaves}
	if leader == n.ID { // A leader can only be asking to leave, and needs no message for that.
		n.removeRequester(n.ID)
		return
	}

	if leaves {
		n.recordNote(NoteLeaveRequested, uint64(leader))
	} else {
		n.recordNote(NoteJoinRequested, uint64(leader))
	}
	// ChangeMembers reuses the field Done to tell leaving from joining.
	n.sendMembershipMessage(Message{Type: ChangeMembers, To: leader, Done: leaves}, n.ID)
}

// sendMembershipMessage sends a ChangeMembers request or reply about the node subject. These
// messages carry no term.
func (n *Node) sendMembershipMessage(m Message, subject NodeID) {
	m.Text = strconv.Itoa(int(subject))
	n.send(m)
}

// handleChangeMembers handles a node's request to join or leave. The leader ignores the request if
// another change is in progress or the request would change nothing.
func (n *Node) handleChangeMembers(m *Message) {
	wantsToLeave := m.Done
	if n.Role != Leader {
		n.recordNote(NoteMembershipNotLeader)
		n.sendMembershipMessage(Message{Type: ChangeMembersReply, To: m.From, Done: wantsToLeave}, m.From)
		return
	}

	_, configIndex := n.Log.Configuration()
	inProgress := n.requester != None || n.Change.Voters != 0 || configIndex > n.CommitIndex

	// A learner's request always changes something, because it can either become a voter or leave.
	isVoter := n.Configuration.Voters.Has(m.From)
	hasJoined := !wantsToLeave && isVoter
	hasLeft := wantsToLeave && !isVoter
	changesNothing := (hasJoined || hasLeft) && !n.Configuration.Learners.Has(m.From)

	switch {
	case inProgress || changesNothing:
		n.recordNote(NoteMembershipIgnored, uint64(m.From))
	case wantsToLeave:
		n.removeRequester(m.From)
	default:
		n.requester = m.From
		n.Change = PendingMembershipChange{Voters: n.Configuration.Voters.With(m.From)}
		n.startCatchUp(SetOf(m.From))
		n.sendHeartbeat(m.From)
	}
}

// handleChangeMembersReply shuts the node down if its request to join was rejected.
func (n *Node) handleChangeMembersReply(m *Message) {
	if m.OK {
		n.recordNote(NoteMembershipGranted, uint64(m.From))
		return
	}

	n.recordNote(NoteMembershipRejected, uint64(m.From))
	askedToLeave := m.Done
	if !askedToLeave {
		n.shutDown()
	}
}

// replicationTargets returns the nodes that a leader broadcasts AppendEntries to. While a node's
// own membership request is in progress, only members receive broadcasts.
func (n *Node) replicationTargets() NodeSet {
	if n.requester != None {
		return n.Configuration.Members().Without(n.ID)
	}
	return n.peers()
}

// raftengineCheckCatchUp adds the joining node to the configuration once it has the entire log.
// Until then, it starts a new catch-up round whenever the node completes one.
func (n *Node) raftengineCheckCatchUp() (handled bool) {
	if n.requester == None {
		return false
	}

	hadDeadline := n.raftengineHasLoadingDeadline()
	match := n.Progress[n.requester].MatchIndex
	switch {
	case match == n.Log.LastIndex():
		n.addRequester()
	case match < n.Change.End:
		// The current round continues.
	case n.Change.Round == maxCatchUpRounds:
		n.abortMembershipChange()
	default:
		n.startCatchUpRound()
		n.recordNote(NoteCatchUpRound, uint64(n.Change.Round), uint64(n.Change.End))
		if n.Rules.LoadingRoundTimeout {
			n.out.Election = RestartMax
		}
	}

	// The election timer served as the round's deadline, so it stops unless it has another use.
	needsTimer := n.Joining != 0 || n.Rules.CheckQuorum || n.TransferTarget != None
	if hadDeadline && !needsTimer {
		n.out.Election = Stop
	}
	return true
}

// addRequester appends a configuration that includes the node that asked to join and has caught up. It
// grants the request without waiting for the entry to be committed.
func (n *Node) addRequester() {
	id := n.requester
	n.recordNote(NoteCaughtUp, uint64(n.Joining), uint64(n.Change.Round))
	config := n.Configuration.withVoters(n.Change.Voters)
	n.endCatchUp()

	index := n.appendToLeaderLog(Entry{Term: n.CurrentTerm, Kind: ConfigurationEntry, Command: config.String()})
	n.broadcastAppend(index, n.peers().Without(id)) // The new node receives the entry through normal replication.
	n.sendMembershipMessage(Message{Type: ChangeMembersReply, To: id, OK: true}, id)
}

// raftengineTimesLoadingRounds reports whether the election timer, instead of the heartbeat timer,
// limits the catch-up rounds of a node that has asked to join.
func (n *Node) raftengineTimesLoadingRounds() bool {
	return n.Rules.LoadingRoundTimeout && n.Joining.Has(n.requester)
}

// raftengineHasLoadingDeadline reports whether the current catch-up round has a deadline. The first
// round has none.
func (n *Node) raftengineHasLoadingDeadline() bool {
	return n.raftengineTimesLoadingRounds() && n.Change.Round > 1
}

// raftengineExpireLoadingRound rejects a node's request to join if the leader's election timer was
// the deadline of a catch-up round. The leader remains the leader.
func (n *Node) raftengineExpireLoadingRound() (handled bool) {
	if !n.raftengineHasLoadingDeadline() {
		return false
	}
	n.recordNote(NoteLoadingTimedOut, uint64(n.requester), uint64(n.Change.Round))
	n.abortMembershipChange()

	// Quorum checks and leadership transfers use the same timer.
	if n.Rules.CheckQuorum || n.TransferTarget != None {
		n.out.Election = Restart
	} else {
		n.out.Election = Stop
	}
	return true
}

// removeRequester appends a configuration without the node id and replicates it to all peers,
// including that node.
func (n *Node) removeRequester(id NodeID) {
	config := n.Configuration.without(SetOf(id))
	if config.Voters == 0 || n.Role != Leader {
		n.recordNote(NoteLastVoter)
		return
	}

	oldPeers := n.peers()
	n.requester = id
	n.Leaving = SetOf(id).Without(n.ID) // A leader that removes itself needs no notice.

	index := n.appendToLeaderLog(Entry{Term: n.CurrentTerm, Kind: ConfigurationEntry, Command: config.String()})
	n.broadcastAppend(index, oldPeers)
	n.advanceCommit()
}

// raftengineQuorumIndex returns the highest index that can be committed while a node joins or
// leaves. A joining node's replica counts, but the size of the majority is that of the old
// configuration.
func (n *Node) raftengineQuorumIndex(reached *[MaxNodes + 1]Index) (index Index, handled bool) {
	if n.requester == None {
		return 0, false
	}
	voters := n.Configuration.Voters
	size := voters.Len()
	if voters.Has(n.requester) {
		size--
	}
	return nthHighestIndex(voters, reached, size/2), true
}

// raftengineRejectJoin rejects the join request in progress, after the node has failed to catch up.
func (n *Node) raftengineRejectJoin() (handled bool) {
	id := n.requester
	if id == None {
		return false
	}
	n.requester = None
	n.sendMembershipMessage(Message{Type: ChangeMembersReply, To: id}, id)
	return true
}

// raftengineFinishChange completes a membership change that a node requested for itself. It returns
// false if there is no such request, in which case the caller uses the standard procedure.
func (n *Node) raftengineFinishChange() (handled bool) {
	if n.requester == None {
		return false
	}
	isCatchingUp := n.Change.Voters != 0
	if !isCatchingUp {
		n.finishMembershipRequest()
	}
	return true
}

// finishMembershipRequest completes a node's request once the change is committed. After a removal,
// the leader notifies all nodes. If the leader removed itself, it transfers leadership and shuts
// down.
func (n *Node) finishMembershipRequest() {
	id := n.requester
	n.requester = None
	if n.Configuration.Voters.Has(id) {
		return // A node that joined got its reply when the leader appended the configuration.
	}
	n.Leaving = 0

	if id == n.ID {
		n.handOverAndShutDown()
	} else {
		n.announceRemoval(id)
	}
}

// handOverAndShutDown makes a leader that has removed itself pass leadership to the voter with the lowest ID.
func (n *Node) handOverAndShutDown() {
	n.sendHeartbeatsTo(n.peers()) // The heartbeats tell the followers that the removal is committed.
	n.TransferTarget = n.Configuration.Voters.Next(None)
	n.sendTimeoutNow()
	n.shutDown()
}

// announceRemoval tells all nodes that the removal of the node id is committed, and grants its request to leave.
func (n *Node) announceRemoval(id NodeID) {
	// If the request is from an earlier term, becomeLeader did not initialize the removed node's progress.
	if n.Progress[id].NextIndex == 0 {
		n.Progress[id].NextIndex = n.Log.LastIndex() + 1
	}
	n.recordNote(NoteRemovalSent, uint64(id))
	n.sendHeartbeat(id)
	n.sendHeartbeatsTo(n.peers())

	n.resetProgress(SetOf(id))
	n.sendMembershipMessage(Message{Type: ChangeMembersReply, To: id, OK: true, Done: true}, id)
}

// isLeavingCandidate reports whether the node is a candidate that has asked to leave the cluster.
func (n *Node) isLeavingCandidate() bool {
	return n.leaving && (n.Role == Candidate || n.Role == PreCandidate)
}

// raftengineStopsInsteadOfFollowing reports whether the node shuts down, with its role and term
// unchanged, when it would otherwise become a follower.
func (n *Node) raftengineStopsInsteadOfFollowing() bool {
	return n.Rules.StopsBeforeHandling && n.isLeavingCandidate()
}

// raftengineStopLeavingCandidate shuts down a leaving candidate that is about to become a follower.
// It reports whether the node must also keep its role and term.
func (n *Node) raftengineStopLeavingCandidate() (keepsRole bool) {
	if n.isLeavingCandidate() {
		n.shutDown()
	}
	return n.raftengineStopsInsteadOfFollowing()
}

// raftengineStopIfLeaving shuts the node down if it has asked to leave the cluster.
func (n *Node) raftengineStopIfLeaving() (stopped bool) {
	if n.leaving {
		n.shutDown()
	}
	return n.leaving
}

// raftengineCancelLeave lets a node that has asked to leave keep running if the configuration next
// rolls back its removal.
func (n *Node) raftengineCancelLeave(next Configuration) {
	if n.leaving && next.Voters.Has(n.ID) && !n.Configuration.Voters.Has(n.ID) {
		n.leaving = false
	}
}

// raftengineHasStopped reports whether the node has shut down and must not finish processing the
// current message.
func (n *Node) raftengineHasStopped() bool { return n.Rules.StopsBeforeHandling && n.stopped }

// raftengineStopBeforeFollowing shuts down a candidate that has asked to leave, before it processes
// a message from a leader.
func (n *Node) raftengineStopBeforeFollowing() (stopped bool) {
	if !n.Rules.StopsBeforeHandling || n.Role == Follower {
		return false
	}
	return n.stopped || n.raftengineStopIfLeaving()
}

// raftengineIgnoreAfterShutdown discards a message that reaches a node that has shut down.
func (n *Node) raftengineIgnoreAfterShutdown() (handled bool) {
	if !n.stopped || !n.Rules.ReceivesAfterShutdown {
		return false
	}
	n.recordNote(NoteIgnoredAfterShutdown)
	return true
}

// shutDown stops the node until it restarts or asks to join again. Its role does not change.
func (n *Node) shutDown() {
	n.stopped = true
	n.recordNote(NoteStops)
}
