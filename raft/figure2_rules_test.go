package raft

import (
	"slices"
	"testing"
)

// All servers: "If commitIndex > lastApplied: increment lastApplied, apply
// log[lastApplied] to state machine (§5.3)"
func TestFigure2_AllServers_ApplyCommittedEntriesInOrder(t *testing.T) {
	n := follower(1)
	log := []Entry{{Term: 1, Command: "set x 1"}, {Term: 1, Command: "add x 5"}, {Term: 1, Command: "set x 9"}}
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 1, Entries: log, LeaderCommit: 2})
	value, _ := n.StateMachine.Get("x")
	expect(t, "x after two of three commands", value, "6")
	expect(t, "lastApplied", n.LastApplied, 2)
}

// All servers: "If RPC request or response contains term T > currentTerm: set
// currentTerm = T, convert to follower (§5.1)"
func TestFigure2_AllServers_ALaterTermMakesAFollower(t *testing.T) {
	for _, kind := range []MessageType{RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply} {
		for _, build := range []func(Term, ...Term) *Node{follower, candidate, leader} {
			n := build(2, 1)
			oldRole := n.Role
			deliver(n, Message{Type: kind, From: 3, Term: 5})
			if n.Role != Follower || n.CurrentTerm != 5 {
				t.Errorf("a %s that gets a %s of term 5 is a %s in term %d", oldRole, kind, n.Role, n.CurrentTerm)
			}
			expect(t, "has NoteHigherTerm", hasNote(n, NoteHigherTerm), true)
		}
	}
}

// Followers: "Respond to RPCs from candidates and leaders"
func TestFigure2_Followers_RespondToCandidatesAndLeaders(t *testing.T) {
	n := follower(1)
	expect(t, "reply to a candidate", mustReply(t, n, Message{Type: RequestVote, From: 2, Term: 1}).Type, RequestVoteReply)
	expect(t, "reply to a leader", mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 1}).Type, AppendEntriesReply)
}

// Followers: "If election timeout elapses without receiving AppendEntries RPC
// from current leader or granting vote to candidate: convert to candidate"
func TestFigure2_Followers_AnElectionTimeoutMakesACandidate(t *testing.T) {
	n := follower(1)
	n.ElectionTimeout(0)
	expect(t, "role", n.Role, Candidate)
}

func TestFigure2_Followers_AppendEntriesFromTheLeaderRestartsTheTimer(t *testing.T) {
	n := follower(1)
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 1})
	expect(t, "election timer", n.Output().Election, Restart)
}

func TestFigure2_Followers_GrantingAVoteRestartsTheTimer(t *testing.T) {
	n := follower(1)
	deliver(n, Message{Type: RequestVote, From: 2, Term: 1})
	expect(t, "election timer after a vote", n.Output().Election, Restart)
	deliver(n, Message{Type: RequestVote, From: 3, Term: 1})
	expect(t, "election timer after a rejection", n.Output().Election, Keep)
}

// Candidates: "On conversion to candidate, start election: increment currentTerm,
// vote for self, reset election timer, send RequestVote RPCs to all other servers"
func TestFigure2_Candidates_StartAnElection(t *testing.T) {
	n := follower(4)
	n.ElectionTimeout(0)
	expect(t, "currentTerm", n.CurrentTerm, 5)
	expect(t, "votedFor", n.VotedFor, 1)
	expect(t, "votes granted", n.Granted, SetOf(1))
	expect(t, "note", n.Output().Notes[0], Note{Code: NoteElectionStarted, Args: [4]uint64{5}})
	expect(t, "election timer", n.Output().Election, Restart)
	to := []NodeID{}
	for _, m := range sent(n) {
		expect(t, "type", m.Type, RequestVote)
		to = append(to, m.To)
	}
	if !slices.Equal(to, []NodeID{2, 3}) {
		t.Errorf("requests went to %v, want N-2 and N-3", to)
	}
}

// Candidates: "If votes received from majority of servers: become leader"
func TestFigure2_Candidates_AMajorityOfVotesMakesALeader(t *testing.T) {
	n := New(Options{ID: 1, Rules: figure2(), Configuration: Configuration{Voters: FirstNodes(5)}})
	n.ElectionTimeout(0)
	deliver(n, Message{Type: RequestVoteReply, From: 2, Term: 1, OK: true})
	expect(t, "role with 2 of 5 votes", n.Role, Candidate)
	deliver(n, Message{Type: RequestVoteReply, From: 2, Term: 1, OK: true})
	expect(t, "role with the same vote twice", n.Role, Candidate)
	deliver(n, Message{Type: RequestVoteReply, From: 3, Term: 1})
	expect(t, "role with a rejection", n.Role, Candidate)
	deliver(n, Message{Type: RequestVoteReply, From: 4, Term: 1, OK: true})
	expect(t, "role with 3 of 5 votes", n.Role, Leader)
	expect(t, "count of votes", n.Output().Notes[0], Note{Code: NoteVoteCounted, Args: [4]uint64{3, 5}})
	expect(t, "note", n.Output().Notes[1], Note{Code: NoteElected, Args: [4]uint64{1}})
	expect(t, "votes granted after becoming leader", n.Granted, 0)
}

// Candidates: "If AppendEntries RPC received from new leader: convert to follower"
func TestFigure2_Candidates_ANewLeaderMakesAFollower(t *testing.T) {
	n := candidate(2)
	deliver(n, Message{Type: AppendEntries, From: 3, Term: 2})
	expect(t, "has NoteLeaderRecognized", hasNote(n, NoteLeaderRecognized), true)
	expect(t, "role", n.Role, Follower)
	expect(t, "known leader", n.Leader, 3)
	expect(t, "currentTerm", n.CurrentTerm, 2)
	expect(t, "votedFor in the same term", n.VotedFor, 1)
}

// Candidates: "If election timeout elapses: start new election"
func TestFigure2_Candidates_AnElectionTimeoutStartsANewElection(t *testing.T) {
	n := candidate(2)
	deliver(n, Message{Type: RequestVoteReply, From: 2, Term: 2})
	n.ElectionTimeout(0)
	expect(t, "role", n.Role, Candidate)
	expect(t, "currentTerm", n.CurrentTerm, 3)
	expect(t, "rejections of this election", n.Rejected, 0)
	expect(t, "number of requests", len(sent(n)), 2)
}

// Leaders: "Upon election: send initial empty AppendEntries RPCs (heartbeat) to
// each server; repeat during idle periods to prevent election timeouts (§5.2)"
func TestFigure2_Leaders_SendHeartbeatsUponElection(t *testing.T) {
	n := leader(2, 1)
	out := sent(n)
	expect(t, "number of heartbeats", len(out), 2)
	for _, m := range out {
		expect(t, "type", m.Type, AppendEntries)
		expect(t, "number of entries", len(m.Entries), 0)
	}
	expect(t, "heartbeat timer", n.Output().Heartbeat, Restart)
	expect(t, "election timer", n.Output().Election, Stop)
}

func TestFigure2_Leaders_RepeatHeartbeats(t *testing.T) {
	n := leader(2, 1)
	n.HeartbeatTimeout(0)
	expect(t, "number of heartbeats", len(sent(n)), 2)
	expect(t, "heartbeat timer", n.Output().Heartbeat, Restart)
}

// Leaders: "If command received from client: append entry to local log, respond
// after entry applied to state machine (§5.3)"
func TestFigure2_Leaders_AppendACommandAndRespondOnceItIsApplied(t *testing.T) {
	n := leader(2)
	for _, m := range deliver(n, Message{Type: ClientRequest, From: Client, Serial: 1, Text: "set x 4"}) {
		expect(t, "type of a message sent before the commit", m.Type, AppendEntries)
	}
	expectLog(t, n, 2)
	reply := mustReply(t, n, Message{Type: AppendEntriesReply, From: 3, Term: 2, OK: true, MatchIndex: 1})
	expect(t, "type of the response", reply.Type, ClientReply)
	expect(t, "receiver of the response", reply.To, Client)
	expect(t, "request ID of the response", reply.Serial, 1)
	expect(t, "status", reply.Status, Result)
	expect(t, "result", reply.Text, "x = 4")
}

// Leaders: "If last log index >= nextIndex for a follower: send AppendEntries RPC
// with log entries starting at nextIndex"
func TestFigure2_Leaders_SendEntriesFromNextIndexOn(t *testing.T) {
	n := leader(2, 1, 1)
	n.Progress[3].NextIndex = 2
	n.HeartbeatTimeout(0)
	m := sent(n)[1]
	expect(t, "receiver", m.To, 3)
	expect(t, "prevLogIndex", m.PrevLogIndex, 1)
	expect(t, "number of entries", len(m.Entries), 1)
}

// "If successful: update nextIndex and matchIndex for follower (§5.3)"
func TestFigure2_Leaders_ASuccessMovesNextIndexAndMatchIndex(t *testing.T) {
	n := leader(2, 1, 1)
	n.Progress[3].NextIndex = 1
	deliver(n, Message{Type: AppendEntriesReply, From: 3, Term: 2, OK: true, MatchIndex: 2})
	expect(t, "matchIndex", n.Progress[3].MatchIndex, 2)
	expect(t, "nextIndex", n.Progress[3].NextIndex, 3)
}

// "If AppendEntries fails because of log inconsistency: decrement nextIndex and
// retry (§5.3)"
func TestFigure2_Leaders_AFailureDecrementsNextIndexAndRetries(t *testing.T) {
	n := leader(2, 1, 1, 1)
	m := mustReply(t, n, Message{Type: AppendEntriesReply, From: 3, Term: 2, PrevLogIndex: 3})
	expect(t, "has NoteNextIndexLowered", hasNote(n, NoteNextIndexLowered), true)
	expect(t, "nextIndex", n.Progress[3].NextIndex, 3)
	expect(t, "prevLogIndex of the retry", m.PrevLogIndex, 2)
	expect(t, "number of entries of the retry", len(m.Entries), 1)
}

func TestFigure2_Leaders_NextIndexNeverGoesBelow1(t *testing.T) {
	n := leader(2, 1)
	for range 3 {
		deliver(n, Message{Type: AppendEntriesReply, From: 3, Term: 2, PrevLogIndex: n.Progress[3].NextIndex - 1})
	}
	expect(t, "nextIndex", n.Progress[3].NextIndex, 1)
}

// "If there exists an N such that N > commitIndex, a majority of matchIndex[i] >=
// N, and log[N].term == currentTerm: set commitIndex = N (§5.3, §5.4)"
func TestFigure2_Leaders_CommitEntriesStoredOnMajority(t *testing.T) {
	n := New(Options{ID: 1, Rules: figure2(), Configuration: Configuration{Voters: FirstNodes(5)}})
	n.ElectionTimeout(0)
	for _, id := range []NodeID{2, 3} {
		deliver(n, Message{Type: RequestVoteReply, From: id, Term: 1, OK: true})
	}
	for serial := range RequestID(3) {
		deliver(n, Message{Type: ClientRequest, From: Client, Serial: serial, Text: "add x 1"})
	}
	deliver(n, Message{Type: AppendEntriesReply, From: 2, Term: 1, OK: true, MatchIndex: 3})
	expect(t, "commitIndex with 2 of 5 replicas", n.CommitIndex, 0)
	deliver(n, Message{Type: AppendEntriesReply, From: 4, Term: 1, OK: true, MatchIndex: 2})
	expect(t, "commitIndex with 3 of 5 replicas of entry 2", n.CommitIndex, 2)
	expect(t, "has NoteCommitted", hasNote(n, NoteCommitted), true)
}
