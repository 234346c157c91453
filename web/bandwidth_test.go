package web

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
	"golang.org/x/time/rate"
)

// measure returns how long do takes to run.
func measure(do func()) time.Duration {
	start := time.Now()
	do()
	return time.Since(start)
}

// A client that creates sessions or gets rejected in rapid succession is delayed. Other IP
// addresses and loopback clients are not.
func TestRapidCreationsAndRetriesAreDelayed(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *testServer) {
		create := func(addr string, status int) func() {
			return func() {
				if got := s.requestFrom(addr, "", http.MethodPost, "/api/sessions", `{}`); got.Code != status {
					t.Errorf("%s: %d, %s", addr, got.Code, got.Body)
				}
			}
		}
		const greedy, other, loopback = "192.0.2.7:1", "192.0.2.8:1", "127.0.0.1:1"
		if d := measure(create(greedy, http.StatusCreated)); d > 0 {
			t.Errorf("the first session was delayed by %v", d)
		}
		if err := s.creationRate.Wait(t.Context(), "192.0.2.7", creationBurst-1); err != nil {
			t.Fatal(err)
		}
		if d := measure(create(greedy, http.StatusCreated)); d < time.Second/creationsPerSecond/2 {
			t.Errorf("a session beyond the burst was delayed by only %v", d)
		}
		for _, addr := range []string{other, loopback} {
			if d := measure(create(addr, http.StatusCreated)); d > 0 {
				t.Errorf("%s was delayed by %v", addr, d)
			}
		}
		s.bodyQuota.Add("192.0.2.7", maxBufferedBytes) // exhaust the quota so that the next large request is rejected
		large := make([]byte, 2*smallBodyBytes)
		refused := func() {
			if got := s.requestFrom(greedy, "", http.MethodPost, "/api/play", string(large)); got.Code != http.StatusServiceUnavailable {
				t.Errorf("%d: %s", got.Code, got.Body)
			}
		}
		if d := measure(refused) + measure(refused); d < 2*time.Second/creationsPerSecond-time.Millisecond {
			t.Errorf("two rejections took only %v", d)
		}
	})
}

// WebSocket requests and pings beyond their rate limits are delayed.
func TestRequestsAndPingsAreRateLimited(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *testServer) {
		keys := s.start(`{}`)
		p := s.open(keys.Session, keys.Key, nil)
		p.waitForEvents(1, 3)
		if err := s.socketRequestRate.Wait(t.Context(), "somebody", socketRequestBurst); err != nil {
			t.Fatal(err)
		}
		if d := measure(func() { p.requireDone(p.act(1, campaign(1))) }); d < time.Second/socketRequestsPerSecond/2 {
			t.Errorf("a request beyond the burst took only %v", d)
		}
		go func() {
			for err := error(nil); err == nil; {
				_, _, err = p.ReadMessage()
			}
		}()
		const pings = 4 * framesPerSecond
		if d := measure(func() {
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
	s := newTestServer(t, nil)
	get := func(addr string) *httptest.ResponseRecorder {
		return s.requestFrom(addr, "", http.MethodGet, "/healthz", "")
	}
	s.requestQuota.Add("192.0.2.7", maxConcurrentRequests/2)
	if resp := get("192.0.2.7:1"); resp.Code != http.StatusServiceUnavailable || resp.Header().Get("Connection") != "close" {
		t.Errorf("request over the quota: %d, %v", resp.Code, resp.Header())
	}
	for _, addr := range []string{"192.0.2.8:1", "127.0.0.1:1"} {
		if resp := get(addr); resp.Code != http.StatusOK {
			t.Errorf("%s: %d, %s", addr, resp.Code, resp.Body)
		}
	}
	if all, _ := s.requestQuota.Used(""); all != maxConcurrentRequests/2 {
		t.Errorf("%d finished requests are still counted", all-maxConcurrentRequests/2)
	}
	s.requestQuota.Add("192.0.2.7", maxConcurrentRequests/2)
	conn, err := net.Dial("tcp", s.http.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(testTimeout)) // if this fails, so does the next read
	fmt.Fprintf(conn, "POST /api/sessions HTTP/1.1\r\nHost: %s\r\nContent-Length: 9\r\n\r\n{", s.http.Listener.Addr())
	if resp, err := io.ReadAll(conn); err != nil || !strings.Contains(string(resp), "503 Service Unavailable") {
		t.Errorf("the server waited for the body of a rejected request: %s: %v", resp, err)
	}
}

// Bytes read from a connection count toward the bandwidth limit shared by all of the client's
// connections.
func TestReadsCountTowardClientBandwidth(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	clientEnd, err := net.Dial("tcp", listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer clientEnd.Close()
	serverEnd, err := listener.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer serverEnd.Close()
	if _, err := clientEnd.Write(make([]byte, 100)); err != nil {
		t.Fatal(err)
	}
	counted, read := 0, 0
	c := throttledConn{serverEnd.(*net.TCPConn), rate.NewLimiter(readBytesPerSecond, readBytesBurst), func(bytes int) { counted += bytes }}
	for read < 100 {
		n, err := c.Read(make([]byte, 64))
		if err != nil {
			t.Fatal(err)
		}
		read += n
	}
	if counted != 100*inboundByteCost {
		t.Errorf("100 bytes were charged as %d", counted)
	}
}
