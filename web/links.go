package web

import (
	"context"
	"errors"
	"net/http"
	"regexp"
	"strings"

	"github.com/go-chi/chi/v5"
	"github.com/go-chi/httprate"

	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/session"
	"raftplay/server/storage"
)

// sharedRun names a shared run: by the link that carries it, or by the
// id under which the server keeps it.
type sharedRun struct {
	Link *string `json:"link"`
	Run  *string `json:"run"`
}

// openShared returns the run.
func (s *Server) openShared(p sharedRun) (r link.Run, err error) {
	payload, err := s.payloadOf(p)
	if err != nil {
		return r, err
	}
	if r, err = link.Unpack(payload); err != nil {
		return r, api.Errorf(api.Impossible, "%v", err)
	}
	s.findWords(&r)
	return r, nil
}

// payloadOf returns the link that carries the run.
func (s *Server) payloadOf(p sharedRun) (string, error) {
	if p.Run != nil {
		return s.keptLink(*p.Run)
	}
	return *p.Link, nil
}

// keptLink returns the link that the server keeps under an id.
func (s *Server) keptLink(id string) (payload string, err error) {
	kept, err := s.Hub.Store.Get(id)
	switch {
	case errors.Is(err, storage.ErrNone):
		return "", api.Errorf(api.NotFound, "no run is kept here under this short link: see whether it was copied whole, and from this server")
	case errors.As(err, new(*storage.Damage)):
		s.Log.Error("a short link is damaged", "link", id)
		return "", api.Errorf(api.Broken, "the server’s disk has damaged the run behind this short link: ask whoever made it for a new one, or for the long link")
	case err != nil:
		return "", api.Errorf(api.Limit, "the server cannot read what it keeps: try again later")
	}
	return string(kept), nil
}

// startRun starts a session that goes on from a shared run.
func (s *Server) startRun(ctx context.Context, p sharedRun) (started *session.Session, cursor int, err error) {
	err = s.work(ctx, func(_ context.Context, work *session.Work) error {
		r, err := s.openShared(p)
		if err == nil {
			work.Reads(r.Source)
			started, cursor, err = s.Hub.StartRun(work, r)
		}
		return err
	})
	return started, cursor, err
}

// linkRequest asks for the link of a branch, at an event. Short has the server keep it.
type linkRequest struct {
	Branch int  `json:"branch"`
	Cursor int  `json:"cursor"`
	Short  bool `json:"short"`
}

// linkAnswer answers it.
type linkAnswer struct {
	Link string `json:"link"`
	Run  string `json:"run,omitempty"`
	Stay string `json:"stay,omitempty"` // the file of the shelf whose words stay here
}

func (s *Server) makeLink(w http.ResponseWriter, r *http.Request) {
	var asked linkRequest
	err := s.readJSON(w, r, &asked)
	var answer linkAnswer
	if err == nil {
		answer.Link, answer.Stay, err = s.linkOf(r, asked)
	}
	if who := visitor(r.Context()); err == nil && asked.Short {
		weighed := r.WithContext(httprate.WithIncrement(r.Context(), 1+len(answer.Link)>>10))
		if who != "" && s.keeping.RespondOnLimit(w, weighed, who) {
			return
		}
		answer.Run, err = s.keepLink(who, answer.Link)
	}
	if err != nil {
		writeError(w, err)
		return
	}
	writeJSON(w, http.StatusOK, answer)
}

// linkOf returns what carries the run, and whose words it leaves here.
func (s *Server) linkOf(r *http.Request, asked linkRequest) (payload, stay string, err error) {
	err = s.workIn(r, func(work *session.Work, session *session.Session, key string) error {
		run, err := session.Link(work, key, asked.Branch, asked.Cursor)
		if err != nil {
			return err
		}
		stay = s.leaveWords(&run)
		work.Pause()
		if payload, err = run.Pack(); err != nil {
			return api.Errorf(api.Impossible, "%v", err)
		}
		return nil
	})
	return payload, stay, err
}

// keepLink keeps a run for a visitor, and returns its id. All that somebody has kept here may take as much room as is
// left for all others, however slowly it came together.
func (s *Server) keepLink(who, payload string) (string, error) {
	id := link.ID(payload)
	_, err, _ := s.putting.Do(who+" "+id, func() (any, error) { return nil, s.putLink(who, id, payload) })
	return id, err
}

func (s *Server) putLink(who, id, payload string) error {
	if kept, err := s.Hub.Store.Get(id); err == nil && string(kept) == payload {
		return nil
	}
	if store, err := s.Hub.Store.Stats(); err == nil { // other servers keep links there, too
		s.kept.HasLeft(store.BlobRoom)
	}
	holder, size := s.Hub.Holder(who), int64(len(payload))
	if s.kept.Take(holder, size) != nil {
		return api.Errorf(api.Limit, "the runs that the server keeps for your address take as much room as is left for all others: pass on the link that carries this one")
	}
	if err := s.Hub.Store.Put(id, []byte(payload)); err != nil {
		s.kept.Add(holder, -size)
		s.Log.Warn("a link was not kept", "cause", err)
		return api.Errorf(api.Limit, "the server cannot keep this run: pass on the link that carries it")
	}
	return nil
}

var (
	anyID   = regexp.MustCompile(`^[A-Za-z0-9]{1,64}$`)
	anyView = regexp.MustCompile(`^[a-z]{1,16}$`)
)

// shortLink leads to the page, which opens the run or says why it cannot. Ids are
// often typed by hand.
func (s *Server) shortLink(w http.ResponseWriter, r *http.Request) {
	id := chi.URLParam(r, "id")
	if !anyID.MatchString(id) {
		writeProblem(w, http.StatusNotFound, api.NotFound, "there is no such short link")
		return
	}
	to := "/#/k/" + strings.ToLower(id)
	if view := r.URL.Query().Get("view"); anyView.MatchString(view) {
		to += "?view=" + view
	}
	http.Redirect(w, r, to, http.StatusFound)
}
