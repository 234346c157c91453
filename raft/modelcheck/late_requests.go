package modelcheck

import (
	"slices"

	"raftplay/raft"
)

// This file implements the LateRequests reduction, a partial-order reduction.
//
// Sending a request changes no node. In any trace, that step can therefore be postponed until it
// directly precedes the delivery of the request or the sending of the next one, and it can be left
// out if the trace has neither. The new trace is not longer than the original, and it takes the
// nodes through the same states. It also preserves any violation of linearizability, because an
// operation that starts later has fewer possible linearization points. The search explores only
// traces of this form.

// canPostponeRequests reports whether sending a request has no effect until the request is
// delivered, and whether the request's content is independent of the time at which it is sent.
func (s *search) canPostponeRequests(operations *operationHistory) bool {
	mayRepeatRequests := s.budget[stepRetry]+s.budget[stepDuplicate] != 0
	if s.inOrder || mayRepeatRequests {
		return false
	}
	responsesMatter := s.goalsReadResponses || s.clientsReact || s.acknowledges
	if responsesMatter || len(operations.edited) > 0 {
		return false
	}
	addsNodes := slices.ContainsFunc(s.joiningNodes, func(nodes raft.NodeSet) bool { return nodes != 0 })
	return !addsNodes
}

// findLatestRequest returns the position among the in-flight messages of the request that the search
// sent last, or noMessage if there is none or it has been delivered.
func (w *worker) findLatestRequest() int {
	// No other step follows the sending of that request, so it can only be the newest message.
	sent := w.usage.count(stepRequest)
	newest := len(w.inFlight) - 1
	if sent == 0 || newest < 0 || !w.inFlight[newest].from.IsClient() {
		return noMessage
	}

	var latest raft.RequestID
	if w.tracksClient {
		ids := w.history.client.clients.Retryable()
		latest = ids[len(ids)-1]
	} else {
		latest = w.requests[sent-1][0].raw.Serial // The copies for all receivers have the same ID.
	}
	if w.inFlight[newest].raw.Serial != latest {
		return noMessage
	}
	return newest
}

// expandAfterRequest tries the steps that may follow the sending of the k-th in-flight message, which
// are its delivery and the sending of the next request.
func (w *worker) expandAfterRequest(k int) {
	msg := w.inFlight[k]
	if !w.paused.Has(msg.to) {
		w.tryDelivery(stepDeliver.newStep(msg.to, msg.internID), k, msg)
	}
	w.tryClientRequests()
	if w.table.timed && w.canWait() {
		w.tryLeasesAfterWait(k)
	}
}

// canSkipRequest reports whether the search can skip sending msg to node i, because it is the last
// request and the node would only lose or reject it.
func (w *worker) canSkipRequest(i int, msg *message) bool {
	isLastRequest := w.usage.count(stepRequest)+1 >= w.budget[stepRequest]
	if !w.postponesRequests || !isLastRequest {
		return false
	}
	if !w.isRunning(w.nodes[i]) {
		return true
	}
	if w.nodes[i].role == raft.Leader { // A leader may act differently after a wait.
		return false
	}

	tr := w.transitionFor(i, msg.input())
	if !w.isNoOp(tr, i) {
		return false
	}

	// Unless the node reports that it did not apply the request, its response may affect linearizability.
	mayBeApplied := func(response *message) bool { return !response.raw.NotApplied }
	return !w.tracksOperations || !slices.ContainsFunc(tr.responses, mayBeApplied)
}
