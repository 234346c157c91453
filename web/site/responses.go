package site

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"

	"github.com/prometheus/client_golang/prometheus"

	"raftplay/server/api"
	"raftplay/server/session"
	"raftplay/server/storage/sqlite"
	"raftplay/web"
)

// storeBytes is the size limit of the in-memory store, which the precomputed requests never write.
const storeBytes = 16 << 20

// precomputeResponses returns the bodies of the GET responses that the page needs before the engine
// has loaded, keyed by relative URL. A server in this process computes them.
func precomputeResponses(o Options) (map[string][]byte, error) {
	store, err := sqlite.Open("", storeBytes)
	if err != nil {
		return nil, err
	}
	log, registry := slog.New(slog.DiscardHandler), prometheus.NewRegistry()
	hub := session.NewHub(api.DefaultLimits(), session.NewMetrics(registry), log, store)
	defer hub.Close()
	server, err := web.New(web.Options{
		Hub: hub, Metrics: registry, Log: log, LocalScenarios: o.Scenarios, NoLibrary: o.NoLibrary,
		Hosts:  web.NewHosts(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 80}, nil),
		Assets: o.Assets, ReloadAssets: true, // ReloadAssets skips bundling.
	})
	if err != nil {
		return nil, err
	}
	defer server.Close(context.Background())

	responses := map[string][]byte{}
	for _, url := range []string{"api/scenarios", "api/scenarios/opening/run"} {
		recorder := httptest.NewRecorder()
		server.ServeHTTP(recorder, httptest.NewRequest(http.MethodGet, "http://localhost/"+url, nil))
		if recorder.Code != http.StatusOK {
			return nil, fmt.Errorf("GET %s failed with status %d: %s", url, recorder.Code, recorder.Body)
		}
		responses[url] = recorder.Body.Bytes()
	}
	return responses, nil
}
