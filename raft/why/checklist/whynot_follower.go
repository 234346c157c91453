package checklist

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// This file explains why a leader and one of its followers have not completed an exchange of AppendEntries or
// InstallSnapshot messages.

// becomesLeader reports whether a node becomes the leader in the event e.
func becomesLeader(e *trace.Event) bool {
	role, changed := e.Value(trace.Role)
	return changed && raft.Role(role) == raft.Leader
}

// findElection returns the event in which leader was last elected, or 0 if there is none.
func (a *advisor) findElection(leader *trace.NodeState) int {
	electsLeader := func(e *trace.Event) bool { return e.Node == leader.ID && becomesLeader(e) }
	if e := a.findLastEvent(electsLeader); e != nil {
		return e.Seq
	}
	return 0
}

// isAppend reports whether m is an AppendEntries or InstallSnapshot that leader has sent in its current term.
func isAppend(m *raft.Message, leader *trace.NodeState) bool {
	isReplication := m.Type == raft.AppendEntries || m.Type == raft.InstallSnapshot
	return isReplication && m.From == leader.ID && m.Term == leader.CurrentTerm
}

// isAppendReply reports whether m answers an AppendEntries or InstallSnapshot from leader, and is
// not from an earlier term.
func isAppendReply(m *raft.Message, leader *trace.NodeState) bool {
	isReplication := m.Type == raft.AppendEntriesReply || m.Type == raft.InstallSnapshotReply
	return isReplication && m.To == leader.ID && m.Term >= leader.CurrentTerm
}

// lastIndexIn returns the index through which a follower matches the leader's log if it accepts the request m.
func lastIndexIn(m *raft.Message) raft.Index {
	if m.Type == raft.InstallSnapshot {
		return m.LastLogIndex
	}
	return m.PrevLogIndex + raft.Index(len(m.Entries))
}

// trackAppends follows the requests from leader to the follower id and the replies that the filters select.
func (a *advisor) trackAppends(leader *trace.NodeState, id raft.NodeID, isRequest, isReply messageFilter) exchange {
	return a.trackExchange(a.findElection(leader),
		func(m *raft.Message) bool { return isAppend(m, leader) && m.To == id && isRequest(m) },
		func(m *raft.Message) bool { return isAppendReply(m, leader) && m.From == id && isReply(m) })
}

// manyAttempts is the smallest number of requests for which a checklist reports how often the leader has tried.
const manyAttempts = 3

// describeAppends says what keeps leader and the follower id from completing the exchange x.
func (a *advisor) describeAppends(leader *trace.NodeState, id raft.NodeID, x exchange) []string {
	if obstacle := a.describeLinks(leader.ID, id); obstacle != nil {
		return obstacle
	}
	if a.node(id).CurrentTerm > leader.CurrentTerm {
		return []string{say("%s is in a later term than %s, so it rejects that leader.", id, leader.ID)}
	}

	details := append(a.describeHeldMessage(id, leader.ID), a.describeExchange(x)...)
	if len(x.requests) >= manyAttempts {
		details = append(details, say("%s has made %d attempts with %s.", leader.ID, len(x.requests), id))
	}
	return details
}

// trackUnacknowledged follows the messages that matter for replicating the entry at index to the follower id. Those are
// the rejections, and the messages that reach index or go beyond what the follower has acknowledged.
func (a *advisor) trackUnacknowledged(leader *trace.NodeState, id raft.NodeID, index raft.Index) exchange {
	acknowledged := min(leader.Progress[id].MatchIndex, index-1)
	isRelevantRequest := func(m *raft.Message) bool { return lastIndexIn(m) > acknowledged }
	isRelevantReply := func(m *raft.Message) bool { return !m.OK || m.MatchIndex > acknowledged }
	return a.trackAppends(leader, id, isRelevantRequest, isRelevantReply)
}

// describeReplication says why the follower id has not stored or not acknowledged the leader's entry at index.
func (a *advisor) describeReplication(leader *trace.NodeState, id raft.NodeID, index raft.Index) []string {
	if obstacle := a.describeLinks(leader.ID, id); obstacle != nil {
		return obstacle
	}

	x := a.trackUnacknowledged(leader, id, index)
	messageFates := a.describeAppends(leader, id, x)

	follower := a.node(id)
	if storesEntry(follower, leader, index) {
		text := say("%s has stored entry %d, but that copy counts only once %s receives its acknowledgment.",
			id, index, leader.ID)
		return append(messageFates, text)
	}

	details := a.describeLostEntry(follower, index)
	if match := leader.Progress[id].MatchIndex; match >= index {
		text := say("%s believes that %s has the entry, because its matchIndex is %d.", leader.ID, id, match)
		details = append(details, text)
	} else if needsSnapshot(leader, id) {
		return a.describeSnapshotNeed(leader, id, slices.Concat(details, messageFates))
	}

	wasSent := slices.ContainsFunc(x.requests, func(d delivery) bool { return lastIndexIn(d.message) >= index })
	if !wasSent {
		details = append(details, a.describeUnsentEntry(leader, id, index)...)
	}
	return append(details, messageFates...)
}

// needsSnapshot reports whether leader has compacted the next entry for the follower id, and has not retained it.
func needsSnapshot(leader *trace.NodeState, id raft.NodeID) bool {
	next := leader.Progress[id].NextIndex
	return next > 0 && next+raft.Index(leader.Log.Retained) <= leader.Log.SnapshotIndex
}

// describeSnapshotNeed adds to details that the follower id needs a snapshot from leader. If the transfer keeps
// restarting, a sentence about that replaces details.
func (a *advisor) describeSnapshotNeed(leader *trace.NodeState, id raft.NodeID, details []string) []string {
	if restarts := a.countSnapshotRestarts(leader, id); restarts >= minRounds {
		text := say("%s keeps taking new snapshots, and each restarts the transfer to %s, which has happened %d times.",
			leader.ID, id, restarts)
		details = []string{text}
	}

	next := leader.Progress[id].NextIndex
	return append(details, say("%s needs a snapshot, because %s has compacted entry %d (§7).", id, leader.ID, next))
}

// countSnapshotRestarts returns the number of times that leader has begun to send a newer snapshot to the follower id,
// since its election and since the follower last installed one.
func (a *advisor) countSnapshotRestarts(leader *trace.NodeState, id raft.NodeID) int {
	isSnapshot := func(m *raft.Message) bool { return m.Type == raft.InstallSnapshot && isAppend(m, leader) }
	installed := a.node(id).Log.SnapshotIndex

	// All chunks and retries of one snapshot have the same last index.
	snapshots := map[raft.Index]bool{}
	for _, d := range a.trackMessages(a.findElection(leader), isSnapshot) {
		if d.message.To == id && d.message.LastLogIndex > installed && d.lost == 0 {
			snapshots[d.message.LastLogIndex] = true
		}
	}
	return len(snapshots) - 1 // The first snapshot is no restart. The result is -1 if there is none.
}

// storesEntry reports whether n is known to have the entry that the leader has at index.
func storesEntry(n, leader *trace.NodeState, index raft.Index) bool {
	if index <= min(n.Log.SnapshotIndex, leader.CommitIndex) {
		return true
	}
	// A snapshot keeps only its last term, but logs that agree there also agree before it (§5.3).
	index = max(index, n.Log.SnapshotIndex)
	term := termAt(&leader.Log, index)
	return term != 0 && termAt(&n.Log, index) == term
}

// describeUnsentEntry says why leader has not sent its entry at index to the follower id.
func (a *advisor) describeUnsentEntry(leader *trace.NodeState, id raft.NodeID, index raft.Index) []string {
	next := leader.Progress[id].NextIndex
	needsEarlierEntries := next > 0 && next < index
	if !needsEarlierEntries {
		text := say("%s has not sent entry %d to %s in this term.", leader.ID, index, id)
		return append([]string{text}, a.describeHeldMessage(leader.ID, id)...)
	}

	earlierEntries := index - next
	limit := a.cluster.NodeConfig(leader.ID).Rules.MaxEntries
	if limit > 0 && int(earlierEntries) > limit {
		return []string{say("%s has a backlog of %d entries for %s, and maxEntries limits each message to %d.",
			leader.ID, earlierEntries+1, id, limit)}
	}
	return []string{say("%s has not sent entry %d to %s, which has yet to acknowledge entry %d.",
		leader.ID, index, id, next)}
}

// findLoss returns the latest event in which n lost an entry at index, or nil if there is none or if
// its log reaches index now.
func (a *advisor) findLoss(n *trace.NodeState, index raft.Index) *trace.Event {
	if n.Log.LastIndex() >= index {
		return nil
	}
	return a.findLastEvent(func(e *trace.Event) bool {
		last, isTruncated := e.Value(trace.LogTruncatedTo)
		if e.Node != n.ID || !isTruncated || raft.Index(last) >= index {
			return false
		}
		before := &a.stateAt(e.Seq - 1).Nodes[n.ID]
		return before.Log.LastIndex() >= index
	})
}

// describeLostEntry says how n lost the entry that it once had at index, if its log is now shorter than that.
func (a *advisor) describeLostEntry(n *trace.NodeState, index raft.Index) []string {
	e := a.findLoss(n, index)
	if e == nil {
		return nil
	}

	switch e.Kind {
	case trace.Crash:
		before := &a.stateAt(e.Seq - 1).Nodes[n.ID]
		if before.Disk.Writes > 0 {
			return []string{say("%s crashed before it had flushed entry %d to its disk.", n.ID, index)}
		}
	case trace.Wipe:
		return []string{say("%s lost entry %d when its disk was wiped.", n.ID, index)}
	case trace.Handle:
		m := a.run.Journal().Message(e.Message)
		return []string{say("%s had an entry at index %d, but deleted it when it handled the %s from %s.",
			n.ID, index, m.Type, m.From)}
	}

	if note := findKeyNote(e); note.Code != 0 {
		return []string{say("%s had an entry at index %d, but lost it: it %s.", n.ID, index, quoteNote(note))}
	}
	return nil
}

// describeCommitNotice says why the follower id has not learned from leader that the entry at index is committed.
func (a *advisor) describeCommitNotice(leader *trace.NodeState, id raft.NodeID, index raft.Index) []string {
	// An AppendEntries announces the commit with LeaderCommit, and an InstallSnapshot with LastLogIndex.
	announcesCommit := func(m *raft.Message) bool { return max(m.LeaderCommit, m.LastLogIndex) >= index }
	isRejection := func(m *raft.Message) bool { return !m.OK }
	x := a.trackAppends(leader, id, announcesCommit, isRejection)
	messageFates := a.describeAppends(leader, id, x)

	if len(x.requests) == 0 {
		text := say("%s has sent no AppendEntries to %s since it committed entry %d, "+
			"and only that message carries the commit index (§5.3).", leader.ID, id, index)
		return append(messageFates, text)
	}

	if last := findLastSettled(x.requests); last.handled != 0 {
		return append(a.describeIgnoredCommit(last.message, index), messageFates...)
	}
	return messageFates
}

// describeIgnoredCommit says why the follower that handled the request m did not commit the entry at index, if the
// reason lies in how far m reached.
func (a *advisor) describeIgnoredCommit(m *raft.Message, index raft.Index) []string {
	follower := m.To
	reached := lastIndexIn(m)
	if reached < index {
		return []string{say("The last request that %s handled reached only index %d, "+
			"and a follower commits no further than that (Figure 2).", follower, reached)}
	}
	if a.cluster.NodeConfig(follower).Rules.CommitsWholeMessages && hasUncommittedEnd(m) {
		return []string{say("Because commitsWholeMessages is on, "+
			"%s ignored leaderCommit %d in an AppendEntries that reached index %d.", follower, m.LeaderCommit, reached)}
	}
	return nil
}

// hasUncommittedEnd reports whether m is an AppendEntries that reaches beyond the leader's commit index.
func hasUncommittedEnd(m *raft.Message) bool {
	return m.Type == raft.AppendEntries && m.LeaderCommit < lastIndexIn(m)
}

// describeStaleness says that leader is stale, if a running node leads a later term.
func (a *advisor) describeStaleness(leader *trace.NodeState) []string {
	if newest := a.leader; leader.Role == raft.Leader && newest != nil && newest.CurrentTerm > leader.CurrentTerm {
		return []string{say("%s is a stale leader, because %s has been elected in the later term %d.",
			leader.ID, newest.ID, newest.CurrentTerm)}
	}
	return nil
}
