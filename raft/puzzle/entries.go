package puzzle

import (
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
)

// EntryAnswers holds the answer to a question that applies to each entry of the given logs.
type EntryAnswers struct {
	// Answer lists the entries whose verdict is [Yes], and names each entry for only one node that has it.
	Answer string `json:"answer"`
	Reason string `json:"reason"`
	// Ranges covers all entries, unless the state cannot occur and the question is about its history.
	Ranges []EntryRange `json:"ranges"`
}

// An EntryRange is a sequence of entries in one log that have the same verdict.
type EntryRange struct {
	Node    raft.NodeID `json:"node"`
	First   int         `json:"first"` // First and Last are inclusive indexes.
	Last    int         `json:"last"`
	Verdict Verdict     `json:"verdict"`
	Reason  string      `json:"reason"`
	// IsRepeat is true if another node's range covers the same entries, and the answer uses that range instead.
	IsRepeat bool `json:"isRepeat"`
}

// An entryJudge returns the verdict on the last entry of prefix, and the rest of a sentence that starts with the
// entry's name.
type entryJudge func(prefix []raft.Term) (verdict Verdict, predicate string)

// judgeEntries answers a question for every entry of every log. See [judgeLog] for leading.
func (p Puzzle) judgeEntries(leading Verdict, reason string, judge entryJudge) EntryAnswers {
	ranges := []EntryRange{}
	for i, log := range p.Logs {
		ranges = append(ranges, judgeLog(raft.NodeID(i+1), log, leading, judge)...)
	}
	for i := range ranges {
		ranges[i].IsRepeat = p.isRepeatedRange(ranges[i], ranges)
	}
	return EntryAnswers{Answer: summarizeRanges(ranges), Reason: reason, Ranges: ranges}
}

// judgeLog divides the log of node into ranges of entries with the same verdict.
//
// leading is the verdict, [Yes] or [No], that extends backward: if an entry has it, so do all earlier entries. The
// opposite verdict extends forward. The result therefore has at most three ranges, which have the leading verdict,
// [Unknown] and the opposite verdict, in that order.
func judgeLog(node raft.NodeID, log []raft.Term, leading Verdict, judge entryJudge) []EntryRange {
	var ranges []EntryRange
	for index := 1; index <= len(log); {
		verdict, predicate := judge(log[:index])
		r := EntryRange{Node: node, First: index, Last: index, Verdict: verdict}

		switch verdict {
		case leading:
			// The verdict covers all earlier entries, so this range replaces theirs.
			r.First = 1
			ranges = nil
		case Unknown:
			// Adjacent undecided entries form one range.
			if previous := len(ranges) - 1; previous >= 0 && ranges[previous].Verdict == Unknown {
				r.First = ranges[previous].First
				ranges = ranges[:previous]
			}
		default:
			// The verdict covers all later entries, so they need not be judged.
			r.Last = len(log)
		}

		r.Reason = nameEntry(node, log[:index]) + " " + predicate
		if r.First < r.Last {
			r.Reason += fmt.Sprintf(" The answer is the same for %s's %s.", node, nameEntries(r.First, r.Last))
		}
		ranges = append(ranges, r)
		index = r.Last + 1
	}
	return ranges
}

// isRepeatedRange reports whether another of the ranges covers the entries of r and takes precedence over it. The
// longest range takes precedence, and then that of the lowest node.
func (p Puzzle) isRepeatedRange(r EntryRange, ranges []EntryRange) bool {
	prefix := p.Logs[r.Node-1][:r.Last]
	return slices.ContainsFunc(ranges, func(other EntryRange) bool {
		takesPrecedence := other.Last > r.Last || (other.Last == r.Last && other.Node < r.Node)
		return other.First == r.First && takesPrecedence && startsWith(p.Logs[other.Node-1], prefix)
	})
}

// summarizeRanges lists the entries whose verdict is [Yes], for [EntryAnswers.Answer].
func summarizeRanges(ranges []EntryRange) string {
	var names []string
	for _, r := range ranges {
		if r.Verdict == Yes && !r.IsRepeat {
			names = append(names, fmt.Sprintf("%s's %s", r.Node, nameEntries(r.First, r.Last)))
		}
	}

	hasUnknown := slices.ContainsFunc(ranges, func(r EntryRange) bool { return r.Verdict == Unknown })
	switch {
	case names == nil && hasUnknown:
		return "Unknown"
	case names == nil:
		return "None"
	case hasUnknown:
		return "At least " + joinPhrases(names)
	}
	return joinPhrases(names)
}

// solveCommitment says which entries a leader could already have committed, in some history that
// produces p. A commit index can lag behind, so a given one rules out only conflicting entries.
func solveCommitment(p Puzzle, occurrence Verdict, yield func()) EntryAnswers {
	if occurrence == No {
		const reason = "This state cannot occur, so it has no history."
		return EntryAnswers{Answer: "No answer", Reason: reason, Ranges: []EntryRange{}}
	}

	p, assumption := p.assumeCurrentLeader(yield)
	tree := newLogTree(p.Logs)
	commits, undecided := p.findCommits(tree, occurrence, newSideWork(yield))

	const rule = "A leader commits an entry of its own term, and all earlier entries with it, " +
		"by replicating it to a majority (§5.4.2)."
	return p.judgeEntries(Yes, rule+assumption, func(prefix []raft.Term) (Verdict, string) {
		id := tree.find(prefix)
		obstacle := p.ruleOutCommit(prefix)
		switch {
		case obstacle != "":
			return No, "cannot be committed yet, because " + obstacle
		case commits[id] != "":
			return Yes, "could be committed. In one history, " + commits[id]
		case undecided.has(id):
			return Unknown, "is undecided. The search found no history that commits it, but could not rule one out."
		}
		return No, p.explainMissedCommit(tree, prefix) +
			" No history with these logs lets a leader commit a later entry that follows it."
	})
}

// findCommits searches for a way to commit the last entry of each log in tree, unless occurrence says that p has no
// known history. commits is indexed by [logID], and holds a sentence that describes the commit, or "". undecided
// holds the logs for which a search was skipped or inconclusive.
func (p Puzzle) findCommits(tree *logTree, occurrence Verdict, work *workLimit) (commits []string, undecided logSet) {
	commits = make([]string, len(tree.logs))

	// Committing an entry commits all earlier ones, so each log is searched before its prefixes.
	for id := range tree.all.descending() {
		prefix := tree.logs[id].terms
		if id == emptyLog || commits[id] != "" || p.ruleOutCommit(prefix) != "" {
			continue
		}

		verdict := Unknown
		var how string // how stays empty unless the verdict is Yes.
		if occurrence == Yes {
			verdict, how = p.findCommit(prefix, work)
		}

		// The result also applies to the earlier entries, except for those that already have a known commit.
		for ancestor := id; ancestor != emptyLog && commits[ancestor] == ""; ancestor = tree.logs[ancestor].parent {
			commits[ancestor] = how
			if verdict == Unknown {
				undecided = undecided.with(ancestor)
			}
		}
	}
	return commits, undecided
}

// explainMissedCommit says why the last entry of prefix was not committed in its own term, given that a search has
// ruled that out. The result is the rest of a sentence that starts with the entry's name.
func (p Puzzle) explainMissedCommit(tree *logTree, prefix []raft.Term) string {
	ownTerm := tipOf(prefix).term

	// A committed entry is in every later leader's log, so look for a leader that lacked this one. Those that left
	// entries come first.
	if term := tree.findTermElectedWithout(tree.find(prefix), ownTerm); term != 0 {
		first := p.cellsOfTerm(term)[0]
		entry := nameEntry(first.Node, p.Logs[first.Node-1][:first.Index])
		return fmt.Sprintf("was not committed in its own term, "+
			"because the leader that created %s was elected without it (§5.4.3).", entry)
	}

	if p.leaderTerm() > ownTerm && !startsWith(p.Logs[p.Leader-1], prefix) {
		return fmt.Sprintf("was not committed in its own term, because %s was elected in term %d without it (§5.4.3).",
			p.Leader, p.leaderTerm())
	}
	return "cannot have reached a majority in its own term, " +
		"because the elections that this state needs would then have failed (§5.4.1)."
}

// ruleOutCommit returns a reason why the last entry of prefix is not committed, or "" if only a search can tell.
func (p Puzzle) ruleOutCommit(prefix []raft.Term) string {
	possibleHolders := p.holders(prefix) | p.Unspecified
	if possibleHolders.Len() < p.votesNeeded() {
		names := nameNodes(possibleHolders)
		if p.Unspecified != 0 {
			return fmt.Sprintf("at most %s can store it, and a majority is %d nodes.", names, p.votesNeeded())
		}
		return fmt.Sprintf("it is only on %s, and a majority is %d nodes.", names, p.votesNeeded())
	}

	if id, committed := p.longestCommit(); conflicts(prefix, committed) {
		return fmt.Sprintf("it conflicts with %s, which is committed.", nameEntry(id, committed))
	}
	return ""
}

// findCommit searches for a history after which some node's commit index is at the end of prefix. This covers
// every way to commit the entry, because the leader that committed it can always keep its commit index. If the
// verdict is [Yes], the returned sentence names that leader.
func (p Puzzle) findCommit(prefix []raft.Term, work *workLimit) (Verdict, string) {
	verdict := No
	possibleHolders := slices.Concat(p.holders(prefix).IDs(), p.Unspecified.IDs())
	for _, id := range possibleHolders {
		if !work.hasSteps() {
			return Unknown, ""
		}
		variant := p.withOnlyCommit(id, prefix)
		if checkNecessaryConditions(variant) != nil {
			continue
		}

		occurrence := decide(variant, work)
		if how := p.describeCommit(occurrence.history, len(prefix)); how != "" {
			return Yes, how
		}
		if occurrence.Verdict != No {
			verdict = Unknown // The verdict No requires that every node is ruled out.
		}
	}
	return verdict, ""
}

// describeCommit returns a sentence that names the first leader in history that commits index, or "" if none does.
func (p Puzzle) describeCommit(history []termPlan, index int) string {
	for _, plan := range history {
		// A single node is its own majority, so it commits an entry by appending it.
		commitsAlone := len(p.Logs) == 1 && int(plan.end) >= index
		if int(plan.committed) >= index || commitsAlone {
			return fmt.Sprintf("%s replicated its entry %d to a majority as the leader of term %d.",
				plan.leader, max(int(plan.committed), index), plan.term)
		}
	}
	return ""
}

// withOnlyCommit returns a copy of p whose only given commit index is that of node id, at the end of prefix.
func (p Puzzle) withOnlyCommit(id raft.NodeID, prefix []raft.Term) Puzzle {
	p.Commits = make([]raft.Index, len(p.Logs))
	p.Commits[id-1] = raft.Index(len(prefix))

	p.Logs = slices.Clone(p.Logs)
	if p.Unspecified.Has(id) {
		p.Logs[id-1] = prefix // The log can still be anything that starts with prefix.
	}
	return p
}

// solveDiscard says which entries no future leader can have, under the assumptions of [Safety]. Such
// an entry is overwritten once a leader replicates an entry at its index.
func solveDiscard(p Puzzle, yield func()) EntryAnswers {
	const rule = "An entry is certain to be discarded if no node that has it can win an election, now or later."
	if p.Unspecified != 0 {
		return p.judgeEntries(No, rule, judgeDiscardBySafePrefix(p, yield))
	}

	// The planner looks for a future leader that has the entry, so finding a plan means that the answer is no.
	planner := newLossPlanner(p, yield)
	planner.wantsHolder = true
	return p.judgeEntries(No, rule, func(prefix []raft.Term) (Verdict, string) {
		plan, canSurvive := planner.plan(prefix)
		if canSurvive == Unknown {
			return Unknown, "is undecided, because the search reached its limit."
		}
		if canSurvive == No {
			return Yes, p.explainDiscard(prefix)
		}
		return No, fmt.Sprintf("can survive, because %s can win with it%s.", plan.winner, planner.describeMoves(plan))
	})
}

// judgeDiscardBySafePrefix returns the judge for a puzzle in which some logs are not given. It can only compare an
// entry with those that are known to be safe.
func judgeDiscardBySafePrefix(p Puzzle, yield func()) entryJudge {
	id, safe, _ := p.knownSafePrefix(yield)
	return func(prefix []raft.Term) (Verdict, string) {
		switch {
		case startsWith(safe, prefix):
			return No, "is safe, so it is never discarded."
		case conflicts(safe, prefix):
			entry := nameEntry(id, safe)
			return Yes, fmt.Sprintf("will be discarded, because it conflicts with %s, which is safe.", entry)
		}
		return Unknown, "is undecided, because some logs are not given " +
			"and it conflicts with no entry that is known to be safe."
	}
}

// explainDiscard says why no node that has the last entry of prefix can win. The result follows the entry's name.
func (p Puzzle) explainDiscard(prefix []raft.Term) string {
	// A node that rejects the most up-to-date holder rejects all of them.
	holders := p.holders(prefix)
	best := slices.MaxFunc(holders.IDs(), func(a, b raft.NodeID) int {
		return tipOf(p.Logs[a-1]).compare(tipOf(p.Logs[b-1]))
	})
	rejecters := raft.FirstNodes(len(p.Logs)) &^ supporters(p.Logs, best)

	return fmt.Sprintf("will be discarded. It is only on %s. "+
		"%s would reject %s in an election, and no later election changes that outcome.",
		nameNodes(holders), nameNodes(rejecters), english.PluralWord(holders.Len(), "that node", "those nodes"))
}

// conflicts reports whether two logs have different entries at some index.
func conflicts(a, b []raft.Term) bool { return sharedLength(a, b) < min(len(a), len(b)) }
