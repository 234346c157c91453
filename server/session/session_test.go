package session

import (
	"encoding/json"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/raft/engine"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/why/checklist"
	"raftplay/scenarios/lang"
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
	return newHubWithStore(limits, store)
}

func newHubWithStore(limits api.Limits, store storage.Store) *Hub {
	return NewHub(Options{Limits: limits, Log: slog.New(slog.DiscardHandler), Store: store})
}

// closeHub closes h and then its store.
func closeHub(h *Hub) {
	h.Close()
	h.Store.(storage.Store).Close()
}

func startSession(t testing.TB, h *Hub) *Session {
	t.Helper()
	s, err := h.Start(nil, sim.DefaultConfig())
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func mustJoin(t testing.TB, s *Session, key string, have map[int]int) *Participant {
	t.Helper()
	r, _, err := s.Join(t.Context(), "", key, have)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// startLesson starts a session from scenario and joins it as the owner.
func startLesson(t testing.TB, h *Hub, scenario *lang.Scenario) (*Session, *Participant) {
	t.Helper()
	s, err := h.StartScenario(nil, scenario)
	if err != nil {
		t.Fatal(err)
	}
	return s, mustJoin(t, s, s.Key, nil)
}

func (r *Participant) readFrames() (frames []string) {
	r.Refresh()
	for f := r.Next(); f != nil; f = r.Next() {
		frames = append(frames, string(f))
	}
	return frames
}

// actRequest returns a request to apply a at event at of a branch.
func actRequest(branch, at int, a sim.Action) ApplyAction {
	return ApplyAction{Branch: branch, At: &at, Action: &a}
}

func campaignAt(at int) ApplyAction { return actRequest(1, at, sim.Action{Do: sim.Campaign, Node: 1}) }

// A panic ends only the affected session and notifies its participants. The session can then be
// reloaded.
func TestPanicEndsOneSession(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	broken, other := startSession(t, h), startSession(t, h)
	reader := mustJoin(t, broken, broken.ViewKey, nil)
	<-reader.Wake() // Consume the wakeup from joining.
	if err := broken.runInEventLoop(func() { panic("a bug") }); err == nil {
		t.Error("do returned no error after a panic")
	}
	<-broken.done
	select {
	case <-reader.Wake():
	default:
		t.Error("the participant was not woken")
	}
	reader.Refresh()
	if e := reader.CloseReason(); e == nil || e.Code != api.CloseRestart || !strings.Contains(e.Message, "internal error") {
		t.Errorf("unexpected close reason: %+v", e)
	}
	if reloaded, err := h.Session(t.Context(), "", broken.ID); err != nil || reloaded == broken {
		t.Errorf("the session was not reloaded: %v", err)
	}
	if _, _, err := broken.Join(t.Context(), "", broken.Key, nil); err != api.ErrUnloaded {
		t.Errorf("joining the ended session: error = %v, want ErrUnloaded", err)
	}
	reader.Leave()
	if _, err := mustJoin(t, other, other.Key, nil).ExecuteRequest(campaignAt(3)); err != nil {
		t.Error(err)
	}
}

// A session without participants is unloaded after the idle timeout, and a session with
// participants after the longer inactive timeout.
func TestIdleSessionsAreUnloaded(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		h := newHub(func(l *api.Limits) { l.IdleTimeout, l.InactiveTimeout = 10*time.Minute, 3*time.Hour })
		defer closeHub(h)
		alone, watched := startSession(t, h), startSession(t, h)
		reader := mustJoin(t, watched, watched.Key, nil)
		live := func(s *Session) bool {
			synctest.Wait()
			return h.loadedSession(s.ID) != nil
		}
		time.Sleep(10*time.Minute - time.Second)
		if !live(alone) || !live(watched) {
			t.Fatal("a session was unloaded before its timeout")
		}
		time.Sleep(time.Second)
		if live(alone) {
			t.Error("a session without participants was not unloaded")
		}
		time.Sleep(2 * time.Hour)
		if _, err := reader.ExecuteRequest(campaignAt(3)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(3*time.Hour - time.Second)
		if !live(watched) {
			t.Error("a session was unloaded even though it was used")
		}
		time.Sleep(time.Second)
		if live(watched) {
			t.Error("an inactive session was not unloaded")
		}
		reader.Refresh()
		if e := reader.CloseReason(); e == nil || e.Code != api.CloseEnded {
			t.Errorf("close reason = %+v, want CloseEnded", e)
		}
	})
}

func TestLastLeaveStartsIdleTimeout(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		h := newHub(func(l *api.Limits) { l.IdleTimeout, l.InactiveTimeout = time.Minute, time.Hour })
		defer closeHub(h)
		s := startSession(t, h)
		mustJoin(t, s, s.Key, nil).Leave()
		time.Sleep(time.Minute)
		synctest.Wait()
		if h.loadedSession(s.ID) != nil {
			t.Error("the session was not unloaded")
		}
	})
}

// A participant that is behind catches up in frames of bounded size, and participants that are up
// to date share one cached frame.
func TestParticipantsCatchUpInChunks(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	config := sim.DefaultConfig()
	config.Timers.Running = true
	s, err := h.Start(nil, config)
	if err != nil {
		t.Fatal(err)
	}
	actor, watcher := mustJoin(t, s, s.Key, nil), mustJoin(t, s, s.ViewKey, nil)
	actor.readFrames()
	watcher.readFrames()
	run := func(steps int) api.DoneFrame {
		t.Helper()
		done, err := actor.ExecuteRequest(actRequest(1, s.branches[0].length(), sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: steps}))
		if err != nil {
			t.Fatal(err)
		}
		return done
	}
	run(1)
	if _, err := actor.ExecuteRequest(RenameBranch{Branch: 1, Name: "brings no events"}); err != nil {
		t.Fatal(err)
	}
	actor.Refresh()
	watcher.Refresh()
	if a, b := actor.Next(), watcher.Next(); &a[0] != &b[0] {
		t.Error("two participants that need the same events do not share a frame")
	}
	length := run(5000).Length
	for _, have := range []int{0, 3, 100, length - 1, length} {
		late := mustJoin(t, s, s.ViewKey, map[int]int{1: have})
		at, frames := have, 0
		for _, text := range late.readFrames() {
			var f struct {
				Type   string
				From   int
				Events []json.RawMessage
			}
			if err := json.Unmarshal([]byte(text), &f); err != nil {
				t.Fatal(err)
			}
			if f.Type != "events" {
				continue
			}
			if f.From != at || len(f.Events) == 0 || len(text) > maxEventFrameBytes {
				t.Fatalf("starting from %d: got a frame of %d bytes with %d events after event %d, at position %d", have, len(text), len(f.Events), f.From, at)
			}
			at += len(f.Events)
			frames++
		}
		if at != length || have == 0 && frames < 2 {
			t.Errorf("starting from %d: caught up to event %d of %d in %d frames", have, at, length, frames)
		}
	}
}

// A request's events are published before Do returns, so the response can never overtake them.
func TestEventsArePublishedBeforeResponse(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startSession(t, h)
	r := mustJoin(t, s, s.Key, nil)
	r.readFrames()
	if _, err := r.ExecuteRequest(campaignAt(3)); err != nil {
		t.Fatal(err)
	}
	frames := r.readFrames()
	if len(frames) != 2 || !strings.HasPrefix(frames[0], `{"type":"events","branch":1,"from":3,`) || !strings.HasPrefix(frames[1], `{"type":"branch"`) {
		t.Errorf("frames after Do = %q, want an events frame and a branch frame", frames)
	}
}

func TestWelcomeDescribesSessionAndPermission(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startSession(t, h)
	limits := h.Limits
	if !*usePostgres {
		limits.Retention = 0 // An in-memory store has no retention period.
	}
	for i, key := range []string{s.Key, s.ViewKey} {
		_, text, err := s.Join(t.Context(), "", key, nil)
		if err != nil {
			t.Fatal(err)
		}
		want := api.Welcome{
			Type:            "welcome",
			Version:         2,
			BehaviorVersion: sim.LatestVersion().Version,
			Session:         s.ID,
			Permission:      api.MayWatch,
			Config:          sim.SettingsOf(sim.DefaultConfig()),
			Branches: []api.BranchInfo{{ID: 1, Name: "main", Length: 3, Violations: []invariant.ViolationJSON{}, Warnings: []invariant.WarningJSON{}, Last: true,
				Hint: checklist.Hint{Text: "Click N-1 and choose Time out, or press Play."}}},
			Viewers:         i + 1,
			Limits:          limits,
			Implementations: engine.Names(),
		}
		if key == s.Key {
			want.Permission, want.ViewKey = api.MayAct, s.ViewKey
		} else {
			want.ReadOnlyReason = viewOnlyReason
		}
		if string(text) != string(api.Encode(want)) {
			t.Errorf("welcome frame:\n%s\nwant:\n%s", text, api.Encode(want))
		}
	}
}

// A full session rejects new participants until a participant leaves.
func TestViewerLimitIsEnforced(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(func(l *api.Limits) { l.Viewers = 2 })
	defer closeHub(h)
	s := startSession(t, h)
	first, _ := mustJoin(t, s, s.Key, nil), mustJoin(t, s, s.Key, nil)
	for range 2 {
		if _, _, err := s.Join(t.Context(), "", s.Key, nil); api.CodeOf(err) != api.LimitReached || !errorContains(err, "its limit of 2 viewers") {
			t.Errorf("third participant: error = %v, want a limit error", err)
		}
	}
	first.Leave()
	mustJoin(t, s, s.Key, nil).Leave()
}

// Participants receive a branch frame whenever a branch's name, length or "last" flag changes.
func TestBranchChangesAreBroadcast(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startSession(t, h)
	r := mustJoin(t, s, s.Key, nil)
	r.readFrames()
	for _, c := range []struct {
		request Request
		want    []string
	}{
		{RenameBranch{Branch: 1, Name: "mine"},
			[]string{
				`{"id":1,"name":"mine","parent":0,"forkPoint":0,"length":3,"violations":[],` +
					`"warnings":[],"last":true,"hint":{"text":"Click N-1 and choose Time out, or press Play."}}`,
			}},
		{campaignAt(3), []string{
			`{"id":1,"name":"mine","parent":0,"forkPoint":0,"length":6,"violations":[],` +
				`"warnings":[],"last":true,"hint":{"text":"Click a message to deliver it, or press Deliver all."}}`,
		}},
		{ApplyAction{Branch: 1, At: new(int), Fork: true, Action: &sim.Action{Do: sim.Crash, Node: 2}}, []string{
			`{"id":1,"name":"mine","parent":0,"forkPoint":0,"length":6,"violations":[],` +
				`"warnings":[],"last":false,"hint":{"text":"Click a message to deliver it, or press Deliver all."}}`,
			`{"id":2,"name":"branch 2","parent":1,"forkPoint":3,"length":4,"violations":[],"warnings":[],` +
				`"last":true,"hint":{"text":"Click N-1 and choose Time out to hold an election without N-2."}}`}},
	} {
		if _, err := r.ExecuteRequest(c.request); err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, frame := range r.readFrames() {
			if payload, found := strings.CutPrefix(frame, `{"type":"branch","branch":`); found {
				got = append(got, strings.TrimSuffix(payload, "}"))
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("branch frames after %+v:\n%s\nwant:\n%s", c.request, strings.Join(got, "\n"), strings.Join(c.want, "\n"))
		}
	}
}

// Changes in the viewer count are sent after a short delay, and changes within that delay are
// merged.
func TestViewerCountUpdatesAreBatched(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		h := newHub(nil)
		defer closeHub(h)
		s := startSession(t, h)
		r := mustJoin(t, s, s.Key, nil)
		after := func(wait time.Duration) string {
			time.Sleep(wait)
			synctest.Wait()
			select {
			case <-r.Wake():
				return strings.Join(r.readFrames(), " ")
			default:
				return ""
			}
		}
		after(time.Minute)
		others := []*Participant{mustJoin(t, s, s.ViewKey, nil), mustJoin(t, s, s.ViewKey, nil)}
		if frames := after(viewerCountDelay); frames != `{"type":"viewers","count":3}` {
			t.Errorf("after two joins: got %s", frames)
		}
		others[0].Leave()
		if frames := after(viewerCountDelay - 1); frames != "" {
			t.Errorf("a frame was sent before the delay elapsed: %s", frames)
		}
		others[1].Leave()
		if frames := after(viewerCountDelay); frames != `{"type":"viewers","count":1}` {
			t.Errorf("after two leaves: got %s", frames)
		}
	})
}

func TestKeysAreUnguessable(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	seen := map[string]bool{}
	for range 50 {
		s := startSession(t, h)
		for _, secret := range []string{s.ID, s.Key, s.ViewKey} {
			if len(secret) < 26 || seen[secret] { // 26 base32 characters hold 130 bits.
				t.Fatalf("secret %q is too short or was repeated", secret)
			}
			seen[secret] = true
		}
	}
}

// A policy stops sooner among thousands of pending messages, because each step costs more there.
func TestPolicyStopsSoonerWithManyPendingMessages(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	config := sim.DefaultConfig()
	config.Nodes, config.Timers.Running, config.Timers.Heartbeat = 9, true, 1
	s, err := h.Start(nil, config)
	if err != nil {
		t.Fatal(err)
	}
	r := mustJoin(t, s, s.Key, nil)
	at := config.Nodes
	act := func(a sim.Action) int {
		t.Helper()
		done, err := r.ExecuteRequest(actRequest(1, at, a))
		if err != nil {
			t.Fatal(err)
		}
		at = done.Length
		actions := s.branches[0].run.Actions()
		return actions[len(actions)-1].Count
	}
	act(sim.Action{Do: sim.Campaign, Node: 1})
	act(sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 40})
	long := &sim.StopCondition{When: sim.Elapsed, Ms: 60_000}
	few := act(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: long})
	act(sim.Action{Do: sim.SetNetwork, Network: sim.Network{LatencyMin: 60_000, LatencyMax: 60_000}.Settings()})
	act(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: long, Count: 2000})
	crowded := act(sim.Action{Do: sim.RunPolicy, Policy: sim.Random})
	if few != h.Limits.PolicySteps || crowded == 0 || crowded >= few {
		t.Errorf("the policy took %d steps with few pending messages and %d with thousands", few, crowded)
	}
}
