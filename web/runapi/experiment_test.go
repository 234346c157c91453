package runapi_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"raftplay/raft/experiment"
	"raftplay/web/webtest"
)

func TestExperimentRoutesMeasureAndLinkRuns(t *testing.T) {
	s := webtest.NewServer(t, nil)
	plan, err := experiment.NewPlan("failover", map[string]string{"timeout": "150-300"})
	if err != nil {
		t.Fatal(err)
	}
	results, err := plan.Play(0, 3, 2, nil)
	if err != nil {
		t.Fatal(err)
	}
	const request = `{"experiment":"failover","settings":{"timeout":"150-300,150"},"seed":3,"count":2,"value":%d}`
	const batch = `{"results":[{"time":%v,"details":{"leader_deposed":0}},{"time":%v,"details":{"leader_deposed":0}}]}`
	for value, want := range []string{fmt.Sprintf(batch, results[0].Time, results[1].Time), fmt.Sprintf(batch, "null", "null")} {
		if status, got := s.Request(http.MethodPost, "/api/experiments/runs", "", fmt.Sprintf(request, value)); strings.TrimSpace(got) != want {
			t.Errorf("value %d: status %d, got %s, want %s", value, status, got, want)
		}
		var shared webtest.LinkResponse
		var played struct{}
		s.MustDecode(http.MethodPost, "/api/experiments/link", "", fmt.Sprintf(request, value), http.StatusOK, &shared)
		s.MustDecode(http.MethodPost, "/api/play", "", `{"link":"`+shared.Link+`"}`, http.StatusOK, &played)
	}
	for _, path := range []string{"/api/experiments/runs", "/api/experiments/link"} {
		for body, want := range map[string]string{
			fmt.Sprintf(request, 2): "no such run", `{"experiment":"latency","settings":{"nodes":"99"}}`: "nodes: ", `{}`: "are failover, ",
		} {
			if status, got := s.Request(http.MethodPost, path, "", body); status != http.StatusBadRequest || !strings.Contains(got, want) {
				t.Errorf("%s with %s: status %d, got %s, want %q", path, body, status, got, want)
			}
		}
	}
}
