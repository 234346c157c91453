package web

import (
	"bufio"
	"compress/gzip"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"

	"raftplay/server/api"
	"raftplay/server/session"
)

// How many bytes of requests and answers may be under way; a small one always finds room.
const (
	underWayBytes = 256 << 20
	smallBytes    = 64 << 10
)

// carried keeps room for a request's body until it is answered.
func (s *Server) carried(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		size := min(r.ContentLength, s.Hub.Limits.BodyBytes)
		if size < 0 { // it does not say
			size = s.Hub.Limits.BodyBytes
		}
		s.withRoom(w, r, size, func() { next.ServeHTTP(w, r) })
	})
}

// withRoom does something while there is room for so many bytes, or answers that there is none.
func (s *Server) withRoom(w http.ResponseWriter, r *http.Request, size int64, do func()) {
	who := visitor(r.Context())
	if size <= smallBytes {
		s.underWay.Add(who, size)
	} else if s.underWay.Take(who, size) != nil {
		hangUp(w)
		writeError(w, api.Errorf(api.Limit, "the server is busy with other large runs of yours: take their answers, or try again in a minute"))
		return
	}
	defer s.underWay.Add(who, -size)
	do()
}

// large is an answer that was made for one reader, and can be long. It is in pages, which are never copied.
type large struct {
	pages  [][]byte
	size   int
	zipped bool
}

// How many bytes of an answer lie together, and how many are made before others may go first.
const (
	largePage  = 64 << 10
	pauseAfter = 16 << 10
)

// Write adds to the answer.
func (l *large) Write(text []byte) (int, error) {
	l.size += len(text)
	for rest := text; len(rest) > 0; {
		if last := len(l.pages) - 1; last < 0 || len(l.pages[last]) == cap(l.pages[last]) {
			l.pages = append(l.pages, make([]byte, 0, min(max(len(rest), 4<<10), largePage)))
		}
		last := &l.pages[len(l.pages)-1]
		n := min(len(rest), cap(*last)-len(*last))
		*last, rest = append(*last, rest[:n]...), rest[n:]
	}
	return len(text), nil
}

// made returns an answer that write writes, packed if its reader can unpack it.
func made(work *session.Work, r *http.Request, write func(io.Writer) error) (large, error) {
	answer := large{zipped: strings.Contains(r.Header.Get("Accept-Encoding"), "gzip")}
	if !answer.zipped {
		err := inPages(&answer, work, write)
		return answer, err
	}
	z := zips.Get().(*gzip.Writer)
	defer zips.Put(z)
	z.Reset(&answer)
	err := errors.Join(inPages(z, work, write), z.Close())
	return answer, err
}

// zips are kept, because each takes more memory than most answers.
var zips = sync.Pool{New: func() any {
	z, err := gzip.NewWriterLevel(nil, gzip.BestSpeed)
	if err != nil {
		panic(err) // it knows the level
	}
	return z
}}

// inPages hands on what write writes, page by page.
func inPages(to io.Writer, work *session.Work, write func(io.Writer) error) error {
	w := bufio.NewWriterSize(pausing{to, work}, pauseAfter)
	return errors.Join(write(w), w.Flush())
}

// pausing lets others go first after each page of what is written.
type pausing struct {
	to   io.Writer
	work *session.Work
}

func (p pausing) Write(text []byte) (int, error) {
	for page := range slices.Chunk(text, pauseAfter) {
		if _, err := p.to.Write(page); err != nil {
			return 0, err
		}
		p.work.Pause()
	}
	return len(text), nil
}

// text is one that is there as a whole.
type text []byte

func (t text) write(to io.Writer) error {
	_, err := to.Write(t)
	return err
}

// writeLarge answers with what was made for this answer. One who does not take it has no room
// for more, and others have.
func (s *Server) writeLarge(w http.ResponseWriter, r *http.Request, answer large) {
	kind, named := w.Header().Get("Content-Type"), w.Header().Get("Content-Disposition")
	w.Header().Del("Content-Disposition")
	s.withRoom(w, r, int64(answer.size), func() {
		h := w.Header()
		h.Set("Content-Type", kind)
		h.Set("Vary", "Accept-Encoding")
		if named != "" {
			h.Set("Content-Disposition", named)
		}
		if answer.zipped {
			h.Set("Content-Encoding", "gzip")
		}
		for _, page := range answer.pages {
			if _, err := w.Write(page); err != nil {
				return // the reader has gone
			}
		}
	})
}
