package invariant

import (
	"fmt"
	"sort"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// Lemma is an intermediate property in Raft's safety proof. A failed lemma is not yet a safety
// violation, but it makes one possible.
type Lemma uint8

// These are the lemmas that the checker monitors. [Lemma.Statement] defines each of them.
const (
	OneVote Lemma = iota
	ElectedByMajority
	CommittedIsStored
	MatchIsStored
	NextAboveMatch
	SentTermIsStored
	AppliedOnce
	SameVoters
	CommitIndexGrows
	BecomesIdle
	numLemmas
)

// Lemmas lists the lemmas that apply to every implementation.
var Lemmas = [...]Lemma{OneVote, ElectedByMajority, CommittedIsStored, MatchIsStored, NextAboveMatch}

// ForeignLemmas lists the lemmas that apply only to other implementations, which may break them without harm.
var ForeignLemmas = [...]Lemma{SentTermIsStored, AppliedOnce, SameVoters, CommitIndexGrows, BecomesIdle}

var lemmaTexts = [numLemmas]struct{ name, section, statement, violation string }{
	{"One Vote Per Term", "§5.2", "A node votes for at most one candidate per term.",
		"a node votes twice in one term"},
	{"Elected By a Majority", "§5.2", "Every leader has received votes from a majority of the voters in its term.",
		"a leader is elected without a majority"},
	{"Committed Is Stored", "§5.3",
		"Every entry that a node considers committed is stored on a majority of the voters.",
		"a committed entry is not on a majority"},
	{"Match Is Stored", "§5.3",
		"A follower's log matches the leader's log up to the leader's matchIndex for that follower.",
		"a leader’s matchIndex is too high"},
	{"Next Is Above Match", "Figure 2", "A leader's nextIndex for a follower is greater than its matchIndex.",
		"a leader’s nextIndex is too low"},
	{"Sent Term Is Stored", "Figure 2", "A node stores its term before it sends a message in that term.",
		"a node forgets its term"},
	{"Applied Once", "Figure 2", "A running node applies each entry once.",
		"a node applies an entry again"},
	{"Same Voters", "§6", "Nodes that have applied the same log have the same voters.",
		"nodes disagree about the voters"},
	{"Commit Index Grows", "Figure 2", "The commitIndex that a running node reports never decreases.",
		"a commit index decreases"},
	{"Becomes Idle", "Figure 2", "A node is idle between messages, timeouts and commands.",
		"a node never becomes idle"},
}

// String returns the lemma's name.
func (l Lemma) String() string { return lemmaTexts[l].name }

// Section returns the section or figure of the Raft paper that the lemma comes from.
func (l Lemma) Section() string { return lemmaTexts[l].section }

// Statement returns the lemma's definition as one sentence.
func (l Lemma) Statement() string { return lemmaTexts[l].statement }

// ViolationClause describes a failure of the lemma as a short lowercase clause, such as "a node
// votes twice in one term". It is the title of a warning.
func (l Lemma) ViolationClause() string { return lemmaTexts[l].violation }

// Warning describes the first time that a lemma failed in a run.
type Warning struct {
	Lemma Lemma
	Finding
}

// String describes the warning in one sentence.
func (w Warning) String() string {
	return fmt.Sprintf("%s (%s) does not hold at %s", w.Lemma, w.Lemma.Section(), w.Finding)
}

// reportWarning counts a failure of the lemma l at event e. For the lemma's first failure, it calls describe
// to fill in the details.
func (c *Checker) reportWarning(l Lemma, e *trace.Event, describe func(*Finding)) {
	for i := range c.warnings {
		if c.warnings[i].Lemma == l {
			c.warnings[i].countOccurrence(e.Seq)
			return
		}
	}
	c.warnings = append(c.warnings, Warning{l, newFinding(e, describe)})
}

// vote is a vote that a node granted to a candidate in a term.
type vote struct {
	term      raft.Term
	candidate raft.NodeID
}

// recordVotes records the votes that the event's node grants, either to others in RequestVote
// replies or to itself when it becomes a candidate.
func (c *Checker) recordVotes(e *trace.Event, old, n *node) {
	// A node's vote for itself counts only once it is durable, because no other node can learn of
	// it earlier.
	durable := n.durableVote()
	oldDurable := old.durableVote()
	storesOwnVote := durable.candidate == e.Node && durable.term != oldDurable.term
	campaigns := n.role == raft.Candidate || n.role == raft.Leader
	hasUnflushedVote := durable != n.currentVote() || oldDurable != old.currentVote()
	if storesOwnVote && (campaigns || hasUnflushedVote) {
		c.recordVote(e, e.Node, durable)
	}

	for i := range e.NewMessages {
		if m := &e.NewMessages[i]; m.Type == raft.RequestVoteReply && m.OK {
			c.recordVote(e, m.From, vote{term: m.Term, candidate: m.To})
		}
	}
}

// currentVote returns the term and vote that the node has in memory.
func (n *node) currentVote() vote { return vote{term: n.term, candidate: n.votedFor} }

// durableVote returns the term and vote that would survive a crash of the node.
func (n *node) durableVote() vote {
	if n.disk.Writes > 0 {
		return vote{n.disk.Term, n.disk.VotedFor}
	}
	return n.currentVote()
}

// recordVote records that the node voter granted v, ignoring repeats, and checks the lemma One Vote
// Per Term.
func (c *Checker) recordVote(e *trace.Event, voter raft.NodeID, v vote) {
	n := &c.nodes[voter]
	if n.hasVoted(v) {
		return
	}

	// Votes are sorted by term, so an earlier vote in the same term directly precedes the new one.
	position := n.addVote(v)
	if position > 0 && n.votes[position-1].term == v.term {
		c.reportWarning(OneVote, e, func(f *Finding) {
			f.Text = fmt.Sprintf("%s votes for %s in term %d, but it already voted for %s in that term",
				voter, v.candidate, v.term, n.votes[position-1].candidate)
		})
	}
}

// hasVoted reports whether the node has voted for v's candidate in v's term.
func (n *node) hasVoted(v vote) bool {
	i := sort.Search(len(n.votes), func(i int) bool { return n.votes[i].term >= v.term })
	for i < len(n.votes) && n.votes[i].term == v.term && n.votes[i] != v {
		i++
	}
	return i < len(n.votes) && n.votes[i] == v
}

// hasVotedIn reports whether the node has voted for any candidate in term.
func (n *node) hasVotedIn(term raft.Term) bool {
	i := sort.Search(len(n.votes), func(i int) bool { return n.votes[i].term >= term })
	return i < len(n.votes) && n.votes[i].term == term
}

// addVote inserts v after the node's other votes in the same term, and returns its position.
func (n *node) addVote(v vote) int {
	at := sort.Search(len(n.votes), func(i int) bool { return n.votes[i].term > v.term })
	n.votes = insertCopyOnWrite(n.votes, at, v)
	return at
}

// checkElection checks the lemma Elected By a Majority for the new leader n.
func (c *Checker) checkElection(e *trace.Event, old, n *node) {
	if !c.knows(raft.VotePart | raft.TermPart | raft.ConfigurationPart) {
		return
	}

	voteForLeader := vote{term: n.term, candidate: e.Node}
	votes := c.nodesWhere(func(voter *node) bool { return voter.hasVoted(voteForLeader) })

	// With the rule KeepsOldVote, a candidate counts its own vote without recording it.
	campaigned := old.role == raft.Candidate && old.term == n.term
	hasUnrecordedVote := campaigned && !n.hasVotedIn(n.term)
	if n.disk.Writes > 0 || c.foreign || hasUnrecordedVote {
		votes = votes.With(e.Node) // The leader's vote for itself may not be durable yet, or may not be visible.
	}

	if !n.config.IsQuorum(votes) {
		c.reportWarning(ElectedByMajority, e, func(f *Finding) {
			f.Text = fmt.Sprintf("%s becomes leader of term %d with votes from only %d of %d voters",
				e.Node, n.term, (votes & n.config.Voters).Len(), n.config.Voters.Len())
		})
	}
}

// nodesWhere returns the set of nodes that satisfy the predicate match.
func (c *Checker) nodesWhere(match func(*node) bool) raft.NodeSet {
	var found raft.NodeSet
	for id := raft.NodeID(1); id <= c.maxID; id++ {
		if match(&c.nodes[id]) {
			found = found.With(id)
		}
	}
	return found
}

// checkCommit checks the lemma Committed Is Stored for a node whose commitIndex has advanced to
// index.
func (c *Checker) checkCommit(e *trace.Event, n *node, index raft.Index) {
	committed := n.log.prefix(int(index))
	replicas := c.nodesWhere(func(voter *node) bool { return hasPrefix(voter.log, committed) })
	if c.knows(raft.ConfigurationPart) && !c.isQuorumAt(n, index, replicas) {
		c.reportWarning(CommittedIsStored, e, func(f *Finding) {
			f.Entries = []EntryID{n.log.entryID(index)}
			f.Text = fmt.Sprintf("%s considers entry %s committed, but it is stored on only %d of %d voters",
				e.Node, f.Entries[0], (replicas & n.config.Voters).Len(), n.config.Voters.Len())
		})
	}
}

// isQuorumAt reports whether replicas is a quorum of any configuration that could have committed
// the entry at index in the log of n.
func (c *Checker) isQuorumAt(n *node, index raft.Index, replicas raft.NodeSet) bool {
	if n.config.IsQuorum(replicas) {
		return true
	}

	// A crash may have erased the leader's last configuration from every log.
	if leader := c.leaderOf(n.term); leader != nil && leader.config.IsQuorum(replicas) {
		return true
	}

	for id := raft.NodeID(1); id <= c.maxID; id++ {
		for _, entry := range c.configsThatMayCommit(c.nodes[id].configEntries, index) {
			if entry.config.IsQuorum(replicas) {
				return true
			}
		}
	}
	return false
}

// configsThatMayCommit returns those of a log's configurations that can be in effect when the entry at index is
// committed. They start with the last configuration at or before index.
func (c *Checker) configsThatMayCommit(configs []configEntry, index raft.Index) []configEntry {
	oldest := len(configs) - 1
	for oldest > 0 && configs[oldest].index > index {
		oldest--
	}

	// Another implementation may switch configurations only when it applies the entry, as etcd's library
	// does, so the preceding configuration counts too.
	if c.foreign {
		oldest--
	}
	return configs[max(oldest, 0):]
}

// checkProgress rechecks a leader's nextIndex and matchIndex after an event that changes them or
// truncates a follower's log.
func (c *Checker) checkProgress(e *trace.Event, n *node) {
	for _, change := range e.Changes {
		switch change.Field {
		case trace.NextIndex, trace.MatchIndex:
			if n.role != raft.Leader {
				continue // The node stepped down and is clearing its leader state.
			}
			c.checkNextIndex(e, change.Peer)
			if change.Field == trace.MatchIndex {
				c.checkMatchIndex(e, e.Node, change.Peer)
			}
		case trace.LogTruncatedTo:
			for id := raft.NodeID(1); id <= c.maxID; id++ {
				if c.nodes[id].role == raft.Leader {
					c.checkMatchIndex(e, id, e.Node)
				}
			}
		}
	}
}

// checkNextIndex checks the lemma Next Is Above Match for the event's leader and the given follower.
func (c *Checker) checkNextIndex(e *trace.Event, follower raft.NodeID) {
	p := c.progress[e.Node][follower]
	isTracked := p != raft.Progress{}
	if isTracked && p.NextIndex <= p.MatchIndex {
		c.reportWarning(NextAboveMatch, e, func(f *Finding) {
			f.Nodes = append(f.Nodes, follower)
			f.Text = fmt.Sprintf("%s has nextIndex %d and matchIndex %d for %s",
				e.Node, p.NextIndex, p.MatchIndex, follower)
		})
	}
}

// checkMatchIndex checks the lemma Match Is Stored. It skips a follower in a later term, which may
// legitimately have replaced entries that it acknowledged to this leader.
func (c *Checker) checkMatchIndex(e *trace.Event, leader, follower raft.NodeID) {
	if c.nodes[follower].term > c.nodes[leader].term {
		return
	}

	leaderLog := c.nodes[leader].log
	followerLog := c.nodes[follower].log
	match := c.progress[leader][follower].MatchIndex
	if int(match) <= leaderLog.len && hasPrefix(followerLog, leaderLog.prefix(int(match))) {
		return
	}

	c.reportWarning(MatchIsStored, e, func(f *Finding) {
		f.Nodes = []raft.NodeID{leader, follower}
		f.Text = fmt.Sprintf("%s has matchIndex %d for %s, but their logs match only up to index %d",
			leader, match, follower, commonPrefixLen(followerLog, leaderLog))
	})
}
