package lang_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
)

// withSteps parses a three-node scenario with the given steps.
func withSteps(t *testing.T, steps ...string) *lang.Scenario {
	t.Helper()
	s, err := lang.Parse("lesson.yaml", []byte("title: T\nsteps:\n  - "+strings.Join(steps, "\n  - ")+"\n"))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// A player plays one step at a time and returns the results of expectations as it reaches them. The
// start of a section is a step.
func TestPlayerGoesStepByStep(t *testing.T) {
	s, err := lang.Parse("lesson.yaml", []byte(`
title: T
sections:
  - title: Candidate
    steps:
      - timeout: N-1
      - expect: {roles: {N-1: candidate, N-2: leader}}
  - title: Leader
    steps:
      - drain
`))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.NewPlayer()
	if err != nil {
		t.Fatal(err)
	}
	var seen []string
	for !p.Done() {
		step, section := p.Next()
		results, err := p.Step()
		if err != nil {
			t.Fatal(err)
		}
		seen = append(seen, s.Sections[section].Title+" | "+step.Text)
		for _, r := range results {
			seen = append(seen, r.Text+" | "+map[bool]string{true: "held", false: r.Got}[r.Held])
		}
	}
	want := []string{
		"Candidate | section: Candidate",
		"Candidate | timeout: N-1",
		"Candidate | expect: {roles: {N-1: candidate, N-2: leader}}",
		"N-1 is candidate | held",
		"N-2 is leader | N-2: follower",
		"Leader | section: Leader",
		"Leader | drain",
	}
	if !slices.Equal(seen, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(seen, "\n"), strings.Join(want, "\n"))
	}
	if f := p.Failures(); len(f) != 1 || !strings.HasPrefix(f[0], "lesson.yaml:7:47: ") {
		t.Errorf("want one failure at 7:47, got %q", f)
	}
}

// The caller can stop a scenario midway and continue the run with its own actions.
func TestRunCanBeContinuedManually(t *testing.T) {
	p, err := load(t, "first-election").NewPlayer()
	if err != nil {
		t.Fatal(err)
	}
	for range 4 {
		if _, err := p.Step(); err != nil {
			t.Fatal(err)
		}
	}
	if err := p.Run().Apply(sim.Action{Do: sim.Crash, Node: 1}); err != nil {
		t.Error(err)
	}
}

// A step that the cluster rejects stops the scenario with an error at the step's position.
func TestRejectedStepReportsItsPosition(t *testing.T) {
	for step, want := range map[string]string{
		"restart: N-1":    "already running",
		"deliver: m9":     "no message m9",
		"handle: N-2":     "inbox of N-2",
		"deliverResponse": "no messages are pending",
		"heartbeat: N-1":  "not a leader",
		"reorder: {message: m1, after: {from: N-2}}": "after: no pending message",
		"wipe: N-3":                  "crash it before",
		"timers: manual":             "already",
		"heal":                       "already",
		"partition: [N-1, N-2, N-3]": "already",
		"drop: {from: N-1, type: RequestVote, nth: 2}": "no messages are pending",
	} {
		p, err := withSteps(t, "drain", step).Play()
		var at lang.ErrorList
		if !errors.As(err, &at) || at[0].Line != 4 || !containsAll(err.Error(), "lesson.yaml:4:5: ", want) {
			t.Errorf("%s: got %v", step, err)
		}
		if p.Done() {
			t.Errorf("%s: the player advanced past the failed step", step)
		}
		if name, _, _ := strings.Cut(step, ":"); strings.Count(err.Error(), name+": ") > 1 {
			t.Errorf("the error names %s twice: %v", name, err)
		}
	}
}

// A policy with nothing to do is not an error, so authors need not know whether messages are
// pending.
func TestPolicyOnIdleClusterSucceeds(t *testing.T) {
	play(t, withSteps(t, "drain", "roundRobin", "random", "timed", "timeout: N-1", "drain", "drain"))
}

// A policy that would run forever is stopped with an error at its step.
func TestEndlessPolicyIsStopped(t *testing.T) {
	_, err := withSteps(t, "timers: running", "timed: {until: {committed: 9}}").Play()
	if err == nil || !containsAll(err.Error(), "lesson.yaml:4:5", "still running after 20000 moves", "count") {
		t.Errorf("got %v", err)
	}
	play(t, withSteps(t, "timers: running", "timed: {count: 100}", "wait: 1000"))
}

// An unexpected violation fails a scenario, and so does an expected violation that does not happen.
func TestViolationsMustBeExpected(t *testing.T) {
	const bug = `
title: Two votes in one term
rules: {votesOncePerTerm: false}
steps:
  - timeout: N-1
  - timeout: N-3
  - drain: {nodes: [N-2]}
  - deliver: {from: N-2, to: N-1}
  - deliver: {from: N-2, to: N-3}
`
	for _, c := range []struct{ expect, failure string }{
		{"", "unexpected invariant violation: Election Safety"},
		{"  - expect: {violations: none}\n", "got Election Safety"},
		{"  - expect: {violations: Election Safety}\n", ""},
		{"  - expect: {violations: [Election Safety, Log Matching]}\n", "expected after event"},
	} {
		s, err := lang.Parse("bug.yaml", []byte(bug+c.expect))
		if err != nil {
			t.Fatal(err)
		}
		p := play(t, s)
		failures := strings.Join(p.Failures(), "\n")
		if c.failure == "" && failures != "" || !strings.Contains(failures, c.failure) {
			t.Errorf("%q: want %q, got %q", c.expect, c.failure, failures)
		}
		if v := p.Violations(); len(v) == 0 || v[0].Invariant != invariant.ElectionSafety {
			t.Errorf("%q: want an Election Safety violation, got %v", c.expect, v)
		}
	}
}

// Each kind of expectation holds when it is true, and otherwise fails and describes the actual
// state.
func TestExpectationsReportActualState(t *testing.T) {
	before := []string{"timeout: N-1", "drain", "request: {node: N-1, command: set x 1, hold: response}", "drain",
		"heartbeat: N-1", "drain", "deliverResponse", "crash: N-3", "timeout: N-2"}
	for _, c := range []struct{ expect, got string }{
		{"leaders: N-1", ""},
		{"leaders: none", "leaders: N-1"},
		{"roles: {N-1: leader, N-2: candidate, N-3: down}", ""},
		{"roles: {N-3: follower}", "N-3: down"},
		{"term: {N-1: 1, N-2: 2}", ""},
		{"term: 1", "N-2: 2"},
		{"vote: {N-1: N-1, N-2: N-2, N-3: N-1}", ""},
		{"vote: N-1", "N-2: N-2"},
		{"leaderId: {N-1: N-1, N-2: none}", ""},
		{"leaderId: {N-2: N-1}", "N-2: none"},
		{"commit: {all: 2}", "N-3: 0"},
		{"commit: {N-1: 2, N-2: 2, N-3: 0}", ""},
		{"applied: {N-2: 2}", ""},
		{"applied: {N-2: 3}", "N-2: 2"},
		{"log: [1 no-op, 1 set x 1]", ""},
		{"log: {N-2: [1, 1]}", ""},
		{"log: {N-2: [1, 1 set x 2]}", "N-2: [1 no-op, 1 set x 1]"},
		{"log: {N-2: [1]}", "N-2: [1 no-op, 1 set x 1]"},
		{"nextIndex: {N-1: {N-2: 3}}", ""},
		{"matchIndex: {N-1: {N-2: 3}}", "2"},
		{"stateMachine: {N-1: {x: 1}, N-3: {}}", ""},
		{"stateMachine: {all: {x: 1}}", "N-3: {}"},
		{"stateMachine: {all: {x: 1}}", "N-3: {}"},
		{"responses: result x = 1", ""},
		{"responses: [retry, result x = 1]", "result x = 1"},
		{"responses: none", "result x = 1"},
		{"pending: 2", ""},
		{"pending: {N-1: 1, N-2: 0, client: 0}", ""},
		{"pending: 0", "2; pending: m"},
		{"violations: none", ""},
		{"violations: Log Matching", "none"},
	} {
		p := play(t, withSteps(t, append(slices.Clone(before), "expect: {"+c.expect+"}")...))
		var got []string
		for _, r := range p.Results() {
			if !r.Held {
				got = append(got, r.Got)
			}
		}
		if wrong := strings.Join(got, "; "); c.got == "" && wrong != "" || !strings.HasPrefix(wrong, c.got) {
			t.Errorf("%s: want %q, got %q", c.expect, c.got, wrong)
		}
	}
}

// A selector chooses the oldest message that has the given properties.
func TestSelectorsChooseOldestMatch(t *testing.T) {
	ids := func(j *trace.Journal, kind trace.Kind) (out []trace.MessageID) {
		for e := range j.Events(0) {
			if e.Kind == kind {
				out = append(out, e.Message)
			}
		}
		return out
	}
	for _, c := range []struct {
		step string
		want []trace.MessageID
	}{
		{"drop: m2", []trace.MessageID{2}},
		{"drop: {to: N-3}", []trace.MessageID{2}},
		{"drop: {type: RequestVote}", []trace.MessageID{1}},
		{"drop: {type: RequestVote, nth: 3}", []trace.MessageID{3}},
		{"drop: {term: 1, from: N-2, all: true}", []trace.MessageID{3, 4}},
		{"drop: {queue: inbox, all: true}", []trace.MessageID{1, 2, 3, 4}},
		{"drop: {queue: outbox, all: true}", nil},
	} {
		p := play(t, withSteps(t, "timeout: N-1", "timeout: N-2", c.step))
		if got := ids(p.Run().Journal(), trace.Drop); !slices.Equal(got, c.want) {
			t.Errorf("%s: dropped %v, want %v", c.step, got, c.want)
		}
	}
}
