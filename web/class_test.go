package web

import (
	"encoding/json"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"raftplay/server/api"
	"raftplay/server/session"
)

// A teacher leads, two students watch, one tries for themselves, and comes back after a lost connection.
func TestAClass(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *site) {
		keys := s.openClass(`{"title":"Week 5"}`)
		teacher := s.enter(keys.Class, keys.Key)
		stage := s.start(`{}`)
		teacher.must(`{"do":"stage","session":"` + stage.Session + `","viewKey":"` + stage.ViewKey + `","branch":1,"at":2,"shows":"cluster"}`)
		lynx, other := s.join(keys.Class, "Lynx"), s.join(keys.Class, "lynx")
		if lynx.Name != "Lynx" || other.Name != "lynx 2" || lynx.Key == other.Key {
			t.Fatalf("%+v, %+v", lynx, other)
		}
		one, two := s.enter(keys.Class, lynx.Key), s.enter(keys.Class, other.Key)
		one.until(func() bool { return one.stage.Session == stage.Session && *one.stage.At == 2 })
		teacher.must(`{"do":"stage","session":"` + stage.Session + `","viewKey":"` + stage.ViewKey + `","branch":1,"at":3}`)
		for _, m := range []*member{one, two} {
			m.until(func() bool { return m.stage.At != nil && *m.stage.At == 3 })
		}
		own := s.start(`{}`)
		page := s.open(own.Session, own.Key, nil)
		page.reach(1, 3)
		page.must(page.act(1, campaign(2)))
		page.must(page.act(1, drain))
		one.must(`{"do":"work","session":"` + own.Session + `","viewKey":"` + own.ViewKey + `"}`)
		one.must(`{"do":"hand","up":true}`)
		teacher.until(func() bool { return strings.HasPrefix(teacher.desk[1].Says, "N-2 leads term 1") })
		if p := teacher.desk[1]; !p.Here || !p.Hand || p.Where != "own" || len(p.Look.Nodes) != 3 || teacher.desk[2].Where != "stage" {
			t.Errorf("%+v", p)
		}
		one.Close()
		teacher.until(func() bool { return !teacher.desk[1].Here })
		if again := s.enter(keys.Class, lynx.Key); again.class.Me.Own.Session != own.Session || !again.class.Me.Hand {
			t.Errorf("%+v", again.class.Me)
		}
		teacher.must(`{"do":"show","who":1,"named":true}`)
		two.until(func() bool { return two.stage.Session == own.Session && two.stage.By == "Lynx" })
	})
}

// The door is open, asks, or is closed.
func TestTheDoorOfAClass(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *site) {
		keys := s.openClass(`{"title":"Week 5","door":"ask"}`)
		teacher := s.enter(keys.Class, keys.Key)
		waits := s.join(keys.Class, "Kiwi")
		kiwi := s.enter(keys.Class, waits.Key)
		if !waits.Waits || !kiwi.class.Me.Waits || kiwi.class.Challenges != nil {
			t.Errorf("%+v, %+v", waits, kiwi.class)
		}
		if f := kiwi.ask(`{"do":"hand","up":true}`); f.Code != api.Rights || !strings.Contains(f.Why, "wait at the door") {
			t.Errorf("%+v", f)
		}
		if kiwi.stage.Is != "" {
			t.Errorf("who waits sees the stage: %s", kiwi.last["stage"])
		}
		teacher.until(func() bool { return teacher.desk[1].Waits })
		teacher.must(`{"do":"admit"}`)
		kiwi.until(func() bool { return !kiwi.class.Me.Waits })
		kiwi.until(func() bool { return kiwi.stage.Is == "stage" })
		teacher.must(`{"do":"door","door":"closed"}`)
		status, text := s.request(http.MethodPost, "/api/classes/"+keys.Class+"/people", "", `{"name":"Late"}`)
		if status != http.StatusForbidden || !strings.Contains(text, "is closed") {
			t.Errorf("status %d, %s", status, text)
		}
		teacher.must(`{"do":"remove","who":1}`)
		if why, code := kiwi.ended(); code != api.CloseNotAllowed || !strings.Contains(why, "removed") {
			t.Errorf("%d, %s", code, why)
		}
		teacher.until(func() bool { _, there := teacher.desk[1]; return !there })
	})
}

// A whole lecture hall comes in at once. Who tries out codes, or keys, waits for each answer, whether there is such a class or not. Others
// do not notice, and the log has no codes.
func TestGuessingCodes(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *site) {
		var log strings.Builder
		s.Log = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))
		var keys classKeys
		if err := json.Unmarshal(s.from("203.0.113.7:1", "", http.MethodPost, "/api/classes", `{"title":"Week 5"}`).Body.Bytes(), &keys); err != nil {
			t.Fatal(err)
		}
		try := func(who, method, code string, want int) time.Duration {
			t.Helper()
			began := time.Now()
			if answer := s.from(who+":1", "", method, "/api/classes/"+code, ""); answer.Code != want {
				t.Errorf("%s: status %d, %s", code, answer.Code, answer.Body)
			}
			return time.Since(began)
		}
		const noticed = time.Second / knocksPerSecond / 2
		for range knocksAtOnce {
			if wait := try("203.0.113.7", http.MethodGet, "BBBBBB", http.StatusNotFound); wait > noticed {
				t.Fatalf("who mistypes waits for %v", wait)
			}
		}
		for range knocksPerSecond { // that took a moment, too
			try("203.0.113.7", http.MethodGet, "BBBBBB", http.StatusNotFound)
		}
		for _, wait := range []time.Duration{
			try("203.0.113.7", http.MethodGet, "BBBBBB", http.StatusNotFound), try("203.0.113.7", http.MethodGet, keys.Class, http.StatusOK),
			try("203.0.113.7", http.MethodDelete, "BBBBBB", http.StatusNotFound), try("203.0.113.7", http.MethodDelete, keys.Class, http.StatusForbidden),
		} {
			if wait < noticed {
				t.Errorf("who guesses waits for %v", wait)
			}
		}
		if wait := try("203.0.113.8", http.MethodGet, strings.ToLower(keys.Class), http.StatusOK); wait > noticed {
			t.Errorf("somebody else waits for %v", wait)
		}
		for _, path := range []string{"/c/" + keys.Class, "/c/" + keys.Class + "/", "/c/" + keys.Class + "/x", "/api/classes/" + keys.Class + "/x"} {
			s.from("203.0.113.8:1", "", http.MethodGet, path, "")
		}
		if text := log.String(); strings.Contains(strings.ToUpper(text), keys.Class) || strings.Count(text, "{code}") < knocksAtOnce+6 {
			t.Errorf("the log has codes, or lacks requests:\n%.2000s", text)
		}
	})
}

// A key opens its class, and neither another one nor a session.
func TestKeysOfClasses(t *testing.T) {
	s := newSite(t, nil)
	keys, other, session := s.openClass(`{"title":"Week 5"}`), s.openClass(`{"title":"Week 6"}`), s.start(`{}`)
	lynx := s.join(keys.Class, "Lynx")
	for _, key := range []string{"", "x", other.Key, session.Key, keys.Class, keys.Key[:25]} {
		p := &page{Conn: s.dialAt("/api/classes/" + keys.Class + "/live"), t: t}
		p.write(map[string]any{"do": "hello", "v": 1, "key": key})
		if why, code := p.closed(); code != api.CloseNotAllowed || why == "" {
			t.Errorf("key %q: closed with %d, %q", key, code, why)
		}
		for method, path := range map[string]string{http.MethodDelete: "", http.MethodGet: "/hand-ins"} {
			if status, text := s.request(method, "/api/classes/"+keys.Class+path, key, nil); status != http.StatusForbidden {
				t.Errorf("%s %s with key %q: status %d, %s", method, path, key, status, text)
			}
		}
	}
	if status, _ := s.request(http.MethodDelete, "/api/classes/"+keys.Class, lynx.Key, nil); status != http.StatusForbidden {
		t.Errorf("a student closes the class: status %d", status)
	}
	if status, text := s.request(http.MethodGet, "/api/sessions/+class-"+keys.Class, keys.Key, nil); status != http.StatusNotFound {
		t.Errorf("a class is a session: status %d, %s", status, text)
	}
	p := &page{Conn: s.dialAt("/api/classes/BBBBBB/live"), t: t}
	p.write(map[string]any{"do": "hello", "v": 1, "key": keys.Key})
	if why, code := p.closed(); code != api.CloseNotFound || !strings.Contains(why, "no class with this code") {
		t.Errorf("closed with %d, %q", code, why)
	}
}

// A class that its teacher closes is gone, for all.
func TestClosingAClass(t *testing.T) {
	s := newSite(t, nil)
	keys := s.openClass(`{"title":"Week 5"}`)
	learner := s.enter(keys.Class, s.join(keys.Class, "Lynx").Key)
	if status, text := s.request(http.MethodDelete, "/api/classes/"+keys.Class, keys.Key, nil); status != http.StatusNoContent {
		t.Fatalf("status %d, %s", status, text)
	}
	if why, code := learner.ended(); code != api.CloseEnded || !strings.Contains(why, "closed it") {
		t.Errorf("%d, %s", code, why)
	}
	if status, _ := s.request(http.MethodGet, "/api/classes/"+keys.Class, "", nil); status != http.StatusNotFound {
		t.Errorf("status %d", status)
	}
}

// When the server restarts, pages connect again.
func TestClassesWhenTheServerRestarts(t *testing.T) {
	s := newSite(t, nil)
	keys := s.openClass(`{"title":"Week 5"}`)
	teacher := s.enter(keys.Class, keys.Key)
	s.Hub.Close()
	if why, code := teacher.ended(); code != api.CloseRestart || !strings.Contains(why, "restarts") {
		t.Errorf("%d, %s", code, why)
	}
	if status, text := s.request(http.MethodGet, "/api/classes/"+keys.Class, "", nil); status != http.StatusServiceUnavailable {
		t.Errorf("status %d, %s", status, text)
	}
}

// A hand-in is judged by the challenge as the server has it. The teacher has a table of all.
func TestHandIns(t *testing.T) {
	s := newSite(t, nil)
	keys := s.openClass(`{"title":"Week 5","challenges":["two-leaders"]}`)
	learner := s.enter(keys.Class, s.join(keys.Class, "Lynx").Key)
	payload := solution(t, "two-leaders")
	for why, request := range map[string]string{
		"no challenge \"elect-n2\"": `{"do":"hand-in","challenge":"elect-n2","link":"` + solution(t, "elect-n2") + `"}`,
		"does not go on from":       `{"do":"hand-in","challenge":"two-leaders","link":"` + solution(t, "elect-n2") + `"}`,
		"give a link, or the id":    `{"do":"hand-in","challenge":"two-leaders"}`,
		"no run is kept here":       `{"do":"hand-in","challenge":"two-leaders","run":"abc"}`,
		"links begin with":          `{"do":"hand-in","challenge":"two-leaders","link":"abc"}`,
		"no challenge \"nothing\"":  `{"do":"hand-in","challenge":"nothing","link":"` + payload + `"}`,
		"web/CLASS.md lists":        `{"do":"fly"}`,
		"only the class's teacher":  `{"do":"assign","challenges":["two-leaders"]}`,
	} {
		if f := learner.ask(request); !strings.Contains(f.Why, why) {
			t.Errorf("%.60s: %q, want %q", request, f.Why, why)
		}
	}
	if f := s.enter(keys.Class, keys.Key).ask(`{"do":"assign","challenges":["first-election"]}`); !strings.Contains(f.Why, "\"first-election\" is no challenge") {
		t.Errorf("%+v", f)
	}
	if f := learner.must(`{"do":"hand-in","challenge":"two-leaders","link":"` + payload + `"}`); !f.Solved || f.Stars != 3 {
		t.Errorf("%+v", f)
	}
	status, table := s.request(http.MethodGet, "/api/classes/"+keys.Class+"/hand-ins", keys.Key, nil)
	if status != http.StatusOK || !strings.Contains(table, "\nLynx,two-leaders,\"solved, 3 of 3 stars\",3,") || !strings.Contains(table, s.http.URL+"/#/r/"+payload) {
		t.Errorf("status %d:\n%s", status, table)
	}
}

// Who reads slowly misses nothing that still matters, and holds up nobody: of two hundred steps on the stage it gets the last.
func TestSlowReadersOfAStage(t *testing.T) {
	inSimulatedTime(t, nil, func(t *testing.T, s *site) {
		keys, stage := s.openClass(`{"title":"Week 5"}`), s.start(`{}`)
		teacher, slow := s.enter(keys.Class, keys.Key), s.enter(keys.Class, s.join(keys.Class, "Sloth").Key)
		for at := range 200 {
			teacher.must(`{"do":"stage","session":"` + stage.Session + `","viewKey":"` + stage.ViewKey + `","branch":1,"at":` + itoa(at) + `}`)
		}
		frames := 0
		for slow.stage.At == nil || *slow.stage.At != 199 {
			slow.read()
			frames++
		}
		if frames > 10 {
			t.Errorf("%d frames came", frames)
		}
	})
}

// What the members of a class begin counts for the class: a limit for one address is none for them.
func TestMembersCountForTheirClass(t *testing.T) {
	s := newSite(t, func(l *api.Limits) { l.PerVisitor = 1 })
	var keys classKeys
	if err := json.Unmarshal(s.from("203.0.113.7:1", "", http.MethodPost, "/api/classes", `{"title":"Week 5","door":"ask"}`).Body.Bytes(), &keys); err != nil {
		t.Fatal(err)
	}
	s.from("203.0.113.7:1", "", http.MethodGet, "/api/classes/"+keys.Class, "") // who comes first, for whom the others count
	waits := s.join(keys.Class, "Kiwi")
	start := func(member string) (int, string) {
		r := httptest.NewRequest(http.MethodPost, s.http.URL+"/api/sessions", strings.NewReader("{}"))
		r.RemoteAddr = "203.0.113.7:1"
		r.Header.Set("Content-Type", "application/json")
		if member != "" {
			r.Header.Set(memberHeader, member)
		}
		answer := httptest.NewRecorder()
		s.ServeHTTP(answer, r)
		var started sessionKeys
		if answer.Code == http.StatusCreated && json.Unmarshal(answer.Body.Bytes(), &started) == nil {
			s.open(started.Session, started.Key, nil) // one that nobody watches would make room
		}
		return answer.Code, answer.Body.String()
	}
	for _, c := range []struct {
		member string
		status int
	}{
		{"", http.StatusCreated}, {"", http.StatusTooManyRequests},
		{keys.Class + " " + keys.Key, http.StatusCreated}, {keys.Class + " " + keys.Key, http.StatusCreated},
		{keys.Class + " " + waits.Key, http.StatusForbidden}, {keys.Class + " x", http.StatusForbidden}, {"BBBBBB " + keys.Key, http.StatusNotFound},
	} {
		if status, text := start(c.member); status != c.status {
			t.Errorf("%q: status %d, want %d: %s", c.member, status, c.status, text)
		}
	}
	if _, connected := s.connections.Used(session.ManyOf("203.0.113.7")); connected != 2 {
		t.Errorf("%d connections to runs of the class count for it, not 2", connected)
	}
}
