package bugfinder

import (
	"slices"
	"testing"

	"raftplay/raft"
	"raftplay/raft/external/externaltest"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

// tally describes the granted votes or the acknowledgments that a node has received, when it decides whether they are enough.
type tally struct {
	nodes       int  // nodes is the size of the cluster.
	peers       int  // peers is the number of other nodes that have replied in this term.
	replies     int  // replies also counts repeated replies.
	earlier     int  // earlier is the number of replies from earlier terms since the node last had enough.
	hasProposed bool // hasProposed is true if the node's log ends in its current term.
}

func (c tally) isMajority(count int) bool { return 2*count > c.nodes }

// counting returns a design that withholds successful replies of one kind until isEnough is true. It then passes the
// latest reply to the test node in the name of a majority.
func counting(kind raft.MessageType, isEnough func(tally) bool) design {
	return func(n *designedNode, request *nodeproto.Request, m *raft.Message) *nodeproto.Reply {
		state := n.last.Inferred
		isCommitted := kind == raft.AppendEntriesReply && uint64(m.MatchIndex) <= valueOf(state.CommitIndex)
		isCounted := m.Type == kind && m.OK && m.Term == n.term()
		if !isCounted || isCommitted {
			return n.pass(request)
		}
		n.counted = append(n.counted, *m)
		c, senders := tally{nodes: len(n.history[0].Peers)}, raft.SetOf(m.To)
		c.hasProposed = slices.ContainsFunc(state.Log.Entries, func(e nodeproto.Entry) bool { return e.Term == uint64(m.Term) })
		for _, reply := range n.counted {
			if reply.Term < m.Term {
				c.earlier++
			} else if reply.MatchIndex >= m.MatchIndex {
				c.replies++
				senders = senders.With(reply.From)
			}
		}
		if c.peers = senders.Len() - 1; !isEnough(c) {
			return n.ignore()
		}
		n.counted = nil
		for id := n1; !c.isMajority(senders.Len()); id++ {
			senders = senders.With(id)
		}
		return n.passFromEach(senders.Without(m.To), m)
	}
}

// passFromEach delivers a copy of m from each of the senders, and combines the replies.
func (n *designedNode) passFromEach(senders raft.NodeSet, m *raft.Message) *nodeproto.Reply {
	reply := &nodeproto.Reply{}
	for _, m.From = range senders.IDs() {
		earlier := reply
		reply = n.passChanged(&nodeproto.Request{From: int(m.From)}, m)
		reply.Applied, reply.Messages = append(earlier.Applied, reply.Applied...), append(earlier.Messages, reply.Messages...)
	}
	return reply
}

// firstViolation plays the targeted schedules of one rule. It returns the first violation and the size of its cluster, or "" and 0.
func firstViolation(s *search, rule string) (Kind, int) {
	for _, schedule := range s.applicableSchedules() {
		if schedule.name != rule {
			continue
		}
		r := s.start(schedule.nodes, 0)
		schedule.play(r)
		for _, ending := range r.endings(schedule) {
			if problems := ending.oracle.problems; ending.oracle.ended {
				return problems[len(problems)-1].kind, schedule.nodes
			}
		}
	}
	return "", 0
}

func TestMiscountedMajoritiesAreFoundOnMoreThanThreeNodes(t *testing.T) {
	testenv.SkipIfSample(t)
	const votes, acks = raft.RequestVoteReply, raft.AppendEntriesReply
	safety := []Kind{DivergentApply, LostCommit}
	for _, test := range []struct {
		name, rule string
		off        []string
		design     design
		nodes      int
		want       []Kind
	}{
		{"counts votes correctly", countsVotes, nil, counting(votes, func(c tally) bool { return c.isMajority(1 + c.peers) }), 0, []Kind{""}},
		{"wins with one other vote", countsVotes, nil, counting(votes, func(tally) bool { return true }), 5, []Kind{TwoLeaders}},
		{"wins with half of the votes", countsVotes, nil, counting(votes, func(c tally) bool { return 2*(1+c.peers) >= c.nodes }), 4, []Kind{TwoLeaders}},
		{"keeps the votes of a lost election", countsVotes, nil,
			counting(votes, func(c tally) bool { return c.isMajority(1 + c.peers + c.earlier) }), 5, []Kind{TwoLeaders}},
		{"needs all votes but one", countsVotes, nil, counting(votes, func(c tally) bool { return 1+c.peers >= c.nodes-1 }), 5, []Kind{NoLeader}},

		{"counts copies correctly", countsReplicas, nil, counting(acks, func(c tally) bool { return c.isMajority(1 + c.peers) }), 0, []Kind{""}},
		{"commits with one other copy", countsReplicas, nil, counting(acks, func(tally) bool { return true }), 5, safety},
		{"counts repeated acknowledgments", countsReplicas, nil, counting(acks, func(c tally) bool { return c.isMajority(1 + c.replies) }), 5, safety},
		{"needs all copies but one", countsReplicas, nil, counting(acks, func(c tally) bool { return 1+c.peers >= c.nodes-1 }), 5, []Kind{NoCommit}},
		{"commits old entries, and counts itself only after a command", commitsOwnTerm, []string{"commitsOwnTermOnly"},
			counting(acks, func(c tally) bool { return c.isMajority(c.peers) || c.hasProposed && c.isMajority(1+c.peers) }), 5, safety},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := newCalibratedSearch(t, designed(labNode(test.off...), test.design))
			if kind, nodes := firstViolation(s, test.rule); nodes != test.nodes || !slices.Contains(test.want, kind) {
				t.Errorf("got %q on %d nodes, want one of %q on %d", kind, nodes, test.want, test.nodes)
			}
		})
	}
}

func TestFigure8PassesOnlyIfItsSituationIsReachedOnFiveNodes(t *testing.T) {
	neverCampaigns := intercepted(func(id int, _ *nodeproto.Request, reply *nodeproto.Reply) {
		if id == 5 {
			reply.Messages = slices.DeleteFunc(reply.Messages, func(m nodeproto.Message) bool { return m.View.Type == "RequestVote" })
		}
	})
	for passes, node := range map[bool]externaltest.Options{true: labNode(), false: neverCampaigns} {
		s := newCalibratedSearch(t, externaltest.Factory(node))
		for _, schedule := range s.applicableSchedules() {
			if schedule.name == commitsOwnTerm {
				s.play(schedule, s.start(schedule.nodes, 0))
			}
		}
		if s.finish(); slices.Contains(s.result.Passed, commitsOwnTerm) != passes || isOmitted(&s.result, "N-5 was not elected") == passes {
			t.Error(s.result.Passed, describe(&s.result))
		}
	}
}
