package session

import (
	"encoding/json"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/server/api"
)

// info returns what a session tells of a branch.
func info(t *testing.T, s *Session, id int) (b api.BranchInfo) {
	t.Helper()
	text := ""
	if err := s.do(func() { text = string(s.view.Load().branches[id-1].info) }); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal([]byte(text), &struct{ Branch *api.BranchInfo }{&b}); err != nil {
		t.Fatal(err)
	}
	return b
}

// asks is a scenario with a question at the end of a section, and one amid another.
const asks = `
title: It asks twice
sections:
  - title: Nobody leads
    steps:
      - expect: {leaders: none}
  - title: N-1 asks for votes
    steps:
      - timeout: N-1
      - question: {words: Who will vote?, node: N-2, why: It reads the request first., wrong: It does not.}
  - title: N-2 votes
    steps:
      - handle: N-2
      - expect: {vote: {N-2: N-1}}
  - title: N-1 leads
    steps:
      - drain
      - question: {words: Who leads?, node: N-1, why: It has a majority., wrong: It follows.}
      - heartbeat: N-1
      - drain
`

// A page that asks questions is stopped behind each of them; for others they are not there.
func TestScriptsStopForThoseWhoAsk(t *testing.T) {
	h := newHub(nil)
	defer h.Close()
	story, err := scenarios.Parse("scenario.yaml", []byte(asks))
	if err != nil {
		t.Fatal(err)
	}
	type place struct{ section, step, asked int }
	for _, c := range []struct {
		request PlayScript
		places  []place
	}{
		{PlayScript{To: ToTheEnd}, []place{{4, 4, 2}}},
		{PlayScript{To: ToTheEnd, Ask: true}, []place{{2, 2, 1}, {4, 2, 2}, {4, 4, 2}}},
		{PlayScript{To: OneSection}, []place{{1, 1, 0}, {2, 2, 1}, {3, 2, 1}, {4, 4, 2}}},
		{PlayScript{To: OneSection, Ask: true}, []place{{1, 1, 0}, {2, 2, 1}, {3, 2, 1}, {4, 2, 2}, {4, 4, 2}}},
		{PlayScript{To: OneStep}, []place{{1, 0, 0}, {1, 1, 0}, {2, 0, 0}, {2, 1, 0}, {3, 0, 1}}},
		{PlayScript{To: OneStep, Ask: true}, []place{{1, 0, 0}, {1, 1, 0}, {2, 0, 0}, {2, 1, 0}, {2, 2, 1}, {3, 0, 1}}},
	} {
		s, r := lesson(t, h, story)
		c.request.Branch = 1
		for i, want := range c.places {
			if _, err := r.Do(c.request); err != nil {
				t.Fatal(err)
			}
			if p := info(t, s, 1).Script; (place{p.Section, p.Step, len(p.Asked)}) != want {
				t.Errorf("%s, ask %t, request %d: it is at section %d, step %d, with %d questions, want %+v", c.request.To, c.request.Ask, i+1, p.Section, p.Step, len(p.Asked), want)
			}
		}
	}
}

// Every branch that goes on from a challenge's start is judged; a link to one carries the
// challenge, and a restart keeps it.
func TestBranchesAreJudged(t *testing.T) {
	dir := t.TempDir()
	h := hubOf(api.DefaultLimits(), open(t, dir))
	story, err := scenarios.Load("two-leaders")
	if err != nil {
		t.Fatal(err)
	}
	s, r := lesson(t, h, story)
	if info(t, s, 1).Attempt != nil {
		t.Error("it is judged before its start is over")
	}
	done, err := r.Do(PlayScript{Branch: 1, To: ToTheEnd})
	if err != nil {
		t.Fatal(err)
	}
	start := done.Length
	do := func(branch, at int, a sim.Action) {
		t.Helper()
		ask := act(branch, at, a)
		ask.Fork = true
		if done, err = r.Do(ask); err != nil {
			t.Fatal(err)
		}
	}
	deliver := func(message trace.MessageID) sim.Action { return sim.Action{Do: sim.Deliver, Message: message} }
	do(1, start, sim.Action{Do: sim.Timeout, Node: 3})
	requests := done.Length
	do(1, requests, sim.Action{Do: sim.Crash, Node: 1})
	state := s.branches[0].run.Journal().At(requests)
	toN2 := state.Nodes[2].Inbox.All()[0].ID
	do(1, requests, deliver(toN2)) // a branch that leaves out the crash
	do(2, done.Length, deliver(toN2+1))
	do(1, 5, sim.Action{Do: sim.Crash, Node: 2}) // a branch that leaves the start

	if a := info(t, s, 1).Attempt; a == nil || a.Start != start || a.Why != "crash is not allowed here" || a.Against != requests+1 {
		t.Errorf("the first branch: %+v", a)
	}
	solved := info(t, s, 2).Attempt
	if solved == nil || solved.Solved == 0 || solved.Stars != 3 || solved.Actions != 3 {
		t.Fatalf("the second branch: %+v", solved)
	}
	if a := info(t, s, 3).Attempt; a != nil {
		t.Errorf("a branch that leaves the start: %+v", a)
	}

	link, err := s.Link(nil, s.ViewKey, 2, 0)
	if err != nil || link.Scenario != "two-leaders" {
		t.Fatalf("%+v: %v", link, err)
	}
	opened, _, err := h.StartRun(nil, link)
	if err != nil {
		t.Fatal(err)
	}
	r.Leave()
	was := map[*Session][]string{s: seen(t, s), opened: seen(t, opened)}
	if a := info(t, opened, 1).Attempt; a == nil || a.String() != solved.String() {
		t.Errorf("the link's run is judged %+v, and was %+v", a, solved)
	}
	h.Close()
	h = hubOf(api.DefaultLimits(), open(t, dir))
	defer h.Close()
	for old, frames := range was {
		again, err := h.Session("", old.ID)
		if err != nil {
			t.Fatal(err)
		}
		if now := strings.Join(seen(t, again), "\n"); now != strings.Join(frames, "\n") {
			t.Errorf("after a restart it shows\n%s\nand showed\n%s", now, strings.Join(frames, "\n"))
		}
	}
}
