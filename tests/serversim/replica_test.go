package serversim

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"testing/fstest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/link/shortlink"
	"raftplay/server/session"
	"raftplay/server/storage"
	"raftplay/web"
	"raftplay/web/guard"
	"raftplay/web/library"
	"raftplay/web/runapi"
)

// faultyStore is one replica's view of the shared store. It can delay or fail that replica's
// operations.
type faultyStore struct {
	storage.Store
	dead    atomic.Bool // True once the replica is killed, so that its remaining goroutines cannot change the store.
	failing atomic.Bool // True during a temporary disk failure.
	latency atomic.Int64
}

var errDisk = errors.New("simulated disk failure")

func (d *faultyStore) withFaults(f func() error) error {
	time.Sleep(time.Duration(d.latency.Load()))
	if d.dead.Load() || d.failing.Load() {
		return errDisk
	}
	return f()
}

func (d *faultyStore) Create(id, holder string, head []byte) error {
	return d.withFaults(func() error { return d.Store.Create(id, holder, head) })
}

func (d *faultyStore) Append(id string, at *storage.Position, entry []byte) error {
	return d.withFaults(func() error { return d.Store.Append(id, at, entry) })
}

func (d *faultyStore) Read(id string, from *storage.Position) (head []byte, entries [][]byte, err error) {
	err = d.withFaults(func() error { head, entries, err = d.Store.Read(id, from); return err })
	return head, entries, err
}

func (d *faultyStore) ReadHead(id string) (head []byte, err error) {
	err = d.withFaults(func() error { head, err = d.Store.ReadHead(id); return err })
	return head, err
}

func (d *faultyStore) Touch(ids ...string) error {
	return d.withFaults(func() error { return d.Store.Touch(ids...) })
}

func (d *faultyStore) Delete(id string) error {
	return d.withFaults(func() error { return d.Store.Delete(id) })
}

// reusableStore is a store that survives restarts of a single server.
type reusableStore struct{ storage.Store }

// Close does nothing, so that the next server can use the store.
func (reusableStore) Close() error { return nil }

// proxy is a round-robin load balancer that skips replicas that are not listening.
type proxy struct {
	mu       sync.Mutex
	backends []*network
	next     int
}

func (p *proxy) dial(_ context.Context, _, _ string) (conn net.Conn, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for range p.backends {
		p.next = (p.next + 1) % len(p.backends)
		if conn, err = p.backends[p.next].dial(); err == nil {
			return conn, nil
		}
	}
	return nil, err
}

// network is an in-memory network that connects clients to one replica.
type network struct {
	mu      sync.Mutex
	backlog chan net.Conn // The listener's accept queue, or nil if the replica is down.
	conns   []net.Conn
}

func (n *network) dial() (net.Conn, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.backlog == nil {
		return nil, errors.New("connection refused")
	}
	clientEnd, serverEnd := net.Pipe()
	n.backlog <- serverEnd
	n.conns = append(n.conns, serverEnd)
	return clientEnd, nil
}

// dropConnections closes all open connections.
func (n *network) dropConnections() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, conn := range n.conns {
		conn.Close()
	}
	n.conns = nil
}

// listener is the net.Listener of a network.
type listener struct {
	network *network
	backlog chan net.Conn
	once    sync.Once
}

func (n *network) listen() *listener {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.backlog = make(chan net.Conn, 1024)
	return &listener{network: n, backlog: n.backlog}
}

func (l *listener) Accept() (net.Conn, error) {
	conn, open := <-l.backlog
	if !open {
		return nil, net.ErrClosed
	}
	return conn, nil
}

func (l *listener) Close() error {
	l.once.Do(func() {
		l.network.mu.Lock()
		defer l.network.mu.Unlock()
		l.network.backlog = nil
		close(l.backlog)
	})
	return nil
}

func (l *listener) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 80} }

// replica is a running in-process server.
type replica struct {
	network *network
	store   *faultyStore
	web     *web.Server
	http    *http.Server
	stopped chan struct{}
}

// operatorSecret is the secret with which the tests create classes.
const operatorSecret = "secret-of-the-simulation"

// startReplica starts a server that uses store and listens on n.
func startReplica(store storage.Store, n *network) (*replica, error) {
	limits := api.DefaultLimits()
	limits.RequestRate = 1e6
	s := &replica{network: n, store: &faultyStore{Store: store}, stopped: make(chan struct{})}
	log := slog.New(slog.NewTextHandler(io.Discard, nil))
	links, err := shortlink.New(s.store, log)
	if err != nil {
		return nil, err
	}
	pseudonyms, scenarios := fairshare.NewPseudonyms(), library.New(library.Options{Limits: limits})
	hub := session.NewHub(session.Options{Limits: limits, Log: log, Store: s.store, Pseudonyms: pseudonyms})
	l := n.listen()
	s.web = web.New(web.Options{
		Backend:      runapi.New(runapi.Options{Hub: hub, Library: scenarios, Links: links, Log: log}),
		Library:      scenarios,
		Store:        s.store,
		Limits:       limits,
		Pseudonyms:   pseudonyms,
		Hosts:        guard.NewHosts(l.Addr(), []string{host}),
		Assets:       fstest.MapFS{"index.html": {}, "js/handout.js": {}, "css/handout.css": {}, "favicon.svg": {}},
		Gatherer:     prometheus.NewRegistry(),
		Log:          log,
		ReloadAssets: true, // Skip bundling, because these tests do not load the front end.
		BehindProxy:  true,

		OperatorSecret: operatorSecret,
	})
	s.http = &http.Server{Handler: s.web, ConnContext: guard.ConnContext, ErrorLog: slog.NewLogLogger(log.Handler(), slog.LevelDebug)}
	go func() {
		_ = s.http.Serve(s.web.WrapListener(l)) // Serve returns when the server is closed.
		close(s.stopped)
	}()
	return s, nil
}

// host is the host name that clients use for all replicas.
const host = "raft.test"

// stop shuts the replica down gracefully, as SIGTERM would.
func (s *replica) stop() {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	s.web.Close(ctx)
	_ = s.http.Shutdown(ctx) // The call to Close below handles a timeout.
	s.http.Close()
	<-s.stopped
	s.store.Close()
}

// kill stops the replica abruptly, as a crash would.
func (s *replica) kill() {
	s.store.dead.Store(true)
	s.network.dropConnections()
	s.http.Close()
	<-s.stopped
	s.web.Close(context.Background())
	s.store.Close()
}
