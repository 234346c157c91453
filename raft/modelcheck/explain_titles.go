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
	before, after := records[0].before, records[len(records)-1].after
	key := phaseKeyOf(&records[0])
	switch key.kind {
	case electionPhase:
		return electionTitle(records, key)
	case commandPhase:
		return commandTitle(records)
	case replicationPhase:
		return replicationTitle(records, key)
	case crashPhase:
		switch prev, cur := before[key.node].Up, after[key.node].Up; {
		case prev && cur:
			return fmt.Sprintf("%s crashes and restarts", key.node)
		case cur:
			return fmt.Sprintf("%s restarts", key.node)
		}
		return fmt.Sprintf("%s crashes", key.node)
	case transferPhase:
		return fmt.Sprintf("%s transfers leadership", key.node)
	case waitPhase:
		return "Time passes"
	}
	switch key.verb {
	case sim.Compact:
		return fmt.Sprintf("%s takes a snapshot", key.node)
	case sim.Flush:
		return fmt.Sprintf("%s flushes its writes to disk", key.node)
	}
	return fmt.Sprintf("%s takes a step", key.node)
}

func electionTitle(records []stepRecord, key phaseKey) string {
	for i := range records {
		prev, cur := &records[i].before[key.node], &records[i].after[key.node]
		if prev.Role == raft.Leader || cur.Role != raft.Leader {
			continue
		}
		for id := range records[i].before {
			if other := &records[i].before[id]; id != int(key.node) && other.Role == raft.Leader && other.CurrentTerm == cur.CurrentTerm {
				return fmt.Sprintf("%s is elected in the same term as %s", key.node, other.ID)
			}
		}
		granted := prev.Granted.With(key.node)
		if m := records[i].msg; m != nil && m.OK {
			granted = granted.With(m.From)
		}
		var nonVoters, ahead raft.NodeSet
		for id := cur.Configuration.Voters.Next(raft.None); id != raft.None; id = cur.Configuration.Voters.Next(id) {
			if granted.Has(id) {
				continue
			}
			nonVoters = nonVoters.With(id)
			if log := &records[i].before[id].Log; log.LastIndex() > 0 && !hasLastEntryOf(&prev.Log, log) {
				ahead = ahead.With(id)
			}
		}
		switch {
		case ahead.Len() == 1:
			return fmt.Sprintf("%s is elected although it lacks %s's last entry", key.node, ahead)
		case nonVoters != 0:
			return fmt.Sprintf("%s is elected without a vote from %s", key.node, formatNodeList(nonVoters))
		}
		return fmt.Sprintf("%s is elected", key.node)
	}
	return fmt.Sprintf("%s requests votes for term %d", key.node, key.term)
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

func commandTitle(records []stepRecord) string {
	for i := range records {
		if m := records[i].msg; m != nil && m.Type == raft.ClientRequest {
			if nodesNamedIn(m.Text) != 0 {
				return fmt.Sprintf("%s receives a membership change: %s", m.To, m.Text)
			}
			if prev, cur := &records[i].before[m.To], &records[i].after[m.To]; cur.Log.LastIndex() > prev.Log.LastIndex() {
				return fmt.Sprintf("%s appends a client command", m.To)
			}
			if slices.ContainsFunc(records[i].events, func(e *trace.Event) bool {
				return slices.ContainsFunc(e.NewMessages, func(m trace.Message) bool { return m.To.IsClient() })
			}) {
				return fmt.Sprintf("%s responds to a client", m.To)
			}
		}
	}
	if m := records[len(records)-1].msg; m != nil && m.To.IsClient() {
		if records[len(records)-1].Do == sim.Drop {
			return fmt.Sprintf("A response from %s is lost", m.From)
		}
		return fmt.Sprintf("A client receives a response from %s", m.From)
	}
	return "A client sends a request"
}

func replicationTitle(records []stepRecord, key phaseKey) string {
	var reached raft.NodeSet
	for i := range records {
		for id := range records[i].before {
			if id == int(key.node) || id == 0 {
				continue
			}
			prev, cur := &records[i].before[id], &records[i].after[id]
			if prev.Log.LastIndex() > 0 && !hasLastEntryOf(&cur.Log, &prev.Log) {
				return fmt.Sprintf("%s overwrites conflicting entries in %s's log", key.node, cur.ID)
			}
			if cur.Log.LastIndex() > prev.Log.LastIndex() {
				reached = reached.With(cur.ID)
			}
		}
	}
	before, after := &records[0].before[key.node], &records[len(records)-1].after[key.node]
	switch {
	case after.CommitIndex > before.CommitIndex:
		return fmt.Sprintf("%s commits entry %d", key.node, after.CommitIndex)
	case before.Role == raft.Leader && after.Role != raft.Leader:
		return fmt.Sprintf("%s steps down", key.node)
	case reached != 0:
		return fmt.Sprintf("%s replicates its log to %s", key.node, formatNodeList(reached))
	}
	return fmt.Sprintf("%s exchanges messages with its followers", key.node)
}

// formatNodeList formats a set of nodes as an English list, such as "N-1, N-2 and N-3".
func formatNodeList(set raft.NodeSet) string {
	return english.WordSeries(strings.Split(set.String(), ", "), "and")
}
