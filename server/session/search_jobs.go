package session

import (
	"context"
	"errors"
	"time"

	"raftplay/raft/modelcheck"
	"raftplay/server/access"
	"raftplay/server/api"
	"raftplay/server/search"
)

// SearchRequest asks the model checker to explore the states that are reachable from an event of a
// branch.
type SearchRequest struct {
	Branch int `json:"branch"`
	At     int `json:"at"` // At is the number of events before the starting state; 0 is the initial state.
	search.Request
}

// Search runs the model checker and calls onProgress periodically. It does not change the session,
// so key may be the edit key or the view key. If ctx is canceled, Search stops and returns an
// error. If preempted is closed, Search stops and reports what it has found so far.
func (s *Session) Search(
	ctx context.Context, job *Job, key string, request SearchRequest,
	preempted <-chan struct{}, onProgress func(search.Progress),
) (answer search.Response, err error) {
	if s.hub.Limits.SearchTime <= 0 {
		return answer, api.Errorf(api.LimitReached,
			"the model checker is disabled on this server; run raftplay explore on your own machine")
	}

	run, err := s.cloneRunWithEvent(job, key, request.Branch, request.At)
	if err != nil {
		return answer, err
	}
	run.Cluster().SetYield(job.Yield)
	start, err := run.Fork(request.At)
	if err != nil {
		return answer, err
	}

	if s.scenario != nil {
		request.Challenge = s.scenario.Challenge
		if request.SolvesChallenge() && s.scenario.Private {
			return answer, api.Errorf(api.Forbidden,
				"the solution of this challenge is private, so the model checker does not search for it")
		}
	}

	opts, err := request.Options(start)
	if err != nil {
		return answer, err
	}
	return s.hub.runSearch(ctx, job, request.Request, opts, preempted, limitProgressRate(onProgress))
}

// runSearch runs a search that stops when ctx ends, the hub is closed, job is canceled or preempted is closed.
// Only in the last case does it return the partial result instead of an error.
func (h *Hub) runSearch(
	ctx context.Context, job *Job, request search.Request, opts modelcheck.Options,
	preempted <-chan struct{}, onProgress func(search.Progress),
) (answer search.Response, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	stopWatchingHub := context.AfterFunc(h.ctx, func() { cancel(access.ErrRestarting) })
	defer stopWatchingHub()

	stopWatchingJob := context.AfterFunc(job.ctx, func() {
		cause := context.Cause(job.ctx)
		if cause == errClientGone {
			// The client's departure also cancels ctx, and the error must not depend on which comes first.
			cause = context.Canceled
		}
		cancel(cause)
	})
	defer stopWatchingJob()

	go func() {
		select {
		case <-preempted:
			cancel(errPreempted)
		case <-ctx.Done():
		}
	}()

	return h.searchInPhases(ctx, job, request, h.withSearchLimits(opts), onProgress)
}

// withSearchLimits returns opts for a search with one worker, within the server's limits on memory and states.
func (h *Hub) withSearchLimits(opts modelcheck.Options) modelcheck.Options {
	opts.Workers = 1
	opts.Yield = yieldToEventLoop // The model checker has its own goroutines, so it stops through ctx.
	opts.Reserve = func(bytes int64) bool { return bytes <= h.Limits.SearchBytes }
	if opts.Bounds.States <= 0 || opts.Bounds.States > h.Limits.SearchStates {
		opts.Bounds.States = h.Limits.SearchStates
	}
	return opts
}

// searchInPhases runs a breadth-first search for up to half of the time limit. If that search runs out of time or
// memory, it switches to randomized search. If ctx ends with errPreempted, it returns what it has found so far.
func (h *Hub) searchInPhases(
	ctx context.Context, job *Job, request search.Request, opts modelcheck.Options, onProgress func(search.Progress),
) (answer search.Response, err error) {
	tracker := search.NewProgressTracker(opts)
	opts.OnProgress = func(partial modelcheck.Result) { onProgress(tracker.Progress(partial)) }
	phaseTimeout := time.Duration(h.Limits.SearchTime) / 2

	// SearchWidening updates opts, so the randomized search continues with the last budget.
	result, err := withTimeout(ctx, phaseTimeout, func(ctx context.Context) (modelcheck.Result, error) {
		return request.SearchWidening(ctx, &opts, tracker)
	})
	if err != nil {
		return answer, api.Errorf(api.Refused, "%v", err)
	}
	progress := tracker.Progress(result)

	reachedLimit := result.StopReason == "time" || result.StopReason == "memory"
	hasGoals := opts.Goals != nil // A liveness check has none, so it has no randomized phase.
	switch cause := context.Cause(ctx); {
	case cause == errPreempted && result.StopReason == "time":
		result.StopReason = "busy" // The model checker cannot tell a preemption from a timeout.
	case cause == nil && reachedLimit && hasGoals:
		opts.OnProgress = func(modelcheck.Result) { onProgress(tracker.RandomProgress(progress)) }
		// Searching and shrinking each get half of this phase.
		if result.Counterexamples, err = randomSearch(ctx, opts, phaseTimeout/2); err != nil {
			return answer, api.Errorf(api.Internal, "%v", err)
		}
		progress = tracker.RandomProgress(progress)
	}

	if cause := context.Cause(ctx); cause != nil && cause != errPreempted {
		return answer, cause
	}
	if answer, err = request.NewResponse(opts, result, progress, job.Yield); err != nil {
		return answer, api.Errorf(api.Internal, "%v", err)
	}
	return answer, nil
}

// errPreempted is the cancellation cause of a search that must make room for a queued search.
var errPreempted = errors.New("other searches are waiting")

// maxShrinkStates is the number of states to explore from each step of a counterexample when
// looking for a shorter counterexample.
const maxShrinkStates = 20_000

// randomSearch runs a randomized search for a deep counterexample and then shrinks the
// counterexample. Each of the two phases runs for at most timeout.
func randomSearch(
	ctx context.Context, opts modelcheck.Options, timeout time.Duration,
) ([]modelcheck.Counterexample, error) {
	const seed = 1
	result, err := withTimeout(ctx, timeout, func(ctx context.Context) (modelcheck.Result, error) {
		return modelcheck.Swarm(ctx, opts, seed)
	})
	if err != nil || len(result.Counterexamples) == 0 {
		return nil, err
	}

	shrunk, err := withTimeout(ctx, timeout, func(ctx context.Context) (modelcheck.Counterexample, error) {
		return modelcheck.Shrink(ctx, opts, result.Counterexamples[0], maxShrinkStates)
	})
	return []modelcheck.Counterexample{shrunk}, err
}

// progressInterval is the minimum time between progress reports of a search.
const progressInterval = 100 * time.Millisecond

// limitProgressRate returns a function that calls onProgress at most once per progressInterval.
func limitProgressRate(onProgress func(search.Progress)) func(search.Progress) {
	var nextReport time.Time
	return func(p search.Progress) {
		if now := time.Now(); now.After(nextReport) {
			onProgress(p)
			nextReport = now.Add(progressInterval)
		}
	}
}

// withTimeout calls do with a context that is canceled after timeout.
func withTimeout[T any](ctx context.Context, timeout time.Duration, do func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return do(ctx)
}
