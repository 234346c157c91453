package bugfinder

import (
	"cmp"
	"slices"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// fullLog is a log that starts at index 1, so it includes the entries in a snapshot.
type fullLog []nodeproto.Entry

func (l fullLog) lastIndex() uint64 { return uint64(len(l)) }
func (l fullLog) lastTerm() uint64  { return l.termAt(l.lastIndex()) }

// termAt returns the term of the entry at index, or 0 if there is none.
func (l fullLog) termAt(index uint64) uint64 {
	if index == 0 || index > l.lastIndex() {
		return 0
	}
	return l[index-1].Term
}

// has reports whether e is the entry at index. A view may omit the commands.
func (l fullLog) has(index uint64, e nodeproto.Entry) bool {
	if index == 0 || index > l.lastIndex() {
		return false
	}
	own := l[index-1]
	mayBeSameCommand := own.Command == e.Command || own.Command == "" || e.Command == ""
	return own.Term == e.Term && mayBeSameCommand
}

// hasCommand reports whether the entry at index is known to hold command.
func (l fullLog) hasCommand(index uint64, command string) bool {
	if index == 0 || index > l.lastIndex() {
		return false
	}
	return command != "" && l[index-1].Command == command
}

// isUpToDate reports whether l is at least as up-to-date as other (§5.4.1).
func (l fullLog) isUpToDate(other fullLog) bool {
	if l.lastTerm() != other.lastTerm() {
		return l.lastTerm() > other.lastTerm()
	}
	return len(l) >= len(other)
}

// shares reports whether both logs have the same entry at index. All logs share index 0.
func (l fullLog) shares(other fullLog, index uint64) bool {
	if index == 0 {
		return true
	}
	return index <= other.lastIndex() && l.has(index, other[index-1])
}

// commonPrefix returns the last index up to which the logs are equal.
func (l fullLog) commonPrefix(other fullLog) (index uint64) {
	for l.shares(other, index+1) {
		index++
	}
	return index
}

// logModel follows the log of each node through a run, in order to find the first step that endangers an entry. It reads a
// log from the node's state if it can. Otherwise it computes the log that Figure 2 prescribes for the node's messages.
type logModel struct {
	*history
	logs       [raft.MaxNodes + 1]fullLog
	logsAfter  map[int]fullLog    // logsAfter holds the log of the node of each step.
	leaderLogs map[uint64]fullLog // leaderLogs holds the latest log of the leader of each term.
	leaders    map[uint64]raft.NodeID
	committed  fullLog
	lostTerm   [raft.MaxNodes + 1]*step // lostTerm holds the last restart that lowered each node's term.

	// isHidden is true for a node whose log the model could not read after its last step.
	isHidden [raft.MaxNodes + 1]bool
	// removed and kept hold two tentative diagnoses for each hidden log, whose errors may have no visible
	// effect until many steps later. If the node turns out to lack entries, removed names the last step
	// that could have lost them. If the node turns out to have extra entries, kept names the last step
	// that should have deleted them.
	removed, kept [raft.MaxNodes + 1]diagnosis
	// unchecked holds the steps in which a follower accepted a heartbeat that does not match its log. That is
	// a mistake only if the follower or the leader then relies on the match.
	unchecked map[int]diagnosis
	// missent holds the steps in which a leader sent entries at other positions than they have in its log. That is a mistake
	// only if a follower stores them there, because an entry may carry its own index.
	missent map[int]diagnosis

	mistake diagnosis
	isDone  bool // isDone is true once there is a mistake, or the model no longer describes the nodes.
}

// findLogMistake returns the first step that breaks a rule of §5.3, §5.4 or §7, if there is one.
func (h *history) findLogMistake() diagnosis {
	m := &logModel{history: h, logsAfter: map[int]fullLog{}, leaderLogs: map[uint64]fullLog{}, leaders: map[uint64]raft.NodeID{},
		unchecked: map[int]diagnosis{}, missent: map[int]diagnosis{}}
	for s := range h.inputs {
		if !s.hasPredictableLog() {
			break
		}
		if m.update(s); m.isDone {
			break
		}
	}
	return m.mistake
}

// hasPredictableLog reports whether the model can tell what the node's log should be after s.
func (s *step) hasPredictableLog() bool {
	if s.misread.log || s.misread.entries || s.followsTornWrite() {
		return false
	}
	v := s.received()
	return v.Type != "InstallSnapshot" || v.LastLogIndex != nil
}

func endOf(log *nodeproto.Log) uint64 { return log.Snapshot.Index + uint64(len(log.Entries)) }

// conclude ends the analysis with d, which may be empty.
func (m *logModel) conclude(d diagnosis) {
	if !m.isDone {
		m.mistake, m.isDone = d, true
	}
}

func (m *logModel) update(s *step) {
	id, before := s.node, m.logs[s.node]
	if s.Do == doRestart && termOf(s.after) < termOf(s.before) {
		m.lostTerm[id] = s
	}
	switch v := s.received(); {
	case s.Do == doRestart && len(before) > 0:
		m.removed[id] = blame(s, raft.RulePersistsLog, "did not recover its whole log after the crash.")
		m.kept[id] = blame(s, raft.RulePersistsLog, "recovered an outdated log after the crash.")
	case v.Type == "RequestVote":
		m.checkVote(s, v)
	case v.Type == "AppendEntries":
		m.appendEntries(s, v)
	case v.Type == "InstallSnapshot" && m.termOfExchange(s) >= termOf(s.before):
		m.installSnapshot(s, valueOf(v.LastLogIndex))
	}
	m.addOwnEntries(s)
	if m.readLog(s, before) {
		m.isHidden[id], m.removed[id], m.kept[id] = false, diagnosis{}, diagnosis{}
	} else {
		if m.isHidden[id] = true; s.Do == doDeliver && s.received().Type == "" && !s.isReply() {
			m.conclude(diagnosis{}) // The message may have changed the log.
		}
		m.checkHiddenLog(s, before)
	}
	if m.logsAfter[s.ID] = m.logs[id]; isLeader(s.after) {
		m.leaders[termOf(s.after)], m.leaderLogs[termOf(s.after)] = id, m.logs[id]
	}
	m.checkRequests(s)
	m.checkCommit(s)
}

// checkVote compares the logs themselves rather than the fields of the request, whose conventions vary.
func (m *logModel) checkVote(s *step, v *nodeproto.View) {
	sender := m.sender(s)
	log, theirs := m.logs[s.node], m.logsAfter[sender.ID]
	switch granted, _ := s.answer(); {
	case !granted || theirs.isUpToDate(log):
	case valueOf(v.LastLogTerm) > theirs.lastTerm() && len(theirs) > 0:
		m.conclude(cmp.Or(m.kept[sender.node],
			blame(sender, raft.RuleSendsLastEntryTerm, "claimed that its log ends in term %d, but it ends in term %d.", *v.LastLogTerm, theirs.lastTerm())))
	case valueOf(v.LastLogTerm) >= log.lastTerm() && len(theirs) == 0:
		m.conclude(blame(sender, raft.RuleSendsLastEntryTerm, "claimed that its log ends in term %d, but it is empty.", *v.LastLogTerm))
	case m.isHidden[s.node] && valueOf(m.latest(s, func(e *step) bool { return e.hasWon() || e.after.Accepted != nil })).Do == doDeliver:
		m.conclude(diagnosis{}) // The voter has not revealed its log since it won an election, in which it may have lost entries.
	case len(theirs) >= len(log) && m.kept[s.node].step > 0:
		m.conclude(diagnosis{}) // Either the voter has kept an outdated entry, or it ignores the terms.
	case len(theirs) >= len(log):
		m.conclude(cmp.Or(m.removed[s.node], blame(s, raft.RuleVoteComparesTerms,
			"voted for %s, whose log ends in term %d, although its own log ends in term %d.", sender.node, theirs.lastTerm(), log.lastTerm())))
	default:
		m.conclude(cmp.Or(m.removed[s.node], blame(s, raft.RuleVoteComparesLogs, "voted for %s, whose log is behind its own.", sender.node)))
	}
}

// appendEntries changes the model's log as Figure 2 prescribes for a request that the node has accepted.
func (m *logModel) appendEntries(s *step, v *nodeproto.View) {
	id, log, term := s.node, m.logs[s.node], m.termOfExchange(s)
	accepted, answered := s.answer()
	_, isMissent := m.missent[m.sender(s).ID]
	isEffectUnknown := !answered || v.PrevLogIndex == nil || isMissent
	isLogUnreadable := m.isMisread || visibleState(s.after).Log == nil
	if len(v.Entries) > 0 && isEffectUnknown && isLogUnreadable {
		m.conclude(diagnosis{})
	}
	if !accepted || v.PrevLogIndex == nil || isMissent {
		return
	}
	if term < termOf(s.before) && !isLogUnreadable && s.onlyReportsTerm() {
		return // The sender steps down when it sees the reply's term, so the claim of success does no harm.
	}
	prev, source := *v.PrevLogIndex, m.leaderLogs[term]
	if term < termOf(s.before) {
		m.conclude(blame(s, raft.RuleRejectsStaleLeaders, "accepted AppendEntries from term %d, although it was in term %d.", term, termOf(s.before)))
	} else if lost := m.lostTerm[id]; lost != nil && term < termOf(lost.before) && len(v.Entries) > 0 {
		m.conclude(blame(lost, raft.RulePersistsTerm, "restarted in term %d, although it had reached term %d.", termOf(lost.after), termOf(lost.before)))
	}
	if !log.shares(source, prev) {
		d := cmp.Or(m.kept[id], blame(s, raft.RuleChecksPrevLog,
			"accepted AppendEntries, although it has no entry of term %d at index %d.", source.termAt(prev), prev))
		if claimed := v.PrevLogTerm; prev > source.lastIndex() {
			d = diagnosis{}
		} else if claimed != nil && prev <= log.lastIndex() && *claimed == log.termAt(prev) {
			d = blameCause(m.sender(s), SendsOwnLog, "sent prevLogTerm %d, although its entry at index %d has term %d.", *claimed, prev, source.termAt(prev))
		}
		if m.unchecked[s.ID] = d; len(v.Entries) > 0 {
			m.conclude(d)
		}
		return
	}
	end := prev + uint64(len(v.Entries))
	for i, e := range v.Entries {
		if index := prev + uint64(i) + 1; !log.has(index, e) {
			if index <= log.lastIndex() {
				m.kept[id] = blame(s, raft.RuleTruncatesConflicts, "did not remove its conflicting entry at index %d and the entries after it.", index)
			}
			log = append(log[:index-1:index-1], v.Entries[i:]...)
			break
		}
	}
	if end < log.lastIndex() {
		m.removed[id] = blame(s, raft.RuleKeepsMatchingEntries, "removed the entries after index %d, although they did not conflict with the request.", end)
	}
	m.logs[id] = log
}

// installSnapshot changes the model's log as Figure 13 prescribes.
func (m *logModel) installSnapshot(s *step, index uint64) {
	switch id := s.node; {
	case index > m.committed.lastIndex():
		m.conclude(diagnosis{})
	case !m.logs[id].shares(m.committed, index):
		m.logs[id] = m.committed[:index:index]
	case index < m.logs[id].lastIndex():
		m.removed[id] = blame(s, raft.RuleSnapshotKeepsSuffix, "removed the entries that follow the snapshot through index %d.", index)
	}
}

// addOwnEntries adds the entries that a leader creates in s to the model's log. Only its requests reveal a no-op.
func (m *logModel) addOwnEntries(s *step) {
	log, term := m.logs[s.node], termOf(s.after)
	if s.after.Accepted != nil {
		log = append(slices.Clip(log), nodeproto.Entry{Term: term, Command: s.request.Command})
		if m.latest(s, func(e *step) bool { return e != s && e.after.Accepted != nil && *e.after.Accepted == *s.after.Accepted }) != nil {
			m.conclude(blameCause(s, ReturnsNewIndex, "returned index %d for this command, as it had for another one in this term.", s.after.Accepted.Index))
		}
	}
	for i := range s.after.Messages {
		if v := view(&s.after.Messages[i]); len(v.Entries) > 0 && v.PrevLogIndex != nil && *v.PrevLogIndex+uint64(len(v.Entries)) == log.lastIndex()+1 {
			if e := v.Entries[len(v.Entries)-1]; e.Term == term && e.Command == "" && isLeader(s.after) {
				log = append(slices.Clip(log), e)
			}
		}
	}
	m.logs[s.node] = log
}

// readLog replaces the model's log with the one that the node shows after s, and checks the change from the log before s.
// It returns false if the node shows no log, or one that the host has probably misread.
func (m *logModel) readLog(s *step, before fullLog) bool {
	visible, expected := visibleState(s.after).Log, m.logs[s.node]
	isBusy := s.after.State.Term == nil // The node may be in the middle of a handler.
	if visible == nil || m.isMisread || isBusy {
		return false
	}
	base, prefix := visible.Snapshot.Index, m.committed
	if base > prefix.lastIndex() {
		prefix = expected
	}
	if base > prefix.lastIndex() {
		return false // The model does not know the entries in the snapshot.
	}
	log := slices.Concat(prefix[:base], visible.Entries)
	if len(log) == len(expected) && log.commonPrefix(expected) == log.lastIndex() {
		return true
	}
	mayHaveShiftedBase := m.shift > 0 && base > 0 && !s.hasWon()
	if m.isHidden[s.node] || mayHaveShiftedBase {
		return false
	}
	if !m.checkLogChange(s, before, log) {
		return false
	}
	m.logs[s.node] = log
	return true
}

// firstForeignIndex returns the first index from start on at which the node's log after s has a new entry that did not come from
// the leader. It returns the index after the end of log if there is none.
func (m *logModel) firstForeignIndex(s *step, before, log fullLog, start uint64) uint64 {
	term := termOf(s.after)
	for index := start; index <= log.lastIndex(); index++ {
		isOwn := isLeader(s.after) && log.termAt(index) == term
		if !isOwn && !log.shares(before, index) && !log.shares(m.leaderLogs[term], index) {
			return index
		}
	}
	return log.lastIndex() + 1
}

// checkLogChange looks for the mistake in a step s that changes the node's log from before to log, which is not the log that
// Figure 2 prescribes. It returns false if the host has probably misread log.
func (m *logModel) checkLogChange(s *step, before, log fullLog) bool {
	v, source := s.received(), m.leaderLogs[termOf(s.after)]
	base, oldBase := visibleState(s.after).Log.Snapshot.Index, valueOf(visibleState(s.before).Log).Snapshot.Index
	common := before.commonPrefix(log)
	isLost := before.shares(source, common+1) // A node may remove the entries that its leader does not have.
	foreign := m.firstForeignIndex(s, before, log, common+1)
	involvesSnapshot := v.Type == "InstallSnapshot" || s.Do == doSnapshot
	stale := log.commonPrefix(source) + 1 // stale is the first index at which the leader has another entry, or none.
	keepsStale := log.shares(before, stale)
	end, isAccepted := s.acknowledged()
	requestCoversStale := valueOf(v.PrevLogIndex) < stale && stale <= end
	switch {
	case s.Do == doRestart && base != oldBase:
		m.conclude(blameCause(s, PersistsSnapshot,
			"restarted with a log that starts at index %d, although it started at index %d before the crash.", base+1, oldBase+1))
	case s.Do == doRestart && common < log.lastIndex():
		m.conclude(m.kept[s.node])
	case s.Do == doRestart:
		if m.replicas(before, common+1).Without(s.node) != 0 { // A node may lose an entry that it has told no other node about.
			m.conclude(blame(s, raft.RulePersistsLog, "restarted without the entries after index %d, which it had before the crash.", common))
		}
	case base != oldBase && !m.isSnapshotIndex(base):
		return false // No snapshot ends at the index that the host has read.
	case base == oldBase && involvesSnapshot && common < before.lastIndex():
		return false // The node has probably compacted its log, and the host has missed the snapshot's index.
	case base > oldBase && isLost && common >= base:
		m.conclude(blame(s, raft.RuleSnapshotKeepsSuffix,
			"removed the entries after index %d, although its log matched the snapshot through index %d.", common, base))
	case base > oldBase && common < base && keepsStale:
		m.conclude(blame(s, raft.RuleSnapshotDiscardsLog, "kept the entries after index %d, although its log conflicted with the snapshot.", base))
	case s.hasWon() && common < before.lastIndex():
		m.conclude(blame(s, raft.RuleLeaderAppendOnly, "removed the entries after index %d from its log when it became leader.", common))
	case v.Type != "AppendEntries":
		if isLost || foreign <= log.lastIndex() {
			return false
		}
	case foreign <= log.lastIndex() && m.missent[m.sender(s).ID].step > 0:
		m.conclude(m.missent[m.sender(s).ID])
	case isAccepted && keepsStale && requestCoversStale:
		m.conclude(blame(s, raft.RuleTruncatesConflicts, "did not replace its conflicting entry at index %d.", stale))
	case foreign <= log.lastIndex():
		m.conclude(blameCause(s, StoresAtIndex, "stored an entry at index %d that the leader does not have at that index.", foreign))
	case isLost:
		m.conclude(blame(s, raft.RuleKeepsMatchingEntries, "removed the entries after index %d, although they did not conflict with the request.", common))
	case common < before.lastIndex() && stale > common+1 && keepsStale:
		m.conclude(blame(s, raft.RuleTruncatesTail, "replaced its conflicting entry at index %d, but kept the stale entries from index %d on.", common+1, stale))
	}
	return true
}

// acknowledged returns the last index of the AppendEntries request that s delivers, and whether the node's reply
// confirms all of it.
func (s *step) acknowledged() (end uint64, ok bool) {
	v := s.received()
	end = valueOf(v.PrevLogIndex) + uint64(len(v.Entries))
	ok, _ = s.answer()
	return end, ok && v.PrevLogIndex != nil && !slices.ContainsFunc(s.after.Messages, func(reply nodeproto.Message) bool {
		return view(&reply).MatchIndex != nil && *reply.View.MatchIndex < end
	})
}

// isSnapshotIndex reports whether any node was asked to take a snapshot through index.
func (h *history) isSnapshotIndex(index uint64) bool {
	return slices.ContainsFunc(h.steps, func(s step) bool { return s.Do == doSnapshot && uint64(s.action.UpTo) == index })
}

// checkHiddenLog compares the model with what a node reveals about its log when it accepts a command, applies one or requests votes.
func (m *logModel) checkHiddenLog(s *step, before fullLog) {
	compare := func(index, lastTerm uint64) {
		if index < before.lastIndex() {
			m.conclude(m.removed[s.node])
		} else if index > before.lastIndex() || lastTerm != before.lastTerm() {
			m.conclude(m.kept[s.node])
		}
	}
	if at := s.after.Accepted; at != nil {
		compare(at.Index-1, before.lastTerm())
	}
	for _, a := range s.after.Applied {
		// An earlier leader's command at this index shows that the node did not replace that entry.
		if log := m.logs[s.node]; m.kept[s.node].step > 0 && a.Index <= log.lastIndex() && !log.hasCommand(a.Index, a.Command) {
			for term, earlier := range m.leaderLogs {
				if term < log.termAt(a.Index) && earlier.hasCommand(a.Index, a.Command) && !log.shares(earlier, a.Index) {
					m.conclude(m.kept[s.node])
				}
			}
		}
	}
	for i := range s.after.Messages {
		v := view(&s.after.Messages[i])
		describesLog := v.Type == "RequestVote" && v.LastLogIndex != nil && valueOf(v.LastLogTerm) != termOf(s.after)
		if describesLog && len(before) > 0 {
			compare(*v.LastLogIndex, cmp.Or(valueOf(v.LastLogTerm), before.lastTerm()))
			m.removed[s.node] = diagnosis{} // The node still has its whole log, or the analysis has ended.
		}
	}
}

// checkRequests checks that the AppendEntries requests in s come from the leader of their term and carry its entries.
func (m *logModel) checkRequests(s *step) {
	for i := range s.after.Messages {
		v := view(&s.after.Messages[i])
		hasIndex := v.PrevLogIndex != nil || v.LeaderCommit != nil
		if v.Type != "AppendEntries" || v.Term == nil || !hasIndex {
			continue
		}
		hasNoLeader := m.leaders[*v.Term] == raft.None && *v.Term == termOf(s.after)
		if s.after.State.Role == "" || hasNoLeader && m.mayLead(s) {
			m.leaders[*v.Term], m.leaderLogs[*v.Term] = s.node, m.logs[s.node]
		} else if m.leaders[*v.Term] != s.node {
			m.conclude(blameCause(s, OnlyLeaderReplicates, "sent AppendEntries for term %d, although it is not the leader of that term.", *v.Term))
		}
		for j, e := range v.Entries {
			switch index := valueOf(v.PrevLogIndex) + uint64(j) + 1; {
			case v.PrevLogIndex == nil || m.leaderLogs[*v.Term].has(index, e):
			case m.isHidden[s.node]:
				m.conclude(cmp.Or(m.kept[s.node], m.removed[s.node]))
			default:
				m.missent[s.ID] = cmp.Or(m.missent[s.ID],
					blameCause(s, SendsOwnLog, "sent an entry for index %d that it did not have at that index as the leader of term %d.", index, *v.Term))
			}
		}
	}
}

// replicas returns the nodes that have the same entry at index as log.
func (m *logModel) replicas(log fullLog, index uint64) (nodes raft.NodeSet) {
	for _, id := range m.nodes.IDs() {
		if m.logs[id].shares(log, index) {
			nodes = nodes.With(id)
		}
	}
	return nodes
}

// committedIn returns the highest index that the node applies, announces as committed or shows as committed in s. applied is
// the highest index of a command that it applies.
func (m *logModel) committedIn(s *step) (index, applied uint64) {
	for _, a := range s.after.Applied {
		if a.Snapshot == nil {
			applied = max(applied, a.Index)
		}
	}
	for i := range s.after.Messages {
		index = max(index, valueOf(view(&s.after.Messages[i]).LeaderCommit))
	}
	if !m.isHidden[s.node] {
		index = max(index, min(valueOf(visibleState(s.after).CommitIndex), m.logs[s.node].lastIndex()))
	}
	return max(index, applied), applied
}

// checkCommit checks the entries that a node treats as committed in s.
func (m *logModel) checkCommit(s *step) {
	index, applied := m.committedIn(s)
	log, commit := m.logs[s.node], visibleState(s.after).CommitIndex
	wrong, replicas := log.commonPrefix(m.committed)+1, m.replicas(log, index)
	contradictsCommitted := wrong <= m.committed.lastIndex()
	switch leads := isLeader(s.after) || s.wasLeaderOfTerm(); {
	case index > log.lastIndex():
		m.conclude(m.kept[s.node])
	case index < wrong:
	case commit != nil && *commit+m.shift < applied:
		m.conclude(blame(s, raft.RuleAppliesCommittedOnly, "applied index %d although its commit index was %d.", applied, *commit+m.shift))
	case !leads && (contradictsCommitted || !m.isMajority(s, replicas)):
		m.conclude(m.blameFollowerCommit(s, index))
	case leads && !m.isMajority(s, replicas):
		m.conclude(cmp.Or(m.traceMatchIndex(s, index), blame(s, raft.RuleCommitNeedsMajority,
			"committed index %d, which only %d of %d nodes stored.", index, replicas.Len(), m.nodes.Len())))
	default:
		term := termOf(s.after)
		own := uint64(slices.IndexFunc(log, func(e nodeproto.Entry) bool { return e.Term == term }) + 1)
		hasReplicatedOwnEntry := own > 0 && m.isMajority(s, m.replicas(log, max(own, index)))
		if leads && !hasReplicatedOwnEntry {
			m.conclude(blame(s, raft.RuleCommitsOwnTermOnly,
				"committed an entry of term %d by counting replicas, although it was in term %d.", log.termAt(index), term))
		}
		m.committed = slices.Clip(log[:index])
	}
}

// blameFollowerCommit explains why a follower treats index as committed in s, although its entry at that index is not.
func (m *logModel) blameFollowerCommit(s *step, index uint64) diagnosis {
	w := cmp.Or(m.latest(s, func(e *step) bool { return e.received().Type == "AppendEntries" }), s)
	log, leader := m.logs[s.node], m.leaderLogs[m.termOfExchange(w)]
	if w.Do != doDeliver || log.shares(leader, index) {
		return blame(s, raft.RuleAppliesCommittedOnly, "treated index %d as committed, although no leader had committed it.", index)
	}
	if w.received().PrevLogIndex == nil { // The follower cannot check such a heartbeat, so the leader limits it to matchIndex.
		if counted := m.countedSince(m.sender(w), s.node, index); counted != nil {
			return m.blameMatchIndex(counted, s.node, index)
		}
	}
	return cmp.Or(m.unchecked[w.ID], m.kept[s.node], blame(w, raft.RuleClampsCommit,
		"treated its own entry at index %d as committed, although the leader does not have that entry.", log.commonPrefix(leader)+1))
}

// isAckFrom reports whether s delivers a successful reply to AppendEntries from follower.
func (s *step) isAckFrom(follower raft.NodeID) bool {
	v := s.received()
	return s.Message.From == follower && v.Type == "AppendEntriesReply" && valueOf(v.OK)
}

// traceMatchIndex looks for the step that made the leader in s count a follower that does not store index.
func (m *logModel) traceMatchIndex(s *step, index uint64) diagnosis {
	term := termOf(s.after)
	for _, follower := range m.nodes.IDs() {
		var w *step
		switch _, isVisible := progressOf(s.after, follower); {
		case m.logs[follower].shares(m.logs[s.node], index):
		case !isVisible && s.received().Type == "InstallSnapshotReply": // This reply, not an earlier one, led to the commit.
		case !isVisible || index <= m.shift:
			w = m.latest(s, func(e *step) bool { return termOf(e.before) == term && e.isAckFrom(follower) })
		default:
			w = m.countedSince(s, follower, index)
		}
		if w != nil {
			return m.blameMatchIndex(w, follower, index)
		}
	}
	return diagnosis{}
}

// countedSince returns the step since which the leader in s has had a matchIndex of at least index for follower, or nil.
func (h *history) countedSince(s *step, follower raft.NodeID, index uint64) *step {
	counts := func(reply *nodeproto.Reply) bool {
		p, ok := progressOf(reply, follower)
		return ok && termOf(reply) == termOf(s.after) && p.MatchIndex+h.shift >= index
	}
	if !counts(s.after) {
		return nil
	}
	return h.writer(s, counts)
}

// blameMatchIndex explains why the leader wrongly counted follower as a replica of index from step s on.
func (m *logModel) blameMatchIndex(s *step, follower raft.NodeID, index uint64) (d diagnosis) {
	v, sender := s.received(), m.sender(s)
	switch p, _ := progressOf(s.after, follower); {
	case s.hasWon():
		return blameCause(s, ResetsMatchIndex,
			"started its term with matchIndex %d for %s, and later counted %[2]s as a replica of index %d.", p.MatchIndex+m.shift, follower, index)
	case m.isStaleReply(s):
		d = blame(s, raft.RuleCountsCurrentAcksOnly, "counted a reply from term %d in term %d.", m.termOfExchange(s), termOf(s.before))
	case !s.isAckFrom(follower):
		d = blame(s, raft.RuleMatchIndexFromRequest, "counted %s as a replica of index %d without an acknowledgment of that entry.", follower, index)
	default:
		end, ok := sender.acknowledged()
		confirmsIndex := ok && end >= index
		if confirmsIndex || valueOf(v.MatchIndex) >= index {
			return cmp.Or(m.unchecked[sender.ID], blame(sender, raft.RuleReportsMatchedOnly,
				"acknowledged index %d, although it did not have the leader's entry there.", index))
		}
		rule := raft.RuleMatchIndexFromRequest
		if m.logs[follower].lastIndex() >= index {
			rule = raft.RuleReportsMatchedOnly
		}
		d = blame(s, rule, "counted %s as a replica of index %d, which the acknowledged request did not carry.", follower, index)
	}
	return d.withSender(sender)
}
