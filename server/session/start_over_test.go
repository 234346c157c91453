package session

import (
	"testing"

	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/link"
)

const twoRuns = `title: T
sections:
  - title: A
    steps:
      - question: {prompt: Who wins, node: N-1, explanation: It times out., incorrect: It waits.}
      - timeout: N-1
      - drain
  - title: B
    startOver: {nodes: 5, steps: [{timeout: N-5}, drain]}
    steps:
      - question: {prompt: Who crashes, node: N-5, explanation: It leads., incorrect: It follows.}
      - crash: N-5
`

func TestLaterRunIsSharedAndRestoredOnItsOwnBranch(t *testing.T) {
	dir := t.TempDir()
	h := newHubWithStore(api.DefaultLimits(), mustOpenStore(t, dir))
	s := must[*Session](t)(h.StartScenario(nil, must[*lang.Scenario](t)(lang.Parse("t.yaml", []byte(twoRuns)))))
	p := mustJoin(t, s, s.Key, nil)
	length := must[api.DoneFrame](t)(p.ExecuteRequest(PlayScript{Branch: 2, To: OneSection, StopAtQuestions: true})).Length
	p.Leave()
	if !s.branches[1].script.AtQuestion() || s.branches[0].script.Completed() > 0 {
		t.Fatal("the second run should stop at its question, and leave the first run unplayed")
	}
	if passed := s.countPassedQuestions(); passed != 1 {
		t.Errorf("students see the lesson past %d questions, want 1", passed)
	}
	if _, err := s.ExportComparison(nil, s.Key, 1, 2); err == nil {
		t.Error("a link should not compare different runs")
	}
	shared := must[link.Run](t)(s.ExportLink(nil, s.Key, 2, length))
	opened, _, err := h.StartRun(nil, shared)
	if err != nil {
		t.Fatal(err)
	}
	if branch, _ := opened.SharedBranchIDs(shared); branch != 2 {
		t.Errorf("the link opens branch %d, want 2", branch)
	}
	closeHub(h)

	h = newHubWithStore(api.DefaultLimits(), mustOpenStore(t, dir))
	defer closeHub(h)
	for _, id := range []string{s.ID, opened.ID} {
		branches := must[*Session](t)(h.Session(t.Context(), (*Job)(nil).Owner(), id)).branches
		if len(branches) != 2 || branches[1].length() != length || !branches[1].script.AtQuestion() {
			t.Errorf("the restored session should be at the question of its second run")
		}
	}
}
