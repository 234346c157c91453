package report

import (
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder"
)

func TestAttackIsMarkedWithoutBeingCalledTheCause(t *testing.T) {
	r := New(Run{}, &bugfinder.Result{Findings: []bugfinder.Finding{{
		Kind: bugfinder.LostCommit, Severity: bugfinder.Violation, Title: "A command was lost.", FaultyStep: 1,
		Steps: []bugfinder.Step{{Text: "N-2 restarts."}, {Text: "N-3 accepts a command."}},
	}}})
	text := r.Text(Site{}, false)
	for _, want := range []string{"A command was lost (cause unknown).", "> 1. N-2 restarts.", "Cause unknown (step 1)", "Raftplay added this step"} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q in:\n%s", want, text)
		}
	}
}

func TestAnInterruptedReportListsWhatWasNotChecked(t *testing.T) {
	r := New(Run{Interrupted: true}, &bugfinder.Result{
		Findings: []bugfinder.Finding{{Kind: bugfinder.LostCommit, Severity: bugfinder.Violation}},
		NotChecked: []bugfinder.Omission{
			{What: "First rule", Reason: "the check ended early", IsRule: true},
			{What: "Second rule", Reason: "the host failed", IsRule: true},
		},
	})
	if text := r.Text(Site{}, false); !strings.Contains(text, "First rule (the check ended early)") {
		t.Error(text)
	}
}
