package puzzle

import (
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/sentence"
)

// Safety says which entries are safe. An entry is safe if the winner of every future election has
// it. Any other entry can be lost, because a leader that lacks it can overwrite all of its copies.
//
// The answer considers any number of elections, restarts of crashed nodes, partial replication, and
// further actions of the puzzle's leader. It assumes that no messages are in flight and that no
// other node still acts as a leader. An entry can be safe without being committed. If some logs
// are not given, the answer lists only the entries that are known to be safe.
type Safety struct {
	Answer string `json:"answer"`
	Reason string `json:"reason"`
	Safe   []int  `json:"safe"` // Safe[i] is the length of the safe prefix of node i+1's log.
	// Example is the most widely stored entry that can be lost, if there is one.
	Example *Cell `json:"example,omitempty"`
	// CanShow is true if the puzzle's state lets [Demonstrate] show how an unsafe entry is lost.
	CanShow bool `json:"canShow"`
}

// solveSafety says which entries are safe, and explains how one of the others can be lost.
func solveSafety(p Puzzle, yield func()) Safety {
	if p.Unspecified != 0 {
		return solvePartialSafety(p, yield)
	}

	planner := newLossPlanner(p, yield)
	safe := planner.findSafePrefix()
	s := Safety{
		Answer:  "None",
		Safe:    p.sharedLengths(safe),
		Example: p.findUnsafeExample(safe),
		CanShow: p.validateNodeStates() == nil && p.hasWellFormedLogs(),
	}

	switch {
	case len(safe) > 0:
		firstHolder := p.holders(safe).Next(raft.None)
		s.Answer = fmt.Sprintf("%s in %s's log", sentence.Capitalize(nameEntries(1, len(safe))), firstHolder)
		s.Reason = fmt.Sprintf("Every node that can win, now or later, has %[1]s, "+
			"so no future leader will overwrite %[1]s.", english.PluralWord(len(safe), "it", "them"))
	case s.Example == nil:
		s.Reason = "The logs are empty."
	default:
		s.Reason = "A future leader can overwrite any of the entries."
	}

	if example := s.Example; example != nil {
		s.Reason += " " + planner.explainLoss(example.Node, p.Logs[example.Node-1][:example.Index])
	}
	return s
}

// solvePartialSafety lists the entries that are known to be safe in a puzzle that does not give every log.
func solvePartialSafety(p Puzzle, yield func()) Safety {
	id, safe, reason := p.knownSafePrefix(yield)
	if len(safe) == 0 {
		const rule = "An entry is known to be safe only if a commit index covers it, " +
			"or if a majority stores an entry of the latest term that had an election. " +
			"A log that is not given may hold a later entry."
		return Safety{Answer: "None for certain", Reason: rule, Safe: p.sharedLengths(safe)}
	}

	answer := fmt.Sprintf("At least %s in %s's log", nameEntries(1, len(safe)), id)
	return Safety{Answer: answer, Reason: reason, Safe: p.sharedLengths(safe)}
}

// findSafePrefix returns the longest prefix whose loss the planner can rule out.
func (l *lossPlanner) findSafePrefix() []raft.Term {
	// All safe entries are in the most up-to-date log, because its node can win.
	best := slices.MaxFunc(l.puzzle.Logs, func(a, b []raft.Term) int { return tipOf(a).compare(tipOf(b)) })
	for length := range best {
		if _, canBeLost := l.plan(best[:length+1]); canBeLost != No {
			return best[:length]
		}
	}
	return best
}

// sharedLengths returns, for each log, the number of leading entries that it shares with prefix.
func (p Puzzle) sharedLengths(prefix []raft.Term) (lengths []int) {
	for _, log := range p.Logs {
		lengths = append(lengths, sharedLength(log, prefix))
	}
	return lengths
}

// findUnsafeExample returns the most widely stored entry outside the prefix safe, or nil if there is none.
func (p Puzzle) findUnsafeExample(safe []raft.Term) *Cell {
	var example *Cell
	mostCopies := 0
	for i, log := range p.Logs {
		// A later entry never has more copies, so only the first unsafe entry of each log is a candidate.
		index := sharedLength(log, safe) + 1
		if index > len(log) {
			continue
		}
		if copies := p.holders(log[:index]).Len(); copies > mostCopies {
			example = new(cellAt(i, index))
			mostCopies = copies
		}
	}
	return example
}

// knownSafePrefix returns a node, a prefix of that node's log, and the reason why the prefix is safe. The prefix
// is safe regardless of the contents of the logs that are not given.
func (p Puzzle) knownSafePrefix(yield func()) (id raft.NodeID, safe []raft.Term, reason string) {
	p, assumption := p.assumeCurrentLeader(yield)
	id, safe = p.longestCommit()
	reason = fmt.Sprintf("%s's commit index is %d, and every future leader has the committed entries (§5.4.3).",
		id, len(safe))

	// A longer prefix is safe if a majority stores its last entry and no later term can have had a leader.
	allNodes := raft.FirstNodes(len(p.Logs))
	for i, log := range p.Logs {
		for length := len(log); length > len(safe); length-- {
			prefix := log[:length]
			isOnMajority := p.holders(prefix).Len() >= p.votesNeeded()
			mayHaveLaterLeader := p.countReaching(allNodes, tipOf(prefix).term+1) >= p.votesNeeded()
			if isOnMajority && !mayHaveLaterLeader {
				id = raft.NodeID(i + 1)
				safe = prefix
				reason = fmt.Sprintf("A majority stores %s, and too few nodes are in a later term "+
					"to have elected another leader.%s", nameEntry(id, safe), assumption)
				break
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
func (l *lossPlanner) describeMoves(plan lossPlan) string {
	crashed := l.puzzle.Crashed
	onlyAppends := len(plan.moves) == 1 && plan.moves[0].follower == raft.None
	switch {
	case onlyAppends:
		return fmt.Sprintf(" after it appends an entry as the leader of term %d", l.leaderTerm)
	case len(plan.moves) > 0:
		return fmt.Sprintf(" in a later election, after the last entries on %s are replaced with entries "+
			"from an earlier term", nameNodes(plan.overwrittenNodes()))
	case crashed == raft.SetOf(plan.winner):
		return " after it restarts"
	case !l.puzzle.winners().Has(plan.winner):
		return fmt.Sprintf(" after %s %s", nameNodes(crashed), english.PluralWord(crashed.Len(), "restarts", "restart"))
	}
	return ""
}
