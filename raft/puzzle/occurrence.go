package puzzle

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
)

// Verdict says whether a state can occur in Raft.
type Verdict string

// These are the verdicts.
const (
	Yes     Verdict = "yes"
	No      Verdict = "no"
	Unknown Verdict = "unknown" // Unknown means that the solver found neither a history nor a proof that none exists.
)

// A Cell is the position of one entry in a puzzle.
type Cell struct {
	Node  raft.NodeID `json:"node"`
	Index raft.Index  `json:"index"`
}

// Occurrence is the answer to the question "Can these logs occur in Raft?"
type Occurrence struct {
	Verdict Verdict `json:"verdict"`
	// Reason summarizes the history if Verdict is Yes, and names the contradiction if it is No.
	Reason string `json:"reason"`
	Cells  []Cell `json:"cells,omitempty"` // Cells holds the entries that Reason refers to if Verdict is No.

	puzzle  Puzzle
	history []termPlan
}

const (
	// maxSearchSteps limits the work of one call to [CanOccur]. A step takes about a microsecond.
	maxSearchSteps = 1_000_000
	// planCost is the number of steps charged for a path that cannot be made into a history.
	planCost = 500
	// yieldInterval is the number of steps between calls to the yield function.
	yieldInterval = 2000
)

// workLimit counts the steps of the searches for one puzzle.
type workLimit struct {
	steps, limit int
	yield        func()
}

// newSideWork returns a work limit for optional searches, which only add detail to an answer. The limit allows a
// quarter of maxSearchSteps.
func newSideWork(yield func()) *workLimit {
	return &workLimit{steps: maxSearchSteps * 3 / 4, yield: yield}
}

// hasSteps reports whether another search may start. It charges for the preparation of that search.
func (w *workLimit) hasSteps() bool {
	w.spend(planCost)
	return w.steps < maxSearchSteps
}

// search runs one search of at most the given number of steps. It returns nil if p is too large for options.
func (w *workLimit) search(p Puzzle, options searchOptions, steps int) *historySearch {
	w.limit = min(w.steps+steps, maxSearchSteps)
	s := newHistorySearch(p, options, w)
	if s != nil {
		s.run()
	}
	return s
}

// spend counts steps and reports whether the search may continue.
func (w *workLimit) spend(steps int) bool {
	w.steps += steps
	crossesInterval := w.steps%yieldInterval < steps
	if w.yield != nil && crossesInterval {
		w.yield()
	}
	return !w.isExceeded()
}

// isExceeded reports whether the latest search has run out of steps.
func (w *workLimit) isExceeded() bool { return w.steps > w.limit }

// CanOccur decides whether a cluster that starts empty and follows Figure 2 of the Raft paper can
// reach the state p, which must be within the limits that [Parse] checks. The given leader may have
// been deposed without knowing it. A crashed node's commit index and role are those that it had when
// it crashed. A log that is not given can be anything.
//
// The verdict is [Unknown] if the search reaches its limit of a million steps, or in the rare case
// that the answer depends on details that the paper leaves open. CanOccur calls yield every few
// milliseconds, unless it is nil.
func CanOccur(p Puzzle, yield func()) Occurrence {
	if o := checkNecessaryConditions(p); o != nil {
		return *o
	}
	work := &workLimit{yield: yield}
	o := decide(p, work)
	if o.Verdict == No {
		return explainFailure(p, work)
	}
	return o
}

// suggestLargerCluster returns a sentence that names a larger cluster in which the impossible state p
// can occur, or "" if it finds none.
func suggestLargerCluster(p Puzzle, yield func()) string {
	work := newSideWork(yield)
	for nodes := len(p.Logs) + 1; nodes <= MaxNodes && work.hasSteps(); nodes++ {
		larger := p.withNodes(nodes)
		if checkNecessaryConditions(larger) != nil {
			continue
		}

		verdict := decide(larger, work).Verdict
		if verdict == Unknown {
			break
		}
		if verdict == Yes {
			return fmt.Sprintf(" This assumes a cluster of %d. In a cluster of %d, the answer is yes: %v.",
				len(p.Logs), nodes, larger)
		}
	}
	return ""
}

// hiddenCommitTerm returns the first term in which a leader could have committed an entry that is in no given
// log, or 0 if there is none. Such a commit requires that the nodes whose logs are not given form a majority.
// Its term must be higher than the term of every given entry and of the puzzle's leader.
func (p Puzzle) hiddenCommitTerm() raft.Term {
	term := slices.Max(append(slices.Concat(p.Logs...), p.leaderTerm())) + 1
	if p.countReaching(p.Unspecified, term) < p.votesNeeded() {
		return 0
	}
	return term
}

// noShortfall makes [findHistory] require a majority in every election.
var noShortfall func(*termChoice) int

// findHistory makes short searches for a history, starting with the simplest kinds. It returns nil if
// they fail. See [searchOptions] for shortfall.
func findHistory(p Puzzle, work *workLimit, shortfall func(*termChoice) int) []termPlan {
	// A history is simpler if fewer of its leaders leave no entries (extraTerms), and if no entry is lost (withLost).
	var passes []searchOptions
	if p.Leader != raft.None && p.leaderTerm() == 0 { // Prefer a history in which the leader has not been deposed.
		for _, extraTerms := range []int{0, 1, unbounded} {
			passes = append(passes, searchOptions{extraTerms: extraTerms, minLeaderTerm: max(1, p.highestTerm())})
		}
	}
	passes = append(passes,
		searchOptions{extraTerms: 0},
		searchOptions{extraTerms: 1},
		searchOptions{extraTerms: 2},
		searchOptions{extraTerms: unbounded},
		searchOptions{extraTerms: 2, withLost: true},
		searchOptions{extraTerms: unbounded, withLost: true},
	)

	const stepsPerPass = maxSearchSteps / 50 // This leaves most of the steps for an exhaustive search.
	for _, options := range passes {
		options.shortfall = shortfall
		s := work.search(p, options, stepsPerPass)
		if s != nil && s.history != nil {
			return s.history
		}
	}
	return nil
}

// decide searches for a history of p, which must pass [checkNecessaryConditions]. If the verdict is [No], the
// Reason field of the result is empty.
func decide(p Puzzle, work *workLimit) Occurrence {
	if history := findHistory(p, work, noShortfall); history != nil {
		return newPossibleOccurrence(p, history)
	}
	if _, committed := p.longestCommit(); committed != nil && p.hiddenCommitTerm() != 0 {
		return decideWithHiddenCommit(p, committed, work)
	}
	return decideExhaustively(p, work)
}

// decideWithHiddenCommit searches for a history in which the prefix committed is committed together with an entry that
// is in none of the given logs. It cannot try every such history, so its verdict is never [No].
func decideWithHiddenCommit(p Puzzle, committed []raft.Term, work *workLimit) Occurrence {
	unknown := newUnknownOccurrence(
		"No history was found, but the logs that are not given may hold committed entries that allow one.")
	term := p.hiddenCommitTerm()
	entryFits := term <= MaxTerm && len(committed) < MaxEntries
	if !entryFits {
		return unknown
	}

	// The search commits only entries that are in the puzzle, so add one.
	for _, id := range p.Unspecified.IDs() {
		extended := p
		extended.Logs = slices.Clone(p.Logs)
		extended.Logs[id-1] = append(slices.Clip(committed), term)
		if !work.hasSteps() || findInconsistency(extended) != nil {
			continue
		}
		if history := findHistory(extended, work, noShortfall); history != nil {
			return newPossibleOccurrence(p, history)
		}
	}
	return unknown
}

// decideExhaustively uses the remaining work to find a history of p, or to prove that there is none.
func decideExhaustively(p Puzzle, work *workLimit) Occurrence {
	// Only a search that allows everything can prove that there is no history.
	options := searchOptions{extraTerms: unbounded, withLost: true, isExhaustive: true, isOptimistic: true}
	s := work.search(p, options, maxSearchSteps)
	if s == nil {
		return newUnknownOccurrence(
			"No history was found, but these logs have too many entries and skipped terms to rule one out.")
	}
	if !s.hasCandidate && !work.isExceeded() {
		return Occurrence{Verdict: No}
	}

	// An optimistic search stops at its first candidate, even if that is not a real history.
	if s.hasCandidate && s.history == nil {
		options.isOptimistic = false
		s = work.search(p, options, maxSearchSteps)
	}

	switch {
	case s.history != nil:
		return newPossibleOccurrence(p, s.history)
	case work.isExceeded():
		return newUnknownOccurrence(
			"The search reached its limit of a million steps without finding a history or ruling one out.")
	case p.Commits != nil:
		return newUnknownOccurrence("The search found no run of the simulator with these commit indexes. " +
			"They may be possible in an implementation that chooses the entries of its AppendEntries requests " +
			"differently.")
	}
	return newUnknownOccurrence(
		"The search found no history, but it could not rule out one with several entries that were later overwritten.")
}

// newUnknownOccurrence returns an Occurrence with the verdict [Unknown].
func newUnknownOccurrence(reason string) Occurrence {
	return Occurrence{Verdict: Unknown, Reason: reason}
}

// newPossibleOccurrence returns an Occurrence with the verdict [Yes], whose reason says which node
// led which term.
func newPossibleOccurrence(p Puzzle, history []termPlan) Occurrence {
	var termsWithoutEntries []raft.Term
	var leaderTerm raft.Term // the last term that the puzzle's leader led, or 0
	highestTerm := p.highestTerm()
	for _, plan := range history {
		if len(p.cellsOfTerm(plan.term)) == 0 {
			termsWithoutEntries = append(termsWithoutEntries, plan.term)
		}
		if plan.leader == p.Leader {
			leaderTerm = plan.term
		}
		highestTerm = max(highestTerm, plan.term)
	}

	reason := describeLeaders(history)
	if len(termsWithoutEntries) > 0 {
		reason += fmt.Sprintf(" The logs have no entries from %s.", nameTerms(termsWithoutEntries))
	}
	if leaderTerm != 0 && leaderTerm < highestTerm {
		reason += fmt.Sprintf(" %s still acts as the leader of term %d, because it has not heard of a later term.",
			p.Leader, leaderTerm)
	}
	return Occurrence{Verdict: Yes, Reason: reason, puzzle: p, history: history}
}

// describeLeaders returns a sentence that says which node led which terms of history, in the order
// of their first elections.
func describeLeaders(history []termPlan) string {
	if len(history) == 0 {
		return "Every cluster starts with empty logs."
	}

	var leaders []raft.NodeID
	var termsByLeader [MaxNodes + 1][]raft.Term
	for _, plan := range history {
		if termsByLeader[plan.leader] == nil {
			leaders = append(leaders, plan.leader)
		}
		termsByLeader[plan.leader] = append(termsByLeader[plan.leader], plan.term)
	}

	var clauses []string
	for _, id := range leaders {
		clauses = append(clauses, fmt.Sprintf("%s led %s", id, nameTerms(termsByLeader[id])))
	}
	return "In one such history, " + strings.Join(clauses, "; ") + "."
}

// nameTerms returns a phrase such as "terms 1 and 3".
func nameTerms(terms []raft.Term) string {
	if len(terms) == 1 {
		return fmt.Sprint("term ", terms[0])
	}
	return "terms " + joinPhrases(terms)
}

// joinPhrases returns a list such as "a, b, and c".
func joinPhrases[T any](items []T) string {
	words := make([]string, len(items))
	for i, item := range items {
		words[i] = fmt.Sprint(item)
	}
	if len(words) < 3 {
		return strings.Join(words, " and ")
	}
	return strings.Join(words[:len(words)-1], ", ") + ", and " + words[len(words)-1]
}

// givenTerm returns the current term of node i+1, or 0 if it is not given.
func (p Puzzle) givenTerm(i int) raft.Term {
	if p.Terms == nil {
		return 0
	}
	return p.Terms[i]
}

// givenCommit returns the commit index of node i+1, or 0 if it is not given.
func (p Puzzle) givenCommit(i int) raft.Index {
	if p.Commits == nil {
		return 0
	}
	return p.Commits[i]
}

// leaderTerm returns the current term of the leader, or 0 if either is not given.
func (p Puzzle) leaderTerm() raft.Term {
	if p.Leader == raft.None {
		return 0
	}
	return p.givenTerm(int(p.Leader - 1))
}

// canReach reports whether node i+1 can have been in term.
func (p Puzzle) canReach(i int, term raft.Term) bool {
	return p.givenTerm(i) == 0 || p.givenTerm(i) >= term
}

// countReaching returns the number of nodes in set that could have reached the given term.
func (p Puzzle) countReaching(set raft.NodeSet, term raft.Term) int {
	return len(slices.DeleteFunc(set.IDs(), func(id raft.NodeID) bool { return !p.canReach(int(id-1), term) }))
}

// highestTerm returns the highest term that p mentions.
func (p Puzzle) highestTerm() raft.Term {
	return slices.Max(slices.Concat(slices.Concat(p.Logs...), p.Terms, []raft.Term{0}))
}

// cellsOfTerm returns the entries of term in all logs.
func (p Puzzle) cellsOfTerm(term raft.Term) (cells []Cell) {
	for i, log := range p.Logs {
		for k, t := range log {
			if t == term {
				cells = append(cells, cellAt(i, k+1))
			}
		}
	}
	return cells
}

// cellAt returns the cell of node i+1 at index.
func cellAt(i, index int) Cell { return Cell{raft.NodeID(i + 1), raft.Index(index)} }
