package subset

import (
	"slices"
	"strings"
	"testing"
)

// newSearch returns a search over letters that may test budget sets. A set is sufficient if it has all letters of any of solutions.
func newSearch(budget int, solutions ...string) Search[[]byte, byte] {
	return Search[[]byte, byte]{
		HasBudget: func() bool { return budget > 0 },
		IsSufficient: func(set []byte) bool {
			budget--
			return budget >= 0 && slices.ContainsFunc(solutions, func(letters string) bool { return strings.Trim(letters, string(set)) == "" })
		},
	}
}

func TestFindOfSizePrefersEarlierCandidates(t *testing.T) {
	s := newSearch(100, "bc", "ad")
	if got := s.FindOfSize([]byte("abcd"), 2); string(got) != "ad" {
		t.Errorf("the first pair is %q, want ad", got)
	}
	if got := s.FindOfSize([]byte("abcd"), 1); got != nil {
		t.Errorf("found %q, but no single candidate is sufficient", got)
	}
}

func TestFindOfSizeStopsWhenTheBudgetIsSpent(t *testing.T) {
	tested := 0
	s := Search[[]int, int]{IsSufficient: func([]int) bool { tested++; return false }, HasBudget: func() bool { return tested < 3 }}
	if s.FindOfSize(make([]int, 10), 4); tested != 3 {
		t.Errorf("tested %d sets, want 3", tested)
	}
}

func TestFindSmallest(t *testing.T) {
	const candidates = "abcdefg"
	for _, c := range []struct {
		name            string
		solutions       []string
		budget, maxSize int
		want            string
	}{
		{"keeps the earlier of two equally small sets", []string{"fg", "ab"}, 100, 7, "ab"},
		{"finds a set that minimizing misses", []string{"abcd", "efg"}, 100, 7, "efg"},
		{"tries no set above the maximum size", []string{"abcd", "efg"}, 100, 2, "abcd"},
		{"returns the best set so far without budget", []string{"abcd", "efg"}, 2, 7, "abcde"},
	} {
		t.Run(c.name, func(t *testing.T) {
			all := []byte(candidates)
			if got := newSearch(c.budget, c.solutions...).FindSmallest(all, all, c.maxSize); string(got) != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
			if string(all) != candidates {
				t.Errorf("the candidates changed to %q", all)
			}
		})
	}
}
