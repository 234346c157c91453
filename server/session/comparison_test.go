package session

import (
	"slices"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/server/api"
	"raftplay/server/link"
)

// startBranches starts a session with an election, a fork of it (branch 2), and a replay with pre-vote that skips an action (branch 3).
func startBranches(t *testing.T, h *Hub) *Session {
	t.Helper()
	s := must[*Session](t)(h.Start(nil, sim.DefaultConfig()))
	p := mustJoin(t, s, s.Key, nil)
	defer p.Leave()
	execute := func(r Request) int { return must[api.DoneFrame](t)(p.ExecuteRequest(r)).Length }
	forkPoint := execute(actRequest(1, 3, sim.Action{Do: sim.Timeout, Node: 1}))
	at := execute(actRequest(1, forkPoint, sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Count: 3}))
	execute(actRequest(1, at, sim.Action{Do: sim.Heartbeat, Node: 1}))
	execute(ApplyAction{Branch: 1, At: &forkPoint, Fork: true, Action: &sim.Action{Do: sim.Crash, Node: 2}})
	execute(Rerun{Branch: 1, Rules: map[string]bool{"preVote": true}})
	if s.branches[2].skipped == 0 {
		t.Fatal("the replay should skip the heartbeat")
	}
	s.branches[2].stopReason = "The replay reached a limit." // A link must carry this state too.
	return s
}

// shareComparison returns the run of a link to the end of branch id that shows branch other beside it.
func shareComparison(t *testing.T, s *Session, id, other int) link.Run {
	t.Helper()
	r := must[link.Run](t)(s.ExportLink(nil, s.ViewKey, id, s.branches[id-1].length()))
	r.Comparison = must[*link.Comparison](t)(s.ExportComparison(nil, s.ViewKey, id, other))
	r.Heading = link.Heading{Title: "Two runs", Note: "Compare them."}
	return must[link.Run](t)(link.Unpack(must[string](t)(r.Pack())))
}

func TestSharedComparisonOpensWithBothBranchesAndSurvivesARestart(t *testing.T) {
	source := newHubWithStore(api.DefaultLimits(), mustOpenStore(t, t.TempDir()))
	defer closeHub(source)
	s := startBranches(t, source)
	for _, pair := range [][2]int{{1, 2}, {2, 1}, {1, 3}, {3, 1}, {3, 2}} {
		r, dir := shareComparison(t, s, pair[0], pair[1]), t.TempDir()
		h := newHubWithStore(api.DefaultLimits(), mustOpenStore(t, dir))
		opened, cursor, err := h.StartRun(nil, r)
		if err != nil || cursor != r.Cursor {
			t.Fatalf("branches %v open at event %d instead of %d, with error %v", pair, cursor, r.Cursor, err)
		}
		branch, compared := opened.SharedBranchIDs(r)
		assertSameBranch(t, opened.branches[branch-1], s.branches[pair[0]-1])
		assertSameBranch(t, opened.branches[compared-1], s.branches[pair[1]-1])

		p := mustJoin(t, opened, opened.Key, nil)
		must[api.DoneFrame](t)(p.ExecuteRequest(actRequest(2, opened.branches[1].length(), sim.Action{Do: sim.Crash, Node: 3})))
		p.Leave()
		want := initialFrames(t, opened)
		closeHub(h)
		h = newHubWithStore(api.DefaultLimits(), mustOpenStore(t, dir))
		got := initialFrames(t, must[*Session](t)(h.Session(t.Context(), "", opened.ID)))
		closeHub(h)
		if !slices.Equal(got, want) || !strings.Contains(got[0], `"title":"Two runs","note":"Compare them."`) {
			t.Errorf("branches %v: frames after a restart = %q, want %q", pair, got, want)
		}
	}
}

func assertSameBranch(t *testing.T, got, want *branch) {
	t.Helper()
	if got.name != want.name || got.run.Config() != want.run.Config() {
		t.Errorf("branch %q opens as %q, or with other settings", want.name, got.name)
	}
	if seq := trace.FirstDifference(got.run.Journal(), want.run.Journal(), func() {}); seq != 0 {
		t.Errorf("branch %q differs at event %d", want.name, seq)
	}
	if (got.stopReason == "") != (want.stopReason == "") {
		t.Errorf("branch %q has the stop reason %q, want one like %q", want.name, got.stopReason, want.stopReason)
	}
}

func TestComparisonIsSubjectToTheServersLimits(t *testing.T) {
	h := newHubWithStore(api.DefaultLimits(), mustOpenStore(t, t.TempDir()))
	defer closeHub(h)
	s := startBranches(t, h)
	for _, pair := range [][2]int{{1, 1}, {1, 4}, {4, 1}, {1, -1}} {
		if _, err := s.ExportComparison(nil, s.Key, pair[0], pair[1]); err == nil {
			t.Errorf("branches %v were compared", pair)
		}
	}
	r := shareComparison(t, s, 1, 3)
	limits := api.DefaultLimits()
	limits.Branches = 1
	small := newHubWithStore(limits, mustOpenStore(t, t.TempDir()))
	defer closeHub(small)
	if _, _, err := small.StartRun(nil, r); !errorContains(err, "may have only one") {
		t.Errorf("a server without branches opened the link: %v", err)
	}

	limits = api.DefaultLimits()
	limits.Events = s.branches[0].run.Journal().Weight() + 1
	short := newHubWithStore(limits, mustOpenStore(t, t.TempDir()))
	defer closeHub(short)
	s = startBranches(t, short)
	if _, err := s.ExportComparison(nil, s.Key, 1, 3); !errorContains(err, "close it and share one branch") {
		t.Errorf("a server created a link that it cannot open: %v", err)
	}
}

func TestShiftsAlignTheNewerBranchWithTheOlderOne(t *testing.T) {
	replayed := [][2]int{{2, 5}}
	s := &Session{branches: []*branch{{id: 1}, {id: 2, parent: 1, shifts: replayed}, {id: 3, parent: 2}, {id: 4, parent: 1}}}
	for pair, want := range map[[2]int][][2]int{{1, 2}: replayed, {1, 3}: replayed, {2, 3}: nil, {1, 4}: nil, {3, 4}: {{5, 2}}} {
		if got := s.shiftsBetween(s.branches[pair[0]-1], s.branches[pair[1]-1]); !slices.Equal(got, want) {
			t.Errorf("branches %v have the shifts %v, want %v", pair, got, want)
		}
	}
}
