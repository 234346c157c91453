package main

import (
	"context"
	"math/rand/v2"
	"net/url"
	"sync"
	"time"
)

// userGroup is a set of simulated users who use one server concurrently and independently.
type userGroup struct {
	users    []*user
	interval time.Duration // The mean time between two operations of a user.
}

// newUserGroup returns a group of n users, where user i has the client IP clientIP(i). The first
// user connects immediately, because the others watch that user's session. The others connect on
// their first operation.
func newUserGroup(ctx context.Context, base *url.URL, n int, interval time.Duration, clientIP func(int) string) (*userGroup, error) {
	c := &userGroup{interval: interval}
	for i := range n {
		c.users = append(c.users, &user{apiClient: newAPIClient(base, clientIP(i)), rng: rand.New(rand.NewPCG(13, uint64(i)))})
	}
	teacher := c.users[0]
	teacher.singleSession = true
	err := teacher.loadPage(ctx)
	for _, p := range c.users {
		p.watched = teacher.playground
	}
	return c, err
}

// run has all users perform operations for the given duration and returns the latencies.
func (c *userGroup) run(ctx context.Context, duration time.Duration) *latencyStats {
	f := newLatencyStats()
	begin := time.Now()
	var wg sync.WaitGroup
	for _, p := range c.users {
		wg.Go(func() { p.run(ctx, begin, begin.Add(duration), c.interval, f) })
	}
	wg.Wait()
	return f
}

// run performs operations on a random schedule between begin and end, and records their latencies
// in f. Latency is measured from the scheduled time, so a slow operation also counts against the
// operations that it delays. An operation that has not started by end is recorded with its delay so
// far.
func (p *user) run(ctx context.Context, begin, end time.Time, interval time.Duration, f *latencyStats) {
	pause := func() time.Duration { return time.Duration((0.5 + p.rng.Float64()) * float64(interval)) }
	for due := begin.Add(pause() - interval/2); due.Before(end); due = due.Add(pause()) {
		sleep(ctx, time.Until(due))
		name, err := "", error(nil)
		if time.Now().Before(end) {
			name, err = p.performNext(ctx)
			p.disconnected = isConnLost(err)
		}
		if ctx.Err() != nil {
			return
		}
		f.record(due, name, err)
	}
}

// performNext performs a randomly chosen operation and returns its name. It first connects or
// reconnects if necessary.
func (p *user) performNext(ctx context.Context) (name string, err error) {
	if p.playground == nil {
		return "load the page", p.loadPage(ctx)
	}
	if p.disconnected {
		if err := p.reload(ctx); err != nil {
			return "recover from a lost connection", err
		}
	}
	roll := p.rng.IntN(100)
	for _, d := range userOperations {
		if roll -= d.weight; roll < 0 {
			return d.name, d.do(p, ctx)
		}
	}
	panic("the weights in userOperations must add up to 100")
}
