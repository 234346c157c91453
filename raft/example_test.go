package raft_test

import (
	"fmt"

	"raftplay/raft"
)

// This example elects a leader in a three-node cluster. The caller acts as the network and
// delivers every message in order.
func Example() {
	nodes := map[raft.NodeID]*raft.Node{}
	members := raft.FirstNodes(3)
	for _, id := range members.IDs() {
		nodes[id] = raft.New(raft.Options{
			ID:                 id,
			Rules:              raft.Profiles[0].Rules,
			Configuration:      raft.Configuration{Voters: members},
			MinElectionTimeout: 150,
		})
	}

	const now = 150 // virtual milliseconds
	nodes[1].ElectionTimeout(now)
	out := nodes[1].Output()
	fmt.Println("N-1", out.Notes[0])

	inFlight := append([]raft.Message(nil), out.Messages...)
	for len(inFlight) > 0 {
		m := inFlight[0]
		nodes[m.To].Receive(now, &m)
		inFlight = append(inFlight[1:], nodes[m.To].Output().Messages...)
	}

	for _, id := range members.IDs() {
		n := nodes[id]
		fmt.Printf("%s: %s, term %d, last index %d, commit index %d\n",
			id, n.Role, n.CurrentTerm, n.Log.LastIndex(), n.CommitIndex)
	}
	// Output:
	// N-1 times out, becomes a candidate in term 1 and votes for itself, §5.2
	// N-1: leader, term 1, last index 1, commit index 1
	// N-2: follower, term 1, last index 1, commit index 0
	// N-3: follower, term 1, last index 1, commit index 0
}
