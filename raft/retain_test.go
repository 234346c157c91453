package raft

import (
	"fmt"
	"slices"
	"testing"
)

// After any two snapshots, the log sends the same entries and previous term as an uncompacted log,
// from exactly as many covered entries as it was told to retain and still had.
func TestRetainedEntriesMatchTheUncompactedLog(t *testing.T) {
	full := follower(4, 1, 1, 2, 3, 3, 4).Log
	for first := Index(1); first < 6; first++ {
		for second := first + 1; second <= 6; second++ {
			for counts := range 5 * 8 {
				l, before, retain := full.Clone(), counts/8, counts%8
				l.Compact(first, StateMachine{}, before)
				l.Compact(second, StateMachine{}, retain)
				label := fmt.Sprintf("snapshots at %d and %d that retain %d and %d", first, second, before, retain)
				expect(t, label, l.Retained(), min(retain, int(second-first)+min(before, int(first))))
				for i := l.firstRetainedIndex(); i <= 7; i++ {
					for limit := range 4 {
						got, gotTerm := l.entriesToSend(i, limit)
						if wantTerm, _ := full.Term(i - 1); gotTerm != wantTerm || !slices.Equal(got, full.Slice(i, limit)) {
							t.Fatalf("%s: from index %d with limit %d, got %v after term %d", label, i, limit, got, gotTerm)
						}
					}
					if term, known := full.Term(i); known {
						expect(t, label+": last index of a term", l.LastIndexOfTerm(term), full.LastIndexOfTerm(term))
					}
				}
			}
		}
	}
}

// A follower receives the snapshot only if it needs an entry that the leader has not retained.
func TestFollowerReceivesRetainedEntriesInsteadOfTheSnapshot(t *testing.T) {
	for retain, wantSnapshot := range map[int]Index{5: 6, 6: 0} {
		rules := paper()
		rules.RetainEntries = retain
		g := newCompactedCluster(t, rules)
		g.heartbeat(1)
		expect(t, "N-3's snapshot index", g.nodes[3].Log.Snapshot().LastIndex, wantSnapshot)
		expect(t, "N-3's log digest", g.nodes[3].Log.Digest(), g.nodes[1].Log.Digest())
	}
}

// A leader that transfers leadership before it takes a snapshot remembers the requested index.
func TestDeferredSnapshotKeepsItsIndex(t *testing.T) {
	rules := paper()
	rules.OnlyFollowersSnapshot = true
	g := newCluster(rules, 3)
	g.timeout(1)
	g.request(1, 1, "set x 1")
	g.run(1, func(n *Node) { n.CompactUpTo(0, 1) })
	expect(t, "snapshot index", g.nodes[1].Log.Snapshot().LastIndex, 1)
}

// A snapshot up to an index equals the snapshot that the node would have taken when that index was
// its last applied entry, including the sessions and the configuration.
func TestSnapshotUpToAnIndexHoldsTheStateAtThatIndex(t *testing.T) {
	rules := withSessions(1)
	rules.JointConsensus = false
	g := newCluster(rules, 3)
	g.timeout(1)
	describe := func(n *Node, upTo ...Index) string {
		n = n.Clone()
		for _, limit := range upTo {
			n.CompactUpTo(0, limit)
		}
		s := n.Log.Snapshot()
		return fmt.Sprint(s.LastIndex, s.LastTerm, s.Digest, s, s.StateMachine.digest, s.StateMachine.responses, s.StateMachine.sessions)
	}
	want := map[Index]string{}
	for i, command := range []string{Register, "add x 1", "leave N-3", "add x 1", Register, "delete x"} {
		g.request(1, NewRequestID(Client+NodeID(i/4), uint32(i+1)), command)
		want[g.nodes[1].LastApplied] = describe(g.nodes[1], allApplied)
	}
	expect(t, "number of applied commands", len(want), 6)
	for upTo, snapshot := range want {
		expect(t, "first snapshot", describe(g.nodes[1], upTo), snapshot)
		expect(t, "second snapshot", describe(g.nodes[1], upTo-1, upTo), snapshot)
	}
}

// Retained entries are persistent state. On a slow disk they revert with the snapshot that a crash
// loses.
func TestRetainedEntriesSurviveACrashOnceFlushed(t *testing.T) {
	rules := paper()
	rules.RetainEntries = 2
	for flushed, want := range [][2]Index{{1, 1}, {3, 2}} { // want holds the snapshot index and the first retained index.
		n := newNode(rules, 1, 1, 1, 1, 1)
		n.CommitIndex = 4
		n.applyCommitted()
		n.CompactUpTo(0, 1)
		n.slowDisk = true
		n.markPersisted()
		n.CompactUpTo(0, 3)
		n.Output()
		n.Crash(flushed)
		expect(t, "snapshot and first retained index", [2]Index{n.Log.Snapshot().LastIndex, n.Log.firstRetainedIndex()}, want)
		expect(t, "last index", n.Log.LastIndex(), 4)
	}
}
