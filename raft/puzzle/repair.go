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
	for _, id := range p.givenNodes().IDs() {
		if p.winners() == 0 && p.mayWin(id) {
			return id
		}
	}
	return (p.winners() &^ p.Unspecified).Next(raft.None)
}

func solveRepair(p Puzzle, leader raft.NodeID) *Repair {
	_, _, err := p.stateBeforeElection(leader)
	r := &Repair{Leader: leader, Followers: []FollowerRepair{}, CanShow: err == nil && p.validateNodeStates() == nil}
	log, terms := p.Logs[leader-1], p.assumedTerms()
	var ahead, changed raft.NodeSet
	rounds := 0
	for _, id := range p.givenNodes().Without(leader).IDs() {
		f := repairFollower(log, p.Logs[id-1], id)
		if p.isLeading(leader) && terms[id-1] > terms[leader-1] {
			ahead = ahead.With(id)
			f = FollowerRepair{Node: id, Rounds: []Round{}, Reason: fmt.Sprintf(
				"%s is in term %d, so it rejects every request from term %d, and its reply makes %s step down.", id, terms[id-1], terms[leader-1], leader)}
		}
		if p.Crashed.Has(id) {
			f.Reason = fmt.Sprintf("%s must restart first. %s", id, f.Reason)
		}
		if f.Appended > 0 {
			changed = changed.With(id)
		}
		rounds = max(rounds, len(f.Rounds))
		r.Followers = append(r.Followers, f)
	}
	r.Reason = fmt.Sprintf("%s starts with nextIndex %d for each follower and lowers it by one after each rejection, until the entry before nextIndex matches.",
		leader, len(log)+1)
	switch {
	case len(r.Followers) == 0 && p.Unspecified != 0:
		r.Answer, r.Reason = "Unknown", "The logs of the followers are not given."
	case len(r.Followers) == 0:
		r.Answer, r.Reason = "Nothing to repair", fmt.Sprintf("%s has no followers.", leader)
	case ahead != 0:
		r.Answer = fmt.Sprintf("%s steps down when it hears from a later term", leader)
		r.Reason = fmt.Sprintf("%s %s moved past term %d. Until then, %s",
			nameNodes(ahead), english.PluralWord(ahead.Len(), "has", "have"), terms[leader-1], r.Reason)
	case changed == 0:
		r.Answer = "Nothing to repair"
		r.Reason = fmt.Sprintf("Every follower whose log is given accepts the first request from %s, which has no entries.", leader)
	default:
		r.Answer = fmt.Sprintf("%s repairs %s in %s%d rounds", leader, nameNodes(changed), english.PluralWord(changed.Len(), "", "at most "), rounds)
	}
	if !p.isLeading(leader) && !p.winners().Has(leader) && !p.mayWin(leader) {
		r.Reason = fmt.Sprintf("%s cannot win the next election, so this is hypothetical. %s", leader, r.Reason)
	}
	return r
}

// repairFollower applies Figure 2's rules for AppendEntries to the log of the follower id.
func repairFollower(leader, follower []raft.Term, id raft.NodeID) FollowerRepair {
	f := FollowerRepair{Node: id}
	prev := len(leader)
	for ; ; prev-- {
		success := prev == 0 || prev <= len(follower) && follower[prev-1] == leader[prev-1]
		f.Rounds = append(f.Rounds, Round{raft.Index(prev + 1), raft.Index(prev), tipOf(leader[:prev]).term, success})
		if success {
			break
		}
	}
	// The entry after prev is missing or conflicts, because the previous round failed on it.
	if f.Appended = len(leader) - prev; f.Appended > 0 {
		f.Deleted = len(follower) - prev
		rejected := len(f.Rounds) - 1
		f.Reason = fmt.Sprintf("%s rejects %s and accepts the one with nextIndex %d. It ", id, english.Plural(rejected, "request", ""), prev+1)
		if f.Deleted > 0 {
			f.Reason += fmt.Sprintf("deletes its %s and ", nameEntries(prev+1, len(follower)))
		}
		f.Reason += fmt.Sprintf("appends the leader's %s.", nameEntries(prev+1, len(leader)))
	} else {
		f.Reason = fmt.Sprintf("%s accepts the first request, and its log does not change.", id)
		if len(follower) > prev {
			f.Reason += fmt.Sprintf(" It keeps its extra %s until a new entry from the leader conflicts at index %d.", nameEntries(prev+1, len(follower)), prev+1)
		}
	}
	if !slices.Equal(leader[:prev], follower[:prev]) {
		f.Reason += fmt.Sprintf(" The logs violate Log Matching, so the leader never notices that they differ at index %d.", sharedLength(leader, follower)+1)
	}
	return f
}
