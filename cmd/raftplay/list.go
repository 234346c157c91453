package main

import (
	"context"
	"fmt"
	"slices"

	"github.com/urfave/cli/v3"

	"raftplay/scenarios"
	"raftplay/scenarios/lang"
)

func newListCommand() *cli.Command {
	return &cli.Command{
		Name:  "list",
		Usage: "List the built-in scenarios",
		Description: "Lists the name and title of every scenario in the built-in library. " +
			"The units of the course come first, in teaching order, " +
			"and the other scenarios follow by category. Other commands accept these names in place of a file.",
		Metadata:     exampleMetadata("raftplay list", "raftplay list | grep -i snapshot"),
		ArgValidator: rejectArguments,
		Action:       listScenarios,
	}
}

// listScenarios prints the name and title of each library scenario under the heading of its unit or category.
func listScenarios(_ context.Context, cmd *cli.Command) error {
	table := newTableWriter(cmd.Writer)
	previous := ""
	for _, row := range orderScenarios() {
		scenario, err := lang.Load(row.name)
		if err != nil {
			return err
		}
		if row.heading != previous {
			if previous != "" {
				fmt.Fprintln(table)
			}
			fmt.Fprintf(table, "%s:\n", row.heading)
			previous = row.heading
		}
		fmt.Fprintf(table, "  %s\t%s\n", row.label, scenario.Title)
	}
	return table.Flush()
}

// listRow is a scenario in the output of the list command.
type listRow struct {
	heading, name string
	label         string // The columns that precede the title, separated by tabs.
}

// orderScenarios returns the scenarios of the course by unit, followed by the rest of the library by category.
func orderScenarios() (rows []listRow) {
	remaining := scenarios.List()
	for i, unit := range scenarios.Course {
		heading := fmt.Sprintf("Unit %d, %s", i+1, unit.Title)
		for _, item := range slices.Concat(unit.Items, unit.Covered, unit.Practice) {
			if at := slices.Index(remaining, item.Name); at >= 0 { // The summary is a page, not a scenario.
				rows = append(rows, listRow{heading: heading, name: item.Name, label: item.Name + "\t" + item.Kind})
				remaining = slices.Delete(remaining, at, at+1)
			}
		}
	}

	for _, name := range remaining {
		heading := "Outside the course, " + scenarios.CategoryOf(name)
		rows = append(rows, listRow{heading: heading, name: name, label: name})
	}
	return rows
}
