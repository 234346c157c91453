package bugfinder

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/monitor"
	"raftplay/raft/nodeproto"
)

// configurationOf returns the configuration that a node reports, which is empty if it reports none.
func configurationOf(reply *nodeproto.Reply) raft.Configuration {
	return monitor.ToConfiguration(reply.State.Configuration)
}

// calibrateMembership decides whether the search changes the membership. It has to know each node's
// configuration in order to tell which nodes are a majority.
func (s *search) calibrateMembership(r *run) {
	if !s.impl.Can(nodeproto.CanReconfigure) {
		return
	}
	if s.canReconfigure = configurationOf(r.replies[n1]).Voters == r.all; !s.canReconfigure {
		s.skip(membership, "Membership changes", "the nodes do not report their voters in state.configuration")
	}
}

// mayReconfigure reports whether a leader may be asked for the change that command names. A removed node never
// returns, because some libraries forbid the reuse of an ID.
func (r *run) mayReconfigure(leader raft.NodeID, command string) bool {
	current := configurationOf(r.replies[leader])
	if !r.search.canReconfigure || current.Voters == 0 {
		return false
	}
	target, problem, ok := current.MembershipTarget(command)
	if !ok || problem != "" {
		return false
	}
	added := target.Members() &^ current.Members()
	return target != current && added&r.oracle.Removed == 0
}

// trackMembers records the nodes that the membership change s has started.
func (r *run) trackMembers(s *step) {
	for _, id := range (raft.NodesAddedBy(s.Command) &^ r.all).IDs() {
		r.all, r.up, r.replies[id] = r.all.With(id), r.up.With(id), r.cluster.Observe(id).Reply
		r.observed[id], r.booted[id] = r.replies[id], r.replies[id]
		r.oracle.observeStart(r.cluster.Observe(id))
	}
	r.isReconfigured = true
}

// members returns those of the nodes that the latest leader among them has to keep up to date, or all of them
// if none is a leader.
func (r *run) members(nodes raft.NodeSet) raft.NodeSet {
	if !r.isReconfigured {
		return nodes
	}
	members, term := nodes, uint64(0)
	for _, id := range nodes.IDs() {
		if r.isLeader(id) && r.term(id) > term {
			members, term = nodes&configurationOf(r.replies[id]).Members().With(id), r.term(id)
		}
	}
	return members &^ r.awaitingSnapshot()
}

// awaitingSnapshot returns the new nodes that may need a snapshot from before they joined. Some libraries refuse
// such a snapshot and rely on the service to take a newer one, which the liveness check does not do.
func (r *run) awaitingSnapshot() (nodes raft.NodeSet) {
	for _, id := range (r.all &^ raft.FirstNodes(r.cluster.Config().Nodes)).IDs() {
		if r.oracle.SnapshotCount() > 0 && r.oracle.Nodes[id].Applied == 0 {
			nodes = nodes.With(id)
		}
	}
	return nodes
}

// mustProgress reports whether every correct implementation would make progress from this state with the
// connected nodes. After a membership change, the nodes that consider themselves voters must be a quorum in each
// of their configurations. Other nodes do not count, because they may have the best log and yet never campaign.
func (r *run) mustProgress(connected raft.NodeSet) bool {
	leader := r.currentLeader(connected)
	if !r.search.canTick && leader != raft.None &&
		slices.ContainsFunc(r.steps, func(s step) bool { return s.Do == doTransfer && s.node == leader && termOf(s.before) == r.term(leader) }) {
		return false // The leader may need a clock to abandon the transfer.
	}
	var voters raft.NodeSet
	for _, id := range (connected &^ r.awaitingSnapshot()).IDs() {
		if configurationOf(r.replies[id]).AllVoters().Has(id) {
			voters = voters.With(id)
		}
	}
	if !r.isReconfigured {
		return true
	}
	return voters != 0 && !slices.ContainsFunc(voters.IDs(), func(id raft.NodeID) bool { return !configurationOf(r.replies[id]).IsQuorum(voters) })
}

// checkTransfer looks for a TimeoutNow that starts a needless or hopeless election (diss. §3.10). That is only a
// warning, because an election is always safe.
func (r *run) checkTransfer(s *step) {
	isStaleTimeoutNow := s.Do == doDeliver && s.Message.Type == "TimeoutNow" && s.message.term < termOf(s.before)
	if isStaleTimeoutNow && termOf(s.after) > termOf(s.before) {
		r.oracle.add(warning(DisruptiveTransfer, s), "%s started an election because of a TimeoutNow from an earlier term.", s.node)
	}
	for i := range s.after.Messages {
		if m := &s.after.Messages[i]; view(m).Type == "TimeoutNow" && isLeader(s.after) && r.all.Has(raft.NodeID(m.To)) {
			target := r.replies[m.To]
			if log := target.State.Log; log != nil && endOf(log) < r.oracle.Nodes[s.node].Applied && termOf(target) <= termOf(s.after) {
				r.oracle.add(warning(DisruptiveTransfer, s), "%s sent TimeoutNow to %s, which lacks committed entries.", s.node, raft.NodeID(m.To))
			}
		}
	}
}
