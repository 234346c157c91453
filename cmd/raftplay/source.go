package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftplay/raft/engine"
	"raftplay/raft/export"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/spelling"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/yaml"
	"raftplay/server/budget"
	"raftplay/server/link"
	"raftplay/server/player"
)

// scenarioSource is the input that a SCENARIO argument names. It is either a scenario file with its
// expected trace table, or a share link that encodes a run.
type scenarioSource struct {
	file      string
	text      []byte
	table     []byte
	hasTable  bool
	inLibrary bool
	isLink    bool   // If isLink is true, the fields that describe a file are not set.
	payload   string // The encoded run from a share link.

	implementation engine.Implementation // If not nil, this replaces the implementation that the source names.
}

// runResult is the result of running a scenario file or replaying a share link.
type runResult struct {
	run           *sim.Run
	scenario      *lang.Scenario // The scenario that supplies the titles and text for the run.
	failures      []string       // Failed expectations, unexpected violations and replay differences.
	warnings      []string       // Likely mistakes in the scenario that do not fail it.
	failedAt      int            // The event after which the first failure occurred, or 0 if unknown.
	verdict       string         // The score and the challenge that gave it, if the share link holds an attempt.
	missingFile   string         // A local scenario file that the link refers to but that was not found.
	shadowingFile string         // The local file that was played instead of the library scenario of the same name.
	// The reason why the run ended before its last step or action, or "" if it ran to the end.
	earlyEnd string

	link    *link.Run    // The share link that was played, if any.
	heading link.Heading // The title and the note that exports show.

	laterRuns []runResult // The runs of the scenario's sections that start over. A share link has none.
}

// allRuns returns r and its later runs.
func (r runResult) allRuns() []runResult { return append([]runResult{r}, r.laterRuns...) }

// exportDocument returns the run together with its scenario's text, ready for export.
func (r runResult) exportDocument() export.Document {
	d := r.heading.ApplyTo(r.scenario).ExportDocument(r.run)
	if r.scenario.RunNumber() > 1 && r.link == nil {
		d.About = "This run starts over with a new cluster."
	}
	return d
}

// reportFailures prints the run's failures and notices to stderr. If there are failures, it returns
// an error that sets the exit status to exitFailure.
func (r runResult) reportFailures(stderr io.Writer) error {
	hasFailed := false
	for _, run := range r.allRuns() {
		for _, line := range slices.Concat(run.warnings, run.failures) {
			fmt.Fprintln(stderr, line)
		}
		hasFailed = hasFailed || len(run.failures) > 0
	}

	if r.shadowingFile != "" {
		fmt.Fprintf(stderr, "using %s in the current directory instead of the library scenario of that name\n",
			r.shadowingFile)
	}
	if r.missingFile != "" {
		fmt.Fprintf(stderr, "the link refers to %s, which is not in the current directory, "+
			"so the scenario's text and challenge are omitted\n", r.missingFile)
	}
	if r.verdict != "" {
		fmt.Fprintf(stderr, "%s\nthe link specifies that challenge; "+
			"to check homework against your own copy, run \"raftplay grade CHALLENGE LINK\"\n", r.verdict)
	}

	if hasFailed {
		return exitWith(exitFailure)
	}
	return nil
}

// These patterns match the kinds of Raftplay URL that a user might paste.
var (
	shareLinkPattern   = regexp.MustCompile(`^\S*(?:#/r/|/embed(?:\.html)?(?:\?[^#\s]*)?#)(\S*?)(?:\?view=\w+)?$`)
	shortLinkPattern   = regexp.MustCompile(`^https?://\S*(?:/s/|#/k/|/embed(?:\.html)?(?:\?[^#\s]*)?#k/)\w+(?:\?view=\w+)?$`)
	scenarioURLPattern = regexp.MustCompile(`^https?://\S*#/scenario/([\w-]+)$`)
	sessionURLPattern  = regexp.MustCompile(`^https?://\S*#/s/\S+$`)
)

// loadSource resolves a SCENARIO argument. In order of precedence, name can be
// "-" for stdin, a file that shadows a library name, a library name or its URL, a share link, a file,
// or the payload of a share link without its URL.
func loadSource(name string, stdin io.Reader) (scenarioSource, error) {
	name = resolveShadowing(name)
	if match := scenarioURLPattern.FindStringSubmatch(name); match != nil {
		name = match[1]
	}

	if name == "-" {
		return loadStdinSource(stdin)
	}
	if isLibraryName(name) {
		return loadLibrarySource(name)
	}
	if payload, ok := linkPayload(name); ok {
		return scenarioSource{isLink: true, payload: payload}, nil
	}
	if shortLinkPattern.MatchString(name) {
		return scenarioSource{}, errors.New("a short link does not contain the run; " +
			"open it in a browser and copy the full share link")
	}
	if sessionURLPattern.MatchString(name) {
		return scenarioSource{}, errors.New("a session URL does not contain the run; " +
			"open it in a browser, click Share and copy the full share link")
	}
	return loadFileSource(name)
}

// loadStdinSource reads a share link or the text of a scenario from stdin.
func loadStdinSource(stdin io.Reader) (scenarioSource, error) {
	// The extra byte lets the parser reject an oversized scenario.
	text, err := io.ReadAll(io.LimitReader(stdin, lang.MaxFileSize+1))
	trimmed := strings.TrimSpace(string(yaml.DecodeText(text)))
	if payload, isLink := linkPayload(trimmed); isLink {
		return scenarioSource{isLink: true, payload: payload}, err
	}
	return scenarioSource{file: "standard input", text: text}, err
}

// loadFileSource reads the named scenario file and its trace table, if it has one. If the file cannot be read,
// name can also be the payload of a share link.
func loadFileSource(name string) (scenarioSource, error) {
	text, err := readScenarioFile(name)
	missing := errors.Is(err, os.ErrNotExist)
	switch {
	case err != nil && link.IsPayload(name):
		return scenarioSource{isLink: true, payload: name}, nil
	case missing && filepath.Ext(name) != "": // Library names have no extension.
		return scenarioSource{}, fmt.Errorf("file %s does not exist", quoteArgument(name))
	case missing:
		return scenarioSource{}, fmt.Errorf(`%s%s is not a file, share link or library scenario; see "raftplay list"`,
			quoteArgument(name), spelling.Suggest(name, scenarios.List()))
	case err != nil:
		return scenarioSource{}, err
	}

	tableFile := tablePath(name)
	if info, err := os.Stat(tableFile); err == nil && !info.Mode().IsRegular() { // Opening a FIFO can block forever.
		return scenarioSource{}, fmt.Errorf("%s is not a regular file", tableFile)
	}
	table, err := os.ReadFile(tableFile)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return scenarioSource{}, err
	}
	return scenarioSource{file: name, text: text, table: yaml.DecodeText(table), hasTable: err == nil}, nil
}

// loadLibrarySource returns the library scenario with the given name.
func loadLibrarySource(name string) (scenarioSource, error) {
	text, err := scenarios.Source(name)
	table, tableErr := scenarios.ExpectedTable(name)
	hasTable := tableErr == nil
	return scenarioSource{file: name + ".yaml", text: text, table: table, hasTable: hasTable, inLibrary: true}, err
}

// resolveShadowing returns NAME.yaml or NAME.yml if name is the name of a library scenario and the
// current directory has such a file. Otherwise, it returns name.
func resolveShadowing(name string) string {
	if !isLibraryName(name) {
		return name
	}
	for _, file := range []string{name + ".yaml", name + ".yml"} {
		if isRegularFile(file) {
			return file
		}
	}
	return name
}

// isLibraryName reports whether name is the name of a library scenario.
func isLibraryName(name string) bool { return slices.Contains(scenarios.List(), name) }

// linkPayload returns the encoded run in url, and reports whether url is a share
// link.
func linkPayload(url string) (string, bool) {
	match := shareLinkPattern.FindStringSubmatch(url)
	if match == nil || shortLinkPattern.MatchString(url) {
		return "", false
	}
	return match[1], true
}

// loadAndPlay resolves a SCENARIO argument and plays it to the end. If implementation is not nil,
// it replaces the scenario's own.
func loadAndPlay(name string, stdin io.Reader, implementation engine.Implementation) (runResult, error) {
	src, err := loadSource(name, stdin)
	if err != nil {
		return runResult{}, err
	}
	src.implementation = implementation
	result, err := src.play()
	if file := resolveShadowing(name); file != name {
		result.shadowingFile = file
	}
	return result, err
}

// play runs the source to its end, or up to the first step that cannot be
// executed. Such a step is recorded as a failure, not returned as an error.
func (s scenarioSource) play() (runResult, error) {
	if s.isLink {
		return playLinkOn(s.payload, s.implementation)
	}
	scenario, err := lang.ParseFile(s.file, s.text)
	if err != nil {
		return runResult{}, err
	}

	var results []runResult
	for _, run := range scenario.Runs() {
		run.Config, err = withImplementation(run.Config, s.implementation)
		if err != nil {
			return runResult{}, fmt.Errorf("%s: %w", s.file, err)
		}
		result, err := playRun(run)
		if err != nil {
			return runResult{}, err
		}
		results = append(results, result)
	}

	first := results[0] // Every scenario has at least one run.
	first.laterRuns = results[1:]
	return first, nil
}

// playLinkOn plays a share link. Unless implementation is nil or the link's own, it then replays the link's actions
// on implementation and returns that run instead.
func playLinkOn(payload string, implementation engine.Implementation) (runResult, error) {
	original, err := playLink(payload)
	if err != nil {
		return runResult{}, err
	}
	if implementation == nil || runsImplementation(original.run.Config(), implementation) {
		return original, nil
	}

	config, err := withImplementation(original.run.Config(), implementation)
	if err != nil {
		return runResult{}, err
	}
	result, err := replayWithConfig(original, config)
	if err != nil {
		return runResult{}, err
	}
	result.addCheckerFailures()
	return result, nil
}

// playRun plays and verifies one of the runs of a scenario.
// A step that cannot be executed is a failure of the run, not an error.
func playRun(scenario *lang.Scenario) (runResult, error) {
	player, err := scenario.Play()
	stepErr, isStepErr := errors.AsType[lang.ErrorList](err)
	if err != nil && !isStepErr {
		return runResult{}, err
	}

	result := runResult{run: player.Run(), scenario: scenario, failures: player.Failures(), failedAt: player.FailedAt()}
	for _, w := range player.Warnings() {
		w.Text = "warning: " + w.Text
		result.warnings = append(result.warnings, w.Error())
	}
	result.addRootCauses()

	if stepErr != nil {
		result.earlyEnd = stepErr.Error() + "; the run ends before this step"
		result.failures = append(result.failures, result.earlyEnd)
		result.failedAt = cmp.Or(result.failedAt, result.run.Journal().Len())
	} else {
		result.failures = slices.Concat(result.failures, scenario.VerifyAttempts(nil), scenario.VerifyFix(nil))
	}
	return result, nil
}

// playLink decodes and replays the run in a share link. If the run is an attempt
// at a challenge, playLink also scores it.
func playLink(payload string) (runResult, error) {
	linked, err := link.Unpack(payload)
	if err != nil {
		return runResult{}, err
	}
	unchanged := linked // attachLocalScenario modifies the link.
	missingFile, err := attachLocalScenario(&linked)
	if err != nil {
		return runResult{}, err
	}
	scenario, err := linked.LoadScenario()
	if err != nil {
		return runResult{}, err
	}

	played, err := linked.Play(budget.DefaultLimits())
	if err != nil {
		return runResult{}, err
	}
	if scenario == nil {
		scenario = lang.Untitled(played.Run.Config())
	}

	result := runResult{
		run:         played.Run,
		scenario:    scenario.FindRun(played.Run),
		missingFile: missingFile,
		link:        &unchanged,
		heading:     linked.Heading,
		verdict:     judgeAttempt(&unchanged, payload, scenario),
	}
	if played.Divergence != nil {
		result.failures = []string{played.Divergence.Text}
		if played.Divergence.Action > 0 { // The replay stopped at that action.
			result.earlyEnd = played.Divergence.Text
		}
	}
	result.addCheckerFailures()
	result.addRootCauses()
	return result, nil
}

// judgeAttempt grades linked, which payload encodes, and says where the challenge in scenario comes from. It returns
// "" unless the link is an attempt at that challenge, which has the same start and at least one move.
func judgeAttempt(linked *link.Run, payload string, scenario *lang.Scenario) string {
	if scenario.Challenge == nil {
		return ""
	}
	grade, err := player.GradeLink(scenario, payload, budget.DefaultLimits())
	isAttempt := err == nil && !grade.StartDiffers && grade.ActionCount > 0
	if !isAttempt {
		return ""
	}

	origin := fmt.Sprintf("the library's challenge %q", linked.Scenario)
	if linked.Source != "" {
		origin = "the link's own challenge, which anyone can write"
	} else if name := linked.LocalScenario(); name != "" {
		origin = fmt.Sprintf("%q in the current directory", name+".yaml")
	}
	return fmt.Sprintf("judged by %s: %s", origin, grade.Explanation)
}

// addCheckerFailures adds the unexpected violations and the first failure of a node's code to the failures of a run
// that no player has judged.
func (r *runResult) addCheckerFailures() {
	checker := invariant.CheckJournal(r.run.Journal())
	for _, v := range r.scenario.UnexpectedViolations(checker.Violations()) {
		r.failures = append(r.failures, fmt.Sprintf("%s: %s", lang.UnexpectedViolation, v))
	}
	if fault := checker.Fault(); fault != nil {
		r.failures = append(r.failures, fault.String())
	}
}

// attachLocalScenario handles a link that names a local scenario but does not
// include its text. It reads the scenario from the current directory into r, or
// returns the file name if the file does not exist.
func attachLocalScenario(r *link.Run) (missingFile string, err error) {
	name := r.LocalScenario()
	file := name + ".yaml"
	isPlainName := filepath.Base(name) == name && filepath.IsLocal(file) // On Windows, a name such as CON is a device.
	if !isPlainName {
		return "", nil
	}

	text, err := readScenarioFile(file)
	if errors.Is(err, os.ErrNotExist) {
		return file, nil
	}
	r.Scenario = name
	r.Source = string(text)
	return "", err
}

// readScenarioFile reads at most one byte more than the size limit for scenario
// files, which is enough for the parser to reject an oversized file.
func readScenarioFile(name string) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	if info, err := f.Stat(); err == nil && info.IsDir() {
		return nil, fmt.Errorf("%s is a directory; pass one scenario file", name)
	}
	return io.ReadAll(io.LimitReader(f, lang.MaxFileSize+1))
}

// hasYAMLExtension reports whether file ends in .yaml or .yml, in any letter case.
func hasYAMLExtension(file string) bool {
	extension := strings.ToLower(filepath.Ext(file))
	return extension == ".yaml" || extension == ".yml"
}

// tablePath returns the path of the expected trace table for a scenario file, which is
// NAME.table. So that NAME.yaml and NAME.yml never share a table, the latter uses NAME.yml.table if
// NAME.yaml or that table exists.
func tablePath(file string) string {
	stem, isYML := strings.CutSuffix(file, ".yml")
	if isYML && !isRegularFile(stem+".yaml") && !isRegularFile(file+".table") {
		return stem + ".table"
	}
	return strings.TrimSuffix(file, ".yaml") + ".table"
}

func isRegularFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}
