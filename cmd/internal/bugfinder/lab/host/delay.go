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
	noRandomDelay  = 0 // With these odds, only the pause can hold a task back.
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
// never if odds is 0. when describes the place, such as "before it takes a lock". The caller must not hold mu.
func (t *task) maybeDelay(when string, odds int) {
	if !t.canBeDelayed(when) {
		return
	}
	isRandom := odds > 0 && t.allowDelays && t.order.IntN(odds) == 0
	if !isRandom && !t.pause.isArmed {
		return
	}

	const hostFrames = 3 // Skip runtime.Callers, maybeDelay and its caller.
	d := &delay{point: point{when: when}, task: t, release: make(chan struct{})}
	runtime.Callers(hostFrames, d.pcs[:])
	t.locateDelay(d)

	if t.pause.isArmed {
		d.isPause = t.pause.reach(d.point)
	}
	if d.isPause || isRandom {
		t.waitOut(d)
	}
}

// canBeDelayed reports whether t may be held back at the place that when describes.
func (t *task) canBeDelayed(when string) bool {
	if t.isObserver {
		return false
	}
	if t.pause.atWrite {
		return when == betweenWrites // Only a pause between two writes may be inside a critical section.
	}
	return when != betweenWrites && t.locks <= 0
}

// locateDelay sets d.since to the place at which t was just started or has just released a lock, if there is one.
func (t *task) locateDelay(d *delay) {
	// A task that has not begun has no frames in the solution, so its go statement also stands for its stack.
	if t.creator != 0 {
		d.pcs = [len(d.pcs)]uintptr{t.creator}
		d.since = callStack{t.creator}
	}

	// A task that has since slept or waited for a message must expect changes, so its release does not explain a race.
	hasJustReleased := t.released.request == t.requests && t.released.at.Equal(time.Now())
	if hasJustReleased && !t.pause.atWrite {
		d.since = t.released.stack
	}
}

// reach records that a task has reached a point, and reports whether that is the point to pause at.
func (p *pause) reach(at point) bool {
	if !slices.Contains(p.reached, at) {
		p.reached = append(p.reached, at)
	}
	return slices.Index(p.reached, at)+1 == p.number
}

// waitOut blocks t until d ends or the node stops. The caller must not hold mu.
func (t *task) waitOut(d *delay) {
	var timeout <-chan time.Time // The pause has no timeout of its own.
	if !d.isPause {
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
// It lets the host pause a task between two writes.
func Persist() {
	if t := waitForTurn(); t != nil && t.pause.isArmed {
		if t.hasWritten {
			t.maybeDelay(betweenWrites, noRandomDelay)
		}
		t.hasWritten = true
	}
}

// updatePause arms or ends the pause before a tick. The first probe, which is a tick of [nodeproto.ProbeMs], arms it.
// Once a goroutine is paused, another probe or a total of [nodeproto.MaxPauseMs] lets it continue.
func (s *instance) updatePause(tick *nodeproto.Request) {
	if s.isPaused() {
		s.pause.ticked += tick.Ms
		if isProbe(tick) || s.pause.ticked >= nodeproto.MaxPauseMs {
			s.endPause()
		}
		return
	}

	if isProbe(tick) && s.pausePoint > 0 {
		// The points after WritePoints lie between two writes, and count from 1 again.
		s.pause = pause{
			number:  (s.pausePoint-1)%nodeproto.WritePoints + 1,
			atWrite: s.pausePoint > nodeproto.WritePoints,
			isArmed: true,
		}
		s.pausePoint = 0 // A run has only one pause.
	}
}

// endPause lets the paused tasks continue, and makes the first of them the handler of the current request.
// The node must be paused.
func (s *instance) endPause() {
	isPause := func(d *delay) bool { return d.isPause }
	first := s.delays[slices.IndexFunc(s.delays, isPause)]

	resumed := handler{isExact: true}
	copy(resumed.stack[:], first.pcs[:])
	if len(resumed.stack.positions()) > 0 { // The reader of applyCh can be paused outside the solution.
		s.noteHandler(resumed)
	}
	s.endDelays(isPause)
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

// reportDelays describes the delays that outlast the current request. It also makes the random ones end with the next
// request, and disarms a pause that has begun.
func (s *instance) reportDelays() (paused []nodeproto.Pause) {
	for _, d := range s.delays {
		if d.isPause {
			s.pause.isArmed = false
		} else {
			d.due = true
		}

		if p := d.describe(); !slices.Contains(paused, p) {
			paused = append(paused, p)
		}
	}
	return paused
}

// describe says which goroutine d holds back, and where.
func (d *delay) describe() nodeproto.Pause {
	p := nodeproto.Pause{Where: d.when}
	if since := d.since.positions(); len(since) > 0 {
		p.Since = since[0]
	}

	stack := positions(d.pcs[:])
	if len(stack) == 0 { // The service has no frames in the solution.
		p.Goroutine = "the goroutine that reads applyCh"
		return p
	}

	// The positions have the form "raft.go:312 (*Raft).Start.func1", and the innermost comes first.
	line, _, _ := strings.Cut(stack[0], " ")
	p.Where += " at " + line

	_, outermost, _ := strings.Cut(stack[len(stack)-1], " ")
	function, _, isLiteral := strings.Cut(outermost, ".func")
	isAtGoStatement := d.task.creator != 0
	if isLiteral || isAtGoStatement {
		p.Goroutine = "the goroutine started in " + function
	} else {
		p.Goroutine = "the goroutine in " + function
	}
	return p
}
