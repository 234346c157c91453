package raft

// propose appends an entry to the leader's own log (Figure 2, leaders) and sends
// it to the followers that are ready for it.
func (n *Node) propose(e Entry) {
	n.maybeCompactAsSoleVoter()
	index := n.appendToLeaderLog(e)
	n.broadcastAppend(index, n.replicationTargets())
	n.advanceCommit()
}

// appendToLeaderLog appends e to the leader's log and returns its index.
func (n *Node) appendToLeaderLog(e Entry) Index {
	n.Log.Append(e)
	at := n.Log.LastIndex()
	n.recordNote(NoteAppended, uint64(at), uint64(e.Term))
	n.reconfigure()
	return at
}

// broadcastAppend sends the new entry at the given index to each recipient that is ready for it.
func (n *Node) broadcastAppend(index Index, recipients NodeSet) {
	for id := recipients.Next(None); id != None; id = recipients.Next(id) {
		progress := &n.Progress[id]
		flow := &n.Replication[id]
		switch {
		case n.raftengineSendsEarly(id, index):
			const batchSize = 1
			n.sendEntries(id, index, batchSize)
		case n.Rules.Pipelining && !flow.Probing:
			// With pipelining, send without waiting for earlier acknowledgments (diss. §10.2.2).
			firstUnsent := max(progress.NextIndex, flow.Sent+1)
			n.sendEntries(id, firstUnsent, n.Rules.MaxEntries)
		case progress.NextIndex == index:
			n.sendEntries(id, index, n.Rules.MaxEntries)
		case max(progress.NextIndex, progress.MatchIndex+1) < index:
			// The follower needs earlier entries first, so a later request will carry this one.
			n.recordNote(NoteEntryQueued, uint64(index), uint64(id))
		}
	}
}

// sendEntries sends up to limit entries starting at index next, or all of them if limit is 0. If
// the entry at that index has been discarded, it sends the snapshot instead (§7).
func (n *Node) sendEntries(to NodeID, next Index, limit int) {
	if next < n.Log.firstRetainedIndex() {
		n.sendSnapshot(to, next)
		return
	}
	if next < n.Log.FirstIndex() {
		n.recordNote(NoteRetainedEntriesSent, uint64(to), uint64(next))
	}

	entries, prevTerm := n.Log.entriesToSend(next, limit)
	prevIndex := next - 1
	n.Replication[to].Sent = prevIndex + Index(len(entries))
	n.sendAppendEntries(Message{To: to, PrevLogIndex: prevIndex, PrevLogTerm: prevTerm, Entries: entries})
}

// sendAppendEntries fills in the fields that every AppendEntries carries and sends m.
func (n *Node) sendAppendEntries(m Message) {
	m.Type = AppendEntries
	m.Term = n.CurrentTerm
	m.LeaderCommit = n.CommitIndex
	m.Probe = m.PrevLogIndex > n.Progress[m.To].MatchIndex
	m.Round = n.Replication[m.To].Round
	if n.isReadRoundPending() {
		m.Confirm = n.ReadRound
	}
	n.sendToFollower(m)
}

// sendHeartbeats sends AppendEntries to every follower (§5.2). Each message includes entries that
// the follower lacks, because a leader retries until all followers store all entries (§5.3).
func (n *Node) sendHeartbeats() {
	n.out.Heartbeat = Restart

	// A joining node that never replies would otherwise keep its membership change pending forever.
	isCatchingUp := n.Change.Voters != 0
	isCatchUpOverdue := isCatchingUp && n.now-n.Change.StartTime > n.maxCatchUpRoundMs()
	if isCatchUpOverdue && !n.raftengineTimesLoadingRounds() {
		n.abortMembershipChange()
	}

	// Regular heartbeats renew the lease (diss. §6.4.1).
	if n.Rules.LeaseReads && !n.isReadRoundPending() {
		n.startReadRound()
	}

	n.recordNote(NoteHeartbeat, uint64(n.CurrentTerm))
	n.sendHeartbeatsTo(n.replicationTargets())
	n.checkReadRound() // In a single-node cluster, the leader is its own majority.
}

func (n *Node) sendHeartbeatsTo(recipients NodeSet) {
	for id := recipients.Next(None); id != None; id = recipients.Next(id) {
		n.sendHeartbeat(id)
	}
}

func (n *Node) sendHeartbeat(to NodeID) {
	if n.raftengineSendHeartbeat(to) {
		return
	}
	n.sendEntries(to, n.Progress[to].NextIndex, n.Rules.MaxEntries)
}

// handleAppendEntriesReply implements the leader side of AppendEntries (Figure 2, leaders).
func (n *Node) handleAppendEntriesReply(m *Message) {
	if !n.acceptReply(m) {
		return
	}

	// Ignore the read round in a stale-term rejection, because that round belongs to an earlier term.
	if !m.Stale {
		flow := &n.Replication[m.From]
		flow.AckedReadRound = max(flow.AckedReadRound, m.Confirm)
	}

	if m.OK {
		n.handleAppendAccepted(m)
	} else {
		n.handleAppendRejected(m)
	}

	if n.Role == Leader { // The reply may have committed the leader's own removal.
		n.checkReadRound()
	}
}

// acceptReply reports whether the leader should process the reply m, and if so marks its sender as
// active. A reply with a higher term first makes the node step down.
func (n *Node) acceptReply(m *Message) bool {
	n.maybeStepDown(m)

	switch {
	case n.Role != Leader:
		n.recordNote(NoteReplyLate, uint64(m.Term))
		return false
	case m.Term < n.CurrentTerm && n.Rules.CountsCurrentAcksOnly:
		// The follower may since have deleted the entries that it acknowledged in an earlier term
		// (§5.3).
		n.recordNote(NoteReplyOldTerm, uint64(m.Term), uint64(n.CurrentTerm))
		return false
	case m.Incarnation < n.FirstIncarnation && !m.Stale:
		// The leader sent the request before its own disk was wiped.
		n.recordNote(NoteReplyBeforeWipe, uint64(m.From))
		return false
	case m.Incarnation != n.incarnationOf(m.From):
		// The leader has since started over with the follower, which may now have a different log.
		n.recordNote(NoteReplyFromEarlierIncarnation, uint64(m.From))
		return false
	}

	// An acknowledgment is void if the follower has since lost entries or its whole disk.
	flow := &n.Replication[m.From]
	if m.OK && m.Round < flow.Round {
		n.recordNote(NoteAcceptedBeforeLoss, uint64(m.From))
		return false
	}
	if m.OK && m.Wipes < flow.Wipes {
		n.recordNote(NoteAcceptedBeforeWipe, uint64(m.From))
		return false
	}

	flow.Wipes = max(flow.Wipes, m.Wipes)
	n.Active = n.Active.With(m.From)
	return true
}

// handleAppendAccepted handles a successful AppendEntries. It updates the follower's nextIndex and
// matchIndex (§5.3), advances the commit index, and sends any remaining entries.
func (n *Node) handleAppendAccepted(m *Message) {
	if handled := n.raftengineHandleAccepted(m); handled {
		return
	}

	n.advanceProgress(m)
	if n.Joining.Has(m.From) {
		n.checkCatchUp()
	}

	n.advanceCommit()
	if n.Role != Leader || !n.peers().Has(m.From) {
		return // The commit removed the leader or the follower from the cluster.
	}

	if n.TransferTarget == m.From {
		n.maybeSendTimeoutNow()
	}
	n.maybeSendNextBatch(m.From)
}

// advanceProgress updates nextIndex and matchIndex for the sender of the acknowledgment m. Replies can
// arrive out of order, so neither index ever moves back here.
func (n *Node) advanceProgress(m *Message) {
	progress := &n.Progress[m.From]
	switch {
	case n.overstatesMatchIndex(m):
		n.assumeLogReplicated(m)
	case m.MatchIndex > progress.MatchIndex:
		progress.MatchIndex = m.MatchIndex
		n.recordNote(NoteMatched, uint64(m.From), uint64(m.MatchIndex))
	default:
		n.recordNote(NoteAlreadyMatched, uint64(m.From), uint64(progress.MatchIndex))
	}
	progress.NextIndex = max(progress.NextIndex, progress.MatchIndex+1)

	flow := &n.Replication[m.From]
	flow.Sent = max(flow.Sent, progress.MatchIndex)
	flow.Probing = false
}

// maybeSendNextBatch sends a follower the next entries that it has not been sent, if there are any.
// Without pipelining, it sends nothing while other entries are in flight.
func (n *Node) maybeSendNextBatch(to NodeID) {
	if handled := n.raftengineResendEntries(to); handled {
		return
	}

	nextIndex := n.Progress[to].NextIndex
	lastSent := n.Replication[to].Sent
	hasEntriesInFlight := lastSent >= nextIndex
	if hasEntriesInFlight && !n.Rules.Pipelining {
		return
	}

	firstUnsent := max(nextIndex, lastSent+1)
	if firstUnsent <= n.Log.LastIndex() {
		n.sendEntries(to, firstUnsent, n.Rules.MaxEntries+n.raftengineExtraEntries())
	}
}

// overstatesMatchIndex reports whether the leader takes the acknowledgment m to cover more entries
// than it does, because the rule matchIndexFromRequest is off. The log can be longer than the request,
// so only the reply says what the follower has (§5.3).
func (n *Node) overstatesMatchIndex(m *Message) bool {
	return !n.Rules.MatchIndexFromRequest && n.Log.LastIndex() > max(m.MatchIndex, n.Progress[m.From].MatchIndex)
}

// assumeLogReplicated sets matchIndex for the sender of m to the end of the leader's log.
func (n *Node) assumeLogReplicated(m *Message) {
	n.Progress[m.From].MatchIndex = n.Log.LastIndex()
	n.recordNote(NoteMatchAssumed, uint64(m.From), uint64(n.Log.LastIndex()), uint64(m.MatchIndex))
}

// handleAppendRejected handles a failed AppendEntries. Unless the rejection is outdated, the leader lowers
// nextIndex and retries (§5.3).
func (n *Node) handleAppendRejected(m *Message) {
	progress := &n.Progress[m.From]
	flow := &n.Replication[m.From]

	// Decrement nextIndex only "if AppendEntries fails because of log inconsistency" (Figure 2).
	if m.Stale {
		n.recordNote(NoteRejectedForTerm, uint64(m.From), uint64(progress.NextIndex))
		return
	}
	if n.Rules.IgnoresRemovedNodes && !n.peers().Has(m.From) {
		n.recordNote(NoteRejectionFromRemoved, uint64(m.From))
		return
	}

	// A follower that rejects an entry that it has acknowledged must have lost it. A probe proves nothing,
	// because it may predate the acknowledgment. The loss in an earlier round has already been handled.
	rejectsMatchedEntry := m.PrevLogIndex <= progress.MatchIndex
	hasLostEntries := rejectsMatchedEntry && !m.Probe && m.Round == flow.Round
	if hasLostEntries {
		n.resetMatchIndex(m)
	}
	if handled := n.raftengineRetryAppend(m); handled {
		return
	}

	// While the leader searches for the point where the logs match, only its latest probe counts.
	answersEarlierProbe := flow.Probing && m.PrevLogIndex != progress.NextIndex-1
	isOutdated := m.Round < flow.Round || rejectsMatchedEntry || answersEarlierProbe
	if isOutdated && !hasLostEntries {
		n.recordNote(NoteRejectionStale, uint64(m.From), uint64(progress.NextIndex))
		return
	}

	// With pipelining, the request may just have overtaken another one. The retry then costs one extra message.
	n.probeFollower(m.From, n.nextIndexAfterRejection(m), n.Rules.MaxEntries)
}

// nextIndexAfterRejection returns the index from which the leader retries after the rejection m.
func (n *Node) nextIndexAfterRejection(m *Message) Index {
	progress := &n.Progress[m.From]
	next := progress.NextIndex - 1
	if n.Rules.FastBackup { // Skip a whole term at once, as described at the end of §5.3.
		next = n.fastBackupIndex(m)
	}

	// The follower lacks the leader's entry at prevLogIndex, but has those through matchIndex.
	next = min(next, m.PrevLogIndex)
	return max(next, progress.MatchIndex+1)
}

// probeFollower sets the follower's nextIndex to next and retries AppendEntries from there, with up
// to limit entries.
func (n *Node) probeFollower(to NodeID, next Index, limit int) {
	if next < n.Progress[to].NextIndex {
		n.recordNote(NoteNextIndexLowered, uint64(to), uint64(next))
	} else {
		n.recordNote(NoteAppendRetried, uint64(to), uint64(next))
	}

	n.Progress[to].NextIndex = next
	n.Replication[to].Probing = true
	n.sendEntries(to, next, limit)
}

// resetMatchIndex handles a follower that rejects entries that it had already acknowledged. Figure
// 2 assumes that this cannot happen, but it does when a disk is wiped. The follower's entries do
// not count toward a commit majority until it acknowledges them again.
func (n *Node) resetMatchIndex(m *Message) {
	progress := &n.Progress[m.From]
	if m.LastLogIndex < progress.MatchIndex {
		n.recordNote(NoteLostEntries, uint64(m.From), uint64(progress.MatchIndex), uint64(m.LastLogIndex))
	} else {
		n.recordNote(NoteLogDiverged, uint64(m.From), uint64(progress.MatchIndex))
	}
	progress.MatchIndex = 0

	// A new round makes the leader ignore the acknowledgments that are still in flight.
	flow := &n.Replication[m.From]
	flow.Round++
	flow.AckedReadRound = m.Confirm
}

// fastBackupIndex returns the nextIndex to try after the rejection m (§5.3). It is the index after
// the leader's last entry from the conflicting term or, if the leader has none, the follower's
// first index in that term.
func (n *Node) fastBackupIndex(m *Message) Index {
	if m.ConflictTerm != 0 {
		if last := n.Log.LastIndexOfTerm(m.ConflictTerm); last != 0 {
			return last + 1
		}
	}
	return m.ConflictIndex
}

// advanceCommit applies the leader's commit rule: if there is an N > commitIndex
// with a majority of matchIndex[i] >= N and log[N].term == currentTerm, set
// commitIndex = N (§5.3, §5.4.2).
func (n *Node) advanceCommit() {
	var reached [MaxNodes + 1]Index
	peers := n.peers()
	for id := peers.Next(None); id != None; id = peers.Next(id) {
		reached[id] = n.Progress[id].MatchIndex
	}
	reached[n.ID] = n.durableIndex() // The leader's own copy counts only once it is on disk.

	index := n.quorumConfig().QuorumIndex(&reached)

	// Neither of these overrides applies under the standard rules.
	if override, handled := n.raftengineQuorumIndex(&reached); handled {
		index = override
	}
	if !n.Rules.CommitNeedsMajority {
		index = n.Log.LastIndex()
	}
	index = min(index, n.Log.LastIndex())

	if index > n.CommitIndex {
		// A rule can make the leader settle for fewer replicas than the configuration requires.
		replicated := index <= n.Configuration.QuorumIndex(&reached)
		n.maybeCommit(index, replicated)
	}

	n.applyCommitted()
	n.finishMembershipChange()
}

// maybeCommit raises commitIndex to index if that entry is from the current term. replicated is true
// if a quorum has acknowledged the entry, and affects only the notes.
func (n *Node) maybeCommit(index Index, replicated bool) {
	// The term is unknown only if a rule has let the node compact an uncommitted entry. The notes that
	// depend on the term are then omitted.
	term, isTermKnown := n.Log.Term(index)

	// "Raft never commits log entries from previous terms by counting replicas" (§5.4.2). They
	// are committed indirectly, along with an entry from the current term.
	if term != n.CurrentTerm && n.Rules.CommitsOwnTermOnly {
		if replicated && isTermKnown {
			n.recordNote(NoteCommitOldTerm, uint64(index), uint64(term), uint64(n.CurrentTerm))
		}
		return
	}

	n.CommitIndex = index
	if isTermKnown || !replicated {
		n.noteCommitted(term, replicated)
	}
}

// noteCommitted adds a note that explains why the entry at commitIndex, which has term t, was
// committed. replicated is true if a quorum has acknowledged the entry.
func (n *Node) noteCommitted(t Term, replicated bool) {
	at := uint64(n.CommitIndex)
	switch {
	case !replicated:
		n.recordNote(NoteCommittedWithoutQuorum, at)
	case t != n.CurrentTerm:
		n.recordNote(NoteCommittedOldTerm, at, uint64(t))
	default:
		n.recordNote(NoteCommitted, at)
	}
}

// applyCommitted applies committed entries to the state machine in order, until lastApplied reaches
// commitIndex (§5.3). A leader sends each result to the client that submitted the command (§8).
func (n *Node) applyCommitted() {
	target := n.Log.LastIndex()
	if n.Rules.AppliesCommittedOnly {
		target = min(target, n.CommitIndex)
	}

	for n.LastApplied < target {
		n.LastApplied++
		entry := n.Log.Entry(n.LastApplied)
		switch entry.Kind {
		case ConfigurationEntry:
			n.applyConfiguration(n.LastApplied, entry)
		case CommandEntry:
			result, status := n.applyCommand(entry)

			// The client is waiting for the leader that appended the entry.
			isFromClient := entry.Serial != 0
			if isFromClient && n.Role == Leader && entry.Term == n.CurrentTerm {
				n.recordNote(NoteResponded, uint64(entry.Serial), uint64(n.LastApplied))
				n.respondToClient(entry.Serial, Message{Status: status, Text: result})
			}
		case NoOpEntry:
		}
	}

	n.serveReads()
	n.maybeCompact()
}

// applyCommand applies the command in e and returns the response. With exactlyOnce or sessions, a
// duplicate request gets the cached result instead (§8, diss. §6.3).
func (n *Node) applyCommand(e Entry) (string, ResponseStatus) {
	isFromClient := e.Serial != 0
	if isFromClient && n.Rules.Sessions {
		return n.applyInSession(e)
	}
	if !isFromClient || !n.Rules.ExactlyOnce {
		return n.StateMachine.Apply(e.Command), Result
	}

	if result, done := n.StateMachine.CachedResult(e.Serial); done {
		n.recordNote(NoteDuplicateRequest, uint64(e.Serial))
		return result, Result
	}
	result := n.StateMachine.Apply(e.Command)
	n.StateMachine.CacheResult(e.Serial, result)
	return result, Result
}
