package main

import (
	"database/sql"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"raftplay/tests/testenv"
)

// What a disk does to sessions is told to whoever opens them, with the way out: what is
// whole can be looked at. Nothing vanishes silently, and nobody is asked to try again.
func TestDamagedSessionsSaySo(t *testing.T) {
	testenv.SkipIfShort(t)
	program, dir := executable(t), filepath.Join(t.TempDir(), "data")
	cases := []struct {
		name, harm string
		left       int // of 4 changes
		says       string
	}{
		{"a flipped bit", "UPDATE entries SET entry = CAST(replace(CAST(entry AS TEXT), 'campaign', 'campaigo') AS BLOB) WHERE session = ? AND at = 2", 2, "the last 2 changes were lost"},
		{"a change that is missing", "DELETE FROM entries WHERE session = ? AND at = 1", 1, "the last 3 changes were lost"},
		{"the last change is missing", "DELETE FROM entries WHERE session = ? AND at = 3", 3, "the last change was lost"},
		{"the session's record is missing", "DELETE FROM sessions WHERE id = ?", 4, "no changes were lost"},
		{"another head", "UPDATE entries SET entry = CAST(replace(CAST(entry AS TEXT), 'nodes\":3', 'nodes\":5') AS BLOB) WHERE session = ? AND at = -1", -1, "the start of its stored data is corrupted"},
	}
	pages := make([]page, len(cases))
	var events []int // after each change
	server := launch(t, program, "-data", dir)
	for i := range pages {
		p := &pages[i]
		err := p.start(server.address)
		if err == nil {
			err = p.connect(server.address)
		}
		if err == nil {
			_, err = p.read("events")
		}
		events = []int{len(p.events)}
		for n := 0; n < 4 && err == nil; n++ {
			err = p.campaign(n)
			events = append(events, len(p.events))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	server.kill(t)
	db, err := sql.Open("sqlite", filepath.Join(dir, "raftplay.db"))
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range cases {
		if _, err := db.Exec(c.harm, pages[i].Session); err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
	}
	db.Close()
	server = launch(t, program, "-data", dir)
	defer server.kill(t)
	for i, c := range cases {
		p := &page{Session: pages[i].Session, Key: pages[i].Key}
		if err := p.connect(server.address); err != nil {
			t.Fatal(err)
		}
		if err := p.campaign(0); err == nil || !strings.Contains(err.Error(), "corrupted") || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: who acts is told: %v", c.name, err)
		}
		if c.left >= 0 && len(p.events) != events[c.left] {
			t.Errorf("%s: there are %d events, want %d", c.name, len(p.events), events[c.left])
		}
		p.live.Close()
	}
	if text := metrics(t, server.address); !strings.Contains(text, "raftplay_sessions_damaged_total 5") {
		t.Errorf("the metrics are %s", text)
	}
}

// metrics returns what the server counts.
func metrics(t *testing.T, address string) string {
	t.Helper()
	answer, err := http.Get(address + "/metrics")
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
