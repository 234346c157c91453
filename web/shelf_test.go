package web

import (
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftplay/scenarios/watch"
)

const ownLesson = "title: Own\nsections:\n  - title: One\n    steps: [timeout: N-1, drain]\n  - title: Two\n    steps: [crash: N-2]\n"

// withShelf gives a site the scenarios of a directory, which it returns.
func (s *site) withShelf(files map[string]string) (dir string) {
	s.t.Helper()
	dir = s.t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			s.t.Fatal(err)
		}
	}
	opened, err := watch.Open([]string{dir}, slog.New(slog.DiscardHandler))
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(opened.Close)
	s.Shelf = opened
	return dir
}

// Own scenarios stand before those of the library, or alone, and play as these do.
func TestOwnScenariosAreInTheGallery(t *testing.T) {
	s := newSite(t, nil)
	if status, _ := s.request(http.MethodGet, "/api/shelf", "", nil); status != http.StatusNoContent {
		t.Errorf("without files the shelf has status %d", status)
	}
	s.withShelf(map[string]string{"own.yaml": ownLesson, "wrong.yaml": "title: T\nsteps: [dance]\n"})
	var cards []scenarioCard
	s.ask(http.StatusOK, http.MethodGet, "/api/scenarios", "", nil, &cards)
	if own, wrong := cards[0], cards[1]; len(cards) < 10 || !own.Own || own.Title != "Own" || len(own.Happens) == 0 || wrong.Title != "wrong.yaml" || wrong.Mistakes != 1 || cards[2].Own {
		t.Errorf("the gallery begins with %+v", cards[:3])
	}
	s.OnlyShelf = true
	if s.ask(http.StatusOK, http.MethodGet, "/api/scenarios", "", nil, &cards); len(cards) != 2 {
		t.Errorf("alone they are %d", len(cards))
	}
	if status, text := s.request(http.MethodGet, "/api/scenarios/wrong", "", nil); status != http.StatusUnprocessableEntity || !strings.Contains(text, `"file":"wrong.yaml","line":2,"column":9`) {
		t.Errorf("one with a mistake: status %d, %s", status, text)
	}
	if status, text := s.request(http.MethodGet, "/api/scenarios/own/run", "", nil); status != http.StatusOK || !strings.Contains(text, `"title":"Own"`) {
		t.Errorf("its run: status %d, %.200s", status, text)
	}
}

// Whoever waits for the next edition gets it when a file is saved.
func TestTheShelfTellsOfASave(t *testing.T) {
	s := newSite(t, nil)
	dir := s.withShelf(map[string]string{"own.yaml": ownLesson})
	var before, after shelfAnswer
	s.ask(http.StatusOK, http.MethodGet, "/api/shelf", "", nil, &before)
	if err := os.WriteFile(filepath.Join(dir, "own.yaml"), []byte("title: ["), 0o644); err != nil {
		t.Fatal(err)
	}
	s.ask(http.StatusOK, http.MethodGet, "/api/shelf?after="+itoa(before.Edition), "", nil, &after)
	if was, is := before.Scenarios[0], after.Scenarios[0]; after.Edition == before.Edition || was.Saved == is.Saved || len(is.Mistakes) == 0 {
		t.Errorf("it was %+v, and is %+v", before, after)
	}
}

// A link to a run of an own scenario is short: it has no words. Here they are found again.
func TestTheWordsOfAnOwnScenarioStayHere(t *testing.T) {
	here, there := newSite(t, nil), newSite(t, nil)
	here.withShelf(map[string]string{"own.yaml": ownLesson})
	keys := here.start(`{"scenario":"own","section":1,"step":2}`)
	shared := here.share(keys, keys.Key, 1, *keys.Cursor, false)
	if shared.Stay != "own.yaml" {
		t.Errorf("the words stay of %q", shared.Stay)
	}
	for site, title := range map[*site]string{here: "Own", there: ""} {
		opened := site.start(`{"link":"` + shared.Link + `"}`)
		got := ""
		if scenario := site.open(opened.Session, opened.Key, nil).welcome.Scenario; scenario != nil {
			got = scenario.Title
		}
		if got != title || *opened.Cursor != *keys.Cursor {
			t.Errorf("it opens at %d with the title %q, want %q at %d", *opened.Cursor, got, title, *keys.Cursor)
		}
	}
}

const ownChallenge = `title: Elect N-2
steps: [timeout: N-1, drain]
challenge: {grade: 1, goal: N-2 leads, parts: [{words: N-2 leads, expect: {leaders: N-2}}],
  may: {timeout: any, drain: any}, stars: [2, 3, 4], solved: A later term wins, solution: [timeout: N-2, drain]}
`

// A class begins with a lesson of its teacher's own, and hands in what it has solved there.
func TestAClassHasItsTeachersOwnScenarios(t *testing.T) {
	s := newSite(t, nil)
	s.withShelf(map[string]string{"own.yaml": ownLesson, "task.yaml": ownChallenge})
	keys := s.openClass(`{"title":"Week 5","scenario":"own","challenges":["task"]}`)
	learner := s.enter(keys.Class, s.join(keys.Class, "Lynx").Key)
	var solution linkAnswer
	s.ask(http.StatusOK, http.MethodGet, "/api/scenarios/task/solution", "", nil, &solution)
	if f := learner.must(`{"do":"hand-in","challenge":"task","link":"` + solution.Link + `"}`); !f.Solved || f.Stars != 3 {
		t.Errorf("%+v", f)
	}
}

// A session that begins within a scenario goes on with the next step.
func TestASessionBeginsWithinAScenario(t *testing.T) {
	s := newSite(t, nil)
	s.withShelf(map[string]string{"own.yaml": ownLesson})
	for _, c := range []struct {
		at            string
		section, step int
		done          bool
	}{{`"section":1,"step":1`, 1, 1, false}, {`"section":2`, 2, 0, false}, {`"section":9,"step":9`, 2, 1, true}} {
		keys := s.start(`{"scenario":"own",` + c.at + `}`)
		p := s.open(keys.Session, keys.Key, nil)
		if script := p.branches[1].Script; script == nil || script.Section != c.section || script.Step != c.step || script.Done != c.done {
			t.Errorf("%s: the script is at %+v", c.at, script)
		}
	}
}

// The page that shows the interface runs its library's script, and loads nothing from elsewhere.
func TestTheInterfaceCanBeRead(t *testing.T) {
	s := newSite(t, nil)
	answer, err := s.http.Client().Get(s.http.URL + "/api/")
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	if policy := answer.Header.Get("Content-Security-Policy"); answer.StatusCode != http.StatusOK || !strings.Contains(policy, "script-src 'self' 'sha256-") || strings.Contains(policy, "http") {
		t.Errorf("status %d, %s", answer.StatusCode, policy)
	}
}
