package lang

import (
	"fmt"
	"strings"
)

// maxDifferences is the maximum number of differing rows that CompareTables prints.
const maxDifferences = 10

// CompareTables compares two sets of trace tables in the text format of package export, section by
// section and row by row. It returns a readable diff, one line per element, or nil if the tables
// are equal apart from padding.
func CompareTables(want, got string) []string {
	var out []string
	wantTables, gotTables := splitTables(want), splitTables(got)
	differences := 0
	for table := range max(len(wantTables), len(gotTables)) {
		wantRows, gotRows := tableAt(wantTables, table), tableAt(gotTables, table)
		for row := range max(len(wantRows), len(gotRows)) {
			wantRow, gotRow := rowAt(wantRows, row), rowAt(gotRows, row)
			if wantRow == gotRow {
				continue
			}

			differences++
			if differences <= maxDifferences {
				heading := fmt.Sprintf("table %d, line %d (want %d lines, got %d):",
					table+1, row+1, len(wantRows), len(gotRows))
				out = append(out, heading, "  want "+wantRow, "  got  "+gotRow)
			}
		}
	}

	if differences > maxDifferences {
		out = append(out, fmt.Sprintf("and %d more lines differ", differences-maxDifferences))
	}
	return out
}

// splitTables returns the lines of each table in text. It removes the padding between cells, which
// changes whenever any cell of the table grows.
func splitTables(text string) [][]string {
	var out [][]string
	for _, t := range strings.Split(strings.TrimRight(text, "\n"), "\n\n") {
		lines := strings.Split(t, "\n")
		for i, l := range lines {
			lines[i] = strings.Join(strings.Fields(l), " ")
		}
		out = append(out, lines)
	}
	return out
}

func tableAt(tables [][]string, i int) []string {
	if i < len(tables) {
		return tables[i]
	}
	return nil
}

func rowAt(rows []string, i int) string {
	if i < len(rows) {
		return rows[i]
	}
	return "(no row)"
}
