package monitor

import (
	"strconv"
	"strings"

	"raftplay/raft/nodeproto"
)

func (c *stepCheck) trackRestart() {
	node := c.history
	node.resumeLimit = max(node.resumeLimit, node.Applied)
	if !c.MayHideSnapshots && node.Snapshot > 0 {
		node.resumeLimit = 0
	}
	node.term, node.Applied, node.Installed = 0, 0, 0
}

func (c *stepCheck) checkProposal() {
	key := textKey(c.Request.Command)
	_, text, _ := strings.Cut(c.Request.Command, " ") // The client's command follows the ID of its request.
	c.commands.set(key, text)
	_, isRetried := c.proposals.lookUp(key)
	p, at := Proposal{Observation: c.here(), Text: text, isRetried: isRetried}, c.Reply.Accepted
	if at == nil {
		if len(c.Reply.Paused) > 0 || c.Reply.State.Role == "" { // The node may still accept the command, at any index.
			c.proposals.set(key, p)
		}
		return
	}
	p.Index, p.Term, c.LastAccepted = at.Index, min(at.Term, c.term), at.Index
	c.proposals.set(key, p)
	// A deposed leader may reuse a committed index, but the leader of a later term may not (§5.4).
	first := c.Applied(at.Index)
	isFromEarlierTerm := first.term > 0 && first.term < c.term
	if isFromEarlierTerm && c.isLeader && first.Command != c.Request.Command {
		c.report(c.contradictingEntry(LostCommit, at.Index), "%s, the leader of term %d, put a new command at index %d, where %s had already applied %s.",
			c.Node, c.term, at.Index, first.Node, c.describeCommand(first.Command))
	}
}

// contradictingEntry returns a violation that contradicts the first entry that was applied at index.
func (c *stepCheck) contradictingEntry(kind Kind, index uint64) Problem {
	first := c.Applied(index)
	return violation(kind).contradicting(first.Observation, "%s applied %s at index %d.", first.Node, c.describeCommand(first.Command), index)
}

func (c *stepCheck) describeCommand(command string) string {
	if text, found := c.commands.lookUp(textKey(command)); found {
		return strconv.Quote(text)
	}
	return "an entry without a client command"
}

func (c *stepCheck) checkOrder(index uint64) {
	node := c.history
	switch {
	case index > max(node.Applied, node.resumeLimit)+1:
		c.report(violation(ApplyOrder), "%s applied index %d when its state machine was at index %d.", c.Node, index, node.Applied)
	case index <= node.Installed && !c.MayHideSnapshots:
		c.report(violation(ApplyOrder), "%s applied index %d after a snapshot that already covers index %d.", c.Node, index, node.Installed)
	case index <= node.Applied:
		// A state machine can skip an entry that it has seen, and some of the course's tests do.
		c.report(warning(ApplyOrder), "%s applied index %d when its state machine was already at index %d.", c.Node, index, node.Applied)
	}
	if node.Applied = max(node.Applied, index); index > node.resumeLimit {
		node.resumeLimit = 0
	}
}

func (c *stepCheck) checkCommand(a nodeproto.Applied) {
	if _, wasProposed := c.commands.lookUp(textKey(a.Command)); !wasProposed {
		a.Command = "" // Any other value is the implementation's own form of a no-op.
	}
	p := c.Proposal(a.Command)
	hasOneIndex := p.Index != 0 && !p.isRetried
	switch first, found := c.applied.lookUp(a.Index); {
	case found && first.Command != a.Command:
		text, firstText := c.describeCommand(a.Command), c.describeCommand(first.Command)
		if text == firstText {
			firstText = "another request with the same command"
		}
		c.report(c.contradictingEntry(DivergentApply, a.Index), "%s applied %s at index %d, where %s had applied %s.", c.Node, text, a.Index, first.Node, firstText)
	case hasOneIndex && p.Index != a.Index:
		c.report(violation(WrongIndex).contradicting(p.Observation, "%s accepted %q at index %d.", p.Node, p.Text, p.Index),
			"%s applied %q at index %d, but %s had accepted it at index %d.", c.Node, p.Text, a.Index, p.Node, p.Index)
	case !found && c.Reply.State.Term == nil:
		c.applied.set(a.Index, AppliedEntry{c.here(), a.Command, 0})
	case !found:
		c.applied.set(a.Index, AppliedEntry{c.here(), a.Command, c.history.MaxTerm})
	}
	if p.Node == c.Node && p.Index == a.Index && p.Index > c.Acknowledged.Index {
		c.Acknowledged, c.Acknowledged.Step = p, c.ID
	}
}

func (c *stepCheck) checkSnapshot(index uint64, data string) {
	node := c.history
	switch isGenuine := c.snapshots.at(snapshotKey(index, data)); {
	case index == 0 && node.Applied == 0:
		return // An empty snapshot of an empty state machine changes nothing.
	case index < node.Applied:
		c.report(violation(StaleSnapshot), "%s installed a snapshot through index %d when its state machine was already at index %d.", c.Node, index, node.Applied)
	case !isGenuine && data == "":
		c.report(violation(WrongSnapshot), "%s installed an empty snapshot for index %d.", c.Node, index)
	case !isGenuine:
		c.report(violation(WrongSnapshot), "%s installed a snapshot for index %d whose contents belong to no snapshot of that index.", c.Node, index)
	}
	node.Applied, node.Installed, node.Snapshot, node.resumeLimit = index, index, max(node.Snapshot, index), 0
}

// checkReads checks that each read that the step allows reflects the writes that completed before its first attempt.
func (c *stepCheck) checkReads() {
	switch c.Request.Op {
	case nodeproto.ElectionTimeout, nodeproto.Tick, nodeproto.Restart:
		c.lastExpiry = c.ID
	case nodeproto.Read:
		if _, isRepeated := c.reads.lookUp(textKey(c.Request.ReadID)); !isRepeated {
			c.reads.set(textKey(c.Request.ReadID), c.Acknowledged)
		}
	default:
	}
	for _, read := range c.Reply.Reads {
		write := c.reads.at(textKey(read.ID))
		if max(read.Index, c.history.Applied) >= write.Index {
			continue
		}
		isDeposed := !c.isLeader || c.term < c.Applied(write.Index).term
		underLease := c.HasLease && isDeposed
		// A schedule lets a follower's timer expire while the leader's clock stands still, which no lease survives.
		isLeaseIntact := c.isLeader && c.lastExpiry <= c.Leader(c.term).Step
		if underLease && !isLeaseIntact {
			continue
		}
		p := violation(NotLinearizable).contradicting(write.Observation, "%s applied %q and responded to the client.", write.Node, write.Text)
		p.ReadID, p.UnderLease = read.ID, underLease
		c.report(p, "%s served a read that misses %q, although that command had completed before the read began.", c.Node, write.Text)
	}
}
