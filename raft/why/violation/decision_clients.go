package violation

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// This file describes the effects of an event on the state machine, leases and clients.

// addApplication adds the application of an uncommitted entry or of a repeated request.
func (d *decision) addApplication() {
	if d.new.applied <= d.old.applied || d.installsSnapshot() {
		return
	}

	// Name the entry that repeats a request, unless the node recognized the duplicate. Otherwise, name the last entry.
	last := d.new.log.prefix(d.new.applied)
	named, original := d.findRepeatedRequest(last, d.old.applied)
	if named == nil || hasNote(d.event, raft.NoteDuplicateRequest) {
		named = last
		original = nil
	}
	commit := d.new.commit
	isUncommitted := d.new.applied > commit
	if original == nil && !isUncommitted {
		return // Applying committed entries goes without saying.
	}

	e := d.add(applyAspect, "applies %s", named.withContent())
	e.objectIf(named.index > commit, "its commit index is %d", commit).breaks(raft.RuleAppliesCommittedOnly)
	objectToRepetition(e, original)

	if isUncommitted && named.index <= commit { // The first effect does not cover the uncommitted entries.
		early := d.add(applyAspect, "applies %s", last.withContent())
		early.object("its commit index is %d", commit).breaks(raft.RuleAppliesCommittedOnly)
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
		e.object("entry %d holds the same request", original.index).breaks(raft.RuleExactlyOnce)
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

// addResponses adds the results and read indexes that the node sends. If there are none, it adds the
// start of a read, if any.
func (d *decision) addResponses() {
	effectsBefore := len(d.effects)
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
	}
	if len(d.effects) == effectsBefore {
		d.addReadStart()
	}
}

// addReadStart adds a read that a leader accepts without appending it to its log.
func (d *decision) addReadStart() {
	m := d.handled
	isRead := m.Type == raft.ReadIndex || (m.Type == raft.ClientRequest && raft.IsRead(m.Text))
	bypassesLog := d.new.role == raft.Leader && d.new.log == d.old.log
	isWaiting := hasNote(d.event, raft.NoteReadDeferred) || hasNote(d.event, raft.NoteReadIndexDuplicate)
	if isRead && bypassesLog && !isWaiting {
		e := d.add(responseAspect, "starts a read at its commit index %d", d.new.commit)
		objectToUncommittedTerm(e, d.new).breaks(raft.RuleReadsAfterTermCommit)
	}
}

// servesRead reports whether the event answers the request as a leader and without the log.
func (d *decision) servesRead(request raft.RequestID) bool {
	for note := range d.event.Notes.All() {
		switch note.Code {
		case raft.NoteReadConfirmed, raft.NoteReadLease, raft.NoteReadUnconfirmed:
			if served := note.Args[0]; served == uint64(request) {
				return true
			}
		}
	}
	return false
}

// objectToRead adds the facts that speak against a leader's answer to a read.
func (d *decision) objectToRead(e *effect) {
	leader := d.new
	objectToUncommittedTerm(e, leader).breaks(raft.RuleReadsAfterTermCommit)
	if d.handled.Type != raft.ClientRequest && d.handled.Type != raft.ReadIndex {
		return // The read has waited, so a heartbeat round may have confirmed it.
	}

	hasLease := d.visibleAt(leader.node, d.event.Seq).LeaseUntil > d.event.Time
	if !hasLease {
		isQuorumAlone := leader.config.IsQuorum(raft.SetOf(leader.node))
		if !isQuorumAlone {
			e.object("no majority has confirmed that it is still the leader").breaks(raft.RuleConfirmsReads)
		}
		return
	}

	// A lease is no longer safe if the leader has started to transfer leadership since its election.
	electedAt := d.lastChange(leader.node, d.event.Seq, becomesLeader).seq
	for earlier := range d.eventsBackward(leader.node, electedAt, d.event.Seq) {
		if note, found := findNote(earlier, raft.NoteTransferStarted); found {
			successor := raft.NodeID(note.Args[0])
			e.text += " under its lease"
			e.object("it has started to transfer leadership to %s", successor).breaks(raft.RuleLeaseEndsWithTransfer)
			return
		}
	}
}
