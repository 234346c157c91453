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
	if config == n.Configuration {
		return
	}

	n.noteConfiguration(config)
	removed := n.Configuration.Members() &^ config.Members()
	n.raftengineCancelLeave(config)
	n.Configuration = config
	if n.Role != Leader {
		return
	}

	n.Removed |= removed
	n.resetProgress(removed &^ n.Leaving) // The leader still replicates to the nodes that it has to notify.
	n.initProgress(config.Members())      // An edit can bring back a member that the leader no longer tracks.
	if removed.Has(n.TransferTarget) {
		n.cancelTransferToRemovedNode()
	}
}

// noteConfiguration adds a note that says that the node switches to config.
func (n *Node) noteConfiguration(config Configuration) {
	switch {
	case config.isJoint():
		n.recordNote(NoteJoint, uint64(config.Old), uint64(config.Voters))
	case config.Learners != 0:
		n.recordNote(NoteLearners, uint64(config.Voters), uint64(config.Learners))
	default:
		n.recordNote(NoteMembershipChanged, uint64(config.Voters))
	}
}

// resetProgress discards the replication state of the given nodes. A node that leaves and later
// rejoins may have a different log.
func (n *Node) resetProgress(nodes NodeSet) {
	for id := nodes.Next(None); id != None; id = nodes.Next(id) {
		n.Progress[id] = Progress{}
		n.Replication[id] = ReplicationState{Incarnation: n.Replication[id].Incarnation}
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
	config, configIndex := n.Log.Configuration()
	if configIndex > n.LastApplied && !n.Rules.AppliesConfigOnAppend {
		config, configIndex = n.Log.configurationAt(n.LastApplied)
	}

	isInitial := configIndex == 0 && n.Log.snapshot.LastIndex == 0
	if isInitial && !config.Members().Has(n.ID) {
		return Configuration{}
	}
	return config
}

// isRemoved reports whether the node is absent from its latest configuration and cannot be needed
// as a leader. That is also true of a node that is still joining.
func (n *Node) isRemoved() bool { return !n.Configuration.Members().Has(n.ID) && !n.mayBeNeeded() }

// changeMembership handles the client request m, which asks the leader to make the given change to the
// configuration (§6; diss. Figure 4.1). It starts the change unless one of the preconditions fails.
func (n *Node) changeMembership(m *Message, change membershipRequest) {
	request := m.Serial
	_, configIndex := n.Log.Configuration()
	isCatchingUp := n.Change.Voters != 0
	inProgress := isCatchingUp || n.Configuration.isJoint() || configIndex > n.CommitIndex
	changedVoters := change.target.Voters ^ n.Configuration.Voters

	switch {
	case change.target.Voters == 0:
		n.recordNote(NoteLastVoter)
		n.rejectMembershipChange(request, m.Resent, reasonLastVoter)

	case !n.hasCommittedInTerm() && n.Rules.CommitsBeforeConfigChange:
		// Ongaro on raft-dev, July 2015: "a leader may not append a new configuration entry until
		// it has committed an entry from its current term." This also commits any change that an
		// earlier leader started.
		n.recordNote(NoteNothingCommittedYet, uint64(n.CurrentTerm))
		n.respondToClient(request, Message{Status: Retry, NotApplied: !m.Resent})

	case inProgress && n.isChangeRequestedBy(request):
		// The client gets its response when the change completes, even if an earlier leader started it.
		n.recordNote(NoteDuplicateChange, uint64(request))
		if request == n.Inherited {
			n.Inherited = 0 // The client has now asked this leader too.
		}

	case inProgress && n.Rules.OneChangeAtATime:
		// "wait until previous configuration in log is committed" (diss. Figure 4.1)
		n.recordNote(NoteChangeInProgress)
		n.rejectMembershipChange(request, m.Resent, reasonChangeInProgress)

	case change.problem != 0:
		n.recordNote(change.problem, uint64(change.node))
		n.rejectMembershipChange(request, m.Resent, fmt.Sprintf(reasonsByProblem[change.problem], change.node))

	case changedVoters.Len() > 1 && !n.Rules.JointConsensus:
		// The old and the new majority might not overlap (diss. §4.1).
		n.recordNote(NoteOneNodeAtATime)
		n.rejectMembershipChange(request, m.Resent, reasonOneNodeAtATime)

	default:
		n.startMembershipChange(m, change.target)
	}
}

// startMembershipChange takes the first step toward target, which the valid client request m asks for.
func (n *Node) startMembershipChange(m *Message, target Configuration) {
	// If the quorums stay the same, the change needs neither catch-up nor joint consensus. Even a
	// configuration that looks unchanged is appended, because this node may be a deposed leader with a
	// stale configuration.
	if target.Voters == n.Configuration.Voters {
		if target.Learners == n.Configuration.Learners {
			n.recordNote(NoteMembershipUnchanged, uint64(target.Voters))
		}
		n.proposeConfiguration(target, m.Serial)
		return
	}

	// A leader that adds itself back is already up to date.
	joining := (target.Voters &^ n.Configuration.Voters).Without(n.ID)
	if joining == 0 || !n.Rules.LearnerCatchUp {
		n.proposeVoters(target, m.Serial)
		return
	}

	// checkCatchUp proposes the configuration once the new nodes have the log (diss. §4.2.1).
	n.Change = PendingMembershipChange{
		Voters:   target.Voters,
		Learners: target.Learners,
		Request:  m.Serial,
		Resent:   m.Resent,
	}
	n.startCatchUp(joining)
	for id := joining.Next(None); id != None; id = joining.Next(id) {
		n.sendEntries(id, n.Progress[id].NextIndex, n.Rules.MaxEntries)
	}
}

// isChangeRequestedBy reports whether request started the membership change that is in progress. That
// change is either waiting for new nodes to catch up, or in the log but not yet committed.
func (n *Node) isChangeRequestedBy(request RequestID) bool {
	if n.Change.Request == request {
		return true
	}
	_, configIndex := n.Log.Configuration()
	return configIndex > n.CommitIndex && n.Log.Entry(configIndex).Serial == request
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

	// A reply from before the removal must not count toward a quorum check. With catch-up, the node has to
	// reply again anyway before it becomes a voter.
	if !n.Rules.LearnerCatchUp {
		n.Active &^= returning
	}

	for id := nodes.Next(None); id != None; id = nodes.Next(id) {
		isTracked := n.Progress[id].NextIndex != 0
		if id != n.ID && !isTracked {
			n.Progress[id] = Progress{NextIndex: 1} // Assume that a new node's log is empty.
		}
	}
}

// startCatchUp starts the first catch-up round of n.Change for the joining nodes. It sends nothing.
func (n *Node) startCatchUp(joining NodeSet) {
	n.Joining = joining
	n.initProgress(joining)
	n.startCatchUpRound()
	n.recordNote(NoteCatchUpStarted, uint64(joining), uint64(n.Change.End))
}

func (n *Node) startCatchUpRound() {
	n.Change.Round++
	n.Change.End = n.Log.LastIndex()
	n.Change.StartTime = n.now
}

// endCatchUp forgets the pending membership change and its joining nodes.
func (n *Node) endCatchUp() {
	n.Change = PendingMembershipChange{}
	n.Joining = 0
}

// maxCatchUpRoundMs returns the time after which the leader gives up on a catch-up round.
func (n *Node) maxCatchUpRoundMs() int64 { return maxCatchUpRounds * n.minElectionTimeout }

// checkCatchUp ends the current catch-up round if every new node has reached its end index. The
// membership change proceeds if the round took less than an election timeout (diss. §4.2.1) or the
// log has not grown. Otherwise another round starts.
func (n *Node) checkCatchUp() {
	if n.isBlockedByTransfer() {
		return
	}
	if handled := n.raftengineCheckCatchUp(); handled {
		return
	}
	for id := n.Joining.Next(None); id != None; id = n.Joining.Next(id) {
		if n.Progress[id].MatchIndex < n.Change.End {
			return
		}
	}

	change := n.Change // endCatchUp clears the original.
	wasFast := n.now-change.StartTime < n.minElectionTimeout
	hasWholeLog := change.End == n.Log.LastIndex()
	switch {
	case wasFast || hasWholeLog:
		n.recordNote(NoteCaughtUp, uint64(n.Joining), uint64(change.Round))
		n.endCatchUp()
		n.proposeVoters(Configuration{Voters: change.Voters, Learners: change.Learners}, change.Request)
	case change.Round == maxCatchUpRounds:
		n.abortMembershipChange()
	default:
		n.startCatchUpRound()
		n.recordNote(NoteCatchUpRound, uint64(n.Change.Round), uint64(n.Change.End))
	}
}

// abortMembershipChange abandons a membership change because the new nodes are unavailable or too slow to
// catch up (diss. §4.2.1).
func (n *Node) abortMembershipChange() {
	change := n.Change
	joining := n.Joining
	n.endIncarnation(joining &^ n.Configuration.Learners) // A learner remains a member, so it keeps its progress.
	n.endCatchUp()
	n.recordNote(NoteCatchUpFailed, uint64(joining))

	if handled := n.raftengineRejectJoin(); handled {
		return
	}
	n.rejectMembershipChange(change.Request, change.Resent, fmt.Sprintf(reasonCatchUpFailed, joining))
}

// proposeVoters appends the configuration entry that changes the voters, either directly or through
// joint consensus (§6).
func (n *Node) proposeVoters(next Configuration, request RequestID) {
	if n.Rules.JointConsensus {
		next.Old = n.Configuration.Voters
	}
	n.proposeConfiguration(next, request)
}

// proposeConfiguration appends and replicates the configuration next on behalf of a client's request.
func (n *Node) proposeConfiguration(next Configuration, request RequestID) {
	n.startReplicatingToLearners(next.Learners)
	n.initProgress(next.Members())
	if n.Rules.NotifyRemoved {
		// The members that next omits remain peers until the leader has told them of their removal.
		n.Leaving = (n.Leaving | n.Configuration.Members()) &^ next.Members()
	}
	n.propose(Entry{Term: n.CurrentTerm, Kind: ConfigurationEntry, Serial: request, Command: next.String()})
}

// applyConfiguration applies the configuration entry e at index at, and responds to the client if
// the change is complete.
func (n *Node) applyConfiguration(at Index, e Entry) {
	n.reconfigure() // Without the rule appliesConfigOnAppend, the entry takes effect only now.

	config := parseConfiguration(e.Command)
	isNewlyCommitted := at > n.committedConfig.index && at <= n.CommitIndex
	if isNewlyCommitted {
		n.committedConfig = committedConfiguration{index: at, term: n.CurrentTerm}
		n.notifyDemoted(at, config)
	}

	// The change is complete only when the new configuration follows the joint one (§6).
	if config.isJoint() {
		n.StateMachine.jointRequest = e.Serial // finishMembershipChange puts the request in the final entry.
		return
	}
	n.StateMachine.jointRequest = 0

	isFromClient := e.Serial != 0
	if isFromClient {
		n.completeMembershipCommand(at, e)
	}
}

// completeMembershipCommand caches the result of a client's membership change. e is the change's final
// configuration entry, and at is its index. The leader that appended e also responds to the client.
func (n *Node) completeMembershipCommand(at Index, e Entry) {
	detectsDuplicates := n.Rules.ExactlyOnce || n.Rules.Sessions // §8
	if detectsDuplicates && !n.StateMachine.isAcknowledged(e.Serial) {
		n.StateMachine.CacheResult(e.Serial, "members "+e.Command)
	}

	if n.Role != Leader || e.Term != n.CurrentTerm {
		return
	}
	if e.Serial == n.Inherited { // The client asked an earlier leader, so this one owes no response.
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
	config, configIndex := n.Log.Configuration()
	isCommittedAndActive := configIndex <= n.CommitIndex && config == n.Configuration
	if n.Role != Leader || !isCommittedAndActive {
		return
	}
	if handled := n.raftengineFinishChange(); handled {
		return
	}

	if config.isJoint() {
		if n.isBlockedByTransfer() {
			return // The next leader will finish the change.
		}
		n.recordNote(NoteJointCommitted, uint64(config.Voters))
		final := config.withVoters(config.Voters)
		n.proposeConfiguration(final, n.StateMachine.jointRequest)
		return
	}

	n.notifyRemoved()
	if !config.Voters.Has(n.ID) {
		n.stepDownAsNonVoter()
	}
}

// notifyRemoved tells the leaving nodes that their removal is committed, and stops replicating to them.
func (n *Node) notifyRemoved() {
	leaving := n.Leaving.Without(n.ID) &^ n.Configuration.Members() // An edit can undo a removal.
	n.Leaving = 0

	const allEntries = 0 // The message must carry all remaining entries, because there will be no retry.
	for id := leaving.Next(None); id != None; id = leaving.Next(id) {
		n.recordNote(NoteRemovalSent, uint64(id))
		n.sendEntries(id, n.Progress[id].NextIndex, allEntries)
	}
	n.resetProgress(leaving)
}

// stepDownAsNonVoter makes a leader step down because the latest configuration has removed or demoted it (§6).
func (n *Node) stepDownAsNonVoter() {
	config, configIndex := n.Log.Configuration()
	n.becomeFollower(n.CurrentTerm, None)

	isFromSnapshot := configIndex == 0
	switch {
	case isFromSnapshot && n.Log.snapshot.LastIndex > n.CommitIndex:
		// A rule has let the node compact uncommitted entries.
		n.recordNote(NoteRemovedBySnapshot, uint64(n.CurrentTerm))
	case config.Learners.Has(n.ID):
		n.recordNote(NoteLeaderDemoted, uint64(n.CurrentTerm))
	default:
		n.recordNote(NoteLeaderRemoved, uint64(n.CurrentTerm))
	}
}
