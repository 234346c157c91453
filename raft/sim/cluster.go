package sim

import (
	"raftplay/raft"
	"raftplay/raft/engine"
	"raftplay/raft/monitor"
	"raftplay/raft/trace"
)

// packet is a pending message in a node's inbox or outbox.
type packet struct {
	id, parent trace.MessageID
	from       raft.NodeID
	hold       trace.Hold
	due        int64
	cause      int // cause is the sequence number of the event that put the message in its current queue.
	msg        *raft.Message
}

// numAddresses is the length of an array that is indexed by address. Index 0 is unused, nodes are indexed by ID, and
// clients come last.
const numAddresses = int(raft.Client) + raft.MaxClients

// allAddresses is the bitmask that has the bit of every address.
const allAddresses = ^uint32(0)

// inboxIndex returns the index of the inbox for the address id. All clients share one inbox.
func inboxIndex(id raft.NodeID) raft.NodeID { return min(id, raft.Client) }

// Cluster is the current state of a simulated cluster, including its nodes, network, clients and
// virtual clock. It is not safe for concurrent use. [Cluster.Clone] makes a cheap copy-on-write
// copy.
type Cluster struct {
	config        *Config
	size          int            // size is the number of nodes, including those added by membership changes.
	network       Network        // network holds the current network settings.
	linkOverrides []linkOverride // linkOverrides is sorted by sender and receiver. It is replaced instead of modified.
	reliable      bool           // reliable turns off random loss and duplication. See [Replay].
	now           int64
	timers        Timers // timers holds the current cluster-wide timer settings.
	random        randomSource
	lastMessageID trace.MessageID
	clients       clientState
	// interceptedRequest, if not nil, receives the clients' request in place of the network. See [DetachedClients].
	interceptedRequest *SentRequest

	up          raft.NodeSet
	nodes       [numAddresses]engine.Node
	leaders     raft.NodeSet // leaders holds the nodes that were leaders after their last input.
	removed     raft.NodeSet // removed holds the nodes that have left the cluster and ignore all messages.
	electionDue [numAddresses]int64
	// earliestElection is the time at which each election timer would expire if it had drawn the
	// shortest timeout. Unlike electionDue, it is also maintained while timers are manual.
	earliestElection [raft.MaxNodes + 1]int64
	heartbeatDue     [numAddresses]int64
	// diskDue is the virtual time at which each node's oldest unflushed write becomes durable.
	diskDue     [numAddresses]int64
	nodeConfigs [numAddresses]*NodeConfig // nodeConfigs holds each node's effective settings.
	// nodeOverrides holds the settings in which each node does not follow the cluster, or nil.
	nodeOverrides [raft.MaxNodes + 1]*NodeSettings
	paused        raft.NodeSet
	pausedAt      [numAddresses]int64
	frozenClocks  raft.NodeSet // frozenClocks holds the paused nodes whose clocks are stopped too.
	outbox        [numAddresses]trace.Queue[packet]
	inbox         [numAddresses]trace.Queue[packet]
	// unordered has a bit for each inbox in which a sender's messages may not be sorted by arrival time.
	unordered  uint32
	linkStates linkMatrix
	separation separation

	// shortestTimeout is the shortest minimum election timeout of any node, in milliseconds. It
	// includes the cluster-wide setting, because a node can join with that setting at any time.
	shortestTimeout int64

	// These bitmasks mark the nodes, outboxes and inboxes that must be copied before a write.
	sharedNodes, sharedOut, sharedIn uint32
	// ownsSuccessor has a bit for each node whose buffers this cluster owns. Such a node can be copied with the
	// cheap Successor method instead of Clone.
	ownsSuccessor uint32

	seq        int // seq is the sequence number of the latest event.
	action     int
	move       int
	unrecorded bool
	// awaitedType is the message type that the running delivery policy is waiting for before it stops.
	awaitedType raft.MessageType
	outcome     moveOutcome
	slab        []raft.Message  // slab is the current allocation block for messages.
	created     []trace.Message // created is a scratch buffer for the messages that one input produces.
	input       engine.Input    // input is a scratch value that avoids an allocation per input.
	// stepped is true if a node has processed an input that is not yet recorded as an event.
	stepped  bool
	recorder *recorder // recorder writes the journal. It is nil if the cluster has no journal.

	// losses holds the lost RPC messages that have not yet been reported to the nodes that made the calls.
	// Copies of the cluster share the slice, so it must not be modified in place.
	losses []loss
	// monitor checks the nodes of another implementation, and is otherwise nil. Clones share it,
	// so each step replaces it.
	monitor  *monitor.Monitor
	problems []monitor.Problem                       // problems holds what the monitor found in the latest step.
	err      error                                   // err is the [*NodeError] that made the cluster unusable, or nil.
	onStep   func(*engine.Input, engine.Observation) // See [Cluster.OnStep].
	// onResponse is the function that was passed to [Cluster.OnResponse], or nil.
	onResponse func(*raft.Message)
	yield      func() // See [Cluster.SetYield].
}

// moveOutcome records whether one step of a delivery policy elected a leader, sent or handled a
// message, or responded to a client. The policy's stop condition tests these fields.
type moveOutcome struct {
	elected raft.NodeID
	// sent and handled hold the nodes that sent or handled the type of message that the stop condition waits for.
	sent, handled raft.NodeSet
	responded     bool
}

// New returns a freshly started cluster that does not record a journal. Use [NewRun] to record one.
// New returns an error if config is invalid or a node could not be started.
func New(config Config) (*Cluster, error) { return newCluster(config, nil) }

// newCluster starts a cluster that records its events in journal, unless journal is nil.
func newCluster(config Config, journal *trace.Journal) (*Cluster, error) {
	if err := config.Validate(); err != nil {
		return nil, err
	}

	c := &Cluster{
		config:        &config,
		size:          config.Nodes,
		network:       config.Network,
		timers:        config.Timers,
		random:        randomSource{root: newRNG(config.Seed)},
		ownsSuccessor: allAddresses,
	}
	c.attachJournal(journal)

	// A node's lease depends on the shortest timeout in the cluster, so that must be known before any node is created.
	voters := raft.FirstNodes(config.Nodes)
	c.shortestTimeout = config.Timers.ElectionMin
	for id := voters.Next(raft.None); id != raft.None; id = voters.Next(id) {
		c.shortestTimeout = min(c.shortestTimeout, config.initialNodeConfig(id).ElectionMin)
	}

	for id := voters.Next(raft.None); id != raft.None; id = voters.Next(id) {
		c.createNode(id)
		if c.err != nil {
			return nil, c.err
		}
	}

	for id := voters.Next(raft.None); id != raft.None; id = voters.Next(id) {
		c.up = c.up.With(id)
		c.updateTimers(id, raft.Restart, raft.Keep)
		c.stepped = config.Implementation != nil // Record the initial state, which depends on the implementation.
		c.recordEvent(event{kind: trace.Start, node: id, extra: &eventExtra{text: c.nodeOverrides[id].describe()}})
	}
	return c, nil
}

// createNode creates the node id with an empty log. If that fails, it sets c.err.
func (c *Cluster) createNode(id raft.NodeID) {
	config := c.configWithCurrentTimers()
	nodeConfig := config.initialNodeConfig(id)
	c.nodeConfigs[id] = &nodeConfig
	c.nodeOverrides[id] = nodeConfig.overrides(config)

	options := c.nodeOptions(id)
	options.Configuration = raft.Configuration{Voters: raft.FirstNodes(c.config.Nodes)}
	options.Seed = c.config.Seed
	c.nodes[id] = c.config.implementation().New(options)

	if err := c.nodes[id].Observe().Err; err != nil && c.err == nil {
		c.err = &NodeError{Node: id, Err: err}
	}
}

// nodeOptions returns the current options of the node id, except for its initial membership. The
// node measures both timeouts on its own clock, so a clock that drifts too far still breaks a lease.
func (c *Cluster) nodeOptions(id raft.NodeID) engine.Options {
	n := c.nodeConfigs[id]
	o := engine.Options{
		ID:                 id,
		Rules:              n.Rules,
		MinElectionTimeout: n.ToClusterTime(n.ElectionMin),
		SlowDisk:           c.config.Disk.Buffered,
	}

	// A leader gives up its lease when LeaseTimeout changes. It must do so after a new cluster-wide timeout too,
	// because its followers then reject candidates for a different length of time.
	hasNewTimeout := c.timers.ElectionMin != c.config.Timers.ElectionMin
	if c.shortestTimeout < n.ElectionMin || hasNewTimeout {
		o.LeaseTimeout = n.ToClusterTime(c.shortestTimeout)
	}
	return o
}

// attachJournal makes the cluster record its future events in journal, which must end at the
// cluster's current state. It does nothing if journal is nil.
func (c *Cluster) attachJournal(journal *trace.Journal) {
	if journal != nil {
		c.recorder = &recorder{journal: journal}
	}
}

// Config returns the cluster's initial configuration.
func (c *Cluster) Config() Config { return *c.config }

// Now returns the virtual time in milliseconds.
func (c *Cluster) Now() int64 { return c.now }

// Size returns the number of nodes, including those that have crashed or left. Their IDs start at 1.
func (c *Cluster) Size() int { return c.size }

// Seq returns the number of events so far. Events are counted even if the cluster has no journal.
func (c *Cluster) Seq() int { return c.seq }

// Stopped returns the nodes that have shut down because they left the cluster.
func (c *Cluster) Stopped() raft.NodeSet { return c.removed }

// Observe returns the visible state of the node id. The result shares memory with the node and is
// valid only until the next action.
func (c *Cluster) Observe(id raft.NodeID) engine.Observation { return c.nodes[id].Observe() }

// Clone returns an independent copy of the cluster. The copy does not record a journal.
func (c *Cluster) Clone() *Cluster {
	// Both sides must now copy a node or a queue before they modify it. Several goroutines may clone a checkpoint,
	// which is already marked and must not be written to.
	isAllShared := c.sharedNodes&c.sharedOut&c.sharedIn == allAddresses
	if !isAllShared {
		c.sharedNodes, c.sharedOut, c.sharedIn = allAddresses, allAddresses, allAddresses
	}

	clone := *c
	clone.clients = c.clients.clone()

	// The journal, the buffers and the callbacks stay with the original.
	clone.recorder = nil
	clone.ownsSuccessor = 0
	clone.slab, clone.created = nil, nil
	clone.onStep, clone.onResponse, clone.yield = nil, nil, nil
	return &clone
}

// cloneForCheckpoint returns a clone for long-term storage. It copies the queues eagerly, so that c
// can keep using its allocated queue buffers.
func (c *Cluster) cloneForCheckpoint() *Cluster {
	// Clone marks the queues of c as shared, which they are not once the clone has its own copies.
	sharedOut, sharedIn := c.sharedOut, c.sharedIn
	clone := c.Clone()
	c.sharedOut, c.sharedIn = sharedOut, sharedIn

	for id := range clone.inbox {
		clone.outbox[id] = c.outbox[id].Clone()
		clone.inbox[id] = c.inbox[id].Clone()
	}
	return clone
}

// Fingerprint returns a hash of the state that determines the cluster's future behavior, excluding
// the source of random choices, virtual time, and message and request IDs. Two clusters with the
// same configuration and fingerprint respond identically to the same actions. The cost is linear in
// the number of nodes, pending messages and pending requests.
func (c *Cluster) Fingerprint() uint64 {
	h := c.fingerprintSettings()
	h = c.clients.mixFingerprint(h)
	for _, l := range c.losses {
		h = raft.Mix(h, l.msg.Digest())
	}

	for id := raft.NodeID(1); int(id) <= c.size; id++ {
		h = raft.Mix(h, c.nodes[id].Fingerprint())
		h = c.mixLinkStates(h, id)
		h = mixQueue(h, c.outbox[id].All())
		h = mixQueue(h, c.inbox[id].All())
	}
	return mixQueue(h, c.inbox[raft.Client].All())
}

// mixLinkStates mixes the states of the links from a node into the hash h. It includes the links that a new node would
// get if it joined that node's partition group.
func (c *Cluster) mixLinkStates(h uint64, from raft.NodeID) uint64 {
	const numLinkStates = 3 // Each link state is added as one digit in this base.
	for to := raft.NodeID(1); int(to) <= c.size; to++ {
		fromNewNode := c.separation.linkState(to, c.separation.group[from])
		h = h*numLinkStates + uint64(c.linkStates[from][to])
		h = h*numLinkStates + uint64(fromNewNode)
	}
	return h
}

// fingerprintSettings returns a hash of the network and timer settings, and of which nodes are up or paused.
func (c *Cluster) fingerprintSettings() uint64 {
	// Related values are packed into one word, in fields of these widths.
	const (
		flagBits     = 1
		nodeIDBits   = 8
		nodeSetBits  = 16
		durationBits = 16
		halfWordBits = 32
	)
	running := uint64(c.up)<<flagBits | boolToUint(c.timers.Running)
	faultRates := uint64(c.network.Loss)<<halfWordBits | uint64(c.network.Duplicate)<<flagBits
	faults := faultRates | boolToUint(c.network.Reorder)
	electionRange := c.timers.ElectionMin<<durationBits | c.timers.ElectionMax
	durations := uint64(electionRange<<durationBits | c.timers.Heartbeat)
	pauses := uint64(c.paused)<<nodeSetBits | uint64(c.frozenClocks)

	h := raft.Mix(running, uint64(c.size))
	h = raft.Mix(h, uint64(c.network.LatencyMin))
	h = raft.Mix(h, uint64(c.network.LatencyMax))
	h = raft.Mix(h, faults)
	h = raft.Mix(h, durations)
	h = raft.Mix(h, pauses)
	for _, o := range c.linkOverrides {
		h = raft.Mix(h, uint64(o.from)<<nodeIDBits|uint64(o.to))
		h = raft.MixString(h, o.settings.describe())
	}
	return h
}

func mixQueue(h uint64, q []packet) uint64 {
	h = raft.Mix(h, uint64(len(q)))
	for i := range q {
		h = raft.Mix(h, q[i].msg.Digest()+uint64(q[i].hold))
	}
	return h
}

// State returns the complete visible state, read directly from the cluster. It equals the state
// obtained by applying all of the cluster's events in order.
func (c *Cluster) State() *trace.State {
	s := trace.NewState(c.config.Nodes)
	s.Seq = c.seq
	s.Time = c.now
	s.Running = c.timers.Running
	s.Client = toTraceQueue(c.inbox[raft.Client].All())

	// Membership changes may have added nodes. Index 0 is unused.
	for len(s.Nodes) <= c.size {
		s.Nodes = append(s.Nodes, trace.NodeState{})
	}
	for id := raft.NodeID(1); int(id) <= c.size; id++ {
		c.readNodeState(id, &s.Nodes[id])
		for to := 1; to <= c.size; to++ {
			s.Links[id][to] = c.linkStates[id][to]
		}
	}

	for _, o := range c.linkOverrides {
		sender := &s.Nodes[o.from]
		sender.LinkOverrides = append(sender.LinkOverrides, trace.LinkOverride{To: o.to, Text: o.settings.describe()})
	}
	return s
}

// readNodeState fills the new value n with the visible state of the node id, except for its link overrides.
func (c *Cluster) readNodeState(id raft.NodeID, n *trace.NodeState) {
	observed := c.nodes[id].Observe()
	n.Visible = *observed.Visible
	n.Log = observed.Log
	n.StateMachine = append(n.StateMachine, observed.Pairs...)
	n.Responses = append(n.Responses, observed.Responses...)

	n.Up = c.up.Has(id)
	n.Foreign = c.config.Implementation != nil
	n.Paused = c.pauseState(id)
	n.Overrides = c.nodeOverrides[id].describe()

	n.ElectionDue = c.electionDue[id]
	n.HeartbeatDue = c.heartbeatDue[id]
	n.DiskDue = c.diskDue[id]

	n.Outbox = toTraceQueue(c.outbox[id].All())
	n.Inbox = toTraceQueue(c.inbox[id].All())
}

// toTraceQueue converts pending messages to the form in which a [trace.State] holds them.
func toTraceQueue(q []packet) trace.Queue[trace.Packet] {
	var out []trace.Packet
	for _, p := range q {
		m := trace.Message{ID: p.id, DuplicateOf: p.parent, Message: p.msg}
		out = append(out, trace.Packet{Message: m, Due: p.due, Hold: p.hold})
	}
	return trace.QueueOf(out)
}

// mutableNode returns the node id, first copying it if it is shared with a clone.
func (c *Cluster) mutableNode(id raft.NodeID) engine.Node {
	bit := uint32(1) << id
	if c.sharedNodes&bit == 0 {
		return c.nodes[id]
	}

	// Successor is cheaper than Clone, but only the cluster that owns the node's buffers may use it.
	if c.ownsSuccessor&bit != 0 {
		c.nodes[id] = c.nodes[id].Successor()
	} else {
		c.nodes[id] = c.nodes[id].Clone()
	}
	c.sharedNodes &^= bit
	c.ownsSuccessor |= bit
	return c.nodes[id]
}

// mutableOutbox returns a node's outbox, first copying it if it is shared with a clone.
func (c *Cluster) mutableOutbox(id raft.NodeID) *trace.Queue[packet] {
	if c.sharedOut&(1<<id) != 0 {
		c.outbox[id] = c.outbox[id].Clone()
		c.sharedOut &^= 1 << id
	}
	return &c.outbox[id]
}

// mutableInbox returns the inbox of a node or of the clients, first copying it if it is shared with
// a clone.
func (c *Cluster) mutableInbox(id raft.NodeID) *trace.Queue[packet] {
	if c.sharedIn&(1<<id) != 0 {
		c.inbox[id] = c.inbox[id].Clone()
		c.sharedIn &^= 1 << id
	}
	return &c.inbox[id]
}

// queuePos is the position of a pending message in an inbox or outbox.
type queuePos struct {
	node   raft.NodeID
	outbox bool
	index  int
}

func inboxPos(id raft.NodeID, i int) queuePos  { return queuePos{node: id, index: i} }
func outboxPos(id raft.NodeID, i int) queuePos { return queuePos{node: id, outbox: true, index: i} }

// markUnordered notes that a sender's messages in the inbox of id may no longer be sorted by arrival time.
func (c *Cluster) markUnordered(id raft.NodeID) { c.unordered |= 1 << id }

// findMessage returns the position of the pending message id, or false if it is not pending.
func (c *Cluster) findMessage(id trace.MessageID) (queuePos, bool) {
	for at := raft.NodeID(1); at <= raft.Client; at++ {
		for i, p := range c.outbox[at].All() {
			if p.id == id {
				return outboxPos(at, i), true
			}
		}
		for i, p := range c.inbox[at].All() {
			if p.id == id {
				return inboxPos(at, i), true
			}
		}
	}
	return queuePos{}, false
}

// mutableQueue returns the queue that contains position p, ready for modification.
func (c *Cluster) mutableQueue(p queuePos) *trace.Queue[packet] {
	if p.outbox {
		return c.mutableOutbox(p.node)
	}
	return c.mutableInbox(p.node)
}

// packetAt returns the pending message at position p. The caller may modify it in place.
func (c *Cluster) packetAt(p queuePos) *packet { return c.mutableQueue(p).At(p.index) }

// removePacket removes the pending message at position p from its queue and returns it.
func (c *Cluster) removePacket(p queuePos) packet { return c.mutableQueue(p).Take(p.index) }

// maxSlabLen is the maximum number of messages per allocation block. A full block fits in 8192
// bytes, including the allocator's header.
const maxSlabLen = 51

// allocMessage returns a copy of m allocated from the cluster's slab.
func (c *Cluster) allocMessage(m *raft.Message) *raft.Message {
	if len(c.slab) == cap(c.slab) {
		c.slab = make([]raft.Message, 0, min(maxSlabLen, 4+2*cap(c.slab)))
	}
	c.slab = append(c.slab, *m)
	return &c.slab[len(c.slab)-1]
}

// CloneNode returns an independent copy of the node id, which the caller may step without affecting
// the cluster.
func (c *Cluster) CloneNode(id raft.NodeID) engine.Node { return c.nodes[id].Clone() }

// HeldMessages returns the messages that the node id holds back until its disk is flushed, oldest first. The node
// must run Raftplay's own implementation.
func (c *Cluster) HeldMessages(id raft.NodeID) []raft.Message {
	return c.nodes[id].(interface{ HeldMessages() []raft.Message }).HeldMessages()
}

// RequestCount returns the number of requests that client has sent so far.
func (c *Cluster) RequestCount(client raft.NodeID) int {
	return len(c.clients.commands[client-raft.Client])
}
