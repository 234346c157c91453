// Package access holds what a server must know about a session in order to check a request for it. It
// reads that from the store without parsing the session's scenario or replaying its run.
package access

import (
	"crypto/subtle"
	"errors"
	"strings"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/storage"
	"raftplay/server/storage/record"
)

// HeaderVersion is the format version of stored session headers.
const HeaderVersion = record.FirstVersion

// Session says who may use a session. It never changes after the session is created.
//
// It is part of the session's stored header, so the JSON keys must not change.
type Session struct {
	ID      string `json:"id,omitempty"` // ID is empty in the stored header.
	Key     string `json:"key"`          // Key is the edit key, which allows changes.
	ViewKey string `json:"viewKey"`      // ViewKey allows read-only access.
	// Class is the code of the class whose member created the session, or "".
	Class    string `json:"class,omitempty"`
	Member   *int   `json:"member,omitempty"`   // Member is the ID of that member, or nil if it is unknown.
	Assigned bool   `json:"assigned,omitempty"` // Assigned is true if a student started the session for an assignment.
}

// Authorize returns the permission that key grants, or an error if key is neither the edit key nor
// the view key.
func (s Session) Authorize(key string) (api.Permission, error) {
	mayAct := subtle.ConstantTimeCompare([]byte(key), []byte(s.Key))
	mayWatch := subtle.ConstantTimeCompare([]byte(key), []byte(s.ViewKey))
	switch {
	case mayAct == 1:
		return api.MayAct, nil
	case mayWatch == 1:
		return api.MayWatch, nil
	}
	return "", api.Errorf(api.Forbidden, "this key is not valid for the session; ask for the link again")
}

// AuthorizeDeletion returns an error unless key is the edit key.
func (s Session) AuthorizeDeletion(key string) error {
	permission, err := s.Authorize(key)
	if err == nil && permission != api.MayAct {
		return api.Errorf(api.Forbidden, "this link is view-only and cannot delete the session")
	}
	return err
}

// IsRestricted reports whether the class's lock applies to the session and its answers are withheld.
// That is the case if a student created it in a class, unless it is for an assignment.
func (s Session) IsRestricted() bool {
	return s.Member != nil && *s.Member != fairshare.TeacherID && !s.Assigned
}

// Read reads the session with the given ID from store. Its errors are of type [api.Error].
func Read(store storage.Store, id string) (Session, error) {
	if strings.HasPrefix(id, storage.AuxiliaryPrefix) {
		return Session{}, ReadError(storage.ErrNotFound)
	}
	head, err := store.ReadHead(id)
	if err != nil {
		return Session{}, ReadError(err)
	}
	return Decode(id, head)
}

// Decode returns the session with the given ID and stored head. Its errors are of type [api.Error].
func Decode(id string, head []byte) (Session, error) {
	var s Session
	if err := record.Decode(head, HeaderVersion, &s); err != nil {
		return Session{}, DecodeError("the session's stored header", err)
	}
	if err := s.Validate(); err != nil {
		return Session{}, DecodeError("the session's stored header", err)
	}
	s.ID = id
	return s, nil
}

// Validate returns an error if a key is missing, because an empty key would let anyone in.
func (s Session) Validate() error {
	if s.Key == "" || s.ViewKey == "" {
		return errors.New("the access keys are missing")
	}
	return nil
}

// ErrRestarting is the error for a request that arrives while the server shuts down.
var ErrRestarting error = api.Errorf(api.LimitReached, "the server is restarting; try again in a moment")

// ReadError converts an error with which a store failed to return a session's head into an error for the client.
func ReadError(err error) error {
	switch {
	case errors.Is(err, storage.ErrNotFound):
		return api.Errorf(api.NotFound,
			"session not found: it may have been deleted, or it expired after a long time without use")
	case errors.Is(err, storage.ErrClosed):
		return ErrRestarting
	case errors.As(err, new(*storage.CorruptionError)):
		return api.Errorf(api.Internal,
			"the session cannot be opened because the start of its stored data is corrupted")
	}
	return api.Errorf(api.LimitReached, "the session cannot be read right now; try again later (%v)",
		storage.Redact(err))
}

// DecodeError converts an error in one of a session's stored records into an error for the client. name
// describes the record, such as "change 3 of the session".
func DecodeError(name string, err error) error {
	if errors.Is(err, record.ErrUnsupportedVersion) {
		return api.Errorf(api.Refused,
			"the session cannot be opened because %v: open it with the program that stored it, or start a new session",
			err)
	}
	return api.Errorf(api.Refused, "%s is invalid: %v", name, err)
}
