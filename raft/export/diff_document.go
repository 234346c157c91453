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
	hasTables := r.nodes != 0
	if hasTables && j.TotalNodes() != r.nodes {
		report = append(report, fmt.Sprintf("%s has %d nodes, but the run has %d", r.file, r.nodes, j.TotalNodes()))
	}

	nodes := max(r.nodes, j.TotalNodes())
	var equalSections, equalRows int
	for _, pair := range r.pairSections(r.expectedSections(j)) {
		if differences := r.compareSection(pair, nodes); differences != nil {
			report = append(report, differences...)
			continue
		}
		equalSections++
		equalRows += len(pair.want.rows)
	}

	if len(report) == 0 {
		sections := english.Plural(len(r.sections), "section", "sections")
		rows := english.Plural(equalRows, "row", "rows")
		return []string{fmt.Sprintf("%s, %s: all equal", sections, rows)}, true
	}
	summary := fmt.Sprintf("%d of the document's %s equal (- marks a row of the document, + a row of the run)",
		equalSections, english.Plural(len(r.sections), "section is", "sections are"))
	return append(report, summary), false
}

// expectedSections returns the sections of the run in j that the document should have.
func (r *ReferenceDocument) expectedSections(j *trace.Journal) []runSection {
	parts := numberSections(trace.Tables(j))
	setLastEvents(parts, j)

	// Export gives a section without events one row of roles, but other libraries do not.
	showsRoles := slices.ContainsFunc(r.sections, referenceSection.hasOnlyRoles)
	for i := range parts {
		part := &parts[i]
		if showsRoles && len(part.table.Rows) == 0 {
			part.table.Rows = []trace.Row{trace.RolesAt(j, part.last)}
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
		if gridColumns[i%columnsPerNode] == "Op" && cell != "" {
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

// pairSections matches the sections of the document with those of the run, in order. A section that has no
// counterpart gets a pair of its own.
func (r *ReferenceDocument) pairSections(inRun []runSection) (pairs []sectionPair) {
	inDocument := r.sections
	for len(inDocument) > 0 && len(inRun) > 0 {
		want, got := &inDocument[0], &inRun[0]

		// If one side has more sections left, the section numbers show which of them are extra.
		switch {
		case r.numbered && len(inRun) > len(inDocument) && got.number < want.number:
			pairs = append(pairs, sectionPair{got: got})
			inRun = inRun[1:]
		case r.numbered && len(inDocument) > len(inRun) && want.number < got.number:
			pairs = append(pairs, sectionPair{want: want})
			inDocument = inDocument[1:]
		default:
			pairs = append(pairs, sectionPair{want: want, got: got})
			inDocument, inRun = inDocument[1:], inRun[1:]
		}
	}

	for i := range inDocument {
		pairs = append(pairs, sectionPair{want: &inDocument[i]})
	}
	for i := range inRun {
		pairs = append(pairs, sectionPair{got: &inRun[i]})
	}
	return pairs
}

// compareSection returns a line that describes the first difference between two sections, followed
// by a diff of their rows, which it pads to the given number of nodes. It returns nil if they match.
func (r *ReferenceDocument) compareSection(pair sectionPair, nodes int) []string {
	want, got := pair.paddedRows(nodes)
	changes := diffRows(want, got)

	var summary string
	switch {
	case pair.want == nil:
		title := quoteTitle(pair.got.heading())
		summary = fmt.Sprintf("%s: the document has no counterpart of %s", r.file, title)
	case pair.got == nil:
		title := quoteTitle(pair.want.title)
		summary = fmt.Sprintf("%s:%d: the run has no counterpart of %s", r.file, pair.want.line, title)
	case len(changes) == 0:
		return nil
	default:
		summary = r.describeChange(pair.want, want, got, changes[0])
	}
	return append([]string{summary}, formatDiff(want, got, changes, nodes)...)
}

// paddedRows returns the rows of the document's section and of the run's, with cells for the given
// number of nodes. A missing section has no rows.
func (p sectionPair) paddedRows(nodes int) (want []referenceRow, got [][]string) {
	if p.want != nil {
		for _, row := range p.want.rows {
			padding := make([]string, columnsPerNode*nodes-len(row.cells))
			want = append(want, referenceRow{line: row.line, cells: slices.Concat(row.cells, padding)})
		}
	}
	if p.got != nil {
		got = gridRows(p.got.table.Rows, nodes)[gridHeaderRows:]
	}
	return want, got
}

// diffRows returns the changes that turn the document's rows, want, into the run's rows, got.
func diffRows(want []referenceRow, got [][]string) []lcs.Diff {
	wantLines := make([]string, len(want))
	for i, row := range want {
		wantLines[i] = strings.Join(row.cells, "|")
	}
	gotLines := make([]string, len(got))
	for i, cells := range got {
		gotLines[i] = strings.Join(cells, "|")
	}
	return lcs.DiffLines(wantLines, gotLines)
}

// describeChange returns the position and a description of one difference between a section of the
// document, whose padded rows are in want, and the rows of the run.
func (r *ReferenceDocument) describeChange(
	section *referenceSection, want []referenceRow, got [][]string, change lcs.Diff,
) string {
	title := quoteTitle(section.title)
	isAfterLastRow := change.Start == len(want)
	if isAfterLastRow {
		rowCount := english.Plural(len(want), "row", "rows")
		return fmt.Sprintf("%s:%d: %s has %s, but the run has more", r.file, section.line, title, rowCount)
	}

	row := want[change.Start]
	position := fmt.Sprintf("%s:%d: %s, row %d of %d: ", r.file, row.line, title, change.Start+1, len(want))

	// The change replaces want[Start:End] with got[ReplStart:ReplEnd].
	removed := change.End - change.Start
	added := change.ReplEnd - change.ReplStart
	if removed == 0 {
		return position + "the run has " + english.Plural(added, "extra row", "extra rows") + " before this one"
	}
	if added > 0 {
		if difference := describeCellDifference(row.cells, got[change.ReplStart]); difference != "" {
			return position + difference
		}
	}
	return position + "the run lacks this row"
}

// describeCellDifference describes the first cell in which two grid table rows of equal length differ.
// It returns "" if there is none.
func describeCellDifference(want, got []string) string {
	for i := range want {
		if got[i] != want[i] {
			column := gridColumns[i%columnsPerNode]
			node := raft.NodeID(i/columnsPerNode + 1)
			return fmt.Sprintf("%s of %s: want %s, got %s", column, node, describeCell(want[i]), describeCell(got[i]))
		}
	}
	return ""
}

// formatDiff returns a table of the changed rows, each with up to contextRows matching rows around
// it. The first column has the row's line in the document.
func formatDiff(want []referenceRow, got [][]string, changes []lcs.Diff, nodes int) []string {
	if len(changes) == 0 {
		return nil
	}

	header := append([]string{"  Line", "Node", "Op"}, nodeNames(nodes)...)
	table := [][]string{header}
	previousEnd := 0
	for i, change := range changes {
		// The context overlaps neither the rows that are already shown nor the next change.
		contextStart := max(change.Start-contextRows, previousEnd)
		contextEnd := min(change.End+contextRows, len(want))
		if i+1 < len(changes) {
			contextEnd = min(contextEnd, changes[i+1].Start)
		}

		if i > 0 && contextStart > previousEnd {
			table = append(table, []string{"  ..."})
		}
		table = appendDocumentRows(table, "  ", want[contextStart:change.Start])
		table = appendDocumentRows(table, "- ", want[change.Start:change.End])
		for _, cells := range got[change.ReplStart:change.ReplEnd] {
			table = append(table, compactRow("+", cells))
		}
		table = appendDocumentRows(table, "  ", want[change.End:contextEnd])
		previousEnd = contextEnd
	}
	return alignDiffRows(table)
}

// appendDocumentRows appends rows to the table of a diff, each labeled with marker and its line in the document.
func appendDocumentRows(table [][]string, marker string, rows []referenceRow) [][]string {
	for _, row := range rows {
		table = append(table, compactRow(marker+strconv.Itoa(row.line), row.cells))
	}
	return table
}

// alignDiffRows returns one line for each row, with aligned columns and without trailing empty cells.
// No row may have more cells than the first.
func alignDiffRows(rows [][]string) []string {
	widths := columnWidths(rows, make([]int, len(rows[0])))
	lines := make([]string, len(rows))
	for i, row := range rows {
		lines[i] = strings.TrimRight(joinPadded(row, widths), " |")
	}
	return lines
}

// compactRow converts a row of a grid table to the narrower terminal layout, which has the label,
// the acting nodes, their operations, and one cell per node.
func compactRow(label string, cells []string) []string {
	var actingNodes, ops, nodeCells []string
	for i, name := range nodeNames(len(cells) / columnsPerNode) {
		columns := cells[columnsPerNode*i:]
		role, op, delta := columns[0], columns[1], columns[2]
		if op != "" {
			actingNodes = append(actingNodes, name)
			ops = append(ops, op)
		}
		nodeCells = append(nodeCells, truncateCell(strings.TrimSpace(role+" "+delta)))
	}

	row := []string{label, strings.Join(actingNodes, ", "), truncateCell(strings.Join(ops, ", "))}
	return append(row, nodeCells...)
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

// truncateCell shortens s to maxCellWidth characters, ending with an ellipsis.
func truncateCell(s string) string {
	if runes := []rune(s); len(runes) > maxCellWidth {
		return string(runes[:maxCellWidth-1]) + "…"
	}
	return s
}
