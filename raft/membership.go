package raft

import "fmt"

// PendingMembershipChange is a membership change that is waiting for the new nodes to catch up (diss.
// §4.2.1). Voters is empty if no change is pending.
type PendingMembershipChange struct {
	Voters    NodeSet   // requested set of voters
	Learners  NodeSet   // requested set of learners
	Request   RequestID // client request that asked for the change
	Resent    bool      // an earlier attempt of the request may have been applied
	Round     uint8     // current catch-up round, starting at 1
	End       Index     // index that the new nodes must reach to complete the round
	StartTime int64     // start of the round, in virtual milliseconds
}

// maxCatchUpRounds limits the rounds of replication that new nodes get to catch up. The
// dissertation suggests 10 (§4.2.1).
const maxCatchUpRounds = 10

// reconfigure switches to the latest configuration in the log: "a server always uses the latest
// configuration in its log, regardless of whether the entry is committed" (§6).
func (n *Node) reconfigure() {
	n.forgetDiscardedConfiguration()
	config := n.activeConfiguration()
	switch {
	case config == n.Configuration:
		return
	case config.Old != 0:
		n.recordNote(NoteJoint, uint64(config.Old), uint64(config.Voters))
	case config.Learners != 0:
		n.recordNote(NoteLearners, uint64(config.Voters), uint64(config.Learners))
	default:
		n.recordNote(NoteMembershipChanged, uint64(config.Voters))
	}
	removed := n.Configuration.Members() &^ config.Members()
	n.raftengineCancelLeave(config)
	n.Configuration = config
	if n.Role == Leader {
		n.Removed |= removed
		n.resetProgress(removed &^ n.Leaving)
		n.initProgress(config.Members()) // An edit can bring back a member that the leader no longer tracks.
		if removed.Has(n.TransferTarget) {
			n.cancelTransferToRemovedNode()
		}
	}
}

// resetProgress discards the replication state of the given nodes. A node that leaves and later
// rejoins may have a different log.
func (n *Node) resetProgress(nodes NodeSet) {
	for id := nodes.Next(None); id != None; id = nodes.Next(id) {
		n.Progress[id], n.Replication[id] = Progress{}, ReplicationState{Incarnation: n.Replication[id].Incarnation}
	}
}

// endIncarnation discards the replication state of the given nodes, and makes the leader ignore
// their replies to all requests that it has sent so far.
func (n *Node) endIncarnation(nodes NodeSet) {
	n.resetProgress(nodes)
	for id := nodes.Next(None); id != None; id = nodes.Next(id) {
		n.Replication[id].Incarnation++
	}
}

// activeConfiguration returns the configuration that the node must use. A node that joined an
// existing cluster has none until it has a configuration entry or a snapshot.
func (n *Node) activeConfiguration() Configuration {
	config, from := n.Log.Configuration()
	if from > n.LastApplied && !n.Rules.AppliesConfigOnAppend {
		config, from = n.Log.configurationAt(n.LastApplied)
	}
	if from == 0 && n.Log.snapshot.LastIndex == 0 && !config.Members().Has(n.ID) {
		return Configuration{}
	}
	return config
}

// isRemoved reports whether the node is absent from its latest configuration and cannot be needed
// as a leader. That is also true of a node that is still joining.
func (n *Node) isRemoved() bool { return !n.Configuration.Members().Has(n.ID) && !n.mayBeNeeded() }

// changeMembership handles the client request m, which asks the leader to make the change r to the
// configuration (§6; diss. Figure 4.1).
func (n *Node) changeMembership(m *Message, r membershipRequest) {
	request, requested := m.Serial, r.target.Voters
	voters := n.Configuration.Voters
	_, from := n.Log.Configuration()
	committed, _ := n.Log.Term(n.CommitIndex)
	inProgress := n.Change.Voters != 0 || n.Configuration.Old != 0 || from > n.CommitIndex
	switch {
	case requested == 0:
		n.recordNote(NoteLastVoter)
		n.rejectMembershipChange(request, m.Resent, reasonLastVoter)
	case committed != n.CurrentTerm && n.Rules.CommitsBeforeConfigChange:
		// Ongaro on raft-dev, July 2015: "a leader may not append a new configuration entry until
		// it has committed an entry from its current term." This also commits any change that an
		// earlier leader started.
		n.recordNote(NoteNothingCommittedYet, uint64(n.CurrentTerm))
		n.respondToClient(request, Message{Status: Retry, NotApplied: !m.Resent})
	case inProgress && n.isChangeRequestedBy(request):
		n.recordNote(NoteDuplicateChange, uint64(request))
		if request == n.Inherited {
			n.Inherited = 0
		}
	case inProgress && n.Rules.OneChangeAtATime:
		// "wait until previous configuration in log is committed" (diss. Figure 4.1)
		n.recordNote(NoteChangeInProgress)
		n.rejectMembershipChange(request, m.Resent, reasonChangeInProgress)
	case r.problem != 0:
		n.recordNote(r.problem, uint64(r.node))
		n.rejectMembershipChange(request, m.Resent, fmt.Sprintf(reasonsByProblem[r.problem], r.node))
	case requested == voters && r.target.Learners != n.Configuration.Learners:
		// The quorums stay the same, so the change needs neither catch-up nor joint consensus.
		n.proposeConfiguration(r.target, request)
	case requested == voters:
		// Append the configuration even though it looks unchanged, because this node may be a
		// deposed leader with a stale configuration.
		n.recordNote(NoteMembershipUnchanged, uint64(voters))
		n.proposeConfiguration(r.target, request)
	case (requested^voters).Len() > 1 && !n.Rules.JointConsensus:
		n.recordNote(NoteOneNodeAtATime)
		n.rejectMembershipChange(request, m.Resent, reasonOneNodeAtATime)
	case (requested&^voters).Without(n.ID) != 0 && n.Rules.LearnerCatchUp: // A leader that adds itself back is up to date.
		n.Change = PendingMembershipChange{Voters: requested, Learners: r.target.Learners, Request: request, Resent: m.Resent}
		n.Joining = (requested &^ voters).Without(n.ID)
		n.initProgress(n.Joining)
		n.startCatchUpRound()
		n.recordNote(NoteCatchUpStarted, uint64(n.Joining), uint64(n.Change.End))
		for id := n.Joining.Next(None); id != None; id = n.Joining.Next(id) {
			n.sendEntries(id, n.Progress[id].NextIndex, n.Rules.MaxEntries)
		}
	default:
		n.proposeVoters(r.target, request)
	}
}

// isChangeRequestedBy reports whether request started the membership change that is in progress. That
// change is either waiting for new nodes to catch up, or in the log but not yet committed.
func (n *Node) isChangeRequestedBy(request RequestID) bool {
	if n.Change.Request == request {
		return true
	}
	_, from := n.Log.Configuration()
	return from > n.CommitIndex && n.Log.Entry(from).Serial == request
}

// These are the reasons for rejecting a membership request. They are sent to the client and so
// affect journal hashes, which means that rewording one requires a new behavior version. Each needs
// a row in [RequestRejections].
const (
	reasonLastVoter        = "the last voter cannot leave"
	reasonNoVoters         = "the cluster needs at least one voter"
	reasonChangeInProgress = "another membership change is still in progress"
	reasonOneNodeAtATime   = "without joint consensus, only one node can join or leave at a time"
	reasonCatchUpFailed    = "could not bring %s up to date: the members stay as they are"
)

// reasonsByProblem gives the reason for rejecting a command that does not apply to the node that it
// names.
var reasonsByProblem = map[NoteCode]string{
	NoteNotALearner:  "%s is not a learner: add it with the learner command first",
	NoteNotDemotable: "%s is not a voter: add it with the learner command instead",
	NoteAlreadyVoter: "%s is a voter: use the demote command instead",
}

// rejectMembershipChange rejects a client's membership request with the given reason. resent is
// the request's [Message.Resent] flag.
func (n *Node) rejectMembershipChange(request RequestID, resent bool, reason string) {
	n.respondToClient(request, Message{Status: Rejected, Text: reason, NotApplied: !resent})
}

// initProgress starts tracking replication progress for those of the given nodes that are not
// tracked yet. A node that the leader removed earlier starts a new incarnation.
func (n *Node) initProgress(nodes NodeSet) {
	returning := nodes & n.Removed
	n.Removed &^= returning
	n.endIncarnation(returning)
	if !n.Rules.LearnerCatchUp { // Otherwise the node has to reply again before it becomes a voter.
		n.Active &^= returning
	}
	for id := nodes.Next(None); id != None; id = nodes.Next(id) {
		if id != n.ID && n.Progress[id].NextIndex == 0 {
			n.Progress[id] = Progress{NextIndex: 1} // Assume that a new node's log is empty.
		}
	}
}

func (n *Node) startCatchUpRound() {
	n.Change.Round++
	n.Change.End, n.Change.StartTime = n.Log.LastIndex(), n.now
}

// checkCatchUp ends the current catch-up round if every new node has reached its end index. The
// membership change proceeds if the round took less than an election timeout (diss. §4.2.1) or the
// log has not grown. Otherwise another round starts.
func (n *Node) checkCatchUp() {
	if n.isBlockedByTransfer() || n.raftengineCheckCatchUp() {
		return
	}
	for id := n.Joining.Next(None); id != None; id = n.Joining.Next(id) {
		if n.Progress[id].MatchIndex < n.Change.End {
			return
		}
	}
	switch c := n.Change; {
	case n.now-c.StartTime < n.minElectionTimeout || c.End == n.Log.LastIndex():
		n.recordNote(NoteCaughtUp, uint64(n.Joining), uint64(c.Round))
		n.Change, n.Joining = PendingMembershipChange{}, 0
		n.proposeVoters(Configuration{Voters: c.Voters, Learners: c.Learners}, c.Request)
	case c.Round == maxCatchUpRounds:
		n.abortMembershipChange()
	default:
		n.startCatchUpRound()
		n.recordNote(NoteCatchUpRound, uint64(n.Change.Round), uint64(n.Change.End))
	}
}

// abortMembershipChange abandons a membership change because the new nodes are unavailable or too slow to
// catch up (diss. §4.2.1).
func (n *Node) abortMembershipChange() {
	change, joining := n.Change, n.Joining
	n.endIncarnation(joining &^ n.Configuration.Learners)
	n.Change, n.Joining = PendingMembershipChange{}, 0
	n.recordNote(NoteCatchUpFailed, uint64(joining))
	if !n.raftengineRejectJoin() {
		n.rejectMembershipChange(change.Request, change.Resent, fmt.Sprintf(reasonCatchUpFailed, joining))
	}
}

// proposeVoters appends the configuration entry that changes the voters, either directly or through
// joint consensus (§6).
func (n *Node) proposeVoters(next Configuration, request RequestID) {
	if n.Rules.JointConsensus {
		next.Old = n.Configuration.Voters
	}
	n.proposeConfiguration(next, request)
}

func (n *Node) proposeConfiguration(next Configuration, request RequestID) {
	n.startReplicatingToLearners(next.Learners)
	n.initProgress(next.Members())
	if n.Rules.NotifyRemoved {
		n.Leaving = (n.Leaving | n.Configuration.Members()) &^ next.Members()
	}
	n.propose(Entry{Term: n.CurrentTerm, Kind: ConfigurationEntry, Serial: request, Command: next.String()})
}

// applyConfiguration applies the configuration entry e at index at, and responds to the client if
// the change is complete.
func (n *Node) applyConfiguration(at Index, e Entry) {
	n.reconfigure() // Without the rule appliesConfigOnAppend, the entry takes effect only now.
	config := parseConfiguration(e.Command)
	if at > n.committedConfig.index && at <= n.CommitIndex {
		n.committedConfig = committedConfiguration{at, n.CurrentTerm}
		n.notifyDemoted(at, config)
	}
	if config.Old != 0 { // The change is complete only when the new configuration follows the joint one (§6).
		n.StateMachine.jointRequest = e.Serial
		return
	}
	n.StateMachine.jointRequest = 0
	if e.Serial == 0 { // No client requested the change.
		return
	}
	detectsDuplicates := n.Rules.ExactlyOnce || n.Rules.Sessions // §8
	if detectsDuplicates && !n.StateMachine.isAcknowledged(e.Serial) {
		n.StateMachine.CacheResult(e.Serial, "members "+e.Command)
	}
	if n.Role != Leader || e.Term != n.CurrentTerm {
		return
	}
	if e.Serial == n.Inherited {
		n.Inherited = 0
		return
	}
	n.recordNote(NoteResponded, uint64(e.Serial), uint64(at))
	n.respondToClient(e.Serial, Message{Status: Result, Text: "members " + e.Command})
}

// finishMembershipChange continues a membership change once the leader has committed the latest
// configuration. It moves from a joint configuration to the new one, notifies removed nodes, and
// steps down if the leader itself was removed or demoted (§6).
func (n *Node) finishMembershipChange() {
	config, from := n.Log.Configuration()
	if n.Role != Leader || from > n.CommitIndex || config != n.Configuration {
		return
	}
	if n.raftengineFinishChange() {
		return
	}
	if config.Old != 0 {
		if n.isBlockedByTransfer() {
			return // The next leader will finish the change.
		}
		n.recordNote(NoteJointCommitted, uint64(config.Voters))
		n.proposeConfiguration(config.withVoters(config.Voters), n.StateMachine.jointRequest)
		return
	}
	leaving := n.Leaving.Without(n.ID) &^ config.Members() // An edit can undo a removal.
	n.Leaving = 0
	for id := leaving.Next(None); id != None; id = leaving.Next(id) {
		n.recordNote(NoteRemovalSent, uint64(id))
		n.sendEntries(id, n.Progress[id].NextIndex, 0) // Send all remaining entries, because there will be no retry.
	}
	n.resetProgress(leaving)
	if !config.Voters.Has(n.ID) {
		n.becomeFollower(n.CurrentTerm, None)
		reason := NoteLeaderRemoved
		if from == 0 && n.Log.snapshot.LastIndex > n.CommitIndex { // A rule has let the node compact uncommitted entries.
			reason = NoteRemovedBySnapshot
		} else if config.Learners.Has(n.ID) {
			reason = NoteLeaderDemoted
		}
		n.recordNote(reason, uint64(n.CurrentTerm))
	}
}
