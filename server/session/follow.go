package session

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"raftplay/server/api"
	"raftplay/server/storage"
)

// Several servers can share a store, and any of them serves any session. A change is an append at an expected position,
// which the store decides: who is late takes up what came in between, and then does what it was asked for, or says
// that the run has moved on. The others hear that a session has moved, and make the change again.

// hear has a live session look at what is kept of it, because another server may have changed it; all of them, if id is "".
func (h *Hub) hear(id string) {
	h.heard.Add(1)
	h.hearOfSearch(id)
	h.mu.Lock()
	defer h.mu.Unlock()
	if s := h.sessions[id]; s != nil {
		s.hear()
	}
	if h.beside != nil && (id == "" || strings.HasPrefix(id, KeptBeside)) {
		go h.beside(id)
	}
	if id == "" {
		for _, s := range h.sessions {
			s.hear()
		}
	}
}

// Beside has heard called with the id of whatever is kept beside sessions and may have been changed by another server, with "" if that may
// be anything. It reports whether there can be others.
func (h *Hub) Beside(heard func(id string)) (shared bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.beside = heard
	return h.shared
}

// hear has the session look at what is kept of it, soon.
func (s *Session) hear() {
	select {
	case s.moved <- struct{}{}:
	default: // it will
	}
}

// isCurrent brings a live session to what is kept of it, if other servers may have changed it: whoever comes from one of them
// has seen that. It returns false if the session is over. The error tells that what is kept cannot be read.
func (s *Session) isCurrent() (is bool, err error) {
	if !s.hub.shared {
		return true, nil
	}
	ended := false
	if s.do(func() { err = s.follow(); ended = s.ending != nil }) != nil {
		return false, nil
	}
	if ended {
		<-s.over
	}
	return !ended, err
}

// followAgain is how long a session waits that could not read what others did.
const followAgain = time.Second

// heed follows what others did, soon again if it cannot be read now. While nobody watches here, that can wait until somebody comes.
func (s *Session) heed() {
	if s.behind = len(s.participants) == 0; s.behind {
		return
	}
	if s.follow() != nil {
		time.AfterFunc(followAgain, s.hear)
	}
}

// errOtherwise tells that a session comes out otherwise than on another server, which has another engine.
var errOtherwise = errors.New("it comes out otherwise than on another server")

// follow makes the changes that others have kept since the last one here. The error tells that they cannot be read.
func (s *Session) follow() error {
	if s.damaged != "" {
		return nil
	}
	_, entries, err := s.hub.Store.Read(s.ID, s.entries)
	switch {
	case errors.Is(err, storage.ErrNone):
		s.ending = &api.Ending{Code: api.CloseEnded, Why: "the session has ended: it is no longer kept"}
		return nil
	case errors.As(err, new(*storage.Damage)):
		s.restart("a part of it is damaged")
		return nil
	case err != nil || len(entries) == 0:
		return err
	}
	err = s.hub.Work(context.Background(), s.follower(), func(w *Work) error {
		again := newRepetition(s, w)
		for _, entry := range entries {
			if err := again.take(entry); err != nil {
				return err
			}
		}
		s.weigh()
		if s.found != nil || !again.isSame() {
			return errOtherwise
		}
		return w.Short()
	})
	if err != nil {
		s.restart(err.Error())
		return nil
	}
	s.publish()
	return nil
}

// follower returns as whose work the session follows what others did: that of somebody who may act in it and is here, if
// there is one. Who has only taken it up may have much else to do.
func (s *Session) follower() string {
	for p := range s.participants {
		if p.may == api.MayAct {
			return p.who
		}
	}
	return s.who
}

// restart has the session leave memory: it comes back as it is kept.
func (s *Session) restart(why string) {
	s.ending = &api.Ending{Code: api.CloseRestart, Why: "the session goes on as it is kept: " + why}
}

// reload takes the session up anew as it is kept, because others were first while something was done here. The error tells
// that this is not possible, and then the session leaves memory.
func (s *Session) reload(who string) error {
	text, changes, err := s.hub.Store.Read(s.ID, 0)
	if err == nil && len(changes) <= s.entries {
		err = storage.ErrConflict // with nobody
	}
	if err == nil {
		err = s.hub.Work(context.Background(), who, func(w *Work) error {
			now, err := s.hub.rebuild(w, s.ID, text, changes)
			if err == nil && (s.found != nil || now.found != nil) {
				err = errOtherwise
			}
			if err == nil {
				s.become(now)
			}
			return err
		})
	}
	if err != nil {
		s.restart("others have changed it")
		return api.Errorf(api.Broken, "it was not done: others have changed the session, and it cannot be taken up at once (%v)", err)
	}
	s.publish()
	return nil
}

// become takes over what another session has that was made from the same changes, and more.
func (s *Session) become(now *Session) {
	for i, b := range now.branches {
		if i < len(s.branches) {
			b.rev = s.branches[i].rev + 1
		}
	}
	s.branches, s.last, s.entries, s.bytes = now.branches, now.last, now.entries, now.bytes
	s.weigh()
}

// isSame reports whether everything came out as it did where it was done first.
func (r *repetition) isSame() bool {
	return len(r.another) == 0 && len(r.ended) == 0 && slices.Equal(r.kept, r.session.branches)
}
