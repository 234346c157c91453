package main

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strconv"

	"raftplay/cmd/internal/bugfinder/report"
	"raftplay/cmd/internal/render/jsvm"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// extendTranscriptJS uses the front end's Transcript class, so that the terminal and the page describe
// an event in the same words.
var extendTranscriptJS = jsvm.Function{
	Module: "js/export/transcript.js",
	Call: `(journal, { from, isComplete }, { Transcript }) =>
		(globalThis.transcript ??= new Transcript(journal, from)).extend(isComplete)`,
}

// eventsPerBatch is the number of events that are described at a time. The interpreter needs a
// fraction of a second for them.
const eventsPerBatch = 1000

// transcriptLine describes the event Seq, a violation in that event, or the repeating pattern that starts with it.
type transcriptLine struct {
	Seq         int
	Text        string
	isViolation bool
}

// describeEvents describes the events of journal, starting at the event from, and passes the lines to emit in
// batches. The line for a violation follows the lines for its event.
func describeEvents(journal *trace.Journal, from int, emit func([]transcriptLine) error) error {
	var violations []transcriptLine
	for _, v := range invariant.CheckJournal(journal).Violations() {
		if v.Event >= from {
			violations = append(violations, transcriptLine{Seq: v.Event, Text: v.String(), isViolation: true})
		}
	}

	interpreter, err := extendTranscriptJS.Open(journal)
	if err != nil {
		return err
	}
	defer interpreter.Close()

	for upTo := 0; upTo < journal.Len(); {
		upTo = min(upTo+eventsPerBatch, journal.Len())
		isComplete := upTo == journal.Len()
		request := map[string]any{"from": from, "isComplete": isComplete}
		var described []transcriptLine
		if err := interpreter.Invoke(upTo, request, &described); err != nil {
			return err
		}

		var lines []transcriptLine
		lines, violations = mergeViolations(described, violations)
		if isComplete {
			lines = append(lines, violations...)
		}
		if err := emit(lines); err != nil {
			return err
		}
	}
	return nil
}

// mergeViolations inserts each violation before the first line that describes a later event. It also returns the
// violations for which there is no such line. Both lists must be in the order of their events.
func mergeViolations(lines, violations []transcriptLine) (merged, remaining []transcriptLine) {
	for _, line := range lines {
		for len(violations) > 0 && violations[0].Seq < line.Seq {
			merged = append(merged, violations[0])
			violations = violations[1:]
		}
		merged = append(merged, line)
	}
	return merged, violations
}

// wholeRun is the section number that selects all sections.
const wholeRun = 0

// writeTranscript writes the text format of a run: its numbered events under the headings of their
// sections. Sections are numbered from 1, and section 0 selects the whole run.
func writeTranscript(w io.Writer, journal *trace.Journal, section int) error {
	var starts []int // The first event of each section.
	for e := range journal.Events(0) {
		if e.Kind == trace.Section {
			starts = append(starts, e.Seq)
		}
	}
	count := max(len(starts), 1) // A run without headings counts as one section.
	if section < 0 || section > count {
		return fmt.Errorf("there is no section %d: the run has %d (use 0 for the whole run)", section, count)
	}

	// A section extends from its heading to the event before the next heading.
	from := 1
	if section > 0 && len(starts) > 0 {
		from = starts[section-1]
		if section < len(starts) {
			journal = journal.Prefix(starts[section] - 1)
		}
	}
	return writeSections(w, journal, starts, from)
}

// writeSections writes the events of journal, starting at the event from, with a heading wherever the section
// changes. starts holds the first event of each section, in order.
func writeSections(w io.Writer, journal *trace.Journal, starts []int, from int) error {
	out := bufio.NewWriter(w)
	columns := terminalColumns(w)
	current := 0    // The section of the previous line, or 0 before the first section.
	separator := "" // A blank line precedes a heading, except at the start of the output.

	return describeEvents(journal, from, func(lines []transcriptLine) error {
		for _, line := range lines {
			// The number of a line's section is the number of sections that start before it.
			number, _ := slices.BinarySearch(starts, line.Seq)
			if number != current {
				fmt.Fprintf(out, "%sSection %d: %s\n", separator, number, journal.Event(starts[number-1]).Text)
				current = number
			}
			fmt.Fprintln(out, line.format(journal, columns))
			separator = "\n"
		}
		return out.Flush()
	})
}

// format returns the line's event number, time and text. It omits the time if no time passes in the
// run, and wraps the text at the given number of columns, unless that is 0.
func (l transcriptLine) format(journal *trace.Journal, columns int) string {
	label := strconv.Itoa(l.Seq)
	if l.isViolation {
		label = "!!"
	}
	prefix := fmt.Sprintf("%6s  ", label)
	if end := journal.Event(journal.Len()).Time; end > 0 {
		timeWidth := len(strconv.FormatInt(end, 10))
		prefix += fmt.Sprintf("%*d ms  ", timeWidth, journal.Event(l.Seq).Time)
	}

	if columns == 0 {
		return prefix + l.Text
	}
	return report.Wrap(prefix, l.Text, columns)
}
