package lang_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

// failedExpectations plays steps with the settings in head and returns the failed expectations as
// "expected | got", or "" if all hold.
func failedExpectations(t *testing.T, head string, steps ...string) string {
	t.Helper()
	s, err := lang.Parse("lesson.yaml", []byte("title: T\n"+head+"steps:\n  - "+strings.Join(steps, "\n  - ")+"\n"))
	if err != nil {
		t.Fatal(err)
	}
	var failure []string
	for _, r := range play(t, s).Results() {
		if !r.Held {
			failure = append(failure, r.Text+" | "+r.Got)
		}
	}
	return strings.Join(failure, "; ")
}

// Every numeric expectation accepts a minimum, a maximum or a range.
func TestNumericExpectationsAcceptRanges(t *testing.T) {
	before := []string{"timeout: N-1", "drain", "request: {node: N-1, command: add n 7}", "drain", "heartbeat: N-1", "drain", "timeout: N-2"}
	for expect, failure := range map[string]string{
		"term: {N-1: at least 1, N-2: at most 2, N-3: 1-2}": "",
		"term: at least 2":                     "every node has currentTerm at least 2 | N-1: 1",
		"commit: {N-1: at most 1}":             "N-1 has commitIndex at most 1 | N-1: 2",
		"applied: 2-3":                         "",
		"nextIndex: {N-1: {N-2: at least 3}}":  "",
		"matchIndex: {N-1: {N-2: 3-4}}":        "N-1 has matchIndex 3-4 for N-2 | 2",
		"pending: at least 2":                  "",
		"pending: {N-3: at most 0}":            "pending messages at N-3: at most 0 | 1; pending: m19 RequestVote N-2 to N-1, m20 RequestVote N-2 to N-3",
		"log: [at least 1 no-op, 1-2 add n 7]": "",
		"log: {N-1: [at most 1, at least 2]}":  "N-1 has the log [at most 1, at least 2] | N-1: [1 no-op, 1 add n 7]",
		"stateMachine: {all: {n: at least 5}}": "",
		"stateMachine: {N-1: {n: 8-9}}":        "N-1 has state {n = 8-9} | N-1: {n = 7}",
		"leaders: one":                         "",
		"leaders: some":                        "",
	} {
		if got := failedExpectations(t, "", append(slices.Clone(before), "expect: {"+expect+"}")...); got != failure {
			t.Errorf("%s:\n got %s\nwant %s", expect, got, failure)
		}
	}
	if got := failedExpectations(t, "", "expect: {leaders: one}", "expect: {leaders: some}"); strings.Count(got, "leaders: none") != 2 {
		t.Error(got)
	}
}

// The keys always and never test every state of the last step or the section, including the first.
// An expected event may happen at any point of that window.
func TestExpectationsLookBack(t *testing.T) {
	election := []string{"timeout: N-1", "drain"}
	for _, c := range []struct {
		steps   []string
		failure string
	}{
		{[]string{"heartbeat: N-1", "expect: {always: {leaders: N-1, term: 1}}"}, ""},
		{[]string{"crash: N-1", "expect: {always: {leaders: N-1}}"}, "N-1 is the only leader throughout the last step | leaders: none"},
		{[]string{"crash: N-1", "restart: N-1", "expect: {always: {roles: {N-1: follower}}}"}, "N-1 is follower throughout the last step | N-1: down"},
		{[]string{"crash: N-1", "expect: {never: {leaders: N-1}}"}, "never in the last step: N-1 is the only leader | leaders: N-1"},
		{[]string{"heartbeat: N-1", "expect: {never: {leaders: N-2}}"}, ""},
		{[]string{"expect: {elected: N-1}"}, ""},
		{[]string{"expect: {elected: some}"}, ""},
		{[]string{"expect: {elected: [N-1, N-2]}"}, "N-2 is elected in the last step | leaders: N-1"},
		{[]string{"expect: {elected: none}"}, "no leader is elected in the last step | leaders: N-1"},
		{[]string{"expect: {never: {elected: N-2}}"}, ""},
		{[]string{"expect: {never: {elected: N-1}}"}, "never in the last step: N-1 is elected | leaders: N-1"},
		{[]string{"heartbeat: N-1", "expect: {elected: none}"}, ""},
		{[]string{"heartbeat: N-1", "expect: {elected: N-1}"}, "N-1 is elected in the last step | leaders: N-1"},
		{[]string{"heartbeat: N-1", "expect: {elected: N-1, during: section}"}, ""},
		{[]string{"heartbeat: N-1", "expect: {during: section, never: {leaders: N-1}}"}, "never in this section: N-1 is the only leader | leaders: N-1"},
		{[]string{"expect: {leaders: N-1}", "expect: {elected: N-1}"}, ""}, // an expect step does not start a new window
		{[]string{"expect: {notes: vote-granted}"}, ""},
		{[]string{"expect: {notes: {N-2: [vote-granted, elected 2]}}"},
			"N-2 reports “wins a majority and becomes leader of term 2” in the last step | N-2: “appends new entries (1)"},
		{[]string{"expect: {notes: {N-1: vote-counted 2 3, N-2: vote-granted}}"}, ""},
		{[]string{"expect: {notes: elected 1}"}, ""},
		{[]string{"expect: {never: {notes: {N-1: elected}}}"},
			"never in the last step: N-1 reports “wins a majority and becomes leader of term …” | N-1: “wins a majority and becomes leader of term 1, §5.2”"},
		{[]string{"expect: {notes: {N-1: vote-log-behind}}"},
			"N-1 reports “vote rejected: the candidate's log ends at …, the voter's at …” in the last step | N-1: “"},
		{[]string{"wait: 2500", "expect: {always: {leaders: N-2}}"}, "N-2 is the only leader for 2500 ms | leaders: N-1"},
		{[]string{"wait: 3000", "expect: {never: {leaders: N-1}}"}, "never in 3 s: N-1 is the only leader"},
		{[]string{"expect: {notes: {N-1: catch-up-started}}"},
			"N-1 reports “replicates the log through index … to … before granting voting rights” in the last step | N-1: “"},
	} {
		if got := failedExpectations(t, "", append(slices.Clone(election), c.steps...)...); c.failure == "" && got != "" || !strings.HasPrefix(got, c.failure) {
			t.Errorf("%s:\n got %s\nwant %s", c.steps, got, c.failure)
		}
	}
}

// With "during: section", the window starts at the current section, not at the start of the run.
func TestLookingBackEndsAtTheSection(t *testing.T) {
	s, err := lang.Parse("lesson.yaml", []byte(`
title: T
sections:
  - title: A leader
    steps: [timeout: N-1, drain, expect: {during: section, elected: N-1}]
  - title: Another one
    steps: [timeout: N-2, drain, expect: {during: section, never: {elected: N-1}, elected: N-2}]
`))
	if err != nil {
		t.Fatal(err)
	}
	if f := play(t, s).Failures(); len(f) > 0 {
		t.Error(f)
	}
}

// With identical election timeouts, two nodes split the vote forever. With randomized timeouts, a
// leader is soon elected (§5.2). The expectations hold for every seed.
func TestLivenessIsExpectedWithoutASeed(t *testing.T) {
	for seed := range 8 {
		alike := fmt.Sprintf("nodes: 2\nseed: %d\nnetwork: {latency: 10-10}\ntimers: {mode: running, electionTimeout: 200-200}\n", seed)
		got := failedExpectations(t, alike, "expect: {electionTimer: {first: [N-1, N-2]}}", "wait: 20000", "expect: {elected: none, term: at least 50}")
		if got != "" {
			t.Error(got)
		}
		drawn := strings.ReplaceAll(alike, "200-200", "150-300")
		if got := failedExpectations(t, drawn, "wait: 20000", "expect: {elected: some, leaders: one}",
			"wait: 5000", "expect: {elected: none, always: {leaders: one}}"); got != "" {
			t.Error(got)
		}
	}
}

// An AppendEntries from the current leader restarts the election timer, and one from a stale leader
// does not (Figure 2, rules for followers).
func TestTimersAreExpected(t *testing.T) {
	head := "timers: {mode: running}\nseed: 5\n"
	stale := []string{"timeout: N-1", "wait: 20", "isolate: {node: N-1, mode: hold}", "wait: 30", "heartbeat: N-1", "timeout: N-2", "wait: 30"}
	for _, c := range []struct {
		steps   []string
		failure string
	}{
		{[]string{"expect: {electionTimer: {N-1: running, N-2: 150-300}, heartbeatTimer: {N-1: none}}"}, ""},
		{[]string{"wait: 100", "expect: {electionTimer: {N-1: at most 200}}"}, ""},
		{[]string{"expect: {electionTimer: {N-1: none}}"}, "the election timer of N-1 is not running | it expires in "},
		{[]string{"timers: manual", "expect: {electionTimer: {N-1: running}}"}, "the election timer of N-1 is running | it is not running"},
		{[]string{"timeout: N-1", "wait: 20", "expect: {heartbeatTimer: {N-1: at most 50, first: N-1}, electionTimer: {N-2: restarted}}"}, ""},
		{[]string{"expect: {heartbeatTimer: {first: N-1}}"}, "the first heartbeat timer to expire belongs to N-1 | none"},
		{append(slices.Clone(stale), "rejoin: {node: N-1, mode: deliver}", "deliver: {from: N-1, to: N-3, term: 1}",
			"expect: {notes: {N-3: append-stale-term}, never: {electionTimer: {N-3: restarted}}}"), ""},
		{append(slices.Clone(stale), "heartbeat: N-2", "deliver: {from: N-2, to: N-3}",
			"expect: {never: {electionTimer: {N-3: restarted}}}"), "never in the last step: the election timer of N-3 is restarted | it expires in "},
	} {
		if got := failedExpectations(t, head, c.steps...); c.failure == "" && got != "" || !strings.HasPrefix(got, c.failure) {
			t.Errorf("%s:\n got %s\nwant %s", c.steps, got, c.failure)
		}
	}
}

// A step under "rejected" is tried on a copy of the cluster and does not change the run.
func TestRejectedStepsAreExpected(t *testing.T) {
	for expect, failure := range map[string]string{
		"{heartbeat: N-2}":                     "",
		"{heartbeat: N-2, reason: not-leader}": "",
		"{heartbeat: N-2, reason: node-down}": "“heartbeat: N-2” is rejected with reason node-down | not-leader " +
			"(N-2 is not a leader: only a leader can send heartbeats)",
		"{heartbeat: N-1}": "“heartbeat: N-1” is rejected | the step succeeds",
		"heal":             "",
		"[heal, {restart: N-1, reason: node-running}]": "",
		"{deliver: m99}": "",
		"{drop: {from: N-1, to: N-3}, reason: no-message}": "",
		"drain":          "“drain” is rejected | the step succeeds",
		"{timeout: N-2}": "“timeout: N-2” is rejected | the step succeeds",
	} {
		s := withSteps(t, "timeout: N-1", "drain", "expect: {rejected: "+expect+"}")
		p := play(t, s)
		plain := play(t, withSteps(t, "timeout: N-1", "drain"))
		if !sameEvents(p.Run(), plain.Run()) || p.Run().Cluster().Fingerprint() != plain.Run().Cluster().Fingerprint() {
			t.Errorf("%s changed the run", expect)
		}
		if got := failedExpectations(t, "", "timeout: N-1", "drain", "expect: {rejected: "+expect+"}"); got != failure {
			t.Errorf("%s:\n got %s\nwant %s", expect, got, failure)
		}
	}
}

// Repeatedly looking back over a long run fails with an error that suggests a fix.
func TestLookingBackIsBounded(t *testing.T) {
	testenv.SkipIfSample(t)
	steps := []string{"timers: running"}
	for range 10 {
		steps = append(steps, "timed: {count: 10000}")
	}
	all := "expect: {during: section, always: {log: [], term: at most 9, leaders: none}, never: {stateMachine: {all: {x: 1}}, vote: N-3}}"
	if n := play(t, withSteps(t, append(steps, all)...)).Run().Journal().Len(); n < 100_000 {
		t.Fatalf("%d events", n)
	}
	for range 100 {
		steps = append(steps, "expect: {during: section, never: {log: [1], pending: 999, commit: 999999}}")
	}
	_, err := withSteps(t, steps...).Play()
	if err == nil || !containsAll(err.Error(), "look back at too many events", "\"during: step\" instead") {
		t.Errorf("got %v", err)
	}
}
