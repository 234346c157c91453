package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"sync"
	"time"
)

// faults are what happens to servers while people use them.
type faults struct {
	kills    int // of a server
	restarts int // of PostgreSQL
	pairs    int // of pages, which share a session
}

const (
	pageActs      = 200 * time.Millisecond // how often a page does something
	soonReconnect = 2 * time.Second        // within which 99 of a hundred pages must be back
)

// pair is a session on two pages: one acts, the other one watches.
type pair struct{ acts, watches *page }

// openPairs opens sessions, each on two pages, and has them go on until end is called. Then both must come to show the same.
func openPairs(until context.Context, at place, a *account, n int) (end func() error, err error) {
	ctx, leave := context.WithCancel(until)
	over, pairs := make(chan struct{}), make([]pair, n)
	var acting, watching sync.WaitGroup
	for i := range pairs {
		v := at.visitor(othersAddress(i))
		s, err := v.start(ctx, running(nil))
		pairs[i] = pair{&page{visitor: v, account: a, session: s, key: s.Key}, &page{visitor: v, account: a, session: s, key: s.ViewKey}}
		if err == nil {
			err = errors.Join(pairs[i].acts.come(ctx), pairs[i].watches.come(ctx))
		}
		if err != nil {
			leave()
			return nil, err
		}
		acting.Go(func() { pairs[i].acts.act(ctx, over, pageActs) })
		watching.Go(func() { pairs[i].watches.watch(ctx) })
	}
	return func() error {
		close(over)
		acting.Wait()
		soon(ctx, func() bool { return !slices.ContainsFunc(pairs, pair.differ) })
		leave()
		watching.Wait()
		for i, p := range pairs {
			if !slices.Equal(p.acts.events, p.watches.events) {
				a.complain("the pages of session %d show %d and %d events, and not the same", i, len(p.acts.events), len(p.watches.events))
			}
		}
		return until.Err()
	}, nil
}

func (p pair) differ() bool { return p.acts.shown.Load() != p.watches.shown.Load() }

// tell writes what pages went through as a row, and returns an error if somebody was to notice more than a pause.
func (a *account) tell(out io.Writer, what string, soon time.Duration) error {
	fmt.Fprintf(out, "| %s | %d | %d | %s | %d: %s | %d |\n", what, a.done.Load(), len(a.wrong), a.answers, a.reconnects.count(), a.reconnects, a.answers.away)
	for why, times := range a.goodbyes {
		fmt.Fprintf(out, "| %s | | | | %d | |\n", why, times)
	}
	var err error
	if a.answers.away > 0 {
		_, err = fmt.Fprintf(out, "| the first who was turned away wanted %s | | | | | |\n", a.answers.why)
	}
	if len(a.wrong) > 0 {
		err = fmt.Errorf("%s: %s", what, a.wrong[0])
	}
	if late := a.reconnects.quantile(99); late > soon {
		err = errors.Join(err, fmt.Errorf("%s: pages were away for %s", what, short(late)))
	}
	return err
}

const faultsHead = `| | changes answered for | lost, missing, repeated or different | answers: half / 99 of a hundred / all within | reconnects | turned away |
|---|---|---|---|---|---|
`

// look keeps pages open at a place for a while, whatever is done to it meanwhile, and tells what they noticed.
func (f faults) look(ctx context.Context, at place, during time.Duration, out io.Writer) error {
	a := newAccount()
	end, err := openPairs(ctx, at, a, f.pairs)
	if err != nil {
		return err
	}
	sleep(ctx, during)
	err = end()
	fmt.Fprint(out, faultsHead)
	return errors.Join(err, a.tell(out, at.base.String(), soonReconnect))
}

// harm has servers be killed, and then PostgreSQL restart, and tells what pages noticed.
func (f faults) harm(ctx context.Context, program string, servers int, out io.Writer) error {
	c, err := newCluster(program, servers)
	if err != nil {
		return err
	}
	at := c.place()
	fmt.Fprint(out, faultsHead)
	err = errors.Join(
		f.rounds(ctx, at, out, "servers killed", f.kills, func() error { return c.restartServer(rand.IntN(servers)) }, false),
		f.rounds(ctx, at, out, "PostgreSQL restarted", f.restarts, c.restartDatabase, true))
	return errors.Join(err, c.stop())
}

// rounds does harm so many times, each after all pages have gone on since the last time. Where nobody can come back before harm is
// over, they have as much longer.
func (f faults) rounds(ctx context.Context, at place, out io.Writer, what string, times int, harm func() error, everybody bool) error {
	if times == 0 {
		return nil
	}
	a, soon := newAccount(), soonReconnect
	end, err := openPairs(ctx, at, a, f.pairs)
	for i := 0; i < times && err == nil && ctx.Err() == nil; i++ {
		began := time.Now()
		err = harm()
		if everybody {
			soon = max(soon, soonReconnect+time.Since(began))
		}
		for on := a.done.Load() + int64(3*f.pairs); a.done.Load() < on && ctx.Err() == nil; {
			sleep(ctx, 10*time.Millisecond)
		}
		sleep(ctx, rand.N(time.Second))
	}
	if end != nil {
		err = errors.Join(err, end())
	}
	return errors.Join(err, a.tell(out, fmt.Sprintf("%s: %d", what, times), soon))
}
