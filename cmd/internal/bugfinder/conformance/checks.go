package conformance

import (
	"fmt"
	"slices"

	"raftplay/raft/nodeproto"
)

func checkReplication(c *cluster) {
	c.electFirstNode()
	for range 3 {
		c.commit(1)
	}
	if c.propose(2).Accepted != nil {
		c.failf(2, "a follower set accepted; only a leader accepts a command")
	}
	c.commit(1)
}

func checkUnreliableNetwork(c *cluster) {
	c.electFirstNode()
	c.propose(1)
	old := c.drain()
	c.commit(1)
	c.send(2, nodeproto.Request{Op: nodeproto.HeartbeatTimeout}) // A node can step down before its timer fires.
	for _, e := range slices.Backward(old) {
		c.deliver(e)
	}
	c.commit(1)
}

func checkRestart(c *cluster) {
	c.electFirstNode()
	c.commit(1)
	c.restart(2)
	c.commit(1)
	c.restart(1)
	if c.state(1).Role == "leader" {
		c.failf(1, "the node is still the leader after a restart; discard the volatile state on crash")
	}
}

// restart crashes and restarts a node.
func (c *cluster) restart(id int) {
	c.drain()
	before := c.state(id).Log
	c.send(id, nodeproto.Request{Op: nodeproto.Crash})
	reply := c.send(id, nodeproto.Request{Op: nodeproto.Restart})
	if after := reply.State.Log; before != nil && after != nil && lastIndex(after) < lastIndex(before) {
		c.failf(id, "state.log ended at index %d before the crash and ends at %d after it; keep the persistent state in memory across crash and restart",
			lastIndex(before), lastIndex(after))
	}
}

func checkSnapshots(c *cluster) {
	c.electFirstNode()
	c.isolated = 3
	c.commit(1)
	index := c.commit(1)
	c.snapshots[index] = fmt.Sprintf(`{"é":%d}`, index)
	for _, id := range []int{1, 2} {
		c.send(id, nodeproto.Request{Op: nodeproto.TakeSnapshot, Snapshot: &nodeproto.Snapshot{Index: index, Data: c.snapshots[index]}})
	}
	c.drain()
	c.isolated = 0
	c.commit(1)
	if c.can(nodeproto.CanRestart) {
		c.restart(2)
		c.commit(1)
	}
}

func checkReads(c *cluster) {
	c.electFirstNode()
	c.commit(1)
	const id = "read-1"
	c.readIDs[id] = false
	c.send(1, nodeproto.Request{Op: nodeproto.Read, ReadID: id})
	if !c.heartbeatUntil(1, func() bool { return c.readIDs[id] }) {
		c.failf(1, "the leader has not answered the read %q after %d heartbeats; list its ID and index in reads", id, maxRounds)
	}
}

func checkTransfer(c *cluster) {
	c.electFirstNode()
	c.commit(1)
	c.send(1, nodeproto.Request{Op: nodeproto.Transfer, To: 2})
	if !c.heartbeatUntil(1, func() bool { return c.state(2).Role == "leader" }) {
		c.failf(1, "node 2 has not become the leader %d heartbeats after transfer", maxRounds)
	}
	c.commit(2)
}

func checkReconfiguration(c *cluster) {
	c.electFirstNode()
	c.commit(1)
	voters := []int{1, 2}
	if c.send(1, nodeproto.Request{Op: nodeproto.Reconfigure, Configuration: &nodeproto.Configuration{Voters: voters}}).Accepted == nil {
		c.failf(1, "the leader did not set accepted; reply to reconfigure with the index and term of the new entry")
	}
	c.isolated = 3
	c.commit(1)
	if got := c.state(1).Configuration; got != nil && !slices.Equal(slices.Sorted(slices.Values(got.Voters)), voters) {
		c.failf(1, "state.configuration.voters is %v after a change to %v", got.Voters, voters)
	}
}

func checkTimers(c *cluster) {
	const limitMs = 600_000
	// The protocol does not limit the election timeout, so the ticks grow to reach a long one quickly.
	for now, stepMs := int64(0), int64(0); now < limitMs && c.problem == nil; now += stepMs {
		stepMs = max(25, now/100)
		for _, id := range peers {
			c.send(id, nodeproto.Request{Op: nodeproto.Tick, Ms: stepMs})
			if c.drain(); c.state(id).Role == "leader" {
				return
			}
		}
	}
	c.failf(0, "no leader was elected within %d s of ticks; fire the node's own timers on tick, or do not declare the capability", limitMs/1000)
}

func checkLoss(c *cluster) {
	c.electFirstNode()
	c.isolated = 3
	c.commit(1)
	c.isolated = 0
	c.commit(1)
}
