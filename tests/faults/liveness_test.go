package faults

import (
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// heal removes all faults: it resumes and restarts every node, clears overrides, repairs the
// network and starts the timers.
func (a *harness) heal() {
	for id := raft.NodeID(1); int(id) < len(a.state.Nodes); id++ {
		for _, verb := range []sim.Verb{sim.Resume, sim.Restart, sim.Override} {
			a.apply(step{Action: sim.Action{Do: verb, Node: id}})
		}
	}
	a.apply(step{Action: sim.Action{Do: sim.Heal}})
	a.restoreLinkDefaults()
	a.apply(step{Action: sim.Action{Do: sim.SetLinks, Links: &sim.Links{LatencyMin: 1, LatencyMax: 5}}})
	a.apply(step{Action: sim.Action{Do: sim.SetTimers, Running: true}})
}

func (a *harness) wait(ms int64) {
	a.apply(step{Action: sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: ms}}})
}

// stopRemovedNodes crashes the nodes that are no longer members, because a removed node that does
// not know it can disrupt the cluster (§6). It waits until the change is committed, since the nodes
// may be needed until then.
func (a *harness) stopRemovedNodes() {
	leader := a.leader()
	if leader == nil || leader.Configuration.Old != 0 || leader.CommitIndex < leader.Log.LastIndex() {
		return
	}
	for id := raft.NodeID(1); int(id) < len(a.state.Nodes); id++ {
		if !leader.Configuration.Voters.Has(id) {
			a.apply(step{Action: sim.Action{Do: sim.Crash, Node: id}})
		}
	}
}

// leader returns the running leader with the highest term, or nil.
func (a *harness) leader() *trace.NodeState {
	var newest *trace.NodeState
	for i := range a.state.Nodes {
		if n := &a.state.Nodes[i]; n.Up && n.Role == raft.Leader && (newest == nil || n.CurrentTerm > newest.CurrentTerm) {
			newest = n
		}
	}
	return newest
}

// After all faults are healed, the cluster elects a leader, commits its whole log on every member
// and commits a new command. Runs in which the raftengine profile has already violated an invariant
// are skipped.
func TestClusterMakesProgressAfterHealing(t *testing.T) {
	for _, profile := range raft.Profiles {
		t.Run(profile.Name, func(t *testing.T) {
			t.Parallel()
			checked, seeds := 0, scaled(300)
			for seed := uint64(1); seed <= uint64(seeds); seed++ {
				_, a := generateSchedule(seed, func(c *sim.Config) {
					after, chunk := c.Rules.SnapshotAfter, c.Rules.ChunkSize
					c.Rules = profile.Rules
					c.Rules.SnapshotAfter, c.Rules.ChunkSize = after, chunk
					c.Overrides, c.Clients.Timeout = sim.DefaultConfig().Overrides, 0
				})
				a.heal()
				for range 5 {
					a.wait(2500)
					a.stopRemovedNodes()
				}
				if leader := a.leader(); leader != nil {
					a.apply(step{Action: sim.Action{Do: sim.Request, Node: leader.ID, Command: "add healed 1"}})
					a.wait(2000)
				}
				if len(a.checker.Violations()) > 0 {
					if profile.Name != "raftengine" {
						t.Fatalf("seed %d: %s", seed, a.checker.Violations()[0])
					}
					continue
				}
				checked++
				leader := a.leader()
				if leader == nil {
					t.Errorf("seed %d: no leader", seed)
					continue
				}
				for _, id := range leader.Configuration.Members().IDs() {
					if n := &a.state.Nodes[id]; valueAt(n, "healed") != "1" || n.CommitIndex != leader.Log.LastIndex() {
						t.Errorf("seed %d: %s is leader of term %d, but %s has healed = %q and has committed %d of %d entries",
							seed, leader.ID, leader.CurrentTerm, id, valueAt(n, "healed"), n.CommitIndex, leader.Log.LastIndex())
					}
				}
			}
			if checked < seeds/3 {
				t.Errorf("only %d runs were checked", checked)
			}
		})
	}
}

func valueAt(n *trace.NodeState, key string) string {
	for _, p := range n.StateMachine {
		if p.Key == key {
			return p.Value
		}
	}
	return ""
}
