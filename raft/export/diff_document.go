package export

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/aymanbagabas/go-udiff/lcs"
	"github.com/dustin/go-humanize/english"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// contextRows is the number of matching rows shown before and after each difference.
const contextRows = 3

// maxCellWidth is the number of characters after which a cell is truncated in a report.
const maxCellWidth = 60

// Compare checks the run in j against the document, section by section and row by row. It skips
// sections whose table is omitted. The report shows all differences as a diff in aligned columns,
// and counts the matching sections. The equal result is true if every row matches.
func (r *ReferenceDocument) Compare(j *trace.Journal) (report []string, equal bool) {
	if r.nodes != 0 && j.TotalNodes() != r.nodes {
		report = []string{fmt.Sprintf("%s has %d nodes, but the run has %d", r.file, r.nodes, j.TotalNodes())}
	}
	parts := r.expectedSections(j)
	same, rows := 0, 0
	for _, pair := range r.pairSections(parts) {
		differences := r.compareSection(pair, max(r.nodes, j.TotalNodes()))
		if report = append(report, differences...); differences == nil {
			same++
			rows += len(pair.want.rows)
		}
	}
	total := len(r.sections)
	if report == nil {
		return []string{fmt.Sprintf("%s, %s: all equal", english.Plural(total, "section", "sections"), english.Plural(rows, "row", "rows"))}, true
	}
	return append(report, fmt.Sprintf("%d of the document's %s equal (- marks a row of the document, + a row of the run)",
		same, english.Plural(total, "section is", "sections are"))), false
}

// expectedSections returns the sections of the run in j that the document should have.
func (r *ReferenceDocument) expectedSections(j *trace.Journal) []runSection {
	parts := numberSections(trace.Tables(j))
	setLastEvents(parts, j)
	showsRoles := slices.ContainsFunc(r.sections, referenceSection.hasOnlyRoles)
	for i := range parts {
		if p := &parts[i]; showsRoles && len(p.table.Rows) == 0 {
			p.table.Rows = []trace.Row{trace.RolesAt(j, p.last)}
		}
	}
	return slices.DeleteFunc(parts, func(p runSection) bool {
		isOutsideExcerpt := r.excerpt != 0 && p.number != r.excerpt
		// If the document does not number its sections, it omits the sections that have no rows.
		isSkipped := !r.numbered && len(p.table.Rows) == 0
		return p.table.Omitted || isOutsideExcerpt || isSkipped
	})
}

// hasOnlyRoles reports whether the section has the one row that [Export] writes if no event is
// recorded. The documents of other libraries have no row in that case.
func (s referenceSection) hasOnlyRoles() bool {
	if len(s.rows) != 1 {
		return false
	}
	for i, cell := range s.rows[0].cells {
		if isOp := i%3 == 1; isOp && cell != "" {
			return false
		}
	}
	return true
}

// sectionPair is a section of the document and the corresponding section of the run. One of them is
// nil if it does not exist.
type sectionPair struct {
	want *referenceSection
	got  *runSection
}

// pairSections matches the sections of the document with those of the run, in order. If one side
// has more sections, the section numbers determine which of them have no counterpart.
func (r *ReferenceDocument) pairSections(parts []runSection) (pairs []sectionPair) {
	sections := r.sections
	for len(sections) > 0 || len(parts) > 0 {
		var pair sectionPair
		var onlyInRun, onlyInDocument bool
		switch {
		case len(sections) == 0:
			onlyInRun = true
		case len(parts) == 0:
			onlyInDocument = true
		case r.numbered:
			onlyInRun = len(parts) > len(sections) && parts[0].number < sections[0].number
			onlyInDocument = len(sections) > len(parts) && sections[0].number < parts[0].number
		}
		if !onlyInRun {
			pair.want, sections = &sections[0], sections[1:]
		}
		if !onlyInDocument {
			pair.got, parts = &parts[0], parts[1:]
		}
		pairs = append(pairs, pair)
	}
	return pairs
}

// compareSection returns a line that describes the first difference between two sections, followed
// by a diff of their rows, which it pads to the given number of nodes. It returns nil if they match.
func (r *ReferenceDocument) compareSection(pair sectionPair, nodes int) []string {
	var want []referenceRow
	var got [][]string
	if pair.want != nil {
		want = slices.Clone(pair.want.rows)
		for i, row := range want {
			want[i].cells = slices.Concat(row.cells, make([]string, 3*nodes-len(row.cells)))
		}
	}
	if pair.got != nil {
		got = gridRows(pair.got.table.Rows, nodes)[2:]
	}
	wantKeys, gotKeys := make([]string, len(want)), make([]string, len(got))
	for i, row := range want {
		wantKeys[i] = strings.Join(row.cells, "|")
	}
	for i, cells := range got {
		gotKeys[i] = strings.Join(cells, "|")
	}
	changes := lcs.DiffLines(wantKeys, gotKeys)
	var summary string
	switch {
	case pair.want == nil:
		summary = fmt.Sprintf("%s: the document has no counterpart of %s", r.file, quoteTitle(pair.got.heading()))
	case pair.got == nil:
		summary = fmt.Sprintf("%s:%d: the run has no counterpart of %s", r.file, pair.want.line, quoteTitle(pair.want.title))
	case len(changes) == 0:
		return nil
	default:
		summary = r.describeChange(pair.want, want, got, changes[0])
	}
	return append([]string{summary}, formatDiff(want, got, changes, nodes)...)
}

// describeChange returns the position and a description of one difference between a section of the
// document, whose padded rows are in rows, and the rows of the run.
func (r *ReferenceDocument) describeChange(section *referenceSection, rows []referenceRow, got [][]string, change lcs.Diff) string {
	name, k := quoteTitle(section.title), change.Start
	if k == len(section.rows) {
		return fmt.Sprintf("%s:%d: %s has %s, but the run has more", r.file, section.line, name, english.Plural(k, "row", "rows"))
	}
	position := fmt.Sprintf("%s:%d: %s, row %d of %d: ", r.file, section.rows[k].line, name, k+1, len(section.rows))
	if change.Start == change.End {
		return position + "the run has " + english.Plural(change.ReplEnd-change.ReplStart, "extra row", "extra rows") + " before this one"
	}
	if change.ReplStart < change.ReplEnd {
		for c, want := range rows[k].cells {
			if cell := got[change.ReplStart][c]; cell != want {
				return position + fmt.Sprintf("%s of %s: want %s, got %s",
					[]string{"Role", "Op", "Delta"}[c%3], raft.NodeID(c/3+1), describeCell(want), describeCell(cell))
			}
		}
	}
	return position + "the run lacks this row"
}

// formatDiff returns a table of the changed rows, each with up to contextRows matching rows around
// it. The first column has the row's line in the document.
func formatDiff(want []referenceRow, got [][]string, changes []lcs.Diff, nodes int) []string {
	if len(changes) == 0 {
		return nil
	}
	rows := [][]string{append([]string{"  Line", "Node", "Op"}, nodeNames(nodes)...)}
	addWanted := func(marker string, from, to int) {
		for _, row := range want[from:to] {
			rows = append(rows, compactRow(marker+strconv.Itoa(row.line), row.cells))
		}
	}
	shown := 0 // shown is the number of the document's rows that have been printed or skipped.
	for i, change := range changes {
		if from := change.Start - contextRows; from > shown {
			if shown = from; i > 0 {
				rows = append(rows, []string{"  ..."})
			}
		}
		addWanted("  ", shown, change.Start)
		addWanted("- ", change.Start, change.End)
		for _, cells := range got[change.ReplStart:change.ReplEnd] {
			rows = append(rows, compactRow("+", cells))
		}
		shown = min(change.End+contextRows, len(want))
		if i+1 < len(changes) {
			shown = min(shown, changes[i+1].Start)
		}
		addWanted("  ", change.End, shown)
	}
	widths := columnWidths(rows, make([]int, len(rows[0])))
	lines := make([]string, len(rows))
	for i, row := range rows {
		for c, cell := range row {
			row[c] = padRight(cell, widths[c])
		}
		lines[i] = strings.TrimRight(strings.Join(row, " | "), " |")
	}
	return lines
}

// compactRow converts a row of a grid table to the narrower terminal layout, which has the label,
// the acting nodes, their operations, and one cell per node.
func compactRow(label string, cells []string) []string {
	var at, ops []string
	row := []string{label, "", ""}
	for i, name := range nodeNames(len(cells) / 3) {
		role, op, delta := cells[3*i], cells[3*i+1], cells[3*i+2]
		if op != "" {
			at, ops = append(at, name), append(ops, op)
		}
		row = append(row, truncateCell(strings.TrimSpace(role+" "+delta)))
	}
	row[1], row[2] = strings.Join(at, ", "), truncateCell(strings.Join(ops, ", "))
	return row
}

func describeCell(s string) string {
	if s == "" {
		return "nothing"
	}
	return quoteTitle(s)
}

func quoteTitle(s string) string {
	if s == "" {
		return "the events before the first section"
	}
	return "“" + truncateCell(s) + "”"
}

// truncate shortens s to maxCellWidth characters, ending with an ellipsis.
func truncateCell(s string) string {
	if runes := []rune(s); len(runes) > maxCellWidth {
		return string(runes[:maxCellWidth-1]) + "…"
	}
	return s
}
