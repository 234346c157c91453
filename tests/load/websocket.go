package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
)

// liveConn is a WebSocket connection that speaks the protocol in docs/api.md. It is not safe
// for concurrent use.
type liveConn struct {
	*websocket.Conn
	branch     int // The branch of the most recent action.
	length     int // The number of events in that branch.
	buf        bytes.Buffer
	lastID     int
	timeout    time.Duration // See [apiClient.frameTimeout].
	stopCancel func() bool
}

// frame holds the fields that this program reads from any server frame.
type frame struct {
	Type string `json:"type"`
	rejection
	Length int               `json:"length"`
	From   int               `json:"from"`
	Events []json.RawMessage `json:"events"`
}

// response is a welcome frame or the response to a request. It is separate from frame because
// "branch" is an object, not a number, in other frames.
type response struct {
	frame
	Branch   int `json:"branch"`
	Branches []struct {
		Length int `json:"length"`
	} `json:"branches"`
}

// rejection is the error in a "rejected" or "goodbye" frame.
type rejection struct {
	Code    string `json:"code"`
	Message string `json:"message"`
}

func (r rejection) Error() string { return r.Message }

// isConnLost reports whether err means that the connection is unusable. A rejected request leaves
// the connection usable. A goodbye frame, which has no error code, does not.
func isConnLost(err error) bool {
	var rejected rejection
	return err != nil && (!errors.As(err, &rejected) || rejected.Code == "")
}

// connect opens a connection to session s and completes the handshake, claiming to have the first
// `have` events of branch 1. The connection closes when ctx is done. It retries only if the server says
// that the session is restarting.
func (v *apiClient) connect(ctx context.Context, s *liveSession, key string, have int) (*liveConn, error) {
	for failures := 0; ; failures++ {
		l, err := v.handshake(ctx, s.path("/live"), v.accessToken(key), have)
		if !hasCloseCode(err, api.CloseRestart) {
			return l, err
		}
		backOff(ctx, failures)
	}
}

// handshake makes one attempt to connect to the session or class at path. If the server closes the
// connection, the error includes the close code.
func (v *apiClient) handshake(ctx context.Context, path, key string, have int) (*liveConn, error) {
	l, err := v.dial(ctx, path)
	if err != nil {
		return nil, err
	}
	if err = l.hello(key, have); err == nil {
		return l, nil
	}
	defer l.disconnect()
	if _, isRejection := errors.AsType[rejection](err); isRejection {
		_, _, closeErr := l.NextReader()
		err = errors.Join(err, closeErr)
	}
	return nil, err
}

// hasCloseCode reports whether err says that the server closed a connection with one of the given codes.
func hasCloseCode(err error, codes ...int) bool {
	closed, ok := errors.AsType[*websocket.CloseError](err)
	return ok && slices.Contains(codes, closed.Code)
}

// These are the parameters of the exponential backoff in static/js/net/live.js.
const (
	minBackoff    = 250 * time.Millisecond
	maxBackoff    = 8 * time.Second
	backoffJitter = 0.25 // The fraction by which a wait can be shorter or longer.
)

// backoffRange returns the bounds of the page's wait before it reconnects. failures is the number of earlier waits.
func backoffRange(failures int) (shortest, longest time.Duration) {
	wait := min(maxBackoff, minBackoff<<min(failures, 10))
	jitter := time.Duration(backoffJitter * float64(wait))
	return wait - jitter, wait + jitter
}

// backOff waits as long as the page does before it reconnects. failures is the number of earlier waits.
func backOff(ctx context.Context, failures int) {
	shortest, longest := backoffRange(failures)
	sleep(ctx, shortest+rand.N(longest-shortest))
}

// reconnectAfter replaces a connection to path that failed with the error cause, as the page does. It retries with
// backoff until it succeeds, the server sends a close code that stops the page, or ctx is done.
func (v *apiClient) reconnectAfter(ctx context.Context, cause error, path, key string, have int) (l *liveConn, err error) {
	err = cause
	for failures := 0; err != nil; failures++ {
		if hasCloseCode(err, api.CloseEnded, api.CloseNotAllowed, api.CloseNotFound) {
			return nil, err
		}
		if backOff(ctx, failures); ctx.Err() != nil {
			return nil, ctx.Err()
		}
		l, err = v.handshake(ctx, path, key, have)
	}
	return l, nil
}

// dial opens a WebSocket connection to path without sending a hello frame. It asks for compression, as the page does.
func (v *apiClient) dial(ctx context.Context, path string) (*liveConn, error) {
	dialer := websocket.Dialer{NetDialContext: v.dialer, ReadBufferSize: 1024, WriteBufferSize: 512, HandshakeTimeout: requestTimeout}
	header := v.headers("")
	header.Del("Authorization") // Browsers cannot send it in a WebSocket handshake.
	conn, resp, err := dialer.DialContext(ctx, "ws://"+v.base.Host+path+"?gzip=1", header)
	if err != nil {
		if resp != nil && resp.StatusCode != http.StatusSwitchingProtocols {
			err = fmt.Errorf("%s: %w", resp.Status, err)
		}
		return nil, err
	}
	return &liveConn{Conn: conn, timeout: v.frameTimeout, stopCancel: context.AfterFunc(ctx, func() { conn.Close() })}, nil
}

// hello sends the hello frame and waits for the welcome frame.
func (l *liveConn) hello(key string, have int) error {
	if err := l.WriteJSON(map[string]any{"do": "hello", "version": api.Version, "key": key, "have": map[string]int{"1": have}}); err != nil {
		return err
	}
	welcome, err := l.readUntil("welcome")
	if err == nil && len(welcome.Branches) > 0 {
		l.branch, l.length = 1, welcome.Branches[0].Length
	}
	return err
}

// disconnect closes the connection and stops watching its context.
func (l *liveConn) disconnect() {
	l.stopCancel()
	l.Close()
}

// readMessage returns the next message, decompressed if necessary. The bytes are valid until the next call.
func (l *liveConn) readMessage() ([]byte, error) {
	kind, message, err := l.NextReader()
	if err != nil {
		return nil, err
	}
	if kind == websocket.BinaryMessage {
		z := gzipReaders.Get().(*gzip.Reader)
		defer gzipReaders.Put(z)
		if err := z.Reset(message); err != nil {
			return nil, err
		}
		message = z
	}
	l.buf.Reset()
	_, err = l.buf.ReadFrom(message)
	return l.buf.Bytes(), err
}

// gzipReaders pools gzip readers, because allocating one for each frame would take CPU time from the server.
var gzipReaders = sync.Pool{New: func() any { return new(gzip.Reader) }}

// broadcastPrefixes identify the frames that readUntil skips without decoding them.
var broadcastPrefixes = [][]byte{[]byte(`{"type":"events"`), []byte(`{"type":"branch"`), []byte(`{"type":"viewers"`)}

// readUntil reads frames until it finds one of the given kind. It returns an error if the server
// rejects the request, closes the connection or times out.
func (l *liveConn) readUntil(kind string) (a response, err error) {
	_ = l.SetReadDeadline(time.Now().Add(l.timeout)) // A broken connection also fails the next read.
	for {
		text, err := l.readMessage()
		if err != nil {
			return a, err
		}
		if slices.ContainsFunc(broadcastPrefixes, func(kind []byte) bool { return bytes.HasPrefix(text, kind) }) {
			continue
		}
		a = response{}
		if err := json.Unmarshal(text, &a); err != nil {
			return a, err
		}
		switch a.Type {
		case kind:
			return a, nil
		case "rejected", "goodbye":
			return a, a.rejection
		}
	}
}

// call sends a request and waits until the server has completed it.
func (l *liveConn) call(request map[string]any) error {
	l.lastID++
	request["id"] = l.lastID
	if err := l.WriteJSON(request); err != nil {
		return err
	}
	done, err := l.readUntil("done")
	if err == nil {
		l.branch, l.length = done.Branch, done.Length
	}
	return err
}

// act applies an action at the end of the most recently used branch.
func (l *liveConn) act(action map[string]any) error {
	return l.call(map[string]any{"do": "act", "branch": l.branch, "at": l.length, "action": action})
}

// playUntil runs the timed policy until the most recently used branch has at least the given number of events.
func (l *liveConn) playUntil(events int) (err error) {
	for err == nil && l.length < events {
		err = l.act(timedAction(min((events-l.length+1)/2, 5000))) // A move causes about two events.
	}
	return err
}

// discardFrames reads frames, and thereby answers pings, until the connection closes.
func (l *liveConn) discardFrames() {
	for err := l.SetReadDeadline(time.Time{}); err == nil; {
		_, _, err = l.NextReader()
	}
}

// playMoves sends the requests of a page that has shown count moves of a playing run: it saves them,
// and then requests a lookahead.
func (l *liveConn) playMoves(count int) error {
	if err := l.act(timedAction(count)); err != nil {
		return err
	}
	return l.call(map[string]any{"do": "lookahead", "branch": l.branch, "at": l.length, "moves": 15})
}

// timedAction returns an action that runs the timed policy for count steps.
func timedAction(count int) map[string]any {
	return map[string]any{"do": "run", "policy": "timed", "count": count}
}
