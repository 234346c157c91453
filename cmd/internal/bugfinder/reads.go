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
func (r *run) readAction(m Move) (a sim.Action, ok bool) {
	takesReads := r.isLeader(m.Node) || r.search.canForward
	if !r.search.canRead || !takesReads || r.oracle.Acknowledged.Index == 0 {
		return a, false
	}
	if m.Do == doRead {
		return sim.Action{Do: sim.Request, Node: m.Node, Command: "get " + strings.Fields(r.oracle.Acknowledged.Text)[1]}, true
	}
	var requests uint32
	for i := range r.steps {
		if s := &r.steps[i]; s.action.Do == sim.Request {
			if requests++; s.Do == doRead {
				if m.Amount--; m.Amount == 0 {
					return sim.Action{Do: sim.Retry, Node: m.Node, Request: requests, Command: s.action.Command}, true
				}
			}
		}
	}
	return a, false
}

// calibrateReads learns whether a leader holds a lease (diss. §6.4.1). Such a leader serves reads without asking its
// followers, but stops when time has passed. A leader that never stops simply does not confirm its reads.
func (s *search) calibrateReads() {
	if !s.canRead {
		return
	}
	r := s.start(3, s.opts.Seed)
	if r == nil || !r.checkLiveness(raft.None) {
		return
	}
	leader := r.currentLeader(r.all)
	r.commit(1, leader, r.all.Without(leader).IDs()...)
	readsAtOnce := func() bool {
		r.read(leader)
		last := &r.steps[len(r.steps)-1]
		return last.Do == doRead && last.after != nil && len(last.after.Reads) > 0
	}
	r.read(leader) // The first read can be the one that obtains the lease.
	if r.replicate(leader, r.all.Without(leader).IDs()...); !readsAtOnce() {
		return
	}
	for range maxLeaseSeconds {
		r.tick(1000, leader)
		for i := 0; i < 10 && !s.canTick && r.isLeader(leader); i++ {
			r.fireTimer(leader)
		}
	}
	if s.hasLease = !readsAtOnce(); s.hasLease {
		s.skip(NoPart, "The length of a leader's lease", "the check does not keep the nodes' clocks in step")
	}
}

// findReadMistake explains the stale read p by the step that allowed it, if the read itself went wrong.
func findReadMistake(steps []step, p *problem) diagnosis {
	began := 1 + slices.IndexFunc(steps, func(s step) bool {
		return s.request != nil && s.request.Op == nodeproto.Read && s.request.ReadID == p.readID
	})
	s, write := &steps[p.step-1], &steps[p.related-1]
	h := &history{steps: steps}
	if s.Do == doDeliver && !isLeader(s.before) && h.sender(s).ID > began {
		s = h.sender(s) // A follower only passes on the leader's answer.
	}
	if s.node == raft.None {
		return diagnosis{}
	}
	written := write.after.Applied[len(write.after.Applied)-1].Index
	isDeposed := termOf(s.after) < termOf(write.after)
	deliversOldMessage := s.Do == doDeliver && h.sender(s).ID < began
	switch {
	case p.underLease && slices.ContainsFunc(steps, func(t step) bool { return t.Do == doTransfer && t.node == s.node }):
		return blame(s, raft.RuleLeaseEndsWithTransfer, "relied on its lease after it had started a leadership transfer.")
	case deliversOldMessage && (isDeposed || !isLeader(s.before)):
		return blameCause(s, FreshConfirmation, "confirmed the read with a message that %s had sent before the read began.", s.Message.From)
	case !isLeader(s.after):
	case isDeposed:
		return blame(s, raft.RuleConfirmsReads, "allowed the read in term %d, although %s had completed a command in term %d.",
			termOf(s.after), write.node, termOf(write.after))
	case entryTerm(s.after, written) == entryTerm(write.after, written):
		// A read that waits for the first commit of a term must also take its index at that time.
		for _, t := range steps[began-1 : s.ID] {
			wasLeaderOfTerm := t.node == s.node && isLeader(t.before) && termOf(t.before) == termOf(s.after)
			if wasLeaderOfTerm && lacksCommitInTerm(t.before) {
				return blame(s, raft.RuleReadsAfterTermCommit, "allowed a read that had arrived before it committed an entry of its own term, at an outdated index.")
			}
		}
	}
	return diagnosis{}
}
