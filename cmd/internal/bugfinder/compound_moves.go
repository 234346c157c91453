package bugfinder

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
	"raftplay/raft/trace"
)

// This file holds the compound moves from which schedules are built. A compound move has an
// intended outcome, such as "N-1 is elected by N-2", and chooses single moves according to how the
// nodes react. If the nodes behave differently than it expects, it notes that with [run.expect], and the
// run goes on. That is safe, because the oracle's verdicts hold for any run.

const (
	maxDeliveries = 100 // maxDeliveries ends an exchange between nodes that never stop sending.
	pollMs        = 20  // pollMs is long enough for a node that polls for committed entries to apply them.
)

func (r *run) fireTimer(ids ...raft.NodeID) {
	for _, id := range ids {
		r.perform(Move{Do: doTimer, Node: id})
	}
}

// fireTimerAmong fires the timer of hub, and returns a filter for the messages that hub and the
// peers exchange from then on.
func (r *run) fireTimerAmong(hub raft.NodeID, peers ...raft.NodeID) filter {
	linked := between(hub, peers...)
	lastOldID := r.lastID
	r.fireTimer(hub)
	return func(m message) bool { return linked(m) && m.id > lastOldID }
}

// tick lets ms milliseconds pass on the clock of each of the nodes, if they have clocks.
func (r *run) tick(ms int64, ids ...raft.NodeID) {
	if !r.search.canTick {
		return
	}
	for _, id := range ids {
		r.perform(Move{Do: doTick, Node: id, Amount: ms})
	}
}

func (r *run) propose(leader raft.NodeID, count int) {
	for range count {
		accepted := r.oracle.ProposalCount()
		r.perform(Move{Do: doPropose, Node: leader})
		r.expect(r.oracle.ProposalCount() > accepted, "%s did not accept a command", leader)
	}
}

// reboot crashes and restarts each of the nodes.
func (r *run) reboot(ids ...raft.NodeID) {
	for _, id := range ids {
		r.perform(Move{Do: doCrash, Node: id})
		r.perform(Move{Do: doRestart, Node: id})
	}
}

// snapshot makes each of the nodes take a snapshot of all that it has applied.
func (r *run) snapshot(ids ...raft.NodeID) {
	for _, id := range ids {
		r.perform(Move{Do: doSnapshot, Node: id})
		hasSnapshot := r.oracle.Nodes[id].Snapshot > 0
		r.expect(hasSnapshot || !r.search.result.Features.Snapshots, "%s had applied nothing to take a snapshot of", id)
	}
}

// filter selects messages in flight.
type filter func(message) bool

// between selects the messages between hub and any of the peers, unless they are held.
func between(hub raft.NodeID, peers ...raft.NodeID) filter {
	return func(m message) bool {
		if m.held {
			return false
		}
		if m.ref.From == hub && slices.Contains(peers, m.to) {
			return true
		}
		return m.to == hub && slices.Contains(peers, m.ref.From)
	}
}

// performOnAll delivers, drops or duplicates the selected messages, but not the messages that the
// nodes send as a result.
func (r *run) performOnAll(do string, selected filter) {
	// Each move changes r.inFlight, so the loop tracks its position by message IDs, which only increase.
	lastID := r.lastID
	var doneID trace.MessageID
	isPending := func(m message) bool { return doneID < m.id && m.id <= lastID && selected(m) }

	for r.isActive() {
		i := slices.IndexFunc(r.inFlight, isPending)
		if i < 0 {
			return
		}
		doneID = r.inFlight[i].id
		r.performOnMessage(do, i)
		r.awaitReply()
	}
}

// deliverUntil delivers at most limit selected messages, oldest first, including those that the nodes
// send as a result. It stops early once done, if not nil, returns true.
func (r *run) deliverUntil(selected filter, limit int, done func() bool) {
	for ; limit > 0 && r.isActive(); limit-- {
		if done != nil && done() {
			return
		}
		i := slices.IndexFunc(r.inFlight, selected)
		if i < 0 {
			return
		}
		r.performOnMessage(doDeliver, i)
		r.awaitReply()
	}
}

// deliverAtMost is like [run.deliverUntil], but stops only at the limit or when no selected message is left.
func (r *run) deliverAtMost(selected filter, limit int) { r.deliverUntil(selected, limit, nil) }

// awaitReply gives a node a short tick if the last step delivered a request that the node has yet to answer, and
// the nodes are known to answer late. It does not wait for a node that is busy or paused, which can take far longer.
func (r *run) awaitReply() {
	if !r.search.repliesLate || !r.isActive() {
		return
	}

	s := r.lastStep()
	if !s.deliversKnownRequest() || s.after == nil || s.sendsReply() {
		return
	}
	if len(s.after.Paused) == 0 && !r.leavesNodeBusy(*s) {
		r.tick(pollMs, s.node)
	}
}

// sendsReply reports whether the node sends a message in s that it has marked as a reply.
func (s *step) sendsReply() bool {
	return s.after != nil && slices.ContainsFunc(s.after.Messages, func(m nodeproto.Message) bool { return m.Reply })
}

// exchange delivers messages between hub and the peers until none is left.
func (r *run) exchange(hub raft.NodeID, peers ...raft.NodeID) {
	r.deliverAtMost(between(hub, peers...), maxDeliveries)
}

// These are the values of the parameter held of [onLink].
const (
	heldMessages   = true
	unheldMessages = false
)

// onLink selects the messages from one node to another that are held, or those that are not.
func onLink(from, to raft.NodeID, held bool) filter {
	return func(m message) bool { return m.ref.From == from && m.to == to && m.held == held }
}

// deliver delivers the messages from one node to another, but not the replies.
func (r *run) deliver(from, to raft.NodeID) {
	r.performOnAll(doDeliver, onLink(from, to, unheldMessages))
}

// dropBetween drops the messages between hub and the peers.
func (r *run) dropBetween(hub raft.NodeID, peers ...raft.NodeID) {
	r.performOnAll(doDrop, between(hub, peers...))
}

// sendAgain drops the messages between a leader and a follower, and waits for the leader's next request
// to that follower. It fires the timer more than once for a leader that has a timer for each follower.
func (r *run) sendAgain(leader, follower raft.NodeID) {
	r.dropBetween(leader, follower)
	for range r.all.Len() {
		hasRequest := slices.ContainsFunc(r.inFlight, onLink(leader, follower, unheldMessages))
		if hasRequest || !r.isLeader(leader) {
			return
		}
		r.fireTimer(leader)
	}
}

// hold delays all messages from one node to another until release. It expects one of them to be of the given kind.
func (r *run) hold(from, to raft.NodeID, kind messageKind) {
	r.expect(r.hasSent(from, to, kind), "%s sent %s no %s that could be delayed", from, to, kind)
	for i, m := range r.inFlight {
		r.inFlight[i].held = m.held || onLink(from, to, unheldMessages)(m)
	}
}

// holdSentDuring makes some moves, and holds the messages that they create.
func (r *run) holdSentDuring(moves func()) {
	start := r.lastID
	moves()
	for i, m := range r.inFlight {
		r.inFlight[i].held = m.held || m.id > start
	}
}

// dropSentDuring makes some moves, and drops the messages that they create.
func (r *run) dropSentDuring(moves func()) {
	start := r.lastID
	moves()
	r.performOnAll(doDrop, func(m message) bool { return m.id > start && !m.held })
}

// release delivers the held messages from one node to another.
func (r *run) release(from, to raft.NodeID) {
	r.performOnAll(doDeliver, onLink(from, to, heldMessages))
}

// resetLinks drops the messages between hub and the peers that were sent before hub's term, unless
// r.keepDelayed is set. It returns a filter for the newer messages. Dropping the old ones unblocks
// a node that waits for each RPC to return.
func (r *run) resetLinks(hub raft.NodeID, peers []raft.NodeID) filter {
	linked := between(hub, peers...)
	term := r.term(hub)
	if !r.keepDelayed {
		r.performOnAll(doDrop, func(m message) bool { return linked(m) && m.term < term })
	}
	return func(m message) bool { return linked(m) && m.term >= term }
}

// isMajority reports whether a node and the given peers are a majority.
func (r *run) isMajority(peers []raft.NodeID) bool { return 2*(len(peers)+1) > r.all.Len() }

// sendEntries makes the followers store the leader's log, and stops before a heartbeat tells them what has
// been committed, or after an exchange that does not end.
func (r *run) sendEntries(leader raft.NodeID, followers ...raft.NodeID) {
	const maxRounds = 10
	involvesRejection := func(s step) bool { return isRejection(view(s.message.Message)) }

	// A leader may wait for its next heartbeat after a rejection, so each round begins with a timer.
	for round := 0; round < maxRounds && r.isLeader(leader); round++ {
		linked := r.resetLinks(leader, followers)
		start := len(r.steps)
		r.fireTimer(leader)
		r.deliverAtMost(linked, maxDeliveries)

		exchange := r.steps[start:]
		isEndless := len(exchange) >= maxDeliveries
		if isEndless || !slices.ContainsFunc(exchange, involvesRejection) {
			break
		}
	}
	r.letApply(leader)
}

// replicate makes the followers store the leader's log and apply its committed entries.
func (r *run) replicate(leader raft.NodeID, followers ...raft.NodeID) {
	r.sendEntries(leader, followers...)
	r.sendEntries(leader, followers...)
	r.letApply(followers...)
}

// commit proposes count commands and replicates them to the followers.
func (r *run) commit(count int, leader raft.NodeID, followers ...raft.NodeID) {
	r.propose(leader, count)
	r.replicate(leader, followers...)

	isDone := func() bool { return r.hasAppliedLastCommand(leader) || !r.isMajority(followers) }
	if !isDone() { // Some leaders need several heartbeats to repair a log.
		r.replicate(leader, followers...)
	}
	r.expect(isDone(), "%s did not commit a command", leader)
}

// electAndCommit elects a leader, which then commits count commands on the nodes that elected it.
func (r *run) electAndCommit(count int, leader raft.NodeID, followers ...raft.NodeID) {
	r.elect(leader, followers...)
	r.commit(count, leader, followers...)
}

// letApply lets the nodes apply committed entries, if they do not do so at once. A leader sends a heartbeat, which is
// dropped, if it advances its commit index only at heartbeats or is too busy to report its role. Nodes that apply
// entries on a timer get a short tick.
func (r *run) letApply(ids ...raft.NodeID) {
	for _, id := range ids {
		needsHeartbeat := r.search.commitsLate || r.replies[id].State.Role == ""
		if needsHeartbeat && r.isLeader(id) && !r.hasAppliedLastCommand(id) {
			r.dropSentDuring(func() { r.fireTimer(id) })
		}
		if r.search.appliesLate {
			r.tick(pollMs, id)
		}
	}
}
