package socket

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"time"

	"raftplay/server/fairshare"
)

// ServePipe calls serve with a connection to the local user, who is in the same process or browser tab. The
// connection reads the client's frames from incoming and passes its own to send, until ctx is done or the
// participant ends it. The id identifies it in logs. ServePipe returns the WebSocket close code.
func (s *Server) ServePipe(
	ctx context.Context, id string, incoming <-chan []byte, send func(frame []byte), serve func(*Conn),
) (closeCode int) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	pipe := &pipeConn{ctx: ctx, cancel: cancel, incoming: incoming, send: send, closeCode: closeAbnormal}
	c := s.newConn(id, fairshare.Local, s.guard.WebSockets)
	c.transport = pipe
	c.isPipe = true
	c.run(serve)
	return pipe.closeCode
}

// pipeConn is a frameConn to a client in the same process or browser tab. Such a client cannot
// vanish or send too much, so pipeConn ignores deadlines, pings and the read limit. A suspended tab
// therefore keeps its connection.
type pipeConn struct {
	ctx       context.Context
	cancel    func()
	incoming  <-chan []byte
	send      func(frame []byte)
	closeCode int
}

func (c *pipeConn) ReadMessage() (kind int, text []byte, err error) {
	select {
	case text = <-c.incoming:
		return textMessage, text, nil
	case <-c.ctx.Done():
		return 0, nil, io.EOF
	}
}

func (c *pipeConn) NextReader() (kind int, r io.Reader, err error) {
	kind, text, err := c.ReadMessage()
	return kind, bytes.NewReader(text), err
}

func (c *pipeConn) WriteMessage(_ int, text []byte) error {
	if c.ctx.Err() != nil {
		return io.ErrClosedPipe
	}
	c.send(text)
	return nil
}

// WriteControl ends the connection after a close message, and records its code. It discards any other message, and
// fails only if the connection has already ended.
func (c *pipeConn) WriteControl(kind int, data []byte, _ time.Time) error {
	if kind == closeMessage {
		c.closeCode = int(binary.BigEndian.Uint16(data))
		c.cancel()
		return nil
	}
	return c.ctx.Err()
}

func (c *pipeConn) Close() error {
	c.cancel()
	return nil
}

func (*pipeConn) SetReadLimit(int64)                {}
func (*pipeConn) SetReadDeadline(time.Time) error   { return nil }
func (*pipeConn) SetWriteDeadline(time.Time) error  { return nil }
func (*pipeConn) PingHandler() func(string) error   { return nil }
func (*pipeConn) SetPingHandler(func(string) error) {}
func (*pipeConn) SetPongHandler(func(string) error) {}
