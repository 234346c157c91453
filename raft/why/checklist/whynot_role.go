package checklist

import (
	"strings"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// This file explains why a node has stopped leading or has not started to campaign.

// describeVoters says which nodes the node id, whose configuration is config, lets take part in elections.
func describeVoters(id raft.NodeID, config raft.Configuration) string {
	if config.AllVoters() == 0 {
		return say("%s has not received a configuration from a leader yet.", id)
	}
	return say("Only voters take part in an election, and %s counts %s as voters (§6).", id, listNodes(config.AllVoters()))
}

// describeTimer says why the node id is not starting an election.
func (a *advisor) describeTimer(id raft.NodeID) (details []string) {
	n := a.node(id)
	if !a.running.Has(id) {
		return []string{a.describeRole(id)}
	}
	if e := a.findLastEvent(func(e *trace.Event) bool { return e.Node == id && e.Kind == trace.Timeout }); e != nil {
		refusal := findNote(e, withCode(raft.NoteNotAVoter, raft.NoteLearnerDoesNotCampaign, raft.NoteConfigurationOutdated, raft.NoteConfigurationUnknown))
		if refusal.Code != 0 {
			details = append(details, say("%s has timed out, but it %s.", id, quoteNote(refusal)))
		}
	}
	if a.leader != nil {
		details = append(details, a.describeRole(a.leader.ID))
	}
	switch {
	case !n.Configuration.AllVoters().Has(id):
		return append(details, describeVoters(id, n.Configuration))
	case !a.state.Running:
		return append(details, say("The timers are stopped, so %s does not time out by itself.", id))
	case n.ElectionDue == 0:
		return details
	}
	details = append(details, say("The election timer of %s expires in %d ms.", id, max(n.ElectionDue-a.state.Time, 0)))
	if leader := a.leader; leader != nil && n.Leader == leader.ID && a.describeLink(leader.ID, id) == nil {
		details = append(details, say("Each heartbeat from the leader, %s, resets that timer (§5.2).", leader.ID))
	}
	return details
}

// describeStepDown says how the node id first stopped being a leader or candidate after event seq. It returns nil if it has not stopped.
func (a *advisor) describeStepDown(id raft.NodeID, seq int) []string {
	e := a.findFirstEvent(seq, func(e *trace.Event) bool {
		role, changed := e.Value(trace.Role)
		becomesFollower := changed && raft.Role(role) == raft.Follower
		return e.Node == id && (becomesFollower || isCrash(e))
	})
	if e == nil {
		return nil
	}
	if isCrash(e) {
		return []string{say("%s crashed in term %d.", id, a.run.Journal().StateAt(e.Seq - 1).Nodes[id].CurrentTerm)}
	}
	if term, changed := e.Value(trace.CurrentTerm); changed && e.Kind == trace.Handle {
		m := a.run.Journal().Message(e.Message)
		return []string{say("%s stepped down when the %s from %s showed it the later term %d (§5.1).", id, m.Type, m.From, term)}
	}
	note := findNote(e, func(note raft.Note) bool {
		return note.Code == raft.NoteLeaderRecognized || strings.Contains(note.Code.Kind().Text, " down")
	})
	if note.Code == 0 {
		note = findKeyNote(e)
	}
	if note.Code == 0 {
		return nil
	}
	return []string{say("%s became a follower: it %s.", id, quoteNote(note))}
}

// describeMissingLeader says what became of the last leader, and who is trying to replace it. No leader may be running.
func (a *advisor) describeMissingLeader() (details []string) {
	if e := a.findLastEvent(becomesLeader); e == nil {
		details = append(details, say("No node has won an election yet."))
	} else {
		details = append(details, say("The last leader to be elected was %s.", e.Node))
		if stepDown := a.describeStepDown(e.Node, e.Seq); stepDown != nil {
			details = append(details, stepDown...)
		} else {
			details = append(details, a.describeRole(e.Node))
		}
	}
	for _, id := range a.selectNodes(a.running, isCandidate).IDs() {
		details = append(details, a.describeRole(id))
	}
	return details
}

// describeNextTimeout says why no election is under way, using the follower whose election timer expires first.
func (a *advisor) describeNextTimeout() (details []string) {
	if a.leader == nil {
		details = a.describeMissingLeader()
	} else {
		details = a.describeStanding(a.leader)
	}
	var next *trace.NodeState
	for _, n := range a.nodesByLog() {
		canCampaign := a.running.Has(n.ID) && n.Role == raft.Follower && n.Configuration.AllVoters().Has(n.ID)
		if canCampaign && (next == nil || n.ElectionDue < next.ElectionDue) {
			next = n
		}
	}
	if next == nil {
		return details
	}
	return append(details, a.describeTimer(next.ID)...)
}
