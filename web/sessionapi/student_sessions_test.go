package sessionapi_test

import (
	"net/http"
	"strings"
	"testing"

	"raftplay/web/webtest"
)

func TestStudentWorksOnAssignmentWhileLocked(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5"}`)
	teacher, joined := s.ConnectToClass(keys.Class, keys.Key), s.JoinClassAs(keys.Class, "Lynx")
	student := s.ConnectToClass(keys.Class, joined.Key)
	teacher.MustCall(`{"do":"assign","name":"first-election"}`)
	teacher.MustCall(`{"do":"lock","on":true}`)

	own := s.StartInClass(keys.Class, joined.Key, `{"scenario":"first-election"}`)
	ownRun := `{"do":"own-run","session":"` + own.Session + `","viewKey":"` + own.ViewKey + `","scenario":`
	student.MustCall(ownRun + `"first-election"}`)
	p := s.Open(own.Session, own.Key, nil)
	p.WaitForEvents(1, p.Branches[1].Length)
	p.RequireDone(p.Call(map[string]any{"do": "script", "branch": 1, "to": "end"})) // This passes the lesson's questions.

	if f := student.Call(ownRun + `"split-vote"}`); !strings.Contains(f.Message, "locked") {
		t.Errorf("own-run for a lesson that is not assigned: %+v", f)
	}
	_, text := s.Request(http.MethodPost, "/api/sessions", keys.Class+"."+joined.Key, `{"scenario":"split-vote"}`)
	if !strings.Contains(text, "locked") {
		t.Errorf("a session of a lesson that is not assigned: %s", text)
	}
}
