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

// eventsPerBatch is the number of events that are described at a time. The interpreter needs a fraction of a second for them.
const eventsPerBatch = 1000

// transcriptLine describes the event Seq, a violation in that event, or the repeating pattern that starts with it.
type transcriptLine struct {
	Seq         int
	Text        string
	isViolation bool
}

// describeEvents passes the lines for the events of journal from the given one on to emit, in batches.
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
		var described, lines []transcriptLine
		if err := interpreter.Invoke(upTo, map[string]any{"from": from, "isComplete": isComplete}, &described); err != nil {
			return err
		}
		for _, line := range described {
			for len(violations) > 0 && violations[0].Seq < line.Seq {
				lines, violations = append(lines, violations[0]), violations[1:]
			}
			lines = append(lines, line)
		}
		if isComplete {
			lines = append(lines, violations...)
		}
		if err := emit(lines); err != nil {
			return err
		}
	}
	return nil
}

// writeTranscript writes the text format of a run: its numbered events under the headings of their
// sections. Sections are numbered from 1, and section 0 selects the whole run.
func writeTranscript(w io.Writer, journal *trace.Journal, section int) error {
	var starts []int // The first event of each section.
	for e := range journal.Events(0) {
		if e.Kind == trace.Section {
			starts = append(starts, e.Seq)
		}
	}
	if count := max(len(starts), 1); section < 0 || section > count {
		return fmt.Errorf("there is no section %d: the run has %d (use 0 for the whole run)", section, count)
	}
	from := 1
	if section > 0 && len(starts) > 0 {
		from = starts[section-1]
		if section < len(starts) {
			journal = journal.Prefix(starts[section] - 1)
		}
	}
	out, columns := bufio.NewWriter(w), terminalColumns(w)
	current, separator := 0, ""
	return describeEvents(journal, from, func(lines []transcriptLine) error {
		for _, line := range lines {
			if number, _ := slices.BinarySearch(starts, line.Seq); number != current {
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
		prefix += fmt.Sprintf("%*d ms  ", len(strconv.FormatInt(end, 10)), journal.Event(l.Seq).Time)
	}
	if columns == 0 {
		return prefix + l.Text
	}
	return report.Wrap(prefix, l.Text, columns)
}
