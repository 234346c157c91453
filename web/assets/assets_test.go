package assets

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/fstest"

	"raftplay/server/api"
)

func TestContentTypeFollowsExtension(t *testing.T) {
	for name, want := range map[string]string{
		"a.html": "text/html; charset=utf-8", "a.js": "text/javascript; charset=utf-8", "a.css": "text/css; charset=utf-8", "a.svg": "image/svg+xml",
		"a.map": "application/json", "a.png": "image/png", "a.unknown": "application/octet-stream", "a": "application/octet-stream",
	} {
		if got := contentTypeOf(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
}

// In reload mode, every request reads the file again.
func TestReloadModeRereadsAssets(t *testing.T) {
	files := fstest.MapFS{"index.html": {Data: []byte("one")}}
	a := New(files, true, false, api.Site{}, "")
	for _, text := range []string{"one", "two"} {
		files["index.html"] = &fstest.MapFile{Data: []byte(text)}
		resp := httptest.NewRecorder()
		a.ServeHTTP(resp, httptest.NewRequest(http.MethodGet, "/", nil))
		if want := string(api.Site{}.InsertInto([]byte(text))); resp.Body.String() != want {
			t.Errorf("got %q, want %q", resp.Body, want)
		}
	}
}

func TestLocalOnlyServerSkipsBrotli(t *testing.T) {
	page := fstest.MapFS{"index.html": {Data: []byte("<!doctype html>" + strings.Repeat("<p>the same</p>", 100))}}
	for _, localOnly := range []bool{false, true} {
		a := New(page, false, localOnly, api.Site{}, "")
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.Header.Set("Accept-Encoding", "gzip, br")
		w := httptest.NewRecorder()
		a.ServeHTTP(w, r)
		if encoding := w.Header().Get("Content-Encoding"); encoding != map[bool]string{false: "br", true: "gzip"}[localOnly] {
			t.Errorf("localOnly=%v: Content-Encoding is %q", localOnly, encoding)
		}
	}
}
