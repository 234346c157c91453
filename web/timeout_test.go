package web_test

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
	"raftplay/web/webtest"
)

// A client may take up to half of the write timeout to read a frame. A slower client is told to
// reconnect, and one that exceeds the full timeout is dropped without a close code.
func TestSlowReadsCloseConnectionByWriteTimeout(t *testing.T) {
	const wait = 10 * time.Second
	for _, c := range []struct {
		delay time.Duration
		code  int // expected close code, or 0 if the connection stays open
	}{
		{wait / 2, 0},
		{wait/2 + 1, api.CloseSlow},
		{wait - 1, api.CloseSlow},
		{wait + 1, websocket.CloseAbnormalClosure},
	} {
		webtest.InSimulatedTime(t, func(l *api.Limits) { l.WriteTimeout, l.PingInterval = wait, time.Hour }, func(t *testing.T, s *webtest.Server) {
			keys := s.Start(`{}`)
			p := s.Open(keys.Session, keys.Key, nil)
			time.Sleep(c.delay) // the server is blocked writing the first events
			if c.code == 0 {
				p.WaitForEvents(1, 3)
				p.RequireDone(p.Act(1, webtest.Campaign(1)))
				return
			}
			if _, code := p.WaitClosed(); code != c.code {
				t.Errorf("read delay %v: closed with %d, want %d", c.delay, code, c.code)
			}
		})
	}
}

// The server pings an idle connection regularly and leaves it open as long as the client responds.
func TestIdleConnectionStaysOpen(t *testing.T) {
	const every = 25 * time.Second
	webtest.InSimulatedTime(t, func(l *api.Limits) { l.PingInterval = every }, func(t *testing.T, s *webtest.Server) {
		keys := s.Start(`{}`)
		p := s.Open(keys.Session, keys.Key, nil)
		p.WaitForEvents(1, 3)
		pings := 0
		reply := p.PingHandler()
		p.SetPingHandler(func(text string) error { pings++; return reply(text) })
		if err := p.SetReadDeadline(time.Now().Add(40 * every)); err != nil {
			t.Fatal(err)
		}
		if _, text, err := webtest.ReadSkippingKeepalives(p.Conn); err == nil || websocket.IsUnexpectedCloseError(err) {
			t.Errorf("the idle connection did not stay open: %s, %v", text, err)
		}
		if pings < 35 || pings > 46 { // the ping interval is jittered by ±1/8
			t.Errorf("got %d pings in 40 intervals of %v", pings, every)
		}
	})
}

func TestIdleSessionsAndClassesSendKeepalives(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		expectKeepalive := func(conn *websocket.Conn) {
			t.Helper()
			defer conn.Close()
			if err := conn.SetReadDeadline(time.Now().Add(12 * time.Second)); err != nil {
				t.Fatal(err)
			}
			for f := (webtest.Frame{}); f.Type != "keepalive"; {
				if err := conn.ReadJSON(&f); err != nil {
					t.Fatalf("no keepalive frame arrived: %v", err)
				}
			}
		}

		keys := s.Start(`{}`)
		expectKeepalive(s.Open(keys.Session, keys.Key, nil).Conn)

		var class webtest.ClassKeys
		s.MustDecode(http.MethodPost, "/api/classes", webtest.OperatorSecret, `{"title":"Week 5"}`, http.StatusCreated, &class)
		expectKeepalive(s.ConnectToClass(class.Class, class.Key).Conn)
	})
}

func TestKeepalivesDoNotKeepInactiveSessionLoaded(t *testing.T) {
	const timeout = 5 * time.Minute
	webtest.InSimulatedTime(t, func(l *api.Limits) { l.InactiveTimeout = timeout }, func(t *testing.T, s *webtest.Server) {
		keys := s.Start(`{}`)
		p := s.Open(keys.Session, keys.Key, nil)
		err := p.SetReadDeadline(time.Now().Add(timeout + time.Second))
		for err == nil {
			_, _, err = p.ReadMessage()
		}
		if !websocket.IsCloseError(err, api.CloseEnded) {
			t.Errorf("the session did not end: %v", err)
		}
	})
}

// The server closes a connection that answers no ping for a minute.
func TestUnresponsiveConnectionIsClosed(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys := s.Start(`{}`)
		p := s.Open(keys.Session, keys.Key, nil)
		p.WaitForEvents(1, 3)
		p.SetPingHandler(func(string) error { return nil })
		start := time.Now()
		if err := p.SetReadDeadline(start.Add(time.Hour)); err != nil {
			t.Fatal(err)
		}
		_, _, err := webtest.ReadSkippingKeepalives(p.Conn)
		if elapsed := time.Since(start); elapsed != time.Minute {
			t.Errorf("the connection closed after %v: %v", elapsed, err)
		}
	})
}

// timeUntilEOF discards input until the server closes the connection, and returns how long that
// took.
func timeUntilEOF(p *webtest.SessionClient) time.Duration {
	start := time.Now()
	_, _ = io.Copy(io.Discard, p.NetConn())
	return time.Since(start)
}

// The server closes the connection after lingerTimeout if the client never acknowledges the close
// message.
func TestUnacknowledgedCloseTimesOut(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys := s.Start(`{}`)
		p := s.Open(keys.Session, keys.Key, nil)
		p.WaitForEvents(1, 3)
		p.SetCloseHandler(func(int, string) error { return nil })
		s.Request(http.MethodDelete, "/api/sessions/"+keys.Session, keys.Key, nil)
		if _, code := p.WaitClosed(); code != api.CloseNotFound {
			t.Errorf("closed with %d", code)
		}
		webtest.SetReadTimeout(p.Conn)
		if elapsed := timeUntilEOF(p); elapsed != webtest.LingerTimeout {
			t.Errorf("the connection closed after %v", elapsed)
		}
	})
}

// A client that disconnects is removed immediately, and the disconnect does not count as a rejected
// request.
func TestDisconnectedClientIsRemovedImmediately(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys := s.Start(`{}`)
		p := s.Open(keys.Session, keys.Key, nil)
		p.WaitForEvents(1, 3)
		p.Close()
		synctest.Wait()
		_, metrics := s.Request(http.MethodGet, "/metrics", "", nil)
		if !strings.Contains(metrics, "raftplay_viewers 0\n") || strings.Contains(metrics, "raftplay_rejections_total{") {
			t.Errorf("%s", filterMetrics(metrics, "raftplay_"))
		}
	})
}

// A client that does not even read a ping is dropped by the write timeout, before the read timeout
// expires.
func TestClientThatReadsNothingIsDropped(t *testing.T) {
	const every, wait = 25 * time.Second, 10 * time.Second
	webtest.InSimulatedTime(t, func(l *api.Limits) { l.PingInterval, l.WriteTimeout = every, wait }, func(t *testing.T, s *webtest.Server) {
		keys := s.Start(`{}`)
		s.Open(keys.Session, keys.Key, nil).WaitForEvents(1, 3)
		connected := func() bool {
			synctest.Wait()
			_, metrics := s.Request(http.MethodGet, "/metrics", "", nil)
			return strings.Contains(metrics, "raftplay_viewers 1\n")
		}
		if !connected() {
			t.Error("the viewer is not counted after connecting")
		}
		time.Sleep(every + every/8 + wait + webtest.LingerTimeout)
		if connected() {
			t.Error("the viewer is still counted after an unread ping")
		}
	})
}

// Delivery latency is measured only for clients that were connected when the events happened.
func TestDeliveryLatencyExcludesBacklog(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys := s.Start(`{}`)
		p := s.Open(keys.Session, keys.Key, nil)
		p.WaitForEvents(1, 3)
		p.RequireDone(p.Act(1, webtest.Campaign(1)))
		late := s.Open(keys.Session, keys.ViewKey, nil)
		late.WaitForEvents(1, 6)
		synctest.Wait()
		if _, metrics := s.Request(http.MethodGet, "/metrics", "", nil); !strings.Contains(metrics, "raftplay_delivery_seconds_count 1\n") {
			t.Errorf("want one latency sample, got: %s", filterMetrics(metrics, "delivery"))
		}
	})
}
