package trace

import (
	"testing"

	"raftplay/raft"
)

// logAfter applies the events to a one-node state. It returns the node's final log and a clone of
// its log from before the last event.
func logAfter(events ...Event) (log, before Log) {
	s := NewState(1)
	for i, e := range events {
		e.Seq, e.Kind, e.Node = i+1, Clock, 1
		before = s.Clone().Nodes[1].Log
		s.Apply(&e)
	}
	return s.Nodes[1].Log, before
}

func entriesWithTerms(terms ...raft.Term) (entries []raft.Entry) {
	for _, t := range terms {
		entries = append(entries, raft.Entry{Term: t})
	}
	return entries
}

func snapshotChanges(to, term uint64) []Change {
	return []Change{{Field: SnapshotIndex, Value: to}, {Field: SnapshotTerm, Value: term}}
}

// A snapshot replaces a prefix of the log, and the remaining entries retain their indexes.
func TestApplySnapshotChanges(t *testing.T) {
	grown := Event{Entries: entriesWithTerms(1, 1, 2)}
	for name, c := range map[string]struct {
		events      []Event
		first, last raft.Index
		lastTerm    raft.Term
		entries     int
	}{
		"no snapshot":                   {[]Event{grown}, 1, 3, 2, 3},
		"snapshot covers a prefix":      {[]Event{grown, {Changes: snapshotChanges(2, 1)}}, 3, 3, 2, 1},
		"snapshot covers the whole log": {[]Event{grown, {Changes: snapshotChanges(3, 2)}}, 4, 3, 2, 0},
		"snapshot extends past the log": {[]Event{grown, {Changes: snapshotChanges(7, 4)}}, 8, 7, 4, 0},
		"append after a snapshot":       {[]Event{grown, {Changes: snapshotChanges(3, 2)}, {Entries: entriesWithTerms(5)}}, 4, 4, 5, 1},
		"truncate after a snapshot":     {[]Event{grown, {Changes: snapshotChanges(1, 1)}, {Changes: []Change{{Field: LogTruncatedTo, Value: 2}}}}, 2, 2, 1, 1},
		"snapshot discards the suffix":  {[]Event{grown, {Changes: append(snapshotChanges(2, 2), Change{Field: LogTruncatedTo, Value: 2})}}, 3, 2, 2, 0},
		"disk is wiped": {[]Event{
			grown,
			{Changes: snapshotChanges(2, 1)},
			{Changes: append(snapshotChanges(0, 0), Change{Field: LogTruncatedTo})},
		}, 1, 0, 0, 0},
	} {
		log, before := logAfter(c.events...)
		if log.FirstIndex() != c.first || log.LastIndex() != c.last || log.LastTerm() != c.lastTerm || len(log.Entries) != c.entries {
			t.Errorf("%s: got indexes %d to %d, last term %d and %d entries", name, log.FirstIndex(), log.LastIndex(), log.LastTerm(), len(log.Entries))
		}
		if len(c.events) == 2 && (before.LastIndex() != 3 || before.Entries[0].Term != 1) {
			t.Errorf("%s: an earlier clone was modified: %+v", name, before)
		}
	}
	log, _ := logAfter(grown, Event{Changes: snapshotChanges(1, 1)})
	if rest := log.EntriesFrom(3); len(rest) != 1 || rest[0].Term != 2 || len(log.EntriesFrom(4)) != 0 || len(log.EntriesFrom(9)) != 0 {
		t.Errorf("From(3) = %+v, want one entry of term 2", rest)
	}
}

// A state and its clones append to their logs independently.
func TestClonedStatesHaveIndependentLogs(t *testing.T) {
	s := NewState(1)
	s.Nodes[1].Log.Entries = append(make([]raft.Entry, 0, 8), entriesWithTerms(1, 1)...) // Leave spare capacity so that appends happen in place.
	clone := s.Clone()
	clone.Apply(&Event{Seq: 1, Kind: Edit, Node: 1, Entries: entriesWithTerms(5)})
	s.Apply(&Event{Seq: 1, Kind: Edit, Node: 1, Entries: entriesWithTerms(7)})
	again := s.Clone()
	s.Apply(&Event{Seq: 2, Kind: Edit, Node: 1, Entries: entriesWithTerms(8)})
	again.Apply(&Event{Seq: 2, Kind: Edit, Node: 1, Entries: entriesWithTerms(6)})
	for _, tc := range []struct {
		s    *State
		want raft.Term
	}{{clone, 5}, {again, 6}, {s, 8}} {
		if got := tc.s.Nodes[1].Log.LastTerm(); got != tc.want {
			t.Errorf("the last entry has term %d, want %d", got, tc.want)
		}
	}
}
