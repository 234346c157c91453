package sim

import (
	"errors"
	"fmt"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/trace"
)

// TimerDurations holds new cluster-wide durations for a run in progress, in virtual milliseconds. An omitted
// duration keeps its current value.
type TimerDurations struct {
	ElectionTimeout   *[2]int64 `json:"electionTimeout,omitempty"`
	HeartbeatInterval *int64    `json:"heartbeatInterval,omitempty"`
}

// describe returns a phrase for each duration that d specifies.
func (d TimerDurations) describe() (parts []string) {
	if d.ElectionTimeout != nil {
		parts = append(parts, "election timeout "+formatMsRange(*d.ElectionTimeout))
	}
	if d.HeartbeatInterval != nil {
		parts = append(parts, fmt.Sprintf("heartbeat every %d ms", *d.HeartbeatInterval))
	}
	return parts
}

// with returns t with the durations that d specifies. d may be nil. It returns an error if d is empty or invalid.
func (t Timers) with(d *TimerDurations) (Timers, error) {
	if d == nil {
		return t, nil
	}
	if *d == (TimerDurations{}) {
		return t, errors.New("the timer settings are empty: set electionTimeout or heartbeatInterval")
	}
	if d.ElectionTimeout != nil {
		t.ElectionMin, t.ElectionMax = d.ElectionTimeout[0], d.ElectionTimeout[1]
	}
	setIfPresent(&t.Heartbeat, d.HeartbeatInterval)
	return t, t.validate()
}

func (t Timers) validate() error {
	return firstError(
		checkRange("timers.electionTimeout minimum", t.ElectionMin, 1, maxDurationMs),
		checkRange("timers.electionTimeout maximum", t.ElectionMax, t.ElectionMin, maxDurationMs),
		checkRange("timers.heartbeatInterval", t.Heartbeat, 1, maxDurationMs))
}

// diffTimers returns the durations in which after differs from before.
func diffTimers(before, after Timers) TimerDurations {
	oldTimeout := [2]int64{before.ElectionMin, before.ElectionMax}
	newTimeout := [2]int64{after.ElectionMin, after.ElectionMax}
	return TimerDurations{
		ElectionTimeout:   nilIfDefault(oldTimeout, newTimeout),
		HeartbeatInterval: nilIfDefault(before.Heartbeat, after.Heartbeat),
	}
}

// Timers returns the current cluster-wide timer settings, which a node can override.
func (c *Cluster) Timers() Timers { return c.timers }

// configWithCurrentTimers returns the configuration from which a node now inherits the settings
// that it does not override.
func (c *Cluster) configWithCurrentTimers() *Config {
	config := *c.config
	config.Timers = c.timers
	return &config
}

// propagateTimers gives the cluster-wide durations, which changed in the event cause, to the nodes that do not
// override them. A running timer keeps its deadline.
func (c *Cluster) propagateTimers(cause int) {
	nodes := raft.FirstNodes(c.size).IDs()
	for _, id := range nodes {
		c.inheritTimers(id)
	}
	c.updateShortestTimeout()

	if !c.config.Capabilities().Configure {
		return // Another implementation never learns the durations, because the simulator fires its timers.
	}
	for _, id := range nodes {
		oldLease := c.Observe(id).LeaseUntil
		options := c.nodeOptions(id)
		out := c.stepNode(id, engine.Input{Kind: engine.Configure, Settings: &options})

		// The rules are unchanged, so the only visible effect is that a leader can give up its lease.
		if c.Observe(id).LeaseUntil != oldLease {
			extra := &eventExtra{notes: out.Notes, text: c.nodeOverrides[id].describe()}
			c.recordEvent(event{kind: trace.Configure, node: id, cause: cause, extra: extra})
		}
		c.stepped = false // Otherwise the next event would be recorded as if its node had taken a step.
	}
}

// inheritTimers updates the settings of the node id with the cluster-wide durations that it does not override.
func (c *Cluster) inheritTimers(id raft.NodeID) {
	config := *c.nodeConfigs[id] // Clones share the old settings.
	overrides := c.nodeOverrides[id]
	if overrides == nil || overrides.ElectionTimeout == nil {
		config.ElectionMin, config.ElectionMax = c.timers.ElectionMin, c.timers.ElectionMax
	}
	if overrides == nil || overrides.HeartbeatInterval == nil {
		config.Heartbeat = c.timers.Heartbeat
	}
	c.nodeConfigs[id] = &config
}

func (c *Cluster) updateShortestTimeout() {
	c.shortestTimeout = c.timers.ElectionMin
	for _, n := range c.nodeConfigs[1 : c.size+1] {
		c.shortestTimeout = min(c.shortestTimeout, n.ElectionMin)
	}
}
