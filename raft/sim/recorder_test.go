package sim

import (
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/trace"
)

// Applying the recorded changes of a snapshot to the old log reproduces the new log.
func TestSnapshotsAreRecorded(t *testing.T) {
	entries := func(terms ...raft.Term) (out []raft.Entry) {
		for _, term := range terms {
			out = append(out, raft.Entry{Term: term})
		}
		return out
	}
	for name, c := range map[string]struct {
		before, after trace.Log
		changed       raft.Index
		changes       []trace.Change
		added         int
	}{
		"snapshot covers a prefix": {
			trace.Log{Entries: entries(1, 1, 2)}, trace.Log{SnapshotIndex: 2, SnapshotTerm: 1, Entries: entries(2)}, 0,
			[]trace.Change{{Field: trace.SnapshotIndex, Value: 2}, {Field: trace.SnapshotTerm, Value: 1}, {Field: trace.SnapshotDigest}}, 0,
		},
		"snapshot extends past the log, then entries are appended": {
			trace.Log{Entries: entries(1)}, trace.Log{SnapshotIndex: 5, SnapshotTerm: 3, Entries: entries(4, 4)}, 2,
			[]trace.Change{{Field: trace.SnapshotIndex, Value: 5}, {Field: trace.SnapshotTerm, Value: 3}, {Field: trace.SnapshotDigest}}, 2,
		},
		"snapshot replaces conflicting entries": {
			trace.Log{Entries: entries(1, 2, 2)}, trace.Log{SnapshotIndex: 2, SnapshotTerm: 3}, 2,
			[]trace.Change{
				{Field: trace.SnapshotIndex, Value: 2},
				{Field: trace.SnapshotTerm, Value: 3},
				{Field: trace.SnapshotDigest},
				{Field: trace.LogTruncatedTo, Value: 2},
			}, 0,
		},
		"disk is wiped": {
			trace.Log{SnapshotIndex: 2, SnapshotTerm: 3, Entries: entries(3)}, trace.Log{}, 1,
			[]trace.Change{{Field: trace.SnapshotIndex}, {Field: trace.SnapshotTerm}, {Field: trace.SnapshotDigest}}, 0,
		},
	} {
		var r recorder
		added := r.diffLog(&c.before, &engine.Observation{Log: c.after, Changed: c.changed})
		if !slices.Equal(r.changes, c.changes) || len(added) != c.added {
			t.Errorf("%s: got changes %+v and %d new entries", name, r.changes, len(added))
		}
		s := trace.NewState(1)
		s.Nodes[1].Log = c.before
		s.Apply(&trace.Event{Seq: 1, Kind: trace.Edit, Node: 1, Changes: r.changes, Entries: added})
		got := s.Nodes[1].Log
		if got.SnapshotIndex != c.after.SnapshotIndex || got.SnapshotTerm != c.after.SnapshotTerm || !slices.Equal(got.Entries, c.after.Entries) {
			t.Errorf("%s: applying the changes produced the log %+v", name, got)
		}
	}
}

// Changes to a state machine and to its response cache are recorded as a minimal, sorted list of
// writes.
func TestStateMachineChangesAreRecordedAsWrites(t *testing.T) {
	pairs := func(text string) (out []raft.Pair) {
		for _, kv := range strings.Fields(text) {
			out = append(out, raft.Pair{Key: kv[:1], Value: kv[1:]})
		}
		return out
	}
	for _, c := range []struct{ before, after, want string }{
		{"", "", ""},
		{"", "a1 b2", "a1 b2"},
		{"a1 b2", "", "a- b-"},
		{"a1 c3", "a1 b2 c3", "b2"},
		{"a1 b2 c3", "a1 c4 d5", "b- c4 d5"},
		{"b2", "a1 c3", "a1 b- c3"},
		{"a1 b2", "a1 b2 c3 d4", "c3 d4"},
		{"b2 c3", "c3", "b-"},
	} {
		var keys, requests []string
		var before, after []raft.CachedResponse
		for _, p := range pairs(c.before) {
			before = append(before, raft.CachedResponse{Serial: raft.RequestID(p.Key[0]), Result: p.Key})
		}
		for _, p := range pairs(c.after) {
			after = append(after, raft.CachedResponse{Serial: raft.RequestID(p.Key[0]), Result: p.Key})
		}
		for _, w := range appendPairDiff(nil, pairs(c.before), pairs(c.after)) {
			keys = append(keys, w.Key+w.Value+strings.Repeat("-", int(boolToUint(w.Deleted))))
		}
		if got := strings.Join(keys, " "); got != c.want {
			t.Errorf("from %q to %q: key writes = %q, want %q", c.before, c.after, got, c.want)
		}
		for _, w := range appendResponseDiff(nil, before, after, len(before) > len(after) || !slices.Equal(before, after[:len(before)])) {
			requests = append(requests, string(rune(w.Request))+strings.Repeat("-", int(boolToUint(w.Deleted))))
		}
		var want []string // A cached response is never updated, only inserted or evicted.
		for _, w := range strings.Fields(c.want) {
			if strings.HasSuffix(w, "-") {
				want = append(want, w)
			} else if !strings.Contains(c.before, w[:1]) {
				want = append(want, w[:1])
			}
		}
		if !slices.Equal(requests, want) {
			t.Errorf("from %q to %q: response cache writes = %q, want %q", c.before, c.after, requests, want)
		}
	}
}
