package violation

import (
	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sentence"
)

// commit describes how an entry came to count as committed.
type commit struct {
	entry    *entry
	seq      int
	leader   state        // leader is the state of the responsible leader at event seq, or its last state as leader.
	explicit bool         // explicit is true if the leader advanced its commitIndex, and false if a majority merely stored the entry.
	replicas raft.NodeSet // replicas holds the members that had stored or acknowledged the entry in the leader's term or later.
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

// findReplicas fills in c.replicas and returns c.
func (a *analysis) findReplicas(c *commit) *commit {
	x := c.entry
	for _, id := range (c.leader.config.AllVoters() | a.previous(c.leader).config.AllVoters()).IDs() {
		// The two conditions need not hold together, because a manual edit can lower the term while the write is pending.
		received, found := a.firstChange(id, x.origin, c.seq, func(_, s state) bool { return s.term >= c.leader.term && s.log.contains(x) })
		if !found {
			continue
		}
		if _, found := a.firstChange(id, received.seq, c.seq, func(_, s state) bool { return s.log.contains(x) && s.durable >= x.index }); found {
			c.replicas = c.replicas.With(id)
		}
	}
	for m := range a.deliveriesBackward(c.leader.node, raft.AppendEntriesReply, x.origin, c.seq) {
		acknowledgesEntry := m.OK && m.Term >= c.leader.term && m.MatchIndex >= x.index
		if acknowledgesEntry && !c.replicas.Has(m.From) && a.stateAt(m.From, m.created).log.contains(x) {
			c.replicas = c.replicas.With(m.From)
		}
	}
	return c
}

func (a *analysis) describeCommit(c *commit) Statement {
	if a.isIntervention(c.seq) && c.explicit {
		return a.say(c.seq, "%s and then considers %s committed.", a.trigger(c.seq), c.entry.withContent())
	}
	if c.explicit {
		return a.say(c.seq, "%s, the leader of term %d, commits %s.", c.leader.node, c.leader.term, c.entry.inTerm(c.leader.term))
	}
	subject, holders := sentence.Capitalize(c.entry.withContent()), a.holders(c)
	if !c.isMajority(holders) {
		return a.say(c.seq, "%s counts as committed.", subject)
	}
	return a.say(c.seq, "%s reaches a majority (%s), which commits it.", subject, list(holders))
}

// isMajority reports whether nodes is a quorum of the leader's configuration. A leader that deviates from Raft can
// append a configuration and step down in one event. That configuration then counts, although no state shows the leader with it.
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

func (a *analysis) analyzeLeaderCompleteness(v invariant.Violation) diagnosis {
	committedAt, committer := v.Related[0], v.Nodes[len(v.Nodes)-1]
	s := a.stateAt(a.journal.Event(committedAt).Node, committedAt)
	x := s.log.prefix(v.Entries[0].Index)
	var c *commit
	decidesCommit := s.role == raft.Leader || a.isIntervention(s.seq)
	commitsThroughEntry := s.seq == committedAt && min(s.commit, s.log.index) == x.index
	if decidesCommit && commitsThroughEntry && a.previous(s).commit < x.index {
		c = a.commitBy(s)
	} else {
		c = a.commitByReplication(x, committer, committedAt)
	}
	e := a.electionOf(v.Nodes[0], v.Related[1])
	elected := a.say(e.seq, "%s becomes leader of term %d without %s. Its log %s.", e.node, e.term, x, describeAbsence(a.logWhenElected(e), x))
	// The explanation describes the new leader's log as it was at the election, so omit the entries that it appended afterward.
	winner := e.state
	if before := a.previous(winner); before.seq > 0 && before.log == a.logWhenElected(e) {
		winner = before
	}
	events := []Statement{a.describeIncompleteLeader(e, x), a.describeCommit(c), a.describeCreation(x)}
	if rival := a.logWhenElected(e); !x.contains(rival) {
		events = append(events, a.describeCreation(rival))
	}
	if voter := (c.replicas & e.voters).Without(e.node).Next(raft.None); voter != raft.None {
		events = append(events, a.describeVote(e, voter))
	}
	return diagnosis{
		evidence: []Statement{a.describeCommit(c), a.describeSuccess(x, v.Event), elected},
		logs:     []LogExcerpt{excerpt(s, x.index), excerpt(winner, x.index)},
		events:   events,
	}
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
