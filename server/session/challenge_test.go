package session

import (
	"encoding/json"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
)

// publishedInfo returns the metadata of branch id as participants receive it.
func publishedInfo(t *testing.T, s *Session, id int) (b api.BranchInfo) {
	t.Helper()
	text := ""
	if err := s.runInEventLoop(func() { text = string(s.view.Load().branches[id-1].infoFrame) }); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal([]byte(text), &struct{ Branch *api.BranchInfo }{&b}); err != nil {
		t.Fatal(err)
	}
	return b
}

// twoQuestionsSource is a scenario with one question at the end of a section and another in the
// middle of a section.
const twoQuestionsSource = `
title: It asks twice
sections:
  - title: Nobody leads
    steps:
      - expect: {leaders: none}
  - title: N-1 asks for votes
    steps:
      - timeout: N-1
      - question: {prompt: Who will vote?, node: N-2, explanation: It reads the request first., incorrect: It does not.}
  - title: N-2 votes
    steps:
      - handle: N-2
      - expect: {vote: {N-2: N-1}}
  - title: N-1 leads
    steps:
      - drain
      - question: {prompt: Who leads?, node: N-1, explanation: It has a majority., incorrect: It follows.}
      - heartbeat: N-1
      - drain
`

// A script pauses after each question only if the request sets StopAtQuestions.
func TestScriptStopsAtQuestionsOnRequest(t *testing.T) {
	skipOnPostgres(t, storeIndependent)
	h := newHub(nil)
	defer closeHub(h)
	scenario, err := lang.Parse("scenario.yaml", []byte(twoQuestionsSource))
	if err != nil {
		t.Fatal(err)
	}
	type progress struct{ section, step, asked int }
	for _, c := range []struct {
		request      PlayScript
		wantProgress []progress
	}{
		{PlayScript{To: ToTheEnd}, []progress{{4, 4, 2}}},
		{PlayScript{To: ToTheEnd, StopAtQuestions: true}, []progress{{2, 2, 1}, {4, 2, 2}, {4, 4, 2}}},
		{PlayScript{To: OneSection}, []progress{{1, 1, 0}, {2, 2, 1}, {3, 2, 1}, {4, 4, 2}}},
		{PlayScript{To: OneSection, StopAtQuestions: true}, []progress{{1, 1, 0}, {2, 2, 1}, {3, 2, 1}, {4, 2, 2}, {4, 4, 2}}},
		{PlayScript{To: OneStep}, []progress{{1, 0, 0}, {1, 1, 0}, {2, 0, 0}, {2, 1, 0}, {3, 0, 1}}},
		{PlayScript{To: OneStep, StopAtQuestions: true}, []progress{{1, 0, 0}, {1, 1, 0}, {2, 0, 0}, {2, 1, 0}, {2, 2, 1}, {3, 0, 1}}},
	} {
		s, r := startLesson(t, h, scenario)
		c.request.Branch = 1
		for i, want := range c.wantProgress {
			if _, err := r.ExecuteRequest(c.request); err != nil {
				t.Fatal(err)
			}
			if p := publishedInfo(t, s, 1).Script; (progress{p.Section, p.Step, len(p.Questions)}) != want {
				t.Errorf("to %s, stop at questions %t, request %d: got section %d, step %d and %d questions, want %+v",
					c.request.To, c.request.StopAtQuestions, i+1, p.Section, p.Step, len(p.Questions), want)
			}
		}
	}
}

// Every branch that continues from a challenge's starting position is evaluated. The evaluation
// survives sharing by link and a restart.
func TestChallengeReportsStallsWithoutSuggestions(t *testing.T) {
	scenario, err := lang.Load("two-leaders")
	if err != nil {
		t.Fatal(err)
	}
	s, r := startLesson(t, newHubWithStore(api.DefaultLimits(), mustOpenStore(t, t.TempDir())), scenario)
	done, err := r.ExecuteRequest(PlayScript{Branch: 1, To: ToTheEnd})
	for crashed, crash := range []sim.Action{{Do: sim.Crash, Node: 1}, {Do: sim.Crash, Node: 2}} {
		if err == nil {
			done, err = r.ExecuteRequest(actRequest(1, done.Length, crash))
		}
		if err != nil {
			t.Fatal(err)
		}
		if h := publishedInfo(t, s, 1).Hint; (len(h.Stall) > 0) != (crashed > 0) || h.Text != "" || h.Fix != nil {
			t.Errorf("after the crash of %s, the hint is %+v", crash.Node, h)
		}
	}
}

func TestChallengeAttemptsAreEvaluatedPerBranch(t *testing.T) {
	dir := t.TempDir()
	h := newHubWithStore(api.DefaultLimits(), mustOpenStore(t, dir))
	scenario, err := lang.Load("two-leaders")
	if err != nil {
		t.Fatal(err)
	}
	s, r := startLesson(t, h, scenario)
	if publishedInfo(t, s, 1).Attempt != nil {
		t.Error("the branch was evaluated before the challenge's setup finished")
	}
	done, err := r.ExecuteRequest(PlayScript{Branch: 1, To: ToTheEnd})
	if err != nil {
		t.Fatal(err)
	}
	start := done.Length
	do := func(branch, at int, a sim.Action) {
		t.Helper()
		request := actRequest(branch, at, a)
		request.Fork = true
		if done, err = r.ExecuteRequest(request); err != nil {
			t.Fatal(err)
		}
	}
	deliver := func(message trace.MessageID) sim.Action { return sim.Action{Do: sim.Deliver, Message: message} }
	do(1, start, sim.Action{Do: sim.Timeout, Node: 3})
	requests := done.Length
	do(1, requests, sim.Action{Do: sim.Crash, Node: 1})
	state := s.branches[0].run.Journal().StateAt(requests)
	toN2 := state.Nodes[2].Inbox.All()[0].ID
	do(1, requests, deliver(toN2)) // Branch 2 omits the crash.
	do(2, done.Length, deliver(toN2+1))
	do(1, 5, sim.Action{Do: sim.Crash, Node: 2}) // Branch 3 forks before the starting position.

	if a := publishedInfo(t, s, 1).Attempt; a == nil || a.Start != start || a.DisallowedReason != "crash is not allowed here" || a.DisallowedAt != requests+1 {
		t.Errorf("unexpected evaluation of branch 1: %+v", a)
	}
	solved := publishedInfo(t, s, 2).Attempt
	if solved == nil || solved.SolvedAt == 0 || solved.Stars != 3 || solved.ActionCount != 3 {
		t.Fatalf("unexpected evaluation of branch 2: %+v", solved)
	}
	if a := publishedInfo(t, s, 3).Attempt; a != nil {
		t.Errorf("a branch that forks before the starting position was evaluated: %+v", a)
	}

	link, err := s.ExportLink(nil, s.ViewKey, 2, 0)
	if err != nil || link.Scenario != "two-leaders" {
		t.Fatalf("got link %+v, %v", link, err)
	}
	opened, _, err := h.StartRun(nil, link)
	if err != nil {
		t.Fatal(err)
	}
	r.Leave()
	wantFrames := map[*Session][]string{s: initialFrames(t, s), opened: initialFrames(t, opened)}
	if a := publishedInfo(t, opened, 1).Attempt; a == nil || a.String() != solved.String() {
		t.Errorf("evaluation of the linked run = %+v, want %+v", a, solved)
	}
	closeHub(h)
	h = newHubWithStore(api.DefaultLimits(), mustOpenStore(t, dir))
	defer closeHub(h)
	for old, frames := range wantFrames {
		reloaded, err := h.Session(t.Context(), "", old.ID)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(initialFrames(t, reloaded), "\n"); got != strings.Join(frames, "\n") {
			t.Errorf("frames after a restart:\n%s\nwant:\n%s", got, strings.Join(frames, "\n"))
		}
	}
}
