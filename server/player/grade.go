package player

import (
	"fmt"
	"slices"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/budget"
	"raftplay/server/link"
)

// Grade is the result of [GradeLink].
type Grade struct {
	lang.Evaluation
	Explanation  string // the verdict in one sentence, which reveals nothing about the goal or the solution
	StartDiffers bool   // whether the link has other settings or another setup than the challenge
}

// GradeLink grades the run in a link payload as an attempt at the challenge of scenario, which must
// have one. It plays the scenario's own setup and then the student's actions, until they reach the
// goal. The link's goal, configuration, recorded replies and cursor never affect the result.
//
// If the link begins with the scenario's setup, the student's actions are those after that setup.
// Otherwise, they are the actions after the setup of the link's own challenge.
//
// GradeLink returns an [api.Refused] error for a link that it cannot decode. It also does so if the
// goal is not reached and the link starts differently, has an impossible action or exceeds limits.
func GradeLink(scenario *lang.Scenario, payload string, limits budget.Limits) (Grade, error) {
	linked, err := link.Unpack(payload)
	if err != nil {
		return Grade{}, api.Errorf(api.Refused, "%v", err)
	}

	scenario = scenario.RunOfSection(len(scenario.Sections)) // A challenge continues the last run.
	setup, err := playSetup(scenario, limits)
	if err != nil {
		return Grade{}, err
	}

	actions, sameSetup := cutSetup(linked.Actions, setup.Run())
	if !sameSetup {
		actions = cutOwnSetup(linked, limits)
	}
	evaluation, attemptErr := playAttempt(setup, actions, limits)
	configDiffers := hasOtherConfig(linked, scenario)
	grade := Grade{Evaluation: *evaluation, Explanation: evaluation.String(), StartDiffers: !sameSetup || configDiffers}

	switch {
	case grade.SolvedAt > 0: // A solution counts however the link started.
		if grade.Stars == 0 {
			oneStarLimit := scenario.Challenge.Stars[2]
			grade.Explanation += fmt.Sprintf(", because the limit for one star is %d", oneStarLimit)
		}
	case grade.StartDiffers:
		return Grade{}, api.Errorf(api.Refused, "this run does not continue from the start of %q, "+
			"and its actions do not solve that challenge: open it and solve it there", scenario.Title)
	case attemptErr != nil:
		return Grade{}, api.Errorf(api.Refused, "%v", attemptErr)
	}
	return grade, nil
}

// hasOtherConfig reports whether linked has a valid configuration that differs from that of scenario.
func hasOtherConfig(linked link.Run, scenario *lang.Scenario) bool {
	settings := linked.Config
	settings.BehaviorVersion = linked.BehaviorVersion
	config, err := settings.Config()
	return err == nil && config != scenario.Config
}

// playSetup returns a script that has played all of the scenario's steps.
func playSetup(scenario *lang.Scenario, limits budget.Limits) (*Script, error) {
	s, err := New(scenario)
	if err != nil {
		return nil, err
	}

	cost := limits.NewBudget(s.Run())
	s.ContinueWhile(cost.HasRemaining)
	for err == nil && !s.Progress.Done {
		if !cost.HasRemaining() {
			return nil, api.Errorf(api.Refused, "the setup of the challenge is too long")
		}
		err = s.PlayStep()
	}
	return s, err
}

// cutSetup returns the actions that follow those of setup, and reports whether actions begins with
// them. It omits sections, which a teacher may have changed since the link was made.
func cutSetup(actions []sim.Action, setup *sim.Run) (rest []sim.Action, found bool) {
	isSection := func(a sim.Action) bool { return a.Do == sim.BeginSection }
	actions = slices.DeleteFunc(slices.Clone(actions), isSection)
	want := slices.DeleteFunc(setup.Actions(), isSection)

	if len(actions) < len(want) || !slices.EqualFunc(actions[:len(want)], want, equalIgnoringTitle) {
		return nil, false
	}
	return actions[len(want):], true
}

// cutOwnSetup returns the actions that follow the setup of the link's own challenge, or nil if the
// link has no challenge whose setup can be played.
func cutOwnSetup(linked link.Run, limits budget.Limits) []sim.Action {
	own, err := linked.LoadScenario()
	if err != nil || own == nil || own.Challenge == nil {
		return nil
	}

	own = own.RunOfSection(len(own.Sections)) // A challenge continues the last run.
	if limits.ValidateConfig(own.Config, own.Actions()...) != nil {
		return nil
	}
	setup, err := playSetup(own, limits)
	if err != nil {
		return nil
	}

	actions, _ := cutSetup(linked.Actions, setup.Run())
	return actions
}

// playAttempt applies actions to the run of setup until they reach the goal or one is not allowed. If it
// has to stop before that, it returns the reason along with the evaluation so far.
func playAttempt(setup *Script, actions []sim.Action, limits budget.Limits) (*lang.Evaluation, error) {
	run := setup.Run()
	attempt := setup.StartAttempt()
	cost := limits.NewBudget(run)

	var actionErr error
	var isTooLong bool
	for n := 0; ; n++ {
		isTooLong = !cost.HasRemaining()
		if n == len(actions) || isTooLong || actionErr != nil {
			break
		}

		// An evaluation reads the whole run, so it happens only when the number of actions has doubled.
		if isZeroOrPowerOfTwo := n&(n-1) == 0; isZeroOrPowerOfTwo {
			if e, isDecided := evaluateSoFar(attempt, run); isDecided {
				return e, nil
			}
		}

		actionErr = limits.ValidateConfig(run.Config(), actions[n])
		if actionErr == nil {
			actionErr = run.ApplyWhile(actions[n], cost.HasRemaining)
		}
	}

	e, isDecided := evaluateSoFar(attempt, run)
	switch {
	case isDecided: // Whatever went wrong after the deciding action does not matter.
		return e, nil
	case actionErr != nil:
		return e, fmt.Errorf("action %d is impossible in this challenge: %.200w", e.ActionCount+1, actionErr)
	case isTooLong:
		return e, fmt.Errorf("the run is too long: it has not reached the goal after %d events", run.Journal().Len())
	}
	return e, nil
}

// evaluateSoFar updates attempt from run. isDecided is true if an action has reached the goal or was not allowed.
func evaluateSoFar(attempt *lang.Attempt, run *sim.Run) (e *lang.Evaluation, isDecided bool) {
	attempt.Update(run, invariant.CheckJournal(run.Journal()).Violations())
	e = attempt.Evaluation()
	return e, e.SolvedAt > 0 || e.DisallowedAt > 0
}
