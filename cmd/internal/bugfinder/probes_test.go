package bugfinder

import (
	"context"
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// probeOnly plays the schedules for the named rules and probes them, without any endings. It discards what the schedules find themselves.
func probeOnly(s *search, names ...string) *Result {
	var bases []playedSchedule
	for _, t := range s.applicableSchedules() {
		if !slices.Contains(names, t.name) || t.needs&(longLogs|delays) != 0 {
			continue
		}
		r := s.start(t.nodes, 0)
		s.play(t, r)
		if r.isActive() {
			bases = append(bases, playedSchedule{targetedSchedule: t, run: r})
		}
	}
	s.runProbes(bases)
	s.judgeRules()
	return &s.result
}

func hasViolation(result *Result) bool {
	return slices.ContainsFunc(result.Findings, func(f Finding) bool { return f.Severity == Violation })
}

// overestimating returns a leader that takes a successful reply for an acknowledgment of its whole log if misleads is true for that reply.
func overestimating(misleads func(n *designedNode, request *nodeproto.Request, m *raft.Message) bool) design {
	return func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
		isSuccess := m.Type == raft.AppendEntriesReply && m.OK || m.Type == raft.InstallSnapshotReply
		if !isSuccess || !isLeader(n.last) || m.Term > n.term() {
			return n.pass(request)
		}
		if misleads(n, request, m) {
			m.Type, m.OK, m.Term, m.MatchIndex = raft.AppendEntriesReply, true, n.term(), raft.Index(endOf(n.last.Inferred.Log))
		}
		return n.passChanged(request, m)
	}
}

func TestProbesAttackWhatALeaderBelieves(t *testing.T) {
	testenv.SkipIfSample(t)
	for _, test := range []struct {
		name, rule string
		node       externaltest.Options
		design     design
	}{
		{"a reply from an earlier term", appendsOnly, labNode(), overestimating(func(n *designedNode, _ *nodeproto.Request, m *raft.Message) bool {
			return m.Term < n.term()
		})},
		{"a reply that a newer one has overtaken", appendsOnly, labNode(), overestimating(func(n *designedNode, _ *nodeproto.Request, m *raft.Message) bool {
			progress, _ := progressOf(n.last, m.From)
			return m.Term == n.term() && uint64(m.MatchIndex) < progress.MatchIndex
		})},
		{"a reply to an older snapshot", lateSnapshots, labNode(), overestimating(func(n *designedNode, _ *nodeproto.Request, m *raft.Message) bool {
			return m.Type == raft.InstallSnapshotReply && uint64(m.MatchIndex) < n.last.Inferred.Log.Snapshot.Index
		})},
		{"an acknowledgment of entries that the leader has lost", repairsLog, labNode("countsCurrentAcksOnly"), nil},
	} {
		t.Run(test.name, func(t *testing.T) {
			if result := probeOnly(newProbingSearch(t, designed(test.node, test.design)), test.rule); !hasViolation(result) {
				t.Error(describe(result))
			}
		})
	}
}

func TestProbesRestartAFollowerBeforeItsNextWrite(t *testing.T) {
	savesOnlyNewLengths := forgetsToPersist(func(_ *nodeproto.Request, m *raft.Message, before, after *nodeproto.State) bool {
		return m.Type == raft.AppendEntries && len(before.Log.Entries) == len(after.Log.Entries)
	})
	if result := probeOnly(newProbingSearch(t, designed(labNode(), savesOnlyNewLengths)), keepsLog); !hasViolation(result) {
		t.Error(describe(result))
	}
}

// newProbingSearch returns a calibrated search that has found nothing yet.
func newProbingSearch(t *testing.T, newNode func() (nodeproto.Node, error)) *search {
	t.Helper()
	s := newCalibratedSearch(t, newNode)
	if s.isCalibrated = true; len(s.result.Findings) > 0 {
		t.Fatalf("calibration finds the bug without probes:\n%s", describe(&s.result))
	}
	return s
}

func TestProbesReachTheirSituationsInUnusualDesigns(t *testing.T) {
	testenv.SkipIfSample(t)
	for _, d := range unusualDesigns {
		t.Run(d.name, func(t *testing.T) {
			result := probeOnly(newProbingSearch(t, designed(withRules(d.on), d.design)), keepsVote, stepsDown)
			passesBoth := slices.Contains(result.Passed, keepsVote) && slices.Contains(result.Passed, stepsDown)
			if len(result.Findings) > 0 || !passesBoth {
				t.Error(describe(result))
			}
		})
	}
}

func TestRuleDoesNotPassWithoutItsProbes(t *testing.T) {
	s := newProbingSearch(t, externaltest.Factory(labNode()))
	s.evidence = []*evidence{{name: keepsVote, needs: persistence, isReached: true}, {name: countsVotes, isReached: true}}
	result := probeOnly(s)
	want := Omission{Part: persistence, What: keepsVote, Reason: "no probe could make two candidates compete for one vote", IsRule: true}
	if !slices.Contains(result.NotChecked, want) || !slices.Contains(result.Passed, countsVotes) {
		t.Error(result.Passed, describe(result))
	}
}

func TestAttackIsMarkedIfTheCauseIsUnknown(t *testing.T) {
	node := labNode("persistsLog")
	node.NoInferred, node.NoViews = true, true
	result := probeOnly(newProbingSearch(t, externaltest.Factory(node)), appendsOnly)
	f := onlyFinding(t, result)
	if f.HasKnownCause() || f.FaultyStep == 0 || f.Steps[f.FaultyStep-1].Request.Op != nodeproto.Restart {
		t.Error(describe(result))
	}
}

func TestBugsNearTheTargetedSchedulesAreFound(t *testing.T) {
	options := buildPatterns(t)
	for _, test := range []struct {
		switches string
		cause    raft.RuleID
		play     func(*search)
	}{
		{"SNAPTERM", raft.RuleSnapshotKeepsSuffix, func(s *search) { probeOnly(s, repairsLog) }},
		{"BATCH", raft.RuleClampsCommit, func(s *search) {
			i := slices.IndexFunc(targetedSchedules, func(t targetedSchedule) bool { return t.name == repairsLog && t.needs&longLogs != 0 })
			s.playTargeted(targetedSchedules[i], 0)
		}},
		{"PREVOTE NOOP FORGETVOTE", raft.RulePersistsVote, func(s *search) { probeOnly(s, votesOnce) }},
	} {
		t.Run(test.switches, func(t *testing.T) {
			s := newProbingSearch(t, options(test.switches).NewNode)
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			s.ctx, s.opts.OnProgress = ctx, func(p Progress) {
				if p.Finding != nil && p.Finding.Severity == Violation {
					cancel()
				}
			}
			test.play(s)
			if f := onlyFinding(t, &s.result); f.Severity != Violation || f.Cause != ruleCause(test.cause) {
				t.Error(describe(&s.result))
			}
		})
	}
}
