package explore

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
		return b <= maxSymmetricNodes && first.Has(a) == first.Has(b) && c.Overrides[a] == c.Overrides[b] &&
			!slices.ContainsFunc(commands, func(command string) bool { return nodesNamedIn(command).Has(a) != nodesNamedIn(command).Has(b) })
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

// nodesNamedIn returns the nodes that a command mentions, such as N-4 in "join N-4".
func nodesNamedIn(command string) (all raft.NodeSet) {
	for word := range strings.FieldsSeq(command) {
		if id, ok := raft.ParseNodeID(word); ok && word == id.String() {
			all = all.With(id)
		}
	}
	return all
}
