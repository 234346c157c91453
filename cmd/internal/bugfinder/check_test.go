package bugfinder

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"raftplay/raft"
	"raftplay/raft/external/etcd"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/raft/sim"
	"raftplay/tests/testenv"
)

var long = flag.Bool("long", false, "check every core rule, and search correct implementations for longer")

// longRandomSteps is the size of the random search that correct implementations get with -long.
const longRandomSteps = 150_000

// labNode returns the options of a node that resembles a solution to the lab, with the named rules
// turned off. It hides its state and appends no no-ops.
func labNode(off ...string) externaltest.Options {
	return externaltest.Options{Opaque: true, Rules: externaltest.Rules(append(off, "leaderNoOp")...)}
}

// intercepted returns a correct lab node whose replies pass through change.
func intercepted(change func(id int, request *nodeproto.Request, reply *nodeproto.Reply)) externaltest.Options {
	node := labNode()
	node.Intercept = func(id int, request *nodeproto.Request, reply *nodeproto.Reply) error {
		change(id, request, reply)
		return nil
	}
	return node
}

// mustCheck plays the whole plan, which is expensive. Prefer one of the functions below.
func mustCheck(t *testing.T, opts Options) *Result {
	t.Helper()
	return mustPlay(t.Context(), t, opts, (*search).runPlan)
}

func mustPlay(ctx context.Context, t *testing.T, opts Options, plan func(*search)) *Result {
	t.Helper()
	opts.Name = "test"
	result, err := checkWithPlan(ctx, opts, plan)
	if err != nil {
		t.Fatal(err)
	}
	requireSameVerdicts(t, result)
	return result
}

// mustCalibrate only calibrates and retries the saved findings.
func mustCalibrate(t *testing.T, opts Options) *Result {
	t.Helper()
	return mustPlay(t.Context(), t, opts, func(*search) {})
}

// checkBriefly plays only the first targeted schedule of each rule, with its endings.
func checkBriefly(t *testing.T, opts Options) *Result {
	t.Helper()
	return mustPlay(t.Context(), t, opts, func(s *search) {
		isPlayed := map[string]bool{}
		for i, schedule := range s.applicableSchedules() {
			if !isPlayed[schedule.name] && schedule.needs&(longLogs|delays) == 0 {
				isPlayed[schedule.name] = true
				s.playTargeted(schedule, opts.Seed+uint64(i))
			}
		}
	})
}

// checkProcesses suits nodes that run as processes, for which the whole plan is too slow unless the tests run with -long.
// It otherwise plays the short targeted schedules, without their endings.
func checkProcesses(t *testing.T, opts Options) *Result {
	t.Helper()
	if *long {
		return mustCheck(t, opts)
	}
	return mustPlay(t.Context(), t, opts, func(s *search) {
		for i, schedule := range s.applicableSchedules() {
			if schedule.needs&(longLogs|delays) != 0 {
				continue
			}
			if r := s.begin(playedSchedule{targetedSchedule: schedule, seed: uint64(i)}); r != nil {
				s.conclude(schedule, r)
			}
		}
	})
}

// checkUntil plays the plan, and interrupts it as soon as isDone returns true. isDone replaces opts.OnProgress.
func checkUntil(t *testing.T, opts Options, isDone func(Progress) bool) *Result {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	opts.OnProgress = func(p Progress) {
		if isDone(p) {
			cancel()
		}
	}
	return mustPlay(ctx, t, opts, (*search).runPlan)
}

func reportsViolation(p Progress) bool { return p.Finding != nil && p.Finding.Severity == Violation }

// begins returns a condition for [checkUntil] that holds when a phase begins.
func begins(phase Phase) func(Progress) bool {
	return func(p Progress) bool { return p.Phase == phase }
}

// checkUntilViolation stops at the first violation.
func checkUntilViolation(t *testing.T, newNode func() (nodeproto.Node, error)) *Result {
	t.Helper()
	return checkUntil(t, Options{NewNode: newNode, Course: MIT}, reportsViolation)
}

// checkBuggy stops at the first violation, unless the tests run with -long.
func checkBuggy(t *testing.T, node externaltest.Options) *Result {
	t.Helper()
	if *long {
		return mustCheck(t, Options{NewNode: externaltest.Factory(node), Course: MIT})
	}
	return checkUntilViolation(t, externaltest.Factory(node))
}

func describe(result *Result) string {
	var b strings.Builder
	for _, f := range result.Findings {
		fmt.Fprintf(&b, "%s %s: %s (step %d: %s)\n", f.Severity, f.ID, f.Title, f.FaultyStep, f.CauseText)
		for _, s := range f.Steps {
			fmt.Fprintf(&b, "  %d. %s\n", s.Number, s.Text)
		}
	}
	fmt.Fprintln(&b, result.NotChecked, result.HostFailures, result.Nondeterminism)
	return b.String()
}

func onlyFinding(t *testing.T, result *Result) *Finding {
	t.Helper()
	if len(result.Findings) != 1 {
		t.Fatalf("got %d findings, want 1:\n%s", len(result.Findings), describe(result))
	}
	return &result.Findings[0]
}

// quickRules is the part of coreRules that the tests check without -long.
var quickRules = strings.Fields(`votesOncePerTerm voteComparesLogs countsCurrentVotesOnly keepsMatchingEntries
	matchIndexFromRequest commitsOwnTermOnly persistsTerm persistsVote persistsLog ignoresOldSnapshots`)

// coreRules lists the safety rules that apply to the lab.
var coreRules = slices.Concat(quickRules, strings.Fields(`voteComparesTerms sendsLastEntryTerm electionNeedsMajority stepsDown
	rejectsStaleLeaders checksPrevLog truncatesConflicts clampsCommit reportsMatchedOnly countsCurrentAcksOnly commitNeedsMajority
	appliesCommittedOnly leaderAppendOnly countsVotersOnce truncatesTail keepsVoteOnStepDown snapshotKeepsSuffix`))

// without turns a rule off. If other rules would make up for it, it changes them as the rule's scenario
// in scenarios/bugs does.
func without(name string, rules raft.Rules) raft.Rules {
	switch name {
	case "clampsCommit", "reportsMatchedOnly": // The rules matter only if a request can end before the first conflict.
		rules.Pipelining, rules.MaxEntries = true, 1
	case "keepsVoteOnStepDown":
		// A second leader needs the vote of the first, which must step down within its term. A no-op would
		// make its log too recent for that vote.
		rules.CheckQuorum, rules.LeaderNoOp = true, false
	}
	rule, err := raft.RuleByName(name)
	if err != nil {
		panic(err)
	}
	rule.Set(&rules, false)
	return rules
}

func TestEachCoreRuleIsFoundAndNamed(t *testing.T) {
	rules := quickRules
	if *long {
		rules = coreRules
	}
	for _, rule := range rules {
		t.Run(rule, func(t *testing.T) {
			node := labNode()
			node.Rules = without(rule, node.Rules)
			result := checkBuggy(t, node)
			f := onlyFinding(t, result)
			t.Log(len(f.Steps), "steps")
			if f.Cause != Cause(rule) || f.Severity != Violation || f.FaultyStep == 0 || len(f.Steps) > 35 || f.Replays != replayAttempts {
				t.Fatalf("want a short, reproduced violation that blames a step for %s, got:\n%s", rule, describe(result))
			}
			if name := ruleBrokenBy(Cause(rule)); name == "" || slices.Contains(result.Passed, name) {
				t.Errorf("the rule %q is unknown or listed as passed", name)
			}
			run, err := sim.NewRun(f.Config)
			for i := 0; err == nil && i < len(f.Actions); i++ {
				err = run.Apply(f.Actions[i])
			}
			if last := f.Steps[len(f.Steps)-1]; err != nil || run.Journal().Len() != last.Event {
				t.Errorf("the actions do not repeat the run up to event %d: %v", last.Event, err)
			}
		})
	}
}

func TestCorrectImplementationsAreNotAccused(t *testing.T) {
	testenv.SkipIfSample(t)
	blind, misleading, tuned := labNode(), intercepted(func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
		reply.Inferred = &nodeproto.State{Role: "leader", Term: new(uint64), VotedFor: new(int), Log: &nodeproto.Log{}}
	}), labNode()
	blind.NoInferred, blind.NoViews = true, true
	tuned.Rules.PreVote, tuned.Rules.Pipelining, tuned.Rules.FastBackup, tuned.Rules.MaxEntries = true, true, true, 2
	for _, test := range []struct {
		name    string
		newNode func() (nodeproto.Node, error)
		isQuick bool
	}{
		{"wrong inferred state", externaltest.Factory(misleading), true},
		{"etcd", func() (nodeproto.Node, error) { return etcd.New(), nil }, true},
		{"etcd with pre-vote", func() (nodeproto.Node, error) { return etcd.NewWithPreVote(), nil }, false},
		{"lab", externaltest.Factory(labNode()), false},
		{"no views", externaltest.Factory(blind), false},
		{"optimized", externaltest.Factory(tuned), false},
		{"full state", externaltest.Factory(externaltest.Options{}), false},
	} {
		if !test.isQuick && !*long {
			continue
		}
		t.Run(test.name, func(t *testing.T) {
			opts := Options{NewNode: test.newNode, Course: MIT, RandomSteps: 2000}
			if *long {
				opts.RandomSteps = longRandomSteps
			}
			result := mustCheck(t, opts)
			if len(result.Findings)+len(result.HostFailures)+len(result.Nondeterminism) > 0 {
				t.Error(describe(result))
			}
			if slices.ContainsFunc(result.NotChecked, func(o Omission) bool { return strings.HasPrefix(o.Reason, "no schedule reached") }) {
				t.Errorf("a schedule missed its situation: %v", result.NotChecked)
			}
			if result.Features != (Features{true, true, true, true}) || !slices.Contains(result.Passed, repairsQuickly) {
				t.Errorf("the check skipped some work: %+v", result)
			}
		})
	}
}

func TestStaleReadIsFound(t *testing.T) {
	result := checkBuggy(t, externaltest.Options{Rules: externaltest.Rules("confirmsReads")})
	if onlyFinding(t, result).Kind != NotLinearizable {
		t.Error(describe(result))
	}
}

func TestMisbehaviorIsFound(t *testing.T) {
	testenv.SkipIfSample(t)
	installs := func(reply *nodeproto.Reply) bool { return len(reply.Applied) > 0 && reply.Applied[0].Snapshot != nil }
	failOnInstall := func(kind nodeproto.FaultKind) func(int, *nodeproto.Request, *nodeproto.Reply) {
		return func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
			if installs(reply) {
				reply.Fault = &nodeproto.Fault{Kind: kind, Stack: []string{"raft.go:1 install"}}
			}
		}
	}
	for kind, change := range map[Kind]func(int, *nodeproto.Request, *nodeproto.Reply){
		Panic:    failOnInstall(nodeproto.Panic),
		Deadlock: failOnInstall(nodeproto.Deadlock),
		ApplyOrder: func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
			slices.Reverse(reply.Applied)
		},
		WrongSnapshot: func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
			if installs(reply) {
				reply.Applied[0].Snapshot = new(string)
			}
		},
		WrongIndex: func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
			if reply.Accepted != nil {
				reply.Accepted.Index++
			}
		},
		NoLeader: func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
			reply.Messages = slices.DeleteFunc(reply.Messages, func(m nodeproto.Message) bool { return m.Reply })
		},
		NoCommit: func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
			reply.Messages = slices.DeleteFunc(reply.Messages, func(m nodeproto.Message) bool { return m.View.Type == "InstallSnapshot" })
		},
	} {
		t.Run(string(kind), func(t *testing.T) {
			result := checkBuggy(t, intercepted(change))
			if len(result.Findings) == 0 || result.Findings[0].Kind != kind || len(result.Findings[0].Steps) > 25 {
				t.Error(describe(result))
			}
		})
	}
}

func TestSlowElectionIsOnlyAWarning(t *testing.T) {
	node := labNode()
	node.ElectionMs = 6000
	for _, test := range []struct {
		opts Options
		want string // want is the end of the warning's title, or empty if there is no warning.
	}{
		{Options{Course: MIT}, "and the course's tests allow 5 s."},
		{Options{CommitLimit: 1500 * time.Millisecond}, "and the limit is 1.5 s."},
		{Options{Course: MIT, CommitLimit: time.Minute}, ""},
		{Options{}, ""},
	} {
		test.opts.NewNode = externaltest.Factory(node)
		result := mustCalibrate(t, test.opts)
		if test.want == "" && len(result.Findings) == 0 {
			continue
		}
		if f := onlyFinding(t, result); f.Kind != SlowProgress || f.Severity != Warning || test.want == "" || !strings.HasSuffix(f.Title, test.want) {
			t.Error(describe(result))
		}
	}
}

func TestUnfinishedPartsAreSkipped(t *testing.T) {
	testenv.SkipIfSample(t)
	forgetful, unsnapshotted := labNode("persistsTerm", "persistsVote", "persistsLog"), labNode()
	forgetful.Capabilities = []nodeproto.Capability{nodeproto.CanRestart, nodeproto.CanTick}
	for want, newNode := range map[Features]func() (nodeproto.Node, error){
		{}:                                   func() (nodeproto.Node, error) { return ignorer{externaltest.New(labNode()), nodeproto.Tick}, nil },
		{Elections: true, Persistence: true}: func() (nodeproto.Node, error) { return ignorer{externaltest.New(labNode()), nodeproto.Propose}, nil },
		{Elections: true, Replication: true}: externaltest.Factory(forgetful),
		{Elections: true, Replication: true, Persistence: true}: func() (nodeproto.Node, error) {
			return ignorer{externaltest.New(unsnapshotted), nodeproto.TakeSnapshot}, nil
		},
	} {
		result := checkBriefly(t, Options{NewNode: newNode, Course: MIT})
		if result.Features != want || len(result.Findings) > 0 || len(result.NotChecked) == 0 {
			t.Errorf("got %+v, want %+v and no findings:\n%s", result.Features, want, describe(result))
		}
	}
}

func TestForgottenTermIsNotMistakenForMissingPersistence(t *testing.T) {
	testenv.SkipIfSample(t)
	// Nodes that ignore the first leader make calibration end with another leader in a later term.
	node := labNode("persistsTerm")
	node.Intercept = func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) error {
		reply.Messages = slices.DeleteFunc(reply.Messages, func(m nodeproto.Message) bool { return m.View.Type == "AppendEntries" && *m.View.Term == 1 })
		return nil
	}
	for seed := range uint64(20) {
		for _, node := range []externaltest.Options{labNode("persistsTerm"), node} {
			if result := mustCalibrate(t, Options{NewNode: externaltest.Factory(node), Course: MIT, Seed: seed}); !result.Features.Persistence {
				t.Errorf("seed %d: %s", seed, describe(result))
			}
		}
	}
}

// ignorer is a node whose code for one operation is still empty.
type ignorer struct {
	nodeproto.Node
	op nodeproto.Op
}

func (n ignorer) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	if request.Op == n.op {
		request = &nodeproto.Request{Op: nodeproto.Lost}
	}
	return n.Node.Handle(request)
}

// lateCompactor is a node that can send the entries in its snapshot until its next election, like a
// leader that keeps retrying an old request.
type lateCompactor struct {
	nodeproto.Node
	pending *nodeproto.Request
}

func (n *lateCompactor) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	switch pending := n.pending; request.Op {
	case nodeproto.TakeSnapshot:
		n.pending, request = request, &nodeproto.Request{Op: nodeproto.Lost}
	case nodeproto.Start, nodeproto.ElectionTimeout:
		if n.pending = nil; pending != nil {
			if _, err := n.Node.Handle(pending); err != nil {
				return nil, err
			}
		}
	}
	return n.Node.Handle(request)
}

func TestSnapshotsAreDetectedIfAnOldRequestRepairsTheFollower(t *testing.T) {
	result := mustCalibrate(t, Options{NewNode: func() (nodeproto.Node, error) {
		return &lateCompactor{Node: externaltest.New(labNode())}, nil
	}})
	if !result.Features.Snapshots || len(result.Findings) > 0 {
		t.Errorf("got %+v, want snapshots and no findings:\n%s", result.Features, describe(result))
	}
}

func TestSavedFindingIsRetried(t *testing.T) {
	buggy := labNode("votesOncePerTerm")
	data, err := json.Marshal(onlyFinding(t, checkBuggy(t, buggy)).Saved)
	var saved Saved
	if err := errors.Join(err, json.Unmarshal(data, &saved)); err != nil {
		t.Fatal(err)
	}
	damaged := Saved{Schedule: Schedule{Nodes: 3, Moves: []Move{{Do: "?", Node: 1}, {Do: doTimer, Node: 200}, {Do: doHeal, Node: 9},
		{Do: doTick, Node: 1, Amount: -1}, {Do: doDeliver, Message: MessageRef{Origin: -1}}}}}
	for stillFailing, node := range map[bool]externaltest.Options{true: buggy, false: labNode()} {
		result := mustCalibrate(t, Options{
			NewNode: externaltest.Factory(node),
			Saved:   []Saved{saved, damaged, {Schedule: Schedule{Nodes: raft.MaxNodes + 1}}},
		})
		if want := []Retried{{Saved: saved, StillFailing: stillFailing}, {Saved: damaged}}; !reflect.DeepEqual(result.Retried, want) {
			t.Errorf("got %+v, want %+v", result.Retried, want)
		}
	}
}

func TestOneBugDoesNotHideAnother(t *testing.T) {
	testenv.SkipIfSample(t)
	result := checkBriefly(t, Options{NewNode: externaltest.Factory(labNode("votesOncePerTerm", "keepsMatchingEntries"))})
	if len(result.Findings) != 2 {
		t.Error(describe(result))
	}
}

func TestHostFailureIsNotAFinding(t *testing.T) {
	testenv.SkipIfSample(t)
	node := labNode()
	node.Intercept = func(id int, request *nodeproto.Request, _ *nodeproto.Reply) error {
		if id == 5 && request.Op == nodeproto.Receive {
			return errors.New("broken pipe")
		}
		return nil
	}
	result := mustCheck(t, Options{NewNode: externaltest.Factory(node)})
	if len(result.Findings) > 0 || len(result.HostFailures) == 0 || slices.Contains(result.Passed, votesOnce) {
		t.Error(result.Passed, describe(result))
	}
}

func TestUnreadableSnapshotsAreSkippedWithTheReason(t *testing.T) {
	node := labNode()
	node.Intercept = func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) error {
		if len(reply.Applied) > 0 && reply.Applied[0].Snapshot != nil {
			return errors.New("unreadable snapshot")
		}
		return nil
	}
	result := checkBriefly(t, Options{NewNode: externaltest.Factory(node)})
	if len(result.Findings) > 0 || result.Features.Snapshots || len(result.HostFailures) != 1 || !strings.Contains(result.HostFailures[0], "unreadable snapshot") {
		t.Error(result.Features, describe(result))
	}
}

func TestProblemThatDoesNotRecurIsNotReported(t *testing.T) {
	hasFailed := false
	result := mustCalibrate(t, Options{NewNode: externaltest.Factory(intercepted(func(_ int, request *nodeproto.Request, reply *nodeproto.Reply) {
		if request.Op == nodeproto.TakeSnapshot && !hasFailed {
			hasFailed, reply.Fault = true, &nodeproto.Fault{Kind: nodeproto.Panic}
		}
	}))})
	if len(result.Findings) > 0 || len(result.Nondeterminism) == 0 {
		t.Error(describe(result))
	}
}

func TestDuplicateIsBeyondTheCourse(t *testing.T) {
	f := onlyFinding(t, checkBuggy(t, labNode("countsVotersOnce")))
	if !slices.Equal(f.BeyondCourse, []string{"a duplicated message"}) {
		t.Errorf("got %q", f.BeyondCourse)
	}
}
