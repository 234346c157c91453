package main

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"

	"raftplay/web/webtest"
)

// Every worker process loads the server's local scenarios, so it can play a link to one that another worker made.
func TestWorkerPlaysLinkToLocalScenario(t *testing.T) {
	server := webtest.StartProcess(t, executable(t), "--behind-proxy", writeScenario(t, lesson))
	post := func(client, path, key, body string) []byte {
		t.Helper()
		r, err := http.NewRequest(http.MethodPost, server.URL+path, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		r.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {"Bearer " + key}, "X-Forwarded-For": {client}}
		resp, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		text, err := io.ReadAll(resp.Body)
		if err != nil || resp.StatusCode > http.StatusCreated {
			t.Fatalf("%s: %s, %v, %s", path, resp.Status, err, text)
		}
		return text
	}
	const local, remote = "127.0.0.1", "192.0.2.1"
	var created struct{ Session, Key, Link string }
	if err := json.Unmarshal(post(local, "/api/sessions", "", `{"scenario":"lesson"}`), &created); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(post(local, "/api/sessions/"+created.Session+"/link", created.Key, `{"branch":1}`), &created); err != nil {
		t.Fatal(err)
	}
	body := `{"link":"` + created.Link + `"}`
	got, want := string(post(remote, "/api/play", "", body)), string(post(local, "/api/play", "", body))
	if got != want || !strings.Contains(got, `"name":"lesson"`) {
		t.Errorf("one worker answered\n%.600s\nbut another answered\n%.600s", got, want)
	}
}
