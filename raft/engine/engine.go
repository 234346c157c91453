// Package engine defines the interface between the simulator and a Raft node, so that the simulator
// can run other Raft implementations besides package raft.
//
// An [Implementation] creates nodes and declares their capabilities. A [Node] processes one [Input]
// at a time, returns its effects in an [Output], and exposes its state as an [Observation]. The
// caller supplies the clock, network, disk and randomness, so the same inputs must always produce
// the same outputs.
//
// # Adding an implementation
//
// Write a type that satisfies [Implementation] and a type that satisfies [Node]. If the nodes
// cannot be copied, implement the node protocol instead and use package external, which copies a node
// by replaying its inputs. Use [Capabilities] to declare which optional inputs the nodes handle;
// the simulator rejects the other actions. Call [Register] to make the implementation selectable by
// name.
//
// A node can send messages in its own format ([raft.Foreign]), leave parts of its state unknown
// ([raft.StateParts]), report debug output, faults and errors ([raft.Diagnostics]), and explain its
// decisions in free text ([raft.FreeTextNote]).
package engine

import (
	"fmt"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
	"raftplay/raft/trace"
)

// Implementation creates the nodes of one Raft implementation. Values must be comparable with ==
// and behave identically on every machine.
type Implementation interface {
	// Name returns the name that selects the implementation in a configuration.
	Name() string
	// Capabilities reports which optional features the nodes support.
	Capabilities() Capabilities
	// New returns a node in its initial state.
	New(Options) Node
}

// Capabilities lists the optional features of an implementation.
type Capabilities struct {
	// Rules means that the nodes run package raft, so the rules in [raft.Rules] can be turned on and
	// off, and tools can rely on them to predict what a node does.
	Rules       bool
	Edits       bool // the Edit input
	Restart     bool // the Crash and Boot inputs
	Wipe        bool // the Wipe input
	Campaign    bool // the Campaign input
	StepDown    bool // the StepDown input
	HeartbeatTo bool // the HeartbeatTo input
	Snapshots   bool // the Compact input
	Transfer    bool // the Transfer input
	Membership  bool // client commands that change the configuration
	SlowDisk    bool // [raft.Options.SlowDisk] and the Flush input
	FreezeClock bool // the Resume input
	Configure   bool // the Configure input
	Tick        bool // the Tick input
	Loss        bool // the Lost input

	Recorded bool // The nodes only repeat the steps of one recorded run.
}

// Options configures a new node.
type Options = raft.Options

// Node is one member of a Raft cluster. Except for Clone, its methods are not safe for concurrent
// use.
type Node interface {
	// Step processes one input. The next call overwrites the output, but the caller may retain its
	// messages.
	Step(*Input) *Output
	// Observe returns the node's observable state. The result is valid until the next Step, but the
	// contents of its slices never change.
	Observe() Observation
	// Fingerprint returns a hash of all state that can affect the node's future behavior.
	Fingerprint() uint64
	// Clone returns an independent copy. It does not modify the node, so several goroutines may
	// clone a node that is no longer being stepped.
	Clone() Node
	// Successor returns a copy of the node that the caller uses in place of the original. It is
	// cheaper than Clone, but afterward the original may only be observed and cloned, never
	// stepped.
	Successor() Node
	// UnsharedBytes returns the heap memory that the node holds in addition to prev. The node must be
	// a clone of prev that has since processed at most one input. If prev is nil, nothing is shared.
	UnsharedBytes(prev Node) int
}

// Reducer is an optional interface for nodes that can identify irrelevant state and messages. The
// model checker uses it to reduce the state space.
type Reducer interface {
	Node
	// Reduce clears the state that cannot affect the node's future behavior.
	Reduce()
	// Elapse makes the node behave at the time now as it would have behaved ms milliseconds later.
	Elapse(now, ms int64)
	// LeaseRound returns a number that grows when the node starts to acquire or renew a lease.
	LeaseRound() uint32
	// SymmetricFingerprint returns a fingerprint that ignores the node's own ID. It reports false if
	// the rest of the state may treat the nodes a and b differently.
	SymmetricFingerprint(a, b raft.NodeID) (fingerprint uint64, ok bool)
	// Ignores reports whether a message can never affect the node, no matter when it arrives.
	Ignores(*raft.Message) bool
	// Rejects reports whether the node will always reject a request for its stale term, no matter
	// when it arrives.
	Rejects(*raft.Message) bool
}

// InputKind identifies the type of an input.
type InputKind uint8

// These are the kinds of input that a node can process.
const (
	Receive          InputKind = iota + 1 // Receive delivers Input.Message to the node.
	ElectionTimeout                       // the election timer expired
	HeartbeatTimeout                      // the heartbeat timer expired
	Campaign                              // force an election, bypassing leader stickiness
	Crash                                 // stop and lose all state that is not on disk
	Boot                                  // restart after a crash
	Wipe                                  // erase the disk of a crashed node
	Edit                                  // Edit applies the manual change in Input.Edit.
	HeartbeatTo                           // HeartbeatTo makes a leader send a heartbeat only to the node Input.To.
	StepDown                              // become a follower in the current term
	Configure                             // Configure switches the node to the rules and timeout in Input.Settings.
	// Resume continues a node whose clock was stopped for Input.PausedFor milliseconds.
	Resume
	Compact  // take a snapshot
	Transfer // Transfer makes a leader transfer leadership to the node Input.To.
	// Join asks the leader Input.To to add this node to the cluster. It requires the rule nodesRequestMembership.
	Join
	Leave // Leave asks the leader Input.To to remove this node from the cluster.
	// Flush completes the pending disk write at position Input.Writes, where 0 is the oldest.
	Flush
	Tick // Tick advances the node's own clock by Input.Ms.
	// Lost reports the loss of Input.Message, which is a foreign request from the node or a foreign reply to it.
	Lost
)

// Input is an event for a node to process. Kind determines which of the other fields are used.
type Input struct {
	Kind InputKind
	Now  int64 // virtual time in milliseconds
	// Nodes is the number of nodes in the cluster, or 0 if it has not changed since the last input.
	Nodes   int
	Message *raft.Message // Message is the message that a Receive input delivers. It must not be modified.
	Edit    *raft.Edit    // Edit is the manual change that an Edit input applies.
	To      raft.NodeID   // To is the target node of a HeartbeatTo, Transfer, Join or Leave input.
	// Writes is the position of the write that a Flush completes, or the number of pending writes that survive a Crash.
	Writes int
	// UpTo is the last index that the snapshot of a Compact input covers, or 0 for all applied entries.
	UpTo raft.Index
	// Reconfigured tells the node of a Wipe input that the cluster no longer has its initial
	// configuration.
	Reconfigured bool
	// Settings holds the new rules and timeouts for Configure.
	Settings  *Options
	PausedFor int64 // PausedFor is the length of the pause that a Resume input ends, in milliseconds.
	Ms        int64 // Ms is the duration of a Tick input, in milliseconds.
	// Yield, if not nil, lets other work run. A node calls it often during a step that takes long.
	Yield func()
}

// Output holds the effects that a node requests and the notes that explain its decisions.
type Output = raft.Output

// Observation is the observable state of a node.
type Observation struct {
	*raft.Visible

	// ElectionTimer and HeartbeatTimer report which timers should run when timers are enabled.
	ElectionTimer, HeartbeatTimer bool

	Log trace.Log
	// Changed is the lowest log index that the last input added or removed, or 0. Compacting the log does not set it.
	Changed raft.Index

	Pairs            []raft.Pair           // state machine contents, sorted by key
	Responses        []raft.CachedResponse // cached client responses (§8), sorted by request ID
	ResponsesEvicted bool                  // the last input discarded cached responses

	// Reply is the last reply of a node that speaks the node protocol, or nil. It must not be modified.
	Reply *nodeproto.Reply
	// Request is the last request that the node's last input caused, or nil. It must not be modified.
	Request *nodeproto.Request
	// HistoryBytes estimates the memory of the inputs and replies that such a node retains in order to
	// be cloned. Stepping a clone can take time in proportion to it.
	HistoryBytes int
	// Err is set if the node could not be created. A step reports its error in [raft.Diagnostics].
	Err error
}

// implementations lists the implementations that a configuration can select. The first is the
// default.
var implementations = []Implementation{Raftplay{}}

// Register lets configurations select impl by its name, replacing any implementation of that name.
// Scenario files, links and API requests can name only registered implementations, so they can never
// start a program of their choice. Call Register before any concurrent use of this package.
func Register(impl Implementation) {
	if i := slices.Index(Names(), impl.Name()); i >= 0 {
		implementations[i] = impl
	} else {
		implementations = append(implementations, impl)
	}
}

// Names returns the names of the registered implementations, starting with the default.
func Names() []string {
	names := make([]string, len(implementations))
	for i, impl := range implementations {
		names[i] = impl.Name()
	}
	return names
}

// ByName returns the implementation with the given name, or the default if name is empty.
func ByName(name string) (Implementation, error) {
	if name == "" {
		return implementations[0], nil
	}
	for _, impl := range implementations {
		if impl.Name() == name {
			return impl, nil
		}
	}
	return nil, fmt.Errorf("unknown implementation %q (available: %s)", name, strings.Join(Names(), ", "))
}
