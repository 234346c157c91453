// Package fairshare shares what a server has among its visitors, so that nobody can spoil
// it for the others: room in a [Pool], time in a [Line], speed at a [Pace], and the way in through a [Lobby].
//
// A visitor is a text that tells one from another, as an address. The visitor "" sits at the
// machine itself and may have all of it.
package fairshare

import (
	"errors"
	"sync"
)

// Pool is room that visitors share: bytes of memory, connections, answers under way. One
// may take as much as is left for all others then: who is alone gets half of the room, and
// two who want all of it get a third each. So there is room for whoever comes next, and
// none is kept for those who do not come.
type Pool struct {
	room int64

	mu   sync.Mutex
	used int64
	by   map[string]int64
}

// What a pool says to who takes too much.
var (
	ErrShare = errors.New("as much as is left for all others is taken") // by the same visitor
	ErrRoom  = errors.New("no room is left")
)

// NewPool returns an empty pool.
func NewPool(room int64) *Pool { return &Pool{room: room, by: map[string]int64{}} }

// Take takes room for a visitor. With an error it has taken none.
func (p *Pool) Take(who string, n int64) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	left := p.room - p.used - n
	switch {
	case left < 0:
		return ErrRoom
	case who != "" && p.by[who]+n > max(left, 1): // the last one is for whoever asks first
		return ErrShare
	}
	p.add(who, n)
	return nil
}

// HasLeft says how much room is left now: others may have taken some of it elsewhere.
func (p *Pool) HasLeft(n int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.room = p.used + n
}

// Add counts what a visitor has already, and gives back what is less than nothing.
func (p *Pool) Add(who string, n int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.add(who, n)
}

func (p *Pool) add(who string, n int64) {
	p.used += n
	if p.by[who] += n; p.by[who] == 0 {
		delete(p.by, who)
	}
}

// Used returns how much all visitors have, and how much one of them has.
func (p *Pool) Used(who string) (all, own int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.used, p.by[who]
}

// Largest returns who has most, "" if nobody has anything, or the machine's own visitor has it.
func (p *Pool) Largest() (who string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for one, has := range p.by {
		if most := p.by[who]; has > most || has == most && one > who {
			who = one
		}
	}
	return who
}
