package export

import (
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

// FormatTables returns trace tables as aligned text. Each row has the acting node, the operation,
// and the role and changes of every node. It omits tables without rows. The output contains no
// violations or descriptions, so it can be compared with a .table file.
func FormatTables(tables []trace.Table) string {
	return strings.Join(tableLines(numberSections(tables)), "")
}

func tableLines(parts []runSection) (text []string) {
	violationLine := func(v invariant.Violation) string {
		return padRight(violationMarker, len("N-10")) + "   " + v.String() + "\n"
	}
	for i := range parts {
		if parts[i].table.Omitted || len(parts[i].table.Rows) == 0 {
			for _, v := range parts[i].violations {
				text = append(text, violationLine(v))
			}
			continue
		}
		if len(text) > 0 {
			text = append(text, "\n")
		}
		if h := parts[i].heading(); h != "" {
			text = append(text, h+"\n")
		}
		lines := alignedLines(alignedRows(parts[i].table))
		text = append(text, lines[0])
		at := 1
		for _, s := range parts[i].splitAtViolations() {
			text = append(text, lines[at:at+len(s.rows)]...)
			at += len(s.rows)
			for _, v := range s.violations {
				text = append(text, violationLine(v))
			}
		}
	}
	if len(text) == 0 {
		return []string{"No events are recorded in the trace table.\n"}
	}
	return text
}

func alignedRows(t trace.Table) [][]string {
	header := []string{"Node", "Op"}
	if len(t.Rows) > 0 {
		header = append(header, nodeNames(len(t.Rows[0].Roles))...)
	}
	rows := append(make([][]string, 0, 1+len(t.Rows)), header)
	for _, r := range t.Rows {
		row := append(make([]string, 0, 2+len(r.Roles)), r.Node.String(), r.Op)
		for i, role := range r.Roles {
			row = append(row, strings.TrimSpace(role+" "+r.Deltas[i]))
		}
		rows = append(rows, row)
	}
	return rows
}

// alignedLines pads the cells to common column widths and returns one line per row.
func alignedLines(rows [][]string) []string {
	minWidths := make([]int, len(rows[0]))
	for i := range minWidths {
		minWidths[i] = nodeWidth
	}
	minWidths[0], minWidths[1] = len("N-10"), opWidth
	widths := columnWidths(rows, minWidths)
	lines := make([]string, len(rows))
	for k, row := range rows {
		var line strings.Builder
		for i, cell := range row {
			if i > 0 {
				line.WriteString(" | ")
			}
			line.WriteString(padRight(cell, widths[i]))
		}
		lines[k] = strings.TrimRight(line.String(), " ") + "\n"
	}
	return lines
}

// gridRows converts trace table rows to cells, with three columns per node and two header rows.
func gridRows(recorded []trace.Row, nodes int) [][]string {
	rows := make([][]string, 2, 2+len(recorded))
	for _, name := range nodeNames(nodes) {
		rows[0] = append(rows[0], name, name, name)
		rows[1] = append(rows[1], "Role", "Op", "Delta")
	}
	for _, r := range recorded {
		var row []string
		for i, role := range r.Roles {
			op := ""
			if r.Node == raft.NodeID(i+1) {
				op = r.Op
			}
			row = append(row, role, op, r.Deltas[i])
		}
		rows = append(rows, append(row, make([]string, 3*nodes-len(row))...))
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
