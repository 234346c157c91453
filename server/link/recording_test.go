package link

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/external"
	_ "raftplay/raft/external/builtin"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/server/budget"
	"raftplay/tests/randomrun"
)

const privateOutput = "confidential"

// newProgram returns an implementation that prints privateOutput in every step.
func newProgram(t *testing.T, name string, options external.Options, rulesOff ...string) engine.Implementation {
	t.Helper()
	impl, err := external.New(name, externaltest.Factory(externaltest.Options{Opaque: true, Rules: externaltest.Rules(rulesOff...),
		Intercept: func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) error {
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

// protocolClicks adds the actions that lead to the node protocol's optional requests.
var protocolClicks = randomrun.Mix{}.Moves(24, randomrun.Clicks.Pick).Verbs(1, sim.Tick, sim.Compact, sim.Transfer).
	Moves(4, randomrun.Request("get x", "add x 1", "join NODE", "leave NODE")).Moves(1, randomrun.Policy(sim.Drain, 60))

// randomRunsOfOtherImplementations calls test with random runs on etcd and on a program.
func randomRunsOfOtherImplementations(t *testing.T, seeds uint64, clicks int, test func(*testing.T, *sim.Run)) {
	implementations := []engine.Implementation{newProgram(t, "unregistered", external.Options{})}
	for _, name := range []string{"etcd", "etcd-prevote"} {
		impl, err := engine.ByName(name)
		if err != nil {
			t.Fatal(err)
		}
		implementations = append(implementations, impl)
	}
	for _, impl := range implementations {
		for seed := range seeds {
			t.Run(fmt.Sprintf("%s/seed %d", impl.Name(), seed), func(t *testing.T) {
				config := sim.DefaultConfig()
				config.Implementation, config.Seed = impl, seed
				test(t, randomRunOf(t, config, clicks, protocolClicks))
			})
		}
	}
}

func packAndUnpack(r Run) (Run, error) {
	payload, err := r.Pack()
	if err != nil {
		return Run{}, err
	}
	return Unpack(payload)
}

func TestLinksOfOtherImplementationsRoundTrip(t *testing.T) {
	randomRunsOfOtherImplementations(t, 5, 300, func(t *testing.T, run *sim.Run) {
		shared, err := packAndUnpack(FromRun(run, 0))
		if err != nil {
			t.Fatal(err)
		}
		played, err := shared.PlayLive(budget.DefaultLimits())
		if err != nil || played.Divergence != nil {
			t.Fatalf("the error is %v and the divergence is %+v", err, played.Divergence)
		}
		isProgram := run.Config().Implementation.Capabilities().Tick
		if hasTick := slices.ContainsFunc(shared.Actions, func(a sim.Action) bool { return a.Do == sim.Tick && a.Ms > 0 }); hasTick != isProgram {
			t.Errorf("the link has a tick: %t, want %t", hasTick, isProgram)
		}
		if seq := trace.FirstDifference(run.Journal(), played.Run.Journal(), func() {}); seq != 0 && !isProgram { // A recording lacks the debug output.
			t.Errorf("event %d differs", seq)
		}
		if again := FromRun(played.Run, 0); again.Recording != shared.Recording {
			t.Error("sharing the replay again changes the recording")
		}
	})
}

// A forged action either plays or ends the replay with a divergence, and it never causes a panic.
func TestForgedActionsOnOtherImplementations(t *testing.T) {
	randomRunsOfOtherImplementations(t, 2, 60, func(t *testing.T, run *sim.Run) {
		shared := FromRun(run, 0)
		valid := slices.Clip(shared.Actions)
		for _, node := range []raft.NodeID{raft.None, 1, 2, raft.MaxNodes, raft.Client} {
			for _, forged := range []sim.Action{
				{Do: sim.Tick}, {Do: sim.Tick, Ms: -1}, {Do: sim.Tick, Ms: math.MaxInt64},
				{Do: sim.Compact, UpTo: 1 << 30}, {Do: sim.Transfer, To: raft.Client}, {Do: sim.Transfer, To: raft.MaxNodes},
				{Do: sim.Wipe}, {Do: sim.Campaign}, {Do: sim.EditNode}, {Do: sim.Override}, {Do: sim.Flush}, {Do: sim.Join, To: 1},
				{Do: sim.Request, Command: "members N-9"}, {Do: sim.Request, Command: "members"}, {Do: sim.Request},
			} {
				forged.Node = node
				shared.Actions = append(valid, forged, sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 50})
				unpacked, err := packAndUnpack(shared)
				if err != nil {
					continue
				}
				played, err := unpacked.PlayLive(budget.DefaultLimits())
				if forged.Do == sim.Tick && err == nil && (played.Divergence == nil || played.Run.ActionCount() != len(valid)) {
					t.Errorf("%+v was not rejected", forged)
				}
			}
		}
	})
}
