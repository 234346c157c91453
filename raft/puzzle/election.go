package puzzle

import (
	"cmp"
	"fmt"

	"raftplay/raft"
)

// Election says which nodes can win the next election with the logs as they are. Crashed nodes
// neither run nor vote. Current terms do not matter, because a candidate can time out until its term
// is the highest.
type Election struct {
	Answer string      `json:"answer"`
	Reason string      `json:"reason"`
	Quorum int         `json:"quorum"` // Quorum is the number of votes that a candidate needs.
	Nodes  []Candidacy `json:"nodes"`  // Nodes[i] is the result for node i+1.
	// CanShow is true if [Demonstrate] can show how each winner wins.
	CanShow bool `json:"canShow"`
}

// A Candidacy is the best result that one node can get in the next election.
type Candidacy struct {
	Node   raft.NodeID `json:"node"`
	CanWin bool        `json:"canWin"`
	Voters []int       `json:"voters"` // Voters holds the numbers of the nodes that would vote for Node, including its own.
	Reason string      `json:"reason"`
}

// logTip identifies the last entry of a log. It is zero for an empty log.
type logTip struct {
	term  raft.Term
	index int
}

func tipOf(log []raft.Term) logTip {
	if len(log) == 0 {
		return logTip{}
	}
	return logTip{log[len(log)-1], len(log)}
}

// compare returns a positive number if a log that ends in a is more up-to-date than one that ends in
// b (§5.4.1), a negative number if it is less up-to-date, and 0 otherwise.
func (a logTip) compare(b logTip) int {
	return cmp.Or(cmp.Compare(a.term, b.term), cmp.Compare(a.index, b.index))
}

// supporters returns the nodes whose logs are at most as up-to-date as the candidate's.
func supporters(logs [][]raft.Term, candidate raft.NodeID) (set raft.NodeSet) {
	own := tipOf(logs[candidate-1])
	for i, log := range logs {
		if own.compare(tipOf(log)) >= 0 {
			set = set.With(raft.NodeID(i + 1))
		}
	}
	return set
}

// votesNeeded returns the size of a majority of the nodes.
func (p Puzzle) votesNeeded() int { return len(p.Logs)/2 + 1 }

// votersFor returns the nodes that would vote for candidate in the next election.
func (p Puzzle) votersFor(candidate raft.NodeID) raft.NodeSet {
	if p.Crashed.Has(candidate) {
		return 0
	}
	return supporters(p.Logs, candidate) &^ p.Crashed
}

// winners returns the nodes that can win the next election.
func (p Puzzle) winners() (set raft.NodeSet) {
	for _, id := range p.nodeIDs() {
		if p.votersFor(id).Len() >= p.votesNeeded() {
			set = set.With(id)
		}
	}
	return set
}

func solveElection(p Puzzle) Election {
	winners := p.winners()
	e := Election{Quorum: p.votesNeeded()}
	for _, id := range p.nodeIDs() {
		c := Candidacy{Node: id, CanWin: winners.Has(id), Voters: []int{}, Reason: p.explainCandidacy(id)}
		for _, voter := range p.votersFor(id).IDs() {
			c.Voters = append(c.Voters, int(voter))
		}
		e.Nodes = append(e.Nodes, c)
	}
	switch {
	case winners == 0: // The most up-to-date running node gets the votes of all running nodes.
		e.Answer = "None"
		e.Reason = fmt.Sprintf("A candidate needs %d %s, but %s %s crashed.", e.Quorum, inflect(e.Quorum, "vote", "votes"),
			nameNodes(p.Crashed), inflect(p.Crashed.Len(), "has", "have"))
	case len(p.Logs) == 1:
		e.Answer, e.Reason = nameNodes(winners), "Its own vote is a majority."
	default:
		e.Answer = nameNodes(winners)
		e.Reason = fmt.Sprintf("%s can get at least %d votes. A node votes only for a candidate whose log is at least as up-to-date as its own.",
			inflect(winners.Len(), "It", "Each"), e.Quorum)
		if p.Crashed != 0 {
			e.Reason += " Crashed nodes neither run nor vote."
		}
	}
	return e
}

// explainCandidacy says why the node id can or cannot win the next election.
func (p Puzzle) explainCandidacy(id raft.NodeID) string {
	if p.Crashed.Has(id) {
		return fmt.Sprintf("%s has crashed, so it neither runs nor votes.", id)
	}
	voters, own := p.votersFor(id), tipOf(p.Logs[id-1])
	var text string
	switch {
	case voters.Len() < p.votesNeeded():
		text = fmt.Sprintf("%s gets only %d of the %d votes it needs.", id, voters.Len(), p.votesNeeded())
	case voters.Len() == 1:
		text = fmt.Sprintf("%s wins with its own vote.", id)
	default:
		text = fmt.Sprintf("%s needs %d votes and can get %d, from %s.", id, p.votesNeeded(), voters.Len(), nameNodes(voters))
	}
	if refusers := raft.FirstNodes(len(p.Logs)) &^ voters &^ p.Crashed; refusers != 0 {
		ending := fmt.Sprintf("Its last entry is from term %d", own.term)
		for _, other := range refusers.IDs() {
			if tipOf(p.Logs[other-1]).term == own.term {
				ending = fmt.Sprintf("Its last entry is from term %d at index %d", own.term, own.index)
			}
		}
		if own.index == 0 {
			ending = "Its log is empty"
		}
		text += fmt.Sprintf(" %s, so %s %s.", ending, nameNodes(refusers), inflect(refusers.Len(), "has a more up-to-date log", "have more up-to-date logs"))
	}
	if p.Crashed != 0 {
		text += fmt.Sprintf(" %s %s crashed and cannot vote.", nameNodes(p.Crashed), inflect(p.Crashed.Len(), "has", "have"))
	}
	return text
}
