// Package faults tests Raft under random fault schedules: crashes, partitions, message loss,
// duplication and reordering, clock skew and membership changes. Each schedule is a function of
// its seed, and a failing schedule is shrunk and printed as a scenario file. The package contains
// only tests. Use the flags -schedules and -seed to choose the schedules.
package faults

import (
	"flag"
	"fmt"
	"maps"
	"sync"
	"testing"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/tests/testenv"
)

const defaultSeed = 1

var (
	schedules = flag.Int("schedules", 0,
		"number of random fault schedules that the safety and response tests play (the default depends on the test and on -short)")
	firstSeed = flag.Uint64("seed", defaultSeed, "seed of the first schedule; the others use consecutive seeds")
)

// No random fault schedule violates an invariant, causes a checker warning or breaks a promise to a
// client (see requestOracle), in the paper and production profiles with any combination of the rules that are not needed for safety. For a
// longer run, use:
//
//	go test ./tests/faults -run TestNoFaultScheduleBreaksAnInvariant -timeout 0 -schedules 1000000
func TestNoFaultScheduleBreaksAnInvariant(t *testing.T) {
	const parts = 4
	count := scheduleCount(5000, 400)
	var mutex sync.Mutex
	seen := map[raft.NoteCode]int{}
	t.Run("schedules", func(t *testing.T) {
		for part := range parts {
			t.Run(fmt.Sprint(part), func(t *testing.T) {
				t.Parallel()
				notes := map[raft.NoteCode]int{}
				for i := part; i < count && !t.Failed(); i += parts {
					seed := *firstSeed + uint64(i)
					s, a := generateSchedule(seed, nil)
					for code, n := range a.notes {
						notes[code] += n
					}
					if v := a.checker.Violations(); len(v) > 0 {
						t.Errorf("%s\nreplay it with: go test ./tests/faults -run %s -seed %d -schedules 1\nshrunk scenario:\n%s",
							v[0], "TestNoFaultScheduleBreaksAnInvariant", seed, encodeSchedule(t, shrink(s, v[0].Invariant), v[0].Invariant))
					}
					if err := a.requests.failure; err != nil {
						t.Errorf("%v\nreplay it with: go test ./tests/faults -run TestNoFaultScheduleBreaksAnInvariant -seed %d -schedules 1", err, seed)
					}
					if w := a.checker.Warnings(); len(w) > 0 {
						t.Errorf("seed %d: the checker warns although all safety rules are on: %s", seed, w[0])
					}
				}
				mutex.Lock()
				defer mutex.Unlock()
				for code, n := range notes {
					seen[code] += n
				}
			})
		}
	})
	checkCoverage(t, seen, count)
}

// scheduleCount returns the value of the flag -schedules. Without the flag it returns regular, or
// short with -short.
func scheduleCount(regular, short int) int {
	switch {
	case *schedules > 0:
		return *schedules
	case testing.Short():
		return short
	}
	return regular
}

// scaled returns the number of schedules to play: n, or a tenth of n with -short.
func scaled(n int) int {
	if testing.Short() {
		return n / 10
	}
	return n
}

// checkCoverage fails unless the schedules reached each interesting protocol situation often
// enough. It is only effective with at least 1000 schedules.
func checkCoverage(t *testing.T, seen map[raft.NoteCode]int, count int) {
	t.Helper()
	perThousand := map[raft.NoteCode]int{
		raft.NoteElected:          1000,
		raft.NoteCommitted:        1000,
		raft.NoteCommitLearned:    1000,
		raft.NoteHigherTerm:       1000,
		raft.NoteAlreadyVoted:     1000,
		raft.NoteVoteLogBehind:    500,
		raft.NoteVoteOldTerm:      500,
		raft.NoteAppendStaleTerm:  500,
		raft.NotePrevMissing:      500,
		raft.NotePrevConflict:     15,
		raft.NoteConflict:         50,
		raft.NoteAlreadyStored:    500,
		raft.NoteNextIndexLowered: 300,
		raft.NoteRejectionStale:   50,
		raft.NoteCommitOldTerm:    100,
		raft.NoteReplyOldTerm:     3,
		raft.NoteQuorumLost:       3,
		raft.NoteVoteLeaderActive: 100,
		raft.NoteResponded:        500,
		raft.NoteRestarted:        500,
		raft.NoteDeposed:          100,
		raft.NoteDuplicateRequest: 50,
		raft.NoteResumed:          50,
		raft.NoteConfigured:       100,
		raft.NoteForcedStepDown:   50,

		raft.NoteCompacted:            500,
		raft.NoteSnapshotNeeded:       200,
		raft.NoteRetainedEntriesSent:  50,
		raft.NoteSnapshotOld:          20,
		raft.NoteSnapshotLogKept:      3,
		raft.NoteSnapshotLogDiscarded: 30,
		raft.NoteMembershipChanged:    100,
		raft.NoteJointCommitted:       20,
		raft.NoteCaughtUp:             10,
		raft.NoteLeaderRemoved:        3,
		raft.NoteRemoved:              3,
		raft.NoteTimeoutNow:           50,
		raft.NoteTransferAborted:      1,
		raft.NoteTimeoutNowOld:        5,
		raft.NoteReadDeferred:         50,
		raft.NoteReadConfirmed:        100,
		raft.NoteReadLease:            20,
		raft.NoteVoteLeaseGuard:       30,
		raft.NoteAwaitingFlush:        1000,
		raft.NoteFlushedOutOfOrder:    10,
		raft.NoteWritesLost:           100,
		raft.NoteRegistered:           100,
		raft.NoteSessionExpired:       5,
		raft.NoteAlreadyAcknowledged:  2,
		raft.NoteReadIndexResent:      2,
		raft.NoteReadExpired:          5,
		raft.NoteLeaseBound:           50,
	}
	for code, want := range perThousand {
		if got := seen[code]; count >= 1000 && got < want*count/1000 {
			t.Errorf("%q occurred only %d times in %d schedules, too rarely for a meaningful test", code.Kind().Name, got, count)
		}
	}
}

// encodeSchedule returns s as a scenario file and checks that the file violates i.
func encodeSchedule(t *testing.T, s schedule, i invariant.Invariant) []byte {
	t.Helper()
	frame := &lang.Scenario{Title: "A schedule that violates " + i.String(), Profile: raft.Profiles[0].Name, Config: s.config}
	src, err := lang.Encode(frame, s.play().applied)
	if err != nil {
		t.Fatal(err)
	}
	parsed, err := lang.Parse("shortened.yaml", src)
	if err != nil {
		t.Fatalf("%v in\n%s", err, src)
	}
	p, err := parsed.Play()
	if err != nil {
		t.Fatalf("%v in\n%s", err, src)
	}
	if v := p.Violations(); len(v) == 0 || v[0].Invariant != i {
		t.Fatalf("%s is not violated by\n%s", i, src)
	}
	return src
}

// With a safety rule disabled, some schedule violates the matching invariant, and one of the
// first few shrinks to a scenario that is short enough to read.
func TestFaultSchedulesFindMissingRules(t *testing.T) {
	testenv.SkipIfShort(t)
	for name, broken := range map[string]invariant.Invariant{
		"votesOncePerTerm":      invariant.ElectionSafety,
		"voteComparesLogs":      invariant.LeaderCompleteness,
		"electionNeedsMajority": invariant.ElectionSafety,
		"stepsDown":             invariant.ElectionSafety,
		"rejectsStaleLeaders":   invariant.LeaderCompleteness,
		"truncatesConflicts":    invariant.StateMachineSafety,
		"keepsMatchingEntries":  invariant.LeaderCompleteness,
		"matchIndexFromRequest": invariant.LeaderCompleteness,
		"commitNeedsMajority":   invariant.LeaderCompleteness,
		"leaderAppendOnly":      invariant.LeaderAppendOnly,
		"persistsTerm":          invariant.TermsNeverGoBack,
		"persistsLog":           invariant.LeaderCompleteness,
		"ignoresOldSnapshots":   invariant.StateNeverGoesBack,
		"oneChangeAtATime":      invariant.LeaderCompleteness,
		"readsAfterTermCommit":  invariant.Linearizability,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			rule, err := raft.RuleByName(name)
			if err != nil {
				t.Fatal(err)
			}
			const schedules, few, readable = 10_000, 8, 24
			var short schedule
			found := 0
			for seed := uint64(1); seed <= schedules && found < few && (found == 0 || len(short.steps) > readable); seed++ {
				s, a := generateSchedule(seed, func(c *sim.Config) { c.SetRule(rule, false) })
				if v := a.checker.Violations(); len(v) == 0 || v[0].Invariant != broken {
					continue
				}
				if s = shrink(s, broken); found == 0 || len(s.steps) < len(short.steps) {
					short = s
				}
				found++
			}
			if found == 0 {
				t.Fatalf("none of %d schedules without %s violates %s", schedules, name, broken)
			}
			if src := encodeSchedule(t, short, broken); len(short.steps) > readable {
				t.Errorf("the shrunk schedule has %d steps, want at most %d:\n%s", len(short.steps), readable, src)
			}
			t.Logf("%d steps", len(short.steps))
		})
	}
}

// The same seed produces the same schedule and the same run.
func TestScheduleIsDeterministic(t *testing.T) {
	for seed := range uint64(20) {
		first, a := generateSchedule(seed, nil)
		_, b := generateSchedule(seed, nil)
		if a.events != b.events || !maps.Equal(a.notes, b.notes) || a.run.Cluster().Fingerprint() != b.run.Cluster().Fingerprint() {
			t.Errorf("seed %d produces two different runs", seed)
		}
		if again := first.play(); again.run.Cluster().Fingerprint() != a.run.Cluster().Fingerprint() {
			t.Errorf("seed %d: replaying the schedule produces a different run", seed)
		}
	}
}
