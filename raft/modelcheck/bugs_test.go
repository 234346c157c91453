package modelcheck

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

// shortestTrace describes the shortest known trace that shows the failure caused by toggling a
// rule.
type shortestTrace struct {
	rules     string              // the rule, optionally followed by "+" and other rules that must also be toggled or that shorten the trace
	invariant invariant.Invariant // the violated invariant; unused for a liveness rule (see [RuleEffectGoal])
	steps     int                 // length of the trace
	terms     int
	budget    Budget // the budget within which the trace is provably shortest; empty if that is unproved
	reason    string // why the bug scenario is longer than the trace
}

var (
	oneWrite      = []string{"set x 1"}
	twoWrites     = []string{"set x 1", "set x 2"}
	writeThenRead = []string{"set x 1", "get x"}
)

// Common reasons why a bug scenario is longer than the shortest trace.
const (
	reasonDrains         = "it delivers all messages before each new action"
	reasonClientCommand  = "it uses a client command instead of the leader's no-op entry"
	reasonClientResponse = "the client first receives a success response"
	reasonBothLeaders    = "both leaders serve client requests"
)

// shortestTraces has an entry for every rule that Raft requires to have one setting. It records the
// result of searching for the failure that the rule's bug scenario shows.
var shortestTraces = []shortestTrace{
	{"votesOncePerTerm", invariant.ElectionSafety, 6, 1, Budget{Timeouts: 2}, ""},
	{"voteComparesLogs", invariant.LeaderCompleteness, 7, 2, Budget{Timeouts: 2}, "the leader learns that its entry is committed, and then crashes"},
	{"voteComparesTerms", invariant.LeaderCompleteness, 11, 3, Budget{Timeouts: 3, Commands: oneWrite}, reasonDrains},
	{"sendsLastEntryTerm", invariant.LeaderCompleteness, 7, 2, Budget{Timeouts: 2}, reasonClientCommand},
	{"electionNeedsMajority", invariant.ElectionSafety, 2, 1, Budget{Timeouts: 2}, ""},
	{"countsCurrentVotesOnly", invariant.ElectionSafety, 7, 2, Budget{Timeouts: 3}, ""},
	{"stepsDown", invariant.ElectionSafety, 7, 2, Budget{Timeouts: 2}, reasonDrains},
	{"rejectsStaleLeaders", invariant.LeaderCompleteness, 11, 3, Budget{Timeouts: 3}, reasonClientCommand},
	{"checksPrevLog + pipelining", invariant.LogMatching, 6, 1, Budget{Timeouts: 1, Commands: oneWrite}, "the missing entry comes from an earlier leader"},
	{"truncatesConflicts", invariant.StateMachineSafety, 10, 2, Budget{Timeouts: 2, Heartbeats: 1, Commands: oneWrite}, reasonDrains},
	{"keepsMatchingEntries", invariant.LeaderCompleteness, 13, 2, Budget{Timeouts: 2, Heartbeats: 1, Commands: oneWrite}, reasonClientCommand},
	{"clampsCommit + pipelining", invariant.StateMachineSafety, 17, 2, Budget{Timeouts: 2, Commands: twoWrites}, reasonDrains},
	{"reportsMatchedOnly + pipelining", invariant.LeaderCompleteness, 18, 0, Budget{}, reasonDrains},
	{"matchIndexFromRequest", invariant.LeaderCompleteness, 10, 2, Budget{Timeouts: 2, Commands: oneWrite}, reasonDrains},
	{"countsCurrentAcksOnly", invariant.LeaderCompleteness, 29, 0, Budget{}, reasonDrains},
	{"commitNeedsMajority", invariant.LeaderCompleteness, 6, 2, Budget{Timeouts: 2}, "the first leader crashes, so the reader need not track it"},
	{"commitsOwnTermOnly", invariant.LeaderCompleteness, 18, 4, Budget{Timeouts: 4}, "it follows Figure 8 of the paper, with five nodes"},
	{"appliesCommittedOnly", invariant.StateMachineSafety, 6, 2, Budget{Timeouts: 2}, reasonDrains},
	{"leaderAppendOnly", invariant.LeaderAppendOnly, 7, 2, Budget{Timeouts: 3}, "a majority of five nodes lacks the entry, so the election itself is legitimate"},
	{"persistsTerm", invariant.TermsNeverGoBack, 2, 1, Budget{Timeouts: 1, Crashes: 1}, "it continues until the lost term causes a second vote"},
	{"persistsVote", invariant.ElectionSafety, 8, 1, Budget{Timeouts: 2, Crashes: 1}, ""},
	{"persistsLog", invariant.LeaderCompleteness, 9, 2, Budget{Timeouts: 2, Crashes: 1}, "the leader learns that its entry is committed"},
	{"countsVotersOnce", invariant.ElectionSafety, 10, 1, Budget{Timeouts: 2, Duplicates: 2}, ""},
	{"truncatesTail", invariant.LogMatching, 16, 2, Budget{Timeouts: 2, Commands: oneWrite}, reasonClientCommand},
	{"keepsVoteOnStepDown + checkQuorum leaderNoOp", invariant.ElectionSafety, 7, 1, Budget{Timeouts: 3}, ""},
	{"snapshotKeepsSuffix + pipelining", invariant.LeaderCompleteness,
		15, 2, Budget{Timeouts: 2, Heartbeats: 1, Snapshots: 1, Commands: oneWrite}, reasonClientResponse},
	{"ignoresOldSnapshots", invariant.StateNeverGoesBack, 20, 1, Budget{
		Timeouts:   1,
		Heartbeats: 1,
		Duplicates: 1,
		Snapshots:  1,
		Commands:   []string{"add x 1", "add x 1"},
	}, "the node takes its own snapshot before the old one arrives"},
	{"commitsBeforeConfigChange + jointConsensus", invariant.LeaderCompleteness, 19, 0, Budget{}, reasonDrains},
	{"oneChangeAtATime + jointConsensus", invariant.LeaderCompleteness, 12, 2, Budget{Timeouts: 2, Commands: []string{"leave N-3", "leave N-2"}}, reasonDrains},
	{"appliesConfigOnAppend + jointConsensus", invariant.LeaderCompleteness, 20, 0, Budget{}, reasonDrains},
	{"needsBothMajorities", invariant.LeaderCompleteness, 10, 2, Budget{Timeouts: 2, Commands: []string{"members N-1"}}, reasonDrains},
	{"confirmsReads + readIndex", invariant.Linearizability, 19, 2, Budget{Timeouts: 2, Commands: writeThenRead}, reasonBothLeaders},
	{"readsAfterTermCommit + readIndex", invariant.Linearizability, 18, 2, Budget{Timeouts: 2, Commands: writeThenRead}, reasonDrains},
	{"leaseAllowsForDrift + readIndex leaseReads leaderStickiness", invariant.Linearizability, 20, 0, Budget{}, reasonBothLeaders},
	{"leaseEndsWithTransfer + readIndex leaseReads leaderStickiness", invariant.Linearizability, 22, 0, Budget{}, reasonBothLeaders},
	{"acksAfterFlush", invariant.LeaderCompleteness, 15, 2, Budget{Timeouts: 2, Crashes: 1}, reasonClientResponse},
	{"votesAfterFlush", invariant.ElectionSafety, 8, 1, Budget{Timeouts: 2, Crashes: 1}, "the candidates also flush their writes"},
	{"acksInOrder", invariant.LeaderCompleteness, 16, 2, Budget{Timeouts: 2, Crashes: 1}, reasonClientResponse},

	{"strictTimerReset", 0, 3, 1, Budget{Timeouts: 2}, "the candidate lacks an entry, which shows that it can never win"},
	{"checkReplyTerm", 0, 6, 2, Budget{Timeouts: 2, Heartbeats: 1}, reasonDrains},
	{"termInPreVoteReply + preVote", 0, 5, 2, Budget{Timeouts: 3}, "it shows that every later election fails too"},
	{"snapshotDiscardsLog", 0, 11, 2, Budget{Timeouts: 2, Heartbeats: 1, Snapshots: 1, Commands: oneWrite}, reasonClientCommand},
	{"learnerCatchUp + jointConsensus", 0, 7, 1, Budget{Timeouts: 1, Crashes: 1, Commands: []string{"join N-4"}}, reasonDrains},
	{"transferCatchUp", 0, 6, 2, Budget{Timeouts: 1, Transfers: 1}, reasonClientCommand},
	{"transferBlocksCommands", 0, 6, 1, Budget{Timeouts: 1, Transfers: 1, Commands: oneWrite}, reasonDrains},
	{"ignoresOldTimeoutNow", 0, 11, 3, Budget{Timeouts: 2, Transfers: 1}, reasonDrains},

	{"voteComparesCommitIndex", invariant.LeaderCompleteness, 7, 2, Budget{Timeouts: 2}, reasonClientCommand},
	{"keepsOldVote + leaderNoOp", invariant.ElectionSafety, 6, 1, Budget{Timeouts: 2}, "the first leader crashes, which explains why it forgets its vote"},
	{"truncatesBeforeRejecting", invariant.LeaderCompleteness, 11, 2, Budget{Timeouts: 2, Heartbeats: 1, Duplicates: 1}, reasonClientCommand},
	{"keepsProgress", invariant.LeaderCompleteness, 32, 0, Budget{}, reasonClientResponse},
}

// rule returns the main rule of the entry.
func (k shortestTrace) rule(t *testing.T) raft.Rule {
	t.Helper()
	name, _, _ := strings.Cut(k.rules, " ")
	rule, err := raft.RuleByName(name)
	if err != nil {
		t.Fatal(err)
	}
	return rule
}

// goal returns the failure that toggling the rule causes.
func (k shortestTrace) goal(t *testing.T) Goal {
	t.Helper()
	if rule := k.rule(t); rule.Kind == raft.Liveness {
		rules := sim.DefaultConfig().Rules
		rule.Set(&rules, false)
		return WrapTransitionGoals(RuleEffectGoal(rules))[0]
	}
	return ViolationGoals(k.invariant)[0]
}

var long = flag.Bool("long", false, "also prove that the deepest traces are shortest, which takes tens of millions of transitions")

// maxDefaultDepth is the longest trace that the tests prove shortest without the -long flag.
const maxDefaultDepth = 16

func TestShortestTracesAreMinimal(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, k := range shortestTraces {
		if k.terms == 0 || k.steps > maxDefaultDepth && !*long {
			continue
		}
		t.Run(k.rules, func(t *testing.T) {
			run := newRun(t, func(config *sim.Config) {
				for rule := range strings.FieldsSeq(strings.ReplaceAll(k.rules, "+", "")) {
					toggleRule(t, rule)(config)
				}
				config.Disk.Buffered = strings.HasPrefix(k.rules, "acks") || strings.HasPrefix(k.rules, "votesAfter")
				if k.rules == "countsVotersOnce" || k.rules == "truncatesTail" { // These failures need more than three nodes.
					config.Nodes = 5
				}
			})
			expectTrace(t, Options{Start: run, Goals: []Goal{k.goal(t)}, Budget: k.budget, Bounds: Bounds{Terms: k.terms, States: 3_000_000}}, k.steps)
		})
	}
}

//go:generate go test -run TestBugTableIsUpToDate -update

var update = flag.Bool("update", false, "regenerate the table in scenarios/bugs/README.md")

const bugTableFile = "../../scenarios/bugs/README.md"

// The table in scenarios/bugs/README.md compares the length of each bug scenario with the shortest
// known trace.
func TestBugTableIsUpToDate(t *testing.T) {
	var table strings.Builder
	table.WriteString(bugTableHeader)
	listed := 0
	for _, rule := range raft.RuleList {
		if rule.CorrectAction == "" {
			continue
		}
		scenario := loadBugScenario(t, rule)
		goal, steps := scenarioGoal(scenario), len(scenarioSteps(t, scenario))
		failure := goal.Name
		if goal.Transition == nil {
			failure = goal.Invariant.ViolationClause()
		}
		fmt.Fprintf(&table, "| [%s](%[1]s.yaml) | %s | %d ", rule.Name, failure, steps)
		at := slices.IndexFunc(shortestTraces, func(k shortestTrace) bool { return k.rule(t).ID == rule.ID })
		if at < 0 {
			t.Fatalf("%s is missing from shortestTraces", rule.Name)
		}
		listed++
		k, status := shortestTraces[at], "proved"
		if steps < k.steps || (steps > k.steps) != (k.reason != "") {
			t.Errorf("the scenario for %s has %d steps and the shortest trace has %d; a scenario must have a reason if and only if it is longer, got %q",
				rule.Name, steps, k.steps, k.reason)
		}
		if k.terms == 0 {
			status = "found"
		}
		fmt.Fprintf(&table, "| %d | %s | %s |\n", k.steps, status, k.reason)
	}
	if listed != len(shortestTraces) {
		t.Errorf("shortestTraces has %d entries, but only %d belong to distinct bug scenarios", len(shortestTraces), listed)
	}
	if *update {
		if err := os.WriteFile(bugTableFile, []byte(table.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if written, err := os.ReadFile(bugTableFile); err != nil || string(written) != table.String() {
		t.Errorf("%s is out of date (read error: %v); run go generate ./...", bugTableFile, err)
	}
}

const bugTableHeader = `# Bug scenarios

Each scenario in this directory switches one rule to a setting that Raft forbids, and shows what goes wrong.
The table compares each scenario with the shortest trace that the [model checker](../../docs/model-checking.md) has found for the same failure.
This file is generated by ` + "`go generate ./raft/modelcheck`" + `.

A step is a timeout, a message delivery, a crash, a restart or a disk flush. A client request takes two steps, sending and delivery, and delivering its response takes another.
A scenario's steps are counted up to the failure. *Proved* means that an exhaustive search found no shorter trace within the budget listed in
raft/modelcheck/bugs_test.go, which may use fewer nodes or enable other rules than the scenario. *Found* means that no shorter trace is known.

| Rule | Failure | Steps in the scenario | Shortest trace | Status | Why the scenario is longer |
|---|---|--:|--:|---|---|
`

func loadBugScenario(t *testing.T, rule raft.Rule) *lang.Scenario {
	t.Helper()
	scenario, err := lang.Load(rule.Name)
	if err != nil {
		t.Fatal(err)
	}
	return scenario
}

// scenarioGoal returns the failure that a bug scenario demonstrates.
func scenarioGoal(scenario *lang.Scenario) Goal {
	if broken := scenario.ExpectedViolations(); len(broken) > 0 {
		return ViolationGoals(broken[0])[0]
	}
	return WrapTransitionGoals(RuleEffectGoal(scenario.Config.Rules))[0]
}

// scenarioSteps converts a bug scenario into one action per model checker step, up to its failure.
// Lost messages are simply never delivered, so drops and partitions are omitted.
func scenarioSteps(t *testing.T, scenario *lang.Scenario) []sim.Action {
	t.Helper()
	player, err := scenario.Play()
	if err != nil {
		t.Fatal(err)
	}
	run := player.Run()
	p := newReplayer(scenarioStart(t, scenario), func() {}, scenarioGoal(scenario)).newReplay()
	for e := range run.Journal().Events(0) {
		if d, ok := stepForEvent(run, e); ok {
			if reached, err := p.applyStep(d); err != nil {
				t.Fatalf("%s: cannot replay event %d: %v", scenario.Name, e.Seq, err)
			} else if reached {
				return p.actions()
			}
		}
	}
	t.Fatalf("%s never reaches its failure", scenario.Name)
	return nil
}

// scenarioStart returns a new run with the scenario's configuration.
func scenarioStart(t *testing.T, scenario *lang.Scenario) *sim.Run {
	t.Helper()
	run, err := sim.NewRun(scenario.Config)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// stepForEvent returns the model checker step that corresponds to an event, if there is one.
func stepForEvent(run *sim.Run, e *trace.Event) (d replayStep, ok bool) {
	var cause sim.Action // the action that caused the event
	if e.Action > 0 {
		cause = run.Action(e.Action)
	}
	switch e.Kind {
	case trace.Timeout:
		if d.Do, d.Node = sim.Timeout, e.Node; cause.Do == sim.Campaign {
			d.Do = sim.Campaign
		}
	case trace.Heartbeat:
		d.Do, d.Node = sim.Heartbeat, e.Node
	case trace.Restart:
		d.Do, d.Node = sim.Restart, e.Node
	case trace.ClientRequest:
		d.Do, d.Node, d.Command, d.Hold = sim.Request, e.Node, e.NewMessages[0].Text, sim.HoldBoth
	case trace.Flush:
		if d.Action = cause; cause.Do != sim.Flush {
			d.Action = sim.Action{Do: sim.Flush, Node: e.Node, Count: 1}
		}
	case trace.Handle, trace.Duplicate:
		d.Do, d.Message, d.msg = sim.Deliver, e.Message, run.Journal().Message(e.Message).Message
		if e.Kind == trace.Duplicate {
			d.Do = sim.Duplicate
		}
	case trace.Crash, trace.Compact, trace.Transfer:
		d.Action = cause
	case trace.Clock:
		d.Action = cause
		return d, cause.Do == sim.RunPolicy
	default:
		return d, false
	}
	return d, true
}

// The known traces that are too deep for exhaustive search can be reproduced by shrinking the bug
// scenario or a trace from swarm search.
func TestDeepTracesCanBeReproduced(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, k := range shortestTraces {
		if k.terms > 0 {
			continue
		}
		scenario := loadBugScenario(t, k.rule(t))
		start, goal := scenarioStart(t, scenario), scenarioGoal(scenario)
		short, err := Shrink(t.Context(), Options{Start: start}, Counterexample{Goal: goal, Actions: scenarioSteps(t, scenario)}, 20_000)
		if err == nil && short.Steps > k.steps {
			short, err = swarmAndShrink(t, Options{Start: start, Goals: []Goal{goal}}, scenario)
		}
		if err != nil || short.Steps > k.steps {
			t.Errorf("%s: shrunk to %d steps, want %d (error %v)", scenario.Name, short.Steps, k.steps, err)
		}
		if !violatesOnReplay(t, start, short) {
			t.Errorf("%s: the shrunk trace violates no invariant", scenario.Name)
		}
	}
}

// swarmAndShrink runs a swarm search with the scenario's budget and shrinks the trace that it
// finds.
func swarmAndShrink(t *testing.T, opts Options, scenario *lang.Scenario) (Counterexample, error) {
	t.Helper()
	opts.Budget, opts.Bounds = BudgetForActions(scenario.Actions())
	opts.Bounds.States = 10_000_000
	result, err := Swarm(t.Context(), opts, 1)
	if err != nil || len(result.Counterexamples) == 0 {
		t.Fatalf("%s: swarm search found no trace (error %v)", scenario.Name, err)
	}
	return Shrink(t.Context(), opts, result.Counterexamples[0], 20_000)
}

// stepForEvent counts the steps of a run in the same way as the model checker.
func TestScenarioStepsAreCountedLikeSearchSteps(t *testing.T) {
	run := newRun(t, toggleRule(t, "persistsLog"))
	found := mustSearch(t, Options{
		Start:  run,
		Goals:  ViolationGoals(invariant.LeaderCompleteness),
		Budget: Budget{Timeouts: 2, Crashes: 1},
		Bounds: Bounds{Terms: 2},
	}).Counterexamples[0]
	applyAll(t, run, found.Actions...)
	steps := 0
	for e := range run.Journal().Events(0) {
		if _, ok := stepForEvent(run, e); ok {
			steps++
		}
	}
	if steps != found.Steps {
		t.Errorf("the trace has %d steps, but its replay has %d", found.Steps, steps)
	}
}

// applyAll applies actions to run and fails the test on the first error.
func applyAll(t testing.TB, run *sim.Run, actions ...sim.Action) {
	t.Helper()
	for _, a := range actions {
		if err := run.Apply(a); err != nil {
			t.Fatalf("%+v: %v", a, err)
		}
	}
}

// drain delivers messages until none are in flight.
var drain = sim.Action{Do: sim.RunPolicy, Policy: sim.Drain}

// dropInFlight drops every in-flight message whose type is not in except.
func dropInFlight(t testing.TB, run *sim.Run, except ...raft.MessageType) {
	t.Helper()
	state := run.Journal().Last()
	var pending []trace.MessageID
	for id := range state.Nodes {
		for _, p := range state.Nodes[id].Inbox.All() {
			if !slices.Contains(except, p.Message.Type) {
				pending = append(pending, p.Message.ID)
			}
		}
	}
	for _, id := range pending {
		applyAll(t, run, sim.Action{Do: sim.Drop, Message: id})
	}
}

// expectTrace checks that the search finds a trace of exactly wantSteps steps, and that package
// check confirms any violation.
func expectTrace(t testing.TB, opts Options, wantSteps int) {
	t.Helper()
	result := mustSearch(t, opts)
	if len(result.Counterexamples) == 0 {
		t.Errorf("no trace within %d steps (%d states, stop reason %q)", result.Depth, result.States, result.StopReason)
	} else if n := result.Counterexamples[0].Steps; n != wantSteps {
		t.Errorf("got %d steps, want %d: %+v", n, wantSteps, result.Counterexamples[0].Actions)
	}
	t.Logf("%d states, %d transitions", result.States, result.Transitions)
	for _, ce := range result.Counterexamples {
		if ce.Goal.Transition == nil && ce.Goal.Holds == nil && !violatesOnReplay(t, opts.Start, ce) {
			t.Errorf("replaying the trace does not violate %s", ce.Goal.Name)
		}
	}
}

// violatesOnReplay reports whether package invariant finds that the counterexample's last action
// violates its invariant.
func violatesOnReplay(t testing.TB, from *sim.Run, ce Counterexample) bool {
	t.Helper()
	run, err := from.Fork(from.Journal().Len())
	if err != nil {
		t.Fatal(err)
	}
	applyAll(t, run, ce.Actions[:len(ce.Actions)-1]...)
	beforeLast := run.Journal().Len()
	applyAll(t, run, ce.Actions[len(ce.Actions)-1])
	checker := invariant.NewChecker(run.Config().Nodes)
	for e := range run.Journal().Events(0) {
		checker.Check(e)
	}
	return slices.ContainsFunc(checker.Violations(), func(v invariant.Violation) bool { return v.Invariant == ce.Goal.Invariant && v.Event > beforeLast })
}

// drainNodes returns an action that processes the messages of the given nodes only.
func drainNodes(ids ...raft.NodeID) sim.Action {
	return sim.Action{Do: sim.RunPolicy, Policy: sim.Drain, Nodes: raft.SetOf(ids...)}
}

// This is the single-node membership change bug of 2015. N-1 adds a fifth node without the others'
// knowledge, and N-2 removes N-1 before it commits an entry of its own term. The two configurations
// then have disjoint majorities: two of three nodes and three of five. The search starts after N-2
// is elected and has replicated its first entry to N-3.
func TestFindsMembershipChangeBeforeCommitBug(t *testing.T) {
	for _, rule := range []bool{false, true} {
		run := newRun(t, func(c *sim.Config) {
			c.Nodes = 4
			c.Rules.CommitsBeforeConfigChange, c.Rules.JointConsensus = rule, false
		})
		applyAll(t, run, sim.Action{Do: sim.Timeout, Node: 1}, drain, sim.Action{Do: sim.Heartbeat, Node: 1}, drain,
			sim.Action{Do: sim.Request, Node: 1, Command: "join N-5"}, drainNodes(1, 5))
		dropInFlight(t, run)
		applyAll(t, run, sim.Action{Do: sim.Timeout, Node: 2}, drainNodes(1, 3, 4), drainNodes(2), drainNodes(3), drainNodes(2))
		dropInFlight(t, run)
		opts := Options{
			Start:  run,
			Goals:  ViolationGoals(invariant.LeaderCompleteness),
			Budget: Budget{Timeouts: 1, Commands: []string{"leave N-1"}},
			Bounds: Bounds{Terms: 3, States: 2_000_000},
		}
		if !rule {
			expectTrace(t, opts, 7)
		} else if result := mustSearch(t, opts); len(result.Counterexamples) > 0 || result.StopReason != "" {
			t.Errorf("with the rule on: %+v", result)
		}
	}
}

// A node that has not learned of its removal can depose a healthy leader.
func TestFindsDisruptionByRemovedNode(t *testing.T) {
	expectTrace(t, Options{
		Start:  newRun(t, nil),
		Goals:  transitionGoal(t, "a removed node deposes a leader"),
		Budget: Budget{Timeouts: 2, Commands: []string{"leave N-3"}},
		Bounds: Bounds{Terms: 2},
	}, 11)
}

// If a lease survives a leadership transfer, the deposed leader can serve a stale read.
func TestFindsStaleLeaseRead(t *testing.T) {
	run := newRun(t, func(c *sim.Config) {
		c.Rules.ReadIndex, c.Rules.LeaseReads, c.Rules.LeaderStickiness, c.Rules.LeaseEndsWithTransfer = true, true, true, false
	})
	applyAll(t, run, sim.Action{Do: sim.Timeout, Node: 1}, drain, sim.Action{Do: sim.Heartbeat, Node: 1}, drain)
	expectTrace(t, Options{
		Start:  run,
		Goals:  ViolationGoals(invariant.Linearizability),
		Budget: Budget{Transfers: 1, Commands: []string{"set x 1", "get x"}},
		Bounds: Bounds{Terms: 2},
	}, 14)
}

// Without countsCurrentAcksOnly, an acknowledgment from a leader's first term counts in its second.
// The full trace needs five nodes and 29 steps, which is too deep for exhaustive search, so the
// search starts after the reelection with the stale reply still in flight.
func TestFindsStaleAcknowledgmentBug(t *testing.T) {
	scenario, err := lang.Load("countsCurrentAcksOnly")
	if err != nil {
		t.Fatal(err)
	}
	run := scenarioStart(t, scenario)
	for _, a := range scenarioSteps(t, scenario) {
		if applyAll(t, run, a); run.Journal().Last().Nodes[1].Role == raft.Leader && run.Journal().Last().Nodes[1].CurrentTerm == 3 {
			break
		}
	}
	dropInFlight(t, run, raft.AppendEntriesReply)
	expectTrace(t, Options{
		Start:  run,
		Goals:  ViolationGoals(invariant.LeaderCompleteness),
		Budget: Budget{Timeouts: 1, Heartbeats: 1},
		Bounds: Bounds{Terms: 4, States: 3_000_000},
	}, 9)
}
