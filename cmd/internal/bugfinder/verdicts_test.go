package bugfinder

import (
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

func TestRuleDoesNotPassIfAFindingFromAnyPhaseMayInvolveIt(t *testing.T) {
	testenv.SkipIfSample(t)
	s := newCalibratedSearch(t, externaltest.Factory(labNode()))
	s.runPlan()
	calibrated := s.result.Passed
	judge := func(kind Kind, cause Cause, moves ...string) []string {
		f := Finding{Kind: kind, Cause: cause}
		for _, do := range moves {
			f.Saved.Schedule.Moves = append(f.Saved.Schedule.Moves, Move{Do: do})
		}
		s.result.Findings, s.result.Passed, s.implicated = []Finding{f}, slices.Clone(calibrated), nil
		s.judgeRules()
		return s.result.Passed
	}
	for _, rule := range coreRules {
		name := ruleBrokenBy(Cause(rule))
		if passed := judge(LostCommit, Cause(rule)); name == "" || slices.Contains(passed, name) || !slices.Contains(passed, repairsQuickly) {
			t.Errorf("%s breaks %q, but these passed: %q", rule, name, passed)
		}
	}
	for _, test := range []struct {
		passed           []string
		involved, spared string
	}{
		{judge(TwoLeaders, "", doTimer), votesOnce, repairsLog},
		{judge(DivergentApply, "", doPropose), commitsOwnTerm, keepsLog},
		{judge(LostCommit, "", doPropose, doCrash), keepsLog, lateSnapshots},
		{judge(Panic, SnapshotIndexing, doPropose, doSnapshot), coveredEntries, votesOnce},
		{judge(LostCommit, ruleCause(raft.RuleVoteComparesTerms), doPropose, doSnapshot, doCrash), keepsSnapshot, repairsLog},
		{judge(TwoLeaders, ruleCause(raft.RuleElectionNeedsMajority), doTimer), countsReplicas, repairsLog},
		{judge(NoLeader, "", doHeal), electsLeader, keepsLog},
		{judge(SlowProgress, "", doPropose, doHeal), repairsQuickly, repairsLog},
	} {
		if slices.Contains(test.passed, test.involved) || !slices.Contains(test.passed, test.spared) {
			t.Errorf("want %q but not %q among %q", test.spared, test.involved, test.passed)
		}
	}
}

func TestRuleIsNotCheckedIfItsSituationIsNotReached(t *testing.T) {
	votesOnlyInFirstTerm := func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
		if m.Type == raft.RequestVote && m.Term > 1 {
			return n.ignore()
		}
		return n.pass(request)
	}
	s := newCalibratedSearch(t, designed(labNode(), votesOnlyInFirstTerm))
	for _, schedule := range s.applicableSchedules() {
		if schedule.name == commitsOwnTerm {
			s.play(schedule, s.start(schedule.nodes, 0))
		}
	}
	s.judgeRules()
	if slices.Contains(s.result.Passed, commitsOwnTerm) || !slices.ContainsFunc(s.result.NotChecked, func(o Omission) bool {
		return o.Part == replication && o.What == commitsOwnTerm && strings.HasSuffix(o.Reason, "N-3 was not elected by N-2")
	}) {
		t.Error(s.result.Passed, s.result.NotChecked)
	}
}

// TestNoBrokenRulePasses states which rules each bug breaks without using the tables that the verdicts use.
func TestNoBrokenRulePasses(t *testing.T) {
	testenv.SkipIfSample(t)
	broken := map[string][]string{
		"votesOncePerTerm": {votesOnce}, "keepsVoteOnStepDown": {votesOnce},
		"electionNeedsMajority": {countsVotes}, "countsCurrentVotesOnly": {countsVotes}, "countsVotersOnce": {countsVotes},
		"voteComparesLogs": {comparesLogs}, "voteComparesTerms": {comparesLogs}, "sendsLastEntryTerm": {comparesLogs},
		"stepsDown": {stepsDown}, "rejectsStaleLeaders": {rejectsDeposed}, "leaderAppendOnly": {appendsOnly},
		"keepsMatchingEntries": {toleratesDelays}, "checksPrevLog": {repairsLog}, "truncatesConflicts": {repairsLog}, "truncatesTail": {repairsLog},
		"clampsCommit": {countsReplicas}, "commitNeedsMajority": {countsReplicas}, "appliesCommittedOnly": {countsReplicas},
		"matchIndexFromRequest": {countsReplicas}, "reportsMatchedOnly": {countsReplicas}, "countsCurrentAcksOnly": {countsReplicas, toleratesDelays},
		"commitsOwnTermOnly": {commitsOwnTerm}, "persistsTerm": {keepsVote}, "persistsVote": {keepsVote, votesOnce}, "persistsLog": {keepsLog},
		"ignoresOldSnapshots": {lateSnapshots, ordersSnapshots}, "snapshotKeepsSuffix": {lateSnapshots},

		"records a vote only in a higher term":               {votesOnce},
		"persists a vote only with a new term":               {keepsVote, votesOnce},
		"persists a follower's log only if it grows":         {keepsLog},
		"does not persist entries that overlap its snapshot": {keepsLog},
		"loses the term of its snapshot in a crash":          {keepsSnapshot, comparesLogs},
		"gives its snapshot the current term":                {comparesLogs},
		"takes an empty log after a snapshot for no log":     {comparesLogs},
		"skips the term check at the end of a snapshot":      {repairsLog},
	}
	check := func(name string, isQuick bool, newNode func() (nodeproto.Node, error)) {
		t.Run(name, func(t *testing.T) {
			if len(broken[name]) == 0 {
				t.Fatal("list the rules that this bug breaks")
			}
			if !isQuick && !*long {
				t.Skip("pass -long to run this test")
			}
			result := mustCheck(t, Options{NewNode: newNode, Course: MIT})
			t.Log(len(result.Findings), "findings,", len(result.Passed), "passed")
			if slices.ContainsFunc(broken[name], func(rule string) bool { return slices.Contains(result.Passed, rule) }) {
				t.Errorf("want none of %q among %q:\n%s", broken[name], result.Passed, describe(result))
			}
			isSpared := func(rule string) bool { return rule != electsLeader && rule != commitsCommand }
			if !slices.ContainsFunc(result.Passed, isSpared) {
				t.Errorf("one bug kept every rule from passing:\n%s", describe(result))
			}
		})
	}
	for _, rule := range coreRules {
		node := labNode()
		node.Rules = without(rule, node.Rules)
		check(rule, rule == "persistsVote" || rule == "countsCurrentAcksOnly", externaltest.Factory(node))
	}
	for _, m := range mutants {
		check(m.name, false, designed(labNode(), m.design))
	}
}

func TestRuleDoesNotPassIfItsFindingIsMergedWithAnother(t *testing.T) {
	s := &search{evidence: []*evidence{{name: countsReplicas, isReached: true}, {name: commitsOwnTerm, isReached: true}, {name: votesOnce, isReached: true}}}
	for _, cause := range []Cause{"commitNeedsMajority", "commitsOwnTermOnly"} {
		s.addFinding(&Finding{ID: string(cause), Kind: LostCommit, Severity: Violation, Cause: cause, Saved: Saved{ID: string(cause)}})
	}
	if s.judgeRules(); len(s.result.Findings) != 1 || !slices.Equal(s.result.Passed, []string{votesOnce}) {
		t.Error(s.result.Passed, describe(&s.result))
	}
}

func TestRuleDoesNotPassIfAnotherStepOfAFindingBreaksIt(t *testing.T) {
	s := searchOf(t, externaltest.Factory(labNode("voteComparesLogs", "votesOncePerTerm")))
	s.evidence = []*evidence{{name: comparesLogs, isReached: true}, {name: keepsLog, needs: persistence, isReached: true}}
	r := s.start(3, 0)
	r.electAndCommit(1, n1, n2)
	r.fireTimer(n3, n3, n1, n1)
	r.deliver(n3, n2) // N-2 votes for a candidate that lacks its entry.
	r.deliver(n1, n2)
	p := r.oracle.find(&problem{kind: DoubleVote, severity: Warning})
	if p == nil {
		t.Fatal(r.oracle.problems)
	}
	s.addFinding(s.confirm(r.schedule(p), p))
	if s.judgeRules(); !slices.Equal(s.result.Passed, []string{keepsLog}) {
		t.Error(s.result.Passed, describe(&s.result))
	}
}

func TestRuleDoesNotPassIfAnotherBugEndsItsSchedules(t *testing.T) {
	s := newCalibratedSearch(t, externaltest.Factory(labNode("voteComparesLogs")))
	for _, schedule := range s.applicableSchedules() {
		if schedule.name == appendsOnly {
			s.playTargeted(schedule, 0)
		}
	}
	s.judgeRules()
	if slices.Contains(s.result.Passed, appendsOnly) || !slices.ContainsFunc(s.result.NotChecked, func(o Omission) bool { return o.What == appendsOnly }) {
		t.Error(s.result.Passed, describe(&s.result))
	}
}

func TestRuleThatTheTinyKVHostEnforcesIsNotChecked(t *testing.T) {
	s := &search{opts: Options{Course: TinyKV}, evidence: []*evidence{{name: changesOnce, isReached: true}}}
	if s.judgeRules(); len(s.result.Passed) > 0 || len(s.result.NotChecked) != 1 {
		t.Error(s.result.Passed, s.result.NotChecked)
	}
}
