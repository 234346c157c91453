package sim

import (
	"errors"
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// applyToNetwork cuts or reconnects links, and then loses, holds or releases the in-flight messages
// on them.
func (c *Cluster) applyToNetwork(a Action) error {
	if a.Node != raft.None { // The event records a.Node for every verb, so it must be valid.
		if err := c.checkNodeID(a.Node); err != nil {
			return err
		}
	}
	closed := trace.Cut
	if a.Keep {
		closed = trace.Holding
	}
	linkStates := c.linkStates
	all := raft.FirstNodes(c.size)
	set := func(from, to raft.NodeID, s trace.LinkState) {
		if from != to {
			linkStates[from][to] = s
		}
	}
	forEachLink := func(do func(a, b raft.NodeID)) {
		for a := all.Next(raft.None); a != raft.None; a = all.Next(a) {
			for b := all.Next(raft.None); b != raft.None; b = all.Next(b) {
				do(a, b)
			}
		}
	}
	switch a.Do {
	case Isolate, Rejoin:
		if err := c.checkNodeID(a.Node); err != nil {
			return err
		}
		state := closed
		if a.Do == Rejoin {
			state = trace.Open
		}
		forEachLink(func(x, y raft.NodeID) {
			if x == a.Node || y == a.Node {
				set(x, y, state)
			}
		})
	case Partition:
		group, err := c.groupIndexes(a.Groups)
		if err != nil {
			return err
		}
		forEachLink(func(x, y raft.NodeID) {
			if group[x] != group[y] {
				set(x, y, closed)
			} else {
				set(x, y, trace.Open)
			}
		})
	case Heal:
		forEachLink(func(x, y raft.NodeID) { set(x, y, trace.Open) })
	case CutLink, ReconnectLink:
		if err := errors.Join(c.checkNodeID(a.Node), c.checkNodeID(a.To)); err != nil {
			return err
		}
		if a.Node == a.To {
			return fmt.Errorf("%s has no link to itself", a.Node)
		}
		state := closed
		if a.Do == ReconnectLink {
			state = trace.Open
		}
		set(a.Node, a.To, state)
	}
	var changed []trace.Link
	forEachLink(func(x, y raft.NodeID) {
		if linkStates[x][y] != c.linkStates[x][y] {
			changed = append(changed, trace.Link{From: x, To: y, State: linkStates[x][y]})
		}
	})
	if len(changed) == 0 {
		return errors.New("the links are already in the requested state")
	}
	c.linkStates = linkStates
	seq := c.recordEvent(event{kind: trace.Network, node: a.Node, extra: &eventExtra{links: changed}})
	c.applyLinkStates(seq, a.Keep)
	return nil
}

// groupIndexes returns the 1-based partition group of each node. Nodes that are in none of the sets
// are in group 0.
func (c *Cluster) groupIndexes(sets []raft.NodeSet) ([numAddresses]int, error) {
	var group [numAddresses]int
	all := raft.FirstNodes(c.size)
	var listed raft.NodeSet
	for i, s := range sets {
		switch {
		case s == 0 || s&^all != 0:
			return group, fmt.Errorf("group %d must list one or more nodes from N-1 to N-%d", i+1, c.size)
		case s&listed != 0:
			return group, fmt.Errorf("%s is in two groups", (s & listed).Next(raft.None))
		}
		listed |= s
		for id := s.Next(raft.None); id != raft.None; id = s.Next(id) {
			group[id] = i + 1
		}
	}
	if len(sets) == 0 {
		return group, errors.New("a partition needs at least one group of nodes")
	}
	return group, nil
}

// applyLinkStates updates in-flight messages after the link change in event seq. Messages on a cut
// link are lost, and messages on a holding link are held. Messages held on a reconnected link are
// released if keep is true, and discarded otherwise.
func (c *Cluster) applyLinkStates(seq int, keep bool) {
	for to := raft.NodeID(1); int(to) <= c.size; to++ {
		for i := 0; i < c.inbox[to].Len(); {
			p, at := *c.inbox[to].At(i), queuePos{to, false, i}
			if p.from.IsClient() {
				i++
				continue
			}
			switch state := c.linkStates[p.from][to]; {
			case state == trace.Cut, state == trace.Open && p.hold == trace.HeldOnLink && !keep:
				c.discardMessage(at, trace.Lose, seq)
				continue
			case state == trace.Holding && p.hold != trace.HeldOnLink:
				c.holdAtLink(at, p.cause)
			case state == trace.Open && p.hold == trace.HeldOnLink:
				c.releaseMessage(at)
			}
			i++
		}
	}
}
