package main

import (
	"strings"
	"testing"

	"raftplay/tests/testenv"
)

// Every kind of result has its own wording and exit status, and states its bounds and assumptions.
func TestExploreVerdicts(t *testing.T) {
	testenv.SkipIfShort(t)
	const holds = "Liveness holds within these bounds."
	for _, c := range []struct {
		args   []string
		status int
		want   string
	}{
		{[]string{"--budget", "timeouts=2", "--liveness", "testdata/explore/healthy-single-voter.yaml"}, exitOK, holds},
		{[]string{"--budget", "timeouts=2", "--liveness", "--nodes", "1"}, exitOK, holds},
		{[]string{"--budget", "timeouts=2", "--liveness", "--rules", "votesOncePerTerm=false"}, exitOK, holds},
		{[]string{"--budget", "timeouts=2", "--goal", "the cluster gets stuck", "--nodes", "2"}, exitOK, holds},
		{[]string{"--liveness", "--from", "30", "testdata/explore/deaf-leader.yaml"}, exitFailure, "if you heal the network"},
		{[]string{"--budget", "timeouts=2", "--liveness", "--from", "30", "--rules", "checkQuorum=true", "testdata/explore/deaf-leader.yaml"},
			exitOK, holds},
		{[]string{"--liveness", "testdata/explore/no-majority.yaml"}, exitFailure, "if you heal the network"},
		{[]string{"--budget", "timeouts=2", "--liveness", "--nodes", "1"},
			exitOK, "crashed nodes restart, timers fire on time, and leaders keep sending heartbeats."},
		{[]string{"--liveness", "--nodes", "1"}, exitIncomplete, "Only the default budget was checked"},
		{[]string{"--liveness", "--max-time", "0s"}, exitIncomplete, "Liveness is unknown."},
		{[]string{"--liveness", "--max-states", "10"}, exitIncomplete, "Liveness is unknown."},

		{[]string{"--budget", "timeouts=2"}, exitOK, "No trace exists within these bounds"},
		{[]string{"--max-states", "1000", "--random-time", "0"}, exitIncomplete, "Exhausted budgets: No trace exists with 2 election timeouts"},
		{[]string{"--rules", "acksAfterFlush=false", "--budget", "timeouts=2"}, exitOK, "Bounds: 3 nodes, 2 election timeouts, terms up to 3"},
		{[]string{"--rules", "acksAfterFlush=false", "--budget", "timeouts=2"}, exitOK, "what goes wrong without it, using disk latency."},
		{[]string{"--rules", "truncatesConflicts=false", "--budget", "timeouts=1"}, exitOK, "what goes wrong without it, using maxEntries=2."},
		{[]string{"--rules", "oneChangeAtATime=false", "--budget", "timeouts=1"}, exitOK, "what goes wrong without it, using jointConsensus=false."},
		{[]string{"votesOncePerTerm", "--budget", "timeouts=0"}, exitOK, "The starting run already violates Election Safety at event"},
		{[]string{"--rules", "acksAfterFlush=false"}, exitIncomplete,
			"no difference with these settings. The bug of “Flush entries before acknowledging them” needs disk latency."},
		{[]string{"--rules", "countsVotersOnce=false", "--max-depth", "1"}, exitIncomplete, "countsVotersOnce uses 5 nodes, so this search may not find"},
		{[]string{"--nodes", "4", "--goal", "{leaders: at least 2, term: 1}"}, exitOK, "two leaders in one term, which Election Safety forbids"},
		{[]string{"--goal", "{leaders: at least 2, term: 1}", "--budget", "timeouts=2"}, exitOK, "Election Safety forbids"},
		{[]string{"--profile", "production", "--goal", "{leaders: at least 2}", "--budget", "timeouts=2"}, exitFailure, "is reached after 10 steps"},
		{[]string{"--max-depth", "3"}, exitIncomplete, "traces of up to 3 steps"},

		{[]string{"--goal", "{log: {N-1: [1,1,3,2,2]}}"}, exitOK, "impossible with any budget. Entry 4 has term 2 and follows an entry of term 3"},
		{[]string{"--goal", "{term: {N-1: 5}}", "--budget", "timeouts=2"}, exitIncomplete, "Raise the budget for timeouts to 5."},
		{[]string{"--goal", "{term: {N-1: 5}}", "--bounds", "terms=2"}, exitIncomplete, "Raise the bound on new terms to 5."},
		{[]string{"--goal", "a snapshot is installed", "--budget", "timeouts=2"}, exitIncomplete, "Raise the budget for snapshots to 1."},
		{[]string{"--goal", "{commit: {N-1: 4}}", "--budget", "timeouts=2"}, exitIncomplete, "Add 2 client requests"},
		{[]string{"--goal", "Linearizability", "--budget", "timeouts=2"}, exitIncomplete, `"get x"`},
		{[]string{"--goal", "{responses: [retry]}", "--budget", "timeouts=2"}, exitIncomplete, "the budget has no client requests"},

		{[]string{"--goal", "{log: {N-1: [1,1,3,3,5]}}"}, exitFailure, "is reached after 17 steps"},
		{[]string{"--goal", "{log: {N-1: [1,1,3,3]}}", "--rules", "sessions=true"}, exitFailure, "(register; register)"},
		{[]string{"--goal", "{term: {N-1: 5}}"}, exitFailure, "is reached after 5 steps"},
		{[]string{"--goal", "{commit: 3}", "--nodes", "1", "--budget", "timeouts=1,duplicates=1", "--request", "set x 1"}, exitFailure, "is reached after"},
		{[]string{"--goal", "{commit: {N-1: 2}}"}, exitFailure, "is reached after"},
		{[]string{"--goal", "{roles: {N-1: down}}"}, exitFailure, "is reached after 1 step"},
		{[]string{"--goal", "{roles: {N-1: down, N-2: down}}"}, exitFailure, "is reached after 2 steps"},
		{[]string{"--goal", "{elected: [N-1, N-2, N-3]}"}, exitFailure, "is reached after 10 steps"},
		{[]string{"--goal", "{leaders: [N-1, N-2, N-3]}", "--max-time", "0", "--random-time", "0"}, exitIncomplete, "3 election timeouts"},
		{[]string{"--goal", "{responses: [result x = 5]}"}, exitFailure, "1 client request (set x 5)"},
		{[]string{"--goal", "{responses: [result x = 1, retry]}"}, exitFailure, "2 client requests"},
		{[]string{"--goal", "{members: [N-1, N-2]}"}, exitFailure, "1 client request (leave N-3)"},
		{[]string{"--goal", "a snapshot is installed"}, exitFailure, "is reached after"},
		{[]string{"--goal", "a command is committed"}, exitFailure, "is reached after"},
		{[]string{"--goal", "the membership changes"}, exitFailure, "is reached after"},
		{[]string{"--goal", "{vote: {N-1: N-1, N-2: N-2, N-3: N-3}}"}, exitFailure,
			"No trace exists with 2 election timeouts.\nBounds: 3 nodes, 3 election timeouts, terms"},
		{[]string{"--goal", "{some: [A,B], stateMachine: {A: different from B}}"}, exitFailure, "2 election timeouts, 1 client request (set x 1), terms"},
		{[]string{"--rules", "persistsVote=false"}, exitFailure, "Election Safety is violated"},
	} {
		out, _, status := raftplay("", append([]string{"explore", "--max-time", "10m"}, c.args...)...)
		if status != c.status || !strings.Contains(out, c.want) || !strings.Contains(out, "\nBounds: ") || !strings.Contains(out, "\nAssumptions: ") {
			t.Errorf("%q: status %d\n%s", c.args, status, out)
		}
	}
}

func TestExploreDoesNotWarnOfMissingABugThatItHasFound(t *testing.T) {
	out, _, status := raftplay("", "explore", "--nodes", "4", "--rules", "countsVotersOnce=false", "--budget", "timeouts=2,duplicates=2")
	if status != exitFailure || strings.Contains(out, "may not find") {
		t.Errorf("status %d, want a finding without a warning:\n%s", status, out)
	}
}
