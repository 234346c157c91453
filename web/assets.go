package web

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"io/fs"
	"math/bits"
	"mime"
	"net/http"
	"path"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/andybalholm/brotli"

	"raftplay/server/api"
	"raftplay/web/bundle"
)

// asset is something that is sent as it is.
type asset struct {
	kind   string // its Content-Type
	tag    string // its ETag
	plain  []byte
	packed func() []byte // with gzip, nil if that does not make it smaller; made once it is asked for
	tight  func() []byte // with Brotli, the same: it saves an eighth, and takes so long that only the page's files have it
}

// assets serve the page. The browser asks each time whether a document that it
// keeps is still true. Documents name packed files that never change: these are
// kept for good, and nobody gets a mixture of two editions.
type assets struct {
	fresh fs.FS // the sources, read anew for each request, nil if they are packed
	files map[string]*asset
}

// forGood is said of files that never change.
const forGood = "max-age=31536000, immutable"

// newAssets packs the page. Near visitors get it with gzip alone.
func newAssets(from fs.FS, fresh, near bool) (*assets, error) {
	if fresh {
		return &assets{fresh: from}, nil
	}
	packed, err := bundle.Page(from)
	if err != nil {
		return nil, err
	}
	a := &assets{files: map[string]*asset{}}
	for name, content := range packed {
		file := newAsset(kindOf(name), content)
		if !near {
			file.tight = sync.OnceValue(func() []byte { return tightened(content) })
		}
		a.files[name] = file
	}
	if !near {
		go a.ready()
	}
	return a, nil
}

// ready packs what a visit begins with before anybody waits for it. It takes a quarter of a processor's time: a
// server that has just started has people who come back from another one.
func (a *assets) ready() {
	for name, file := range a.files {
		if path.Ext(name) != ".map" {
			began := time.Now()
			file.tight()
			time.Sleep(3 * time.Since(began))
		}
	}
}

func newAsset(kind string, plain []byte) *asset {
	sum := sha256.Sum256(plain)
	return &asset{kind: kind, plain: plain, tag: base64.RawURLEncoding.EncodeToString(sum[:12]),
		packed: sync.OnceValue(func() []byte { return zipped(plain) })}
}

// zipped returns content with gzip, nil if that does not make it smaller.
func zipped(plain []byte) []byte {
	var packed bytes.Buffer
	z, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	if err != nil {
		return nil
	}
	_, err = z.Write(plain)
	if z.Close() != nil || err != nil || packed.Len() >= len(plain) {
		return nil
	}
	return packed.Bytes()
}

// tightness is the second best of Brotli: the best takes half as long again for 2 %.
const tightness = brotli.BestCompression - 1

// beyondWindow is how many bytes of its window Brotli does not use.
const beyondWindow = 16

// tightened returns content with Brotli, nil if that does not make it smaller.
func tightened(plain []byte) []byte {
	var packed bytes.Buffer
	// Memory for a window larger than the content takes a third of the time.
	window := min(max(bits.Len(uint(len(plain)+beyondWindow)), 16), 22)
	b := brotli.NewWriterOptions(&packed, brotli.WriterOptions{Quality: tightness, LGWin: window})
	_, err := b.Write(plain)
	if b.Close() != nil || err != nil || packed.Len() >= len(plain) {
		return nil
	}
	return packed.Bytes()
}

// kindOf does not depend on what the machine knows of file names.
func kindOf(name string) string {
	switch path.Ext(name) {
	case ".html":
		return "text/html; charset=utf-8"
	case ".js":
		return "text/javascript; charset=utf-8"
	case ".css":
		return "text/css; charset=utf-8"
	case ".svg":
		return "image/svg+xml"
	case ".map":
		return "application/json"
	}
	if kind := mime.TypeByExtension(path.Ext(name)); kind != "" {
		return kind
	}
	return "application/octet-stream"
}

func (a *assets) find(name string) (*asset, error) {
	if a.fresh != nil {
		text, err := fs.ReadFile(a.fresh, name)
		if err != nil {
			return nil, err
		}
		return newAsset(kindOf(name), text), nil
	}
	if file, found := a.files[name]; found {
		return file, nil
	}
	return nil, fs.ErrNotExist
}

func (a *assets) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name := strings.TrimPrefix(path.Clean(r.URL.Path), "/")
	if name == "" {
		name = "index.html"
	}
	if path.Ext(name) == ".html" {
		documentHeaders(w, r, false)
	}
	a.serve(w, r, name)
}

// serve answers with a file.
func (a *assets) serve(w http.ResponseWriter, r *http.Request, name string) {
	file, err := a.find(name)
	switch {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, fs.ErrInvalid):
		writeProblem(w, http.StatusNotFound, api.NotFound, "there is no such page")
		return
	case err != nil:
		writeProblem(w, http.StatusNotFound, api.NotFound, "this cannot be read")
		return
	}
	if a.fresh == nil && strings.HasPrefix(name, bundle.Kept) {
		w.Header().Set("Cache-Control", forGood)
	}
	file.ServeHTTP(w, r)
}

// ServeHTTP answers with the asset, unless the browser has it.
func (a *asset) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	content, tag := a.plain, `"`+a.tag+`"`
	h.Set("Vary", "Accept-Encoding")
	for _, way := range []struct {
		name, mark string
		packed     func() []byte
	}{{"br", "-br", a.tight}, {"gzip", "-gz", a.packed}} {
		if way.packed == nil || !strings.Contains(r.Header.Get("Accept-Encoding"), way.name) {
			continue
		}
		if packed := way.packed(); packed != nil {
			h.Set("Content-Encoding", way.name)
			content, tag = packed, `"`+a.tag+way.mark+`"`
			break
		}
	}
	if h.Get("Cache-Control") != forGood {
		h.Set("ETag", tag)
		if strings.Contains(r.Header.Get("If-None-Match"), tag) {
			h.Del("Content-Encoding")
			w.WriteHeader(http.StatusNotModified)
			return
		}
	}
	h.Set("Content-Type", a.kind)
	h.Set("Content-Length", strconv.Itoa(len(content)))
	_, _ = w.Write(content) // the reader may have gone
}
