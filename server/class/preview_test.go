package class

import (
	"strings"
	"testing"

	"raftplay/server/api"
)

// connectMember connects with key until the test ends.
func connectMember(t *testing.T, c *Class, key string) *Member {
	t.Helper()
	m, _, err := c.registry.Connect(routerIP, c.Code, key)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(m.Leave)
	return m
}

func TestPreviewActsAsAStudentAndChangesNothing(t *testing.T) {
	registries, _ := newRegistries(t, 1)
	c := openClass(t, registries[0], routerIP)
	mustExecute(t, c, teacherID, SetJoinPolicy{JoinPolicy: JoinClosed})
	started, err := connectMember(t, c, c.state.Load().Key).ExecuteRequest(t.Context(), StartPreview{})
	if err != nil {
		t.Fatal(err)
	}
	preview, before := connectMember(t, c, started.Key), string(api.Encode(c.state.Load()))
	for _, r := range []Request{Answer{Question: 1, Answer: new(2)}, submission(0, 10)} {
		if _, err := preview.ExecuteRequest(t.Context(), r); err != nil {
			t.Errorf("%T: %v", r, err)
		}
	}
	for _, r := range []Request{StartPreview{}, DeleteClass{}, Leave{}} {
		if _, err := preview.ExecuteRequest(t.Context(), r); err == nil {
			t.Errorf("the preview may send %T", r)
		}
	}
	preview.Refresh()
	if frame := string(preview.Next()); !strings.Contains(frame, `"ownAnswer":2`) || !strings.Contains(frame, `"role":"student"`) {
		t.Errorf("the preview sees %s", frame)
	}
	if book, err := c.Gradebook(started.Key, 0); err != nil || book.forTeacher {
		t.Errorf("the preview's gradebook is %+v, %v", book, err)
	}
	if after := string(api.Encode(c.state.Load())); after != before {
		t.Errorf("the preview has changed the class to %s", after)
	}
	mustExecute(t, c, teacherID, teacherKeyRequest{})
	if preview.Refresh(); preview.CloseReason() == nil {
		t.Error("the preview outlasts the teacher's key")
	}
}
