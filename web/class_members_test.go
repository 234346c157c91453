package web_test

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/web/backend"
	"raftplay/web/webtest"
)

func TestRemovedStudentLosesAccessToSessions(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys := s.CreateClass(`{"title":"Week 5"}`)
		teacher := s.ConnectToClass(keys.Class, keys.Key)
		lynx, kiwi := keys.Class+"."+s.JoinClassAs(keys.Class, "Lynx").Key, keys.Class+"."+s.JoinClassAs(keys.Class, "Kiwi").Key
		stage, own := s.StartAsMember(keys.Class+"."+keys.Key), s.StartAsMember(lynx)
		presenter, classmate := s.Open(stage.Session, stage.Key, nil), s.Open(stage.Session, kiwi+"."+stage.ViewKey, nil)
		ways := [][2]string{{stage.Session, lynx + "." + stage.ViewKey}, {stage.Session, stage.ViewKey}, {own.Session, own.Key}, {own.Session, own.ViewKey}}
		var open []*webtest.SessionClient
		for _, way := range ways {
			open = append(open, s.Open(way[0], way[1], nil))
		}
		teacher.MustCall(`{"do":"remove","studentId":1}`)
		for i, way := range ways {
			for _, p := range []*webtest.SessionClient{open[i], s.SendHello(way[0], way[1])} {
				if why, code := p.WaitClosed(); code != api.CloseNotAllowed {
					t.Errorf("connection %d: close code %d, %s", i, code, why)
				}
			}
			if status, text := s.Request(http.MethodGet, "/api/sessions/"+way[0]+"/export?format=json", way[1], nil); status != http.StatusForbidden {
				t.Errorf("export %d: status %d, %.100s", i, status, text)
			}
		}
		time.Sleep(2 * webtest.LingerTimeout)
		if _, held := s.Guard().WebSockets.Used(fairshare.Local.Class(keys.Class).Member(1)); held != 0 {
			t.Errorf("the removed student holds %d connections", held)
		}
		presenter.WaitForEvents(1, 3)
		done := presenter.RequireDone(presenter.Act(1, webtest.Campaign(1)))
		classmate.WaitForEvents(1, done.Length)
		s.Open(stage.Session, kiwi+"."+stage.ViewKey, nil)
	})
}

func TestRemovingStudentCancelsTheirSearch(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5"}`)
	teacher, lynx := s.ConnectToClass(keys.Class, keys.Key), keys.Class+"."+s.JoinClassAs(keys.Class, "Lynx").Key
	stage := s.StartAsMember(keys.Class + "." + keys.Key)
	stage.ViewKey = lynx + "." + stage.ViewKey
	lines, end := s.StartSearch(t.Context(), stage, webtest.EndlessSearch)
	defer end()
	teacher.MustCall(`{"do":"remove","studentId":1}`)
	var line backend.SearchLine
	for line.Error == nil && line.Result == nil {
		if err := lines.Decode(&line); err != nil {
			t.Fatal(err)
		}
	}
	if line.Error == nil || line.Error.Code != api.Forbidden {
		t.Errorf("the search ended with the error %+v, want the code %s", line.Error, api.Forbidden)
	}
}

// Anonymous clients that use up the limits of a router do not lock out the class behind it.
func TestMembersAreNotChargedToTheirRouter(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		const router = "203.0.113.7"
		s.Restart(func(c *webtest.Config) { c.BehindProxy = true })
		transport := s.HTTP.Client().Transport.(*http.Transport)
		post := func(path, body, token string, want int, resp any) {
			t.Helper()
			r := httptest.NewRequest(http.MethodPost, s.HTTP.URL+path, strings.NewReader(body))
			r.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {"Bearer " + token}, "X-Forwarded-For": {router}}
			w := httptest.NewRecorder()
			if s.ServeHTTP(w, r); w.Code != want || json.Unmarshal(w.Body.Bytes(), resp) != nil {
				t.Fatalf("%s: status %d, %.200s", path, w.Code, w.Body)
			}
		}
		connect := func(path, token string) (reply webtest.Frame) {
			t.Helper()
			conn, _, err := (&websocket.Dialer{NetDialContext: transport.DialContext}).Dial("ws"+strings.TrimPrefix(s.HTTP.URL, "http")+path,
				http.Header{"X-Forwarded-For": {router}})
			if err != nil {
				t.Fatalf("%s: %v", path, err)
			}
			t.Cleanup(func() { conn.Close() })
			if err := errors.Join(conn.WriteJSON(map[string]any{"do": "hello", "version": api.Version, "key": token}), conn.ReadJSON(&reply)); err != nil {
				t.Fatal(err)
			}
			return reply
		}
		var keys webtest.ClassKeys
		var stage, private webtest.SessionKeys
		post("/api/classes", `{"title":"Week 5"}`, webtest.OperatorSecret, http.StatusCreated, &keys)
		post("/api/sessions", "{}", "", http.StatusCreated, &private)
		teacher := keys.Class + "." + keys.Key

		s.Guard().WebSockets.Add(router, s.Guard().WebSockets.Capacity()/2)
		post("/api/sessions", "{}", teacher, http.StatusCreated, &stage)
		for _, c := range [][3]string{
			{"/api/classes/" + keys.Class, keys.Key, "welcome"},
			{"/api/sessions/" + stage.Session, stage.Key, "welcome"},
			{"/api/sessions/" + stage.Session, teacher + "." + stage.ViewKey, "welcome"},
			{"/api/sessions/" + private.Session, private.Key, "goodbye"},
		} {
			if reply := connect(c[0]+"/live", c[1]); reply.Type != c[2] {
				t.Errorf("%s: got %+v, want %s", c[0], reply, c[2])
			}
		}

		synctest.Wait()
		s.Guard().Requests.Add(router, s.Guard().Requests.Capacity()/2)
		post("/api/sessions/"+stage.Session+"/link", `{"branch":1}`, stage.ViewKey, http.StatusServiceUnavailable, new(any))
		post("/api/sessions/"+stage.Session+"/link", `{"branch":1}`, teacher+"."+stage.ViewKey, http.StatusOK, new(any))
	})
}

// Sessions created by class members are charged to the class instead of their IP address.
func TestMemberSessionsAreChargedToClass(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5","joinPolicy":"approval"}`)
	s.RequestFrom("203.0.113.7:1", "", http.MethodGet, "/api/classes/"+keys.Class, "") // a class that the local user loads would be exempt from limits
	pending := s.JoinClassAs(keys.Class, "Kiwi")
	start := func(member string) (int, string) {
		r := httptest.NewRequest(http.MethodPost, s.HTTP.URL+"/api/sessions", strings.NewReader("{}"))
		r.RemoteAddr = "203.0.113.7:1"
		r.Header.Set("Content-Type", "application/json")
		if member != "" {
			r.Header.Set("Authorization", "Bearer "+member)
		}
		resp := httptest.NewRecorder()
		s.ServeHTTP(resp, r)
		var started webtest.SessionKeys
		if resp.Code == http.StatusCreated && json.Unmarshal(resp.Body.Bytes(), &started) == nil {
			s.Open(started.Session, started.Key, nil)
		}
		return resp.Code, resp.Body.String()
	}
	for _, c := range []struct {
		member string
		status int
	}{
		{"", http.StatusCreated},
		{keys.Class + "." + keys.Key, http.StatusCreated}, {keys.Class + "." + keys.Key, http.StatusCreated},
		{keys.Class + "." + pending.Key, http.StatusForbidden}, {keys.Class + ".x", http.StatusForbidden}, {"BBBBBB." + keys.Key, http.StatusNotFound},
	} {
		if status, text := start(c.member); status != c.status {
			t.Errorf("%q: status %d, want %d: %s", c.member, status, c.status, text)
		}
	}
	if _, connected := s.Guard().WebSockets.Used(fairshare.Owner("203.0.113.7").Class(keys.Class)); connected != 2 {
		t.Errorf("%d connections are charged to the class, want 2", connected)
	}
}
