package bugfinder

import (
	"slices"

	"raftplay/raft"
)

// This file holds the probes that attack a node after it has promised a vote or the storage of entries. They run on three nodes.

const (
	// probeRounds is the number of timers after which a probe stops waiting for a node to campaign, send a snapshot or commit.
	probeRounds = 4
	// probeWaits is the number of times that a rival asks for a vote, leaseTickMs apart, if the nodes may refuse early requests.
	probeWaits = 4
)

// attack classifies an attack with a late message.
type attack struct {
	delivery
	kind probeKind
}

// compaction classifies the state of the other nodes when a follower compacts a command that only it and the leader store.
type compaction struct{ leaderHasSnapshot, thirdHasApplied bool }

// attackVote lets a rival campaign for the same term before the voter answers, and then asks the attacked voter again.
// It reports whether the rival would have received the vote by asking first.
func (p probe) attackVote(r *run) bool {
	candidate, voter, rival := p.sender, p.receiver, p.others[0]
	term := r.inFlight[len(r.inFlight)-1].term
	if r.isLeader(rival) {
		r.reboot(rival)
	}
	for round := 0; round < probeRounds && r.term(rival) < term; round++ {
		before := r.term(rival)
		r.deliverUntil(r.fireTimerAmong(rival, voter), maxDeliveries, func() bool { return r.term(rival) > before })
	}
	if !r.clone().askForVote(rival, voter, term) {
		return false
	}
	r.deliver(candidate, voter)
	r.deliver(voter, candidate)
	involvesVoter := func(m message) bool { return m.term == term && (m.to == voter || m.ref.From == voter) }
	p.attackReceiver(r, func(r *run) {
		// A node may refuse all requests for a while after it starts or hears from a leader (diss. §4.2.3).
		for wait := 0; wait < probeWaits && r.term(voter) == term; wait++ {
			asked := r.clone()
			if asked.askForVote(rival, voter, term) {
				asked.deliverUntil(involvesVoter, maxDeliveries, nil)
			}
			if p.collect(asked); !p.isSticky {
				return
			}
			r.tick(leaseTickMs, voter)
		}
	})
	return true
}

// askForVote delivers the candidate's requests for a term to the voter, even if they are held. It reports whether the voter granted
// one or may still do so, because some nodes answer in a later step.
func (r *run) askForVote(candidate, voter raft.NodeID, term uint64) bool {
	first := len(r.steps)
	r.performOnAll(doDeliver, func(m message) bool {
		mayAskForVote := m.ref.Type == "RequestVote" || m.ref.Type == ""
		return m.link() == [2]raft.NodeID{candidate, voter} && m.term == term && mayAskForVote
	})
	return slices.ContainsFunc(r.steps[first:], func(s step) bool {
		ok, answered := s.answer()
		return ok || s.Do == doDeliver && !answered
	})
}

// attackEntries lets either node compact its log before the leader hears the follower's answer, and then attacks a commit.
// It reports whether a command was committed.
func (p probe) attackEntries(r *run) bool {
	leader, follower := p.sender, p.receiver
	if !r.isLeader(leader) {
		return false
	}
	p.attackAcknowledgment(r.clone())
	lost := r.clone()
	lost.dropSentDuring(func() { lost.deliver(leader, follower) })
	if lost.letApply(follower); lost.compact(follower) { // The leader's next request overlaps the follower's snapshot.
		p.attackCommit(lost)
	}
	p.collect(lost)
	r.holdSentDuring(func() { // The leader may send a snapshot of what the follower is about to store, on any of its timers.
		if !r.compact(leader) {
			return
		}
		isSnapshot := func(m message) bool { return m.to == follower && m.ref.Type == "InstallSnapshot" && !m.held }
		for round := 0; round < probeRounds && !slices.ContainsFunc(r.inFlight, isSnapshot); round++ {
			r.fireTimer(leader)
		}
	})
	r.exchange(leader, follower)
	return p.attackCommit(r)
}

// attackAcknowledgment restarts the follower if its answer commits entries. It adds no command, because saving that command would
// also save what the follower has failed to save for this request.
func (p probe) attackAcknowledgment(r *run) {
	leader, follower := p.sender, p.receiver
	applied := r.oracle.Nodes[leader].Applied
	r.deliver(leader, follower)
	r.deliver(follower, leader)
	if r.letApply(leader); r.oracle.Nodes[leader].Applied > applied && p.result.Features.Persistence {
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

// commitQuietly commits a new command with one follower, and stops before the follower learns of the commit. It reports whether
// the leader applied the command.
func (r *run) commitQuietly(leader, follower raft.NodeID) bool {
	accepted := r.oracle.ProposalCount()
	if r.propose(leader, 1); r.oracle.ProposalCount() == accepted {
		return false
	}
	isCommitted := func() bool { return r.oracle.Nodes[leader].Applied >= r.oracle.LastAccepted }
	for round := 0; round < probeRounds && !isCommitted() && r.isLeader(leader); round++ {
		if round > 0 {
			r.fireTimer(leader)
		}
		r.deliverUntil(between(leader, follower), maxDeliveries/probeRounds, isCommitted)
		r.letApply(leader)
	}
	return isCommitted()
}

// attackCommit commits a command that only the leader and the follower store, and then lets the attacked follower and the third node
// elect a leader. It reports whether the command was committed.
func (p probe) attackCommit(r *run) bool {
	leader, follower, third := p.sender, p.receiver, p.others[0]
	if !r.commitQuietly(leader, follower) {
		return false
	}
	index := r.oracle.LastAccepted
	exploit := func(r *run) {
		r.letApply(follower)
		sent := r.fireTimerAmong(follower, third)
		showsCommand := func(m message) bool { return sent(m) && valueOf(view(m.Message).LastLogIndex) >= index }
		if !slices.ContainsFunc(r.inFlight, showsCommand) { // The follower's request for votes shows whether it still has the command.
			p.takeOverWithoutSender(r)
		}
	}
	p.attackReceiver(r, exploit)
	c := compaction{leaderHasSnapshot: r.oracle.Nodes[leader].Snapshot > 0, thirdHasApplied: r.oracle.Nodes[third].Applied > 0}
	if p.result.Features.Snapshots && !p.compactions[c] {
		p.compactions[c] = true
		r.replicate(leader, follower)
		r.compact(follower) // From here on, the follower has the command only in its snapshot.
		p.attackReceiver(r, exploit)
		r.markAttack(func() { r.reboot(follower) })
		r.electAndCommit(1, third, follower)
	}
	return true
}

// takeOverWithoutSender lets the last of the other nodes, and then the receiver, try to overwrite the log in copies of r. Only
// the smallest majority that includes both takes part, which leaves out the sender.
func (p probe) takeOverWithoutSender(r *run) {
	voters := raft.SetOf(p.others[len(p.others)/2:]...).With(p.receiver)
	for _, id := range []raft.NodeID{p.others[len(p.others)-1], p.receiver} {
		ending := r.clone()
		if ending.electAndCommit(1, id, voters.Without(id).IDs()...); !p.collect(ending) {
			return
		}
	}
}

// attackReceiver calls exploit for copies of r in which the receiver has restarted, has received one of the messages in flight, or has
// received that message between two restarts. The second restart shows what the node saved for the message.
func (p probe) attackReceiver(r *run, exploit func(*run)) {
	id, node := p.receiver, r.oracle.Nodes[p.receiver]
	try := func(moves func(*run)) {
		p.result.Schedules++
		attacked := r.clone()
		attacked.markAttack(func() { moves(attacked) })
		exploit(attacked)
		p.collect(attacked)
	}
	canRestart := p.result.Features.Persistence
	if canRestart {
		try(func(r *run) { r.reboot(id) })
	}
	for _, late := range r.inFlight {
		if late.to != id {
			continue
		}
		deliver := func(r *run) { r.performOnAll(doDeliver, func(m message) bool { return m.id == late.id }) }
		a := attack{delivery: classifyDelivery(late, nodeSummary{term: r.term(id), applied: node.Applied, snapshot: node.Snapshot}), kind: p.kind}
		if p.attacks[a] {
			continue
		}
		p.attacks[a] = true
		if try(deliver); canRestart {
			try(func(r *run) { r.reboot(id); deliver(r); r.reboot(id) })
		}
	}
}
