package bugfinder

import (
	"slices"

	"raftplay/raft"
)

// This file holds the compound moves that elect and depose leaders.

const (
	// leaseMs is longer than any usual election timeout. That much silence ends a follower's lease, and makes
	// a leader that checks its quorum step down. It passes in ticks of leaseTickMs.
	leaseMs     = 2_000
	leaseTickMs = 200
)

// calibrateMoves learns what the compound moves must do to reach their outcomes with these nodes.
func (s *search) calibrateMoves() {
	r := s.start(3, s.opts.Seed)
	if r == nil {
		return
	}
	r.elect(n1, n2, n3)
	r.propose(n1, 1)
	r.sendEntries(n1, n2, n3)
	s.commitsLate = r.oracle.Nodes[n1].Applied < r.oracle.LastAccepted
	s.hidesEntries = !slices.ContainsFunc(r.steps, func(e step) bool { return len(view(e.message.Message).Entries) > 0 })
	s.isSticky = slices.ContainsFunc([]raft.NodeID{n1, n3}, func(voter raft.NodeID) bool {
		c := r.clone()
		c.elect(n2, voter)
		return c.isActive() && !c.isLeader(n2)
	})
}

// campaign makes each node request votes for a new term, and leaves those requests in flight. It completes
// a pre-vote round (diss. §9.6) if the node needs one.
func (r *run) campaign(candidates ...raft.NodeID) {
	for _, id := range candidates {
		term := r.term(id)
		peers := slices.DeleteFunc(r.all.Without(id).IDs(), func(peer raft.NodeID) bool { return r.term(peer) > term })
		if !r.isMajority(peers) { // The node has to learn a later term first.
			peers = r.all.IDs()
		}
		r.deliverUntil(r.fireTimerAmong(id, peers...), maxDeliveries, func() bool { return r.term(id) > term })
		r.expect(r.term(id) > term, "%s did not start an election", id)
	}
}

// elect makes a candidate leader with the votes of the given nodes, and stops as soon as it wins. The new
// leader's first messages stay in flight.
func (r *run) elect(candidate raft.NodeID, voters ...raft.NodeID) {
	for _, voter := range voters {
		if r.isLeader(candidate) && r.term(voter) > r.term(candidate) {
			r.depose(candidate, voter)
		}
	}
	// The first attempt may only teach the candidate the voters' term, and the second may find that they have
	// voted. Voters that refuse because they know a leader get two more chances.
	hasWon, attempts := func() bool { return r.isLeader(candidate) }, 3
	if r.search.isSticky {
		attempts = 5
	}
	for attempt := 0; attempt < attempts && !hasWon(); attempt++ {
		for _, voter := range voters {
			if r.search.isSticky && attempt%2 == 1 {
				r.forgetLeader(voter, candidate, attempt > 1)
			}
		}
		if !r.keepDelayed {
			r.dropBetween(candidate, voters...)
		}
		r.deliverUntil(r.fireTimerAmong(candidate, voters...), maxDeliveries, hasWon)
	}
	r.expect(hasWon() || !r.isMajority(voters), "%s was not elected by %s", candidate, raft.SetOf(voters...))
}

// forgetLeader isolates a voter until it no longer believes in a leader, which may be the voter itself, so that
// it considers the candidate's request (diss. §4.2.3). An election timeout is enough for most nodes. If
// waits is true, time also passes on the voter's clock.
func (r *run) forgetLeader(voter, candidate raft.NodeID, waits bool) {
	if r.isLeader(voter) && r.term(candidate) > r.term(voter) {
		r.depose(voter, candidate)
	}
	r.dropSentDuring(func() {
		term := r.term(voter)
		for ms := 0; ms < leaseMs && r.search.canTick; ms += leaseTickMs {
			awaitsTimeout := waits && r.term(voter) == term
			if !r.isLeader(voter) && !awaitsTimeout {
				break
			}
			r.tick(leaseTickMs, voter)
		}
		if r.isLeader(voter) {
			r.reboot(voter)
		}
		if r.term(voter) == term {
			r.fireTimer(voter)
		}
	})
}

// depose makes a leader learn the later term of another node.
func (r *run) depose(leader, other raft.NodeID) {
	hasSteppedDown := func() bool { return !r.isLeader(leader) }
	// Some implementations do not reply to a message from an earlier term, so the other node may have
	// to send the first message.
	for _, id := range []raft.NodeID{leader, other} {
		if r.isLeader(leader) {
			r.dropBetween(leader, other)
			r.fireTimer(id)
			r.deliverUntil(between(leader, other), maxDeliveries, hasSteppedDown)
		}
	}
}

// takeOver lets a node try to become leader and to overwrite the other logs with its own. That
// turns a committed entry that is missing from a majority into a visible violation.
func (r *run) takeOver(id raft.NodeID) { r.electAndCommit(1, id, r.all.Without(id).IDs()...) }
