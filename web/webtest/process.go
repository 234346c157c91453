package webtest

import (
	"bufio"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"testing"
)

// Process is a Raftplay server that runs as a child process.
type Process struct {
	// URL is the server's address, without a trailing slash.
	URL string

	t      testing.TB
	cmd    *exec.Cmd
	stderr strings.Builder
}

// StartProcess starts program as a server on a free port, with the given extra arguments, and waits until it
// prints its URL. The server is killed when the test ends, and its log is shown if the test has failed.
func StartProcess(t testing.TB, program string, args ...string) *Process {
	t.Helper()
	serveArgs := append([]string{"serve", "--addr", "127.0.0.1:0"}, args...)
	p := &Process{t: t, cmd: exec.Command(program, serveArgs...)}
	p.cmd.Stderr = &p.stderr
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}

	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		p.Kill()
		if t.Failed() {
			t.Logf("the log of the server at %s:\n%s", p.URL, &p.stderr)
		}
	})

	line, err := bufio.NewReader(out).ReadString('\n')
	url, ok := strings.CutPrefix(strings.TrimSpace(line), "Raftplay is running at ")
	if !ok {
		t.Fatalf("the first line of output is %q (error: %v), want the server's URL", line, err)
	}
	p.URL = url
	return p
}

// Kill ends the server without giving it a chance to flush or clean up. It waits until the server's worker
// processes have exited too, because they share its standard error. Only the first call has an effect.
func (p *Process) Kill() {
	_ = p.cmd.Process.Kill() // An error means that the process has already exited.
	_ = p.cmd.Wait()         // Wait always returns an error for a killed process.
}

// Client returns a Server whose requests and connections go to the process. Its methods that need the
// server's internals, such as Restart, must not be called.
func (p *Process) Client() *Server {
	transport := &http.Transport{}
	p.t.Cleanup(transport.CloseIdleConnections)
	return &Server{T: p.t, HTTP: &httptest.Server{URL: p.URL}, client: &http.Client{Transport: transport}}
}
