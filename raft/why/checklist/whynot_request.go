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
	isRequest := func(m *raft.Message) bool { return m.Type == raft.ClientRequest && m.Serial == id }
	isResponse := func(m *raft.Message) bool { return m.Type == raft.ClientReply && m.Serial == id }
	sent := c.findLastEvent(func(e *trace.Event) bool { return e.Kind == trace.ClientRequest && isRequest(e.NewMessages[0].Message) })
	if sent == nil {
		return false
	}
	c.Title = fmt.Sprintf("Why hasn’t request %s been answered?", id)
	command := sent.NewMessages[0].Text
	// An error that answers an earlier attempt can arrive after the result.
	isResult := func(m *raft.Message) bool { return isResponse(m) && m.Status == raft.Result }
	receivesResult := func(e *trace.Event) bool {
		return e.Kind == trace.Handle && isResult(c.run.Journal().Message(e.Message).Message)
	}
	if c.findFirstEvent(sent.Seq, receivesResult) != nil {
		c.Title, c.Fact = fmt.Sprintf("Has request %s been answered?", id), say("The client received the result of “%s”.", command)
		return true
	}
	end := c.findLastEvent(func(e *trace.Event) bool {
		switch e.Kind {
		case trace.Abandon:
			return strings.HasPrefix(e.Text, fmt.Sprintf("request %s:", id))
		case trace.Handle:
			return isResponse(c.run.Journal().Message(e.Message).Message)
		}
		return e.Seq == sent.Seq
	})
	switch {
	case end.Kind == trace.Abandon:
		c.fail(say("The client has stopped waiting"), say("The client abandoned the request, so it ignores any response."))
		c.isFinal = true
	case end.Kind != trace.Handle:
		c.explainAttempt(c.node(sent.Node), c.trackMessage(sent.Seq, isRequest), c.trackMessage(sent.Seq, isResponse))
	default:
		c.Title = fmt.Sprintf("Why hasn’t request %s succeeded?", id)
		c.explainError(sent, c.run.Journal().Message(end.Message))
	}
	if applied := c.listApplications()[id]; len(applied) > 0 && applied[0].seq <= c.state.Seq {
		c.Reasons = append(c.Reasons, c.Obstacle+".")[:1] // What happened to the entry no longer matters.
		c.Obstacle = say("“%s” has already been applied, and only the result has not reached the client", command)
	}
	return true
}

// explainAttempt explains why the client has received no response to the latest attempt, which it sent to n.
func (c *checklist) explainAttempt(n *trace.NodeState, request, response delivery) {
	if response.message != nil {
		c.pass(say("%s has responded", response.message.From))
		c.fail(say("The response has not reached the client"), c.describeDelivery(response)...)
		return
	}
	if !c.require(request.handled != 0, say("The request has reached %s", n.ID), say("The request has not reached %s", n.ID), c.describeDelivery(request)...) {
		if c.cluster.Config().Clients.Timeout > 0 { // The client tries one node after another, so this attempt is not the point.
			c.Reasons = append(c.describeLostMajority(), c.Reasons...)
		}
		return
	}
	if c.findFirstEvent(request.handled, func(e *trace.Event) bool { return e.Node == n.ID && isCrash(e) }) != nil {
		c.fail(say("%s will never respond", n.ID), say("%s crashed before it responded, and a crash makes a node forget its waiting clients (§8).", n.ID))
		return
	}
	if c.requireRunning(n.ID) {
		c.explainProcessing(n, request)
	}
}

// explainError explains the error response that the client received after its latest attempt, which is the event sent.
func (c *checklist) explainError(sent *trace.Event, response trace.Message) {
	responded := c.findCreation(response)
	wasLeaderAt := func(seq int) bool { return c.run.Journal().StateAt(seq).Nodes[response.From].Role == raft.Leader }
	isDeposed := responded.Seq > sent.Seq && wasLeaderAt(sent.Seq) && !wasLeaderAt(responded.Seq)
	if !isDeposed {
		c.fail(strings.TrimSuffix(describeResponse(response, responded), "."), c.describeLostMajority()...)
		return
	}
	c.fail(say("%s lost its leadership before it could return a result", response.From), c.describeLostMajority()...)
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
	arrival := &c.run.Journal().StateAt(request.handled).Nodes[n.ID]
	isRead := c.cluster.NodeConfig(n.ID).Rules.ReadIndex && raft.IsRead(request.message.Text)
	isSameLeader := n.Role == raft.Leader && (n.CurrentTerm == arrival.CurrentTerm || isRead)
	switch {
	case isRead && arrival.Role != raft.Leader && n.Role != raft.Leader:
		c.explainFollowerRead(n, request)
	case !c.require(isSameLeader, say("%s is still the leader", n.ID), say("%s is no longer the leader that received the request", n.ID)):
		c.addReasons(c.describeStepDown(n.ID, request.handled)...)
		c.addReasons(say("A leader responds only to the commands of its current term (§8)."))
	case isRead:
		c.requireReadIndex(n)
	default:
		c.explainCommand(n, request)
	}
}

// explainCommand explains why leader has not responded to a command or a membership change that it received in its current term.
func (c *checklist) explainCommand(leader *trace.NodeState, request delivery) {
	first := max(leader.CommitIndex+1, leader.Log.FirstIndex())
	if at := slices.IndexFunc(leader.Log.EntriesFrom(first), func(e raft.Entry) bool { return e.Serial == request.message.Serial }); at >= 0 {
		index := first + raft.Index(at)
		c.pass(say("The leader has appended the request as entry %d", index))
		c.requireCommit(leader, index)
		if leader.Configuration.Old != 0 {
			c.addReasons(say("The cluster is in joint consensus, so an entry needs majorities of both the old voters, %s, and the new voters, %s (§6).",
				listNodes(leader.Configuration.Old), listNodes(leader.Configuration.Voters)))
		}
		return
	}
	switch {
	case leader.TransferTarget != raft.None:
		c.fail(say("A leadership transfer is in progress"),
			say("%s is transferring leadership to %s, and continues the membership change only if that fails (diss. §3.10).", leader.ID, leader.TransferTarget))
	case leader.Joining != 0:
		c.fail(say("The new nodes have not caught up"))
		for _, id := range c.selectNodes(leader.Joining, anyNode).IDs() {
			if last := leader.Log.LastIndex(); leader.Progress[id].MatchIndex < last {
				c.addReasons(c.describeReplication(leader, id, last)...)
			}
			c.addReasons(say("%s must catch up before it becomes a voter (diss. §4.2.1).", id))
		}
	default:
		c.fail(say("The leader has no uncommitted entry for the request"), c.describeHandling(c.event(request.handled))...)
	}
}

// requireReadIndex adds the conditions for leader to serve a read that it has received (diss. §6.4).
func (c *checklist) requireReadIndex(leader *trace.NodeState) {
	if !c.cluster.NodeConfig(leader.ID).Rules.ReadsAfterTermCommit || termAt(&leader.Log, leader.CommitIndex) == leader.CurrentTerm {
		c.requireReadRound(leader)
		return
	}
	reason := say("%s serves no reads until it has committed an entry from term %d, because its commit index may be out of date (diss. §6.4).",
		leader.ID, leader.CurrentTerm)
	own := findOwnEntry(leader, leader.CommitIndex+1)
	if own == 0 {
		c.fail(say("The leader has no uncommitted entry from term %d", leader.CurrentTerm), reason)
		c.addReasons(c.describeMissingNoOp(leader)...)
		return
	}
	c.addReasons(reason)
	c.requireCommit(leader, own)
}

// requireReadRound adds the condition that a majority has acknowledged the leader's latest heartbeat round for reads.
func (c *checklist) requireReadRound(leader *trace.NodeState) {
	var round uint32
	since := c.findElection(leader)
	for _, d := range c.trackMessages(since, func(m *raft.Message) bool { return isAppend(m, leader) }) {
		round = max(round, d.message.Confirm)
	}
	confirms := func(m *raft.Message) bool { return round != 0 && m.Confirm == round }
	confirmed := raft.SetOf(leader.ID)
	for _, d := range c.trackMessages(since, func(m *raft.Message) bool { return isAppendReply(m, leader) && confirms(m) }) {
		if d.handled != 0 && !hasNote(c.event(d.handled), isDiscardedReply) {
			confirmed = confirmed.With(d.message.From)
		}
	}
	count := tally{leader.ID, c.quorumConfig(leader), confirmed, c.describeStaleness(leader), func(id raft.NodeID) []string {
		details := c.describeAppends(leader, id, c.trackAppends(leader, id, confirms, confirms))
		if len(details) == 0 {
			return c.describeSnapshotInRound(leader, id)
		}
		return details
	}}
	if c.requireQuorum(say("A majority has confirmed that %s is still the leader", leader.ID),
		say("No majority has confirmed that %s is still the leader, which a read requires (diss. §6.4)", leader.ID), count) {
		c.fail(say("%s has not responded", leader.ID), say("%s counts the answers again only when it receives a reply or sends a heartbeat.", leader.ID))
	}
}

// describeSnapshotInRound says that the follower id cannot confirm a heartbeat round, if the leader's latest request to it is a snapshot.
func (a *advisor) describeSnapshotInRound(leader *trace.NodeState, id raft.NodeID) []string {
	sent := a.trackMessages(a.findElection(leader), func(m *raft.Message) bool { return isAppend(m, leader) && m.To == id })
	if len(sent) == 0 || sent[len(sent)-1].message.Type != raft.InstallSnapshot {
		return nil
	}
	return []string{say("%s sent %s a snapshot instead of a heartbeat, and the reply to a snapshot does not count.", leader.ID, id)}
}

// isDiscardedReply matches the notes with which a leader discards a reply without counting its heartbeat round.
var isDiscardedReply = withCode(raft.NoteReplyBeforeWipe, raft.NoteReplyFromEarlierIncarnation, raft.NoteAcceptedBeforeLoss, raft.NoteAcceptedBeforeWipe,
	raft.NoteRejectedForTerm)

// explainFollowerRead explains why n, which is not the leader, has not served a read. It must get a read index from the
// leader and apply the log up to it (diss. §6.4).
func (c *checklist) explainFollowerRead(n *trace.NodeState, request delivery) {
	id := request.message.Serial
	isReadIndex := withSubject(raft.NoteReadIndex, uint64(id))
	if e := c.findFirstEvent(request.handled, func(e *trace.Event) bool { return e.Node == n.ID && hasNote(e, isReadIndex) }); e != nil {
		c.pass(say("%s has received a read index", n.ID))
		c.requireReadIndexApplied(n, raft.Index(findNote(e, isReadIndex).Args[1]))
		return
	}
	x := c.trackExchange(request.handled,
		func(m *raft.Message) bool { return m.Type == raft.ReadIndex && m.From == n.ID && m.Serial == id },
		func(m *raft.Message) bool { return m.Type == raft.ReadIndexReply && m.To == n.ID && m.Serial == id })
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
		leader := a.node(d.message.To)
		hasReplied := slices.ContainsFunc(x.replies, func(reply delivery) bool { return reply.created >= d.handled })
		isLeading := leader.Role == raft.Leader && a.running.Has(leader.ID)
		if isLeading && !hasReplied && a.findElection(leader) < d.handled {
			return leader
		}
		break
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
		c.addReasons(say("%s does not know that entry %d is committed, so it must commit the entry again.", leader.ID, index))
	case storesEntry(n, leader, index):
		c.addReasons(c.describeCommitNotice(leader, n.ID, index)...)
	default:
		c.addReasons(c.describeReplication(leader, n.ID, index)...)
	}
}
