package web

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
)

// pipes is a network in memory for tests in simulated time. Whoever writes waits until
// the other side reads: a test says how slow a reader is.
type pipes struct {
	come  chan net.Conn
	over  chan struct{}
	close func()
}

func newPipes() pipes {
	over := make(chan struct{})
	return pipes{make(chan net.Conn), over, sync.OnceFunc(func() { close(over) })}
}

func (p pipes) Accept() (net.Conn, error) {
	select {
	case conn := <-p.come:
		return conn, nil
	case <-p.over:
		return nil, net.ErrClosed
	}
}

func (p pipes) Close() error { p.close(); return nil }

func (pipes) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 80} }

func (p pipes) dial(context.Context, string, string) (net.Conn, error) {
	here, there := net.Pipe()
	p.come <- there
	return here, nil
}

// inSimulatedTime tests a site whose clock stands while anybody has something to do.
func inSimulatedTime(t *testing.T, limit func(*api.Limits), test func(*testing.T, *site)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(time.Second) }) // what packs the page rests after its work
		p := newPipes()
		s := newSiteBehind(t, &httptest.Server{Listener: p, Config: &http.Server{}}, limit)
		s.http.Client().Transport.(*http.Transport).DialContext = p.dial
		test(t, s)
	})
}

// A reader may take half of the time that it has for a frame. If it takes longer, it is
// told to connect again; if it takes all of it, there is nothing left to tell.
func TestHowSlowAReaderMayBe(t *testing.T) {
	const wait = 10 * time.Second
	for _, c := range []struct {
		takes time.Duration
		code  int // with which the connection ends, 0 if it does not
	}{
		{wait / 2, 0},
		{wait/2 + 1, api.CloseSlow},
		{wait - 1, api.CloseSlow},
		{wait + 1, websocket.CloseAbnormalClosure},
	} {
		inSimulatedTime(t, func(l *api.Limits) { l.WriteWait, l.PingEvery = wait, time.Hour }, func(t *testing.T, s *site) {
			keys := s.start(`{}`)
			p := s.open(keys.Session, keys.Key, nil)
			time.Sleep(c.takes) // the first events wait to be read
			if c.code == 0 {
				p.reach(1, 3)
				p.must(p.act(1, campaign(1)))
				return
			}
			if _, code := p.closed(); code != c.code {
				t.Errorf("a reader that takes %v for a frame: closed with %d, want %d", c.takes, code, c.code)
			}
		})
	}
}

// A connection on which nothing happens is asked again and again whether it is there,
// and stays while it replies.
func TestQuietConnectionsStay(t *testing.T) {
	const every = 25 * time.Second
	inSimulatedTime(t, func(l *api.Limits) { l.PingEvery = every }, func(t *testing.T, s *site) {
		keys := s.start(`{}`)
		p := s.open(keys.Session, keys.Key, nil)
		p.reach(1, 3)
		pings := 0
		reply := p.PingHandler()
		p.SetPingHandler(func(text string) error { pings++; return reply(text) })
		if err := p.SetReadDeadline(time.Now().Add(40 * every)); err != nil {
			t.Fatal(err)
		}
		if _, text, err := p.ReadMessage(); err == nil || websocket.IsUnexpectedCloseError(err) {
			t.Errorf("the connection does not stay: %s, %v", text, err)
		}
		if pings < 35 || pings > 46 { // between 7/8 and 9/8 of the time lie between two
			t.Errorf("there were %d pings in 40 times %v", pings, every)
		}
	})
}

// A connection that does not reply is let go after two pings.
func TestSilentConnectionsEnd(t *testing.T) {
	const every, wait = 25 * time.Second, 10 * time.Second
	inSimulatedTime(t, func(l *api.Limits) { l.PingEvery, l.WriteWait = every, wait }, func(t *testing.T, s *site) {
		keys := s.start(`{}`)
		p := s.open(keys.Session, keys.Key, nil)
		p.reach(1, 3)
		p.SetPingHandler(func(string) error { return nil })
		began := time.Now()
		if err := p.SetReadDeadline(began.Add(10 * every)); err != nil {
			t.Fatal(err)
		}
		_, _, err := p.ReadMessage()
		if took := time.Since(began); took != 2*every+wait {
			t.Errorf("it ends after %v: %v", took, err)
		}
	})
}

// leaves reads what comes until the server has closed the connection, and returns how
// long that took.
func (p *page) leaves() time.Duration {
	began := time.Now()
	_, _ = io.Copy(io.Discard, p.NetConn())
	return time.Since(began)
}

// The server does not wait for the goodbye of a page that says none.
func TestPagesThatSayNoGoodbye(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *site) {
		keys := s.start(`{}`)
		p := s.open(keys.Session, keys.Key, nil)
		p.reach(1, 3)
		p.SetCloseHandler(func(int, string) error { return nil })
		s.request(http.MethodDelete, "/api/sessions/"+keys.Session, keys.Key, nil)
		if _, code := p.closed(); code != api.CloseEnded {
			t.Errorf("closed with %d", code)
		}
		guard(p.Conn)
		if took := p.leaves(); took != lingerFor {
			t.Errorf("the connection ends after %v", took)
		}
	})
}

// A page that leaves is gone at once, and has asked for nothing by that.
func TestPagesThatLeave(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *site) {
		keys := s.start(`{}`)
		p := s.open(keys.Session, keys.Key, nil)
		p.reach(1, 3)
		p.Close()
		synctest.Wait()
		if _, metrics := s.request(http.MethodGet, "/metrics", "", nil); !strings.Contains(metrics, "raftplay_viewers 0\n") || strings.Contains(metrics, "raftplay_rejections_total{") {
			t.Errorf("%s", grep(metrics, "raftplay_"))
		}
	})
}

// A page that does not even take a ping is let go before it would count as silent.
func TestPagesThatTakeNothing(t *testing.T) {
	const every, wait = 25 * time.Second, 10 * time.Second
	inSimulatedTime(t, func(l *api.Limits) { l.PingEvery, l.WriteWait = every, wait }, func(t *testing.T, s *site) {
		keys := s.start(`{}`)
		s.open(keys.Session, keys.Key, nil).reach(1, 3)
		there := func() bool {
			synctest.Wait()
			_, metrics := s.request(http.MethodGet, "/metrics", "", nil)
			return strings.Contains(metrics, "raftplay_viewers 1\n")
		}
		if !there() {
			t.Error("it is not there at first")
		}
		time.Sleep(every + wait + lingerFor)
		if there() {
			t.Error("it is there after a ping that it did not take")
		}
	})
}

// How long events take to arrive is measured for those who were there when they happened.
func TestDeliveryIsMeasured(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *site) {
		keys := s.start(`{}`)
		p := s.open(keys.Session, keys.Key, nil)
		p.reach(1, 3)
		p.must(p.act(1, campaign(1)))
		late := s.open(keys.Session, keys.ViewKey, nil)
		late.reach(1, 6)
		synctest.Wait()
		if _, metrics := s.request(http.MethodGet, "/metrics", "", nil); !strings.Contains(metrics, "raftplay_delivery_seconds_count 1\n") {
			t.Errorf("of one page that waited and one that came later: %s", grep(metrics, "delivery"))
		}
	})
}
