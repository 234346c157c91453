// Package replay plays scenarios and shared runs for read-only viewing, without creating a session.
//
// [FromSource], [FromLink] and the related functions return a [Replay], which holds everything that
// a client needs to display the run. [EditScenario] supports the scenario editor.
package replay

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/why/violation"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/player"
)

// Replay is a finished run with its events, invariant violations and scenario results, in the form
// that is sent to clients.
type Replay struct {
	link.Heading // the sender's title and note, for a shared run

	BehaviorVersion string          `json:"behaviorVersion"`
	Config          *sim.Settings   `json:"config"`
	Scenario        *api.Scenario   `json:"scenario"`
	Events          api.EventBuffer `json:"events"`

	// Definitions holds the event kinds, message types and notes that occur in the events.
	Definitions api.Definitions `json:"definitions"`
	Cursor      int             `json:"cursor"`     // event at which to place the cursor
	Divergence  *sim.Divergence `json:"divergence"` // how the replay differs from the shared run; nil if it matches

	// These three fields are filled only if the run follows the scenario.
	Results   []api.ExpectationResult `json:"results"`         // results of the scenario's expectations
	Questions []api.AskedQuestion     `json:"questions"`       // questions that the run reached
	Tasks     []api.ReachedTask       `json:"tasks,omitempty"` // tasks that the run reached

	// Attempt is the progress toward the challenge's goal. It is nil unless the run is an attempt at a challenge.
	Attempt  *lang.Evaluation `json:"attempt"`
	Failures []string         `json:"failures"` // messages for failed expectations and unexpected violations

	Violations   []invariant.ViolationJSON `json:"violations"`   // violations of safety invariants
	Explanations []violation.Explanation   `json:"explanations"` // explanation of each violation, in the same order
	Warnings     []invariant.WarningJSON   `json:"warnings"`     // conditions that can lead to a violation

	Steps  []Step        `json:"steps"`  // scenario steps that were played
	Errors []SourceError `json:"errors"` // errors in the scenario's source
	// SourceWarnings lists likely mistakes in the source that do not fail the scenario.
	SourceWarnings []SourceError `json:"sourceWarnings,omitempty"`
	// Link is a share link to the end of the run, without the lesson text. Only built-in scenarios have one.
	Link string `json:"link,omitempty"`

	// Run is the number of the scenario's run that the other fields describe. It is 0 for the first run.
	// See [lang.Scenario.Runs].
	Run int `json:"run,omitempty"`
	// OtherRuns holds further runs of the scenario. They have no Scenario, and their problems
	// are in this replay's lists.
	OtherRuns []Replay `json:"otherRuns,omitempty"`
}

// AddRun adds the replay of another run of the same scenario, and moves its problems to the lists of p.
func (p *Replay) AddRun(other Replay) {
	p.Failures = append(p.Failures, other.Failures...)
	p.Errors = append(p.Errors, other.Errors...)
	p.SourceWarnings = append(p.SourceWarnings, other.SourceWarnings...)

	other.Scenario = nil
	other.Failures, other.Errors, other.SourceWarnings = nil, nil, nil
	p.OtherRuns = append(p.OtherRuns, other.withDefaults())
}

// playOtherRuns plays runs to their ends and adds them to p.
func (p *Replay) playOtherRuns(ctx context.Context, runs []*lang.Scenario, limits api.Limits) error {
	for _, run := range runs {
		other, _, err := playRun(ctx, run, limits)
		if err != nil {
			return err
		}
		p.AddRun(other)
	}
	return nil
}

// setScenario records which run of a scenario p describes.
func (p *Replay) setScenario(scenario *lang.Scenario) {
	p.Scenario = api.NewScenario(scenario)
	if n := scenario.RunNumber(); n > 1 {
		p.Run = n
	}
}

// setProgress records the results, questions, tasks and failures of the steps that script has played.
func (p *Replay) setProgress(script *player.Script) {
	p.Results = script.Progress.Results
	p.Questions = script.Progress.Questions
	p.Tasks = script.Progress.Tasks
	p.Failures = script.Failures()
}

// Step is a scenario step that was played. Step 0 is the start of a section.
type Step struct {
	Section int `json:"section"`
	Step    int `json:"step"`
	Line    int `json:"line"` // line in the source, or 0 if the step is implicit
	Column  int `json:"column"`
	Events  int `json:"events"` // number of events in the run after the step
}

// SourceError is an error or a warning at a position in a scenario's source.
type SourceError struct {
	Line   int    `json:"line"`
	Column int    `json:"column"`
	Text   string `json:"text"`
}

// FromLink replays the run in a share link. If the link was made before its lesson got under way, the
// replay has the whole lesson. It returns an error if the run is invalid or exceeds limits.
func FromLink(r link.Run, limits api.Limits) (Replay, error) {
	scenario, err := r.LoadScenario()
	if err != nil {
		return Replay{}, api.Errorf(api.Refused, "the link's scenario has errors: %v", err)
	}
	if r.HasCustomScenario() { // Anyone can write such a scenario, so its text is untrusted.
		actions := append(scenario.Actions(), r.Actions...)
		if err := api.ValidateActionTexts(actions...); err != nil {
			return Replay{}, err
		}
	}

	played, err := r.Play(limits.Budget())
	if err != nil {
		return Replay{}, api.Errorf(api.Refused, "%v", err)
	}
	if scenario != nil {
		scenario = scenario.FindRun(played.Run)
	}

	return fromPlayedLink(played, r.Heading, scenario, limits)
}

// fromPlayedLink builds the result of [FromLink] from the outcome of playing the link. scenario may be nil.
func fromPlayedLink(
	played link.Outcome, heading link.Heading, scenario *lang.Scenario, limits api.Limits,
) (Replay, error) {
	wholeLesson := playUnplayed(played.Run, scenario, limits) // nil unless the run is at the start of a lesson
	replay, err := fromRun(cmp.Or(wholeLesson, played.Run), scenario, limits)
	replay.Cursor = played.Cursor
	replay.Divergence = played.Divergence
	replay.Heading = heading
	if err != nil || wholeLesson == nil {
		return replay, err
	}

	laterRuns := scenario.Runs()[1:] // wholeLesson is only the first run of the lesson.
	err = replay.playOtherRuns(context.Background(), laterRuns, limits)
	return replay, err
}

// playUnplayed plays the first run of scenario to its end, or as far as limits allow, for a link that was shared
// before its lesson got under way. It returns nil if run has advanced past the lesson's opening screen, if run does not
// follow scenario, or if scenario cannot be played.
func playUnplayed(run *sim.Run, scenario *lang.Scenario, limits api.Limits) *sim.Run {
	if scenario == nil || scenario.RunNumber() > 1 {
		return nil
	}
	if scenario.Config != run.Config() || limits.ValidateScenario(scenario) != nil {
		return nil
	}
	if !isAtOpeningScreen(run, scenario) {
		return nil
	}

	script, err := player.New(scenario)
	if err != nil {
		return nil
	}
	cost := limits.Budget().NewBudget(script.Run())
	script.ContinueWhile(cost.HasRemaining)
	if !script.FollowActions(run.Actions()) {
		return nil
	}

	for !script.Progress.Done && cost.HasRemaining() {
		if err := script.PlayStep(); err != nil {
			break // The steps before the failure are still shown.
		}
	}
	return script.Run()
}

// isAtOpeningScreen reports whether run is empty, or has begun exactly one section of a scenario that opens
// without an introduction.
func isAtOpeningScreen(run *sim.Run, scenario *lang.Scenario) bool {
	actions := run.Actions()
	if len(actions) == 0 {
		return true
	}

	sections := 0
	for _, a := range actions {
		if a.Do == sim.BeginSection {
			sections++
		}
	}
	hasIntro := scenario.Description != "" && !scenario.SkipIntro
	return !hasIntro && sections == 1
}

// FromRun returns the replay of a run that has already been played. If scenario is not nil, the
// replay includes the results of the steps that the run follows.
func FromRun(run *sim.Run, scenario *lang.Scenario) (Replay, error) {
	return fromRun(run, scenario, api.Limits{})
}

// fromRun implements [FromRun], and uses limits to yield to other work. A run whose configuration differs from that
// of scenario has no results and is not an attempt at its challenge.
func fromRun(run *sim.Run, scenario *lang.Scenario, limits api.Limits) (Replay, error) {
	replay := newReplay(run, limits)
	if scenario == nil {
		return replay, nil
	}

	replay.setScenario(scenario)
	script, err := player.New(scenario)
	if err != nil {
		return Replay{}, err
	}
	if run.Config() != scenario.Config {
		return replay.withDefaults(), nil
	}

	if script.FollowActions(run.Actions()) {
		replay.setProgress(script)
	}
	replay.Attempt = script.EvaluateAttempt(run)
	return replay.withDefaults(), nil
}

// FromBuiltIn plays a built-in scenario and adds a share link to the resulting run.
func FromBuiltIn(scenario *lang.Scenario, limits api.Limits) (Replay, error) {
	replay, run, err := playScenario(context.Background(), scenario, limits)
	if err == nil {
		replay.Link, err = link.FromRun(run, run.Journal().Len()).Pack()
	}
	return replay, err
}

// FromSource parses and plays a scenario. Errors in the source are reported in the replay, along
// with the steps that were played before them. FromSource returns an error only if the cluster
// exceeds limits or ctx is done.
func FromSource(ctx context.Context, source string, limits api.Limits) (Replay, error) {
	scenario, err := lang.Parse("scenario.yaml", []byte(source))
	if err != nil {
		return Replay{}.withSourceErrors(err)
	}
	replay, _, err := playScenario(ctx, scenario, limits)
	return replay, err
}

// FromFile is like [FromSource] for a local file that has been parsed, and keeps the scenario's name.
func FromFile(ctx context.Context, scenario *lang.Scenario, limits api.Limits) (Replay, error) {
	replay, _, err := playScenario(ctx, scenario, limits)
	return replay, err
}

// playScenario plays every run of scenario, and also returns the first run.
func playScenario(ctx context.Context, scenario *lang.Scenario, limits api.Limits) (Replay, *sim.Run, error) {
	if err := limits.ValidateScenario(scenario); err != nil {
		return Replay{}, nil, err
	}
	replay, run, err := playRun(ctx, scenario, limits)
	if err == nil {
		err = replay.playOtherRuns(ctx, scenario.Runs()[1:], limits)
	}
	return replay, run, err
}

// playRun plays one of the runs of a scenario. A step that fails ends the run, and is reported in the replay as an
// error in the source. playRun returns a timeout error if ctx is done.
func playRun(ctx context.Context, scenario *lang.Scenario, limits api.Limits) (Replay, *sim.Run, error) {
	script, err := player.New(scenario)
	if err != nil {
		return Replay{}, nil, err
	}
	steps, stepErr := playSteps(ctx, script, scenario, limits)
	if errors.Is(stepErr, errInterrupted) {
		return Replay{}, nil, newTimeoutError()
	}

	run := script.Run()
	replay := newReplay(run, limits)
	replay.setScenario(scenario)
	replay.setProgress(script)
	replay.Cursor = run.Journal().Len()
	replay.Steps = steps
	for _, w := range script.Warnings() {
		replay.SourceWarnings = append(replay.SourceWarnings, SourceError{Line: w.Line, Column: w.Column, Text: w.Text})
	}
	if stepErr != nil {
		replay, err = replay.withSourceErrors(stepErr)
		return replay, run, err
	}

	replay.Attempt = script.EvaluateAttempt(run)

	// Checking the scenario's solutions and its fix takes further runs, each of which gets its own budget.
	limitTrial := func(trial *sim.Run) func() bool { return newContinueFunc(ctx, trial, limits) }
	replay.Failures = append(replay.Failures, scenario.VerifyAttempts(limitTrial)...)
	replay.Failures = append(replay.Failures, scenario.VerifyFix(limitTrial)...)
	if ctx.Err() != nil { // Some of the checks may have been skipped.
		return Replay{}, nil, newTimeoutError()
	}
	return replay.withDefaults(), run, nil
}

var errInterrupted = errors.New("the scenario was interrupted")

// playSteps plays script, which belongs to scenario, to its end. If a step fails or the run exceeds limits, it
// returns the completed steps along with the error. It returns errInterrupted if ctx is done.
func playSteps(ctx context.Context, script *player.Script, scenario *lang.Scenario, limits api.Limits) ([]Step, error) {
	cost := limits.Budget().NewBudget(script.Run())
	script.ContinueWhile(func() bool { return cost.HasRemaining() && ctx.Err() == nil })

	sourceSteps, _ := scenario.Steps()
	steps := []Step{}
	for !script.Progress.Done {
		step := script.NextStep()
		err := script.PlayStep()
		if ctx.Err() != nil {
			return nil, errInterrupted
		}
		if err != nil {
			return steps, err
		}

		if len(steps) < script.Completed() { // A repeat step is complete only after its last repetition.
			written := sourceSteps[len(steps)] // It differs from step if step is inside a repeat step.
			steps = append(steps, Step{
				Section: script.Progress.Section,
				Step:    script.Progress.Step,
				Line:    written.Line,
				Column:  written.Column,
				Events:  script.Run().Journal().Len(),
			})
		}

		if !cost.HasRemaining() && !script.Progress.Done {
			const text = "the run is too long to be played here"
			return steps, lang.ErrorList{{Line: step.Line, Column: step.Column, Text: text}}
		}
	}
	return steps, nil
}

// newContinueFunc returns a function that reports whether run is still within limits and ctx is not done.
func newContinueFunc(ctx context.Context, run *sim.Run, limits api.Limits) func() bool {
	cost := limits.Budget().NewBudget(run)
	return func() bool { return cost.HasRemaining() && ctx.Err() == nil }
}

func newTimeoutError() error {
	return api.Errorf(api.LimitReached, "the scenario took too long to run; make it shorter")
}

// newReplay returns the parts of a replay that do not depend on a scenario.
func newReplay(run *sim.Run, limits api.Limits) Replay {
	config := sim.SettingsOf(run.Config())
	journal := run.Journal()
	checker := invariant.NewChecker(journal.Nodes())
	var writer api.EventWriter
	var definitions api.Definitions
	for i := range journal.Len() {
		e := journal.Event(i + 1)
		checker.Check(e)
		writer.Add(e)
		definitions.Add(e)
		limits.Yield()
	}
	writer.Flush()

	replay := Replay{
		Config:      &config,
		Events:      writer.Buffer,
		Definitions: definitions,
		Violations:  api.ViolationsOf(checker),
		Warnings:    api.WarningsOf(checker),
	}
	replay.Explanations = violation.Explain(violation.RunOf(run), checker.Violations(), limits.Yield)
	return replay.withDefaults()
}

// Encode writes the replay as JSON. It streams the events, which are already encoded and make up
// most of the output.
func (p Replay) Encode(to io.Writer) error {
	// Encode the replay without its events, and splice them in where the empty list appears.
	events := p.Events
	p.Events = api.EventBuffer{}
	before, after, _ := bytes.Cut(api.Encode(p), []byte(`"events":[]`))

	w := bufio.NewWriter(to) // It ignores all writes after an error, which Flush returns.
	_, _ = w.Write(before)
	_, _ = w.WriteString(`"events":[`)
	for i, e := range events.All() {
		if i > 0 {
			_ = w.WriteByte(',')
		}
		_, _ = w.Write(e)
	}
	_ = w.WriteByte(']')
	_, _ = w.Write(after)
	return w.Flush()
}

// withSourceErrors adds the errors in err to the replay if err is a [lang.ErrorList]. It
// returns any other error unchanged.
func (p Replay) withSourceErrors(err error) (Replay, error) {
	var found lang.ErrorList
	if !errors.As(err, &found) {
		return Replay{}, err
	}
	for _, m := range found {
		p.Errors = append(p.Errors, SourceError{Line: m.Line, Column: m.Column, Text: m.Text})
	}
	return p.withDefaults(), nil
}

// withDefaults sets the behavior version and replaces nil slices with empty slices.
func (p Replay) withDefaults() Replay {
	p.BehaviorVersion = sim.LatestVersion().Version
	ensureNonNil(&p.Failures)
	ensureNonNil(&p.Results)
	ensureNonNil(&p.Questions)
	ensureNonNil(&p.Violations)
	ensureNonNil(&p.Explanations)
	ensureNonNil(&p.Warnings)
	ensureNonNil(&p.Steps)
	ensureNonNil(&p.Errors)
	return p
}

// ensureNonNil replaces a nil slice with an empty slice, so that it is encoded as [] instead of
// null.
func ensureNonNil[T any](l *[]T) {
	if *l == nil {
		*l = []T{}
	}
}
