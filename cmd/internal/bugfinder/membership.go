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

	s.canReconfigure = configurationOf(r.replies[n1]).Voters == r.all
	if !s.canReconfigure {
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
	added := raft.NodesAddedBy(s.Command) &^ r.all
	for _, id := range added.IDs() {
		r.all = r.all.With(id)
		r.up = r.up.With(id)

		node := r.cluster.Observe(id)
		r.replies[id] = node.Reply
		r.observed[id] = node.Reply
		r.booted[id] = node.Reply
		r.oracle.observeStart(node)
	}
	r.isReconfigured = true
}

// members returns those of the nodes that the latest leader among them has to keep up to date, or all of them
// if none is a leader.
func (r *run) members(nodes raft.NodeSet) raft.NodeSet {
	if !r.isReconfigured {
		return nodes
	}

	members := nodes
	var latestTerm uint64
	for _, id := range nodes.IDs() {
		if r.isLeader(id) && r.term(id) > latestTerm {
			latestTerm = r.term(id)
			configured := configurationOf(r.replies[id]).Members()
			members = nodes & configured.With(id) // A leader counts even while it removes itself.
		}
	}
	return members &^ r.awaitingSnapshot()
}

// awaitingSnapshot returns the new nodes that may need a snapshot from before they joined. Some libraries reject
// such a snapshot and rely on the service to take a newer one, which the liveness check does not do.
func (r *run) awaitingSnapshot() (nodes raft.NodeSet) {
	joined := r.all &^ raft.FirstNodes(r.cluster.Config().Nodes)
	for _, id := range joined.IDs() {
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
	isLeadersTransfer := func(s step) bool {
		return s.Do == doTransfer && s.node == leader && termOf(s.before) == r.term(leader)
	}
	if !r.search.canTick && leader != raft.None && slices.ContainsFunc(r.steps, isLeadersTransfer) {
		return false // The leader may need a clock to abandon the transfer.
	}
	if !r.isReconfigured {
		return true
	}

	available := connected &^ r.awaitingSnapshot()
	var voters raft.NodeSet
	for _, id := range available.IDs() {
		if configurationOf(r.replies[id]).AllVoters().Has(id) {
			voters = voters.With(id)
		}
	}

	lacksQuorum := func(id raft.NodeID) bool { return !configurationOf(r.replies[id]).IsQuorum(voters) }
	return voters != 0 && !slices.ContainsFunc(voters.IDs(), lacksQuorum)
}

// checkTransfer looks for a TimeoutNow that starts a needless or hopeless election (diss. §3.10). That is only a
// warning, because an election is always safe.
func (r *run) checkTransfer(s *step) {
	isStaleTimeoutNow := s.Do == doDeliver && s.Message.Type == "TimeoutNow" && s.message.term < termOf(s.before)
	if isStaleTimeoutNow && termOf(s.after) > termOf(s.before) {
		r.oracle.add(warning(DisruptiveTransfer, s),
			"%s started an election because of a TimeoutNow from an earlier term.", s.node)
	}

	if !isLeader(s.after) {
		return
	}
	for i := range s.after.Messages {
		m := &s.after.Messages[i]
		target := raft.NodeID(m.To)
		if view(m).Type != "TimeoutNow" || !r.all.Has(target) {
			continue
		}

		reply := r.replies[target]
		lacksCommitted := reply.State.Log != nil && endOf(reply.State.Log) < r.oracle.Nodes[s.node].Applied
		wouldObey := termOf(reply) <= termOf(s.after)
		if lacksCommitted && wouldObey {
			r.oracle.add(warning(DisruptiveTransfer, s), "%s sent TimeoutNow to %s, which lacks committed entries.",
				s.node, target)
		}
	}
}
