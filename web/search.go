package web

import (
	"net/http"
	"time"

	"github.com/go-chi/chi/v5"

	"raftplay/server/api"
	"raftplay/server/search"
	"raftplay/server/session"
)

// searchLine is one line of the answer to a question: how far the search is, and last what came of it.
type searchLine struct {
	Progress *search.Progress `json:"progress,omitempty"`
	Answer   *search.Answer   `json:"answer,omitempty"`
	Error    *problemError    `json:"error,omitempty"`
}

// search finds out whether something can happen. It ends when its asker leaves.
func (s *Server) search(w http.ResponseWriter, r *http.Request) {
	var asked session.Search
	err := s.readJSON(w, r, &asked)
	lines := searchLines{ResponseController: http.NewResponseController(w), to: w, wait: s.Hub.Limits.WriteWait}
	if err == nil {
		err = s.workIn(r, func(work *session.Work, session *session.Session, key string) error {
			answer, err := session.Search(r.Context(), work, key, asked, func(p search.Progress) { lines.write(searchLine{Progress: &p}) })
			if err == nil {
				lines.write(searchLine{Answer: &answer})
			}
			return err
		})
	}
	switch {
	case err == nil:
	case lines.begun:
		lines.write(searchLine{Error: &problemError{Code: api.CodeOf(err), Message: err.Error()}})
	default:
		writeError(w, err)
	}
}

// pauseSearch pauses a search that is under way, or has it go on.
func (s *Server) pauseSearch(paused bool) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if err := s.Hub.PauseSearch(chi.URLParam(r, "search"), paused); err != nil {
			writeError(w, err)
			return
		}
		w.WriteHeader(http.StatusNoContent)
	}
}

// searchLines is an answer that comes line by line, and may take longer than others.
type searchLines struct {
	*http.ResponseController
	to    http.ResponseWriter
	wait  time.Duration // for the reader to take a line
	begun bool
}

// write sends a line. A reader who has gone ends the request, so errors tell nothing new.
func (l *searchLines) write(line searchLine) {
	if !l.begun {
		l.begun = true
		_ = l.SetReadDeadline(time.Time{}) // whether the reader is still there is found out by reading
		l.to.Header().Set("Content-Type", "application/x-ndjson")
		l.to.Header().Set("X-Accel-Buffering", "no") // else nginx would keep the lines until there are many
	}
	_ = l.SetWriteDeadline(time.Now().Add(l.wait))
	_, _ = l.to.Write(append(api.Encode(line), '\n'))
	_ = l.Flush()
}
