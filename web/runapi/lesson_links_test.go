package runapi_test

import (
	"encoding/json"
	"net/http"
	"reflect"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/web/webtest"
)

// openLinkScenario opens a link and returns the scenario that the page receives, or nil.
func openLinkScenario(s *webtest.Server, payload string) *api.Scenario {
	s.T.Helper()
	opened := s.Start(`{"link":"` + payload + `"}`)
	return s.Open(opened.Session, opened.Key, nil).Welcome.Scenario
}

// shareStart starts a session and returns a link to its start.
func shareStart(s *webtest.Server, request map[string]string) webtest.LinkResponse {
	s.T.Helper()
	keys := s.Start(string(api.Encode(request)))
	return s.Share(keys, keys.Key, 1, 0, false)
}

// packSource returns a link that carries source, as anyone could write it without a server.
func packSource(t *testing.T, source string) string {
	t.Helper()
	run, err := sim.NewRun(sim.LatestVersion().Defaults)
	if err != nil {
		t.Fatal(err)
	}
	shared := link.FromRun(run, 0)
	shared.Source = source
	payload, err := shared.Pack()
	if err != nil {
		t.Fatal(err)
	}
	return payload
}

// The file has the name and nearly the text of a built-in lesson, but on another server it gets neither
// that lesson's name, under which progress is saved, nor its number.
func TestLinkCarriesOwnLessonToAnotherServer(t *testing.T) {
	author, other := webtest.NewServer(t, nil), webtest.NewServer(t, nil)
	source := webtest.ReadLibrarySource(t, "first-election") + "# revised\n"
	author.AddLocalScenarios(map[string]string{"first-election.yaml": source})
	builtIn := shareStart(other, map[string]string{"scenario": "first-election"}).Link
	if len(builtIn) > 100 {
		t.Errorf("a link to a built-in lesson has %d characters", len(builtIn))
	}
	want := openLinkScenario(other, builtIn)
	want.Name, want.LessonNumber, want.Custom, want.ContentHash = "scenario", 0, true, api.HashContent(source)
	for _, request := range []map[string]string{{"scenario": "first-election"}, {"source": source}} {
		shared := shareStart(author, request)
		if got := openLinkScenario(other, shared.Link); shared.LocalFile != "" || !reflect.DeepEqual(got, want) {
			t.Errorf("the link omits %q, and the other server shows %+v", shared.LocalFile, got)
		}
		if got := openLinkScenario(author, shared.Link); got.Name != "first-election" {
			t.Errorf("the server that has the file calls it %q", got.Name)
		}
	}
}

func TestLinkOnlyNamesPrivateAndOversizedFiles(t *testing.T) {
	author, other := webtest.NewServer(t, nil), webtest.NewServer(t, nil)
	large := webtest.LocalLesson + strings.Repeat("# padding\n", lang.MaxSize/10)
	author.AddLocalScenarios(map[string]string{"task.yaml": webtest.LocalChallenge, "large.yaml": large})
	for _, name := range []string{"task", "large"} {
		shared := shareStart(author, map[string]string{"scenario": name})
		here, there := openLinkScenario(author, shared.Link), openLinkScenario(other, shared.Link)
		if shared.LocalFile != name+".yaml" || here == nil || here.Name != name || there != nil {
			t.Errorf("%s: the link omits %q, and it opens with %+v here and %+v elsewhere", name, shared.LocalFile, here, there)
		}
	}
}

func TestLinkCarriesOnlyPublishedSolution(t *testing.T) {
	author, other := webtest.NewServer(t, nil), webtest.NewServer(t, nil)
	secret := strings.Replace(webtest.LocalChallenge, "[timeout: N-2, drain]",
		"[timeout: N-2, drain, expect: {log: [1 set SECRET 1]}], wrongSolution: [expect: {log: [1 set SECRET 2]}]", 1) + "# SECRET\n"
	for option, isPublished := range map[string]bool{"": false, "publishSolution: true, ": true} {
		payload := shareStart(author, map[string]string{"source": strings.Replace(secret, "difficulty:", option+"difficulty:", 1)}).Link
		run, err := link.Unpack(payload)
		if err != nil || strings.Contains(run.Source, "SECRET") != isPublished {
			t.Errorf("with %q, the link holds %q (error: %v)", option, run.Source, err)
		}
		if got := openLinkScenario(other, payload); got == nil || got.Challenge == nil || got.Challenge.Goal != "N-2 leads" {
			t.Errorf("with %q, the other server shows %+v", option, got)
		}
	}
}

func TestTextInLinkIsSanitized(t *testing.T) {
	const override = "\u202e" // reverses the text that follows it
	s := webtest.NewServer(t, nil)
	source := strings.ReplaceAll(`title: "T@"
description: "D@"
steps:
  - question: {prompt: "P@", choices: [{correct: "A@", explanation: "E@"}, {incorrect: "B@", explanation: "F@"}]}
challenge: {difficulty: 1, goal: "G@", conditions: [{description: "C@", expect: {leaders: N-2}}], hints: ["H@"],
  allowed: {timeout: any}, stars: [2, 3, 4], successMessage: "S@", solution: []}
`, "@", `\u202e`)
	if shown, err := json.Marshal(openLinkScenario(s, packSource(t, source))); err != nil || strings.Contains(string(shown), override) {
		t.Errorf("the page receives %+q (error: %v)", shown, err)
	}
	for problem, source := range map[string]string{
		"invisible characters": `{title: T, sections: [{title: "One\u202e", steps: [drain]}]}`,
		"the limit is":         webtest.LocalLesson + strings.Repeat("#", lang.MaxSize),
	} {
		for _, path := range []string{"/api/sessions", "/api/play"} {
			status, text := s.Request(http.MethodPost, path, "", `{"link":"`+packSource(t, source)+`"}`)
			if status != http.StatusUnprocessableEntity || !strings.Contains(text, problem) {
				t.Errorf("%s: status %d, %.200s; want an error with %q", path, status, text, problem)
			}
		}
	}
}

// Every library challenge stands in for a user's own, so that all of the format's syntax is covered.
func TestSharedChallengeLosesOnlySolution(t *testing.T) {
	for _, name := range scenarios.List() {
		if scenarios.ChallengePosition(name) == 0 {
			continue
		}
		own, err := lang.Parse("own.yaml", []byte(webtest.ReadLibrarySource(t, name)))
		if err != nil {
			t.Fatal(err)
		}
		shared, err := lang.Parse("own.yaml", []byte(own.SharedText()))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		own.Challenge.Solution, own.Challenge.WrongSolution = nil, nil
		if !reflect.DeepEqual(api.NewScenario(shared), api.NewScenario(own)) || !reflect.DeepEqual(shared.Actions(), own.Actions()) || shared.Config != own.Config {
			t.Errorf("%s is shared as %s", name, shared.Text)
		}
	}
}
