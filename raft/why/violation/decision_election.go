package violation

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// This file describes the effects of an event on terms, votes and elections.

// addTermChange adds a change of the node's term, together with the role that it has in the new term.
func (d *decision) addTermChange() {
	before, after := d.old, d.new
	if after.term == before.term {
		return
	}

	switch {
	case after.term < before.term:
		e := d.add(termAspect, "falls back from term %d to term %d", before.term, after.term)
		d.blameCrash(e, raft.RulePersistsTerm)
	case after.role == raft.Follower:
		e := d.add(termAspect, "moves to term %d", after.term)
		if d.handled.Type == raft.RequestVote {
			e.breaks(raft.RuleLeaderStickiness)
		}
	case after.role == raft.Leader && before.role == raft.Leader:
		e := d.add(roleAspect, "remains leader")
		e.object("it moves from term %d to term %d", before.term, after.term).breaks(raft.RuleStepsDown)
	case after.role != raft.PreCandidate:
		e := d.add(voteAspect, "becomes a candidate in term %d", after.term)
		e.objectIf(after.vote != after.node, "it does not record its vote for itself").breaks(raft.RuleKeepsOldVote)
	}
}

// addLostVote adds the loss of the node's vote, unless a higher term justifies it.
func (d *decision) addLostVote() {
	forgetsVote := d.old.vote != raft.None && d.new.vote == raft.None
	if !forgetsVote || d.new.term > d.old.term {
		return
	}

	e := d.add(voteAspect, "forgets its vote for %s in term %d", d.old.vote, d.old.term)
	staysInTerm := d.new.term == d.old.term && d.event.Kind != trace.Crash
	e.objectIf(staysInTerm, "it stays in that term").breaks(raft.RuleKeepsVoteOnStepDown)
	d.blameCrash(e, raft.RulePersistsVote)
}

// blameCrash records that e, a loss of state, breaks the rule that persists that state if the event is a crash.
func (d *decision) blameCrash(e *effect, rule raft.RuleID) {
	if d.event.Kind == trace.Crash {
		e.breaks(rule)
	}
}

func (d *decision) winsElection() bool { return d.new.role == raft.Leader && d.old.role != raft.Leader }

// addCountedVote adds a granted vote or pre-vote that the node counts.
func (d *decision) addCountedVote() {
	reply := d.handled
	isCounted := hasNote(d.event, raft.NoteVoteCounted) ||
		hasNote(d.event, raft.NoteJointVotes) ||
		hasNote(d.event, raft.NoteVotesMiscounted)
	if !reply.OK || !isCounted {
		return
	}

	// The deciding vote changes the node's role. Any other vote changes only its tally.
	affected := tallyAspect
	if d.winsElection() {
		affected = roleAspect
	}
	noun := "vote"
	if reply.Type == raft.PreVoteReply {
		noun = "pre-vote"
	}
	e := d.add(affected, "counts the %s of %s in term %d", noun, reply.From, d.old.term)

	isStale := reply.Term < d.old.term
	e.objectIf(isStale, "that vote is from term %d", reply.Term).breaks(raft.RuleCountsCurrentVotesOnly)
	isRepeated := d.visibleAt(d.new.node, d.event.Seq-1).Granted.Has(reply.From)
	e.objectIf(isRepeated, "it has already counted a %s of %s", noun, reply.From).breaks(raft.RuleCountsVotersOnce)
}

// addElection adds the node's victory in an election.
func (d *decision) addElection() {
	if !d.winsElection() {
		return
	}

	won := d.electionOf(d.new.node, d.event.Seq)
	e := d.add(roleAspect, "becomes leader of term %d", d.new.term)
	objectToMinority(e, "it has "+won.votes(), won.voters, d.old.config).
		breaks(raft.RuleElectionNeedsMajority, raft.RuleNeedsBothMajorities, raft.RuleCountsVotersOnce)
	if !d.isVoteOnDisk(d.new.term, d.new.vote) {
		e.object("its vote for itself is not yet on its disk").breaks(raft.RuleVotesAfterFlush, raft.RuleAcksInOrder)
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

// addVote adds the node's reply to a RequestVote, whether or not it grants the vote.
func (d *decision) addVote() {
	request := d.handled
	handlesRequest := request.Type == raft.RequestVote
	reply, grants := d.findOutgoing(func(m outgoing) bool { return m.Type == raft.RequestVoteReply && m.OK })

	switch {
	case grants && handlesRequest:
		e := d.add(voteAspect, "votes for %s in term %d", reply.To, reply.Term)
		d.objectToVote(e, reply)
	case grants: // A flush releases an earlier vote.
		e := d.add(voteAspect, "sends its vote for %s in term %d", reply.To, reply.Term)
		if !d.isVoteOnDisk(reply.Term, reply.To) {
			e.object("that vote is not yet on its disk").breaks(raft.RuleVotesAfterFlush, raft.RuleAcksInOrder)
		}
	case handlesRequest && len(d.outgoing) > 0:
		e := d.add(voteAspect, "replies to RequestVote from %s for term %d", request.From, request.Term)
		d.objectToDisruption(e)
	}
}

// objectToVote adds the facts that speak against granting the handled RequestVote with reply.
func (d *decision) objectToVote(e *effect, reply outgoing) {
	voter := d.old
	request := d.handled
	votedForOther := voter.vote != raft.None && voter.vote != request.From
	if votedForOther && voter.term == request.Term {
		e.object("it already voted for %s in that term", voter.vote).breaks(raft.RuleVotesOncePerTerm)
	}

	// The candidate's log must be at least as up to date as the voter's (§5.4.1).
	isShorter := request.LastLogTerm == voter.log.Term && request.LastLogIndex < voter.log.index
	if request.LastLogTerm < voter.log.Term || isShorter {
		logEnd := describeLogEnd(request.Message)
		e.object("its own log ends with %s and the log of %s %s", voter.log, request.From, logEnd).
			breaks(raft.RuleVoteComparesLogs, raft.RuleVoteComparesTerms, raft.RuleVoteComparesCommitIndex)
	}

	if !reply.isHeld && !d.isVoteOnDisk(request.Term, request.From) {
		e.object("that vote is not yet on its disk").breaks(raft.RuleVotesAfterFlush, raft.RuleAcksInOrder)
	}
	if len(e.objections) == 0 {
		d.objectToDisruption(e)
	}
}

// objectToDisruption records that the node takes part in an election, and objects if it knows of an active leader.
func (d *decision) objectToDisruption(e *effect) {
	e.breaks(raft.RuleLeaderStickiness)
	before := d.visibleAt(d.event.Node, d.event.Seq-1)
	if before.Role == raft.Leader {
		e.object("it is the leader of term %d", before.CurrentTerm)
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

// addVoteRequest adds the first RequestVote or PreVote that the node sends.
func (d *decision) addVoteRequest() {
	m, requests := d.findOutgoing(func(m outgoing) bool { return m.Type == raft.RequestVote || m.Type == raft.PreVote })
	if !requests {
		return
	}
	e := d.add(requestAspect, "sends %s for term %d", m.TypeName(), m.Term)

	log := d.new.log
	isReleased := d.event.Kind == trace.Flush // The log may have changed since the node created the request.
	if m.LastLogTerm != log.Term && !isReleased {
		e.text += fmt.Sprintf(" with lastLogTerm %d", m.LastLogTerm)
		e.objectIf(log.index == 0, "its log is empty").breaks(raft.RuleSendsLastEntryTerm)
		e.objectIf(log.index > 0, "its log ends with %s", log).breaks(raft.RuleSendsLastEntryTerm)
	}

	isSentVoteRequest := m.Type == raft.RequestVote && !m.isHeld
	if isSentVoteRequest && !d.isVoteOnDisk(m.Term, d.event.Node) {
		e.object("its vote for itself is not yet on its disk").breaks(raft.RuleVotesAfterFlush, raft.RuleAcksInOrder)
	}
}
