package web

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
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

	"github.com/gorilla/websocket"
	"github.com/prometheus/client_golang/prometheus"

	_ "raftplay/raft/external/builtin"
	"raftplay/raft/why/violation"
	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/link/shortlink"
	"raftplay/server/metrics"
	"raftplay/server/session"
	"raftplay/server/storage/sqlite"
	"raftplay/web/backend"
	"raftplay/web/guard"
	"raftplay/web/handout"
	"raftplay/web/isolation/dispatch"
	"raftplay/web/isolation/wire"
	"raftplay/web/isolation/worker/workertest"
	"raftplay/web/library"
	"raftplay/web/runapi"
)

var useWorkers = flag.Bool("workers", false, "pass requests to workers, as a hosted server does")

// testTimeout bounds every wait in the tests. It expires only when a test fails.
const testTimeout = 20 * time.Second

// testAssets stands in for the front end.
var testAssets = fstest.MapFS{
	"embed.html":      {Data: []byte("<!doctype html>embed")},
	"index.html":      {Data: []byte(`<!doctype html><script type="module" src="js/a.js"></script>` + strings.Repeat("<p>page</p>", 100))},
	"js/a.js":         {Data: []byte("a")},
	"js/handout.js":   {},
	"css/handout.css": {},
	"favicon.svg":     {},
}

// testConfig describes a test server. The fields Backend, Library, Metrics and Gatherer of Options are filled in when it starts.
type testConfig struct {
	Options
	Local     *watch.Watcher
	NoLibrary bool
	// WrapBackend, if not nil, returns the backend that the front uses in place of the real one.
	WrapBackend func(backend.Backend) backend.Backend
}

// testServer is a Server running behind an httptest.Server.
type testServer struct {
	*Server
	t        testing.TB
	http     *httptest.Server
	config   testConfig
	current  atomic.Pointer[Server] // the same as Server, for the goroutines of http
	localDir string                 // directory that config.Local watches
}

// failingLogWriter fails the test when the server logs an error.
type failingLogWriter struct{ t testing.TB }

func (f failingLogWriter) Write(text []byte) (int, error) {
	f.t.Errorf("unexpected error in the server log: %s", text)
	return len(text), nil
}

// newTestServer starts a server with the default limits, modified by limit if it is not nil.
func newTestServer(t testing.TB, limit func(*api.Limits)) *testServer {
	t.Helper()
	return newTestServerOn(t, httptest.NewUnstartedServer(nil), "", limit)
}

// newTestServerOn is like newTestServer but uses the given unstarted HTTP server and operator's secret.
func newTestServerOn(t testing.TB, httpServer *httptest.Server, secret string, limit func(*api.Limits)) *testServer {
	t.Helper()
	limits := api.DefaultLimits()
	limits.RequestRate = 10_000
	if limit != nil {
		limit(&limits)
	}
	store, err := sqlite.Open("", 1<<30)
	if err != nil {
		t.Fatal(err)
	}
	s := &testServer{t: t, http: httpServer, config: testConfig{Options: Options{
		Store:      store,
		Limits:     limits,
		Pseudonyms: fairshare.NewPseudonyms(),
		Hosts:      guard.NewHosts(httpServer.Listener.Addr(), []string{"raft.example.org"}),
		Assets:     testAssets,
		Log:        slog.New(slog.NewTextHandler(failingLogWriter{t}, &slog.HandlerOptions{Level: slog.LevelError})),

		OperatorSecret:  secret,
		TrustOwnMachine: true,
	}}}
	s.build()
	httpServer.Listener, httpServer.Config.ConnContext = s.WrapListener(httpServer.Listener), guard.ConnContext
	httpServer.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { s.current.Load().ServeHTTP(w, r) })
	httpServer.Start()
	t.Cleanup(func() {
		s.Close(context.Background())
		httpServer.Close()
		if err := store.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// build creates the server that s.config describes.
func (s *testServer) build() {
	s.t.Helper()
	c, registry := s.config, prometheus.NewRegistry()
	c.Metrics, c.Gatherer = metrics.NewPrometheus(registry), registry
	c.Library = library.New(library.Options{Limits: c.Limits, Local: c.Local, NoLibrary: c.NoLibrary, LocalOnly: c.LocalOnly})
	if c.Backend = newTestBackend(s.t, c); c.WrapBackend != nil {
		c.Backend = c.WrapBackend(c.Backend)
	}
	s.Server = New(c.Options)
	s.current.Store(s.Server)
}

// newTestBackend returns the backend of a test server. The tests reach it only through the server.
func newTestBackend(t testing.TB, c testConfig) backend.Backend {
	t.Helper()
	links, err := shortlink.New(c.Store, c.Log)
	if err != nil {
		t.Fatal(err)
	}
	template := sync.OnceValues(func() ([]byte, error) { return handout.Template(c.Assets) })
	if *useWorkers {
		return dispatch.New(dispatch.Options{
			Settings: wire.Settings{Limits: c.Limits, Pseudonyms: c.Pseudonyms},
			Launch:   new(workertest.Launcher).Launch, MemoryBytes: 1 << 30,
			Store: c.Store, Links: links, Local: c.Local, Handout: template, Metrics: c.Metrics, Log: c.Log,
		})
	}
	return runapi.New(runapi.Options{
		Hub:     session.NewHub(session.Options{Limits: c.Limits, Metrics: c.Metrics, Log: c.Log, Store: c.Store, Pseudonyms: c.Pseudonyms}),
		Library: c.Library,
		Links:   links,
		Handout: template,
		Log:     c.Log,
	})
}

// restart closes the server, and starts another one at the same address with a configuration that change has modified.
// The stored sessions and classes remain.
func (s *testServer) restart(change func(*testConfig)) {
	s.t.Helper()
	s.Close(context.Background())
	change(&s.config)
	s.build()
}

// discardLog is for tests that expect the server to log errors.
var discardLog = slog.New(slog.DiscardHandler)

// request sends a request and returns the response status and body. A string body is sent as is,
// and any other body is encoded as JSON.
func (s *testServer) request(method, path, key string, body any, header ...string) (int, string) {
	s.t.Helper()
	var content io.Reader
	if body != nil {
		text, ok := body.(string)
		if !ok {
			text = string(api.Encode(body))
		}
		content = strings.NewReader(text)
	}
	r, err := http.NewRequest(method, s.http.URL+path, content)
	if err != nil {
		s.t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	if key != "" {
		r.Header.Set("Authorization", "Bearer "+key)
	}
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
		if header[i] == "Host" {
			r.Host = header[i+1]
		}
	}
	resp, err := s.http.Client().Do(r)
	if err != nil {
		s.t.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		s.t.Fatal(err)
	}
	return resp.StatusCode, string(text)
}

// start creates a session from the given JSON body.
func (s *testServer) start(body string) sessionKeys {
	s.t.Helper()
	status, text := s.request(http.MethodPost, "/api/sessions", "", body)
	var keys sessionKeys
	if err := json.Unmarshal([]byte(text), &keys); err != nil || status != http.StatusCreated {
		s.t.Fatalf("creating a session: status %d, %s", status, text)
	}
	return keys
}

// frame holds the fields of any frame that the server sends on a session connection.
type frame struct {
	Type       string            `json:"type"`
	ID         int64             `json:"id"`
	Permission api.Permission    `json:"permission"`
	Code       api.Code          `json:"code"`
	Message    string            `json:"message"`
	From       int               `json:"from"`
	Events     []json.RawMessage `json:"events"`
	Branches   []api.BranchInfo  `json:"branches"`
	Branch     json.RawMessage   `json:"branch"` // an object in a branch frame, and a branch ID in other frames
	Length     int               `json:"length"`
	Count      int               `json:"count"`
	Viewers    int               `json:"viewers"`
	Scenario   *api.Scenario     `json:"scenario"`

	Explanations []violation.Explanation `json:"explanations"`
}

func (f frame) branch() int {
	var n int
	_ = json.Unmarshal(f.Branch, &n)
	return n
}

// sessionClient is a WebSocket client that tracks journals the way the front end does. It fails the
// test if an event is missing or duplicated.
type sessionClient struct {
	*websocket.Conn
	t             testing.TB
	welcome       frame
	branches      map[int]api.BranchInfo
	journal       map[int][]string // events by branch ID, including those shared with the parent
	viewers       int
	lastRequestID int64
}

// open connects to a session and completes the handshake. If before is not nil, it resumes from
// that client's events.
func (s *testServer) open(id, key string, before *sessionClient) *sessionClient {
	s.t.Helper()
	conn := s.dial(id)
	p := &sessionClient{Conn: conn, t: s.t, branches: map[int]api.BranchInfo{}, journal: map[int][]string{}}
	have := map[string]int{}
	if before != nil {
		for branch, events := range before.journal {
			p.journal[branch] = events
			have[fmt.Sprint(branch)] = len(events)
		}
	}
	p.write(map[string]any{"do": "hello", "version": 1, "key": key, "have": have, "id": 0})
	p.welcome = p.readUntil("welcome")
	p.viewers = p.welcome.Viewers
	for _, b := range p.welcome.Branches {
		p.recordBranch(b)
	}
	return p
}

func (s *testServer) dial(id string) *websocket.Conn {
	s.t.Helper()
	return s.dialAt("/api/sessions/" + id + "/live")
}

func (s *testServer) dialAt(path string) *websocket.Conn {
	s.t.Helper()
	dialer := websocket.Dialer{NetDialContext: s.http.Client().Transport.(*http.Transport).DialContext}
	conn, _, err := dialer.Dial("ws"+strings.TrimPrefix(s.http.URL, "http")+path, nil)
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { conn.Close() })
	setReadTimeout(conn)
	return conn
}

// setReadTimeout limits the wait for the next frame to testTimeout.
func setReadTimeout(conn *websocket.Conn) {
	_ = conn.SetReadDeadline(time.Now().Add(testTimeout)) // if this fails, so does the next read
}

func (p *sessionClient) write(frame any) {
	p.t.Helper()
	if err := p.WriteJSON(frame); err != nil {
		p.t.Fatal(err)
	}
}

func (p *sessionClient) recordBranch(b api.BranchInfo) {
	p.branches[b.ID] = b
	if _, known := p.journal[b.ID]; !known {
		p.journal[b.ID] = append([]string{}, p.journal[b.Parent][:b.ForkPoint]...)
	}
}

// read reads the next frame and updates the client's state.
func (p *sessionClient) read() frame {
	p.t.Helper()
	setReadTimeout(p.Conn)
	kind, text, err := p.ReadMessage()
	if err != nil {
		p.t.Fatalf("reading frame: %v", err)
	}
	var f frame
	if err := json.Unmarshal(text, &f); err != nil || kind != websocket.TextMessage {
		p.t.Fatalf("invalid frame of message type %d: %v: %s", kind, err, text)
	}
	switch f.Type {
	case "events":
		branch := f.branch()
		if have := len(p.journal[branch]); f.From != have || len(f.Events) == 0 {
			p.t.Fatalf("branch %d: received %d events after event %d, but the client has %d", branch, len(f.Events), f.From, have)
		}
		for _, e := range f.Events {
			p.journal[branch] = append(p.journal[branch], string(e))
		}
	case "viewers":
		p.viewers = f.Count
	case "branch":
		var b api.BranchInfo
		if err := json.Unmarshal(f.Branch, &b); err != nil {
			p.t.Fatal(err)
		}
		p.recordBranch(b)
	}
	return f
}

// readUntil reads frames until it finds one of the given kind, and returns it.
func (p *sessionClient) readUntil(kind string) frame {
	p.t.Helper()
	for {
		if f := p.read(); f.Type == kind {
			return f
		}
	}
}

// call sends a request and returns its done or rejected frame.
func (p *sessionClient) call(request map[string]any) frame {
	p.t.Helper()
	p.lastRequestID++
	request["id"] = p.lastRequestID
	p.write(request)
	for {
		if f := p.read(); (f.Type == "done" || f.Type == "rejected") && f.ID == p.lastRequestID {
			return f
		}
	}
}

// act performs an action at the last event of branch that the client has received.
func (p *sessionClient) act(branch int, action map[string]any) frame {
	p.t.Helper()
	return p.call(map[string]any{"do": "act", "branch": branch, "at": len(p.journal[branch]), "action": action})
}

// requireDone fails the test unless f is a done frame.
func (p *sessionClient) requireDone(f frame) frame {
	p.t.Helper()
	if f.Type != "done" {
		p.t.Fatalf("rejected: %s (%s)", f.Message, f.Code)
	}
	return f
}

// waitForEvents reads until the client has at least length events of branch.
func (p *sessionClient) waitForEvents(branch, length int) {
	p.t.Helper()
	for len(p.journal[branch]) < length {
		p.read()
	}
}

// waitForViewers reads until the session reports the given number of viewers.
func (p *sessionClient) waitForViewers(viewers int) {
	p.t.Helper()
	for p.viewers != viewers {
		p.read()
	}
}

// waitClosed reads until the connection closes and returns the goodbye message and the close code.
func (p *sessionClient) waitClosed() (why string, code int) {
	p.t.Helper()
	for {
		setReadTimeout(p.Conn)
		_, text, err := p.ReadMessage()
		if closed, ok := err.(*websocket.CloseError); ok {
			return why, closed.Code
		}
		if err != nil {
			p.t.Fatalf("the connection ended without a close code: %v", err)
		}
		var f frame
		if json.Unmarshal(text, &f) == nil && f.Type == "goodbye" {
			why = f.Message
		}
	}
}

// requireSameEvents fails the test unless p and q have the same events on branch.
func (p *sessionClient) requireSameEvents(q *sessionClient, branch int) {
	p.t.Helper()
	if a, b := strings.Join(p.journal[branch], "\n"), strings.Join(q.journal[branch], "\n"); a != b {
		p.t.Fatalf("branch %d differs:\n%s\n--- and\n%s", branch, a, b)
	}
}

func itoa(n int) string { return fmt.Sprint(n) }
