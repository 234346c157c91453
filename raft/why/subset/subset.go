// Package subset searches for a small set of changes that has a desired effect, such as preventing a violation or
// ending a stall. Testing a set takes a simulation, so the search has a budget. It does not assume that a superset
// of a sufficient set is sufficient, because a change can do harm.
package subset

import "slices"

// Search finds sufficient sets. Its methods take candidates in order of preference, preserve that order in their
// results, and do not modify their arguments.
type Search[S ~[]E, E any] struct {
	// IsSufficient reports whether a set has the desired effect. It must return false once the budget is spent.
	IsSufficient func(S) bool
	// HasBudget reports whether the search may test another set.
	HasBudget func() bool
}

// FindOfSize returns the first sufficient set of size candidates in lexicographic order.
// It returns nil if there is none, or if the budget runs out first.
func (s Search[S, E]) FindOfSize(candidates S, size int) S { return s.extend(nil, candidates, size) }

// extend returns the first sufficient set that consists of chosen and size more candidates, or nil.
func (s Search[S, E]) extend(chosen, candidates S, size int) S {
	if size == 0 {
		if s.IsSufficient(chosen) {
			return chosen
		}
		return nil
	}
	for i := 0; i+size <= len(candidates) && s.HasBudget(); i++ {
		if found := s.extend(append(slices.Clip(chosen), candidates[i]), candidates[i+1:], size-1); found != nil {
			return found
		}
	}
	return nil
}

// Minimize removes the members that a sufficient set does not need, last member first. It keeps at least one.
func (s Search[S, E]) Minimize(set S) S {
	for i := len(set) - 1; i >= 0 && len(set) > 1; i-- {
		if rest := slices.Concat(set[:i], set[i+1:]); s.IsSufficient(rest) {
			set = rest
		}
	}
	return set
}

// FindSmallest returns the smallest sufficient set that it finds. It minimizes known, which must be sufficient, and
// then tries every smaller set of 2 to maxSize candidates. The caller must already have ruled out single candidates.
// If the budget runs out, FindSmallest returns the smallest set so far.
func (s Search[S, E]) FindSmallest(candidates, known S, maxSize int) S {
	best := s.Minimize(known)
	for size := 2; size < len(best) && size <= maxSize; size++ {
		if found := s.FindOfSize(candidates, size); found != nil {
			return found
		}
	}
	return best
}
