//go:build !js

package socket

import (
	"bytes"
	"compress/gzip"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/web/guard"
)

var largeFrame = bytes.Repeat([]byte("x"), minGzipBytes)

func newTestServer() *Server {
	limits := api.DefaultLimits()
	return NewServer(limits, guard.New(limits, nil), nil, slog.Default())
}

func TestLargeFramesAreCompressedOnRequest(t *testing.T) {
	for _, test := range []struct {
		query string
		frame []byte
		kind  int
	}{
		{"gzip=1", largeFrame, websocket.BinaryMessage},
		{"gzip=1", largeFrame[1:], websocket.TextMessage},
		{"gzip=0", largeFrame, websocket.TextMessage},
		{"", largeFrame, websocket.TextMessage},
	} {
		kind, message := transmitFrame(t, test.query, test.frame)
		if kind == websocket.BinaryMessage {
			message = decompress(t, message)
		}
		if kind != test.kind || !bytes.Equal(message, test.frame) {
			t.Errorf("%q: %d bytes with opcode %d, want %d with %d",
				test.query, len(message), kind, len(test.frame), test.kind)
		}
	}
}

// transmitFrame sends frame to a loopback client that connects with query, and returns the message that arrives.
func transmitFrame(t *testing.T, query string, frame []byte) (kind int, message []byte) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r = r.WithContext(guard.WithOwner(r.Context(), fairshare.Local))
		newTestServer().Upgrade(w, r, "abc", false, func(c *Conn) { c.send(frame) })
	}))
	defer server.Close()
	conn, _, err := websocket.DefaultDialer.Dial("ws://"+server.Listener.Addr().String()+"/?"+query, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if kind, message, err = conn.ReadMessage(); err != nil {
		t.Fatal(err)
	}
	return kind, message
}

func decompress(t *testing.T, message []byte) []byte {
	z, err := gzip.NewReader(bytes.NewReader(message))
	if err != nil {
		t.Fatal(err)
	}
	frame, err := io.ReadAll(z)
	if err != nil {
		t.Fatal(err)
	}
	return frame
}

// newGzipConn returns a connection to a remote client that accepts gzip. It passes its messages to send.
func newGzipConn(t *testing.T, s *Server, send func([]byte)) *Conn {
	c := s.newConn("abc", "192.0.2.7", s.guard.WebSockets)
	c.transport, c.acceptsGzip = &pipeConn{ctx: t.Context(), send: send}, true
	return c
}

// backlog is a participant that has a number of large frames to send.
type backlog struct {
	Participant
	frames int
}

func (*backlog) Refresh()             {}
func (*backlog) Published() time.Time { return time.Time{} }

func (b *backlog) Next() []byte {
	if b.frames == 0 {
		return nil
	}
	b.frames--
	return largeFrame
}

func TestBandwidthLimitCountsUncompressedBytes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newTestServer()
		s.guard.FrameBandwidth = fairshare.NewRateLimiter(minGzipBytes, minGzipBytes, time.Minute)
		c := newGzipConn(t, s, func([]byte) {})
		c.participant = &backlog{frames: 4}
		start := time.Now()
		c.sendUpdates()
		if took := time.Since(start); took < 3*time.Second {
			t.Errorf("four frames took %v, but the limit allows one per second", took)
		}
	})
}

func TestCompressionWaitsForASlotAndReleasesItBeforeWriting(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newTestServer()
		for range maxCompressions {
			s.compressions <- struct{}{}
		}
		time.AfterFunc(time.Minute, func() { <-s.compressions })
		c := newGzipConn(t, s, func([]byte) {
			if len(s.compressions) == maxCompressions {
				t.Error("the frame was written while all slots were in use")
			}
		})
		if !c.send(largeFrame) {
			t.Error("the wait for a slot was blamed on the client")
		}
	})
}
