package fairshare

import (
	"context"
	"sync"
	"time"
)

// AdmissionQueue limits how fast each client's connections (or other [Applicant] values) are
// admitted, and how many are active at once. The rest wait in FIFO order. Waiting applicants share
// one goroutine per client, so a long queue is cheap.
type AdmissionQueue struct {
	slotsPerClient int
	limiter        *RateLimiter
	timeout        time.Duration

	mu      sync.Mutex
	clients map[Owner]*clientQueue // clients that have waiting or admitted applicants, by key
}

// Applicant is an item, such as a connection, that waits in an [AdmissionQueue]. The queue calls
// either Admit or Reject, exactly once. The same client's next applicant waits until that call
// returns.
type Applicant interface {
	// Admit gives the applicant a slot. active is the number of slots that its client now holds,
	// including this slot. The applicant holds the slot until it calls release, which is
	// idempotent.
	Admit(active int, release func())
	// Reject reports that no slot became free before the timeout.
	Reject()
}

// clientQueue holds the waiting and admitted applicants of one client.
type clientQueue struct {
	slots       chan struct{} // semaphore with one element per occupied slot
	waiting     []waiter
	loopRunning bool // an admitLoop goroutine is running for this client
}

type waiter struct {
	Applicant
	deadline time.Time
}

// admissionBurst is the number of applicants admitted without delay. It covers the six connections
// that a browser opens at once.
const admissionBurst = 8

// NewAdmissionQueue returns a queue that gives each client the given number of slots and admits up
// to perSecond of each client's applicants per second. An applicant that finds no free slot within
// timeout is rejected.
func NewAdmissionQueue(slots, perSecond int, timeout time.Duration) *AdmissionQueue {
	return &AdmissionQueue{
		slotsPerClient: slots,
		limiter:        NewRateLimiter(perSecond, admissionBurst, timeout),
		timeout:        timeout,
		clients:        map[Owner]*clientQueue{},
	}
}

// Enqueue adds an applicant to the back of client's queue and returns without waiting. If client is
// "", which denotes the local user, the applicant is admitted immediately.
func (q *AdmissionQueue) Enqueue(client Owner, a Applicant) {
	if client == "" {
		const activeSlots = 1
		a.Admit(activeSlots, func() {}) // The slot is not tracked, so there is nothing to release.
		return
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	c := q.clients[client]
	if c == nil {
		c = &clientQueue{slots: make(chan struct{}, q.slotsPerClient)}
		q.clients[client] = c
	}
	c.waiting = append(c.waiting, waiter{Applicant: a, deadline: time.Now().Add(q.timeout)})
	if !c.loopRunning {
		c.loopRunning = true
		go q.admitLoop(client, c)
	}
}

// admitLoop admits or rejects a client's applicants until none is waiting.
func (q *AdmissionQueue) admitLoop(client Owner, c *clientQueue) {
	release := func() {
		q.mu.Lock()
		defer q.mu.Unlock()
		<-c.slots
		q.deleteIfIdle(client, c)
	}
	for w, ok := q.dequeue(client, c); ok; w, ok = q.dequeue(client, c) {
		// Waiting for a single token cannot time out, because no other goroutine uses this bucket.
		_ = q.limiter.Wait(context.Background(), client, 1)
		if c.acquireSlot(w.deadline) {
			w.Admit(len(c.slots), sync.OnceFunc(release))
		} else {
			w.Reject()
		}
	}
}

// dequeue removes and returns the client's oldest waiting applicant. If there is none, it marks the
// client's admitLoop as stopped and returns false.
func (q *AdmissionQueue) dequeue(client Owner, c *clientQueue) (w waiter, ok bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(c.waiting) == 0 {
		c.loopRunning = false
		c.waiting = nil
		q.deleteIfIdle(client, c)
		return w, false
	}
	w = c.waiting[0]
	c.waiting[0] = waiter{} // The backing array must not keep the applicant in memory.
	c.waiting = c.waiting[1:]
	return w, true
}

// acquireSlot takes a slot, waiting until deadline if none is free. It reports whether it
// succeeded.
func (c *clientQueue) acquireSlot(deadline time.Time) bool {
	// If a slot is free, expired stays nil, so that a deadline in the past cannot win the select.
	var expired <-chan time.Time
	if len(c.slots) == cap(c.slots) {
		expired = time.After(time.Until(deadline))
	}
	select {
	case c.slots <- struct{}{}:
		return true
	case <-expired:
		return false
	}
}

// deleteIfIdle deletes the state of a client that has no waiting or admitted applicants. The caller
// must hold q.mu.
func (q *AdmissionQueue) deleteIfIdle(client Owner, c *clientQueue) {
	if !c.loopRunning && len(c.slots) == 0 {
		delete(q.clients, client)
	}
}
