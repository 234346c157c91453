package search

import (
	"time"

	"raftplay/raft/modelcheck"
)

// Progress is a status report of a running or finished search.
type Progress struct {
	Depth            int   `json:"depth"` // Depth is the length, in steps, up to which the search has checked every trace.
	States           int   `json:"states"`
	Transitions      int   `json:"transitions"`        // number of steps tried, including those that led to a visited state
	NewStatesByDepth []int `json:"newStatesByDepth"`   // number of states first reached at depth 1, depth 2, and so on
	Millis           int64 `json:"millis"`             // running time in milliseconds
	Bytes            int64 `json:"bytes"`              // memory that the search holds
	Position         int   `json:"position,omitempty"` // Position is the search's place in the queue, counting from 1, or 0 once it has started.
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
	// earlier holds statesByDepth for each earlier search by its [Scope.Bounds], because a widening search can return to its first budget.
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
	if t.scope != nil {
		t.earlier[t.scope.Bounds] = t.statesByDepth
	}
	t.scope, t.statesByDepth = &scope, t.earlier[scope.Bounds]
}

// Progress returns the report for a partial or final result. Call it on every
// [modelcheck.Options.OnProgress] callback, so that the tracker sees the state count at each depth.
func (t *ProgressTracker) Progress(result modelcheck.Result) Progress {
	for len(t.statesByDepth) <= result.Depth {
		t.statesByDepth = append(t.statesByDepth, result.States)
	}
	p := Progress{
		Depth:            result.Depth,
		States:           result.States,
		Transitions:      result.Transitions,
		NewStatesByDepth: []int{},
		Millis:           time.Since(t.start).Milliseconds(),
		Bytes:            result.Bytes,
		Scope:            t.scope,
		Notice:           t.notice,
	}
	before := t.statesByDepth[0]
	// result.States covers the current depth, which may not be fully explored yet.
	for _, states := range append(t.statesByDepth[1:len(t.statesByDepth):len(t.statesByDepth)], result.States) {
		if states > before {
			p.NewStatesByDepth = append(p.NewStatesByDepth, states-before)
		}
		before = states
	}
	return p
}

// RandomProgress returns a progress report for the random search that follows an exhaustive search.
// It copies p, the last exhaustive report, sets Random and updates the running time.
func (t *ProgressTracker) RandomProgress(p Progress) Progress {
	p.Random, p.Millis = true, time.Since(t.start).Milliseconds()
	return p
}
