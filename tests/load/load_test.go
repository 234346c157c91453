package main

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http/httptest"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"raftplay/server/api"
	"raftplay/server/session"
	"raftplay/server/storage"
	"raftplay/static"
	"raftplay/tests/testenv"
	"raftplay/web"
)

// serve starts a server in this process, as one behind a proxy.
func serve(t *testing.T) *url.URL {
	t.Helper()
	log := slog.New(slog.NewTextHandler(io.Discard, nil))
	store, err := storage.Open("", 64<<20)
	if err != nil {
		t.Fatal(err)
	}
	registry := prometheus.NewRegistry()
	registry.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	limits := api.DefaultLimits()
	limits.Events, limits.Moves = 2000, 500
	listening := httptest.NewUnstartedServer(nil)
	site, err := web.New(web.Options{Hub: session.NewHub(limits, session.NewMetrics(registry), log, store),
		Hosts: web.NewHosts(listening.Listener.Addr(), nil), Assets: static.Files, Metrics: registry, Log: log, BehindProxy: true})
	if err != nil {
		t.Fatal(err)
	}
	listening.Config.Handler = site
	listening.Start()
	t.Cleanup(func() {
		site.Close(t.Context())
		listening.Close()
	})
	base, err := url.Parse(listening.URL)
	if err != nil {
		t.Fatal(err)
	}
	return base
}

// Everything that people do is done by the server, as long as nobody attacks it.
func TestPeopleDoOrdinaryThings(t *testing.T) {
	testenv.SkipIfShort(t)
	base := serve(t)
	people, err := newCrowd(t.Context(), base, 2, time.Second, othersAddress)
	if err != nil {
		t.Fatal(err)
	}
	visitor := people.people[1]
	if err := visitor.arrive(t.Context()); err != nil {
		t.Fatal(err)
	}
	all := 0
	for _, d := range deeds {
		all += d.often
		for range 3 {
			if err := d.do(visitor, t.Context()); err != nil {
				t.Errorf("%s: %v", d.name, err)
			}
		}
	}
	if all != 100 {
		t.Errorf("people do %d things of a hundred", all)
	}
}

// beyond finds what an attack does after it has prepared itself, and was not turned away.
var beyond = regexp.MustCompile(`(policies|branches|names|exports|plays|connections|frames|links|replays|handouts|solutions|edits|beginnings|openings|readings|pieces|bodies|answers|searches|scenarios): `)

// Attacks get further than to their beginning, and end when they are told to.
func TestAttacksAttack(t *testing.T) {
	testenv.SkipIfShort(t)
	base := serve(t)
	people, err := newCrowd(t.Context(), base, 1, time.Second, othersAddress)
	if err != nil {
		t.Fatal(err)
	}
	for i, attack := range attacks {
		switch attack.name {
		case "lecture-hall", "held-bodies": // no attack, and too large for the race detector
			continue
		case "scripts", "beginnings": // longer than this server allows
			continue
		}
		t.Run(attack.name, func(t *testing.T) {
			a := &attacker{visitor: newVisitor(base, fmt.Sprint("203.0.113.", i)), class: *people.people[0].own, throng: 10}
			ctx, end := context.WithCancel(t.Context())
			go func() {
				defer end()
				for range time.Tick(10 * time.Millisecond) {
					if beyond.MatchString(a.String()) {
						return
					}
				}
			}()
			attack.do(a, ctx)
		})
	}
}

// The server is measured as compose.yaml runs it, but for where it listens and keeps its data.
func TestSettingsAreThoseOfTheContainer(t *testing.T) {
	text, err := os.ReadFile("../../deploy/compose.yaml")
	if err != nil {
		t.Fatal(err)
	}
	s, err := readSettings(text)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Contains(s.flags, "-behind-proxy") || strings.Contains(strings.Join(s.flags, " "), "-addr") || s.memory != 2<<30 {
		t.Errorf("it is run with %q, and %d bytes", s.flags, s.memory)
	}
	if _, err := readSettings([]byte("services: {}")); err == nil {
		t.Error("a file that says nothing of the server is taken")
	}
}

// Whoever has to wait is late with the next thing, too, and what could not even begin
// counts with its wait.
func TestWaitsCountFromWhenThingsAreDue(t *testing.T) {
	base := serve(t)
	people, err := newCrowd(t.Context(), base, 1, time.Second, othersAddress)
	if err != nil {
		t.Fatal(err)
	}
	f := newFigures()
	now := time.Now()
	people.people[0].act(t.Context(), now.Add(-time.Minute), now, time.Second, f) // as if a minute had passed over the first thing
	if f.count() < 40 || f.quantile(50) < 20*time.Second || f.quantile(100) < 58*time.Second || f.away > 0 {
		t.Errorf("%d things were due, with waits of %s", f.count(), f)
	}
}

func TestTheBar(t *testing.T) {
	figures := func(ms int64, away int) *figures {
		f := newFigures()
		f.away = away
		if err := f.times.RecordValue(ms * 1000); err != nil {
			t.Fatal(err)
		}
		return f
	}
	for _, c := range []struct {
		quiet, loud int64 // milliseconds
		away        int
		memory      uint64
		noticed     string
	}{
		{quiet: 1, loud: 10},
		{quiet: 1000, loud: 2500},
		{quiet: 1, loud: 500, noticed: "slower than 20 ms"},
		{quiet: 1, loud: 1, away: 1, noticed: "turned away"},
		{quiet: 1, loud: 1, memory: 3, noticed: "out of memory"},
	} {
		r := result{quiet: figures(c.quiet, 0), loud: figures(c.loud, c.away), memory: c.memory}
		if got := strings.Join(r.noticed(2), ", "); got != c.noticed {
			t.Errorf("from %d ms to %d ms, %d turned away: %q was noticed", c.quiet, c.loud, c.away, got)
		}
	}
}
