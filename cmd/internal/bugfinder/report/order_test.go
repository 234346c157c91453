package report

import (
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/raft/nodeproto"
)

// newFindingAt returns a violation whose faulty step ran the given handler.
func newFindingAt(id string, cause bugfinder.Cause, handler string) bugfinder.Finding {
	f := newFinding(id, bugfinder.Violation, "")
	f.Cause, f.CauseText, f.Title, f.BeyondCourse = cause, "N-3 made mistake "+id+".", "Symptom "+id+".", nil
	f.Steps[0].Text, f.Steps[1].After.Handler = "First of "+id+".", handler
	return f
}

func TestTextExplainsOneFindingAndEndsWithWhatToFixFirst(t *testing.T) {
	unknown, warning := newFindingAt("unknown", "", ""), newFindingAt("warning", "stepsDown", "raft.go:9 (*Raft).ticker.func1")
	unknown.FaultyStep, warning.Severity = 0, bugfinder.Warning
	first := newFindingAt("a", bugfinder.SnapshotIndexing, "raft.go:212 (*Raft).AppendEntries")
	merged := newFindingAt("b", bugfinder.SnapshotIndexing, "raft.go:212 (*Raft).AppendEntries")
	merged.Fault = &nodeproto.Fault{Stack: []string{"raft.go:230 (*Raft).AppendEntries"}}
	merged.OtherSymptoms = []bugfinder.Symptom{{Title: "Symptom e.", Mistake: "N-1 erred (likely cause).", Handler: "raft.go:40 (*Raft).Start"}}
	r := New(Run{}, &bugfinder.Result{
		Passed: []string{"Elects a leader"},
		Findings: []bugfinder.Finding{
			unknown, first, newFindingAt("c", bugfinder.SnapshotIndexing, "raft.go:300 (*Raft).Snapshot"), merged,
			newFindingAt("d", bugfinder.StoresAtIndex, "raft.go:212 (*Raft).AppendEntries"), warning,
		},
		Retried: []bugfinder.Retried{{Saved: warning.Saved, StillFailing: true, FoundAgain: true}},
	})
	const ending = `
Found 4 violations and 1 warning in 0s. 1 check passed.
Passing is not a proof, and one bug can hide another, so re-run the check after each fix.
To see the steps of every finding and what was checked, add --verbose, or --open for a browser.

What to fix first
  1. VIOLATION  N-3 made mistake a (likely cause).
     --> raft.go:212, AppendEntries
     Consequence: Symptom a.
     Probably the same cause: Symptom b. See raft.go:230, AppendEntries.
     Related mistake: N-1 erred (likely cause). See raft.go:40, Start.
  2. VIOLATION  N-3 made mistake c (likely cause).
     --> raft.go:300, Snapshot
     Consequence: Symptom c.
  3. VIOLATION  N-3 made mistake d (likely cause).
     --> raft.go:212, AppendEntries
     Consequence: Symptom d.
  4. VIOLATION  Symptom unknown (cause unknown).
  5. WARNING  N-3 made mistake warning (likely cause).
     --> raft.go:9, ticker
     Consequence: Symptom warning.
     Not fixed after all, because another schedule still fails.
`
	text := r.Text(Site{}, false)
	if !strings.HasSuffix(text, ending) || !strings.Contains(text, "First of a.") || strings.Count(text, "First of") != 1 {
		t.Errorf("the report is\n%s", text)
	}
	if text := r.Text(Site{}, true); strings.Count(text, "First of") != 6 || !strings.Contains(text, "Elects a leader") {
		t.Errorf("the verbose report is\n%s", text)
	}
	if text := r.Text(Site{ShowsReport: true}, false); strings.Contains(text, "--open") {
		t.Errorf("the report suggests a flag that was passed:\n%s", text)
	}
	if f := r.Findings[1]; f.ID != "b" || f.SameCauseAs != "a" || len(f.Steps) != 2 {
		t.Errorf("the merged finding is %+v", f)
	}
}

func TestProgressWrapsAFindingThatStillFailsAndDoesNotAnnounceIt(t *testing.T) {
	var out strings.Builder
	printer := NewProgressPrinter(&out, func() int { return 0 })
	f := newFindingAt("a", bugfinder.SnapshotIndexing, "raft.go:9 vote")
	saved := bugfinder.Saved{ID: f.ID, Title: strings.Repeat("word ", 50)}
	printer.Update(bugfinder.Progress{Retried: &bugfinder.Retried{Saved: saved, StillFailing: true}})
	printer.Update(bugfinder.Progress{Finding: &f})
	for line := range strings.SplitSeq(out.String(), "\n") {
		if len(line) > textWidth || strings.Contains(line, "Found after") {
			t.Errorf("unexpected line %q", line)
		}
	}
}

func TestProgressAnnouncesEachMistakeOnce(t *testing.T) {
	var out strings.Builder
	printer := NewProgressPrinter(&out, func() int { return 0 })
	for _, handler := range []string{"raft.go:9 vote", "raft.go:9 vote", "raft.go:40 start"} {
		f := newFindingAt("a", bugfinder.SnapshotIndexing, handler)
		printer.Update(bugfinder.Progress{Finding: &f})
	}
	if strings.Count(out.String(), "Found after") != 2 {
		t.Errorf("the output is\n%s", out.String())
	}
}

func TestAShortReportWithoutFindingsSaysWhatWasSkipped(t *testing.T) {
	result := &bugfinder.Result{Passed: []string{"Elects a leader"}, HostFailures: []string{"N-1 exited"}}
	result.NotChecked = []bugfinder.Omission{{Part: findPart("snapshots"), What: "Snapshots", Reason: "not implemented"}}
	text := New(Run{Required: []bugfinder.Part{findPart("snapshots")}}, result).Text(Site{}, false)
	for _, want := range []string{"Not checked\n  Snapshots (not implemented)\n\n", "N-1 exited", "FAILED snapshots: Snapshots (not implemented)"} {
		if !strings.Contains(text, want) {
			t.Errorf("the report lacks %q:\n%s", want, text)
		}
	}
}

func TestSourceNamesTheDeclaredFunction(t *testing.T) {
	for position, want := range map[string]string{
		"raft.go:1 Make":                                   "raft.go:1, Make",
		"raft.go:2 (*Raft).elect.func1.2":                  "raft.go:2, elect",
		"raft.go:3 (*Raft).ticker.(*Raft).broadcast.func2": "raft.go:3, broadcast",
		"node.py:4 on_vote":                                "node.py:4 on_vote",
	} {
		if got := formatSource(position); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
