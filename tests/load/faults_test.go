package main

import (
	"errors"
	"fmt"
	"os"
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
	if err := errors.Join(end(), a.report(&out, "no faults", reconnectLimit(0))); err != nil || a.reconnects.count() > 0 {
		t.Errorf("%v\n%s", err, &out)
	}
}

// An inconsistency or a long disconnection is an error, but a short disconnection is not.
func TestReportFailsOnInconsistencyOrSlowReconnect(t *testing.T) {
	for want, setUp := range map[string]func(*pageStats){
		"": func(a *pageStats) {
			a.reconnects.record(time.Now().Add(-5*time.Second), "", nil)
			a.recordGoodbye("the server is restarting")
		},
		"it has 3 events":        func(a *pageStats) { a.recordInconsistency("it has %d events", 3) },
		"disconnected for 8.0 s": func(a *pageStats) { a.reconnects.record(time.Now().Add(-8*time.Second), "", nil) },
	} {
		a := newPageStats()
		setUp(a)
		if err := a.report(&strings.Builder{}, "a server", reconnectLimit(0)); (err != nil) != (want != "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("want an error containing %q, got %v", want, err)
		}
	}
}

// The reconnect limit follows from the backoff, so the load generator must have the page's parameters and formula.
func TestBackoffMatchesPage(t *testing.T) {
	source, err := os.ReadFile("../../static/js/net/live.js")
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		fmt.Sprintf("const MIN_BACKOFF_MS = %d\n", minBackoff.Milliseconds()),
		fmt.Sprintf("const MAX_BACKOFF_MS = %d\n", maxBackoff.Milliseconds()),
		"const backoff = Math.min(MAX_BACKOFF_MS, MIN_BACKOFF_MS * 2 ** this.#failedAttempts)\n",
		fmt.Sprintf("const jitter = %g + this.#clock.random() / %g ", 1-backoffJitter, 1/(2*backoffJitter)),
		"const wait = backoff * jitter\n",
	} {
		if !strings.Contains(string(source), want) {
			t.Errorf("live.js does not contain %q: make backoffRange agree with the page", want)
		}
	}
}

func TestReconnectLimitAllowsFirstAttemptAfterRecovery(t *testing.T) {
	// Without jitter, a page tries again after 0.25, 0.75, 1.75, 3.75, 7.75, 15.75 and 23.75 seconds.
	for outage, attempt := range map[time.Duration]time.Duration{
		0:                3750 * time.Millisecond,
		time.Second:      7750 * time.Millisecond, // Jitter can move the previous attempt to 2.8 s.
		10 * time.Second: 23750 * time.Millisecond,
	} {
		if got, want := reconnectLimit(outage), attempt*5/4+maxHandshakeTime; got != want {
			t.Errorf("the limit after an outage of %v is %v, want %v", outage, got, want)
		}
	}
}
