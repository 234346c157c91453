package search

import (
	"context"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// newCluster returns a run without actions. The rules are the paper's, with each of the toggled ones switched.
func newCluster(t *testing.T, nodes int, toggled ...raft.RuleID) *sim.Run {
	t.Helper()
	config := sim.DefaultConfig()
	config.Nodes = nodes
	for _, id := range toggled {
		config.SetRule(id.Rule(), !id.Rule().IsEnabled(config.Rules))
	}
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// autoOptions returns the options of a search with an automatic budget.
func autoOptions(t *testing.T, run *sim.Run, goal string) modelcheck.Options {
	t.Helper()
	opts, err := Request{Goal: goal, Auto: true, Budget: modelcheck.Budget{Timeouts: 2}}.Options(run)
	if err != nil {
		t.Fatal(err)
	}
	return opts
}

// respond runs a request with one worker.
func respond(t *testing.T, run *sim.Run, r Request) Response {
	t.Helper()
	opts, err := r.Options(run)
	if err != nil {
		t.Fatal(err)
	}
	opts.Workers = 1
	tracker := NewProgressTracker(opts)
	result, err := r.SearchWidening(t.Context(), &opts, tracker)
	if err != nil {
		t.Fatal(err)
	}
	resp, err := r.NewResponse(opts, result, tracker.Progress(result), nil)
	if err != nil {
		t.Fatal(err)
	}
	return resp
}

func TestAutomaticBudgetCoversTheRolesOfAGoal(t *testing.T) {
	for goal, want := range map[string]string{
		"{leaders: at least 3}": "3 election timeouts",
		"{leaders: at least 4}": "4 election timeouts",
		"{roles: candidate}":    "5 election timeouts",
		"{some: [A, B, C], roles: {A: leader, B: leader, C: candidate}}": "3 election timeouts",
		"{some: [A, B], roles: {A: down, B: down}}":                      "2 election timeouts, 2 crashes",
		"{roles: down}":                                   "2 election timeouts, 5 crashes",
		"{roles: {some: learner}}":                        "2 election timeouts, 1 client request (demote N-5)",
		"{roles: {N-2: learner}}":                         "2 election timeouts, 1 client request (demote N-2)",
		"{roles: {N-5: leader, some: learner}}":           "2 election timeouts, 1 client request (demote N-4)",
		"{learners: {some: N-3}}":                         "2 election timeouts, 1 client request (demote N-3)",
		"{some: [A, B], roles: {A: learner, B: learner}}": "2 election timeouts, 2 client requests (demote N-4; demote N-5)",
	} {
		if got := strings.Join(describeBudget(autoOptions(t, newCluster(t, 5), goal).Budget), ", "); got != want {
			t.Errorf("%s: got %s, want %s", goal, got, want)
		}
	}
}

func TestForbiddenGoalNamesItsInvariant(t *testing.T) {
	for goal, want := range map[string]string{
		"{some: [A, B], roles: {A: leader, B: leader}, term: {A: same as B}}":                  "Election Safety",
		"{some: [A, B, C], roles: {A: leader, B: leader}, term: {A: same as C, B: same as C}}": "Election Safety",
		"{some: [A, B], roles: {A: leader, B: leader}, term: {A: 2, B: 2}}":                    "Election Safety",
		"{leaders: [N-1, N-2], term: {N-1: 1, N-2: at most 1}}":                                "Election Safety",
		"{leaders: at least 2, term: 3}":                                                       "Election Safety",
		"{leaders: at least 2, term: same as N-1}":                                             "Election Safety",
		"{leaders: at least 3, term: at most 2}":                                               "Election Safety",
		"{log: {N-1: [1, 3], N-2: [2, 3]}}":                                                    "Log Matching",
		"{log: {N-1: [1], N-2: [2]}, commit: {N-1: 1, N-2: 1}}":                                "State Machine Safety",
		"{log: {N-1: [1], N-2: [2]}, commit: {N-1: 1}, term: {N-1: 1}, roles: {N-2: leader}}":  "Leader Completeness",

		"{leaders: at least 2}":                                                                 "",
		"{leaders: at least 2, term: at most 2}":                                                "",
		"{leaders: at least 2, term: {some: 1}}":                                                "",
		"{some: [A, B], roles: {A: leader, B: candidate}, term: {A: same as B}}":                "",
		"{some: [A, B, C], roles: {A: leader, B: leader}, term: {A: same as C}}":                "",
		"{leaders: at least 2, some: A, roles: {A: leader, N-1: leader}, term: {A: 1, N-1: 1}}": "",
		"{roles: {some: leader, N-1: leader}, term: 1}":                                         "",
		"{leaders: [N-1, N-2], term: {N-1: 1-2, N-2: 1-2}}":                                     "",
		"{log: {N-1: [1], N-2: [2]}, commit: {N-2: 1}, term: {N-2: 2}, roles: {N-1: leader}}":   "",
	} {
		obstacle := FindObstacle(autoOptions(t, newCluster(t, 4), goal), true)
		if (obstacle != nil) != (want != "") {
			t.Errorf("%s: got %+v, want the invariant %q", goal, obstacle, want)
		} else if obstacle != nil && !strings.Contains(obstacle.Reason, want+" forbids") {
			t.Errorf("%s: %q does not name %s", goal, obstacle.Reason, want)
		}
		for _, rule := range []raft.RuleID{raft.RuleVotesOncePerTerm, raft.RuleKeepsOldVote} {
			if reason := describeForbiddenGoal(autoOptions(t, newCluster(t, 4, rule), goal)); reason != "" {
				t.Errorf("%s with %s switched: %s", goal, rule, reason)
			}
		}
	}
}

func TestRuleThatNeedsOtherSettingsIsReportedAtOnce(t *testing.T) {
	for rule, want := range map[raft.RuleID]string{
		raft.RuleAcksAfterFlush: "disk latency", raft.RuleVotesAfterFlush: "disk latency", raft.RuleAcksInOrder: "disk latency",
		raft.RuleConfirmsReads: "readIndex=true", raft.RuleLeaseEndsWithTransfer: "leaseReads=true",
	} {
		resp := respond(t, newCluster(t, 3, rule), Request{Auto: true, Bounds: modelcheck.Bounds{States: 100}})
		if resp.States > 0 || !strings.Contains(resp.Summary, "makes no difference") || !strings.Contains(resp.Summary, want) {
			t.Errorf("%s: %d states: %s", rule, resp.States, resp.Summary)
		}
	}
	// A search runs if any disabled rule can make a difference, even if its scenario uses other settings.
	for want, toggled := range map[string][]raft.RuleID{
		"acksAfterFlush uses disk latency":                 {raft.RuleAcksAfterFlush, raft.RuleVotesOncePerTerm},
		"commitsOwnTermOnly uses 5 nodes":                  {raft.RuleCommitsOwnTermOnly},
		"leaseAllowsForDrift uses a clock speed of 91% on": {raft.RuleLeaseAllowsForDrift, raft.RuleReadIndex, raft.RuleLeaseReads},
	} {
		opts := autoOptions(t, newCluster(t, 3, toggled...), "")
		if obstacle := FindObstacle(opts, true); obstacle != nil {
			t.Errorf("%v: %+v", toggled, obstacle)
		}
		if notice := NewProgressTracker(opts).Progress(modelcheck.Result{}).Notice; !strings.Contains(notice, want) {
			t.Errorf("%v: the notice %q lacks %q", toggled, notice, want)
		}
	}
}

// The heading, the phases and the reasons of a shortest trace count the same steps, and call none of them unnecessary.
func TestShortestTraceHasOneStepCount(t *testing.T) {
	for _, c := range []struct {
		rule    raft.RuleID
		goal    string
		inOrder bool
		running bool // whether the timers are running at the start
	}{
		{rule: raft.RulePreVote, goal: "{leaders: at least 2}"},
		{rule: raft.RulePreVote, goal: "a leader steps down"},
		{rule: raft.RuleLeaderStickiness, goal: "{elected: [N-1, N-2]}"},
		{rule: raft.RuleCheckQuorum, goal: "{leaders: one}", running: true},
		{rule: raft.RuleCheckQuorum, goal: "{log: [1]}", inOrder: true},
	} {
		run := newCluster(t, 3, c.rule)
		if c.running {
			if err := run.Apply(sim.Action{Do: sim.SetTimers, Running: true}); err != nil {
				t.Fatal(err)
			}
		}
		resp := respond(t, run, Request{Goal: c.goal, InOrder: c.inOrder, Budget: modelcheck.Budget{Timeouts: 2}})
		if resp.Trace == nil {
			t.Fatal(resp.Summary)
		}
		for _, found := range append(resp.Alternatives, resp.Trace) {
			inPhases := 0
			for _, phase := range found.Phases {
				inPhases += phase.Steps
			}
			if inPhases != found.Steps || len(found.Reasons) != found.Steps {
				t.Errorf("%s: %d steps, but %d in phases and %d reasons", c.goal, found.Steps, inPhases, len(found.Reasons))
			}
			if last := found.StepEnds[found.Steps-1]; last+len(found.Phases) != len(found.Actions) {
				t.Errorf("%s: the last step ends after %d actions in %+v", c.goal, last, found)
			}
			isExcused := slices.ContainsFunc(found.Reasons, func(r string) bool { return strings.Contains(r, "only to stay within") })
			if found.HasRedundantStep || isExcused != c.inOrder {
				t.Errorf("%s: %q", c.goal, found.Reasons)
			}
		}
	}
}

func TestRandomTraceJustBeyondTheExhaustiveSearchIsShortest(t *testing.T) {
	exhaustive := modelcheck.Result{Depth: 12, StopReason: "time"}
	for steps, want := range map[int]bool{13: false, 14: true} {
		if got := MayHaveShorterTrace(exhaustive, modelcheck.Counterexample{Steps: steps}); got != want {
			t.Errorf("%d steps: got %t", steps, got)
		}
	}
}

func TestLivenessVerdictSaysWhetherItNeedsRestarts(t *testing.T) {
	for _, c := range []struct {
		nodes, crashes int
		needsRestart   bool
	}{{1, 1, true}, {2, 0, false}, {2, 1, true}, {3, 1, false}, {3, 2, true}} {
		resp := respond(t, newCluster(t, c.nodes), Request{Goal: livenessGoal, Budget: modelcheck.Budget{Timeouts: 1, Crashes: c.crashes}})
		if resp.Liveness.Verdict != modelcheck.Holds || strings.Contains(resp.Liveness.Heading, "assumed to restart") != c.needsRestart {
			t.Errorf("%+v: %s", c, resp.Liveness)
		}
	}
}

// Random search cannot tell that it has seen every state, so it must not run before a search that is small.
func TestSmallSearchForALogIsNotRepeated(t *testing.T) {
	r := Request{Goal: "{log: {N-2: [2]}}", Budget: modelcheck.Budget{Timeouts: 1}, Bounds: modelcheck.Bounds{Depth: 4}}
	opts, err := r.Options(newCluster(t, 3))
	if err != nil {
		t.Fatal(err)
	}
	opts.Workers, opts.Bounds.States = 1, 2*guidedStates

	const maxChecks = 5000
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	checks := 0
	opts.Goals[0].Holds = func(*trace.State) bool {
		if checks++; checks > maxChecks {
			cancel()
		}
		return false
	}

	result, err := BreadthFirst(ctx, opts)
	if err != nil || checks > maxChecks {
		t.Errorf("checked the goal %d times, and got %d states and error %v", checks, result.States, err)
	}
}

func TestCompleteSearchOfOneStateIsDescribedInTheSingular(t *testing.T) {
	got := describeGoalMissed(modelcheck.Result{States: 1}, nil)
	if want := "The only state was checked."; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want it to end with %q", got, want)
	}
}
