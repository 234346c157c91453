package lang

import (
	"fmt"
	"iter"
	"strings"

	"raftplay/scenarios/lang/yaml"
)

// repetition is the content of a repeat step.
type repetition struct {
	steps []Step
	count int // maximum number of times that the steps are played
	// until ends the repetition early if it holds after the last of the steps. It is nil if there is no condition.
	until lateParser[[]Expectation]
}

// bytesPerStep is the length of repeated text that counts as one more step. A step with node
// selectors is parsed again in every repetition, so its cost depends on its length.
const bytesPerStep = 256

// parseRepeat parses the value of a repeat step. It counts the steps against [MaxSteps] as if every
// repetition were written out, so nested repeats cannot exceed the limit.
func (s *scenarioReader) parseRepeat(v yaml.Value) *repetition {
	stepsBefore := s.steps
	expectationsBefore := s.expectations
	errorsBefore := len(s.errs)
	r := s.parseRepeatKeys(v)
	if len(s.errs) > errorsBefore {
		return r
	}

	// Each expectation counts as a step, because one expect step can hold thousands of them. Long text also
	// counts, because a step with node selectors is parsed again in every repetition.
	newSteps := s.steps - stepsBefore
	newExpectations := s.expectations - expectationsBefore
	stepsPerRepetition := newSteps + newExpectations + len(v.String())/bytesPerStep
	totalSteps := int64(stepsBefore) + int64(stepsPerRepetition)*int64(r.count)

	switch {
	case r.count == 0:
		s.addError(v.At, `repeat needs the key "count", which is the maximum number of repetitions`)
	case len(r.steps) == 0:
		s.addError(v.At, `repeat needs the key "steps" with at least one step`)
	case totalSteps > MaxSteps:
		s.addError(v.At,
			"with every repetition written out, the scenario counts as %d steps up to here (maximum %d): lower the count",
			totalSteps, MaxSteps)
	default:
		s.steps = int(totalSteps)
		s.expectations = expectationsBefore // s.steps now includes the new ones.
	}
	return r
}

// parseRepeatKeys parses the keys of a repeat step, and reports the steps that cannot be repeated.
func (s *scenarioReader) parseRepeatKeys(v yaml.Value) *repetition {
	r := &repetition{}
	var until yaml.Value
	s.parseMapping(v, "repeat",
		keySpec{"count", func(v yaml.Value) { r.count = int(s.parseUint(v, 1, MaxSteps)) }},
		keySpec{"until", deferParse(&until, func(v yaml.Value) { s.parseRunCondition(v, "the condition of repeat") })},
		keySpec{"steps", func(v yaml.Value) { r.steps = s.parseSteps(v) }})
	markRequired(v, "count", "steps")

	// Parse the condition last, so that it can name nodes that the steps add to the cluster.
	if v.FindField("until") != nil {
		r.until = s.parseRunCondition(until, "the condition of repeat")
	}

	for _, step := range r.steps {
		if step.Question != nil {
			s.addError(step.position(), "a question cannot be repeated: move it before or after the repeat step")
		}
		if step.Task != nil {
			s.addError(step.position(), "a task cannot be repeated: move it before or after the repeat step")
		}
	}
	return r
}

// AllSteps returns the given steps and the steps within them, in file order. A repeated step occurs once.
// A task step is followed by its start and its solution.
func AllSteps(steps []Step) iter.Seq[Step] {
	return func(yield func(Step) bool) {
		for _, step := range steps {
			if !yield(step) {
				return
			}
			if step.repeat == nil {
				continue
			}
			for inner := range AllSteps(step.repeat.steps) {
				if !yield(inner) {
					return
				}
			}
		}
	}
}

// loop is a repeat step that a [Player] is playing.
type loop struct {
	step   *Step
	number int // number of the current repetition, starting at 1
	next   int // index of the next step to play in the current repetition
	start  int // number of journal events before the current repetition
}

// nextStep returns the next step to play. Within a repeat step, it is one of the repeated steps.
func (p *Player) nextStep() *Step {
	if len(p.loops) == 0 {
		return &p.steps[p.next]
	}
	l := p.loops[len(p.loops)-1]
	return &l.step.repeat.steps[l.next]
}

// enterLoops starts the repeat steps that begin at the player's position.
func (p *Player) enterLoops() {
	for !p.Done() && p.nextStep().repeat != nil {
		p.loops = append(p.loops, loop{step: p.nextStep(), number: 1, start: p.run.Journal().Len()})
	}
}

// advance moves the player past the step that it has just played.
func (p *Player) advance() {
	defer p.enterLoops()

	// Leave each loop that has ended, innermost first.
	for len(p.loops) > 0 {
		l := &p.loops[len(p.loops)-1]
		l.next++
		if l.next < len(l.step.repeat.steps) {
			return
		}
		if p.shouldRepeat(l) {
			l.number++
			l.next = 0
			l.start = p.run.Journal().Len()
			return
		}

		if l.step.Task != nil {
			p.endTask()
		}
		p.loops = p.loops[:len(p.loops)-1]
	}
	p.next++
}

// shouldRepeat reports whether l continues after the repetition that has just ended.
func (p *Player) shouldRepeat(l *loop) bool {
	r := l.step.repeat
	if r.until == nil {
		return l.number < r.count
	}

	holds, actual, err := p.evaluateCondition(r.until, p.run, selectNodes(p.run), l.start)
	switch {
	case err != nil:
		p.addFailure(l.step.position(), "the condition of repeat cannot be checked: %s", err)
	case holds:
		return false
	case l.number < r.count:
		return true
	default:
		p.addWarning(l.step.position(), "repeat reached its count of %d before its condition held: %s", r.count, actual)
	}
	return false
}

// Repetition describes the player's position within repeat steps, such as "repetition 2 of 5",
// starting with the outermost. It returns "" if the next step is neither repeated nor part of a task's solution.
func (p *Player) Repetition() string {
	if len(p.loops) > 0 && p.loops[0].step.Task != nil {
		if p.loops[0].next == 0 { // The start of the task precedes its solution.
			return ""
		}
		return "the task's solution"
	}
	parts := make([]string, len(p.loops))
	for i, l := range p.loops {
		parts[i] = fmt.Sprintf("repetition %d of %d", l.number, l.step.repeat.count)
	}
	return strings.Join(parts, ", ")
}
