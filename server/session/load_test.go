package session

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/storage"
)

// endlessStepSource is a scenario whose third step produces many events and then fails, because it
// never finishes.
const endlessStepSource = `
title: A step that fails
timers: {mode: running}
steps:
  - timeout: N-1
  - expect: {leaders: N-1}
  - timed
  - crash: N-2
`

// mustOpenStore opens the store for dir, or a new temporary store if dir is empty.
func mustOpenStore(t testing.TB, dir string) storage.Store {
	t.Helper()
	store, err := openStore(dir)
	if err != nil {
		t.Fatal(err)
	}
	return store
}

// initialFrames returns all frames that a new participant receives from s.
func initialFrames(t testing.TB, s *Session) []string {
	t.Helper()
	r, welcome, err := s.Join(t.Context(), "", s.ViewKey, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Leave()
	return append([]string{string(welcome)}, r.readFrames()...)
}

// sendRandomRequests sends random actions, forks, renames and scenario steps to a session.
func sendRandomRequests(t testing.TB, s *Session, seed uint64, requests int) {
	t.Helper()
	rng := rand.New(rand.NewPCG(seed, 0))
	r := mustJoin(t, s, s.Key, nil)
	defer r.Leave()
	done := 0
	for range requests {
		var lengths []int
		if err := s.runInEventLoop(func() {
			for _, b := range s.branches {
				lengths = append(lengths, b.length())
			}
		}); err != nil {
			t.Fatal(err)
		}
		id := 1 + rng.IntN(len(lengths))
		at, fork := lengths[id-1], false
		if rng.IntN(5) == 0 {
			at, fork = rng.IntN(at+1), true
		}
		node := raft.NodeID(1 + rng.IntN(3))
		apply := func(a sim.Action) error {
			_, err := r.ExecuteRequest(ApplyAction{Branch: id, At: &at, Fork: fork, Action: &a})
			return err
		}
		var err error
		switch rng.IntN(9) {
		case 0, 1:
			if err = apply(sim.Action{Do: sim.Campaign, Node: node}); s.config.Implementation != nil { // etcd has no forced elections.
				err = apply(sim.Action{Do: sim.Timeout, Node: node})
			}
		case 2:
			err = apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Random})
		case 3:
			err = apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 500})
		case 4:
			err = apply(sim.Action{Do: sim.Request, Node: node, Command: "add x 1"})
		case 5:
			err = apply([]sim.Action{{Do: sim.Crash, Node: node}, {Do: sim.Restart, Node: node}}[rng.IntN(2)])
		case 6:
			_, err = r.ExecuteRequest(RenameBranch{Branch: id, Name: fmt.Sprint("name ", rng.IntN(100))})
		case 7:
			_, err = r.ExecuteRequest(PlayScript{Branch: id, To: OneStep})
		case 8:
			_, err = r.ExecuteRequest(PlayScript{Branch: id, To: OneSection})
		}
		if err == nil {
			done++
		}
	}
	if done < requests/4 {
		t.Fatalf("only %d of %d requests succeeded, so the test is ineffective", done, requests)
	}
}

// A session that is reloaded after an eviction or a restart sends exactly the same frames, and this
// remains true after further changes.
func TestReloadedSessionIsIdentical(t *testing.T) {
	dir := t.TempDir()
	limits := api.DefaultLimits()
	limits.PolicySteps, limits.RequestRate = 30, 1e6 // The low step limit cuts policies short.
	h := newHubWithStore(limits, mustOpenStore(t, dir))
	defer func() { closeHub(h) }()
	bug := sim.DefaultConfig()
	bug.Rules.VotesOncePerTerm = false
	running := sim.DefaultConfig()
	running.Timers.Running = true
	fromSource := func(source string) func() (*Session, error) {
		return func() (*Session, error) {
			s, err := lang.Parse("own.yaml", []byte(source))
			if err != nil {
				return nil, err
			}
			return h.StartScenario(nil, s)
		}
	}
	starters := []func() (*Session, error){
		func() (*Session, error) { return h.Start(nil, sim.DefaultConfig()) },
		func() (*Session, error) { return h.Start(nil, bug) },
		func() (*Session, error) { return h.Start(nil, running) }, // With running timers, no policy ends on its own.
	}
	for _, name := range scenarios.List()[:4] {
		source, err := scenarios.Source(name)
		if err != nil {
			t.Fatal(err)
		}
		starters = append(starters, fromSource(string(source)))
	}
	starters = append(starters,
		func() (*Session, error) { return h.Start(nil, etcdConfig(t)) },
		fromSource("title: T\nimplementation: etcd-prevote\nsteps: [timeout: N-1, drain, request: {node: N-1, command: set x 1}, drain, compact: N-1]\n"))
	var ids []string
	for i, begin := range starters {
		s, err := begin()
		if err != nil {
			t.Fatal(err)
		}
		sendRandomRequests(t, s, uint64(i), 60)
		ids = append(ids, s.ID)
	}
	for round := range 3 {
		for i, id := range ids {
			s, err := h.Session(t.Context(), "", id)
			if err != nil {
				t.Fatal(err)
			}
			want := initialFrames(t, s)
			s.closeWithReason(api.CloseReason{Code: api.CloseEnded, Message: "evicted"})
			<-s.done
			reloaded, err := h.Session(t.Context(), "", id)
			if err != nil {
				t.Fatalf("session %d: %v", i, err)
			}
			if got := initialFrames(t, reloaded); !slices.Equal(got, want) {
				t.Fatalf("session %d, round %d: frames after reloading:\n%s\nwant:\n%s", i, round, strings.Join(got, "\n"), strings.Join(want, "\n"))
			}
			if reloaded.isDiverged {
				t.Fatalf("session %d, round %d: an identical replay made the session read-only", i, round)
			}
			sendRandomRequests(t, reloaded, uint64(100*round+i), 20)
		}
		closeHub(h)
		h = newHubWithStore(limits, mustOpenStore(t, dir))
	}
}

// The events of a scenario step that fails partway are stored and reloaded.
func TestPartialStepSurvivesReload(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	scenario, err := lang.Parse("own.yaml", []byte(endlessStepSource))
	if err != nil {
		t.Fatal(err)
	}
	s, r := startLesson(t, h, scenario)
	if _, err := r.ExecuteRequest(PlayScript{Branch: 1, To: ToTheEnd}); err == nil || !strings.Contains(err.Error(), "still running after") {
		t.Fatalf("error = %v, want the step limit error", err)
	}
	r.Leave()
	want := initialFrames(t, s)
	if !strings.Contains(want[0], `"step":2`) || len(want) < 10 {
		t.Fatalf("want two finished steps and the events of the third, got %d frames after %s", len(want), want[0])
	}
	s.closeWithReason(api.CloseReason{Code: api.CloseEnded, Message: "evicted"})
	<-s.done
	reloaded, err := h.Session(t.Context(), "", s.ID)
	if err != nil {
		t.Fatal(err)
	}
	if got := initialFrames(t, reloaded); !slices.Equal(got, want) {
		t.Errorf("frames after reloading = %q, want %q", got, want)
	}
}

// Scenario progress before a failed step is stored even if it produced no events.
func TestStepWithoutEventsSurvivesReload(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	scenario, err := lang.Parse("own.yaml", []byte("title: T\nsteps:\n  - expect: {roles: {N-1: follower}}\n  - restart: N-1\n"))
	if err != nil {
		t.Fatal(err)
	}
	s, r := startLesson(t, h, scenario)
	if _, err := r.ExecuteRequest(PlayScript{Branch: 1, To: ToTheEnd}); !errorContains(err, "already running") {
		t.Fatalf("error = %v, want the restart step to fail", err)
	}
	r.Leave()
	want := initialFrames(t, s)
	if got := initialFrames(t, reopen(t, h, s)); !slices.Equal(got, want) || !strings.Contains(want[0], `"step":1`) {
		t.Errorf("frames after reloading = %q, want %q", got, want)
	}
}

// A session is loaded only once, however many clients load it concurrently.
func TestConcurrentLookupsLoadOneCopy(t *testing.T) {
	dir := t.TempDir()
	h := newHubWithStore(api.DefaultLimits(), mustOpenStore(t, dir))
	first := startSession(t, h)
	closeHub(h)
	h = newHubWithStore(api.DefaultLimits(), mustOpenStore(t, dir))
	defer closeHub(h)
	found := make([]*Session, 16)
	var wait sync.WaitGroup
	for i := range found {
		wait.Go(func() { found[i], _ = h.Session(t.Context(), "", first.ID) })
	}
	wait.Wait()
	for _, s := range found {
		if s == nil || s != found[0] {
			t.Fatalf("concurrent lookups returned different sessions: %p and %p", s, found[0])
		}
	}
	if _, err := h.Session(t.Context(), "", "nothing"); api.CodeOf(err) != api.NotFound {
		t.Errorf("unknown session: error = %v, want not found", err)
	}
}

// A session rejects changes once it reaches the storage limit, also after reloading.
func TestSessionStorageLimitIsEnforced(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.SessionBytes = 100 })
	defer closeHub(h)
	s := startSession(t, h)
	r := mustJoin(t, s, s.Key, nil)
	var err error
	renames := 0
	for ; err == nil; renames++ {
		_, err = r.ExecuteRequest(RenameBranch{Branch: 1, Name: "a name"})
	}
	if api.CodeOf(err) != api.LimitReached || !errorContains(err, "continue from that link") || renames > 5 {
		t.Errorf("after %d renames: error = %v, want the storage limit error", renames, err)
	}
	r.Leave()
	s = reopen(t, h, s)
	if _, err = mustJoin(t, s, s.Key, nil).ExecuteRequest(RenameBranch{Branch: 1, Name: "a name"}); api.CodeOf(err) != api.LimitReached {
		t.Errorf("after reloading: error = %v, want a limit error", err)
	}
}
