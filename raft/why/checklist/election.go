package checklist

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sentence"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// maxTimeouts is the number of consecutive timeouts that a hint may suggest for one node. A node
// whose term is behind loses its first election, and learns the current term from the rejections.
const maxTimeouts = 2

// preparation is what the user must do before an election can succeed.
type preparation struct {
	phrase  string // phrase describes the actions, such as "advance time by 150 ms".
	actions []sim.Action
}

// sentence returns an instruction to perform p, followed by a final step whose text is last.
func (p preparation) sentence(last string) string {
	text := last
	if p.phrase != "" {
		text = p.phrase + ", then " + last
	}
	return sentence.Capitalize(text) + "."
}

// electLeader suggests how to get a leader that a quorum follows, without repairing any fault.
func (a *advisor) electLeader() bool {
	if a.state.Running {
		return a.waitForElection()
	}
	if a.isElectionSucceeding() {
		return a.suggestDelivery() // A timeout would only disrupt that election.
	}

	p, prepared := preparation{}, a.cluster
	if len(a.deliverable) > 0 {
		p = preparation{phrase: "deliver the messages", actions: []sim.Action{a.deliverAll()}}
		prepared = a.try(a.cluster, p.actions...)
	}
	return a.timeOutWinner(p, prepared) || a.timeOutAfterContactExpires()
}

// isElectionSucceeding reports whether the messages in flight and the unflushed writes are enough to elect a leader.
func (a *advisor) isElectionSucceeding() bool {
	isIdle := len(a.deliverable) == 0 && a.selectNodes(a.running, hasUnflushedWrites) == 0
	if isIdle {
		return false
	}
	after := a.try(a.cluster, a.deliverAll())
	wins := func(n *trace.NodeState) bool { return n.Role != raft.Leader && a.leadsQuorum(after, n.ID) }
	return after != nil && a.selectNodes(a.running, wins) != 0
}

// waitForElection suggests letting the timers run if some node then leads a quorum, and reports whether it did so.
func (a *advisor) waitForElection() bool {
	hasNewLeader := func(after *sim.Cluster) bool {
		winners := a.selectNodes(a.members, func(n *trace.NodeState) bool { return a.hasWonNewTerm(after, n) })
		return winners != 0
	}

	untilElected := &sim.StopCondition{When: sim.Elected}
	wait := sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: untilElected, Count: maxMovesPerTrial}
	return a.offer("Press Play to advance time until a timer expires.", hasNewLeader, wait, a.deliverAll())
}

// hasWonNewTerm reports whether n leads a quorum after a trial, in a later term than its present one.
func (a *advisor) hasWonNewTerm(after *sim.Cluster, n *trace.NodeState) bool {
	return after.Observe(n.ID).CurrentTerm > n.CurrentTerm && a.leadsQuorum(after, n.ID)
}

// timeOutAfterContactExpires is like timeOutWinner, but first lets time pass until no node still
// considers its leader active (diss. §4.2.3). It reports whether it has set the hint.
func (a *advisor) timeOutAfterContactExpires() bool {
	var ms int64
	for _, n := range a.nodesByLog() {
		ms = max(ms, n.ContactUntil-a.state.Time)
	}
	if ms == 0 {
		return false
	}

	p := preparation{phrase: fmt.Sprintf("advance time by %d ms", ms), actions: []sim.Action{advanceTime(ms)}}
	prepared := a.try(a.cluster, p.actions...)
	hasHint := a.timeOutWinner(p, prepared)
	if !hasHint {
		return false
	}

	if waiting := a.selectWaiting(); waiting != 0 {
		text, _ := a.describeWaiting(waiting)
		a.hint.Stall = []string{text}
	}
	return true
}

// timeOutWinner suggests p followed by timing out a node that then wins the election. prepared is
// the cluster after p, or nil if p failed. It reports whether it found such a node.
func (a *advisor) timeOutWinner(p preparation, prepared *sim.Cluster) bool {
	// Each member has its own trial, which a further timeout continues. A trial that has failed is nil.
	trials := map[raft.NodeID]*sim.Cluster{}
	for _, id := range a.members.IDs() {
		trials[id] = prepared
	}

	for timeouts := 1; timeouts <= maxTimeouts; timeouts++ {
		for _, n := range a.nodesByLog() {
			before := trials[n.ID]
			if before == nil || before.Observe(n.ID).Role == raft.Leader {
				continue // The page does not offer to time out a leader.
			}

			election := []sim.Action{{Do: sim.Timeout, Node: n.ID}, a.deliverAll()}
			after := a.try(before, election...)
			trials[n.ID] = after
			if after != nil && a.hasWonNewTerm(after, n) {
				actions := slices.Concat(p.actions, slices.Repeat(election, timeouts))
				a.setHint(a.describeTimeout(p, n, timeouts), actions)
				return true
			}
		}
	}
	return false
}

// describeTimeout returns the instruction to perform p and then to time out n the given number of
// times.
func (a *advisor) describeTimeout(p preparation, n *trace.NodeState, timeouts int) string {
	instruction := fmt.Sprintf("click %s and choose Time out", n.ID)
	stopped := a.members &^ a.running

	// The instruction gets at most one remark, so the first case that applies wins.
	switch {
	case timeouts > 1:
		return p.sentence(instruction) + " Its first election will fail, so deliver the messages and time it out again."
	case len(p.actions) > 0:
		return p.sentence(instruction)
	case isCandidate(n) && len(a.listPending()) > 0: // The messages are held, or wait at a paused node.
		return p.sentence(instruction + " again")
	case isCandidate(n):
		return fmt.Sprintf("%s has no majority and no messages are in flight. %s",
			n.ID, p.sentence(instruction+" again"))
	case stopped != 0:
		return p.sentence(instruction + " to hold an election without " + listNodes(stopped))
	case a.leader != nil:
		return fmt.Sprintf("%s cannot commit. %s", a.leader.ID, p.sentence(instruction+" to replace it"))
	case n.CurrentTerm == 0:
		return p.sentence(instruction + ", or press Play")
	}
	return p.sentence(instruction)
}
