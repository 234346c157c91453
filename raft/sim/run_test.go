package sim

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/trace"
	"raftplay/tests/testenv"
)

// randomAction draws something to do; much of it is impossible, which is fine.
func randomAction(c *Cluster, r *rng) Action {
	node := raft.NodeID(1 + r.below(c.config.Nodes))
	message := trace.MessageID(1 + r.below(int(c.lastID)+1))
	if waiting := c.State(); r.chance(900) {
		for _, n := range waiting.Nodes {
			for _, p := range append(slices.Clone(n.Inbox.All()), n.Outbox.All()...) {
				if r.chance(400) {
					message = p.ID
				}
			}
		}
	}
	client := raft.Client + raft.NodeID(r.below(3))
	switch r.below(34) {
	case 0:
		return Action{Do: Timeout, Node: node}
	case 1:
		return Action{Do: Campaign, Node: node}
	case 2, 3:
		return Action{Do: Heartbeat, Node: node}
	case 4, 5:
		return Action{Do: Ask, Node: node, Client: client, Command: fmt.Sprintf("add k%d 1", r.below(4)), Hold: []Holding{HoldNone, HoldAnswer, HoldRequest, HoldBoth}[r.below(4)]}
	case 6:
		return Action{Do: Crash, Node: node}
	case 7:
		return Action{Do: Restart, Node: node}
	case 8:
		return Action{Do: Isolate, Node: node, Keep: r.chance(500)}
	case 9:
		return Action{Do: Rejoin, Node: node, Keep: r.chance(500)}
	case 10:
		return Action{Do: Heal, Keep: r.chance(500)}
	case 11:
		return Action{Do: Drop, Message: message}
	case 12:
		return Action{Do: Duplicate, Message: message}
	case 13:
		return Action{Do: Delay, Message: message, Ms: int64(r.below(3)) * 10}
	case 14:
		return Action{Do: Release, Message: message}
	case 15:
		return Action{Do: RunPolicy, Policy: []Policy{Drain, Bounce, Timed, Random}[r.below(4)], Count: 1 + r.below(20)}
	case 16:
		return Action{Do: SetTimers, Running: r.chance(500)}
	case 17:
		return Action{Do: Partition, Groups: []raft.NodeSet{raft.SetOf(node)}, Keep: r.chance(500)}
	case 18:
		term := raft.Term(r.below(9))
		return Action{Do: EditNode, Node: node, Edit: &raft.Edit{Term: &term, TruncateFrom: raft.Index(r.below(5))}, Clear: []Queues{NoQueue, InboxOnly, OutboxOnly, BothQueues}[r.below(4)]}
	case 19:
		return Action{Do: Wipe, Node: node}
	case 20:
		return Action{Do: Reorder, Message: message, After: trace.MessageID(1 + r.below(int(c.lastID)+1))}
	case 21:
		return Action{Do: Send, Node: node, Count: r.below(3)}
	case 22:
		return Action{Do: SetLinks, Links: &Links{LatencyMin: 0, LatencyMax: int64(r.below(40)), Loss: r.below(200), Duplicate: r.below(200), Reorder: r.chance(500)}}
	}
	if r.chance(400) {
		return changeOfServers(c, r, node, client)
	}
	switch r.below(12) {
	case 0:
		return Action{Do: Pause, Node: node, ClockStands: r.chance(500)}
	case 1, 2:
		return Action{Do: Resume, Node: node}
	case 3:
		clock := int64(500 + r.below(1000))
		return Action{Do: SetNode, Node: node, Own: &NodeSettings{Rules: map[string]bool{"checkQuorum": r.chance(500)}, Clock: &clock}}
	case 4:
		return Action{Do: Retry, Node: node, Client: client}
	case 5:
		return Action{Do: Forget, Client: client}
	case 6:
		return Action{Do: StepDown, Node: node}
	case 7:
		return Action{Do: Heartbeat, Node: node, To: raft.NodeID(1 + r.below(c.config.Nodes))}
	case 8:
		return Action{Do: EditNode, Node: node, Edit: &raft.Edit{Append: []raft.EditedEntry{{Term: 9}, {Term: 9, Command: "set x 1"}}}}
	}
	return Action{Do: Deliver, Message: message}
}

// changeOfServers draws what came with snapshots, other servers, transfers and disks.
func changeOfServers(c *Cluster, r *rng, node, client raft.NodeID) Action {
	other := raft.NodeID(1 + r.below(min(c.size+1, raft.MaxNodes)))
	switch r.below(10) {
	case 0:
		return Action{Do: Ask, Node: node, Client: client, Command: "join " + other.String()}
	case 1:
		return Action{Do: Ask, Node: node, Client: client, Command: "leave " + other.String()}
	case 2:
		return Action{Do: Ask, Node: node, Client: client, Command: fmt.Sprintf("members N-1 %s", raft.NodeID(2+r.below(c.size)))}
	case 3:
		return Action{Do: Ask, Node: node, Client: client, Command: "get k1"}
	case 4:
		return Action{Do: Compact, Node: node}
	case 5:
		return Action{Do: Transfer, Node: node, To: other}
	case 6:
		return Action{Do: Crash, Node: node, Count: r.below(3) - 1}
	case 7:
		return Action{Do: Join, Node: other}
	case 8:
		return Action{Do: Leave, Node: node}
	}
	return Action{Do: Flush, Node: node, Count: r.below(3)}
}

func randomConfig(seed uint64) Config {
	r := seedOf(seed * 7919)
	c := DefaultConfig()
	c.Nodes = 1 + r.below(7)
	c.Rules = raft.Profiles[r.below(len(raft.Profiles))].Rules
	c.Timers.Running = r.chance(300)
	c.HeldSending = r.chance(300)
	c.Seed = seed
	c.Clients = Clients{Count: 1 + r.below(3), Patience: int64(r.below(2)) * 90}
	if seed%5 == 4 {
		c.Implementation, c.Rules = bully{}, DefaultConfig().Rules
		return c
	}
	c.Disk.Steps = r.chance(300)
	for _, rule := range raft.RuleList {
		if r.chance(100) {
			rule.Set(&c.Rules, !rule.On(c.Rules))
		}
	}
	c.Rules.SnapshotAfter, c.Rules.ChunkSize = r.below(2)*(1+r.below(4)), 1+r.below(3)
	return c
}

func randomRun(t *testing.T, seed uint64, actions int) *Run {
	t.Helper()
	run, err := NewRun(randomConfig(seed))
	if err != nil {
		t.Fatal(err)
	}
	run.spacing = 1 + int(seed%40) // many checkpoints, also within policies
	r := seedOf(seed)
	for range actions {
		before := run.Journal().Len()
		if err := run.Apply(randomAction(run.Cluster(), &r)); err != nil && run.Journal().Len() != before {
			t.Fatalf("seed %d: a refused action left events", seed)
		}
	}
	return run
}

func journalBytes(run *Run) []byte {
	var b []byte
	for e := range run.Journal().Events(0) {
		b = append(e.AppendJSON(b), '\n')
	}
	return b
}

// The journal tells everything: folding it gives the cluster's own state after
// every single event.
func TestFoldEqualsClusterAfterEveryEvent(t *testing.T) {
	testenv.SkipIfShort(t)
	for seed := range uint64(300) {
		config := randomConfig(seed)
		journal := trace.NewJournal(config.Nodes)
		c, err := start(config, journal)
		if err != nil {
			t.Fatal(err)
		}
		fold, watched := journal.At(journal.Len()), journal.Len()
		c.recorder.watch = func(e *trace.Event) {
			watched++
			fold.Apply(e)
			if want, got := c.State().AppendJSON(nil), fold.AppendJSON(nil); !bytes.Equal(want, got) {
				t.Fatalf("seed %d after event %d (%s):\ncluster %s\nfold    %s", seed, e.Seq, e.Kind, want, got)
			}
		}
		r := seedOf(seed)
		for range 150 {
			c.Apply(randomAction(c, &r))
		}
		if watched != journal.Len() {
			t.Fatalf("seed %d: %d of %d events were compared", seed, watched, journal.Len())
		}
	}
}

// The same configuration, seed and actions give the same bytes.
func TestSameActionsGiveSameBytes(t *testing.T) {
	for seed := range uint64(300) {
		first := randomRun(t, seed, 120)
		again, err := NewRun(first.Config())
		if err != nil {
			t.Fatal(err)
		}
		for i, a := range first.Actions() {
			if err := again.Apply(a); err != nil {
				t.Fatalf("seed %d: action %d was taken the first time, and now: %v", seed, i+1, err)
			}
		}
		if !bytes.Equal(journalBytes(first), journalBytes(again)) {
			t.Fatalf("seed %d: the journals differ", seed)
		}
	}
}

// A refused action changes nothing, not even what comes later.
func TestRejectedActionChangesNothing(t *testing.T) {
	refused := 0
	for seed := range uint64(100) {
		run := randomRun(t, seed, 60)
		r := seedOf(seed + 1)
		for range 100 {
			a := randomAction(run.Cluster(), &r)
			before, chance, fingerprint := run.Cluster().State().AppendJSON(nil), run.cluster.chance, run.Cluster().Fingerprint()
			if err := run.Apply(a); err == nil {
				continue
			}
			refused++
			if after := run.Cluster().State().AppendJSON(nil); !bytes.Equal(before, after) || chance != run.cluster.chance || fingerprint != run.Cluster().Fingerprint() {
				t.Fatalf("seed %d: %+v was refused and changed the cluster:\nbefore %s\nafter  %s", seed, a, before, after)
			}
		}
	}
	if refused < 1000 {
		t.Fatalf("only %d actions were refused: the test says little", refused)
	}
}

// A fork has the same past as its run, and its own future.
func TestForkReachesAnyPositionAgain(t *testing.T) {
	testenv.SkipIfShort(t)
	for seed := range uint64(60) {
		run := randomRun(t, seed, 200)
		r := seedOf(seed + 9)
		for range 10 {
			at := r.below(run.Journal().Len() + 1)
			fork, err := run.Fork(at)
			if err != nil {
				t.Fatalf("seed %d at %d: %v", seed, at, err)
			}
			end := fork.Journal().Len()
			if end < at {
				t.Fatalf("seed %d: fork at %d has %d events", seed, at, end)
			}
			want := run.Journal().At(end).AppendJSON(nil)
			if got := fork.Cluster().State().AppendJSON(nil); !bytes.Equal(want, got) {
				t.Fatalf("seed %d, fork at %d:\nrun  %s\nfork %s", seed, at, want, got)
			}
			again, err := NewRun(run.Config())
			if err != nil {
				t.Fatal(err)
			}
			for _, a := range fork.Actions() {
				if err := again.Apply(a); err != nil {
					t.Fatalf("seed %d: the fork's actions do not replay: %v", seed, err)
				}
			}
			before := journalBytes(run)
			for range 30 {
				a := randomAction(fork.Cluster(), &r)
				err1 := fork.Apply(a)
				err2 := again.Apply(a)
				if (err1 == nil) != (err2 == nil) {
					t.Fatalf("seed %d, fork at %d: %+v gives %v in the fork, %v in a replay", seed, at, a, err1, err2)
				}
			}
			if !bytes.Equal(journalBytes(fork), journalBytes(again)) {
				t.Fatalf("seed %d, fork at %d: the fork and the replay of its actions differ", seed, at)
			}
			if !bytes.Equal(before, journalBytes(run)) {
				t.Fatalf("seed %d: a fork changed its run", seed)
			}
			at = r.below(fork.Journal().Len() + 1)
			second, err := fork.Fork(at)
			if err != nil {
				t.Fatalf("seed %d: a fork of a fork at %d: %v", seed, at, err)
			}
			want = fork.Journal().At(second.Journal().Len()).AppendJSON(nil)
			if got := second.Cluster().State().AppendJSON(nil); !bytes.Equal(want, got) {
				t.Fatalf("seed %d, fork of a fork at %d:\nfork %s\nits own %s", seed, at, want, got)
			}
		}
	}
}

// However long a run is, a fork has little to play again: there is a checkpoint every so
// many events, also in the middle of a policy, and a fork has those before it.
func TestARunHasCheckpoints(t *testing.T) {
	run := begin(t, func(c *Config) { c.Timers.Running = true })
	run.spacing = 20
	do(t, run, Action{Do: RunPolicy, Policy: Timed, Until: &Until{When: Passed, Ms: 5000}}, half, half)
	end := run.Journal().Len()
	fork, err := run.Fork(end)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range []*Run{run, fork} {
		if len(r.checkpoints) < 3 {
			t.Fatalf("after %d events there are %d checkpoints", end, len(r.checkpoints))
		}
		for i, c := range r.checkpoints {
			next := end
			if i+1 < len(r.checkpoints) {
				next = r.checkpoints[i+1].cluster.seq
			}
			if apart := next - c.cluster.seq; apart > 2*run.spacing || next < end && apart < run.spacing {
				t.Fatalf("checkpoint %d of %d, at event %d, has the next one at %d", i+1, len(r.checkpoints), c.cluster.seq, next)
			}
		}
	}
	for _, seq := range []int{-1, end + 1} {
		if _, err := run.Fork(seq); err == nil || !strings.Contains(err.Error(), "there is no event") {
			t.Errorf("a fork at %d: %v", seq, err)
		}
	}
}

// A clone and its original go their own ways.
func TestCloneIsIndependent(t *testing.T) {
	for seed := range uint64(100) {
		c := randomRun(t, seed, 100).Cluster()
		r := seedOf(seed)
		a, b := c.Clone(), c.Clone()
		before, fingerprint := c.State().AppendJSON(nil), c.Fingerprint()
		for range 40 {
			a.Apply(randomAction(a, &r))
		}
		if !bytes.Equal(before, c.State().AppendJSON(nil)) || !bytes.Equal(before, b.State().AppendJSON(nil)) {
			t.Fatalf("seed %d: a clone changed its original or its sibling", seed)
		}
		if b.Fingerprint() != fingerprint {
			t.Fatalf("seed %d: the same state has two fingerprints", seed)
		}
		for range 40 {
			c.Apply(randomAction(c, &r))
		}
		if !bytes.Equal(before, b.State().AppendJSON(nil)) {
			t.Fatalf("seed %d: the original changed its clone", seed)
		}
	}
}

// Seeking a place in a long journal gives the state that folding all events up to
// there gives, although it shares with others what it can: logs that were cut and
// grew again are not mistaken for logs that only grew.
func TestSeekingEqualsFolding(t *testing.T) {
	testenv.SkipIfShort(t)
	for seed := range uint64(12) {
		run := randomRun(t, seed, 100)
		r := seedOf(seed + 5)
		for run.Journal().Len() < 4000 {
			run.Apply(randomAction(run.Cluster(), &r))
			run.Apply(Action{Do: Ask, Node: raft.NodeID(1 + r.below(run.Config().Nodes)), Command: fmt.Sprintf("add k%d 1", r.below(4))})
		}
		fold := trace.NewState(run.Config().Nodes)
		for e := range run.Journal().Events(0) {
			fold.Apply(e)
			if e.Seq%41 != 0 && e.Seq%1024 > 1 {
				continue
			}
			got := run.Journal().At(e.Seq)
			if !bytes.Equal(got.AppendJSON(nil), fold.AppendJSON(nil)) {
				t.Fatalf("seed %d, event %d:\nsought %s\nfolded %s", seed, e.Seq, got.AppendJSON(nil), fold.AppendJSON(nil))
			}
			for i := range got.Nodes { // the caller owns it
				got.Nodes[i].Log.Entries = append(got.Nodes[i].Log.Entries, raft.Entry{Term: 99})
			}
		}
	}
}

// No message says what its kind has no field for: digests and the page do not look
// there.
func TestMessagesSayWhatTheirKindHas(t *testing.T) {
	seen := 0
	for seed := range uint64(60) {
		for e := range randomRun(t, seed, 150).Journal().Events(0) {
			for _, m := range e.Created {
				seen++
				has := map[string]bool{"f": true, "o": true}
				for _, f := range m.Type.Kind().Fields {
					has[f.Key] = true
				}
				for i := range raft.MessageFields {
					if f := &raft.MessageFields[i]; !has[f.Key] && f.Value(m.Message) != 0 {
						t.Fatalf("seed %d, event %d: a %s has the field %q: enter it in MessageKinds", seed, e.Seq, m.Type, f.Key)
					}
				}
			}
		}
	}
	if seen < 1000 {
		t.Fatalf("only %d messages were looked at", seen)
	}
}
