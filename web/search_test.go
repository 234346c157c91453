package web

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"raftplay/server/api"
)

// lines asks for a search, and returns what is answered, line by line.
func (s *site) lines(ctx context.Context, keys sessionKeys, body string) (*json.Decoder, func()) {
	s.t.Helper()
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, s.http.URL+"/api/sessions/"+keys.Session+"/search", strings.NewReader(body))
	if err != nil {
		s.t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Authorization", "Bearer "+keys.ViewKey)
	answer, err := s.http.Client().Do(r)
	if err != nil {
		s.t.Fatal(err)
	}
	if kind := answer.Header.Get("Content-Type"); answer.StatusCode != http.StatusOK || kind != "application/x-ndjson" {
		s.t.Errorf("status %d, %s", answer.StatusCode, kind)
	}
	return json.NewDecoder(answer.Body), func() { _ = answer.Body.Close() }
}

const endlessSearch = `{"branch":1,"moves":{"timeouts":9,"crashes":9,"heartbeats":9},"goal":"Log Matching"}`

// Whoever watches a session can ask whether something can happen, and hears how far the search is before it is over.
func TestSearch(t *testing.T) {
	s := newSite(t, func(l *api.Limits) { l.SearchStates = 20_000 })
	keys := s.start(`{"config":{"rules":{"votesOncePerTerm":false}}}`)
	told := 0
	lines, end := s.lines(t.Context(), keys, endlessSearch)
	defer end()
	for {
		var line searchLine
		if err := lines.Decode(&line); err != nil {
			t.Fatalf("after %d lines: %v", told, err)
		}
		if line.Answer != nil {
			if told == 0 || line.Answer.Ended != "memory" || line.Answer.Found != nil {
				t.Errorf("%d lines, and %+v", told, line.Answer)
			}
			break
		}
		if told++; line.Progress == nil || line.Progress.Bytes == 0 {
			t.Fatalf("%+v", line)
		}
	}
	for body, status := range map[string]int{
		`{"branch":1,"goal":"{leadrs: N-1}"}`: http.StatusUnprocessableEntity, `{"branch":7}`: http.StatusNotFound, `{"branch":1,"at":99}`: http.StatusConflict, `{"color":1}`: http.StatusBadRequest,
	} {
		if got, text := s.request(http.MethodPost, "/api/sessions/"+keys.Session+"/search", keys.ViewKey, body); got != status {
			t.Errorf("%s: status %d, %s", body, got, text)
		}
	}
}

// A search ends when its asker leaves: another one would be rejected while it goes on.
func TestSearchEndsWithItsAsker(t *testing.T) {
	s := newSite(t, nil)
	keys := s.start(`{}`)
	ctx, leave := context.WithCancel(t.Context())
	lines, end := s.lines(ctx, keys, endlessSearch)
	defer end()
	if err := lines.Decode(&searchLine{}); err != nil {
		t.Fatal(err)
	}
	leave()
	s.http.Close() // waits for requests that are under way
}
