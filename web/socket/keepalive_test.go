//go:build !js

package socket

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/web/backend"
)

// slowParticipant has no updates, and takes delay to execute each request.
type slowParticipant struct {
	backend.Feed
	delay time.Duration
}

func (slowParticipant) Wake() <-chan struct{}         { return nil }
func (slowParticipant) Refresh()                      {}
func (slowParticipant) Next() []byte                  { return nil }
func (slowParticipant) Published() time.Time          { return time.Time{} }
func (slowParticipant) CloseReason() *api.CloseReason { return nil }
func (slowParticipant) MayAct() bool                  { return true }
func (slowParticipant) Leave()                        {}

func (p slowParticipant) Handle([]byte) backend.Response {
	time.Sleep(p.delay)
	return backend.Response{Frame: []byte("done")}
}

// serveSlowly calls connect to serve a client that joins, sends one request and then idles. Each of these phases takes
// a minute of simulated time. It returns the frames that the client received, and the time before each of them.
func serveSlowly(t *testing.T, connect func(*Server, *pipeConn, func(*Conn))) (frames []string, gaps []time.Duration) {
	const phase = time.Minute
	ctx, cancel := context.WithTimeout(t.Context(), 3*phase)
	defer cancel()

	incoming := make(chan []byte, 2)
	incoming <- fmt.Appendf(nil, `{"do":"hello","version":%d}`, api.Version)
	incoming <- []byte("request")
	last := time.Now()
	record := func(frame []byte) {
		frames, gaps = append(frames, string(frame)), append(gaps, time.Since(last))
		last = time.Now()
	}
	join := func(context.Context, string, map[int]int) (Participant, []byte, error) {
		time.Sleep(phase)
		return slowParticipant{delay: phase}, []byte("welcome"), nil
	}

	pipe := &pipeConn{ctx: ctx, cancel: cancel, incoming: incoming, send: record}
	connect(newTestServer(), pipe, func(c *Conn) { c.Serve(join) })
	return frames, gaps
}

func TestKeepalivesContinueWhileJoiningExecutingAndIdling(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		frames, gaps := serveSlowly(t, func(s *Server, pipe *pipeConn, serve func(*Conn)) {
			c := s.newConn("abc", fairshare.Local, s.guard.WebSockets)
			c.transport = pipe
			c.run(serve)
		})

		const keepalive = `{"type":"keepalive"}`
		for i, frame := range frames {
			// docs/api.md promises the upper bound, on which static/js/net/silence-timer.js relies.
			isTooLate := gaps[i] > 12*time.Second
			followsResponse := i > 0 && frames[i-1] == "done"
			isTooEarly := frame == keepalive && !followsResponse && gaps[i] < 8*time.Second
			if isTooLate || isTooEarly {
				t.Errorf("frame %d, %s, arrived after %v", i, frame, gaps[i])
			}
		}
		want := []string{keepalive, "welcome", keepalive, "done", keepalive}
		if got := slices.Compact(frames); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestPipeCarriesNoKeepalives(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		frames, _ := serveSlowly(t, func(s *Server, pipe *pipeConn, serve func(*Conn)) {
			s.ServePipe(pipe.ctx, "abc", pipe.incoming, pipe.send, serve)
		})
		if want := []string{"welcome", "done"}; !slices.Equal(frames, want) {
			t.Errorf("got %q, want %q", frames, want)
		}
	})
}
