package modelcheck

import (
	"math/bits"
	"slices"

	"raftplay/raft"
	"raftplay/raft/invariant"
)

// messagesPerYield is how many in-flight messages of one state a worker tries before it yields.
const messagesPerYield = 32

// isYieldDue reports whether a worker should yield before it tries the k-th message of a state.
func isYieldDue(k int) bool { return k%messagesPerYield == messagesPerYield-1 }

// expandState tries every enabled step from the current state, in the order that the package
// documentation specifies.
func (w *worker) expandState() {
	// The simulator delivers an automatic request at once, so no other step can precede it.
	if msg := w.history.automaticRequest(); msg != nil {
		w.tryDelivery(stepDeliver.newStep(raft.None, msg.internID), noMessage, msg)
		return
	}

	if w.deliversResponsesFirst {
		k := slices.IndexFunc(w.inFlight, func(msg *message) bool { return msg.to.IsClient() })
		if k >= 0 {
			w.tryClientStep(stepDeliver.newStep(raft.Client, w.inFlight[k].internID), k)
			return
		}
	}

	// The LateRequests reduction restricts the steps that may follow the sending of a request.
	if w.postponesRequests {
		if k := w.findLatestRequest(); k != noMessage {
			w.expandAfterRequest(k)
			return
		}
	}

	w.tryAllSteps()
}

// tryAllSteps tries the steps of the messages, the nodes and the clients, and then the waits. That order decides
// which of several shortest traces the search returns.
func (w *worker) tryAllSteps() {
	for k, msg := range w.inFlight {
		if isYieldDue(k) && !w.mayContinue() {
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
		w.tryTransition(stepRestart.newStep(s.id, noArg), i, w.transitionFor(i, inputBoot), noMessage, w.usage)
		return
	}

	// The simulator can fire the timer of a node that has left.
	if s.timeUntilTimeout == 0 && (s.canTimeOut() || s.shutDown) {
		w.tryBudgetedInput(stepTimeout, i, inputElectionTimeout, noArg)
	}
	if s.role == raft.Leader {
		w.tryLeaderSteps(i, s)
	}

	// Any number of the pending writes, from none to all, can survive a crash.
	for surviving := range s.pendingWrites + 1 {
		w.tryBudgetedInput(stepCrash, i, inputCrash+surviving, uint32(surviving))
	}

	// A disk that completes its writes in order can flush only the oldest one.
	for write := range s.pendingWrites {
		if write == 0 || !w.flushesInOrder {
			flush := w.transitionFor(i, inputFlush+write)
			w.tryTransition(stepFlush.newStep(s.id, uint32(write)), i, flush, noMessage, w.usage)
		}
	}

	if w.hasBudget(stepSnapshot) && s.canCompact() {
		w.tryBudgetedInput(stepSnapshot, i, inputCompact, noArg)
	}
}

// tryLeaderSteps tries a heartbeat of the leader, which is node i, and a leadership transfer to each other voter.
func (w *worker) tryLeaderSteps(i int, leader *nodeState) {
	w.tryBudgetedInput(stepHeartbeat, i, inputHeartbeat, noArg)

	if !w.hasBudget(stepTransfer) {
		return
	}
	for _, target := range w.nodes {
		isPeer := target != nil && target != leader
		if isPeer && leader.observed.Configuration.Voters.Has(target.id) {
			w.tryBudgetedInput(stepTransfer, i, inputTransfer+packedInput(target.id), uint32(target.id))
		}
	}
}

// canTimeOut reports whether the node has an election timer that the search can fire.
func (s *nodeState) canTimeOut() bool { return s.role != raft.Leader || s.observed.ElectionTimer }

// canCompact reports whether the node has applied entries that its snapshot may not cover.
func (s *nodeState) canCompact() bool {
	if !s.observed.Knows(raft.LogPart) {
		return s.observed.LastApplied > 0
	}
	return s.appliedLength() > int(s.observed.Log.SnapshotIndex)
}

// tryDelivery tries the step st, which delivers msg. The argument k is the message's position among
// the in-flight messages, or negative if the step is automatic.
func (w *worker) tryDelivery(st step, k int, msg *message) {
	if msg.to.IsClient() {
		w.tryClientStep(st, k)
		return
	}

	i := int(msg.to) - 1
	if receiver := w.nodes[i]; receiver != nil && receiver.up && !receiver.shutDown {
		tr := w.transitionFor(i, msg.input())
		if !w.isNoOp(tr, i) || w.involvesClients(st, tr) {
			w.tryTransition(st, i, tr, k, w.usage)
		}
		return
	}

	// The receiver is not running, so the message is lost. An automatic request is in the clients' state
	// rather than in the network.
	if st.isAutomatic() {
		w.tryClientStep(st, k)
	} else {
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
		goals := w.goalsReachedBy(outcomes, nil, invariant.Progress{})
		w.out.hits = append(w.out.hits, goalHit{goals: goals, parentEdge: parentEdge{parent: w.state.id, step: st}})
	}
}

// tryBudgetedInput tries giving an input to node i, if the budget for kind k allows it.
func (w *worker) tryBudgetedInput(k stepKind, i int, in packedInput, arg uint32) {
	if w.hasBudget(k) {
		if tr := w.transitionFor(i, in); !w.isNoOp(tr, i) {
			w.tryTransition(k.newStep(w.nodes[i].id, arg), i, tr, noMessage, w.usage.increment(k))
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
	dead := w.dropDeadResponses(hist, noMessage, usage)
	delta := w.fifoFingerprints(msg, w.lastMessageOnLink(w.inFlight, msg))

	fp, isRecent := w.finishStep(hist, delta, usage)
	if !isRecent {
		w.emitSuccessor(fp, &stateChange{
			step:     st,
			usage:    usage,
			history:  hist,
			joining:  joining,
			consumed: noMessage,
			dead:     dead,
			sent:     msg.singleton,
		})
	}
}

// tryNetworkStep tries a step in which no node acts, such as a drop or a wait. It removes the k-th
// in-flight message unless k is negative.
func (w *worker) tryNetworkStep(st step, k int, usage budgetUsage) {
	if k >= 0 {
		w.removeMessage(k)
	}
	fp, isRecent := w.finishStep(w.history, w.zeroDelta, usage)
	if !isRecent {
		w.emitSuccessor(fp, &stateChange{step: st, usage: usage, history: w.history, consumed: k})
	}
}

// tryTransition tries a step in which node i takes a transition. consumed is the position of the in-flight
// message that the step delivers, or noMessage. usage must already count the step.
func (w *worker) tryTransition(st step, i int, tr *cachedTransition, consumed int, usage budgetUsage) {
	if tr.outOfBounds {
		w.truncated = true
		return
	}

	// The goals are checked on every step, even one that leads to a visited state.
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

	// A swarm search favors states by their number of deviations from Raft, which is stored with the usage.
	if w.countDeviations && tr.deviates && usage.count(deviationCounter) < maxBudget {
		usage = usage.increment(deviationCounter)
	}

	// Most of the change to the fingerprints depends only on the transition, so it is computed once.
	if tr.cachedDelta == nil {
		tr.cachedDelta = w.fingerprintDelta(tr, w.nodes[i])
	}

	// The rest depends on the order of the messages in flight, or on which of them can no longer have an effect.
	var dead, deadSent uint64
	if w.inOrder {
		w.replaceMessage(consumed, sent)
	} else if w.dropsDeadMessages {
		maxTerm := w.maxReachableTerm(i, tr.next, usage)
		dead = w.dropDeadMessages(i, tr.next, consumed, maxTerm)
		deadSent = w.deadSentMask(tr.next, tr.sent, maxTerm)
		if deadSent != 0 {
			w.subtractMessages(tr.sent, deadSent)
		}
	}

	fp, isRecent := w.finishStep(hist, tr.cachedDelta, usage)
	if !isRecent {
		w.emitSuccessor(fp, &stateChange{
			step: st, usage: usage, history: hist, node: tr.next,
			consumed: consumed, dead: dead, sent: sent, deadSent: deadSent,
		})
	}
}

// subtractMessages subtracts the messages whose positions are set in mask from the successor's fingerprints.
func (w *worker) subtractMessages(messages []*message, mask uint64) {
	for ; mask != 0; mask &= mask - 1 {
		msg := messages[bits.TrailingZeros64(mask)]
		subtractFingerprints(w.mutableFingerprints(), w.table.messageFingerprints(msg))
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
		if tr.in >= inputMessage {
			consumed := w.knownMessages[tr.in-inputMessage]
			subtractFingerprints(delta, w.table.messageFingerprints(consumed))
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

	// If the step has modified its fingerprints, they are in the scratch buffer, which the next step can now reuse.
	fingerprints := w.base
	if w.scratchInUse {
		fingerprints = w.scratch
		w.scratchInUse = false
	}

	w.stepsTried++
	fp = canonicalFingerprint(fingerprints, delta, usage)
	return fp, w.recent.checkAndAdd(fp)
}

// emitSuccessor appends the state that results from a change to the output batch, and evaluates the
// state predicates on it.
func (w *worker) emitSuccessor(fp fingerprint, c *stateChange) {
	out := w.out
	if len(out.states) >= maxBufferWords { // Check the memory and time limits before taking another buffer.
		w.chargeBatch()
		if !w.mayContinue() {
			return
		}
		w.startStateBuffer()
	}

	start := len(out.states)
	out.states = w.packSuccessor(out.states, c)
	length := len(out.states) - start
	shard := fp.shard()
	edge := parentEdge{parent: w.state.id, step: c.step}
	out.successors = append(out.successors, newSuccessor(edge, length, shard))
	out.fingerprints[shard] = append(out.fingerprints[shard], fp)

	// A trace cannot end before an automatic step, and a visited state has already been evaluated.
	if w.hasStateGoal && c.history.automaticRequest() == nil && !w.visited[shard].has(fp) {
		state := w.toTraceState(out.states[start:])
		if goals := w.goalsReachedBy(noOutcomes, state, c.history.progress); goals != 0 {
			out.hits = append(out.hits, goalHit{goals: goals, parentEdge: edge, state: fp})
		}
	}
}

// startStateBuffer sets the output batch's full buffer of states aside, and starts an empty one.
func (w *worker) startStateBuffer() {
	out := w.out
	out.full = append(out.full, out.states)
	out.fullBytes += sliceBytes(out.states)
	out.states = make(packedStates, 0, len(out.states)+2*len(w.state.packedMessages))
}

// packSuccessor appends the state that results from a change to out. The state's ID is filled in
// when it is enqueued. The layout must match [packedStates.appendState].
func (w *worker) packSuccessor(out packedStates, c *stateChange) packedStates {
	const placeholderID = 0
	out = out.appendUint32(placeholderID).appendUint64(uint64(c.usage)).appendVarint(c.history.internID)

	// A node is stored as its intern ID plus one, because 0 means that it has not joined.
	for i, ref := range w.state.nodes {
		id := raft.NodeID(i + 1)
		if c.node != nil && c.node.id == id {
			ref = c.node.internID + 1
		} else if c.joining.Has(id) {
			ref = w.table.initialNodes[i].internID + 1
		}
		out = out.appendVarint(ref)
	}

	remaining := len(w.state.messages) - bits.OnesCount64(c.dead)
	if c.consumed != noMessage {
		remaining--
	}
	added := len(c.sent) - bits.OnesCount64(c.deadSent)
	out = out.appendVarint(uint32(remaining + added))

	out = w.state.appendMessagesExcept(out, c.consumed, c.dead)
	for j, msg := range c.sent {
		if c.deadSent&(1<<j) == 0 {
			out = out.appendVarint(msg.internID)
		}
	}
	return out
}
