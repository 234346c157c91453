package lab

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftplay/cmd/internal/bugfinder/lab/labtest"
	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// probe has the lab's interface but is not Raft. Its Start method runs the code that the command names.
const probe = `package raft

import (
	"log"
	"math/rand"
	. "fmt"
	"sort"
	locks "sync"
	"time"

	"course/labrpc"
)

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}

type Raft struct {
	locks.Mutex
	peers   []*labrpc.ClientEnd
	applyCh chan ApplyMsg
	role    int
}

const Leader, Follower, BecomeLeader, ToLeader = 0, 1, 0, 0

type flag bool

const half = 0.5

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	return &Raft{peers: peers, applyCh: applyCh}
}

func (rf *Raft) GetState() (int, bool) { return 1, true }

func (rf *Raft) Ping(args *int, reply *int) {}

func (rf *Raft) apply(values ...interface{}) {
	rf.applyCh <- ApplyMsg{true, "cmd:" + Sprint(values...), 1}
}

func (rf *Raft) typed(a uint8, b float32, c *int, d flag, e time.Duration, f int) { rf.apply(a, b, c == nil, d, e, f) }

func pair() (int, int) { return 1, 2 }

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	switch n := 7; command.(string)[len("cmd:"):] {
	case "operands":
		go rf.typed(
			1, half, // A comment is not an operand.
			nil, n == 7, 2*time.Second,
			n,
		)
		n++
	case "tuple":
		go rf.apply(pair())
	case "spread":
		go func(values ...interface{}) { go rf.apply(values...) }([]interface{}{3, 4}...)
	case "scope":
		var first *int
		for i := 0; i < 2; i++ {
			if first == nil {
				first = &i
			}
		}
		go rf.apply(*first)
	case "map":
		m, keys := map[int]int{}, []int{}
		for i := 0; i < 20; i++ {
			m[i] = -i
		}
		for k, v := range m {
			delete(m, k^1)
			keys = append(keys, k/2+v+k)
		}
		sort.Ints(keys)
		go rf.apply(keys)
	case "order":
		var shared locks.Map
		var k int
		m, keys := map[int]time.Time{}, []interface{}{}
		for i := 0; i < 20; i++ {
			m[i] = time.Now()
			shared.Store(i, i)
		}
	outer:
		for k = range m {
			for {
				keys = append(keys, k)
				continue outer
			}
		}
		shared.Range(func(key, _ interface{}) bool { keys = append(keys, key); return true })
		go rf.apply(keys)
	case "random":
		go rf.apply(rand.Int63(), rand.New(rand.NewSource(time.Now().UnixNano())).Int63())
	case "timers":
		timer, ticker := time.NewTimer(time.Hour), time.NewTicker(time.Duration(rand.Intn(n)+1)*time.Second)
		timer.Reset(time.Second)
		ticker.Reset(time.Millisecond * time.Millisecond)
		go func(c <-chan time.Time) { <-c }(timer.C)
	case "call":
		go rf.peers[1].Call("Raft.Ping", &n, &n)
	case "panic":
		go func() {
			panic("marker")
		}()
	case "exit":
		log.Fatalf("marker")
	case "logger":
		logger := log.New(log.Writer(), "", log.LstdFlags)
		logger.Fatalf("logger %d", n)
	case "embeddedLogger":
		var owner struct{ log.Logger }
		go owner.Fatal("embeddedLogger ", n)
	case "defaultLogger":
		log.Default().
			Fatalln("defaultLogger", n)
	case "deadlock":
		rf.Lock()
		rf.Lock() // marker
	case "busyLoop":
		rf.Lock()
		for { select { case <-time.After(time.Hour): default: } } // marker
	}
	return 1, 1, true
}
`

// probeFiles returns a module that contains the probe, after the replacements in all names and texts.
func probeFiles(t *testing.T, replacements ...string) map[string]string {
	original := labtest.Course(t)
	original["go.mod"] = "module \"course\"\n\ngo 1.15\n"
	original["raft/raft.go"] = probe
	files, replacer := map[string]string{}, strings.NewReplacer(replacements...)
	for name, text := range original {
		files[replacer.Replace(name)] = replacer.Replace(text)
	}
	return files
}

func readTree(t *testing.T, dir string) map[string]string {
	files := map[string]string{}
	err := filepath.WalkDir(dir, func(name string, _ fs.DirEntry, err error) error {
		data, _ := os.ReadFile(name)
		files[name] = string(data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// startNode builds the solution in dir and starts its program.
func startNode(t *testing.T, dir string) nodeproto.Node {
	t.Helper()
	t.Setenv(CacheVariable, t.TempDir())
	before := readTree(t, dir)
	command, err := Build(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	node, err := process.Start(command)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		node.Close()
		if !maps.Equal(before, readTree(t, dir)) {
			t.Error("the student's directory was modified")
		}
	})
	return node
}

// handle resets the node and returns its reply to request.
func handle(t *testing.T, node nodeproto.Node, request nodeproto.Request) *nodeproto.Reply {
	t.Helper()
	if _, err := node.Handle(&nodeproto.Request{Op: nodeproto.Start, Version: nodeproto.Version, ID: 1, Peers: []int{1, 2, 3}, Seed: 1}); err != nil {
		t.Fatal(err)
	}
	reply, err := node.Handle(&request)
	if err != nil {
		t.Fatal(err)
	}
	return reply
}

func propose(t *testing.T, node nodeproto.Node, command string) *nodeproto.Reply {
	t.Helper()
	return handle(t, node, nodeproto.Request{Op: nodeproto.Propose, Command: command})
}

func applied(t *testing.T, node nodeproto.Node, command string) string {
	t.Helper()
	reply := propose(t, node, command)
	if len(reply.Applied) != 1 {
		t.Fatalf("%s: applied %v with fault %v, want one command", command, reply.Applied, reply.Fault)
	}
	return reply.Applied[0].Command
}

func TestInstrumentedCodeKeepsItsMeaningAndItsLines(t *testing.T) {
	testenv.SkipIfSample(t)
	node := startNode(t, labtest.Write(t, probeFiles(t)))
	for command, want := range map[string]string{
		"operands": "1 0.5 true true 2s 7",
		"tuple":    "1 2",
		"spread":   "3 4",
		"scope":    "2",
		"map":      "[0 1 2 3 4 5 6 7 8 9]",
	} {
		if got := applied(t, node, command); got != want {
			t.Errorf("%s: applied %q, want %q", command, got, want)
		}
	}
	for _, command := range []string{"random", "order"} {
		if first, second := applied(t, node, command), applied(t, node, command); first != second || strings.Contains(first, "0 1 2 3 4") {
			t.Errorf("%s: the same seed gave %s and %s, want the same random result", command, first, second)
		}
	}
	if got, want := propose(t, node, "tuple").Variables, (nodeproto.Variable{Name: "rf.role", Value: "Leader"}); !slices.Contains(got, want) {
		t.Errorf("the variables are %v, want %v among them", got, want)
	}
	propose(t, node, "call")
	if reply, err := node.Handle(&nodeproto.Request{Op: nodeproto.Tick, Ms: nodeproto.ProbeMs}); err != nil ||
		len(reply.Waiting) != 1 || !strings.HasPrefix(reply.Waiting[0].Position, "raft.go:") {
		t.Errorf("got %+v and %v, want one goroutine that waits in raft.go", reply, err)
	}
	propose(t, node, "timers")
	if reply, err := node.Handle(&nodeproto.Request{Op: nodeproto.Tick, Ms: nodeproto.ProbeMs}); err != nil ||
		!slices.ContainsFunc(reply.Waiting, func(w nodeproto.Wait) bool { return w.DurationMs == 1_000_000 }) {
		t.Errorf("got %+v and %v, want a timer of 1000 s", reply, err)
	}
	for _, command := range []string{"logger", "embeddedLogger", "defaultLogger"} {
		if fault := propose(t, node, command).Fault; fault == nil || fault.Kind != nodeproto.Exit || fault.Message != command+" 7" {
			t.Errorf("%s: got fault %+v, want an exit with the logged message", command, fault)
		}
	}
	kinds := []nodeproto.FaultKind{nodeproto.Panic, nodeproto.Exit, nodeproto.Deadlock, nodeproto.BusyLoop}
	for i, line := range strings.Split(probe, "\n") {
		if !strings.Contains(line, "marker") {
			continue
		}
		position := fmt.Sprintf("raft.go:%d ", i+1)
		fault := propose(t, node, string(kinds[0])).Fault
		if fault == nil || fault.Kind != kinds[0] || !strings.Contains(strings.Join(fault.Stack, "\n"), position) {
			t.Errorf("got fault %+v, want %s at %s", fault, kinds[0], position)
		}
		kinds = kinds[1:]
	}
}

func TestEveryLayoutBuildsAndSendsRPCs(t *testing.T) {
	testenv.SkipIfShort(t)
	// This layout also has an extra parameter in labrpc's Call method.
	gopath := probeFiles(t, `"course/`, `"`, "reply interface{})", "reply interface{}, tag int)", "&n, &n)", "&n, &n, 0)")
	delete(gopath, "go.mod")

	relative := probeFiles(t, `"course/`, `"../`, "const half = 0.5", "")
	delete(relative, "go.mod")
	relative["labrpc/encoding.go"] = "package labrpc\nimport _ \"../labgob\""
	relative["raft/constants_test.go"] = "package raft\nconst half = 0.5"

	split := probeFiles(t, "1.15", "1.22", "raft/raft.go", "raft1/raft.go", "raft/persister.go", "tester1/persister.go",
		"package raft\n\nimport \"sync\"", "package tester\n\nimport \"sync\"", `"course/labrpc"`, `"course/labrpc"; "course/tester1"`,
		"persister *Persister", "persister *tester.Persister", "ApplyMsg) *Raft", "ApplyMsg) interface{ GetState() (int, bool) }")

	for _, c := range []struct {
		name  string
		files map[string]string
		scope string // scope shows whether iterations share their loop variable.
	}{{"GOPATH", gopath, "2"}, {"relative imports", relative, "2"}, {"separate tester", split, "0"}} {
		t.Run(c.name, func(t *testing.T) {
			node := startNode(t, labtest.Write(t, c.files))
			if messages := propose(t, node, "call").Messages; len(messages) != 1 || messages[0].To != 2 {
				t.Errorf("sent %+v, want one message to node 2", messages)
			}
			if got := applied(t, node, "scope"); got != c.scope {
				t.Errorf("the loop variable is %s, want %s", got, c.scope)
			}
		})
	}
}

func TestAdapterRequestsVotesAfterATimeout(t *testing.T) {
	testenv.SkipIfShort(t)
	reply := handle(t, startNode(t, labtest.Adapter(t)), nodeproto.Request{Op: nodeproto.ElectionTimeout})
	if len(reply.Messages) != 2 || reply.Messages[0].Name != "RequestVote" {
		t.Errorf("sent %+v with fault %+v, want two RequestVote messages", reply.Messages, reply.Fault)
	}
}

func TestDetectAcceptsAnyEnclosingDirectory(t *testing.T) {
	files := probeFiles(t)
	files["../stray/raft.go"] = probe
	files["paxos/paxos.go"] = "package paxos\nimport \"course/labrpc\"\nfunc Make(peers []*labrpc.ClientEnd, me int) *Paxos { return New(make(chan int)) }"
	dir := labtest.Write(t, files)
	for _, name := range []string{".", "src", "src/raft", "src/raft/raft.go"} {
		layout, err := Detect(filepath.Join(dir, name))
		if err != nil || layout.Root != filepath.Join(dir, "src") || layout.RaftDir != filepath.Join(dir, "src", "raft") {
			t.Errorf("Detect(%s) = %+v, %v", name, layout, err)
		}
	}
}

func TestCompileErrorsNameTheStudentsFileAndColumn(t *testing.T) {
	testenv.SkipIfSample(t)
	t.Setenv(CacheVariable, t.TempDir())
	for _, c := range []struct{ code, want string }{
		{"func f() { for { missing() } }", ":2:18: undefined: missing"},
		{"func f() { go }", ":2:15: syntax error"},
	} {
		files := probeFiles(t)
		files["raft/extra - Copy.go"] = "package raft\n" + c.code
		dir := labtest.Write(t, files)
		_, err := Build(t.Context(), dir)
		want := "\n" + filepath.Join(dir, "src", "raft", "extra - Copy.go") + c.want
		if failure := (*CompileError)(nil); !errors.As(err, &failure) || !strings.Contains(failure.Output, want) {
			t.Errorf("got %v, want a compile error with %q", err, want)
		}
	}
}

func TestAFileOfAnotherPackageFailsTheBuild(t *testing.T) {
	testenv.SkipIfSample(t)
	t.Setenv(CacheVariable, t.TempDir())
	files := probeFiles(t)
	files["raft/scratch.go"] = "package main\nimport \"time\"\nvar timer *time.Timer"
	_, err := Build(t.Context(), labtest.Write(t, files))
	if !strings.Contains(fmt.Sprint(err), "main (scratch.go)") {
		t.Errorf("got %v, want an error that names the file and its package", err)
	}
}

// dependentFiles returns a probe that imports a package of the module example.com/units.
func dependentFiles(t *testing.T, replacements ...string) map[string]string {
	t.Setenv("GOPROXY", "off")
	files := probeFiles(t, append(replacements, "const half = 0.5", "", "1.15\n", "1.15\nrequire example.com/units v1.0.0\n")...)
	files["raft/half.go"] = "package raft\nimport \"example.com/units\"\nconst half = units.Half"
	return files
}

func TestAFailedDownloadIsNotACompileError(t *testing.T) {
	testenv.SkipIfSample(t)
	t.Setenv(CacheVariable, t.TempDir())
	for _, goMod := range []string{"go 1.15\nrequire example.com/units v1.0.0", "go 1.22\nrequire example.com/units v1.0.0", "go 1.22"} {
		files := dependentFiles(t)
		files["go.mod"] = "module course\n" + goMod
		_, err := Build(t.Context(), labtest.Write(t, files))
		if text := fmt.Sprint(err); !strings.HasPrefix(text, "cannot download") || !strings.Contains(text, "example.com/units") {
			t.Errorf("%q: got %v, want an error about the download", goMod, err)
		}
	}
}

func TestVendoredPackagesNeedNoDownload(t *testing.T) {
	testenv.SkipIfShort(t)
	const units = "package units\nconst Half = 0.25"
	module := dependentFiles(t)
	module["go.mod"] += "replace example.com/units => ../missing\n"
	module["vendor/modules.txt"] = "# example.com/units v1.0.0 => ../missing\n## explicit\nexample.com/units\n# example.com/units => ../missing\n"
	module["vendor/example.com/units/units.go"] = units

	gopath := dependentFiles(t, `"course/`, `"`)
	delete(gopath, "go.mod")
	gopath["vendor/example.com/units/units.go"] = "package units\nconst Half = 0.75"
	gopath["raft/vendor/example.com/units/units.go"] = units

	for name, files := range map[string]map[string]string{"module": module, "GOPATH": gopath} {
		t.Run(name, func(t *testing.T) {
			if got := applied(t, startNode(t, labtest.Write(t, files)), "operands"); !strings.Contains(got, "0.25") {
				t.Errorf("applied %q, want the vendored constant 0.25", got)
			}
		})
	}
}

func TestUnsupportedSolutionsGetASpecificReason(t *testing.T) {
	testenv.SkipIfSample(t)
	two := probeFiles(t)
	two["backup/raft.go"] = probe
	for want, files := range map[string]map[string]string{
		"contains no Raft lab":        probeFiles(t, "func Make", "func New"),
		"contains 2 Raft labs":        two,
		"that package is missing":     probeFiles(t, "labrpc/labrpc.go", "other/labrpc.go"),
		"must declare Make":           probeFiles(t, "me int,", "me, extra int,"),
		"restore the course's labrpc": probeFiles(t, "Call(", "Send("),
	} {
		if _, err := Build(t.Context(), labtest.Write(t, files)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}

func TestTesterBehaviorFollowsTheStudentsTester(t *testing.T) {
	const method = "func (*Raft) CondInstallSnapshot() {}\n"
	for source, want := range map[string][2]bool{
		method + "func applierSnap(rf *Raft) { rf.CondInstallSnapshot() }":                       {true, false},
		method + "func applierSnap(rf *Raft) { rf.CondInstallSnapshot() }; func ingestSnap() {}": {true, true},
		method + "func applierSnap() {}; func ingestSnap() {}":                                   {false, true},
		method: {true, true},
	} {
		files := probeFiles(t)
		files["raft/config.go"] = "package raft\n" + source
		layout, err := Detect(labtest.Write(t, files))
		if err != nil {
			t.Fatal(err)
		}
		s, err := load(layout, false)
		if err != nil {
			t.Fatal(err)
		}
		if conditional, restores := s.testerBehavior(); [2]bool{conditional, restores} != want {
			t.Errorf("%s: got %t and %t, want %v", source, conditional, restores, want)
		}
	}
}

func TestGapsAreAllowedOnlyIfTheTesterHasLostItsCheck(t *testing.T) {
	for source, want := range map[string]bool{
		``: false,
		`var _ = []string{"apply error", "out of order"}`: false,
		`var _ = []string{"apply error"} // out of order`: true,
	} {
		files := probeFiles(t)
		files["raft/config.go"] = "package raft\n" + source
		layout, err := Detect(labtest.Write(t, files))
		if err != nil {
			t.Fatal(err)
		}
		s, err := load(layout, false)
		if err != nil {
			t.Fatal(err)
		}
		if got := s.testerAllowsGaps(); got != want {
			t.Errorf("%s: got %t, want %t", source, got, want)
		}
	}
}

func TestSnapshotsAreRefusedIfTheTesterHasExtendedThem(t *testing.T) {
	testenv.SkipIfShort(t)
	for values, want := range map[int]bool{2: false, 3: true} {
		files := probeFiles(t)
		files["raft/config.go"] = "package raft\nfunc applierSnap(e interface{ Encode(int) }) {" + strings.Repeat("e.Encode(0);", values) + "}"
		node := startNode(t, labtest.Write(t, files))
		propose(t, node, "tuple")
		_, err := node.Handle(&nodeproto.Request{Op: nodeproto.TakeSnapshot, Snapshot: &nodeproto.Snapshot{Index: 1}})
		failure, refused := errors.AsType[*process.Error](err)
		if refused != want || refused && !strings.Contains(fmt.Sprint(failure.Debug), "applierSnap") {
			t.Errorf("with %d values: got %#v, want a refusal: %t", values, err, want)
		}
	}
}

func TestCacheDeletesOnlyItsOwnUnusedEntries(t *testing.T) {
	cache := t.TempDir()
	t.Setenv(CacheVariable, cache)
	entry := func(source string) string {
		dir, err := cacheEntry(tree{"raft.go": []byte(source)})
		if err != nil {
			t.Fatal(err)
		}
		return dir
	}
	unused, recent, foreign := entry("a"), entry("b"), filepath.Join(cache, "z")
	old := time.Unix(1, 0)
	if err := errors.Join(os.Mkdir(foreign, 0o700), os.Chtimes(foreign, old, old), os.Chtimes(unused, old, old)); err != nil {
		t.Fatal(err)
	}
	want := []string{recent, entry("c"), foreign}
	slices.Sort(want)
	if got, _ := filepath.Glob(filepath.Join(cache, "*")); !slices.Equal(got, want) {
		t.Errorf("the cache contains %v, want %v", got, want)
	}
}
