package finder

import (
	"context"
	"slices"
	"strings"
	"testing"

	"raftplay/raft/external/lab"
	"raftplay/raft/external/lab/labtest"
	"raftplay/raft/external/process"
	"raftplay/raft/external/protocol"
	"raftplay/tests/testenv"
)

func TestPausesExposeStateThatIsNotCheckedAgain(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Setenv(lab.CacheVariable, t.TempDir())
	built, err := lab.Build(t.Context(), labtest.Adapter(t, "leaderNoOp"))
	if err != nil {
		t.Fatal(err)
	}
	// pause runs only the schedules with pauses, until the first violation.
	pause := func(t *testing.T, race string, steps int) *Result {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		command := built
		command.Env = append(slices.Clip(built.Env), labtest.RaceVariable+"="+race)
		s := &search{ctx: ctx, examined: map[string]bool{}, shrunk: map[Kind]int{}, isCalibrated: true, canTick: true, restoresSnapshots: true}
		s.result.Features = Features{Elections: true, Replication: true, Persistence: true, Snapshots: true}
		s.appliesLate = race == "applier"
		s.opts = Options{Name: "test", Steps: int(float64(steps) / pauseShare), NewNode: func() (protocol.Node, error) { return process.Start(command) },
			OnProgress: func(p Progress) {
				if p.Finding != nil && p.Finding.Severity == Violation {
					cancel()
				}
			}}
		if s.impl, err = s.open(); err != nil {
			t.Fatal(err)
		}
		defer s.close(s.impl)
		s.runPauses()
		s.finish()
		t.Logf("%d schedules, %d steps", s.result.Schedules, s.result.Steps)
		return &s.result
	}
	for _, race := range []string{"AppendEntries", "Start", "vote", "RequestVote", "applier", "handler"} {
		t.Run(race, func(t *testing.T) {
			result := pause(t, race, 6000)
			text := describe(result)
			if len(result.Findings) == 0 || result.Findings[0].Severity != Violation ||
				!strings.Contains(text, "Raftplay pauses ") || !strings.Contains(text, " resumes.") && race != "applier" {
				t.Fatalf("want a violation whose steps describe the pause, got:\n%s", text)
			}
			t.Log(text)
		})
	}
	t.Run("a node that checks again", func(t *testing.T) {
		steps := 4000
		if *long {
			steps = 100_000
		}
		result := pause(t, "all", steps)
		if len(result.Findings)+len(result.HostFailures)+len(result.Nondeterminism) > 0 || !slices.Contains(result.Passed, rechecksState) {
			t.Error(describe(result))
		}
	})
}
