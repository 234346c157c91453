package puzzle

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/tests/testenv"
)

var answerPuzzles = flag.Int("answer-puzzles", 200, "the number of random puzzles in each test of the answers")

// forRandomPuzzles calls test with reproducible puzzles whose logs are well formed but need not be
// able to occur. Most puzzles have the same safe entries after any number of elections, so every
// other puzzle is chosen to be one in which later elections may matter.
func forRandomPuzzles(t *testing.T, minNodes, maxNodes, maxTerm int, test func(p Puzzle) error) {
	t.Helper()
	for seed := range testenv.SampleSize(*answerPuzzles) {
		rng := rand.New(rand.NewPCG(uint64(seed), 1))
		nodes := minNodes + rng.IntN(maxNodes-minNodes+1)
		p := randomTreePuzzle(rng, nodes, maxTerm)
		for try := 0; seed%2 == 1 && try < 100 && !dependsOnLaterElections(p); try++ {
			p = randomTreePuzzle(rng, nodes, maxTerm)
		}
		if err := test(p); err != nil {
			t.Fatalf("puzzle %v: %v\nreplay: go test ./raft/puzzle -run %s -answer-puzzles %d", p, err, t.Name(), seed+1)
		}
	}
}

func randomTreePuzzle(rng *rand.Rand, nodes, maxTerm int) Puzzle {
	logs := [][]raft.Term{nil}
	for term := range raft.Term(maxTerm) {
		log := logs[rng.IntN(len(logs))]
		for n := 1 + rng.IntN(4)/3; n > 0; n-- {
			log = append(slices.Clip(log), term+1)
			logs = append(logs, log)
		}
	}
	var p Puzzle
	for id := range raft.NodeID(nodes) {
		p.Logs = append(p.Logs, logs[rng.IntN(len(logs))])
		if rng.IntN(8) == 0 {
			p.Crashed = p.Crashed.With(id + 1)
		}
	}
	if rng.IntN(3) == 0 {
		p.Leader = raft.NodeID(1 + rng.IntN(nodes))
		p.Terms = make([]raft.Term, nodes)
		for i, log := range p.Logs {
			p.Terms[i] = max(1, tipOf(log).term+raft.Term(rng.IntN(3)))
		}
	}
	return p
}

func dependsOnLaterElections(p Puzzle) bool {
	l := newLossPlanner(p, nil)
	for _, log := range p.Logs {
		for n := range log {
			if l.findWinner(l.start, log[:n+1]) == raft.None && l.mayReachGoal(l.start, log[:n+1]) {
				return true
			}
		}
	}
	return false
}

// bruteForceSafe returns the length of each node's safe prefix, and of its longest prefix that a future leader can have. It visits every state in which
// leaders send any prefix of their logs to any follower and append up to three entries in total.
// A log is a string with one byte per term.
func bruteForceSafe(p Puzzle) (safe, kept []int) {
	type state struct {
		logs      [MaxNodes]string
		incumbent bool
		appended  byte
	}
	n, terms := len(p.Logs), p.assumedTerms()
	start := state{incumbent: newLossPlanner(p, nil).start.hasIncumbent}
	safe, kept = make([]int, n), make([]int, n)
	lengths := make([]int, n)
	for i, log := range p.Logs {
		for _, term := range log {
			start.logs[i] += string(rune(term))
		}
		safe[i], lengths[i] = len(log), len(log)
	}
	rank := func(log string) int { return int(("\x00" + log)[len(log)])*100 + len(log) }
	seen, queue := map[state]bool{start: true}, []state{start}
	visit := func(s state, node int, log string) {
		if s.logs[node] = log; !s.incumbent {
			slices.Sort(s.logs[:n])
		}
		if !seen[s] {
			seen[s], queue = true, append(queue, s)
		}
	}
	replicate := func(s state, leader, follower int) {
		for k := range len(s.logs[leader]) {
			if sent, log := s.logs[leader][:k+1], s.logs[follower]; len(log) <= k || log[:k+1] != sent {
				visit(s, follower, sent)
			}
		}
	}
	for ; len(queue) > 0 && (slices.Max(safe) > 0 || !slices.Equal(kept, lengths)); queue = queue[1:] {
		s := queue[0]
		if leader := int(p.Leader) - 1; s.incumbent {
			if len(s.logs[leader]) < len(start.logs[leader])+2 {
				visit(s, leader, s.logs[leader]+string(rune(terms[leader])))
			}
			for follower := range n {
				if terms[follower] <= terms[leader] {
					replicate(s, leader, follower)
				}
			}
		}
		s.incumbent = false
		for leader, log := range s.logs[:n] {
			votes := 0
			for _, other := range s.logs[:n] {
				if rank(other) <= rank(log) {
					votes++
				}
			}
			if 2*votes <= n {
				continue
			}
			for i := range n {
				for safe[i] > len(log) || log[:safe[i]] != start.logs[i][:safe[i]] {
					safe[i]--
				}
				for kept[i] < lengths[i] && strings.HasPrefix(log, start.logs[i][:kept[i]+1]) {
					kept[i]++
				}
				replicate(s, leader, i)
			}
			if next := s; s.appended < 3 {
				next.appended++
				visit(next, leader, log+string(rune(MaxTerm+next.appended)))
			}
		}
	}
	return safe, kept
}

func TestSafetyAndDiscardAgreeWithBruteForce(t *testing.T) {
	large := 0
	forRandomPuzzles(t, 2, 5, 6, func(p Puzzle) error {
		if len(p.Logs) == 5 { // Brute force is slow for five nodes, so check only a tenth of them.
			if large++; large%10 != 0 {
				return nil
			}
		}
		safe, kept := bruteForceSafe(p)
		s := solveSafety(p, nil)
		if !slices.Equal(s.Safe, safe) {
			return fmt.Errorf("the safe prefixes are %v, but brute force finds %v", s.Safe, safe)
		}
		checkClaims(t, p, s.Reason)
		for _, r := range solveDiscard(p, nil).Ranges {
			checkClaims(t, p, r.Reason)
			if n := kept[r.Node-1]; !(r.Verdict == No && r.Last == n || r.Verdict == Yes && r.First == n+1) {
				return fmt.Errorf("got %+v, but brute force finds that %d entries can survive", r, n)
			}
		}
		return nil
	})
}

func TestLossSearchDecidesLargePuzzles(t *testing.T) {
	forRandomPuzzles(t, 5, MaxNodes, 14, func(p Puzzle) error {
		l := newLossPlanner(p, nil)
		for i, log := range p.Logs {
			for n := range log {
				if _, verdict := l.plan(log[:n+1]); verdict == Unknown {
					return fmt.Errorf("entry %d of node %d is undecided", n+1, i+1)
				}
			}
		}
		if a := solveDiscard(p, nil); slices.ContainsFunc(a.Ranges, func(r EntryRange) bool { return r.Verdict == Unknown }) {
			return fmt.Errorf("some entries are undecided: %+v", a)
		}
		return nil
	})
}

func TestEntriesThatCanBeCommittedAreSafe(t *testing.T) {
	forRandomPuzzles(t, 2, 5, 5, func(p Puzzle) error {
		for _, terms := range [][]raft.Term{p.Terms, nil} {
			p.Terms = terms
			for i, safe := range solveSafety(p, nil).Safe {
				committed := p
				committed.Commits = make([]raft.Index, len(p.Logs))
				committed.Commits[i] = raft.Index(safe + 1)
				if CanOccur(committed, nil).Verdict == Yes {
					return fmt.Errorf("%v can occur, but the committed entry is not safe", committed)
				}
			}
		}
		return nil
	})
}
