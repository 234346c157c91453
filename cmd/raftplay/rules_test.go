package main

import (
	"path/filepath"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/tests/testenv"
)

const bugs = "../../scenarios/bugs/"

// With the fix and without it: a sentence, the decision that differs, the rows around it,
// and what breaks.
func TestRunComparesRules(t *testing.T) {
	const want = `The runs match up to event 27. Event 28 is the first that differs:

- its own rules          N-2: vote granted: the candidate's log ends at 0/t0, the voter's at 1/t1; voteComparesLogs is off: Raft would have rejected a candidate whose log is behind, §5.4.1
+ voteComparesLogs=true  N-2: vote rejected: the candidate's log ends at 0/t0, the voter's at 1/t1, §5.4.1

  Node | Op                            | N-1            | N-2            | N-3
  N-3  | poll+N-1 t-2 li-0 lt-0        | LEAD           | FLWR           | CNDI
  N-3  | poll+N-2 t-2 li-0 lt-0        | LEAD           | FLWR           | CNDI
  N-2  | N-3+poll t-2 li-0 lt-0        | LEAD           | FLWR t-2       | CNDI
- N-2  | vote+N-3 yes-True             | LEAD           | FLWR           | CNDI
- N-3  | N-2+vote yes-True             | LEAD           | FLWR           | LEAD lt-2 li-1
- N-3  | NEW ROLE                      | LEAD           | FLWR           | LEAD
- N-3  | ae+N-1 t-2 i-0 lt-0 e-1 c-0   | LEAD           | FLWR           | LEAD
- N-3  | ae+N-2 t-2 i-0 lt-0 e-1 c-0   | LEAD           | FLWR           | LEAD
+ N-2  | vote+N-3 yes-False            | LEAD           | FLWR           | CNDI
+ N-3  | N-2+vote yes-False            | LEAD           | FLWR           | CNDI

- its own rules: Leader Completeness (§5.4) is broken at event 30: N-3, leader of term 2, lacks entry 1/t1 which N-1 got to a majority in term 1 at event 18
+ voteComparesLogs=true: no invariant is broken
`
	out, errs, status := raftplay("", "run", "-rules", "voteComparesLogs=true", "-compare", bugs+"voteComparesLogs.yaml")
	if out != want || errs != "" || status != exitOK {
		t.Errorf("status %d, %q, printed\n%s\nwant\n%s", status, errs, out, want)
	}
}

// Of every deliberate bug the comparison shows a decision that the rule makes another one.
func TestEveryBugIsToldApart(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, rule := range raft.RuleList {
		if rule.Kind != raft.Safety {
			continue
		}
		out, errs, _ := raftplay("", "run", "-rules", rule.Name+"=true", "-compare", filepath.Join(bugs, rule.Name+".yaml"))
		lines := strings.Split(out, "\n")
		if len(lines) < 5 || errs != "" {
			t.Fatalf("%s: %q, printed\n%s", rule.Name, errs, out)
		}
		_, without, _ := strings.Cut(lines[2], "  ")
		_, with, _ := strings.Cut(lines[3], "  ")
		if strings.TrimSpace(without) == strings.TrimSpace(with) || !strings.HasSuffix(out, rule.Name+"=true: no invariant is broken\n") {
			t.Errorf("%s: printed\n%s", rule.Name, out)
		}
	}
}

// Without -compare the run is printed as any other.
func TestRunPlaysUnderOtherRules(t *testing.T) {
	out, errs, status := raftplay("", "run", "-rules", "preVote=true, fastBackup=true", "first-election")
	if status != exitOK || errs != "" || !strings.Contains(out, "p_v_r+N-2") {
		t.Errorf("status %d, %q, printed\n%s", status, errs, out)
	}
	if out, _, _ := raftplay("", "run", "-rules", "persistsVote=false", "-compare", "first-election"); !strings.HasPrefix(out, "No differences: its own rules and persistsVote=false produce the same ") {
		t.Errorf("rules that play no part: printed\n%s", out)
	}
}

// The run ends at the first action that is not possible, which is told.
func TestRunUnderOtherRulesStops(t *testing.T) {
	for _, args := range [][]string{{"pre-vote"}, {"-compare", "pre-vote"}} {
		out, errs, status := raftplay("", append([]string{"run", "-rules", "preVote=false"}, args...)...)
		if want := "The replay stopped at action 15 (heartbeat: N-1), which is not possible under these rules: N-1 is no leader: only a leader sends heartbeats.\n"; errs != want || status != exitFailure || out == "" {
			t.Errorf("%v: status %d, %q, want %q", args, status, errs, want)
		}
	}
}

func TestMisuseOfRules(t *testing.T) {
	for says, args := range map[string][]string{
		"-compare needs -rules":                {"-compare", "first-election"},
		`-rules "preVote": each is a name and`: {"-rules", "preVote", "first-election"},
		`"preVotes"`:                           {"-rules", "preVotes=true", "first-election"},
		"leave out -format":                    {"-rules", "preVote=true", "-compare", "-format", "rst", "first-election"},
	} {
		out, errs, status := raftplay("", append([]string{"run"}, args...)...)
		if status != exitUsage || out != "" || !strings.Contains(errs, says) || strings.Count(errs, "\n") != 1 {
			t.Errorf("%v: status %d, printed %q, %q", args, status, out, errs)
		}
	}
}
