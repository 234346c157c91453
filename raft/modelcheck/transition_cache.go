package modelcheck

import (
	"raftplay/raft"
	"raftplay/raft/engine"
)

// packedInput encodes an event that a node handles, such as a timeout or a message.
type packedInput uint32

const (
	inputElectionTimeout packedInput = iota + 1
	inputHeartbeat
	inputBoot
	inputCompact
	// A crash is encoded as inputCrash plus the number of pending writes that survive.
	inputCrash packedInput = 1 << 5
	inputFlush packedInput = 1 << 6 // A flush is encoded as inputFlush plus the position of the pending write.
	// A leadership transfer is encoded as inputTransfer plus the ID of the target node.
	inputTransfer packedInput = 1 << 7
	inputMessage  packedInput = 1 << 8 // A message delivery is encoded as inputMessage plus the message's intern ID.
	// The passage of time is encoded as inputElapse plus the number of milliseconds.
	inputElapse packedInput = 1 << 31

	maxPendingWrites = 31
)

// isKind reports whether the input is of the given kind, which must be inputCrash, inputFlush or
// inputTransfer.
func (in packedInput) isKind(kind packedInput) bool {
	return in >= kind && in < 2*kind
}

// plainInputKinds decodes the inputs that have no argument.
var plainInputKinds = [...]engine.InputKind{
	inputElectionTimeout: engine.ElectionTimeout,
	inputHeartbeat:       engine.HeartbeatTimeout,
	inputBoot:            engine.Boot,
	inputCompact:         engine.Compact,
}

// decodeInput converts an input other than inputElapse to the form that [engine.Node] accepts.
func (t *internTable) decodeInput(in packedInput) engine.Input {
	decoded := engine.Input{Now: t.startTime}

	// An input with an argument is the sum of its kind and that argument, so the kinds are tested in descending order.
	switch {
	case in >= inputMessage:
		decoded.Kind = engine.Receive
		decoded.Message = t.messages.get()[in-inputMessage].raw
	case in >= inputTransfer:
		decoded.Kind = engine.Transfer
		decoded.To = raft.NodeID(in - inputTransfer)
	case in >= inputFlush:
		decoded.Kind = engine.Flush
		decoded.Writes = int(in - inputFlush)
	case in >= inputCrash:
		decoded.Kind = engine.Crash
		decoded.Writes = int(in - inputCrash)
	default:
		decoded.Kind = plainInputKinds[in]
	}
	return decoded
}

// permuteInput returns the input with its node IDs mapped through perm. The caller must hold the
// table's lock.
func (t *internTable) permuteInput(in packedInput, perm []raft.NodeID) packedInput {
	// An input with an argument is the sum of its kind and that argument, so the kinds are tested in descending order.
	switch {
	case in >= inputElapse:
		return in
	case in >= inputMessage:
		original := t.messages.get()[in-inputMessage].raw
		return t.internMessageLocked(permuteMessage(original, perm)).input()
	case in >= inputTransfer:
		return inputTransfer + packedInput(perm[in-inputTransfer])
	}
	return in
}

// cachedTransition is a worker's cache entry for a transition, with flags precomputed for the
// search's goals and bounds.
type cachedTransition struct {
	in packedInput
	*transition
	cachedDelta []fingerprint // the change to a state's fingerprints, or nil until first needed
	skipChecks  bool          // whether the transition never reaches a goal or changes the history
	unchanged   bool          // whether the node's state is unchanged
	outOfBounds bool          // whether the new node state exceeds the term or log bound
	lastCheck   *historyCheck // the most recent history check, or nil
}

// transitionCache maps inputs to the transitions of one node state. It is a small open-addressing
// hash table, which keeps the entries contiguous in memory.
type transitionCache struct {
	slots []cachedTransition // the length is a power of two, and at least one slot is empty
	len   int
}

// slotFor returns the index of the input's entry, or of the empty slot where it belongs.
func (c *transitionCache) slotFor(in packedInput) int {
	// The table uses multiplicative hashing and linear probing. Its size is a power of two, and it is never full.
	const multiplier = 0x9e3779b1
	mask := len(c.slots) - 1
	at := int(uint32(in)*multiplier>>16) & mask
	for c.slots[at].transition != nil && c.slots[at].in != in {
		at = (at + 1) & mask
	}
	return at
}

// find returns the entry for an input, or nil. The next call to add may move the entry.
func (c *transitionCache) find(in packedInput) *cachedTransition {
	if c.len == 0 {
		return nil
	}
	if entry := &c.slots[c.slotFor(in)]; entry.transition != nil {
		return entry
	}
	return nil
}

// add stores an entry for an input that has none, and returns the stored copy. The next call may move that copy.
func (c *transitionCache) add(entry cachedTransition) *cachedTransition {
	// Double the table when it is three-quarters full, so that probing always finds an empty slot.
	if 4*c.len >= 3*len(c.slots) {
		old := c.slots
		const minSlots = 4
		c.slots = make([]cachedTransition, max(minSlots, 2*len(old)))
		for i := range old {
			if old[i].transition != nil {
				c.slots[c.slotFor(old[i].in)] = old[i]
			}
		}
	}

	at := c.slotFor(entry.in)
	c.slots[at] = entry
	c.len++
	return &c.slots[at]
}
