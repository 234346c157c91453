package main

import (
	"io"
	"log/slog"
	"net/http/httptest"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/link/shortlink"
	"raftplay/server/metrics"
	"raftplay/server/session"
	"raftplay/server/storage/sqlite"
	"raftplay/static"
	"raftplay/tests/testenv"
	"raftplay/web"
	"raftplay/web/guard"
	"raftplay/web/handout"
	"raftplay/web/library"
	"raftplay/web/runapi"
)

// startTestServer starts an in-process server that has no worker processes and trusts X-Forwarded-For, and returns its URL.
func startTestServer(t *testing.T) *url.URL {
	t.Helper()
	return startServerWithEventLimit(t, 2000)
}

// startServerWithEventLimit is like startTestServer, but allows the given number of events per run.
func startServerWithEventLimit(t *testing.T, events int) *url.URL {
	t.Helper()
	log := slog.New(slog.NewTextHandler(io.Discard, nil))
	store, err := sqlite.Open("", 64<<20)
	if err != nil {
		t.Fatal(err)
	}
	registry := prometheus.NewRegistry()
	registry.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	limits := api.DefaultLimits()
	limits.Events, limits.PolicySteps, limits.SearchTime = events, 500, api.Duration(2*time.Second)
	server := httptest.NewUnstartedServer(nil)
	links, err := shortlink.New(store, log)
	if err != nil {
		t.Fatal(err)
	}
	recorder, pseudonyms, lessons := metrics.NewPrometheus(registry), fairshare.NewPseudonyms(), library.New(library.Options{Limits: limits})
	hub := session.NewHub(session.Options{Limits: limits, Metrics: recorder, Log: log, Store: store, Pseudonyms: pseudonyms})
	template := sync.OnceValues(func() ([]byte, error) { return handout.Template(static.Files) })
	site := web.New(web.Options{
		Backend: runapi.New(runapi.Options{Hub: hub, Library: lessons, Links: links, Handout: template, Log: log}),
		Library: lessons, Store: store, Limits: limits, Metrics: recorder, Gatherer: registry, Pseudonyms: pseudonyms, Log: log,
		Hosts: guard.NewHosts(server.Listener.Addr(), nil), Assets: static.Files, BehindProxy: true, OperatorSecret: operatorSecret,
	})
	if err := site.BundleFrontEnd(); err != nil {
		t.Fatal(err)
	}
	server.Config.Handler = site
	server.Start()
	t.Cleanup(func() {
		site.Close(t.Context())
		server.Close()
		store.Close()
	})
	base, err := url.Parse(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	return base
}

// Measurements use the flags and the memory limit from the Compose file, except for the address,
// host and data directory.
func TestSettingsComeFromComposeFile(t *testing.T) {
	text, err := os.ReadFile("../../deploy/compose.yaml")
	if err != nil {
		t.Fatal(err)
	}
	s, err := parseComposeFile(text)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Contains(s.flags, "--behind-proxy") || strings.Contains(strings.Join(s.flags, " "), "--addr") || s.memoryLimit != 2<<30 {
		t.Errorf("got flags %q and a memory limit of %d bytes, want --behind-proxy, no --addr, and 2 GiB", s.flags, s.memoryLimit)
	}
	if _, err := parseComposeFile([]byte("services: {}")); err == nil {
		t.Error("a Compose file without a raftplay service was accepted")
	}
}

// Operations that could not start on time are recorded with their full delay.
func TestLatencyIsMeasuredFromScheduledTime(t *testing.T) {
	testenv.SkipIfSample(t)
	base := startTestServer(t)
	group, err := newUserGroup(t.Context(), base, 1, time.Second, bystanderIP)
	if err != nil {
		t.Fatal(err)
	}
	f := newLatencyStats()
	now := time.Now()
	group.users[0].run(t.Context(), now.Add(-time.Minute), now, time.Second, f) // Simulate a stall of one minute.
	if f.count() < 40 || f.percentile(50) < 20*time.Second || f.percentile(100) < 58*time.Second || f.rejected > 0 {
		t.Errorf("got %d operations with latencies %s, want at least 40 with delays of up to a minute", f.count(), f)
	}
}

func TestTrialViolations(t *testing.T) {
	stats := func(ms int64, rejected int) *latencyStats {
		f := newLatencyStats()
		f.rejected = rejected
		if err := f.histogram.RecordValue(ms * 1000); err != nil {
			t.Fatal(err)
		}
		return f
	}
	for _, c := range []struct {
		baseline, underAttack int64 // The 99th percentiles in milliseconds.
		rejected              int
		memory                uint64
		want                  string
	}{
		{baseline: 1, underAttack: 10},
		{baseline: 1000, underAttack: 2500},
		{baseline: 1, underAttack: 500, want: "p99 above 20 ms"},
		{baseline: 1, underAttack: 1, rejected: 1, want: "requests rejected"},
		{baseline: 1, underAttack: 1, memory: 3, want: "memory limit exceeded"},
	} {
		r := trialResult{baseline: stats(c.baseline, 0), underAttack: stats(c.underAttack, c.rejected), peakMemory: c.memory, witnesses: calmWitnesses()}
		if got := strings.Join(r.violations(2), ", "); got != c.want {
			t.Errorf("p99 from %d ms to %d ms with %d rejections: unexpected violations %q", c.baseline, c.underAttack, c.rejected, got)
		}
	}
}

func calmWitnesses() witnessStats {
	return witnessStats{neighbor: newPageStats(), classmate: newPageStats(), teacher: newPageStats(), links: newLatencyStats()}
}

// An attack may interrupt the users in its own worker, but nobody else, and nobody may lose events.
func TestTrialToleratesInterruptionsOnlyInTheAttackersWorker(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*trialResult)
		want   string
	}{
		"an attack kills a worker":      {func(r *trialResult) { r.kills = killCounts{"cpu: 1"} }, ""},
		"the neighbor reconnects":       {func(r *trialResult) { r.witnesses.neighbor.reconnects.record(time.Now(), "", nil) }, ""},
		"the classmate is rejected":     {func(r *trialResult) { r.witnesses.classmate.responses.rejected++ }, ""},
		"the classmate loses events":    {func(r *trialResult) { r.witnesses.classmate.recordInconsistency("lost") }, "a page lost its run"},
		"the teacher reconnects":        {func(r *trialResult) { r.witnesses.teacher.reconnects.record(time.Now(), "", nil) }, "teacher disconnected"},
		"the teacher is rejected":       {func(r *trialResult) { r.witnesses.teacher.responses.rejected++ }, "requests rejected"},
		"the long link does not open":   {func(r *trialResult) { r.witnesses.links.rejected++ }, "requests rejected"},
		"a lecture hall kills a worker": {func(r *trialResult) { r.run, r.kills = nil, killCounts{"memory: 1"} }, "honest use killed a worker"},
	} {
		r := trialResult{attack: workerAttacks[0], baseline: newLatencyStats(), underAttack: newLatencyStats(), witnesses: calmWitnesses()}
		c.change(&r)
		if got := strings.Join(r.violations(1), ", "); got != c.want {
			t.Errorf("%s: got violations %q, want %q", name, got, c.want)
		}
	}
}

func TestKillsAreReadFromTheServersMetrics(t *testing.T) {
	registry := prometheus.NewRegistry()
	recorder := metrics.NewPrometheus(registry)
	server := httptest.NewServer(promhttp.HandlerFor(registry, promhttp.HandlerOpts{}))
	defer server.Close()
	base := &url.URL{Scheme: "http", Host: server.Listener.Addr().String()}
	recorder.AddLabeled(metrics.WorkerKills, "crash", 0)
	if kills, err := scrapeKills(base); err != nil || len(kills) > 0 {
		t.Errorf("got kills %q and error %v before any kill", kills, err)
	}
	recorder.AddLabeled(metrics.WorkerKills, "cpu", 2)
	recorder.AddLabeled(metrics.WorkerKills, "memory", 1)
	if kills, err := scrapeKills(base); err != nil || kills.String() != "cpu: 2, memory: 1" {
		t.Errorf("got kills %q and error %v, want two for CPU time and one for memory", kills, err)
	}
}

// Counting events without decoding them gives the same result as decoding them.
func TestEventRangeMatchesDecodedFrames(t *testing.T) {
	testenv.SkipIfSample(t)
	client := newAPIClient(startTestServer(t), bystanderIP(0))
	owner, err := openOwnPage(t.Context(), client)
	if err == nil {
		err = owner.extendRun(1000, 100)
	}
	if err != nil {
		t.Fatal(err)
	}
	l, err := client.connect(t.Context(), owner.session, owner.session.ViewKey, 0)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := l.countEvents(0, l.length); err != nil || got != len(owner.events) {
		t.Errorf("counted %d events with error %v, want %d", got, err, len(owner.events))
	}
}
