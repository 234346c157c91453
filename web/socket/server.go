// Package socket runs the WebSocket connections to sessions and classes. It performs the handshake, limits
// what a client may send, and passes frames between the client and a [Participant]. The WebAssembly module
// runs the same loops over a pipe.
package socket

import (
	"context"
	"log/slog"
	"runtime/debug"
	"sync"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/metrics"
	"raftplay/web/guard"
)

// These constants limit the WebSocket requests of one client IP. For comparison, 500 active
// students send about 200 requests per second.
const (
	requestsPerSecond = 1000
	requestBurst      = 2000
)

// Server holds what all connections share. It is safe for concurrent use.
type Server struct {
	limits           api.Limits
	guard            *guard.Guard
	metrics          metrics.Recorder
	log              *slog.Logger
	provisionalQuota *fairshare.Quota       // limits the connections that must prove class membership to stay open
	requestRate      *fairshare.RateLimiter // limits each client's requests per second
	compressions     chan struct{}          // semaphore with maxCompressions slots

	open    sync.WaitGroup // WebSocket connections that have not ended
	mu      sync.Mutex
	closing bool // true once Shutdown is called; guarded by mu
}

// NewServer returns a Server that charges connections and their traffic to g.
func NewServer(limits api.Limits, g *guard.Guard, recorder metrics.Recorder, log *slog.Logger) *Server {
	return &Server{
		limits:           limits,
		guard:            g,
		metrics:          recorder,
		log:              log,
		provisionalQuota: fairshare.NewQuota(maxProvisionalSockets),
		requestRate:      fairshare.NewRateLimiter(requestsPerSecond, requestBurst, guard.MaxFrameDelay),
		compressions:     make(chan struct{}, maxCompressions),
	}
}

// Shutdown rejects new WebSocket connections, and waits until the open ones have closed or ctx is done.
// The caller must make their participants end them.
func (s *Server) Shutdown(ctx context.Context) {
	s.mu.Lock()
	s.closing = true
	s.mu.Unlock()

	done := make(chan struct{})
	go func() {
		s.open.Wait()
		close(done)
	}()
	select {
	case <-done:
	case <-ctx.Done():
	}
}

// recoverPanic logs a panic in a connection's goroutine so that it does not crash the server. It
// must be deferred.
func (s *Server) recoverPanic(id string) {
	if cause := recover(); cause != nil {
		s.log.Error("panic in WebSocket connection", "session", id, "cause", cause, "stack", string(debug.Stack()))
	}
}

// run calls serve with c, and ends the context of c afterward.
func (c *Conn) run(serve func(*Conn)) {
	defer c.cancel()
	defer c.server.recoverPanic(c.id)
	serve(c)
}
