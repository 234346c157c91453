package explore

import (
	"context"
	"testing"

	"raftplay/raft/sim"
	"raftplay/tests/testenv"
)

// Without termInPreVoteReply, a cluster is stuck forever once one node has the newer log and the
// other has the higher term. In the other configurations a leader can always be elected.
func TestCheckLivenessFindsStuckStates(t *testing.T) {
	testenv.SkipIfShort(t)
	twoNodes := func(preVote, termInReply bool) func(*sim.Config) {
		return func(c *sim.Config) { c.Nodes, c.Rules.PreVote, c.Rules.TermInPreVoteReply = 2, preVote, termInReply }
	}
	budget := Budget{Timeouts: 3, Heartbeats: 1, Crashes: 1}
	for name, c := range map[string]struct {
		change func(*sim.Config)
		budget Budget
		bounds Bounds
		stuck  int // length of the shortest trace to a stuck state, or 0 if there is none
	}{
		"two nodes":                            {twoNodes(false, true), budget, Bounds{Terms: 3, Depth: 10}, 0},
		"two nodes with pre-vote":              {twoNodes(true, true), budget, Bounds{Terms: 3, Depth: 10}, 0},
		"two nodes without termInPreVoteReply": {twoNodes(true, false), budget, Bounds{Terms: 3, Depth: 10}, 9},
		"three nodes with a client command":    {nil, Budget{Timeouts: 2, Commands: []string{"set x 1"}}, Bounds{Terms: 2, Depth: 8}, 0},
		"three nodes with checkQuorum": {func(c *sim.Config) { c.Rules.CheckQuorum, c.Rules.LeaderStickiness = true, true },
			budget, Bounds{Terms: 2, Depth: 8}, 0},
	} {
		run := newRun(t, c.change)
		result, err := CheckLiveness(context.Background(), Options{Start: run, Budget: c.budget, Bounds: c.bounds})
		if err != nil || result.Checked < 20 || (len(result.Counterexamples) > 0) != (c.stuck > 0) {
			t.Errorf("%s: %+v, %v", name, result, err)
			continue
		}
		t.Logf("%s: checked %d combinations of node states, %d undecided", name, result.Checked, result.Unknown)
		if c.stuck == 0 {
			continue
		}
		explanation, err := Explain(run, result.Counterexamples[0])
		if n := len(result.Counterexamples[0].Actions); err != nil || n != c.stuck || explanation.Reasons[n-1] != "After this step, the goal holds: no leader can ever be elected." {
			t.Errorf("%s: unexpected trace of %d steps: %+v, %v", name, n, explanation, err)
		}
	}
}

func TestCheckLivenessReportsBoundedStatesAsUnknown(t *testing.T) {
	// With a majority paused, no election succeeds, and the term rises until it reaches the bound.
	run := newRun(t, nil)
	for _, a := range []sim.Action{{Do: sim.Pause, Node: 2}, {Do: sim.Pause, Node: 3}} {
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	result, err := CheckLiveness(context.Background(), Options{Start: run, Budget: Budget{Timeouts: 1}, Bounds: Bounds{Terms: 3}})
	if err != nil || len(result.Counterexamples) > 0 || result.Unknown == 0 || result.Unknown != result.Checked {
		t.Errorf("%+v, %v", result, err)
	}
}
