package player

import (
	"cmp"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

// isNeedlessRetry reports whether a, the next action of the original run, retries a request whose result reaches the
// client only in the new run. A user who retried despite a result wanted a duplicate, so that retry is still needed.
func (r *replayer) isNeedlessRetry(a sim.Action) bool {
	if a.Do != sim.Retry {
		return false
	}

	journal := r.original.Journal()
	retryEvent := journal.Event(r.state.Seq + 1)
	retried := journal.Message(retryEvent.Message).Serial
	if r.originalResults.has(retried, journal, r.state.Seq) {
		return false
	}

	// A retry without a number is for the latest request, which can have another number in the new run.
	client := retried.Client()
	latest := uint32(r.run.Cluster().RequestCount(client))
	id := raft.NewRequestID(client, cmp.Or(a.Request, latest))
	return r.newResults.has(id, r.run.Journal(), r.now().Seq) || r.isDeliveringResult(id)
}

// isDeliveringResult reports whether a what-if delivers a dropped result of the request id that is still in flight.
// That happens while timers run, if the user dropped the result and retried before it was due.
func (r *replayer) isDeliveringResult(id raft.RequestID) bool {
	return slices.ContainsFunc(r.changes, func(change sim.Action) bool {
		p := r.now().FindPending(change.Message)
		if change.Do != sim.Deliver || p == nil {
			return false
		}
		return isResult(p.Message) && p.Serial == id
	})
}

func isResult(m trace.Message) bool { return m.Type == raft.ClientReply && m.Status == raft.Result }

// receivedResults caches the requests of one run whose results have reached their clients.
type receivedResults struct {
	requests map[raft.RequestID]bool
	seq      int // last event that has been read
}

// has reports whether the client has received the result of the request id by event seq, which must
// not decrease between calls.
func (c *receivedResults) has(id raft.RequestID, journal *trace.Journal, seq int) bool {
	if c.requests == nil {
		c.requests = map[raft.RequestID]bool{}
	}

	for ; c.seq < seq; c.seq++ {
		e := journal.Event(c.seq + 1)
		if e.Kind != trace.Handle {
			continue
		}
		if m := journal.Message(e.Message); isResult(m) {
			c.requests[m.Serial] = true
		}
	}
	return c.requests[id]
}
