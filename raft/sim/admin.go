package sim

import (
	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/trace"
)

// takeSnapshot makes the node id snapshot its state machine and compact its log through index upTo,
// or through its last applied entry if upTo is 0.
func (c *Cluster) takeSnapshot(id raft.NodeID, upTo raft.Index) error {
	state := c.nodes[id].Observe()
	first, last := state.Log.FirstIndex(), min(state.LastApplied, state.Log.LastIndex())
	if !state.Knows(raft.LogPart) {
		// Another implementation may hide its log, so any applied entry is accepted.
		first, last = 1, state.LastApplied
	}

	switch {
	case last < first:
		reason := "its current snapshot already covers them all"
		if state.LastApplied == 0 {
			reason = "its log has no committed entries"
		}
		return RejectNothingToCompact.Errorf("%s has no applied entries to include in a snapshot: %s", id, reason)
	case upTo > last:
		return RejectEntryNotApplied.Errorf("%s has not applied entry %d: upTo must be from %d to %d",
			id, upTo, first, last)
	case upTo != 0 && upTo < first:
		return RejectNothingToCompact.Errorf("the snapshot of %s already covers entry %d: upTo must be from %d to %d",
			id, upTo, first, last)
	}

	c.stepAndRecord(id, trace.Compact, engine.Input{Kind: engine.Compact, UpTo: upTo})
	return nil
}

// transferLeadership makes the leader a.Node start a leadership transfer to a.To.
func (c *Cluster) transferLeadership(a Action) error {
	if err := c.checkNodeID(a.To); err != nil {
		return err
	}

	state := c.nodes[a.Node].Observe()
	switch {
	case state.Role != raft.Leader:
		return RejectNotLeader.Errorf("%s is not a leader: only a leader can transfer leadership", a.Node)
	case a.To == a.Node:
		return RejectNoChange.Errorf("%s is already the leader", a.Node)
	case state.Configuration.Learners.Has(a.To):
		return RejectTargetIsLearner.Errorf(
			"%s is a learner, not a voter, so it cannot become leader: promote it first", a.To)
	case !state.Configuration.Voters.Has(a.To):
		return RejectTargetNotMember.Errorf("%s is not a voter, so it cannot become leader", a.To)
	}

	c.stepAndRecord(a.Node, trace.Transfer, engine.Input{Kind: engine.Transfer, To: a.To})
	return nil
}

// requestMembership makes a.Node ask the leader a.To to add or remove it. If a.To is not set, the
// request goes to the leader with the highest term.
func (c *Cluster) requestMembership(a Action) error {
	command := string(a.Do) + " " + a.Node.String()
	leader := a.To
	if leader == raft.None {
		leader = c.newestLeader()
	}

	isLeavingLeader := a.Do == Leave && c.leaders.Has(a.Node) // Only such a node may ask itself.
	switch {
	case !c.config.Rules.NodesRequestMembership:
		return RejectUnsupported.Errorf(
			"%s cannot request its own membership change without the rule nodesRequestMembership: "+
				"have a client send %q to the leader", a.Node, command)
	case leader == raft.None:
		return RejectNoLeader.Errorf("there is no leader for %s to contact: specify a node with \"to\"", a.Node)
	case leader == a.Node && !isLeavingLeader:
		return RejectSameNode.Errorf("%s cannot send a membership request to itself", a.Node)
	}
	if err := c.checkNodeID(leader); err != nil {
		return err
	}

	// A joining node may not exist yet, so it must start before its state is checked.
	in := engine.Input{Kind: engine.Leave, To: leader}
	if a.Do == Join {
		in.Kind = engine.Join
		if err := c.startNewNodes(command, leader); err != nil {
			return err
		}
	}
	if err := c.checkNodeState(a.Node, a.Do); err != nil {
		return err
	}

	c.stepAndRecord(a.Node, trace.MembershipRequest, in)
	return nil
}

// newestLeader returns the leader with the highest term, or [raft.None] if there is no leader.
func (c *Cluster) newestLeader() raft.NodeID {
	newest := raft.None
	for id := c.leaders.Next(raft.None); id != raft.None; id = c.leaders.Next(id) {
		if newest == raft.None || c.Observe(id).CurrentTerm > c.Observe(newest).CurrentTerm {
			newest = id
		}
	}
	return newest
}

// startNewNodes starts the nodes that a membership command adds and that do not exist yet.
// contact is the node that the command is sent to. startNewNodes returns an error unless the new
// IDs directly follow those of the existing nodes.
func (c *Cluster) startNewNodes(command string, contact raft.NodeID) error {
	newNodes := raft.NodesAddedBy(command) &^ raft.FirstNodes(c.size)

	// Check every ID first, because a rejected action must leave the cluster unchanged.
	firstUnused := raft.NodeID(c.size + 1)
	expected := firstUnused
	for id := newNodes.Next(raft.None); id != raft.None; id = newNodes.Next(id) {
		if id != expected {
			return RejectUnknownNode.Errorf("cannot add %s yet: the next new node must be %s", id, firstUnused)
		}
		expected++
	}

	for id := newNodes.Next(raft.None); id != raft.None; id = newNodes.Next(id) {
		c.size++
		c.createNode(id)
		c.up = c.up.With(id)

		c.stepped = true // Record the initial state, which depends on the implementation.
		extra := &eventExtra{text: c.nodeOverrides[id].describe()}
		seq := c.recordEvent(event{kind: trace.AddNode, node: id, extra: extra})
		c.connectNewNode(id, contact, seq)
	}
	return nil
}

// isReconfigured reports whether any node has a configuration other than the cluster's initial one.
func (c *Cluster) isReconfigured() bool {
	initial := raft.Configuration{Voters: raft.FirstNodes(c.config.Nodes)}
	for id := 1; id <= c.size; id++ {
		if config := c.nodes[id].Observe().Configuration; config != initial && config.Voters != 0 {
			return true
		}
	}
	return false
}
