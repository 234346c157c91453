package lang

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang/yaml"
)

// quantifier specifies when an expectation must hold: now, or once, always or never within a time
// window. The window is the last step or the current section.
type quantifier uint8

const (
	now    quantifier = iota
	once              // the expectation must hold at least once in its time window
	always            // the expectation must hold throughout its time window
	never             // the expectation must not hold at any point in its time window
)

// prefix returns "always: ", "never: " or "", which precedes an expectation's text if that text does
// not state its time window.
func (q quantifier) prefix() string {
	return map[quantifier]string{always: "always: ", never: "never: "}[q]
}

// describeWithWindow returns the expectation's text followed by its time window, such as "N-1 is
// leader for 2 s". The window lasted ms milliseconds.
func (e *Expectation) describeWithWindow(ms int64) string {
	span := "the last step"
	preposition := "throughout "
	switch {
	case e.wholeSection && ms > 0:
		span = "this section (" + formatDuration(ms) + ")"
	case e.wholeSection:
		span = "this section"
	case ms > 0:
		span = formatDuration(ms)
		preposition = "for "
	}

	switch e.when {
	case once:
		return e.Text + " in " + span
	case always:
		return e.Text + " " + preposition + span
	case never:
		return "never in " + span + ": " + e.Text
	}
	return e.Text
}

func formatDuration(ms int64) string {
	if ms%1000 == 0 {
		return fmt.Sprintf("%d s", ms/1000)
	}
	return fmt.Sprintf("%d ms", ms)
}

// temporalKeys returns the parsers for the expectation keys "always", "never" and "during". The
// first two append expectations to out. The "during" parser sets *section to true if the time
// window is the whole section.
func (s *scenarioReader) temporalKeys(out *[]Expectation, section *bool) []keySpec {
	return []keySpec{
		{"always", func(v yaml.Value) { *out = append(*out, s.parseTemporal(v, "always", always)...) }},
		{"never", func(v yaml.Value) { *out = append(*out, s.parseTemporal(v, "never", never)...) }},
		{"during", func(v yaml.Value) { *section = s.parseKeyword(v, "step", "section") == "section" }},
	}
}

// parseTemporal parses the expectations under the named key, "always" or "never", and gives them the quantifier when.
func (s *scenarioReader) parseTemporal(v yaml.Value, name string, when quantifier) []Expectation {
	var out []Expectation
	add := func(v yaml.Value, text string, c predicate) {
		if c.happens != nil && when == always {
			s.addError(v.At, `%s: this is an event, but "always" accepts only states`, text)
		} else if c.negated {
			s.addError(v.At, `"none" inside "never" is a double negative: remove one of them`)
		}
		out = append(out, Expectation{Line: v.At.Line, Column: v.At.Column, Text: text, predicate: c, when: when})
	}

	var eventKeys []keySpec
	if when == never {
		eventKeys = s.eventKeys(add)
	}
	s.parseConditions(v, name, add, eventKeys...)

	if len(out) == 0 && v.Kind == yaml.Mapping && len(v.Fields) == 0 {
		s.addError(v.At, "%s is empty: add an expectation, such as {leaders: N-1}", name)
	}
	return out
}

// eventKeys returns the expectation keys that test for an event.
func (s *scenarioReader) eventKeys(add addExpectationFunc) []keySpec {
	return []keySpec{
		{"elected", func(v yaml.Value) { s.parseElected(v, add) }},
		{"notes", func(v yaml.Value) { s.parseNotes(v, add) }},
		{"deviations", func(v yaml.Value) { s.parseDeviations(v, add) }},
	}
}

// maxLookBackEvents limits how many past events the expectations of one run may examine, counting
// each event once per expectation. Reaching the limit takes about twice as long as playing
// [MaxEvents] events.
const maxLookBackEvents = 10 * MaxEvents

// chargeLookBack counts the given number of examined events against maxLookBackEvents, and returns
// an error if the limit is exceeded.
func (p *Player) chargeLookBack(events int) error {
	p.lookBackEvents = min(p.lookBackEvents+events, maxLookBackEvents+1)
	if p.lookBackEvents > maxLookBackEvents {
		return errors.New("the expectations look back at too many events: use fewer of them, or \"during: step\" instead of \"during: section\"")
	}
	return nil
}

// evaluateTemporal completes the results whose expectations cover a time window, by replaying the
// events of that window.
func (p *Player) evaluateTemporal(results []Result, m *evalContext) error {
	open := slices.DeleteFunc(resultPointers(results), func(r *Result) bool { return r.when == now })
	if len(open) == 0 {
		return nil
	}
	if open[0].wholeSection { // All expectations of a step share one window.
		m.since = p.sectionStart
	}

	past := *m
	past.state = m.journal.StateAt(m.since)
	windowMs := m.state.Time - past.state.Time
	for _, r := range open {
		r.Text = r.describeWithWindow(windowMs)
		// This verdict stands unless the replay overturns it.
		awaitsEvent := r.when == once && !r.negated
		r.Held = !awaitsEvent
	}

	open, err := p.replayWindow(open, &past)
	if err != nil {
		return err
	}
	for _, r := range open {
		if !r.Held {
			r.Got = r.describeFailure(m)
		}
	}
	return nil
}

// replayWindow advances m from the start of its time window, and updates the open results in each state. It returns
// those that no state or event has made final.
func (p *Player) replayWindow(open []*Result, m *evalContext) ([]*Result, error) {
	open = slices.DeleteFunc(open, func(r *Result) bool { return r.updateAfterEvent(m, nil) })
	for e := range m.journal.Events(m.since) {
		if len(open) == 0 {
			break
		}

		cost := len(open)
		for _, r := range open {
			cost += r.extraCost / raft.MaxNodes // An ordinary expectation checks each node at most once.
		}
		if err := p.chargeLookBack(cost); err != nil {
			return nil, err
		}

		m.state.Apply(e)
		open = slices.DeleteFunc(open, func(r *Result) bool { return r.updateAfterEvent(m, e) })
	}
	return open, nil
}

// updateAfterEvent evaluates the expectation after event e, or at the start of its time window if e
// is nil. It reports whether the result is now final.
func (r *Result) updateAfterEvent(m *evalContext, e *trace.Event) bool {
	m.yield()

	isAboutEvent := r.happens != nil
	if isAboutEvent {
		if e == nil || !r.happens(m, e) {
			return false
		}
		// The first occurrence meets an expectation that awaits the event, and fails one that forbids it.
		r.Held = r.when == once && !r.negated
	} else {
		mustHold := r.when == always // Otherwise it must never hold.
		if r.holds(m) == mustHold {
			return false
		}
		r.Held = false
	}

	if !r.Held {
		r.Event = m.state.Seq
		r.Got = fmt.Sprintf("%s, at %d ms", r.describeFailure(m), m.state.Time)
	}
	return true
}

// resultPointers returns a pointer to each element of results, so that the caller can update the
// elements in place.
func resultPointers(results []Result) []*Result {
	out := make([]*Result, len(results))
	for i := range results {
		out[i] = &results[i]
	}
	return out
}
