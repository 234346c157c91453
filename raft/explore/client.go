package explore

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/check"
	"raftplay/raft/sim"
)

// clientState tracks the client's session and the operations needed to check linearizability. It is
// immutable.
type clientState struct {
	hash        uint64         // hash of all other fields
	session     raft.RequestID // the request that registers the session, or 0 if there is none
	sessionOpen bool
	operations  []check.Operation
	round       int  // round is a logical clock that orders the operations. It advances when the client sends its first request after a response.
	responded   bool // whether a response has arrived in the current round

	// The following fields reproduce the acknowledgments of the simulator's client (diss. §6.3).
	acknowledges bool // whether any future request carries an acknowledgment; if not, the other fields are empty
	open         sim.OpenRequests
	held         []raft.RequestID // held lists the requests whose responses never reach the client. It is constant, so the hash omits it.
}

// withOpenRequests returns the client state with the open requests of the cluster's first client.
func (c clientState) withOpenRequests(cluster *sim.Cluster) *clientState {
	c.acknowledges, c.open, c.held = true, cluster.OpenRequests(raft.Client), cluster.HeldRequests()
	return c.copyWithUpdatedHash()
}

// afterRetry returns the client state after it sends the request id again.
func (c clientState) afterRetry(id raft.RequestID) *clientState {
	c.open = slices.Clone(c.open)
	c.open.Send(id)
	return c.copyWithUpdatedHash()
}

// afterRequest returns the client state after it sends m. If recordOperation is false, only the
// session is tracked.
func (c *clientState) afterRequest(m *raft.Message, recordOperation bool) *clientState {
	next := *c
	if m.Text == raft.Register && m.From == raft.Client {
		next.session, next.sessionOpen = m.Serial, false
	}
	if c.acknowledges {
		next.open = slices.Clone(c.open)
		next.open.Add(m.Serial, m.Text)
	}
	op := check.Operation{Request: m.Serial, Command: m.Text}
	if recordOperation && op.Key() != "" {
		if next.responded {
			next.round, next.responded = next.round+1, false
		}
		op.Invoked = 2*next.round + 1
		next.operations = append(slices.Clip(next.operations), op)
	}
	return next.copyWithUpdatedHash()
}

// afterResponse returns the client state after it receives m, and whether its history is no longer
// linearizable.
func (c *clientState) afterResponse(m *raft.Message) (after *clientState, violated bool) {
	next := *c
	switch {
	case m.Serial == next.session && m.Status == raft.Result:
		next.sessionOpen = true
	case m.Status == raft.Rejected && m.Text == raft.NoSession && m.To == raft.Client && m.Serial >= next.session:
		next.session, next.sessionOpen = 0, false
	}
	if c.acknowledges && !slices.Contains(c.held, m.Serial) {
		next.open = slices.Clone(c.open)
		next.open.Receive(m, false)
	}
	i := slices.IndexFunc(next.operations, func(o check.Operation) bool { return o.Request == m.Serial && o.Returned == 0 })
	if m.Status == raft.Result && i >= 0 {
		next.operations, next.responded = slices.Clone(next.operations), true
		next.operations[i].Result, next.operations[i].Returned = m.Text, 2*next.round+2
		relevant, holds := check.CheckHistory(next.operations)
		next.operations, violated = relevant, !holds
	}
	return next.copyWithUpdatedHash(), violated
}

// sessionOnly returns the client state without its operations.
func (c clientState) sessionOnly() *clientState {
	c.operations, c.round, c.responded = nil, 0, false
	return c.copyWithUpdatedHash()
}

// copyWithUpdatedHash returns a copy of c with an up-to-date hash.
func (c clientState) copyWithUpdatedHash() *clientState {
	c.hash = raft.Mix(uint64(c.session)<<1|boolToBit(c.sessionOpen), uint64(c.round)<<1|boolToBit(c.responded))
	c.hash = c.open.MixFingerprint(c.hash)
	for _, o := range c.operations {
		c.hash = raft.MixString(raft.Mix(raft.Mix(c.hash, uint64(o.Request)), uint64(o.Invoked)<<32|uint64(o.Returned)), o.Command+o.Result)
	}
	return &c
}
