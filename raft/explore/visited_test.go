package explore

import (
	"math/rand/v2"
	"runtime"
	"testing"
)

// A state takes at most 40 bytes with the way to it, at every moment, while there come to be more, too: counted is all
// that was ever asked for, whether it is still needed or not.
func TestStatesTakeLittleMemory(t *testing.T) {
	var before, now runtime.MemStats
	runtime.ReadMemStats(&before)
	chance := rand.New(rand.NewPCG(1, 1))
	v, w := visited{pause: func() {}}, ways{}
	for n := range 300_000 {
		v.add(sum{chance.Uint64(), chance.Uint64()})
		w.add(way{})
		if n < 50_000 || n%2_000 != 0 {
			continue
		}
		runtime.ReadMemStats(&now)
		if each := float64(now.TotalAlloc-before.TotalAlloc) / float64(n); each > 40 {
			t.Fatalf("%.1f bytes for each of %d states", each, n)
		}
	}
}

// What was added is there, under its number, however close together sums lie; and nothing else is.
func TestVisitedStatesAreKnown(t *testing.T) {
	chance := rand.New(rand.NewPCG(2, 2))
	some := func() sum { return sum{1 + chance.Uint64N(3), chance.Uint64N(1<<14)<<50 | chance.Uint64N(4)} }
	numbers := map[sum]ref{}
	v, w := visited{pause: func() {}}, ways{}
	for range 200_000 {
		s, other := some(), some()
		added := v.add(s)
		if _, known := numbers[s]; known == added {
			t.Fatalf("%v is new: %v", s, added)
		}
		if added {
			numbers[s] = w.add(way{move: move(s.first ^ s.second>>40)})
		}
		if _, known := numbers[other]; v.has(other) != known {
			t.Fatalf("%v is there: %v", other, !known)
		}
	}
	for s, number := range numbers {
		if w.to(number).move != move(s.first^s.second>>40) {
			t.Fatalf("%v has another way", s)
		}
	}
}
