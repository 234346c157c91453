package sim

import (
	"fmt"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/trace"
)

// pause suspends a node like a stopped process. The node retains its memory and queues, but does
// not handle or send messages. Timers that expire during the pause fire after the node resumes,
// unless a.FreezeClock stops its clock too.
func (c *Cluster) pause(a Action) error {
	id := a.Node
	c.paused, c.pausedAt[id] = c.paused.With(id), c.now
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
		return fmt.Errorf("%s is not paused", id)
	}
	frozen := c.frozenClocks.Has(id)
	c.paused, c.frozenClocks = c.paused.Without(id), c.frozenClocks.Without(id)
	if !frozen {
		c.recordEvent(event{kind: trace.Resume, node: id})
		return nil
	}
	pausedFor := c.now - c.pausedAt[id]
	for _, due := range []*int64{&c.electionDue[id], &c.heartbeatDue[id]} {
		if *due > 0 {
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
// each timer restarts.
func (c *Cluster) applyOverrides(a Action) error {
	nodeConfig := c.config.defaultNodeConfig()
	if a.Overrides != nil {
		var err error
		if nodeConfig, err = c.config.resolveOverrides(a.Overrides); err != nil {
			return err
		}
	}
	if nodeConfig == *c.nodeConfigs[a.Node] {
		return fmt.Errorf("%s already has these settings", a.Node)
	}
	c.nodeConfigs[a.Node] = &nodeConfig
	out := c.stepNode(a.Node, engine.Input{Kind: engine.Configure,
		Settings: &engine.Options{Rules: nodeConfig.Rules, MinElectionTimeout: nodeConfig.toClusterTime(nodeConfig.ElectionMin)}})
	if !c.up.Has(a.Node) {
		out.Election, out.Heartbeat = raft.Keep, raft.Keep
	}
	c.updateTimers(a.Node, out.Election, out.Heartbeat)
	c.recordEvent(event{kind: trace.Configure, node: a.Node, extra: &eventExtra{notes: out.Notes, text: nodeConfig.describeOverrides(c.config)}})
	return nil
}
