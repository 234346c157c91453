package raft

import (
	"slices"
	"testing"
)

// "1. Reply false if term < currentTerm (§5.1)"
func TestFigure2_AppendEntries_1_RejectsIfTermIsEarlier(t *testing.T) {
	n := follower(3, 1)
	reply := mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 2, PrevLogIndex: 1, PrevLogTerm: 1, Entries: entries(2), LeaderCommit: 1})
	expect(t, "success", reply.OK, false)
	expect(t, "term of the reply", reply.Term, 3)
	expectLog(t, n, 1)
	expect(t, "commitIndex", n.CommitIndex, 0)
	expect(t, "known leader", n.Leader, None)
	expect(t, "election timer", n.Output().Election, Keep)
	expect(t, "has NoteAppendStaleTerm", hasNote(n, NoteAppendStaleTerm), true)
}

// "2. Reply false if log doesn't contain an entry at prevLogIndex whose term
// matches prevLogTerm (§5.3)"
func TestFigure2_AppendEntries_2_RejectsIfThereIsNoEntryAtPrevLogIndex(t *testing.T) {
	n := follower(2, 1)
	reply := mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 2, PrevLogIndex: 2, PrevLogTerm: 1, Entries: entries(2), LeaderCommit: 2})
	expect(t, "success", reply.OK, false)
	expectLog(t, n, 1)
	expect(t, "commitIndex", n.CommitIndex, 0)
	expect(t, "has NotePrevMissing", hasNote(n, NotePrevMissing), true)
}

func TestFigure2_AppendEntries_2_RejectsIfTheTermAtPrevLogIndexDiffers(t *testing.T) {
	n := follower(3, 1, 1)
	reply := mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 3, PrevLogIndex: 2, PrevLogTerm: 2, Entries: entries(3)})
	expect(t, "success", reply.OK, false)
	expectLog(t, n, 1, 1)
	expect(t, "has NotePrevConflict", hasNote(n, NotePrevConflict), true)
	expect(t, "has NotePrevMissing", hasNote(n, NotePrevMissing), false)
}

func TestFigure2_AppendEntries_2_AcceptsAtTheBeginningOfTheLog(t *testing.T) {
	n := follower(1)
	reply := mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 1, Entries: entries(1)})
	expect(t, "success", reply.OK, true)
	expectLog(t, n, 1)
}

// A follower recognizes the leader and resets its timer even if the consistency check fails.
func TestFigure2_AppendEntries_2_ARejectedLeaderIsStillTheLeader(t *testing.T) {
	n := follower(2)
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 2, PrevLogIndex: 9, PrevLogTerm: 1})
	expect(t, "known leader", n.Leader, 2)
	expect(t, "election timer", n.Output().Election, Restart)
}

// "3. If an existing entry conflicts with a new one (same index but different
// terms), delete the existing entry and all that follow it (§5.3)"
func TestFigure2_AppendEntries_3_DeletesAConflictAndAllThatFollows(t *testing.T) {
	n := follower(3, 1, 2, 2, 2)
	reply := mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 3, PrevLogIndex: 1, PrevLogTerm: 1, Entries: entries(3)})
	expect(t, "success", reply.OK, true)
	expectLog(t, n, 1, 3)
	expect(t, "has NoteConflict", hasNote(n, NoteConflict), true)
}

func TestFigure2_AppendEntries_3_KeepsMatchingEntries(t *testing.T) {
	n := follower(1, 1, 1, 1)
	reply := mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 1, PrevLogIndex: 0, Entries: entries(1)})
	expectLog(t, n, 1, 1, 1)
	expect(t, "matchIndex in the reply", reply.MatchIndex, 1)
	expect(t, "has NoteAlreadyStored", hasNote(n, NoteAlreadyStored), true)
}

// "4. Append any new entries not already in the log"
func TestFigure2_AppendEntries_4_AppendsNewEntries(t *testing.T) {
	n := follower(2, 1, 1)
	reply := mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 2, PrevLogIndex: 1, PrevLogTerm: 1, Entries: entries(1, 2, 2)})
	expectLog(t, n, 1, 1, 2, 2)
	expect(t, "matchIndex in the reply", reply.MatchIndex, 4)
	expect(t, "has NoteStored", hasNote(n, NoteStored), true)
}

func TestFigure2_AppendEntries_4_TheSameMessageTwiceIsStoredOnce(t *testing.T) {
	n := follower(1)
	m := Message{Type: AppendEntries, From: 2, Term: 1, Entries: entries(1, 1)}
	first, second := mustReply(t, n, m), mustReply(t, n, m)
	expectLog(t, n, 1, 1)
	expect(t, "second reply's matchIndex", second.MatchIndex, first.MatchIndex)
}

// "5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of
// last new entry)"
func TestFigure2_AppendEntries_5_CommitsUpToLeaderCommit(t *testing.T) {
	n := follower(1, 1, 1)
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 1, PrevLogIndex: 2, PrevLogTerm: 1, Entries: entries(1), LeaderCommit: 2})
	expect(t, "commitIndex", n.CommitIndex, 2)
}

func TestFigure2_AppendEntries_5_CommitsNothingBeyondTheLastNewEntry(t *testing.T) {
	n := follower(3, 1, 2, 2) // Entries 2 and 3 may be left over from an earlier leader.
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 3, PrevLogIndex: 1, PrevLogTerm: 1, LeaderCommit: 3})
	expect(t, "commitIndex", n.CommitIndex, 1)
}

func TestFigure2_AppendEntries_NotesReportCountsAndIndexes(t *testing.T) {
	for _, c := range []struct {
		m    Message
		want []Note
	}{
		{Message{PrevLogIndex: 3, PrevLogTerm: 2}, []Note{{Code: NoteHeartbeatReceived, Args: [4]uint64{2, 3}}}},
		{Message{PrevLogIndex: 1, PrevLogTerm: 1, Entries: entries(1, 2)}, []Note{{Code: NoteAlreadyStored, Args: [4]uint64{2, 3}}}},
		{Message{PrevLogIndex: 2, PrevLogTerm: 1, Entries: entries(2, 2, 3)}, []Note{{Code: NoteStored, Args: [4]uint64{2, 5}}}},
		{Message{PrevLogIndex: 2, PrevLogTerm: 1, Entries: entries(3)},
			[]Note{{Code: NoteConflict, Args: [4]uint64{3, 2, 3}}, {Code: NoteStored, Args: [4]uint64{1, 3}}}},
		{Message{PrevLogIndex: 3, PrevLogTerm: 2, LeaderCommit: 9},
			[]Note{{Code: NoteHeartbeatReceived, Args: [4]uint64{2, 3}}, {Code: NoteCommitLearned, Args: [4]uint64{3, 9}}}},
	} {
		n := follower(3, 1, 1, 2)
		n.Leader = 2
		c.m.Type, c.m.From, c.m.Term = AppendEntries, 2, 3
		deliver(n, c.m)
		if got := n.Output().Notes; !slices.Equal(got, c.want) {
			t.Errorf("%d entries from index %d: got notes %v, want %v", len(c.m.Entries), c.m.PrevLogIndex+1, got, c.want)
		}
	}
}

// "Invoked by leader to replicate log entries (§5.3); also used as heartbeat (§5.2)". A heartbeat
// follows the same five steps.
func TestFigure2_AppendEntries_HeartbeatRunsConsistencyCheck(t *testing.T) {
	n := follower(2, 1)
	expect(t, "success with a gap", mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 2, PrevLogIndex: 2, PrevLogTerm: 2}).OK, false)
	expect(t, "success without a gap", mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 2, PrevLogIndex: 1, PrevLogTerm: 1}).OK, true)
	expectLog(t, n, 1)
}

// "Arguments: term … prevLogIndex … prevLogTerm … entries[] … leaderCommit"
func TestFigure2_AppendEntries_Arguments(t *testing.T) {
	n := leader(2, 1, 1)
	n.CommitIndex = 1
	out := deliver(n, Message{Type: ClientRequest, From: Client, Serial: 1, Text: "set x 1"})
	expect(t, "number of messages", len(out), 2)
	for i, m := range out {
		expect(t, "type", m.Type, AppendEntries)
		expect(t, "receiver", m.To, NodeID(i+2))
		expect(t, "term", m.Term, 2)
		expect(t, "prevLogIndex", m.PrevLogIndex, 2)
		expect(t, "prevLogTerm", m.PrevLogTerm, 1)
		expect(t, "number of entries", len(m.Entries), 1)
		expect(t, "leaderCommit", m.LeaderCommit, 1)
	}
}

// Entries covered by the snapshot are committed, so they always match and are not appended again.
func TestFigure2_AppendEntries_2_And_4_CompactedEntriesMatch(t *testing.T) {
	n := follower(2)
	n.Log = Log{snapshot: Snapshot{LastIndex: 3, LastTerm: 1}}
	reply := mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 2, PrevLogIndex: 1, PrevLogTerm: 1, Entries: entries(1, 1, 2, 2)})
	expect(t, "success", reply.OK, true)
	expect(t, "matchIndex", reply.MatchIndex, 5)
	expect(t, "first index held", n.Log.FirstIndex(), 4)
	expect(t, "last index", n.Log.LastIndex(), 5)
	expect(t, "term of entry 4", n.Log.Entry(4).Term, 2)
}

// Rules 2 and 5 hold wherever a request starts and ends in the follower's log.
func TestFigure2_AppendEntries_CommitsOnlyWhatTheRequestMatches(t *testing.T) {
	log := []Term{2, 2, 2, 2}
	for prev := Index(1); prev <= 5; prev++ {
		for prevTerm := Term(1); prevTerm <= 3; prevTerm++ {
			for count := range 3 {
				n := follower(4, log...)
				reply := mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 4, PrevLogIndex: prev, PrevLogTerm: prevTerm,
					Entries: entries(slices.Repeat([]Term{prevTerm}, count)...), LeaderCommit: 9})
				matches := int(prev) <= len(log) && log[prev-1] == prevTerm
				var wantCommit Index
				if matches {
					wantCommit = prev + Index(count)
				}
				if reply.OK != matches || n.CommitIndex != wantCommit {
					t.Errorf("%d entries after index %d of term %d: got success %t and commitIndex %d, want %t and %d",
						count, prev, prevTerm, reply.OK, n.CommitIndex, matches, wantCommit)
				}
			}
		}
	}
}
