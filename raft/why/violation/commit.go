package violation

import (
	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sentence"
)

// commit describes how an entry came to count as committed.
type commit struct {
	entry  *entry
	seq    int
	leader state // leader is the state of the responsible leader at event seq, or its last state as leader.
	// explicit is true if the leader advanced its commitIndex, and false if a majority merely stored the entry.
	explicit bool
	// replicas holds the members that had stored or acknowledged the entry in the leader's term or later.
	replicas raft.NodeSet
}

// commitBy returns the commit that a leader made when it entered the state s.
func (a *analysis) commitBy(s state) *commit {
	return a.findReplicas(&commit{entry: s.log.prefix(s.commit), seq: s.seq, leader: s, explicit: true})
}

// commitByReplication returns the commit of x, which reached a majority in event seq.
func (a *analysis) commitByReplication(x *entry, leader raft.NodeID, seq int) *commit {
	if a.isLeaderCreated(x) { // If the term has several leaders, the checker names the first one.
		leader = x.creator
	}
	s := a.lastChange(leader, seq, func(_, s state) bool { return s.leads(x.Term) })
	return a.findReplicas(&commit{entry: x, seq: seq, leader: s})
}

// findReplicas fills in c.replicas with the nodes that had stored or acknowledged the entry, and returns c.
func (a *analysis) findReplicas(c *commit) *commit {
	voters := c.leader.config.AllVoters() | a.previous(c.leader).config.AllVoters()
	for _, id := range voters.IDs() {
		if a.hasStored(id, c) {
			c.replicas = c.replicas.With(id)
		}
	}

	// An acknowledgment counts even if the entry was not on disk, provided that the sender's log had the entry.
	for reply := range a.deliveriesBackward(c.leader.node, raft.AppendEntriesReply, c.entry.origin, c.seq) {
		acknowledgesEntry := reply.OK && reply.Term >= c.leader.term && reply.MatchIndex >= c.entry.index
		if !acknowledgesEntry || c.replicas.Has(reply.From) {
			continue
		}
		if sender := a.stateAt(reply.From, reply.created); sender.log.contains(c.entry) {
			c.replicas = c.replicas.With(reply.From)
		}
	}
	return c
}

// hasStored reports whether, by the time of c, a node had held the entry in the leader's term or
// later, and had it on disk.
func (a *analysis) hasStored(id raft.NodeID, c *commit) bool {
	// The two conditions need not hold together, because a manual edit can lower the term while the write is pending.
	holdsInTerm := func(_, s state) bool { return s.term >= c.leader.term && s.log.contains(c.entry) }
	holdsOnDisk := func(_, s state) bool { return s.log.contains(c.entry) && s.durable >= c.entry.index }

	received, found := a.firstChange(id, c.entry.origin, c.seq, holdsInTerm)
	if !found {
		return false
	}
	_, found = a.firstChange(id, received.seq, c.seq, holdsOnDisk)
	return found
}

// describeCommit describes the event in which the entry of c came to count as committed.
func (a *analysis) describeCommit(c *commit) Statement {
	if a.isIntervention(c.seq) && c.explicit {
		return a.say(c.seq, "%s and then considers %s committed.", a.trigger(c.seq), c.entry.withContent())
	}
	if c.explicit {
		term := c.leader.term
		return a.say(c.seq, "%s, the leader of term %d, commits %s.", c.leader.node, term, c.entry.inTerm(term))
	}

	subject := sentence.Capitalize(c.entry.withContent())
	holders := a.holders(c)
	if !c.isMajority(holders) {
		return a.say(c.seq, "%s counts as committed.", subject)
	}
	return a.say(c.seq, "%s reaches a majority (%s), which commits it.", subject, list(holders))
}

// isMajority reports whether nodes is a quorum of the leader's configuration. A leader that deviates from Raft
// can append a configuration and step down in one event. That configuration then counts, although no state
// shows the leader with it.
func (c *commit) isMajority(nodes raft.NodeSet) bool {
	if latest := c.entry.lastConfig; latest != nil && !c.leader.log.contains(latest) {
		return raft.ConfigurationOf(latest.Entry).IsQuorum(nodes)
	}
	return c.leader.config.IsQuorum(nodes)
}

// holders returns the replicas whose logs contain the entry at the time of the commit.
func (a *analysis) holders(c *commit) (nodes raft.NodeSet) {
	for _, id := range c.replicas.IDs() {
		if a.stateAt(id, c.seq).log.contains(c.entry) {
			nodes = nodes.With(id)
		}
	}
	return nodes
}

// findCommit returns the commit that a violation of Leader Completeness contradicts, and the state of the node at which
// that commit occurred.
func (a *analysis) findCommit(v invariant.Violation) (*commit, state) {
	committedAt := v.Related[0]
	holder := a.stateAt(a.journal.Event(committedAt).Node, committedAt)
	committed := holder.log.prefix(v.Entries[0].Index)

	// The commit is explicit if a leader or a manual change raised the commit index to the entry in that event.
	decidesCommit := holder.role == raft.Leader || a.isIntervention(holder.seq)
	commitsThroughEntry := holder.seq == committedAt && min(holder.commit, holder.log.index) == committed.index
	if decidesCommit && commitsThroughEntry && a.previous(holder).commit < committed.index {
		return a.commitBy(holder), holder
	}

	// Otherwise the entry counts as committed because it reached a majority.
	committer := v.Nodes[len(v.Nodes)-1]
	return a.commitByReplication(committed, committer, committedAt), holder
}

// analyzeLeaderCompleteness analyzes the election of a leader that lacks a committed entry.
func (a *analysis) analyzeLeaderCompleteness(v invariant.Violation) diagnosis {
	commit, holder := a.findCommit(v)
	missing := commit.entry
	electedAt := v.Related[1]
	election := a.electionOf(v.Nodes[0], electedAt)
	winnerLog := a.logWhenElected(election)

	// The explanation describes the new leader's log as it was at the election, so omit the entries
	// that it appended afterward.
	winner := election.state
	if before := a.previous(winner); before.seq > 0 && before.log == winnerLog {
		winner = before
	}

	committed := a.describeCommit(commit)
	events := []Statement{a.describeIncompleteLeader(election, missing), committed, a.describeCreation(missing)}
	if hasRivalEntry := !missing.contains(winnerLog); hasRivalEntry {
		events = append(events, a.describeCreation(winnerLog))
	}
	votingReplicas := (commit.replicas & election.voters).Without(election.node)
	if voter := votingReplicas.Next(raft.None); voter != raft.None {
		events = append(events, a.describeVote(election, voter))
	}

	elected := a.say(election.seq, "%s becomes leader of term %d without %s. Its log %s.",
		election.node, election.term, missing, describeAbsence(winnerLog, missing))
	return diagnosis{
		evidence: []Statement{committed, a.describeSuccess(missing, v.Event), elected},
		logs:     excerptMissingEntry(missing, holder, winner),
		events:   events,
	}
}

// excerptMissingEntry returns the logs of holder, which has a committed entry, and of winner, which lacks it. If a log
// extends beyond that entry, its last entry is included, because voters compare last entries.
func excerptMissingEntry(missing *entry, holder, winner state) []LogExcerpt {
	disputed := missing.index
	if rival := winner.log.prefix(missing.index); rival.index == missing.index && rival.Entry == missing.Entry {
		disputed = min(disputed, commonPrefix(rival, missing).index+1) // Only the earlier entries differ.
	}

	states := []state{holder, winner}
	ends := []raft.Index{missing.index, max(holder.log.index, missing.index), max(winner.log.index, missing.index)}
	logs := excerpts(disputed, ends, states...)
	for i, s := range states {
		logs[i].CommittedThrough = commonPrefix(s.log, missing).index
	}
	return logs
}

// describeSuccess describes the response in which a client learned, by event last, that the command in
// x had succeeded. The statement is empty if there was no such response.
func (a *analysis) describeSuccess(x *entry, last int) Statement {
	for m := range a.deliveriesBackward(raft.Client, raft.ClientReply, x.origin, last) {
		if m.Serial == x.Serial && m.Status == raft.Result {
			return a.say(m.handled, "%s receives the result %q.", sentence.Capitalize(name(m.To)), m.Text)
		}
	}
	return Statement{}
}

// logWhenElected returns the winner's log without the entries that it appended on taking office.
func (a *analysis) logWhenElected(e *election) *entry {
	return commonPrefix(e.log, a.previous(e.state).log)
}

func (a *analysis) describeIncompleteLeader(e *election, x *entry) Statement {
	if a.skippedElection(e) || x.origin > e.seq {
		return a.describeElection(e)
	}
	return a.say(e.seq, "%s becomes leader of term %d with %s, although it lacks %s.", e.node, e.term, e.votes(), x)
}
