// Package httpio holds what all of the server's handlers share. It decodes request bodies and frames
// within limits, and writes JSON responses, errors, large responses and cached assets.
package httpio

import (
	"bytes"
	"encoding/json"
	"errors"
	"net/http"
	"strconv"
	"strings"

	"raftplay/scenarios/lang"
	"raftplay/server/api"
)

var statusByCode = map[api.Code]int{
	api.Refused:      http.StatusUnprocessableEntity,
	api.Stale:        http.StatusConflict,
	api.Forbidden:    http.StatusForbidden,
	api.RateLimited:  http.StatusTooManyRequests,
	api.LimitReached: http.StatusServiceUnavailable,
	api.Malformed:    http.StatusBadRequest,
	api.NotFound:     http.StatusNotFound,
	api.Internal:     http.StatusInternalServerError,
}

// WriteJSON responds with the given status and with body encoded as JSON, followed by a newline.
func WriteJSON(w http.ResponseWriter, status int, body any) {
	var text bytes.Buffer
	if err := json.NewEncoder(&text).Encode(body); err != nil {
		panic(err) // unreachable, because the API's types can all be encoded
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Content-Length", strconv.Itoa(text.Len()))
	w.WriteHeader(status)
	_, _ = w.Write(text.Bytes()) // a write error only means that the client disconnected
}

// WriteErrorStatus sends an error response with an explicit HTTP status.
func WriteErrorStatus(w http.ResponseWriter, status int, code api.Code, message string) {
	WriteJSON(w, status, api.ErrorResponse{Error: api.ErrorDetail{Code: code, Message: message}})
}

// WriteError sends an error response with the HTTP status that matches the error's code. For
// scenario errors, it includes the position of the first one.
func WriteError(w http.ResponseWriter, err error) {
	var parseErrors lang.ErrorList
	if !errors.As(err, &parseErrors) || len(parseErrors) == 0 {
		code := api.CodeOf(err)
		WriteErrorStatus(w, statusByCode[code], code, err.Error())
		return
	}

	// The first position has its own field, so only the later errors include their positions in the message.
	first := parseErrors[0]
	messages := []string{first.Text}
	for _, m := range parseErrors[1:] {
		messages = append(messages, m.Error())
	}
	detail := api.ErrorDetail{
		Code:    api.Refused,
		Message: strings.Join(messages, "\n"),
		At:      &api.SourcePosition{File: first.File, Line: first.Line, Column: first.Column},
	}
	WriteJSON(w, http.StatusUnprocessableEntity, api.ErrorResponse{Error: detail})
}

// ErrPanic is the error to report after a handler has panicked.
var ErrPanic = api.Errorf(api.Internal, "internal error: please report this as a bug")

// ServeUnknownRoute responds to a request for a path below /api that does not exist.
func ServeUnknownRoute(w http.ResponseWriter, _ *http.Request) {
	WriteError(w, api.Errorf(api.NotFound, "unknown API route: see /api/openapi.yaml for the list of routes"))
}
