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
// identically. Each maps an old ID to a new ID, and the first is the identity. Two nodes are
// interchangeable if they have the same settings and initial membership, and no command names one
// without the other.
func nodePermutations(n int, c sim.Config, commands []string) (all [][]raft.NodeID) {
	interchangeable := func(a, b raft.NodeID) bool {
		first := raft.FirstNodes(c.Nodes)
		if b > maxSymmetricNodes || first.Has(a) != first.Has(b) || c.Overrides[a] != c.Overrides[b] {
			return false
		}
		return !slices.ContainsFunc(commands, func(command string) bool { return nodesNamedIn(command).Has(a) != nodesNamedIn(command).Has(b) })
	}
	perm := make([]raft.NodeID, n+1)
	for i := range perm {
		perm[i] = raft.NodeID(i)
	}
	var permute func(at int)
	permute = func(at int) {
		if at > n {
			all = append(all, slices.Clone(perm))
			return
		}
		for i := at; i <= n; i++ {
			if i == at || interchangeable(raft.NodeID(at), raft.NodeID(i)) {
				perm[at], perm[i] = perm[i], perm[at]
				permute(at + 1)
				perm[at], perm[i] = perm[i], perm[at]
			}
		}
	}
	permute(1)
	return all
}

// keepSymmetriesOfStart removes the permutations under which the end of the starting run is not
// symmetric. The initial node states must have been added.
func (s *search) keepSymmetriesOfStart() {
	t := s.table
	if s.originalRun.ActionCount() == 0 || len(t.permutations) == 1 {
		return
	}
	var alike [maxSymmetricNodes + 1]raft.NodeSet
	for a := raft.NodeID(1); int(a) <= min(s.nodeCount, maxSymmetricNodes); a++ {
		for b := raft.NodeID(1); int(b) <= min(s.nodeCount, maxSymmetricNodes); b++ {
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
	x, y, links := t.initialNodes[a-1], t.initialNodes[b-1], &t.initial.Links
	if int(max(a, b)) >= len(t.initial.Nodes) {
		return false
	}
	sameSettings := t.nodeConfigs[a] == t.nodeConfigs[b] && links[a][b] == links[b][a]
	sameStatus := x.up == y.up && x.shutDown == y.shutDown && s.paused.Has(a) == s.paused.Has(b)
	if !sameSettings || !sameStatus || x.timeUntilTimeout != y.timeUntilTimeout {
		return false
	}
	if x.log != y.log || x.fromLeaderMask != y.fromLeaderMask {
		return false
	}
	var fingerprints [raft.MaxNodes + 1]uint64
	for _, n := range t.initialNodes {
		var ok bool
		if fingerprints[n.id], ok = n.reducer.SymmetricFingerprint(a, b); !ok {
			return false
		}
		if n == x || n == y {
			continue
		}
		if links[n.id][a] != links[n.id][b] || links[a][n.id] != links[b][n.id] {
			return false
		}
	}
	// A permutation does not rename the nodes within a command, a log entry or a snapshot.
	for p := range inFlightPackets(t.initial) {
		if p.Data != nil || nodesNamedIn(p.Text) != 0 || slices.ContainsFunc(p.Entries, func(e raft.Entry) bool { return e.Kind == raft.ConfigurationEntry }) {
			return false
		}
	}
	return fingerprints[a] == fingerprints[b] && s.earlierRequests == 0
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
