package script

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/server/budget"
)

// read returns the scenario of a file.
func read(t *testing.T, file string) *scenarios.Scenario {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse(filepath.Base(file), text)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// files returns the scenario files of a directory of the library.
func files(t *testing.T, pattern string) []string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join("../../scenarios", pattern))
	if err != nil || len(found) == 0 {
		t.Fatalf("no scenario is found: %v", err)
	}
	return found
}

// played returns the run of a scenario, as far as it can be carried out.
func played(t *testing.T, s *scenarios.Scenario) (*sim.Run, error) {
	t.Helper()
	p, err := s.Play()
	if p == nil {
		t.Fatal(err)
	}
	return p.Run(), err
}

func playAgain(t *testing.T, was *sim.Run, words *scenarios.Scenario, config sim.Config) Again {
	t.Helper()
	again, err := PlayAgain(was, words, config, budget.Limits{Events: scenarios.MaxEvents})
	if err != nil {
		t.Fatal(err)
	}
	return again
}

// switched returns a configuration in which one rule is the other way round.
func switched(t *testing.T, c sim.Config, rule string) sim.Config {
	t.Helper()
	r, err := raft.RuleNamed(rule)
	if err != nil {
		t.Fatal(err)
	}
	r.Set(&c.Rules, !r.On(c.Rules))
	return c
}

// What somebody did by hand to the run of each deliberate bug means the same with the
// rule as Raft has it: it gives the run that the file gives, though messages have other numbers there.
func TestEveryBugIsPlayedAgainWithItsRule(t *testing.T) {
	for _, file := range files(t, "bugs/*.yaml") {
		s := read(t, file)
		rule := strings.TrimSuffix(s.File, ".yaml")
		was, err := played(t, s)
		if err != nil {
			t.Fatal(err)
		}
		s.Config = switched(t, s.Config, rule)
		want, err := played(t, s)
		if err != nil {
			t.Fatal(err)
		}
		again := playAgain(t, was, scenarios.Untitled(was.Config()), s.Config)
		if at := trace.FirstDifference(again.Run.Journal(), want.Journal()); at != 0 || again.Stopped != "" {
			t.Errorf("%s: from event %d on it is another run than the file's: %s", rule, at, again.Stopped)
		}
		if trace.FirstDifference(again.Run.Journal(), was.Journal()) == 0 {
			t.Errorf("%s: the rule changes nothing", rule)
		}
	}
}

// Each lesson is played again with each rule switched, as its file says. Where a step is
// not possible, both end there.
func TestEveryLessonIsPlayedAgainWithAnyRule(t *testing.T) {
	stopped := 0
	for _, file := range slices.Concat(files(t, "lessons/*.yaml"), files(t, "examples/*.yaml"), files(t, "reference/*.yaml")) {
		s := read(t, file)
		was, err := played(t, s)
		if err != nil {
			t.Fatal(err)
		}
		for _, rule := range raft.RuleList {
			other := *s
			rule.Set(&other.Config.Rules, !rule.On(s.Config.Rules))
			want, err := played(t, &other)
			again := playAgain(t, was, s, other.Config)
			if at := trace.FirstDifference(again.Run.Journal(), want.Journal()); at != 0 || (err == nil) != (again.Stopped == "") {
				t.Errorf("%s, %s: from event %d on it is another run than the file's: %q, want %v", s.Name, rule.Name, at, again.Stopped, err)
			}
			if err != nil {
				stopped++
			}
		}
	}
	if stopped == 0 {
		t.Error("no step was ever impossible: this test sees too little")
	}
}

// A run that left its scenario is played by the file's words up to there, and then by
// what its messages are.
func TestARunThatLeftItsScenarioIsPlayedAgain(t *testing.T) {
	s := read(t, "../../scenarios/examples/pre-vote.yaml")
	whole, err := played(t, s)
	if err != nil {
		t.Fatal(err)
	}
	was, err := whole.Fork(20) // behind the first section's steps that name messages by their place
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range []sim.Action{{Do: sim.RunPolicy, Policy: sim.Drain}, {Do: sim.Timeout, Node: 2}} {
		if err := was.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	again := playAgain(t, was, s, switched(t, s.Config, "preVote"))
	if last := again.Run.LastAction(); again.Stopped != "" || last.Do != sim.Timeout || last.Node != 2 {
		t.Errorf("it ends with %+v: %s", last, again.Stopped)
	}
	if by := playAgain(t, was, scenarios.Untitled(s.Config), switched(t, s.Config, "preVote")); !strings.HasPrefix(by.Stopped,
		"Action 3, deliver: {type: PreVote, from: N-1, to: N-2}, is not possible under these rules, and what followed is left out: no such message waits (these wait: m1 RequestVote") {
		t.Errorf("without the words of the file: %q", by.Stopped)
	}
}

// The part that a message plays does not depend on how many others wait, as long as one
// of its term does.
func TestAMessageIsTheOneOfItsTerm(t *testing.T) {
	timeout := sim.Action{Do: sim.Timeout, Node: 1}
	standing := func(actions ...sim.Action) *trace.State {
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
	all := standing(timeout, timeout)                                         // m1 and m3 are for N-2, of terms 1 and 2
	fewer := standing(timeout, sim.Action{Do: sim.Drop, Message: 1}, timeout) // m3 is
	for _, c := range []struct {
		was, now *trace.State
		id, want trace.MessageID
	}{
		{all, fewer, 3, 3},
		{fewer, all, 3, 3},
		{all, fewer, 1, 3}, // none of its term waits: terms may differ
	} {
		a, err := scenarios.Counterpart(sim.Action{Do: sim.Deliver, Message: c.id}, c.was, c.now)
		if err != nil || a.Message != c.want {
			t.Errorf("m%d is m%d there, want m%d: %v", c.id, a.Message, c.want, err)
		}
	}
}

// A run that gets too long under other rules ends, and says so.
func TestARunThatGetsTooLongStops(t *testing.T) {
	s := read(t, "../../scenarios/examples/timers.yaml")
	was, err := played(t, s)
	if err != nil {
		t.Fatal(err)
	}
	for _, words := range []*scenarios.Scenario{s, scenarios.Untitled(s.Config)} {
		again, err := PlayAgain(was, words, switched(t, s.Config, "preVote"), budget.Limits{Events: 40})
		if err != nil || !strings.Contains(again.Stopped, "gets too long") || again.Run.Journal().Len() > 60 {
			t.Errorf("%d events, %q, %v", again.Run.Journal().Len(), again.Stopped, err)
		}
	}
}
