package raft

import (
	"math"
	"slices"
)

// persistentState is the state that Figure 2 requires on stable storage.
type persistentState struct {
	term Term
	vote NodeID
	log  Log
}

// pendingWrite is a version of the persistent state that has not been flushed yet. It holds the
// messages that must wait for the flush, because a crash could still undo the state that they
// report.
type pendingWrite struct {
	persistentState
	done bool // done is true if this write has been flushed but an earlier write is still pending.
	held []Message
}

// Disk is the observable state of a slow disk. It is the zero value when no writes are pending.
type Disk struct {
	Writes    uint8 // number of pending writes
	Term      Term  // Term, VotedFor and LastIndex describe the state that is already on disk.
	VotedFor  NodeID
	LastIndex Index
}

// persist queues a write if the last input changed the persistent state, and holds back the
// messages that depend on it (Figure 2: "updated on stable storage before responding to RPCs").
func (n *Node) persist() {
	last := &n.disk
	if len(n.writes) > 0 {
		last = &n.writes[len(n.writes)-1].persistentState
	}

	logChanged := last.log.Digest() != n.Log.Digest() || last.log.snapshot.LastIndex != n.Log.snapshot.LastIndex
	changed := last.term != n.CurrentTerm || last.vote != n.VotedFor || logChanged
	if changed {
		n.writes = append(n.writes, pendingWrite{persistentState: n.capturePersistentState()})
	}

	if len(n.writes) > 0 && len(n.out.Messages) > 0 {
		n.holdMessages(changed)
	}
	n.updateDiskStatus()
}

func (n *Node) capturePersistentState() persistentState {
	return persistentState{term: n.CurrentTerm, vote: n.VotedFor, log: n.Log.Clone()}
}

// markPersisted records the current persistent state as flushed and discards any pending writes.
func (n *Node) markPersisted() {
	if n.slowDisk {
		n.disk, n.writes = n.capturePersistentState(), nil
	}
}

// holdMessages moves the outgoing messages that depend on unflushed state from the output to the
// last pending write. isNewWrite reports whether the current input has queued that write.
func (n *Node) holdMessages(isNewWrite bool) {
	// The output is filtered in place, so that later steps go on filling the same buffer. The journal retains
	// every buffer that holds a message, so a new one for each step would waste memory.
	ready := n.out.Messages[:0]
	var held []Message
	for i, m := range n.out.Messages {
		wasReleased := i < n.released // The message has already waited for its write.
		if !wasReleased && n.needsFlush(&m) {
			held = append(held, m)
		} else {
			ready = append(ready, m)
		}
	}
	if len(held) == 0 {
		return
	}
	n.recordNote(NoteAwaitingFlush, uint64(len(held)))
	n.out.Messages = ready

	// Clones of the node share the earlier writes and their messages, so neither may change in place.
	if !isNewWrite {
		n.writes = slices.Clone(n.writes)
	}
	last := &n.writes[len(n.writes)-1]
	last.held = append(slices.Clip(last.held), held...)
}

// HeldMessages returns the messages that wait for a pending write, oldest first.
func (n *Node) HeldMessages() []Message {
	var held []Message
	for i := range n.writes {
		held = append(held, n.writes[i].held...)
	}
	return held
}

// needsFlush reports whether m must wait for the disk, because a crash could undo the state that it
// reports.
func (n *Node) needsFlush(m *Message) bool {
	switch m.Type {
	case RequestVote:
		return n.Rules.VotesAfterFlush
	case RequestVoteReply:
		return m.OK && n.Rules.VotesAfterFlush
	case AppendEntriesReply, InstallSnapshotReply:
		return m.OK && n.Rules.AcksAfterFlush
	case AppendEntries:
		// "the leader can write to its disk in parallel with replicating" (diss. §10.2.1)
		if n.Rules.ParallelLeaderWrite || len(m.Entries) == 0 {
			return false
		}
		lastSent := m.PrevLogIndex + Index(len(m.Entries))
		return lastSent > n.durableIndex()
	}
	return false
}

// durableIndex returns the highest index up to which the node's log is on disk.
func (n *Node) durableIndex() Index {
	if !n.slowDisk {
		return n.Log.LastIndex()
	}

	// The disk may still hold entries that were replaced in memory, so search backward for the last
	// index at which the two logs agree. An unknown term means that the snapshot on disk covers it.
	i := min(n.disk.log.LastIndex(), n.Log.LastIndex())
	for ; i >= n.Log.FirstIndex(); i-- {
		termInMemory, _ := n.Log.Term(i)
		termOnDisk, known := n.disk.log.Term(i)
		if !known || termInMemory == termOnDisk {
			break
		}
	}
	return i
}

// Flush reports that a pending write has reached the disk, and sends the messages that were waiting
// for it. position is the write's place in the queue, with 0 for the oldest. now is the virtual
// time in milliseconds.
func (n *Node) Flush(now int64, position int) {
	n.beginStep(now)
	if position >= len(n.writes) {
		n.recordNote(NoteNothingToFlush)
		return
	}
	n.completeWrite(position)

	// A leader's own entries and a candidate's own vote may have been waiting for the disk.
	isTermOnDisk := n.disk.term == n.CurrentTerm
	switch {
	case n.Role == Leader:
		n.advanceCommit()
	case n.Role == Candidate && isTermOnDisk && n.hasWonElection():
		n.becomeLeader()
	}
}

// completeWrite marks the pending write at position as flushed, and sends the messages that no longer
// have to wait.
func (n *Node) completeWrite(position int) {
	n.writes = slices.Clone(n.writes) // Clones of the node share the queue.
	n.writes[position].done = true
	isOutOfOrder := !n.writes[0].done
	if !n.Rules.AcksInOrder {
		n.releaseMessages(&n.writes[position])
	}

	// A write survives a crash only once all earlier writes are flushed too.
	for len(n.writes) > 0 && n.writes[0].done {
		n.releaseMessages(&n.writes[0])
		n.disk = n.writes[0].persistentState
		n.writes = n.writes[1:]
	}

	n.recordNote(NoteFlushed, uint64(len(n.writes)))
	if isOutOfOrder {
		n.recordNote(NoteFlushedOutOfOrder, uint64(position))
	}
}

// releaseMessages sends the messages that were waiting for w.
func (n *Node) releaseMessages(w *pendingWrite) {
	for _, m := range w.held {
		n.send(m)
	}
	n.released += len(w.held)
	w.held = nil
}

// losePendingWrites simulates a crash on a slow disk. The argument flushed is the number of pending
// writes, oldest first, that still reach the disk. The remaining writes are lost.
func (n *Node) losePendingWrites(flushed int) {
	if !n.slowDisk {
		return
	}

	flushed = min(flushed, len(n.writes))
	if flushed > 0 {
		n.disk = n.writes[flushed-1].persistentState
	}
	if lost := len(n.writes) - flushed; lost > 0 {
		n.recordNote(NoteWritesLost, uint64(lost))
		n.revertToDisk()
	}
	n.writes = nil
}

// revertToDisk replaces the node's term, vote and log with those on its slow disk.
func (n *Node) revertToDisk() {
	firstChanged := n.durableIndex() + 1
	losesSnapshot := n.disk.log.snapshot.LastIndex != n.Log.snapshot.LastIndex
	if losesSnapshot {
		firstChanged = 1 // Compacted entries can reappear, so the whole log counts as changed.
	}

	n.Log = n.disk.log.Clone()
	n.Log.markChanged(firstChanged)
	n.CurrentTerm = n.disk.term
	n.VotedFor = n.disk.vote
}

// updateDiskStatus recomputes the observable field n.Disk.
func (n *Node) updateDiskStatus() {
	n.Disk = Disk{}
	if waiting := len(n.writes); waiting > 0 {
		n.Disk = Disk{
			Writes:    uint8(min(waiting, math.MaxUint8)),
			Term:      n.disk.term,
			VotedFor:  n.disk.vote,
			LastIndex: n.durableIndex(),
		}
	}
}
