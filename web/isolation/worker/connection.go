package worker

import (
	"context"
	"encoding/json"
	"io"
	"sync"

	"github.com/xtaci/smux"

	"raftplay/server/api"
	"raftplay/web/backend"
	"raftplay/web/isolation/wire"
)

// pauseBytes is the size of the frames after which a connection waits for its client. It bounds the
// memory that a client who does not read can occupy in the front.
const pauseBytes = 32 << 10

// connection is the worker's side of a client's connection to a session.
type connection struct {
	stream    io.ReadWriter
	ctx       context.Context // ends when the front closes its side of the stream
	requests  chan wire.Request
	resumed   chan struct{}
	responses chan backend.Response

	writeMu sync.Mutex // keeps messages in one piece

	// Only the goroutine that sends frames may use the remaining fields.
	buffer      []byte // messages that have not been written yet
	unconfirmed int    // bytes of frames since the last pause
}

// serveConnection executes [wire.OpJoin]. It returns when no work for the connection is left.
// It ignores errors of the stream, because they mean that the front is gone or has canceled the operation.
func (w *worker) serveConnection(stream *smux.Stream, call backend.Call) {
	hello, err := wire.ReadValue[backend.Hello](stream)
	if err != nil {
		return
	}

	ctx, cancel := context.WithCancel(requestContext(stream))
	defer cancel()
	c := &connection{
		stream:    stream,
		ctx:       ctx,
		requests:  make(chan wire.Request, 1),
		resumed:   make(chan struct{}, 1),
		responses: make(chan backend.Response, 1),
	}
	// Start reading before the join, so that the front can cancel it by closing the stream.
	go func() {
		defer cancel()
		c.receive()
	}()

	joined, welcome, err := w.runs.Join(ctx, call, hello)
	if err != nil {
		refusal := backend.CloseReasonFor(err)
		_ = wire.WriteJSON(stream, wire.Value, wire.Joined{Refusal: &refusal})
		return
	}
	defer joined.Leave()

	_ = wire.WriteJSON(stream, wire.Value, wire.Joined{MayAct: joined.MayAct()})
	_ = wire.Write(stream, wire.Value, welcome)
	c.run(joined)
}

// receive reads the front's messages until the stream ends. It never waits for anything else, because the
// front has at most one request and one pause outstanding.
func (c *connection) receive() {
	for {
		kind, payload, err := wire.Read(c.stream)
		if err != nil {
			return
		}
		if kind == wire.Resume {
			c.resumed <- struct{}{}
			continue
		}

		var request wire.Request
		_ = json.Unmarshal(payload, &request) // The front is the same program.
		c.requests <- request
	}
}

// run sends the session's frames and executes the client's requests until either side ends the connection.
func (c *connection) run(joined backend.Connection) {
	stop := make(chan struct{})
	go c.executeRequests(joined, stop)
	reason := c.sendUntilClosed(joined)
	close(stop)

	for response := range c.responses { // A request can end its own session, and the client needs its response.
		c.addResponse(response)
	}
	if reason != nil {
		c.add(wire.Closed, api.Encode(reason))
	}
	c.flush()
}

// executeRequests executes requests until stop is closed, and then closes c.responses.
func (c *connection) executeRequests(joined backend.Connection, stop <-chan struct{}) {
	defer close(c.responses)
	for {
		select {
		case <-stop:
			return
		case request := <-c.requests:
			if request.IsBarrier {
				c.responses <- backend.Response{}
				continue
			}
			response := joined.Execute(request.Frame, request.LockReason)
			// Report the end of the work at once, because the response may have to wait for a slow client.
			c.write(wire.Append(nil, wire.Executed, nil))
			c.responses <- response
		}
	}
}

// sendUntilClosed sends frames and responses. It returns why the session ended, or nil if the client has left.
func (c *connection) sendUntilClosed(feed backend.Feed) *api.CloseReason {
	for {
		var response *backend.Response
		select {
		case <-c.ctx.Done():
			return nil
		case <-feed.Wake():
		case executed := <-c.responses:
			response = &executed
		}

		// A response must follow the frames that its request caused.
		feed.Refresh()
		for frame := feed.Next(); frame != nil && c.ctx.Err() == nil; frame = feed.Next() {
			c.addFrame(frame)
		}
		if response != nil {
			c.addResponse(*response)
		}
		c.flush()

		if reason := feed.CloseReason(); reason != nil {
			return reason
		}
	}
}

// addFrame adds a frame to the buffer. After every pauseBytes, it waits until the client has received all frames.
func (c *connection) addFrame(frame []byte) {
	c.add(wire.Frame, frame)
	c.unconfirmed += len(frame)
	if c.unconfirmed < pauseBytes {
		return
	}

	c.unconfirmed = 0
	c.add(wire.Pause, nil)
	c.flush()
	select {
	case <-c.resumed:
	case <-c.ctx.Done():
	}
}

func (c *connection) addResponse(response backend.Response) {
	if response.Rejection != nil {
		c.add(wire.Rejected, api.Encode(response.Rejection))
	}
	c.add(wire.Response, response.Frame)
}

func (c *connection) add(kind wire.Kind, payload []byte) {
	c.buffer = wire.Append(c.buffer, kind, payload)
}

func (c *connection) flush() {
	if len(c.buffer) > 0 {
		c.write(c.buffer)
		c.buffer = nil // An idle connection must not keep a large buffer.
	}
}

func (c *connection) write(messages []byte) {
	c.writeMu.Lock()
	defer c.writeMu.Unlock()
	_, _ = c.stream.Write(messages) // After a failure, c.ctx ends.
}
