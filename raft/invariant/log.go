package invariant

import "raftplay/raft"

// logEntry is the checker's summary of one log entry. It is immutable.
type logEntry struct {
	term         raft.Term
	digest       uint64 // digest is the hash of this entry alone.
	prefixDigest uint64 // prefixDigest is the hash of the log up to and including this entry.
	// originalLeader is the leader of the entry's term if the node got the entry from it in that term, and otherwise 0.
	originalLeader raft.NodeID

	position int32 // position is the entry's index minus 1.
	// prev is the preceding entry, and jump is that entry or an earlier one. Both are nil if no earlier entry is known.
	prev, jump *logEntry
}

// entryLog is an immutable log. Its entries point backward, so all versions of a log share their common
// prefix, and keeping an old version never keeps a copy. The jump pointers give access to any entry
// in logarithmic time (Myers, "An applicative random-access stack", 1983).
type entryLog struct {
	last *logEntry // last is nil if no entry is known.
	len  int
}

// unknownEntry stands for the entries that a snapshot of unknown origin covers.
var unknownEntry = new(logEntry)

// at returns the entry with index i+1. i must be less than l.len.
func (l entryLog) at(i int) *logEntry {
	if e := l.prefix(i + 1).last; e != nil {
		return e
	}
	return unknownEntry
}

// entryID returns the ID of the entry with the given index, which must be between 1 and l.len.
func (l entryLog) entryID(index raft.Index) EntryID {
	return EntryID{Index: index, Term: l.at(int(index) - 1).term}
}

// prefix returns the first n entries, or the whole log if it is shorter.
func (l entryLog) prefix(n int) entryLog {
	// Walk back to position n-1, and take every jump that does not overshoot it.
	e := l.last
	for e != nil && int(e.position) >= n {
		if e.jump != nil && int(e.jump.position) >= n-1 {
			e = e.jump
		} else {
			e = e.prev
		}
	}
	return entryLog{last: e, len: min(n, l.len)}
}

// with returns the log that consists of l followed by e.
func (l entryLog) with(e logEntry) entryLog {
	prev := l.last
	e.position = int32(l.len)
	e.prev = prev
	e.jump = prev

	// Two jumps of equal length merge into one, which keeps lookups logarithmic (see [entryLog]).
	if prev != nil && prev.jump != nil && prev.jump.jump != nil {
		near, far := prev.jump, prev.jump.jump
		if prev.position-near.position == near.position-far.position {
			e.jump = far
		}
	}
	return entryLog{last: &e, len: l.len + 1}
}
