package modelcheck

import (
	"raftplay/raft"
	"raftplay/raft/trace"
)

// worker generates the successors of one state at a time. Each search goroutine has its own worker,
// so the worker's caches need no locks.
type worker struct {
	*search
	knownNodes     []*nodeState // the intern table's contents at the start of the round, indexed by intern ID
	knownMessages  []*message
	knownHistories []*history

	state        globalState
	usage        budgetUsage
	beforeWait   []uint32 // beforeWait is the reusable buffer that holds the state's nodes before a wait.
	history      *history
	nodes        nodeStates
	inFlight     []*message
	masks        [raft.Client + raft.MaxClients]messageMasks // indexed by node or client ID
	terms        highestTerms
	logsHash     uint64        // sum of the log hashes of all nodes
	base         []fingerprint // fingerprints of the current state, one per permutation
	scratch      []fingerprint // fingerprints of the successor being built; valid only if scratchInUse
	scratchInUse bool

	zeroDelta []fingerprint // an all-zero delta, for steps in which no node acts

	fifoScratch []fingerprint // fifoScratch is the reusable buffer that fifoFingerprints returns.

	transitions   []transitionCache                       // cached transitions, indexed by the node state's intern ID
	historyCache  [1 << 10]*history                       // direct-mapped cache of interned histories
	reactionCache [1 << reactionCacheBits]messageReaction // direct-mapped cache for reactionTo
	clientCache   [1 << 9]cachedClientEffect              // direct-mapped cache for clientEffectOf
	recent        recentCache
	out           *successorBatch
	viewState     globalState  // viewState is the reusable buffer into which toTraceState decodes a state.
	view          *trace.State // view is the reusable state that toTraceState returns.
	stepsTried    int
	truncated     bool // whether the term or log bound has excluded a step
}

// newWorker returns a worker that is in sync with the intern table.
func (s *search) newWorker() *worker {
	permCount := len(s.table.permutations)
	w := &worker{
		search:    s,
		state:     globalState{nodes: makePadded[uint32](0), messages: makePadded[uint32](0)},
		nodes:     makePadded[*nodeState](s.nodeCount),
		inFlight:  makePadded[*message](0),
		base:      makePadded[fingerprint](permCount),
		scratch:   makePadded[fingerprint](permCount),
		zeroDelta: makePadded[fingerprint](permCount),
		out:       &successorBatch{},
		view:      trace.NewState(s.nodeCount),
	}
	s.charge(sizeOf[worker]())
	w.syncInternTable()
	return w
}

// release returns the memory of a worker that has expanded no states and is no longer needed.
func (w *worker) release() { w.charge(-sizeOf[worker]() - sliceBytes(w.transitions)) }

// makePadded returns a slice with spare capacity. The padding prevents false sharing, which occurs
// when the short slices of different workers lie in the same cache line.
func makePadded[T any](length int) []T { return make([]T, length, length+64) }

// syncInternTable updates the worker's cached lists of interned node states, messages and
// histories.
func (w *worker) syncInternTable() {
	w.knownNodes = w.table.nodes.get()
	w.knownMessages = w.table.messages.get()
	w.knownHistories = w.table.histories.get()

	// Each new node state gets an empty cache of transitions.
	before := sliceBytes(w.transitions)
	w.transitions = append(w.transitions, make([]transitionCache, len(w.knownNodes)-len(w.transitions))...)
	w.charge(sliceBytes(w.transitions) - before)
}

// expandChunk writes the successors of every state in a chunk to batch. It returns early if the
// search is stopped.
func (w *worker) expandChunk(states packedStates, batch *successorBatch) {
	batch.reset()
	defer w.chargeBatch()
	w.out = batch
	for len(states) > 0 {
		if !w.mayContinue() {
			return
		}
		states = w.loadState(states)
		w.expandState()
	}
}

// chargeBatch charges for the change in size of the output batch since the last call.
func (w *worker) chargeBatch() {
	bytes := w.out.fullBytes + sliceBytes(w.out.states) + sliceBytes(w.out.successors) + sliceBytes(w.out.hits)
	for _, fingerprints := range &w.out.fingerprints {
		bytes += sliceBytes(fingerprints)
	}
	w.charge(bytes - w.out.charged)
	w.out.charged = bytes
}

// loadState unpacks the first state of from as the worker's current state, and returns the remaining
// states.
func (w *worker) loadState(from packedStates) (rest packedStates) {
	rest = w.state.unpack(from, w.nodeCount)
	w.usage = w.state.usage
	w.history = w.knownHistories[w.state.history]

	// The state's fingerprints, in w.base, are the sums of those of its history, nodes and messages.
	copy(w.base, w.history.fingerprints)

	w.logsHash = 0
	for i, ref := range w.state.nodes {
		if ref == notJoined {
			w.nodes[i] = nil
			continue
		}
		node := w.knownNodes[ref-1] // A state stores the intern ID plus one.
		w.nodes[i] = node
		w.logsHash += node.logHash
		addFingerprints(w.base, w.table.nodeFingerprints(node))
	}

	w.inFlight = w.inFlight[:0]
	for _, internID := range w.state.messages {
		msg := w.knownMessages[internID]
		ahead := w.lastMessageOnLink(w.inFlight, msg)
		addFingerprints(w.base, w.fifoFingerprints(msg, ahead))
		w.inFlight = append(w.inFlight, msg)
	}

	if w.dropsDeadMessages {
		w.terms = findHighestTerms(w.nodes)
		w.indexMessages()
	}
	return rest
}

// fingerprintOf loads a state and returns its canonical fingerprint.
func (w *worker) fingerprintOf(encoded packedStates) fingerprint {
	w.loadState(encoded)
	return canonicalFingerprint(w.base, w.zeroDelta, w.usage)
}

// transitionFor returns the result of giving an input to node i. The pointer is valid only until
// the next call.
func (w *worker) transitionFor(i int, in packedInput) *cachedTransition {
	cache := &w.transitions[w.state.nodes[i]-1] // A state stores the intern ID plus one.
	if tr := cache.find(in); tr != nil {
		return tr
	}

	w.yield() // Yield the CPU here, because computing an uncached transition is slow.
	tr := w.table.applyInput(w.nodes[i], in)

	// The following checks depend only on the transition, so the cache stores their results too.
	checksEveryStep := w.needsGlobalCheck || w.table.eventCondition != nil || w.tracksVotes
	mayReachGoal := tr.outcomes&w.goalOutcomes != 0

	oldSlots := len(cache.slots)
	entry := cache.add(cachedTransition{
		in:          in,
		transition:  tr,
		unchanged:   tr.next == w.nodes[i],
		skipChecks:  !checksEveryStep && !mayReachGoal && !tr.needsHistoryCheck,
		outOfBounds: int(tr.next.term) > w.bounds.Terms || tr.next.log.length > w.bounds.Log,
	})
	w.chargeObjects((len(cache.slots) - oldSlots) * sizeOf[cachedTransition]())
	return entry
}
