package web_test

import (
	"io/fs"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"raftplay/web/webtest"
)

// newServerWithAssets returns a test server whose front end consists of files and is not bundled yet.
func newServerWithAssets(t *testing.T, files fs.FS) *webtest.Server {
	t.Helper()
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.Assets = files })
	return s
}

// pageWithScript returns a front end that consists of a page and one module.
func pageWithScript(script string) fstest.MapFS {
	return fstest.MapFS{"index.html": {Data: []byte(`<script type="module" src="js/a.js"></script>`)}, "js/a.js": {Data: []byte(script)}}
}

// hookedFS calls beforeOpen before it opens a file.
type hookedFS struct {
	fs.FS
	beforeOpen func()
}

func (h hookedFS) Open(name string) (fs.File, error) {
	h.beforeOpen()
	return h.FS.Open(name)
}

func TestOnlyFrontEndRequestsWaitForBundling(t *testing.T) {
	started, resume := make(chan struct{}), make(chan struct{})
	s := newServerWithAssets(t, hookedFS{pageWithScript("a"), sync.OnceFunc(func() {
		close(started)
		<-resume
	})})
	bundled, page := make(chan error), make(chan int)
	go func() { bundled <- s.BundleFrontEnd() }()
	<-started
	go func() { page <- s.RequestFrom("127.0.0.1:1", "", http.MethodGet, "/", "").Code }()
	for _, path := range []string{"/healthz", "/api/experiments"} {
		if resp := s.RequestFrom("127.0.0.1:1", "", http.MethodGet, path, ""); resp.Code != http.StatusOK {
			t.Errorf("GET %s during bundling: status %d", path, resp.Code)
		}
	}
	close(resume)
	if err, status := <-bundled, <-page; err != nil || status != http.StatusOK {
		t.Errorf("bundling returned %v, and the page has status %d", err, status)
	}
}

// Both BundleFrontEnd and the page report a bundling error with its position in the source.
func TestBundlingErrorIncludesPosition(t *testing.T) {
	const position = "cannot bundle the front end: js/a.js:2:5: "
	s := newServerWithAssets(t, pageWithScript("let a = 1\nlet a = 2"))
	if err := s.BundleFrontEnd(); err == nil || !strings.Contains(err.Error(), position) {
		t.Errorf("got error %v", err)
	}
	resp := s.RequestFrom("127.0.0.1:1", "", http.MethodGet, "/", "")
	if resp.Code != http.StatusInternalServerError || !strings.Contains(resp.Body.String(), position) {
		t.Errorf("status %d, %s", resp.Code, resp.Body)
	}
}
