package modelcheck

import (
	"math"

	"raftplay/raft"
	"raftplay/raft/invariant"
)

// requiredLogs returns the logs that the goals require.
func requiredLogs(goals []Goal) (logs []invariant.RequiredLog) {
	for _, g := range goals {
		logs = append(logs, g.Requires.Logs...)
	}
	return logs
}

// keepClosest returns the states of the frontier whose logs are closest to the required logs. It
// turns a beam search into a greedy search that builds those logs entry by entry.
func (s *search) keepClosest(frontier []packedStates, logs []invariant.RequiredLog) (closest []packedStates) {
	knownNodes := s.table.nodes.get()
	best := math.MinInt
	s.forEachState(frontier, func(st *globalState, _ packedStates) {
		best = max(best, logProgress(knownNodes, st, logs))
	})

	s.forEachState(frontier, func(st *globalState, encoded packedStates) {
		if logProgress(knownNodes, st, logs) == best {
			s.charge(s.pool.appendState(&closest, encoded))
		}
	})
	if s.isStopped() {
		return frontier // The selection may be incomplete.
	}

	s.pool = append(s.pool, frontier...) // The old frontier's buffers can be reused.
	return closest
}

// logProgress counts the entries of the required logs that are already in place in a state.
func logProgress(knownNodes []*nodeState, st *globalState, logs []invariant.RequiredLog) (progress int) {
	for _, log := range logs {
		for i, ref := range st.nodes {
			appliesToNode := log.Node == raft.None || int(log.Node) == i+1
			if ref != notJoined && appliesToNode {
				node := knownNodes[ref-1] // A state stores the intern ID plus one.
				progress += node.log.matchingTerms(log.Terms)
			}
		}
	}
	return progress
}

// matchingTerms returns the number of leading entries of p that have the given terms.
func (p *logPrefix) matchingTerms(terms []raft.Term) int {
	// The list runs backward, so the last mismatch that the loop sees is the first one in the log.
	matching := min(p.length, len(terms))
	for p = p.prefixOfLength(matching); p.parent != nil; p = p.parent {
		if p.term != terms[p.length-1] {
			matching = p.length - 1
		}
	}
	return matching
}
