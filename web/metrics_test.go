package web_test

import (
	"net/http"
	"strings"
	"testing"

	"raftplay/web/webtest"
)

// The Prometheus metrics count sessions, viewers, events, actions and rejections.
func TestMetricsReflectActivity(t *testing.T) {
	if *webtest.UseWorkers {
		t.Skip("workers report their metrics periodically, which package dispatch tests with a fake clock")
	}
	s := webtest.NewServer(t, nil)
	keys := s.Start(`{}`)
	s.Start(`{}`)
	p := s.Open(keys.Session, keys.Key, nil)
	s.Open(keys.Session, keys.ViewKey, nil)
	p.WaitForEvents(1, 3)
	p.RequireDone(p.Act(1, webtest.Campaign(1)))
	if f := p.Act(1, webtest.Heartbeat(1)); f.Type != "rejected" {
		t.Fatalf("%+v", f)
	}
	_, text := s.Request(http.MethodGet, "/metrics", "", nil)
	for _, line := range []string{
		"raftplay_sessions 2", "raftplay_viewers 2", "raftplay_events_kept 9", "raftplay_sessions_started_total 2", "raftplay_events_total 3",
		`raftplay_actions_total{do="campaign"} 1`, `raftplay_rejections_total{code="refused"} 1`, "raftplay_slow_readers_total 0",
		"raftplay_sessions_broken_total 0", "raftplay_request_seconds_count 2", "# TYPE raftplay_delivery_seconds histogram",
	} {
		if !strings.Contains(text, line+"\n") {
			t.Errorf("the metrics do not contain %q:\n%s", line, filterMetrics(text, "raftplay_"))
		}
	}
}

func TestHealthCheckReportsOK(t *testing.T) {
	s := webtest.NewServer(t, nil)
	if status, text := s.Request(http.MethodGet, "/healthz", "", nil); status != http.StatusOK || text != "{\"status\":\"ok\"}\n" {
		t.Errorf("status %d, %s", status, text)
	}
}

func filterMetrics(text, word string) string {
	var found []string
	for line := range strings.Lines(text) {
		if strings.Contains(line, word) && !strings.Contains(line, "_bucket") {
			found = append(found, line)
		}
	}
	return strings.Join(found, "")
}
