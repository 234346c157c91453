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
		c.action--
		return err
	}
	c.reportLosses()
	return c.err
}

func (c *Cluster) beginAction(a Action) {
	c.action++
	c.move = 0
	c.unrecorded = a.Unrecorded
}

func (c *Cluster) dispatchAction(a Action) error {
	switch a.Do {
	case Deliver, Drop, Delay, Release, Duplicate, Reorder:
		pos, found := c.findMessage(a.Message)
		if !found {
			return c.unknownMessageError(a.Message)
		}
		return c.applyToMessage(a, pos)
	case Send, Timeout, Campaign, Heartbeat, StepDown, Request, Retry, Crash, Restart, Wipe, Pause, Resume, Override, EditNode, Compact, Transfer, Flush, Tick:
		if err := c.checkNodeID(a.Node); err != nil {
			return err
		}
		return c.applyToNode(a)
	case Join, Leave:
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
	cause := p.cause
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
			return RejectMessageHeld.Errorf("message m%d is held on a cut link: reconnect the link from %s to %s first", p.id, p.msg.From, p.msg.To)
		}
		c.deliver(pos)
	case Drop:
		c.discardMessage(pos, trace.Drop, cause)
	case Delay:
		return c.delayMessage(pos, a.Ms)
	case Release:
		if pos.outbox || p.hold != trace.HeldManually && p.due <= c.now {
			return RejectMessageNotHeld.Errorf("message m%d is not delayed or held", p.id)
		}
		if p.hold == trace.HeldOnLink {
			return RejectMessageHeld.Errorf("message m%d is held on a cut link: reconnect the link from %s to %s first", p.id, p.msg.From, p.msg.To)
		}
		c.releaseMessage(pos)
	case Duplicate:
		if p.msg.To.IsClient() {
			return RejectWrongQueue.Errorf("message m%d is a response to a client, which cannot be duplicated", p.id)
		}
		c.duplicateMessage(pos, cause)
	case Reorder:
		return c.reorderMessage(pos, a.After)
	}
	return nil
}

func (c *Cluster) delayMessage(pos queuePos, ms int64) error {
	p := c.packetAt(pos)
	switch {
	case pos.outbox:
		return RejectWrongQueue.Errorf("message m%d cannot be delayed: it is still in the outbox of %s", p.id, pos.node)
	case p.hold == trace.HeldOnLink:
		return RejectMessageHeld.Errorf("message m%d is already held on a cut link", p.id)
	case ms < 0 || ms > 600_000:
		return fmt.Errorf("the delay is %d ms: it must be 1 to 600000 ms, or 0 to hold the message until it is released", ms)
	}
	e := event{kind: trace.Delay, node: packetAddress(pos, p), message: p.id, cause: p.cause}
	if ms == 0 {
		p.hold = trace.HeldManually
	} else {
		p.hold, p.due = trace.NotHeld, max(c.now, p.due)+ms
		e.change = trace.Change{Field: trace.Due, Value: uint64(p.due)}
		c.unordered |= 1 << pos.node
	}
	c.recordEvent(e)
	return nil
}

func (c *Cluster) releaseMessage(pos queuePos) {
	p := c.packetAt(pos)
	p.hold, p.due = trace.NotHeld, c.now
	c.unordered |= 1 << pos.node
	c.recordEvent(event{
		kind:    trace.Release,
		node:    packetAddress(pos, p),
		message: p.id,
		cause:   p.cause,
		change:  trace.Change{Field: trace.Due, Value: uint64(p.due)},
	})
}

func (c *Cluster) reorderMessage(pos queuePos, after trace.MessageID) error {
	other, found := c.findMessage(after)
	if !found {
		return c.unknownMessageError(after)
	}
	sameQueue := other.node == pos.node && other.outbox == pos.outbox && c.packetAt(other).msg.To == c.packetAt(pos).msg.To
	if !sameQueue || other.index == pos.index {
		return RejectWrongQueue.Errorf("message m%d cannot be moved behind m%d: they must be two different messages in the same queue",
			c.packetAt(pos).id, after)
	}
	p := c.removePacket(pos)
	if other.index > pos.index {
		other.index--
	}
	c.mutableQueue(other).Insert(other.index+1, p)
	c.unordered |= 1 << pos.node
	c.recordEvent(event{
		kind:    trace.Reorder,
		node:    packetAddress(pos, &p),
		message: p.id,
		cause:   p.cause,
		change:  trace.Change{Field: trace.After, Value: uint64(after)},
	})
	return nil
}

// applyToNode performs an action that targets a single node.
func (c *Cluster) applyToNode(a Action) error {
	id, up := a.Node, c.up.Has(a.Node)
	switch a.Do {
	case Restart, Wipe, EditNode, Request, Retry, Override:
	default:
		if !up {
			return RejectNodeDown.Errorf("%s is down: restart it first", id)
		}
		if c.paused.Has(id) && a.Do != Resume && a.Do != Crash {
			return RejectNodePaused.Errorf("%s is paused: resume it first", id)
		}
	}
	switch a.Do {
	case Send:
		if c.outbox[id].Len() == 0 {
			return RejectNoMessage.Errorf("the outbox of %s is empty", id)
		}
		for n := 0; c.outbox[id].Len() > 0 && (a.Count == 0 || n < a.Count); n++ {
			c.send(id, 0)
		}
	case Timeout:
		c.stepAndRecord(id, trace.Timeout, engine.Input{Kind: engine.ElectionTimeout})
	case Campaign:
		c.stepAndRecord(id, trace.Timeout, engine.Input{Kind: engine.Campaign})
	case Heartbeat:
		return c.sendHeartbeat(a)
	case StepDown:
		if c.nodes[id].Observe().Role == raft.Follower {
			return RejectNoChange.Errorf("%s is already a follower", id)
		}
		c.stepAndRecord(id, trace.StepDown, engine.Input{Kind: engine.StepDown})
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
		if up {
			return RejectNodeRunning.Errorf("%s is already running", id)
		}
		if a.Clear != NoQueue && a.Clear != InboxOnly {
			return fmt.Errorf("clear is %q: a restart can clear only the inbox, because the crash has emptied the outbox", a.Clear)
		}
		c.up = c.up.With(id)
		seq := c.seq + 1
		c.stepAndRecord(id, trace.Restart, engine.Input{Kind: engine.Boot})
		c.clearQueues(a, seq)
	case Wipe:
		if up {
			return RejectNodeRunning.Errorf("%s is running: crash it before wiping its disk", id)
		}
		c.stepAndRecord(id, trace.Wipe, engine.Input{Kind: engine.Wipe, Reconfigured: c.isReconfigured()})
	case EditNode:
		return c.editNode(a)
	}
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
// stay in the network.
func (c *Cluster) crash(a Action) error {
	id, writes := a.Node, int(c.nodes[a.Node].Observe().Disk.Writes)
	switch {
	case a.Count < 0:
		r := c.random.forDisk(c.now, id)
		a.Count = r.intN(writes + 1)
	case a.Count > writes:
		return RejectNoWrite.Errorf("cannot keep %d unflushed writes: %s has %d", a.Count, id, writes)
	}
	c.markDown(id)
	out := c.stepNode(id, engine.Input{Kind: engine.Crash, Writes: a.Count})
	c.loseOutbox(id, c.recordEvent(event{kind: trace.Crash, node: id, extra: &eventExtra{notes: out.Notes}}))
	return nil
}

// markDown marks the node id as stopped, and cancels its timers and its unreported losses.
func (c *Cluster) markDown(id raft.NodeID) {
	c.up = c.up.Without(id)
	c.paused, c.frozenClocks = c.paused.Without(id), c.frozenClocks.Without(id)
	c.electionDue[id], c.earliestElection[id], c.heartbeatDue[id], c.diskDue[id] = 0, 0, 0, 0
	c.losses = slices.DeleteFunc(slices.Clone(c.losses), func(l loss) bool { return l.caller == id })
}

// loseOutbox discards the unsent messages of the node id, which stopped in the event cause.
func (c *Cluster) loseOutbox(id raft.NodeID, cause int) {
	for c.outbox[id].Len() > 0 {
		c.discardMessage(queuePos{id, true, 0}, trace.Lose, cause)
	}
}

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
	if e.Term != nil && *e.Term > 1_000_000 {
		return fmt.Errorf("currentTerm is %d: the maximum is 1000000", *e.Term)
	}
	if err := c.validateLogEdit(a.Node, e); err != nil {
		return fmt.Errorf("invalid log edit: %w", err)
	}
	c.applyEdit(a.Node, e)
	c.clearQueues(a, c.seq)
	return nil
}

// clearQueues drops the messages in the queues of a.Node that a.Clear selects. The drops are caused
// by event seq.
func (c *Cluster) clearQueues(a Action, seq int) {
	if a.Clear == OutboxOnly || a.Clear == BothQueues {
		for c.outbox[a.Node].Len() > 0 {
			c.discardMessage(queuePos{a.Node, true, 0}, trace.Drop, seq)
		}
	}
	if a.Clear == InboxOnly || a.Clear == BothQueues {
		for c.inbox[a.Node].Len() > 0 {
			c.discardMessage(queuePos{a.Node, false, 0}, trace.Drop, seq)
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
		c.earliestElection[id] -= c.now - c.pausedAt[id]
		if c.timers.Running {
			c.electionDue[id] -= c.now - c.pausedAt[id]
		}
		out.Election = raft.Keep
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
	term, last, retained := state.CurrentTerm, state.Log.LastTerm(), state.Log.LastIndex()
	if e.Term != nil {
		term = *e.Term
	}
	if from := max(e.TruncateFrom, state.Log.FirstIndex()); e.TruncateFrom > 0 && from <= state.Log.LastIndex() {
		left := state.Log
		left.Entries = left.Entries[:from-left.FirstIndex()]
		last, retained = left.LastTerm(), from-1
	}
	switch end := retained + raft.Index(len(e.Append)); {
	case e.Commit > end:
		return fmt.Errorf("cannot commit entry %d: the log of %s would end at index %d", e.Commit, id, end)
	case e.Commit > 0 && e.Commit < state.CommitIndex:
		return fmt.Errorf("cannot lower the commit index of %s from %d to %d", id, state.CommitIndex, e.Commit)
	}
	for _, entry := range e.Append {
		switch {
		case entry.Term < 1 || entry.Term > term:
			return fmt.Errorf("an entry of term %d cannot be in the log of a node in term %d: set the node's term too", entry.Term, term)
		case entry.Term < last:
			return fmt.Errorf("an entry of term %d cannot follow an entry of term %d", entry.Term, last)
		}
		if err := entry.Validate(); err != nil {
			return err
		}
		if added := entry.Entry(); added.Kind == raft.ConfigurationEntry {
			if err := c.checkNodeIDs(raft.ConfigurationOf(added).Members()); err != nil {
				return err
			}
		}
		last = entry.Term
	}
	return nil
}
