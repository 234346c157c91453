package modelcheck

import (
	"os"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
)

// playTestdata plays a scenario file in testdata and returns its run.
func playTestdata(t *testing.T, name string) *sim.Run {
	t.Helper()
	src, err := os.ReadFile("testdata/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	scenario, err := lang.Parse(name, src)
	if err != nil {
		t.Fatal(err)
	}
	played, err := scenario.Play()
	if err != nil {
		t.Fatal(err)
	}
	return played.Run()
}

// If the first response to a retried command is lost, the client sees that it was applied twice.
// Sessions prevent this.
func TestFindsLostResponse(t *testing.T) {
	budget := Budget{Commands: []string{"add x 1"}}
	for _, a := range playTestdata(t, "lost-response").Actions() {
		if a.Do != sim.Request {
			budget.AllowAction(a)
		}
	}
	for _, inOrder := range []bool{false, true} {
		opts := Options{Start: newRun(t, nil), Goals: ViolationGoals(invariant.Linearizability), Budget: budget, InOrder: inOrder}
		result := mustSearch(t, opts)
		if len(result.Counterexamples) != 1 || !violatesOnReplay(t, opts.Start, result.Counterexamples[0]) {
			t.Errorf("in order: %t: want a trace that violates linearizability, got %+v", inOrder, result.Counterexamples)
		}
		opts.Start = newRun(t, func(c *sim.Config) { c.Nodes, c.Rules.Sessions = 2, true })
		if result := mustSearch(t, opts); len(result.Counterexamples) > 0 || result.StopReason != "" {
			t.Errorf("in order: %t: with sessions, want a complete search with no trace, got %+v", inOrder, result.Counterexamples)
		}
	}
}

// Responses add no states if the goal cannot depend on them, and few if only some of them matter.
func TestIrrelevantResponsesAddNoStates(t *testing.T) {
	states := func(goal invariant.Invariant, command string) int {
		return mustSearch(t, Options{Start: newRun(t, nil), Goals: ViolationGoals(goal), Budget: Budget{Timeouts: 1, Commands: []string{command}}}).States
	}
	write := states(invariant.ElectionSafety, "set x 1")
	if got := states(invariant.Linearizability, "set x 1"); got != write {
		t.Errorf("checking a single write for linearizability takes %d states, want %d", got, write)
	}
	if got, without := states(invariant.Linearizability, "get x"), states(invariant.ElectionSafety, "get x"); got <= without || got > 2*without {
		t.Errorf("checking a read for linearizability takes %d states, want up to twice the %d of a search without responses", got, without)
	}
}

// In this run, a command waits for its client's session, and the simulator sends it without an action
// when the session opens.
func TestTraceReplaysWhenCommandWaitsForSession(t *testing.T) {
	run := playTestdata(t, "step-that-the-simulator-rejects")
	start, err := run.Fork(min(48, run.Journal().Len()))
	if err != nil {
		t.Fatal(err)
	}
	goal := Goal{Name: "N-1 commits entry 2", Holds: func(s *trace.State) bool { return s.Nodes[1].CommitIndex == 2 }}
	result := mustSearch(t, Options{
		Start:     start,
		Goals:     []Goal{goal},
		AnyGoal:   true,
		MaxTraces: 10,
		InOrder:   true,
		Budget:    Budget{Duplicates: 2, Snapshots: 1, Transfers: 2},
	})
	if len(result.Counterexamples) == 0 {
		t.Fatalf("found no trace: %+v", result)
	}
	for _, ce := range result.Counterexamples {
		if steps := stepsUntilGoal(newReplayer(start, func() {}, goal), ce.Actions); steps != len(ce.Actions) {
			t.Errorf("the trace reaches its goal after %d actions: %+v", steps, ce.Actions)
		}
	}
}

// Every entry point accepts a goal that holds in the initial state.
func TestGoalThatAlreadyHolds(t *testing.T) {
	goal := Goal{Name: "always", Holds: func(*trace.State) bool { return true }}
	for _, running := range []bool{false, true} {
		opts := Options{Start: newRun(t, func(c *sim.Config) { c.Timers.Running = running }), Goals: []Goal{goal}, Budget: Budget{Timeouts: 1}}
		found := mustSearch(t, opts).Counterexamples
		random, err := Swarm(t.Context(), opts, 1)
		if err != nil {
			t.Fatal(err)
		}
		found = append(found, random.Counterexamples...)
		for _, actions := range [][]sim.Action{nil, {{Do: sim.Timeout, Node: 1}}} {
			shrunk, err := Shrink(t.Context(), opts, Counterexample{Goal: goal, Actions: actions, Steps: len(actions)}, 100)
			if err != nil {
				t.Fatal(err)
			}
			found = append(found, shrunk)
		}
		for _, ce := range found {
			explained, err := Explain(opts.Start, ce)
			if len(found) != 4 || err != nil || ce.Steps != 0 || len(explained.ActionsWithSections(ce)) != 0 {
				t.Errorf("got %d traces, including %+v (error %v), want 4 empty traces", len(found), ce, err)
			}
		}
	}
}

// A command that a hand edit adds to a log takes effect when a client can first observe it. Reading
// its value is not a violation, but reading the old value afterward is.
func TestEditedCommandTakesEffectWhenObserved(t *testing.T) {
	run := newRunWithLeader(t, func(c *sim.Config) { c.Rules.ReadIndex, c.Rules.ConfirmsReads = true, false })
	term := raft.Term(2)
	applyAll(t, run, sim.Action{Do: sim.Isolate, Node: 1},
		sim.Action{Do: sim.EditNode, Node: 2, Edit: &raft.Edit{Term: &term, Append: []raft.EditedEntry{{Term: term, Command: "set x 9"}}}},
		sim.Action{Do: sim.Timeout, Node: 2}, drain)
	opts := Options{Start: run, Goals: ViolationGoals(invariant.Linearizability), Budget: Budget{Commands: []string{"get y", "get x"}}}
	if found := mustSearch(t, opts).Counterexamples; len(found) != 1 || !violatesOnReplay(t, run, found[0]) {
		t.Errorf("want a stale read from the deposed leader, got %+v", found)
	}
	applyAll(t, run, sim.Action{Do: sim.Crash, Node: 1})
	if found := mustSearch(t, opts).Counterexamples; len(found) > 0 {
		t.Errorf("without the deposed leader, want no violation, got %+v", found)
	}
}
