package session

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
)

// watched starts a session for a visitor, who watches it: one that nobody watches makes room for others.
func watched(h *Hub, who string, start func(*Work) (*Session, error)) error {
	var s *Session
	err := h.Work(context.Background(), who, func(w *Work) (err error) {
		s, err = start(w)
		return err
	})
	if err == nil {
		_, _, err = s.Join(who, s.Key, nil)
	}
	return err
}

// startAs starts a session for a visitor, who watches it.
func startAs(t testing.TB, h *Hub, who string, config sim.Config) (*Session, *Participant) {
	t.Helper()
	var s *Session
	err := h.Work(t.Context(), who, func(w *Work) (err error) {
		s, err = h.Start(w, config)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	p, _, err := s.Join(who, s.Key, nil)
	if err != nil {
		t.Fatal(err)
	}
	return s, p
}

// busy is a cluster in which one click makes tens of thousands of events.
func busy() sim.Config {
	config := sim.DefaultConfig()
	config.Nodes, config.Timers.Running, config.Links.Duplicate = 9, true, 900
	return config
}

// runOn runs the newest branch on as far as one click can.
func runOn(s *Session, p *Participant) error {
	at := s.view.Load().branches[0].length()
	_, err := p.Do(Act{Branch: 1, At: &at, Action: &sim.Action{Do: "run", Policy: "timed", Count: 20_000}})
	return err
}

// One visitor fills memory with all that many clicks can make at once. There is never more of it
// than the server may have, and others go on.
func TestMemoryIsForEveryone(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.AllEvents = 50_000 })
	defer h.Close()
	const greedy, other = "192.0.2.1", "192.0.2.2"
	room := int64(50_000) * eventBytes
	done := make(chan error)
	sessions := map[*Session]*Participant{}
	for range 12 {
		s, p := startAs(t, h, greedy, busy())
		sessions[s] = p
	}
	for s, p := range sessions {
		go func() {
			var err error
			for err == nil {
				err = runOn(s, p)
			}
			done <- err
		}()
	}
	for range sessions {
		if err := <-done; api.CodeOf(err) != api.Rate || !errorSays(err, "left for all others") {
			t.Errorf("in the end: %v", err)
		}
	}
	if all, own := h.memory.Used(greedy); own < room/4 || own > room*6/10 || all != own {
		t.Errorf("%d of %d bytes are taken, %d by one visitor", all, room, own)
	}
	s, p := startAs(t, h, other, busy())
	if err := runOn(s, p); err != nil {
		t.Errorf("somebody else: %v", err)
	}
}

// The store is told whose session it keeps, and not by their address.
func TestHoldersAreNoAddresses(t *testing.T) {
	one, other := newHub(nil), newHub(nil)
	defer one.Close()
	defer other.Close()
	const who = "192.0.2.1"
	if holder := one.Holder(who); len(holder) != 12 || holder != one.Holder(who) || holder == one.Holder("192.0.2.2") || holder == other.Holder(who) || one.Holder("") != "" {
		t.Errorf("%s is %q, and %q for another server", who, holder, other.Holder(who))
	}
}

// What a session takes is counted as what it takes, and given back.
func TestMemoryIsGivenBack(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s, p := startAs(t, h, "a", busy())
	if err := runOn(s, p); err != nil {
		t.Fatal(err)
	}
	if _, own := h.memory.Used("a"); own != s.memory || own < 1_000_000 {
		t.Errorf("%d bytes are counted, %d are there", own, s.memory)
	}
	s.end(api.Ending{Code: api.CloseEnded})
	<-s.over
	if all, _ := h.memory.Used("a"); all != 0 {
		t.Errorf("%d bytes are left", all)
	}
}

// A lecture hall is one address: everyone has a session, though they are more than the half
// that one visitor may have live. Those that nobody watches make room, and come back.
func TestALectureHallIsLetIn(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Sessions = 100 })
	defer h.Close()
	const hall = "192.0.2.1"
	var ids []string
	for range 300 {
		s, p := startAs(t, h, hall, sim.DefaultConfig())
		p.Leave()
		ids = append(ids, s.ID)
	}
	if _, own := h.places.Used(hall); own > 50 {
		t.Errorf("%d sessions of the hall are live", own)
	}
	for _, id := range ids {
		if _, err := h.Session(hall, id); err != nil {
			t.Fatal(err)
		}
	}
	var last error
	for range 51 {
		last = watched(h, hall, func(w *Work) (*Session, error) { return h.Start(w, sim.DefaultConfig()) })
	}
	if api.CodeOf(last) != api.Rate {
		t.Errorf("51 that are all watched: %v", last)
	}
	startAs(t, h, "192.0.2.2", sim.DefaultConfig())
}

// What members of a class began comes back as theirs, whatever else is open at the address; and all of the places at their stage are for them.
func TestSessionsOfClassesComeBackAsTheirs(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.PerVisitor, l.Viewers = 1, 100 })
	defer h.Close()
	const hall = "192.0.2.1"
	var ids []string
	for range 3 {
		err := h.Work(t.Context(), ManyOf(hall), func(w *Work) error {
			w.ForClass("KQMRWF")
			s, err := h.Start(w, sim.DefaultConfig())
			if err == nil {
				ids = append(ids, s.ID)
				s.end(api.Ending{Code: api.CloseRestart})
				<-s.over
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	startAs(t, h, hall, sim.DefaultConfig())
	for _, id := range ids {
		s, err := h.Session(hall, id)
		if err != nil || s.Class != "KQMRWF" {
			t.Fatalf("%+v: %v", s, err)
		}
		for range 90 {
			if _, _, err := s.Join(ManyOf(hall), s.ViewKey, nil); err != nil {
				t.Fatal(err)
			}
		}
	}
	if _, own := h.places.Used(ManyOf(hall)); own != 3 {
		t.Errorf("%d sessions count for the class", own)
	}
}

// Whoever may only watch cannot lock out others who watch, nor the owner.
func TestPlacesForOwners(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Viewers = 100 })
	defer h.Close()
	s, owner := startAs(t, h, "owner", sim.DefaultConfig())
	owner.Leave()
	for who, most := range map[string]int{"student": 45} {
		joined := 0
		for ; joined < 1000; joined++ {
			if _, _, err := s.Join(who, s.ViewKey, nil); err != nil {
				break
			}
		}
		if joined != most {
			t.Errorf("%s has %d of 100 places", who, joined)
		}
	}
	for i := range 45 { // until there is no room for who watches
		_, _, _ = s.Join(fmt.Sprint("other ", i), s.ViewKey, nil)
	}
	if _, _, err := s.Join("late", s.ViewKey, nil); api.CodeOf(err) != api.Limit {
		t.Errorf("one too many: %v", err)
	}
	if _, _, err := s.Join("owner", s.Key, nil); err != nil {
		t.Errorf("the owner: %v", err)
	}
}

// Nor if there are only few places.
func TestPlacesForOwnersOfFew(t *testing.T) {
	for _, few := range []int{1, 2, 9, 11} {
		h := newHub(func(l *api.Limits) { l.Viewers = few })
		s, owner := startAs(t, h, "owner", sim.DefaultConfig())
		owner.Leave()
		watch := 0
		for i := range 2 * few {
			if _, _, err := s.Join(fmt.Sprint("student ", i), s.ViewKey, nil); err == nil {
				watch++
			}
		}
		if _, _, err := s.Join("owner", s.Key, nil); err != nil || watch >= few {
			t.Errorf("of %d places %d are taken by who watches, and the owner: %v", few, watch, err)
		}
		h.Close()
	}
}

// To write a run as a scenario, or to play it again under other rules, it is played once more as it was: that
// takes memory, which is given back.
func TestPlayingOnceMoreTakesMemory(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	const who = "192.0.2.1"
	s, p := startAs(t, h, who, busy())
	if err := runOn(s, p); err != nil {
		t.Fatal(err)
	}
	before, own := h.memory.Used(who)
	copied := int64(s.branches[0].run.Journal().Weight()) * eventBytes
	for copies, do := range []func() error{
		func() error {
			return h.Work(t.Context(), who, func(w *Work) error { _, err := s.Scenario(w, s.Key, 1); return err })
		},
		func() error {
			_, err := p.Do(PlayAgain{Branch: 1, Rules: map[string]bool{"preVote": true}})
			return err
		},
	} {
		others := int64(h.Limits.AllEvents)*eventBytes - before - own - int64(2*copies+1)*copied // so that half a copy is missing
		h.memory.Add("", others)
		if err := do(); api.CodeOf(err) != api.Rate {
			t.Errorf("there is memory for %d.5 copies of the run, and it says: %v", copies, err)
		}
		h.memory.Add("", -others)
		if after, _ := h.memory.Used(""); after != before {
			t.Errorf("%d bytes are taken before, and %d after", before, after)
		}
	}
}

// A session that grew as large as its visitor's share comes back after it has left memory, however many changes
// made it so large.
func TestSessionsAsLargeAsAShareComeBack(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.AllEvents = 60_000 })
	defer h.Close()
	const who = "192.0.2.1"
	config := sim.DefaultConfig()
	config.Timers.Running = true
	s, p := startAs(t, h, who, config)
	var err error
	for n := 0; err == nil; n++ {
		_, err = p.Do(Act{Branch: 1, At: new(int), Fork: true, Action: &sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 3000}})
	}
	if api.CodeOf(err) != api.Rate {
		t.Fatal(err)
	}
	was := lengths(t, s)
	p.Leave()
	s.end(api.Ending{})
	<-s.over
	again, err := h.Session(who, s.ID)
	if err != nil {
		t.Fatalf("nobody else is there, and %d branches do not come back: %v", len(was), err)
	}
	if now := lengths(t, again); !slices.Equal(now, was) {
		t.Errorf("the branches have %v events, and had %v", now, was)
	}
}

// Who connects waits for their turn to be welcome: a scenario can be long. If too much is asked for from there, they
// have not come.
func TestWelcomesTakeTurns(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := start(t, h)
	h.asked.Add("a crowd", askedAtOnce/2)
	if _, _, err := s.Join("a crowd", s.ViewKey, nil); api.CodeOf(err) != api.Rate {
		t.Errorf("one more of a crowd: %v", err)
	}
	if n := s.view.Load().viewers; n != 0 {
		t.Errorf("%d are there", n)
	}
	if _, _, err := s.Join("somebody", s.ViewKey, nil); err != nil {
		t.Error(err)
	}
}

// A long scenario takes memory before anything happens in it.
func TestLongScenariosTakeMemory(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.AllEvents = 50_000 })
	defer h.Close()
	long, err := scenarios.Parse("long.yaml", []byte("title: Long\nsteps:\n"+strings.Repeat("- heal\n", 5000)))
	if err != nil {
		t.Fatal(err)
	}
	sessions := 0
	for ; err == nil && sessions < 10; sessions++ {
		err = watched(h, "192.0.2.1", func(w *Work) (*Session, error) { return h.StartScenario(w, long) })
	}
	if api.CodeOf(err) != api.Rate || sessions != 3 {
		t.Errorf("half of 20 MB is full with %d sessions of 4 MB: %v", sessions, err)
	}
}

// That there is no memory for a session now is no error of the server's, and not logged as one.
func TestSessionsThatFindNoMemoryCanWait(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	var log strings.Builder
	h.Log = slog.New(slog.NewTextHandler(&log, nil))
	s, p := startAs(t, h, "", busy())
	if err := runOn(s, p); err != nil {
		t.Fatal(err)
	}
	s.end(api.Ending{})
	<-s.over
	room := int64(h.Limits.AllEvents)*eventBytes - 4*chargedAtATime // enough to begin
	h.memory.Add("others", room)
	if _, err := h.Session("192.0.2.1", s.ID); api.CodeOf(err) != api.Rate && api.CodeOf(err) != api.Limit {
		t.Errorf("without memory: %v", err)
	}
	h.memory.Add("others", -room)
	if _, err := h.Session("192.0.2.1", s.ID); err != nil || log.Len() > 0 {
		t.Errorf("with memory: %v; the log has %s", err, &log)
	}
}

// A step of a scenario that finds no memory has not been played: elsewhere it would stop at
// another place. The session goes on as it was.
func TestStepsThatFindNoMemory(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.AllEvents = 1000 })
	defer h.Close()
	story, err := scenarios.Parse("long.yaml", []byte("title: Long\ntimers: {mode: running}\nsections:\n  - title: One\n    steps:\n      - timed: {count: 9}\n      - timed: {count: 5000}\n"))
	if err != nil {
		t.Fatal(err)
	}
	s, p := lesson(t, h, story)
	_, err = p.Do(PlayScript{Branch: 1, To: ToTheEnd})
	if api.CodeOf(err) != api.Limit {
		t.Errorf("%v", err)
	}
	<-s.over
	again, err := h.Session("", s.ID)
	if err != nil {
		t.Fatal(err)
	}
	if n := again.view.Load().branches[0].length(); n != 3 {
		t.Errorf("%d events are there", n)
	}
}
