package modelcheck

import (
	"fmt"

	"raftplay/raft/trace"
)

// Bounds limits the states that a search visits, relative to the initial state. A zero field means
// no limit, except that no log can grow beyond 64 entries.
type Bounds struct {
	Depth  int `json:"depth"`  // maximum number of steps in a trace
	Terms  int `json:"terms"`  // Terms is how far a node's term may rise above the highest term in the initial state.
	Log    int `json:"log"`    // maximum number of entries beyond the longest initial log
	States int `json:"states"` // number of visited states after which the search stops
}

// MaxLogLength is the maximum log length in a search, including compacted entries. The limit exists
// because nodeState.fromLeaderMask has one bit per entry.
const MaxLogLength = 64

// unbounded is the internal value for "no limit", which callers write as 0. It is also the largest
// valid bound.
const unbounded = 1_000_000_000

// validate returns an error if a bound is out of range or a log in the initial state is too long.
func (b Bounds) validate(initial *trace.State) error {
	bounds := []struct {
		name  string
		value int
	}{{"depth", b.Depth}, {"terms", b.Terms}, {"log", b.Log}, {"states", b.States}}
	for _, bound := range bounds {
		if bound.value < 0 || bound.value > unbounded {
			return fmt.Errorf("the bound %s is %d: it must be from 1 to %d, or 0 for none",
				bound.name, bound.value, unbounded)
		}
	}

	if _, logLength := MaxTermAndIndex(initial); logLength >= MaxLogLength {
		return fmt.Errorf("the initial state has a log of %d entries, and the model checker's limit is %d; "+
			"start from an earlier event", logLength, MaxLogLength)
	}
	return nil
}

// MaxTermAndIndex returns the highest current term and the highest last log index of any node.
// [Bounds.Terms] and [Bounds.Log] are relative to these values.
func MaxTermAndIndex(state *trace.State) (term, log int) {
	for i := range state.Nodes {
		n := &state.Nodes[i]
		term = max(term, int(n.CurrentTerm))
		log = max(log, int(n.Log.LastIndex()))
	}
	return term, log
}

// toAbsolute converts the term and log bounds to absolute values, and replaces a zero depth, term or
// log bound with its maximum.
func (b Bounds) toAbsolute(initial *trace.State) Bounds {
	for _, bound := range []*int{&b.Depth, &b.Terms, &b.Log} {
		if *bound == 0 {
			*bound = unbounded
		}
	}

	term, log := MaxTermAndIndex(initial)
	b.Terms += term
	b.Log = min(b.Log+log, MaxLogLength)
	return b
}
