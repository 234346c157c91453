package sim

import (
	"reflect"
	"slices"

	"raftplay/raft"
)

// DetachedClients is a copy of a cluster's clients that is not connected to any node. The model
// checker uses it to predict which requests the simulator's clients send. It is immutable, so it is
// safe for concurrent use.
type DetachedClients struct {
	state     clientState
	config    *Config
	retryable []raft.RequestID
}

// SentRequest is a request that a detached client sends.
type SentRequest struct {
	*raft.Message
	Held bool // Held is true if the request waits for manual delivery.
}

// DetachClients returns a copy of the cluster's clients.
func (c *Cluster) DetachClients() DetachedClients {
	d := DetachedClients{state: c.clients.clone(), config: c.config}

	// Neither list covers the other. A read is never open, and a request that got an error may no longer be pending.
	for _, r := range d.state.pending {
		d.retryable = append(d.retryable, r.id)
	}
	for _, open := range d.state.open {
		for _, r := range open {
			d.retryable = append(d.retryable, r.id)
		}
	}
	slices.Sort(d.retryable)
	d.retryable = slices.Compact(d.retryable)
	return d
}

// update runs the simulator's client code on a cluster without nodes. It returns the resulting
// clients and the request that they sent, whose Message is nil if they sent none.
func (d DetachedClients) update(do func(*Cluster)) (DetachedClients, SentRequest) {
	var sent SentRequest
	c := Cluster{config: d.config, clients: d.state.clone(), interceptedRequest: &sent}
	do(&c)
	d.state = c.clients
	return d, sent
}

// Request performs the [Request] action a. It returns the clients' new state and the request that
// was sent. If the command needs a client session, that session must already be open.
func (d DetachedClients) Request(a Action) (DetachedClients, SentRequest) {
	d, sent := d.update(func(c *Cluster) { c.sendCommand(max(a.Client, raft.Client), a) })
	d.retryable = append(slices.Clip(d.retryable), sent.Serial)
	return d, sent
}

// Retry returns the clients after they resend the request id to the node to, and that request.
func (d DetachedClients) Retry(id raft.RequestID, to raft.NodeID, hold HoldMode) (DetachedClients, SentRequest) {
	return d.update(func(c *Cluster) { c.resendRequest(id, to, hold) })
}

// Receive returns the clients after they receive the response m in a cluster of nodeCount nodes. A
// client may react in two ways. If it follows a redirect, redirected.Message is not nil. If its
// session opens, queued holds the commands that waited for the session, and the caller must pass
// them to Request.
func (d DetachedClients) Receive(
	m *raft.Message, nodeCount int,
) (next DetachedClients, redirected SentRequest, queued []Action) {
	next, redirected = d.update(func(c *Cluster) {
		c.size = nodeCount
		c.handleResponse(m)
		waiting, _ := c.clients.sessions[m.To-raft.Client].receive(m)
		for _, q := range waiting {
			queued = append(queued, Action{Do: Request, Client: m.To, Node: m.From, Command: q.command, Hold: q.hold})
		}
	})
	return next, redirected, queued
}

// Retryable returns the requests that had no final response when the clients were detached,
// followed by those that were sent since. The caller must not modify the result.
func (d *DetachedClients) Retryable() []raft.RequestID { return d.retryable }

// Command returns the command of the request id.
func (d *DetachedClients) Command(id raft.RequestID) string { return d.state.commandOf(id) }

// HoldsResponse reports whether responses to the request id wait for manual delivery.
func (d *DetachedClients) HoldsResponse(id raft.RequestID) bool {
	return slices.Contains(d.state.held, id)
}

// HasAbandoned reports whether the client discards responses to the request id.
func (d *DetachedClients) HasAbandoned(id raft.RequestID) bool {
	return slices.Contains(d.state.abandoned, id)
}

// Session reports whether the session of client is open, and whether the client is waiting for the
// response that opens it.
func (d *DetachedClients) Session(client raft.NodeID) (open, opening bool) {
	s := &d.state.sessions[client-raft.Client]
	if s.open {
		return true, false
	}
	registration := raft.NewRequestID(client, s.registerRequest)
	return false, d.state.pendingIndex(registration) >= 0
}

// MayReact reports whether a response can make a client send a request without an action, because
// the client follows redirects or has commands that wait for a session.
func (d *DetachedClients) MayReact() bool {
	mayFollowRedirect := d.config.Clients.Timeout > 0 && len(d.retryable) > 0
	hasQueuedCommands := func(s clientSession) bool { return len(s.queued) > 0 }
	return mayFollowRedirect || slices.ContainsFunc(d.state.sessions[:], hasQueuedCommands)
}

// Fingerprint returns a hash of the state that determines the clients' future requests. The hash
// does not depend on node IDs. Two hashes are comparable only if both DetachedClients derive from the
// same call to [Cluster.DetachClients]. If withResent is false, the hash ignores differences that
// affect only [raft.Message.Resent].
func (d *DetachedClients) Fingerprint(withResent bool) (h uint64) {
	// These two lists are summed, so that their order does not matter. The tags keep their elements apart.
	const heldTag, pendingTag = 1, 2
	for _, id := range d.state.held {
		h += raft.Mix(heldTag, uint64(id))
	}
	if followsRedirects := d.config.Clients.Timeout > 0; followsRedirects {
		for _, r := range d.state.pending {
			h += raft.Mix(pendingTag+uint64(r.redirects), uint64(r.id))
		}
	}

	for _, id := range d.retryable {
		h = raft.Mix(h, uint64(id))
		h = raft.MixString(h, d.state.commandOf(id))
	}

	for i, open := range d.state.open {
		h = d.state.sessions[i].mixFingerprint(h)
		h = open.mixFingerprint(h)
		for _, r := range open {
			attempts := 0
			if withResent {
				attempts = r.attempts
			}
			h = raft.Mix(h, uint64(attempts))
		}
	}
	return h
}

// UnsharedBytes returns an upper bound on the memory that d references and does not share with the
// value that it was derived from.
func (d *DetachedClients) UnsharedBytes() int {
	bytes := sliceBytes(d.retryable) + sliceBytes(d.state.held) + sliceBytes(d.state.pending)
	for i, open := range d.state.open {
		bytes += sliceBytes(open) + sliceBytes(d.state.commands[i])
	}
	return bytes
}

func sliceBytes[T any](s []T) int { return cap(s) * int(reflect.TypeFor[T]().Size()) }
