package export

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft/trace"
)

// contextRows is the number of matching rows shown before the first mismatch.
const contextRows = 3

// maxCellWidth is the number of characters after which a cell is truncated in a report.
const maxCellWidth = 60

// Compare checks the run in j against the document, section by section and row by row. The report
// describes the first mismatch with its surrounding rows and counts the matching sections. The
// equal result is true if every row matches.
func (r *ReferenceDocument) Compare(j *trace.Journal) (report []string, equal bool) {
	if j.TotalNodes() != r.nodes {
		return []string{fmt.Sprintf("%s has %d nodes, but the run has %d", r.file, r.nodes, j.TotalNodes())}, false
	}
	parts := slices.DeleteFunc(numberSections(trace.Tables(j)), func(p runSection) bool { return p.table.Omitted })
	if !r.numbered { // If the document does not number its sections, it omits the sections that have no rows.
		parts = slices.DeleteFunc(parts, func(p runSection) bool { return len(p.table.Rows) == 0 })
	}
	same, rows := 0, 0
	for i := range max(len(r.sections), len(parts)) {
		differs := r.compareSection(i, parts)
		if differs == nil {
			same++
			rows += len(r.sections[i].rows)
		} else if report == nil {
			report = differs
		}
	}
	total := len(r.sections)
	if report == nil {
		return []string{fmt.Sprintf("%s, %s: all equal", pluralize(total, "section", "sections"), pluralize(rows, "row", "rows"))}, true
	}
	return append(report, fmt.Sprintf("%d of the document's %s equal", same, pluralize(total, "section is", "sections are"))), false
}

// compareSection describes the first mismatch between section i of the document and of the run. It
// returns nil if they match.
func (r *ReferenceDocument) compareSection(i int, parts []runSection) []string {
	if i >= len(r.sections) {
		title := parts[i].heading()
		return []string{fmt.Sprintf("%s ends here, but the run continues with %s", r.file, quoteTitle(title))}
	}
	section := &r.sections[i]
	name := quoteTitle(section.title)
	if i >= len(parts) {
		return []string{fmt.Sprintf("%s:%d: the run has no %s: it has %s", r.file, section.line, name, pluralize(len(parts), "section", "sections"))}
	}
	got := gridRows(parts[i].table.Rows, r.nodes)[2:]
	want := make([][]string, len(section.rows))
	for k, row := range section.rows {
		want[k] = row.cells
	}
	k := 0
	for k < len(want) && k < len(got) && slices.Equal(want[k], got[k]) {
		k++
	}
	if k == len(want) && k == len(got) {
		return nil
	}
	if k == len(want) {
		return append([]string{fmt.Sprintf("%s:%d: %s has %s, but the run has more", r.file, section.line, name, pluralize(k, "row", "rows"))},
			r.formatContext(want, got, k)...)
	}
	message := fmt.Sprintf("%s:%d: %s, row %d of %d: ", r.file, section.rows[k].line, name, k+1, len(want))
	if k == len(got) {
		message += "the run has no more rows"
	} else {
		c := 0
		for want[k][c] == got[k][c] {
			c++
		}
		message += fmt.Sprintf("%s of %s: want %s, got %s",
			[]string{"Role", "Op", "Delta"}[c%3], nodeNames(r.nodes)[c/3], describeCell(want[k][c]), describeCell(got[k][c]))
	}
	return append([]string{message}, r.formatContext(want, got, k)...)
}

// formatContext returns a table with the expected and the actual version of row k, preceded by up
// to contextRows matching rows.
func (r *ReferenceDocument) formatContext(want, got [][]string, k int) []string {
	rows := [][]string{append([]string{"", "Node", "Op"}, nodeNames(r.nodes)...)}
	for at := max(0, k-contextRows); at < k; at++ {
		rows = append(rows, r.compactRow("", got[at]))
	}
	for _, side := range []struct {
		label string
		rows  [][]string
	}{{"want", want}, {"got", got}} {
		if k < len(side.rows) {
			rows = append(rows, r.compactRow(side.label, side.rows[k]))
		} else {
			rows = append(rows, append([]string{side.label, "", "(no more rows)"}, make([]string, r.nodes)...))
		}
	}
	widths := columnWidths(rows, make([]int, len(rows[0])))
	lines := make([]string, len(rows))
	for i, row := range rows {
		for c, cell := range row {
			row[c] = padRight(cell, widths[c])
		}
		lines[i] = strings.TrimRight("  "+row[0]+" "+strings.Join(row[1:], " | "), " |")
	}
	return lines
}

// compactRow converts a row of a grid table to the narrower terminal layout, which has the label,
// the acting nodes, their operations, and one cell per node.
func (r *ReferenceDocument) compactRow(label string, cells []string) []string {
	var at, ops []string
	row := []string{label, "", ""}
	for i, name := range nodeNames(r.nodes) {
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
