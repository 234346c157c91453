package sim

import (
	"fmt"
	"maps"
	"slices"

	"raftplay/raft"
	"raftplay/raft/engine"
)

// Config is the initial configuration of a run. Start from [DefaultConfig] or [Settings.Config],
// because the zero value is not valid.
type Config struct {
	Nodes int // Nodes is the initial cluster size, from 1 to raft.MaxNodes.
	// Implementation is the Raft implementation that every node runs. Nil selects package raft.
	Implementation engine.Implementation
	Rules          raft.Rules
	Timers         Timers
	Network        Network
	// Overrides holds per-node settings, indexed by node ID. A zero element means that the node
	// uses the cluster-wide settings.
	Overrides [raft.MaxNodes + 1]NodeConfig
	Clients   Clients
	Disk      Disk
	// ManualSend keeps messages in their sender's outbox until an action or a policy sends them. If
	// it is false, messages are sent immediately.
	ManualSend bool
	Seed       uint64
}

// Timers configures the nodes' election and heartbeat timers. Durations are in virtual
// milliseconds.
type Timers struct {
	Running     bool  // Running makes timers fire as virtual time passes. Otherwise only actions fire them.
	ElectionMin int64 // Each election timeout is picked at random from ElectionMin to ElectionMax (1 to 60000).
	ElectionMax int64
	Heartbeat   int64 // Heartbeat is the interval between a leader's heartbeats (1 to 60000).
}

// Clients configures the simulated clients.
type Clients struct {
	Count int // Count is the number of clients, from 1 to raft.MaxClients.
	// Timeout is the number of milliseconds that a client waits for a response before it tries the
	// next node. It applies only while timers run. A nonzero Timeout also makes clients follow
	// redirects. If it is 0, clients send requests only in response to actions.
	Timeout int64
}

// Disk configures how nodes persist their state.
type Disk struct {
	// Buffered keeps each write pending until an action, a policy or the passage of time flushes
	// it. If it is false, writes are durable immediately, as Figure 2 assumes.
	Buffered   bool
	LatencyMin int64 // A flush takes from LatencyMin to LatencyMax milliseconds (0 to 60000).
	LatencyMax int64
}

func (d Disk) validate() error {
	return firstError(
		checkRange("disk.latency minimum", d.LatencyMin, 0, maxDurationMs),
		checkRange("disk.latency maximum", d.LatencyMax, d.LatencyMin, maxDurationMs))
}

// Network configures the latency and reliability of every link. Random choices are derived
// from the run's seed.
type Network struct {
	LatencyMin int64 // A message takes from LatencyMin to LatencyMax milliseconds (0 to 60000).
	LatencyMax int64
	Loss       int  // Loss is the number of messages lost per 1000.
	Duplicate  int  // Duplicate is the number of messages duplicated per 1000.
	Reorder    bool // Reorder lets a message overtake an earlier message on the same link.
}

// DefaultConfig returns the defaults of the latest behavior version, which are three nodes, the
// paper profile, manual timers and the timeouts that the paper suggests (§5.6, §9.3).
func DefaultConfig() Config { return LatestVersion().Defaults }

// Validate returns an error for the first invalid setting. The error names the setting and its
// allowed range.
func (c Config) Validate() error {
	impl := c.implementation()
	if !impl.Capabilities().Rules && c.Rules != DefaultConfig().Rules {
		return RejectUnsupported.Errorf(
			"the rules cannot be changed: the nodes run the implementation %s, which has no configurable rules",
			impl.Name())
	}
	if c.Disk.Buffered && !impl.Capabilities().SlowDisk {
		return RejectUnsupported.Errorf(
			"the disk cannot be buffered: the implementation %s makes its writes durable immediately", impl.Name())
	}

	return firstError(
		checkRange("nodes", int64(c.Nodes), 1, raft.MaxNodes),
		validateParams(c.Rules),
		c.Timers.validate(),
		c.Network.Settings().validate(),
		c.Disk.validate(),
		checkRange("clients", int64(c.Clients.Count), 1, raft.MaxClients),
		checkRange("clients.timeout", c.Clients.Timeout, 0, maxDurationMs),
		c.validateOverrides())
}

// SetImplementation selects the registered implementation with the given name, or the default if name
// is empty. It returns an error if there is no such implementation.
func (c *Config) SetImplementation(name string) error {
	impl, err := engine.ByName(name)
	if err != nil {
		return err
	}

	c.Implementation = impl
	if impl == (engine.Raftplay{}) {
		c.Implementation = nil // The simulator recognizes package raft by nil.
	}
	return nil
}

// Capabilities returns the optional features of the nodes' implementation.
func (c *Config) Capabilities() engine.Capabilities { return c.implementation().Capabilities() }

func (c Config) implementation() engine.Implementation {
	if c.Implementation == nil {
		return engine.Raftplay{}
	}
	return c.Implementation
}

// maxDurationMs is the upper limit of every duration setting, in milliseconds.
const maxDurationMs = 60_000

func validateParams(r raft.Rules) error {
	for _, param := range raft.Params {
		if err := checkRange(param.Name, int64(param.Get(r)), int64(param.Min), int64(param.Max)); err != nil {
			return err
		}
	}
	return nil
}

func checkRange(name string, value, low, high int64) error {
	if value < low || value > high {
		return fmt.Errorf("%s is %d: it must be from %d to %d", name, value, low, high)
	}
	return nil
}

// firstError returns the first non-nil error in errs, or nil if there is none.
func firstError(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// WithRules returns a copy of the configuration with the named rules turned on or off. The names
// are those in [raft.RuleList]. It returns an error if a name is unknown or the implementation has
// no configurable rules.
func (c Config) WithRules(rules map[string]bool) (Config, error) {
	for _, name := range slices.Sorted(maps.Keys(rules)) {
		rule, err := raft.RuleByName(name)
		if err != nil {
			return c, err
		}
		c.SetRule(rule, rules[name])
	}
	return c, c.Validate()
}
