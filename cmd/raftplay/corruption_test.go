package main

import (
	"database/sql"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"raftplay/tests/testenv"
	"raftplay/web/webtest"
)

// When a stored session is corrupted, the server must serve its intact prefix read-only and tell
// the client how many changes were lost.
func TestCorruptedSessionsReportDataLoss(t *testing.T) {
	testenv.SkipIfShort(t)
	program, dir := executable(t), filepath.Join(t.TempDir(), "data")
	cases := []struct {
		name, corruptSQL string
		intact           int // The number of the 4 changes that remain intact, or -1 if the session cannot be replayed.
		want             string
	}{
		{"a flipped bit", "UPDATE entries SET entry = CAST(replace(CAST(entry AS TEXT), 'campaign', 'campaigo') AS BLOB) " +
			"WHERE session = ? AND entry_index = 2",
			2, "the last 2 changes were lost"},
		{"a missing change", "DELETE FROM entries WHERE session = ? AND entry_index = 1", 1, "the last 3 changes were lost"},
		{"a missing last change", "DELETE FROM entries WHERE session = ? AND entry_index = 3", 3, "the last change was lost"},
		{"a missing session record", "DELETE FROM sessions WHERE id = ?", 4, "no changes were lost"},
		{"an altered header", "UPDATE entries SET entry = CAST(replace(CAST(entry AS TEXT), 'nodes\":3', 'nodes\":5') AS BLOB) " +
			"WHERE session = ? AND entry_index = -1",
			-1, "the start of its stored data is corrupted"},
	}
	clients := make([]sessionClient, len(cases))
	var events []int // The number of events after each change.
	server := webtest.StartProcess(t, program, "--data", dir)
	for i := range clients {
		p := &clients[i]
		err := p.createSession(server.URL)
		if err == nil {
			err = p.connect(server.URL)
		}
		if err == nil {
			_, err = p.readUntil("events")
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
	server.Kill()
	db, err := sql.Open("sqlite", filepath.Join(dir, "raftplay.db"))
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range cases {
		if _, err := db.Exec(c.corruptSQL, clients[i].Session); err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
	}
	db.Close()
	server = webtest.StartProcess(t, program, "--data", dir)
	for i, c := range cases {
		p := &sessionClient{Session: clients[i].Session, Key: clients[i].Key}
		if err := p.connect(server.URL); err != nil {
			t.Fatal(err)
		}
		if err := p.campaign(0); err == nil || !strings.Contains(err.Error(), "corrupted") || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: acting on the session returned %v, want a corruption error", c.name, err)
		}
		if c.intact >= 0 && len(p.events) != events[c.intact] {
			t.Errorf("%s: got %d events, want %d", c.name, len(p.events), events[c.intact])
		}
		p.conn.Close()
	}
	if text := fetchMetrics(t, server.URL); !strings.Contains(text, "raftplay_sessions_damaged_total 5") {
		t.Errorf("the metrics do not count 5 corrupted sessions:\n%s", text)
	}
}

// fetchMetrics returns the server's Prometheus metrics as text.
func fetchMetrics(t *testing.T, address string) string {
	t.Helper()
	response, err := http.Get(address + "/metrics")
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
