package monitor

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// checkTerm checks that the node's term has not decreased, and records it for later steps.
func (c *stepCheck) checkTerm() {
	node := c.history
	switch {
	case c.term < node.term:
		c.report(violation(TermDecreased), "The term of %s decreased from %d to %d.", c.Node, node.term, c.term)
	case c.Request.Op == nodeproto.Restart && c.term < node.sentTerm:
		// A node may forget a term as long as no other node has heard from it in that term.
		c.report(warning(TermDecreased), "%s sent messages in term %d, but it restarted in term %d.",
			c.Node, node.sentTerm, c.term)
	}

	node.term = c.term
	node.MaxTerm = max(node.MaxTerm, c.term)
	for _, m := range c.Reply.Messages {
		if v := valueOf(m.View); v.Term != nil && *v.Term == c.term {
			node.sentTerm = max(node.sentTerm, c.term)
		}
	}
}

// checkLeader records the first leader of each term, and reports a second one (§5.2).
func (c *stepCheck) checkLeader() {
	if !c.isLeader {
		return
	}
	if first, found := c.leaders.lookUp(c.term); !found {
		c.leaders.set(c.term, c.here())
	} else if first.Node != c.Node {
		p := violation(TwoLeaders).contradicting(first, "%s became leader of term %d.", first.Node, c.term)
		c.report(p, "Two leaders were elected in term %d.", c.term)
	}
}

// recordVoteRequests remembers the RequestVote messages that the node sends for its current term.
func (c *stepCheck) recordVoteRequests() {
	term := c.term
	if c.Reply.State.Term == nil {
		term = c.history.term // A busy node may not report its term in every step.
	}
	for _, m := range c.Reply.Messages {
		if v := valueOf(m.View); v.Type == "RequestVote" && valueOf(v.Term) == term {
			c.voteRequests.set(messageKey(c.Node, raft.NodeID(m.To), m.Payload), term)
		}
	}
}

// findVotes sets c.Votes to the candidates for which the node votes in this step, judging by the messages that it
// sends. It ignores the term in a reply, which some nodes leave unset or fill in before they update their own.
func (c *stepCheck) findVotes() {
	isNewTerm := c.term > c.history.replyTerm
	for _, m := range c.Reply.Messages {
		view := valueOf(m.View)
		receiver := raft.NodeID(m.To)
		switch {
		case view.Type == "RequestVote" && valueOf(view.Term) == c.term && isNewTerm:
			c.Votes = append(c.Votes, c.Node) // A node that starts an election votes for itself.
		case view.Type == "RequestVoteReply" && valueOf(view.OK) && c.deliversVoteRequest(receiver):
			c.Votes = append(c.Votes, receiver)
		}
	}
	c.Votes = slices.Compact(c.Votes) // A candidate sends one RequestVote to each peer.
}

// deliversVoteRequest reports whether the step delivers a RequestVote from candidate for the
// node's term after the step.
func (c *stepCheck) deliversVoteRequest(candidate raft.NodeID) bool {
	if c.Request.Op != nodeproto.Receive || raft.NodeID(c.Request.From) != candidate {
		return false
	}
	term, found := c.voteRequests.lookUp(messageKey(candidate, c.Node, c.Request.Payload))
	return found && term == c.term
}

// checkVotes looks for a second vote in one term. That is only a warning, because the check depends on the views of
// messages and a second vote can be harmless. It ignores a second vote for a candidate that has already won.
func (c *stepCheck) checkVotes() {
	key := ballotKey(c.Node, c.term)
	for _, candidate := range c.Votes {
		// In the table of votes, Node is the candidate rather than the voter.
		first, hasVoted := c.votes.lookUp(key)
		if !hasVoted {
			c.votes.set(key, Observation{Node: candidate, Step: c.ID})
			continue
		}
		if first.Node == candidate || c.Leader(c.term).Node == candidate {
			continue
		}

		earlier := Observation{Node: c.Node, Step: first.Step}
		problem := warning(DoubleVote).contradicting(earlier, "%s voted for %s in term %d.", c.Node, first.Node, c.term)
		c.report(problem, "%s voted for both %s and %s in term %d.", c.Node, first.Node, candidate, c.term)
	}
}
