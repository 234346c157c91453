package search

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/tests/testenv"
)

var conditionSeeds = flag.Uint64("conditions", 80, "number of random conditions in TestReductionsPreserveConditions")

// searchWithConfig searches for the request's goal from a new cluster.
func searchWithConfig(t *testing.T, config sim.Config, r Request, noReductions bool) (*sim.Run, modelcheck.Result) {
	t.Helper()
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	opts, err := r.Options(run)
	if err != nil {
		t.Fatalf("%s: %v", r.Goal, err)
	}
	opts.MaxTraces, opts.NoReductions = 1, noReductions
	result, err := modelcheck.Search(t.Context(), opts)
	if err != nil {
		t.Fatalf("%s: %v", r.Goal, err)
	}
	return run, result
}

// stepsOf returns the length of the result's trace, or -1 if it has none.
func stepsOf(result modelcheck.Result) int {
	if len(result.Counterexamples) == 0 {
		return -1
	}
	return result.Counterexamples[0].Steps
}

// An unreachable condition that names no node needs as few states as an invariant, and one that
// names a node loses only symmetry.
func TestConditionsKeepReductions(t *testing.T) {
	states := func(goal string) int {
		_, result := searchWithConfig(t, sim.DefaultConfig(), Request{Goal: goal, Budget: modelcheck.Budget{Timeouts: 2}}, false)
		return result.States
	}
	invariant := states("")
	if got := states("{some: [A, B], roles: {A: leader, B: leader}, term: {A: same as B}}"); got != invariant {
		t.Errorf("a condition without node names needs %d states, want %d", got, invariant)
	}
	if got := states("{roles: {N-1: leader, N-2: leader}, term: {N-1: same as N-2}}"); got <= invariant || got > 6*invariant {
		t.Errorf("a condition with node names needs %d states, want %d to %d", got, invariant+1, 6*invariant)
	}
}

// Each trace has the expected length, and reaches its goal in the simulator with no step to spare.
func TestConditionsOnEventsResponsesAndNewNodes(t *testing.T) {
	for _, c := range []struct {
		goal     string
		timeouts int
		commands []string
		steps    int
	}{
		{"{elected: [N-1, N-2]}", 2, nil, 6},
		{"{elected: some, leaders: none}", 2, nil, 5},
		{"{elected: none, leaders: one}", 2, nil, -1},
		{"{notes: vote-log-behind}", 2, nil, 5},
		{"{responses: [retry]}", 0, []string{"get x"}, 3},
		{"{responses: [redirect N-2]}", 1, []string{"get x"}, 7},
		{"{responses: [result x = 1]}", 1, []string{"set x 1"}, 10},
		{"{responses: [result x = 2]}", 1, []string{"set x 1"}, -1},
		{"{term: {N-4: 1}}", 1, []string{"join N-4"}, 8},
		{"{term: 1}", 1, []string{"join N-4"}, 3}, // A node that has not joined is not one of "all" nodes.
	} {
		r := Request{Goal: c.goal, Budget: modelcheck.Budget{Timeouts: c.timeouts, Commands: c.commands}}
		run, result := searchWithConfig(t, sim.DefaultConfig(), r, false)
		if got := stepsOf(result); got != c.steps {
			t.Errorf("%s takes %d steps, want %d", c.goal, got, c.steps)
		}
		for _, found := range result.Counterexamples {
			if shrunk, err := modelcheck.Shrink(t.Context(), modelcheck.Options{Start: run}, found, 1000); err != nil || shrunk.Steps != found.Steps {
				t.Errorf("%s: shrinking %d steps gives %d steps and the error %v", c.goal, found.Steps, shrunk.Steps, err)
			}
		}
	}
}

// randomCondition returns a goal with one to three keys, which together cover every aspect that a
// reduction changes.
func randomCondition(rng *rand.Rand) string {
	pick := func(choices ...string) string { return choices[rng.IntN(len(choices))] }
	nodes := [][]string{{"A", "B"}, {"A", "B"}, {"N-3", "N-2"}, {"A", "N-3"}}[rng.IntN(4)]
	a, b := nodes[0], nodes[1]
	subject := func() string { return pick(a, a, b, "some", "all") }
	perNode := func(key string, values ...string) string {
		return fmt.Sprintf("%s: {%s: %s}", key, subject(), pick(values...))
	}
	keys := []string{
		"leaders: " + pick("one", "none", "at least 2"),
		perNode("roles", "leader", "candidate", "follower", "down"),
		perNode("term", "1", "2", "less than "+a, "more than "+b),
		perNode("vote", a, b, "none", "different from "+a),
		perNode("leaderId", a, b, "different from "+b),
		perNode("commit", "1", "more than "+b),
		perNode("log", "[1]", "[2]", "longer than "+a, "conflicts with "+b),
		fmt.Sprintf("%s: {%s: {%s: %s}}", pick("nextIndex", "matchIndex"), a, b, pick("1", "2")),
		"pending: " + pick("0", "1", "4"),
		"elected: " + pick("some", "none", "N-3"),
		"notes: " + pick("vote-log-behind", "already-voted", "vote-late", "append-stale-term", "{N-3: vote-granted}"),
		"responses: " + pick("[retry]", "[redirect N-3]", "[result x = 1]", "none"),
	}
	rng.Shuffle(len(keys), func(i, k int) { keys[i], keys[k] = keys[k], keys[i] })
	text := strings.Join(keys[:1+rng.IntN(3)], ", ")
	switch hasA, hasB := strings.Contains(text, "A"), strings.Contains(text, "B"); {
	case hasA && hasB:
		text += pick(", some: [A, B]", ", some: A, every: B")
	case hasA:
		text += ", some: A"
	case hasB:
		text += pick(", some: B", ", every: B")
	}
	return "{" + text + "}"
}

// With random conditions, rules and budgets, the search finds equally long traces with and without
// reductions. Package modelcheck has the same test for the other kinds of goal.
func TestReductionsPreserveConditions(t *testing.T) {
	compared, reached := 0, 0
	for seed := range testenv.SampleSize(*conditionSeeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			rng := rand.New(rand.NewPCG(seed, 3))
			config := sim.DefaultConfig()
			rule := raft.RuleList[rng.IntN(len(raft.RuleList))]
			rule.Set(&config.Rules, !rule.IsEnabled(config.Rules))
			r := Request{Goal: randomCondition(rng), Budget: modelcheck.Budget{Timeouts: 1 + rng.IntN(2), Crashes: rng.IntN(4) / 3, Heartbeats: rng.IntN(4) / 3},
				Bounds: modelcheck.Bounds{Depth: 9, States: 20_000}}
			if strings.Contains(r.Goal, "responses") {
				r.Budget.Commands = []string{"set x 1"}
			}
			_, plain := searchWithConfig(t, config, r, true)
			_, reduced := searchWithConfig(t, config, r, false)
			want, got := stepsOf(plain), stepsOf(reduced)
			if plain.StopReason == "memory" && (got < 0 || got > plain.Depth) {
				return // The results agree as far as the search without reductions got.
			}
			if compared++; want > 0 {
				reached++
			}
			if got != want {
				t.Errorf("%s with %s toggled and %+v: %d steps with reductions and %d without; replay with go test ./server/search -run '%s$' -conditions %d",
					r.Goal, rule.Name, r.Budget, got, want, t.Name(), seed+1)
			}
		})
	}
	if compared > 40 && reached < compared/3 {
		t.Errorf("only %d of %d conditions were reached after at least one step", reached, compared)
	}
}
