package web

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"sync"
	"time"

	"raftplay/server/api"
)

// guest is a connection that is no live one.
type guest struct {
	net.Conn
	lobby *lobby
	who   string
	head  []byte // what was read of it, and is still to be handed on
	stays bool   // after its first answer

	counted  bool   // for its visitor
	leave    func() // gives back its place
	released sync.Once
}

// countFor counts the guest for who comes from an address, and reports whether that visitor may have one more.
func (g *guest) countFor(address netip.Addr) bool {
	g.who = visitorAt(address)
	g.counted = g.lobby.guests.Take(g.who, 1) == nil
	return g.counted
}

// readHead reads up to the first empty line, or as much as a head may be: what is wrong with it, the HTTP server says.
func (g *guest) readHead() error {
	_ = g.SetReadDeadline(time.Now().Add(HeadWait)) // reading will tell
	for len(g.head) < HeadBytes {
		had := len(g.head)
		g.head = slices.Grow(g.head, 256)
		n, err := g.Conn.Read(g.head[had:cap(g.head)])
		if err != nil {
			return err
		}
		g.head = g.head[:had+n]
		if news := g.head[max(0, had-2):]; bytes.Contains(news, []byte("\n\r\n")) || bytes.Contains(news, []byte("\n\n")) {
			break
		}
	}
	return g.SetReadDeadline(time.Time{})
}

// Enter hands the guest to the HTTP server.
func (g *guest) Enter(inside int, leave func()) {
	g.stays, g.leave = inside <= guestsThatStay, leave
	select {
	case g.lobby.next <- g:
	case <-g.lobby.open.Done():
		g.Close()
	}
}

// TurnAway tells the guest that its visitor has too many.
func (g *guest) TurnAway() {
	_ = g.SetWriteDeadline(time.Now().Add(lingerFor)) // the system takes so little at once
	_, _ = g.Write(crowded())                         // it may have gone
	g.Close()
}

// crowded is the whole answer to who is turned away in the lobby.
var crowded = sync.OnceValue(func() []byte {
	body := api.Encode(problem{problemError{Code: api.Limit, Message: "your address has too many requests under way: wait for their answers"}})
	answer := http.Response{StatusCode: statuses[api.Limit], ProtoMajor: 1, ProtoMinor: 1, Close: true,
		Header: http.Header{"Content-Type": {"application/json"}}, ContentLength: int64(len(body)), Body: io.NopCloser(bytes.NewReader(body))}
	usualHeaders(answer.Header)
	var all bytes.Buffer
	_ = answer.Write(&all) // a buffer takes everything
	return all.Bytes()
})

// Read reads the head once more, and then what follows.
func (g *guest) Read(to []byte) (int, error) {
	if len(g.head) == 0 {
		g.head = nil
		return g.Conn.Read(to)
	}
	n := copy(to, g.head)
	g.head = g.head[n:]
	return n, nil
}

// CloseWrite is how the HTTP server sees to it that an answer arrives whose request it has not read to its end.
func (g *guest) CloseWrite() error {
	if tcp, is := g.Conn.(*net.TCPConn); is {
		return tcp.CloseWrite()
	}
	return nil
}

// Close closes the connection, and makes room for another one.
func (g *guest) Close() error { return g.release().Close() }

// release returns the connection, which is no guest any more.
func (g *guest) release() net.Conn {
	g.released.Do(func() {
		g.leave()
		g.lobby.all.Add(-1)
		if g.counted {
			g.lobby.guests.Add(g.who, -1)
		}
	})
	return g.Conn
}

// guestKey is the key under which a context has the connection by which a request came.
type guestKey struct{}

// ConnContext is for [http.Server.ConnContext]: it lets requests know their connections from the [Server.Lobby].
func ConnContext(ctx context.Context, conn net.Conn) context.Context {
	return context.WithValue(ctx, guestKey{}, conn)
}

// seeOut ends a connection with its answer, unless it may stay.
func seeOut(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if g, is := r.Context().Value(guestKey{}).(*guest); is && !g.stays {
			w.Header().Set("Connection", "close")
		}
		next.ServeHTTP(w, r)
	})
}

// standAside gives up the place of a request that every open page has waiting: a lecture hall has more of them than places.
func standAside(r *http.Request) {
	if g, is := r.Context().Value(guestKey{}).(*guest); is {
		g.leave()
	}
}
