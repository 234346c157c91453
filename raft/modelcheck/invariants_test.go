package modelcheck

import (
	"fmt"
	"math/bits"
	"math/rand/v2"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/tests/testenv"
)

// On random walks with random rules toggled, the model checker reports the same violations at each
// step as package invariant does on the simulator, and the node states are identical.
func TestInvariantChecksAgreeWithSimulator(t *testing.T) {
	testenv.SkipIfShort(t)
	goals := ViolationGoals(invariant.Invariants[:]...)
	for _, lemma := range invariant.Lemmas {
		goals = append(goals, transitionGoal(t, lemma.String())...)
	}
	var allViolations outcomeSet
	for seed := range uint64(250) {
		rng := rand.New(rand.NewPCG(seed, 1))
		run := newRun(t, func(c *sim.Config) {
			c.Nodes = 2 + rng.IntN(4)
			for range 12 {
				if rule := raft.RuleList[rng.IntN(len(raft.RuleList))]; rule.Kind == raft.Safety {
					rule.Set(&c.Rules, !rule.IsEnabled(c.Rules))
				}
			}
			for _, name := range []string{
				"sessions", "readIndex", "exactlyOnce", "leaderStickiness", "leaseReads",
				"preVote", "pipelining", "jointConsensus", "notifyRemoved",
			} {
				if rng.IntN(4) == 0 {
					toggleRule(t, name)(c)
				}
			}
			c.Disk.Buffered = rng.IntN(4) == 0
		})
		budget := Budget{Timeouts: 6, Heartbeats: 6, Crashes: 3, Drops: 2, Duplicates: 4, Snapshots: 2, Transfers: 1, Retries: 2, Waits: 2}
		joins := fmt.Sprintf("join N-%d", run.Config().Nodes+1)
		for _, command := range []string{"add x 1", "get x", "leave N-1", "set x 2", joins, "delete x", "members N-1 N-2", "get x"} {
			if rng.IntN(2) == 0 {
				budget.Commands = append(budget.Commands, command)
			}
		}
		s, err := newSearch(t.Context(), Options{Start: run, Budget: budget, Goals: goals})
		if err != nil {
			t.Fatal(err)
		}
		checker := invariant.NewChecker(run.Config().Nodes)
		seen := 0
		checkNewEvents := func() (violations outcomeSet) {
			before, warned := len(checker.Violations()), len(checker.Warnings())
			for ; seen < run.Journal().Len(); seen++ {
				checker.Check(run.Journal().Event(seen + 1))
			}
			for _, v := range checker.Violations()[before:] {
				violations |= 1 << v.Invariant
			}
			for _, w := range checker.Warnings()[warned:] {
				violations |= 1 << (len(invariant.Invariants) + int(w.Lemma))
			}
			return violations
		}
		checkNewEvents()
		encoded, violations := s.frontier[0], outcomeSet(0)
		for step := range 60 {
			if step == 30 { // A search that starts mid-run must reconstruct the history.
				if s, err = newSearch(t.Context(), Options{Start: run, Budget: Budget{Timeouts: 1, Heartbeats: 2, Duplicates: 2}, Goals: goals}); err != nil {
					t.Fatal(err)
				}
				encoded = s.frontier[0]
			}
			w := s.newWorker()
			w.loadState(encoded)
			w.expandState()
			next := w.successors()
			if len(next) == 0 {
				break
			}
			chosen := rng.IntN(len(next))
			taken, successor := w.out.successors[chosen].step, next[chosen]
			var stepViolations outcomeSet
			for _, f := range w.out.hits {
				if f.step == taken {
					stepViolations |= outcomeSet(f.goals) // The goals are the invariants followed by the lemmas.
				}
			}
			for _, a := range s.actionsForStep(taken, run) {
				if err := run.Apply(a); err != nil {
					t.Fatalf("seed %d: %+v: %v", seed, a, err)
				}
			}
			want := checkNewEvents()
			if got := stepViolations &^ violations; got != want {
				t.Fatalf("seed %d: the model checker reports violations %b, but package invariant reports %b: %v %v",
					seed, got, want, checker.Violations(), checker.Warnings())
			}
			violations |= stepViolations
			encoded = successor
			y := s.newWorker()
			y.loadState(encoded)
			for _, state := range y.nodes {
				if state == nil {
					continue
				}
				if state.observed.Joining != 0 && !s.table.keepsAttemptFlags {
					continue // A pending membership change records the Resent flag, which this search drops.
				}
				node, now := run.Cluster().CloneNode(state.id), run.Cluster().Now()
				if s.table.reduceNode(node); timelessFingerprint(node, now) != timelessFingerprint(state.node, s.table.startTime) ||
					s.table.timed && int64(state.timeUntilTimeout) != run.Cluster().TimeUntilElectionTimeout(state.id) {
					t.Fatalf("seed %d: the state of %s differs from the simulator's:\n%+v, timeout in %d ms\n%+v, timeout in %d ms", seed, state.id,
						*state.observed.Visible, state.timeUntilTimeout, *node.Observe().Visible, run.Cluster().TimeUntilElectionTimeout(state.id))
				}
			}
		}
		allViolations |= violations
	}
	if n := bits.OnesCount16(uint16(allViolations)); n < 4 {
		t.Errorf("the walks violate only %d invariants in total, want at least 4", n)
	}
}

func TestConfigurationAgreementOfANodeState(t *testing.T) {
	three, four := raft.Configuration{Voters: raft.FirstNodes(3)}, raft.Configuration{Voters: raft.FirstNodes(4)}
	logs := newLogTable(three)
	short := logs.append(logs.empty, raft.Entry{Term: 1, Kind: raft.NoOpEntry})
	long := logs.append(short, raft.Entry{Term: 1, Kind: raft.ConfigurationEntry, Command: four.String()})
	for name, c := range map[string]struct {
		log              *logPrefix
		applied, covered raft.Index
		active, stored   raft.Configuration
		want             bool
	}{
		"new node":                 {log: short, applied: 1, want: true},
		"entry not applied yet":    {log: long, applied: 1, active: three, want: true},
		"correct snapshot":         {log: long, applied: 1, covered: 1, active: four, stored: three, want: true},
		"empty snapshot":           {log: long, applied: 1, covered: 1, active: four},
		"applied entry is ignored": {log: long, applied: 2, active: three},
		"truncated entry is used":  {log: short, active: four},
	} {
		s := &nodeState{id: 4, log: c.log}
		s.observed.Visible = &raft.Visible{LastApplied: c.applied, Configuration: c.active}
		s.observed.Log.SnapshotIndex, s.observed.Log.SnapshotConfiguration = c.covered, c.stored
		if got := localViolations(s, s, inputBoot)&(1<<invariant.ConfigurationAgreement) == 0; got != c.want {
			t.Errorf("%s: the invariant holds = %t, want %t", name, got, c.want)
		}
	}
}
