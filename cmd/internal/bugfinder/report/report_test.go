package report

import (
	"encoding/xml"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode"

	"github.com/jstemmer/go-junit-report/v2/junit"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/raft/nodeproto"
)

// newFinding returns a finding whose second step is faulty and prints debug.
func newFinding(id string, severity bugfinder.Severity, debug string) bugfinder.Finding {
	vote := func(value string) []nodeproto.Variable {
		return []nodeproto.Variable{{Name: "rf.term", Value: "1"}, {Name: "rf.votedFor", Value: value}}
	}
	return bugfinder.Finding{
		ID: id, Kind: bugfinder.TwoLeaders, Severity: severity, Title: "Title " + id, Invariant: "Election Safety",
		Steps: []bugfinder.Step{
			{Text: "First.", Node: 2, After: &nodeproto.Reply{Debug: []string{"from another step"}}},
			{Text: "Second.", Node: 3, Before: &nodeproto.Reply{Variables: vote("2")}, After: &nodeproto.Reply{Variables: vote("-1"), Debug: []string{debug}}},
		},
		FaultyStep: 2, Cause: "votesOncePerTerm", CauseText: "N-3 voted twice.", BeyondCourse: []string{"a duplicated message"},
		Saved: bugfinder.Saved{ID: id, Title: "Title " + id},
	}
}

func TestTextExplainsAFinding(t *testing.T) {
	result := &bugfinder.Result{Findings: []bugfinder.Finding{newFinding("a", bugfinder.Violation, "resetting")}}
	result.NotChecked = []bugfinder.Omission{{Part: findPart("snapshots"), What: "Snapshots", Reason: "not implemented"}}
	text := strings.Join(strings.Fields(New(Run{Course: bugfinder.MIT}, result).Text(Site{URL: "http://host/", IsLocal: true}, true)), " ")
	for _, want := range []string{
		"VIOLATION N-3 voted twice (likely cause). Consequence: Title a This violates Election Safety",
		"1. First. > 2. Second.", "Likely cause (step 2) N-3 voted twice.",
		"After * rf.votedFor 2 -1 rf.term 1 same",
		"N-3's debug output in step 2 resetting The rule (§5.2) A node votes for at most one candidate per term, on a first-come",
		"http://host/#/scenario/first-election", "needs a duplicated message, which the course's tests never create",
		"Not checked Snapshots (not implemented) Data races", "Found 1 violation and 0 warnings",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the report lacks %q:\n%s", want, text)
		}
	}
	if text := New(Run{}, result).Text(Site{}, true); strings.Contains(text, "course") || strings.Contains(text, "peers[") {
		t.Errorf("the report on a program mentions the lab:\n%s", text)
	}
}

func TestAFindingWithoutACauseShowsItsLastStepWithoutBlamingIt(t *testing.T) {
	f := newFinding("a", bugfinder.Violation, "resetting")
	f.FaultyStep = 0
	text := New(Run{}, &bugfinder.Result{Findings: []bugfinder.Finding{f}}).Text(Site{}, true)
	if !strings.Contains(text, "Cause unknown (step 2)") || !strings.Contains(text, "resetting") || strings.Contains(text, "> 2.") {
		t.Errorf("the report is wrong:\n%s", text)
	}
}

func TestOutputOfTheImplementationCannotControlTheTerminal(t *testing.T) {
	hostile := "\x1b[31mred\x1b[0m\x1b]0;title\a\r\x00\u009b2J\u202e\xff\nPassed" + strings.Repeat("x", 10_000)
	f := newFinding("a", bugfinder.Violation, hostile)
	f.Title, f.CauseText, f.Steps[0].Text, f.Steps[1].After.Handler = hostile, hostile, hostile, hostile
	f.Fault = &nodeproto.Fault{Message: hostile, Stack: []string{hostile}}
	f.Steps[1].After.Variables = []nodeproto.Variable{{Name: hostile, Value: hostile}}
	text := New(Run{}, &bugfinder.Result{Findings: []bugfinder.Finding{f}, HostFailures: []string{hostile}, Nondeterminism: []string{hostile}}).Text(Site{}, true)
	if strings.ContainsFunc(text, func(r rune) bool { return r != '\n' && !unicode.IsGraphic(r) }) || strings.Contains(text, "\nPassed") || len(text) > 10_000 {
		t.Errorf("the report contains unfiltered output: %.1000q", text)
	}
}

func TestOutcomeAndJUnitAgree(t *testing.T) {
	passed, required := []string{"Elects a leader"}, Run{Required: []bugfinder.Part{findPart("elections"), findPart("reads")}}
	omit := func(part bugfinder.Part) []bugfinder.Omission {
		return []bugfinder.Omission{{Part: part, What: "Something", Reason: "why"}}
	}
	for name, c := range map[string]struct {
		run              Run
		result           bugfinder.Result
		want             Outcome
		failures, errors int
	}{
		"nothing found": {Run{}, bugfinder.Result{Passed: passed}, NoViolation, 0, 0},
		"a warning": {Run{},
			bugfinder.Result{Passed: passed, Findings: []bugfinder.Finding{newFinding("a", bugfinder.Warning, "]]>")}}, NoViolation, 0, 0},
		"nondeterminism": {Run{}, bugfinder.Result{Passed: passed, Nondeterminism: []string{"N-1"}}, NoViolation, 0, 0},
		"a violation": {Run{Interrupted: true},
			bugfinder.Result{Findings: []bugfinder.Finding{newFinding("a", bugfinder.Violation, "]]>")}}, Violated, 1, 0},
		"nothing passed":            {Run{}, bugfinder.Result{HostFailures: []string{"N-1"}}, Incomplete, 0, 1},
		"abandoned":                 {Run{}, bugfinder.Result{Passed: passed, Abandoned: true}, Incomplete, 0, 1},
		"an unchecked main part":    {Run{}, bugfinder.Result{Passed: passed, Unchecked: findPart("replication")}, Incomplete, 0, 1},
		"a required part":           {required, bugfinder.Result{Passed: passed, NotChecked: omit(findPart("reads"))}, Incomplete, 1, 1},
		"another part":              {required, bugfinder.Result{Passed: passed, NotChecked: omit(findPart("snapshots"))}, NoViolation, 0, 0},
		"every part":                {required, bugfinder.Result{Passed: passed, NotChecked: omit(bugfinder.AllParts)}, Incomplete, 2, 1},
		"required, but interrupted": {Run{Required: required.Required, Interrupted: true}, bugfinder.Result{Passed: passed}, Incomplete, 2, 1},
		"interrupted":               {Run{Interrupted: true}, bugfinder.Result{Passed: passed}, Incomplete, 0, 1},
	} {
		r := New(c.run, &c.result)
		if text := r.Text(Site{}, false); strings.Contains(text, "Required, but not checked") != (c.run.Required != nil && c.failures > 0) {
			t.Errorf("%s: the text is\n%s", name, text)
		}
		var out strings.Builder
		var suites junit.Testsuites
		if err := r.WriteJUnit(&out, Site{}); err != nil {
			t.Fatal(err)
		}
		if err := xml.Unmarshal([]byte(out.String()), &suites); err != nil {
			t.Fatal(err)
		}
		if r.Outcome != c.want || suites.Failures != c.failures || suites.Errors != c.errors {
			t.Errorf("%s: the outcome is %s, with %d failures and %d errors", name, r.Outcome, suites.Failures, suites.Errors)
		}
	}
}

func mustOpenHistory(t *testing.T, dir, key string) *History {
	t.Helper()
	h, err := OpenHistory(dir, key)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func TestHistoryFromAnotherBuildIsRejected(t *testing.T) {
	dir := t.TempDir()
	file := mustOpenHistory(t, dir, "lab").file
	for content, want := range map[string]string{
		`[{"id":"a"}]`:               "unsupported version",
		`{"version":2,"findings":7}`: "unsupported version (format 2,",
		`{"version":4,"findings":7}`: "unsupported version (format 4,",
	} {
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		h, err := OpenHistory(dir, "lab")
		if h != nil || err == nil {
			t.Fatalf("%s: the history can be overwritten", content)
		}
		if !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), file) {
			t.Errorf("%s: got error %v, want the file's name and %q", content, err, want)
		}
	}
}

func TestHistoryKeepsFindingsUntilTheyAreFixed(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "new")
	first := &bugfinder.Result{}
	for _, id := range []string{"fixed", "failing", "found again", "skipped"} {
		first.Findings = append(first.Findings, newFinding(id, bugfinder.Violation, ""))
	}
	if err := mustOpenHistory(t, dir, "lab").Update(first); err != nil {
		t.Fatal(err)
	}
	if other := mustOpenHistory(t, dir, "another lab").Saved; len(other) > 0 {
		t.Errorf("another implementation has the findings %v", other)
	}
	h := mustOpenHistory(t, dir, "lab")
	second := &bugfinder.Result{
		Findings: first.Findings[1:3],
		Retried:  []bugfinder.Retried{{Saved: h.Saved[0]}, {Saved: h.Saved[1], StillFailing: true}, {Saved: h.Saved[2]}},
	}
	if r := New(Run{}, second); !slices.Equal(r.Fixed, []string{"Title fixed"}) || !strings.Contains(r.Text(Site{}, true), "Title failing\n  Still failing") {
		t.Errorf("the second report is wrong:\n%s", r.Text(Site{}, true))
	}
	if err := h.Update(second); err != nil {
		t.Fatal(err)
	}
	var ids []string
	for _, saved := range mustOpenHistory(t, dir, "lab").Saved {
		ids = append(ids, saved.ID)
	}
	if want := []string{"failing", "found again", "skipped"}; !slices.Equal(ids, want) {
		t.Errorf("the history holds %q, want %q", ids, want)
	}
	if err := os.WriteFile(h.file, []byte(`{"version": 3, "findings": [{"id": "a"}, 7]}`), 0o600); err != nil {
		t.Fatal(err)
	}
	if saved := mustOpenHistory(t, dir, "lab").Saved; saved != nil {
		t.Errorf("a corrupt history holds %v", saved)
	}
}

func TestASavedFindingThatStillFailsIsListedIfNoFindingShowsIt(t *testing.T) {
	r := New(Run{}, &bugfinder.Result{Retried: []bugfinder.Retried{
		{Saved: bugfinder.Saved{ID: "a", Title: "A"}, StillFailing: true},
		{Saved: bugfinder.Saved{ID: "a-2", Title: "A duplicate"}, StillFailing: true, IsObsolete: true},
	}})
	if text := r.Text(Site{}, false); !slices.Equal(r.StillFailing, []string{"A"}) || !strings.Contains(text, Headings.StillFailing) {
		t.Errorf("got %q:\n%s", r.StillFailing, text)
	}
}

func TestAnInconclusiveRetryIsNeverCalledFixed(t *testing.T) {
	h := mustOpenHistory(t, t.TempDir(), "lab")
	h.Saved = []bugfinder.Saved{{ID: "a", Title: "A"}, {ID: "b", Title: "B"}}
	result := &bugfinder.Result{Retried: []bugfinder.Retried{{Saved: h.Saved[0], Doubt: "x"}, {Saved: h.Saved[1], Doubt: "y", IsObsolete: true}}}
	if r := New(Run{}, result); len(r.Fixed) > 0 || !strings.Contains(r.Text(Site{}, true), "A (x)\n  B (y)") {
		t.Errorf("the report is wrong:\n%s", r.Text(Site{}, true))
	}
	if err := h.Update(result); err != nil || len(h.Saved) != 1 || h.Saved[0].ID != "a" {
		t.Errorf("the history holds %v: %v", h.Saved, err)
	}
	var out strings.Builder
	printer := NewProgressPrinter(&out, func() int { return 0 })
	for _, retried := range []bugfinder.Retried{{Saved: h.Saved[0]}, {Saved: h.Saved[0], StillFailing: true}, result.Retried[0]} {
		printer.Update(bugfinder.Progress{Phase: bugfinder.Retrying, Retried: &retried})
	}
	if want := "  Fixed: A\n  Still fails: A\n  Inconclusive, because x: A\n"; out.String() != want {
		t.Errorf("the progress is %q, want %q", out.String(), want)
	}
}

func TestProgressRedrawsOnlyOnATerminal(t *testing.T) {
	for isTerminal, columns := range map[bool]int{false: 0, true: 80} {
		var out strings.Builder
		printer := NewProgressPrinter(&out, func() int { return columns })
		printer.Start()
		printer.Update(bugfinder.Progress{Phase: bugfinder.Random, Fraction: 0.5})
		printer.Update(bugfinder.Progress{Phase: bugfinder.Shrinking, Fraction: 1})
		printer.Update(bugfinder.Progress{Phase: bugfinder.Random, Fraction: 1})
		text := out.String()
		if strings.Count(text, "\n") != 2 || strings.Contains(text, "\r") != isTerminal || strings.Contains(text, "[==========          ]") != isTerminal {
			t.Errorf("with isTerminal=%v, the output is %q", isTerminal, text)
		}
	}
}

func TestProgressNeverWrapsAndMakesWayForOtherOutput(t *testing.T) {
	for columns := 2; columns <= 100; columns++ {
		var out strings.Builder
		printer := NewProgressPrinter(&out, func() int { return columns })
		printer.Start()
		out.Reset()
		printer.Update(bugfinder.Progress{Phase: bugfinder.Targeted, Fraction: 0.5, Detail: strings.Repeat("é", 100)})
		width := len([]rune(out.String()))
		if width == 0 || width >= columns {
			t.Errorf("with %d columns, the line is %q", columns, out.String())
		}
		out.Reset()
		printer.Write([]byte("failure\n"))
		if want := "\r" + strings.Repeat(" ", width) + "\rfailure\n"; out.String() != want {
			t.Errorf("with %d columns, other output is printed as %q, want %q", columns, out.String(), want)
		}
	}
}

// The test reads the constants from package bugfinder's source, so that it covers new ones.
func TestEveryKindAndCauseIsExplained(t *testing.T) {
	var nodes []ast.Node
	for _, name := range []string{"../result.go", "../../../../raft/monitor/monitor.go"} {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		nodes = slices.AppendSeq(nodes, ast.Preorder(file))
	}
	explained := 0
	for _, node := range nodes {
		spec, ok := node.(*ast.ValueSpec)
		if !ok {
			continue
		}
		kind, ok := spec.Type.(*ast.Ident)
		if !ok || kind.Name != "Kind" && kind.Name != "Cause" {
			continue
		}
		name, _ := strconv.Unquote(spec.Values[0].(*ast.BasicLit).Value)
		f, e := bugfinder.Finding{Kind: bugfinder.Kind(name)}, symptoms[bugfinder.Kind(name)]
		if kind.Name == "Cause" {
			f, e = bugfinder.Finding{Cause: bugfinder.Cause(name)}, causes[bugfinder.Cause(name)]
		}
		if _, rule, lesson := explainRule(&f); rule.Text == "" || e.lesson != "" && lesson == nil {
			t.Errorf("%s has no rule, or its lesson does not exist", name)
		}
		explained++
	}
	if explained != len(symptoms)+len(causes) {
		t.Errorf("package bugfinder has %d kinds and causes, but %d are explained", explained, len(symptoms)+len(causes))
	}
}

func TestRuleForAClearedVoteAppliesToFollowers(t *testing.T) {
	_, rule, _ := explainRule(&bugfinder.Finding{Kind: bugfinder.TwoLeaders, Cause: "keepsVoteOnStepDown"})
	if !strings.HasPrefix(rule.Text, "A node keeps its vote") {
		t.Errorf("got %q", rule.Text)
	}
}

func TestAFailedConformanceCheckNeverPasses(t *testing.T) {
	result := &bugfinder.Result{Passed: []string{"Elects a leader"}}
	if got := New(Run{}, result).Outcome; got != NoViolation {
		t.Errorf("without a problem, the outcome is %q", got)
	}
	if got := New(Run{Problems: []string{"applied[0].index is 2"}}, result).Outcome; got != Incomplete {
		t.Errorf("with a problem, the outcome is %q", got)
	}
}

func TestManyUncheckedRulesAreCountedInASummaryAndNamedElsewhere(t *testing.T) {
	result := &bugfinder.Result{NotChecked: []bugfinder.Omission{{What: "Snapshots", Reason: "no time"}}}
	for _, rule := range [][2]string{{"A", "no time"}, {"B", "no luck"}, {"C", "no time"}, {"D", "no time"}, {"E", "no luck"}} {
		result.NotChecked = append(result.NotChecked, bugfinder.Omission{Part: bugfinder.AllParts, What: rule[0], Reason: rule[1], IsRule: true})
	}
	r := New(Run{Required: []bugfinder.Part{findPart("elections")}}, result)
	if text := r.Text(Site{}, false); !strings.Contains(text, "Not checked\n  Snapshots (no time)\n  3 rules (no time)\n  B (no luck)\n  E (no luck)\n\n") {
		t.Errorf("the short report is\n%s", text)
	}
	if got, want := r.Required[0].Reason, "3 rules (no time); B (no luck); E (no luck)"; got != want {
		t.Errorf("the required part's reason is %q, want %q", got, want)
	}
	var junitXML strings.Builder
	if err := r.WriteJUnit(&junitXML, Site{}); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"A (no time)", "C (no time)", "D (no time)"} {
		if !strings.Contains(r.Text(Site{}, true), "\n  "+name+"\n") || !strings.Contains(junitXML.String(), `name="`+name+`"`) {
			t.Errorf("the verbose report or the JUnit report does not list %q", name)
		}
	}
}

// findPart returns the part with the given name, which must exist.
func findPart(name string) bugfinder.Part {
	return bugfinder.Parts[slices.IndexFunc(bugfinder.Parts, func(p bugfinder.Part) bool { return p.String() == name })]
}
