package session

import (
	"encoding/json"
	"testing"

	"raftplay/raft/sim"
	"raftplay/server/api"
)

func TestARequestWithAfterAppliesOnlyToTheResultOfThatRequest(t *testing.T) {
	head := func(id json.Number, after *int64) RequestHead {
		return RequestHead{FrameHead: api.FrameHead{ID: id}, After: after}
	}
	crash := sim.Action{Do: sim.Crash, Node: 3}
	// act sends an action at the end of the first branch, and ignores a rejection.
	act := func(p *Participant, id json.Number, action sim.Action) {
		r := actRequest(1, p.session.view.Load().branches[0].length(), action)
		r.RequestHead = head(id, nil)
		_, _ = p.ExecuteRequest(r)
	}
	campaign := sim.Action{Do: sim.Campaign, Node: 1}
	refused := sim.Action{Do: sim.Restart, Node: 1}

	histories := []struct {
		name    string
		prepare func(own, other *Participant)
		isStale bool
	}{
		{"it succeeded", func(own, _ *Participant) { act(own, "7", campaign) }, false},
		{"it was never sent", func(_, _ *Participant) {}, true},
		{"it was rejected", func(own, _ *Participant) { act(own, "7", refused) }, true},
		{"another client sent it", func(_, other *Participant) { act(other, "7", campaign) }, true},
		{"it reused the ID of a success", func(own, _ *Participant) {
			act(own, "7", campaign)
			act(own, "7", refused)
		}, true},
		{"another client acted next", func(own, other *Participant) {
			act(own, "7", campaign)
			act(other, "7", campaign)
		}, true},
		{"it started another branch", func(own, _ *Participant) {
			_, _ = own.ExecuteRequest(ApplyAction{
				RequestHead: head("7", nil), Branch: 1, At: new(3), ForceFork: true, Action: &campaign,
			})
		}, true},
	}
	requests := map[string]Request{
		"act":    ApplyAction{RequestHead: head("8", new(int64(7))), Branch: 1, Action: &crash},
		"fork":   ApplyAction{RequestHead: head("8", new(int64(7))), Branch: 1, ForceFork: true, Action: &crash},
		"replay": Rerun{RequestHead: head("8", new(int64(7))), Branch: 1, Rules: map[string]bool{"votesOncePerTerm": false}},
	}

	for _, history := range histories {
		for kind, request := range requests {
			t.Run(kind+" after "+history.name, func(t *testing.T) {
				h := newHub(nil)
				defer closeHub(h)
				s := startSession(t, h)
				own := mustJoin(t, s, s.Key, nil)
				history.prepare(own, mustJoin(t, s, s.Key, nil))
				changes := len(s.view.Load().history)

				_, err := own.ExecuteRequest(request)
				hasChanged := len(s.view.Load().history) != changes
				if !history.isStale {
					if err != nil || !hasChanged {
						t.Errorf("got error %v and changed %t, want a change", err, hasChanged)
					}
					return
				}
				if api.CodeOf(err) != api.Stale || hasChanged {
					t.Errorf("got error %v and changed %t, want a stale request", err, hasChanged)
				}
			})
		}
	}
}
