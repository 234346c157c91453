// Package sessionapi serves the front's routes for sessions and runs.
//
// It checks keys, applies the rules of classes and the server's rate limits, queues searches, and then calls a
// [backend.Backend]. It never decodes a request body, and the only WebSocket frame that it decodes is hello.
package sessionapi

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"net/http"
	"strings"

	"github.com/go-chi/chi/v5"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/fairshare"
	"raftplay/server/metrics"
	"raftplay/server/storage"
	"raftplay/web/auth"
	"raftplay/web/backend"
	"raftplay/web/guard"
	"raftplay/web/httpio"
	"raftplay/web/socket"
)

// Options configures an [API].
type Options struct {
	Backend backend.Backend
	Store   storage.Store
	Classes *class.Registry
	Members *auth.Members
	Sockets *socket.Server
	Guard   *guard.Guard
	Limits  api.Limits
	Metrics metrics.Recorder
	Log     *slog.Logger
	// CreationRate limits how fast each client creates sessions.
	CreationRate *fairshare.RateLimiter
}

// API holds the handlers for sessions and runs.
type API struct {
	Options
	sessions *sessionCache
	searches *fairshare.TurnQueue
}

// New returns an API.
func New(o Options) *API {
	return &API{o, newSessionCache(o), fairshare.NewTurnQueue(backend.SearchSlots(), maxSearches, searchTurn)}
}

// A handler answers a request whose body has been read and whose key has been checked. It returns an error only
// if it has written nothing.
type handler func(w http.ResponseWriter, r *http.Request, call backend.Call) error

// AddRoutes adds [backend.Routes] and the WebSocket route of sessions to the router for /api.
func (a *API) AddRoutes(r chi.Router) {
	for _, route := range backend.Routes {
		serve := a.serveWith(a.handlerFor(route))
		if route.Method == http.MethodPost {
			serve = a.Guard.AllowLargeBody(serve)
		}
		r.Method(route.Method, route.Pattern, serve)
	}
	r.Get("/sessions/{id}/live", a.connect)
}

// handlerFor returns the handler of route. If the route names a session, the handler first checks the client's access.
func (a *API) handlerFor(route backend.Route) handler {
	handle := a.forward
	switch {
	case route == backend.CreateSession:
		handle = a.createSession
	case route == backend.Search:
		handle = a.search
	case route.Method == http.MethodDelete:
		handle = a.deleteSession
	}

	if strings.Contains(route.Pattern, "{id}") {
		return a.requireAccess(handle)
	}
	return handle
}

// serveWith returns an HTTP handler that reads the request's body and then calls handle.
func (a *API) serveWith(handle handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r, err := bufferBody(r)
		if err != nil {
			httpio.WriteError(w, err)
			return
		}
		if err := handle(w, r, backend.Call{Owner: guard.Owner(r.Context())}); err != nil {
			httpio.WriteError(w, err)
		}
	})
}

// bufferBody returns a copy of r whose body is in memory, so that the backend never waits for a slow client.
// Only a POST request keeps its body.
func bufferBody(r *http.Request) (*http.Request, error) {
	buffered := r.WithContext(r.Context())
	buffered.Body = http.NoBody
	buffered.ContentLength = 0
	buffered.TransferEncoding = nil
	if r.Method != http.MethodPost {
		return buffered, nil
	}

	body, err := httpio.ReadBody(r)
	if err != nil {
		return nil, err
	}
	buffered.Body = io.NopCloser(bytes.NewReader(body))
	buffered.ContentLength = int64(len(body))
	return buffered, nil
}

// requireAccess returns a handler that checks the client's access to the session named in the URL, and then calls
// next. The request that next gets is charged to the owner of that access, and is canceled if the client loses it.
func (a *API) requireAccess(next handler) handler {
	return func(w http.ResponseWriter, r *http.Request, _ backend.Call) error {
		key := auth.RequestCredentials(r).Key
		if key == "" {
			return api.Errorf(api.Forbidden, "missing session key: send the header Authorization: Bearer KEY")
		}
		sess, err := a.sessions.get(chi.URLParam(r, "id"))
		if err != nil {
			return err
		}
		g, err := a.authorize(r.Context(), sess, key)
		if err != nil {
			return err
		}

		ctx, cancel := context.WithCancelCause(guard.WithOwner(r.Context(), g.call.Owner))
		defer cancel(nil)
		stopWatching := context.AfterFunc(g.valid, func() { cancel(context.Cause(g.valid)) })
		defer stopWatching()

		return next(w, r.WithContext(ctx), g.call)
	}
}

// forward passes a request to the backend, and charges the response to the client while it is being sent.
func (a *API) forward(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	serve := func(w http.ResponseWriter, r *http.Request) { a.Backend.Serve(w, r, call) }
	a.Guard.ReserveResponseBody(http.HandlerFunc(serve)).ServeHTTP(w, r)
	return nil
}

// createSession forwards a request to create a session, within the client's rate limit. For a student, it tells the
// backend what the class has assigned and whether the class is locked.
func (a *API) createSession(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	if err := a.CreationRate.Wait(r.Context(), call.Owner, 1); err != nil {
		return api.Errorf(api.RateLimited, "%s creating too many sessions: try again in a moment", call.Owner.Subject())
	}
	if !call.Owner.IsStudent() {
		return a.forward(w, r, call)
	}

	err := a.Classes.WithClass(guard.IPOwner(r.Context()), call.Owner.ClassCode(), func(c *class.Class) error {
		call.Assigned = c.AssignedScenarios()
		call.LockReason = lockReason(c)
		return nil
	})
	if err != nil {
		return err
	}
	return a.forward(w, r, call)
}

func (a *API) deleteSession(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	if permission, _ := call.Session.Authorize(call.Key); permission == api.MayAct {
		defer a.sessions.forget(call.Session.ID)
	}
	return a.forward(w, r, call)
}
