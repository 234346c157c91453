package raft

import "reflect"

// UnsharedBytes returns the heap memory that n holds in addition to prev, before the allocator
// rounds it up. n must be a clone of prev that has since handled at most one input.
func (n *Node) UnsharedBytes(prev *Node) int {
	bytes := sizeOf[Node]() + n.outputBytes()

	bytes += unsharedBytes(n.Log.entries, prev.Log.entries)
	bytes += unsharedBytes(n.Log.digests, prev.Log.digests)
	bytes += unsharedBytes(n.Log.retained, prev.Log.retained)

	bytes += n.StateMachine.unsharedBytes(&prev.StateMachine)
	bytes += n.incomingSnapshot.StateMachine.unsharedBytes(&prev.incomingSnapshot.StateMachine)
	if n.Log.snapshot.LastIndex != prev.Log.snapshot.LastIndex {
		// A new snapshot can share memory with the node's state machine, which is counted above.
		bytes += n.Log.snapshot.StateMachine.unsharedBytes(&n.StateMachine)
	}

	bytes += unsharedBytes(n.reads, prev.reads)
	bytes += unsharedBytes(n.writes, prev.writes)
	if len(n.writes) > 0 { // An input adds held messages only to the last write.
		bytes += unsharedBytes(n.writes[len(n.writes)-1].held, nil)
	}
	if n.keptProgress != prev.keptProgress {
		bytes += sizeOf[[MaxNodes + 1]Progress]()
	}
	return bytes
}

// outputBytes returns the heap memory of the node's output, apart from what it shares with the log.
func (n *Node) outputBytes() int {
	bytes := unsharedBytes(n.out.Messages, nil) + unsharedBytes(n.out.Notes, nil)
	for i := range n.out.Messages {
		m := &n.out.Messages[i]
		if m.Data != nil {
			bytes += sizeOf[Snapshot]() + unsharedBytes(m.Data.StateMachine.pairs, n.Log.snapshot.StateMachine.pairs)
		}
		if len(n.Log.retained) > 0 { // Entries that span the snapshot's last index are copied.
			bytes += unsharedBytes(m.Entries, n.Log.entries)
		}
	}
	return bytes
}

func (s *StateMachine) unsharedBytes(prev *StateMachine) int {
	return unsharedBytes(s.pairs, prev.pairs) +
		unsharedBytes(s.responses, prev.responses) +
		unsharedBytes(s.sessions, prev.sessions)
}

// unsharedBytes returns the size of the array behind s, or 0 if s starts or ends where prev does.
func unsharedBytes[T any](s, prev []T) int {
	if len(s) > 0 && len(prev) > 0 {
		sameStart := &s[0] == &prev[0]
		sameEnd := &s[len(s)-1] == &prev[len(prev)-1]
		if sameStart || sameEnd {
			return 0
		}
	}
	return cap(s) * sizeOf[T]()
}

func sizeOf[T any]() int { return int(reflect.TypeFor[T]().Size()) }
