package web

import (
	"context"
	"net/http"

	"raftplay/server/link"
	"raftplay/server/replay"
	"raftplay/server/session"
)

// replayRequest asks for a run to be played: a shared one, or a scenario's.
type replayRequest struct {
	sharedRun
	Source *string `json:"source"`
}

// replay answers with a run, and keeps nothing: for pages that show one, and for
// those who write a scenario.
func (s *Server) replay(w http.ResponseWriter, r *http.Request) {
	var asked replayRequest
	err := s.readJSON(w, r, &asked)
	var answer large
	if err == nil {
		answer, err = s.replayOf(r, asked)
	}
	if err != nil {
		writeError(w, err)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	s.writeLarge(w, r, answer)
}

func (s *Server) replayOf(r *http.Request, asked replayRequest) (answer large, err error) {
	if given(asked.Link != nil, asked.Run != nil, asked.Source != nil) != 1 {
		return answer, badRequest("give a link, the id of a run, or the source of a scenario: one of them")
	}
	err = s.work(r.Context(), func(ctx context.Context, work *session.Work) error {
		var played replay.Replay
		if asked.Source != nil {
			work.Reads(*asked.Source)
			played, err = replay.OfSource(ctx, *asked.Source, work.Limits())
		} else {
			var shared link.Run
			if shared, err = s.openShared(asked.sharedRun); err == nil {
				work.Reads(shared.Source)
				played, err = replay.OfLink(shared, work.Limits())
			}
		}
		if err == nil {
			work.Long(played.Events.Len())
			answer, err = made(work, r, played.Encode)
		}
		return err
	})
	return answer, err
}

// given returns how many parts of a request are given.
func given(parts ...bool) (n int) {
	for _, is := range parts {
		if is {
			n++
		}
	}
	return n
}
