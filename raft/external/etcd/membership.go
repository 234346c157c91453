package etcd

import (
	"maps"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"raftplay/raft/nodeproto"
)

// reconfigure proposes the changes that lead to target. The library applies a single change
// directly. For several changes, it enters a joint configuration and later leaves it by itself. In
// contrast to §6, a configuration takes effect when a node applies its entry.
//
// If the node refuses the request, its reply has no accepted position.
func (n *node) reconfigure(target *nodeproto.Configuration) {
	change := changeBetween(n.configuration(), target)
	if len(change.Changes) == 0 || len(target.Voters) == 0 {
		return
	}
	if n.disk.logBytes > maxLogBytes {
		return
	}
	if err := n.raft.ProposeConfChange(change); err != nil {
		return
	}

	// The library replaces the change with a no-op if an earlier change may be unfinished.
	position := n.persistProposal()
	appended := n.disk.entriesAfter(position.Index-1, 1)[0]
	if appended.Configuration != nil {
		n.reply.Accepted = position
	}
}

// changeBetween returns one change for each node whose status differs between current and target.
func changeBetween(current, target *nodeproto.Configuration) *pb.ConfChangeV2 {
	change := &pb.ConfChangeV2{}
	for _, id := range sortedSet(current.Voters, current.Learners, target.Voters, target.Learners) {
		isValidID := id >= 1
		kind := changeToReach(target, id)
		if isValidID && kind != changeToReach(current, id) {
			change.Changes = append(change.Changes, &pb.ConfChangeSingle{Type: kind.Enum(), NodeId: new(uint64(id))})
		}
	}
	return change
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
	tracked := n.raft.Status().Config
	incoming, outgoing := tracked.Voters[0], tracked.Voters[1]
	config := fromConfState(&pb.ConfState{
		Voters:         incoming.Slice(),
		VotersOutgoing: outgoing.Slice(),
		Learners:       slices.Collect(maps.Keys(tracked.Learners)),
		LearnersNext:   slices.Collect(maps.Keys(tracked.LearnersNext)),
	})

	// admitReceiver can add this node to a received snapshot as a learner. The disk stores the real
	// configuration, so the node counts as a learner only if the disk agrees.
	self := int(n.id)
	if i := slices.Index(config.Learners, self); i >= 0 {
		onDisk := n.disk.configurationAt(n.raft.BasicStatus().Applied)
		if !slices.Contains(onDisk.Learners, self) {
			config.Learners = sortedSet(slices.Delete(config.Learners, i, i+1))
		}
	}
	return config
}

// configurationAfter returns the result of applying change to before.
func configurationAfter(before *nodeproto.Configuration, change *pb.ConfChangeV2) *nodeproto.Configuration {
	after := &nodeproto.Configuration{Voters: slices.Clone(before.Voters), Learners: slices.Clone(before.Learners)}
	if _, isJoint := change.EnterJoint(); isJoint {
		after.OldVoters = before.Voters
	}

	// Each change takes its node out of both lists, and then adds it to at most one.
	for _, single := range change.GetChanges() {
		id := int(single.GetNodeId())
		isChanged := func(other int) bool { return other == id }
		after.Voters = slices.DeleteFunc(after.Voters, isChanged)
		after.Learners = slices.DeleteFunc(after.Learners, isChanged)

		switch single.GetType() {
		case pb.ConfChangeAddNode:
			after.Voters = append(after.Voters, id)
		case pb.ConfChangeAddLearnerNode:
			after.Learners = append(after.Learners, id)
		}
	}

	after.Voters = sortedSet(after.Voters)
	after.Learners = sortedSet(after.Learners)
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

// toConfState converts c to the library's form. The library leaves a joint configuration by itself.
func toConfState(c *nodeproto.Configuration) *pb.ConfState {
	isJoint := len(c.OldVoters) > 0
	state := &pb.ConfState{
		Voters:         convertIDs[uint64](c.Voters),
		VotersOutgoing: convertIDs[uint64](c.OldVoters),
		AutoLeave:      &isJoint,
	}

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
