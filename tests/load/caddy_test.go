//go:build long && unix

package main

import (
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/gorilla/websocket"

	"raftplay/server/api"
	"raftplay/server/storage/postgres/postgrestest"
	"raftplay/tests/testenv"
)

// deployment runs the Caddyfile of a Compose file in a real Caddy, in front of real servers.
type deployment struct {
	host     string // public host name and port
	admin    string // address of Caddy's admin API
	caddyLog string // path of Caddy's log
	servers  []*exec.Cmd
	client   *http.Client
}

// failedCheck is the message that Caddy logs when a health check gets no response.
const failedCheck = "HTTP request failed"

// skipVerify accepts the certificate that Caddy issues for localhost.
var skipVerify = &tls.Config{InsecureSkipVerify: true}

// freePort returns a loopback port that is not in use.
func freePort(t *testing.T) int {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return l.Addr().(*net.TCPAddr).Port
}

// startForTest starts a command that is killed when the test ends.
func startForTest(t *testing.T, cmd *exec.Cmd) {
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() }) // The process may already have exited.
}

// pollUntil calls done until it returns true. The deadline only keeps a failing test from hanging.
func pollUntil(t *testing.T, what string, done func() bool) {
	t.Helper()
	for deadline := time.Now().Add(30 * time.Second); !done(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("timed out waiting for %s", what)
		}
	}
}

// startDeployment starts one server for each of the named services, and Caddy. It changes only the
// addresses in the Caddyfile, and the options that would affect the rest of the machine.
func startDeployment(t *testing.T, binary, database, composeFile string, services []string) *deployment {
	var compose struct {
		Configs struct{ Caddyfile struct{ Content string } }
	}
	text, err := os.ReadFile("../../deploy/" + composeFile)
	if err == nil {
		err = yaml.Unmarshal(text, &compose)
	}
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	d := &deployment{host: fmt.Sprint("localhost:", freePort(t)), admin: fmt.Sprint("127.0.0.1:", freePort(t)), caddyLog: filepath.Join(dir, "log"),
		client: &http.Client{Transport: &http.Transport{TLSClientConfig: skipVerify}, Timeout: 20 * time.Second}}
	caddyfile := strings.ReplaceAll(compose.Configs.Caddyfile.Content, "${RAFTPLAY_HOST}", d.host)
	for _, service := range services {
		address := fmt.Sprint("127.0.0.1:", freePort(t))
		caddyfile = strings.ReplaceAll(caddyfile, service+":8080", address)
		cmd := exec.Command(binary, "serve", "--addr="+address, "--host="+d.host, "--behind-proxy", "--store="+database)
		cmd.Env = append(os.Environ(), "PGPASSWORD="+postgrestest.Password)
		startForTest(t, cmd)
		d.servers = append(d.servers, cmd)
		pollUntil(t, service, func() bool { return exec.Command(binary, "health", "http://"+address).Run() == nil })
	}
	rest, hasOptions := strings.CutPrefix(caddyfile, "{\n")
	if !hasOptions {
		rest = "}\n" + rest
	}
	caddy := exec.Command("caddy", "run", "--adapter", "caddyfile", "--config", "-")
	caddy.Stdin = strings.NewReader("{\nadmin " + d.admin + "\nskip_install_trust\nauto_https disable_redirects\ndefault_bind 127.0.0.1\n" + rest)
	caddy.Env = append(os.Environ(), "XDG_DATA_HOME="+dir, "XDG_CONFIG_HOME="+dir)
	log, err := os.Create(d.caddyLog)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	caddy.Stderr = log
	startForTest(t, caddy)
	t.Cleanup(func() {
		if text := d.readLog(t); t.Failed() {
			t.Logf("the end of Caddy's log:\n%s", text[max(0, len(text)-1500):])
		}
	})
	pollUntil(t, "Caddy", func() bool {
		resp, err := d.client.Get("https://" + d.host + "/healthz")
		return err == nil && resp.Body.Close() == nil
	})
	return d
}

func (d *deployment) readLog(t *testing.T) string {
	text, err := os.ReadFile(d.caddyLog)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// expectStatus sends a request through Caddy and returns the body of the response. It fails the test
// unless the response has the given status and an HSTS header. A POST request has the body {}.
func (d *deployment) expectStatus(t *testing.T, method, path string, status int) []byte {
	t.Helper()
	r, err := http.NewRequest(method, "https://"+d.host+path, nil)
	if method == http.MethodPost {
		r, err = http.NewRequest(method, "https://"+d.host+path, strings.NewReader("{}"))
	}
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	resp, err := d.client.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != status {
		t.Fatalf("%s %s: got status %d and error %v, want status %d", method, path, resp.StatusCode, err, status)
	}
	if !strings.HasPrefix(resp.Header.Get("Strict-Transport-Security"), "max-age=") {
		t.Errorf("%s %s: the response has no HSTS header", method, path)
	}
	return body
}

// useSession creates a session and joins it over a WebSocket.
func (d *deployment) useSession(t *testing.T) {
	t.Helper()
	var s liveSession
	if err := json.Unmarshal(d.expectStatus(t, http.MethodPost, "/api/sessions", http.StatusCreated), &s); err != nil {
		t.Fatal(err)
	}
	dialer := websocket.Dialer{TLSClientConfig: skipVerify, HandshakeTimeout: d.client.Timeout}
	conn, _, err := dialer.Dial("wss://"+d.host+s.path("/live"), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	var frame struct{ Type string }
	if err = conn.WriteJSON(map[string]any{"do": "hello", "version": api.Version, "key": s.Key}); err == nil {
		err = conn.ReadJSON(&frame)
	}
	if err != nil || frame.Type != "welcome" {
		t.Fatalf("got frame %q and error %v, want a welcome frame", frame.Type, err)
	}
}

// sendMalformed sends a request with an invalid chunked body and with a key, and waits for the
// response.
func (d *deployment) sendMalformed(t *testing.T, path string) {
	conn, err := tls.Dial("tcp", d.host, skipVerify)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer SECRET\r\n%s", path, d.host, malformedChunks)
	_, _ = conn.Read(make([]byte, 1)) // Caddy may respond or close the connection.
}

// expectNoServerFailures fails the test if Caddy has counted a failure against any server.
func (d *deployment) expectNoServerFailures(t *testing.T) {
	t.Helper()
	resp, err := d.client.Get("http://" + d.admin + "/reverse_proxy/upstreams")
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	var servers []struct{ Fails int }
	if err := json.NewDecoder(resp.Body).Decode(&servers); err != nil || len(servers) < len(d.servers) {
		t.Fatalf("Caddy lists the servers %+v, want %d servers: %v", servers, len(d.servers), err)
	}
	for _, s := range servers {
		if s.Fails > 0 || strings.Contains(d.readLog(t), failedCheck) {
			t.Fatalf("Caddy counts a healthy server as failed: %+v", servers)
		}
	}
}

func TestCaddyfiles(t *testing.T) {
	testenv.RequireTool(t, "caddy", "caddy")
	database := postgrestest.Start(t)
	binary, err := buildServer(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for file, services := range map[string][]string{"compose.yaml": {"raftplay"}, "compose.cluster.yaml": {"raftplay-1", "raftplay-2", "raftplay-3"}} {
		t.Run(file, func(t *testing.T) {
			testDeployment(t, startDeployment(t, binary, database.CreateDatabase(t), file, services))
		})
	}
}

func testDeployment(t *testing.T, d *deployment) {
	t.Run("WebSockets", d.useSession)
	t.Run("HSTS and hidden metrics", func(t *testing.T) {
		d.expectStatus(t, http.MethodGet, "/", http.StatusOK)
		d.expectStatus(t, http.MethodGet, "/metrics", http.StatusNotFound)
		d.expectStatus(t, http.MethodGet, "/v/missing/main.js", http.StatusNotFound)
	})
	t.Run("malformed requests leave the servers in rotation", func(t *testing.T) {
		for range 30 {
			d.sendMalformed(t, "/api/play")
			d.expectNoServerFailures(t)
			d.expectStatus(t, http.MethodGet, "/healthz", http.StatusOK)
		}
	})
	if len(d.servers) > 1 {
		t.Run("failover from a killed server", func(t *testing.T) {
			d.signal(t, 0, syscall.SIGKILL)
			_ = d.servers[0].Wait() // The error only reports the signal.
			// Caddy retries requests until it notices the failure. This step sends no body, because
			// Caddy 2.6, which Debian 12 ships, cannot send a body twice.
			pollUntil(t, "health checks to fail", func() bool {
				d.expectStatus(t, http.MethodGet, "/api/experiments", http.StatusOK)
				return strings.Count(d.readLog(t), failedCheck) > 2
			})
			for range 10 {
				d.useSession(t)
			}
		})
		t.Run("failover from a frozen server", func(t *testing.T) {
			d.signal(t, 1, syscall.SIGSTOP)
			// Caddy checks the servers separately for each of its two routes.
			pollUntil(t, "health checks to time out", func() bool {
				return strings.Count(d.readLog(t), "deadline exceeded")+strings.Count(d.readLog(t), "request canceled") > 2
			})
			for range 10 {
				d.useSession(t)
			}
		})
	}
	t.Run("no keys or class codes in the log", func(t *testing.T) {
		for i := range d.servers { // Caddy logs the requests that it cannot forward.
			d.signal(t, i, syscall.SIGKILL)
		}
		for _, path := range []string{"/api/classes/KQMRWF/students", "/api/qr.svg?text=https%3A%2F%2Fx%2Fc%2FKQMRWF", "/raft/c/KQMRWF", "/s/SECRET"} {
			logged := strings.Count(d.readLog(t), "http.log.error")
			d.sendMalformed(t, path)
			pollUntil(t, "the request to be logged", func() bool { return strings.Count(d.readLog(t), "http.log.error") > logged })
		}
		if log := d.readLog(t); strings.Contains(log, "SECRET") || strings.Contains(log, "KQMRWF") {
			t.Error("the log contains a key or a class code")
		}
	})
}

// signal sends a signal to server i, unless that server has exited.
func (d *deployment) signal(t *testing.T, i int, signal os.Signal) {
	if err := d.servers[i].Process.Signal(signal); err != nil && err != os.ErrProcessDone {
		t.Fatal(err)
	}
}
