package fairshare

import (
	"context"
	"sync"
	"time"
)

// Lobby lets each visitor's guests in at a pace, and only so many at once. The others wait in their order, and take no goroutine
// meanwhile: ten thousand of them are a list.
type Lobby struct {
	most     int
	pace     *Pace
	patience time.Duration

	mu sync.Mutex
	by map[string]*party // of those who have guests here
}

// Guest is something that waits in a [Lobby]. One of its methods is called, once; its visitor's next guest waits for that to return.
type Guest interface {
	// Enter lets it in, where its visitor has so many with it. It has its place until it calls leave, once or more often.
	Enter(inside int, leave func())
	// TurnAway tells it that no place became free in time.
	TurnAway()
}

// party is the guests of one visitor.
type party struct {
	inside  chan struct{} // holds one for each place that is taken
	waiting []waiter
	ushered bool // a goroutine sees to those who wait
}

type waiter struct {
	Guest
	until time.Time
}

// abreast is how many guests come in without a pause between them: a browser opens six connections.
const abreast = 8

// NewLobby returns a lobby that has so many places for each visitor, and lets in so many guests in a second. Nobody waits for a place
// longer than patience.
func NewLobby(places, perSecond int, patience time.Duration) *Lobby {
	return &Lobby{most: places, pace: NewPace(perSecond, abreast, patience), patience: patience, by: map[string]*party{}}
}

// Come has a guest wait behind the others of its visitor.
func (l *Lobby) Come(who string, g Guest) {
	if who == "" {
		g.Enter(1, func() {})
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	p := l.by[who]
	if p == nil {
		p = &party{inside: make(chan struct{}, l.most)}
		l.by[who] = p
	}
	p.waiting = append(p.waiting, waiter{g, time.Now().Add(l.patience)})
	if !p.ushered {
		p.ushered = true
		go l.usher(who, p)
	}
}

// usher sees to a visitor's guests until none waits.
func (l *Lobby) usher(who string, p *party) {
	leave := func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		<-p.inside
		l.forget(who, p)
	}
	for w, waits := l.next(who, p); waits; w, waits = l.next(who, p) {
		_ = l.pace.Wait(context.Background(), who, 1) // one at a time never waits for long
		if p.takePlace(w.until) {
			w.Enter(len(p.inside), sync.OnceFunc(leave))
		} else {
			w.TurnAway()
		}
	}
}

// next takes the guest who has waited longest. If there is none, the usher's work is over.
func (l *Lobby) next(who string, p *party) (w waiter, waits bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(p.waiting) == 0 {
		p.ushered, p.waiting = false, nil
		l.forget(who, p)
		return w, false
	}
	w, p.waiting[0] = p.waiting[0], waiter{}
	p.waiting = p.waiting[1:]
	return w, true
}

// takePlace takes one that is free, or becomes free in time, and reports whether there was one.
func (p *party) takePlace(until time.Time) bool {
	var late <-chan time.Time
	if len(p.inside) == cap(p.inside) {
		late = time.After(time.Until(until))
	}
	select {
	case p.inside <- struct{}{}:
		return true
	case <-late:
		return false
	}
}

// forget drops a visitor who has no guests any more.
func (l *Lobby) forget(who string, p *party) {
	if !p.ushered && len(p.inside) == 0 {
		delete(l.by, who)
	}
}
