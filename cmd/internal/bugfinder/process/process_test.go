package process

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"raftplay/raft/nodeproto"
)

// TestMain lets the test binary act as a node, as a node's child or as Raftplay.
func TestMain(m *testing.M) {
	switch os.Getenv("PROCESS_TEST_ROLE") {
	case "":
		os.Exit(m.Run())
	case "node":
		serveRequests()
	case "descendant":
		holdConnection(os.Args[1])
	case "intermediate":
		spawn(descendant{keepsEnvironment: true}, os.Args[1])
	case "parent":
		node, _ := Start(testCommand())
		node.Handle(&nodeproto.Request{Op: "spawn", Payload: os.Args[1]})
	}
}

// descendant describes a process that a node starts.
type descendant struct {
	attributes       *syscall.SysProcAttr
	keepsEnvironment bool
	forksTwice       bool // forksTwice starts the process from another one, which then exits.
}

// descendants holds the kinds of process that must end with their node on this system.
var descendants = map[string]descendant{"child": {}}

// untraceable holds the kinds of process that end with the last node, but only if Raftplay is still running.
var untraceable = map[string]descendant{}

// spawn starts a process that holds a connection to address.
func spawn(d descendant, address string) {
	cmd := exec.Command(testCommand().Path, address)
	cmd.Stdout, cmd.SysProcAttr = os.Stdout, d.attributes
	if d.keepsEnvironment {
		cmd.Env = os.Environ()
	}
	if d.forksTwice {
		cmd.Env = append(cmd.Env, "PROCESS_TEST_ROLE=intermediate")
		cmd.Run()
		return
	}
	cmd.Env = append(cmd.Env, "PROCESS_TEST_ROLE=descendant")
	cmd.Start()
}

// holdConnection keeps a connection to the test open, so that the test sees when this process ends.
func holdConnection(address string) {
	if conn, err := net.Dial("tcp", address); err == nil {
		io.Copy(io.Discard, conn)
	}
}

// serveRequests misbehaves in the way that each request's operation names.
func serveRequests() {
	for decoder := json.NewDecoder(os.Stdin); ; {
		var request nodeproto.Request
		if decoder.Decode(&request) != nil {
			return
		}
		switch request.Op {
		case "write":
			fmt.Print(request.Payload)
			continue
		case "print":
			fmt.Fprint(os.Stderr, request.Payload)
		case "where":
			dir, _ := os.Getwd()
			fmt.Fprintf(os.Stderr, "%s\n%s\n", dir, os.Getenv("EXTRA"))
		case "exit":
			fmt.Fprintln(os.Stderr, "last words")
			os.Exit(7)
		case "block":
			continue
		case "spin":
			for n := 0; n >= 0; n ^= 1 {
			}
		case "floodStdout":
			for {
				fmt.Print(strings.Repeat("x", 1<<16))
			}
		case "floodStderr":
			for {
				fmt.Fprintln(os.Stderr, strings.Repeat("x", 1<<16))
			}
		case "allocate":
			ballast = strings.Repeat("x", 96<<20)
			continue
		case "spawnUntraceable":
			for _, d := range untraceable {
				spawn(d, request.Payload)
			}
		case "spawn", "spawnAndReply":
			for _, d := range descendants {
				spawn(d, request.Payload)
			}
			if request.Op == "spawn" {
				holdConnection(request.Payload)
			}
		}
		fmt.Printf(`{"hash":"%d %d"}`+"\n", os.Getpid(), len(ballast))
	}
}

var ballast string

func testCommand() Command {
	path, _ := os.Executable()
	return Command{Path: path, Env: []string{"PROCESS_TEST_ROLE=node"}}
}

func startNode(t testing.TB, command Command) nodeproto.Node {
	node, err := Start(command)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { node.Close() })
	return node
}

func handle(t testing.TB, node nodeproto.Node, op nodeproto.Op, payload string) *nodeproto.Reply {
	t.Helper()
	reply, err := node.Handle(&nodeproto.Request{Op: op, Payload: payload})
	if err != nil {
		t.Fatal(err)
	}
	return reply
}

func TestEachFailureHasItsOwnError(t *testing.T) {
	for _, test := range []struct {
		op      nodeproto.Op
		payload string
		limits  Limits
		kind    error
		detail  string
	}{
		{op: "exit", kind: ErrExited, detail: "exit status 7"},
		{op: "block", limits: Limits{WallTime: 20 * time.Millisecond}, kind: nodeproto.ErrHung, detail: "flush"},
		{op: "spin", limits: Limits{CPUTime: 50 * time.Millisecond}, kind: nodeproto.ErrHung, detail: "CPU time"},
		{op: "allocate", limits: Limits{MemoryBytes: 64 << 20}, kind: ErrMemory, detail: "64 MiB"},
		{op: "floodStdout", kind: ErrFlood, detail: "longer than"},
		{op: "floodStderr", kind: ErrFlood, detail: "standard error"},
		{op: "write", payload: `{"messages":[` + strings.Repeat("{},", maxMessages) + "{}]}\n", kind: ErrFlood, detail: "4097 messages"},
		{op: "write", payload: "hello\n", kind: ErrGarbage, detail: "not a JSON object"},
		{op: "write", payload: "null\n", kind: ErrGarbage, detail: "not a JSON object"},
		{op: "write", payload: "{'a': 1}\n", kind: ErrGarbage, detail: "byte 2"},
		{op: "write", payload: "{}\n{}\n", kind: ErrGarbage, detail: "exactly one line"},
		{op: "write", payload: `{"state":{"term":-1}}` + "\n", kind: ErrGarbage, detail: "state.term must be an integer that is 0 or more"},
	} {
		t.Run(test.detail, func(t *testing.T) {
			command := testCommand()
			command.Limits = test.limits
			node := startNode(t, command)
			_, err := node.Handle(&nodeproto.Request{Op: test.op, Payload: test.payload})
			if !errors.Is(err, test.kind) || !strings.Contains(err.Error(), test.detail) {
				t.Fatalf("got %v, want %v with %q", err, test.kind, test.detail)
			}
			if _, again := node.Handle(&nodeproto.Request{Op: nodeproto.Tick}); again != err {
				t.Errorf("the next request returned %v", again)
			}
		})
	}
}

func TestStartReusesAHealthyProcessAndReplacesAFailedOne(t *testing.T) {
	node := startNode(t, testCommand())
	first := handle(t, node, nodeproto.Start, "").Hash
	if handle(t, node, nodeproto.Start, "").Hash != first {
		t.Error("a healthy process was replaced")
	}
	_, err := node.Handle(&nodeproto.Request{Op: "exit"})
	if failure, ok := errors.AsType[*Error](err); !ok || !slices.Equal(failure.Debug, []string{"last words"}) || strings.Contains(err.Error(), "last words") {
		t.Errorf("got %#v, want the last output in Debug only", err)
	}
	if handle(t, node, nodeproto.Start, "").Hash == first {
		t.Error("a failed process was not replaced")
	}
}

func TestDebugOutputBelongsToItsRequest(t *testing.T) {
	node := startNode(t, testCommand())
	for i := range 500 {
		want := []string{fmt.Sprint("step ", i), "no newline"}
		if got := handle(t, node, "print", strings.Join(want, "\n")).Debug; !slices.Equal(got, want) {
			t.Fatalf("got %q, want %q", got, want)
		}
	}
	got := handle(t, node, "print", strings.Repeat("noise\n", 100_000)+"end\n").Debug
	if len(got) > maxDebugLines+1 || got[0] != omittedNotice || got[len(got)-1] != "end" {
		t.Errorf("got %d lines from %q to %q", len(got), got[0], got[len(got)-1])
	}
}

func TestTerminalEscapesAreRemovedFromDisplayedText(t *testing.T) {
	const dirty = "\x1b[31ma\x1b]0;title\x07b\x1b(B\r\u009b\u202ec\x1b"
	line, _ := json.Marshal(nodeproto.Reply{
		Name: dirty, Debug: []string{dirty}, Variables: []nodeproto.Variable{{Name: dirty, Value: dirty}},
		Messages: []nodeproto.Message{{Name: dirty, Payload: dirty, View: &nodeproto.View{Type: dirty}}},
		Fault:    &nodeproto.Fault{Kind: dirty, Message: dirty, Stack: []string{dirty}},
	})
	node := startNode(t, testCommand())
	r := handle(t, node, "write", string(line)+"\n")
	for i, got := range []string{r.Name, r.Debug[0], r.Variables[0].Name, r.Variables[0].Value, r.Messages[0].Name, r.Messages[0].View.Type,
		string(r.Fault.Kind), r.Fault.Message, r.Fault.Stack[0], handle(t, node, "print", dirty).Debug[0]} {
		if got != "abc" {
			t.Errorf("field %d is %q", i, got)
		}
	}
	if r.Messages[0].Payload != dirty {
		t.Errorf("the payload changed to %q", r.Messages[0].Payload)
	}
}

func TestCommandSetsDirectoryAndEnvironment(t *testing.T) {
	command := testCommand()
	command.Dir, command.Env = t.TempDir(), append(command.Env, "EXTRA=value")
	if got := handle(t, startNode(t, command), "where", "").Debug; !slices.Equal(got, []string{command.Dir, "value"}) {
		t.Errorf("got %q", got)
	}
}

// listen returns an address for holdConnection, and a function that waits for count processes to
// connect, calls end, and waits for those processes to exit.
func listen(t *testing.T) (string, func(count int, end func())) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	return listener.Addr().String(), func(count int, end func()) {
		var conns []net.Conn
		for range count {
			conn, err := listener.Accept()
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()
			conns = append(conns, conn)
		}
		end()
		for _, conn := range conns {
			conn.SetDeadline(time.Now().Add(30 * time.Second))
			if _, err := bufio.NewReader(conn).ReadByte(); errors.Is(err, os.ErrDeadlineExceeded) {
				t.Error("a process is still running")
			}
		}
	}
}

func TestDescendantsEndWithTheNode(t *testing.T) {
	for _, end := range []func(nodeproto.Node){
		func(node nodeproto.Node) { node.Close() },
		func(node nodeproto.Node) { node.Handle(&nodeproto.Request{Op: "exit"}) },
	} {
		address, expectExits := listen(t)
		node := startNode(t, testCommand())
		handle(t, node, "spawnAndReply", address)
		expectExits(len(descendants), func() { end(node) })
	}
}

func TestUntraceableDaemonsEndWithTheLastNode(t *testing.T) {
	address, expectExits := listen(t)
	node, other := startNode(t, testCommand()), startNode(t, testCommand())
	bystander := exec.Command(testCommand().Path)
	bystander.Env = testCommand().Env
	input, _ := bystander.StdinPipe()
	if err := bystander.Start(); err != nil {
		t.Fatal(err)
	}
	handle(t, node, "spawnUntraceable", address)
	expectExits(len(untraceable), func() {
		node.Close()
		handle(t, other, nodeproto.Tick, "")
		other.Close()
	})
	input.Close()
	if err := bystander.Wait(); err != nil {
		t.Errorf("a child that is not a node did not end by itself: %v", err)
	}
}

func TestCancellationEndsAHungProcessAndItsDescendants(t *testing.T) {
	for _, run := range []func(ctx context.Context, address string){
		func(ctx context.Context, address string) {
			command := testCommand()
			command.Done = ctx.Done()
			if _, err := startNode(t, command).Handle(&nodeproto.Request{Op: "spawn", Payload: address}); !errors.Is(err, context.Canceled) {
				t.Errorf("the request returned %v", err)
			}
		},
		func(ctx context.Context, address string) {
			cmd := exec.Command(testCommand().Path)
			cmd.Env, cmd.Stdin = testCommand().Env, strings.NewReader(fmt.Sprintf(`{"op":"spawn","payload":%q}`, address))
			if Run(ctx, cmd) == nil {
				t.Error("a canceled command succeeded")
			}
		},
	} {
		address, expectExits := listen(t)
		ctx, cancel := context.WithCancel(t.Context())
		var running sync.WaitGroup
		running.Go(func() { run(ctx, address) })
		expectExits(1+len(descendants), cancel)
		running.Wait()
	}
}

func TestNoProcessOutlivesAKilledParent(t *testing.T) {
	address, expectExits := listen(t)
	parent := exec.Command(testCommand().Path, address)
	parent.Env = append(os.Environ(), "PROCESS_TEST_ROLE=parent")
	if err := parent.Start(); err != nil {
		t.Fatal(err)
	}
	expectExits(1+len(descendants), func() {
		parent.Process.Kill()
		parent.Wait()
	})
}

func BenchmarkRoundTrip(b *testing.B) {
	node := startNode(b, testCommand())
	for b.Loop() {
		handle(b, node, nodeproto.Tick, "")
	}
}
