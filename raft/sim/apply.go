package sim

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/trace"
)

// ErrNothingToDo is returned by a [RunPolicy] action that would make no move, because no message is
// deliverable or the stop condition already holds.
var ErrNothingToDo = errors.New("there are no messages to deliver")

// Apply performs one action. If the action is not possible in the current state, Apply returns an
// error that explains why and leaves the cluster unchanged. If a node could not be run, Apply
// returns a [*NodeError], and so do all later calls.
func (c *Cluster) Apply(a Action) error {
	if a.Do == RunPolicy {
		return c.runPolicy(a)
	}
	return c.applySingleAction(a)
}

// applySingleAction validates and performs an action other than [RunPolicy].
func (c *Cluster) applySingleAction(a Action) error {
	if err := a.validate(); err != nil {
		return err
	}
	if c.err != nil {
		return c.err
	}
	if err := c.config.CheckSupported(a); err != nil {
		return err
	}

	c.beginAction(a)
	if err := c.dispatchAction(a); err != nil {
		c.action-- // A rejected action gives back the number that beginAction assigned.
		return err
	}
	c.reportLosses()
	return c.err // A node may have failed during the action.
}

func (c *Cluster) beginAction(a Action) {
	c.action++
	c.move = 0
	c.unrecorded = a.Unrecorded
}

// dispatchAction passes a validated action to its handler. It has no case for [RunPolicy], which
// [Cluster.Apply] and [Run] handle separately.
func (c *Cluster) dispatchAction(a Action) error {
	switch a.Do {
	case Deliver, Drop, Delay, Release, Duplicate, Reorder:
		pos, found := c.findMessage(a.Message)
		if !found {
			return c.unknownMessageError(a.Message)
		}
		return c.applyToMessage(a, pos)

	case Send, Timeout, Campaign, Heartbeat, StepDown, Request, Retry,
		Crash, Restart, Wipe, Pause, Resume,
		Override, EditNode, Compact, Transfer, Flush, Tick:
		if err := c.checkNodeID(a.Node); err != nil {
			return err
		}
		return c.applyToNode(a)

	case Join, Leave:
		// These also name a node, but skip checkNodeID, because a joining node may not exist yet.
		return c.requestMembership(a)

	case ForceConfiguration:
		return c.forceConfiguration(a.Nodes)

	case Abandon:
		return c.abandonRequest(a)

	case Isolate, Rejoin, Partition, Heal, CutLink, ReconnectLink:
		return c.applyToNetwork(a)

	case SetTimers:
		return c.setTimers(a.Running)

	case SetNetwork:
		return c.setNetwork(a)

	case BeginSection:
		// A section is only a heading in the journal. It affects no node or message.
		if a.Title == "" {
			return errors.New("the section title is missing")
		}
		c.recordEvent(event{kind: trace.Section, extra: &eventExtra{text: a.Title}})
		return nil
	}
	return unknownVerbError(a.Do)
}

func (c *Cluster) unknownMessageError(id trace.MessageID) error {
	if id >= 1 && id <= c.lastMessageID {
		return RejectNoMessage.Errorf("message m%d is no longer pending: it was already delivered, lost or dropped", id)
	}
	return RejectNoMessage.Errorf("there is no message m%d: the latest message is m%d", id, c.lastMessageID)
}

func (c *Cluster) checkNodeID(id raft.NodeID) error {
	if id < 1 || int(id) > c.size {
		return RejectUnknownNode.Errorf("there is no node %d: the nodes are N-1 to N-%d", id, c.size)
	}
	return nil
}

// checkNodeIDs returns an error if the set contains a node that does not exist.
func (c *Cluster) checkNodeIDs(nodes raft.NodeSet) error {
	if unknown := nodes &^ raft.FirstNodes(c.size); unknown != 0 {
		return c.checkNodeID(unknown.Next(raft.None))
	}
	return nil
}

// applyToMessage performs an action on the pending message at the given position.
func (c *Cluster) applyToMessage(a Action, pos queuePos) error {
	p := *c.packetAt(pos)
	switch a.Do {
	case Deliver:
		if c.paused.Has(pos.node) {
			return RejectNodePaused.Errorf("%s is paused: resume it first", pos.node)
		}
		if pos.outbox {
			c.send(pos.node, pos.index)
			return nil
		}
		if p.hold == trace.HeldOnLink {
			return heldOnLinkError(&p)
		}
		c.deliver(pos)

	case Drop:
		c.discardMessage(pos, trace.Drop, p.cause)

	case Delay:
		return c.delayMessage(pos, a.Ms)

	case Release:
		isDelayed := p.hold == trace.HeldManually || p.due > c.now
		if pos.outbox || !isDelayed {
			return RejectMessageNotHeld.Errorf("message m%d is not delayed or held", p.id)
		}
		if p.hold == trace.HeldOnLink {
			return heldOnLinkError(&p)
		}
		c.releaseMessage(pos)

	case Duplicate:
		if p.msg.To.IsClient() {
			return RejectWrongQueue.Errorf("message m%d is a response to a client, which cannot be duplicated", p.id)
		}
		c.duplicateMessage(pos, p.cause)

	case Reorder:
		return c.reorderMessage(pos, a.After)
	}
	return nil
}

func heldOnLinkError(p *packet) error {
	return RejectMessageHeld.Errorf("message m%d is held on a cut link: reconnect the link from %s to %s first",
		p.id, p.msg.From, p.msg.To)
}

// maxDelayMs is the longest time by which one [Delay] action can postpone a message, in milliseconds.
const maxDelayMs = 600_000

// delayMessage postpones the inbox message at pos by ms milliseconds, or holds it until it is released if ms is 0.
func (c *Cluster) delayMessage(pos queuePos, ms int64) error {
	p := c.packetAt(pos)
	switch {
	case pos.outbox:
		return RejectWrongQueue.Errorf("message m%d cannot be delayed: it is still in the outbox of %s", p.id, pos.node)
	case p.hold == trace.HeldOnLink:
		return RejectMessageHeld.Errorf("message m%d is already held on a cut link", p.id)
	case ms < 0 || ms > maxDelayMs:
		return fmt.Errorf("the delay is %d ms: it must be 1 to %d ms, or 0 to hold the message until it is released",
			ms, maxDelayMs)
	}

	e := event{kind: trace.Delay, node: packetAddress(pos, p), message: p.id, cause: p.cause}
	if ms == 0 {
		p.hold = trace.HeldManually
	} else {
		p.hold = trace.NotHeld
		p.due = max(c.now, p.due) + ms // The delay of an overdue message counts from now.
		e.change = dueChange(p.due)
		c.markUnordered(pos.node)
	}
	c.recordEvent(e)
	return nil
}

// releaseMessage makes the held or delayed inbox message at pos due now.
func (c *Cluster) releaseMessage(pos queuePos) {
	p := c.packetAt(pos)
	p.hold = trace.NotHeld
	p.due = c.now
	c.markUnordered(pos.node)

	c.recordEvent(event{
		kind:    trace.Release,
		node:    packetAddress(pos, p),
		message: p.id,
		cause:   p.cause,
		change:  dueChange(p.due),
	})
}

// reorderMessage moves the message at pos directly behind the message after, which must be in the same queue and have
// the same receiver.
func (c *Cluster) reorderMessage(pos queuePos, after trace.MessageID) error {
	other, found := c.findMessage(after)
	if !found {
		return c.unknownMessageError(after)
	}
	sameQueue := other.node == pos.node && other.outbox == pos.outbox
	sameReceiver := sameQueue && c.packetAt(other).msg.To == c.packetAt(pos).msg.To
	if !sameReceiver || other.index == pos.index {
		return RejectWrongQueue.Errorf(
			"message m%d cannot be moved behind m%d: they must be two different messages in the same queue",
			c.packetAt(pos).id, after)
	}

	p := c.removePacket(pos)
	if other.index > pos.index {
		other.index-- // The removal has shifted the later messages.
	}
	c.mutableQueue(other).Insert(other.index+1, p)
	c.markUnordered(pos.node)

	c.recordEvent(event{
		kind:    trace.Reorder,
		node:    packetAddress(pos, &p),
		message: p.id,
		cause:   p.cause,
		change:  trace.Change{Field: trace.After, Value: uint64(after)},
	})
	return nil
}

// checkNodeState returns an error if the node id is down or paused, and the verb does not allow that.
func (c *Cluster) checkNodeState(id raft.NodeID, verb Verb) error {
	switch verb {
	case Restart, Wipe, EditNode, Request, Retry, Override:
		return nil // These verbs do not need a running node.
	}

	if !c.up.Has(id) {
		return RejectNodeDown.Errorf("%s is down: restart it first", id)
	}
	if c.paused.Has(id) && verb != Resume && verb != Crash {
		return RejectNodePaused.Errorf("%s is paused: resume it first", id)
	}
	return nil
}

// applyToNode performs an action that targets a single node.
func (c *Cluster) applyToNode(a Action) error {
	id := a.Node
	if err := c.checkNodeState(id, a.Do); err != nil {
		return err
	}

	switch a.Do {
	case Send:
		return c.sendOutbox(id, a.Count)
	case Timeout:
		c.stepAndRecord(id, trace.Timeout, engine.Input{Kind: engine.ElectionTimeout})
	case Campaign:
		c.stepAndRecord(id, trace.Timeout, engine.Input{Kind: engine.Campaign})
	case Heartbeat:
		return c.sendHeartbeat(a)
	case StepDown:
		return c.stepDown(id)
	case Request:
		return c.submitRequest(a)
	case Retry:
		return c.retryRequest(a)
	case Pause:
		return c.pause(a)
	case Resume:
		return c.resume(id)
	case Override:
		return c.applyOverrides(a)
	case Compact:
		return c.takeSnapshot(id, a.UpTo)
	case Transfer:
		return c.transferLeadership(a)
	case Flush:
		return c.applyFlush(a)
	case Tick:
		return c.tick(a)
	case Crash:
		return c.crash(a)
	case Restart:
		return c.restart(id, a.Clear)
	case Wipe:
		return c.wipe(id)
	case EditNode:
		return c.editNode(a)
	}
	return nil
}

// sendOutbox sends up to limit messages from the outbox of the node id, or all of them if limit is 0.
func (c *Cluster) sendOutbox(id raft.NodeID, limit int) error {
	if c.outbox[id].Len() == 0 {
		return RejectNoMessage.Errorf("the outbox of %s is empty", id)
	}

	for sent := 0; c.outbox[id].Len() > 0; sent++ {
		if limit != 0 && sent >= limit {
			break
		}
		c.send(id, queueHead)
	}
	return nil
}

// stepDown forces the node id to become a follower in its current term.
func (c *Cluster) stepDown(id raft.NodeID) error {
	if c.nodes[id].Observe().Role == raft.Follower {
		return RejectNoChange.Errorf("%s is already a follower", id)
	}
	c.stepAndRecord(id, trace.StepDown, engine.Input{Kind: engine.StepDown})
	return nil
}

// restart boots the crashed node id from its disk, and then empties the queues toClear.
func (c *Cluster) restart(id raft.NodeID, toClear Queues) error {
	if c.up.Has(id) {
		return RejectNodeRunning.Errorf("%s is already running", id)
	}
	if toClear != NoQueue && toClear != InboxOnly {
		return fmt.Errorf("clear is %q: a restart can clear only the inbox, because the crash has emptied the outbox",
			toClear)
	}

	c.up = c.up.With(id)
	restartSeq := c.nextSeq() // The step records further events if the node sends messages.
	c.stepAndRecord(id, trace.Restart, engine.Input{Kind: engine.Boot})
	c.clearQueues(id, toClear, restartSeq)
	return nil
}

// wipe erases the disk of the crashed node id.
func (c *Cluster) wipe(id raft.NodeID) error {
	if c.up.Has(id) {
		return RejectNodeRunning.Errorf("%s is running: crash it before wiping its disk", id)
	}
	c.stepAndRecord(id, trace.Wipe, engine.Input{Kind: engine.Wipe, Reconfigured: c.isReconfigured()})
	return nil
}

// sendHeartbeat makes a leader send a heartbeat to every follower, or only to a.To if it is set.
func (c *Cluster) sendHeartbeat(a Action) error {
	if !c.leaders.Has(a.Node) {
		return RejectNotLeader.Errorf("%s is not a leader: only a leader can send heartbeats", a.Node)
	}
	if a.To == raft.None {
		c.stepAndRecord(a.Node, trace.Heartbeat, engine.Input{Kind: engine.HeartbeatTimeout})
		return nil
	}

	if err := c.checkNodeID(a.To); err != nil {
		return err
	}
	if a.To == a.Node {
		return RejectSameNode.Errorf("%s cannot send a heartbeat to itself", a.Node)
	}
	c.stepAndRecord(a.Node, trace.Heartbeat, engine.Input{Kind: engine.HeartbeatTo, To: a.To})
	return nil
}

// crash stops a node. The messages in its outbox are lost, while messages in flight to the node
// stay in the network. a.Count of its unflushed writes survive, or a random number if a.Count is negative.
func (c *Cluster) crash(a Action) error {
	id := a.Node
	unflushed := int(c.nodes[id].Observe().Disk.Writes)
	surviving := a.Count
	switch {
	case surviving < 0:
		r := c.random.forDisk(c.now, id)
		surviving = r.intN(unflushed + 1)
	case surviving > unflushed:
		return RejectNoWrite.Errorf("cannot keep %d unflushed writes: %s has %d", surviving, id, unflushed)
	}

	c.markDown(id)
	out := c.stepNode(id, engine.Input{Kind: engine.Crash, Writes: surviving})
	seq := c.recordEvent(event{kind: trace.Crash, node: id, extra: &eventExtra{notes: out.Notes}})
	c.loseOutbox(id, seq)
	return nil
}

// markDown marks the node id as stopped, and cancels its timers and its unreported losses.
func (c *Cluster) markDown(id raft.NodeID) {
	c.up = c.up.Without(id)
	c.paused = c.paused.Without(id)
	c.frozenClocks = c.frozenClocks.Without(id)

	c.electionDue[id] = 0
	c.earliestElection[id] = 0
	c.heartbeatDue[id] = 0
	c.diskDue[id] = 0

	// Clones of the cluster share the slice, so it must not be modified in place.
	c.losses = slices.DeleteFunc(slices.Clone(c.losses), func(l loss) bool { return l.caller == id })
}

// loseOutbox discards the unsent messages of the node id, which stopped in the event cause.
func (c *Cluster) loseOutbox(id raft.NodeID, cause int) {
	for c.outbox[id].Len() > 0 {
		c.discardMessage(outboxPos(id, queueHead), trace.Lose, cause)
	}
}

// maxEditTerm is the highest term that an edit can give a node.
const maxEditTerm = 1_000_000

// editNode overwrites a node's state and empties its queues, bypassing the protocol.
func (c *Cluster) editNode(a Action) error {
	if a.Edit == nil && a.Clear == NoQueue {
		return errors.New("the edit is empty: set a term or a vote, change the log, or clear a queue")
	}
	e := a.Edit
	if e == nil {
		e = &raft.Edit{} // The action only clears queues.
	}

	if e.Vote != nil && *e.Vote != raft.None {
		if err := c.checkNodeID(*e.Vote); err != nil {
			return fmt.Errorf("votedFor: %w", err)
		}
	}
	if e.Term != nil && *e.Term > maxEditTerm {
		return fmt.Errorf("currentTerm is %d: the maximum is %d", *e.Term, maxEditTerm)
	}
	if err := c.validateLogEdit(a.Node, e); err != nil {
		return fmt.Errorf("invalid log edit: %w", err)
	}

	c.applyEdit(a.Node, e)
	c.clearQueues(a.Node, a.Clear, c.seq)
	return nil
}

// clearQueues drops the messages in the given queues of the node id. cause is the event that leads to the drops.
func (c *Cluster) clearQueues(id raft.NodeID, queues Queues, cause int) {
	if queues == OutboxOnly || queues == BothQueues {
		for c.outbox[id].Len() > 0 {
			c.discardMessage(outboxPos(id, queueHead), trace.Drop, cause)
		}
	}
	if queues == InboxOnly || queues == BothQueues {
		for c.inbox[id].Len() > 0 {
			c.discardMessage(inboxPos(id, queueHead), trace.Drop, cause)
		}
	}
}

// applyEdit applies a valid edit to the node id and records it.
func (c *Cluster) applyEdit(id raft.NodeID, e *raft.Edit) {
	out := c.stepNode(id, engine.Input{Kind: engine.Edit, Edit: e})
	switch {
	case !c.up.Has(id):
		out.Election = raft.Keep // The timer starts when the node restarts.
	case c.frozenClocks.Has(id) && out.Election == raft.Restart:
		// Start the timer at the beginning of the pause, because resuming adds the whole pause.
		c.updateTimers(id, raft.Restart, raft.Keep)
		pausedFor := c.now - c.pausedAt[id]
		c.earliestElection[id] -= pausedFor
		if c.timers.Running {
			c.electionDue[id] -= pausedFor
		}
		out.Election = raft.Keep // processOutput must not start the timer again.
	}
	c.processOutput(event{kind: trace.Edit, node: id}, out)
}

// MaxEditEntries is the maximum number of entries that one edit can append to a log.
const MaxEditEntries = 1000

// validateLogEdit checks the entries that an edit appends. Their terms must not decrease or exceed
// the node's term, and their commands must be valid. The commit index must not decrease or lie
// beyond the end of the edited log.
func (c *Cluster) validateLogEdit(id raft.NodeID, e *raft.Edit) error {
	if len(e.Append) > MaxEditEntries {
		return fmt.Errorf("cannot append %d entries: the maximum per edit is %d", len(e.Append), MaxEditEntries)
	}

	state := c.nodes[id].Observe()
	retained := state.Log
	if e.TruncateFrom > 0 {
		from := max(e.TruncateFrom, retained.FirstIndex()) // A truncation cannot reach into the snapshot.
		if from <= retained.LastIndex() {
			retained.Entries = retained.Entries[:from-retained.FirstIndex()]
		}
	}

	newLastIndex := retained.LastIndex() + raft.Index(len(e.Append))
	switch {
	case e.Commit > newLastIndex:
		return fmt.Errorf("cannot commit entry %d: the log of %s would end at index %d", e.Commit, id, newLastIndex)
	case e.Commit > 0 && e.Commit < state.CommitIndex:
		return fmt.Errorf("cannot lower the commit index of %s from %d to %d", id, state.CommitIndex, e.Commit)
	}

	nodeTerm := state.CurrentTerm
	if e.Term != nil {
		nodeTerm = *e.Term
	}
	return c.validateEditedEntries(e.Append, retained.LastTerm(), nodeTerm)
}

// validateEditedEntries checks that entries can follow an entry of prevTerm in the log of a node in nodeTerm.
func (c *Cluster) validateEditedEntries(entries []raft.EditedEntry, prevTerm, nodeTerm raft.Term) error {
	for _, entry := range entries {
		switch {
		case entry.Term < 1 || entry.Term > nodeTerm:
			return fmt.Errorf("an entry of term %d cannot be in the log of a node in term %d: set the node's term too",
				entry.Term, nodeTerm)
		case entry.Term < prevTerm:
			return fmt.Errorf("an entry of term %d cannot follow an entry of term %d", entry.Term, prevTerm)
		}

		if err := entry.Validate(); err != nil {
			return err
		}
		if added := entry.Entry(); added.Kind == raft.ConfigurationEntry {
			if err := c.checkNodeIDs(raft.ConfigurationOf(added).Members()); err != nil {
				return err
			}
		}
		prevTerm = entry.Term
	}
	return nil
}
