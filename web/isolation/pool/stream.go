package pool

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/xtaci/smux"

	"raftplay/server/api"
)

const (
	// turnsPerTenant is the number of requests that a tenant may have in progress. It is more than one,
	// so that a slow request does not stop a tenant's other tabs or the other users of its IP address.
	turnsPerTenant = 3
	// turnTimeout is how long a request may wait for a turn.
	turnTimeout = 20 * time.Second
)

var errNoTurn = api.Errorf(api.RateLimited, "your earlier requests are still running; try again in a moment")

// turns is a semaphore for the requests of one tenant.
type turns struct {
	taken chan struct{}
	users int // number of requests that have or await a turn
}

// takeTurn waits until the named tenant may send a request, and returns a function that ends the turn.
func (p *Pool) takeTurn(ctx context.Context, tenant string) (end func(), err error) {
	t := p.retainTurns(tenant)

	ctx, cancel := context.WithTimeout(ctx, turnTimeout)
	defer cancel()
	select {
	case t.taken <- struct{}{}:
		return func() {
			<-t.taken
			p.releaseTurns(tenant, t)
		}, nil
	case <-ctx.Done():
		p.releaseTurns(tenant, t)
		return nil, errNoTurn
	}
}

// retainTurns returns the semaphore of the named tenant, which it creates if necessary. The caller must pass it to
// releaseTurns afterward.
func (p *Pool) retainTurns(tenant string) *turns {
	p.mu.Lock()
	defer p.mu.Unlock()

	t := p.turns[tenant]
	if t == nil {
		t = &turns{taken: make(chan struct{}, turnsPerTenant)}
		p.turns[tenant] = t
	}
	t.users++
	return t
}

// releaseTurns undoes retainTurns. It forgets the tenant's semaphore t when no request has or awaits a turn.
func (p *Pool) releaseTurns(tenant string, t *turns) {
	p.mu.Lock()
	defer p.mu.Unlock()

	t.users--
	if t.users == 0 {
		delete(p.turns, tenant)
	}
}

// Stream is a connection to a worker. It carries one request at a time. A request must stay in progress until
// the worker has answered or exited, even if the client leaves, because the worker may still be working on it.
//
// Its methods are safe for concurrent use.
type Stream struct {
	conn      *smux.Stream // set under the pool's mutex before Open returns
	sender    string
	home      *seat
	request   *request // nil unless a request is in progress; guarded by the pool's mutex
	closeOnce sync.Once
}

// request is the state of a request in progress.
type request struct {
	endTurn     func()
	cpu         time.Duration // CPU time that has been charged to the request
	isSuspended bool          // see [Worker.Suspend]
}

// Open waits for a turn of sender, and returns a stream to the worker of home with a request in progress.
// Its requests use the turns of sender, but their cost is charged to home. The caller must close the
// stream. An error is an [api.Error] for the client.
func (p *Pool) Open(ctx context.Context, sender, home Tenant) (*Stream, error) {
	endTurn, err := p.takeTurn(ctx, sender.Name)
	if err != nil {
		return nil, err
	}

	p.mu.Lock()
	if p.ctx.Err() != nil {
		p.mu.Unlock()
		endTurn() // It locks p.mu itself.
		return nil, errClosed
	}
	s := &Stream{sender: sender.Name, home: p.seatOf(home)}
	s.home.streams++
	s.addRequest(endTurn)
	p.mu.Unlock()

	// This may launch the worker's process, which needs p.mu to be unlocked.
	conn, err := s.home.worker.openStream()
	if err != nil {
		s.Close()
		return nil, s.Failure().Err
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	s.conn = conn
	return s, nil
}

// addRequest records a request in progress. The caller must hold the pool's mutex.
func (s *Stream) addRequest(endTurn func()) {
	w := s.home.worker
	s.request = &request{endTurn: endTurn}
	w.requests = append(w.requests, s)
	w.isActive = true
}

// BeginRequest waits for a turn, and starts the next request. An error is an [api.Error] for the client.
func (s *Stream) BeginRequest(ctx context.Context) error {
	p := s.home.worker.pool
	endTurn, err := p.takeTurn(ctx, s.sender)
	if err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	s.addRequest(endTurn)
	return nil
}

// EndRequest ends the request in progress, if there is one.
func (s *Stream) EndRequest() {
	w := s.home.worker
	w.pool.mu.Lock()
	ended := s.request
	s.request = nil
	w.requests = slices.DeleteFunc(w.requests, func(other *Stream) bool { return other == s })
	w.pool.mu.Unlock()

	// Ending the turn locks the pool's mutex again.
	if ended != nil {
		ended.endTurn()
	}
}

func (s *Stream) Read(to []byte) (int, error)    { return s.conn.Read(to) }
func (s *Stream) Write(data []byte) (int, error) { return s.conn.Write(data) }

// CloseWrite makes the worker read the end of the stream. The worker can still answer.
func (s *Stream) CloseWrite() {
	_ = s.conn.CloseWrite() // It fails if it is called again or the worker has exited.
}

// Close ends the request in progress, and releases the stream. The caller should first read the stream to its end.
func (s *Stream) Close() {
	s.EndRequest()
	s.closeOnce.Do(func() {
		if s.conn != nil {
			s.conn.Close()
		}
		p := s.home.worker.pool
		p.mu.Lock()
		defer p.mu.Unlock()
		s.home.streams--
		s.home.lastUsed = time.Now()
	})
}

// Failure explains why a stream ended without an answer.
type Failure struct {
	Err *api.Error // Err is the error for the client.
	// IsRepeated is true if the stream's tenant was blamed for this kill and for a recent one, so that a retry
	// is likely to fail too.
	IsRepeated bool
}

var errRestarted = api.Errorf(api.LimitReached, "the simulator was restarted; try again in a moment")

// Failure explains why the stream ended without an answer.
func (s *Stream) Failure() Failure {
	w := s.home.worker
	w.pool.mu.Lock()
	defer w.pool.mu.Unlock()

	switch {
	case w.pool.ctx.Err() != nil:
		return Failure{Err: errClosed}
	case w.verdict.culprit != s.home: // Only the tenant that is to blame learns the reason.
		return Failure{Err: errRestarted}
	}

	err := api.Errorf(api.LimitReached,
		"the simulator was stopped because %s; use a smaller run, or run Raftplay on your own computer",
		w.verdict.reason.text)
	return Failure{Err: err, IsRepeated: w.verdict.isRepeated}
}
