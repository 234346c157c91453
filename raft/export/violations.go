package export

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft"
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
	var out []tableSegment
	for _, v := range p.violations {
		n := countRowsThrough(rest, v.Event)
		if n > 0 || len(out) == 0 {
			out = append(out, tableSegment{rows: rest[:n]})
			rest = rest[n:]
		}
		last := &out[len(out)-1]
		last.violations = append(last.violations, v)
	}
	if len(rest) > 0 || len(out) == 0 {
		out = append(out, tableSegment{rows: rest})
	}
	return out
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
	locate := func(citation string) string {
		event, _ := strconv.Atoi(citationPattern.FindStringSubmatch(citation)[1]) // A quoted command yields 0, which no section has.
		i := slices.IndexFunc(all, func(p runSection) bool { return p.table.First <= event && event <= p.last })
		if i < 0 {
			return citation
		}
		p := &all[i]
		isViolation := len(violationsBetween(p.violations, event, event)) > 0
		if !isViolation && !slices.Contains(p.cited, event) {
			p.cited = append(p.cited, event)
		}
		if p.number == 0 {
			return citation
		}
		return fmt.Sprintf("%s in section %d", citation, p.number)
	}
	for i := range parts {
		for _, v := range parts[i].violations {
			parts[i].warnings = append(parts[i].warnings, citationPattern.ReplaceAllStringFunc(v.String(), locate))
		}
	}
}

// addCitation adds a note with the number of e if cited contains it.
func (w *diagramBuilder) addCitation(e *trace.Event, cited []int) {
	if slices.Contains(cited, e.Seq) {
		last := raft.NodeID(w.journal.TotalNodes())
		w.elements = append(w.elements, diagramElement{category: violationNote, first: 1, last: last, text: fmt.Sprintf("Event %d occurs here", e.Seq)})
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
