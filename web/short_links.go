package web

import (
	"errors"
	"net/http"

	"github.com/go-chi/chi/v5"

	"raftplay/server/api"
	"raftplay/server/storage"
	"raftplay/web/httpio"
)

// maxListedLinks is the number of short links that the operator's list holds.
const maxListedLinks = 1000

// listShortLinks responds with up to maxListedLinks of the stored short links.
func (s *Server) listShortLinks(w http.ResponseWriter, _ *http.Request) {
	links, err := s.options.Store.ListBlobs(maxListedLinks)
	if err != nil {
		httpio.WriteError(w, api.Errorf(api.LimitReached,
			"the server cannot list the short links right now; try again later (%v)", err))
		return
	}

	// The copy is never nil, so an empty list is encoded as [] instead of null.
	httpio.WriteJSON(w, http.StatusOK, append([]storage.BlobSize{}, links...))
}

// deleteShortLink deletes the short link that the URL names.
func (s *Server) deleteShortLink(w http.ResponseWriter, r *http.Request) {
	id := chi.URLParam(r, "id")
	if _, err := s.options.Store.Get(id); errors.Is(err, storage.ErrNotFound) {
		httpio.WriteError(w, api.Errorf(api.NotFound, "this server has no short link with that ID"))
		return
	}

	if err := s.options.Store.DeleteBlob(id); err != nil {
		httpio.WriteError(w, api.Errorf(api.LimitReached,
			"the server cannot delete the short link right now; try again later (%v)", err))
		return
	}
	s.options.Log.Info("the operator deleted a short link")
	w.WriteHeader(http.StatusNoContent)
}
