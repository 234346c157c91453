package raft

import "testing"

func TestOnlyALeaderTransfersLeadership(t *testing.T) {
	n := follower(1)
	n.Transfer(0, 2)
	expect(t, "messages", len(sent(n)), 0)
	expect(t, "target", n.TransferTarget, None)
}

// Without check-quorum, a leader runs its election timer only to abort a transfer (diss. §3.10).
func TestElectionTimerRunsForTheLengthOfATransfer(t *testing.T) {
	for name, end := range map[string]func(*Node){
		"times out": func(n *Node) { n.ElectionTimeout(0) },
		"loses its target": func(n *Node) {
			deliver(n, Message{Type: ClientRequest, From: Client, Serial: 1, Text: "leave N-3"})
		},
	} {
		rules := withSingleNodeChanges()
		rules.TransferBlocksCommands = false
		n := establishedLeader(rules)
		n.Transfer(0, 3)
		isActive, _ := n.ActiveTimers()
		expect(t, "the timer is active", isActive, true)
		expect(t, "timer at the start", n.Output().Election, Restart)
		end(n)
		expect(t, "timer after the transfer "+name, n.Output().Election, Stop)
	}
}

func TestAbortingATransferAlsoChecksTheQuorum(t *testing.T) {
	n := leaderOf(withRule(t, "checkQuorum", true), 1)
	n.Transfer(0, 3)
	n.ElectionTimeout(0)
	expect(t, "role of a leader that has heard from no follower", n.Role, Follower)
}

func TestLeaderIgnoresTimeoutNow(t *testing.T) {
	n := leader(1)
	deliver(n, Message{Type: TimeoutNow, From: 2, Term: 1})
	expect(t, "role", n.Role, Leader)
}
