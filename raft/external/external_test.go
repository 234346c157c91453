package external_test

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"weak"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/external"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/invariant"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/raft/why/violation"
	"raftplay/tests/randomrun"
)

type interceptor = func(id int, request *nodeproto.Request, reply *nodeproto.Reply) error

var drain = sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}

func at(node raft.NodeID, do sim.Verb) sim.Action { return sim.Action{Do: do, Node: node} }

func ask(node raft.NodeID, command string) sim.Action {
	return sim.Action{Do: sim.Request, Node: node, Command: command}
}

func newImplementation(t *testing.T, o externaltest.Options) *external.Implementation {
	t.Helper()
	impl, err := external.New("double", externaltest.Factory(o), external.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return impl
}

func newRun(t *testing.T, impl engine.Implementation, actions ...sim.Action) *sim.Run {
	t.Helper()
	config := sim.DefaultConfig()
	config.Implementation = impl
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	apply(t, run, actions...)
	return run
}

// newElectedRun returns a run in which N-1 is the leader.
func newElectedRun(t *testing.T, o externaltest.Options, actions ...sim.Action) *sim.Run {
	t.Helper()
	return newRun(t, newImplementation(t, o), append([]sim.Action{at(1, sim.Timeout), drain}, actions...)...)
}

func apply(t *testing.T, run *sim.Run, actions ...sim.Action) {
	t.Helper()
	for _, a := range actions {
		if err := run.Apply(a); err != nil {
			t.Fatalf("%s: %v", a.Do, err)
		}
	}
}

// responses lists the status and the text of every response to a client.
func responses(run *sim.Run) (list []string) {
	for e := range run.Journal().Events(0) {
		for _, m := range e.NewMessages {
			if m.Type == raft.ClientReply {
				list = append(list, strings.TrimSpace(m.Status.String()+" "+m.Text))
			}
		}
	}
	return list
}

// faults has node failures, partitions, snapshots and client requests.
var faults = randomrun.Mix{}.Verbs(1, sim.Timeout, sim.Crash, sim.Compact, sim.Isolate, sim.Heal, sim.Tick).Verbs(2, sim.Heartbeat, sim.Restart).
	Moves(1, randomrun.Verb(sim.Compact).With(func(d *randomrun.Draw, a *sim.Action) { a.UpTo = raft.Index(d.IntN(8)) })).
	Moves(1, randomrun.Plain(sim.Retry), randomrun.Policy(sim.Drain, 5)).
	Moves(3, randomrun.Request("add x 1", "add y 2", "get x"), randomrun.Always(drain))

// recordRun returns the recorded replies of a run.
func recordRun(run *sim.Run) string {
	var nodes []engine.Node
	for id := 1; id < len(run.Journal().Last().Nodes); id++ {
		nodes = append(nodes, run.Cluster().CloneNode(raft.NodeID(id)))
	}
	return external.Record(nodes)
}

func TestClientsGetResponses(t *testing.T) {
	for name, test := range map[string]struct {
		opaque  bool
		actions []sim.Action
		want    []string
	}{
		"write and read":         {false, []sim.Action{ask(1, "set x 1"), drain, ask(1, "get x"), drain}, []string{"result x = 1", "result x = 1"}},
		"read through the log":   {true, []sim.Action{ask(1, "set x 1"), drain, ask(1, "get x"), drain}, []string{"result x = 1", "result x = 1"}},
		"no response until then": {false, []sim.Action{ask(1, "set x 1"), ask(1, "get x")}, nil},
		"redirect":               {false, []sim.Action{ask(2, "set x 1"), ask(2, "get x"), ask(2, "leave N-3")}, []string{"redirect", "redirect", "redirect"}},
		"no inferred redirect":   {true, []sim.Action{ask(2, "set x 1")}, []string{"retry"}},
		"duplicate": {false, []sim.Action{ask(1, "add x 1"), drain, at(1, sim.Retry), drain, ask(1, "get x"), drain},
			[]string{"result x = 1", "result x = 1", "result x = 1"}},
		"deposed leader": {false, []sim.Action{at(1, sim.Isolate), ask(1, "set x 1"), ask(1, "get x"), at(2, sim.Timeout), drain, {Do: sim.Heal},
			at(2, sim.Heartbeat), drain, at(2, sim.Heartbeat), drain}, []string{"redirect", "redirect"}},
		"membership": {false, []sim.Action{ask(1, "join N-4"), drain, ask(1, "promote N-5"), ask(1, "leave N-2"), drain},
			[]string{"result members N-1 N-2 N-3 N-4", "rejected", "result members N-1 N-3 N-4"}},
		"transfer": {false, []sim.Action{{Do: sim.Transfer, Node: 1, To: 2}, drain, ask(2, "set x 1"), drain}, []string{"result x = 1"}},
	} {
		t.Run(name, func(t *testing.T) {
			run := newElectedRun(t, externaltest.Options{Opaque: test.opaque}, test.actions...)
			if got := responses(run); !slices.EqualFunc(got, test.want, strings.HasPrefix) {
				t.Errorf("the responses are %q, want %q", got, test.want)
			}
			if violations := invariant.CheckJournal(run.Journal()).Violations(); len(violations) > 0 {
				t.Errorf("unexpected violation: %s", violations[0].Text)
			}
		})
	}
}

func TestSnapshotHoldsTheStateAtItsIndex(t *testing.T) {
	run := newElectedRun(t, externaltest.Options{}, at(3, sim.Crash), ask(1, "add x 1"), drain, ask(1, "add x 10"), drain,
		sim.Action{Do: sim.Compact, Node: 1, UpTo: 2}, at(3, sim.Restart), at(1, sim.Heartbeat), drain)
	wantX := func(node raft.NodeID, want string) {
		t.Helper()
		if o := run.Cluster().Observe(node); o.Log.SnapshotIndex != 2 || !slices.Equal(o.Pairs, []raft.Pair{{Key: "x", Value: want}}) {
			t.Errorf("%s has the snapshot index %d and the pairs %v, want 2 and x = %s", node, o.Log.SnapshotIndex, o.Pairs, want)
		}
	}
	wantX(3, "11")
	apply(t, run, at(3, sim.Crash), at(3, sim.Restart))
	wantX(3, "1")
}

func TestRandomRunsAreSafeAndMatchTheirJournalsAndRecordings(t *testing.T) {
	for seed := range uint64(40) {
		o := externaltest.Options{Opaque: seed%2 == 1, NoInferred: seed%8 == 3, NoViews: seed%8 >= 6}
		run := newElectedRun(t, o)
		randomrun.New(seed, faults).Try(run, 200)
		if violations := invariant.CheckJournal(run.Journal()).Violations(); len(violations) > 0 {
			t.Errorf("seed %d: %s", seed, violations[0].Text)
		}
		live, recorded := run.Cluster().State(), run.Journal().Last()
		for id := 1; id < len(live.Nodes); id++ {
			a, b := live.Nodes[id], recorded.Nodes[id]
			if a.Visible != b.Visible || fmt.Sprint(a.Log, a.StateMachine, a.Responses) != fmt.Sprint(b.Log, b.StateMachine, b.Responses) {
				t.Fatalf("seed %d: N-%d is\n%+v\nbut its journal says\n%+v", seed, id, a, b)
			}
		}
		recording, err := external.Play(recordRun(run))
		if err != nil {
			t.Fatal(err)
		}
		if first := trace.FirstDifference(run.Journal(), newRun(t, recording, run.Actions()...).Journal(), func() {}); first > 0 {
			t.Errorf("seed %d: the recording differs at event %d", seed, first)
		}
	}
}

func TestRunningTimersKeepOneLeaderAndReplaceIt(t *testing.T) {
	for _, opaque := range []bool{false, true} {
		wait := sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: 3000}}
		run := newRun(t, newImplementation(t, externaltest.Options{Opaque: opaque}), sim.Action{Do: sim.SetTimers, Running: true}, wait)
		leader := func() (raft.NodeID, raft.Term) {
			for id := raft.NodeID(1); id <= 3; id++ {
				if o := run.Cluster().Observe(id); o.Role == raft.Leader {
					return id, o.CurrentTerm
				}
			}
			t.Fatalf("opaque %t: there is no leader", opaque)
			return 0, 0
		}
		first, term := leader()
		apply(t, run, wait)
		if _, later := leader(); later != term {
			t.Errorf("opaque %t: the term went from %d to %d without a failure", opaque, term, later)
		}
		apply(t, run, at(first, sim.Crash), wait)
		leader()
	}
}

func TestStraightRunCostsOneRequestPerStepAndGoingBackCostsNone(t *testing.T) {
	requests, steps := 0, 0
	impl := newImplementation(t, externaltest.Options{Intercept: func(int, *nodeproto.Request, *nodeproto.Reply) error { requests++; return nil }})
	run := newRun(t, impl)
	requests = 0
	run.Cluster().OnStep(func(*engine.Input, engine.Observation) { steps++ })
	apply(t, run, at(1, sim.Timeout), drain)
	for range 150 { // The run must be long enough to have checkpoints.
		apply(t, run, ask(1, "add x 1"), drain)
	}
	if requests != steps {
		t.Errorf("%d steps took %d requests", steps, requests)
	}
	if err := impl.Close(); err != nil {
		t.Fatal(err)
	}
	runtime.GC()
	fork, err := run.Fork(run.Journal().Len() - 30)
	if err != nil {
		t.Fatal(err)
	}
	if err := fork.Apply(at(2, sim.Timeout)); err == nil {
		t.Error("a closed implementation made a new step")
	}
}

func TestReplayYieldsBeforeEachRequest(t *testing.T) {
	const steps = 20
	node := newImplementation(t, externaltest.Options{}).New(engine.Options{ID: 1, Configuration: raft.Configuration{Voters: raft.FirstNodes(3)}})
	yields := 0
	yield := func() { yields++ }
	for range steps {
		node.Step(&engine.Input{Kind: engine.ElectionTimeout, Yield: yield})
	}
	branch := node.Clone()
	node.Step(&engine.Input{Kind: engine.ElectionTimeout, Yield: yield})
	branch.Step(&engine.Input{Kind: engine.Crash, Yield: yield})
	if want := 1 + steps; yields != want {
		t.Errorf("the nodes yielded %d times, want %d", yields, want)
	}
}

func TestReplayMismatchIsNondeterminism(t *testing.T) {
	for field, change := range map[string]func(r *nodeproto.Reply, n int){
		"": func(r *nodeproto.Reply, n int) {
			r.Debug, r.Variables = []string{fmt.Sprint(n)}, []nodeproto.Variable{{Value: fmt.Sprint(n)}}
		},
		"messages": func(r *nodeproto.Reply, n int) { r.Messages[0].Payload += strings.Repeat(" ", n) },
		"applied":  func(r *nodeproto.Reply, n int) { r.Applied = []nodeproto.Applied{{Index: uint64(n)}} },
		"state":    func(r *nodeproto.Reply, n int) { r.State.Log.Entries = []nodeproto.Entry{{Term: uint64(n)}} },
	} {
		calls := 0
		run := newRun(t, newImplementation(t, externaltest.Options{Intercept: func(_ int, request *nodeproto.Request, reply *nodeproto.Reply) error {
			if request.Op == nodeproto.ElectionTimeout {
				calls++
				change(reply, calls)
			}
			return nil
		}}), at(1, sim.Timeout))
		fork, _ := run.Fork(run.Journal().Len())
		apply(t, run, at(1, sim.Timeout))
		err := fork.Apply(at(1, sim.Crash))
		if field == "" && err != nil || field != "" && !(errors.As(err, new(*external.NondeterminismError)) && strings.Contains(err.Error(), "in "+field)) {
			t.Errorf("a change in %q caused the error %v", field, err)
		}
	}
}

func TestLongDebugOutputKeepsItsFirstAndLastLines(t *testing.T) {
	var printed []string
	for i := range 500 {
		printed = append(printed, fmt.Sprint("line ", i+1))
	}
	node := newImplementation(t, externaltest.Options{Intercept: func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) error {
		reply.Debug = printed
		return nil
	}}).New(engine.Options{ID: 1, Configuration: raft.Configuration{Voters: raft.FirstNodes(3)}})
	node.Step(&engine.Input{Kind: engine.ElectionTimeout}) // The first step also reports the output of starting the node.
	want := slices.Concat(printed[:100], []string{"(300 of 500 lines omitted)"}, printed[400:])
	if got := node.Step(&engine.Input{Kind: engine.ElectionTimeout}).Diagnostics.Debug; !slices.Equal(got, want) {
		t.Errorf("got the lines %q, want %q", got, want)
	}
}

func TestLossesAreReportedWithTheNextTimer(t *testing.T) {
	var ops []nodeproto.Op
	run := newElectedRun(t, externaltest.Options{Intercept: func(_ int, request *nodeproto.Request, reply *nodeproto.Reply) error {
		if ops = append(ops, request.Op); request.Op == nodeproto.Lost { // Retry at once.
			reply.Messages = []nodeproto.Message{{To: request.To, Payload: request.Payload}}
		}
		return nil
	}}, at(1, sim.Isolate))
	ops = nil
	apply(t, run, at(1, sim.Heartbeat), sim.Action{Do: sim.Heal}, at(1, sim.Heartbeat))
	if want := []nodeproto.Op{nodeproto.HeartbeatTimeout, nodeproto.Lost, nodeproto.Lost, nodeproto.HeartbeatTimeout}; !slices.Equal(ops, want) {
		t.Errorf("the requests are %v, want %v", ops, want)
	}
}

func TestMemoryIsReleasedWithItsBranch(t *testing.T) {
	run := newElectedRun(t, externaltest.Options{})
	fork, _ := run.Fork(run.Journal().Len())
	apply(t, fork, at(2, sim.Timeout))
	inFork, inRun := weak.Make(fork.Cluster().Observe(2).Reply), weak.Make(run.Cluster().Observe(2).Reply)
	impl := run.Config().Implementation
	runtime.GC()
	if inFork.Value() != nil || inRun.Value() == nil {
		t.Errorf("the reply in the abandoned fork is %p, and the one in the live run is %p", inFork.Value(), inRun.Value())
	}
	runtime.KeepAlive(run)
	runtime.GC()
	if inRun.Value() != nil {
		t.Error("the implementation retains the replies of a finished run")
	}
	runtime.KeepAlive(impl)
}

func TestHistoryGrowsLinearlyWithTheLog(t *testing.T) {
	run := newElectedRun(t, externaltest.Options{Opaque: true})
	bytesFor := func(commands int) int {
		before := run.Cluster().CloneNode(1)
		for range commands {
			apply(t, run, ask(1, "add x 1"), drain)
		}
		return run.Cluster().CloneNode(1).UnsharedBytes(before)
	}
	if first, second := bytesFor(150), bytesFor(150); second > first*3/2 {
		t.Errorf("the first commands took %d bytes, and as many later ones took %d", first, second)
	}
}

// countedNode tracks the number of open nodes.
type countedNode struct {
	nodeproto.Node
	open *atomic.Int32
}

func (n countedNode) Close() error { n.open.Add(-1); return nil }

func TestParallelBranchesMatchSerialRuns(t *testing.T) {
	var open atomic.Int32
	impl, err := external.New("double", func() (nodeproto.Node, error) {
		if open.Add(1) > raft.MaxNodes+1 {
			t.Error("too many nodes are open")
		}
		return countedNode{externaltest.New(externaltest.Options{}), &open}, nil
	}, external.Options{})
	if err != nil {
		t.Fatal(err)
	}
	prefix := []sim.Action{at(1, sim.Timeout), drain, ask(1, "add x 1"), drain, ask(1, "add x 1"), drain}
	base := newRun(t, impl, prefix...)
	forks := make([]*sim.Run, 24)
	var group sync.WaitGroup
	for i := range forks {
		forks[i], _ = base.Fork(base.Journal().Len())
	}
	for i, fork := range forks {
		group.Go(func() { randomrun.New(uint64(i/2), faults).Try(fork, 40) })
	}
	group.Wait()
	for i, fork := range forks {
		serial := newRun(t, newImplementation(t, externaltest.Options{}), prefix...)
		randomrun.New(uint64(i/2), faults).Try(serial, 40)
		if first := trace.FirstDifference(serial.Journal(), fork.Journal(), func() {}); first > 0 {
			t.Errorf("branch %d differs at event %d", i, first)
		}
	}
	if err := impl.Close(); err != nil || open.Load() != 0 {
		t.Errorf("Close returned %v and left %d nodes open", err, open.Load())
	}
}

func TestFingerprintUsesTheNodesHash(t *testing.T) {
	for _, opaque := range []bool{false, true} {
		run := newRun(t, newImplementation(t, externaltest.Options{Opaque: opaque}))
		initial := run.Cluster().Fingerprint()
		apply(t, run, at(1, sim.Crash), at(1, sim.Restart))
		if same := run.Cluster().Fingerprint() == initial; same == opaque {
			t.Errorf("opaque %t: the fingerprint is the same after a restart: %t", opaque, same)
		}
	}
}

func TestInvalidRepliesAreErrors(t *testing.T) {
	for want, change := range map[string]func(*nodeproto.Reply){
		"messages.to is 4":      func(r *nodeproto.Reply) { r.Messages[0].To = 4 },
		"1001 messages":         func(r *nodeproto.Reply) { r.Messages = make([]nodeproto.Message, 1001) },
		"state.role":            func(r *nodeproto.Reply) { r.State.Role = "king" },
		"state.term":            func(r *nodeproto.Reply) { r.State.Term = new(uint64(1 << 40)) },
		"state.votedFor is -1":  func(r *nodeproto.Reply) { r.State.VotedFor = new(-1) },
		"the maximum index":     func(r *nodeproto.Reply) { r.State.Log.Snapshot.Index = math.MaxUint64 },
		"fault.kind":            func(r *nodeproto.Reply) { r.Fault = &nodeproto.Fault{} },
		"exceed the limit":      func(r *nodeproto.Reply) { r.Messages[0].Payload = strings.Repeat("x", 64<<20) },
		"host panicked: defect": func(*nodeproto.Reply) { panic("defect") },
	} {
		run := newRun(t, newImplementation(t, externaltest.Options{Intercept: on(nodeproto.ElectionTimeout, change)}))
		if err := run.Apply(at(1, sim.Timeout)); !errors.As(err, new(*sim.NodeError)) || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
		apply(t, run, at(1, sim.Crash)) // The run is still usable.
	}
}

// on returns an interceptor that changes the replies to one operation.
func on(op nodeproto.Op, change func(*nodeproto.Reply)) interceptor {
	return func(_ int, request *nodeproto.Request, reply *nodeproto.Reply) error {
		if request.Op == op {
			change(reply)
		}
		return nil
	}
}

// corrupt changes some of the values in v, apart from payloads.
func corrupt(v reflect.Value, random *rand.Rand) {
	hit, number := random.IntN(120) == 0, []int64{-1, 0, 1, 2, 3, 4, 7, 16, 900, 1 << 40}[random.IntN(10)]
	switch v.Kind() {
	case reflect.Pointer:
		if hit {
			v.SetZero()
		} else if !v.IsNil() {
			corrupt(v.Elem(), random)
		}
	case reflect.Slice:
		if hit {
			v.Set(reflect.Append(v.Slice(0, random.IntN(v.Len()+1)), reflect.Zero(v.Type().Elem())))
		}
		for i := range v.Len() {
			corrupt(v.Index(i), random)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).Name != "Payload" {
				corrupt(v.Field(i), random)
			}
		}
	case reflect.Int, reflect.Int64:
		if hit {
			v.SetInt(number)
		}
	case reflect.Uint64:
		if hit {
			v.SetUint(uint64(number))
		}
	case reflect.String:
		if hit {
			v.SetString([]string{"", "leader", "1 set x \x00", "9 set x 1", "InstallSnapshot", `{"index":3}`}[random.IntN(6)])
		}
	default:
	}
}

func TestCorruptRepliesCauseNoPanic(t *testing.T) {
	for seed := range uint64(150) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			factory := func() (nodeproto.Node, error) {
				var history uint64 // The corruption depends only on the node's requests, so that it is deterministic.
				return externaltest.New(externaltest.Options{Opaque: seed%3 == 0, Intercept: func(id int, request *nodeproto.Request, reply *nodeproto.Reply) error {
					if history = raft.MixString(history+uint64(id), string(request.Op)+request.Payload); request.Op == nodeproto.Start {
						history = 0
					} else {
						corrupt(reflect.ValueOf(reply).Elem(), rand.New(rand.NewPCG(seed, history)))
					}
					return nil
				}}), nil
			}
			impl, err := external.New("corrupt", factory, external.Options{BuiltIn: true})
			if err != nil {
				t.Fatal(err)
			}
			run := newRun(t, impl)
			randomrun.New(seed, faults).Try(run, 100)
			violation.Explain(violation.RunOf(run), invariant.CheckJournal(run.Journal()).Violations(), func() {})
		})
	}
}

func TestRecordingHoldsNothingPrivateAndCannotBeExtended(t *testing.T) {
	const secret = "confidential"
	run := newElectedRun(t, externaltest.Options{Opaque: true, Intercept: func(_ int, request *nodeproto.Request, r *nodeproto.Reply) error {
		r.Name, r.Hash, r.Debug, r.Variables = secret, secret, []string{secret}, []nodeproto.Variable{{Name: secret, Value: secret}}
		for i := range r.Messages {
			r.Messages[i].Payload = `{"` + secret + `":1,` + r.Messages[i].Payload[1:]
		}
		if request.Op == nodeproto.Tick {
			r.Applied = []nodeproto.Applied{{Index: 2, Command: secret}, {Index: 3, Snapshot: new(secret)}}
			r.Inferred.Log.Entries = []nodeproto.Entry{{Term: 1, Command: secret}}
			r.Fault = &nodeproto.Fault{Kind: nodeproto.Panic, Message: secret, Stack: []string{secret}}
		}
		return nil
	}}, ask(1, "set x 1"), drain, sim.Action{Do: sim.Tick, Node: 2, Ms: 1}, at(2, sim.Restart))
	for e := range run.Journal().Events(0) {
		if strings.Contains(e.Text, secret) {
			t.Errorf("event %d has private text: %s", e.Seq, e.Text)
		}
	}
	text := recordRun(run)
	if strings.Contains(text, secret) {
		t.Errorf("the recording has private text: %s", text)
	}
	recording, err := external.Play(text)
	if err != nil {
		t.Fatal(err)
	}
	replayed := newRun(t, recording, run.Actions()...)
	if again := recordRun(replayed); again != text {
		t.Errorf("the recording of the recording differs:\n%s\n%s", again, text)
	}
	if err := replayed.Apply(at(3, sim.Timeout)); !errors.Is(err, external.ErrNotRecorded) {
		t.Errorf("a step after the end returned %v", err)
	}
	if err := newRun(t, recording).Apply(at(1, sim.Crash)); !errors.Is(err, external.ErrNotRecorded) {
		t.Errorf("a different first step returned %v", err)
	}
}

func TestRecordingCannotExpandWithoutBound(t *testing.T) {
	text := recordRun(newRun(t, newImplementation(t, externaltest.Options{})))
	for want, edit := range map[string][2]string{
		"entries in total":   {`"r":`, `"k":[4000000000,0],"r":`},
		"keeps 5 entries":    {`"r":`, `"k":[5,0],"r":`},
		"are for 19 nodes":   {`"nodes":[`, `"nodes":[` + strings.Repeat("[],", 16)},
		"reply 1 is invalid": {`"state":`, `"applied":1,"state":`},
	} {
		recording, err := external.Play(strings.Replace(text, edit[0], edit[1], 1))
		if err == nil {
			config := sim.DefaultConfig()
			config.Implementation = recording
			_, err = sim.NewRun(config)
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %.200v, want %q", err, want)
		}
	}
}

func TestRecordingThatCopiesItsLogInEveryStepIsRejected(t *testing.T) {
	// Each step replaces only the last entry of a long log, which is cheap to record but not to store.
	var timeouts []sim.Action
	for range 100 {
		timeouts = append(timeouts, at(1, sim.Timeout))
	}
	recording, err := external.Play(recordRun(newRun(t, newImplementation(t,
		externaltest.Options{Intercept: on(nodeproto.ElectionTimeout, func(r *nodeproto.Reply) {
			r.State.Log.Entries = append(make([]nodeproto.Entry, 2000), nodeproto.Entry{Term: *r.State.Term})
		})}), timeouts...)))
	if err != nil {
		t.Fatal(err)
	}
	run := newRun(t, recording)
	for i := 0; i < len(timeouts) && err == nil; i++ {
		err = run.Apply(timeouts[i])
	}
	if err == nil || !strings.Contains(err.Error(), "exceed the limit") {
		t.Errorf("the error is %v", err)
	}
}

func TestFingerprintWithoutAHashDistinguishesInputs(t *testing.T) {
	impl := newImplementation(t, externaltest.Options{Opaque: true})
	request := func(serial raft.RequestID, text string) engine.Input {
		return engine.Input{Kind: engine.Receive, Message: &raft.Message{Type: raft.ClientRequest, From: raft.Client, Serial: serial, Text: text}}
	}
	message := func(kind engine.InputKind, from raft.NodeID, payload string) engine.Input {
		return engine.Input{Kind: kind, Message: &raft.Message{Type: raft.OtherMessage, From: from, Foreign: &raft.Foreign{Payload: payload}}}
	}
	seen := map[uint64]int{}
	for i, in := range []engine.Input{
		{Kind: engine.HeartbeatTimeout}, {Kind: engine.ElectionTimeout}, {Kind: engine.Crash}, {Kind: engine.Tick, Ms: 1}, {Kind: engine.Tick, Ms: 2},
		request(1, "get x"), request(2, "get x"), request(1, "get y"), message(engine.Lost, 3, "a"), message(engine.Lost, 3, "b"),
		message(engine.Receive, 1, `{"Type":4}`), message(engine.Receive, 2, `{"Type":4}`), message(engine.Receive, 1, `{"Type":6}`),
	} {
		node := impl.New(engine.Options{ID: 3, Configuration: raft.Configuration{Voters: raft.FirstNodes(3)}})
		node.Step(&in)
		f := node.Fingerprint()
		if other, exists := seen[f]; exists {
			t.Errorf("inputs %d and %d give the same fingerprint", i, other)
		}
		if seen[f] = i; node.Clone().Fingerprint() != f || node.Successor().Fingerprint() != f {
			t.Errorf("after input %d, the clone has a different fingerprint", i)
		}
	}
}
