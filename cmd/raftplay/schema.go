package main

import (
	"context"

	"github.com/urfave/cli/v3"

	"raftplay/scenarios/lang"
)

func newSchemaCommand() *cli.Command {
	var file string
	return &cli.Command{
		Name:  "schema",
		Usage: "Print the JSON Schema for scenario files",
		Description: "Prints the JSON Schema of the scenario format, " +
			"which editors use for completion and validation. " +
			"A running server also has it at /schema/scenario.json. " +
			"To use a saved copy, start a scenario file with this line:\n\n" +
			"    # yaml-language-server: $schema=schema.json",
		Metadata:      exampleMetadata("raftplay schema -o schema.json"),
		Flags:         []cli.Flag{outputFlag(&file)},
		ShellComplete: newCompleter(nil, nil),
		ArgValidator:  rejectArguments,
		Action: func(_ context.Context, cmd *cli.Command) error {
			return writeOutput(file, cmd.Writer, lang.Schema())
		},
	}
}
