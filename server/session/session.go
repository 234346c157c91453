package session

import (
	"crypto/subtle"
	"runtime/debug"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// viewersEvery is how often, at most, participants hear of each other's coming and
// going.
const viewersEvery = 250 * time.Millisecond

// keptForActing: one place of so many, and at least one, is for those who may act.
const keptForActing = 10

// Session is a tree of branches that people act on and watch. Its methods can be
// called from any goroutine; they hand what is to be done to the session's own.
type Session struct {
	ID       string
	Key      string // allows to act
	ViewKey  string // allows to watch
	Class    string // whose member began it: its code, "" if there is none
	engine   string // the version that it began with
	config   sim.Config
	scenario *scenarios.Scenario // nil if the session has none
	who      string              // the visitor whose it is, here
	hub      *Hub
	asked    chan func()
	moved    chan struct{} // receives when another server may have changed the session
	over     chan struct{} // closed when the session has ended
	view     atomic.Pointer[view]
	used     atomic.Int64 // when somebody came, left or acted last, in nanoseconds

	// The rest belongs to the session's goroutine.
	branches     []*branch
	last         *branch // acted on last
	acted        time.Time
	participants map[*Participant]struct{}
	elsewhere    int             // participants at other servers, as far as is known
	acting       *fairshare.Pool // places for participants who may act
	viewing      *fairshare.Pool // and for all
	rate         *rate.Limiter
	lesson       int64  // bytes of memory that the scenario takes
	memory       int64  // bytes that count in the hub
	kept         int    // events
	entries      int    // changes that are kept
	bytes        int64  // of them
	behind       bool   // other servers may have changed it, and nobody has looked
	damaged      string // why nobody may act, if the disk has damaged what is kept
	found        []byte // what is kept before the next change, if the session was found to be another than it was
	ending       *api.Ending
	drop         bool // it is not to be kept
	idle         *time.Timer
	count        *time.Timer // runs while the participants have not heard how many they are
}

// newSession returns a session at its beginning, which is not served yet.
func newSession(h *Hub, w *Work, id string, origin origin) (*Session, error) {
	lesson := scenarioBytes(origin.scenario)
	if !w.Spend(int(lesson / eventBytes)) {
		return nil, w.Short()
	}
	main, err := origin.begin(h.Limits, w)
	if err != nil {
		return nil, err
	}
	acting := (h.Limits.Viewers + keptForActing - 1) / keptForActing
	s := &Session{
		ID: id, Key: origin.Key, ViewKey: origin.ViewKey, Class: origin.Class,
		engine: origin.Engine, config: main.run.Config(), scenario: origin.scenario, who: w.visitor(), hub: h,
		asked: make(chan func()), moved: make(chan struct{}, 1), over: make(chan struct{}),
		participants: map[*Participant]struct{}{},
		acting:       fairshare.NewPool(int64(acting)),
		viewing:      fairshare.NewPool(int64(h.Limits.Viewers - acting)),
		rate:         rate.NewLimiter(rate.Limit(h.Limits.Actions), max(1, int(2*h.Limits.Actions))),
	}
	s.lesson, s.last, s.branches = lesson, main, []*branch{main}
	return s, nil
}

// open begins to serve the session.
func (s *Session) open() {
	s.idle = time.NewTimer(s.hub.Limits.Idle)
	s.used.Store(time.Now().UnixNano())
	s.count = time.NewTimer(viewersEvery)
	s.publish()
	go s.serve()
}

// serve runs the session until it ends.
func (s *Session) serve() {
	defer s.finish()
	for s.ending == nil {
		select {
		case f := <-s.asked:
			f()
		case <-s.moved:
			s.heed()
		case <-s.count.C:
			s.publish()
		case <-s.idle.C:
			s.ending = &api.Ending{Code: api.CloseEnded, Why: "the session was put away, because nobody used it: open its link again to go on. It is kept " + s.hub.keptWords()}
		}
	}
}

// finish tells the participants that the session is over, and lets it leave memory. A
// panic ends this session and no other; it can be taken up as it was before.
func (s *Session) finish() {
	if cause := recover(); cause != nil {
		s.hub.Log.Error("session broke", "session", s.ID[:6], "cause", cause, "stack", string(debug.Stack()))
		s.ending = &api.Ending{Code: api.CloseRestart, Why: "an error inside the server broke the session: it goes on as it was before"}
		s.hub.Metrics.Broken.Inc()
	}
	v := *s.view.Load()
	v.ending = s.ending
	s.view.Store(&v)
	for p := range s.participants {
		p.notify()
	}
	s.evict()
	s.hub.forget(s)
	s.hub.Metrics.Viewers.Sub(float64(len(s.participants)))
	close(s.over)
}

// evict leaves the session to the store, or removes it there if it is to be dropped.
func (s *Session) evict() {
	var err error
	if s.drop {
		err = s.hub.Store.Delete(s.ID)
	} else {
		err = s.hub.Store.Touch(s.ID)
		s.hub.Metrics.Evicted.Inc()
	}
	if err != nil {
		s.hub.Log.Error("the store does not know that a session left memory", "session", s.ID[:6], "error", err)
	}
}

// ErrOver is what a session that has left memory says. If it is kept, the hub has it again.
var ErrOver = api.Errorf(api.Limit, "the session has left memory: try again in a moment")

// do has the session's goroutine call f and waits until it has. It returns an
// error, and f is not called, if the session is over.
func (s *Session) do(f func()) error {
	called := make(chan struct{})
	select {
	case s.asked <- func() { f(); close(called) }:
	case <-s.over:
		return ErrOver
	}
	select {
	case <-called:
		return nil
	case <-s.over:
		select {
		case <-called:
			return nil
		default:
			return api.Errorf(api.Broken, "an error inside the server broke the session: it goes on as it was before")
		}
	}
}

// end ends the session, unless it has ended before.
func (s *Session) end(e api.Ending) {
	_ = s.do(func() { s.ending = &e })
}

// postponeEnd begins the time anew after which an unused session leaves memory.
func (s *Session) postponeEnd() {
	wait := s.hub.Limits.Idle
	if len(s.participants) > 0 {
		wait = s.hub.Limits.Abandoned
	}
	s.idle.Reset(wait)
	s.used.Store(time.Now().UnixNano())
}

// publish shows the session as it is now to its participants.
func (s *Session) publish() {
	v := &view{viewers: len(s.participants), elsewhere: s.elsewhere, published: time.Now(), branches: make([]branchView, len(s.branches))}
	was := s.view.Load()
	for i, b := range s.branches {
		var info []byte
		if was != nil && i < len(was.branches) && was.branches[i].rev == b.rev {
			info = was.branches[i].info
		} else {
			info = api.Encode(api.Branch{Is: "branch", Branch: s.info(b)})
		}
		v.branches[i] = branchView{b.id, b.from, info, b.rev, b.events, b.latest, b.missed}
	}
	s.view.Store(v)
	for p := range s.participants {
		p.notify()
	}
}

// changed notes that b was changed, or acted on, and shows it.
func (s *Session) changed(b *branch, acted bool) {
	if acted {
		s.acted = time.Now()
		s.actedOn(b)
	}
	b.rev++
	s.weigh()
	s.publish()
}

// actedOn notes which branch was acted on last.
func (s *Session) actedOn(b *branch) {
	if s.last != b {
		s.last.rev++
		s.last = b
	}
}

// weigh has the hub count the memory that the session takes now.
func (s *Session) weigh() { s.account(s.takes()) }

// takes returns the bytes that the session takes now, and its events.
func (s *Session) takes() (bytes int64, events int) {
	bytes = s.lesson
	for _, b := range s.branches {
		bytes += b.memory()
		events += b.events.Len()
		if s.playedAgain(b) { // it has the events before that twice
			bytes += int64(b.from) * eventOwnBytes
			events += b.from
		}
	}
	return bytes, events
}

// account has the hub count so many bytes and events for the session.
func (s *Session) account(bytes int64, events int) {
	s.hub.memory.Add(s.who, bytes-s.memory)
	s.hub.Metrics.Kept.Add(float64(events - s.kept))
	s.memory, s.kept = bytes, events
}

// Rights returns what a key allows, and an error if it opens nothing.
func (s *Session) Rights(key string) (api.May, error) {
	mayAct := subtle.ConstantTimeCompare([]byte(key), []byte(s.Key))
	mayWatch := subtle.ConstantTimeCompare([]byte(key), []byte(s.ViewKey))
	switch {
	case mayAct == 1:
		return api.MayAct, nil
	case mayWatch == 1:
		return api.MayWatch, nil
	}
	return "", api.Errorf(api.Rights, "this key does not open the session: ask for its link again")
}

// allowed returns what a key allows in the session as it is: one that is damaged can only
// be watched.
func (s *Session) allowed(key string) (api.May, error) {
	may, err := s.Rights(key)
	if err == nil && s.damaged != "" {
		may = api.MayWatch
	}
	return may, err
}

// Delete ends the session for the holder of a key that allows to act.
func (s *Session) Delete(key string) error {
	switch may, err := s.Rights(key); {
	case err != nil:
		return err
	case may != api.MayAct:
		return api.Errorf(api.Rights, "this link may only watch: it cannot end the session")
	}
	var lost error
	over := s.do(func() {
		if lost = s.hub.Store.Delete(s.ID); lost == nil { // else it would come back
			s.ending = &api.Ending{Code: api.CloseEnded, Why: "the session has ended: its owner closed it"}
			s.drop = true
		}
	})
	if lost != nil {
		return api.Errorf(api.Limit, "the session cannot be removed now: try again later (%v)", lost)
	}
	<-s.over
	return over
}
