package runapi

import (
	"net/http"

	"raftplay/raft/experiment"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/session"
	"raftplay/web/backend"
	"raftplay/web/httpio"
)

// experimentRequest is the body of POST /api/experiments/runs and of POST /api/experiments/link, which ignores Count.
type experimentRequest struct {
	Experiment string            `json:"experiment"`
	Settings   map[string]string `json:"settings"`
	Value      int               `json:"value"` // Value is an index into the values of the varied setting.
	Seed       int               `json:"seed"`
	Count      int               `json:"count"`
}

// experimentBatch is the response to POST /api/experiments/runs.
type experimentBatch struct {
	Results []experiment.Result `json:"results"`
	// Warning says why the timing cannot work. Only the batch with seed 1 has it.
	Warning string `json:"warning,omitempty"`
}

// runExperiment responds with the results of a batch of runs.
func (a *API) runExperiment(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	return a.serveExperiment(w, r, call, func(plan *experiment.Plan, req experimentRequest, yield func()) (any, error) {
		results, err := plan.Play(req.Value, req.Seed, req.Count, yield)
		if err != nil {
			return nil, err
		}
		batch := experimentBatch{Results: results}
		// The warning is the same for every seed, so only the first batch has it.
		if req.Seed == 1 {
			batch.Warning = plan.CheckTiming(req.Value)
		}
		return batch, nil
	})
}

// linkToExperiment responds with a link to one run of an experiment.
func (a *API) linkToExperiment(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	return a.serveExperiment(w, r, call, func(plan *experiment.Plan, req experimentRequest, yield func()) (any, error) {
		run, fault, err := plan.Record(req.Value, req.Seed, yield)
		if err != nil {
			return nil, err
		}
		payload, err := link.FromRunYielding(run, fault, yield).Pack()
		return linkResponse{Link: payload}, err
	})
}

// serveExperiment responds with the result of answer for the experiment in the request's body.
// It runs answer as a job, and reports an error from answer as a bad request.
func (a *API) serveExperiment(
	w http.ResponseWriter, r *http.Request, call backend.Call,
	answer func(plan *experiment.Plan, req experimentRequest, yield func()) (any, error),
) error {
	var req experimentRequest
	if err := a.readJSON(w, r, &req); err != nil {
		return err
	}
	plan, err := experiment.NewPlan(req.Experiment, req.Settings)
	if err != nil {
		return httpio.BadRequest("%v", err)
	}

	body, err := inJob(r.Context(), a, call.Owner, func(job *session.Job) (*httpio.Buffer, error) {
		result, err := answer(plan, req, job.Yield)
		if err != nil {
			return nil, httpio.BadRequest("%v", err)
		}
		return bufferBytes(r, job, api.Encode(result))
	})
	if err != nil {
		return err
	}

	body.Send(w, "application/json")
	return nil
}
