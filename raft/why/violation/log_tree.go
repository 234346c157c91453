package violation

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// entry is a log entry together with all entries before it, so it also represents the log that ends
// with it. Two logs are equal if and only if their last entries are the same pointer.
type entry struct {
	raft.Entry
	index      raft.Index
	parent     *entry
	jump       *entry // jump is an ancestor, chosen as in a skew-binary list so that a lookup takes logarithmic time.
	lastConfig *entry // lastConfig is the latest configuration entry in the log, or nil.
	digest     uint64
	origin     int         // origin is the event in which this log first existed.
	creator    raft.NodeID // creator is the node of that event.
}

// logTree holds every log that any node has had, including the entries that snapshots cover.
type logTree struct {
	root     *entry            // root is the empty log.
	byDigest map[uint64]*entry // byDigest is keyed by the digest that the journal records for a snapshot.
}

func newLogTree() logTree {
	root := &entry{}
	root.parent, root.jump = root, root
	return logTree{root, map[uint64]*entry{}}
}

// update returns a node's log after event e, given its log before the event and its visible log
// after the event.
func (t logTree) update(log *entry, visible *trace.Log, e *trace.Event) *entry {
	added := e.Entries
	if _, changed := e.Value(trace.SnapshotIndex); changed {
		// Rebuild the log from the new snapshot if the old log lacks any entry that precedes the added ones.
		covered := t.snapshotLog(visible, e)
		lastKept := visible.LastIndex() - raft.Index(len(added))
		if !log.contains(covered) || log.index < lastKept {
			log = covered
			added = visible.Entries
		}
	}

	log = log.prefix(visible.LastIndex() - raft.Index(len(added)))
	for _, next := range added {
		log = t.extend(log, next, e)
	}
	return log
}

// snapshotLog returns the log that the snapshot in visible covers. If no node has had that log, it
// returns a log of placeholders.
func (t logTree) snapshotLog(visible *trace.Log, e *trace.Event) *entry {
	if known := t.byDigest[visible.SnapshotDigest]; known != nil && known.index == visible.SnapshotIndex {
		return known
	}
	log := t.root
	for log.index < visible.SnapshotIndex {
		log = t.extend(log, raft.Entry{Term: visible.SnapshotTerm, Command: "unknown command"}, e)
	}
	return log
}

// extend returns the log that consists of parent followed by next.
func (t logTree) extend(parent *entry, next raft.Entry, e *trace.Event) *entry {
	digest := next.DigestAfter(parent.digest)
	if known := t.byDigest[trace.TruncateDigest(digest)]; known != nil && known.parent == parent {
		return known
	}

	x := &entry{
		Entry:      next,
		index:      parent.index + 1,
		parent:     parent,
		jump:       parent,
		lastConfig: parent.lastConfig,
		digest:     digest,
		origin:     e.Seq,
		creator:    e.Node,
	}
	// As in a skew-binary list, two consecutive jumps of equal length merge into one.
	if parent.index-parent.jump.index == parent.jump.index-parent.jump.jump.index {
		x.jump = parent.jump.jump
	}
	if next.Kind == raft.ConfigurationEntry {
		x.lastConfig = x
	}
	t.byDigest[trace.TruncateDigest(digest)] = x
	return x
}

// prefix returns the log through index i, or the whole log if it is shorter.
func (x *entry) prefix(i raft.Index) *entry {
	for x.index > i {
		if x.jump.index >= i {
			x = x.jump
		} else {
			x = x.parent
		}
	}
	return x
}

// contains reports whether the log has the entry other and all entries before it.
func (x *entry) contains(other *entry) bool { return x.prefix(other.index) == other }

// commonPrefix returns the longest log that both x and y contain.
func commonPrefix(x, y *entry) *entry {
	x, y = x.prefix(y.index), y.prefix(x.index)
	for x != y {
		if x.jump != y.jump {
			x, y = x.jump, y.jump
		} else {
			x, y = x.parent, y.parent
		}
	}
	return x
}

// String names the entry by its index and term, such as "entry 3 from term 2".
func (x *entry) String() string { return fmt.Sprintf("entry %d from term %d", x.index, x.Term) }

// withContent names the entry and its content, such as "entry 3 from term 2 (set x 1)".
func (x *entry) withContent() string { return fmt.Sprintf("%s (%s)", x, x.content()) }

// inTerm is like withContent for a sentence that already names the term t. It omits the entry's term
// if that is t.
func (x *entry) inTerm(t raft.Term) string {
	if x.Term != t {
		return x.withContent()
	}
	return fmt.Sprintf("entry %d (%s)", x.index, x.content())
}

func (x *entry) content() string {
	switch x.Kind {
	case raft.CommandEntry:
		return x.Command
	case raft.ConfigurationEntry:
		return "configuration " + x.Command
	default:
		return x.Kind.Info().Label
	}
}

// excerptLength is the maximum number of entries in a [LogExcerpt].
const excerptLength = 4

// excerpts returns the entries at the same few indexes in the log of each state. These are the disputed index and
// the indexes in shown. Any remaining columns, up to excerptLength, show the indexes just before the highest one.
func excerpts(disputed raft.Index, shown []raft.Index, states ...state) (out []LogExcerpt) {
	indexes := slices.Compact(slices.Sorted(slices.Values(append(shown, disputed))))
	for i := slices.Max(indexes); i > 0 && len(indexes) < excerptLength; i-- {
		if position, isListed := slices.BinarySearch(indexes, i); !isListed {
			indexes = slices.Insert(indexes, position, i)
		}
	}

	for _, s := range states {
		excerpt := LogExcerpt{Node: s.node, Event: s.seq, Index: disputed, Entries: []LogEntry{}}
		for _, i := range indexes {
			if x := s.log.prefix(i); x.index == i {
				excerpt.Entries = append(excerpt.Entries, LogEntry{Index: i, Term: x.Term, Text: x.content()})
			}
		}
		out = append(out, excerpt)
	}
	return out
}
