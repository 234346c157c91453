package modelcheck

import (
	"cmp"
	"slices"

	"raftplay/raft"
)

// This file implements the PooledMessages reduction, which can show that no trace exists without
// visiting every state.
//
// Most states differ only in which messages between nodes are in flight. With pipelining, each entry has
// its own AppendEntries, and each reordering adds a rejection and a retry. The reduction calls the rest of
// a state its core. It keeps one pool per core, which is the union of those messages over all states with
// that core, and it lets each message in the pool be delivered any number of times.
//
// This is sound because a step depends only on the core and on the message that it delivers, and because
// no message has to be delivered. By induction on the length of a trace, the reduction visits the core of
// every reachable state, with a pool that includes the state's messages, up to symmetry. It therefore tries
// every step of every trace, and if none reaches a goal, no trace does. The converse is false, because a pool
// mixes the messages of different traces. If a step reaches a goal, the reduction gives up and leaves the
// answer to the breadth-first search.
//
// Without leases and membership changes, the reduction also lets all deadlines pass after each step, so
// that cores do not differ in their timers. That enables more timeouts, votes and ReadIndex retries. It loses
// only the refusal to vote while a leader is active, which changes no node: the refusal of a pre-vote
// carries a term that its receiver already has, provided that a crash cannot lower a node's term.

// minStatesForPools is the size at which a search starts to use the reduction. A smaller search ends
// quickly anyway, and then it also knows the length of the longest trace.
const minStatesForPools = 100_000

// core stands for all states that differ only in their messages between nodes, or by symmetry.
type core struct {
	state       packedStates // the first such state, with only the clients' requests and responses in flight
	pool        []uint32     // intern IDs of messages
	permutation int          // index of the permutation that gives state its canonical fingerprint
	isQueued    bool
}

// poolSearch visits cores until no pool grows.
type poolSearch struct {
	*worker
	skipsDeadlines bool
	cores          map[fingerprint]*core
	queue          []*core
	bytes          int // memory charged for the cores
	// renamed is the cache of renameMessages, in which 0 means unknown, and other values are an intern ID plus one.
	renamed map[[2]int][]uint32

	// The following fields are reusable buffers.
	unpacked globalState
	packed   packedStates
	pooled   []uint32
	inPool   []bool // indexed by intern ID, and all false between calls of merge
}

// newPoolSearch returns a poolSearch that starts from the state initial, or nil if the reduction does not apply.
func (s *search) newPoolSearch(opts Options, initial packedStates) *poolSearch {
	// The conditions for removing dead messages also ensure that no goal depends on messages or notes, and
	// that delivery is not FIFO.
	if !opts.allowsReduction(PooledMessages) || !s.dropsDeadMessages {
		return nil
	}
	if opts.filterFrontier != nil || opts.Bounds.Depth > 0 { // The search covers only part of the state space.
		return nil
	}
	if opts.Start.Config().Rules.FollowerReads && slices.ContainsFunc(s.commands, raft.IsRead) {
		// Each delivery of a pooled ReadIndex could start another heartbeat round, so the cores would never end.
		return nil
	}

	p := &poolSearch{worker: s.newWorker(), cores: map[fingerprint]*core{}, renamed: map[[2]int][]uint32{}}

	// Letting all deadlines pass after each step is sound only without leases and membership changes, and if a
	// crash cannot lower a term. The comment at the top of this file gives the argument.
	start := summarizeStart(opts.Start)
	if s.table.timed && !start.rules.LeaseReads {
		termsAreDurable := start.rules.PersistsTerm && !opts.Start.Config().Disk.Buffered
		p.skipsDeadlines = termsAreDurable && start.unmodified && start.hasOnlyCountedEffects(opts.Budget)
	}

	p.unpacked.unpack(initial, s.nodeCount)
	p.merge()
	return p
}

// advance expands cores until it has tried maxSteps steps or found maxCores cores in total. It reports
// whether it has shown that no trace reaches a remaining goal.
func (p *poolSearch) advance(maxSteps, maxCores int) (proved bool) {
	for len(p.queue) > 0 && p.stepsTried < maxSteps && len(p.cores) < maxCores {
		next := p.queue[0]
		p.queue = p.queue[1:]
		next.isQueued = false
		p.expandCore(next)

		// A pool mixes the messages of different traces, so reaching a goal proves nothing.
		reachesGoal := slices.ContainsFunc(p.out.hits, func(hit goalHit) bool {
			return hit.goals&p.unreachedGoals != 0
		})
		if p.isStopped() || reachesGoal {
			p.giveUp()
			return false
		}
		p.mergeSuccessors()
	}

	hasGivenUp := p.cores == nil
	return !hasGivenUp && len(p.queue) == 0
}

// giveUp ends the reduction for good, and releases its cores.
func (p *poolSearch) giveUp() {
	p.charge(-p.bytes)
	p.cores = nil
	p.queue = nil
}

// expandCore writes to p.out the successors of the core's state with its whole pool in flight.
func (p *poolSearch) expandCore(c *core) {
	p.syncInternTable()
	p.unpacked.unpack(c.state, p.nodeCount)

	// The pool goes in front, because LateRequests expects the latest request at the end.
	p.unpacked.messages = slices.Insert(p.unpacked.messages, 0, c.pool...)
	p.packed = p.packed[:0].appendState(&p.unpacked)
	p.expandChunk(p.packed, p.out)
}

// mergeSuccessors adds each successor in p.out to its core.
func (p *poolSearch) mergeSuccessors() {
	p.syncInternTable() // The successors may refer to newly interned values.
	states := p.out.states
	if p.out.full != nil { // The successors took several buffers.
		states = slices.Concat(append(p.out.full, states)...)
	}

	for _, successor := range p.out.successors {
		states = p.unpacked.unpack(states, p.nodeCount)
		st := successor.step
		consumesMessage := st.kind() == stepDeliver || st.kind() == stepDrop
		if consumesMessage && p.isPooled(st.arg()) {
			p.unpacked.messages = append(p.unpacked.messages, st.arg()) // Another copy may still be in flight.
		}
		p.merge()
	}
}

// isPooled reports whether the message with the given intern ID goes from one node to another.
func (p *poolSearch) isPooled(id uint32) bool {
	return !p.knownMessages[id].from.IsClient() && !p.knownMessages[id].to.IsClient()
}

// merge records the state p.unpacked. It splits the state into its messages between nodes and the rest, called
// the core, and adds the messages to that core's pool. It queues the core if it is new or its pool has grown.
func (p *poolSearch) merge() {
	p.separatePooledMessages()
	key, permutation := p.loadCore()

	bytes := 0
	c, isKnown := p.cores[key]
	if !isKnown {
		encoded := p.packed[:0].appendState(&p.state)
		c = &core{state: slices.Clone(encoded), permutation: permutation}
		p.cores[key] = c
		bytes = sizeOf[core]() + sliceBytes(c.state) + indexBytes
	}

	// If the state equals the core's only up to symmetry, its messages need the core's node IDs.
	if permutation != c.permutation {
		p.renameMessages(permutation, c.permutation)
	}
	oldPool := c.pool
	p.extendPool(c)

	needsExpansion := !isKnown || len(c.pool) > len(oldPool)
	if needsExpansion && !c.isQueued {
		c.isQueued = true
		p.queue = append(p.queue, c)
	}

	bytes += sliceBytes(c.pool) - sliceBytes(oldPool)
	p.bytes += bytes // giveUp releases this total.
	p.charge(bytes)
}

// separatePooledMessages moves the messages between nodes from p.unpacked to p.pooled.
func (p *poolSearch) separatePooledMessages() {
	unpooled := p.unpacked.messages[:0]
	p.pooled = p.pooled[:0]
	for _, id := range p.unpacked.messages {
		if p.isPooled(id) {
			p.pooled = append(p.pooled, id)
		} else {
			unpooled = append(unpooled, id)
		}
	}
	p.unpacked.messages = unpooled
}

// loadCore makes p.unpacked the worker's current state. It returns the state's canonical fingerprint, and the index
// of the permutation that produces it.
func (p *poolSearch) loadCore() (key fingerprint, permutation int) {
	p.packed = p.packed[:0].appendState(&p.unpacked)
	p.loadState(p.packed)
	if p.skipsDeadlines {
		p.wait(unbounded)
	}

	// This must be the same minimum that canonicalFingerprint takes.
	lowest := slices.MinFunc(p.base, func(a, b fingerprint) int { return cmp.Compare(a.first, b.first) })
	return canonicalFingerprint(p.base, p.zeroDelta, p.usage), slices.Index(p.base, lowest)
}

// extendPool adds to the pool of c the messages in p.pooled that it lacks.
func (p *poolSearch) extendPool(c *core) {
	p.inPool = append(p.inPool, make([]bool, len(p.knownMessages)-len(p.inPool))...)
	for _, id := range c.pool {
		p.inPool[id] = true
	}

	for _, id := range p.pooled {
		if !p.inPool[id] {
			c.pool = append(c.pool, id)
			p.inPool[id] = true
		}
	}

	// All cores share p.inPool, so it must be left empty.
	for _, id := range c.pool {
		p.inPool[id] = false
	}
}

// renameMessages maps the messages in p.pooled through the permutation from and the inverse of the
// permutation to.
func (p *poolSearch) renameMessages(from, to int) {
	// The cache has a slot for every known message, which holds the renamed message's intern ID plus one, or 0.
	key := [2]int{from, to}
	cache := p.renamed[key]
	oldBytes := sliceBytes(cache)
	cache = append(cache, make([]uint32, len(p.knownMessages)-len(cache))...)
	p.renamed[key] = cache
	p.charge(sliceBytes(cache) - oldBytes)

	for k, id := range p.pooled {
		if cache[id] == 0 {
			perm := composeWithInverse(p.table.permutations[from], p.table.permutations[to])
			renamed := p.table.internMessage(permuteMessage(p.knownMessages[id].raw, perm))
			cache[id] = renamed.internID + 1
			p.syncInternTable() // The renamed message may be new.
		}
		p.pooled[k] = cache[id] - 1
	}
}

// composeWithInverse returns the permutation that applies first and then the inverse of second.
func composeWithInverse(first, second []raft.NodeID) []raft.NodeID {
	composed := make([]raft.NodeID, len(first))
	for i, id := range first {
		composed[i] = raft.NodeID(slices.Index(second, id))
	}
	return composed
}
