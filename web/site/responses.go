package site

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"

	"github.com/go-chi/chi/v5"

	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/web/library"
)

// firstScreenURLs are the requests of the home page and the catalog.
var firstScreenURLs = []string{"api/scenarios", runURL("opening")}

// lessonURLs returns the requests with which the page previews each lesson and challenge,
// and each of the site's own scenarios, and the request with which it searches their text.
func lessonURLs(o Options) []string {
	urls := []string{"api/lesson-texts"}
	if !o.NoLibrary {
		for _, name := range scenarios.List() {
			if slices.Contains(scenarios.Lessons(), name) || scenarios.ChallengePosition(name) > 0 {
				urls = append(urls, runURL(name))
			}
		}
	}
	if o.Scenarios != nil {
		all, _ := o.Scenarios.All()
		for _, s := range all {
			if s.Parsed != nil {
				urls = append(urls, runURL(s.Name))
			}
		}
	}
	return urls
}

// componentEscapes converts the result of [url.QueryEscape] to that of JavaScript's encodeURIComponent.
var componentEscapes = strings.NewReplacer("+", "%20", "%21", "!", "%27", "'", "%28", "(", "%29", ")", "%2A", "*")

// runURL returns the URL of a scenario's run, exactly as the page spells it.
func runURL(name string) string {
	return "api/scenarios/" + componentEscapes.Replace(url.QueryEscape(name)) + "/run"
}

// precomputeResponses returns the bodies of the responses to GET requests, keyed by their relative
// URLs. They are computed in advance, so that the page need not wait for the worker.
func precomputeResponses(o Options, urls []string) (map[string][]byte, error) {
	router := chi.NewRouter()
	router.Route("/api", library.New(library.Options{Limits: api.DefaultLimits(), Local: o.Scenarios, NoLibrary: o.NoLibrary}).AddRoutes)
	responses := map[string][]byte{}
	for _, url := range urls {
		recorder := httptest.NewRecorder()
		router.ServeHTTP(recorder, httptest.NewRequest(http.MethodGet, "http://localhost/"+url, nil))
		if recorder.Code != http.StatusOK {
			return nil, fmt.Errorf("GET %s failed with status %d: %s", url, recorder.Code, recorder.Body)
		}
		responses[url] = recorder.Body.Bytes()
	}
	return responses, nil
}
