package classapi_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"raftplay/raft/export"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/web/webtest"
)

func TestLocalChallengeIsPrivate(t *testing.T) {
	s := webtest.NewServer(t, nil)
	source := strings.Replace(webtest.LocalChallenge, "[timeout: N-2, drain]", "[timeout: N-2, drain, expect: {log: [1 set SECRET 1]}]", 1)
	s.AddLocalScenarios(map[string]string{"task.yaml": source})
	byName := s.Start(`{"scenario":"task","section":9}`)
	payload := s.Share(byName, byName.Key, 1, 0, false).Link
	for _, path := range []string{"/api/scenarios", "/api/local-scenarios", "/api/scenarios/task", "/api/scenarios/task/run"} {
		if status, text := s.Request(http.MethodGet, path, "", nil); status != http.StatusOK || strings.Contains(text, "SECRET") {
			t.Errorf("%s: status %d, %.300s", path, status, text)
		}
	}
	status, text := s.Request(http.MethodGet, "/api/scenarios/task/solution", "", nil)
	if status != http.StatusForbidden || !strings.Contains(text, "publishSolution") {
		t.Errorf("solution: status %d, %s", status, text)
	}
	s.Restart(func(c *webtest.Config) { c.LocalOnly = true })
	if _, text := s.Request(http.MethodGet, "/api/scenarios/task", "", nil); !strings.Contains(text, "SECRET") {
		t.Errorf("a local-only server does not give the source to the editor: %s", text)
	}
	s.Restart(func(c *webtest.Config) { c.LocalOnly = false })
	sessions := []webtest.SessionKeys{byName, s.Start(`{"scenario":"task"}`), s.Start(`{"link":"` + payload + `"}`)}
	s.AddLocalScenarios(map[string]string{"task.yaml": source + "# edited\n"})
	for _, keys := range sessions {
		if text := readExports(s, keys.Session, keys.Key); strings.Contains(text, "SECRET") {
			t.Errorf("an export or a link has the solution: %.300s", text)
		}
	}
}

func TestErrorsDoNotQuoteSolution(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.AddLocalScenarios(map[string]string{"task.yaml": strings.Replace(webtest.LocalChallenge, "[timeout: N-2, drain]", "[timeout N-2 SECRET]", 1)})
	for _, localOnly := range []bool{false, true} {
		s.Restart(func(c *webtest.Config) { c.LocalOnly = localOnly })
		for _, path := range []string{"/api/local-scenarios", "/api/scenarios/task", "/api/scenarios/task/run", "/api/scenarios/task/solution"} {
			if _, text := s.Request(http.MethodGet, path, "", nil); strings.Contains(text, "SECRET") != localOnly {
				t.Errorf("%s, local only = %v: %.300s", path, localOnly, text)
			}
		}
	}
}

func TestModelCheckerDoesNotSolvePrivateChallenge(t *testing.T) {
	s := webtest.NewServer(t, nil)
	for option, want := range map[string]int{"": http.StatusForbidden, "publishSolution: true, ": http.StatusOK} {
		s.AddLocalScenarios(map[string]string{"task.yaml": strings.Replace(webtest.LocalChallenge, "difficulty:", option+"difficulty:", 1)})
		keys := s.Start(`{"scenario":"task"}`)
		status, text := s.Request(http.MethodPost, "/api/sessions/"+keys.Session+"/search", keys.Key,
			`{"branch":1,"goal":"the challenge is solved","budget":{"timeouts":1}}`)
		if status != want {
			t.Errorf("%q: status %d, want %d: %.300s", option, status, want, text)
		}
	}
}

// readExports returns everything that a session's key gives access to over HTTP, including the
// content of its share link and the result of playing that link.
func readExports(s *webtest.Server, session, key string) string {
	s.T.Helper()
	payload := s.Share(webtest.SessionKeys{Session: session}, key, 1, 0, false).Link
	run, err := link.Unpack(payload)
	if err != nil {
		s.T.Fatal(err)
	}
	_, all := s.Request(http.MethodPost, "/api/play", "", map[string]string{"link": payload})
	paths := []string{"", "/violations", "/export?format=html", "/export?format=scenario"}
	for format := range export.Extensions {
		paths = append(paths, "/export?format="+format)
	}
	for _, path := range paths {
		status, text := s.Request(http.MethodGet, "/api/sessions/"+session+path, key, nil)
		if status != http.StatusOK {
			s.T.Errorf("%s: status %d, %s", path, status, text)
		}
		all += text
	}
	return run.Source + all
}

func TestRequestThatClosesConnectionGetsResponse(t *testing.T) {
	s := webtest.NewServer(t, nil)
	for range 10 {
		keys := s.CreateClass(`{"title":"Week 5"}`)
		s.ConnectToClass(keys.Class, s.JoinClassAs(keys.Class, "Lynx").Key).MustCall(`{"do":"leave"}`)
		s.ConnectToClass(keys.Class, keys.Key).MustCall(`{"do":"close"}`)
	}
}

// markedLesson marks its answers with ANSWER, and the text after its first question with LATER.
const markedLesson = `title: Quiz
sections:
  - title: One
    steps:
      - timeout: N-1
      - question: {prompt: Which message?, message: {to: N-2}, explanation: "*ANSWER*", incorrect: ANSWER}
      - repeat: {count: 2, steps: [expect: {log: [1 set LATER 1]}]}
      - drain
  - title: LATER
    text: "*LATER*"
    uses: [LATER]
    steps:
      - question:
          prompt: Who LATER?
          choices:
            - {correct: A, explanation: "*ANSWER*", outcome: {leaders: N-1}}
            - {incorrect: B, explanation: ANSWER, outcome: {log: [1 set ANSWER 1]}}
      - expect: {log: [1 set ANSWER 1]}
`

// frameRecorder connects to a session and returns a function that sends a request and returns the
// text of all frames up to its response.
func frameRecorder(s *webtest.Server, session, key string) func(request string) string {
	conn, all := s.Dial(session), ""
	if err := conn.WriteJSON(map[string]any{"do": "hello", "version": api.Version, "key": key}); err != nil {
		s.T.Fatal(err)
	}
	return func(request string) string {
		err := conn.WriteMessage(websocket.TextMessage, []byte(request))
		for err == nil {
			var text []byte
			webtest.SetReadTimeout(conn)
			_, text, err = webtest.ReadSkippingKeepalives(conn)
			if all += string(text); strings.HasPrefix(string(text), `{"type":"done"`) || strings.HasPrefix(string(text), `{"type":"rejected"`) {
				return all
			}
		}
		s.T.Fatal(err)
		return ""
	}
}

func TestStudentsDoNotReceiveAnswers(t *testing.T) {
	const play, playAll = `{"do":"script","branch":1,"to":"end","stopAtQuestions":true}`, `{"do":"script","branch":1,"to":"end"}`
	answers := regexp.MustCompile(`ANSWER|"correct":true|"questions":\[[^\]]*"message"`)
	s := webtest.NewServer(t, nil)
	s.AddLocalScenarios(map[string]string{"quiz.yaml": markedLesson})
	keys := s.CreateClass(`{"title":"Week 5"}`)
	teacher, student := s.ConnectToClass(keys.Class, keys.Key), s.JoinClassAs(keys.Class, "Lynx")
	check := func(route, text string, wantLater bool) {
		t.Helper()
		if found, later := answers.FindString(text), strings.Contains(text, "LATER"); found != "" || later != wantLater {
			t.Errorf("%s: found the answer %q; has later text = %v, want %v", route, found, later, wantLater)
		}
	}
	for name, stage := range map[string]webtest.SessionKeys{
		"local file":        s.StartInClass(keys.Class, keys.Key, `{"scenario":"quiz"}`),
		"source":            s.StartInClass(keys.Class, keys.Key, map[string]string{"source": markedLesson}),
		"without class key": s.Start(`{"scenario":"quiz"}`),
	} {
		teacher.MustCall(`{"do":"teacher-view","session":"` + stage.Session + `","viewKey":"` + stage.ViewKey + `"}`)
		present, watch := frameRecorder(s, stage.Session, stage.Key), frameRecorder(s, stage.Session, stage.ViewKey)
		check(name+", at the start", watch(play), false)
		if text := present(play); !strings.Contains(text, "ANSWER") {
			t.Errorf("%s: the teacher does not get the answers", name)
		}
		check(name+", at the first question", watch(play)+frameRecorder(s, stage.Session, stage.ViewKey)(play)+readExports(s, stage.Session, stage.ViewKey), false)
		copied := s.StartInClass(keys.Class, student.Key, map[string]string{"link": s.Share(stage, stage.ViewKey, 1, 0, false).Link})
		check(name+", student's copy", frameRecorder(s, copied.Session, copied.Key)(playAll), false)
		present(play)
		check(name+", at the second question", watch(play), true)
		check(name+", exports at the second question", readExports(s, stage.Session, stage.ViewKey), true)
	}
	for _, body := range []string{`{"scenario":"quiz"}`, `{"scenario":"quiz","section":9}`} {
		own := s.StartInClass(keys.Class, student.Key, body)
		act := frameRecorder(s, own.Session, own.Key)
		check("student's session "+body, act(playAll)+act(playAll)+readExports(s, own.Session, own.Key), false)
	}
	stage := s.StartInClass(keys.Class, keys.Key, map[string]string{"source": webtest.LocalChallenge + "# ANSWER\n"})
	check("challenge from the editor", readExports(s, stage.Session, stage.ViewKey), false)
}

func TestLockAppliesToStudentsOwnRuns(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5"}`)
	teacher, student := s.ConnectToClass(keys.Class, keys.Key), s.JoinClassAs(keys.Class, "Lynx")
	own, stage := s.StartInClass(keys.Class, student.Key, `{}`), s.StartInClass(keys.Class, keys.Key, `{}`)
	connected, timeout := s.Open(own.Session, own.Key, nil), map[string]any{"do": "timeout", "node": 1}
	teacher.MustCall(`{"do":"lock","on":true}`)
	for _, p := range []*webtest.SessionClient{connected, s.Open(own.Session, own.Key, nil)} {
		p.WaitForEvents(1, p.Branches[1].Length)
		if f := p.Act(1, timeout); !strings.Contains(f.Message, "locked") {
			t.Errorf("a student's action during the lock: %+v", f)
		}
	}
	if _, text := s.Request(http.MethodPost, "/api/sessions", keys.Class+"."+student.Key, `{}`); !strings.Contains(text, "locked") {
		t.Errorf("a student's new session during the lock: %s", text)
	}
	presenter := s.Open(stage.Session, stage.Key, nil)
	presenter.WaitForEvents(1, presenter.Branches[1].Length)
	presenter.RequireDone(presenter.Act(1, timeout))
	teacher.MustCall(`{"do":"lock","on":false}`)
	connected.RequireDone(connected.Act(1, timeout))
}
