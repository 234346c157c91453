package main

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/tests/testenv"
)

const bugsDir = "../../scenarios/bugs/"

// A comparison shows the first event that differs, the numbered events around it and the violations in
// each run.
func TestRunComparesRules(t *testing.T) {
	const want = `The runs match up to event 27. Event 28 is the first that differs.

     23  N-3 is reconnected to the other nodes.
     24  N-3’s election timer expires. It becomes a candidate and requests votes for term 2.
     27  The RequestVote from N-3 to N-1 is lost.

- With original rules:
-    28  N-2 votes for N-3 in term 2, even though its own log ends in a later term. Raft would have rejected a candidate whose log is behind.
-    30  N-3 has 2 of 3 votes, a majority, and becomes leader of term 2.

+ With voteComparesLogs=true:
+    28  N-2 does not vote for N-3 because its own log ends in a later term.
+    30  N-3 does not get N-2’s vote and still has 1 of 3.

- original rules: Leader Completeness (§5.4) is violated at event 30: N-3, leader of term 2, is missing entry 1 from term 1, which N-1 replicated to a majority in term 1 at event 18
+ voteComparesLogs=true: no invariant is violated
`
	out, stderr, status := raftplay("", "run", "--rules", "voteComparesLogs=true", "--compare", bugsDir+"voteComparesLogs.yaml")
	if out != want || stderr != "" || status != exitOK {
		t.Errorf("status %d, stderr %q, output:\n%s\nwant\n%s", status, stderr, out, want)
	}
}

// firstComparedLine returns the first line that a comparison shows only for the run with the given sign.
func firstComparedLine(comparison, sign string) string {
	_, rest, _ := strings.Cut(comparison, "\n"+sign+" With ")
	_, rest, _ = strings.Cut(rest, "\n"+sign)
	line, _, _ := strings.Cut(rest, "\n")
	return line
}

func TestComparisonHasTheLinesOfEachRun(t *testing.T) {
	comparison, _, _ := raftplay("", "run", "step-down", "--rules", "preVote=true", "--compare")
	for sign, rules := range map[string]string{"-": "preVote=false", "+": "preVote=true"} {
		run, _, _ := raftplay("", "run", "step-down", "--rules", rules)
		lines := regexp.MustCompile(`(?m)^[`+sign+`]( +\d+  .*\n)`).FindAllStringSubmatch(comparison, -1)
		if len(lines) != linesAfter || !strings.Contains(comparison, sign+" The run continues to event ") {
			t.Errorf("the comparison must show %d lines with %s and say that more follow:\n%s", linesAfter, rules, comparison)
		}
		for _, line := range lines {
			if !strings.Contains(run, line[1]) {
				t.Errorf("the run with %s lacks the line %q", rules, line[1])
			}
		}
	}
}

// For every safety rule, comparing its bug scenario with and without the rule shows a different
// decision.
func TestCompareShowsDifferenceForEveryBug(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, rule := range raft.RuleList {
		if rule.Kind != raft.Safety {
			continue
		}
		out, stderr, _ := raftplay("", "run", "--rules", rule.Name+"=true", "--compare", filepath.Join(bugsDir, rule.Name+".yaml"))
		without, with := firstComparedLine(out, "-"), firstComparedLine(out, "+")
		if without == "" || stderr != "" {
			t.Fatalf("%s: %q, output:\n%s", rule.Name, stderr, out)
		}
		if without == with || !strings.HasSuffix(out, rule.Name+"=true: no invariant is violated\n") {
			t.Errorf("%s: printed\n%s", rule.Name, out)
		}
	}
}

// Without --compare, the replay is printed like any other run.
func TestRunReplaysWithChangedRules(t *testing.T) {
	out, stderr, status := raftplay("", "run", "--rules", "preVote=true, fastBackup=true", writeScenario(t, timeoutScenario("An election", "N-1")))
	if status != exitOK || stderr != "" || !strings.Contains(out, "starts a pre-vote") {
		t.Errorf("status %d, stderr %q, output:\n%s", status, stderr, out)
	}
	const same = "No differences: original rules and persistsVote=false produce the same "
	if out, _, _ := raftplay("", "run", "--rules", "persistsVote=false", "--compare", "stale-leader"); !strings.HasPrefix(out, same) {
		t.Errorf("rule without effect: got\n%s", out)
	}
}

// The replay stops at the first action that the new rules make impossible, and reports that action.
func TestReplayStopsAtImpossibleAction(t *testing.T) {
	for _, args := range [][]string{{"pre-vote"}, {"--compare", "pre-vote"}} {
		out, stderr, status := raftplay("", append([]string{"run", "--rules", "preVote=false"}, args...)...)
		want := "The replay stopped at action 15 (heartbeat: N-1), which is not possible under these rules: N-1 is not a leader: only a leader can send heartbeats.\n"
		if stderr != want || status != exitFailure || out == "" {
			t.Errorf("%v: status %d, stderr %q, want %q", args, status, stderr, want)
		}
	}
}

func TestReplayReportsSkippedActionsAndRedirectedFaults(t *testing.T) {
	file := writeScenario(t, "title: Failover\nnodes: 5\nseed: 3\ntimers: {mode: running}\n"+
		"steps: [wait: 400, crash: N-3, wait: 400, crash: N-1, timeout: N-2, drop: {type: RequestVote, from: N-2, to: N-3}]\n")
	_, stderr, status := raftplay("", "run", "--rules", "preVote=true", file)
	for _, want := range []string{"instead of N-1, because the replay has another leader", "not possible under these rules (1 of 6)"} {
		if status != exitFailure || !strings.Contains(stderr, want) {
			t.Errorf("status %d, stderr %q, want %q", status, stderr, want)
		}
	}
}

func TestRunRejectsInvalidRuleFlags(t *testing.T) {
	for want, args := range map[string][]string{
		"--compare requires --profile or --rules":                {"--compare", "first-election"},
		`--rules: invalid item "preVote"; expected NAME=true or`: {"--rules", "preVote", "first-election"},
		`"preVotes"`: {"--rules", "preVotes=true", "first-election"},
		"--compare cannot be combined with --format": {"--rules", "preVote=true", "--compare", "--format", "rst", "first-election"},
	} {
		out, stderr, status := raftplay("", append([]string{"run"}, args...)...)
		if status != exitUsage || out != "" || !strings.Contains(stderr, want) || strings.Count(stderr, "\n") != 1 {
			t.Errorf("%v: status %d, printed %q, %q", args, status, out, stderr)
		}
	}
}

func TestOnlyADuplicatedVoteIsCalledADeviation(t *testing.T) {
	out, _, _ := raftplay("", "run", "countsVotersOnce")
	const remark = "Raft would have counted each voter only once"
	if strings.Count(out, remark) != 1 || !strings.Contains(out, "without the required majority. "+remark) {
		t.Errorf("want the remark %q only on the win without a majority, got:\n%s", remark, out)
	}
}
