package session

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/storage"
)

// failing is a scenario with a step that does much before it fails: it is never
// over.
const failing = `
title: A step that fails
timers: {mode: running}
steps:
  - timeout: N-1
  - expect: {leaders: N-1}
  - timed
  - crash: N-2
`

// open opens a store in a directory of the test.
func open(t testing.TB, dir string) storage.Store {
	t.Helper()
	store, err := openStore(dir)
	if err != nil {
		t.Fatal(err)
	}
	return store
}

// seen returns all that a new reader is shown of a session.
func seen(t testing.TB, s *Session) []string {
	t.Helper()
	r, welcome, err := s.Join("", s.ViewKey, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Leave()
	return append([]string{string(welcome)}, r.all()...)
}

// meddle does random things to a session: it acts, goes back, starts branches,
// names them and plays scripts on.
func meddle(t testing.TB, s *Session, seed uint64, requests int) {
	t.Helper()
	chance := rand.New(rand.NewPCG(seed, 0))
	r := attach(t, s, s.Key, nil)
	defer r.Leave()
	done := 0
	for range requests {
		var lengths []int
		if err := s.do(func() {
			for _, b := range s.branches {
				lengths = append(lengths, b.length())
			}
		}); err != nil {
			t.Fatal(err)
		}
		id := 1 + chance.IntN(len(lengths))
		at, fork := lengths[id-1], false
		if chance.IntN(5) == 0 {
			at, fork = chance.IntN(at+1), true
		}
		node := raft.NodeID(1 + chance.IntN(3))
		ask := func(a sim.Action) error {
			_, err := r.Do(Act{Branch: id, At: &at, Fork: fork, Action: &a})
			return err
		}
		var err error
		switch chance.IntN(9) {
		case 0, 1:
			err = ask(sim.Action{Do: sim.Campaign, Node: node})
		case 2:
			err = ask(sim.Action{Do: sim.RunPolicy, Policy: sim.Random})
		case 3:
			err = ask(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 500})
		case 4:
			err = ask(sim.Action{Do: sim.Ask, Node: node, Command: "add x 1"})
		case 5:
			err = ask([]sim.Action{{Do: sim.Crash, Node: node}, {Do: sim.Restart, Node: node}}[chance.IntN(2)])
		case 6:
			_, err = r.Do(NameBranch{Branch: id, Name: fmt.Sprint("name ", chance.IntN(100))})
		case 7:
			_, err = r.Do(PlayScript{Branch: id, To: OneStep})
		case 8:
			_, err = r.Do(PlayScript{Branch: id, To: OneSection})
		}
		if err == nil {
			done++
		}
	}
	if done < requests/4 {
		t.Fatalf("only %d of %d requests were carried out: the test says little", done, requests)
	}
}

// A session that is taken up again, after it was put away or in another process,
// shows the same bytes: events, branches, names, scripts, violations. It goes on,
// and is the same again.
func TestSessionsComeBackAsTheyWere(t *testing.T) {
	dir := t.TempDir()
	limits := api.DefaultLimits()
	limits.Moves, limits.Actions = 30, 1e6 // so that policies are cut
	h := hubOf(limits, open(t, dir))
	defer func() { h.Close() }()
	bug := sim.DefaultConfig()
	bug.Rules.VotesOncePerTerm = false
	running := sim.DefaultConfig()
	running.Timers.Running = true
	story := func(source string) func() (*Session, error) {
		return func() (*Session, error) {
			s, err := scenarios.Parse("own.yaml", []byte(source))
			if err != nil {
				return nil, err
			}
			return h.StartScenario(nil, s)
		}
	}
	begins := []func() (*Session, error){
		func() (*Session, error) { return h.Start(nil, sim.DefaultConfig()) },
		func() (*Session, error) { return h.Start(nil, bug) },
		func() (*Session, error) { return h.Start(nil, running) }, // no policy ends by itself
	}
	for _, name := range scenarios.List()[:4] {
		source, err := scenarios.Source(name)
		if err != nil {
			t.Fatal(err)
		}
		begins = append(begins, story(string(source)))
	}
	var ids []string
	for i, begin := range begins {
		s, err := begin()
		if err != nil {
			t.Fatal(err)
		}
		meddle(t, s, uint64(i), 60)
		ids = append(ids, s.ID)
	}
	for round := range 3 {
		for i, id := range ids {
			s, err := h.Session("", id)
			if err != nil {
				t.Fatal(err)
			}
			was := seen(t, s)
			s.end(api.Ending{Code: api.CloseEnded, Why: "put away"})
			<-s.over
			again, err := h.Session("", id)
			if err != nil {
				t.Fatalf("session %d: %v", i, err)
			}
			if now := seen(t, again); !slices.Equal(now, was) {
				t.Fatalf("session %d, round %d: it shows\n%s\nand showed\n%s", i, round, strings.Join(now, "\n"), strings.Join(was, "\n"))
			}
			if again.found != nil {
				t.Fatalf("session %d, round %d is the same, and would be kept as another one: %s", i, round, again.found)
			}
			meddle(t, again, uint64(100*round+i), 20)
		}
		h.Close()
		h = hubOf(limits, open(t, dir))
	}
}

// A step of a script that fails in its middle leaves what it did, also in a
// session that is taken up again.
func TestFailedStepsComeBack(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	story, err := scenarios.Parse("own.yaml", []byte(failing))
	if err != nil {
		t.Fatal(err)
	}
	s, r := lesson(t, h, story)
	if _, err := r.Do(PlayScript{Branch: 1, To: ToTheEnd}); err == nil || !strings.Contains(err.Error(), "it is not over after") {
		t.Fatalf("the script is played: %v", err)
	}
	r.Leave()
	was := seen(t, s)
	if !strings.Contains(was[0], `"step":2`) || len(was) < 10 {
		t.Fatalf("two steps and the third one's events are to be there: %d frames after %s", len(was), was[0])
	}
	s.end(api.Ending{Code: api.CloseEnded, Why: "put away"})
	<-s.over
	again, err := h.Session("", s.ID)
	if err != nil {
		t.Fatal(err)
	}
	if now := seen(t, again); !slices.Equal(now, was) {
		t.Errorf("it shows %q and showed %q", now, was)
	}
}

// So does what a script has played before a step that fails, if it brought no events.
func TestStepsWithoutEventsComeBack(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	story, err := scenarios.Parse("own.yaml", []byte("title: T\nsteps:\n  - expect: {roles: {N-1: follower}}\n  - restart: N-1\n"))
	if err != nil {
		t.Fatal(err)
	}
	s, r := lesson(t, h, story)
	if _, err := r.Do(PlayScript{Branch: 1, To: ToTheEnd}); !errorSays(err, "running already") {
		t.Fatalf("the script is played: %v", err)
	}
	r.Leave()
	was := seen(t, s)
	if now := seen(t, reopen(t, h, s)); !slices.Equal(now, was) || !strings.Contains(was[0], `"step":1`) {
		t.Errorf("it shows %q and showed %q", now, was)
	}
}

// Sessions that are taken up again count like others, each once, however many
// readers come back at the same time.
func TestLimitsOfSessionsThatComeBack(t *testing.T) {
	dir := t.TempDir()
	h := hubOf(api.DefaultLimits(), open(t, dir))
	first, second := start(t, h), start(t, h)
	h.Close()
	limits := api.DefaultLimits()
	limits.Sessions = 1
	h = hubOf(limits, open(t, dir))
	defer h.Close()
	found := make([]*Session, 16)
	var wait sync.WaitGroup
	for i := range found {
		wait.Go(func() { found[i], _ = h.Session("", first.ID) })
	}
	wait.Wait()
	for _, s := range found {
		if s == nil || s != found[0] {
			t.Fatalf("the readers find %p and %p", s, found[0])
		}
	}
	if places, _ := h.places.Used(""); places != 1 || len(h.sessions) != 1 {
		t.Errorf("%d places are taken, %d are live", places, len(h.sessions))
	}
	attach(t, found[0], found[0].Key, nil)
	if _, err := h.Session("", second.ID); api.CodeOf(err) != api.Limit || !errorSays(err, "1 sessions that are watched, which is the limit") {
		t.Errorf("a session too many: %v", err)
	}
	found[0].end(api.Ending{Code: api.CloseEnded, Why: "put away"})
	<-found[0].over
	if _, err := h.Session("", second.ID); err != nil {
		t.Errorf("there is room again: %v", err)
	}
	if _, err := h.Session("", "nothing"); api.CodeOf(err) != api.NotFound {
		t.Errorf("a session that never was: %v", err)
	}
}

// slowStore reads when it is told to.
type slowStore struct {
	storage.Store
	read chan struct{}
}

func (s *slowStore) Read(id string, from int) ([]byte, [][]byte, error) {
	<-s.read
	return s.Store.Read(id, from)
}

// Whoever may only watch a session asks for it again and again, without room for it, or with much else to do: its owner opens
// it all the same, and at once.
func TestNobodyKeepsAnOwnerOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		limits := api.DefaultLimits()
		limits.PerVisitor = 1
		store := &slowStore{must[storage.Store](t)(storage.Open("", 1<<20)), make(chan struct{}, 1)}
		h := hubOf(limits, store)
		defer h.Close()
		const greedy, owner = "192.0.2.1", "192.0.2.2"
		s := start(t, h)
		putAway := func(s *Session) {
			s.end(api.Ending{Code: api.CloseEnded, Why: "put away"})
			<-s.over
		}
		putAway(s)
		startAs(t, h, greedy, sim.DefaultConfig()) // all that it may have
		ask := func(who string) chan error {
			answer := make(chan error, 1)
			go func() {
				_, err := h.Session(who, s.ID)
				answer <- err
			}()
			synctest.Wait()
			return answer
		}
		first, second := ask(greedy), ask(owner)
		store.read <- struct{}{}
		if err := <-first; api.CodeOf(err) != api.Rate {
			t.Errorf("who has no room: %v", err)
		}
		store.read <- struct{}{}
		if err := <-second; err != nil {
			t.Errorf("its owner, at the same time: %v", err)
		}
		if s := h.live(s.ID); s != nil {
			putAway(s)
		}

		done := make(chan struct{})
		for range runtime.GOMAXPROCS(0) {
			go func() { _ = h.Work(t.Context(), greedy, func(*Work) error { <-done; return nil }) }()
		}
		synctest.Wait()
		first, second = ask(greedy), ask(owner)
		store.read <- struct{}{}
		synctest.Wait()
		select {
		case err := <-second:
			if err != nil {
				t.Errorf("its owner, while another one has much to do: %v", err)
			}
		default:
			t.Error("its owner waits for somebody else's turn")
		}
		close(done)
		close(store.read)
		<-first
	})
}

// A session has as many changes as the server keeps of one, and no more.
func TestSessionsHaveASize(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.SessionBytes = 100 })
	defer h.Close()
	s := start(t, h)
	r := attach(t, s, s.Key, nil)
	var err error
	named := 0
	for ; err == nil; named++ {
		_, err = r.Do(NameBranch{Branch: 1, Name: "a name"})
	}
	if api.CodeOf(err) != api.Limit || !errorSays(err, "go on from that link") || named > 5 {
		t.Errorf("after %d names: %v", named, err)
	}
	r.Leave()
	s = reopen(t, h, s)
	if _, err = attach(t, s, s.Key, nil).Do(NameBranch{Branch: 1, Name: "a name"}); api.CodeOf(err) != api.Limit {
		t.Errorf("taken up again: %v", err)
	}
}
