package session

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"strings"
	"time"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/storage"
)

// KeptBeside begins the ids of what the store keeps as it keeps sessions, and is none.
const KeptBeside = "+"

// Session returns the session with this id: a live one, or one that is kept, which
// is taken up again as work of the visitor who asks, and counts as theirs. It has every
// change that any server had answered for when it was asked for.
func (h *Hub) Session(who, id string) (*Session, error) {
	itself := false
	open := func() (any, error) { itself = true; return h.open(who, id) }
	s, err, _ := h.asking.Do(who+" "+id, open)
	if err == nil && h.shared && !itself {
		// What was under way may have read the store before something that this caller has seen at another
		// server. The next reading begins after they came, whoever begins it.
		s, err, _ = h.asking.Do(who+" "+id, open)
	}
	if err != nil {
		return nil, err
	}
	return s.(*Session), nil
}

// open is Session. Each visitor waits for their own turn, and has their own room: one who has neither keeps nobody else out.
func (h *Hub) open(who, id string) (s *Session, err error) {
	for s == nil && err == nil {
		if live := h.live(id); live != nil {
			if is, err := live.isCurrent(); err != nil {
				return nil, h.unreadable(err)
			} else if is {
				return live, nil
			}
		}
		err = h.Work(context.Background(), who, func(w *Work) error {
			s, err = h.takeUp(w, id)
			return err
		})
	}
	return s, err
}

// takeUp takes a session up again, or waits until somebody else has tried to, and then returns none.
func (h *Hub) takeUp(w *Work, id string) (*Session, error) {
	h.mu.Lock()
	busy := h.resuming[id]
	if busy != nil || h.sessions[id] != nil {
		h.mu.Unlock()
		if busy != nil {
			w.aside(func() { <-busy })
		}
		return nil, nil
	}
	over := make(chan struct{})
	h.resuming[id] = over
	h.mu.Unlock()
	defer func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.resuming, id)
		close(over)
	}()
	return h.resume(w, id)
}

// resume takes a session up again as it was kept.
func (h *Hub) resume(w *Work, id string) (*Session, error) {
	if strings.HasPrefix(id, KeptBeside) {
		return nil, api.Errorf(api.NotFound, "there is no such session")
	}
	heard := h.heard.Load()
	text, changes, err := h.Store.Read(id, 0)
	var damage *storage.Damage
	switch {
	case errors.As(err, &damage):
		h.Log.Error("a session is damaged", "session", id[:min(6, len(id))], "changes lost", damage.Lost, "changes left", len(changes))
		h.Metrics.Damaged.Inc()
		if text == nil {
			return nil, api.Errorf(api.Broken, "the session is damaged: the server’s disk has lost its beginning, and nothing of it can be shown")
		}
	case errors.Is(err, storage.ErrNone):
		return nil, api.Errorf(api.NotFound, "there is no such session: it may have ended, or nobody used it for %s", h.Limits.Kept)
	case err != nil:
		return nil, h.unreadable(err)
	}
	if beganInClass(text) {
		w.forMany()
	}
	s, err := h.admit(w, func() (*Session, error) {
		s, err := h.rebuild(w, id, text, changes)
		if err != nil {
			if w.Short() == nil { // else it can be, later
				h.Log.Error("a session could not be taken up again", "error", err)
			}
			return nil, err
		}
		if damage != nil {
			s.damage(damage.Lost)
		}
		h.Metrics.Resumed.Inc()
		if err := h.Store.Touch(id); err != nil { // what is on a full disk can still be read
			h.Log.Error("the use of a session was not noted", "error", err)
		}
		return s, nil
	})
	if err == nil && h.heard.Load() != heard { // it may have been this one, which nobody could tell
		s.hear()
	}
	return s, err
}

// unreadable says what visitors are told when the store cannot read a session.
func (h *Hub) unreadable(err error) error {
	if errors.Is(err, storage.ErrClosed) {
		return errRestarts
	}
	h.Log.Error("a session could not be read", "error", err)
	return api.Errorf(api.Limit, "the server cannot read the session now: try again later (%v)", err)
}

// damage makes the session a copy that can be looked at: what is kept of it is whole up
// to here, and so many changes that followed are lost.
func (s *Session) damage(lost int) {
	what := "all its changes are here, but no more can be kept"
	switch {
	case lost == 1:
		what = "its last change is lost"
	case lost > 1:
		what = fmt.Sprintf("its last %d changes are lost", lost)
	}
	s.damaged = fmt.Sprintf("The server’s disk has damaged this session: %s. It can be looked at, and not changed. To go on, choose Share and open the link: it holds a copy.", what)
}

// rebuild makes a session from its origin and all its changes. Where it comes out
// otherwise than it was, its branches say so. The error tells of what cannot be
// read, or not begun; a panic is one, too.
func (h *Hub) rebuild(w *Work, id string, text []byte, changes [][]byte) (s *Session, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			h.Log.Error("taking up a session broke", "cause", cause, "stack", string(debug.Stack()))
			h.Metrics.Broken.Inc()
			s, err = nil, api.Errorf(api.Broken, "an error inside the server keeps the session from going on: please report it")
		}
	}()
	began, err := readOrigin(text)
	if err != nil {
		return nil, api.Errorf(api.Impossible, "what is kept of the session's beginning cannot be read: %v", err)
	}
	if s, err = newSession(h, w, id, began); err != nil {
		return nil, api.Errorf(api.Impossible, "the session cannot begin again as it did with engine %.20s; this is engine %s: %v",
			began.Engine, sim.Newest().Version, err)
	}
	again := newRepetition(s, w)
	for i, entry := range changes {
		bytes, _ := s.takes()
		w.Settle(bytes)
		if err := again.take(entry); err != nil {
			return nil, api.Errorf(api.Impossible, "change %d of the session cannot be read: %v", i+1, err)
		}
		if err := w.Short(); err != nil {
			return nil, err
		}
	}
	again.settle()
	return s, nil
}

// Prune removes sessions from the store that nobody has used for so long. One that
// somebody watches is in use.
func (h *Hub) Prune(unused time.Duration) error {
	lost := h.Store.Touch(h.watched()...)
	pruned, err := h.Store.Prune(unused)
	h.Metrics.Pruned.Add(float64(pruned))
	if err = errors.Join(lost, err); err != nil {
		return err
	}
	stats, err := h.Store.Stats()
	if err != nil {
		return err
	}
	h.Metrics.Stored.Set(float64(stats.Sessions))
	h.Metrics.Links.Set(float64(stats.Blobs))
	h.Metrics.StoredBytes.Set(float64(stats.Bytes))
	return nil
}

// watched returns the ids of the sessions that have participants.
func (h *Hub) watched() (ids []string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for id, s := range h.sessions {
		if s.view.Load().viewers > 0 {
			ids = append(ids, id)
		}
	}
	return ids
}
