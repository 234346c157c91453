package runapi_test

import (
	"encoding/json"
	"net/http"
	"reflect"
	"testing"

	"raftplay/raft/why/violation"
	"raftplay/web/webtest"
)

// The HTTP route, the live session and a recording give the same explanation, even to a viewer.
func TestViolationIsExplainedByEveryRoute(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{"scenario":"votesOncePerTerm"}`)
	route := "/api/sessions/" + keys.Session + "/violations"
	if status, text := s.Request(http.MethodGet, route, keys.ViewKey, nil); status != http.StatusOK || text[:2] != "[]" {
		t.Errorf("before the violation: status %d, %s", status, text)
	}
	owner := s.Open(keys.Session, keys.Key, nil)
	owner.RequireDone(owner.Call(map[string]any{"do": "script", "branch": 1, "to": "end"}))

	var want []violation.Explanation
	_, text := s.Request(http.MethodGet, route+"?branch=1", keys.ViewKey, nil)
	if err := json.Unmarshal([]byte(text), &want); err != nil || len(want) != 1 || want[0].Cause.Rule == nil || want[0].Cause.Rule.Name != "votesOncePerTerm" {
		t.Fatalf("got %s, error %v", text, err)
	}
	viewer := s.Open(keys.Session, keys.ViewKey, nil)
	if got := viewer.Call(map[string]any{"do": "explain", "branch": 1}); !reflect.DeepEqual(got.Explanations, want) {
		t.Errorf("the live session responded with %+v", got)
	}
	if got := exportHandout(s, keys, "").Explanations; !reflect.DeepEqual(got, want) {
		t.Errorf("the recording has %+v", got)
	}

	if got := viewer.Call(map[string]any{"do": "explain", "branch": 2}); got.Message != "branch 2 does not exist (the session has 1)" {
		t.Errorf("for a missing branch, got %+v", got)
	}
	if status, _ := s.Request(http.MethodGet, route, "wrong", nil); status != http.StatusForbidden {
		t.Errorf("with a wrong key, got status %d", status)
	}
}
