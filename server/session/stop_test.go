package session

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"raftplay/raft/sim"
	"raftplay/raft/why/checklist"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
)

const attacker = "192.0.2.66"

// countingContext is a context that counts the calls of Err, which [Job.Yield] calls once.
type countingContext struct {
	context.Context
	yields *int
}

func (c countingContext) Err() error {
	*c.yields++
	return c.Context.Err()
}

// countYields runs do as a job, and returns how often it yields.
func countYields(t *testing.T, h *Hub, do func(*Job) error) (yields int) {
	t.Helper()
	err := h.RunJob(t.Context(), attacker, func(job *Job) error {
		job.ctx = countingContext{job.ctx, &yields}
		return do(job)
	})
	if err != nil {
		t.Fatal(err)
	}
	return yields
}

// Each source has a placeholder for a condition that is checked after every event.
const (
	challengeWithCondition = `title: A
nodes: 5
steps: [timeout: N-2]
challenge: {difficulty: 1, goal: g, conditions: [{description: d, expect: %s}, {description: e, expect: {term: {N-1: 99}}}],
  allowed: {timeout: any}, stars: [1, 2, 3], successMessage: s, solution: [timeout: N-1]}`
	taskWithCondition = `title: A
nodes: 5
steps:
  - task: {goal: g, conditions: [{description: d, expect: %s}, {description: e, expect: {term: {N-1: 99}}}],
      allowed: {timeout: any}, solution: [timeout: N-1]}`
	lessonWithCondition = "title: A\nnodes: 5\nsteps: [timeout: N-1, expect: {always: %s}]"
)

func TestConditionsYieldForEachBindingOfTheirVariables(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	const minYields = 5 * 4 * 5 // The bindings of A and B, for each of the five events of a timeout.
	play := PlayScript{Branch: 1, To: ToTheEnd}
	timeoutAt := func(b *branch) Request { return actRequest(1, b.length(), sim.Action{Do: sim.Timeout, Node: 1}) }
	actOnTask := func(b *branch) Request {
		return ActOnTask{Branch: 1, At: b.script.Progress.Tasks[0].Event, Action: &sim.Action{Do: sim.Timeout, Node: 1}}
	}
	rerun := func(*branch) Request { return Rerun{Branch: 1, Rules: map[string]bool{"preVote": true}} }
	for _, c := range []struct {
		name, source string
		request      func(*branch) Request // request follows the script, which is measured instead if request is nil.
	}{
		{"a challenge's goal", challengeWithCondition, timeoutAt},
		{"a task's goal", taskWithCondition, actOnTask},
		{"a task's solution", taskWithCondition, nil},
		{"an expectation", lessonWithCondition, nil},
		{"a rerun", lessonWithCondition, rerun},
	} {
		measure := func(condition string) int {
			s, p := startLesson(t, h, must[*lang.Scenario](t)(lang.Parse("a.yaml", fmt.Appendf(nil, c.source, condition))))
			var r Request = play
			if c.request != nil {
				must[api.DoneFrame](t)(p.ExecuteRequest(play))
				r = c.request(s.branches[0])
			}
			var yields int
			must[api.DoneFrame](t)(p.ExecuteRequest(countedRequest{r, &yields}))
			return yields
		}
		simple, quantified := measure("{log: {N-1: same as N-2}}"), measure("{every: [A, B, C], log: {A: same as C, B: same as C}}")
		if quantified-simple < minYields {
			t.Errorf("%s yields %d times with variables and %d times without, want at least %d more", c.name, quantified, simple, minYields)
		}
	}
}

// countedRequest is a request that counts the yields of its job.
type countedRequest struct {
	Request
	yields *int
}

func (r countedRequest) apply(job *Job, s *Session, b *branch) (*branch, storedChange, error) {
	job.ctx = countingContext{job.ctx, r.yields}
	return r.Request.apply(job, s, b)
}

func TestEndlessRequestCanBeStopped(t *testing.T) {
	for name, stop := range map[string]func(s *Session, disconnect func()) error{
		"disconnect": func(_ *Session, disconnect func()) error { disconnect(); return nil },
		"delete":     func(s *Session, _ func()) error { return s.Delete(s.Key) },
		"close":      func(s *Session, _ func()) error { closeHub(s.hub); return nil },
	} {
		runWithFakeClock(t, func(t *testing.T) {
			h := newHub(nil)
			if name != "close" {
				defer closeHub(h)
			}
			s, p := startAs(t, h, attacker, sim.DefaultConfig())
			acknowledged := must[api.DoneFrame](t)(actThen(p, func(*Job) {}))
			var disconnect func()
			p.ctx, disconnect = context.WithCancel(t.Context())
			defer disconnect()
			result := make(chan error, 1)
			go func() {
				_, err := actThen(p, func(job *Job) {
					for start := time.Now(); time.Since(start) < 2*stopGrace; job.Yield() {
						time.Sleep(time.Millisecond)
					}
				})
				result <- err
			}()
			synctest.Wait()
			if err := stop(s, disconnect); err != nil {
				t.Errorf("%s returned %v", name, err)
			}
			if err := <-result; !errors.Is(err, api.ErrUnloaded) {
				t.Fatalf("after %s, the request returned %v", name, err)
			}
			<-s.done
			p.Refresh()
			switch reason := *p.CloseReason(); name {
			case "disconnect":
				got := branchLengths(t, must[*Session](t)(h.Session(t.Context(), attacker, s.ID)))
				if reason.Code != api.CloseRestart || !slices.Equal(got, []int{acknowledged.Length}) {
					t.Errorf("viewers were told %v, and the reloaded session has %v events, want %d", reason, got, acknowledged.Length)
				}
			case "delete":
				if _, err := h.Session(t.Context(), attacker, s.ID); reason != reasonDeleted || api.CodeOf(err) != api.NotFound {
					t.Errorf("viewers were told %v, and loading the deleted session returned %v", reason, err)
				}
			case "close":
				if reason != reasonRestarting {
					t.Errorf("viewers were told %v", reason)
				}
			}
		})
	}
}

// startPauses returns a session whose run has the given even number of actions, with one event each.
func startPauses(t *testing.T, h *Hub, actions int) *Session {
	source := fmt.Appendf(nil, "title: A\nnodes: 1\nsteps: [repeat: {count: %d, steps: [pause: N-1, resume: N-1]}]", actions/2)
	s, p := startLesson(t, h, must[*lang.Scenario](t)(lang.Parse("a.yaml", source)))
	must[api.DoneFrame](t)(p.ExecuteRequest(PlayScript{Branch: 1, To: ToTheEnd}))
	return s
}

func TestReplayForAQuestionYieldsInItsJob(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	const replayed = 400
	s := startPauses(t, h, 2*replayed)
	yields := countYields(t, h, func(job *Job) error {
		_, err := s.answerQuestion(job, s.ViewKey, ExplainRequest{Branch: 1, At: 1 + replayed, Question: &checklist.Question{Topic: checklist.Leader}})
		return err
	})
	if yields < replayed {
		t.Errorf("a question that replays %d actions yielded %d times", replayed, yields)
	}
}

// A replay on the session's goroutine would make all participants wait for one viewer.
func TestCopyingABranchReplaysNothing(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	s, replayed := startBranches(t, h), 0
	for _, b := range s.branches {
		b.run.Cluster().SetYield(func() { replayed++ })
	}
	shareComparison(t, s, 1, 2)
	must[[]byte](t)(s.ExportScenario(nil, s.ViewKey, 1))
	must[api.ExplanationsFrame](t)(s.answerQuestion(nil, s.ViewKey, ExplainRequest{Branch: 1, At: 5, Question: &checklist.Question{Topic: checklist.Leader}}))
	if replayed > 0 {
		t.Errorf("the session's own runs replayed %d steps", replayed)
	}
}

func TestSearchForTheCommonEventsOfTwoBranchesYields(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	b := startPauses(t, h, 100).branches[0]
	yields := countYields(t, h, func(job *Job) error {
		b.newRerunBranch(job, 2, storedChange{}, b.run.Clone())
		return nil
	})
	if yields < b.length() {
		t.Errorf("comparing %d events yielded %d times", b.length(), yields)
	}
}

// hookedRequest is a request that calls after when it has been applied, but not yet stored.
type hookedRequest struct {
	Request
	after func(*Job)
}

func (r hookedRequest) apply(job *Job, s *Session, b *branch) (*branch, storedChange, error) {
	changed, c, err := r.Request.apply(job, s, b)
	r.after(job)
	return changed, c, err
}

// actThen applies an action at the end of p's first branch, and calls after in the same job.
func actThen(p *Participant, after func(*Job)) (api.DoneFrame, error) {
	return p.ExecuteRequest(hookedRequest{actRequest(1, p.session.view.Load().branches[0].length(), timeout), after})
}

// The simulator yields by itself, so stopping a run does not depend on any charging call.
func TestRunStopsWhenItsClientLeaves(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	ctx, disconnect := context.WithCancel(t.Context())
	run, moves := must[*sim.Run](t)(sim.NewRun(busyConfig())), 0
	err := h.RunJob(ctx, attacker, func(job *Job) error {
		defer job.yieldDuringSteps(run)()
		return run.ApplyWhile(timedMoves(1000), func() bool { disconnect(); moves++; return true })
	})
	if !errors.Is(err, errClientGone) || moves > 5 {
		t.Errorf("the job returned %v after %d moves", err, moves)
	}
}

func TestDisconnectDuringAnActionKeepsTheSessionLoaded(t *testing.T) {
	runWithFakeClock(t, testDisconnectDuringAnAction)
}

func testDisconnectDuringAnAction(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s, p := startAs(t, h, attacker, busyConfig())
	var disconnect func()
	p.ctx, disconnect = context.WithCancel(t.Context())
	done := must[api.DoneFrame](t)(actThen(p, func(job *Job) {
		if disconnect(); job.Continue() {
			t.Error("the job may continue after its client has disconnected")
		}
		job.clearErr()
	}))
	time.Sleep(2 * stopGrace)
	if got := branchLengths(t, s); !slices.Equal(got, []int{done.Length}) {
		t.Errorf("the session has %v events, want %d", got, done.Length)
	}
}
