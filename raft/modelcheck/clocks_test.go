package modelcheck

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

// timelessFingerprint returns the fingerprint of a node with its deadlines relative to now.
func timelessFingerprint(node engine.Node, now int64) uint64 {
	node = node.Clone()
	if r, ok := node.(engine.Reducer); ok {
		r.Elapse(0, now)
	}
	return node.Fingerprint()
}

// leaseRun returns a run in which N-1 has just acquired a lease at 0 ms, followed by the given steps.
// The header holds further top-level keys of the scenario, and rules holds further rules.
func leaseRun(t *testing.T, header, rules, steps string) *sim.Run {
	t.Helper()
	if !strings.Contains(rules, "leaderStickiness") {
		rules = "leaderStickiness: true, " + rules
	}
	return runScenario(t, fmt.Appendf(nil, `title: A lease
%s
rules: {readIndex: true, leaseReads: true, %s}
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, drain, {heartbeat: N-1}, drain, %s]
`, header, rules, steps))
}

// runScenario returns the run of the scenario with the given source.
func runScenario(t *testing.T, source []byte) *sim.Run {
	t.Helper()
	scenario, err := lang.Parse("lease.yaml", source)
	if err != nil {
		t.Fatal(err)
	}
	run := scenarioStart(t, scenario)
	applyAll(t, run, scenario.Actions()...)
	return run
}

// staleReadSearch returns the options of a search for a stale read after a write. To keep the search
// small, it cuts N-1 off from N-3, and also from N-2 unless the budget has heartbeats or transfers.
// With heartbeats, messages arrive in order.
func staleReadSearch(t *testing.T, run *sim.Run, budget Budget) Options {
	t.Helper()
	if budget.Heartbeats+budget.Transfers == 0 {
		applyAll(t, run, sim.Action{Do: sim.Isolate, Node: 1})
	} else {
		applyAll(t, run, sim.Action{Do: sim.CutLink, Node: 1, To: 3}, sim.Action{Do: sim.CutLink, Node: 3, To: 1})
	}
	budget.Commands = []string{"set x 2", "get x"}
	return Options{Start: run, Goals: ViolationGoals(invariant.Linearizability), Budget: budget, InOrder: budget.Heartbeats > 0, Bounds: Bounds{States: 400_000}}
}

// expectHonestTimers replays actions after start and fails if one of them fires an election timer early.
func expectHonestTimers(t *testing.T, start *sim.Run, actions []sim.Action) {
	t.Helper()
	cluster := start.Cluster().Clone()
	for i, a := range actions {
		if a.Do == sim.Timeout && cluster.TimeUntilElectionTimeout(a.Node) > 0 {
			t.Errorf("action %d fires the timer of %s %d ms early: %+v", i+1, a.Node, cluster.TimeUntilElectionTimeout(a.Node), actions)
		}
		if err := cluster.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
}

// expectStaleRead checks that the search is complete and finds no trace, or that it finds a stale read
// that replays with honest timers.
func expectStaleRead(t *testing.T, opts Options, want bool) {
	t.Helper()
	result := mustSearch(t, opts)
	t.Logf("%d states", result.States)
	if found := len(result.Counterexamples) > 0; found != want || result.StopReason != "" {
		t.Fatalf("found a stale read: %t, want %t (stop reason %q): %+v", found, want, result.StopReason, result.Counterexamples)
	}
	for _, ce := range result.Counterexamples {
		expectHonestTimers(t, opts.Start, ce.Actions)
		if !violatesOnReplay(t, opts.Start, ce) {
			t.Errorf("the trace violates nothing in the simulator: %+v", ce.Actions)
		}
	}
}

func TestLeaseIsSafeExactlyWhenItsAssumptionsHold(t *testing.T) {
	testenv.SkipIfShort(t)
	const slowLeader = "overrides: {N-1: {clockSpeed: 0.7}}" // The lease lasts 175 ms, and the followers wait 150 ms.
	once := Budget{Timeouts: 1}
	for name, c := range map[string]struct {
		header, rules, steps string
		budget               Budget
		stale                bool
	}{
		"correct clocks":                  {budget: Budget{Timeouts: 2}},
		"correct clocks with a renewal":   {budget: Budget{Timeouts: 1, Heartbeats: 1}},
		"correct clocks with a wait step": {budget: Budget{Timeouts: 1, Waits: 1}},
		"slow leader":                     {header: slowLeader, budget: once, stale: true},
		"slow leader with a wait step":    {header: slowLeader, budget: Budget{Timeouts: 1, Waits: 1}, stale: true},
		"slow leader with a larger bound": {header: slowLeader, rules: "clockDrift: 300", budget: once},
		"clock that slows down later":     {steps: "{override: {node: N-1, clockSpeed: 0.7}}", budget: Budget{Timeouts: 1, Heartbeats: 1}, stale: true},
		"one fast follower":               {header: "overrides: {N-2: {clockSpeed: 2}}", budget: once},
		"one fast follower and a renewal": {header: "overrides: {N-2: {clockSpeed: 2}}", budget: Budget{Timeouts: 1, Heartbeats: 1}, stale: true},
		"short timeouts on the followers": {
			header: "overrides: {N-2: {electionTimeout: 60-90}, N-3: {electionTimeout: 70-90}}",
			budget: Budget{Timeouts: 1, Heartbeats: 1},
		},

		// Without stickiness, the first lease still ends before any timer can fire.
		"no stickiness":               {rules: "leaderStickiness: false", budget: once},
		"no stickiness and a renewal": {rules: "leaderStickiness: false", budget: Budget{Timeouts: 1, Heartbeats: 1}, stale: true},
		"one node without stickiness": {header: "overrides: {N-2: {rules: {leaderStickiness: false}}}", budget: Budget{Timeouts: 1, Heartbeats: 1}, stale: true},

		"restart":                          {budget: Budget{Timeouts: 1, Crashes: 1}},
		"restart of the voter":             {steps: "{wait: 100}, {isolate: N-3}, {heartbeat: N-1}, drain, heal, {crash: N-2}", budget: once},
		"transfer":                         {budget: Budget{Transfers: 1}},
		"transfer that keeps the lease":    {rules: "leaseEndsWithTransfer: false", budget: Budget{Transfers: 1}, stale: true},
		"partly used lease":                {steps: "{wait: 100}", budget: once},
		"partly used lease, slow leader":   {header: slowLeader, steps: "{wait: 174}", budget: once, stale: true},
		"expired lease, slow leader":       {header: slowLeader, steps: "{wait: 175}", budget: once},
		"production":                       {header: "profile: production", budget: once},
		"production, slow leader":          {header: "profile: production\n" + slowLeader, budget: once, stale: true},
		"buffered disks":                   {header: "disk: buffered", budget: once},
		"buffered disks, slow leader":      {header: "disk: buffered\n" + slowLeader, budget: once, stale: true},
		"voter that waits past the lease":  {header: "overrides: {N-1: {clockSpeed: 0.7}, N-2: {electionTimeout: 175-300}}", budget: once},
		"voter that waits almost as long":  {header: "overrides: {N-1: {clockSpeed: 0.7}, N-2: {electionTimeout: 174-300}}", budget: once, stale: true},
		"timers that ran before the start": {steps: "{timers: running}, {wait: 120}", budget: once},
	} {
		t.Run(name, func(t *testing.T) {
			expectStaleRead(t, staleReadSearch(t, leaseRun(t, c.header, c.rules, c.steps), c.budget), c.stale)
		})
	}
}

// The checker used to report a stale read after 13 steps, in which two timers fired at 0 ms.
func TestCorrectLeaseHasNoViolation(t *testing.T) {
	source, err := os.ReadFile("testdata/safe-lease.yaml")
	if err != nil {
		t.Fatal(err)
	}
	opts := staleReadSearch(t, runScenario(t, source), Budget{Timeouts: 3})
	opts.Goals = ViolationGoals(invariant.Invariants[:]...)
	expectStaleRead(t, opts, false)
}

// A stale read exists if and only if the lease outlasts the followers' timeout by at least 1 ms.
func TestStaleReadAppearsAtTheDriftBound(t *testing.T) {
	for _, c := range []struct {
		leader, followers float64
		stale             bool
	}{{0.9, 1.1, false}, {0.89, 1.1, true}, {0.9, 1.12, true}, {0.815, 1, false}, {0.81, 1, true}, {1, 1.22, false}, {1, 1.24, true}, {1.5, 0.5, false}} {
		t.Run(fmt.Sprint(c.leader, " and ", c.followers), func(t *testing.T) {
			run := leaseRun(t, fmt.Sprintf("overrides: {N-1: {clockSpeed: %g}, N-2: {clockSpeed: %g}, N-3: {clockSpeed: %[2]g}}", c.leader, c.followers), "", "")
			nodes := run.Journal().Last().Nodes
			if outlasts := nodes[1].LeaseUntil > nodes[2].ContactUntil; outlasts != c.stale {
				t.Fatalf("the lease lasts until %d ms, and the followers wait until %d ms", nodes[1].LeaseUntil, nodes[2].ContactUntil)
			}
			expectStaleRead(t, staleReadSearch(t, run, Budget{Timeouts: 1}), c.stale)
		})
	}
}

// N-3 is the only node that can win, and it needs the vote of N-2, which acknowledges the lease and
// is free to vote 150 ms later. The lease of 175 ms reaches that far only if it starts after the long
// timeout of N-3 has almost passed.
func TestLeaseCanStartAfterAWait(t *testing.T) {
	run := leaseRun(t, "overrides: {N-1: {clockSpeed: 0.7}, N-3: {electionTimeout: 900-1000}}", "", "")
	opts := staleReadSearch(t, run, Budget{Timeouts: 1, Heartbeats: 1})
	expectStaleRead(t, opts, true)
	s, err := newSearch(t.Context(), opts)
	if err != nil {
		t.Fatal(err)
	}
	w := s.newWorker()
	w.loadState(s.frontier[0])
	w.expandState()
	heartbeat := stepHeartbeat.newStep(1, 0) | afterWait
	if !slices.ContainsFunc(w.out.successors, func(next successor) bool { return next.step == heartbeat }) || s.waitBefore(heartbeat, run.Cluster()) != 900 {
		t.Error("the leader cannot renew its lease at 900 ms")
	}
}

// The simulator runs a failover with random clock speeds and timeouts, and with random pauses between
// its stages. Whenever that produces a stale read, the search must find one too, with no budget for waits.
func TestSearchFindsStaleReadsOfRandomlyTimedRuns(t *testing.T) {
	testenv.SkipIfShort(t)
	staleRuns := 0
	for seed := uint64(0); staleRuns < 4; seed++ {
		if seed == 1000 {
			t.Fatalf("only %d runs have a stale read", staleRuns)
		}
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			rng := rand.New(rand.NewPCG(seed, 1))
			var overrides []string
			for id := 1; id <= 3; id++ {
				overrides = append(overrides,
					fmt.Sprintf("N-%d: {clockSpeed: %g, electionTimeout: %d-900}", id, pick(rng, 0.6, 0.8, 0.9, 1, 1.1, 1.3), pick(rng, 100, 150, 400)))
			}
			opts := staleReadSearch(t, leaseRun(t, "overrides: {"+strings.Join(overrides, ", ")+"}", "", ""), Budget{Timeouts: 1, Heartbeats: 1})
			run, err := opts.Start.Fork(opts.Start.Journal().Len())
			if err != nil {
				t.Fatal(err)
			}
			wait := func(ms int64) { applyAll(t, run, waitActions(run, ms+1+rng.Int64N(10))...) }
			wait(rng.Int64N(700))
			applyAll(t, run, sim.Action{Do: sim.Heartbeat, Node: 1}, drain, sim.Action{Do: sim.Isolate, Node: 1})
			wait(max(run.Cluster().TimeUntilElectionTimeout(2), run.Cluster().TimeUntilElectionTimeout(3)))
			applyAll(t, run, sim.Action{Do: sim.Timeout, Node: 3}, drain, sim.Action{Do: sim.Request, Node: 3, Command: "set x 2"}, drain)
			wait(0)
			applyAll(t, run, sim.Action{Do: sim.Request, Node: 1, Command: "get x"})
			if len(newReplayer(run, func() {}, Goal{}).checker.Violations()) > 0 {
				staleRuns++
				expectStaleRead(t, opts, true)
			}
		})
	}
}

// A follower votes for another node once its election timeout has passed, with or without a budget
// for waits.
func TestLeaderStickinessExpires(t *testing.T) {
	for name, change := range map[string]func(*sim.Config){
		"stickiness": func(c *sim.Config) { c.Rules.LeaderStickiness = true },
		"pre-vote":   func(c *sim.Config) { c.Rules.PreVote = true },
		"production": func(c *sim.Config) { c.Rules = raft.Profiles[1].Rules },
	} {
		for waits := range 2 {
			run := newRunWithLeader(t, change)
			result := mustSearch(t, Options{Start: run, Goals: transitionGoal(t, "two nodes lead at the same time"), Budget: Budget{Timeouts: 1, Waits: waits}})
			if len(result.Counterexamples) == 0 {
				t.Fatalf("%s, waits=%d: no second leader is elected", name, waits)
			}
			expectHonestTimers(t, run, result.Counterexamples[0].Actions)
		}
	}
}

// Removing the wait would leave a shorter trace that still violates the invariant, but only because
// a timer fires early.
func TestShrinkAndExplainKeepTheWaitForATimeout(t *testing.T) {
	opts := staleReadSearch(t, leaseRun(t, "", "leaderStickiness: false", ""), Budget{Timeouts: 1, Heartbeats: 1})
	found := mustSearch(t, opts).Counterexamples[0]
	short, err := Shrink(t.Context(), opts, found, 20_000)
	if err != nil || short.Steps != found.Steps {
		t.Fatalf("a shortest trace of %d steps was shrunk to %d (error %v)", found.Steps, short.Steps, err)
	}
	expectHonestTimers(t, opts.Start, short.Actions)
	explanation, err := Explain(opts.Start, found)
	if err != nil || explanation.HasRedundantStep || !strings.Contains(strings.Join(explanation.Reasons, "\n"), "has not elapsed yet") {
		t.Errorf("the explanation does not justify the wait: %+v, %v", explanation, err)
	}
}

func TestTimeDoesNotPassWithoutRulesThatReadClocks(t *testing.T) {
	run := newRunWithLeader(t, func(c *sim.Config) { c.Rules.CheckQuorum = true })
	result := mustSearch(t, Options{Start: run, Goals: transitionGoal(t, "two nodes lead at the same time"), Budget: Budget{Timeouts: 1}})
	if actions := result.Counterexamples[0].Actions; len(actions) != 3 {
		t.Errorf("want a timeout and two deliveries: %+v", actions)
	}
}
