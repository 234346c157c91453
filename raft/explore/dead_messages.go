package explore

import (
	"math/bits"

	"raftplay/raft"
)

// topTerms holds the highest term of any node, the index of one node in that term, and the highest
// term among the other nodes.
type topTerms struct {
	highest, highestOfOthers raft.Term
	highestNode              int
}

func topTermsOf(nodes nodeStates) (t topTerms) {
	for i, s := range nodes {
		switch {
		case s == nil:
		case s.term > t.highest:
			t = topTerms{s.term, t.highest, i}
		default:
			t.highestOfOthers = max(t.highestOfOthers, s.term)
		}
	}
	return t
}

// maxReachableTerm returns the highest term that any node can still reach after node i changes to
// cur.
func (w *worker) maxReachableTerm(i int, cur *nodeState, usage budgetUsage) raft.Term {
	maxTerm := raft.Term(w.bounds.Terms)
	if !w.termsNeedTimeouts || usage.count(stepTimeout) < w.budget[stepTimeout] {
		return maxTerm
	}
	highest := w.terms.highest
	if i == w.terms.highestNode {
		highest = w.terms.highestOfOthers
	}
	return min(maxTerm, max(highest, cur.term))
}

// isDead reports whether a message can have no effect, no matter when it arrives. Either the
// receiver will ignore it, or the receiver will reject it with a term that the sender already
// knows.
func (w *worker) isDead(msg *message, from, to *nodeState, maxTerm raft.Term) bool {
	if to == nil || msg.term > to.term || to.reducer == nil { // A higher term always affects the receiver.
		return false
	}
	flags := w.reactionTo(to, msg)
	return flags&reactionIgnores != 0 || flags&reactionRejects != 0 && from != nil && from.term >= maxTerm
}

// reaction is a cache entry that records how a node state treats a message. It packs the intern IDs
// of both with the flags below.
type reaction uint64

const (
	reactionIgnores reaction = 1 << iota
	reactionRejects
	reactionValid // distinguishes a valid entry from an empty one
)

// reactionTo returns how a node state treats a message. The result is cached, because the same pair
// recurs in many states.
func (w *worker) reactionTo(to *nodeState, msg *message) reaction {
	entry := reaction(to.internID)<<32 | reaction(msg.internID)<<8 | reactionValid
	slot := &w.reactionCache[(to.internID*0x9e3779b1^msg.internID*0x85ebca6b)>>19]
	if *slot&^(reactionIgnores|reactionRejects) != entry {
		if to.reducer.Ignores(msg.raw) {
			entry |= reactionIgnores
		}
		if to.reducer.Rejects(msg.raw) {
			entry |= reactionRejects
		}
		*slot = entry
	}
	return *slot
}

// nodeAfter returns the state of node id after the stepping node has changed to cur. It returns nil
// for clients and for nodes that have not joined.
func (w *worker) nodeAfter(id raft.NodeID, cur *nodeState) *nodeState {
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

// dropDeadMessages finds the in-flight messages, other than the k-th, that become dead when node i
// changes to cur. It subtracts them from the successor's fingerprints and returns a bit mask of
// their positions.
func (w *worker) dropDeadMessages(i int, cur *nodeState, k int, maxTerm raft.Term) (dead uint64) {
	prev, candidates := w.nodes[i], w.masks[cur.id].to
	switch {
	case maxTerm != w.maxReachableTerm(i, prev, w.usage):
		candidates = 1<<len(w.inFlight) - 1
	case prev.term == cur.term && prev.role == cur.role:
		return 0
	case cur.term >= maxTerm:
		candidates |= w.masks[cur.id].from
	}
	if k >= 0 {
		candidates &^= 1 << k
	}
	for ; candidates != 0; candidates &= candidates - 1 {
		at := bits.TrailingZeros64(candidates)
		if msg := w.inFlight[at]; w.isDead(msg, w.nodeAfter(msg.from, cur), w.nodeAfter(msg.to, cur), maxTerm) {
			subtractFingerprints(w.mutableFingerprints(), w.table.messageFingerprints(msg))
			dead |= 1 << at
		}
	}
	return dead
}

// deadOnSend returns a bit mask of the messages in sent that are already dead when they are sent.
func (w *worker) deadOnSend(from *nodeState, sent []*message, maxTerm raft.Term) (deadSent uint64) {
	for at, msg := range sent {
		if w.isDead(msg, from, w.nodes[msg.to-1], maxTerm) {
			deadSent |= 1 << at
		}
	}
	return deadSent
}

// isNoOp reports whether the search can skip a transition of node i, because it leaves the node
// unchanged and sends no live messages.
func (w *worker) isNoOp(tr *cachedTransition, i int) bool {
	if !w.skipsNoOps || !tr.unchanged {
		return false
	}
	if len(tr.sent) == 0 {
		return true
	}
	return w.dropsDeadMessages && w.deadOnSend(tr.next, tr.sent, w.maxReachableTerm(i, tr.next, w.usage)) == 1<<len(tr.sent)-1
}
