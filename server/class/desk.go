package class

import (
	"bytes"
	"slices"
	"time"

	"raftplay/server/api"
	"raftplay/server/session"
)

// deskView is what teachers see of people at one moment.
type deskView struct {
	version int
	now     float64
	people  []seen // by their numbers, from 1
}

// seen is how somebody is seen, and since which version of the view.
type seen struct {
	text    []byte // nil if they are gone
	version int
}

// glance is how somebody's own run stood when it was looked at last.
type glance struct {
	of     *Run           // nil if they are at the stage
	here   session.Glance // in this server's memory
	latest session.Glance // in that of any server
}

// take takes a glance that tells more than what is known.
func (g *glance) take(other *session.Glance) {
	if other.Newer(&g.latest) {
		g.latest = *other
	}
}

// glance looks at everybody's own run, if a teacher is there to see it.
func (c *Class) glance(s *State, leads bool) {
	if !leads {
		return
	}
	c.looks = append(c.looks, make([]glance, len(s.People)-len(c.looks))...)
	for i := range s.People {
		g, own := &c.looks[i], s.People[i].Own
		if g.of != own {
			*g = glance{of: own}
		}
		if own == nil {
			continue
		}
		c.hall.Glance(own.Session, own.ViewKey, &g.here)
		g.take(&g.here)
		for _, other := range c.neighbours() {
			if run := other.Runs[i+1]; run.Session == own.Session {
				g.take(&run.Glance)
			}
		}
	}
}

// person is what teachers see of somebody.
type person struct {
	badge
	Hand    bool      `json:"hand"`
	Waits   bool      `json:"waits"`
	Here    bool      `json:"here"`
	Where   string    `json:"where"`
	Session string    `json:"session,omitempty"`
	ViewKey string    `json:"viewKey,omitempty"`
	Acted   float64   `json:"acted,omitempty"`
	Look    *api.Look `json:"look,omitempty"`
	Says    string    `json:"says,omitempty"`
	Answer  *int      `json:"answer,omitempty"`
	HandIns []verdict `json:"handIns"`
}

// clock returns the seconds since the class was brought into memory, by which the desk tells times.
func (c *Class) clock(at time.Time) float64 {
	return float64(at.Sub(c.since).Milliseconds()) / 1000
}

// look looks at everybody, and reports whether there is something new to see.
func (c *Class) look(s *State, here map[int]bool) bool {
	was := c.desk.Load()
	view := &deskView{version: was.version + 1, now: c.clock(time.Now()), people: make([]seen, len(s.People))}
	changed := false
	for i := range s.People {
		text := c.personSeen(s, i+1, here[i+1])
		if i < len(was.people) && bytes.Equal(text, was.people[i].text) {
			view.people[i] = was.people[i]
			continue
		}
		view.people[i] = seen{text, view.version}
		changed = true
	}
	if changed {
		c.desk.Store(view)
	}
	return changed
}

// personSeen returns what teachers see of somebody now, nil if they are gone.
func (c *Class) personSeen(s *State, who int, here bool) []byte {
	p := s.Person(who)
	if p == nil {
		return nil
	}
	out := person{badge: badgeOf(who, p), Hand: p.Hand, Waits: p.Waits, Here: here, Where: "stage", HandIns: verdictsOf(p)}
	if s.Asked != nil {
		if answer, is := s.Asked.Answers[who]; is {
			out.Answer = &answer
		}
	}
	if p.Own != nil {
		g := &c.looks[who-1].latest
		out.Where, out.Session, out.ViewKey = "own", p.Own.Session, p.Own.ViewKey
		out.Look, out.Says = g.Look, g.Says
		if !g.Acted.IsZero() {
			out.Acted = c.clock(g.Acted)
		}
	}
	return api.Encode(out)
}

// peopleBytes bounds a frame about people, except that one always fits.
const peopleBytes = 48 << 10

// people returns a frame with those who look otherwise than this teacher knows.
func (m *Member) people() []byte {
	f := append([]byte(`{"is":"people","now":`), api.Encode(m.desk.now)...)
	f = append(f, `,"people":[`...)
	var gone []int
	first := true
	for ; m.person < len(m.desk.people); m.person++ {
		p := m.desk.people[m.person]
		switch {
		case p.version <= m.looked:
		case p.text == nil:
			gone = append(gone, m.person+1)
		case !first && len(f)+len(p.text) > peopleBytes:
			return finishPeople(f, gone)
		default:
			if !first {
				f = append(f, ',')
			}
			f, first = append(f, p.text...), false
		}
	}
	m.looked, m.person = m.desk.version, 0
	return finishPeople(f, gone)
}

func finishPeople(f []byte, gone []int) []byte {
	f = append(f, ']')
	if len(gone) > 0 {
		f = append(append(f, `,"gone":`...), api.Encode(gone)...)
	}
	return slices.Clip(append(f, '}'))
}
