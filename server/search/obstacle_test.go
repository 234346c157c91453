package search

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftplay/raft"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/tests/randomrun"
	"raftplay/tests/testenv"
)

// Whenever a goal is reported as out of reach, a real search does not reach it either.
func TestObstaclesAgreeWithSearches(t *testing.T) {
	goals := []string{
		"a command is committed", "a command is removed", "a leader is elected", "a leader steps down",
		"two nodes lead at the same time", "a snapshot is installed", "the membership changes", "Linearizability",
		"{leaders: one}", "{roles: {N-1: down}}", "{stateMachine: {N-1: {x: 1}}}", "{log: {N-1: [1, 1]}}",
		"{log: {some: [1, 1, 2]}}", "{term: {some: 3}}", "{responses: [retry]}", "{log: {N-1: [1, 2]}}",
		"{log: {N-1: [2, 1]}}", "{log: {N-1: [1, 1, 1]}}", "{log: {N-1: [snapshot 1]}}", "{log: {N-1: [1-2, at most 2]}}",
	}
	for n := 1; n <= 4; n++ {
		goals = append(goals, fmt.Sprintf("{term: {N-1: %d}}", n),
			fmt.Sprintf("{commit: {N-1: at least %d}}", n), fmt.Sprintf("{term: at most %d, applied: %[1]d}", n))
	}
	obstacles, reached := 0, 0
	for seed := range testenv.SampleSize(uint64(400)) {
		rng := rand.New(rand.NewPCG(seed, 0))
		run := randomStart(t, rng)
		rarely := func() int { return rng.IntN(5) / 4 }
		request := Request{Bounds: modelcheck.Bounds{Terms: rng.IntN(4), Log: rng.IntN(4), States: 500},
			Budget: modelcheck.Budget{
				Timeouts: rng.IntN(3), Heartbeats: rarely(), Crashes: rarely(), Duplicates: rarely(), Snapshots: rarely(),
				Transfers: rarely(), Retries: rarely(), Commands: []string{"set x 1", "get x"}[:rng.IntN(3)],
			}}
		var all modelcheck.Options
		blocked := map[string]*modelcheck.Obstacle{}
		for _, request.Goal = range goals {
			opts, err := request.Options(run)
			if err != nil {
				t.Fatal(err)
			}
			if obstacle := modelcheck.FindObstacle(opts); obstacle != nil {
				blocked[opts.Goals[0].Name] = obstacle
			}
			opts.Goals, opts.AnyGoal, opts.Workers = append(all.Goals, opts.Goals...), false, 1
			all = opts
		}
		result, err := modelcheck.Search(t.Context(), all)
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		for _, found := range result.Counterexamples {
			if obstacle := blocked[found.Goal.Name]; obstacle != nil {
				t.Errorf("seed %d: %q is reached despite %+v\n%s", seed, found.Goal.Name, obstacle, DescribeScope(all))
			}
		}
		obstacles, reached = obstacles+len(blocked), reached+len(result.Counterexamples)
	}
	if testenv.IsSample() {
		return // A sample is too small to reach every case.
	}
	if t.Logf("%d obstacles, %d goals reached", obstacles, reached); obstacles < 500 || reached < 500 {
		t.Error("the test exercises too few cases")
	}
}

// randomStart returns a short random run of a small cluster with random rules.
func randomStart(t *testing.T, rng *rand.Rand) *sim.Run {
	config := sim.DefaultConfig()
	config.Nodes, config.Rules = 1+rng.IntN(3), raft.Profiles[rng.IntN(5)%len(raft.Profiles)].Rules
	config.Rules.LeaderNoOp = config.Rules.LeaderNoOp && rng.IntN(3) > 0
	if rule := raft.RuleList[rng.IntN(len(raft.RuleList))]; rule.Kind == raft.Safety {
		config.SetRule(rule, false)
	}
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	if rng.IntN(2) == 0 { // Start with a leader.
		_, _ = run.Apply(sim.Action{Do: sim.Timeout, Node: 1}), run.Apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Drain})
	}
	mix := randomrun.Mix{}.Verbs(1, sim.Timeout, sim.Crash, sim.Compact).Moves(1, randomrun.Request("set x 2"),
		randomrun.Always(sim.Action{Do: sim.Timeout, Node: 1}), randomrun.Always(sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}),
		randomrun.Always(sim.Action{Do: sim.Request, Node: 1, Command: "set x 1", Hold: sim.HoldRequest}))
	randomrun.Generator{Rand: rng, Mix: mix}.Try(run, rng.IntN(5))
	return run
}

// With the derived budget, random search builds a log that is far too deep for exhaustive search.
func TestDerivedBudgetReachesRequiredLog(t *testing.T) {
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	opts, err := Request{Goal: "{log: {N-1: [1,1,3,3,5]}}", Auto: true, Budget: Presets[0].Budget, Bounds: Presets[0].Bounds}.Options(run)
	if err != nil || modelcheck.FindObstacle(opts) != nil {
		t.Fatal(err, modelcheck.FindObstacle(opts))
	}
	opts.Bounds.States = 300_000
	result, err := modelcheck.Swarm(t.Context(), opts, 1)
	if err != nil || len(result.Counterexamples) == 0 {
		t.Fatalf("no trace in %d states: %v", result.States, err)
	}
	for _, action := range result.Counterexamples[0].Actions {
		if err := run.Apply(action); err != nil {
			t.Fatal(err)
		}
	}
	if log := run.Journal().Last().Nodes[1].Log; log.LastIndex() != 5 || log.Entries[4].Term != 5 {
		t.Errorf("the trace ends with the log %v", log.Entries)
	}
}
