package compat

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// must returns a value that there must be for the museum to be worth anything.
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

// begin starts a run of a profile's rules, changed by those who want to.
func begin(t testing.TB, profile string, change func(*sim.Config)) *sim.Run {
	t.Helper()
	config := sim.DefaultConfig()
	config.Rules = must[raft.Profile](t)(raft.ProfileNamed(profile)).Rules
	if change != nil {
		change(&config)
	}
	return must[*sim.Run](t)(sim.NewRun(config))
}

// all carries out actions, none of which may fail.
func all(t testing.TB, run *sim.Run, actions ...sim.Action) {
	t.Helper()
	for _, a := range actions {
		if err := run.Apply(a); err != nil {
			t.Fatalf("action %d, %s: %v", len(run.Actions())+1, a.Do, err)
		}
	}
}

// waits returns the first message of a kind that waits for a server.
func waits(t testing.TB, run *sim.Run, to raft.NodeID, kind raft.MessageType) trace.MessageID {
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
	t.Fatalf("no %s waits for %s", kind, to)
	return 0
}

// clicked makes a run of so many clicks as a person makes them.
func clicked(t testing.TB, run *sim.Run, clicks int, seed uint64) *sim.Run {
	t.Helper()
	chance := rand.New(rand.NewPCG(seed, 1))
	for tries := 0; len(run.Actions()) < clicks; tries++ {
		if tries > 100*clicks {
			t.Fatalf("only %d clicks of %d had an effect", len(run.Actions()), clicks)
		}
		_ = run.Apply(click(chance, run.Journal().Last())) // some clicks do nothing
	}
	return run
}

func click(chance *rand.Rand, s *trace.State) sim.Action {
	var waiting []trace.MessageID
	leader := raft.None
	for i := range s.Nodes {
		for _, p := range s.Nodes[i].Inbox.All() {
			waiting = append(waiting, p.ID)
		}
		for _, p := range s.Nodes[i].Outbox.All() {
			waiting = append(waiting, p.ID)
		}
		if s.Nodes[i].Role == raft.Leader && s.Nodes[i].Up {
			leader = raft.NodeID(i)
		}
	}
	node := raft.NodeID(1 + chance.IntN(len(s.Nodes)-1))
	if len(waiting) > 0 && chance.IntN(12) > 0 {
		a := sim.Action{Do: sim.Deliver, Message: waiting[chance.IntN(len(waiting))]}
		switch chance.IntN(20) {
		case 0:
			a.Do = sim.Drop
		case 1:
			a.Do = sim.Duplicate
		case 2:
			a.Do, a.Ms = sim.Delay, 100
		}
		return a
	}
	switch chance.IntN(14) {
	case 0:
		return sim.Action{Do: sim.Crash, Node: node}
	case 1, 2:
		return sim.Action{Do: sim.Restart, Node: node}
	case 3:
		return sim.Action{Do: sim.Isolate, Node: node, Keep: chance.IntN(2) == 0}
	case 4:
		return sim.Action{Do: sim.Heal, Keep: chance.IntN(2) == 0}
	case 5, 6:
		return sim.Action{Do: sim.Timeout, Node: node}
	case 7:
		return sim.Action{Do: sim.Heartbeat, Node: leader}
	case 8:
		return sim.Action{Do: sim.RunPolicy, Policy: sim.Random, Count: 1 + chance.IntN(20)}
	}
	return sim.Action{Do: sim.Ask, Node: leader, Command: fmt.Sprintf("add %c %d", 'x'+rune(chance.IntN(3)), chance.IntN(100)),
		Hold: [...]sim.Holding{sim.HoldNone, sim.HoldAnswer, sim.HoldRequest, sim.HoldBoth}[chance.IntN(4)]}
}

// everyVerb carries out every kind of action, with all that it can be given.
func everyVerb(t testing.TB) *sim.Run {
	t.Helper()
	run := begin(t, "paper", func(c *sim.Config) { c.Nodes, c.HeldSending = 5, true })
	term, vote := raft.Term(7), raft.NodeID(2)
	drain := sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}
	all(t, run, sim.Action{Do: sim.Begin, Title: "Every kind of action: \"<&>\" é"},
		sim.Action{Do: sim.Timeout, Node: 1},
		sim.Action{Do: sim.Send, Node: 1, Count: 2},
		sim.Action{Do: sim.Send, Node: 1})
	to2, to3 := waits(t, run, 2, raft.RequestVote), waits(t, run, 3, raft.RequestVote)
	to4, to5 := waits(t, run, 4, raft.RequestVote), waits(t, run, 5, raft.RequestVote)
	all(t, run, sim.Action{Do: sim.Duplicate, Message: to2})
	copied := run.Journal().Last().Nodes[2].Inbox.At(1).ID
	all(t, run, sim.Action{Do: sim.Reorder, Message: to2, After: copied},
		sim.Action{Do: sim.Deliver, Message: copied},
		sim.Action{Do: sim.Drop, Message: to3},
		sim.Action{Do: sim.Delay, Message: to4, Ms: 100},
		sim.Action{Do: sim.Release, Message: to4},
		sim.Action{Do: sim.Delay, Message: to5},
		sim.Action{Do: sim.Release, Message: to5},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Bounce, Until: &sim.Until{When: sim.Elected, Node: 1}},
		drain,
		sim.Action{Do: sim.Ask, Node: 1, Command: "set x 1", Hold: sim.HoldBoth})
	request := waits(t, run, 1, raft.ClientRequest)
	all(t, run, sim.Action{Do: sim.Deliver, Message: request},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Nodes: raft.SetOf(1, 2), Unrecorded: true},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Random, Until: &sim.Until{When: sim.Committed, Every: true, Index: 2}, Count: 3},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Until: &sim.Until{When: sim.Applied, Node: 3, Index: 1}},
		sim.Action{Do: sim.Heartbeat, Node: 1},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.Until{When: sim.Sent, Type: raft.AppendEntriesReply}},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.Until{When: sim.Handled, Node: 1, Type: raft.AppendEntriesReply}},
		drain,
		sim.Action{Do: sim.Crash, Node: 3}, sim.Action{Do: sim.Wipe, Node: 3}, sim.Action{Do: sim.Restart, Node: 3},
		sim.Action{Do: sim.Isolate, Node: 2, Keep: true},
		sim.Action{Do: sim.Heartbeat, Node: 1}, sim.Action{Do: sim.Send, Node: 1},
		sim.Action{Do: sim.Rejoin, Node: 2, Keep: true}, drain,
		sim.Action{Do: sim.CutLink, Node: 1, To: 4, Keep: true}, sim.Action{Do: sim.Heartbeat, Node: 1}, sim.Action{Do: sim.Send, Node: 1},
		sim.Action{Do: sim.MendLink, Node: 1, To: 4}, drain,
		sim.Action{Do: sim.Partition, Groups: []raft.NodeSet{raft.SetOf(1, 2), raft.SetOf(3)}}, sim.Action{Do: sim.Campaign, Node: 4}, drain,
		sim.Action{Do: sim.Heal}, sim.Action{Do: sim.Campaign, Node: 5}, drain,
		sim.Action{Do: sim.EditNode, Node: 4, Edit: &raft.Edit{Term: &term, Vote: &vote, TruncateFrom: 1}, Clear: sim.BothQueues},
		sim.Action{Do: sim.SetLinks, Links: &sim.Links{LatencyMin: 1, LatencyMax: 40, Loss: 100, Duplicate: 200, Reorder: true}},
		sim.Action{Do: sim.SetTimers, Running: true},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.Until{When: sim.Passed, Ms: 900}},
		sim.Action{Do: sim.SetTimers},
		sim.Action{Do: sim.RunPolicy, Policy: sim.Random, Count: 10})
	return run
}

// everyVerbOfOffice carries out what changes who the servers are, who leads and what is on
// their disks.
func everyVerbOfOffice(t testing.TB) *sim.Run {
	t.Helper()
	run := begin(t, "raftengine", func(c *sim.Config) { c.Disk.Steps, c.Clients.Count = true, 2 })
	drain := sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}
	all(t, run, sim.Action{Do: sim.Timeout, Node: 1}, drain,
		sim.Action{Do: sim.Ask, Node: 1, Command: "set x 1"}, sim.Action{Do: sim.Flush, Node: 1}, drain,
		sim.Action{Do: sim.Join, Node: 4}, drain, sim.Action{Do: sim.Heartbeat, Node: 1}, drain,
		sim.Action{Do: sim.Compact, Node: 3},
		sim.Action{Do: sim.Leave, Node: 3}, drain,
		sim.Action{Do: sim.Transfer, Node: 1, To: 2}, drain,
		sim.Action{Do: sim.Ask, Node: 2, Client: raft.Client + 1, Command: "add x 1", Hold: sim.HoldRequest},
		sim.Action{Do: sim.Retry, Node: 2, Client: raft.Client + 1},
		sim.Action{Do: sim.Crash, Node: 2, Count: 1}, sim.Action{Do: sim.Forget, Client: raft.Client + 1},
		sim.Action{Do: sim.Restart, Node: 2},
		sim.Action{Do: sim.Pause, Node: 1}, sim.Action{Do: sim.Resume, Node: 1},
		sim.Action{Do: sim.SetNode, Node: 1, Own: &sim.NodeSettings{Rules: map[string]bool{"preVote": false}}},
		sim.Action{Do: sim.Campaign, Node: 1}, sim.Action{Do: sim.StepDown, Node: 1}, drain)
	return run
}
