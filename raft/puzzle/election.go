package puzzle

import (
	"cmp"
	"fmt"

	"github.com/dustin/go-humanize/english"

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
	// MayWin is true if CanWin is false, but Node could win depending on the logs that are not given, which may
	// include its own.
	MayWin bool   `json:"mayWin"`
	Voters []int  `json:"voters"` // Voters holds the numbers of the nodes that are known to vote for Node, including its own.
	Reason string `json:"reason"`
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

// votersFor returns the nodes that are known to vote for candidate in the next election.
func (p Puzzle) votersFor(candidate raft.NodeID) raft.NodeSet {
	switch {
	case p.Crashed.Has(candidate):
		return 0
	case p.Unspecified.Has(candidate):
		return raft.SetOf(candidate)
	}
	return supporters(p.Logs, candidate) &^ p.Crashed &^ p.Unspecified
}

// mayWin reports whether node id is not a known winner of the next election, but could win depending on the logs
// that are not given. It returns false if the node's given log lacks a committed entry.
func (p Puzzle) mayWin(id raft.NodeID) bool {
	voters := p.votersFor(id) | p.Unspecified
	if p.Unspecified.Has(id) {
		voters = raft.FirstNodes(len(p.Logs))
	} else if _, committed := p.longestCommit(); p.Unspecified == 0 || !startsWith(p.Logs[id-1], committed) {
		return false
	}
	return !p.Crashed.Has(id) && !p.winners().Has(id) && (voters&^p.Crashed).Len() >= p.votesNeeded()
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
	var possible raft.NodeSet
	for _, id := range p.nodeIDs() {
		c := Candidacy{Node: id, CanWin: winners.Has(id), MayWin: p.mayWin(id), Voters: []int{}, Reason: p.explainCandidacy(id)}
		if c.MayWin {
			possible = possible.With(id)
		}
		for _, voter := range p.votersFor(id).IDs() {
			c.Voters = append(c.Voters, int(voter))
		}
		e.Nodes = append(e.Nodes, c)
	}
	switch {
	case possible != 0:
		if e.Answer = "Possibly " + nameNodes(possible); winners != 0 {
			e.Answer = nameNodes(winners) + "; possibly " + nameNodes(possible)
		}
		e.Reason = fmt.Sprintf("A candidate needs %s, and the logs that are not given decide some of them.", english.Plural(e.Quorum, "vote", ""))
	case winners == 0: // The most up-to-date running node gets the votes of all running nodes.
		e.Answer = "None"
		e.Reason = fmt.Sprintf("A candidate needs %s, but %s %s crashed.", english.Plural(e.Quorum, "vote", ""),
			nameNodes(p.Crashed), english.PluralWord(p.Crashed.Len(), "has", "have"))
	case len(p.Logs) == 1:
		e.Answer, e.Reason = nameNodes(winners), "Its own vote is a majority."
	default:
		e.Answer = nameNodes(winners)
		e.Reason = fmt.Sprintf("%s can get at least %d votes. A node votes only for a candidate whose log is at least as up-to-date as its own.",
			english.PluralWord(winners.Len(), "It", "Each"), e.Quorum)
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
	unknown := p.Unspecified &^ p.Crashed
	var text string
	switch holder, committed := p.longestCommit(); {
	case p.Unspecified.Has(id):
		return fmt.Sprintf("%s's log is not given. It needs the votes of %d running nodes whose logs are no more up-to-date.", id, p.votesNeeded())
	case p.mayWin(id):
		text = fmt.Sprintf("%s gets %d of the %d votes it needs from the given logs. It wins only if it gets %d more from %s.",
			id, voters.Len(), p.votesNeeded(), p.votesNeeded()-voters.Len(), nameNodes(unknown))
	case voters.Len() < p.votesNeeded() && (voters|unknown).Len() >= p.votesNeeded():
		text = fmt.Sprintf("%s lacks %s, which is committed, so a majority rejects it as a candidate.", id, nameEntry(holder, committed))
	case voters.Len() < p.votesNeeded() && unknown != 0:
		text = fmt.Sprintf("%s gets at most %d of the %d votes it needs.", id, (voters | unknown).Len(), p.votesNeeded())
	case voters.Len() < p.votesNeeded():
		text = fmt.Sprintf("%s gets only %d of the %d votes it needs.", id, voters.Len(), p.votesNeeded())
	case voters.Len() == 1:
		text = fmt.Sprintf("%s wins with its own vote.", id)
	default:
		text = fmt.Sprintf("%s needs %d votes and can get %d, from %s.", id, p.votesNeeded(), voters.Len(), nameNodes(voters))
	}
	if refusers := p.givenNodes() &^ voters &^ p.Crashed; refusers != 0 {
		ending := fmt.Sprintf("Its last entry is from term %d", own.term)
		for _, other := range refusers.IDs() {
			if tipOf(p.Logs[other-1]).term == own.term {
				ending = fmt.Sprintf("Its last entry is from term %d at index %d", own.term, own.index)
			}
		}
		if own.index == 0 {
			ending = "Its log is empty"
		}
		text += fmt.Sprintf(" %s, so %s %s.", ending, nameNodes(refusers),
			english.PluralWord(refusers.Len(), "has a more up-to-date log", "have more up-to-date logs"))
	}
	if p.Crashed != 0 {
		text += fmt.Sprintf(" %s %s crashed and cannot vote.", nameNodes(p.Crashed), english.PluralWord(p.Crashed.Len(), "has", "have"))
	}
	return text
}
