package monitor

import (
	"strconv"
	"strings"

	"raftplay/raft/nodeproto"
)

// trackRestart resets the volatile part of the node's history.
func (c *stepCheck) trackRestart() {
	node := c.history

	// A node may restore its state machine without reporting that, so it may resume applying where it stopped. A node
	// that has a snapshot gets no such allowance, because it must report that snapshot, unless MayHideSnapshots is set.
	node.resumeLimit = max(node.resumeLimit, node.Applied)
	if !c.MayHideSnapshots && node.Snapshot > 0 {
		node.resumeLimit = 0
	}

	node.term = 0
	node.Applied = 0
	node.Installed = 0
}

// checkProposal records the command that the step proposes. If the node accepts the command, it also checks the index.
func (c *stepCheck) checkProposal() {
	key := textKey(c.Request.Command)
	_, text, _ := strings.Cut(c.Request.Command, " ") // The client's command follows the ID of its request.
	c.commands.set(key, text)

	_, isRetried := c.proposals.lookUp(key)
	proposal := Proposal{Observation: c.here(), Text: text, isRetried: isRetried}
	accepted := c.Reply.Accepted
	if accepted == nil {
		hidesRole := c.Reply.State.Role == ""
		mayAcceptLater := len(c.Reply.Paused) > 0 || hidesRole
		if mayAcceptLater {
			c.proposals.set(key, proposal) // The index stays 0, because it could be any.
		}
		return
	}

	proposal.Index = accepted.Index
	proposal.Term = min(accepted.Term, c.term)
	c.proposals.set(key, proposal)
	c.LastAccepted = accepted.Index
	c.checkAcceptedIndex(accepted.Index)
}

// checkAcceptedIndex checks the index at which the node has accepted the step's command. A deposed leader may
// reuse a committed index, but the leader of a later term may not (§5.4).
func (c *stepCheck) checkAcceptedIndex(index uint64) {
	first := c.Applied(index)
	isFromEarlierTerm := first.term > 0 && first.term < c.term
	if isFromEarlierTerm && c.isLeader && first.Command != c.Request.Command {
		c.report(c.contradictingEntry(LostCommit, index),
			"%s, the leader of term %d, put a new command at index %d, where %s had already applied %s.",
			c.Node, c.term, index, first.Node, c.describeCommand(first.Command))
	}
}

// contradictingEntry returns a violation that contradicts the first entry that was applied at index.
func (c *stepCheck) contradictingEntry(kind Kind, index uint64) Problem {
	first := c.Applied(index)
	command := c.describeCommand(first.Command)
	return violation(kind).contradicting(first.Observation, "%s applied %s at index %d.", first.Node, command, index)
}

func (c *stepCheck) describeCommand(command string) string {
	if text, found := c.commands.lookUp(textKey(command)); found {
		return strconv.Quote(text)
	}
	return "an entry without a client command"
}

// checkOrder checks that index, which the node has just applied, is the next one for its state machine, and records it.
func (c *stepCheck) checkOrder(index uint64) {
	node := c.history
	highestAllowed := max(node.Applied, node.resumeLimit) + 1
	switch {
	case index > highestAllowed:
		c.report(violation(ApplyOrder), "%s applied index %d when its state machine was at index %d.",
			c.Node, index, node.Applied)
	case index <= node.Installed && !c.MayHideSnapshots:
		c.report(violation(ApplyOrder), "%s applied index %d after a snapshot that already covers index %d.",
			c.Node, index, node.Installed)
	case index <= node.Applied:
		// A state machine can skip an entry that it has seen, and some of the course's tests do.
		c.report(warning(ApplyOrder), "%s applied index %d when its state machine was already at index %d.",
			c.Node, index, node.Applied)
	}

	node.Applied = max(node.Applied, index)
	if index > node.resumeLimit {
		node.resumeLimit = 0 // The node has passed the point that it had reached before its restart.
	}
}

// checkCommand checks that an applied entry agrees with the first entry that any node applied at its index, and
// with the index at which its command was accepted.
func (c *stepCheck) checkCommand(entry nodeproto.Applied) {
	if _, wasProposed := c.commands.lookUp(textKey(entry.Command)); !wasProposed {
		entry.Command = "" // Any other value is the implementation's own form of a no-op.
	}

	proposal := c.Proposal(entry.Command)
	hasOneIndex := proposal.Index != 0 && !proposal.isRetried // Each retry can put the command at another index.
	first, wasApplied := c.applied.lookUp(entry.Index)
	switch {
	case wasApplied && first.Command != entry.Command:
		c.reportDivergentApply(entry, first)
	case hasOneIndex && proposal.Index != entry.Index:
		c.reportWrongIndex(proposal, entry.Index)
	case !wasApplied:
		record := AppliedEntry{Observation: c.here(), Command: entry.Command}
		if c.Reply.State.Term != nil {
			record.term = c.history.MaxTerm // The entry was committed in this term or an earlier one.
		}
		c.applied.set(entry.Index, record)
	}

	// The client gets its response when the node that accepted the command applies it.
	respondsToClient := proposal.Node == c.Node && proposal.Index == entry.Index
	if respondsToClient && proposal.Index > c.Acknowledged.Index {
		c.Acknowledged = proposal
		c.Acknowledged.Step = c.ID
	}
}

// reportDivergentApply reports that the node applied entry at an index where first had been applied.
func (c *stepCheck) reportDivergentApply(entry nodeproto.Applied, first AppliedEntry) {
	text := c.describeCommand(entry.Command)
	firstText := c.describeCommand(first.Command)
	if text == firstText {
		firstText = "another request with the same command"
	}
	c.report(c.contradictingEntry(DivergentApply, entry.Index), "%s applied %s at index %d, where %s had applied %s.",
		c.Node, text, entry.Index, first.Node, firstText)
}

// reportWrongIndex reports that the node applied the command of p at index instead of p.Index.
func (c *stepCheck) reportWrongIndex(p Proposal, index uint64) {
	problem := violation(WrongIndex).contradicting(p.Observation,
		"%s accepted %q at index %d.", p.Node, p.Text, p.Index)
	c.report(problem, "%s applied %q at index %d, but %s had accepted it at index %d.",
		c.Node, p.Text, index, p.Node, p.Index)
}

// checkSnapshot checks and records a snapshot through index that the node has installed. It must be one that the
// simulator took, and it must not take the state machine backward.
func (c *stepCheck) checkSnapshot(index uint64, data string) {
	node := c.history
	if index == 0 && node.Applied == 0 {
		return // An empty snapshot of an empty state machine changes nothing.
	}

	isGenuine := c.snapshots.at(snapshotKey(index, data))
	switch {
	case index < node.Applied:
		c.report(violation(StaleSnapshot),
			"%s installed a snapshot through index %d when its state machine was already at index %d.",
			c.Node, index, node.Applied)
	case !isGenuine && data == "":
		c.report(violation(WrongSnapshot), "%s installed an empty snapshot for index %d.", c.Node, index)
	case !isGenuine:
		c.report(violation(WrongSnapshot),
			"%s installed a snapshot for index %d whose contents belong to no snapshot of that index.", c.Node, index)
	}

	node.Applied = index
	node.Installed = index
	node.Snapshot = max(node.Snapshot, index)
	node.resumeLimit = 0
}

// checkReads checks that each read that the step allows reflects the writes that completed before its first attempt.
func (c *stepCheck) checkReads() {
	switch c.Request.Op {
	case nodeproto.ElectionTimeout, nodeproto.Tick, nodeproto.Restart:
		c.lastExpiry = c.ID // The step may end a follower's promise not to vote, on which a lease depends.
	case nodeproto.Read:
		// Remember the last write that had completed when the read was first attempted.
		key := textKey(c.Request.ReadID)
		if _, isRepeated := c.reads.lookUp(key); !isRepeated {
			c.reads.set(key, c.Acknowledged)
		}
	default:
	}

	for _, read := range c.Reply.Reads {
		lastWrite := c.reads.at(textKey(read.ID))
		visibleIndex := max(read.Index, c.history.Applied)
		if visibleIndex < lastWrite.Index {
			c.reportStaleRead(read.ID, lastWrite)
		}
	}
}

// reportStaleRead reports that a read misses a completed write, unless [Monitor.HasLease] excuses it.
func (c *stepCheck) reportStaleRead(readID string, write Proposal) {
	isDeposed := !c.isLeader || c.term < c.Applied(write.Index).term
	underLease := c.HasLease && isDeposed

	// The simulator can expire a follower's timer while the leader's clock stands still, which breaks even a correct
	// lease. The node is therefore to blame only if no timer can have expired since its election.
	isLeaseIntact := c.isLeader && c.lastExpiry <= c.Leader(c.term).Step
	if underLease && !isLeaseIntact {
		return
	}

	problem := violation(NotLinearizable).contradicting(write.Observation,
		"%s applied %q and responded to the client.", write.Node, write.Text)
	problem.ReadID = readID
	problem.UnderLease = underLease
	c.report(problem, "%s served a read that misses %q, although that command had completed before the read began.",
		c.Node, write.Text)
}
