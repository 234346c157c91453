package runapi

import (
	"bytes"
	"encoding/json"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	_ "raftplay/raft/external/builtin"
	"raftplay/server/access"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/session"
	"raftplay/server/storage/kv"
	"raftplay/web/backend"
	"raftplay/web/library"
)

// newTestAPI returns an API with low limits, so that no input is expensive to run. Its log must stay free of errors.
func newTestAPI(t testing.TB, links Links) *API {
	limits := api.DefaultLimits()
	limits.RequestRate, limits.Events, limits.PolicySteps, limits.Nodes = 1e6, 300, 50, 5
	log := slog.New(slog.NewTextHandler(failingWriter{}, &slog.HandlerOptions{Level: slog.LevelError}))
	hub := session.NewHub(session.Options{Limits: limits, Log: log, Store: kv.NewMemory(64 << 20)})
	a := New(Options{Hub: hub, Library: library.New(library.Options{Limits: limits}), Links: links, Log: log})
	t.Cleanup(a.Close)
	return a
}

// failingWriter ends the test binary when it is written to, which also makes a fuzzer record its input.
type failingWriter struct{}

func (failingWriter) Write(text []byte) (int, error) {
	panic("unexpected error in the log: " + string(text))
}

// serve sends a request to a path below that of call's session.
func serve(a *API, call backend.Call, method, path, body string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, strings.TrimSuffix("/api/sessions/"+call.Session.ID, "/")+path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/json")
	resp := httptest.NewRecorder()
	a.Serve(resp, r, call)
	return resp
}

func startFrom(t testing.TB, a *API, body string) (editor, viewer backend.Call) {
	t.Helper()
	var keys sessionKeys
	if resp := serve(a, backend.Call{}, http.MethodPost, "", body); resp.Code != http.StatusCreated || json.Unmarshal(resp.Body.Bytes(), &keys) != nil {
		t.Fatalf("status %d: %s", resp.Code, resp.Body)
	}
	id := access.Session{ID: keys.Session}
	return backend.Call{Session: id, Key: keys.Key}, backend.Call{Session: id, Key: keys.ViewKey}
}

// start starts the default cluster and returns a call with its edit key.
func start(t testing.TB, a *API) backend.Call {
	t.Helper()
	editor, _ := startFrom(t, a, `{}`)
	return editor
}

func describe(a *API, call backend.Call) string {
	return serve(a, call, http.MethodGet, "", "").Body.String()
}

func TestHandlersMatchTheBackendsRoutes(t *testing.T) {
	var want []string
	for _, route := range backend.Routes {
		want = append(want, route.Method+" "+route.Pattern)
	}
	slices.Sort(want)
	if got := slices.Sorted(maps.Keys(handlers)); !slices.Equal(got, want) {
		t.Errorf("there are handlers for %q, want %q", got, want)
	}
}

// The front charges a response by its Content-Length.
func TestResponsesHaveContentLength(t *testing.T) {
	a := newTestAPI(t, nil)
	call := start(t, a)
	for _, path := range []string{"", "/violations", "/export?format=json", "/export?format=unknown"} {
		if resp := serve(a, call, http.MethodGet, path, ""); resp.Result().ContentLength != int64(resp.Body.Len()) {
			t.Errorf("%q: Content-Length is %d for %d bytes", path, resp.Result().ContentLength, resp.Body.Len())
		}
	}
}

// Even with the edit key, Ask changes nothing.
func TestAskAnswersOnlyQuestions(t *testing.T) {
	a := newTestAPI(t, nil)
	call := start(t, a)
	before := describe(a, call)
	for frame, want := range map[string]string{
		`{"do":"explain","id":4,"branch":1}`:                    `"type":"done","id":4`,
		`{"do":"explain","id":4,"branch":9}`:                    `"code":"not-found"`,
		`{"do":"name","id":4,"branch":1,"name":"mine"}`:         `"code":"forbidden"`,
		`{"do":"lookahead","id":4,"branch":1,"at":3,"moves":1}`: `"code":"forbidden"`,
		`{"do":"fly"}`: `"code":"malformed"`,
	} {
		if resp := a.Ask(t.Context(), call, []byte(frame)); !strings.Contains(string(resp.Frame), want) {
			t.Errorf("%s: got %s, want %s", frame, resp.Frame, want)
		}
	}
	if after := describe(a, call); after != before {
		t.Errorf("the session changed to %s", after)
	}
}

func TestLockRejectsChangesButNotQuestions(t *testing.T) {
	a := newTestAPI(t, nil)
	conn, _, err := a.Join(t.Context(), start(t, a), backend.Hello{})
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Leave()
	for frame, isLocked := range map[string]bool{
		`{"do":"explain","branch":1}`: false, `{"do":"name","branch":1,"name":"mine"}`: true, `{"do":"lookahead","branch":1,"at":3,"moves":1}`: true,
	} {
		if resp := conn.Execute([]byte(frame), "hands off"); bytes.Contains(resp.Frame, []byte("hands off")) != isLocked {
			t.Errorf("%s: got %s", frame, resp.Frame)
		}
	}
}

// A call that the front admitted before the presentation began must not reveal the answers to a later call.
func TestDelayedCallDoesNotEndPresentation(t *testing.T) {
	a := newTestAPI(t, nil)
	_, earlier := startFrom(t, a, `{"source":"title: T\nsteps: [question: {prompt: P, node: N-1, explanation: SECRET, incorrect: I}]"}`)
	later := earlier
	later.IsPresented = true
	err := a.withSession(t.Context(), later, func(sess *session.Session) error {
		describe(a, earlier)
		p, welcome, err := sess.Join(t.Context(), later.Owner, later.Key, nil)
		if err != nil {
			return err
		}
		p.Leave()
		if bytes.Contains(welcome, []byte("SECRET")) {
			t.Error("the viewer of a presented session received the answer")
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if _, welcome, err := a.Join(t.Context(), earlier, backend.Hello{}); err != nil || !bytes.Contains(welcome, []byte("SECRET")) {
		t.Errorf("after the presentation: %v, %s", err, welcome)
	}
}

// brokenLinks is at its rate limit, and panics when a link is loaded.
type brokenLinks struct{}

func (brokenLinks) Save(fairshare.Owner, string) (string, error) {
	return "", api.Errorf(api.RateLimited, "too many links")
}

func (brokenLinks) Load(string) (string, error) { panic("oh") }

func TestRateLimitRejectsOnlyShortLinks(t *testing.T) {
	a := newTestAPI(t, brokenLinks{})
	call := start(t, a)
	if resp := serve(a, call, http.MethodPost, "/link", `{"branch":1,"short":true}`); resp.Code != 429 || resp.Header().Get("Retry-After") != "3600" {
		t.Errorf("a short link: status %d, %v", resp.Code, resp.Header())
	}
	if resp := serve(a, call, http.MethodPost, "/link", `{"branch":1}`); resp.Code != http.StatusOK {
		t.Errorf("a full link: status %d", resp.Code)
	}
}

func TestPanicFailsOnlyItsRequest(t *testing.T) {
	a := newTestAPI(t, brokenLinks{})
	var log strings.Builder
	a.log = slog.New(slog.NewTextHandler(&log, nil))
	if resp := serve(a, backend.Call{}, http.MethodPost, "", `{"run":"x"}`); resp.Code != http.StatusInternalServerError {
		t.Errorf("status %d, %s", resp.Code, resp.Body)
	}
	if _, err := a.Grade(t.Context(), fairshare.Local, backend.Attempt{Run: new("x")}); api.CodeOf(err) != api.Internal {
		t.Errorf("grading returned %v", err)
	}
	if strings.Count(log.String(), "cause=oh stack=") != 2 {
		t.Errorf("the log lacks the panics: %s", &log)
	}
	start(t, a)
}

// FuzzFrames checks that every frame gets exactly one response and affects only its own session.
func FuzzFrames(f *testing.F) {
	a := newTestAPI(f, nil)
	other := start(f, a)
	before := describe(a, other)
	samples, err := filepath.Glob("../testdata/frames/page-*.json")
	if err != nil || len(samples) == 0 {
		f.Fatal("no sample frames")
	}
	for _, name := range samples {
		text, err := os.ReadFile(name)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(text)
	}
	for _, action := range []string{
		`{"do":"request","node":1,"command":"set x 1","hold":"both"}`,
		`{"do":"edit","node":2,"edit":{"term":9,"vote":1,"truncateFrom":1},"clear":"both"}`,
		`{"do":"network","network":{"latency":[1,9],"lossPercent":100}}`,
		`{"do":"reorder","message":1,"after":2}`,
		`{"do":"duplicate","message":1}`,
		`{"do":"isolate","node":3,"keep":true}`,
		`{"do":"timers","running":true}`,
		`{"do":"crash","node":1}`,
		`{"do":"delay","message":1,"ms":-1}`,
	} {
		f.Add([]byte(`{"do":"act","id":1,"branch":1,"at":3,"action":` + action + `}`))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		call := start(t, a)
		conn, _, err := a.Join(t.Context(), call, backend.Hello{})
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Leave()
		for range 2 {
			resp := conn.Execute(text, "")
			var frame api.RejectedFrame
			if err := json.Unmarshal(resp.Frame, &frame); err != nil || (frame.Type == "done") != (resp.Rejection == nil) {
				t.Fatalf("%q got the response %s: %v", text, resp.Frame, err)
			}
			if resp.Rejection != nil && (frame.Message == "" || frame.Code == "") {
				t.Fatalf("%q was rejected without a reason: %s", text, resp.Frame)
			}
		}
		for _, method := range []string{http.MethodGet, http.MethodDelete} {
			if resp := serve(a, call, method, "", ""); resp.Code >= 300 {
				t.Fatalf("%q corrupted its session: %s", text, resp.Body)
			}
		}
		if now := describe(a, other); now != before {
			t.Fatalf("an unrelated session changed:\n%s\nwas\n%s", now, before)
		}
	})
}
