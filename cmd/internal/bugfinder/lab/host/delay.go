package host

import (
	"runtime"
	"slices"
	"strings"
	"time"

	"raftplay/raft/nodeproto"
)

// The host can hold a goroutine back while it has no lock, as a busy machine can. That exposes code that
// assumes that nothing changes between two critical sections, or that the service reads applyCh at once.
// [nodeproto.Request.Delays] allows random delays until the node has handled its next request, and
// [nodeproto.Request.PausePoint] selects one place for a long delay, which is called the pause.
const (
	// maxDelay ends a random delay earlier if that much time passes on the node's clock.
	maxDelay = 10 * time.Millisecond
	// One in lockDelayOdds calls of Lock is delayed, and one in applyDelayOdds reads of applyCh.
	lockDelayOdds  = 8
	applyDelayOdds = 2
	betweenWrites  = "between two writes to the persister"
)

// delay is a task that is being held back.
type delay struct {
	point
	task    *task
	release chan struct{}
	since   callStack // since locates [nodeproto.Pause.Since], or is zero.
	isPause bool
	due     bool // due means that the delay ends with the current request.
}

// release records where and when a task released a lock.
type release struct {
	stack   callStack
	request int // request is the value of scheduler.requests at that time.
	at      time.Time
}

// point is a place at which a task can be held back.
type point struct {
	when string // when is the beginning of [nodeproto.Pause.Where].
	pcs  [16]uintptr
}

// pause is the progress of the pause that the start request has asked for.
type pause struct {
	number  int     // number is the 1-based position in reached of the point to pause at, or 0.
	atWrite bool    // atWrite means that only the points between two writes count, instead of all the others.
	isArmed bool    // isArmed is true from the probe to the end of the request in which the pause begins.
	reached []point // reached holds the distinct points that tasks have reached since the probe.
	ticked  int64   // ticked is the sum of the ticks since the pause began, in milliseconds.
}

// maybeDelay holds t back if it is at the pause point, and otherwise with a chance of one in odds, or
// never if odds is 0. The caller must not hold mu.
func (t *task) maybeDelay(when string, odds int) {
	if t.isObserver || t.pause.atWrite != (when == betweenWrites) {
		return
	}
	if t.locks > 0 && !t.pause.atWrite { // Only a pause between two writes may be inside a critical section.
		return
	}
	isRandom := odds > 0 && t.allowDelays && t.order.IntN(odds) == 0
	if !isRandom && !t.pause.isArmed {
		return
	}
	d := &delay{point: point{when: when}, task: t, release: make(chan struct{})}
	if runtime.Callers(3, d.pcs[:]); t.creator != 0 {
		d.pcs, d.since = [len(d.pcs)]uintptr{t.creator}, callStack{t.creator}
	}
	// A task that has since slept or waited for a message must expect changes, so its release does not explain a race.
	if r := t.released; !t.pause.atWrite && r.request == t.requests && r.at.Equal(time.Now()) {
		d.since = r.stack
	}
	if p := &t.pause; p.isArmed {
		if !slices.Contains(p.reached, d.point) {
			p.reached = append(p.reached, d.point)
		}
		d.isPause = slices.Index(p.reached, d.point)+1 == p.number
	}
	var timeout <-chan time.Time
	if !d.isPause {
		if !isRandom {
			return
		}
		timeout = time.After(maxDelay)
	}
	t.delays = append(t.delays, d)
	select {
	case <-d.release:
	case <-timeout:
	case <-t.done:
	}
	waitForTurn()
	t.delays = slices.DeleteFunc(t.delays, func(other *delay) bool { return other == d })
}

// Persist must be called before each write to the persister.
func Persist() {
	if t := waitForTurn(); t != nil && t.pause.isArmed {
		if t.hasWritten {
			t.maybeDelay(betweenWrites, 0)
		}
		t.hasWritten = true
	}
}

// updatePause arms or ends the pause before a tick.
func (s *instance) updatePause(tick *nodeproto.Request) {
	if s.isPaused() {
		if s.pause.ticked += tick.Ms; isProbe(tick) || s.pause.ticked >= nodeproto.MaxPauseMs {
			isPause := func(d *delay) bool { return d.isPause }
			resumed := handler{isExact: true}
			copy(resumed.stack[:], s.delays[slices.IndexFunc(s.delays, isPause)].pcs[:])
			if len(resumed.stack.positions()) > 0 { // The reader of applyCh can be paused outside the solution.
				s.noteHandler(resumed)
			}
			s.endDelays(isPause)
		}
	} else if isProbe(tick) && s.pausePoint > 0 {
		s.pause, s.pausePoint = pause{number: (s.pausePoint-1)%nodeproto.WritePoints + 1, atWrite: s.pausePoint > nodeproto.WritePoints, isArmed: true}, 0
	}
}

func (s *scheduler) isPaused() bool {
	return slices.ContainsFunc(s.delays, func(d *delay) bool { return d.isPause })
}

func (d *delay) isDue() bool { return d.due }

// endDelays lets the tasks of the selected delays continue.
func (s *scheduler) endDelays(selected func(*delay) bool) {
	s.delays = slices.DeleteFunc(s.delays, func(d *delay) bool {
		if selected(d) {
			close(d.release)
		}
		return selected(d)
	})
	s.runUntilIdle()
}

func (s *scheduler) isDelayed(t *task) bool {
	return slices.ContainsFunc(s.delays, func(d *delay) bool { return d.task == t })
}

// reportDelays describes the delays that outlast the current request.
func (s *instance) reportDelays() (paused []nodeproto.Pause) {
	for _, d := range s.delays {
		d.due, s.pause.isArmed = !d.isPause, s.pause.isArmed && !d.isPause
		p := nodeproto.Pause{Goroutine: "the goroutine that reads applyCh", Where: d.when}
		if stack := positions(d.pcs[:]); len(stack) > 0 {
			line, _, _ := strings.Cut(stack[0], " ")
			_, function, _ := strings.Cut(stack[len(stack)-1], " ")
			p = nodeproto.Pause{Goroutine: "the goroutine in " + function, Where: d.when + " at " + line}
			if name, _, isLiteral := strings.Cut(function, ".func"); isLiteral || d.task.creator != 0 {
				p.Goroutine = "the goroutine started in " + name
			}
		}
		if since := d.since.positions(); len(since) > 0 {
			p.Since = since[0]
		}
		if !slices.Contains(paused, p) {
			paused = append(paused, p)
		}
	}
	return paused
}
