package raft

import "testing"

func withReadIndex() Rules {
	r := paper()
	r.ReadIndex = true
	return r
}

// get sends "get x" to a node and returns the response text, or "" if there is no response yet.
func (g *testCluster) get(id NodeID, serial RequestID) string {
	before := len(g.responses)
	g.request(id, serial, "get x")
	if len(g.responses) == before {
		return ""
	}
	return lastResponse(g).Text
}

// A read adds no log entry. The leader confirms its leadership with a heartbeat round before it
// responds (diss. §6.4).
func TestSection6_4_AReadIsConfirmed(t *testing.T) {
	g := newCluster(withReadIndex(), 3)
	g.timeout(1)
	g.request(1, 1, "set x 1")
	expect(t, "response", g.get(1, 2), "x = 1")
	expect(t, "log's length", g.nodes[1].Log.LastIndex(), 2)
	g.isolated = SetOf(2, 3)
	expect(t, "response from an isolated leader", g.get(1, 3), "")
	expect(t, "response to a second read", g.get(1, 4), "")
	expect(t, "has NoteReadNextRound", hasNote(g.nodes[1], NoteReadNextRound), true)
	g.isolated = 0
	g.heartbeat(1)
	g.heartbeat(1)
	expect(t, "responses in the end", len(g.responses), 4)
}

// "If the leader has not yet marked an entry from its current term committed, it waits
// until it has done so."
func TestSection6_4_ANewLeaderWaits(t *testing.T) {
	n := leaderOf(withReadIndex(), 2, 1)
	deliver(n, Message{Type: ClientRequest, From: Client, Serial: 9, Text: "get x"})
	expect(t, "has NoteReadDeferred", hasNote(n, NoteReadDeferred), true)
	out := deliver(n, Message{Type: AppendEntriesReply, From: 2, Term: 2, OK: true, MatchIndex: 2, PrevLogIndex: 1})
	expect(t, "next message", out[len(out)-1].Confirm, 1)
	out = deliver(n, Message{Type: AppendEntriesReply, From: 2, Term: 2, OK: true, MatchIndex: 2, PrevLogIndex: 2, Confirm: 1})
	expect(t, "response", out[0].Text, "x = 1")
}

// A follower gets the read index from the leader and serves the read itself.
func TestSection6_4_FollowerServesRead(t *testing.T) {
	rules := withReadIndex()
	expect(t, "response without followerReads", newCluster(rules, 3).get(2, 1), "")
	rules.FollowerReads = true
	g := newCluster(rules, 3)
	g.timeout(1)
	g.request(1, 1, "set x 1")
	expect(t, "follower's lastApplied", g.nodes[2].LastApplied, 1)
	expect(t, "response from the follower", g.get(2, 2), "x = 1")
	expect(t, "sender of the response", lastResponse(g).From, 2)
}

// A lease starts when the heartbeats are sent and lasts an election timeout minus the drift margin.
// A leadership transfer revokes it (diss. §6.4.1).
func TestSection6_4_1_Leases(t *testing.T) {
	rules := withReadIndex()
	rules.LeaseReads, rules.LeaderStickiness = true, true
	g := newCluster(rules, 3)
	g.timeout(1)
	g.heartbeat(1)
	lease := int64(testTimeout * 900 / 1100)
	expect(t, "lease", g.nodes[1].LeaseUntil, lease)
	g.isolated = SetOf(2, 3)
	expect(t, "response under the lease", g.get(1, 1), "x is not set")
	g.run(1, func(n *Node) {
		n.Receive(lease, &Message{Type: ClientRequest, From: Client, To: 1, Serial: 2, Text: "get x"})
	})
	expect(t, "responses after the lease", len(g.responses), 1)
	g.run(1, func(n *Node) { n.Transfer(0, 2) })
	expect(t, "response once a transfer has begun", g.get(1, 3), "")
}

// A restarted node refuses to vote for an election timeout, because it may have acknowledged a
// lease before it crashed.
func TestSection6_4_1_RestartedNodeRespectsLease(t *testing.T) {
	rules := withReadIndex()
	rules.LeaseReads, rules.LeaderStickiness = true, true
	n := newNode(rules, 1, 1)
	n.Crash(0)
	n.Boot(0)
	expect(t, "votes after a crash", len(deliver(n, Message{Type: RequestVote, From: 2, Term: 5, LastLogIndex: 9, LastLogTerm: 4})), 0)
	expect(t, "has NoteVoteLeaseGuard", hasNote(n, NoteVoteLeaseGuard), true)
	n.Receive(testTimeout, &Message{Type: RequestVote, From: 2, To: 1, Term: 5, LastLogIndex: 9, LastLogTerm: 4})
	expect(t, "a vote later", sent(n)[0].OK, true)
}

// A reelected leader can receive a reply to a heartbeat round from its earlier term. That reply
// must not confirm a read in the current term.
func TestSection6_4_ARoundOfAnEarlierTermConfirmsNothing(t *testing.T) {
	g := newCluster(withReadIndex(), 3)
	g.timeout(1)
	g.request(1, 1, "set x 1")
	late := Message{Type: AppendEntries, From: 1, To: 2, Term: 1, PrevLogIndex: 2, PrevLogTerm: 1, Confirm: 9}
	g.timeout(2)
	g.timeout(1)
	g.run(2, func(n *Node) { n.Receive(0, &late) })
	g.isolated = SetOf(1)
	g.timeout(2)
	g.request(2, 2, "set x 2")
	expect(t, "response of N-1, which leads term 3", g.get(1, 3), "")
}

// A follower that is waiting for a read index asks the new leader after an election.
func TestSection6_4_AFollowerAsksTheNextLeader(t *testing.T) {
	rules := withReadIndex()
	rules.FollowerReads = true
	g := newCluster(rules, 3)
	g.timeout(1)
	g.request(1, 1, "set x 1")
	g.heartbeat(1)
	g.isolated = SetOf(1)
	expect(t, "response while its leader is gone", g.get(2, 2), "")
	g.timeout(3)
	expect(t, "response after a new leader is elected", lastResponse(g).Text, "x = 1")
}
