package invariant

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// checkSnapshot processes a snapshot that the event's node took or installed. The checker retains
// complete logs, so compaction changes nothing. For an installed snapshot, it finds the log with
// the same digest and adopts that log's entries. A snapshot that matches no log violates State
// Machine Safety.
func (c *Checker) checkSnapshot(e *trace.Event, n *node) {
	index, changed := e.Value(trace.SnapshotIndex)
	if !changed {
		return
	}
	if index == 0 { // The disk was wiped.
		n.log = entryLog{}
		n.installedUpTo = 0
		n.snapshotIndex = 0
		n.truncateConfigEntries()
		return
	}

	if raft.Index(index) < n.snapshotIndex {
		// A crash lost the latest snapshot. The event's entries restore the rest of the log.
		n.log = n.log.prefix(int(index))
		n.installedUpTo = min(n.installedUpTo, raft.Index(index))
		n.truncateConfigEntries()
	}
	n.snapshotIndex = raft.Index(index)

	digest, _ := e.Value(trace.SnapshotDigest)
	if !matchesSnapshot(n.log, index, digest) {
		c.installSnapshot(e, n, index, digest)
	}
}

// installSnapshot replaces the log of n with the entries that a snapshot through index covers. It takes
// them from a node whose log has the snapshot's digest, and reports a violation if there is no such node.
func (c *Checker) installSnapshot(e *trace.Event, n *node, index, digest uint64) {
	for id := raft.NodeID(1); id <= c.maxID; id++ {
		if source := &c.nodes[id]; matchesSnapshot(source.log, index, digest) {
			n.log = source.log.prefix(int(index))
			n.installedUpTo = raft.Index(index)
			n.configEntries = source.configEntries
			n.truncateConfigEntries()
			return
		}
	}

	c.reportViolation(StateMachineSafety, e, func(f *Finding) {
		term, _ := e.Value(trace.SnapshotTerm)
		last := EntryID{Index: raft.Index(index), Term: raft.Term(term)}
		f.Entries = []EntryID{last}
		f.Text = fmt.Sprintf("%s has a snapshot through entry %s that does not match any node's log", e.Node, last)
	})
	n.log = entryLog{len: int(index)} // The covered entries are unknown.
	n.truncateConfigEntries()
}

// matchesSnapshot reports whether the prefix of log through index has the given snapshot digest.
func matchesSnapshot(log entryLog, index, digest uint64) bool {
	return uint64(log.len) >= index && trace.TruncateDigest(log.at(int(index)-1).prefixDigest) == digest
}
