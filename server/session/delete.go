package session

import (
	"errors"
	"strings"

	"raftplay/server/access"
	"raftplay/server/api"
	"raftplay/server/storage"
)

// Delete deletes the session with the given ID if key is its edit key. It never replays the session, so it
// also deletes a session that is too costly to load.
func (h *Hub) Delete(id, key string) error {
	if s := h.loadedSession(id); s != nil {
		if err := s.Delete(key); !errors.Is(err, api.ErrUnloaded) {
			return err
		}
		// The session was unloaded in the meantime, so only its stored copy remains.
	}
	return h.deleteStored(id, key)
}

// deleteStored deletes a session that is not loaded, if key is the edit key in its stored header.
func (h *Hub) deleteStored(id, key string) error {
	if strings.HasPrefix(id, storage.AuxiliaryPrefix) { // Such a record, like a class, is not a session.
		return access.ReadError(storage.ErrNotFound)
	}

	head, _, err := h.Store.Read(id, storage.At(0))
	if head == nil && err != nil { // Corrupt entries do not prevent the deletion.
		return h.readError(err)
	}
	stored, err := access.Decode(id, head)
	if err != nil {
		return err
	}
	if err := stored.AuthorizeDeletion(key); err != nil {
		return err
	}

	if err := h.Store.Delete(id); err != nil {
		return h.deletionError(err)
	}
	h.onStoreChange(id) // Another request may have loaded the session in the meantime.
	return nil
}

func (h *Hub) deletionError(cause error) error {
	h.Log.Error("failed to delete session", "error", cause)
	return api.Errorf(api.LimitReached, "the session cannot be deleted right now; try again later (%v)",
		storage.Redact(cause))
}
