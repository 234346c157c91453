package httpio

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestResponsesUseOnlyAcceptedEncodings(t *testing.T) {
	asset := NewAsset("text/plain", make([]byte, 1000))
	asset.AddBrotli(func([]byte) []byte { return []byte("compressed") })

	for _, test := range []struct{ header, wantAsset, wantBuffer string }{
		{"", "", ""},
		{"gzip, deflate, br", "br", "gzip"},
		{"gzip;q=0", "", ""},
		{"br;q=0,gzip;q=0.001", "gzip", "gzip"},
		{"br;q=1.0, gzip ; Q=0.000", "br", ""},
		{"GZIP", "gzip", "gzip"},
		{"zebra, notgzip", "", ""},
		{"gzip;q=high", "", ""},
	} {
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.Header.Set("Accept-Encoding", test.header)

		w := httptest.NewRecorder()
		asset.ServeHTTP(w, r)
		if got := w.Header().Get("Content-Encoding"); got != test.wantAsset {
			t.Errorf("%q: the asset has encoding %q, want %q", test.header, got, test.wantAsset)
		}

		buffer, err := NewBuffer(r, nil, func(io.Writer) error { return nil })
		if err != nil {
			t.Fatal(err)
		}
		w = httptest.NewRecorder()
		buffer.Send(w, "text/plain")
		if got := w.Header().Get("Content-Encoding"); got != test.wantBuffer {
			t.Errorf("%q: the buffer has encoding %q, want %q", test.header, got, test.wantBuffer)
		}
	}
}

// Each encoding has its own ETag, so a cache never takes one body for the other.
func TestAssetIsSentWithGzipUntilBrotliIsReady(t *testing.T) {
	asset := NewAsset("text/plain", make([]byte, 1000))
	check := func(cachedTag string, wantStatus int, wantEncoding string) (tag string) {
		t.Helper()
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.Header.Set("Accept-Encoding", "gzip, br")
		r.Header.Set("If-None-Match", cachedTag)
		w := httptest.NewRecorder()
		asset.ServeHTTP(w, r)

		h := w.Header()
		if w.Code != wantStatus || h.Get("Content-Encoding") != wantEncoding || h.Get("Vary") != "Accept-Encoding" {
			t.Errorf("got status %d and %v, want status %d and the encoding %q", w.Code, h, wantStatus, wantEncoding)
		}
		return h.Get("ETag")
	}

	var gzipTag string
	asset.AddBrotli(func([]byte) []byte {
		gzipTag = check("", http.StatusOK, "gzip")
		check(gzipTag, http.StatusNotModified, "")
		return []byte("compressed")
	})
	brotliTag := check(gzipTag, http.StatusOK, "br")
	check(brotliTag, http.StatusNotModified, "")
}
