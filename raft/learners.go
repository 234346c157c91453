package raft

// This file implements permanent learners, the non-voting members of diss. §4.2.1 that remain in the
// configuration until they are promoted or removed.
//
// Candidates do not ask learners for votes. A learner that does receive a RequestVote still answers
// it, because the candidate may know of a promotion that has not reached the learner yet, and may be
// unable to win without it: "servers process incoming RPC requests without consulting their current
// configurations" (diss. §4.1).

// isLearner reports whether the node is a learner that never starts an election. A node whose
// demotion may be uncommitted does not count; see [Node.mayBeNeeded].
func (n *Node) isLearner() bool {
	return n.Configuration.IsLearner(n.ID) && !n.mayBeNeeded()
}

// notifyDemoted sends a heartbeat to each node that config, the newly committed entry at the given
// index, has demoted to a learner. Such a node still starts elections until it knows that the entry
// is committed (diss. §4.2.2), so the leader does not wait for its next regular heartbeat.
func (n *Node) notifyDemoted(at Index, config Configuration) {
	if n.Role != Leader || config.Learners == 0 {
		return
	}
	if config.isJoint() || config != n.Configuration { // The change is incomplete, or a later one has replaced it.
		return
	}
	previous, _ := n.Log.configurationAt(at - 1)
	demoted := (config.Learners & previous.AllVoters()).Without(n.ID)
	for id := demoted.Next(None); id != None; id = demoted.Next(id) {
		n.recordNote(NoteDemotionSent, uint64(id))
		n.sendHeartbeat(id)
	}
}

// startReplicatingToLearners sends the log to each of the given learners that the leader does not
// replicate to yet.
func (n *Node) startReplicatingToLearners(learners NodeSet) {
	added := (learners &^ n.peers()).Without(n.ID)
	n.initProgress(added)
	for id := added.Next(None); id != None; id = added.Next(id) {
		n.sendEntries(id, n.Progress[id].NextIndex, n.Rules.MaxEntries)
	}
}
