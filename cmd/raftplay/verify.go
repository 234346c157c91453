package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v3"

	"raftplay/raft/engine"
	"raftplay/raft/export"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
)

// verifyOptions holds the flags of the verify command.
type verifyOptions struct {
	update        bool
	output        outputOptions
	referenceFile string
	scenario      scenarioOptions
}

func newVerifyCommand() *cli.Command {
	var o verifyOptions
	completions := withScenarioCompletions(map[string][]string{"format": reportFormats})
	return &cli.Command{
		Name:      "verify",
		Usage:     "Check that scenarios behave as they expect",
		ArgsUsage: "[NAME|FILE|DIR|-]...",
		Description: "Runs scenarios and checks their expectations. " +
			"If NAME.table exists next to NAME.yaml, the trace must also match that table. " +
			"If both NAME.yaml and NAME.yml exist, the table of the latter is NAME.yml.table. " +
			"Every question must be answerable at the point where it is asked, " +
			"its stated outcomes must agree with its marked answer, " +
			"and every challenge needs a solution that earns three stars. " +
			"It warns about steps that have no effect, timing that cannot work and questions without outcomes. " +
			"Warnings do not change the exit status.\n\n" +
			"A DIR is searched recursively for .yaml and .yml files, skipping hidden files and directories. " +
			"A DIR, or a file NAME.yaml or NAME.yml in the current directory, " +
			"takes precedence over a library scenario of the same name. " +
			"Without arguments, verify checks the whole library.\n\n" +
			"With another implementation, verify checks the same expectations, " +
			"but it skips the comparison with the library's stored trace tables, " +
			"because those describe runs of Raftplay's own implementation.\n\n" +
			"With --against, verify plays one scenario or share link as export does, " +
			"so pass the argument and the --profile, --rules, --impl and --run flags " +
			"with which the document was exported. " +
			"Only the trace tables determine the exit status, and the run's own failures are warnings.",
		Metadata: exampleMetadata(
			"raftplay verify first-election lesson.yaml",
			"raftplay verify lessons --format junit -o report.xml",
			"# Record the current trace as lesson.table.",
			"raftplay verify lesson.yaml --update",
			"# Compare a run with the trace of another Raft implementation.",
			"raftplay verify lesson.yaml --against other-library.rst",
			"# Export a document, and later check that it is still current.",
			"raftplay export step-down --rules preVote=true -o pre-vote.md",
			"raftplay verify step-down --rules preVote=true --against pre-vote.md",
		),
		Flags: slices.Concat([]cli.Flag{
			&cli.BoolFlag{Name: "update", Destination: &o.update,
				Usage: "write each file's trace table instead of comparing with it"},
			&cli.StringFlag{Name: "against", TakesFile: true, Destination: &o.referenceFile,
				Usage: "compare each run, row by row, " +
					"with the trace tables in the reStructuredText or Markdown `FILE`, and show all differences"},
		}, o.output.flags(reportFormats), o.scenario.flags()),
		ShellComplete: newCompleter(scenarios.List(), completions),
		Action:        o.verifyAll,
	}
}

// validate returns an error for flags that conflict with each other or with the
// number of arguments. It fills in the default format.
func (o *verifyOptions) validate(argCount int) error {
	if err := o.output.chooseFormat(reportFormats); err != nil {
		return err
	}
	switch {
	case o.referenceFile == "" && o.scenario.describeChanges() != "":
		return errors.New("--profile and --rules require --against, " +
			"because a scenario's expectations describe its own rules")
	case o.referenceFile == "" && o.scenario.run != 0:
		return errors.New("--run requires --against, because verify otherwise checks every run of a scenario")
	case o.referenceFile != "" && o.output.format != textFormat:
		return fmt.Errorf("--against cannot be combined with --format %s", o.output.format)
	case o.referenceFile != "" && o.update:
		return errors.New("--against cannot be combined with --update")
	case o.referenceFile != "" && argCount != 1:
		return fmt.Errorf("--against requires exactly one scenario, got %d", argCount)
	}
	return nil
}

// verifyAll verifies the scenarios that cmd names, or compares one with the document in --against.
func (o *verifyOptions) verifyAll(ctx context.Context, cmd *cli.Command) error {
	if err := cmp.Or(o.validate(cmd.NArg()), rejectOverwritingInput(cmd, o.output.file)); err != nil {
		return err
	}
	if o.referenceFile != "" {
		return o.verifyAgainstDocument(ctx, cmd)
	}

	implementation, closeImplementation, err := o.scenario.implementation.open(ctx, cmd.ErrWriter)
	if err != nil {
		return err
	}
	defer closeImplementation()
	o.scenario.implementation.announce(cmd.ErrWriter, implementation)
	return o.output.redirect(cmd.Writer, func(w io.Writer) error { return o.verifyArguments(w, cmd, implementation) })
}

// verifyArguments verifies the scenarios that the arguments of cmd name, and writes the verdicts to w.
// Without arguments, it verifies the whole library. The worst verdict determines the exit status.
func (o *verifyOptions) verifyArguments(
	w io.Writer, cmd *cli.Command, implementation engine.Implementation,
) (err error) {
	targets := expandDirectories(cmd.Args().Slice())
	if len(targets) == 0 {
		for _, name := range scenarios.List() {
			targets = append(targets, verifyTarget{name: name, inLibrary: true})
		}
	}

	start := time.Now()
	status := exitOK
	var verdicts []verdict
	for _, target := range targets {
		v, err := o.verifyOne(target, cmd.Reader, implementation)
		if err != nil && len(targets) == 1 {
			return err
		}
		if err != nil { // The remaining targets are still checked.
			v = verdict{Name: target.name, Status: verdictInvalid, Failures: []string{err.Error()}}
		}
		status = max(status, v.exitStatus())

		// Text is printed at once, but the other formats are one document with all verdicts.
		if o.output.format != textFormat {
			verdicts = append(verdicts, v)
		} else if err := v.print(w); err != nil {
			return err
		}
	}

	switch o.output.format {
	case "json":
		err = writeJSON(w, verdicts)
	case "junit":
		err = writeJUnit(w, verdicts, time.Since(start))
	}
	if err != nil {
		return err
	}
	return exitWith(status)
}

// verifyTarget is one scenario to verify.
type verifyTarget struct {
	name        string
	inDirectory bool  // True if a directory search found the file, and false if the user named it.
	inLibrary   bool  // True if name refers to the library even if a local file has that name.
	err         error // The reason why name, a directory, could not be searched.
}

// load reads the target. It opens a file from a directory search only if it is a
// regular file, because opening a FIFO or a device can block forever.
func (t verifyTarget) load(stdin io.Reader) (scenarioSource, error) {
	switch {
	case t.err != nil:
		return scenarioSource{}, t.err
	case t.inLibrary:
		return loadLibrarySource(t.name)
	case t.inDirectory:
		info, err := os.Stat(t.name)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return scenarioSource{}, fmt.Errorf("%s is a symbolic link to a file that does not exist", t.name)
		case err != nil:
			return scenarioSource{}, err
		case !info.Mode().IsRegular():
			return scenarioSource{}, fmt.Errorf("%s is not a regular file", t.name)
		}
	}
	return loadSource(t.name, stdin)
}

// verifyOne returns the verdict for target, or an error if the argument cannot be
// verified. An invalid scenario or an unreadable file in a directory gets a verdict.
func (o *verifyOptions) verifyOne(
	target verifyTarget, stdin io.Reader, implementation engine.Implementation,
) (verdict, error) {
	name := target.name
	src, err := target.load(stdin)
	switch {
	case err != nil && target.inDirectory:
		return newVerdict(name, []string{err.Error()}), nil
	case err != nil:
		return verdict{}, err
	case src.isLink:
		return verdict{}, errors.New(`a share link has no expectations to verify; use "raftplay run" to replay it`)
	case o.update && (src.inLibrary || name == "-"):
		return verdict{}, fmt.Errorf("--update writes a table next to a scenario file, "+
			"but %s is not a file; pass a path", name)
	}

	src.implementation = implementation
	result, err := src.play()
	if parseErr, ok := errors.AsType[lang.ErrorList](err); ok {
		return verdict{Name: name, Status: verdictInvalid, Failures: strings.Split(parseErr.Error(), "\n")}, nil
	}
	if err != nil {
		return verdict{}, err
	}

	failures, err := verifyResult(src, result, o.update)
	v := newVerdict(name, failures)
	for _, run := range result.allRuns() {
		v.Warnings = append(v.Warnings, run.warnings...)
	}
	return v, err
}

// expandDirectories replaces each directory in args with the scenario files
// under it. A directory takes precedence over a library scenario of the same name.
func expandDirectories(args []string) []verifyTarget {
	var targets []verifyTarget
	for _, arg := range args {
		if info, err := os.Stat(arg); err != nil || !info.IsDir() {
			targets = append(targets, verifyTarget{name: resolveShadowing(arg)})
			continue
		}

		files, err := findScenarioFiles(arg)
		if err == nil && len(files) == 0 {
			err = fmt.Errorf("no scenarios in %s: the directory and its subdirectories have no .yaml or .yml files",
				arg)
		}
		if err != nil {
			targets = append(targets, verifyTarget{name: arg, err: err})
		}
		// A search that fails can still have found some files.
		for _, file := range files {
			targets = append(targets, verifyTarget{name: file, inDirectory: true})
		}
	}
	return targets
}

// findScenarioFiles returns the YAML files under dir in lexical order. It skips
// hidden files and directories, such as .github, whose YAML files are not
// scenarios.
func findScenarioFiles(dir string) ([]string, error) {
	var files []string
	err := fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return fmt.Errorf("%s: %w", dir, err)
		}
		hidden := path != "." && strings.HasPrefix(entry.Name(), ".")
		switch {
		case hidden && entry.IsDir():
			return fs.SkipDir
		case !hidden && !entry.IsDir() && hasYAMLExtension(path):
			files = append(files, filepath.Join(dir, path))
		}
		return nil
	})
	return files, err
}

// verifyResult returns the failures of src, which has been played, as lines of text. If
// update is true and there are no failures, it writes the trace table instead of
// comparing with it. It returns an error if the table cannot be written.
func verifyResult(src scenarioSource, result runResult, update bool) ([]string, error) {
	var failures, tables []string
	endsEarly := false
	for _, r := range result.allRuns() {
		failures = slices.Concat(failures, r.failures, r.eventsBeforeFailure())
		tables = append(tables, export.FormatTables(trace.Tables(r.run.Journal())))
		endsEarly = endsEarly || r.earlyEnd != ""
	}
	table := strings.Join(tables, "\n")

	switch {
	case update && len(failures) > 0:
		return append(failures, "the trace table was not updated because the scenario failed"), nil
	case update:
		return src.updateTable(table)
	case endsEarly: // Comparing a truncated trace would only list the missing rows.
		return failures, nil
	}
	return append(failures, src.compareTable(table)...), nil
}

// updateTable saves table as the expected trace table of s. It returns a failure if it must not replace the
// file, and an error if the write fails.
func (s scenarioSource) updateTable(table string) (failures []string, err error) {
	file := tablePath(s.file)
	// Writing through a symbolic link could overwrite a file anywhere on the system.
	if info, err := os.Lstat(file); err == nil && !info.Mode().IsRegular() {
		const format = "the trace table was not updated because %s is not a regular file; remove it first"
		return []string{fmt.Sprintf(format, file)}, nil
	}
	return nil, os.WriteFile(file, []byte(table), 0o644)
}

// compareTable returns the failures that result from comparing table with the expected trace table of s. Only a
// library scenario is required to have one.
func (s scenarioSource) compareTable(table string) []string {
	runsOtherImplementation := s.implementation != nil && s.implementation != (engine.Raftplay{})
	switch {
	case s.inLibrary && runsOtherImplementation:
		return nil // The library's tables describe runs of Raftplay's own implementation.
	case s.inLibrary && !s.hasTable:
		return []string{`the trace table is missing; create it with "raftplay verify --update"`}
	case !s.hasTable:
		return nil
	}

	differences := lang.CompareTables(string(s.table), table)
	if differences != nil && !s.inLibrary {
		return append(differences, `if the new trace is correct, save it with "raftplay verify --update"`)
	}
	return differences
}

// failureContextLines is the number of events that verify describes with a failure.
const failureContextLines = 5

// eventsBeforeFailure returns a heading and the last events before the first failure, in the text
// format. It returns nil if the position of the failure is unknown.
func (r runResult) eventsBeforeFailure() []string {
	if r.failedAt == 0 {
		return nil
	}

	// Describing all events of a long run would be slow.
	const describedEvents = 1000
	const noWrapping = 0
	journal := r.run.Journal().Prefix(r.failedAt)
	var lines []string
	err := describeEvents(journal, max(1, r.failedAt-describedEvents), func(batch []transcriptLine) error {
		for _, line := range batch {
			lines = append(lines, line.format(journal, noWrapping))
		}
		return nil
	})
	if err != nil {
		return []string{err.Error()}
	}

	heading := fmt.Sprintf(`last events up to event %d ("raftplay run" prints all of them):`, r.failedAt)
	return append([]string{heading}, lines[max(0, len(lines)-failureContextLines):]...)
}
