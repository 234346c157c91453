package puzzle

import (
	"cmp"
	"fmt"
	"slices"

	"raftplay/raft"
)

// These constants limit the arguments of [Generate].
const (
	MinGeneratedNodes = 3  // MinGeneratedNodes is the smallest cluster in which logs can conflict.
	MaxGenerated      = 30 // MaxGenerated is the maximum number of puzzles in a set.
)

// maxGeneratedEntries keeps a generated log short enough to work through by hand.
const maxGeneratedEntries = 8

// A historyFlaw is a violation of Raft's rules that occurs once in a generated history.
type historyFlaw int

const (
	noFlaw         historyFlaw = iota
	staleWinner                // A node wins an election without the votes of a majority.
	sharedTerm                 // Two nodes lead the same term.
	uncheckedEntry             // A follower appends an entry without the consistency check.
)

// Generate returns count random puzzles for an exam, each with the given number of nodes. The same
// seed gives the same puzzles, and a smaller count gives a prefix of them. It calls yield, which may
// be nil, at short intervals. It returns an error if nodes or count is out of range.
//
// Every puzzle has conflicting logs on which a common misconception gives a wrong answer, and
// [CanOccur] never returns [Unknown] for it. All nodes are in the term of the latest entry. Two of
// every five puzzles cannot occur. The terms in their logs never decrease, so the reader has to
// compare logs to find the contradiction.
func Generate(seed uint64, nodes, count int, yield func()) ([]Puzzle, error) {
	if nodes < MinGeneratedNodes || nodes > MaxNodes {
		return nil, fmt.Errorf("a random puzzle needs %d to %d nodes, not %d", MinGeneratedNodes, MaxNodes, nodes)
	}
	if count < 1 || count > MaxGenerated {
		return nil, fmt.Errorf("a set of random puzzles needs 1 to %d puzzles, not %d", MaxGenerated, count)
	}

	g := generator{state: seed, nodes: nodes}
	var puzzles []Puzzle
	var flaws []historyFlaw
	for len(puzzles) < count {
		// The flaws are drawn without replacement from groups of five, which fixes the share of impossible puzzles.
		if len(flaws) == 0 {
			rareFlaws := []historyFlaw{sharedTerm, uncheckedEntry}
			rareFlaw := rareFlaws[g.intN(len(rareFlaws))]
			flaws = []historyFlaw{noFlaw, noFlaw, noFlaw, staleWinner, rareFlaw}
		}
		i := g.intN(len(flaws))
		puzzles = append(puzzles, g.findPuzzle(flaws[i], puzzles, yield))
		flaws = slices.Delete(flaws, i, i+1)
	}
	return puzzles, nil
}

// A generator plays random histories of elections and partial replication.
type generator struct {
	state uint64
	nodes int
}

// intN returns a number from 0 to n-1. It uses SplitMix64 (Steele, Lea and Flood, 2014).
func (g *generator) intN(n int) int {
	g.state += 0x9e3779b97f4a7c15
	z := (g.state ^ g.state>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return int((z ^ z>>31) % uint64(n))
}

// findPuzzle plays histories with the given flaw until one ends in an instructive puzzle that is not
// in taken. A flaw may leave no evidence in the logs, so the solver has to confirm it. It must do so
// without a search, because the answer key needs a short argument that a student could have given.
func (g *generator) findPuzzle(flaw historyFlaw, taken []Puzzle, yield func()) Puzzle {
	for {
		if yield != nil {
			yield()
		}

		p := Puzzle{Logs: g.playHistory(flaw)}
		isTaken := func(other Puzzle) bool { return slices.EqualFunc(other.Logs, p.Logs, slices.Equal) }
		if !isInstructive(p.Logs) || slices.ContainsFunc(taken, isTaken) {
			continue
		}

		// The puzzle must state the current terms. Otherwise, almost any logs could be the work of a
		// leader in a later term.
		latestTerm := slices.Max(slices.Concat(p.Logs...))
		p.Terms = slices.Repeat([]raft.Term{latestTerm}, g.nodes)

		if flaw == noFlaw && CanOccur(p, yield).Verdict == Yes {
			return p
		}
		if flaw != noFlaw && checkNecessaryConditions(p) != nil {
			return p
		}
	}
}

// playHistory returns the logs after a few leaders have each appended entries and replicated some of
// them. It returns nil if the history never reaches a state in which its flaw can be injected.
func (g *generator) playHistory(flaw historyFlaw) [][]raft.Term {
	const (
		minLeaders, maxLeaders = 3, 5
		maxAppended            = 3 // entries per leader
		splitVoteOdds          = 5 // One in this many elections follows a term that ended in a split vote.
	)
	logs := make([][]raft.Term, g.nodes)
	leaders := g.between(minLeaders, maxLeaders)
	flawedRound := g.between(1, leaders-1) // Round 0 starts with empty logs, so it cannot have a flaw.

	var term raft.Term
	for round := range leaders {
		roundFlaw := noFlaw
		if round == flawedRound {
			roundFlaw = flaw
		}

		if roundFlaw != sharedTerm {
			term++
			followsSplitVote := g.between(1, splitVoteOdds) == splitVoteOdds
			if followsSplitVote {
				term++
			}
		}

		leader, found := g.pickLeader(logs, roundFlaw)
		if !found {
			return nil
		}
		for range g.between(1, maxAppended) {
			logs[leader] = append(logs[leader], term)
		}
		g.replicate(logs, leader, round, roundFlaw)
	}
	return logs
}

// between returns a number from low to high, inclusive.
func (g *generator) between(low, high int) int { return low + g.intN(high-low+1) }

// pickLeader returns the index of a random node that can win an election or, with the flaw staleWinner, of one that
// cannot. It reports false if there is no such node.
func (g *generator) pickLeader(logs [][]raft.Term, flaw historyFlaw) (leader int, found bool) {
	wantsMajority := flaw != staleWinner
	var candidates []int
	for i := range logs {
		if hasMajorityByLog(logs, i) == wantsMajority {
			candidates = append(candidates, i)
		}
	}

	if candidates == nil {
		return 0, false
	}
	return candidates[g.intN(len(candidates))], true
}

// replicate sends prefixes of logs[leader] to random nodes, and updates their logs. round counts the earlier leaders,
// and flaw is the flaw of this round.
func (g *generator) replicate(logs [][]raft.Term, leader, round int, flaw historyFlaw) {
	const (
		fullReach   = 4 // The leader reaches a node with the probability reach/fullReach.
		maxWithheld = 2 // the number of entries at the end of the leader's log that a node may miss
	)
	reach := g.between(1, fullReach-1)
	if flaw == staleWinner {
		// Overwrite few logs, because the logs of the nodes that should have rejected the leader reveal the flaw.
		reach = 1
	} else if round == 0 {
		reach = fullReach // The first leader reaches every node, so no log stays empty.
	}

	for i := range logs {
		isReached := g.intN(fullReach) < reach
		if !isReached {
			continue
		}
		withheld := g.between(0, maxWithheld)
		sentLength := max(1, len(logs[leader])-withheld)
		skipsCheck := flaw == uncheckedEntry
		logs[i] = receiveEntries(logs[i], logs[leader][:sentLength], skipsCheck)
	}
}

// receiveEntries returns a follower's log after the leader has replicated the prefix sent to it. If
// skipsCheck is true, the follower appends without the consistency check (§5.3), provided that the
// terms in its log do not decrease.
func receiveEntries(log, sent []raft.Term, skipsCheck bool) []raft.Term {
	n := len(log)
	hasLastSent := n >= len(sent) && log[len(sent)-1] == sent[len(sent)-1]
	if hasLastSent {
		return log
	}

	canExtend := n > 0 && n < len(sent)
	if skipsCheck && canExtend && log[n-1] <= sent[n] {
		return append(log, sent[n:]...)
	}
	return slices.Clone(sent)
}

// hasMajorityByLog reports whether logs[candidate] is at least as up-to-date as a majority of logs.
func hasMajorityByLog(logs [][]raft.Term, candidate int) bool {
	return supporters(logs, raft.NodeID(candidate+1)).Len() > len(logs)/2
}

// isInstructive reports whether logs make a good exam question. They must be short and varied, and two
// of them must conflict. At least two different logs must be able to win, and a node that cannot win
// must have a longer log than one that can.
func isInstructive(logs [][]raft.Term) bool {
	const (
		minDistinctLogs = 4 // A smaller cluster needs a different log on every node.
		minWinners      = 2
	)
	isUnsuitable := func(log []raft.Term) bool {
		return len(log) == 0 || len(log) > maxGeneratedEntries || !slices.IsSorted(log)
	}
	if slices.ContainsFunc(logs, isUnsuitable) || !hasConflictingPair(logs) {
		return false
	}

	winners, losers := splitByElectability(logs)
	isVaried := len(winners)+len(losers) >= min(len(logs), minDistinctLogs)
	if !isVaried || len(winners) < minWinners || len(losers) == 0 {
		return false
	}

	byLength := func(a, b []raft.Term) int { return cmp.Compare(len(a), len(b)) }
	longestLoser := slices.MaxFunc(losers, byLength)
	shortestWinner := slices.MinFunc(winners, byLength)
	return len(longestLoser) > len(shortestWinner)
}

// hasConflictingPair reports whether any two of the logs conflict.
func hasConflictingPair(logs [][]raft.Term) bool {
	for i, log := range logs {
		for _, other := range logs[:i] {
			if conflicts(log, other) {
				return true
			}
		}
	}
	return false
}

// splitByElectability returns the distinct logs with which a node can win an election, and those with which it cannot.
func splitByElectability(logs [][]raft.Term) (winners, losers [][]raft.Term) {
	for i, log := range logs {
		isRepeat := slices.ContainsFunc(logs[:i], func(other []raft.Term) bool { return slices.Equal(log, other) })
		if isRepeat {
			continue
		}
		if hasMajorityByLog(logs, i) {
			winners = append(winners, log)
		} else {
			losers = append(losers, log)
		}
	}
	return winners, losers
}
