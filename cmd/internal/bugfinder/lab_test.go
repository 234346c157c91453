package bugfinder

import (
	"encoding/json"
	"slices"
	"testing"

	"raftplay/cmd/internal/bugfinder/lab"
	"raftplay/cmd/internal/bugfinder/lab/labtest"
	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

func TestLabAdapter(t *testing.T) {
	if !*long {
		t.Skip("pass -long to run this test")
	}
	t.Setenv(lab.CacheVariable, t.TempDir())
	built, err := lab.Build(t.Context(), labtest.Adapter(t))
	if err != nil {
		t.Fatal(err)
	}
	check := func(t *testing.T, rules raft.Rules) *Result {
		encoded, err := json.Marshal(rules)
		if err != nil {
			t.Fatal(err)
		}
		command := built
		command.Env = append(slices.Clip(built.Env), labtest.RulesVariable+"="+string(encoded))
		result := checkUntilViolation(t, func() (nodeproto.Node, error) { return process.Start(command) })
		if len(result.HostFailures)+len(result.Nondeterminism) > 0 {
			t.Error(describe(result))
		}
		return result
	}
	for _, rule := range coreRules {
		t.Run("finds "+rule, func(t *testing.T) {
			result := check(t, without(rule, externaltest.Rules()))
			if len(result.Findings) == 0 || result.Findings[0].Severity != Violation {
				t.Fatalf("no violation was found:\n%s", describe(result))
			}
			t.Logf("found a run of %d steps after %d actions", len(result.Findings[0].Steps), result.Steps)
		})
	}
	t.Run("finds nothing with all rules on", func(t *testing.T) {
		result := check(t, externaltest.Rules())
		if len(result.Findings) > 0 || result.Features != (Features{true, true, true, true}) {
			t.Errorf("got %+v:\n%s", result.Features, describe(result))
		}
	})
}

func TestCorrectLabDesignsPassEveryRequiredPart(t *testing.T) {
	testenv.SkipUnlessAll(t)
	t.Setenv(lab.CacheVariable, t.TempDir())
	built, err := lab.Build(t.Context(), labtest.Adapter(t, "leaderNoOp"))
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		name, switches, rules string
		isQuick               bool
	}{
		{"event loop with a ticker and package-level counters", "loop selects globals", "", true},
		{"replicator for each follower", "replicators", "", false},
		{"atomics and AfterFunc", "atomics afterFunc", "", false},
		{"read lock and an applier that sleeps under the lock", "readers sleeps", "", false},
		{"no-op after an election", "", `{"LeaderNoOp": true}`, false},
		{"one entry in each request", "", `{"MaxEntries": 1}`, false},
		{"long election timeouts", "slow", "", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if !test.isQuick && !*long {
				t.Skip("pass -long to run this test")
			}
			command := built
			command.Env = append(slices.Clip(built.Env), labtest.SwitchesVariable+"="+test.switches, labtest.RulesVariable+"="+test.rules)
			required := []Part{elections, replication, persistence, snapshots}
			newNode := func() (nodeproto.Node, error) { return process.Start(command) }
			result := checkProcesses(t, Options{NewNode: newNode, Course: MIT, Required: required})
			isAccused := slices.ContainsFunc(result.Findings, func(f Finding) bool { return f.Severity == Violation })
			isIncomplete := slices.ContainsFunc(result.NotChecked, func(o Omission) bool { return slices.ContainsFunc(required, o.Affects) })
			if isAccused || isIncomplete || len(result.HostFailures)+len(result.Nondeterminism) > 0 {
				t.Error(describe(result))
			}
			t.Log(result.Steps, "steps and", len(result.Findings), "warnings")
		})
	}
}
