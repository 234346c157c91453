package session

import (
	"errors"
	"strings"
	"time"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// Participant is one connection to a session. It asks the session for changes, if
// its key allows to act, and reads what comes of everybody's. It holds positions
// only: what it lacks it takes from the session's view when it is ready to. The
// methods that read belong to the goroutine that writes to the connection.
type Participant struct {
	session *Session
	who     string // the visitor
	may     api.May
	place   *fairshare.Pool // that it has a place of
	wake    chan struct{}
	seen    map[int]position // by branch
	viewers int
	view    *view
	branch  int // index of the branch in view that is being caught up
}

// position is what a reader has of one branch.
type position struct{ length, rev int }

// Join adds a participant: a visitor who holds a key and already has so many events of each
// branch, and returns it with the frame that welcomes it. One that claims
// to have more events of a branch than there are gets the branch from its start.
func (s *Session) Join(who, key string, have map[int]int) (*Participant, []byte, error) {
	may, err := s.allowed(key)
	if err != nil {
		return nil, nil, err
	}
	p := &Participant{session: s, who: who, may: may, wake: make(chan struct{}, 1), seen: map[int]position{}}
	var welcome api.Welcome
	gone := s.do(func() {
		if err = s.letIn(p); err != nil {
			return
		}
		s.participants[p] = struct{}{}
		if s.behind {
			s.heed()
		}
		s.hub.Metrics.Viewers.Inc()
		s.postponeEnd()
		s.count.Reset(viewersEvery)
		s.countViewers()
		p.viewers = s.view.Load().everywhere()
		for _, b := range s.branches {
			has := position{max(have[b.id], b.from), b.rev}
			if has.length > b.length() {
				has.length = b.from
			}
			p.seen[b.id] = has
		}
		welcome = s.welcome(p)
	})
	if gone != nil {
		return nil, nil, gone
	}
	if err != nil {
		return nil, nil, err
	}
	text, err := s.write(welcome, who)
	if err != nil {
		p.Leave()
		return nil, nil, err
	}
	p.notify()
	return p, text, nil
}

// letIn gives a participant a place. Some are for those who may act alone: no number of
// viewers locks an owner out.
func (s *Session) letIn(p *Participant) error {
	p.place = s.viewing
	err := fairshare.ErrRoom
	if p.may == api.MayAct {
		if err = s.acting.Take(s.placed(p.who), 1); err == nil {
			p.place = s.acting
		}
	}
	if err != nil {
		err = s.viewing.Take(s.placed(p.who), 1)
	}
	switch {
	case errors.Is(err, fairshare.ErrShare):
		return api.Errorf(api.Limit, "your address has as many connections to this session as are left for all others: close some, or try again later")
	case err != nil:
		return api.Errorf(api.Limit, "the session has %d viewers, which is the limit: try again later", len(s.participants))
	}
	return nil
}

// placed returns as whom a visitor has a place. The members of a class have no mere share of their own stage.
func (s *Session) placed(who string) string {
	if s.Class != "" && strings.HasPrefix(who, many) {
		return ""
	}
	return who
}

func (s *Session) leave(p *Participant) {
	delete(s.participants, p)
	p.place.Add(s.placed(p.who), -1)
	s.hub.Metrics.Viewers.Dec()
	s.postponeEnd()
	s.count.Reset(viewersEvery)
	s.countViewers()
}

// countViewers notes how many participants there are. They hear of it a little later.
func (s *Session) countViewers() {
	v := *s.view.Load()
	v.viewers, v.elsewhere = len(s.participants), s.elsewhere
	s.view.Store(&v)
}

// MayAct reports whether the participant's key allows to act.
func (p *Participant) MayAct() bool { return p.may == api.MayAct }

// Wake receives when there may be something new to read.
func (p *Participant) Wake() <-chan struct{} { return p.wake }

// Refresh looks at the session as it is now. What [Participant.Next] returns from here
// on ends at this moment.
func (p *Participant) Refresh() {
	p.view, p.branch = p.session.view.Load(), 0
}

// Next returns the next frame that the participant lacks, nil if it has everything up
// to the last Refresh.
func (p *Participant) Next() []byte {
	for ; p.branch < len(p.view.branches); p.branch++ {
		b := &p.view.branches[p.branch]
		has, known := p.seen[b.id]
		if !known {
			p.seen[b.id] = position{b.from, b.rev}
			return b.info
		}
		if has.length < b.length() {
			f, at := b.frame(has.length)
			has.length = at
			p.seen[b.id] = has
			return f
		}
		if has.rev < b.rev {
			has.rev = b.rev
			p.seen[b.id] = has
			return b.info
		}
	}
	if n := p.view.everywhere(); p.viewers != n {
		p.viewers = n
		return api.Encode(api.Viewers{Is: "viewers", Count: p.viewers})
	}
	return nil
}

// Ending returns why the session is over, nil if it was not at the last Refresh.
func (p *Participant) Ending() *api.Ending { return p.view.ending }

// Published returns when what the participant last looked at was published.
func (p *Participant) Published() time.Time { return p.view.published }

// Leave ends the reading.
func (p *Participant) Leave() {
	_ = p.session.do(func() { p.session.leave(p) }) // a session that is over has no readers
}

func (p *Participant) notify() {
	select {
	case p.wake <- struct{}{}:
	default:
	}
}
