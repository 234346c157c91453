package raft

import "slices"

// Log is a node's replicated log (§5.3). It consists of a snapshot (§7), initially empty and at
// index 0, and the entries that follow it. [Log.Clone] shares the entries and takes constant time.
type Log struct {
	snapshot     Snapshot
	entries      []Entry
	digests      []uint64 // digests[i] is the hash of the log up to and including entries[i].
	firstChanged Index    // lowest index changed since the last ResetChanged, or 0

	// retained holds the last entries that the snapshot covers. They are used only to catch up
	// followers, so the other methods treat them as compacted unless they say otherwise.
	retained           []Entry
	termBeforeRetained Term // term of the entry that precedes retained

	initialConfig Configuration // configuration that the cluster was created with
	config        Configuration // latest configuration in the log (§6)
	configIndex   Index         // index of the entry that holds config, or 0 if it comes from the snapshot
}

// newLog returns an empty log with the given initial configuration.
func newLog(first Configuration) Log {
	return Log{initialConfig: first, config: first, snapshot: Snapshot{Configuration: first}}
}

// Compact replaces the entries through index to with a snapshot. The log must contain that index,
// and machine must be the state machine after applying it. Up to retain of the covered entries stay
// available to [Log.entriesToSend].
func (l *Log) Compact(to Index, machine StateMachine, retain int) {
	// These steps read the covered entries, so they must precede their removal.
	l.retain(to, retain)
	term, _ := l.Term(to)
	config, _ := l.configurationAt(to)
	covered := to - l.snapshot.LastIndex
	l.snapshot = Snapshot{
		LastIndex:     to,
		LastTerm:      term,
		Digest:        l.digests[covered-1],
		StateMachine:  machine.Clone(),
		Configuration: config,
	}

	l.entries = l.entries[covered:]
	l.digests = l.digests[covered:]
	if l.configIndex <= to {
		l.configIndex = 0 // The latest configuration now comes from the snapshot.
	}
}

// retain prepares a snapshot through index to by saving up to count entries that end at that index.
func (l *Log) retain(to Index, count int) {
	available := int(to-l.firstRetainedIndex()) + 1
	count = min(count, available)
	if count == 0 { // entriesToSend would take 0 to mean no limit.
		l.discardRetained()
		return
	}

	first := to + 1 - Index(count)
	l.retained, l.termBeforeRetained = l.entriesToSend(first, count)
}

func (l *Log) discardRetained() { l.retained, l.termBeforeRetained = nil, 0 }

// Retained returns the number of entries that the log still has although the snapshot covers them.
func (l *Log) Retained() int { return len(l.retained) }

// firstRetainedIndex returns the lowest index that the log can send to a follower.
func (l *Log) firstRetainedIndex() Index { return l.FirstIndex() - Index(len(l.retained)) }

// entriesToSend is like [Log.Slice], but i may be as low as firstRetainedIndex. It also returns the
// term of the entry before index i.
func (l *Log) entriesToSend(i Index, limit int) (entries []Entry, prevTerm Term) {
	if i >= l.FirstIndex() {
		prevTerm, _ = l.Term(i - 1)
		return l.Slice(i, limit), prevTerm
	}

	offset := int(i - l.firstRetainedIndex())
	prevTerm = l.termBeforeRetained
	if offset > 0 {
		prevTerm = l.retained[offset-1].Term
	}

	retained := l.retained[offset:]
	if limit > 0 && len(retained) >= limit {
		return slices.Clip(retained[:limit]), prevTerm
	}

	// The result continues after the snapshot. A limit of 0 stays 0, which selects all entries.
	remainingLimit := max(limit-len(retained), 0)
	return slices.Concat(retained, l.Slice(l.FirstIndex(), remainingLimit)), prevTerm
}

// Install replaces the log with a snapshot received from another node. If keepSuffix is true, the
// entries after the snapshot's last index are retained.
func (l *Log) Install(s Snapshot, keepSuffix bool) {
	hasSuffix := s.LastIndex < l.LastIndex()
	if hasSuffix && keepSuffix {
		covered := s.LastIndex - l.snapshot.LastIndex
		l.entries, l.digests = l.entries[covered:], l.digests[covered:]
	} else {
		if hasSuffix {
			l.markChanged(s.LastIndex + 1)
		}
		l.entries, l.digests = nil, nil
	}

	l.snapshot = s
	l.discardRetained()
	l.config, l.configIndex = l.configurationAt(l.LastIndex())
}

// Wipe discards all entries and the snapshot.
func (l *Log) Wipe() {
	if l.LastIndex() > 0 {
		*l = newLog(l.initialConfig)
		l.firstChanged = 1
	}
}

// Configuration returns the latest configuration in the log (§6) and the index of its entry. The
// index is 0 if the configuration comes from the snapshot.
func (l *Log) Configuration() (Configuration, Index) { return l.config, l.configIndex }

// configurationAt is like Configuration, but ignores the entries after index to.
func (l *Log) configurationAt(to Index) (Configuration, Index) {
	for i := to; i >= l.FirstIndex(); i-- {
		if e := l.Entry(i); e.Kind == ConfigurationEntry {
			return parseConfiguration(e.Command), i
		}
	}
	return l.snapshot.Configuration, 0
}

// FirstIndex returns the first index after the snapshot.
func (l *Log) FirstIndex() Index { return l.snapshot.LastIndex + 1 }

// LastIndex returns the index of the last entry, or the snapshot's last index if there are no
// entries.
func (l *Log) LastIndex() Index { return l.snapshot.LastIndex + Index(len(l.entries)) }

// LastTerm returns the term of the last entry, 0 for an empty log.
func (l *Log) LastTerm() Term {
	t, _ := l.Term(l.LastIndex())
	return t
}

// Term returns the term of the entry at index i. known is true for the entries in the log and for
// the snapshot's last index, which is 0 (with term 0) until a snapshot is taken.
func (l *Log) Term(i Index) (t Term, known bool) {
	switch {
	case i == l.snapshot.LastIndex:
		return l.snapshot.LastTerm, true
	case i < l.snapshot.LastIndex || i > l.LastIndex():
		return 0, false
	}
	return l.entries[i-l.snapshot.LastIndex-1].Term, true
}

// Entry returns the entry at i, which must be between FirstIndex and LastIndex.
func (l *Log) Entry(i Index) Entry { return l.entries[i-l.snapshot.LastIndex-1] }

// Slice returns up to limit entries starting at index i, or all of them if limit is 0. The index must
// be at least FirstIndex. The caller must not modify the result.
func (l *Log) Slice(i Index, limit int) []Entry {
	if i > l.LastIndex() {
		return nil
	}
	entries := l.entries[i-l.snapshot.LastIndex-1:]
	if limit > 0 && len(entries) > limit {
		entries = entries[:limit]
	}
	return entries[:len(entries):len(entries)] // Appending to the result must not overwrite the log.
}

// Append adds entries to the end of the log.
func (l *Log) Append(entries ...Entry) {
	if len(entries) == 0 {
		return
	}
	first := l.LastIndex() + 1
	l.markChanged(first)

	digest := l.Digest()
	for i := range entries {
		entry := &entries[i]
		if entry.Kind == ConfigurationEntry {
			l.config = parseConfiguration(entry.Command)
			l.configIndex = first + Index(i)
		}
		digest = entry.digest(digest)
		l.digests = append(l.digests, digest)
	}
	l.entries = append(l.entries, entries...)
}

// TruncateFrom removes the entries from index i on (Figure 2, AppendEntries step 3). It never
// removes entries that the snapshot covers.
func (l *Log) TruncateFrom(i Index) {
	if i > l.LastIndex() {
		return
	}
	i = max(i, l.FirstIndex())
	l.markChanged(i)

	// Clones and messages may still refer to the removed entries, so limit the capacity to keep
	// Append from overwriting them.
	kept := int(i - l.FirstIndex())
	l.entries = l.entries[:kept:kept]
	l.digests = l.digests[:kept:kept]

	if l.configIndex >= i { // The latest configuration was removed, so fall back to the previous one (§6).
		l.config, l.configIndex = l.configurationAt(l.LastIndex())
	}
}

// Replace overwrites the entries starting at index i and keeps those that follow. Correct Raft
// never does this; it is used when the rule truncatesTail is off.
func (l *Log) Replace(i Index, entries []Entry) {
	suffix := l.Slice(i+Index(len(entries)), 0)
	l.TruncateFrom(i)
	l.Append(entries...)
	l.Append(suffix...)
}

// Digest returns a hash of all entries in the log, including those that the snapshot covers.
func (l *Log) Digest() uint64 {
	if len(l.digests) == 0 {
		return l.snapshot.Digest
	}
	return l.digests[len(l.digests)-1]
}

// FirstIndexOfTerm returns the first index in the log that has the same term as the entry at i. It
// is used for fast backup (§5.3).
func (l *Log) FirstIndexOfTerm(i Index) Index {
	t, _ := l.Term(i)
	for i > l.FirstIndex() {
		if before, _ := l.Term(i - 1); before != t {
			break
		}
		i--
	}
	return i
}

// LastIndexOfTerm returns the last index whose entry has term t, or 0 if the log
// holds none. It includes the retained entries.
func (l *Log) LastIndexOfTerm(t Term) Index {
	for i := l.LastIndex(); i >= l.FirstIndex(); i-- {
		term, _ := l.Term(i)
		if term == t {
			return i
		}
		if term < t { // Terms do not decrease along a log, so no earlier entry has term t.
			return 0
		}
	}

	for k, e := range slices.Backward(l.retained) {
		if e.Term == t {
			return l.firstRetainedIndex() + Index(k)
		}
	}
	return 0
}

// Clone returns a copy that shares the log's entries. Appending to either log does not affect the
// other.
func (l *Log) Clone() Log {
	c := *l
	c.entries = l.entries[:len(l.entries):len(l.entries)]
	c.digests = l.digests[:len(l.digests):len(l.digests)]
	return c
}

// FirstChanged returns the lowest index that was added or removed since the last call to
// ResetChanged, or 0 if the log is unchanged.
func (l *Log) FirstChanged() Index { return l.firstChanged }

// ResetChanged clears the index that FirstChanged returns.
func (l *Log) ResetChanged() { l.firstChanged = 0 }

func (l *Log) markChanged(i Index) {
	if l.firstChanged == 0 || i < l.firstChanged {
		l.firstChanged = i
	}
}
