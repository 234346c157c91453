package trace

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// A Queue behaves like a slice under a random sequence of operations.
func TestQueueMatchesSliceModel(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var q Queue[int]
	var want []int
	for n := range 20_000 {
		switch k := r.IntN(10); {
		case k < 4 || len(want) == 0:
			q.Push(n)
			want = append(want, n)
		case k < 7:
			if got := q.Take(0); got != want[0] {
				t.Fatalf("Take(0) = %d, want %d", got, want[0])
			}
			want = want[1:]
		case k == 7:
			i := r.IntN(len(want))
			if got := q.Take(i); got != want[i] {
				t.Fatalf("Take(%d) = %d, want %d", i, got, want[i])
			}
			want = slices.Delete(want, i, i+1)
		case k == 8:
			i := r.IntN(len(want) + 1)
			q.Insert(i, n)
			want = slices.Insert(want, i, n)
		default:
			clone := q.Clone()
			clone.Push(-1)
			*clone.At(0) = -2
		}
		if !slices.Equal(q.All(), want) || q.Len() != len(want) {
			t.Fatalf("queue = %v, want %v", q.All(), want)
		}
	}
}

// A queue of constant length reuses its buffer instead of allocating.
func TestQueueReusesBuffer(t *testing.T) {
	var q Queue[int]
	for n := range 100 {
		q.Push(n)
	}
	if got := testing.AllocsPerRun(10_000, func() { q.Push(q.Take(0)) }); got > 0.01 {
		t.Errorf("Take and Push allocate %v times per run, want 0", got)
	}
}
