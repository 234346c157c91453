package player

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/budget"
)

// newTestScript returns a script for a lesson that includes a no-op step and an expectation.
func newTestScript(t *testing.T) *Script {
	t.Helper()
	scenario, err := lang.Parse("lesson.yaml", []byte(`
title: A lesson
sections:
  - title: The election
    steps:
      - drain
      - campaign: N-1
      - drain
      - expect: {leaders: N-1}
  - title: The crash
    steps:
      - crash: N-1
`))
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(scenario)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// The start of a titled section counts as step 0.
func TestProgressCountsSectionsAndSteps(t *testing.T) {
	s := newTestScript(t)
	type position struct {
		section, step     int
		sectionEnds, done bool
	}
	for _, want := range []position{{1, 0, false, false}, {1, 1, false, false}, {1, 2, false, false}, {1, 3, false, false}, {1, 4, true, false},
		{2, 0, false, false}, {2, 1, true, true}} {
		if err := s.PlayStep(); err != nil {
			t.Fatal(err)
		}
		if got := (position{s.Progress.Section, s.Progress.Step, s.AtSectionEnd(), s.Progress.Done}); got != want {
			t.Errorf("position after a step = %+v, want %+v", got, want)
		}
	}
	if r := s.Progress.Results; len(r) != 1 || !r[0].Passed || r[0].Section != 1 || r[0].Step != 4 {
		t.Errorf("unexpected results: %+v", r)
	}
}

// Follow matches every prefix of the script's own run, and evaluates the expectations after the
// last action.
func TestFollowMatchesEveryPrefix(t *testing.T) {
	full := newTestScript(t)
	for !full.Progress.Done {
		if err := full.PlayStep(); err != nil {
			t.Fatal(err)
		}
	}
	actions := full.Run().Actions()
	for n, want := range []struct{ section, step int }{{0, 0}, {1, 1}, {1, 2}, {1, 4}, {2, 0}, {2, 1}} {
		s := newTestScript(t)
		if !s.FollowActions(actions[:n]) {
			t.Errorf("Follow did not match the script's own first %d actions", n)
		}
		if s.Progress.Section != want.section || s.Progress.Step != want.step || len(s.Run().Actions()) != n {
			t.Errorf("after %d actions: got section %d, step %d with %d actions, want section %d, step %d",
				n, s.Progress.Section, s.Progress.Step, len(s.Run().Actions()), want.section, want.step)
		}
	}
}

func TestFollowStopsAtAQuestion(t *testing.T) {
	scenario, err := lang.Parse("lesson.yaml",
		[]byte("title: T\nsteps:\n  - campaign: N-1\n  - question: {prompt: Who?, node: N-1, explanation: So., incorrect: No.}\n  - expect: {leaders: none}\n"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(scenario)
	if err != nil {
		t.Fatal(err)
	}
	if !s.FollowActions([]sim.Action{{Do: sim.Campaign, Node: 1}}) || s.Progress.Step != 2 || !s.AtQuestion() || len(s.Progress.Questions) != 1 {
		t.Errorf("unexpected progress: %+v", s.Progress)
	}
}

// Follow rejects a run that deviates from the script or continues past its end.
func TestFollowRejectsOtherRuns(t *testing.T) {
	full := newTestScript(t)
	for !full.Progress.Done {
		if err := full.PlayStep(); err != nil {
			t.Fatal(err)
		}
	}
	actions := full.Run().Actions()
	other := append(append([]sim.Action{}, actions[:2]...), sim.Action{Do: sim.Crash, Node: 3})
	if newTestScript(t).FollowActions(other) {
		t.Error("Follow matched a run with a different action")
	}
	if newTestScript(t).FollowActions(append(append([]sim.Action{}, actions...), sim.Action{Do: sim.Restart, Node: 1})) {
		t.Error("Follow matched a run that continues after the script")
	}
}

// retitledRun returns the complete run of scenario as it would have been recorded when the sections
// had other titles.
func retitledRun(t *testing.T, scenario *lang.Scenario) *sim.Run {
	t.Helper()
	former := *scenario
	former.Sections = nil
	for _, section := range scenario.Sections {
		section.Title = "Formerly: " + section.Title
		former.Sections = append(former.Sections, section)
	}
	player, err := former.Play()
	if err != nil {
		t.Fatal(err)
	}
	return player.Run()
}

// A link names its built-in scenario, whose sections may have been retitled since the link was made.
func TestFollowAcceptsFormerSectionTitles(t *testing.T) {
	s := newTestScript(t)
	recorded := retitledRun(t, s.scenario).Actions()[:2]
	if !s.FollowActions(recorded) {
		t.Fatal("Follow did not match a run with a former section title")
	}
	if got := s.Run().Actions(); !reflect.DeepEqual(got, recorded) {
		t.Errorf("actions = %+v, want the recorded actions %+v", got, recorded)
	}
	for !s.Progress.Done {
		if err := s.PlayStep(); err != nil {
			t.Fatal(err)
		}
	}
	if got := s.Run().Actions()[3].Title; got != "The crash" {
		t.Errorf("title of the section after the recorded actions = %q, want the current title", got)
	}
}

// A changed title would be reported as the first difference between the two runs.
func TestRerunPreservesFormerSectionTitles(t *testing.T) {
	scenario := newTestScript(t).scenario
	original := retitledRun(t, scenario)
	result, err := Rerun(original, scenario, original.Config(), budget.DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	if got, want := result.Run.Actions(), original.Actions(); !reflect.DeepEqual(got, want) {
		t.Errorf("actions = %+v, want %+v", got, want)
	}
}

// The steps inside a repeat step are played one at a time, and a recorded run is matched against
// them in the same way.
func TestRepeatedStepsArePlayedOneAtATime(t *testing.T) {
	scenario, err := lang.Parse("lesson.yaml", []byte(`
title: T
steps:
  - repeat: {count: 5, until: {term: 2}, steps: [timeout: follower, drain, expect: {leaders: one}]}
  - crash: leader
`))
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(scenario)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for !s.Progress.Done {
		if next := s.Progress.Repeated; next != nil {
			got = append(got, fmt.Sprintf("%d %.7s, %s", s.Progress.Step, next.Text, next.Repetition))
		} else {
			got = append(got, fmt.Sprint(s.Progress.Step))
		}
		if err := s.PlayStep(); err != nil {
			t.Fatal(err)
		}
	}
	want := []string{"0 timeout, repetition 1 of 5", "0 drain, repetition 1 of 5", "0 expect:, repetition 1 of 5",
		"0 timeout, repetition 2 of 5", "0 drain, repetition 2 of 5", "0 expect:, repetition 2 of 5", "1"}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if results := s.Progress.Results; len(results) != 1 || results[0].Section != 1 || results[0].Step != 1 {
		t.Errorf("the result should belong to the repeat step, got %+v", results)
	}
	follower, err := New(scenario)
	if err != nil {
		t.Fatal(err)
	}
	if !follower.FollowActions(s.Run().Actions()) || !reflect.DeepEqual(follower.Progress, s.Progress) {
		t.Errorf("following the run gives %+v, want %+v", follower.Progress, s.Progress)
	}
}

// Neither the scenario nor the progress that a student receives contains a question's outcomes.
func TestOutcomesAreNotSentToClients(t *testing.T) {
	scenario, err := lang.Parse("lesson.yaml", []byte(`
title: T
steps:
  - question:
      prompt: P
      choices:
        - {correct: A, explanation: E, outcome: {term: at most 987}}
        - {incorrect: B, explanation: E, outcome: {term: 987}}
  - timeout: N-1
`))
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(scenario)
	for err == nil && !s.Progress.Done {
		err = s.PlayStep()
	}
	if err != nil {
		t.Fatal(err)
	}
	if sent, err := json.Marshal([]any{api.NewScenario(scenario), s.Progress, s.Failures()}); err != nil || strings.Contains(string(sent), "987") {
		t.Errorf("got %s, %v", sent, err)
	}
}
