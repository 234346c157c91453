package auth

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/fairshare"
	"raftplay/server/storage/kv"
	"raftplay/web/guard"
)

const visitor fairshare.Owner = "192.0.2.1"

// newMembers returns the Members of a registry with one class, and that class's code and teacher key.
func newMembers(t *testing.T) (m *Members, code, key string) {
	t.Helper()
	classes := class.NewRegistry(class.Options{Limits: api.DefaultLimits(), Log: slog.New(slog.DiscardHandler), Store: kv.NewMemory(64 << 20)})
	t.Cleanup(classes.Close)
	code, key, err := classes.Create(class.Header{Title: "Week 5"})
	if err != nil {
		t.Fatal(err)
	}
	return NewMembers(classes), code, key
}

func TestParseCredentials(t *testing.T) {
	for token, want := range map[string]Credentials{
		"":                {},
		"KEY":             {Key: "KEY"},
		"CODE.MEMBER":     {Class: "CODE", MemberKey: "MEMBER"},
		"CODE.MEMBER.KEY": {Class: "CODE", MemberKey: "MEMBER", Key: "KEY"},
	} {
		if got := ParseCredentials(token); got != want {
			t.Errorf("%q: got %+v, want %+v", token, got, want)
		}
	}
}

// A client at the limit cannot tell a wrong code from a wrong key, but a member with a valid key is unaffected.
func TestGuessesAreRateLimited(t *testing.T) { synctest.Test(t, testGuessesAreRateLimited) }

func testGuessesAreRateLimited(t *testing.T) {
	m, code, key := newMembers(t)
	m.lookupRate = fairshare.NewRateLimiter(1, 1, 0)
	ctx := guard.WithOwner(t.Context(), visitor)
	lookUp := func() error { return m.WithClassByCode(ctx, code, func(*class.Class) error { return nil }) }
	if err := lookUp(); err != nil {
		t.Fatal(err)
	}
	if err := lookUp(); api.CodeOf(err) != api.RateLimited {
		t.Errorf("a lookup without a key: got the error %v", err)
	}
	for _, guess := range []Credentials{{Class: code, MemberKey: "wrong"}, {Class: "WRONG", MemberKey: key}} {
		if _, err := m.WithMember(ctx, guess); api.CodeOf(err) != api.RateLimited {
			t.Errorf("%+v: got the error %v", guess, err)
		}
	}
	if _, err := m.WithMember(ctx, Credentials{Class: code, MemberKey: key}); err != nil {
		t.Errorf("a valid key: %v", err)
	}
}

func TestIdentifyAdmitsOnlyValidMemberKeys(t *testing.T) {
	m, code, key := newMembers(t)
	for _, c := range []struct {
		path, token           string
		isAdmitted, isTeacher bool
	}{
		{"/api/sessions", code + "." + key, true, true},
		{"/api/sessions", code + ".wrong", false, false},
		{"/api/sessions", "KEY", true, false},
		{"/api/classes/" + code, code + ".wrong", true, false},
		{guard.OperatorPath + "classes", "a secret. It has a period", true, false},
	} {
		var admitted context.Context
		r := httptest.NewRequestWithContext(guard.WithOwner(t.Context(), visitor), http.MethodGet, c.path, nil)
		r.Header.Set("Authorization", "Bearer "+c.token)
		m.Identify(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { admitted = r.Context() })).ServeHTTP(httptest.NewRecorder(), r)
		isAdmitted := admitted != nil
		isTeacher := isAdmitted && guard.Owner(admitted).IsTeacher()
		if isAdmitted != c.isAdmitted || isTeacher != c.isTeacher {
			t.Errorf("%+v: got isAdmitted %t and isTeacher %t", c, isAdmitted, isTeacher)
		}
	}
}
