package bugfinder

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder/lab"
	"raftplay/cmd/internal/bugfinder/lab/labtest"
	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

func TestPausesExposeStateThatIsNotCheckedAgain(t *testing.T) {
	testenv.SkipUnlessAll(t)
	t.Setenv(lab.CacheVariable, t.TempDir())
	built, err := lab.Build(t.Context(), labtest.Adapter(t, "leaderNoOp"))
	if err != nil {
		t.Fatal(err)
	}
	open := func(t *testing.T, race string, env ...string) *search {
		command := built
		command.Env = slices.Concat(built.Env, env, []string{labtest.SwitchesVariable + "=" + race})
		s := newLabSearch(t, func() (nodeproto.Node, error) { return process.Start(command) })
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
	t.Run("an applier that skips a command after a snapshot", func(t *testing.T) {
		s := open(t, "skips")
		for point := uint64(1); ; point++ {
			r := s.pauseAt(receivesSnapshot, point)
			if r == nil {
				t.Fatalf("none of %d pause points showed a violation", point-1)
			}
			goroutine := r.replies[n1].Paused[0].Goroutine
			if s.resumeAfter(receivesSnapshot.changes[0], r); r.oracle.ended {
				if p := r.oracle.problems[0]; p.kind != ApplyOrder || goroutine != "the goroutine in (*Raft).applier" {
					t.Errorf("got %q after a pause of %s", p.title, goroutine)
				}
				return
			}
		}
	})
	t.Run("a late vote and a race are one bug only if the pause just delays the vote", func(t *testing.T) {
		rules, err := json.Marshal(withRules("leaderNoOp", "countsCurrentVotesOnly").Rules)
		if err != nil {
			t.Fatal(err)
		}
		// With the switch "vote", the second point lies between the check of the term and its use.
		for point, race := range map[uint64]string{1: "", 2: "vote"} {
			s := open(t, race, labtest.RulesVariable+"="+string(rules))
			late := s.start(3, 1)
			late.campaign(n1)
			late.deliver(n1, n3)
			late.campaign(n1)
			late.deliver(n3, n1)
			late.elect(n2, n3)
			s.collectFindings(late)
			paused := s.pauseAt(activities[2], point)
			s.resumeAfter(timesOut, paused)
			s.collectFindings(paused)
			s.finish()
			findings := s.result.Findings
			if len(findings) != 2 {
				t.Fatalf("pause point %d gave:\n%s", point, describe(&s.result))
			}
			if want := race == ""; findings[0].SharesCause(&findings[1]) != want || findings[1].SharesCause(&findings[0]) != want {
				t.Errorf("at pause point %d, SharesCause is not %t:\n%s", point, want, describe(&s.result))
			}
		}
	})
	t.Run("a crash between two writes", func(t *testing.T) {
		torn, twice := open(t, "torn"), open(t, "twice")
		torn.crashBetweenWrites()
		torn.finish()
		if f := onlyFinding(t, &torn.result); f.Cause != PersistsSnapshot || !strings.Contains(f.Steps[f.FaultyStep-1].Text, "between two writes") {
			t.Error(describe(&torn.result))
		}
		twice.crashBetweenWrites()
		if twice.finish(); twice.result.Schedules < 2 || len(twice.result.Findings)+len(twice.result.HostFailures) > 0 {
			t.Error(twice.result.Schedules, describe(&twice.result))
		}
	})
	t.Run("an election at startup", func(t *testing.T) {
		r := open(t, "eager").start(3, 1)
		r.fireTimer(n1)
		r.deliver(n1, n2)
		steps := r.describeSteps(&problem{step: 2})
		if !strings.HasPrefix(steps[0].Text, "At startup, N-1, N-2, N-3 began an election") || !strings.Contains(steps[1].Text, "RequestVote (term 1)") {
			t.Errorf("got %q and %q", steps[0].Text, steps[1].Text)
		}
	})
	t.Run("a node that checks again", func(t *testing.T) {
		s := open(t, "all")
		interleavings := s.applicableInterleavings()
		if !*long {
			interleavings = interleavings[:len(activities)] // These are the first changes of the activities.
		}
		runPhase(s, Pauses, interleavings, s.playInterleaving)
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
func newLabSearch(t *testing.T, newNode func() (nodeproto.Node, error)) *search {
	s := &search{ctx: t.Context(), opts: Options{Name: "test", NewNode: newNode, Course: MIT}, examined: map[string]bool{}, shrunk: map[Kind]int{},
		isCalibrated: true, canTick: true, restoresSnapshots: true}
	s.result.Features = Features{Elections: true, Replication: true, Persistence: true, Snapshots: true}
	s.misread.entries = true // Calibration would find that the adapter's messages hide their entries.
	var err error
	if s.impl, err = s.open(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.close(s.impl) })
	return s
}
