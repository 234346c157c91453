package puzzle

import (
	"cmp"
	"iter"
	"math/bits"
	"slices"

	"raftplay/raft"
)

// logID identifies a log in a [logTree]. IDs ascend from the least to the most up-to-date log.
type logID uint8

const (
	emptyLog logID = 0
	// maxTreeLogs is the capacity of a logSet. It exceeds the number of prefixes in any puzzle.
	maxTreeLogs = 256
)

// logSet is a bit set of logs.
type logSet [maxTreeLogs / 64]uint64

// logSetOf returns the set that contains only id.
func logSetOf(id logID) logSet { return logSet{}.with(id) }

func (s logSet) has(id logID) bool { return s[id/64]&(1<<(id%64)) != 0 }

func (s logSet) with(id logID) logSet {
	s[id/64] |= 1 << (id % 64)
	return s
}

func (s logSet) and(t logSet) logSet {
	return logSet{s[0] & t[0], s[1] & t[1], s[2] & t[2], s[3] & t[3]}
}

func (s logSet) or(t logSet) logSet {
	return logSet{s[0] | t[0], s[1] | t[1], s[2] | t[2], s[3] | t[3]}
}

func (s logSet) minus(t logSet) logSet {
	return logSet{s[0] &^ t[0], s[1] &^ t[1], s[2] &^ t[2], s[3] &^ t[3]}
}

func (s logSet) isEmpty() bool { return s[0]|s[1]|s[2]|s[3] == 0 }

// descending yields the members from the most to the least up to date.
func (s logSet) descending() iter.Seq[logID] {
	return func(yield func(logID) bool) {
		const bitsPerWord = 64
		for i := len(s) - 1; i >= 0; i-- {
			for word := s[i]; word != 0; {
				highestBit := bits.Len64(word) - 1
				word &^= 1 << highestBit
				if !yield(logID(i*bitsPerWord + highestBit)) {
					return
				}
			}
		}
	}
}

// A termGroup identifies either one term that has entries in the puzzle, or all the terms between
// two such terms. A term t with entries is group 2t, and the terms without entries that follow it
// are group 2t+1.
type termGroup int

// groupWithEntries returns the group of a term that has entries. The next group holds the terms
// without entries that follow it.
func groupWithEntries(term raft.Term) termGroup { return termGroup(2 * term) }

// treeLog is a log that a node can have at some point in a history. It is either a prefix of one of
// the puzzle's logs, or such a prefix followed by lost entries, which appear in none of them.
//
// One treeLog stands for all logs that have the same prefix and whose lost entries end in the same
// term group. That keeps the tree finite. The cost is that the tree cannot tell which of those logs
// is more up to date, or whether they conflict.
type treeLog struct {
	terms  []raft.Term // terms holds the prefix, without the lost entries.
	group  termGroup   // group is the term group of the last entry.
	isLost bool        // isLost is true if lost entries follow the prefix.
	parent logID       // parent is the prefix if isLost, and otherwise the log without its last entry.

	extensions logSet // extensions holds the logs that start with this one. It is unused if isLost.
	lost       logSet // lost holds the logs that consist of this one and lost entries.
	voters     logSet // voters holds the logs that may be no more up to date than this one (§5.4.1).
}

// rank orders logs by how up to date they are. Logs whose last entries are in the same odd term
// group have the same rank.
func (l *treeLog) rank() int {
	length := len(l.terms)
	if l.isLost {
		length = MaxEntries + 1
	}
	return int(l.group)*(MaxEntries+2) + length
}

// logTree is the prefix tree of a puzzle's logs.
type logTree struct {
	logs  []treeLog
	all   logSet
	terms []raft.Term // terms lists the terms that have entries, in ascending order.
	// base and end hold, for each of those terms, the log before its first entry and the log through
	// its last entry.
	base, end [MaxTerm + 1]logID
}

// newLogTree returns the tree of the prefixes of logs, which must have passed [findInconsistency].
func newLogTree(logs [][]raft.Term) *logTree {
	t := newUnlinkedTree(logs)
	t.link()
	return t
}

// newLogTreeWithLost is like [newLogTree], but the tree also includes the logs with lost entries. It returns nil if
// they do not fit in a logSet.
func newLogTreeWithLost(logs [][]raft.Term) *logTree {
	t := newUnlinkedTree(logs)
	t.logs = append(t.logs, t.listLostLogs()...)
	if len(t.logs) > maxTreeLogs {
		return nil
	}

	slices.SortStableFunc(t.logs, compareRanks)
	t.link()
	return t
}

func compareRanks(a, b treeLog) int { return cmp.Compare(a.rank(), b.rank()) }

// newUnlinkedTree returns a tree that has the distinct prefixes and terms of logs in ascending order. The caller must
// complete it with [logTree.link].
func newUnlinkedTree(logs [][]raft.Term) *logTree {
	t := &logTree{logs: []treeLog{emptyLog: {}}}
	for _, log := range logs {
		for i, term := range log {
			t.logs = append(t.logs, treeLog{terms: log[:i+1], group: groupWithEntries(term)})
			t.terms = append(t.terms, term)
		}
	}
	slices.Sort(t.terms)
	t.terms = slices.Compact(t.terms)

	// By Log Matching, the last term and the length identify a prefix, so logs of equal rank are duplicates.
	slices.SortFunc(t.logs, compareRanks)
	t.logs = slices.CompactFunc(t.logs, func(a, b treeLog) bool { return a.rank() == b.rank() })
	return t
}

// listLostLogs returns the logs that end in lost entries, which a leader once appended but which are in none of the
// puzzle's logs. The tree must contain only the sorted prefixes of the puzzle's logs.
func (t *logTree) listLostLogs() (lost []treeLog) {
	for i, last := range t.logs {
		// The logs are sorted, and only the longest one of each term matters.
		isFinal := i+1 == len(t.logs)
		if !isFinal && t.logs[i+1].group == last.group {
			continue
		}

		// The leader of a term with entries can have appended more of them.
		if len(last.terms) > 0 {
			lost = append(lost, treeLog{terms: last.terms, group: last.group, isLost: true})
		}

		// The leader of a term without entries can have extended any earlier log.
		nextTerm := tipOf(last.terms).term + 1
		nextTermHasEntries := !isFinal && t.logs[i+1].group == groupWithEntries(nextTerm)
		if !nextTermHasEntries {
			groupWithoutEntries := last.group + 1
			for _, prefix := range t.logs[:i+1] {
				lost = append(lost, treeLog{terms: prefix.terms, group: groupWithoutEntries, isLost: true})
			}
		}
	}
	return lost
}

// link sets the parent, the extensions and the possible voters of each log. t.logs must be sorted from the least to the
// most up to date, so that a parent precedes its children.
func (t *logTree) link() {
	for i := range t.logs {
		id := logID(i)
		t.all = t.all.with(id)

		// So far, t.all holds the logs that are no more up to date than this one. Logs of the same rank
		// may vote for each other, so the earlier ones are updated too.
		for j := i; j >= 0 && t.logs[j].rank() == t.logs[i].rank(); j-- {
			t.logs[j].voters = t.all
		}

		if id != emptyLog {
			t.linkToParent(id)
		}

		// A log extends itself and all of its ancestors. The root is handled once, after the loop.
		for ancestor := id; ancestor != emptyLog; ancestor = t.logs[ancestor].parent {
			t.logs[ancestor].extensions = t.logs[ancestor].extensions.with(id)
		}
	}
	t.logs[emptyLog].extensions = t.all
}

// linkToParent sets the parent of a nonempty log, and updates t.base and t.end for its last term. It must be called in
// ascending order of IDs.
func (t *logTree) linkToParent(id logID) {
	log := &t.logs[id]
	if log.isLost {
		log.parent = t.find(log.terms) // log.terms omits the lost entries.
		t.logs[log.parent].lost = t.logs[log.parent].lost.with(id)
		return
	}

	log.parent = t.find(log.terms[:len(log.terms)-1])

	// t.base holds the log before a term's first entry, and t.end holds the log through its last entry.
	term := tipOf(log.terms).term
	isFirstOfTerm := t.end[term] == emptyLog
	if isFirstOfTerm {
		t.base[term] = log.parent
	}
	t.end[term] = id
}

// find returns the longest prefix of log that is a prefix of one of the puzzle's logs.
func (t *logTree) find(log []raft.Term) logID {
	for i := len(t.logs) - 1; ; i-- {
		if l := &t.logs[i]; !l.isLost && startsWith(log, l.terms) {
			return logID(i)
		}
	}
}

// classify returns the treeLog that stands for log.
func (t *logTree) classify(log []raft.Term) logID {
	prefix := t.find(log)
	if t.length(prefix) == len(log) {
		return prefix
	}

	// The remaining entries are lost. Choose the latest term group that is not after that of the last entry.
	group := t.groupOf(tipOf(log).term)
	for lost := range t.logs[prefix].lost.descending() {
		if t.logs[lost].group <= group {
			return lost
		}
	}
	return prefix
}

// groupOf returns the term group of term.
func (t *logTree) groupOf(term raft.Term) termGroup {
	i, found := slices.BinarySearch(t.terms, term)
	if found {
		return groupWithEntries(term)
	}

	// A term without entries is in the group after the last earlier term that has entries, or after term 0.
	var previous raft.Term
	if i > 0 {
		previous = t.terms[i-1]
	}
	return groupWithEntries(previous) + 1
}

// logsThrough returns the logs that end in term group e or earlier.
func (t *logTree) logsThrough(e termGroup) logSet {
	i := len(t.logs) - 1
	for t.logs[i].group > e {
		i--
	}
	return t.logs[i].voters
}

// length returns the number of entries in a log, not counting lost ones.
func (t *logTree) length(id logID) int { return len(t.logs[id].terms) }

// extends reports whether log starts with prefix, which must have no lost entries.
func (t *logTree) extends(log, prefix logID) bool { return t.logs[prefix].extensions.has(log) }

// withoutLost returns a log without its lost entries.
func (t *logTree) withoutLost(id logID) logID {
	if t.logs[id].isLost {
		return t.logs[id].parent
	}
	return id
}

// startsWith reports whether prefix is a prefix of log.
func startsWith(log, prefix []raft.Term) bool {
	return len(prefix) <= len(log) && slices.Equal(log[:len(prefix)], prefix)
}
