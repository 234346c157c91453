package sim

import (
	"slices"

	"raftplay/raft"
)

// clientSession is a client's view of its session with the cluster (dissertation §6.3).
type clientSession struct {
	registerRequest uint32 // registerRequest is the number of the request that opens the session, or 0 if none was sent.
	open            bool
	queued          []queuedCommand // queued holds the commands to send once the session is open.
}

// queuedCommand is a command that waits for its client's session to open. It is assigned a request
// number only when it is sent.
type queuedCommand struct {
	command string
	hold    HoldMode
}

func (s *clientSession) mixFingerprint(h uint64) uint64 {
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
	r, pending := c.clients.removePending(requestID)
	if !pending {
		s.queued = nil
	}
	s.queued = append(slices.Clip(s.queued), queuedCommand{a.Command, a.Hold})
	c.sendRequest(pendingRequest{id: requestID, target: a.Node, cause: r.cause}, false, textRegistering+a.Command)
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
	switch {
	case m.Serial.Number() == s.registerRequest && m.Status == raft.Result:
		waiting = s.queued
		s.open, s.queued = true, nil
		return waiting, true
	case m.Status == raft.Rejected && m.Text == raft.NoSession && m.Serial.Number() >= s.registerRequest:
		s.open, s.registerRequest = false, 0 // The session has expired, so the client's next request opens a new one.
	}
	return nil, false
}
