package etcd

import (
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"raftplay/raft/nodeproto"
)

// reconfigure proposes the changes that lead to target. The library applies a single change
// directly. For several changes, it enters a joint configuration and later leaves it by itself. In
// contrast to §6, a configuration takes effect when a node applies its entry.
func (n *node) reconfigure(target *nodeproto.Configuration) {
	current := n.configuration()
	change := &pb.ConfChangeV2{}
	for _, id := range sortedSet(current.Voters, current.Learners, target.Voters, target.Learners) {
		if kind := changeToReach(target, id); id >= 1 && kind != changeToReach(current, id) {
			change.Changes = append(change.Changes, &pb.ConfChangeSingle{Type: kind.Enum(), NodeId: new(uint64(id))})
		}
	}
	if len(change.Changes) == 0 || len(target.Voters) == 0 {
		return
	}
	if n.disk.logBytes > maxLogBytes {
		return
	}
	if err := n.raft.ProposeConfChange(change); err != nil {
		return // The reply shows the refusal, because it has no accepted position.
	}
	// The library replaces the change with a no-op if an earlier change may be unfinished.
	if position := n.persistProposal(); n.disk.entriesAfter(position.Index-1, 1)[0].Configuration != nil {
		n.reply.Accepted = position
	}
}

// changeToReach returns the change that makes the node id a voter, a learner or a non-member,
// according to its status in c.
func changeToReach(c *nodeproto.Configuration, id int) pb.ConfChangeType {
	switch {
	case slices.Contains(c.Voters, id):
		return pb.ConfChangeAddNode
	case slices.Contains(c.Learners, id):
		return pb.ConfChangeAddLearnerNode
	}
	return pb.ConfChangeRemoveNode
}

// configuration returns the configuration that a running node uses.
func (n *node) configuration() *nodeproto.Configuration {
	config := n.raft.Status().Config
	state := &pb.ConfState{Voters: config.Voters[0].Slice(), VotersOutgoing: config.Voters[1].Slice()}
	for _, learners := range []map[uint64]struct{}{config.Learners, config.LearnersNext} {
		for id := range learners {
			state.Learners = append(state.Learners, id)
		}
	}
	c := fromConfState(state)
	// The library may list this node as a learner only because of admitReceiver.
	if i := slices.Index(c.Learners, int(n.id)); i >= 0 && !slices.Contains(n.disk.configurationAt(n.raft.BasicStatus().Applied).Learners, int(n.id)) {
		c.Learners = sortedSet(slices.Delete(c.Learners, i, i+1))
	}
	return c
}

// configurationAfter returns the result of applying change to before.
func configurationAfter(before *nodeproto.Configuration, change *pb.ConfChangeV2) *nodeproto.Configuration {
	after := &nodeproto.Configuration{Voters: slices.Clone(before.Voters), Learners: slices.Clone(before.Learners)}
	if _, isJoint := change.EnterJoint(); isJoint {
		after.OldVoters = before.Voters
	}
	for _, single := range change.GetChanges() {
		id := int(single.GetNodeId())
		isChanged := func(other int) bool { return other == id }
		after.Voters, after.Learners = slices.DeleteFunc(after.Voters, isChanged), slices.DeleteFunc(after.Learners, isChanged)
		if single.GetType() == pb.ConfChangeAddNode {
			after.Voters = append(after.Voters, id)
		} else if single.GetType() == pb.ConfChangeAddLearnerNode {
			after.Learners = append(after.Learners, id)
		}
	}
	after.Voters, after.Learners = sortedSet(after.Voters), sortedSet(after.Learners)
	return after
}

// admitReceiver lists the receiver of a MsgSnap as a learner if it joined after the snapshot was
// taken, because the library refuses a snapshot that omits the receiver. A real application would
// take a newer snapshot, but here the simulator decides when to take one. Learners are part of no
// quorum, and the entry that added the receiver follows in the log. Only the library sees the
// change, so that the node stores and reports the same configurations as the other nodes.
func admitReceiver(m *pb.Message) {
	state := m.GetSnapshot().GetMetadata().GetConfState()
	if !slices.Contains(slices.Concat(state.Voters, state.VotersOutgoing, state.Learners), m.GetTo()) {
		state.Learners = append(state.Learners, m.GetTo())
	}
}

func decodeChange(entry *pb.Entry) *pb.ConfChangeV2 {
	change := &pb.ConfChangeV2{}
	mustSucceed(proto.Unmarshal(entry.GetData(), change))
	return change
}

func toConfState(c *nodeproto.Configuration) *pb.ConfState {
	state := &pb.ConfState{Voters: convertIDs[uint64](c.Voters), VotersOutgoing: convertIDs[uint64](c.OldVoters), AutoLeave: new(len(c.OldVoters) > 0)}
	for _, id := range c.Learners {
		// A demoted voter becomes a learner only when the joint configuration ends.
		if slices.Contains(c.OldVoters, id) {
			state.LearnersNext = append(state.LearnersNext, uint64(id))
		} else {
			state.Learners = append(state.Learners, uint64(id))
		}
	}
	return state
}

func fromConfState(state *pb.ConfState) *nodeproto.Configuration {
	return &nodeproto.Configuration{
		Voters:    sortedSet(convertIDs[int](state.GetVoters())),
		OldVoters: sortedSet(convertIDs[int](state.GetVotersOutgoing())),
		Learners:  sortedSet(convertIDs[int](state.GetLearners()), convertIDs[int](state.GetLearnersNext())),
	}
}

func convertIDs[To, From int | uint64](ids []From) []To {
	var converted []To
	for _, id := range ids {
		converted = append(converted, To(id))
	}
	return converted
}

// sortedSet returns the union of lists in ascending order, or nil if it is empty.
func sortedSet(lists ...[]int) []int {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(lists...))))
}
