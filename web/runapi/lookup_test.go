package runapi

import (
	"testing"

	"raftplay/server/api"
	"raftplay/server/session"
)

// The front checks keys too, but the backend must not rely on that.
func TestSessionLookupRejectsAnInvalidKey(t *testing.T) {
	a := newTestAPI(t, nil)
	call := start(t, a)
	call.Key = "wrong"
	err := a.withSession(t.Context(), call, func(*session.Session) error { return nil })
	if api.CodeOf(err) != api.Forbidden {
		t.Errorf("got the error %v", err)
	}
}
