package modelcheck

import (
	"slices"
)

// globalState is the unpacked state of the whole cluster. It refers to node states, messages and
// the history by their intern IDs.
type globalState struct {
	id       stateID
	usage    budgetUsage
	history  uint32
	nodes    []uint32 // each node's intern ID plus one, or notJoined
	messages []uint32 // in-flight messages, oldest first
	// packedMessages is the encoded form of the messages field. It points into the buffer that
	// the state was decoded from.
	packedMessages packedStates
}

// notJoined stands in globalState.nodes for a node that has not joined the cluster.
const notJoined = 0

// noMessage takes the place of a position among the in-flight messages, as for a step that consumes none.
const noMessage = -1

// packedStates is a sequence of encoded global states. It uses 16-bit words because most intern IDs
// fit in one.
type packedStates []uint16

// appendVarint appends a number below 1<<31 in one or two words.
func (p packedStates) appendVarint(n uint32) packedStates {
	if n < 1<<15 {
		return append(p, uint16(n))
	}
	return append(p, uint16(n>>16)|1<<15, uint16(n))
}

// readVarint decodes a number written by appendVarint and returns the remaining words.
func (p packedStates) readVarint() (n uint32, rest packedStates) {
	if p[0] < 1<<15 {
		return uint32(p[0]), p[1:]
	}
	return uint32(p[0]&^(1<<15))<<16 | uint32(p[1]), p[2:]
}

// appendUint32 appends n in exactly two words.
func (p packedStates) appendUint32(n uint32) packedStates { return append(p, uint16(n), uint16(n>>16)) }

// appendUint64 appends n in exactly four words.
func (p packedStates) appendUint64(n uint64) packedStates {
	return append(p, uint16(n), uint16(n>>16), uint16(n>>32), uint16(n>>48))
}

// uint32At decodes the 32-bit value at offset i, measured in 32-bit units.
func (p packedStates) uint32At(i int) uint32 { return uint32(p[2*i]) | uint32(p[2*i+1])<<16 }

// uint64At decodes the 64-bit value at offset i, measured in 32-bit units.
func (p packedStates) uint64At(i int) uint64 {
	return uint64(p.uint32At(i)) | uint64(p.uint32At(i+1))<<32
}

// appendState appends the encoding of s.
func (p packedStates) appendState(s *globalState) packedStates {
	p = p.appendUint32(uint32(s.id)).appendUint64(uint64(s.usage)).appendVarint(s.history)
	for _, n := range s.nodes {
		p = p.appendVarint(n)
	}
	p = p.appendVarint(uint32(len(s.messages)))
	for _, n := range s.messages {
		p = p.appendVarint(n)
	}
	return p
}

// unpack decodes the first state of p, which has nodeCount nodes, and returns the remaining states.
func (s *globalState) unpack(p packedStates, nodeCount int) (rest packedStates) {
	// The layout is that of appendState. It begins with a 32-bit ID and the 64-bit usage.
	const idOffset, usageOffset = 0, 1 // in 32-bit units
	const idWords, usageWords = 2, 4   // in 16-bit words
	s.id = stateID(p.uint32At(idOffset))
	s.usage = budgetUsage(p.uint64At(usageOffset))
	p = p[idWords+usageWords:]

	s.history, p = p.readVarint()
	s.nodes, p = p.readVarints(s.nodes, nodeCount)

	count, p := p.readVarint()
	s.messages, rest = p.readVarints(s.messages, int(count))
	s.packedMessages = p[:len(p)-len(rest)]
	return rest
}

// readVarints decodes count numbers, reusing the capacity of buf.
func (p packedStates) readVarints(buf []uint32, count int) (all []uint32, rest packedStates) {
	all = slices.Grow(buf[:0], count)[:count]
	for i := range all {
		all[i], p = p.readVarint()
	}
	return all, p
}

// appendMessagesExcept appends the state's in-flight messages to dst. It skips the message at the
// index removed, which may be noMessage, and the messages whose bits are set in dead.
func (s *globalState) appendMessagesExcept(dst packedStates, removed int, dead uint64) packedStates {
	// Fast path: every ID takes one word, so the packed form can be copied.
	if dead == 0 && len(s.packedMessages) == len(s.messages) {
		dst = append(dst, s.packedMessages[:max(removed, 0)]...)
		return append(dst, s.packedMessages[removed+1:]...) // For noMessage, which is -1, this is every message.
	}

	for at, n := range s.messages {
		if at != removed && dead&(1<<at) == 0 {
			dst = dst.appendVarint(n)
		}
	}
	return dst
}

// setID overwrites the ID of the first state in p.
func (p packedStates) setID(id stateID) { p[0], p[1] = uint16(id), uint16(id>>16) }

// chunkPool is a free list of buffers for packed states.
type chunkPool []packedStates

const chunkWords = 1 << 13

// appendState appends a packed state to the last of the chunks, and takes a new chunk from the pool
// if the state does not fit. It returns the number of bytes that it allocated.
func (p *chunkPool) appendState(chunks *[]packedStates, encoded packedStates) (allocated int) {
	last := len(*chunks) - 1
	fits := last >= 0 && len((*chunks)[last])+len(encoded) <= cap((*chunks)[last])
	if !fits {
		var chunk packedStates
		chunk, allocated = p.takeChunk(len(encoded))
		*chunks = append(*chunks, chunk)
		last++
	}

	(*chunks)[last] = append((*chunks)[last], encoded...)
	return allocated
}

// takeChunk returns an empty chunk with room for at least minWords, and the net number of bytes that it allocated.
func (p *chunkPool) takeChunk(minWords int) (chunk packedStates, allocated int) {
	if free := *p; len(free) > 0 {
		chunk = free[len(free)-1][:0]
		*p = free[:len(free)-1]
	}
	if cap(chunk) >= minWords {
		return chunk, 0
	}

	// The pool was empty, or its chunk is too small and is discarded.
	larger := slices.Grow(packedStates(nil), max(chunkWords, minWords))
	return larger, sliceBytes(larger) - sliceBytes(chunk)
}
