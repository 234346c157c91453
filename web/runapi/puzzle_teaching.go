package runapi

import (
	"cmp"
	"net/http"

	"raftplay/raft/puzzle"
	"raftplay/server/api"
	"raftplay/server/session"
	"raftplay/web/backend"
	"raftplay/web/httpio"
	"raftplay/web/worksheet"
)

// defaultPuzzleNodes is the size of a random puzzle if the request gives none.
const defaultPuzzleNodes = 5

// randomPuzzleRequest is the body of POST /api/puzzle/random.
type randomPuzzleRequest struct {
	Seed  *uint64 `json:"seed"`
	Nodes int     `json:"nodes"`
}

// generate returns count random puzzles.
func (req randomPuzzleRequest) generate(count int, yield func()) ([]puzzle.Puzzle, error) {
	if req.Seed == nil {
		return nil, httpio.BadRequest("seed is required: send a non-negative integer")
	}
	puzzles, err := puzzle.Generate(*req.Seed, cmp.Or(req.Nodes, defaultPuzzleNodes), count, yield)
	if err != nil {
		return nil, httpio.BadRequest("%v", err)
	}
	return puzzles, nil
}

// generatePuzzle responds with the text form of a random puzzle.
func (a *API) generatePuzzle(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	var req randomPuzzleRequest
	if err := a.readJSON(w, r, &req); err != nil {
		return err
	}
	return a.serveJSON(w, r, call, func(job *session.Job) (any, error) {
		puzzles, err := req.generate(1, job.Yield)
		if err != nil {
			return nil, err
		}
		return map[string]string{"puzzle": puzzles[0].String()}, nil
	})
}

// exportPuzzlesRequest is the body of POST /api/puzzle/export. It has either Puzzle or a seed.
type exportPuzzlesRequest struct {
	randomPuzzleRequest
	Count  int     `json:"count"`
	Puzzle *string `json:"puzzle"`
	Format string  `json:"format"`
	Key    bool    `json:"key"` // Key selects the answer key instead of the exam.
}

// loadPuzzles returns the random puzzles for the seed in req, or the one puzzle that req holds. It rejects a request
// with both or neither.
func (req exportPuzzlesRequest) loadPuzzles(yield func()) ([]puzzle.Puzzle, error) {
	if req.Puzzle == nil && req.Seed != nil {
		return req.generate(cmp.Or(req.Count, 1), yield)
	}

	hasGeneratorOptions := req.Seed != nil || req.Count != 0 || req.Nodes != 0
	if req.Puzzle == nil || hasGeneratorOptions {
		return nil, httpio.BadRequest("specify either puzzle, or seed with an optional count and nodes")
	}

	p, err := puzzle.Resolve(*req.Puzzle)
	if err != nil {
		return nil, httpio.BadRequest("%v", err)
	}
	return []puzzle.Puzzle{p}, nil
}

// exportPuzzles responds with an exam about some puzzles, or with its answer key.
func (a *API) exportPuzzles(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	var req exportPuzzlesRequest
	if err := a.readJSON(w, r, &req); err != nil {
		return err
	}

	body, err := inJob(r.Context(), a, call.Owner, func(job *session.Job) (*httpio.Buffer, error) {
		puzzles, err := req.loadPuzzles(job.Yield)
		if err != nil {
			return nil, err
		}
		file, err := worksheet.Export(req.Format, puzzles, req.Key, job.Yield)
		if err != nil {
			return nil, httpio.BadRequest("%v", err)
		}
		return bufferBytes(r, job, file)
	})
	if err != nil {
		return err
	}

	name := "exam"
	if req.Key {
		name = "exam-key"
	}
	sendFile(w, body, name, req.Format)
	return nil
}

// puzzleQuestionRequest is the body of POST /api/puzzle/question.
type puzzleQuestionRequest struct {
	Puzzle string `json:"puzzle"`
	Ask    string `json:"ask"`
}

// buildPuzzleQuestion responds with a multiple-choice question about a puzzle, which a teacher can
// ask in a class.
func (a *API) buildPuzzleQuestion(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	var req puzzleQuestionRequest
	return a.servePuzzle(w, r, call, &req, &req.Puzzle, func(p puzzle.Puzzle, job *session.Job) (any, error) {
		quiz, err := puzzle.Ask(p, req.Ask, puzzle.Cell{}, job.Yield)
		if err != nil {
			return nil, httpio.BadRequest("%v", err)
		}

		question := api.Question{Prompt: quiz.Prompt, Puzzle: p.String()}
		for _, choice := range quiz.Choices {
			question.Choices = append(question.Choices, api.Choice(choice))
		}
		return question, nil
	})
}
