// Package assets serves the front end's files and the guides.
package assets

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"math/bits"
	"mime"
	"net/http"
	"path"
	"strings"
	"sync"
	"time"

	"github.com/andybalholm/brotli"

	"raftplay/server/api"
	"raftplay/web/bundle"
	"raftplay/web/guides"
	"raftplay/web/httpio"
	"raftplay/web/opengraph"
)

// Server serves the front end. Browsers revalidate HTML documents on every visit. The
// documents refer to bundles with content-hashed names, which are cached forever, so a browser
// never mixes files from two releases.
type Server struct {
	sources fs.FS // unbundled source files, reread on every request; nil when serving bundles
	// bundled returns the bundled files by name. The first call bundles them, and concurrent calls wait.
	bundled func() (map[string]*httpio.Asset, error)
	// guides returns the guides' files by name. They are rendered when a client first requests one.
	guides  func() (map[string]*httpio.Asset, error)
	site    api.Site
	siteURL string
}

// New returns a server that bundles the front end from the given file system on first
// use. If reload is true, it serves the source files unbundled instead. If localOnly is true, it
// skips Brotli compression.
//
// siteURL is the address of the main page with a trailing slash, which link previews need. It must not come from
// a request, because all clients share the same documents.
func New(from fs.FS, reload, localOnly bool, site api.Site, siteURL string) *Server {
	a := &Server{site: site, siteURL: siteURL}
	a.guides = sync.OnceValues(a.buildGuides)
	if reload {
		a.sources = from
		return a
	}
	a.bundled = sync.OnceValues(func() (map[string]*httpio.Asset, error) { return a.buildFiles(from, localOnly) })
	return a
}

// buildFiles bundles the front end and returns its files by name. Unless localOnly is true, it also starts to compress
// them with Brotli in the background.
func (a *Server) buildFiles(from fs.FS, localOnly bool) (map[string]*httpio.Asset, error) {
	bundled, err := bundle.Build(from)
	if err != nil {
		return nil, fmt.Errorf("cannot bundle the front end: %w", err)
	}

	files := map[string]*httpio.Asset{}
	for name, content := range bundled {
		files[name] = httpio.NewAsset(contentTypeOf(name), a.insertSite(name, content))
	}

	if !localOnly {
		go precompress(files)
	}
	return files, nil
}

// buildGuides renders the guides and returns their files by name.
func (a *Server) buildGuides() (map[string]*httpio.Asset, error) {
	rendered, err := guides.Build(a.siteURL)
	if err != nil {
		return nil, err
	}
	files := map[string]*httpio.Asset{}
	for name, content := range rendered {
		files[name] = httpio.NewAsset(contentTypeOf(name), content)
	}
	return files, nil
}

// Bundle bundles the front end unless that has already happened, and returns any error with its position
// in the source.
func (a *Server) Bundle() error {
	if a.sources != nil {
		return nil
	}
	_, err := a.bundled()
	return err
}

// insertSite returns the content of a front-end file with what the main page needs to know about its
// deployment. The embed page needs none of that, because it shares no links.
func (a *Server) insertSite(name string, content []byte) []byte {
	if name != "index.html" {
		return content
	}
	content = opengraph.InsertInto(content, a.siteURL)
	content = a.site.InsertInto(content)
	const script = "<script>" + TrailingSlashScript + "</script>\n"
	return bytes.Replace(content, []byte("<title>"), []byte(script+"<title>"), 1)
}

// precompress compresses all files except source maps with Brotli. Until its turn, a file is sent with gzip.
// It uses at most a quarter of one CPU, because a server that has just started is often busy with
// reconnecting clients.
func precompress(files map[string]*httpio.Asset) {
	for name, file := range files {
		if path.Ext(name) != ".map" {
			start := time.Now()
			file.AddBrotli(compressBrotli)
			time.Sleep(3 * time.Since(start))
		}
	}
}

// brotliWindowGap is the number of bytes by which Brotli's usable window is smaller than its
// nominal size.
const brotliWindowGap = 16

// compressBrotli returns plain compressed with Brotli, or nil if the result is not smaller.
func compressBrotli(plain []byte) []byte {
	// Fit the window to the content, because allocating a larger window takes a third of the total
	// time.
	const minWindowBits, maxWindowBits = 16, 22
	neededBits := bits.Len(uint(len(plain) + brotliWindowGap))
	windowBits := min(max(neededBits, minWindowBits), maxWindowBits)

	var buf bytes.Buffer
	writer := brotli.NewWriterOptions(&buf, brotli.WriterOptions{Quality: brotli.BestCompression, LGWin: windowBits})
	_, writeErr := writer.Write(plain)
	closeErr := writer.Close()
	if writeErr != nil || closeErr != nil || buf.Len() >= len(plain) {
		return nil
	}
	return buf.Bytes()
}

// contentTypeOf returns the Content-Type for a file name. The front end's file types are hard-coded
// because the operating system's MIME table varies between machines.
func contentTypeOf(name string) string {
	switch path.Ext(name) {
	case ".html":
		return "text/html; charset=utf-8"
	case ".js":
		return "text/javascript; charset=utf-8"
	case ".css":
		return "text/css; charset=utf-8"
	case ".svg":
		return "image/svg+xml"
	case ".png":
		return "image/png"
	case ".webp":
		return "image/webp"
	case ".py", ".yaml": // A browser shows these examples instead of saving them.
		return "text/plain; charset=utf-8"
	case ".map":
		return "application/json"
	}
	if kind := mime.TypeByExtension(path.Ext(name)); kind != "" {
		return kind
	}
	return "application/octet-stream"
}

// bundlingError distinguishes a failure to bundle the front end or to render the guides from a
// failure to find one file.
type bundlingError struct{ error }

// lookup returns the named file of the guides or of the front end. A server that does not bundle its sources reads the
// front end's file again on every call.
func (a *Server) lookup(name string) (*httpio.Asset, error) {
	if strings.HasPrefix(name, guides.Prefix) {
		return lookupBuilt(a.guides, name)
	}
	if a.sources != nil {
		text, err := fs.ReadFile(a.sources, name)
		if err != nil {
			return nil, err
		}
		return httpio.NewAsset(contentTypeOf(name), a.insertSite(name, text)), nil
	}
	return lookupBuilt(a.bundled, name)
}

// lookupBuilt returns the named file among those that build returns.
func lookupBuilt(build func() (map[string]*httpio.Asset, error), name string) (*httpio.Asset, error) {
	files, err := build()
	if err != nil {
		return nil, bundlingError{err}
	}
	if file, found := files[name]; found {
		return file, nil
	}
	return nil, fs.ErrNotExist
}

// ServeHTTP serves the file that the path of r names.
func (a *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name := strings.TrimPrefix(path.Clean(r.URL.Path), "/")
	if name == "" || name+"/" == guides.Prefix {
		name = path.Join(name, "index.html")
	}
	if name == opengraph.ImagePath { // Some chat programs let the reader's browser load the image.
		w.Header().Set("Cross-Origin-Resource-Policy", "cross-origin")
	}
	if path.Ext(name) == ".html" {
		const framable = false
		setDocumentHeaders(w, r, framable)
	}
	a.serveFile(w, r, name)
}

// serveFile responds with the named front-end file, with status 404 if there is no such file, or with
// status 500 if bundling failed.
func (a *Server) serveFile(w http.ResponseWriter, r *http.Request, name string) {
	file, err := a.lookup(name)
	switch {
	case errors.As(err, new(bundlingError)):
		httpio.WriteErrorStatus(w, http.StatusInternalServerError, api.Internal, err.Error())
		return
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, fs.ErrInvalid):
		httpio.WriteErrorStatus(w, http.StatusNotFound, api.NotFound, "page not found")
		return
	case err != nil:
		httpio.WriteErrorStatus(w, http.StatusNotFound, api.NotFound, "the file could not be read")
		return
	}

	isBundled := a.sources == nil
	if isBundled && strings.HasPrefix(name, bundle.HashedPrefix) { // The name changes whenever the content does.
		w.Header().Set("Cache-Control", httpio.CacheForever)
	}
	file.ServeHTTP(w, r)
}

// ServeEmbed serves the read-only player. Any page may put it in an iframe, including cross-origin
// isolated pages and local files such as slides.
func (a *Server) ServeEmbed(w http.ResponseWriter, r *http.Request) {
	setDocumentHeaders(w, r, true)
	w.Header().Set("Cross-Origin-Resource-Policy", "cross-origin")
	w.Header().Set("Cross-Origin-Embedder-Policy", "require-corp")
	a.serveFile(w, r, "embed.html")
}

// setDocumentHeaders sets the additional security headers of an HTML document. They forbid inline
// scripts other than those of [InlineScriptHashes], resources from other origins and, unless framable is
// true, framing.
func setDocumentHeaders(w http.ResponseWriter, r *http.Request, framable bool) {
	// List the WebSocket URLs explicitly, because older browsers do not match them against 'self'.
	// guard.Hosts.CheckOrigin has already validated r.Host.
	sockets := "ws://" + r.Host + " wss://" + r.Host
	policy := fmt.Sprintf("default-src 'none'; script-src 'self' %s; style-src 'self'; connect-src 'self' %s; "+
		"img-src 'self' data: blob:; base-uri 'none'; form-action 'none'", InlineScriptHashes, sockets)
	if !framable { // a framable page omits the directive, because "*" does not match file: URLs
		policy += "; frame-ancestors 'none'"
	}

	h := w.Header()
	h.Set("Content-Security-Policy", policy)
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
}

// TrailingSlashScript reloads the main page at /raft/ if it was opened at /raft, where its relative
// URLs would miss its files. Some static hosts do not redirect such a request, and the server cannot
// if a proxy removes the base path, because both requests then arrive as "/". The script does nothing
// after a redirect, which would otherwise loop on a host that removes trailing slashes.
const TrailingSlashScript = `/(\/|\/index|\.html?)$/.test(location.pathname)||` +
	`performance.getEntriesByType("navigation")[0]?.redirectCount||(location.pathname+="/")`

// localFileScript follows the loading hint in index.html and embed.html. In a local file, it replaces the hint's advice
// about the network with the advice for that case. It is inline, because the hint appears when no script has arrived.
const localFileScript = `if(location.protocol=="file:")` +
	`for(const e of document.querySelectorAll(".loading-hint>*"))e.hidden=!e.hidden`

// InlineScriptHashes holds the Content Security Policy sources that allow the documents' inline scripts.
var InlineScriptHashes = bundle.HashSource([]byte(TrailingSlashScript)) + " " +
	bundle.HashSource([]byte(localFileScript))
