package bugfinder

import (
	"slices"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder/lab"
	"raftplay/cmd/internal/bugfinder/lab/labtest"
	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

func TestTinyKV(t *testing.T) {
	testenv.SkipUnlessAll(t)
	t.Setenv(lab.CacheVariable, t.TempDir())
	built, err := lab.Build(t.Context(), labtest.TinyKV(t))
	if err != nil {
		t.Fatal(err)
	}
	untilViolation := func(t *testing.T, opts Options) *Result { return checkUntil(t, opts, reportsViolation) }
	check := func(t *testing.T, switches string, play func(*testing.T, Options) *Result) *Result {
		command := built
		command.Env = append(slices.Clip(built.Env), labtest.SwitchesVariable+"="+switches)
		result := play(t, Options{Course: TinyKV, NewNode: func() (nodeproto.Node, error) { return process.Start(command) }})
		if len(result.HostFailures)+len(result.Nondeterminism) > 0 {
			t.Error(describe(result))
		}
		return result
	}
	for _, test := range []struct {
		mistake, cause string
		isQuick        bool
	}{
		{"countsOldVotes", "countsCurrentVotesOnly", true},
		{"countsOldAcks", "countsCurrentAcksOnly", false},
		{"keepsMatchIndexes", "", false},
		{"resetsTerm", "persistsTerm", true},
		{"withholdsHardState", "", false},
		{"countsVoterTwice", "countsVotersOnce", false},
		{"forgetsOwnVote", "votesOncePerTerm", false},
		{"grantsOldVotes", "", false},
		{"followersNeverTimeOutAgain", "", false},
	} {
		t.Run("finds "+test.mistake, func(t *testing.T) {
			if !test.isQuick && !*long {
				t.Skip("pass -long to run this test")
			}
			result := check(t, test.mistake, untilViolation)
			if len(result.Findings) == 0 || result.Findings[0].Severity != Violation {
				t.Fatalf("no violation was found:\n%s", describe(result))
			}
			f := result.Findings[0]
			t.Logf("found the cause %q after %d actions", f.Cause, result.Steps)
			if test.cause != "" && string(f.Cause) != test.cause {
				t.Errorf("the cause is %q, want %q:\n%s", f.Cause, test.cause, describe(result))
			}
			if needsDuplicate := test.mistake == "countsVoterTwice"; needsDuplicate != slices.Contains(f.BeyondCourse, "a duplicated message") {
				t.Errorf("the conditions beyond the course are %q", f.BeyondCourse)
			}
		})
	}
	t.Run("does not blame the solution for the Ready loop", func(t *testing.T) {
		if result := check(t, "keepsMessages", mustCalibrate); len(result.Findings) == 0 || !strings.Contains(describe(result), "never becomes idle") {
			t.Error(describe(result))
		}
	})
	for _, design := range []string{"", "ignoresApplied clockAsRandom compactsLate alwaysReady", "only2A"} {
		t.Run("finds nothing in "+design, func(t *testing.T) {
			result := check(t, design, checkProcesses)
			if f := result.Features; len(result.Findings) > 0 || !f.Replication || !f.Persistence || f.Snapshots == strings.Contains(design, "only2A") {
				t.Errorf("got %+v:\n%s", result.Features, describe(result))
			}
		})
	}
}
