package checklist

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// maxSingleReleases is the number of delayed messages that get a trial of their own.
const maxSingleReleases = 4

// releaseDelayed suggests releasing the messages that the user has delayed, if an idle cluster waits for them to
// finish an election or a commit. It names one message if that is enough. It reports whether it has set the hint.
func (a *advisor) releaseDelayed() bool {
	if len(a.deliverable) > 0 || a.isTooLarge {
		return false
	}

	var releases []sim.Action
	for i, p := range a.listDelayed() {
		release := sim.Action{Do: sim.Release, Message: p.ID}
		subject := fmt.Sprintf("the %s from %s to %s", p.Type, p.From, p.To)
		if i < maxSingleReleases && a.offerRelease(subject, release) {
			return true
		}
		releases = append(releases, release)
	}
	return len(releases) > 1 && a.offerRelease("the delayed messages", releases...)
}

// listDelayed returns the messages to nodes that wait until the user releases them.
func (a *advisor) listDelayed() []trace.Packet {
	var packets []trace.Packet
	for _, n := range a.state.Nodes[1:] {
		packets = slices.Concat(packets, n.Outbox.All(), n.Inbox.All())
	}
	return slices.DeleteFunc(packets, func(p trace.Packet) bool { return p.Hold != trace.HeldManually })
}

// offerRelease suggests releases if they let a candidate win or the leader make progress. subject names the released
// messages. It reports whether it has set the hint.
func (a *advisor) offerRelease(subject string, releases ...sim.Action) bool {
	instruction := "Release " + subject + ", then deliver the messages"
	actions := slices.Concat(releases, []sim.Action{a.deliverAll()})
	after := a.try(a.cluster, actions...)
	if after == nil {
		return false
	}

	wins := func(n *trace.NodeState) bool {
		isCampaigning := n.Role != raft.Follower && n.Role != raft.Leader
		return isCampaigning && a.leadsQuorum(after, n.ID)
	}
	if winners := a.selectNodes(a.running, wins); winners != 0 {
		a.setHint(fmt.Sprintf("%s so that %s wins the election.", instruction, listNodes(winners)), actions)
		return true
	}

	if a.leader == nil {
		return false
	}
	if a.finishChange(instruction, actions...) {
		return true
	}

	// finishChange covers neither a no-op nor a command that has yet to reach the leader.
	now := after.Observe(a.leader.ID)
	if now.CurrentTerm != a.leader.CurrentTerm || now.CommitIndex <= a.leader.CommitIndex {
		return false
	}
	a.setHint(fmt.Sprintf("%s so that %s commits entry %d.", instruction, a.leader.ID, now.CommitIndex), actions)
	return true
}
