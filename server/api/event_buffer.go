package api

import (
	"bytes"
	"encoding/json"
	"iter"
	"slices"

	"raftplay/raft/trace"
)

// EventBuffer is an append-only list of JSON-encoded events. A copy of the value is a snapshot that
// later appends do not affect.
//
// The list is stored in pages, because growing a single large slice would require a long copy that
// stalls other goroutines.
type EventBuffer struct {
	pages [][][]byte // pages holds the full pages, each with eventsPerPage events.
	last  [][]byte
}

// eventsPerPage is the number of events in a full page of an [EventBuffer].
const eventsPerPage = 1024

// Len returns the number of events.
func (t EventBuffer) Len() int { return len(t.pages)*eventsPerPage + len(t.last) }

// At returns the event at the zero-based index i.
func (t EventBuffer) At(i int) []byte {
	if page, i := i/eventsPerPage, i%eventsPerPage; page < len(t.pages) {
		return t.pages[page][i]
	} else {
		return t.last[i]
	}
}

// All returns an iterator over the events and their indexes.
func (t EventBuffer) All() iter.Seq2[int, []byte] {
	return func(yield func(int, []byte) bool) {
		for i := range t.Len() {
			if !yield(i, t.At(i)) {
				return
			}
		}
	}
}

func (t *EventBuffer) add(text []byte) {
	t.last = append(t.last, text)
	if len(t.last) == eventsPerPage {
		t.pages = append(t.pages, t.last)
		t.last = nil
	}
}

// MarshalJSON encodes the events as a JSON array.
func (t EventBuffer) MarshalJSON() ([]byte, error) {
	all := make([][]byte, t.Len())
	for i, text := range t.All() {
		all[i] = text
	}
	return slices.Concat([]byte{'['}, bytes.Join(all, []byte{','}), []byte{']'}), nil
}

// UnmarshalJSON replaces the contents of the buffer with the elements of a JSON array.
func (t *EventBuffer) UnmarshalJSON(text []byte) error {
	var all []json.RawMessage
	err := json.Unmarshal(text, &all)
	*t = EventBuffer{}
	for _, event := range all {
		t.add(event)
	}
	return err
}

// EventWriter encodes events into an [EventBuffer], packing many events into each allocation.
type EventWriter struct {
	Buffer EventBuffer // Buffer holds the events written so far. It is complete only after [EventWriter.Flush].
	Bytes  int         // total size of the flushed events

	pending []byte // encoded events that have not been flushed
	ends    []int  // end offset of each event in pending
}

// flushBytes is the amount of pending data at which an [EventWriter] flushes automatically.
const flushBytes = 32 << 10

// Add encodes e as JSON and appends it to the pending events.
func (w *EventWriter) Add(e *trace.Event) {
	w.pending = e.AppendJSON(w.pending)
	w.ends = append(w.ends, len(w.pending))
	if len(w.pending) >= flushBytes {
		w.Flush()
	}
}

// Flush moves the pending events to Buffer, copying them into an allocation without spare capacity.
func (w *EventWriter) Flush() {
	page := slices.Clip(slices.Clone(w.pending))
	begin := 0
	for _, end := range w.ends {
		w.Buffer.add(page[begin:end:end])
		begin = end
	}
	w.Bytes += len(page)
	w.pending = w.pending[:0]
	w.ends = w.ends[:0]
}
