package raft

import "testing"

// "Raft RPCs are idempotent" (§5.5), so a duplicate request gets the same reply and changes
// nothing.
func TestSection5_5_RequestsAreIdempotent(t *testing.T) {
	for _, m := range []Message{
		{Type: AppendEntries, From: 2, Term: 2, PrevLogIndex: 1, PrevLogTerm: 1, Entries: entries(2), LeaderCommit: 1},
		{Type: RequestVote, From: 2, Term: 2, LastLogIndex: 1, LastLogTerm: 1},
	} {
		n := follower(1, 1)
		first := mustReply(t, n, m)
		fingerprint := n.Fingerprint()
		second := mustReply(t, n, m)
		expect(t, "digest of the second reply to "+m.Type.String(), second.Digest(), first.Digest())
		expect(t, "state after the second "+m.Type.String(), n.Fingerprint(), fingerprint)
	}
}
