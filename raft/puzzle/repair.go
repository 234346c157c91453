package puzzle

import (
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
)

// Repair says how a leader brings each follower's log into agreement with its own (§5.3). As in
// Figure 2, nextIndex starts just after the leader's last entry and decreases by one after each
// rejection, and each request carries all entries from nextIndex on.
type Repair struct {
	Leader    raft.NodeID      `json:"leader"`
	Answer    string           `json:"answer"`
	Reason    string           `json:"reason"`
	Followers []FollowerRepair `json:"followers"`
	CanShow   bool             `json:"canShow"` // CanShow is true if [Demonstrate] can show this repair.
}

// FollowerRepair is the repair of one follower. A crashed follower is repaired after it restarts.
type FollowerRepair struct {
	Node     raft.NodeID `json:"node"`
	Reason   string      `json:"reason"`
	Deleted  int         `json:"deleted"`  // Deleted is the number of entries that the follower deletes.
	Appended int         `json:"appended"` // Appended is the number of entries that the follower appends.
	// Rounds ends with the first success. It is empty if the follower is in a later term than the
	// puzzle's leader, so that it rejects that leader regardless of the logs.
	Rounds []Round `json:"rounds"`
}

// A Round is one AppendEntries request and its result.
type Round struct {
	NextIndex    raft.Index `json:"nextIndex"`
	PrevLogIndex raft.Index `json:"prevLogIndex"`
	PrevLogTerm  raft.Term  `json:"prevLogTerm"`
	Success      bool       `json:"success"`
}

// RepairBy returns how leader would repair its followers, even if it cannot win an election. It
// returns an error if p has no such node.
func RepairBy(p Puzzle, leader raft.NodeID) (*Repair, error) {
	if err := p.validateNode(leader); err != nil {
		return nil, err
	}
	return solveRepair(p, leader), nil
}

// isLeading reports whether id is the puzzle's leader and is running.
func (p Puzzle) isLeading(id raft.NodeID) bool {
	return id != raft.None && id == p.Leader && !p.Crashed.Has(id)
}

// defaultLeader returns the puzzle's leader, or else the first node that can win, or else the first
// node with a given log that may win, or else raft.None.
func (p Puzzle) defaultLeader() raft.NodeID {
	if p.isLeading(p.Leader) {
		return p.Leader
	}
	if winners := p.winners(); winners != 0 {
		return (winners &^ p.Unspecified).Next(raft.None)
	}
	for _, id := range p.givenNodes().IDs() {
		if p.mayWin(id) {
			return id
		}
	}
	return raft.None
}

// solveRepair says how leader, whose log must be given, repairs the other given logs.
func solveRepair(p Puzzle, leader raft.NodeID) *Repair {
	_, _, electionErr := p.stateBeforeElection(leader)
	r := &Repair{
		Leader:    leader,
		Followers: p.repairFollowers(leader),
		CanShow:   electionErr == nil && p.validateNodeStates() == nil,
	}
	r.Answer, r.Reason = p.summarizeRepair(leader, r.Followers)

	mayLead := p.isLeading(leader) || p.winners().Has(leader) || p.mayWin(leader)
	if !mayLead {
		r.Reason = fmt.Sprintf("%s cannot win the next election, so this is hypothetical. %s", leader, r.Reason)
	}
	return r
}

// repairFollowers returns the repair of each follower of leader whose log is given.
func (p Puzzle) repairFollowers(leader raft.NodeID) []FollowerRepair {
	terms := p.assumedTerms()
	repairs := []FollowerRepair{}
	for _, id := range p.givenNodes().Without(leader).IDs() {
		// Only the puzzle's leader can be behind a follower, because any other node would first win a new term.
		var repair FollowerRepair
		if p.isLeading(leader) && terms[id-1] > terms[leader-1] {
			reason := fmt.Sprintf("%s is in term %d, so it rejects every request from term %d, "+
				"and its reply makes %s step down.", id, terms[id-1], terms[leader-1], leader)
			repair = FollowerRepair{Node: id, Rounds: []Round{}, Reason: reason}
		} else {
			repair = repairFollower(p.Logs[leader-1], p.Logs[id-1], id)
		}

		if p.Crashed.Has(id) {
			repair.Reason = fmt.Sprintf("%s must restart first. %s", id, repair.Reason)
		}
		repairs = append(repairs, repair)
	}
	return repairs
}

// summarizeRepair returns the overall answer and reason for the repairs of the followers of leader.
func (p Puzzle) summarizeRepair(leader raft.NodeID, followers []FollowerRepair) (answer, reason string) {
	var inLaterTerm, changed raft.NodeSet
	rounds := 0
	for _, f := range followers {
		if len(f.Rounds) == 0 { // Any follower that accepts the leader's term needs at least one round.
			inLaterTerm = inLaterTerm.With(f.Node)
		}
		if f.Appended > 0 {
			changed = changed.With(f.Node)
		}
		rounds = max(rounds, len(f.Rounds))
	}

	method := fmt.Sprintf("%s starts with nextIndex %d for each follower and lowers it by one after each rejection, "+
		"until the entry before nextIndex matches.", leader, len(p.Logs[leader-1])+1)
	switch {
	case len(followers) == 0 && p.Unspecified != 0:
		return "Unknown", "The logs of the followers are not given."
	case len(followers) == 0:
		return "Nothing to repair", fmt.Sprintf("%s has no followers.", leader)
	case inLaterTerm != 0:
		verb := english.PluralWord(inLaterTerm.Len(), "has", "have")
		term := p.assumedTerms()[leader-1]
		reason = fmt.Sprintf("%s %s moved past term %d. Until then, %s", nameNodes(inLaterTerm), verb, term, method)
		return fmt.Sprintf("%s steps down when it hears from a later term", leader), reason
	case changed == 0:
		const format = "Every follower whose log is given accepts the first request from %s, which has no entries."
		return "Nothing to repair", fmt.Sprintf(format, leader)
	}

	atMost := english.PluralWord(changed.Len(), "", "at most ")
	return fmt.Sprintf("%s repairs %s in %s%d rounds", leader, nameNodes(changed), atMost, rounds), method
}

// repairFollower applies Figure 2's rules for AppendEntries to the log of the follower id.
func repairFollower(leader, follower []raft.Term, id raft.NodeID) FollowerRepair {
	f := FollowerRepair{Node: id, Rounds: listRounds(leader, follower)}
	rejected := len(f.Rounds) - 1 // Only the last round succeeds.
	matched := int(f.Rounds[rejected].PrevLogIndex)
	next := matched + 1

	if rejected == 0 {
		f.Reason = fmt.Sprintf("%s accepts the first request, and its log does not change.", id)
		if len(follower) > matched {
			f.Reason += fmt.Sprintf(" It keeps its extra %s until a new entry from the leader conflicts at index %d.",
				nameEntries(next, len(follower)), next)
		}
	} else {
		// The entry at next is missing or conflicts, because the previous round failed on it.
		f.Appended = len(leader) - matched
		f.Deleted = len(follower) - matched
		effect := "appends the leader's " + nameEntries(next, len(leader))
		if f.Deleted > 0 {
			effect = fmt.Sprintf("deletes its %s and %s", nameEntries(next, len(follower)), effect)
		}
		f.Reason = fmt.Sprintf("%s rejects %s and accepts the one with nextIndex %d. It %s.",
			id, english.Plural(rejected, "request", ""), next, effect)
	}

	if !slices.Equal(leader[:matched], follower[:matched]) {
		const format = " The logs violate Log Matching, so the leader never notices that they differ at index %d."
		f.Reason += fmt.Sprintf(format, sharedLength(leader, follower)+1)
	}
	return f
}

// listRounds returns the requests that a new leader sends to a follower, given their logs, through the first one that
// passes the consistency check (§5.3). A request with prevLogIndex 0 always passes.
func listRounds(leader, follower []raft.Term) []Round {
	var rounds []Round
	for prev := len(leader); ; prev-- {
		prevTerm := tipOf(leader[:prev]).term
		success := prev == 0 || (prev <= len(follower) && follower[prev-1] == prevTerm)
		rounds = append(rounds, Round{
			NextIndex:    raft.Index(prev + 1),
			PrevLogIndex: raft.Index(prev),
			PrevLogTerm:  prevTerm,
			Success:      success,
		})
		if success {
			return rounds
		}
	}
}
