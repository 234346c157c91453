package bugfinder

import (
	"strings"
	"testing"

	"raftplay/raft/nodeproto"
)

func TestUnknownRoleIsNotDescribedAsAChange(t *testing.T) {
	for _, test := range []struct{ before, after, want string }{
		{"leader", "notLeader", "N-1 sends heartbeats and steps down."},
		{"leader", "notLeader", "N-1 waits for its next timer and steps down."},
		{"leader", "", "N-1 sends heartbeats."},
		{"notLeader", "leader", "N-1 times out and becomes the leader of term 2."},
		{"", "leader", "N-1 waits for its next timer and is the leader of term 2."},
	} {
		reply := func(role string) *nodeproto.Reply {
			if role == "" {
				return &nodeproto.Reply{}
			}
			return &nodeproto.Reply{State: nodeproto.State{Role: role, Term: new(uint64(2))}}
		}
		s := step{Move: Move{Do: doTimer, Node: n1}, node: n1, before: reply(test.before), after: reply(test.after)}
		if strings.Contains(test.want, "heartbeats") {
			s.after.Messages = []nodeproto.Message{{To: 2}}
		}
		if got := describeStep(&s); got != test.want {
			t.Errorf("from %q to %q: got %q, want %q", test.before, test.after, got, test.want)
		}
	}
}
