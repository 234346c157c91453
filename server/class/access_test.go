package class

import (
	"context"
	"errors"
	"testing"

	"raftplay/server/access"
	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// newOpenClass returns a class on a registry of its own, whose teacher is connected.
func newOpenClass(t *testing.T) *Class {
	t.Helper()
	registries, _ := newRegistries(t, 1)
	return openClass(t, registries[0], routerIP)
}

// mustGrant returns the context of a client that has the edit key of a session that the member id created.
func mustGrant(t *testing.T, c *Class, id int, memberKey string) context.Context {
	t.Helper()
	_, ctx, err := c.SessionAccess(access.Session{Class: c.Code, Member: &id}, routerIP, memberKey, true)
	if err != nil {
		t.Fatal(err)
	}
	return ctx
}

// A removed student's key is erased, which leaves the row with an empty one.
func TestEmptyKeyIdentifiesNoMember(t *testing.T) {
	tc := newTestClass(t)
	tc.mustDo(teacherID, RemoveStudent{StudentID: tc.mustJoin("Lynx")})
	if id := tc.findKeyHolder(""); id != 0 {
		t.Errorf("the empty key stands for member %d", id)
	}
}

// Once a student has been removed, only members may use the sessions of the class.
func TestOutsidersAreGuests(t *testing.T) {
	c := newOpenClass(t)
	mustJoin(t, c, routerIP)
	mustJoin(t, c, routerIP)
	mustExecute(t, c, teacherID, RemoveStudent{StudentID: 2})
	for name, client := range map[string]fairshare.Owner{
		"a client without a class":      routerIP,
		"the teacher of another class":  routerIP.Class("OTHER").Member(teacherID),
		"a student of another class":    routerIP.Class("OTHER").Member(1),
		"the class without a member ID": c.Owner(),
	} {
		for _, mayAct := range []bool{false, true} { // The edit key stands for no member if the session's creator is unknown.
			if _, _, err := c.SessionAccess(access.Session{Class: c.Code}, client, "", mayAct); !errors.Is(err, errMembersOnly) {
				t.Errorf("%s, with the edit key %t: got the error %v, want %v", name, mayAct, err, errMembersOnly)
			}
		}
	}
}

func TestMergedStudentKeepsAccessUntilRemoved(t *testing.T) {
	c := newOpenClass(t)
	mustJoin(t, c, routerIP)
	mustJoin(t, c, routerIP)
	mustExecute(t, c, teacherID, MergeStudents{StudentID: 1, Into: 2})
	ctx := mustGrant(t, c, 1, "")
	mustExecute(t, c, teacherID, RemoveStudent{StudentID: 2})
	if err := context.Cause(ctx); !errors.Is(err, errRemoved) {
		t.Errorf("after the removal: got the error %v, want %v", err, errRemoved)
	}
}

func TestOnlyTheNewTeacherKeyKeepsAccess(t *testing.T) {
	c := newOpenClass(t)
	key, err := c.registry.ReplaceTeacherKey(routerIP, c.Code)
	if err != nil {
		t.Fatal(err)
	}
	// This is the grant of the old key, as a request finds it between the replacement and revokeAccess.
	old, revoke := context.WithCancelCause(t.Context())
	c.grants.mu.Lock()
	c.grants.byMember = map[int]accessGrant{teacherID: {ctx: old, revoke: revoke}}
	c.grants.mu.Unlock()

	current := mustGrant(t, c, teacherID, key)
	if old.Err() == nil {
		t.Error("the old key still has access")
	}
	mustJoin(t, c, routerIP)
	if err := context.Cause(current); err != nil {
		t.Errorf("the new key lost its access when a student joined: %v", err)
	}
}

// A reloaded class could not revoke the access that its predecessor granted. A class that has ended never needs to.
func TestAccessExpiresOnlyIfTheClassWillBeReloaded(t *testing.T) {
	for name, test := range map[string]struct {
		reason *api.CloseReason
		want   error
	}{
		"reload":   {&api.CloseReason{Code: api.CloseRestart}, api.ErrUnloaded},
		"shutdown": {&reasonRestarting, nil},
		"deletion": {&reasonDeleted, nil},
	} {
		c := newOpenClass(t)
		ctx := mustGrant(t, c, teacherID, "")
		c.closeReason.Store(test.reason)
		c.expireGrants()
		if err := context.Cause(ctx); !errors.Is(err, test.want) {
			t.Errorf("%s: got the error %v, want %v", name, err, test.want)
		}
	}
}

func TestLessonMustBelongToTheClientsClass(t *testing.T) {
	c := newOpenClass(t)
	for _, client := range []fairshare.Owner{routerIP, c.Owner().Member(teacherID)} {
		if _, err := c.registry.LoadLesson(client, "unknown"); !errors.Is(err, errLessonNotFound) {
			t.Errorf("%s: got the error %v, want %v", client, err, errLessonNotFound)
		}
	}
}

// A move of the cursor is not stored, so it bypasses the checks of the journal and of the preview.
func TestOnlyTheTeacherMovesTheCursor(t *testing.T) {
	c := newOpenClass(t)
	mustJoin(t, c, routerIP)
	view := SetTeacherView{Session: "SESSION", ViewKey: "VIEW", Branch: 1}
	mustExecute(t, c, teacherID, view)
	view.At = new(3)
	for id, want := range map[int]bool{teacherID: true, 1: false, previewID: false, guestID: false} {
		if got := c.tryMoveCursor(id, view); got != want {
			t.Errorf("member %d moved the cursor: got %t, want %t", id, got, want)
		}
	}
}
