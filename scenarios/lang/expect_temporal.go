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

// prefix returns "always: ", "never: " or "", which precedes an expectation's text if that text does not state its time window.
func (q quantifier) prefix() string {
	return map[quantifier]string{always: "always: ", never: "never: "}[q]
}

// describeWithWindow returns the expectation's text followed by its time window, such as "N-1 is
// leader for 2 s". The window lasted ms milliseconds.
func (e *Expectation) describeWithWindow(ms int64) string {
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

// temporalKeys returns the parsers for the expectation keys "always", "never" and "during". The
// first two append expectations to out. The "during" parser sets *section to true if the time
// window is the whole section.
func (s *scenarioReader) temporalKeys(out *[]Expectation, section *bool) []keySpec {
	inside := func(name string, w quantifier) keySpec {
		return keySpec{name, func(v yaml.Value) {
			add := func(v yaml.Value, text string, c predicate) {
				if c.happens != nil && w == always {
					s.addError(v.At, "%s: this is an event, but \"always\" accepts only states", text)
				} else if c.negated {
					s.addError(v.At, "\"none\" inside \"never\" is a double negative: remove one of them")
				}
				*out = append(*out, Expectation{Line: v.At.Line, Column: v.At.Column, Text: text, predicate: c, when: w})
			}
			var keys []keySpec
			if w == never {
				keys = s.eventKeys(add)
			}
			before := len(*out)
			s.parseConditions(v, name, add, keys...)
			if len(*out) == before && v.Kind == yaml.Mapping && len(v.Fields) == 0 {
				s.addError(v.At, "%s is empty: add an expectation, such as {leaders: N-1}", name)
			}
		}}
	}
	return []keySpec{inside("always", always), inside("never", never), {"during", func(v yaml.Value) {
		*section = s.parseKeyword(v, "step", "section") == "section"
	}}}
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
	if p.lookBackEvents = min(p.lookBackEvents+events, maxLookBackEvents+1); p.lookBackEvents > maxLookBackEvents {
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
	if open[0].wholeSection {
		m.since = p.sectionStart
	}
	begin := *m
	begin.state = m.journal.StateAt(m.since)
	passed := m.state.Time - begin.state.Time
	for _, r := range open {
		r.Text = r.describeWithWindow(passed)
		r.Held = r.when != once || r.negated
	}
	at := &begin
	open = slices.DeleteFunc(open, func(r *Result) bool { return r.updateAfterEvent(at, nil) })
	for e := range m.journal.Events(m.since) {
		if len(open) == 0 {
			break
		}
		cost := len(open)
		for _, r := range open {
			cost += r.extraCost / raft.MaxNodes
		}
		if err := p.chargeLookBack(cost); err != nil {
			return err
		}
		at.state.Apply(e)
		open = slices.DeleteFunc(open, func(r *Result) bool { return r.updateAfterEvent(at, e) })
	}
	for _, r := range open {
		if !r.Held {
			r.Got = r.describeFailure(m)
		}
	}
	return nil
}

// updateAfterEvent evaluates the expectation after event e, or at the start of its time window if e
// is nil. It reports whether the result is now final.
func (r *Result) updateAfterEvent(m *evalContext, e *trace.Event) bool {
	m.yield()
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
	r.Got = fmt.Sprintf("%s, at %d ms", r.describeFailure(m), m.state.Time)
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
