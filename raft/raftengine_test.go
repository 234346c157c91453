package raft

import (
	"fmt"
	"slices"
	"testing"
)

// withRule returns the rules of Figure 2 with maxEntries set to 10 and the named rule on or off.
// The tests in this file use it to compare each raftengine behavior with the paper's.

func withRule(t *testing.T, rule string, on bool) Rules {
	t.Helper()
	d, err := RuleByName(rule)
	if err != nil {
		t.Fatal(err)
	}
	rules := figure2()
	rules.MaxEntries = 10
	d.Set(&rules, on)
	return rules
}

// An empty heartbeat refers to the end of the leader's log, regardless of nextIndex.
func TestDialect_EmptyHeartbeats(t *testing.T) {
	for on, want := range map[bool]int{true: 0, false: 2} {
		n := leaderOf(withRule(t, "emptyHeartbeats", on), 2, 1, 1)
		n.Progress[2].NextIndex = 1
		n.HeartbeatTimeout(0)
		m := sent(n)[0]
		expect(t, "number of messages", len(sent(n)), 2)
		expect(t, "number of entries", len(m.Entries), want)
		expect(t, "end of the heartbeat", m.PrevLogIndex+Index(len(m.Entries)), 2)
	}
}

// After a rejection, the leader sends one entry, starting after the follower's last index or at the
// rejected index, whichever is lower.
func TestDialect_RetriesFromLastLog(t *testing.T) {
	for _, c := range []struct{ rejected, last, prev Index }{{5, 2, 2}, {3, 4, 2}, {1, 9, 0}, {0, 0, 0}} {
		n := leaderOf(withRule(t, "retriesFromLastLog", true), 2, 1, 1, 1, 1, 1)
		m := mustReply(t, n, Message{Type: AppendEntriesReply, From: 2, Term: 2, PrevLogIndex: c.rejected, LastLogIndex: c.last})
		expect(t, "prevLogIndex of the retry", m.PrevLogIndex, c.prev)
		expect(t, "nextIndex", n.Progress[2].NextIndex, c.prev+1)
		expect(t, "number of entries of the retry", len(m.Entries), 1)
	}
}

// After an acknowledgment, the leader sends the missing entries even if they are already in flight.
func TestDialect_ResendsOnReply(t *testing.T) {
	for on, want := range map[bool]int{true: 1, false: 0} {
		n := leaderOf(withRule(t, "resendsOnReply", on), 2, 1)
		deliver(n, Message{Type: ClientRequest, From: Client, Serial: 9, Text: "get x"})
		out := deliver(n, Message{Type: AppendEntriesReply, From: 2, Term: 2, OK: true, MatchIndex: 1})
		expect(t, "number of messages", len(out), want)
	}
}

// commitIndex moves only when leaderCommit covers the whole message.
func TestDialect_CommitsWholeMessages(t *testing.T) {
	for on, want := range map[bool]Index{true: 0, false: 1} {
		n := newNode(withRule(t, "commitsWholeMessages", on), 2)
		m := Message{Type: AppendEntries, From: 2, Term: 2, Entries: entries(1, 2), LeaderCommit: 1}
		deliver(n, m)
		expect(t, "commitIndex", n.CommitIndex, want)
		m.LeaderCommit = 2
		deliver(n, m)
		expect(t, "commitIndex once the message is covered", n.CommitIndex, 2)
	}
}

// With sendsLastEntryTerm off, RequestVote carries currentTerm instead of the last entry's term.
func TestDialect_SendsCurrentTermAsLastTerm(t *testing.T) {
	for on, want := range map[bool]Term{true: 1, false: 4} {
		n := candidateOf(withRule(t, "sendsLastEntryTerm", on), 4, 1)
		expect(t, "lastLogTerm", sent(n)[0].LastLogTerm, want)
	}
}

// With reportsMatchedOnly off, a follower acknowledges its entire log.
func TestDialect_ReportsTheEndOfTheLog(t *testing.T) {
	for on, want := range map[bool]Index{true: 1, false: 3} {
		n := newNode(withRule(t, "reportsMatchedOnly", on), 2, 1, 1, 1)
		reply := mustReply(t, n, Message{Type: AppendEntries, From: 2, Term: 2, PrevLogIndex: 1, PrevLogTerm: 1})
		expect(t, "matchIndex in the reply", reply.MatchIndex, want)
	}
}

// A voter compares the candidate's log with its last committed entry. If nothing is committed, any
// log is good enough.
func TestDialect_VoteComparesCommitIndex(t *testing.T) {
	for _, c := range []struct {
		commit, last Index
		lastTerm     Term
		on, off      bool
	}{
		{0, 0, 0, true, false},
		{2, 2, 2, true, false},
		{2, 3, 2, true, true},
		{2, 1, 2, false, false},
		{2, 3, 1, false, false},
	} {
		for on, want := range map[bool]bool{true: c.on, false: c.off} {
			n := newNode(withRule(t, "voteComparesCommitIndex", on), 2, 1, 2, 2)
			n.CommitIndex = c.commit
			reply := mustReply(t, n, Message{Type: RequestVote, From: 2, Term: 3, LastLogIndex: c.last, LastLogTerm: c.lastTerm})
			expect(t, "vote", reply.OK, want)
		}
	}
}

// Only a follower clears votedFor in a new term, a candidate does not record its own vote, and a
// vote is never repeated.
func TestDialect_KeepsOldVote(t *testing.T) {
	for on, want := range map[bool][3]NodeID{true: {2, 2, None}, false: {1, None, None}} {
		n := newNode(withRule(t, "keepsOldVote", on), 1)
		vote := Message{Type: RequestVote, From: 2, Term: 1}
		mustReply(t, n, vote)
		expect(t, "vote granted on a repeated request", mustReply(t, n, vote).OK, !on)
		n.ElectionTimeout(0)
		expect(t, "votedFor of a candidate", n.VotedFor, want[0])
		deliver(n, Message{Type: AppendEntries, From: 3, Term: 3})
		expect(t, "votedFor once it follows in a later term", n.VotedFor, want[1])
		deliver(n, Message{Type: AppendEntries, From: 3, Term: 4})
		expect(t, "votedFor in the term after that", n.VotedFor, want[2])
	}
}

// A follower whose log extends beyond prevLogIndex truncates it before rejecting. If prevLogIndex
// is 0, it clears its log before checking the term.
func TestDialect_TruncatesBeforeRejecting(t *testing.T) {
	for _, c := range []struct {
		m    Message
		left Index
	}{
		{Message{Term: 3, PrevLogIndex: 2, PrevLogTerm: 3}, 1},
		{Message{Term: 3, PrevLogIndex: 3, PrevLogTerm: 3}, 3},
		{Message{Term: 2}, 0},
	} {
		for on, left := range map[bool]Index{true: c.left, false: 3} {
			n := newNode(withRule(t, "truncatesBeforeRejecting", on), 3, 1, 2, 2)
			c.m.Type, c.m.From = AppendEntries, 2
			reply := mustReply(t, n, c.m)
			expect(t, "success", reply.OK, false)
			expect(t, "lastLogIndex in the rejection", reply.LastLogIndex, left)
			expect(t, "last index", n.Log.LastIndex(), left)
		}
	}
	n := candidateOf(withRule(t, "truncatesBeforeRejecting", true), 3, 1)
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 2})
	expectLog(t, n, 1) // A candidate does not clear its log.
}

// An AppendEntries sent after an acknowledgment carries maxEntries + 1 entries.
func TestDialect_ExceedsMaxEntries(t *testing.T) {
	for on, want := range map[bool]int{true: 3, false: 2} {
		rules := withRule(t, "exceedsMaxEntries", on)
		rules.MaxEntries = 2
		n := leaderOf(rules, 2, 1, 1, 1, 1, 1)
		n.Progress[2].NextIndex = 1
		n.HeartbeatTimeout(0)
		expect(t, "entries of a heartbeat", len(sent(n)[0].Entries), 2)
		next := mustReply(t, n, Message{Type: AppendEntriesReply, From: 2, Term: 2, OK: true, MatchIndex: 2})
		expect(t, "entries after a reply", len(next.Entries), want)
	}
}

// A node that knows a leader rejects pre-votes no matter how long the leader has been silent. A
// leader that steps down within its term still names itself as leader.
func TestDialect_StickyWithoutTimeout(t *testing.T) {
	for _, on := range []bool{true, false} {
		rules := withRule(t, "stickyWithoutTimeout", on)
		n := newNode(rules, 2)
		deliver(n, Message{Type: AppendEntries, From: 3, Term: 2})
		n.Receive(100*testTimeout, &Message{Type: PreVote, From: 2, To: 1, Term: 3})
		expect(t, "pre-vote", sent(n)[0].OK, !on)
		expect(t, "has NotePreVoteLeaderKnown", hasNote(n, NotePreVoteLeaderKnown), on)
		n.Receive(100*testTimeout, &Message{Type: PreVote, From: 2, To: 1, Term: 3, Forced: true})
		expect(t, "forced pre-vote granted", sent(n)[0].OK, true)

		n = leaderOf(rules, 2)
		n.StepDown(0)
		expect(t, "names itself as leader", n.Leader == n.ID, on)
		expect(t, "client response status", mustReply(t, n, Message{Type: ClientRequest, From: Client, Serial: 1, Text: "get x"}).Status, Retry)
		n = leaderOf(rules, 2)
		deliver(n, Message{Type: AppendEntriesReply, From: 2, Term: 3})
		expect(t, "known leader in a later term", n.Leader, None)
	}
}

// commitIndex survives a crash as long as the log does, and the committed entries are applied
// again.
func TestDialect_PersistsCommit(t *testing.T) {
	for on, want := range map[bool]Index{true: 2, false: 0} {
		n := newNode(withRule(t, "persistsCommit", on), 1, 1, 1, 1)
		deliver(n, Message{Type: AppendEntries, From: 2, Term: 1, PrevLogIndex: 3, PrevLogTerm: 1, LeaderCommit: 2})
		n.Crash(0)
		expect(t, "commitIndex after a crash", n.CommitIndex, want)
		n.Boot(0)
		expect(t, "lastApplied after a restart", n.LastApplied, want)
		n.Rules.PersistsLog = false
		n.Crash(0)
		expect(t, "commitIndex once the log is lost", n.CommitIndex, 0)
	}
}

// Even the leader grants a forced pre-vote.
func TestDialect_PreVotesWhenForced(t *testing.T) {
	for forced, want := range map[bool]bool{true: true, false: false} {
		n := leaderOf(withRule(t, "preVotesWhenForced", true), 2)
		expect(t, "leader's pre-vote", mustReply(t, n, Message{Type: PreVote, From: 2, Term: 3, Forced: forced}).OK, want)
	}
}

// A leader that defers a manual snapshot may take an automatic one before it becomes a follower.
func TestDialect_DeferredSnapshotAfterAutomaticSnapshot(t *testing.T) {
	n := leaderOf(withRule(t, "onlyFollowersSnapshot", true), 2, 2, 2, 2)
	deliver(n, Message{Type: AppendEntriesReply, From: 2, Term: 2, OK: true, MatchIndex: 1})
	n.Compact(0)
	n.Rules.SnapshotAfter = 2
	deliver(n, Message{Type: AppendEntriesReply, From: 2, Term: 2, OK: true, MatchIndex: 3})
	expect(t, "snapshot's last index", n.Log.Snapshot().LastIndex, 3)
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 3, PrevLogIndex: 3, PrevLogTerm: 2})
	expect(t, "known leader", n.Leader, 2)
}

// A deferred snapshot does nothing if the log has been deleted in the meantime.
func TestDialect_DeferredSnapshotOfEmptyLog(t *testing.T) {
	n := leaderOf(withRule(t, "onlyFollowersSnapshot", true), 2, 2)
	deliver(n, Message{Type: AppendEntriesReply, From: 2, Term: 2, OK: true, MatchIndex: 2})
	n.Compact(0)
	n.ApplyEdit(Edit{TruncateFrom: 1})
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 3})
	expect(t, "snapshot's last index", n.Log.Snapshot().LastIndex, 0)
}

// A request to leave outlives the leader's term, but the leader's nextIndex for that node does not.
func TestDialect_ReelectedLeaderNotifiesRemovedNode(t *testing.T) {
	n := leaderOf(withRule(t, "nodesRequestMembership", true), 2, 1, 1)
	deliver(n, Message{Type: ChangeMembers, From: 3, Text: "3", Done: true})
	n.StepDown(0)
	n.ElectionTimeout(0)
	deliver(n, Message{Type: RequestVoteReply, From: 2, Term: 3, OK: true})
	deliver(n, Message{Type: ClientRequest, From: Client, Serial: 1, Text: "set x 1"})
	out := deliver(n, Message{Type: AppendEntriesReply, From: 2, Term: 3, OK: true, MatchIndex: n.Log.LastIndex()})
	first := out[slices.IndexFunc(out, func(m Message) bool { return m.To == 3 })]
	expect(t, "first message to the removed node", first.Type, AppendEntries)
}

// Without stopsBeforeHandling, a leaving candidate processes the message like any other candidate,
// and then shuts down.
func TestDialect_LeavingCandidateAdoptsTermBeforeShutdown(t *testing.T) {
	for _, m := range []Message{
		{Type: RequestVote, Term: 5},
		{Type: RequestVoteReply, Term: 5},
		{Type: AppendEntries, Term: 5},
		{Type: AppendEntries, Term: 2},
		{Type: AppendEntriesReply, Term: 5},
	} {
		t.Run(fmt.Sprint(m.Type, " of term ", m.Term), func(t *testing.T) {
			n := candidateOf(withRule(t, "nodesRequestMembership", true), 2)
			n.leaving, m.From = true, 2
			for _, reply := range deliver(n, m) {
				expect(t, "reply's term", reply.Term, m.Term)
			}
			expect(t, "term", n.CurrentTerm, m.Term)
			expect(t, "role", n.Role, Follower)
			expect(t, "has shut down", n.Output().ShutDown, true)
		})
	}
}

// A joining node must have the entire current log, not just the log as of its request.
func TestDialect_JoiningNodeNeedsEntireLog(t *testing.T) {
	n := leaderOf(withRule(t, "nodesRequestMembership", true), 2, 1, 1)
	deliver(n, Message{Type: ChangeMembers, From: 4, Text: "4"})
	deliver(n, Message{Type: ClientRequest, From: Client, Serial: 1, Text: "set x 1"})
	deliver(n, Message{Type: AppendEntriesReply, From: 4, Term: 2, OK: true, MatchIndex: 2})
	expect(t, "N-4 is a voter", n.Configuration.Voters.Has(4), false)
	expect(t, "catch-up round", n.Change.Round, 2)
	deliver(n, Message{Type: AppendEntriesReply, From: 4, Term: 2, OK: true, MatchIndex: 3})
	expect(t, "N-4 is a voter", n.Configuration.Voters.Has(4), true)
}
