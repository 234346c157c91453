package bugfinder

import (
	"slices"

	"raftplay/raft"
)

// This file holds the probes that attack a node after it has promised a vote or the storage of entries.
// They run on three nodes.

const (
	// probeRounds is the number of timers after which a probe stops waiting for a node to campaign,
	// send a snapshot or commit.
	probeRounds = 4
	// probeWaits is the number of times that a rival asks for a vote, leaseTickMs apart, if the nodes
	// may reject early requests.
	probeWaits = 4
)

// attack classifies an attack with a late message.
type attack struct {
	delivery
	kind probeKind
}

// compaction classifies the state of the other nodes when a follower compacts a command that only
// it and the leader store.
type compaction struct{ leaderHasSnapshot, thirdHasApplied bool }

// attackVote lets a rival campaign for the same term before the voter answers, and then asks the attacked voter again.
// It reports whether the rival would have received the vote by asking first.
func (p probe) attackVote(r *run) bool {
	candidate, voter := p.sender, p.receiver
	rival := p.others[0]
	term := r.inFlight[len(r.inFlight)-1].term // returnTo has left a copy of the candidate's request last in flight.

	// The rival campaigns until it reaches the candidate's term. A leader has to lose its role first.
	if r.isLeader(rival) {
		r.reboot(rival)
	}
	for round := 0; round < probeRounds && r.term(rival) < term; round++ {
		oldTerm := r.term(rival)
		newMessages := r.fireTimerAmong(rival, voter)
		r.deliverUntil(newMessages, maxDeliveries, func() bool { return r.term(rival) > oldTerm })
	}

	// The attack shows nothing if the voter would reject the rival anyway.
	isEligible := r.clone().askForVote(rival, voter, term)
	if !isEligible {
		return false
	}

	r.deliver(candidate, voter)
	r.deliver(voter, candidate)
	p.attackReceiver(r, func(attacked *run) { p.askForSecondVote(attacked, rival, term) })
	return true
}

// askForSecondVote lets rival ask the receiver, which has already voted in term, and complete its election if it gets
// the vote. It does so in copies of r, and collects their findings.
func (p probe) askForSecondVote(r *run, rival raft.NodeID, term uint64) {
	voter := p.receiver
	involvesVoter := func(m message) bool { return m.term == term && (m.to == voter || m.ref.From == voter) }

	for wait := 0; wait < probeWaits && r.term(voter) == term; wait++ {
		asked := r.clone()
		mayBeGranted := asked.askForVote(rival, voter, term)
		if mayBeGranted {
			asked.deliverAtMost(involvesVoter, maxDeliveries)
		}
		p.collect(asked)

		// A sticky node may reject all requests for a while after it starts or hears from a leader (diss. §4.2.3).
		if !p.isSticky {
			return
		}
		r.tick(leaseTickMs, voter)
	}
}

// askForVote delivers the candidate's requests for a term to the voter, even if they are held. It reports whether the
// voter granted one or may still do so, because some nodes answer in a later step.
func (r *run) askForVote(candidate, voter raft.NodeID, term uint64) bool {
	first := len(r.steps)
	r.performOnAll(doDeliver, func(m message) bool {
		mayAskForVote := m.ref.Type == "RequestVote" || m.ref.Type == ""
		return m.link() == [2]raft.NodeID{candidate, voter} && m.term == term && mayAskForVote
	})

	return slices.ContainsFunc(r.steps[first:], func(s step) bool {
		granted, answered := s.answer()
		mayAnswerLater := s.Do == doDeliver && !answered
		return granted || mayAnswerLater
	})
}

// attackEntries lets either node compact its log before the leader hears the follower's answer, and then attacks a
// commit. It reports whether a command was committed.
func (p probe) attackEntries(r *run) bool {
	leader, follower := p.sender, p.receiver
	if !r.isLeader(leader) {
		return false
	}
	p.attackAcknowledgment(r.clone())

	// In a copy of the run, the follower compacts and its answer is lost, so the next request overlaps its snapshot.
	lost := r.clone()
	lost.dropSentDuring(func() { lost.deliver(leader, follower) })
	lost.letApply(follower)
	if hasCompacted := lost.compact(follower); hasCompacted {
		p.attackCommit(lost)
	}
	p.collect(lost)

	// In the run itself, the leader compacts, and its snapshot of what the follower is about to store is delayed.
	r.holdSentDuring(func() { r.compactAndSend(leader, follower) })
	r.exchange(leader, follower)
	return p.attackCommit(r)
}

// compactAndSend makes a leader take a snapshot if it can, and then gives it a few timers to send
// that snapshot to follower.
func (r *run) compactAndSend(leader, follower raft.NodeID) {
	if hasCompacted := r.compact(leader); !hasCompacted {
		return
	}

	isSnapshot := func(m message) bool { return m.to == follower && m.ref.Type == "InstallSnapshot" && !m.held }
	for round := 0; round < probeRounds && !slices.ContainsFunc(r.inFlight, isSnapshot); round++ {
		r.fireTimer(leader)
	}
}

// attackAcknowledgment restarts the follower if its answer commits entries. It adds no command, because saving that
// command would also save what the follower has failed to save for this request.
func (p probe) attackAcknowledgment(r *run) {
	leader, follower := p.sender, p.receiver
	applied := r.oracle.Nodes[leader].Applied
	r.deliver(leader, follower)
	r.deliver(follower, leader)
	r.letApply(leader)

	hasCommitted := r.oracle.Nodes[leader].Applied > applied
	if hasCommitted && p.result.Features.Persistence {
		p.result.Schedules++
		r.markAttack(func() { r.reboot(follower) })
		p.takeOverWithoutSender(r)
	}
	p.collect(r)
}

// compact makes a node take a snapshot, and reports whether it had anything to take one of.
func (r *run) compact(id raft.NodeID) bool {
	steps := len(r.steps)
	r.perform(Move{Do: doSnapshot, Node: id})
	return len(r.steps) > steps
}

// tryPropose proposes count commands, and reports whether the leader accepted any of them.
func (r *run) tryPropose(leader raft.NodeID, count int) bool {
	before := r.oracle.ProposalCount()
	r.propose(leader, count)
	return r.oracle.ProposalCount() != before
}

// commitQuietly commits a new command with one follower, and stops before the follower learns of the commit. It reports
// whether the leader applied the command.
func (r *run) commitQuietly(leader, follower raft.NodeID) bool {
	isAccepted := r.tryPropose(leader, 1)
	if !isAccepted {
		return false
	}

	isCommitted := func() bool { return r.hasAppliedLastCommand(leader) }
	for round := 0; round < probeRounds && !isCommitted() && r.isLeader(leader); round++ {
		if round > 0 { // The leader may have sent the command without waiting for a heartbeat.
			r.fireTimer(leader)
		}
		r.deliverUntil(between(leader, follower), maxDeliveries/probeRounds, isCommitted)
		r.letApply(leader)
	}
	return isCommitted()
}

// attackCommit commits a command that only the leader and the follower store, and then lets the attacked follower and
// the third node elect a leader. It reports whether the command was committed.
func (p probe) attackCommit(r *run) bool {
	leader, follower := p.sender, p.receiver
	third := p.others[0]
	isCommitted := r.commitQuietly(leader, follower)
	if !isCommitted {
		return false
	}

	index := r.oracle.LastAccepted
	exploit := func(attacked *run) { p.takeOverIfLost(attacked, index) }
	p.attackReceiver(r, exploit)

	// Repeat the attack after a compaction, but only once for each state of the other nodes.
	state := compaction{
		leaderHasSnapshot: r.oracle.Nodes[leader].Snapshot > 0,
		thirdHasApplied:   r.oracle.Nodes[third].Applied > 0,
	}
	if p.result.Features.Snapshots && !p.compactions[state] {
		p.compactions[state] = true
		r.replicate(leader, follower)
		r.compact(follower) // From here on, the follower has the command only in its snapshot.
		p.attackReceiver(r, exploit)

		// The third node lacks the command, so it must not be able to overwrite it even after the follower restarts.
		r.markAttack(func() { r.reboot(follower) })
		r.electAndCommit(1, third, follower)
	}
	return true
}

// takeOverIfLost makes the follower campaign, and tries to overwrite the committed entry at index unless the follower's
// request for votes shows that its log still reaches that far.
func (p probe) takeOverIfLost(r *run, index uint64) {
	follower := p.receiver
	r.letApply(follower)
	isNew := r.fireTimerAmong(follower, p.others[0])

	showsEntry := func(m message) bool { return isNew(m) && valueOf(view(m.Message).LastLogIndex) >= index }
	if !slices.ContainsFunc(r.inFlight, showsEntry) {
		p.takeOverWithoutSender(r)
	}
}

// takeOverWithoutSender lets the last of the other nodes, and then the receiver, try to overwrite the log in copies of
// r. Only the smallest majority that includes both takes part, which leaves out the sender.
func (p probe) takeOverWithoutSender(r *run) {
	laterHalf := p.others[len(p.others)/2:]
	majority := raft.SetOf(laterHalf...).With(p.receiver)
	lastOther := p.others[len(p.others)-1]

	for _, candidate := range []raft.NodeID{lastOther, p.receiver} {
		ending := r.clone()
		ending.electAndCommit(1, candidate, majority.Without(candidate).IDs()...)
		if isClean := p.collect(ending); !isClean {
			return
		}
	}
}

// attackReceiver calls exploit for copies of r in which the receiver has restarted, has received one of the
// messages in flight, or has received that message between two restarts. The second restart shows what the
// node saved for the message.
func (p probe) attackReceiver(r *run, exploit func(*run)) {
	try := func(moves func(*run)) {
		p.result.Schedules++
		attacked := r.clone()
		attacked.markAttack(func() { moves(attacked) })
		exploit(attacked)
		p.collect(attacked)
	}

	canRestart := p.result.Features.Persistence
	if canRestart {
		try(func(attacked *run) { attacked.reboot(p.receiver) })
	}

	for _, late := range r.inFlight {
		if late.to != p.receiver {
			continue
		}

		// The whole phase tries each class of attack only once.
		class := p.classifyAttack(r, late)
		if p.attacks[class] {
			continue
		}
		p.attacks[class] = true

		isLate := func(m message) bool { return m.id == late.id }
		try(func(attacked *run) { attacked.performOnAll(doDeliver, isLate) })
		if canRestart {
			try(func(attacked *run) {
				attacked.reboot(p.receiver)
				attacked.performOnAll(doDeliver, isLate)
				attacked.reboot(p.receiver)
			})
		}
	}
}

// classifyAttack returns the class of an attack that delivers late to the receiver in r.
func (p probe) classifyAttack(r *run, late message) attack {
	node := &r.oracle.Nodes[p.receiver]
	receiver := nodeSummary{term: r.term(p.receiver), applied: node.Applied, snapshot: node.Snapshot}
	return attack{delivery: classifyDelivery(late, receiver), kind: p.kind}
}
