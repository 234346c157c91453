package library_test

import (
	"net/http"
	"reflect"
	"slices"
	"testing"

	"raftplay/raft/export"
	"raftplay/scenarios"
	"raftplay/tests/testenv"
	"raftplay/web/webtest"
)

// pathKeys are the JSON keys that tell where a scenario comes from, or give its place on the learning path.
var pathKeys = []string{"name", "lessonNumber", "challengeNumber", "local", "private", "custom", "contentHash", "source", "link"}

// withoutKeys removes keys from a decoded JSON object, from its scenario and from its other runs.
func withoutKeys(object map[string]any, keys []string) map[string]any {
	scenario, _ := object["scenario"].(map[string]any)
	for _, key := range keys {
		delete(object, key)
		delete(scenario, key)
	}
	otherRuns, _ := object["otherRuns"].([]any)
	for _, run := range otherRuns {
		withoutKeys(run.(map[string]any), keys)
	}
	return object
}

// fetchViews returns the data from which each view of the named scenario is drawn, without the ignored JSON keys.
func fetchViews(s *webtest.Server, catalog []map[string]any, name string, ignored []string) map[string]any {
	s.T.Helper()
	fetch := func(method, path string, body any) map[string]any {
		var object map[string]any
		s.MustDecode(method, path, "", body, http.StatusOK, &object)
		return withoutKeys(object, ignored)
	}
	fresh := s.Start(`{"scenario":"` + name + `"}`)
	played := s.Start(`{"scenario":"` + name + `","section":99}`)
	views := map[string]any{
		"card":              withoutKeys(catalog[slices.IndexFunc(catalog, func(card map[string]any) bool { return card["name"] == name })], ignored),
		"lesson":            fetch(http.MethodGet, "/api/scenarios/"+name, nil),
		"static site":       fetch(http.MethodGet, "/api/scenarios/"+name+"/run", nil),
		"embed, unplayed":   fetch(http.MethodPost, "/api/play", map[string]string{"link": s.Share(fresh, fresh.Key, 1, 0, false).Link}),
		"embed and handout": fetch(http.MethodPost, "/api/play", map[string]string{"link": s.Share(played, played.Key, 1, 0, false).Link}),
	}
	if !reflect.DeepEqual(views["embed, unplayed"], views["embed and handout"]) {
		s.T.Errorf("%s: the embed of the unplayed scenario does not play all of it", name)
	}
	hasOnlyEvents := func(format string) bool { return format == "csv" }
	for _, format := range slices.DeleteFunc(slices.Clone(export.Formats), hasOnlyEvents) {
		status, text := s.Request(http.MethodGet, "/api/sessions/"+played.Session+"/export?format="+format, played.Key, nil)
		if views[format] = text; status != http.StatusOK {
			s.T.Fatalf("%s as %s: status %d, %s", name, format, status, text)
		}
	}
	for _, keys := range []webtest.SessionKeys{fresh, played} {
		s.Request(http.MethodDelete, "/api/sessions/"+keys.Session, keys.Key, nil)
	}
	return views
}

// compareLocalCopies serves each named built-in scenario as a local file under another name, with suffix
// appended. It returns the views of each copy that differ from the original's.
func compareLocalCopies(t *testing.T, names []string, suffix string, ignored []string) (differences []string) {
	s := webtest.NewServer(t, nil)
	files := map[string]string{}
	for _, name := range names {
		files["my-"+name+".yaml"] = webtest.ReadLibrarySource(t, name) + suffix
	}
	s.AddLocalScenarios(files)
	var catalog []map[string]any
	s.MustDecode(http.MethodGet, "/api/scenarios", "", nil, http.StatusOK, &catalog)
	for _, name := range names {
		local := fetchViews(s, catalog, "my-"+name, ignored)
		for view, builtIn := range fetchViews(s, catalog, name, ignored) {
			if !reflect.DeepEqual(local[view], builtIn) {
				differences = append(differences, name+": "+view)
			}
		}
	}
	return differences
}

func TestLocalCopyHasTheSameViewsAsTheBuiltInScenario(t *testing.T) {
	names := slices.DeleteFunc(slices.Clone(scenarios.List()), func(name string) bool {
		return scenarios.LessonPosition(name)+scenarios.ChallengePosition(name) == 0
	})
	if differences := compareLocalCopies(t, testenv.Sample(names), "", pathKeys); len(differences) > 0 {
		t.Errorf("these views of a local copy differ: %q", differences)
	}
}

func TestAddingAChallengeRemovesNothingFromALesson(t *testing.T) {
	const challenge = "challenge: {difficulty: 1, goal: Stop N-1., conditions: [{description: N-1 is down, expect: {roles: {N-1: down}}}],\n" +
		"  allowed: {crash: 1}, stars: [1, 2, 3], successMessage: Done., solution: [crash: N-1]}\n"
	// The run has failures if the lesson ends with N-1 down, and the suggested search gains the solution's crash.
	added := slices.Concat(pathKeys, []string{"challenge", "difficulty", "followsLesson", "attempt", "failures", "search"})
	if differences := compareLocalCopies(t, testenv.Sample(scenarios.Lessons()), challenge, added); len(differences) > 0 {
		t.Errorf("these views change when a challenge is added: %q", differences)
	}
}
