package main

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"raftplay/raft/check"
	"raftplay/raft/explain"
)

// violationTarget is the TARGET of "raftplay why" that selects an invariant violation.
const violationTarget = "violation"

// selectViolations returns the violations that the TARGET arguments of "raftplay why" refer to. For
// an event number, those are the violations in that event. For "violation", it is one of the
// violations up to event upTo, or none if the run has none.
func selectViolations(violations []check.Violation, args []string, upTo int) ([]check.Violation, error) {
	violationsWhere := func(match func(event int) bool) []check.Violation {
		return slices.DeleteFunc(slices.Clone(violations), func(v check.Violation) bool { return !match(v.Event) })
	}
	if event, err := strconv.Atoi(args[0]); err == nil && len(args) == 1 {
		return violationsWhere(func(at int) bool { return at == event }), nil
	}
	if args[0] != violationTarget {
		return nil, nil
	}
	number := 1
	if len(args) > 1 {
		text := strings.Join(args[1:], " ")
		var err error
		if number, err = strconv.Atoi(text); err != nil || number < 1 {
			return nil, fmt.Errorf("invalid violation number %q; violations are numbered from 1", text)
		}
	}
	all := violationsWhere(func(at int) bool { return at <= upTo })
	if len(all) == 0 {
		return nil, nil
	}
	if number > len(all) {
		names := make([]string, len(all))
		for i, v := range all {
			names[i] = fmt.Sprintf("%d (%s)", i+1, v.Invariant)
		}
		return nil, fmt.Errorf("there is no violation %d; expected %s", number, strings.Join(names, " or "))
	}
	return all[number-1 : number], nil
}

// printViolations prints explanations of invariant violations, separated by blank lines.
func printViolations(w io.Writer, explanations []explain.Explanation) {
	for i, e := range explanations {
		if i > 0 {
			fmt.Fprintln(w)
		}
		fmt.Fprintf(w, "%s (%s) is violated at event %d.\n%s\n\nEvidence:\n", e.Invariant, e.Section, e.Event, e.Definition)
		for _, s := range e.Evidence {
			fmt.Fprintf(w, "%6d  %s\n", s.Event, s.Text)
		}
		heading, marker := "Root cause", "  (root cause)"
		if e.Cause.Kind == explain.Unknown {
			heading, marker = "Root cause (unknown)", ""
		}
		if e.Cause.Event == 0 {
			fmt.Fprintf(w, "\n%s:\n        %s\n", heading, e.Cause.Text)
		} else {
			fmt.Fprintf(w, "\n%s:\n%6d  %s\n", heading, e.Cause.Event, e.Cause.Text)
		}
		fmt.Fprint(w, "\nKey events:\n")
		for _, s := range e.KeyEvents {
			if s.Event == e.Cause.Event {
				s.Text += marker
			}
			fmt.Fprintf(w, "%6d  %s\n", s.Event, s.Text)
		}
	}
}
