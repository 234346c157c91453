package trace

// Queue is a FIFO queue that also supports access by index. Removing the first element takes
// constant time. The zero value is an empty queue.
type Queue[T any] struct {
	buf  []T // buf[head:] holds the queued elements.
	head int
}

// QueueOf returns a queue of the given elements. The queue takes ownership of the slice.
func QueueOf[T any](elements []T) Queue[T] { return Queue[T]{buf: elements} }

// All returns the queued elements in order. The slice is valid until the queue is modified.
func (q *Queue[T]) All() []T { return q.buf[q.head:] }

// Len returns the number of queued elements.
func (q *Queue[T]) Len() int { return len(q.buf) - q.head }

// At returns a pointer to the i-th element, counting from 0. The caller may modify the element in
// place.
func (q *Queue[T]) At(i int) *T { return &q.buf[q.head+i] }

// Push appends v to the end of the queue.
func (q *Queue[T]) Push(v T) {
	// Reuse the space of removed elements instead of growing, once they take up more than half of the buffer.
	if len(q.buf) == cap(q.buf) && q.head > len(q.buf)/2 {
		q.buf = q.buf[:copy(q.buf, q.All())]
		q.head = 0
	}
	q.buf = append(q.buf, v)
}

// Take removes and returns the i-th element, counting from 0.
func (q *Queue[T]) Take(i int) T {
	v := *q.At(i)
	if i == 0 {
		q.head++
	} else {
		elements := q.All()
		copy(elements[i:], elements[i+1:])
		q.buf = q.buf[:len(q.buf)-1]
	}

	if q.Len() == 0 { // An empty queue can use its whole buffer again.
		q.buf = q.buf[:0]
		q.head = 0
	}
	return v
}

// Insert inserts v at index i and shifts the later elements back.
func (q *Queue[T]) Insert(i int, v T) {
	q.Push(v)
	elements := q.All()
	copy(elements[i+1:], elements[i:])
	elements[i] = v
}

// Clone returns an independent copy of the queue.
func (q *Queue[T]) Clone() Queue[T] { return Queue[T]{buf: append([]T(nil), q.All()...)} }
