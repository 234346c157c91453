// Package external runs nodes that speak the node protocol in the simulator. [New] turns them into
// an [engine.Implementation].
//
// A protocol node is a [nodeproto.Node], such as a child process. A simulated node is the
// [engine.Node] that the simulator drives. The simulator copies its nodes in order to branch, but a
// process cannot be copied. The package therefore records the replies in a tree, and a
// simulated node is a pointer into that tree. Cloning a simulated node or repeating a step only
// reads the tree. A new step needs a protocol node that has received all the earlier requests. If
// there is none, the package replays those requests on another protocol node, and it reports a
// reply that differs as a [NondeterminismError]. The exception is a built-in protocol node that has a
// Clone method. Each of its steps runs on a copy, so its earlier replies are not kept.
//
// A protocol node only orders commands. This package adds the state machine, answers the clients,
// and decides when the simulator's timers restart. It validates every reply, and reports an invalid
// one as an error of the step, never as a Raft bug.
//
// # Sharing a run
//
// [Record] extracts the replies that a run has used, without anything that is private to the
// implementation's author. [Play] turns them into an implementation that can repeat the run
// anywhere, but cannot extend it. Most callers use package link, which does both when a run needs it.
package external

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/nodeproto"
)

// Options configures an implementation. The zero value suits nodes that are processes.
type Options struct {
	// NodeOptions is passed to every node in [nodeproto.Request.Options].
	NodeOptions map[string]string
	// BuiltIn declares that the nodes are part of this program and hold no resource except memory.
	// Each simulated node then has protocol nodes of its own, which are never closed and become
	// garbage with the run. Links to such runs hold no recorded replies. The nodes can also lose their
	// disks, and the messages of their faults are public.
	BuiltIn bool
}

// Implementation is a Raft implementation whose nodes speak the node protocol. It is safe for
// concurrent use.
type Implementation struct {
	name         string
	options      Options
	capabilities []nodeproto.Capability
	recorded     bool                    // recorded is true if the implementation comes from [Play].
	treeFor      func(raft.NodeID) *tree // treeFor returns the tree of a new simulated node.
	// shared is the one tree that all runs use, so that they share a limited number of processes. It
	// is nil if each simulated node has its own tree.
	shared *tree
}

// These constants limit the number of protocol nodes that one tree keeps. A shared tree needs one
// for each node of the largest cluster. Otherwise, even a run without branches would have to replay
// requests.
const (
	maxSharedWorkers  = raft.MaxNodes + 1
	maxPrivateWorkers = 4
)

// New returns an implementation that calls newNode, possibly from several goroutines, whenever it
// needs another protocol node. New starts one node to learn its capabilities, and returns an error
// if that fails. The caller must call [Implementation.Close] unless the nodes are built in.
func New(name string, newNode func() (nodeproto.Node, error), options Options) (*Implementation, error) {
	impl := &Implementation{name: name, options: options}
	shared := newTree(newNode, maxSharedWorkers, maxHistoryBytes)
	capabilities, err := impl.probeCapabilities(shared)
	if err != nil {
		_ = shared.close() // The first error is the cause.
		return nil, fmt.Errorf("cannot start a node of %s: %w", name, err)
	}

	if options.BuiltIn {
		// A link to a built-in run stores only its actions, so the run must always unfold in the same way.
		// Existing links expect a follower to redirect a read instead of forwarding it.
		impl.capabilities = slices.DeleteFunc(capabilities, func(c nodeproto.Capability) bool {
			return c == nodeproto.CanForwardReads
		})
		impl.treeFor = privateTrees(newNode)
		return impl, nil
	}

	impl.capabilities = capabilities
	impl.shared = shared
	impl.treeFor = func(raft.NodeID) *tree { return shared }
	return impl, nil
}

// probeCapabilities starts the first node of a three-node cluster in t, and returns the capabilities
// that it declares. It returns an error if the node speaks another version of the protocol.
func (impl *Implementation) probeCapabilities(t *tree) ([]nodeproto.Capability, error) {
	options := engine.Options{ID: 1, Configuration: raft.Configuration{Voters: raft.FirstNodes(3)}}
	started, err := t.next(t.root, impl.startRequest(options), nil)
	if err != nil {
		return nil, err
	}

	if version := started.reply.Version; version != nodeproto.Version {
		return nil, fmt.Errorf("the node speaks version %d of the node protocol, but Raftplay speaks version %d",
			version, nodeproto.Version)
	}
	return knownCapabilities(started.reply.Capabilities), nil
}

// privateTrees returns a function that gives each simulated node a tree of its own. If the protocol
// nodes can be cloned, all trees clone one node that is never started.
func privateTrees(newNode func() (nodeproto.Node, error)) func(raft.NodeID) *tree {
	unstarted, _ := newNode() // If this fails, the trees call newNode themselves and report the error.
	return func(raft.NodeID) *tree {
		private := newTree(newNode, maxPrivateWorkers, maxBuiltInBytes)
		if original, ok := unstarted.(cloner); ok {
			private.root.node = original
		}
		return private
	}
}

// knownCapabilities returns the declared capabilities that this package uses, without duplicates.
func knownCapabilities(declared []nodeproto.Capability) []nodeproto.Capability {
	known := []nodeproto.Capability{nodeproto.CanRestart, nodeproto.CanTick, nodeproto.CanHandleLoss, nodeproto.CanRead,
		nodeproto.CanSnapshot, nodeproto.CanTransfer, nodeproto.CanReconfigure, nodeproto.CanForwardReads}
	return slices.DeleteFunc(known, func(c nodeproto.Capability) bool { return !slices.Contains(declared, c) })
}

// Name returns the name that was passed to [New].
func (impl *Implementation) Name() string { return impl.name }

// Can reports whether the nodes have declared the capability.
func (impl *Implementation) Can(c nodeproto.Capability) bool {
	return slices.Contains(impl.capabilities, c)
}

// Capabilities translates the capabilities that the nodes have declared.
func (impl *Implementation) Capabilities() engine.Capabilities {
	return engine.Capabilities{
		Restart:    impl.Can(nodeproto.CanRestart),
		Snapshots:  impl.Can(nodeproto.CanSnapshot),
		Transfer:   impl.Can(nodeproto.CanTransfer),
		Membership: impl.Can(nodeproto.CanReconfigure),
		Tick:       impl.Can(nodeproto.CanTick),
		Loss:       impl.Can(nodeproto.CanHandleLoss),
		Wipe:       impl.options.BuiltIn && impl.Can(nodeproto.CanRestart),
		Recorded:   impl.recorded,
	}
}

// New starts a simulated node. It reports a failure in [engine.Observation.Err].
//
// The node's [engine.Observation.Reply] describes its last input. If that input took several
// requests, because it also reported lost messages, the reply combines their effects. If it took
// none, the reply has only the node's state.
func (impl *Implementation) New(o engine.Options) engine.Node {
	return startNode(impl, impl.treeFor(o.ID), o)
}

// DelaysSeedBit is the bit of a run's seed that sets [nodeproto.Request.Delays]. The setting is part
// of the seed so that saved findings and links preserve it. The bit is high so that the small seeds
// that users choose give runs without delays.
const DelaysSeedBit = 1 << 40

// The bits of a run's seed from PauseSeedShift on hold [nodeproto.Request.PausePoint], up to MaxPausePoint. They do
// not affect the nodes' seeds, so runs that differ only in these bits number the pause points alike.
const (
	PauseSeedShift = 41
	MaxPausePoint  = 63
)

// startRequest returns the Start request for a node. It decodes the settings in the high bits of the
// run's seed; see [DelaysSeedBit] and [PauseSeedShift].
func (impl *Implementation) startRequest(o engine.Options) *nodeproto.Request {
	seed := o.Seed
	pausePoint := 0
	if highBits := seed >> PauseSeedShift; highBits <= MaxPausePoint {
		pausePoint = int(highBits)
		seed &= 1<<PauseSeedShift - 1 // The pause point must not affect the node's seed.
	}

	return &nodeproto.Request{
		Op:         nodeproto.Start,
		Version:    nodeproto.Version,
		ID:         int(o.ID),
		Peers:      nodeList(o.Configuration.Voters),
		Seed:       uint32(raft.Mix(seed, uint64(o.ID))),
		Delays:     o.Seed&DelaysSeedBit != 0,
		PausePoint: pausePoint,
		Options:    impl.options.NodeOptions,
	}
}

// Close closes the protocol nodes, after waiting for those that are busy. Runs that are still in
// use can be forked and repeated afterward, but a new step fails. Close has no effect if the nodes
// are built in.
func (impl *Implementation) Close() error {
	if impl.shared == nil {
		return nil
	}
	return impl.shared.close()
}

// NondeterminismError reports that a node answered the same requests differently when they were
// replayed. It says nothing about the correctness of the node's Raft.
type NondeterminismError struct {
	Number        int                // Number is the position of Request among the node's requests, counting from 1.
	Request       *nodeproto.Request // Request is the first request that got a different reply.
	First, Replay *nodeproto.Reply
}

// Error names the first difference between the replies, and its likely cause.
func (e *NondeterminismError) Error() string {
	advice := "a node must not depend on the wall clock, the order of map iteration, " +
		"global variables from an earlier run or randomness other than its seed"
	for _, v := range slices.Concat(e.First.Variables, e.Replay.Variables) {
		if v.Name == nodeproto.LeftoverState { // The node's host knows of a more specific cause.
			advice = v.Value
		}
	}

	return fmt.Sprintf("the node is nondeterministic: when its inputs were replayed, "+
		"the reply to request %d (%s) differed in %s; %s",
		e.Number, e.Request.Op, firstDifference(e.First, e.Replay), advice)
}
