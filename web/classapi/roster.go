package classapi

import (
	"net/http"

	"github.com/go-chi/chi/v5"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/web/auth"
	"raftplay/web/httpio"
)

// importRoster previews or imports a roster. It shares the gradebook's rate limit, because the file is
// parsed in the server's main process and not in a worker.
func (a *API) importRoster(w http.ResponseWriter, r *http.Request) {
	var req class.RosterImport
	if err := httpio.ReadJSON(r, &req); err != nil {
		httpio.WriteError(w, err)
		return
	}

	var changes class.RosterChanges
	key := auth.RequestCredentials(r).Key
	err := a.Members.WithClassByKey(r.Context(), chi.URLParam(r, "code"), func(c *class.Class) (err error) {
		// ImportRoster itself rejects every key but the teacher's.
		if member, isMember := c.MemberOwner(key); isMember {
			if err := a.gradebookRate.Wait(r.Context(), member, rosterCost); err != nil {
				return api.Errorf(api.RateLimited, "you are importing rosters too often: try again in a moment")
			}
		}
		changes, err = c.ImportRoster(key, req)
		return err
	})
	if err != nil {
		httpio.WriteError(w, err)
		return
	}
	httpio.WriteJSON(w, http.StatusOK, changes)
}

// rosterCost is the number of gradebook downloads that one roster counts as.
const rosterCost = 5
