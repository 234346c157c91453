package runapi_test

import (
	"net/http"
	"strings"
	"testing"

	"raftplay/raft/invariant"
	"raftplay/raft/trace"
	"raftplay/server/api"
	"raftplay/server/budget"
	"raftplay/server/link"
	"raftplay/web/webtest"
)

func TestPuzzleAnswersUseTheRequestedRepairLeader(t *testing.T) {
	s := webtest.NewServer(t, nil)
	status, body := s.Request(http.MethodPost, "/api/puzzle", "", `{"puzzle":"1,2/1/-","repairLeader":2}`)
	for _, want := range []string{`"puzzle":"1,2 1 -"`, `"voters":[1,2,3]`, `"safe":[1,1,0]`, `"example":{"node":1,"index":2}`, `"verdict":"yes"`, `"leader":2`} {
		if status != http.StatusOK || !strings.Contains(body, want) {
			t.Errorf("the response %d %s lacks %s", status, body, want)
		}
	}
}

func TestPuzzleLinkOpensAfterTheSetupAndReplays(t *testing.T) {
	s := webtest.NewServer(t, nil)
	var resp webtest.LinkResponse
	s.MustDecode(http.MethodPost, "/api/puzzle/run", "", `{"puzzle":"1,2 1 1 commits=2,_,_","show":"loss","node":1,"index":2}`, http.StatusOK, &resp)
	shared, err := link.Unpack(resp.Link)
	if err != nil {
		t.Fatal(err)
	}
	played, err := shared.Play(budget.DefaultLimits())
	if err != nil || played.Divergence != nil {
		t.Fatal(err, played.Divergence)
	}
	journal := played.Run.Journal()
	if e := journal.Event(played.Cursor); e.Kind != trace.Edit || e.Node != 3 {
		t.Errorf("the link opens at %+v, want the last edit", e)
	}
	if len(invariant.CheckJournal(journal).Violations()) == 0 {
		t.Error("losing the committed entry is not a violation")
	}
}

func TestPuzzleErrorsGiveTheReason(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.Events = 100 })
	for _, c := range []struct {
		path, body string
		status     int
		want       string
	}{
		{"/api/puzzle", `{"puzzle":"1 1,x"}`, http.StatusBadRequest, "entry 2 of N-2"},
		{"/api/puzzle", `{"puzzle":"1","repairLeader":2}`, http.StatusBadRequest, "no node 2"},
		{"/api/puzzle/run", `{"puzzle":"1 1","show":"loss","node":1,"index":1}`, http.StatusUnprocessableEntity, "is safe"},
		{"/api/puzzle/run", `{"puzzle":"1 1 terms=1,99","show":"win","node":1}`, http.StatusUnprocessableEntity, "more than 100 events"},
	} {
		if status, body := s.Request(http.MethodPost, c.path, "", c.body); status != c.status || !strings.Contains(body, c.want) {
			t.Errorf("%s: the response is %d %s, want %d and %q", c.body, status, body, c.status, c.want)
		}
	}
}
