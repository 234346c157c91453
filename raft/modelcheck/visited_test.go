package modelcheck

import (
	"math/rand/v2"
	"runtime"
	"testing"
)

// A visited state and its parent edge take at most 40 bytes, counting every allocation, including
// garbage from growing the table.
func TestVisitedStateTakesAtMost40Bytes(t *testing.T) {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	rng := rand.New(rand.NewPCG(1, 1))
	v, w := visitedShard{yield: func() {}}, parentTable{}
	for n := range 300_000 {
		v.add(fingerprint{rng.Uint64(), rng.Uint64()})
		w.add(parentEdge{})
		if n < 50_000 || n%2_000 != 0 {
			continue
		}
		runtime.ReadMemStats(&after)
		if bytesPerState := float64(after.TotalAlloc-before.TotalAlloc) / float64(n); bytesPerState > 40 {
			t.Fatalf("%.1f bytes per state at %d states, want at most 40", bytesPerState, n)
		}
	}
}

// The visited set behaves like a map even when the fingerprints are heavily clustered.
func TestVisitedSetHandlesClusteredFingerprints(t *testing.T) {
	rng := rand.New(rand.NewPCG(2, 2))
	randomFingerprint := func() fingerprint { return fingerprint{1 + rng.Uint64N(3), rng.Uint64N(1<<14)<<50 | rng.Uint64N(4)} }
	numbers := map[fingerprint]stateID{}
	v, w := visitedShard{yield: func() {}}, parentTable{}
	for range 200_000 {
		s, other := randomFingerprint(), randomFingerprint()
		added := v.add(s)
		if _, known := numbers[s]; known == added {
			t.Fatalf("add(%v) = %v, want the opposite", s, added)
		}
		if added {
			numbers[s] = w.add(parentEdge{step: step(s.first ^ s.second>>40)})
		}
		if _, known := numbers[other]; v.has(other) != known {
			t.Fatalf("has(%v) = %v, want the opposite", other, !known)
		}
	}
	for s, number := range numbers {
		if w.get(number).step != step(s.first^s.second>>40) {
			t.Fatalf("%v has the wrong parent edge", s)
		}
	}
}
