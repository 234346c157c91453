package bench

import (
	"math/rand/v2"
	"runtime"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
)

const longRunEvents = 100_000

// newLongRun returns a run of longRunEvents events, which is about 8,000 committed commands.
func newLongRun(tb testing.TB) *sim.Run {
	r := newJournaledCluster(tb, 3, nil)
	for r.run.Journal().Len() < longRunEvents {
		r.propose(tb, command)
		r.deliverAll(tb)
	}
	return r.run
}

// BenchmarkSeek measures reconstructing the state at a random event of a long run.
func BenchmarkSeek(b *testing.B) {
	journal := newLongRun(b).Journal()
	rng := rand.New(rand.NewPCG(1, 2))
	b.ReportAllocs()
	for b.Loop() {
		at := rng.IntN(journal.Len() + 1)
		if s := journal.StateAt(at); s.Seq != at {
			b.Fatalf("At(%d) returned the state at event %d", at, s.Seq)
		}
	}
}

// BenchmarkFork measures creating a branch at a random event of a long run.
func BenchmarkFork(b *testing.B) {
	run := newLongRun(b)
	rng := rand.New(rand.NewPCG(1, 2))
	b.ReportAllocs()
	for b.Loop() {
		if _, err := run.Fork(rng.IntN(run.Journal().Len() + 1)); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkMemory measures the heap that a long run retains per event, including messages, logs and
// checkpoints.
func BenchmarkMemory(b *testing.B) {
	var retained uint64
	for range b.N {
		before := liveHeapBytes()
		run := newLongRun(b)
		retained += liveHeapBytes() - before
		runtime.KeepAlive(run)
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(float64(retained)/float64(b.N)/longRunEvents, "B/event")
}

func liveHeapBytes() uint64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}

// newContestedElection returns a five-node cluster in the middle of an election, and an action to
// deliver each in-flight message.
func newContestedElection(tb testing.TB) (*sim.Cluster, []sim.Action) {
	c, err := sim.New(benchConfig(5))
	must(tb, err)
	for _, a := range []sim.Action{election, drain, requestAction(command), drain,
		{Do: sim.Campaign, Node: 2}, {Do: sim.Campaign, Node: 3}, requestAction(command)} {
		err := c.Apply(a)
		must(tb, err)
	}
	var deliveries []sim.Action
	for _, n := range c.State().Nodes {
		for _, p := range n.Inbox.All() {
			deliveries = append(deliveries, sim.Action{Do: sim.Deliver, Message: p.ID})
		}
	}
	return c, deliveries
}

// BenchmarkVisit measures one step of a naive search: cloning a cluster, delivering a message and
// computing the fingerprint.
func BenchmarkVisit(b *testing.B) {
	c, deliveries := newContestedElection(b)
	b.ReportAllocs()
	seen := map[uint64]bool{}
	n := 0
	for b.Loop() {
		next := c.Clone()
		if err := next.Apply(deliveries[n%len(deliveries)]); err != nil {
			b.Fatal(err)
		}
		seen[next.Fingerprint()] = true
		n++
	}
	if len(seen) < 2 {
		b.Fatalf("%d steps led to only %d distinct states", n, len(seen))
	}
	b.ReportMetric(float64(n)/b.Elapsed().Seconds(), "states/s")
}

func BenchmarkFingerprint(b *testing.B) {
	c, _ := newContestedElection(b)
	b.ReportAllocs()
	var h uint64
	for b.Loop() {
		h = raft.Mix(h, c.Fingerprint())
	}
	runtime.KeepAlive(h)
}
