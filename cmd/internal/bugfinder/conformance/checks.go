package conformance

import (
	"fmt"
	"slices"

	"raftplay/raft/nodeproto"
)

// These are the IDs of the nodes. [cluster.electFirstNode] makes node1 the leader.
const (
	noNode = iota
	node1
	node2
	node3
)

// checkReplication checks that the leader's commands reach every node, and that a follower accepts none.
func checkReplication(c *cluster) {
	c.electFirstNode()
	for range 3 {
		c.commit(node1)
	}

	reply := c.propose(node2)
	if reply.Accepted != nil {
		c.failf(node2, "a follower set accepted; only a leader accepts a command")
	}
	c.commit(node1)
}

// checkUnreliableNetwork checks that the nodes tolerate a stray timer, and old messages that
// arrive again in reverse order.
func checkUnreliableNetwork(c *cluster) {
	c.electFirstNode()
	c.propose(node1)
	old := c.drain()
	c.commit(node1)

	c.send(node2, nodeproto.Request{Op: nodeproto.HeartbeatTimeout}) // A node can step down before its timer fires.
	for _, e := range slices.Backward(old) {
		c.deliver(e)
	}
	c.commit(node1)
}

// checkRestart checks that a follower catches up after a restart, and that a leader loses its role in one.
func checkRestart(c *cluster) {
	c.electFirstNode()
	c.commit(node1)
	c.restart(node2)
	c.commit(node1)

	c.restart(node1)
	if c.state(node1).Role == "leader" {
		c.failf(node1, "the node is still the leader after a restart; discard the volatile state on crash")
	}
}

// restart crashes and restarts a node, and checks that its log has not become shorter.
func (c *cluster) restart(id int) {
	c.drain()
	before := c.state(id).Log
	c.send(id, nodeproto.Request{Op: nodeproto.Crash})
	reply := c.send(id, nodeproto.Request{Op: nodeproto.Restart})
	if after := reply.State.Log; before != nil && after != nil && lastIndex(after) < lastIndex(before) {
		c.failf(id,
			"state.log ended at index %d before the crash and ends at %d after it; keep the persistent state in memory across crash and restart",
			lastIndex(before), lastIndex(after))
	}
}

// checkSnapshots checks that node 3 catches up after the others have compacted the entries that it missed, and that a
// node can restart from its snapshot.
func checkSnapshots(c *cluster) {
	c.electFirstNode()
	c.isolated = node3
	c.commit(node1)
	index := c.commit(node1)

	c.snapshots[index] = fmt.Sprintf(`{"é":%d}`, index) // The data has characters that need care in JSON.
	for _, id := range []int{node1, node2} {
		snapshot := &nodeproto.Snapshot{Index: index, Data: c.snapshots[index]}
		c.send(id, nodeproto.Request{Op: nodeproto.TakeSnapshot, Snapshot: snapshot})
	}
	c.drain()

	c.isolated = noNode // Reconnect node 3.
	c.commit(node1)

	if c.can(nodeproto.CanRestart) {
		c.restart(node2)
		c.commit(node1)
	}
}

// checkReads checks that the leader answers a read.
func checkReads(c *cluster) {
	c.electFirstNode()
	c.commit(node1)

	const id = "read-1"
	c.readIDs[id] = false // validateReads sets this when the answer arrives.
	c.send(node1, nodeproto.Request{Op: nodeproto.Read, ReadID: id})
	isAnswered := c.heartbeatUntil(node1, func() bool { return c.readIDs[id] })
	if !isAnswered {
		c.failf(node1, "the leader has not answered the read %q after %d heartbeats; list its ID and index in reads",
			id, maxRounds)
	}
}

// checkTransfer checks that node 1 can transfer its leadership to node 2.
func checkTransfer(c *cluster) {
	c.electFirstNode()
	c.commit(node1)

	c.send(node1, nodeproto.Request{Op: nodeproto.Transfer, To: node2})
	hasTakenOver := c.heartbeatUntil(node1, func() bool { return c.state(node2).Role == "leader" })
	if !hasTakenOver {
		c.failf(node1, "node 2 has not become the leader %d heartbeats after transfer", maxRounds)
	}
	c.commit(node2)
}

// checkReconfiguration checks that the leader can remove node 3, and then reports the remaining voters.
func checkReconfiguration(c *cluster) {
	c.electFirstNode()
	c.commit(node1)

	voters := []int{node1, node2}
	target := &nodeproto.Configuration{Voters: voters}
	reply := c.send(node1, nodeproto.Request{Op: nodeproto.Reconfigure, Configuration: target})
	if reply.Accepted == nil {
		c.failf(node1, "the leader did not set accepted; reply to reconfigure with the index and term of the new entry")
	}

	c.isolated = node3 // The removed node need not apply the next command.
	c.commit(node1)
	got := c.state(node1).Configuration
	if got != nil && !slices.Equal(slices.Sorted(slices.Values(got.Voters)), voters) {
		c.failf(node1, "state.configuration.voters is %v after a change to %v", got.Voters, voters)
	}
}

// checkTimers checks that ticks alone lead to an election.
func checkTimers(c *cluster) {
	const limitMs = 600_000
	const minTickMs = 25
	const growthDivisor = 100

	var elapsedMs int64
	for elapsedMs < limitMs && c.problem == nil {
		// The protocol does not limit the election timeout, so the ticks grow to reach a long one quickly.
		tickMs := max(minTickMs, elapsedMs/growthDivisor)
		for _, id := range peers {
			c.send(id, nodeproto.Request{Op: nodeproto.Tick, Ms: tickMs})
			c.drain()
			if c.state(id).Role == "leader" {
				return
			}
		}
		elapsedMs += tickMs
	}
	c.failf(noNode,
		"no leader was elected within %d s of ticks; fire the node's own timers on tick, or do not declare the capability",
		limitMs/1000)
}

// checkLoss checks that node 3 catches up after its messages have been lost.
func checkLoss(c *cluster) {
	c.electFirstNode()
	c.isolated = node3
	c.commit(node1)
	c.isolated = noNode
	c.commit(node1)
}
