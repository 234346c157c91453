package runapi_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"raftplay/raft/sim/startpoint"
	"raftplay/server/api"
	"raftplay/web/webtest"
)

func TestOnlyPlaygroundClustersGetTheLargerBatchSize(t *testing.T) {
	const limit = 64
	for _, test := range []struct {
		body        string
		limit, want int
	}{
		{`{}`, limit, 1},
		{`{"scenario":"first-election"}`, limit, 1},
		{`{"startingPoint":"fresh"}`, limit, startpoint.BatchSize},
		{`{"startingPoint":"fresh"}`, 2, 2},
		{`{"startingPoint":"conflicting-logs"}`, limit, startpoint.BatchSize},
		{`{"startingPoint":"stable-leader","config":{"maxEntries":1}}`, limit, 1},
		{`{"startingPoint":"isolated-leader","config":{"profile":"production"}}`, limit, 64},
	} {
		s := webtest.NewServer(t, func(l *api.Limits) { l.Entries = test.limit })
		keys := s.Start(test.body)
		_, text := s.Request(http.MethodGet, "/api/sessions/"+keys.Session, keys.Key, nil)
		var info struct{ Config struct{ MaxEntries int } }
		if err := json.Unmarshal([]byte(text), &info); err != nil || info.Config.MaxEntries != test.want {
			t.Errorf("%s with the limit %d: maxEntries is %d, want %d (%v)", test.body, test.limit, info.Config.MaxEntries, test.want, err)
		}
	}
}

func TestAnImpossibleStartingPointIsRefusedWithAReason(t *testing.T) {
	s := webtest.NewServer(t, nil)
	for body, want := range map[string]string{
		`{"startingPoint":"chaos"}`:                                                  "the starting points are fresh, stable-leader",
		`{"startingPoint":"fresh","scenario":"first-election"}`:                      "only with config",
		`{"startingPoint":"conflicting-logs","config":{"nodes":2}}`:                  "needs at least 3 nodes",
		`{"startingPoint":"stable-leader","config":{"network":{"lossPercent":100}}}`: "no leader was elected",
	} {
		if status, text := s.Request(http.MethodPost, "/api/sessions", "", body); status/100 != 4 || !strings.Contains(text, want) {
			t.Errorf("%s: got status %d and %s, want %q", body, status, text, want)
		}
	}
}
