package session

import "raftplay/server/api"

// Summary returns the state of session id without blocking. ok is false if the session is not loaded or
// key is invalid.
func (h *Hub) Summary(id, key string) (summary api.SessionSummary, ok bool) {
	s := h.loadedSession(id)
	if s == nil {
		return summary, false
	}
	if _, err := s.Authorize(key); err != nil {
		return summary, false
	}
	return s.view.Load().summary, true
}

// TakeChangedSummaries returns the summaries of the loaded sessions that were changed or loaded since the
// previous call, by session ID. It does not wait for busy sessions.
func (h *Hub) TakeChangedSummaries() map[string]api.SessionSummary {
	changed := map[string]api.SessionSummary{}
	for _, s := range h.loadedSessions() {
		if s.summaryChanged.Swap(false) {
			changed[s.ID] = s.view.Load().summary
		}
	}
	return changed
}

// summarize describes the branch that received the most recent action.
func (s *Session) summarize() api.SessionSummary {
	cluster := api.SummarizeCluster(s.lastBranch.run.Journal().Last())
	return api.SessionSummary{
		Changes:    s.position.Index,
		LastAction: s.lastAction,
		Cluster:    &cluster,
		Status:     cluster.Describe(),
	}
}
