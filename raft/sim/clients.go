package sim

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// These strings appear in the Text field of events, and the page shows them as they are. They can be reworded, because
// a run's hashes omit the text of events. The JSON export includes the text, so list such a change in
// tests/compat/testdata/divergences.txt. The page expects a space and the queued command at the end of the
// text that textRegistering starts.
const (
	textRetry       = "retry"
	textRedirected  = "following a redirect"
	textTimedOut    = "no result for %d ms"
	textRegistering = "opening a session before sending "
	textAbandoned   = "the client abandoned the request"
)

// clientState is the state of all simulated clients.
type clientState struct {
	commands  [raft.MaxClients][]string // commands holds each client's commands, indexed by request number minus 1.
	held      []raft.RequestID          // held lists the requests whose responses are held for manual delivery.
	abandoned []raft.RequestID          // abandoned lists the requests that their clients no longer wait for.
	// pending lists the requests that await a response, ordered by their latest send.
	pending []pendingRequest
	// shared is true if a clone shares the pending slice, which must then be copied before a write.
	shared bool

	sessions [raft.MaxClients]clientSession
	open     [raft.MaxClients]OpenRequests
}

// pendingRequest is a client request that has not received a response yet.
type pendingRequest struct {
	id        raft.RequestID
	target    raft.NodeID // target is the node that the request was last sent to.
	deadline  int64       // deadline is the virtual time at which the client tries the next node, or 0 for no timeout.
	redirects int         // redirects counts the redirects followed since the last timeout.
	cause     int         // cause is the sequence number of the event that last sent the request.
}

// clone returns an independent copy of s. The pending list is shared until either side modifies it.
func (s *clientState) clone() clientState {
	// Several goroutines may clone a checkpoint, which is already marked as shared and must not be written to.
	if !s.shared {
		s.shared = true
	}

	// The lists that are never modified in place are only clipped, so that an append copies them.
	c := *s
	for i, commands := range c.commands {
		c.commands[i] = slices.Clip(commands)
		c.open[i] = slices.Clone(c.open[i])
	}
	c.held = slices.Clip(c.held)
	c.abandoned = slices.Clip(c.abandoned)
	return c
}

// unsharePending copies the pending list if a clone shares it. It must precede every change to the list.
func (s *clientState) unsharePending() {
	if s.shared {
		s.pending = slices.Clone(s.pending)
		s.shared = false
	}
}

// pendingIndex returns the position of a request in the pending list, or -1 if it is not pending.
func (s *clientState) pendingIndex(requestID raft.RequestID) int {
	return slices.IndexFunc(s.pending, func(r pendingRequest) bool { return r.id == requestID })
}

// mixFingerprint mixes the client state that affects future behavior into the hash h.
func (s *clientState) mixFingerprint(h uint64) uint64 {
	for _, requestID := range s.held {
		h = raft.Mix(h, uint64(requestID))
	}

	const nodeIDBits = 8
	for i := range s.pending {
		r := &s.pending[i]
		h = raft.Mix(h, uint64(r.id)<<nodeIDBits|uint64(r.target))
	}

	for i := range s.sessions {
		if usesSession := s.sessions[i].registerRequest > 0; usesSession {
			h = raft.Mix(h, uint64(i))
			h = s.sessions[i].mixFingerprint(h)
			h = s.open[i].mixFingerprint(h)
		}
	}
	return h
}

// removePending removes a request from the pending list and returns it. The boolean is false if the
// request is not pending.
func (s *clientState) removePending(requestID raft.RequestID) (pendingRequest, bool) {
	i := s.pendingIndex(requestID)
	if i < 0 {
		return pendingRequest{}, false
	}

	r := s.pending[i]
	s.unsharePending()
	s.pending = slices.Delete(s.pending, i, i+1)
	return r, true
}

// addPending appends r to the requests that await a response.
func (s *clientState) addPending(r pendingRequest) {
	s.unsharePending()
	s.pending = append(s.pending, r)
}

// setHold records whether future responses to the request are held for manual delivery.
func (s *clientState) setHold(requestID raft.RequestID, h HoldMode) {
	held := h == HoldResponse || h == HoldBoth
	switch i := slices.Index(s.held, requestID); {
	case held && i < 0:
		s.held = append(s.held, requestID)
	case !held && i >= 0:
		s.held = slices.Concat(s.held[:i], s.held[i+1:]) // Copy the list, because clones share it.
	}
}

// resolveClient returns the ID of the action's client, or an error if that client does not exist.
func (c *Cluster) resolveClient(a Action) (raft.NodeID, error) {
	id := a.Client
	if id == raft.None {
		id = raft.Client
	}
	if !id.IsClient() || int(id-raft.Client) >= c.config.Clients.Count {
		return id, RejectUnknownClient.Errorf("there is no client %d: the clients are C-1 to C-%d",
			id, c.config.Clients.Count)
	}
	return id, nil
}

// resolveRequest returns the ID of the request that the action refers to, or an error if the client
// has not sent that request.
func (c *Cluster) resolveRequest(a Action) (raft.RequestID, error) {
	id, err := c.resolveClient(a)
	if err != nil {
		return 0, err
	}

	sent := c.RequestCount(id)
	number := a.Request
	if number == 0 {
		number = uint32(sent) // The default is the client's latest request.
	}
	if number == 0 || int(number) > sent {
		return 0, RejectNoRequest.Errorf("%s has no request %d: it has sent %d so far", id, number, sent)
	}
	return raft.NewRequestID(id, number), nil
}

// submitRequest performs a [Request] action. It first opens a session if the command needs one.
func (c *Cluster) submitRequest(a Action) error {
	id, err := c.resolveClient(a)
	if err != nil {
		return err
	}
	if err := raft.CheckCommand(a.Command); err != nil {
		return err
	}
	if err := c.startNewNodes(a.Command, a.Node); err != nil {
		return err
	}

	if c.config.Rules.NeedsSession(a.Command) && !c.clients.sessions[id-raft.Client].open {
		c.registerAndQueue(id, a)
		return nil
	}
	c.sendCommand(id, a)
	return nil
}

// sendCommand makes the client id send the command of the action a for the first time.
func (c *Cluster) sendCommand(id raft.NodeID, a Action) {
	c.sendNewRequest(id, a.Node, a.Command, a.Hold, noCause)
	if a.Command == raft.Register {
		// An explicit registration replaces the client's session.
		session := &c.clients.sessions[id-raft.Client]
		session.registerRequest = uint32(c.RequestCount(id))
		session.open = false
	}
}

// sendNewRequest assigns the next request ID to command and sends it for the first time.
func (c *Cluster) sendNewRequest(client, at raft.NodeID, command string, h HoldMode, cause int) {
	requestID := c.clients.assignRequestID(client, command)
	c.clients.setHold(requestID, h)
	c.sendRequest(pendingRequest{id: requestID, target: at, cause: cause}, h, "")
}

// assignRequestID records a new command of client id and returns its request ID.
func (s *clientState) assignRequestID(id raft.NodeID, command string) raft.RequestID {
	commands := &s.commands[id-raft.Client]
	*commands = append(*commands, command)
	requestID := raft.NewRequestID(id, uint32(len(*commands)))
	s.open[id-raft.Client].Add(requestID, command)
	return requestID
}

// retryRequest resends a request under the same ID, as a client does after a timeout (§8).
func (c *Cluster) retryRequest(a Action) error {
	requestID, err := c.resolveRequest(a)
	if err != nil {
		return err
	}
	c.resendRequest(requestID, a.Node, a.Hold)
	return nil
}

func (c *Cluster) resendRequest(requestID raft.RequestID, to raft.NodeID, h HoldMode) {
	r, _ := c.clients.removePending(requestID)
	c.clients.setHold(requestID, h)
	c.sendRequest(pendingRequest{id: requestID, target: to, cause: r.cause}, h, textRetry)
}

// abandonRequest makes a client stop waiting for the response to a request.
func (c *Cluster) abandonRequest(a Action) error {
	requestID, err := c.resolveRequest(a)
	if err != nil {
		return err
	}
	r, pending := c.clients.removePending(requestID)
	if !pending {
		return RejectNoRequest.Errorf("%s is no longer waiting for a response to request %d",
			requestID.Client(), requestID.Number())
	}

	clientIndex := requestID.Client() - raft.Client
	c.clients.open[clientIndex].remove(requestID)
	c.clients.abandoned = append(c.clients.abandoned, requestID)
	c.clients.sessions[clientIndex].abandonRegistration(requestID)

	c.recordEvent(event{
		kind:  trace.Abandon,
		node:  r.target,
		cause: r.cause,
		extra: &eventExtra{text: fmt.Sprintf("request %s: %s", requestID, c.clients.commandOf(requestID))},
	})
	return nil
}

func (s *clientState) commandOf(requestID raft.RequestID) string {
	return s.commands[requestID.Client()-raft.Client][requestID.Number()-1]
}

// sendRequest sends the request r to the node r.target. Unless it is held, the request arrives
// immediately while timers are manual, and after the network latency while they run. reason
// explains why the request is being resent, and is empty for the first attempt.
func (c *Cluster) sendRequest(r pendingRequest, hold HoldMode, reason string) {
	isHeld := hold == HoldRequest || hold == HoldBoth
	c.lastMessageID++
	m := c.beginAttempt(r.id, r.target)
	if c.interceptedRequest != nil { // [DetachedClients] have no network, so their caller gets the message.
		*c.interceptedRequest = SentRequest{Message: m, Held: isHeld}
		c.clients.addPending(r)
		return
	}

	pos := c.enqueueRequest(r, m, reason)
	switch {
	case isHeld:
		p := c.packetAt(pos)
		p.hold = trace.HeldManually
		c.recordEvent(event{kind: trace.Delay, node: r.target, message: p.id, cause: p.cause})
	case !c.timers.Running && !c.paused.Has(r.target):
		c.deliver(pos)
	}
}

// enqueueRequest puts m, which is an attempt to send r, in its target's inbox and returns its position. It marks r as
// pending, and records an event with the text reason. The caller must have reserved c.lastMessageID for m.
func (c *Cluster) enqueueRequest(r pendingRequest, m *raft.Message, reason string) queuePos {
	// Latency and timeouts apply only while the timers run.
	p := packet{id: c.lastMessageID, from: m.From, due: c.now, cause: c.nextSeq(), msg: m}
	if c.timers.Running {
		p.due = c.pickFate(m.From, r.target).due
		if c.config.Clients.Timeout > 0 {
			r.deadline = c.now + c.config.Clients.Timeout
		}
	}
	inOrder := c.timers.Running && !c.network.Reorder
	pos := c.enqueue(r.target, p, inOrder)

	// The event of this attempt becomes the cause of the next attempt.
	cause := r.cause
	r.cause = c.nextSeq()
	c.clients.addPending(r)

	c.created = append(c.created[:0], trace.Message{ID: p.id, Message: m}) // Reusing the buffer avoids an allocation.
	c.recordEvent(event{
		kind:    trace.ClientRequest,
		node:    r.target,
		message: p.id,
		cause:   cause,
		change:  dueChange(p.due),
		extra:   &eventExtra{created: c.created, text: reason},
	})
	return pos
}

// beginAttempt counts an attempt to send the request id to the node target, and returns the message to send.
func (c *Cluster) beginAttempt(id raft.RequestID, target raft.NodeID) *raft.Message {
	client := id.Client()
	command := c.clients.commandOf(id)
	m := c.allocMessage(&raft.Message{Type: raft.ClientRequest, From: client, To: target, Serial: id, Text: command})

	open := c.clients.open[client-raft.Client]
	if !raft.IsRead(command) { // Reads are not tracked, because they are safe to execute again.
		m.Resent = open.Send(id)
	}
	if c.config.Rules.NeedsSession(command) {
		m.Ack = open.Ack(id)
	}
	return m
}

// handleResponse processes the response that a client received in the previous event. A client that
// has a timeout follows a redirect immediately, and waits for its timeout if the node asks it to
// retry. Any other response completes the request.
func (c *Cluster) handleResponse(m *raft.Message) {
	if c.onResponse != nil {
		c.onResponse(m)
	}
	autoRetry := c.config.Clients.Timeout > 0
	c.clients.open[m.Serial.Client()-raft.Client].Receive(m, autoRetry)

	isFinal := m.Status == raft.Result || m.Status == raft.Rejected
	switch {
	case isFinal || !autoRetry:
		c.clients.removePending(m.Serial)
	case m.Status != raft.Retry:
		c.followRedirect(m)
	}
}

// followRedirect resends a request to the leader that the response m names, if the request is still pending.
func (c *Cluster) followRedirect(m *raft.Message) {
	i := c.clients.pendingIndex(m.Serial)
	if i < 0 {
		return
	}
	if c.clients.pending[i].redirects > c.size {
		return // The redirects have gone in a circle, so the client waits for its timeout.
	}

	r, _ := c.clients.removePending(m.Serial)
	r.target = m.Leader
	r.cause = c.seq
	r.redirects++
	c.sendRequest(r, HoldNone, textRedirected)
}

// retryAtNextNode resends a request to the next node after the client's timeout expires.
func (c *Cluster) retryAtNextNode(requestID raft.RequestID) {
	r, _ := c.clients.removePending(requestID)
	r.target = r.target%raft.NodeID(c.size) + 1 // N-1 follows the last node.
	r.redirects = 0
	c.sendRequest(r, HoldNone, fmt.Sprintf(textTimedOut, c.config.Clients.Timeout))
}

// resetDeadlines restarts the timeout of every pending request at time now. It clears the deadlines
// if timeout is 0 or timers are not running.
func (s *clientState) resetDeadlines(now, timeout int64, running bool) {
	s.unsharePending()
	for i := range s.pending {
		s.pending[i].deadline = 0
		if running && timeout > 0 {
			s.pending[i].deadline = now + timeout
		}
	}
}
