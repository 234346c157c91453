package sim

import (
	"slices"

	"raftplay/raft"
)

// clientSession is a client's view of its session with the cluster (dissertation §6.3).
type clientSession struct {
	// registerRequest is the number of the request that opens the session, or 0 if none was sent.
	registerRequest uint32
	open            bool
	queued          []queuedCommand // queued holds the commands to send once the session is open.
}

// queuedCommand is a command that waits for its client's session to open. It is assigned a request
// number only when it is sent.
type queuedCommand struct {
	command string
	hold    HoldMode
}

// mixFingerprint mixes the session's state and its queued commands into the hash h.
func (s *clientSession) mixFingerprint(h uint64) uint64 {
	// The two small numbers share one word.
	h = raft.Mix(h, uint64(s.registerRequest)<<1|uint64(len(s.queued))<<32)
	if s.open {
		h = raft.Mix(h, 1)
	}
	for _, q := range s.queued {
		h = raft.MixString(h, q.command)
	}
	return h
}

// abandonRegistration handles a client that stops waiting for request. If that request was going to
// open the session, the session is reset and its queued commands are discarded.
func (s *clientSession) abandonRegistration(request raft.RequestID) {
	if request.Number() == s.registerRequest && !s.open {
		*s = clientSession{}
	}
}

// registerAndQueue sends a registration request for a client that has no open session, and queues
// the action's command until the session opens. If a registration is already outstanding, it is
// resent to a.Node. If the previous registration was redirected, the commands queued behind it are
// discarded.
func (c *Cluster) registerAndQueue(client raft.NodeID, a Action) {
	s := &c.clients.sessions[client-raft.Client]
	if s.registerRequest == 0 {
		s.registerRequest = c.clients.assignRequestID(client, raft.Register).Number()
	}

	requestID := raft.NewRequestID(client, s.registerRequest)
	previous, wasPending := c.clients.removePending(requestID)
	if !wasPending {
		s.queued = nil
	}
	// Clones share the queue, so the append must copy it.
	s.queued = append(slices.Clip(s.queued), queuedCommand{command: a.Command, hold: a.Hold})

	registration := pendingRequest{id: requestID, target: a.Node, cause: previous.cause}
	c.sendRequest(registration, HoldNone, textRegistering+a.Command)
}

// handleSessionResponse updates the client's session from the response m. It reports whether m
// completed a registration, in which case the queued commands have been sent.
func (c *Cluster) handleSessionResponse(m *raft.Message) bool {
	client := m.Serial.Client()
	waiting, registered := c.clients.sessions[client-raft.Client].receive(m)
	for _, q := range waiting {
		c.sendNewRequest(client, m.From, q.command, q.hold, c.seq)
	}
	return registered
}

// receive updates the session from the response m. If m completes the registration, it also returns
// the commands that waited for the session.
func (s *clientSession) receive(m *raft.Message) (waiting []queuedCommand, registered bool) {
	number := m.Serial.Number()
	if number == s.registerRequest && m.Status == raft.Result {
		waiting = s.queued
		s.open = true
		s.queued = nil
		return waiting, true
	}

	// The rejection of a request that precedes the registration is about an earlier session.
	hasExpired := m.Status == raft.Rejected && m.Text == raft.NoSession
	if hasExpired && number >= s.registerRequest {
		// The client's next request opens a new session.
		s.open = false
		s.registerRequest = 0
	}
	return nil, false
}
