package host

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"runtime"
	"runtime/pprof"
	"slices"
	"strconv"
	"sync"
	"time"
	"unsafe"

	"raftplay/raft/nodeproto"
)

// maxSwitches is the number of goroutine switches at one instant that counts as a busy loop.
const maxSwitches = 100_000

var (
	// mu guards all schedulers, tasks and replacement locks. It is needed because a goroutine that a
	// channel wakes runs concurrently with the scheduled one until it reaches a hook.
	mu sync.Mutex
	// tasks maps a goroutine's profiler labels to its task, because Go has no goroutine-local storage.
	tasks = map[unsafe.Pointer]*task{}
	// lastTaskID numbers the tasks of all schedulers.
	lastTaskID int
)

// scheduler runs the goroutines of a node from one start to the next crash, one at a time.
type scheduler struct {
	running *task
	ready   []waiter
	blocked []*task       // blocked holds the tasks that wait for a lock.
	woken   chan struct{} // woken tells advance that a task has become ready, or that a timer has been set.
	done    chan struct{} // done is closed when stopped is set.
	stopped bool
	fault   *nodeproto.Fault
	// order makes scheduling decisions, and random serves the solution's random numbers.
	order, random *rand.Rand
	// preempt lets another task run before a task takes a lock, or after it starts a goroutine.
	preempt     bool
	allowDelays bool
	delays      []*delay
	pause       pause
	// events counts lock acquisitions and RPCs, so that they can be ordered.
	events int
	// timers holds the pending timers, in the order in which they fire.
	timers []*scheduledTimer
	// firedTickers holds the tickers whose next tick has not been scheduled yet.
	firedTickers []*scheduledTimer
	// longTimer is the last timer that was set, at longTimerAt, to a duration that is too long to be intended.
	longTimer   nodeproto.Wait
	longTimerAt time.Time

	requests   int // requests counts the finished requests.
	handler    handler
	inputTypes []int // inputTypes holds the message types that were passed to [Runner.Watch].
}

// task is one goroutine of a node.
type task struct {
	*scheduler
	id         int
	locks      int     // locks is the number of locks that the task holds.
	hasLocked  bool    // hasLocked means that the task has held a lock.
	hasWritten bool    // hasWritten means that the task has written to the persister since the pause was armed.
	blockedOn  *lock   // blockedOn is the lock for which the task waits.
	awaitsCond bool    // awaitsCond means that the task waits for a signal.
	iterations int     // iterations counts loop iterations since the task last blocked.
	background bool    // background means that the solution started the goroutine.
	isHandler  bool    // isHandler means that the goroutine handles an RPC.
	isObserver bool    // isObserver means that the goroutine only reads the node's state for the host.
	creator    uintptr // creator locates the go statement until the task begins, if the pause is armed.
	origin     origin
	released   release // released is the task's last release of a lock, if the task could be held back then.
	exited     bool
	resumedAt  time.Time     // resumedAt is the time at which the task last ran.
	timeout    time.Duration // timeout is the argument of the task's call of Sleep or After since then, or 0.

	isInitializing bool // isInitializing means that the goroutine repeats a package's initializer.
}

// waiter is a blocked goroutine. Its task is nil if the goroutine does not belong to a node, for
// example because an init function started it.
type waiter struct {
	task   *task
	resume chan struct{}
}

// newScheduler must be called inside the node's bubble.
func newScheduler(seed uint64) *scheduler {
	return &scheduler{
		woken:  make(chan struct{}, 1),
		done:   make(chan struct{}),
		order:  rand.New(rand.NewPCG(seed, 1)),
		random: rand.New(rand.NewPCG(seed, 2)),
	}
}

// waitForTurnLocked blocks until the scheduler runs the calling goroutine's task, and returns that
// task. It returns nil at once if the goroutine has no task. The caller must hold mu, which is
// released during the wait. If the node has stopped, the goroutine exits, so the caller must have
// deferred the release of mu.
func waitForTurnLocked() *task {
	if isRetired() {
		runtime.Goexit()
	}
	t := tasks[profilerLabels()]
	if t != nil && (t.running != t || t.stopped) {
		t.iterations = 0
		t.yield()
	}
	return t
}

// waitForTurn is like waitForTurnLocked, but the caller must not hold mu.
func waitForTurn() *task {
	mu.Lock()
	defer mu.Unlock()
	return waitForTurnLocked()
}

// yield lets the scheduler choose the next task. The caller must hold mu.
func (t *task) yield() {
	w := newWaiter(t)
	w.wake()
	w.wait()
}

func newWaiter(t *task) waiter { return waiter{t, make(chan struct{})} }

// wake makes w ready to run. The caller must hold mu.
func (w waiter) wake() {
	switch t := w.task; {
	case t == nil:
		close(w.resume)
	case !t.stopped:
		t.ready = append(t.ready, w)
		t.wakeUp()
	}
}

// wait blocks until w is resumed, and ends the goroutine if the node stops first. The caller must
// hold mu, which wait releases while it blocks.
func (w waiter) wait() {
	mu.Unlock()
	defer mu.Lock()
	if w.task == nil {
		<-w.resume
		return
	}
	select {
	case <-w.resume:
	case <-w.task.done:
		runtime.Goexit()
	}
}

// newTask returns a task that has no goroutine yet. The caller must hold mu.
func (s *scheduler) newTask() *task {
	lastTaskID++
	return &task{scheduler: s, id: lastTaskID}
}

// spawn runs f as a new task. The caller must not hold mu.
func (s *scheduler) spawn(f func()) *task {
	mu.Lock()
	defer mu.Unlock()
	t := s.newTask()
	go t.run(f)
	return t
}

// run runs f as task t on the calling goroutine, and turns a panic into a fault.
func (t *task) run(f func()) {
	// The goroutine's profiler labels are the key by which the hooks find its task.
	labels := pprof.Labels("task", strconv.Itoa(t.id))
	pprof.SetGoroutineLabels(pprof.WithLabels(context.Background(), labels))
	key := profilerLabels()
	mu.Lock()
	tasks[key] = t
	mu.Unlock()

	defer func() {
		var fault *nodeproto.Fault
		if r := recover(); r != nil {
			fault = &nodeproto.Fault{Kind: nodeproto.Panic, Message: fmt.Sprint(r), Stack: callerPositions()}
		}

		mu.Lock()
		defer mu.Unlock()
		delete(tasks, key)
		t.exited = true
		if fault != nil {
			t.setFault(fault)
		}
	}()

	waitForTurn()
	f()
}

// setFault records the node's first fault, after which no task is scheduled. The caller must hold mu.
func (s *scheduler) setFault(fault *nodeproto.Fault) {
	if s.fault == nil && !s.stopped {
		s.fault = fault
		s.wakeUp()
	}
}

// fail records a fault at the caller's position and blocks until the node stops, so that no deferred
// call can change the persister before the crash. The caller must hold mu.
func (t *task) fail(kind nodeproto.FaultKind, message string) {
	t.setFault(&nodeproto.Fault{Kind: kind, Message: message, Stack: callerPositions()})
	newWaiter(t).wait()
}

// runUntilIdle runs tasks until all of them are blocked or one has failed. No time passes.
func (s *scheduler) runUntilIdle() {
	for switches := 0; ; switches++ {
		s.fireTimers()
		livelocked := switches > maxSwitches
		if hasResumed := s.resumeNext(livelocked); !hasResumed {
			s.restartTickers()
			return
		}
	}
}

// resumeNext resumes a random ready task and reports whether it did. If livelocked is true, it records a busy loop at
// that task's position instead.
func (s *scheduler) resumeNext(livelocked bool) bool {
	mu.Lock()
	defer mu.Unlock()
	s.running = nil
	if len(s.ready) == 0 || s.fault != nil {
		return false
	}

	// The order in which tasks became ready depends on the Go scheduler, so it must not matter.
	slices.SortStableFunc(s.ready, func(a, b waiter) int { return cmp.Compare(a.task.id, b.task.id) })
	i := s.order.IntN(len(s.ready))
	w := s.ready[i]
	if livelocked {
		s.setFault(&nodeproto.Fault{
			Kind:    nodeproto.BusyLoop,
			Message: "goroutines keep waking each other and never wait for a timer or a message",
			Stack:   taskPositions([]*task{w.task}),
		})
		return false
	}

	s.ready = slices.Delete(s.ready, i, i+1)
	s.running = w.task
	w.task.resumedAt = time.Now()
	w.task.timeout = 0
	close(w.resume)
	return true
}

// wakeUp interrupts the wait in advance.
func (s *scheduler) wakeUp() {
	select {
	case s.woken <- struct{}{}:
	default:
	}
}

// advance runs tasks and lets at most d pass, until finished returns true or a task fails. It
// returns the last result of finished.
func (s *scheduler) advance(d time.Duration, finished func() bool) bool {
	s.runUntilIdle()
	if finished() {
		return true
	}

	deadline := time.Now().Add(d)
	timer := time.NewTimer(d)
	defer timer.Stop()
	for s.fault == nil && time.Now().Before(deadline) {
		// The bubble's clock advances only while all goroutines are blocked, so this wait is what lets time pass.
		timer.Reset(time.Until(s.nextDeadline(deadline)))
		select {
		case <-s.woken:
		case <-timer.C:
		}

		s.runUntilIdle()
		if finished() {
			return true
		}
	}
	return false
}

// stop ends each task at its next hook. A task that waits forever on a channel is leaked.
func (s *scheduler) stop() {
	mu.Lock()
	s.stopped = true
	close(s.done)
	mu.Unlock()
	// Let the tasks that wait for timers reach a hook.
	time.Sleep(2 * time.Second)
	s.fireTimers()
}
