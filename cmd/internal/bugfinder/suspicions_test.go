package bugfinder

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder/lab"
	"raftplay/cmd/internal/bugfinder/lab/labtest"
	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft"
	"raftplay/raft/external/etcd"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// judgeRule plays the schedules for one rule, and returns the result.
func judgeRule(t *testing.T, newNode func() (nodeproto.Node, error), name string) *Result {
	t.Helper()
	s := newCalibratedSearch(t, newNode)
	for _, schedule := range s.applicableSchedules() {
		if schedule.name == name {
			s.playTargeted(schedule, 0)
		}
	}
	s.finish()
	return &s.result
}

// failsRequire reports whether a check that requires every part of the lab would fail because a part was not checked.
func failsRequire(result *Result) bool {
	return slices.ContainsFunc(result.NotChecked, func(o Omission) bool { return o.Affects(elections | replication | persistence | snapshots) })
}

// ignoresLaterReplies is a leader that drops a reply from a later term, which is indistinguishable from a lost reply.
func ignoresLaterReplies(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
	if m.Type == raft.AppendEntriesReply && m.Term > n.term() && isLeader(n.last) {
		return n.ignore()
	}
	return n.pass(request)
}

func TestSuspicionIsAWarningThatCanBeRetried(t *testing.T) {
	buggy := designed(labNode(), ignoresLaterReplies)
	result := judgeRule(t, buggy, stepsDown)
	f := onlyFinding(t, result)
	if f.Kind != SuspectedMistake || f.Severity != Warning || !strings.HasPrefix(f.Title, "It seems that N-1 stayed in term 1") {
		t.Fatal(describe(result))
	}
	if f.FaultyStep != len(f.Steps) || len(f.Steps) >= f.OriginalSteps || f.Replays != replayAttempts {
		t.Errorf("want a shrunk, reproduced run that ends at the faulty step, got %d replays of:\n%s", f.Replays, describe(result))
	}
	if failsRequire(result) || slices.Contains(result.Passed, stepsDown) {
		t.Error(result.Passed, result.NotChecked)
	}
	for stillFailing, newNode := range map[bool]func() (nodeproto.Node, error){true: buggy, false: externaltest.Factory(labNode())} {
		var early Retried
		result := mustCalibrate(t, Options{NewNode: newNode, Saved: []Saved{f.Saved}, OnProgress: func(p Progress) {
			if p.Retried != nil {
				early = *p.Retried
			}
		}})
		want := Retried{Saved: f.Saved, StillFailing: stillFailing}
		if !reflect.DeepEqual(early, want) || !reflect.DeepEqual(result.Retried, []Retried{want}) || len(result.Findings) > 0 != stillFailing {
			t.Errorf("got %+v and then %+v, want %+v:\n%s", early, result.Retried, want, describe(result))
		}
	}
}

func TestReplyToARequestThatMayHaveTimedOutCanBeIgnored(t *testing.T) {
	for ordinal, isSuspected := range []bool{false, true} {
		r := searchOf(t, designed(labNode(), func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
			reply := ignoresLaterReplies(n, request, m)
			if request.Op == nodeproto.HeartbeatTimeout { // A retry precedes the heartbeat.
				reply.Messages = slices.Concat(reply.Messages, reply.Messages)
			}
			return reply
		})).start(3, 0)
		r.elect(n1, n2)
		r.sendAgain(n1, n2)
		r.dropSentDuring(func() { r.fireTimer(n2) })
		r.performOnAll(doDeliver, func(m message) bool { return m.to == n2 && m.ref.Ordinal == ordinal })
		r.deliver(n2, n1)
		if found := r.suspicions(); len(found) > 0 != isSuspected {
			t.Errorf("the reply to request %d gave %v", ordinal, found)
		}
	}
}

func TestMisleadingFieldDoesNotFailARequiredPart(t *testing.T) {
	testenv.SkipIfSample(t)
	result := mustCheck(t, Options{NewNode: externaltest.Factory(intercepted(func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
		if reply.Inferred != nil && reply.Inferred.Log != nil { // The field named commitIndex holds the last index of the log.
			reply.Inferred.CommitIndex = new(endOf(reply.Inferred.Log))
		}
	}))})
	isProven := func(f Finding) bool { return f.Kind != SuspectedMistake }
	if len(result.Findings) == 0 || slices.ContainsFunc(result.Findings, isProven) || failsRequire(result) || len(result.Nondeterminism) > 0 {
		t.Error(describe(result))
	}
}

// handlesLate returns a correct design that leaves the messages of one type to a goroutine, which handles them once time passes.
func handlesLate(late raft.MessageType) design {
	return func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
		if request.Op == nodeproto.Receive && m.Type == late {
			n.deferred = append(n.deferred, request)
			return n.ignore()
		}
		if request.Op == nodeproto.Crash {
			n.deferred = nil
		}
		var early nodeproto.Reply
		for request.Op == nodeproto.Tick && len(n.deferred) > 0 {
			reply := n.pass(n.deferred[0])
			early.Applied, early.Messages, n.deferred = append(early.Applied, reply.Applied...), append(early.Messages, reply.Messages...), n.deferred[1:]
		}
		reply := n.pass(request)
		reply.Applied, reply.Messages = append(early.Applied, reply.Applied...), append(early.Messages, reply.Messages...)
		return reply
	}
}

func TestUnfinishedHandlerGetsNoWarning(t *testing.T) {
	for _, late := range []raft.MessageType{raft.RequestVote, raft.RequestVoteReply, raft.AppendEntries, raft.AppendEntriesReply, raft.InstallSnapshot} {
		t.Run(late.String(), func(t *testing.T) {
			if result := judgeRule(t, designed(labNode(), handlesLate(late)), stepsDown); len(result.Findings) > 0 {
				t.Error(describe(result))
			}
		})
	}
}

func TestNodeThatRepliesLateReachesEverySituation(t *testing.T) {
	for _, late := range []raft.MessageType{raft.RequestVote, raft.AppendEntries, raft.InstallSnapshot} {
		t.Run(late.String(), func(t *testing.T) {
			s := newCalibratedSearch(t, designed(labNode(), handlesLate(late)))
			for _, schedule := range s.applicableSchedules() {
				s.play(schedule, s.start(schedule.nodes, 0))
			}
			if s.finish(); failsRequire(&s.result) {
				t.Error(describe(&s.result))
			}
		})
	}
}

func TestBatchedWriteGetsNoWarning(t *testing.T) {
	// A leader may send an entry before it has stored it (diss. §10.2.1). This one stores it with its next input.
	s := newCalibratedSearch(t, designed(labNode(), func(n *designedNode, request *nodeproto.Request, _ *raft.Message) *nodeproto.Reply {
		if last := len(n.history) - 1; request.Op == nodeproto.Crash && n.history[last].Op == nodeproto.Propose {
			n.rewind(last)
		}
		return n.pass(request)
	}))
	r := s.start(3, 0)
	r.elect(n1, n2, n3)
	r.exchange(n1, n2, n3)
	r.propose(n1, 1)
	r.deliver(n1, n2)
	r.reboot(n1)
	s.inspect(r)
	if s.finish(); len(s.suspects) == 0 || len(s.result.Findings) > 0 {
		t.Error(len(s.suspects), describe(&s.result))
	}
}

func TestLabThatSleepsUnderItsLockIsNotAccused(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Setenv(lab.CacheVariable, t.TempDir())
	command, err := lab.Build(t.Context(), labtest.Adapter(t, "leaderNoOp"))
	if err != nil {
		t.Fatal(err)
	}
	command.Env = append(command.Env, labtest.SwitchesVariable+"=sleeps twice")
	s := newCalibratedSearch(t, func() (nodeproto.Node, error) { return process.Start(command) })
	s.crashBetweenWrites()
	for _, schedule := range s.applicableSchedules() {
		if schedule.name == repairsLog || schedule.name == toleratesDelays {
			s.playTargeted(schedule, 0)
		}
	}
	if s.finish(); len(s.result.Findings)+len(s.result.HostFailures) > 0 || !slices.Contains(s.result.Passed, repairsLog) {
		t.Error(describe(&s.result))
	}
}

func TestBusyNodeIsNotSuspected(t *testing.T) {
	r := searchOf(t, mutant(labNode(), func(request *nodeproto.Request, previous, reply *nodeproto.Reply) {
		// A follower has stored an entry and sleeps under its lock, so it has neither answered nor reported its state.
		if request.Op == nodeproto.Receive && endOf(reply.Inferred.Log) > endOf(previous.Inferred.Log) {
			reply.State, reply.Messages = nodeproto.State{}, nil
		}
	})).start(3, 0)
	r.electAndCommit(1, n1, n2, n3)
	if !slices.ContainsFunc(r.steps, r.leavesNodeBusy) {
		t.Fatal("no node was busy")
	}
	if found := r.suspicions(); len(found) > 0 {
		t.Error(narrate(r, found[0]))
	}
	if d := newHistory(r.steps, r.all).findLogMistake(); d.step > 0 {
		t.Error(narrate(r, d))
	}
}

func TestIgnoredTermKeepsItsRuleFromPassing(t *testing.T) {
	testenv.SkipIfSample(t)
	requests := []raft.MessageType{raft.AppendEntries, raft.InstallSnapshot}
	for role, types := range map[string][]raft.MessageType{
		"follower":  requests,
		"candidate": append(requests, raft.RequestVoteReply),
		"leader":    append(requests, raft.AppendEntriesReply, raft.InstallSnapshotReply),
	} {
		for _, ignored := range types {
			t.Run(role+"/"+ignored.String(), func(t *testing.T) {
				result := judgeRule(t, designed(labNode(), func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
					if m.Type == ignored && m.Term > n.term() && n.last.Inferred.Role == role {
						return n.ignore()
					}
					return n.pass(request)
				}), stepsDown)
				// A node may drop any message, so the mistake is not proven.
				isProven := func(f Finding) bool { return f.Kind == IgnoredTerm }
				isAboutTerm := func(f Finding) bool { return f.Cause == ruleCause(raft.RuleStepsDown) }
				if slices.ContainsFunc(result.Findings, isProven) || !slices.ContainsFunc(result.Findings, isAboutTerm) || slices.Contains(result.Passed, stepsDown) {
					t.Error(result.Passed, describe(result))
				}
			})
		}
	}
}

// forgetsVote returns a design that grants a second vote after it has received a message of the given type.
func forgetsVote(cause raft.MessageType) design {
	return func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
		if previous := n.history[len(n.history)-1]; m.Type == raft.RequestVote && m.Term == n.term() && n.knowsLeader && previous.Op == nodeproto.Receive {
			n.rewind(n.saved)
		}
		if n.knowsLeader = m.Type == cause && m.Term == n.term(); m.Type == raft.RequestVote {
			n.saved = len(n.history)
		}
		return n.pass(request)
	}
}

func TestVisibleMistakesKeepTheirRulesFromPassing(t *testing.T) {
	testenv.SkipIfSample(t)
	for name, test := range map[string]struct {
		newNode func() (nodeproto.Node, error)
		rule    string
		kind    Kind
	}{
		"accepts entries without their term": {designed(labNode(), func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
			if m.Type == raft.AppendEntries && m.Term > n.term() && !isLeader(n.last) {
				m.Term = n.term()
				return n.passChanged(request, m)
			}
			return n.pass(request)
		}), stepsDown, IgnoredTerm},
		"a heartbeat clears the vote": {designed(withRules("leaderNoOp"), forgetsVote(raft.AppendEntries)), votesOnce, TwoLeaders},
		"a rejection clears the vote": {designed(labNode(), forgetsVote(raft.RequestVoteReply)), votesOnce, TwoLeaders},
		"a snapshot clears the vote":  {designed(labNode(), forgetsVote(raft.InstallSnapshot)), votesOnce, TwoLeaders},
		"keeps a conflicting suffix": {mutant(labNode(), func(_ *nodeproto.Request, previous, reply *nodeproto.Reply) {
			if old, log := visibleState(previous).Log, reply.Inferred.Log; old != nil && log.Snapshot.Index > 0 && endOf(old) > endOf(log) {
				log.Entries = old.Entries[log.Snapshot.Index-old.Snapshot.Index:]
				eachView(func(v *nodeproto.View) { v.LastLogIndex, v.LastLogTerm = new(endOf(log)), &log.Entries[0].Term })(reply)
			}
		}), sendsSnapshots, WrongLastTerm},
		"acknowledges a request from inside its snapshot": {designed(labNode(), func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
			count, base := len(n.history), n.last.Inferred.Log.Snapshot.Index
			reply := n.pass(request)
			if m.Type == raft.AppendEntries && uint64(m.PrevLogIndex) < base {
				n.rewind(count)
				reply.Inferred, reply.Applied = n.last.Inferred, nil
			}
			return reply
		}), coveredEntries, LostCommit},
	} {
		t.Run(name, func(t *testing.T) {
			result := judgeRule(t, test.newNode, test.rule)
			if slices.Contains(result.Passed, test.rule) || !slices.ContainsFunc(result.Findings, func(f Finding) bool { return f.Kind == test.kind }) {
				t.Error(result.Passed, describe(result))
			}
		})
	}
}

func TestAMiscountedOrForgottenVoteIsBlamedOnItsStep(t *testing.T) {
	repliesWithOldTerm := func(_ *nodeproto.Request, previous, reply *nodeproto.Reply) {
		eachView(func(v *nodeproto.View) {
			if v.Type == "RequestVoteReply" {
				v.Term = previous.State.Term
			}
		})(reply)
	}
	// clearsVote is like forgetsVote, but the node's variables show the mistake.
	clearsVote := func(cause raft.MessageType) design {
		return func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
			reply := forgetsVote(cause)(n, request, m)
			if n.knowsLeader {
				reply.Inferred.VotedFor = new(0)
			}
			return reply
		}
	}
	for _, test := range []struct {
		newNode           func() (nodeproto.Node, error)
		rule, cause, step string
	}{
		{mutant(withRules("leaderNoOp", "countsCurrentVotesOnly"), repliesWithOldTerm), countsVotes, "counted a vote from term", "receives a vote"},
		{designed(withRules("leaderNoOp"), clearsVote(raft.AppendEntries)), votesOnce, "cleared its vote", "AppendEntries"},
		{designed(labNode(), clearsVote(raft.InstallSnapshot)), votesOnce, "cleared its vote", "InstallSnapshot"},
	} {
		result := judgeRule(t, test.newNode, test.rule)
		if !slices.ContainsFunc(result.Findings, func(f Finding) bool {
			return strings.Contains(f.CauseText, test.cause) && strings.Contains(f.Steps[f.FaultyStep-1].Text, test.step)
		}) {
			t.Errorf("no finding says %q about a step with %q:\n%s", test.cause, test.step, describe(result))
		}
	}
}

func TestHeartbeatOfAFollowerIsSuspicious(t *testing.T) {
	r := searchOf(t, mutant(labNode(), func(_ *nodeproto.Request, previous, reply *nodeproto.Reply) {
		if isLeader(previous) && !isLeader(reply) {
			reply.Messages = append(reply.Messages, nodeproto.Message{To: 3, Payload: "{}", View: &nodeproto.View{Type: "AppendEntries", Term: reply.State.Term}})
		}
	})).start(3, 0)
	r.elect(n1, n2)
	r.elect(n2, n1)
	if found := r.suspicions(); len(found) != 1 || found[0].cause != OnlyLeaderReplicates {
		t.Error(found)
	}
}

func TestSuspiciousStepIsPursuedToAViolation(t *testing.T) {
	s := newCalibratedSearch(t, externaltest.Factory(labNode("commitNeedsMajority")))
	s.result.Findings, s.examined = nil, map[string]bool{}
	r := s.start(5, 0)
	r.elect(n1, n2, n3)
	r.commit(1, n1, n2)
	r.replicate(n1, n3, n4, n5) // This repairs the damage.
	s.conclude(targetedSchedule{name: repairsLog}, r)
	if len(r.oracle.problems) > 0 || onlyFinding(t, &s.result).Severity != Violation {
		t.Error(describe(&s.result))
	}
}

func TestCorrectNodesAreNotSuspected(t *testing.T) {
	nodes := map[string]func() (nodeproto.Node, error){"etcd": func() (nodeproto.Node, error) { return etcd.NewWithPreVote(), nil }}
	for _, d := range unusualDesigns {
		nodes[d.name] = designed(withRules(d.on), d.design)
	}
	for name, newNode := range nodes {
		t.Run(name, func(t *testing.T) {
			s := newCalibratedSearch(t, newNode)
			for _, schedule := range s.applicableSchedules() {
				if schedule.needs&longLogs != 0 || !*long && schedule.name != stepsDown && schedule.name != votesOnce {
					continue
				}
				r := s.start(schedule.nodes, 0)
				schedule.play(r)
				for _, ending := range r.endings(schedule) {
					if found := ending.suspicions(); len(found) > 0 && !ending.isReconfigured {
						t.Fatal(narrate(ending, found[0]))
					}
				}
			}
		})
	}
}

func TestMisreadStateRaisesNoSuspicion(t *testing.T) {
	for name, test := range map[string]struct {
		misread func(*nodeproto.Reply)
		want    misreadings
	}{
		"nothing":         {conventions["usual"], misreadings{}},
		"indexes from 0":  {conventions["indexes from 0"], misreadings{}},
		"no entries":      {eachView(func(v *nodeproto.View) { v.Entries = nil }), misreadings{entries: true}},
		"nested position": {eachView(func(v *nodeproto.View) { v.LastLogIndex = nil }), misreadings{snapshots: true}},
		"placeholder": {func(reply *nodeproto.Reply) {
			if log := reply.Inferred.Log; log.Snapshot.Index > 0 {
				log.Entries = slices.Insert(log.Entries, 0, nodeproto.Entry{Term: log.Snapshot.Term})
				log.Snapshot.Index--
			}
		}, misreadings{compactedLog: true}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newCalibratedSearch(t, mutant(labNode(), func(_ *nodeproto.Request, _, reply *nodeproto.Reply) { test.misread(reply) }))
			if s.misread != test.want {
				t.Errorf("calibration found %+v, want %+v", s.misread, test.want)
			}
			for _, schedule := range s.applicableSchedules() {
				if schedule.name == lateSnapshots {
					s.playTargeted(schedule, 0)
				}
			}
			if len(s.suspects) > 0 {
				t.Error(s.suspects)
			}
		})
	}
}

func TestRetriedVoteRequestMayPredateTheSnapshot(t *testing.T) {
	for _, term := range []uint64{0, 1} {
		r := searchOf(t, mutant(labNode(), func(_ *nodeproto.Request, _, reply *nodeproto.Reply) {
			if reply.Inferred.Log.Snapshot.Index > 0 && !isLeader(reply) {
				retry := &nodeproto.View{Type: "RequestVote", Term: &term, LastLogTerm: new(uint64)}
				reply.Messages = append(reply.Messages, nodeproto.Message{To: 2, Payload: "{}", View: retry})
			}
		})).start(3, 0)
		r.elect(n1, n2, n3)
		holdSnapshot(r)
		r.release(n1, n3)
		if r.fireTimer(n3); r.oracle.Nodes[n3].Installed == 0 || len(r.oracle.problems) > 0 {
			t.Error(term, r.oracle.Nodes[n3], r.oracle.problems)
		}
	}
}

func TestUnfinishedWriteMayBeLostInACrash(t *testing.T) {
	for _, paused := range [][]nodeproto.Pause{nil, {{Goroutine: "Snapshot"}}} {
		r := searchOf(t, mutant(labNode(), func(request *nodeproto.Request, _, reply *nodeproto.Reply) {
			if request.Op == nodeproto.TakeSnapshot {
				reply.Paused = paused
			} else if request.Op == nodeproto.Restart { // The node had stored its entry and its snapshot in memory only.
				reply.Inferred.Log = &nodeproto.Log{}
			}
		})).start(3, 0)
		r.electAndCommit(1, n1, n2)
		r.snapshot(n2)
		r.reboot(n2)
		if found := r.suspicions(); (len(found) == 0) != (paused != nil) {
			t.Error(paused, found)
		}
	}
}

func TestLateRejectionThatLowersTheTermIsFound(t *testing.T) {
	result := judgeRule(t, mutant(labNode(), func(request *nodeproto.Request, previous, reply *nodeproto.Reply) {
		var m raft.Message
		if json.Unmarshal([]byte(request.Payload), &m) == nil && m.Type == raft.AppendEntriesReply && termOf(reply) > termOf(previous) && !isLeader(previous) {
			reply.State.Term = new(termOf(previous) - 1)
		}
	}), stepsDown)
	if !slices.ContainsFunc(result.Findings, func(f Finding) bool { return f.Kind == TermDecreased }) {
		t.Error(describe(result))
	}
}
