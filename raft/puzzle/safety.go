package puzzle

import (
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
)

// Safety says which entries are safe. An entry is safe if the winner of every future election has
// it. Any other entry can be lost, because a leader that lacks it can overwrite all of its copies.
//
// The answer considers any number of elections, restarts of crashed nodes, partial replication, and
// further actions of the puzzle's leader. It assumes that no messages are in flight and that no
// other node still acts as a leader. An entry can be safe without being committed. If some logs
// are not given, the answer lists only the entries that are known to be safe.
type Safety struct {
	Answer  string `json:"answer"`
	Reason  string `json:"reason"`
	Safe    []int  `json:"safe"`              // Safe[i] is the length of the safe prefix of node i+1's log.
	Example *Cell  `json:"example,omitempty"` // Example is the most widely stored entry that can be lost, if there is one.
	// CanShow is true if the puzzle's state lets [Demonstrate] show how an unsafe entry is lost.
	CanShow bool `json:"canShow"`
}

func solveSafety(p Puzzle, yield func()) Safety {
	if p.Unspecified != 0 {
		s := Safety{Answer: "None for certain", Reason: "An entry is known to be safe only if a commit index covers it, " +
			"or if a majority stores an entry of the latest term that had an election. A log that is not given may hold a later entry."}
		id, safe, reason := p.knownSafePrefix(yield)
		if len(safe) > 0 {
			s.Answer, s.Reason = fmt.Sprintf("At least %s in %s's log", nameEntries(1, len(safe)), id), reason
		}
		for _, log := range p.Logs {
			s.Safe = append(s.Safe, sharedLength(log, safe))
		}
		return s
	}
	planner := newLossPlanner(p, yield)
	// All safe entries are in the most up-to-date log, because its node can win.
	best := slices.MaxFunc(p.Logs, func(a, b []raft.Term) int { return tipOf(a).compare(tipOf(b)) })
	length := 0
	for ; length < len(best); length++ {
		if _, verdict := planner.plan(best[:length+1]); verdict != No {
			break
		}
	}
	s := Safety{CanShow: p.validateNodeStates() == nil && p.hasWellFormedLogs()}
	var example []raft.Term
	for i, log := range p.Logs {
		n := sharedLength(log, best[:length])
		s.Safe = append(s.Safe, n)
		if n < len(log) && (example == nil || p.holders(log[:n+1]).Len() > p.holders(example).Len()) {
			example, s.Example = log[:n+1], &Cell{Node: raft.NodeID(i + 1), Index: raft.Index(n + 1)}
		}
	}
	switch {
	case length == 0 && example == nil:
		s.Answer, s.Reason = "None", "The logs are empty."
	case length == 0:
		s.Answer, s.Reason = "None", "A future leader can overwrite any of the entries."
	default:
		s.Answer = fmt.Sprintf("E%s in %s's log", nameEntries(1, length)[1:], p.holders(best[:length]).Next(raft.None))
		s.Reason = fmt.Sprintf("Every node that can win, now or later, has %[1]s, so no future leader will overwrite %[1]s.",
			english.PluralWord(length, "it", "them"))
	}
	if example != nil {
		s.Reason += " " + planner.explainLoss(s.Example.Node, example)
	}
	return s
}

// knownSafePrefix returns a node, a prefix of that node's log, and the reason why the prefix is safe. The prefix
// is safe regardless of the contents of the logs that are not given.
func (p Puzzle) knownSafePrefix(yield func()) (id raft.NodeID, safe []raft.Term, reason string) {
	p, assumption := p.assumeCurrentLeader(yield)
	id, safe = p.longestCommit()
	reason = fmt.Sprintf("%s's commit index is %d, and every future leader has the committed entries (§5.4.3).", id, len(safe))
	for i, log := range p.Logs {
		for n := len(log); n > len(safe); n-- {
			if p.holders(log[:n]).Len() >= p.votesNeeded() && p.countReaching(raft.FirstNodes(len(p.Logs)), log[n-1]+1) < p.votesNeeded() {
				id, safe = raft.NodeID(i+1), log[:n]
				reason = fmt.Sprintf("A majority stores %s, and too few nodes are in a later term to have elected another leader.%s", nameEntry(id, safe), assumption)
			}
		}
	}
	return id, safe, reason
}

// holders returns the nodes whose logs start with prefix.
func (p Puzzle) holders(prefix []raft.Term) (set raft.NodeSet) {
	for i, log := range p.Logs {
		if sharedLength(log, prefix) == len(prefix) {
			set = set.With(raft.NodeID(i + 1))
		}
	}
	return set
}

// explainLoss says how the last entry of prefix, which is in the log of node id and is not safe, can be lost.
func (l *lossPlanner) explainLoss(id raft.NodeID, prefix []raft.Term) string {
	entry := nameEntry(id, prefix)
	plan, verdict := l.plan(prefix)
	if verdict != Yes {
		return fmt.Sprintf("The search reached its limit before it could decide whether %s is safe.", entry)
	}
	text := fmt.Sprintf("%s can win without %s", plan.winner, entry) + l.describeMoves(plan)
	if l.puzzle.holders(prefix).Len() >= l.puzzle.votesNeeded() {
		text += ", although a majority stores that entry now"
	}
	return text + "."
}

// describeMoves says when the winner of plan can win, in a phrase that starts with a space. It returns
// "" if that node can win now.
func (l *lossPlanner) describeMoves(plan lossPlan) (text string) {
	switch p := l.puzzle; {
	case len(plan.moves) == 0 && p.Crashed == raft.SetOf(plan.winner):
		text = " after it restarts"
	case len(plan.moves) == 0 && !p.winners().Has(plan.winner):
		text = fmt.Sprintf(" after %s %s", nameNodes(p.Crashed), english.PluralWord(p.Crashed.Len(), "restarts", "restart"))
	case len(plan.moves) == 1 && plan.moves[0].follower == raft.None:
		text = fmt.Sprintf(" after it appends an entry as the leader of term %d", l.leaderTerm)
	case len(plan.moves) > 0:
		var overwritten raft.NodeSet
		for _, m := range plan.moves {
			if m.follower != raft.None {
				overwritten = overwritten.With(m.follower)
			}
		}
		text = fmt.Sprintf(" in a later election, after the last entries on %s are replaced with entries from an earlier term", nameNodes(overwritten))
	}
	return text
}
