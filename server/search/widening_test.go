package search

import (
	"strings"
	"testing"

	"raftplay/raft/modelcheck"
	"raftplay/raft/sim"
	"raftplay/tests/testenv"
)

// searchAuto searches a new cluster as the page does with the automatic preset, but without its command.
func searchAuto(t *testing.T, nodes int, goal string, maxStates int) Response {
	t.Helper()
	config := sim.DefaultConfig()
	config.Nodes = nodes
	run, err := sim.NewRun(config)
	if err != nil {
		t.Fatal(err)
	}
	r := Request{Goal: goal, Auto: true, Budget: modelcheck.Budget{Timeouts: 2}, Bounds: modelcheck.Bounds{Terms: 2, Log: 6, States: maxStates}}
	opts, err := r.Options(run)
	if err != nil {
		t.Fatal(err)
	}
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

func TestWideningFindsTheStepsThatAGoalNeeds(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range []struct {
		nodes        int
		goal, bounds string
	}{
		{3, "{roles: candidate}", "3 election timeouts, terms up to 3"},
		{3, "{term: {some: 4}}", "4 election timeouts"},
		{3, "{some: [A, B], stateMachine: {A: different from B}}", "2 election timeouts, 1 client request (set x 1), terms"},
		{3, "{some: [A, B, C], stateMachine: {A: different from B, B: different from C, C: different from A}}", "(set x 1; set x 2)"},
		{3, "{some: [A, B], members: {A: different from B}}", "(leave N-3)"},
		{3, "{roles: {some: learner}}", "(demote N-3)"},
		{2, "{notes: demotion-sent}", "(demote N-2)"},
		{2, "{notes: restarted}", "1 crash"},
		{2, "{notes: compacted}", "1 snapshot"},
		{2, "{notes: catch-up-started}", "(join N-3)"},
		{2, "{notes: transfer-started}", "1 leadership transfer"},
	} {
		resp := searchAuto(t, c.nodes, c.goal, 20_000)
		if resp.Trace == nil || !strings.Contains(resp.Scope.Bounds, c.bounds) {
			t.Errorf("%s with %d nodes: want a trace with %q, got %s", c.goal, c.nodes, c.bounds, resp.Summary)
		}
	}
}

// A budget counts as exhausted only if its search was complete.
func TestWideningReportsExhaustedBudgets(t *testing.T) {
	resp := searchAuto(t, 3, "", 1000)
	const want = "? Not within the exhausted budgets. The search stopped before it could exhaust the last budget.\n" +
		"Exhausted budgets: No trace exists with 2 election timeouts.\nBounds: 3 nodes, 4 election timeouts, 1 heartbeat, 1 crash"
	if resp.StopReason != "memory" || !strings.Contains(resp.Summary, want) {
		t.Errorf("stop reason %q: %s", resp.StopReason, resp.Summary)
	}
}
