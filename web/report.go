package web

import (
	"net/http"

	"raftplay/server/api"
	"raftplay/web/httpio"
)

// Checker provides the report of "raftplay check" and repeats that check. The command line chooses
// the program to check, so no request can name one. Its methods must be safe for concurrent use.
type Checker interface {
	// Status returns the latest report and the progress of a running check, for encoding as JSON.
	Status() any
	// Rerun starts the check in the background, unless it is already running.
	Rerun()
}

// reportHandler serves the routes of a [Checker].
type reportHandler struct {
	checker Checker // may be nil
}

// getReport responds with the checker's status, or with status 204 if the server has no checker.
func (h reportHandler) getReport(w http.ResponseWriter, _ *http.Request) {
	if h.checker == nil {
		w.WriteHeader(http.StatusNoContent)
		return
	}
	httpio.WriteJSON(w, http.StatusOK, h.checker.Status())
}

// rerunCheck starts the check again. Because that runs a program, it accepts a browser's request
// only from this server's own pages, even if the browser omits the Origin header.
func (h reportHandler) rerunCheck(w http.ResponseWriter, r *http.Request) {
	switch {
	case http.NewCrossOriginProtection().Check(r) != nil:
		httpio.WriteError(w, api.Errorf(api.Forbidden, "cross-origin requests are not allowed"))
	case h.checker == nil:
		httpio.WriteError(w, api.Errorf(api.NotFound,
			`this server has no check to run: start it with "raftplay check --open"`))
	default:
		h.checker.Rerun()
		httpio.WriteJSON(w, http.StatusAccepted, h.checker.Status())
	}
}
