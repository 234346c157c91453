package scenarios

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/raft/trace"
)

// quantifier says at which points of the look-back window (the last step or the section) an
// expectation must be met.
type quantifier uint8

const (
	now    quantifier = iota
	once              // at least once in the window
	always            // at every point of the window
	never             // at no point of the window
)

// describe returns the expectation's text with its time window, which lasted ms milliseconds.
func (e *Expectation) describe(ms int64) string {
	span, all := "the last step", "throughout "
	switch {
	case e.wholeSection && ms > 0:
		span = "this section (" + formatDuration(ms) + ")"
	case e.wholeSection:
		span = "this section"
	case ms > 0:
		span, all = formatDuration(ms), "for "
	}
	switch e.when {
	case once:
		return e.Text + " in " + span
	case always:
		return e.Text + " " + all + span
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

// temporalKeys returns the keys always, never and during. The first two append to out, and during
// sets *section if the window is the whole section.
func (s *scenarioReader) temporalKeys(out *[]Expectation, section *bool) []keySpec {
	inside := func(name string, w quantifier) keySpec {
		return keySpec{name, func(v value) {
			add := func(v value, text string, c predicate) {
				if c.happens != nil && w == always {
					s.fail(v.at, "%s: this is an event, but \"always\" accepts only states", text)
				} else if c.negated {
					s.fail(v.at, "\"none\" inside \"never\" is a double negative: remove one of them")
				}
				*out = append(*out, Expectation{Line: v.at.line, Column: v.at.column, Text: text, predicate: c, when: w})
			}
			keys := s.stateKeys(add)
			if w == never {
				keys = append(keys, s.eventKeys(add)...)
			}
			before := len(*out)
			s.parseMapping(v, name, keys...)
			if len(*out) == before && v.kind == mapping && len(v.fields) == 0 {
				s.fail(v.at, "%s is empty: add an expectation, such as {leaders: N-1}", name)
			}
		}}
	}
	return []keySpec{inside("always", always), inside("never", never), {"during", func(v value) {
		*section = s.parseKeyword(v, "step", "section") == "section"
	}}}
}

// eventKeys returns the expectation keys that test for an event.
func (s *scenarioReader) eventKeys(add addFunc) []keySpec {
	return []keySpec{
		{"elected", func(v value) { s.parseElected(v, add) }},
		{"notes", func(v value) { s.parseNotes(v, add) }},
		{"deviations", func(v value) { s.parseDeviations(v, add) }},
	}
}

// maxLookBackEvents limits the total work of temporal expectations in a run, counting each event
// once per expectation. It costs about twice as much as playing [MaxEvents] events.
const maxLookBackEvents = 10 * MaxEvents

// evaluateTemporal completes the results whose expectations cover a time window, by replaying the
// events of that window.
func (p *Player) evaluateTemporal(results []Result, m *evalContext) error {
	open := slices.DeleteFunc(pointersTo(results), func(r *Result) bool { return r.when == now })
	if len(open) == 0 {
		return nil
	}
	m.since = p.stepStart
	if open[0].wholeSection {
		m.since = p.sectionStart
	}
	begin := *m
	begin.state = m.journal.At(m.since)
	passed := m.state.Time - begin.state.Time
	for _, r := range open {
		r.Text = r.describe(passed)
		r.Held = r.when != once || r.negated
	}
	at := &begin
	open = slices.DeleteFunc(open, func(r *Result) bool { return r.decide(at, nil) })
	for e := range m.journal.Events(m.since) {
		if len(open) == 0 {
			break
		}
		if p.lookBackEvents += len(open); p.lookBackEvents > maxLookBackEvents {
			return errors.New("the expectations look back at too many events: use fewer of them, or \"during: step\" instead of \"during: section\"")
		}
		at.state.Apply(e)
		open = slices.DeleteFunc(open, func(r *Result) bool { return r.decide(at, e) })
	}
	for _, r := range open {
		if !r.Held {
			r.Got = r.got(m)
		}
	}
	return nil
}

// decide evaluates the expectation after event e, or at the start of the window if e is nil. It
// reports whether the result is now final.
func (r *Result) decide(m *evalContext, e *trace.Event) bool {
	switch {
	case r.happens != nil && (e == nil || !r.happens(m, e)):
		return false
	case r.happens != nil && r.when == once && !r.negated:
		r.Held = true
		return true
	case r.happens == nil && r.holds(m) == (r.when == always):
		return false
	}
	r.Held, r.Event = false, m.state.Seq
	r.Got = fmt.Sprintf("%s, at %d ms", r.got(m), m.state.Time)
	return true
}

func pointersTo(results []Result) []*Result {
	out := make([]*Result, len(results))
	for i := range results {
		out[i] = &results[i]
	}
	return out
}
