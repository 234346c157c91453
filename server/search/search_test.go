package search

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/edit"
	"raftplay/server/link"
)

// runRequest runs the request on a new three-node cluster. If rule is not empty, that rule is
// disabled.
func runRequest(t *testing.T, rule string, q Request) (Response, *sim.Run) {
	t.Helper()
	config := sim.DefaultConfig()
	if rule != "" {
		off, err := raft.RuleByName(rule)
		if err != nil {
			t.Fatal(err)
		}
		config.SetRule(off, false)
	}
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	opts, err := q.Options(run)
	if err != nil {
		t.Fatal(err)
	}
	tracker, last := NewProgressTracker(opts), Progress{}
	opts.OnProgress = func(a modelcheck.Result) { last = tracker.Progress(a) }
	result, err := q.Search(t.Context(), opts)
	if err != nil {
		t.Fatal(err)
	}
	if last.States > result.States || last.Depth > result.Depth {
		t.Errorf("the last progress report %+v exceeds the final result %+v", last, result)
	}
	resp, err := q.NewResponse(opts, result, tracker.Progress(result), nil)
	if err != nil {
		t.Fatal(err)
	}
	return resp, run
}

// The response contains actions that violate the invariant, and a link that opens at the violation.
func TestResponseContainsReplayableTrace(t *testing.T) {
	resp, run := runRequest(t, "votesOncePerTerm", Request{Goal: "Election Safety", Budget: modelcheck.Budget{Timeouts: 2}, Bounds: modelcheck.Bounds{Terms: 2}})
	if resp.Trace == nil || resp.Trace.Goal != invariant.ElectionSafety.ViolationClause() || resp.StopReason != "" {
		t.Fatalf("%+v", resp)
	}
	checker := invariant.NewChecker(3)
	for e := range run.Journal().Events(0) {
		checker.Check(e)
	}
	last := resp.Trace.Actions[len(resp.Trace.Actions)-1]
	if violations := checker.Violations(); len(violations) == 0 || violations[0].Event != resp.Trace.GoalEvent || last.Length != run.Journal().Len() {
		t.Errorf("violations %v do not match the trace, whose last action is %+v", violations, last)
	}
	if steps := len(resp.Trace.Reasons); steps != 6 || steps+len(resp.Trace.Phases) != len(resp.Trace.Actions) {
		t.Errorf("got %d steps, want 6 plus one section action per phase: %+v", steps, resp.Trace)
	}
	shared, err := link.Unpack(resp.Trace.Link)
	if err != nil || len(shared.Actions) != len(resp.Trace.Actions) || shared.Cursor != resp.Trace.GoalEvent {
		t.Errorf("the link does not match the trace (error %v): %+v", err, shared)
	}
	want := "Is it possible that " + invariant.ElectionSafety.ViolationClause() +
		"? Yes, in 6 steps. No shorter trace exists within these bounds.\nBounds: 3 nodes, 2 election timeouts, terms up to 2, starting from the beginning.\n" +
		"Assumptions: The nodes follow the paper profile with votesOncePerTerm=false. "
	if !strings.HasPrefix(resp.Summary, want) {
		t.Errorf("unexpected summary %q", resp.Summary)
	}
}

// Alternative traces are distinct, and each is explained from the initial state like the first.
func TestResponseListsAlternativeTraces(t *testing.T) {
	resp, _ := runRequest(t, "votesOncePerTerm", Request{Goal: "Election Safety", Budget: modelcheck.Budget{Timeouts: 2}, Bounds: modelcheck.Bounds{Terms: 2}})
	links := map[string]bool{}
	for _, f := range append(resp.Alternatives, resp.Trace) {
		if links[f.Link] = true; f.Steps != 6 || len(f.Reasons) != 6 || len(f.Actions) <= 6 {
			t.Errorf("%+v", f)
		}
	}
	if len(links) < 2 || len(links) != 1+len(resp.Alternatives) {
		t.Errorf("got %d traces with %d distinct links, want at least 2, all distinct", 1+len(resp.Alternatives), len(links))
	}
}

// The goals that depend on the run are evaluated correctly along a challenge's solution.
func TestChallengeAndEntryGoals(t *testing.T) {
	s, err := lang.Load("three-entries")
	if err != nil {
		t.Fatal(err)
	}
	solution, start, err := s.PlaySolution()
	if err != nil {
		t.Fatal(err)
	}
	q := Request{Goal: "the challenge is solved", Budget: modelcheck.Budget{Timeouts: 2}, Bounds: modelcheck.Bounds{Terms: 2, Log: 1}, Challenge: s.Challenge}
	for text, holds := range map[string]map[int]bool{
		q.Goal:                      {start: false, solution.Journal().Len(): true},
		"entry 2 of N-1 is removed": {start: false, solution.Journal().Len(): false},
	} {
		begin, err := solution.Fork(start)
		if err != nil {
			t.Fatal(err)
		}
		q.Goal = text
		opts, err := q.Options(begin)
		if err != nil {
			t.Fatal(err)
		}
		for at, want := range holds {
			if opts.Goals[0].Holds(solution.Journal().StateAt(at)) != want {
				t.Errorf("%s: after event %d the goal evaluates to %v", opts.Goals[0].Name, at, !want)
			}
		}
	}
	q.Challenge, q.Goal = nil, "the challenge is solved"
	if _, err := q.Options(solution); err == nil || !strings.Contains(err.Error(), "has no challenge") {
		t.Error(err)
	}
}

// A leader that lacks an uncommitted entry can remove it from another node's log.
func TestSearchFindsEntryRemoval(t *testing.T) {
	run, err := sim.NewRun(sim.DefaultConfig())
	for _, a := range []sim.Action{
		{Do: sim.Timeout, Node: 1},
		{Do: sim.RunPolicy, Policy: sim.Drain, Nodes: raft.FirstNodes(2)},
		{Do: sim.Request, Node: 1, Command: "set x 1"},
	} {
		if err == nil {
			err = run.Apply(a)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	last := run.Journal().Last().Nodes[1].Log.LastIndex()
	q := Request{Goal: fmt.Sprintf("entry %d of N-1 is removed", last), Budget: modelcheck.Budget{Timeouts: 1}, Bounds: modelcheck.Bounds{Terms: 2}}
	opts, err := q.Options(run)
	if err != nil {
		t.Fatal(err)
	}
	result, err := q.Search(t.Context(), opts)
	if err != nil || len(result.Counterexamples) == 0 || result.Counterexamples[0].Steps > 5 {
		t.Errorf("%v, %+v", err, result)
	}
	for _, other := range []string{"entry 9 of N-1", "entry 1 of N-12"} {
		q.Goal = other + " is removed"
		if _, err := q.Options(run); err == nil || !strings.Contains(err.Error(), "there is no entry ") {
			t.Errorf("%s: %v", other, err)
		}
	}
}

// A response without a trace states its bounds and whether the search was complete.
func TestResponseWithoutTraceStatesBounds(t *testing.T) {
	q := Request{Budget: modelcheck.Budget{Timeouts: 1, Commands: []string{"set x 1"}}, Bounds: modelcheck.Bounds{Terms: 2, Log: 3}, InOrder: true}
	resp, _ := runRequest(t, "", q)
	if resp.Trace != nil || resp.StopReason != "" ||
		!strings.HasPrefix(resp.Summary, "Is it possible that an invariant is violated? Not within these bounds. All ") ||
		resp.Scope.Bounds != "3 nodes, 1 election timeout, 1 client request (set x 1), terms up to 2, logs of up to 3 entries, starting from the beginning." ||
		!strings.Contains(resp.Scope.Assumptions, "arrive in order") {
		t.Errorf("%+v", resp)
	}
	all := 1
	for _, n := range resp.NewStatesByDepth {
		all += n
	}
	if all != resp.States || len(resp.NewStatesByDepth) > resp.Depth || slices.Contains(resp.NewStatesByDepth, 0) {
		t.Errorf("the per-depth counts add up to %d states, which does not match %+v", all, resp.Progress)
	}
	q.Goal, q.Bounds.Depth = "{leaders: N-3, term: 1}", 3
	resp, _ = runRequest(t, "", q)
	if resp.Trace != nil || resp.StopReason != "depth" || !strings.Contains(resp.Summary, "? Not within 3 steps. ") ||
		!strings.Contains(resp.Summary, "stopped before it was complete.") {
		t.Errorf("%+v", resp)
	}
}

// A liveness request has the same response format as other requests.
func TestLivenessRequest(t *testing.T) {
	resp, _ := runRequest(t, "", Request{Goal: livenessGoal, Budget: modelcheck.Budget{Timeouts: 2}, Bounds: modelcheck.Bounds{Terms: 3}})
	if resp.Trace != nil || resp.StopReason != "" || resp.Liveness.Verdict != modelcheck.Holds ||
		!strings.Contains(resp.Summary, "? Liveness holds within these bounds.") {
		t.Errorf("%+v", resp)
	}
	resp, _ = runRequest(t, "", Request{Goal: livenessGoal, Budget: modelcheck.Budget{Timeouts: 2}, Bounds: modelcheck.Bounds{Depth: 2}})
	if resp.Liveness.Verdict != modelcheck.Unknown || !strings.Contains(resp.Summary, "? Liveness is unknown.") {
		t.Errorf("%+v", resp)
	}
}

func TestParseGoals(t *testing.T) {
	for text, want := range map[string]int{"": len(invariant.Invariants), "Log Matching": 1, "a command is removed": 1, "leaders: one": 1, "{term: 3}": 1} {
		if goals, err := ParseGoals(text, 3); err != nil || len(goals) != want {
			t.Errorf("%q: %v, %v", text, goals, err)
		}
	}
	for text, wantErr := range map[string]string{
		"leadrs: N-1":    `no key "leadrs"`,
		"{leaders: N-4}": "N-4",
		"stopped: N-1":   `no key "stopped"`,
		"log matchin":    "(did you mean Log Matching?)",
	} {
		if _, err := ParseGoals(text, 3); err == nil || !strings.Contains(err.Error(), wantErr) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

// Every predefined goal and preset is valid, and BudgetKinds covers every field of modelcheck.Budget.
func TestGoalOptionsAndPresetsAreValid(t *testing.T) {
	var placeholders []string
	for _, b := range edit.Placeholders {
		placeholders = append(placeholders, "<"+b.Name+">", b.Default)
	}
	for _, o := range GoalOptions() {
		text := strings.NewReplacer(placeholders...).Replace(o.Text)
		if strings.Contains(text, "<") || o.Label == "" {
			t.Errorf("%+v", o)
		}
		runRequest(t, "", Request{Goal: text, Bounds: modelcheck.Bounds{Depth: 1}})
	}
	var names []string
	for _, b := range BudgetKinds {
		names = append(names, b.Name)
	}
	slices.Sort(names)
	if all := slices.Sorted(maps.Keys(new(modelcheck.Budget).CountsByName())); !slices.Equal(names, all) {
		t.Errorf("BudgetKinds has %v, but explore.Budget has %v", names, all)
	}
	for _, preset := range Presets {
		q := Request{Budget: preset.Budget, Bounds: preset.Bounds}
		q.Bounds.Depth = 1
		runRequest(t, "", q)
	}
}

// A goal that holds in a new run, which has no actions, is reached in 0 steps.
func TestGoalThatAlreadyHolds(t *testing.T) {
	resp, run := runRequest(t, "", Request{Goal: "{leaders: none}", Budget: modelcheck.Budget{Timeouts: 1}})
	if resp.Trace == nil || resp.Trace.Steps != 0 || len(resp.Trace.Actions) != 0 || resp.Trace.GoalEvent != run.Journal().Len() || resp.Trace.Link == "" {
		t.Errorf("got the trace %+v, want an empty trace that ends at event %d", resp.Trace, run.Journal().Len())
	}
	if !strings.Contains(resp.Summary, "already true") {
		t.Errorf("the summary is %q", resp.Summary)
	}
}
