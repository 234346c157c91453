package main

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"
)

// What settles, or wavers, does not grow; what goes on rising does.
func TestGrown(t *testing.T) {
	for name, c := range map[string]struct {
		seen  []float64
		grows bool
	}{
		"settles": {[]float64{10, 50, 90, 100, 101, 99, 100, 102, 100}, false},
		"wavers":  {[]float64{100, 140, 90, 130, 95, 120, 125, 90, 135}, false},
		"creeps":  {[]float64{100, 105, 110, 115, 120, 125, 130, 135, 140}, true},
		"rises":   {[]float64{10, 20, 30, 40, 50, 60, 70, 80, 90}, true},
	} {
		if before, after, grows := grown(c.seen); grows != c.grows {
			t.Errorf("%s: from %v to %v", name, before, after)
		}
	}
}

// A server that serves nobody stays as it is, too: one thing that it turns away ends a soak.
func TestASoakFailsIfAnybodyIsTurnedAway(t *testing.T) {
	people, f := &shifts{}, newFigures()
	f.note(time.Now(), "to arrive", nil)
	if err := people.count(f); err != nil {
		t.Fatal(err)
	}
	f.note(time.Now(), "to open a link", errors.New("503"))
	if err := people.count(f); err == nil || !strings.Contains(err.Error(), "to open a link: 503") {
		t.Errorf("the soak says %v", err)
	}
}

// Each crowd is other people, and the server tells all that is to stay flat while they are there.
func TestCrowdsComeOneAfterTheOther(t *testing.T) {
	people := &shifts{server: place{base: serve(t)}}
	for range 6 {
		if _, has, err := people.next(t.Context()); err != nil || len(has) != len(flat) || slices.Contains(has, 0) {
			t.Fatalf("the server has %v: %v", has, err)
		}
	}
	if next := people.newAddress(0); next != "10.0.1.45" {
		t.Errorf("after 300 people the next comes from %s", next)
	}
}
