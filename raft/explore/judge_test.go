package explore

import (
	"fmt"
	"math/bits"
	"math/rand/v2"
	"testing"

	"raftplay/raft"
	"raftplay/raft/check"
	"raftplay/raft/sim"
)

// What the search takes for broken is what package check finds when the same is played, move by move, under all
// rules and under each way to break one: and the servers and messages are the same, too.
func TestJudgeAgreesWithPackageCheck(t *testing.T) {
	goals := Break(check.Invariants[:]...)
	for _, lemma := range check.Lemmas {
		goals = append(goals, happening(t, lemma.String())...)
	}
	var met Broken
	for seed := range uint64(250) {
		chance := rand.New(rand.NewPCG(seed, 1))
		run := from(t, func(c *sim.Config) {
			c.Nodes = 2 + chance.IntN(4)
			for range 12 {
				if rule := raft.RuleList[chance.IntN(len(raft.RuleList))]; rule.Kind == raft.Safety {
					rule.Set(&c.Rules, !rule.On(c.Rules))
				}
			}
			for _, name := range []string{"sessions", "readsWithoutLog", "exactlyOnce", "leaderStickiness", "leaseReads", "preVote", "pipelining", "jointConsensus", "tellsRemoved"} {
				if chance.IntN(4) == 0 {
					without(t, name)(c)
				}
			}
			c.Disk.Steps = chance.IntN(4) == 0
		})
		moves := Moves{Timeouts: 6, Heartbeats: 6, Crashes: 3, Drops: 2, Duplicates: 4, Snapshots: 2, Transfers: 1, Retries: 2, Waits: 2}
		if run.Config().Disk.Steps {
			moves.Waits = 0
		}
		joins := fmt.Sprintf("join N-%d", run.Config().Nodes+1)
		for _, command := range []string{"add x 1", "get x", "leave N-1", "set x 2", joins, "delete x", "members N-1 N-2", "get x"} {
			if chance.IntN(2) == 0 {
				moves.Commands = append(moves.Commands, command)
			}
		}
		s, err := begin(Question{From: run, Moves: moves, Goals: goals})
		if err != nil {
			t.Fatal(err)
		}
		checker := check.New(run.Config().Nodes)
		seen := 0
		look := func() (broken Broken) {
			before, warned := len(checker.Violations()), len(checker.Warnings())
			for ; seen < run.Journal().Len(); seen++ {
				checker.Check(run.Journal().Event(seen + 1))
			}
			for _, v := range checker.Violations()[before:] {
				broken |= 1 << v.Invariant
			}
			for _, w := range checker.Warnings()[warned:] {
				broken |= 1 << (len(check.Invariants) + int(w.Lemma))
			}
			return broken
		}
		look()
		words, broken := s.frontier[0], Broken(0)
		for step := range 60 {
			if step == 30 { // one that begins here knows what was before
				if s, err = begin(Question{From: run, Moves: Moves{Timeouts: 1, Heartbeats: 2, Duplicates: 2}, Goals: goals}); err != nil {
					t.Fatal(err)
				}
				words = s.frontier[0]
			}
			x := s.expander()
			x.read(words)
			x.expand()
			next := x.successors()
			if len(next) == 0 {
				break
			}
			chosen := chance.IntN(len(next))
			by, is := x.out.successors[chosen].move, next[chosen]
			var here Broken
			for _, f := range x.out.found {
				if f.move == by {
					here |= Broken(f.goals) // they are the invariants and the lemmas, in order
				}
			}
			for _, a := range s.actionsOf(by, run) {
				if err := run.Apply(a); err != nil {
					t.Fatalf("seed %d: %+v: %v", seed, a, err)
				}
			}
			want := look()
			if got := here &^ broken; got != want {
				t.Fatalf("seed %d: the search finds %b broken, package check %b: %v %v", seed, got, want, checker.Violations(), checker.Warnings())
			}
			broken |= here
			words = is
			y := s.expander()
			y.read(words)
			for _, server := range y.now {
				if server == nil {
					continue
				}
				now := run.Cluster().Server(server.id)
				if s.world.reduced(now); now.Fingerprint() != server.node.Fingerprint() {
					t.Fatalf("seed %d: %s is in another state", seed, server.id)
				}
			}
		}
		met |= broken
	}
	if n := bits.OnesCount16(uint16(met)); n < 4 {
		t.Errorf("all runs together break %d invariants: that says little", n)
	}
}
