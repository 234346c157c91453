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
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(400)
	debug.SetMaxStack(64 << 20)
	cryptorand.Reader = source{}
	// Package synctest needs a testing.T, and only the testing package can create one.
	testing.Main(func(_, _ string) (bool, error) { return true, nil }, []testing.InternalTest{{
		Name: "host",
		F: func(t *testing.T) {
			if err := serve(NewNode(t, glue)); err != nil {
				fmt.Fprintln(os.Stderr, "lab host:", err)
				os.Exit(1)
			}
			os.Exit(0)
		},
	}}, nil, nil)
}

func serve(node nodeproto.Node) error {
	pending := os.Getenv(pendingRequest)
	if err := os.Unsetenv(pendingRequest); err != nil {
		return err
	}
	in := json.NewDecoder(bufio.NewReader(io.MultiReader(strings.NewReader(pending), os.Stdin)))
	out := json.NewEncoder(replies)
	for first := true; ; first = false {
		var request nodeproto.Request
		if err := in.Decode(&request); err == io.EOF {
			return nil
		} else if err != nil {
			return fmt.Errorf("reading a request: %w", err)
		}
		if request.Op == nodeproto.Start && !first && runtime.NumGoroutine() > maxGoroutines {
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
