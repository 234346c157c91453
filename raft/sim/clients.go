package sim

import (
	"fmt"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// These strings appear in the Text field of events. They are part of the journal's JSON format,
// which exports and hashes depend on, so they must not be reworded.
const (
	textRetry       = "sent again"
	textRedirected  = "goes where it was sent"
	textTimedOut    = "no answer for %d ms"
	textRegistering = "opens a session first, to ask "
	textAbandoned   = "nobody waits for it any more"
)

// clientState is the state of all simulated clients.
type clientState struct {
	commands  [raft.MaxClients][]string // commands holds each client's commands, indexed by request number minus 1.
	held      []raft.RequestID          // held lists the requests whose responses are held for manual delivery.
	abandoned []raft.RequestID          // abandoned lists the requests that their clients no longer wait for.
	pending   []pendingRequest          // pending lists the requests that await a response, ordered by their latest send.
	shared    bool                      // shared is true if a clone shares the pending slice, which must then be copied before a write.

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

func (s *clientState) clone() clientState {
	if !s.shared { // See [Cluster.Clone].
		s.shared = true
	}
	c := *s
	for i, commands := range c.commands {
		c.commands[i] = commands[:len(commands):len(commands)]
		c.open[i] = slices.Clone(c.open[i])
	}
	c.held, c.abandoned = c.held[:len(c.held):len(c.held)], c.abandoned[:len(c.abandoned):len(c.abandoned)]
	return c
}

// mixFingerprint mixes the client state that affects future behavior into the hash h.
func (s *clientState) mixFingerprint(h uint64) uint64 {
	for _, requestID := range s.held {
		h = raft.Mix(h, uint64(requestID))
	}
	for i := range s.pending {
		h = raft.Mix(h, uint64(s.pending[i].id)<<8|uint64(s.pending[i].target))
	}
	for i := range s.sessions {
		if s.sessions[i].registerRequest > 0 {
			h = s.open[i].mixFingerprint(s.sessions[i].mixFingerprint(raft.Mix(h, uint64(i))))
		}
	}
	return h
}

// removePending removes a request from the pending list and returns it. The boolean is false if the
// request is not pending.
func (s *clientState) removePending(requestID raft.RequestID) (pendingRequest, bool) {
	i := slices.IndexFunc(s.pending, func(r pendingRequest) bool { return r.id == requestID })
	if i < 0 {
		return pendingRequest{}, false
	}
	r := s.pending[i]
	if s.shared {
		s.pending, s.shared = slices.Clone(s.pending), false
	}
	s.pending = slices.Delete(s.pending, i, i+1)
	return r, true
}

// addPending appends r to the requests that await a response.
func (s *clientState) addPending(r pendingRequest) {
	if s.shared {
		s.pending, s.shared = slices.Clone(s.pending), false
	}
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
		return id, RejectUnknownClient.Errorf("there is no client %d: the clients are C-1 to C-%d", id, c.config.Clients.Count)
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
	sent := len(c.clients.commands[id-raft.Client])
	if a.Request == 0 {
		a.Request = uint32(sent)
	}
	if a.Request == 0 || int(a.Request) > sent {
		return 0, RejectNoRequest.Errorf("%s has no request %d: it has sent %d so far", id, a.Request, sent)
	}
	return raft.NewRequestID(id, a.Request), nil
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
	c.sendNewRequest(id, a.Node, a.Command, a.Hold, 0)
	if s := &c.clients.sessions[id-raft.Client]; a.Command == raft.Register {
		s.registerRequest, s.open = uint32(len(c.clients.commands[id-raft.Client])), false
	}
}

// sendNewRequest assigns the next request ID to command and sends it for the first time.
func (c *Cluster) sendNewRequest(client, at raft.NodeID, command string, h HoldMode, cause int) {
	requestID := c.clients.assignRequestID(client, command)
	c.clients.setHold(requestID, h)
	c.sendRequest(pendingRequest{id: requestID, target: at, cause: cause}, h == HoldRequest || h == HoldBoth, "")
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
	c.sendRequest(pendingRequest{id: requestID, target: to, cause: r.cause}, h == HoldRequest || h == HoldBoth, textRetry)
}

// abandonRequest makes a client stop waiting for the response to a request.
func (c *Cluster) abandonRequest(a Action) error {
	requestID, err := c.resolveRequest(a)
	if err != nil {
		return err
	}
	r, pending := c.clients.removePending(requestID)
	if !pending {
		return RejectNoRequest.Errorf("%s is no longer waiting for a response to request %d", requestID.Client(), requestID.Number())
	}
	c.clients.open[requestID.Client()-raft.Client].remove(requestID)
	c.clients.abandoned = append(c.clients.abandoned, requestID)
	c.clients.sessions[requestID.Client()-raft.Client].abandonRegistration(requestID)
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
func (c *Cluster) sendRequest(r pendingRequest, held bool, reason string) {
	from := r.id.Client()
	c.lastMessageID++
	m := c.allocMessage(&raft.Message{Type: raft.ClientRequest, From: from, To: r.target, Serial: r.id, Text: c.clients.commandOf(r.id)})
	open := c.clients.open[from-raft.Client]
	m.Resent = !raft.IsRead(m.Text) && open.Send(r.id)
	if c.config.Rules.NeedsSession(m.Text) {
		m.Ack = open.Ack(r.id)
	}
	if c.interceptedRequest != nil {
		*c.interceptedRequest = SentRequest{m, held}
		c.clients.addPending(r)
		return
	}
	p := packet{id: c.lastMessageID, from: from, due: c.now, cause: c.seq + 1, msg: m}
	if c.timers.Running {
		p.due = c.pickFate(from, r.target).due
		if c.config.Clients.Timeout > 0 {
			r.deadline = c.now + c.config.Clients.Timeout
		}
	}
	at := c.enqueue(r.target, p, c.timers.Running && !c.network.Reorder)
	c.created = append(c.created[:0], trace.Message{ID: p.id, Message: p.msg})
	cause := r.cause
	r.cause = c.seq + 1
	c.clients.addPending(r)
	c.recordEvent(event{kind: trace.ClientRequest, node: r.target, message: p.id, cause: cause,
		change: trace.Change{Field: trace.Due, Value: uint64(p.due)}, extra: &eventExtra{created: c.created, text: reason}})
	switch {
	case held:
		c.packetAt(at).hold = trace.HeldManually
		c.recordEvent(event{kind: trace.Delay, node: r.target, message: p.id, cause: p.cause})
	case !c.timers.Running && !c.paused.Has(r.target):
		c.deliver(at)
	}
}

// handleResponse processes the response that a client received in the previous event. A client that
// has a timeout follows a redirect immediately, and waits for its timeout if the node asks it to
// retry. Any other response completes the request.
func (c *Cluster) handleResponse(m *raft.Message) {
	if c.onResponse != nil {
		c.onResponse(m)
	}
	c.clients.open[m.Serial.Client()-raft.Client].Receive(m, c.config.Clients.Timeout > 0)
	if m.Status != raft.Result && m.Status != raft.Rejected && c.config.Clients.Timeout > 0 {
		i := slices.IndexFunc(c.clients.pending, func(r pendingRequest) bool { return r.id == m.Serial })
		if i < 0 || m.Status == raft.Retry || c.clients.pending[i].redirects > c.size {
			return
		}
		r, _ := c.clients.removePending(m.Serial)
		r.target, r.cause, r.redirects = m.Leader, c.seq, r.redirects+1
		c.sendRequest(r, false, textRedirected)
		return
	}
	c.clients.removePending(m.Serial)
}

// retryAtNextNode resends a request to the next node after the client's timeout expires.
func (c *Cluster) retryAtNextNode(requestID raft.RequestID) {
	r, _ := c.clients.removePending(requestID)
	r.target, r.redirects = r.target%raft.NodeID(c.size)+1, 0
	c.sendRequest(r, false, fmt.Sprintf(textTimedOut, c.config.Clients.Timeout))
}

// resetDeadlines restarts the timeout of every pending request at time now. It clears the deadlines
// if timeout is 0 or timers are not running.
func (s *clientState) resetDeadlines(now, timeout int64, running bool) {
	if s.shared {
		s.pending, s.shared = slices.Clone(s.pending), false
	}
	for i := range s.pending {
		s.pending[i].deadline = 0
		if running && timeout > 0 {
			s.pending[i].deadline = now + timeout
		}
	}
}
