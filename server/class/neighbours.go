package class

import (
	"encoding/json"
	"maps"
	"slices"
	"time"

	"raftplay/server/api"
	"raftplay/server/session"
)

// Several servers can serve a class. Once a second each tells the others who is connected to it, and, while a teacher is
// anywhere, how the runs stand that are in its memory.

// attendance is what one server tells the others of a class.
type attendance struct {
	Now  time.Time      `json:"now"`            // by its clock
	Here []int          `json:"here"`           // who has a connection to it
	Runs map[int]ownRun `json:"runs,omitempty"` // by whose they are
}

// ownRun is somebody's own run as a server has it in memory.
type ownRun struct {
	Session string `json:"session"`
	session.Glance
}

// neighbours returns what the other servers have told last.
func (c *Class) neighbours() []attendance {
	if others := c.others.Load(); others != nil {
		return *others
	}
	return nil
}

// everywhere returns who has a connection to any server, given who has one to this.
func (c *Class) everywhere(here map[int]bool) map[int]bool {
	all := maps.Clone(here)
	for _, other := range c.neighbours() {
		for _, who := range other.Here {
			all[who] = true
		}
	}
	return all
}

// meet tells the other servers who is here, and how people's runs stand if a teacher leads, and learns the same from them. The class
// goes on meanwhile.
func (c *Class) meet(here map[int]bool, leads bool) {
	if !c.hall.shared || !c.meeting.CompareAndSwap(false, true) {
		return
	}
	mine := attendance{Now: time.Now(), Here: slices.Sorted(maps.Keys(here)), Runs: map[int]ownRun{}}
	for i := range c.looks {
		if g := &c.looks[i]; leads && g.here.Look != nil {
			mine.Runs[i+1] = ownRun{g.of.Session, g.here}
		}
	}
	go func() {
		defer c.meeting.Store(false)
		told, err := c.hall.Store.Meet(storeID(c.Code), api.Encode(mine))
		if err != nil {
			return // what was known of them is the best that is known
		}
		others := make([]attendance, len(told))
		for i, text := range told {
			_ = json.Unmarshal(text, &others[i]) // of a server of another version, what can be read
			others[i].setClock(time.Now())
		}
		c.others.Store(&others)
	}()
}

// setClock has the times in it be those of a clock that shows now.
func (a *attendance) setClock(now time.Time) {
	behind := now.Sub(a.Now)
	for who, run := range a.Runs {
		if !run.Acted.IsZero() {
			run.Acted = run.Acted.Add(behind)
			a.Runs[who] = run
		}
	}
}
