package checklist

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// explainRequest follows the latest attempt to send the request id. It returns false if there is none.
func (c *checklist) explainRequest(id raft.RequestID) bool {
	sent := c.findLastEvent(sendsRequest(id))
	if sent == nil {
		return false
	}
	command := sent.NewMessages[0].Text // The request is the only message that its event creates.

	// Any result counts, because an error that answers an earlier attempt can arrive after it.
	if c.hasResultSince(id, sent.Seq) {
		c.Title = fmt.Sprintf("Has request %s been answered?", id)
		c.Fact = say("The client received the result of “%s”.", command)
		return true
	}
	c.explainMissingResult(id, sent)

	applied := c.listApplications()[id]
	isApplied := len(applied) > 0 && applied[0].seq <= c.state.Seq
	if isApplied {
		// The command has taken effect, so the answer leads with that. It keeps only the most important sentence of the
		// explanation that explainMissingResult has left in c.Obstacle and c.Reasons.
		reason := c.Obstacle + "."
		if len(c.Reasons) > 0 {
			reason = c.Reasons[0]
		}
		c.Reasons = []string{reason}
		c.Obstacle = say("“%s” has already been applied, and only the result has not reached the client", command)
	}
	return true
}

// hasResultSince reports whether the client has received the result of the request id after event seq.
func (a *advisor) hasResultSince(id raft.RequestID, seq int) bool {
	receivesResult := func(e *trace.Event) bool {
		if e.Kind != trace.Handle {
			return false
		}
		m := a.run.Journal().Message(e.Message)
		return m.Type == raft.ClientReply && m.Serial == id && m.Status == raft.Result
	}
	return a.findFirstEvent(seq, receivesResult) != nil
}

// explainMissingResult explains why the latest attempt to send the request id, which is the event sent, has no result.
func (c *checklist) explainMissingResult(id raft.RequestID, sent *trace.Event) {
	isRequest := func(m *raft.Message) bool { return m.Type == raft.ClientRequest && m.Serial == id }
	isResponse := func(m *raft.Message) bool { return m.Type == raft.ClientReply && m.Serial == id }

	// Find what the client did last: it abandoned the request, received an error, or only sent this attempt.
	latest := c.findLastEvent(func(e *trace.Event) bool {
		switch e.Kind {
		case trace.Abandon: // The event names its request only in its text.
			return strings.HasPrefix(e.Text, fmt.Sprintf("request %s:", id))
		case trace.Handle:
			return isResponse(c.run.Journal().Message(e.Message).Message)
		}
		return e.Seq == sent.Seq
	})

	c.Title = fmt.Sprintf("Why hasn’t request %s been answered?", id)
	switch latest.Kind {
	case trace.Abandon:
		c.fail(say("The client has stopped waiting"))
		c.addReasons(say("The client abandoned the request, so it ignores any response."))
		c.isFinal = true // This answer gets no remedy.
	case trace.Handle:
		c.Title = fmt.Sprintf("Why hasn’t request %s succeeded?", id)
		c.explainError(sent, c.run.Journal().Message(latest.Message))
	default:
		request := c.trackMessage(sent.Seq, isRequest)
		response := c.trackMessage(sent.Seq, isResponse)
		c.explainAttempt(c.node(sent.Node), request, response)
	}
}

// explainAttempt explains why the client has received no response to the latest attempt, which it sent to n.
func (c *checklist) explainAttempt(n *trace.NodeState, request, response delivery) {
	if response.message != nil {
		c.pass(say("%s has responded", response.message.From))
		c.fail(say("The response has not reached the client"), c.describeDelivery(response)...)
		return
	}

	if request.handled == 0 {
		c.fail(say("The request has not reached %s", n.ID), c.describeDelivery(request)...)
		if c.cluster.Config().Clients.Timeout > 0 {
			// The client tries one node after another, so a lost majority matters more than this attempt.
			c.Reasons = append(c.describeLostMajority(), c.Reasons...)
		}
		return
	}
	c.pass(say("The request has reached %s", n.ID))

	if c.hasCrashedSince(n.ID, request.handled) {
		reason := say("%s crashed before it responded, and a crash makes a node forget its waiting clients (§8).", n.ID)
		c.fail(say("%s will never respond", n.ID), reason)
		return
	}
	if c.requireRunning(n.ID) {
		c.explainProcessing(n, request)
	}
}

// explainError explains the error response that the client received after its latest attempt, which is the event sent.
func (c *checklist) explainError(sent *trace.Event, response trace.Message) {
	responded := c.findCreation(response)
	wasLeaderAt := func(seq int) bool { return c.stateAt(seq).Nodes[response.From].Role == raft.Leader }
	isDeposed := responded.Seq > sent.Seq && wasLeaderAt(sent.Seq) && !wasLeaderAt(responded.Seq)
	if !isDeposed {
		obstacle := strings.TrimSuffix(describeResponse(response, responded), ".") // An obstacle has no final period.
		c.fail(obstacle, c.describeLostMajority()...)
		return
	}

	c.fail(say("%s lost its leadership before it could return a result", response.From))
	c.addReasons(c.describeLostMajority()...)
	c.addReasons(c.describeStepDown(response.From, sent.Seq)...)
	c.addReasons(describeResponse(response, responded))
}

// findCreation returns the event that created m, or its original if m is a duplicate.
func (a *advisor) findCreation(m trace.Message) *trace.Event {
	for m.DuplicateOf != 0 {
		m = a.run.Journal().Message(m.DuplicateOf)
	}
	return a.findLastEvent(func(e *trace.Event) bool {
		return slices.ContainsFunc(e.NewMessages, func(other trace.Message) bool { return other.ID == m.ID })
	})
}

// describeResponse says which error m reports to the client, and why the node created it in the event e.
func describeResponse(m trace.Message, e *trace.Event) string {
	// A node that steps down fails all of its requests in one event, whose other notes are about something else.
	note := findNote(e, withSubject(raft.NoteDeposed, uint64(m.Serial)))
	if note.Code == 0 {
		note = findKeyNote(e)
	}
	return say("The client received a %s response from %s, which %s.", m.Status, m.From, quoteNote(note))
}

// explainProcessing explains why n has not responded to a request that it received.
func (c *checklist) explainProcessing(n *trace.NodeState, request delivery) {
	onArrival := &c.stateAt(request.handled).Nodes[n.ID]
	isRead := c.cluster.NodeConfig(n.ID).Rules.ReadIndex && raft.IsRead(request.message.Text)
	if isRead && onArrival.Role != raft.Leader && n.Role != raft.Leader {
		c.explainFollowerRead(n, request)
		return
	}

	// Only a command is tied to the term in which it arrived.
	canRespond := n.Role == raft.Leader && (isRead || n.CurrentTerm == onArrival.CurrentTerm)
	if !canRespond {
		c.fail(say("%s is no longer the leader that received the request", n.ID))
		c.addReasons(c.describeStepDown(n.ID, request.handled)...)
		c.addReasons(say("A leader responds only to the commands of its current term (§8)."))
		return
	}
	c.pass(say("%s is still the leader", n.ID))

	if isRead {
		c.requireReadIndex(n)
	} else {
		c.explainCommand(n, request)
	}
}

// explainCommand explains why leader has not responded to a command or a membership change that it
// received in its current term.
func (c *checklist) explainCommand(leader *trace.NodeState, request delivery) {
	firstUncommitted := max(leader.CommitIndex+1, leader.Log.FirstIndex())
	isRequested := func(e raft.Entry) bool { return e.Serial == request.message.Serial }
	offset := slices.IndexFunc(leader.Log.EntriesFrom(firstUncommitted), isRequested)
	if offset < 0 {
		c.explainUnappended(leader, request)
		return
	}

	index := firstUncommitted + raft.Index(offset)
	c.pass(say("The leader has appended the request as entry %d", index))
	c.requireCommit(leader, index)

	if config := leader.Configuration; config.Old != 0 {
		c.addReasons(say("The cluster is in joint consensus, "+
			"so an entry needs majorities of both the old voters, %s, and the new voters, %s (§6).",
			listNodes(config.Old), listNodes(config.Voters)))
	}
}

// explainUnappended explains why leader has no uncommitted entry for a request that it has received and not answered.
func (c *checklist) explainUnappended(leader *trace.NodeState, request delivery) {
	switch {
	case leader.TransferTarget != raft.None:
		c.fail(say("A leadership transfer is in progress"))
		c.addReasons(say("%s is transferring leadership to %s, "+
			"and continues the membership change only if that fails (diss. §3.10).", leader.ID, leader.TransferTarget))

	case leader.Joining != 0:
		c.fail(say("The new nodes have not caught up"))
		lastIndex := leader.Log.LastIndex()
		for _, id := range c.selectNodes(leader.Joining, anyNode).IDs() {
			if leader.Progress[id].MatchIndex < lastIndex {
				c.addReasons(c.describeReplication(leader, id, lastIndex)...)
			}
			c.addReasons(say("%s must catch up before it becomes a voter (diss. §4.2.1).", id))
		}

	default:
		c.fail(say("The leader has no uncommitted entry for the request"))
		c.addReasons(c.describeHandling(c.event(request.handled))...)
	}
}

// requireReadIndex adds the conditions for leader to serve a read that it has received (diss. §6.4).
func (c *checklist) requireReadIndex(leader *trace.NodeState) {
	hasCommittedInTerm := termAt(&leader.Log, leader.CommitIndex) == leader.CurrentTerm
	if hasCommittedInTerm || !c.cluster.NodeConfig(leader.ID).Rules.ReadsAfterTermCommit {
		c.requireReadRound(leader)
		return
	}

	reason := say("%s serves no reads until it has committed an entry from term %d, "+
		"because its commit index may be out of date (diss. §6.4).", leader.ID, leader.CurrentTerm)
	ownIndex := findOwnEntry(leader, leader.CommitIndex+1)
	if ownIndex == 0 {
		c.fail(say("The leader has no uncommitted entry from term %d", leader.CurrentTerm), reason)
		c.addReasons(c.describeMissingNoOp(leader)...)
		return
	}

	c.addReasons(reason)
	c.requireCommit(leader, ownIndex)
}

// requireReadRound adds the condition that a majority has acknowledged the leader's latest heartbeat round for reads.
func (c *checklist) requireReadRound(leader *trace.NodeState) {
	id := leader.ID
	metText := say("A majority has confirmed that %s is still the leader", id)
	unmetText := say("No majority has confirmed that %s is still the leader, which a read requires (diss. §6.4)", id)
	if !c.requireQuorum(metText, unmetText, c.tallyReadRound(leader)) {
		return
	}

	reason := say("%s counts the answers again only when it receives a reply or sends a heartbeat.", id)
	c.fail(say("%s has not responded", id), reason)
}

// tallyReadRound returns the nodes that have confirmed the leader's latest heartbeat round for reads, and the reasons
// why the others have not.
func (a *advisor) tallyReadRound(leader *trace.NodeState) tally {
	// Requests and replies carry the number of their round in Confirm, which is 0 outside a round.
	elected := a.findElection(leader)
	isFromLeader := func(m *raft.Message) bool { return isAppend(m, leader) }
	var round uint32
	for _, d := range a.trackMessages(elected, isFromLeader) {
		round = max(round, d.message.Confirm)
	}
	isInRound := func(m *raft.Message) bool { return round != 0 && m.Confirm == round }

	isConfirmation := func(m *raft.Message) bool { return isAppendReply(m, leader) && isInRound(m) }
	confirmed := raft.SetOf(leader.ID)
	for _, d := range a.trackMessages(elected, isConfirmation) {
		if d.handled != 0 && !hasNote(a.event(d.handled), isDiscardedReply) {
			confirmed = confirmed.With(d.message.From)
		}
	}

	explainMissing := func(id raft.NodeID) []string {
		x := a.trackAppends(leader, id, isInRound, isInRound)
		if details := a.describeAppends(leader, id, x); len(details) > 0 {
			return details
		}
		return a.describeSnapshotInRound(leader, id)
	}
	return tally{
		counter: leader.ID,
		config:  a.quorumConfig(leader),
		counted: confirmed,
		summary: a.describeStaleness(leader),
		explain: explainMissing,
	}
}

// describeSnapshotInRound says that the follower id cannot confirm a heartbeat round, if the leader's latest
// request to it is a snapshot.
func (a *advisor) describeSnapshotInRound(leader *trace.NodeState, id raft.NodeID) []string {
	isToFollower := func(m *raft.Message) bool { return isAppend(m, leader) && m.To == id }
	sent := a.trackMessages(a.findElection(leader), isToFollower)
	if len(sent) == 0 || sent[len(sent)-1].message.Type != raft.InstallSnapshot {
		return nil
	}
	return []string{say("%s sent %s a snapshot instead of a heartbeat, and the reply to a snapshot does not count.",
		leader.ID, id)}
}

// isDiscardedReply matches the notes with which a leader discards a reply without counting its heartbeat round.
var isDiscardedReply = withCode(raft.NoteReplyBeforeWipe, raft.NoteReplyFromEarlierIncarnation,
	raft.NoteAcceptedBeforeLoss, raft.NoteAcceptedBeforeWipe, raft.NoteRejectedForTerm)

// explainFollowerRead explains why n, which is not the leader, has not served a read. It must get a read index from the
// leader and apply the log up to it (diss. §6.4).
func (c *checklist) explainFollowerRead(n *trace.NodeState, request delivery) {
	isReadIndex := withSubject(raft.NoteReadIndex, uint64(request.message.Serial))
	receivesReadIndex := func(e *trace.Event) bool { return e.Node == n.ID && hasNote(e, isReadIndex) }
	received := c.findFirstEvent(request.handled, receivesReadIndex)
	if received == nil {
		c.explainMissingReadIndex(n, request)
		return
	}

	c.pass(say("%s has received a read index", n.ID))
	note := findNote(received, isReadIndex)
	readIndex := raft.Index(note.Args[1]) // The note's first argument is the request.
	c.requireReadIndexApplied(n, readIndex)
}

// explainMissingReadIndex explains why the follower n has no read index for the client's request that it has handled.
func (c *checklist) explainMissingReadIndex(n *trace.NodeState, request delivery) {
	id := request.message.Serial
	isRequest := func(m *raft.Message) bool { return m.Type == raft.ReadIndex && m.From == n.ID && m.Serial == id }
	isReply := func(m *raft.Message) bool { return m.Type == raft.ReadIndexReply && m.To == n.ID && m.Serial == id }
	x := c.trackExchange(request.handled, isRequest, isReply)

	if leader := c.findConfirmingLeader(x); leader != nil {
		c.pass(say("The ReadIndex has reached the leader, %s", leader.ID))
		c.requireReadIndex(leader)
		return
	}

	c.fail(say("%s has not received a read index from the leader (diss. §6.4)", n.ID), c.describeExchange(x)...)
	if len(x.requests) == 0 {
		c.addReasons(c.describeHandling(c.event(request.handled))...)
		return
	}

	// The node that n asked last may have stepped down or become unreachable.
	last := x.requests[len(x.requests)-1]
	if last.handled != 0 {
		c.addReasons(c.describeStepDown(last.message.To, last.handled)...)
	}
	c.addReasons(c.describeLink(n.ID, last.message.To)...)
}

// findConfirmingLeader returns the running leader that has received a ReadIndex in x and has not replied to it, or nil.
func (a *advisor) findConfirmingLeader(x exchange) *trace.NodeState {
	for _, d := range slices.Backward(x.requests) {
		if d.handled == 0 {
			continue
		}

		// Only the latest handled request counts, and only if its receiver has been the leader ever since.
		leader := a.node(d.message.To)
		hasReplied := slices.ContainsFunc(x.replies, func(reply delivery) bool { return reply.created >= d.handled })
		isLeading := leader.Role == raft.Leader && a.running.Has(leader.ID)
		if isLeading && !hasReplied && a.findElection(leader) < d.handled {
			return leader
		}
		return nil
	}
	return nil
}

// requireReadIndexApplied adds the conditions for the follower n to apply its log through a read index.
func (c *checklist) requireReadIndexApplied(n *trace.NodeState, index raft.Index) {
	leader := c.leader
	if !c.requireLeader(leader) {
		return
	}

	c.fail(say("%s has not applied the log through read index %d", n.ID, index))
	switch {
	case leader.CommitIndex < index:
		c.addReasons(say("%s does not know that entry %d is committed, so it must commit the entry again.",
			leader.ID, index))
	case storesEntry(n, leader, index):
		c.addReasons(c.describeCommitNotice(leader, n.ID, index)...)
	default:
		c.addReasons(c.describeReplication(leader, n.ID, index)...)
	}
}
