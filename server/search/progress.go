package search

import (
	"slices"
	"time"

	"raftplay/raft/modelcheck"
)

// Progress is a status report of a running or finished search.
type Progress struct {
	// Depth is the length, in steps, up to which the search has checked every trace.
	Depth  int `json:"depth"`
	States int `json:"states"`
	// Transitions is the number of steps tried, including those that led to a visited state.
	Transitions      int   `json:"transitions"`
	NewStatesByDepth []int `json:"newStatesByDepth"` // number of states first reached at depth 1, depth 2, and so on
	Millis           int64 `json:"millis"`           // running time in milliseconds
	Bytes            int64 `json:"bytes"`            // memory that the search holds
	// Position is the search's place in the queue, counting from 1, or 0 once it has started.
	Position int `json:"position,omitempty"`
	// Random is true once the exhaustive search has hit a limit and random search has taken over.
	Random bool   `json:"random,omitempty"`
	Scope  *Scope `json:"scope,omitempty"`  // Scope is nil until the search has started.
	Notice string `json:"notice,omitempty"` // a warning to show while the search runs; see [DescribeNotice]
}

// ProgressTracker converts the model checker's partial results into [Progress] reports.
type ProgressTracker struct {
	start         time.Time
	scope         *Scope
	notice        string
	statesByDepth []int // cumulative number of states at each completed depth
	// earlier holds statesByDepth for each earlier search by its [Scope.Bounds], because a widening search can
	// return to its first budget.
	earlier map[string][]int
}

// NewProgressTracker returns a ProgressTracker for a search with the given options that starts now.
func NewProgressTracker(opts modelcheck.Options) *ProgressTracker {
	t := &ProgressTracker{start: time.Now(), notice: DescribeNotice(opts), earlier: map[string][]int{}}
	t.StartBudget(opts, modelcheck.Widening{})
	return t
}

// StartBudget records the start of a search with opts. Later reports describe that search and list the budgets
// that w has exhausted. The elapsed time is not reset.
func (t *ProgressTracker) StartBudget(opts modelcheck.Options, w modelcheck.Widening) {
	scope := DescribeScope(opts)
	scope.Exhausted = DescribeExhausted(w)

	// A widening search can return to an earlier budget, whose state counts then apply again.
	if t.scope != nil {
		t.earlier[t.scope.Bounds] = t.statesByDepth
	}
	t.scope = &scope
	t.statesByDepth = t.earlier[scope.Bounds]
}

// Progress returns the report for a partial or final result. Call it on every
// [modelcheck.Options.OnProgress] callback, so that the tracker sees the state count at each depth.
func (t *ProgressTracker) Progress(result modelcheck.Result) Progress {
	for len(t.statesByDepth) <= result.Depth {
		t.statesByDepth = append(t.statesByDepth, result.States)
	}

	return Progress{
		Depth:            result.Depth,
		States:           result.States,
		Transitions:      result.Transitions,
		NewStatesByDepth: t.countNewStatesByDepth(result.States),
		Millis:           time.Since(t.start).Milliseconds(),
		Bytes:            result.Bytes,
		Scope:            t.scope,
		Notice:           t.notice,
	}
}

// countNewStatesByDepth returns the number of states that each depth from 1 on has added, omitting depths that added
// none. currentTotal includes the states of the current depth, which may not be fully explored yet.
func (t *ProgressTracker) countNewStatesByDepth(currentTotal int) []int {
	totals := append(slices.Clone(t.statesByDepth), currentTotal)
	counts := []int{}
	for depth := 1; depth < len(totals); depth++ {
		if added := totals[depth] - totals[depth-1]; added > 0 {
			counts = append(counts, added)
		}
	}
	return counts
}

// RandomProgress returns a progress report for the random search that follows an exhaustive search.
// It copies p, the last exhaustive report, sets Random and updates the running time.
func (t *ProgressTracker) RandomProgress(p Progress) Progress {
	p.Random = true
	p.Millis = time.Since(t.start).Milliseconds()
	return p
}
