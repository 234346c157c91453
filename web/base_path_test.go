package web_test

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"raftplay/web/webtest"
)

// serveGet passes a GET request for path directly to s.
func serveGet(s *webtest.Server, path string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "https://raft.example.org"+path, nil))
	return w
}

// A redirect stays under the base path, whether or not the proxy forwards that path.
func TestRedirectsKeepBasePath(t *testing.T) {
	s := webtest.NewServer(t, nil)
	for _, base := range []string{"", "/raft", "/class/cs101"} {
		s.Restart(func(c *webtest.Config) { c.BasePath = base })
		for path, want := range map[string]string{
			"/s/ABC?view=cluster": "/#/k/abc?view=cluster",
			"/c":                  "/#/c",
			"/c/":                 "/#/c",
			"/c/bcdfgh":           "/#/c/BCDFGH",
			"/c/bcdfgh/":          "/#/c/BCDFGH",
			"/class":              "/#/class/new",
			"/class/new":          "/#/class/new",
			"/docs":               "/docs/",
			"/api":                "/api/openapi.yaml",
			"/api/":               "/api/openapi.yaml",
		} {
			for _, received := range []string{path, base + path} {
				got, err := (&url.URL{Path: base + path}).Parse(serveGet(s, received).Header().Get("Location"))
				if err != nil || got.String() != base+want {
					t.Errorf("base path %q: %s redirects to %v (error %v), want %s", base, received, got, err, base+want)
				}
			}
		}
	}
}

func TestBasePathMatchesWholeSegments(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.BasePath = "/health" })
	for path, want := range map[string]int{
		"/health":         http.StatusFound,
		"/health/":        http.StatusOK,
		"/healthz":        http.StatusOK,
		"/health/healthz": http.StatusOK,
		"/health/health/": http.StatusNotFound,
	} {
		if got := serveGet(s, path).Code; got != want {
			t.Errorf("%s: status %d, want %d", path, got, want)
		}
	}
}

// A proxy that blocks /raft/metrics and removes /raft turns /raft/raft/metrics into /raft/metrics.
func TestMetricsAreNotServedUnderBasePath(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.BasePath = "/raft" })
	for _, path := range []string{"/raft/metrics", "/raft/metric%73", "/%72aft/metrics", "/raft//metrics", "/raft/metrics/"} {
		if got := serveGet(s, path).Code; got != http.StatusNotFound {
			t.Errorf("%s: status %d, want 404", path, got)
		}
	}
	if got := serveGet(s, "/metrics").Code; got != http.StatusOK {
		t.Errorf("/metrics: status %d, want 200", got)
	}
}

func TestQRCodeAcceptsOnlyLinksUnderPublicURL(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.PublicURL = "https://example.edu/raft/" })
	for _, text := range []string{"https://example.edu/raft/#/r/1abc", "https://example.edu/other/", "https://example.edu.evil/raft/"} {
		if status := serveGet(s, "/api/qr.svg?text="+url.QueryEscape(text)).Code; (status == http.StatusOK) != strings.HasSuffix(text, "1abc") {
			t.Errorf("%s: status %d", text, status)
		}
	}
}
