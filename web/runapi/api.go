// Package runapi implements the API of runs, which is everything that parses or simulates a client's input.
//
// [API] is a [backend.Backend] that works in the calling process. That is a worker process on a hosted server,
// the server itself if it is local-only, and the WebAssembly module on a static site. The package knows nothing
// about classes, rate limits or WebSockets, and takes a client's identity only from a [backend.Call].
package runapi

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"runtime/debug"
	"strings"

	"raftplay/raft/engine"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/session"
	"raftplay/web/backend"
	"raftplay/web/httpio"
	"raftplay/web/library"
)

// Links stores short links. Package shortlink implements and documents it.
type Links interface {
	Save(owner fairshare.Owner, payload string) (id string, err error)
	Load(id string) (payload string, err error)
}

// Options configures an [API].
type Options struct {
	Hub     *session.Hub
	Library *library.Library
	Links   Links
	// Implementation, if not nil, is used by a new cluster whose settings name no implementation,
	// profile or rules. It must be registered with package engine.
	Implementation engine.Implementation
	// Handout returns the result of [handout.Template]. It is called for each HTML export.
	Handout func() ([]byte, error)
	Log     *slog.Logger
}

// API is the [backend.Backend] for the sessions of one hub.
type API struct {
	hub            *session.Hub
	library        *library.Library
	links          Links
	loadLesson     backend.LessonLoader // nil on a static site
	implementation engine.Implementation
	handout        func() ([]byte, error)
	log            *slog.Logger
	presentations  presentations
}

// New returns an API, which takes ownership of the hub.
func New(o Options) *API {
	return &API{
		hub:            o.Hub,
		library:        o.Library,
		links:          o.Links,
		implementation: o.Implementation,
		handout:        o.Handout,
		log:            o.Log,
	}
}

// Summary implements [backend.Backend].
func (a *API) Summary(id, key string) (api.SessionSummary, bool) { return a.hub.Summary(id, key) }

// Close implements [backend.Backend]. It closes the hub.
func (a *API) Close() { a.hub.Close() }

// A handler answers a request, or returns an error without having written anything. It does all of its
// work before it writes the header, and sets Content-Length. Only the response to a search is a stream.
type handler func(a *API, w http.ResponseWriter, r *http.Request, call backend.Call) error

// handlers has an entry for each of [backend.Routes], keyed by its method and pattern.
var handlers = map[string]handler{
	"POST /sessions":                (*API).createSession,
	"GET /sessions/{id}":            (*API).getSession,
	"DELETE /sessions/{id}":         (*API).deleteSession,
	"GET /sessions/{id}/export":     (*API).exportSession,
	"GET /sessions/{id}/violations": (*API).explainViolations,
	"POST /sessions/{id}/link":      (*API).createLink,
	"POST /sessions/{id}/search":    (*API).runSearch,
	"POST /play":                    (*API).playRun,
	"POST /edit":                    (*API).editScenario,
	"POST /timing":                  (*API).checkTiming,
	"POST /puzzle":                  (*API).solvePuzzle,
	"POST /puzzle/run":              (*API).demonstratePuzzle,
	"POST /puzzle/random":           (*API).generatePuzzle,
	"POST /puzzle/export":           (*API).exportPuzzles,
	"POST /puzzle/question":         (*API).buildPuzzleQuestion,
	"POST /experiments/runs":        (*API).runExperiment,
	"POST /experiments/link":        (*API).linkToExperiment,
}

// Serve implements [backend.Backend]. It reads the request headers Content-Type and Accept-Encoding.
func (a *API) Serve(w http.ResponseWriter, r *http.Request, call backend.Call) {
	route := routeOf(r, call)
	handle, known := handlers[route]
	if !known {
		httpio.ServeUnknownRoute(w, r)
		return
	}

	err := func() (err error) {
		defer a.recoverPanic(route, &err)
		return handle(a, w, r, call)
	}()
	if err != nil {
		httpio.WriteError(w, err)
	}
}

// routeOf returns the key of r in handlers.
func routeOf(r *http.Request, call backend.Call) string {
	method := r.Method
	if method == http.MethodHead {
		method = http.MethodGet
	}

	pattern := strings.TrimPrefix(r.URL.Path, "/api")
	if rest, isForSession := strings.CutPrefix(pattern, "/sessions/"+call.Session.ID); isForSession {
		pattern = "/sessions/{id}" + rest
	}
	return method + " " + pattern
}

// recoverPanic logs a panic in the named operation and turns it into an error in *err. It must be deferred.
func (a *API) recoverPanic(operation string, err *error) {
	cause := recover()
	if cause == nil {
		return
	}
	a.log.Error("panic in request", "operation", operation, "cause", cause, "stack", string(debug.Stack()))
	*err = httpio.ErrPanic
}

// readJSON decodes the body of r into to.
func (a *API) readJSON(w http.ResponseWriter, r *http.Request, to any) error {
	// The WebAssembly module has no front that limits the body.
	r.Body = http.MaxBytesReader(w, r.Body, a.hub.Limits.BodyBytes)
	return httpio.ReadJSON(r, to)
}

// inJob returns the result of do, which it runs as a job that stops when ctx ends.
func inJob[T any](
	ctx context.Context, a *API, owner fairshare.Owner, do func(*session.Job) (T, error),
) (result T, err error) {
	err = a.hub.RunJob(ctx, owner, func(job *session.Job) (err error) {
		result, err = do(job)
		return err
	})
	return result, err
}

// serveJSON responds with the result of do, which it runs as a job.
func (a *API) serveJSON(
	w http.ResponseWriter, r *http.Request, call backend.Call, do func(*session.Job) (any, error),
) error {
	result, err := inJob(r.Context(), a, call.Owner, do)
	if err != nil {
		return err
	}
	httpio.WriteJSON(w, http.StatusOK, result)
	return nil
}

// bufferBytes returns text as a response to r.
func bufferBytes(r *http.Request, job *session.Job, text []byte) (*httpio.Buffer, error) {
	return httpio.NewBuffer(r, job.Yield, func(to io.Writer) error {
		_, err := to.Write(text)
		return err
	})
}
