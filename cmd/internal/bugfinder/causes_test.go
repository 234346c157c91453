package bugfinder

import (
	"fmt"
	"strings"
	"testing"

	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
)

func TestRaceIsNotMergedWithABugThatNeedsNoPause(t *testing.T) {
	for _, test := range []struct {
		kind Kind
		a, b Cause
	}{{StaleSnapshot, "ignoresOldSnapshots", AppliesInOrder}, {ApplyOrder, AppliesInOrder, SerializesApplies}, {LostCommit, "keepsMatchingEntries", ""}} {
		for isRace, want := range map[bool]int{false: 1, true: 2} {
			s := &search{}
			s.addFinding(&Finding{ID: string(test.a), Kind: test.kind, Cause: test.a, Saved: Saved{ID: string(test.a)}})
			s.addFinding(&Finding{ID: string(test.b), Kind: test.kind, Cause: test.b, Saved: Saved{ID: string(test.b)}, isRace: isRace})
			if got := len(s.result.Findings); got != want {
				t.Errorf("%v with isRace %t: got %d findings, want %d", test, isRace, got, want)
			}
		}
	}
}

func TestSecondVoteForTheWinnerIsHarmless(t *testing.T) {
	for hasWon, want := range map[bool]int{true: 0, false: 1} {
		r := searchOf(t, externaltest.Factory(labNode("votesOncePerTerm"))).start(3, 0)
		if r.fireTimer(n1, n3); hasWon {
			r.exchange(n1, n2)
		}
		r.deliver(n1, n3)
		if d := newHistory(r.steps, r.all).findElectionMistake(1); len(r.oracle.problems) != want || min(d.step, 1) != want {
			t.Error(r.oracle.problems, narrate(r, d))
		}
	}
}

func TestOnlyALongDelayIsBeyondTheCourse(t *testing.T) {
	for heartbeatMs, want := range map[int64]int{10: 0, 100: 1} {
		s := searchOf(t, externaltest.Factory(intercepted(func(_ int, request *nodeproto.Request, reply *nodeproto.Reply) {
			if request.Op == nodeproto.HeartbeatTimeout {
				reply.ElapsedMs = heartbeatMs
			}
		})))
		s.opts.Course = MIT
		r := s.start(3, 0)
		r.elect(n1, n2)
		r.fireTimer(n1, n1)
		r.deliver(n1, n2)
		if got := r.conditionsBeyondCourse(&problem{step: len(r.steps)}); len(got) != want {
			t.Errorf("heartbeats every %d ms: got %q", heartbeatMs, got)
		}
	}
}

func TestStateThatWasNeverStoredIsNotBlamedOnTheRestart(t *testing.T) {
	grantTwice := func(r *run) {
		r.fireTimer(n1, n3)
		r.deliver(n1, n2)
		r.reboot(n2)
		r.deliver(n3, n2)
	}
	voteForItself := func(r *run) {
		r.fireTimer(n2, n3)
		r.reboot(n2)
		r.deliver(n3, n2)
	}
	for _, test := range []struct {
		rule, part, step string
		play             func(*run)
	}{
		{"persistsVote", "vote", "N-2 receives RequestVote", grantTwice},
		{"persistsVote", "vote", "N-2 times out", voteForItself},
		{"persistsTerm", "term", "N-2 times out", func(r *run) { r.fireTimer(n2); r.reboot(n2) }},
		{"persistsLog", "log", "N-2 receives AppendEntries", func(r *run) { r.electAndCommit(1, n1, n2); r.reboot(n2); r.electAndCommit(1, n2, n3) }},
	} {
		for isStored, want := range map[bool]string{false: test.step, true: "N-2 restarts"} {
			s := searchOf(t, externaltest.Factory(func() externaltest.Options {
				node := labNode(test.rule)
				node.Intercept = func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) error {
					disk := map[string]any{"term": termOf(reply), "vote": *reply.Inferred.VotedFor, "log": *reply.Inferred.Log}
					if !isStored {
						delete(disk, test.part)
					}
					if !isStored && test.part == "term" {
						delete(disk, "vote")
					}
					reply.StoredHash = fmt.Sprint(disk)
					return nil
				}
				return node
			}()))
			r := s.start(3, 0)
			test.play(r)
			s.collectFindings(r)
			if f := onlyFinding(t, &s.result); f.Cause != Cause(test.rule) || !strings.HasPrefix(f.Steps[f.FaultyStep-1].Text, want) {
				t.Errorf("want %q, got:\n%s", want, describe(&s.result))
			}
		}
	}
}

func TestCauseSaysMoreThanItsStep(t *testing.T) {
	onSnapshot := func(change func(previous, reply *nodeproto.Reply)) func(*nodeproto.Request, *nodeproto.Reply, *nodeproto.Reply) {
		return func(_ *nodeproto.Request, previous, reply *nodeproto.Reply) {
			if len(reply.Applied) > 0 && reply.Applied[0].Snapshot != nil {
				change(previous, reply)
			}
		}
	}
	install := func(r *run) {
		r.electAndCommit(2, n1, n2)
		r.snapshot(n1)
		r.sendSnapshot(n1, n3)
		r.release(n1, n3)
		r.perform(Move{Do: doTick, Node: n3, Amount: nodeproto.ProbeMs})
	}
	for want, test := range map[string]struct {
		change func(request *nodeproto.Request, previous, reply *nodeproto.Reply)
		play   func(*run)
	}{
		"holds a lock while it waits for a channel send": {onSnapshot(func(_, reply *nodeproto.Reply) {
			reply.Fault = &nodeproto.Fault{Kind: nodeproto.Deadlock}
			reply.Waiting = []nodeproto.Wait{{On: "a lock"}, {On: "a channel send", HoldsLock: true}}
		}), install},
		"the command at index 1, which a paused goroutine held while the snapshot through index 2 overtook it": {
			func(request *nodeproto.Request, _, reply *nodeproto.Reply) {
				if request.Op == nodeproto.Tick {
					reply.Applied = []nodeproto.Applied{{Index: 1}}
					return
				}
				reply.Paused = []nodeproto.Pause{{Goroutine: "the applier"}}
			}, install},
		"returned index 1 for this command": {func(_ *nodeproto.Request, _, reply *nodeproto.Reply) {
			if reply.Accepted != nil {
				reply.Accepted.Index = *reply.Inferred.CommitIndex + 1
			}
		}, func(r *run) { r.electAndCommit(2, n1, n2) }},
	} {
		r := searchOf(t, mutant(labNode(), test.change)).start(3, 0)
		if test.play(r); len(r.oracle.problems) == 0 {
			t.Fatal("no problem in ", narrate(r, diagnosis{}), r.err)
		}
		if d := diagnose(r.stepsBefore(&r.oracle.problems[0]), r.all, &r.oracle.problems[0]); d.cause == "" || !strings.Contains(d.text, want) {
			t.Errorf("want %q, got %s", want, narrate(r, d))
		}
	}
}

func TestDuplicatedMessageKeepsItsDiagnosis(t *testing.T) {
	leader := &nodeproto.Reply{State: nodeproto.State{Role: "leader", Term: new(uint64(1)), Configuration: &nodeproto.Configuration{Voters: []int{1, 2}},
		Log: &nodeproto.Log{Snapshot: nodeproto.Position{Index: 2}}}}
	follower := &nodeproto.Reply{State: nodeproto.State{Configuration: &nodeproto.Configuration{Voters: []int{1, 2, 3}}, Log: leader.State.Log}}
	steps := []step{
		{Move: Move{ID: 1, Do: doPropose}, node: n3, after: &nodeproto.Reply{State: nodeproto.State{Term: new(uint64(2))}, Applied: []nodeproto.Applied{{Index: 3}}}},
		{Move: Move{ID: 2, Do: doRead}, node: n2, request: &nodeproto.Request{Op: nodeproto.Read, ReadID: "r"}},
		{Move: Move{ID: 3, Do: doTimer}, node: n1, before: leader, after: leader},
		{Move: Move{ID: 4, Do: doDuplicate, Message: MessageRef{Origin: 3}}},
		{Move: Move{ID: 5, Do: doDeliver, Message: MessageRef{Origin: 4}}, node: n2, after: follower,
			before: &nodeproto.Reply{State: nodeproto.State{Configuration: follower.State.Configuration}}},
	}
	if d := findReadMistake(steps, &problem{step: 5, related: 1, readID: "r"}); d.step != 3 {
		t.Errorf("the stale read: got %+v", d)
	}
	if d := checkKeptConfiguration(steps, &steps[4]); d.step != 5 {
		t.Errorf("the kept voters: got %+v", d)
	}
}

func TestNextIndexFromZeroIsDescribedFromOne(t *testing.T) {
	r := searchOf(t, mutant(labNode("countsCurrentAcksOnly"), func(request *nodeproto.Request, previous, reply *nodeproto.Reply) {
		panicsOnBadNextIndex(request, &nodeproto.Reply{}, reply)
		conventions["indexes from 0"](reply)
	})).start(5, 0)
	reelectWithAck(r, true)
	h := newHistory(r.steps, r.all)
	for s := range h.inputs {
		if d := h.traceNextIndex(s, true, true); strings.Contains(d.text, "to 4, although its own log ends at index 2 (counting from 1") {
			return
		}
	}
	t.Error(narrate(r, diagnosis{}))
}
