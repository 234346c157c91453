package modelcheck

import (
	"context"
	"reflect"
	"sync"
	"sync/atomic"

	"raftplay/raft/sim"
)

// monitor counts the memory that a search holds, and decides whether the search may continue. It is
// safe for concurrent use.
type monitor struct {
	ctx     context.Context
	yield   func()
	reserve func(bytes int64) bool // nil if memory is unlimited

	used, reserved atomic.Int64
	outOfMemory    atomic.Bool
	failure        atomic.Pointer[error] // failure is the first error that ended the search.
	mu             sync.Mutex            // serializes the calls of reserve
}

func newMonitor(ctx context.Context, opts Options) *monitor {
	m := &monitor{ctx: ctx, yield: opts.Yield, reserve: opts.Reserve}
	if m.yield == nil {
		m.yield = func() {}
	}
	return m
}

// reservationStep is how many bytes a search reserves ahead of its use.
const reservationStep = 256 << 10

// charge records that the search has allocated bytes, or released them if bytes is negative.
func (m *monitor) charge(bytes int) {
	if bytes != 0 {
		m.used.Add(int64(bytes))
	}
}

// chargeObjects is like charge for small objects, which the allocator rounds up by as much as an
// eighth.
func (m *monitor) chargeObjects(bytes int) { m.charge(bytes + bytes/8) }

// mayContinue reserves the memory charged so far, yields the CPU, and reports whether the search
// may continue. Once it has returned false, it always does.
func (m *monitor) mayContinue() bool {
	m.reserveCharged()
	m.yield() // The search may block here, so its memory must already be reserved.
	return !m.isStopped()
}

// reserveCharged grows the reservation if it does not cover the memory charged so far.
func (m *monitor) reserveCharged() {
	if m.reserve == nil || m.used.Load() <= m.reserved.Load() {
		return
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	want := m.used.Load() + reservationStep
	if m.isStopped() {
		return
	}

	if granted := m.reserve(want); granted {
		m.reserved.Store(want)
	} else {
		m.outOfMemory.Store(true)
	}
}

// fail stops the search, which then returns err unless it has already failed.
func (m *monitor) fail(err error) { m.failure.CompareAndSwap(nil, &err) }

func (m *monitor) isStopped() bool {
	return m.outOfMemory.Load() || m.failure.Load() != nil || m.ctx.Err() != nil
}

// stopReason returns the [Result.StopReason] of a search that the monitor has stopped.
func (m *monitor) stopReason() string {
	if m.outOfMemory.Load() {
		return "memory"
	}
	return "time"
}

func sizeOf[T any]() int { return int(reflect.TypeFor[T]().Size()) }

// sliceBytes returns the size of the array behind s.
func sliceBytes[T any](s []T) int { return cap(s) * sizeOf[T]() }

// copiedBytes returns the size of the array behind s, or 0 if s is the same slice as prev.
func copiedBytes[T any](s, prev []T) int {
	if isDifferentSlice(s, prev) {
		return sliceBytes(s)
	}
	return 0
}

// indexBytes estimates the memory that it takes to add one value to both a map and a slice. It
// allows for the unused slots that both have after they grow.
const indexBytes = 72

// forkBytes estimates the memory of a fork of run and its invariant checker. A fork shares the
// journal, but copies the nodes and the message queues.
func forkBytes(run *sim.Run) int {
	const baseBytes, messageBytes, eventBytes = 64 << 10, 128, 8
	return baseBytes + messageBytes*countInFlight(run) + eventBytes*run.Journal().Len()
}

// countInFlight returns the number of messages in the nodes' inboxes at the end of run.
func countInFlight(run *sim.Run) (n int) {
	nodes := run.Journal().Last().Nodes
	for id := range nodes {
		n += nodes[id].Inbox.Len()
	}
	return n
}

// unsharedBytes returns the memory that h holds in addition to the history that it was derived
// from.
func (h *history) unsharedBytes(prev *history) int {
	bytes := sizeOf[history]() + sliceBytes(h.fingerprints)
	bytes += copiedBytes(h.leaders, prev.leaders)
	bytes += copiedBytes(h.commits, prev.commits)
	bytes += copiedBytes(h.applied, prev.applied)
	bytes += copiedBytes(h.votes, prev.votes)

	if h.monitored != prev.monitored {
		bytes += sizeOf[monitoredHistory]() + monitoredBytes
	}
	if h.client != prev.client {
		bytes += sizeOf[clientState]() + h.client.clients.UnsharedBytes() + sliceBytes(h.client.pendingTasks) +
			sliceBytes(h.client.operations.operations) + sliceBytes(h.client.operations.unfinished)
	}
	return bytes
}
