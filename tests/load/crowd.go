package main

import (
	"context"
	"math/rand/v2"
	"net/url"
	"sync"
	"time"
)

// crowd is people who use one server at the same time, each at their own pace.
type crowd struct {
	people []*person
	every  time.Duration // from one thing that somebody does to the next, on average
}

// newCrowd returns so many people, who arrive when they first do something. The first
// of them, whose playground the others look at, is there already.
func newCrowd(ctx context.Context, base *url.URL, n int, every time.Duration, address func(int) string) (*crowd, error) {
	c := &crowd{every: every}
	for i := range n {
		c.people = append(c.people, &person{visitor: newVisitor(base, address(i)), chance: rand.New(rand.NewPCG(13, uint64(i)))})
	}
	teacher := c.people[0]
	teacher.stays = true
	err := teacher.arrive(ctx)
	for _, p := range c.people {
		p.class = teacher.own
	}
	return c, err
}

// act has everybody do things for a while, and returns how long they took.
func (c *crowd) act(ctx context.Context, during time.Duration) *figures {
	f := newFigures()
	begin := time.Now()
	var wait sync.WaitGroup
	for _, p := range c.people {
		wait.Go(func() { p.act(ctx, begin, begin.Add(during), c.every, f) })
	}
	wait.Wait()
	return f
}

// act has a person do things that are due at moments of their own from begin to end.
// Who has to wait for one thing is late with the next, and what was due before the end
// and is not even begun by then counts with its wait so far.
func (p *person) act(ctx context.Context, begin, end time.Time, every time.Duration, f *figures) {
	pause := func() time.Duration { return time.Duration((0.5 + p.chance.Float64()) * float64(every)) }
	for due := begin.Add(pause() - every/2); due.Before(end); due = due.Add(pause()) {
		sleep(ctx, time.Until(due))
		what, err := "", error(nil)
		if time.Now().Before(end) {
			what, err = p.next(ctx)
			p.gone = lost(err)
		}
		if ctx.Err() != nil {
			return
		}
		f.note(due, what, err)
	}
}

// next does what a person does next.
func (p *person) next(ctx context.Context) (what string, err error) {
	if p.own == nil {
		return "to arrive", p.arrive(ctx)
	}
	if p.gone {
		if err := p.reload(ctx); err != nil {
			return "to come back", err
		}
	}
	at := p.chance.IntN(100)
	for _, d := range deeds {
		if at -= d.often; at < 0 {
			return d.name, d.do(p, ctx)
		}
	}
	panic("people do a hundred things of a hundred")
}
