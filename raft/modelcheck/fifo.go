package modelcheck

import "raftplay/raft"

// wouldOvertake reports whether an earlier in-flight message uses the same link as the k-th
// message.
func (w *worker) wouldOvertake(k int) bool {
	return w.lastMessageOnLink(w.inFlight[:k], w.inFlight[k]) != nil
}

// lastMessageOnLink returns the last of messages that has the same sender and receiver as msg. It returns
// nil if there is none, or if delivery is not FIFO.
func (w *worker) lastMessageOnLink(messages []*message, msg *message) *message {
	if !w.inOrder {
		return nil
	}
	for i := len(messages) - 1; i >= 0; i-- {
		if messages[i].from == msg.from && messages[i].to == msg.to {
			return messages[i]
		}
	}
	return nil
}

// fifoFingerprints returns the fingerprints of msg combined with those of the preceding message on
// the same link, which is the argument ahead and may be nil. This makes a state's fingerprint
// depend on message order. The result is valid only until the next call.
func (w *worker) fifoFingerprints(msg, ahead *message) []fingerprint {
	own := w.table.messageFingerprints(msg)
	if ahead == nil {
		return own
	}

	w.fifoScratch = w.fifoScratch[:0]
	for i, other := range w.table.messageFingerprints(ahead) {
		w.fifoScratch = append(w.fifoScratch, fingerprint{
			first:  raft.Mix(own[i].first, other.first),
			second: raft.Mix(other.second, own[i].second),
		})
	}
	return w.fifoScratch
}

// removeMessage subtracts the k-th in-flight message from the successor's fingerprints. With FIFO
// delivery, it also accounts for the next message on the link becoming the first.
func (w *worker) removeMessage(k int) {
	removed := w.inFlight[k]
	subtractFingerprints(w.mutableFingerprints(), w.fifoFingerprints(removed, nil))
	if !w.inOrder {
		return
	}
	for _, next := range w.inFlight[k+1:] {
		if next.from == removed.from && next.to == removed.to {
			subtractFingerprints(w.mutableFingerprints(), w.fifoFingerprints(next, removed))
			addFingerprints(w.mutableFingerprints(), w.fifoFingerprints(next, nil))
			return
		}
	}
}

// replaceMessage subtracts the k-th in-flight message from the successor's fingerprints, unless k
// is negative. It then adds each sent message at the end of its link's queue.
func (w *worker) replaceMessage(k int, sent []*message) {
	if k >= 0 {
		w.removeMessage(k)
	}
	for at, msg := range sent {
		ahead := w.lastMessageOnLink(sent[:at], msg)
		if ahead == nil {
			ahead = w.lastMessageOnLink(w.inFlight, msg)
		}
		addFingerprints(w.mutableFingerprints(), w.fifoFingerprints(msg, ahead))
	}
}
