package session

import (
	"fmt"
	"reflect"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/tests/testenv"
)

// A fork's checker must equal a checker that has read the fork's whole journal, wherever the fork
// starts. The same holds for a fork of a fork.
func TestForkRestoresCheckerState(t *testing.T) {
	testenv.SkipIfShort(t)
	violations := 0
	for seed := range uint64(6) {
		main := newLongBranch(t, seed)
		violations += len(main.checker.Violations())
		for _, at := range []int{0, 100, checkpointInterval - 1, checkpointInterval, checkpointInterval + 1, 3*checkpointInterval + 500, main.length()} {
			fork, err := main.fork(2, at)
			if err != nil {
				t.Fatal(err)
			}
			nested, err := fork.fork(3, at/2)
			if err != nil {
				t.Fatal(err)
			}
			for _, b := range []*branch{fork, nested} {
				want := invariant.NewChecker(main.run.Config().Nodes)
				for i := range b.forkPoint {
					want.Check(b.run.Journal().Event(i + 1))
				}
				if !reflect.DeepEqual(b.checker, want) || len(b.checkpoints) != b.forkPoint/checkpointInterval {
					t.Errorf("seed %d: the checker of a fork at event %d differs from a full check: violations %v, want %v",
						seed, b.forkPoint, b.checker.Violations(), want.Violations())
				}
			}
		}
	}
	if violations == 0 {
		t.Error("no run violated an invariant, so the test is ineffective")
	}
}

// newLongBranch returns a branch that spans several checker checkpoints, with rules that allow
// invariant violations.
func newLongBranch(t *testing.T, seed uint64) *branch {
	t.Helper()
	config := sim.DefaultConfig()
	config.Rules.VotesOncePerTerm, config.Rules.CommitNeedsMajority = false, false
	config.Timers.Running = true
	config.Network.Loss, config.Network.LatencyMax, config.Network.Reorder = 150, 150, true
	config.Seed = seed
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	b := newBranch(nil, 1, run, nil)
	for round := 0; b.length() < 4*checkpointInterval; round++ {
		for _, a := range []sim.Action{
			{Do: sim.Request, Node: 1, Command: fmt.Sprintf("add x %d", round)},
			{Do: sim.RunPolicy, Policy: sim.Timed, Count: 100},
		} {
			if err := run.Apply(a); err != nil {
				t.Fatal(err)
			}
		}
		b.processNewEvents(nil)
	}
	return b
}

// A fork inherits its parent's divergence only if it includes the first divergent event.
func TestForkInheritsDivergence(t *testing.T) {
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	b := newBranch(nil, 1, run, nil)
	for event, want := range map[int]bool{3: true, 4: false} {
		b.divergence = &sim.Divergence{Event: event}
		if f, err := b.fork(2, 3); err != nil || (f.divergence != nil) != want {
			t.Errorf("fork at event 3 of a branch that diverges at event %d: got divergence %+v, %v", event, f.divergence, err)
		}
	}
}

// An event with many entries counts as several events, so that the event limit bounds a session's
// memory.
func TestLargeEventsCountAsSeveral(t *testing.T) {
	large := trace.Event{Entries: make([]raft.Entry, 16), Writes: make([]trace.Write, 8),
		NewMessages: []trace.Message{{Message: &raft.Message{Entries: make([]raft.Entry, 64)}}}}
	if got := large.Weight(); got != 12 {
		t.Errorf("weight of an event with 88 entries and writes = %d, want 12", got)
	}
	if got := new(trace.Event).Weight(); got != 1 {
		t.Errorf("weight of an empty event = %d, want 1", got)
	}
}

func TestSmallEventsHaveUnitWeight(t *testing.T) {
	run, err := sim.NewRun(sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	b := newBranch(nil, 1, run, nil)
	for i := range 20 {
		if err := run.Apply(sim.Action{Do: sim.Timeout, Node: raft.NodeID(1 + i%3)}); err != nil {
			t.Fatal(err)
		}
		b.processNewEvents(nil)
	}
	f, err := b.fork(2, b.length()-5)
	if err != nil {
		t.Fatal(err)
	}
	if b.totalWeight() != b.length() || f.totalWeight() != f.length() {
		t.Errorf("the branch has %d small events and weight %d, and its fork has %d events and weight %d",
			b.length(), b.totalWeight(), f.length(), f.totalWeight())
	}
}

// totalWeight returns the number of inherited events plus the weight of the branch's own events.
func (b *branch) totalWeight() int { return b.forkPoint + b.ownEvents() }
