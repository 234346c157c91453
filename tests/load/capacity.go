package main

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
)

// capacity is how much a server, or several, are to hold at once.
type capacity struct {
	place
	address  string // that a proxy would tell of whoever acts and watches
	sessions int
	viewers  int           // of each session; the first of them acts
	rate     float64       // actions per second, of all sessions together
	during   time.Duration // of acting
}

func (c capacity) check() error {
	switch {
	case c.sessions < 1 || c.sessions > 5000 || c.viewers < 1 || c.viewers > 5000 || c.sessions*c.viewers > 5000:
		return fmt.Errorf("%d sessions with %d viewers: both, and their product, must be from 1 to 5000", c.sessions, c.viewers)
	case c.rate <= 0 || c.rate > 10_000:
		return fmt.Errorf("the rate is %g: it must be more than 0, up to 10000", c.rate)
	}
	return nil
}

// held is what was measured.
type held struct {
	capacity
	before, started, connected, after float64       // bytes of memory: with nothing, with sessions, with viewers, at the end
	opening                           time.Duration // until all viewers were connected
	acting                            time.Duration // until the last action was done
	actions, events                   int
	deliveries                        *figures
	changes, keeping                  float64 // that were kept, and how many seconds it took
}

// measure starts sessions, connects viewers and has them act.
func (c capacity) measure(ctx context.Context) (h held, err error) {
	ctx, end := context.WithCancel(ctx)
	defer end()
	h.capacity, h.deliveries = c, newFigures()
	if h.before, err = c.memory(); err != nil {
		return h, fmt.Errorf("is the server running? %w", err)
	}
	began := time.Now()
	v := c.visitor(c.address)
	stages := make([]*stage, c.sessions)
	if err := each(c.sessions, func(i int) (err error) {
		stages[i], err = newStage(ctx, v)
		return err
	}); err != nil {
		return h, err
	}
	if h.started, err = c.memory(); err != nil {
		return h, err
	}
	if err := each(c.sessions*c.viewers, func(i int) error {
		return stages[i/c.viewers].join(ctx, v, i%c.viewers == 0, h.deliveries)
	}); err != nil {
		return h, err
	}
	h.opening = time.Since(began)
	if h.connected, err = c.memory(); err != nil {
		return h, err
	}
	changes, keeping, err := c.appends()
	if err != nil {
		return h, err
	}
	if err := c.act(ctx, stages, &h); err != nil {
		return h, err
	}
	if h.after, err = c.memory(); err != nil {
		return h, err
	}
	h.changes, h.keeping, err = c.appends()
	h.changes, h.keeping = h.changes-changes, h.keeping-keeping
	return h, err
}

// act has the sessions act in turn, until the time is over and all has arrived.
func (c capacity) act(ctx context.Context, stages []*stage, h *held) error {
	begin := time.Now()
	turn := time.Duration(float64(time.Second) / c.rate)
	var acting errgroup.Group
	for i, s := range stages {
		acting.Go(func() error {
			return s.act(begin.Add(time.Duration(i)*turn), begin.Add(c.during), time.Duration(c.sessions)*turn)
		})
	}
	if err := acting.Wait(); err != nil {
		return err
	}
	h.acting = time.Since(begin)
	for _, s := range stages {
		h.actions += len(s.due)
		h.events += s.length
	}
	if all := int64(h.actions * c.viewers); !soon(ctx, func() bool { return h.deliveries.count() >= all }) {
		return fmt.Errorf("of %d deliveries, %d came", all, h.deliveries.count())
	}
	return nil
}

// tell tells what was measured, line by line; what each takes if it was a server alone.
func (h held) tell(line func(what, came string), alone bool) {
	sessions, viewers := float64(h.sessions), float64(h.sessions*h.viewers)
	line("sessions, with viewers of each", fmt.Sprintf("%d, %d, there within %v", h.sessions, h.viewers, h.opening.Round(time.Millisecond)))
	line("what was done", fmt.Sprintf("actions: %d, events: %d, in %v; deliveries: %d", h.actions, h.events, h.acting.Round(time.Millisecond), h.deliveries.count()))
	line("from the moment at which an action is due to its events' arrival", h.deliveries.String())
	line("changes that were kept a second, and how long each took", fmt.Sprintf("%.0f, %v on average", h.changes/h.acting.Seconds(),
		time.Duration(h.keeping/max(1, h.changes)*float64(time.Second)).Round(time.Microsecond)))
	line("memory of the server at first, with sessions, with viewers, at the end", fmt.Sprintf("%.1f MB, %.1f MB, %.1f MB, %.1f MB",
		mega(h.before), mega(h.started), mega(h.connected), mega(h.after)))
	if !alone {
		return // several servers have just started, and give back memory meanwhile
	}
	line("memory of a new session, of a viewer, of a session with its viewers and its run", fmt.Sprintf("%.1f KB, %.1f KB, %.1f KB",
		(h.started-h.before)/1024/sessions, (h.connected-h.started)/1024/viewers, (h.after-h.before)/1024/sessions))
}

func mega(bytes float64) float64 { return bytes / (1 << 20) }

// each does something n times, some at once, until one fails.
func each(n int, do func(i int) error) error {
	group, ctx := errgroup.WithContext(context.Background())
	group.SetLimit(16)
	for i := 0; i < n && ctx.Err() == nil; i++ {
		group.Go(func() error { return do(i) })
	}
	return group.Wait()
}
