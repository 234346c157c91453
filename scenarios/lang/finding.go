package lang

import (
	"math"

	"raftplay/scenarios/lang/yaml"
)

// Finding numbers the steps of a run as the report of "raftplay check" does. Only the scenario in
// a finding's link has one.
type Finding struct {
	Warning bool          `json:"warning,omitempty"` // the finding is a warning instead of a violation
	Cause   int           `json:"cause,omitempty"`   // number of the step that most likely went wrong, or 0 if unknown
	Steps   []FindingStep `json:"steps"`
}

// FindingStep is one step of a [Finding].
type FindingStep struct {
	Event int    `json:"event"` // sequence number of the event that shows the step
	Text  string `json:"text"`
}

// parseFinding parses the top-level key "finding".
func (s *scenarioReader) parseFinding(v yaml.Value) *Finding {
	f := &Finding{Steps: []FindingStep{}}
	readStep := func(v yaml.Value) {
		var step FindingStep
		s.parseMapping(v, "a finding's step",
			keySpec{"event", func(v yaml.Value) { step.Event = int(s.parseUint(v, 1, math.MaxInt32)) }},
			keySpec{"text", func(v yaml.Value) { step.Text = s.parseLine(v) }})
		f.Steps = append(f.Steps, step)
	}
	s.parseMapping(v, "finding",
		keySpec{"warning", func(v yaml.Value) { f.Warning = s.parseBool(v) }},
		keySpec{"cause", func(v yaml.Value) { f.Cause = int(s.parseUint(v, 1, MaxSteps)) }},
		keySpec{"steps", func(v yaml.Value) { s.forEachItem(v, readStep) }})
	if len(f.Steps) > MaxSteps {
		s.addError(v.At, "the finding has %d steps (maximum %d)", len(f.Steps), MaxSteps)
	}
	return f
}
