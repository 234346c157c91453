package puzzle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/tests/testenv"
)

// This file compares CanOccur with a forward breadth-first search that shares no code with it. That
// search uses actual logs, takes one step at a time and prunes nothing but permutations of the nodes.

// modelNode is a node in the exhaustive search. Its log has one byte for the term of each entry.
type modelNode struct {
	log          string
	term, commit uint8
	leads        bool
}

type modelState [5]modelNode

// model bounds the exhaustive search.
type model struct {
	nodes, terms, entries int
	// withSettings makes the search track terms, commit indexes and leaders, which otherwise stay zero.
	withSettings bool
}

func (m model) sorted(s modelState) modelState {
	slices.SortFunc(s[:m.nodes], func(a, b modelNode) int {
		if c := cmp.Or(cmp.Compare(a.log, b.log), cmp.Compare(a.term, b.term), cmp.Compare(a.commit, b.commit)); c != 0 || a.leads == b.leads {
			return c
		} else if a.leads {
			return 1
		}
		return -1
	})
	return s
}

// reach returns every state that the cluster can reach by the end of the last term.
func (m model) reach() map[modelState]bool {
	reached := map[modelState]bool{{}: true}
	for term := uint8(1); int(term) <= m.terms; term++ {
		seen := map[modelState]bool{}
		var queue []modelState
		add := func(s modelState) {
			if s = m.sorted(s); !seen[s] {
				seen[s] = true
				queue = append(queue, s)
			}
		}
		for s := range reached {
			m.elect(s, term, add)
		}
		for k := 0; k < len(queue); k++ {
			m.step(queue[k], term, add)
		}
		for _, s := range queue {
			if !m.withSettings {
				for i := range s {
					s[i] = modelNode{log: s[i].log}
				}
			}
			reached[m.sorted(s)] = true
		}
	}
	return reached
}

// elect adds the states after each possible election in term, and after a timeout without one.
func (m model) elect(s modelState, term uint8, add func(modelState)) {
	add(s)
	position := func(n modelNode) int { return int(("\x00" + n.log)[len(n.log)])*100 + len(n.log) }
	for leader := range m.nodes {
		for voters := range 1 << m.nodes {
			next, votes := s, 0
			for i := range m.nodes {
				if voters>>i&1 == 1 && position(s[i]) <= position(s[leader]) {
					if votes++; m.withSettings {
						next[i].term, next[i].leads = term, false
					}
				}
			}
			if next[leader].term, next[leader].leads = term, true; voters>>leader&1 == 1 && 2*votes > m.nodes {
				add(next)
			}
		}
	}
}

// step adds the successors of s within term.
func (m model) step(s modelState, term uint8, add func(modelState)) {
	for i := range m.nodes {
		if m.withSettings {
			timedOut, restarted := s, s
			if s[i].term < term {
				timedOut[i].term, timedOut[i].leads = term, false
			}
			restarted[i].commit, restarted[i].leads = 0, false
			add(timedOut)
			add(restarted)
		}
		leader := s[i]
		if !leader.leads || leader.term != term {
			continue
		}
		if len(leader.log) < m.entries {
			next := s
			if next[i].log += string(rune(term)); m.withSettings && m.nodes == 1 {
				next[i].commit = uint8(len(next[i].log))
			}
			add(next)
		}
		for n := 1; n <= len(leader.log); n++ {
			prefix, holders := leader.log[:n], 0
			for j := range m.nodes {
				next := s
				if len(s[j].log) >= n && s[j].log[:n] == prefix {
					holders++
				} else {
					next[j].log = prefix
				}
				if j != i && m.withSettings {
					next[j].term, next[j].leads, next[j].commit = term, false, max(s[j].commit, min(leader.commit, uint8(n)))
				}
				add(next)
			}
			if m.withSettings && prefix[n-1] == term && 2*holders > m.nodes && uint8(n) > leader.commit {
				next := s
				next[i].commit = uint8(n)
				add(next)
			}
		}
	}
}

func (m model) puzzle(s modelState) Puzzle {
	var p Puzzle
	for i, n := range s[:m.nodes] {
		var log []raft.Term
		for _, term := range n.log {
			log = append(log, raft.Term(term))
		}
		p.Logs = append(p.Logs, log)
		if m.withSettings {
			p.Terms, p.Commits = append(p.Terms, raft.Term(n.term)), append(p.Commits, raft.Index(n.commit))
		}
		if n.leads {
			p.Leader = raft.NodeID(i + 1)
		}
	}
	return p
}

// listLogs returns all logs up to the given size, including those with decreasing terms.
func listLogs(terms, entries int) []string {
	logs := []string{""}
	for k := 0; k < len(logs); k++ {
		for term := 1; term <= terms && len(logs[k]) < entries; term++ {
			logs = append(logs, logs[k]+string(rune(term)))
		}
	}
	return logs
}

// forEachState calls visit for each way to choose the nodes, in every order if ordered is true and in
// one order otherwise.
func (m model) forEachState(choices []modelNode, ordered bool, visit func(modelState)) {
	var s modelState
	var fill func(i, from int)
	fill = func(i, from int) {
		if i == m.nodes {
			visit(s)
			return
		}
		if ordered {
			from = 0
		}
		for k := from; k < len(choices); k++ {
			s[i] = choices[k]
			fill(i+1, k)
		}
	}
	fill(0, 0)
}

func TestCanOccurAgreesWithExhaustiveSearchOnLogs(t *testing.T) {
	// The search gets extra terms, and in most cases an extra entry, for what leaves no trace in the logs.
	for _, c := range []struct {
		terms, entries int
		model          model
		isLong         bool
	}{
		{3, 3, model{nodes: 1, terms: 4, entries: 4}, false},
		{3, 3, model{nodes: 2, terms: 5, entries: 4}, false},
		{3, 3, model{nodes: 3, terms: 5, entries: 4}, false},
		{3, 2, model{nodes: 4, terms: 5, entries: 2}, false},
		{3, 2, model{nodes: 5, terms: 5, entries: 2}, false},
		{4, 3, model{nodes: 3, terms: 7, entries: 4}, true},
		{4, 3, model{nodes: 4, terms: 6, entries: 3}, true},
		{4, 2, model{nodes: 5, terms: 7, entries: 2}, true},
	} {
		if c.isLong && !*longOccurrence {
			continue
		}
		m := c.model
		if m.nodes > 2 && testenv.IsSample() {
			continue
		}
		t.Run(fmt.Sprintf("%d nodes, %d terms, %d entries", m.nodes, c.terms, c.entries), func(t *testing.T) {
			reached := m.reach()
			var choices []modelNode
			for _, log := range listLogs(c.terms, c.entries) {
				choices = append(choices, modelNode{log: log})
			}
			counts := map[Verdict]int{}
			m.forEachState(choices, m.nodes <= 3, func(s modelState) {
				p, want := m.puzzle(s), No
				if reached[m.sorted(s)] {
					want = Yes
				}
				o := CanOccur(p, nil)
				if counts[o.Verdict]++; o.Verdict != want {
					t.Errorf("%v: got %s, want %s: %s", p, o.Verdict, want, o.Reason)
				}
				if o.Verdict == Yes {
					replayWitness(t, p, o)
				} else if strings.HasPrefix(o.Reason, "No order") {
					checkDefeat(t, p, o.Reason)
				}
			})
			t.Log(counts)
		})
	}
}

func TestCanOccurAgreesWithExhaustiveSearchOnSettings(t *testing.T) {
	for _, c := range []struct {
		model  model
		isLong bool
	}{
		{model{1, 3, 3, true}, false},
		{model{2, 3, 3, true}, false},
		{model{3, 3, 2, true}, false},
		{model{4, 3, 1, true}, false},
		{model{5, 2, 1, true}, false},
		{model{3, 3, 3, true}, true},
		{model{3, 4, 2, true}, true},
		{model{4, 3, 2, true}, true},
		{model{5, 2, 2, true}, true},
	} {
		if c.isLong && !*longOccurrence {
			continue
		}
		m := c.model
		if m.nodes > 2 && testenv.IsSample() {
			continue
		}
		t.Run(fmt.Sprintf("%d nodes, %d terms, %d entries", m.nodes, m.terms, m.entries), func(t *testing.T) {
			// A commit index of 0 means "not given", and it is always reachable by a restart, except
			// for the leader.
			reached := map[modelState]bool{}
			for s := range m.reach() {
				reached[s] = true
				for i, n := range s {
					if n.leads {
						hidden := s
						hidden[i].commit = 0
						reached[m.sorted(hidden)] = true
					}
				}
			}
			var choices []modelNode
			for _, log := range listLogs(m.terms, m.entries) {
				for term := max(1, int(("\x00" + log)[len(log)])); term <= m.terms && slices.IsSorted([]byte(log)); term++ {
					for commit := range len(log) + 1 {
						choices = append(choices, modelNode{log: log, term: uint8(term), commit: uint8(commit)})
					}
				}
			}
			counts := map[Verdict]int{}
			m.forEachState(choices, false, func(followers modelState) {
				for leader := -1; leader < m.nodes; leader++ {
					s := followers
					if leader >= 0 {
						s[leader].leads = true
					}
					p := m.puzzle(s)
					o := CanOccur(p, nil)
					counts[o.Verdict]++
					// The exhaustive search lets a leader send any prefix, which the simulator cannot
					// always do. It has no delayed requests, so a witness may go beyond it.
					switch isReached := reached[m.sorted(s)]; {
					case o.Verdict == Yes:
						replayWitness(t, p, o)
					case isReached && o.Verdict == No, o.Verdict == Unknown && slices.Max(p.Commits) == 0:
						t.Fatalf("%v: got %s: %s", p, o.Verdict, o.Reason)
					}
				}
			})
			if t.Log(counts); counts[Unknown] > counts[Yes]/50 {
				t.Errorf("too many verdicts are unknown: %v", counts)
			}
		})
	}
}
