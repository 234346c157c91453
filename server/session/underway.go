package session

import (
	"context"
	"crypto/rand"
	"errors"
	"strings"
	"sync/atomic"
	"time"

	"raftplay/server/api"
	"raftplay/server/search"
)

// toldEvery is how often, at most, a search tells how far it is.
const toldEvery = 100 * time.Millisecond

// leaving is how long who begins a search waits for the end of the last one: it may take a moment until that has noticed that it was
// cancelled.
const leaving = 300 * time.Millisecond

// underWay is a search that goes on, or is paused: then it keeps its memory, stands in no line, and its time stands still. But for
// goOn, all of it belongs to the goroutine of its work.
type underWay struct {
	id       string
	work     *Work
	watch    *search.Watch
	tell     func(search.Progress)
	told     search.Progress // last
	next     time.Time       // when it may tell again
	patience time.Duration   // for which it may still be paused
	alive    time.Duration   // after which it tells that it is still there, while it is paused
	goOn     atomic.Pointer[chan struct{}]
	ended    chan struct{} // closed at its end

	timer *time.Timer // ends what it does now
	until time.Time   // when that is
}

// beginSearch notes that a visitor has a search under way, until it is ended. Each may have one.
func (h *Hub) beginSearch(w *Work, tell func(search.Progress)) (*underWay, error) {
	ended := make(chan struct{})
	for who := w.visitor(); who != ""; {
		last, searches := h.searching.LoadOrStore(who, ended)
		if !searches {
			break
		}
		goesOn := false
		w.aside(func() {
			select {
			case <-last.(chan struct{}):
			case <-time.After(leaving):
				goesOn = true
			}
		})
		if goesOn {
			return nil, api.Errorf(api.Rate, "a search from your address is under way, and each may have one: cancel it, or wait for its end")
		}
	}
	u := &underWay{id: rand.Text(), work: w, ended: ended, watch: search.NewWatch(), tell: tell, patience: h.Limits.SearchPause, alive: h.Limits.PingEvery}
	h.searches.Store(u.id, u)
	return u, nil
}

func (h *Hub) endSearch(u *underWay) {
	h.searches.Delete(u.id)
	h.searching.Delete(u.work.visitor())
	close(u.ended)
}

// What other servers are told to do with a search that is none of this one's: the beginnings of its id.
const (
	pauseElsewhere = KeptBeside + "pause-"
	goOnElsewhere  = KeptBeside + "go-on-"
)

// PauseSearch pauses a search, or has it go on. Whoever knows its id may do it. If there are other servers, it may be at one of them.
func (h *Hub) PauseSearch(id string, paused bool) error {
	switch {
	case h.pause(id, paused):
		return nil
	case !h.shared:
		return api.Errorf(api.NotFound, "there is no such search: it has ended")
	case paused:
		id = pauseElsewhere + id
	default:
		id = goOnElsewhere + id
	}
	if err := h.Store.Tell(id); err != nil {
		return api.Errorf(api.Limit, "the server that searches cannot be told now: try again later (%v)", err)
	}
	return nil
}

// hearOfSearch does what another server was asked to do with a search.
func (h *Hub) hearOfSearch(told string) {
	if id, is := strings.CutPrefix(told, pauseElsewhere); is {
		h.pause(id, true)
	}
	if id, is := strings.CutPrefix(told, goOnElsewhere); is {
		h.pause(id, false)
	}
}

// pause pauses a search, or has it go on, and reports whether there is one here.
func (h *Hub) pause(id string, paused bool) bool {
	found, is := h.searches.Load(id)
	if !is {
		return false
	}
	u := found.(*underWay)
	if paused {
		goOn := make(chan struct{})
		u.goOn.CompareAndSwap(nil, &goOn)
	} else if goOn := u.goOn.Swap(nil); goOn != nil {
		close(*goOn)
	}
	return true
}

// errWaited is why a search ends that was paused for too long.
var errWaited = errors.New("it was paused for too long")

// pause is called often: others may go first, and it waits here while the search is paused. If that lasts too long, it gives up.
func (u *underWay) pause(ctx context.Context, giveUp context.CancelCauseFunc) {
	u.work.Pause()
	goOn := u.goOn.Load()
	if goOn == nil || ctx.Err() != nil {
		return
	}
	began := time.Now()
	u.timer.Stop()
	u.work.aside(func() {
		enough, alive := time.NewTimer(u.patience), time.NewTicker(u.alive)
		defer enough.Stop()
		defer alive.Stop()
		for u.told.Paused = true; ; {
			u.tell(u.told)
			select {
			case <-alive.C: // else a proxy would take the connection for a dead one
				continue
			case <-enough.C:
				giveUp(errWaited)
			case <-*goOn:
			case <-ctx.Done():
			}
			return
		}
	})
	rested := time.Since(began)
	u.patience -= rested
	u.watch.Rest(rested)
	u.until = u.until.Add(rested)
	u.timer.Reset(time.Until(u.until))
}

// say tells how far the search is, unless it has just done so.
func (u *underWay) say(p search.Progress) {
	p.ID = u.id
	u.told = p
	if now := time.Now(); now.After(u.next) {
		u.work.aside(func() { u.tell(p) })
		u.next = now.Add(toldEvery)
	}
}

// within does something that ends after so much time, but for that in which the search is paused.
func within[T any](ctx context.Context, u *underWay, long time.Duration, do func(context.Context) (T, error)) (T, error) {
	ctx, end := context.WithCancel(ctx)
	defer end()
	u.until, u.timer = time.Now().Add(long), time.AfterFunc(long, end)
	defer u.timer.Stop()
	return do(ctx)
}
