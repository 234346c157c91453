// Package dispatch is the [backend.Backend] of a hosted server. It passes every request to a worker
// process, and decodes neither the request nor the answer.
//
// A session with open connections has a home, which is the worker of the client who created it or edits
// it. Every connection and every change goes there. Other work for a viewer, such as an export or a
// "Why not?" question, runs on a copy in the viewer's own worker, so a viewer cannot stall the session.
// Copies are safe for the same reason as replicas: the store accepts a change only at the expected position.
package dispatch

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"strconv"
	"time"

	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/link/shortlink"
	"raftplay/server/metrics"
	"raftplay/server/storage"
	"raftplay/web/backend"
	"raftplay/web/isolation/pool"
	"raftplay/web/isolation/wire"
)

// Options configures a [Dispatcher].
type Options struct {
	Settings    wire.Settings
	Launch      func(pool.Priority) (pool.Process, error) // Launch starts a process that runs package worker.
	MemoryBytes int64                                     // MemoryBytes limits the memory of all workers together.
	Store       storage.Store
	Links       *shortlink.Links
	Local       *watch.Watcher         // Local provides the operator's scenario files, and may be nil.
	Handout     func() ([]byte, error) // Handout returns the template of an HTML export.
	Metrics     metrics.Recorder
	Log         *slog.Logger
}

// Dispatcher implements [backend.Backend] with worker processes.
type Dispatcher struct {
	pool        *pool.Pool
	host        *host
	homes       *homes
	summaries   *summaries
	searchSlots chan int // numbers of the search workers that are free
	limits      api.Limits
	local       *watch.Watcher
}

// New returns a Dispatcher, which starts workers when it needs them. The caller must close it.
func New(o Options) *Dispatcher {
	o.Settings.Limits = workerLimits(o.Settings.Limits)
	d := &Dispatcher{
		homes:       &homes{byID: map[string]*home{}},
		summaries:   newSummaries(),
		searchSlots: make(chan int, backend.SearchSlots()),
		limits:      o.Settings.Limits,
		local:       o.Local,
	}
	for slot := range cap(d.searchSlots) {
		d.searchSlots <- slot
	}

	// The host and the pool refer to each other.
	d.host = newHost(o, d.summaries)
	d.pool = pool.New(pool.Options{
		Launch:      o.Launch,
		Host:        d.host.serve,
		MemoryBytes: o.MemoryBytes,
		Log:         o.Log,
		Metrics:     o.Metrics,
	})
	d.host.pool = d.pool

	d.host.isStoreShared = o.Store.Watch(d.syncSessions)
	return d
}

// workerLimits lowers limits, so that honest use stays well within a worker's memory.
func workerLimits(limits api.Limits) api.Limits {
	limits.CachedEvents = min(limits.CachedEvents, 150_000)
	limits.SessionEvents = min(limits.SessionEvents, max(300_000, limits.Events))
	limits.SearchBytes = min(limits.SearchBytes, 192<<20)
	return limits
}

// Close implements [backend.Backend]. It loses no acknowledged change, because a worker acknowledges a
// change only after the front has stored it.
func (d *Dispatcher) Close() { d.pool.Close() }

const (
	// seatsPerWorker is the number of students or IP addresses that share a worker.
	seatsPerWorker = 32
	// maxClassWorkers and maxPublicWorkers are [pool.Group.MaxWorkers] for the students of one class, and for all
	// clients outside classes.
	maxClassWorkers  = 20
	maxPublicWorkers = 12
	// requestCPU is the CPU time after which a request kills its worker. Opening the longest run
	// takes about a tenth of it.
	requestCPU = 10 * time.Second
)

// tenantOf returns the tenant for the requests of owner. A teacher and the local user each get a worker to themselves.
// Students share workers with their class, and all other clients share the public workers.
func tenantOf(owner fairshare.Owner) pool.Tenant {
	name := string(owner)
	if id, isMember := owner.MemberID(); isMember {
		// A member is the same tenant on the server's machine and elsewhere.
		name = fmt.Sprintf("%s/%d", owner.ClassCode(), id)
	}

	var group pool.Group
	switch {
	case owner.IsStudent():
		group = pool.Group{
			Kind:       "students",
			ID:         owner.ClassCode(),
			Seats:      seatsPerWorker,
			MaxWorkers: maxClassWorkers,
			Priority:   pool.Normal,
		}
	case owner.IsTeacher():
		group = pool.Group{Kind: "teacher", ID: name, Seats: 1, MaxWorkers: 1, Priority: pool.High}
	case owner == fairshare.Local:
		group = pool.Group{Kind: "local user", Seats: 1, MaxWorkers: 1, Priority: pool.High}
	default:
		group = pool.Group{Kind: "public", Seats: seatsPerWorker, MaxWorkers: maxPublicWorkers, Priority: pool.Normal}
	}
	group.RequestCPU = requestCPU
	return pool.Tenant{Name: name, Group: group}
}

// searchTenant returns the tenant for the search in the given slot. A search has a worker to itself.
func (d *Dispatcher) searchTenant(slot int) pool.Tenant {
	id := strconv.Itoa(slot)
	cpu := 2*time.Duration(d.limits.SearchTime) + requestCPU // Garbage collection can use a second processor.
	group := pool.Group{Kind: "search", ID: id, Seats: 1, MaxWorkers: 1, Priority: pool.Low, RequestCPU: cpu}
	return pool.Tenant{Name: "search " + id, Group: group}
}

// open opens a stream on behalf of sender to the worker that serves the tenant home. It then writes opening
// and values as JSON. A failed write is not reported, because the next read fails too.
func (d *Dispatcher) open(
	ctx context.Context, sender, home pool.Tenant, opening wire.Opening, values ...any,
) (*pool.Stream, error) {
	stream, err := d.pool.Open(ctx, sender, home)
	if err != nil {
		return nil, err
	}

	if d.local != nil { // The revision tells the worker whether its copy of the local scenarios is current.
		_, opening.LocalRevision = d.local.All()
	}
	for _, value := range append([]any{opening}, values...) {
		_ = wire.WriteJSON(stream, wire.Value, value)
	}
	return stream, nil
}

// finish waits until the worker has stopped working on stream, and closes it.
func finish(stream *pool.Stream) {
	stream.CloseWrite()
	_, _ = io.Copy(io.Discard, stream) // An error also means that the worker has stopped.
	stream.Close()
}

// exchange sends one operation to the worker of tenant, and returns its only answer.
func exchange[Answer any](
	ctx context.Context, d *Dispatcher, tenant pool.Tenant, opening wire.Opening, values ...any,
) (answer Answer, err error) {
	stream, err := d.open(ctx, tenant, tenant, opening, values...)
	if err != nil {
		return answer, err
	}
	defer finish(stream)

	// Closing the front's side of the stream cancels the operation.
	stopWatching := context.AfterFunc(ctx, stream.CloseWrite)
	defer stopWatching()

	answer, err = wire.ReadValue[Answer](stream)
	if err != nil {
		return answer, stream.Failure().Err // Only the pool knows why the worker did not answer.
	}
	return answer, nil
}

// Grade implements [backend.Backend].
func (d *Dispatcher) Grade(ctx context.Context, owner fairshare.Owner, attempt backend.Attempt) (backend.Grade, error) {
	opening := wire.Opening{Operation: wire.OpGrade, Call: backend.Call{Owner: owner}}
	graded, err := exchange[wire.Graded](ctx, d, tenantOf(owner), opening, attempt)
	if err != nil {
		return backend.Grade{}, err
	}
	if graded.Err != nil {
		return backend.Grade{}, graded.Err
	}
	return graded.Grade, nil
}

// CheckLesson implements [backend.Backend].
func (d *Dispatcher) CheckLesson(ctx context.Context, owner fairshare.Owner, source string) (api.LessonSummary, error) {
	opening := wire.Opening{Operation: wire.OpCheckLesson, Call: backend.Call{Owner: owner}}
	checked, err := exchange[wire.CheckedLesson](ctx, d, tenantOf(owner), opening, source)
	if err != nil {
		return api.LessonSummary{}, err
	}
	if checked.Err != nil {
		return api.LessonSummary{}, checked.Err
	}
	return checked.Summary, nil
}

// UseLessons implements [backend.Backend].
func (d *Dispatcher) UseLessons(load backend.LessonLoader) { d.host.loadLesson = load }
