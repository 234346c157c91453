package export

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftplay/raft/trace"
)

// markup writes the blocks of a document in one markup language. Every block but the title starts
// with a blank line. Text is plain unless a method says otherwise.
type markup interface {
	title(text string)
	heading(text string)
	prose(markdown string)
	list(items []string) // Each item is inline Markdown.
	warning(text string)
	comment(text string)
	legendLink()
	collapse(summary string, open bool, body func())
	table(rows [][]string, headerRows int)
	diagram(g diagram)
}

const (
	// noEvents starts the sentence that a document has for a run or section without trace table rows.
	noEvents = "No events are recorded"
	// legendTitle is the heading of the last part of a document, to which every trace table links.
	legendTitle = "Trace table legend"
	// excerptComment is the format of the comment in a document that has only one section of a run.
	excerptComment = "This document has only section %d of the run."
)

// maxDiagramHeight is the number of lines after which a document continues a diagram in another one.
// PlantUML crops an image at 4,096 pixels, and Mermaid refuses a source above [MaxMermaidBytes].
const maxDiagramHeight = 160

// writeDocument writes the run with its title, description and setup. Each section has its text, the Raft
// features that it uses and tests, a trace table and a sequence diagram. The legend of the tables comes
// last. The argument excerpt is the number of the only section in parts, or 0 if parts is the whole run.
func writeDocument(m markup, d Document, parts []runSection, excerpt int) {
	m.title(cmp.Or(collapseWhitespace(d.Title), "Raft run"))
	m.prose(d.About)
	if !d.EndsWithSetup {
		writeSetup(m, d.Setup)
	}
	if excerpt != 0 {
		m.comment(fmt.Sprintf(excerptComment, excerpt))
	}

	writeSections(m, d, parts)
	hasTables := slices.ContainsFunc(parts, func(p runSection) bool { return !p.table.Omitted })
	if !hasTables {
		m.prose(noEvents + " in this run.")
	}

	if d.EndsWithSetup {
		m.heading("Rules of this run")
		writeSetup(m, d.Setup)
	}
	if hasTables {
		writeLegend(m)
	}
}

// writeSections writes each section under its heading. Of a section whose table is omitted, it writes
// only the warnings about violated invariants.
func writeSections(m markup, d Document, parts []runSection) {
	const joined = false
	diagrams := buildDiagrams(d, parts, joined)
	for i := range parts {
		section := &parts[i]
		if section.table.Omitted {
			writeWarnings(m, section.warnings)
			continue
		}

		// A run without sections consists of one unnumbered part, which needs no heading.
		if section.number > 0 || len(parts) > 1 {
			m.heading(cmp.Or(section.heading(), "Before the first section"))
		}
		writeSection(m, d.Journal, section, diagrams[i])
	}
}

// writeSection writes the text, the trace table and the sequence diagram of one section.
func writeSection(m markup, j *trace.Journal, section *runSection, sequence diagram) {
	m.prose(section.Prose)
	writeList(m, "Questions in this section:", section.Questions)
	writeList(m, "Task in this section (the run shows one solution):", section.Tasks)
	writeList(m, "Raft features used:", describeFeatures(section.usedFeatures(j)))
	writeList(m, "Raft features tested:", describeFeatures(section.Tests))
	writeWarnings(m, section.warnings)

	const tableStartsOpen = false
	m.collapse("Trace table", tableStartsOpen, func() { writeTraceTable(m, j, section) })

	// The diagram starts open, unless it would give away an answer.
	givesAwayAnswer := len(section.Questions) > 0 || len(section.Tasks) > 0
	m.collapse("Sequence diagram", !givesAwayAnswer, func() {
		sequence.title = "" // The section's heading is just above.
		for _, part := range sequence.split(maxDiagramHeight) {
			m.diagram(part)
		}
	})

	if section.Fix != "" {
		m.prose("The run above does not use the following fix.\n\n" + section.Fix)
	}
}

// writeList writes a heading and a bullet list, or nothing if there are no items.
func writeList(m markup, heading string, items []string) {
	if len(items) > 0 {
		m.prose(heading)
		m.list(items)
	}
}

// formatList returns a bullet list, which has the same syntax in both markup languages.
func formatList(items []string, convert func(markdown string) string) string {
	var list strings.Builder
	for _, item := range items {
		list.WriteString("- " + convert(collapseWhitespace(item)) + "\n")
	}
	return list.String()
}

// escapeCells replaces each cell in rows with its escaped form.
func escapeCells(rows [][]string, escape func(string) string) {
	for _, row := range rows {
		for i, cell := range row {
			row[i] = escape(cell)
		}
	}
}

func writeWarnings(m markup, warnings []string) {
	for _, text := range warnings {
		m.warning(text)
	}
}

// writeTraceTable writes the section's trace table. The rows have no event numbers, so it interrupts the
// table to name each event that violates an invariant or that a violation cites.
func writeTraceTable(m markup, j *trace.Journal, section *runSection) {
	writeRows := func(rows []trace.Row) {
		if len(rows) > 0 {
			m.table(gridRows(rows, section.table.Nodes), gridHeaderRows)
		}
	}

	m.legendLink()
	if len(section.table.Rows) == 0 {
		m.prose(noEvents + " in this section, so the table shows only each node's role at its end.")
		writeRows([]trace.Row{trace.RolesAt(j, section.last)})
		return
	}

	remarks := section.remarksByEvent()
	rest := section.table.Rows
	for _, event := range slices.Sorted(maps.Keys(remarks)) {
		count := countRowsThrough(rest, event)
		writeRows(rest[:count])
		rest = rest[count:]
		for _, text := range remarks[event] {
			m.prose(text)
		}
	}
	writeRows(rest)
}

// remarksByEvent returns the sentences that interrupt the section's trace table, keyed by event number.
func (p *runSection) remarksByEvent() map[int][]string {
	remarks := map[int][]string{}
	for _, event := range p.cited {
		remarks[event] = []string{fmt.Sprintf("Event %d occurs here.", event)}
	}
	for _, v := range p.violations {
		remark := fmt.Sprintf("%s %s is violated here, at event %d.", violationMarker, v.Invariant, v.Event)
		remarks[v.Event] = append(remarks[v.Event], remark)
	}
	return remarks
}

// writeLegend explains the notation of trace tables, with one table for each of a node's columns.
func writeLegend(m markup) {
	m.heading(legendTitle)
	m.prose("Each row of a trace table is an event at one node, and each node has three columns.")
	for _, column := range trace.Legend() {
		m.prose("**" + column.Name + "** is " + column.Description + ".")
		rows := [][]string{{"Notation", "Meaning"}}
		for _, entry := range column.Entries {
			rows = append(rows, []string{entry.Short, entry.Meaning})
		}
		const headerRows = 1
		m.table(rows, headerRows)
	}
}
