package violation_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/why"
	"raftplay/raft/why/violation"
	"raftplay/scenarios/lang"
	"raftplay/tests/randomrun"
	"raftplay/tests/testenv"
)

var (
	runCount  = flag.Int("runs", 200, "number of random runs")
	firstSeed = flag.Uint64("seed", 1, "seed of the first random run")
)

// hazards selects what can cause a violation in a random run.
type hazards int

const (
	unsafeRules  hazards = iota // one or two unsafe rules
	allButEdits                 // up to three unsafe rules, and sometimes leases, wipes and forced configurations
	editsAndRest                // manual edits, and everything in allButEdits
)

// randomRun plays a run with random faults. It returns the causes that an explanation may name, which
// are the unsafe rules and the interventions that occurred.
func randomRun(t testing.TB, seed uint64, allowed hazards) (run *sim.Run, possible []string) {
	onlyRules := allowed == unsafeRules
	rng := rand.New(rand.NewPCG(seed, 0))
	config := sim.DefaultConfig()
	config.Nodes, config.Seed, config.Clients.Count = []int{2, 3, 3, 3, 4, 5}[rng.IntN(6)], seed, 2
	config.Timers.Running, config.Disk = true, sim.Disk{Buffered: rng.IntN(4) == 0, LatencyMin: 1, LatencyMax: 60}
	config.Network = sim.Network{LatencyMin: 1, LatencyMax: 10 + rng.Int64N(90), Loss: 50, Duplicate: 50, Reorder: true}
	rules := &config.Rules
	rules.ReadIndex, rules.FollowerReads, rules.JointConsensus, rules.Pipelining = rng.IntN(3) > 0, rng.IntN(2) == 0, rng.IntN(2) == 0, rng.IntN(2) == 0
	rules.MaxEntries, rules.ExactlyOnce = 1+rng.IntN(3), rng.IntN(8) > 0 || onlyRules
	rules.PreVote, rules.CheckQuorum, rules.SnapshotAfter = rng.IntN(4) == 0, rng.IntN(4) == 0, 3*rng.IntN(2)
	if !rules.ExactlyOnce {
		possible = append(possible, "exactlyOnce")
	}
	if rng.IntN(4) == 0 && !onlyRules {
		rules.LeaseReads, rules.LeaderStickiness = true, rng.IntN(2) == 0
		possible = append(possible, "leaderStickiness", string(violation.EarlyTimeout))
	}
	unsafe := slices.DeleteFunc(slices.Clone(raft.RuleList), func(r raft.Rule) bool { return r.CorrectAction == "" || r.Kind == raft.Liveness })
	count := 1 + rng.IntN(3)
	if onlyRules {
		count = min(count, 2)
	}
	for _, i := range rng.Perm(len(unsafe))[:count] {
		unsafe[i].Toggle(rules)
		possible = append(possible, unsafe[i].Name)
	}
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	actions := randomrun.Generator{Rand: rng, Mix: faults}
	if rng.IntN(3) == 0 {
		actions.Mix = actions.Mix.Moves(3, request("leave NODE", "join NODE", "demote NODE").AtLeader())
	}
	if rng.IntN(4) == 0 && !onlyRules {
		actions.Mix = actions.Mix.Moves(4, interventions.Pick)
	}
	if allowed == editsAndRest {
		actions.Mix = actions.Mix.Moves(2, edit)
	}
	for range 60 {
		action := actions.Next(run.Journal().Last())
		if kind, intervention := interventionKinds[action.Do]; run.Apply(action) == nil && intervention { // An impossible action has no effect.
			possible = append(possible, string(kind))
		}
		_ = run.Apply(sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Count: 200, Until: &sim.StopCondition{When: sim.Elapsed, Ms: 1 + rng.Int64N(120)}})
	}
	return run, possible
}

var faults = randomrun.Mix{}.Verbs(3, sim.Restart).Verbs(1, sim.Crash, sim.Timeout, sim.Campaign, sim.StepDown, sim.Compact).
	Moves(1, randomrun.Verb(sim.Isolate).AtLeader(), randomrun.Always(sim.Action{Do: sim.Heal, Keep: true})).
	Moves(1, randomrun.Verb(sim.Transfer).AtLeader(), randomrun.Plain(sim.Retry).AtLeader(), request("get x")).
	Moves(3, request("add x 1", "add x 1", "get x").AtLeader())

var interventions = randomrun.Mix{}.Verbs(8, sim.Wipe).Verbs(1, sim.ForceConfiguration)

var edit = randomrun.Plain(sim.EditNode).With(func(d *randomrun.Draw, a *sim.Action) {
	term, index := 1+d.Term%4, raft.Index(1+d.IntN(8))
	if a.Edit = (&raft.Edit{TruncateFrom: index}); d.Flag {
		a.Edit = randomrun.OneOf(d, &raft.Edit{Term: &term}, &raft.Edit{Vote: new(d.Leader())}, &raft.Edit{Commit: index},
			&raft.Edit{Append: []raft.EditedEntry{{Term: term, Command: "set x 7"}}})
	}
})

// request returns a move in which either of the two clients sends one of the commands.
func request(commands ...string) randomrun.Move {
	return randomrun.Request(commands...).With(func(d *randomrun.Draw, a *sim.Action) { a.Client = d.AnyClient(2) })
}

var interventionKinds = map[sim.Verb]violation.CauseKind{
	sim.Wipe:               violation.WipedDisk,
	sim.EditNode:           violation.ManualEdit,
	sim.ForceConfiguration: violation.ForcedConfiguration,
}

// logScenario prints run as a scenario file, because a seed selects a different run once the rules change.
func logScenario(t *testing.T, run *sim.Run) {
	t.Helper()
	text, err := lang.Encode(lang.Untitled(run.Config()), run.Actions())
	if err != nil {
		t.Logf("the run cannot be written as a scenario: %v", err)
		return
	}
	t.Logf("to keep the run as a regression, shorten this scenario, save it in testdata and list it in TestRareRunsAreExplainedTruthfully:\n%s", text)
}

// The runs have no manual edits, because an arbitrary edit can falsify any reason. The scenarios of
// TestCausesOutsideTheSafetyRules cover the sentences about edits.
func TestExplanationsOfRandomRunsAgreeWithTheJournal(t *testing.T) {
	runs := *runCount
	if testing.Short() {
		runs = min(runs, 50)
	}
	var first, later tally
	unconfirmed := 0
	for seed := *firstSeed; seed < *firstSeed+uint64(runs) && !t.Failed(); seed++ {
		run, possible := randomRun(t, seed, allButEdits)
		for i, e := range explainRun(t, violation.RunOf(run)) {
			if i == 0 {
				first.add(e)
			} else {
				later.add(e)
			}
			if e.Cause.Event == 0 {
				t.Logf("seed %d, violation %d, possible causes %v: %s", seed, i+1, possible, format(e))
			} else if !slices.Contains(possible, causeName(e)) {
				t.Errorf("the cause is not among %v:\n%s", possible, format(e))
			} else if e.Cause.Rule != nil && !madeDifference(run.Journal(), e.Cause) {
				unconfirmed++ // This can be right if two rules would each have allowed the event.
				t.Logf("seed %d, unconfirmed rule, possible causes %v: %s", seed, possible, format(e))
			}
		}
		if t.Failed() {
			t.Logf("replay with: go test ./raft/why/violation -run RandomRuns -runs 1 -seed %d", seed)
			logScenario(t, run)
		}
	}
	t.Logf("first violations: %s; later violations: %s; unconfirmed rules: %d", first, later, unconfirmed)
	if runs >= 200 && !t.Failed() && (first.total < runs/5 || first.unknown+first.indirect+unconfirmed > first.total/20) {
		t.Errorf("too few runs have a violation with a known cause")
	}
}

// An explanation that follows an edit need not be true, but it must be complete and get the warning.
func TestEditedRandomRunsAreExplainedWithAWarning(t *testing.T) {
	runs := max(1, *runCount/4)
	if testing.Short() {
		runs = min(runs, 15)
	}
	warned := 0
	for seed := *firstSeed; seed < *firstSeed+uint64(runs) && !t.Failed(); seed++ {
		warned += checkEditedRun(t, seed)
	}
	if runs >= 50 && !t.Failed() && warned < runs/5 {
		t.Errorf("only %d violations in %d runs follow an edit", warned, runs)
	}
}

// checkEditedRun explains a random run with edits, and returns the number of explanations that follow an edit.
func checkEditedRun(t *testing.T, seed uint64) (warned int) {
	defer func() {
		if r := recover(); r != nil {
			t.Errorf("panic: %v\n%s", r, debug.Stack())
		}
		if t.Failed() {
			t.Logf("replay with: go test ./raft/why/violation -run %s -runs 1 -seed %d", t.Name(), seed)
		}
	}()
	run, _ := randomRun(t, seed, editsAndRest)
	j := run.Journal()
	for _, e := range violation.Explain(violation.RunOf(run), invariant.CheckJournal(j).Violations(), nil) {
		followsEdit := slices.ContainsFunc(run.Actions()[:j.Event(e.Event).Action], func(a sim.Action) bool { return a.Do == sim.EditNode })
		if followsEdit {
			warned++
		}
		if why.IsEdited(j, e.Event) != followsEdit {
			t.Errorf("want a warning: %t\n%s", followsEdit, format(e))
		}
		if len(e.Evidence) == 0 || len(e.KeyEvents) == 0 || e.Cause.Text == "" {
			t.Errorf("the explanation is incomplete:\n%s", format(e))
		}
	}
	return warned
}

func TestBlamedRulesPreventTheViolationInRandomRuns(t *testing.T) {
	runs := *runCount
	if testing.Short() {
		runs = min(runs, 50)
	}
	var causes tally
	for seed := *firstSeed; seed < *firstSeed+uint64(runs); seed++ {
		run, _ := randomRun(t, seed, unsafeRules)
		for _, e := range explainRun(t, violation.RunOf(run)) {
			if causes.add(e); e.Cause.Kind == violation.Unknown {
				t.Logf("seed %d: %s", seed, format(e))
				continue
			}
			config, err := run.Config().WithRules(blamedRules(e))
			if err != nil {
				t.Fatal(err)
			}
			corrected, _ := sim.NewRun(config)
			for _, a := range run.Actions() {
				_ = corrected.Apply(a) // An impossible action has no effect.
			}
			for _, v := range invariant.CheckJournal(corrected.Journal()).Violations() {
				if v.Invariant.String() == e.Invariant {
					t.Errorf("seed %d: after the changes, %s\n%s", seed, v, format(e))
				}
			}
		}
		if t.Failed() {
			t.Logf("replay with: go test ./raft/why/violation -run %s -runs 1 -seed %d", t.Name(), seed)
			logScenario(t, run)
			return
		}
	}
	t.Log(causes)
	if runs >= 200 && (causes.total < runs/5 || causes.unknown > causes.total/50) {
		t.Errorf("too few violations have a known cause")
	}
}

// tally counts explanations.
type tally struct{ total, unknown, indirect int }

func (c *tally) add(e violation.Explanation) {
	c.total++
	if e.Cause.Event == 0 {
		c.unknown++
	}
	if isIndirect(e.Cause) {
		c.indirect++
	}
}

func (c tally) String() string {
	return fmt.Sprintf("of %d causes, %d are unknown and %d are indirect", c.total, c.unknown, c.indirect)
}

// The number of calls to yield measures the work, because the analysis calls it for every event or
// state that it visits or replays.
func TestWorkIsProportionalToTheRun(t *testing.T) {
	testenv.SkipIfSample(t)
	config := sim.DefaultConfig()
	config.Timers.Running, config.Rules.VoteComparesLogs = true, false
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	apply := func(actions ...sim.Action) {
		for _, a := range actions {
			if err := run.Apply(a); err != nil {
				t.Fatal(err)
			}
		}
	}
	wait := sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: 50}}
	apply(sim.Action{Do: sim.Isolate, Node: 3}, sim.Action{Do: sim.Pause, Node: 3}, sim.Action{Do: sim.Timeout, Node: 1}, wait, wait)
	for run.Journal().Len() < 30_000 {
		apply(sim.Action{Do: sim.Request, Node: 1, Command: "add x 1"}, wait)
	}
	apply(sim.Action{Do: sim.Heal}, sim.Action{Do: sim.Crash, Node: 1}, sim.Action{Do: sim.Resume, Node: 3},
		sim.Action{Do: sim.Timeout, Node: 3}, sim.Action{Do: sim.Timeout, Node: 3}, wait, wait)
	work := 0
	explanations := violation.Explain(violation.RunOf(run), invariant.CheckJournal(run.Journal()).Violations(), func() { work++ })
	if len(explanations) == 0 || causeName(explanations[0]) != "voteComparesLogs" || work > 12*run.Journal().Len() {
		t.Errorf("visited %d items for %d events, and found %+v", work, run.Journal().Len(), explanations)
	}
}

// Each harmless wipe takes a replay to clear, and later wipes are tried first.
func TestCauseIsUnknownIfReplaysExceedTheirBudget(t *testing.T) {
	testenv.SkipIfSample(t)
	run, err := playFile(t, "testdata/repaired-wipe").Fork(58)
	if err != nil {
		t.Fatal(err)
	}
	actions := slices.Repeat([]sim.Action{{Do: sim.Crash, Node: 3}, {Do: sim.Wipe, Node: 3}, {Do: sim.Restart, Node: 3}}, 400)
	actions = append(actions, sim.Action{Do: sim.Restart, Node: 2}, sim.Action{Do: sim.Heal}, sim.Action{Do: sim.Crash, Node: 1},
		sim.Action{Do: sim.Timeout, Node: 3}, sim.Action{Do: sim.Timeout, Node: 3}, sim.Action{Do: sim.RunPolicy, Policy: sim.Drain})
	for _, a := range actions {
		if err := run.Apply(a); err != nil {
			t.Fatal(err)
		}
	}
	if e := explainRun(t, violation.RunOf(run))[0]; e.Cause.Kind != violation.Unknown || !strings.Contains(e.Cause.Text, "more replays") {
		t.Error(format(e))
	}
}
