package web

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"net/netip"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/fairshare"
)

// The addresses of who wants everything, and of somebody else.
const greedyAddress, otherAddress = "192.0.2.7", "192.0.2.8"

// street is where connections to a lobby come from. Behind it is a server that reads a request to its end, and answers with nothing.
type street struct {
	t     *testing.T
	pipes pipes
	lobby *lobby
}

// beforeALobby runs a test in simulated time, without a proxy and behind one, where the system allows so many connections.
func beforeALobby(t *testing.T, files int, test func(*testing.T, street)) {
	for name, proxied := range map[string]bool{"direct": false, "behind a proxy": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := street{t: t, pipes: newPipes()}
				s.lobby = (&Server{Options: Options{BehindProxy: proxied}, connections: fairshare.NewPool(1)}).lobby(s.pipes, files)
				front := &http.Server{ConnContext: ConnContext, Handler: seeOut(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
					if r.URL.Path == "/aside" {
						standAside(r)
					}
					_, _ = io.Copy(io.Discard, r.Body) // until the connection ends
				}))}
				go func() { _ = front.Serve(s.lobby) }() // until it is closed
				defer func() {
					front.Close()
					time.Sleep(time.Minute)
					if counted, _ := s.lobby.guests.Used(otherAddress); s.lobby.all.Load() != 0 || counted%(requestsAtOnce/2) != 0 {
						t.Errorf("in the end, %d connections are open, and %d counted", s.lobby.all.Load(), counted)
					}
				}()
				test(t, s)
			})
		})
	}
}

// caller is the server's end of a connection.
type caller struct {
	net.Conn
	from string
}

func (c caller) RemoteAddr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.MustParseAddrPort(c.from + ":1"))
}

// call returns a connection from an address by which a request has begun, and gone on with some more.
func (s street) call(from, route, more string) net.Conn {
	here, there := net.Pipe()
	claimed := "127.0.0.1"
	if s.lobby.proxied {
		from, claimed = "10.0.0.1", claimed+", "+from
	}
	s.pipes.come <- caller{there, from}
	if _, err := io.WriteString(here, route+" HTTP/1.1\r\nHost: h\r\nX-Forwarded-For: "+claimed+"\r\n"+more); err != nil {
		s.t.Fatal(err)
	}
	synctest.Wait()
	return here
}

// How requests go on: to their end, or with a body that never comes.
const ends, neverEnds = "\r\n", "Content-Length: 9\r\n\r\n"

// answer returns the next one of a connection, and how long it took.
func (s street) answer(conn net.Conn) (*http.Response, time.Duration) {
	began := time.Now()
	answer, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		s.t.Fatal(err)
	}
	return answer, time.Since(began).Round(time.Second)
}

// Beyond their visitor's places, requests that never end take no goroutines, and hold up nobody else.
func TestAThrongWaitsOutside(t *testing.T) {
	beforeALobby(t, requestsAtOnce, func(t *testing.T, s street) {
		first := s.call(greedyAddress, "POST /", neverEnds)
		for range guestsInside - 1 {
			s.call(greedyAddress, "POST /", neverEnds)
		}
		time.Sleep(2 * time.Second)
		before := runtime.NumGoroutine()
		next, late := s.call(greedyAddress, "POST /", neverEnds), s.call(greedyAddress, "GET /", ends)
		for range 500 {
			s.call(greedyAddress, "POST /", neverEnds)
		}
		time.Sleep(2 * time.Second)
		if more := runtime.NumGoroutine() - before; more > 50 {
			t.Errorf("those who wait have %d goroutines", more)
		}
		if answer, took := s.answer(s.call(otherAddress, "GET /", ends)); answer.StatusCode != http.StatusOK || answer.Close || took > 0 {
			t.Errorf("somebody else, after %v: %+v", took, answer)
		}
		first.Close()
		if _, err := io.WriteString(next, "{"); err != nil {
			t.Errorf("the next one does not get the place of the first: %v", err)
		}
		if answer, took := s.answer(late); answer.StatusCode != http.StatusServiceUnavailable || took != guestPatience-2*time.Second {
			t.Errorf("one for which no place becomes free, after %v: %s", took, answer.Status)
		}
	})
}

// A lecture hall has more connections than places: some never ask, some stay after their answers, some wait for news. All are answered.
func TestAHallIsNotInItsOwnWay(t *testing.T) {
	beforeALobby(t, requestsAtOnce, func(t *testing.T, s street) {
		stay := 0
		for range guestsInside + 1 {
			s.call(greedyAddress, "GET /", "")
			s.call(greedyAddress, "POST /aside", neverEnds)
			answer, took := s.answer(s.call(greedyAddress, "GET /", ends))
			if answer.StatusCode != http.StatusOK || took > 0 {
				t.Fatalf("after %v: %s", took, answer.Status)
			}
			if !answer.Close {
				stay++
			}
		}
		if stay != guestsThatStay {
			t.Errorf("%d connections may stay", stay)
		}
	})
}

// Who has half of all connections is turned away, in words: after a while, or as soon as somebody needs the file.
func TestTheSurplusIsPutOff(t *testing.T) {
	beforeALobby(t, 2, func(t *testing.T, s street) {
		s.lobby.guests.Add(greedyAddress, requestsAtOnce/2)
		first := s.call(greedyAddress, "GET /", ends)
		time.Sleep(time.Second)
		second := s.call(greedyAddress, "GET /", ends)
		time.Sleep(time.Second)
		go func() {
			if answer, took := s.answer(second); answer.StatusCode != http.StatusServiceUnavailable || took > 0 {
				t.Errorf("one whose file is needed, after %v: %s", took, answer.Status)
			}
		}()
		if answer, took := s.answer(s.call(otherAddress, "GET /", ends)); answer.StatusCode != http.StatusOK || took > 0 {
			t.Errorf("somebody else, after %v: %s", took, answer.Status)
		}
		answer, took := s.answer(first)
		why, _ := io.ReadAll(answer.Body) // what there is of it
		if took != answerPatience-2*time.Second || answer.Header.Get("X-Content-Type-Options") == "" || !strings.Contains(string(why), `"code":"limit"`) {
			t.Errorf("after %v: %v, %s", took, answer.Header, why)
		}
	})
}

// The head of a request may come byte by byte, but not take for ever.
func TestSlowHeads(t *testing.T) {
	beforeALobby(t, requestsAtOnce, func(t *testing.T, s street) {
		conn := s.call(otherAddress, "GET /", "")
		for _, b := range []byte("A: b\r\n\r\n") {
			if _, err := conn.Write([]byte{b}); err != nil {
				t.Fatal(err)
			}
		}
		if answer, _ := s.answer(conn); answer.StatusCode != http.StatusOK {
			t.Error(answer.Status)
		}
		if d := took(func() { _, _ = io.ReadAll(s.call(otherAddress, "GET /", "")) }); d != HeadWait {
			t.Errorf("one without an end is let go after %v", d)
		}
	})
}

// The lobby believes what the proxy says, and nothing that visitors say of themselves.
func TestWhoseAConnectionIs(t *testing.T) {
	for head, want := range map[string]string{
		"x-forwarded-for:192.0.2.1:4711\n\n":                               "192.0.2.1",
		"X-Forwarded-For: ::ffff:192.0.2.1\r\n\r\n":                        "192.0.2.1",
		"X-Forwarded-For: 127.0.0.1\r\nX-Forwarded-For: 192.0.2.1\r\n\r\n": "192.0.2.1",
		"X-Forwarded-For: 192.0.2.1\r\n\r\nX-Forwarded-For: 127.0.0.1\n\n": "192.0.2.1",
		"X-Forwarded-For: 127.0.0.1\r\nLong: as a head may be":             "somebody",
		"\r\n": "somebody",
	} {
		if got := visitorAt(forwardedIn([]byte("GET / HTTP/1.1\r\n" + head))); got != want {
			t.Errorf("%q is of %q", head, got)
		}
	}
}

// A live connection has left the lobby.
func TestLiveConnectionsAreNoGuests(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *site) {
		keys := s.start(`{}`)
		s.http.Client().CloseIdleConnections()
		s.open(keys.Session, keys.Key, nil).reach(1, 3)
		synctest.Wait()
		if n := s.http.Listener.(*lobby).all.Load(); n != 0 {
			t.Errorf("there are %d guests", n)
		}
	})
}
