package modelcheck

import (
	"context"
	"math/rand/v2"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/tests/testenv"
)

// randomViolation applies random actions until the invariant is violated, and returns those
// actions.
func randomViolation(t *testing.T, run *sim.Run, invariant invariant.Invariant, seed uint64) []sim.Action {
	t.Helper()
	s, rng := newReplayer(run, func() {}, ViolationGoals(invariant)[0]), rand.New(rand.NewPCG(seed, 2))
	for {
		p := s.newReplay()
		for range 400 {
			node := raft.NodeID(1 + rng.IntN(run.Config().Nodes))
			a := []sim.Action{{Do: sim.Timeout, Node: node}, {Do: sim.Heartbeat, Node: node}, {Do: sim.Crash, Node: node}, {Do: sim.Restart, Node: node},
				{Do: sim.Request, Node: node, Command: "add x 1", Hold: sim.HoldRequest}}[rng.IntN(5)]
			if in := p.run.Journal().Last().Nodes[node].Inbox; in.Len() > 0 && rng.IntN(4) > 0 {
				a = sim.Action{Do: sim.Deliver, Message: in.At(rng.IntN(in.Len())).ID}
			}
			if reached, err := p.applyStep(replayStep{Action: a}); err == nil && reached {
				return p.actions()
			}
		}
	}
}

// Shrink reduces a long random trace to within one step of the shortest, and leaves no removable
// step.
func TestShrinkFindsNearlyShortestTrace(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range []struct {
		rule      string
		invariant invariant.Invariant
		budget    Budget // the budget that a shortest trace needs
	}{
		{"votesOncePerTerm", invariant.ElectionSafety, Budget{Timeouts: 2}},
		{"persistsVote", invariant.ElectionSafety, Budget{Timeouts: 2, Crashes: 1}},
		{"voteComparesLogs", invariant.LeaderCompleteness, Budget{Timeouts: 2}},
		{"truncatesConflicts", invariant.StateMachineSafety, Budget{Timeouts: 2, Heartbeats: 1}},
	} {
		run := newRun(t, toggleRule(t, c.rule))
		shortest := len(mustSearch(t, Options{Start: run, Goals: ViolationGoals(c.invariant), Budget: c.budget, Bounds: Bounds{Terms: 3}}).Counterexamples[0].Actions)
		for seed := range uint64(2) {
			long := randomViolation(t, run, c.invariant, seed)
			short, err := Shrink(context.Background(), Options{Start: run}, Counterexample{Goal: ViolationGoals(c.invariant)[0], Actions: long}, 20_000)
			if err != nil {
				t.Fatalf("%s: %v", c.rule, err)
			}
			t.Logf("%s: shrunk %d steps to %d; the shortest trace has %d", c.rule, len(long), len(short.Actions), shortest)
			if len(short.Actions) > shortest+1 {
				t.Errorf("%s: shrunk %d steps to %d, but the shortest trace has %d", c.rule, len(long), len(short.Actions), shortest)
			}
			explanation, err := Explain(run, short)
			if err != nil || explanation.HasRedundantStep || slices.Contains(explanation.Reasons, "This step can be removed.") {
				t.Errorf("%s: %v %q", c.rule, err, explanation.Reasons)
			}
			if explanation, err = Explain(run, Counterexample{Goal: short.Goal, Actions: long[:len(long):len(long)]}); err != nil || !explanation.HasRedundantStep {
				t.Errorf("%s: no removable step was reported in a random trace of %d steps (error %v)", c.rule, len(long), err)
			}
		}
	}
}

func TestShrinkRejectsTraceThatMissesGoal(t *testing.T) {
	_, err := Shrink(context.Background(), Options{Start: newRun(t, nil)},
		Counterexample{Goal: ViolationGoals(invariant.ElectionSafety)[0], Actions: []sim.Action{{Do: sim.Timeout, Node: 1}}}, 0)
	if err == nil || err.Error() != "the trace does not reach the goal Election Safety" {
		t.Error(err)
	}
}
