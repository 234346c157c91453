package session

import (
	"flag"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/tests/randomrun"
	"raftplay/tests/testenv"
)

var (
	taskRuns = flag.Uint64("task-runs", 1, "number of random attempts at each task in TestNoTaskLeavesTheStudentStuck")
	taskSeed = flag.Uint64("task-seed", 1, "seed of the first attempt in TestNoTaskLeavesTheStudentStuck")
)

// taskSource has a task that starts while m1 is on its way to N-2 and m2 is on its way to N-3.
const taskSource = `
title: A task
steps:
  - timeout: N-1
  - task:
      goal: Elect N-1 with the vote of N-2.
      conditions:
        - {description: N-1 leads, expect: {leaders: N-1}}
        - {description: N-2 has voted, expect: {vote: {N-2: N-1}}}
      allowed: {drop: 1, deliver: any}
      solution: [deliver: {to: N-2}, deliver: {to: N-1}]
  - expect: {leaders: N-1}
`

// student works on a task as the player does.
type student struct {
	t          *testing.T
	p          *Participant
	task       api.ReachedTask
	branch, at int
}

func newTaskHub(t *testing.T) *Hub {
	h := newHub(func(l *api.Limits) { l.RequestRate = 1e9 })
	t.Cleanup(func() { closeHub(h) })
	return h
}

// startTaskNumber starts a session and plays scenario up to its nth task, counting from 1.
func startTaskNumber(t *testing.T, h *Hub, scenario *lang.Scenario, n int) *student {
	t.Helper()
	s, p := startLesson(t, h, scenario)
	for {
		done := must[api.DoneFrame](t)(p.ExecuteRequest(PlayScript{Branch: 1, To: ToTheEnd, StopAtQuestions: true}))
		if tasks := publishedInfo(t, s, 1).Script.Tasks; len(tasks) == n {
			if task := tasks[n-1]; task.Event != done.Length || task.End != 0 {
				t.Fatalf("the script stopped at event %d for the task %+v", done.Length, task)
			}
			return &student{t, p, tasks[n-1], 1, done.Length}
		}
	}
}

func startExampleTask(t *testing.T, h *Hub) *student {
	return startSourceTask(t, h, taskSource)
}

// act sends an action, or asks to be shown one if a is nil.
func (s *student) act(a *sim.Action) error {
	done, err := s.p.ExecuteRequest(ActOnTask{Branch: s.branch, At: s.at, Action: a})
	if err == nil {
		s.branch, s.at = done.Branch, done.Length
	}
	return err
}

func (s *student) mustAct(a *sim.Action) {
	s.t.Helper()
	if err := s.act(a); err != nil {
		s.t.Fatalf("action %+v at event %d: %v", a, s.at, err)
	}
}

func (s *student) attempt() lang.Evaluation {
	if attempt := publishedInfo(s.t, s.p.session, s.branch).Attempt; attempt != nil {
		return *attempt
	}
	return lang.Evaluation{}
}

func (s *student) hasPassed(event int) bool { return event > 0 && event <= s.at }

// undo takes back one action or, in a dead end, goes back to the last solvable event.
func (s *student) undo() {
	if attempt := s.attempt(); s.hasPassed(attempt.DeadEndAt) {
		s.at = attempt.LastSolvableAt
		return
	}
	for _, a := range slices.Backward(s.attempt().UserActions) {
		if a.Event <= s.at {
			s.at = a.Event - 1
			return
		}
	}
}

func TestTaskAcceptsOnlyAllowedActions(t *testing.T) {
	s := startExampleTask(t, newTaskHub(t))
	expectRefusal := func(a *sim.Action, want string) {
		t.Helper()
		if err := s.act(a); !errorContains(err, want) {
			t.Errorf("action %+v: got error %v, want %q", a, err, want)
		}
	}
	expectRefusal(&sim.Action{Do: sim.Crash, Node: 1}, "crash is not allowed here")
	expectRefusal(&sim.Action{Do: sim.BeginSection, Title: "Mine"}, "is not allowed here")
	if n := len(branchInfos(t, s.p.session)); n != 1 {
		t.Errorf("the session has %d branches after rejected actions, want 1", n)
	}
	s.mustAct(&sim.Action{Do: sim.Drop, Message: 2})
	expectRefusal(&sim.Action{Do: sim.Drop, Message: 1}, "drop is allowed only once here")
	s.mustAct(nil)
	s.mustAct(nil)
	if got := s.attempt(); got.SolvedAt == 0 || got.ActionCount != 3 || got.Stars != 0 || s.branch != 2 {
		t.Errorf("branch %d has the attempt %+v, want branch 2 to be solved in 3 actions", s.branch, got)
	}
	expectRefusal(nil, "already reached")
	s.at = 3
	expectRefusal(nil, "there is no task at event 3")
}

func TestDeadEndIsProvenStoredAndUndone(t *testing.T) {
	h := newTaskHub(t)
	s := startExampleTask(t, h)
	s.mustAct(&sim.Action{Do: sim.Deliver, Message: 2})
	lastSolvable := s.at
	if got := s.attempt(); got.DeadEndAt != 0 {
		t.Fatalf("the attempt is %+v, but the goal is still reachable", got)
	}
	s.mustAct(&sim.Action{Do: sim.Drop, Message: 1})
	before := s.attempt()
	if before.DeadEndAt != s.at || before.LastSolvableAt != lastSolvable {
		t.Fatalf("the attempt is %+v, want a dead end at event %d, and a way back to event %d", before, s.at, lastSolvable)
	}
	reloaded := reopen(t, h, s.p.session)
	if s.p = mustJoinAsEditor(t, reloaded); !reflect.DeepEqual(s.attempt(), before) {
		t.Errorf("the attempt is %+v after a reload, want %+v", s.attempt(), before)
	}
	if s.mustAct(nil); s.at != lastSolvable {
		t.Errorf("Show me went to event %d, want %d", s.at, lastSolvable)
	}
	if s.mustAct(nil); s.attempt().DeadEndAt != 0 {
		t.Errorf("the attempt is %+v after the mistake was undone", s.attempt())
	}
}

func TestShowMeSearchesWhenTheSolutionNoLongerWorks(t *testing.T) {
	s := startExampleTask(t, newTaskHub(t))
	s.mustAct(&sim.Action{Do: sim.Deliver, Message: 1})
	s.mustAct(&sim.Action{Do: sim.Drop, Message: 3}) // the vote of N-2, so N-3 has to vote too
	s.mustAct(nil)
	s.mustAct(nil)
	if got := s.attempt(); got.SolvedAt == 0 || got.ActionCount != 4 {
		t.Errorf("the attempt is %+v, want it to be solved in 4 actions", got)
	}
}

func TestPlainActionAtATaskIsUnrestricted(t *testing.T) {
	s := startExampleTask(t, newTaskHub(t))
	mustAct(t, s.p.session, 1, sim.Action{Do: sim.Crash, Node: 1})
	if got := publishedInfo(t, s.p.session, 2).Attempt; got != nil {
		t.Errorf("the branch has the attempt %+v, want none", got)
	}
}

// openTaskSource has a task without limits, so no search can try everything. Its mistake is fatal.
const openTaskSource = `
title: An open task
steps:
  - timeout: N-1
  - task:
      goal: Make N-3 the leader of term 1.
      conditions: [{description: N-3 leads, expect: {roles: {N-3: leader}, term: {N-3: 1}}}]
      allowed: {timeout: any, drop: any, drain: any}
      solution: [drop: {to: N-2}, timeout: N-3, drain]
      mistakes: [{expect: {vote: {N-3: N-1}}, text: N-3 has voted., steps: [drain]}]
`

var drainAction = sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}

func startSourceTask(t *testing.T, h *Hub, source string) *student {
	return startTaskNumber(t, h, must[*lang.Scenario](t)(lang.Parse("task.yaml", []byte(source))), 1)
}

func TestMistakeIsStoredAndUndone(t *testing.T) {
	h := newTaskHub(t)
	s := startSourceTask(t, h, openTaskSource)
	s.mustAct(&drainAction)
	before := s.attempt()
	if before.UserActions[0].Mistake != 1 || before.DeadEndAt != 0 {
		t.Fatalf("the attempt is %+v, want mistake 1, but no proof of a dead end", before)
	}
	if s.p = mustJoinAsEditor(t, reopen(t, h, s.p.session)); !reflect.DeepEqual(s.attempt(), before) {
		t.Errorf("the attempt is %+v after a reload, want %+v", s.attempt(), before)
	}
	s.at = before.UserActions[0].Event // partway through the drain, before N-3 votes
	s.mustAct(&sim.Action{Do: sim.Timeout, Node: 3})
	if got := s.attempt(); got.UserActions[0].Mistake != 0 {
		t.Errorf("the attempt is %+v after the mistake was undone", got)
	}
}

func TestDeadEndIsProvenInATaskThatAllowsDrain(t *testing.T) {
	s := startSourceTask(t, newTaskHub(t), strings.Replace(openTaskSource, "timeout: any", "timeout: 1", 1))
	if s.mustAct(&sim.Action{Do: sim.Timeout, Node: 3}); s.attempt().DeadEndAt != 0 {
		t.Fatalf("the attempt is %+v, but dropping the request to N-2 still works", s.attempt())
	}
	if s.mustAct(&drainAction); s.attempt().DeadEndAt != s.at {
		t.Errorf("the attempt is %+v, want a dead end at event %d", s.attempt(), s.at)
	}
}

func TestDrainStopsAtTheGoal(t *testing.T) {
	s := startSourceTask(t, newTaskHub(t), openTaskSource)
	for _, a := range []sim.Action{{Do: sim.Drop, Message: 1}, {Do: sim.Timeout, Node: 3}, drainAction} {
		s.mustAct(&a)
	}
	must[api.DoneFrame](t)(s.p.ExecuteRequest(PlayScript{Branch: 1, To: ToTheEnd}))
	task := publishedInfo(t, s.p.session, 1).Script.Tasks[0]
	if s.attempt().SolvedAt == 0 || s.at != task.Solved || task.Solved >= task.End {
		t.Errorf("the attempt %+v ends at event %d, but the solution is %+v", s.attempt(), s.at, task)
	}
}

// mistakeActions returns the actions of a mistake of the scenario's nth task, counting tasks from 1.
func mistakeActions(t *testing.T, scenario *lang.Scenario, n, mistake int) []sim.Action {
	t.Helper()
	player := must[*lang.Player](t)(scenario.Play())
	task := player.ReachedTasks()[n-1]
	steps, _ := scenario.Steps()
	steps = steps[:slices.IndexFunc(steps, func(s lang.Step) bool { return s.Task == task.Task })]
	wrong := *scenario
	wrong.Sections = []lang.Section{{Steps: slices.Concat(steps, task.Mistakes[mistake].Steps)}}
	run := must[*lang.Player](t)(wrong.Play()).Run()
	return run.Actions()[run.Journal().Event(task.Event).Action:]
}

// forEachTask runs a subtest for each task of the example and of the built-in scenarios. n counts a scenario's tasks from 1.
func forEachTask(t *testing.T, test func(t *testing.T, scenario *lang.Scenario, n int, task *lang.Task)) {
	library := []*lang.Scenario{must[*lang.Scenario](t)(lang.Parse("task.yaml", []byte(taskSource)))}
	for _, name := range testenv.Sample(scenarios.List()) {
		library = append(library, must[*lang.Scenario](t)(lang.Load(name)))
	}
	for _, scenario := range library {
		steps, _ := scenario.Steps()
		for i, step := range slices.DeleteFunc(steps, func(s lang.Step) bool { return s.Task == nil }) {
			t.Run(fmt.Sprintf("%s.%d", scenario.Name, i+1), func(t *testing.T) { test(t, scenario, i+1, step.Task) })
		}
	}
}

// Every listed mistake gets its feedback, and "Show me" then reaches the goal. After a dead end and one Undo,
// it does so without going back.
func TestEveryMistakeGetsItsFeedback(t *testing.T) {
	forEachTask(t, func(t *testing.T, scenario *lang.Scenario, n int, task *lang.Task) {
		for i := range task.Mistakes {
			s := startTaskNumber(t, newTaskHub(t), scenario, n)
			for _, a := range mistakeActions(t, scenario, n, i) {
				s.mustAct(&a)
			}
			got := s.attempt()
			if last := got.UserActions[len(got.UserActions)-1]; last.Mistake != i+1 {
				t.Errorf("mistake %d gets the feedback of mistake %d", i+1, last.Mistake)
			}
			if got.DeadEndAt > 0 {
				s.undo()
				if s.mustAct(nil); s.at <= got.LastSolvableAt {
					t.Errorf("after mistake %d and Undo, Show me went from event %d to %d", i+1, got.LastSolvableAt, s.at)
				}
			}
			s.askUntilSolved()
		}
	})
}

// After any allowed actions and undos, repeating "Show me" reaches the goal, and the rest of the lesson
// meets its expectations.
func TestNoTaskLeavesTheStudentStuck(t *testing.T) {
	forEachTask(t, func(t *testing.T, scenario *lang.Scenario, n int, task *lang.Task) {
		h, seed := newTaskHub(t), *taskSeed
		defer func() {
			if t.Failed() {
				t.Logf("replay with: go test ./server/session -run '%s$' -task-runs 1 -task-seed %d", t.Name(), seed)
			}
		}()
		for ; seed < *taskSeed+*taskRuns; seed++ {
			s := startTaskNumber(t, h, scenario, n)
			s.actAtRandom(task, seed)
			s.askUntilSolved()
			s.finishLesson()
		}
	})
}

// actAtRandom takes up to 12 allowed actions and undos.
func (s *student) actAtRandom(task *lang.Task, seed uint64) {
	var mix randomrun.Mix
	for _, allowed := range task.Allowed {
		mix = mix.Verbs(1, allowed.Do).Moves(1, randomrun.Plain(allowed.Do))
		if allowed.Do == sim.Request {
			mix = mix.Moves(2, randomrun.Request("set x VALUE", "get x").AtLeader())
		}
	}
	g := randomrun.New(seed, mix)
	for moves, tries := 1+g.Rand.IntN(12), 0; moves > 0 && tries < 200 && !s.hasPassed(s.attempt().SolvedAt); tries++ {
		var a sim.Action
		session := s.p.session
		if err := session.runInEventLoop(func() { a = g.Next(session.branches[s.branch-1].run.Journal().StateAt(s.at)) }); err != nil {
			s.t.Fatal(err)
		}
		if a.Do == sim.RunPolicy { // The player offers no other policy.
			a = drainAction
		}
		next := &a
		if g.Rand.IntN(12) == 0 { // Following the solution for a while leads to mistakes late in the task.
			next = nil
		}
		if err := s.act(next); err != nil {
			if next == nil || api.CodeOf(err) != api.Refused {
				s.t.Fatalf("action %+v at event %d: %v", next, s.at, err)
			}
			continue
		}
		if moves--; s.hasPassed(s.attempt().SolvedAt) && s.hasPassed(s.attempt().DeadEndAt) {
			s.t.Fatalf("the goal was reached after a dead end: %+v", s.attempt())
		}
		if g.Rand.IntN(5) == 0 {
			s.undo()
		}
	}
}

// askUntilSolved repeats "Show me", which may go back only once, and must do so at a dead end.
func (s *student) askUntilSolved() {
	for n := 0; !s.hasPassed(s.attempt().SolvedAt); n++ {
		before, isDeadEnd := s.at, s.hasPassed(s.attempt().DeadEndAt)
		s.mustAct(nil)
		if n > 40 || s.at == before || s.at < before && n > 0 || s.at > before && isDeadEnd {
			s.t.Fatalf("request %d for Show me went from event %d to %d: %+v", n+1, before, s.at, s.attempt())
		}
	}
}

// finishLesson plays the rest of the scenario, checks it, and unloads the session.
func (s *student) finishLesson() {
	must[api.DoneFrame](s.t)(s.p.ExecuteRequest(PlayScript{Branch: 1, To: ToTheEnd}))
	session := s.p.session
	var failures []string
	if err := session.runInEventLoop(func() { failures = session.branches[0].script.Failures() }); err != nil || failures != nil {
		s.t.Fatalf("the rest of the lesson failed: %v %q", err, failures)
	}
	session.closeWithReason(api.CloseReason{Code: api.CloseEnded, Message: "finished"})
	<-session.done
}
