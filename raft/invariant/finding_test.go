package invariant_test

import (
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// A finding lists each node and entry involved once, and describes what happened.
func TestFindingsListNodesAndEntries(t *testing.T) {
	a, b := entry(1, "a"), entry(2, "b")
	for name, c := range map[string]struct {
		setup   func(s *fixture)
		nodes   []raft.NodeID
		entries []invariant.EntryID
		text    string
	}{
		"mismatched logs": {func(s *fixture) {
			s.handle(5, nil, a, b)
			s.handle(2, nil, entry(3, "x"), b)
		}, []raft.NodeID{2, 5}, []invariant.EntryID{{Index: 2, Term: 2}, {Index: 1, Term: 3}}, ""},
		"removed entry": {func(s *fixture) {
			s.handle(1, set(term, 1, role, leader), a)
			s.handle(1, set(last, 0))
		}, []raft.NodeID{1}, []invariant.EntryID{{Index: 1, Term: 1}}, "N-1, leader of term 1, removes entry 1 from term 1 from its log"},
		"decreasing commitIndex": {func(s *fixture) {
			s.handle(1, set(commit, 2), a, b)
			s.handle(1, set(commit, 1))
		}, []raft.NodeID{1}, nil, "commitIndex of N-1 decreases from 2 to 1"},
		"two nodes apply different entries": {func(s *fixture) {
			s.handle(1, set(applied, 1), a)
			s.handle(2, set(applied, 1), b)
		}, []raft.NodeID{2, 1}, []invariant.EntryID{{Index: 1, Term: 2}, {Index: 1, Term: 1}}, ""},
		"one node applies different entries": {func(s *fixture) {
			s.handle(1, set(applied, 1), a)
			s.addEvent(trace.Wipe, 1, set(applied, 0, last, 0))
			s.handle(1, set(applied, 1), b)
		}, []raft.NodeID{1}, []invariant.EntryID{{Index: 1, Term: 2}, {Index: 1, Term: 1}}, ""},
		"leader lacks an entry that it committed": {func(s *fixture) {
			s.handle(1, set(term, 1, role, leader, commit, 1), a)
			s.addEvent(trace.Wipe, 1, set(role, follower, last, 0, commit, 0))
			s.handle(1, set(term, 2, role, leader))
		}, []raft.NodeID{1}, []invariant.EntryID{{Index: 1, Term: 1}},
			"N-1, leader of term 2, is missing entry 1 from term 1, which N-1 committed in term 1 at event 1"},
		"leader has a different entry at the index": {func(s *fixture) {
			s.handle(1, set(term, 2, role, leader, commit, 2), a, b)
			s.handle(2, set(term, 3, role, leader), a, entry(1, "x"))
		}, []raft.NodeID{2, 1}, []invariant.EntryID{{Index: 2, Term: 2}},
			"N-2, leader of term 3, is missing entry 2 from term 2, which N-1 committed in term 2 at event 1"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture()
			c.setup(s)
			if len(s.Violations()) != 1 {
				t.Fatalf("got %v, want one violation", s.Violations())
			}
			v := s.Violations()[0]
			if !slices.Equal(v.Nodes, c.nodes) || !slices.Equal(v.Entries, c.entries) || c.text != "" && v.Text != c.text {
				t.Errorf("nodes %v, entries %v: %s", v.Nodes, v.Entries, v.Text)
			}
		})
	}
}

// If a leader has the last committed entry but lacks an earlier one, the description must not claim
// that the last entry is missing.
func TestFindingDescribesMissingEarlierEntry(t *testing.T) {
	s := newFixture()
	s.handle(1, set(term, 2, role, leader, commit, 2), entry(1, "a"), entry(2, "b"))
	s.handle(2, set(term, 3, role, leader), entry(1, "x"), entry(2, "b"))
	s.wantViolations(t, invariant.LogMatching, invariant.LeaderCompleteness)
	got := s.Violations()[1].Text
	if got != "N-2, leader of term 3, has entry 2 from term 2 but is missing an earlier entry, which N-1 committed in term 2 at event 1" {
		t.Error(got)
	}
}

// The first leader of a term may become leader of that term again. Any other node violates Election
// Safety each time it does so.
func TestOnlyFirstLeaderOfTermMayLeadAgain(t *testing.T) {
	s := newFixture()
	for range 2 {
		s.handle(1, set(term, 1, role, leader))
		s.handle(1, set(role, follower))
	}
	s.wantViolations(t)
	for range 2 {
		s.handle(2, set(term, 1, role, leader))
		s.handle(2, set(role, follower))
	}
	s.wantViolations(t, invariant.ElectionSafety)
	if got := s.Violations()[0].Count; got != 2 {
		t.Errorf("Count = %d, want 2", got)
	}
}

// Entries that replace a wiped or truncated snapshot count toward a majority.
func TestEntriesReplacingSnapshotCountTowardMajority(t *testing.T) {
	a := entry(1, "a")
	for name, emptied := range map[string][]trace.Change{
		"disk is wiped":    set(uint64(trace.SnapshotIndex), 0),
		"log is truncated": set(last, 0),
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture()
			s.handle(1, set(term, 1, role, leader), a)
			m := s.send(1, 1)
			s.store(2, m, a)
			s.handle(3, snapshotChanges(1, a))
			s.addEvent(trace.Wipe, 3, emptied)
			s.store(3, m, a)
			s.handle(4, set(term, 2, role, leader))
			s.wantViolations(t, invariant.LeaderCompleteness)
		})
	}
}

// A snapshot can match the log of any node, including the one with the highest ID.
func TestSnapshotCanMatchAnyNodesLog(t *testing.T) {
	for id := raft.NodeID(2); id <= 5; id++ {
		s := newFixture()
		s.handle(id, nil, threeEntries...)
		s.handle(1, snapshotChanges(3, threeEntries...))
		s.wantViolations(t)
	}
}

// The only node of a cluster wins an election with its own vote and causes no warning.
func TestSingleNodeElectsItself(t *testing.T) {
	s := &fixture{Checker: invariant.NewChecker(1)}
	s.handle(1, set(term, 1, votedFor, 1, role, leader))
	s.wantWarnings(t)
}

// Each lemma has a separate warning, and later events that change nothing do not increase its
// count.
func TestEachLemmaWarnsOnce(t *testing.T) {
	s := newFixture()
	s.elect(1)
	s.handle(1, set(commit, 1), entry(1, "a"))
	s.handle(1, progress(2, 3, 1))
	s.handle(1, progress(2, 2, 1)[:1])
	s.handle(1, nil)
	var got []invariant.Lemma
	for _, w := range s.Warnings() {
		got = append(got, w.Lemma)
		if w.Count != 1 {
			t.Errorf("Count = %d, want 1: %s", w.Count, w)
		}
	}
	if !slices.Equal(got, []invariant.Lemma{invariant.CommittedIsStored, invariant.MatchIsStored}) {
		t.Error(got)
	}
}

// The checker remembers the conflicting commit with the lowest term, because every leader after
// that term lacks one of the commits.
func TestEarliestConflictingCommitIsRemembered(t *testing.T) {
	s := newFixture()
	s.handle(1, set(term, 2, role, leader, commit, 1), entry(2, "a"))
	s.handle(2, set(term, 5, role, leader, commit, 1), entry(5, "b"))
	s.handle(3, set(term, 3, role, leader, commit, 1), entry(3, "c"))
	s.wantViolations(t, invariant.LeaderCompleteness)
	before := s.Violations()[0].Count
	s.handle(4, set(term, 4, role, leader), entry(2, "a"))
	if got := s.Violations()[0].Count; got != before+1 {
		t.Errorf("the leader of term 4 lacks the commit from term 3, but Count went from %d to %d", before, got)
	}
}
