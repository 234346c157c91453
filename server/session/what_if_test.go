package session

import (
	"slices"
	"strings"
	"testing"

	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/storage/storagetest"
)

// dropInstead returns the request for a what-if on a branch in which one message is dropped.
func dropInstead(branch int, message trace.MessageID) Rerun {
	return Rerun{Branch: branch, Instead: []sim.Action{{Do: sim.Drop, Message: message}}}
}

// startElected starts a session in which N-1 has won an election with the RequestVote messages m1 and m2.
func startElected(t *testing.T, h *Hub) (*Session, *Participant) {
	t.Helper()
	s := startSession(t, h)
	mustAct(t, s, 1, timeout, drain, startTimers, passTime(400))
	return s, mustJoinAsEditor(t, s)
}

// listBranchNames returns the names of the session's branches. Those of provisional branches end in a question mark.
func listBranchNames(t *testing.T, s *Session) (names []string) {
	t.Helper()
	for _, info := range branchInfos(t, s) {
		if info.WhatIf {
			info.Name += "?"
		}
		names = append(names, info.Name)
	}
	return names
}

func TestWhatIfsAreDiscardedOrKeptAndSurviveReload(t *testing.T) {
	for name, c := range map[string]struct {
		last Request
		want []string
	}{
		"renaming another":  {RenameBranch{Branch: 1, Name: "first"}, []string{"first", "what if?", "what if 2?"}},
		"going back":        {DiscardWhatIf{Branch: 2}, []string{"main"}},
		"taking one back":   {DiscardWhatIf{Branch: 3}, []string{"main", "what if?"}},
		"keeping":           {RenameBranch{Branch: 3, Name: "kept"}, []string{"main", "what if", "kept"}},
		"keeping the first": {RenameBranch{Branch: 2, Name: "kept"}, []string{"main", "kept", "what if 2?"}},
		"replaying": {
			Rerun{Branch: 2, Rules: map[string]bool{"preVote": true}},
			[]string{"main", "what if", "what if 2?", "with “Hold a pre-vote before an election”"},
		},
		"starting over": {dropInstead(1, 2), []string{"main", "what if?"}},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHub(nil)
			defer closeHub(h)
			s, p := startElected(t, h)
			must[api.DoneFrame](t)(p.ExecuteRequest(dropInstead(1, 1)))
			must[api.DoneFrame](t)(p.ExecuteRequest(dropInstead(2, 2)))
			must[api.DoneFrame](t)(p.ExecuteRequest(c.last))
			if got := listBranchNames(t, s); !slices.Equal(got, c.want) {
				t.Errorf("branches = %q, want %q", got, c.want)
			}
			p.Leave()
			want := initialFrames(t, s)
			if got := initialFrames(t, reopen(t, h, s)); !slices.Equal(got, want) {
				t.Errorf("frames after reloading:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
			}
		})
	}
}

func TestDiscardedWhatIfsDoNotCountAsBranches(t *testing.T) {
	h := newHub(func(l *api.Limits) { l.Branches, l.SessionEvents, l.RequestRate = 2, 5*minDiscardedWeight, 1e9 })
	defer closeHub(h)
	s, p := startElected(t, h)
	events := s.totalEvents()
	for range 5 {
		done := must[api.DoneFrame](t)(p.ExecuteRequest(dropInstead(1, 1)))
		if back := must[api.DoneFrame](t)(p.ExecuteRequest(DiscardWhatIf{Branch: done.Branch})); back.Branch != 1 {
			t.Fatalf("going back leads to branch %d, want 1", back.Branch)
		}
	}
	if got := s.totalEvents(); got != events {
		t.Errorf("the session has %d events, want %d as before", got, events)
	}
	for want, request := range map[string]Request{
		"limit of what-ifs":  dropInstead(1, 1),
		"has been discarded": RenameBranch{Branch: 2, Name: "gone"},
		"is permanent":       DiscardWhatIf{Branch: 1},
		"cannot be combined": Rerun{Branch: 1, Instead: []sim.Action{}, Implementation: "etcd"},
	} {
		if _, err := p.ExecuteRequest(request); !errorContains(err, want) {
			t.Errorf("%+v: error = %v, want %q", request, err, want)
		}
	}
	mustFork(t, s, 1, 5, clientRequest)
}

func TestWhatIfCannotBypassGoalOrViewKey(t *testing.T) {
	h := newTaskHub(t)
	s, _ := startElected(t, h)
	if _, err := mustJoin(t, s, s.ViewKey, nil).ExecuteRequest(dropInstead(1, 1)); api.CodeOf(err) != api.Forbidden {
		t.Errorf("a viewer's what-if: error = %v, want it to be forbidden", err)
	}

	task := startExampleTask(t, h)
	task.mustAct(&sim.Action{Do: sim.Deliver, Message: 1})
	if _, err := task.p.ExecuteRequest(dropInstead(task.branch, 1)); !errorContains(err, "a task does not allow") {
		t.Errorf("a what-if in a task: error = %v", err)
	}

	_, p := startLesson(t, h, must[*lang.Scenario](t)(lang.Load("added-twice")))
	must[api.DoneFrame](t)(p.ExecuteRequest(PlayScript{Branch: 1, To: ToTheEnd}))
	if _, err := p.ExecuteRequest(dropInstead(1, 1)); !errorContains(err, "a challenge does not allow") {
		t.Errorf("a what-if in a challenge: error = %v", err)
	}
}

func TestLinkCarriesWhatIf(t *testing.T) {
	h := newHub(nil)
	defer closeHub(h)
	s, p := startElected(t, h)
	must[api.DoneFrame](t)(p.ExecuteRequest(dropInstead(1, 1)))
	opened, _, err := h.StartRun(nil, shareComparison(t, s, 2, 1))
	if err != nil {
		t.Fatal(err)
	}
	if got, want := listBranchNames(t, opened), []string{"main", "what if?"}; !slices.Equal(got, want) {
		t.Fatalf("branches = %q, want %q", got, want)
	}
	must[api.DoneFrame](t)(mustJoinAsEditor(t, opened).ExecuteRequest(DiscardWhatIf{Branch: 2}))
	if got := listBranchNames(t, reopen(t, h, opened)); len(got) != 1 {
		t.Errorf("branches after going back = %q, want only the first", got)
	}
}

func TestDiscardReachesOtherReplicas(t *testing.T) {
	replicas := newReplicas(t, 2, &storagetest.SharedStore{})
	s, p := startElected(t, replicas[0])
	other := must[*Session](t)(replicas[1].Session(t.Context(), "", s.ID))
	viewer := mustJoin(t, other, s.ViewKey, nil)
	must[api.DoneFrame](t)(p.ExecuteRequest(dropInstead(1, 1)))
	must[api.DoneFrame](t)(p.ExecuteRequest(DiscardWhatIf{Branch: 2}))
	done := must[api.DoneFrame](t)(p.ExecuteRequest(dropInstead(1, 2)))
	waitForEvents(t, viewer, done.Branch, done.Length)
	if got, want := api.Encode(branchInfos(t, other)), api.Encode(branchInfos(t, s)); string(got) != string(want) {
		t.Errorf("branches on the other replica = %s, want %s", got, want)
	}
}
