package session

import (
	"cmp"
	"context"
	"math"
	"time"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// stopGrace is how long work may continue after its client has disconnected, its session's deletion was
// requested or the hub was closed. Ordinary requests finish in that time, whereas stopping one unloads its session.
const stopGrace = 2 * time.Second

// Job is the work for one request. The job stops when its client disconnects. It must be used by only one
// goroutine at a time. Most methods accept a nil *Job, which never waits or stops.
type Job struct {
	hub    *Hub
	owner  fairshare.Owner
	client context.Context // ends when the client no longer waits for the result
	ctx    context.Context // ends when the job must stop; its cause is the job's error
	err    error           // set when the job must stop

	changesSession bool   // whether the job changes a session; see [Session.runJob]
	releaseReplay  func() // result of [Options.WaitForReplay]; nil if the job has not waited
}

// jobAborted is the value with which [Job.Yield] panics in order to stop a job.
type jobAborted struct{}

var errClientGone = api.Errorf(api.LimitReached, "the request was canceled")

// RunJob calls do with a new job for owner. It returns the result of do, or an error if the job is stopped.
//
// If ctx ends, or if [Hub.Close] cancels the job, its next call of [Job.Yield] or [Job.Continue] does
// not return. Therefore do must release its resources in deferred calls.
func (h *Hub) RunJob(ctx context.Context, owner fairshare.Owner, do func(*Job) error) error {
	return runJob(h.jobsCtx, &Job{hub: h, owner: owner, client: ctx}, do)
}

// runJob is like [Hub.RunJob], but for work that changes the session on its goroutine. When ctx ends,
// [Job.Continue] returns false but the job is not aborted, because that would leave the session half
// changed. If the job is still running stopGrace later, the session is canceled. If the session is
// canceled for any reason, runJob returns [api.ErrUnloaded], and the caller must not use the branches.
func (s *Session) runJob(ctx context.Context, owner fairshare.Owner, do func(*Job) error) error {
	if ctx.Err() != nil {
		return errClientGone
	}

	finished := make(chan struct{})
	defer close(finished)
	stopWatchingClient := context.AfterFunc(ctx, func() {
		select {
		case <-finished:
		case <-time.After(stopGrace):
			s.cancel(errClientGone)
		}
	})
	defer stopWatchingClient()

	job := &Job{hub: s.hub, owner: owner, client: ctx, changesSession: true}
	err := runJob(s.ctx, job, do)
	if s.ctx.Err() != nil {
		s.closeAfterCancel()
		return api.ErrUnloaded
	}
	return err
}

// runJob calls do with job, which is canceled when parent ends. If the job was stopped, the reason takes
// precedence over the result of do.
func runJob(parent context.Context, job *Job, do func(*Job) error) (err error) {
	ctx, cancel := context.WithCancelCause(parent)
	defer cancel(nil)
	job.ctx = ctx

	// A job that changes a session is not aborted when its client leaves; see [Session.runJob].
	if !job.changesSession {
		stopWatchingClient := context.AfterFunc(job.client, func() { cancel(errClientGone) })
		defer stopWatchingClient()
	}

	defer func() {
		if job.releaseReplay != nil {
			job.releaseReplay()
		}
		// Yield stops a job by panicking with jobAborted. Any other panic continues.
		if cause := recover(); cause != nil && cause != (jobAborted{}) {
			panic(cause)
		}
		err = cmp.Or(job.err, err)
	}()

	job.Yield() // The job may have been canceled already.
	return do(job)
}

// Owner returns the owner for whom the job runs, or [fairshare.Local] if the job is nil.
func (job *Job) Owner() fairshare.Owner {
	if job == nil {
		return fairshare.Local
	}
	return job.owner
}

// clientContext returns a context that ends when the job's client leaves.
func (job *Job) clientContext() context.Context {
	if job == nil {
		return context.Background()
	}
	return job.client
}

// Limits returns the server's limits, with a callback that stops a simulation when the job must stop.
func (job *Job) Limits() api.Limits {
	limits := job.hub.Limits
	limits.Continue = job.Continue
	if job.owner == fairshare.Local {
		limits.ExportEvents = math.MaxInt
	}
	return limits
}

// Yield stops a canceled job with a panic that [Hub.RunJob] recovers. In a browser, it also lets the
// event loop run. Long computations must call it frequently.
func (job *Job) Yield() {
	if job == nil {
		return
	}
	yieldToEventLoop()

	switch {
	case job.ctx.Err() != nil:
		job.err = context.Cause(job.ctx)
	case !job.changesSession && job.client.Err() != nil:
		job.err = errClientGone
	default:
		return
	}
	panic(jobAborted{})
}

// yieldDuringSteps makes run yield until stop is called. This covers the run's steps, the replays of
// its forks, and the goals and expectations that are checked on it.
func (job *Job) yieldDuringSteps(run *sim.Run) (stop func()) {
	run.Cluster().SetYield(job.Yield)
	return func() { run.Cluster().SetYield(nil) }
}

// Continue is like [Job.Yield], for a point at which a run can end cleanly. It returns false if the
// client is gone, in which case [Job.Err] returns the error.
func (job *Job) Continue() bool {
	if job == nil {
		return true
	}

	job.Yield()
	if job.client.Err() != nil {
		job.err = errClientGone
	}
	return job.err == nil
}

// Err returns an error if the job must stop.
func (job *Job) Err() error {
	if job == nil {
		return nil
	}
	return job.err
}

// clearErr discards the job's error. Call it when a partial result is valid, such as an automatic run
// that stopped early.
func (job *Job) clearErr() {
	if job != nil {
		job.err = nil
	}
}
