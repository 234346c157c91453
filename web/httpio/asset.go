package httpio

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"raftplay/server/api"
)

// Asset is a fixed response body with its cached compressed forms.
type Asset struct {
	contentType string // value of the Content-Type header
	etag        string // hash of body, used for the ETag header
	body        []byte
	gzipBody    func() []byte // gzipBody compresses body on first use. It returns nil if gzip does not make it smaller.
	// brotliBody is about 12% smaller than the result of gzipBody. It is nil until [Asset.AddBrotli] has finished.
	brotliBody atomic.Pointer[[]byte]
}

// CacheForever is the Cache-Control value for files with content-hashed names.
const CacheForever = "max-age=31536000, immutable"

// NewAsset returns an asset with the given Content-Type and body.
func NewAsset(contentType string, body []byte) *Asset {
	sum := sha256.Sum256(body)
	return &Asset{contentType: contentType, body: body, etag: base64.RawURLEncoding.EncodeToString(sum[:12]),
		gzipBody: sync.OnceValue(func() []byte { return compressGzip(body) })}
}

// JSONAsset returns an asset that holds the JSON encoding of value.
func JSONAsset(value any) *Asset { return NewAsset("application/json", api.Encode(value)) }

// AddBrotli calls compress with the asset's body, and offers the result to later requests unless it is nil. Requests do
// not wait for compress, which can take seconds. They receive gzip in the meantime.
func (a *Asset) AddBrotli(compress func(plain []byte) []byte) {
	if compressed := compress(a.body); compressed != nil {
		a.brotliBody.Store(&compressed)
	}
}

// compressGzip returns plain compressed with gzip, or nil if the result is not smaller.
func compressGzip(plain []byte) []byte {
	var buf bytes.Buffer
	z, err := gzip.NewWriterLevel(&buf, gzip.BestCompression)
	if err != nil {
		return nil
	}

	_, writeErr := z.Write(plain)
	closeErr := z.Close()
	if writeErr != nil || closeErr != nil || buf.Len() >= len(plain) {
		return nil
	}
	return buf.Bytes()
}

// acceptsEncoding reports whether an Accept-Encoding header, such as "gzip, br;q=0", names encoding and does not give
// it the weight 0, which rejects it (RFC 9110, section 12.5.3). It ignores the wildcard "*".
func acceptsEncoding(header, encoding string) bool {
	for item := range strings.SplitSeq(strings.ToLower(header), ",") {
		name, parameter, _ := strings.Cut(item, ";")
		if strings.TrimSpace(name) != encoding {
			continue
		}

		weightText, hasWeight := strings.CutPrefix(strings.TrimSpace(parameter), "q=")
		if !hasWeight {
			return true
		}
		weight, err := strconv.ParseFloat(weightText, 64)
		return err == nil && weight > 0
	}
	return false
}

// chooseEncoding returns the body in the best encoding that the Accept-Encoding header accepted allows. It also returns
// the name of that encoding and the suffix for its ETag, which are both empty for the uncompressed body.
func (a *Asset) chooseEncoding(accepted string) (content []byte, encoding, etagSuffix string) {
	if compressed := a.brotliBody.Load(); compressed != nil && acceptsEncoding(accepted, "br") {
		return *compressed, "br", "-br"
	}
	if a.gzipBody != nil && acceptsEncoding(accepted, "gzip") {
		if compressed := a.gzipBody(); compressed != nil {
			return compressed, "gzip", "-gz"
		}
	}
	return a.body, "", ""
}

// ServeHTTP writes the asset in the best encoding that the client accepts, or responds with status
// 304 if the client's cached copy is current.
func (a *Asset) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Vary", "Accept-Encoding")
	content, encoding, etagSuffix := a.chooseEncoding(r.Header.Get("Accept-Encoding"))
	if encoding != "" {
		h.Set("Content-Encoding", encoding)
	}

	// A response that the caller has marked as immutable is not revalidated, so it needs no ETag.
	if h.Get("Cache-Control") != CacheForever {
		tag := `"` + a.etag + etagSuffix + `"`
		h.Set("ETag", tag)
		if strings.Contains(r.Header.Get("If-None-Match"), tag) {
			h.Del("Content-Encoding")
			w.WriteHeader(http.StatusNotModified)
			return
		}
	}

	h.Set("Content-Type", a.contentType)
	h.Set("Content-Length", strconv.Itoa(len(content)))
	_, _ = w.Write(content) // a write error only means that the client disconnected
}
