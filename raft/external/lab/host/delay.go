package host

import (
	"runtime"
	"slices"
	"time"
)

// If the start request allows delays, the host sometimes holds a goroutine back until the node has
// handled its next request, as a busy machine can. That exposes code that assumes that nothing
// changes between two critical sections, or that the service reads applyCh at once.
const (
	// maxDelay ends a delay earlier if that much time passes on the node's clock.
	maxDelay = 10 * time.Millisecond
	// One in lockDelayOdds calls of Lock is delayed, and one in applyDelayOdds reads of applyCh.
	lockDelayOdds  = 8
	applyDelayOdds = 2
)

// delay is a task that is being held back.
type delay struct {
	task    *task
	release chan struct{}
	pcs     [4]uintptr // pcs locates the delayed call.
	due     bool       // due means that the delay began before the current request.
}

// maybeDelay holds t back with a chance of one in odds. The caller must not hold mu.
func (t *task) maybeDelay(odds int) {
	if !t.allowDelays || t.locks > 0 || t.order.IntN(odds) != 0 {
		return
	}
	d := &delay{task: t, release: make(chan struct{})}
	runtime.Callers(2, d.pcs[:])
	t.delays = append(t.delays, d)
	timer := time.NewTimer(maxDelay)
	defer timer.Stop()
	select {
	case <-d.release:
	case <-timer.C:
	case <-t.done:
	}
	waitForTurn()
	t.delays = slices.DeleteFunc(t.delays, func(other *delay) bool { return other == d })
}

// endDelays lets the tasks continue that were held back during an earlier request.
func (s *scheduler) endDelays() {
	s.delays = slices.DeleteFunc(s.delays, func(d *delay) bool {
		if d.due {
			close(d.release)
		}
		return d.due
	})
	s.runUntilIdle()
}

func (s *scheduler) isDelayed(t *task) bool {
	return slices.ContainsFunc(s.delays, func(d *delay) bool { return d.task == t })
}

// reportDelays tells the user about the delays that outlast the current request.
func (s *instance) reportDelays() {
	for _, d := range s.delays {
		d.due = true
		what := "the goroutine that reads applyCh"
		if at := positions(d.pcs[:]); len(at) > 0 {
			what = "a goroutine before it takes the lock at " + at[0]
		}
		s.reply.Debug = append(s.reply.Debug, "[Raftplay] Delaying "+what+", as a busy machine could.")
	}
}
