package web

import (
	"bufio"
	"context"
	"net"
	"net/http"

	"golang.org/x/time/rate"
)

// What is read of one connection, in bytes: in a second, and at once. Pages send a few hundred.
const (
	readPerSecond = 64 << 10
	readAtOnce    = 256 << 10
)

// readWeight is how many bytes that go to a visitor cost as much as one that comes: it can be a fragment's.
const readWeight = 32

// throttled is a connection that is read no faster than that, whatever comes: nonsense, pings
// and fragments leave room for the others.
type throttled struct {
	*net.TCPConn // which writes several buffers at once
	pace         *rate.Limiter
	wait         func(bytes int) // with the visitor's other connections
}

// Read reads, and waits if too much has come.
func (c throttled) Read(b []byte) (int, error) {
	n, err := c.TCPConn.Read(b)
	_ = c.pace.WaitN(context.Background(), min(n, readAtOnce)) // nothing ends this wait but its time
	c.wait(readWeight * n)
	return n, err
}

// throttling hands a request's connection out as a throttled one.
type throttling struct {
	http.ResponseWriter
	wait func(bytes int)
}

// Hijack hands the connection out.
func (w throttling) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, buffered, err := http.NewResponseController(w.ResponseWriter).Hijack()
	if g, is := conn.(*guest); is {
		conn = g.release()
	}
	if tcp, is := conn.(*net.TCPConn); is {
		conn = throttled{tcp, rate.NewLimiter(readPerSecond, readAtOnce), w.wait}
	}
	return conn, buffered, err
}
