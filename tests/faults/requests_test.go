package faults

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"raftplay/raft"
	"raftplay/raft/trace"
)

// requestOracle follows the client requests of a run. It records which nodes still owe a response,
// and checks the promises that responses and sessions make.
type requestOracle struct {
	requests map[raft.RequestID]*requestRecord
	// owed holds the event in which a node last received a request, until the node responds or crashes.
	owed map[nodeRequest]int
	// attempts counts the attempts that a node has received since it started, minus its responses.
	attempts map[nodeRequest]int
	failure  error // the first broken promise
}

type nodeRequest struct {
	node    raft.NodeID
	request raft.RequestID
}

// requestRecord is what the oracle knows about one request.
type requestRecord struct {
	command     string
	ack         uint32 // acknowledgment that the first attempt carried; later attempts carry no less
	lastAttempt trace.MessageID
	lastHandler raft.NodeID // the node that received the latest attempt, if any
	duplicated  bool
	refusedAt   int        // event that reported the latest attempt as not applied, or 0
	loggedAt    int        // first event that added the request to a log, or 0
	committedAt raft.Index // index of the committed configuration that completes the request, or 0
}

func newRequestOracle() requestOracle {
	return requestOracle{requests: map[raft.RequestID]*requestRecord{}, owed: map[nodeRequest]int{}, attempts: map[nodeRequest]int{}}
}

func (o *requestOracle) failf(format string, args ...any) {
	if o.failure == nil {
		o.failure = fmt.Errorf(format, args...)
	}
}

// observe processes the next event of journal. It fails if a write that was reported as not applied
// is in any log, whether it gets there before or after the response. It also fails if a node sends
// more responses to a request than it has received attempts.
func (o *requestOracle) observe(journal *trace.Journal, e *trace.Event) {
	switch e.Kind {
	case trace.Crash:
		maps.DeleteFunc(o.owed, func(k nodeRequest, _ int) bool { return k.node == e.Node })
		maps.DeleteFunc(o.attempts, func(k nodeRequest, _ int) bool { return k.node == e.Node })
	case trace.Handle:
		if m := journal.Message(e.Message); m.Type == raft.ClientRequest {
			o.owed[nodeRequest{e.Node, m.Serial}] = e.Seq
			o.attempts[nodeRequest{e.Node, m.Serial}]++
			if r := o.requests[m.Serial]; m.ID == r.lastAttempt {
				r.lastHandler = e.Node
			}
		}
	}
	for _, entry := range e.Entries {
		if r := o.requests[entry.Serial]; r != nil && r.loggedAt == 0 {
			r.loggedAt = e.Seq
			o.checkRefusal(entry.Serial)
		}
	}
	for _, m := range e.NewMessages {
		switch r := o.requests[m.Serial]; {
		case m.Type == raft.ClientRequest:
			if r == nil {
				r = &requestRecord{command: m.Text, ack: m.Ack}
				o.requests[m.Serial] = r
			}
			// The client cannot know about a copy that the network made, so a response promises
			// nothing about it.
			r.duplicated = r.duplicated || e.Kind == trace.Duplicate
			r.lastAttempt, r.lastHandler, r.refusedAt = m.ID, raft.None, 0
		case m.Type == raft.ClientReply && r != nil:
			delete(o.owed, nodeRequest{m.From, m.Serial})
			if k := (nodeRequest{m.From, m.Serial}); e.Kind != trace.Duplicate {
				if o.attempts[k]--; o.attempts[k] < 0 {
					o.failf("%s responds to request %s (%s) in event %d, but has no unanswered attempt of it", m.From, m.Serial, r.command, e.Seq)
				}
			}
			if m.NotApplied && m.From == r.lastHandler && !r.duplicated && !raft.IsRead(r.command) && !o.deliversOvertakenAttempt(journal, e, r) {
				r.refusedAt = e.Seq
				o.checkRefusal(m.Serial)
			}
		}
	}
}

// deliversOvertakenAttempt reports whether e delivers an attempt of r that a later one has overtaken.
func (o *requestOracle) deliversOvertakenAttempt(journal *trace.Journal, e *trace.Event, r *requestRecord) bool {
	if e.Kind != trace.Handle {
		return false
	}
	m := journal.Message(e.Message)
	return m.Type == raft.ClientRequest && o.requests[m.Serial] == r && m.ID != r.lastAttempt
}

func (o *requestOracle) checkRefusal(id raft.RequestID) {
	if r := o.requests[id]; r.refusedAt != 0 && r.loggedAt != 0 {
		o.failf("event %d reports request %s (%s) as not applied, but event %d adds it to a log", r.refusedAt, id, r.command, r.loggedAt)
	}
}

// checkState fails if a membership request is committed twice although requests are deduplicated,
// or if a node caches a response that an applied request has acknowledged.
func (o *requestOracle) checkState(state *trace.State, rules *raft.Rules) {
	if !rules.ExactlyOnce && !rules.Sessions {
		return
	}
	for id := 1; id < len(state.Nodes); id++ {
		n := &state.Nodes[id]
		for i, e := range n.Log.Entries {
			index := n.Log.FirstIndex() + raft.Index(i)
			if e.Kind != raft.ConfigurationEntry || e.Serial == 0 || index > n.CommitIndex || raft.ConfigurationOf(e).Old != 0 {
				continue
			}
			r := o.requests[e.Serial]
			if r.committedAt = cmp.Or(r.committedAt, index); r.committedAt != index {
				o.failf("request %s (%s) is committed at both index %d and index %d", e.Serial, r.command, r.committedAt, index)
			}
		}
		var oldest raft.RequestID // the first cached response of the current client
		for _, cached := range n.Responses {
			if oldest == 0 || oldest.Client() != cached.Serial.Client() {
				oldest = cached.Serial
			}
			if rules.DiscardsResponses && oldest.Number() < o.requests[cached.Serial].ack {
				o.failf("%s caches the response to request %s, although it has applied request %s, which acknowledges it", n.ID, oldest, cached.Serial)
			}
		}
	}
}

// unanswered describes the oldest request that a node has received and not responded to. It returns
// nil if there is none.
func (o *requestOracle) unanswered() error {
	if len(o.owed) == 0 {
		return nil
	}
	k := slices.MinFunc(slices.Collect(maps.Keys(o.owed)), func(a, b nodeRequest) int { return o.owed[a] - o.owed[b] })
	return fmt.Errorf("%s received request %s (%s) at event %d and has not responded", k.node, k.request, o.requests[k.request].command, o.owed[k])
}
