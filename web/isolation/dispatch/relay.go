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

// Join implements [backend.Backend].
func (d *Dispatcher) Join(ctx context.Context, call backend.Call, hello backend.Hello) (backend.Connection, []byte, error) {
	r := &relay{dispatcher: d, call: call, home: d.homes.enter(call), wake: make(chan struct{}, 1), responses: make(chan backend.Response, 1)}
	r.ctx, r.cancel = context.WithCancel(ctx)
	stopWatchingHome := context.AfterFunc(r.home.moved, r.cancel)
	release := func() {
		r.cancel()
		stopWatchingHome()
		d.homes.leave(r.home)
	}
	var err error
	r.stream, err = d.open(r.ctx, tenantOf(call.Owner), tenantOf(r.home.call.Owner), wire.Opening{Operation: wire.OpJoin, Call: call}, hello)
	if err != nil {
		release()
		return nil, nil, err
	}
	context.AfterFunc(r.ctx, r.stream.CloseWrite)
	welcome, err := r.readWelcome()
	if err != nil {
		finish(r.stream)
		release()
		return nil, nil, err
	}
	r.stream.EndRequest()
	d.summaries.allowReading(call.Session)
	go func() {
		defer release()
		defer close(r.responses)
		reason := r.receive()
		finish(r.stream)
		r.update(func(b *batch) { b.closeReason = &reason })
	}()
	return r, welcome, nil
}

// readWelcome waits until the client has joined, and returns its welcome frame.
func (r *relay) readWelcome() (welcome []byte, err error) {
	joined, err := wire.ReadValue[wire.Joined](r.stream)
	if err == nil && joined.Refusal == nil {
		r.mayAct = joined.MayAct
		_, welcome, err = wire.Read(r.stream)
	}
	switch {
	case r.home.moved.Err() != nil:
		return nil, backend.CloseError(reasonMoved)
	case joined.Refusal != nil:
		return nil, backend.CloseError(*joined.Refusal)
	case err == nil:
		return welcome, nil
	}
	if failure := r.stream.Failure(); failure.IsRepeated { // The page would otherwise reconnect and fail forever.
		return nil, backend.CloseError{Code: api.CloseEnded, Message: "the session cannot be opened: " + failure.Err.Message}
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
	var rejection *api.Error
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

// Execute implements [backend.Connection].
func (r *relay) Execute(frame []byte, lockReason string) backend.Response {
	request := wire.Request{Frame: frame, LockReason: lockReason}
	if !r.mayAct {
		opening := wire.Opening{Operation: wire.OpAsk, Call: r.call}
		response, err := exchange[backend.Response](r.ctx, r.dispatcher, tenantOf(r.call.Owner), opening, request)
		if err != nil {
			return httpio.Reject(frame, err)
		}
		// The answer came from a copy, so it must not overtake the frames to which it refers.
		_ = wire.WriteJSON(r.stream, wire.Execute, wire.Request{IsBarrier: true}) // After a failure, the stream ends.
		<-r.responses
		return response
	}
	if err := r.stream.BeginRequest(r.ctx); err != nil {
		return httpio.Reject(frame, err)
	}
	_ = wire.WriteJSON(r.stream, wire.Execute, request) // After a failure, the stream ends.
	response, isOpen := <-r.responses
	if !isOpen {
		r.stream.EndRequest()
	}
	return response
}

// Refresh implements [backend.Feed].
func (r *relay) Refresh() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.received.frames = append(r.sending.frames, r.received.frames...)
	r.received.isPaused = r.received.isPaused || r.sending.isPaused
	r.sending, r.received = r.received, batch{closeReason: r.received.closeReason}
}

// Next implements [backend.Feed].
func (r *relay) Next() []byte {
	b := &r.sending
	if len(b.frames) > 0 {
		frame := b.frames[0]
		b.frames[0], b.frames = nil, b.frames[1:]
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
