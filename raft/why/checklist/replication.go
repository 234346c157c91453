package checklist

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// deliverPending suggests delivering a response, flushing a write, or delivering the messages in
// flight if they advance an election or a change that is in progress. It reports whether it has set the hint.
func (a *advisor) deliverPending() bool {
	for _, p := range a.state.Client.All() {
		if p.Hold != trace.NotHeld {
			continue
		}
		deliver := sim.Action{Do: sim.Deliver, Message: p.ID}
		if a.offer("Deliver the response to the client.", anyOutcome, deliver) {
			return true
		}
	}

	if len(a.deliverable) == 0 {
		return a.flushWrite()
	}
	if a.leader != nil {
		return a.finishChange("Deliver the messages", a.deliverAll())
	}
	return a.offer(a.describeElectionDelivery(), anyOutcome, a.deliverAll())
}

// flushWrite suggests a flush on the first running node that has unflushed writes. It reports
// whether it has set the hint.
func (a *advisor) flushWrite() bool {
	unflushed := a.selectNodes(a.running, hasUnflushedWrites)
	if unflushed == 0 {
		return false
	}

	id := unflushed.Next(raft.None)
	text := clickAndChoose(id, "Flush to disk") + ", so that its writes become durable."
	return a.offer(text, anyOutcome, sim.Action{Do: sim.Flush, Node: id})
}

// describeElectionDelivery returns the instruction to deliver the pending messages while no leader is running.
func (a *advisor) describeElectionDelivery() string {
	candidates := a.selectNodes(a.running, func(n *trace.NodeState) bool { return n.Role != raft.Follower })
	if candidates.Len() > 1 {
		return fmt.Sprintf("Deliver the messages to see whether one of %s wins.", listNodes(candidates))
	}

	for _, p := range a.deliverable {
		if candidates.Has(p.To) && p.Type.Kind().Reply {
			return fmt.Sprintf("Deliver the reply to %s.", p.To)
		}
	}
	return "Click a message to deliver it, or press Deliver all."
}

// finishChange suggests actions if they complete the leader's leadership transfer, membership change
// or uncommitted command. instruction describes the actions to the user. It reports whether it has set the hint.
func (a *advisor) finishChange(instruction string, actions ...sim.Action) bool {
	leader := a.leader
	switch {
	case leader.TransferTarget != raft.None:
		text := fmt.Sprintf("%s so that %s takes over.", instruction, leader.TransferTarget)
		takesOver := func(after *sim.Cluster) bool { return a.leadsQuorum(after, leader.TransferTarget) }
		return a.offer(text, takesOver, actions...)

	case leader.Joining != 0:
		text := fmt.Sprintf("%s so that %s can catch up.", instruction, listNodes(leader.Joining))
		joins := func(after *sim.Cluster) bool { return after.Observe(leader.ID).Configuration != leader.Configuration }
		return a.offer(text, joins, actions...)

	case leader.Configuration.Old != 0:
		text := instruction + ". The change needs a majority of both the old and the new configuration."
		leavesJointConsensus := func(after *sim.Cluster) bool { return after.Observe(leader.ID).Configuration.Old == 0 }
		return a.offer(text, leavesJointConsensus, actions...)
	}
	return a.commitLastEntry(instruction, actions)
}

// commitLastEntry suggests actions if they commit the leader's last entry, unless that entry is a no-op. instruction
// describes the actions to the user. It reports whether it has set the hint.
func (a *advisor) commitLastEntry(instruction string, actions []sim.Action) bool {
	leader := a.leader
	lastIndex := leader.Log.LastIndex()
	if leader.CommitIndex >= lastIndex || len(leader.Log.Entries) == 0 {
		return false
	}
	last := leader.Log.Entries[len(leader.Log.Entries)-1]
	if last.Kind == raft.NoOpEntry {
		return false
	}

	purpose := " to replicate the entry to a majority."
	if last.Command == raft.Register {
		purpose = " to register the client’s session first."
	}
	commits := func(after *sim.Cluster) bool {
		now := after.Observe(leader.ID)
		return now.CurrentTerm == leader.CurrentTerm && now.CommitIndex >= lastIndex
	}
	return a.offer(instruction+purpose, commits, actions...)
}

// useLeader suggests what to do with a leader that can still commit. It walks a newcomer through a
// first command, the repair of lagging followers and a leader crash. It reports whether it has set the hint.
func (a *advisor) useLeader() bool {
	if a.leader == nil {
		return false
	}
	id := a.leader.ID
	heartbeat := sim.Action{Do: sim.Heartbeat, Node: id}

	// Without a message to deliver, a change that is in progress needs an input to continue or to end.
	isIdle := len(a.deliverable) == 0
	if isIdle {
		if a.finishChange(clickAndChoose(id, "Send heartbeat"), heartbeat, a.deliverAll()) {
			return true
		}
		if a.abortTransfer() {
			return true
		}
	}

	if !hasCommand(a.leader) {
		text := fmt.Sprintf("Send a command to %s.", id)
		if a.offer(text, a.commitsCommand, a.sendCommand()...) {
			return true
		}
	}
	if !isIdle {
		return a.offer("Deliver the remaining messages.", anyOutcome, a.deliverAll())
	}

	if !a.canLeaderCommit(heartbeat) {
		return false
	}
	if a.updateFollowers(heartbeat) {
		return true
	}
	return a.suggestExperiment()
}

// abortTransfer suggests timing out the leader if that ends its leadership transfer. It reports
// whether it has set the hint.
func (a *advisor) abortTransfer() bool {
	if a.leader.TransferTarget == raft.None {
		return false
	}

	id := a.leader.ID
	aborts := func(after *sim.Cluster) bool {
		now := after.Observe(id)
		return now.Role == raft.Leader && now.TransferTarget == raft.None
	}
	text := clickAndChoose(id, "Time out") + " to abort the transfer."
	return a.offer(text, aborts, sim.Action{Do: sim.Timeout, Node: id})
}

// canLeaderCommit reports whether the leader commits a new command in a trial.
func (a *advisor) canLeaderCommit(heartbeat sim.Action) bool {
	// The heartbeat comes first, because the leader may be waiting for a reply that was lost.
	afterHeartbeat := a.try(a.cluster, heartbeat, a.deliverAll())
	afterCommand := a.try(afterHeartbeat, a.sendCommand()...)
	return afterCommand != nil && a.commitsCommand(afterCommand)
}

// suggestExperiment suggests a way to disturb a working cluster. It reports whether it has set the hint.
func (a *advisor) suggestExperiment() bool {
	const minNodesToSurviveCrash = 3
	isFirstTerm := a.leader.CurrentTerm == 1
	if isFirstTerm && a.members.Len() >= minNodesToSurviveCrash {
		text := clickAndChoose(a.leader.ID, "Crash") + ", or step back and try something else."
		if a.offer(text, anyOutcome, sim.Action{Do: sim.Crash, Node: a.leader.ID}) {
			return true
		}
	}
	return a.offer("Step back and try something else: drop a message, cut a link or add a node.", anyOutcome)
}

// sendCommand returns the actions that send a command to the leader and deliver the resulting messages.
func (a *advisor) sendCommand() []sim.Action {
	return []sim.Action{{Do: sim.Request, Node: a.leader.ID, Command: "set x 1"}, a.deliverAll()}
}

// commitsCommand is the goal that the leader commits a new entry in its current term.
func (a *advisor) commitsCommand(after *sim.Cluster) bool {
	now := after.Observe(a.leader.ID)
	return now.CurrentTerm == a.leader.CurrentTerm && now.CommitIndex > a.leader.Log.LastIndex()
}

// hasCommand reports whether the node's log or snapshot holds a command from the user.
func hasCommand(n *trace.NodeState) bool {
	return n.Log.SnapshotIndex > 0 || slices.ContainsFunc(n.Log.Entries, func(e raft.Entry) bool {
		return e.Kind == raft.CommandEntry && e.Command != raft.Register
	})
}

// updateFollowers suggests a way to bring crashed, lagging or isolated followers up to the leader's
// commit index. heartbeat is the action that makes the leader send heartbeats. It reports whether it has set the hint.
func (a *advisor) updateFollowers(heartbeat sim.Action) bool {
	leader := a.leader
	followers := leader.Configuration.Members().Without(leader.ID)

	for _, id := range a.selectNodes(followers, isDown).IDs() {
		text := fmt.Sprintf("Restart %s, then send a heartbeat from %s.", id, leader.ID)
		restart := sim.Action{Do: sim.Restart, Node: id}
		if a.offer(text, a.updatesAnyOf(raft.SetOf(id)), restart, heartbeat, a.deliverAll()) {
			return true
		}
	}

	isLagging := func(n *trace.NodeState) bool { return n.CommitIndex < leader.CommitIndex }
	lagging := a.selectNodes(followers&a.running, isLagging)
	if lagging == 0 {
		return false
	}

	text := clickAndChoose(leader.ID, "Send heartbeat") + " so that the followers learn the commit index."
	if a.offer(text, a.updatesAnyOf(lagging), heartbeat, a.deliverAll()) {
		return true
	}

	text = fmt.Sprintf("Heal the network, then send a heartbeat from %s.", leader.ID)
	return a.offer(text, a.updatesAnyOf(lagging), sim.Action{Do: sim.Heal}, heartbeat, a.deliverAll())
}

// updatesAnyOf returns the goal that the leader keeps its quorum, and that one of followers reaches
// its present commit index.
func (a *advisor) updatesAnyOf(followers raft.NodeSet) goal {
	return func(after *sim.Cluster) bool {
		isUpdated := func(id raft.NodeID) bool { return after.Observe(id).CommitIndex >= a.leader.CommitIndex }
		return a.leadsQuorum(after, a.leader.ID) && slices.ContainsFunc(followers.IDs(), isUpdated)
	}
}
