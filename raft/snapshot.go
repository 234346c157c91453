package raft

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// Snapshot replaces a prefix of the log (§7).
type Snapshot struct {
	LastIndex     Index         // last index covered, or 0 if no snapshot has been taken
	LastTerm      Term          // term of the entry at LastIndex
	Digest        uint64        // hash of all covered entries; see [Log.Digest]
	StateMachine  StateMachine  // state after applying the entry at LastIndex
	Configuration Configuration // latest configuration as of LastIndex
}

// Snapshot returns the log's snapshot. The caller must not modify it.
func (l *Log) Snapshot() *Snapshot { return &l.snapshot }

// Compact makes the node take a snapshot of all applied entries: "each server takes snapshots
// independently, covering just the committed entries in its log" (§7).
func (n *Node) Compact(now int64) { n.CompactUpTo(now, allApplied) }

// allApplied is the limit of a snapshot that covers all applied entries.
const allApplied Index = math.MaxUint64

// CompactUpTo is like [Node.Compact], but the snapshot covers no entry after index limit.
func (n *Node) CompactUpTo(now int64, limit Index) {
	n.beginStep(now)
	if min(limit, n.LastApplied, n.Log.LastIndex()) < n.Log.FirstIndex() {
		n.recordNote(NoteNothingToCompact, uint64(n.LastApplied))
		return
	}
	if n.raftengineDeferSnapshot(limit) {
		return
	}
	n.compact(limit)
}

// compact takes a snapshot of the applied entries through index limit, unless the existing snapshot
// already covers them.
func (n *Node) compact(limit Index) {
	to := min(limit, n.LastApplied, n.Log.LastIndex())
	if to < n.Log.FirstIndex() {
		return
	}

	machine := n.StateMachine
	if to == limit && to < n.LastApplied { // The current state includes entries that the limit excludes.
		machine = n.stateMachineAt(to)
	}
	n.Log.Compact(to, machine, n.Rules.RetainEntries)

	if n.Log.Retained() > 0 {
		n.recordNote(NoteCompactedRetaining, uint64(to), uint64(n.Log.firstRetainedIndex()))
	} else {
		n.recordNote(NoteCompacted, uint64(to), uint64(n.Log.LastIndex()-to))
	}
	n.reconfigure() // A joining node may have had no configuration until now.
}

// stateMachineAt returns the state machine, including its sessions, as it was after the entry at
// index to was applied. Like a restart, it applies the log on top of the current snapshot, but it
// does so in a copy of the node.
func (n *Node) stateMachineAt(to Index) StateMachine {
	// The copy must only apply entries. It answers no clients, takes no snapshot, and stops at commitIndex.
	replay := n.Clone()
	replay.Role = Follower
	replay.reads = nil
	replay.Rules.SnapshotAfter = 0
	replay.Rules.AppliesCommittedOnly = true

	snapshot := n.Log.Snapshot()
	replay.StateMachine = snapshot.StateMachine.Clone()
	replay.LastApplied = snapshot.LastIndex
	replay.CommitIndex = to
	replay.applyCommitted()
	return replay.StateMachine
}

// maybeCompact takes a snapshot when the log has more than snapshotAfter entries (§7: "when the log
// reaches a fixed size"). It postpones a snapshot that would cover entries added in the current
// step, so that the journal records every entry. The node also postpones the snapshot until joint consensus
// has ended.
func (n *Node) maybeCompact() {
	threshold := n.Rules.SnapshotAfter // A threshold of 0 turns automatic snapshots off.
	isDue := threshold != 0 && len(n.Log.entries) > threshold
	if !isDue || n.Configuration.isJoint() {
		return
	}

	firstChanged := n.Log.FirstChanged()
	wouldCoverNewEntries := firstChanged != 0 && firstChanged <= n.LastApplied
	if !wouldCoverNewEntries {
		n.compact(allApplied)
	}
}

// maybeCompactAsSoleVoter takes a snapshot that [Node.maybeCompact] has postponed. A leader that is
// its own majority applies each entry in the step that appends it, so it would otherwise postpone
// every snapshot.
func (n *Node) maybeCompactAsSoleVoter() {
	if n.Configuration.Voters == SetOf(n.ID) && n.LastApplied == n.Log.LastIndex() {
		n.maybeCompact()
	}
}

// sendSnapshot sends the snapshot, or its next chunk, to a follower whose next entry, at index next, has
// been compacted (§7).
func (n *Node) sendSnapshot(to NodeID, next Index) {
	snapshot := n.Log.Snapshot()
	flow := &n.Replication[to]
	if flow.Snapshot != snapshot.LastIndex { // The leader has not sent any part of this snapshot yet.
		flow.Snapshot = snapshot.LastIndex
		flow.Offset = 0
	}
	flow.Sent = snapshot.LastIndex

	// Offsets and chunk sizes count keys, not bytes.
	keyCount := len(snapshot.StateMachine.pairs)
	start := int(flow.Offset)
	end := keyCount
	if n.Rules.ChunkedSnapshots {
		end = min(start+n.Rules.ChunkSize, keyCount)
	}
	chunk := *snapshot
	chunk.StateMachine = snapshot.StateMachine.chunk(start, end)

	n.recordNote(NoteSnapshotNeeded, uint64(to), uint64(next), uint64(snapshot.LastIndex))
	n.sendToFollower(Message{
		Type:         InstallSnapshot,
		To:           to,
		Term:         n.CurrentTerm,
		LastLogIndex: snapshot.LastIndex,
		LastLogTerm:  snapshot.LastTerm,
		Offset:       flow.Offset,
		Data:         &chunk,
		Done:         end == keyCount,
		Round:        flow.Round,
	})
}

// handleInstallSnapshot implements the receiver side of InstallSnapshot. The numbered comments are the steps of
// Figure 13.
func (n *Node) handleInstallSnapshot(m *Message) {
	n.maybeStepDown(m)
	if handled := n.raftengineRejectSnapshot(m); handled {
		return
	}

	// 1. Reply immediately if term < currentTerm.
	if m.Term < n.CurrentTerm && n.Rules.RejectsStaleLeaders {
		n.recordNote(NoteAppendStaleTerm, uint64(m.Term), uint64(n.CurrentTerm))
		n.maybeResetElectionTimer()
		n.replyToSnapshot(m, Message{Stale: true})
		return
	}
	if !n.followSender(m) {
		return
	}

	// A snapshot of entries that the node has already committed could roll its state machine back.
	if m.LastLogIndex <= n.CommitIndex && n.Rules.IgnoresOldSnapshots {
		n.recordNote(NoteSnapshotOld, uint64(m.LastLogIndex), uint64(n.CommitIndex))
		n.replyToSnapshot(m, Message{OK: true, MatchIndex: m.LastLogIndex})
		return
	}

	// 2. to 4. Store the chunk. If more are needed, reply with the offset at which the leader must continue.
	if isComplete := n.storeChunk(m); !isComplete {
		n.replyToSnapshot(m, Message{Offset: n.keysReceived(m)})
		return
	}

	// 5. to 8. Replace the log and the state machine.
	oldCommit := n.CommitIndex
	n.installSnapshot(n.incomingSnapshot)
	n.checkRemoval(m, oldCommit)
	n.incomingSnapshot = Snapshot{}
	n.replyToSnapshot(m, Message{OK: true, MatchIndex: m.LastLogIndex})
}

// storeChunk adds the chunk in m to the incoming snapshot, unless the chunk is out of order (Figure 13). It reports
// whether the snapshot is now complete.
func (n *Node) storeChunk(m *Message) (isComplete bool) {
	switch {
	case m.Offset == 0:
		// 2. Create new snapshot file if first chunk (offset is 0).
		n.incomingSnapshot = m.snapshot()
	case n.isNextChunk(m):
		// 3. Write data into snapshot file at given offset.
		n.incomingSnapshot.StateMachine.appendChunk(m.snapshot().StateMachine)
	default:
		n.recordNote(NoteChunkOutOfOrder, uint64(m.Offset), uint64(n.keysReceived(m)))
		return false
	}

	// 4. Wait for more data chunks if done is false.
	if !m.Done {
		n.recordNote(NoteChunkStored, uint64(n.keysReceived(m)))
	}
	return m.Done
}

// snapshot returns the snapshot or chunk that the message carries.
func (m *Message) snapshot() Snapshot {
	if m.Data == nil {
		return Snapshot{LastIndex: m.LastLogIndex, LastTerm: m.LastLogTerm}
	}
	return *m.Data
}

// isNextChunk reports whether m continues the partially received snapshot where it ends.
func (n *Node) isNextChunk(m *Message) bool {
	incoming := &n.incomingSnapshot
	isSameSnapshot := incoming.LastIndex == m.LastLogIndex && incoming.LastTerm == m.LastLogTerm
	return isSameSnapshot && int(m.Offset) == len(incoming.StateMachine.pairs)
}

// keysReceived returns how many keys of the snapshot in m the node has received so far.
func (n *Node) keysReceived(m *Message) uint16 {
	if n.incomingSnapshot.LastIndex != m.LastLogIndex || n.incomingSnapshot.LastTerm != m.LastLogTerm {
		return 0
	}
	return uint16(len(n.incomingSnapshot.StateMachine.pairs))
}

// replyToSnapshot fills in the fields that every InstallSnapshotReply carries and sends reply to
// the sender of m.
func (n *Node) replyToSnapshot(m *Message, reply Message) {
	reply.Type = InstallSnapshotReply
	reply.To = m.From
	reply.Term = n.CurrentTerm
	reply.Wipes = n.wipes

	// The reply echoes these fields, so that the leader can tell which request it answers.
	reply.LastLogIndex = m.LastLogIndex
	reply.Round = m.Round
	reply.Incarnation = m.Incarnation
	n.send(reply)
}

// installSnapshot replaces the log, or a prefix of it, with a fully received snapshot (Figure 13,
// steps 5 to 8).
func (n *Node) installSnapshot(s Snapshot) {
	localTerm, known := n.Log.Term(s.LastIndex)
	matches := known && localTerm == s.LastTerm
	conflicts := known && !matches
	if conflicts && !n.Rules.SnapshotDiscardsLog {
		n.recordNote(NoteSnapshotSkipped, uint64(s.LastIndex), uint64(localTerm), uint64(s.LastTerm))
		return
	}

	suffixLength := n.Log.LastIndex() - min(s.LastIndex, n.Log.LastIndex())
	keepSuffix := matches && n.Rules.SnapshotKeepsSuffix
	switch {
	case s.LastIndex < n.Log.FirstIndex():
		// The snapshot is no newer than the node's own, so the log is unaffected.
	case keepSuffix:
		// 6. If existing log entry has same index and term as snapshot's last included entry,
		// retain log entries following it.
		n.recordNote(NoteSnapshotLogKept, uint64(s.LastIndex), uint64(s.LastTerm), uint64(suffixLength))
		n.Log.Install(s, keepSuffix)
	default:
		// 7. Discard the entire log.
		n.recordNote(NoteSnapshotLogDiscarded, uint64(s.LastIndex), uint64(s.LastTerm), uint64(suffixLength))
		n.Log.Install(s, keepSuffix)
	}

	// 8. Reset state machine using snapshot contents (and load snapshot's cluster configuration).
	n.reconfigure()
	n.StateMachine = s.StateMachine.Clone()
	n.StateMachine.responsesEvicted = true
	n.CommitIndex = max(n.CommitIndex, s.LastIndex)
	n.LastApplied = max(n.LastApplied, s.LastIndex)
	n.applyCommitted()
}

// handleInstallSnapshotReply implements the leader side of InstallSnapshot. It sends the next
// chunk, or the entries that follow the snapshot.
func (n *Node) handleInstallSnapshotReply(m *Message) {
	if !n.acceptReply(m) {
		return
	}

	switch {
	case m.Stale:
		n.recordNote(NoteRejectedForTerm, uint64(m.From), uint64(n.Progress[m.From].NextIndex))
	case m.OK:
		// Installing a snapshot acknowledges all the entries that it covers.
		if handled := n.raftengineProbeAfterSnapshot(m); !handled {
			n.handleAppendAccepted(m)
		}
	default:
		n.handleChunkReply(m)
	}
}

// handleChunkReply handles the InstallSnapshotReply m from a follower that has only the first m.Offset
// keys of the snapshot that ends at m.LastLogIndex.
func (n *Node) handleChunkReply(m *Message) {
	next := n.Progress[m.From].NextIndex
	isPastSnapshot := next >= m.LastLogIndex+1
	canSendEntries := next >= n.Log.firstRetainedIndex()
	if isPastSnapshot || canSendEntries {
		n.recordNote(NoteSnapshotNoLongerNeeded, uint64(m.From), uint64(m.LastLogIndex))
		return
	}

	// A lower offset is not ignored, because the follower may have restarted.
	flow := &n.Replication[m.From]
	isOutdated := m.LastLogIndex != flow.Snapshot || m.Round != flow.Round
	isDuplicate := m.Offset == flow.Offset && m.Offset > 0
	if isOutdated || isDuplicate {
		n.recordNote(NoteChunkOld, uint64(m.From), uint64(flow.Offset))
		return
	}

	if latest := n.Log.Snapshot().LastIndex; flow.Snapshot != latest {
		// The leader has taken another snapshot, so sendSnapshot starts over.
		n.recordNote(NoteSnapshotRestarted, uint64(m.From), uint64(m.Offset), uint64(latest))
	} else {
		n.recordNote(NoteChunkReceived, uint64(m.From), uint64(m.Offset))
		flow.Offset = m.Offset
	}
	n.sendSnapshot(m.From, next)
}

// chunk returns the keys in positions [from, to) as a snapshot chunk. The last chunk also carries
// the rest of the state machine, which describes the clients.
func (s *StateMachine) chunk(from, to int) StateMachine {
	part := StateMachine{pairs: s.pairs[from:to:to], digest: s.digest}
	if to-from < len(s.pairs) { // A message that outlives the snapshot must not keep the other keys in memory.
		part.pairs = slices.Clone(part.pairs)
	}

	if to == len(s.pairs) {
		part.responses = slices.Clip(s.responses)
		part.sessions = s.sessions
		part.jointRequest = s.jointRequest
	}
	return part
}

// appendChunk adds the next snapshot chunk to a partially received state machine.
func (s *StateMachine) appendChunk(next StateMachine) {
	s.pairs = append(s.pairs[:len(s.pairs):len(s.pairs)], next.pairs...)
	s.responses, s.sessions, s.jointRequest = next.responses, next.sessions, next.jointRequest
}

// String describes the contents of a snapshot or chunk, such as "x = 1, y = 2; 3 answers; members
// N-1 N-2 N-3". Journal hashes cover this text, so its wording must not change.
func (s *Snapshot) String() string {
	if s == nil {
		return ""
	}
	pairs := make([]string, len(s.StateMachine.pairs))
	for i, p := range s.StateMachine.pairs {
		pairs[i] = p.Key + " = " + p.Value
	}

	text := "no keys"
	if len(pairs) > 0 {
		text = strings.Join(pairs, ", ")
	}
	if n := len(s.StateMachine.responses); n > 0 {
		text += "; " + strconv.Itoa(n) + " answers"
	}
	return text + "; members " + s.Configuration.String()
}
