package invariant_test

import (
	"fmt"
	"reflect"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
)

// A checker and its clone alternately process two runs that fork at some event. Each must end up
// equal to a fresh checker that processed only its own run.
func TestInterleavedClonesStayIndependent(t *testing.T) {
	const events = 700
	found := 0
	for seed := range uint64(8) {
		run := newFaultyRun(t, seed)
		extendRun(run, 1, events)
		for at := 60; at < events; at += 40 {
			fork, err := run.Fork(at)
			if err != nil {
				t.Fatal(err)
			}
			forkSeq := fork.Journal().Len()
			extendRun(fork, 2, events)
			original := checkPrefix(run, forkSeq)
			clone := original.Clone()
			for seq := forkSeq + 1; seq <= events; seq++ {
				clone.Check(fork.Journal().Event(seq))
				original.Check(run.Journal().Event(seq))
			}
			if !reflect.DeepEqual(original, checkPrefix(run, events)) {
				t.Errorf("seed %d, fork at event %d: the clone modified the original", seed, forkSeq)
			}
			if !reflect.DeepEqual(clone, checkPrefix(fork, events)) {
				t.Errorf("seed %d, fork at event %d: the original modified the clone", seed, forkSeq)
			}
			found += len(clone.Violations()) + len(clone.Warnings())
		}
	}
	if found < 50 {
		t.Errorf("only %d violations and warnings were found, which is too few for a meaningful test", found)
	}
}

// newFaultyRun returns a run with several safety rules turned off and an unreliable network.
func newFaultyRun(t *testing.T, seed uint64) *sim.Run {
	t.Helper()
	config := sim.DefaultConfig()
	config.Rules.VotesOncePerTerm, config.Rules.CommitNeedsMajority, config.Rules.PersistsLog = false, false, false
	config.Timers.Running = true
	config.Network.Loss, config.Network.LatencyMax, config.Network.Reorder = 150, 150, true
	config.Seed = seed
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// extendRun applies client requests and occasional crashes until the run has at least the given
// number of events. Different variants produce different commands. Rejected actions are ignored.
func extendRun(run *sim.Run, variant, events int) {
	for round := variant; run.Journal().Len() < events; round++ {
		id := raft.NodeID(1 + round%3)
		for _, a := range []sim.Action{
			{Do: sim.Request, Node: id, Command: fmt.Sprintf("set x %d.%d", variant, round)},
			{Do: sim.RunPolicy, Policy: sim.Timed, Count: 10},
		} {
			_ = run.Apply(a)
		}
		if round%5 == 0 {
			_ = run.Apply(sim.Action{Do: sim.Crash, Node: id})
			_ = run.Apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 5})
			_ = run.Apply(sim.Action{Do: sim.Restart, Node: id})
		}
	}
}

// checkPrefix returns a checker that has processed the given number of events from the start of
// run.
func checkPrefix(run *sim.Run, events int) *invariant.Checker {
	c := invariant.NewChecker(run.Config().Nodes)
	for seq := 1; seq <= events; seq++ {
		c.Check(run.Journal().Event(seq))
	}
	return c
}
