package assets

import (
	"bytes"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"path"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"

	"github.com/andybalholm/brotli"

	"raftplay/server/api"
	"raftplay/static"
	"raftplay/web/bundle"
	"raftplay/web/httpio"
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

// compressiblePage returns a front end that consists of a page and a module, both of which compress well.
func compressiblePage() fstest.MapFS {
	return fstest.MapFS{
		"index.html": {Data: []byte(`<script type="module" src="a.js"></script>` + strings.Repeat("<p>the same</p>", 100))},
		"a.js":       {Data: []byte(strings.Repeat("console.log('the same');", 100))},
	}
}

// get requests the named file like a browser that accepts both encodings.
func get(handler http.Handler, name string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(http.MethodGet, "/"+name, nil)
	r.Header.Set("Accept-Encoding", "gzip, br")
	w := httptest.NewRecorder()
	handler.ServeHTTP(w, r)
	return w
}

// A source map is never compressed in the background, so it shows whether a request starts Brotli and waits for it.
func TestOnlyBackgroundCompressionUsesBrotli(t *testing.T) {
	for _, localOnly := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			a := New(compressiblePage(), false, localOnly, api.Site{}, "")
			files, err := a.bundled()
			if err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Hour) // The fake clock advances only after the background compression has finished or paused.

			for name := range files {
				want := "br"
				if localOnly || path.Ext(name) == ".map" {
					want = "gzip"
				}
				if got := get(a, name).Header().Get("Content-Encoding"); got != want {
					t.Errorf("localOnly=%v: %s has the encoding %q, want %q", localOnly, name, got, want)
				}
			}
		})
	}
}

func TestBrotliPreservesContentAndBeatsGzip(t *testing.T) {
	plain, err := fs.ReadFile(static.Files, "index.html")
	if err != nil {
		t.Fatal(err)
	}
	compressed := compressBrotli(plain)
	unpacked, err := io.ReadAll(brotli.NewReader(bytes.NewReader(compressed)))
	if err != nil || !bytes.Equal(unpacked, plain) {
		t.Errorf("got %q, %v after decompression", unpacked, err)
	}

	gzipped := get(httpio.NewAsset("text/html", plain), "").Body
	if len(compressed) >= gzipped.Len() {
		t.Errorf("got %d bytes with Brotli and %d with gzip", len(compressed), gzipped.Len())
	}
}

func TestPolicyAllowsEveryInlineScript(t *testing.T) {
	a := New(static.Files, true, true, api.Site{}, "")
	for _, name := range []string{"index.html", "embed.html"} {
		w := httptest.NewRecorder()
		a.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/"+name, nil))
		scripts := regexp.MustCompile(`<script>(.*?)</script>`).FindAllSubmatch(w.Body.Bytes(), -1)
		if len(scripts) == 0 {
			t.Errorf("%s has no inline script", name)
		}
		for _, script := range scripts {
			if !strings.Contains(w.Header().Get("Content-Security-Policy"), bundle.HashSource(script[1])) {
				t.Errorf("the policy of %s blocks %s", name, script[0])
			}
		}
	}
}
