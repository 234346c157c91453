package modelcheck

import (
	"testing"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// newRunWithLeader returns a run in which every node knows that N-1 is the leader.
func newRunWithLeader(t testing.TB, change func(*sim.Config)) *sim.Run {
	t.Helper()
	run := newRun(t, change)
	applyAll(t, run, sim.Action{Do: sim.Timeout, Node: 1}, drain, sim.Action{Do: sim.Heartbeat, Node: 1}, drain)
	return run
}

// A crash loses a vote that is not yet on disk, so the node can vote twice.
func TestCrashLosesUnflushedVote(t *testing.T) {
	opts := Options{Goals: ViolationGoals(invariant.ElectionSafety), Budget: Budget{Timeouts: 2, Crashes: 1}, Bounds: Bounds{Terms: 1}}
	for _, waits := range []bool{false, true} {
		opts.Start = newRun(t, func(c *sim.Config) { c.Disk.Buffered, c.Rules.VotesAfterFlush = true, waits })
		if !waits {
			expectTrace(t, opts, 8)
		} else if result := mustSearch(t, opts); len(result.Counterexamples) > 0 || result.StopReason != "" {
			t.Errorf("with votesAfterFlush, want a complete search with no trace: %+v", result)
		}
	}
}

// Without duplicate detection, a retried request is applied twice.
func TestRetryIsAppliedTwiceWithoutExactlyOnce(t *testing.T) {
	opts := Options{Goals: ViolationGoals(invariant.Linearizability), Budget: Budget{Retries: 1, Commands: []string{"add x 1", "get x"}}, Bounds: Bounds{Terms: 1}}
	for _, once := range []bool{false, true} {
		opts.Start = newRunWithLeader(t, func(c *sim.Config) { c.Rules.ExactlyOnce = once })
		if !once {
			expectTrace(t, opts, 9)
		} else if result := mustSearch(t, opts); len(result.Counterexamples) > 0 || result.StopReason != "" {
			t.Errorf("with exactlyOnce, want a complete search with no trace: %+v", result)
		}
	}
}

func TestClientRegistersSessionFirst(t *testing.T) {
	run := newRunWithLeader(t, func(c *sim.Config) { c.Rules.Sessions = true })
	opts := Options{Start: run, Goals: transitionGoal(t, "a command is committed"), Budget: Budget{Commands: []string{"set x 1"}}}
	expectTrace(t, opts, 4) // The session registration also counts as a command.
	result := mustSearch(t, opts)
	applyAll(t, run, result.Counterexamples[0].Actions...)
	expectTrace(t, Options{Start: run, Goals: opts.Goals, Budget: opts.Budget}, 5) // The client must first receive the response that opens its session.
}

// The search's client acknowledges responses exactly as the simulator's client does, whether it
// sends its commands one by one or concurrently. Otherwise the run would not replay.
func TestClientAcknowledgesResponses(t *testing.T) {
	run := newRunWithLeader(t, func(c *sim.Config) { c.Nodes, c.Rules.Sessions = 2, true })
	for _, ack := range []uint32{2, 3} {
		applied := func(s *trace.State) bool {
			n := &s.Nodes[1]
			return n.LastApplied == 4 && n.Log.Entries[3].Serial == 3 && n.Log.Entries[3].Ack == ack
		}
		result := mustSearch(t, Options{Start: run, Goals: []Goal{{Name: "acknowledged", Holds: applied}}, Budget: Budget{Commands: []string{"add x 1", "add x 1"}}})
		if len(result.Counterexamples) == 0 {
			t.Fatalf("found no run in which the second command acknowledges the requests below %d", ack)
		}
		replay, err := run.Fork(run.Journal().Len())
		if err != nil {
			t.Fatal(err)
		}
		if applyAll(t, replay, result.Counterexamples[0].Actions...); !applied(replay.Journal().Last()) {
			t.Errorf("the simulator's client does not acknowledge the requests below %d", ack)
		}
	}
}

// N-2 stays isolated or paused throughout the search, so an election needs both other nodes.
func TestPartitionsAndPausesPersist(t *testing.T) {
	for _, change := range []sim.Action{{Do: sim.Isolate, Node: 2}, {Do: sim.Isolate, Node: 2, Keep: true}, {Do: sim.Pause, Node: 2}} {
		run := newRun(t, nil)
		applyAll(t, run, change)
		opts := Options{Start: run, Goals: transitionGoal(t, "a leader is elected"), Budget: Budget{Timeouts: 1}}
		expectTrace(t, opts, 3)
		applyAll(t, run, sim.Action{Do: sim.Crash, Node: 3})
		expectTrace(t, opts, 4) // N-3 must restart first.
		applyAll(t, run, sim.Action{Do: sim.Restart, Node: 3}, sim.Action{Do: sim.Pause, Node: 3})
		if result := mustSearch(t, opts); len(result.Counterexamples) > 0 || result.StopReason != "" {
			t.Errorf("%s: N-1 was elected without a majority: %+v", change.Do, result)
		}
	}
}

func TestSearchStartsFromRunningTimers(t *testing.T) {
	run := newRun(t, func(c *sim.Config) { c.Timers.Running = true })
	applyAll(t, run, sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 1000, Until: &sim.StopCondition{When: sim.Elected}})
	opts := Options{Start: run, Goals: transitionGoal(t, "two nodes lead at the same time"), Budget: Budget{Timeouts: 1}}
	expectTrace(t, opts, 3)
	applyAll(t, run, mustSearch(t, opts).Counterexamples[0].Actions...)
}
