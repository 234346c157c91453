package main

import (
	"errors"
	"strings"
	"testing"
	"time"

	"raftplay/tests/testenv"
)

// Without faults, the pages make progress, both pages of a session show the same events, and no
// page reconnects.
func TestPagesStayConnectedWithoutFaults(t *testing.T) {
	testenv.SkipIfSample(t)
	var out strings.Builder
	a := newPageStats()
	end, err := openPairs(t.Context(), target{base: startTestServer(t)}, a, 3)
	if err != nil {
		t.Fatal(err)
	}
	if !waitFor(t.Context(), func() bool { return a.acknowledged.Load() >= 9 }) {
		t.Errorf("the pages completed %d actions, want at least 9", a.acknowledged.Load())
	}
	if err := errors.Join(end(), a.report(&out, "no faults", maxReconnectTime)); err != nil || a.reconnects.count() > 0 {
		t.Errorf("%v\n%s", err, &out)
	}
}

// An inconsistency or a long disconnection is an error, but a short disconnection is not.
func TestReportFailsOnInconsistencyOrSlowReconnect(t *testing.T) {
	for want, setUp := range map[string]func(*pageStats){
		"": func(a *pageStats) {
			a.reconnects.record(time.Now().Add(-time.Second), "", nil)
			a.recordGoodbye("the server is restarting")
		},
		"it has 3 events":        func(a *pageStats) { a.recordInconsistency("it has %d events", 3) },
		"disconnected for 3.0 s": func(a *pageStats) { a.reconnects.record(time.Now().Add(-3*time.Second), "", nil) },
	} {
		a := newPageStats()
		setUp(a)
		if err := a.report(&strings.Builder{}, "a server", maxReconnectTime); (err != nil) != (want != "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("want an error containing %q, got %v", want, err)
		}
	}
}
