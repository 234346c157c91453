package violation

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// This file describes the effects of an event on the state machine, leases and clients.

func (d *decision) addApplication() {
	old, s := d.old, d.new
	if s.applied <= old.applied || d.installsSnapshot() {
		return
	}
	last := s.log.prefix(s.applied)
	x, original := d.findRepeatedRequest(last, old.applied)
	if x == nil || hasNote(d.event, raft.NoteDuplicateRequest) {
		x, original = last, nil
	}
	isUncommitted := s.applied > s.commit
	if original == nil && !isUncommitted {
		return // Applying committed entries goes without saying.
	}
	e := d.add(applyAspect, "applies %s", x.withContent())
	e.objectIf(x.index > s.commit, "its commit index is %d", s.commit).breaks(raft.RuleAppliesCommittedOnly)
	objectToRepetition(e, original)
	if isUncommitted && x.index <= s.commit {
		d.add(applyAspect, "applies %s", last.withContent()).objectIf(true, "its commit index is %d", s.commit).breaks(raft.RuleAppliesCommittedOnly)
	}
}

// findRepeatedRequest returns a write in log beyond the index after, and an earlier entry that holds the same
// request. It returns nil twice if there is no such pair.
func (d *decision) findRepeatedRequest(log *entry, after raft.Index) (repeat, original *entry) {
	writes := map[raft.RequestID]*entry{}
	for x := log; x.index > 0 && d.spend(1); x = x.parent {
		if x.Kind != raft.CommandEntry || x.Serial == 0 {
			continue
		}
		if later := writes[x.Serial]; later != nil {
			return later, x
		}
		if x.index > after && !raft.IsRead(x.Command) {
			writes[x.Serial] = x
		}
	}
	return nil, nil
}

// objectToRepetition adds an objection that names the entry original, unless it is nil.
func objectToRepetition(e *effect, original *entry) {
	if original != nil {
		e.objectIf(true, "entry %d holds the same request", original.index).breaks(raft.RuleExactlyOnce)
	}
}

// addLease adds an extension of the lease. corrected is the end of the lease in the corrected replay, or 0.
func (d *decision) addLease(corrected uint64) {
	until, _ := d.event.Value(trace.LeaseUntil)
	if until == 0 {
		return
	}
	e := d.add(leaseAspect, "extends its lease until %d ms", until)
	if corrected != 0 && corrected != until {
		e.text += fmt.Sprintf(" instead of %d ms", corrected)
		e.breaks(raft.RuleLeaseAllowsForDrift)
	}
}

func (d *decision) addResponses() {
	m, isAnswered := d.handled, false
	for _, reply := range d.outgoing {
		switch {
		case reply.Type == raft.ReadIndexReply && reply.OK:
			d.objectToRead(d.add(responseAspect, "gives %s the read index %d", reply.To, reply.LastLogIndex))
		case reply.Type != raft.ClientReply || reply.Status != raft.Result:
			continue
		case d.servesRead(reply.Serial):
			d.objectToRead(d.add(responseAspect, "answers a read with %q", reply.Text))
		default:
			d.add(responseAspect, "responds with %q", reply.Text)
		}
		isAnswered = true
	}
	isRead := m.Type == raft.ReadIndex || m.Type == raft.ClientRequest && raft.IsRead(m.Text)
	bypassesLog := d.new.role == raft.Leader && d.new.log == d.old.log
	isWaiting := isAnswered || hasNote(d.event, raft.NoteReadDeferred) || hasNote(d.event, raft.NoteReadIndexDuplicate)
	if isRead && bypassesLog && !isWaiting {
		objectToUncommittedTerm(d.add(responseAspect, "starts a read at its commit index %d", d.new.commit), d.new).breaks(raft.RuleReadsAfterTermCommit)
	}
}

// servesRead reports whether the event answers the request as a leader and without the log.
func (d *decision) servesRead(request raft.RequestID) bool {
	for note := range d.event.Notes.All() {
		isServed := note.Code == raft.NoteReadConfirmed || note.Code == raft.NoteReadLease || note.Code == raft.NoteReadUnconfirmed
		if isServed && note.Args[0] == uint64(request) {
			return true
		}
	}
	return false
}

// objectToRead adds the facts that speak against a leader's answer to a read.
func (d *decision) objectToRead(e *effect) {
	s := d.new
	objectToUncommittedTerm(e, s).breaks(raft.RuleReadsAfterTermCommit)
	if d.handled.Type != raft.ClientRequest && d.handled.Type != raft.ReadIndex {
		return // The read has waited, so a heartbeat round may have confirmed it.
	}
	if d.visibleAt(s.node, d.event.Seq).LeaseUntil <= d.event.Time {
		e.objectIf(!s.config.IsQuorum(raft.SetOf(s.node)), "no majority has confirmed that it is still the leader").breaks(raft.RuleConfirmsReads)
		return
	}
	for earlier := range d.eventsBackward(s.node, d.lastChange(s.node, d.event.Seq, becomesLeader).seq, d.event.Seq) {
		if note, found := findNote(earlier, raft.NoteTransferStarted); found {
			e.text += " under its lease"
			e.objectIf(true, "it has started to transfer leadership to %s", raft.NodeID(note.Args[0])).breaks(raft.RuleLeaseEndsWithTransfer)
			return
		}
	}
}
