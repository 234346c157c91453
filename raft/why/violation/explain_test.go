package violation_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/violation"
	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

func play(t *testing.T, s *lang.Scenario, err error) *sim.Run {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	player, err := s.Play()
	if err != nil {
		t.Fatal(err)
	}
	return player.Run()
}

// explainRun explains the violations of a run and checks each explanation against the journal.
func explainRun(t *testing.T, run violation.Run) []violation.Explanation {
	t.Helper()
	j := run.Journal
	violations := invariant.CheckJournal(j).Violations()
	explanations := violation.Explain(run, violations, nil)
	for i, e := range explanations {
		if problems := verify(j, violations[i], e); len(problems) > 0 {
			t.Errorf("%s\n%s", strings.Join(problems, "\n"), format(e))
		}
	}
	return explanations
}

func format(e violation.Explanation) string {
	text := fmt.Sprintf("%s at %d\n", e.Invariant, e.Event)
	for _, s := range e.Evidence {
		text += fmt.Sprintf("evidence %d: %s\n", s.Event, s.Text)
	}
	text += fmt.Sprintf("cause %s at %d: %s\n", e.Cause.Kind, e.Cause.Event, e.Cause.Text)
	for _, s := range e.KeyEvents {
		text += fmt.Sprintf("event %d: %s\n", s.Event, s.Text)
	}
	return text
}

// causeName returns the name of the rule that is the root cause, or else the kind of the cause.
func causeName(e violation.Explanation) string {
	if e.Cause.Rule != nil {
		return e.Cause.Rule.Name
	}
	return string(e.Cause.Kind)
}

// madeDifference reports whether the rule of a cause changed the outcome of the cause's event. The
// simulator determines that independently, by repeating each step with the rule corrected.
func madeDifference(j *trace.Journal, c violation.Cause) bool {
	rule, _ := raft.RuleByName(c.Rule.Name)
	return rule.CorrectAction == "" ||
		slices.ContainsFunc(slices.Collect(j.Event(c.Event).Notes.All()), func(n raft.Note) bool { return n.Code == rule.DeviationNote() })
}

// forEachBug runs a subtest for each bug scenario that violates an invariant.
func forEachBug(t *testing.T, test func(t *testing.T, rule raft.Rule, s *lang.Scenario, run *sim.Run)) {
	count := 0
	for _, rule := range raft.RuleList {
		if rule.CorrectAction == "" {
			continue
		}
		s, err := lang.Load(rule.Name)
		if run := play(t, s, err); len(invariant.CheckJournal(run.Journal()).Violations()) > 0 {
			count++
			t.Run(rule.Name, func(t *testing.T) { test(t, rule, s, run) })
		}
	}
	if count < 40 {
		t.Errorf("only %d bug scenarios violate an invariant", count)
	}
}

func TestBugScenarioIsTracedToItsRule(t *testing.T) {
	forEachBug(t, func(t *testing.T, rule raft.Rule, _ *lang.Scenario, run *sim.Run) {
		for _, e := range explainRun(t, violation.RunOf(run)) {
			t.Log(format(e))
			if causeName(e) != rule.Name || e.Cause.Rule.Enable == rule.IsEnabled(run.Config().Rules) {
				t.Fatalf("the cause is %s, %+v", causeName(e), e.Cause.Rule)
			}
			if !madeDifference(run.Journal(), e.Cause) {
				t.Errorf("the rule made no difference in event %d", e.Cause.Event)
			}
			if isIndirect(e.Cause) {
				t.Error("the cause lacks the rule's reason, because no effect in decision_*.go breaks the rule")
			}
		}
	})
}

// Without the crash, the node would keep a configuration in which it cannot win.
func TestCrashThatRevertsAConfigurationSaysSo(t *testing.T) {
	s, err := lang.Load("appliesConfigOnAppend")
	const want = "N-2 switches to the configuration {N-1 N-2 N-3} when it crashes, although its log has entry 3"
	if got := explainRun(t, violation.RunOf(play(t, s, err)))[0].Cause.Text; !strings.HasPrefix(got, want) {
		t.Errorf("got %q, want the prefix %q", got, want)
	}
}

func TestKeptEntryIsNotDescribedAsStored(t *testing.T) {
	s, err := lang.Load("truncatesTail")
	events := explainRun(t, violation.RunOf(play(t, s, err)))[0].KeyEvents
	const want = "stores entry 2 from term 2 (no-op) but keeps entry 3 from term 1 (set x 2)."
	if got := events[len(events)-1].Text; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want the suffix %q", got, want)
	}
}

// A second unsafe rule is harmless if adding it leaves the same violation at the same event, and
// if it causes no violation on its own.
func TestHarmlessSecondRuleIsNotBlamed(t *testing.T) {
	forEachBug(t, func(t *testing.T, rule raft.Rule, s *lang.Scenario, run *sim.Run) {
		testenv.SkipIfShort(t)
		want := invariant.CheckJournal(run.Journal()).Violations()[0]
		replay := func(toggled ...raft.Rule) (*sim.Run, []invariant.Violation) {
			changed := *s
			for _, r := range toggled {
				changed.Config.SetRule(r, !r.IsEnabled(s.Config.Rules))
			}
			player, _ := changed.Play() // A step may be impossible under the changed rules.
			return player.Run(), invariant.CheckJournal(player.Run().Journal()).Violations()
		}
		for _, other := range raft.RuleList {
			if other.Kind != raft.Safety || other.DeviatesIn(s.Config.Rules) {
				continue
			}
			both, violations := replay(other)
			if len(violations) == 0 || violations[0].Text != want.Text || violations[0].Event != want.Event {
				continue
			}
			if _, alone := replay(rule, other); len(alone) > 0 {
				continue
			}
			if e := explainRun(t, violation.RunOf(both))[0]; causeName(e) != rule.Name {
				t.Errorf("with %s off too:\n%s", other.Name, format(e))
			}
		}
	})
}

// foreign stands for an implementation that has no rules.
type foreign struct{ engine.Raftplay }

func (foreign) Capabilities() engine.Capabilities { return engine.Capabilities{} }

func TestAnotherImplementationHasEvidenceButNoCause(t *testing.T) {
	forEachBug(t, func(t *testing.T, _ raft.Rule, _ *lang.Scenario, run *sim.Run) {
		want := explainRun(t, violation.RunOf(run))
		for i, e := range explainRun(t, violation.Run{Config: sim.Config{Implementation: foreign{}}, Journal: run.Journal()}) {
			if e.Cause.Kind != violation.Unknown || e.Cause.Event != 0 || !slices.Equal(e.Evidence, want[i].Evidence) {
				t.Errorf("got:\n%s\nwant the evidence of:\n%s", format(e), format(want[i]))
			}
		}
	})
}

// No rule makes a node store a wrong configuration, so the test falsifies a correct journal. Every replay
// then lacks the violation, which must not incriminate the disabled rule.
func TestCauseIsUnknownIfNoReplayReproducesTheViolation(t *testing.T) {
	s, err := lang.Parse("test", []byte(`title: Test
rules: {persistsVote: false}
steps: [timeout: N-1, drain, request: {node: N-1, command: leave N-3}, drain, compact: N-1]`))
	run := play(t, s, err)
	falsified := trace.NewJournal(run.Journal().Nodes())
	for e := range run.Journal().Events(0) {
		e.Changes = slices.Clone(e.Changes)
		for i := range e.Changes {
			if e.Changes[i].Field == trace.SnapshotVoters {
				e.Changes[i].Value = uint64(raft.SetOf(1))
			}
		}
		falsified.Append(e)
	}
	e := explainRun(t, violation.Run{Config: run.Config(), Actions: run.Actions(), Journal: falsified})[0]
	t.Log(format(e))
	if e.Invariant != "Configuration Agreement" || e.Cause.Kind != violation.Unknown || e.Cause.Event != 0 {
		t.Error("the explanation names a cause")
	}
}

func playFile(t *testing.T, name string) *sim.Run {
	t.Helper()
	text, err := os.ReadFile(name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	s, err := lang.Parse(name, text)
	return play(t, s, err)
}

func TestEveryNecessaryRuleIsNamed(t *testing.T) {
	explanations := explainRun(t, violation.RunOf(playFile(t, "testdata/two-rules")))
	for i, want := range [][]string{{"persistsTerm"}, {"persistsTerm", "persistsVote"}} {
		if got := blamedRules(explanations[i]); !slices.Equal(slices.Sorted(maps.Keys(got)), want) {
			t.Errorf("want the rules %v:\n%s", want, format(explanations[i]))
		}
	}
}

// blamedRules returns the settings that e recommends.
func blamedRules(e violation.Explanation) map[string]bool {
	rules := map[string]bool{}
	for _, c := range e.Cause.Changes {
		if c.Rule != nil {
			rules[c.Rule.Name] = c.Rule.Enable
		}
	}
	return rules
}

func TestCommitUnderAnErasedConfigurationIsNotAWarning(t *testing.T) {
	if warnings := invariant.CheckJournal(playFile(t, "testdata/erased-configuration").Journal()).Warnings(); len(warnings) > 0 {
		t.Error(warnings)
	}
}

func TestCausesOutsideTheSafetyRules(t *testing.T) {
	for _, c := range []struct {
		file, cause string
		kind        trace.Kind // kind and node identify the event of the cause.
		node        raft.NodeID
		text        string
	}{
		{"../../../scenarios/testdata/regressions/lease-without-stickiness", "leaderStickiness", trace.Handle, 2, "votes for N-3 in term 2"},
		{"../../../scenarios/testdata/regressions/lease-broken-by-manual-timeout", "early-timeout", trace.Timeout, 2, "leave out the timeout of N-2 at event 39"},
		{"testdata/forced-election", "early-timeout", trace.Timeout, 2, "leave out the timeout of N-2 at event 31"},
		{"testdata/clock-drift", "clock-drift", trace.Handle, 1, "run the clock of N-1 at the normal speed"},
		{"testdata/paused-clock", "paused-clock", trace.Resume, 1, "N-1 resumes and extends its lease until 322 ms"},
		{"testdata/wipe", "wipe", trace.Wipe, 2, "and loses entries 1 to 2"},
		{"testdata/edit", "edit", trace.Edit, 3, "N-3 is edited manually, forgets its vote for N-1 in term 1"},
		{"testdata/edited-commit", "edit", trace.Edit, 1, "considers entry 2 from term 2 (no-op) committed"},
		{"testdata/edited-commit-unsafe-vote", "voteComparesLogs", trace.Handle, 2, "votes for N-3 in term 3"},
		{"testdata/forced-configuration", "forced-configuration", trace.Edit, 3, "leave out the forced configuration at event 32"},
		{"testdata/harmless-interventions", "voteComparesLogs", trace.Handle, 2, "votes for N-3 in term 2"},
		{"testdata/repeated-request", "exactlyOnce", trace.Handle, 1, "applies entry 3 from term 1 (add x 1), although entry 2 holds the same request"},
		{"testdata/overridden-rule", "votesOncePerTerm", trace.Handle, 3, "An override turns the rule votesOncePerTerm (§5.2) off for N-3"},
		{"testdata/short-pauses", "paused-clock", trace.Resume, 1, "N-1 resumes and extends its lease until 223 ms"},
		{"testdata/edited-figure-8", "commitsOwnTermOnly", trace.Handle, 1, "commits entry 2 from term 2"},
		{"testdata/edited-term-before-flush", "edit", trace.Edit, 1, "N-1 is edited manually"},
		{"testdata/vote-before-commit", "voteComparesLogs", trace.Handle, 2, "votes for N-5 in term 2"},
		{"testdata/truthful-refusal", "exactlyOnce", trace.Handle, 1, "applies entry 3 from term 1 (add x 1), although entry 2 holds the same request"},
		{"testdata/truncated-leader", "edit", trace.Edit, 1, "N-1 is edited manually and loses entries 1 to 2"},
		{"testdata/overlapping-promotion", "oneChangeAtATime", trace.Handle, 1, "would have waited until the previous change was committed"},
		{"testdata/repaired-wipe", "wipe", trace.Wipe, 2, "leave out the wipe of N-2 at event 58"},
		{"testdata/delayed-acknowledgment", "keepsMatchingEntries", trace.Handle, 2, "deletes entry 2 from term 1"},
		{"testdata/deleted-and-stored-again", "keepsMatchingEntries", trace.Handle, 2, "deletes entries 1 to 2 before it stores"},
		{"testdata/vote-awaits-flush", "votesOncePerTerm", trace.Handle, 3, "N-3 votes for N-2 in term 1, although it already voted for N-1 in that term. A node"},
		{"testdata/mutual-votes", "votesOncePerTerm", trace.Handle, 1, "already voted for N-1 in that term. A node that votes twice in a term can give " +
			"two candidates a majority each. The rule votesOncePerTerm (§5.2) is off."},
		{"testdata/shifted-messages", "votesOncePerTerm", trace.Handle, 5, "votes for N-3 in term 2"},
	} {
		t.Run(filepath.Base(c.file), func(t *testing.T) {
			run := playFile(t, c.file)
			explanations := explainRun(t, violation.RunOf(run))
			if len(explanations) == 0 {
				t.Fatal("the run has no violation")
			}
			e := explanations[0]
			t.Log(format(e))
			if causeName(e) != c.cause || !strings.Contains(e.Cause.Text, c.text) || isIndirect(e.Cause) {
				t.Fatalf("want the direct cause %s with the text %q", c.cause, c.text)
			}
			if at := run.Journal().Event(e.Cause.Event); at.Kind != c.kind || at.Node != c.node {
				t.Errorf("the cause is a %s event at %s, want a %s event at %s", at.Kind, at.Node, c.kind, c.node)
			}
		})
	}
}

// In these runs, which random tests found, the usual sentence would be false.
func TestRareRunsAreExplainedTruthfully(t *testing.T) {
	for file, want := range map[string]string{
		"rejected-vote":            "N-1 replies to RequestVote from N-2 for term 1. The violation in this run depends on",
		"stale-vote":               "N-1 votes for N-2 in term 2. The violation in this run depends on",
		"same-index-and-term":      "N-1 commits entry 2 from term 1 (get x), although that entry is only on N-1,",
		"same-entry-other-history": "N-2 commits entry 2 from term 2 (no-op), although no majority has acknowledged that entry.",
		"replaced-in-same-term":    "N-2, the leader of term 1, appends entry",
		"second-leader":            "Entry 3 from term 1 (add x 1) reaches a majority (N-3, N-4 and N-5)",
		"self-removal":             "Entry 2 from term 1 (configuration N-1 N-2 N-3 + N-1 N-2) counts as committed.",
		"snapshot-acknowledgment":  "N-3 has replicated the log through index 3, although the acknowledgment reaches only index 2.",
	} {
		t.Run(file, func(t *testing.T) {
			var got strings.Builder
			for _, e := range explainRun(t, violation.RunOf(playFile(t, "testdata/"+file))) {
				got.WriteString(format(e))
			}
			if !strings.Contains(got.String(), want) {
				t.Errorf("want %q in:\n%s", want, &got)
			}
		})
	}
}

func TestLogExcerptOmitsTheEntryThatTheWinnerAppends(t *testing.T) {
	s, err := lang.Parse("test", []byte(`title: Test
rules: {voteComparesLogs: false}
steps: [isolate: N-3, timeout: N-1, drain, heal, timeout: N-3, timeout: N-3, drain]`))
	run := play(t, s, err)
	e := explainRun(t, violation.RunOf(run))[0]
	if !strings.Contains(format(e), "Its log is empty") || len(e.Logs) != 2 || len(e.Logs[1].Entries) != 0 {
		t.Errorf("the logs %+v disagree with the evidence:\n%s", e.Logs, format(e))
	}
}
