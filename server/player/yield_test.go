package player

import (
	"testing"

	"raftplay/scenarios/lang"
	"raftplay/server/budget"
)

// A job can be canceled only inside Continue, and expectations take time without adding events.
func TestStepsWithoutEventsCallContinue(t *testing.T) {
	const steps = 50
	scenario, err := lang.Parse("test.yaml", []byte("title: A\nsteps:\n- repeat: {count: 50, steps: [expect: {leaders: none}]}"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(scenario)
	if err != nil {
		t.Fatal(err)
	}
	calls, limits := 0, budget.DefaultLimits()
	limits.Continue = func() bool { calls++; return true }
	s.SetContinueFunc(limits.Continue)
	if s.FollowActions(nil); calls < steps {
		t.Errorf("following %d steps called Continue %d times", steps, calls)
	}
	calls = 0
	if _, err := Rerun(s.Run(), scenario, scenario.Config, limits); err != nil || calls < steps {
		t.Errorf("a rerun of %d steps called Continue %d times and returned %v", steps, calls, err)
	}
}
