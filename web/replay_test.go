package web

import (
	"net/http"
	"strings"
	"testing"

	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/replay"
	"raftplay/tests/testenv"
)

func (s *site) play(body any) replay.Replay {
	s.t.Helper()
	var p replay.Replay
	s.ask(http.StatusOK, http.MethodPost, "/api/play", "", body, &p)
	return p
}

// A link is played without a session: the events are those of the session that it
// was made of.
func TestPlayLinks(t *testing.T) {
	s := newSite(t, nil)
	keys, p := s.lively()
	l := s.share(keys, keys.Key, 2, 8, true)
	for _, body := range []map[string]string{{"link": l.Link}, {"run": l.Run}, {"link": l.Link}} {
		played := s.play(body)
		var events []string
		for _, e := range played.Events.All() {
			events = append(events, string(e))
		}
		if a, b := strings.Join(p.journal[2], "\n"), strings.Join(events, "\n"); a != b || played.Cursor != 8 || played.Scenario != nil {
			t.Errorf("%v: at %d:\n%s\n--- and\n%s", body, played.Cursor, a, b)
		}
		if c, err := played.Config.Config(); err != nil || c.Nodes != 5 || c.Seed != 9 || !strings.Contains(strings.Join(played.Table, ""), "NEW ROLE") {
			t.Errorf("%v: %v, %+v\n%s", body, err, c, played.Table)
		}
	}
	if _, metrics := s.request(http.MethodGet, "/metrics", "", nil); !strings.Contains(metrics, "raftplay_sessions 1\n") {
		t.Error("playing started a session")
	}
}

// Every scenario of the library comes as it should when its text is played, and
// so does the link of its session; every step has its place.
func TestPlayScenarios(t *testing.T) {
	testenv.SkipIfShort(t)
	s := newSite(t, nil)
	for _, name := range scenarios.List() {
		text, err := scenarios.Source(name)
		if err != nil {
			t.Fatal(err)
		}
		played := s.play(map[string]string{"source": string(text)})
		if played.Scenario == nil || played.Cursor != played.Events.Len() || len(played.Failures)+len(played.Mistakes) > 0 || len(played.Results) == 0 {
			t.Errorf("%s: %d events, looked at %d, failures %q, mistakes %v, %d results", name, played.Events.Len(), played.Cursor, played.Failures, played.Mistakes, len(played.Results))
		}
		last := 0
		for _, step := range played.Steps {
			if step.Events < last || step.Step > 0 && step.Line == 0 {
				t.Errorf("%s: %+v after event %d", name, step, last)
			}
			last = step.Events
		}
		if last != played.Events.Len() {
			t.Errorf("%s: the last step ends at event %d of %d", name, last, played.Events.Len())
		}

		keys := s.start(`{"scenario":"` + name + `"}`)
		p := s.open(keys.Session, keys.Key, nil)
		p.must(p.ask(map[string]any{"do": "script", "branch": 1, "to": "end"}))
		linked := s.play(map[string]string{"link": s.share(keys, keys.Key, 1, 2, false).Link})
		if linked.Events.Len() != played.Events.Len() || len(linked.Results) != len(played.Results) || linked.Scenario == nil || linked.Scenario.Title != played.Scenario.Title {
			t.Errorf("%s: its link has %d events and %d results instead of %d and %d", name, linked.Events.Len(), len(linked.Results), played.Events.Len(), len(played.Results))
		}
	}
}

// Mistakes in a text are part of the answer; what cannot be played at all is an error.
func TestPlayMistakes(t *testing.T) {
	s := newSite(t, func(l *api.Limits) { l.Nodes = 3 })
	p := s.play(map[string]string{"source": "title: T\nsteps:\n  - fly: N-1\n"})
	if len(p.Mistakes) != 1 || p.Mistakes[0].Line != 3 || p.Mistakes[0].Column != 5 {
		t.Errorf("%+v", p.Mistakes)
	}
	if status, text := s.request(http.MethodPost, "/api/play", "", `{"source":"title: T\nnodes: 5\nsteps: [drain]\n"}`); status != http.StatusUnprocessableEntity || !strings.Contains(text, "this server allows 3") {
		t.Errorf("status %d, %s", status, text)
	}
	for _, body := range []string{`{}`, `{"source":"x","link":"y"}`} {
		if status, text := s.request(http.MethodPost, "/api/play", "", body); status != http.StatusBadRequest || !strings.Contains(text, "one of them") {
			t.Errorf("%s: status %d, %s", body, status, text)
		}
	}
}
