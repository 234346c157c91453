package runapi

import (
	"context"
	"net/http"

	"raftplay/scenarios/lang/edit"
	"raftplay/server/api"
	"raftplay/server/replay"
	"raftplay/server/session"
	"raftplay/web/backend"
	"raftplay/web/httpio"
)

// editRequest is the body of POST /api/edit. Edit is optional.
type editRequest struct {
	Source *string    `json:"source"`
	Edit   *edit.Edit `json:"edit"`
}

// editScenario applies an optional edit to a scenario's source and responds with the new source and
// its outline. The scenario editor uses it; nothing is stored.
func (a *API) editScenario(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	var req editRequest
	if err := a.readJSON(w, r, &req); err != nil {
		return err
	}
	if req.Source == nil {
		return httpio.BadRequest("source is required: send the scenario as YAML text")
	}

	ctx, cancel := context.WithTimeout(r.Context(), sourceTimeout)
	defer cancel()
	body, err := inJob(r.Context(), a, call.Owner, func(job *session.Job) (*httpio.Buffer, error) {
		edited, err := replay.EditScenario(ctx, *req.Source, req.Edit, job.Limits())
		if err != nil {
			return nil, err
		}
		return bufferBytes(r, job, api.Encode(edited))
	})
	if err != nil {
		return err
	}

	body.Send(w, "application/json")
	return nil
}
