package puzzle

import (
	"cmp"
	"fmt"
	"slices"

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
	MayWin bool `json:"mayWin"`
	// Voters holds the numbers of the nodes that are known to vote for Node, including its own.
	Voters []int  `json:"voters"`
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
	if p.Unspecified == 0 || p.Crashed.Has(id) || p.winners().Has(id) {
		return false
	}

	// At best, a log that is not given gets every vote, and its node votes for every other candidate.
	voters := raft.FirstNodes(len(p.Logs))
	if !p.Unspecified.Has(id) {
		if _, committed := p.longestCommit(); !startsWith(p.Logs[id-1], committed) {
			return false
		}
		voters = p.votersFor(id) | p.Unspecified
	}
	return (voters &^ p.Crashed).Len() >= p.votesNeeded()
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

// solveElection says which nodes can win the next election. It does not set [Election.CanShow].
func solveElection(p Puzzle) Election {
	winners := p.winners()
	e := Election{Quorum: p.votesNeeded()}
	var possible raft.NodeSet
	for _, id := range p.nodeIDs() {
		c := Candidacy{
			Node:   id,
			CanWin: winners.Has(id),
			MayWin: p.mayWin(id),
			Voters: []int{},
			Reason: p.explainCandidacy(id),
		}
		if c.MayWin {
			possible = possible.With(id)
		}
		for _, voter := range p.votersFor(id).IDs() {
			c.Voters = append(c.Voters, int(voter))
		}
		e.Nodes = append(e.Nodes, c)
	}

	e.Answer = nameWinners(winners, possible)
	e.Reason = p.explainElection(winners, possible)
	return e
}

// nameWinners lists the nodes that can win, and those that possibly can, depending on the logs that are not given.
func nameWinners(winners, possible raft.NodeSet) string {
	switch {
	case winners == 0 && possible == 0:
		return "None"
	case winners == 0:
		return "Possibly " + nameNodes(possible)
	case possible == 0:
		return nameNodes(winners)
	}
	return nameNodes(winners) + "; possibly " + nameNodes(possible)
}

// explainElection gives the reason for the answer that [nameWinners] returns for the same arguments.
func (p Puzzle) explainElection(winners, possible raft.NodeSet) string {
	votes := english.Plural(p.votesNeeded(), "vote", "")
	switch {
	case possible != 0:
		return fmt.Sprintf("A candidate needs %s, and the logs that are not given decide some of them.", votes)
	case winners == 0: // The most up-to-date running node gets the votes of all running nodes.
		return fmt.Sprintf("A candidate needs %s, but %s.", votes, p.describeCrashed())
	case len(p.Logs) == 1:
		return "Its own vote is a majority."
	}

	reason := fmt.Sprintf("%s can get at least %d votes. "+
		"A node votes only for a candidate whose log is at least as up-to-date as its own.",
		english.PluralWord(winners.Len(), "It", "Each"), p.votesNeeded())
	if p.Crashed != 0 {
		reason += " Crashed nodes neither run nor vote."
	}
	return reason
}

// describeCrashed returns a clause such as "N-1 and N-2 have crashed".
func (p Puzzle) describeCrashed() string {
	return fmt.Sprintf("%s %s crashed", nameNodes(p.Crashed), english.PluralWord(p.Crashed.Len(), "has", "have"))
}

// explainCandidacy says why the node id can or cannot win the next election.
func (p Puzzle) explainCandidacy(id raft.NodeID) string {
	if p.Crashed.Has(id) {
		return fmt.Sprintf("%s has crashed, so it neither runs nor votes.", id)
	}
	if p.Unspecified.Has(id) {
		return fmt.Sprintf("%s's log is not given. "+
			"It needs the votes of %d running nodes whose logs are no more up-to-date.", id, p.votesNeeded())
	}

	text := p.describeVotes(id)
	runningWithGivenLog := p.givenNodes() &^ p.Crashed
	if rejecters := runningWithGivenLog &^ p.votersFor(id); rejecters != 0 {
		text += " " + p.explainRejections(id, rejecters)
	}
	if p.Crashed != 0 {
		text += fmt.Sprintf(" %s and cannot vote.", p.describeCrashed())
	}
	return text
}

// describeVotes says how many votes the node id can get. The node must be running, and its log must be given.
func (p Puzzle) describeVotes(id raft.NodeID) string {
	voters := p.votersFor(id)
	unknown := p.Unspecified &^ p.Crashed
	needed := p.votesNeeded()
	certain := voters.Len()
	atMost := (voters | unknown).Len()

	switch {
	case p.mayWin(id):
		return fmt.Sprintf("%s gets %d of the %d votes it needs from the given logs. "+
			"It wins only if it gets %d more from %s.", id, certain, needed, needed-certain, nameNodes(unknown))
	case certain < needed && atMost >= needed: // The votes could suffice, so mayWin found a committed entry missing.
		entry := nameEntry(p.longestCommit())
		return fmt.Sprintf("%s lacks %s, which is committed, so a majority rejects it as a candidate.", id, entry)
	case certain < needed && unknown != 0:
		return fmt.Sprintf("%s gets at most %d of the %d votes it needs.", id, atMost, needed)
	case certain < needed:
		return fmt.Sprintf("%s gets only %d of the %d votes it needs.", id, certain, needed)
	case certain == 1:
		return fmt.Sprintf("%s wins with its own vote.", id)
	}
	return fmt.Sprintf("%s needs %d votes and can get %d, from %s.", id, needed, certain, nameNodes(voters))
}

// explainRejections says why the nodes in rejecters do not vote for candidate.
func (p Puzzle) explainRejections(candidate raft.NodeID, rejecters raft.NodeSet) string {
	own := tipOf(p.Logs[candidate-1])
	endsInSameTerm := func(id raft.NodeID) bool { return tipOf(p.Logs[id-1]).term == own.term }

	var ending string
	switch {
	case own.index == 0:
		ending = "Its log is empty"
	case slices.ContainsFunc(rejecters.IDs(), endsInSameTerm): // The index matters only between equal terms (§5.4.1).
		ending = fmt.Sprintf("Its last entry is from term %d at index %d", own.term, own.index)
	default:
		ending = fmt.Sprintf("Its last entry is from term %d", own.term)
	}

	predicate := english.PluralWord(rejecters.Len(), "has a more up-to-date log", "have more up-to-date logs")
	return fmt.Sprintf("%s, so %s %s.", ending, nameNodes(rejecters), predicate)
}
