package bugfinder

import (
	"testing"

	"raftplay/raft"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// newFloodingNode returns a node that applies nothing and, as the leader, answers every message by
// sending its last message again.
func newFloodingNode() (nodeproto.Node, error) {
	var last []nodeproto.Message
	return externaltest.New(externaltest.Options{Opaque: true, Intercept: func(_ int, request *nodeproto.Request, reply *nodeproto.Reply) error {
		reply.Applied = nil
		switch {
		case !isLeader(reply):
			last = nil
		case len(reply.Messages) > 0:
			last = []nodeproto.Message{reply.Messages[0]}
		case request.Op == nodeproto.Receive:
			reply.Messages = append(reply.Messages, last...)
		}
		return nil
	}}), nil
}

func TestAFloodShrinksToAShortRunAtLittleCost(t *testing.T) {
	testenv.SkipIfSample(t)
	s := &search{ctx: t.Context(), opts: Options{Name: "flood", NewNode: newFloodingNode}, canTick: true,
		examined: map[string]bool{}, shrunk: map[Kind]int{}, result: Result{Features: Features{Elections: true, Replication: true}}}
	var err error
	if s.impl, err = s.open(); err != nil {
		t.Fatal(err)
	}
	defer s.close(s.impl)
	r := s.start(3, 1)
	r.fireTimer(1)
	r.deliverUntil(func(message) bool { return true }, 2000, nil)
	r.checkLiveness(raft.None)
	before := s.result.Steps
	s.collectFindings(r)
	if len(s.result.Findings) != 1 {
		t.Fatalf("got %d findings and the failures %q, want one finding", len(s.result.Findings), s.result.HostFailures)
	}
	// The stall is repeated in three other orders and on fresh nodes.
	if f, cost := s.result.Findings[0], s.result.Steps-before; f.OriginalSteps < 2000 || len(f.Steps) > 25 || cost > 9*stuckSteps {
		t.Errorf("%q was reduced from %d to %d steps in %d actions", f.Title, f.OriginalSteps, len(f.Steps), cost)
	}
}

func TestAStallShrinksAfterItsElectionHasJoinedTheSchedule(t *testing.T) {
	s := newCalibrated(t, externaltest.Factory(intercepted(func(_ int, _ *nodeproto.Request, reply *nodeproto.Reply) {
		reply.Applied = nil
	})))
	r := s.start(3, 1)
	r.reboot(n1) // The stall does not need this.
	r.checkLiveness(raft.None)
	p := r.findStall()
	if p == nil || p.stall.election == 0 || r.steps[0].Do != doCrash {
		t.Fatalf("got %+v, want a crash and a stall that follows an election", r.oracle.problems)
	}

	if shrunk, _ := s.shrink(r, p); countMoves(shrunk.Moves, doCrash) > 0 {
		t.Errorf("the schedule still has its needless crash: %+v", shrunk.Moves)
	}
}
