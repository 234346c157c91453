package main

import (
	"errors"
	"strings"
	"testing"
	"time"
)

// Pages that nothing happens to go on, both of a pair show the same, and nobody has to connect again.
func TestPagesOfACalmServer(t *testing.T) {
	var out strings.Builder
	a := newAccount()
	end, err := openPairs(t.Context(), place{base: serve(t)}, a, 3)
	if err != nil {
		t.Fatal(err)
	}
	if !soon(t.Context(), func() bool { return a.done.Load() >= 9 }) {
		t.Errorf("the pages have done %d things", a.done.Load())
	}
	if err := errors.Join(end(), a.tell(&out, "calm", soonReconnect)); err != nil || a.reconnects.count() > 0 {
		t.Errorf("%v\n%s", err, &out)
	}
}

// What must not be is an error, and so is a long absence; a short one is not.
func TestWhatPagesComplainOf(t *testing.T) {
	for what, happens := range map[string]func(*account){
		"": func(a *account) {
			a.reconnects.note(time.Now().Add(-time.Second), "", nil)
			a.goodbye("the server restarts")
		},
		"it has 3 events": func(a *account) { a.complain("it has %d events", 3) },
		"away for 3.0 s":  func(a *account) { a.reconnects.note(time.Now().Add(-3*time.Second), "", nil) },
	} {
		a := newAccount()
		happens(a)
		if err := a.tell(&strings.Builder{}, "a server", soonReconnect); (err != nil) != (what != "") || err != nil && !strings.Contains(err.Error(), what) {
			t.Errorf("%q: %v", what, err)
		}
	}
}
