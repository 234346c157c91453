package session

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/storage/storagetest"
	"raftplay/tests/testenv"
)

func passTime(ms int64) sim.Action {
	return sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: ms}}
}

// extend applies a at the end of the first branch, and returns the frames that p then receives.
func extend(t *testing.T, p *Participant, a sim.Action) []string {
	t.Helper()
	if _, err := p.ExecuteRequest(actRequest(1, p.session.view.Load().branches[0].length(), a)); err != nil {
		t.Fatal(err)
	}
	return p.readFrames()
}

// startLongRun returns the owner of a session with timers on and enough events to release.
func startLongRun(t *testing.T, h *Hub) *Participant {
	t.Helper()
	s := startSession(t, h)
	p := mustJoin(t, s, s.Key, nil)
	for _, a := range []sim.Action{startTimers, passTime(3000), clientRequest, passTime(4000)} {
		extend(t, p, a)
	}
	return p
}

// releasesHistory asks s to release its history, and reports whether it has no events left in memory.
func releasesHistory(s *Session) bool {
	err := s.runInEventLoop(func() { s.releaseHistory() })
	return err == nil && s.view.Load().branches[0].events.Len() == 0
}

// Every operation gives the same result whether or not the session has released its history.
func TestReleasingHistoryChangesNoResult(t *testing.T) {
	for name, operation := range map[string]func(*testing.T, *Participant) any{
		"extend": func(t *testing.T, p *Participant) any { return extend(t, p, passTime(7000)) },
		"join":   func(t *testing.T, p *Participant) any { return initialFrames(t, p.session)[1:] },
		"resume": func(t *testing.T, p *Participant) any {
			return mustJoin(t, p.session, p.session.Key, map[int]int{1: 700}).readFrames()
		},
		"fork": func(t *testing.T, p *Participant) any {
			at := 100
			return must[api.DoneFrame](t)(p.ExecuteRequest(ApplyAction{Branch: 1, At: &at, Fork: true, Action: &timeout}))
		},
		"rerun": func(t *testing.T, p *Participant) any {
			return must[api.DoneFrame](t)(p.ExecuteRequest(Rerun{Branch: 1, Rules: map[string]bool{"preVote": true}}))
		},
		"export": func(t *testing.T, p *Participant) any {
			extend(t, p, passTime(100))
			return must[[]byte](t)(p.session.ExportScenario(nil, p.session.Key, 1))
		},
	} {
		t.Run(name, func(t *testing.T) {
			runWithFakeClock(t, func(t *testing.T) {
				h := newHub(nil)
				defer closeHub(h)
				want := fmt.Sprint(operation(t, startLongRun(t, h)))
				p := startLongRun(t, h)
				if !releasesHistory(p.session) {
					t.Fatal("the history was not released")
				}
				if got := fmt.Sprint(operation(t, p)); got != want {
					t.Errorf("the result after the release is %.300s, want %.300s", got, want)
				}
			})
		})
	}
}

func TestHistoryIsKeptForALaggingViewer(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		h := newHub(nil)
		defer closeHub(h)
		s := startLongRun(t, h).session
		viewer := mustJoin(t, s, s.ViewKey, nil)
		if releasesHistory(s) {
			t.Fatal("the history was released before a viewer received it")
		}
		viewer.readFrames()
		if !releasesHistory(s) {
			t.Error("the history was not released after the viewer caught up")
		}
	})
}

func TestReplicaWithoutHistoryFollowsAFork(t *testing.T) {
	runWithFakeClock(t, func(t *testing.T) {
		replicas := newReplicas(t, 2, &storagetest.SharedStore{})
		viewer := startLongRun(t, replicas[0])
		if !releasesHistory(viewer.session) {
			t.Fatal("the history was not released")
		}
		other := must[*Session](t)(replicas[1].Session(t.Context(), "", viewer.session.ID))
		mustFork(t, other, 1, 100, timeout)
		waitForEvents(t, viewer, 2, branchLengths(t, other)[1])
	})
}

// Lessons, challenges and runs with timers off give the same frames if they release their history before every request.
func TestReleasingHistoryBeforeEveryRequestChangesNoFrame(t *testing.T) {
	testenv.SkipIfSample(t)
	skipOnPostgres(t, storeIndependent)
	const setup = "title: A\nnodes: 3\nsteps:\n- repeat: {count: 300, steps: [pause: N-3, resume: N-3]}\n- timeout: N-1\n"
	for name, rest := range map[string]string{
		"timers off": "",
		"lesson":     "- drain\n- expect: {always: {log: {N-1: same as N-1}}}\n- timeout: N-2\n- drain\n- expect: {leaders: N-2}\n",
		"challenge": `challenge: {difficulty: 1, goal: g, conditions: [{description: d, expect: {term: {N-1: 99}}}],
  allowed: {timeout: any}, stars: [1, 2, 3], successMessage: s, solution: [timeout: N-1]}`,
	} {
		t.Run(name, func(t *testing.T) {
			h := newHub(func(l *api.Limits) { l.RequestRate = 1e6 })
			defer closeHub(h)
			scenario := must[*lang.Scenario](t)(lang.Parse("a.yaml", []byte(setup+rest)))
			kept, keeper := startLesson(t, h, scenario)
			released, releaser := startLesson(t, h, scenario)
			random := rand.New(rand.NewPCG(1, 1))
			for i := range 750 {
				var r Request = PlayScript{Branch: 1, To: OneStep}
				if b := kept.branches[0]; !b.followsScript() {
					r = actRequest(1, b.length(), randomAction(random, b.run.Journal().Last()))
				}
				if i > 600 {
					_ = released.runInEventLoop(released.branches[0].releaseHistory) // The next request reports a failure.
				}
				_, wantErr := keeper.ExecuteRequest(r)
				_, gotErr := releaser.ExecuteRequest(r)
				want, got := eventsAndLastInfo(keeper), eventsAndLastInfo(releaser)
				if fmt.Sprint(gotErr) != fmt.Sprint(wantErr) || got != want {
					t.Fatalf("request %d returned %v and sent %.500s, want %v and %.500s", i, gotErr, got, wantErr, want)
				}
			}
		})
	}
}

// eventsAndLastInfo returns the new events frames of p and the metadata of its first branch. Restoring a
// history repeats the metadata, so the other frames cannot be compared.
func eventsAndLastInfo(p *Participant) string {
	events := slices.DeleteFunc(p.readFrames(), func(frame string) bool { return !strings.HasPrefix(frame, `{"type":"events"`) })
	return fmt.Sprint(events, string(p.view.branches[0].infoFrame))
}
