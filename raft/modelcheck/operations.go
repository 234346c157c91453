package modelcheck

import (
	"slices"

	"raftplay/raft"
	"raftplay/raft/invariant"
)

// operationHistory holds the client operations that are needed to check linearizability. It mirrors
// the history of package invariant. Its methods never modify a slice in place, so copies are
// independent.
type operationHistory struct {
	operations []invariant.Operation
	// round is a logical clock that orders the operations. It advances when a client sends the
	// first request after a result.
	round      int
	responded  bool                    // whether a result has arrived in the current round
	latest     [raft.MaxClients]uint32 // the highest request number of each client
	unfinished []attemptCount          // the operations that have no result, sorted by request
	// violated lists the keys whose history is not linearizable. They are not checked again.
	violated []string
	// edited holds the commands from hand edits that no client could observe yet, sorted by index.
	edited []editedCommand
}

// attemptCount counts the copies of a request that no node has reported as not applied. If there are
// none, the request's operation is not part of the history.
type attemptCount struct {
	request  raft.RequestID
	command  string
	attempts int
}

// editedCommand is a command that a hand edit has appended to a log.
type editedCommand struct {
	log     *logPrefix // the log up to and including the command
	command string
}

// addEditedCommand records that an edit has appended a command, unless another node has received the
// same edit.
func (h *operationHistory) addEditedCommand(c editedCommand) {
	if !slices.Contains(h.edited, c) {
		h.edited = append(slices.Clip(h.edited), c)
		slices.SortStableFunc(h.edited, func(a, b editedCommand) int { return a.log.length - b.log.length })
	}
}

// revealsState reports whether m is a response that package invariant counts as an observation of its
// sender's state machine.
func revealsState(m *raft.Message) bool {
	return m.Type == raft.ClientReply && (m.Status == raft.Result || m.NotApplied)
}

// observeEdits records that the node s has revealed its state machine in a response. Commands that
// a hand edit put into its log have no client request, so those that s has applied are added to the
// history as operations that start and finish at this instant.
func (h *operationHistory) observeEdits(s *nodeState) {
	for len(h.edited) > 0 && h.edited[0].log.length <= s.appliedLength() {
		edit := h.edited[0]
		h.edited = h.edited[1:]
		if !s.log.hasPrefix(edit.log) {
			continue // The node has applied a different log.
		}

		if added := h.begin(invariant.Operation{Command: edit.command}); added {
			h.operations[len(h.operations)-1].Returned = h.responseTime()
			h.responded = true
		}
	}
}

// invocationTime returns the logical time of the requests in the current round.
func (h *operationHistory) invocationTime() int { return 2*h.round + 1 }

// responseTime returns the logical time of the results in the current round, which follow all of its requests.
func (h *operationHistory) responseTime() int { return h.invocationTime() + 1 }

// findUnfinished returns the position in h.unfinished that the request has or would have.
func (h *operationHistory) findUnfinished(request raft.RequestID) (at int, found bool) {
	return slices.BinarySearchFunc(h.unfinished, request, func(a attemptCount, id raft.RequestID) int {
		return int(a.request) - int(id)
	})
}

// addAttempt records that a copy of the request m is in flight.
func (h *operationHistory) addAttempt(m *raft.Message) {
	op := invariant.Operation{Request: m.Serial, Command: m.Text}
	at, isUnfinished := h.findUnfinished(m.Serial)

	client := m.From - raft.Client
	isNewRequest := m.Serial.Number() > h.latest[client]
	if isNewRequest {
		h.latest[client] = m.Serial.Number()
		if op.Key() == "" {
			return // A command without a key is not checked.
		}
		h.unfinished = slices.Insert(slices.Clip(h.unfinished), at, attemptCount{request: m.Serial, command: m.Text})
	} else if !isUnfinished {
		return // The request already has its result, or is not checked.
	}

	h.unfinished = slices.Clone(h.unfinished) // Copies of the history share the slice.
	h.unfinished[at].attempts++

	// The operation begins with its first attempt, and again if all earlier attempts were refused.
	if h.unfinished[at].attempts == 1 {
		h.begin(op)
	}
}

// begin adds a pending operation, unless its key is not checked. It reports whether it did.
func (h *operationHistory) begin(op invariant.Operation) bool {
	if op.Key() == "" || slices.Contains(h.violated, op.Key()) {
		return false
	}

	// An operation that begins after a result must be ordered after it, so it starts a new round.
	if h.responded {
		h.round++
		h.responded = false
	}
	op.Invoked = h.invocationTime()
	h.operations = append(slices.Clip(h.operations), op)
	return true
}

// receive records that a client received the response m. It reports whether the response makes the
// history non-linearizable.
func (h *operationHistory) receive(m *raft.Message) (violated bool) {
	request, found := h.findUnfinished(m.Serial)
	pending := slices.IndexFunc(h.operations, func(o invariant.Operation) bool {
		return o.Request == m.Serial && o.Returned == 0
	})
	if !found || pending < 0 || !revealsState(m) {
		return false
	}
	key := h.operations[pending].Key()

	// Copies of the history share these slices.
	h.unfinished = slices.Clone(h.unfinished)
	h.operations = slices.Clone(h.operations)

	if m.Status == raft.Result {
		h.unfinished = slices.Delete(h.unfinished, request, request+1)
		h.operations[pending].Result = m.Text
		h.operations[pending].Returned = h.responseTime()
		h.responded = true
	} else {
		// The attempt was not applied. If that is true of every attempt, the operation leaves the history.
		h.unfinished[request].attempts--
		if h.unfinished[request].attempts == 0 {
			h.operations = slices.Delete(h.operations, pending, pending+1)
		}
	}

	return h.checkAndReduce(key)
}

// checkAndReduce reports whether the latest response, which concerns key, has made the history non-linearizable.
// It also replaces the operations with an equivalent history that may be shorter.
func (h *operationHistory) checkAndReduce(key string) (violated bool) {
	reduced, holds := invariant.CheckHistory(h.operations)
	h.operations = reduced
	if !holds { // Stop checking the key, so that later responses do not report the same violation.
		h.violated = append(slices.Clip(h.violated), key)
		h.operations = slices.DeleteFunc(h.operations, func(o invariant.Operation) bool { return o.Key() == key })
	}
	return !holds
}

// fingerprint returns a hash of the history.
func (h *operationHistory) fingerprint() uint64 {
	hash := uint64(h.round)<<1 | boolToBit(h.responded)
	for _, o := range h.operations {
		hash = raft.Mix(hash, uint64(o.Request))
		hash = raft.Mix(hash, uint64(o.Invoked)<<halfBits|uint64(o.Returned))
		hash = raft.MixString(hash, o.Command+o.Result)
	}
	for _, a := range h.unfinished {
		hash = raft.Mix(hash, uint64(a.request)<<halfBits|uint64(a.attempts))
	}
	hash = raft.Mix(hash, uint64(len(h.edited))) // A search only removes commands from the front.
	for _, key := range h.violated {
		hash = raft.MixString(hash, key)
	}
	return hash
}
