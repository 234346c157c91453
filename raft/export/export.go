// Package export converts the journal of a run to text formats: trace tables, Markdown and
// reStructuredText documents, JSON, CSV and sequence diagrams.
//
// Fill in a [Document] and pass it to [Export], or to [Write] to stream the output. The package
// also compares a run with the trace tables of a document ([ParseDocument]).
package export

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// Document is a run together with the text that describes it.
type Document struct {
	Title string
	About string // About describes the run in Markdown.
	// Sections describes the run's sections in order. It can be shorter than the number of sections in the journal.
	Sections []Section

	Setup Setup // Setup appears only in the rst and markdown formats.
	// EndsWithSetup moves Setup from the start of a document to its end, where it cannot give away an answer.
	EndsWithSetup bool

	BehaviorVersion string // BehaviorVersion appears only in the JSON format.
	Config          any    // Config is the initial configuration. Only the JSON format uses it.
	Actions         any    // Actions is a slice of the applied actions. Only the JSON format uses it.
	// IncludeDebug adds the debug output and stack traces of another implementation to the JSON format.
	// They are private to its author, so a document that is meant to be shared must not include them.
	IncludeDebug bool

	Journal *trace.Journal
}

// Section holds the text that describes one section of a run.
type Section struct {
	Title string // Title defaults to the title in the journal.
	Prose string // Prose is the section's text in Markdown.

	// Uses and Tests list the Raft features that the section relies on and demonstrates. Each is a key of
	// [Features] or a description in inline Markdown. If Uses is empty, it is derived from the section's events.
	Uses, Tests []string

	Questions []string // Questions lists the questions that the section asks, without their answers.
	// Tasks holds the goal of the section's task, if any, in inline Markdown. The run contains its solution.
	Tasks []string
	// Fix explains, in Markdown, the change of rules that would prevent the failure that the section shows.
	Fix string
}

// Formats lists the format names that [Export] and [Write] accept.
var Formats = []string{"table", "rst", "json", "csv", "puml", "mermaid", "markdown"}

// Extensions maps each format name to its file name extension, without the dot.
var Extensions = map[string]string{
	"table":    "txt",
	"rst":      "rst",
	"json":     "json",
	"csv":      "csv",
	"puml":     "puml",
	"mermaid":  "mmd",
	"markdown": "md",
}

// Export is like [Write], but returns the whole output at once.
func Export(format string, d Document, section int) ([]byte, error) {
	var text []byte
	err := Write(func(chunk []byte) { text = append(text, chunk...) }, format, d, section)
	return text, err
}

// Write converts a run to the given format and passes the output to emit in chunks. The
// chunk's memory is reused, so emit must not retain it. The formats are:
//
//	table    the trace tables as aligned text, for a terminal
//	rst      a Sphinx document with each section's text, Raft features, trace table and PlantUML diagram
//	json     the configuration, actions and events, for other programs
//	csv      the trace tables, for a spreadsheet
//	puml     a PlantUML sequence diagram for each section
//	mermaid  one Mermaid sequence diagram
//	markdown the same document for GitHub, with Mermaid diagrams
//
// Every format reports each violated invariant at the first event that violates it. If a section has
// no trace table, a format that consists of tables prints only that section's violations.
//
// Sections are numbered from 1, and section 0 selects the whole run. A run without sections
// counts as one section. Write returns an error if the format or section does not exist, or
// if d.Config or d.Actions cannot be encoded as JSON.
func Write(emit func(chunk []byte), format string, d Document, section int) error {
	parts, excerpt, err := sectionsToWrite(format, d, section)
	if err != nil {
		return err
	}

	w := &chunkWriter{emit: emit}
	switch format {
	case "json":
		first, last := 1, d.Journal.Len()
		if section != wholeRun {
			first, last = parts[0].table.First, parts[0].last
		}
		err = writeJSON(w, d, first, last, parts)
	case "csv":
		writeCSV(w, d.Journal, parts)
	case "table":
		for _, line := range tableLines(parts) {
			w.WriteString(line)
		}
	case "rst":
		writeDocument(&rstWriter{out: w}, d, parts, excerpt)
	case "puml":
		writePlantUML(w, d, parts)
	case "mermaid":
		writeMermaid(w, d, parts)
	case "markdown":
		writeDocument(markdownWriter{w}, d, parts, excerpt)
	default:
		return fmt.Errorf("unknown format %q: the formats are %s", format, strings.Join(Formats, ", "))
	}
	w.flush()
	return err
}

// wholeRun is the section number that selects all sections.
const wholeRun = 0

// tableFormats lists the formats that are built around trace tables.
var tableFormats = []string{"table", "rst", "csv", "markdown"}

// sectionsToWrite returns the sections that the arguments of [Write] select. excerpt is the number of
// the selected section if others are left out, and 0 otherwise.
func sectionsToWrite(format string, d Document, section int) (parts []runSection, excerpt int, err error) {
	var tables []trace.Table
	if format == "json" {
		tables = trace.Sections(d.Journal) // JSON contains the events themselves, so it needs no table rows.
	} else {
		tables = trace.Tables(d.Journal)
	}
	all := splitIntoSections(d, tables)

	parts, err = selectSection(all, section)
	if err != nil {
		return nil, 0, err
	}
	lacksTable := section != wholeRun && parts[0].table.Omitted
	if lacksTable && slices.Contains(tableFormats, format) {
		return nil, 0, fmt.Errorf("section %d has no trace table, because it specifies \"table: false\"", section)
	}

	noteCitations(parts, all)
	if len(parts) < len(all) {
		excerpt = section
	}
	return parts, excerpt, nil
}

// chunkWriter buffers output and passes it to emit in chunks. If emit is nil, all output stays in
// buf.
type chunkWriter struct {
	emit func(chunk []byte)
	buf  []byte
}

// chunkSize is the buffer size in bytes at which a chunkWriter flushes.
const chunkSize = 32 << 10

func (w *chunkWriter) WriteString(text string) {
	w.buf = append(w.buf, text...)
	w.flushIfFull()
}

// Write implements io.Writer and never fails.
func (w *chunkWriter) Write(text []byte) (int, error) {
	w.buf = append(w.buf, text...)
	w.flushIfFull()
	return len(text), nil
}

func (w *chunkWriter) flushIfFull() {
	if w.emit != nil && len(w.buf) >= chunkSize {
		w.flush()
	}
}

func (w *chunkWriter) flush() {
	w.emit(w.buf)
	w.buf = w.buf[:0]
}

// runSection is a section of the run, or the events before the first section.
type runSection struct {
	Section
	number     int // number counts sections from 1. It is 0 for the events before the first section.
	table      trace.Table
	last       int // last is the number of the section's last event.
	violations []invariant.Violation
	warnings   []string // warnings describes the violations, with the section of each event that they cite.
	// cited holds the section's events that a violation cites and that are not violations themselves.
	cited []int
}

// heading returns the numbered title of the section, or "" for the events before the first section.
func (p *runSection) heading() string {
	if p.number == 0 {
		return ""
	}
	return fmt.Sprintf("Section %d: %s", p.number, collapseWhitespace(p.Title))
}

// splitIntoSections returns one runSection for each trace table, with its text and its violations.
func splitIntoSections(d Document, tables []trace.Table) []runSection {
	parts := numberSections(tables)
	setLastEvents(parts, d.Journal)

	violations := invariant.CheckJournal(d.Journal).Violations()
	for i := range parts {
		part := &parts[i]
		part.violations = violationsBetween(violations, part.table.First, part.last)

		hasText := part.number >= 1 && part.number <= len(d.Sections)
		if hasText {
			part.Section = d.Sections[part.number-1]
		}

		// Only the journal's title says that a replay has diverged from its original run.
		hasDiverged := strings.HasPrefix(part.table.Title, trace.ReplayedTitlePrefix)
		if part.Title == "" || hasDiverged {
			part.Title = part.table.Title
		}
	}
	return parts
}

// setLastEvents records where each section of j ends.
func setLastEvents(parts []runSection, j *trace.Journal) {
	last := j.Len()
	for i := len(parts) - 1; i >= 0; i-- {
		parts[i].last = last
		last = parts[i].table.First - 1
	}
}

// numberSections returns one runSection for each table and numbers the tables that have a title.
func numberSections(tables []trace.Table) []runSection {
	parts := make([]runSection, len(tables))
	number := 0
	for i, t := range tables {
		parts[i].table = t
		parts[i].Title = t.Title
		if t.Title != "" {
			number++
			parts[i].number = number
		}
	}
	return parts
}

// selectSection returns the subslice of parts that holds the section with the given number, or all of
// parts for wholeRun. A run without sections counts as one section.
func selectSection(parts []runSection, section int) ([]runSection, error) {
	if section == wholeRun {
		return parts, nil
	}
	if section == 1 && len(parts) == 1 {
		return parts, nil
	}

	sectionCount := 1
	for i := range parts {
		if parts[i].number == section {
			return parts[i : i+1], nil
		}
		sectionCount = max(sectionCount, parts[i].number)
	}
	return nil, fmt.Errorf("there is no section %d: the run has %d (use 0 for the whole run)", section, sectionCount)
}

// collapseWhitespace collapses all whitespace in s to single spaces and replaces invalid UTF-8.
func collapseWhitespace(s string) string {
	return strings.Join(strings.Fields(strings.ToValidUTF8(s, "\ufffd")), " ")
}
