package export

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft/invariant"
	"raftplay/raft/trace"
)

// tableSegment is a range of trace table rows and the invariant violations reported after its last
// row. A table without violations is a single segment.
type tableSegment struct {
	rows       []trace.Row
	violations []invariant.Violation
}

// splitAtViolations splits the section's table after each event that violates an invariant. If the
// event has no row, the split comes after the closest earlier row.
func (p *runSection) splitAtViolations() []tableSegment {
	rest := p.table.Rows
	var segments []tableSegment
	for _, v := range p.violations {
		// Violations without a row between them share a segment.
		count := countRowsThrough(rest, v.Event)
		if count > 0 || len(segments) == 0 {
			segments = append(segments, tableSegment{rows: rest[:count]})
			rest = rest[count:]
		}
		last := &segments[len(segments)-1]
		last.violations = append(last.violations, v)
	}

	if len(rest) > 0 || len(segments) == 0 {
		segments = append(segments, tableSegment{rows: rest})
	}
	return segments
}

// countRowsThrough returns the number of rows that belong to the given event or to earlier ones.
func countRowsThrough(rows []trace.Row, event int) int {
	n := 0
	for n < len(rows) && rows[n].Event <= event {
		n++
	}
	return n
}

// citationPattern matches the citation of an event in the text of a violation. It also matches a
// quoted command, without capturing a number, so that text inside the quotes is not taken for a citation.
var citationPattern = regexp.MustCompile(`"(?:\\.|[^"\\])*"|\b(?:at|by) event (\d+)`)

// noteCitations sets the warnings and the cited events of the sections in parts, which must be a
// subslice of all, the sections of the whole run.
func noteCitations(parts, all []runSection) {
	record := func(citation string) string { return recordCitation(all, citation) }
	for i := range parts {
		section := &parts[i]
		for _, v := range section.violations {
			warning := citationPattern.ReplaceAllStringFunc(v.String(), record)
			section.warnings = append(section.warnings, warning)
		}
	}
}

// recordCitation marks the event in citation, a match of citationPattern, as cited in its section. It
// returns the citation with that section's number, as in "at event 7 in section 2".
func recordCitation(sections []runSection, citation string) string {
	// The pattern also matches a quoted command, without digits. That yields event 0, which no section has.
	const eventGroup = 1
	digits := citationPattern.FindStringSubmatch(citation)[eventGroup]
	event, _ := strconv.Atoi(digits)
	i := slices.IndexFunc(sections, func(s runSection) bool { return s.table.First <= event && event <= s.last })
	if i < 0 {
		return citation
	}

	// A violation is already shown with the number of its event.
	section := &sections[i]
	isViolation := len(violationsBetween(section.violations, event, event)) > 0
	if !isViolation && !slices.Contains(section.cited, event) {
		section.cited = append(section.cited, event)
	}

	if section.number == 0 { // The event precedes the first section.
		return citation
	}
	return fmt.Sprintf("%s in section %d", citation, section.number)
}

// addCitation adds a note with the number of e if cited contains it.
func (w *diagramBuilder) addCitation(e *trace.Event, cited []int) {
	if slices.Contains(cited, e.Seq) {
		w.addWideNote(violationNote, fmt.Sprintf("Event %d occurs here", e.Seq))
	}
}

// violationsBetween returns the violations at events first through last.
func violationsBetween(all []invariant.Violation, first, last int) []invariant.Violation {
	var out []invariant.Violation
	for _, v := range all {
		if v.Event >= first && v.Event <= last {
			out = append(out, v)
		}
	}
	return out
}

// addViolations adds a note over the involved nodes for each invariant that e violates.
func (w *diagramBuilder) addViolations(e *trace.Event, violations []invariant.Violation) {
	for _, v := range violations {
		if v.Event == e.Seq {
			// The first line names the invariant, and the second explains the violation.
			text := strings.Replace(v.String(), ": ", ":\n", 1)
			w.elements = append(w.elements, diagramElement{
				category: violationNote,
				first:    slices.Min(v.Nodes),
				last:     slices.Max(v.Nodes),
				text:     violationMarker + " " + text,
			})
		}
	}
}

// violationMarker precedes a violation in formats that have no syntax for warnings.
const violationMarker = "✗"
