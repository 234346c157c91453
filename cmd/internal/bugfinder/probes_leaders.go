package bugfinder

import (
	"slices"

	"raftplay/raft"
)

// This file holds the probes that attack what a leader believes about a follower's log, which Figure 2 calls matchIndex and nextIndex.
// They delay the follower's replies while the leader moves on. The leader then accepts commands that lack only that follower's
// acknowledgment, and receives the old replies. If it commits a command, the nodes that lack the command elect a leader.

// interludes lists what can happen while the replies are delayed. Each function reports whether it is worth continuing.
var interludes = []func(p probe, r *run) bool{
	func(probe, *run) bool { return true },
	probe.overtakeReplies,
	probe.compactWithoutFollower,
	probe.reelect,
	probe.fallBehindFollower,
	func(p probe, r *run) bool { return p.replaceEntries(r, true) },
	func(p probe, r *run) bool { return r.all.Len() > 3 && p.replaceEntries(r, false) },
}

// attackLeader delays the follower's replies to a request and to its repetition, and attacks the leader with them after each
// interlude. It reports whether the leader accepted a command in the meantime.
func (p probe) attackLeader(r *run) (isReached bool) {
	leader, follower := p.sender, p.receiver
	if !r.isLeader(leader) {
		return false
	}
	r.performOnAll(doDrop, func(m message) bool { return raft.SetOf(m.ref.From, m.to) != raft.SetOf(leader, follower) })
	p.delayReplies(r)
	for _, interlude := range interludes {
		attacked := r.clone()
		if interlude(p, attacked) && p.attackBelief(attacked) {
			isReached = true
		}
		p.collect(attacked)
	}
	return isReached
}

// delayReplies holds the follower's replies to the leader's current request and to a repetition of it, and a copy of each reply.
// It also holds a second repetition, which the follower answers only when the replies arrive.
func (p probe) delayReplies(r *run) {
	leader, follower := p.sender, p.receiver
	isRequest, isReply := onLink(leader, follower, false), onLink(follower, leader, false)
	repeatRequest := func() {
		for round := 0; round < probeRounds && !slices.ContainsFunc(r.inFlight, isRequest); round++ {
			r.fireTimer(leader)
		}
	}
	r.holdSentDuring(func() {
		r.deliver(leader, follower)
		repeatRequest()
		r.deliver(leader, follower)
		r.performOnAll(doDuplicate, isReply)
		repeatRequest()
		r.dropBetween(leader, p.others...)
	})
}

// allies returns the nodes that the leader needs for a majority in addition to the follower.
func (p probe) allies() []raft.NodeID { return p.others[:len(p.others)/2] }

// overtakeReplies lets the follower acknowledge newer entries, which the leader then compacts.
func (p probe) overtakeReplies(r *run) bool {
	r.commit(1, p.sender, append(slices.Clone(p.allies()), p.receiver)...)
	r.compact(p.sender)
	return true
}

// compactWithoutFollower lets the leader commit and compact entries that the follower lacks.
func (p probe) compactWithoutFollower(r *run) bool {
	if !p.result.Features.Snapshots || r.all.Len() > 3 {
		return false
	}
	r.commit(1, p.sender, p.others...)
	return r.compact(p.sender)
}

// reelect makes the leader lose its term and win a later one, with the same log.
func (p probe) reelect(r *run) bool {
	r.dropBetween(p.sender, p.receiver)
	r.campaign(p.receiver)
	r.depose(p.sender, p.receiver)
	r.elect(p.sender, r.all.Without(p.sender).IDs()...)
	return true
}

// fallBehindFollower reelects the leader, and then takes the follower to an even later term. The follower's answer to the delayed
// request then involves three different terms. Three nodes are enough to show that.
func (p probe) fallBehindFollower(r *run) bool {
	if r.all.Len() > 3 {
		return false
	}
	p.reelect(r)
	r.dropBetween(p.sender, p.receiver)
	r.dropSentDuring(func() { r.fireTimer(p.receiver) })
	return r.term(p.receiver) > r.term(p.sender)
}

// replaceEntries makes the leader send the follower new entries, lose them to a rival, and win a later term with a shorter log. Among
// five nodes, the follower acknowledges the entries, and isLate delays that reply. Among three, it must not receive them in time,
// because they would be committed.
func (p probe) replaceEntries(r *run, isLate bool) bool {
	leader, follower, rival := p.sender, p.receiver, p.others[len(p.others)-1]
	voters := p.others[:len(p.others)-1]
	r.replicate(leader, r.all.Without(leader).IDs()...)
	r.propose(leader, 4)
	r.sendAgain(leader, follower)
	switch {
	case len(voters) == 0:
		r.hold(leader, follower, entriesRequest)
		voters = []raft.NodeID{follower}
	case isLate:
		r.holdSentDuring(func() { r.deliver(leader, follower) })
	default:
		r.sendEntries(leader, follower)
	}
	r.elect(rival, voters...)
	r.propose(rival, 1)
	r.sendEntries(rival, leader)
	r.elect(leader, voters...)
	return true
}

// attackBelief gives the leader new commands that are one acknowledgment short of a majority, and delivers the delayed messages.
// It reports whether the leader accepted the commands.
func (p probe) attackBelief(r *run) bool {
	leader, follower := p.sender, p.receiver
	if !r.isLeader(leader) {
		return false
	}
	p.result.Schedules++
	// Some leaders count the replicas of an entry only when a reply succeeds, so another node's reply follows the attack.
	witness := p.others[len(p.others)-1]
	if len(p.allies()) == 0 {
		r.sendEntries(leader, witness)
		r.sendAgain(leader, witness)
		r.holdSentDuring(func() { r.deliver(leader, witness) })
	}
	accepted := r.oracle.ProposalCount()
	if r.propose(leader, 2); r.oracle.ProposalCount() == accepted {
		return false
	}
	firstIndex := r.oracle.LastAccepted - 1
	r.dropBetween(leader, follower)
	r.markAttack(func() {
		r.release(follower, leader)
		r.dropBetween(leader, follower)
		r.release(leader, follower)
		r.deliver(follower, leader)
	})
	r.release(witness, leader)
	if len(p.allies()) > 0 {
		r.sendEntries(leader, p.allies()...)
	}
	if r.letApply(leader); r.oracle.Nodes[leader].Applied >= firstIndex {
		p.takeOverWithoutSender(r)
	}
	p.checkNextIndex(r)
	return true
}

// checkNextIndex lets the leader repair the follower's log. A wrong nextIndex shows as a panic, a wrong command or a stall. The
// liveness check is expensive, so it runs only if the follower does not catch up at once, and only until the search knows a stall.
func (p probe) checkNextIndex(r *run) {
	if len(p.stalls) > 0 || !r.isLeader(p.sender) {
		return
	}
	hasCaughtUp := func() bool { return r.oracle.Nodes[p.receiver].Applied >= r.oracle.LastAccepted }
	for round, limit := 0, len(r.steps)+maxDeliveries; round < 2*probeRounds && len(r.steps) < limit; round++ {
		r.sendEntries(p.sender, append(slices.Clone(p.allies()), p.receiver)...)
		if r.letApply(p.receiver); hasCaughtUp() {
			return
		}
	}
	r.checkLiveness(raft.None)
}
