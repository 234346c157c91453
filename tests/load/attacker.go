package main

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"
)

// attacker is one visitor who does one thing as hard as possible.
type attacker struct {
	*visitor
	class  liveSession // of somebody else: only its view key is known
	throng int         // connections of an attack by their number

	mu   sync.Mutex
	done []tally
}

// tally is how often something was done.
type tally struct {
	what  string
	times int
}

// count notes that something was done, so many times.
func (a *attacker) count(what string, times int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for i := range a.done {
		if a.done[i].what == what {
			a.done[i].times += times
			return
		}
	}
	a.done = append(a.done, tally{what, times})
}

// tried notes that something was done, or that the server turned it away, and returns
// the error.
func (a *attacker) tried(ctx context.Context, what string, err error) error {
	switch {
	case err == nil:
		a.count(what, 1)
	case ctx.Err() == nil:
		a.count("turned away", 1)
	}
	return err
}

// String tells what was done.
func (a *attacker) String() string {
	a.mu.Lock()
	defer a.mu.Unlock()
	var told []string
	for _, t := range a.done {
		told = append(told, fmt.Sprintf("%s: %d", t.what, t.times))
	}
	if told == nil {
		return "nothing"
	}
	return strings.Join(told, ", ")
}

// breather is how long somebody pauses who was turned away.
const breather = 100 * time.Millisecond

// crew has so many hands do something again and again until ctx is done.
func crew(ctx context.Context, hands int, do func(hand int) error) {
	var wait sync.WaitGroup
	for hand := range hands {
		wait.Go(func() {
			for ctx.Err() == nil {
				if do(hand) != nil {
					sleep(ctx, breather)
				}
			}
		})
	}
	wait.Wait()
}

// again does something on a connection again and again until it is lost.
func (a *attacker) again(ctx context.Context, what string, do func() error) error {
	for {
		err := a.tried(ctx, what, do())
		switch {
		case lost(err):
			return err
		case err != nil:
			sleep(ctx, breather)
		}
	}
}

// playground starts a session with timers that run, and connects to it. What is to be
// different from the default goes into config.
func (a *attacker) playground(ctx context.Context, config map[string]any) (*liveSession, *live, error) {
	s, err := a.start(ctx, running(config))
	if err != nil {
		return nil, nil, err
	}
	l, err := a.connect(ctx, s, s.Key, 0)
	return s, l, err
}

// grown returns a session whose run has at least so many events, or as many as the
// server allows. Until there is one, it tries.
func (a *attacker) grown(ctx context.Context, events int) *liveSession {
	for ctx.Err() == nil {
		s, l, err := a.playground(ctx, nil)
		if a.tried(ctx, "sessions", err) != nil {
			sleep(ctx, breather)
			continue
		}
		defer l.leave()
		for err == nil && l.length < events {
			err = l.act(timed(min(events-l.length, 5000)))
		}
		return s
	}
	return &liveSession{}
}
