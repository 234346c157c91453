package webtest

import (
	"context"
	"errors"
	"net/http"

	"raftplay/server/storage"
	"raftplay/web/backend"
)

// Interceptor is a backend that lets a test replace Serve or Join.
type Interceptor struct {
	backend.Backend
	OnServe func(inner backend.Backend, w http.ResponseWriter, r *http.Request, call backend.Call)
	OnJoin  func(ctx context.Context, inner backend.Backend, call backend.Call) (backend.Connection, []byte, error)
}

// Serve implements [backend.Backend].
func (b Interceptor) Serve(w http.ResponseWriter, r *http.Request, call backend.Call) {
	if b.OnServe == nil {
		b.Backend.Serve(w, r, call)
		return
	}
	b.OnServe(b.Backend, w, r, call)
}

// Join implements [backend.Backend].
func (b Interceptor) Join(
	ctx context.Context, call backend.Call, hello backend.Hello,
) (backend.Connection, []byte, error) {
	if b.OnJoin == nil {
		return b.Backend.Join(ctx, call, hello)
	}
	return b.OnJoin(ctx, b.Backend, call)
}

// Intercept restarts the server with b in front of its backend.
func (s *Server) Intercept(b Interceptor) {
	s.Restart(func(c *Config) {
		c.WrapBackend = func(inner backend.Backend) backend.Backend {
			b.Backend = inner
			return b
		}
	})
}

// InterceptServe restarts the server with serve in place of the Serve method of its backend.
func (s *Server) InterceptServe(serve func(backend.Backend, http.ResponseWriter, *http.Request, backend.Call)) {
	s.Intercept(Interceptor{OnServe: serve})
}

// CorruptedStore simulates a store that has lost the last two changes of every session and cannot
// read any short link.
type CorruptedStore struct{ storage.Store }

// Read implements [storage.Store].
func (d CorruptedStore) Read(id string, from *storage.Position) ([]byte, [][]byte, error) {
	head, changes, err := d.Store.Read(id, from)
	return head, changes, errors.Join(err, &storage.CorruptionError{LostEntries: 2})
}

// Get implements [storage.Store].
func (CorruptedStore) Get(string) ([]byte, error) { return nil, &storage.CorruptionError{} }
