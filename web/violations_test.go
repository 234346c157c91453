package web

import (
	"encoding/json"
	"net/http"
	"reflect"
	"testing"

	"raftplay/raft/why/violation"
)

// The HTTP route, the live session and a recording give the same explanation, even to a viewer.
func TestViolationIsExplainedByEveryRoute(t *testing.T) {
	s := newTestServer(t, nil)
	keys := s.start(`{"scenario":"votesOncePerTerm"}`)
	route := "/api/sessions/" + keys.Session + "/violations"
	if status, text := s.request(http.MethodGet, route, keys.ViewKey, nil); status != http.StatusOK || text[:2] != "[]" {
		t.Errorf("before the violation: status %d, %s", status, text)
	}
	owner := s.open(keys.Session, keys.Key, nil)
	owner.requireDone(owner.call(map[string]any{"do": "script", "branch": 1, "to": "end"}))

	var want []violation.Explanation
	_, text := s.request(http.MethodGet, route+"?branch=1", keys.ViewKey, nil)
	if err := json.Unmarshal([]byte(text), &want); err != nil || len(want) != 1 || want[0].Cause.Rule == nil || want[0].Cause.Rule.Name != "votesOncePerTerm" {
		t.Fatalf("got %s, error %v", text, err)
	}
	viewer := s.open(keys.Session, keys.ViewKey, nil)
	if got := viewer.call(map[string]any{"do": "explain", "branch": 1}); !reflect.DeepEqual(got.Explanations, want) {
		t.Errorf("the live session responded with %+v", got)
	}
	if got := s.exportHandout(keys, "").Explanations; !reflect.DeepEqual(got, want) {
		t.Errorf("the recording has %+v", got)
	}

	if got := viewer.call(map[string]any{"do": "explain", "branch": 2}); got.Message != "branch 2 does not exist (the session has 1)" {
		t.Errorf("for a missing branch, got %+v", got)
	}
	if status, _ := s.request(http.MethodGet, route, "wrong", nil); status != http.StatusForbidden {
		t.Errorf("with a wrong key, got status %d", status)
	}
}
