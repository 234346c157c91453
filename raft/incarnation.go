package raft

import "math"

// A node can be removed, wiped and added again under the same ID. This file keeps the messages and
// configurations of such a node's earlier incarnations from counting in its current one. The paper
// does not cover this case.

// committedConfiguration identifies the latest configuration entry that a node knows to be
// committed, whether or not its own log has that entry. Leaders include the index in their
// requests. Unlike commitIndex, it survives a crash, so that a restarted node still knows that its
// removal or demotion is committed.
type committedConfiguration struct {
	index Index // index of the entry, 0 for the initial configuration, or unknownIndex
	term  Term  // term in which the node learned the index
}

// unknownIndex is the index of the committed configuration on a node that was wiped after the
// cluster's membership had changed. No log reaches it.
const unknownIndex = math.MaxUint64

// admission records the highest incarnation number that this node has seen in the requests of one
// term's leader. Requests with a lower number were meant for an earlier incarnation.
type admission struct {
	term        Term
	incarnation uint16
}

// hasOutdatedConfiguration reports whether the node's log lacks a configuration that is known to be
// committed. The node must not campaign then, because it may be replaying the configurations of an
// earlier incarnation. This costs no availability, because a node that lacks a committed entry must
// not win (§5.4.1).
func (n *Node) hasOutdatedConfiguration() bool {
	return max(n.Log.configIndex, n.Log.snapshot.LastIndex) < n.committedConfig.index
}

// mayBeNeeded reports whether a node that is not a voter must still start elections. That is the
// case if the entry that took its vote away may be uncommitted, because the node's log can then be
// the only one that is up to date enough to win (diss. §4.2.2).
func (n *Node) mayBeNeeded() bool {
	_, configIndex := n.Log.Configuration()
	isCommitted := configIndex <= max(n.CommitIndex, n.committedConfig.index)
	if isCommitted {
		return false
	}
	previous, _ := n.Log.configurationAt(configIndex - 1)
	return previous.AllVoters().Has(n.ID)
}

// incarnationsPerWipe is the size of the range of incarnation numbers that a leader uses between two
// wipes of its own disk.
const incarnationsPerWipe = 1000

// chooseFirstIncarnation returns [State.FirstIncarnation] for a node that has just won an election.
// A wiped node can be elected again in a term that it has already led. It then uses a new range of
// numbers, because replies to its earlier requests describe a log that it no longer has.
func (n *Node) chooseFirstIncarnation() uint16 {
	if n.CurrentTerm > n.wipedTerm {
		return 0
	}
	return n.wipes * incarnationsPerWipe
}

// incarnationOf returns the incarnation number that the leader sends to the follower id.
func (n *Node) incarnationOf(id NodeID) uint16 {
	return n.FirstIncarnation + n.Replication[id].Incarnation
}

// sendToFollower fills in the fields that tell a follower about its membership, and sends the
// leader's request m.
func (n *Node) sendToFollower(m Message) {
	m.Incarnation = n.incarnationOf(m.To)
	m.ConfigIndex = n.committedConfig.index
	m.Removed = n.Removed.Has(m.To) && n.Log.configIndex <= m.ConfigIndex
	n.send(m)
}

// ignoreEarlierIncarnation reports whether the leader sent m before it added this node again or
// before it was wiped itself, and adds a note if so.
func (n *Node) ignoreEarlierIncarnation(m *Message) bool {
	if m.Term != n.admission.term || m.Incarnation >= n.admission.incarnation {
		return false
	}
	n.recordNote(NoteRequestToEarlierIncarnation, uint64(m.From))
	return true
}

// learnMembership records what the leader's request m says about the node's membership.
func (n *Node) learnMembership(m *Message) {
	if m.Incarnation != 0 {
		n.admission = admission{term: m.Term, incarnation: m.Incarnation}
	}

	knownIndex := n.committedConfig.index
	if m.ConfigIndex > knownIndex || knownIndex == unknownIndex {
		n.committedConfig = committedConfiguration{index: m.ConfigIndex, term: m.Term}
	}
}

// forgetDiscardedConfiguration stops waiting for a committed configuration that the log lacks even
// though it has an entry from a later leader. Leader Completeness rules that out (§5.4), so the
// configuration was lost outside the protocol, for example because an operator forced another one.
func (n *Node) forgetDiscardedConfiguration() {
	if n.hasOutdatedConfiguration() && n.Log.LastTerm() > n.committedConfig.term {
		n.committedConfig = committedConfiguration{}
	}
}

// checkRemoval acts on the leader's removal notice m if m has just committed the removal. oldCommit is the commitIndex
// before m. The log alone does not show that the node was removed, because a joining node also replays committed
// configurations that do not include it.
func (n *Node) checkRemoval(m *Message, oldCommit Index) {
	if m.Removed && oldCommit < m.ConfigIndex && m.ConfigIndex <= n.CommitIndex {
		n.recordNote(NoteRemoved)
		n.raftengineStopIfLeaving()
	}
}

// incarnationDigest folds the node's committed configuration, wipes and admission into the hash h.
func (n *Node) incarnationDigest(h uint64) uint64 {
	h = Mix(h, uint64(n.committedConfig.index))
	h = Mix(h, uint64(n.wipedTerm)<<16|uint64(n.wipes)) // The count of wipes takes the low 16 bits.

	// The term affects the node only while its configuration is outdated; see forgetDiscardedConfiguration.
	if n.hasOutdatedConfiguration() {
		h = Mix(h, uint64(n.committedConfig.term))
	}
	if n.admission.term == n.CurrentTerm {
		h = Mix(h, uint64(n.admission.incarnation))
	}
	return h
}
