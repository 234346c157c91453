package sessionapi

import (
	"context"
	"log/slog"
	"strings"
	"testing"

	"raftplay/server/access"
	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/storage/kv"
	"raftplay/web/auth"
	"raftplay/web/backend"
)

// newAccessAPI returns an API that has no classes and no backend, so it can only check access.
func newAccessAPI(t *testing.T) *API {
	classes := class.NewRegistry(class.Options{Limits: api.DefaultLimits(), Log: slog.New(slog.DiscardHandler), Store: kv.NewMemory(64 << 20)})
	t.Cleanup(classes.Close)
	return New(Options{Classes: classes, Members: auth.NewMembers(classes)})
}

// A session outlives its class, and its keys are then all that protects it.
func TestOnlyTheKeysOfASessionAuthorize(t *testing.T) {
	a := newAccessAPI(t)
	for _, code := range []string{"", "DELETED"} {
		sess := access.Session{Key: "EDIT", ViewKey: "VIEW", Class: code}
		for key, isValid := range map[string]bool{"EDIT": true, "VIEW": true, "OTHER": false, "": false} {
			g, err := a.authorize(t.Context(), sess, key)
			if (err == nil) != isValid {
				t.Errorf("the key %q in class %q: got the error %v", key, code, err)
			}
			if err == nil && g.call.Key != key {
				t.Errorf("the key %q in class %q: the backend gets the key %q", key, code, g.call.Key)
			}
		}
	}
}

// A class that cannot be loaded right now may have removed the client.
func TestUnavailableClassAdmitsNobody(t *testing.T) {
	a := newAccessAPI(t)
	a.Classes.Close()
	sess := access.Session{Key: "EDIT", ViewKey: "VIEW", Class: "KQMRWF"}
	for _, key := range []string{sess.Key, sess.ViewKey} {
		if _, err := a.authorize(t.Context(), sess, key); api.CodeOf(err) != api.LimitReached {
			t.Errorf("the key %q: got the error %v, want the code %s", key, err, api.LimitReached)
		}
	}
}

// Another class could not close the connection when it removes the member, so its keys play no part.
func TestConnectionIgnoresTheKeyOfAnotherClass(t *testing.T) {
	sess := access.Session{Key: "EDIT", ViewKey: "VIEW"}
	_, err := newAccessAPI(t).admit(t.Context(), nil, sess, auth.Credentials{Class: "OTHER", MemberKey: "MEMBER", Key: "WRONG"})
	if err == nil || !strings.Contains(err.Error(), "not valid for the session") {
		t.Errorf("got the error %v, want one about the session's key", err)
	}
}

// countingConnection counts the requests that it executes.
type countingConnection struct {
	backend.Connection
	executed int
}

func (c *countingConnection) Execute([]byte, string) backend.Response {
	c.executed++
	return backend.Response{}
}

// Frames can still arrive between the loss of access and the end of the connection.
func TestRequestsAreIgnoredOnceAccessIsLost(t *testing.T) {
	valid, revoke := context.WithCancel(t.Context())
	conn := &countingConnection{}
	p := participant{Connection: conn, grant: grant{valid: valid}}
	p.Handle(nil)
	revoke()
	p.Handle(nil)
	if conn.executed != 1 {
		t.Errorf("%d requests were executed, want only the one before the loss", conn.executed)
	}
}
