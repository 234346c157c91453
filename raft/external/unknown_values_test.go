package external_test

// These tests verify that the packages that read journals use only what a node reports itself.

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/export"
	"raftplay/raft/external"
	"raftplay/raft/external/etcd"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/invariant"
	"raftplay/raft/modelcheck"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/raft/why/checklist"
	"raftplay/raft/why/violation"
	"raftplay/scenarios/lang"
	"raftplay/tests/randomrun"
)

// misguess replaces the inferred state with values that would violate most invariants. The term of
// each inferred entry is 77.
func misguess(id int, _ *nodeproto.Request, reply *nodeproto.Reply) error {
	n := len(reply.Messages) + id
	log := &nodeproto.Log{}
	for i := range n % 3 {
		log.Entries = append(log.Entries, nodeproto.Entry{Term: 77, Command: fmt.Sprint(id+i, " set guess 1")})
	}
	reply.Inferred = &nodeproto.State{Role: "candidate", VotedFor: new(n%3 + 1), CommitIndex: new(uint64(n % 3)), Log: log,
		Progress: []nodeproto.Progress{{ID: id%3 + 1, NextIndex: 1, MatchIndex: 2}}}
	return nil
}

// hidingRun starts a run of opaque nodes whose inferred state is wrong.
func hidingRun(t *testing.T, o externaltest.Options) *sim.Run {
	t.Helper()
	if o.Opaque = true; o.Intercept == nil {
		o.Intercept = misguess
	}
	return newRunOf(t, externaltest.Factory(o))
}

// newRunOf starts a run of three nodes of an implementation named "standin".
func newRunOf(t *testing.T, newNode func() (nodeproto.Node, error)) *sim.Run {
	t.Helper()
	impl, err := external.New("standin", newNode, external.Options{BuiltIn: true})
	if err != nil {
		t.Fatal(err)
	}
	config := sim.DefaultConfig()
	config.Implementation = impl
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// crashes has node failures, snapshots and writes, and delivers messages in random order.
var crashes = randomrun.Mix{}.Verbs(1, sim.Timeout, sim.Heartbeat, sim.Crash, sim.Compact).Verbs(2, sim.Restart).
	Moves(3, randomrun.Policy(sim.Random, 12)).Moves(1, randomrun.Request("add x 1"))

func TestWrongGuessesCauseNoFindingOrHint(t *testing.T) {
	for seed := range uint64(30) {
		run := hidingRun(t, externaltest.Options{NoViews: seed%2 == 0})
		randomrun.New(seed, crashes).Try(run, 80)
		if c := invariant.CheckJournal(run.Journal()); len(c.Violations())+len(c.Warnings()) > 0 {
			t.Errorf("seed %d: %v %v", seed, c.Violations(), c.Warnings())
		}
		if h := checklist.Suggest(run, invariant.CheckJournal(run.Journal())); h.Text != "" {
			t.Errorf("seed %d: hint %q", seed, h.Text)
		}
	}
}

// A new member of an etcd cluster often installs a snapshot whose configuration does not list it.
func TestEtcdMembershipChangesViolateNoInvariant(t *testing.T) {
	commands := []string{"join N-4", "leave N-3", "join N-3", "learner N-4"}
	for seed := range uint64(40) {
		run := newRunOf(t, func() (nodeproto.Node, error) { return etcd.New(), nil })
		for round := range uint64(4) {
			randomrun.New(4*seed+round, crashes).Try(run, 80)
			for node := range raft.NodeID(3) {
				_ = run.Apply(sim.Action{Do: sim.Request, Node: node + 1, Command: commands[(seed+round)%4]})
			}
		}
		if violations := invariant.CheckJournal(run.Journal()).Violations(); len(violations) > 0 {
			t.Errorf("seed %d: %v", seed, violations)
		}
	}
}

func TestModelCheckerIgnoresWrongGuesses(t *testing.T) {
	result, err := modelcheck.Search(t.Context(), modelcheck.Options{Start: hidingRun(t, externaltest.Options{}),
		Goals:  modelcheck.ViolationGoals(invariant.Invariants[:]...),
		Budget: modelcheck.Budget{Timeouts: 1, Crashes: 1, Commands: []string{"set x 1"}}, Bounds: modelcheck.Bounds{Depth: 8}})
	if err != nil || len(result.Counterexamples) > 0 || result.States < 100 {
		t.Errorf("got %d states, the counterexamples %v and the error %v", result.States, result.Counterexamples, err)
	}
}

func TestDivergentStateMachinesAreFoundWithoutLogs(t *testing.T) {
	run := hidingRun(t, externaltest.Options{Intercept: func(id int, request *nodeproto.Request, reply *nodeproto.Reply) error {
		for i := range reply.Applied {
			if id == 2 {
				reply.Applied[i].Command = strings.Replace(reply.Applied[i].Command, "set x 1", "set x 2", 1)
			}
		}
		return misguess(id, request, reply)
	}})
	drain := sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}
	for _, a := range []sim.Action{{Do: sim.Timeout, Node: 1}, drain, {Do: sim.Request, Node: 1, Command: "set x 1"}, drain} {
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	result, err := modelcheck.Search(t.Context(), modelcheck.Options{
		Start:  run,
		Goals:  modelcheck.ViolationGoals(invariant.StateMachineSafety),
		Budget: modelcheck.Budget{Heartbeats: 1},
	})
	if err != nil || len(result.Counterexamples) != 1 {
		t.Fatalf("got the counterexamples %v and the error %v", result.Counterexamples, err)
	}
	for _, a := range result.Counterexamples[0].Actions {
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	violations := invariant.CheckJournal(run.Journal()).Violations()
	if len(violations) != 1 || violations[0].Invariant != invariant.StateMachineSafety {
		t.Fatalf("violations = %v", violations)
	}
	e := violation.Explain(violation.RunOf(run), violations, nil)[0]
	for _, s := range append(e.Evidence, e.KeyEvents...) {
		if strings.Contains(s.Text, "guess") || strings.Contains(s.Text, "77") || strings.Contains(s.Text, "commits") {
			t.Errorf("a statement uses an inferred value: %s", s.Text)
		}
	}
	if e.Cause.Event != 0 || len(e.Logs) > 0 {
		t.Errorf("the explanation has the cause %+v and the logs %v", e.Cause, e.Logs)
	}
}

func TestExportsMarkUnknownAndInferredValues(t *testing.T) {
	for _, c := range []struct {
		options externaltest.Options
		want    string // want is escaped for Mermaid, which writes ~ as #126; and ? as #63;.
	}{
		{externaltest.Options{}, "Log: #126;"},
		{externaltest.Options{NoViews: true, NoInferred: true, Intercept: func(int, *nodeproto.Request, *nodeproto.Reply) error { return nil }}, "Log: #63;"},
	} {
		run := hidingRun(t, c.options)
		randomrun.New(1, crashes).Try(run, 80)
		var all strings.Builder
		for _, format := range export.Formats {
			text, err := export.Export(format, export.Document{Journal: run.Journal()}, 0)
			if err != nil {
				t.Fatalf("%s: %v", format, err)
			}
			all.Write(text)
		}
		if !strings.Contains(all.String(), c.want) {
			t.Errorf("no export contains %q", c.want)
		}
	}
}

func TestUnreportedValuesMeetNoExpectation(t *testing.T) {
	s, err := lang.Parse("test", []byte("title: T\nsteps: [expect: {commit: 0}]"))
	if err != nil {
		t.Fatal(err)
	}
	s.Config = hidingRun(t, externaltest.Options{}).Config()
	player, err := s.Play()
	if err != nil {
		t.Fatal(err)
	}
	if failures := player.Failures(); len(failures) != 1 || !strings.Contains(failures[0], "not reported by the implementation") {
		t.Errorf("failures = %q", failures)
	}
}

func TestInferredProgressMeetsNoExpectation(t *testing.T) {
	s, err := lang.Parse("test", []byte("title: T\nsteps: [timeout: N-1, drain, expect: {nextIndex: {N-1: {N-2: 1}}, matchIndex: {N-1: {N-2: 2}}}]"))
	if err != nil {
		t.Fatal(err)
	}
	s.Config = hidingRun(t, externaltest.Options{}).Config()
	player, err := s.Play()
	if err != nil {
		t.Fatal(err)
	}
	if failures := player.Failures(); strings.Count(strings.Join(failures, ""), "not reported by the implementation") != 2 {
		t.Errorf("failures = %q", failures)
	}
}

func TestScenarioSelectsOnlyRegisteredImplementations(t *testing.T) {
	const text = "title: T\nnodes: 3\nimplementation: standin\nsteps:\n  - tick: {node: N-2, ms: 50}\n"
	if _, err := lang.Parse("test", []byte(strings.Replace(text, "standin", "./node.py", 1))); err == nil ||
		!strings.Contains(err.Error(), "unknown implementation") {
		t.Errorf("naming a program: unexpected error %v", err)
	}
	engine.Register(hidingRun(t, externaltest.Options{}).Config().Implementation)
	s, err := lang.Parse("test", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	if got, err := lang.Encode(s, s.Actions()); err != nil || string(got) != text {
		t.Errorf("Encode returned %q, %v", got, err)
	}
}

func TestModelCheckerUsesNoReductionsAndReportsHostFailures(t *testing.T) {
	search := func(o externaltest.Options, noReductions bool) (modelcheck.Result, error) {
		return modelcheck.Search(t.Context(), modelcheck.Options{Start: newRunOf(t, externaltest.Factory(o)),
			Goals:  modelcheck.ViolationGoals(invariant.ElectionSafety),
			Budget: modelcheck.Budget{Timeouts: 1}, Bounds: modelcheck.Bounds{Depth: 7}, NoReductions: noReductions})
	}
	got, err := search(externaltest.Options{}, false)
	if want, _ := search(externaltest.Options{}, true); err != nil || got.States != want.States {
		t.Errorf("got %d states and the error %v, want %d states", got.States, err, want.States)
	}
	_, err = search(externaltest.Options{Intercept: func(_ int, request *nodeproto.Request, _ *nodeproto.Reply) error {
		if request.Op == nodeproto.Receive {
			return errors.New("the host died")
		}
		return nil
	}}, false)
	if _, ok := errors.AsType[*sim.NodeError](err); !ok {
		t.Errorf("got %v, want a NodeError", err)
	}
}
