package main

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/dustin/go-humanize/english"

	"raftplay/raft/modelcheck"
	"raftplay/server/search"
)

// searchResult holds the results of one model checker query, which can involve a breadth-first
// search, a random search and a liveness check.
type searchResult struct {
	scope      search.Scope       // The scope of the last search.
	exhaustive modelcheck.Result  // The result of the breadth-first search or the liveness check.
	random     *modelcheck.Result // The result of the random search, or nil if it did not run.
	// True if time ran out before the random search's counterexample was fully minimized.
	shrinkIncomplete bool
}

// counterexample returns the first trace that a search found, or nil.
func (r searchResult) counterexample() *modelcheck.Counterexample {
	switch {
	case len(r.exhaustive.Counterexamples) > 0:
		return &r.exhaustive.Counterexamples[0]
	case r.random != nil && len(r.random.Counterexamples) > 0:
		return &r.random.Counterexamples[0]
	}
	return nil
}

// progressInterval is the minimum time between two progress lines of a search.
const progressInterval = 2 * time.Second

// search runs the breadth-first search or the liveness check. If the
// breadth-first search runs out of time or states without a result, it continues
// with random search. If widening is not nil, the breadth-first search widens its
// budget. search writes progress lines to progress.
func (o *exploreOptions) search(
	query modelcheck.Options, widening *modelcheck.Widening, progress io.Writer,
) (searchResult, error) {
	query.OnProgress = newProgressLogger(progress)
	ctx, cancel := context.WithTimeout(context.Background(), o.maxTime)
	defer cancel()
	if o.liveness {
		liveness, err := modelcheck.CheckLiveness(ctx, query)
		return searchResult{scope: search.DescribeScope(query), exhaustive: liveness}, err
	}

	// A widened budget also applies to the random search.
	query, result, err := o.searchExhaustively(ctx, query, widening)
	bfs := result.exhaustive
	if err != nil || len(bfs.Counterexamples) > 0 {
		return result, err
	}
	searchedAllDepths := bfs.StopReason == "" || bfs.StopReason == "depth"
	if searchedAllDepths || o.randomTime == 0 {
		return result, nil
	}

	return o.continueRandomly(query, result, progress)
}

// continueRandomly announces and runs a random search after the breadth-first search has stopped early. It returns
// result, which describes the latter, with the outcome of the random search added.
func (o *exploreOptions) continueRandomly(
	query modelcheck.Options, result searchResult, progress io.Writer,
) (searchResult, error) {
	bfs := result.exhaustive
	searched := "within " + formatSteps(bfs.Depth)
	if result.scope.Exhausted != "" {
		searched = "in the exhausted budgets"
	}
	fmt.Fprintf(progress, "No trace found %s. Switching to random search for %v.\n", searched, o.randomTime)

	// Each random attempt starts again at depth 0, so its progress would contradict the line above.
	query.OnProgress = nil
	random, err := o.searchRandomly(query, bfs.Depth)
	result.random = &random
	if err != nil || len(random.Counterexamples) == 0 {
		return result, err
	}

	// A redundant step shows that the time for shrinking has run out.
	explained, err := modelcheck.Explain(query.Start, random.Counterexamples[0])
	result.shrinkIncomplete = explained.HasRedundantStep
	return result, err
}

// newProgressLogger returns a callback that writes the progress of a search to w, at most once per progressInterval.
func newProgressLogger(w io.Writer) func(modelcheck.Result) {
	nextReport := time.Now().Add(progressInterval)
	return func(partial modelcheck.Result) {
		if now := time.Now(); now.After(nextReport) {
			fmt.Fprintf(w, "depth %d, %s\n", partial.Depth, formatStates(partial.States))
			nextReport = now.Add(progressInterval)
		}
	}
}

// searchExhaustively runs the breadth-first search, with growing budgets unless widening is nil. It returns the
// last query and its result.
func (o *exploreOptions) searchExhaustively(
	ctx context.Context, query modelcheck.Options, widening *modelcheck.Widening,
) (modelcheck.Options, searchResult, error) {
	var result searchResult
	searchOnce := func(opts modelcheck.Options) (modelcheck.Result, error) {
		result.scope = search.DescribeScope(opts)
		if widening != nil {
			result.scope.Exhausted = search.DescribeExhausted(*widening)
		}
		// BreadthFirst can stop early in favor of random search, which helps only if one follows.
		if o.randomTime == 0 {
			return modelcheck.Search(ctx, opts)
		}
		return search.BreadthFirst(ctx, opts)
	}

	var err error
	if widening != nil {
		query, result.exhaustive, err = widening.Search(query, searchOnce)
	} else {
		result.exhaustive, err = searchOnce(query)
	}
	return query, result, err
}

// searchRandomly runs a random search and shrinks the trace that it finds. It
// then searches for a shorter trace, with a third of the time per attempt, until
// an attempt fails. No trace of exhaustedDepth steps or fewer exists, because the
// breadth-first search has covered those.
func (o *exploreOptions) searchRandomly(query modelcheck.Options, exhaustedDepth int) (modelcheck.Result, error) {
	const maxShrinkStates = 100_000
	followUpTimeout := o.randomTime / 3

	var best modelcheck.Result
	timeout := o.randomTime
	for seed := o.seed; ; seed++ {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		attempt, err := modelcheck.Swarm(ctx, query, seed)
		cancel()
		if err != nil || len(attempt.Counterexamples) == 0 {
			if len(best.Counterexamples) == 0 {
				return attempt, err
			}
			return best, err
		}

		found := &attempt.Counterexamples[0]
		ctx, cancel = context.WithTimeout(context.Background(), followUpTimeout)
		*found, err = modelcheck.Shrink(ctx, query, *found, maxShrinkStates)
		cancel()
		if err != nil {
			return attempt, err
		}
		attempt.States += best.States // The result counts the states of all successful attempts.
		best = attempt

		// Search again for a shorter trace, unless the breadth-first search has ruled one out. Also stop if the goal
		// requires particular logs, because that search is guided toward them and takes few detours.
		query.Bounds.Depth = found.Steps - 1
		if query.Bounds.Depth <= exhaustedDepth || found.Goal.Requires.Logs != nil {
			return best, nil
		}
		timeout = followUpTimeout
	}
}

// String summarizes the result in a few sentences on one line.
func (r searchResult) String() string {
	bfs := r.exhaustive
	if liveness := search.DescribeLiveness(bfs); liveness != nil {
		if bfs.StopReason != "" {
			return fmt.Sprintf("%s The search reached its %s.", liveness, describeLimit(bfs.StopReason))
		}
		return liveness.String()
	}

	found := r.counterexample()
	if found == nil {
		return r.summarizeNoTrace()
	}

	summary := fmt.Sprintf("%s after %s", describeGoal(found.Goal), formatSteps(found.Steps))
	switch {
	case found.Steps == 0:
		return describeGoal(found.Goal) + " in the initial state."
	case len(bfs.Counterexamples) > 0 || !search.MayHaveShorterTrace(bfs, *found):
		return fmt.Sprintf("%s. No shorter trace exists (%s checked).", summary, formatStates(bfs.States))
	case r.shrinkIncomplete:
		return fmt.Sprintf("%s. Time ran out before all unnecessary steps were removed.", summary)
	}
	return fmt.Sprintf("%s, none of which can be removed. %s", summary, search.DescribeShorterTraces(bfs))
}

// summarizeNoTrace describes how far the searches got without finding a trace.
func (r searchResult) summarizeNoTrace() string {
	bfs := r.exhaustive
	if bfs.StopReason == "" {
		text := fmt.Sprintf("No trace exists within these bounds (%s checked, %s).",
			formatStates(bfs.States), search.DescribeDepth(bfs))
		if bfs.Truncated {
			text += " States with higher terms or longer logs were not checked."
		}
		return text
	}

	var text string
	limit := describeLimit(bfs.StopReason)
	if r.scope.Exhausted == "" {
		text = fmt.Sprintf("No trace found within %s (%s checked). The search stopped at its %s.",
			formatSteps(bfs.Depth), formatStates(bfs.States), limit)
	} else {
		text = fmt.Sprintf("No trace found in the exhausted budgets. "+
			"The search stopped at its %s before it could exhaust the last budget.", limit)
	}
	if r.random != nil {
		text += fmt.Sprintf(" Random search found none either (%s checked, up to %s).",
			formatStates(r.random.States), formatSteps(r.random.Depth))
	}
	return text
}

// describeLimit names the limit that stopped a search. The model checker reports
// the state limit as "memory".
func describeLimit(stopReason string) string {
	if stopReason == "memory" {
		return "state limit (--max-states)"
	}
	return stopReason + " limit"
}

func formatSteps(n int) string  { return english.Plural(n, "step", "") }
func formatStates(n int) string { return english.Plural(n, "state", "") }

// describeGoal returns a clause that says that goal was reached, such as
// "Election Safety is violated".
func describeGoal(goal modelcheck.Goal) string {
	switch {
	case goal.IsLemma():
		return goal.Name + " no longer holds"
	case goal.Transition != nil, goal.Holds != nil:
		return fmt.Sprintf("The goal “%s” is reached", goal.Name)
	}
	return goal.Name + " is violated"
}
