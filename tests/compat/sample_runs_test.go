package compat

import (
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/tests/randomrun"
)

// must returns a function that fails the test if its error argument is not nil, and otherwise
// returns its value.
func must[T any](t testing.TB) func(T, error) T {
	t.Helper()
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// newRun starts a run with the rules of profile. If change is not nil, it adjusts the configuration
// first.
func newRun(t testing.TB, profile string, change func(*sim.Config)) *sim.Run {
	t.Helper()
	config := sim.DefaultConfig()
	config.Rules = must[raft.Profile](t)(raft.ProfileByName(profile)).Rules
	if change != nil {
		change(&config)
	}
	return must[*sim.Run](t)(sim.NewRun(config))
}

// mustApply applies actions to run and fails the test if any of them is rejected.
func mustApply(t testing.TB, run *sim.Run, actions ...sim.Action) {
	t.Helper()
	for _, a := range actions {
		if err := run.Apply(a); err != nil {
			t.Fatalf("action %d, %s: %v", len(run.Actions())+1, a.Do, err)
		}
	}
}

// findPending returns the ID of the first pending message of the given kind that is addressed to
// the node to.
func findPending(t testing.TB, run *sim.Run, to raft.NodeID, kind raft.MessageType) trace.MessageID {
	t.Helper()
	for i := range run.Journal().Last().Nodes {
		n := &run.Journal().Last().Nodes[i]
		for _, q := range [][]trace.Packet{n.Inbox.All(), n.Outbox.All()} {
			for _, p := range q {
				if p.To == to && p.Type == kind {
					return p.ID
				}
			}
		}
	}
	t.Fatalf("no %s is pending for %s", kind, to)
	return 0
}

// applyRandomActions applies random actions that imitate a user's clicks until the run has that
// many actions.
func applyRandomActions(t testing.TB, run *sim.Run, clicks int, seed uint64) *sim.Run {
	t.Helper()
	mix := randomrun.Mix{}.Moves(80, randomrun.Clicks.Pick).Verbs(1, sim.Isolate, sim.Heal).
		Moves(1, randomrun.Policy(sim.Random, 20), randomrun.Request("add x VALUE", "add y VALUE", "add z VALUE").AtLeader().Held())
	if err := randomrun.New(seed, mix).Fill(run, clicks); err != nil {
		t.Fatal(err)
	}
	return run
}

// basicActionsRun returns a run that uses every kind of message, network, timer and fault action
// with all of its options.
func basicActionsRun(t testing.TB) *sim.Run {
	t.Helper()
	run := newRun(t, "paper", func(c *sim.Config) { c.Nodes, c.ManualSend = 5, true })
	term, vote := raft.Term(7), raft.NodeID(2)
	drain := sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}
	mustApply(t, run, sim.Action{Do: sim.BeginSection, Title: "Every kind of action: \"<&>\" é"},
		sim.Action{Do: sim.Timeout, Node: 1},
		sim.Action{Do: sim.Send, Node: 1, Count: 2},
		sim.Action{Do: sim.Send, Node: 1})
	to2, to3 := findPending(t, run, 2, raft.RequestVote), findPending(t, run, 3, raft.RequestVote)
	to4, to5 := findPending(t, run, 4, raft.RequestVote), findPending(t, run, 5, raft.RequestVote)
	mustApply(t, run, sim.Action{Do: sim.Duplicate, Message: to2})
	copied := run.Journal().Last().Nodes[2].Inbox.At(1).ID
	mustApply(t, run, sim.Action{Do: sim.Reorder, Message: to2, After: copied},
		sim.Action{Do: sim.Deliver, Message: copied},
		sim.Action{Do: sim.Drop, Message: to3},
		sim.Action{Do: sim.Delay, Message: to4, Ms: 100},
		sim.Action{Do: sim.Release, Message: to4},
		sim.Action{Do: sim.Delay, Message: to5},
		sim.Action{Do: sim.Release, Message: to5},
		sim.Action{Do: sim.RunPolicy, Policy: sim.RoundRobin, Until: &sim.StopCondition{When: sim.Elected, Node: 1}},
		drain,
		sim.Action{Do: sim.Request, Node: 1, Command: "set x 1", Hold: sim.HoldBoth})
	request := findPending(t, run, 1, raft.ClientRequest)
	mustApply(t, run, sim.Action{Do: sim.Deliver, Message: request},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Nodes: raft.SetOf(1, 2), Unrecorded: true},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Random, Until: &sim.StopCondition{When: sim.Committed, AllNodes: true, Index: 2}, Count: 3},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Until: &sim.StopCondition{When: sim.Applied, Node: 5, Index: 1}},
		sim.Action{Do: sim.Heartbeat, Node: 1},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Sent, Type: raft.AppendEntriesReply}},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Handled, Node: 1, Type: raft.AppendEntriesReply}},
		drain,
		sim.Action{Do: sim.Crash, Node: 3}, sim.Action{Do: sim.Wipe, Node: 3}, sim.Action{Do: sim.Restart, Node: 3},
		sim.Action{Do: sim.Isolate, Node: 2, Keep: true},
		sim.Action{Do: sim.Heartbeat, Node: 1}, sim.Action{Do: sim.Send, Node: 1},
		sim.Action{Do: sim.Rejoin, Node: 2, Keep: true}, drain,
		sim.Action{Do: sim.CutLink, Node: 1, To: 4, Keep: true}, sim.Action{Do: sim.Heartbeat, Node: 1}, sim.Action{Do: sim.Send, Node: 1},
		sim.Action{Do: sim.ReconnectLink, Node: 1, To: 4}, drain,
		sim.Action{Do: sim.Partition, Groups: []raft.NodeSet{raft.SetOf(1, 2), raft.SetOf(3)}}, sim.Action{Do: sim.Campaign, Node: 4}, drain,
		sim.Action{Do: sim.Heal}, sim.Action{Do: sim.Campaign, Node: 5}, drain,
		sim.Action{Do: sim.EditNode, Node: 4, Edit: &raft.Edit{Term: &term, Vote: &vote, TruncateFrom: 1}, Clear: sim.BothQueues},
		sim.Action{Do: sim.SetNetwork, Network: sim.Network{LatencyMin: 1, LatencyMax: 40, Loss: 100, Duplicate: 200, Reorder: true}.Settings()},
		sim.Action{Do: sim.SetTimers, Running: true},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: 900}},
		sim.Action{Do: sim.SetTimers},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Random, Count: 10})
	return run
}

// adminActionsRun returns a run that uses the actions for membership, leadership, disks, client
// retries and per-node overrides.
func adminActionsRun(t testing.TB) *sim.Run {
	t.Helper()
	run := newRun(t, "raftengine", func(c *sim.Config) { c.Disk.Buffered, c.Clients.Count = true, 2 })
	drain := sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}
	mustApply(t, run, sim.Action{Do: sim.Timeout, Node: 1}, drain,
		sim.Action{Do: sim.Request, Node: 1, Command: "set x 1"}, sim.Action{Do: sim.Flush, Node: 1}, drain,
		sim.Action{Do: sim.Join, Node: 4}, drain, sim.Action{Do: sim.Heartbeat, Node: 1}, drain,
		sim.Action{Do: sim.Compact, Node: 3},
		sim.Action{Do: sim.Leave, Node: 3}, drain,
		sim.Action{Do: sim.Transfer, Node: 1, To: 2}, drain,
		sim.Action{Do: sim.Request, Node: 2, Client: raft.Client + 1, Command: "add x 1", Hold: sim.HoldRequest},
		sim.Action{Do: sim.Retry, Node: 2, Client: raft.Client + 1},
		sim.Action{Do: sim.Crash, Node: 2, Count: 1}, sim.Action{Do: sim.Abandon, Client: raft.Client + 1},
		sim.Action{Do: sim.Restart, Node: 2},
		sim.Action{Do: sim.Pause, Node: 1}, sim.Action{Do: sim.Resume, Node: 1},
		sim.Action{Do: sim.Override, Node: 1, Overrides: &sim.NodeSettings{Rules: map[string]bool{"preVote": false}}},
		sim.Action{Do: sim.Campaign, Node: 1}, sim.Action{Do: sim.StepDown, Node: 1}, drain,
		sim.Action{Do: sim.SetNetwork, Node: 1, To: 2, Network: &sim.NetworkSettings{Latency: &[2]int64{20, 30}}},
		sim.Action{Do: sim.Compact, Node: 4, UpTo: 2},
		sim.Action{Do: sim.Crash, Node: 1}, sim.Action{Do: sim.Restart, Node: 1, Clear: sim.InboxOnly},
		sim.Action{Do: sim.ForceConfiguration, Nodes: raft.SetOf(4)}, sim.Action{Do: sim.Timeout, Node: 4})
	return run
}
