package web_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"testing"

	"github.com/go-chi/chi/v5"

	"raftplay/web/guard"
	"raftplay/web/webtest"
)

// endlessBody is a request body that records how much of it was read without a reservation.
type endlessBody struct {
	reserved             func() int64
	read, mostUnreserved int64
}

func (b *endlessBody) Read(to []byte) (int, error) {
	b.read += int64(len(to))
	b.mostUnreserved = max(b.mostUnreserved, b.read-b.reserved())
	return len(to), nil
}

// postEndlessBody sends a body with the declared length from the client 192.0.2.1.
func postEndlessBody(s *webtest.Server, method, path, key string, length int64) *endlessBody {
	body := &endlessBody{reserved: func() int64 {
		total, _ := s.Guard().Bodies.Used("")
		return total
	}}
	r := httptest.NewRequest(method, s.HTTP.URL+path, io.LimitReader(body, 4*s.Config.Limits.BodyBytes))
	r.ContentLength = length
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Authorization", "Bearer "+key)
	s.ServeHTTP(httptest.NewRecorder(), r)
	return body
}

func TestNoRouteReadsBodyWithoutReservingMemory(t *testing.T) {
	s := webtest.NewServer(t, nil)
	class := s.CreateClass(`{"title":"Week 5"}`)
	s.Restart(func(c *webtest.Config) { c.OperatorSecret = webtest.OperatorSecret })
	parameter, readers := regexp.MustCompile(`\{\w+\}`), 0
	err := chi.Walk(s.Router(), func(method, route string, _ http.Handler, _ ...func(http.Handler) http.Handler) error {
		if method == http.MethodDelete { // The other routes need the class.
			route = parameter.ReplaceAllString(route, "AAAAAA")
		}
		for _, key := range []string{"", class.Key, webtest.OperatorSecret} {
			for _, length := range []int64{-1, s.Config.Limits.BodyBytes} {
				body := postEndlessBody(s, method, parameter.ReplaceAllString(route, class.Class), key, length)
				if body.mostUnreserved > 1 { // One more byte shows that a body exceeds the limit.
					t.Errorf("%s %s read %d bytes without a reservation", method, route, body.mostUnreserved)
				}
				if body.reserved() != 0 {
					t.Fatalf("%s %s did not release its reservation", method, route)
				}
				if body.read > 0 {
					readers++
				}
			}
		}
		return nil
	})
	if err != nil || readers == 0 {
		t.Fatalf("%d requests were read, and the error is %v", readers, err)
	}
}

func TestNewRouteAcceptsOnlySmallBodies(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Router().Post("/new", func(_ http.ResponseWriter, r *http.Request) { _, _ = io.ReadAll(r.Body) })
	for length, want := range map[int64]int64{-1: guard.DefaultBodyBytes + 1, guard.DefaultBodyBytes + 1: 0} {
		if got := postEndlessBody(s, http.MethodPost, "/new", "", length).read; got != want {
			t.Errorf("declared length %d: the route read %d bytes, want %d", length, got, want)
		}
	}
}

// The header would otherwise stay in memory for as long as the client withholds the body.
func TestRequestWithManyHeaderFieldsIsRejected(t *testing.T) {
	s := webtest.NewServer(t, nil)
	r, w := httptest.NewRequest(http.MethodPost, s.HTTP.URL+"/api/qr.svg", nil), httptest.NewRecorder()
	r.Header["Padding"] = make([]string, 101)
	if s.ServeHTTP(w, r); w.Code != http.StatusRequestHeaderFieldsTooLarge {
		t.Errorf("got status %d: %s", w.Code, w.Body)
	}
}
