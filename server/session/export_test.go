package session

import (
	"slices"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/tests/testenv"
)

// A link from the middle of a lesson goes on with the lesson, in another server
// and after that one was restarted; one that has left the lesson only has its words.
func TestLinksGoOnWithTheirLesson(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	story, err := scenarios.Load("first-election")
	if err != nil {
		t.Fatal(err)
	}
	s, r := lesson(t, h, story)
	done, err := r.Do(PlayScript{Branch: 1, To: OneSection})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := r.Do(act(1, done.Length, sim.Action{Do: sim.Crash, Node: 3})); err != nil {
		t.Fatal(err)
	}
	for branch, goesOn := range map[int]bool{1: true, 2: false} {
		passed, err := s.Link(nil, s.ViewKey, branch, 1)
		if err != nil || passed.Scenario != "first-election" || passed.Source != "" {
			t.Fatalf("%+v: %v", passed, err)
		}
		dir := t.TempDir()
		other := hubOf(api.DefaultLimits(), open(t, dir))
		opened, _, err := other.StartRun(nil, passed)
		if err != nil {
			t.Fatal(err)
		}
		play := attach(t, opened, opened.Key, nil)
		if _, err := play.Do(PlayScript{Branch: 1, To: OneStep}); (err == nil) != goesOn {
			t.Errorf("branch %d goes on: %v", branch, err)
		}
		if _, err := play.Do(NameBranch{Branch: 1, Name: "opened"}); err != nil {
			t.Fatal(err)
		}
		play.Leave()
		was := seen(t, opened)
		other.Close()
		other = hubOf(api.DefaultLimits(), open(t, dir))
		defer other.Close()
		again, err := other.Session("", opened.ID)
		if err != nil {
			t.Fatal(err)
		}
		if now := seen(t, again); !slices.Equal(now, was) || !strings.Contains(now[0], story.Title) {
			t.Errorf("branch %d: after a restart it shows %q, and showed %q", branch, now, was)
		}
	}
}

// A session links its scenario by name only while the library has the same text.
func TestLinksCarryTheirScenario(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	story, err := scenarios.Load("first-election")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ name, text, scenario, source string }{
		{story.Name, story.Text, story.Name, ""},
		{story.Name, story.Text + "# mine\n", "", story.Text + "# mine\n"},
		{"mine", story.Text, "", story.Text},
	} {
		own := *story
		own.Name, own.Text = c.name, c.text
		s, r := lesson(t, h, &own)
		shared, err := s.Link(nil, s.Key, 1, 0)
		if err != nil || shared.Scenario != c.scenario || shared.Source != c.source {
			t.Errorf("%s with %d bytes: the link has the scenario %q and %d bytes of source: %v", c.name, len(c.text), shared.Scenario, len(shared.Source), err)
		}
		r.Leave()
	}
}

// What was taken from a session stands still while the session goes on.
func TestDocumentsStandStill(t *testing.T) {
	testenv.SkipIfShort(t)
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	acts(t, s, 1, timeout)
	doc, err := s.Document(nil, s.Key, 1)
	if err != nil {
		t.Fatal(err)
	}
	events := doc.Journal.Len()
	acts(t, s, 1, drain)
	if doc.Journal.Len() != events || len(doc.Actions.([]sim.Action)) != 1 {
		t.Errorf("it has %d events of %d, and the actions %v", doc.Journal.Len(), events, doc.Actions)
	}
}

// Written as a scenario, a branch of a lesson has its own rules and the lesson's words.
func TestScenariosOfBranchesWithRules(t *testing.T) {
	testenv.SkipIfShort(t)
	h := newHub(nil)
	defer h.Close()
	story, err := scenarios.Load("first-election")
	if err != nil {
		t.Fatal(err)
	}
	s, r := lesson(t, h, story)
	defer r.Leave()
	if _, err := r.Do(PlayScript{Branch: 1, To: OneSection}); err != nil {
		t.Fatal(err)
	}
	if _, err := playAgain(t, s, 1, map[string]bool{"persistsVote": false}); err != nil {
		t.Fatal(err)
	}
	for id, persists := range map[int]bool{1: true, 2: false} {
		source, err := s.Scenario(nil, s.Key, id)
		if err != nil {
			t.Fatal(err)
		}
		written, err := scenarios.Parse("saved.yaml", source)
		if err != nil || written.Title != story.Title || written.Config.Rules.PersistsVote != persists {
			t.Errorf("branch %d: %v\n%s", id, err, source)
		}
	}
}

// Whoever asks for what is not there, or without a key, is told so.
func TestWhatCannotBeExported(t *testing.T) {
	testenv.SkipIfShort(t)
	h := newHub(nil)
	defer h.Close()
	s := start(t, h)
	ask := func(what, key string, id int, code api.Code) {
		t.Helper()
		_, document := s.Document(nil, key, id)
		_, shared := s.Link(nil, key, id, 0)
		_, scenario := s.Scenario(nil, key, id)
		for _, err := range []error{document, shared, scenario} {
			if api.CodeOf(err) != code {
				t.Errorf("%s: %v, want %s", what, err, code)
			}
		}
	}
	ask("no branch", s.Key, 0, api.NotFound)
	ask("no branch yet", s.Key, 2, api.NotFound)
	ask("a wrong key", s.ID, 1, api.Rights)
	if _, err := s.Info(s.ID); api.CodeOf(err) != api.Rights {
		t.Errorf("what the session is: %v", err)
	}
	for _, cursor := range []int{-1, 4} {
		if _, err := s.Link(nil, s.Key, 1, cursor); api.CodeOf(err) != api.Stale {
			t.Errorf("a link to event %d of 3: %v", cursor, err)
		}
	}
	if _, err := s.Link(nil, s.Key, 1, 3); err != nil {
		t.Errorf("a link to the last event: %v", err)
	}
	s.end(api.Ending{Code: api.CloseEnded, Why: "put away"})
	<-s.over
	ask("a session that is over", s.Key, 1, api.Limit)
	if _, err := s.Info(s.Key); err != ErrOver {
		t.Errorf("what the session is that is over: %v", err)
	}
}
