package modelcheck

import (
	"context"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/tests/testenv"
)

// Without termInPreVoteReply, a cluster is stuck forever once one node has the newer log and the
// other has the higher term. In the other configurations a command can always be committed.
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
		if err != nil || result.Liveness.Checked < 20 || result.Liveness.Unknown > 0 || (len(result.Counterexamples) > 0) != (c.stuck > 0) {
			t.Errorf("%s: %+v, %v", name, result, err)
			continue
		}
		t.Logf("%s: checked %d combinations of node states, %d undecided", name, result.Liveness.Checked, result.Liveness.Unknown)
		if c.stuck == 0 {
			continue
		}
		explanation, err := Explain(run, result.Counterexamples[0])
		n := result.Counterexamples[0].Steps
		if err != nil || result.Counterexamples[0].Steps != c.stuck ||
			explanation.Reasons[n-1] != "After this step, the goal holds: the cluster gets stuck." {
			t.Errorf("%s: unexpected trace of %d steps: %+v, %v", name, n, explanation, err)
		}
	}
}

// With equal election timeouts, every vote is split. No recovery commits.
func TestLivenessBlamesEqualTimeouts(t *testing.T) {
	run := newRun(t, func(c *sim.Config) {
		c.Timers.ElectionMax, c.Network.LatencyMax = c.Timers.ElectionMin, c.Network.LatencyMin
	})
	result, err := CheckLiveness(t.Context(), Options{Start: run})
	if err != nil || result.LivenessVerdict() != Violated || !strings.Contains(result.Liveness.Reason, "election timeout to 150–300 ms") {
		t.Errorf("%+v, %v", result.Liveness, err)
	}
}

func TestLivenessHoldsInHealthyClusters(t *testing.T) {
	for _, profile := range raft.Profiles[:2] {
		for nodes := 1; nodes <= 3; nodes++ {
			for _, slowDisk := range []bool{false, true} {
				run := newRun(t, func(c *sim.Config) { c.Nodes, c.Rules, c.Disk.Buffered = nodes, profile.Rules, slowDisk })
				result, err := CheckLiveness(t.Context(), Options{Start: run, Budget: Budget{Timeouts: 1}})
				if err != nil || result.LivenessVerdict() != Holds {
					t.Errorf("%s, %d nodes, slow disk %t: %+v, %v", profile.Name, nodes, slowDisk, result.Liveness, err)
				}
			}
		}
	}
}

// A leader that is cut off from its majority keeps its role, but the check must not count that as live.
func TestLeaderWithoutMajorityIsNotLive(t *testing.T) {
	run := newRunWithLeader(t, nil)
	applyAll(t, run, sim.Action{Do: sim.Pause, Node: 2}, sim.Action{Do: sim.Pause, Node: 3})
	if result, err := CheckLiveness(t.Context(), Options{Start: run}); err != nil || result.LivenessVerdict() == Holds {
		t.Errorf("%+v, %v", result.Liveness, err)
	}
}

func TestStoppedLivenessCheckIsUnknown(t *testing.T) {
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	for ctx, bounds := range map[context.Context]Bounds{canceled: {}, t.Context(): {Depth: 2}} {
		result, err := CheckLiveness(ctx, Options{Start: newRun(t, nil), Budget: Budget{Timeouts: 2}, Bounds: bounds})
		if err != nil || result.LivenessVerdict() != Unknown {
			t.Errorf("%+v, %v", result, err)
		}
	}
}
