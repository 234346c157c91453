package api

import (
	"errors"
	"fmt"
)

// Code is a machine-readable error category.
type Code string

// Error codes used in frames and HTTP responses.
const (
	Refused      Code = "refused"       // The request is not possible in the current state.
	Stale        Code = "stale"         // The request refers to a position or question that is no longer current.
	Forbidden    Code = "forbidden"     // The client's access key does not allow the request.
	RateLimited  Code = "rate-limited"  // The client has exceeded its rate limit or its share of a quota.
	LimitReached Code = "limit-reached" // A server limit has been reached, or the server is temporarily unavailable.
	Malformed    Code = "malformed"     // The request is malformed.
	NotFound     Code = "not-found"     // The requested resource does not exist.
	Internal     Code = "internal"      // The server had an internal error.
)

// Error is an error to report to a client. Its message should say how to fix the problem.
type Error struct {
	Code    Code
	Message string
}

func (e *Error) Error() string { return e.Message }

// Errorf returns an [Error] with the given code and a formatted message.
func Errorf(code Code, format string, args ...any) *Error {
	return &Error{code, fmt.Sprintf(format, args...)}
}

// ErrUnloaded reports that a session is no longer in memory. The next request loads it again if it is still stored.
var ErrUnloaded error = Errorf(LimitReached, "the session was unloaded from memory; try again in a moment")

// ErrRolledBack tells a client that changes that it may have seen no longer exist.
var ErrRolledBack error = Errorf(Internal,
	"the database lost the session's latest changes, so the session has returned to an earlier state")

// CodeOf returns the code of the first [Error] in err's chain, or [Refused] if there is none.
func CodeOf(err error) Code {
	var e *Error
	if errors.As(err, &e) {
		return e.Code
	}
	return Refused
}

// ErrorResponse is the JSON body of every HTTP error response.
type ErrorResponse struct {
	Error ErrorDetail `json:"error"`
}

// ErrorDetail describes why a request failed.
type ErrorDetail struct {
	Code    Code            `json:"code"`
	Message string          `json:"message"`
	At      *SourcePosition `json:"at,omitempty"`
}

// SourcePosition is the position of the first error in a scenario file.
type SourcePosition struct {
	File   string `json:"file"`
	Line   int    `json:"line"`
	Column int    `json:"column"`
}
