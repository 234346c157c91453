package bugfinder

import (
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
)

// maxLeaseSeconds is the time after which a leader that hears from no follower must have lost its lease.
const maxLeaseSeconds = 30

// read makes a client read the latest completed write at a node.
func (r *run) read(id raft.NodeID) {
	reads := r.oracle.ReadCount()
	r.perform(Move{Do: doRead, Node: id})
	r.expect(r.oracle.ReadCount() > reads, "%s could not be asked for a read", id)
}

// repeatRead makes a client send the run's nth read again, counting from 1.
func (r *run) repeatRead(id raft.NodeID, nth int) {
	r.perform(Move{Do: doRepeatRead, Node: id, Amount: int64(nth)})
}

// readAction returns the action for a doRead or doRepeatRead move, if the move is possible.
func (r *run) readAction(m Move) (sim.Action, bool) {
	takesReads := r.isLeader(m.Node) || r.search.canForward
	lastWrite := r.oracle.Acknowledged
	if !r.search.canRead || !takesReads || lastWrite.Index == 0 {
		return sim.Action{}, false
	}
	if m.Do == doRepeatRead {
		return r.repeatedReadAction(m.Node, m.Amount)
	}

	key := strings.Fields(lastWrite.Text)[1] // A write has the form "set KEY VALUE".
	return sim.Action{Do: sim.Request, Node: m.Node, Command: "get " + key}, true
}

// repeatedReadAction returns the action that sends the run's nth read, counting from 1, to the node id. It returns
// false if there is no such read.
func (r *run) repeatedReadAction(id raft.NodeID, nth int64) (sim.Action, bool) {
	var requestNumber uint32 // The simulator numbers all client requests, not only the reads.
	var readNumber int64
	for i := range r.steps {
		s := &r.steps[i]
		if s.action.Do != sim.Request {
			continue
		}
		requestNumber++
		if s.Do != doRead {
			continue
		}

		readNumber++
		if readNumber == nth {
			return sim.Action{Do: sim.Retry, Node: id, Request: requestNumber, Command: s.action.Command}, true
		}
	}
	return sim.Action{}, false
}

// calibrateReads learns whether a leader holds a lease (diss. §6.4.1). Such a leader serves reads without asking its
// followers, but stops when time has passed. A leader that never stops simply does not confirm its reads.
func (s *search) calibrateReads() {
	if !s.canRead {
		return
	}
	r := s.startThreeNodes()
	if r == nil {
		return
	}
	if isLive := r.checkLiveness(raft.None); !isLive {
		return
	}

	leader := r.currentLeader(r.all)
	followers := r.all.Without(leader).IDs()
	r.commit(1, leader, followers...)
	r.read(leader) // The first read can be the one that obtains the lease.
	r.replicate(leader, followers...)

	r.read(leader)
	if !r.lastStep().servesReadAtOnce() {
		return
	}

	r.outwaitLease(leader)
	r.read(leader)
	s.hasLease = !r.lastStep().servesReadAtOnce()
	if s.hasLease {
		s.skip(NoPart, "The length of a leader's lease", "the check does not keep the nodes' clocks in step")
	}
}

// servesReadAtOnce reports whether the node both receives and allows a read in s.
func (s *step) servesReadAtOnce() bool {
	return s.Do == doRead && s.after != nil && len(s.after.Reads) > 0
}

// outwaitLease lets maxLeaseSeconds pass for a leader that hears from no follower. If the leader has no clock,
// heartbeats stand in for time.
func (r *run) outwaitLease(leader raft.NodeID) {
	const heartbeatsPerSecond = 10

	if r.search.canTick {
		for range maxLeaseSeconds {
			r.tick(msPerSecond, leader)
		}
		return
	}
	for i := 0; i < maxLeaseSeconds*heartbeatsPerSecond && r.isLeader(leader); i++ {
		r.fireTimer(leader)
	}
}

// findReadMistake explains the stale read p by the step that allowed it, if the read itself went wrong.
func findReadMistake(steps []step, p *problem) diagnosis {
	beginsRead := func(s step) bool {
		return s.request != nil && s.request.Op == nodeproto.Read && s.request.ReadID == p.readID
	}
	beginID := 1 + slices.IndexFunc(steps, beginsRead) // Step IDs count from 1.

	h := &history{steps: steps}
	allowed := &steps[p.step-1]
	isDeliveryToFollower := allowed.Do == doDeliver && !isLeader(allowed.before)
	if isDeliveryToFollower && h.sender(allowed).ID > beginID {
		allowed = h.sender(allowed) // A follower only passes on the leader's answer.
	}
	if allowed.node == raft.None {
		return diagnosis{}
	}

	startsTransfer := func(s step) bool { return s.Do == doTransfer && s.node == allowed.node }
	if p.underLease && slices.ContainsFunc(steps, startsTransfer) {
		return blame(allowed, raft.RuleLeaseEndsWithTransfer,
			"relied on its lease after it had started a leadership transfer.")
	}

	missedWrite := &steps[p.related-1]
	return h.blameStaleRead(allowed, missedWrite, beginID)
}

// blameStaleRead explains why the step s allowed a stale read (diss. §6.4). write is the step that completed the
// command that the read misses, and beginID is the ID of the step in which the read began. The result is the zero value
// if the read followed the rules.
func (h *history) blameStaleRead(s, write *step, beginID int) diagnosis {
	isDeposed := termOf(s.after) < termOf(write.after)
	deliversOldMessage := s.Do == doDeliver && h.sender(s).ID < beginID
	if deliversOldMessage && (isDeposed || !isLeader(s.before)) {
		return blameCause(s, FreshConfirmation,
			"confirmed the read with a message that %s had sent before the read began.", s.Message.From)
	}

	if !isLeader(s.after) {
		return diagnosis{}
	}
	if isDeposed {
		return blame(s, raft.RuleConfirmsReads,
			"allowed the read in term %d, although %s had completed a command in term %d.",
			termOf(s.after), write.node, termOf(write.after))
	}

	// A read that waits for the first commit of a term must also take its index at that time.
	written := write.after.Applied[len(write.after.Applied)-1].Index
	hasWrittenEntry := entryTerm(s.after, written) == entryTerm(write.after, written)
	precedesFirstCommit := func(e step) bool {
		return e.node == s.node && leadsTerm(e.before, termOf(s.after)) && lacksCommitInTerm(e.before)
	}
	if hasWrittenEntry && slices.ContainsFunc(h.steps[beginID-1:s.ID], precedesFirstCommit) {
		return blame(s, raft.RuleReadsAfterTermCommit,
			"allowed a read that had arrived before it committed an entry of its own term, at an outdated index.")
	}
	return diagnosis{}
}
