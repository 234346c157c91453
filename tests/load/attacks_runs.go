package main

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// Attacks by what runs cost: time to play them, and room for their events.

// busy is a cluster in which much happens at every moment.
var busy = map[string]any{"nodes": 9, "links": map[string]any{"duplicate": 900}}

// longScenario is one that the server plays until its limits: another one for each
// number, so that nothing that was kept of the last one helps.
func longScenario(n int) string {
	return fmt.Sprintf("title: Long %d\nnodes: 9\nseed: %d\ntimers: {mode: running}\nlinks: {duplicate: 500}\nsteps:\n", n, n+1) +
		strings.Repeat("  - timed: {count: 5000}\n", 20)
}

func (a *attacker) policies(ctx context.Context) {
	crew(ctx, 190, func(int) error {
		_, l, err := a.playground(ctx, busy)
		if a.tried(ctx, "sessions", err) != nil {
			return err
		}
		defer l.leave()
		return a.again(ctx, "policies", func() error { return l.act(timed(20_000)) })
	})
}

func (a *attacker) events(ctx context.Context) {
	crew(ctx, 10, func(int) error {
		_, l, err := a.playground(ctx, nil)
		if a.tried(ctx, "sessions", err) != nil {
			return err
		}
		defer l.leave()
		return a.again(ctx, "policies and branches", func() error {
			err := l.act(timed(20_000))
			if err == nil || lost(err) {
				return err
			}
			return l.ask(map[string]any{"do": "act", "branch": 1, "at": 1, "fork": true, "action": timed(20_000)})
		})
	})
}

func (a *attacker) scripts(ctx context.Context) {
	crew(ctx, 190, func(hand int) error {
		s, err := a.start(ctx, map[string]any{"source": longScenario(hand)})
		if a.tried(ctx, "sessions", err) != nil {
			return err
		}
		l, err := a.connect(ctx, s, s.Key, 0)
		if err != nil {
			return err
		}
		defer l.leave()
		return a.tried(ctx, "scripts", l.ask(map[string]any{"do": "script", "branch": 1, "to": "end"}))
	})
}

func (a *attacker) beginnings(ctx context.Context) {
	crew(ctx, 32, func(hand int) error {
		_, err := a.start(ctx, map[string]any{"source": longScenario(hand), "section": 1, "step": 20})
		return a.tried(ctx, "beginnings", err)
	})
}

func (a *attacker) plays(ctx context.Context) {
	crew(ctx, 200, func(hand int) error {
		return a.tried(ctx, "plays", a.ask(ctx, http.MethodPost, "/api/play", "", map[string]any{"source": longScenario(hand)}, nil))
	})
}

func (a *attacker) links(ctx context.Context) {
	s := a.grown(ctx, 150_000)
	link := func() (made struct{ Link string }, err error) {
		err = a.ask(ctx, http.MethodPost, s.path("/link"), s.Key, map[string]any{"branch": 1, "cursor": 1}, &made)
		return made, a.tried(ctx, "links", err)
	}
	made, err := link()
	if err != nil {
		return
	}
	crew(ctx, 32, func(hand int) error {
		switch hand % 4 {
		case 0:
			_, err := link()
			return err
		case 1:
			_, err := a.start(ctx, map[string]any{"link": made.Link})
			return a.tried(ctx, "sessions", err)
		}
		return a.tried(ctx, "plays", a.ask(ctx, http.MethodPost, "/api/play", "", map[string]any{"link": made.Link}, nil))
	})
}

func (a *attacker) resumes(ctx context.Context) {
	crew(ctx, 100, func(int) error {
		s := a.grown(ctx, 20_000)
		for err := error(nil); !lost(err); sleep(ctx, 1200*time.Millisecond) {
			var l *live
			if l, err = a.connect(ctx, s, s.ViewKey, 20_000); err == nil {
				l.leave()
			}
			a.tried(ctx, "openings", err)
		}
		return nil
	})
}

func (a *attacker) replays(ctx context.Context) {
	crew(ctx, 20, func(int) error {
		_, l, err := a.playground(ctx, nil)
		if a.tried(ctx, "sessions", err) != nil {
			return err
		}
		defer l.leave()
		if err := l.act(timed(20_000)); err != nil {
			return err
		}
		other := false
		return a.again(ctx, "replays", func() error {
			other = !other
			return l.ask(map[string]any{"do": "replay", "branch": 1, "rules": map[string]bool{"preVote": true, "checkQuorum": other}})
		})
	})
}

func (a *attacker) searches(ctx context.Context) {
	asked := map[string]any{"branch": 1, "moves": map[string]any{"timeouts": 9, "heartbeats": 9, "crashes": 9, "commands": []string{"set x 1"}}}
	crew(ctx, 4, func(hand int) error {
		one := newVisitor(a.base, fmt.Sprintf("198.51.100.%d", 101+hand)) // each visitor may have one search
		s, err := one.start(ctx, map[string]any{})
		if err == nil {
			err = one.ask(ctx, http.MethodPost, s.path("/search"), s.ViewKey, asked, nil)
		}
		return a.tried(ctx, "searches", err)
	})
}
