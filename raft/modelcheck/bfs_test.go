package modelcheck

import (
	"context"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/tests/testenv"
)

// newRun returns a new run with the default configuration, modified by change if that is not nil.
func newRun(t testing.TB, change func(*sim.Config)) *sim.Run {
	t.Helper()
	config := sim.DefaultConfig()
	if change != nil {
		change(&config)
	}
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// toggleRule returns a configuration change that inverts the named rule.
func toggleRule(t testing.TB, name string) func(*sim.Config) {
	return func(c *sim.Config) {
		rule, err := raft.RuleByName(name)
		if err != nil {
			t.Fatal(err)
		}
		rule.Set(&c.Rules, !rule.IsEnabled(c.Rules))
	}
}

func mustSearch(t testing.TB, opts Options) Result {
	t.Helper()
	result, err := Search(context.Background(), opts)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestDefaultRulesHaveNoViolation(t *testing.T) {
	result := mustSearch(t, Options{
		Start:  newRun(t, nil),
		Goals:  ViolationGoals(invariant.Invariants[:]...),
		Budget: Budget{Timeouts: 2, Commands: []string{"set x 1"}},
		Bounds: Bounds{Terms: 1},
	})
	if len(result.Counterexamples) > 0 || result.StopReason != "" || result.States < 100 {
		t.Errorf("%+v", result)
	}
	t.Logf("%+v", result)
}

func TestResultDoesNotDependOnWorkerCount(t *testing.T) {
	var first Result
	for _, workers := range []int{1, 2, 7} {
		result := mustSearch(t, Options{
			Start:   newRun(t, toggleRule(t, "persistsVote")),
			Goals:   ViolationGoals(invariant.ElectionSafety),
			Budget:  Budget{Timeouts: 2, Crashes: 1},
			Bounds:  Bounds{Terms: 1},
			Workers: workers,
		})
		if workers == 1 {
			first = result
		}
		if len(result.Counterexamples) != 1 || result.States != first.States || result.Transitions != first.Transitions ||
			!sameActions(result.Counterexamples[0].Actions, first.Counterexamples[0].Actions) {
			t.Errorf("%d workers: %+v\n1 worker: %+v", workers, result, first)
		}
	}
}

func sameActions(a, b []sim.Action) bool {
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		if a[i].Do != b[i].Do || a[i].Node != b[i].Node || a[i].Message != b[i].Message || a[i].Command != b[i].Command {
			return false
		}
	}
	return true
}

// successors returns the packed successor states in the worker's output batch.
func (w *worker) successors() (all []packedStates) {
	states := w.out.states
	for _, item := range w.out.successors {
		all, states = append(all, states[:item.length()]), states[item.length():]
	}
	return all
}

// With symmetry reduction, the search visits exactly one state from each orbit of the unreduced
// state space under node permutations.
func TestSymmetryVisitsOneStatePerOrbit(t *testing.T) {
	opts := Options{
		Start:  newRun(t, nil),
		Goals:  ViolationGoals(invariant.ElectionSafety),
		Budget: Budget{Timeouts: 2, Crashes: 1},
		Bounds: Bounds{Terms: 1, Depth: 7},
	}
	s, err := newSearch(t.Context(), opts)
	if err != nil {
		t.Fatal(err)
	}
	plain, orbits := map[fingerprint]bool{}, map[fingerprint]int{}
	level := []packedStates{s.frontier[0]}
	for depth := 0; len(level) > 0; depth++ {
		var next []packedStates
		for _, encoded := range level {
			w := s.newWorker()
			w.loadState(encoded)
			own := w.base[0]
			own.first += uint64(w.usage) * 0x9e3779b97f4a7c15
			if plain[own] {
				continue
			}
			plain[own] = true
			forms := map[fingerprint]bool{}
			for _, item := range w.base {
				forms[item] = true
			}
			orbits[canonicalFingerprint(w.base, w.zeroDelta, w.usage)] = len(forms)
			if depth == opts.Bounds.Depth {
				continue
			}
			w.expandState()
			next = append(next, w.successors()...)
		}
		level = next
	}
	all := 0
	for _, n := range orbits {
		all += n
	}
	reduced := mustSearch(t, opts)
	opts.DisabledReductions = Symmetry
	if unreduced := mustSearch(t, opts); all != len(plain) || reduced.States != len(orbits) || unreduced.States != len(plain) {
		t.Errorf("got %d states with symmetry and %d without, want %d and %d", reduced.States, unreduced.States, len(orbits), len(plain))
	} else {
		t.Logf("%d states with symmetry, %d without", reduced.States, unreduced.States)
	}
}

// With MaxTraces set, the search returns several distinct traces of the shortest length. Without
// it, the search returns only the first.
func TestSearchReturnsAlternativeTraces(t *testing.T) {
	three := func(state *trace.State) bool { return state.Nodes[3].Role == raft.Leader }
	for name, goals := range map[string][]Goal{
		"one invariant":   ViolationGoals(invariant.ElectionSafety),
		"any invariant":   ViolationGoals(invariant.Invariants[:]...),
		"state condition": {{Name: "N-3 leads", Holds: three}}, // Either N-1 or N-2 can supply the vote.
	} {
		opts := Options{Start: newRun(t, toggleRule(t, "votesOncePerTerm")), Goals: goals, AnyGoal: true, Budget: Budget{Timeouts: 2}, Bounds: Bounds{Terms: 1}}
		first := mustSearch(t, opts)
		opts.MaxTraces = 9
		all := mustSearch(t, opts)
		if len(first.Counterexamples) != 1 || len(all.Counterexamples) < 2 ||
			!sameActions(first.Counterexamples[0].Actions, all.Counterexamples[0].Actions) || all.StopReason != "" {
			t.Errorf("%s: got %d traces without MaxTraces and %d with it: %+v", name, len(first.Counterexamples), len(all.Counterexamples), all)
		}
		for i, f := range all.Counterexamples {
			if f.Steps != all.Counterexamples[0].Steps || i > 0 && sameActions(f.Actions, all.Counterexamples[i-1].Actions) {
				t.Errorf("%s: trace %d is a duplicate, or has %d steps while the first has %d: %+v", name, i+1, f.Steps, all.Counterexamples[0].Steps, f.Actions)
			}
		}
	}
}

// The search calls Yield often, and stops soon after its context is canceled.
func TestSearchYieldsOftenAndStopsPromptly(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	yields := 0
	opts := Options{Start: newRun(t, nil), Goals: ViolationGoals(invariant.ElectionSafety), Budget: Budget{Timeouts: 3}, Bounds: Bounds{Terms: 3}, Workers: 1}
	opts.Yield = func() {
		if yields++; yields == 20_000 {
			stop()
		}
	}
	result, err := Search(ctx, opts)
	if err != nil || result.StopReason != "time" || yields > 20_100 {
		t.Errorf("the search did not stop promptly (error %v, %d yields): %+v", err, yields, result)
	}
	if perYield := result.Transitions / yields; perYield > 100 {
		t.Errorf("%d transitions between yields, want at most 100", perYield)
	}
}

// With the default safety rules, exhaustive searches of these state spaces find no violation.
func TestExhaustedStateSpacesHaveNoViolation(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range []struct {
		name   string
		nodes  int
		budget Budget
		terms  int
	}{
		{"a crash and a request", 3, Budget{Timeouts: 6, Crashes: 1, Commands: []string{"set x 1"}}, 2},
		{"elections of four nodes", 4, Budget{Timeouts: 8}, 2},
		{"a fourth node joins", 3, Budget{Timeouts: 2, Commands: []string{"join N-4"}}, 2},
		{"a snapshot for a slow follower", 3, Budget{Timeouts: 2, Heartbeats: 1, Snapshots: 1}, 2},
		{"a leadership transfer", 3, Budget{Timeouts: 2, Transfers: 1, Commands: []string{"set x 1"}}, 2},
		{"a term ends while a client reads", 3, Budget{Timeouts: 2, Commands: []string{"set x 1", "get x"}}, 2},
	} {
		result := mustSearch(t, Options{Start: newRun(t, func(config *sim.Config) {
			config.Nodes, config.Rules.JointConsensus = c.nodes, false
		}), Goals: ViolationGoals(invariant.Invariants[:]...), Budget: c.budget, Bounds: Bounds{Terms: c.terms, States: 5_000_000}})
		if len(result.Counterexamples) > 0 || result.StopReason != "" {
			t.Errorf("%s: %+v", c.name, result)
		}
		t.Logf("%s: %d states, %d transitions, depth %d", c.name, result.States, result.Transitions, result.Depth)
	}
}
