package sim

import (
	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/trace"
)

// pause suspends a node like a stopped process. The node retains its memory and queues, but does
// not handle or send messages. Timers that expire during the pause fire after the node resumes,
// unless a.FreezeClock stops its clock too.
func (c *Cluster) pause(a Action) error {
	id := a.Node
	c.paused = c.paused.With(id)
	c.pausedAt[id] = c.now
	if a.FreezeClock {
		c.frozenClocks = c.frozenClocks.With(id)
	}
	c.recordEvent(event{kind: trace.Pause, node: id})
	return nil
}

// resume continues a paused node. If its clock was frozen, its timer deadlines are postponed by the
// length of the pause.
func (c *Cluster) resume(id raft.NodeID) error {
	if !c.paused.Has(id) {
		return RejectNodeNotPaused.Errorf("%s is not paused", id)
	}

	frozen := c.frozenClocks.Has(id)
	c.paused = c.paused.Without(id)
	c.frozenClocks = c.frozenClocks.Without(id)
	if !frozen {
		c.recordEvent(event{kind: trace.Resume, node: id})
		return nil
	}

	pausedFor := c.now - c.pausedAt[id]
	for _, due := range []*int64{&c.electionDue[id], &c.earliestElection[id], &c.heartbeatDue[id]} {
		if *due > 0 { // A deadline of 0 belongs to a stopped timer.
			*due += pausedFor
		}
	}
	c.stepAndRecord(id, trace.Resume, engine.Input{Kind: engine.Resume, PausedFor: pausedFor})
	return nil
}

func (c *Cluster) pauseState(id raft.NodeID) trace.PauseState {
	switch {
	case c.frozenClocks.Has(id):
		return trace.Frozen
	case c.paused.Has(id):
		return trace.Suspended
	}
	return trace.NotPaused
}

// applyOverrides replaces a node's per-node settings. New timer durations take effect the next time
// each timer restarts. If the shortest election timeout in the cluster changes, the other nodes
// that use leases are reconfigured too.
// A new disk latency restarts the flush in progress, so that a stall can end.
func (c *Cluster) applyOverrides(a Action) error {
	id := a.Node
	config := c.configWithCurrentTimers()
	nodeConfig := config.defaultNodeConfig()
	if a.Overrides != nil {
		var err error
		if nodeConfig, err = config.resolveOverrides(a.Overrides); err != nil {
			return err
		}
	}

	// Removing an override is a change even if the cluster has since been given the same value.
	overrides := nodeConfig.overrides(config)
	if nodeConfig == *c.nodeConfigs[id] && overrides.describe() == c.nodeOverrides[id].describe() {
		return RejectNoChange.Errorf("%s already has these settings", id)
	}

	diskChanged := nodeConfig.DiskLatency != c.nodeConfigs[id].DiskLatency
	c.nodeConfigs[id] = &nodeConfig
	c.nodeOverrides[id] = overrides
	if diskChanged && c.diskDue[id] > 0 {
		c.diskDue[id] = 0
		c.scheduleFlush(id)
	}

	oldShortestTimeout := c.shortestTimeout
	c.updateShortestTimeout()
	seq := c.configureNode(id, noCause)
	if c.shortestTimeout != oldShortestTimeout {
		c.configureLeaseUsers(id, seq)
	}
	return nil
}

// configureLeaseUsers calls configureNode for each node that uses leases, other than the node except.
func (c *Cluster) configureLeaseUsers(except raft.NodeID, cause int) {
	for id := raft.NodeID(1); int(id) <= c.size; id++ {
		if id != except && c.nodeConfigs[id].Rules.LeaseReads {
			c.configureNode(id, cause)
		}
	}
}

// configureNode passes the node id its current options, and returns the sequence number of the
// resulting event. cause is the event that made this necessary, or 0.
func (c *Cluster) configureNode(id raft.NodeID, cause int) int {
	options := c.nodeOptions(id)
	out := c.stepNode(id, engine.Input{Kind: engine.Configure, Settings: &options})
	if !c.up.Has(id) {
		out.Election, out.Heartbeat = raft.Keep, raft.Keep // The timers stay stopped until the node restarts.
	}
	c.updateTimers(id, out.Election, out.Heartbeat)

	extra := &eventExtra{notes: out.Notes, text: c.nodeOverrides[id].describe()}
	return c.recordEvent(event{kind: trace.Configure, node: id, cause: cause, extra: extra})
}
