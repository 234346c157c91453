package session

import (
	"errors"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/storage"
)

// A session that does not come about gives its place back, whatever went wrong.
func TestPlacesAreGivenBack(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Sessions = 1 })
	defer h.Close()
	if s, err := h.admit(nil, func() (*Session, error) { return nil, errors.New("no") }); s != nil || !errorSays(err, "no") {
		t.Errorf("%v, %v", s, err)
	}
	func() {
		defer func() {
			if recover() == nil {
				t.Error("the panic is gone")
			}
		}()
		_, _ = h.admit(nil, func() (*Session, error) { panic("a bug") })
	}()
	start(t, h)
}

// A session that comes while the server stops is not let in.
func TestSessionsThatComeTooLate(t *testing.T) {
	h := newHub(nil)
	s, err := h.admit(nil, func() (*Session, error) {
		s, err := newSession(h, nil, "late", origin{Config: &sim.Settings{}})
		h.Close()
		return s, err
	})
	if s != nil || err != errRestarts || len(h.sessions) > 0 {
		t.Errorf("there are %d sessions: %v, %v", len(h.sessions), s, err)
	}
	if _, err := h.Start(nil, sim.DefaultConfig()); err != errRestarts {
		t.Errorf("one that comes later: %v", err)
	}
}

// patientStore takes its time to note that a session was used.
type patientStore struct {
	storage.Store
	mu    sync.Mutex
	asked []string
}

func (p *patientStore) note(what string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.asked = append(p.asked, what)
}

func (p *patientStore) Touch(ids ...string) error {
	time.Sleep(time.Second)
	p.note("touch")
	return p.Store.Touch(ids...)
}

func (p *patientStore) Close() error {
	p.note("close")
	return p.Store.Close()
}

// The store is closed when the last session has left memory, and not before.
func TestTheStoreIsClosedLast(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := &patientStore{Store: open(t, "")}
		h := hubOf(api.DefaultLimits(), store)
		start(t, h)
		start(t, h)
		h.Close()
		if !slices.Equal(store.asked, []string{"touch", "touch", "close"}) {
			t.Errorf("the store was asked to %v", store.asked)
		}
	})
}

// A shared run that cannot be begun starts no session.
func TestRunsThatStartNoSession(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	nodes := 99
	for why, r := range map[string]link.Run{
		"the link's scenario has mistakes": {Engine: "2", Source: "title: ["},
		"from 1 to 15":                     {Engine: "2", Config: sim.Settings{Nodes: &nodes}},
	} {
		if _, _, err := h.StartRun(nil, r); api.CodeOf(err) != api.Impossible || !errorSays(err, why) {
			t.Errorf("%v, want %q", err, why)
		}
	}
}
