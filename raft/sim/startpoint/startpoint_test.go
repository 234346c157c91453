package startpoint_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	_ "raftplay/raft/external/builtin"
	"raftplay/raft/sim"
	"raftplay/raft/sim/startpoint"
	"raftplay/raft/trace"
)

// claims holds a check of each description. It is keyed by the text, so a reworded description needs a new claim.
var claims = map[string]func(t *testing.T, run *sim.Run){
	"There is no leader yet, and the logs are empty.": func(t *testing.T, run *sim.Run) {
		for _, n := range nodes(run) {
			if n.Role == raft.Leader || len(n.Log.Entries) > 0 {
				t.Errorf("%s is a %s with %d entries", n.ID, n.Role, len(n.Log.Entries))
			}
		}
	},
	"Every node has applied two commands.": func(t *testing.T, run *sim.Run) {
		leader := onlyLeader(t, run)
		for _, n := range nodes(run) {
			applied := 0
			for _, e := range n.Log.Entries[:n.LastApplied-n.Log.SnapshotIndex] {
				if strings.HasPrefix(e.Command, "set ") {
					applied++
				}
			}
			if applied != 2 || n.CurrentTerm != leader.CurrentTerm {
				t.Errorf("%s has applied %d commands and is in term %d, but the leader's term is %d", n.ID, applied, n.CurrentTerm, leader.CurrentTerm)
			}
		}
		if play(t, run); onlyLeader(t, run).CurrentTerm != leader.CurrentTerm {
			t.Error("the leader lost its term when the cluster ran")
		}
	},
	"One follower has entries that must be replaced.": func(t *testing.T, run *sim.Run) {
		leader := onlyLeader(t, run)
		// countForeign returns the number of entries in a node's log that the leader does not have.
		countForeign := func(n trace.NodeState) (count int) {
			for i, e := range n.Log.Entries {
				if i >= len(leader.Log.Entries) || leader.Log.Entries[i].Term != e.Term {
					count++
				}
			}
			return count
		}
		conflicting := slices.DeleteFunc(nodes(run), func(n trace.NodeState) bool { return countForeign(n) == 0 })
		if len(conflicting) != 1 || !conflicting[0].Up || conflicting[0].Role != raft.Follower || countForeign(conflicting[0]) < 2 {
			t.Fatalf("the nodes with conflicting entries are %+v", conflicting)
		}
		follower := conflicting[0].ID - 1
		play(t, run)
		if leader = onlyLeader(t, run); countForeign(nodes(run)[follower]) > 0 {
			t.Errorf("%s still has its entries after the cluster ran", nodes(run)[follower].ID)
		}
	},
	"A partition has just cut off the leader.": func(t *testing.T, run *sim.Run) {
		leader, links := onlyLeader(t, run).ID, run.Journal().Last().Links
		for _, from := range nodes(run) {
			for _, to := range nodes(run) {
				if isCut := links[from.ID][to.ID] != 0; isCut != ((from.ID == leader) != (to.ID == leader)) {
					t.Errorf("%s leads, and the link from %s to %s has the state %v", leader, from.ID, to.ID, links[from.ID][to.ID])
				}
			}
		}
	},
}

func nodes(run *sim.Run) []trace.NodeState { return slices.Clone(run.Journal().Last().Nodes[1:]) }

func onlyLeader(t *testing.T, run *sim.Run) trace.NodeState {
	t.Helper()
	leaders := slices.DeleteFunc(nodes(run), func(n trace.NodeState) bool { return n.Role != raft.Leader })
	if len(leaders) != 1 {
		t.Fatalf("there are %d leaders", len(leaders))
	}
	return leaders[0]
}

// play lets the cluster run for two seconds.
func play(t *testing.T, run *sim.Run) {
	t.Helper()
	if err := run.Apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: 2000}}); err != nil {
		t.Fatal(err)
	}
}

func reach(t *testing.T, point startpoint.Point, settings sim.Settings) (*sim.Run, error) {
	t.Helper()
	config, err := settings.Config()
	if err != nil {
		t.Fatal(err)
	}
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	return run, point.Reach(run, func() bool { return true })
}

func TestEveryDescriptionIsTrueOrTheClusterIsTooSmall(t *testing.T) {
	variants := map[string]sim.Settings{
		"etcd":           {Implementation: "etcd"},
		"etcd-prevote":   {Implementation: "etcd-prevote"},
		"batches":        {Params: sim.Params{MaxEntries: new(startpoint.BatchSize)}},
		"running timers": {Timers: &sim.TimerSettings{Mode: "running"}},
		"slow disks":     {Disk: &sim.DiskSettings{Mode: "buffered"}},
		"held messages":  {SendMode: "manual"},
		"client retries": {Clients: &sim.ClientSettings{Timeout: new(int64(100))}},
		"duplication":    {Network: &sim.NetworkSettings{DuplicatePercent: new(sim.Percent(20)), Reorder: new(true)}},
	}
	for _, profile := range raft.Profiles {
		variants[profile.Name] = sim.Settings{Profile: profile.Name}
	}
	for _, point := range startpoint.Points {
		for name, settings := range variants {
			for size := 1; size <= 9; size++ {
				t.Run(fmt.Sprintf("%s/%s/%d", point.Name, name, size), func(t *testing.T) {
					settings.Nodes = &size
					run, err := reach(t, point, settings)
					if size < point.MinNodes {
						if err == nil || !strings.Contains(err.Error(), fmt.Sprintf("at least %d nodes", point.MinNodes)) {
							t.Fatalf("got the error %v", err)
						}
						return
					}
					if err != nil {
						t.Fatal(err)
					}
					stopsTimers := func(a sim.Action) bool { return a.Do == sim.SetTimers && !a.Running }
					keepsTimersRunning := run.Journal().Last().Running && !slices.ContainsFunc(run.Actions(), stopsTimers)
					if run.ActionCount() > 0 && !keepsTimersRunning {
						t.Error("the timers do not run throughout")
					}
					claims[point.Description](t, run)
				})
			}
		}
	}
}

func TestAClusterThatCannotElectALeaderIsRefused(t *testing.T) {
	for _, point := range startpoint.Points[1:] {
		_, err := reach(t, point, sim.Settings{Network: &sim.NetworkSettings{LossPercent: new(sim.Percent(100))}})
		if err == nil || !strings.Contains(err.Error(), "no leader was elected") {
			t.Errorf("%s: got the error %v", point.Name, err)
		}
	}
}
