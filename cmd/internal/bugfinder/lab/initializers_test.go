package lab

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder/lab/labtest"
	"raftplay/raft/external"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// globals is a file of a solution that keeps many kinds of state in package-level variables. useGlobals changes all of them.
const globals = `package raft

import (
	flags "flag"
	"fmt"
	"math/rand"
	"sync"
	"sync/atomic"
	"time"

	"course/ids"
)

var derived = base + 1 // Go initializes this variable after the next one.
var base, other = func() (int, string) { return 10 * ids.Next(), "other" }()

var (
	counter   int
	requests  int64
	once      sync.Once
	onceRuns  uint8 = 1 << 2
	seen      = map[int]int{}
	history   []int
	stats     = &struct{ calls int }{}
	generator = rand.New(rand.NewSource(time.Now().UnixNano()))
	lock      sync.Mutex
	began     = time.Now()
	verbose   = flags.Bool("verbose", false, "")
	tickets   = make(chan int)
	beats     int
	explode   = func() { panic("line 31") }

	_ fmt.Stringer = time.Second
	_ error        = nil
	_              = record(1)
)

func record(n int) bool { history = append(history, n); return true }

func init() { record(2) }

func init() {
	record(3)
	go func() {
		for n := 0; ; n++ {
			tickets <- n
		}
	}()
	go func() {
		for {
			time.Sleep(time.Microsecond)
			beats++
		}
	}()
}

func useGlobals() string {
	lock.Lock() // A crash leaves it locked.
	once.Do(func() { onceRuns++ })
	counter++
	seen[0]++
	stats.calls++
	derived++
	record(4)
	generator.Int()
	return fmt.Sprint(counter, atomic.AddInt64(&requests, 1), onceRuns, seen, history, stats.calls, time.Since(began), *verbose,
		<-tickets, beats, derived, ids.Next(), other)
}
`

const (
	idsPackage   = "package ids\n\nvar last int\n\nfunc Next() int { last++; return last }\n"
	freshGlobals = "1 1 5 map[0:1] [1 2 3 4] 1 0s false 0 0 12 2other"
)

// probeWithGlobals returns a probe that has the file globals.go, and applies the result of its useGlobals for the command "globals".
func probeWithGlobals(t *testing.T, source string) map[string]string {
	files := probeFiles(t, `	case "tuple":`, "	case \"globals\":\n go rf.apply(useGlobals())\n case \"explode\":\n explode()\n case \"tuple\":")
	files["raft/globals.go"], files["ids/ids.go"] = source, idsPackage
	return files
}

func mustHandle(t *testing.T, node nodeproto.Node, request nodeproto.Request) *nodeproto.Reply {
	t.Helper()
	reply, err := node.Handle(&request)
	if err != nil {
		t.Fatal(err)
	}
	return reply
}

func TestEachStartAndRestartGetsFreshPackageVariables(t *testing.T) {
	testenv.SkipIfShort(t)
	node := startNode(t, labtest.Write(t, probeWithGlobals(t, globals)))
	for run := range 3 {
		if got := applied(t, node, "globals"); got != freshGlobals {
			t.Errorf("run %d: got %q, want %q", run, got, freshGlobals)
		}
	}
	mustHandle(t, node, nodeproto.Request{Op: nodeproto.Restart})
	reply := mustHandle(t, node, nodeproto.Request{Op: nodeproto.Propose, Command: "globals"})
	if len(reply.Applied) != 1 || reply.Applied[0].Command != freshGlobals {
		t.Errorf("after a restart, got %+v and the fault %+v", reply.Applied, reply.Fault)
	}
	if fault := propose(t, node, "explode").Fault; fault == nil || !strings.HasPrefix(fault.Stack[0], "globals.go:31 ") {
		t.Errorf("a function literal in an initializer has lost its position: %+v", fault)
	}
}

func TestTinyKVGetsFreshPackageVariables(t *testing.T) {
	testenv.SkipIfShort(t)
	dir := labtest.TinyKV(t)
	const source = "package raft\n\nvar boots = map[int]int{}\n\nfunc countBoot() {\n	if boots[0]++; boots[0] > 1 {\n		panic(boots)\n	}\n}\n"
	name := filepath.Join(dir, "src", "raft", "raft.go")
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	before, after, _ := strings.Cut(string(text), "func NewRawNode(")
	counting := before + "func NewRawNode(" + strings.Replace(after, "{\n", "{\ncountBoot()\n", 1)
	for name, text := range map[string]string{name: counting, filepath.Join(filepath.Dir(name), "boots.go"): source} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	node := startNode(t, dir)
	for range 2 {
		if fault := handle(t, node, nodeproto.Request{Op: nodeproto.Restart}).Fault; fault != nil {
			t.Fatalf("%+v", fault)
		}
	}
}

func TestStateThatCannotBeResetIsNamed(t *testing.T) {
	testenv.SkipIfShort(t)
	const source = `package raft

import ("fmt"; "log"; "os")

var counter int
var seen, constant = map[int]int{}, []int{1}
var explode func()

func init() {
	if err := os.Mkdir("logs", 0700); err != nil {
		log.Fatal(err)
	}
	counter = 10
}

func useGlobals() string { counter++; seen[0]++; return fmt.Sprint(counter, seen[0]) }
`
	node := startNode(t, labtest.Write(t, probeWithGlobals(t, source)))
	first, second := propose(t, node, "globals"), propose(t, node, "globals")
	if len(second.Applied) != 1 || second.Applied[0].Command != "11 2" {
		t.Fatalf("got %+v and the fault %+v, want a fresh counter and a used map", second.Applied, second.Fault)
	}
	err := &external.NondeterminismError{Number: 2, Request: &nodeproto.Request{Op: nodeproto.Propose}, First: first, Replay: second}
	const want = "state in seen (globals.go:6), because the initialization at globals.go:9"
	if text := err.Error(); !strings.Contains(text, want) || strings.Contains(text, "clock") {
		t.Error(text)
	}
}

func TestAnnotationsAndAVariadicMakeAreAccepted(t *testing.T) {
	testenv.SkipIfShort(t)
	files := probeFiles(t, `"course/labrpc"`, `"course/labrpc"; tester "course/tester1"`,
		"ApplyMsg) *Raft {", `ApplyMsg, group ...int) *Raft { tester.Annotate("tag", tester.GetAnnotateTimestamp())`)
	files["tester1/annotator.go"] = `package tester

var client *struct{ calls int64 }

func Annotate(tag string, at int64) { client.calls++ }
func GetAnnotateTimestamp() int64   { return client.calls }
`
	if got := applied(t, startNode(t, labtest.Write(t, files)), "tuple"); got != "1 2" {
		t.Errorf("applied %q", got)
	}
}
