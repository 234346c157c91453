package modelcheck

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// phaseTitle summarizes the outcome of a phase. All steps must have the same phaseKey.
func phaseTitle(records []stepRecord) string {
	key := phaseKeyOf(&records[0])
	switch key.kind {
	case electionPhase:
		return electionTitle(records, key)
	case commandPhase:
		return commandTitle(records)
	case replicationPhase:
		return replicationTitle(records, key)
	case crashPhase:
		return crashTitle(records, key.node)
	case transferPhase:
		return fmt.Sprintf("%s transfers leadership", key.node)
	case waitPhase:
		return "Time passes"
	}

	// A step that fits no kind of phase is identified by its verb.
	switch key.verb {
	case sim.Compact:
		return fmt.Sprintf("%s takes a snapshot", key.node)
	case sim.Flush:
		return fmt.Sprintf("%s flushes its writes to disk", key.node)
	}
	return fmt.Sprintf("%s takes a step", key.node)
}

// crashTitle summarizes a phase in which a node crashes, restarts, or does both.
func crashTitle(records []stepRecord, id raft.NodeID) string {
	wasUp := records[0].before[id].Up
	isUp := records[len(records)-1].after[id].Up
	switch {
	case wasUp && isUp:
		return fmt.Sprintf("%s crashes and restarts", id)
	case isUp:
		return fmt.Sprintf("%s restarts", id)
	}
	return fmt.Sprintf("%s crashes", id)
}

// electionTitle summarizes a phase in which key.node campaigns for key.term.
func electionTitle(records []stepRecord, key phaseKey) string {
	for i := range records {
		record := &records[i]
		wins := record.before[key.node].Role != raft.Leader && record.after[key.node].Role == raft.Leader
		if wins {
			return victoryTitle(record, key.node)
		}
	}
	return fmt.Sprintf("%s requests votes for term %d", key.node, key.term)
}

// victoryTitle names the most remarkable fact about the step in which winner becomes leader.
func victoryTitle(record *stepRecord, winner raft.NodeID) string {
	prev, cur := &record.before[winner], &record.after[winner]
	for id := range record.before {
		other := &record.before[id]
		leadsSameTerm := other.Role == raft.Leader && other.CurrentTerm == cur.CurrentTerm
		if id != int(winner) && leadsSameTerm {
			return fmt.Sprintf("%s is elected in the same term as %s", winner, other.ID)
		}
	}

	// The state before the step lacks the vote that the step delivers.
	granted := prev.Granted.With(winner)
	if m := record.msg; m != nil && m.OK {
		granted = granted.With(m.From)
	}
	missingVotes := cur.Configuration.Voters &^ granted

	var ahead raft.NodeSet // the voters in missingVotes whose last entry the winner lacks
	for _, id := range missingVotes.IDs() {
		if log := &record.before[id].Log; log.LastIndex() > 0 && !hasLastEntryOf(&prev.Log, log) {
			ahead = ahead.With(id)
		}
	}

	switch {
	case ahead.Len() == 1:
		return fmt.Sprintf("%s is elected although it lacks %s's last entry", winner, ahead)
	case missingVotes != 0:
		return fmt.Sprintf("%s is elected without a vote from %s", winner, formatNodeList(missingVotes))
	}
	return fmt.Sprintf("%s is elected", winner)
}

// hasLastEntryOf reports whether log contains the last entry of other, or has a snapshot that
// covers its index.
func hasLastEntryOf(log, other *trace.Log) bool {
	last := other.LastIndex()
	switch {
	case last > log.LastIndex():
		return false
	case last <= log.SnapshotIndex:
		return true
	}
	return log.Entries[last-log.SnapshotIndex-1].Term == other.LastTerm()
}

// commandTitle summarizes a phase that concerns one client request. It prefers to say how a node handles the
// request, and otherwise describes the phase's last step.
func commandTitle(records []stepRecord) string {
	for i := range records {
		record := &records[i]
		m := record.msg
		if !hasType(m, raft.ClientRequest) {
			continue
		}
		switch {
		case nodesNamedIn(m.Text) != 0:
			return fmt.Sprintf("%s receives a membership change: %s", m.To, m.Text)
		case record.after[m.To].Log.LastIndex() > record.before[m.To].Log.LastIndex():
			return fmt.Sprintf("%s appends a client command", m.To)
		case slices.ContainsFunc(record.events, sendsToClient):
			return fmt.Sprintf("%s responds to a client", m.To)
		}
	}

	last := &records[len(records)-1]
	isResponse := last.msg != nil && last.msg.To.IsClient()
	switch {
	case !isResponse:
		return "A client sends a request"
	case last.Do == sim.Drop:
		return fmt.Sprintf("A response from %s is lost", last.msg.From)
	}
	return fmt.Sprintf("A client receives a response from %s", last.msg.From)
}

// sendsToClient reports whether e creates a message to a client.
func sendsToClient(e *trace.Event) bool {
	return slices.ContainsFunc(e.NewMessages, func(m trace.Message) bool { return m.To.IsClient() })
}

// replicationTitle summarizes a phase in which the leader key.node replicates its log. It names the first of these
// effects that occurs: an overwritten entry, a commit, the leader stepping down, and a follower's log growing.
func replicationTitle(records []stepRecord, key phaseKey) string {
	var appended raft.NodeSet
	for i := range records {
		for id := range records[i].before {
			if id == int(key.node) || id == int(raft.None) {
				continue
			}
			prev, cur := &records[i].before[id], &records[i].after[id]
			losesEntries := prev.Log.LastIndex() > 0 && !hasLastEntryOf(&cur.Log, &prev.Log)
			if losesEntries {
				return fmt.Sprintf("%s overwrites conflicting entries in %s's log", key.node, cur.ID)
			}
			if cur.Log.LastIndex() > prev.Log.LastIndex() {
				appended = appended.With(cur.ID)
			}
		}
	}

	before := &records[0].before[key.node]
	after := &records[len(records)-1].after[key.node]
	switch {
	case after.CommitIndex > before.CommitIndex:
		return fmt.Sprintf("%s commits entry %d", key.node, after.CommitIndex)
	case before.Role == raft.Leader && after.Role != raft.Leader:
		return fmt.Sprintf("%s steps down", key.node)
	case appended != 0:
		return fmt.Sprintf("%s replicates its log to %s", key.node, formatNodeList(appended))
	}
	return fmt.Sprintf("%s exchanges messages with its followers", key.node)
}

// formatNodeList formats a set of nodes as an English list, such as "N-1, N-2 and N-3".
func formatNodeList(set raft.NodeSet) string {
	return english.WordSeries(strings.Split(set.String(), ", "), "and")
}
