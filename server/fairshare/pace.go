package fairshare

import (
	"context"
	"errors"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Pace bounds how much goes on for one visitor in a second, however many connections it
// goes on in. Who wants more waits.
type Pace struct {
	perSecond rate.Limit
	atOnce    int
	patience  time.Duration

	mu sync.Mutex
	by map[string]*rate.Limiter // of those who have not all that they may have at once
	// swept is how many there were after those who have it again were forgotten.
	swept int
}

// ErrPace is what a visitor is told who would have to wait for too long.
var ErrPace = errors.New("too much goes on at once for the same visitor")

// NewPace returns a pace of so much in a second, and at once. Nobody waits for longer than patience: who would
// have to is told so then.
func NewPace(perSecond, atOnce int, patience time.Duration) *Pace {
	return &Pace{perSecond: rate.Limit(perSecond), atOnce: atOnce, patience: patience, by: map[string]*rate.Limiter{}}
}

// Wait waits until so much more may go on for a visitor.
func (p *Pace) Wait(ctx context.Context, who string, n int) error {
	if who == "" {
		return nil
	}
	r := p.of(who).ReserveN(time.Now(), min(n, p.atOnce))
	wait := r.Delay()
	if wait == 0 {
		return nil
	}
	late := wait > p.patience
	if late { // who is turned away at once only asks again
		r.Cancel()
		wait = p.patience
	}
	timer := time.NewTimer(wait)
	defer timer.Stop()
	select {
	case <-timer.C:
		if late {
			return ErrPace
		}
		return nil
	case <-ctx.Done():
		r.Cancel()
		return ctx.Err()
	}
}

func (p *Pace) of(who string) *rate.Limiter {
	p.mu.Lock()
	defer p.mu.Unlock()
	if l := p.by[who]; l != nil {
		return l
	}
	if len(p.by) > 2*p.swept+100 {
		for one, l := range p.by {
			if l.Tokens() >= float64(p.atOnce) {
				delete(p.by, one)
			}
		}
		p.swept = len(p.by)
	}
	l := rate.NewLimiter(p.perSecond, p.atOnce)
	p.by[who] = l
	return l
}
