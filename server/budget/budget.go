// Package budget limits the size of runs, which bounds the cost of replaying runs from untrusted
// sources.
//
// A run may continue while its weight (its event count, with large events counting as several) is
// below the limit, so the action that crosses the limit is its last action. Creating and replaying
// a run use this same rule, so a server can replay any run that it allowed to be created.
//
// Call [Limits.ValidateConfig] to check a configuration, and [Budget.HasRemaining] while the run
// executes.
package budget

import (
	"fmt"
	"math"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
)

// Size limits for the run in a share link. They are enforced while a run is being created, so that
// every run can be shared.
const (
	// MaxActionBytes is the maximum size of the encoded actions before compression, in bytes.
	MaxActionBytes = 512 << 10
	// MaxRunBytes is the maximum size of the whole run and its scenario before compression, in bytes.
	MaxRunBytes = lang.MaxSize + MaxActionBytes + 32<<10
	// MaxLinkLength is the maximum length of a link in characters, assuming incompressible data.
	MaxLinkLength = (MaxRunBytes+MaxRunBytes/1024)*4/3 + 1024
)

// MaxLogIndex bounds the log index, the keys and the cached responses of each node in a live session
// on a shared server. Many operations copy those, so their cost would otherwise have no bound. A
// request every five seconds for 90 minutes needs about half of it.
const MaxLogIndex = 2000

// Limits bounds the size of a run.
type Limits struct {
	Nodes   int // maximum number of nodes in the cluster
	Entries int // maximum number of entries in one AppendEntries request
	Events  int // maximum total weight of the run's events; see [trace.Journal.Weight]
	// LogIndex limits each node's last log index, and also its numbers of keys and cached
	// responses. Zero means no limit.
	LogIndex int
	// Continue, if not nil, is called frequently, even during work that adds no events. It stops
	// the run by returning false.
	Continue func() bool
}

// DefaultLimits returns generous limits for runs on the user's own machine. They are higher than a
// server's default limits, so that the command line can open links from servers with raised limits.
func DefaultLimits() Limits {
	return Limits{Nodes: raft.MaxNodes, Entries: 1000, Events: 5 * lang.MaxEvents}
}

// Unlimited returns limits for replaying a run that was already checked when it was created.
func Unlimited() Limits {
	return Limits{Nodes: raft.MaxNodes, Entries: math.MaxInt, Events: math.MaxInt}
}

// NewBudget returns a budget that applies l to run.
func (l Limits) NewBudget(run *sim.Run) *Budget {
	return &Budget{Limits: l, run: run}
}

// ValidateConfig returns an error if c exceeds the limit on nodes or on entries per message, or if
// the actions would make it exceed either limit.
func (l Limits) ValidateConfig(c sim.Config, actions ...sim.Action) error {
	maxNodes := min(l.Nodes, raft.MaxNodes)
	if c.Nodes > maxNodes {
		return fmt.Errorf("nodes is %d, but the limit is %d", c.Nodes, maxNodes)
	}

	// A node's override or an action can raise the number of entries, so check the largest value.
	maxEntries := c.Rules.MaxEntries
	for _, override := range c.Overrides {
		maxEntries = max(maxEntries, override.Rules.MaxEntries)
	}
	for _, a := range actions {
		if excess := raft.NodesAddedBy(a.Command) &^ raft.FirstNodes(maxNodes); excess != 0 {
			return fmt.Errorf("%q would grow the cluster beyond the limit of %d nodes", a.Command, maxNodes)
		}
		if a.Overrides != nil && a.Overrides.MaxEntries != nil {
			maxEntries = max(maxEntries, *a.Overrides.MaxEntries)
		}
	}
	if maxEntries > l.Entries {
		return fmt.Errorf("maxEntries is %d, but the limit is %d", maxEntries, l.Entries)
	}
	return nil
}

// ValidateState returns an error if a node has reached l.LogIndex at the end of run.
func (l Limits) ValidateState(run *sim.Run) error {
	nodes := run.Journal().Last().Nodes
	for i := 1; i < len(nodes) && l.LogIndex > 0; i++ { // Node IDs start at 1, and a limit of 0 means none.
		n := &nodes[i]
		largest := max(int(n.Log.LastIndex()), len(n.StateMachine), len(n.Responses))
		if largest >= l.LogIndex {
			return fmt.Errorf("%s has reached the limit of %d log entries, keys or cached responses", n.ID, l.LogIndex)
		}
	}
	return nil
}

// Budget tracks the size of a run against the limits on its events and its nodes' state.
type Budget struct {
	Limits Limits

	run     *sim.Run
	stopped bool // whether Limits.Continue has returned false
}

// HasRemaining reports whether the run may continue. Call it before each action and after each step
// of an automatic run.
func (b *Budget) HasRemaining() bool {
	if b.Limits.Continue != nil && !b.Limits.Continue() {
		b.stopped = true
	}
	return !b.stopped && b.run.Journal().Weight() < b.Limits.Events && b.Limits.ValidateState(b.run) == nil
}
