package classapi

import (
	"cmp"
	"io"
	"net/http"
	"strconv"

	"github.com/go-chi/chi/v5"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/web/auth"
	"raftplay/web/httpio"
)

// These constants limit how often one member may download a gradebook, which the front itself encodes.
const (
	gradebooksPerSecond = 5
	gradebookBurst      = 100
)

// serveGradebook returns a handler that responds with the part of a class's gradebook that the
// request's key may see, as encoded by write.
func (a *API) serveGradebook(contentType string, write func(*class.Gradebook, io.Writer) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		gradebook, err := a.loadGradebook(r)
		if err != nil {
			httpio.WriteError(w, err)
			return
		}
		body, err := httpio.NewBuffer(r, nil, func(to io.Writer) error { return write(gradebook, to) })
		if err != nil {
			httpio.WriteError(w, err)
			return
		}
		w.Header().Set("Cache-Control", "no-store")
		body.Send(w, contentType)
	}
}

// loadGradebook returns the gradebook that r asks for, within the member's rate limit.
func (a *API) loadGradebook(r *http.Request) (gradebook *class.Gradebook, err error) {
	// The ID 0 selects every row that the key may see.
	studentID, err := strconv.Atoi(cmp.Or(r.URL.Query().Get("studentId"), "0"))
	if err != nil {
		return nil, httpio.BadRequest("studentId must be an integer")
	}

	key := auth.RequestCredentials(r).Key
	err = a.Members.WithClassByKey(r.Context(), chi.URLParam(r, "code"), func(c *class.Class) (err error) {
		// Gradebook itself rejects a key that is not a member's.
		if member, isMember := c.MemberOwner(key); isMember {
			if err := a.gradebookRate.Wait(r.Context(), member, 1); err != nil {
				return api.Errorf(api.RateLimited, "you are downloading the gradebook too often: try again in a moment")
			}
		}
		gradebook, err = c.Gradebook(key, studentID)
		return err
	})
	return gradebook, err
}
