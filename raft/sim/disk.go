package sim

import (
	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/trace"
)

// canFlush reports whether the node id has an unflushed write and is not paused.
func (c *Cluster) canFlush(id raft.NodeID) bool { return c.diskDue[id] > 0 && !c.paused.Has(id) }

// applyFlush performs a [Flush] action, which makes one unflushed write durable.
func (c *Cluster) applyFlush(a Action) error {
	writes := int(c.nodes[a.Node].Observe().Disk.Writes)
	switch {
	case !c.config.Disk.Buffered:
		return RejectNoWrite.Errorf(
			"%s has nothing to flush: its disk is not buffered, so writes are durable immediately", a.Node)
	case writes == 0:
		return RejectNoWrite.Errorf("%s has no unflushed writes", a.Node)
	case a.Count < 0 || a.Count > writes:
		return RejectNoWrite.Errorf("there is no unflushed write %d: %s has %d", a.Count, a.Node, writes)
	}

	writeIndex := max(a.Count, 1) - 1 // a.Count is 1-based, and 0 also selects the oldest write.
	c.flush(a.Node, writeIndex)
	return nil
}

// oldestWrite is the index of a node's oldest unflushed write.
const oldestWrite = 0

// flush makes one unflushed write of the node id durable.
func (c *Cluster) flush(id raft.NodeID, writeIndex int) {
	c.diskDue[id] = 0
	c.stepAndRecord(id, trace.Flush, engine.Input{Kind: engine.Flush, Writes: writeIndex})
}

// scheduleFlush picks the time at which the node's oldest unflushed write becomes durable, unless a
// flush is already scheduled. It clears the deadline if no writes are pending.
func (c *Cluster) scheduleFlush(id raft.NodeID) {
	if c.nodes[id].Observe().Disk.Writes == 0 {
		c.diskDue[id] = 0
		return
	}
	if c.diskDue[id] != 0 {
		return
	}

	bounds := c.nodeConfigs[id].DiskLatency
	r := c.random.forDisk(c.now, id)
	latency := r.between(bounds[0], bounds[1])
	c.diskDue[id] = max(1, c.now+latency) // A deadline of 0 would mean that no flush is scheduled.
}
