package session

import (
	"context"
	"errors"
	"sync"
	"testing"

	"raftplay/raft"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/search"
	"raftplay/tests/testenv"
)

// twoLeadersSearch finds a counterexample quickly if nodes can vote twice in a term.
var twoLeadersSearch = SearchRequest{
	Branch:  1,
	Request: search.Request{Goal: "Election Safety", Budget: modelcheck.Budget{Timeouts: 2}, Bounds: modelcheck.Bounds{Terms: 2}},
}

// endlessSearch is a search that does not finish within the duration of a test.
var endlessSearch = SearchRequest{
	Branch:  1,
	Request: search.Request{Goal: "Log Matching", Budget: modelcheck.Budget{Timeouts: 9, Heartbeats: 9, Crashes: 9, Commands: []string{"set x 1"}}},
}

// searchAs runs a search as a job for clientIP.
func searchAs(
	ctx context.Context, s *Session, clientIP fairshare.Owner, key string, request SearchRequest, onProgress func(search.Progress),
) (answer search.Response, err error) {
	err = s.hub.RunJob(ctx, clientIP, func(w *Job) (err error) {
		answer, err = s.Search(ctx, w, key, request, nil, onProgress)
		return err
	})
	return answer, err
}

func ignoreProgress(search.Progress) {}

// startWithDoubleVoting starts a session in which nodes can vote more than once per term.
func startWithDoubleVoting(t *testing.T, h *Hub) *Session {
	return startWithoutRule(t, h, "votesOncePerTerm")
}

// startWithoutRule starts a session with the named rule turned off.
func startWithoutRule(t *testing.T, h *Hub, name string) *Session {
	t.Helper()
	config := sim.DefaultConfig()
	rule, err := raft.RuleByName(name)
	if err != nil {
		t.Fatal(err)
	}
	config.SetRule(rule, false)
	s, _ := startAs(t, h, "owner", config)
	return s
}

// A viewer can run a search. Playing the counterexample on a new branch from the same event
// reproduces the violation.
func TestCounterexampleCanBePlayed(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s := startWithDoubleVoting(t, h)
	for _, at := range []int{0, 3} {
		request := twoLeadersSearch
		request.At = at
		answer, err := searchAs(t.Context(), s, "a", s.ViewKey, request, ignoreProgress)
		if err != nil || answer.Trace == nil {
			t.Fatalf("search from event %d: got %v, %+v; want a counterexample", at, err, answer)
		}
		p := mustJoin(t, s, s.Key, nil)
		branch, length := 1, 3
		for i, m := range answer.Trace.Actions {
			done, err := p.ExecuteRequest(ApplyAction{Branch: branch, At: &length, ForceFork: i == 0, Action: &m.Action})
			if err != nil || done.Length != m.Length {
				t.Fatalf("step %d (%+v): got %v, %+v", i+1, m, err, done)
			}
			branch, length = done.Branch, done.Length
		}
		if all := branchInfos(t, s); len(all) != branch || all[0].Length != 3 || all[branch-1].Parent != 1 || len(all[branch-1].Violations) == 0 {
			t.Errorf("%+v", all)
		}
	}
	if _, err := searchAs(t.Context(), s, "a", "x", twoLeadersSearch, ignoreProgress); api.CodeOf(err) != api.Forbidden {
		t.Errorf("invalid key: error = %v", err)
	}
}

// A search does not block its session, and stops when its client leaves.
func TestSearchCanBeCanceled(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	s := startWithDoubleVoting(t, h)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	p := mustJoinAsEditor(t, s)
	_, err := searchAs(ctx, s, "a", s.Key, endlessSearch, func(search.Progress) {
		if _, err := p.ExecuteRequest(RenameBranch{Branch: 1, Name: "searched"}); err != nil {
			t.Errorf("a request during the search returned %v", err)
		}
		cancel()
	})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("error = %v, want context.Canceled", err)
	}
}

func TestPreemptedSearchReportsAPartialResult(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	s, preempted := startWithDoubleVoting(t, h), make(chan struct{})
	preempt := sync.OnceFunc(func() { close(preempted) })
	err := h.RunJob(t.Context(), "a", func(job *Job) error {
		answer, err := s.Search(t.Context(), job, s.Key, endlessSearch, preempted, func(search.Progress) { preempt() })
		if answer.StopReason != "busy" {
			t.Errorf("the stop reason is %q, want busy", answer.StopReason)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

// A search ends with a partial result at its state, memory or time limit.
func TestSearchStopsAtLimits(t *testing.T) {
	testenv.SkipIfShort(t)
	for name, c := range map[string]struct {
		limit func(*api.Limits)
		ended string
	}{
		"states": {func(l *api.Limits) { l.SearchStates = 50_000 }, "memory"},
		"memory": {func(l *api.Limits) { l.SearchBytes, l.SearchStates = 15<<20, 1e9 }, "memory"},
		"time":   {func(l *api.Limits) { l.SearchTime = 1 }, "time"},
	} {
		h := newHub(c.limit)
		s := startWithDoubleVoting(t, h)
		answer, err := searchAs(t.Context(), s, "a", s.Key, endlessSearch, ignoreProgress)
		if err != nil || answer.StopReason != c.ended || answer.Trace != nil {
			t.Errorf("%s limit: got %v, %+v", name, err, answer)
		}
		closeHub(h)
	}
}

// If breadth-first search runs out of memory, randomized search finds the deeper counterexample and
// shrinks it.
func TestSearchFallsBackToRandomSearch(t *testing.T) {
	testenv.SkipIfShort(t)
	h := newHub(func(l *api.Limits) { l.SearchStates = 60_000 })
	defer closeHub(h)
	request := SearchRequest{Branch: 1, Request: search.Request{Goal: "Leader Completeness",
		Budget: modelcheck.Budget{Timeouts: 2, Duplicates: 1, Commands: []string{"set x 1", "set x 2"}}, Bounds: modelcheck.Bounds{Terms: 2, Log: 4}}}
	s := startWithoutRule(t, h, "keepsMatchingEntries")
	answer, err := searchAs(t.Context(), s, "a", s.Key, request, ignoreProgress)
	if err != nil || answer.StopReason != "memory" || !answer.Random || answer.Trace == nil || answer.Trace.Steps <= answer.Depth || answer.Trace.Steps > 16 {
		t.Errorf("got %v, %+v; want a short counterexample from randomized search", err, answer)
	}
}

// A search fails with a specific error if the request is invalid, the server shuts down or searches
// are disabled.
func TestInvalidSearchIsRejected(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	s := startWithDoubleVoting(t, h)
	late, wrong, busy := twoLeadersSearch, twoLeadersSearch, twoLeadersSearch
	late.At, wrong.Goal, busy.Budget.Crashes = 99, "{leaders: N-9}", 99
	for wantErr, request := range map[string]SearchRequest{"event 99 does not exist": late, "N-9": wrong, "crashes is 99": busy, "branch 0 does not exist": {}} {
		if _, err := searchAs(t.Context(), s, "a", s.Key, request, ignoreProgress); !errorContains(err, wantErr) {
			t.Errorf("want error %q, got %v", wantErr, err)
		}
	}
	_, err := searchAs(t.Context(), s, "a", s.Key, endlessSearch, func(search.Progress) { go closeHub(h) })
	if !errorContains(err, "is restarting") {
		t.Errorf("search during shutdown: error = %v", err)
	}
	off := newHub(func(l *api.Limits) { l.SearchTime = 0 })
	defer closeHub(off)
	_, err = searchAs(t.Context(), startWithDoubleVoting(t, off), "a", "", twoLeadersSearch, ignoreProgress)
	if !errorContains(err, "model checker is disabled") {
		t.Errorf("search on a server that disables searches: error = %v", err)
	}
}
