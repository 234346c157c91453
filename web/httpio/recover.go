package httpio

import (
	"log/slog"
	"net/http"
	"runtime/debug"

	"github.com/go-chi/chi/v5"
)

// RecoverPanics returns middleware that logs a panic in a handler and responds with status 500.
func RecoverPanics(log *slog.Logger) func(http.Handler) http.Handler {
	return func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			defer recoverPanic(log, w, r)
			next.ServeHTTP(w, r)
		})
	}
}

// recoverPanic logs a panic in the handler of r, and responds with status 500. It must be deferred.
func recoverPanic(log *slog.Logger, w http.ResponseWriter, r *http.Request) {
	cause := recover()
	if cause == nil {
		return
	}
	if cause == http.ErrAbortHandler {
		panic(cause) // The HTTP server handles this value by aborting the response.
	}

	log.Error("panic in HTTP handler",
		"method", r.Method, "route", LoggedRoute(r), "cause", cause, "stack", string(debug.Stack()))
	if r.Header.Get("Connection") != "Upgrade" { // An upgraded connection can no longer carry an HTTP response.
		WriteError(w, ErrPanic)
	}
}

// LoggedRoute returns the pattern of the route that r matched, or "" if r was rejected before routing.
// Logs omit the URL, because its path or query can hold a class code or the ID of a short link.
func LoggedRoute(r *http.Request) string { return chi.RouteContext(r.Context()).RoutePattern() }
