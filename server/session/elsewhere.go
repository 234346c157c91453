package session

import (
	"encoding/json"
	"time"

	"raftplay/server/api"
)

// A session can be watched at several servers. Each tells the others how many watch there: of all its sessions at once, so that it costs
// the same however many there are.

// countedEvery is how often they do. The store forgets it after [keep.MeetsFor].
const countedEvery = 2 * time.Second

// attended is the id under which they do.
const attended = KeptBeside + "watched"

// countElsewhere keeps counting who watches at other servers, until the hub is closed.
func (h *Hub) countElsewhere() {
	tick := time.NewTicker(countedEvery)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			h.meet()
		case <-h.Over():
			return
		}
	}
}

// meet tells the other servers who watches here, and learns the same from them.
func (h *Hub) meet() {
	here, sessions := map[string]int{}, []*Session{}
	h.mu.Lock()
	for id, s := range h.sessions {
		if n := s.view.Load().viewers; n > 0 {
			here[id], sessions = n, append(sessions, s)
		}
	}
	h.mu.Unlock()
	if len(here) == 0 {
		return
	}
	told, err := h.Store.Meet(attended, api.Encode(here))
	if err != nil {
		return // what was known of them is the best that is known
	}
	elsewhere := map[string]int{}
	for _, text := range told {
		var there map[string]int
		_ = json.Unmarshal(text, &there) // of a server of another version, what can be read
		for id, n := range there {
			elsewhere[id] += n
		}
	}
	for _, s := range sessions {
		s.watchedElsewhere(elsewhere[s.ID])
	}
}

// watchedElsewhere has the participants hear that so many watch at other servers. A session that is busy hears of it the next time.
func (s *Session) watchedElsewhere(n int) {
	if s.view.Load().elsewhere == n {
		return
	}
	select {
	case s.asked <- func() {
		s.elsewhere = n
		s.count.Reset(viewersEvery)
		s.countViewers()
	}:
	default:
	}
}
