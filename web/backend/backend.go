// Package backend defines the boundary between a server's front and the API of runs.
//
// The front identifies a client, checks its keys and applies the rules of its class. It then passes
// the request to a [Backend] without decoding it. Package runapi implements Backend in the same process,
// and package dispatch implements it with worker processes.
package backend

import (
	"context"
	"errors"
	"net/http"
	"time"

	"raftplay/server/access"
	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// Backend parses and simulates the input of clients. Its methods are safe for concurrent use.
type Backend interface {
	// Serve answers a request for one of [Routes]. The path of r starts with /api.
	Serve(w http.ResponseWriter, r *http.Request, call Call)
	// Join connects a client to call.Session, and returns the connection and its welcome frame. ctx
	// must end when the client disconnects. [CloseReasonFor] describes the error.
	Join(ctx context.Context, call Call, hello Hello) (Connection, []byte, error)
	// Grade replays a submitted run, and grades it against the server's own copy of the challenge.
	Grade(ctx context.Context, owner fairshare.Owner, attempt Attempt) (Grade, error)
	// CheckLesson plays a lesson that a teacher wants to assign, including its solutions. The error gives
	// the position of the first problem.
	CheckLesson(ctx context.Context, owner fairshare.Owner, source string) (api.LessonSummary, error)
	// UseLessons lets sessions, links and submissions name the lessons that are stored with classes. It must
	// be called before the first request.
	UseLessons(load LessonLoader)
	// Summary returns the latest known state of a session for the teacher's dashboard. It does not block.
	// ok is false if key is not a key of the session or no state is known.
	Summary(id, key string) (summary api.SessionSummary, ok bool)
	// Close ends all connections with [api.CloseRestart] and stops all work. It does not close the store.
	Close()
}

// LessonLoader returns the text of a lesson that is stored with the class of member. It returns an error if the
// client is not a member or may not open the lesson.
type LessonLoader func(member fairshare.Owner, name string) (source string, err error)

// Route is an HTTP route of a [Backend].
type Route struct {
	Method  string
	Pattern string // Pattern is relative to /api. Its parameter {id} is the ID of a session.
}

// These routes need more from the front than a check of the session's key.
var (
	CreateSession = Route{http.MethodPost, "/sessions"}
	Search        = Route{http.MethodPost, "/sessions/{id}/search"}
)

// Routes lists the routes that [Backend.Serve] answers.
var Routes = []Route{
	CreateSession,
	Search,
	{http.MethodGet, "/sessions/{id}"},
	{http.MethodDelete, "/sessions/{id}"},
	{http.MethodGet, "/sessions/{id}/export"},
	{http.MethodGet, "/sessions/{id}/violations"},
	{http.MethodPost, "/sessions/{id}/link"},
	{http.MethodPost, "/play"},
	{http.MethodPost, "/edit"},
	{http.MethodPost, "/timing"},
	{http.MethodPost, "/puzzle"},
	{http.MethodPost, "/puzzle/run"},
	{http.MethodPost, "/puzzle/random"},
	{http.MethodPost, "/puzzle/export"},
	{http.MethodPost, "/puzzle/question"},
	{http.MethodPost, "/experiments/runs"},
	{http.MethodPost, "/experiments/link"},
}

// Call holds what the front has established about a request.
type Call struct {
	Owner fairshare.Owner // Owner is charged for the request.

	// The next fields are set only if the request is for a session.
	Session     access.Session
	Key         string // Key is the session's edit key or its view key.
	IsPresented bool   // IsPresented is true if a class presents the session, whose answers must then be hidden.

	// The next fields are set only if a student creates a session.
	Assigned   []string // Assigned names the scenarios that the student can start even in a locked class.
	LockReason string   // LockReason, if not empty, says why the student cannot start anything else.

	// Preempted is closed when a search must end and report what it has found so far. It is nil unless
	// the front has queued the search.
	Preempted <-chan struct{} `json:"-"`
}

// Hello holds what a client says when it connects to a session.
type Hello struct {
	Have         map[int]int // Have maps each branch ID to the number of events that the client already has.
	History      string      // History is the last history ID that the client received, or "".
	WantsHistory bool        // WantsHistory is true if the client asks for history frames.
}

// Feed produces the frames that the server sends on one connection. Only the goroutine that writes to the
// connection may call Refresh, Next, Published and CloseReason.
type Feed interface {
	MayAct() bool                  // MayAct reports whether the client may make changes.
	Wake() <-chan struct{}         // Wake signals that new frames may be available.
	Notify()                       // Notify makes Wake signal. It does not block.
	Refresh()                      // Refresh captures the current state, from which Next builds frames.
	Next() []byte                  // Next returns the next unsent frame as of the last Refresh, or nil.
	Published() time.Time          // Published returns the time at which the captured state became available.
	CloseReason() *api.CloseReason // CloseReason returns the reason to close the connection, or nil.
	Leave()                        // Leave releases the connection's resources.
}

// Connection is a client's connection to a session.
type Connection interface {
	Feed
	// Execute executes a request frame. The frames that the request caused are available after the next
	// Refresh. If lockReason is not empty, a request to change the session is rejected with that message.
	// Only one call may be in progress.
	Execute(frame []byte, lockReason string) Response
}

// Response is the response to a request frame.
type Response struct {
	// Frame is the encoded response. It is nil if the connection ended before the outcome was known.
	Frame     []byte
	Rejection *api.Error // Rejection is nil unless Frame is a rejected frame.
}

// Attempt is a run that a student submits for a challenge. Exactly one of Link and Run is set.
type Attempt struct {
	Challenge string
	Link      *string // Link is the payload of a link.
	Run       *string // Run is the ID of a short link.
}

// Grade is the result of an [Attempt].
type Grade struct {
	Link        string // Link is the payload of the attempt's link.
	Solved      bool
	Stars       int
	Actions     int
	Explanation string
}

// CloseError is an error that determines how a connection is closed.
type CloseError api.CloseReason

func (e CloseError) Error() string { return e.Message }

// CloseReasonFor returns the reason to close a connection after err, which ended it or prevented it from joining.
func CloseReasonFor(err error) api.CloseReason {
	if explicit, ok := errors.AsType[CloseError](err); ok {
		return api.CloseReason(explicit)
	}
	return api.CloseReason{Code: closeCodeFor(err), Message: err.Error()}
}

// closeCodeFor returns the WebSocket close code for err. It treats any error that it does not know as temporary.
func closeCodeFor(err error) int {
	switch {
	case errors.Is(err, api.ErrRolledBack):
		return api.CloseRolledBack
	case errors.Is(err, api.ErrUnloaded):
		return api.CloseRestart
	case api.CodeOf(err) == api.Forbidden:
		return api.CloseNotAllowed
	case api.CodeOf(err) == api.NotFound:
		return api.CloseNotFound
	}
	return api.CloseTryAgainLater
}
