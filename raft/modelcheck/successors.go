package modelcheck

import (
	"math/bits"
	"slices"

	"raftplay/raft"
	"raftplay/raft/invariant"
)

// messagesPerYield is how many in-flight messages of one state a worker tries before it yields.
const messagesPerYield = 32

// expandState tries every enabled step from the current state, in the order that the package
// documentation specifies.
func (w *worker) expandState() {
	if msg := w.history.automaticRequest(); msg != nil {
		w.tryDelivery(stepDeliver.newStep(raft.None, msg.internID), -1, msg)
		return
	}
	if w.deliversResponsesFirst {
		if k := slices.IndexFunc(w.inFlight, func(msg *message) bool { return msg.to.IsClient() }); k >= 0 {
			w.tryClientStep(stepDeliver.newStep(raft.Client, w.inFlight[k].internID), k)
			return
		}
	}
	if w.postponesRequests {
		if k := w.findLatestRequest(); k >= 0 {
			w.expandAfterRequest(k)
			return
		}
	}
	for k, msg := range w.inFlight {
		if k%messagesPerYield == messagesPerYield-1 && !w.mayContinue() {
			return
		}
		if !w.isDuplicateMessage(k) {
			w.tryMessageSteps(k, msg)
		}
	}
	for i, s := range w.nodes {
		if s != nil && !w.paused.Has(s.id) {
			w.tryNodeSteps(i, s)
		}
	}
	w.tryClientRequests()
	if w.table.timed || w.hasBudget(stepWait) {
		w.tryWaits()
	}
}

// tryMessageSteps tries to deliver, drop and duplicate msg, the k-th in-flight message.
func (w *worker) tryMessageSteps(k int, msg *message) {
	deliverable := !w.inOrder || !w.wouldOvertake(k)
	if deliverable && !w.paused.Has(msg.to) {
		w.tryDelivery(stepDeliver.newStep(msg.to, msg.internID), k, msg)
	}
	if deliverable && w.hasBudget(stepDrop) {
		w.tryNetworkStep(stepDrop.newStep(msg.to, msg.internID), k, w.usage.increment(stepDrop))
	}
	if w.hasBudget(stepDuplicate) && !msg.to.IsClient() {
		w.tryDuplicate(msg)
	}
}

// hasBudget reports whether the budget allows another step of kind k.
func (w *worker) hasBudget(k stepKind) bool { return w.usage.count(k) < w.budget[k] }

// tryNodeSteps tries the steps of node i that need no message: restarts, timeouts, transfers,
// crashes, flushes and snapshots.
func (w *worker) tryNodeSteps(i int, s *nodeState) {
	if !s.up {
		w.tryTransition(stepRestart.newStep(s.id, 0), i, w.transitionFor(i, inputBoot), -1, w.usage)
		return
	}
	if s.timeUntilTimeout == 0 && (s.canTimeOut() || s.shutDown) { // The simulator can fire the timer of a node that has left.
		w.tryBudgetedInput(stepTimeout, i, inputElectionTimeout, 0)
	}
	if s.role == raft.Leader {
		w.tryBudgetedInput(stepHeartbeat, i, inputHeartbeat, 0)
		for _, other := range w.nodes {
			isPeer := other != nil && other != s
			if w.hasBudget(stepTransfer) && isPeer && s.observed.Configuration.Voters.Has(other.id) {
				w.tryBudgetedInput(stepTransfer, i, inputTransfer+packedInput(other.id), uint32(other.id))
			}
		}
	}
	for surviving := range s.pendingWrites + 1 {
		w.tryBudgetedInput(stepCrash, i, inputCrash+surviving, uint32(surviving))
	}
	for write := range s.pendingWrites {
		if write == 0 || !w.flushesInOrder {
			w.tryTransition(stepFlush.newStep(s.id, uint32(write)), i, w.transitionFor(i, inputFlush+write), -1, w.usage)
		}
	}
	if w.hasBudget(stepSnapshot) && s.canCompact() {
		w.tryBudgetedInput(stepSnapshot, i, inputCompact, 0)
	}
}

// canTimeOut reports whether the node has an election timer that the search can fire.
func (s *nodeState) canTimeOut() bool { return s.role != raft.Leader || s.observed.ElectionTimer }

// canCompact reports whether the node has applied entries that its snapshot may not cover.
func (s *nodeState) canCompact() bool {
	if !s.observed.Knows(raft.LogPart) {
		return s.observed.LastApplied > 0
	}
	return min(int(s.observed.LastApplied), s.log.length) > int(s.observed.Log.SnapshotIndex)
}

// tryDelivery tries the step st, which delivers msg. The argument k is the message's position among
// the in-flight messages, or negative if the step is automatic.
func (w *worker) tryDelivery(st step, k int, msg *message) {
	if msg.to.IsClient() {
		w.tryClientStep(st, k)
		return
	}
	i := int(msg.to) - 1
	switch s := w.nodes[i]; {
	case s != nil && s.up && !s.shutDown:
		if tr := w.transitionFor(i, inputMessage+packedInput(msg.internID)); !w.isNoOp(tr, i) || w.involvesClients(st, tr) {
			w.tryTransition(st, i, tr, k, w.usage)
		}
	case st.isAutomatic(): // The receiver is not running, so the message is lost.
		w.tryClientStep(st, k)
	default:
		w.tryNetworkStep(st, k, w.usage)
	}
}

// involvesClients reports whether a step that takes the transition tr concerns clients that the
// search tracks.
func (w *worker) involvesClients(st step, tr *cachedTransition) bool {
	return w.tracksClient && (len(tr.responses) > 0 || st.isAutomatic())
}

// recordOutcomes records the goals that the step st reaches with the given outcomes.
func (w *worker) recordOutcomes(st step, outcomes outcomeSet) {
	if outcomes&w.goalOutcomes != 0 {
		w.out.hits = append(w.out.hits, goalHit{goals: w.goalsReachedBy(outcomes, nil, invariant.Progress{}), parentEdge: parentEdge{w.state.id, st}})
	}
}

// tryBudgetedInput tries giving an input to node i, if the budget for kind k allows it.
func (w *worker) tryBudgetedInput(k stepKind, i int, in packedInput, arg uint32) {
	if w.hasBudget(k) {
		if tr := w.transitionFor(i, in); !w.isNoOp(tr, i) {
			w.tryTransition(k.newStep(w.nodes[i].id, arg), i, tr, -1, w.usage.increment(k))
		}
	}
}

// isDuplicateMessage reports whether an identical message precedes the k-th in-flight message.
func (w *worker) isDuplicateMessage(k int) bool {
	for _, msg := range w.inFlight[:k] {
		if msg == w.inFlight[k] {
			return true
		}
	}
	return false
}

// stateChange describes how a step changes the current state.
type stateChange struct {
	step    step
	usage   budgetUsage
	history *history
	node    *nodeState // the new state of the stepping node, or nil if no node changes

	joining raft.NodeSet // nodes that join the cluster in their initial state

	consumed int    // position of the consumed message, or negative if there is none
	dead     uint64 // dead is a bit mask of the in-flight messages that can no longer have any effect after the step.
	sent     []*message
	deadSent uint64 // deadSent is a bit mask of the messages in sent that can never have any effect.
}

// trySend tries a step that only puts a message in flight and adds the joining nodes, if any.
func (w *worker) trySend(st step, msg *message, hist *history, joining raft.NodeSet, usage budgetUsage) {
	for id := joining.Next(raft.None); id != raft.None; id = joining.Next(id) {
		addFingerprints(w.mutableFingerprints(), w.table.nodeFingerprints(w.table.initialNodes[id-1]))
	}
	dead := w.dropDeadResponses(hist, -1, usage)
	if fp, recent := w.finishStep(hist, w.fifoFingerprints(msg, w.lastMessageOnLink(w.inFlight, msg)), usage); !recent {
		w.emitSuccessor(fp, &stateChange{step: st, usage: usage, history: hist, joining: joining, consumed: -1, dead: dead, sent: msg.singleton})
	}
}

// tryNetworkStep tries a step in which no node acts, such as a drop or a wait. It removes the k-th
// in-flight message unless k is negative.
func (w *worker) tryNetworkStep(st step, k int, usage budgetUsage) {
	if k >= 0 {
		w.removeMessage(k)
	}
	if fp, recent := w.finishStep(w.history, w.zeroDelta, usage); !recent {
		w.emitSuccessor(fp, &stateChange{step: st, usage: usage, history: w.history, consumed: k})
	}
}

// tryTransition tries a step in which node i takes a transition. It consumes the k-th in-flight
// message unless k is negative.
func (w *worker) tryTransition(st step, i int, tr *cachedTransition, k int, usage budgetUsage) {
	if tr.outOfBounds {
		w.truncated = true
		return
	}
	hist := w.history
	if !tr.skipChecks {
		var outcomes outcomeSet
		hist, outcomes = w.checkTransition(i, tr)
		w.recordOutcomes(st, outcomes)
	}
	sent := tr.sent
	if w.involvesClients(st, tr) {
		hist, sent = w.respond(st, tr.transition, hist, usage)
	}
	if w.countDeviations && tr.deviates && usage.count(deviationCounter) < maxBudget {
		usage = usage.increment(deviationCounter)
	}
	if tr.cachedDelta == nil {
		tr.cachedDelta = w.fingerprintDelta(tr, w.nodes[i])
	}
	var dead, deadSent uint64
	if w.inOrder {
		w.replaceMessage(k, sent)
	} else if w.dropsDeadMessages {
		maxTerm := w.maxReachableTerm(i, tr.next, usage)
		dead, deadSent = w.dropDeadMessages(i, tr.next, k, maxTerm), w.deadSentMask(tr.next, tr.sent, maxTerm)
		for rest := deadSent; rest != 0; rest &= rest - 1 {
			subtractFingerprints(w.mutableFingerprints(), w.table.messageFingerprints(tr.sent[bits.TrailingZeros64(rest)]))
		}
	}
	if fp, recent := w.finishStep(hist, tr.cachedDelta, usage); !recent {
		w.emitSuccessor(fp, &stateChange{st, usage, hist, tr.next, 0, k, dead, sent, deadSent})
	}
}

// fingerprintDelta returns the change that a transition makes to a state's fingerprints. The delta
// replaces the node's state and, unless delivery is FIFO, replaces the consumed message with the
// sent messages.
func (w *worker) fingerprintDelta(tr *cachedTransition, prev *nodeState) []fingerprint {
	if cached := tr.delta.Load(); cached != nil {
		return *cached
	}
	delta := slices.Clone(w.table.nodeFingerprints(tr.next))
	subtractFingerprints(delta, w.table.nodeFingerprints(prev))
	if !w.inOrder {
		if in := tr.in; in >= inputMessage {
			subtractFingerprints(delta, w.table.messageFingerprints(w.knownMessages[in-inputMessage]))
		}
		for _, msg := range tr.sent {
			addFingerprints(delta, w.table.messageFingerprints(msg))
		}
	}
	tr.delta.Store(&delta)
	w.chargeObjects(sizeOf[[]fingerprint]() + sliceBytes(delta))
	return delta
}

// mutableFingerprints returns the successor's fingerprints for modification, copying them from the
// current state on first use. Most steps need only their cached delta and avoid the copy.
func (w *worker) mutableFingerprints() []fingerprint {
	if !w.scratchInUse {
		w.scratchInUse = true
		copy(w.scratch, w.base)
	}
	return w.scratch
}

// finishStep increments the step counter and returns the canonical fingerprint of the successor
// state. It also reports whether this worker generated the same state recently.
func (w *worker) finishStep(hist *history, delta []fingerprint, usage budgetUsage) (fp fingerprint, recent bool) {
	if hist != w.history {
		subtractFingerprints(w.mutableFingerprints(), w.history.fingerprints)
		addFingerprints(w.mutableFingerprints(), hist.fingerprints)
	}
	fingerprints := w.base
	if w.scratchInUse {
		fingerprints, w.scratchInUse = w.scratch, false
	}
	w.stepsTried++
	fp = canonicalFingerprint(fingerprints, delta, usage)
	return fp, w.recent.checkAndAdd(fp)
}

// emitSuccessor appends the state that results from a change to the output batch, and evaluates the
// state predicates on it.
func (w *worker) emitSuccessor(fp fingerprint, c *stateChange) {
	out, shard, edge := w.out, fp.shard(), parentEdge{w.state.id, c.step}
	if len(out.states) >= maxBufferWords {
		if w.chargeBatch(); !w.mayContinue() {
			return
		}
		out.full, out.fullBytes = append(out.full, out.states), out.fullBytes+sliceBytes(out.states)
		out.states = make(packedStates, 0, len(out.states)+2*len(w.state.packedMessages))
	}
	start := len(out.states)
	out.states = w.packSuccessor(out.states, c)
	out.successors = append(out.successors, successor{edge, uint32((len(out.states)-start)*shardCount + shard)})
	out.fingerprints[shard] = append(out.fingerprints[shard], fp)
	if w.hasStateGoal && c.history.automaticRequest() == nil && !w.visited[shard].has(fp) {
		if goals := w.goalsReachedBy(0, w.toTraceState(out.states[start:]), c.history.progress); goals != 0 {
			out.hits = append(out.hits, goalHit{goals, edge, fp})
		}
	}
}

// packSuccessor appends the state that results from a change to out. The state's ID is filled in
// when it is enqueued.
func (w *worker) packSuccessor(out packedStates, c *stateChange) packedStates {
	remaining := len(w.state.messages) - bits.OnesCount64(c.dead)
	if c.consumed >= 0 {
		remaining--
	}
	out = out.appendUint32(0).appendUint64(uint64(c.usage)).appendVarint(c.history.internID)
	for j, n := range w.state.nodes {
		if id := raft.NodeID(j + 1); c.node != nil && c.node.id == id {
			n = c.node.internID + 1
		} else if c.joining.Has(id) {
			n = w.table.initialNodes[j].internID + 1
		}
		out = out.appendVarint(n)
	}
	out = out.appendVarint(uint32(remaining + len(c.sent) - bits.OnesCount64(c.deadSent)))
	out = w.state.appendMessagesExcept(out, c.consumed, c.dead)
	for j, msg := range c.sent {
		if c.deadSent&(1<<j) == 0 {
			out = out.appendVarint(msg.internID)
		}
	}
	return out
}
