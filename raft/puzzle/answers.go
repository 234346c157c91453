package puzzle

import (
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
)

// Answers holds the answers to the questions about a puzzle. Its JSON form is the response to
// POST /api/puzzle.
type Answers struct {
	Puzzle string `json:"puzzle"` // Puzzle is the canonical text form of the puzzle.
	// Cluster says which cluster size the answers assume, and how to change it.
	Cluster    string       `json:"cluster"`
	Election   Election     `json:"election"`
	Safety     Safety       `json:"safety"`
	Occurrence Occurrence   `json:"occurrence"`
	Commitment EntryAnswers `json:"commitment"` // Commitment says which entries could already be committed.
	Discard    EntryAnswers `json:"discard"`    // Discard says which entries will certainly be discarded.
	// Repair is for the puzzle's leader, or else for the first node that can win. It is nil if
	// there is no such node. Use [RepairBy] for another leader.
	Repair *Repair `json:"repair,omitempty"`
}

// Solve answers the questions about p, which must be within the limits that [Parse] enforces. If
// the logs cannot occur, the other answers still apply Raft's rules to them, and say so. Solve calls
// yield from time to time unless it is nil.
func Solve(p Puzzle, yield func()) Answers {
	a := Answers{
		Puzzle:     p.String(),
		Election:   solveElection(p),
		Safety:     solveSafety(p, yield),
		Occurrence: CanOccur(p, yield),
	}
	a.Election.CanShow = p.validateNodeStates() == nil
	a.Commitment = solveCommitment(p, a.Occurrence.Verdict, yield)
	a.Discard = solveDiscard(p, yield)

	a.Cluster = fmt.Sprintf("The answers assume a cluster of %s.", english.Plural(len(p.Logs), "node", ""))
	if len(p.Logs) < MaxNodes {
		a.Cluster += " If it has more, write _ for each log that is not given."
	}

	if a.Occurrence.Verdict == No {
		const warning = " This state cannot occur, so Raft's guarantees do not apply to it."
		a.Safety.Reason += warning
		a.Discard.Reason += warning
		a.Occurrence.Reason += suggestLargerCluster(p, yield)
	}

	if leader := p.defaultLeader(); leader != raft.None {
		a.Repair = solveRepair(p, leader)
	}
	return a
}

// nodeIDs returns the IDs of all nodes in ascending order.
func (p Puzzle) nodeIDs() []raft.NodeID { return raft.FirstNodes(len(p.Logs)).IDs() }

// givenNodes returns the nodes whose logs are given.
func (p Puzzle) givenNodes() raft.NodeSet { return raft.FirstNodes(len(p.Logs)) &^ p.Unspecified }

// longestCommit returns the node with the highest commit index in the puzzle, and that node's log up to
// the index. It ignores an index beyond the end of its log, and returns [raft.None] if no index remains.
func (p Puzzle) longestCommit() (id raft.NodeID, prefix []raft.Term) {
	for i, log := range p.Logs {
		commit := int(p.givenCommit(i))
		if commit > len(prefix) && commit <= len(log) {
			id = raft.NodeID(i + 1)
			prefix = log[:commit]
		}
	}
	return id, prefix
}

// validateNode returns an error if the puzzle has no node id, or does not give its log.
func (p Puzzle) validateNode(id raft.NodeID) error {
	if id < 1 || int(id) > len(p.Logs) {
		return fmt.Errorf("the puzzle has no node %d; choose a node from 1 to %d", uint8(id), len(p.Logs))
	}
	if p.Unspecified.Has(id) {
		return fmt.Errorf("%s's log is not given; choose another node", id)
	}
	return nil
}

// assumedTerms returns the current term of each node, and fills in those that the puzzle does not
// give. Such a node gets the leader's term, or the puzzle's highest term if there is no leader, but
// never a term before that of its last entry.
func (p Puzzle) assumedTerms() []raft.Term {
	terms := make([]raft.Term, len(p.Logs))
	copy(terms, p.Terms)

	common := p.highestTerm()
	if p.Leader != raft.None {
		common = p.assumedLeaderTerm()
	}
	for i, log := range p.Logs {
		if terms[i] == 0 {
			terms[i] = max(common, tipOf(log).term)
		}
	}
	return terms
}

// assumedLeaderTerm returns the term of the puzzle's leader, which must exist. If that term is not given, it is
// the lowest plausible term whose entries are all in the leader's log.
func (p Puzzle) assumedLeaderTerm() raft.Term {
	if given := p.leaderTerm(); given != 0 {
		return given
	}

	log := p.Logs[p.Leader-1]
	term := p.highestTerm()
	if supporters(p.Logs, p.Leader).Len() < p.votesNeeded() {
		// The leader could not win an election now, so it must have been elected earlier.
		term = tipOf(log).term
	}

	for term == 0 || !p.hasAllEntriesOf(log, term) { // No node leads term 0.
		term++
	}
	return term
}

// assumeCurrentLeader fills in the current terms that p omits, on the assumption that its leader has not been
// deposed, as an exam question implies. It also returns a sentence that states the assumption and starts with a
// space. It returns p unchanged if p has no leader, or if it finds no history that produces the completed
// puzzle.
func (p Puzzle) assumeCurrentLeader(yield func()) (Puzzle, string) {
	completed := p
	completed.Terms = p.assumedTerms()
	if p.Leader == raft.None || slices.Equal(completed.Terms, p.Terms) {
		return p, "" // There is nothing to assume.
	}
	if slices.Max(completed.Terms) > min(completed.leaderTerm(), MaxTerm) {
		return p, "" // A node is past the leader's term, or the terms exceed a puzzle's limit.
	}
	if checkNecessaryConditions(completed) != nil {
		return p, ""
	}
	if history := findHistory(completed, newSideWork(yield), noShortfall); history == nil {
		return p, ""
	}

	assumption := fmt.Sprintf(" This assumes that %s leads term %d and that no node is in a later term.",
		p.Leader, completed.leaderTerm())
	return completed, assumption
}

// hasAllEntriesOf reports whether log contains every entry of the given term that any node has.
func (p Puzzle) hasAllEntriesOf(log []raft.Term, term raft.Term) bool {
	return !slices.ContainsFunc(p.Logs, func(other []raft.Term) bool {
		return slices.Contains(other[sharedLength(log, other):], term)
	})
}

// sharedLength returns the length of the longest common prefix of two logs.
func sharedLength(a, b []raft.Term) (n int) {
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	return n
}

// nameNodes returns an English list of the nodes in a nonempty set, such as "N-1, N-2, and N-4".
func nameNodes(set raft.NodeSet) string { return joinPhrases(set.IDs()) }

// nameEntry names the last entry of a prefix of a node's log, as in "N-5's entry 2 (term 3)".
func nameEntry(id raft.NodeID, prefix []raft.Term) string {
	if tipOf(prefix).term == 0 {
		return fmt.Sprintf("%s's gap at index %d", id, len(prefix))
	}
	return fmt.Sprintf("%s's entry %d (term %d)", id, len(prefix), tipOf(prefix).term)
}

// nameEntries returns "entry 3" or "entries 3–5".
func nameEntries(first, last int) string {
	if first == last {
		return fmt.Sprintf("entry %d", first)
	}
	return fmt.Sprintf("entries %d–%d", first, last)
}
