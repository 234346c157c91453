package modelcheck

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// This file models the passage of time.
//
// Timers have lower bounds but no upper bounds, because any node or message can be slow. Letting
// more time pass enables timeouts and votes, and the only step that it can disable is a read under
// a lease. It is therefore enough to take each step as early as possible. The exception is a step
// that starts a lease, which the search also tries after all deadlines have passed. The search lets
// time pass before three kinds of step:
//
//   - An election timeout waits until the node's timer can expire.
//   - A RequestVote may wait until its receiver no longer considers a leader active.
//   - A step that starts a lease may wait until every deadline in the cluster has passed.
//
// A state does not store the current time. To let time pass, the search instead subtracts it from
// the deadlines of all nodes, so that states that differ only in the absolute time are equal.

// DependsOnClocks reports whether any node of the cluster uses a rule that reads its clock, such as
// lease reads. A search of such a cluster never fires an election timer early.
func DependsOnClocks(cluster *sim.Cluster) bool {
	c := cluster.Config()
	if !c.Capabilities().Rules {
		return false
	}
	for id := raft.NodeID(1); int(id) <= cluster.Size(); id++ {
		if cluster.NodeConfig(id).Rules.ReadsClock() {
			return true
		}
	}
	return c.Rules.ReadsClock() // A node that joins has these rules.
}

// timeUntilTimeoutAfter returns how many milliseconds must pass before the election timer of s can
// fire, after the node has applied op to the timer.
func (t *internTable) timeUntilTimeoutAfter(s *nodeState, op raft.TimerOp) int32 {
	if !t.timed || op == raft.Keep {
		return s.timeUntilTimeout
	}
	return int32(t.nodeConfigs[s.id].ShortestElectionTimeout(op))
}

// elapseLocked returns the state of s after the time that the input encodes has passed. The caller
// must hold the lock.
func (t *internTable) elapseLocked(s *nodeState, in packedInput) *nodeState {
	if s.reducer == nil { // Another implementation notices time only through its timers.
		return s
	}

	ms := int32(in - inputElapse)
	node := s.node.Clone()
	reducer := t.reduceNode(node)
	reducer.Elapse(t.startTime, int64(ms))
	next := &nodeState{
		id:               s.id,
		up:               s.up,
		shutDown:         s.shutDown,
		node:             node,
		reducer:          reducer,
		observed:         withoutUnknowns(node.Observe(), s.observed.Visible, s.up),
		log:              s.log,
		fromLeaderMask:   s.fromLeaderMask,
		timeUntilTimeout: max(0, s.timeUntilTimeout-ms),
		parent:           s,
		cause:            in,
	}

	interned := t.internNodeLocked(next)
	if interned == next { // The state is new, so the table retains the clone.
		t.monitor.chargeObjects(node.UnsharedBytes(s.node))
	}
	return interned
}

// withoutDeadlines clears the fields of v that hold times, which differ between the search and the
// simulator once time has passed.
func withoutDeadlines(v raft.Visible) raft.Visible {
	v.ContactUntil, v.LeaseUntil = 0, 0
	return v
}

// timeUntilLastDeadline returns how many milliseconds after now a node's election timer, contact with
// its leader and lease have all expired.
func timeUntilLastDeadline(v *raft.Visible, timeUntilTimeout, now int64) int64 {
	return max(timeUntilTimeout, v.ContactUntil-now, v.LeaseUntil-now)
}

// isVoteRequest reports whether m is a request that a node rejects while it has an active leader.
func isVoteRequest(m *raft.Message) bool {
	return (m.Type == raft.RequestVote || m.Type == raft.PreVote) && !m.Forced
}

// canWait reports whether time can pass in the current state. The simulator can advance its clock only
// by running a node, which would flush that node's writes.
func (w *worker) canWait() bool {
	return slices.ContainsFunc(w.nodes, func(s *nodeState) bool {
		return s != nil && (s.pendingWrites == 0 || w.paused.Has(s.id))
	})
}

// tryWaits tries the steps before which time passes.
func (w *worker) tryWaits() {
	if !w.canWait() {
		return
	}
	if w.table.timed {
		w.tryTimeoutsAfterWait()
		w.tryVotesAfterWait()
		w.tryLeasesAfterWait(noMessage)
	}
	if w.hasBudget(stepWait) {
		w.wait(w.table.waitDuration)
		w.tryNetworkStep(stepWait.newStep(raft.None, noArg), noMessage, w.usage.increment(stepWait))
		w.undoWait()
	}
}

// tryTimeoutsAfterWait tries each election timer that cannot fire yet, at the earliest time that it can.
func (w *worker) tryTimeoutsAfterWait() {
	if !w.hasBudget(stepTimeout) {
		return
	}
	for i, s := range w.nodes {
		if w.isRunning(s) && s.timeUntilTimeout > 0 && s.canTimeOut() {
			w.wait(int64(s.timeUntilTimeout))
			st := stepTimeout.newStep(s.id, noArg) | afterWait
			tr := w.transitionFor(i, inputElectionTimeout)
			w.tryTransition(st, i, tr, noMessage, w.usage.increment(stepTimeout))
			w.undoWait()
		}
	}
}

// tryVotesAfterWait tries delivering each RequestVote at the time when its receiver stops
// considering a leader active.
func (w *worker) tryVotesAfterWait() {
	for k, msg := range w.inFlight {
		if !isVoteRequest(msg.raw) || !w.canDeliver(k) {
			continue
		}
		i := int(msg.to) - 1
		receiver := w.nodes[i]
		remainingMs := receiver.observed.ContactUntil - w.table.startTime
		isStale := msg.term < receiver.term
		if remainingMs <= 0 || isStale {
			continue
		}

		w.wait(remainingMs)
		st := stepDeliver.newStep(msg.to, msg.internID) | afterWait
		w.tryTransition(st, i, w.transitionFor(i, msg.input()), k, w.usage)
		w.undoWait()
	}
}

// tryLeasesAfterWait tries each step that starts a lease, at the time when every deadline has passed.
// If onlyMessage is the position of an in-flight message instead of noMessage, it tries just that delivery.
func (w *worker) tryLeasesAfterWait(onlyMessage int) {
	ms, leaseholders := w.findLeaseWait()
	if ms == 0 {
		return
	}

	w.wait(ms)
	if onlyMessage == noMessage {
		for k := range w.inFlight {
			w.tryLeaseDelivery(k, leaseholders)
		}
		w.tryLeaseHeartbeats()
	} else {
		w.tryLeaseDelivery(onlyMessage, leaseholders)
	}
	w.undoWait()
}

// tryLeaseDelivery tries delivering the k-th in-flight message after a wait, if that starts a lease.
// leaseholders holds the nodes that had a lease before the wait.
func (w *worker) tryLeaseDelivery(k int, leaseholders raft.NodeSet) {
	msg := w.inFlight[k]

	// A follower resends ReadIndex in every heartbeat round. If each copy could wait for the lease to
	// expire and start another round, the state space would be infinite, so that delay needs a wait
	// step from the budget.
	if msg.raw.Type == raft.ReadIndex && leaseholders.Has(msg.to) {
		return
	}

	mayStartLease := !isVoteRequest(msg.raw) && w.canDeliver(k) && w.nodes[msg.to-1].role != raft.Follower
	if mayStartLease {
		w.tryLeaseStep(stepDeliver.newStep(msg.to, msg.internID), msg.input(), k, w.usage)
	}
}

// tryLeaseHeartbeats tries each leader's heartbeat after a wait, if that starts a lease.
func (w *worker) tryLeaseHeartbeats() {
	if !w.hasBudget(stepHeartbeat) {
		return
	}
	usage := w.usage.increment(stepHeartbeat)
	for _, s := range w.nodes {
		if w.isRunning(s) && s.role == raft.Leader {
			w.tryLeaseStep(stepHeartbeat.newStep(s.id, noArg), inputHeartbeat, noMessage, usage)
		}
	}
}

// tryLeaseStep tries st as a step after a wait, provided that the input makes the step's node start a lease.
// consumed is the position of the in-flight message that the step delivers, or noMessage.
func (w *worker) tryLeaseStep(st step, in packedInput, consumed int, usage budgetUsage) {
	i := int(st.node()) - 1
	tr := w.transitionFor(i, in)
	startsLease := tr.next.reducer.LeaseRound() > w.nodes[i].reducer.LeaseRound()
	if startsLease {
		w.tryTransition(st|afterWait, i, tr, consumed, usage)
	}
}

// findLeaseWait returns the time until every deadline has passed, and the nodes that hold a lease now. The
// time is 0 if no node can start a lease.
func (w *worker) findLeaseWait() (ms int64, leaseholders raft.NodeSet) {
	usesLeases := false
	for _, s := range w.nodes {
		if s == nil {
			continue
		}
		ms = max(ms, timeUntilLastDeadline(s.observed.Visible, int64(s.timeUntilTimeout), w.table.startTime))
		if s.role != raft.Follower && w.table.nodeConfigs[s.id].Rules.LeaseReads {
			usesLeases = true
		}
		if s.observed.LeaseUntil > w.table.startTime {
			leaseholders = leaseholders.With(s.id)
		}
	}

	if !usesLeases {
		return 0, 0
	}
	return ms, leaseholders
}

// isRunning reports whether s, which may be nil, is a node that can take a step.
func (w *worker) isRunning(s *nodeState) bool {
	return s != nil && s.canStep(w.paused)
}

// canStep reports whether the node is up, has not shut down, and is not among the paused nodes.
func (s *nodeState) canStep(paused raft.NodeSet) bool {
	return s.up && !s.shutDown && !paused.Has(s.id)
}

// canDeliver reports whether the k-th in-flight message can reach a running node next, and is the
// first of its copies.
func (w *worker) canDeliver(k int) bool {
	to := w.inFlight[k].to
	if to.IsClient() || !w.isRunning(w.nodes[to-1]) || w.isDuplicateMessage(k) {
		return false
	}
	return !w.inOrder || !w.wouldOvertake(k)
}

// wait replaces the current state with the state ms milliseconds later, until undoWait is called.
func (w *worker) wait(ms int64) {
	w.beforeWait = append(w.beforeWait[:0], w.state.nodes...)
	for i, s := range w.nodes {
		if s != nil {
			w.replaceNode(i, w.transitionFor(i, inputElapse+packedInput(ms)).next)
		}
	}
}

// undoWait restores the state that the last call of wait replaced.
func (w *worker) undoWait() {
	for i, n := range w.beforeWait {
		if n > 0 {
			w.replaceNode(i, w.knownNodes[n-1])
		}
	}
}

// replaceNode sets node i of the current state to s, which must differ from it only in its deadlines.
func (w *worker) replaceNode(i int, s *nodeState) {
	if s == w.nodes[i] {
		return
	}
	if int(s.internID) >= len(w.knownNodes) {
		w.syncInternTable() // The state was interned after this worker last synchronized.
	}

	subtractFingerprints(w.base, w.table.nodeFingerprints(w.nodes[i]))
	addFingerprints(w.base, w.table.nodeFingerprints(s))
	w.nodes[i] = s
	w.state.nodes[i] = s.internID + 1 // 0 is reserved for a node that has not joined.
}

// waitBefore returns how many milliseconds pass in cluster before st, which has the afterWait flag.
func (s *search) waitBefore(st step, cluster *sim.Cluster) (ms int64) {
	switch {
	case st.kind() == stepTimeout:
		return cluster.TimeUntilElectionTimeout(st.node())
	case st.kind() == stepDeliver && isVoteRequest(s.table.messages.get()[st.arg()].raw):
		return cluster.Observe(st.node()).ContactUntil - cluster.Now()
	}

	// Any other step starts a lease, and waits for every deadline in the cluster.
	for id := raft.NodeID(1); int(id) <= cluster.Size(); id++ {
		untilTimeout := cluster.TimeUntilElectionTimeout(id)
		ms = max(ms, timeUntilLastDeadline(cluster.Observe(id).Visible, untilTimeout, cluster.Now()))
	}
	return ms
}

// waitActions returns actions that advance the clock at the end of run by ms milliseconds and
// change nothing else.
func waitActions(run *sim.Run, ms int64) []sim.Action {
	state := run.Journal().Last()
	wait := sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: ms}}

	// The simulator advances its clock by running nodes, which also delivers their messages and flushes their
	// writes. If any are pending, the wait runs only one node, whose messages are delayed first.
	var nodeDelays []sim.Action
	if slices.ContainsFunc(state.Nodes[1:], wouldActInWait) { // Node IDs start at 1.
		wait.Nodes, nodeDelays = chooseNodeForWait(state)
	}
	return slices.Concat(nodeDelays, delayActions(&state.Client), []sim.Action{wait})
}

// wouldActInWait reports whether running n would flush a write or deliver a message.
func wouldActInWait(n trace.NodeState) bool {
	if n.Paused != trace.NotPaused {
		return false
	}
	for _, p := range n.Inbox.All() {
		if p.Hold == trace.NotHeld {
			return true
		}
	}
	return n.Disk.Writes > 0
}

// chooseNodeForWait returns the node that needs the fewest delay actions to stay idle while it runs, and those
// actions. The set is empty if every node would flush a write.
func chooseNodeForWait(state *trace.State) (chosen raft.NodeSet, chosenDelays []sim.Action) {
	for id := 1; id < len(state.Nodes); id++ {
		n := &state.Nodes[id]

		// A paused node neither flushes nor receives anything, so it needs no delays.
		var delays []sim.Action
		if n.Paused == trace.NotPaused {
			if n.Disk.Writes > 0 {
				continue
			}
			delays = delayActions(&n.Inbox)
		}

		if chosen == 0 || len(delays) < len(chosenDelays) {
			chosen = raft.SetOf(raft.NodeID(id))
			chosenDelays = delays
		}
	}
	return chosen, chosenDelays
}

// delayActions returns the actions that hold every message in an inbox.
func delayActions(inbox *trace.Queue[trace.Packet]) (actions []sim.Action) {
	for _, p := range inbox.All() {
		if p.Hold == trace.NotHeld {
			actions = append(actions, sim.Action{Do: sim.Delay, Message: p.ID})
		}
	}
	return actions
}

// firesEarly reports whether the action a, applied after run, fires an election timer before its minimum
// timeout has passed. It returns false if no rule depends on clocks.
func firesEarly(run *sim.Run, a sim.Action) bool {
	if a.Do != sim.Timeout {
		return false
	}
	cluster := run.Cluster()
	return int(a.Node) <= cluster.Size() && cluster.TimeUntilElectionTimeout(a.Node) > 0 && DependsOnClocks(cluster)
}
