package host

import (
	"context"
	"slices"
	"sort"
	"testing/synctest"
	"time"

	"raftplay/raft/nodeproto"
)

// In a bubble, Go fires timers that expire together in random order, and that order decides which case of a select
// statement runs. The scheduler therefore keeps the solution's timers itself, and fires them in the order in which they
// were set. Giving them different deadlines instead would split one round of heartbeats into several steps.

// scheduledTimer is a timer or ticker of a node. It is guarded by mu.
type scheduledTimer struct {
	scheduler *scheduler
	deadline  time.Time
	period    time.Duration  // period is 0 except for a ticker.
	c         chan time.Time // c has room for one value. It is nil if the timer calls f instead.
	f         func()
}

// reset makes the timer expire after d, and then after every period unless that is 0. It reports
// whether the timer was active.
func (t *scheduledTimer) reset(d, period time.Duration) bool {
	mu.Lock()
	defer mu.Unlock()
	wasActive := t.stopLocked()

	t.deadline = time.Now().Add(max(d, 0))
	t.period = period
	if d <= 0 {
		t.fire()
		return wasActive
	}
	t.enqueue()
	t.scheduler.wakeUp()
	return wasActive
}

// stop stops the timer and reports whether it was active. As in package time, it is active until its
// value has been received.
func (t *scheduledTimer) stop() bool {
	mu.Lock()
	defer mu.Unlock()
	return t.stopLocked()
}

// stopLocked is like [scheduledTimer.stop], but the caller must hold mu.
func (t *scheduledTimer) stopLocked() bool {
	if t.deadline.IsZero() {
		return false // The timer has never been set.
	}

	s := t.scheduler
	if i := slices.Index(s.timers, t); i >= 0 {
		s.timers = slices.Delete(s.timers, i, i+1)
		return true
	}

	// The timer is not pending. It still counts as active if it has fired and its value has not been received.
	if i := slices.Index(s.firedTickers, t); i >= 0 {
		s.firedTickers = slices.Delete(s.firedTickers, i, i+1)
	}
	select {
	case <-t.c:
		return true
	default:
		return false
	}
}

// enqueue adds the timer behind all those that expire no later. The caller must hold mu.
func (t *scheduledTimer) enqueue() {
	s := t.scheduler
	i := sort.Search(len(s.timers), func(i int) bool { return s.timers[i].deadline.After(t.deadline) })
	s.timers = slices.Insert(s.timers, i, t)
}

// fire does not block, because a timer is set only while its channel is empty. The caller must hold mu.
func (t *scheduledTimer) fire() {
	if t.c == nil {
		go t.f()
		return
	}
	t.c <- t.deadline
	if t.period > 0 {
		t.scheduler.firedTickers = append(t.scheduler.firedTickers, t)
	}
}

// fireTimers fires the expired timers. Before and after each one, it waits until all goroutines are blocked.
func (s *scheduler) fireTimers() {
	synctest.Wait()
	for s.fireNextTimer() {
		synctest.Wait()
	}
}

// fireNextTimer fires the first expired timer and reports whether there was one.
func (s *scheduler) fireNextTimer() bool {
	mu.Lock()
	defer mu.Unlock()
	if len(s.timers) == 0 || s.timers[0].deadline.After(time.Now()) {
		return false
	}
	s.timers[0].fire()
	s.timers = s.timers[1:]
	return true
}

// restartTickers schedules the next tick of each ticker whose last tick has been received. The other tickers stay
// out of the queue, because many solutions abandon tickers without stopping them.
func (s *scheduler) restartTickers() {
	mu.Lock()
	defer mu.Unlock()
	s.firedTickers = slices.DeleteFunc(s.firedTickers, func(t *scheduledTimer) bool {
		if len(t.c) > 0 {
			return false
		}

		// Missed ticks are skipped, and the next one stays in phase with the earlier ones.
		sinceLastTick := time.Since(t.deadline) % t.period
		t.deadline = time.Now().Add(t.period - sinceLastTick)
		t.enqueue()
		return true
	})
}

// nextDeadline returns the time at which the next timer expires, or limit if that is earlier.
func (s *scheduler) nextDeadline(limit time.Time) time.Time {
	mu.Lock()
	defer mu.Unlock()
	if len(s.timers) > 0 && s.timers[0].deadline.Before(limit) {
		return s.timers[0].deadline
	}
	return limit
}

// startTimer starts a timer that sends on its channel. See [scheduledTimer.reset] for the parameters.
func (s *scheduler) startTimer(d, period time.Duration) *scheduledTimer {
	t := &scheduledTimer{scheduler: s, c: make(chan time.Time, 1)}
	t.reset(d, period)
	return t
}

// startFuncTimer starts a timer that calls f in a new goroutine after d.
func (s *scheduler) startFuncTimer(d time.Duration, f func()) *scheduledTimer {
	t := &scheduledTimer{scheduler: s, f: f}
	t.reset(d, 0)
	return t
}

// waitToSetTimer is like [waitForTurn]. It also remembers a duration d that looks as if it had been multiplied
// by its unit twice, as opposed to one such as time.Hour, with which some solutions disable a timer.
func waitToSetTimer(d time.Duration) *task {
	t := waitForTurn()
	if t != nil && looksMultipliedTwice(d) {
		t.longTimer = nodeproto.Wait{Position: callerPositions()[0], On: "a timer", DurationMs: d.Milliseconds()}
		t.longTimerAt = time.Now()
	}
	return t
}

// looksMultipliedTwice reports whether d is long, and is either a multiple of 1000 seconds or a whole number of
// milliseconds that is not a whole number of seconds.
func looksMultipliedTwice(d time.Duration) bool {
	if d < time.Minute || d%time.Millisecond != 0 {
		return false
	}
	return d%(1000*time.Second) == 0 || d%time.Second != 0
}

// After replaces [time.After].
func After(d time.Duration) <-chan time.Time {
	t := waitForTurn()
	if t == nil {
		return time.After(d)
	}

	t.timeout = d // The report of a stall shows how long each task waits.
	if t.isPolling() {
		// The loop can abandon millions of timers, which the scheduler would keep until they expire.
		return time.After(d)
	}

	const noPeriod = 0
	return t.startTimer(d, noPeriod).c
}

// Timer replaces [time.Timer].
type Timer struct {
	C         <-chan time.Time
	scheduled *scheduledTimer
	standard  *time.Timer // standard is used instead if the goroutine that created the timer has no task.
}

// NewTimer replaces [time.NewTimer].
func NewTimer(d time.Duration) *Timer {
	t := waitToSetTimer(d)
	if t == nil {
		standard := time.NewTimer(d)
		return &Timer{C: standard.C, standard: standard}
	}
	scheduled := t.startTimer(d, 0)
	return &Timer{C: scheduled.c, scheduled: scheduled}
}

// AfterFunc replaces [time.AfterFunc].
func AfterFunc(d time.Duration, f func()) *Timer {
	parent := waitToSetTimer(d)
	if parent == nil {
		return &Timer{standard: time.AfterFunc(d, f)}
	}

	// The task's ID determines its scheduling order, so it is assigned during the parent's turn.
	mu.Lock()
	id := parent.newTask().id
	mu.Unlock()

	run := func() {
		t := &task{scheduler: parent.scheduler, id: id, background: true}
		t.run(f)
	}
	return &Timer{scheduled: parent.startFuncTimer(d, run)}
}

// Reset replaces [time.Timer.Reset].
func (t *Timer) Reset(d time.Duration) bool {
	waitToSetTimer(d)
	if t.scheduled == nil && t.standard == nil {
		panic("time: Reset called on uninitialized Timer")
	}
	if t.scheduled == nil {
		return t.standard.Reset(d)
	}
	return t.scheduled.reset(d, 0)
}

// Stop replaces [time.Timer.Stop].
func (t *Timer) Stop() bool {
	if t.scheduled == nil && t.standard == nil {
		panic("time: Stop called on uninitialized Timer")
	}
	if t.scheduled == nil {
		return t.standard.Stop()
	}
	return t.scheduled.stop()
}

// Ticker replaces [time.Ticker]. Its fields are like those of a [Timer].
type Ticker struct {
	C         <-chan time.Time
	scheduled *scheduledTimer
	standard  *time.Ticker
}

// NewTicker replaces [time.NewTicker].
func NewTicker(d time.Duration) *Ticker {
	t := waitToSetTimer(d)
	if t == nil || d <= 0 {
		standard := time.NewTicker(d) // This panics unless d is positive.
		return &Ticker{C: standard.C, standard: standard}
	}
	scheduled := t.startTimer(d, d)
	return &Ticker{C: scheduled.c, scheduled: scheduled}
}

// Tick replaces [time.Tick].
func Tick(d time.Duration) <-chan time.Time {
	if d <= 0 {
		return nil
	}
	return NewTicker(d).C
}

// Reset replaces [time.Ticker.Reset].
func (t *Ticker) Reset(d time.Duration) {
	waitToSetTimer(d)
	if d <= 0 {
		panic("non-positive interval for Ticker.Reset")
	}
	if t.scheduled == nil && t.standard == nil {
		panic("time: Reset called on uninitialized Ticker")
	}
	if t.scheduled == nil {
		t.standard.Reset(d)
		return
	}
	t.scheduled.reset(d, d)
}

// Stop replaces [time.Ticker.Stop]. It does nothing to a zero Ticker.
func (t *Ticker) Stop() {
	if t.scheduled != nil {
		t.scheduled.stop()
	}
	if t.standard != nil {
		t.standard.Stop()
	}
}

// WithTimeout replaces [context.WithTimeout].
func WithTimeout(parent context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	return WithDeadline(parent, time.Now().Add(d))
}

// WithDeadline replaces [context.WithDeadline].
func WithDeadline(parent context.Context, deadline time.Time) (context.Context, context.CancelFunc) {
	if inherited, ok := parent.Deadline(); ok && !inherited.After(deadline) {
		return WithCancel(parent) // The parent expires first.
	}
	t := waitForTurn()
	if t == nil || time.Until(deadline) <= 0 {
		return context.WithDeadline(parent, deadline)
	}

	// The scheduler's timer stands in for the context's own, so that it fires in a deterministic order.
	ctx, cancel := context.WithCancelCause(parent)
	timer := t.startFuncTimer(time.Until(deadline), func() { cancel(context.DeadlineExceeded) })
	return deadlineContext{ctx, deadline}, func() {
		timer.stop()
		cancel(nil)
	}
}

// WithCancel replaces [context.WithCancel], whose result would report the expiry of a
// [deadlineContext] as a cancellation.
func WithCancel(parent context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(parent)
	if deadline, ok := parent.Deadline(); ok {
		return deadlineContext{ctx, deadline}, cancel
	}
	return ctx, cancel
}

// deadlineContext is a context that a scheduled timer cancels, with the cause [context.DeadlineExceeded].
type deadlineContext struct {
	context.Context
	deadline time.Time
}

func (c deadlineContext) Deadline() (time.Time, bool) { return c.deadline, true }

func (c deadlineContext) Err() error {
	if context.Cause(c.Context) == context.DeadlineExceeded {
		return context.DeadlineExceeded
	}
	return c.Context.Err()
}
