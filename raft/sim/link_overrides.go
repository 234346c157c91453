package sim

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// linkOverride holds the settings in which one directed link differs from the network settings. It
// is immutable, so clones of a cluster share it.
type linkOverride struct {
	from, to raft.NodeID
	settings NetworkSettings
}

// formatMsRange formats a range of durations as "5 to 15 ms", or as "5 ms" if its bounds are equal.
func formatMsRange(r [2]int64) string {
	if r[0] == r[1] {
		return fmt.Sprintf("%d ms", r[0])
	}
	return fmt.Sprintf("%d to %d ms", r[0], r[1])
}

// linkSettings returns the effective settings of the link between two addresses.
func (c *Cluster) linkSettings(from, to raft.NodeID) Network {
	for i := range c.linkOverrides {
		if o := &c.linkOverrides[i]; o.from == from && o.to == to {
			return c.network.With(&o.settings)
		}
	}
	return c.network
}

// MaxLatency returns the most milliseconds that a message takes on the link between two nodes.
func (c *Cluster) MaxLatency(from, to raft.NodeID) int64 { return c.linkSettings(from, to).LatencyMax }

// HasUnreliableLinks reports whether any link loses or duplicates messages at random.
func (c *Cluster) HasUnreliableLinks() bool {
	isUnreliable := func(l Network) bool { return l.Loss > 0 || l.Duplicate > 0 }
	isUnreliableOverride := func(o linkOverride) bool { return isUnreliable(c.network.With(&o.settings)) }
	return isUnreliable(c.network) || slices.ContainsFunc(c.linkOverrides, isUnreliableOverride)
}

// setNetwork applies a [SetNetwork] action to the link that it names, or else to the whole network and the timers.
func (c *Cluster) setNetwork(a Action) error {
	if a.Network == nil && a.Timers == nil {
		return errors.New("the network settings are missing")
	}
	if a.Node != raft.None || a.To != raft.None {
		return c.overrideLink(a)
	}

	settings := cmp.Or(a.Network, &NetworkSettings{})
	if err := settings.validate(); err != nil {
		return err
	}
	timers, err := c.timers.with(a.Timers)
	if err != nil {
		return err
	}

	changesOnlyTimers := a.Timers != nil && *settings == NetworkSettings{}
	if changesOnlyTimers && timers == c.timers {
		return RejectNoChange.Errorf("the cluster already has these settings")
	}

	network := c.network
	if !changesOnlyTimers {
		network = c.config.Network.With(settings) // An omitted network setting returns to its initial value.
	}
	c.changeSettings(network, timers)
	return nil
}

// changeSettings replaces the cluster-wide network and timer settings, which must be valid.
func (c *Cluster) changeSettings(network Network, timers Timers) {
	text := c.describeChange(network, timers)
	changesTimers := timers != c.timers
	c.network = network
	c.timers = timers

	// The event holds all network settings, and all timer durations if any of them changes.
	changes := []trace.Change{
		{Field: trace.LatencyMin, Value: uint64(c.network.LatencyMin)},
		{Field: trace.LatencyMax, Value: uint64(c.network.LatencyMax)},
		{Field: trace.LossRate, Value: uint64(c.network.Loss)},
		{Field: trace.DuplicationRate, Value: uint64(c.network.Duplicate)},
		{Field: trace.Reordering, Value: boolToUint(c.network.Reorder)},
	}
	if changesTimers {
		changes = append(changes,
			trace.Change{Field: trace.ElectionTimeoutMin, Value: uint64(timers.ElectionMin)},
			trace.Change{Field: trace.ElectionTimeoutMax, Value: uint64(timers.ElectionMax)},
			trace.Change{Field: trace.HeartbeatInterval, Value: uint64(timers.Heartbeat)})
	}
	seq := c.recordEvent(event{kind: trace.ConfigureNetwork, extra: &eventExtra{changes: changes, text: text}})

	if changesTimers {
		c.propagateTimers(seq)
	}
}

// describeChange describes the given settings that differ from the current ones, or all network
// settings if none differs.
func (c *Cluster) describeChange(network Network, timers Timers) string {
	var parts []string
	if network != c.network {
		changed := diffNetwork(c.network, network)
		parts = append(parts, changed.describe())
	}
	parts = append(parts, diffTimers(c.timers, timers).describe()...)

	if len(parts) == 0 {
		return network.Settings().describe()
	}
	return strings.Join(parts, ", ")
}

// overrideLink replaces the overrides of the link from a.Node to a.To with a.Network.
func (c *Cluster) overrideLink(a Action) error {
	if a.Timers != nil {
		return errors.New("a link has no timers: change them for the whole cluster, or override them on a node")
	}
	if err := errors.Join(c.checkNodeID(a.Node), c.checkNodeID(a.To), a.Network.validate()); err != nil {
		return err
	}
	if a.Node == a.To {
		return RejectSameNode.Errorf("%s has no link to itself", a.Node)
	}

	// The settings hold pointers, so they are compared by their descriptions.
	current := c.LinkOverrides(a.Node, a.To)
	text := a.Network.describe()
	if text == current.describe() {
		return RejectNoChange.Errorf("the link from %s to %s already has these settings", a.Node, a.To)
	}

	c.replaceLinkOverride(linkOverride{from: a.Node, to: a.To, settings: *a.Network})
	c.recordEvent(event{
		kind:   trace.ConfigureLink,
		node:   a.Node,
		change: trace.Change{Field: trace.LinkTo, Value: uint64(a.To)},
		extra:  &eventExtra{text: text},
	})
	return nil
}

// replaceLinkOverride makes o the override of its link, or removes that override if o has no settings. It builds a new
// sorted slice, because clones share the old one.
func (c *Cluster) replaceLinkOverride(o linkOverride) {
	at, found := slices.BinarySearchFunc(c.linkOverrides, o, func(x, y linkOverride) int {
		return cmp.Or(cmp.Compare(x.from, y.from), cmp.Compare(x.to, y.to))
	})
	before, after := c.linkOverrides[:at], c.linkOverrides[at:]
	if found {
		after = after[1:]
	}

	if o.settings == (NetworkSettings{}) {
		c.linkOverrides = slices.Concat(before, after)
	} else {
		c.linkOverrides = slices.Concat(before, []linkOverride{o}, after)
	}
}
