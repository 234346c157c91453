package session

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/link"
)

// What cannot be done is answered with the reason, and changes nothing.
func TestWhatCannotBeDone(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := start(t, h)
	r := attach(t, s, s.Key, nil)
	name := func(text string) Request { return NameBranch{Branch: 1, Name: text} }
	was := seen(t, s)
	for _, c := range []struct {
		request Request
		code    api.Code
		why     string
	}{
		{NameBranch{Branch: 0, Name: "x"}, api.Impossible, "there is no branch 0: the session has 1"},
		{NameBranch{Branch: 2, Name: "x"}, api.Impossible, "there is no branch 2: the session has 1"},
		{campaignAt(-1), api.Stale, "there is no event -1 to act at"},
		{campaignAt(4), api.Stale, "there is no event 4 to act at"},
		{campaignAt(2), api.Stale, "the run has moved on to event 3"},
		{act(1, 3, sim.Action{Do: sim.Heartbeat, Node: 1}), api.Impossible, "N-1 is no leader"},
		{act(1, 3, sim.Action{Do: sim.Ask, Node: 1, Command: "join N-10"}), api.Impossible, "this server allows no more"},
		{PlayScript{Branch: 1, To: OneStep}, api.Impossible, `branch "main" follows no script`},
		{name(" \t"), api.Impossible, "1 to 60 printable characters"},
		{name(strings.Repeat("ä", 61)), api.Impossible, "1 to 60 printable characters"},
		{name("a\x1fb"), api.Impossible, "1 to 60 printable characters"},
		{name("a\x7fb"), api.Impossible, "1 to 60 printable characters"},
		{name("a\xffb"), api.Impossible, "1 to 60 printable characters"},
		{name("ma\u200bin"), api.Impossible, "none that nobody sees"},
		{name("\u202eniam"), api.Impossible, "none that nobody sees"},
		{act(1, 3, sim.Action{Do: sim.Begin, Title: "\u202eniam"}), api.Impossible, `"\u202eniam" has characters that nobody sees`},
		{act(1, 3, sim.Action{Do: sim.Ask, Node: 1, Command: "set x a" + strings.Repeat("\u0301", 9)}), api.Impossible, "too many marks on a letter"},
	} {
		if _, err := r.Do(c.request); api.CodeOf(err) != c.code || !errorSays(err, c.why) {
			t.Errorf("%+v: %v, want %q", c.request, err, c.why)
		}
	}
	if now := seen(t, s); !slices.Equal(now, was) {
		t.Errorf("it shows %q and showed %q", now, was)
	}
	for _, fits := range []string{"a", strings.Repeat("ä", 60), "a b"} {
		if _, err := r.Do(name(fits)); err != nil {
			t.Errorf("%q: %v", fits, err)
		}
	}
}

// A script is played on to a place that there is, until it is over.
func TestHowFarScriptsArePlayed(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	story, err := scenarios.Parse("own.yaml", []byte("title: T\nsteps:\n  - campaign: N-1\n  - drain\n"))
	if err != nil {
		t.Fatal(err)
	}
	s, r := lesson(t, h, story)
	if _, err := r.Do(PlayScript{Branch: 1, To: "half"}); api.CodeOf(err) != api.Frame || !errorSays(err, "it must be step, section or end") {
		t.Errorf("half of it: %v", err)
	}
	if _, err := r.Do(PlayScript{Branch: 1, To: ToTheEnd}); err != nil || !infos(t, s)[0].Script.Done {
		t.Errorf("to the end: %v, %+v", err, infos(t, s)[0].Script)
	}
	if _, err := r.Do(PlayScript{Branch: 1, To: OneStep}); api.CodeOf(err) != api.Impossible || !errorSays(err, "played to its end") {
		t.Errorf("behind its end: %v", err)
	}
}

// A branch has as many events as it may, and those who act go on from an earlier one.
func TestLimitOfEvents(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Events = 6 })
	defer h.Close()
	s := start(t, h)
	acts(t, s, 1, sim.Action{Do: sim.Campaign, Node: 1})
	r := attach(t, s, s.Key, nil)
	if _, err := r.Do(campaignAt(6)); api.CodeOf(err) != api.Limit || !errorSays(err, "the run has 6 events") {
		t.Errorf("a seventh event of six: %v", err)
	}
	forks(t, s, 1, 3, sim.Action{Do: sim.Campaign, Node: 2})
}

// Requests come at a rate, with some at once; a session that allows less than one per
// second allows the first.
func TestLimitOfRequestsPerSecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for perSecond, atOnce := range map[float64]int{0.1: 1, 5: 10} {
			h := newHub(func(l *api.Limits) { l.Actions = perSecond })
			s := start(t, h)
			r := attach(t, s, s.Key, nil)
			done := func() (n int) {
				for ; n < 100; n++ {
					if _, err := r.Do(NameBranch{Branch: 1, Name: "a name"}); api.CodeOf(err) == api.Rate {
						break
					}
				}
				return n
			}
			if first := done(); first != atOnce {
				t.Errorf("%g per second: %d at once, want %d", perSecond, first, atOnce)
			}
			time.Sleep(time.Duration(float64(time.Second) / perSecond))
			if later := done(); later != 1 {
				t.Errorf("%g per second: %d more after the time of one", perSecond, later)
			}
			h.Close()
		}
	})
}

// An action needs its place: a frame that lacks one of them is not acted on.
func TestActionsNeedTheirPlace(t *testing.T) {
	at := 3
	for _, c := range []struct {
		act  Act
		good bool
	}{{Act{Action: &timeout, At: &at}, true}, {Act{Action: &timeout}, false}, {Act{At: &at}, false}} {
		if err := c.act.Check(); (err == nil) != c.good || err != nil && api.CodeOf(err) != api.Frame {
			t.Errorf("%+v: %v", c.act, err)
		}
	}
}

var digest = regexp.MustCompile(`"digest":"[\w-]+"`)

// What is kept of a change has this form for good: later versions read it.
func TestWhatIsKeptOfChanges(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := start(t, h)
	r := attach(t, s, s.Key, nil)
	for _, request := range []Request{NameBranch{Branch: 1, Name: " mine "}, campaignAt(3), Act{Branch: 1, At: new(int), Fork: true, Action: &sim.Action{Do: sim.Crash, Node: 2}}} {
		if _, err := r.Do(request); err != nil {
			t.Fatal(err)
		}
	}
	_, changes, err := h.Store.Read(s.ID, 0)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{
		`{"v":2,"branch":1,"name":"mine","length":3}`,
		`{"v":2,"branch":1,"action":{"do":"campaign","node":1},"length":6,"digest":"?"}`,
		`{"v":2,"branch":1,"fork":0,"action":{"do":"crash","node":2},"length":4,"digest":"?"}`,
	} {
		if got := digest.ReplaceAllString(string(changes[i]), `"digest":"?"`); got != want {
			t.Errorf("%s\nis kept, want\n%s", got, want)
		}
	}
}

// The longest run that a link can carry can be played again, and no longer one.
func TestLongestRunThatIsPlayedAgain(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := begin(t, h)
	apply := func(times int) {
		if err := s.do(func() {
			b := s.branches[0]
			for i := range times {
				if err := b.run.Apply(upAndDown(i)); err != nil {
					t.Error(err)
				}
			}
			b.record(nil)
		}); err != nil {
			t.Fatal(err)
		}
	}
	apply(link.MaxActions)
	if _, err := playAgain(t, s, 1, map[string]bool{"preVote": true}); err != nil {
		t.Error(err)
	}
	apply(1)
	if _, err := playAgain(t, s, 1, map[string]bool{"preVote": true}); api.CodeOf(err) != api.Limit || !errorSays(err, "the run has 50001 actions: one of at most 50000") {
		t.Errorf("one action more: %v", err)
	}
}
