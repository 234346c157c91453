package puzzle

import (
	"math"
	"slices"

	"raftplay/raft"
)

// This file searches for a history that produces a puzzle's state.
//
// A node ignores messages from earlier terms, so the events of any run can be sorted by term without
// changing what each node does. A history is therefore a sequence of terms. In each, at most one
// leader is elected by a majority whose logs are no more up to date than its own, appends any number
// of entries, and sends each other node any prefix of its log. A node that already has that prefix
// keeps its log, and any other node is left with exactly the prefix. A node whose current term is
// given takes no part in later terms, and it can always reach its term by timing out.
//
// The search goes backward, from the last term to the first. For each node, its state holds a
// requirement, which is the set of logs from which the node can still lead or vote as the later
// terms need and end with its given log. Because these sets stand for all the ways to replicate
// entries, the search has to choose only leaders and voters. It succeeds if, before term 1, every
// set contains the empty log.
//
// To prune states, the search consults a second, relaxed search in which a node can discard entries
// at any time. The relaxed search has far fewer states, and it allows every real history. If it
// fails from a state, the main search can therefore skip that state.

// requirement describes what must be true of a node at some point in a history, so that the later
// terms can lead to the puzzle's state.
type requirement struct {
	logs logSet
	// commit is the prefix that the node's commit index must cover exactly, or emptyLog for any
	// commit index. Every member of logs extends it.
	commit logID
	// mustLead is true for the given leader until the search has chosen its term. That node takes no
	// part in any later term.
	mustLead bool
}

// requirements holds the requirement of node i+1 at index i.
type requirements [MaxNodes]requirement

// A termRange is a term that has entries, or consecutive terms without entries in which the same
// nodes can take part.
type termRange struct {
	first, last raft.Term // last is unbounded for the terms after all those that the puzzle mentions.
	group       termGroup
	nodes       []int  // nodes holds the indexes of the nodes that can take part.
	after       logSet // after holds the logs that can exist after a term of the range.
	before      logSet // before holds the logs that can exist before a term of the range.
}

const unbounded = math.MaxInt32

func (s *termRange) hasEntries() bool { return s.group%2 == 0 }

// A termChoice holds the choices that the search has made for one term that has a leader.
type termChoice struct {
	termRange *termRange
	leader    int
	base, end logID // base and end are the leader's log when it is elected and when the term ends.
	inherited logID // inherited is the prefix that the leader knows to be committed when it is elected.
	committed logID // committed is the prefix that the leader commits, or emptyLog.

	before, after requirements
}

// searchOptions selects the histories that a search considers.
type searchOptions struct {
	extraTerms int  // extraTerms limits the number of terms that have a leader but no entries in the puzzle.
	withLost   bool // withLost allows entries that appear in none of the puzzle's logs.
	// isExhaustive makes the search also try a term without entries whose only effect is to loosen
	// requirements that an empty log already meets. Such a term is rarely useful, but a proof that no
	// history exists must consider it.
	isExhaustive bool
	// isOptimistic makes the search assume the most favorable case wherever the logTree lacks
	// information about lost entries. It also lets a leader send AppendEntries for any range of its
	// log, which matters only for commit indexes. Some implementations do so, but the simulator always
	// sends the entries from nextIndex on.
	isOptimistic bool
	// minLeaderTerm, if not 0, is the earliest term for the given leader, and no later term has a leader.
	minLeaderTerm raft.Term
	// isRelaxed lets a node discard its uncommitted entries, except for the given leader after its term.
	isRelaxed bool
	// shortfall, if not nil, returns the number of votes that the leader of a term may lack. The result is
	// then not a real history, but it shows which election fails.
	shortfall func(r *termChoice) int
}

// historySearch is one depth-first search.
type historySearch struct {
	searchOptions
	*logTree
	puzzle  Puzzle
	quorum  int
	ranges  []termRange // ranges is in descending order.
	work    *workLimit
	visited map[uint64]termBudget
	path    []termChoice // path holds the choices made so far, latest first.
	relaxed *historySearch

	// The main search queries the relaxed search many times, so the relaxed search caches its results.
	// solved holds the states from which it has succeeded. unsettled holds the visited states whose
	// failure is not final, because they may have failed only by leading back to a state on the
	// current path.
	solved    map[uint64]termBudget
	unsettled []uint64

	history []termPlan // history is the result.
	// hasCandidate is true if some path succeeded, even if it could not be made into a history. An
	// optimistic search stops there.
	hasCandidate bool
}

// termBudget is the number of terms without entries that the search may still give a leader, in the
// current range and overall.
type termBudget struct{ inRange, overall int }

func (a termBudget) covers(b termBudget) bool {
	return a.inRange >= b.inRange && a.overall >= b.overall
}

// afterTerm returns the budget that remains after one more term.
func (a termBudget) afterTerm() termBudget {
	if a.inRange != unbounded {
		a.inRange--
	}
	if a.overall != unbounded {
		a.overall--
	}
	return a
}

// newHistorySearch prepares a search. It returns nil if the puzzle is too large for the options.
func newHistorySearch(p Puzzle, options searchOptions, work *workLimit) *historySearch {
	buildTree := newLogTree
	if options.withLost {
		buildTree = newLogTreeWithLost
	}
	tree := buildTree(p.Logs)
	if tree == nil {
		return nil
	}

	s := &historySearch{
		searchOptions: options,
		logTree:       tree,
		puzzle:        p,
		quorum:        p.votesNeeded(),
		work:          work,
		visited:       map[uint64]termBudget{},
	}
	s.divideTerms()

	// The relaxed search shares the tree, the ranges and the work limit, but has its own caches.
	relaxed := *s
	relaxed.isRelaxed = true
	relaxed.isExhaustive = true
	relaxed.visited = map[uint64]termBudget{}
	relaxed.solved = map[uint64]termBudget{}
	s.relaxed = &relaxed
	return s
}

// run searches backward from the puzzle's state. If it finds a history, it stores that history in s.history.
func (s *historySearch) run() {
	var final requirements
	for i, log := range s.puzzle.Logs {
		id := raft.NodeID(i + 1)
		given := s.find(log)
		final[i] = requirement{
			logs:     logSetOf(given),
			commit:   s.find(log[:s.puzzle.givenCommit(i)]),
			mustLead: s.puzzle.Leader == id,
		}
		if s.puzzle.Unspecified.Has(id) {
			final[i].logs = s.logs[given].extensions // A log that is not given may have any further entries.
		}
	}

	const latestRange = 0
	s.enterRange(latestRange, final, s.extraTerms)
}

// mayLeadTo reports whether some history of the relaxed search s leads to state in range k. It also
// returns true if the search runs out of steps.
func (s *historySearch) mayLeadTo(k int, state requirements, left termBudget) bool {
	for i := range s.puzzle.Logs {
		state[i] = s.widen(state[i], s.ranges[k].after)
	}
	found := s.visit(k, &state, left)

	// An unsettled state may have failed only because it led back to the path that has now succeeded. Later
	// queries must therefore visit it again.
	if found {
		for _, key := range s.unsettled {
			delete(s.visited, key)
		}
	}
	s.unsettled = s.unsettled[:0]
	return found
}

// widen adapts r to the relaxed search, in which a node can discard its uncommitted entries at any
// time. If doing so would meet r, the result allows every log in possible that contains the
// committed entries. Otherwise, and in the main search, widen returns r unchanged.
func (s *historySearch) widen(r requirement, possible logSet) requirement {
	if s.isRelaxed && !r.mustLead && r.logs.has(r.commit) {
		r.logs = s.logs[r.commit].extensions.and(possible)
	}
	return r
}

// divideTerms divides all terms into ranges, and stores them in s.ranges from the latest to the earliest. The search
// treats the terms of a range alike, so a new range starts wherever the puzzle tells two consecutive terms apart.
func (s *historySearch) divideTerms() {
	last := raft.Term(unbounded) // The latest range has no end.
	for term := s.puzzle.highestTerm() + 1; term >= 1; term-- {
		startsGroup := term == 1 || s.groupOf(term) != s.groupOf(term-1)
		followsGivenTerm := slices.Contains(s.puzzle.Terms, term-1) // A node takes no part from here on.
		startsRange := startsGroup || followsGivenTerm || term == s.puzzle.leaderTerm()
		if startsRange {
			s.ranges = append(s.ranges, s.newTermRange(term, last))
			last = term - 1
		}
	}
}

// newTermRange returns the range of the terms from first to last, which must be in one term group.
func (s *historySearch) newTermRange(first, last raft.Term) termRange {
	group := s.groupOf(first)
	logs := s.logsThrough(group)
	terms := termRange{first: first, last: last, group: group, after: logs, before: logs}
	if terms.hasEntries() {
		terms.before = s.logsThrough(group - 1) // The group is a single term, whose entries did not exist before it.
	}

	for i := range s.puzzle.Logs {
		if s.puzzle.canReach(i, first) {
			terms.nodes = append(terms.nodes, i)
		}
	}
	return terms
}

// hasMissedGivenLeader reports whether the search, on entering range k with state, has passed every term in which it
// could have elected the puzzle's leader.
func (s *historySearch) hasMissedGivenLeader(k int, state *requirements) bool {
	awaitsLeader := s.puzzle.Leader != raft.None && state[s.puzzle.Leader-1].mustLead
	if !awaitsLeader || k == 0 {
		return false
	}
	earliestSearchedTerm := s.ranges[k-1].first // The ranges are in descending order.
	earliestLeaderTerm := max(1, s.minLeaderTerm, s.puzzle.leaderTerm())
	return earliestSearchedTerm <= earliestLeaderTerm
}

// enterRange searches s.ranges[k] and all earlier terms for a history that ends in state. At most extraTerms of the
// terms without entries may have a leader. It returns true to stop the search, because it has found a history or
// reached the work limit.
func (s *historySearch) enterRange(k int, state requirements, extraTerms int) bool {
	if s.hasMissedGivenLeader(k, &state) {
		return false
	}

	// Each node needs a log that can exist at this point. Before term 1, that is only the empty log.
	isBeforeFirstTerm := k == len(s.ranges)
	possible := logSetOf(emptyLog)
	if !isBeforeFirstTerm {
		possible = s.ranges[k].after
	}
	for i := range s.puzzle.Logs {
		state[i].logs = state[i].logs.and(possible)
		if state[i].logs.isEmpty() {
			return false
		}
	}
	if isBeforeFirstTerm {
		return s.finishPath()
	}

	budget := termBudget{inRange: unbounded, overall: extraTerms}
	if terms := &s.ranges[k]; terms.last != unbounded {
		budget.inRange = int(terms.last-terms.first) + 1
	}

	// s.unsettled lists the states that may have failed only because they led back to the current path. If the whole
	// range fails, its states have left that path, so their failures are final.
	unsettledBefore := len(s.unsettled)
	stop := s.visit(k, &state, budget)
	if !stop {
		s.unsettled = s.unsettled[:unsettledBefore]
	}
	return stop
}

// finishPath tries to turn the current path, which has reached an empty cluster, into a history. It returns true to
// stop the search.
func (s *historySearch) finishPath() (stop bool) {
	if s.isRelaxed {
		return true // The relaxed search only asks whether there is a path.
	}

	s.hasCandidate = true // Even if the plan fails, the search can no longer prove that there is no history.
	s.history = s.planHistory()
	if s.history != nil || s.isOptimistic {
		return true
	}

	// The search goes on to other paths, and the failed plan counts against its work limit.
	mayContinue := s.work.spend(planCost)
	return !mayContinue
}

// visit searches for the terms that lead to state, starting in s.ranges[k], unless the result is already cached. left
// is the remaining budget of terms without entries. It returns true to stop the search.
func (s *historySearch) visit(k int, state *requirements, left termBudget) (stop bool) {
	// A failure also holds for any smaller budget, and a success for any larger one.
	key := hashState(k, &s.ranges[k], state[:len(s.puzzle.Logs)], s.puzzle)
	if tried, ok := s.visited[key]; ok && tried.covers(left) {
		return false
	}

	// The main search expands only the states that the relaxed search cannot rule out.
	if !s.isRelaxed {
		s.visited[key] = left
		if !s.relaxed.mayLeadTo(k, *state, left) {
			return false
		}
		return s.expand(k, state, left)
	}

	// The relaxed search is queried many times, so it also remembers its successes.
	if sufficient, ok := s.solved[key]; ok && left.covers(sufficient) {
		return true
	}
	s.visited[key] = left
	s.unsettled = append(s.unsettled, key) // mayLeadTo forgets this visit if the current query succeeds.
	stop = s.expand(k, state, left)
	if stop {
		s.solved[key] = left
	}
	return stop
}

// expand searches for the terms that lead to state, starting in range k. It returns true to stop the search, because it
// has found a history or reached the work limit.
func (s *historySearch) expand(k int, state *requirements, left termBudget) bool {
	// A range with entries is a single term, which must have had a leader.
	terms := &s.ranges[k]
	if terms.hasEntries() {
		return s.chooseLeader(terms, state, func(before *requirements) bool {
			return s.enterRange(k+1, *before, left.overall)
		})
	}

	// Any other range needs no further leader, so first try to go on without one.
	if stop := s.enterRange(k+1, *state, left.overall); stop {
		return true
	}
	if left.inRange == 0 || left.overall == 0 {
		return false
	}

	// With an unlimited budget, a term that only loosens the requirements costs nothing, so it needs no alternatives.
	if left.inRange == unbounded && left.overall == unbounded {
		if stop, isDecided := s.tryLooseningTerm(k, state, left); isDecided {
			return stop
		}
	}
	return s.chooseLeader(terms, state, func(before *requirements) bool {
		return s.visit(k, before, left.afterTerm())
	})
}

// tryLooseningTerm continues the search through the first term of range k that only loosens the requirements of state.
// If terms are unlimited, that is always safe. Any history that leads to state also leads to the state before that
// term, so no alternative needs to be tried.
//
// isDecided is true if there is such a term or the work limit is reached. stop is then the result for state.
func (s *historySearch) tryLooseningTerm(k int, state *requirements, left termBudget) (stop, isDecided bool) {
	isDecided = s.chooseLeader(&s.ranges[k], state, func(before *requirements) bool {
		if !isLooser(before, state) {
			return false
		}
		stop = s.visit(k, before, left)
		return true
	})
	return stop || s.work.isExceeded(), isDecided
}

// isLooser reports whether a allows everything that b allows, and more.
func isLooser(a, b *requirements) bool {
	for i := range a {
		allowsSameLogs := b[i].logs.minus(a[i].logs).isEmpty()
		allowsSameCommit := a[i].commit == emptyLog || a[i].commit == b[i].commit // emptyLog allows any.
		if !allowsSameLogs || !allowsSameCommit || a[i].mustLead != b[i].mustLead {
			return false
		}
	}
	return *a != *b
}

// hashState returns a 64-bit fingerprint of a state in range k. It ignores the order of the nodes,
// because two nodes differ only in their requirements and in the terms in which they can take part.
func hashState(k int, tr *termRange, state []requirement, p Puzzle) (sum uint64) {
	// A node's hash starts from one word. Its lowest byte is for the given term, which is at most MaxTerm.
	const (
		mustLeadBit = 1 << 8
		nonzeroBit  = 1 << 15 // mix64 maps 0 to itself.
		commitShift = 16
		rangeShift  = 32
	)
	for i, r := range state {
		h := uint64(k)<<rangeShift | uint64(r.commit)<<commitShift | nonzeroBit
		if !p.canReach(i, tr.first) {
			h |= uint64(p.givenTerm(i)) // The given term matters only while it keeps the node from taking part.
		}
		if r.mustLead {
			h |= mustLeadBit
		}

		for _, word := range r.logs {
			h = mix64(mix64(h) ^ word)
		}
		sum += h // Addition makes the result independent of the order.
	}
	return sum
}

// mix64 is the finalizer of the SplitMix64 generator.
func mix64(h uint64) uint64 {
	h = (h ^ h>>30) * 0xbf58476d1ce4e5b9
	h = (h ^ h>>27) * 0x94d049bb133111eb
	return h ^ h>>31
}

// continuation continues the search from the state before a term that has a leader. It returns true to stop the search.
type continuation func(before *requirements) bool

// chooseLeader tries each leader for a term of the range that ends in state. It returns true to stop the search.
func (s *historySearch) chooseLeader(terms *termRange, state *requirements, next continuation) bool {
	if len(terms.nodes) < s.quorum {
		return false
	}
	choice := termChoice{termRange: terms, after: *state}

	// The nodes whose logs cannot be empty are the most plausible leaders, so the first pass tries those.
	for _, canBeEmpty := range []bool{false, true} {
		for position, node := range terms.nodes {
			isInThisPass := state[node].logs.has(emptyLog) == canBeEmpty
			if !isInThisPass || !s.shouldTryLeader(state, node, terms.nodes[:position]) {
				continue
			}

			choice.leader = node
			if stop := s.chooseLog(&choice, next); stop {
				return true
			}
		}
	}
	return false
}

// shouldTryLeader reports whether the search needs to try node as the leader of a term that ends in state, given that
// it also considers earlierNodes.
func (s *historySearch) shouldTryLeader(state *requirements, node int, earlierNodes []int) bool {
	// With minLeaderTerm, the given leader is the last one. The search goes backward, so it must choose that one first.
	needsGivenLeader := s.minLeaderTerm != 0 && state[s.puzzle.Leader-1].mustLead
	if needsGivenLeader && !state[node].mustLead {
		return false
	}

	// Nodes with the same requirement are interchangeable, so only the first of them is tried.
	isAlike := func(other int) bool { return state[other] == state[node] }
	return !slices.ContainsFunc(earlierNodes, isAlike)
}

// chooseLog tries each log that the chosen leader can have at the start and at the end of its term. It returns true to
// stop the search.
func (s *historySearch) chooseLog(choice *termChoice, next continuation) bool {
	if choice.termRange.hasEntries() {
		return s.chooseLogWithEntries(choice, next)
	}

	for end := range choice.after[choice.leader].logs.descending() {
		// The leader may have appended nothing.
		if stop := s.tryLog(choice, end, end, next); stop {
			return true
		}

		// If its log ends in lost entries of this term group, it may have appended them itself, to a less
		// up-to-date log with the same prefix. Such a log has a lower ID.
		if s.logs[end].group != choice.termRange.group {
			continue
		}
		prefix := s.logs[end].parent
		withSamePrefix := s.logs[prefix].lost.with(prefix)
		for base := range withSamePrefix.descending() {
			if base >= end {
				continue
			}
			if stop := s.tryLog(choice, base, end, next); stop {
				return true
			}
		}
	}
	return false
}

// chooseLogWithEntries is like chooseLog for a term that has entries in the puzzle.
func (s *historySearch) chooseLogWithEntries(choice *termChoice, next continuation) bool {
	// The one leader of the term created all of its entries, directly after its log at the election.
	term := choice.termRange.first
	if stop := s.tryLog(choice, s.base[term], s.end[term], next); stop {
		return true
	}

	// It may also have appended further entries that are now lost.
	longerLogs := s.logs[s.end[term]].lost.and(choice.termRange.after)
	for end := range longerLogs.descending() {
		if stop := s.tryLog(choice, s.base[term], end, next); stop {
			return true
		}
	}
	return false
}

// tryLog continues the search with a leader that is elected with the log base and ends its term with the log end. It
// returns true to stop the search.
func (s *historySearch) tryLog(choice *termChoice, base, end logID, next continuation) bool {
	choice.base = base
	choice.end = end
	meetsRequirement := choice.after[choice.leader].logs.has(end)
	if !meetsRequirement || s.hasBetterLeader(choice) {
		return false
	}
	return s.chooseCommits(choice, next)
}

// hasBetterLeader reports whether a relaxed search can skip choice. It can if the chosen leader is free to have
// any log, while another node must have the log chosen for that leader or a longer one. The other
// node gets the same votes and can send the same entries, and electing it places no requirement on
// the chosen leader.
func (s *historySearch) hasBetterLeader(choice *termChoice) bool {
	if !s.isRelaxed || s.puzzle.Commits != nil {
		return false // The argument assumes that nodes can discard entries, and it does not cover commit indexes.
	}

	// In a relaxed search, a node that may have the empty log is free to have any log.
	if own := choice.after[choice.leader]; own.mustLead || !own.logs.has(emptyLog) {
		return false
	}

	end := &s.logs[choice.end]
	return slices.ContainsFunc(choice.termRange.nodes, func(i int) bool {
		other := choice.after[i]
		if other.mustLead || other.logs.has(emptyLog) {
			return false
		}
		if other.logs.has(choice.end) {
			return true
		}
		// The tree does not record the extensions of a log that has lost entries.
		mayHaveLongerLog := !end.isLost && !other.logs.and(end.extensions).isEmpty()
		return mayHaveLongerLog
	})
}

// chooseCommits tries the commit indexes that the chosen leader can have at the start and at the end
// of its term. It returns true to stop the search.
func (s *historySearch) chooseCommits(choice *termChoice, next continuation) bool {
	inheritedOptions, committedOptions := s.listCommitOptions(choice)
	for committed := range committedOptions.descending() {
		choice.committed = committed

		// Inheriting no commit index requires the least of the earlier terms, so it is tried first.
		if inheritedOptions.has(emptyLog) {
			choice.inherited = emptyLog
			if stop := s.chooseFollowers(choice, next); stop {
				return true
			}
		}
		for inherited := range inheritedOptions.minus(logSetOf(emptyLog)).descending() {
			choice.inherited = inherited
			if stop := s.chooseFollowers(choice, next); stop {
				return true
			}
		}
	}
	return false
}

// listCommitOptions returns the prefixes that the chosen leader may know to be committed at its election, and those
// that it may commit itself. In both sets, emptyLog stands for none.
//
// If the leader's requirement has no commit index, its commit index matters only when
// a follower needs to learn it. That is because the leader can forget its commit index by
// restarting before the election, and it can avoid committing if the replies are lost. Lost entries
// are not committed in this search; see [Puzzle.hiddenCommitTerm].
func (s *historySearch) listCommitOptions(choice *termChoice) (inherited, committed logSet) {
	base, end := s.withoutLost(choice.base), s.withoutLost(choice.end)

	// A leader's commit index changes only when it commits an entry of its own term (§5.4.2).
	leaderCommit := choice.after[choice.leader].commit
	mustInherit := leaderCommit != emptyLog && s.extends(base, leaderCommit)
	if mustInherit {
		return logSetOf(leaderCommit), logSetOf(emptyLog)
	}

	inherited, committed = s.listCommitsForFollowers(choice, base, end)
	if leaderCommit != emptyLog {
		committed = logSetOf(leaderCommit) // The entry is from this term, so the leader must commit exactly that far.
	}
	return inherited, committed
}

// listCommitsForFollowers returns the committed prefixes with which the chosen leader can give some follower the commit
// index that it requires. The leader either inherits such a prefix from an earlier term, or commits it. Both sets also
// contain emptyLog, which stands for none. base and end are the leader's log at the start and the end of its term,
// without lost entries.
func (s *historySearch) listCommitsForFollowers(choice *termChoice, base, end logID) (inherited, committed logSet) {
	inherited = logSetOf(emptyLog)
	committed = logSetOf(emptyLog)
	for _, i := range choice.termRange.nodes {
		wanted := choice.after[i].commit
		canLearn := i != choice.leader && wanted != emptyLog && s.extends(end, wanted)
		if !canLearn {
			continue
		}
		if !s.extends(base, wanted) { // The entry is from this term.
			committed = committed.with(wanted)
			continue
		}

		// An older entry is covered by any inherited prefix that includes it, or by the leader's first own entry.
		for prefix := base; prefix != s.logs[wanted].parent; prefix = s.logs[prefix].parent {
			inherited = inherited.with(prefix)
		}
		if hasOwnEntries := end != base; hasOwnEntries {
			throughFirstOwn := s.logs[end].terms[:s.length(base)+1]
			committed = committed.with(s.find(throughFirstOwn))
		}
	}
	return inherited, committed
}

// A followerOption is one way for a follower to meet its requirement at the end of a term.
type followerOption struct {
	before requirement
	acks   bool // acks is true if the follower can acknowledge the entry that the leader commits.
	// stopsAtCommit is true if the follower learns of that commit but must not receive a later entry.
	// goesPastCommit is true if the follower must receive a later entry without learning of the commit.
	stopsAtCommit, goesPastCommit bool
}

// followerAssignment holds the options of each follower in a term, and the option that the search
// has chosen for that follower.
type followerAssignment struct {
	nodes   [MaxNodes]int
	options [MaxNodes][2]followerOption // The second option is unused if its set of logs is empty.
	chosen  [MaxNodes]followerOption
	count   int
	// votesFrom[k] is the number of followers at positions k and later that can vote for the leader.
	// freeFrom[k] is the number of them that can vote without restricting their requirements.
	votesFrom, freeFrom [MaxNodes + 1]int
}

// canAnnounceCommit reports whether the simulator can play the chosen options. If the leader has to
// append a later entry before it commits, its next request to each follower that acknowledged the
// commit carries that entry. In that case, a follower whose chosen log lacks that entry cannot be
// part of the majority.
func (c *followerAssignment) canAnnounceCommit(quorum int) bool {
	acks := 1 // The leader counts itself.
	appendsFirst := false
	for _, option := range c.chosen[:c.count] {
		if option.acks && !option.stopsAtCommit {
			acks++
		}
		appendsFirst = appendsFirst || option.goesPastCommit
	}
	return !appendsFirst || acks >= quorum
}

// chooseFollowers tries each combination of options and votes for the followers of the chosen leader. It returns true
// to stop the search.
func (s *historySearch) chooseFollowers(choice *termChoice, next continuation) bool {
	if mayContinue := s.work.spend(1); !mayContinue {
		return true
	}

	// A node that takes no part in the term keeps its requirement.
	choice.before = choice.after
	atElection := requirement{logs: logSetOf(choice.base), commit: choice.inherited}
	choice.before[choice.leader] = s.widen(atElection, choice.termRange.before)

	var followers followerAssignment
	if isPossible := s.collectFollowers(choice, &followers); !isPossible {
		return false
	}
	if !s.isUsefulTerm(choice, &followers) {
		return false
	}
	s.countPossibleVotes(choice, &followers)

	// The leader supplies one vote and one acknowledgment itself.
	votes := s.votesFor(choice) - 1
	acks := 0
	if choice.committed != emptyLog {
		acks = s.quorum - 1
	}
	const firstFollower = 0
	return s.assignFollowerOptions(choice, &followers, firstFollower, votes, acks, next)
}

// collectFollowers adds each follower of the chosen leader, with its options, to followers. It returns false if one of
// them has no way to meet its requirement.
func (s *historySearch) collectFollowers(choice *termChoice, followers *followerAssignment) bool {
	for _, node := range choice.termRange.nodes {
		// A node with mustLead has to remain the leader of an earlier term, so it takes no part in this one.
		if node == choice.leader || choice.after[node].mustLead {
			continue
		}

		options := s.listFollowerOptions(choice, choice.after[node])
		if hasNoOption := options[0].before.logs.isEmpty(); hasNoOption {
			return false
		}
		followers.nodes[followers.count] = node
		followers.options[followers.count] = options
		followers.count++
	}
	return true
}

// isUsefulTerm reports whether a history may need the chosen term. A term without entries can be left out unless it
// loosens some requirement.
func (s *historySearch) isUsefulTerm(choice *termChoice, followers *followerAssignment) bool {
	if choice.termRange.hasEntries() || s.loosens(choice.before[choice.leader], choice.after[choice.leader]) {
		return true
	}

	for k, node := range followers.nodes[:followers.count] {
		for _, option := range &followers.options[k] {
			if s.loosens(option.before, choice.after[node]) {
				return true
			}
		}
	}
	return false
}

// countPossibleVotes computes the counts with which the search prunes its choice of voters. followers.votesFrom[k]
// is the number of followers from position k on that can vote for the chosen leader. followers.freeFrom[k] is the
// number that can do so without narrowing their requirements.
func (s *historySearch) countPossibleVotes(choice *termChoice, followers *followerAssignment) {
	voterLogs := s.votersOf(choice.base)
	for k := followers.count - 1; k >= 0; k-- {
		// A follower has at most two options. An unused one has no logs.
		first := followers.options[k][0].before
		second := followers.options[k][1].before
		possibleLogs := first.logs.or(second.logs)

		followers.votesFrom[k] = followers.votesFrom[k+1]
		canVote := !possibleLogs.and(voterLogs).isEmpty()
		if canVote {
			followers.votesFrom[k]++
		}

		followers.freeFrom[k] = followers.freeFrom[k+1]
		votesWithoutRestriction := s.asVoter(choice, first) == first && s.asVoter(choice, second) == second
		if votesWithoutRestriction {
			followers.freeFrom[k]++
		}
	}
}

// votesFor returns the number of votes that the chosen leader needs.
func (s *historySearch) votesFor(choice *termChoice) int {
	if s.shortfall == nil {
		return s.quorum
	}
	return s.quorum - s.shortfall(choice)
}

// asVoter narrows the requirement before to the logs with which a node can vote for the chosen leader.
func (s *historySearch) asVoter(choice *termChoice, before requirement) requirement {
	before.logs = before.logs.and(s.votersOf(choice.base))
	return s.widen(before, choice.termRange.before)
}

// votersOf returns the logs with which a node would vote for a candidate that has the given log.
func (s *historySearch) votersOf(candidate logID) logSet {
	if l := &s.logs[candidate]; l.group%2 == 1 && !s.isOptimistic {
		return s.logsThrough(l.group - 1) // The order of the logs that end in this term group is unknown.
	}
	return s.logs[candidate].voters
}

// loosens reports whether a node has an easier requirement before a term than after it, which is
// the only reason to add a term without entries to a history.
func (s *historySearch) loosens(before, after requirement) bool {
	if before.logs.isEmpty() {
		return false // No node can meet this requirement.
	}
	if after.mustLead {
		return true // The term elects the given leader.
	}
	if after.commit != emptyLog && before.commit != after.commit {
		return true // The term gives the node its commit index.
	}

	// More logs rarely help a node for which the empty log already suffices, so only an exhaustive search counts that.
	allowsMoreLogs := !before.logs.minus(after.logs).isEmpty()
	return allowsMoreLogs && (s.isExhaustive || !after.logs.has(emptyLog))
}

// listFollowerOptions returns the ways in which a follower in the chosen term can meet the requirement after. The
// options are filled in from the front, and an unused one has no logs.
func (s *historySearch) listFollowerOptions(choice *termChoice, after requirement) (options [2]followerOption) {
	received, sources := s.findReceivedPrefix(choice, after.logs)

	count := 0
	for _, start := range s.listFollowerStarts(choice, after, sources) {
		start.logs = start.logs.and(choice.termRange.before) // Only these logs can exist before the term.
		if !start.logs.isEmpty() {
			options[count] = s.newFollowerOption(choice, start, after, received)
			count++
		}
	}
	return options
}

// A followerStart describes a state in which a follower can start a term. It is unused if it has no logs.
type followerStart struct {
	logs   logSet
	commit logID // commit is the committed prefix that the follower keeps throughout the term, or emptyLog.
	mayAck bool  // mayAck is false if the follower must not acknowledge the entry that the leader commits.
}

// listFollowerStarts returns the states from which a follower can meet the requirement after in the chosen term. It
// needs no earlier commit index in the first state, and keeps one in the second. sources holds the logs that the leader
// can replace with a log that after allows.
func (s *historySearch) listFollowerStarts(choice *termChoice, after requirement, sources logSet) [2]followerStart {
	// Before the term, the follower had either a log that it can keep or one that the leader replaces.
	logs := after.logs.or(sources)
	commit := after.commit
	if commit == emptyLog {
		return [2]followerStart{{logs: logs, mayAck: true}}
	}

	// The follower can learn its commit index from a leader that knows it. Its earlier commit index is then irrelevant,
	// because it can restart before the deciding request arrives.
	var learning followerStart
	isKnownToLeader := s.extends(choice.inherited, commit) || s.extends(choice.committed, commit)
	if isKnownToLeader {
		isFromThisTerm := !s.extends(choice.base, commit)
		if isFromThisTerm || s.isOptimistic { // An optimistic search lets a request end at any entry.
			return [2]followerStart{{logs: logs, mayAck: true}}
		}
		learning = s.findStartForOlderCommit(choice, after, sources)
	}

	// The follower can also keep a commit index from an earlier term. If the leader starts with a higher one, the
	// follower must then accept no entries.
	keeping := followerStart{logs: after.logs, commit: commit}
	if s.length(choice.inherited) <= s.length(commit) {
		keeping.logs = logs.and(s.logs[commit].extensions)
		keeping.mayAck = true
	}
	return [2]followerStart{learning, keeping}
}

// findStartForOlderCommit returns the state from which a follower can learn from the chosen leader that exactly the
// prefix after.commit is committed, which ends in an earlier term. It returns the zero value if there is none. sources
// holds the logs that the leader can replace with a log that after allows.
//
// A follower sets its commit index to min(leaderCommit, index of last new entry), so one of the two must match.
func (s *historySearch) findStartForOlderCommit(choice *termChoice, after requirement, sources logSet) followerStart {
	if after.commit == choice.inherited {
		// leaderCommit matches. The request is the first heartbeat, or it carries a missing entry.
		leaderLog := s.withoutLost(choice.base)
		acceptsHeartbeat := after.logs.and(s.logs[leaderLog].extensions)
		return followerStart{logs: sources.or(acceptsHeartbeat), mayAck: true}
	}
	if sources.isEmpty() {
		return followerStart{}
	}

	// The request must end at that entry, so nextIndex must not pass the entry before the leader has committed it.
	withoutEntry := s.all.minus(s.logs[after.commit].extensions)
	isInherited := s.extends(choice.inherited, after.commit)
	return followerStart{logs: withoutEntry, mayAck: isInherited}
}

// findReceivedPrefix returns the longest prefix of the chosen leader's log, without lost entries, that a follower can
// receive and end the term with one of the allowed logs. sources holds the logs that the follower can have had before.
func (s *historySearch) findReceivedPrefix(choice *termChoice, allowed logSet) (prefix logID, sources logSet) {
	prefix = s.withoutLost(choice.end)
	if s.canReceiveLost(choice, allowed) {
		return prefix, s.all
	}

	// A prefix replaces any log that does not start with it, so the longest one allows the most logs.
	for prefix != emptyLog && !allowed.has(prefix) {
		prefix = s.logs[prefix].parent
	}
	return prefix, s.all.minus(s.logs[prefix].extensions)
}

// newFollowerOption returns the option in which a follower goes from start to the requirement after, and can receive
// the leader's log through received.
func (s *historySearch) newFollowerOption(
	choice *termChoice, start followerStart, after requirement, received logID,
) followerOption {
	before := requirement{logs: start.logs, commit: start.commit}
	committed := choice.committed
	option := followerOption{
		before:        s.widen(before, choice.termRange.before),
		acks:          start.mayAck && s.extends(received, committed),
		stopsAtCommit: after.commit == committed && received == committed,
	}

	// A follower that keeps its old commit index may still need entries beyond the one that the leader commits.
	keepsCommitIndex := before.commit != emptyLog
	if keepsCommitIndex {
		needsCommittedEntry := after.logs.minus(s.logs[committed].extensions).isEmpty()
		option.goesPastCommit = needsCommittedEntry && !after.logs.has(committed)
	}
	return option
}

// canReceiveLost reports whether logs may contain a prefix of the leader's log that includes lost
// entries. The tree does not record the term groups of all lost entries, so an optimistic search
// counts any earlier group.
func (s *historySearch) canReceiveLost(choice *termChoice, logs logSet) bool {
	end := &s.logs[choice.end]
	if !end.isLost {
		return false
	}
	if !s.isOptimistic {
		return logs.has(choice.end)
	}

	withSamePrefix := s.logs[end.parent].lost
	noNewerThanAtElection := s.logs[choice.base].voters
	receivable := withSamePrefix.and(noNewerThanAtElection).with(choice.end)
	return !receivable.and(logs).isEmpty()
}

// assignFollowerOptions chooses what each follower from position k on did in the term. Those followers must supply the
// given numbers of votes and acknowledgments. It returns true to stop the search.
func (s *historySearch) assignFollowerOptions(
	choice *termChoice, followers *followerAssignment, k, votes, acks int, next continuation,
) bool {
	if votes > followers.votesFrom[k] || acks > followers.count-k {
		return false // The remaining followers are too few.
	}
	if k == followers.count {
		return s.finishTerm(choice, followers, next)
	}

	node := followers.nodes[k]
	for _, option := range followers.options[k] {
		if option.before.logs.isEmpty() {
			break // This option is unused.
		}
		followers.chosen[k] = option
		acksLeft := acks
		if option.acks {
			acksLeft--
		}

		// A vote can only narrow the set of logs that the follower may have had before the term. If it does,
		// try to do without that vote first.
		voter := s.asVoter(choice, option.before)
		isVoteFree := voter == option.before
		if !isVoteFree {
			choice.before[node] = option.before
			if stop := s.assignFollowerOptions(choice, followers, k+1, votes, acksLeft, next); stop {
				return true
			}
		}

		// Then try with the vote. If it narrows the logs, it helps only if the later followers have too few free votes.
		isVoteUseful := votes > followers.freeFrom[k+1] && !voter.logs.isEmpty()
		if isVoteFree || isVoteUseful {
			choice.before[node] = voter
			if stop := s.assignFollowerOptions(choice, followers, k+1, votes-1, acksLeft, next); stop {
				return true
			}
		}
	}
	return false
}

// finishTerm continues the search before a term in which every choice has been made, and keeps that term on the path
// meanwhile. It returns true to stop the search.
func (s *historySearch) finishTerm(choice *termChoice, followers *followerAssignment, next continuation) bool {
	mustAnnounceCommit := choice.committed != emptyLog && !s.isOptimistic
	if mustAnnounceCommit && !followers.canAnnounceCommit(s.quorum) {
		return false
	}
	if mayContinue := s.work.spend(1); !mayContinue {
		return true
	}

	s.path = append(s.path, *choice)
	stop := next(&choice.before)
	s.path = s.path[:len(s.path)-1]
	return stop
}
