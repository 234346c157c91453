package invariant_test

import (
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// snapshotChanges returns the journal changes for a snapshot that covers the given entries through
// index to.
func snapshotChanges(to raft.Index, entries ...raft.Entry) []trace.Change {
	var l raft.Log
	l.Append(entries...)
	l.Compact(to, raft.StateMachine{}, 0)
	s := l.Snapshot()
	return set(uint64(trace.SnapshotIndex), uint64(s.LastIndex), uint64(trace.SnapshotTerm), uint64(s.LastTerm),
		uint64(trace.SnapshotDigest), trace.TruncateDigest(s.Digest))
}

var threeEntries = []raft.Entry{entry(1, "set x 1"), entry(1, "set x 2"), entry(1, "set x 3")}

// Compaction does not violate Leader Append-Only, and compacted entries still count for Leader
// Completeness.
func TestCompactionViolatesNothing(t *testing.T) {
	s := newFixture()
	s.handle(1, set(term, 1, role, leader), threeEntries...)
	s.handle(2, set(term, 1), threeEntries...)
	s.handle(1, set(commit, 3, applied, 3))
	s.handle(1, snapshotChanges(2, threeEntries...))
	s.handle(1, nil, entry(1, "set x 4"))
	s.handle(2, set(commit, 3, applied, 3))
	s.handle(2, set(term, 2, role, leader))
	s.wantViolations(t)
	s.handle(3, set(term, 3, role, leader))
	s.wantViolations(t, invariant.LeaderCompleteness)
}

// A node that installs a snapshot counts as having the entries that it covers, for both Leader
// Completeness and Log Matching.
func TestInstalledSnapshotCountsAsItsEntries(t *testing.T) {
	s := newFixture()
	s.handle(1, set(term, 1, role, leader), threeEntries...)
	s.handle(1, set(commit, 3, applied, 3))
	s.handle(3, set(term, 1), entry(1, "set x 1"), entry(1, "set y 9")) // N-3 starts with a conflicting entry.
	s.wantViolations(t, invariant.LogMatching)
	s.handle(3, append(snapshotChanges(3, threeEntries...), set(applied, 3, commit, 3)...))
	s.handle(3, set(term, 2, role, leader), entry(2, "set x 4"))
	s.handle(2, set(term, 2), threeEntries...)
	s.wantViolations(t, invariant.LogMatching) // There is no new kind of violation.
	s.handle(2, nil, entry(2, "set x 5"))
	if v := s.Violations()[0]; v.Count != 2 {
		t.Errorf("the conflicting entry after the snapshot was not detected: %+v", v)
	}
}

// A leader that installs a snapshot over its own conflicting entries violates Leader Append-Only.
func TestLeaderInstallingSnapshotViolatesAppendOnly(t *testing.T) {
	s := newFixture()
	s.handle(2, set(term, 1), threeEntries...)
	s.handle(1, set(term, 2, role, leader), entry(1, "set x 1"), entry(2, "set y 1"), entry(2, "set y 2"), entry(2, "set y 3"))
	s.handle(1, snapshotChanges(3, threeEntries...))
	s.wantViolations(t, invariant.LeaderAppendOnly)
	if got := s.Violations()[0].Text; !strings.Contains(got, "removes entries 2 to 4") {
		t.Error(got)
	}
}

// A snapshot that matches no node's log violates State Machine Safety.
func TestUnknownSnapshotIsViolation(t *testing.T) {
	s := newFixture()
	s.handle(1, set(term, 1, role, leader), threeEntries...)
	s.handle(2, snapshotChanges(2, entry(1, "set x 1"), entry(1, "set z 1")))
	s.wantViolations(t, invariant.StateMachineSafety)
	if got := s.Violations()[0].Text; !strings.Contains(got, "N-2 has a snapshot through entry 2 from term 1 that does not match any node's log") {
		t.Error(got)
	}
	s.handle(2, nil, entry(1, "set x 3")) // Later events must still be checked without a panic.
}

// Wiping a disk removes the snapshot and the entries that it covered.
func TestWipeRemovesSnapshot(t *testing.T) {
	s := newFixture()
	s.handle(2, set(term, 1, role, leader), threeEntries...)
	s.handle(2, set(commit, 3, applied, 3))
	s.handle(1, set(term, 1), threeEntries...)
	s.handle(1, snapshotChanges(3, threeEntries...))
	s.addEvent(trace.Wipe, 1, set(uint64(trace.SnapshotIndex), 0, uint64(trace.SnapshotTerm), 0, uint64(trace.SnapshotDigest), 0))
	s.handle(1, nil, entry(2, "set a 1"))
	s.wantViolations(t)
	s.handle(1, set(term, 3, role, leader))
	s.wantViolations(t, invariant.LeaderCompleteness)
}

// Appending after an installed snapshot does not modify the log of the node that supplied it.
func TestInstalledSnapshotDoesNotAliasSourceLog(t *testing.T) {
	s := newFixture()
	s.handle(1, set(term, 1, role, leader), threeEntries...)
	s.handle(2, append(snapshotChanges(2, threeEntries...), set(term, 5)...), entry(5, "set y 1"))
	s.handle(1, nil, entry(1, "set x 4"))
	s.handle(3, set(term, 1), append(threeEntries[:3:3], entry(1, "set x 4"))...)
	s.wantViolations(t)
}
