package bugfinder

import (
	"slices"
	"testing"

	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// newCalibratedSearch returns a search that is ready for the targeted schedules.
func newCalibratedSearch(t *testing.T, newNode func() (nodeproto.Node, error)) *search {
	t.Helper()
	s := &search{ctx: t.Context(), opts: Options{Name: "test", NewNode: newNode}, canTick: true,
		examined: map[string]bool{}, shrunk: map[Kind]int{}}
	var err error
	if s.impl, err = s.open(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.close(s.impl) })
	if err := s.calibrate(); err != nil {
		t.Fatal(err)
	}
	return s
}

// playTargeted plays one schedule and its endings, without probes.
func (s *search) playTargeted(t targetedSchedule, seed uint64) {
	s.complete(playedSchedule{targetedSchedule: t, seed: seed})
}

func TestUnusualDesignsReachEverySituation(t *testing.T) {
	testenv.SkipIfSample(t)
	for _, d := range unusualDesigns {
		t.Run(d.name, func(t *testing.T) {
			s := newCalibratedSearch(t, designed(withRules(d.on), d.design))
			for i, schedule := range s.applicableSchedules() {
				r := s.start(schedule.nodes, 0)
				if schedule.play(r); r.missed != "" || len(r.oracle.problems) > 0 {
					t.Errorf("schedule %d for %q: missed %q, with problems %v", i, schedule.name, r.missed, r.oracle.problems)
				}
			}
			if *long {
				result := mustCheck(t, Options{NewNode: designed(withRules(d.on), d.design), RandomSteps: longRandomSteps / 5})
				if len(result.Findings)+len(result.HostFailures) > 0 || !slices.Contains(result.Passed, commitsOwnTerm) {
					t.Error(describe(result))
				}
			}
		})
	}
}

func TestBugsAreFoundInUnusualDesigns(t *testing.T) {
	testenv.SkipIfSample(t)
	for _, d := range unusualDesigns[1:] {
		for rule, name := range map[string]string{"commitsOwnTermOnly": commitsOwnTerm, "voteComparesTerms": comparesLogs, "keepsMatchingEntries": toleratesDelays} {
			t.Run(d.name+"/"+rule, func(t *testing.T) {
				s := newCalibratedSearch(t, designed(withRules(d.on, rule), d.design))
				for _, schedule := range s.applicableSchedules() {
					if schedule.name != name {
						continue
					}
					r := s.start(schedule.nodes, 0)
					if schedule.play(r); slices.ContainsFunc(r.endings(schedule), func(r *run) bool { return r.oracle.ended }) {
						return
					}
				}
				t.Errorf("no schedule for %q shows a violation", name)
			})
		}
	}
}

func TestMutantsAreFound(t *testing.T) {
	testenv.SkipIfSample(t)
	for _, m := range mutants {
		t.Run(m.name, func(t *testing.T) {
			if !m.isQuick && !*long {
				t.Skip("pass -long to run this test")
			}
			result := checkUntilViolation(t, designed(labNode(), m.design))
			if len(result.Findings) == 0 || result.Findings[0].Severity != Violation {
				t.Error(describe(result))
			}
			t.Log(result.Steps, "steps")
		})
	}
}

// A schedule names the nodes that it adds even if they never join.
func TestSchedulesMayNameNodesThatHaveNotJoined(t *testing.T) {
	s := newCalibratedSearch(t, fullNode("jointConsensus"))
	r := s.start(3, 0)
	if r.electAndCommit(1, n5, n1, n2, n4); r.missed == "" {
		t.Error("N-5 committed a command without joining")
	}
}
