// Package pool runs untrusted work in worker processes, which it measures from outside and kills
// when they exceed a limit. No limit depends on a worker's cooperation.
//
// Each [Tenant] has a seat in one worker, which it may share with other tenants of its [Group]. A tenant
// reaches a worker through a [Stream], and has only a few requests in progress at a time. The pool
// divides a worker's CPU time and memory growth among the seats that have a request in progress. After a
// kill, the tenant that is to blame moves to a quarantine worker, and the others move to a worker that
// takes no newcomers. Blaming the wrong tenant is therefore unfair, but never endangers the server.
//
// The pool does not interpret the data on a stream.
package pool

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"raftplay/server/api"
	"raftplay/server/metrics"
)

// Options configures a [Pool].
type Options struct {
	// Launch starts a worker process. See [LaunchSelf].
	Launch func(Priority) (Process, error)
	// Host serves the streams that a worker opens. It is called in a new goroutine for each worker, and
	// must return when [Worker.Accept] fails.
	Host func(*Worker)
	// MemoryBytes limits the memory of all workers together.
	MemoryBytes int64
	Log         *slog.Logger
	Metrics     metrics.Recorder
}

// Pool places tenants in workers, and enforces the limits. It is safe for concurrent use.
type Pool struct {
	options Options
	ctx     context.Context // ends when the pool is closed
	cancel  context.CancelFunc
	running sync.WaitGroup // the supervisor and the hosts of all workers

	// mu guards the remaining fields, and the mutable fields of all workers, seats and streams.
	mu       sync.Mutex
	workers  []*Worker            // oldest first
	seats    map[string]*seat     // by tenant name
	turns    map[string]*turns    // by tenant name; only for tenants that have or await a turn
	blamedAt map[string]time.Time // by tenant name; only for kills within quarantineTime
	bytes    int64                // memory of all workers at the last measurement
	measured chan struct{}        // closed and replaced after each measurement
}

// New returns a pool without workers. The caller must call [Pool.Close].
func New(o Options) *Pool {
	p := &Pool{
		options:  o,
		seats:    map[string]*seat{},
		turns:    map[string]*turns{},
		blamedAt: map[string]time.Time{},
		measured: make(chan struct{}),
	}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	p.running.Go(p.supervise)
	return p
}

var errClosed = api.Errorf(api.LimitReached, "the server is restarting")

// Close kills all workers, and waits until they have exited.
func (p *Pool) Close() {
	p.mu.Lock()
	p.cancel()
	for _, w := range slices.Clone(p.workers) {
		p.stop(w)
	}
	p.mu.Unlock()
	p.running.Wait()
}
