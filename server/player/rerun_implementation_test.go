package player

import (
	"strings"
	"testing"

	"raftplay/raft"
	_ "raftplay/raft/external/builtin"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/budget"
)

// etcd announces a commit at once, so its messages have other IDs from then on.
func TestRerunOnAnotherImplementationMatchesMessages(t *testing.T) {
	scenario, err := lang.Parse("test.yaml", []byte(`
title: Test
rules: {preVote: true}
steps:
  - timeout: N-1
  - drain
  - heartbeat: N-1
  - drop: {from: N-1, to: N-3}
  - stepDown: N-1
`))
	if err != nil {
		t.Fatal(err)
	}
	player, err := scenario.Play()
	if err != nil {
		t.Fatal(err)
	}
	original := player.Run()
	config, err := original.Config().WithImplementation("etcd")
	if err != nil {
		t.Fatal(err)
	}
	result, err := Rerun(original, lang.Untitled(original.Config()), config, budget.Unlimited())
	if err != nil {
		t.Fatal(err)
	}
	nodes := result.Run.Journal().Last().Nodes
	if last := result.Run.LastAction(); last.Do != sim.Drop || nodes[1].Role != raft.Leader || nodes[2].Inbox.Len() != 1 || nodes[3].Inbox.Len() != 0 {
		t.Errorf("the rerun ended with %+v and did not drop the heartbeat to N-3", last)
	}
	if !strings.Contains(result.StopReason, "not possible on this implementation") {
		t.Errorf("StopReason = %q", result.StopReason)
	}
}

// etcd announces a commit at once, so its election takes more deliveries than Raftplay's.
func TestRerunReportsSkippedActions(t *testing.T) {
	own := sim.DefaultConfig()
	config, err := own.WithImplementation("etcd")
	if err != nil {
		t.Fatal(err)
	}
	original, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	if err := original.Apply(sim.Action{Do: sim.Timeout, Node: 1}); err != nil {
		t.Fatal(err)
	}
	for original.Apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 1}) == nil {
	}
	if err := original.Apply(sim.Action{Do: sim.Crash, Node: 1}); err != nil {
		t.Fatal(err)
	}
	result, err := Rerun(original, lang.Untitled(config), own, budget.Unlimited())
	if err != nil {
		t.Fatal(err)
	}
	beforeCrash := [2]int{original.ActionCount() - 1, result.Run.ActionCount() - 1}
	if n := len(result.Shifts); n == 0 || result.Shifts[n-1] != beforeCrash {
		t.Errorf("Shifts = %v, want a list that ends with %v", result.Shifts, beforeCrash)
	}
}
