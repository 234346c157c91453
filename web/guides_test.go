package web_test

import (
	"net/http"
	"strings"
	"testing"
	"testing/fstest"

	"raftplay/web/opengraph"
	"raftplay/web/webtest"
)

func TestGuidesAreServedUnderAnyBasePath(t *testing.T) {
	s := webtest.NewServer(t, nil)
	for _, base := range []string{"", "/raft"} {
		s.Restart(func(c *webtest.Config) { c.BasePath, c.ReloadAssets = base, base != "" })
		for path, contentType := range map[string]string{
			"docs/":                      "text/html",
			"docs/teaching.html":         "text/html",
			"docs/scenarios/readme.html": "text/html",
			"docs/guides.css":            "text/css",
			"docs/playground-still.webp": "image/webp",
			"docs/examples/node.py":      "text/plain",
			opengraph.ImagePath:          "image/png",
		} {
			resp := serveGet(s, base+"/"+path)
			h := resp.Header()
			if resp.Code != http.StatusOK || !strings.HasPrefix(h.Get("Content-Type"), contentType) || h.Get("ETag") == "" {
				t.Errorf("%s/%s: status %d, headers %v", base, path, resp.Code, h)
			}
			if contentType == "text/html" && !strings.Contains(h.Get("Content-Security-Policy"), "frame-ancestors 'none'") {
				t.Errorf("%s/%s lacks the Content Security Policy", base, path)
			}
		}
		if status := serveGet(s, base+"/docs/missing.html").Code; status != http.StatusNotFound {
			t.Errorf("a missing guide has status %d", status)
		}
	}
}

// The requests name another allowed host, raft.example.org.
func TestLinkPreviewUsesTheConfiguredAddressAndNotTheRequests(t *testing.T) {
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) {
		c.SiteURL = "https://example.edu/raft"
		c.Assets = fstest.MapFS{"index.html": {Data: []byte(`<title>A</title><meta name="description" content="B">`)}}
	})
	for _, path := range []string{"/", "/docs/teaching.html"} {
		if want := `"og:image" content="https://example.edu/raft/` + opengraph.ImagePath; !strings.Contains(serveGet(s, path).Body.String(), want) {
			t.Errorf("%s lacks %s", path, want)
		}
	}
	if policy := serveGet(s, "/"+opengraph.ImagePath).Header().Get("Cross-Origin-Resource-Policy"); policy != "cross-origin" {
		t.Errorf("other sites cannot show the image, because its resource policy is %q", policy)
	}
}
