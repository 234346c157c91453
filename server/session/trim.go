package session

import (
	"cmp"
	"slices"
	"time"

	"raftplay/server/api"
	"raftplay/server/metrics"
)

// The weight of a session approximates its memory as a number of events. It decides only when to free
// memory, so it need not be exact.
const (
	branchWeight = 200 // a branch's copy of the cluster and its checker
	// bytesPerEvent converts the replies that the nodes of another implementation retain.
	bytesPerEvent = 400
	// sourceBytesPerEvent converts a scenario's source, whose parsed form is many times larger.
	sourceBytesPerEvent = 16
)

const (
	// minResidence is how long an unwatched session stays in memory after its last use. The client that
	// has just created or loaded a session needs that time to join it.
	minResidence = 2 * time.Second
	// trimInterval is the time between attempts to get back under [api.Limits.CachedEvents].
	trimInterval = 250 * time.Millisecond
)

var reasonUnloaded = api.CloseReason{
	Code:    api.CloseRestart,
	Message: "the session was unloaded to free memory and will reload",
}

// Trim frees memory until the hub holds at most maxEvents events, and reports whether it freed any.
// Branches and scenario sources count as a number of events too. Starting with the least recently used
// session, it unloads unwatched sessions and releases the history of watched ones.
//
// Trim never disconnects a participant. It skips sessions that are busy, unwatched sessions that were used within
// the last two seconds, and histories that a participant is still receiving.
func (h *Hub) Trim(maxEvents int) (freed bool) {
	sessions := h.loadedSessions()
	lastUsed := make(map[*Session]int64, len(sessions)) // The times must not change while they are sorted.
	for _, s := range sessions {
		lastUsed[s] = s.lastUsed.Load()
	}
	slices.SortFunc(sessions, func(a, b *Session) int { return cmp.Compare(lastUsed[a], lastUsed[b]) })

	for _, s := range sessions {
		if h.weight.Load() <= int64(maxEvents) {
			break
		}
		if s.freeMemoryUnlessBusy() {
			freed = true
		}
	}
	return freed
}

// freeMemoryUnlessBusy runs [Session.freeMemory] on the session's goroutine, and returns its result. It returns
// false at once if that goroutine is busy.
func (s *Session) freeMemoryUnlessBusy() bool {
	result := make(chan bool, 1)
	task := func() {
		defer close(result) // A panic must not leave the caller waiting.
		result <- s.freeMemory()
	}

	select {
	case s.tasks <- task:
		return <-result
	default:
		return false
	}
}

// freeMemory releases the session's history, or unloads the session if it is unwatched. It
// reports whether it did either.
func (s *Session) freeMemory() bool {
	if len(s.participants) > 0 {
		return s.releaseHistory()
	}

	// The hub's lock orders this decision with [Hub.useSession]. A concurrent lookup either marks the session as used
	// first, or sees isUnloading and waits to load it again.
	s.hub.mu.Lock()
	s.isUnloading = s.activeRequests.Load() == 0 && s.timeSinceLastUse() >= minResidence
	s.hub.mu.Unlock()

	if s.isUnloading {
		s.closeReason = &reasonUnloaded
		s.setWeight(0, 0)
	}
	return s.isUnloading
}

func (s *Session) timeSinceLastUse() time.Duration {
	return time.Since(time.Unix(0, s.lastUsed.Load()))
}

func (h *Hub) exceedsCachedEvents() bool { return h.weight.Load() > int64(h.Limits.CachedEvents) }

// requestTrim starts to trim the hub in the background if it holds too many events.
func (h *Hub) requestTrim() {
	if h.exceedsCachedEvents() && h.isTrimming.CompareAndSwap(false, true) {
		go h.trimToLimit()
	}
}

// trimToLimit trims the hub until it is within its limit or is closed. One pass may not be enough, because
// [Hub.Trim] skips sessions that are in use.
func (h *Hub) trimToLimit() {
	for {
		h.Trim(h.Limits.CachedEvents)
		if !h.exceedsCachedEvents() {
			break
		}
		select {
		case <-time.After(trimInterval):
		case <-h.ctx.Done():
			return
		}
	}

	h.isTrimming.Store(false)
	h.requestTrim() // A session may have grown since the last check.
}

// updateWeight recomputes what the session contributes to the hub's weight and metrics. The weight is an estimate
// of memory use in units of one event.
func (s *Session) updateWeight() {
	weight, events := 0, 0
	if s.scenario != nil {
		weight = len(s.scenario.Text) / sourceBytesPerEvent
	}
	for _, b := range s.branches {
		events += b.heldEvents()
		weight += b.continuationBytes() / bytesPerEvent
		ownHistoryBytes := b.run.Cluster().HistoryBytes() - b.sharedHistory
		weight += branchWeight + int(ownHistoryBytes/bytesPerEvent)
	}

	s.setWeight(weight+events, events)
	s.hub.requestTrim()
}

// setWeight sets the session's weight, and the number of events that it holds in memory.
func (s *Session) setWeight(weight, events int) {
	s.hub.weight.Add(int64(weight - s.weight))
	if events != s.heldEvents {
		s.hub.Metrics.Add(metrics.EventsInMemory, float64(events-s.heldEvents))
	}
	s.weight, s.heldEvents = weight, events
}
