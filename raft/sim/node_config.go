package sim

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"raftplay/raft"
)

// NodeConfig is the complete set of effective settings of one node, which combines the cluster-wide
// settings with the node's overrides.
type NodeConfig struct {
	Rules raft.Rules
	// ElectionMin, ElectionMax and Heartbeat have the same meaning as in [Timers], but are measured
	// on the node's own clock.
	ElectionMin   int64
	ElectionMax   int64
	Heartbeat     int64
	ClockPerMille int64    // ClockPerMille is the node's clock speed, from 100 to 10000. 1000 is normal speed.
	DiskLatency   [2]int64 // DiskLatency is the minimum and maximum flush time in milliseconds. See [Disk].
}

// normalClockPerMille is the ClockPerMille of a clock that runs at the normal speed.
const normalClockPerMille = 1000

// NodeSettings is the serialized form of a node's overrides. Omitted fields inherit the
// cluster-wide settings.
type NodeSettings struct {
	Rules map[string]bool `json:"rules,omitempty"`
	Params
	ElectionTimeout   *[2]int64         `json:"electionTimeout,omitempty"`
	HeartbeatInterval *int64            `json:"heartbeatInterval,omitempty"`
	ClockSpeed        *ClockSpeed       `json:"clockSpeed,omitempty"`
	Disk              *NodeDiskSettings `json:"disk,omitempty"` // Disk needs a cluster with buffered disks.
}

// NodeDiskSettings holds the disk settings that one node can override.
type NodeDiskSettings struct {
	Latency [2]int64 `json:"latency"` // Latency is the minimum and maximum flush time in milliseconds.
}

// ClockSpeed is the speed of a node's clock as a factor from 0.1 to 10, in steps of 0.001.
type ClockSpeed float64

// ClockSpeedOf converts thousandths of the normal speed, in which the simulator computes, to a factor.
func ClockSpeedOf(thousandths int64) ClockSpeed { return ClockSpeed(thousandths) / 1000 }

// Thousandths is the inverse of [ClockSpeedOf].
func (s ClockSpeed) Thousandths() int64 { return int64(math.Round(float64(s) * 1000)) }

func (s ClockSpeed) validate() error {
	if s < 0.1 || s > 10 || ClockSpeedOf(s.Thousandths()) != s {
		return fmt.Errorf("clockSpeed is %g: it must be from 0.1 to 10 in steps of 0.001", s)
	}
	return nil
}

// defaultNodeConfig returns the settings of a node that has no overrides.
func (c *Config) defaultNodeConfig() NodeConfig {
	return NodeConfig{
		Rules:         c.Rules,
		ElectionMin:   c.Timers.ElectionMin,
		ElectionMax:   c.Timers.ElectionMax,
		Heartbeat:     c.Timers.Heartbeat,
		ClockPerMille: normalClockPerMille,
		DiskLatency:   [2]int64{c.Disk.LatencyMin, c.Disk.LatencyMax},
	}
}

// initialNodeConfig returns the settings that the node id starts with.
func (c *Config) initialNodeConfig(id raft.NodeID) NodeConfig {
	if nodeConfig := c.Overrides[id]; nodeConfig != (NodeConfig{}) {
		return nodeConfig
	}
	return c.defaultNodeConfig()
}

// resolveOverrides applies the overrides s to the cluster-wide settings and returns the result. It
// returns an error that names the first invalid setting.
func (c *Config) resolveOverrides(s *NodeSettings) (NodeConfig, error) {
	n := c.defaultNodeConfig()
	if err := setRules(&n.Rules, s.Rules); err != nil {
		return n, err
	}
	s.applyParams(&n.Rules)

	if s.ElectionTimeout != nil {
		n.ElectionMin, n.ElectionMax = s.ElectionTimeout[0], s.ElectionTimeout[1]
	}
	setIfPresent(&n.Heartbeat, s.HeartbeatInterval)
	if s.ClockSpeed != nil {
		if err := s.ClockSpeed.validate(); err != nil {
			return n, err
		}
		n.ClockPerMille = s.ClockSpeed.Thousandths()
	}

	if s.Disk != nil {
		if !c.Disk.Buffered {
			return n, RejectUnsupported.Errorf("a disk latency needs buffered disks, " +
				"because writes are otherwise durable immediately: start the cluster with disk: {mode: buffered}")
		}
		n.DiskLatency = s.Disk.Latency
	}
	return n, n.validate(c)
}

// SetOverrides sets per-node overrides, keyed by node name, such as "N-2". Call it after setting
// the cluster-wide fields, because omitted settings are copied from them. It returns an error for
// an unknown node or an invalid setting.
func (c *Config) SetOverrides(overrides map[string]*NodeSettings) error {
	for _, name := range slices.Sorted(maps.Keys(overrides)) {
		id, known := raft.ParseNodeID(name)
		if !known || int(id) > c.Nodes || overrides[name] == nil {
			return RejectUnknownNode.Errorf(
				"cannot override the settings of unknown node %.20q: the nodes are N-1 to N-%d", name, c.Nodes)
		}

		nodeConfig, err := c.resolveOverrides(overrides[name])
		if err != nil {
			return fmt.Errorf("overrides for %s: %w", id, err)
		}
		if nodeConfig != c.defaultNodeConfig() {
			c.Overrides[id] = nodeConfig
		}
	}
	return nil
}

// SetRule turns a rule on or off for every node, except those that override the rule.
func (c *Config) SetRule(rule raft.Rule, on bool) {
	for id := range c.Overrides {
		// A node with any override has its own copy of all rules, including those that it inherits.
		nodeConfig := &c.Overrides[id]
		hasOverrides := *nodeConfig != NodeConfig{}
		if hasOverrides && rule.IsEnabled(nodeConfig.Rules) == rule.IsEnabled(c.Rules) {
			rule.Set(&nodeConfig.Rules, on)
		}
	}
	rule.Set(&c.Rules, on)
}

// validate returns an error for the first setting of n that is invalid in a cluster with the configuration c.
func (n NodeConfig) validate(c *Config) error {
	if impl := c.implementation(); !impl.Capabilities().Rules && n.Rules != c.Rules {
		return RejectUnsupported.Errorf(
			"the rules cannot be changed: the nodes run the implementation %s, which has no configurable rules",
			impl.Name())
	}
	return firstError(
		ClockSpeedOf(n.ClockPerMille).validate(),
		validateParams(n.Rules),
		checkRange("electionTimeout minimum", n.ElectionMin, 1, maxDurationMs),
		checkRange("electionTimeout maximum", n.ElectionMax, n.ElectionMin, maxDurationMs),
		Disk{LatencyMin: n.DiskLatency[0], LatencyMax: n.DiskLatency[1]}.validate(),
		checkRange("heartbeatInterval", n.Heartbeat, 1, maxDurationMs))
}

// validateOverrides returns an error for the first node that has overrides but does not exist, or has an invalid one.
func (c *Config) validateOverrides() error {
	for id := range c.Overrides {
		nodeConfig := c.Overrides[id]
		if nodeConfig == (NodeConfig{}) {
			continue
		}

		if id == 0 || id > c.Nodes {
			return RejectUnknownNode.Errorf(
				"cannot override the settings of unknown node %s: the nodes are N-1 to N-%d", raft.NodeID(id), c.Nodes)
		}
		if err := nodeConfig.validate(c); err != nil {
			return fmt.Errorf("overrides for %s: %w", raft.NodeID(id), err)
		}
	}
	return nil
}

// overrides returns the settings in which n differs from the cluster-wide settings in c, or nil if
// there are none.
func (n NodeConfig) overrides(c *Config) *NodeSettings {
	defaults := c.defaultNodeConfig()
	if n == defaults || n == (NodeConfig{}) {
		return nil
	}

	defaultTimeout := [2]int64{defaults.ElectionMin, defaults.ElectionMax}
	return &NodeSettings{
		Rules:             diffRules(n.Rules, defaults.Rules),
		Params:            diffParams(n.Rules, defaults.Rules),
		ElectionTimeout:   nilIfDefault(defaultTimeout, [2]int64{n.ElectionMin, n.ElectionMax}),
		HeartbeatInterval: nilIfDefault(defaults.Heartbeat, n.Heartbeat),
		ClockSpeed:        nilIfDefault(ClockSpeedOf(defaults.ClockPerMille), ClockSpeedOf(n.ClockPerMille)),
		Disk:              nilIfDefault(NodeDiskSettings{defaults.DiskLatency}, NodeDiskSettings{n.DiskLatency}),
	}
}

// describe formats a node's overrides as a comma-separated list, or returns "" if there
// are none. The text is stored in the journal and parsed by the front end, so its format must not
// change.
func (s *NodeSettings) describe() string {
	if s == nil {
		return ""
	}

	var parts []string
	for _, rule := range raft.RuleList {
		if on, overridden := s.Rules[rule.Name]; overridden {
			parts = append(parts, rule.Name+" "+formatOnOff(on))
		}
	}
	for i, field := range s.Fields() { // The fields are in the order of raft.Params.
		if value := *field; value != nil {
			parts = append(parts, fmt.Sprintf("%s %d", raft.Params[i].Name, *value))
		}
	}

	timers := TimerDurations{ElectionTimeout: s.ElectionTimeout, HeartbeatInterval: s.HeartbeatInterval}
	parts = append(parts, timers.describe()...)
	if s.ClockSpeed != nil {
		parts = append(parts, fmt.Sprintf("clock at %d ‰", s.ClockSpeed.Thousandths()))
	}
	if s.Disk != nil {
		parts = append(parts, "disk latency "+formatMsRange(s.Disk.Latency))
	}
	return strings.Join(parts, ", ")
}

// NodeConfig returns the current settings of the node id, which must exist.
func (c *Cluster) NodeConfig(id raft.NodeID) NodeConfig { return *c.nodeConfigs[id] }

// ShortestElectionTimeout returns the least number of milliseconds of cluster time for which op
// starts the election timer. It returns 0 if op does not start the timer.
func (n *NodeConfig) ShortestElectionTimeout(op raft.TimerOp) int64 {
	switch op {
	case raft.Restart:
		return n.ToClusterTime(n.ElectionMin)
	case raft.RestartMax:
		return n.ToClusterTime(n.ElectionMax)
	case raft.Keep, raft.Stop:
	}
	return 0
}

// ToClusterTime converts ms milliseconds on the node's clock to cluster time. The result is at
// least 1 ms for a clock that runs fast.
func (n *NodeConfig) ToClusterTime(ms int64) int64 {
	if n.ClockPerMille == normalClockPerMille {
		return ms
	}
	return max(1, ms*normalClockPerMille/n.ClockPerMille)
}
