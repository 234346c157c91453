package runapi_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"testing"

	"raftplay/raft/export"
	"raftplay/server/budget"
	"raftplay/server/link"
	"raftplay/server/replay"
	"raftplay/web/webtest"
)

// exportHandout exports a session as HTML and returns the run embedded in the file.
func exportHandout(s *webtest.Server, keys webtest.SessionKeys, query string) (embedded replay.Replay) {
	s.T.Helper()
	status, text := s.Request(http.MethodGet, "/api/sessions/"+keys.Session+"/export?format=html"+query, keys.ViewKey, nil)
	found := regexp.MustCompile(`<script type="application/json" id="run">(.*)</script>`).FindStringSubmatch(text)
	if status != http.StatusOK || found == nil {
		s.T.Fatalf("%s: status %d, %.300s", query, status, text)
	}
	if err := json.Unmarshal([]byte(found[1]), &embedded); err != nil {
		s.T.Fatal(err)
	}
	return embedded
}

// A handout contains the requested branch and opens at the requested event, or at the start by
// default.
func TestHandoutContainsRequestedBranch(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys, p := s.StartForkedSession()
	for branch := 1; branch <= 2; branch++ {
		query := map[int]string{1: "", 2: "&branch=2&cursor=7"}[branch]
		embedded := exportHandout(s, keys, query)
		if want := map[int]int{1: 0, 2: 7}[branch]; embedded.Cursor != want || embedded.Events.Len() != len(p.Journal[branch]) {
			t.Errorf("%q: opens at event %d of %d, want %d of %d", query, embedded.Cursor, embedded.Events.Len(), want, len(p.Journal[branch]))
		}
	}
}

// The handout of a lesson includes the lesson's questions.
func TestHandoutIncludesQuestions(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{"scenario":"first-election"}`)
	p := s.Open(keys.Session, keys.Key, nil)
	p.RequireDone(p.Call(map[string]any{"do": "script", "branch": 1, "to": "end"}))
	if embedded := exportHandout(s, keys, ""); len(embedded.Questions) != 3 || embedded.Scenario == nil {
		t.Errorf("got questions %+v, want 3", embedded.Questions)
	}
}

// "raftplay verify LINK --against FILE" relies on this for the documents of the Share dialog.
func TestDocumentOfABranchMatchesItsLink(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys, p := s.StartForkedSession()
	p.RequireDone(p.Call(map[string]any{"do": "replay", "branch": 1, "rules": map[string]bool{"preVote": true}}))
	const replayedBranch = 3
	for branch := 1; branch <= replayedBranch; branch++ {
		_, response := s.Request(http.MethodPost, "/api/sessions/"+keys.Session+"/link", keys.Key, map[string]any{"branch": branch})
		var shared webtest.LinkResponse
		if err := json.Unmarshal([]byte(response), &shared); err != nil {
			t.Fatal(err)
		}
		linked, err := link.Unpack(shared.Link)
		if err != nil {
			t.Fatal(err)
		}
		played, err := linked.Play(budget.DefaultLimits())
		if err != nil {
			t.Fatal(err)
		}
		for _, format := range []string{"rst", "markdown"} {
			_, text := s.Request(http.MethodGet, fmt.Sprintf("/api/sessions/%s/export?format=%s&branch=%d", keys.Session, format, branch), keys.Key, nil)
			document, err := export.ParseDocument(format, text)
			if err != nil {
				t.Fatal(err)
			}
			if report, equal := document.Compare(played.Run.Journal()); !equal {
				t.Errorf("branch %d, %s: %q", branch, format, report)
			}
			if document.Setup.Rules["preVote"] != (branch == replayedBranch) {
				t.Errorf("branch %d, %s: the document states the setup %+v", branch, format, document.Setup)
			}
		}
	}
}
