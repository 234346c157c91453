package bugfinder

import (
	"slices"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder/lab"
	"raftplay/cmd/internal/bugfinder/lab/labtest"
	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// missEntries makes N-3 miss entries and the election of N-2.
func missEntries(r *run) {
	r.electAndCommit(2, n1, n2)
	r.elect(n2, n1)
}

// missSnapshot makes N-3 miss entries that the other nodes compact.
func missSnapshot(r *run) {
	r.electAndCommit(2, n1, n2)
	r.snapshot(n1, n2)
	r.elect(n2, n1)
}

// keepConflicts leaves N-3 with a long log that conflicts with that of N-2, the leader.
func keepConflicts(r *run) {
	r.elect(n3, n1)
	r.propose(n3, 5)
	r.electAndCommit(1, n1, n2)
	r.elect(n2, n1)
}

// loseAcknowledgedEntry delivers a delayed request to N-2 after it has acknowledged a later entry.
func loseAcknowledgedEntry(r *run) {
	r.elect(n1, n2)
	r.hold(n1, n2, appendRequest)
	r.propose(n1, 1)
	r.sendEntries(n1, n2)
	r.release(n1, n2)
}

// blamedStall plays a schedule and a liveness check that must fail. It returns the diagnosis and the description of its step.
func blamedStall(t *testing.T, newNode func() (nodeproto.Node, error), play func(*run)) (d diagnosis, step string) {
	t.Helper()
	r := newCalibrated(t, newNode).start(3, 1)
	play(r)
	r.impatience = repeatImpatience
	if r.heal(Move{}); r.findStall() == nil {
		t.Fatalf("got %+v and the error %v, want a stall", r.oracle.problems, r.err)
	}
	if d = diagnose(r.stepsBefore(r.findStall()), r.all, r.findStall()); d.step > 0 {
		step = describeStep(&r.steps[d.step-1])
	}
	return d, step
}

func TestAStallIsBlamedOnTheNodeThatCouldHaveMadeProgress(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Setenv(lab.CacheVariable, t.TempDir())
	built, err := lab.Build(t.Context(), labtest.TinyKV(t))
	if err != nil {
		t.Fatal(err)
	}
	for switches, test := range map[string]struct {
		play  func(*run)
		cause Cause
		step  string // step is a part of the faulty step, or empty if no step may be blamed.
	}{
		"ignoresRejections":                  {missEntries, LogBacktracking, "N-2 receives a rejection"},
		"stopsAtCommitIndex":                 {missEntries, LogBacktracking, "N-2 receives a rejection"},
		"misreadsHint":                       {missEntries, LogBacktracking, "N-2 receives a rejection"},
		"resetsNextIndex retriesAtHeartbeat": {missEntries, LogBacktracking, "N-2 waits"},
		"probesInsteadOfSnapshot":            {missSnapshot, SendsSnapshot, "receives a rejection"},
		"withholdsSnapshot":                  {missSnapshot, SendsSnapshot, "receives a rejection"},
		"sendsCurrentTerm":                   {func(r *run) { r.electAndCommit(2, n1, n2, n3); r.elect(n2, n1) }, SendsOwnLog, "N-2"},
		"ignoresVotes":                       {func(*run) {}, CountsGrantedVotes, "receives a vote"},

		"rejectsEarlierTerms":              {func(r *run) { r.electAndCommit(2, n1, n2, n3); r.elect(n2, n1) }, AcceptsMatchingLog, "receives AppendEntries"},
		"hintsBeyondRequest":               {missEntries, ConflictHint, "N-3 receives AppendEntries"},
		"storesOneEntry ignoresRejections": {func(r *run) { r.elect(n1, n2); r.propose(n1, 3) }, StoresAtIndex, "and accepts"},
		"needsLongerLog":                   {func(*run) {}, GrantsVote, "receives RequestVote"},
		"votesWithOldTerm":                 {func(*run) {}, RepliesWithTerm, "receives RequestVote"},

		"hintsEndOfLog": {keepConflicts, LogBacktracking, ""},
	} {
		t.Run(switches, func(t *testing.T) {
			command := built
			command.Env = append(slices.Clip(built.Env), labtest.SwitchesVariable+"="+switches)
			d, step := blamedStall(t, func() (nodeproto.Node, error) { return process.Start(command) }, test.play)
			t.Log(step, d.text)
			isUndecided := step == "" && strings.Contains(d.text, "cannot tell")
			if d.cause != test.cause || !strings.Contains(step, test.step) || isUndecided != (test.step == "") {
				t.Errorf("got %s in the step %q: %s", d.cause, step, d.text)
			}
		})
	}
}

// Each leader here ignores rejections, so the blame depends only on what the follower shows.
func TestARejectionIsJudgedOnlyByWhatTheRunShows(t *testing.T) {
	hinting := func(detail string) func(*nodeproto.Reply) {
		return func(reply *nodeproto.Reply) {
			for i, m := range reply.Messages {
				if m.View.Type == "AppendEntriesReply" && !*m.View.OK {
					reply.Messages[i].Detail = detail
				}
			}
		}
	}
	const leader, follower = "N-2 receives a rejection", "N-3 receives AppendEntries"
	for name, test := range map[string]struct {
		show  func(*nodeproto.Reply)
		cause Cause
		step  string
	}{
		"a hidden log":                  {conventions["hidden log"], LogBacktracking, leader},
		"indexes from 0":                {conventions["indexes from 0"], LogBacktracking, leader},
		"no term in replies":            {conventions["no term in replies"], RepliesWithTerm, ""},
		"a right hint beside a length":  {hinting("XTerm=1 XIndex=1 XLen=6"), LogBacktracking, leader},
		"a hint with the leader's term": {hinting("XTerm=2 XIndex=1 XLen=6"), ConflictHint, follower},
		"a wrong hint beside an echo":   {hinting("PrevLogIndex=1 ConflictIndex=3 ConflictTerm=-1"), ConflictHint, follower},
		"a conflict at the end":         {hinting("ConflictIndex=6"), ConflictHint, follower},
		"only a length":                 {hinting("XLen=6"), LogBacktracking, ""},
	} {
		t.Run(name, func(t *testing.T) {
			node := intercepted(func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) { test.show(reply) })
			d, step := blamedStall(t, retrying(node, false, false), keepConflicts)
			if d.cause != test.cause || !strings.HasPrefix(step, test.step) || (step == "") != (test.step == "") {
				t.Errorf("got %s in the step %q: %s", d.cause, step, d.text)
			}
		})
	}
}

func TestALeaderThatIgnoresTheReplyToItsSnapshotIsBlamed(t *testing.T) {
	d, step := blamedStall(t, rewriting(labNode(), func(m *raft.Message, _ *nodeproto.State) bool { return m.Type != raft.InstallSnapshotReply }), missSnapshot)
	if d.cause != AdvancesAfterSnapshot || !strings.HasPrefix(step, "N-2 receives InstallSnapshotReply") {
		t.Errorf("got %s in the step %q: %s", d.cause, step, d.text)
	}
}

// The follower rejects the entry that follows its new snapshot once, and the leader then sends the snapshot forever.
func TestARepeatedSnapshotIsBlamedOnTheWrongRejectionBeforeIt(t *testing.T) {
	hasRejected := false
	d, step := blamedStall(t, rewriting(labNode(), func(m *raft.Message, state *nodeproto.State) bool {
		if m.Type == raft.AppendEntries && m.To == n3 && state.Log.Snapshot.Index > 0 {
			m.PrevLogTerm, hasRejected = m.PrevLogTerm+1, true
		}
		return m.Type != raft.InstallSnapshotReply || !hasRejected
	}), missSnapshot)
	if d.cause != AcceptsMatchingLog || !strings.HasPrefix(step, "N-3 receives AppendEntries") {
		t.Errorf("got %s in the step %q: %s", d.cause, step, d.text)
	}
}

// The leader sends a copy of each request with an earlier term first, and the follower is right to reject that copy.
func TestTheRejectionOfAnEarlierTermIsNotBlamed(t *testing.T) {
	d, step := blamedStall(t, func() (nodeproto.Node, error) {
		node, err := retrying(labNode(), false, false)()
		return wrapped{node, func(request *nodeproto.Request) (*nodeproto.Reply, error) {
			reply, err := node.Handle(request)
			for _, m := range slices.Clone(reply.Messages) {
				if v := *m.View; v.Type == "AppendEntries" && *v.Term == 2 {
					v.Term = new(uint64(1))
					m.View, m.Payload = &v, strings.Replace(m.Payload, `"Term":2`, `"Term":1`, 1)
					reply.Messages = slices.Insert(reply.Messages, 0, m)
				}
			}
			return reply, err
		}}, err
	}, missEntries)
	if d.cause != LogBacktracking || !strings.HasPrefix(step, "N-2 receives a rejection") {
		t.Errorf("got %s in the step %q: %s", d.cause, step, d.text)
	}
}

// The leader does not back up below matchIndex, and the follower's rejection is right for the log that it has left.
func TestAStallAfterTheLossOfAnAcknowledgedEntryIsBlamedOnTheLoss(t *testing.T) {
	d, step := blamedStall(t, retrying(labNode("keepsMatchingEntries"), false, false), loseAcknowledgedEntry)
	if d.cause != ruleCause(raft.RuleKeepsMatchingEntries) || !strings.HasSuffix(step, "accepts it.") {
		t.Errorf("got %s in the step %q: %s", d.cause, step, d.text)
	}
}

func TestAStallWithTheCauseOfAKnownFindingIsListedAsItsSymptom(t *testing.T) {
	s := newCalibrated(t, retrying(labNode("keepsMatchingEntries"), false, false))
	cause := ruleCause(raft.RuleKeepsMatchingEntries)
	s.addFinding(&Finding{ID: string(cause), Cause: cause, Kind: LostCommit, Severity: Violation})
	r := s.start(3, 1)
	loseAcknowledgedEntry(r)
	r.checkLiveness(raft.None)
	s.collectFindings(r)
	if f := onlyFinding(t, &s.result); f.Kind != LostCommit || !f.hasSymptom(NoCommit) {
		t.Errorf("got %s with the other symptoms %v", f.Kind, f.OtherSymptoms)
	}
}
