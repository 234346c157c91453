package session

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/storage"
)

// An invalid request returns a specific error and leaves the session unchanged.
func TestInvalidRequestIsRejected(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	s := startSession(t, h)
	r := mustJoin(t, s, s.Key, nil)
	name := func(text string) Request { return RenameBranch{Branch: 1, Name: text} }
	before := initialFrames(t, s)
	for _, c := range []struct {
		request Request
		code    api.Code
		wantErr string
	}{
		{RenameBranch{Branch: 0, Name: "x"}, api.NotFound, "branch 0 does not exist (the session has 1)"},
		{RenameBranch{Branch: 2, Name: "x"}, api.NotFound, "branch 2 does not exist (the session has 1)"},
		{campaignAt(-1), api.Stale, "event -1 does not exist"},
		{campaignAt(4), api.Stale, "event 4 does not exist"},
		{campaignAt(2), api.Stale, "the run has advanced to event 3"},
		{actRequest(1, 3, sim.Action{Do: sim.Heartbeat, Node: 1}), api.Refused, "N-1 is not a leader"},
		{actRequest(1, 3, sim.Action{Do: sim.Request, Node: 1, Command: "join N-10"}), api.Refused, "beyond the limit"},
		{PlayScript{Branch: 1, To: OneStep}, api.Refused, `branch "main" does not follow a scenario`},
		{name(" \t"), api.Refused, "1 to 60 printable characters"},
		{name(strings.Repeat("ä", 61)), api.Refused, "1 to 60 printable characters"},
		{name("a\x1fb"), api.Refused, "1 to 60 printable characters"},
		{name("a\x7fb"), api.Refused, "1 to 60 printable characters"},
		{name("a\xffb"), api.Refused, "1 to 60 printable characters"},
		{name("ma\u200bin"), api.Refused, "no invisible characters"},
		{name("\u202eniam"), api.Refused, "no invisible characters"},
		{actRequest(1, 3, sim.Action{Do: sim.BeginSection, Title: "\u202eniam"}), api.Refused, `"\u202eniam" contains invisible characters`},
		{actRequest(1, 3, sim.Action{Do: sim.Request, Node: 1, Command: "set x a" + strings.Repeat("\u0301", 9)}), api.Refused, "too many combining marks"},
	} {
		if _, err := r.ExecuteRequest(c.request); api.CodeOf(err) != c.code || !errorContains(err, c.wantErr) {
			t.Errorf("request %+v: error = %v, want %q", c.request, err, c.wantErr)
		}
	}
	if after := initialFrames(t, s); !slices.Equal(after, before) {
		t.Errorf("the session changed: got frames %q, want %q", after, before)
	}
	for _, fits := range []string{"a", strings.Repeat("ä", 60), "a b"} {
		if _, err := r.ExecuteRequest(name(fits)); err != nil {
			t.Errorf("valid name %q was rejected: %v", fits, err)
		}
	}
}

func TestPlayScriptRejectsUnknownExtentAndFinishedScenario(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	scenario, err := lang.Parse("own.yaml", []byte("title: T\nsteps:\n  - campaign: N-1\n  - drain\n"))
	if err != nil {
		t.Fatal(err)
	}
	s, r := startLesson(t, h, scenario)
	if _, err := r.ExecuteRequest(PlayScript{Branch: 1, To: "half"}); api.CodeOf(err) != api.Malformed || !errorContains(err, "expected step, section or end") {
		t.Errorf("unknown extent: error = %v", err)
	}
	if _, err := r.ExecuteRequest(PlayScript{Branch: 1, To: ToTheEnd}); err != nil || !branchInfos(t, s)[0].Script.Done {
		t.Errorf("playing to the end: error %v, progress %+v", err, branchInfos(t, s)[0].Script)
	}
	if _, err := r.ExecuteRequest(PlayScript{Branch: 1, To: OneStep}); api.CodeOf(err) != api.Refused || !errorContains(err, "already finished") {
		t.Errorf("playing past the end: error = %v", err)
	}
}

// A branch at the event limit rejects actions, but it can still be forked at an earlier event.
func TestEventLimitIsEnforced(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(func(l *api.Limits) { l.Events = 6 })
	defer closeHub(h)
	s := startSession(t, h)
	mustAct(t, s, 1, sim.Action{Do: sim.Campaign, Node: 1})
	r := mustJoin(t, s, s.Key, nil)
	if _, err := r.ExecuteRequest(campaignAt(6)); api.CodeOf(err) != api.LimitReached || !errorContains(err, "reached its limit with 6 events") {
		t.Errorf("action at the limit: error = %v", err)
	}
	mustFork(t, s, 1, 3, sim.Action{Do: sim.Campaign, Node: 2})
}

// The rate limit allows a burst of twice the rate per second, and always at least one request.
func TestRequestRateIsLimited(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		for perSecond, burst := range map[float64]int{0.1: 1, 5: 10} {
			h := newHub(func(l *api.Limits) { l.RequestRate = perSecond })
			s := startSession(t, h)
			r := mustJoin(t, s, s.Key, nil)
			done := func() (n int) {
				for ; n < 100; n++ {
					if _, err := r.ExecuteRequest(RenameBranch{Branch: 1, Name: "a name"}); api.CodeOf(err) == api.RateLimited {
						break
					}
				}
				return n
			}
			if first := done(); first != burst {
				t.Errorf("%g per second: burst = %d, want %d", perSecond, first, burst)
			}
			time.Sleep(time.Duration(float64(time.Second) / perSecond))
			if later := done(); later != 1 {
				t.Errorf("%g per second: %d requests were allowed after one interval, want 1", perSecond, later)
			}
			closeHub(h)
		}
	})
}

func TestActRequiresActionAndPosition(t *testing.T) {
	at := 3
	for _, c := range []struct {
		act   ApplyAction
		valid bool
	}{{ApplyAction{Action: &timeout, At: &at}, true}, {ApplyAction{Action: &timeout}, false}, {ApplyAction{At: &at}, false}} {
		if err := c.act.Validate(); (err == nil) != c.valid || err != nil && api.CodeOf(err) != api.Malformed {
			t.Errorf("request %+v: unexpected validation result: %v", c.act, err)
		}
	}
}

var digestField = regexp.MustCompile(`"digest":"[\w-]+"`)

// The stored form of a change is frozen, because later versions must be able to read it.
func TestStoredChangeFormatIsStable(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startSession(t, h)
	r := mustJoin(t, s, s.Key, nil)
	for _, request := range []Request{
		RenameBranch{Branch: 1, Name: " mine "},
		campaignAt(3),
		ApplyAction{Branch: 1, At: new(int), Fork: true, Action: &sim.Action{Do: sim.Crash, Node: 2}},
	} {
		if _, err := r.ExecuteRequest(request); err != nil {
			t.Fatal(err)
		}
	}
	_, changes, err := h.Store.Read(s.ID, storage.At(0))
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{
		`{"version":3,"branch":1,"name":"mine","length":3}`,
		`{"version":3,"branch":1,"action":{"do":"campaign","node":1},"length":6,"digest":"?"}`,
		`{"version":3,"branch":1,"fork":0,"action":{"do":"crash","node":2},"length":4,"digest":"?"}`,
	} {
		if got := digestField.ReplaceAllString(string(changes[i]), `"digest":"?"`); got != want {
			t.Errorf("stored change:\n%s\nwant:\n%s", got, want)
		}
	}
}

// A run can be rerun only if its actions fit in a link.
func TestRerunIsLimitedToLinkSize(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	s := startEmptyScenario(t, h)
	apply := func(times int) {
		if err := s.runInEventLoop(func() {
			b := s.branches[0]
			for i := range times {
				if err := b.run.Apply(crashOrRestart(i)); err != nil {
					t.Error(err)
				}
			}
			b.processNewEvents(nil)
		}); err != nil {
			t.Fatal(err)
		}
	}
	apply(link.MaxActions)
	if _, err := rerun(t, s, 1, map[string]bool{"preVote": true}); err != nil {
		t.Error(err)
	}
	apply(1)
	_, err := rerun(t, s, 1, map[string]bool{"preVote": true})
	if api.CodeOf(err) != api.LimitReached || !errorContains(err, "the run has 50001 actions, but at most 50000") {
		t.Errorf("one action over the limit: error = %v", err)
	}
}
