package httpio

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"net/http"
	"slices"
	"strconv"
	"sync"
)

// Buffer holds a potentially large response body. It is stored in pages, so growing it
// never copies data.
type Buffer struct {
	pages   [][]byte
	size    int
	gzipped bool
}

// bufferPageBytes is the maximum size of a Buffer page. yieldAfterBytes is the amount of
// output after which [NewBuffer] yields.
const (
	bufferPageBytes = 64 << 10
	yieldAfterBytes = 16 << 10
)

// Write appends text to the buffer. It never fails.
func (b *Buffer) Write(text []byte) (int, error) {
	b.size += len(text)
	for rest := text; len(rest) > 0; {
		page := b.pageWithRoom(len(rest))
		n := min(len(rest), cap(*page)-len(*page))
		*page = append(*page, rest[:n]...)
		rest = rest[n:]
	}
	return len(text), nil
}

// pageWithRoom returns the last page if it is not full. Otherwise it adds a page, whose capacity is as close to
// wantedBytes as the limits allow.
func (b *Buffer) pageWithRoom(wantedBytes int) *[]byte {
	if len(b.pages) > 0 {
		if last := &b.pages[len(b.pages)-1]; len(*last) < cap(*last) {
			return last
		}
	}

	const minPageBytes = 4 << 10
	capacity := min(max(wantedBytes, minPageBytes), bufferPageBytes)
	b.pages = append(b.pages, make([]byte, 0, capacity))
	return &b.pages[len(b.pages)-1]
}

// NewBuffer collects the output of write, compressed with gzip if the client of r accepts that. It calls
// yield regularly unless yield is nil.
func NewBuffer(r *http.Request, yield func(), write func(io.Writer) error) (*Buffer, error) {
	b := &Buffer{gzipped: acceptsEncoding(r.Header.Get("Accept-Encoding"), "gzip")}
	if !b.gzipped {
		return b, writeYielding(b, yield, write)
	}

	z := gzipWriters.Get().(*gzip.Writer)
	defer gzipWriters.Put(z)
	z.Reset(b)
	writeErr := writeYielding(z, yield, write)
	return b, errors.Join(writeErr, z.Close())
}

// Send responds with status 200 and the buffer's content.
func (b *Buffer) Send(w http.ResponseWriter, contentType string) {
	h := w.Header()
	h.Set("Content-Type", contentType)
	h.Set("Content-Length", strconv.Itoa(b.size))
	h.Set("Vary", "Accept-Encoding")
	if b.gzipped {
		h.Set("Content-Encoding", "gzip")
	}
	w.WriteHeader(http.StatusOK)

	for _, page := range b.pages {
		if _, err := w.Write(page); err != nil {
			return // the client disconnected
		}
	}
}

// Gzip returns plain compressed with gzip at the fastest level.
func Gzip(plain []byte) []byte {
	z := gzipWriters.Get().(*gzip.Writer)
	defer gzipWriters.Put(z)

	var compressed bytes.Buffer
	z.Reset(&compressed)
	_, _ = z.Write(plain) // writing to a bytes.Buffer cannot fail
	_ = z.Close()
	return compressed.Bytes()
}

// gzipWriters pools gzip writers, because each one uses more memory than a typical response.
var gzipWriters = sync.Pool{New: func() any {
	z, err := gzip.NewWriterLevel(nil, gzip.BestSpeed)
	if err != nil {
		panic(err) // unreachable, because the level is valid
	}
	return z
}}

// writeYielding calls write with a buffered writer that calls yield regularly.
func writeYielding(to io.Writer, yield func(), write func(io.Writer) error) error {
	if yield != nil {
		to = yieldingWriter{to, yield}
	}
	w := bufio.NewWriterSize(to, yieldAfterBytes)
	return errors.Join(write(w), w.Flush())
}

// yieldingWriter is a writer that calls yield after every yieldAfterBytes bytes of output.
type yieldingWriter struct {
	to    io.Writer
	yield func()
}

func (w yieldingWriter) Write(text []byte) (int, error) {
	for page := range slices.Chunk(text, yieldAfterBytes) {
		if _, err := w.to.Write(page); err != nil {
			return 0, err
		}
		w.yield()
	}
	return len(text), nil
}
