//go:build !js

package guard

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"

	"golang.org/x/time/rate"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// maxHeaderFields limits the fields of a request's header, because many short fields take ten times their
// size in memory. Browsers and proxies send about 30.
const maxHeaderFields = 100

func countFields(header http.Header) (fields int) {
	for _, values := range header {
		fields += len(values)
	}
	return fields
}

// LimitRequests is middleware that enforces the limits of a request's [Owner] on concurrent requests
// and bandwidth. It delays a request for at most [MaxHTTPDelay], and rejects it with status 429 or 503.
// A request with too many header fields gets status 431.
func (g *Guard) LimitRequests(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if fields := countFields(r.Header); fields > maxHeaderFields {
			closeAfterResponse(w)
			writeError(w, http.StatusRequestHeaderFieldsTooLarge, api.Errorf(api.Malformed,
				"the request has %d header fields, but the limit is %d", fields, maxHeaderFields))
			return
		}

		client := Owner(r.Context())
		if err := g.Requests.Acquire(client, 1); err != nil {
			closeAfterResponse(w)
			writeError(w, http.StatusServiceUnavailable, api.Errorf(api.LimitReached,
				"%s sending too many concurrent requests: wait for some to finish", client.Subject()))
			return
		}
		defer g.Requests.Add(client, -1)

		g.serveThrottled(w, r, client, next)
	})
}

// serveThrottled charges the fixed cost of r to the bandwidth of client, and responds with status 429 if that would
// take too long. Otherwise it calls next, whose reads and writes are charged too.
func (g *Guard) serveThrottled(w http.ResponseWriter, r *http.Request, client fairshare.Owner, next http.Handler) {
	cost := requestCostBytes
	if r.Header.Get("Upgrade") != "" {
		cost = upgradeCostBytes
	}
	if err := g.httpBandwidth.Wait(r.Context(), client, cost); err == fairshare.ErrRateLimited {
		const retryAfterSeconds = "10"
		w.Header().Set("Retry-After", retryAfterSeconds)
		writeError(w, http.StatusTooManyRequests,
			api.Errorf(api.RateLimited, "%s sending too many requests: try again in a moment", client.Subject()))
		return
	}

	// Ignore a rate limiter timeout, so that a transfer in progress can finish.
	wait := func(bytes int) { _ = g.httpBandwidth.Wait(r.Context(), client, bytes) }
	// Ignore the error, because the call is made only to delay the response.
	delayRejection := func() { _ = g.retryRate.Wait(r.Context(), client, 1) }

	r.Body = rateLimitedBody{ReadCloser: r.Body, wait: wait}
	next.ServeHTTP(rateLimitedWriter{ResponseWriter: w, wait: wait, delayRejection: delayRejection}, r)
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
	// WaitN cannot fail, because the count never exceeds the burst.
	_ = c.limiter.WaitN(context.Background(), min(n, readBytesBurst))
	c.wait(inboundByteCost * n)
	return n, err
}

// ThrottleWebSocket wraps the ResponseWriter of a WebSocket handshake. Hijacking the result frees the
// connection's admission slot and limits its read rate. The bytes read count toward the bandwidth of
// the owner that client returns, which may change after the handshake.
func (g *Guard) ThrottleWebSocket(w http.ResponseWriter, client func() fairshare.Owner) http.ResponseWriter {
	return throttlingHijacker{w, func(bytes int) {
		// Ignore a rate limiter timeout, because the bytes have already been read.
		_ = g.FrameBandwidth.Wait(context.Background(), client(), bytes)
	}}
}

// throttlingHijacker is a ResponseWriter whose Hijack method returns a throttledConn.
type throttlingHijacker struct {
	http.ResponseWriter
	wait func(bytes int)
}

// Hijack takes over the connection, releases it from admission control and limits its read rate.
func (w throttlingHijacker) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, buffered, err := http.NewResponseController(w.ResponseWriter).Hijack()

	// After an error, conn is nil and matches neither type.
	if tracked, ok := conn.(*trackedConn); ok {
		conn = tracked.release()
	}
	if tcp, ok := conn.(*net.TCPConn); ok {
		conn = throttledConn{TCPConn: tcp, limiter: rate.NewLimiter(readBytesPerSecond, readBytesBurst), wait: w.wait}
	}
	return conn, buffered, err
}
