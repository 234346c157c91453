package checklist

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// deliverPending suggests delivering a response, flushing a write, or delivering the messages in
// flight if they advance an election or a change that is in progress.
func (a *advisor) deliverPending() bool {
	for _, p := range a.state.Client.All() {
		if p.Hold == trace.NotHeld && a.offer("Deliver the response to the client.", anyOutcome, sim.Action{Do: sim.Deliver, Message: p.ID}) {
			return true
		}
	}
	if len(a.deliverable) == 0 {
		id := a.selectNodes(a.running, func(n *trace.NodeState) bool { return n.Disk.Writes > 0 }).Next(raft.None)
		return id != raft.None && a.offer(clickAndChoose(id, "Flush to disk")+", so that its writes become durable.", anyOutcome, sim.Action{Do: sim.Flush, Node: id})
	}
	if a.leader != nil {
		return a.finishChange("Deliver the messages", a.deliverAll())
	}
	candidates := a.selectNodes(a.running, func(n *trace.NodeState) bool { return n.Role != raft.Follower })
	if candidates.Len() > 1 {
		return a.offer(fmt.Sprintf("Deliver the messages to see whether one of %s wins.", listNodes(candidates)), anyOutcome, a.deliverAll())
	}
	for _, p := range a.deliverable {
		if candidates.Has(p.To) && p.Type.Kind().Reply {
			return a.offer(fmt.Sprintf("Deliver the reply to %s.", p.To), anyOutcome, a.deliverAll())
		}
	}
	return a.offer("Click a message to deliver it, or press Deliver all.", anyOutcome, a.deliverAll())
}

// finishChange suggests actions if they complete the leader's leadership transfer, membership change
// or uncommitted command. instruction describes the actions to the user.
func (a *advisor) finishChange(instruction string, actions ...sim.Action) bool {
	leader := a.leader
	offer := func(purpose string, achieved goal) bool { return a.offer(instruction+purpose, achieved, actions...) }
	switch lastIndex := leader.Log.LastIndex(); {
	case leader.TransferTarget != raft.None:
		return offer(fmt.Sprintf(" so that %s takes over.", leader.TransferTarget), func(after *sim.Cluster) bool {
			return a.leadsQuorum(after, leader.TransferTarget)
		})
	case leader.Joining != 0:
		return offer(fmt.Sprintf(" so that %s can catch up.", listNodes(leader.Joining)), func(after *sim.Cluster) bool {
			return after.Observe(leader.ID).Configuration != leader.Configuration
		})
	case leader.Configuration.Old != 0:
		return offer(". The change needs a majority of both the old and the new configuration.", func(after *sim.Cluster) bool {
			return after.Observe(leader.ID).Configuration.Old == 0
		})
	case leader.CommitIndex < lastIndex && len(leader.Log.Entries) > 0:
		purpose := " to replicate the entry to a majority."
		switch last := leader.Log.Entries[len(leader.Log.Entries)-1]; {
		case last.Kind == raft.NoOpEntry:
			return false
		case last.Command == raft.Register:
			purpose = " to register the client’s session first."
		}
		return offer(purpose, func(after *sim.Cluster) bool {
			now := after.Observe(leader.ID)
			return now.CurrentTerm == leader.CurrentTerm && now.CommitIndex >= lastIndex
		})
	}
	return false
}

// useLeader suggests what to do with a leader that can still commit. It walks a newcomer through a
// first command, the repair of lagging followers and a leader crash.
func (a *advisor) useLeader() bool {
	if a.leader == nil {
		return false
	}
	leader, id := a.leader, a.leader.ID
	heartbeat := sim.Action{Do: sim.Heartbeat, Node: id}
	command, commits := a.sendCommand(), a.commitsCommand
	if len(a.deliverable) == 0 {
		if a.finishChange(clickAndChoose(id, "Send heartbeat"), heartbeat, a.deliverAll()) {
			return true
		}
		aborts := func(after *sim.Cluster) bool {
			now := after.Observe(id)
			return now.Role == raft.Leader && now.TransferTarget == raft.None
		}
		if leader.TransferTarget != raft.None && a.offer(clickAndChoose(id, "Time out")+" to abort the transfer.", aborts, sim.Action{Do: sim.Timeout, Node: id}) {
			return true
		}
	}
	if !hasCommand(leader) && a.offer(fmt.Sprintf("Send a command to %s.", id), commits, command...) {
		return true
	}
	if len(a.deliverable) > 0 {
		return a.offer("Deliver the remaining messages.", anyOutcome, a.deliverAll())
	}
	// The heartbeat comes first, because the leader may be waiting for a reply that was lost.
	if after := a.try(a.try(a.cluster, heartbeat, a.deliverAll()), command...); after == nil || !commits(after) {
		return false
	}
	if a.updateFollowers(heartbeat) {
		return true
	}
	crash := sim.Action{Do: sim.Crash, Node: id}
	if leader.CurrentTerm == 1 && a.members.Len() >= 3 && a.offer(clickAndChoose(id, "Crash")+", or step back and try something else.", anyOutcome, crash) {
		return true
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
// commit index. heartbeat is the action that makes the leader send heartbeats.
func (a *advisor) updateFollowers(heartbeat sim.Action) bool {
	leader := a.leader
	followers := leader.Configuration.Members().Without(leader.ID)
	isUpdated := func(after *sim.Cluster, id raft.NodeID) bool {
		return a.leadsQuorum(after, leader.ID) && after.Observe(id).CommitIndex >= leader.CommitIndex
	}
	for _, id := range a.selectNodes(followers, func(n *trace.NodeState) bool { return !n.Up }).IDs() {
		updated := func(after *sim.Cluster) bool { return isUpdated(after, id) }
		restart := sim.Action{Do: sim.Restart, Node: id}
		if a.offer(fmt.Sprintf("Restart %s, then send a heartbeat from %s.", id, leader.ID), updated, restart, heartbeat, a.deliverAll()) {
			return true
		}
	}
	lagging := a.selectNodes(followers&a.running, func(n *trace.NodeState) bool { return n.CommitIndex < leader.CommitIndex })
	anyUpdated := func(after *sim.Cluster) bool {
		return slices.ContainsFunc(lagging.IDs(), func(id raft.NodeID) bool { return isUpdated(after, id) })
	}
	if lagging == 0 {
		return false
	}
	return a.offer(clickAndChoose(leader.ID, "Send heartbeat")+" so that the followers learn the commit index.", anyUpdated, heartbeat, a.deliverAll()) ||
		a.offer(fmt.Sprintf("Heal the network, then send a heartbeat from %s.", leader.ID), anyUpdated, sim.Action{Do: sim.Heal}, heartbeat, a.deliverAll())
}
