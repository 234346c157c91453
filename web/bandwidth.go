package web

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"time"

	"golang.org/x/time/rate"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// These constants define the bandwidth limit per client IP, which covers both directions. A large
// class that opens the page at the same moment can load it within three seconds.
const (
	bytesPerSecond   = 32 << 20
	bytesBurst       = 16 << 20
	requestCostBytes = 16 << 10 // fixed charge per HTTP request, in addition to its bodies
	upgradeCostBytes = 64 << 10 // fixed charge per WebSocket handshake
)

// maxConcurrentRequests limits the HTTP requests in progress across all clients, because each one
// holds a file descriptor. It allows for 1,000 browsers behind one IP address with six requests
// each.
const maxConcurrentRequests = 16 << 10

// These constants limit how often one client IP may create a session or class. Responses with
// status 429 or 503 count too, which slows down immediate retries. The burst lets a class of 500
// start together.
const (
	creationsPerSecond = 20
	creationBurst      = 500
)

// These constants limit the WebSocket requests of one client IP. For comparison, 500 active
// students send about 200 requests per second.
const (
	socketRequestsPerSecond = 1000
	socketRequestBurst      = 2000
)

// maxHTTPDelay and maxFrameDelay are the longest times that a rate limiter may delay an HTTP
// request and a WebSocket frame.
const (
	maxHTTPDelay  = 10 * time.Second
	maxFrameDelay = 30 * time.Second
)

// limitBandwidth is middleware that enforces each owner's limits on concurrent requests and
// bandwidth.
func (s *Server) limitBandwidth(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		client, cost := requestOwner(r.Context()), requestCostBytes
		if s.requestQuota.Acquire(client, 1) != nil {
			closeAfterResponse(w)
			writeError(w, api.Errorf(api.LimitReached, "%s sending too many concurrent requests: wait for some to finish", client.Subject()))
			return
		}
		defer s.requestQuota.Add(client, -1)
		if r.Header.Get("Upgrade") != "" {
			cost = upgradeCostBytes
		}
		if s.httpBandwidth.Wait(r.Context(), client, cost) == fairshare.ErrRateLimited {
			w.Header().Set("Retry-After", "10")
			writeError(w, api.Errorf(api.RateLimited, "%s sending too many requests: try again in a moment", client.Subject()))
			return
		}
		wait := func(bytes int) { _ = s.httpBandwidth.Wait(r.Context(), client, bytes) } // ignore a rate limiter timeout, so that a transfer in progress can finish
		r.Body = rateLimitedBody{r.Body, wait}
		delayRejection := func() { _ = s.creationRate.Wait(r.Context(), client, 1) } // ignore the error, because the call is made only to delay the response
		next.ServeHTTP(rateLimitedWriter{w, wait, delayRejection}, r)
	})
}

// closeAfterResponse makes the server close the connection after the response, without reading the
// rest of the request.
func closeAfterResponse(w http.ResponseWriter) {
	w.Header().Set("Connection", "close")
	_ = http.NewResponseController(w).SetReadDeadline(time.Now()) // otherwise the server would wait for the rest of the body
}

// rateLimitedBody is a request body whose reads count toward the client's bandwidth limit.
type rateLimitedBody struct {
	io.ReadCloser
	wait func(bytes int)
}

func (b rateLimitedBody) Read(to []byte) (int, error) {
	n, err := b.ReadCloser.Read(to)
	b.wait(n)
	return n, err
}

// rateLimitedWriter is a ResponseWriter whose writes count toward the client's bandwidth limit. It
// also delays responses with status 429 or 503.
type rateLimitedWriter struct {
	http.ResponseWriter
	wait           func(bytes int)
	delayRejection func()
}

func (w rateLimitedWriter) WriteHeader(status int) {
	if status == http.StatusTooManyRequests || status == http.StatusServiceUnavailable {
		w.delayRejection()
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w rateLimitedWriter) Write(b []byte) (int, error) {
	w.wait(len(b))
	return w.ResponseWriter.Write(b)
}

func (w rateLimitedWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// These constants limit the rate at which one WebSocket connection is read. A typical request has
// only a few hundred bytes.
const (
	readBytesPerSecond = 64 << 10
	readBytesBurst     = 256 << 10
)

// inboundByteCost is the number of outbound bytes that one inbound byte counts as. Input costs more
// CPU time because a client can split it into tiny fragments.
const inboundByteCost = 32

// throttledConn limits the read rate of a WebSocket connection at the TCP level, so the limit also
// covers pings, fragments and invalid data.
type throttledConn struct {
	*net.TCPConn // embedding *net.TCPConn instead of net.Conn keeps vectored writes (writev) available
	limiter      *rate.Limiter
	wait         func(bytes int) // wait applies the limit shared by all of the client's connections.
}

// Read reads from the connection and then blocks until the rate limits allow the bytes that it
// read.
func (c throttledConn) Read(b []byte) (int, error) {
	n, err := c.TCPConn.Read(b)
	_ = c.limiter.WaitN(context.Background(), min(n, readBytesBurst)) // cannot fail, because the count never exceeds the burst
	c.wait(inboundByteCost * n)
	return n, err
}

// throttlingHijacker is a ResponseWriter whose Hijack method returns a throttledConn.
type throttlingHijacker struct {
	http.ResponseWriter
	wait func(bytes int)
}

// Hijack takes over the connection, releases it from admission control and limits its read rate.
func (w throttlingHijacker) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, buffered, err := http.NewResponseController(w.ResponseWriter).Hijack()
	if g, ok := conn.(*trackedConn); ok {
		conn = g.release()
	}
	if tcp, ok := conn.(*net.TCPConn); ok {
		conn = throttledConn{tcp, rate.NewLimiter(readBytesPerSecond, readBytesBurst), w.wait}
	}
	return conn, buffered, err
}
