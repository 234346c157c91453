package modelcheck

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/tests/testenv"
)

// goalDepths returns a sorted description of each goal that the search reaches and its depth. The
// second result is false if the search hit its state limit.
func goalDepths(t *testing.T, opts Options) (found []string, complete bool) {
	t.Helper()
	result := mustSearch(t, opts)
	for _, f := range result.Counterexamples {
		found = append(found, fmt.Sprintf("%s in %d steps", f.Goal.Name, f.Steps))
	}
	slices.Sort(found)
	return found, result.StopReason != "memory"
}

// With random rules and budgets, the search reaches the same goals at the same depths with and
// without reductions.
func TestReductionsPreserveResults(t *testing.T) {
	testenv.SkipIfShort(t)
	// Goals about deviation notes or votes disable some reductions, so every other search omits
	// them.
	quiet := slices.DeleteFunc(slices.Clone(TransitionGoals), func(h *TransitionGoal) bool { return h.needsDeviation || h.needsVotes })
	distinct := map[string]bool{}
	for seed := range uint64(40) {
		rng := rand.New(rand.NewPCG(seed, 2))
		goals := append(ViolationGoals(invariant.Invariants[:]...), WrapTransitionGoals([][]*TransitionGoal{quiet, TransitionGoals}[seed%2]...)...)
		var toggled []string
		start := newRun
		if rng.IntN(2) == 0 {
			start = newRunWithLeader
		}
		run := start(t, func(c *sim.Config) {
			for range 3 {
				rule := raft.RuleList[rng.IntN(len(raft.RuleList))]
				rule.Set(&c.Rules, !rule.IsEnabled(c.Rules))
				toggled = append(toggled, rule.Name)
			}
		})
		randomCount := func(limit int) int { return max(0, rng.IntN(2*limit+1)-limit) }
		budget := Budget{1 + randomCount(2), randomCount(2), randomCount(1),
			randomCount(1), randomCount(1), randomCount(1), randomCount(1), randomCount(1), randomCount(1),
			[]string{"add x 1", "leave N-1", "set x 2", "get x"}[:randomCount(3)]}
		opts := Options{Start: run, Goals: goals, Budget: budget, Bounds: Bounds{Depth: 8, Terms: rng.IntN(4), States: 20_000}}
		reduced, _ := goalDepths(t, opts)
		opts.NoReductions = true
		plain, complete := goalDepths(t, opts)
		if complete && !slices.Equal(plain, reduced) {
			t.Errorf("seed %d, toggled %s, %+v: got %v with reductions and %v without", seed, toggled, budget, reduced, plain)
		}
		for _, f := range reduced {
			distinct[f] = true
		}
	}
	if len(distinct) < 20 {
		t.Errorf("only %d distinct results, want at least 20", len(distinct))
	}
}

// Reductions keep a shortest violation of linearizability, although they restrict when clients send
// requests and receive responses.
func TestReductionsPreserveClientViolations(t *testing.T) {
	const deposed = "{isolate: N-1}, {wait: 150}, {timeout: N-2}, drain"
	for name, c := range map[string]struct {
		rules, steps string
		commands     []string
		violated     bool
	}{
		"read after a write":        {"confirmsReads: false", deposed, []string{"set x 2", "get x"}, true},
		"read between other writes": {"confirmsReads: false", deposed, []string{"set x 2", "get x", "set x 3"}, true},
		"read before the write":     {"confirmsReads: false", deposed, []string{"get x", "set x 2"}, false},
		"read that is confirmed":    {"", deposed, []string{"set x 2", "get x"}, false},
		"read after an addition":    {"confirmsReads: false", deposed, []string{"add x 1", "get x"}, true},
		// The read is stale only once the client learns that the write of the old value was turned away.
		"write that is not applied": {"confirmsReads: false", deposed + ", {request: {node: N-2, command: set x 2}}, drain", []string{"set x 1", "get x"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			opts := Options{Start: leaseRun(t, "", c.rules, c.steps), Goals: ViolationGoals(invariant.Linearizability), Budget: Budget{Commands: c.commands}}
			reduced, _ := goalDepths(t, opts)
			opts.NoReductions = true
			if plain, _ := goalDepths(t, opts); !slices.Equal(plain, reduced) || len(plain) > 0 != c.violated {
				t.Errorf("got %v with reductions and %v without, want a violation: %t", reduced, plain, c.violated)
			}
		})
	}
}

// A search from the end of a run uses only the symmetries of that state, and assumes that only timeouts
// start terms only if the state has no other cause for an election.
func TestReductionsDependOnTheStartingRun(t *testing.T) {
	quiet := slices.DeleteFunc(slices.Clone(TransitionGoals), func(h *TransitionGoal) bool { return h.needsDeviation || h.needsVotes })
	for _, c := range []struct {
		steps        string
		permutations int
		limitsTerms  bool
	}{
		{"", 2, true},
		{"{isolate: N-1}", 2, true},
		{"{heartbeat: N-1}", 2, true},
		{"{isolate: N-2}", 1, true},
		{"{crash: N-3}", 1, true},
		{"{override: {node: N-2, clockSpeed: 2}}", 1, true},
		{"{wait: 150}, {timeout: N-2}", 1, true},
		{"{wait: 50}, {isolate: N-3}, {heartbeat: N-1}, drain, heal", 1, true},
		{"{request: {node: N-1, command: leave N-3}}, drain", 1, true},
		{"{transfer: {node: N-1, to: N-2}}", 1, false},
	} {
		t.Run(c.steps, func(t *testing.T) {
			opts := Options{
				Start:  leaseRun(t, "", "", c.steps),
				Goals:  WrapTransitionGoals(quiet...),
				Budget: Budget{Timeouts: 1, Commands: []string{"set x 2"}},
				Bounds: Bounds{Depth: 8},
			}
			s, err := newSearch(t.Context(), opts)
			if err != nil {
				t.Fatal(err)
			}
			if len(s.table.permutations) != c.permutations || s.onlyTimeoutsStartTerms != c.limitsTerms {
				t.Errorf("got %d permutations and onlyTimeoutsStartTerms %t, want %d and %t",
					len(s.table.permutations), s.onlyTimeoutsStartTerms, c.permutations, c.limitsTerms)
			}
			reduced, _ := goalDepths(t, opts)
			opts.NoReductions = true
			if plain, _ := goalDepths(t, opts); !slices.Equal(plain, reduced) {
				t.Errorf("got %v with reductions and %v without", reduced, plain)
			}
		})
	}
}

// Reductions must not hide in-flight messages from a state goal, which would make the trace too
// short.
func TestStateGoalSeesAllInFlightMessages(t *testing.T) {
	quiet := Goal{Name: "N-1 leads and no message is in flight", Holds: func(s *trace.State) bool {
		return s.Nodes[1].Role == raft.Leader && s.Nodes[1].Inbox.Len()+s.Nodes[2].Inbox.Len()+s.Nodes[3].Inbox.Len() == 0
	}}
	expectTrace(t, Options{Start: newRun(t, nil), Goals: []Goal{quiet}, Budget: Budget{Timeouts: 1}, Bounds: Bounds{Terms: 1}}, 9)
}

// exhaustPools runs the PooledMessages reduction alone. It returns nil if the reduction does not apply, and
// otherwise reports whether it has shown that no trace exists.
func exhaustPools(t *testing.T, opts Options, maxCores int) (p *poolSearch, proved bool) {
	t.Helper()
	s, err := newSearch(t.Context(), opts)
	if err != nil {
		t.Fatal(err)
	}
	if p = s.newPoolSearch(opts, s.frontier[0]); p == nil {
		return nil, false
	}
	return p, p.advance(unbounded, maxCores)
}

// With random rules and budgets, PooledMessages visits the core of every state that the breadth-first search
// visits, with all of its messages. It never rules out a goal that a search without reductions reaches.
func TestPoolsCoverEveryState(t *testing.T) {
	testenv.SkipIfShort(t)
	quiet := slices.DeleteFunc(slices.Clone(TransitionGoals), func(h *TransitionGoal) bool { return h.needsDeviation || h.needsVotes })
	seeds, proofs, traces := uint64(24), 0, 0
	if *long {
		seeds = 400
	}
	for seed := range seeds {
		rng := rand.New(rand.NewPCG(seed, 3))
		run := pick(rng, newRun, newRunWithLeader)(t, func(c *sim.Config) {
			c.Nodes, c.Rules = pick(rng, 2, 3, 3), raft.Profiles[seed%uint64(len(raft.Profiles))].Rules
			rule := pick(rng, raft.RuleList[:]...)
			rule.Set(&c.Rules, !rule.IsEnabled(c.Rules))
		})
		budget := Budget{Timeouts: 1 + rng.IntN(2), Commands: pick(rng, nil, nil, []string{"add x 1"}, []string{"leave N-1"})}
		*pick(rng, &budget.Heartbeats, &budget.Crashes, &budget.Drops, &budget.Duplicates, &budget.Snapshots, &budget.Retries, &budget.Transfers)++
		opts := Options{Start: run, Goals: WrapTransitionGoals(quiet...), Budget: budget, Bounds: Bounds{Terms: 2, States: 3000}, NoReductions: true}
		for _, found := range mustSearch(t, opts).Counterexamples {
			traces++
			if _, proved := exhaustPools(t, Options{Start: run, Goals: []Goal{found.Goal}, Budget: budget, Bounds: opts.Bounds}, 500); proved {
				t.Errorf("seed %d: the reduction rules out %q, which has a trace", seed, found.Goal.Name)
			}
		}
		opts.Goals, opts.NoReductions = ViolationGoals(invariant.Invariants[:]...), false
		opts.DisabledReductions = pick(rng, 0, Symmetry)
		p, proved := exhaustPools(t, opts, 3000)
		if !proved {
			continue
		}
		proofs++
		// The search shares the intern table with p. Merging a state that p already covers queues nothing.
		opts.filterFrontier = func(s *search, frontier []packedStates) []packedStates {
			p.syncInternTable()
			s.forEachState(frontier, func(_ *globalState, encoded packedStates) {
				p.unpacked.unpack(encoded, s.nodeCount)
				p.unpacked.messages = slices.DeleteFunc(p.unpacked.messages, func(id uint32) bool { return isInert(p, id) })
				cores, queue := len(p.cores), p.queue
				// If the core is itself symmetric, its pool may hold a mirror image of the messages instead.
				if p.merge(); len(p.cores) == cores && slices.Contains(p.base[1:], p.base[0]) {
					p.queue = queue
				}
			})
			return frontier
		}
		if result := p.search.run(opts); len(result.Counterexamples) > 0 || len(p.queue) > 0 {
			t.Errorf("seed %d, %v: the reduction misses %d violations and %d cores", seed, budget, len(result.Counterexamples), len(p.queue))
		}
	}
	if proofs < 8 || traces < 24 {
		t.Errorf("only %d proofs and %d traces", proofs, traces)
	}
}

// isInert reports whether a message of the state p.unpacked is one that a pool may lack, because it is dead.
func isInert(p *poolSearch, id uint32) bool {
	msg := p.knownMessages[id]
	return p.isPooled(id) && p.reactionTo(p.knownNodes[p.unpacked.nodes[msg.to-1]-1], msg)&(reactionIgnores|reactionRejects) != 0
}

// Under the production profile, sessions absorb a retry. Without PooledMessages, that is unknown after 10 million states.
func TestProductionAppliesRetriedCommandOnce(t *testing.T) {
	if !*long {
		t.Skip("takes about ten seconds; run with -long")
	}
	result := mustSearch(t, Options{Start: newProductionRun(t, 3, false), Goals: ViolationGoals(invariant.Invariants[:]...), AnyGoal: true,
		Budget: Budget{Timeouts: 1, Retries: 1, Commands: []string{"add x 1"}}, Bounds: Bounds{Terms: 3, Log: 6, States: 4_000_000}})
	if !result.Pooled || result.StopReason != "" || len(result.Counterexamples) > 0 {
		t.Errorf("got %d traces and the stop reason %q after %d states, want a complete search", len(result.Counterexamples), result.StopReason, result.States)
	}
}

// With correct clocks, lease reads are linearizable. The search of three nodes with reordering is too large to finish.
func TestProductionLeaseReadsAreLinearizable(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range []struct {
		nodes, timeouts int
		inOrder         bool
		stopReason      string
	}{{2, 2, false, ""}, {3, 1, true, ""}, {3, 2, false, "memory"}} {
		result := mustSearch(t, Options{Start: newProductionRun(t, c.nodes, true), Goals: ViolationGoals(invariant.Invariants[:]...), InOrder: c.inOrder,
			Budget: Budget{Timeouts: c.timeouts, Commands: []string{"set x 1", "get x"}}, Bounds: Bounds{States: 200_000}})
		if len(result.Counterexamples) > 0 || result.StopReason != c.stopReason {
			t.Errorf("%+v: got %d traces and the stop reason %q", c, len(result.Counterexamples), result.StopReason)
		}
	}
}

func newProductionRun(t *testing.T, nodes int, leaseReads bool) *sim.Run {
	profile, err := raft.ProfileByName("production")
	if err != nil {
		t.Fatal(err)
	}
	return newRun(t, func(c *sim.Config) {
		c.Nodes, c.Rules = nodes, profile.Rules
		c.Rules.LeaseReads = leaseReads
	})
}
