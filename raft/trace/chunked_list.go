package trace

// chunkedList is an append-only list stored in chunks, so that it grows without being copied.
// Elements added in one call are contiguous. Stored elements are immutable, which lets lists share
// a prefix. The zero value is an empty list.
type chunkedList[T any] struct {
	chunks  [][]T
	offsets []uint32 // offsets[k] is the number of elements that precede chunks[k].
	length  uint32
}

// add appends one or more elements to a single chunk. Chunk capacities double up to maxChunkLen.
func (l *chunkedList[T]) add(elements []T, maxChunkLen int) {
	last := len(l.chunks) - 1
	hasRoom := last >= 0 && cap(l.chunks[last])-len(l.chunks[last]) >= len(elements)
	if !hasRoom {
		capacity := 8 // Start with a small chunk, so that a short list stays small.
		if last >= 0 {
			capacity = min(max(capacity, 2*cap(l.chunks[last])), maxChunkLen)
		}
		l.chunks = append(l.chunks, make([]T, 0, max(capacity, len(elements))))
		l.offsets = append(l.offsets, l.length)
		last++
	}

	l.chunks[last] = append(l.chunks[last], elements...)
	l.length += uint32(len(elements))
}

// slice returns the elements in [from, to), which must have been added in one call. The search for
// their chunk starts at the chunk index hint.
func (l *chunkedList[T]) slice(from, to, hint uint32) []T {
	if from == to {
		return nil
	}

	k := int(hint)
	for k+1 < len(l.offsets) && l.offsets[k+1] <= from {
		k++
	}
	first := l.offsets[k]
	return l.chunks[k][from-first : to-first : to-first] // The capacity keeps an append from overwriting the chunk.
}

// lastChunk returns the index of the last chunk, or 0 if the list is empty. The caller can pass it
// to slice as the starting point for finding elements that are added later.
func (l *chunkedList[T]) lastChunk() uint32 { return uint32(max(0, len(l.chunks)-1)) }

// prefix returns a list of the first n elements. Appending to the result does not affect l.
func (l *chunkedList[T]) prefix(n uint32) chunkedList[T] {
	numChunks := 0
	for numChunks < len(l.offsets) && l.offsets[numChunks] < n {
		numChunks++
	}

	// The capacities are limited, so that an append cannot write to memory that l uses.
	p := chunkedList[T]{offsets: l.offsets[:numChunks:numChunks], length: n}
	if numChunks > 0 {
		last := numChunks - 1
		lastLen := n - l.offsets[last]
		p.chunks = append(p.chunks, l.chunks[:last]...)
		p.chunks = append(p.chunks, l.chunks[last][:lastLen:lastLen])
	}
	return p
}
