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

// logModel follows the log of each node through a run, in order to find the first step that endangers an
// entry. It reads a log from the node's state if it can. Otherwise it computes the log that Figure 2
// prescribes for the node's messages.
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
	// missent holds the steps in which a leader sent entries at other positions than they have in its log. That is a
	// mistake only if a follower stores them there, because an entry may carry its own index.
	missent map[int]diagnosis

	mistake diagnosis
	isDone  bool // isDone is true once there is a mistake, or the model no longer describes the nodes.
}

// findLogMistake returns the first step that breaks a rule of §5.3, §5.4 or §7, if there is one.
func (h *history) findLogMistake() diagnosis {
	m := &logModel{
		history:    h,
		logsAfter:  map[int]fullLog{},
		leaderLogs: map[uint64]fullLog{},
		leaders:    map[uint64]raft.NodeID{},
		unchecked:  map[int]diagnosis{},
		missent:    map[int]diagnosis{},
	}

	for s := range h.inputs {
		if !s.hasPredictableLog() {
			break
		}
		m.update(s)
		if m.isDone {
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

// conclude ends the analysis with d, which may be empty. Only the first call has an effect.
func (m *logModel) conclude(d diagnosis) {
	if !m.isDone {
		m.mistake, m.isDone = d, true
	}
}

// giveUp ends the analysis without a diagnosis, unless it has already ended.
func (m *logModel) giveUp() { m.conclude(diagnosis{}) }

// update advances the model by the step s, and checks the node's behavior against it. The first check that finds a
// mistake decides, so their order matters.
func (m *logModel) update(s *step) {
	id := s.node
	before := m.logs[id]
	m.applyInput(s)
	m.addOwnEntries(s)

	isReadable := m.readLog(s, before)
	m.isHidden[id] = !isReadable
	if isReadable {
		// The real log has been checked, which settles the tentative diagnoses.
		m.removed[id] = diagnosis{}
		m.kept[id] = diagnosis{}
	} else {
		if s.isRequest() && s.received().Type == "" {
			m.giveUp() // A request of an unknown type may have changed the log.
		}
		m.checkHiddenLog(s, before)
	}

	m.logsAfter[s.ID] = m.logs[id]
	if isLeader(s.after) {
		m.recordLeader(id, termOf(s.after))
	}

	m.checkRequests(s)
	m.checkCommit(s)
}

// recordLeader records that the node id leads term with its current log.
func (m *logModel) recordLeader(id raft.NodeID, term uint64) {
	m.leaders[term] = id
	m.leaderLogs[term] = m.logs[id]
}

// applyInput passes the restart or the request in s, if any, to the model.
func (m *logModel) applyInput(s *step) {
	id := s.node
	if s.Do == doRestart {
		if termOf(s.after) < termOf(s.before) {
			m.lostTerm[id] = s
		}
		if len(m.logs[id]) > 0 {
			// These diagnoses are tentative. They count only if the log turns out to differ from the model's.
			m.removed[id] = blame(s, raft.RulePersistsLog, "did not recover its whole log after the crash.")
			m.kept[id] = blame(s, raft.RulePersistsLog, "recovered an outdated log after the crash.")
		}
		return
	}

	switch request := s.received(); request.Type {
	case "RequestVote":
		m.checkVote(s, request)
	case "AppendEntries":
		m.appendEntries(s, request)
	case "InstallSnapshot":
		if m.termOfExchange(s) >= termOf(s.before) {
			m.installSnapshot(s, valueOf(request.LastLogIndex))
		}
	}
}

// checkVote ends the analysis if s grants a vote to a candidate whose log is not up-to-date (§5.4.1). It compares the
// logs themselves rather than the fields of the request, whose conventions vary.
func (m *logModel) checkVote(s *step, request *nodeproto.View) {
	sender := m.sender(s)
	voterLog := m.logs[s.node]
	candidateLog := m.logsAfter[sender.ID]
	granted, _ := s.answer()
	if !granted || candidateLog.isUpToDate(voterLog) {
		return
	}

	// The candidate is at fault if it has overstated its log.
	claimedTerm := valueOf(request.LastLogTerm) // This is 0 if the view omits the term.
	switch {
	case len(candidateLog) > 0 && claimedTerm > candidateLog.lastTerm():
		falseClaim := blame(sender, raft.RuleSendsLastEntryTerm,
			"claimed that its log ends in term %d, but it ends in term %d.", claimedTerm, candidateLog.lastTerm())
		m.conclude(cmp.Or(m.kept[sender.node], falseClaim)) // Wrongly kept entries could make the claim true.
	case len(candidateLog) == 0 && claimedTerm > 0 && claimedTerm >= voterLog.lastTerm():
		m.conclude(blame(sender, raft.RuleSendsLastEntryTerm, "claimed that its log ends in term %d, but it is empty.",
			claimedTerm))
	default:
		m.conclude(m.blameVoter(s, sender.node, candidateLog))
	}
}

// blameVoter explains why the node in s voted for candidate, although candidateLog is behind the node's log
// in the model. It prefers an earlier step that may have removed the node's entries, and returns the zero
// value if it cannot tell.
func (m *logModel) blameVoter(s *step, candidate raft.NodeID, candidateLog fullLog) diagnosis {
	if m.isHidden[s.node] {
		// A node may have lost entries when it won an election. Accepting a command would have revealed that.
		last := m.latest(s, func(e *step) bool { return e.hasWon() || e.after.Accepted != nil })
		isUnrevealedSinceVictory := last != nil && last.Do == doDeliver
		if isUnrevealedSinceVictory {
			return diagnosis{}
		}
	}

	voterLog := m.logs[s.node]
	if len(candidateLog) < len(voterLog) {
		ignoresLogs := blame(s, raft.RuleVoteComparesLogs, "voted for %s, whose log is behind its own.", candidate)
		return cmp.Or(m.removed[s.node], ignoresLogs)
	}

	if m.kept[s.node].blamesStep() {
		return diagnosis{} // Either the voter has kept an outdated entry, or it ignores the terms.
	}
	ignoresTerms := blame(s, raft.RuleVoteComparesTerms,
		"voted for %s, whose log ends in term %d, although its own log ends in term %d.",
		candidate, candidateLog.lastTerm(), voterLog.lastTerm())
	return cmp.Or(m.removed[s.node], ignoresTerms)
}

// appendEntries changes the model's log as Figure 2 prescribes for a request that the node has accepted.
func (m *logModel) appendEntries(s *step, request *nodeproto.View) {
	accepted, answered := s.answer()
	_, isMissent := m.missent[m.sender(s).ID]
	hasEntries := len(request.Entries) > 0

	// To predict the effect of a request, the model needs the node's answer and the true position of the entries.
	isEffectUnknown := !answered || request.PrevLogIndex == nil || isMissent
	isLogUnreadable := m.isMisread || visibleState(s.after).Log == nil
	if hasEntries && isEffectUnknown && isLogUnreadable {
		m.giveUp() // The model can neither predict the log nor read it.
	}
	if !accepted || isEffectUnknown {
		return
	}

	term := m.termOfExchange(s)
	if term < termOf(s.before) && !isLogUnreadable && s.onlyReportsTerm() {
		return // The sender steps down when it sees the reply's term, so the claim of success does no harm.
	}
	m.checkAcceptedTerm(s, term)

	// This is the consistency check that the node should have made (§5.3).
	leaderLog := m.leaderLogs[term]
	if m.logs[s.node].shares(leaderLog, *request.PrevLogIndex) {
		m.storeEntries(s, request)
		return
	}

	// Accepting a mere heartbeat is a mistake only if a node later relies on the match.
	mismatch := m.blameAcceptedMismatch(s, leaderLog)
	m.unchecked[s.ID] = mismatch
	if hasEntries {
		m.conclude(mismatch)
	}
}

// checkAcceptedTerm ends the analysis if the AppendEntries request that the node accepts in s is stale (§5.1), or if it
// has entries and would be stale had the node not lost its term in a restart. term is the request's term.
func (m *logModel) checkAcceptedTerm(s *step, term uint64) {
	if term < termOf(s.before) {
		m.conclude(blame(s, raft.RuleRejectsStaleLeaders,
			"accepted AppendEntries from term %d, although it was in term %d.", term, termOf(s.before)))
		return
	}

	restart := m.lostTerm[s.node]
	if restart != nil && term < termOf(restart.before) && len(s.received().Entries) > 0 {
		m.conclude(blame(restart, raft.RulePersistsTerm, "restarted in term %d, although it had reached term %d.",
			termOf(restart.after), termOf(restart.before)))
	}
}

// blameAcceptedMismatch explains why the node accepts AppendEntries in s, although its log differs from leaderLog at
// prevLogIndex. It returns the zero value if leaderLog does not reach that index.
func (m *logModel) blameAcceptedMismatch(s *step, leaderLog fullLog) diagnosis {
	prev := s.prevLogIndex()
	if prev > leaderLog.lastIndex() {
		return diagnosis{}
	}

	// If the follower has the entry that the request asks for, the request itself is wrong.
	log := m.logs[s.node]
	claimedTerm := s.received().PrevLogTerm
	if claimedTerm != nil && prev <= log.lastIndex() && *claimedTerm == log.termAt(prev) {
		return blameCause(m.sender(s), SendsOwnLog, "sent prevLogTerm %d, although its entry at index %d has term %d.",
			*claimedTerm, prev, leaderLog.termAt(prev))
	}

	skippedCheck := blame(s, raft.RuleChecksPrevLog,
		"accepted AppendEntries, although it has no entry of term %d at index %d.", leaderLog.termAt(prev), prev)
	return cmp.Or(m.kept[s.node], skippedCheck)
}

// storeEntries merges the entries of a request into the model's log, which must match at prevLogIndex (§5.3). It
// records tentative diagnoses, which count only if the node turns out to have kept or removed too much.
func (m *logModel) storeEntries(s *step, request *nodeproto.View) {
	log := m.logs[s.node]
	for i, entry := range request.Entries {
		index := *request.PrevLogIndex + uint64(i) + 1
		if log.has(index, entry) {
			continue
		}
		if index <= log.lastIndex() {
			m.kept[s.node] = blame(s, raft.RuleTruncatesConflicts,
				"did not remove its conflicting entry at index %d and the entries after it.", index)
		}
		// The logs of earlier steps share this array, so append must copy it.
		log = append(slices.Clip(log[:index-1]), request.Entries[i:]...)
		break
	}
	m.logs[s.node] = log

	if end := endOfRequest(request); end < log.lastIndex() {
		m.removed[s.node] = blame(s, raft.RuleKeepsMatchingEntries,
			"removed the entries after index %d, although they did not conflict with the request.", end)
	}
}

// endOfRequest returns the last index that an AppendEntries request covers. A missing prevLogIndex counts as 0.
func endOfRequest(v *nodeproto.View) uint64 { return valueOf(v.PrevLogIndex) + uint64(len(v.Entries)) }

// installSnapshot changes the model's log as Figure 13 prescribes for a snapshot through index.
func (m *logModel) installSnapshot(s *step, index uint64) {
	log := m.logs[s.node]
	switch {
	case index > m.committed.lastIndex():
		m.giveUp() // The model does not know the entries in the snapshot.
	case !log.shares(m.committed, index):
		m.logs[s.node] = slices.Clip(m.committed[:index])
	case index < log.lastIndex():
		// The node must keep the later entries. This diagnosis counts only if it turns out to lack them.
		m.removed[s.node] = blame(s, raft.RuleSnapshotKeepsSuffix,
			"removed the entries that follow the snapshot through index %d.", index)
	}
}

// addOwnEntries adds the entries that a leader creates in s to the model's log.
func (m *logModel) addOwnEntries(s *step) {
	log := m.logs[s.node] // The logs of earlier steps share this array, so it is clipped before each append.
	term := termOf(s.after)
	if s.after.Accepted != nil {
		log = append(slices.Clip(log), nodeproto.Entry{Term: term, Command: s.request.Command})
		m.checkIndexIsNew(s)
	}

	// Only a request reveals a no-op, by ending one entry beyond the known log.
	for i := range s.after.Messages {
		request := view(&s.after.Messages[i])
		if len(request.Entries) == 0 || request.PrevLogIndex == nil {
			continue
		}
		last := request.Entries[len(request.Entries)-1]
		isOwnNoOp := isLeader(s.after) && last.Term == term && last.Command == ""
		if isOwnNoOp && endOfRequest(request) == log.lastIndex()+1 {
			log = append(slices.Clip(log), last)
		}
	}
	m.logs[s.node] = log
}

// checkIndexIsNew ends the analysis if the command that the node accepts in s has the index and term of an earlier one.
func (m *logModel) checkIndexIsNew(s *step) {
	position := *s.after.Accepted
	usesSamePosition := func(e *step) bool { return e != s && e.after.Accepted != nil && *e.after.Accepted == position }
	if m.latest(s, usesSamePosition) != nil {
		m.conclude(blameCause(s, ReturnsNewIndex,
			"returned index %d for this command, as it had for another one in this term.", position.Index))
	}
}

// readLog replaces the model's log with the one that the node shows after s, and checks the change from the log before
// s. It returns false if the node shows no log, or one that the host has probably misread.
func (m *logModel) readLog(s *step, before fullLog) bool {
	visible := visibleState(s.after).Log
	isBusy := s.after.State.Term == nil // The node may be in the middle of a handler.
	if visible == nil || m.isMisread || isBusy {
		return false
	}

	expected := m.logs[s.node]
	log, ok := m.expandSnapshot(visible, expected)
	if !ok {
		return false
	}
	isAsExpected := len(log) == len(expected) && log.commonPrefix(expected) == log.lastIndex()
	if isAsExpected {
		return true
	}

	// The difference can be blamed on s only if the log was readable before s, and its indexes are reliable.
	mayHaveShiftedBase := m.shift > 0 && visible.Snapshot.Index > 0 && !s.hasWon()
	if m.isHidden[s.node] || mayHaveShiftedBase {
		return false
	}

	isPlausible := m.checkLogChange(s, before, log)
	if isPlausible {
		m.logs[s.node] = log
	}
	return isPlausible
}

// expandSnapshot returns the visible log with its snapshot replaced by entries. It takes them from the committed
// entries, or else from expected. ok is false if neither reaches the end of the snapshot.
func (m *logModel) expandSnapshot(visible *nodeproto.Log, expected fullLog) (log fullLog, ok bool) {
	base := visible.Snapshot.Index
	for _, known := range []fullLog{m.committed, expected} {
		if base <= known.lastIndex() {
			return slices.Concat(known[:base], visible.Entries), true
		}
	}
	return nil, false
}

// firstForeignIndex returns the first index from start on at which the node's log after s has a new entry that did not
// come from the leader. It returns the index after the end of log if there is none.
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

// logChange describes how a step has changed a node's log.
type logChange struct {
	oldBase, base uint64 // oldBase and base are the indexes of the node's snapshot before and after the step.
	common        uint64 // common is the last index up to which the log is unchanged.
	stale         uint64 // stale is the first index at which the leader has another entry, or none.
	foreign       uint64 // foreign is the result of [logModel.firstForeignIndex].

	removesEntries    bool // removesEntries is true if the old log went on after common.
	addsEntries       bool // addsEntries is true if the new log goes on after common.
	losesLeadersEntry bool // losesLeadersEntry is true if the leader has the first entry that was removed.
	keepsStale        bool // keepsStale is true if the node still has its old entry at stale.
	addsForeign       bool // addsForeign is true if the node has an entry at foreign.
}

// compareLogs compares the node's logs before and after s with each other, and with the log of its leader.
func (m *logModel) compareLogs(s *step, before, after fullLog) logChange {
	leaderLog := m.leaderLogs[termOf(s.after)]
	common := before.commonPrefix(after)
	stale := after.commonPrefix(leaderLog) + 1 // This is the first index at which the new log is not the leader's.
	foreign := m.firstForeignIndex(s, before, after, common+1)

	return logChange{
		oldBase: valueOf(visibleState(s.before).Log).Snapshot.Index,
		base:    visibleState(s.after).Log.Snapshot.Index,
		common:  common,
		stale:   stale,
		foreign: foreign,

		removesEntries:    common < before.lastIndex(),
		addsEntries:       common < after.lastIndex(),
		losesLeadersEntry: before.shares(leaderLog, common+1),
		keepsStale:        after.shares(before, stale),
		addsForeign:       foreign <= after.lastIndex(),
	}
}

// checkLogChange looks for the mistake in a step s that changes the node's log from before to log, which is not the log
// that Figure 2 prescribes. It returns false if the host has probably misread log.
func (m *logModel) checkLogChange(s *step, before, log fullLog) bool {
	change := m.compareLogs(s, before, log)
	if s.Do == doRestart {
		m.checkRecoveredLog(s, before, change)
		return true
	}
	if m.misreadsSnapshotIndex(s, change) {
		return false
	}

	hasNewSnapshot := change.base > change.oldBase
	matchedSnapshot := change.common >= change.base
	switch {
	case hasNewSnapshot && matchedSnapshot && change.losesLeadersEntry:
		m.conclude(blame(s, raft.RuleSnapshotKeepsSuffix,
			"removed the entries after index %d, although its log matched the snapshot through index %d.",
			change.common, change.base))

	case hasNewSnapshot && !matchedSnapshot && change.keepsStale:
		m.conclude(blame(s, raft.RuleSnapshotDiscardsLog,
			"kept the entries after index %d, although its log conflicted with the snapshot.", change.base))

	case s.hasWon() && change.removesEntries:
		m.conclude(blame(s, raft.RuleLeaderAppendOnly,
			"removed the entries after index %d from its log when it became leader.", change.common))

	case s.received().Type == "AppendEntries":
		m.checkStoredEntries(s, change)

	case change.losesLeadersEntry || change.addsForeign:
		return false // No known mistake explains such a change in this kind of step.
	}
	return true
}

// misreadsSnapshotIndex reports whether the host has probably read a wrong index for the node's snapshot after s.
func (m *logModel) misreadsSnapshotIndex(s *step, change logChange) bool {
	if change.base != change.oldBase {
		return !m.isSnapshotIndex(change.base)
	}

	// If entries vanish with a snapshot, the node has probably compacted its log, and the host
	// has missed the new index.
	involvesSnapshot := s.received().Type == "InstallSnapshot" || s.Do == doSnapshot
	return involvesSnapshot && change.removesEntries
}

// checkRecoveredLog looks for the mistake in the restart s, which has made the given change to the log before.
func (m *logModel) checkRecoveredLog(s *step, before fullLog, change logChange) {
	if change.base != change.oldBase {
		m.conclude(blameCause(s, PersistsSnapshot,
			"restarted with a log that starts at index %d, although it started at index %d before the crash.",
			change.base+1, change.oldBase+1))
		return
	}
	if change.addsEntries {
		m.conclude(m.kept[s.node]) // The node has recovered an outdated log.
		return
	}

	// A node may lose an entry that it has told no other node about.
	otherReplicas := m.replicas(before, change.common+1).Without(s.node)
	if otherReplicas != 0 {
		m.conclude(blame(s, raft.RulePersistsLog,
			"restarted without the entries after index %d, which it had before the crash.", change.common))
	}
}

// checkStoredEntries looks for the mistake behind a change that the node makes to its log for the AppendEntries request
// in s. There may be none, because a node may remove the entries that its leader does not have.
func (m *logModel) checkStoredEntries(s *step, change logChange) {
	sendersMistake := m.missent[m.sender(s).ID]
	end, isAccepted := s.acknowledged()
	acknowledgesStale := isAccepted && s.prevLogIndex() < change.stale && change.stale <= end
	firstChanged := change.common + 1
	repairsConflict := change.removesEntries && change.stale > firstChanged

	switch {
	case change.addsForeign && sendersMistake.blamesStep():
		m.conclude(sendersMistake)

	case change.keepsStale && acknowledgesStale:
		m.conclude(blame(s, raft.RuleTruncatesConflicts, "did not replace its conflicting entry at index %d.",
			change.stale))

	case change.addsForeign:
		m.conclude(blameCause(s, StoresAtIndex,
			"stored an entry at index %d that the leader does not have at that index.", change.foreign))

	case change.losesLeadersEntry:
		m.conclude(blame(s, raft.RuleKeepsMatchingEntries,
			"removed the entries after index %d, although they did not conflict with the request.", change.common))

	case change.keepsStale && repairsConflict:
		m.conclude(blame(s, raft.RuleTruncatesTail,
			"replaced its conflicting entry at index %d, but kept the stale entries from index %d on.",
			firstChanged, change.stale))
	}
}

// acknowledged returns the last index of the AppendEntries request that s delivers, and whether the node's reply
// confirms all of it.
func (s *step) acknowledged() (end uint64, ok bool) {
	request := s.received()
	end = endOfRequest(request)
	accepted, _ := s.answer()
	if !accepted || request.PrevLogIndex == nil {
		return end, false
	}

	confirmsLess := func(reply nodeproto.Message) bool {
		match := view(&reply).MatchIndex
		return match != nil && *match < end
	}
	return end, !slices.ContainsFunc(s.after.Messages, confirmsLess)
}

// isSnapshotIndex reports whether any node was asked to take a snapshot through index.
func (h *history) isSnapshotIndex(index uint64) bool {
	isSnapshotThere := func(s step) bool { return s.Do == doSnapshot && uint64(s.action.UpTo) == index }
	return slices.ContainsFunc(h.steps, isSnapshotThere)
}

// checkHiddenLog compares the model with what a node reveals about its log when it accepts a command,
// applies one or requests votes. before is the model's log before s. A difference confirms the tentative
// diagnosis in m.removed or m.kept.
func (m *logModel) checkHiddenLog(s *step, before fullLog) {
	// A new command follows the old end of the log.
	if accepted := s.after.Accepted; accepted != nil {
		m.checkEndOfLog(s.node, before, accepted.Index-1, before.lastTerm())
	}

	// A node that applies a command that should have been overwritten has kept a stale entry.
	for _, applied := range s.after.Applied {
		if m.kept[s.node].blamesStep() && m.isReplacedCommand(m.logs[s.node], applied) {
			m.conclude(m.kept[s.node])
		}
	}

	for i := range s.after.Messages {
		v := view(&s.after.Messages[i])
		lastTerm := valueOf(v.LastLogTerm)
		// A candidate has no entry of its new term, so a request that names that term does not describe its log.
		describesLog := v.Type == "RequestVote" && v.LastLogIndex != nil && lastTerm != termOf(s.after)
		if describesLog && len(before) > 0 {
			m.checkEndOfLog(s.node, before, *v.LastLogIndex, cmp.Or(lastTerm, before.lastTerm()))
			m.removed[s.node] = diagnosis{} // The node still has its whole log, or the analysis has ended.
		}
	}
}

// checkEndOfLog ends the analysis if the last entry that a node has revealed is not the last one of expected. A shorter
// log confirms the tentative diagnosis in m.removed, and any other difference confirms the one in m.kept.
func (m *logModel) checkEndOfLog(id raft.NodeID, expected fullLog, lastIndex, lastTerm uint64) {
	if lastIndex < expected.lastIndex() {
		m.conclude(m.removed[id])
	} else if lastIndex > expected.lastIndex() || lastTerm != expected.lastTerm() {
		m.conclude(m.kept[id])
	}
}

// isReplacedCommand reports whether applied is an earlier leader's command, in whose place log has a later entry.
func (m *logModel) isReplacedCommand(log fullLog, applied nodeproto.Applied) bool {
	index := applied.Index
	if index > log.lastIndex() || log.hasCommand(index, applied.Command) {
		return false
	}

	for term, leaderLog := range m.leaderLogs {
		isEarlierLeader := term < log.termAt(index)
		if isEarlierLeader && leaderLog.hasCommand(index, applied.Command) && !log.shares(leaderLog, index) {
			return true
		}
	}
	return false
}

// checkRequests checks that the AppendEntries requests in s come from the leader of their term and carry its entries.
func (m *logModel) checkRequests(s *step) {
	for i := range s.after.Messages {
		request := view(&s.after.Messages[i])
		hasIndex := request.PrevLogIndex != nil || request.LeaderCommit != nil
		if request.Type != "AppendEntries" || request.Term == nil || !hasIndex {
			continue
		}

		// A leader may be too busy to report its role, or may hide that role until it has committed an entry.
		term := *request.Term
		isBusy := s.after.State.Role == ""
		hasNoKnownLeader := m.leaders[term] == raft.None && term == termOf(s.after)
		if isBusy || (hasNoKnownLeader && m.mayLead(s)) {
			m.recordLeader(s.node, term)
		}
		if m.leaders[term] != s.node {
			m.conclude(blameCause(s, OnlyLeaderReplicates,
				"sent AppendEntries for term %d, although it is not the leader of that term.", term))
		}

		if request.PrevLogIndex != nil {
			m.checkSentEntries(s, request)
		}
	}
}

// checkSentEntries compares the entries of a request that s sends with the log of the leader of its term. The request
// must show its term and its prevLogIndex.
func (m *logModel) checkSentEntries(s *step, request *nodeproto.View) {
	term := *request.Term
	for i, entry := range request.Entries {
		index := *request.PrevLogIndex + uint64(i) + 1
		if m.leaderLogs[term].has(index, entry) {
			continue
		}

		if m.isHidden[s.node] {
			// The request reveals that the hidden log differs from the model's.
			m.conclude(cmp.Or(m.kept[s.node], m.removed[s.node]))
		} else if _, isRecorded := m.missent[s.ID]; !isRecorded {
			m.missent[s.ID] = blameCause(s, SendsOwnLog,
				"sent an entry for index %d that it did not have at that index as the leader of term %d.", index, term)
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

// committedIn returns the highest index that the node applies, announces as committed or shows as committed in s.
// applied is the highest index of a command that it applies.
func (m *logModel) committedIn(s *step) (index, applied uint64) {
	for _, a := range s.after.Applied {
		if a.Snapshot == nil {
			applied = max(applied, a.Index)
		}
	}

	for i := range s.after.Messages {
		announced := valueOf(view(&s.after.Messages[i]).LeaderCommit)
		index = max(index, announced)
	}

	if !m.isHidden[s.node] {
		commitIndex := valueOf(visibleState(s.after).CommitIndex)
		withinLog := min(commitIndex, m.logs[s.node].lastIndex())
		index = max(index, withinLog)
	}
	return max(index, applied), applied
}

// checkCommit checks the entries that a node treats as committed in s.
func (m *logModel) checkCommit(s *step) {
	index, applied := m.committedIn(s)
	log := m.logs[s.node]
	if index > log.lastIndex() {
		m.conclude(m.kept[s.node]) // The node may have entries that the model's log lacks.
		return
	}
	agreed := log.commonPrefix(m.committed)
	if index <= agreed {
		return // These entries are already known to be committed.
	}

	// A node must not apply entries beyond its own commit index.
	if shown := visibleState(s.after).CommitIndex; shown != nil {
		commitIndex := *shown + m.shift
		if commitIndex < applied {
			m.conclude(blame(s, raft.RuleAppliesCommittedOnly, "applied index %d although its commit index was %d.",
				applied, commitIndex))
			return
		}
	}

	if isLeader(s.after) || s.wasLeaderOfTerm() {
		m.checkLeaderCommit(s, index)
		return
	}

	// A follower's entries must extend the committed ones, and a majority must store them.
	contradictsCommitted := agreed < m.committed.lastIndex()
	if contradictsCommitted || !m.isMajority(s, m.replicas(log, index)) {
		m.conclude(m.blameFollowerCommit(s, index))
		return
	}
	m.committed = slices.Clip(log[:index])
}

// checkLeaderCommit checks that the leader in s may commit index, and records the commit if a
// majority stores that entry.
func (m *logModel) checkLeaderCommit(s *step, index uint64) {
	log := m.logs[s.node]
	replicas := m.replicas(log, index)
	if !m.isMajority(s, replicas) {
		wrongMatchIndex := m.traceMatchIndex(s, index)
		wrongCount := blame(s, raft.RuleCommitNeedsMajority, "committed index %d, which only %d of %d nodes stored.",
			index, replicas.Len(), m.nodes.Len())
		m.conclude(cmp.Or(wrongMatchIndex, wrongCount))
		return
	}

	// A majority must also store an entry of the leader's own term (§5.4.2).
	term := termOf(s.after)
	isOwn := func(e nodeproto.Entry) bool { return e.Term == term }
	firstOwnIndex := uint64(slices.IndexFunc(log, isOwn) + 1) // This is 0 if there is no such entry.
	hasReplicatedOwnEntry := firstOwnIndex > 0 && m.isMajority(s, m.replicas(log, max(firstOwnIndex, index)))
	if !hasReplicatedOwnEntry {
		m.conclude(blame(s, raft.RuleCommitsOwnTermOnly,
			"committed an entry of term %d by counting replicas, although it was in term %d.", log.termAt(index), term))
	}
	m.committed = slices.Clip(log[:index])
}

// blameFollowerCommit explains why a follower treats index as committed in s, although its entry at that index is not.
func (m *logModel) blameFollowerCommit(s *step, index uint64) diagnosis {
	// A follower takes its commit index from AppendEntries.
	delivery := m.latest(s, func(e *step) bool { return e.received().Type == "AppendEntries" })
	if delivery == nil {
		delivery = s
	}

	log := m.logs[s.node]
	leaderLog := m.leaderLogs[m.termOfExchange(delivery)]
	if delivery.Do != doDeliver || log.shares(leaderLog, index) {
		return blame(s, raft.RuleAppliesCommittedOnly,
			"treated index %d as committed, although no leader had committed it.", index)
	}

	// The follower cannot check a heartbeat without prevLogIndex, so the leader limits its commit index to matchIndex.
	if delivery.received().PrevLogIndex == nil {
		if counted := m.countedSince(m.sender(delivery), s.node, index); counted != nil {
			return m.blameMatchIndex(counted, s.node, index)
		}
	}

	// A skipped consistency check or a kept conflict would be the earlier mistake.
	unclamped := blame(delivery, raft.RuleClampsCommit,
		"treated its own entry at index %d as committed, although the leader does not have that entry.",
		log.commonPrefix(leaderLog)+1)
	return cmp.Or(m.unchecked[delivery.ID], m.kept[s.node], unclamped)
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
		if m.logs[follower].shares(m.logs[s.node], index) {
			continue
		}
		_, showsMatchIndex := progressOf(s.after, follower)
		if !showsMatchIndex && s.received().Type == "InstallSnapshotReply" {
			continue // This reply, not an earlier one, led to the commit.
		}

		// If entries are numbered from 0, a matchIndex of 0 may also mean none. Without a usable matchIndex, the
		// follower's last acknowledgment is the best guess.
		var culprit *step
		if showsMatchIndex && index > m.shift {
			culprit = m.countedSince(s, follower, index)
		} else {
			culprit = m.latest(s, func(e *step) bool { return termOf(e.before) == term && e.isAckFrom(follower) })
		}
		if culprit != nil {
			return m.blameMatchIndex(culprit, follower, index)
		}
	}
	return diagnosis{}
}

// countedSince returns the step since which the leader in s has had a matchIndex of at least
// index for follower, or nil.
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
func (m *logModel) blameMatchIndex(s *step, follower raft.NodeID, index uint64) diagnosis {
	switch {
	case s.hasWon():
		progress, _ := progressOf(s.after, follower)
		return blameCause(s, ResetsMatchIndex,
			"started its term with matchIndex %d for %s, and later counted %[2]s as a replica of index %d.",
			progress.MatchIndex+m.shift, follower, index)

	case m.isStaleReply(s):
		d := blame(s, raft.RuleCountsCurrentAcksOnly, "counted a reply from term %d in term %d.",
			m.termOfExchange(s), termOf(s.before))
		return d.withSender(m.sender(s))

	case !s.isAckFrom(follower):
		d := blame(s, raft.RuleMatchIndexFromRequest,
			"counted %s as a replica of index %d without an acknowledgment of that entry.", follower, index)
		return d.withSender(m.sender(s))
	}
	return m.blameAcknowledgment(s, follower, index)
}

// blameAcknowledgment explains why the acknowledgment that s delivers made the leader count follower as a replica of
// index, which it is not.
func (m *logModel) blameAcknowledgment(s *step, follower raft.NodeID, index uint64) diagnosis {
	// The follower is at fault if it has confirmed the entry.
	sender := m.sender(s)
	end, isAccepted := sender.acknowledged()
	confirmsIndex := isAccepted && end >= index
	if confirmsIndex || valueOf(s.received().MatchIndex) >= index {
		falseAck := blame(sender, raft.RuleReportsMatchedOnly,
			"acknowledged index %d, although it did not have the leader's entry there.", index)
		return cmp.Or(m.unchecked[sender.ID], falseAck)
	}

	rule := raft.RuleMatchIndexFromRequest
	if m.logs[follower].lastIndex() >= index {
		rule = raft.RuleReportsMatchedOnly // The leader may have gone by the length of the follower's log.
	}
	d := blame(s, rule, "counted %s as a replica of index %d, which the acknowledged request did not carry.",
		follower, index)
	return d.withSender(sender)
}
