package guard

import (
	"context"
	"io"
	"net/http"
	"strconv"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// maxBufferedBytes limits the total size of the request and response bodies in memory.
const maxBufferedBytes = 256 << 20

// SmallBodyBytes is the size of the largest response that is sent even if its owner's quota is exhausted. It still
// counts toward the quota.
const SmallBodyBytes = 64 << 10

// DefaultBodyBytes is the size limit of a request body on a route without [Guard.AllowLargeBody]. A body
// of this size is accepted even if its owner's quota is exhausted, and still counts toward the quota.
const DefaultBodyBytes = 8 << 10

// bodyContextKey is the context key for a request's *limitedBody.
type bodyContextKey struct{}

// LimitBody is middleware for all routes. It limits the request body to [DefaultBodyBytes], and reserves
// memory for the body from the first read until the handler returns. A read fails with an
// [http.MaxBytesError] if the body is too large, and with an [api.Error] if the owner's quota is exhausted.
func (g *Guard) LimitBody(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body := &limitedBody{
			ReadCloser: r.Body,
			response:   w,
			quota:      g.Bodies,
			owner:      Owner(r.Context()),
			length:     r.ContentLength,
			limit:      min(DefaultBodyBytes, g.maxBodyBytes),
		}
		defer func() { g.Bodies.Add(body.owner, -body.reservedBytes) }()

		r = r.WithContext(context.WithValue(r.Context(), bodyContextKey{}, body))
		r.Body = body
		next.ServeHTTP(w, r)
	})
}

// AllowLargeBody is middleware that raises the limit of [Guard.LimitBody] to [api.Limits.BodyBytes] for one route.
func (g *Guard) AllowLargeBody(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Context().Value(bodyContextKey{}).(*limitedBody).limit = g.maxBodyBytes
		next.ServeHTTP(w, r)
	})
}

// limitedBody is a request body that checks its size and reserves memory before the first read.
type limitedBody struct {
	io.ReadCloser
	response http.ResponseWriter
	quota    *fairshare.Quota
	owner    fairshare.Owner
	length   int64 // declared length, or -1 if it is unknown
	limit    int64

	isAdmitted    bool
	reservedBytes int64
}

func (b *limitedBody) Read(to []byte) (int, error) {
	if !b.isAdmitted {
		if err := b.admit(); err != nil {
			return 0, err
		}
	}
	return b.ReadCloser.Read(to)
}

// admit reserves memory for the whole body, and makes reads stop at the limit.
func (b *limitedBody) admit() error {
	size := b.length
	if size > b.limit {
		return &http.MaxBytesError{Limit: b.limit}
	}
	if size < 0 { // The length is unknown.
		size = b.limit
	}

	if size <= DefaultBodyBytes {
		b.quota.Add(b.owner, size) // A small body is accepted even if the quota is exhausted.
	} else if err := b.quota.Acquire(b.owner, size); err != nil {
		closeAfterResponse(b.response)
		return transferQuotaError(b.owner)
	}

	b.isAdmitted = true
	b.reservedBytes = size
	b.ReadCloser = http.MaxBytesReader(b.response, b.ReadCloser, b.limit)
	return nil
}

func transferQuotaError(owner fairshare.Owner) error {
	return api.Errorf(api.LimitReached,
		"%s share of memory for large transfers: let them finish or try again in a minute", owner.UsingFull())
}

// ReserveResponseBody is middleware that charges the Content-Length of the response to the request's
// [Owner] until the handler returns. A client that stops reading therefore exhausts only its own quota.
// If the quota is exhausted, the client gets status 503 instead, and the handler's writes fail.
func (g *Guard) ReserveResponseBody(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		reserving := &reservingWriter{ResponseWriter: w, guard: g, owner: Owner(r.Context())}
		defer func() { g.Bodies.Add(reserving.owner, -reserving.reservedBytes) }()
		next.ServeHTTP(reserving, r)
	})
}

// reservingWriter is a ResponseWriter that reserves memory for the body when the header is written.
type reservingWriter struct {
	http.ResponseWriter
	guard         *Guard
	owner         fairshare.Owner
	reservedBytes int64
	wroteHeader   bool
	isRejected    bool
}

// WriteHeader reserves memory for the declared Content-Length. If the quota is exhausted, it sends status 503 instead
// of status.
func (w *reservingWriter) WriteHeader(status int) {
	if w.wroteHeader {
		return
	}
	w.wroteHeader = true

	// A stream has no length, and is not held in memory.
	size, _ := strconv.ParseInt(w.Header().Get("Content-Length"), 10, 64)
	if !w.guard.reserveResponse(w.ResponseWriter, w.owner, size) {
		w.isRejected = true
		return
	}
	w.reservedBytes = size
	w.ResponseWriter.WriteHeader(status)
}

func (w *reservingWriter) Write(text []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	if w.isRejected {
		return 0, fairshare.ErrOverShare
	}
	return w.ResponseWriter.Write(text)
}

func (w *reservingWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// reserveResponse charges size bytes to owner. If the owner's quota is exhausted, it responds with status
// 503 and returns false.
func (g *Guard) reserveResponse(w http.ResponseWriter, owner fairshare.Owner, size int64) bool {
	if size <= SmallBodyBytes {
		g.Bodies.Add(owner, size) // A small response is sent even if the quota is exhausted.
		return true
	}
	if err := g.Bodies.Acquire(owner, size); err == nil {
		return true
	}

	// These headers describe the rejected response.
	for _, name := range []string{"Content-Length", "Content-Encoding", "Content-Disposition", "ETag"} {
		w.Header().Del(name)
	}
	closeAfterResponse(w)
	writeError(w, http.StatusServiceUnavailable, transferQuotaError(owner))
	return false
}
