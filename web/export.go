package web

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"net/http"
	"strconv"

	"raftplay/raft/export"
	"raftplay/server/api"
	"raftplay/server/replay"
	"raftplay/server/session"
)

// mediaTypes are the types of what is exported, by format; of the others it is text.
var mediaTypes = map[string]string{
	"json":     "application/json",
	"csv":      "text/csv; charset=utf-8",
	"markdown": "text/markdown; charset=utf-8",
	"scenario": "application/yaml",
	"html":     "text/html; charset=utf-8",
}

// endings are those of the files that are not the journal in another form.
var endings = map[string]string{"scenario": "yaml", "html": "html"}

func (s *Server) exportSession(w http.ResponseWriter, r *http.Request) {
	format := r.URL.Query().Get("format")
	answer, err := s.exportOf(r, format)
	if err != nil {
		writeError(w, err)
		return
	}
	w.Header().Set("Content-Type", cmp.Or(mediaTypes[format], "text/plain; charset=utf-8"))
	w.Header().Set("Content-Disposition", fmt.Sprintf(`attachment; filename="raftplay.%s"`, cmp.Or(export.Endings[format], endings[format])))
	s.writeLarge(w, r, answer)
}

func (s *Server) exportOf(r *http.Request, format string) (answer large, err error) {
	branch, err := number(r, "branch", 1)
	if err != nil {
		return answer, err
	}
	section, err := number(r, "section", 0)
	if err != nil {
		return answer, err
	}
	cursor, err := number(r, "cursor", 0)
	if err != nil {
		return answer, err
	}
	if format == "html" && section != 0 {
		return answer, badRequest("a page has all sections: leave out section, and choose with cursor where it opens")
	}
	err = s.workIn(r, func(work *session.Work, session *session.Session, key string) error {
		var write func(io.Writer) error
		switch format {
		case "html":
			work.Long(math.MaxInt) // a page takes long, however short its run is
			write, err = s.handout(work, session, key, branch, cursor)
		case "scenario":
			var source text
			source, err = session.Scenario(work, key, branch)
			write = source.write
		default:
			write, err = document(work, session, key, branch, section, format, work.Limits().Written)
		}
		if err == nil {
			answer, err = made(work, r, write)
		}
		return err
	})
	return answer, err
}

// handout returns what writes a branch as a page that needs no server, and opens at an event.
func (s *Server) handout(work *session.Work, session *session.Session, key string, branch, cursor int) (func(io.Writer) error, error) {
	shared, err := session.Link(work, key, branch, cursor)
	if err != nil {
		return nil, err
	}
	run, err := replay.OfLink(shared, work.Limits())
	if err != nil {
		return nil, err
	}
	maker, err := s.handouts()
	if err != nil {
		return nil, err
	}
	return func(to io.Writer) error { return maker.Write(to, run) }, nil
}

// document returns what writes a branch in a format, for people to read if it has at most so many
// events.
func document(work *session.Work, session *session.Session, key string, branch, section int, format string, most int) (func(io.Writer) error, error) {
	doc, err := session.Document(work, key, branch)
	if err != nil {
		return nil, err
	}
	if n := doc.Journal.Len(); n > most && format != "json" && format != "csv" {
		return nil, api.Errorf(api.Impossible, "the run has %d events: the server writes at most %d in this format; "+
			"export it as JSON or CSV, or give its link to raftplay export", n, most)
	}
	return func(to io.Writer) error {
		work.Long(doc.Journal.Len())
		var failed error
		hand := func(page []byte) {
			if failed == nil {
				_, failed = to.Write(page)
			}
		}
		if err := export.Write(hand, format, doc, section); err != nil {
			return api.Errorf(api.Impossible, "%v", err)
		}
		return failed
	}, nil
}

// number reads a whole number of the query.
func number(r *http.Request, name string, otherwise int) (int, error) {
	text := r.URL.Query().Get(name)
	if text == "" {
		return otherwise, nil
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 0 {
		return 0, badRequest("%s is %q: it must be a whole number", name, text)
	}
	return n, nil
}
