package lang

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/export"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// Player plays a scenario step by step. The caller may stop at any point and continue the run with
// its own actions. A Player is not safe for concurrent use.
type Player struct {
	scenario    *Scenario
	run         *sim.Run
	checker     *invariant.Checker
	checked     int // number of events passed to the checker
	steps       []Step
	sections    []int
	next        int    // index in steps of the step to play next, or of the repeat step that is being played
	loops       []loop // the repeat steps that are being played, outermost first
	lastLine    int    // line of the last step that was played, not counting the start of a section
	results     []Result
	asked       []AskedQuestion
	predictions []prediction
	tasks       []ReachedTask
	solution    *solutionCheck // evaluates the solution that is being played, or nil
	// otherFailures holds failures other than those of expectations and invariants, such as a
	// wrong answer to a question.
	otherFailures []failure
	warnings      []ParseError

	unmatched  []Highlight // the current section's highlights that have marked nothing so far
	hasStopped bool        // whether the current section has reached a step that waits for the reader

	actionSteps map[int]*Step          // the step that performed each action, by action number
	effective   map[yaml.Position]bool // the repeated steps that have had an effect
	reported    map[resultKey]bool     // the results of repeated expectations that are in results

	stepStart, sectionStart int // number of journal events before the last action step, and before the current section
	lookBackEvents          int // number of past events that expectations have examined; see maxLookBackEvents

	timingAt     yaml.Position // where the current settings were last changed, or zero if their timing has been checked
	timingChecks int

	// Continue is an optional callback that can abort a long step. It is called after each move of
	// a scheduling policy, and the step fails if it returns false.
	Continue func() bool
}

// NewPlayer returns a player positioned before the first step. It returns an error if the
// configuration is invalid.
func (s *Scenario) NewPlayer() (*Player, error) {
	run, err := sim.NewRun(s.Config)
	if err != nil {
		return nil, err
	}

	p := &Player{
		scenario:     s,
		run:          run,
		checker:      invariant.NewChecker(s.Config.Nodes),
		actionSteps:  map[int]*Step{},
		effective:    map[yaml.Position]bool{},
		reported:     map[resultKey]bool{},
		stepStart:    run.Journal().Len(),
		sectionStart: run.Journal().Len(),
		timingAt:     s.timingAt,
	}
	p.steps, p.sections = s.Steps()
	p.enterLoops()
	p.checkNewEvents()
	return p, nil
}

// Play plays all steps of the run. It returns an error if a step cannot be performed. Failed
// expectations are not errors; use [Player.Failures] to get them.
func (s *Scenario) Play() (*Player, error) {
	p, err := s.NewPlayer()
	for err == nil && !p.Done() {
		_, err = p.Step()
	}
	return p, err
}

// Run returns the run played so far.
func (p *Player) Run() *sim.Run { return p.run }

// Results returns the results of all expectations evaluated so far, in order. A repeated expectation
// contributes only its first result and its first failure.
func (p *Player) Results() []Result { return p.results }

// AskedQuestions returns the questions reached so far, in order. It omits a question whose answer
// did not exist when it was reached, and [Player.Failures] reports that question instead.
func (p *Player) AskedQuestions() []AskedQuestion { return p.asked }

// Violations returns the invariant violations of the run so far.
func (p *Player) Violations() []invariant.Violation { return p.checker.Violations() }

// Done reports whether all steps have been played.
func (p *Player) Done() bool { return p.next == len(p.steps) }

// Next returns the step that [Player.Step] will play next and the index of its section. It never
// returns a repeat step, because the player plays the repeated steps one at a time. It panics if
// the player is done.
func (p *Player) Next() (step Step, section int) { return *p.nextStep(), p.sections[p.next] }

// Completed returns the number of steps of [Scenario.Steps] that have been played. A repeat step
// counts when its last repetition has ended.
func (p *Player) Completed() int { return p.next }

// NextActions returns the simulator actions that the next step will perform. It returns an error if
// the step selects a node or a message that does not exist, and it panics if the player is done.
func (p *Player) NextActions() ([]sim.Action, error) {
	step, err := p.resolveNextStep()
	if err != nil {
		return nil, err
	}
	return step.actions(p.run.Journal().Last())
}

// resolveNextStep returns the next step with its node selectors resolved.
func (p *Player) resolveNextStep() (*Step, error) {
	step := p.nextStep()
	if step.resolve == nil {
		return step, nil
	}
	resolved, err := step.resolve(selectNodes(p.run))
	return &resolved, err
}

// RetitleNextSection changes the title that the next step records in the run, if that step begins a
// section. It does not modify the scenario, and it panics if the player is done.
func (p *Player) RetitleNextSection(title string) {
	if p.AtSectionStart() {
		p.steps[p.next].action.Title = title
	}
}

// AtSectionStart reports whether the next step begins a section. It panics if the player is done.
func (p *Player) AtSectionStart() bool { return p.steps[p.next].action.Do == sim.BeginSection }

// OmitNextSection makes the next step record nothing in the run, if that step begins a section. It
// does not modify the scenario, and it panics if the player is done.
func (p *Player) OmitNextSection() {
	if p.AtSectionStart() {
		p.steps[p.next].omitted, p.steps[p.next].allowNoEffect = true, true
	}
}

// Step plays the next step and returns the results of its expectations. If the step cannot be
// performed, Step returns an [ErrorList] with the step's position and does not advance. A policy
// with nothing to do is not an error, and a question or a task never blocks.
func (p *Player) Step() ([]Result, error) {
	step, err := p.resolveNextStep()
	if err != nil {
		return nil, p.stepError(step, err)
	}

	var results []Result
	switch {
	case step.Question != nil:
		p.recordQuestion(step)
	case step.Task != nil:
		p.beginTask(step.Task)
	case step.Expect != nil:
		results, err = p.checkExpectations(step)
	default:
		err = p.performActions(step)
	}
	if err != nil {
		return nil, p.stepError(step, err)
	}

	p.finishStep(step)
	return results, nil
}

// stepError returns err with the position, the text and the current repetition of the step that caused it.
func (p *Player) stepError(step *Step, err error) error {
	text := fmt.Sprintf("%s: %s", step.Text, err)
	if len(p.loops) > 0 {
		text += " (in " + p.Repetition() + ")"
	}
	return ErrorList{{File: p.scenario.File, Line: step.Line, Column: step.Column, Text: text}}
}

// finishStep moves past step, which has just been played, and makes the checks that are then due.
func (p *Player) finishStep(step *Step) {
	if p.solution != nil {
		p.solution.recordStep(step, p)
	}
	p.lastLine = cmp.Or(step.Line, p.lastLine) // The start of a section has no line.

	section := p.sections[p.next]
	p.advance()
	p.checkHighlights(section, step.action.Do == sim.BeginSection, step.isExercise())
	p.checkDuePredictions()
}

// performActions applies the actions of step, which is the next step, to the run.
func (p *Player) performActions(step *Step) error {
	if n := p.run.Journal().Len(); n > MaxEvents {
		return fmt.Errorf("the run has %d events (a scenario may have at most %d)", n, MaxEvents)
	}

	// The step selects all of its messages before it acts, so that [Player.NextActions] can predict its actions.
	parts := step.split()
	actions := make([][]sim.Action, len(parts))
	for i := range parts {
		var err error
		actions[i], err = parts[i].actionsOfPart(p.run.Journal().Last())
		if err != nil {
			return fmt.Errorf("%w%s", p.explainError(&parts[i], err), parts[i].listItem)
		}
	}

	p.stepStart = p.run.Journal().Len()
	if step.action.Do == sim.BeginSection {
		p.sectionStart = p.stepStart
	}
	for i := range parts {
		if err := p.applyActions(&parts[i], actions[i]); err != nil {
			return fmt.Errorf("%w%s", err, parts[i].listItem)
		}
	}
	return nil
}

// applyActions applies the actions of step, which is a part of the next step, to the run.
func (p *Player) applyActions(step *Step, actions []sim.Action) error {
	before := p.probeEffect(step)
	startTime := p.run.Cluster().Now()
	for _, a := range actions {
		if err := p.applyAction(step, a); err != nil {
			return err
		}
	}

	p.warnIfNoEffect(step, before)
	p.warnAboutTiming(step, startTime)
	return nil
}

// applyAction applies one action of step to the run, within the scenario's limits. A policy that has
// nothing to do is not an error.
func (p *Player) applyAction(step *Step, a sim.Action) error {
	actionCount := p.run.ActionCount()
	if actionCount >= MaxSteps {
		return fmt.Errorf("the run has reached the limit of %d actions", actionCount)
	}

	isAborted := false
	err := p.run.ApplyWhile(a, func() bool {
		isAborted = p.Continue != nil && !p.Continue()
		return !isAborted
	})
	p.checkNewEvents()
	if errors.Is(err, sim.ErrNothingToDo) {
		return nil
	}
	if err != nil {
		return p.explainError(step, err)
	}
	p.actionSteps[actionCount+1] = p.nextStep() // A later error can then name the step that removed a message.

	if isAborted {
		return errors.New("the run is too long to be played here")
	}
	j := p.run.Journal()
	if step.maxMoves > 0 && j.Event(j.Len()).Move >= step.maxMoves {
		return fmt.Errorf("still running after %d moves: add count or until, or wait for a shorter time", step.maxMoves)
	}
	return nil
}

// actions returns the simulator actions that the step performs in the given state. It returns an
// error if the step selects a message that is not pending.
func (s Step) actions(state *trace.State) (all []sim.Action, _ error) {
	for _, part := range s.split() {
		actions, err := part.actionsOfPart(state)
		if err != nil {
			return nil, err
		}
		all = append(all, actions...)
	}
	return all, nil
}

// actionsOfPart is like [Step.actions] for a step without lists of nodes.
func (s Step) actionsOfPart(state *trace.State) ([]sim.Action, error) {
	isAction := s.Expect == nil && s.Question == nil && s.Task == nil
	if !isAction || s.omitted {
		return nil, nil
	}

	a := s.action
	if s.after != nil {
		ids, err := s.after.findMessages(state)
		if err != nil {
			return nil, fmt.Errorf("after: %w", err)
		}
		a.After = ids[0]
	}
	if s.message == nil {
		return []sim.Action{a}, nil
	}

	ids, err := s.message.findMessages(state)
	if err != nil {
		return nil, err
	}
	var out []sim.Action
	for _, id := range ids {
		a.Message = id
		out = append(out, a)
	}
	return out, nil
}

// stepIfAllowed plays the next step like [Player.Step], but first calls the Continue callback and
// fails if it returns false.
func (p *Player) stepIfAllowed() error {
	if p.Continue != nil && !p.Continue() {
		next := p.nextStep()
		return ErrorList{{p.scenario.File, next.Line, next.Column, "the run is too long to be played here"}}
	}
	_, err := p.Step()
	return err
}

// recordQuestion records the question of step, or a failure if its answer does not exist.
func (p *Player) recordQuestion(step *Step) {
	state := p.run.Journal().Last()
	at := step.position()
	asked, err := step.Question.resolveAnswer(state)
	if err != nil {
		if len(p.otherFailures) < maxErrors { // explaining the error can take a scan of the whole journal
			p.addFailure(at, "the question cannot be asked after event %d: %s", state.Seq, p.explainError(step, err))
		}
		return
	}
	p.asked = append(p.asked, asked)
	p.scheduleOutcomes(at, asked)
}

// addFailure records a failure at the given position and the current event. It records at most
// maxErrors failures.
func (p *Player) addFailure(at yaml.Position, format string, args ...any) {
	if len(p.otherFailures) < maxErrors {
		err := ParseError{p.scenario.File, at.Line, at.Column, formatMessage(format, args...)}
		p.otherFailures = append(p.otherFailures, failure{p.run.Journal().Len(), err.Error()})
	}
}

func (p *Player) checkNewEvents() {
	for ; p.checked < p.run.Journal().Len(); p.checked++ {
		p.checker.Check(p.run.Journal().Event(p.checked + 1))
	}
}

// resultKey identifies the passing or the failing results of a repeated expectation.
type resultKey struct {
	step  yaml.Position
	index int // index of the expectation in the step
	held  bool
}

// checkExpectations evaluates an expect step, and returns the results that it adds to
// [Player.Results].
func (p *Player) checkExpectations(step *Step) ([]Result, error) {
	m := p.newEvalContext(p.run, p.stepStart)
	results, err := p.evaluateExpectations(step.Expect, m)
	if err != nil {
		return nil, err
	}

	if len(p.loops) > 0 {
		if m.responses != nil { // Every repetition collects the responses of the whole section.
			if err := p.chargeLookBack(m.state.Seq - p.sectionStart); err != nil {
				return nil, err
			}
		}
		results = p.takeUnreported(step, results)
	}
	p.results = append(p.results, results...)
	return results, nil
}

// takeUnreported returns the results of a repeated step that are an expectation's first result or its first failure,
// and marks them as reported.
func (p *Player) takeUnreported(step *Step, results []Result) (fresh []Result) {
	for i, r := range results {
		key := resultKey{step: step.position(), index: i, held: r.Held}
		failureKey := resultKey{step: step.position(), index: i, held: false}
		if p.reported[key] || p.reported[failureKey] {
			continue
		}

		p.reported[key] = true
		if !r.Held {
			r.Got += " (in " + p.Repetition() + ")"
		}
		fresh = append(fresh, r)
	}
	return fresh
}

// newEvalContext returns the context for evaluating expectations at the end of run, with a default
// time window that starts after event number since.
func (p *Player) newEvalContext(run *sim.Run, since int) *evalContext {
	j := run.Journal()
	checker := p.checker
	if run != p.run { // The player's checker has not seen the events of a fork.
		checker = invariant.CheckJournal(j)
	}
	return &evalContext{
		state:      j.Last(),
		journal:    j,
		since:      since,
		violations: checker.Violations(),
		cluster:    run.Cluster(),
		yieldFunc:  p.run.Cluster().Yield,
	}
}

// evaluateExpectations returns the results of the given expectations in m. It returns an error if
// the run's expectations have examined more than maxLookBackEvents past events.
func (p *Player) evaluateExpectations(expected []Expectation, m *evalContext) ([]Result, error) {
	results := make([]Result, len(expected))
	for i, e := range expected {
		r := &results[i]
		*r = Result{Expectation: e, Event: m.state.Seq}
		if r.when != now {
			continue
		}
		m.yield()
		r.Held = r.holds(m)
		if !r.Held {
			r.Got = r.describeFailure(m)
		}
	}

	if err := p.evaluateTemporal(results, m); err != nil {
		return nil, err
	}
	return results, nil
}

// failure is a difference between the run and what the scenario expects.
type failure struct {
	event int // event at which the failure was detected
	text  string
}

// Failures describes the failed expectations, the questions whose answer is invalid or contradicts
// the run, the invariant violations that no step of the scenario expects, and the first failure of a node's code.
// The list covers the steps played so far.
func (p *Player) Failures() []string {
	var out []string
	for _, f := range p.failures() {
		out = append(out, f.text)
	}
	return out
}

// FailedAt returns the event number of the earliest failure, or 0 if there is none.
func (p *Player) FailedAt() int {
	all := p.failures()
	if len(all) == 0 {
		return 0
	}
	return slices.MinFunc(all, func(a, b failure) int { return a.event - b.event }).event
}

// UnexpectedViolation is the text that marks a failure as an invariant violation that the scenario
// does not expect. The front end searches failure messages for it.
const UnexpectedViolation = "unexpected invariant violation"

// failures is like [Player.Failures], but includes the event of each failure.
func (p *Player) failures() []failure {
	file := p.scenario.File
	var out []failure
	for _, r := range p.results {
		if !r.Held {
			text := fmt.Sprintf("%s:%d:%d: expected after event %d: %s; got %s",
				file, r.Line, r.Column, r.Event, elideMiddle(r.Text, maxFailureBytes), r.Got)
			out = append(out, failure{event: r.Event, text: text})
		}
	}
	out = append(out, p.otherFailures...)

	for _, v := range p.scenario.UnexpectedViolations(p.checker.Violations()) {
		out = append(out, failure{event: v.Event, text: fmt.Sprintf("%s: %s: %s", file, UnexpectedViolation, v)})
	}
	if fault := p.checker.Fault(); fault != nil {
		out = append(out, failure{event: fault.Event, text: fmt.Sprintf("%s: %s", file, fault)})
	}
	return out
}

// formatError formats an error message prefixed with a file position.
func (s *Scenario) formatError(at yaml.Position, format string, args ...any) string {
	return ParseError{s.File, at.Line, at.Column, fmt.Sprintf(format, args...)}.Error()
}

// ExpectedViolations returns the invariants that the scenario's steps expect to be violated, in
// step order.
func (s *Scenario) ExpectedViolations() (expected []invariant.Invariant) {
	steps, _ := s.Steps()
	for step := range AllSteps(steps) {
		for _, e := range step.Expect {
			expected = append(expected, e.invariants...)
		}
		if step.Task != nil && step.repeat == nil { // A task occurs twice: as a whole, and as its start.
			expected = append(expected, step.Task.invariantsToViolate()...)
		}
	}
	return expected
}

// UnexpectedViolations returns the violations that neither a step nor the challenge's goal expects.
func (s *Scenario) UnexpectedViolations(violations []invariant.Violation) []invariant.Violation {
	expected := s.ExpectedViolations()
	if s.Challenge != nil && s.IsLastRun() {
		expected = append(expected, s.Challenge.invariantsToViolate()...)
	}
	isExpected := func(v invariant.Violation) bool { return slices.Contains(expected, v.Invariant) }
	return slices.DeleteFunc(slices.Clone(violations), isExpected)
}

// Untitled returns a placeholder scenario for a run that was not started from a scenario.
func Untitled(config sim.Config) *Scenario {
	return &Scenario{Title: DefaultTitle, Config: config, Profile: sim.SettingsOf(config).Profile}
}

// DefaultTitle is the title of a run that has no scenario.
const DefaultTitle = "A Raft run"

// ExportDocument combines run with the scenario's title, description and section texts for export.
func (s *Scenario) ExportDocument(run *sim.Run) export.Document {
	document := export.Document{
		Title:           s.Title,
		About:           s.Description,
		BehaviorVersion: sim.LatestVersion().Version,
		Config:          sim.SettingsOf(run.Config()),
		Actions:         run.Actions(),
		Journal:         run.Journal(),
		Setup:           DescribeSetup(run.Config()),
		EndsWithSetup:   s.hasExercise(),
	}
	for _, section := range s.OwnSections() {
		if section.Title != "" {
			document.Sections = append(document.Sections, exportSection(section))
		}
	}
	return document
}

// exportSection returns the texts of a section for a document, with its questions and tasks but not their answers.
func exportSection(section Section) export.Section {
	out := export.Section{Title: section.Title, Prose: section.Text, Uses: section.Uses, Tests: section.Tests}
	if section.Fix != nil {
		out.Fix = section.Fix.Text
	}
	for _, step := range section.Steps {
		if step.Question != nil {
			out.Questions = append(out.Questions, step.Question.promptWithLogs()+step.Question.listChoices())
		}
		if step.Task != nil {
			out.Tasks = append(out.Tasks, step.Task.Goal)
		}
	}
	return out
}

// hasExercise reports whether the scenario asks the reader for an answer, which its rules could give away.
func (s *Scenario) hasExercise() bool {
	if s.Challenge != nil || s.fixSection() >= 0 {
		return true
	}
	return slices.ContainsFunc(s.Sections, func(section Section) bool {
		return slices.ContainsFunc(section.Steps, Step.isExercise)
	})
}

// DescribeSetup returns the implementation and the rules of c for a document. Like a share link, it
// names the profile that is closest to the rules.
func DescribeSetup(c sim.Config) export.Setup {
	settings := sim.MinimalSettings(c)
	setup := export.Setup{Implementation: cmp.Or(settings.Implementation, engine.Raftplay{}.Name())}
	if !c.Capabilities().Rules {
		return setup
	}

	profile, err := raft.ProfileByName(settings.Profile)
	if err != nil { // The settings omit the name of the default profile.
		profile = raft.Profiles[0]
	}
	setup.Profile = profile.Name
	setup.RuleChanges = export.DiffRules(profile.Rules, c.Rules)

	setup.Overrides = map[raft.NodeID]export.RuleChanges{}
	for id, node := range c.Overrides {
		if node != (sim.NodeConfig{}) {
			setup.Overrides[raft.NodeID(id)] = export.DiffRules(c.Rules, node.Rules)
		}
	}
	return setup
}
