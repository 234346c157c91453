package web

import (
	"context"
	"net/http"

	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/replay"
	"raftplay/server/session"
)

// editRequest asks for the outline of a scenario's text, after an edit if one is given.
type editRequest struct {
	Source *string         `json:"source"`
	Edit   *scenarios.Edit `json:"edit"`
}

// edit answers with a scenario's text and its outline, and keeps nothing: for those
// who write one.
func (s *Server) edit(w http.ResponseWriter, r *http.Request) {
	var asked editRequest
	err := s.readJSON(w, r, &asked)
	if err == nil && asked.Source == nil {
		err = badRequest("give the source of a scenario")
	}
	var answer large
	if err == nil {
		err = s.work(r.Context(), func(ctx context.Context, work *session.Work) error {
			work.Reads(*asked.Source)
			edited, err := replay.Edit(ctx, *asked.Source, asked.Edit, work.Limits())
			if err == nil {
				answer, err = made(work, r, text(api.Encode(edited)).write)
			}
			return err
		})
	}
	if err != nil {
		writeError(w, err)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	s.writeLarge(w, r, answer)
}
