package puzzle

import (
	"fmt"
	"slices"

	"raftplay/raft"
)

// This file holds the conditions that every reachable state meets. They settle most impossible
// puzzles without a search, and each has a reason that a student can check by hand.

// newImpossibleOccurrence returns an Occurrence with the verdict [No] and a formatted reason.
func newImpossibleOccurrence(cells []Cell, format string, args ...any) *Occurrence {
	return &Occurrence{Verdict: No, Reason: fmt.Sprintf(format, args...), Cells: cells}
}

// checkNecessaryConditions returns the verdict [No] for the first condition that p violates, or nil
// if p meets all of them.
func checkNecessaryConditions(p Puzzle) *Occurrence {
	if o := findInconsistency(p); o != nil {
		return o
	}

	// The tree requires consistent logs. Each term that has entries must have had a successful election.
	tree := newLogTree(p.Logs)
	for _, term := range tree.terms {
		if o := checkElection(p, tree, term, tree.base[term], p.cellsOfTerm(term)); o != nil {
			return o
		}
	}

	if o := checkLeader(p, tree); o != nil {
		return o
	}
	for i := range p.Logs {
		if o := checkCommit(p, tree, i); o != nil {
			return o
		}
	}
	return nil
}

// findInconsistency checks each node on its own, and then each pair of logs. It returns the verdict [No] for the first
// contradiction, or nil.
func findInconsistency(p Puzzle) *Occurrence {
	for i := range p.Logs {
		if o := checkNodeState(p, i); o != nil {
			return o
		}
	}

	for j := range p.Logs {
		for i := range j {
			if o := checkLogPair(p, i, j); o != nil {
				return o
			}
		}
	}
	return nil
}

// checkNodeState checks that the log, current term and commit index of node i+1 fit together. It returns the verdict
// [No] if they do not, and nil otherwise.
func checkNodeState(p Puzzle, i int) *Occurrence {
	id := raft.NodeID(i + 1)
	log := p.Logs[i]
	if gap := slices.Index(log, 0); gap >= 0 {
		const reason = "%s's log has a gap at index %d. A log cannot have a gap, because a leader appends at " +
			"the end of its log, and a follower accepts an entry only if it has the preceding one (§5.3)."
		return newImpossibleOccurrence([]Cell{cellAt(i, gap+1)}, reason, id, gap+1)
	}

	for k := 1; k < len(log); k++ {
		if log[k] < log[k-1] {
			const reason = "In %s's log, an entry of term %d follows an entry of term %d. " +
				"Terms never decrease along a log, because a leader's term is at least that of every entry it holds."
			return newImpossibleOccurrence([]Cell{cellAt(i, k), cellAt(i, k+1)}, reason, id, log[k], log[k-1])
		}
	}

	if last := tipOf(log); !p.canReach(i, last.term) {
		const reason = "%s has an entry of term %d, but its current term is %d. " +
			"A node adopts the leader's term before it accepts an entry, and its term never decreases."
		return newImpossibleOccurrence([]Cell{cellAt(i, last.index)}, reason, id, last.term, p.givenTerm(i))
	}

	if commit := p.givenCommit(i); int(commit) > len(log) {
		const reason = "%s's commit index is %d, but its log has no entry %d. " +
			"A node's commit index never passes the end of its log."
		return newImpossibleOccurrence(nil, reason, id, commit, commit)
	}
	return nil
}

// checkLogPair checks that the logs of nodes i+1 and j+1 share no term after the first index at which they differ, and
// that their committed prefixes agree. It returns the verdict [No] if they do not, and nil otherwise.
func checkLogPair(p Puzzle, i, j int) *Occurrence {
	logA, logB := p.Logs[i], p.Logs[j]
	if !conflicts(logA, logB) {
		return nil
	}
	idA, idB := raft.NodeID(i+1), raft.NodeID(j+1)
	shared := sharedLength(logA, logB)
	fork := shared + 1 // the first log index at which the logs differ

	if match := findMatchAfterFork(logA, logB); match != 0 {
		const reason = "%s and %s both have an entry of term %d at index %d, but their logs differ at index %d. " +
			"That violates Log Matching: logs that share an entry are identical up to it (§5.3)."
		cells := []Cell{cellAt(i, fork), cellAt(i, match), cellAt(j, fork), cellAt(j, match)}
		return newImpossibleOccurrence(cells, reason, idA, idB, logA[match-1], match, fork)
	}

	// After the fork, the logs cannot share a term at different indexes either.
	for offsetA, term := range logA[shared:] {
		if offsetB := slices.Index(logB[shared:], term); offsetB >= 0 {
			const reason = "%s has an entry of term %d at index %d, and %s has one at index %d, " +
				"but their logs differ at index %d. " +
				"Term %d had only one leader, which never changed its own entries, " +
				"so both logs would have to match that leader's log up to those entries."
			indexA, indexB := fork+offsetA, fork+offsetB
			cells := []Cell{cellAt(i, indexA), cellAt(j, indexB)}
			return newImpossibleOccurrence(cells, reason, idA, term, indexA, idB, indexB, fork, term)
		}
	}

	committedByBoth := min(p.givenCommit(i), p.givenCommit(j))
	if int(committedByBoth) >= fork {
		const reason = "%s and %s have committed different entries at index %d. " +
			"That violates State Machine Safety (§5.4.3)."
		return newImpossibleOccurrence([]Cell{cellAt(i, fork), cellAt(j, fork)}, reason, idA, idB, fork)
	}
	return nil
}

// checkElection checks that a candidate with the log base could have received a majority in term.
// It returns nil if so. Otherwise it returns the verdict [No], which highlights the given cells and the entries that
// would have made nodes reject the candidate.
func checkElection(p Puzzle, tree *logTree, term raft.Term, base logID, cells []Cell) *Occurrence {
	var absent raft.NodeSet
	for i := range p.Logs {
		if !p.canReach(i, term) {
			absent = absent.With(raft.NodeID(i + 1))
		}
	}
	rejecters, ahead := findRejecters(p, tree, term, base)
	votes := len(p.Logs) - absent.Len() - rejecters.Len()
	if votes >= p.votesNeeded() {
		return nil
	}

	reason := fmt.Sprintf("No leader could have been elected in term %d.", term)
	if absent != 0 {
		reason += fmt.Sprintf(" %s never reached that term.", nameNodes(absent))
	}
	if rejecters != 0 {
		var entries []string
		for _, id := range rejecters.IDs() {
			log := tree.logs[ahead[id-1]].terms
			cells = append(cells, Cell{Node: id, Index: raft.Index(len(log))})
			entries = append(entries, nameEntry(id, log))
		}
		reason += describeRejections(tipOf(tree.logs[base].terms), entries)
	}
	return newImpossibleOccurrence(cells, "%s That leaves at most %d of the %d votes needed.",
		reason, votes, p.votesNeeded())
}

// findRejecters returns one node for each vote that a candidate with the log base cannot have received in term.
// ahead[i] is the part of node i+1's log from before term if it is more up to date than base, and otherwise emptyLog.
//
// Entries of earlier terms are never created later, so if such an entry is in a log now, some node
// held it during the election. That node rejected the candidate if the entry is more up to date than base.
func findRejecters(
	p Puzzle, tree *logTree, term raft.Term, base logID,
) (rejecters raft.NodeSet, ahead [MaxNodes]logID) {
	for i, log := range p.Logs {
		olderEntries, _ := slices.BinarySearch(log, term)
		prefix := tree.find(log[:olderEntries])
		isMoreUpToDate := prefix > base // IDs ascend from the least to the most up-to-date log.
		if !p.canReach(i, term) || !isMoreUpToDate {
			continue
		}
		ahead[i] = prefix

		// If no leader of term or a later term can have sent the entry, this very node held it during the election.
		if !canReceiveSince(p, tree, i, prefix, term, base) {
			rejecters = rejecters.With(raft.NodeID(i + 1))
		}
	}

	// Entries that conflict with each other must have been on different nodes, so each branch costs at least one vote.
	return tree.addNodePerBranch(rejecters, ahead[:]), ahead
}

// addNodePerBranch returns nodes, extended so that it has a holder for the end of each branch of logs. The end of a
// branch is a nonempty log that none of the others extends. Node i+1 holds logs[i].
func (t *logTree) addNodePerBranch(nodes raft.NodeSet, logs []logID) raft.NodeSet {
	for i, log := range logs {
		isExtension := func(other logID) bool { return other != log && t.extends(other, log) }
		if log == emptyLog || slices.ContainsFunc(logs, isExtension) {
			continue
		}

		isHolder := func(id raft.NodeID) bool { return logs[id-1] == log }
		if !slices.ContainsFunc(nodes.IDs(), isHolder) {
			nodes = nodes.With(raft.NodeID(i + 1))
		}
	}
	return nodes
}

// describeRejections says that the named entries, each on a different node, defeated a candidate whose log had the
// given tip. The sentence starts with a space.
func describeRejections(candidate logTip, entries []string) string {
	opening := " The candidate's log was empty,"
	if candidate.index > 0 {
		opening = fmt.Sprintf(" The candidate's log ended at index %d with term %d,", candidate.index, candidate.term)
	}

	if len(entries) == 1 {
		return opening + fmt.Sprintf(" but %s already existed, "+
			"and a node that held it was more up to date and rejected the candidate (§5.4.1).", entries[0])
	}
	return opening + fmt.Sprintf(" but %s already existed on %d different nodes, "+
		"which were more up to date and rejected the candidate (§5.4.1).", joinPhrases(entries), len(entries))
}

// canReceiveSince reports whether node i+1 may have received the last entry of log during term or
// later. base is the log with which the leader of term was elected. The leader of a later term
// without entries can have had any log.
func canReceiveSince(p Puzzle, tree *logTree, i int, log logID, term raft.Term, base logID) bool {
	for later := term + 1; p.canReach(i, later); later++ {
		hasEntries := slices.Contains(tree.terms, later)
		if !hasEntries || tree.extends(tree.end[later], log) {
			return true
		}
	}
	return tree.extends(base, log)
}

// checkLeader checks the given leader, if its term is given too. It returns the verdict [No] if that node cannot be the
// leader, and nil otherwise.
func checkLeader(p Puzzle, tree *logTree) *Occurrence {
	term := p.leaderTerm()
	if term == 0 {
		return nil
	}

	for i := range p.Logs {
		if o := checkAgainstLeader(p, i); o != nil {
			return o
		}
	}

	if slices.Contains(tree.terms, term) {
		return nil // checkNecessaryConditions checks the election of every term that has entries.
	}

	// The leader has appended nothing, so it was elected with its current log.
	log := p.Logs[p.Leader-1]
	var cells []Cell
	if len(log) > 0 {
		cells = append(cells, Cell{Node: p.Leader, Index: raft.Index(len(log))})
	}
	return checkElection(p, tree, term, tree.find(log), cells)
}

// checkAgainstLeader checks that node i+1 has neither stored nor committed more of the given leader's term than the
// leader itself. It returns the verdict [No] if it has, and nil otherwise.
func checkAgainstLeader(p Puzzle, i int) *Occurrence {
	id := raft.NodeID(i + 1)
	log := p.Logs[i]
	term := p.leaderTerm()
	for index := 1; index <= len(log); index++ {
		if log[index-1] == term && !startsWith(p.Logs[p.Leader-1], log[:index]) {
			const reason = "%s has an entry of term %d at index %d that %s lacks. " +
				"As the leader of term %d, %s created every entry of that term, " +
				"and a leader never deletes its own entries (§5.3)."
			return newImpossibleOccurrence([]Cell{cellAt(i, index)}, reason, id, term, index, p.Leader, term, p.Leader)
		}
	}

	// A node that is still in this term has heard from no later leader. An entry of this term
	// can therefore have been committed only by this leader.
	commit := p.givenCommit(i)
	leaderCommit := p.givenCommit(int(p.Leader - 1)) // 0 means not given.
	isAheadOfLeader := leaderCommit != 0 && commit > leaderCommit
	if isAheadOfLeader && log[commit-1] == term && p.givenTerm(i) == term {
		const reason = "%s's commit index is %d, but the commit index of the leader %s is only %d. " +
			"No other node can have committed an entry of term %d and told %s."
		cells := []Cell{cellAt(i, int(commit))}
		return newImpossibleOccurrence(cells, reason, id, commit, p.Leader, leaderCommit, term, id)
	}
	return nil
}

// checkCommit checks that some leader can have committed the entry at the commit index of node i+1.
// It returns the verdict [No] if none can have, and nil otherwise.
func checkCommit(p Puzzle, tree *logTree, i int) *Occurrence {
	index := int(p.givenCommit(i))
	if index == 0 {
		return nil
	}
	id := raft.NodeID(i + 1)
	cells := []Cell{cellAt(i, index)}

	if len(p.Logs) == 1 && index < len(p.Logs[0]) {
		const reason = "%s's commit index is %d, but a single node is its own majority, " +
			"so it commits each entry as soon as it appends it."
		return newImpossibleOccurrence(cells, reason, id, index)
	}

	prefix := p.Logs[i][:index]
	if count := (p.holders(prefix) | p.Unspecified).Len(); count < p.votesNeeded() {
		const reason = "%s's commit index is %d, but that entry can be on only %d of the %d nodes. " +
			"An entry is committed only after a majority has stored it, and it is never removed after that."
		return newImpossibleOccurrence(cells, reason, id, index, count, len(p.Logs))
	}

	canCommit, conflictingTerm := canLearnCommit(p, tree, i, prefix)
	if canCommit {
		return nil
	}
	const reason = "%s's commit index is %d, but no leader could have committed that entry and told %s. " +
		"The leader of term %d was elected without the entry, " +
		"so it was not committed in term %d (Leader Completeness). " +
		"A later leader commits it only together with an entry of its own term (§5.4.2), " +
		"and no such entry can have been committed in a term that %s has reached."
	cells = append(cells, p.cellsOfTerm(conflictingTerm)...)
	return newImpossibleOccurrence(cells, reason, id, index, id, conflictingTerm, tipOf(prefix).term, id)
}

// canLearnCommit reports whether a leader can have committed prefix, which a majority may store, and told node i+1. If
// not, it also returns a later term whose leader was elected without prefix.
//
// A committing leader replicated an entry of its own term, at or after the end of prefix, to a majority
// (§5.4.2). Those nodes still have it, every later leader had it (§5.4.3), and the node has reached
// the leader's term.
func canLearnCommit(p Puzzle, tree *logTree, i int, prefix []raft.Term) (ok bool, conflictingTerm raft.Term) {
	if term := p.hiddenCommitTerm(); term != 0 && p.canReach(i, term) {
		return true, 0 // The committing entry may be in the logs that are not given.
	}

	for _, term := range tree.terms {
		leaderLog := tree.logs[tree.end[term]].terms
		if !startsWith(leaderLog, prefix) || !p.canReach(i, term) {
			continue
		}

		firstOwnIndex := tree.length(tree.base[term]) + 1
		replicated := leaderLog[:max(len(prefix), firstOwnIndex)]
		lackingTerm := tree.findTermElectedWithout(tree.find(replicated), term)
		possibleHolders := p.holders(replicated) | p.Unspecified
		if lackingTerm == 0 && possibleHolders.Len() >= p.votesNeeded() {
			return true, 0
		}

		// Report the first failure, which is in the term of the last entry of prefix. A majority may store that
		// entry, so the failure is due to a later leader, and lackingTerm is not 0.
		if conflictingTerm == 0 {
			conflictingTerm = lackingTerm
		}
	}
	return false, conflictingTerm
}

// findTermElectedWithout returns the first term after the given one that has entries and whose leader was elected
// without prefix. It returns 0 if there is none.
func (t *logTree) findTermElectedWithout(prefix logID, after raft.Term) raft.Term {
	for _, term := range t.terms {
		logAtElection := t.base[term]
		if term > after && !t.extends(logAtElection, prefix) {
			return term
		}
	}
	return 0
}

// explainFailure returns the reason for a puzzle that has no history although it meets all of the
// conditions above. The reason names an optional setting if the state can occur without that
// setting.
func explainFailure(p Puzzle, work *workLimit) Occurrence {
	isPossible := func(q Puzzle) bool { return decide(q, work).Verdict == Yes }

	// The settings are removed one after another, until the state becomes possible.
	reduced := p
	reduced.Commits = nil
	if p.Commits != nil && isPossible(reduced) {
		return explainCommitConflict(p, work)
	}

	// Both remaining reasons cite a failed election. It may be the leader's, so find it before removing the leader.
	defeat, cells := explainDefeat(reduced, newSideWork(work.yield))

	reduced.Leader = raft.None
	if p.Leader != raft.None && isPossible(reduced) {
		if length := len(p.Logs[p.Leader-1]); length > 0 {
			cells = append(cells, Cell{Node: p.Leader, Index: raft.Index(length)})
		}
		const reason = "The logs can occur, but not with %s as the leader, " +
			"which must have won an election and kept every entry of its term.%s"
		return *newImpossibleOccurrence(cells, reason, p.Leader, defeat)
	}

	reason := "No order of elections produces these logs." + defeat
	reduced.Terms = nil
	if p.Terms != nil && isPossible(reduced) {
		reason += " The logs could occur with higher current terms, which would leave room for more leaders."
	}
	return *newImpossibleOccurrence(cells, "%s", reason)
}

// explainCommitConflict returns the reason for a puzzle that has a history only without its commit indexes. The reason
// leaves out each commit index that is not part of the conflict.
func explainCommitConflict(p Puzzle, work *workLimit) Occurrence {
	reduced := p
	reduced.Commits = slices.Clone(p.Commits)
	var cells []Cell
	var claims []string
	for i, commit := range p.Commits {
		if commit == 0 {
			continue
		}

		// Remove the commit index for good if the state is impossible even without it.
		reduced.Commits[i] = 0
		isStillImpossible := decide(reduced, work).Verdict == No
		if !isStillImpossible {
			reduced.Commits[i] = commit
			cells = append(cells, cellAt(i, int(commit)))
			claims = append(claims, fmt.Sprintf("%s with commit index %d", raft.NodeID(i+1), commit))
		}
	}

	const reason = "The logs can occur, but no history that produces them leaves %s. " +
		"A leader advances its commit index only to an entry of its own term that a majority has stored (§5.4.2), " +
		"and each AppendEntries that a follower accepts passes the leader's commit index on."
	return *newImpossibleOccurrence(cells, reason, joinPhrases(claims))
}

// explainDefeat names the first election that fails in an attempt to produce p, which has no history and no
// commit indexes. It returns sentences that start with a space, and the entries of that term.
func explainDefeat(p Puzzle, work *workLimit) (text string, cells []Cell) {
	for _, plan := range findClosestAttempt(p, work) {
		if plan.defeat != "" {
			text = " Every attempt needs an election that fails. In one of them, " + plan.defeat
			return text, p.cellsOfTerm(plan.term)
		}
	}
	return "", nil
}

func electsGivenLeader(choice *termChoice) bool { return choice.after[choice.leader].mustLead }

// isRequiredElection reports whether every history of the puzzle needs the chosen election.
func isRequiredElection(choice *termChoice) bool {
	return choice.termRange.hasEntries() || electsGivenLeader(choice)
}

// listSuspectElections returns filters that each select the elections that may fail in one search. The single elections
// that p requires come first, and then all of them together.
func listSuspectElections(p Puzzle) (suspects []func(*termChoice) bool) {
	if p.Leader != raft.None {
		suspects = append(suspects, electsGivenLeader)
	}
	for _, term := range slices.Backward(newLogTree(p.Logs).terms) {
		suspects = append(suspects, func(choice *termChoice) bool { return choice.termRange.first == term })
	}
	return append(suspects, isRequiredElection)
}

// findClosestAttempt returns a history of p in which some leaders lack votes, or nil if it finds none. It prefers one
// in which only one election fails, by as few votes as possible.
func findClosestAttempt(p Puzzle, work *workLimit) []termPlan {
	suspects := listSuspectElections(p)

	// The easiest search runs first, because the others may use up the work limit.
	maxMissing := p.votesNeeded() - 1
	fallback := findHistory(p, work, allowShortfall(isRequiredElection, maxMissing))

	for missing := 1; missing <= maxMissing; missing++ {
		for _, isSuspect := range suspects {
			if !work.hasSteps() {
				return fallback
			}
			if attempt := findHistory(p, work, allowShortfall(isSuspect, missing)); attempt != nil {
				return attempt
			}
		}
	}
	return fallback
}

// allowShortfall returns a value for searchOptions.shortfall that lets the selected elections lack
// the given number of votes.
func allowShortfall(isSelected func(*termChoice) bool, votes int) func(*termChoice) int {
	return func(choice *termChoice) int {
		if isSelected(choice) {
			return votes
		}
		return 0
	}
}
