package raft

import (
	"strings"
	"testing"
)

// leaderWithJoiningNode returns the leader of term 1, which has started to bring N-4 up to date for request 1.
func leaderWithJoiningNode() *Node {
	rules := paper()
	rules.LearnerCatchUp, rules.FailPendingOnStepDown, rules.TransferBlocksCommands = true, true, true
	n := establishedLeader(rules)
	deliver(n, Message{Type: ClientRequest, From: Client, Serial: 1, Text: "join N-4"})
	return n
}

// "The algorithm waits a fixed number of rounds (such as 10)" for a node that never gets close enough (diss. §4.2.1).
func TestCatchUpEndsAfterTenSlowRounds(t *testing.T) {
	n := leaderWithJoiningNode()
	for round := range uint8(maxCatchUpRounds) {
		expect(t, "round", n.Change.Round, round+1)
		end := n.Log.LastIndex()
		deliver(n, Message{Type: ClientRequest, From: Client, Serial: RequestID(round + 2), Text: "add x 1"})
		n.Receive(int64(round+1)*testTimeout, &Message{Type: AppendEntriesReply, From: 4, To: 1, Term: 1, OK: true, MatchIndex: end})
	}
	expect(t, "has NoteCatchUpFailed", hasNote(n, NoteCatchUpFailed), true)
	expect(t, "configuration", n.Configuration, Configuration{Voters: FirstNodes(3)})
}

// A new entry would keep the target of the transfer from catching up (diss. §3.10).
func TestCaughtUpNodeWaitsForTheTransfer(t *testing.T) {
	n := leaderWithJoiningNode()
	n.Transfer(0, 3)
	deliver(n, acknowledgment(4, 0))
	expect(t, "last index", n.Log.LastIndex(), 1)
}

// Another leader may have applied the earlier attempt of a request that was sent again.
func TestResentChangeIsNotReportedAsNotApplied(t *testing.T) {
	for name, c := range map[string]struct {
		next       Message
		notApplied bool
	}{
		"a resent attempt":          {Message{Serial: 1, Resent: true}, false},
		"a duplicate":               {Message{Serial: 1}, true},
		"a resent, unrelated retry": {Message{Serial: 2, Resent: true}, true},
	} {
		n := leaderWithJoiningNode()
		c.next.Type, c.next.From, c.next.Text = ClientRequest, Client, "join N-4"
		deliver(n, c.next)
		n.StepDown(0)
		expect(t, "NotApplied after "+name, sent(n)[0].NotApplied, c.notApplied)
	}
}

// leaderBlockedInJointConsensus returns a leader that has committed the joint configuration of request 1
// during a leadership transfer.
func leaderBlockedInJointConsensus(t *testing.T) *Node {
	t.Helper()
	rules := paper()
	rules.JointConsensus, rules.FailPendingOnStepDown, rules.TransferBlocksCommands = true, true, true
	n := establishedLeader(rules)
	deliver(n, Message{Type: ClientRequest, From: Client, Serial: 1, Text: "leave N-3"})
	n.Transfer(0, 3)
	deliver(n, Message{Type: AppendEntriesReply, From: 2, Term: 1, OK: true, MatchIndex: 2})
	expect(t, "commitIndex", n.CommitIndex, 2)
	expect(t, "last index", n.Log.LastIndex(), 2)
	return n
}

func TestAbortedTransferResumesJointConsensus(t *testing.T) {
	n := leaderBlockedInJointConsensus(t)
	n.ElectionTimeout(0)
	expect(t, "configuration", n.Configuration, Configuration{Voters: SetOf(1, 2)})
}

func TestLeaderThatLeavesJointConsensusUnfinishedTellsTheClient(t *testing.T) {
	n := leaderBlockedInJointConsensus(t)
	n.StepDown(0)
	expect(t, "responses", countOfType(sent(n), ClientReply), 1)
}

func TestInapplicableLearnerCommandIsRejected(t *testing.T) {
	for _, command := range []string{"promote N-4", "demote N-4", "learner N-2"} {
		response := mustReply(t, establishedLeader(paper()), Message{Type: ClientRequest, From: Client, Serial: 1, Text: command})
		expect(t, "status of "+command, response.Status, Rejected)
	}
}

// A pre-vote counts only under the committed configuration that it was requested for, so the request must name it.
func TestPreVoteSucceedsAfterAMembershipChange(t *testing.T) {
	rules := paper()
	rules.PreVote = true
	g := newCluster(rules, 3)
	g.timeout(1)
	g.request(1, 1, "leave N-3")
	g.heartbeat(1)
	expectVoters(t, g, SetOf(1, 2), 1, 2)
	g.run(1, func(n *Node) { n.StepDown(0) })
	g.timeout(2)
	expect(t, "role", g.nodes[2].Role, Leader)
}

func TestMalformedMembershipCommandsAreRejected(t *testing.T) {
	for command, want := range map[string]string{
		"members learners N-1": "list the voters and then the learners",
		"members N-1 learners": "list the voters and then the learners",
		"members":              "expected",
		"members N-1 N-1":      "lists N-1 twice",
		"join N-4 N-5":         "expected",
		"join N-99":            "unknown node",
		"learner N-4 N-5":      "name one node",
		"promote":              "name one node",
		"demote":               "name one node",
	} {
		if err := CheckCommand(command); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want %q", command, err, want)
		}
	}
}
