package sessionapi_test

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
	"raftplay/web/webtest"
)

func TestNodeLimitIsEnforced(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.Nodes = 5 })
	s.Start(`{"config":{"nodes":5}}`)
	s.ExpectCreateError(`{"config":{"nodes":6}}`, "the limit is 5", http.StatusUnprocessableEntity)
	s.ExpectCreateError(`{"config":{"nodes":0}}`, "from 1 to 15", http.StatusUnprocessableEntity)
}

func TestViewerLimitIsEnforced(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.Viewers = 1 })
	keys := s.Start(`{}`)
	s.Open(keys.Session, keys.Key, nil)
	p := &webtest.SessionClient{Conn: s.Dial(keys.Session), T: t}
	p.Write(map[string]any{"do": "hello", "version": api.Version, "key": keys.ViewKey})
	if message, code := p.WaitClosed(); code != websocket.CloseTryAgainLater || !strings.Contains(message, "its limit of 1 viewers") {
		t.Errorf("closed with %d, %q", code, message)
	}
}

func TestEventLimitPerRunIsEnforced(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.Events = 20 })
	keys := s.Start(`{}`)
	p := s.Open(keys.Session, keys.Key, nil)
	p.WaitForEvents(1, 3)
	var f webtest.Frame
	for f.Type != "rejected" {
		f = p.Act(1, webtest.Campaign(1))
	}
	if f.Code != api.LimitReached || !strings.Contains(f.Message, "the run has reached its limit") || len(p.Journal[1]) > 30 {
		t.Errorf("after %d events: %+v", len(p.Journal[1]), f)
	}
	// Forking from an earlier event still works.
	p.RequireDone(p.Call(map[string]any{"do": "act", "branch": 1, "at": 6, "fork": true, "action": webtest.Campaign(2)}))
}

// The limit on cached events makes the server replay a session later, but never makes it refuse a request.
func TestFullCacheRefusesNothing(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.CachedEvents = 1 })
	keys := s.Start(`{"config":{"timers":{"mode":"running"}}}`)
	p := s.Open(keys.Session, keys.Key, nil)
	p.WaitForEvents(1, 3)
	p.RequireDone(p.Act(1, map[string]any{"do": "run", "policy": "timed", "count": 1000}))
	s.Start(`{}`)
	again := s.Open(keys.Session, keys.ViewKey, nil)
	again.WaitForEvents(1, len(p.Journal[1]))
	again.RequireSameEvents(p, 1)
}

// A policy that would run indefinitely stops at the step limit and can be run again.
func TestPolicyStopsAtStepLimit(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.PolicySteps = 50 })
	keys := s.Start(`{"config":{"timers":{"mode":"running"}}}`)
	p := s.Open(keys.Session, keys.Key, nil)
	p.WaitForEvents(1, 3)
	for range 2 {
		before := len(p.Journal[1])
		p.RequireDone(p.Act(1, map[string]any{"do": "run", "policy": "timed", "until": map[string]any{"when": "elapsed", "ms": 3_600_000}}))
		if added := len(p.Journal[1]) - before; added < 50 || added > 500 {
			t.Errorf("50 steps produced %d events", added)
		}
	}
}

func TestBranchLimitIsEnforced(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.Branches = 2 })
	keys := s.Start(`{}`)
	p := s.Open(keys.Session, keys.Key, nil)
	p.WaitForEvents(1, 3)
	p.RequireDone(p.Act(1, webtest.Campaign(1)))
	fork := map[string]any{"do": "act", "branch": 1, "at": 3, "fork": true, "action": webtest.Campaign(2)}
	p.RequireDone(p.Call(fork))
	if f := p.Call(fork); f.Code != api.LimitReached || !strings.Contains(f.Message, "its limit of 2 branches") {
		t.Errorf("%+v", f)
	}
}

func TestActionsAreRateLimited(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.RequestRate = 0.001 }) // allows a burst of one request
	keys := s.Start(`{}`)
	p := s.Open(keys.Session, keys.Key, nil)
	p.WaitForEvents(1, 3)
	p.RequireDone(p.Act(1, webtest.Campaign(1)))
	if f := p.Act(1, webtest.Campaign(1)); f.Code != api.RateLimited || len(p.Journal[1]) != 6 {
		t.Errorf("after %d events: %+v", len(p.Journal[1]), f)
	}
}

func TestBodyAndFrameSizesAreLimited(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.FrameBytes, l.BodyBytes = 200, 200 })
	keys := s.Start(`{}`)
	s.ExpectCreateError(`{"source":"`+strings.Repeat("x", 300)+`"}`, "the limit is 200 bytes", http.StatusBadRequest)
	p := s.Open(keys.Session, keys.Key, nil)
	p.Write(map[string]any{"do": strings.Repeat("x", 300)})
	if _, code := p.WaitClosed(); code != websocket.CloseMessageTooBig {
		t.Errorf("closed with %d", code)
	}
	s.Open(keys.Session, keys.Key, p).WaitForEvents(1, 3)
}

// The server closes a connection that sends no hello frame in time.
func TestConnectionWithoutHelloTimesOut(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.HelloTimeout = time.Millisecond })
	conn := s.Dial(s.Start(`{}`).Session)
	if _, _, err := conn.ReadMessage(); err == nil {
		t.Error("received a frame without sending hello")
	}
}

func TestThreeInvalidHellosCloseConnection(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	p := &webtest.SessionClient{Conn: s.Dial(keys.Session), T: t}
	for _, invalid := range []any{
		map[string]any{"do": "act"},
		map[string]any{"do": "hello", "version": api.Version, "key": 7},
		map[string]any{"do": "hello", "version": api.Version, "key": keys.Key, "have": map[string]int{"main": 1}},
	} {
		p.Write(invalid)
		if f := p.Read(); f.Type != "rejected" || f.Code != api.Malformed {
			t.Errorf("%v: %+v", invalid, f)
		}
	}
	if _, code := p.WaitClosed(); code != api.CloseNotAllowed {
		t.Errorf("closed with %d", code)
	}
}

// A client may retry after an invalid first frame.
func TestHelloMayFollowInvalidFrame(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	p := &webtest.SessionClient{Conn: s.Dial(keys.Session), T: t, Branches: map[int]api.BranchInfo{}, Journal: map[int][]string{}}
	if err := p.WriteMessage(websocket.BinaryMessage, []byte("{}")); err != nil {
		t.Fatal(err)
	}
	if f := p.Read(); f.Type != "rejected" || !strings.Contains(f.Message, "not binary") {
		t.Errorf("%+v", f)
	}
	p.Write(map[string]any{"do": "hello", "version": api.Version, "key": keys.Key})
	p.ReadUntil("welcome")
}

// A client that stops reading is disconnected. Another client of the same session is not delayed
// and misses no events.
func TestSlowReaderIsDisconnected(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.WriteTimeout, l.Events = time.Second, 1_000_000 })
	keys := s.Start(`{"config":{"timers":{"mode":"running"}}}`)
	small := &websocket.Dialer{NetDialContext: func(ctx context.Context, network, addr string) (net.Conn, error) {
		conn, err := (&net.Dialer{}).DialContext(ctx, network, addr)
		if tcp, ok := conn.(*net.TCPConn); ok {
			err = tcp.SetReadBuffer(4 << 10)
		}
		return conn, err
	}}
	conn, _, err := small.Dial("ws"+strings.TrimPrefix(s.HTTP.URL, "http")+"/api/sessions/"+keys.Session+"/live", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	slow := &webtest.SessionClient{Conn: conn, T: t}
	slow.Write(map[string]any{"do": "hello", "version": api.Version, "key": keys.ViewKey})
	p := s.Open(keys.Session, keys.Key, nil)
	p.WaitForViewers(2)
	p.WaitForEvents(1, 3)
	// The slow client reads nothing, so its buffers fill up and a write eventually times out.
	gone := false
	for round := 0; !gone && round < 9000; round++ {
		p.RequireDone(p.Act(1, map[string]any{"do": "run", "policy": "timed", "count": 60}))
		_, metrics := s.Request(http.MethodGet, "/metrics", "", nil)
		gone = strings.Contains(metrics, "raftplay_slow_readers_total 1")
	}
	if !gone {
		t.Fatalf("the slow client is still connected after %d events", len(p.Journal[1]))
	}
	p.WaitForViewers(1)
	again := s.Open(keys.Session, keys.ViewKey, nil)
	again.WaitForEvents(1, len(p.Journal[1]))
	again.RequireSameEvents(p, 1)
}

// Close sends a goodbye frame to every client and rejects new sessions.
func TestShutdownClosesAllConnections(t *testing.T) {
	s := webtest.NewServer(t, nil)
	var pages []*webtest.SessionClient
	for range 3 {
		keys := s.Start(`{}`)
		pages = append(pages, s.Open(keys.Session, keys.Key, nil), s.Open(keys.Session, keys.ViewKey, nil))
	}
	closed := make(chan struct{})
	go func() { s.Close(context.Background()); close(closed) }()
	for i, p := range pages {
		if message, code := p.WaitClosed(); code != api.CloseRestart || message != "the server is restarting" {
			t.Errorf("client %d: closed with %d, %q", i, code, message)
		}
	}
	<-closed
	s.ExpectCreateError(`{}`, "the server is restarting", http.StatusServiceUnavailable)
}

// Only the owner may delete a session, and deleting it disconnects its viewers.
func TestOnlyOwnerMayDeleteSession(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys, other := s.Start(`{}`), s.Start(`{}`)
	p, q := s.Open(keys.Session, keys.ViewKey, nil), s.Open(other.Session, other.Key, nil)
	path := "/api/sessions/" + keys.Session
	for _, c := range []struct {
		key    string
		status int
	}{{"", http.StatusForbidden}, {other.Key, http.StatusForbidden}, {keys.ViewKey, http.StatusForbidden}} {
		if status, text := s.Request(http.MethodDelete, path, c.key, nil); status != c.status {
			t.Errorf("key %q: status %d, %s", c.key, status, text)
		}
	}
	if status, text := s.Request(http.MethodDelete, path, keys.Key, nil); status != http.StatusNoContent {
		t.Fatalf("status %d, %s", status, text)
	}
	if message, code := p.WaitClosed(); code != api.CloseNotFound || !strings.Contains(message, "owner") {
		t.Errorf("closed with %d, %q", code, message)
	}
	if status, _ := s.Request(http.MethodGet, path, keys.Key, nil); status != http.StatusNotFound {
		t.Errorf("the session still exists: status %d", status)
	}
	q.WaitForEvents(1, 3)
	q.RequireDone(q.Act(1, webtest.Campaign(1)))
}

// A run that exceeds the limit for human-readable formats can still be exported as JSON, CSV or a
// scenario. Loopback clients are exempt from the limit.
func TestTextExportsAreLimitedInLength(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.ExportEvents = 8 })
	keys, p := s.StartForkedSession()
	events := len(p.Journal[1])
	p.Close()
	export := func(addr, format string) *httptest.ResponseRecorder {
		r := httptest.NewRequest(http.MethodGet, s.HTTP.URL+"/api/sessions/"+keys.Session+"/export?format="+format, nil)
		r.RemoteAddr = addr
		r.Header.Set("Authorization", "Bearer "+keys.Key)
		resp := httptest.NewRecorder()
		s.ServeHTTP(resp, r)
		return resp
	}
	for format, want := range map[string]int{"rst": 422, "table": 422, "markdown": 422, "mermaid": 422, "puml": 422, "json": 200, "csv": 200, "scenario": 200} {
		for addr, want := range map[string]int{"192.0.2.1:1": want, "127.0.0.1:1": http.StatusOK} {
			resp := export(addr, format)
			if text := resp.Body.String(); resp.Code != want || want != 200 && !strings.Contains(text, "the limit for this format is 8: export it as JSON") {
				t.Errorf("%s for %s: status %d, %.200s", format, addr, resp.Code, text)
			}
		}
	}
	for limit, fits := range map[int]bool{events: true, events - 1: false} {
		s.Restart(func(c *webtest.Config) { c.Limits.ExportEvents = limit })
		if resp := export("192.0.2.1:1", "table"); (resp.Code == http.StatusOK) != fits {
			t.Errorf("%d events with a limit of %d: status %d", events, limit, resp.Code)
		}
	}
}
