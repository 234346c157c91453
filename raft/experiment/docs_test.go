package experiment

import (
	"flag"
	"os"
	"slices"
	"strings"
	"testing"

	"raftplay/tests/testenv"
)

var (
	checkAllCells = flag.Bool("long", false, "measure every cell in docs/experiments.md instead of a sample")
	updateDocs    = flag.Bool("update", false, "rewrite the measured cells in docs/experiments.md")
)

// TestDocumentedResultsAreCurrent measures the table cells in docs/experiments.md whose column is named after a statistic. A cell's
// settings are those of the last command before its table, followed by the flags in its row's and its column's headings.
// All cells take half a minute, so by default it measures every fifth row.
func TestDocumentedResultsAreCurrent(t *testing.T) {
	testenv.SkipIfSample(t)
	const path = "../../docs/experiments.md"
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(string(text), "\n")
	var command string
	var headings []string
	rows := 0
	for i, line := range lines {
		if arguments, isCommand := strings.CutPrefix(line, "    raftplay experiment "); isCommand {
			command = arguments
		}
		cells := strings.Split(line, "|")
		switch {
		case !strings.HasPrefix(line, "|"):
			headings = nil
		case headings == nil:
			headings = cells
		case quotedFlags(cells[1]) != "":
			rows++
			isSelected := rows%5 == 0 || *checkAllCells || *updateDocs
			if isSelected {
				lines[i] = measureRow(t, command, headings, cells)
			}
		}
		if lines[i] != line && !*updateDocs {
			t.Errorf("line %d is out of date: run this test with -update, and review the text\n got: %s\nwant: %s", i+1, line, lines[i])
		}
	}
	if rows == 0 {
		t.Error("the document has no measured rows")
	}
	if *updateDocs {
		if err := os.WriteFile(path, []byte(strings.Join(lines, "\n")), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// quotedFlags returns the flags in a cell's code span with a leading space, or "" if it has none.
func quotedFlags(cell string) string {
	_, rest, found := strings.Cut(cell, "`--")
	if !found {
		return ""
	}
	flags, _, _ := strings.Cut(rest, "`")
	return " --" + flags
}

// measureRow returns a table's row with current statistics. Only a column whose heading starts with "Published" keeps its text.
func measureRow(t *testing.T, command string, headings, cells []string) string {
	statistics := map[string][]string{} // statistics is indexed by the flags of a column.
	for column := 2; column < len(cells)-1; column++ {
		heading := strings.TrimSpace(headings[column])
		if strings.HasPrefix(heading, "Published") {
			continue
		}
		flags := quotedFlags(heading)
		p := planCommand(t, command+quotedFlags(cells[1])+flags)
		index := slices.IndexFunc(p.Headings(), func(name string) bool { return strings.HasPrefix(heading, name) })
		if index < 0 || len(p.Values) != 1 {
			t.Fatalf("the row %q and the column %q do not select one statistic of one value", cells[1], heading)
		}
		if statistics[flags] == nil {
			statistics[flags] = p.Summarize(playAll(t, p, 0))
		}
		cells[column] = " " + statistics[flags][index] + " "
	}
	return strings.Join(cells, "|")
}

// planCommand returns the plan for the arguments of a command, such as "failover --nodes 3".
func planCommand(t *testing.T, arguments string) *Plan {
	fields, settings := strings.Fields(arguments), map[string]string{}
	for pair := range slices.Chunk(fields[1:], 2) {
		settings[strings.TrimPrefix(pair[0], "--")] = pair[1]
	}
	p, err := NewPlan(fields[0], settings)
	if err != nil {
		t.Fatal(err)
	}
	return p
}
