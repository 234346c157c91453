package raft

// This file implements permanent learners, the non-voting members of diss. §4.2.1 that remain in the
// configuration until they are promoted or removed.
//
// Candidates do not ask learners for votes. A learner that does receive a vote request still answers
// it, because the candidate may know of a promotion that has not reached the learner yet, and may be
// unable to win without it: "servers process incoming RPC requests without consulting their current
// configurations" (diss. §4.1).

// isLearner reports whether the node is a learner that cannot be needed as a leader.
func (n *Node) isLearner() bool {
	return n.Configuration.IsLearner(n.ID) && !n.mayBeNeeded()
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
