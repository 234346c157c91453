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

// addAcceptance adds the acceptance of an AppendEntries, or the failure to reject a stale leader's message.
func (d *decision) addAcceptance() {
	m := d.handled
	const staleTerm = "that message is from term %d and its own term is %d"
	isFromLeader := m.Type == raft.AppendEntries || m.Type == raft.InstallSnapshot
	isStale := isFromLeader && m.Term < d.old.term
	if !d.acceptsEntries() {
		if isStale && !hasNote(d.event, raft.NoteAppendStaleTerm) {
			e := d.add(acknowledgmentAspect, "treats %s from %s as current", m.TypeName(), m.From)
			e.object(staleTerm, m.Term, d.old.term).breaks(raft.RuleRejectsStaleLeaders)
		}
		return
	}

	e := d.add(acceptanceAspect, "accepts AppendEntries from %s", m.From)
	e.objectIf(isStale, staleTerm, m.Term, d.old.term).breaks(raft.RuleRejectsStaleLeaders)

	// This is the consistency check of §5.3.
	previous := d.old.log.prefix(m.PrevLogIndex)
	if previous.index < m.PrevLogIndex || previous.Term != m.PrevLogTerm {
		expected := &entry{Entry: raft.Entry{Term: m.PrevLogTerm}, index: m.PrevLogIndex}
		e.object("that message must follow %s and its own log %s", expected, describeAbsence(d.old.log, expected)).
			breaks(raft.RuleChecksPrevLog)
	}
}

// addMatchIndexes adds each change of a follower's matchIndex, other than a reset to 0.
func (d *decision) addMatchIndexes() {
	m := d.handled
	for _, change := range d.event.Changes {
		if change.Field != trace.MatchIndex || change.Value == 0 {
			continue
		}
		e := d.add(matchAspect, "records that %s has replicated the log through index %d", change.Peer, change.Value)

		isAcknowledged := messageAspects[m.Type] == acknowledgmentAspect && m.From == change.Peer
		if isAcknowledged && m.Term < d.old.term {
			e.object("the acknowledgment is from term %d and its own term is %d", m.Term, d.old.term).
				breaks(raft.RuleCountsCurrentAcksOnly)
		}
		if isAcknowledged && uint64(m.MatchIndex) < change.Value {
			e.object("the acknowledgment reaches only index %d", m.MatchIndex).breaks(raft.RuleMatchIndexFromRequest)
		}
		if becomesLeader(d.old, d.new) {
			e.object("%s has not acknowledged anything in term %d", change.Peer, d.new.term).
				breaks(raft.RuleKeepsProgress)
		}
	}
}

func (d *decision) installsSnapshot() bool {
	changesState := d.new.applied != d.old.applied || len(d.event.Writes) > 0
	changesLog := hasNote(d.event, raft.NoteSnapshotLogKept) || hasNote(d.event, raft.NoteSnapshotLogDiscarded)
	return changesLog || d.handled.Type == raft.InstallSnapshot && changesState
}

// addSnapshot adds the installation of a snapshot.
func (d *decision) addSnapshot() {
	if !d.installsSnapshot() {
		return
	}
	last := d.handled.LastLogIndex
	e := d.add(applyAspect, "replaces its state machine with a snapshot through index %d", last)
	if last <= d.old.commit {
		e.object("its commit index is already %d", d.old.commit).breaks(raft.RuleIgnoresOldSnapshots)
	}
}

// addLostEntries adds the entries that the event removes from the node's log.
func (d *decision) addLostEntries() {
	kept := commonPrefix(d.old.log, d.new.log)
	if kept == d.old.log {
		d.addRestoredEntries()
		return
	}

	verb := "loses"
	if d.event.Kind == trace.Handle {
		verb = "deletes"
	}
	firstLost := kept.index + 1
	e := d.add(logAspect, "%s %s", verb, describeRange(d.old.log, firstLost))
	d.blameCrash(e, raft.RulePersistsLog)
	d.objectToDeletion(e, firstLost)
}

// objectToDeletion adds the facts that speak against deleting the entries from index firstLost on.
func (d *decision) objectToDeletion(e *effect, firstLost raft.Index) {
	m := d.handled
	switch {
	case d.new.role == raft.Leader:
		e.object("it is the leader of term %d", d.new.term).breaks(raft.RuleLeaderAppendOnly)

	case d.installsSnapshot():
		if firstLost > m.LastLogIndex {
			e.object("the snapshot from %s matches its log and ends at index %d", m.From, m.LastLogIndex).
				breaks(raft.RuleSnapshotKeepsSuffix)
		}

	case d.acceptsEntries():
		// A follower may delete only a conflicting entry and those that follow it (§5.3).
		conflict, _ := d.findConflict(d.old.log)
		if conflict == nil {
			e.object("no entry in the AppendEntries from %s conflicts with its log", m.From).
				breaks(raft.RuleKeepsMatchingEntries, raft.RuleTruncatesBeforeRejecting)
		} else if conflict.index > firstLost {
			e.object("the first conflict with the AppendEntries from %s is at index %d", m.From, conflict.index).
				breaks(raft.RuleKeepsMatchingEntries, raft.RuleTruncatesBeforeRejecting)
		}

	case m.Type == raft.AppendEntries:
		e.object("it does not accept the AppendEntries from %s", m.From).breaks(raft.RuleTruncatesBeforeRejecting)
	}
}

// addRestoredEntries adds the entries that a follower deletes and stores again in the same event. The log does not
// show the deletion, but it can still be a cause, for example because it postpones a snapshot.
func (d *decision) addRestoredEntries() {
	truncation, isTruncated := findNote(d.event, raft.NoteLogTruncated)
	if !isTruncated || !d.acceptsEntries() {
		return
	}

	firstDeleted := raft.Index(truncation.Args[0])
	e := d.add(logAspect, "deletes %s before it stores an identical copy", describeRange(d.old.log, firstDeleted))
	e.object("no entry in the AppendEntries from %s conflicts with its log", d.handled.From).
		breaks(raft.RuleKeepsMatchingEntries, raft.RuleTruncatesBeforeRejecting)
}

// addKeptEntries adds the entries that remain in the log despite a conflict. Its effects come first among those on the
// log, because the entries that follow a replaced entry also count as deleted and stored again.
func (d *decision) addKeptEntries() {
	if !d.acceptsEntries() {
		return
	}

	leader := d.handled.From
	if conflict, sentTerm := d.findConflict(d.new.log); conflict != nil {
		e := d.add(logAspect, "keeps %s", conflict.withContent())
		e.object("%s sent an entry from term %d for that index", leader, sentTerm).breaks(raft.RuleTruncatesConflicts)
		return
	}

	replaced, _ := d.findConflict(d.old.log)
	lastSent := lastCovered(d.handled.Message)
	if replaced != nil && d.new.log.index > lastSent {
		e := d.add(logAspect, "keeps %s", describeRange(d.new.log, lastSent+1))
		e.object("the earlier %s conflicts with the log of %s", replaced, leader).breaks(raft.RuleTruncatesTail)
	}
}

// addStoredEntries adds the start of a membership change, and the entries that are new in the node's log.
func (d *decision) addStoredEntries() {
	if joining, _ := d.event.Value(trace.Joining); joining != 0 {
		e := d.add(otherMessagesAspect, "starts to add %s as a voter", list(raft.NodeSet(joining)))
		d.objectToMembershipChange(e)
	}

	log := d.new.log
	kept := commonPrefix(d.old.log, log)
	if kept == log || d.installsSnapshot() {
		return
	}

	first := log.prefix(kept.index + 1)
	isNewChange := first.Kind == raft.ConfigurationEntry && d.old.leads(d.new.term)
	if isNewChange && d.event.Kind != trace.Edit {
		e := d.add(logAspect, "appends %s", first.withContent())
		d.objectToMembershipChange(e)
		return
	}

	e := d.add(logAspect, "stores %s", describeRange(log, first.index))
	if d.handled.Type == raft.ClientRequest {
		_, original := d.findRepeatedRequest(log, kept.index)
		objectToRepetition(e, original)
	}
}

// objectToMembershipChange adds the facts that speak against a leader's new membership change.
func (d *decision) objectToMembershipChange(e *effect) {
	old := d.old
	if d.handled.Type != raft.ClientRequest {
		// An acknowledgment or a flush may have committed entries earlier in this event, so count those as committed.
		old.commit = min(d.new.commit, old.log.index)
	}

	if previous := old.log.lastConfig; previous != nil && previous.index > old.commit {
		e.object("it has not yet committed the previous change, in entry %d", previous.index).
			breaks(raft.RuleOneChangeAtATime)
	}
	if d.handled.Type == raft.ClientRequest {
		joining := d.visibleAt(old.node, d.event.Seq-1).Joining
		e.objectIf(joining != 0, "it is still adding %s", list(joining)).breaks(raft.RuleOneChangeAtATime)
	}
	objectToUncommittedTerm(e, old).breaks(raft.RuleCommitsBeforeConfigChange)
}

// objectToUncommittedTerm adds an objection if the leader in state s has not committed an entry from its term. Its
// result is that of objectIf.
func objectToUncommittedTerm(e *effect, s state) *effect {
	committedTerm := s.log.prefix(s.commit).Term
	return e.objectIf(committedTerm != s.term, "it has not yet committed an entry from its own term %d", s.term)
}

// addCommit adds an advance of the commit index to an entry of the node's log.
func (d *decision) addCommit() {
	if d.new.commit <= d.old.commit || d.new.commit > d.new.log.index {
		return
	}

	last := d.new.log.prefix(d.new.commit)
	isLeader := d.new.role == raft.Leader || d.old.leads(d.new.term)
	if isLeader && d.event.Kind != trace.Edit {
		d.addLeaderCommit(last)
		return
	}

	e := d.add(commitAspect, "considers %s committed", last.withContent())
	checked := lastCovered(d.handled.Message)
	if d.handled.Type == raft.AppendEntries && checked < last.index {
		e.object("the AppendEntries from %s checks its log only through index %d", d.handled.From, checked).
			breaks(raft.RuleClampsCommit)
	}
}

// addLeaderCommit adds a leader's decision to commit its log through the entry last.
func (d *decision) addLeaderCommit(last *entry) {
	// A joint configuration must commit before the entries that follow it. If the new commit covers
	// any, judge the earliest.
	committed := last
	config := d.new.config
	for c := last.lastConfig; c != nil && c.index > d.old.commit; c = c.parent.lastConfig {
		if joint := raft.ConfigurationOf(c.Entry); joint.Old != 0 {
			committed = c
			config = joint
		}
	}

	e := d.add(commitAspect, "commits %s", committed.withContent())
	if last.Term != d.new.term { // §5.4.2
		e.text += " by counting replicas"
		e.object("its own term is %d", d.new.term).breaks(raft.RuleCommitsOwnTermOnly)
	}

	replicas := d.nodesWithEntry(committed)
	objectToMinority(e, "that entry is only on "+list(replicas), replicas, config).
		breaks(raft.RuleCommitNeedsMajority, raft.RuleNeedsBothMajorities, raft.RuleMatchIndexFromRequest)
	if config.IsQuorum(replicas) && hasNote(d.event, raft.NoteCommittedWithoutQuorum) {
		e.object("no majority has acknowledged that entry").breaks(raft.RuleCommitNeedsMajority)
	}
}

// nodesWithEntry returns the nodes whose logs have x after the event. It compares only that entry, because after Log
// Matching is violated, a node can have an entry without the entries before it.
func (d *decision) nodesWithEntry(x *entry) (nodes raft.NodeSet) {
	for id := raft.NodeID(1); id <= raft.MaxNodes; id++ {
		stored := d.stateAt(id, d.event.Seq).log.prefix(x.index)
		if stored.index == x.index && stored.Entry == x.Entry {
			nodes = nodes.With(id)
		}
	}
	return nodes
}

// addConfiguration adds the use of a configuration other than the latest one in the node's log (§6).
func (d *decision) addConfiguration() {
	latest := d.new.log.lastConfig
	if latest == nil || d.new.config == raft.ConfigurationOf(latest.Entry) {
		return
	}

	verb := "keeps"
	if d.new.config != d.old.config {
		verb = "switches to"
	}
	e := d.add(configurationAspect, "%s the configuration {%s}", verb, d.new.config)
	e.object("its log has %s", latest.withContent()).breaks(raft.RuleAppliesConfigOnAppend)
}

// addAcknowledgments adds each successful reply to an AppendEntries or an InstallSnapshot.
func (d *decision) addAcknowledgments() {
	for _, reply := range d.outgoing {
		if messageAspects[reply.Type] != acknowledgmentAspect || !reply.OK {
			continue
		}

		index := reply.MatchIndex
		if reply.Type == raft.InstallSnapshotReply {
			index = reply.LastLogIndex
		}
		e := d.add(acknowledgmentAspect, "acknowledges the log of %s through index %d", reply.To, index)
		if reply.isHeld {
			e.text = fmt.Sprintf("decides to acknowledge the log of %s through index %d after its next flush",
				reply.To, index)
		}

		checked := lastCovered(d.handled.Message)
		if d.handled.Type == raft.AppendEntries && checked < index {
			e.object("the AppendEntries checks its log only through index %d", checked).
				breaks(raft.RuleReportsMatchedOnly)
		}
		isUnflushed := d.new.durable < min(index, d.new.log.index)
		if isUnflushed && !reply.isHeld {
			e.object("entry %d is not yet on its disk", d.new.durable+1).
				breaks(raft.RuleAcksAfterFlush, raft.RuleAcksInOrder)
		}
	}
}
