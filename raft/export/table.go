package export

import (
	"slices"
	"strings"
	"unicode/utf8"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// opWidth and nodeWidth are the minimum widths of the operation and node columns. Typical cells
// fit, so changing one cell does not shift the other rows in a diff of two tables.
const (
	opWidth   = 29
	nodeWidth = 14
)

// nodeNameWidth is the minimum width of the column that names the acting node.
const nodeNameWidth = len("N-10")

// gridColumns holds the headings of the columns that a grid table has for each node.
var gridColumns = [...]string{"Role", "Op", "Delta"}

const (
	columnsPerNode = len(gridColumns)
	gridHeaderRows = 2 // One row names the nodes, and the next has the column headings.
)

// FormatTables returns trace tables as aligned text. Each row has the acting node, the operation,
// and the role and changes of every node. It omits tables without rows. The output contains no
// violations or descriptions, so it can be compared with a .table file.
func FormatTables(tables []trace.Table) string {
	return strings.Join(tableLines(numberSections(tables)), "")
}

// tableLines returns the trace tables of parts as lines of aligned text, each ending with a newline. A
// section without a table contributes only its violations.
func tableLines(parts []runSection) []string {
	var lines []string
	for i := range parts {
		section := &parts[i]
		if section.table.Omitted || len(section.table.Rows) == 0 {
			lines = appendViolationLines(lines, section.violations)
			continue
		}

		if len(lines) > 0 {
			lines = append(lines, "\n")
		}
		lines = appendSectionLines(lines, section)
	}

	if len(lines) == 0 {
		return []string{"No events are recorded in the trace table.\n"}
	}
	return lines
}

// appendSectionLines appends the heading and the table of a section, with each violation after the rows
// of its event.
func appendSectionLines(lines []string, section *runSection) []string {
	if heading := section.heading(); heading != "" {
		lines = append(lines, heading+"\n")
	}

	// The table is aligned as a whole, so that its columns line up across the violations.
	table := alignedLines(terminalRows(section.table))
	header, rest := table[0], table[1:]
	lines = append(lines, header)
	for _, segment := range section.splitAtViolations() {
		count := len(segment.rows)
		lines = append(lines, rest[:count]...)
		lines = appendViolationLines(lines, segment.violations)
		rest = rest[count:]
	}
	return lines
}

// appendViolationLines appends one line for each violation, with its text in the operation column.
func appendViolationLines(lines []string, violations []invariant.Violation) []string {
	for _, v := range violations {
		lines = append(lines, padRight(violationMarker, nodeNameWidth)+"   "+v.String()+"\n")
	}
	return lines
}

// terminalRows converts a trace table to cells, starting with a header. Each row has the acting node,
// the operation, and one cell with the role and changes of each node.
func terminalRows(t trace.Table) [][]string {
	header := []string{"Node", "Op"}
	if len(t.Rows) > 0 {
		header = append(header, nodeNames(len(t.Rows[0].Roles))...)
	}

	rows := make([][]string, 0, 1+len(t.Rows))
	rows = append(rows, header)
	for _, row := range t.Rows {
		cells := make([]string, 0, len(header))
		cells = append(cells, row.Node.String(), row.Op)
		for i, role := range row.Roles {
			cells = append(cells, strings.TrimSpace(role+" "+row.Deltas[i]))
		}
		rows = append(rows, cells)
	}
	return rows
}

// alignedLines pads the cells from [terminalRows] to common column widths and returns one line per row.
func alignedLines(rows [][]string) []string {
	// The first two columns hold the acting node and its operation. Each of the others describes a node.
	minWidths := slices.Repeat([]int{nodeWidth}, len(rows[0]))
	minWidths[0] = nodeNameWidth
	minWidths[1] = opWidth
	widths := columnWidths(rows, minWidths)

	lines := make([]string, len(rows))
	for i, row := range rows {
		lines[i] = strings.TrimRight(joinPadded(row, widths), " ") + "\n"
	}
	return lines
}

// joinPadded pads each cell to the width of its column, and joins the cells with vertical bars.
func joinPadded(cells []string, widths []int) string {
	var line strings.Builder
	for i, cell := range cells {
		if i > 0 {
			line.WriteString(" | ")
		}
		line.WriteString(padRight(cell, widths[i]))
	}
	return line.String()
}

// gridRows converts trace table rows to cells, with three columns per node and two header rows.
func gridRows(recorded []trace.Row, nodes int) [][]string {
	var names, headings []string
	for _, name := range nodeNames(nodes) {
		names = append(names, name, name, name)
		headings = append(headings, gridColumns[:]...)
	}
	rows := make([][]string, 0, gridHeaderRows+len(recorded))
	rows = append(rows, names, headings)

	for _, row := range recorded {
		var cells []string
		for i, role := range row.Roles {
			op := ""
			if row.Node == raft.NodeID(i+1) { // Only the acting node shows the operation.
				op = row.Op
			}
			cells = append(cells, role, op, row.Deltas[i])
		}
		padding := make([]string, columnsPerNode*nodes-len(cells))
		rows = append(rows, append(cells, padding...))
	}
	return rows
}

func nodeNames(n int) []string {
	names := make([]string, n)
	for i := range names {
		names[i] = raft.NodeID(i + 1).String()
	}
	return names
}

// columnWidths returns the width of the longest cell in each column, but at least minWidths, which
// it overwrites. Widths are in characters.
func columnWidths(rows [][]string, minWidths []int) []int {
	widths := minWidths
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], utf8.RuneCountInString(cell))
		}
	}
	return widths
}

func padRight(s string, width int) string {
	return s + strings.Repeat(" ", width-utf8.RuneCountInString(s))
}
