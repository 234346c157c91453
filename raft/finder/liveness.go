package finder

import (
	"cmp"
	"fmt"

	"raftplay/raft"
)

const (
	// roundMs is the time that passes on each node's clock in one round of the liveness check.
	// Messages arrive before the next node's clock advances, so the network is never the reason for a
	// lack of progress.
	roundMs = 50

	// These are the limits in the tests of [MIT].
	courseElectionLimitMs = 5_000
	courseCommitLimitMs   = 10_000

	retryMs = 2_000 // retryMs is the time after which a client proposes another command.

	// A cluster counts as stuck after stuckMs, plus stuckPerCommandMs for each command proposed so
	// far. The second part allows for a leader that repairs one entry per heartbeat.
	stuckMs           = 20_000
	stuckPerCommandMs = 300

	maxLivenessSteps = 10_000 // maxLivenessSteps ends the check if the nodes flood the network.
)

// checkLiveness drops the messages in flight, and restarts and reconnects every node except absent,
// which may be None. It then runs the nodes on a common clock until each has applied a new command,
// or until there is a leader if replication is not implemented. It reports whether that happened,
// and records a problem if not.
func (r *run) checkLiveness(absent raft.NodeID) bool {
	if !r.isActive() || absent != raft.None && (!r.all.Has(absent) || r.all.Len() < 3) {
		return false
	}
	clear(r.snapshotIntervals[:]) // A schedule records the whole check as one move, which takes no snapshots.
	connected := r.all.Without(absent)
	livenessMove := Move{ID: len(r.steps) + 1, Do: doHeal, Node: absent}
	r.performOnAll(doDrop, func(message) bool { return true })
	for _, id := range connected.IDs() {
		r.perform(Move{Do: doRestart, Node: id})
	}
	isConnected := func(m message) bool { return connected.Has(m.ref.From) && connected.Has(m.to) }
	limit := cmp.Or(r.livenessTimeoutMs, max(stuckMs, 2*r.search.opts.CommitLimit.Milliseconds())+stuckPerCommandMs*int64(r.commands))
	var now, electedAt, proposedAt int64
	var proposedTerm uint64
	for now < limit && r.isActive() && len(r.steps) < livenessMove.ID+cmp.Or(r.livenessStepLimit, maxLivenessSteps) {
		now += roundMs
		for i, id := range connected.IDs() {
			if r.search.canTick {
				r.perform(Move{Do: doTick, Node: id, Amount: roundMs})
			} else if r.isLeader(id) || r.currentLeader(connected) == raft.None && int(now/roundMs)%connected.Len() == i {
				r.fireTimer(id)
			}
			r.deliverUntil(isConnected, maxDeliveries, nil)
		}
		r.performOnAll(doDrop, func(m message) bool { return !isConnected(m) })
		if leader := r.currentLeader(connected); leader != raft.None {
			electedAt = cmp.Or(electedAt, now)
			if proposedAt == 0 || r.term(leader) != proposedTerm || now-proposedAt >= retryMs {
				r.propose(leader, 1)
				r.deliverUntil(isConnected, maxDeliveries, nil)
				proposedAt, proposedTerm = now, r.term(leader)
			}
		}
		if electedAt > 0 && (!r.search.result.Features.Replication || r.laggingNodes(connected, livenessMove.ID) == 0) {
			r.checkSpeed(livenessMove, electedAt, now)
			return true
		}
	}
	if !r.isActive() {
		return false
	}
	p := problem{kind: NoCommit, severity: Violation, step: len(r.steps), livenessMove: livenessMove}
	switch lagging := r.laggingNodes(connected, livenessMove.ID); {
	case now < limit:
		p.severity = Warning
		r.oracle.add(p, "The nodes exchanged thousands of messages, but did not all apply a new command.")
	case electedAt == 0:
		p.kind = NoLeader
		r.oracle.add(p, "No leader was elected %s, although a majority was connected.", r.describeWait(now))
	case lagging == connected:
		r.oracle.add(p, "No new command was committed %s, although a majority was connected.", r.describeWait(now))
	default:
		r.oracle.add(p, "%s did not catch up %s, although the network was reliable.", lagging, r.describeWait(now))
	}
	return false
}

// checkSpeed compares the times of the first election and of the commit with the limits, if there are any.
func (r *run) checkSpeed(livenessMove Move, electedAt, committedAt int64) {
	electionLimit, commitLimit, source := r.search.opts.CommitLimit.Milliseconds(), r.search.opts.CommitLimit.Milliseconds(), "the limit is"
	if commitLimit == 0 && r.search.opts.Course == MIT {
		electionLimit, commitLimit, source = courseElectionLimitMs, courseCommitLimitMs, "the course's tests allow"
	}
	switch p := (problem{kind: SlowProgress, severity: Warning, step: len(r.steps), livenessMove: livenessMove}); {
	case !r.search.canTick || commitLimit == 0:
	case electedAt > electionLimit:
		r.oracle.add(p, "Electing a leader took %g s, and %s %g s.", float64(electedAt)/1000, source, float64(electionLimit)/1000)
	case committedAt > commitLimit:
		r.oracle.add(p, "Applying a command on every node took %g s, and %s %g s.", float64(committedAt)/1000, source, float64(commitLimit)/1000)
	}
}

// currentLeader returns the leader among the nodes if none of them has a later term, or None.
func (r *run) currentLeader(nodes raft.NodeSet) (leader raft.NodeID) {
	var term uint64
	for id := nodes.Next(raft.None); id != raft.None; id = nodes.Next(id) {
		if r.term(id) > term {
			leader, term = raft.None, r.term(id)
		}
		if r.term(id) == term && r.isLeader(id) {
			leader = id
		}
	}
	return leader
}

// laggingNodes returns the nodes that have not applied any command that was proposed in or after
// the step with the number since.
func (r *run) laggingNodes(nodes raft.NodeSet, since int) raft.NodeSet {
	for command, p := range r.oracle.proposals {
		if p.step < since || r.oracle.applied[p.index].command != command {
			continue
		}
		for _, id := range nodes.IDs() {
			if r.oracle.nodes[id].applied >= p.index {
				nodes = nodes.Without(id)
			}
		}
	}
	return nodes
}

// describeWait describes the duration of a liveness check that ran for ms milliseconds.
func (r *run) describeWait(ms int64) string {
	if r.search.canTick {
		return fmt.Sprintf("within %d s", ms/1000)
	}
	return fmt.Sprintf("in %d rounds of timeouts", ms/roundMs)
}
