package lang

import (
	"encoding/json"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// Every action can be formatted as a step that parses back to the same action. No messages are
// pending here, so they are identified by ID.
func TestEveryActionHasAStep(t *testing.T) {
	term, nobody, two := raft.Term(3), raft.None, raft.NodeID(2)
	actions := []sim.Action{
		{Do: sim.Deliver, Message: 17}, {Do: sim.Drop, Message: 1}, {Do: sim.Delay, Message: 2}, {Do: sim.Delay, Message: 2, Ms: 40},
		{Do: sim.Release, Message: 2}, {Do: sim.Duplicate, Message: 3}, {Do: sim.Reorder, Message: 4, After: 5},
		{Do: sim.Send, Node: 1}, {Do: sim.Send, Node: 1, Count: 2}, {Do: sim.Timeout, Node: 1}, {Do: sim.Campaign, Node: 2},
		{Do: sim.Heartbeat, Node: 3}, {Do: sim.Crash, Node: 1}, {Do: sim.Restart, Node: 1}, {Do: sim.Wipe, Node: 1},
		{Do: sim.ForceConfiguration, Nodes: raft.SetOf(1, 3)},
		{Do: sim.StepDown, Node: 1}, {Do: sim.Pause, Node: 1, FreezeClock: true}, {Do: sim.Resume, Node: 1},
		{Do: sim.Compact, Node: 1, UpTo: 2}, {Do: sim.Flush, Node: 1, Count: 2}, {Do: sim.Tick, Node: 1, Ms: 10},
		{Do: sim.Transfer, Node: 1, To: 2}, {Do: sim.Join, Node: 3, To: 1}, {Do: sim.Leave, Node: 3, To: 1},
		{Do: sim.Override, Node: 1, Overrides: &sim.NodeSettings{ElectionTimeout: &[2]int64{600, 1200}}},
		{Do: sim.Retry, Node: 2, Request: 1}, {Do: sim.Abandon, Request: 1},
		{Do: sim.Request, Node: 1, Command: "get x"}, {Do: sim.Request, Node: 1, Command: `set a: "#b,{c}"`, Hold: sim.HoldBoth},
		{Do: sim.Isolate, Node: 1}, {Do: sim.Isolate, Node: 1, Keep: true}, {Do: sim.Rejoin, Node: 1}, {Do: sim.Rejoin, Node: 1, Keep: true},
		{Do: sim.Partition, Groups: []raft.NodeSet{raft.SetOf(1)}}, {Do: sim.Partition, Groups: []raft.NodeSet{raft.SetOf(1, 2), raft.SetOf(3)}, Keep: true},
		{Do: sim.Heal}, {Do: sim.Heal, Keep: true}, {Do: sim.CutLink, Node: 1, To: 2, Keep: true}, {Do: sim.ReconnectLink, Node: 2, To: 1, Keep: true},
		{Do: sim.SetTimers, Running: true}, {Do: sim.SetTimers},
		{Do: sim.SetNetwork, Network: sim.Network{LatencyMin: 1, LatencyMax: 9, Loss: 20, Duplicate: 30, Reorder: true}.Settings()},
		{Do: sim.SetNetwork, Node: 1, To: 3, Network: &sim.NetworkSettings{
			Latency: &[2]int64{100, 120}, LossPercent: new(sim.Percent), DuplicatePercent: new(sim.Percent), Reorder: new(bool),
		}},
		{Do: sim.SetNetwork, Node: 1, To: 3, Network: &sim.NetworkSettings{}},
		{Do: sim.SetNetwork, Network: &sim.NetworkSettings{}, Timers: &sim.TimerDurations{ElectionTimeout: &[2]int64{600, 1200}}},
		{Do: sim.SetNetwork, Network: sim.Network{Loss: 400}.Settings(), Timers: &sim.TimerDurations{HeartbeatInterval: new(int64(20))}},
		{Do: sim.EditNode, Node: 1, Edit: &raft.Edit{Term: &term, Vote: &nobody, TruncateFrom: 2}, Clear: sim.InboxOnly},
		{Do: sim.EditNode, Node: 1, Edit: &raft.Edit{Vote: &two}}, {Do: sim.EditNode, Node: 1, Clear: sim.BothQueues},
		{Do: sim.RunPolicy, Policy: sim.Drain, Count: MaxMoves}, {Do: sim.RunPolicy, Policy: sim.RoundRobin, Count: 5, Nodes: raft.SetOf(1, 3)},
		{Do: sim.RunPolicy, Policy: sim.Drain, Count: 5, Order: sim.Order{3, 1}}, {Do: sim.RunPolicy, Policy: sim.RoundRobin, Count: 5, Order: sim.Order{2}},
		{Do: sim.RunPolicy, Policy: sim.Random, Count: 1}, {Do: sim.RunPolicy, Policy: sim.Timed, Count: 7, Until: &sim.StopCondition{When: sim.Elapsed, Ms: 250}},
		{Do: sim.RunPolicy, Policy: sim.Drain, Count: 9, Until: &sim.StopCondition{When: sim.Elected}},
		{Do: sim.RunPolicy, Policy: sim.Drain, Count: 9, Until: &sim.StopCondition{When: sim.Elected, Node: 2}},
		{Do: sim.RunPolicy, Policy: sim.Drain, Count: 9, Until: &sim.StopCondition{When: sim.Responded}},
		{Do: sim.RunPolicy, Policy: sim.Drain, Count: 9, Until: &sim.StopCondition{When: sim.Committed, Index: 4, AllNodes: true}},
		{Do: sim.RunPolicy, Policy: sim.Drain, Count: 9, Until: &sim.StopCondition{When: sim.Applied, Index: 4, Node: 3}},
		{Do: sim.RunPolicy, Policy: sim.Drain, Count: 9, Until: &sim.StopCondition{When: sim.Sent, Type: raft.AppendEntries, Node: 1}},
		{Do: sim.RunPolicy, Policy: sim.Drain, Count: 9, Until: &sim.StopCondition{When: sim.Handled, Type: raft.ClientReply}, Unrecorded: true},
		{Do: sim.Crash, Node: 2, Unrecorded: true}, {Do: sim.Heal, Unrecorded: true},
	}
	for _, verb := range sim.Verbs {
		hasExample := slices.ContainsFunc(actions, func(a sim.Action) bool { return a.Do == verb })
		if !hasExample && verb != sim.BeginSection { // A section contains steps instead of being one.
			t.Errorf("the action %q is not covered: add its step to stepSpecs and formatStep, and an example to this test", verb)
		}
	}

	state := trace.NewState(3)
	for _, a := range actions {
		text, err := formatStep(a, state)
		if err != nil {
			t.Fatal(err)
		}
		s, err := Parse("one.yaml", []byte("title: T\nsteps:\n  - "+text+"\n"))
		if err != nil {
			t.Fatal(err)
		}
		got, err := s.Sections[0].Steps[0].actions(state)
		if err != nil || len(got) != 1 || asJSON(t, got[0]) != asJSON(t, a) {
			t.Errorf("%s: got %s, %v; want %s", text, asJSON(t, got), err, asJSON(t, a))
		}
	}
}

func asJSON(t *testing.T, v any) string {
	t.Helper()
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// The page omits the network settings if only the timers change.
func TestTimersAreWrittenWithoutNetworkSettings(t *testing.T) {
	a := sim.Action{Do: sim.SetNetwork, Timers: &sim.TimerDurations{ElectionTimeout: &[2]int64{600, 1200}}}
	const want = "network: {timers: {electionTimeout: 600-1200}}"
	if got, err := formatStep(a, trace.NewState(3)); err != nil || got != want {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}
