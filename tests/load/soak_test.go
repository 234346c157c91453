package main

import (
	"errors"
	"strings"
	"testing"
	"time"
)

// A series that levels off or fluctuates is not growth, but a series that keeps rising is.
func TestDetectGrowth(t *testing.T) {
	for name, c := range map[string]struct {
		samples []float64
		grows   bool
	}{
		"levels off": {[]float64{10, 50, 90, 100, 101, 99, 100, 102, 100}, false},
		"fluctuates": {[]float64{100, 140, 90, 130, 95, 120, 125, 90, 135}, false},
		"creeps":     {[]float64{100, 105, 110, 115, 120, 125, 130, 135, 140}, true},
		"rises":      {[]float64{10, 20, 30, 40, 50, 60, 70, 80, 90}, true},
	} {
		if before, after, grows := detectGrowth(c.samples); grows != c.grows {
			t.Errorf("%s: wrong verdict for medians %v and %v", name, before, after)
		}
	}
}

// A single rejection fails the soak test, because a server that rejects everything would never
// grow.
func TestSoakFailsOnRejection(t *testing.T) {
	driver, f := &soakDriver{}, newLatencyStats()
	f.record(time.Now(), "load the page", nil)
	if err := driver.addResults(f); err != nil {
		t.Fatal(err)
	}
	f.record(time.Now(), "open a link", errors.New("503"))
	if err := driver.addResults(f); err == nil || !strings.Contains(err.Error(), "open a link: 503") {
		t.Errorf("got error %v, want the rejected operation and its cause", err)
	}
}
