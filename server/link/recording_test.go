package link

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"raftplay/raft/engine"
	"raftplay/raft/external"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/external/protocol"
	"raftplay/raft/sim"
	"raftplay/server/budget"
)

const privateOutput = "confidential"

// newProgram returns an implementation that prints privateOutput in every step.
func newProgram(t *testing.T, name string, options external.Options, rulesOff ...string) engine.Implementation {
	t.Helper()
	impl, err := external.New(name, externaltest.Factory(externaltest.Options{Opaque: true, Rules: externaltest.Rules(rulesOff...),
		Intercept: func(_ int, _ *protocol.Request, reply *protocol.Reply) error {
			reply.Debug = []string{privateOutput}
			return nil
		}}), options)
	if err != nil {
		t.Fatal(err)
	}
	return impl
}

func runProgram(t *testing.T, impl engine.Implementation) *sim.Run {
	t.Helper()
	config := sim.DefaultConfig()
	config.Implementation = impl
	run, err := sim.NewRun(config)
	drain := sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}
	for _, a := range []sim.Action{{Do: sim.Timeout, Node: 1}, drain, {Do: sim.Request, Node: 1, Command: "set x 1"}, drain} {
		if err == nil {
			err = run.Apply(a)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func hasPrivateOutput(run *sim.Run) bool {
	for e := range run.Journal().Events(0) {
		if bytes.Contains(e.AppendJSON(nil), []byte(privateOutput)) {
			return true
		}
	}
	return false
}

func TestRunOfAProgramPlaysWithAndWithoutTheProgram(t *testing.T) {
	program := newProgram(t, "program", external.Options{})
	run := runProgram(t, program)
	payload, err := FromRun(run, 0).Pack()
	if err != nil {
		t.Fatal(err)
	}
	shared, err := Unpack(payload)
	if err != nil {
		t.Fatal(err)
	}
	expect := func(situation string, play func(budget.Limits) (Outcome, error), live bool) {
		t.Helper()
		played, err := play(budget.DefaultLimits())
		if err != nil || played.Divergence != nil {
			t.Fatalf("%s: the error is %v and the divergence is %v", situation, err, played.Divergence)
		}
		private, err := hasPrivateOutput(played.Run), played.Run.Apply(sim.Action{Do: sim.Timeout, Node: 2})
		if private != live || live && err != nil || !live && !errors.Is(err, external.ErrNotRecorded) {
			t.Errorf("%s: the run has debug output: %t, and a new step returns %v", situation, private, err)
		}
	}
	engine.Register(newProgram(t, "program", external.Options{}, "leaderNoOp"))
	expect("another program of the same name", shared.PlayLive, false)
	engine.Register(program)
	expect("the same program", shared.PlayLive, true)
	expect("an export", shared.Play, false)
	shared.Config.Implementation = "missing"
	expect("no program", shared.PlayLive, false)

	limits := budget.DefaultLimits()
	limits.Events = 10
	if _, err := shared.Play(limits); err == nil || !strings.Contains(err.Error(), "too long") {
		t.Errorf("a recording that exceeds the event limit returned %v", err)
	}
	shared.Recording = "{"
	if _, err := shared.Play(limits); err == nil || !strings.Contains(err.Error(), "recorded replies are invalid") {
		t.Errorf("a truncated recording returned %v", err)
	}
}

func TestRunOfABuiltInImplementationHasNoRecording(t *testing.T) {
	if shared := FromRun(runProgram(t, newProgram(t, "library", external.Options{BuiltIn: true})), 0); shared.Recording != "" {
		t.Errorf("the link has a recording of %d bytes", len(shared.Recording))
	}
}
