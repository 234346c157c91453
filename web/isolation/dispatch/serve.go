package dispatch

import (
	"context"
	"io"
	"maps"
	"net/http"

	"raftplay/web/backend"
	"raftplay/web/httpio"
	"raftplay/web/isolation/pool"
	"raftplay/web/isolation/wire"
)

// forwardedHeaders lists the only request headers that a worker sees.
var forwardedHeaders = []string{"Content-Type", "Accept-Encoding"}

// Serve implements [backend.Backend].
func (d *Dispatcher) Serve(w http.ResponseWriter, r *http.Request, call backend.Call) {
	if err := d.forward(w, r, call); err != nil {
		httpio.WriteError(w, err)
	}
}

// forward passes r to a worker, and copies the response to w. It returns an error only if it has not responded.
func (d *Dispatcher) forward(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	if r.ContentLength > wire.MaxMessageBytes {
		return httpio.BadRequest("the request body has %d bytes, but a hosted server accepts at most %d",
			r.ContentLength, wire.MaxMessageBytes)
	}

	request := newWorkerRequest(r, call)
	sender := tenantOf(call.Owner)
	target := d.homes.tenantForRequest(r, call)
	if request.IsSearch {
		select {
		case slot := <-d.searchSlots:
			defer func() { d.searchSlots <- slot }()
			target = d.searchTenant(slot)
			sender = target // A search can take a minute, and must not keep the client's other requests waiting.
		case <-r.Context().Done():
			return context.Cause(r.Context())
		}
	}

	stream, err := d.open(r.Context(), sender, target, wire.Opening{Operation: wire.OpServe, Call: call}, request)
	if err != nil {
		return err
	}
	defer finish(stream)

	// The caller has buffered the body, so this read cannot block on a slow client. It comes after d.open, which can
	// wait, so that a waiting request does not hold a second copy of its body.
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return err
	}
	_ = wire.Write(stream, wire.Value, body) // The next read reveals a failure.

	stopWatching := closeWriteWhenDone(r.Context(), stream, call.Preempted)
	defer stopWatching()
	return copyResponse(w, stream, request.IsSearch)
}

// newWorkerRequest returns the part of r that a worker sees, without the body.
func newWorkerRequest(r *http.Request, call backend.Call) wire.HTTPRequest {
	header := http.Header{}
	for _, name := range forwardedHeaders {
		header[name] = r.Header[name]
	}
	isSearch := call.Preempted != nil // Only a search can be preempted.
	return wire.HTTPRequest{Method: r.Method, URL: r.URL.RequestURI(), Header: header, IsSearch: isSearch}
}

// copyResponse copies a worker's response from stream to w. If isSearch is true, the worker keeps working while it
// sends the body. copyResponse returns an error only if it has written nothing.
func copyResponse(w http.ResponseWriter, stream *pool.Stream, isSearch bool) error {
	head, err := wire.ReadValue[wire.HTTPResponse](stream)
	if err != nil {
		return stream.Failure().Err
	}
	maps.Copy(w.Header(), head.Header)
	w.WriteHeader(head.Status)

	if isSearch {
		copySearch(w, stream)
		return nil
	}
	stream.EndRequest()       // The worker has finished, and only the client decides how long the rest takes.
	_, _ = io.Copy(w, stream) // After a failure, the client sees that the body is shorter than its Content-Length.
	return nil
}

// closeWriteWhenDone cancels the operation on stream when ctx ends or preempted is closed, until stop is called.
func closeWriteWhenDone(ctx context.Context, stream *pool.Stream, preempted <-chan struct{}) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		select {
		case <-ctx.Done():
		case <-preempted:
		}
		stream.CloseWrite()
	}()
	return cancel
}
