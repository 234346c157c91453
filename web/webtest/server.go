// Package webtest runs a complete server for the tests of package web and its subpackages, and provides clients for it.
// With the flag -workers, the server passes requests to workers.
package webtest

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	_ "raftplay/raft/external/builtin"
	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/link/shortlink"
	"raftplay/server/metrics"
	"raftplay/server/session"
	"raftplay/server/storage/sqlite"
	"raftplay/web"
	"raftplay/web/backend"
	"raftplay/web/guard"
	"raftplay/web/handout"
	"raftplay/web/isolation/dispatch"
	"raftplay/web/isolation/wire"
	"raftplay/web/isolation/worker/workertest"
	"raftplay/web/library"
	"raftplay/web/runapi"
)

// UseWorkers is the value of the flag -workers.
var UseWorkers = flag.Bool("workers", false, "pass requests to workers, as a hosted server does")

// Timeout bounds every wait in the tests. It expires only when a test fails.
const Timeout = 20 * time.Second

var testIndex = `<!doctype html><script type="module" src="js/a.js"></script>` + strings.Repeat("<p>page</p>", 100)

// testAssets stands in for the front end.
var testAssets = fstest.MapFS{
	"embed.html":      {Data: []byte("<!doctype html>embed")},
	"index.html":      {Data: []byte(testIndex)},
	"js/a.js":         {Data: []byte("a")},
	"js/handout.js":   {},
	"css/handout.css": {},
	"favicon.svg":     {},
}

// Config describes a test server. The fields Backend, Library, Metrics and Gatherer of Options are
// filled in when it starts.
type Config struct {
	web.Options
	Local     *watch.Watcher
	NoLibrary bool
	// WrapBackend, if not nil, returns the backend that the front uses in place of the real one.
	WrapBackend func(backend.Backend) backend.Backend
}

// Server is a [web.Server] running behind an httptest.Server.
type Server struct {
	*web.Server
	T        testing.TB
	HTTP     *httptest.Server
	Config   Config
	client   *http.Client
	current  atomic.Pointer[web.Server] // the same as Server, for the goroutines of HTTP
	localDir string                     // directory that Config.Local watches
}

// FailingLogWriter fails the test when the server logs an error.
type FailingLogWriter struct{ T testing.TB }

// Write implements [io.Writer].
func (f FailingLogWriter) Write(text []byte) (int, error) {
	f.T.Errorf("unexpected error in the server log: %s", text)
	return len(text), nil
}

// NewServer starts a server with the default limits, modified by limit if it is not nil.
func NewServer(t testing.TB, limit func(*api.Limits)) *Server {
	t.Helper()
	return newServerOn(t, httptest.NewUnstartedServer(nil), "", limit)
}

// newServerOn is like NewServer but uses the given unstarted HTTP server and operator's secret.
func newServerOn(t testing.TB, httpServer *httptest.Server, secret string, limit func(*api.Limits)) *Server {
	t.Helper()
	limits := api.DefaultLimits()
	limits.RequestRate = 10_000
	if limit != nil {
		limit(&limits)
	}

	const storeBytes = 1 << 30
	store, err := sqlite.Open("", storeBytes)
	if err != nil {
		t.Fatal(err)
	}

	s := &Server{T: t, HTTP: httpServer, Config: Config{Options: web.Options{
		Store:      store,
		Limits:     limits,
		Pseudonyms: fairshare.NewPseudonyms(),
		Hosts:      guard.NewHosts(httpServer.Listener.Addr(), []string{"raft.example.org"}),
		Assets:     testAssets,
		Log:        slog.New(slog.NewTextHandler(FailingLogWriter{t}, &slog.HandlerOptions{Level: slog.LevelError})),

		OperatorSecret:  secret,
		OperatorToken:   OperatorToken,
		TrustOwnMachine: true,
	}}}
	s.build()
	s.startHTTP()

	t.Cleanup(func() {
		s.Close(context.Background())
		httpServer.Close()
		if err := store.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// startHTTP starts s.HTTP. Its handler looks up the current server for each request, so it survives a restart.
func (s *Server) startHTTP() {
	s.HTTP.Listener = s.WrapListener(s.HTTP.Listener)
	s.HTTP.Config.ConnContext = guard.ConnContext
	s.HTTP.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.current.Load().ServeHTTP(w, r)
	})
	s.HTTP.Start()
	s.client = s.HTTP.Client()
}

// build creates the server that s.Config describes.
func (s *Server) build() {
	s.T.Helper()
	c := s.Config
	registry := prometheus.NewRegistry()
	c.Metrics = metrics.NewPrometheus(registry)
	c.Gatherer = registry
	c.Library = library.New(library.Options{
		Limits:    c.Limits,
		Local:     c.Local,
		NoLibrary: c.NoLibrary,
		LocalOnly: c.LocalOnly,
	})

	c.Backend = newBackend(s.T, c)
	if c.WrapBackend != nil {
		c.Backend = c.WrapBackend(c.Backend)
	}

	s.Server = web.New(c.Options)
	s.current.Store(s.Server)
}

// newBackend returns the backend of a test server. The tests reach it only through the server.
func newBackend(t testing.TB, c Config) backend.Backend {
	t.Helper()
	links, err := shortlink.New(c.Store, c.Log)
	if err != nil {
		t.Fatal(err)
	}
	template := sync.OnceValues(func() ([]byte, error) { return handout.Template(c.Assets) })

	if *UseWorkers {
		return dispatch.New(dispatch.Options{
			Settings:    wire.Settings{Limits: c.Limits, Pseudonyms: c.Pseudonyms},
			Launch:      new(workertest.Launcher).Launch,
			MemoryBytes: 1 << 30,
			Store:       c.Store,
			Links:       links,
			Local:       c.Local,
			Handout:     template,
			Metrics:     c.Metrics,
			Log:         c.Log,
		})
	}

	hub := session.NewHub(session.Options{
		Limits:     c.Limits,
		Metrics:    c.Metrics,
		Log:        c.Log,
		Store:      c.Store,
		Pseudonyms: c.Pseudonyms,
	})
	return runapi.New(runapi.Options{Hub: hub, Library: c.Library, Links: links, Handout: template, Log: c.Log})
}

// Restart closes the server, and starts another one at the same address with a configuration that change has modified.
// The stored sessions and classes remain.
func (s *Server) Restart(change func(*Config)) {
	s.T.Helper()
	s.Close(context.Background())
	change(&s.Config)
	s.build()
}

// DiscardLog is for tests that expect the server to log errors.
var DiscardLog = slog.New(slog.DiscardHandler)

// Request sends a request and returns the response status and body. A string body is sent as is,
// and any other body is encoded as JSON.
// key is the bearer token, or "" for none, and header holds alternating names and values.
func (s *Server) Request(method, path, key string, body any, header ...string) (int, string) {
	s.T.Helper()
	r, err := http.NewRequest(method, s.HTTP.URL+path, encodeBody(body))
	if err != nil {
		s.T.Fatal(err)
	}

	r.Header.Set("Content-Type", "application/json")
	if key != "" {
		r.Header.Set("Authorization", "Bearer "+key)
	}
	for i := 0; i < len(header); i += 2 {
		name, value := header[i], header[i+1]
		r.Header.Set(name, value)
		if name == "Host" { // The client takes this header only from r.Host.
			r.Host = value
		}
	}

	resp, err := s.client.Do(r)
	if err != nil {
		s.T.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		s.T.Fatal(err)
	}
	return resp.StatusCode, string(text)
}

// encodeBody returns nil for a nil body, a string as is, and the JSON encoding of any other value.
func encodeBody(body any) io.Reader {
	switch body := body.(type) {
	case nil:
		return nil
	case string:
		return strings.NewReader(body)
	default:
		return bytes.NewReader(api.Encode(body))
	}
}

// MustDecode sends a request, checks the response status and decodes the JSON response into resp.
func (s *Server) MustDecode(method, path, key string, body any, status int, resp any) {
	s.T.Helper()
	got, text := s.Request(method, path, key, body)
	if got != status {
		s.T.Fatalf("%s %s: status %d, %s", method, path, got, text)
	}
	if err := json.Unmarshal([]byte(text), resp); err != nil {
		s.T.Fatalf("%s %s: %v: %s", method, path, err, text)
	}
}

// RequestFrom sends a request from the remote address addr, with an X-Forwarded-For header if
// forwarded is not empty.
func (s *Server) RequestFrom(addr, forwarded, method, path, body string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, s.HTTP.URL+path, strings.NewReader(body))
	r.RemoteAddr = addr
	r.Header.Set("Content-Type", "application/json")
	if forwarded != "" {
		r.Header.Set("X-Forwarded-For", forwarded)
	}
	resp := httptest.NewRecorder()
	s.ServeHTTP(resp, r)
	return resp
}

// OperatorSecret has a period, so that it looks like the token of a class member.
const OperatorSecret = "secret.of-the-operator"

// OperatorToken stands in for the token in the data directory.
const OperatorToken = "token-of-the-operator"
