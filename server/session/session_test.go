package session

import (
	"encoding/json"
	"io"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"raftplay/raft/check"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/storage"
)

func newHub(change func(*api.Limits)) *Hub {
	limits := api.DefaultLimits()
	if change != nil {
		change(&limits)
	}
	store, err := openStore("")
	if err != nil {
		panic(err)
	}
	return hubOf(limits, store)
}

func hubOf(limits api.Limits, store storage.Store) *Hub {
	return NewHub(limits, NewMetrics(prometheus.NewRegistry()), slog.New(slog.NewTextHandler(io.Discard, nil)), store)
}

func start(t testing.TB, h *Hub) *Session {
	t.Helper()
	s, err := h.Start(nil, sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func attach(t testing.TB, s *Session, key string, have map[int]int) *Participant {
	t.Helper()
	r, _, err := s.Join("", key, have)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// lesson starts a session that follows a scenario, and lets its owner in.
func lesson(t testing.TB, h *Hub, story *scenarios.Scenario) (*Session, *Participant) {
	t.Helper()
	s, err := h.StartScenario(nil, story)
	if err != nil {
		t.Fatal(err)
	}
	return s, attach(t, s, s.Key, nil)
}

func (r *Participant) all() (frames []string) {
	r.Refresh()
	for f := r.Next(); f != nil; f = r.Next() {
		frames = append(frames, string(f))
	}
	return frames
}

// act asks for an action at an event of a branch.
func act(branch, at int, a sim.Action) Act { return Act{Branch: branch, At: &at, Action: &a} }

func campaignAt(at int) Act { return act(1, at, sim.Action{Do: sim.Campaign, Node: 1}) }

// A panic inside a session ends it, tells its readers, and harms no other. It is
// taken up again as it was before.
func TestPanicEndsOneSession(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	broken, other := start(t, h), start(t, h)
	reader := attach(t, broken, broken.ViewKey, nil)
	<-reader.Wake() // it is welcome
	if err := broken.do(func() { panic("a bug") }); err == nil {
		t.Error("what panicked is said to be done")
	}
	<-broken.over
	select {
	case <-reader.Wake():
	default:
		t.Error("the reader sleeps on")
	}
	reader.Refresh()
	if e := reader.Ending(); e == nil || e.Code != api.CloseRestart || !strings.Contains(e.Why, "broke") {
		t.Errorf("the reader is told %+v", e)
	}
	if again, err := h.Session("", broken.ID); err != nil || again == broken {
		t.Errorf("the session is not taken up again: %v", err)
	}
	if _, _, err := broken.Join("", broken.Key, nil); err != ErrOver {
		t.Errorf("the session still takes readers: %v", err)
	}
	reader.Leave()
	if _, err := attach(t, other, other.Key, nil).Do(campaignAt(3)); err != nil {
		t.Error(err)
	}
}

// A session that nobody watches ends; one that is watched may rest much longer.
func TestIdleSessionsEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newHub(func(l *api.Limits) { l.Idle, l.Abandoned = 10*time.Minute, 3*time.Hour })
		defer h.Close()
		alone, watched := start(t, h), start(t, h)
		reader := attach(t, watched, watched.Key, nil)
		live := func(s *Session) bool {
			synctest.Wait()
			return h.live(s.ID) != nil
		}
		time.Sleep(10*time.Minute - time.Second)
		if !live(alone) || !live(watched) {
			t.Fatal("a session ended before its time")
		}
		time.Sleep(time.Second)
		if live(alone) {
			t.Error("a session that nobody watches did not end")
		}
		time.Sleep(2 * time.Hour)
		if _, err := reader.Do(campaignAt(3)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(3*time.Hour - time.Second)
		if !live(watched) {
			t.Error("a session ended although it was used")
		}
		time.Sleep(time.Second)
		if live(watched) {
			t.Error("an abandoned session did not end")
		}
		reader.Refresh()
		if e := reader.Ending(); e == nil || e.Code != api.CloseEnded {
			t.Errorf("the reader is told %+v", e)
		}
	})
}

// When the last participant leaves, the short time begins.
func TestLeavingStartsTheIdleTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newHub(func(l *api.Limits) { l.Idle, l.Abandoned = time.Minute, time.Hour })
		defer h.Close()
		s := start(t, h)
		attach(t, s, s.Key, nil).Leave()
		time.Sleep(time.Minute)
		synctest.Wait()
		if h.live(s.ID) != nil {
			t.Error("the session did not end")
		}
	})
}

// A participant that was away gets everything in frames of bounded size; one that is
// up to date shares the frame of the latest events.
func TestParticipantsCatchUpInChunks(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	config := sim.DefaultConfig()
	config.Timers.Running = true
	s, err := h.Start(nil, config)
	if err != nil {
		t.Fatal(err)
	}
	actor, watcher := attach(t, s, s.Key, nil), attach(t, s, s.ViewKey, nil)
	actor.all()
	watcher.all()
	run := func(moves int) api.Done {
		t.Helper()
		done, err := actor.Do(act(1, s.branches[0].length(), sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: moves}))
		if err != nil {
			t.Fatal(err)
		}
		return done
	}
	run(1)
	if _, err := actor.Do(NameBranch{Branch: 1, Name: "brings no events"}); err != nil {
		t.Fatal(err)
	}
	actor.Refresh()
	watcher.Refresh()
	if a, b := actor.Next(), watcher.Next(); &a[0] != &b[0] {
		t.Error("two readers that lack the same events do not share a frame")
	}
	length := run(5000).Length
	for _, have := range []int{0, 3, 100, length - 1, length} {
		late := attach(t, s, s.ViewKey, map[int]int{1: have})
		at, frames := have, 0
		for _, text := range late.all() {
			var f struct {
				Is     string
				From   int
				Events []json.RawMessage
			}
			if err := json.Unmarshal([]byte(text), &f); err != nil {
				t.Fatal(err)
			}
			if f.Is != "events" {
				continue
			}
			if f.From != at || len(f.Events) == 0 || len(text) > chunkBytes {
				t.Fatalf("have %d: a frame of %d bytes with %d events after event %d, at %d", have, len(text), len(f.Events), f.From, at)
			}
			at += len(f.Events)
			frames++
		}
		if at != length || have == 0 && frames < 2 {
			t.Errorf("have %d: caught up to %d of %d in %d frames", have, at, length, frames)
		}
	}
}

// A participant cannot be told more than what was published when it looked.
func TestAnswerComesAfterItsEvents(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := start(t, h)
	r := attach(t, s, s.Key, nil)
	r.all()
	if _, err := r.Do(campaignAt(3)); err != nil {
		t.Fatal(err)
	}
	frames := r.all()
	if len(frames) != 2 || !strings.HasPrefix(frames[0], `{"is":"events","branch":1,"from":3,`) || !strings.HasPrefix(frames[1], `{"is":"branch"`) {
		t.Errorf("after the answer the reader lacks %q", frames)
	}
}

// A participant is told first what the session is, and what its key allows.
func TestWelcome(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := start(t, h)
	limits := h.Limits
	limits.Kept = 0 // this store ends with the server
	for i, key := range []string{s.Key, s.ViewKey} {
		_, text, err := s.Join("", key, nil)
		if err != nil {
			t.Fatal(err)
		}
		want := api.Welcome{Is: "welcome", Version: 1, Engine: sim.Newest().Version, Session: s.ID, May: api.MayWatch, Config: sim.SettingsOf(sim.DefaultConfig()),
			Branches: []api.BranchInfo{{ID: 1, Name: "main", Length: 3, Violations: []check.ToldViolation{}, Warnings: []check.ToldWarning{}, Last: true}}, Viewers: i + 1, Limits: limits}
		if key == s.Key {
			want.May, want.ViewKey = api.MayAct, s.ViewKey
		} else {
			want.MayNot = watching
		}
		if string(text) != string(api.Encode(want)) {
			t.Errorf("the welcome is\n%s, want\n%s", text, api.Encode(want))
		}
	}
}

// A session has as many participants as it may, and room again when one has left.
func TestLimitOfViewers(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Viewers = 2 })
	defer h.Close()
	s := start(t, h)
	first, _ := attach(t, s, s.Key, nil), attach(t, s, s.Key, nil)
	for range 2 {
		if _, _, err := s.Join("", s.Key, nil); api.CodeOf(err) != api.Limit || !errorSays(err, "2 viewers, which is the limit") {
			t.Errorf("a third one of two: %v", err)
		}
	}
	first.Leave()
	attach(t, s, s.Key, nil).Leave()
}

// A participant hears of all that changes about a branch: its name, its length, and
// whether it was acted on last.
func TestBranchesTellWhatChanges(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := start(t, h)
	r := attach(t, s, s.Key, nil)
	r.all()
	for _, c := range []struct {
		request Request
		want    []string
	}{
		{NameBranch{Branch: 1, Name: "mine"}, []string{`{"id":1,"name":"mine","parent":0,"at":0,"length":3,"violations":[],"warnings":[],"last":true}`}},
		{campaignAt(3), []string{`{"id":1,"name":"mine","parent":0,"at":0,"length":6,"violations":[],"warnings":[],"last":true}`}},
		{Act{Branch: 1, At: new(int), Fork: true, Action: &sim.Action{Do: sim.Crash, Node: 2}}, []string{
			`{"id":1,"name":"mine","parent":0,"at":0,"length":6,"violations":[],"warnings":[],"last":false}`,
			`{"id":2,"name":"branch 2","parent":1,"at":3,"length":4,"violations":[],"warnings":[],"last":true}`}},
	} {
		if _, err := r.Do(c.request); err != nil {
			t.Fatal(err)
		}
		var told []string
		for _, frame := range r.all() {
			if is, found := strings.CutPrefix(frame, `{"is":"branch","branch":`); found {
				told = append(told, strings.TrimSuffix(is, "}"))
			}
		}
		if !slices.Equal(told, c.want) {
			t.Errorf("after %+v it is told\n%s, want\n%s", c.request, strings.Join(told, "\n"), strings.Join(c.want, "\n"))
		}
	}
}

// Participants hear a little later how many they are, and once for all that come and go
// together.
func TestParticipantsHearOfEachOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newHub(nil)
		defer h.Close()
		s := start(t, h)
		r := attach(t, s, s.Key, nil)
		after := func(wait time.Duration) string {
			time.Sleep(wait)
			synctest.Wait()
			select {
			case <-r.Wake():
				return strings.Join(r.all(), " ")
			default:
				return ""
			}
		}
		after(time.Minute)
		others := []*Participant{attach(t, s, s.ViewKey, nil), attach(t, s, s.ViewKey, nil)}
		if now := after(viewersEvery); now != `{"is":"viewers","count":3}` {
			t.Errorf("two have come: %s", now)
		}
		others[0].Leave()
		if now := after(viewersEvery - 1); now != "" {
			t.Errorf("one leaves: at once it hears %s", now)
		}
		others[1].Leave()
		if now := after(viewersEvery); now != `{"is":"viewers","count":1}` {
			t.Errorf("both have left: %s", now)
		}
	})
}

// Ids and keys are long, and never the same.
func TestKeysAreUnguessable(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	seen := map[string]bool{}
	for range 50 {
		s := start(t, h)
		for _, secret := range []string{s.ID, s.Key, s.ViewKey} {
			if len(secret) < 26 || seen[secret] { // 26 characters of base 32: 130 bits
				t.Fatalf("secret %q", secret)
			}
			seen[secret] = true
		}
	}
}

// A policy that moves among thousands of waiting messages is cut sooner than one
// among a few: its session stays quick, and so do the others.
func TestCrowdedPoliciesAreCutSooner(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	config := sim.DefaultConfig()
	config.Nodes, config.Timers.Running, config.Timers.Heartbeat = 9, true, 1
	s, err := h.Start(nil, config)
	if err != nil {
		t.Fatal(err)
	}
	r := attach(t, s, s.Key, nil)
	at := config.Nodes
	act := func(a sim.Action) int {
		t.Helper()
		done, err := r.Do(act(1, at, a))
		if err != nil {
			t.Fatal(err)
		}
		at = done.Length
		actions := s.branches[0].run.Actions()
		return actions[len(actions)-1].Count
	}
	act(sim.Action{Do: sim.Campaign, Node: 1})
	act(sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 40})
	long := &sim.Until{When: sim.Passed, Ms: 60_000}
	few := act(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: long})
	act(sim.Action{Do: sim.SetLinks, Links: &sim.Links{LatencyMin: 60_000, LatencyMax: 60_000}})
	act(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: long, Count: 2000})
	crowded := act(sim.Action{Do: sim.RunPolicy, Policy: sim.Random})
	if few != h.Limits.Moves || crowded == 0 || crowded >= few {
		t.Errorf("among few messages there were %d moves, among thousands %d", few, crowded)
	}
}
