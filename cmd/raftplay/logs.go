package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"

	"raftplay/raft"
	"raftplay/raft/puzzle"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/web/worksheet"
)

// logsFormats lists the formats in which the logs command can write its answers.
var logsFormats = []string{textFormat, "json"}

// puzzleSettings lists the flags that stand for the settings of the same names in a puzzle's text form.
var puzzleSettings = []string{"nodes", "terms", "commits", "leader", "crashed"}

// logsOptions holds the flags of the logs command.
type logsOptions struct {
	random, nodes                int
	seed                         uint64
	repairLeader, worksheet, key string
	output                       outputOptions
	witness                      exportOptions // The file and the format of --save-run.
}

func newLogsCommand() *cli.Command {
	var o logsOptions
	var presets []string
	for _, preset := range puzzle.Presets {
		presets = append(presets, preset.Name)
	}

	return &cli.Command{
		Name:      "logs",
		Usage:     "Solve or generate exam questions about Raft logs",
		ArgsUsage: "[LOG...]",
		Description: "Prints whether the given logs can occur in Raft, which nodes can win the next election, " +
			"which entries are safe, " +
			"which could already be committed, which will certainly be discarded, " +
			"and how the leader repairs each follower. Every answer comes with its reason.\n\n" +
			"Each LOG lists the terms of one node's entries, such as 1,1,2, " +
			"or is - if it is empty or _ if it is not given. " +
			"The cluster has one node for each LOG, unless --nodes adds logs that are not given. " +
			"Instead of the logs, you can pass a link to a puzzle, its whole text form as one argument, " +
			"or one of these presets: " +
			strings.Join(presets, ", ") + ".",
		Metadata: exampleMetadata(
			"raftplay logs 1,1,2 1,1,1,3 1",
			"raftplay logs 1,2,4 1,2 1,2 1 1,3 --leader N-1 --crashed N-5 --format json",
			"# Ask about two nodes of a cluster of five.",
			"raftplay logs 1,1,3 1,1,2,2 --nodes 5",
			"# Save a run that produces the logs in Figure 7 of the paper.",
			"raftplay logs figure-7 --save-run figure-7.yaml",
			"# Write an exam for printing, and its answer key as exam-key.html.",
			"raftplay logs --random 10 --seed 7 --worksheet exam.html",
		),
		Flags:         append(o.flags(), o.output.flags(logsFormats)...),
		ShellComplete: newCompleter(presets, map[string][]string{"format": logsFormats}),
		Action:        o.run,
	}
}

// flags returns the flags of the logs command. Those without a destination are read by name; see puzzleSettings.
func (o *logsOptions) flags() []cli.Flag {
	return []cli.Flag{
		&cli.IntFlag{Name: "nodes", Value: 5, Destination: &o.nodes,
			DefaultText: "one for each log, or 5 with --random",
			Usage:       fmt.Sprintf("ask about a cluster of `N` nodes, at most %d", puzzle.MaxNodes)},
		&cli.StringFlag{Name: "terms",
			Usage: "give the nodes these current terms, as a `LIST` such as 2,3,_ in which _ is not given"},
		&cli.StringFlag{Name: "commits", Usage: "give the nodes these commit indexes, as a `LIST` such as 1,_,_"},
		&cli.StringFlag{Name: "leader", Usage: "make `NODE` the current leader, such as N-2"},
		&cli.StringFlag{Name: "crashed", Usage: "mark these `NODES` as down, such as N-1,N-3"},
		&cli.StringFlag{Name: "repair-leader", Destination: &o.repairLeader,
			DefaultText: "the leader, or the first node that can win",
			Usage:       "show how `NODE` would repair the other logs"},
		&cli.StringFlag{Name: "save-run", TakesFile: true, Destination: &o.witness.file,
			Usage: "if the logs can occur, save a run that produces them to `FILE`, " +
				"whose extension selects a format of the export command"},
		&cli.StringFlag{Name: "worksheet", TakesFile: true, Destination: &o.worksheet,
			Usage: "write an exam without answers to `FILE`, which ends in .md or .html; - prints Markdown"},
		&cli.StringFlag{Name: "key", TakesFile: true, Destination: &o.key,
			DefaultText: "the exam's name with -key added, unless that would replace another file",
			Usage:       "write the exam's answer key to `FILE`, which ends in .md or .html; - prints Markdown"},
		&cli.IntFlag{Name: "random", Destination: &o.random, HideDefault: true,
			Usage: fmt.Sprintf("generate `N` puzzles, at most %d, and print one per line unless --worksheet is given",
				puzzle.MaxGenerated)},
		&cli.Uint64Flag{Name: "seed", Value: 1, Destination: &o.seed, Usage: "seed the random puzzles with `N`"},
	}
}

// run writes an exam with --worksheet, lists the generated puzzles with --random, and otherwise solves one puzzle.
func (o *logsOptions) run(_ context.Context, cmd *cli.Command) error {
	if err := o.validate(cmd); err != nil {
		return err
	}
	puzzles, err := o.loadPuzzles(cmd)
	if err != nil {
		return err
	}

	if cmd.IsSet("worksheet") {
		return o.saveExam(cmd, puzzles)
	}
	return o.output.redirect(cmd.Writer, func(w io.Writer) error {
		if !cmd.IsSet("random") {
			return o.solve(w, cmd, puzzles[0])
		}
		for _, p := range puzzles {
			if _, err := fmt.Fprintln(w, p); err != nil {
				return err
			}
		}
		return nil
	})
}

// validate returns an error for missing arguments and conflicting flags, and fills in the default formats.
func (o *logsOptions) validate(cmd *cli.Command) error {
	random := cmd.IsSet("random")
	switch {
	case random && cmd.NArg() > 0:
		return usageErrorf(cmd, "--random cannot be combined with logs")
	case !random && cmd.NArg() == 0:
		return usageErrorf(cmd, "expected one log for each node, such as 1,1,2 1,1 1")
	case !random && cmd.IsSet("seed"):
		return errors.New("--seed requires --random")
	case cmd.IsSet("key") && !cmd.IsSet("worksheet"):
		return errors.New("--key requires --worksheet")
	}

	if err := o.output.chooseFormat(logsFormats); err != nil {
		return err
	}
	if random && o.output.format != textFormat {
		return fmt.Errorf("--format %s cannot be combined with --random", o.output.format)
	}
	err := cmp.Or(
		rejectFlagsWith(cmd, "random", "terms", "commits", "leader", "crashed", "repair-leader", "save-run"),
		rejectFlagsWith(cmd, "worksheet", "repair-leader", "save-run", "format", "output"),
	)
	if err != nil {
		return err
	}

	o.witness.format = formatForFile(o.witness.file)
	o.witness.startAt = "end" // An HTML page opens at the state that has the logs.
	if cmd.IsSet("save-run") && !slices.Contains(exportFormats, o.witness.format) {
		return fmt.Errorf("cannot infer a format from the name %s; "+
			"end it in .yaml, .html or another extension of the export command", o.witness.file)
	}
	return nil
}

// rejectFlagsWith returns an error if cmd has the named flag together with one of the others.
func rejectFlagsWith(cmd *cli.Command, name string, others ...string) error {
	if i := slices.IndexFunc(others, cmd.IsSet); i >= 0 && cmd.IsSet(name) {
		return fmt.Errorf("--%s cannot be combined with --%s", others[i], name)
	}
	return nil
}

// loadPuzzles generates the puzzles of --random, or returns the one puzzle that the arguments and flags describe.
func (o *logsOptions) loadPuzzles(cmd *cli.Command) ([]puzzle.Puzzle, error) {
	if cmd.IsSet("random") {
		return puzzle.Generate(o.seed, o.nodes, o.random, nil)
	}

	for _, arg := range cmd.Args().Slice() {
		if name, value, _ := strings.Cut(arg, "="); slices.Contains(puzzleSettings, name) {
			return nil, usageErrorf(cmd, "%q is not a log; write --%s %s", arg, name, value)
		}
	}
	p, err := puzzle.Resolve(strings.Join(cmd.Args().Slice(), "\n"))
	if err != nil {
		return nil, err
	}

	// The flags stand for the settings of the same names in a puzzle's text form.
	var settings []string
	for _, name := range puzzleSettings {
		if cmd.IsSet(name) {
			settings = append(settings, fmt.Sprintf("%s=%v", name, cmd.Value(name)))
		}
	}
	p, err = p.WithSettings(strings.Join(settings, " "))
	return []puzzle.Puzzle{p}, err
}

// saveExam writes the exam and its answer key. It checks both file names before it writes either file.
func (o *logsOptions) saveExam(cmd *cli.Command, puzzles []puzzle.Puzzle) error {
	const withoutAnswers, withAnswers = false, true
	exam, err := encodeWorksheet(o.worksheet, puzzles, withoutAnswers)
	if err != nil {
		return err
	}
	if o.key == "" && isStdout(o.worksheet) {
		fmt.Fprintln(cmd.ErrWriter, "To write the answer key too, add --key FILE.")
		return writeOutput(o.worksheet, cmd.Writer, exam)
	}

	extension := filepath.Ext(o.worksheet)
	keyFile := cmp.Or(o.key, strings.TrimSuffix(o.worksheet, extension)+"-key"+extension)
	key, err := encodeWorksheet(keyFile, puzzles, withAnswers)
	if err != nil {
		return err
	}
	if err := o.checkKeyFile(keyFile, key); err != nil {
		return err
	}

	if err := writeOutput(keyFile, cmd.Writer, key); err != nil {
		return err
	}
	if o.key == "" {
		fmt.Fprintf(cmd.ErrWriter, "Wrote the answer key to %s.\n", keyFile)
	}
	return writeOutput(o.worksheet, cmd.Writer, exam)
}

// checkKeyFile returns an error if writing key to keyFile would replace the exam, or a different file that the user
// did not name with --key.
func (o *logsOptions) checkKeyFile(keyFile string, key []byte) error {
	// The names may differ in case or in the path to their directory, and still lead to one file
	// that does not exist yet.
	inSameDirectory := isSameFile(filepath.Dir(keyFile), filepath.Dir(o.worksheet))
	hasSamePath := inSameDirectory && strings.EqualFold(filepath.Base(keyFile), filepath.Base(o.worksheet))
	if hasSamePath || isSameFile(keyFile, o.worksheet) {
		return errors.New("the exam and its answer key must be separate files; pass another name to --key")
	}

	existing, err := os.ReadFile(keyFile)
	hasOtherContent := err == nil && !bytes.Equal(existing, key)
	if hasOtherContent && o.key == "" {
		return fmt.Errorf("%s already exists and is not this exam's answer key; to replace it, add --key %[1]s",
			keyFile)
	}
	return nil
}

// encodeWorksheet returns an exam, or its answer key if isKey is true, in the format that the name of file implies.
func encodeWorksheet(file string, puzzles []puzzle.Puzzle, isKey bool) ([]byte, error) {
	format := "markdown"
	if !isStdout(file) {
		format = formatForFile(file)
	}
	if _, err := worksheet.FindFormat(format); err != nil {
		return nil, fmt.Errorf("cannot infer a format from the name %s; end it in .md or .html", file)
	}
	return worksheet.Export(format, puzzles, isKey, nil)
}

// solve writes the answers for p to w, saves the run if the flags ask for it, and returns the exit status.
func (o *logsOptions) solve(w io.Writer, cmd *cli.Command, p puzzle.Puzzle) error {
	answers := puzzle.Solve(p, nil)
	if cmd.IsSet("repair-leader") {
		leader, isNode := raft.ParseNodeID(o.repairLeader)
		repair, err := puzzle.RepairBy(p, leader)
		if err != nil || !isNode {
			return fmt.Errorf("invalid --repair-leader %q; expected a node from N-1 to N-%d whose log is given",
				o.repairLeader, len(p.Logs))
		}
		answers.Repair = repair
	}
	if err := o.printAnswers(w, p, answers); err != nil {
		return err
	}

	savesRun := cmd.IsSet("save-run")
	if verdict := answers.Occurrence.Verdict; verdict != puzzle.Yes {
		if savesRun {
			fmt.Fprintln(cmd.ErrWriter, "No run was saved, because none was found that produces these logs.")
		}
		statusByVerdict := map[puzzle.Verdict]int{puzzle.No: exitFailure, puzzle.Unknown: exitIncomplete}
		return exitWith(statusByVerdict[verdict])
	}
	if !savesRun {
		return nil
	}

	result, err := playWitness(p, answers.Occurrence)
	if err != nil {
		return err
	}
	return o.witness.saveRun(result, cmd.Writer, cmd.ErrWriter)
}

func (o *logsOptions) printAnswers(w io.Writer, p puzzle.Puzzle, answers puzzle.Answers) error {
	if o.output.format == "json" {
		return writeJSON(w, answers)
	}
	_, err := io.WriteString(w, worksheet.Text(p, answers))
	return err
}

// playWitness plays the run that leads from an empty cluster to the state of p.
func playWitness(p puzzle.Puzzle, occurrence puzzle.Occurrence) (runResult, error) {
	witness, err := occurrence.Run()
	if err != nil {
		return runResult{}, err
	}
	run, err := sim.NewRun(witness.Config)
	if err != nil {
		return runResult{}, err
	}
	for _, action := range witness.Actions {
		if err := run.Apply(action); err != nil {
			return runResult{}, err
		}
	}

	scenario := lang.Untitled(witness.Config)
	scenario.Title = "How these logs arise"
	scenario.Description = fmt.Sprintf("This run leads from an empty cluster to the logs `%v`.", p)
	scenario.Sections = startedSections(run.Journal(), scenario)
	return runResult{run: run, scenario: scenario}, nil
}
