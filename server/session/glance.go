package session

import (
	"time"

	"raftplay/server/api"
)

// Glance is how a session stands, for somebody who looks at many.
type Glance struct {
	Changes int       `json:"changes"` // that were made in it
	Acted   time.Time `json:"acted"`   // when somebody last did something in it, as far as this server knows
	Look    *api.Look `json:"look"`    // of the branch that was acted on last, where it ends; nil before the first glance
	Says    string    `json:"says"`    // the same in words

	seen *view
}

// Glance looks at a session for the holder of a key. One that is not in memory, that has not changed, or that is busy, is left as it
// was seen before: nobody waits for it.
func (h *Hub) Glance(id, key string, g *Glance) {
	s := h.live(id)
	if s == nil {
		return
	}
	if _, err := s.Rights(key); err != nil || s.view.Load() == g.seen {
		return
	}
	looked := make(chan Glance, 1)
	select {
	case s.asked <- func() {
		look := api.LookAt(s.last.run.Journal().Last())
		looked <- Glance{s.entries, s.acted, &look, look.Says(), s.view.Load()}
	}:
		*g = <-looked
	default:
	}
}

// Newer reports whether a glance tells more than another one of the same session, wherever both were taken.
func (g *Glance) Newer(than *Glance) bool {
	return g.Look != nil && (than.Look == nil || g.Changes > than.Changes || g.Changes == than.Changes && than.Acted.IsZero() && !g.Acted.IsZero())
}
