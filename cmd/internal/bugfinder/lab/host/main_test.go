package host_test

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder/lab/host"
	"raftplay/raft/nodeproto"
)

// serveVariable makes the test binary act as a host.
const serveVariable = "RAFTPLAY_TEST_SERVE"

func TestMain(m *testing.M) {
	if os.Getenv(serveVariable) != "" {
		// Start reports the number of goroutines as the term, and then leaks many.
		host.Main(newGlue(func(r *toy) {
			r.term = runtime.NumGoroutine()
			for range 3500 {
				go func() { select {} }()
			}
		}))
	}
	m.Run()
}

func TestTheProcessReplacesItselfAfterManyLeaks(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows cannot replace a process")
	}
	command := exec.CommandContext(t.Context(), os.Args[0])
	command.Env = append(os.Environ(), serveVariable+"=1")
	var stderr bytes.Buffer
	command.Stderr = &stderr
	in, _ := command.StdinPipe()
	out, _ := command.StdoutPipe()
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	requests, replies := json.NewEncoder(in), json.NewDecoder(out)
	var reply nodeproto.Reply
	for op := range strings.FieldsSeq("start propose start propose") {
		if err := requests.Encode(nodeproto.Request{Op: nodeproto.Op(op), ID: 1, Peers: []int{1}}); err != nil {
			t.Fatal(err)
		}
		if err := replies.Decode(&reply); err != nil {
			t.Fatalf("%s: %v", op, err)
		}
	}
	if n := *reply.State.Term; n > 100 {
		t.Errorf("the second run began with %d goroutines", n)
	}
	_ = in.Close()
	if err := command.Wait(); err != nil {
		t.Errorf("at the end of its input, the host gave %v: %s", err, &stderr)
	}
}
