package modelcheck

import (
	"math/bits"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// highestTerms holds the highest term in the cluster, the index of one node that has this term, and
// the highest term among the remaining nodes.
type highestTerms struct {
	highest, highestOfOthers raft.Term
	highestNode              int
}

// findHighestTerms returns the two highest terms of the nodes that have joined. They are equal if there is a tie.
func findHighestTerms(nodes nodeStates) (t highestTerms) {
	for i, s := range nodes {
		if s == nil {
			continue
		}
		if s.term > t.highest {
			t = highestTerms{highest: s.term, highestOfOthers: t.highest, highestNode: i}
		} else {
			t.highestOfOthers = max(t.highestOfOthers, s.term)
		}
	}
	return t
}

// mayStartTermWithoutTimeout reports whether the highest term of any node can rise after state although
// no election timer fires, because of a leadership transfer, a pre-vote or a message in flight.
func mayStartTermWithoutTimeout(state *trace.State) bool {
	var highest raft.Term
	for i := range state.Nodes {
		n := &state.Nodes[i]
		if n.TransferTarget != raft.None || n.Role == raft.PreCandidate || n.Disk.Writes > 0 {
			return true
		}
		highest = max(highest, n.CurrentTerm)
	}
	for p := range inFlightPackets(state) {
		if p.Type == raft.TimeoutNow || p.Term > highest {
			return true
		}
	}
	return false
}

// maxReachableTerm returns the highest term that any node can still reach after node i moves to the
// state cur.
func (w *worker) maxReachableTerm(i int, cur *nodeState, usage budgetUsage) raft.Term {
	maxTerm := raft.Term(w.bounds.Terms)
	mayStartTerm := !w.onlyTimeoutsStartTerms || usage.count(stepTimeout) < w.budget[stepTimeout]
	if mayStartTerm {
		return maxTerm
	}

	// w.terms describes the state before the step, so leave out the old term of node i.
	highest := w.terms.highest
	if i == w.terms.highestNode {
		highest = w.terms.highestOfOthers
	}
	return min(maxTerm, max(highest, cur.term))
}

// isDeadMessage reports whether a message can have no effect, no matter when it arrives. Either the
// receiver will ignore it, or the receiver will reject it with a term that the sender already
// knows. from and to are nil for a client or a node that has not joined, and maxTerm is the highest term
// that any node can still reach.
func (w *worker) isDeadMessage(msg *message, from, to *nodeState, maxTerm raft.Term) bool {
	if to == nil || msg.term > to.term || to.reducer == nil { // A higher term always affects the receiver.
		return false
	}
	flags := w.reactionTo(to, msg)
	if flags&reactionIgnores != 0 {
		return true
	}
	return flags&reactionRejects != 0 && from != nil && from.term >= maxTerm
}

// messageReaction is a cache entry that records whether a node state ignores or rejects a message.
// It packs the node state's intern ID, the message's intern ID and the reaction flags into one
// word.
type messageReaction uint64

// reactionCacheBits is the base-2 logarithm of the number of entries in a worker's reactionCache.
const reactionCacheBits = 13

const (
	reactionIgnores messageReaction = 1 << iota
	reactionRejects
	reactionValid // reactionValid distinguishes a filled cache entry from an empty one.
)

// reactionTo returns how a node state treats a message. The result is cached, because the same pair
// recurs in many states.
func (w *worker) reactionTo(to *nodeState, msg *message) messageReaction {
	// The cache is direct-mapped. The top bits of a multiplicative hash select the slot.
	const nodeMultiplier, messageMultiplier = 0x9e3779b1, 0x85ebca6b
	const hashBits = 32
	hash := to.internID*nodeMultiplier ^ msg.internID*messageMultiplier
	slot := &w.reactionCache[hash>>(hashBits-reactionCacheBits)]

	// From its top bit down, an entry holds the node's intern ID, the message's intern ID and the flags.
	const nodeShift, messageShift = 32, 8
	key := messageReaction(to.internID)<<nodeShift | messageReaction(msg.internID)<<messageShift | reactionValid
	cachedKey := *slot &^ (reactionIgnores | reactionRejects)
	if cachedKey == key {
		return *slot
	}

	entry := key
	if to.reducer.Ignores(msg.raw) {
		entry |= reactionIgnores
	}
	if to.reducer.Rejects(msg.raw) {
		entry |= reactionRejects
	}
	*slot = entry
	return entry
}

// nodeStateAfterStep returns the state of node id after a step in which one node moved to the state
// cur. It returns nil for clients and for nodes that have not joined.
func (w *worker) nodeStateAfterStep(id raft.NodeID, cur *nodeState) *nodeState {
	switch {
	case id == cur.id:
		return cur
	case int(id) <= len(w.nodes):
		return w.nodes[id-1]
	}
	return nil
}

// messageMasks holds bit masks of the positions of the in-flight messages to and from one node.
// Only the first 64 messages are covered, and a state rarely has more.
type messageMasks struct{ to, from uint64 }

// indexMessages computes the messageMasks of every node and client in the current state.
func (w *worker) indexMessages() {
	clear(w.masks[:])
	for at, msg := range w.inFlight {
		w.masks[msg.to].to |= 1 << at
		w.masks[msg.from].from |= 1 << at
	}
}

// dropDeadMessages finds the in-flight messages that can no longer have any effect once node i
// moves to the state cur, skipping the message at position consumed. It subtracts them from the successor
// state's fingerprints and returns a bit mask of their positions. maxTerm is the highest term that any
// node can reach after the step.
func (w *worker) dropDeadMessages(i int, cur *nodeState, consumed int, maxTerm raft.Term) (dead uint64) {
	// Only the messages that the step may affect are checked. Usually those are the messages to the node.
	prev := w.nodes[i]
	candidates := w.masks[cur.id].to
	switch {
	case maxTerm != w.maxReachableTerm(i, prev, w.usage):
		candidates = 1<<len(w.inFlight) - 1 // The new limit applies to every message.
	case prev.term == cur.term && prev.role == cur.role:
		return 0 // Messages become obsolete through a change of term or role.
	case cur.term >= maxTerm:
		candidates |= w.masks[cur.id].from // A rejection can no longer tell the node about a higher term.
	}
	if consumed != noMessage {
		candidates &^= 1 << consumed
	}

	// Each iteration handles and clears the lowest set bit.
	for ; candidates != 0; candidates &= candidates - 1 {
		at := bits.TrailingZeros64(candidates)
		msg := w.inFlight[at]
		sender := w.nodeStateAfterStep(msg.from, cur)
		receiver := w.nodeStateAfterStep(msg.to, cur)
		if w.isDeadMessage(msg, sender, receiver, maxTerm) {
			subtractFingerprints(w.mutableFingerprints(), w.table.messageFingerprints(msg))
			dead |= 1 << at
		}
	}
	return dead
}

// deadSentMask returns a bit mask of the newly sent messages that can never have any effect.
func (w *worker) deadSentMask(from *nodeState, sent []*message, maxTerm raft.Term) (deadSent uint64) {
	for at, msg := range sent {
		if w.isDeadMessage(msg, from, w.nodes[msg.to-1], maxTerm) {
			deadSent |= 1 << at
		}
	}
	return deadSent
}

// isNoOp reports whether the search can skip a transition of node i, because it leaves the node
// unchanged and sends no message that could have an effect.
func (w *worker) isNoOp(tr *cachedTransition, i int) bool {
	if !w.skipsNoOps || !tr.unchanged {
		return false
	}
	matchesNewEvent := tr.matchedEvents&^w.history.progress.Events != 0
	if matchesNewEvent {
		return false
	}

	if len(tr.sent) == 0 {
		return true
	}
	if !w.dropsDeadMessages {
		return false
	}
	maxTerm := w.maxReachableTerm(i, tr.next, w.usage)
	allSent := uint64(1)<<len(tr.sent) - 1
	return w.deadSentMask(tr.next, tr.sent, maxTerm) == allSent
}
