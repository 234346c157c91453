package web

import (
	"io"
	"net/http"
	"time"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// What comes from one visitor and goes there, in bytes: in a second, and at once. A lecture hall that
// opens the page at the same moment has it within three seconds.
const (
	sentPerSecond = 32 << 20
	sentAtOnce    = 16 << 20
	requestBytes  = 16 << 10 // as much as a request costs beside its answer
	connectBytes  = 64 << 10 // and a live connection to open
)

// requestsAtOnce is how many requests of all visitors may be under way: each keeps a connection, and the system lets the program have
// only so many. A thousand browsers behind one address that open the page at the same moment have six each.
const requestsAtOnce = 16 << 10

// What a visitor's pages do seldom, in a second and at once: they begin a session, or are turned away. Who asks
// again at once waits. A class of five hundred behind one address may begin together.
const (
	seldomPerSecond = 20
	seldomAtOnce    = 500
)

// How much a visitor's pages may ask their sessions for, in a second and at once. Five hundred people
// behind one address who all play do so two hundred times a second.
const (
	asksPerSecond = 1000
	asksAtOnce    = 2000
)

// How long it may have to wait for those before it.
const (
	answerPatience = 10 * time.Second
	framePatience  = 30 * time.Second
)

// paced keeps a visitor's requests, and the answers to them, at the pace.
func (s *Server) paced(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		who, cost := visitor(r.Context()), requestBytes
		if s.requests.Take(who, 1) != nil {
			hangUp(w)
			writeError(w, api.Errorf(api.Limit, "your address has as many requests under way as are left for all others: wait for their answers"))
			return
		}
		defer s.requests.Add(who, -1)
		if r.Header.Get("Upgrade") != "" {
			cost = connectBytes
		}
		if s.answers.Wait(r.Context(), who, cost) == fairshare.ErrPace {
			w.Header().Set("Retry-After", "10")
			writeError(w, api.Errorf(api.Rate, "too much is asked for at once from your address: wait a moment"))
			return
		}
		wait := func(bytes int) { _ = s.answers.Wait(r.Context(), who, bytes) } // what was begun is ended
		r.Body = pacedBody{r.Body, wait}
		turnAway := func() { _ = s.seldom.Wait(r.Context(), who, 1) } // it has no other effect
		next.ServeHTTP(pacedWriter{w, wait, turnAway}, r)
	})
}

// hangUp has the connection end with the answer, without what may still come of the request.
func hangUp(w http.ResponseWriter) {
	w.Header().Set("Connection", "close")
	_ = http.NewResponseController(w).SetReadDeadline(time.Now()) // else its end would be waited for
}

// pacedBody is read no faster than its visitor may send.
type pacedBody struct {
	io.ReadCloser
	wait func(bytes int)
}

func (b pacedBody) Read(to []byte) (int, error) {
	n, err := b.ReadCloser.Read(to)
	b.wait(n)
	return n, err
}

// pacedWriter writes an answer when it is its turn.
type pacedWriter struct {
	http.ResponseWriter
	wait     func(bytes int)
	turnAway func()
}

func (w pacedWriter) WriteHeader(status int) {
	if status == http.StatusTooManyRequests || status == http.StatusServiceUnavailable {
		w.turnAway()
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w pacedWriter) Write(b []byte) (int, error) {
	w.wait(len(b))
	return w.ResponseWriter.Write(b)
}

func (w pacedWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }
