package sessionapi

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"
	"net/http"
	"time"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/search"
	"raftplay/web/backend"
)

// Limits of the search queue.
const (
	maxSearches      = 1400                   // number of queued and running searches; a class's share exceeds 500
	searchTurn       = 10 * time.Second       // how long a search can run before a queued search preempts it
	positionInterval = 500 * time.Millisecond // time between checks of a queued search's position
)

// search queues a search, reports its position, and passes it to the backend when its turn comes.
func (a *API) search(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	ticket, err := a.searches.Enqueue(call.Owner, call.Session.ID)
	if errors.Is(err, fairshare.ErrOverShare) {
		return api.Errorf(api.RateLimited,
			"%s share of the search queue; cancel a search or wait for one to finish", call.Owner.UsingFull())
	}
	if err != nil {
		return api.Errorf(api.LimitReached, "the search queue is full; try again in a minute")
	}
	defer ticket.Leave()

	stream := &searchStream{to: w, ctx: r.Context(), writeTimeout: a.Limits.WriteTimeout}
	hasTurn := a.waitForTurn(r.Context(), ticket, stream)
	if hasTurn {
		call.Preempted = ticket.Preempted
		a.Backend.Serve(backendWriter{stream: stream, header: http.Header{}}, r, call)
	}
	if r.Context().Err() == nil {
		return nil
	}

	// The request was canceled because the client disconnected or lost its access. The backend does not know the cause,
	// so it is reported here. Once the status has been sent, the error must be a line of the stream.
	err = context.Cause(r.Context())
	if !stream.started {
		return err
	}
	stream.writeLine(backend.SearchLine{Error: &api.ErrorDetail{Code: api.CodeOf(err), Message: err.Error()}})
	return nil
}

// waitForTurn blocks until the search may start, or returns false if ctx ends first. It reports the search's
// position when that changes, and often enough that proxies do not close the idle connection.
func (a *API) waitForTurn(ctx context.Context, ticket *fairshare.Ticket, stream *searchStream) bool {
	var reported int
	var reportedAt time.Time
	for {
		position := ticket.Position()
		isReportDue := position != reported || time.Since(reportedAt) >= a.Limits.PingInterval
		if position > 0 && isReportDue {
			progress := &search.Progress{Position: position, NewStatesByDepth: []int{}}
			stream.writeLine(backend.SearchLine{Progress: progress})
			reported = position
			reportedAt = time.Now()
		}

		select {
		case <-time.After(positionInterval):
		case <-ticket.Admitted:
			return true
		case <-ctx.Done():
			return false
		}
	}
}

// searchStream is the response to a search, to which first the front and then the backend writes. It may outlast
// the HTTP server's usual timeouts.
type searchStream struct {
	to           http.ResponseWriter
	ctx          context.Context // ends when the client disconnects or loses its access
	writeTimeout time.Duration   // timeout for each write
	started      bool            // whether the header has been written
	isMidLine    bool            // whether the last write ended within a line
}

// start writes the header, unless that has already happened. The body of an error response is also a
// valid line, so it can follow the front's lines without its header.
func (s *searchStream) start(status int, header http.Header) {
	if s.started {
		return
	}
	s.started = true

	maps.Copy(s.to.Header(), header)
	if status == http.StatusOK {
		// The server's background read, which detects disconnects, must not time out.
		_ = http.NewResponseController(s.to).SetReadDeadline(time.Time{})
		// Stop nginx from buffering the lines.
		s.to.Header().Set("X-Accel-Buffering", "no")
	}
	s.to.WriteHeader(status)
}

// write sends and flushes text.
func (s *searchStream) write(text []byte) (int, error) {
	controller := http.NewResponseController(s.to)
	// Ignore the error, because the write would fail too.
	_ = controller.SetWriteDeadline(time.Now().Add(s.writeTimeout))
	s.isMidLine = !bytes.HasSuffix(text, []byte("\n"))
	n, err := s.to.Write(text)
	return n, cmp.Or(err, controller.Flush())
}

// writeLine sends one of the front's own lines. It ignores errors because a disconnected client also cancels
// the request's context.
func (s *searchStream) writeLine(line backend.SearchLine) {
	s.start(http.StatusOK, http.Header{"Content-Type": {backend.SearchContentType}})
	_, _ = s.write(append(api.Encode(line), '\n'))
}

// backendWriter is the [http.ResponseWriter] through which the backend writes to a stream. It accepts no new line
// after the stream's context has ended, because only the front knows the reason to report then.
type backendWriter struct {
	stream *searchStream
	header http.Header
}

func (w backendWriter) Header() http.Header { return w.header }

func (w backendWriter) WriteHeader(status int) {
	if w.stream.ctx.Err() == nil {
		w.stream.start(status, w.header)
	}
}

func (w backendWriter) Write(text []byte) (int, error) {
	if err := w.stream.ctx.Err(); err != nil && !w.stream.isMidLine {
		return 0, err
	}
	w.stream.start(http.StatusOK, w.header)
	return w.stream.write(text)
}

// Flush implements [http.Flusher]. It has nothing to do, because every write is flushed.
func (backendWriter) Flush() {}
