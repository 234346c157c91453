package bugfinder

import (
	"context"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/external/externaltest"
)

// playRule returns a function that plays the named rule's short schedules for a number of nodes, with their endings. It leaves out
// those that do not need the given part, and stops at the first finding.
func playRule(name string, nodes int, part Part) func(*search) {
	return func(s *search) {
		for _, t := range s.applicableSchedules() {
			isSelected := t.name == name && t.nodes == nodes && t.needs&(part|longLogs) == part
			if isSelected && len(s.result.Findings) == 0 {
				s.playTargeted(t, 0)
			}
		}
		s.reportSuspicions()
	}
}

func TestMistakesWithLateMessagesAreFound(t *testing.T) {
	options := buildPatterns(t)
	for _, test := range []struct {
		switches string
		severity Severity
		cause    Cause
		play     func(*search)
	}{
		{"LOWERVOTE", Violation, TermOnlyIncreases, func(s *search) { probeOnly(s, countsVotes) }},
		{"LOWERSNAP", Violation, TermOnlyIncreases, func(s *search) { probeOnly(s, stepsDown) }},
		{"MIXEDACK", Violation, ruleCause(raft.RuleCommitsOwnTermOnly), playRule(commitsOwnTerm, 5, replication)},
		{"OLDVOTE", Warning, ruleCause(raft.RuleVoteComparesLogs), playRule(comparesLogs, 5, replication)},
		{"WIPE ASKFIRST", Violation, ruleCause(raft.RuleSnapshotKeepsSuffix), playRule(lateSnapshots, 3, snapshots)},
		{"WIPE ASKFIRST RETRY", Violation, ruleCause(raft.RuleSnapshotKeepsSuffix), playRule(lateSnapshots, 3, snapshots)},
		{"SNAPACK", Violation, ruleCause(raft.RuleMatchIndexFromRequest), playRule(countsReplicas, 3, snapshots)},
		{"SUFFIX", Warning, ruleCause(raft.RuleSnapshotDiscardsLog), playRule(sendsSnapshots, 3, snapshots)},
	} {
		t.Run(test.switches, func(t *testing.T) {
			s := newProbingSearch(t, options(test.switches).NewNode)
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			s.ctx, s.opts.OnProgress = ctx, func(p Progress) {
				if p.Finding != nil {
					cancel()
				}
			}
			test.play(s)
			if f := onlyFinding(t, &s.result); f.Severity != test.severity || f.Cause != test.cause {
				t.Error(describe(&s.result))
			}
		})
	}
	t.Run("LOGEND panics", func(t *testing.T) {
		s := newProbingSearch(t, options("LOGEND").NewNode)
		playRule(coveredEntries, 3, snapshots)(s)
		if f := onlyFinding(t, &s.result); f.Severity != Violation || !strings.Contains(describe(&s.result), "N-3 panicked") {
			t.Error(describe(&s.result))
		}
	})
	t.Run("RETRY does not hide snapshots", func(t *testing.T) {
		if result := mustCalibrate(t, options("RETRY")); !result.Features.Snapshots || len(result.Findings) > 0 {
			t.Errorf("got %+v, want snapshots and no findings:\n%s", result.Features, describe(result))
		}
	})
	t.Run("STALEOK is safe", func(t *testing.T) {
		s := newProbingSearch(t, options("STALEOK").NewNode)
		playRule(rejectsDeposed, 3, replication)(s)
		if s.judgeRules(); len(s.result.Findings) > 0 || !slices.Contains(s.result.Passed, rejectsDeposed) {
			t.Error(describe(&s.result))
		}
	})
}

func TestRuleIsOnlyPartlyCheckedIfOneScheduleHoldsTheWrongMessage(t *testing.T) {
	for _, kind := range []messageKind{snapshotRequest, entriesRequest, voteRequest, acknowledgment, timeoutNow} {
		s := newCalibratedSearch(t, externaltest.Factory(labNode()))
		holdHeartbeat := func(r *run) {
			r.electAndCommit(1, n1, n2, n3)
			r.sendAgain(n1, n3)
			r.hold(n1, n3, kind)
		}
		for _, play := range []func(*run){holdHeartbeat, holdSnapshot} {
			s.play(targetedSchedule{lateSnapshots, 3, snapshots, play}, s.start(3, 0))
		}
		s.judgeRules()
		reason := "only partly checked, because in one schedule N-1 sent N-3 no " + string(kind) + " that could be delayed"
		want := Omission{Part: NoPart, What: lateSnapshots, Reason: reason, IsRule: true}
		if slices.Contains(s.result.Passed, lateSnapshots) || !slices.Contains(s.result.NotChecked, want) {
			t.Error(s.result.Passed, s.result.NotChecked)
		}
	}
}
