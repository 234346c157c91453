package conformance

import (
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft"
	"raftplay/raft/external/etcd"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

func runChecks(t *testing.T, newNode func() (nodeproto.Node, error)) []Result {
	t.Helper()
	results, err := Check(newNode)
	if err != nil {
		t.Fatal(err)
	}
	return results
}

// expectPasses fails unless no check has a problem and exactly the given number were skipped.
func expectPasses(t *testing.T, results []Result, skips int) {
	t.Helper()
	for _, result := range results {
		if result.Problem != nil {
			t.Errorf("%s: %v", result.Name, result.Problem)
		}
		if result.SkipReason != "" {
			skips--
		}
	}
	if skips != 0 {
		t.Errorf("the number of skipped checks is off by %d: %v", -skips, results)
	}
}

func TestCorrectNodesPass(t *testing.T) {
	expectPasses(t, runChecks(t, externaltest.Factory(externaltest.Options{})), 0)
	expectPasses(t, runChecks(t, externaltest.Factory(externaltest.Options{Opaque: true, NoViews: true})), 3)
	expectPasses(t, runChecks(t, func() (nodeproto.Node, error) { return etcd.New(), nil }), 2)
}

// slowClockNode has a clock that runs 400 times slower than its ticks, so its election timeout is about a minute or more.
type slowClockNode struct {
	nodeproto.Node
	elapsedMs int64
}

func (n *slowClockNode) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	const slowdown = 400
	if request.Op != nodeproto.Tick {
		return n.Node.Handle(request)
	}
	n.elapsedMs += request.Ms
	scaled := nodeproto.Request{Op: nodeproto.Tick, Ms: n.elapsedMs / slowdown}
	n.elapsedMs %= slowdown
	return n.Node.Handle(&scaled)
}

func TestLongElectionTimeoutPassesTheTimerCheck(t *testing.T) {
	results := runChecks(t, func() (nodeproto.Node, error) {
		return &slowClockNode{Node: externaltest.New(externaltest.Options{})}, nil
	})
	timers := results[slices.IndexFunc(results, func(r Result) bool { return r.Name == "Timers" })]
	if timers.Problem != nil || timers.SkipReason != "" {
		t.Errorf("got %+v, with the problem %v", timers, timers.Problem)
	}
}

func TestPythonExamplePasses(t *testing.T) {
	testenv.SkipIfShort(t)
	command := process.Command{Path: testenv.Python(t), Args: []string{"-S", "../../../../docs/examples/node.py"}, Strict: true}
	expectPasses(t, runChecks(t, func() (nodeproto.Node, error) { return process.Start(command) }), 6)
}

// brokenNode changes the replies of a correct node.
type brokenNode struct {
	nodeproto.Node
	damage func(*brokenNode, *nodeproto.Reply)
	op     nodeproto.Op // op is the operation of the current request.
	starts int
	all    []nodeproto.Applied
}

func (n *brokenNode) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	reply, err := n.Node.Handle(request)
	if n.op = request.Op; n.op == nodeproto.Start {
		n.starts++
	}
	if err == nil {
		n.damage(n, reply)
	}
	return reply, err
}

func TestEachMistakeIsNamed(t *testing.T) {
	type damage = func(*brokenNode, *nodeproto.Reply)
	always := func(f func(*nodeproto.Reply)) damage { return func(_ *brokenNode, r *nodeproto.Reply) { f(r) } }
	on := func(op nodeproto.Op, f func(*nodeproto.Reply)) damage {
		return func(n *brokenNode, r *nodeproto.Reply) {
			if n.op == op {
				f(r)
			}
		}
	}
	eachMessage := func(f func(*nodeproto.Message)) damage {
		return always(func(r *nodeproto.Reply) {
			for i := range r.Messages {
				f(&r.Messages[i])
			}
		})
	}
	eachApplied := func(f func(*nodeproto.Applied)) damage {
		return always(func(r *nodeproto.Reply) {
			for i := range r.Applied {
				f(&r.Applied[i])
			}
		})
	}
	silence := func(r *nodeproto.Reply) { r.Messages = nil }
	possibleRaftBugs := []string{"sent no messages", `should be "leader"`, "still answering", `fault "panic"`, "did not set accepted", "has not applied",
		"already applied", "state.term fell", "before the crash", "begin again with the snapshot", "pass the data on unchanged", "has not answered",
		"no such read", "no leader", "the next index is 2"}
	clock := 0
	for _, test := range []struct {
		check, text string
		damage      damage
	}{
		{"Start", "version is 0", always(func(r *nodeproto.Reply) { r.Version = 0 })},
		{"Start", `includes "crash"`, always(func(r *nodeproto.Reply) { r.Capabilities = []nodeproto.Capability{"crash"} })},
		{"Start", "state.term is missing", always(func(r *nodeproto.Reply) { r.State.Term = nil })},
		{"Start", `state.role is "Follower"`, always(func(r *nodeproto.Reply) { r.State.Role = "Follower" })},
		{"Start", "state.votedFor is -1", always(func(r *nodeproto.Reply) { r.State.VotedFor = new(-1) })},
		{"Start", "placeholder", always(func(r *nodeproto.Reply) { r.State.Log.Entries = []nodeproto.Entry{{}} })},
		{"Election", "sent no messages", always(silence)},
		{"Election", `should be "leader"`, on(nodeproto.Receive, silence)},
		{"Election", "own ID", eachMessage(func(m *nodeproto.Message) { m.To-- })},
		{"Election", "messages[1].to is 4", eachMessage(func(m *nodeproto.Message) { m.To++ })},
		{"Election", "payload is missing", eachMessage(func(m *nodeproto.Message) { m.Payload = "" })},
		{"Election", `view.type is "vote"`, eachMessage(func(m *nodeproto.Message) { m.View.Type = "vote" })},
		{"Election", "reply must be true", eachMessage(func(m *nodeproto.Message) { m.Reply = false })},
		{"Election", "hash is the same", always(func(r *nodeproto.Reply) { r.Hash = "constant" })},
		{"Election", "still answering", on(nodeproto.Receive, func(r *nodeproto.Reply) { r.Messages = slices.Repeat(r.Messages, 600) })},
		{"Election", `fault "panic"`, on(nodeproto.Receive, func(r *nodeproto.Reply) { r.Fault = &nodeproto.Fault{Kind: nodeproto.Panic} })},
		{"Replication", "did not set accepted", always(func(r *nodeproto.Reply) { r.Accepted = nil })},
		{"Replication", "accepted.index is 0", on(nodeproto.Propose, func(r *nodeproto.Reply) { r.Accepted.Index = 0 })},
		{"Replication", "at that index", on(nodeproto.Propose, func(r *nodeproto.Reply) { r.Accepted.Index++ })},
		{"Replication", "has not applied", always(func(r *nodeproto.Reply) { r.Applied = nil })},
		{"Election", "applied[0].index is 0", eachApplied(func(a *nodeproto.Applied) { a.Index-- })},
		{"Election", "the next index is 1", eachApplied(func(a *nodeproto.Applied) { a.Index++ })},
		{"Replication", "the next index is 1", always(func(r *nodeproto.Reply) {
			r.Applied = slices.DeleteFunc(r.Applied, func(a nodeproto.Applied) bool { return a.Command == "" })
		})},
		{"Replication", "the next index is 2", eachApplied(func(a *nodeproto.Applied) { a.Index += a.Index / 2 })},
		{"Replication", "never proposed", eachApplied(func(a *nodeproto.Applied) { a.Command = strings.ReplaceAll(a.Command, "é", "?") })},
		{"Election", "already applied", func(n *brokenNode, r *nodeproto.Reply) { n.all = append(n.all, r.Applied...); r.Applied = n.all }},
		{"Crash and restart", "state.term fell", on(nodeproto.Restart, func(r *nodeproto.Reply) { r.State.Term = new(uint64(0)) })},
		{"Crash and restart", "before the crash", on(nodeproto.Restart, func(r *nodeproto.Reply) { r.State.Log, r.Hash = &nodeproto.Log{}, "" })},
		{"Crash and restart", "does nothing", on(nodeproto.Crash, func(r *nodeproto.Reply) { r.Applied = make([]nodeproto.Applied, 1) })},
		{"Snapshots", "begin again with the snapshot", on(nodeproto.Restart, func(r *nodeproto.Reply) { r.Applied = nil })},
		{"Snapshots", "pass the data on unchanged", eachApplied(func(a *nodeproto.Applied) {
			if a.Snapshot != nil {
				a.Snapshot = new("")
			}
		})},
		{"Reads", "has not answered", always(func(r *nodeproto.Reply) { r.Reads = nil })},
		{"Reads", "no such read", always(func(r *nodeproto.Reply) { r.Reads = slices.Repeat(r.Reads, 2) })},
		{"Membership changes", "did not set accepted", on(nodeproto.Reconfigure, func(r *nodeproto.Reply) { r.Accepted = nil })},
		{"Timers", "no leader", on(nodeproto.Tick, func(r *nodeproto.Reply) { r.Messages, r.Hash = nil, "" })},
		{determinismCheck, "messages[0].name was", eachMessage(func(m *nodeproto.Message) { clock++; m.Name = fmt.Sprint(clock) })},
		{reuseCheck, `name was "1" and is now "2"`, func(n *brokenNode, r *nodeproto.Reply) { r.Name = fmt.Sprint(n.starts) }},
	} {
		results := runChecks(t, func() (nodeproto.Node, error) {
			return &brokenNode{Node: externaltest.New(externaltest.Options{}), damage: test.damage}, nil
		})
		i := slices.IndexFunc(results, func(r Result) bool { return r.Problem != nil })
		if i < 0 {
			t.Errorf("%q was not reported", test.text)
		} else if got := results[i]; got.Name != test.check || !strings.Contains(got.Problem.Text, test.text) {
			t.Errorf("got %s: %v; want %s: %s", got.Name, got.Problem, test.check, test.text)
		} else if want := !slices.Contains(possibleRaftBugs, test.text); got.Problem.IsAdapterMistake != want {
			t.Errorf("%q counts as the adapter's mistake: %v", test.text, !want)
		}
	}
}

func TestNoBrokenRaftRuleIsBlamedOnTheAdapter(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, rule := range raft.RuleList {
		for _, result := range runChecks(t, externaltest.Factory(externaltest.Options{Rules: externaltest.Rules(rule.Name)})) {
			if result.Problem != nil && result.Problem.IsAdapterMistake {
				t.Errorf("without %s, %s: %v", rule.Name, result.Name, result.Problem)
			}
		}
	}
}

func TestAQuickCheckReusesNodesAndStillNamesLeftoverState(t *testing.T) {
	for _, leaks := range []bool{false, true} {
		created := 0
		results, err := CheckQuickly(func() (nodeproto.Node, error) {
			created++
			return &brokenNode{Node: externaltest.New(externaltest.Options{}), damage: func(n *brokenNode, r *nodeproto.Reply) {
				if leaks {
					r.Name = fmt.Sprint(n.starts)
				}
			}}, nil
		})
		i := slices.IndexFunc(results, func(r Result) bool { return r.Problem != nil })
		if err != nil || !leaks && (i >= 0 || created != len(peers)) || leaks && (i < 0 || results[i].Name != reuseCheck) {
			t.Errorf("with leaks=%v, %d nodes gave %v: %v", leaks, created, results, err)
		}
	}
}

func TestDebugOutputMayDifferInAReplay(t *testing.T) {
	clock := 0
	expectPasses(t, runChecks(t, externaltest.Factory(externaltest.Options{Intercept: func(_ int, _ *nodeproto.Request, r *nodeproto.Reply) error {
		clock++
		r.Debug = []string{fmt.Sprint(clock)}
		return nil
	}})), 0)
}

func TestSpecificationNamesEveryFieldAndValue(t *testing.T) {
	text, err := os.ReadFile("../../../../docs/node-protocol.md")
	if err != nil {
		t.Fatal(err)
	}
	names := slices.Concat(roles, viewTypes)
	for _, capability := range capabilities {
		names = append(names, string(capability))
	}
	var addFields func(reflect.Type)
	addFields = func(typ reflect.Type) {
		switch typ.Kind() {
		case reflect.Pointer, reflect.Slice:
			addFields(typ.Elem())
		case reflect.Struct:
			for field := range typ.Fields() {
				name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
				names = append(names, name)
				addFields(field.Type)
			}
		}
	}
	addFields(reflect.TypeFor[nodeproto.Request]())
	addFields(reflect.TypeFor[nodeproto.Reply]())
	var documented []string
	for i, span := range strings.Split(string(text), "`") {
		if i%2 == 1 {
			documented = append(documented, strings.FieldsFunc(span, func(r rune) bool { return strings.ContainsRune("{}, ", r) })...)
		}
	}
	for _, name := range names {
		if !slices.Contains(documented, name) {
			t.Errorf("docs/node-protocol.md does not mention %q", name)
		}
	}
}
