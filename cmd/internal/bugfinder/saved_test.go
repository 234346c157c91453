package bugfinder

import (
	"slices"
	"testing"

	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

func TestASavedFindingIsFixedOnlyIfItsScheduleStillTestsIt(t *testing.T) {
	saved := onlyFinding(t, checkUntilViolation(t, externaltest.Factory(labNode("persistsVote")))).Saved
	withoutRestarts, withPreVote := labNode("persistsVote"), labNode("persistsVote")
	withoutRestarts.Capabilities = []nodeproto.Capability{nodeproto.CanTick}
	withPreVote.Rules.PreVote = true
	restarted := map[int]bool{}
	panicking := intercepted(func(id int, request *nodeproto.Request, reply *nodeproto.Reply) {
		if restarted[id] && request.Op == nodeproto.Receive && len(reply.Messages) == 1 && reply.Messages[0].View.Type == "RequestVoteReply" &&
			!*reply.Messages[0].View.OK {
			reply.Fault = &nodeproto.Fault{Kind: nodeproto.Panic}
		}
		restarted[id] = request.Op == nodeproto.Restart || restarted[id] && request.Op != nodeproto.Start
	})
	for _, c := range []struct {
		node         externaltest.Options
		stillFailing bool
		doubt        string
	}{
		{labNode(), false, ""},
		{labNode("persistsVote"), true, ""},
		{withoutRestarts, false, "its schedule needs persistence, which could not be checked"},
		{withPreVote, false, "the nodes no longer follow its schedule"},
		{panicking, false, "its schedule now ends in another finding"},
	} {
		var first *Retried
		mustCalibrate(t, Options{NewNode: externaltest.Factory(c.node), Saved: []Saved{saved}, OnProgress: func(p Progress) {
			if p.Retried != nil {
				first = p.Retried
			} else if first == nil && p.Phase != Calibrating && p.Phase != Retrying {
				t.Errorf("the phase %q began before the saved schedule was reported", p.Phase)
			}
		}})
		if first.StillFailing != c.stillFailing || first.Doubt != c.doubt {
			t.Errorf("got %v and %q, want %v and %q", first.StillFailing, first.Doubt, c.stillFailing, c.doubt)
		}
	}
}

func TestARequiredPartIsListedUnlessItWasChecked(t *testing.T) {
	testenv.SkipIfSample(t)
	limited := labNode()
	limited.Capabilities = []nodeproto.Capability{nodeproto.CanTick}
	result := mustCheck(t, Options{NewNode: externaltest.Factory(limited), Required: Parts})
	checked := slices.DeleteFunc(slices.Clone(Parts), func(p Part) bool {
		return slices.ContainsFunc(result.NotChecked, func(o Omission) bool { return o.Affects(p) })
	})
	if want := Parts[:2]; !slices.Equal(checked, want) {
		t.Errorf("the check covered %v, want %v:\n%s", checked, want, describe(result))
	}
}
