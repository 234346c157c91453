package bugfinder

import (
	"slices"

	"raftplay/raft"
)

// This file holds the probes that attack what a leader believes about a follower's log, which Figure 2 calls matchIndex
// and nextIndex. They delay the follower's replies while the leader moves on. The leader then accepts commands that
// lack only that follower's acknowledgment, and receives the old replies. If it commits a command, the nodes that lack
// the command elect a leader.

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

// attackLeader delays the follower's replies to a request and to its repetition, and attacks the leader with them after
// each interlude. It reports whether the leader accepted a command in the meantime.
func (p probe) attackLeader(r *run) (isReached bool) {
	leader, follower := p.sender, p.receiver
	if !r.isLeader(leader) {
		return false
	}

	pair := raft.SetOf(leader, follower)
	involvesOthers := func(m message) bool { return raft.SetOf(m.ref.From, m.to) != pair }
	r.performOnAll(doDrop, involvesOthers)
	p.delayReplies(r)

	for _, interlude := range interludes {
		attacked := r.clone()
		if isWorthAttacking := interlude(p, attacked); isWorthAttacking {
			acceptedCommands := p.attackBelief(attacked)
			isReached = isReached || acceptedCommands
		}
		p.collect(attacked)
	}
	return isReached
}

// delayReplies holds the follower's replies to the leader's current request and to a repetition of it, and a copy of
// each reply. It also holds a second repetition, which the follower answers only when the replies arrive.
func (p probe) delayReplies(r *run) {
	leader, follower := p.sender, p.receiver
	isRequest := onLink(leader, follower, unheldMessages)
	isReply := onLink(follower, leader, unheldMessages)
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

// fallBehindFollower reelects the leader, and then takes the follower to an even later term. The follower's answer to
// the delayed request then involves three different terms. Three nodes are enough to show that.
func (p probe) fallBehindFollower(r *run) bool {
	if r.all.Len() > 3 {
		return false
	}
	p.reelect(r)
	r.dropBetween(p.sender, p.receiver)
	r.dropSentDuring(func() { r.fireTimer(p.receiver) })
	return r.term(p.receiver) > r.term(p.sender)
}

// replaceEntries makes the leader send the follower new entries, lose them to a rival, and win a later term with a
// shorter log. Among five nodes, the follower acknowledges the entries, and isLate delays that reply. Among three, it
// must not receive them in time, because they would be committed. It always returns true, which tells
// [probe.attackLeader] to continue.
func (p probe) replaceEntries(r *run, isLate bool) bool {
	const doomedCommands = 4
	leader, follower := p.sender, p.receiver
	rival := p.others[len(p.others)-1]
	voters := p.others[:len(p.others)-1]

	// The leader sends new entries to the follower only.
	r.replicate(leader, r.all.Without(leader).IDs()...)
	r.propose(leader, doomedCommands)
	r.sendAgain(leader, follower)
	switch {
	case len(voters) == 0: // Among three nodes, the follower is the only voter.
		r.hold(leader, follower, entriesRequest)
		voters = []raft.NodeID{follower}
	case isLate:
		r.holdSentDuring(func() { r.deliver(leader, follower) })
	default:
		r.sendEntries(leader, follower)
	}

	// The rival overwrites those entries on the leader, which then wins again.
	r.elect(rival, voters...)
	r.propose(rival, 1)
	r.sendEntries(rival, leader)
	r.elect(leader, voters...)
	return true
}

// attackBelief gives the leader new commands that are one acknowledgment short of a majority, and delivers the delayed
// messages. It reports whether the leader accepted the commands.
func (p probe) attackBelief(r *run) bool {
	leader := p.sender
	if !r.isLeader(leader) {
		return false
	}
	p.result.Schedules++

	// Some leaders count the replicas of an entry only when a reply succeeds, so another node's reply follows the
	// attack. Among three nodes, that reply must predate the commands, or it would give them a real majority.
	allies := p.allies()
	witness := p.others[len(p.others)-1]
	if len(allies) == 0 {
		r.sendEntries(leader, witness)
		r.sendAgain(leader, witness)
		r.holdSentDuring(func() { r.deliver(leader, witness) })
	}

	const newCommands = 2
	isAccepted := r.tryPropose(leader, newCommands)
	if !isAccepted {
		return false
	}
	firstNewIndex := r.oracle.LastAccepted - newCommands + 1

	p.deliverDelayed(r)
	r.release(witness, leader)
	if len(allies) > 0 {
		r.sendEntries(leader, allies...)
	}

	// A leader that has applied a new command has miscounted, and a takeover then loses that command.
	r.letApply(leader)
	if r.oracle.Nodes[leader].Applied >= firstNewIndex {
		p.takeOverWithoutSender(r)
	}
	p.checkNextIndex(r)
	return true
}

// deliverDelayed attacks the leader with the follower's held replies, and with its answers to the held requests. It
// drops the leader's new requests, so that the follower does not receive the new commands.
func (p probe) deliverDelayed(r *run) {
	leader, follower := p.sender, p.receiver
	r.dropBetween(leader, follower)
	r.markAttack(func() {
		r.release(follower, leader)
		r.dropBetween(leader, follower)
		r.release(leader, follower)
		r.deliver(follower, leader)
	})
}

// checkNextIndex lets the leader repair the follower's log. A wrong nextIndex shows as a panic, a wrong command or a
// stall. The liveness check is expensive, so it runs only if the follower does not catch up at once, and only until
// the search knows a stall.
func (p probe) checkNextIndex(r *run) {
	if len(p.stalls) > 0 || !r.isLeader(p.sender) {
		return
	}

	const maxRounds = 2 * probeRounds
	maxSteps := len(r.steps) + maxDeliveries
	followers := append(slices.Clone(p.allies()), p.receiver)
	for round := 0; round < maxRounds && len(r.steps) < maxSteps; round++ {
		r.sendEntries(p.sender, followers...)
		r.letApply(p.receiver)
		if r.hasAppliedLastCommand(p.receiver) {
			return
		}
	}
	r.checkLiveness(raft.None)
}
