package lang

import (
	"slices"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// Mistake is a tempting wrong approach to a task, together with its feedback. An action triggers it if
// its expectations become true during that action.
type Mistake struct {
	Text  string // feedback for the user
	Steps []Step // moves from the start of the task, the last of which triggers the mistake

	expect []Expectation
	until  int // 1-based index of the goal condition that disables the mistake once it has been met, or 0
	at     yaml.Position
}

const maxMistakes = 10

// parseMistakes parses the "mistakes" key of a task with the given number of goal conditions.
func (s *scenarioReader) parseMistakes(v yaml.Value, conditions int) (out []Mistake) {
	s.forEachItem(v, func(v yaml.Value) { out = append(out, s.parseMistake(v, conditions)) })
	if len(out) > maxMistakes {
		s.addError(v.At, "the task has %d mistakes (maximum %d)", len(out), maxMistakes)
	}
	return out
}

// parseMistake parses one mistake of a task with the given number of goal conditions.
func (s *scenarioReader) parseMistake(v yaml.Value, conditions int) Mistake {
	// The scenario continues from the solution, so later steps cannot name a node that only a mistake adds.
	nodesBefore := s.nodes
	defer func() { s.nodes = nodesBefore }()

	m := Mistake{at: v.At}
	var expect yaml.Value
	errorsBefore := len(s.errs)
	parseExpect := func(v yaml.Value) { m.expect = s.parseGoalExpectations(v) }
	s.parseMapping(v, "a mistake",
		keySpec{"expect", deferParse(&expect, parseExpect)},
		keySpec{"text", func(v yaml.Value) { m.Text = s.parseParagraph(v) }},
		keySpec{"steps", func(v yaml.Value) { m.Steps = s.parseAttempt(v, "a mistake") }},
		keySpec{"until", func(v yaml.Value) { m.until = int(s.parseUint(v, 1, maxConditions)) }})
	markRequired(v, "expect", "text", "steps")

	// Parse the expectations last, so that they can name nodes that the steps add.
	if hasExpect := expect.At != (yaml.Position{}); hasExpect {
		parseExpect(expect)
	}
	if len(s.errs) == errorsBefore {
		s.validateMistake(v, &m, conditions)
	}
	return m
}

// validateMistake checks m, which was parsed from v for a task with the given number of goal conditions.
func (s *scenarioReader) validateMistake(v yaml.Value, m *Mistake, conditions int) {
	if m.expect == nil || m.Text == "" || len(m.Steps) == 0 {
		s.addError(v.At, `a mistake needs "expect", "text" and "steps"`)
	}
	if m.until > conditions {
		s.addError(v.FindField("until").At, "the task has no condition %d: use a number from 1 to %d",
			m.until, conditions)
	}
	for _, e := range m.expect {
		if e.negated {
			s.addError(e.position(), `%s: a mistake cannot use "none" here; name the event that happens instead`,
				e.Text)
		}
	}
	s.rejectRepeats(m.Steps, "a mistake")
}

// detectMistakes attributes the mistakes that event e triggers to the user's latest action. m holds the state after e.
// held says which mistakes were true before e, and is updated. If e is nil, detectMistakes only updates held.
func (a *Attempt) detectMistakes(m *evalContext, e *trace.Event, held []bool) {
	for i, mistake := range a.task.Mistakes {
		holds := allSatisfied(mistake.expect, m, e)
		isTriggered := holds && !held[i] && e != nil
		// An event does not last, so it can trigger the mistake again.
		held[i] = holds && allSatisfied(mistake.expect, m, nil)

		// mistake.until numbers a goal condition from 1. Once that condition has been met, the mistake is disabled.
		isDisabled := mistake.until > 0 && len(a.conditionChanges[mistake.until-1]) > 0
		if !isTriggered || isDisabled || len(a.actions) == 0 {
			continue
		}

		// If an action triggers several mistakes, the first in the task's list is shown.
		number := i + 1
		action := &a.actions[len(a.actions)-1]
		if action.Mistake == 0 || number < action.Mistake {
			action.Mistake = number
			action.MistakeAt = e.Seq
		}
	}
}

// verifyMistakes returns an error message for each mistake of the scenario's tasks whose steps do not
// trigger it. See [Scenario.VerifyAttempts] for bound.
func (s *Scenario) verifyMistakes(bound func(*sim.Run) (goOn func() bool)) (failures []string) {
	steps, _ := s.Steps()
	for i, step := range steps {
		if step.Task == nil {
			continue
		}
		for mistake := range step.Task.Mistakes {
			p, err := s.playUntilStep(i, bound)
			if err != nil || len(p.failures()) > 0 {
				return failures // Playing the scenario reports why it does not reach the task.
			}
			failures = append(failures, p.tryMistake(step.Task, mistake)...)
		}
	}
	return failures
}

// tryMistake plays the steps of the task's mistake with the given index, and returns error messages if they do not
// trigger it. The task must be the player's next step.
func (p *Player) tryMistake(task *Task, index int) []string {
	p.replaceRemainingSteps(task.Mistakes[index].Steps)
	result := p.tryRemainingSteps(task.NewAttempt(p.run))
	if result.failed != nil {
		return result.failed
	}
	if at, problem := result.checkTriggers(index); problem != "" {
		return []string{p.scenario.formatError(at, "%s", problem)}
	}
	return nil
}

// playUntilStep returns a player that will next play the step with the given index in [Scenario.Steps].
func (s *Scenario) playUntilStep(index int, bound func(*sim.Run) (goOn func() bool)) (*Player, error) {
	p, err := s.NewPlayer()
	if err == nil && bound != nil {
		p.Continue = bound(p.run)
	}
	for err == nil && p.next < index {
		err = p.stepIfAllowed()
	}
	return p, err
}

// replaceRemainingSteps makes p play steps, as part of the current section, instead of the rest of its scenario.
func (p *Player) replaceRemainingSteps(steps []Step) {
	p.steps = slices.Concat(p.steps[:p.next], steps)
	p.sections = slices.Concat(p.sections[:p.next], slices.Repeat(p.sections[p.next:p.next+1], len(steps)))
	p.loops, p.unmatched, p.predictions = nil, nil, nil
}

// checkTriggers explains why the recorded steps do not end with the feedback of the task's mistake with the given
// index. The text is "" if they do.
func (c *solutionCheck) checkTriggers(index int) (at yaml.Position, text string) {
	// An action numbers its mistake from 1, and has 0 if it triggered none.
	want := index + 1
	shown := 0
	if len(c.actions) > 0 {
		shown = c.actions[len(c.actions)-1].Mistake
	}

	at = c.task.Mistakes[index].at
	switch {
	case c.firstDisallowed > 0:
		return c.last, "the mistake uses a disallowed action: " + c.disallowedReason
	case c.solvedAt > 0:
		return c.last, "the mistake reaches the goal at this step"
	case shown == 0 || shown > want:
		return at, "the mistake's expectations do not become true during its last move: change expect, or end the steps with the move that triggers it"
	case shown < want:
		return at, formatMessage("the last move of this mistake also triggers mistake %d, which is shown instead: reorder them or narrow their expectations",
			shown)
	}
	return at, ""
}
