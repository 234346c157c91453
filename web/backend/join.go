package backend

import (
	"net/url"

	"raftplay/server/api"
)

// NewHello returns the Hello of a client that connects with the given URL query, and whose hello frame
// has the given event counts.
func NewHello(query url.Values, have map[int]int) Hello {
	return Hello{Have: have, History: query.Get("history"), WantsHistory: query.Has("history")}
}

// LoadFailure returns the error that closes a connection whose session failed to load with err. It
// tells the client to reconnect only if the failure is temporary.
func LoadFailure(err error) CloseError {
	switch api.CodeOf(err) {
	case api.LimitReached, api.RateLimited:
		return CloseError{Code: api.CloseTryAgainLater, Message: err.Error()}
	case api.NotFound:
		return CloseError{Code: api.CloseNotFound, Message: err.Error()}
	}
	// The session exists, so its page must not forget it.
	return CloseError{Code: api.CloseEnded, Message: err.Error()}
}
