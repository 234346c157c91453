package web_test

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
	"raftplay/web"
	"raftplay/web/guard"
	"raftplay/web/webtest"
)

// A client that creates sessions or gets rejected in rapid succession is delayed. Other IP
// addresses and loopback clients are not.
func TestRapidCreationsAndRetriesAreDelayed(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		create := func(addr string, status int) func() {
			return func() {
				if got := s.RequestFrom(addr, "", http.MethodPost, "/api/sessions", `{}`); got.Code != status {
					t.Errorf("%s: %d, %s", addr, got.Code, got.Body)
				}
			}
		}
		const greedy, other, loopback = "192.0.2.7:1", "192.0.2.8:1", "127.0.0.1:1"
		if d := webtest.Measure(create(greedy, http.StatusCreated)); d > 0 {
			t.Errorf("the first session was delayed by %v", d)
		}
		if err := s.CreationRate().Wait(t.Context(), "192.0.2.7", web.CreationBurst-1); err != nil {
			t.Fatal(err)
		}
		if d := webtest.Measure(create(greedy, http.StatusCreated)); d < time.Second/web.CreationsPerSecond/2 {
			t.Errorf("a session beyond the burst was delayed by only %v", d)
		}
		for _, addr := range []string{other, loopback} {
			if d := webtest.Measure(create(addr, http.StatusCreated)); d > 0 {
				t.Errorf("%s was delayed by %v", addr, d)
			}
		}
		s.Guard().Bodies.Add("192.0.2.7", s.Guard().Bodies.Capacity()) // exhaust the quota so that the next large request is rejected
		large := make([]byte, 2*guard.SmallBodyBytes)
		refused := func() {
			if got := s.RequestFrom(greedy, "", http.MethodPost, "/api/play", string(large)); got.Code != http.StatusServiceUnavailable {
				t.Errorf("%d: %s", got.Code, got.Body)
			}
		}
		if d := webtest.Measure(refused) + webtest.Measure(refused); d < 2*time.Second/web.CreationsPerSecond-time.Millisecond {
			t.Errorf("two rejections took only %v", d)
		}
	})
}

// WebSocket requests and pings beyond their rate limits are delayed.
func TestRequestsAndPingsAreRateLimited(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys := s.Start(`{}`)
		const perConnection, excess = 700, 100 // One connection stays within its own burst.
		var p *webtest.SessionClient
		if d := webtest.Measure(func() {
			for i := range webtest.SocketRequestBurst + excess {
				if i%perConnection == 0 {
					p = s.Open(keys.Session, keys.Key, nil)
					defer p.Close()
				}
				p.Call(map[string]any{"do": "name", "branch": 7, "name": "missing"})
			}
		}); d < excess*time.Second/webtest.SocketRequestsPerSecond/2 {
			t.Errorf("%d requests beyond the burst took only %v", excess, d)
		}
		p = s.Open(keys.Session, keys.Key, nil)
		go func() {
			for err := error(nil); err == nil; {
				_, _, err = p.ReadMessage()
			}
		}()
		const pings = 4 * webtest.FramesPerSecond
		if d := webtest.Measure(func() {
			for range pings {
				if err := p.WriteControl(websocket.PingMessage, nil, time.Now().Add(time.Minute)); err != nil {
					t.Fatal(err)
				}
			}
		}); d < time.Second {
			t.Errorf("%d pings took only %v", pings, d)
		}
	})
}

// One IP address can hold at most half of the concurrent requests, so its stalled requests cannot
// lock out other clients.
func TestConcurrentRequestsAreLimitedPerIP(t *testing.T) {
	s := webtest.NewServer(t, nil)
	get := func(addr string) *httptest.ResponseRecorder {
		return s.RequestFrom(addr, "", http.MethodGet, "/healthz", "")
	}
	s.Guard().Requests.Add("192.0.2.7", s.Guard().Requests.Capacity()/2)
	if resp := get("192.0.2.7:1"); resp.Code != http.StatusServiceUnavailable || resp.Header().Get("Connection") != "close" {
		t.Errorf("request over the quota: %d, %v", resp.Code, resp.Header())
	}
	for _, addr := range []string{"192.0.2.8:1", "127.0.0.1:1"} {
		if resp := get(addr); resp.Code != http.StatusOK {
			t.Errorf("%s: %d, %s", addr, resp.Code, resp.Body)
		}
	}
	if all, _ := s.Guard().Requests.Used(""); all != s.Guard().Requests.Capacity()/2 {
		t.Errorf("%d finished requests are still counted", all-s.Guard().Requests.Capacity()/2)
	}
	s.Guard().Requests.Add("192.0.2.7", s.Guard().Requests.Capacity()/2)
	conn, err := net.Dial("tcp", s.HTTP.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(webtest.Timeout)) // if this fails, so does the next read
	fmt.Fprintf(conn, "POST /api/sessions HTTP/1.1\r\nHost: %s\r\nContent-Length: 9\r\n\r\n{", s.HTTP.Listener.Addr())
	if resp, err := io.ReadAll(conn); err != nil || !strings.Contains(string(resp), "503 Service Unavailable") {
		t.Errorf("the server waited for the body of a rejected request: %s: %v", resp, err)
	}
}

// A client IP's WebSocket connections do not use up its HTTP connections.
func TestWebSocketsLeaveAdmissionControl(t *testing.T) {
	const sockets = 1100 // more than the HTTP connections of one client IP
	webtest.InSimulatedTime(t, func(l *api.Limits) { l.Connections, l.HelloTimeout = 4*sockets, time.Hour }, func(t *testing.T, s *webtest.Server) {
		keys := s.Start(`{}`)
		s.HTTP.Client().CloseIdleConnections()
		for range sockets {
			s.Dial(keys.Session)
		}
		if status, text := s.Request(http.MethodGet, "/healthz", "", nil); status != http.StatusOK {
			t.Errorf("status %d, %s", status, text)
		}
	})
}

func TestLargeResponseIsChargedToItsClient(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Guard().Bodies.Add("192.0.2.7", s.Guard().Bodies.Capacity()/2)
	body := string(api.Encode(map[string]any{"source": "title: T\nsteps: [" + strings.Repeat("campaign: N-1, drain, campaign: N-2, drain, ", 60) + "drain]"}))
	for addr, want := range map[string]int{"192.0.2.7:1": http.StatusServiceUnavailable, "192.0.2.8:1": http.StatusOK} {
		if resp := s.RequestFrom(addr, "", http.MethodPost, "/api/play", body); resp.Code != want {
			t.Errorf("%s: status %d with %d bytes: %.200s", addr, resp.Code, resp.Body.Len(), resp.Body)
		}
	}
}
