package runapi_test

import (
	"encoding/json"
	"errors"
	"net/http"
	"reflect"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/link/shortlink"
	"raftplay/server/replay"
	"raftplay/server/storage"
	"raftplay/web/webtest"
)

// A link opened on another server yields identical events and the same cursor, and the run can
// continue there.
func TestLinkReproducesRunOnAnotherServer(t *testing.T) {
	source, target := webtest.NewServer(t, nil), webtest.NewServer(t, nil)
	keys, p := source.StartForkedSession()
	for branch := 1; branch <= 2; branch++ {
		for _, key := range []string{keys.Key, keys.ViewKey} {
			l := source.Share(keys, key, branch, 7, false)
			if l.Run != "" {
				t.Errorf("got short link %q without requesting one", l.Run)
			}
			opened := target.Start(`{"link":"` + l.Link + `"}`)
			if opened.Cursor == nil || *opened.Cursor != 7 {
				t.Errorf("branch %d opens at %v", branch, opened.Cursor)
			}
			q := target.Open(opened.Session, opened.Key, nil)
			q.WaitForEvents(1, len(p.Journal[branch]))
			if a, b := strings.Join(p.Journal[branch], "\n"), strings.Join(q.Journal[1], "\n"); a != b {
				t.Fatalf("branch %d differs:\n%s\n--- and\n%s", branch, a, b)
			}
			q.RequireDone(q.Act(1, webtest.Campaign(3)))
		}
	}
}

// Requesting a short link twice yields the same ID, and the short link opens the same run.
func TestShortLinkIsStableAndOpensRun(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys, p := s.StartForkedSession()
	first := s.Share(keys, keys.ViewKey, 2, 11, true)
	if again := s.Share(keys, keys.Key, 2, 11, true); again != first || first.Run != shortlink.ID(first.Link) || len(first.Run) != 16 {
		t.Errorf("%+v, and then %+v", first, again)
	}
	opened := s.Start(`{"run":"` + first.Run + `"}`)
	if opened.Cursor == nil || *opened.Cursor != 11 {
		t.Errorf("the short link opens at %v, want 11", opened.Cursor)
	}
	q := s.Open(opened.Session, opened.ViewKey, nil)
	q.WaitForEvents(1, len(p.Journal[2]))

	s.HTTP.Client().CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	for path, want := range map[string]string{"/s/" + first.Run: "../#/k/" + first.Run, "/s/ABC": "../#/k/abc"} {
		resp, err := s.HTTP.Client().Get(s.HTTP.URL + path)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if got := resp.Header.Get("Location"); resp.StatusCode != http.StatusFound || got != want {
			t.Errorf("%s: status %d, redirects to %q", path, resp.StatusCode, got)
		}
	}
	for _, path := range []string{"/s/a%2Fb", "/s/%0d%0aX", "/s/" + strings.Repeat("a", 65)} {
		if status, text := s.Request(http.MethodGet, path, "", nil); status != http.StatusNotFound {
			t.Errorf("%s: status %d, %s", path, status, text)
		}
	}
}

// A run that has reached the event limit can still be shared as a short link and opened.
func TestLongestAllowedRunCanBeShared(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.Events = 3000 })
	keys := s.Start(`{"config":{"nodes":9,"timers":{"mode":"running"},"network":{"duplicatePercent":90}}}`)
	p := s.Open(keys.Session, keys.Key, nil)
	p.WaitForEvents(1, 9)
	var f webtest.Frame
	for f.Type != "rejected" {
		f = p.Act(1, map[string]any{"do": "run", "policy": "timed", "count": 500})
	}
	if f.Code != api.LimitReached || len(p.Journal[1]) < 1500 {
		t.Fatalf("after %d events: %+v", len(p.Journal[1]), f)
	}
	opened := s.Start(`{"run":"` + s.Share(keys, keys.ViewKey, 1, len(p.Journal[1]), true).Run + `"}`)
	q := s.Open(opened.Session, opened.Key, nil)
	q.WaitForEvents(1, len(p.Journal[1]))
	p.RequireSameEvents(q, 1)
}

// fullStore is a store on which writing and reading short links both fail.
type fullStore struct{ storage.Store }

func (fullStore) Put(string, []byte) error   { return storage.ErrFull }
func (fullStore) Get(string) ([]byte, error) { return nil, errors.New("disk timeout") }

// If the store is full, creating a short link fails with a hint to use the full link, which still
// works.
func TestFullStoreRejectsOnlyShortLinks(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.Store = fullStore{c.Store} })
	keys := s.Start(`{}`)
	path := "/api/sessions/" + keys.Session + "/link"
	status, text := s.Request(http.MethodPost, path, keys.Key, `{"branch":1,"short":true}`)
	if status != http.StatusServiceUnavailable || !strings.Contains(text, "share the full link instead") {
		t.Errorf("a short link: status %d, %s", status, text)
	}
	if status, text := s.Request(http.MethodPost, path, keys.Key, `{"branch":1}`); status != http.StatusOK {
		t.Errorf("a full link: status %d, %s", status, text)
	}
	s.ExpectCreateError(`{"run":"k7fzqdsbsm5onhrc"}`, "storage is unavailable", http.StatusServiceUnavailable)
}

// A link to a partly played scenario resumes its script. A link to a branch that left the script
// keeps the scenario's text but has no script.
func TestLinkResumesScenario(t *testing.T) {
	s := webtest.NewServer(t, nil)
	for _, body := range []string{
		`{"scenario":"first-election"}`,
		`{"source":"title: Mine\nsteps:\n  - campaign: N-1\n  - drain\n  - expect: {leaders: N-1}\n  - request: {node: N-1, command: set x 1}\n"}`,
	} {
		keys := s.Start(body)
		p := s.Open(keys.Session, keys.Key, nil)
		p.WaitForEvents(1, 3)
		for range 3 {
			p.RequireDone(p.Call(map[string]any{"do": "script", "branch": 1, "to": "step"}))
		}
		opened := s.Start(`{"link":"` + s.Share(keys, keys.Key, 1, 0, false).Link + `"}`)
		q := s.Open(opened.Session, opened.Key, nil)
		script := q.Welcome.Branches[0].Script
		if q.Welcome.Scenario == nil || q.Welcome.Scenario.Title != p.Welcome.Scenario.Title || script == nil || script.Step == 0 && script.Section == 0 {
			t.Fatalf("%s: %+v, %+v", body, q.Welcome.Scenario, script)
		}
		q.WaitForEvents(1, len(p.Journal[1]))
		p.RequireDone(p.Call(map[string]any{"do": "script", "branch": 1, "to": "end"}))
		q.RequireDone(q.Call(map[string]any{"do": "script", "branch": 1, "to": "end"}))
		p.RequireSameEvents(q, 1)

		p.RequireDone(p.Call(map[string]any{"do": "act", "branch": 1, "at": 3, "fork": true, "action": map[string]any{"do": "crash", "node": 2}}))
		forked := s.Start(`{"link":"` + s.Share(keys, keys.Key, 2, 0, false).Link + `"}`)
		b := s.Open(forked.Session, forked.Key, nil)
		if b.Welcome.Scenario == nil || b.Welcome.Branches[0].Script != nil {
			t.Errorf("%s: branch that left the script: %+v, %+v", body, b.Welcome.Scenario, b.Welcome.Branches[0].Script)
		}
	}
}

// An invalid link gets an error that explains the problem, and no session is created.
func TestInvalidLinksAreRejected(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.Nodes = 5 })
	keys, _ := s.StartForkedSession()
	good := s.Share(keys, keys.Key, 1, 7, false).Link
	opened, err := link.Unpack(good)
	if err != nil {
		t.Fatal(err)
	}
	seven := 7
	with := func(change func(*link.Run)) string {
		changed := opened
		change(&changed)
		payload, err := changed.Pack()
		if err != nil {
			t.Fatal(err)
		}
		return payload
	}
	const bad, impossible, none = http.StatusBadRequest, http.StatusUnprocessableEntity, http.StatusNotFound
	for _, c := range []struct {
		body, message string
		status        int
	}{
		{`{"link":""}`, "the link is empty", impossible},
		{`{"link":"` + good[:30] + `"}`, "the link is incomplete", impossible},
		{`{"link":"` + good + `AAAA"}`, "corrupted", impossible},
		{`{"link":"not a link"}`, "invalid link", impossible},
		{`{"link":"4abc"}`, "has an unsupported version", impossible},
		{`{"link":"` + with(func(r *link.Run) { r.Config.Nodes = &seven }) + `"}`, "nodes is 7, but the limit is 5", impossible},
		{`{"link":"` + with(func(r *link.Run) { r.Source = "title: [" }) + `"}`, "", impossible},
		{`{"run":"k7fzqdsbsm5onhrc"}`, "short link not found", none},
		{`{"run":""}`, "short link not found", none},
		{`{"run":"x","link":"y"}`, " one of ", bad},
		{`{"link":1}`, "invalid request body", bad},
		{`{"link":"` + strings.Repeat("1", 1200<<10) + `"}`, "too large", bad},
	} {
		s.ExpectCreateError(c.body, c.message, c.status)
		if status, text := s.Request(http.MethodPost, "/api/play", "", c.body); status != c.status || !strings.Contains(text, c.message) {
			t.Errorf("POST /api/play %.60s: status %d, %s", c.body, status, text)
		}
	}
	for body, message := range map[string]string{
		`{"branch":9,"cursor":1}`:    "branch 9 does not exist",
		`{"branch":1,"cursor":1000}`: "event 1000 does not exist",
		`{"branch":1,"cursor":-1}`:   "event -1 does not exist",
		`{"branch":1,"moment":1}`:    "moment",
		``:                           "invalid request body",
	} {
		status, text := s.Request(http.MethodPost, "/api/sessions/"+keys.Session+"/link", keys.Key, body)
		if status < 400 || status > 499 || !strings.Contains(text, message) {
			t.Errorf("%s: status %d, %s", body, status, text)
		}
	}
	if status, _ := s.Request(http.MethodPost, "/api/sessions/"+keys.Session+"/link", "wrong", `{"branch":1,"cursor":1}`); status != http.StatusForbidden {
		t.Errorf("invalid key: status %d", status)
	}
	if stats, _ := s.Config.Store.Stats(); stats.Sessions != 1 {
		t.Error("an invalid link created a session")
	}
}

// A link whose replay diverges still opens, both in a session and through /api/play, and reports
// where it diverges.
func TestDivergedLinkOpensAndReportsDivergence(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys, _ := s.StartForkedSession()
	r, err := link.Unpack(s.Share(keys, keys.Key, 1, 7, false).Link)
	if err != nil {
		t.Fatal(err)
	}
	r.BehaviorVersion, r.Cursor = "0", 1000
	r.Actions = append(r.Actions[:2:2], sim.Action{Do: sim.Deliver, Message: 999})
	payload, err := r.Pack()
	if err != nil {
		t.Fatal(err)
	}
	body := `{"link":"` + payload + `"}`
	opened := s.Start(body)
	p := s.Open(opened.Session, opened.Key, nil)
	b := p.Welcome.Branches[0]
	d := b.Divergence
	if d == nil || d.Version != "0" || d.Action != 3 || d.Event != b.Length+1 ||
		!strings.Contains(d.Text, "behavior version 0, which this program does not support") || *opened.Cursor != b.Length {
		t.Errorf("got divergence %+v with cursor %d of %d events", d, *opened.Cursor, b.Length)
	}
	status, text := s.Request(http.MethodPost, "/api/play", "", body)
	var played replay.Replay
	if err := json.Unmarshal([]byte(text), &played); err != nil || status != http.StatusOK {
		t.Fatalf("status %d: %v", status, err)
	}
	if !reflect.DeepEqual(played.Divergence, b.Divergence) || played.Cursor != b.Length || played.Events.Len() != b.Length {
		t.Errorf("/api/play returned divergence %+v with %d events and cursor %d", played.Divergence, played.Events.Len(), played.Cursor)
	}
}

// A corrupted short link is reported as an internal error, not as missing or temporarily
// unavailable.
func TestCorruptedShortLinkIsReported(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.Store, c.Log = webtest.CorruptedStore{Store: c.Store}, webtest.DiscardLog })
	s.ExpectCreateError(`{"run":"k7fzqdsbsm5onhrc"}`, "this short link is corrupted: ask its author", http.StatusInternalServerError)
}
