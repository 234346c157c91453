package runapi

import (
	"net/http"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/link"
	"raftplay/server/session"
	"raftplay/web/backend"
	"raftplay/web/httpio"
)

// sharedRun identifies a shared run, either by its link payload or by the ID of a short link.
type sharedRun struct {
	Link *string `json:"link"`
	Run  *string `json:"run"`
}

// decodeSharedRun decodes a shared run and restores the source of a local scenario or stored
// lesson that it refers to.
func (a *API) decodeSharedRun(owner fairshare.Owner, shared sharedRun) (link.Run, error) {
	payload, err := a.resolvePayload(shared)
	if err != nil {
		return link.Run{}, err
	}
	run, err := link.Unpack(payload)
	if err != nil {
		return run, api.Errorf(api.Refused, "%v", err)
	}

	a.library.RestoreLocalSource(&run)
	a.restoreStoredLesson(owner, &run)
	return run, nil
}

// resolvePayload returns the link payload of a shared run, loading it from the store for a short
// link.
func (a *API) resolvePayload(p sharedRun) (string, error) {
	if p.Run != nil {
		return a.links.Load(*p.Run)
	}
	return *p.Link, nil
}

// linkRequest is the body of POST /api/sessions/{id}/link. If Short is true, the server also stores
// the run as a short link.
type linkRequest struct {
	Branch int  `json:"branch"`
	Cursor int  `json:"cursor"`
	Short  bool `json:"short"`
	link.Heading
	ComparedBranch int    `json:"comparedBranch"` // branch to show beside Branch, or 0 for none
	View           string `json:"view"`           // see [link.Run.View]
}

// linkResponse holds a link payload and, for a short link, its ID.
type linkResponse struct {
	Link      string `json:"link"`
	Run       string `json:"run,omitempty"`
	LocalFile string `json:"localFile,omitempty"` // file name of the local scenario whose source the link omits
}

// createLink responds with a link to a branch of the session, and also stores it as a short link if the request asks
// for one.
func (a *API) createLink(w http.ResponseWriter, r *http.Request, call backend.Call) error {
	req := linkRequest{Branch: defaultBranch}
	if err := a.readJSON(w, r, &req); err != nil {
		return err
	}

	encode := func(job *session.Job, sess *session.Session) (linkResponse, error) {
		return a.encodeLink(job, sess, call.Key, req)
	}
	resp, err := inSessionJob(r.Context(), a, call, encode)
	if err != nil {
		return err
	}

	if req.Short {
		resp.Run, err = a.links.Save(call.Owner, resp.Link)
		if api.CodeOf(err) == api.RateLimited {
			const secondsPerHour = "3600" // The limit on short links is hourly.
			w.Header().Set("Retry-After", secondsPerHour)
		}
		if err != nil {
			return err
		}
	}
	httpio.WriteJSON(w, http.StatusOK, resp)
	return nil
}

// encodeLink returns the link to the requested branch.
func (a *API) encodeLink(job *session.Job, sess *session.Session, key string, req linkRequest) (linkResponse, error) {
	run, err := sess.ExportLink(job, key, req.Branch, req.Cursor)
	if err != nil {
		return linkResponse{}, err
	}
	if req.ComparedBranch != 0 {
		run.Comparison, err = sess.ExportComparison(job, key, req.Branch, req.ComparedBranch)
		if err != nil {
			return linkResponse{}, err
		}
	}
	run.Heading = req.Heading
	run.View = req.View
	localFile := a.library.OmitLocalSource(&run)

	job.Yield()
	payload, err := run.Pack()
	if err != nil {
		return linkResponse{}, api.Errorf(api.Refused, "%v", err)
	}
	return linkResponse{Link: payload, LocalFile: localFile}, nil
}
