package raft

import "testing"

// "1. Reply false if term < currentTerm (§5.1)"
func TestFigure2_RequestVote_1_RejectsIfTermIsEarlier(t *testing.T) {
	n := follower(3)
	reply := mustReply(t, n, Message{Type: RequestVote, From: 2, Term: 2})
	expect(t, "voteGranted", reply.OK, false)
	expect(t, "term of the reply", reply.Term, 3)
	expect(t, "votedFor", n.VotedFor, None)
	expect(t, "election timer", n.Output().Election, Keep)
	expect(t, "has NoteVoteStaleTerm", hasNote(n, NoteVoteStaleTerm), true)
}

// "2. If votedFor is null or candidateId, and candidate's log is at least as
// up-to-date as receiver's log, grant vote (§5.2, §5.4)"
func TestFigure2_RequestVote_2_GrantsIfItHasNotVoted(t *testing.T) {
	n := follower(1)
	reply := mustReply(t, n, Message{Type: RequestVote, From: 2, Term: 1})
	expect(t, "voteGranted", reply.OK, true)
	expect(t, "votedFor", n.VotedFor, 2)
	expect(t, "has NoteVoteGranted", hasNote(n, NoteVoteGranted), true)
}

func TestFigure2_RequestVote_2_GrantsAgainToTheSameCandidate(t *testing.T) {
	n := follower(1)
	m := Message{Type: RequestVote, From: 2, Term: 1}
	mustReply(t, n, m)
	expect(t, "voteGranted the second time", mustReply(t, n, m).OK, true)
}

func TestFigure2_RequestVote_2_RejectsIfItVotedForAnother(t *testing.T) {
	n := follower(1)
	mustReply(t, n, Message{Type: RequestVote, From: 2, Term: 1})
	expect(t, "voteGranted to N-3", mustReply(t, n, Message{Type: RequestVote, From: 3, Term: 1}).OK, false)
	expect(t, "votedFor", n.VotedFor, 2)
	expect(t, "has NoteAlreadyVoted", hasNote(n, NoteAlreadyVoted), true)
}

func TestFigure2_RequestVote_2_ACandidateHasVotedForItself(t *testing.T) {
	n := candidate(2)
	expect(t, "voteGranted", mustReply(t, n, Message{Type: RequestVote, From: 2, Term: 2}).OK, false)
}

func TestFigure2_RequestVote_2_RejectsIfTheCandidatesLogIsBehind(t *testing.T) {
	n := follower(2, 1, 2)
	expect(t, "voteGranted", mustReply(t, n, Message{Type: RequestVote, From: 2, Term: 3, LastLogIndex: 1, LastLogTerm: 1}).OK, false)
	expect(t, "votedFor", n.VotedFor, None)
	expect(t, "currentTerm after the rejection", n.CurrentTerm, 3)
	expect(t, "has NoteVoteLogBehind", hasNote(n, NoteVoteLogBehind), true)
}

// "Arguments: term … candidateId … lastLogIndex … lastLogTerm"
func TestFigure2_RequestVote_Arguments(t *testing.T) {
	n := candidate(4, 1, 3)
	out := sent(n)
	expect(t, "number of requests", len(out), 2)
	for i, m := range out {
		expect(t, "receiver", m.To, NodeID(i+2))
		expect(t, "term", m.Term, 4)
		expect(t, "candidateId", m.From, 1)
		expect(t, "lastLogIndex", m.LastLogIndex, 2)
		expect(t, "lastLogTerm", m.LastLogTerm, 3)
	}
}

// A forced election overrides leader stickiness, but no rule of Figure 2.
func TestFigure2_RequestVote_AppliesToForcedElections(t *testing.T) {
	voted := follower(3, 2)
	voted.VotedFor = 3
	for name, c := range map[string]struct {
		voter *Node
		want  bool
	}{
		"a follower that has not voted":      {follower(3, 2), true},
		"a follower that has voted":          {voted, false},
		"a follower in a later term":         {follower(4, 2), false},
		"a follower with a longer log":       {follower(3, 2, 2), false},
		"a follower with a later last entry": {follower(3, 3), false},
		"a candidate":                        {candidate(3, 2), false},
		"a leader":                           {leader(3, 2), false},
	} {
		reply := mustReply(t, c.voter, Message{Type: RequestVote, From: 2, Term: 3, LastLogIndex: 1, LastLogTerm: 2, Forced: true})
		expect(t, "voteGranted of "+name, reply.OK, c.want)
	}
}
