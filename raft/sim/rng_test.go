package sim

import (
	"math"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// choice identifies one random choice. The receiver raft.None selects the sender's disk, and the
// sender raft.None selects the receiver's election timer.
type choice struct {
	seed     uint64
	time     int64
	from, to raft.NodeID
	earlier  int // earlier is the number of earlier choices for the same subject in the same millisecond.
}

func (c choice) generator() rng {
	source := randomSource{root: newRNG(c.seed)}
	if c.from == raft.None {
		return source.forElectionTimer(c.time, c.to)
	}
	for range c.earlier {
		source.forLink(c.time, c.from, c.to)
	}
	return source.forLink(c.time, c.from, c.to)
}

// Each case pairs choices that differ as little as possible. The pairs must be uniform on a grid, which
// implies that each choice is uniform and that the two are independent.
func TestNeighboringChoicesAreUniformAndIndependent(t *testing.T) {
	const side, samples = 11, 40_000
	const freedom = side*side - 1
	limit := freedom + 4*math.Sqrt(2*freedom) // This is four standard deviations of the chi-squared distribution.
	for name, pick := range map[string]func(i int64) (x, y choice){
		"seeds": func(i int64) (x, y choice) {
			return choice{uint64(2 * i), 0, 1, 2, 0}, choice{uint64(2*i + 1), 0, 1, 2, 0}
		},
		"milliseconds": func(i int64) (x, y choice) { return choice{1, 2 * i, 1, 2, 0}, choice{1, 2*i + 1, 1, 2, 0} },
		"seed and time": func(i int64) (x, y choice) {
			return choice{uint64(2 * i), 1, 1, 2, 0}, choice{uint64(2*i + 1), 0, 1, 2, 0}
		},
		"receivers":      func(i int64) (x, y choice) { return choice{1, i, 1, 2, 0}, choice{1, i, 1, 3, 0} },
		"directions":     func(i int64) (x, y choice) { return choice{1, i, 1, 2, 0}, choice{1, i, 2, 1, 0} },
		"messages":       func(i int64) (x, y choice) { return choice{1, i, 1, 2, 0}, choice{1, i, 1, 2, 1} },
		"timers":         func(i int64) (x, y choice) { return choice{1, i, 0, 1, 0}, choice{1, i, 0, 2, 0} },
		"first timers":   func(i int64) (x, y choice) { return choice{uint64(i), 0, 0, 1, 0}, choice{uint64(i), 0, 0, 2, 0} },
		"timer and disk": func(i int64) (x, y choice) { return choice{1, i, 0, 1, 0}, choice{1, i, 1, 0, 0} },
	} {
		var grid [side * side]float64
		for i := range int64(samples) {
			x, y := pick(i)
			first, second := x.generator(), y.generator()
			grid[first.intN(side)*side+second.intN(side)]++
		}
		expected, chiSquared := float64(samples)/float64(len(grid)), 0.0
		for _, count := range grid {
			chiSquared += (count - expected) * (count - expected) / expected
		}
		if chiSquared > limit {
			t.Errorf("%s: chi-squared is %.0f, want at most %.0f", name, chiSquared, limit)
		}
	}
}

// listArrivals returns the arrival times of the messages that the link from N-1 to N-2 carries in one second.
func listArrivals(t *testing.T, seed uint64, change Action) (arrivals []uint64) {
	config := DefaultConfig()
	config.Nodes, config.Seed, config.Timers.Running = 5, seed, true
	run, err := NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	wait := func(ms int64) Action {
		return Action{Do: RunPolicy, Policy: Timed, Until: &StopCondition{When: Elapsed, Ms: ms}}
	}
	for _, a := range []Action{{Do: Timeout, Node: 1}, wait(100), change, wait(900)} {
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	for seq := 1; seq <= run.Journal().Len(); seq++ {
		e := run.Journal().Event(seq)
		if e.Kind == trace.Handle && e.Node == 2 {
			arrivals = append(arrivals, uint64(e.Time))
		}
	}
	return arrivals
}

func TestChangeElsewhereLeavesTheLatenciesOfALinkAsTheyWere(t *testing.T) {
	for seed := range uint64(20) {
		want := listArrivals(t, seed, Action{Do: BeginSection, Title: "No change"})
		for _, change := range []Action{{Do: Crash, Node: 5}, {Do: Pause, Node: 4}, {Do: CutLink, Node: 3, To: 1}} {
			if got := listArrivals(t, seed, change); len(got) < 10 || !slices.Equal(got, want) {
				t.Errorf("seed %d, %s: messages reach N-2 at %v, want %v", seed, change.Do, got, want)
			}
		}
	}
}
