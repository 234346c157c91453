package sessionapi_test

import (
	"context"
	"net/http"
	"testing"

	"raftplay/server/api"
	"raftplay/web/backend"
	"raftplay/web/webtest"
)

// A view key can start a search, and progress lines arrive before the result.
func TestSearchStreamsProgress(t *testing.T) {
	s := webtest.NewServer(t, func(l *api.Limits) { l.SearchStates = 20_000 })
	keys := s.Start(`{"config":{"rules":{"votesOncePerTerm":false}}}`)
	progressLines := 0
	lines, end := s.StartSearch(t.Context(), keys, webtest.EndlessSearch)
	defer end()
	for {
		var line backend.SearchLine
		if err := lines.Decode(&line); err != nil {
			t.Fatalf("after %d lines: %v", progressLines, err)
		}
		if line.Result != nil {
			if progressLines == 0 || line.Result.StopReason != "memory" || line.Result.Trace != nil {
				t.Errorf("%d progress lines, result %+v", progressLines, line.Result)
			}
			break
		}
		if progressLines++; line.Progress == nil || line.Progress.Bytes == 0 {
			t.Fatalf("%+v", line)
		}
	}
	for body, status := range map[string]int{
		`{"branch":1,"goal":"{leadrs: N-1}"}`: http.StatusUnprocessableEntity,
		`{"branch":7}`:                        http.StatusNotFound,
		`{"branch":1,"at":99}`:                http.StatusConflict,
		`{"color":1}`:                         http.StatusBadRequest,
	} {
		if got, text := s.Request(http.MethodPost, "/api/sessions/"+keys.Session+"/search", keys.ViewKey, body); got != status {
			t.Errorf("%s: status %d, %s", body, got, text)
		}
	}
}

// A search must stop when its client disconnects, because it would otherwise block the client's
// next search.
func TestSearchStopsWhenClientDisconnects(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	ctx, cancel := context.WithCancel(t.Context())
	lines, end := s.StartSearch(ctx, keys, webtest.EndlessSearch)
	defer end()
	if err := lines.Decode(&backend.SearchLine{}); err != nil {
		t.Fatal(err)
	}
	cancel()
	s.HTTP.Close() // blocks until all requests have finished
}
