package lang

import (
	"slices"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft/sim"
	"raftplay/scenarios/lang/yaml"
)

// VerifyAttempts checks the sample attempts that playing the run does not cover: the mistakes of its
// tasks, and the solution and the wrong solution of its challenge. It returns an error message with a file
// position for each problem. It skips an attempt if an expectation fails in the steps before it,
// because [Player.Failures] already reports that failure.
//
// To limit how long an attempt may run, pass a non-nil bound. It is called once for each run, and
// the function that it returns is used as that run's [Player.Continue] callback.
func (s *Scenario) VerifyAttempts(bound func(*sim.Run) (goOn func() bool)) []string {
	return slices.Concat(s.verifyMistakes(bound), s.verifyChallenge(bound))
}

// verifyChallenge checks that the challenge's solution reaches the goal in exactly the number of
// actions allowed for three stars, and that its optional wrong solution does not reach the goal.
func (s *Scenario) verifyChallenge(bound func(*sim.Run) (goOn func() bool)) []string {
	if s.Challenge == nil || !s.IsLastRun() {
		return nil
	}

	solution := s.trySolution(s.Challenge.Solution, bound)
	if solution.failed != nil {
		return solution.failed
	}
	if at, problem := solution.findProblem(); problem != "" {
		return []string{s.formatError(at, "%s", problem)}
	}
	threeStarLimit := s.Challenge.Stars[0]
	if moves := len(solution.actions); moves != threeStarLimit {
		const format = "the solution takes %s, but the three-star limit is %d: the two must be equal"
		return []string{s.formatError(s.Challenge.at, format, english.Plural(moves, "move", ""), threeStarLimit)}
	}

	if s.Challenge.WrongSolution == nil {
		return nil
	}
	wrong := s.trySolution(s.Challenge.WrongSolution, bound)
	if wrong.failed == nil && wrong.solvedAt > 0 {
		return []string{s.formatError(wrong.last, "the wrong solution reaches the goal at this step")}
	}
	return wrong.failed
}

// solutionCheck evaluates a solution while a [Player] plays it.
type solutionCheck struct {
	*Attempt
	solvedBySetup bool          // true if the goal already holds at the start
	last          yaml.Position // last step evaluated: the solving step, the disallowed step or the final step
	extraStep     *Step         // the first unnecessary action step after the goal was reached, or nil
}

// newSolutionCheck returns a check for the steps that p plays next. The attempt a must start at the end of p's run.
func newSolutionCheck(a *Attempt, p *Player) *solutionCheck {
	a.Update(p.run, p.Violations())
	return &solutionCheck{Attempt: a, solvedBySetup: !slices.Contains(a.metConditions(), false)}
}

// recordStep evaluates the step that p has just played.
func (c *solutionCheck) recordStep(step *Step, p *Player) {
	if step.Expect != nil || c.isFinished() {
		return
	}
	if c.solvedAt > 0 {
		c.extraStep = step
		return
	}
	c.last = step.position()
	c.Update(p.run, p.Violations())
}

// isFinished reports whether further steps cannot change the result.
func (c *solutionCheck) isFinished() bool { return c.firstDisallowed > 0 || c.extraStep != nil }

// findProblem explains why the recorded steps are not a solution. The text is "" if they are one.
func (c *solutionCheck) findProblem() (at yaml.Position, text string) {
	switch {
	case c.solvedBySetup:
		return c.task.at, "the setup already reaches the goal: add a condition that does not hold yet"
	case c.firstDisallowed > 0:
		return c.last, "the solution uses a disallowed action: " + c.disallowedReason
	case c.solvedAt == 0:
		unmet := c.task.Conditions[slices.Index(c.metConditions(), false)]
		text = "the solution does not reach the goal: condition “" + unmet.Description + "” does not hold at the end"
		return c.task.at, text
	case c.extraStep != nil:
		return c.extraStep.position(), "the goal is reached before this step of the solution: remove the step"
	}

	for i, action := range c.actions {
		if action.Mistake > 0 {
			const format = "move %d of the solution triggers this mistake: narrow its expectations, or add until"
			return c.task.Mistakes[action.Mistake-1].at, formatMessage(format, i+1)
		}
	}
	return at, ""
}

// solutionResult is the outcome of playing a challenge's solution, its wrong solution or a task's mistake.
type solutionResult struct {
	*solutionCheck
	failed []string // errors and failed expectations; if it is not nil, the other fields are meaningless
}

// playSetup returns a player that has played the challenge's setup and will play steps next.
func (s *Scenario) playSetup(steps []Step, bound func(*sim.Run) (goOn func() bool)) (*Player, error) {
	with := *s
	with.Sections = append(slices.Clone(s.Sections), Section{Steps: steps})
	all, _ := with.Steps()
	return with.playUntilStep(len(all)-len(steps), bound)
}

// PlaySolution plays the challenge's setup and its solution. It returns the run and the last event
// of the setup. The scenario must have a challenge.
func (s *Scenario) PlaySolution() (run *sim.Run, start int, err error) {
	p, err := s.RunOfSection(len(s.Sections)).playSetup(s.Challenge.Solution, nil)
	if err != nil {
		return nil, 0, err
	}
	start = p.run.Journal().Len()
	for err == nil && !p.Done() {
		_, err = p.Step()
	}
	return p.run, start, err
}

// trySolution plays the setup and then steps, stopping at the first disallowed action or once the
// goal is reached.
func (s *Scenario) trySolution(steps []Step, bound func(*sim.Run) (goOn func() bool)) solutionResult {
	p, err := s.playSetup(steps, bound)
	if err != nil {
		return solutionResult{failed: []string{err.Error()}}
	}
	if len(p.failures()) > 0 {
		// Playing the scenario reports these failures. An empty list that is not nil fails without repeating them.
		return solutionResult{failed: []string{}}
	}
	return p.tryRemainingSteps(s.Challenge.NewAttempt(p.run))
}

// tryRemainingSteps plays the remaining steps as the attempt a, which must start at the end of p's run.
func (p *Player) tryRemainingSteps(a *Attempt) solutionResult {
	p.solution = newSolutionCheck(a, p)
	for !p.Done() && !p.solution.isFinished() {
		if next := p.nextStep(); p.solution.solvedAt > 0 && next.Expect == nil {
			// Do not play the extra step. It may be impossible, which would hide the better message.
			p.solution.extraStep = next
			break
		}
		if err := p.stepIfAllowed(); err != nil {
			return solutionResult{failed: []string{err.Error()}}
		}
	}
	return solutionResult{solutionCheck: p.solution, failed: p.Failures()}
}
