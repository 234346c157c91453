package raft

import "testing"

func withFollowerReads() Rules {
	r := withReadIndex()
	r.FollowerReads, r.RetriesRPCs = true, true
	return r
}

func readRequest(serial RequestID) Message {
	return Message{Type: ClientRequest, From: Client, Serial: serial, Text: "get x"}
}

// followerWithReads returns a follower of N-2 in term 1 that has asked for the read indexes of requests 1 and 2.
func followerWithReads() *Node {
	n := newNode(withFollowerReads(), 1, 1)
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 1, PrevLogIndex: 1, PrevLogTerm: 1})
	deliver(n, readRequest(1))
	deliver(n, readRequest(2))
	return n
}

// establishedLeader returns a leader of term 1 that has committed its no-op.
func establishedLeader(rules Rules) *Node {
	n := leaderOf(rules, 1)
	deliver(n, acknowledgment(2, 0))
	return n
}

// acknowledgment returns a follower's reply in term 1 that covers entry 1 and the given read round.
func acknowledgment(from NodeID, round uint32) Message {
	return Message{Type: AppendEntriesReply, From: from, Term: 1, OK: true, MatchIndex: 1, Confirm: round}
}

// countOfType returns the number of messages that have type kind.
func countOfType(messages []Message, kind MessageType) (count int) {
	for _, m := range messages {
		if m.Type == kind {
			count++
		}
	}
	return count
}

// A read index is valid only for its own read, because it may predate any other.
func TestReadIndexAppliesToItsOwnRead(t *testing.T) {
	response := mustReply(t, followerWithReads(), Message{Type: ReadIndexReply, From: 2, Term: 1, OK: true, Serial: 2})
	expect(t, "request that is served", response.Serial, 2)
}

func TestFollowerDoesNotServeARejectedRead(t *testing.T) {
	n := followerWithReads()
	response := mustReply(t, n, Message{Type: ReadIndexReply, From: 2, Term: 2, Serial: 1})
	expect(t, "status", response.Status, Retry)
	expect(t, "term", n.CurrentTerm, 2)
}

func TestFollowerAsksANewLeaderForMissingReadIndexes(t *testing.T) {
	n := followerWithReads()
	deliver(n, Message{Type: ReadIndexReply, From: 2, Term: 1, OK: true, Serial: 1, LastLogIndex: 5})
	out := deliver(n, Message{Type: AppendEntries, From: 3, Term: 2, PrevLogIndex: 9, PrevLogTerm: 2})
	expect(t, "ReadIndex messages", countOfType(out, ReadIndex), 1)
	expect(t, "request", out[0].Serial, 2)
	expect(t, "receiver", out[0].To, 3)
}

// A busy leader sends no idle heartbeat, so the follower also retries after an election timeout.
func TestFollowerOfABusyLeaderRetriesAfterATimeout(t *testing.T) {
	for now, want := range map[int64]int{testTimeout - 1: 0, testTimeout: 2} {
		n := followerWithReads()
		n.Receive(now, &Message{Type: AppendEntries, From: 2, To: 1, Term: 1, PrevLogIndex: 1, PrevLogTerm: 1, Entries: entries(1)})
		expect(t, "ReadIndex messages", countOfType(sent(n), ReadIndex), want)
	}
}

func TestReadsSurviveOneElection(t *testing.T) {
	n := followerWithReads()
	for _, want := range []int{0, 2} {
		n.ElectionTimeout(0)
		expect(t, "reads that the node gives up", countOfType(sent(n), ClientReply), want)
	}
}

func TestDeposedLeaderRejectsReadIndexRequests(t *testing.T) {
	n := establishedLeader(withFollowerReads())
	deliver(n, Message{Type: ReadIndex, From: 2, Term: 1, Serial: 1})
	out := deliver(n, Message{Type: ReadIndex, From: 3, Term: 2, Serial: 2})
	expect(t, "role", n.Role, Follower)
	expect(t, "replies to the pending request and the new one", countOfType(out, ReadIndexReply), 2)
	for _, m := range out {
		expect(t, "a reply has a read index", m.OK, false)
	}
}

// The leader merges only the copies of one follower's request.
func TestLeaderAnswersEachReadIndexOnce(t *testing.T) {
	n := establishedLeader(withFollowerReads())
	for _, m := range []Message{{From: 2, Serial: 1}, {From: 2, Serial: 1}, {From: 2, Serial: 2}, {From: 3, Serial: 1}} {
		m.Type, m.Term = ReadIndex, 1
		deliver(n, m)
	}
	out := append(deliver(n, acknowledgment(2, 1)), deliver(n, acknowledgment(2, 2))...)
	expect(t, "replies", countOfType(out, ReadIndexReply), 3)
}

func TestSoleVoterServesAReadAtOnce(t *testing.T) {
	g := newCluster(withReadIndex(), 1)
	g.timeout(1)
	expect(t, "response", g.get(1, 1), "x is not set")
}

// The model checker clones nodes, so a step of one copy must not change the reads of another.
func TestClonesDoNotShareReads(t *testing.T) {
	for name, m := range map[string]Message{
		"a read index": {Type: ReadIndexReply, From: 2, Term: 1, OK: true, Serial: 1, LastLogIndex: 5},
		"a new leader": {Type: AppendEntries, From: 3, Term: 2, PrevLogIndex: 1, PrevLogTerm: 1},
	} {
		n := followerWithReads()
		before := n.Fingerprint()
		n.Clone().Receive(1, &m)
		expect(t, "fingerprint after a clone has handled "+name, n.Fingerprint(), before)
	}
}
