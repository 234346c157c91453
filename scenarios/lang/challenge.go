package lang

import (
	"slices"
	"strconv"
	"strings"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang/yaml"
)

// Challenge is a puzzle that starts where a scenario's steps (the setup) end. The user must reach a
// goal in as few actions as possible, using only the allowed kinds of action.
type Challenge struct {
	Task
	Difficulty      int    // 1 (easy) to 4 (hard)
	Stars           [3]int // maximum number of actions for three, two and one star
	SuccessMessage  string // text shown to the user when the goal is reached
	WrongSolution   []Step // an optional tempting but incorrect solution, which must not reach the goal
	PublishSolution bool   // whether a server may reveal the solution and the source of a local file

	// FollowsLesson is true if the reader goes through the scenario as a lesson first. Otherwise, its steps
	// only set up the challenge.
	FollowsLesson bool
}

// teachesBeforeChallenge reports whether s has parts that the screen of a challenge has no place for.
func (s *Scenario) teachesBeforeChallenge() bool {
	if s.Takeaway != "" || s.fixSection() >= 0 || !s.IsLastRun() {
		return true
	}
	titled := slices.DeleteFunc(slices.Clone(s.Sections), func(section Section) bool { return section.Title == "" })
	if len(titled) > 1 && !slices.Contains(s.Tags, "challenge") {
		return true
	}
	return slices.ContainsFunc(s.stepsOfAllRuns(), Step.isExercise)
}

// HasUnpublishedSolution reports whether the scenario has a challenge whose solution is neither in
// the built-in library nor published by its author.
func (s *Scenario) HasUnpublishedSolution() bool {
	return s.Challenge != nil && !s.Challenge.PublishSolution && !s.IsBuiltIn()
}

// GoalCondition is one of the conditions that make up the goal of a task.
type GoalCondition struct {
	Description    string
	SuccessMessage string // optional text to show once the condition is met

	expect []Expectation
	// when says when the condition must hold. Once, always and never cover the events after the start of the task.
	when quantifier
}

// AllowedAction is a kind of action that the user may take in a task.
type AllowedAction struct {
	Do      sim.Verb
	MaxUses int // maximum number of uses, or 0 for unlimited
}

// maxDifficulty is the difficulty of the hardest challenges.
const maxDifficulty = 4

// Limits on the definition of a challenge.
const (
	maxActions    = 200 // upper bound for star thresholds and action limits
	maxConditions = 10
	maxHints      = 10
)

// parseChallenge parses the top-level key "challenge". It must run after the scenario's steps have
// been parsed, so that the challenge can name nodes that those steps add to the cluster.
func (s *scenarioReader) parseChallenge(v yaml.Value) *Challenge {
	c := &Challenge{}
	required := []string{"difficulty", "goal", "conditions", "allowed", "stars", "successMessage", "solution"}
	s.parseTask(v, "challenge", &c.Task, required,
		keySpec{"difficulty", func(v yaml.Value) { c.Difficulty = int(s.parseUint(v, 1, maxDifficulty)) }},
		keySpec{"stars", func(v yaml.Value) { c.Stars = s.parseStars(v) }},
		keySpec{"successMessage", func(v yaml.Value) { c.SuccessMessage = s.parseParagraph(v) }},
		keySpec{"wrongSolution", func(v yaml.Value) { c.WrongSolution = s.parseAttempt(v, "a wrong solution") }},
		keySpec{"publishSolution", func(v yaml.Value) { c.PublishSolution = s.parseBool(v) }},
	)
	return c
}

// parseTask parses the mapping v into t. The argument what names the mapping in error messages, and
// extraKeys holds the keys that only a challenge or only a task step has.
func (s *scenarioReader) parseTask(v yaml.Value, what string, t *Task, required []string, extraKeys ...keySpec) {
	t.at = v.At
	errorsBefore := len(s.errs)
	var conditions yaml.Value
	probeConditions := func(v yaml.Value) { s.forEachItem(v, func(item yaml.Value) { s.parseGoalCondition(item) }) }
	readHint := func(v yaml.Value) { t.Hints = append(t.Hints, s.parseParagraph(v)) }
	keys := []keySpec{
		{"goal", func(v yaml.Value) { t.Goal = s.parseParagraph(v) }},
		{"conditions", deferParse(&conditions, probeConditions)},
		{"allowed", func(v yaml.Value) { t.Allowed = s.parseAllowed(v) }},
		{"solution", func(v yaml.Value) { t.Solution = s.parseAttempt(v, "a solution") }},
		{"hints", func(v yaml.Value) { s.forEachItem(v, readHint) }},
	}
	s.parseMapping(v, what, append(keys, extraKeys...)...)
	if v.Kind != yaml.Mapping {
		return
	}

	s.requireKeys(v, what, required)
	if len(s.errs) == errorsBefore && len(t.Hints) > maxHints {
		s.addError(v.FindField("hints").At, "the %s has %d hints (maximum %d)", what, len(t.Hints), maxHints)
	}

	// Parse the conditions last, so that they can name nodes that the solution adds to the cluster.
	if hasConditions := conditions.At != (yaml.Position{}); hasConditions {
		s.forEachItem(conditions, func(v yaml.Value) { t.Conditions = append(t.Conditions, s.parseGoalCondition(v)) })
	}
	isValidCount := len(t.Conditions) > 0 && len(t.Conditions) <= maxConditions
	if len(s.errs) == errorsBefore && !isValidCount {
		s.addError(conditions.At, "the goal has %d conditions (expected 1 to %d)", len(t.Conditions), maxConditions)
	}
}

// requireKeys reports each required key that the mapping v lacks. The argument what names the mapping.
func (s *scenarioReader) requireKeys(v yaml.Value, what string, required []string) {
	markRequired(v, required...)
	for _, name := range required {
		if v.FindField(name) == nil {
			s.addError(v.At, "the %s has no %q (required: %s)", what, name, strings.Join(required, ", "))
		}
	}
}

// parseGoalCondition parses one item of a task's "conditions".
func (s *scenarioReader) parseGoalCondition(v yaml.Value) GoalCondition {
	var condition GoalCondition
	errorsBefore := len(s.errs)
	s.parseMapping(v, "a goal condition",
		keySpec{"description", func(v yaml.Value) { condition.Description = s.parseParagraph(v) }},
		keySpec{"expect", func(v yaml.Value) { condition.expect = s.parseGoalExpectations(v) }},
		keySpec{"when", func(v yaml.Value) {
			condition.when = quantifiers[s.parseKeyword(v, "now", "once", "always", "never")]
		}},
		keySpec{"successMessage", func(v yaml.Value) { condition.SuccessMessage = s.parseParagraph(v) }})

	markRequired(v, "description", "expect")
	isComplete := condition.Description != "" && condition.expect != nil
	if len(s.errs) == errorsBefore && !isComplete {
		s.addError(v.At, `a goal condition needs "description" and "expect"`)
	}

	allowsEvents := condition.when == once || condition.when == never
	for _, e := range condition.expect {
		switch at := e.position(); {
		case e.negated:
			s.addError(at, `%s: a goal condition cannot use "none" here; name the event and add "when: never"`, e.Text)
		case e.happens != nil && !allowsEvents:
			s.addError(at, `%s: this is an event, not a state; add "when: once" or "when: never"`, e.Text)
		}
	}
	return condition
}

// quantifiers maps the keywords of a goal condition's "when" key to their meaning.
var quantifiers = map[string]quantifier{"now": now, "once": once, "always": always, "never": never}

// parseGoalExpectations parses the "expect" key of a goal condition or a mistake, which accepts a subset of the
// keys of the expect step.
func (s *scenarioReader) parseGoalExpectations(v yaml.Value) []Expectation {
	var out []Expectation
	add := func(v yaml.Value, text string, c predicate) {
		out = append(out, Expectation{Line: v.At.Line, Column: v.At.Column, Text: text, predicate: c})
	}
	keys := append(s.eventKeys(add),
		keySpec{"responses", func(v yaml.Value) { s.parseResponses(v, add) }},
		keySpec{"violations", func(v yaml.Value) { s.parseViolations(v, add) }})

	errorsBefore := len(s.errs)
	s.parseConditions(v, "expect in a goal", add, keys...)
	if len(out) == 0 && len(s.errs) == errorsBefore {
		s.addError(v.At, "expect is empty: add an expectation, such as {leaders: N-1}")
	}
	return out
}

// parseAllowed parses the "allowed" key of a task, which maps step names to usage limits.
func (s *scenarioReader) parseAllowed(v yaml.Value) []AllowedAction {
	var out []AllowedAction
	keys := make([]keySpec, len(stepSpecs))
	for i, spec := range stepSpecs {
		hasSameVerb := func(allowed AllowedAction) bool { return allowed.Do == spec.action.Do }
		keys[i] = keySpec{spec.name, func(v yaml.Value) {
			if slices.ContainsFunc(out, hasSameVerb) {
				s.addError(v.At, "%s is the same kind of action as an earlier entry: list only one of them", spec.name)
			}
			out = append(out, AllowedAction{Do: spec.action.Do, MaxUses: s.parseUsageLimit(v)})
		}}
	}
	s.parseMapping(v, "allowed", keys...)
	return out
}

// parseUsageLimit parses the number of times that an action may be used. It returns 0 for "any".
func (s *scenarioReader) parseUsageLimit(v yaml.Value) int {
	const expected = "a number of uses (such as 2) or \"any\""
	if !s.requireScalar(v, expected) || isKeyword(v, "any") || reportSchema(v, numberSchema(1, maxActions, "")) {
		return 0
	}
	n, err := strconv.Atoi(v.Text)
	if err != nil || n < 1 || n > maxActions {
		s.addError(v.At, "expected %s, got %q", expected, v.Text)
	}
	return n
}

// parseStars parses the action counts that earn three, two and one star.
func (s *scenarioReader) parseStars(v yaml.Value) (stars [3]int) {
	var all []int
	before := len(s.errs)
	s.forEachItem(v, func(v yaml.Value) { all = append(all, int(s.parseUint(v, 1, maxActions))) })
	if len(s.errs) > before {
		return stars
	}

	copy(stars[:], all)
	isIncreasing := stars[0] < stars[1] && stars[1] < stars[2]
	if len(all) != len(stars) || !isIncreasing {
		s.addError(v.At,
			"stars must be three increasing numbers, such as [3, 5, 8]: the maximum moves for three, two and one star")
	}
	return stars
}

// parseAttempt parses the steps of a solution or a mistake, which cannot include questions or tasks. The argument what
// names their owner.
func (s *scenarioReader) parseAttempt(v yaml.Value, what string) []Step {
	steps := s.parseSteps(v)
	for _, step := range steps {
		if step.Question != nil {
			s.addError(step.position(), "%s cannot contain a question: move it to the scenario's own steps", what)
		}
		if step.Task != nil {
			s.addError(step.position(), "%s cannot contain a task: move it to the scenario's own steps", what)
		}
	}
	return steps
}

// invariantsToViolate returns the invariants that the user must violate to reach the goal.
func (t *Task) invariantsToViolate() (list []invariant.Invariant) {
	for _, p := range t.Conditions {
		for _, e := range p.expect {
			list = append(list, e.invariants...)
		}
	}
	return list
}

// SearchGoal is the goal of a challenge in a form that the model checker can search for.
type SearchGoal struct {
	Condition                        // conjunction of all goal conditions; unset if Violations is set
	Violations []invariant.Invariant // the invariant to violate, if that is the whole goal
}

// SearchGoal converts the goal for the model checker. It returns nil if the goal depends on history
// or on state that the model checker does not model, or if it combines a violation with other
// conditions.
func (c *Challenge) SearchGoal() *SearchGoal {
	var descriptions []string
	var expectations []Expectation
	for _, condition := range c.Conditions {
		descriptions = append(descriptions, condition.Description)
		for _, e := range condition.expect {
			dependsOnHistory := condition.when != now || e.happens != nil || e.responses != nil
			if dependsOnHistory || e.modelCheckError != "" {
				return nil
			}
			expectations = append(expectations, e)
		}
	}

	if broken := c.invariantsToViolate(); len(broken) > 0 {
		if len(expectations) > 1 || len(broken) > 1 {
			return nil
		}
		return &SearchGoal{Violations: broken}
	}
	return &SearchGoal{Condition: newCondition(strings.Join(descriptions, ", and "), expectations)}
}
