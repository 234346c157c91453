// Package smoke checks that the real program works on this operating system. It needs no shell and no browser, so it also
// runs on Windows and macOS.
package smoke

import (
	"flag"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftplay/web"
	"raftplay/web/webtest"
)

var programFlag = flag.String("program", "", "test the raftplay program at this `path` instead of building one")

// makeTempDir is like t.TempDir, but the test passes even if the directory cannot be removed, as under Wine 8.
func makeTempDir(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "raftplay-smoke-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	return dir
}

// buildProgram returns the path of the program to test.
func buildProgram(t *testing.T) string {
	t.Helper()
	if *programFlag != "" {
		return *programFlag
	}
	program := filepath.Join(makeTempDir(t), "raftplay.exe") // Windows needs the extension, and other systems ignore it.
	if output, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", program, "../../cmd/raftplay").CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, output)
	}
	return program
}

func TestProgramServesThePageAndKeepsAClass(t *testing.T) {
	program := buildProgram(t)
	const secret = "the-secret-of-the-smoke-test"
	t.Setenv(web.OperatorSecretVariable, secret)
	// With a host name, the server is no longer local-only, so it simulates in worker processes.
	args := []string{"--host", "raft.example.org", "--data", filepath.Join(makeTempDir(t), "Zoë Müller", "class #1")}

	process := webtest.StartProcess(t, program, args...)
	server := process.Client()
	server.Config.OperatorSecret = secret
	loadPage(t, server)
	dropMessage(t, server)
	requireWorker(t, server)
	class := server.CreateClass(`{"title":"Week 1"}`)
	student := server.JoinClassAs(class.Class, "Zoë")
	process.Kill()

	server = webtest.StartProcess(t, program, args...).Client()
	found := server.ConnectToClass(class.Class, student.Key).Class
	if found.Title != "Week 1" || found.Self == nil || found.Self.Name != "Zoë" {
		t.Errorf("after a restart, the class has the title %q and the student %+v, want Week 1 and Zoë", found.Title, found.Self)
	}
}

// scriptPattern captures the relative URL of the page's script.
var scriptPattern = regexp.MustCompile(`<script type="module" src="([^"]+)"`)

// loadPage fetches the home page and its script.
func loadPage(t *testing.T, server *webtest.Server) {
	t.Helper()
	status, page := server.Request(http.MethodGet, "/", "", nil)
	match := scriptPattern.FindStringSubmatch(page)
	if status != http.StatusOK || match == nil {
		t.Fatalf("the home page has status %d, want a page with a script:\n%s", status, page)
	}
	status, script := server.Request(http.MethodGet, "/"+match[1], "", nil)
	if status != http.StatusOK || !strings.Contains(script, "import") {
		t.Fatalf("%s has status %d, want a JavaScript module:\n%.200s", match[1], status, script)
	}
}

// dropMessage starts an election in a new session, and drops its first RequestVote over the WebSocket.
func dropMessage(t *testing.T, server *webtest.Server) {
	t.Helper()
	keys := server.Start(`{}`)
	client := server.Open(keys.Session, keys.Key, nil)
	client.WaitForEvents(1, client.Welcome.Branches[0].Length)
	client.RequireDone(client.Act(1, webtest.Campaign(1)))
	before := len(client.Journal[1])
	client.RequireDone(client.Act(1, map[string]any{"do": "drop", "message": 1}))
	events := client.Journal[1][before:]
	if !slices.ContainsFunc(events, func(event string) bool { return strings.Contains(event, `"kind":"drop"`) }) {
		t.Fatalf("the action produced the events %s, want a drop", events)
	}
}

// workersPattern matches the metric of a server that runs at least one worker process.
var workersPattern = regexp.MustCompile(`(?m)^raftplay_workers [1-9]`)

func requireWorker(t *testing.T, server *webtest.Server) {
	t.Helper()
	if status, metrics := server.Request(http.MethodGet, "/metrics", "", nil); !workersPattern.MatchString(metrics) {
		t.Fatalf("the metrics have status %d and report no worker process:\n%s", status, metrics)
	}
}
