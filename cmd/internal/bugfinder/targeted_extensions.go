package bugfinder

import "raftplay/raft"

// These are the names of the rules for membership changes, leadership transfers and reads.
const (
	changesMembers = "Adds and removes nodes"
	changesOnce    = "Makes one membership change at a time"
	commitsFirst   = "Tolerates a membership change before a leader's first commit"
	keepsMembers   = "Keeps its configuration in step with its log"
	handsOver      = "Transfers leadership"
	lateTransfers  = "Tolerates a lost, delayed or duplicated TimeoutNow"
	repeatsReads   = "Tolerates repeated reads"
	forwardsReads  = "Serves no stale reads from a follower"
)

// extensionSchedules holds the targeted schedules for §6, diss. §3.10 and diss. §6.4. A node may reject any
// change that it considers unsafe, so a schedule insists only on those that [run.change] makes.
var extensionSchedules = []targetedSchedule{
	{changesMembers, 3, membership, func(r *run) { // Two of four voters store a command.
		r.electAndCommit(1, n1, n2, n3)
		r.change("join N-4", n2, n4)
		r.commit(2, n1, n4)
	}},
	{changesMembers, 3, membership, func(r *run) { // Only a removed node stores a command.
		r.electAndCommit(1, n1, n2, n3)
		r.change("leave N-3", n2)
		r.propose(n1, 2)
		r.replicate(n1, n3)
	}},
	{changesMembers, 3, membership, func(r *run) { // The leader removes itself, and accepts commands in the meantime.
		r.electAndCommit(1, n1, n2, n3)
		r.expect(r.reconfigure(n1, "leave N-1"), "N-1 rejected its own removal")
		r.perform(Move{Do: doPropose, Node: n1})
		r.replicate(n1, n2)
		r.replicate(n1, n2, n3)
	}},
	{changesMembers, 3, membership, func(r *run) { // Only a learner stores a command, and is then promoted.
		r.electAndCommit(1, n1, n2, n3)
		r.requireSupport("learner N-4")
		r.change("learner N-4", n2, n3, n4)
		r.commit(2, n1, n4)
		r.reconfigure(n1, "join N-4")
		r.replicate(n1, n4)
	}},
	{changesMembers, 3, membership, func(r *run) { // Only the new voters learn of a change of several voters.
		r.electAndCommit(1, n1, n2, n3)
		r.requireSupport("members N-1 N-4 N-5")
		r.reconfigure(n1, "members N-1 N-4 N-5")
		r.propose(n1, 2)
		r.replicate(n1, n4, n5)
	}},
	{changesMembers, 3, membership, func(r *run) { // A leader is replaced in the middle of a change of several voters.
		r.electAndCommit(1, n1, n2, n3)
		r.requireSupport("members N-3 N-4 N-5")
		r.reconfigure(n1, "members N-3 N-4 N-5")
		r.sendEntries(n1, n2, n4)
		r.elect(n2, n3, n4, n5)
	}},
	{changesOnce, 3, membership, func(r *run) { changeTwice(r, "join N-4", "join N-5", false, n4, n5) }},
	{changesOnce, 5, membership, func(r *run) { changeTwice(r, "leave N-4", "leave N-5", false, n2) }},
	{changesOnce, 5, membership, func(r *run) { changeTwice(r, "leave N-4", "leave N-5", true, n2) }},
	{commitsFirst, 4, membership, func(r *run) { // Two leaders each remove the other (raft-dev, July 2015).
		r.electAndCommit(1, n1, n2, n3, n4)
		r.expect(r.reconfigure(n1, "leave N-2"), "N-1 rejected a change")
		r.elect(n2, n3, n4)
		r.reconfigure(n2, "leave N-1")
		r.commit(2, n2, n3)
	}},
	{keepsMembers, 3, membership, func(r *run) { // A new leader overwrites a change.
		r.electAndCommit(1, n1, n2, n3)
		r.expect(r.reconfigure(n1, "leave N-3"), "N-1 rejected a change")
		r.electAndCommit(2, n2, n3)
		r.replicate(n2, n1)
	}},
	{keepsMembers, 5, membership | persistence, func(r *run) { // A node restarts after two changes.
		removeTwo(r, n3)
		r.reboot(n3)
	}},
	{keepsMembers, 5, membership | persistence | snapshots, func(r *run) { // Only its snapshot holds the changes.
		removeTwo(r, n3)
		r.snapshot(n3)
		r.reboot(n3)
	}},
	{keepsMembers, 5, membership | snapshots, func(r *run) { // A node learns of the changes from a snapshot.
		removeTwo(r, n4)
		r.snapshot(n1)
		r.dropBetween(n1, n3)
		r.replicate(n1, n3)
		r.commit(2, n1, n2)
	}},
	{keepsMembers, 3, membership | snapshots, func(r *run) {
		// A snapshot is taken during a change, and a new node needs it.
		r.electAndCommit(1, n1, n2, n3)
		r.expect(r.reconfigure(n1, "join N-4"), "N-1 rejected a change")
		r.snapshot(n1)
		r.dropBetween(n1, n4)
		r.commit(1, n1, n2, n3, n4)
	}},
	{handsOver, 3, transfers, func(r *run) { // The target lags behind, and the leader gets a command.
		r.electAndCommit(2, n1, n3)
		r.dropBetween(n1, n2)
		r.transfer(n1, n2)
		r.perform(Move{Do: doPropose, Node: n1})
		r.replicate(n1, n2)
		r.exchange(n2, n1, n3)
		r.expect(r.isLeader(n2), "N-2 did not take over")
	}},
	{handsOver, 3, transfers, func(r *run) {
		// The target lags behind and is unreachable, so the leader must give up before it sends TimeoutNow.
		r.electAndCommit(1, n1, n3)
		r.transfer(n1, n2)
		r.checkLiveness(n2)
	}},
	{handsOver, 3, transfers, func(r *run) {
		// The old leader votes for the new one, and times out before its first heartbeat.
		r.electAndCommit(1, n1, n2, n3)
		r.transfer(n1, n2)
		r.deliver(n1, n2)
		r.deliver(n2, n1)
		r.exchange(n2, n3)
		r.fireTimer(n1)
	}},
	{handsOver, 3, transfers | reads, func(r *run) { // The old leader has reads from before and after the transfer.
		r.electAndCommit(1, n1, n2, n3)
		r.read(n1)
		r.exchange(n1, n2, n3)
		r.read(n1)
		r.transfer(n1, n2)
		r.deliver(n1, n2)
		r.exchange(n2, n3)
		r.commit(1, n2, n3)
		r.read(n1)
		r.exchange(n1, n3)
	}},
	{handsOver, 3, transfers | membership, func(r *run) { // The target is being removed.
		r.electAndCommit(1, n1, n2, n3)
		r.transfer(n1, n2)
		r.hold(n1, n2, timeoutNow)
		r.reconfigure(n1, "leave N-2")
		r.replicate(n1, n3)
		r.release(n1, n2)
		r.exchange(n2, n1, n3)
	}},
	{handsOver, 3, transfers | membership, func(r *run) { // The new leader inherits a change, and is asked for another.
		r.electAndCommit(1, n1, n2, n3)
		r.expect(r.reconfigure(n1, "join N-4"), "N-1 rejected a change")
		r.transfer(n1, n2)
		r.exchange(n1, n2)
		r.exchange(n2, n1, n3, n4)
		r.reconfigure(n2, "leave N-1")
	}},
	{lateTransfers, 3, transfers, func(r *run) { // TimeoutNow arrives in a later term.
		r.electAndCommit(1, n1, n2, n3)
		r.transfer(n1, n2)
		r.hold(n1, n2, timeoutNow)
		r.electAndCommit(1, n3, n1, n2)
		r.release(n1, n2)
	}},
	{lateTransfers, 3, transfers, func(r *run) { // Copies of TimeoutNow reach a candidate and a leader.
		r.electAndCommit(1, n1, n2, n3)
		r.transfer(n1, n2)
		r.performOnAll(doDuplicate, onLink(n1, n2, unheldMessages))
		r.performOnAll(doDuplicate, onLink(n1, n2, unheldMessages))
		r.deliverAtMost(onLink(n1, n2, unheldMessages), 2)
		r.exchange(n2, n3)
		r.deliver(n1, n2)
	}},
	{lateTransfers, 3, transfers, func(r *run) { // The target is unreachable, so the leader must give up.
		r.electAndCommit(1, n1, n2, n3)
		r.transfer(n1, n2)
		r.checkLiveness(n2)
	}},
	{repeatsReads, 3, reads, func(r *run) { confirmLate(r, n1, func() { r.repeatRead(n1, 1) }) }},
	{repeatsReads, 3, reads | forwarding, func(r *run) { confirmLate(r, n2, func() { r.release(n2, n1) }) }},
	{forwardsReads, 5, reads | forwarding, func(r *run) { // A follower asks a deposed leader.
		r.electAndCommit(1, n1, n2, n3)
		r.electAndCommit(1, n3, n4, n5)
		r.read(n2)
		r.exchange(n1, n2)
	}},
	{forwardsReads, 3, reads | forwarding, func(r *run) { // A lagging follower gets the answer to an earlier read.
		r.electAndCommit(1, n1, n2, n3)
		r.read(n3)
		r.deliver(n3, n1)
		r.exchange(n1, n2)
		r.hold(n1, n3, readMessage)
		r.commit(1, n1, n2)
		r.dropBetween(n1, n3)
		r.read(n3)
		r.release(n1, n3)
	}},
}

// reconfigure asks a leader for a membership change, such as "leave N-3", and reports whether it accepted.
func (r *run) reconfigure(leader raft.NodeID, command string) bool {
	before := r.replies[leader]
	r.perform(Move{Do: doReconfigure, Node: leader, Command: command})
	return r.replies[leader] != before && r.replies[leader].Accepted != nil
}

// requireSupport marks the schedule as inapplicable if the leader N-1 would reject a kind of change that is optional.
func (r *run) requireSupport(command string) {
	r.isInapplicable = r.missed == "" && !r.clone().reconfigure(n1, command)
}

// change makes N-1, which must be the leader, complete a membership change with the help of the followers.
func (r *run) change(command string, followers ...raft.NodeID) {
	target, _, _ := configurationOf(r.replies[n1]).MembershipTarget(command)
	r.reconfigure(n1, command)
	r.replicate(n1, followers...)
	r.sendEntries(n1, followers...) // Joint consensus takes another round.
	r.expect(configurationOf(r.replies[n1]) == target, "%s did not complete the change %q", n1, command)
}

func (r *run) transfer(leader, target raft.NodeID) {
	steps := len(r.steps)
	r.perform(Move{Do: doTransfer, Node: leader, To: target})
	r.expect(len(r.steps) > steps, "%s could not be asked to transfer leadership", leader)
}

// changeTwice asks N-1 for two changes at once, and lets it commit on followers that are a majority only after both.
// If isHelped is true, N-3 stores the changes but never learns that they are committed. That matters for nodes on which
// a change takes effect only when it is applied.
func changeTwice(r *run, first, second string, isHelped bool, followers ...raft.NodeID) {
	r.electAndCommit(1, n1, r.all.Without(n1).IDs()...)
	isAccepted := r.reconfigure(n1, first)
	r.expect(isAccepted, "N-1 rejected a change")
	r.reconfigure(n1, second) // A correct leader may reject this one.

	if isHelped {
		r.fireTimer(n1)
		r.deliver(n1, n3)
		r.deliver(n3, n1)
		r.replicate(n1, followers...)
	}

	r.propose(n1, 2)
	r.replicate(n1, followers...)
}

// removeTwo shrinks five voters to three with the help of N-2 and another node, which then misses two commands.
func removeTwo(r *run, other raft.NodeID) {
	r.electAndCommit(1, n1, n2, other)
	r.change("leave N-5", n2, other)
	r.change("leave N-4", n2, other)
	r.commit(2, n1, n2)
}

// confirmLate delays N-3's confirmation of a read at the node first until N-1 has been deposed and has a new read. It
// calls repeat to make N-1 see the old read again. A leader that names a round of heartbeats after a read
// then takes the confirmation for both reads (etcd-io/raft PR 397).
func confirmLate(r *run, first raft.NodeID, repeat func()) {
	r.electAndCommit(1, n1, n2, n3)
	r.read(first)
	if first != n1 { // A follower forwards the read, and a copy of that message is held for repeat.
		r.performOnAll(doDuplicate, onLink(first, n1, unheldMessages))
		r.deliverAtMost(onLink(first, n1, unheldMessages), 1)
		r.hold(first, n1, readMessage)
	}

	// N-2 confirms the read, while the confirmation of N-3 is delayed.
	r.fireTimer(n1)
	r.deliver(n1, n3)
	r.hold(n3, n1, appendReply)
	r.exchange(n1, n2)

	// N-1 does not hear of the new leader's command, so its next read would be stale.
	r.electAndCommit(1, n2, n3)
	r.read(n1)
	repeat()
	r.release(n3, n1)
}
