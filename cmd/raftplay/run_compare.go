package main

import (
	"fmt"
	"io"
	"strings"

	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// linesBefore is the number of common lines that a comparison shows before two runs diverge, and
// linesAfter is the number of lines that it then shows from each run.
const (
	linesBefore = 3
	linesAfter  = 8
)

// comparedRun is one of the two runs in a comparison.
type comparedRun struct {
	sign, name string // The sign starts each line that belongs only to this run.
	journal    *trace.Journal
	lines      []transcriptLine
}

// writeComparison writes the events at which a replay diverges from the original run, in the text
// format, and the invariants that each run violates. The replay is labeled with name.
func writeComparison(w io.Writer, original, replay *trace.Journal, name string) error {
	a := &comparedRun{sign: "-", name: "original rules", journal: original}
	b := &comparedRun{sign: "+", name: name, journal: replay}
	divergence, err := formatDivergence(a, b, terminalColumns(w))
	if err != nil {
		return err
	}
	_, err = io.WriteString(w, divergence+"\n"+a.formatViolations()+b.formatViolations())
	return err
}

// formatDivergence returns the last lines that two runs have in common and the next lines of each run.
// It wraps them at the given number of columns, unless that is 0.
func formatDivergence(a, b *comparedRun, columns int) (string, error) {
	first := trace.FirstDifferenceIgnoringTitles(a.journal, b.journal)
	if first == 0 {
		text := fmt.Sprintf("No differences: %s and %s produce the same %d events.\n", a.name, b.name, a.journal.Len())
		return text, nil
	}

	// Start before the difference, so that there are common lines to show.
	for _, run := range []*comparedRun{a, b} {
		if err := run.describeFrom(max(1, first-eventsPerBatch)); err != nil {
			return "", err
		}
	}
	common := 0
	for common < min(len(a.lines), len(b.lines)) && a.lines[common] == b.lines[common] {
		common++
	}

	heading := fmt.Sprintf("The runs match up to event %d. Event %d is the first that differs.\n", first-1, first)
	hasSameLines := common == len(a.lines) && common == len(b.lines)
	if hasSameLines {
		const notice = "The text format omits every difference. Use --format json to see all details of a run.\n"
		return heading + notice, nil
	}

	lastCommon := a.lines[max(0, common-linesBefore):common]
	paragraphs := []string{
		heading,
		a.formatLines(" ", lastCommon, columns),
		a.formatContinuation(common, columns),
		b.formatContinuation(common, columns),
	}
	return strings.Join(paragraphs, "\n"), nil
}

// formatContinuation returns a heading and at most linesAfter of the run's lines, starting at the index from.
// It wraps them at the given number of columns, unless that is 0.
func (r *comparedRun) formatContinuation(from, columns int) string {
	rest := r.lines[from:]
	shown := rest[:min(len(rest), linesAfter)]
	text := fmt.Sprintf("%s With %s:\n%s", r.sign, r.name, r.formatLines(r.sign, shown, columns))
	switch {
	case len(rest) == 0:
		text += fmt.Sprintf("%s Nothing else happens.\n", r.sign)
	case len(rest) > linesAfter:
		text += fmt.Sprintf("%s The run continues to event %d.\n", r.sign, r.journal.Len())
	}
	return text
}

// describeFrom sets r.lines to the lines for the events from the given one on. It omits violations,
// which a comparison lists separately.
func (r *comparedRun) describeFrom(event int) error {
	return describeEvents(r.journal, event, func(batch []transcriptLine) error {
		for _, line := range batch {
			if !line.isViolation {
				r.lines = append(r.lines, line)
			}
		}
		return nil
	})
}

// formatLines returns lines in the text format, with sign in an additional first column.
func (r *comparedRun) formatLines(sign string, lines []transcriptLine, columns int) string {
	var out strings.Builder
	for _, line := range lines {
		wrapped := line.format(r.journal, max(0, columns-len(sign)))
		for text := range strings.Lines(wrapped + "\n") {
			out.WriteString(sign + text)
		}
	}
	return out.String()
}

// formatViolations lists the invariants that the run violates, one per line.
func (r *comparedRun) formatViolations() string {
	checker := invariant.CheckJournal(r.journal)
	label := r.sign + " " + r.name

	var b strings.Builder
	if event := checker.UncheckedSince(); event > 0 {
		fmt.Fprintf(&b, "%s: too many concurrent requests to check linearizability from event %d on\n", label, event)
	}
	if fault := checker.Fault(); fault != nil {
		fmt.Fprintf(&b, "%s: %s\n", label, fault)
	}
	if len(checker.Violations()) == 0 {
		fmt.Fprintf(&b, "%s: no invariant is violated\n", label)
	}
	for _, v := range checker.Violations() {
		fmt.Fprintf(&b, "%s: %s\n", label, v)
	}
	return b.String()
}
