package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"

	"raftplay/raft/export"
	"raftplay/scenarios"
)

// runFormats lists the formats that the run command can write.
var runFormats = append([]string{textFormat}, export.Formats...)

// runOptions holds the flags of the run command.
type runOptions struct {
	output   outputOptions
	section  int
	compare  bool
	scenario scenarioOptions
}

func newRunCommand() *cli.Command {
	var o runOptions
	completions := withScenarioCompletions(map[string][]string{"format": runFormats})
	return &cli.Command{
		Name:      "run",
		Usage:     "Run a scenario and print its events",
		ArgsUsage: "SCENARIO",
		Description: "Runs a scenario and prints its events, up to the first step that cannot be executed. " +
			"Failed expectations and unexpected invariant violations go to standard error.\n\n" +
			"The text format describes each event as the playground does, after the number that why, " +
			"--at and --from accept. " +
			"It leaves out the events that only send a message or advance the clock, " +
			"and summarizes repeating patterns such as heartbeats. " +
			"The table format is the compact notation of the trace tables. " +
			"The other formats are the same as those of the export command.\n\n" +
			scenarioArgumentHelp,
		Metadata: exampleMetadata(
			"raftplay run first-election",
			"raftplay run first-election --format table",
			"raftplay run lesson.yaml --format mermaid --section 2",
			"raftplay run --format json - < lesson.yaml",
			"raftplay run 'https://raft.example.org/#/r/3…'",
			"# Show how pre-vote changes a run.",
			"raftplay run step-down --rules preVote=true --compare",
			"# Run a scenario on another Raft implementation.",
			"raftplay run lesson.yaml --impl etcd",
		),
		Flags: slices.Concat(o.output.flags(runFormats), []cli.Flag{
			sectionFlag(&o.section),
			&cli.BoolFlag{Name: "compare", Destination: &o.compare,
				Usage: "with --profile or --rules, show where the replay diverges from the original run"},
		}, o.scenario.flags()),
		ShellComplete: newCompleter(scenarios.List(), completions),
		ArgValidator:  requireOneScenario,
		Action:        o.printRun,
	}
}

// validate returns an error for invalid or conflicting flags, and fills in the default format.
func (o *runOptions) validate(cmd *cli.Command) error {
	if o.compare && o.scenario.describeChanges() == "" {
		return errors.New("--compare requires --profile or --rules")
	}
	if o.compare && cmd.IsSet("section") {
		return errors.New("--compare cannot be combined with --section")
	}
	if err := rejectOverwritingInput(cmd, o.output.file); err != nil {
		return err
	}

	err := o.output.chooseFormat(runFormats)
	format := o.output.format // It is set even if this command does not support it.
	switch {
	case err != nil && slices.Contains(exportFormats, format):
		return fmt.Errorf(`use "raftplay export" for the %s format; run supports %s`,
			format, strings.Join(runFormats, ", "))
	case err == nil && o.compare && format != textFormat:
		return fmt.Errorf("--compare cannot be combined with --format %s", format)
	}
	return err
}

// printRun plays the scenario that cmd names and writes its runs.
func (o *runOptions) printRun(ctx context.Context, cmd *cli.Command) error {
	if err := o.validate(cmd); err != nil {
		return err
	}
	return o.scenario.play(ctx, cmd, func(original, result runResult) error {
		return o.output.redirect(cmd.Writer, func(w io.Writer) error {
			writeOne := func(i int, run runResult) error { return o.writeRun(w, original.allRuns()[i], run) }
			return writeRuns(w, cmd.ErrWriter, result, o.output.format, o.section, writeOne)
		})
	})
}

// writeRun writes result in the selected format. With --compare, it writes how result differs from original, which
// is the run before the changes of --profile and --rules.
func (o *runOptions) writeRun(w io.Writer, original, result runResult) error {
	switch {
	case o.compare:
		return writeComparison(w, original.run.Journal(), result.run.Journal(), o.scenario.describeChanges())
	case o.output.format == textFormat:
		return writeTranscript(w, result.run.Journal(), o.section)
	}

	doc := result.exportDocument()
	doc.IncludeDebug = true
	text, err := export.Export(o.output.format, doc, o.section)
	if err != nil {
		return err
	}
	_, err = w.Write(text)
	return err
}
