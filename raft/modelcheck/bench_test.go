package modelcheck

import (
	"fmt"
	"runtime"
	"testing"
	"time"

	"raftplay/raft/invariant"
	"raftplay/raft/sim"
)

// benchmarkSearch runs the search and reports its states, transitions, depth, throughput and peak
// heap size.
func benchmarkSearch(b *testing.B, opts Options) (rate float64) {
	opts.DisabledReductions |= PooledMessages // The figures describe the breadth-first search.
	var result Result
	peakHeap, bytesPerState, searches := uint64(0), 0.0, 0
	runtime.GC() // Exclude the garbage of earlier benchmarks.
	for b.Loop() {
		lastSample := 0
		opts.OnProgress = func(partial Result) {
			if partial.States > lastSample+lastSample/8 {
				lastSample = partial.States
				var memory runtime.MemStats
				runtime.ReadMemStats(&memory)
				if memory.HeapInuse > peakHeap {
					peakHeap, bytesPerState = memory.HeapInuse, float64(memory.HeapInuse)/float64(partial.States)
				}
			}
		}
		result = mustSearch(b, opts)
		searches++
	}
	rate = float64(result.Transitions) * float64(searches) / b.Elapsed().Seconds()
	b.ReportMetric(rate, "transitions/s")
	b.ReportMetric(float64(result.States), "states")
	b.ReportMetric(float64(result.Transitions), "transitions")
	b.ReportMetric(float64(result.Depth), "depth")
	b.ReportMetric(float64(peakHeap)/1e6, "MB")
	if result.States > 1_000_000 { // In a smaller search, the fixed overhead dominates.
		b.ReportMetric(bytesPerState, "bytes/state")
	}
	return rate
}

// BenchmarkThroughput measures the first five million states of a search with all invariants, and
// compares its speed with a naive search that clones the cluster for every step.
func BenchmarkThroughput(b *testing.B) {
	for _, nodes := range []int{3, 5} {
		b.Run(fmt.Sprint(nodes, " nodes"), func(b *testing.B) {
			run := newRun(b, func(c *sim.Config) { c.Nodes = nodes })
			naiveRate := naiveSearchRate(b, run.Config(), 50_000)
			search := benchmarkSearch(b, Options{Start: run, Goals: ViolationGoals(invariant.Invariants[:]...),
				Budget: Budget{Timeouts: 6, Crashes: 1, Commands: []string{"set x 1", "set x 2"}}, Bounds: Bounds{Terms: 3, States: 5_000_000}})
			b.ReportMetric(search/naiveRate, "speedup")
		})
	}
}

var allReductions = []struct {
	name      string
	reduction Reduction
}{
	{"symmetry", Symmetry},
	{"no-op steps", NoOpSteps},
	{"dead fields", DeadFields},
	{"dead messages", DeadFields | DeadMessages},
	{"late requests", LateRequests},
}

// BenchmarkReductions searches one state space with no reductions, with each reduction alone, with
// each one disabled, and with all of them. DeadMessages requires DeadFields.
func BenchmarkReductions(b *testing.B) {
	const all = Symmetry | NoOpSteps | DeadFields | DeadMessages | LateRequests
	space := func(name string, disabled Reduction) {
		b.Run(name, func(b *testing.B) {
			benchmarkSearch(b, Options{Start: newRun(b, nil), Goals: ViolationGoals(invariant.Invariants[:]...), DisabledReductions: disabled,
				Budget: Budget{Timeouts: 2, Commands: []string{"set x 1"}}, Bounds: Bounds{Terms: 2}})
		})
	}
	space("none", all)
	for _, r := range allReductions {
		space(r.name+" alone", all&^r.reduction)
	}
	for _, r := range allReductions {
		space("all but "+r.name, r.reduction)
	}
	space("all", 0)
}

// BenchmarkStateSpaces exhausts state spaces in which every node can start an election in each of
// two terms.
func BenchmarkStateSpaces(b *testing.B) {
	oneCommand := []string{"set x 1"}
	for _, c := range []struct {
		name     string
		nodes    int
		budget   Budget
		disabled Reduction
	}{
		{"a request, symmetry alone", 3, Budget{Timeouts: 6, Commands: oneCommand}, NoOpSteps | DeadFields | DeadMessages | LateRequests},
		{"a request", 3, Budget{Timeouts: 6, Commands: oneCommand}, 0},
		{"a request and a crash", 3, Budget{Timeouts: 6, Crashes: 1, Commands: oneCommand}, 0},
		{"elections of four nodes", 4, Budget{Timeouts: 8}, 0},
	} {
		b.Run(c.name, func(b *testing.B) {
			benchmarkSearch(b, Options{Start: newRun(b, func(config *sim.Config) { config.Nodes = c.nodes }), Goals: ViolationGoals(invariant.Invariants[:]...),
				Budget: c.budget, DisabledReductions: c.disabled, Bounds: Bounds{Terms: 2, States: 50_000_000}})
		})
	}
}

// naiveSearchRate returns the transitions per second of a breadth-first search that clones the
// cluster for every step and checks no invariants.
func naiveSearchRate(b *testing.B, c sim.Config, maxSteps int) (rate float64) {
	start, err := sim.New(c)
	if err != nil {
		b.Fatal(err)
	}
	visited := map[uint64]bool{}
	began, steps := time.Now(), 0
	for level := []*sim.Cluster{start}; steps < maxSteps; level = level[1:] {
		cluster := level[0]
		try := func(a sim.Action) {
			next := cluster.Clone()
			if err := next.Apply(a); err != nil {
				b.Fatal(err)
			}
			steps++
			if f := next.Fingerprint(); !visited[f] {
				visited[f] = true
				level = append(level, next)
			}
		}
		state := cluster.State()
		for id := range state.Nodes {
			for _, p := range state.Nodes[id].Inbox.All() {
				try(sim.Action{Do: sim.Deliver, Message: p.Message.ID})
			}
			if id > 0 && state.Nodes[id].CurrentTerm < 3 {
				try(sim.Action{Do: sim.Timeout, Node: state.Nodes[id].ID})
			}
		}
	}
	return float64(steps) / time.Since(began).Seconds()
}
