package export

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// NamedRun is one of the two runs that [DiffRuns] compares.
type NamedRun struct {
	Name    string // Name labels the run in the output.
	Journal *trace.Journal
}

// rowsBefore is the number of common rows that a diff shows before the two runs diverge. rowsAfter
// is the number of rows that it shows from each run afterward.
const (
	rowsBefore = 3
	rowsAfter  = 8
)

// DiffRuns describes the first event at which two runs diverge and shows the surrounding trace
// table rows as a diff. Common rows start with a space, rows of a with "-", and rows of b with "+".
func DiffRuns(a, b NamedRun) string {
	first := trace.FirstDifference(a.Journal, b.Journal)
	if first == 0 {
		return fmt.Sprintf("No differences: %s and %s produce the same %d events.\n", a.Name, b.Name, a.Journal.Len())
	}
	width := max(len(a.Name), len(b.Name))
	var out strings.Builder
	fmt.Fprintf(&out, "The runs match up to event %d. Event %d is the first that differs:\n\n", first-1, first)
	for _, line := range [][3]string{{"-", a.Name, describeDivergence(a, b, first)}, {"+", b.Name, describeDivergence(b, a, first)}} {
		fmt.Fprintf(&out, "%s %s  %s\n", line[0], padRight(line[1], width), line[2])
	}
	out.WriteByte('\n')

	before, rowsA := splitRowsAt(a, first)
	_, rowsB := splitRowsAt(b, first)
	for len(rowsA) > 0 && len(rowsB) > 0 && slices.Equal(rowsA[0], rowsB[0]) {
		before, rowsA, rowsB = append(before, rowsA[0]), rowsA[1:], rowsB[1:]
	}
	if len(rowsA)+len(rowsB) == 0 {
		out.WriteString("The difference does not appear in the trace tables.\n")
		return out.String()
	}
	rows := [][]string{append([]string{"Node", "Op"}, nodeNames(max(a.Journal.TotalNodes(), b.Journal.TotalNodes()))...)}
	signs := []string{" "}
	add := func(sign string, more [][]string) {
		rows = append(rows, more...)
		signs = append(signs, slices.Repeat([]string{sign}, len(more))...)
	}
	add(" ", before[max(0, len(before)-rowsBefore):])
	add("-", rowsA[:min(len(rowsA), rowsAfter)])
	add("+", rowsB[:min(len(rowsB), rowsAfter)])
	for i, line := range alignedLines(rows) {
		out.WriteString(signs[i] + " " + line)
	}
	return out.String()
}

// describeDivergence describes how event seq of run differs from the same event of other. It
// compares the node's decisions first, then the messages it sends, then its state changes.
func describeDivergence(run, other NamedRun, seq int) string {
	if seq > run.Journal.Len() {
		return "ends here"
	}
	e := run.Journal.Event(seq)
	phrases := describeEvent(run.Journal, seq)
	if seq > other.Journal.Len() {
		return fmt.Sprintf("%s: %s", e.Node, strings.Join(slices.Concat(phrases[:]...), "; "))
	}
	for i, otherPhrases := range describeEvent(other.Journal, seq) {
		if slices.Equal(phrases[i], otherPhrases) {
			continue
		}
		only := slices.DeleteFunc(phrases[i], func(text string) bool { return slices.Contains(otherPhrases, text) })
		if len(only) == 0 {
			return fmt.Sprintf("%s: does not", e.Node)
		}
		return fmt.Sprintf("%s: %s", e.Node, strings.Join(only, "; "))
	}
	return fmt.Sprintf("%s: %s", e.Node, e.Kind)
}

// fieldParts maps each field that another implementation may leave unreported to its part of the state.
var fieldParts = map[trace.Field]raft.StateParts{
	trace.Role: raft.RolePart, trace.CurrentTerm: raft.TermPart, trace.VotedFor: raft.VotePart, trace.Leader: raft.LeaderPart,
	trace.CommitIndex: raft.CommitPart, trace.NextIndex: raft.ProgressPart, trace.MatchIndex: raft.ProgressPart,
	trace.LastLogIndex: raft.LogPart, trace.SnapshotIndex: raft.LogPart, trace.SnapshotTerm: raft.LogPart, trace.SnapshotDigest: raft.LogPart,
	trace.Voters: raft.ConfigurationPart, trace.OldVoters: raft.ConfigurationPart, trace.Learners: raft.ConfigurationPart,
}

// describeEvent returns three lists of phrases: the node's decisions, the messages it sends, and
// its state changes. It marks the values that are unknown or inferred.
func describeEvent(j *trace.Journal, seq int) (all [3][]string) {
	e, node := j.Event(seq), new(trace.NodeState)
	if nodes := j.StateAt(seq).Nodes; int(e.Node) < len(nodes) {
		node = &nodes[e.Node]
	}
	for _, text := range raft.FormatNotes(e.Notes.All()) {
		all[0] = append(all[0], text)
	}
	for _, m := range e.Created {
		all[1] = append(all[1], fmt.Sprintf("to %s: %s", m.To, m.Render(m.Form().Summary)))
	}
	for _, c := range e.Changes {
		all[2] = append(all[2], fmt.Sprintf("%s becomes %s", c.Field, node.Format(fieldParts[c.Field], fmt.Sprint(c.Value))))
	}
	for _, w := range e.Writes {
		if w.Request != 0 {
			all[2] = append(all[2], fmt.Sprintf("caches its response to request %s", w.Request))
		}
	}
	return all
}

// splitRowsAt returns the run's trace table rows before event seq, and those from seq on.
func splitRowsAt(s NamedRun, seq int) (before, after [][]string) {
	for _, p := range numberSections(trace.Tables(s.Journal)) {
		rows := alignedRows(p.table)[1:]
		for i, row := range rows {
			if p.table.Rows[i].Event < seq {
				before = append(before, row)
			} else {
				after = append(after, row)
			}
		}
	}
	return before, after
}
