package main

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// attacker is a client that repeats one kind of abusive request as fast as it can.
type attacker struct {
	*apiClient
	victim    liveSession  // Another user's session. The attacker has only its view key.
	class     string       // The code of a class that the attacker can join.
	stage     liveSession  // The session that the teacher of that class presents. The attacker has only its view key.
	floodSize int          // The number of connections that a connection flood opens.
	addresses atomic.Int64 // The number of further IP addresses that the attacker has used.

	mu       sync.Mutex
	counters []counter
}

// counter counts the operations that have the same label.
type counter struct {
	label string
	n     int
}

// count adds n to the counter with the given label.
func (a *attacker) count(label string, n int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for i := range a.counters {
		if a.counters[i].label == label {
			a.counters[i].n += n
			return
		}
	}
	a.counters = append(a.counters, counter{label, n})
}

// record counts an operation under label if err is nil, and as rejected otherwise. It ignores
// errors that occur after ctx is done. It returns err.
func (a *attacker) record(ctx context.Context, label string, err error) error {
	switch {
	case err == nil:
		a.count(label, 1)
	case ctx.Err() == nil:
		a.count("rejected", 1)
	}
	return err
}

// String lists the counters in order of first use.
func (a *attacker) String() string {
	a.mu.Lock()
	defer a.mu.Unlock()
	var parts []string
	for _, t := range a.counters {
		parts = append(parts, fmt.Sprintf("%s: %d", t.label, t.n))
	}
	if parts == nil {
		return "nothing"
	}
	return strings.Join(parts, ", ")
}

// retryDelay is how long the attacker waits after a failed operation.
const retryDelay = 100 * time.Millisecond

// runWorkers starts n goroutines that each call do in a loop until ctx is done. A worker waits for
// retryDelay after an error.
func runWorkers(ctx context.Context, n int, do func(worker int) error) {
	var wg sync.WaitGroup
	for worker := range n {
		wg.Go(func() {
			for ctx.Err() == nil {
				if do(worker) != nil {
					sleep(ctx, retryDelay)
				}
			}
		})
	}
	wg.Wait()
}

// repeat calls do in a loop and records each result under label, until an error shows that the
// connection is lost.
func (a *attacker) repeat(ctx context.Context, label string, do func() error) error {
	for {
		err := a.record(ctx, label, do())
		switch {
		case isConnLost(err):
			return err
		case err != nil:
			sleep(ctx, retryDelay)
		}
	}
}

// openSession creates a session with running timers and connects to it as the owner. The entries of
// config override the default cluster configuration.
func (a *attacker) openSession(ctx context.Context, config map[string]any) (*liveSession, *liveConn, error) {
	s, err := a.createSession(ctx, withRunningTimers(config))
	if err != nil {
		return nil, nil, err
	}
	l, err := a.connect(ctx, s, s.Key, 0)
	return s, l, err
}

// createLongSession returns a session whose run has at least the given number of events, or as many
// as the server allows. It retries until it succeeds or ctx is done.
func (a *attacker) createLongSession(ctx context.Context, events int) *liveSession {
	for ctx.Err() == nil {
		s, l, err := a.openSession(ctx, nil)
		if a.record(ctx, "sessions", err) != nil {
			sleep(ctx, retryDelay)
			continue
		}
		defer l.disconnect()
		_ = l.playUntil(events) // A shorter run also serves the attack.
		return s
	}
	return &liveSession{}
}

// newAddress returns a client with an IP address that the attacker has not used before. Each one is in a
// /56 prefix of its own.
func (a *attacker) newAddress() *apiClient {
	n := a.addresses.Add(1)
	return newAPIClient(a.base, fmt.Sprintf("2001:db8:%x:%x00::1", n>>8, n&0xff))
}

// enrollStudents joins a.class n times, and returns a client for each student. It retries until it succeeds. The
// result is nil if ctx is done first.
func (a *attacker) enrollStudents(ctx context.Context, n int) (students []*apiClient) {
	for len(students) < n {
		s, err := a.enroll(ctx, a.class)
		switch {
		case ctx.Err() != nil:
			return nil
		case a.record(ctx, "students", err) != nil:
			sleep(ctx, retryDelay)
		default:
			students = append(students, s.apiClient)
		}
	}
	return students
}
