package worker

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"net/http"

	"github.com/xtaci/smux"

	"raftplay/server/api"
	"raftplay/web/backend"
	"raftplay/web/isolation/wire"
)

// streamIDKey is the context key for the ID of the stream that carries a request.
type streamIDKey struct{}

// requestContext returns the parent of all contexts for the requests on stream.
func requestContext(stream *smux.Stream) context.Context {
	return context.WithValue(context.Background(), streamIDKey{}, stream.ID())
}

// serveStream executes the operation for which the front opened stream. It ignores errors of the stream,
// because they mean that the front is gone or has canceled the operation.
func (w *worker) serveStream(stream *smux.Stream) {
	defer stream.Close()
	opening, err := wire.ReadValue[wire.Opening](stream)
	if err != nil {
		return
	}
	if err := w.updateLocalFiles(opening.LocalRevision); err != nil {
		return
	}

	call := opening.Call
	switch opening.Operation {
	case wire.OpServe:
		w.serveHTTP(stream, call)
	case wire.OpJoin:
		w.serveConnection(stream, call)
	case wire.OpAsk:
		answer(stream, func(ctx context.Context, request wire.Request) backend.Response {
			return w.runs.Ask(ctx, call, request.Frame)
		})
	case wire.OpGrade:
		answer(stream, func(ctx context.Context, attempt backend.Attempt) wire.Graded {
			grade, err := w.runs.Grade(ctx, call.Owner, attempt)
			return wire.Graded{Grade: grade, Err: wire.ErrorOf(err)}
		})
	case wire.OpCheckLesson:
		answer(stream, func(ctx context.Context, source string) wire.CheckedLesson {
			summary, err := w.runs.CheckLesson(ctx, call.Owner, source)
			return wire.CheckedLesson{Summary: summary, Err: wire.ErrorOf(err)}
		})
	case wire.OpSync:
		// Looking up a session makes it catch up with the store.
		_, err := w.hub.Session(untilClosed(stream), call.Owner, call.Session.ID)
		shouldRetry := api.CodeOf(err) == api.LimitReached // Only a temporary failure is worth a retry.
		_ = wire.WriteJSON(stream, wire.Value, !shouldRetry)
	}
}

// answer reads one value from stream, and writes the result of do.
func answer[Request, Answer any](stream *smux.Stream, do func(context.Context, Request) Answer) {
	if request, err := wire.ReadValue[Request](stream); err == nil {
		_ = wire.WriteJSON(stream, wire.Value, do(untilClosed(stream), request))
	}
}

// untilClosed returns a context that ends when the front closes its side of stream. It reads the rest of stream.
func untilClosed(stream *smux.Stream) context.Context {
	ctx, cancel := context.WithCancel(requestContext(stream))
	go func() {
		defer cancel()
		_, _ = io.Copy(io.Discard, stream)
	}()
	return ctx
}

// serveHTTP executes [wire.OpServe].
// It ignores errors of the stream, because they mean that the front is gone or has canceled the operation.
func (w *worker) serveHTTP(stream *smux.Stream, call backend.Call) {
	request, err := wire.ReadValue[wire.HTTPRequest](stream)
	if err != nil {
		return
	}
	_, body, err := wire.Read(stream)
	if err != nil {
		return
	}

	ctx := untilClosed(stream)
	if request.IsSearch {
		// The end of the stream preempts a search instead of canceling it, so that it reports what it has found.
		call.Preempted = ctx.Done()
		ctx = context.WithoutCancel(ctx)
	}
	r, err := http.NewRequestWithContext(ctx, request.Method, request.URL, bytes.NewReader(body))
	if err != nil {
		return // unreachable, because the front has parsed the same request
	}
	r.Header = request.Header

	response := &responseWriter{stream: stream, head: wire.HTTPResponse{Header: http.Header{}}}
	w.runs.Serve(response, r, call)
	response.WriteHeader(http.StatusOK) // The front waits for a head even if the handler has written nothing.
}

// responseWriter is an [http.ResponseWriter] that sends the response to the front without buffering.
type responseWriter struct {
	stream io.Writer
	head   wire.HTTPResponse
	err    error // error from sending the head
}

func (w *responseWriter) Header() http.Header { return w.head.Header }

func (w *responseWriter) WriteHeader(status int) {
	if w.head.Status == 0 {
		w.head.Status = status
		w.err = wire.WriteJSON(w.stream, wire.Value, w.head)
	}
}

func (w *responseWriter) Write(data []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	n, err := w.stream.Write(data)
	return n, cmp.Or(w.err, err)
}
