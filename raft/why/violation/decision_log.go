package violation

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// This file describes the effects of an event on replication, the log and the configuration.

// lastCovered returns the last index that an AppendEntries covers.
func lastCovered(m *raft.Message) raft.Index { return m.PrevLogIndex + raft.Index(len(m.Entries)) }

// findConflict returns the first entry of log whose term differs from that of the handled AppendEntries' entry at the
// same index, and the latter term. It returns nil if there is none.
func (d *decision) findConflict(log *entry) (*entry, raft.Term) {
	for i, sent := range d.handled.Entries {
		index := d.handled.PrevLogIndex + 1 + raft.Index(i)
		if x := log.prefix(index); x.index == index && x.Term != sent.Term {
			return x, sent.Term
		}
	}
	return nil, 0
}

// acceptsEntries reports whether the event handles an AppendEntries and replies with success.
func (d *decision) acceptsEntries() bool {
	_, found := d.findOutgoing(func(m outgoing) bool { return m.Type == raft.AppendEntriesReply && m.OK })
	return found && d.handled.Type == raft.AppendEntries
}

func (d *decision) addAcceptance() {
	m := d.handled
	const staleTerm = "that message is from term %d and its own term is %d"
	isFromLeader := m.Type == raft.AppendEntries || m.Type == raft.InstallSnapshot
	isStale := isFromLeader && m.Term < d.old.term
	if !d.acceptsEntries() {
		if isStale && !hasNote(d.event, raft.NoteAppendStaleTerm) {
			d.add(acknowledgmentAspect, "treats %s from %s as current", m.TypeName(), m.From).objectIf(true, staleTerm, m.Term, d.old.term).
				breaks(raft.RuleRejectsStaleLeaders)
		}
		return
	}
	e, previous := d.add(acceptanceAspect, "accepts AppendEntries from %s", m.From), d.old.log.prefix(m.PrevLogIndex)
	e.objectIf(isStale, staleTerm, m.Term, d.old.term).breaks(raft.RuleRejectsStaleLeaders)
	if previous.index < m.PrevLogIndex || previous.Term != m.PrevLogTerm {
		expected := &entry{Entry: raft.Entry{Term: m.PrevLogTerm}, index: m.PrevLogIndex}
		e.objectIf(true, "that message must follow %s and its own log %s", expected, describeAbsence(d.old.log, expected)).breaks(raft.RuleChecksPrevLog)
	}
}

func (d *decision) addMatchIndexes() {
	m := d.handled
	for _, c := range d.event.Changes {
		if c.Field != trace.MatchIndex || c.Value == 0 {
			continue
		}
		e := d.add(matchAspect, "records that %s has replicated the log through index %d", c.Peer, c.Value)
		if messageAspects[m.Type] == acknowledgmentAspect && m.From == c.Peer {
			e.objectIf(m.Term < d.old.term, "the acknowledgment is from term %d and its own term is %d", m.Term, d.old.term).
				breaks(raft.RuleCountsCurrentAcksOnly)
			e.objectIf(uint64(m.MatchIndex) < c.Value, "the acknowledgment reaches only index %d", m.MatchIndex).breaks(raft.RuleMatchIndexFromRequest)
		}
		e.objectIf(becomesLeader(d.old, d.new), "%s has not acknowledged anything in term %d", c.Peer, d.new.term).breaks(raft.RuleKeepsProgress)
	}
}

func (d *decision) installsSnapshot() bool {
	changesState := d.new.applied != d.old.applied || len(d.event.Writes) > 0
	changesLog := hasNote(d.event, raft.NoteSnapshotLogKept) || hasNote(d.event, raft.NoteSnapshotLogDiscarded)
	return changesLog || d.handled.Type == raft.InstallSnapshot && changesState
}

func (d *decision) addSnapshot() {
	if last := d.handled.LastLogIndex; d.installsSnapshot() {
		e := d.add(applyAspect, "replaces its state machine with a snapshot through index %d", last)
		e.objectIf(last <= d.old.commit, "its commit index is already %d", d.old.commit).breaks(raft.RuleIgnoresOldSnapshots)
	}
}

func (d *decision) addLostEntries() {
	old, m := d.old, d.handled
	kept := commonPrefix(old.log, d.new.log)
	if kept == old.log {
		d.addRestoredEntries()
		return
	}
	conflict, _ := d.findConflict(old.log)
	verb := "loses"
	if d.event.Kind == trace.Handle {
		verb = "deletes"
	}
	e := d.add(logAspect, "%s %s", verb, describeRange(old.log, kept.index+1))
	d.blameCrash(e, raft.RulePersistsLog)
	switch {
	case d.new.role == raft.Leader:
		e.objectIf(true, "it is the leader of term %d", d.new.term).breaks(raft.RuleLeaderAppendOnly)
	case d.installsSnapshot():
		e.objectIf(kept.index >= m.LastLogIndex, "the snapshot from %s matches its log and ends at index %d", m.From, m.LastLogIndex).
			breaks(raft.RuleSnapshotKeepsSuffix)
	case d.acceptsEntries():
		e.objectIf(conflict == nil, "no entry in the AppendEntries from %s conflicts with its log", m.From).
			breaks(raft.RuleKeepsMatchingEntries, raft.RuleTruncatesBeforeRejecting)
		if conflict != nil {
			e.objectIf(conflict.index > kept.index+1, "the first conflict with the AppendEntries from %s is at index %d", m.From, conflict.index).
				breaks(raft.RuleKeepsMatchingEntries, raft.RuleTruncatesBeforeRejecting)
		}
	case m.Type == raft.AppendEntries:
		e.objectIf(true, "it does not accept the AppendEntries from %s", m.From).breaks(raft.RuleTruncatesBeforeRejecting)
	}
}

// addRestoredEntries adds the entries that a follower deletes and stores again in the same event. The log does not
// show the deletion, but it can still be a cause, for example because it postpones a snapshot.
func (d *decision) addRestoredEntries() {
	truncation, isTruncated := findNote(d.event, raft.NoteLogTruncated)
	if !isTruncated || !d.acceptsEntries() {
		return
	}
	e := d.add(logAspect, "deletes %s before it stores an identical copy", describeRange(d.old.log, raft.Index(truncation.Args[0])))
	e.objectIf(true, "no entry in the AppendEntries from %s conflicts with its log", d.handled.From).
		breaks(raft.RuleKeepsMatchingEntries, raft.RuleTruncatesBeforeRejecting)
}

// addKeptEntries adds the entries that remain in the log despite a conflict. Its effects come first among those on the
// log, because the entries that follow a replaced entry also count as deleted and stored again.
func (d *decision) addKeptEntries() {
	if !d.acceptsEntries() {
		return
	}
	m, log := d.handled, d.new.log
	if x, sent := d.findConflict(log); x != nil {
		d.add(logAspect, "keeps %s", x.withContent()).objectIf(true, "%s sent an entry from term %d for that index", m.From, sent).
			breaks(raft.RuleTruncatesConflicts)
		return
	}
	if x, _ := d.findConflict(d.old.log); x != nil && log.index > lastCovered(m.Message) {
		e := d.add(logAspect, "keeps %s", describeRange(log, lastCovered(m.Message)+1))
		e.objectIf(true, "the earlier %s conflicts with the log of %s", x, m.From).breaks(raft.RuleTruncatesTail)
	}
}

func (d *decision) addStoredEntries() {
	old, s := d.old, d.new
	if joining, _ := d.event.Value(trace.Joining); joining != 0 {
		d.objectToMembershipChange(d.add(otherMessagesAspect, "starts to add %s as a voter", list(raft.NodeSet(joining))))
	}
	kept := commonPrefix(old.log, s.log)
	if kept == s.log || d.installsSnapshot() {
		return
	}
	first := s.log.prefix(kept.index + 1)
	isNewChange := first.Kind == raft.ConfigurationEntry && old.leads(s.term)
	if isNewChange && d.event.Kind != trace.Edit {
		d.objectToMembershipChange(d.add(logAspect, "appends %s", first.withContent()))
		return
	}
	e := d.add(logAspect, "stores %s", describeRange(s.log, first.index))
	if d.handled.Type == raft.ClientRequest {
		_, original := d.findRepeatedRequest(s.log, kept.index)
		objectToRepetition(e, original)
	}
}

// objectToMembershipChange adds the facts that speak against a leader's new membership change.
func (d *decision) objectToMembershipChange(e *effect) {
	old := d.old
	if d.handled.Type != raft.ClientRequest { // An acknowledgment or a flush may have committed entries first.
		old.commit = min(d.new.commit, old.log.index)
	}
	if previous := old.log.lastConfig; previous != nil {
		e.objectIf(previous.index > old.commit, "it has not yet committed the previous change, in entry %d", previous.index).breaks(raft.RuleOneChangeAtATime)
	}
	if d.handled.Type == raft.ClientRequest {
		joining := d.visibleAt(old.node, d.event.Seq-1).Joining
		e.objectIf(joining != 0, "it is still adding %s", list(joining)).breaks(raft.RuleOneChangeAtATime)
	}
	objectToUncommittedTerm(e, old).breaks(raft.RuleCommitsBeforeConfigChange)
}

// objectToUncommittedTerm adds an objection if the leader in state s has not committed an entry from its term. Its result
// is that of objectIf.
func objectToUncommittedTerm(e *effect, s state) *effect {
	return e.objectIf(s.log.prefix(s.commit).Term != s.term, "it has not yet committed an entry from its own term %d", s.term)
}

func (d *decision) addCommit() {
	old, s, m := d.old, d.new, d.handled
	if s.commit <= old.commit || s.commit > s.log.index {
		return
	}
	x := s.log.prefix(s.commit)
	isLeader := s.role == raft.Leader || old.leads(s.term)
	if !isLeader || d.event.Kind == trace.Edit {
		e, checked := d.add(commitAspect, "considers %s committed", x.withContent()), lastCovered(m.Message)
		e.objectIf(m.Type == raft.AppendEntries && checked < x.index, "the AppendEntries from %s checks its log only through index %d", m.From, checked).
			breaks(raft.RuleClampsCommit)
		return
	}
	config := s.config
	for c := x.lastConfig; c != nil && c.index > old.commit; c = c.parent.lastConfig {
		if joint := raft.ConfigurationOf(c.Entry); joint.Old != 0 {
			x, config = c, joint // A joint configuration must commit before the entries that follow it.
		}
	}
	var replicas raft.NodeSet
	for id := raft.NodeID(1); id <= raft.MaxNodes; id++ {
		// After Log Matching is violated, a node can have the entry without the entries before it.
		if stored := d.stateAt(id, d.event.Seq).log.prefix(x.index); stored.index == x.index && stored.Entry == x.Entry {
			replicas = replicas.With(id)
		}
	}
	e := d.add(commitAspect, "commits %s", x.withContent())
	if last := s.log.prefix(s.commit); last.Term != s.term {
		e.text += " by counting replicas"
		e.objectIf(true, "its own term is %d", s.term).breaks(raft.RuleCommitsOwnTermOnly)
	}
	objectToMinority(e, "that entry is only on "+list(replicas), replicas, config).
		breaks(raft.RuleCommitNeedsMajority, raft.RuleNeedsBothMajorities, raft.RuleMatchIndexFromRequest)
	e.objectIf(config.IsQuorum(replicas) && hasNote(d.event, raft.NoteCommittedWithoutQuorum), "no majority has acknowledged that entry").
		breaks(raft.RuleCommitNeedsMajority)
}

func (d *decision) addConfiguration() {
	old, s := d.old, d.new
	latest := s.log.lastConfig
	if latest == nil || s.config == raft.ConfigurationOf(latest.Entry) {
		return
	}
	verb := "keeps"
	if s.config != old.config {
		verb = "switches to"
	}
	d.add(configurationAspect, "%s the configuration {%s}", verb, s.config).objectIf(true, "its log has %s", latest.withContent()).
		breaks(raft.RuleAppliesConfigOnAppend)
}

func (d *decision) addAcknowledgments() {
	for _, m := range d.outgoing {
		index := m.MatchIndex
		if m.Type == raft.InstallSnapshotReply {
			index = m.LastLogIndex
		}
		if messageAspects[m.Type] != acknowledgmentAspect || !m.OK {
			continue
		}
		e := d.add(acknowledgmentAspect, "acknowledges the log of %s through index %d", m.To, index)
		if m.isHeld {
			e.text = fmt.Sprintf("decides to acknowledge the log of %s through index %d after its next flush", m.To, index)
		}
		checked := lastCovered(d.handled.Message)
		e.objectIf(d.handled.Type == raft.AppendEntries && checked < index, "the AppendEntries checks its log only through index %d", checked).
			breaks(raft.RuleReportsMatchedOnly)
		isUnflushed := d.new.durable < min(index, d.new.log.index)
		e.objectIf(isUnflushed && !m.isHeld, "entry %d is not yet on its disk", d.new.durable+1).breaks(raft.RuleAcksAfterFlush, raft.RuleAcksInOrder)
	}
}
