package host

import (
	"bufio"
	cryptorand "crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"syscall"
	"testing"

	"raftplay/raft/nodeproto"
)

const (
	// maxGoroutines is the number of leaked goroutines at which the process replaces itself.
	maxGoroutines = 3000
	// pendingRequest names the environment variable that passes a request to the replacement.
	pendingRequest = "RAFTPLAY_HOST_REQUEST"
)

// replies is the process's real standard output. The solution's prints go to standard error, which
// Raftplay collects as debug output. The redirection happens here because the solution's package
// initializers can print too.
var replies = func() io.Writer {
	if testing.Testing() {
		return os.Stdout
	}
	original := *os.Stdout
	*os.Stdout = *os.Stderr
	return &original
}()

// Main serves the node protocol on standard input and output, and exits when the input ends. If the
// host itself fails, Main prints the reason to standard error and exits with status 1.
func Main(glue Glue) {
	const gcPercent = 400
	const maxStackBytes = 64 << 20
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(gcPercent)
	debug.SetMaxStack(maxStackBytes)
	cryptorand.Reader = source{} // Even these random numbers must depend only on the node's seed.

	// Package synctest needs a testing.T, and only the testing package can create one.
	run := func(t *testing.T) {
		if err := serve(NewNode(t, glue)); err != nil {
			fmt.Fprintln(os.Stderr, "lab host:", err)
			os.Exit(1)
		}
		os.Exit(0)
	}
	matchAll := func(_, _ string) (bool, error) { return true, nil }
	testing.Main(matchAll, []testing.InternalTest{{Name: "host", F: run}}, nil, nil)
}

// serve passes the requests on standard input to node, and writes its replies, until the input ends.
func serve(node nodeproto.Node) error {
	// After replaceProcess, the first request comes from the environment.
	pending := os.Getenv(pendingRequest)
	if err := os.Unsetenv(pendingRequest); err != nil {
		return err
	}
	input := io.MultiReader(strings.NewReader(pending), os.Stdin)
	in := json.NewDecoder(bufio.NewReader(input))
	out := json.NewEncoder(replies)

	for served := 0; ; served++ {
		var request nodeproto.Request
		err := in.Decode(&request)
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return fmt.Errorf("reading a request: %w", err)
		}

		// A start discards all state, so it is the time to get rid of the goroutines that earlier runs have leaked.
		startsAnotherRun := request.Op == nodeproto.Start && served > 0
		if startsAnotherRun && runtime.NumGoroutine() > maxGoroutines {
			replaceProcess(&request)
		}

		reply, err := node.Handle(&request)
		if err != nil {
			return err
		}
		if err := out.Encode(reply); err != nil {
			return err
		}
	}
}

// replaceProcess starts the program afresh in the same process and has it answer request. That is
// the only way to free goroutines that wait forever on a channel. replaceProcess returns if it
// fails, as it does on Windows, and the process then continues with the memory that it has.
func replaceProcess(request *nodeproto.Request) {
	program, err := os.Executable()
	if err != nil {
		return
	}
	if line, err := json.Marshal(request); err == nil {
		_ = syscall.Exec(program, os.Args, append(os.Environ(), pendingRequest+"="+string(line)))
	}
}
