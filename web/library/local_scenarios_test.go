package library_test

import (
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftplay/server/replay"
	"raftplay/web/webtest"
)

// Local scenarios are listed before the built-in ones, or alone with NoLibrary, and can be played
// like them.
func TestLocalScenariosAppearInCatalog(t *testing.T) {
	s := webtest.NewServer(t, nil)
	if status, _ := s.Request(http.MethodGet, "/api/local-scenarios", "", nil); status != http.StatusNoContent {
		t.Errorf("without local scenarios, /api/local-scenarios has status %d", status)
	}
	s.AddLocalScenarios(map[string]string{"own.yaml": webtest.LocalLesson, "wrong.yaml": "title: T\nsteps: [dance]\n"})
	var entries []webtest.CatalogEntry
	s.MustDecode(http.MethodGet, "/api/scenarios", "", nil, http.StatusOK, &entries)
	local, invalid := entries[0], entries[1]
	if len(entries) < 10 || !local.Local || local.Title != "Own" || len(local.EventNames) == 0 ||
		invalid.Title != "wrong.yaml" || invalid.ErrorCount != 1 || entries[2].Local {
		t.Errorf("the catalog begins with %+v", entries[:3])
	}
	s.Restart(func(c *webtest.Config) { c.NoLibrary = true })
	if s.MustDecode(http.MethodGet, "/api/scenarios", "", nil, http.StatusOK, &entries); len(entries) != 2 {
		t.Errorf("with NoLibrary, the catalog has %d entries, want 2", len(entries))
	}
	status, text := s.Request(http.MethodGet, "/api/scenarios/wrong", "", nil)
	if status != http.StatusUnprocessableEntity || !strings.Contains(text, `"file":"wrong.yaml","line":2,"column":9`) {
		t.Errorf("invalid scenario: status %d, %s", status, text)
	}
	if _, text := s.Request(http.MethodGet, "/api/scenarios/own.", "", nil); !strings.Contains(text, "mean own?") {
		t.Errorf("misspelled scenario: %.200s", text)
	}
	if status, text := s.Request(http.MethodGet, "/api/scenarios/own/run", "", nil); status != http.StatusOK || !strings.Contains(text, `"title":"Own"`) {
		t.Errorf("playing the local scenario: status %d, %.200s", status, text)
	}
}

// The searchable text numbers the parts as the player does, and has neither markup nor answers.
func TestLessonTextsNameTheirParts(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.AddLocalScenarios(map[string]string{"wrong.yaml": "title: [", "own.yaml": `
title: Own
takeaway: Vote *once*.
steps: [timeout: N-1]
sections:
  - title: Votes
    text: "- **One** vote\n- per term"
    steps:
      - question: {prompt: "Who?", node: N-1, explanation: A secret., incorrect: Another secret.}
`})
	s.Restart(func(c *webtest.Config) { c.NoLibrary = true })
	var texts []struct{ Scenario, Part, Title, Text string }
	s.MustDecode(http.MethodGet, "/api/lesson-texts", "", nil, http.StatusOK, &texts)
	if got, want := fmt.Sprint(texts), "[{own 1 Votes One vote per term Who?} {own end The takeaway Vote once.}]"; got != want {
		t.Errorf("the texts are %s, want %s", got, want)
	}
}

// A long poll on /api/local-scenarios returns the new revision when a file is saved.
func TestLongPollReportsSavedFile(t *testing.T) {
	s := webtest.NewServer(t, nil)
	dir := s.AddLocalScenarios(map[string]string{"own.yaml": webtest.LocalLesson})
	var before, after localScenariosResponse
	s.MustDecode(http.MethodGet, "/api/local-scenarios", "", nil, http.StatusOK, &before)
	if err := os.WriteFile(filepath.Join(dir, "own.yaml"), []byte("title: ["), 0o644); err != nil {
		t.Fatal(err)
	}
	s.MustDecode(http.MethodGet, "/api/local-scenarios?after="+strconv.Itoa(before.Revision), "", nil, http.StatusOK, &after)
	if was, ok := before.Scenarios[0], after.Scenarios[0]; after.Revision == before.Revision || was.ContentHash == ok.ContentHash || len(ok.Errors) == 0 {
		t.Errorf("before saving: %+v; after saving: %+v", before, after)
	}
}

// A local scenario replaces the built-in scenario of the same name in the catalog and in new
// sessions. Links keep referring to the scenario that they were created from.
func TestLocalScenarioShadowsBuiltInScenario(t *testing.T) {
	shadowed, plain := webtest.NewServer(t, nil), webtest.NewServer(t, nil)
	shadowed.AddLocalScenarios(map[string]string{"first-election.yaml": "\ufeff" + webtest.LocalLesson})
	share := func(site *webtest.Server) string {
		keys := site.Start(`{"scenario":"first-election","section":1,"step":1}`)
		return site.Share(keys, keys.Key, 1, *keys.Cursor, false).Link
	}
	titleOf := func(site *webtest.Server, link string) string {
		opened := site.Start(`{"link":"` + link + `"}`)
		if scenario := site.Open(opened.Session, opened.Key, nil).Welcome.Scenario; scenario != nil {
			return scenario.Title
		}
		return ""
	}
	toLocal, toBuiltIn := share(shadowed), share(plain)
	got := []string{titleOf(shadowed, toLocal), titleOf(plain, toLocal), titleOf(shadowed, toBuiltIn)}
	if want := []string{"Own", "Own", titleOf(plain, toBuiltIn)}; !slices.Equal(got, want) || want[2] == "" {
		t.Errorf("the links open with the titles %q, want %q", got, want)
	}
	_, catalog := shadowed.Request(http.MethodGet, "/api/scenarios", "", nil)
	if n := strings.Count(catalog, `"name":"first-election"`); n != 1 {
		t.Errorf("the catalog lists first-election %d times, want 1", n)
	}
}

// A class can use local scenarios as its lesson and as assigned challenges.
func TestClassCanUseLocalScenarios(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.AddLocalScenarios(map[string]string{
		"own.yaml":  webtest.LocalLesson,
		"task.yaml": strings.Replace(webtest.LocalChallenge, "difficulty:", "publishSolution: true, difficulty:", 1),
	})
	keys := s.CreateClassWithAssignment(`{"title":"Week 5","scenario":"own"}`, "task")
	student := s.ConnectToClass(keys.Class, s.JoinClassAs(keys.Class, "Lynx").Key)
	var solution webtest.LinkResponse
	s.MustDecode(http.MethodGet, "/api/scenarios/task/solution", "", nil, http.StatusOK, &solution)
	if f := student.MustCall(`{"do":"submit","challenge":"task","link":"` + solution.Link + `"}`); !f.Solved || f.Stars != 3 {
		t.Errorf("%+v", f)
	}
}

// A session can start partway through a scenario, with the script positioned at the requested step.
func TestSessionCanStartAtScenarioStep(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.AddLocalScenarios(map[string]string{"own.yaml": webtest.LocalLesson})
	for _, c := range []struct {
		at            string
		section, step int
		done          bool
	}{{`"section":1,"step":1`, 1, 1, false}, {`"section":2`, 2, 0, false}, {`"section":9,"step":9`, 2, 1, true}} {
		keys := s.Start(`{"scenario":"own",` + c.at + `}`)
		p := s.Open(keys.Session, keys.Key, nil)
		if script := p.Branches[1].Script; script == nil || script.Section != c.section || script.Step != c.step || script.Done != c.done {
			t.Errorf("%s: the script is at %+v", c.at, script)
		}
	}
}

func TestScenarioNamesMayContainReservedCharacters(t *testing.T) {
	s := webtest.NewServer(t, nil)
	names := []string{"week 1", "Q&A", "a+b,c;d=e@f", "100%", "a%26b", "a%26b&c", "what #1", "Wöche (1)"}
	files := map[string]string{}
	for _, name := range names {
		files[name+".yaml"] = webtest.LocalLesson
	}
	s.AddLocalScenarios(files)
	for _, name := range names {
		// Browsers escape more characters than PathEscape does.
		for _, escaped := range []string{url.PathEscape(name), strings.ReplaceAll(url.QueryEscape(name), "+", "%20")} {
			for _, path := range []string{"/api/scenarios/" + escaped, "/api/scenarios/" + escaped + "/run"} {
				if status, text := s.Request(http.MethodGet, path, "", nil); status != http.StatusOK {
					t.Errorf("GET %s: status %d, %.100s", path, status, text)
				}
			}
		}
	}
}

type localScenariosResponse struct {
	Revision  int
	Scenarios []struct {
		Name, File, ContentHash string
		Errors                  []replay.SourceError
	}
}
