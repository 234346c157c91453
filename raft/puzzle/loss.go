package puzzle

import (
	"math"
	"slices"

	"raftplay/raft"
)

// This file decides whether a node that lacks a given entry can ever win an election.
//
// It is not enough to look at the next election. A leader that has the entry can overwrite the end
// of a follower's log with entries from an earlier term and then fail. The follower is then less
// up-to-date than before, so it may vote for a node that it would have rejected.
//
// [lossPlanner.mayReachGoal] rules out the loss of most entries directly. For the others, a search finds
// the moves that lead to the loss. The same search decides whether a node that has an entry can win.

const (
	// maxNewEntries limits the entries that future leaders append in a plan. A new entry only
	// serves to keep its leader electable, and a plan alternates between two leaders.
	maxNewEntries = 2
	// maxLossStates limits the states that one search visits.
	maxLossStates = 50_000
)

// A lossMove is something that a leader does on the way to the loss of an entry.
type lossMove struct {
	leader raft.NodeID
	// follower receives the leader's first entry that conflicts with its log, and no later entry.
	// If follower is raft.None, the leader appends a new entry instead.
	follower raft.NodeID
	// isIncumbent is true if leader is the puzzle's leader and acts without a new election.
	isIncumbent bool
}

// A lossPlan is a sequence of moves after which winner can win an election without an entry.
type lossPlan struct {
	moves  []lossMove
	winner raft.NodeID
}

// overwrittenNodes returns the followers whose logs the plan's moves overwrite.
func (p lossPlan) overwrittenNodes() (nodes raft.NodeSet) {
	for _, m := range p.moves {
		if m.follower != raft.None {
			nodes = nodes.With(m.follower)
		}
	}
	return nodes
}

// lossState is the state of the cluster after some moves. Its logs are immutable.
type lossState struct {
	logs         [][]raft.Term
	hasIncumbent bool // hasIncumbent is true if the puzzle's leader can still act.
	newEntries   int
}

// lossPlanner finds the plans for one puzzle.
type lossPlanner struct {
	puzzle     Puzzle
	start      lossState
	leaderTerm raft.Term    // leaderTerm is the term of the puzzle's leader.
	followers  raft.NodeSet // followers holds the nodes that accept requests from leaderTerm.
	freshTerm  raft.Term    // freshTerm is higher than every term in the puzzle.
	// isWellFormed is true if the terms in each log are in order and the logs satisfy Log Matching.
	// Otherwise replication has no predictable effect, so only the next election is considered.
	isWellFormed bool
	// wantsHolder reverses the goal, so that a plan ends with a winner that has the entry.
	wantsHolder bool
	// isExhausted is true once a search has reached its limit. Later searches give up at once,
	// which bounds the total work.
	isExhausted bool
	yield       func()
}

// newLossPlanner returns a planner that starts from the state of p. Its searches call yield unless it is nil.
func newLossPlanner(p Puzzle, yield func()) *lossPlanner {
	l := &lossPlanner{puzzle: p, start: lossState{logs: p.Logs}, isWellFormed: p.hasWellFormedLogs(), yield: yield}
	terms := p.assumedTerms()
	l.freshTerm = max(slices.Max(terms), p.highestTerm()) + 1
	if !p.isLeading(p.Leader) {
		return l
	}

	// The puzzle's leader can act without an election only if its log fits its term.
	leaderLog := p.Logs[p.Leader-1]
	l.leaderTerm = terms[p.Leader-1]
	l.start.hasIncumbent = tipOf(leaderLog).term <= l.leaderTerm && p.hasAllEntriesOf(leaderLog, l.leaderTerm)

	// A node in a later term rejects that leader's requests.
	for i, term := range terms {
		if max(term, tipOf(p.Logs[i]).term) <= l.leaderTerm {
			l.followers = l.followers.With(raft.NodeID(i + 1))
		}
	}
	return l
}

// hasWellFormedLogs reports whether the logs have no gaps, have their terms in order and satisfy Log
// Matching.
func (p Puzzle) hasWellFormedLogs() bool {
	for i, log := range p.Logs {
		hasGap := slices.Contains(log, 0)
		if hasGap || !slices.IsSorted(log) {
			return false
		}
		for _, other := range p.Logs[:i] {
			if findMatchAfterFork(log, other) != 0 {
				return false
			}
		}
	}
	return true
}

// findMatchAfterFork returns the first log index at which a and b have the same term although they differ at an earlier
// index, which violates Log Matching. It returns 0 if there is none.
func findMatchAfterFork(a, b []raft.Term) int {
	for k := sharedLength(a, b); k < min(len(a), len(b)); k++ {
		if a[k] == b[k] {
			return k + 1
		}
	}
	return 0
}

// plan reports whether the last entry of prefix can be lost, and returns a plan if it can.
func (l *lossPlanner) plan(prefix []raft.Term) (lossPlan, Verdict) {
	if winner := l.findWinner(l.start, prefix); winner != raft.None {
		return lossPlan{winner: winner}, Yes
	}
	if !l.isWellFormed || !l.mayReachGoal(l.start, prefix) {
		return lossPlan{}, No
	}
	return l.search(prefix)
}

// A lossPath is a state together with the moves that lead to it.
type lossPath struct {
	state lossState
	moves []lossMove
}

// A lossLevel is one breadth-first search within [lossPlanner.search].
type lossLevel struct {
	heuristic int // heuristic is the lowest value among the states with which the level started.
	queue     []lossPath
}

// search looks for moves that reach the goal for prefix. The verdict is [Unknown] if it visits too many states.
//
// The search is enforced hill climbing with backtracking. It proceeds breadth-first until it finds
// states whose logs are less up-to-date than those at the start of the current level, and
// continues from those states on a new level. It returns to the previous level if that fails.
func (l *lossPlanner) search(prefix []raft.Term) (lossPlan, Verdict) {
	firstLevel := &lossLevel{heuristic: l.start.heuristic(), queue: []lossPath{{state: l.start}}}
	levels := []*lossLevel{firstLevel}
	visited := map[string]bool{l.start.key(): true}
	for len(levels) > 0 {
		top := levels[len(levels)-1]
		if len(top.queue) == 0 {
			levels = levels[:len(levels)-1]
			continue
		}

		if l.isExhausted || len(visited) > maxLossStates {
			l.isExhausted = true // Later searches give up at once, which bounds the total work.
			return lossPlan{}, Unknown
		}
		if l.yield != nil {
			l.yield()
		}

		lower, solution := l.expandNext(top, prefix, visited)
		if solution != nil {
			return l.shorten(solution, prefix), Yes
		}
		levels = append(levels, lower)
	}
	return lossPlan{}, No
}

// expandNext takes the next path from level and tries every move after it. If a move reaches the goal for prefix, it
// returns the moves of that solution. Otherwise it returns a new level with the successors that improve on level, best
// first, and queues the other promising successors on level itself.
func (l *lossPlanner) expandNext(
	level *lossLevel, prefix []raft.Term, visited map[string]bool,
) (lower *lossLevel, solution []lossMove) {
	current := level.queue[0]
	level.queue = level.queue[1:]

	lower = &lossLevel{heuristic: level.heuristic}
	for _, m := range l.candidateMoves(current.state) {
		next, ok := l.apply(current.state, m)
		if !ok {
			continue
		}
		key := next.key()
		if visited[key] {
			continue
		}
		visited[key] = true

		// The successors share current.moves, so the append must copy it.
		path := lossPath{state: next, moves: append(slices.Clip(current.moves), m)}
		if l.findWinner(next, prefix) != raft.None {
			return nil, path.moves
		}
		if !l.mayReachGoal(next, prefix) {
			continue
		}

		// A lower heuristic is better, because it means that the logs are less up-to-date.
		if heuristic := next.heuristic(); heuristic < level.heuristic {
			lower.heuristic = min(lower.heuristic, heuristic)
			lower.queue = append(lower.queue, path)
		} else {
			level.queue = append(level.queue, path)
		}
	}

	slices.SortStableFunc(lower.queue, func(a, b lossPath) int { return a.state.heuristic() - b.state.heuristic() })
	return lower, nil
}

// mayReachGoal returns false only if no future leader meets the goal for prefix.
//
// It computes lowerBound, which is the least up-to-date log with which a node could ever win.
// Initially, that is the log that is at least as up-to-date as a majority. Leaders can lower the
// bound by overwriting entries, but only from the index at which the logs diverge, so the new bound
// is the least up-to-date entry that directly follows the common prefix of the possible leaders'
// logs. Lowering the bound can make more nodes electable, so mayReachGoal repeats the computation until
// lowerBound stops changing.
func (l *lossPlanner) mayReachGoal(s lossState, prefix []raft.Term) bool {
	tips := s.tips()
	slices.SortFunc(tips, logTip.compare)
	lowerBound := tips[l.puzzle.votesNeeded()-1]

	// The puzzle's leader can make its log more up-to-date without an election, by appending an entry.
	logs := s.logs
	if raised, ok := l.apply(s, lossMove{leader: l.puzzle.Leader, isIncumbent: true}); ok {
		logs = raised.logs
	}

	for {
		var electable [][]raft.Term
		for _, log := range logs {
			if tipOf(log).compare(lowerBound) < 0 {
				continue
			}
			if l.meetsGoal(log, prefix) {
				return true
			}
			electable = append(electable, log)
		}

		lowered := lowestTipAfterFork(electable, lowerBound)
		if lowered == lowerBound {
			return false
		}
		lowerBound = lowered
	}
}

// lowestTipAfterFork cuts each of the logs one entry after their common prefix, and returns the least up-to-date of the
// resulting tips and bound.
func lowestTipAfterFork(logs [][]raft.Term, bound logTip) logTip {
	common := math.MaxInt
	for _, log := range logs {
		common = min(common, sharedLength(log, logs[0]))
	}

	for _, log := range logs {
		tip := tipOf(log[:min(common+1, len(log))])
		if tip.compare(bound) < 0 {
			bound = tip
		}
	}
	return bound
}

// meetsGoal reports whether a winner with the given log ends a plan for prefix.
func (l *lossPlanner) meetsGoal(log, prefix []raft.Term) bool {
	return startsWith(log, prefix) == l.wantsHolder
}

// canWin reports whether the node id can win an election in s once all nodes are running.
func (l *lossPlanner) canWin(s lossState, id raft.NodeID) bool {
	return supporters(s.logs, id).Len() >= l.puzzle.votesNeeded()
}

// findWinner returns a node that can win in s and meets the goal for prefix, or raft.None. It prefers a node
// that needs no restarts.
func (l *lossPlanner) findWinner(s lossState, prefix []raft.Term) (winner raft.NodeID) {
	for i, log := range s.logs {
		id := raft.NodeID(i + 1)
		if !l.meetsGoal(log, prefix) || !l.canWin(s, id) {
			continue
		}

		withoutRestarts := Puzzle{Logs: s.logs, Crashed: l.puzzle.Crashed}
		if withoutRestarts.votersFor(id).Len() >= l.puzzle.votesNeeded() {
			return id
		}
		if winner == raft.None {
			winner = id
		}
	}
	return winner
}

// candidateMoves returns a list that includes every move that is possible in s.
func (l *lossPlanner) candidateMoves(s lossState) (moves []lossMove) {
	last := raft.NodeID(len(s.logs))

	// The follower raft.None stands for the move in which the leader appends an entry.
	for follower := raft.None; follower <= last; follower++ {
		moves = append(moves, lossMove{leader: l.puzzle.Leader, follower: follower, isIncumbent: true})
		for leader := raft.NodeID(1); leader <= last; leader++ {
			moves = append(moves, lossMove{leader: leader, follower: follower})
		}
	}
	return moves
}

// apply returns the state after m. It reports false if m is impossible or has no use.
func (l *lossPlanner) apply(s lossState, m lossMove) (lossState, bool) {
	if m.isIncumbent && !s.hasIncumbent {
		return s, false
	}
	if !m.isIncumbent && !l.canWin(s, m.leader) {
		return s, false
	}

	if m.follower == raft.None {
		return l.applyAppend(s, m)
	}
	return l.applyOverwrite(s, m)
}

// applyAppend returns the state after the leader of m appends an entry. It reports false if the puzzle's leader already
// has an entry of its term, or if future leaders have used up their entries.
func (l *lossPlanner) applyAppend(s lossState, m lossMove) (lossState, bool) {
	log := slices.Clip(s.logs[m.leader-1]) // States share their logs, so an append must copy.
	if m.isIncumbent {
		if tipOf(log).term >= l.leaderTerm {
			return s, false
		}
		return s.afterMove(m, m.leader, append(log, l.leaderTerm)), true
	}

	if s.newEntries >= maxNewEntries {
		return s, false
	}
	unusedTerm := l.freshTerm + raft.Term(s.newEntries)
	s.newEntries++
	return s.afterMove(m, m.leader, append(log, unusedTerm)), true
}

// applyOverwrite returns the state after the follower of m receives the leader's first entry that conflicts with its
// log. It reports false if there is no such entry, or if the follower rejects the leader.
func (l *lossPlanner) applyOverwrite(s lossState, m lossMove) (lossState, bool) {
	leaderLog := s.logs[m.leader-1]
	followerLog := s.logs[m.follower-1]
	shared := sharedLength(leaderLog, followerLog)
	if shared == len(leaderLog) || shared == len(followerLog) {
		return s, false // The logs do not conflict, so the follower would delete nothing.
	}
	if m.isIncumbent && !l.followers.Has(m.follower) {
		return s, false // The follower is in a later term.
	}
	return s.afterMove(m, m.follower, leaderLog[:shared+1]), true
}

// afterMove returns a copy of s in which the move m has given the node id a new log.
func (s lossState) afterMove(m lossMove, id raft.NodeID, log []raft.Term) lossState {
	s.hasIncumbent = m.isIncumbent // Any other leader's election deposes the puzzle's leader.
	s.logs = slices.Clone(s.logs)
	s.logs[id-1] = log
	return s
}

// shorten returns a plan without the moves that the loss of prefix does not need.
func (l *lossPlanner) shorten(moves []lossMove, prefix []raft.Term) lossPlan {
	i := len(moves) - 1
	for i >= 0 {
		fewer := slices.Concat(moves[:i], moves[i+1:])
		if l.findWinnerAfter(fewer, prefix) == raft.None {
			i--
			continue
		}

		// Removing a move can make others unnecessary, so start again from the end.
		moves = fewer
		i = len(moves) - 1
	}
	return lossPlan{moves: moves, winner: l.findWinnerAfter(moves, prefix)}
}

// findWinnerAfter is like findWinner for the state after moves. It returns raft.None if a move is impossible.
func (l *lossPlanner) findWinnerAfter(moves []lossMove, prefix []raft.Term) raft.NodeID {
	state := l.start
	for _, m := range moves {
		next, ok := l.apply(state, m)
		if !ok {
			return raft.None
		}
		state = next
	}
	return l.findWinner(state, prefix)
}

// tips returns the last entry of each log.
func (s lossState) tips() []logTip {
	tips := make([]logTip, len(s.logs))
	for i, log := range s.logs {
		tips[i] = tipOf(log)
	}
	return tips
}

// heuristic measures how up-to-date all the logs are together. The search minimizes it, because a
// node with a less up-to-date log votes for more candidates.
func (s lossState) heuristic() (sum int) {
	for _, log := range s.logs {
		sum += int(tipOf(log).term)*2*MaxEntries + len(log)
	}
	return sum
}

// key identifies s within one search. By Log Matching, the last entry identifies a log. Nodes are
// interchangeable once the puzzle's leader can no longer act.
func (s lossState) key() string {
	tips := s.tips()
	key := []byte{byte(s.newEntries)}
	if s.hasIncumbent {
		key = append(key, 0) // The extra byte sets these keys apart by their length.
	} else {
		slices.SortFunc(tips, logTip.compare)
	}

	for _, tip := range tips {
		key = append(key, byte(tip.term), byte(tip.index))
	}
	return string(key)
}
