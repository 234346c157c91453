package session

import (
	"errors"
	"strings"
	"testing"
	"time"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/storage"
)

// failingStore is a store that appends nothing once it is told so, or reads nothing.
type failingStore struct {
	storage.Store
	err   error // of Append and Touch
	blind error // of Read
}

func (r *failingStore) Touch(ids ...string) error {
	if r.err != nil {
		return r.err
	}
	return r.Store.Touch(ids...)
}

func (r *failingStore) Read(id string, from int) ([]byte, [][]byte, error) {
	if r.blind != nil {
		return nil, nil, r.blind
	}
	return r.Store.Read(id, from)
}

func (r *failingStore) Append(id string, at int, entry []byte) error {
	if r.err != nil {
		return r.err
	}
	return r.Store.Append(id, at, entry)
}

// A change that cannot be kept is seen by nobody: the readers are sent away, and
// find the session as it was.
func TestNothingIsShownThatIsNotKept(t *testing.T) {
	store := &failingStore{Store: open(t, "")}
	h := hubOf(api.DefaultLimits(), store)
	defer h.Close()
	s := start(t, h)
	actor, watcher := attach(t, s, s.Key, nil), attach(t, s, s.ViewKey, nil)
	if _, err := actor.Do(campaignAt(3)); err != nil {
		t.Fatal(err)
	}
	actor.all()
	watcher.all()
	store.err = errors.New("the disk is full")
	_, err := actor.Do(act(1, s.branches[0].length(), sim.Action{Do: sim.Crash, Node: 2}))
	if api.CodeOf(err) != api.Broken || !strings.Contains(err.Error(), "the disk is full") {
		t.Errorf("the actor is told: %v", err)
	}
	<-s.over
	for _, r := range []*Participant{actor, watcher} {
		for _, frame := range r.all() {
			if strings.HasPrefix(frame, `{"is":"events"`) {
				t.Errorf("what was not kept is shown: %s", frame)
			}
		}
		if e := r.Ending(); e == nil || e.Code != api.CloseRestart {
			t.Errorf("the ending is %+v", e)
		}
	}
	again, err := h.Session("", s.ID)
	if err != nil {
		t.Fatalf("what was kept cannot be seen while the disk is full: %v", err)
	}
	if frames := strings.Join(seen(t, again), "\n"); !strings.Contains(frames, `"k":"timeout"`) || strings.Contains(frames, `"k":"crash"`) {
		t.Errorf("the session is not as it was: %s", frames)
	}
}

// A session that cannot be read at this moment is not gone: its readers try again.
func TestSessionsThatCannotBeRead(t *testing.T) {
	store := &failingStore{Store: open(t, "")}
	h := hubOf(api.DefaultLimits(), store)
	defer h.Close()
	s := start(t, h)
	s.end(api.Ending{Code: api.CloseRestart, Why: "the server restarts"})
	<-s.over
	store.blind = errors.New("the disk is slow")
	if _, err := h.Session("", s.ID); api.CodeOf(err) != api.Limit || !errorSays(err, "try again later (the disk is slow)") {
		t.Errorf("its readers are told: %v", err)
	}
	store.blind = nil
	if _, err := h.Session("", s.ID); err != nil {
		t.Error(err)
	}
}

// An engine that breaks while it takes a session up harms nothing else: the session is
// there when the engine is mended.
func TestSessionsThatBreakTheEngine(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Sessions = 1 })
	defer h.Close()
	s := start(t, h)
	s.end(api.Ending{Code: api.CloseRestart, Why: "the server restarts"})
	<-s.over
	whole := sim.EngineVersions
	t.Cleanup(func() { sim.EngineVersions = whole })
	sim.EngineVersions = nil
	if _, err := h.Session("", s.ID); api.CodeOf(err) != api.Broken || !errorSays(err, "please report it") {
		t.Errorf("its readers are told: %v", err)
	}
	sim.EngineVersions = whole
	if _, err := h.Session("", s.ID); err != nil {
		t.Error(err)
	}
}

// Whoever prunes hears that the store does not do it.
func TestPruningThatFails(t *testing.T) {
	h := newHub(nil)
	h.Close()
	if err := h.Prune(time.Hour); !errors.Is(err, storage.ErrClosed) {
		t.Errorf("the store is closed: %v", err)
	}
}

// A session that somebody watches is in use, however long nobody acts in it: others
// go first when there is no room.
func TestWatchedSessionsAreNotPruned(t *testing.T) {
	store, err := storage.Open("", 8000)
	if err != nil {
		t.Fatal(err)
	}
	h := hubOf(api.DefaultLimits(), store)
	defer h.Close()
	watched := start(t, h)
	defer attach(t, watched, watched.ViewKey, nil).Leave()
	others := make([]*Session, 30)
	for i := range others {
		others[i] = start(t, h)
		if err := h.Prune(time.Hour); err != nil {
			t.Fatal(err)
		}
	}
	name := func(s *Session) error {
		r := attach(t, s, s.Key, nil)
		defer r.Leave()
		_, err := r.Do(NameBranch{Branch: 1, Name: "a name"})
		return err
	}
	if err := name(watched); err != nil {
		t.Errorf("the session is watched: %v", err)
	}
	if err := name(others[0]); api.CodeOf(err) != api.NotFound || !errorSays(err, "no longer kept") {
		t.Errorf("a session that was unused longest: %v", err)
	}
	<-others[0].over
	if err := name(others[29]); err != nil {
		t.Errorf("there is room for this one: %v", err)
	}
}

func errorSays(err error, text string) bool { return err != nil && strings.Contains(err.Error(), text) }

// A session is kept when it is put away, whether somebody has acted in it or not; one that
// its owner ends is not.
func TestWhatIsKept(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	kept := func(s *Session) bool {
		_, _, err := h.Store.Read(s.ID, 0)
		return err == nil
	}
	ended := start(t, h)
	if _, err := attach(t, ended, ended.Key, nil).Do(campaignAt(3)); err != nil {
		t.Fatal(err)
	}
	if !kept(ended) {
		t.Error("a session that goes on is not kept")
	}
	if err := ended.Delete(ended.Key); err != nil {
		t.Fatal(err)
	}
	if kept(ended) {
		t.Error("a session is kept that its owner has ended")
	}
	if _, err := h.Session("", ended.ID); api.CodeOf(err) != api.NotFound {
		t.Errorf("a session that was ended: %v", err)
	}
	idle := func(s *Session) {
		if err := s.do(func() { s.idle.Reset(0) }); err != nil {
			t.Fatal(err)
		}
		<-s.over
	}
	untouched, used := start(t, h), start(t, h)
	if _, err := attach(t, used, used.Key, nil).Do(NameBranch{Branch: 1, Name: "mine"}); err != nil {
		t.Fatal(err)
	}
	idle(untouched)
	idle(used)
	if !kept(untouched) || !kept(used) {
		t.Errorf("untouched: kept %t; used: kept %t", kept(untouched), kept(used))
	}
}
