package socket

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"golang.org/x/time/rate"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/metrics"
	"raftplay/web/backend"
	"raftplay/web/httpio"
)

// Opcodes and close codes from RFC 6455. Only upgrade.go imports the WebSocket library, which the
// WebAssembly module does not need.
const (
	textMessage   = 1
	binaryMessage = 2
	closeMessage  = 8
	pingMessage   = 9

	closeAbnormal        = 1006
	closeInvalidData     = 1007
	closePolicyViolation = 1008
)

// Participant is the session or class side of a connection. It produces the frames to send to the client
// and executes the client's requests.
type Participant interface {
	backend.Feed
	// Handle executes a request frame. A response without a frame is not sent.
	Handle(frame []byte) backend.Response
}

// JoinFunc authenticates a client's key and returns a participant and its welcome frame. ctx ends when
// the client disconnects. have maps each branch ID to the number of events that the client already has.
// [backend.CloseReasonFor] describes the error to the client.
type JoinFunc func(ctx context.Context, key string, have map[int]int) (Participant, []byte, error)

// A class member is identified only by the hello frame, and anonymous clients behind the same
// router may have used up the connections of that IP address. Such a connection is admitted
// provisionally. The bandwidth limit lets one IP address open too few connections within
// provisionalTimeout to use up its share of maxProvisionalSockets.
const (
	maxProvisionalSockets = 4096
	provisionalTimeout    = 2 * time.Second
)

// Owner returns the owner that the connection is charged to.
func (c *Conn) Owner() fairshare.Owner { return c.client }

// ChargeTo moves the connection to the share of owner. It returns an error if that share is used up.
// It may be called only by a [JoinFunc].
func (c *Conn) ChargeTo(owner fairshare.Owner) error {
	quota := c.server.guard.WebSockets
	if owner == c.client && quota == c.quota {
		return nil
	}

	// Release the old slot first, so that the connection is not counted twice. Restore it after a failure.
	c.quota.Add(c.client, -1)
	if err := quota.Acquire(owner, 1); err != nil {
		c.quota.Add(c.client, 1)
		return errTooManyConnections(owner)
	}
	c.client, c.quota = owner, quota
	return nil
}

func errTooManyConnections(owner fairshare.Owner) error {
	return api.Errorf(api.LimitReached,
		"%s share of open connections: close some tabs or try again later", owner.UsingFull())
}

// maxQueuedResponses is the number of responses that may be queued for a slow client. While the
// queue is full, the server reads no more requests from that client.
const maxQueuedResponses = 16

// lingerTimeout is how long a closing connection waits for the peer to close its side.
const lingerTimeout = time.Second

// probeInterval is the time between pings while a request is executing. The server does not read from
// the connection then, so only a failed write reveals that the client has disconnected.
const probeInterval = 250 * time.Millisecond

// joinProbeInterval is like probeInterval, for the time during which the client joins.
const joinProbeInterval = time.Second

// maxMissedPings is the number of consecutive pings that a client may leave unanswered. It is generous, because a ping
// on a slow link waits behind the frames that were sent before it.
const maxMissedPings = 5

// framesPerSecond limits the average rate at which frames are read from one connection, so that a
// flooding client cannot starve the others.
const framesPerSecond = 500

// maxInvalidHellos is the number of invalid hello frames after which the connection is closed.
const maxInvalidHellos = 3

// These constants limit abusive input on a connection.
const (
	maxReadOnlyFrameBytes  = 1 << 10 // frame size limit for read-only clients, which have no valid large requests
	invalidFramesPerSecond = 1       // tolerated rate of malformed or unauthorized frames
	invalidFrameBurst      = 50
)

// frameConn is the part of gorilla/websocket's Conn that a Conn uses. A pipeConn also implements it.
type frameConn interface {
	ReadMessage() (kind int, text []byte, err error)
	NextReader() (kind int, r io.Reader, err error)
	WriteMessage(kind int, text []byte) error
	WriteControl(kind int, data []byte, deadline time.Time) error
	SetReadLimit(bytes int64)
	SetReadDeadline(time.Time) error
	SetWriteDeadline(time.Time) error
	PingHandler() func(string) error
	SetPingHandler(func(string) error)
	SetPongHandler(func(string) error)
	Close() error
}

// Conn is a WebSocket connection to a session or a class. One goroutine reads from it and another
// writes to it.
type Conn struct {
	transport   frameConn
	server      *Server
	id          string // identifies the session in logs
	participant Participant
	client      fairshare.Owner  // owner that the connection is charged to
	quota       *fairshare.Quota // quota in which the connection holds a slot
	acceptsGzip bool             // true if the client asked for large frames to be compressed
	isPipe      bool             // true if no network lies between the server and the client
	caughtUp    bool             // true once the events that predate the connection have been sent
	responses   chan []byte      // holds nil for a request that gets no response
	unanswered  atomic.Int32     // number of requests that have been read, but whose responses have not been sent
	violation   *api.CloseReason // set when the server stops reading because of a protocol violation
	readDone    chan struct{}    // closed when the read loop has ended
	probe       *time.Ticker     // runs while a request is executing; see probeInterval
	ctx         context.Context  // ends with the write loop, which stops the request in progress
	cancel      context.CancelFunc
}

// newConn returns a connection that is charged to client in quota. The id identifies it in logs. The caller must set
// its transport.
func (s *Server) newConn(id string, client fairshare.Owner, quota *fairshare.Quota) *Conn {
	ctx, cancel := context.WithCancel(context.Background())
	return &Conn{
		ctx:       ctx,
		cancel:    cancel,
		server:    s,
		id:        id,
		client:    client,
		quota:     quota,
		responses: make(chan []byte, maxQueuedResponses),
		readDone:  make(chan struct{}),
	}
}

// Refuse closes the connection without waiting for a hello frame. [backend.CloseReasonFor] describes err
// to the client.
func (c *Conn) Refuse(err error) {
	c.sendGoodbye(backend.CloseReasonFor(err))
	c.linger()
}

// Serve waits for the hello frame, calls join, and runs the connection until it closes.
func (c *Conn) Serve(join JoinFunc) {
	c.transport.SetReadLimit(maxHelloBytes(c.server.limits))
	if hasJoined := c.handshake(join); !hasJoined {
		c.linger()
		return
	}
	defer c.participant.Leave()

	c.probe = time.NewTicker(probeInterval)
	c.probe.Stop() // It runs only while a request is executing.
	go c.writeLoop()
	defer func() {
		// Stop the write loop, and wait until it has ended c.ctx.
		close(c.readDone)
		<-c.ctx.Done()
		if c.violation != nil {
			c.linger()
		}
	}()
	c.readLoop()
}

// handshake waits for the hello frame, joins the session or class, and sends the welcome frame. It
// reports whether the client joined.
func (c *Conn) handshake(join JoinFunc) bool {
	key, have, ok := c.readHello()
	if !ok {
		return false
	}

	joined, welcome, err := c.joinWhileProbing(join, key, have)
	if err != nil {
		c.sendGoodbye(backend.CloseReasonFor(err))
		return false
	}

	if !c.sendThrottled(welcome) {
		joined.Leave()
		return false
	}
	c.participant = joined
	return true
}

// readHello waits for a valid hello frame and returns its content. ok is false if the connection must close.
func (c *Conn) readHello() (key string, have map[int]int, ok bool) {
	timeout := c.server.limits.HelloTimeout
	if c.quota == c.server.provisionalQuota { // A client that is over its share must identify itself quickly.
		timeout = min(timeout, provisionalTimeout)
	}
	_ = c.transport.SetReadDeadline(time.Now().Add(timeout)) // ignore the error, because the next read would fail too

	for range maxInvalidHellos {
		kind, text, err := c.transport.ReadMessage()
		if err != nil {
			return "", nil, false
		}
		if kind == textMessage && !utf8.Valid(text) {
			c.sendGoodbye(closeInvalidUTF8)
			return "", nil, false
		}

		key, have, err = decodeHello(kind, text)
		if err == nil {
			return key, have, true
		}
		if errors.Is(err, errOtherVersion) {
			// Pages of every version stop reconnecting after CloseEnded, whereas they retry after an unknown code.
			c.sendGoodbye(api.CloseReason{Code: api.CloseEnded, Message: err.Error(), Version: api.Version})
			return "", nil, false
		}

		// Report any other mistake, and let the client try again.
		rejection := httpio.Envelope{}.Reject(err)
		if isSent := c.send(rejection.Frame); !isSent {
			return "", nil, false
		}
	}

	c.sendGoodbye(api.CloseReason{Code: api.CloseNotAllowed, Message: "no valid hello frame was received"})
	return "", nil, false
}

// joinWhileProbing calls join, which can take long because it may wait for a replay. Meanwhile it sends
// pings and keepalives, and cancels the context of join if the client has disconnected.
func (c *Conn) joinWhileProbing(join JoinFunc, key string, have map[int]int) (Participant, []byte, error) {
	var probing sync.WaitGroup
	defer probing.Wait() // Only one goroutine at a time may write frames.
	joined := make(chan struct{})
	defer close(joined)

	probing.Go(func() {
		if isConnected := c.probeUntil(joined); !isConnected {
			c.cancel()
		}
	})
	return join(c.ctx, key, have)
}

// probeUntil sends pings and keepalives until done is closed. It returns false as soon as a write fails.
func (c *Conn) probeUntil(done <-chan struct{}) bool {
	probe := time.Tick(joinProbeInterval)
	keepalive := time.Tick(c.server.limits.PingInterval)
	for {
		select {
		case <-done:
			return true
		case <-probe:
			if c.ping() != nil {
				return false
			}
		case <-keepalive:
			if !c.sendKeepalive() {
				return false
			}
		}
	}
}

var keepaliveFrame = api.Encode(api.KeepaliveFrame{Type: "keepalive"})

// sendKeepalive sends a keepalive frame unless the connection is a pipe, which cannot die silently. The frame does
// not wait for bandwidth, and the participant never sees it, so it does not count as activity. sendKeepalive returns
// false if the connection must close.
func (c *Conn) sendKeepalive() bool {
	if c.isPipe {
		return true
	}
	return c.send(keepaliveFrame)
}

// ping sends a ping. It may be called while another goroutine writes.
func (c *Conn) ping() error {
	return c.transport.WriteControl(pingMessage, nil, time.Now().Add(c.server.limits.WriteTimeout))
}

// closeInvalidUTF8 is the close reason for a text message that is not valid UTF-8.
var closeInvalidUTF8 = api.CloseReason{Code: closeInvalidData, Message: "the frame is not valid UTF-8"}

var errBinaryFrame = httpio.BadRequest("frames must be JSON text messages, not binary messages")

// readLoop executes the client's requests one at a time. It blocks while the response queue is
// full, which applies backpressure to a client that does not read. If the client violates the protocol, readLoop
// sets c.violation and returns, and the write loop sends that reason to the client.
func (c *Conn) readLoop() {
	const frameBurst = 2 * framesPerSecond
	frameLimiter := rate.NewLimiter(framesPerSecond, frameBurst)
	invalidLimiter := rate.NewLimiter(invalidFramesPerSecond, invalidFrameBurst)
	c.configureReads(frameLimiter)

	for {
		c.extendReadDeadline()
		kind, text, err := c.transport.ReadMessage()
		if err != nil {
			return
		}
		if kind == textMessage && !utf8.Valid(text) {
			c.violation = &closeInvalidUTF8
			return
		}

		// The first wait cannot fail, and the request is executed even if the second one times out.
		_ = frameLimiter.Wait(context.Background())
		_ = c.server.requestRate.Wait(context.Background(), c.client, 1)

		start := time.Now()
		c.unanswered.Add(1) // The write loop subtracts it when it takes the response.
		resp := c.execute(kind, text)
		if violation := c.countRejection(resp.Rejection, invalidLimiter); violation != nil {
			c.violation = violation
			return
		}
		c.server.metrics.Add(metrics.RequestLatency, time.Since(start).Seconds())

		select {
		case c.responses <- resp.Frame:
		case <-c.ctx.Done():
			return
		}
	}
}

// configureReads sets the frame size limit and the handlers of control messages for a client that has joined. The
// client's pings count toward frameLimiter.
func (c *Conn) configureReads(frameLimiter *rate.Limiter) {
	if c.participant.MayAct() {
		c.transport.SetReadLimit(c.server.limits.FrameBytes)
	} else {
		c.transport.SetReadLimit(maxReadOnlyFrameBytes)
	}

	c.transport.SetPongHandler(func(string) error {
		c.extendReadDeadline()
		return nil
	})

	sendPong := c.transport.PingHandler()
	c.transport.SetPingHandler(func(text string) error {
		_ = frameLimiter.Wait(context.Background()) // browsers never send pings, so this slows only other programs
		return sendPong(text)
	})
}

// extendReadDeadline keeps the connection open until the client has missed maxMissedPings more pings.
func (c *Conn) extendReadDeadline() {
	timeout := maxMissedPings*c.server.limits.PingInterval + c.server.limits.WriteTimeout
	_ = c.transport.SetReadDeadline(time.Now().Add(timeout)) // ignore the error, because the next read would fail too
}

// countRejection records the rejection of a request, if there is one. It returns the reason to close the connection if
// the client has sent more malformed or unauthorized frames than invalidLimiter allows, and otherwise nil.
func (c *Conn) countRejection(rejection *api.Error, invalidLimiter *rate.Limiter) *api.CloseReason {
	if rejection == nil {
		return nil
	}
	c.server.metrics.AddLabeled(metrics.Rejections, string(rejection.Code), 1)

	if rejection.Code != api.Malformed && rejection.Code != api.Forbidden {
		return nil
	}
	if invalidLimiter.Allow() {
		return nil
	}
	return &api.CloseReason{
		Code:    closePolicyViolation,
		Message: "too many invalid or unauthorized frames: " + rejection.Message,
	}
}

// execute executes one request, and makes the write loop probe the connection meanwhile.
func (c *Conn) execute(kind int, text []byte) backend.Response {
	if kind != textMessage {
		return httpio.Envelope{}.Reject(errBinaryFrame)
	}
	c.probe.Reset(probeInterval)
	defer c.probe.Stop()
	return c.participant.Handle(text)
}

// writeLoop sends updates, responses, pings and keepalives until either side closes. It then ensures that the
// read loop ends too.
func (c *Conn) writeLoop() {
	defer c.stopReadLoop()
	defer c.server.recoverPanic(c.id)

	// The jitter spreads out the pings of clients that joined together. The first keepalive waits for a whole
	// interval, so that it follows the backlog. The page takes it as evidence that its link has caught up.
	interval := c.server.limits.PingInterval
	ping := time.NewTimer(addJitter(interval))
	for {
		var resp []byte
		select {
		case <-c.participant.Wake():
		case resp = <-c.responses:
			c.unanswered.Add(-1)
		case <-c.probe.C: // The read loop cannot notice a disconnect while it executes a request.
			if err := c.ping(); err != nil {
				return
			}
		case <-ping.C:
			// The ping lets the server detect a dead connection, and the keepalive lets the client detect one.
			if err := c.ping(); err != nil {
				return
			}
			if !c.sendKeepalive() {
				return
			}
			ping.Reset(addJitter(interval))
		case <-c.readDone:
			if c.violation != nil {
				c.sendGoodbye(*c.violation)
			}
			return
		}

		if isOpen := c.sendPending(resp); !isOpen {
			return
		}
	}
}

// addJitter returns a random duration that differs from d by up to an eighth.
func addJitter(d time.Duration) time.Duration { return d - d/8 + rand.N(d/4+1) }

// stopReadLoop cancels the request in progress. If the read loop does not end within lingerTimeout, stopReadLoop closes
// the transport to interrupt its read.
func (c *Conn) stopReadLoop() {
	c.cancel()
	select {
	case <-c.readDone:
	case <-time.After(lingerTimeout):
		c.transport.Close()
	}
}

// sendPending sends the frames that the client is missing, then resp unless it is nil, and finally a goodbye frame if
// the participant has ended the connection. It returns false if the connection must close.
func (c *Conn) sendPending(resp []byte) bool {
	// A response must follow the frames that its request caused.
	if !c.sendUpdates() {
		return false
	}
	if resp != nil {
		if isSent := c.sendThrottled(resp); !isSent {
			return false
		}
	}

	reason := c.participant.CloseReason()
	if reason == nil {
		return true
	}
	if isWritable := c.sendLastResponses(); isWritable {
		c.sendGoodbye(*reason)
	}
	return false
}

// sendLastResponses waits for at most lingerTimeout to send the responses to the requests in
// progress. A request such as "leave" closes its own connection, and its response must precede the
// goodbye frame. sendLastResponses returns false if a write fails.
func (c *Conn) sendLastResponses() bool {
	timeout := time.After(lingerTimeout)
	for range c.unanswered.Load() {
		select {
		case resp := <-c.responses:
			if resp != nil && !c.send(resp) {
				return false
			}
		case <-timeout:
			return true
		}
	}
	return true
}

// sendUpdates sends all frames that the client is missing. It returns false if the connection must
// close.
func (c *Conn) sendUpdates() bool {
	c.participant.Refresh()
	sent := false
	for frame := c.participant.Next(); frame != nil; frame = c.participant.Next() {
		if !c.sendThrottled(frame) {
			return false
		}
		sent = true
	}

	// The initial backlog predates the connection, so its latency is not measured.
	published := c.participant.Published()
	if sent && c.caughtUp && !published.IsZero() {
		c.server.metrics.Add(metrics.DeliveryLatency, time.Since(published).Seconds())
	}
	c.caughtUp = true
	return true
}

// sendThrottled is like send, but first waits until the client's bandwidth limit allows frame. If the wait
// would be too long, it sends a goodbye frame and returns false. The limit counts uncompressed
// bytes, so that it also bounds the CPU time for compression.
func (c *Conn) sendThrottled(frame []byte) bool {
	if err := c.server.guard.FrameBandwidth.Wait(context.Background(), c.client, len(frame)); err != nil {
		message := c.client.UsingFull() + " share of bandwidth: reconnect to resume"
		c.sendGoodbye(api.CloseReason{Code: api.CloseSlow, Message: message})
		return false
	}
	return c.send(frame)
}

// send writes one frame. It returns false if the client has disconnected or is too slow.
func (c *Conn) send(frame []byte) bool {
	// Encode first, so that the time for compression does not make the client look slow.
	kind, message := c.encodeMessage(frame)

	start := time.Now()
	timeout := c.server.limits.WriteTimeout
	_ = c.transport.SetWriteDeadline(start.Add(timeout)) // ignore the error, because the next write would fail too
	err := c.transport.WriteMessage(kind, message)

	var failure net.Error
	switch {
	case errors.As(err, &failure) && failure.Timeout(): // the frame is partly written, so no goodbye frame can follow
		c.server.metrics.Add(metrics.SlowReaders, 1)
		return false
	case err == nil && time.Since(start) > timeout/2: // close while a goodbye frame can still be sent
		c.server.metrics.Add(metrics.SlowReaders, 1)
		c.sendGoodbye(api.CloseReason{Code: api.CloseSlow, Message: "the connection is too slow: reconnect to resume"})
		return false
	}
	return err == nil
}

// sendGoodbye sends the close reason in a goodbye frame, followed by a close message. A separate
// frame is needed because a close message holds only 123 bytes of text.
func (c *Conn) sendGoodbye(reason api.CloseReason) {
	deadline := time.Now().Add(c.server.limits.WriteTimeout)
	_ = c.transport.SetWriteDeadline(deadline) // ignore the error, because the next write would fail too
	goodbye := api.Goodbye{Type: "goodbye", Message: reason.Message, Version: reason.Version}
	if err := c.transport.WriteMessage(textMessage, api.Encode(goodbye)); err != nil {
		return
	}

	code := binary.BigEndian.AppendUint16(nil, uint16(reason.Code))
	_ = c.transport.WriteControl(closeMessage, code, deadline) // the connection closes even if this fails
}

// linger discards input until the peer closes or lingerTimeout passes. Closing a socket with unread
// data would reset it, and the peer could lose the goodbye frame.
func (c *Conn) linger() {
	// Ignore the error, because the next read would fail too.
	_ = c.transport.SetReadDeadline(time.Now().Add(lingerTimeout))
	for {
		if _, _, err := c.transport.NextReader(); err != nil {
			return
		}
	}
}
