package dispatch

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"raftplay/server/api"
	"raftplay/web/backend"
	"raftplay/web/httpio"
	"raftplay/web/isolation/pool"
	"raftplay/web/isolation/wire"
)

// relay is a [backend.Connection] to a session in a worker. It always reads what the worker sends, so a slow
// client never keeps a request in progress. Instead, the worker pauses until the client has caught up.
type relay struct {
	dispatcher *Dispatcher
	ctx        context.Context // ends when the client disconnects
	cancel     context.CancelFunc
	call       backend.Call
	home       *home
	stream     *pool.Stream
	mayAct     bool
	wake       chan struct{}
	responses  chan backend.Response // closed when the stream has ended

	mu       sync.Mutex
	received batch // what has arrived since the last Refresh

	sending batch // what had arrived at the last Refresh
}

// batch is a sequence of messages from a worker.
type batch struct {
	frames      [][]byte
	arrival     time.Time // time at which the first frame arrived
	isPaused    bool      // whether the worker waits until the frames have been sent
	closeReason *api.CloseReason
}

// Join implements [backend.Backend]. It connects the client to the worker that is the session's home.
func (d *Dispatcher) Join(
	ctx context.Context, call backend.Call, hello backend.Hello,
) (backend.Connection, []byte, error) {
	r := &relay{
		dispatcher: d,
		call:       call,
		home:       d.homes.enter(call),
		wake:       make(chan struct{}, 1),
		responses:  make(chan backend.Response, 1),
	}

	// The connection ends when the client disconnects or the session moves to another worker.
	r.ctx, r.cancel = context.WithCancel(ctx)
	stopWatchingHome := context.AfterFunc(r.home.moved, r.cancel)
	release := func() {
		r.cancel()
		stopWatchingHome()
		d.homes.leave(r.home)
	}

	welcome, err := r.connect(hello)
	if err != nil {
		release()
		return nil, nil, err
	}
	d.summaries.allowReading(call.Session)

	go func() {
		defer release()
		r.run()
	}()
	return r, welcome, nil
}

// connect opens r.stream to the session's home, and returns the welcome frame. After an error, no stream is open.
func (r *relay) connect(hello backend.Hello) (welcome []byte, err error) {
	sender := tenantOf(r.call.Owner)
	target := tenantOf(r.home.call.Owner)
	opening := wire.Opening{Operation: wire.OpJoin, Call: r.call}
	r.stream, err = r.dispatcher.open(r.ctx, sender, target, opening, hello)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(r.ctx, r.stream.CloseWrite) // This tells the worker that the connection has ended.

	welcome, err = r.readWelcome()
	if err != nil {
		finish(r.stream)
		return nil, err
	}
	r.stream.EndRequest() // Joining was the stream's first request.
	return welcome, nil
}

// run relays the worker's messages until the connection ends, and then passes the reason on to the client.
func (r *relay) run() {
	defer close(r.responses)
	reason := r.receive()
	finish(r.stream)
	r.update(func(b *batch) { b.closeReason = &reason })
}

// readWelcome waits until the client has joined, and returns its welcome frame.
func (r *relay) readWelcome() (welcome []byte, err error) {
	joined, err := wire.ReadValue[wire.Joined](r.stream)
	if err == nil && joined.Refusal == nil {
		r.mayAct = joined.MayAct
		_, welcome, err = wire.Read(r.stream)
	}

	// A move cancels the join, so it takes precedence over any refusal or error.
	switch {
	case r.home.moved.Err() != nil:
		return nil, backend.CloseError(reasonMoved)
	case joined.Refusal != nil:
		return nil, backend.CloseError(*joined.Refusal)
	case err == nil:
		return welcome, nil
	}

	// The stream ended without an answer.
	if failure := r.stream.Failure(); failure.IsRepeated { // The page would otherwise reconnect and fail forever.
		message := "the session cannot be opened: " + failure.Err.Message
		return nil, backend.CloseError{Code: api.CloseEnded, Message: message}
	}
	return nil, backend.CloseError(r.interruption())
}

// interruption returns the reason to close the connection after the stream has ended without a Closed message.
func (r *relay) interruption() api.CloseReason {
	if r.home.moved.Err() != nil {
		return reasonMoved
	}
	return api.CloseReason{Code: api.CloseRestart, Message: r.stream.Failure().Err.Message}
}

// receive reads the worker's messages until the connection ends, and returns the reason.
func (r *relay) receive() api.CloseReason {
	var rejection *api.Error // A Rejected message holds the error of the Response that follows it.
	for {
		kind, payload, err := wire.Read(r.stream)
		if err != nil {
			return r.interruption()
		}

		switch kind {
		case wire.Frame:
			r.update(func(b *batch) { b.add(payload) })
		case wire.Pause:
			r.update(func(b *batch) { b.isPaused = true })
		case wire.Executed:
			r.stream.EndRequest()
		case wire.Rejected:
			_ = json.Unmarshal(payload, &rejection) // The worker is the same program.
		case wire.Response:
			r.responses <- backend.Response{Frame: payload, Rejection: rejection}
			rejection = nil
		case wire.Closed:
			var reason api.CloseReason
			_ = json.Unmarshal(payload, &reason) // The worker is the same program.
			return reason
		case wire.Value, wire.Resume, wire.Execute: // A worker does not send these.
		}
	}
}

func (b *batch) add(frame []byte) {
	if len(b.frames) == 0 {
		b.arrival = time.Now()
	}
	b.frames = append(b.frames, frame)
}

// update changes the received batch, and wakes the goroutine that sends it.
func (r *relay) update(change func(*batch)) {
	r.mu.Lock()
	change(&r.received)
	r.mu.Unlock()
	r.Notify()
}

// Execute implements [backend.Connection]. It passes the request to a worker, and waits for the response.
func (r *relay) Execute(frame []byte, lockReason string) backend.Response {
	request := wire.Request{Frame: frame, LockReason: lockReason}
	if !r.mayAct {
		return r.askCopy(request)
	}

	if err := r.stream.BeginRequest(r.ctx); err != nil {
		return httpio.Reject(frame, err)
	}
	_ = wire.WriteJSON(r.stream, wire.Execute, request) // After a failure, the stream ends.

	response, isOpen := <-r.responses
	if !isOpen {
		// The stream has ended, so no Executed message will end the request.
		r.stream.EndRequest()
	}
	return response
}

// askCopy answers a viewer's request from a copy of the session in the viewer's own worker, so that the viewer cannot
// stall the session.
func (r *relay) askCopy(request wire.Request) backend.Response {
	opening := wire.Opening{Operation: wire.OpAsk, Call: r.call}
	response, err := exchange[backend.Response](r.ctx, r.dispatcher, tenantOf(r.call.Owner), opening, request)
	if err != nil {
		return httpio.Reject(request.Frame, err)
	}

	// The answer must not overtake the frames to which it refers. The response to a barrier follows those frames.
	_ = wire.WriteJSON(r.stream, wire.Execute, wire.Request{IsBarrier: true}) // After a failure, the stream ends.
	<-r.responses
	return response
}

// Refresh implements [backend.Feed]. It makes the received messages available to Next, after any that are still unsent.
func (r *relay) Refresh() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.received.frames = append(r.sending.frames, r.received.frames...)
	r.received.isPaused = r.received.isPaused || r.sending.isPaused
	r.sending = r.received
	r.received = batch{closeReason: r.sending.closeReason}
}

// Next implements [backend.Feed]. Once the batch has no frames left, it lets a paused worker resume.
func (r *relay) Next() []byte {
	b := &r.sending
	if len(b.frames) > 0 {
		frame := b.frames[0]
		b.frames[0] = nil // Let the frame be freed as soon as it has been sent.
		b.frames = b.frames[1:]
		return frame
	}

	if b.isPaused {
		b.isPaused = false
		_ = wire.Write(r.stream, wire.Resume, nil) // After a failure, the stream ends.
	}
	return nil
}

// Notify implements [backend.Feed].
func (r *relay) Notify() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}

func (r *relay) MayAct() bool                  { return r.mayAct }
func (r *relay) Wake() <-chan struct{}         { return r.wake }
func (r *relay) Published() time.Time          { return r.sending.arrival }
func (r *relay) CloseReason() *api.CloseReason { return r.sending.closeReason }
func (r *relay) Leave()                        { r.cancel() }
