package raft

import (
	"slices"
	"testing"
)

func logOf(of ...Term) *Log {
	l := &Log{}
	l.Append(entries(of...)...)
	return l
}

func TestEmptyLog(t *testing.T) {
	l := &Log{}
	expect(t, "FirstIndex", l.FirstIndex(), 1)
	expect(t, "LastIndex", l.LastIndex(), 0)
	expect(t, "LastTerm", l.LastTerm(), 0)
	term, known := l.Term(0)
	expect(t, "term at 0", term, 0)
	expect(t, "term at 0 is known", known, true)
	_, known = l.Term(1)
	expect(t, "term at 1 is known", known, false)
	expect(t, "entries from 1 on", len(l.Slice(1, 0)), 0)
	l.TruncateFrom(1)
	expect(t, "FirstChanged after an empty truncation", l.FirstChanged(), 0)
}

func TestLogSlice(t *testing.T) {
	l := logOf(1, 1, 2, 3)
	for _, c := range []struct {
		from Index
		max  int
		want []Term
	}{{1, 0, []Term{1, 1, 2, 3}}, {3, 0, []Term{2, 3}}, {2, 2, []Term{1, 2}}, {4, 9, []Term{3}}, {5, 0, nil}} {
		var got []Term
		for _, e := range l.Slice(c.from, c.max) {
			got = append(got, e.Term)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("Slice(%d, %d) has terms %v, want %v", c.from, c.max, got, c.want)
		}
	}
}

func TestLogTermsAreFound(t *testing.T) {
	l := logOf(1, 1, 3, 3, 3, 5)
	expect(t, "FirstIndexOfTerm(5)", l.FirstIndexOfTerm(5), 3)
	expect(t, "FirstIndexOfTerm(2)", l.FirstIndexOfTerm(2), 1)
	for term, want := range []Index{0, 2, 0, 5, 0, 6, 0} {
		expect(t, "LastIndexOfTerm", l.LastIndexOfTerm(Term(term)), want)
	}
}

func TestLogTermOfTheFirstEntryIsFound(t *testing.T) {
	expect(t, "LastIndexOfTerm(2)", logOf(2, 3).LastIndexOfTerm(2), 1)
}

// After a snapshot, the log's first index is greater than 1.
func TestLogAfterASnapshot(t *testing.T) {
	l := &Log{snapshot: Snapshot{LastIndex: 10, LastTerm: 3}}
	expect(t, "FirstIndex", l.FirstIndex(), 11)
	expect(t, "LastIndex", l.LastIndex(), 10)
	expect(t, "LastTerm", l.LastTerm(), 3)
	l.Append(entries(3, 4)...)
	expect(t, "LastIndex", l.LastIndex(), 12)
	expect(t, "term of entry 12", l.Entry(12).Term, 4)
	_, known := l.Term(9)
	expect(t, "term at 9 is known", known, false)
	expect(t, "FirstIndexOfTerm(11)", l.FirstIndexOfTerm(11), 11)
	expect(t, "number of entries from 12 on", len(l.Slice(12, 0)), 1)
	l.TruncateFrom(5)
	expect(t, "LastIndex after a truncation within the snapshot", l.LastIndex(), 10)
}

// Slices and clones are unaffected by later changes to the log.
func TestLogChangesDoNotAffectSlicesOrClones(t *testing.T) {
	l := logOf(1, 1, 1, 1)
	clone, slice := l.Clone(), l.Slice(2, 0)
	l.TruncateFrom(2)
	l.Append(entries(7, 7, 7)...)
	for _, e := range slice {
		expect(t, "term of an entry in an earlier slice", e.Term, 1)
	}
	if got := terms(&clone); !slices.Equal(got, []Term{1, 1, 1, 1}) {
		t.Errorf("the clone has terms %v", got)
	}
	expect(t, "clone's digest", clone.Digest(), logOf(1, 1, 1, 1).Digest())
	clone.Append(entries(9)...)
	again := l.Clone()
	again.Append(entries(8)...)
	l.Append(entries(7)...)
	if got := terms(l); !slices.Equal(got, []Term{1, 7, 7, 7, 7}) {
		t.Errorf("the original has terms %v", got)
	}
	expect(t, "last term of the second clone", again.LastTerm(), 8)
}

// A clone and its original must not append into the same backing array.
func TestLogAndCloneAppendIndependently(t *testing.T) {
	l := logOf(1)
	for range 10 {
		l.Append(entries(1)...)
		clone := l.Clone()
		clone.Append(entries(2)...)
		l.Append(entries(3)...)
		expect(t, "last term of the clone", clone.LastTerm(), 2)
		expect(t, "last term of the original", l.LastTerm(), 3)
		expect(t, "they have the same digest", clone.Digest() == l.Digest(), false)
	}
}

// Replace keeps the entries that follow, which happens only when the rule truncatesTail is off.
func TestLogReplace(t *testing.T) {
	l := logOf(1, 1, 1, 1)
	l.Replace(2, entries(2, 2))
	if got := terms(l); !slices.Equal(got, []Term{1, 2, 2, 1}) {
		t.Errorf("the log has terms %v", got)
	}
	l.Replace(4, entries(3, 3))
	expect(t, "LastIndex after replacing past the end", l.LastIndex(), 5)
}

func TestLogDigest(t *testing.T) {
	grown := logOf(1)
	grown.Append(logOf(1, 2).Slice(2, 0)...)
	expect(t, "equal logs have the same digest", grown.Digest() == logOf(1, 2).Digest(), true)
	expect(t, "DigestAfter matches the log's digest", entries(1, 2)[1].DigestAfter(logOf(1).Digest()) == logOf(1, 2).Digest(), true)
	l := logOf(1, 2, 3)
	l.TruncateFrom(3)
	expect(t, "a truncated log has the digest of the shorter one", l.Digest() == logOf(1, 2).Digest(), true)
	for _, other := range []*Log{logOf(), logOf(1), logOf(1, 3), logOf(2, 1), logOf(1, 2, 2)} {
		expect(t, "another log has this digest", other.Digest() == logOf(1, 2).Digest(), false)
	}
}

func TestLogTracksFirstChangedIndex(t *testing.T) {
	l := logOf(1, 1, 1, 1)
	expect(t, "FirstChanged after an append", l.FirstChanged(), 1)
	l.ResetChanged()
	expect(t, "FirstChanged after ResetChanged", l.FirstChanged(), 0)
	l.Append(entries(2)...)
	l.TruncateFrom(3)
	l.Append(entries(3)...)
	expect(t, "FirstChanged after several changes", l.FirstChanged(), 3)
}

// Compaction changes neither the indexes of the remaining entries nor the log's digest.
func TestCompactionKeepsTheLog(t *testing.T) {
	l := logOf(1, 1, 2, 3)
	whole := l.Digest()
	l.ResetChanged()
	shared := l.Clone()
	l.Compact(3, StateMachine{}, 0)
	expect(t, "FirstIndex", l.FirstIndex(), 4)
	expect(t, "LastIndex", l.LastIndex(), 4)
	expect(t, "FirstChanged", l.FirstChanged(), 0)
	expect(t, "digest of the log", l.Digest(), whole)
	expect(t, "snapshot's digest", l.Snapshot().Digest, logOf(1, 1, 2).Digest())
	term, known := l.Term(3)
	expect(t, "term of the last entry covered", term, 2)
	expect(t, "that term is known", known, true)
	_, known = l.Term(2)
	expect(t, "term of a compacted entry is known", known, false)
	l.Append(entries(3)...)
	whole = l.Digest()
	l.Compact(5, StateMachine{}, 0)
	expect(t, "LastIndex after all is covered", l.LastIndex(), 5)
	expect(t, "LastTerm after all is covered", l.LastTerm(), 3)
	expect(t, "digest once all is covered", l.Digest(), whole)
	expect(t, "LastIndex of a clone from before", shared.LastIndex(), 4)
	expect(t, "first entry of a clone from before", shared.Entry(1).Term, 1)
	l.Wipe()
	expect(t, "LastIndex after a wipe", l.LastIndex(), 0)
	expect(t, "FirstChanged after a wipe", l.FirstChanged(), 1)
	expect(t, "FirstIndex after a wipe", l.FirstIndex(), 1)
}
