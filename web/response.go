package web

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"
	"strings"

	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/session"
)

// problem is the body of an answer that tells of an error.
type problem struct {
	Error problemError `json:"error"`
}

type problemError struct {
	Code    api.Code `json:"code"`
	Message string   `json:"message"`
	At      *place   `json:"at,omitempty"`
}

// place is where a scenario's first mistake is.
type place struct {
	File   string `json:"file"`
	Line   int    `json:"line"`
	Column int    `json:"column"`
}

var statuses = map[api.Code]int{
	api.Impossible: http.StatusUnprocessableEntity,
	api.Stale:      http.StatusConflict,
	api.Rights:     http.StatusForbidden,
	api.Rate:       http.StatusTooManyRequests,
	api.Limit:      http.StatusServiceUnavailable,
	api.Frame:      http.StatusBadRequest,
	api.NotFound:   http.StatusNotFound,
	api.Broken:     http.StatusInternalServerError,
}

// writeJSON answers with JSON.
func writeJSON(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // the reader may have gone
}

// writeProblem answers with an error of the given status.
func writeProblem(w http.ResponseWriter, status int, code api.Code, why string) {
	writeJSON(w, status, problem{problemError{Code: code, Message: why}})
}

// writeError answers with an error, and the place of a scenario's first mistake.
func writeError(w http.ResponseWriter, err error) {
	var mistakes scenarios.Mistakes
	if !errors.As(err, &mistakes) || len(mistakes) == 0 {
		code := api.CodeOf(err)
		writeProblem(w, statuses[code], code, err.Error())
		return
	}
	first := mistakes[0]
	words := []string{first.Text}
	for _, m := range mistakes[1:] {
		words = append(words, m.Error())
	}
	writeJSON(w, http.StatusUnprocessableEntity, problem{problemError{api.Impossible, strings.Join(words, "\n"),
		&place{first.File, first.Line, first.Column}}})
}

// badRequest returns the error of a request that cannot be read.
func badRequest(format string, args ...any) error {
	return api.Errorf(api.Frame, format, args...)
}

// readJSON reads a JSON body of bounded size into to, when it is its visitor's turn. Unknown keys are errors.
func (s *Server) readJSON(w http.ResponseWriter, r *http.Request, to any) error {
	if kind, _, err := mime.ParseMediaType(r.Header.Get("Content-Type")); err != nil || kind != "application/json" {
		return badRequest("the body must be JSON: send Content-Type: application/json")
	}
	limit := s.Hub.Limits.BodyBytes
	text, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	var large *http.MaxBytesError
	switch {
	case errors.As(err, &large):
		return badRequest("the body is too large: %d bytes are allowed", limit)
	case err != nil:
		return badRequest("the body cannot be read: %v", err)
	}
	return s.work(r.Context(), func(_ context.Context, work *session.Work) error {
		work.Long(len(text) / quickBytes)
		d := json.NewDecoder(bytes.NewReader(text))
		d.DisallowUnknownFields()
		if err := d.Decode(to); err != nil {
			return badRequest("the body cannot be read: %s", wrongJSON(err))
		}
		if _, more := d.Token(); more != io.EOF {
			return badRequest("the body cannot be read: there is something behind its end")
		}
		return nil
	})
}

// quickBytes of JSON are read as quickly as an event is gone through.
const quickBytes = 64
