package scenarios_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/export"
	"raftplay/raft/invariant"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
)

func load(t *testing.T, name string) *lang.Scenario {
	t.Helper()
	s, err := lang.Load(name)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func play(t *testing.T, s *lang.Scenario) *lang.Player {
	t.Helper()
	p, err := s.Play()
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// Every library scenario plays to its end, meets its expectations and produces the trace table in
// its .table file.
func TestLibraryScenariosVerify(t *testing.T) {
	for _, name := range scenarios.List() {
		t.Run(name, func(t *testing.T) {
			var tables []string
			for _, s := range load(t, name).Runs() {
				p := play(t, s)
				for _, failure := range slices.Concat(p.Failures(), s.VerifyAttempts(nil), s.VerifyFix(nil)) {
					t.Error(failure)
				}
				tables = append(tables, export.FormatTables(trace.Tables(p.Run().Journal())))
			}
			want, err := scenarios.ExpectedTable(name)
			if err != nil {
				t.Fatal(err)
			}
			for _, line := range lang.CompareTables(string(want), strings.Join(tables, "\n")) {
				t.Error(line)
			}
		})
	}
}

// Every library scenario has a summary, a description and tags, and every section has a title, text and an
// expectation. Every challenge has hints and a wrong solution.
func TestLibraryScenariosAreDocumented(t *testing.T) {
	for _, name := range scenarios.List() {
		s := load(t, name)
		if s.Name != name || s.Description == "" || len(s.Tags) == 0 {
			t.Errorf("%s: name %q, description %q, tags %v", name, s.Name, s.Description, s.Tags)
		}
		if n := len(s.Summary); n > 40 || !strings.HasSuffix(s.Summary, ".") {
			t.Errorf("%s: the summary is %q, want a sentence of at most 40 bytes that fits on its card", name, s.Summary)
		}
		for _, part := range withoutSetup(s) {
			expects := slices.ContainsFunc(part.Steps, func(step lang.Step) bool {
				isCheckedBySolver := step.Question != nil && step.Question.Puzzle != nil
				return step.Expect != nil || isCheckedBySolver
			})
			if part.Title == "" || part.Text == "" || !expects {
				t.Errorf("%s, section %q: it needs a title, text and an expectation", name, part.Title)
			}
		}
		if c := s.Challenge; c != nil && (len(c.Hints) == 0 || len(c.WrongSolution) == 0) {
			t.Errorf("%s: the challenge needs hints and a wrong solution", name)
		}
	}
}

// withoutSetup returns the sections of s other than the untitled one that holds a lesson's top-level steps.
func withoutSetup(s *lang.Scenario) []lang.Section {
	if len(s.Sections) > 1 && s.Sections[0].Title == "" {
		return s.Sections[1:]
	}
	return s.Sections
}

// Without the rule commitsOwnTermOnly, the steps of Figure 8 lose a committed entry.
func TestFigure8NeedsTheCommitRule(t *testing.T) {
	s := load(t, "commit-rule")
	s.Config.Rules.CommitsOwnTermOnly = true
	if broken := play(t, s).Violations(); len(broken) > 0 {
		t.Fatalf("with the rule: %v", broken)
	}
	s.Config.Rules.CommitsOwnTermOnly = false
	broken := play(t, s).Violations()
	if len(broken) == 0 || broken[0].Invariant != invariant.LeaderCompleteness {
		t.Fatalf("without the rule, want a Leader Completeness violation, got %v", broken)
	}
}

// The two-leader reference scenario ends in the same state whether the held messages are discarded
// or delivered late.
func TestDiscardedAndDeliveredMessagesEndAlike(t *testing.T) {
	lost := play(t, load(t, "test_command_2_leaders_1")).Run().Journal().Last()
	late := play(t, load(t, "test_command_2_leaders_2")).Run().Journal().Last()
	for id := 1; id <= 3; id++ {
		a, b := lost.Nodes[id], late.Nodes[id]
		if a.Role != b.Role || a.CurrentTerm != b.CurrentTerm || a.CommitIndex != b.CommitIndex ||
			!slices.Equal(a.StateMachine, b.StateMachine) || a.Log.LastIndex() != b.Log.LastIndex() {
			t.Errorf("N-%d ends as\n%+v\nand as\n%+v", id, a.Visible, b.Visible)
		}
	}
}

func TestLoadErrorSuggestsOneScenario(t *testing.T) {
	_, err := lang.Load("frist-election")
	if err == nil || !regexp.MustCompile(`"frist-election" \(did you mean first-election\?\)$`).MatchString(err.Error()) {
		t.Errorf("the error should suggest the closest name, got: %v", err)
	}
}
