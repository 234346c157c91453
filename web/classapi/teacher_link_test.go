package classapi_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"raftplay/server/api"
	"raftplay/web/webtest"
)

// replaceTeacherKey replaces the teacher link of a class as the operator, and returns the new key.
func replaceTeacherKey(s *webtest.Server, code string) string {
	s.T.Helper()
	var response struct{ Link string }
	s.MustDecode(http.MethodPost, "/api/operator/classes/"+code+"/teacher-link", webtest.OperatorToken, nil, http.StatusOK, &response)
	_, key, _ := strings.Cut(response.Link, "/#/class/"+code+"/")
	return key
}

// greet sends a hello frame to the WebSocket at path, and returns the first frame of the response.
func greet(s *webtest.Server, path, key string) (f webtest.Frame) {
	s.T.Helper()
	conn := s.DialAt(path)
	if err := conn.WriteJSON(map[string]any{"do": "hello", "version": api.Version, "key": key}); err != nil {
		s.T.Fatal(err)
	}
	webtest.SetReadTimeout(conn)
	if err := conn.ReadJSON(&f); err != nil {
		s.T.Fatal(err)
	}
	return f
}

func TestTeacherIsRemindedUntilCurrentLinkIsSaved(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5"}`)
	studentKey := s.JoinClassAs(keys.Class, "Lynx").Key
	expectReminder := func(when, key string, want bool) {
		t.Helper()
		if got := strings.Contains(s.ConnectToClass(keys.Class, key).LastFrame["class"], `"linkUnsaved":true`); got != want {
			t.Errorf("%s: reminded = %v", when, got)
		}
	}
	expectReminder("a student", studentKey, false)
	if f := s.ConnectToClass(keys.Class, studentKey).Call(`{"do":"link-saved"}`); f.Type != "rejected" {
		t.Errorf("a student's confirmation got a %s frame", f.Type)
	}
	expectReminder("at first", keys.Key, true)
	s.ConnectToClass(keys.Class, keys.Key).MustCall(`{"do":"link-saved"}`)
	s.Restart(func(*webtest.Config) {})
	expectReminder("after saving", keys.Key, false)
	newKey := replaceTeacherKey(s, keys.Class)
	s.Restart(func(*webtest.Config) {})
	expectReminder("with a new link", newKey, true)
}

func TestReplacedTeacherLinkLosesClassAndSessions(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5"}`)
	code, studentKey := keys.Class, s.JoinClassAs(keys.Class, "Lynx").Key
	run := s.StartInClass(code, keys.Key, `{"scenario":"first-election"}`)
	teacher, student := s.ConnectToClass(code, keys.Key), s.ConnectToClass(code, studentKey)
	teacher.MustCall(`{"do":"teacher-view","session":"` + run.Session + `","viewKey":"` + run.ViewKey + `","key":"` + run.Key + `"}`)
	presenter := s.Open(run.Session, code+"."+keys.Key+"."+run.Key, nil)
	follower := s.Open(run.Session, code+"."+studentKey+"."+run.ViewKey, nil)

	newKey := replaceTeacherKey(s, code)
	for name, waitClosed := range map[string]func() (string, int){"class": teacher.WaitClosed, "session": presenter.WaitClosed} {
		if why, status := waitClosed(); status != api.CloseNotAllowed || !strings.Contains(why, "replaced") {
			t.Errorf("the old link's connection to the %s closed with %d: %s", name, status, why)
		}
	}
	newTeacher := s.ConnectToClass(code, newKey)
	newTeacher.ReadUntil(func() bool { return newTeacher.Stage.Key == run.Key })
	p := s.Open(run.Session, code+"."+newKey+"."+run.Key, nil)
	p.RequireDone(p.Call(map[string]any{"do": "script", "branch": 1, "to": "end"}))
	follower.WaitForEvents(1, follower.Branches[1].Length+1)
	student.MustCall(`{"do":"raise-hand","up":true}`)

	s.Restart(func(*webtest.Config) {})
	if f := greet(s, "/api/classes/"+code+"/live", keys.Key); !strings.Contains(f.Message, "replaced the teacher link") {
		t.Errorf("the old link got a %s frame: %s", f.Type, f.Message)
	}
	for name, token := range map[string]string{
		"the edit key alone":                run.Key,
		"the view key alone":                run.ViewKey,
		"the edit key with the old key":     code + "." + keys.Key + "." + run.Key,
		"the edit key with a student's key": code + "." + studentKey + "." + run.Key,
	} {
		if f := greet(s, "/api/sessions/"+run.Session+"/live", token); f.Type != "goodbye" {
			t.Errorf("%s got a %s frame: %s", name, f.Type, f.Message)
		}
	}
	for key, want := range map[string]int{keys.Key: http.StatusForbidden, newKey: http.StatusOK} {
		if got, _ := s.Request(http.MethodGet, "/api/classes/"+code+"/gradebook.csv", key, nil); got != want {
			t.Errorf("the gradebook has status %d, want %d", got, want)
		}
	}
}

func TestOnlyOperatorReplacesTeacherLink(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5"}`)
	path := "/api/operator/classes/" + keys.Class + "/teacher-link"
	for _, page := range []string{"https://attacker.example", s.HTTP.URL} {
		if got, _ := s.Request(http.MethodPost, path, webtest.OperatorToken, nil, "Origin", page); got != http.StatusForbidden {
			t.Errorf("a page at %s: status %d, want 403", page, got)
		}
	}
	serveOnLAN(s)
	expect := func(name string, from origin, token string, want int) {
		t.Helper()
		if got := statusFrom(s, from, http.MethodPost, path, token); got != want {
			t.Errorf("%s: status %d, want %d", name, got, want)
		}
	}
	throughProxy, rebound := fromLoopback, fromLoopback
	throughProxy.header, rebound.host = "X-Forwarded-For", "attacker.example:8080"
	expect("another machine with the teacher's key", fromLAN, keys.Key, http.StatusForbidden)
	expect("a proxy", throughProxy, webtest.OperatorToken, http.StatusForbidden)
	expect("DNS rebinding", rebound, "", http.StatusMisdirectedRequest)
	expect("a tunnel, which looks local", fromLoopback, "", http.StatusForbidden)
	expect("a tunnel with a guess", fromLoopback, "guess", http.StatusForbidden)
	expect("the laptop's user with the token", fromLoopback, webtest.OperatorToken, http.StatusOK)
	s.Restart(func(c *webtest.Config) { c.OperatorToken = "" })
	expect("a server without a secret or a token", fromLoopback, "", http.StatusForbidden)
	s.Restart(func(c *webtest.Config) { c.OperatorSecret = webtest.OperatorSecret })
	expect("another teacher with the secret", fromLAN, webtest.OperatorSecret, http.StatusForbidden)
	expect("a local user without the secret", fromLoopback, "", http.StatusForbidden)
	expect("the operator", fromLoopback, webtest.OperatorSecret, http.StatusOK)
}

func TestUnknownHostIsToldWhichFlagAllowsIt(t *testing.T) {
	s := webtest.NewServer(t, nil)
	w := httptest.NewRecorder()
	s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://lab.example:8080/", nil))
	if !strings.Contains(w.Body.String(), "--host lab.example:8080 ") {
		t.Errorf("status %d: %s", w.Code, w.Body)
	}
}

func TestFullClassStillGetsNewTeacherLink(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5"}`)
	s.JoinClassAs(keys.Class, "Lynx")
	s.Restart(func(c *webtest.Config) { c.Limits.SessionBytes = 1 })
	teacher := s.ConnectToClass(keys.Class, replaceTeacherKey(s, keys.Class))
	if f := teacher.Call(`{"do":"title","title":"Week 6"}`); !strings.Contains(f.Message, "storage limit") {
		t.Fatalf("the class is not full: %+v", f)
	}
	teacher.MustCall(`{"do":"link-saved"}`)
}
