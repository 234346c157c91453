package pool

import (
	"bufio"
	"context"
	"io"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/xtaci/smux"

	"raftplay/server/metrics"
)

// Worker is a set of seats and the process that serves them. The process starts with the first stream.
type Worker struct {
	pool  *Pool
	group Group
	ctx   context.Context // ends when the worker is stopped
	end   context.CancelFunc
	start func() (*smux.Session, error) // start launches the process once.

	// The pool's mutex guards the remaining fields.
	process  Process // nil until the process has started
	seats    []*seat
	requests []*Stream // streams with a request in progress
	admitted int       // number of tenants that have taken a seat, including those who have left
	isSealed bool      // whether the worker replaces a killed one; see [Pool.reseat]
	isActive bool      // whether a request has been in progress since the last measurement
	usage    Usage     // last measurement
	verdict  verdict   // set when the worker is killed
}

func (p *Pool) newWorker(g Group) *Worker {
	w := &Worker{pool: p, group: g}
	w.ctx, w.end = context.WithCancel(p.ctx)
	w.start = sync.OnceValues(w.launch)
	return w
}

// launch starts the worker's process, and arranges for it to be killed when the worker is stopped.
func (w *Worker) launch() (*smux.Session, error) {
	p := w.pool
	process, err := p.options.Launch(w.group.Priority)

	p.mu.Lock()
	defer p.mu.Unlock()
	if err != nil {
		p.options.Log.Error("cannot start a worker process", "error", err)
		p.stop(w)
		return nil, err
	}
	if w.ctx.Err() != nil { // The worker was stopped before its process was ready.
		process.Close()
		return nil, w.ctx.Err()
	}

	watched := &watchedProcess{Process: process, output: bufio.NewReaderSize(process, readBufferBytes), worker: w}
	mux, _ := smux.Client(watched, muxConfig()) // The configuration is valid.
	w.process = process
	p.options.Metrics.Add(metrics.Workers, 1)

	p.running.Go(func() { p.options.Host(w) })
	p.running.Go(func() {
		<-w.ctx.Done()
		process.Close()
		mux.Close()
		p.options.Metrics.Add(metrics.Workers, -1)
	})
	return mux, nil
}

// openStream opens a stream to the worker's process, which it launches if necessary. The caller must not hold the
// pool's mutex.
func (w *Worker) openStream() (*smux.Stream, error) {
	mux, err := w.start()
	if err != nil {
		return nil, err
	}
	return mux.OpenStream()
}

// readBufferBytes is the usual capacity of a pipe.
const readBufferBytes = 64 << 10

// watchedProcess buffers the output of a worker's process, and reports a crash when that output ends.
type watchedProcess struct {
	Process
	output *bufio.Reader
	worker *Worker
}

// Read reads the output of the process. If that fails, it kills the worker and blames its busiest tenant.
func (p *watchedProcess) Read(to []byte) (int, error) {
	n, err := p.output.Read(to)
	if err != nil { // No stream has failed yet, so the requests that may be to blame are still in progress.
		pool := p.worker.pool
		pool.mu.Lock()
		defer pool.mu.Unlock()
		pool.kill(p.worker, reasonCrashed, p.worker.busiestSeat())
	}
	return n, err
}

// Close is called when the worker has missed its heartbeats or has been stopped. It replaces the worker before it
// waits for the process to exit, so that a client's retry reaches the new worker. No client is blamed for the silence.
func (p *watchedProcess) Close() error {
	pool := p.worker.pool
	pool.mu.Lock()
	pool.kill(p.worker, reasonCrashed, nil)
	pool.mu.Unlock()
	return p.Process.Close()
}

// Connect returns a worker's end of the connection conn to its pool. The worker accepts the streams
// that [Pool.Open] opens, and can open streams for [Worker.Accept].
func Connect(conn io.ReadWriteCloser) *smux.Session {
	mux, _ := smux.Server(conn, muxConfig()) // The configuration is valid.
	return mux
}

// Each end of a connection sends a heartbeat every heartbeatInterval. A worker counts as crashed after a whole
// period of unresponsiveTime without any data, so it is replaced at most twice that long after it stops.
const (
	heartbeatInterval = time.Second
	unresponsiveTime  = 10 * time.Second
)

// muxConfig returns the configuration for both ends of the connection to a worker.
func muxConfig() *smux.Config {
	config := smux.DefaultConfig()
	config.Version = 2 // Version 1 has no flow control for individual streams.
	config.KeepAliveInterval = heartbeatInterval
	config.KeepAliveTimeout = unresponsiveTime
	config.MaxFrameSize = math.MaxUint16 // This is the most that smux allows.
	config.MaxStreamBuffer = 256 << 10
	config.MaxReceiveBuffer = math.MaxInt32 // Streams that nobody reads must not block the others.
	return config
}

// Accept waits for the next stream that the worker opens. It returns an error once the worker has exited.
func (w *Worker) Accept() (io.ReadWriteCloser, error) {
	mux, err := w.start()
	if err != nil {
		return nil, err
	}
	return mux.Accept()
}

// Suspend records that the request on the stream with the given smux ID waits for the server, until resume is
// called. The worker's CPU time is not charged to that request in the meantime.
func (w *Worker) Suspend(streamID uint32) (resume func()) {
	w.pool.mu.Lock()
	defer w.pool.mu.Unlock()
	i := slices.IndexFunc(w.requests, func(s *Stream) bool { return s.conn != nil && s.conn.ID() == streamID })
	if i < 0 {
		return func() {}
	}

	r := w.requests[i].request
	r.isSuspended = true
	return func() {
		w.pool.mu.Lock()
		defer w.pool.mu.Unlock()
		r.isSuspended = false
	}
}

// stop ends w and frees its seats. The caller must hold p.mu.
func (p *Pool) stop(w *Worker) {
	if !slices.Contains(p.workers, w) {
		return
	}
	w.end()
	p.workers = slices.DeleteFunc(p.workers, func(other *Worker) bool { return other == w })
	for _, s := range w.seats {
		delete(p.seats, s.tenant)
	}
}
