package session

import (
	"errors"
	"strings"

	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// What a step of a scenario takes in memory while a session plays it, in bytes: by itself, and for each letter.
const (
	stepBytes   = 700
	letterBytes = 25
)

// scenarioBytes returns about how much memory a session's scenario takes, nil if it has none.
func scenarioBytes(s *scenarios.Scenario) int64 {
	if s == nil {
		return 0
	}
	bytes := len(s.Text)
	for _, section := range s.Sections {
		for _, step := range section.Steps {
			bytes += stepBytes + letterBytes*len(step.Text)
		}
	}
	return int64(bytes)
}

// takeMemory takes bytes of memory for the visitor. Sessions that nobody watches make room.
func (w *Work) takeMemory(bytes int64) error {
	return w.take(w.hub, w.hub.memory, bytes,
		api.Errorf(api.Rate, "your address has as many events in memory as are left for all others: close some runs, or go on later"),
		api.Errorf(api.Limit, "the server holds as many events as it can: try again later"))
}

// many begins the names of visitors who are many people.
const many = "many of "

// ManyOf returns the visitor as whom people count who take part in something that a visitor began: together they have a share like
// everybody's, and no limit that is meant for one person.
func ManyOf(who string) string {
	if who == "" || strings.HasPrefix(who, many) {
		return who
	}
	return many + who
}

// takePlace takes the place of one more live session.
func (w *Work) takePlace(h *Hub) error {
	who, most := w.visitor(), h.Limits.PerVisitor
	if strings.HasPrefix(who, many) {
		most = 0
	}
	for _, own := h.places.Used(who); who != "" && most > 0 && own >= int64(most); _, own = h.places.Used(who) {
		if !w.putAway(h, who) {
			return api.Errorf(api.Rate, "your address has %d sessions that are watched, as many as one may have here: close some, or try again later", own)
		}
	}
	return w.take(h, h.places, 1,
		api.Errorf(api.Rate, "your address has as many sessions as are left for all others: close some, or try again later"),
		api.Errorf(api.Limit, "the server has %d sessions that are watched, which is the limit: try again later", h.Limits.Sessions))
}

// take takes room of a pool. If there is none, sessions that nobody watches make some: those of
// the visitor, who has a share, or else of whoever has most.
func (w *Work) take(h *Hub, pool *fairshare.Pool, n int64, noShare, noRoom error) error {
	for {
		err := pool.Take(w.visitor(), n)
		if err == nil {
			return nil
		}
		from := w.visitor()
		if errors.Is(err, fairshare.ErrRoom) {
			from, noShare = pool.Largest(), noRoom
		}
		if !w.putAway(h, from) {
			return noShare
		}
	}
}

// putAway has the session of a visitor that was unused longest leave memory, if there is one that
// nobody watches. It comes back when somebody opens it.
func (w *Work) putAway(h *Hub, who string) bool {
	h.mu.Lock()
	var oldest *Session
	for _, s := range h.sessions {
		if s.who == who && s.view.Load().viewers == 0 && (oldest == nil || s.used.Load() < oldest.used.Load()) {
			oldest = s
		}
	}
	h.mu.Unlock()
	if oldest == nil {
		return false
	}
	w.aside(func() {
		oldest.end(api.Ending{Code: api.CloseRestart, Why: "the session was put away to make room, and comes back"})
		<-oldest.over
	})
	return true
}
