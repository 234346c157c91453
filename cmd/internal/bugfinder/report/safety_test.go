package report

import (
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder"
)

func TestSummaryStartsWithWarningsThatConcernSafety(t *testing.T) {
	const alert = "Your code may be unsafe: 1 warning concerns safety."
	for kind, want := range map[bugfinder.Kind]bool{
		bugfinder.SuspectedMistake: true, bugfinder.DoubleVote: true, bugfinder.TermDecreased: true,
		bugfinder.IgnoredTerm: true, bugfinder.ConflictingLogs: true, bugfinder.WrongLastTerm: true,
		bugfinder.SlowProgress: false, bugfinder.NeedlessDelay: false, bugfinder.BusyLoop: false,
	} {
		warning := newFinding("a", bugfinder.Warning, "")
		warning.Kind = kind
		r := New(Run{}, &bugfinder.Result{Passed: []string{"Elects a leader"}, Findings: []bugfinder.Finding{warning}})
		if text := r.Text(Site{}, false); strings.Contains(text, "\n\n"+alert+"\nFound 0 violations") != want {
			t.Errorf("%s: want alert = %t, got:\n%s", kind, want, text)
		}
		var xml strings.Builder
		if err := r.WriteJUnit(&xml, Site{}); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(xml.String(), alert) != want {
			t.Errorf("%s: want alert = %t, got:\n%s", kind, want, &xml)
		}
	}
}

func TestOnlyTinyKVIsLabeledExperimental(t *testing.T) {
	for course, want := range map[bugfinder.Course]bool{bugfinder.TinyKV: true, bugfinder.MIT: false, "": false} {
		r := New(Run{Course: course}, &bugfinder.Result{Passed: []string{"Elects a leader"}})
		if text := r.Text(Site{}, false); strings.Contains(text, "experimental") != want {
			t.Errorf("%q: want label = %t, got:\n%s", course, want, text)
		}
		if r.Outcome != NoViolation {
			t.Errorf("%q: the outcome is %s", course, r.Outcome)
		}
	}
}
