package main

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
)

// capacityConfig describes the sessions, viewers and action rate of a capacity measurement.
type capacityConfig struct {
	target
	sessions int
	viewers  int           // Connections per session. The first connection sends the actions.
	rate     float64       // Actions per second across all sessions.
	duration time.Duration // How long the sessions send actions.
}

func (c capacityConfig) validate() error {
	switch {
	case c.sessions < 1 || c.sessions > 5000 || c.viewers < 1 || c.viewers > 5000 || c.sessions*c.viewers > 5000:
		return fmt.Errorf("-sessions is %d and -viewers is %d; each value and their product must be between 1 and 5000", c.sessions, c.viewers)
	case c.rate <= 0 || c.rate > 10_000:
		return fmt.Errorf("-rate is %g; it must be greater than 0 and at most 10000", c.rate)
	}
	return nil
}

// capacityResult holds the results of a capacity measurement.
type capacityResult struct {
	capacityConfig
	memoryAtStart, memoryWithSessions, memoryWithViewers, memoryAtEnd float64       // Server memory in bytes after each phase.
	connectTime                                                       time.Duration // The time until all viewers were connected.
	actionTime                                                        time.Duration // The time until the last action completed.
	actions, events                                                   int
	deliveries                                                        *latencyStats
	changes, appendSeconds                                            float64 // The number of changes persisted, and the total time that took.
}

// measure creates the sessions, connects their viewers, and sends actions at the configured rate.
func (c capacityConfig) measure(ctx context.Context) (h capacityResult, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	h.capacityConfig, h.deliveries = c, newLatencyStats()
	if h.memoryAtStart, err = c.residentMemory(); err != nil {
		return h, fmt.Errorf("cannot read the server's metrics (is it running?): %w", err)
	}
	start := time.Now()
	// Each viewer has its own address, because the server runs only a few requests of one client at a time.
	clients := make([]*apiClient, c.sessions*c.viewers)
	for i := range clients {
		clients[i] = c.newClient(fmt.Sprintf("10.1.%d.%d", i/256, i%256))
	}
	shared := make([]*sharedSession, c.sessions)
	if err := forEachParallel(c.sessions, func(i int) (err error) {
		owner := clients[i*c.viewers]
		defer owner.httpClient.CloseIdleConnections() // An idle connection would count toward the memory per session.
		shared[i], err = newSharedSession(ctx, owner)
		return err
	}); err != nil {
		return h, err
	}
	if h.memoryWithSessions, err = c.residentMemory(); err != nil {
		return h, err
	}
	if err := forEachParallel(len(clients), func(i int) error {
		return shared[i/c.viewers].join(ctx, clients[i], i%c.viewers == 0, h.deliveries)
	}); err != nil {
		return h, err
	}
	h.connectTime = time.Since(start)
	if h.memoryWithViewers, err = c.residentMemory(); err != nil {
		return h, err
	}
	changes, appendSeconds, err := c.appendStats()
	if err != nil {
		return h, err
	}
	if err := c.sendActions(ctx, shared, &h); err != nil {
		return h, err
	}
	if h.memoryAtEnd, err = c.residentMemory(); err != nil {
		return h, err
	}
	h.changes, h.appendSeconds, err = c.appendStats()
	h.changes, h.appendSeconds = h.changes-changes, h.appendSeconds-appendSeconds
	return h, err
}

// sendActions sends actions to the sessions in round-robin order for c.duration, and then waits
// until every viewer has received their events.
func (c capacityConfig) sendActions(ctx context.Context, shared []*sharedSession, h *capacityResult) error {
	begin := time.Now()
	interval := time.Duration(float64(time.Second) / c.rate)
	var group errgroup.Group
	for i, s := range shared {
		group.Go(func() error {
			return s.sendActions(begin.Add(time.Duration(i)*interval), begin.Add(c.duration), time.Duration(c.sessions)*interval)
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	h.actionTime = time.Since(begin)
	for _, s := range shared {
		h.actions += len(s.due)
		h.events += s.length
	}
	if want := int64(h.actions * c.viewers); !waitFor(ctx, func() bool { return h.deliveries.count() >= want }) {
		return fmt.Errorf("expected %d deliveries, got %d", want, h.deliveries.count())
	}
	return nil
}

// report calls emit for each row of the results. If perSession is true, it includes the memory per
// session and per viewer.
func (h capacityResult) report(emit func(label, value string), perSession bool) {
	sessions, viewers := float64(h.sessions), float64(h.sessions*h.viewers)
	emit("sessions, viewers per session", fmt.Sprintf("%d, %d (connected in %v)", h.sessions, h.viewers, h.connectTime.Round(time.Millisecond)))
	emit("totals", fmt.Sprintf("%d actions and %d events in %v, %d deliveries", h.actions, h.events, h.actionTime.Round(time.Millisecond), h.deliveries.count()))
	emit("event delivery latency (p50 / p99 / max)", h.deliveries.String())
	emit("changes persisted per second, mean write latency", fmt.Sprintf("%.0f, %v", h.changes/h.actionTime.Seconds(),
		time.Duration(h.appendSeconds/max(1, h.changes)*float64(time.Second)).Round(time.Microsecond)))
	emit("server memory at start, with sessions, with viewers, at end", fmt.Sprintf("%.1f MB, %.1f MB, %.1f MB, %.1f MB",
		megabytes(h.memoryAtStart), megabytes(h.memoryWithSessions), megabytes(h.memoryWithViewers), megabytes(h.memoryAtEnd)))
	if !perSession {
		return // Newly started replicas release memory during the measurement, which distorts the differences.
	}
	emit("memory per new session, per viewer, per session with its viewers and run", fmt.Sprintf("%.1f KB, %.1f KB, %.1f KB",
		(h.memoryWithSessions-h.memoryAtStart)/1024/sessions, (h.memoryWithViewers-h.memoryWithSessions)/1024/viewers, (h.memoryAtEnd-h.memoryAtStart)/1024/sessions))
}

func megabytes(bytes float64) float64 { return bytes / (1 << 20) }

// forEachParallel calls do for every index below n, with at most 16 calls running at once. It stops
// at the first error.
func forEachParallel(n int, do func(i int) error) error {
	group, ctx := errgroup.WithContext(context.Background())
	group.SetLimit(16)
	for i := 0; i < n && ctx.Err() == nil; i++ {
		group.Go(func() error { return do(i) })
	}
	return group.Wait()
}
