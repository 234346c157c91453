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
)

// took returns how long something takes in simulated time.
func took(do func()) time.Duration {
	began := time.Now()
	do()
	return time.Since(began)
}

// Who begins one session after the other, or asks for what there is no room for, waits. Others do not, nor do
// those who sit at the machine.
func TestWhoAsksAgainAtOnceWaits(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *site) {
		begin := func(addr string, status int) func() {
			return func() {
				if got := s.from(addr, "", http.MethodPost, "/api/sessions", `{}`); got.Code != status {
					t.Errorf("%s: %d, %s", addr, got.Code, got.Body)
				}
			}
		}
		const greedy, other, here = "192.0.2.7:1", "192.0.2.8:1", "127.0.0.1:1"
		if d := took(begin(greedy, http.StatusCreated)); d > 0 {
			t.Errorf("the first session waits for %v", d)
		}
		if err := s.seldom.Wait(t.Context(), "192.0.2.7", seldomAtOnce-1); err != nil {
			t.Fatal(err)
		}
		if d := took(begin(greedy, http.StatusCreated)); d < time.Second/seldomPerSecond/2 {
			t.Errorf("one more than may begin at once waits for %v", d)
		}
		for _, addr := range []string{other, here} {
			if d := took(begin(addr, http.StatusCreated)); d > 0 {
				t.Errorf("%s waits for %v", addr, d)
			}
		}
		s.underWay.Add("192.0.2.7", underWayBytes) // its next large request is turned away
		large := make([]byte, 2*smallBytes)
		refused := func() {
			if got := s.from(greedy, "", http.MethodPost, "/api/play", string(large)); got.Code != http.StatusServiceUnavailable {
				t.Errorf("%d: %s", got.Code, got.Body)
			}
		}
		if d := took(refused) + took(refused); d < 2*time.Second/seldomPerSecond-time.Millisecond {
			t.Errorf("to be turned away twice takes %v", d)
		}
	})
}

// A page that asks a thousand times a second is slowed down, and so is one that only wants to know, again and again,
// whether the server is there.
func TestPagesThatAskTooOften(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *site) {
		keys := s.start(`{}`)
		p := s.open(keys.Session, keys.Key, nil)
		p.reach(1, 3)
		if err := s.asks.Wait(t.Context(), "somebody", asksAtOnce); err != nil {
			t.Fatal(err)
		}
		if d := took(func() { p.must(p.act(1, campaign(1))) }); d < time.Second/asksPerSecond/2 {
			t.Errorf("one thing more than may be asked at once takes %v", d)
		}
		go func() {
			for err := error(nil); err == nil; {
				_, _, err = p.ReadMessage()
			}
		}()
		const pings = 4 * framesPerSecond
		if d := took(func() {
			for range pings {
				if err := p.WriteControl(websocket.PingMessage, nil, time.Now().Add(time.Minute)); err != nil {
					t.Fatal(err)
				}
			}
		}); d < time.Second {
			t.Errorf("%d pings take %v", pings, d)
		}
	})
}

// Requests that never end keep their connections. One visitor cannot have all that there are, and others are answered.
func TestRequestsThatNeverEnd(t *testing.T) {
	s := newSite(t, nil)
	ask := func(addr string) *httptest.ResponseRecorder { return s.from(addr, "", http.MethodGet, "/healthz", "") }
	s.requests.Add("192.0.2.7", requestsAtOnce/2)
	if answer := ask("192.0.2.7:1"); answer.Code != http.StatusServiceUnavailable || answer.Header().Get("Connection") != "close" {
		t.Errorf("one more than may be under way: %d, %v", answer.Code, answer.Header())
	}
	for _, addr := range []string{"192.0.2.8:1", "127.0.0.1:1"} {
		if answer := ask(addr); answer.Code != http.StatusOK {
			t.Errorf("%s: %d, %s", addr, answer.Code, answer.Body)
		}
	}
	if all, _ := s.requests.Used(""); all != requestsAtOnce/2 {
		t.Errorf("%d requests are counted after their answers", all-requestsAtOnce/2)
	}
	s.requests.Add("192.0.2.7", requestsAtOnce/2)
	conn, err := net.Dial("tcp", s.http.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(guardTime)) // reading will tell
	fmt.Fprintf(conn, "POST /api/sessions HTTP/1.1\r\nHost: %s\r\nContent-Length: 9\r\n\r\n{", s.http.Listener.Addr())
	if answer, err := io.ReadAll(conn); err != nil || !strings.Contains(string(answer), "503 Service Unavailable") {
		t.Errorf("the end of a request that is turned away is waited for: %s: %v", answer, err)
	}
}
