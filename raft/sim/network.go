package sim

import (
	"errors"
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// linkMatrix holds the state of each link, indexed by sender and receiver.
type linkMatrix = [numAddresses][numAddresses]trace.LinkState

// separation records the isolations and the partition that are in effect. The link states cover only
// the existing nodes, so the cluster needs it to decide which links of a new node are cut.
type separation struct {
	// isolated is the state of each isolated node's links, and Open for other nodes.
	isolated [raft.MaxNodes + 1]trace.LinkState
	// group is each node's partition group, or 0 if the node is in no group.
	group        [raft.MaxNodes + 1]uint8
	acrossGroups trace.LinkState // acrossGroups is the state of the links between two groups.
}

// release ends the isolation of the node id and takes the node out of its partition group.
func (s *separation) release(id raft.NodeID) { s.isolated[id], s.group[id] = trace.Open, 0 }

// linkState returns the state of the links between the existing node id and a new node in the given
// partition group.
func (s *separation) linkState(id raft.NodeID, group uint8) trace.LinkState {
	inDifferentGroups := group != 0 && s.group[id] != 0 && s.group[id] != group
	if inDifferentGroups && s.isolated[id] == trace.Open {
		return s.acrossGroups
	}
	return s.isolated[id]
}

// IsPartitioned reports whether a [Partition] action is still in effect. The links of a new node then
// depend on which node is asked to add it.
func (c *Cluster) IsPartitioned() bool { return c.separation.group != [raft.MaxNodes + 1]uint8{} }

// connectNewNode puts the new node id in the partition group of the node contact, which was asked to
// add it. It cuts the new node's links to the other groups and to isolated nodes. cause is the event
// that started the node.
func (c *Cluster) connectNewNode(id, contact raft.NodeID, cause int) {
	group := c.separation.group[contact]
	c.separation.group[id] = group

	var cut []trace.Link
	for other := raft.NodeID(1); other < id; other++ {
		state := c.separation.linkState(other, group)
		if state == trace.Open {
			continue
		}
		c.linkStates[other][id], c.linkStates[id][other] = state, state
		cut = append(cut, trace.Link{From: other, To: id, State: state}, trace.Link{From: id, To: other, State: state})
	}

	if len(cut) > 0 {
		c.recordEvent(event{kind: trace.Network, cause: cause, extra: &eventExtra{links: cut}})
	}
}

// applyToNetwork cuts or reconnects links, and then loses, holds or releases the in-flight messages
// on them.
func (c *Cluster) applyToNetwork(a Action) error {
	if a.Node != raft.None { // The event records a.Node for every verb, so it must be valid.
		if err := c.checkNodeID(a.Node); err != nil {
			return err
		}
	}
	linkStates, separated, err := c.planLinkStates(a)
	if err != nil {
		return err
	}

	// A node that is left without a cut link is no longer isolated or in a partition group.
	changed, connected := c.diffLinkStates(&linkStates)
	if a.Do == Isolate { // The only node of a cluster has no link to cut yet.
		connected = connected.Without(a.Node)
	}
	for id := connected.Next(raft.None); id != raft.None; id = connected.Next(id) {
		separated.release(id)
	}

	// An action that changes no link can still affect the links of future nodes.
	extra := &eventExtra{links: changed}
	if len(changed) == 0 {
		if extra.text, err = c.describeIsolationChange(a, separated); err != nil {
			return err
		}
	}

	c.linkStates = linkStates
	c.separation = separated
	seq := c.recordEvent(event{kind: trace.Network, node: a.Node, extra: extra})
	c.applyLinkStates(seq, a.Keep)
	return nil
}

// describeIsolationChange says how the action a, which changes no existing link, affects the nodes that join later.
// planned is the separation after a. It returns an error if a counts as no change.
func (c *Cluster) describeIsolationChange(a Action, planned separation) (string, error) {
	if planned.isolated == c.separation.isolated || a.Do == Partition {
		return "", RejectNoChange.Errorf("the links are already in the requested state")
	}
	if a.Do == Isolate {
		return fmt.Sprintf("%s is isolated from nodes that join later", a.Node), nil
	}
	return "Nodes that join later are connected", nil
}

// diffLinkStates returns the links whose planned state differs from the current one, and the nodes whose planned links
// are all open.
func (c *Cluster) diffLinkStates(planned *linkMatrix) (changed []trace.Link, connected raft.NodeSet) {
	connected = raft.FirstNodes(c.size)
	c.forEachLink(func(from, to raft.NodeID) {
		state := planned[from][to]
		if state != trace.Open {
			connected = connected.Without(from).Without(to)
		}
		if state != c.linkStates[from][to] {
			changed = append(changed, trace.Link{From: from, To: to, State: state})
		}
	})
	return changed, connected
}

// planLinkStates returns the link states and the separation that the network action a asks for. It
// does not change the cluster.
func (c *Cluster) planLinkStates(a Action) (links linkMatrix, separated separation, err error) {
	links = c.linkStates
	separated = c.separation
	requested := requestedLinkState(&a)

	switch a.Do {
	case Isolate, Rejoin:
		if err := c.checkNodeID(a.Node); err != nil {
			return links, separated, err
		}
		separated.isolated[a.Node] = requested
		c.forEachLink(func(from, to raft.NodeID) {
			if from == a.Node || to == a.Node {
				links[from][to] = requested
			}
		})

	case Partition:
		group, err := c.groupIndexes(a.Groups)
		if err != nil {
			return links, separated, err
		}
		// A partition replaces all earlier cuts and isolations.
		separated = separation{group: group, acrossGroups: requested}
		c.forEachLink(func(from, to raft.NodeID) {
			links[from][to] = trace.Open
			if group[from] != group[to] {
				links[from][to] = requested
			}
		})

	case Heal:
		c.forEachLink(func(from, to raft.NodeID) { links[from][to] = requested })

	case CutLink, ReconnectLink:
		if err := errors.Join(c.checkNodeID(a.Node), c.checkNodeID(a.To)); err != nil {
			return links, separated, err
		}
		if a.Node == a.To {
			return links, separated, RejectSameNode.Errorf("%s has no link to itself", a.Node)
		}
		links[a.Node][a.To] = requested
	}
	return links, separated, nil
}

// requestedLinkState returns the new state of the links that the network action a names.
func requestedLinkState(a *Action) trace.LinkState {
	switch {
	case a.Do == Rejoin || a.Do == ReconnectLink || a.Do == Heal:
		return trace.Open
	case a.Keep:
		return trace.Holding
	}
	return trace.Cut
}

// forEachLink calls do for each ordered pair of different nodes.
func (c *Cluster) forEachLink(do func(from, to raft.NodeID)) {
	all := raft.FirstNodes(c.size)
	for from := all.Next(raft.None); from != raft.None; from = all.Next(from) {
		for to := all.Next(raft.None); to != raft.None; to = all.Next(to) {
			if from != to {
				do(from, to)
			}
		}
	}
}

// groupIndexes returns the 1-based partition group of each node. Nodes that are in none of the sets
// form the last group.
func (c *Cluster) groupIndexes(sets []raft.NodeSet) ([raft.MaxNodes + 1]uint8, error) {
	var group [raft.MaxNodes + 1]uint8
	all := raft.FirstNodes(c.size)
	lastGroup := uint8(len(sets) + 1)
	for id := all.Next(raft.None); id != raft.None; id = all.Next(id) {
		group[id] = lastGroup
	}
	if len(sets) == 0 {
		return group, errors.New("a partition needs at least one group of nodes")
	}

	var listed raft.NodeSet
	for i, set := range sets {
		if unknown := set &^ all; set == 0 || unknown != 0 {
			return group, fmt.Errorf("group %d must list one or more nodes from N-1 to N-%d", i+1, c.size)
		}
		if repeated := set & listed; repeated != 0 {
			return group, fmt.Errorf("%s is in two groups", repeated.Next(raft.None))
		}

		listed |= set
		for id := set.Next(raft.None); id != raft.None; id = set.Next(id) {
			group[id] = uint8(i + 1)
		}
	}
	return group, nil
}

// applyLinkStates updates in-flight messages after the link change in event seq. Messages on a cut
// link are lost, and messages on a holding link are held. Messages held on a reconnected link are
// released if keep is true, and discarded otherwise.
func (c *Cluster) applyLinkStates(seq int, keep bool) {
	for to := raft.NodeID(1); int(to) <= c.size; to++ {
		for i := 0; i < c.inbox[to].Len(); i++ {
			p := *c.inbox[to].At(i)
			if p.from.IsClient() {
				continue // A client's link cannot be cut.
			}

			pos := inboxPos(to, i)
			state := c.linkStates[p.from][to]
			isReconnected := state == trace.Open && p.hold == trace.HeldOnLink
			switch {
			case isReconnected && keep:
				c.releaseMessage(pos)
			case isReconnected || state == trace.Cut:
				c.discardMessage(pos, trace.Lose, seq)
				i-- // The next message has moved to this index.
			case state == trace.Holding && p.hold != trace.HeldOnLink:
				c.holdAtLink(pos, p.cause)
			}
		}
	}
}
