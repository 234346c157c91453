package sim

import (
	"slices"
	"sort"

	"raftplay/raft"
)

// OpenRequests lists the requests of one client that have no final response yet, so that the client
// may still retry them. It is sorted by request ID and excludes reads, which are safe to execute
// again. The methods modify the list in place, so clone a list that is shared.
type OpenRequests []openRequest

type openRequest struct {
	id       raft.RequestID
	attempts int  // attempts is the number of sends that may have been applied. A "not applied" response lowers it.
	answered bool // answered is true if the client was told to retry and has stopped waiting.
	command  string
}

// index returns the position of the request id, or -1 if it is not open.
func (o OpenRequests) index(id raft.RequestID) int {
	i := sort.Search(len(o), func(i int) bool { return o[i].id >= id })
	if i < len(o) && o[i].id == id {
		return i
	}
	return -1
}

// Add records a new request. A client that was told to retry, and that sends the same command as a
// new request instead, has given up on the earlier request.
func (o *OpenRequests) Add(id raft.RequestID, command string) {
	if !raft.IsRead(command) {
		*o = slices.DeleteFunc(*o, func(r openRequest) bool { return r.answered && r.command == command })
		*o = append(*o, openRequest{id: id, command: command})
	}
}

// Send records an attempt to send the request id. It reports whether an earlier attempt may have
// been applied.
func (o OpenRequests) Send(id raft.RequestID) (resent bool) {
	i := o.index(id)
	if i < 0 {
		return true // The request is no longer open, so its earlier attempts are unknown.
	}
	o[i].attempts++
	o[i].answered = false
	return o[i].attempts > 1
}

// Receive records the response m. autoRetry is true if the client retries on its own, so that it
// keeps waiting after a response that is not final.
func (o *OpenRequests) Receive(m *raft.Message, autoRetry bool) {
	if m.Status == raft.Result || m.Status == raft.Rejected {
		o.remove(m.Serial)
		return
	}

	i := o.index(m.Serial)
	if i < 0 {
		return
	}
	r := &(*o)[i]
	r.answered = !autoRetry
	if m.NotApplied && r.attempts > 0 {
		r.attempts-- // Only the attempts that may have been applied count.
	}
}

func (o *OpenRequests) remove(id raft.RequestID) {
	if i := o.index(id); i >= 0 {
		*o = slices.Delete(*o, i, i+1)
	}
}

// Ack returns the [raft.Message.Ack] field for an attempt to send the request id.
func (o OpenRequests) Ack(id raft.RequestID) uint32 {
	if len(o) > 0 {
		id = min(id, o[0].id)
	}
	return id.Number()
}

// mixFingerprint mixes the state that determines future acknowledgments into the hash h.
func (o OpenRequests) mixFingerprint(h uint64) uint64 {
	for _, r := range o {
		h = raft.Mix(h, uint64(r.id)<<1|boolToUint(r.answered))
	}
	return h
}
