package session

import (
	"errors"

	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// Estimated memory use of a scenario step in a loaded session, in bytes: a fixed cost, plus a cost
// for each byte of the step's text.
const (
	stepBytes     = 700
	stepTextBytes = 25
)

// scenarioBytes estimates the memory that a parsed scenario uses. It returns 0 if s is nil.
func scenarioBytes(s *scenarios.Scenario) int64 {
	if s == nil {
		return 0
	}
	bytes := len(s.Text)
	for _, section := range s.Sections {
		for step := range scenarios.AllSteps(section.Steps) {
			bytes += stepBytes + stepTextBytes*step.Size
		}
	}
	return int64(bytes)
}

// acquireMemory charges bytes to the memory quota of the job's client, evicting unwatched sessions
// if necessary.
func (job *Job) acquireMemory(bytes int64) error {
	return job.acquireQuota(job.hub, job.hub.memory, bytes,
		api.Errorf(api.RateLimited, "your IP address is using its full share of the server's memory; close some runs or try again later"),
		api.Errorf(api.LimitReached, "the server has no memory left for more events; try again later"))
}

// acquireSessionSlot reserves a slot for a loaded session, evicting unwatched sessions if
// necessary.
func (job *Job) acquireSessionSlot(h *Hub) error {
	owner, limit := job.Owner(), h.Limits.SessionsPerIP
	if owner.ClassCode() != "" {
		limit = 0
	}
	for _, used := h.sessionSlots.Used(owner); owner != "" && limit > 0 && used >= int64(limit); _, used = h.sessionSlots.Used(owner) {
		if !job.evictOldestSession(h, owner) {
			return api.Errorf(api.RateLimited, "your IP address has reached its limit of %d open sessions; close some or try again later", used)
		}
	}
	return job.acquireQuota(h, h.sessionSlots, 1,
		api.Errorf(api.RateLimited, "your IP address is using its full share of sessions; close some or try again later"),
		api.Errorf(api.LimitReached, "the server has reached its limit of %d open sessions; try again later", h.Limits.Sessions))
}

// acquireQuota takes n units from quota, evicting sessions without viewers to make room. If the
// client is over its fair share, it evicts that client's sessions, and returns errOverShare when
// none is left. If the whole quota is used up, it evicts the largest client's sessions, and returns
// errFull when none is left.
func (job *Job) acquireQuota(h *Hub, quota *fairshare.Quota, n int64, errOverShare, errFull error) error {
	for {
		err := quota.Acquire(job.Owner(), n)
		if err == nil {
			return nil
		}
		victim := job.Owner()
		if errors.Is(err, fairshare.ErrExhausted) {
			victim, errOverShare = quota.LargestClient(), errFull
		}
		if !job.evictOldestSession(h, victim) {
			return errOverShare
		}
	}
}

// evictOldestSession unloads the least recently used session of owner that has no viewers, and
// reports whether there was such a session.
func (job *Job) evictOldestSession(h *Hub, owner fairshare.Owner) bool {
	h.mu.Lock()
	var oldest *Session
	for _, s := range h.sessions {
		if s.owner == owner && s.view.Load().viewers == 0 && (oldest == nil || s.lastUsed.Load() < oldest.lastUsed.Load()) {
			oldest = s
		}
	}
	h.mu.Unlock()
	if oldest == nil {
		return false
	}
	job.waitWithoutCPU(func() {
		oldest.closeWithReason(reasonUnloaded)
		<-oldest.done
	})
	return true
}
