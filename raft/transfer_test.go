package raft

import "testing"

// In a leadership transfer (diss. §3.10), the target receives the missing entries and then
// TimeoutNow. It is elected even though the other nodes have an active leader.
func TestSection3_10_TransferElectsTarget(t *testing.T) {
	for _, p := range Profiles[:2] {
		g := newCluster(p.Rules, 3)
		g.timeout(1)
		g.isolated = SetOf(2)
		g.request(1, 1, "set x 1")
		g.isolated = 0
		g.run(1, func(n *Node) { n.Transfer(0, 2) })
		expect(t, "role of N-2", g.nodes[2].Role, Leader)
		expect(t, "role of N-1", g.nodes[1].Role, Follower)
		expect(t, "term", g.nodes[2].CurrentTerm, 2)
	}
}

// A leader refuses commands during a transfer, and accepts them again if the transfer times out.
func TestSection3_10_TransferAbortsAfterTimeout(t *testing.T) {
	g := newCluster(paper(), 3)
	g.timeout(1)
	g.isolated = SetOf(2)
	g.run(1, func(n *Node) { n.Transfer(0, 2) })
	g.request(1, 1, "set x 1")
	expect(t, "response in the meantime", lastResponse(g).Status, Retry)
	g.timeout(1)
	expect(t, "has NoteTransferAborted", hasNote(g.nodes[1], NoteTransferAborted), true)
	g.request(1, 2, "set x 1")
	expect(t, "response afterward", lastResponse(g).Text, "x = 1")
}

// A node ignores a TimeoutNow from an earlier term, and starts an election for one from the current
// term.
func TestSection3_10_TimeoutNow(t *testing.T) {
	n := follower(3, 1)
	deliver(n, Message{Type: TimeoutNow, From: 2, Term: 2})
	expect(t, "role after a stale TimeoutNow", n.Role, Follower)
	expect(t, "has NoteTimeoutNowOld", hasNote(n, NoteTimeoutNowOld), true)
	out := deliver(n, Message{Type: TimeoutNow, From: 2, Term: 3})
	expect(t, "role", n.Role, Candidate)
	expect(t, "requests are forced", out[0].Forced, true)
}

// During a transfer, the leader does not even append the second entry of a joint membership change.
// The next leader completes the change.
func TestSection3_10_AChangeWaitsForTheTransfer(t *testing.T) {
	g := newClusterWithSpares(paper(), 0)
	g.isolated = SetOf(2, 3)
	g.request(1, 1, "leave N-3")
	g.isolated = 0
	g.run(1, func(n *Node) { n.Transfer(0, 2) })
	expect(t, "role of N-2", g.nodes[2].Role, Leader)
	g.heartbeat(2)
	expectVoters(t, g, FirstNodes(2), 1, 2)
}

func TestSection3_10_NewTransferReplacesOldOne(t *testing.T) {
	n := leaderOf(paper(), 2)
	n.Transfer(0, 2)
	n.Transfer(0, 3)
	expect(t, "has NoteTransferSuperseded", hasNote(n, NoteTransferSuperseded), true)
	expect(t, "target", n.TransferTarget, 3)
}

// The timer that aborts a transfer keeps running if check-quorum is turned off.
func TestSection3_10_TransferTimerSurvivesRuleChange(t *testing.T) {
	n := leaderOf(production(), 2)
	n.Transfer(0, 2)
	rules := production()
	rules.CheckQuorum = false
	n.Configure(0, Options{Rules: rules, MinElectionTimeout: testTimeout})
	expect(t, "election timer", n.Output().Election, Keep)
	n.ElectionTimeout(0)
	expect(t, "has NoteTransferAborted", hasNote(n, NoteTransferAborted), true)
}
