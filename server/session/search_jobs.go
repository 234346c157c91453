package session

import (
	"context"
	"errors"
	"time"

	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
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
	ctx context.Context, job *Job, key string, request SearchRequest, preempted <-chan struct{}, onProgress func(search.Progress),
) (answer search.Response, err error) {
	if s.hub.Limits.SearchTime <= 0 {
		return answer, api.Errorf(api.LimitReached, "the model checker is disabled on this server; run raftplay explore on your own machine")
	}
	var run *sim.Run
	err = s.withBranch(job, key, request.Branch, func(b *branch) error {
		if request.At < 0 || request.At > b.length() {
			return api.Errorf(api.Stale, "the run has %d events, so event %d does not exist", b.length(), request.At)
		}
		run = b.run.Clone()
		return nil
	})
	if err != nil {
		return answer, err
	}
	run.Cluster().SetYield(job.Yield)
	from, err := run.Fork(request.At)
	if err != nil {
		return answer, err
	}
	if s.scenario != nil {
		request.Challenge = s.scenario.Challenge
		if request.SolvesChallenge() && s.scenario.Private {
			return answer, api.Errorf(api.Forbidden, "the solution of this challenge is private, so the model checker does not search for it")
		}
	}
	q, err := request.Options(from)
	if err != nil {
		return answer, err
	}
	return s.hub.runSearch(ctx, job, request.Request, q, preempted, limitProgressRate(onProgress))
}

// runSearch runs a breadth-first search for up to half of the time
// limit. If that search runs out of time or memory, it switches to randomized search.
func (h *Hub) runSearch(
	ctx context.Context, job *Job, request search.Request, q modelcheck.Options, preempted <-chan struct{}, onProgress func(search.Progress),
) (answer search.Response, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(h.ctx, func() { cancel(access.ErrRestarting) })()
	defer context.AfterFunc(job.ctx, func() {
		cause := context.Cause(job.ctx)
		if cause == errClientGone {
			cause = context.Canceled // The client's departure also cancels ctx, and the error must not depend on which comes first.
		}
		cancel(cause)
	})()
	go func() {
		select {
		case <-preempted:
			cancel(errPreempted)
		case <-ctx.Done():
		}
	}()
	q.Workers = 1
	q.Yield = yieldToEventLoop // The model checker has its own goroutines, so it stops through ctx.
	q.Reserve = func(bytes int64) bool { return bytes <= h.Limits.SearchBytes }
	if q.Bounds.States <= 0 || q.Bounds.States > h.Limits.SearchStates {
		q.Bounds.States = h.Limits.SearchStates
	}
	watch := search.NewProgressTracker(q)
	q.OnProgress = func(a modelcheck.Result) { onProgress(watch.Progress(a)) }
	timeout := time.Duration(h.Limits.SearchTime)
	found, err := withTimeout(ctx, timeout/2, func(ctx context.Context) (modelcheck.Result, error) { return request.SearchWidening(ctx, &q, watch) })
	if err != nil {
		return answer, api.Errorf(api.Refused, "%v", err)
	}
	progress := watch.Progress(found)
	reachedLimit := found.StopReason == "time" || found.StopReason == "memory"
	switch cause := context.Cause(ctx); {
	case cause == errPreempted && found.StopReason == "time":
		found.StopReason = "busy"
	case cause == nil && q.Goals != nil && reachedLimit:
		q.OnProgress = func(modelcheck.Result) { onProgress(watch.RandomProgress(progress)) }
		if found.Counterexamples, err = randomSearch(ctx, q, timeout/4); err != nil {
			return answer, api.Errorf(api.Internal, "%v", err)
		}
		progress = watch.RandomProgress(progress)
	}
	if cause := context.Cause(ctx); cause != nil && cause != errPreempted {
		return answer, cause
	}
	if answer, err = request.NewResponse(q, found, progress, job.Yield); err != nil {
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
func randomSearch(ctx context.Context, q modelcheck.Options, timeout time.Duration) ([]modelcheck.Counterexample, error) {
	result, err := withTimeout(ctx, timeout, func(ctx context.Context) (modelcheck.Result, error) { return modelcheck.Swarm(ctx, q, 1) })
	if err != nil || len(result.Counterexamples) == 0 {
		return nil, err
	}
	shrunk, err := withTimeout(ctx, timeout, func(ctx context.Context) (modelcheck.Counterexample, error) {
		return modelcheck.Shrink(ctx, q, result.Counterexamples[0], maxShrinkStates)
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
