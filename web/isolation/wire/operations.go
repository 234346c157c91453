package wire

import (
	"net/http"

	"raftplay/server/api"
	"raftplay/web/backend"
)

// Operation is the purpose of a stream that the front opens.
type Operation string

const (
	// OpServe is [backend.Backend.Serve]. The front sends an [HTTPRequest] and then the body as a Value. The
	// worker sends an [HTTPResponse], followed by the raw body.
	OpServe Operation = "serve"
	// OpJoin is [backend.Backend.Join]. The front sends a [backend.Hello], and the worker sends a [Joined]. If
	// the client has joined, the welcome frame follows as a Value, and then messages of the other kinds.
	OpJoin Operation = "join"
	// OpAsk answers one frame of a read-only client. The front sends a [Request], and the worker
	// sends a [backend.Response].
	OpAsk Operation = "ask"
	// OpGrade is [backend.Backend.Grade]. The front sends a [backend.Attempt], and the worker sends a [Graded].
	OpGrade Operation = "grade"
	// OpCheckLesson is [backend.Backend.CheckLesson]. The front sends the source as a string, and the worker
	// sends a [CheckedLesson].
	OpCheckLesson Operation = "check-lesson"
	// OpSync makes the worker apply the changes that another replica has stored for a session. The front
	// sends nothing more, and the worker sends a boolean that reports success.
	OpSync Operation = "sync"
)

// Opening is the first message of a stream that the front opens.
type Opening struct {
	Operation Operation
	Call      backend.Call
	// LocalRevision is the front's revision of the [LocalFiles], or 0 if it has none. A worker that is
	// behind fetches them first.
	LocalRevision int
}

// HTTPRequest is the part of a client's request that a worker sees.
type HTTPRequest struct {
	Method string
	URL    string // URL is the path and the query.
	Header http.Header
	// IsSearch is true if the end of the stream preempts the request instead of canceling it.
	IsSearch bool
}

// HTTPResponse is the head of a worker's response.
type HTTPResponse struct {
	Status int
	Header http.Header
}

// Joined is the result of [OpJoin].
type Joined struct {
	Refusal *api.CloseReason // Refusal is nil if the client has joined.
	MayAct  bool
}

// Request holds the arguments of [backend.Connection.Execute].
type Request struct {
	Frame      []byte
	LockReason string
	// IsBarrier replaces the request with one that does nothing. Its empty response follows all earlier frames.
	IsBarrier bool
}

// Graded is the result of [OpGrade].
type Graded struct {
	Grade backend.Grade
	Err   *api.Error
}

// CheckedLesson is the result of [OpCheckLesson].
type CheckedLesson struct {
	Summary api.LessonSummary
	Err     *api.Error
}

// ErrorOf returns err in a form that can be encoded, or nil if err is nil.
func ErrorOf(err error) *api.Error {
	if err == nil {
		return nil
	}
	return &api.Error{Code: api.CodeOf(err), Message: err.Error()}
}
