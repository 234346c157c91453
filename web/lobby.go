package web

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"sync/atomic"
	"time"

	"raftplay/server/fairshare"
)

// A connection that the HTTP server has takes one or two goroutines and 30 KB, which the garbage collector goes through again and
// again, and everybody waits for that. So a new one waits in a lobby first, where it is a file and the head of its first request.

// How many connections one visitor has in the HTTP server. Live connections have left it.
const (
	guestsInside    = 1024
	guestsThatStay  = guestsInside / 2 // after their answer, for another request: so those that do nothing never have all places
	guestsPerSecond = 1000             // that come in
	guestPatience   = 30 * time.Second // with which one waits for a place
)

// How long the head of a request may be, and take.
const (
	HeadBytes = 16 << 10
	HeadWait  = 10 * time.Second
)

// Lobby returns a listener that hands on the connections of another one, each when it is its visitor's turn. The HTTP server that takes
// them needs [ConnContext].
func (s *Server) Lobby(outside net.Listener) net.Listener {
	return s.lobby(outside, mostFiles()-otherFiles)
}

// otherFiles is how many the program may need that are no connections of visitors.
const otherFiles = 512

// lobby returns one where the system allows so many connections.
func (s *Server) lobby(outside net.Listener, files int) *lobby {
	l := &lobby{Listener: outside, proxied: s.BehindProxy, files: files, live: s.connections, guests: fairshare.NewPool(requestsAtOnce),
		turns: fairshare.NewLobby(guestsInside, guestsPerSecond, guestPatience), surplus: make(chan surplus, min(max(files, 0), mostSurplus)), next: make(chan *guest), failed: make(chan error)}
	l.open, l.shut = context.WithCancel(context.Background())
	go l.receive()
	go l.dismiss()
	return l
}

type lobby struct {
	net.Listener
	proxied bool
	files   int
	live    *fairshare.Pool
	all     atomic.Int64    // connections that are no live ones
	guests  *fairshare.Pool // those of them that wait for their turn or have had it, by visitors
	turns   *fairshare.Lobby
	surplus chan surplus // the oldest first
	next    chan *guest
	failed  chan error
	open    context.Context
	shut    func()
}

// Accept returns the next connection whose turn it is.
func (l *lobby) Accept() (net.Conn, error) {
	select {
	case g := <-l.next:
		return g, nil
	case err := <-l.failed:
		return nil, err
	case <-l.open.Done():
		return nil, net.ErrClosed
	}
}

// Close lets nobody in any more. Those who wait are closed when it is their turn.
func (l *lobby) Close() error {
	l.shut()
	return l.Listener.Close()
}

// receive takes connections as fast as they come: the system has one queue for those of all visitors.
func (l *lobby) receive() {
	for {
		conn, err := l.Listener.Accept()
		if err == nil {
			l.makeRoom()
			go l.greet(&guest{Conn: conn, lobby: l, leave: func() {}})
			continue
		}
		select {
		case l.failed <- err: // the HTTP server pauses before it asks again
		case <-l.open.Done():
			return
		}
	}
}

// greet has a guest wait for its turn once it asks for something: browsers open connections that they may never need. Behind a proxy
// only that tells whose it is. The proxy may use it for others later, but opens it because that visitor's requests are under way.
func (l *lobby) greet(g *guest) {
	switch {
	case !l.proxied && !g.countFor(lastAddress(g.RemoteAddr().String())):
		l.putOff(g)
	case g.readHead() != nil:
		g.Close()
	case l.proxied && !g.countFor(forwardedIn(g.head)):
		l.putOff(g)
	default:
		l.turns.Come(g.who, g)
	}
}

// surplus is a guest beyond its visitor's share. Who is turned away at once only comes again, ten thousand times a second: so it is
// told later, unless its file is needed before.
type surplus struct {
	*guest
	until time.Time
}

// mostSurplus is as many as one address has ports.
const mostSurplus = 1 << 16

// putOff has a guest wait to be turned away. Nothing is kept of what it says, here or by the system.
func (l *lobby) putOff(g *guest) {
	g.head = nil
	if tcp, is := g.Conn.(*net.TCPConn); is {
		_ = tcp.SetReadBuffer(1) // the least that there is
	}
	_ = g.SetReadDeadline(time.Now().Add(time.Millisecond)) // for what has come already
	if _, err := io.CopyN(io.Discard, g, 2*smallBytes); err != nil && !errors.Is(err, os.ErrDeadlineExceeded) {
		g.Close()
		return
	}
	select {
	case l.surplus <- surplus{g, time.Now().Add(answerPatience)}:
	default:
		g.TurnAway()
	}
}

// makeRoom counts one more connection, and turns away the oldest of the surplus if files are short.
func (l *lobby) makeRoom() {
	if live, _ := l.live.Used(""); int(live+l.all.Add(1)) <= l.files {
		return
	}
	select {
	case oldest := <-l.surplus:
		oldest.TurnAway()
	default:
	}
}

// dismiss turns the surplus away when its time is over, no faster than guests come in; once the lobby is closed, at once.
func (l *lobby) dismiss() {
	for l.open.Err() == nil || len(l.surplus) > 0 {
		select {
		case oldest := <-l.surplus:
			select {
			case <-time.After(max(time.Until(oldest.until), time.Second/guestsPerSecond)):
			case <-l.open.Done():
			}
			oldest.TurnAway()
		case <-l.open.Done():
		}
	}
}
