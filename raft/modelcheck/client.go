package modelcheck

import (
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
)

// This file models the clients. A response is an in-flight message that can be delayed, reordered
// and dropped, but not duplicated, as in the simulator. If no response can affect a goal or a later
// request, the search does not track the clients and leaves all responses out.

// clientState is the part of the history that belongs to the clients. It is immutable once its hash
// is set.
type clientState struct {
	hash       uint64 // hash of all other fields
	clients    sim.DetachedClients
	operations operationHistory // empty unless the search checks linearizability
	// pendingTasks is a stack of the tasks that the simulator runs next without an action, because the
	// starting run did not hold a request or its responses. Between steps, the stack is empty or has a
	// request on top, and delivering that request is the only enabled step.
	pendingTasks []clientTask
}

// clientTask is either the delivery of a request or response, or the sending of a queued command.
type clientTask struct {
	message *message
	queued  *sim.Action
}

// clientEffect is the result of a step for the clients.
type clientEffect struct {
	history  *history
	sent     []*message // the requests and responses that the step puts in flight
	violated bool       // whether the step violates linearizability
}

// clientInput identifies what a step does to the clients.
type clientInput struct {
	before     *history
	step       step
	transition *transition // the transition of the stepping node, or nil
}

// cachedClientEffect is an entry of a worker's cache of client effects.
type cachedClientEffect struct {
	clientInput
	clientEffect
}

// configureClients decides how much of the clients' state the search must track, and returns that
// state at the start of the search. It returns nil if the search need not track the clients.
func (s *search) configureClients(cluster *sim.Cluster, operations operationHistory) *clientState {
	c := &clientState{clients: cluster.DetachClients()}
	commands, rules := slices.Clone(s.commands), cluster.Config().Rules
	for _, id := range c.clients.Retryable() {
		commands = append(commands, c.clients.Command(id))
	}
	s.clientsReact = c.clients.MayReact()
	s.acknowledges = slices.Contains(s.needsSession, true) || s.budget[stepRetry] > 0 && slices.ContainsFunc(commands, rules.NeedsSession)
	slices.Sort(commands)
	s.repeatsCommand = len(commands) > len(slices.Compact(slices.Clone(commands)))
	for _, o := range operations.operations {
		commands = append(commands, o.Command)
	}
	s.tracksOperations = s.goalOutcomes&(1<<invariant.Linearizability) != 0 && (s.clientsReact || slices.ContainsFunc(commands, dependsOnState))
	if s.tracksOperations {
		c.operations = operations
	}
	s.table.keepsAttemptFlags = s.tracksOperations || s.goalsReadResponses
	if s.tracksClient = s.table.keepsAttemptFlags || s.acknowledges || s.clientsReact; !s.tracksClient {
		return nil
	}
	s.updateClientHash(c)
	return c
}

// dependsOnState reports whether a command returns a value that depends on the state machine. A
// history without such commands is always linearizable.
func dependsOnState(command string) bool {
	return !strings.HasPrefix(command, "set ") && invariant.Operation{Command: command}.Key() != ""
}

func (s *search) updateClientHash(c *clientState) {
	c.hash = raft.Mix(c.clients.Fingerprint(s.table.keepsAttemptFlags), c.operations.fingerprint())
	for _, task := range c.pendingTasks {
		if task.message != nil {
			c.hash = raft.Mix(c.hash, task.message.hash[0])
		} else {
			c.hash = raft.MixString(raft.Mix(c.hash, uint64(task.queued.Node)), task.queued.Command)
		}
	}
}

// holdMode returns the hold mode of the requests in a trace. A search that leaves the responses out
// lets them arrive immediately.
func (s *search) holdMode() sim.HoldMode {
	if s.tracksClient {
		return sim.HoldBoth
	}
	return sim.HoldRequest
}

// automaticRequest returns the request that the simulator delivers next without an action, or nil.
func (h *history) automaticRequest() *message {
	if h.client == nil || len(h.client.pendingTasks) == 0 {
		return nil
	}
	return h.client.pendingTasks[len(h.client.pendingTasks)-1].message
}

// tryClientRequests tries sending the client's next command to each node, and retrying each earlier
// request.
func (w *worker) tryClientRequests() {
	n := w.usage.count(stepRequest)
	if w.hasBudget(stepRequest) && (!w.needsSession[n] || w.hasOpenSession()) {
		w.tryRequest(stepRequest, w.earlierRequests+n, w.joiningNodes[n])
	}
	if w.hasBudget(stepRetry) {
		count := w.earlierRequests + n
		if w.tracksClient {
			count = len(w.history.client.clients.Retryable())
		}
		for k := range count {
			if k%messagesPerYield == messagesPerYield-1 && !w.mayContinue() {
				return
			}
			w.tryRequest(stepRetry, k, 0)
		}
	}
}

func (w *worker) hasOpenSession() bool {
	open, _ := w.history.client.clients.Session(raft.Client)
	return open
}

// tryRequest tries sending the k-th request to each node. For a retry, k is an index into
// [sim.DetachedClients.Retryable].
func (w *worker) tryRequest(kind stepKind, k int, joining raft.NodeSet) {
	for i, s := range w.nodes {
		if s == nil {
			continue
		}
		var msg *message
		hist := w.history
		if w.tracksClient {
			effect := w.clientEffectOf(clientInput{before: hist, step: kind.newStep(s.id, uint32(k))})
			msg, hist = effect.sent[0], effect.history
		} else {
			msg = w.requests[k][i]
		}
		if !w.canSkipRequest(i, msg) {
			w.trySend(kind.newStep(s.id, msg.internID), msg, hist, joining, w.usage.increment(kind))
		}
	}
}

// tryDuplicate tries duplicating an in-flight message other than a response.
func (w *worker) tryDuplicate(msg *message) {
	st, hist := stepDuplicate.newStep(msg.to, msg.internID), w.history
	if w.tracksOperations && msg.from.IsClient() {
		hist = w.clientEffectOf(clientInput{before: hist, step: st}).history
	}
	w.trySend(st, msg, hist, 0, w.usage.increment(stepDuplicate))
}

// tryClientStep tries a step in which only the clients act. It consumes the k-th in-flight message
// unless k is negative.
func (w *worker) tryClientStep(st step, k int) {
	usage := w.usage
	effect := w.clientEffectOf(clientInput{before: w.history, step: st})
	w.recordOutcomes(st, violationIf(effect.violated, invariant.Linearizability))
	w.replaceMessage(k, effect.sent)
	dead := w.dropDeadResponses(effect.history, k, usage)
	if fp, recent := w.finishStep(effect.history, w.zeroDelta, usage); !recent {
		w.emitSuccessor(fp, &stateChange{step: st, usage: usage, history: effect.history, consumed: k, dead: dead, sent: effect.sent})
	}
}

// respond applies the clients' part of a step in which a node takes the transition tr. The argument
// hist is the history without that part. It returns the updated history and all messages that the
// step sends. Unless delivery is FIFO, it also adds the clients' messages to the successor's
// fingerprints.
func (w *worker) respond(st step, tr *transition, hist *history, usage budgetUsage) (*history, []*message) {
	effect := w.clientEffectOf(clientInput{hist, st, tr})
	w.recordOutcomes(st, violationIf(effect.violated, invariant.Linearizability))
	if st.isAutomatic() && !w.inOrder { // The transition's delta removes the request, which is not in flight.
		addFingerprints(w.mutableFingerprints(), w.table.messageFingerprints(w.history.automaticRequest()))
	}
	sent := slices.Clip(tr.sent)
	for _, msg := range effect.sent {
		if w.isDeadResponse(msg, effect.history, usage) {
			continue
		}
		if sent = append(sent, msg); !w.inOrder {
			addFingerprints(w.mutableFingerprints(), w.table.messageFingerprints(msg))
		}
	}
	return effect.history, sent
}

// clientEffectOf returns the effect of an input on the clients. The result is cached, because the
// same input recurs in many states.
func (w *worker) clientEffectOf(in clientInput) clientEffect {
	hash := raft.Mix(uint64(in.before.internID), uint64(in.step))
	if in.transition != nil {
		hash = raft.Mix(hash, uint64(in.transition.next.internID))
	}
	slot := &w.clientCache[hash%uint64(len(w.clientCache))]
	if slot.clientInput != in {
		*slot = cachedClientEffect{in, w.computeClientEffect(in)}
	}
	return slot.clientEffect
}

func (w *worker) computeClientEffect(in clientInput) clientEffect {
	u := clientUpdate{worker: w, next: *in.before.client, progress: in.before.progress}
	c, st := &u.next, in.step
	c.pendingTasks = slices.Clone(c.pendingTasks)
	var request sim.SentRequest
	switch {
	case st.kind() == stepRequest:
		c.clients, request = c.clients.Request(sim.Action{Node: st.node(), Command: w.commands[int(st.arg())-w.earlierRequests], Hold: sim.HoldBoth})
	case st.kind() == stepRetry:
		c.clients, request = c.clients.Retry(c.clients.Retryable()[st.arg()], st.node(), sim.HoldBoth)
	case st.kind() == stepDuplicate:
		c.operations.addAttempt(w.knownMessages[st.arg()].raw)
	case st.isAutomatic():
		c.pendingTasks = c.pendingTasks[:len(c.pendingTasks)-1]
	case in.transition == nil:
		u.receive(w.knownMessages[st.arg()].raw)
	}
	u.send(request)
	if in.transition != nil {
		for _, msg := range slices.Backward(in.transition.responses) {
			c.pendingTasks = append(c.pendingTasks, clientTask{message: msg})
			if revealsState(msg.raw) {
				c.operations.observeEdits(in.transition.next)
			}
		}
	}
	u.runPendingTasks()
	w.updateClientHash(c)
	h := *in.before
	h.client, h.progress = c, u.progress
	u.effect.history = w.internHistory(h)
	return u.effect
}

// clientUpdate builds the effect of one step on the clients.
type clientUpdate struct {
	worker   *worker
	next     clientState
	progress invariant.Progress
	effect   clientEffect
}

// runPendingTasks performs the pending tasks until none is left or a node must handle a request.
func (u *clientUpdate) runPendingTasks() {
	for c := &u.next; len(c.pendingTasks) > 0; {
		task := c.pendingTasks[len(c.pendingTasks)-1]
		if task.message != nil && task.message.from.IsClient() {
			return
		}
		c.pendingTasks = c.pendingTasks[:len(c.pendingTasks)-1]
		switch {
		case task.queued != nil:
			var request sim.SentRequest
			c.clients, request = c.clients.Request(*task.queued)
			u.send(request)
		case c.clients.HoldsResponse(task.message.raw.Serial):
			u.effect.sent = append(u.effect.sent, task.message)
		default:
			u.receive(task.message.raw)
		}
	}
}

// send puts a request in flight, or adds it to the pending tasks if the simulator delivers it
// immediately. It does nothing if there is no request.
func (u *clientUpdate) send(request sim.SentRequest) {
	if request.Message == nil {
		return
	}
	if u.worker.tracksOperations {
		u.next.operations.addAttempt(request.Message)
	}
	if msg := u.worker.table.internMessage(request.Message); request.Held || u.worker.paused.Has(msg.to) {
		u.effect.sent = append(u.effect.sent, msg)
	} else {
		u.next.pendingTasks = append(u.next.pendingTasks, clientTask{message: msg})
	}
}

// receive delivers the response m to its client.
func (u *clientUpdate) receive(m *raft.Message) {
	c := &u.next
	if c.clients.HasAbandoned(m.Serial) {
		return
	}
	u.effect.violated = c.operations.receive(m) || u.effect.violated
	if condition := u.worker.table.eventCondition; condition != nil {
		u.progress = condition.AfterResponse(u.progress, m)
	}
	clients, redirected, queued := c.clients.Receive(m, u.worker.nodeCount)
	c.clients = clients
	for i := range slices.Backward(queued) {
		c.pendingTasks = append(c.pendingTasks, clientTask{queued: &queued[i]})
	}
	u.send(redirected)
}

// isDeadResponse reports whether msg is a response that the search can discard, because its delivery
// can affect neither linearizability nor a later request.
func (w *worker) isDeadResponse(msg *message, hist *history, usage budgetUsage) bool {
	if !w.dropsDeadResponses || !msg.to.IsClient() {
		return false
	}
	m, operations, mayRetry := msg.raw, &hist.client.operations, usage.count(stepRetry) < w.budget[stepRetry]
	if at, found := operations.findUnfinished(m.Serial); found {
		// The response to a set command carries no value. It only orders the command before the
		// operations that start later.
		command := operations.unfinished[at].command
		mayBegin := mayRetry || usage.count(stepRequest) < w.budget[stepRequest] || len(operations.edited) > 0
		if m.Status == raft.Result && (mayBegin || dependsOnState(command)) {
			return false
		}
		if m.NotApplied && !raft.IsRead(command) { // The response claims that the write has no effect.
			return false
		}
	}
	switch {
	case mayRetry && w.tracksOperations: // The response may decide whether a retry is a new operation.
		return false
	case !w.acknowledges || !mayRetry && usage.count(stepRequest) == w.budget[stepRequest]:
		return true
	}
	// After a response that is not final, a client gives up on the request only if it sends the same command again.
	return m.Status != raft.Result && m.Status != raft.Rejected && !w.repeatsCommand
}

// dropDeadResponses finds the in-flight responses that are dead after a step, skipping the message at
// position k. It subtracts them from the successor's fingerprints and returns a bit mask of their
// positions.
func (w *worker) dropDeadResponses(hist *history, k int, usage budgetUsage) (dead uint64) {
	if !w.dropsDeadResponses {
		return 0
	}
	for at, msg := range w.inFlight[:min(64, len(w.inFlight))] {
		if at != k && w.isDeadResponse(msg, hist, usage) {
			subtractFingerprints(w.mutableFingerprints(), w.table.messageFingerprints(msg))
			dead |= 1 << at
		}
	}
	return dead
}
