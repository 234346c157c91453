package runapi

import (
	"net/http"

	"raftplay/server/api"
	"raftplay/server/search"
	"raftplay/server/session"
	"raftplay/web/backend"
)

// runSearch runs the model checker and streams its progress and result. The search is canceled when the
// request's context ends.
func (a *API) runSearch(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	req := session.SearchRequest{Branch: defaultBranch}
	if err := a.readJSON(w, r, &req); err != nil {
		return err
	}

	stream := searchStream{to: w}
	onProgress := func(p search.Progress) { stream.write(backend.SearchLine{Progress: &p}) }
	run := func(job *session.Job, sess *session.Session) (search.Response, error) {
		return sess.Search(r.Context(), job, call.Key, req, call.Preempted, onProgress)
	}
	result, err := inSessionJob(r.Context(), a, call, run)

	switch {
	case err == nil:
		stream.write(backend.SearchLine{Result: &result})
	case stream.started: // The status has been sent, so the error must be a line of the stream.
		stream.write(backend.SearchLine{Error: &api.ErrorDetail{Code: api.CodeOf(err), Message: err.Error()}})
	default:
		return err
	}
	return nil
}

// searchStream writes a response as newline-delimited JSON.
type searchStream struct {
	to      http.ResponseWriter
	started bool
}

// write sends and flushes one line. It ignores errors because a disconnected client also cancels
// the request's context.
func (s *searchStream) write(line backend.SearchLine) {
	if !s.started {
		s.started = true
		s.to.Header().Set("Content-Type", backend.SearchContentType)
	}
	_, _ = s.to.Write(append(api.Encode(line), '\n'))
	_ = http.NewResponseController(s.to).Flush()
}
