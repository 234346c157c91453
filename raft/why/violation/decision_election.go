package violation

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// This file describes the effects of an event on terms, votes and elections.

func (d *decision) addTermChange() {
	old, s := d.old, d.new
	switch {
	case s.term < old.term:
		d.blameCrash(d.add(termAspect, "falls back from term %d to term %d", old.term, s.term), raft.RulePersistsTerm)
	case s.term == old.term:
	case s.role == raft.Follower:
		if e := d.add(termAspect, "moves to term %d", s.term); d.handled.Type == raft.RequestVote {
			e.breaks(raft.RuleLeaderStickiness)
		}
	case s.role == raft.Leader && old.role == raft.Leader:
		d.add(roleAspect, "remains leader").objectIf(true, "it moves from term %d to term %d", old.term, s.term).breaks(raft.RuleStepsDown)
	case s.role != raft.PreCandidate:
		d.add(voteAspect, "becomes a candidate in term %d", s.term).objectIf(s.vote != s.node, "it does not record its vote for itself").
			breaks(raft.RuleKeepsOldVote)
	}
	forgetsVote := old.vote != raft.None && s.vote == raft.None
	if forgetsVote && s.term <= old.term {
		staysInTerm := s.term == old.term && d.event.Kind != trace.Crash
		e := d.add(voteAspect, "forgets its vote for %s in term %d", old.vote, old.term)
		e.objectIf(staysInTerm, "it stays in that term").breaks(raft.RuleKeepsVoteOnStepDown)
		d.blameCrash(e, raft.RulePersistsVote)
	}
}

// blameCrash records that e, a loss of state, breaks the rule that persists that state if the event is a crash.
func (d *decision) blameCrash(e *effect, rule raft.RuleID) {
	if d.event.Kind == trace.Crash {
		e.breaks(rule)
	}
}

func (d *decision) addElection() {
	old, s, m := d.old, d.new, d.handled
	wins := s.role == raft.Leader && old.role != raft.Leader
	isCounted := hasNote(d.event, raft.NoteVoteCounted) || hasNote(d.event, raft.NoteJointVotes) || hasNote(d.event, raft.NoteVotesMiscounted)
	if m.OK && isCounted {
		changes := tallyAspect
		if wins {
			changes = roleAspect
		}
		vote := "vote"
		if m.Type == raft.PreVoteReply {
			vote = "pre-vote"
		}
		e := d.add(changes, "counts the %s of %s in term %d", vote, m.From, old.term)
		e.objectIf(m.Term < old.term, "that vote is from term %d", m.Term).breaks(raft.RuleCountsCurrentVotesOnly)
		e.objectIf(d.visibleAt(s.node, d.event.Seq-1).Granted.Has(m.From), "it has already counted a %s of %s", vote, m.From).
			breaks(raft.RuleCountsVotersOnce)
	}
	if wins {
		won := d.electionOf(s.node, d.event.Seq)
		e := d.add(roleAspect, "becomes leader of term %d", s.term)
		objectToMinority(e, "it has "+won.votes(), won.voters, old.config).
			breaks(raft.RuleElectionNeedsMajority, raft.RuleNeedsBothMajorities, raft.RuleCountsVotersOnce)
		e.objectIf(!d.isVoteOnDisk(s.term, s.vote), "its vote for itself is not yet on its disk").breaks(raft.RuleVotesAfterFlush, raft.RuleAcksInOrder)
	}
}

// objectToMinority adds an objection that starts with fact if nodes is not a quorum of config. Its result is
// that of objectIf.
func objectToMinority(e *effect, fact string, nodes raft.NodeSet, config raft.Configuration) *effect {
	voters, kind := config.Voters, "voters"
	if (raft.Configuration{Voters: voters}).IsQuorum(nodes) {
		voters, kind = config.Old, "old voters"
	}
	return e.objectIf(!config.IsQuorum(nodes), "%s, which is not a majority of the %s (%s)", fact, kind, voters)
}

func (d *decision) addVote() {
	reply, votes := d.findOutgoing(func(m outgoing) bool { return m.Type == raft.RequestVoteReply && m.OK })
	if !votes {
		if d.handled.Type == raft.RequestVote && len(d.outgoing) > 0 {
			d.objectToDisruption(d.add(voteAspect, "replies to RequestVote from %s for term %d", d.handled.From, d.handled.Term))
		}
		return
	}
	old, m := d.old, d.handled
	e := d.add(voteAspect, "votes for %s in term %d", reply.To, reply.Term)
	if m.Type != raft.RequestVote { // A flush releases an earlier vote.
		e.text = fmt.Sprintf("sends its vote for %s in term %d", reply.To, reply.Term)
		e.objectIf(!d.isVoteOnDisk(reply.Term, reply.To), "that vote is not yet on its disk").breaks(raft.RuleVotesAfterFlush, raft.RuleAcksInOrder)
		return
	}
	votedForOther := old.vote != raft.None && old.vote != m.From
	e.objectIf(votedForOther && old.term == m.Term, "it already voted for %s in that term", old.vote).breaks(raft.RuleVotesOncePerTerm)
	isShorter := m.LastLogTerm == old.log.Term && m.LastLogIndex < old.log.index
	e.objectIf(m.LastLogTerm < old.log.Term || isShorter, "its own log ends with %s and the log of %s %s", old.log, m.From, describeLogEnd(m.Message)).
		breaks(raft.RuleVoteComparesLogs, raft.RuleVoteComparesTerms, raft.RuleVoteComparesCommitIndex)
	e.objectIf(!reply.isHeld && !d.isVoteOnDisk(m.Term, m.From), "that vote is not yet on its disk").breaks(raft.RuleVotesAfterFlush, raft.RuleAcksInOrder)
	if len(e.objections) == 0 {
		d.objectToDisruption(e)
	}
}

// objectToDisruption records that the node takes part in an election, and objects if it knows of an active leader.
func (d *decision) objectToDisruption(e *effect) {
	e.breaks(raft.RuleLeaderStickiness)
	before := d.visibleAt(d.event.Node, d.event.Seq-1)
	if before.Role == raft.Leader {
		e.objectIf(true, "it is the leader of term %d", before.CurrentTerm)
		return
	}
	hasContact := before.Leader != raft.None && before.ContactUntil > d.event.Time
	e.objectIf(hasContact, "it has heard from the leader %s within its election timeout", before.Leader)
}

// isVoteOnDisk reports whether a crash right after the event would keep the node from voting again in term t.
func (d *decision) isVoteOnDisk(t raft.Term, candidate raft.NodeID) bool {
	disk := d.visibleAt(d.event.Node, d.event.Seq).Disk
	isStored := disk.Term == t && disk.VotedFor == candidate
	return disk.Writes == 0 || disk.Term > t || isStored
}

// describeLogEnd describes the log that a RequestVote or PreVote reports, as a predicate such as "is empty".
func describeLogEnd(m *raft.Message) string {
	if m.LastLogIndex == 0 {
		return "is empty"
	}
	return fmt.Sprintf("ends with entry %d from term %d", m.LastLogIndex, m.LastLogTerm)
}

func (d *decision) addVoteRequest() {
	m, requests := d.findOutgoing(func(m outgoing) bool { return m.Type == raft.RequestVote || m.Type == raft.PreVote })
	if !requests {
		return
	}
	e, log := d.add(requestAspect, "sends %s for term %d", m.TypeName(), m.Term), d.new.log
	isReleased := d.event.Kind == trace.Flush // The log may have changed since the node created the request.
	if m.LastLogTerm != log.Term && !isReleased {
		e.text += fmt.Sprintf(" with lastLogTerm %d", m.LastLogTerm)
		e.objectIf(log.index == 0, "its log is empty").breaks(raft.RuleSendsLastEntryTerm)
		e.objectIf(log.index > 0, "its log ends with %s", log).breaks(raft.RuleSendsLastEntryTerm)
	}
	isSentVoteRequest := m.Type == raft.RequestVote && !m.isHeld
	e.objectIf(isSentVoteRequest && !d.isVoteOnDisk(m.Term, d.event.Node), "its vote for itself is not yet on its disk").
		breaks(raft.RuleVotesAfterFlush, raft.RuleAcksInOrder)
}
