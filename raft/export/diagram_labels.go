package export

import (
	"fmt"
	"strings"

	"raftplay/raft"
	"raftplay/raft/sentence"
	"raftplay/raft/trace"
)

// The functions in this file return the lines of a diagram's notes. They mark values that are unknown or inferred.

func labelTerm(n *trace.NodeState) string {
	return "Term: " + n.Format(raft.TermPart, fmt.Sprint(n.CurrentTerm))
}

func labelLog(n *trace.NodeState) string {
	return "Log: " + n.Format(raft.LogPart, fmt.Sprintf("index=%d, term=%d", n.Log.LastIndex(), n.Log.LastTerm()))
}

func labelCommit(n *trace.NodeState) string {
	return "Commit: " + n.Format(raft.CommitPart, fmt.Sprintf("index=%d", n.CommitIndex))
}

// labelState describes a node's role, term, log and commit index.
func labelState(n *trace.NodeState) string {
	role := "down"
	if n.Up {
		role = n.Format(raft.RolePart, n.Role.String())
	}
	if role == raft.UnknownText {
		role = "role unknown"
	}
	return sentence.Capitalize(role) + ", term " + n.Format(raft.TermPart, fmt.Sprint(n.CurrentTerm)) + "\n" + labelLog(n) + "\n" + labelCommit(n)
}

// labelChanges describes how e changed its node's role, term, vote, log and commit index. It omits unknown values.
func labelChanges(e *trace.Event, before, after *trace.NodeState) []string {
	var lines []string
	add := func(changed bool, line string) {
		if changed && !strings.HasSuffix(line, raft.UnknownText) {
			lines = append(lines, line)
		}
	}
	changes := func(field trace.Field) bool {
		_, changed := e.Value(field)
		return changed
	}
	lostLeadership := before.Role == raft.Leader && changes(trace.Role)
	add(lostLeadership && !after.Knows(raft.RolePart), "No longer leader")
	add(changes(trace.Role), "Becomes "+after.Format(raft.RolePart, after.Role.String()))
	add(changes(trace.CurrentTerm), labelTerm(after))
	vote := "none"
	if after.VotedFor != raft.None {
		vote = after.VotedFor.String()
	}
	clearedByNewTerm := after.VotedFor == raft.None && changes(trace.CurrentTerm)
	add(changes(trace.VotedFor) && !clearedByNewTerm, "Vote: "+after.Format(raft.VotePart, vote))
	add(changes(trace.SnapshotIndex), "Snapshot: "+after.Format(raft.LogPart, fmt.Sprintf("index=%d", after.Log.SnapshotIndex)))
	add(changes(trace.LogTruncatedTo) || len(e.Entries) > 0, labelLog(after))
	add(changes(trace.CommitIndex), labelCommit(after))
	return lines
}

// labelReason returns the text of a note that explains a decision, without its citation. It returns "" for any other note.
func labelReason(n raft.Note) string {
	kind := n.Code.Kind()
	switch {
	case kind.Flags&raft.Explains == 0:
		return ""
	case n.Code == raft.NoteVoteLate, n.Code == raft.NotePreVoteLate: // Nearly every election has a vote that arrives after the majority.
		return ""
	case n.Code == raft.NoteAwaitingFlush: // With disk latency, nearly every write has this note.
		return "Sends after the flush"
	case kind.Flags&raft.Deviates != 0:
		// A diagram is often shown without its document, so it cannot use the name of a rule.
		_, correctAction, _ := strings.Cut(n.String(), ": ") // For example, "Raft would have stepped down".
		return strings.TrimSuffix(correctAction, ", "+kind.Section)
	case kind.Section == "":
		return capitalizeWord(n.String())
	}
	return capitalizeWord(strings.TrimSuffix(n.String(), ", "+kind.Section))
}
