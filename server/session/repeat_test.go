package session

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/raft/sim/simtest"
	"raftplay/scenarios"
	"raftplay/server/api"
)

// reopen puts a session away, and takes it up again.
func reopen(t testing.TB, h *Hub, s *Session) *Session {
	t.Helper()
	s.end(api.Ending{Code: api.CloseEnded, Why: "put away"})
	<-s.over
	again, err := h.Session("", s.ID)
	if err != nil {
		t.Fatal(err)
	}
	return again
}

// begin starts a session with the rules and defaults of the newest engine, which
// keeps no more of them than that.
func begin(t testing.TB, h *Hub) *Session {
	t.Helper()
	scenario, err := scenarios.Parse("empty.yaml", []byte("title: Nothing\nsteps: []\n"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := h.StartScenario(nil, scenario)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// acts carries out actions at the end of a branch, each of which has to be possible.
func acts(t testing.TB, s *Session, id int, actions ...sim.Action) {
	t.Helper()
	p := attach(t, s, s.Key, nil)
	defer p.Leave()
	for _, a := range actions {
		if _, err := p.Do(Act{Branch: id, At: &lengths(t, s)[id-1], Action: &a}); err != nil {
			t.Fatalf("%s: %v", a.Do, err)
		}
	}
}

// forks starts a branch at an event with an action.
func forks(t testing.TB, s *Session, id, at int, a sim.Action) {
	t.Helper()
	p := attach(t, s, s.Key, nil)
	defer p.Leave()
	if _, err := p.Do(Act{Branch: id, At: &at, Fork: true, Action: &a}); err != nil {
		t.Fatal(err)
	}
}

func infos(t testing.TB, s *Session) []api.BranchInfo {
	t.Helper()
	info, err := s.Info(s.Key)
	if err != nil {
		t.Fatal(err)
	}
	return info.Branches
}

func lengths(t testing.TB, s *Session) (all []int) {
	t.Helper()
	for _, b := range infos(t, s) {
		all = append(all, b.Length)
	}
	return all
}

var (
	timeout = sim.Action{Do: sim.Timeout, Node: 1}
	drain   = sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}
	timers  = sim.Action{Do: sim.SetTimers, Running: true} // is possible at any time
	ask     = sim.Action{Do: sim.Ask, Node: 1, Command: "set x 1"}
)

// eventsOf returns what a branch shows of its own events.
func eventsOf(t testing.TB, s *Session, id int) (events []string) {
	t.Helper()
	if err := s.do(func() {
		for _, e := range s.branches[id-1].events.All() {
			events = append(events, string(e))
		}
	}); err != nil {
		t.Fatal(err)
	}
	return events
}

// shown returns how many events of its own each branch has in what a new reader is shown.
func shown(t testing.TB, s *Session) map[int]int {
	t.Helper()
	events := map[int]int{}
	for _, text := range seen(t, s) {
		var f struct {
			Is     string
			Branch json.RawMessage
			Events []json.RawMessage
		}
		if err := json.Unmarshal([]byte(text), &f); err != nil {
			t.Fatal(err)
		}
		if id, err := strconv.Atoi(string(f.Branch)); err == nil && f.Is == "events" {
			events[id] += len(f.Events)
		}
	}
	return events
}

// A session that a newer engine plays as before shows the same, and goes on under it.
func TestSessionsOfAnOlderEngine(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	acts(t, s, 1, timeout, drain, ask)
	was := eventsOf(t, s, 1)
	simtest.Raise(t)
	s = reopen(t, h, s)
	if got := infos(t, s); len(got) != 1 || got[0].Differs != nil || !slices.Equal(eventsOf(t, s, 1), was) {
		t.Fatalf("it shows %+v", got)
	}
	acts(t, s, 1, drain)
	_, changes, err := h.Store.Read(s.ID, 0)
	if err != nil || !strings.Contains(string(changes[3]), `"engine":"next"`) || strings.Contains(string(changes[2]), "engine") {
		t.Errorf("changes do not say by which engine they were made: %v, %s", err, changes)
	}
	was = eventsOf(t, s, 1)
	if s = reopen(t, h, s); infos(t, s)[0].Differs != nil || !slices.Equal(eventsOf(t, s, 1), was) {
		t.Errorf("after a change of the newer engine it shows %+v", infos(t, s))
	}
}

// What is kept of a session's beginning means the defaults of the engine of that time.
func TestSettingsOfAnOlderEngine(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	if err := h.Store.Create("aaaaaa", "", []byte(`{"v":1,"engine":"1","key":"k","viewKey":"w","config":{}}`)); err != nil {
		t.Fatal(err)
	}
	simtest.Raise(t)
	s, err := h.Session("", "aaaaaa")
	if err != nil {
		t.Fatal(err)
	}
	if was, _ := (sim.Settings{Engine: "1"}).Config(); s.config != was {
		t.Errorf("it is %+v, and was %+v", s.config, was)
	}
}

// A session whose beginning, a link, comes out otherwise goes on in one piece and
// says where the link differs, whatever becomes of its changes.
func TestSessionsWhoseLinkDiffersLater(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	acts(t, s, 1, timeout, drain)
	r, err := s.Link(nil, s.Key, 1, 3)
	if err != nil {
		t.Fatal(err)
	}
	opened, _, err := h.StartRun(nil, r)
	if err != nil {
		t.Fatal(err)
	}
	linked := lengths(t, opened)[0]
	acts(t, opened, 1, ask, drain)
	simtest.Mend(t)
	opened = reopen(t, h, opened)
	all := infos(t, opened)
	if len(all) != 1 || all[0].Differs == nil || all[0].Differs.Event > linked || all[0].Length <= linked {
		t.Errorf("it is %+v, and the link has %d events", all, linked)
	}
	acts(t, opened, 1, timers)
	was := seen(t, opened)
	if opened = reopen(t, h, opened); !slices.Equal(seen(t, opened), was) {
		t.Errorf("it is not as it was: %+v", infos(t, opened))
	}
}

// Where a session comes out otherwise, the branch stays as it was up to there, and
// goes on as a new one, which says where it differs. Later changes, forks and names
// follow it; ids that are given from then on stay what they are.
func TestSessionsGoOnAsABranch(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	acts(t, s, 1, timeout) // 1: the same by both engines
	before := lengths(t, s)[0]
	acts(t, s, 1, drain, ask)                                  // 1: another leader's log
	forks(t, s, 1, before, sim.Action{Do: sim.Crash, Node: 3}) // 2: of what is the same
	forks(t, s, 1, lengths(t, s)[0]-1, drain)                  // 3: of what is another
	p := attach(t, s, s.Key, nil)
	if _, err := p.Do(NameBranch{Branch: 1, Name: "mine"}); err != nil {
		t.Fatal(err)
	}
	p.Leave()
	same, fork := eventsOf(t, s, 1)[:before], eventsOf(t, s, 2)

	simtest.Mend(t)
	s = reopen(t, h, s)
	check := func(when string, branches int) {
		t.Helper()
		all := infos(t, s)
		if len(all) != branches {
			t.Fatalf("%s: there are %d branches: %+v", when, len(all), all)
		}
		if old := all[0]; old.Name != "main" || old.Length != before || old.Differs != nil || !slices.Equal(eventsOf(t, s, 1), same) {
			t.Errorf("%s: what was the same is %+v", when, old)
		}
		for id, events := range shown(t, s) {
			if events != all[id-1].Length-all[id-1].At {
				t.Errorf("%s: %d events of branch %d are shown of %+v", when, events, id, all[id-1])
			}
		}
		now := all[1]
		if now.Name != "mine" || now.Parent != 1 || now.At != before || now.Differs == nil || now.Differs.Event <= before || now.Differs.Event > now.Length ||
			!strings.Contains(now.Differs.Text, "It was made by engine 3; this is engine next. Since then: "+simtest.Mended) {
			t.Errorf("%s: what goes on is %+v, %+v", when, now, now.Differs)
		}
		if same := all[2]; same.Parent != 1 || same.At != before || same.Differs != nil || !slices.Equal(eventsOf(t, s, 3), fork) {
			t.Errorf("%s: the fork of what was the same is %+v", when, same)
		}
		if other := all[3]; other.Parent != 2 || !reflect.DeepEqual(other.Differs, now.Differs) {
			t.Errorf("%s: the fork of what is another is %+v", when, other)
		}
	}
	check("taken up", 4)
	read := func() int {
		_, changes, err := h.Store.Read(s.ID, 0)
		if err != nil {
			t.Fatal(err)
		}
		return len(changes)
	}
	if n := read(); n != 6 {
		t.Errorf("looking at the session has kept something: there are %d changes of 6", n)
	}
	s = reopen(t, h, s)
	check("taken up again", 4)

	acts(t, s, 2, drain)
	forks(t, s, 4, lengths(t, s)[3]-1, sim.Action{Do: sim.Campaign, Node: 3})
	was := seen(t, s)
	if n := read(); n != 9 {
		t.Errorf("two changes and what was found make %d changes of 9", n)
	}
	for range 2 {
		s = reopen(t, h, s)
		check("gone on with", 5)
		if now := seen(t, s); !slices.Equal(now, was) {
			t.Errorf("it shows\n%s\nand showed\n%s", strings.Join(now, "\n"), strings.Join(was, "\n"))
		}
	}
	if n := read(); n != 9 {
		t.Errorf("taking the session up has kept something: there are %d changes of 9", n)
	}
}

// What was found under one engine, and gone on with, is compared again under the
// next: here under the first one, which splits nothing.
func TestSessionsThatWereFoundOtherwise(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	acts(t, s, 1, timeout)
	before := lengths(t, s)[0]
	acts(t, s, 1, drain)
	was := eventsOf(t, s, 1)
	t.Run("mended", func(t *testing.T) {
		simtest.Mend(t)
		s = reopen(t, h, s)
		acts(t, s, 2, ask, drain)
		s.end(api.Ending{Code: api.CloseEnded, Why: "put away"})
		<-s.over
	})
	s, err := h.Session("", s.ID)
	if err != nil {
		t.Fatal(err)
	}
	all := infos(t, s)
	if len(all) != 1 || all[0].Differs == nil || all[0].Differs.Engine != simtest.Raised || !slices.Equal(eventsOf(t, s, 1)[:len(was)], was) || all[0].Length <= len(was) {
		t.Errorf("taken up by the first engine, it is %+v with %d events before what differed", all, before)
	}
	acts(t, s, 1, timers)
	now := seen(t, s)
	if s = reopen(t, h, s); !slices.Equal(seen(t, s), now) {
		t.Errorf("it is not as it was: %+v", infos(t, s))
	}
}

// An action that is no longer possible ends its branch, which says which one it was.
func TestSessionsWithAnImpossibleAction(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	acts(t, s, 1, timeout, sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 4})
	last := infos(t, s)[0].Length
	if err := errors.Join(
		h.Store.Append(s.ID, 2, []byte(`{"v":2,"branch":1,"action":{"do":"deliver","message":999},"length":`+fmt.Sprint(last+1)+`,"digest":"AXh4eHh4eHh4eA"}`)),
		h.Store.Append(s.ID, 3, []byte(`{"v":2,"branch":1,"action":{"do":"crash","node":1},"length":`+fmt.Sprint(last+2)+`}`)),
		h.Store.Append(s.ID, 4, []byte(`{"v":2,"branch":1,"name":"named later","length":3}`)),
		h.Store.Append(s.ID, 5, []byte(`{"v":2,"branch":1,"fork":`+fmt.Sprint(last+1)+`,"action":{"do":"crash","node":1},"length":9}`)),
		h.Store.Append(s.ID, 6, []byte(`{"v":2,"branch":2,"action":{"do":"crash","node":2},"length":10}`))); err != nil {
		t.Fatal(err)
	}
	s = reopen(t, h, s)
	all := infos(t, s)
	if len(all) != 1 || all[0].Length != last || all[0].Name != "named later" {
		t.Fatalf("it has %+v, and had %d events", all, last)
	}
	d := all[0].Differs
	if d == nil || d.Action != 3 || d.Event != last+1 || !strings.Contains(d.Text, "Action 3, deliver, is not possible here, and what followed is left out: there is no message m999") {
		t.Errorf("it says %+v", d)
	}
	acts(t, s, 1, timers)
	was := seen(t, s)
	if s = reopen(t, h, s); !slices.Equal(seen(t, s), was) || lengths(t, s)[0] <= last {
		t.Errorf("gone on with, it has %+v", infos(t, s))
	}
}

// A session that began with a link of which it cannot be told whether it differs is
// compared from there on, as any other is.
func TestSessionsFromALinkThatCannotBeTold(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	r, err := s.Link(nil, s.Key, 1, 0)
	if err != nil {
		t.Fatal(err)
	}
	r.Digest, r.Hash = nil, "other"
	opened, _, err := h.StartRun(nil, r)
	if err != nil {
		t.Fatal(err)
	}
	acts(t, opened, 1, timeout)
	before := lengths(t, opened)[0]
	acts(t, opened, 1, drain)
	simtest.Mend(t)
	if all := infos(t, reopen(t, h, opened)); len(all) != 2 || all[1].At != before || all[0].Differs == nil || all[0].Differs.Event != 0 {
		t.Errorf("it is %+v", all)
	}
}

// A session that comes out otherwise from its first change on stays one branch: nothing
// has happened before.
func TestSessionsThatDifferFromTheirFirstChange(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	scenario, err := scenarios.Parse("one.yaml", []byte("title: One\nnodes: 1\nsteps: []\n"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := h.StartScenario(nil, scenario)
	if err != nil {
		t.Fatal(err)
	}
	acts(t, s, 1, timeout)
	simtest.Mend(t)
	if all := infos(t, reopen(t, h, s)); len(all) != 1 || all[0].Differs == nil || all[0].Differs.Event < 2 {
		t.Errorf("it is %+v", all)
	}
}

// Steps of a scenario that is not played here, or is shorter now, are not possible.
func TestStepsThatAreNotThere(t *testing.T) {
	for _, c := range []struct{ source, why string }{
		{"", "no scenario is played here"},
		{"title: T\nsteps:\n  - campaign: N-1\n", "the scenario is shorter"},
		{"title: T\nsteps:\n  - restart: N-1\n  - campaign: N-1\n", "running already"},
	} {
		h := newHub(nil)
		head := api.Encode(origin{Version: 1, Engine: "2", Key: "k", ViewKey: "w", Config: &sim.Settings{}, File: "a.yaml", Source: c.source})
		if err := errors.Join(h.Store.Create("aaaaaa", "", head), h.Store.Append("aaaaaa", 0, []byte(`{"v":2,"branch":1,"steps":2,"length":3}`))); err != nil {
			t.Fatal(err)
		}
		s, err := h.Session("", "aaaaaa")
		if err != nil {
			t.Fatal(err)
		}
		if d := infos(t, s)[0].Differs; d == nil || !strings.Contains(d.Text, "a step of the scenario, is not possible here") || !strings.Contains(d.Text, c.why) {
			t.Errorf("%q: it says %+v, want %q", c.source, d, c.why)
		}
		h.Close()
	}
}

// A change that brought as many events as now, but others, is noticed, whatever the
// place of the event: every one of many counts.
func TestOtherEventsOfTheSameNumber(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	for _, last := range []sim.Action{{Do: sim.Crash, Node: 2}, {Do: sim.Crash, Node: 3}} {
		s := begin(t, h)
		acts(t, s, 1, sim.Action{Do: sim.Crash, Node: 2})
		length := lengths(t, s)[0]
		s.end(api.Ending{Code: api.CloseEnded, Why: "put away"})
		<-s.over
		head, changes, err := h.Store.Read(s.ID, 0)
		if err != nil {
			t.Fatal(err)
		}
		altered := strings.Replace(string(changes[0]), `"node":2`, fmt.Sprintf(`"node":%d`, last.Node), 1)
		if err := errors.Join(h.Store.Create("altered", "", head), h.Store.Append("altered", 0, []byte(altered))); err != nil {
			t.Fatal(err)
		}
		again, err := h.Session("", "altered")
		if err != nil {
			t.Fatal(err)
		}
		now := infos(t, again)[0]
		if now.Length != length || (now.Differs == nil) != (last.Node == 2) {
			t.Errorf("N-%d crashed, and N-2 had: %d events of %d, %+v", last.Node, now.Length, length, now.Differs)
		}
		if err := again.Delete(again.Key); err != nil {
			t.Fatal(err)
		}
	}
}

// A branch with rules of its own is there again, also if the one that it was played from
// can no longer begin.
func TestBranchesWithRulesWithoutTheirParent(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	r, err := s.Link(nil, s.Key, 1, 0)
	if err != nil {
		t.Fatal(err)
	}
	for i, entry := range []string{
		`{"v":2,"branch":1,"action":{"do":"deliver","message":999},"length":4}`,
		`{"v":2,"branch":1,"fork":4,"action":{"do":"crash","node":1},"length":5}`,
		`{"v":2,"branch":2,"name":"with rules","run":` + string(api.Encode(r)) + `,"length":3}`,
	} {
		if err := h.Store.Append(s.ID, i, []byte(entry)); err != nil {
			t.Fatal(err)
		}
	}
	if all := infos(t, reopen(t, h, s)); len(all) != 2 || all[1].Name != "with rules" || all[1].Parent != 1 || all[1].Length != 3 {
		t.Errorf("it is %+v", all)
	}
}

// What version 1 kept of changes is compared: by its hash, and if that is of other
// words, by the number of events.
func TestChangesOfVersion1(t *testing.T) {
	kept := func(hash string, length int) *api.BranchInfo {
		h := newHub(nil)
		defer h.Close()
		if err := errors.Join(
			h.Store.Create("aaaaaa", "", []byte(`{"v":1,"engine":"1","key":"k","viewKey":"w","config":{}}`)),
			h.Store.Append("aaaaaa", 0, []byte(fmt.Sprintf(`{"v":1,"branch":1,"action":{"do":"campaign","node":1},"length":%d,"hash":"%s"}`, length, hash)))); err != nil {
			t.Fatal(err)
		}
		s, err := h.Session("", "aaaaaa")
		if err != nil {
			t.Fatal(err)
		}
		if s.found != nil && hash == "other" {
			t.Error("what cannot be told is kept as if it were found")
		}
		return &infos(t, s)[0]
	}
	const right, length = "BmwVnlQNAnVE", 6 // as engine 1 wrote it
	if d := kept(right, length).Differs; d != nil {
		t.Errorf("the right hash differs: %+v", d)
	}
	if d := kept("other", length).Differs; d == nil || d.Event != 0 || !strings.HasPrefix(d.Text, "It cannot be told whether it comes out as it did") {
		t.Errorf("another hash: %+v", d)
	}
	if d := kept(right, length+3).Differs; d == nil || d.Event != 4 || d.Last != length+1 || !strings.Contains(d.Text, fmt.Sprintf("Here it has %d events, and had %d", length, length+3)) {
		t.Errorf("another length: %+v", d)
	}
}

// A session that begins with a link which comes out otherwise says so, also when it
// is taken up again, and goes on in one piece.
func TestSessionsBegunFromALinkThatDiffers(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	acts(t, s, 1, timeout, drain)
	if _, err := s.Link(nil, s.Key, 1, 1000000); err == nil {
		t.Fatal("there is no such event")
	}
	r, err := s.Link(nil, s.Key, 1, lengths(t, s)[0])
	if err != nil {
		t.Fatal(err)
	}
	simtest.Mend(t)
	opened, cursor, err := h.StartRun(nil, r)
	if err != nil {
		t.Fatal(err)
	}
	d := infos(t, opened)[0].Differs
	if d == nil || d.Engine != "3" || cursor > lengths(t, opened)[0] || cursor < 3 {
		t.Fatalf("it is %+v, looked at at %d", infos(t, opened), cursor)
	}
	acts(t, opened, 1, ask, drain)
	was := seen(t, opened)
	opened = reopen(t, h, opened)
	if now := seen(t, opened); !slices.Equal(now, was) {
		t.Errorf("it shows\n%s\nand showed\n%s", strings.Join(now, "\n"), strings.Join(was, "\n"))
	}
	if !reflect.DeepEqual(infos(t, opened)[0].Differs, d) {
		t.Errorf("it is not as it was: %+v", infos(t, opened))
	}
	again, err := opened.Link(nil, opened.Key, 1, 1)
	if err != nil {
		t.Fatal(err)
	}
	if p, err := again.Play(h.Limits.Budget()); err != nil || p.Differs != nil || again.Engine != simtest.Raised {
		t.Errorf("shared again, it is %+v: %v", p.Differs, err)
	}
}
