package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestHealthSucceedsOnlyForHealthyServer(t *testing.T) {
	status, health := http.StatusOK, "ok"
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/healthz" {
			t.Errorf("requested %s, want /healthz", r.URL.Path)
		}
		w.WriteHeader(status)
		fmt.Fprintf(w, `{"status":%q}`, health)
	}))
	if out, stderr, exit := raftplay("", "health", site.URL+"/"); exit != exitOK || out+stderr != "" {
		t.Errorf("healthy server: status %d, output %s%s", exit, out, stderr)
	}
	health = "writes failing"
	if _, stderr, exit := raftplay("", "health", site.URL); exit != exitFailure || !strings.Contains(stderr, health) {
		t.Errorf("server with a full disk: status %d, stderr %s", exit, stderr)
	}
	status = http.StatusServiceUnavailable
	if _, stderr, exit := raftplay("", "health", site.URL); exit != exitFailure || !strings.Contains(stderr, "503") {
		t.Errorf("unhealthy server: status %d, stderr %s", exit, stderr)
	}
	site.Close()
	if _, stderr, exit := raftplay("", "health", site.URL); exit != exitFailure || !strings.Contains(stderr, "refused") {
		t.Errorf("stopped server: status %d, stderr %s", exit, stderr)
	}
	for _, args := range []string{"127.0.0.1:8080", "ftp://127.0.0.1", "http://a http://b"} {
		if _, stderr, exit := raftplay("", append([]string{"health"}, strings.Fields(args)...)...); exit != exitUsage || strings.Count(stderr, "\n") != 1 {
			t.Errorf("%s: %d %s", args, exit, stderr)
		}
	}
}
