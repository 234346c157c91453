package web

import (
	"net/http"
	"time"

	"github.com/go-chi/chi/v5"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/link"
	"raftplay/server/script"
	"raftplay/server/session"
)

// judge plays a run that somebody hands in, and judges it by the challenge as it is here.
func (s *Server) judge(work *session.Work, challenge string, shared sharedRun) (h class.HandIn, err error) {
	scenario, err := s.load(challenge)
	if err != nil {
		return h, err
	}
	payload, err := s.payloadOf(shared)
	if err != nil {
		return h, err
	}
	run, err := link.Unpack(payload)
	if err != nil {
		return h, api.Errorf(api.Impossible, "%v", err)
	}
	played, err := run.Play(work.Limits().Budget())
	if err != nil {
		return h, api.Errorf(api.Impossible, "%v", err)
	}
	judged, err := script.Judge(scenario, played.Run)
	if err != nil {
		return h, err
	}
	if judged == nil {
		return h, api.Errorf(api.Impossible, "this run does not go on from the start of %q: begin the challenge, and hand in what comes of it", scenario.Title)
	}
	return class.HandIn{Challenge: challenge, Link: payload, Time: time.Now().UTC().Truncate(time.Second),
		Solved: judged.Solved > 0, Stars: judged.Stars, Actions: judged.Actions, Why: judged.String()}, nil
}

// handIns answers with what was handed in, as a table.
func (s *Server) handIns(w http.ResponseWriter, r *http.Request) {
	var table []byte
	err := s.withKey(r.Context(), chi.URLParam(r, "code"), func(c *class.Class) (err error) {
		table, err = c.HandIns(bearer(r), ownBase(r)+"/#/r/")
		return err
	})
	if err != nil {
		writeError(w, err)
		return
	}
	w.Header().Set("Content-Type", "text/csv; charset=utf-8")
	w.Header().Set("Content-Disposition", `attachment; filename="hand-ins.csv"`)
	_, _ = w.Write(table) // the reader may have gone
}

// ownBase returns the address under which a request came here.
func ownBase(r *http.Request) string {
	if r.TLS != nil || r.Header.Get("X-Forwarded-Proto") == "https" {
		return "https://" + r.Host
	}
	return "http://" + r.Host
}
