package raft

// propose appends an entry to the leader's own log (Figure 2, leaders) and sends
// it to the followers that are ready for it.
func (n *Node) propose(e Entry) {
	n.maybeCompactAsSoleVoter()
	n.broadcastAppend(n.appendToLeaderLog(e), n.replicationTargets())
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
func (n *Node) broadcastAppend(at Index, to NodeSet) {
	for id := to.Next(None); id != None; id = to.Next(id) {
		p, s := &n.Progress[id], &n.Replication[id]
		switch {
		case n.raftengineSendsEarly(id, at):
			n.sendEntries(id, at, 1)
		case n.Rules.Pipelining && !s.Probing: // With pipelining, send without waiting for earlier acknowledgments (diss. §10.2.2).
			n.sendEntries(id, max(p.NextIndex, s.Sent+1), n.Rules.MaxEntries)
		case p.NextIndex == at:
			n.sendEntries(id, at, n.Rules.MaxEntries)
		case max(p.NextIndex, p.MatchIndex+1) < at:
			n.recordNote(NoteEntryQueued, uint64(at), uint64(id))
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
	n.Replication[to].Sent = next - 1 + Index(len(entries))
	n.sendAppendEntries(Message{To: to, PrevLogIndex: next - 1, PrevLogTerm: prevTerm, Entries: entries})
}

// sendAppendEntries fills in the fields that every AppendEntries carries and sends m.
func (n *Node) sendAppendEntries(m Message) {
	m.Type, m.Term, m.LeaderCommit = AppendEntries, n.CurrentTerm, n.CommitIndex
	m.Probe, m.Round = m.PrevLogIndex > n.Progress[m.To].MatchIndex, n.Replication[m.To].Round
	if n.ReadRound != n.ConfirmedRound {
		m.Confirm = n.ReadRound
	}
	n.sendToFollower(m)
}

// sendHeartbeats sends AppendEntries to every follower (§5.2). Each message includes entries that
// the follower lacks, because a leader retries until all followers store all entries (§5.3).
func (n *Node) sendHeartbeats() {
	n.out.Heartbeat = Restart
	if n.Change.Voters != 0 && n.now-n.Change.StartTime > maxCatchUpRounds*n.minElectionTimeout && !n.raftengineTimesLoadingRounds() {
		n.abortMembershipChange()
	}
	if n.Rules.LeaseReads && n.ReadRound == n.ConfirmedRound {
		n.startReadRound()
	}
	n.recordNote(NoteHeartbeat, uint64(n.CurrentTerm))
	for id := n.replicationTargets().Next(None); id != None; id = n.replicationTargets().Next(id) {
		n.sendHeartbeat(id)
	}
	n.checkReadRound() // In a single-node cluster, the leader is its own majority.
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
	if !m.Stale { // Ignore the read round in a stale-term rejection, because that round belongs to an earlier term.
		n.Replication[m.From].AckedReadRound = max(n.Replication[m.From].AckedReadRound, m.Confirm)
	}
	if m.OK {
		n.handleAppendAccepted(m)
	} else {
		n.handleAppendRejected(m)
	}
	if n.Role == Leader {
		n.checkReadRound()
	}
}

// acceptReply reports whether the leader should process the reply m, and if so marks its sender as
// active.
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
		n.recordNote(NoteReplyBeforeWipe, uint64(m.From))
		return false
	case m.Incarnation != n.incarnationOf(m.From):
		n.recordNote(NoteReplyFromEarlierIncarnation, uint64(m.From))
		return false
	case m.OK && m.Round < n.Replication[m.From].Round:
		n.recordNote(NoteAcceptedBeforeLoss, uint64(m.From))
		return false
	case m.OK && m.Wipes < n.Replication[m.From].Wipes:
		n.recordNote(NoteAcceptedBeforeWipe, uint64(m.From))
		return false
	}
	if s := &n.Replication[m.From]; m.Wipes > s.Wipes {
		s.Wipes = m.Wipes
	}
	n.Active = n.Active.With(m.From)
	return true
}

// handleAppendAccepted handles a successful AppendEntries. It updates the follower's nextIndex and
// matchIndex (§5.3), advances the commit index, and sends any remaining entries.
func (n *Node) handleAppendAccepted(m *Message) {
	p, s := &n.Progress[m.From], &n.Replication[m.From]
	if n.raftengineHandleAccepted(m) {
		return
	}
	switch {
	case n.overstatesMatchIndex(m):
		n.assumeLogReplicated(m)
	case m.MatchIndex > p.MatchIndex:
		p.MatchIndex = m.MatchIndex
		n.recordNote(NoteMatched, uint64(m.From), uint64(m.MatchIndex))
	default:
		n.recordNote(NoteAlreadyMatched, uint64(m.From), uint64(p.MatchIndex))
	}
	p.NextIndex = max(p.NextIndex, p.MatchIndex+1)
	s.Sent = max(s.Sent, p.MatchIndex)
	s.Probing = false
	if n.Joining.Has(m.From) {
		n.checkCatchUp()
	}
	n.advanceCommit()
	if n.Role != Leader || !n.peers().Has(m.From) { // The commit removed the leader or the follower from the cluster.
		return
	}
	if n.TransferTarget == m.From {
		n.maybeSendTimeoutNow()
	}
	if n.raftengineResendEntries(m.From) {
		return
	}
	if s.Sent >= p.NextIndex && !n.Rules.Pipelining {
		return // The next entries are already in flight.
	}
	if next := max(p.NextIndex, s.Sent+1); next <= n.Log.LastIndex() {
		n.sendEntries(m.From, next, n.Rules.MaxEntries+n.raftengineExtraEntries())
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

// handleAppendRejected lowers nextIndex and retries (§5.3). While probing, it ignores rejections of all
// but the latest attempt. With pipelining, the rejected request may have been ahead of nextIndex,
// in which case the decrement is unnecessary and costs one extra message.
func (n *Node) handleAppendRejected(m *Message) {
	p, s := &n.Progress[m.From], &n.Replication[m.From]
	if m.Stale { // Decrement nextIndex only "if AppendEntries fails because of log inconsistency" (Figure 2).
		n.recordNote(NoteRejectedForTerm, uint64(m.From), uint64(p.NextIndex))
		return
	}
	if n.Rules.IgnoresRemovedNodes && !n.peers().Has(m.From) {
		n.recordNote(NoteRejectionFromRemoved, uint64(m.From))
		return
	}
	lost := !m.Probe && m.Round == s.Round && m.PrevLogIndex <= p.MatchIndex
	if lost {
		n.resetMatchIndex(m)
	}
	if n.raftengineRetryAppend(m) {
		return
	}
	answersEarlierProbe := s.Probing && m.PrevLogIndex != p.NextIndex-1
	outdated := m.Round < s.Round || m.PrevLogIndex <= p.MatchIndex || answersEarlierProbe
	switch {
	case outdated && !lost:
		n.recordNote(NoteRejectionStale, uint64(m.From), uint64(p.NextIndex))
	case n.Rules.FastBackup: // Skip a whole term at once, as described at the end of §5.3.
		n.probeFollower(m.From, max(p.MatchIndex+1, min(n.fastBackupIndex(m), m.PrevLogIndex)), n.Rules.MaxEntries)
	default:
		n.probeFollower(m.From, max(p.MatchIndex+1, min(p.NextIndex-1, m.PrevLogIndex)), n.Rules.MaxEntries)
	}
}

// probeFollower sets the follower's nextIndex to next and retries AppendEntries from there, with up
// to limit entries.
func (n *Node) probeFollower(to NodeID, next Index, limit int) {
	if next < n.Progress[to].NextIndex {
		n.recordNote(NoteNextIndexLowered, uint64(to), uint64(next))
	} else {
		n.recordNote(NoteAppendRetried, uint64(to), uint64(next))
	}
	n.Progress[to].NextIndex, n.Replication[to].Probing = next, true
	n.sendEntries(to, next, limit)
}

// resetMatchIndex handles a follower that rejects entries that it had already acknowledged. Figure
// 2 assumes that this cannot happen, but it does when a disk is wiped. The follower's entries do
// not count toward a commit majority until it acknowledges them again.
func (n *Node) resetMatchIndex(m *Message) {
	p, s := &n.Progress[m.From], &n.Replication[m.From]
	if m.LastLogIndex < p.MatchIndex {
		n.recordNote(NoteLostEntries, uint64(m.From), uint64(p.MatchIndex), uint64(m.LastLogIndex))
	} else {
		n.recordNote(NoteLogDiverged, uint64(m.From), uint64(p.MatchIndex))
	}
	s.Round++
	p.MatchIndex, s.AckedReadRound = 0, m.Confirm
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
	for id := n.peers().Next(None); id != None; id = n.peers().Next(id) {
		reached[id] = n.Progress[id].MatchIndex
	}
	reached[n.ID] = n.durableIndex()
	majority := n.quorumConfig().QuorumIndex(&reached)
	if index, handled := n.raftengineQuorumIndex(&reached); handled {
		majority = index
	}
	if !n.Rules.CommitNeedsMajority {
		majority = n.Log.LastIndex()
	}
	if majority = min(majority, n.Log.LastIndex()); majority > n.CommitIndex {
		// "Raft never commits log entries from previous terms by counting replicas" (§5.4.2). They
		// are committed indirectly, along with an entry from the current term.
		replicated := majority <= n.Configuration.QuorumIndex(&reached) // A rule can make the leader settle for fewer replicas.
		// The term is unknown only if a rule has let the node compact an uncommitted entry.
		if t, known := n.Log.Term(majority); t == n.CurrentTerm || !n.Rules.CommitsOwnTermOnly {
			n.CommitIndex = majority
			if known || !replicated {
				n.noteCommitted(t, replicated)
			}
		} else if replicated && known {
			n.recordNote(NoteCommitOldTerm, uint64(majority), uint64(t), uint64(n.CurrentTerm))
		}
	}
	n.applyCommitted()
	n.finishMembershipChange()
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
	to := n.CommitIndex
	if !n.Rules.AppliesCommittedOnly {
		to = n.Log.LastIndex()
	}
	for to = min(to, n.Log.LastIndex()); n.LastApplied < to; {
		n.LastApplied++
		e := n.Log.Entry(n.LastApplied)
		if e.Kind == ConfigurationEntry {
			n.applyConfiguration(n.LastApplied, e)
		}
		if e.Kind != CommandEntry {
			continue
		}
		result, status := n.applyCommand(e)
		if n.Role == Leader && e.Term == n.CurrentTerm && e.Serial != 0 {
			n.recordNote(NoteResponded, uint64(e.Serial), uint64(n.LastApplied))
			n.respondToClient(e.Serial, Message{Status: status, Text: result})
		}
	}
	n.serveReads()
	n.maybeCompact()
}

// applyCommand applies the command in e and returns the response. With exactlyOnce or sessions, a
// duplicate request gets the cached result instead (§8, diss. §6.3).
func (n *Node) applyCommand(e Entry) (string, ResponseStatus) {
	if n.Rules.Sessions && e.Serial != 0 {
		return n.applyInSession(e)
	}
	if n.Rules.ExactlyOnce && e.Serial != 0 {
		if result, done := n.StateMachine.CachedResult(e.Serial); done {
			n.recordNote(NoteDuplicateRequest, uint64(e.Serial))
			return result, Result
		}
	}
	result := n.StateMachine.Apply(e.Command)
	if n.Rules.ExactlyOnce && e.Serial != 0 {
		n.StateMachine.CacheResult(e.Serial, result)
	}
	return result, Result
}
