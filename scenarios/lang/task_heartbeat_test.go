package lang

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/tests/testenv"
)

// Time stands still in a task, so a leader sends a heartbeat only if the task allows one. Without it, a reader can
// do everything right and then wait forever for an entry that a real leader would send.
func TestTasksOfferHeartbeats(t *testing.T) {
	for _, name := range testenv.Sample(scenarios.List()) {
		s, err := Load(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, run := range s.Runs() {
			for _, stall := range findStalls(t, run) {
				t.Errorf("%s: %s: add \"heartbeat: any\" to \"allowed\"", name, stall)
			}
		}
	}
}

func TestFindStalls(t *testing.T) {
	const source = `
title: Commit an entry
steps:
  - timeout: N-1
  - drain
  - task:
      goal: Commit an entry.
      conditions: [{description: It is committed, expect: {commit: {N-1: 2}}}]
      allowed: {%s}
      solution: [request: {node: N-1, command: set x 1}, drain]
`
	for allowed, want := range map[string]int{
		"request: 1, drain: any":                            0,
		"request: 1, drain: any, drop: any":                 1,
		"request: 1, drain: any, crash: any, restart: any":  1,
		"request: 1, drain: any, drop: any, heartbeat: any": 0,
	} {
		s, err := Parse("stall.yaml", fmt.Appendf(nil, source, allowed))
		if err != nil {
			t.Fatal(err)
		}
		if stalls := findStalls(t, s); len(stalls) != want {
			t.Errorf("with {%s}, the stalls are %q, want %d", allowed, stalls, want)
		}
	}
}

// findStalls describes each task of s in which a leader can have something to send but no way to send it.
func findStalls(t *testing.T, s *Scenario) (stalls []string) {
	p, err := s.NewPlayer()
	for err == nil && !p.Done() {
		_, err = p.Step()
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, task := range p.ReachedTasks() {
		if slices.ContainsFunc(task.Allowed, func(a AllowedAction) bool { return a.Do == sim.Heartbeat }) {
			continue
		}
		run, err := p.Run().Fork(task.Event)
		if err != nil {
			t.Fatal(err)
		}
		checker := invariant.NewChecker(run.Config().Nodes)
		for e := range run.Journal().Events(0) {
			checker.Check(e)
		}
		if moves, found := walkToStall(task.NewAttempt(run).NewSearch(run, checker, func() {})); found {
			stalls = append(stalls, fmt.Sprintf("in the task %q, only a heartbeat can make progress after %v", task.Goal, moves))
		}
	}
	return stalls
}

// walkToStall takes random allowed actions, with a fixed seed, until the cluster waits for a heartbeat.
func walkToStall(s *TaskSearch) (moves []string, found bool) {
	const walks, movesPerWalk = 600, 12
	random := rand.New(rand.NewPCG(1, 1))
	s.workLeft = math.MaxInt
	for range walks {
		state, moves := s.root, []string{}
		for range movesPerWalk {
			actions, _ := s.listActions(state)
			actions = append(actions, pickOpenEndedActions(state, random)...)
			if len(actions) == 0 {
				break
			}
			action := actions[random.IntN(len(actions))]
			next, err := s.cloneAndApply(state, action)
			if err != nil {
				continue
			}
			if next.attempt.solvedAt > 0 || next.attempt.deadEndAt > 0 {
				break
			}
			state, moves = next, append(moves, fmt.Sprintf("%s %s", stepName(action), action.Node))
			if awaitsHeartbeat(state.run) {
				return moves, true
			}
		}
	}
	return nil, false
}

// pickOpenEndedActions returns a request, a join and a partition, if the task allows them. A search takes these only
// from the solution.
func pickOpenEndedActions(state taskState, random *rand.Rand) []sim.Action {
	nodes := len(state.run.Journal().Last().Nodes) - 1
	node := raft.NodeID(1 + random.IntN(nodes))
	actions := []sim.Action{
		{Do: sim.Request, Node: node, Command: "set x 1"},
		{Do: sim.Request, Node: node, Command: fmt.Sprintf("join N-%d", nodes+1)},
		{Do: sim.Partition, Groups: []raft.NodeSet{raft.NodeSet(0).With(node)}},
	}
	return slices.DeleteFunc(actions, func(a sim.Action) bool { return state.attempt.CheckAction(state.run, a) != "" })
}

// awaitsHeartbeat reports whether no message is pending, and the heartbeat of some leader would change a log or a role.
func awaitsHeartbeat(run *sim.Run) bool {
	if len(pendingMessages(run.Journal().Last())) > 0 {
		return false
	}
	heartbeats, _ := listCandidates(run, sim.Heartbeat)
	return slices.ContainsFunc(heartbeats, func(heartbeat sim.Action) bool {
		after := run.Clone()
		if after.Apply(heartbeat) != nil || after.Apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}) != nil {
			return false
		}
		return describeLogsAndRoles(after) != describeLogsAndRoles(run)
	})
}

func describeLogsAndRoles(run *sim.Run) (text string) {
	state := run.Journal().Last()
	for id := raft.NodeID(1); int(id) < len(state.Nodes); id++ {
		node := nodeState(state, id)
		text += fmt.Sprintln(node.Role, node.Log.Entries)
	}
	return text
}
