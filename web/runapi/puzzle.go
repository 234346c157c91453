package runapi

import (
	"net/http"

	"raftplay/raft"
	"raftplay/raft/puzzle"
	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/session"
	"raftplay/web/backend"
	"raftplay/web/httpio"
)

// puzzleRequest is the body of POST /api/puzzle. RepairLeader is optional.
type puzzleRequest struct {
	Puzzle       string      `json:"puzzle"`
	RepairLeader raft.NodeID `json:"repairLeader"`
}

// puzzleRunRequest is the body of POST /api/puzzle/run.
type puzzleRunRequest struct {
	Puzzle string `json:"puzzle"`
	puzzle.Demonstration
}

// solvePuzzle responds with the answers to a log puzzle.
func (a *API) solvePuzzle(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	var req puzzleRequest
	return a.servePuzzle(w, r, call, &req, &req.Puzzle, func(p puzzle.Puzzle, job *session.Job) (any, error) {
		answers := puzzle.Solve(p, job.Yield)
		if req.RepairLeader != raft.None {
			var err error
			answers.Repair, err = puzzle.RepairBy(p, req.RepairLeader)
			if err != nil {
				return nil, httpio.BadRequest("repairLeader: %v", err)
			}
		}
		return answers, nil
	})
}

// demonstratePuzzle responds with a link to a run that shows one of the answers to a log puzzle.
func (a *API) demonstratePuzzle(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	var req puzzleRunRequest
	return a.servePuzzle(w, r, call, &req, &req.Puzzle, func(p puzzle.Puzzle, job *session.Job) (any, error) {
		shown, err := puzzle.Demonstrate(p, req.Demonstration, job.Yield)
		if err != nil {
			return nil, api.Errorf(api.Refused, "%v", err)
		}
		run, err := playDemonstration(job, shown)
		if err != nil {
			return nil, err
		}

		payload, err := link.FromRunYielding(run, shown.Start, job.Yield).Pack()
		if err != nil {
			return nil, api.Errorf(api.Refused, "%v", err)
		}
		return linkResponse{Link: payload}, nil
	})
}

// playDemonstration applies the actions of shown to a new cluster. It returns an error if the run exceeds the job's
// limit on events.
func playDemonstration(job *session.Job, shown puzzle.Run) (*sim.Run, error) {
	run, err := sim.NewRun(shown.Config)
	if err != nil {
		return nil, err
	}

	for _, action := range shown.Actions {
		if err := run.Apply(action); err != nil {
			return nil, err
		}
		if limit := job.Limits().Events; run.Journal().Len() > limit {
			return nil, api.Errorf(api.Refused,
				"the run has more than %d events, which is the limit: use fewer nodes, entries or terms", limit)
		}
		job.Yield()
	}
	return run, nil
}

// servePuzzle decodes the request's body into req, parses the puzzle in *text, which must be a
// field of req, and responds with the result of running answer as a job.
func (a *API) servePuzzle(
	w http.ResponseWriter, r *http.Request, call backend.Call, req any, text *string,
	answer func(puzzle.Puzzle, *session.Job) (any, error),
) error {
	if err := a.readJSON(w, r, req); err != nil {
		return err
	}
	p, err := puzzle.Resolve(*text)
	if err != nil {
		return httpio.BadRequest("%v", err)
	}
	return a.serveJSON(w, r, call, func(job *session.Job) (any, error) { return answer(p, job) })
}
