package player

import (
	"cmp"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// nodeMapping is a permutation that maps each node of the original run to the node that takes its place in a replay.
// When the runs have different leaders, those two nodes trade places. A restart therefore follows its crash, and a
// fault of a follower never hits the leader. The zero value maps each node to itself.
type nodeMapping [raft.MaxNodes + 1]raft.NodeID

// mapNode returns the node that takes the place of id. Clients and [raft.None] map to themselves.
func (m *nodeMapping) mapNode(id raft.NodeID) raft.NodeID {
	if id > raft.MaxNodes {
		return id
	}
	return cmp.Or(m[id], id)
}

func (m *nodeMapping) mapSet(nodes raft.NodeSet) (mapped raft.NodeSet) {
	for _, id := range nodes.IDs() {
		mapped = mapped.With(m.mapNode(id))
	}
	return mapped
}

// mapAction returns a copy of a that names the nodes of the replay.
func (m *nodeMapping) mapAction(a sim.Action) sim.Action {
	a.Node = m.mapNode(a.Node)
	a.To = m.mapNode(a.To)
	a.Nodes = m.mapSet(a.Nodes)
	if raft.IsMembershipCommand(a.Command) {
		a.Command = m.mapCommand(a.Command)
	}

	// The remaining fields share memory with the caller's action, so they are copied before they change.
	a.Groups = slices.Clone(a.Groups)
	for i, group := range a.Groups {
		a.Groups[i] = m.mapSet(group)
	}
	a.Order = slices.Clone(a.Order)
	for i, id := range a.Order {
		a.Order[i] = m.mapNode(id)
	}
	if a.Until != nil {
		until := *a.Until
		until.Node = m.mapNode(until.Node)
		a.Until = &until
	}
	return a
}

// mapCommand returns a membership command with each node name replaced by that of the replay's node.
func (m *nodeMapping) mapCommand(command string) string {
	words := strings.Split(command, " ")
	for i, word := range words {
		if id, isNode := raft.ParseNodeID(word); isNode {
			words[i] = m.mapNode(id).String()
		}
	}
	return strings.Join(words, " ")
}

// matchLeaders maps the leader of the original run to the leader of the replay, if both runs have one.
func (m *nodeMapping) matchLeaders(original, replay *trace.State) {
	from, to := findLeader(original), findLeader(replay)
	if from == raft.None || to == raft.None {
		return
	}

	// Start over from the identity if no later action has to undo an earlier fault or membership change.
	hasSameMembers := original.Nodes[from].Configuration == replay.Nodes[to].Configuration
	if hasSameMembers && !hasFault(original) {
		clear(m[:])
	}

	// Trade places with the node that maps to the replay's leader, so that the mapping stays a permutation.
	for id := raft.NodeID(1); id <= raft.MaxNodes; id++ {
		if m.mapNode(id) == to {
			m[id], m[from] = m.mapNode(from), to
			return
		}
	}
}

// findRedirectedNode returns a node that the fault a hits in the original run but not in the replay. It returns
// [raft.None] if there is no such node, or if a is not a fault. leader is the leader of the original run.
func (m *nodeMapping) findRedirectedNode(a sim.Action, leader raft.NodeID) raft.NodeID {
	if a.Do == sim.Partition {
		return m.findRegroupedNode(a.Groups, leader)
	}

	faults := []sim.Verb{sim.Crash, sim.Pause, sim.StepDown, sim.Isolate, sim.CutLink}
	for _, id := range []raft.NodeID{a.Node, a.To} {
		if m.mapNode(id) != id && slices.Contains(faults, a.Do) {
			return id
		}
	}
	return raft.None
}

// findRegroupedNode returns a node that maps to a node of another group, preferably leader, or else [raft.None].
func (m *nodeMapping) findRegroupedNode(groups []raft.NodeSet, leader raft.NodeID) raft.NodeID {
	candidates := append([]raft.NodeID{leader}, raft.FirstNodes(raft.MaxNodes).IDs()...)
	for _, id := range candidates {
		separates := func(group raft.NodeSet) bool { return group.Has(id) != group.Has(m.mapNode(id)) }
		if slices.ContainsFunc(groups, separates) {
			return id
		}
	}
	return raft.None
}

// hasFault reports whether a node is down or paused, has a cut link, or has settings of its own.
func hasFault(s *trace.State) bool {
	isCut := func(link trace.LinkState) bool { return link != trace.Open }
	return slices.ContainsFunc(s.Nodes[1:], func(n trace.NodeState) bool {
		hasOverrides := n.Overrides != "" || len(n.LinkOverrides) > 0
		return !isActive(&n) || hasOverrides || slices.ContainsFunc(s.Links[n.ID][:], isCut)
	})
}

func isActive(n *trace.NodeState) bool { return n.Up && n.Paused == trace.NotPaused }

// findLeader returns the leader that has links to a quorum and is not about to learn of a later term, or [raft.None].
func findLeader(s *trace.State) raft.NodeID {
	for i := range s.Nodes {
		if n := &s.Nodes[i]; isActive(n) && n.Role == raft.Leader && canKeepLeading(s, n) {
			return n.ID
		}
	}
	return raft.None
}

// canKeepLeading reports whether leader has open links to a quorum of voters, and none to an active voter
// with a later term.
func canKeepLeading(s *trace.State, leader *trace.NodeState) bool {
	var linked raft.NodeSet
	for i := range s.Nodes {
		n := &s.Nodes[i]
		if !leader.Configuration.AllVoters().Has(n.ID) || s.Links[leader.ID][n.ID] != trace.Open {
			continue
		}
		if isActive(n) && n.CurrentTerm > leader.CurrentTerm {
			return false
		}
		linked = linked.With(n.ID)
	}
	return leader.Configuration.IsQuorum(linked)
}
