// Package player plays a scenario step by step and tracks its progress in the form that clients
// display.
//
// Sessions use a [Script] to advance a lesson on request, and replays use it to match a recorded
// run against its scenario. [Rerun] replays a run under different rules, and [GradeLink]
// grades an attempt at a challenge.
package player

import (
	"slices"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/budget"
	"raftplay/server/sanitize"
)

// Script is one of the [lang.Scenario.Runs] of a scenario that is being played. It is not safe for concurrent use.
type Script struct {
	Progress api.Progress // Progress is updated by each step.

	scenario   *lang.Scenario
	player     *lang.Player
	cost       *budget.Budget // cost enforces the event limit, unless ContinueWhile has installed another check.
	atQuestion bool           // whether the last step was a question
	atTask     bool           // whether the last step was the start of a task

	sectionStarts  []int // the first event of each titled section that has begun
	sectionsDiffer bool  // whether the run omits a section of the scenario or has an extra one
}

// New returns a script positioned before the first step of scenario. A step that exceeds
// [lang.MaxEvents] always stops at the same event, so that a stored session replays
// identically.
func New(scenario *lang.Scenario) (*Script, error) {
	return NewWithLimit(scenario, lang.MaxEvents)
}

// NewWithLimit is like [New], but limits the run to the given number of events.
func NewWithLimit(scenario *lang.Scenario, events int) (*Script, error) {
	player, err := scenario.NewPlayer()
	if err != nil {
		return nil, api.Errorf(api.Refused, "%v", err)
	}
	cost := budget.Limits{Events: events}.NewBudget(player.Run())
	player.Continue = cost.HasRemaining

	s := &Script{
		Progress: api.Progress{Results: []api.ExpectationResult{}, Done: player.Done()},
		scenario: scenario,
		player:   player,
		cost:     cost,
	}
	s.describeRepeatedStep()
	return s, nil
}

// SetContinueFunc sets a callback that later steps call frequently, in addition to checking the event
// limit. If it returns false, the current step stops and the script cannot continue.
func (s *Script) SetContinueFunc(shouldContinue func() bool) { s.cost.Limits.Continue = shouldContinue }

// ContinueWhile replaces the event limit with shouldContinue. A scenario step stops when
// shouldContinue returns false.
func (s *Script) ContinueWhile(shouldContinue func() bool) { s.player.Continue = shouldContinue }

// Run returns the run in which the script is played.
func (s *Script) Run() *sim.Run { return s.player.Run() }

// Failures returns a message for each expectation that has failed so far.
func (s *Script) Failures() []string { return s.player.Failures() }

// Warnings returns the likely mistakes in the steps played so far. See [lang.Player.Warnings].
func (s *Script) Warnings() []lang.ParseError { return s.player.Warnings() }

// Completed returns the number of the scenario's steps that have been played. See
// [lang.Player.Completed].
func (s *Script) Completed() int { return s.player.Completed() }

// NextStep returns the step that [Script.PlayStep] will play.
func (s *Script) NextStep() lang.Step {
	step, _ := s.player.Next()
	return step
}

// PlayStep plays the next step and updates Progress. A failed expectation is recorded in Progress
// and is not an error.
func (s *Script) PlayStep() error {
	if s.cost.Limits.Continue != nil {
		s.cost.Limits.Continue() // A step without events also takes time, so the caller must be able to yield.
	}
	_, section := s.player.Next()
	if s.player.InSetup() {
		return s.playSetupStep(section)
	}

	completedBefore := s.player.Completed()
	if s.player.AtSectionStart() {
		s.sectionStarts = append(s.sectionStarts, s.Run().Journal().Len()+1)
	}
	results, err := s.player.Step()
	if err != nil {
		return err
	}

	isComplete := s.player.Completed() > completedBefore // A repeat step is complete only after its last repetition.
	s.recordStep(section, isComplete, results)
	return nil
}

// recordStep updates Progress after a step of the section with the given 0-based index. isComplete is false if the
// step has repetitions left. results holds the outcomes of its expectations.
func (s *Script) recordStep(sectionIndex int, isComplete bool, results []lang.Result) {
	p := &s.Progress
	if s.sectionsDiffer {
		p.SectionStarts = s.sectionStarts
	}

	// The position is updated first, because the records below refer to it.
	step := s.enterStep(sectionIndex)
	if isComplete {
		p.Step = step
	}

	s.describeRepeatedStep()
	s.recordQuestion()
	s.recordTask(step)
	s.recordResults(p.Section, step, results)
	p.Done = s.player.Done()
	p.Events = s.Run().Journal().Len()
}

// enterStep returns the number of the step that was just played, within the section with the given 0-based index.
// If the step began that section, enterStep moves Progress to the section's start.
func (s *Script) enterStep(sectionIndex int) (step int) {
	section := sectionIndex + 1
	if section == s.Progress.Section {
		return s.Progress.Step + 1
	}

	s.Progress.Section = section
	s.Progress.Step = 0

	// Step 0 stands for a section's title, so an untitled section starts at step 1.
	if s.scenario.Sections[sectionIndex].Title == "" {
		return 1
	}
	return 0
}

// recordQuestion records whether the latest step asked a question, and adds that question to Progress.
func (s *Script) recordQuestion() {
	p := &s.Progress
	asked := s.player.AskedQuestions()
	s.atQuestion = len(asked) > len(p.Questions)
	if !s.atQuestion {
		return
	}

	question := asked[len(p.Questions)]
	p.Questions = append(p.Questions, api.AskedQuestion{
		Section: p.Section,
		Step:    p.Step,
		Event:   question.Event,
		Message: question.Message,
	})
}

// recordTask updates Progress if the latest step, which has the given number, began or ended a task.
func (s *Script) recordTask(step int) {
	p := &s.Progress
	tasks := s.player.ReachedTasks()
	s.atTask = len(tasks) > len(p.Tasks)
	if s.atTask {
		task := tasks[len(p.Tasks)]
		p.Tasks = append(p.Tasks, api.ReachedTask{Section: p.Section, Step: step, Event: task.Event, Met: task.Met})
		return
	}

	last := len(tasks) - 1
	hasJustEnded := last >= 0 && p.Tasks[last].End != tasks[last].End
	if hasJustEnded {
		p.Tasks = slices.Clone(p.Tasks) // Earlier copies of Progress share the array.
		p.Tasks[last].End = tasks[last].End
		p.Tasks[last].Solved = tasks[last].Solved
	}
}

// playSetupStep plays a step that precedes the start of the section with the given index. Its
// results belong to that start.
func (s *Script) playSetupStep(section int) error {
	results, err := s.player.Step()
	s.recordResults(section+1, 0, results)
	s.Progress.Events = s.Run().Journal().Len()
	s.describeRepeatedStep()
	return err
}

// recordResults adds the results of one step's expectations to Progress.
func (s *Script) recordResults(section, step int, results []lang.Result) {
	for _, r := range results {
		result := api.ExpectationResult{
			Section: section,
			Step:    step,
			Event:   r.Event,
			Text:    r.Text,
			Passed:  r.Held,
			Actual:  r.Got,
		}
		s.Progress.Results = append(s.Progress.Results, result)
	}
}

// describeRepeatedStep updates Progress.Repeated for the next step.
func (s *Script) describeRepeatedStep() {
	s.Progress.Repeated = nil
	if repetition := s.player.Repetition(); repetition != "" {
		step := s.NextStep()
		s.Progress.Repeated = &api.RepeatedStep{
			Text:       sanitize.Clean(step.Text),
			Expect:     step.Expect != nil,
			Repetition: repetition,
		}
	}
}

// AtQuestion reports whether the last step that was played is a question.
func (s *Script) AtQuestion() bool { return s.atQuestion }

// AtTask reports whether the script has reached a task and has not begun its solution.
func (s *Script) AtTask() bool { return s.atTask }

// StartTask starts an attempt at the task that begins at the end of run, which must be a fork of the
// script's run. It returns nil if the script has reached no task there.
func (s *Script) StartTask(run *sim.Run) *lang.Attempt {
	for _, t := range s.player.ReachedTasks() {
		if t.Event == run.Journal().Len() {
			return t.NewAttempt(run)
		}
	}
	return nil
}

// StartAttempt starts an attempt at the scenario's challenge. It returns nil if the scenario has no
// challenge or if its setup steps are not finished.
func (s *Script) StartAttempt() *lang.Attempt {
	if s.scenario.Challenge == nil || !s.Progress.Done || !s.scenario.IsLastRun() {
		return nil
	}
	return s.scenario.Challenge.NewAttempt(s.Run())
}

// EvaluateAttempt evaluates run as an attempt at the scenario's challenge. The caller must first
// pass the run's actions to [Script.FollowActions]. The result is nil if run is not an attempt.
func (s *Script) EvaluateAttempt(run *sim.Run) *lang.Evaluation {
	attempt := s.StartAttempt()
	if attempt == nil {
		return nil
	}
	attempt.Update(run, invariant.CheckJournal(run.Journal()).Violations())
	return attempt.Evaluation()
}

// AtSectionEnd reports whether the current section has no steps left.
func (s *Script) AtSectionEnd() bool {
	if s.Progress.Done {
		return true
	}
	_, next := s.player.Next()
	return s.Progress.Section > 0 && next+1 != s.Progress.Section
}
