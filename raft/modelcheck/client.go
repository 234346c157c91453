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
	commands := s.sendableCommands(c.clients)

	// A response can affect later requests, by causing one or by changing the acknowledgment that it carries.
	rules := cluster.Config().Rules
	retriesInSession := s.budget[stepRetry] > 0 && slices.ContainsFunc(commands, rules.NeedsSession)
	s.clientsReact = c.clients.MayReact()
	s.acknowledges = slices.Contains(s.needsSession, true) || retriesInSession
	s.repeatsCommand = hasRepeatedCommand(commands)

	// A response can also decide whether a goal is reached.
	s.tracksOperations = s.mustCheckLinearizability(commands, operations.operations)
	responsesAffectGoals := s.tracksOperations || s.goalsReadResponses
	s.table.keepsAttemptFlags = responsesAffectGoals

	s.tracksClient = responsesAffectGoals || s.acknowledges || s.clientsReact
	if !s.tracksClient {
		return nil
	}
	if s.tracksOperations {
		c.operations = operations
	}
	s.updateClientHash(c)
	return c
}

// sendableCommands returns the budget's commands, and those of the starting run that the clients can retry.
func (s *search) sendableCommands(clients sim.DetachedClients) []string {
	commands := slices.Clone(s.commands)
	for _, id := range clients.Retryable() {
		commands = append(commands, clients.Command(id))
	}
	return commands
}

// mustCheckLinearizability reports whether a violation of linearizability is both a goal and possible, given the
// commands that the clients can send and their past operations. s.clientsReact must be set.
func (s *search) mustCheckLinearizability(commands []string, past []invariant.Operation) bool {
	isGoal := s.goalOutcomes&(1<<invariant.Linearizability) != 0
	hasRead := slices.ContainsFunc(past, func(o invariant.Operation) bool { return dependsOnState(o.Command) })
	mayRead := s.clientsReact || slices.ContainsFunc(commands, dependsOnState)
	return isGoal && (hasRead || mayRead)
}

// hasRepeatedCommand reports whether a command occurs more than once.
func hasRepeatedCommand(commands []string) bool {
	sorted := slices.Sorted(slices.Values(commands))
	return len(slices.Compact(sorted)) < len(commands)
}

// dependsOnState reports whether a command returns a value that depends on the state machine. A
// history without such commands is always linearizable.
func dependsOnState(command string) bool {
	return !strings.HasPrefix(command, "set ") && invariant.Operation{Command: command}.Key() != ""
}

// updateClientHash sets c.hash from the other fields of c, which must not change afterward.
func (s *search) updateClientHash(c *clientState) {
	c.hash = raft.Mix(c.clients.Fingerprint(s.table.keepsAttemptFlags), c.operations.fingerprint())
	for _, task := range c.pendingTasks {
		if task.message != nil {
			c.hash = raft.Mix(c.hash, task.message.hash[0])
		} else {
			c.hash = raft.Mix(c.hash, uint64(task.queued.Node))
			c.hash = raft.MixString(c.hash, task.queued.Command)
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
	// The commands are sent in order, so the number sent so far is the index of the next one.
	sent := w.usage.count(stepRequest)
	if w.hasBudget(stepRequest) {
		awaitsSession := w.needsSession[sent] && !w.hasOpenSession()
		if !awaitsSession {
			w.tryRequest(stepRequest, w.earlierRequests+sent, w.joiningNodes[sent])
		}
	}

	if !w.hasBudget(stepRetry) {
		return
	}
	retryable := w.earlierRequests + sent
	if w.tracksClient {
		retryable = len(w.history.client.clients.Retryable())
	}
	for k := range retryable {
		if isYieldDue(k) && !w.mayContinue() {
			return
		}
		const joining raft.NodeSet = 0 // The original request has already started any new nodes.
		w.tryRequest(stepRetry, k, joining)
	}
}

func (w *worker) hasOpenSession() bool {
	open, _ := w.history.client.clients.Session(raft.Client)
	return open
}

// tryRequest tries sending the k-th request to each node. For a retry, k is an index into
// [sim.DetachedClients.Retryable]. joining holds the nodes that the request adds to the cluster.
func (w *worker) tryRequest(kind stepKind, k int, joining raft.NodeSet) {
	for i, receiver := range w.nodes {
		if receiver == nil {
			continue
		}

		// A tracked client builds its request from its current state. Other requests were built in advance.
		var msg *message
		hist := w.history
		if w.tracksClient {
			effect := w.clientEffectOf(clientInput{before: hist, step: kind.newStep(receiver.id, uint32(k))})
			msg = effect.sent[0]
			hist = effect.history
		} else {
			msg = w.requests[k][i]
		}

		if !w.canSkipRequest(i, msg) {
			w.trySend(kind.newStep(receiver.id, msg.internID), msg, hist, joining, w.usage.increment(kind))
		}
	}
}

// tryDuplicate tries duplicating an in-flight message other than a response.
func (w *worker) tryDuplicate(msg *message) {
	st := stepDuplicate.newStep(msg.to, msg.internID)
	hist := w.history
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

	fp, isRecent := w.finishStep(effect.history, w.zeroDelta, usage)
	if !isRecent {
		w.emitSuccessor(fp, &stateChange{
			step:     st,
			usage:    usage,
			history:  effect.history,
			consumed: k,
			dead:     dead,
			sent:     effect.sent,
		})
	}
}

// respond lets the clients react to a step in which a node takes the transition tr. It returns hist with
// that reaction added, and all messages that the step sends.
//
// It also adds the clients' messages to the successor's fingerprints. With FIFO delivery, the caller must do
// that instead, because a message's fingerprint then depends on its place in the queue.
func (w *worker) respond(st step, tr *transition, hist *history, usage budgetUsage) (*history, []*message) {
	effect := w.clientEffectOf(clientInput{before: hist, step: st, transition: tr})
	w.recordOutcomes(st, violationIf(effect.violated, invariant.Linearizability))

	// The caller will subtract the delivered message from the fingerprints. A request that is delivered
	// automatically was never in flight, so it is added here to cancel that out.
	if st.isAutomatic() && !w.inOrder {
		addFingerprints(w.mutableFingerprints(), w.table.messageFingerprints(w.history.automaticRequest()))
	}

	sent := slices.Clip(tr.sent) // The transition is shared, so an append must copy its messages.
	for _, msg := range effect.sent {
		if w.isDeadResponse(msg, effect.history, usage) {
			continue
		}
		sent = append(sent, msg)
		if !w.inOrder {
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

	// The cache is direct-mapped, so a different input with the same slot evicts the old one.
	slot := &w.clientCache[hash%uint64(len(w.clientCache))]
	if slot.clientInput != in {
		*slot = cachedClientEffect{in, w.computeClientEffect(in)}
	}
	return slot.clientEffect
}

// computeClientEffect is like clientEffectOf, but does not use the cache.
func (w *worker) computeClientEffect(in clientInput) clientEffect {
	// The history is immutable, so the update works on a copy of the clients' state.
	update := clientUpdate{worker: w, next: *in.before.client, progress: in.before.progress}
	update.next.pendingTasks = slices.Clone(update.next.pendingTasks)

	update.applyStep(in)
	if in.transition != nil {
		update.queueResponses(in.transition)
	}
	update.runPendingTasks()
	w.updateClientHash(&update.next)

	after := *in.before
	after.client = &update.next
	after.progress = update.progress
	update.effect.history = w.internHistory(after)
	return update.effect
}

// clientUpdate builds the effect of one step on the clients.
type clientUpdate struct {
	worker   *worker
	next     clientState
	progress invariant.Progress
	effect   clientEffect
}

// applyStep performs the part of a step that precedes any node's responses. The step's argument is the index of
// the request for a request or a retry, and otherwise the intern ID of a message.
func (u *clientUpdate) applyStep(in clientInput) {
	w := u.worker
	state := &u.next
	st := in.step

	var request sim.SentRequest
	switch {
	case st.kind() == stepRequest:
		command := w.commands[int(st.arg())-w.earlierRequests]
		action := sim.Action{Node: st.node(), Command: command, Hold: sim.HoldBoth}
		state.clients, request = state.clients.Request(action)
		u.send(request)
	case st.kind() == stepRetry:
		id := state.clients.Retryable()[st.arg()]
		state.clients, request = state.clients.Retry(id, st.node(), sim.HoldBoth)
		u.send(request)
	case st.kind() == stepDuplicate:
		state.operations.addAttempt(w.knownMessages[st.arg()].raw)
	case st.isAutomatic(): // The step delivers the request on top of the stack.
		state.pendingTasks = state.pendingTasks[:len(state.pendingTasks)-1]
	case in.transition == nil: // No node acts, so the step delivers a response.
		u.receive(w.knownMessages[st.arg()].raw)
	}
}

// queueResponses adds the responses that a node sends in tr to the pending tasks.
func (u *clientUpdate) queueResponses(tr *transition) {
	// The tasks form a stack, so the first response is pushed last.
	for _, msg := range slices.Backward(tr.responses) {
		u.next.pendingTasks = append(u.next.pendingTasks, clientTask{message: msg})
		if revealsState(msg.raw) {
			u.next.operations.observeEdits(tr.next)
		}
	}
}

// runPendingTasks performs the pending tasks until none is left or a node must handle a request.
func (u *clientUpdate) runPendingTasks() {
	c := &u.next
	for len(c.pendingTasks) > 0 {
		top := len(c.pendingTasks) - 1
		task := c.pendingTasks[top]
		isRequest := task.message != nil && task.message.from.IsClient()
		if isRequest {
			return // The request stays on the stack, and the next step delivers it.
		}
		c.pendingTasks = c.pendingTasks[:top]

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

	msg := u.worker.table.internMessage(request.Message)
	staysInFlight := request.Held || u.worker.paused.Has(msg.to)
	if staysInFlight {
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

	if violated := c.operations.receive(m); violated {
		u.effect.violated = true
	}
	if condition := u.worker.table.eventCondition; condition != nil {
		u.progress = condition.AfterResponse(u.progress, m)
	}

	// The response may redirect the request or release queued commands. The tasks form a stack, so they are
	// pushed in the reverse of the order in which they run.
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
	response := msg.raw
	mayRetry := usage.count(stepRetry) < w.budget[stepRetry]
	maySend := mayRetry || usage.count(stepRequest) < w.budget[stepRequest]

	if hist.client.operations.isConstrainedBy(response, maySend) {
		return false
	}
	if mayRetry && w.tracksOperations {
		return false // The response may decide whether a retry is a new operation.
	}

	// The only remaining effect is on the acknowledgment that a later request carries.
	if !w.acknowledges || !maySend {
		return true
	}

	// After a response that is not final, a client gives up on the request only if it sends the same command again.
	isFinal := response.Status == raft.Result || response.Status == raft.Rejected
	return !isFinal && !w.repeatsCommand
}

// isConstrainedBy reports whether receiving response could rule out an order of the operations. maySend is
// whether a client can still send a request.
func (h *operationHistory) isConstrainedBy(response *raft.Message, maySend bool) bool {
	at, found := h.findUnfinished(response.Serial)
	if !found {
		return false
	}
	command := h.unfinished[at].command

	// The result of a set command carries no value. It only orders the command before later operations.
	mayBeginOperation := maySend || len(h.edited) > 0
	if response.Status == raft.Result && (mayBeginOperation || dependsOnState(command)) {
		return true
	}

	// No result may depend on a write that was not applied.
	return response.NotApplied && !raft.IsRead(command)
}

// dropDeadResponses finds the in-flight responses that are dead after a step, skipping the message at
// position k. It subtracts them from the successor's fingerprints and returns a bit mask of their
// positions.
func (w *worker) dropDeadResponses(hist *history, k int, usage budgetUsage) (dead uint64) {
	if !w.dropsDeadResponses {
		return 0
	}

	const maskBits = 64 // Any messages beyond the mask stay in flight.
	for at, msg := range w.inFlight[:min(maskBits, len(w.inFlight))] {
		if at != k && w.isDeadResponse(msg, hist, usage) {
			subtractFingerprints(w.mutableFingerprints(), w.table.messageFingerprints(msg))
			dead |= 1 << at
		}
	}
	return dead
}
