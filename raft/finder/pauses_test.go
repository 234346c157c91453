package finder

import (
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
	open := func(t *testing.T, race string) *search {
		command := built
		command.Env = append(slices.Clip(built.Env), labtest.RaceVariable+"="+race)
		s := newLabSearch(t, func() (protocol.Node, error) { return process.Start(command) })
		s.appliesLate = race == "applier"
		return s
	}
	for race, a := range map[string]activity{
		"AppendEntries": activities[0], "Start": activities[1], "vote": activities[2], "RequestVote": campaigns, "applier": activities[5], "handler": activities[6],
		"poll": activities[2],
	} {
		t.Run(race, func(t *testing.T) {
			s := open(t, race)
			for point := uint64(1); ; point++ {
				r := s.pauseAt(a, point)
				if r == nil {
					t.Fatalf("none of %d pause points showed a violation", point-1)
				}
				if s.resumeAfter(a.changes[0], r); !r.oracle.ended {
					continue
				}
				p := &r.oracle.problems[len(r.oracle.problems)-1]
				f := s.confirm(r.schedule(p), p)
				if f == nil {
					t.Fatalf("%q did not recur on fresh nodes", p.title)
				}
				text := describe(&Result{Findings: []Finding{*f}})
				// The applier does harm while it is still paused.
				if !strings.Contains(text, "Raftplay pauses ") || f.FaultyStep == 0 || race != "applier" && !strings.Contains(f.Steps[f.FaultyStep-1].Text, " resumes.") {
					t.Errorf("want steps that describe the pause and blame its end, got:\n%s", text)
				}
				return
			}
		})
	}
	t.Run("a node that checks again", func(t *testing.T) {
		s := open(t, "all")
		if s.opts.Steps = 16_000; *long {
			s.opts.Steps = 400_000
		}
		s.runPauses()
		s.finish()
		if len(s.result.Findings)+len(s.result.HostFailures)+len(s.result.Nondeterminism) > 0 || !slices.Contains(s.result.Passed, rechecksState) {
			t.Error(describe(&s.result))
		}
	})
	t.Run("a pause that nothing ends", func(t *testing.T) {
		s := open(t, "all")
		for point := uint64(1); ; point++ {
			r := s.pauseAt(campaigns, point)
			if r == nil {
				return
			}
			if !r.checkLiveness(n3) || len(r.oracle.problems) > 0 {
				t.Errorf("pause point %d gave %+v", point, r.oracle.problems)
			}
		}
	})
}

// newLabSearch returns a search that skips calibration, for nodes that implement the whole lab.
func newLabSearch(t *testing.T, newNode func() (protocol.Node, error)) *search {
	s := &search{ctx: t.Context(), opts: Options{Name: "test", NewNode: newNode, Course: MIT}, examined: map[string]bool{}, shrunk: map[Kind]int{},
		isCalibrated: true, canTick: true, restoresSnapshots: true}
	s.result.Features = Features{Elections: true, Replication: true, Persistence: true, Snapshots: true}
	var err error
	if s.impl, err = s.open(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.close(s.impl) })
	return s
}
