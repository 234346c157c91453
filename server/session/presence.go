package session

import (
	"time"

	"raftplay/server/access"
	"raftplay/server/api"
)

// A session can have viewers on several replicas. Each replica publishes the viewer counts of all
// its sessions in a single message, so the number of store requests does not grow with the number
// of sessions.

// presenceInterval is the time between exchanges of viewer counts. It must be shorter than the time
// after which the store expires presence data.
const presenceInterval = 2 * time.Second

// presenceLoop periodically exchanges viewer counts with other replicas until the hub is closed.
func (h *Hub) presenceLoop() {
	tick := time.NewTicker(presenceInterval)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			h.exchangePresence()
		case <-h.ctx.Done():
			return
		}
	}
}

// exchangePresence publishes this replica's viewer counts and updates each watched session with the
// counts from other replicas.
func (h *Hub) exchangePresence() {
	local := map[string]int{} // number of viewers by session ID
	var watched []*Session
	h.mu.Lock()
	for id, s := range h.sessions {
		if n := s.view.Load().viewers; n > 0 {
			local[id] = n
			watched = append(watched, s)
		}
	}
	h.mu.Unlock()
	if len(local) == 0 {
		return
	}

	messages, err := h.Store.ExchangePresence(access.PresenceID, api.Encode(local))
	if err != nil {
		return // Keep using the previous viewer counts from the other replicas.
	}

	remote := access.SumViewerCounts(messages)
	for _, s := range watched {
		s.setRemoteViewers(remote[s.ID])
	}
}

// setRemoteViewers records that the session has n viewers on other replicas. If the session is
// busy, the update is skipped until the next exchange.
func (s *Session) setRemoteViewers(n int) {
	if s.view.Load().remoteViewers == n {
		return
	}

	update := func() {
		s.remoteViewers = n
		s.viewerCountTimer.Reset(viewerCountDelay)
		s.updateViewerCount()
	}
	select {
	case s.tasks <- update:
	default:
	}
}
