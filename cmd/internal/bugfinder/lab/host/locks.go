package host

import (
	"runtime"
	"slices"
	"sync"
	"time"

	"raftplay/raft/nodeproto"
)

// lock implements Mutex and RWMutex. The standard locks cannot be used, because synctest does not
// treat a goroutine that waits for one as idle.
type lock struct {
	holders   []holder
	exclusive bool
	waiters   []waiter
	writers   int        // writers is the number of waiters that want exclusive access.
	writes    int        // writes counts the releases of exclusive access.
	scheduler *scheduler // scheduler belongs to the last task that used the lock.
}

// holder records one acquisition of a lock.
type holder struct {
	task  *task
	pc    [1]uintptr // pc locates the call of Lock.
	event int        // event is the value of scheduler.events at that time.
}

// mustWait reports whether a task cannot take the lock yet. writes is the value of l.writes when the task first tried.
func (l *lock) mustWait(exclusive bool, writes int) bool {
	if len(l.holders) == 0 {
		return false
	}
	if exclusive || l.exclusive {
		return true
	}
	// As in sync.RWMutex, a waiting writer blocks new readers, but not those that have already waited for a writer.
	return l.writers > 0 && l.writes == writes
}

// acquire takes the lock and reports whether it succeeded, which it always does if block is set.
// exclusive is false for a read lock. acquire must be called directly by the method that the solution calls.
func (l *lock) acquire(exclusive, block bool) bool {
	noteLock()
	if t := waitForTurn(); t != nil {
		// Delaying the first lock of a handler or of Start would be the same as delaying the request.
		const when = "before it takes a lock"
		if t.background {
			t.maybeDelay(when, lockDelayOdds)
		} else if t.hasLocked {
			t.maybeDelay(when, noRandomDelay)
		}
	}

	mu.Lock()
	defer mu.Unlock()
	t := waitForTurnLocked() // t is nil if the goroutine belongs to no node.
	l.prepareFor(t)

	writesAtFirstTry := l.writes
	for l.mustWait(exclusive, writesAtFirstTry) {
		if !block {
			return false
		}
		l.wait(t, exclusive)
	}

	// Record when and where the lock was taken, so that a deadlock can be detected and explained.
	h := holder{task: t}
	if t != nil {
		t.locks++
		t.hasLocked = true
		t.events++
		h.event = t.events
		const hostFrames = 3 // Skip runtime.Callers, acquire and Lock.
		runtime.Callers(hostFrames, h.pc[:])
	}
	l.holders = append(l.holders, h)
	l.exclusive = exclusive
	return true
}

// prepareFor ties l to the node of t, which is about to take it and may be nil. In half of the cases, it then gives
// other tasks a chance to run first. The caller must hold mu.
func (l *lock) prepareFor(t *task) {
	if l.scheduler != nil && l.scheduler.stopped {
		*l = lock{} // A package-level lock outlives the node that held it.
	}
	if t == nil {
		return
	}

	l.scheduler = t.scheduler
	if t.preempt && t.order.IntN(2) == 0 {
		t.yield()
	}
}

// wait blocks until the lock is next released. t is the calling task, or nil. The caller must hold mu.
func (l *lock) wait(t *task, exclusive bool) {
	w := newWaiter(t)
	l.waiters = append(l.waiters, w)
	if exclusive {
		l.writers++
	}

	// The cleanup is deferred because the goroutine exits during the wait if its node stops.
	if t != nil {
		t.blockedOn = l
		t.blocked = append(t.blocked, t)
		defer func() {
			t.blockedOn = nil
			t.blocked = slices.DeleteFunc(t.blocked, func(other *task) bool { return other == t })
		}()
	}

	w.wait()
	if exclusive {
		l.writers--
	}
}

// unlock releases the lock, after which the task can be paused.
func (l *lock) unlock(exclusive bool) {
	t := l.release(exclusive)
	if t == nil {
		return
	}

	t.released = release{}
	if t.awaitsCond {
		return // The release is part of Cond.Wait, which blocks anyway.
	}

	// If the task is held back next, the report of a race points to this release; see [task.locateDelay].
	if t.allowDelays || t.pause.isArmed {
		t.released = release{stack: currentStack(), request: t.requests, at: time.Now()}
	}
	t.maybeDelay("after it releases a lock", noRandomDelay)
}

// release releases the lock, which is a read lock unless exclusive is set. It returns the calling task, or nil if the
// goroutine belongs to no node.
func (l *lock) release(exclusive bool) *task {
	mu.Lock()
	defer mu.Unlock()
	t := waitForTurnLocked()
	if len(l.holders) == 0 || l.exclusive != exclusive {
		const message = "sync: unlock of unlocked mutex"
		if t == nil {
			panic(message)
		}
		t.fail(nodeproto.Panic, message) // This does not return.
	}

	i := slices.IndexFunc(l.holders, func(h holder) bool { return h.task == t })
	if i < 0 {
		i = 0 // Go lets one goroutine release a lock that another has taken.
	}
	if owner := l.holders[i].task; owner != nil {
		owner.locks--
	}
	l.holders = slices.Delete(l.holders, i, i+1)
	if exclusive {
		l.writes++
	}

	// All waiters try again, so the scheduler decides which of them gets the lock.
	for _, w := range l.waiters {
		w.wake()
	}
	l.waiters = nil
	return t
}

// Mutex replaces [sync.Mutex].
type Mutex struct{ state lock }

// Lock locks m.
func (m *Mutex) Lock() { m.state.acquire(true, true) }

// TryLock locks m if it is free, and reports whether it did.
func (m *Mutex) TryLock() bool { return m.state.acquire(true, false) }

// Unlock unlocks m.
func (m *Mutex) Unlock() { m.state.unlock(true) }

// RWMutex replaces [sync.RWMutex].
type RWMutex struct{ Mutex }

// RLock locks m for reading.
func (m *RWMutex) RLock() { m.state.acquire(false, true) }

// TryRLock locks m for reading if it can do so at once, and reports whether it did.
func (m *RWMutex) TryRLock() bool { return m.state.acquire(false, false) }

// RUnlock undoes one call of RLock.
func (m *RWMutex) RUnlock() { m.state.unlock(false) }

// RLocker returns a [sync.Locker] that locks m for reading.
func (m *RWMutex) RLocker() sync.Locker { return readLocker{m} }

type readLocker struct{ m *RWMutex }

func (r readLocker) Lock()   { r.m.state.acquire(false, true) }
func (r readLocker) Unlock() { r.m.RUnlock() }

// Cond replaces [sync.Cond], so that waiting goroutines end when their node stops.
type Cond struct {
	L       sync.Locker
	waiters []waiter
}

// NewCond replaces [sync.NewCond].
func NewCond(l sync.Locker) *Cond { return &Cond{L: l} }

// Wait unlocks c.L, waits for Signal or Broadcast, and locks c.L again.
func (c *Cond) Wait() {
	// Join the waiters before unlocking, so that no signal is lost.
	w := newWaiter(waitForTurn())
	mu.Lock()
	c.waiters = append(c.waiters, w)
	if w.task != nil {
		w.task.awaitsCond = true
	}
	mu.Unlock()

	c.L.Unlock()
	w.awaitSignal()
	c.L.Lock()
}

// awaitSignal blocks until a [Cond] wakes w. The caller must not hold mu.
func (w waiter) awaitSignal() {
	mu.Lock()
	defer mu.Unlock()
	w.wait()
	if w.task != nil {
		w.task.iterations = 0 // A loop that blocks is not polling.
		w.task.awaitsCond = false
	}
}

// Signal wakes the goroutine that has waited longest.
func (c *Cond) Signal() { c.wake(false) }

// Broadcast wakes all waiting goroutines.
func (c *Cond) Broadcast() { c.wake(true) }

// wake wakes the goroutine that has waited longest, or every waiting goroutine if all is set.
func (c *Cond) wake(all bool) {
	mu.Lock()
	defer mu.Unlock()
	waitForTurnLocked()
	for len(c.waiters) > 0 {
		w := c.waiters[0]
		c.waiters = c.waiters[1:]
		w.wake()
		if !all {
			return
		}
	}
}
