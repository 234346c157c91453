package session

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"

	"raftplay/raft/sim"
	"raftplay/server/link"
)

// A long replay needs much memory at once, so it waits for [Options.WaitForReplay]. A job must not wait
// on a session's goroutine or while it holds stored data. The code that discovers a long replay therefore
// returns errMustWait without having changed anything, and [Job.retryAfterWaiting] waits and calls it again.

// longReplayEvents is the number of events from which a replay must wait.
const longReplayEvents = 4000

var errMustWait = errors.New("the job must wait before it replays a long run")

// mayReplay reports whether the job can start a long replay without waiting.
func (job *Job) mayReplay() bool {
	return job == nil || job.hub.WaitForReplay == nil || job.releaseReplay != nil
}

// WaitToReplay waits for [Options.WaitForReplay] if r is long. A caller that plays a link itself must call it first.
func (job *Job) WaitToReplay(r link.Run) error {
	if job.mayReplay() || countLinkEvents(&r) < longReplayEvents {
		return nil
	}
	return job.waitForReplay()
}

// waitForReplay blocks until [Options.WaitForReplay] admits the job or the job is canceled.
func (job *Job) waitForReplay() error {
	// The context has the request's values, but ends with the job.
	ctx, cancel := context.WithCancel(context.WithoutCancel(job.client))
	defer cancel()
	stopWatchingJob := context.AfterFunc(job.ctx, cancel)
	defer stopWatchingJob()

	release, err := job.hub.WaitForReplay(ctx, job.owner)
	if err == nil {
		job.releaseReplay = release
	}
	return cmp.Or(context.Cause(job.ctx), err)
}

// retryAfterWaiting calls try. If that returns errMustWait, it waits and calls try once more.
func (job *Job) retryAfterWaiting(try func() error) error {
	if err := try(); !errors.Is(err, errMustWait) {
		return err
	}
	if err := job.waitForReplay(); err != nil {
		return err
	}
	return try()
}

// runWithReplay runs try on the session's goroutine, and again after waiting if it returns errMustWait.
// [Hub.Trim] does not unload the session in the meantime.
func (s *Session) runWithReplay(job *Job, try func() error) error {
	s.activeRequests.Add(1)
	defer s.activeRequests.Add(-1)
	defer s.markUsed()

	return job.retryAfterWaiting(func() (err error) {
		closedErr := s.runInEventLoop(func() { err = try() })
		if closedErr != nil {
			return closedErr
		}
		return err
	})
}

// countLinkEvents returns the number of events that r claims to have, or 0 if r is nil. A link can lie, so
// the result is only good enough to pace honest clients.
func countLinkEvents(r *link.Run) (events int) {
	if r == nil {
		return 0
	}
	if r.Comparison != nil {
		events = r.Comparison.Digest.Events
	}
	if r.Digest != nil {
		return events + r.Digest.Events
	}

	// Without a digest, estimate one event for each action.
	isAutomatic := func(a sim.Action) bool { return a.Do == sim.RunPolicy }
	if slices.ContainsFunc(r.Actions, isAutomatic) {
		return longReplayEvents // An automatic run can have any length.
	}
	return events + len(r.Actions)
}

// isLongReplay reports whether the stored header, which may be nil, and the stored changes add up to a long run.
// It skips invalid records, which the replay reports.
func isLongReplay(rawHeader []byte, changes [][]byte) bool {
	var head header
	_ = json.Unmarshal(rawHeader, &head)
	events := countLinkEvents(head.Run)

	for i := 0; i < len(changes) && events < longReplayEvents; i++ {
		var c storedChange
		_ = json.Unmarshal(changes[i], &c)
		if c.Run != nil {
			events += countLinkEvents(c.Run)
		} else if c.Digest != nil {
			events += c.Digest.Events
		}
	}
	return events >= longReplayEvents
}
