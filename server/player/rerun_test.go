package player

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
	"raftplay/server/budget"
	"raftplay/tests/testenv"
)

// readScenario parses a scenario file.
func readScenario(t *testing.T, file string) *lang.Scenario {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	s, err := lang.Parse(filepath.Base(file), text)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// globScenarios returns the files in the scenario library that match pattern.
func globScenarios(t *testing.T, pattern string) []string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join("../../scenarios", pattern))
	if err != nil || len(found) == 0 {
		t.Fatalf("no scenario files found (error: %v)", err)
	}
	return found
}

// playScenario plays s as far as possible, and returns the run and the error that stopped it, if
// any.
func playScenario(t *testing.T, s *lang.Scenario) (*sim.Run, error) {
	t.Helper()
	p, err := s.Play()
	if p == nil {
		t.Fatal(err)
	}
	return p.Run(), err
}

func mustRerun(t *testing.T, original *sim.Run, scenario *lang.Scenario, config sim.Config) RerunResult {
	t.Helper()
	result, err := Rerun(original, scenario, config, budget.Limits{Events: lang.MaxEvents})
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// toggleRule returns c with the named rule inverted.
func toggleRule(t *testing.T, c sim.Config, rule string) sim.Config {
	t.Helper()
	r, err := raft.RuleByName(rule)
	if err != nil {
		t.Fatal(err)
	}
	r.Set(&c.Rules, !r.IsEnabled(c.Rules))
	return c
}

// Rerunning a bug scenario's raw actions with the rule restored gives the same run as playing the
// file with that rule, even though the message IDs differ.
func TestRerunOfBugScenarioMatchesFile(t *testing.T) {
	for _, file := range globScenarios(t, "bugs/*.yaml") {
		s := readScenario(t, file)
		rule := strings.TrimSuffix(s.File, ".yaml")
		original, err := playScenario(t, s)
		if err != nil {
			t.Fatal(err)
		}
		s.Config = toggleRule(t, s.Config, rule)
		want, err := playScenario(t, s)
		if err != nil {
			t.Fatal(err)
		}
		result := mustRerun(t, original, lang.Untitled(original.Config()), s.Config)
		if rule == "confirmsReads" { // The file does not deliver the messages that confirm the first read, but the rerun does.
			if got := countResults(result.Run); got != countResults(original)-1 {
				t.Errorf("%s: %d requests complete, want all but the stale read", rule, got)
			}
			continue
		}
		if at := trace.FirstDifferenceIgnoringTitles(result.Run.Journal(), want.Journal()); at != 0 || result.StopReason != "" {
			t.Errorf("%s: the rerun differs from the scenario at event %d (stop reason: %s)", rule, at, result.StopReason)
		}
		if trace.FirstDifferenceIgnoringTitles(result.Run.Journal(), original.Journal()) == 0 {
			t.Errorf("%s: restoring the rule has no effect", rule)
		}
	}
}

func TestRerunAttributesTitlesToTheOriginalFromTheFirstDifference(t *testing.T) {
	original, err := sim.NewRun(toggleRule(t, sim.DefaultConfig(), "votesOncePerTerm"))
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range []sim.Action{
		{Do: sim.BeginSection, Title: "Two candidates"}, {Do: sim.Timeout, Node: 1}, {Do: sim.Timeout, Node: 3},
		{Do: sim.BeginSection, Title: "Both win"}, {Do: sim.RunPolicy, Policy: sim.Drain},
		{Do: sim.BeginSection, Title: strings.Repeat("é", sim.MaxTitle/2)},
	} {
		if err := original.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	want := []string{"Two candidates", "In the original run: Both win", "In the original run: " + strings.Repeat("é", 88) + "…"}
	run := original
	for range 2 { // A rerun of a rerun does not repeat the prefix.
		run = mustRerun(t, run, lang.Untitled(run.Config()), toggleRule(t, run.Config(), "votesOncePerTerm")).Run
		var titles []string
		for e := range run.Journal().Events(0) {
			if e.Kind == trace.Section {
				titles = append(titles, e.Text)
			}
		}
		if !slices.Equal(titles, want) {
			t.Errorf("titles = %q, want %q", titles, want)
		}
	}
}

// Rerunning a lesson with any one rule toggled gives the same run as playing the file with that
// rule, and both stop at the same impossible step.
func TestRerunOfLessonMatchesFileForEveryRule(t *testing.T) {
	testenv.SkipIfShort(t)
	stopped := 0
	for _, file := range slices.Concat(globScenarios(t, "lessons/*.yaml"), globScenarios(t, "examples/*.yaml"), globScenarios(t, "reference/*.yaml")) {
		s := readScenario(t, file)
		original, err := playScenario(t, s)
		if err != nil {
			t.Fatal(err)
		}
		for _, rule := range raft.RuleList {
			other := *s
			rule.Set(&other.Config.Rules, !rule.IsEnabled(s.Config.Rules))
			want, err := playScenario(t, &other)
			result := mustRerun(t, original, s, other.Config)
			if s.Name == "opening" && rule.Name == "preVote" { // Another node wins, so the file sends a command to a follower.
				if got := countResults(result.Run); got != countResults(original) {
					t.Errorf("%s with pre-vote: only %d commands complete", s.Name, got)
				}
				continue
			}
			if at := trace.FirstDifferenceIgnoringTitles(result.Run.Journal(), want.Journal()); at != 0 || (err == nil) != (result.StopReason == "") {
				t.Errorf("%s with %s toggled: first difference at event %d, stop reason %q, want %v", s.Name, rule.Name, at, result.StopReason, err)
			}
			if err != nil {
				stopped++
			}
		}
	}
	if stopped == 0 {
		t.Error("no rerun stopped early, so the test is ineffective")
	}
}

// A run that left its scenario is rerun from the scenario's steps up to that point, and from
// translated actions afterward.
func TestRerunContinuesAfterRunLeavesScenario(t *testing.T) {
	s := readScenario(t, "../../scenarios/examples/pre-vote.yaml")
	full, err := playScenario(t, s)
	if err != nil {
		t.Fatal(err)
	}
	original, err := full.Fork(20) // This is after the first section's steps, which select messages by position.
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range []sim.Action{{Do: sim.RunPolicy, Policy: sim.Drain}, {Do: sim.Timeout, Node: 2}} {
		if err := original.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	result := mustRerun(t, original, s, toggleRule(t, s.Config, "preVote"))
	if last := result.Run.LastAction(); result.StopReason != "" || last.Do != sim.Timeout || last.Node != 2 {
		t.Errorf("unexpected last action %+v (stop reason: %s)", last, result.StopReason)
	}
	withoutScenario := mustRerun(t, original, lang.Untitled(s.Config), toggleRule(t, s.Config, "preVote"))
	if result.Skipped != 0 || withoutScenario.Skipped == 0 {
		t.Errorf("skipped %d actions with the scenario and %d without it, want only the latter to miss the PreVotes", result.Skipped, withoutScenario.Skipped)
	}
}

// An action is translated to a pending message of the same term if there is one, regardless of the
// other pending messages.
func TestTranslationPrefersMessageOfSameTerm(t *testing.T) {
	timeout := sim.Action{Do: sim.Timeout, Node: 1}
	stateAfter := func(actions ...sim.Action) *trace.State {
		t.Helper()
		run, err := sim.NewRun(sim.DefaultConfig())
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range actions {
			if err := run.Apply(a); err != nil {
				t.Fatal(err)
			}
		}
		return run.Journal().Last()
	}
	all := stateAfter(timeout, timeout)                                         // N-2 has m1 from term 1 and m3 from term 2.
	fewer := stateAfter(timeout, sim.Action{Do: sim.Drop, Message: 1}, timeout) // N-2 has only m3.
	for _, c := range []struct {
		original, target *trace.State
		id, want         trace.MessageID
	}{
		{all, fewer, 3, 3},
		{fewer, all, 3, 3},
		{all, fewer, 1, 3}, // No message of the same term is pending, so another term matches.
	} {
		a, err := lang.TranslateAction(sim.Action{Do: sim.Deliver, Message: c.id}, c.original, c.target, 0, new(nodeMapping).mapNode)
		if err != nil || a.Message != c.want {
			t.Errorf("m%d was translated to m%d, want m%d (error: %v)", c.id, a.Message, c.want, err)
		}
	}
}

func TestRerunStopsAtEventLimit(t *testing.T) {
	s, err := lang.Parse("timers.yaml", []byte("title: Timers\nnodes: 5\ntimers: {mode: running}\nsteps: [{wait: 1000}]\n"))
	if err != nil {
		t.Fatal(err)
	}
	original, err := playScenario(t, s)
	if err != nil {
		t.Fatal(err)
	}
	for _, scenario := range []*lang.Scenario{s, lang.Untitled(s.Config)} {
		result, err := Rerun(original, scenario, toggleRule(t, s.Config, "preVote"), budget.Limits{Events: 40})
		if err != nil || !strings.Contains(result.StopReason, "too long") || result.Run.Journal().Len() > 60 {
			t.Errorf("got %d events, stop reason %q and error %v", result.Run.Journal().Len(), result.StopReason, err)
		}
	}
}

// recordPlayback returns a run as the page records it, in actions that count moves, with a partition and a heal.
func recordPlayback(t *testing.T, config sim.Config) *sim.Run {
	t.Helper()
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	play := slices.Repeat([]sim.Action{{Do: sim.RunPolicy, Policy: sim.Timed, Count: 7}}, 12)
	pause := sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 1, Until: &sim.StopCondition{When: sim.Elapsed, Ms: 1}}
	isolate, heal := sim.Action{Do: sim.Isolate, Node: 1}, sim.Action{Do: sim.Heal}
	start := []sim.Action{{Do: sim.SetTimers, Running: true}}
	for _, a := range slices.Concat(start, play, []sim.Action{pause, isolate}, play, []sim.Action{heal}, play) {
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	return run
}

// actionTimes returns the times at which a run's links change, followed by the time at which the run ends.
func actionTimes(run *sim.Run) (times []int64) {
	journal := run.Journal()
	for seq := 1; seq <= journal.Len(); seq++ {
		if journal.StateAt(seq).Links != journal.StateAt(seq-1).Links {
			times = append(times, journal.StateAt(seq).Time)
		}
	}
	return append(times, journal.Last().Time)
}

func TestRerunKeepsTheTimesOfActionsDuringPlayback(t *testing.T) {
	for _, rule := range []string{"preVote", "checkQuorum", "readIndex"} {
		for _, wasOn := range []bool{false, true} {
			before, err1 := sim.DefaultConfig().WithRules(map[string]bool{rule: wasOn})
			after, err2 := sim.DefaultConfig().WithRules(map[string]bool{rule: !wasOn})
			if err1 != nil || err2 != nil {
				t.Fatal(err1, err2)
			}
			original := recordPlayback(t, before)
			result, err := Rerun(original, &lang.Scenario{}, after, budget.Limits{Events: lang.MaxEvents})
			if err != nil || result.StopReason != "" {
				t.Fatal(err, result.StopReason)
			}
			if got, want := actionTimes(result.Run), actionTimes(original); !slices.Equal(got, want) {
				t.Errorf("with %s=%t, the actions happen at %v ms, want %v", rule, !wasOn, got, want)
			}
			changesNothing := rule == "readIndex"
			if seq := trace.FirstDifference(original.Journal(), result.Run.Journal(), func() {}); changesNothing && seq > 0 {
				t.Errorf("with %s=%t, event %d differs, although no client reads", rule, !wasOn, seq)
			}
		}
	}
}
