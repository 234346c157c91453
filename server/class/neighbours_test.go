package class

import (
	"encoding/json"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/session"
	"raftplay/server/storage"
)

// member connects somebody to a class at a server.
func member(t *testing.T, h *Hall, code, key string) *Member {
	t.Helper()
	m, _, err := h.Member("", code, key)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(m.Leave)
	return m
}

// sees returns what a member has been told last of somebody, and of the class.
func (m *Member) sees(t *testing.T) (them person, class frame) {
	t.Helper()
	m.Refresh()
	for f := m.Next(); f != nil; f = m.Next() {
		var people struct{ People []person }
		switch {
		case strings.HasPrefix(string(f), `{"is":"people"`):
			if err := json.Unmarshal(f, &people); err != nil {
				t.Fatal(err)
			}
			for _, p := range people.People {
				them = p
			}
		case strings.HasPrefix(string(f), `{"is":"class"`):
			if err := json.Unmarshal(f, &class); err != nil {
				t.Fatal(err)
			}
		}
	}
	return them, class
}

// Whichever servers people are connected to, and have their runs at, the teacher sees who is here and how their runs stand. Who is at a server
// that dies is gone soon.
func TestTheDeskSeesPeopleAtOtherServers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		halls := newNeighbours(t, 3)
		code, key := open(t, halls[0])
		var joined Joined
		var err error
		use(t, halls[1], code, func(c *Class) { joined, err = c.Join("Lynx") })
		if err != nil {
			t.Fatal(err)
		}
		leads, learns := member(t, halls[0], code, key), member(t, halls[1], code, joined.Key)
		time.Sleep(5 * countedEvery)
		if them, class := leads.sees(t); !them.Here || them.Where != "stage" || class.Here != 1 {
			t.Errorf("the teacher sees %+v, and %d people", them, class.Here)
		}
		if _, class := learns.sees(t); class.Here != 1 {
			t.Errorf("who learns sees %d people", class.Here)
		}

		// The run is at a third server, to which nobody else is connected.
		var own *session.Session
		if err := halls[2].Work(t.Context(), "", func(w *session.Work) error { own, err = halls[2].Start(w, sim.DefaultConfig()); return err }); err != nil {
			t.Fatal(err)
		}
		actor, _, err := own.Join("", own.Key, nil)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := learns.Do(t.Context(), Work{Session: own.ID, ViewKey: own.ViewKey}); err != nil {
			t.Fatal(err)
		}
		use(t, halls[2], code, func(*Class) { // as whoever is connected to the run does
			at := 3
			if _, err := actor.Do(session.Act{Branch: 1, At: &at, Action: &sim.Action{Do: sim.Campaign, Node: 2}}); err != nil {
				t.Fatal(err)
			}
			time.Sleep(5 * countedEvery)
		})
		them, _ := leads.sees(t)
		if them.Where != "own" || them.Look == nil || them.Look.Nodes[1].Role != "candidate" || !strings.HasPrefix(them.Says, "N-2 asks for votes") {
			t.Errorf("the teacher sees %+v", them)
		}
		if ago := leads.class.clock(time.Now()) - them.Acted; ago < 3 || ago > 6 {
			t.Errorf("they acted %v s ago", ago)
		}
		time.Sleep(5 * countedEvery)
		if leads.Refresh(); leads.Next() != nil {
			t.Error("what has not changed is told again")
		}

		if _, err := learns.Do(t.Context(), Work{Session: "another", ViewKey: "key"}); err != nil {
			t.Fatal(err)
		}
		use(t, halls[2], code, func(*Class) { time.Sleep(5 * countedEvery) })
		if them, _ := leads.sees(t); them.Session != "another" || them.Look != nil {
			t.Errorf("who has gone on to another run is seen at %+v", them)
		}

		halls[1].Close()
		time.Sleep(storage.MeetsFor + 2*countedEvery)
		if them, class := leads.sees(t); them.Here || class.Here != 0 {
			t.Errorf("somebody is still at a server that has ended: %+v, %d people", them, class.Here)
		}
	})
}

// A server whose clock is an hour off tells the same.
func TestClocksOfOtherServers(t *testing.T) {
	now := time.Now()
	a := attendance{Now: now.Add(-time.Hour), Runs: map[int]ownRun{1: {"s", session.Glance{Acted: now.Add(-time.Hour - time.Minute)}}, 2: {}}}
	a.setClock(now)
	if !a.Runs[1].Acted.Equal(now.Add(-time.Minute)) || !a.Runs[2].Acted.IsZero() {
		t.Errorf("%+v", a.Runs)
	}
}

// What another server still tells of the run before is not taken for how the next one stands, however far that had come.
func TestRunsThatWereLeft(t *testing.T) {
	halls, _ := newHalls(t, 1)
	c := &Class{hall: halls[0]}
	c.others.Store(&[]attendance{{Runs: map[int]ownRun{1: {"before", session.Glance{Changes: 9, Look: &api.Look{}}}}}})
	for session, seen := range map[string]bool{"before": true, "next": false} {
		c.glance(&State{People: []Person{{Own: &Run{Session: session}}}}, true)
		if (c.looks[0].latest.Look != nil) != seen {
			t.Errorf("%s: %+v", session, c.looks[0].latest)
		}
	}
}
