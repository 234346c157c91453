package invariant

import "raftplay/raft"

// logEntry is the checker's summary of one log entry. It is immutable.
type logEntry struct {
	term           raft.Term
	digest         uint64      // digest is the hash of this entry alone.
	prefixDigest   uint64      // prefixDigest is the hash of the log up to and including this entry.
	originalLeader raft.NodeID // originalLeader is the leader of the entry's term if the node got the entry from it, and otherwise 0.

	position   int32     // position is the entry's index minus 1.
	prev, jump *logEntry // prev is the preceding entry, and jump is that entry or an earlier one. Both are nil if no earlier entry is known.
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

// prefix returns the first n entries, or the whole log if it is shorter.
func (l entryLog) prefix(n int) entryLog {
	e := l.last
	for e != nil && int(e.position) >= n {
		if e.jump != nil && int(e.jump.position) >= n-1 {
			e = e.jump
		} else {
			e = e.prev
		}
	}
	return entryLog{e, min(n, l.len)}
}

// with returns the log that consists of l followed by e.
func (l entryLog) with(e logEntry) entryLog {
	p := l.last
	e.position, e.prev, e.jump = int32(l.len), p, p
	hasTwoJumps := p != nil && p.jump != nil && p.jump.jump != nil
	if hasTwoJumps && p.position-p.jump.position == p.jump.position-p.jump.jump.position { // Two jumps of equal length merge into one.
		e.jump = p.jump.jump
	}
	return entryLog{&e, l.len + 1}
}
