// Package standalone serves the API to a single user without a network, as cmd/wasm does on a static
// site. It runs the same handlers as a server, but it has no front end, classes or per-client limits.
package standalone

import (
	"context"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"sync"

	"github.com/go-chi/chi/v5"

	"raftplay/server/access"
	"raftplay/server/fairshare"
	"raftplay/server/link/shortlink"
	"raftplay/server/session"
	"raftplay/server/storage"
	"raftplay/web/backend"
	"raftplay/web/guard"
	"raftplay/web/handout"
	"raftplay/web/httpio"
	"raftplay/web/library"
	"raftplay/web/qrcode"
	"raftplay/web/runapi"
	"raftplay/web/socket"
)

// Options configures a [Server].
type Options struct {
	Hub     *session.Hub
	Store   storage.Store // Store holds the short links.
	Library *library.Library
	Log     *slog.Logger
	// LoadHandout returns the result of [handout.Template]. It is called for each HTML export until it succeeds.
	LoadHandout func() ([]byte, error)
}

// Server is the API for the local user.
type Server struct {
	router  chi.Router
	runs    *runapi.API
	sockets *socket.Server
}

// New returns a Server. It returns an error if the store cannot be read.
func New(o Options) (*Server, error) {
	links, err := shortlink.New(o.Store, o.Log)
	if err != nil {
		return nil, err
	}
	runs := runapi.New(runapi.Options{
		Hub:     o.Hub,
		Library: o.Library,
		Links:   links,
		Handout: cacheHandout(o.LoadHandout),
		Log:     o.Log,
	})

	// No HTTP request passes through the guard, so it needs no retry limiter. There are no metrics either.
	limits := o.Hub.Limits
	s := &Server{
		router:  chi.NewRouter(),
		runs:    runs,
		sockets: socket.NewServer(limits, guard.New(limits, nil), nil, o.Log),
	}

	s.router.Use(httpio.RecoverPanics(o.Log))
	s.router.Route("/api", func(r chi.Router) { s.addAPIRoutes(r, o.Library) })
	s.router.Get("/schema/scenario.json", library.ServeSchema)
	return s, nil
}

// addAPIRoutes adds the routes below /api.
func (s *Server) addAPIRoutes(r chi.Router, lib *library.Library) {
	r.NotFound(httpio.ServeUnknownRoute)
	lib.AddRoutes(r)
	for _, route := range backend.Routes {
		r.MethodFunc(route.Method, route.Pattern, s.serveRuns)
	}
	r.Method(http.MethodGet, "/qr.svg", qrcode.New(guard.AllHosts(), ""))

	// Status 204 means that there is no report of "raftplay check".
	r.Get("/report", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
}

// cacheHandout returns a function that calls load until it returns a valid template, and then returns that template.
func cacheHandout(load func() ([]byte, error)) func() ([]byte, error) {
	var mu sync.Mutex
	var template []byte
	return func() ([]byte, error) {
		mu.Lock()
		defer mu.Unlock()
		if _, err := handout.FromTemplate(template); err == nil {
			return template, nil
		}

		var err error
		template, err = load()
		return template, err
	}
}

// ServeHTTP implements [http.Handler]. It treats every request as the local user's, so it must never
// be exposed to a network.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.router.ServeHTTP(w, r.WithContext(guard.WithOwner(r.Context(), fairshare.Local)))
}

func (s *Server) serveRuns(w http.ResponseWriter, r *http.Request) {
	s.runs.Serve(w, r, localCall(chi.URLParam(r, "id"), httpio.BearerToken(r)))
}

// localCall returns the local user's call for a session. It leaves the check of key to package runapi.
func localCall(id, key string) backend.Call {
	return backend.Call{Owner: fairshare.Local, Session: access.Session{ID: id}, Key: key}
}

// Connect takes the place of a WebSocket connection to target, which has the path
// /api/sessions/{id}/live. It reads the client's frames from incoming and passes its own to send,
// until ctx is done or the session ends the connection. It returns the WebSocket close code.
func (s *Server) Connect(
	ctx context.Context, target *url.URL, incoming <-chan []byte, send func(frame []byte),
) (closeCode int) {
	id := strings.TrimSuffix(strings.TrimPrefix(target.Path, "/api/sessions/"), "/live")
	join := func(ctx context.Context, key string, have map[int]int) (socket.Participant, []byte, error) {
		conn, welcome, err := s.runs.Join(ctx, localCall(id, key), backend.NewHello(target.Query(), have))
		return participant{conn}, welcome, err
	}
	return s.sockets.ServePipe(ctx, id, incoming, send, func(c *socket.Conn) { c.Serve(join) })
}

// participant is a connection to a session that no class can lock.
type participant struct{ backend.Connection }

func (p participant) Handle(frame []byte) backend.Response { return p.Execute(frame, "") }
