package bugfinder

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// rejectingCovered returns followers that reject a prevLogIndex inside their snapshot, and leaders that repeat the request at once.
func rejectingCovered() (nodeproto.Node, error) {
	var snapshot uint64
	var last [raft.MaxNodes + 1]nodeproto.Message
	node, _ := rewriting(labNode(), func(m *raft.Message, state *nodeproto.State) bool {
		if snapshot = state.Log.Snapshot.Index; m.Type == raft.AppendEntries && uint64(m.PrevLogIndex) < snapshot {
			m.PrevLogIndex += 1000
		}
		return true
	})()
	const rejection = "covered"
	return wrapped{node, func(request *nodeproto.Request) (*nodeproto.Reply, error) {
		if request.Payload == rejection {
			reply, err := node.Handle(&nodeproto.Request{Op: nodeproto.Lost})
			if sent := last[request.From]; isLeader(reply) && sent.View != nil && *sent.View.Term == termOf(reply) {
				reply.Messages = []nodeproto.Message{sent}
			}
			return reply, err
		}
		reply, err := node.Handle(request)
		if request.Op == nodeproto.Start || request.Op == nodeproto.Restart {
			clear(last[:])
		}
		for i, m := range reply.Messages {
			if m.View.Type == "AppendEntries" {
				last[m.To] = m
			} else if m.View.Type == "AppendEntriesReply" && !*m.View.OK && snapshot > 0 {
				reply.Messages[i].Payload = rejection
			}
		}
		return reply, err
	}}, nil
}

func isOmitted(result *Result, text string) bool {
	return slices.ContainsFunc(result.NotChecked, func(o Omission) bool { return strings.Contains(o.String(), text) })
}

func TestAStallDoesNotEndThePlan(t *testing.T) {
	testenv.SkipIfSample(t)
	result := mustCheck(t, Options{NewNode: rejectingCovered, Course: MIT})
	if !slices.ContainsFunc(result.Findings, func(f Finding) bool { return f.Cause == SnapshotIndexing && len(f.Steps) < 25 }) ||
		isOmitted(result, endedEarly) || isOmitted(result, coveredEntries) || slices.Contains(result.Passed, coveredEntries) {
		t.Error(result.Steps, describe(result))
	}
}

func TestAnInterruptionDoesNotHideAMissingCapability(t *testing.T) {
	unchanged := mutant(labNode(), func(_ *nodeproto.Request, _, _ *nodeproto.Reply) {})
	result := checkUntil(t, Options{NewNode: unchanged, Course: MIT, Required: []Part{reads}}, begins(Targeted))
	if !isOmitted(result, endedEarly) || !isOmitted(result, "do not declare the capability") {
		t.Error(result.NotChecked)
	}
}

func TestAKnownStallIsCheap(t *testing.T) {
	testenv.SkipIfSample(t)
	s := newCalibrated(t, retrying(labNode(), true, false))
	stall := func() (cost int) {
		r, before := s.start(3, 1), s.result.Steps
		r.electAndCommit(2, n1, n2)
		r.elect(n2, n1)
		r.replicate(n2, n3)
		r.checkLiveness(raft.None)
		s.collectFindings(r)
		return s.result.Steps - before
	}
	if first, second := stall(), stall(); first > 6*stuckSteps || second > stuckSteps/2 || len(s.result.Findings) != 1 {
		t.Error(first, second, describe(&s.result))
	}
}

func TestAnElectionAtBootIsNotPersistence(t *testing.T) {
	result := mustCalibrate(t, Options{Course: MIT, NewNode: func() (nodeproto.Node, error) {
		node := externaltest.New(labNode("persistsTerm", "persistsVote", "persistsLog"))
		return wrapped{node, func(request *nodeproto.Request) (*nodeproto.Reply, error) {
			reply, err := node.Handle(request)
			if request.Op == nodeproto.Start || request.Op == nodeproto.Restart {
				campaign, _ := node.Handle(&nodeproto.Request{Op: nodeproto.ElectionTimeout})
				reply.State, reply.Inferred, reply.Messages = campaign.State, campaign.Inferred, campaign.Messages
			}
			return reply, err
		}}, nil
	}})
	if !result.Features.Replication || result.Features.Persistence || len(result.Findings) > 0 {
		t.Error(result.Features, describe(result))
	}
}

func TestAStallIsNotBlamedOnMissingSnapshots(t *testing.T) {
	testenv.SkipIfSample(t)
	result := mustCalibrate(t, Options{Course: MIT, NewNode: func() (nodeproto.Node, error) {
		node, err := rewriting(labNode(), func(m *raft.Message, state *nodeproto.State) bool {
			return m.Type != raft.AppendEntries || len(state.Log.Entries) > 0 || len(m.Entries)+int(m.PrevLogIndex) < calibrationCommands
		})()
		return ignorer{node, nodeproto.TakeSnapshot}, err
	}})
	if len(result.Findings) == 0 || !isOmitted(result, "seem not to be implemented") {
		t.Error(describe(result))
	}
}

func TestUncheckedRulesAndPartsAreNamed(t *testing.T) {
	result := checkUntil(t, Options{NewNode: externaltest.Factory(labNode()), Course: TinyKV}, begins(Targeted))
	if !slices.Contains(result.NotChecked, Omission{Part: AllParts, What: commitsOwnTerm, Reason: endedEarly, IsRule: true}) ||
		!isOmitted(result, "schedules for membership") || !isOmitted(result, "schedules for transfer") {
		t.Error(describe(result))
	}
}

func TestAHostFailureInATargetedScheduleMakesTheCheckIncomplete(t *testing.T) {
	s := newCalibrated(t, externaltest.Factory(labNode()))
	r := s.start(3, 1)
	r.err = errors.New("broken pipe")
	if s.conclude(targetedSchedules[0], r); !s.result.Abandoned {
		t.Error(describe(&s.result))
	}
}

func TestAStallWithIndexesFromZeroIsDescribedFromOne(t *testing.T) {
	fromZero := intercepted(func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) { conventions["indexes from 0"](reply) })
	r := newCalibrated(t, retrying(fromZero, false, false)).start(3, 1)
	r.electAndCommit(2, n1, n2)
	r.elect(n2, n1)
	r.heal(Move{})
	p := r.findStall()
	steps := r.describeSteps(p)
	if i := slices.IndexFunc(steps, func(s Step) bool { return s.Repeats }); !strings.Contains(steps[i].Text, "entries 3 to") ||
		!strings.Contains(p.stall.text, "prevLogIndex 2,") {
		t.Error(steps[i].Text, p.stall.text)
	}
}

func TestNoRulePassesBeforeThePlanHasEnded(t *testing.T) {
	var finished []Phase
	result := checkUntil(t, Options{NewNode: externaltest.Factory(labNode()), Required: Parts}, func(p Progress) bool {
		if p.Fraction == 1 {
			finished = append(finished, p.Phase)
		}
		return p.Phase == Probes
	})
	if want := []Phase{Calibrating, Targeted, Endings}; !slices.Equal(finished, want) {
		t.Errorf("the phases %q have finished, want %q", finished, want)
	}
	for _, what := range []string{string(Probes), string(Pauses), keepsLog, stepsDown} {
		isListed := func(o Omission) bool { return o.What == what && o.Part == AllParts && o.Reason == endedEarly }
		if slices.Contains(result.Passed, what) || !slices.ContainsFunc(result.NotChecked, isListed) {
			t.Errorf("%q is not listed as unchecked:\n%s", what, describe(result))
		}
	}
	if want := elections | replication | persistence | snapshots; result.Unchecked != want {
		t.Errorf("the unchecked parts are %b, want %b", result.Unchecked, want)
	}
}

func TestRandomSchedulesRunOnlyOnRequest(t *testing.T) {
	s := newCalibrated(t, externaltest.Factory(labNode()))
	for _, steps := range []int{0, 500} {
		before := s.result.Steps
		s.opts.RandomSteps = steps
		s.runRandom()
		if spent := s.result.Steps - before; spent < steps || spent > 10*steps {
			t.Errorf("a random search of %d steps took %d", steps, spent)
		}
	}
}

func TestANodeThatKeepsHangingEndsTheCheck(t *testing.T) {
	node, hangs, isHanging := labNode(), 0, false
	node.Intercept = func(_ int, request *nodeproto.Request, _ *nodeproto.Reply) error {
		if isHanging && request.Op == nodeproto.Receive {
			hangs++
			return nodeproto.ErrHung
		}
		return nil
	}
	result := mustCheck(t, Options{NewNode: externaltest.Factory(node), OnProgress: func(p Progress) { isHanging = p.Phase != Calibrating }})
	if hangs != 3 || !result.Abandoned {
		t.Errorf("the check ended after %d hangs, want 3:\n%s", hangs, describe(result))
	}
}
