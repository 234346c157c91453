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
	r := s.startThreeNodes()
	if r == nil {
		return
	}

	r.elect(n1, n2, n3)
	r.propose(n1, 1)
	r.sendEntries(n1, n2, n3)
	s.commitsLate = !r.hasAppliedLastCommand(n1)

	showsEntries := func(e step) bool { return len(view(e.message.Message).Entries) > 0 }
	s.hidesEntries = !slices.ContainsFunc(r.steps, showsEntries)

	// N-2 has the whole log, so a voter's only reason to reject it is that the voter knows a leader.
	rejectsVote := func(voter raft.NodeID) bool {
		trial := r.clone()
		trial.elect(n2, voter)
		return trial.isActive() && !trial.isLeader(n2)
	}
	s.isSticky = rejectsVote(n1) || rejectsVote(n3)
}

// campaign makes each node request votes for a new term, and leaves those requests in flight. It completes
// a pre-vote round (diss. §9.6) if the node needs one.
func (r *run) campaign(candidates ...raft.NodeID) {
	for _, id := range candidates {
		// The pre-vote round leaves out the peers that have a later term, if the others are enough to win it.
		term := r.term(id)
		isAhead := func(peer raft.NodeID) bool { return r.term(peer) > term }
		peers := slices.DeleteFunc(r.all.Without(id).IDs(), isAhead)
		if !r.isMajority(peers) { // The node has to learn a later term first.
			peers = r.all.IDs()
		}

		hasNewTerm := func() bool { return r.term(id) > term }
		newMessages := r.fireTimerAmong(id, peers...)
		r.deliverUntil(newMessages, maxDeliveries, hasNewTerm)
		r.expect(hasNewTerm(), "%s did not start an election", id)
	}
}

// elect makes a candidate leader with the votes of the given nodes, and stops as soon as it wins. The new
// leader's first messages stay in flight.
func (r *run) elect(candidate raft.NodeID, voters ...raft.NodeID) {
	// A leader of an earlier term must step down before it can campaign.
	for _, voter := range voters {
		if r.isLeader(candidate) && r.term(voter) > r.term(candidate) {
			r.depose(candidate, voter)
		}
	}

	// The first attempt may only teach the candidate the voters' term, and the second may find that they have
	// voted. Voters that reject because they know a leader get two more chances.
	const usualAttempts = 3
	const stickyAttempts = usualAttempts + 2
	attempts := usualAttempts
	if r.search.isSticky {
		attempts = stickyAttempts
	}

	hasWon := func() bool { return r.isLeader(candidate) }
	for attempt := 0; attempt < attempts && !hasWon(); attempt++ {
		if r.search.isSticky {
			r.prepareStickyVoters(candidate, voters, attempt)
		}
		if !r.keepDelayed {
			r.dropBetween(candidate, voters...)
		}
		newMessages := r.fireTimerAmong(candidate, voters...)
		r.deliverUntil(newMessages, maxDeliveries, hasWon)
	}
	r.expect(hasWon() || !r.isMajority(voters), "%s was not elected by %s", candidate, raft.SetOf(voters...))
}

// prepareStickyVoters makes the voters forget their leader before every second attempt to elect candidate. The second
// time, they also wait out a lease. attempt counts from 0.
func (r *run) prepareStickyVoters(candidate raft.NodeID, voters []raft.NodeID, attempt int) {
	if attempt%2 == 0 {
		return
	}
	outwaitsLease := attempt > 1
	for _, voter := range voters {
		r.forgetLeader(voter, candidate, outwaitsLease)
	}
}

// forgetLeader isolates a voter until it no longer believes in a leader, which may be the voter itself, so that
// it considers the candidate's request (diss. §4.2.3). An election timeout is enough for most nodes. If
// waits is true, time also passes on the voter's clock.
func (r *run) forgetLeader(voter, candidate raft.NodeID, waits bool) {
	if r.isLeader(voter) && r.term(candidate) > r.term(voter) {
		r.depose(voter, candidate)
	}

	r.dropSentDuring(func() {
		// Silence makes a leader that checks its quorum step down, and ends a follower's lease.
		term := r.term(voter)
		for ms := 0; ms < leaseMs && r.search.canTick; ms += leaseTickMs {
			awaitsTimeout := waits && r.term(voter) == term
			if !r.isLeader(voter) && !awaitsTimeout {
				break
			}
			r.tick(leaseTickMs, voter)
		}

		// If time was not enough, a restart ends the leadership, and an election timeout ends the belief in a leader.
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
