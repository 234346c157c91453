package webtest

import (
	"encoding/json"
	"time"
)

// These types hold the parts of the API's responses that the tests read.

// SessionKeys is the response to the creation of a session.
type SessionKeys struct {
	Session, Key, ViewKey  string
	Branch, ComparedBranch int
	Cursor                 *int
	View                   string
}

// ClassKeys is the response to the creation of a class.
type ClassKeys struct{ Class, Key string }

// LinkResponse is the response to a request for a link.
type LinkResponse struct{ Link, Run, LocalFile string }

// CatalogEntry describes one scenario in the catalog.
type CatalogEntry struct {
	Name, Title, Summary, Description, Profile string
	Tags, Sections, EventNames                 []string
	Nodes, Questions, Difficulty, ErrorCount   int
	LessonNumber, ChallengeNumber              int
	FollowsLesson, Private, Local              bool
	Thumbnail                                  *json.RawMessage
}

// These are the limits that the subpackages enforce, as a client observes them.
const (
	ClassLookupsPerSecond   = 5
	ClassLookupBurst        = 1500
	SecretGuessesPerSecond  = 1
	SecretGuessBurst        = 10
	FramesPerSecond         = 500
	InvalidFrameBurst       = 50
	SocketRequestsPerSecond = 1000
	SocketRequestBurst      = 2000
	LingerTimeout           = time.Second
	MaxQRBytes              = 1000
)
