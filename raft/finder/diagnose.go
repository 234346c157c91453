package finder

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/external/protocol"
)

// diagnosis is the likely mistake behind a problem. It only explains a problem that the oracle has
// already found, so it may rely on the views of messages and on inferred state.
type diagnosis struct {
	step  int
	cause Cause
	text  string
}

// blame diagnoses that the node broke a rule in step s.
func blame(s *step, rule raft.RuleID, format string, args ...any) diagnosis {
	return blameCause(s, ruleCause(rule), format, args...)
}

// ruleCause returns the cause that stands for breaking a rule.
func ruleCause(rule raft.RuleID) Cause { return Cause(rule.String()) }

func blameCause(s *step, cause Cause, format string, args ...any) diagnosis {
	return diagnosis{s.ID, cause, s.node.String() + " " + fmt.Sprintf(format, args...)}
}

// relatedCauses lists groups of causes that are hard to tell apart. One bug can be diagnosed as
// several causes in a group.
var relatedCauses = [][]Cause{
	{ruleCause(raft.RuleVotesOncePerTerm), ruleCause(raft.RuleKeepsVoteOnStepDown)},
	{ruleCause(raft.RuleVotesOncePerTerm), ruleCause(raft.RulePersistsVote)},
	{ruleCause(raft.RuleVoteComparesLogs), ruleCause(raft.RuleVoteComparesTerms)},
	{ruleCause(raft.RuleElectionNeedsMajority), ruleCause(raft.RuleCountsCurrentVotesOnly), ruleCause(raft.RuleCountsVotersOnce)},
	{ruleCause(raft.RuleTruncatesConflicts), ruleCause(raft.RuleTruncatesTail)},
	{
		ruleCause(raft.RuleCommitNeedsMajority), ruleCause(raft.RuleAppliesCommittedOnly), ruleCause(raft.RuleMatchIndexFromRequest),
		ruleCause(raft.RuleReportsMatchedOnly), ruleCause(raft.RuleCountsCurrentAcksOnly), ruleCause(raft.RuleCommitsOwnTermOnly),
	},
	{ruleCause(raft.RuleIgnoresOldSnapshots), AppliesInOrder},
}

// diagnose returns the likely mistake in the steps that lead to p.
func diagnose(steps []step, nodes raft.NodeSet, p *problem) diagnosis {
	if p.stall != nil && p.stall.step > 0 {
		return p.stall.diagnosis
	}
	if d, ok := diagnoseExtension(steps, p); ok {
		return d
	}
	var last diagnosis // last blames the step that showed the problem.
	if !p.isLiveness() {
		last.step = p.step
	}
	switch election := findElectionMistake(steps, nodes); p.kind {
	case TwoLeaders, DoubleVote:
		return election
	case TermDecreased:
		if s := &steps[p.step-1]; s.Do == doRestart {
			return blame(s, raft.RulePersistsTerm, "did not recover its term after the crash.")
		}
	case StaleSnapshot:
		if d := findLogMistake(steps[:p.step-1], nodes); d.cause == ruleCause(raft.RuleAppliesCommittedOnly) {
			return d // The snapshot is current, and the state machine had run ahead.
		}
		return blame(&steps[p.step-1], raft.RuleIgnoresOldSnapshots, "passed an outdated snapshot to its state machine.")
	case ApplyOrder:
		return blameCause(&steps[p.step-1], AppliesInOrder, "did not continue with the index that follows the last one in its state machine.")
	case Panic:
		isCompacted := slices.ContainsFunc(steps, func(s step) bool { return s.Do == doSnapshot })
		if isCompacted && strings.Contains(p.fault.Message, "out of range") {
			return blameCause(&steps[p.step-1], SnapshotIndexing, "used an index outside its log, in a run in which a log was compacted.")
		}
	case DivergentApply, LostCommit, WrongIndex, NotLinearizable, NoCommit:
		if d := findLogMistake(steps, nodes); election.step == 0 || d.step > 0 && d.step < election.step {
			return d
		}
		return election
	case SlowProgress, NoLeader, WrongSnapshot, Deadlock, BusyLoop, WrongConfiguration, DisruptiveTransfer:
	}
	return last
}

// findElectionMistake returns the first step that breaks a rule of §5.2, if there is one.
func findElectionMistake(steps []step, nodes raft.NodeSet) diagnosis {
	type election struct {
		term      uint64
		candidate raft.NodeID  // candidate is the node that got the vote.
		voters    raft.NodeSet // voters holds the nodes whose votes have arrived.
		forgot    diagnosis    // forgot is the step in which the node may have lost its vote.
	}
	var elections [raft.MaxNodes + 1]election
	var lostTerm [raft.MaxNodes + 1]diagnosis
	for i := range steps {
		s := &steps[i]
		if s.node == raft.None || s.Do == doCrash || s.after.Fault != nil {
			continue
		}
		e, term, v := &elections[s.node], termOf(s.after), view(s.message.Message)
		if term > e.term {
			*e = election{term: term}
		}
		hasWon := isLeader(s.after) && (!isLeader(s.before) || termOf(s.before) != term)
		switch before, after := visibleState(s.before).VotedFor, visibleState(s.after).VotedFor; {
		case term < e.term && s.Do == doRestart:
			lostTerm[s.node] = blame(s, raft.RulePersistsTerm, "restarted in term %d, although it had reached term %d.", term, e.term)
		case e.candidate == raft.None || after != nil && *after != 0:
		case s.Do == doRestart:
			e.forgot = blame(s, raft.RulePersistsVote, "did not recover its vote for %s after the crash.", e.candidate)
		case after != nil && valueOf(before) != 0 && hasWon:
			e.forgot = blame(s, raft.RuleVotesOncePerTerm, "cleared its vote when it became leader.")
		case after != nil && valueOf(before) != 0:
			e.forgot = blame(s, raft.RuleKeepsVoteOnStepDown, "cleared its vote although its term did not change.")
		}
		for _, candidate := range votesIn(s) {
			if term < e.term || e.candidate != raft.None && e.candidate != candidate {
				return cmp.Or(lostTerm[s.node], e.forgot, blame(s, raft.RuleVotesOncePerTerm,
					"voted for %s in term %d, in which it had already voted for %s.", candidate, term, e.candidate))
			}
			e.candidate = candidate
		}
		isVote, isRepeated := v.Type == "RequestVoteReply" && valueOf(v.OK), e.voters.Has(s.Message.From)
		if isVote && s.message.term == term {
			e.voters = e.voters.With(s.Message.From)
		}
		switch votes := e.voters.With(s.node).Len(); {
		case !hasWon || 2*votes > nodes.Len():
		case isLeader(s.before):
			return blame(s, raft.RuleStepsDown, "adopted term %d but remained leader.", term)
		case isVote && s.message.term < term:
			return blame(s, raft.RuleCountsCurrentVotesOnly, "counted a vote from term %d in term %d.", s.message.term, term)
		case isVote && isRepeated:
			return blame(s, raft.RuleCountsVotersOnce, "counted the vote of %s twice.", s.Message.From)
		case isVote || s.Do == doTimer:
			return blame(s, raft.RuleElectionNeedsMajority, "became leader with %d of %d votes.", votes, nodes.Len())
		}
	}
	return diagnosis{}
}

// visibleState returns the vote, commit index and log from a node's reply. For a value that
// the node does not report, it returns the value that the node's host inferred.
func visibleState(reply *protocol.Reply) protocol.State {
	known, guess := reply.State, valueOf(reply.Inferred)
	return protocol.State{
		VotedFor:    cmp.Or(known.VotedFor, guess.VotedFor),
		CommitIndex: cmp.Or(known.CommitIndex, guess.CommitIndex),
		Log:         cmp.Or(known.Log, guess.Log),
	}
}

// termLog is the term of each entry of a log, including those in a snapshot.
type termLog []uint64

// termAt returns the term of the entry at index, or 0 if there is none.
func (l termLog) termAt(index uint64) uint64 {
	if index == 0 || index > l.lastIndex() {
		return 0
	}
	return l[index-1]
}

func (l termLog) lastIndex() uint64 { return uint64(len(l)) }
func (l termLog) lastTerm() uint64  { return l.termAt(l.lastIndex()) }

// matches reports whether the visible log v has the same length as l and the same terms.
func (l termLog) matches(v *protocol.Log) bool {
	if v == nil || v.Snapshot.Index+uint64(len(v.Entries)) != l.lastIndex() {
		return false
	}
	return slices.EqualFunc(l[v.Snapshot.Index:], v.Entries, func(term uint64, e protocol.Entry) bool { return term == e.Term })
}

// logModel computes the logs that Figure 2 prescribes for the messages of a run, in order to find the
// first step in which a node behaves as if it had another log.
type logModel struct {
	steps     []step
	nodes     raft.NodeSet
	logs      [raft.MaxNodes + 1]termLog
	committed termLog
	// isVisible is true for a node whose visible log matched the model after its last step.
	isVisible [raft.MaxNodes + 1]bool
	// removed and kept hold two tentative diagnoses per node, because a wrong log may have no visible
	// effect until many steps later. If the node turns out to lack entries, removed names the last step
	// that could have lost them. If the node turns out to have extra entries, kept names the last step
	// that should have deleted them.
	removed, kept [raft.MaxNodes + 1]diagnosis

	mistake diagnosis
	isDone  bool // isDone is true once there is a mistake, or the model no longer describes the nodes.
}

// findLogMistake returns the first step that breaks a rule of §5.3 or §5.4, if there is one.
func findLogMistake(steps []step, nodes raft.NodeSet) diagnosis {
	m := &logModel{steps: steps, nodes: nodes}
	for i := 0; i < len(steps) && !m.isDone; i++ {
		if s := &steps[i]; s.node != raft.None && s.Do != doCrash && s.after.Fault == nil {
			m.update(s)
		}
	}
	if last := len(steps) - 1; !m.isDone && last >= 0 { // The last node acted on entries that it should not have had.
		return m.kept[steps[last].node]
	}
	return m.mistake
}

// conclude ends the analysis with d, which may be empty.
func (m *logModel) conclude(d diagnosis) {
	if !m.isDone {
		m.mistake, m.isDone = d, true
	}
}

func (m *logModel) update(s *step) {
	id := s.node
	removed, kept := m.removed[id], m.kept[id]
	switch v := view(s.message.Message); {
	case s.Do == doRestart && len(m.logs[id]) > 0:
		m.removed[id] = blame(s, raft.RulePersistsLog, "did not recover its whole log after the crash.")
		m.kept[id] = blame(s, raft.RulePersistsLog, "recovered an outdated log after the crash.")
	case v.Type == "RequestVote":
		m.checkVote(s, v)
	case v.Type == "AppendEntries":
		m.appendEntries(s, v)
	case v.Type == "InstallSnapshot" && s.message.term >= termOf(s.before):
		m.installSnapshot(s, v)
	}
	m.checkOwnEntries(s)
	switch log := visibleState(s.after).Log; {
	case m.logs[id].matches(log):
		m.isVisible[id], m.removed[id], m.kept[id] = true, diagnosis{}, diagnosis{}
	case !m.isVisible[id] || log == nil:
	case m.kept[id] != kept && log.Snapshot.Index+uint64(len(log.Entries)) >= m.logs[id].lastIndex():
		m.conclude(m.kept[id])
	case m.removed[id] != removed:
		m.conclude(m.removed[id])
	case isLeader(s.after) && !isLeader(s.before) && log.Snapshot.Index+uint64(len(log.Entries)) < m.logs[id].lastIndex():
		m.conclude(blame(s, raft.RuleLeaderAppendOnly, "removed entries from its log when it became leader."))
	default:
		m.isVisible[id] = false
	}
	m.checkCommit(s)
}

func (m *logModel) checkVote(s *step, v *protocol.View) {
	log := m.logs[s.node]
	if granted, _ := s.answer(); !granted || v.LastLogIndex == nil || v.LastLogTerm == nil {
		return
	}
	switch index, term := *v.LastLogIndex, *v.LastLogTerm; {
	case term > log.lastTerm() || term == log.lastTerm() && index >= log.lastIndex():
	case index >= log.lastIndex():
		m.conclude(cmp.Or(m.kept[s.node], m.removed[s.node], blame(s, raft.RuleVoteComparesTerms,
			"voted for %s, whose log ends in term %d, although its own log ends in term %d.", s.Message.From, term, log.lastTerm())))
	default:
		m.conclude(cmp.Or(m.removed[s.node], blame(s, raft.RuleVoteComparesLogs, "voted for %s, whose log is behind its own.", s.Message.From)))
	}
}

func (m *logModel) appendEntries(s *step, v *protocol.View) {
	id, log := s.node, m.logs[s.node]
	accepted, answered := s.answer()
	if v.PrevLogIndex == nil || v.PrevLogTerm == nil || !answered {
		if len(v.Entries) > 0 && s.message.term >= termOf(s.before) {
			m.conclude(diagnosis{})
		}
		return
	}
	prev := *v.PrevLogIndex
	end := prev + uint64(len(v.Entries))
	switch {
	case !accepted:
		return
	case s.message.term < termOf(s.before):
		m.conclude(blame(s, raft.RuleRejectsStaleLeaders, "accepted AppendEntries from term %d, although it was in term %d.", s.message.term, termOf(s.before)))
		return
	case prev > log.lastIndex() || prev > 0 && log.termAt(prev) != *v.PrevLogTerm:
		m.conclude(cmp.Or(m.kept[id], blame(s, raft.RuleChecksPrevLog,
			"accepted AppendEntries, although it has no entry of term %d at index %d.", *v.PrevLogTerm, prev)))
		return
	}
	for i, e := range v.Entries {
		switch index := prev + uint64(i) + 1; {
		case index > log.lastIndex():
			log = append(slices.Clip(log), e.Term)
		case log.termAt(index) != e.Term:
			m.kept[id] = blame(s, raft.RuleTruncatesConflicts, "did not replace its conflicting entry at index %d.", index)
			if visible := visibleState(s.after).Log; end < log.lastIndex() && !log.matches(visible) {
				m.kept[id] = blame(s, raft.RuleTruncatesTail, "kept stale entries from the conflict at index %d on.", index)
			}
			log = append(log[:index-1:index-1], e.Term)
		}
	}
	if end < log.lastIndex() {
		m.removed[id] = blame(s, raft.RuleKeepsMatchingEntries, "removed the entries after index %d, although they did not conflict with the request.", end)
	}
	m.logs[id] = log
}

func (m *logModel) installSnapshot(s *step, v *protocol.View) {
	id, index, source := s.node, valueOf(v.LastLogIndex), m.committed
	switch {
	case index == 0 || index > source.lastIndex():
		m.conclude(diagnosis{})
	case m.logs[id].termAt(index) != source.termAt(index):
		m.logs[id] = source[:index:index]
	case index < m.logs[id].lastIndex():
		m.removed[id] = blame(s, raft.RuleSnapshotKeepsSuffix, "removed the entries that follow the snapshot through index %d.", index)
	}
}

// checkOwnEntries adds the entries that a leader creates in s to the model. A node's vote
// requests and accepted commands reveal where its log ends, so checkOwnEntries also compares them
// with the model.
func (m *logModel) checkOwnEntries(s *step) {
	id, term := s.node, termOf(s.after)
	compare := func(index, lastTerm uint64) {
		switch log := m.logs[id]; {
		case index < log.lastIndex():
			m.conclude(m.removed[id])
		case index > log.lastIndex() || lastTerm != log.lastTerm():
			m.conclude(m.kept[id])
		}
	}
	if at := s.after.Accepted; at != nil {
		compare(at.Index-1, m.logs[id].lastTerm())
		m.logs[id] = append(slices.Clip(m.logs[id]), term)
	}
	for i := range s.after.Messages {
		switch v, log := view(&s.after.Messages[i]), m.logs[id]; {
		case v.Type == "RequestVote" && v.LastLogIndex != nil && v.LastLogTerm != nil:
			if *v.LastLogTerm == term && log.lastTerm() != term {
				if len(log) > 0 {
					m.conclude(blame(s, raft.RuleSendsLastEntryTerm, "claimed that its log ends in term %d, but it ends in term %d.", term, log.lastTerm()))
				}
			} else if len(log) > 0 {
				compare(*v.LastLogIndex, *v.LastLogTerm)
			}
		case v.Type == "AppendEntries" && len(v.Entries) > 0 && v.PrevLogIndex != nil:
			if e := v.Entries[len(v.Entries)-1]; e.Term == term && log.lastTerm() != term && *v.PrevLogIndex+uint64(len(v.Entries)) == log.lastIndex()+1 {
				m.logs[id] = append(slices.Clip(log), term) // The new leader has added a no-op.
			}
		}
	}
}

// checkCommit checks the entries that a node applies or announces as committed.
func (m *logModel) checkCommit(s *step) {
	var applied, announced uint64
	for _, a := range s.after.Applied {
		if a.Snapshot == nil {
			applied = max(applied, a.Index)
		}
	}
	for i := range s.after.Messages {
		announced = max(announced, valueOf(view(&s.after.Messages[i]).LeaderCommit))
	}
	log, commit := m.logs[s.node], visibleState(s.after).CommitIndex
	if isLeader(s.after) && m.isVisible[s.node] {
		announced = max(announced, valueOf(commit))
	}
	switch index := max(applied, announced); {
	case index > log.lastIndex():
		m.conclude(m.kept[s.node])
	case index <= m.committed.lastIndex():
		if log.termAt(applied) != m.committed.termAt(applied) && !isLeader(s.after) {
			m.conclude(blame(s, raft.RuleClampsCommit, "applied its own entry at index %d, which no request had shown to match the leader's.", applied))
		}
	case commit != nil && *commit < applied || !isLeader(s.after) && !isLeader(s.before):
		m.conclude(blame(s, raft.RuleAppliesCommittedOnly, "applied index %d before it was committed.", applied))
	default:
		m.checkMajority(s, index)
		m.committed = slices.Clip(log[:index])
	}
}

// checkMajority checks a step in which a leader first treats index as committed.
func (m *logModel) checkMajority(s *step, index uint64) {
	log, term := m.logs[s.node], termOf(s.before)
	replicas := func(index uint64) (n int) {
		for _, id := range m.nodes.IDs() {
			if m.logs[id].termAt(index) == log.termAt(index) {
				n++
			}
		}
		return n
	}
	if n := replicas(index); 2*n <= m.nodes.Len() {
		m.conclude(cmp.Or(m.blameAcknowledgment(s, index), blame(s, raft.RuleCommitNeedsMajority,
			"committed index %d, which only %d of %d nodes stored.", index, n, m.nodes.Len())))
	} else if own := uint64(slices.Index(log, term) + 1); own == 0 || 2*replicas(max(own, index)) <= m.nodes.Len() {
		m.conclude(blame(s, raft.RuleCommitsOwnTermOnly,
			"committed an entry of term %d by counting replicas, although it was in term %d.", log.termAt(index), term))
	}
}

// blameAcknowledgment looks for the acknowledgment that made a leader count a follower that does not
// store index.
func (m *logModel) blameAcknowledgment(commit *step, index uint64) diagnosis {
	leader, term := commit.node, termOf(commit.before)
	for i := commit.ID - 1; i >= 0; i-- {
		s := &m.steps[i]
		if s.node != leader {
			continue
		}
		if termOf(s.before) != term {
			break
		}
		follower, v := s.Message.From, view(s.message.Message)
		switch {
		case v.Type != "AppendEntriesReply" || !valueOf(v.OK) || m.logs[follower].termAt(index) == m.logs[leader].termAt(index):
		case s.message.term < term:
			return blame(s, raft.RuleCountsCurrentAcksOnly, "counted an acknowledgment from term %d in term %d.", s.message.term, term)
		case m.logs[follower].lastIndex() >= index:
			return blame(s, raft.RuleReportsMatchedOnly, "counted %s as a replica of index %d, where %[1]s has another entry.", follower, index)
		default:
			return blame(s, raft.RuleMatchIndexFromRequest,
				"counted %s as a replica of index %d, which the acknowledged request did not carry.", follower, index)
		}
	}
	return diagnosis{}
}
