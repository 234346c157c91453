package raft

import "testing"

// submit gives the leader N-1 a client command and returns the messages that it sends, without
// delivering them.
func submit(g *testCluster, serial RequestID, command string) []Message {
	return deliver(g.nodes[1], Message{Type: ClientRequest, From: Client, Serial: serial, Text: command})
}

// heartbeatTo returns a heartbeat from the leader N-1 to the node id, without delivering it.
func heartbeatTo(g *testCluster, id NodeID) Message {
	g.nodes[1].SendHeartbeatTo(0, id)
	return sent(g.nodes[1])[0]
}

func wipe(n *Node, reconfigured bool) {
	n.Crash(0)
	n.Wipe(reconfigured)
	n.Boot(0)
}

// A reply from before a node was removed counts toward no quorum after the node is added again.
func TestReplyFromBeforeRemovalDoesNotCount(t *testing.T) {
	for _, rules := range []Rules{paper(), withSingleNodeChanges()} {
		rules.LearnerCatchUp, rules.ReadIndex = false, true
		g := newClusterWithSpares(rules, 0)
		submit(g, 1, "get x")
		old := mustReply(t, g.nodes[3], heartbeatTo(g, 3))
		g.isolated = SetOf(3)
		g.request(1, 2, "leave N-3")
		g.request(1, 3, "join N-3")
		n := g.nodes[1]
		deliver(n, old)
		expect(t, "voters", n.Configuration, Configuration{Voters: FirstNodes(3)})
		expect(t, "matchIndex", n.Progress[3].MatchIndex, 0)
		expect(t, "acknowledged read round", n.Replication[3].AckedReadRound, 0)
		expect(t, "N-3 counts for check-quorum", n.Active.Has(3), false)
	}
}

// A reply to a catch-up that the leader gave up on does not complete the next attempt.
func TestReplyFromAbandonedCatchUpDoesNotCount(t *testing.T) {
	g := newClusterWithSpares(withSingleNodeChanges(), 1)
	old := mustReply(t, g.nodes[4], submit(g, 1, "join N-4")[0])
	g.nodes[1].HeartbeatTimeout(maxCatchUpRounds*testTimeout + 1)
	submit(g, 2, "join N-4")
	deliver(g.nodes[1], old)
	expect(t, "joining", g.nodes[1].Joining, SetOf(4))
}

// A node that has been added again ignores a removal notice and a TimeoutNow from before.
func TestRequestsToEarlierIncarnationAreIgnored(t *testing.T) {
	g := newClusterWithSpares(withSingleNodeChanges(), 0)
	g.isolated = SetOf(3)
	g.request(1, 1, "leave N-3")
	notice := Message{Type: AppendEntries, From: 1, Term: 1, PrevLogIndex: 1, PrevLogTerm: 1,
		Entries: g.nodes[1].Log.Slice(2, 0), LeaderCommit: 2, ConfigIndex: 2, Removed: true}
	uninformed, n := g.nodes[3].Clone(), g.nodes[3]
	deliver(uninformed, notice)
	expect(t, "the notice is valid before the node is added again", hasNote(uninformed, NoteRemoved), true)
	deliver(n, submit(g, 2, "join N-3")[0])
	deliver(n, notice)
	expect(t, "has NoteRemoved", hasNote(n, NoteRemoved), false)

	g.isolated = 0
	g.heartbeat(1)
	expectVoters(t, g, FirstNodes(3), 3)
	deliver(n, Message{Type: TimeoutNow, From: 1, Term: 1, LastLogIndex: 1, LastLogTerm: 1})
	expect(t, "role after TimeoutNow", n.Role, Follower)
}

// A removed node also learns of its removal from a snapshot.
func TestSnapshotAnnouncesRemoval(t *testing.T) {
	g := newClusterWithSpares(withSingleNodeChanges(), 0)
	g.isolated = SetOf(3)
	g.request(1, 1, "leave N-3")
	g.nodes[1].Compact(0)
	deliver(g.nodes[3], heartbeatTo(g, 3))
	expect(t, "has NoteRemoved", hasNote(g.nodes[3], NoteRemoved), true)
}

func TestTransferEndsWhenItsTargetIsRemoved(t *testing.T) {
	rules := withSingleNodeChanges()
	rules.TransferBlocksCommands = false
	g := newClusterWithSpares(rules, 0)
	g.isolated = SetOf(3)
	g.run(1, func(n *Node) { n.Transfer(0, 3) })
	g.request(1, 1, "leave N-3")
	expect(t, "transfer target", g.nodes[1].TransferTarget, None)
}

func TestWipedNodeIgnoresTimeoutNow(t *testing.T) {
	g := newClusterWithSpares(paper(), 0)
	g.nodes[1].Transfer(0, 3)
	wipe(g.nodes[3], false)
	deliver(g.nodes[3], sent(g.nodes[1])[0])
	expect(t, "role", g.nodes[3].Role, Follower)
}

// A vote for a node's former log does not elect it in the same term after its disk was wiped.
func TestVoteFromBeforeWipeDoesNotCount(t *testing.T) {
	for _, preVote := range []bool{false, true} {
		rules := paper()
		rules.PreVote = preVote
		g := newCluster(rules, 3)
		n := g.nodes[1]
		n.ElectionTimeout(0)
		role, old := n.Role, mustReply(t, g.nodes[2], sent(n)[0])
		wipe(n, false)
		n.ElectionTimeout(0)
		current := mustReply(t, g.nodes[3], sent(n)[1])
		deliver(n, old)
		expect(t, "role after the old vote", n.Role, role)
		deliver(n, current)
		expect(t, "a current vote counts", n.Role != role, true)
	}
}

func TestPreVoteFromBeforeRemovalDoesNotCount(t *testing.T) {
	rules := withSingleNodeChanges()
	rules.PreVote = true
	g := newClusterWithSpares(rules, 0)
	n := g.nodes[2]
	n.ElectionTimeout(0)
	g.nodes[3].ContactUntil = 0
	old := mustReply(t, g.nodes[3], sent(n)[1])
	expect(t, "pre-vote granted", old.OK, true)
	g.request(1, 1, "leave N-3")
	g.request(1, 2, "join N-3")
	n.ElectionTimeout(0)
	deliver(n, old)
	expect(t, "role", n.Role, PreCandidate)
}

// Once the leader knows that a follower has lost its log, earlier replies confirm no read.
func TestReadConfirmationFromBeforeWipeDoesNotCount(t *testing.T) {
	rules := paper()
	rules.ReadIndex = true
	g := newCluster(rules, 5)
	g.timeout(1)
	n, earlier := g.nodes[1], heartbeatTo(g, 3)
	submit(g, 1, "get x")
	old := mustReply(t, g.nodes[3], heartbeatTo(g, 3))
	deliver(n, old)
	wipe(g.nodes[3], false)
	deliver(n, mustReply(t, g.nodes[3], earlier))
	deliver(n, old)
	expect(t, "acknowledged read round", n.Replication[3].AckedReadRound, 0)
}

// A node waits for a committed configuration even under a leader that does not know of the commit
// yet, but not if its log shows that a later leader has discarded the entry.
func TestNodeWithOutdatedConfigurationDoesNotCampaign(t *testing.T) {
	n := follower(1, 1)
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 1, PrevLogIndex: 1, PrevLogTerm: 1, ConfigIndex: 5})
	deliver(n, Message{Type: AppendEntries, From: 3, Term: 2, PrevLogIndex: 1, PrevLogTerm: 1})
	n.Crash(0)
	n.Boot(0)
	n.Campaign(0)
	expect(t, "role without the entry", n.Role, Follower)
	deliver(n, Message{Type: AppendEntries, From: 3, Term: 2, PrevLogIndex: 1, PrevLogTerm: 1, Entries: entries(2)})
	n.Campaign(0)
	expect(t, "role after the entry was discarded", n.Role, Candidate)
}

// A follower that may not campaign gives up on its reads when its leader falls silent.
func TestNodeWithOutdatedConfigurationRespondsToReads(t *testing.T) {
	rules := paper()
	rules.ReadIndex, rules.FollowerReads, rules.RetriesRPCs = true, true, true
	n := newNode(rules, 1)
	deliver(n, Message{Type: AppendEntries, From: 2, Term: 1, ConfigIndex: 5})
	deliver(n, Message{Type: ClientRequest, From: Client, Serial: 1, Text: "get x"})
	n.ElectionTimeout(testTimeout)
	expect(t, "has NoteReadExpired", hasNote(n, NoteReadExpired), true)
}

// A wiped leader recognizes the replies to its own requests, even if its term changes during its leadership.
func TestIncarnationsSurviveTermChangeOfLeader(t *testing.T) {
	const wipedTerm = 3
	for name, c := range map[string]struct{ elected, edited, replied Term }{
		"a reply raises the term above the wiped term": {elected: 2, edited: 2, replied: 5},
		"an edit raises the term above the wiped term": {elected: 2, edited: 5, replied: 5},
		"an edit lowers the term to the wiped term":    {elected: 5, edited: 3, replied: 3},
		"a reply undoes an edit that lowered the term": {elected: 5, edited: 2, replied: 5},
		"the term stays below the wiped term":          {elected: 1, edited: 1, replied: 2},
	} {
		n := candidateOf(withRule(t, "stepsDown", false), c.elected)
		n.wipes, n.wipedTerm = 1, wipedTerm
		request := deliver(n, Message{Type: RequestVoteReply, From: 2, Term: c.elected, OK: true, Incarnation: n.wipes})[0]
		n.ApplyEdit(Edit{Term: &c.edited})
		deliver(n, Message{Type: AppendEntriesReply, From: request.To, Term: c.replied, OK: true, Incarnation: request.Incarnation})
		expect(t, name+": the reply counts", n.Active.Has(request.To), true)
	}
}

// A leader needs a new range of incarnation numbers in every term that any of its wipes has erased, and in no other.
func TestIncarnationRangeCoversEveryErasedTerm(t *testing.T) {
	for term, want := range map[Term]uint16{3: 2 * incarnationsPerWipe, 4: 0} {
		n := follower(3)
		wipe(n, false)
		wipe(n, false)
		for range term {
			n.ElectionTimeout(0)
		}
		out := deliver(n, Message{Type: RequestVoteReply, From: 2, Term: term, OK: true, Incarnation: n.wipes})
		expect(t, "incarnation in the first request", out[0].Incarnation, want)
	}
}
