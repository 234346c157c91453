package web

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"raftplay/server/api"
	"raftplay/server/storage"
)

// from sends a request as it comes from an address, with X-Forwarded-For.
func (s *site) from(addr, forwarded, method, path, body string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, s.http.URL+path, strings.NewReader(body))
	r.RemoteAddr = addr
	r.Header.Set("Content-Type", "application/json")
	if forwarded != "" {
		r.Header.Set("X-Forwarded-For", forwarded)
	}
	answer := httptest.NewRecorder()
	s.ServeHTTP(answer, r)
	return answer
}

// Behind a proxy, visitors are those that it names last, whatever they say of
// themselves before.
func TestVisitorsBehindAProxy(t *testing.T) {
	s := newSite(t, func(l *api.Limits) { l.PerVisitor = 1 })
	s.BehindProxy, s.Log = true, slog.New(slog.DiscardHandler)
	s.router = s.routes()
	for _, c := range []struct {
		forwarded string
		status    int
	}{
		{"192.0.2.1", http.StatusCreated},
		{"192.0.2.1", http.StatusTooManyRequests},
		{"127.0.0.1, 192.0.2.1", http.StatusTooManyRequests},         // it claims to sit at the machine
		{"127.0.0.1:80, 192.0.2.1:4711", http.StatusTooManyRequests}, // some proxies add a port
		{"192.0.2.2", http.StatusCreated},
		{"[2001:db8::1]:4711", http.StatusCreated},
		{"2001:db8::2", http.StatusTooManyRequests}, // of the same household
		{"", http.StatusCreated},                    // the proxy does not say: all of them are one
		{"", http.StatusTooManyRequests},
		{"nonsense", http.StatusTooManyRequests},
	} {
		answer := s.from("127.0.0.1:1", c.forwarded, http.MethodPost, "/api/sessions", "{}")
		if answer.Code != c.status {
			t.Errorf("%q: status %d, want %d: %s", c.forwarded, answer.Code, c.status, answer.Body)
		}
		var keys sessionKeys
		if answer.Code == http.StatusCreated && json.Unmarshal(answer.Body.Bytes(), &keys) == nil {
			session, err := s.Hub.Session("", keys.Session)
			if err == nil {
				_, _, err = session.Join("", keys.Key, nil) // one that nobody watches would make room
			}
			if err != nil {
				t.Fatal(err)
			}
		}
	}
}

// noise is text that cannot be made much smaller.
func noise(length int) string {
	var b strings.Builder
	for b.Len() < length {
		b.WriteString(rand.Text())
	}
	return b.String()
}

// Keeping links has a limit of its own, by their size.
func TestKeptLinksAreLimited(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *site) {
		keys := s.start(`{}`)
		ask := func(short string) int {
			r := httptest.NewRequest(http.MethodPost, s.http.URL+"/api/sessions/"+keys.Session+"/link", strings.NewReader(`{"branch":1,"cursor":3,"short":`+short+`}`))
			r.RemoteAddr = "192.0.2.1:1"
			r.Header.Set("Content-Type", "application/json")
			r.Header.Set("Authorization", "Bearer "+keys.Key)
			answer := httptest.NewRecorder()
			s.ServeHTTP(answer, r)
			return answer.Code
		}
		s.keeping = limiter(10, time.Hour, "enough")
		for i := range 10 {
			if status := ask("true"); status != http.StatusOK {
				t.Fatalf("link %d: status %d", i+1, status)
			}
		}
		if kept, carrying := ask("true"), ask("false"); kept != http.StatusTooManyRequests || carrying != http.StatusOK {
			t.Errorf("one more to keep: status %d, one that carries its run: status %d", kept, carrying)
		}
		s.keeping = limiter(10, time.Hour, "enough")
		keys = s.start(`{"source":"title: T\nsteps:\n  - campaign: N-1\n# ` + noise(20_000) + `"}`)
		if status := ask("true"); status != http.StatusTooManyRequests {
			t.Errorf("one of more than 10 KB: status %d", status)
		}
	})
}

// narrow is a store that has room for so many bytes of links.
type narrow struct {
	storage.Store
	room int64
}

func (n *narrow) Put(id string, blob []byte) error {
	n.room -= int64(len(blob))
	return n.Store.Put(id, blob)
}

func (n *narrow) Stats() (storage.Stats, error) { return storage.Stats{BlobRoom: n.room}, nil }

// However slowly somebody has links kept, there is as much room left for everybody else: also for those who come to other servers. The same link takes none again.
func TestNobodyFillsTheRoomForLinks(t *testing.T) {
	s := newSite(t, nil)
	store := &narrow{s.Hub.Store, 110}
	s.Hub.Store = store
	if err := store.Put("elsewhere", []byte("ten bytes.")); err != nil {
		t.Fatal(err)
	}
	for i, want := range []int{5, 2, 1} { // of ten bytes each
		who, kept := fmt.Sprintf("192.0.2.%d", i+1), 0
		for kept < 10 {
			payload := fmt.Sprintf("run %d of %d", kept, i)
			if _, err := s.keepLink(who, payload); err != nil {
				break
			}
			if _, err := s.keepLink(who, payload); err != nil {
				t.Fatalf("the same again: %v", err)
			}
			kept++
		}
		if kept != want {
			t.Errorf("visitor %d has %d links kept, not %d", i+1, kept, want)
		}
	}
}

// bodiless takes an answer and keeps only its header.
type bodiless struct{ *httptest.ResponseRecorder }

func (bodiless) Write(text []byte) (int, error) { return len(text), nil }

// One who does not take large answers has no room for more. Others have, and small ones are always taken.
func TestAnswersUnderWay(t *testing.T) {
	s := newSite(t, nil)
	hand := func(who string, size int64) int {
		answer := bodiless{httptest.NewRecorder()}
		answer.Header().Set("Content-Disposition", "attachment")
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.RemoteAddr = who
		clientAddress(false)(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			s.writeLarge(answer, r, large{pages: [][]byte{make([]byte, size)}, size: int(size)})
		})).ServeHTTP(answer, r)
		if (answer.Code == http.StatusOK) != (answer.Header().Get("Content-Disposition") != "") {
			t.Errorf("status %d is to be saved: %v", answer.Code, answer.Header())
		}
		return answer.Code
	}
	const greedy, other = "192.0.2.1:1", "192.0.2.2:1"
	if first := hand(greedy, 100<<20); first != http.StatusOK || s.underWay.Take("192.0.2.1", underWayBytes/2) != nil {
		t.Fatalf("a large one: status %d, or it takes room when it is gone", first)
	}
	for size, want := range map[int64]int{smallBytes: http.StatusOK, smallBytes + 1: http.StatusServiceUnavailable} {
		if got := hand(greedy, size); got != want {
			t.Errorf("%d bytes more: status %d", size, got)
		}
	}
	if status := hand(other, 50<<20); status != http.StatusOK {
		t.Errorf("somebody else: status %d", status)
	}
}

// Every refusal has its status.
func TestStatuses(t *testing.T) {
	for code, status := range map[api.Code]int{api.Impossible: 422, api.Stale: 409, api.Rights: 403, api.Rate: 429, api.Limit: 503, api.Frame: 400, api.NotFound: 404, api.Broken: 500} {
		answer := httptest.NewRecorder()
		writeError(answer, api.Errorf(code, "it is so"))
		if answer.Code != status || !strings.Contains(answer.Body.String(), `"message":"it is so"`) {
			t.Errorf("%s: status %d, %s", code, answer.Code, answer.Body)
		}
	}
}

// An error inside the server breaks one request or one connection, and is logged.
func TestBrokenRequests(t *testing.T) {
	s := newSite(t, nil)
	var log strings.Builder
	s.Log = slog.New(slog.NewTextHandler(&log, nil))
	broken := s.recoverer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic("oh") }))
	answer := httptest.NewRecorder()
	broken.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/", nil))
	if answer.Code != http.StatusInternalServerError || !strings.Contains(answer.Body.String(), `"code":"broken"`) {
		t.Errorf("status %d, %s", answer.Code, answer.Body)
	}
	func() {
		defer s.recoverPanic("abc")
		panic("dear")
	}()
	for _, said := range []string{`msg="request broke" method=GET path=/ cause=oh stack=`, `msg="connection broke" session=abc cause=dear stack=`} {
		if !strings.Contains(log.String(), said) {
			t.Errorf("the log lacks %q: %s", said, &log)
		}
	}
}

// Whoever forgot to say that a proxy is in front of the server reads it in the log, once.
func TestForgottenProxyIsNoticed(t *testing.T) {
	for _, told := range []bool{false, true} {
		s := newSite(t, nil)
		var log bytes.Buffer
		s.Log, s.BehindProxy = slog.New(slog.NewTextHandler(&log, nil)), told
		s.router = s.routes()
		s.from("127.0.0.1:1", "", http.MethodGet, "/healthz", "")
		if log.Len() > 0 {
			t.Errorf("without a proxy, the log says %s", &log)
		}
		for range 3 {
			s.from("127.0.0.1:1", "192.0.2.7", http.MethodGet, "/healthz", "")
		}
		if said := strings.Count(log.String(), "level=ERROR msg=\"a proxy is in front of the server, and -behind-proxy is not given"); said == 1 == told || said > 1 {
			t.Errorf("behind a proxy, and told so: %t: the log says %s", told, &log)
		}
	}
}

// Whoever has a proxy that does not say who comes reads it in the log, once. Those who look after the server come past it.
func TestSilentProxyIsNoticed(t *testing.T) {
	s := newSite(t, nil)
	var log bytes.Buffer
	s.Log, s.BehindProxy = slog.New(slog.NewTextHandler(&log, nil)), true
	s.router = s.routes()
	for _, path := range []string{"/healthz", "/metrics"} {
		s.from("127.0.0.1:1", "", http.MethodGet, path, "")
	}
	s.from("127.0.0.1:1", "192.0.2.7:4711", http.MethodGet, "/", "")
	if log.Len() > 0 {
		t.Errorf("while all is well, the log says %s", &log)
	}
	for _, forwarded := range []string{"", "unknown", ""} {
		s.from("127.0.0.1:1", forwarded, http.MethodGet, "/", "")
	}
	if said := strings.Count(log.String(), "level=ERROR msg=\"a request has no address of a visitor in X-Forwarded-For"); said != 1 {
		t.Errorf("the log says %s", &log)
	}
}
