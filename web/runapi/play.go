package runapi

import (
	"context"
	"net/http"
	"time"

	"raftplay/server/link"
	"raftplay/server/replay"
	"raftplay/server/session"
	"raftplay/web/backend"
	"raftplay/web/httpio"
)

// sourceTimeout limits the time for playing or editing the source of a scenario.
const sourceTimeout = 20 * time.Second

// playRequest is the body of POST /api/play. It holds either a shared run or the source of a
// scenario.
type playRequest struct {
	sharedRun
	Source *string `json:"source"`
}

// playRun plays a shared run or a scenario and responds with the result, without creating a
// session. The embedded player and the scenario editor use it.
func (a *API) playRun(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	var req playRequest
	if err := a.readJSON(w, r, &req); err != nil {
		return err
	}
	if countTrue(req.Link != nil, req.Run != nil, req.Source != nil) != 1 {
		return httpio.BadRequest("specify exactly one of link, run and source")
	}

	body, err := inJob(r.Context(), a, call.Owner, func(job *session.Job) (*httpio.Buffer, error) {
		played, err := a.play(r.Context(), job, req)
		if err != nil {
			return nil, err
		}
		return httpio.NewBuffer(r, job.Yield, played.Encode)
	})
	if err != nil {
		return err
	}

	body.Send(w, "application/json")
	return nil
}

// play plays the scenario source in req or, if it has none, its shared run.
func (a *API) play(ctx context.Context, job *session.Job, req playRequest) (replay.Replay, error) {
	if req.Source != nil {
		ctx, cancel := context.WithTimeout(ctx, sourceTimeout)
		defer cancel()
		return replay.FromSource(ctx, *req.Source, job.Limits())
	}

	shared, err := a.decodeSharedRun(job.Owner(), req.sharedRun)
	if err != nil {
		return replay.Replay{}, err
	}
	return playLink(job, shared)
}

// playLink plays a shared run as soon as the server has room for it.
func playLink(job *session.Job, shared link.Run) (replay.Replay, error) {
	if err := job.WaitToReplay(shared); err != nil {
		return replay.Replay{}, err
	}
	return replay.FromLink(shared, job.Limits())
}

// countTrue returns the number of arguments that are true.
func countTrue(values ...bool) (n int) {
	for _, value := range values {
		if value {
			n++
		}
	}
	return n
}
