package web

import (
	"context"
	"errors"
	"math/rand/v2"
	"net"
	"time"
	"unicode/utf8"

	"github.com/gorilla/websocket"
	"golang.org/x/time/rate"

	"raftplay/server/api"
	"raftplay/server/session"
)

// answersWaiting is how many answers may wait for a connection that is slow to
// take them; the page's next request is not read until there is room.
const answersWaiting = 16

// lingerFor is how long a connection waits for the other side's goodbye.
const lingerFor = time.Second

// framesPerSecond is how many frames of one connection are read, on average, so
// that one that sends nothing but nonsense leaves room for the others.
const framesPerSecond = 500

// maxWrongHellos is how many wrong first frames are answered.
const maxWrongHellos = 3

// What else a connection may send: from who may only watch, there is nothing to read.
const (
	watcherFrame   = 1 << 10 // bytes
	wrongPerSecond = 1       // frames that cannot be read, or ask for what their sender may not do
	wrongAtOnce    = 50
)

// conn is one connection to a session or a class. One goroutine reads from it, another
// writes.
type conn struct {
	*websocket.Conn
	server      *Server
	id          string // for the log
	participant participant
	who         string // the visitor
	current     bool   // has caught up once
	answers     chan []byte
	enough      *api.Ending   // why nothing more is read of it, if that is the server's doing
	read        chan struct{} // closed when nothing more is read
	written     chan struct{} // closed when nothing more is written
}

// run serves the connection until it ends. The error tells why there is nothing to enter.
func (c *conn) run(err error, enter entrance) {
	if err != nil {
		code := api.CloseNotFound
		if api.CodeOf(err) == api.Limit {
			code = websocket.CloseTryAgainLater
		}
		c.goodbye(api.Ending{Code: code, Why: err.Error()})
		c.linger()
		return
	}
	c.SetReadLimit(c.server.Hub.Limits.FrameBytes)
	if !c.hello(enter) {
		c.linger()
		return
	}
	defer c.participant.Leave()
	go c.write()
	defer func() {
		close(c.read)
		<-c.written
		if c.enough != nil {
			c.linger()
		}
	}()
	c.readFrames()
}

// hello waits for the first frame and welcomes the participant. It reports whether
// there is one.
func (c *conn) hello(enter entrance) bool {
	_ = c.SetReadDeadline(time.Now().Add(c.server.Hub.Limits.HelloWait)) // reading will tell
	for range maxWrongHellos {
		kind, text, err := c.ReadMessage()
		if err != nil {
			return false
		}
		if kind == websocket.TextMessage && !utf8.Valid(text) {
			c.goodbye(notText)
			return false
		}
		var key string
		var have map[int]int
		if kind == websocket.TextMessage {
			key, have, err = readHello(text)
		} else {
			err = errBinary
		}
		if err != nil {
			if !c.send(api.Encode(rejected(0, err))) {
				return false
			}
			continue
		}
		participant, welcome, err := enter(key, have)
		if err != nil {
			c.goodbye(api.Ending{Code: closeCode(err), Why: err.Error()})
			return false
		}
		c.participant = participant
		if !c.paced(welcome) || !c.send(welcome) {
			participant.Leave()
			return false
		}
		return true
	}
	c.goodbye(api.Ending{Code: api.CloseNotAllowed, Why: "no hello with the session's key has come"})
	return false
}

// closeCode tells why a participant was not let in.
func closeCode(err error) int {
	switch {
	case errors.Is(err, session.ErrOver):
		return api.CloseRestart
	case api.CodeOf(err) == api.Rights:
		return api.CloseNotAllowed
	case api.CodeOf(err) == api.NotFound:
		return api.CloseNotFound
	}
	return websocket.CloseTryAgainLater
}

// notText is said of a text message that is none.
var notText = api.Ending{Code: websocket.CloseInvalidFramePayloadData, Why: "a frame is not UTF-8"}

var errBinary = badRequest("frames are JSON in text messages, not binary")

// readFrames has the page's requests done, one after the other. A page that
// does not take its answers is not read from.
func (c *conn) readFrames() {
	metrics := c.server.Hub.Metrics
	pace, wrong := rate.NewLimiter(framesPerSecond, 2*framesPerSecond), rate.NewLimiter(wrongPerSecond, wrongAtOnce)
	if !c.participant.MayAct() {
		c.SetReadLimit(watcherFrame)
	}
	silence := 2*c.server.Hub.Limits.PingEvery + c.server.Hub.Limits.WriteWait
	heard := func() { _ = c.SetReadDeadline(time.Now().Add(silence)) } // reading will tell
	c.SetPongHandler(func(string) error { heard(); return nil })
	answerPing := c.PingHandler()
	c.SetPingHandler(func(text string) error {
		_ = pace.Wait(context.Background()) // no page sends any
		return answerPing(text)
	})
	for {
		heard()
		kind, text, err := c.ReadMessage()
		if err != nil {
			return
		}
		if kind == websocket.TextMessage && !utf8.Valid(text) {
			c.enough = &notText
			return
		}
		_ = pace.Wait(context.Background())                    // nothing ends this wait but its time
		_ = c.server.asks.Wait(context.Background(), c.who, 1) // it is done, however late
		began := time.Now()
		var answer any = rejected(0, errBinary)
		if kind == websocket.TextMessage {
			answer = c.participant.handle(text)
		}
		if no, is := answer.(api.Rejected); is {
			metrics.Rejections.WithLabelValues(string(no.Code)).Inc()
			if (no.Code == api.Frame || no.Code == api.Rights) && !wrong.Allow() {
				c.enough = &api.Ending{Code: websocket.ClosePolicyViolation, Why: "too many frames that cannot be read, or ask for what this link may not do: " + no.Why}
				return
			}
		}
		metrics.Acting.Observe(time.Since(began).Seconds())
		select {
		case c.answers <- api.Encode(answer):
		case <-c.written:
			return
		}
	}
}

// write brings the participant what it lacks, until either side ends, and then sees
// to it that nothing more is read.
func (c *conn) write() {
	defer func() {
		close(c.written)
		select {
		case <-c.read:
		case <-time.After(lingerFor):
			c.Close()
		}
	}()
	defer c.server.recoverPanic(c.id)
	every := c.server.Hub.Limits.PingEvery
	ping := time.NewTimer(rand.N(every))
	for {
		var answer []byte
		select {
		case <-c.participant.Wake():
		case answer = <-c.answers:
		case <-ping.C:
			if c.WriteControl(websocket.PingMessage, nil, time.Now().Add(c.server.Hub.Limits.WriteWait)) != nil {
				return
			}
			ping.Reset(every - every/8 + rand.N(every/4+1))
		case <-c.read:
			if c.enough != nil {
				c.goodbye(*c.enough)
			}
			return
		}
		if !c.catchUp() || answer != nil && !c.send(answer) {
			return
		}
		if e := c.participant.Ending(); e != nil {
			c.goodbye(*e)
			return
		}
	}
}

// catchUp sends what the participant lacks at this moment.
func (c *conn) catchUp() bool {
	c.participant.Refresh()
	sent := false
	for f := c.participant.Next(); f != nil; f = c.participant.Next() {
		if !c.paced(f) || !c.send(f) {
			return false
		}
		sent = true
	}
	if since := c.participant.Published(); sent && c.current && !since.IsZero() { // else it was not there when these things happened
		c.server.Hub.Metrics.Delivery.Observe(time.Since(since).Seconds())
	}
	c.current = true
	return true
}

// paced waits until a frame may go to the visitor. It reports false if the connection is let go, because that would take too long.
func (c *conn) paced(frame []byte) bool {
	if c.server.frames.Wait(context.Background(), c.who, len(frame)) == nil {
		return true
	}
	c.goodbye(api.Ending{Code: api.CloseSlow, Why: "too much goes to your address at once: connect again to go on from here"})
	return false
}

// send writes one frame. It reports false if the other side has gone or is let go
// because it is too slow.
func (c *conn) send(frame []byte) bool {
	began, wait := time.Now(), c.server.Hub.Limits.WriteWait
	_ = c.SetWriteDeadline(began.Add(wait)) // writing will tell
	err := c.WriteMessage(websocket.TextMessage, frame)
	var failure net.Error
	switch {
	case errors.As(err, &failure) && failure.Timeout(): // a frame is half written: nothing can follow it
		c.server.Hub.Metrics.SlowReaders.Inc()
		return false
	case err == nil && time.Since(began) > wait/2:
		c.server.Hub.Metrics.SlowReaders.Inc()
		c.goodbye(api.Ending{Code: api.CloseSlow, Why: "this connection is too slow: connect again to go on from here"})
		return false
	}
	return err == nil
}

// goodbye tells the other side why the connection ends. The words are in a frame:
// there is little room for them in the closing one.
func (c *conn) goodbye(e api.Ending) {
	until := time.Now().Add(c.server.Hub.Limits.WriteWait)
	_ = c.SetWriteDeadline(until)
	if c.WriteMessage(websocket.TextMessage, api.Encode(api.Goodbye{Is: "goodbye", Why: e.Why})) == nil {
		_ = c.WriteControl(websocket.CloseMessage, websocket.FormatCloseMessage(e.Code, ""), until) // it ends either way
	}
}

// linger reads until the other side has closed, too, but not for long: closing
// with something unread would take back the goodbye.
func (c *conn) linger() {
	_ = c.SetReadDeadline(time.Now().Add(lingerFor)) // reading will tell
	for {
		if _, _, err := c.NextReader(); err != nil {
			return
		}
	}
}
