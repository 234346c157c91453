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
	bytes          int                 // memory charged for the cores
	renamed        map[[2]int][]uint32 // caches renameMessages; 0 means unknown, and other values are an intern ID plus one

	// The following fields are reusable buffers.
	unpacked globalState
	packed   packedStates
	pooled   []uint32
	inPool   []bool // indexed by intern ID, and all false between calls of merge
}

// newPoolSearch returns a poolSearch that starts from the state initial, or nil if the reduction does not apply.
func (s *search) newPoolSearch(opts Options, initial packedStates) *poolSearch {
	// The conditions for removing dead messages also ensure that no goal depends on messages or notes, and that delivery is not FIFO.
	if !opts.allowsReduction(PooledMessages) || !s.dropsDeadMessages {
		return nil
	}
	if opts.filterFrontier != nil || opts.Bounds.Depth > 0 { // The search covers only part of the state space.
		return nil
	}
	if opts.Start.Config().Rules.FollowerReads && slices.ContainsFunc(s.commands, raft.IsRead) {
		return nil // Each delivery of a pooled ReadIndex could start another heartbeat round, so the cores would never end.
	}
	p := &poolSearch{worker: s.newWorker(), cores: map[fingerprint]*core{}, renamed: map[[2]int][]uint32{}}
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
	for ; len(p.queue) > 0 && p.stepsTried < maxSteps && len(p.cores) < maxCores; p.queue = p.queue[1:] {
		p.syncInternTable()
		c := p.queue[0]
		c.isQueued = false
		p.unpacked.unpack(c.state, p.nodeCount)
		p.unpacked.messages = slices.Insert(p.unpacked.messages, 0, c.pool...) // LateRequests expects the latest request at the end.
		p.packed = p.packed[:0].appendState(&p.unpacked)
		p.expandChunk(p.packed, p.out)
		if p.isStopped() || slices.ContainsFunc(p.out.hits, func(hit goalHit) bool { return hit.goals&p.unreachedGoals != 0 }) {
			p.charge(-p.bytes)
			p.cores, p.queue = nil, nil
			return false
		}
		p.syncInternTable()
		states := p.out.states
		if p.out.full != nil {
			states = slices.Concat(append(p.out.full, states)...)
		}
		for _, successor := range p.out.successors {
			states = p.unpacked.unpack(states, p.nodeCount)
			if st := successor.step; (st.kind() == stepDeliver || st.kind() == stepDrop) && p.isPooled(st.arg()) {
				p.unpacked.messages = append(p.unpacked.messages, st.arg()) // Another copy may still be in flight.
			}
			p.merge()
		}
	}
	return p.cores != nil && len(p.queue) == 0
}

// isPooled reports whether the message with the given intern ID goes from one node to another.
func (p *poolSearch) isPooled(id uint32) bool {
	return !p.knownMessages[id].from.IsClient() && !p.knownMessages[id].to.IsClient()
}

// merge adds the state p.unpacked to its core, and queues that core if it is new or its pool has grown.
func (p *poolSearch) merge() {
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
	p.packed = p.packed[:0].appendState(&p.unpacked)
	if p.loadState(p.packed); p.skipsDeadlines {
		p.wait(unbounded)
	}
	key := canonicalFingerprint(p.base, p.zeroDelta, p.usage)
	permutation := slices.Index(p.base, slices.MinFunc(p.base, func(a, b fingerprint) int { return cmp.Compare(a.first, b.first) }))
	c, bytes := p.cores[key], 0
	if c == nil {
		c = &core{state: slices.Clone(p.packed[:0].appendState(&p.state)), permutation: permutation}
		p.cores[key], bytes = c, sizeOf[core]()+sliceBytes(c.state)+indexBytes
	}
	if permutation != c.permutation {
		p.renameMessages(permutation, c.permutation)
	}
	p.inPool = append(p.inPool, make([]bool, len(p.knownMessages)-len(p.inPool))...)
	before := c.pool
	for _, id := range before {
		p.inPool[id] = true
	}
	for _, id := range p.pooled {
		if !p.inPool[id] {
			c.pool, p.inPool[id] = append(c.pool, id), true
		}
	}
	for _, id := range c.pool {
		p.inPool[id] = false
	}
	if !c.isQueued && (bytes > 0 || len(c.pool) > len(before)) {
		c.isQueued, p.queue = true, append(p.queue, c)
	}
	bytes += sliceBytes(c.pool) - sliceBytes(before)
	p.bytes += bytes
	p.charge(bytes)
}

// renameMessages maps the messages in p.pooled through the permutation from and the inverse of the
// permutation to.
func (p *poolSearch) renameMessages(from, to int) {
	cache := p.renamed[[2]int{from, to}]
	before := sliceBytes(cache)
	cache = append(cache, make([]uint32, len(p.knownMessages)-len(cache))...)
	p.renamed[[2]int{from, to}] = cache
	p.charge(sliceBytes(cache) - before)
	for k, id := range p.pooled {
		if cache[id] == 0 {
			perm := slices.Clone(p.table.permutations[from])
			for i, node := range perm {
				perm[i] = raft.NodeID(slices.Index(p.table.permutations[to], node))
			}
			cache[id] = p.table.internMessage(permuteMessage(p.knownMessages[id].raw, perm)).internID + 1
			p.syncInternTable()
		}
		p.pooled[k] = cache[id] - 1
	}
}
