package raft

// This file implements permanent learners, the non-voting members of diss. §4.2.1 that remain in the
// configuration until they are promoted or removed.
//
// Candidates do not ask learners for votes. A learner that does receive a vote request still answers
// it, because the candidate may know of a promotion that has not reached the learner yet, and may be
// unable to win without it: "servers process incoming RPC requests without consulting their current
// configurations" (diss. §4.1).

// isLearner reports whether the node is a learner that cannot be needed as a leader. A demoted voter
// "might still be needed" until its demotion is committed (diss. §4.2.2), because its log can be
// the only one that is up to date enough to win an election.
func (n *Node) isLearner() bool {
	if !n.Configuration.IsLearner(n.ID) {
		return false
	}
	_, from := n.Log.Configuration()
	if from <= max(n.CommitIndex, n.learnerSince) {
		return true
	}
	previous, _ := n.Log.configurationAt(from - 1)
	return !previous.AllVoters().Has(n.ID)
}

// recordLearnerStatus updates learnerSince after the node has applied config at index at.
func (n *Node) recordLearnerStatus(at Index, config Configuration) {
	switch {
	case at < n.learnerSince: // The node is replaying its log after a restart.
	case config.IsLearner(n.ID):
		n.learnerSince = at
	default:
		n.learnerSince = 0
	}
}

// startReplicatingToLearners sends the log to each of the given learners that the leader does not
// replicate to yet.
func (n *Node) startReplicatingToLearners(learners NodeSet) {
	added := (learners &^ n.peers()).Without(n.ID)
	n.resetProgress(added)
	n.initProgress(added)
	for id := added.Next(None); id != None; id = added.Next(id) {
		n.sendEntries(id, n.Progress[id].NextIndex, n.Rules.MaxEntries)
	}
}
