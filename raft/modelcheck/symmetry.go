package modelcheck

import (
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// maxSymmetricNodes limits symmetry reduction to the first five nodes, which have 120 permutations.
const maxSymmetricNodes = 5

// nodePermutations returns the permutations of node IDs 1 to n under which the cluster behaves
// identically. Each maps an old ID to a new ID, and the first is the identity.
func nodePermutations(n int, c sim.Config, commands []string) (all [][]raft.NodeID) {
	perm := make([]raft.NodeID, n+1)
	for i := range perm {
		perm[i] = raft.NodeID(i)
	}

	// permute adds every permutation that keeps perm[:at], and leaves perm as it found it.
	var permute func(at int)
	permute = func(at int) {
		if at > n {
			all = append(all, slices.Clone(perm))
			return
		}
		for i := at; i <= n; i++ {
			if i == at || areInterchangeable(raft.NodeID(at), raft.NodeID(i), &c, commands) {
				perm[at], perm[i] = perm[i], perm[at]
				permute(at + 1)
				perm[at], perm[i] = perm[i], perm[at]
			}
		}
	}
	permute(1)
	return all
}

// areInterchangeable reports whether symmetry reduction may swap the nodes a and b, where a < b. They must have the
// same settings and initial membership, and no command may name one without the other.
func areInterchangeable(a, b raft.NodeID, c *sim.Config, commands []string) bool {
	members := raft.FirstNodes(c.Nodes)
	if b > maxSymmetricNodes || members.Has(a) != members.Has(b) || c.Overrides[a] != c.Overrides[b] {
		return false
	}

	for _, command := range commands {
		if named := nodesNamedIn(command); named.Has(a) != named.Has(b) {
			return false
		}
	}
	return true
}

// keepSymmetriesOfStart removes the permutations under which the end of the starting run is not
// symmetric. The initial node states must have been added.
func (s *search) keepSymmetriesOfStart() {
	t := s.table
	isNewCluster := s.originalRun.ActionCount() == 0
	hasOnlyIdentity := len(t.permutations) == 1
	if isNewCluster || hasOnlyIdentity {
		return
	}

	// alike[a] holds the nodes that can take the place of a. No permutation moves a node beyond lastMovable.
	var alike [maxSymmetricNodes + 1]raft.NodeSet
	lastMovable := raft.NodeID(min(s.nodeCount, maxSymmetricNodes))
	for a := raft.NodeID(1); a <= lastMovable; a++ {
		for b := raft.NodeID(1); b <= lastMovable; b++ {
			if s.startsAlike(a, b) {
				alike[a] = alike[a].With(b)
			}
		}
	}

	t.permutations = slices.DeleteFunc(t.permutations, func(perm []raft.NodeID) bool {
		for from, to := range perm {
			if int(to) != from && !alike[from].Has(to) {
				return true
			}
		}
		return false
	})
}

// startsAlike reports whether swapping the IDs a and b changes neither the initial node states nor
// anything else that stays fixed during the search, such as links and clock speeds.
func (s *search) startsAlike(a, b raft.NodeID) bool {
	t := s.table
	haveJoined := int(max(a, b)) < len(t.initial.Nodes)
	if !haveJoined {
		return false
	}

	nodeA, nodeB := t.initialNodes[a-1], t.initialNodes[b-1]
	sameSettings := t.nodeConfigs[a] == t.nodeConfigs[b] && t.haveSameLinks(a, b)
	sameStatus := nodeA.up == nodeB.up && nodeA.shutDown == nodeB.shutDown && s.paused.Has(a) == s.paused.Has(b)
	if !sameSettings || !sameStatus || nodeA.timeUntilTimeout != nodeB.timeUntilTimeout {
		return false
	}
	sameLog := nodeA.log == nodeB.log && nodeA.fromLeaderMask == nodeB.fromLeaderMask
	if !sameLog || !t.haveSymmetricStates(a, b) {
		return false
	}

	// A permutation does not rename the nodes within a command, a log entry or a snapshot.
	for p := range inFlightPackets(t.initial) {
		if payloadMayNameNodes(p.Message.Message) {
			return false
		}
	}
	return s.earlierRequests == 0 // The retry of an earlier request could carry such a command.
}

// haveSameLinks reports whether swapping the IDs a and b leaves the state of every link unchanged.
func (t *internTable) haveSameLinks(a, b raft.NodeID) bool {
	links := &t.initial.Links
	for _, other := range t.initialNodes {
		if other.id == a || other.id == b {
			continue
		}
		if links[other.id][a] != links[other.id][b] || links[a][other.id] != links[b][other.id] {
			return false
		}
	}
	return links[a][b] == links[b][a]
}

// haveSymmetricStates reports whether no node's initial Raft state tells a and b apart, and whether those two nodes
// have the same state apart from their IDs.
func (t *internTable) haveSymmetricStates(a, b raft.NodeID) bool {
	var fingerprints [raft.MaxNodes + 1]uint64
	for _, n := range t.initialNodes {
		fp, isSymmetric := n.reducer.SymmetricFingerprint(a, b)
		if !isSymmetric {
			return false
		}
		fingerprints[n.id] = fp
	}
	return fingerprints[a] == fingerprints[b]
}

// payloadMayNameNodes reports whether m carries a snapshot, a command that names a node, or a configuration entry.
func payloadMayNameNodes(m *raft.Message) bool {
	isConfiguration := func(e raft.Entry) bool { return e.Kind == raft.ConfigurationEntry }
	return m.Data != nil || nodesNamedIn(m.Text) != 0 || slices.ContainsFunc(m.Entries, isConfiguration)
}

// nodesNamedIn returns the nodes that a command mentions, such as N-4 in "join N-4".
func nodesNamedIn(command string) (all raft.NodeSet) {
	for word := range strings.FieldsSeq(command) {
		if id, ok := raft.ParseNodeID(word); ok && word == id.String() {
			all = all.With(id)
		}
	}
	return all
}
