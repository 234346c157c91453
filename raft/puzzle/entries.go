package puzzle

import (
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
)

// EntryAnswers holds the answer to a question that applies to each entry of the given logs.
type EntryAnswers struct {
	Answer string       `json:"answer"` // Answer lists the entries whose verdict is [Yes], and names each entry for only one node that has it.
	Reason string       `json:"reason"`
	Ranges []EntryRange `json:"ranges"` // Ranges covers all entries, unless the state cannot occur and the question is about its history.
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

// judgeEntries calls judge for the last entry of each prefix of each log. judge returns a verdict and the rest
// of a sentence that starts with the entry's name. The parameter leading is the verdict that extends backward:
// if an entry has that verdict, so do all earlier entries. If an entry has the opposite verdict, so do all later
// entries.
func (p Puzzle) judgeEntries(leading Verdict, reason string, judge func(prefix []raft.Term) (Verdict, string)) EntryAnswers {
	a := EntryAnswers{Answer: "None", Reason: reason, Ranges: []EntryRange{}}
	for i, log := range p.Logs {
		for n := 1; n <= len(log); n++ {
			verdict, predicate := judge(log[:n])
			r := EntryRange{Node: raft.NodeID(i + 1), First: n, Last: n, Verdict: verdict}
			r.Reason = nameEntry(r.Node, log[:n]) + " " + predicate
			switch last := len(a.Ranges) - 1; {
			case verdict == leading:
				r.First, a.Ranges = 1, slices.DeleteFunc(a.Ranges, func(o EntryRange) bool { return o.Node == r.Node })
			case verdict != Unknown:
				r.Last, n = len(log), len(log)
			case n > 1 && a.Ranges[last].Verdict == Unknown:
				r.First, a.Ranges = a.Ranges[last].First, a.Ranges[:last]
			}
			if r.First < r.Last {
				r.Reason += fmt.Sprintf(" The answer is the same for %s's %s.", r.Node, nameEntries(r.First, r.Last))
			}
			a.Ranges = append(a.Ranges, r)
		}
	}
	var names []string
	for k := range a.Ranges {
		r := &a.Ranges[k]
		r.IsRepeat = slices.ContainsFunc(a.Ranges, func(o EntryRange) bool {
			takesPrecedence := o.Last > r.Last || o.Last == r.Last && o.Node < r.Node
			return o.First == r.First && takesPrecedence && startsWith(p.Logs[o.Node-1], p.Logs[r.Node-1][:r.Last])
		})
		if r.Verdict == Yes && !r.IsRepeat {
			names = append(names, fmt.Sprintf("%s's %s", r.Node, nameEntries(r.First, r.Last)))
		}
	}
	if names != nil {
		a.Answer = joinPhrases(names)
	}
	if slices.ContainsFunc(a.Ranges, func(r EntryRange) bool { return r.Verdict == Unknown }) {
		if a.Answer = "At least " + a.Answer; names == nil {
			a.Answer = "Unknown"
		}
	}
	return a
}

// solveCommitment says which entries a leader could already have committed, in some history that
// produces p. A commit index can lag behind, so a given one rules out only conflicting entries.
func solveCommitment(p Puzzle, occurrence Verdict, yield func()) EntryAnswers {
	if occurrence == No {
		return EntryAnswers{Answer: "No answer", Reason: "This state cannot occur, so it has no history.", Ranges: []EntryRange{}}
	}
	p, assumption := p.assumeCurrentLeader(yield)
	tree, work := newLogTree(p.Logs, false), newSideWork(yield)
	var undecided logSet
	var commits [maxTreeLogs]string // commits says, for each log, how its last entry could have been committed.
	for id := range tree.all.descending() {
		prefix := tree.logs[id].terms
		if id == emptyLog || commits[id] != "" || p.ruleOutCommit(prefix) != "" {
			continue
		}
		verdict, how := Unknown, ""
		if occurrence == Yes {
			verdict, how = p.findCommit(prefix, work)
		}
		for a := id; a != emptyLog && commits[a] == ""; a = tree.logs[a].parent {
			if commits[a] = how; verdict == Unknown {
				undecided = undecided.with(a)
			}
		}
	}
	const rule = "A leader commits an entry of its own term, and all earlier entries with it, by replicating it to a majority (§5.4.2)."
	return p.judgeEntries(Yes, rule+assumption, func(prefix []raft.Term) (Verdict, string) {
		id := tree.find(prefix)
		switch obstacle := p.ruleOutCommit(prefix); {
		case obstacle != "":
			return No, "cannot be committed yet, because " + obstacle
		case commits[id] != "":
			return Yes, "could be committed. In one history, " + commits[id]
		case undecided.has(id):
			return Unknown, "is undecided. The search found no history that commits it, but could not rule one out."
		}
		const unused = "No history with these logs lets a leader commit a later entry that follows it."
		for _, term := range tree.terms {
			if term > tipOf(prefix).term && !tree.extends(tree.base[term], id) {
				first := p.cellsOfTerm(term)[0]
				return No, fmt.Sprintf("was not committed in its own term, because the leader that created %s was elected without it (§5.4.3). %s",
					nameEntry(first.Node, p.Logs[first.Node-1][:first.Index]), unused)
			}
		}
		if p.leaderTerm() > tipOf(prefix).term && !startsWith(p.Logs[p.Leader-1], prefix) {
			return No, fmt.Sprintf("was not committed in its own term, because %s was elected in term %d without it (§5.4.3). %s", p.Leader, p.leaderTerm(), unused)
		}
		return No, "cannot have reached a majority in its own term, because the elections that this state needs would then have failed (§5.4.1). " + unused
	})
}

// ruleOutCommit returns a reason why the last entry of prefix is not committed, or "" if only a search can tell.
func (p Puzzle) ruleOutCommit(prefix []raft.Term) string {
	if holders := p.holders(prefix); (holders | p.Unspecified).Len() < p.votesNeeded() {
		if p.Unspecified != 0 {
			return fmt.Sprintf("at most %s can store it, and a majority is %d nodes.", nameNodes(holders|p.Unspecified), p.votesNeeded())
		}
		return fmt.Sprintf("it is only on %s, and a majority is %d nodes.", nameNodes(holders), p.votesNeeded())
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
	for _, id := range slices.Concat(p.holders(prefix).IDs(), p.Unspecified.IDs()) {
		q := p
		q.Logs, q.Commits = slices.Clone(p.Logs), make([]raft.Index, len(p.Logs))
		if q.Commits[id-1] = raft.Index(len(prefix)); p.Unspecified.Has(id) {
			q.Logs[id-1] = prefix
		}
		if !work.hasSteps() {
			return Unknown, ""
		} else if checkNecessaryConditions(q) != nil {
			continue
		}
		o := decide(q, work)
		for _, t := range o.history {
			if int(t.committed) >= len(prefix) || len(p.Logs) == 1 && int(t.end) >= len(prefix) {
				index := max(int(t.committed), len(prefix))
				return Yes, fmt.Sprintf("%s replicated its entry %d to a majority as the leader of term %d.", t.leader, index, t.term)
			}
		}
		if o.Verdict != No {
			verdict = Unknown
		}
	}
	return verdict, ""
}

// solveDiscard says which entries no future leader can have, under the assumptions of [Safety]. Such
// an entry is overwritten once a leader replicates an entry at its index.
func solveDiscard(p Puzzle, yield func()) EntryAnswers {
	const rule = "An entry is certain to be discarded if no node that has it can win an election, now or later."
	if p.Unspecified != 0 {
		id, safe, _ := p.knownSafePrefix(yield)
		return p.judgeEntries(No, rule, func(prefix []raft.Term) (Verdict, string) {
			switch {
			case startsWith(safe, prefix):
				return No, "is safe, so it is never discarded."
			case conflicts(safe, prefix):
				return Yes, fmt.Sprintf("will be discarded, because it conflicts with %s, which is safe.", nameEntry(id, safe))
			}
			return Unknown, "is undecided, because some logs are not given and it conflicts with no entry that is known to be safe."
		})
	}
	planner := newLossPlanner(p, yield)
	planner.wantsHolder = true
	return p.judgeEntries(No, rule, func(prefix []raft.Term) (Verdict, string) {
		switch plan, verdict := planner.plan(prefix); verdict {
		case Yes:
			return No, fmt.Sprintf("can survive, because %s can win with it%s.", plan.winner, planner.describeMoves(plan))
		case Unknown:
			return Unknown, "is undecided, because the search reached its limit."
		case No:
		}
		holders := p.holders(prefix)
		best := slices.MaxFunc(holders.IDs(), func(a, b raft.NodeID) int { return tipOf(p.Logs[a-1]).compare(tipOf(p.Logs[b-1])) })
		return Yes, fmt.Sprintf("will be discarded. It is only on %s. %s would reject %s in an election, and no later election changes that outcome.",
			nameNodes(holders), nameNodes(raft.FirstNodes(len(p.Logs))&^supporters(p.Logs, best)), english.PluralWord(holders.Len(), "that node", "those nodes"))
	})
}

// conflicts reports whether two logs have different entries at some index.
func conflicts(a, b []raft.Term) bool { return sharedLength(a, b) < min(len(a), len(b)) }
