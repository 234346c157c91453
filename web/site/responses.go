package site

import (
	"bytes"
	"fmt"
	"net/http"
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
			isLesson := slices.Contains(scenarios.Lessons(), name)
			isChallenge := scenarios.ChallengePosition(name) > 0
			if isLesson || isChallenge {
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
	lib := library.New(library.Options{Limits: api.DefaultLimits(), Local: o.Scenarios, NoLibrary: o.NoLibrary})
	router := chi.NewRouter()
	router.Route("/api", lib.AddRoutes)

	responses := map[string][]byte{}
	for _, url := range urls {
		body, err := callHandler(router, http.MethodGet, url, "")
		if err != nil {
			return nil, err
		}
		responses[url] = body
	}
	return responses, nil
}

// callHandler passes a request with a relative URL and a JSON body to handler, and returns the body
// of a successful response.
func callHandler(handler http.Handler, method, url, body string) ([]byte, error) {
	request, err := http.NewRequest(method, "http://localhost/"+url, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")

	response := &responseBuffer{header: http.Header{}, status: http.StatusOK}
	handler.ServeHTTP(response, request)
	if response.status >= http.StatusMultipleChoices {
		return nil, fmt.Errorf("%s %s failed with status %d: %s", method, url, response.status, response.Bytes())
	}
	return response.Bytes(), nil
}

// responseBuffer is an [http.ResponseWriter] that keeps the response in memory. The program cannot use
// the recorder of net/http/httptest, because that package imports testing since Go 1.27.
type responseBuffer struct {
	bytes.Buffer
	header http.Header
	status int
}

func (r *responseBuffer) Header() http.Header    { return r.header }
func (r *responseBuffer) WriteHeader(status int) { r.status = status }
