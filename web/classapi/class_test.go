package classapi_test

import (
	"log/slog"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftplay/server/api"
	"raftplay/web/webtest"
)

// Two students follow the teacher's view. One of them then works on a private copy, which is
// restored after a reconnect and which the teacher can show to the class.
func TestStudentsFollowTeacherAndWorkOnOwnCopy(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys := s.CreateClass(`{"title":"Week 5"}`)
		teacher := s.ConnectToClass(keys.Class, keys.Key)
		stage := s.Start(`{}`)
		teacher.MustCall(`{"do":"teacher-view","session":"` + stage.Session + `","viewKey":"` + stage.ViewKey + `","branch":1,"at":2,"viewName":"cluster"}`)
		lynx, other := s.JoinClassAs(keys.Class, "Lynx"), s.JoinClassAs(keys.Class, "lynx")
		if lynx.Name != "Lynx" || other.Name != "lynx 2" || lynx.Key == other.Key {
			t.Fatalf("%+v, %+v", lynx, other)
		}
		first, second := s.ConnectToClass(keys.Class, lynx.Key), s.ConnectToClass(keys.Class, other.Key)
		first.ReadUntil(func() bool { return first.Stage.Session == stage.Session && *first.Stage.At == 2 })
		teacher.MustCall(`{"do":"teacher-view","session":"` + stage.Session + `","viewKey":"` + stage.ViewKey + `","branch":1,"at":3}`)
		for _, m := range []*webtest.ClassClient{first, second} {
			m.ReadUntil(func() bool { return m.Stage.At != nil && *m.Stage.At == 3 })
		}
		own := s.Start(`{}`)
		page := s.Open(own.Session, own.Key, nil)
		page.WaitForEvents(1, 3)
		page.RequireDone(page.Act(1, webtest.Campaign(2)))
		page.RequireDone(page.Act(1, webtest.Drain))
		first.MustCall(`{"do":"own-run","session":"` + own.Session + `","viewKey":"` + own.ViewKey + `"}`)
		first.MustCall(`{"do":"raise-hand","up":true}`)
		teacher.ReadUntil(func() bool { return strings.HasPrefix(teacher.Students[1].Status, "N-2 leads term 1") })
		p := teacher.Students[1]
		if !p.Online || !p.HandRaised || p.Location != "own-run" || len(p.Cluster.Nodes) != 3 || teacher.Students[2].Location != "teacher-view" {
			t.Errorf("%+v", p)
		}
		first.Close()
		teacher.ReadUntil(func() bool { return !teacher.Students[1].Online })
		if again := s.ConnectToClass(keys.Class, lynx.Key); again.Class.Self.OwnRun.Session != own.Session || !again.Class.Self.HandRaised {
			t.Errorf("%+v", again.Class.Self)
		}
		teacher.MustCall(`{"do":"show","studentId":1,"showName":true}`)
		second.ReadUntil(func() bool { return second.Stage.Session == own.Session && second.Stage.Owner == "Lynx" })
	})
}

// A student who joins in approval mode has no access until the teacher admits them, and a closed
// class rejects new students.
func TestClassAccessModesAreEnforced(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys := s.CreateClass(`{"title":"Week 5","joinPolicy":"approval"}`)
		teacher := s.ConnectToClass(keys.Class, keys.Key)
		pending := s.JoinClassAs(keys.Class, "Kiwi")
		kiwi := s.ConnectToClass(keys.Class, pending.Key)
		if !pending.Waiting || !kiwi.Class.Self.Waiting || kiwi.Class.Assignments != nil {
			t.Errorf("%+v, %+v", pending, kiwi.Class)
		}
		if f := kiwi.Call(`{"do":"raise-hand","up":true}`); f.Code != api.Forbidden || !strings.Contains(f.Message, "waiting for the teacher") {
			t.Errorf("%+v", f)
		}
		if kiwi.Stage.Type != "" {
			t.Errorf("a student awaiting approval received the teacher's view: %s", kiwi.LastFrame["teacher-view"])
		}
		teacher.ReadUntil(func() bool { return teacher.Students[1].Waiting })
		teacher.MustCall(`{"do":"admit"}`)
		kiwi.ReadUntil(func() bool { return !kiwi.Class.Self.Waiting })
		kiwi.ReadUntil(func() bool { return kiwi.Stage.Type == "teacher-view" })
		teacher.MustCall(`{"do":"join-policy","joinPolicy":"closed"}`)
		status, text := s.Request(http.MethodPost, "/api/classes/"+keys.Class+"/students", "", `{"name":"Late"}`)
		if status != http.StatusForbidden || !strings.Contains(text, "not accepting") {
			t.Errorf("status %d, %s", status, text)
		}
		teacher.MustCall(`{"do":"remove","studentId":1}`)
		if message, code := kiwi.WaitClosed(); code != api.CloseNotAllowed || !strings.Contains(message, "removed") {
			t.Errorf("%d, %s", code, message)
		}
		teacher.ReadUntil(func() bool { _, present := teacher.Students[1]; return !present })
	})
}

// A large class can look up its code at once, but further lookups from that IP address are delayed
// whether or not the class exists. Other IP addresses are unaffected, and codes never appear in the
// log.
func TestGuessingClassCodesIsRateLimited(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		var log strings.Builder
		s.Restart(func(c *webtest.Config) {
			c.Log = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))
		})
		keys := s.CreateClass(`{"title":"Week 5"}`)
		try := func(client, method, code string, want int) time.Duration {
			t.Helper()
			start := time.Now()
			if resp := s.RequestFrom(client+":1", "", method, "/api/classes/"+code, ""); resp.Code != want {
				t.Errorf("%s: status %d, %s", code, resp.Code, resp.Body)
			}
			return time.Since(start)
		}
		const threshold = time.Second / webtest.ClassLookupsPerSecond / 2
		for range webtest.ClassLookupBurst {
			if wait := try("203.0.113.7", http.MethodGet, "BBBBBB", http.StatusNotFound); wait > threshold {
				t.Fatalf("a lookup within the burst was delayed by %v", wait)
			}
		}
		for range webtest.ClassLookupsPerSecond { // use up the tokens that were added in the meantime
			try("203.0.113.7", http.MethodGet, "BBBBBB", http.StatusNotFound)
		}
		for _, wait := range []time.Duration{
			try("203.0.113.7", http.MethodGet, "BBBBBB", http.StatusNotFound), try("203.0.113.7", http.MethodGet, keys.Class, http.StatusOK),
			try("203.0.113.7", http.MethodDelete, "BBBBBB", http.StatusNotFound), try("203.0.113.7", http.MethodDelete, keys.Class, http.StatusForbidden),
		} {
			if wait < threshold {
				t.Errorf("a lookup beyond the burst was delayed by only %v", wait)
			}
		}
		if wait := try("203.0.113.8", http.MethodGet, strings.ToLower(keys.Class), http.StatusOK); wait > threshold {
			t.Errorf("another IP address was delayed by %v", wait)
		}
		for _, path := range []string{"/c/@", "/c/@/", "/c/@/x", "/api/classes/@/x", "/C/@", "/@", "/raft/c/@", "/s/@", "/api/qr.svg?text=http://x/c/@"} {
			s.RequestFrom("203.0.113.8:1", "", http.MethodGet, strings.ReplaceAll(path, "@", keys.Class), "")
		}
		if text := log.String(); strings.Contains(strings.ToUpper(text), keys.Class) || strings.Count(text, "{code}") < webtest.ClassLookupBurst+6 {
			t.Errorf("the log contains a class code or is missing requests:\n%.2000s", text)
		}
	})
}

// A class accepts only its own keys, and a class key does not open a session.
func TestClassAcceptsOnlyItsOwnKeys(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys, other, session := s.CreateClass(`{"title":"Week 5"}`), s.CreateClass(`{"title":"Week 6"}`), s.Start(`{}`)
	lynx := s.JoinClassAs(keys.Class, "Lynx")
	for _, key := range []string{"", "x", other.Key, session.Key, keys.Class, keys.Key[:25]} {
		p := &webtest.SessionClient{Conn: s.DialAt("/api/classes/" + keys.Class + "/live"), T: t}
		p.Write(map[string]any{"do": "hello", "version": api.Version, "key": key})
		if message, code := p.WaitClosed(); code != api.CloseNotAllowed || message == "" {
			t.Errorf("key %q: closed with %d, %q", key, code, message)
		}
		for method, path := range map[string]string{http.MethodDelete: "", http.MethodGet: "/gradebook"} {
			if status, text := s.Request(method, "/api/classes/"+keys.Class+path, key, nil); status != http.StatusForbidden {
				t.Errorf("%s %s with key %q: status %d, %s", method, path, key, status, text)
			}
		}
	}
	if status, _ := s.Request(http.MethodDelete, "/api/classes/"+keys.Class, lynx.Key, nil); status != http.StatusForbidden {
		t.Errorf("a student deleting the class got status %d", status)
	}
	if status, text := s.Request(http.MethodGet, "/api/sessions/+class-"+keys.Class, keys.Key, nil); status != http.StatusNotFound {
		t.Errorf("reading a class as a session got status %d, %s", status, text)
	}
	p := &webtest.SessionClient{Conn: s.DialAt("/api/classes/BBBBBB/live"), T: t}
	p.Write(map[string]any{"do": "hello", "version": api.Version, "key": keys.Key})
	if message, code := p.WaitClosed(); code != api.CloseNotFound || !strings.Contains(message, "no class has this code") {
		t.Errorf("closed with %d, %q", code, message)
	}
}

// Deleting a class disconnects its students and makes its code unknown.
func TestDeletingClassDisconnectsStudents(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5"}`)
	student := s.ConnectToClass(keys.Class, s.JoinClassAs(keys.Class, "Lynx").Key)
	if status, text := s.Request(http.MethodDelete, "/api/classes/"+keys.Class, keys.Key, nil); status != http.StatusNoContent {
		t.Fatalf("status %d, %s", status, text)
	}
	if message, code := student.WaitClosed(); code != api.CloseEnded || !strings.Contains(message, "has deleted the class") {
		t.Errorf("%d, %s", code, message)
	}
	if status, _ := s.Request(http.MethodGet, "/api/classes/"+keys.Class, "", nil); status != http.StatusNotFound {
		t.Errorf("status %d", status)
	}
}

// On shutdown, class connections close with the code that tells clients to reconnect.
func TestShutdownClosesClassConnections(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5"}`)
	teacher := s.ConnectToClass(keys.Class, keys.Key)
	s.Close(t.Context())
	if message, code := teacher.WaitClosed(); code != api.CloseRestart || !strings.Contains(message, "is restarting") {
		t.Errorf("%d, %s", code, message)
	}
	if status, text := s.Request(http.MethodGet, "/api/classes/"+keys.Class, "", nil); status != http.StatusServiceUnavailable {
		t.Errorf("status %d, %s", status, text)
	}
}

// The server grades a submission against its own copy of the challenge, and the teacher can export
// the scores as CSV.
func TestSubmissionsAreGradedAndExported(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClassWithAssignment(`{"title":"Week 5"}`, "two-leaders")
	student := s.ConnectToClass(keys.Class, s.JoinClassAs(keys.Class, "Lynx").Key)
	payload := webtest.SolutionPayload(t, "two-leaders")
	for message, request := range map[string]string{
		"\"elect-n2\" is not assigned": `{"do":"submit","challenge":"elect-n2","link":"` + webtest.SolutionPayload(t, "elect-n2") + `"}`,
		"does not continue from":       `{"do":"submit","challenge":"two-leaders","link":"` + webtest.SolutionPayload(t, "elect-n2") + `"}`,
		"exactly one of link and run":  `{"do":"submit","challenge":"two-leaders"}`,
		"short link not found":         `{"do":"submit","challenge":"two-leaders","run":"abc"}`,
		"links start with":             `{"do":"submit","challenge":"two-leaders","link":"abc"}`,
		"\"nothing\" is not assigned":  `{"do":"submit","challenge":"nothing","link":"` + payload + `"}`,
		"use one of adjust, admit":     `{"do":"fly"}`,
		"only the teacher":             `{"do":"assign","name":"two-leaders"}`,
	} {
		if f := student.Call(request); !strings.Contains(f.Message, message) {
			t.Errorf("%.60s: %q, want %q", request, f.Message, message)
		}
	}
	f := s.ConnectToClass(keys.Class, keys.Key).Call(`{"do":"assign","name":"nothing"}`)
	if f.Code != api.NotFound {
		t.Errorf("%+v", f)
	}
	if f := student.MustCall(`{"do":"submit","challenge":"two-leaders","link":"` + payload + `"}`); !f.Solved || f.Stars != 3 {
		t.Errorf("%+v", f)
	}
	if got := s.FetchGradebook(keys.Class, keys.Key, "?studentId=1").Rows[0].Scores[0]; got.Points != 3 || got.Submission.Link != payload {
		t.Errorf("the score is %+v", got)
	}
	status, table := s.Request(http.MethodGet, "/api/classes/"+keys.Class+"/gradebook.csv", keys.Key, nil)
	if status != http.StatusOK || !strings.HasSuffix(table, "\nLynx,,,,,3\n") {
		t.Errorf("status %d:\n%s", status, table)
	}
}

// Updates of the teacher's view are coalesced, so a slow client gets the last of 200 updates
// without delaying the teacher.
func TestSlowStudentGetsLatestTeacherView(t *testing.T) {
	webtest.InSimulatedTime(t, nil, func(t *testing.T, s *webtest.Server) {
		keys, stage := s.CreateClass(`{"title":"Week 5"}`), s.Start(`{}`)
		teacher, slow := s.ConnectToClass(keys.Class, keys.Key), s.ConnectToClass(keys.Class, s.JoinClassAs(keys.Class, "Sloth").Key)
		for at := range 200 {
			teacher.MustCall(`{"do":"teacher-view","session":"` + stage.Session + `","viewKey":"` + stage.ViewKey + `","branch":1,"at":` + strconv.Itoa(at) + `}`)
		}
		frames := 0
		for slow.Stage.At == nil || *slow.Stage.At != 199 {
			slow.Read()
			frames++
		}
		if frames > 10 {
			t.Errorf("received %d frames, want at most 10", frames)
		}
	})
}
