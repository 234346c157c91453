package webtest

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/api"
)

// pipeListener is an in-memory network for tests in simulated time. Writes block until the peer
// reads, so a test controls exactly how slow a reader is.
type pipeListener struct {
	incoming chan net.Conn
	closed   chan struct{}
	close    func()
}

func newPipeListener() pipeListener {
	closed := make(chan struct{})
	return pipeListener{make(chan net.Conn), closed, sync.OnceFunc(func() { close(closed) })}
}

func (p pipeListener) Accept() (net.Conn, error) {
	select {
	case conn := <-p.incoming:
		return conn, nil
	case <-p.closed:
		return nil, net.ErrClosed
	}
}

func (p pipeListener) Close() error { p.close(); return nil }

func (pipeListener) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 80} }

func (p pipeListener) dial(context.Context, string, string) (net.Conn, error) {
	clientEnd, serverEnd := net.Pipe()
	p.incoming <- serverEnd
	return clientEnd, nil
}

// InSimulatedTime runs test against a server inside a synctest bubble, where time advances only
// when all goroutines are blocked.
func InSimulatedTime(t *testing.T, limit func(*api.Limits), test func(*testing.T, *Server)) {
	t.Helper()
	if *UseWorkers {
		t.Skip("smux shares a pool of channels with the other tests, so it cannot run in a bubble")
	}
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(time.Second) }) // let the precompression goroutine finish its last sleep
		p := newPipeListener()
		// A pipe has no address, so the client needs the secret.
		s := newServerOn(t, &httptest.Server{Listener: p, Config: &http.Server{}}, OperatorSecret, limit)
		s.client.Transport.(*http.Transport).DialContext = p.dial
		test(t, s)
	})
}

// Measure returns how long do takes to run.
func Measure(do func()) time.Duration {
	start := time.Now()
	do()
	return time.Since(start)
}
