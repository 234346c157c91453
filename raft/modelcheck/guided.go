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
	knownNodes, best := s.table.nodes.get(), math.MinInt
	s.forEachState(frontier, func(st *globalState, _ packedStates) { best = max(best, logProgress(knownNodes, st, logs)) })
	s.forEachState(frontier, func(st *globalState, encoded packedStates) {
		if logProgress(knownNodes, st, logs) == best {
			s.charge(s.pool.appendState(&closest, encoded))
		}
	})
	if s.isStopped() {
		return frontier
	}
	s.pool = append(s.pool, frontier...)
	return closest
}

// logProgress counts the entries of the required logs that are already in place in a state.
func logProgress(knownNodes []*nodeState, st *globalState, logs []invariant.RequiredLog) (progress int) {
	for _, log := range logs {
		for i, n := range st.nodes {
			if n > 0 && (log.Node == raft.None || int(log.Node) == i+1) {
				progress += knownNodes[n-1].log.matchingTerms(log.Terms)
			}
		}
	}
	return progress
}

// matchingTerms returns the number of leading entries of p that have the given terms.
func (p *logPrefix) matchingTerms(terms []raft.Term) int {
	matching := min(p.length, len(terms))
	for p = p.prefixOfLength(matching); p.parent != nil; p = p.parent {
		if p.term != terms[p.length-1] {
			matching = p.length - 1
		}
	}
	return matching
}
