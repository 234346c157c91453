package trace

import "raftplay/raft"

// Log is a node's log as recorded in the journal. It consists of an optional snapshot and the
// entries that follow it.
type Log struct {
	SnapshotIndex  raft.Index // SnapshotIndex is the last index that the snapshot covers, or 0 if there is no snapshot.
	SnapshotTerm   raft.Term  // SnapshotTerm is the term of the entry at SnapshotIndex.
	SnapshotDigest uint64     // SnapshotDigest is the hash of the covered entries. See [TruncateDigest].
	// Retained is the number of covered entries that the node still has for followers that lag.
	// They are not in Entries.
	Retained int
	// SnapshotConfiguration is the configuration that the snapshot stores. It is empty if there is no
	// snapshot.
	SnapshotConfiguration raft.Configuration
	Entries               []raft.Entry
}

// TruncateDigest truncates a log digest (see [raft.Log.Digest]) to the 48 bits that the journal
// stores, so that JavaScript can read it as an exact integer.
func TruncateDigest(digest uint64) uint64 { return digest & (1<<48 - 1) }

// FirstIndex returns the index that follows the snapshot, which is the index of the first entry if
// the log has any.
func (l *Log) FirstIndex() raft.Index { return l.SnapshotIndex + 1 }

// LastIndex returns the index of the last entry, or SnapshotIndex if there are no entries.
func (l *Log) LastIndex() raft.Index { return l.SnapshotIndex + raft.Index(len(l.Entries)) }

// LastTerm returns the term of the last entry, or SnapshotTerm if there are no entries.
func (l *Log) LastTerm() raft.Term {
	if len(l.Entries) == 0 {
		return l.SnapshotTerm
	}
	return l.Entries[len(l.Entries)-1].Term
}

// EntriesFrom returns the entries from index i onward. i must be at least FirstIndex. The result shares
// memory with the log.
func (l *Log) EntriesFrom(i raft.Index) []raft.Entry {
	rest := l.Entries[min(i-l.FirstIndex(), raft.Index(len(l.Entries))):]
	return rest[:len(rest):len(rest)]
}

// setSnapshotIndex discards the entries through index to. If the snapshot index moves backward, as
// after a disk wipe, or beyond the end of the log, it discards every entry.
func (l *Log) setSnapshotIndex(to raft.Index) {
	switch {
	case to < l.SnapshotIndex || to > l.LastIndex():
		l.Entries = nil
	default:
		l.Entries = l.Entries[to-l.SnapshotIndex:]
	}
	l.SnapshotIndex = to
}

// truncateAfter removes the entries after index to.
func (l *Log) truncateAfter(to raft.Index) {
	n := to - l.SnapshotIndex
	l.Entries = l.Entries[:n:n] // Limit the capacity so that appends cannot overwrite entries that clones share.
}

func (l *Log) append(entries []raft.Entry) { l.Entries = append(l.Entries, entries...) }

// clone returns a log that shares l's entries but can be appended to independently.
func (l *Log) clone() Log {
	c := *l
	c.Entries = l.Entries[:len(l.Entries):len(l.Entries)]
	return c
}
