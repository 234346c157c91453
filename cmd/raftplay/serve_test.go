package main

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"raftplay/server/api"
	"raftplay/server/storage"
)

// A server prints its address, serves the page and a session, and says goodbye.
func TestServe(t *testing.T) {
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	out, in := io.Pipe()
	served := make(chan int, 1)
	go func() { served <- runCLI(ctx, []string{"--addr", "127.0.0.1:0"}, nil, in, io.Discard) }()
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	address, is := strings.CutPrefix(strings.TrimSpace(line), "Raftplay is running at ")
	if !is {
		t.Fatalf("it says %q", line)
	}
	answer, err := http.Get(address)
	if err != nil {
		t.Fatal(err)
	}
	text, _ := io.ReadAll(answer.Body)
	answer.Body.Close()
	if answer.StatusCode != http.StatusOK || !bytes.Contains(bytes.ToLower(text), []byte("<!doctype html>")) {
		t.Errorf("the page has status %d: %.80s", answer.StatusCode, text)
	}
	var one page
	err = one.start(address)
	if err == nil {
		err = one.connect(address)
	}
	if err != nil {
		t.Fatal(err)
	}
	live := one.live
	defer live.Close()
	if _, welcome, err := live.ReadMessage(); err != nil || !bytes.HasPrefix(welcome, []byte(`{"is":"welcome"`)) {
		t.Fatalf("%v: %s", err, welcome)
	}
	stop()
	for err == nil {
		_, _, err = live.ReadMessage()
	}
	if !websocket.IsCloseError(err, api.CloseRestart) {
		t.Errorf("the connection ends with %v", err)
	}
	if status := <-served; status != exitOK {
		t.Errorf("exit status is %d", status)
	}
}

// The word serve may be left out.
func TestServeRejectsBadFlags(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ args, why string }{
		{"-addr nowhere", "nowhere"},
		{"-max-sessions 0", "the limit of sessions must be more than 0"},
		{"-idle -1s", "the limit of idle must be more than 0\n"},
		{"-max-nodes many", "max-nodes"},
		{"-static /no/such/place", "/no/such/place, which has no index.html"},
		{"-v /no/such/scenario", "/no/such/scenario: no such file"},
		{"-only", "name their files or directories"},
		{"-host=", "name is missing"},
		{"-host https://raft.example.org", "no scheme"},
		{"-keep 0s", "-keep is 0s"},
		{"-host :8443", "a name is missing"},
		{"-host *.example.org", "each name is given by itself"},
		{"-host raft.example.org:https", `the port is "https": it must be a number up to 65535, or * for every port`},
		{"-host raft.example.org:65536", `the port is "65536"`},
		{"-host raft.example.org:", `the port is ""`},
		{"-max-data -1", "-max-data is -1"},
		{"-data /tmp -store postgres://db/raftplay", "sessions are kept in one: leave out -data if several servers share them"},
		{"-store-password-file /etc/hostname", "-store-password-file is for -store, which is missing"},
		{"-addr 127.0.0.1:0 -store postgres://db/raftplay -store-password-file /no/such/file", "-store-password-file cannot be read"},
		{"-addr 127.0.0.1:0 -store postgres://db/raftplay -store-password-file /dev/null", "which has no password in it"},
		{"-addr 127.0.0.1:0 -store postgres://me:secret@db/raftplay", "-store: the store's address has a password in it"},
		{"-addr 127.0.0.1:0 -store postgres://me@/raftplay?host=/no/such/place", "PostgreSQL cannot be reached: see that it runs"},
		{"-addr 127.0.0.1:0 -data " + file, "not a directory"},
	} {
		for _, word := range []string{"serve ", ""} {
			var out, errs bytes.Buffer
			status := runCLI(t.Context(), strings.Fields(word+c.args), nil, &out, &errs)
			if status != exitUsage || !strings.Contains(errs.String(), c.why) || strings.Count(errs.String(), "\n") != 1 || out.Len() > 0 {
				t.Errorf("%s%s: status %d, %s%s", word, c.args, status, errs.String(), out.String())
			}
		}
	}
}

// Whoever starts a second server is told what to do.
func TestServeAtABusyAddress(t *testing.T) {
	busy := httptest.NewServer(http.NotFoundHandler())
	defer busy.Close()
	address := busy.Listener.Addr().String()
	_, errs, status := raftplay("", "-addr", address)
	if want := "another program is at " + address + " already: stop it, or give another address, as in -addr 127.0.0.1:0"; status != exitUsage ||
		!strings.Contains(errs, want) || strings.Count(errs, "\n") != 1 {
		t.Errorf("status %d: %s", status, errs)
	}
}

// Two servers do not share a data directory.
func TestServeNeedsItsOwnData(t *testing.T) {
	dir := t.TempDir()
	store, err := storage.Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	_, errs, status := raftplay("", "serve", "-addr", "127.0.0.1:0", "-data", dir)
	if status != exitUsage || !strings.Contains(errs, "another server uses the data directory "+dir) || strings.Count(errs, "\n") != 1 {
		t.Errorf("status %d: %s", status, errs)
	}
}

func TestWhoIsNear(t *testing.T) {
	for _, test := range []struct {
		at   string
		o    serveOptions
		near bool
	}{
		{"127.0.0.1:8080", serveOptions{}, true},
		{"[::1]:8080", serveOptions{}, true},
		{"192.0.2.1:8080", serveOptions{}, false},
		{"0.0.0.0:8080", serveOptions{}, false},
		{"127.0.0.1:8080", serveOptions{behindProxy: true}, false},
		{"127.0.0.1:8080", serveOptions{hosts: []string{"raft.example"}}, false},
	} {
		if near := test.o.isLocalOnly(net.TCPAddrFromAddrPort(netip.MustParseAddrPort(test.at))); near != test.near {
			t.Errorf("at %s, behind a proxy: %v, hosts %v: near is %v", test.at, test.o.behindProxy, test.o.hosts, near)
		}
	}
}
