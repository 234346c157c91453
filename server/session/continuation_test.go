package session

import (
	"testing"

	"raftplay/raft/sim"
	"raftplay/server/api"
)

// describeReplay returns what a comparison needs to know about the replay in branch 2.
func describeReplay(t *testing.T, s *Session) string {
	t.Helper()
	info := branchInfos(t, s)[1]
	return string(api.Encode([]any{info.Skipped, info.Redirects, info.Continuation}))
}

func TestReplayKeepsItsNotesAndContinuationUntilABranchGrows(t *testing.T) {
	for name, request := range map[string]Rerun{
		"what-if": {Branch: 1, Instead: []sim.Action{{Do: sim.Drop, Message: 1}, {Do: sim.Drop, Message: 2}, {Do: sim.Drop, Message: 3}, {Do: sim.Drop, Message: 4}}},
		"rules":   {Branch: 1, Rules: map[string]bool{"preVote": true}},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHub(func(l *api.Limits) { l.Branches = 2 })
			defer closeHub(h)
			config := sim.DefaultConfig()
			config.Nodes, config.Seed, config.Timers.Running = 5, 3, true
			s := must[*Session](t)(h.Start(nil, config))
			mustAct(t, s, 1, passTime(400), sim.Action{Do: sim.Crash, Node: 3}, passTime(2000), sim.Action{Do: sim.Crash, Node: 1})
			length, p := s.branches[0].length(), mustJoinAsEditor(t, s)
			must[api.DoneFrame](t)(p.ExecuteRequest(request))
			p.Leave()
			infos, want := branchInfos(t, s), describeReplay(t, s)
			if infos[0].Length != length || infos[1].Continuation == nil || len(infos[1].Redirects) == 0 {
				t.Fatalf("got %d events and %.200s, want the original's %d events, a redirect and a continuation", infos[0].Length, want, length)
			}

			linked, _, err := h.StartRun(nil, shareComparison(t, s, 2, 1))
			if err != nil {
				t.Fatal(err)
			}
			s = reopen(t, h, s)
			var isReleased bool
			if err := s.runInEventLoop(func() { isReleased = s.releaseHistory() }); err != nil || !isReleased {
				t.Fatalf("the history was not released: %v", err)
			}
			for i, restored := range []*Session{s, linked} {
				if got := describeReplay(t, restored); got != want {
					t.Errorf("session %d has %.200s, want %.200s", i, got, want)
				}
				mustAct(t, restored, i+1, passTime(1))
				if branchInfos(t, restored)[1].Continuation != nil {
					t.Errorf("the continuation remains after branch %d has grown", i+1)
				}
			}
		})
	}
}
