//go:build !js

package guard

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// This file implements admission control for HTTP connections. Each connection in the HTTP server
// costs one or two goroutines and 30 KB of memory, so a flood of them slows down garbage collection
// for all clients. New connections therefore wait in a per-IP queue, where they cost only a file
// descriptor and the buffered header of their first request.

// These constants limit the HTTP connections of one client IP. WebSocket connections are not
// counted.
const (
	maxConnsPerIP = 1024
	// Connections beyond this number close after one response, so idle connections cannot fill all slots.
	maxKeepAliveConnsPerIP = maxConnsPerIP / 2
	admissionsPerSecond    = 1000             // rate at which queued connections are admitted
	admissionTimeout       = 30 * time.Second // maximum time that a connection waits for a slot
)

// MaxHeaderBytes and ReadHeaderTimeout limit the size of a request's header and the time allowed to
// send it. Use them for the [http.Server] fields of the same names.
const (
	MaxHeaderBytes    = 16 << 10
	ReadHeaderTimeout = 10 * time.Second
)

// WrapListener returns a listener that admits the connections of inner fairly among client IPs. The
// HTTP server that uses it must set [ConnContext]. If behindProxy is true, a connection's client IP
// comes from the X-Forwarded-For header of its first request.
func (g *Guard) WrapListener(inner net.Listener, behindProxy bool) net.Listener {
	return g.newAdmissionListener(inner, behindProxy, maxOpenFiles()-reservedFiles)
}

// reservedFiles is the number of file descriptors set aside for uses other than client connections.
const reservedFiles = 512

// newAdmissionListener returns a listener that tries to keep the number of open connections at or
// below maxFiles.
func (g *Guard) newAdmissionListener(inner net.Listener, behindProxy bool, maxFiles int) *admissionListener {
	l := &admissionListener{
		Listener:       inner,
		behindProxy:    behindProxy,
		maxFiles:       maxFiles,
		webSocketQuota: g.WebSockets,
		connQuota:      fairshare.NewQuota(maxConcurrentRequests),
		queue:          fairshare.NewAdmissionQueue(maxConnsPerIP, admissionsPerSecond, admissionTimeout),
		excess:         make(chan excessConn, min(max(maxFiles, 0), maxExcessConns)),
		admitted:       make(chan *trackedConn),
		acceptErrors:   make(chan error),
	}
	l.ctx, l.cancel = context.WithCancel(context.Background())
	go l.acceptLoop()
	go l.rejectLoop()
	return l
}

// admissionListener is a net.Listener that queues new connections per client IP.
type admissionListener struct {
	net.Listener
	behindProxy    bool
	maxFiles       int
	webSocketQuota *fairshare.Quota
	openConns      atomic.Int64     // number of open connections, excluding WebSockets
	connQuota      *fairshare.Quota // queued and admitted connections per client IP
	queue          *fairshare.AdmissionQueue
	excess         chan excessConn // over-quota connections that await rejection, oldest first
	admitted       chan *trackedConn
	acceptErrors   chan error
	ctx            context.Context
	cancel         func()
}

// Accept waits for the next admitted connection.
func (l *admissionListener) Accept() (net.Conn, error) {
	select {
	case c := <-l.admitted:
		return c, nil
	case err := <-l.acceptErrors:
		return nil, err
	case <-l.ctx.Done():
		return nil, net.ErrClosed
	}
}

// Close stops accepting connections. Queued connections are closed when they reach the front of
// their queue.
func (l *admissionListener) Close() error {
	l.cancel()
	return l.Listener.Close()
}

// acceptLoop accepts connections as fast as they arrive, because all clients share the kernel's
// accept backlog.
func (l *admissionListener) acceptLoop() {
	for {
		conn, err := l.Listener.Accept()
		if err == nil {
			l.reserveFile()
			go l.enqueue(&trackedConn{Conn: conn, listener: l, releaseSlot: func() {}})
			continue
		}
		select {
		case l.acceptErrors <- err: // the HTTP server backs off before it calls Accept again
		case <-l.ctx.Done():
			return
		}
	}
}

// enqueue waits for the first request header on c and then queues c for admission. Waiting first
// means that the speculative connections of browsers take no slots.
//
// Behind a proxy, the client IP comes from that header. The proxy may later reuse the connection
// for other clients, but it opened the connection because of this client's load.
func (l *admissionListener) enqueue(c *trackedConn) {
	// A direct client is known at once, so its connection counts even while it sends nothing.
	if !l.behindProxy {
		isWithinQuota := c.chargeTo(lastAddress(c.RemoteAddr().String()))
		if !isWithinQuota {
			l.deferRejection(c)
			return
		}
	}

	if err := c.bufferHeader(); err != nil {
		c.Close()
		return
	}

	if l.behindProxy {
		isWithinQuota := c.chargeTo(parseForwardedFor(c.header))
		if !isWithinQuota {
			l.deferRejection(c)
			return
		}
	}
	l.queue.Enqueue(c.client, c)
}

// excessConn is a connection over its client's quota. Its rejection is delayed, because a client
// that is rejected at once can retry thousands of times per second. It is rejected early if file
// descriptors run short.
type excessConn struct {
	*trackedConn
	deadline time.Time
}

// maxExcessConns is the capacity of the rejection queue. It equals the number of ports of one IP
// address.
const maxExcessConns = 1 << 16

// deferRejection queues c for a delayed rejection. It discards the data received so far to free
// both process and kernel memory.
func (l *admissionListener) deferRejection(c *trackedConn) {
	c.header = nil
	if tcp, ok := c.Conn.(*net.TCPConn); ok {
		_ = tcp.SetReadBuffer(1) // the kernel rounds this up to its minimum size
	}

	_ = c.SetReadDeadline(time.Now().Add(time.Millisecond)) // drain only the data that has already arrived
	const maxDrainBytes = 2 * SmallBodyBytes
	_, err := io.CopyN(io.Discard, c, maxDrainBytes)
	if err != nil && !errors.Is(err, os.ErrDeadlineExceeded) {
		c.Close()
		return
	}

	select {
	case l.excess <- excessConn{trackedConn: c, deadline: time.Now().Add(MaxHTTPDelay)}:
	default: // The rejection queue is full.
		c.Reject()
	}
}

// reserveFile counts a new connection against the open file limit. If the limit is exceeded, it
// rejects the oldest over-quota connection to free a file descriptor.
func (l *admissionListener) reserveFile() {
	webSockets, _ := l.webSocketQuota.Used("") // The first result is the total of all owners.
	httpConns := l.openConns.Add(1)
	if int(webSockets+httpConns) <= l.maxFiles {
		return
	}

	select {
	case oldest := <-l.excess:
		oldest.Reject()
	default:
	}
}

// rejectLoop rejects each excess connection at its deadline, no faster than the admission rate.
// Once the listener is closed, it rejects the remaining connections immediately.
func (l *admissionListener) rejectLoop() {
	for l.ctx.Err() == nil || len(l.excess) > 0 {
		select {
		case oldest := <-l.excess:
			delay := max(time.Until(oldest.deadline), time.Second/admissionsPerSecond)
			select {
			case <-time.After(delay):
			case <-l.ctx.Done():
			}
			oldest.Reject()
		case <-l.ctx.Done():
		}
	}
}

// trackedConn is an HTTP connection that an admissionListener accounts for until it is closed or
// upgraded to a WebSocket.
type trackedConn struct {
	net.Conn
	listener  *admissionListener
	client    fairshare.Owner
	header    []byte // buffered request header that the HTTP server has not read yet
	keepAlive bool   // whether the connection may stay open after its first response

	charged     bool   // whether the connection is charged to its client's quota
	releaseSlot func() // releaseSlot frees the connection's admission slot.
	releaseOnce sync.Once
}

// chargeTo charges the connection to the client at address and reports whether that client's quota
// allows it.
func (c *trackedConn) chargeTo(address netip.Addr) bool {
	c.client = ownerForIP(address)
	c.charged = c.listener.connQuota.Acquire(c.client, 1) == nil
	return c.charged
}

// bufferHeader reads up to the first empty line or about MaxHeaderBytes bytes. It leaves validating
// the header to the HTTP server.
func (c *trackedConn) bufferHeader() error {
	const minReadBytes = 256

	_ = c.SetReadDeadline(time.Now().Add(ReadHeaderTimeout)) // ignore the error, because the next read would fail too
	for len(c.header) < MaxHeaderBytes {
		start := len(c.header)
		c.header = slices.Grow(c.header, minReadBytes)
		n, err := c.Conn.Read(c.header[start:cap(c.header)])
		if err != nil {
			return err
		}
		c.header = c.header[:start+n]

		// Up to two bytes of the terminator may have arrived in earlier reads.
		const overlap = len("\n\r")
		tail := c.header[max(0, start-overlap):]
		if bytes.Contains(tail, []byte("\n\r\n")) || bytes.Contains(tail, []byte("\n\n")) {
			break
		}
	}
	return c.SetReadDeadline(time.Time{})
}

// Admit hands the connection to the HTTP server. The active argument is the client's number of
// admitted connections, and releaseSlot frees this connection's admission slot.
func (c *trackedConn) Admit(active int, releaseSlot func()) {
	c.keepAlive = active <= maxKeepAliveConnsPerIP
	c.releaseSlot = releaseSlot
	select {
	case c.listener.admitted <- c:
	case <-c.listener.ctx.Done():
		c.Close()
	}
}

// rejectTimeout is the time allowed for writing the response to a rejected connection.
const rejectTimeout = time.Second

// Reject sends a 503 response and closes the connection.
func (c *trackedConn) Reject() {
	_ = c.SetWriteDeadline(time.Now().Add(rejectTimeout)) // the short response fits in the send buffer
	_, _ = c.Write(overloadResponse())                    // a write error only means that the client disconnected
	c.Close()
}

// overloadResponse returns the raw HTTP response for a connection that the listener rejects.
var overloadResponse = sync.OnceValue(func() []byte {
	body := encodeError(api.Errorf(api.LimitReached,
		"too many concurrent requests from your IP address: wait for some to finish"))
	resp := http.Response{
		StatusCode:    http.StatusServiceUnavailable,
		ProtoMajor:    1,
		ProtoMinor:    1,
		Close:         true,
		Header:        http.Header{"Content-Type": {"application/json"}},
		ContentLength: int64(len(body)),
		Body:          io.NopCloser(bytes.NewReader(body)),
	}
	SetCommonHeaders(resp.Header)
	var buf bytes.Buffer
	_ = resp.Write(&buf) // writing to a bytes.Buffer cannot fail
	return buf.Bytes()
})

// Read returns the buffered header first and then reads from the connection.
func (c *trackedConn) Read(to []byte) (int, error) {
	if len(c.header) == 0 {
		c.header = nil
		return c.Conn.Read(to)
	}
	n := copy(to, c.header)
	c.header = c.header[n:]
	return n, nil
}

// CloseWrite half-closes the connection. The HTTP server calls it to ensure that a response is
// delivered when part of the request is still unread.
func (c *trackedConn) CloseWrite() error {
	if tcp, ok := c.Conn.(*net.TCPConn); ok {
		return tcp.CloseWrite()
	}
	return nil
}

// Close closes the connection and frees its slot and quota.
func (c *trackedConn) Close() error { return c.release().Close() }

// release frees the connection's slot and quota, and returns the underlying connection without
// closing it.
func (c *trackedConn) release() net.Conn {
	c.releaseOnce.Do(func() {
		c.releaseSlot()
		c.listener.openConns.Add(-1)
		if c.charged {
			c.listener.connQuota.Add(c.client, -1)
		}
	})
	return c.Conn
}

// connContextKey is the context key for the connection on which a request arrived.
type connContextKey struct{}

// ConnContext stores conn in ctx so that handlers can find connections from [Guard.WrapListener].
// Use it as [http.Server.ConnContext].
func ConnContext(ctx context.Context, conn net.Conn) context.Context {
	return context.WithValue(ctx, connContextKey{}, conn)
}

// LimitKeepAlive is middleware that closes the connection after the response if the client already
// has too many keep-alive connections.
func LimitKeepAlive(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if c, ok := r.Context().Value(connContextKey{}).(*trackedConn); ok && !c.keepAlive {
			w.Header().Set("Connection", "close")
		}
		next.ServeHTTP(w, r)
	})
}

// ReleaseAdmissionSlot frees the admission slot of a long-polling request. Every open tab has one
// such request, so a large class behind one IP address would otherwise use up all slots.
func ReleaseAdmissionSlot(r *http.Request) {
	if c, ok := r.Context().Value(connContextKey{}).(*trackedConn); ok {
		c.releaseSlot()
	}
}
