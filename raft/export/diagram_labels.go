package export

import (
	"fmt"
	"slices"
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

	term := n.Format(raft.TermPart, fmt.Sprint(n.CurrentTerm))
	return sentence.Capitalize(role) + ", term " + term + "\n" + labelLog(n) + "\n" + labelCommit(n)
}

// labelChanges describes how e changed its node's role, term, vote, log and commit index. It omits unknown values.
func labelChanges(e *trace.Event, before, after *trace.NodeState) []string {
	changed := func(field trace.Field) bool {
		_, ok := e.Value(field)
		return ok
	}

	var lines []string
	if changed(trace.Role) {
		// Another implementation may report only whether it is the leader.
		if before.Role == raft.Leader && !after.Knows(raft.RolePart) {
			lines = append(lines, "No longer leader")
		}
		lines = append(lines, "Becomes "+after.Format(raft.RolePart, after.Role.String()))
	}
	if changed(trace.CurrentTerm) {
		lines = append(lines, labelTerm(after))
	}
	voteClearedByNewTerm := after.VotedFor == raft.None && changed(trace.CurrentTerm)
	if changed(trace.VotedFor) && !voteClearedByNewTerm {
		lines = append(lines, "Vote: "+after.Format(raft.VotePart, after.VotedFor.String()))
	}

	if changed(trace.SnapshotIndex) {
		snapshot := fmt.Sprintf("index=%d", after.Log.SnapshotIndex)
		lines = append(lines, "Snapshot: "+after.Format(raft.LogPart, snapshot))
	}
	if changed(trace.LogTruncatedTo) || len(e.Entries) > 0 {
		lines = append(lines, labelLog(after))
	}
	if changed(trace.CommitIndex) {
		lines = append(lines, labelCommit(after))
	}

	hasUnknownValue := func(line string) bool { return strings.HasSuffix(line, raft.UnknownText) }
	return slices.DeleteFunc(lines, hasUnknownValue)
}

// labelReason returns the text of a note that explains a decision, without its citation. It
// returns "" for any other note.
func labelReason(n raft.Note) string {
	kind := n.Code.Kind()
	switch {
	case kind.Flags&raft.Explains == 0:
		return ""
	case n.Code == raft.NoteVoteLate, n.Code == raft.NotePreVoteLate:
		// Nearly every election has a vote that arrives after the majority.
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
