package session

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"log/slog"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/singleflight"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/link"
	"raftplay/server/storage"
)

// Hub holds the live sessions of a server.
type Hub struct {
	Limits  api.Limits
	Metrics *Metrics
	Log     *slog.Logger
	Store   storage.Store // outlives the process

	secret []byte          // of this process, see holder
	line   *fairshare.Line // at the processors
	asked  *fairshare.Pool // of what waits there
	memory *fairshare.Pool // bytes that runs have
	places *fairshare.Pool // of live sessions

	inMemory  bool            // what is kept ends with the process
	shared    bool            // other servers can change sessions, too
	heard     atomic.Int64    // how often they may have
	beside    func(id string) // hears of what is kept beside sessions, nil if nobody does
	searching sync.Map        // visitors who have a search under way
	searches  sync.Map        // all that are, by their ids
	over      context.Context // ends with the hub
	end       context.CancelFunc

	mu       sync.Mutex
	sessions map[string]*Session
	closed   bool
	asking   singleflight.Group       // for sessions, by who asks and their ids
	resuming map[string]chan struct{} // sessions that are just taken up again, by their ids; closed when that is over
}

// NewHub returns a hub without live sessions. It keeps them in store, and closes
// it when it is closed itself.
func NewHub(limits api.Limits, metrics *Metrics, log *slog.Logger, store storage.Store) *Hub {
	over, end := context.WithCancel(context.Background())
	h := &Hub{over: over, end: end, Limits: limits, Metrics: metrics, Log: log, Store: store, sessions: map[string]*Session{}, resuming: map[string]chan struct{}{}, secret: []byte(rand.Text()),
		line: fairshare.NewLine(runtime.GOMAXPROCS(0)), asked: fairshare.NewPool(askedAtOnce),
		memory: fairshare.NewPool(int64(limits.AllEvents) * eventBytes), places: fairshare.NewPool(int64(limits.Sessions))}
	if h.shared = store.Watch(h.hear); h.shared {
		go h.countElsewhere()
	}
	if kept, err := store.Stats(); err == nil {
		h.inMemory = kept.InMemory
	}
	return h
}

// Kept returns how long a session or a class is kept after its last use, 0 if all of them end with the process.
func (h *Hub) Kept() api.Span {
	if h.inMemory {
		return 0
	}
	return h.Limits.Kept
}

// keptWords says the same.
func (h *Hub) keptWords() string {
	if h.inMemory {
		return "until this server is stopped"
	}
	return "for " + h.Limits.Kept.String() + " after its last use"
}

// Start starts a session from a configuration, as work of a visitor: the session counts as theirs.
func (h *Hub) Start(w *Work, config sim.Config) (*Session, error) {
	settings := sim.SettingsOf(config)
	return h.start(w, origin{Config: &settings})
}

// StartScenario starts a session that follows a scenario, before its first step.
func (h *Hub) StartScenario(w *Work, scenario *scenarios.Scenario) (*Session, error) {
	var began origin
	began.setScenario(scenario)
	return h.start(w, began)
}

// StartRun starts a session that goes on from a shared run. If the run
// is what the first steps of its scenario do, the scenario's script goes on too. It
// returns the event to look at.
func (h *Hub) StartRun(w *Work, r link.Run) (s *Session, cursor int, err error) {
	scenario, err := r.LoadScenario()
	if err != nil {
		return nil, 0, api.Errorf(api.Impossible, "the link's scenario has mistakes: %v", err)
	}
	began := origin{Run: &r}
	began.setScenario(scenario)
	if s, err = h.start(w, began); err != nil {
		return nil, 0, err
	}
	return s, min(r.Cursor, s.view.Load().branches[0].length()), nil
}

// start starts a session and keeps it.
func (h *Hub) start(w *Work, began origin) (*Session, error) {
	began.Version, began.Engine, began.Created = originVersion, sim.Newest().Version, time.Now().UTC()
	began.Key, began.ViewKey, began.Class = rand.Text(), rand.Text(), w.classOf()
	if h.Limits.Events != scenarios.MaxEvents {
		began.Events = h.Limits.Events
	}
	return h.admit(w, func() (*Session, error) {
		s, err := newSession(h, w, rand.Text(), began)
		if err != nil {
			return nil, err
		}
		if err := h.Store.Create(s.ID, h.Holder(w.visitor()), api.Encode(began)); err != nil {
			h.Log.Error("a session was not kept", "error", err)
			return nil, api.Errorf(api.Limit, "the server cannot keep a session now: try again later (%v)", err)
		}
		h.Metrics.Started.Inc()
		return s, nil
	})
}

// Holder returns at whose charge the store keeps what a visitor begins. No address is kept: nobody
// finds out whose it was once the process has ended.
func (h *Hub) Holder(who string) string {
	if who == "" {
		return ""
	}
	mac := hmac.New(sha256.New, h.secret)
	mac.Write([]byte(who))
	return base64.RawURLEncoding.EncodeToString(mac.Sum(nil)[:9])
}

// admit makes a session live, if there is room for one.
func (h *Hub) admit(w *Work, bring func() (*Session, error)) (s *Session, err error) {
	who := w.visitor()
	if h.isClosed() {
		return nil, errRestarts
	}
	if !w.Spend(0) {
		return nil, w.Short()
	}
	if err := w.takePlace(h); err != nil {
		return nil, err
	}
	defer func() { // whatever comes of it: bring may panic
		h.mu.Lock()
		defer h.mu.Unlock()
		if s != nil && h.closed {
			s, err = nil, errRestarts
		}
		if s == nil {
			h.places.Add(who, -1)
			return
		}
		s.weigh()
		h.sessions[s.ID] = s
		h.publish()
		s.open()
	}()
	return bring()
}

var errRestarts = api.Errorf(api.Limit, "the server restarts: try again in a moment")

func (h *Hub) isClosed() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.closed
}

func (h *Hub) live(id string) *Session {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.sessions[id]
}

// Close puts all sessions away, lets no new one start, and closes the store once
// that is done.
func (h *Hub) Close() {
	h.end()
	h.mu.Lock()
	h.closed = true
	sessions := make([]*Session, 0, len(h.sessions))
	for _, s := range h.sessions {
		sessions = append(sessions, s)
	}
	h.mu.Unlock()
	for _, s := range sessions {
		s.end(api.Ending{Code: api.CloseRestart, Why: "the server restarts"})
	}
	for _, s := range sessions {
		<-s.over
	}
	if err := h.Store.Close(); err != nil {
		h.Log.Error("the store was not closed well", "error", err)
	}
}

// Over is closed when the hub is.
func (h *Hub) Over() <-chan struct{} { return h.over.Done() }

// forget drops a session that is over.
func (h *Hub) forget(s *Session) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.sessions, s.ID)
	s.account(0, 0)
	h.places.Add(s.who, -1)
	h.publish()
}

// publish sets the metrics of what is in memory. The caller holds the lock.
func (h *Hub) publish() {
	h.Metrics.Sessions.Set(float64(len(h.sessions)))
}
