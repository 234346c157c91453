package session

import (
	"context"
	"errors"
	"testing"

	"raftplay/raft"
	"raftplay/raft/explore"
	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/search"
	"raftplay/tests/testenv"
)

// twoLeaders is a question whose answer is found at once if servers vote twice in a term.
var twoLeaders = Search{Branch: 1, Question: search.Question{Goal: "Election Safety", Moves: explore.Moves{Timeouts: 2}, Bounds: explore.Bounds{Terms: 2}}}

// endless is a question that nobody waits for the answer of: what it looks for does not happen soon.
var endless = Search{Branch: 1, Question: search.Question{Goal: "Log Matching", Moves: explore.Moves{Timeouts: 9, Heartbeats: 9, Crashes: 9, Commands: []string{"set x 1"}}}}

// searchAs has a visitor search in a session.
func searchAs(ctx context.Context, s *Session, who, key string, asked Search, tell func(search.Progress)) (answer search.Answer, err error) {
	err = s.hub.Work(ctx, who, func(w *Work) (err error) {
		answer, err = s.Search(ctx, w, key, asked, tell)
		return err
	})
	return answer, err
}

func silent(search.Progress) {}

// twiceVoting is a session whose servers vote for whoever asks.
func twiceVoting(t *testing.T, h *Hub) *Session { return without(t, h, "votesOncePerTerm") }

// without is a session in which a rule is off.
func without(t *testing.T, h *Hub, name string) *Session {
	t.Helper()
	config := sim.DefaultConfig()
	rule, err := raft.RuleNamed(name)
	if err != nil {
		t.Fatal(err)
	}
	config.SetRule(rule, false)
	s, _ := startAs(t, h, "owner", config)
	return s
}

// Whoever holds a key can ask. What is found can be played on a branch beside the one that was asked about, from the same
// event, and breaks there what was asked for.
func TestWhatIsFoundCanBePlayed(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := twiceVoting(t, h)
	for _, at := range []int{0, 3} {
		asked := twoLeaders
		asked.At = at
		answer, err := searchAs(t.Context(), s, "a", s.ViewKey, asked, silent)
		if err != nil || answer.Found == nil {
			t.Fatalf("from event %d: %v, %+v", at, err, answer)
		}
		p := attach(t, s, s.Key, nil)
		branch, length := 1, 3
		for i, m := range answer.Found.Actions {
			done, err := p.Do(Act{Branch: branch, At: &length, Beside: i == 0, Action: &m.Action})
			if err != nil || done.Length != m.Length {
				t.Fatalf("move %d, %+v: %v, %+v", i+1, m, err, done)
			}
			branch, length = done.Branch, done.Length
		}
		if all := infos(t, s); len(all) != branch || all[0].Length != 3 || all[branch-1].Parent != 1 || len(all[branch-1].Violations) == 0 {
			t.Errorf("%+v", all)
		}
	}
	if _, err := searchAs(t.Context(), s, "a", "x", twoLeaders, silent); api.CodeOf(err) != api.Rights {
		t.Errorf("without a key: %v", err)
	}
}

// A visitor has one search. Others go on meanwhile: they search, and act. Who leaves ends the search, and has
// room for the next.
func TestOneSearchForEachVisitor(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	s := twiceVoting(t, h)
	ctx, leave := context.WithCancel(t.Context())
	begun, ended := make(chan search.Progress, 1), make(chan error)
	go func() {
		_, err := searchAs(ctx, s, "a", s.Key, endless, func(p search.Progress) {
			select {
			case begun <- p:
			default:
			}
		})
		ended <- err
	}()
	<-begun
	if _, err := searchAs(t.Context(), s, "a", s.Key, twoLeaders, silent); api.CodeOf(err) != api.Rate || !errorSays(err, "cancel it, or wait") {
		t.Errorf("a second search: %v", err)
	}
	if answer, err := searchAs(t.Context(), s, "b", s.Key, twoLeaders, silent); err != nil || answer.Found == nil {
		t.Errorf("somebody else: %v, %+v", err, answer)
	}
	for _, who := range []string{"a", "b"} {
		_, p := startAs(t, h, who, sim.DefaultConfig())
		if _, err := p.Do(campaignAt(3)); err != nil {
			t.Errorf("%s cannot act: %v", who, err)
		}
	}
	leave() // and the next begins before this one has noticed it
	if _, err := searchAs(t.Context(), s, "a", s.Key, twoLeaders, silent); err != nil {
		t.Errorf("the next search: %v", err)
	}
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("who left is told %v", err)
	}
}

// paused begins an endless search that tells of itself all the time, and returns what has it pause or go on by a server, and then the first
// that it tells after that.
func paused(t *testing.T, h, by *Hub) (pause func(bool) search.Progress, told <-chan search.Progress, ended <-chan search.Answer) {
	t.Helper()
	s := twiceVoting(t, h)
	tells, ends := make(chan search.Progress), make(chan search.Answer, 1)
	go func() {
		answer, _ := searchAs(t.Context(), s, "a", s.Key, endless, func(p search.Progress) {
			select {
			case tells <- p:
			case <-t.Context().Done():
			}
		})
		ends <- answer
		close(tells)
	}()
	id := (<-tells).ID
	return func(paused bool) (p search.Progress) {
		if err := by.PauseSearch(id, paused); err != nil {
			t.Error(err)
		}
		for p = range tells {
			if p.Paused == paused {
				break
			}
		}
		return p
	}, tells, ends
}

// A paused search keeps its memory, but nobody's turn. Its time stands still, and it goes on from where it was.
func TestPausedSearches(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.PingEvery = 1 })
	defer h.Close()
	pause, told, _ := paused(t, h, h)
	rests := pause(true)
	if again := <-told; again.Moves != rests.Moves || again.Millis != rests.Millis || again.ID == "" {
		t.Errorf("it goes on: %+v, then %+v", rests, again)
	}
	if _, held := h.memory.Used("a"); held < rests.Bytes {
		t.Errorf("it has %d bytes, and is charged %d", rests.Bytes, held)
	}
	if on := pause(false); on.Moves < rests.Moves || on.States < rests.States {
		t.Errorf("it began again: %+v, then %+v", rests, on)
	}
}

// Nobody keeps memory for long by a search that is paused: it ends with what is known.
func TestSearchesThatArePausedForTooLong(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.SearchPause = 1 })
	defer h.Close()
	pause, _, ended := paused(t, h, h)
	id := pause(true).ID
	if answer := <-ended; answer.Ended != "pause" || answer.States == 0 || answer.Found != nil {
		t.Errorf("%+v", answer)
	}
	if err := h.PauseSearch(id, false); api.CodeOf(err) != api.NotFound || !errorSays(err, "it has ended") {
		t.Errorf("a search that is over: %v", err)
	}
	if _, held := h.memory.Used("a"); held > search.LeastBytes {
		t.Errorf("%d bytes are held after it", held)
	}
}

// A search takes its memory before it uses it, as everything does, and gives it back. When there is no more, it ends with what is known.
func TestSearchesHaveBounds(t *testing.T) {
	testenv.SkipIfShort(t)
	const room = 300 << 20
	for name, c := range map[string]struct {
		limit func(*api.Limits)
		ended string
	}{
		"states": {func(l *api.Limits) { l.SearchStates = 50_000 }, "memory"},
		"memory": {func(l *api.Limits) { l.AllEvents, l.SearchStates = room/eventBytes, 1e9 }, "memory"},
		"time":   {func(l *api.Limits) { l.Search = 1 }, "time"},
	} {
		h := newHub(c.limit)
		s := twiceVoting(t, h)
		_, before := h.memory.Used("a")
		most := int64(0)
		answer, err := searchAs(t.Context(), s, "a", s.Key, endless, func(search.Progress) {
			_, held := h.memory.Used("a")
			most = max(most, held)
		})
		if err != nil || answer.Ended != c.ended || answer.Found != nil {
			t.Errorf("%s: %v, %+v", name, err, answer)
		}
		if _, after := h.memory.Used("a"); after != before || most > room/2 {
			t.Errorf("%s: %d bytes are held after it, %d at most while it went on", name, after-before, most)
		}
		h.Close()
	}
}

// What lies deeper than there is room to try everything is found by chance, and nothing is left in it that is not needed.
func TestDeepSearchesGoOnByChance(t *testing.T) {
	testenv.SkipIfShort(t)
	h := newHub(func(l *api.Limits) { l.SearchStates = 60_000 })
	defer h.Close()
	asked := Search{Branch: 1, Question: search.Question{Goal: "Leader Completeness",
		Moves: explore.Moves{Timeouts: 2, Duplicates: 1, Commands: []string{"set x 1", "set x 2"}}, Bounds: explore.Bounds{Terms: 2, Log: 4}}}
	s := without(t, h, "keepsMatchingEntries")
	answer, err := searchAs(t.Context(), s, "a", s.Key, asked, silent)
	if err != nil || answer.Ended != "memory" || !answer.Chance || answer.Found == nil || answer.Found.Moves <= answer.Depth || answer.Found.Moves > 16 {
		t.Errorf("%v, %+v", err, answer)
	}
}

// What cannot be searched is said, and so is that a server makes no searches, or goes down.
func TestSearchesThatAreRejected(t *testing.T) {
	h := newHub(nil)
	s := twiceVoting(t, h)
	late, wrong, busy := twoLeaders, twoLeaders, twoLeaders
	late.At, wrong.Goal, busy.Moves.Crashes = 99, "{leaders: N-9}", 99
	for why, asked := range map[string]Search{"there is no event 99": late, "N-9": wrong, "crashes is 99": busy, "no branch 0": {}} {
		if _, err := searchAs(t.Context(), s, "a", s.Key, asked, silent); !errorSays(err, why) {
			t.Errorf("%s: %v", why, err)
		}
	}
	_, err := searchAs(t.Context(), s, "a", s.Key, endless, func(search.Progress) { go h.Close() })
	if !errorSays(err, "restarts") {
		t.Errorf("a server that goes down: %v", err)
	}
	off := newHub(func(l *api.Limits) { l.Search = 0 })
	defer off.Close()
	if _, err := searchAs(t.Context(), twiceVoting(t, off), "a", "", twoLeaders, silent); !errorSays(err, "makes no searches") {
		t.Errorf("a server without searches: %v", err)
	}
}
