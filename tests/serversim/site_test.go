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
	"raftplay/server/session"
	"raftplay/server/storage"
	"raftplay/web"
)

// disk is a store that outlives servers, as one of them uses it.
type disk struct {
	storage.Store
	dead  atomic.Bool // the server was killed: nothing that it still does has an effect
	fails atomic.Bool // for a while
	slow  atomic.Int64
}

var errDisk = errors.New("the disk does not answer")

func (d *disk) do(f func() error) error {
	time.Sleep(time.Duration(d.slow.Load()))
	if d.dead.Load() || d.fails.Load() {
		return errDisk
	}
	return f()
}

func (d *disk) Create(id, holder string, head []byte) error {
	return d.do(func() error { return d.Store.Create(id, holder, head) })
}

func (d *disk) Append(id string, at int, entry []byte) error {
	return d.do(func() error { return d.Store.Append(id, at, entry) })
}

func (d *disk) Read(id string, from int) (head []byte, entries [][]byte, err error) {
	err = d.do(func() error { head, entries, err = d.Store.Read(id, from); return err })
	return head, entries, err
}

func (d *disk) Touch(ids ...string) error {
	return d.do(func() error { return d.Store.Touch(ids...) })
}

func (d *disk) Delete(id string) error { return d.do(func() error { return d.Store.Delete(id) }) }

// alone is a store that one server has after the other.
type alone struct{ storage.Store }

// Close leaves the store to the next server.
func (alone) Close() error { return nil }

// proxy brings connections to one of several servers, each to the next one that listens.
type proxy struct {
	mu   sync.Mutex
	to   []*network
	next int
}

func (p *proxy) dial(_ context.Context, _, _ string) (conn net.Conn, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for range p.to {
		p.next = (p.next + 1) % len(p.to)
		if conn, err = p.to[p.next].dial(); err == nil {
			return conn, nil
		}
	}
	return nil, err
}

// network brings connections to whoever listens.
type network struct {
	mu     sync.Mutex
	at     chan net.Conn // nil while nobody listens
	served []net.Conn
}

func (n *network) dial() (net.Conn, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.at == nil {
		return nil, errors.New("nobody listens")
	}
	here, there := net.Pipe()
	n.at <- there
	n.served = append(n.served, there)
	return here, nil
}

// cut ends all connections at once.
func (n *network) cut() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, conn := range n.served {
		conn.Close()
	}
	n.served = nil
}

// listener is a server's end of the network.
type listener struct {
	network *network
	at      chan net.Conn
	once    sync.Once
}

func (n *network) listen() *listener {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.at = make(chan net.Conn, 1024)
	return &listener{network: n, at: n.at}
}

func (l *listener) Accept() (net.Conn, error) {
	conn, open := <-l.at
	if !open {
		return nil, net.ErrClosed
	}
	return conn, nil
}

func (l *listener) Close() error {
	l.once.Do(func() {
		l.network.mu.Lock()
		defer l.network.mu.Unlock()
		l.network.at = nil
		close(l.at)
	})
	return nil
}

func (l *listener) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 80} }

// site is a server that runs.
type site struct {
	network *network
	disk    *disk
	web     *web.Server
	http    *http.Server
	over    chan struct{}
}

// begin starts a server on a store.
func begin(kept storage.Store, n *network) (*site, error) {
	limits := api.DefaultLimits()
	limits.Actions = 1e6
	s := &site{network: n, disk: &disk{Store: kept}, over: make(chan struct{})}
	log := slog.New(slog.NewTextHandler(io.Discard, nil))
	registry := prometheus.NewRegistry()
	l := n.listen()
	var err error
	s.web, err = web.New(web.Options{
		Hub:         session.NewHub(limits, session.NewMetrics(registry), log, s.disk),
		Hosts:       web.NewHosts(l.Addr(), []string{host}),
		Assets:      fstest.MapFS{"index.html": {}, "js/handout.js": {}, "css/handout.css": {}, "favicon.svg": {}},
		Metrics:     registry,
		Log:         log,
		Fresh:       true, // the page is not what this is about
		BehindProxy: true,
	})
	if err != nil {
		return nil, err
	}
	s.http = &http.Server{Handler: s.web, ConnContext: web.ConnContext, ErrorLog: slog.NewLogLogger(log.Handler(), slog.LevelDebug)}
	go func() {
		_ = s.http.Serve(s.web.Lobby(l)) // until it is closed
		close(s.over)
	}()
	return s, nil
}

// host is what the server is called.
const host = "raft.test"

// stop ends the server as a signal does.
func (s *site) stop() {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	s.web.Close(ctx)
	_ = s.http.Shutdown(ctx) // it ends either way
	s.http.Close()
	<-s.over
}

// kill ends the server in the middle of whatever it does.
func (s *site) kill() {
	s.disk.dead.Store(true)
	s.network.cut()
	s.http.Close()
	<-s.over
	s.web.Close(context.Background())
}
