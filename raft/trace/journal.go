package trace

import (
	"bytes"
	"iter"
	"slices"

	"raftplay/raft"
)

// checkpointInterval is the number of events between two saved states of a journal. It trades
// memory against the time that [Journal.StateAt] needs.
const checkpointInterval = 1024

// copiesPerEvent limits the log entries, keys and cached responses that a journal's checkpoints copy, per
// unit of [Journal.Weight]. The limit keeps the checkpoints about as small as the events.
const copiesPerEvent = 4

// checkpoint is a saved state of a journal.
type checkpoint struct {
	*State
	copies int // copies is the sum of [State.countCopies] over this checkpoint and the earlier ones.
}

// Journal is the ordered list of a run's events. It saves the [State] periodically, so that the
// state after any event can be rebuilt quickly. Events are stored in a packed form and assembled
// when they are read.
type Journal struct {
	nodes   int
	storage eventStorage
	last    *State
	// checkpoints[k] is the state after event (k+1)*checkpointInterval, or the previous checkpoint if
	// that state was too large.
	checkpoints []checkpoint
}

// NewJournal returns an empty journal for a cluster that starts with the given number of nodes.
func NewJournal(nodes int) *Journal {
	return &Journal{nodes: nodes, last: NewState(nodes)}
}

// Nodes returns the number of nodes that the cluster started with.
func (j *Journal) Nodes() int { return j.nodes }

// TotalNodes returns the number of nodes, including those added by membership changes.
func (j *Journal) TotalNodes() int { return len(j.last.Nodes) - 1 }

// Len returns the number of events.
func (j *Journal) Len() int { return j.last.Seq }

// pendingPerWeight sets the surcharge for long message queues. Each event weighs 1 more for every
// pendingPerWeight pending messages, because applying an event searches those messages linearly.
const pendingPerWeight = 1024

// Weight returns how much the journal counts against a limit on the number of events. It is the sum
// of [Event.Weight] over all events, plus 1 per event for every 1024 messages pending after that
// event. The weight depends only on the events, so branches and replays agree on it.
func (j *Journal) Weight() int { return j.last.weight }

// Events returns an iterator over the events whose sequence number is greater than from.
func (j *Journal) Events(from int) iter.Seq[*Event] {
	return func(yield func(*Event) bool) {
		for seq := from + 1; seq <= j.Len(); seq++ {
			if !yield(j.Event(seq)) {
				return
			}
		}
	}
}

// Event returns the event with the given sequence number, which must be from 1 to Len.
func (j *Journal) Event(seq int) *Event {
	// This method is small enough to inline, so e stays on the stack unless the caller retains it.
	e := &Event{Seq: seq}
	j.storage.readEvent(e)
	return e
}

// Message returns the message with the given ID, whether or not it is still pending. The message
// must exist.
func (j *Journal) Message(id MessageID) Message { return j.storage.message(id) }

// Append adds the next event to the journal. It copies the contents of the event's slices, except
// for Entries, Debug and Problems, which must not be modified afterward.
func (j *Journal) Append(e *Event) { j.AppendWithLog(e, nil) }

// AppendWithLog is like [Journal.Append], but also takes the node's complete log after the event,
// which may be nil. The journal shares that slice instead of building its own copy, so the entries
// must never be modified.
func (j *Journal) AppendWithLog(e *Event, log []raft.Entry) {
	j.storage.add(e)
	j.last.apply(e, log)

	hasAllEvents := j.storage.released == 0
	if hasAllEvents && j.last.Seq%checkpointInterval == 0 {
		j.addCheckpoint()
	}
}

// addCheckpoint saves the last state. If that would copy too much, it repeats the previous checkpoint instead, so that
// every interval still has one.
func (j *Journal) addCheckpoint() {
	previous := j.checkpointBefore(len(j.checkpoints))
	copies := previous.copies + j.last.countCopies(previous.State)
	if copies > copiesPerEvent*j.Weight() {
		j.checkpoints = append(j.checkpoints, previous)
		return
	}
	j.checkpoints = append(j.checkpoints, checkpoint{State: j.last.Clone(), copies: copies})
}

// checkpointBefore returns j.checkpoints[k-1], or the initial state if k is 0.
func (j *Journal) checkpointBefore(k int) checkpoint {
	if k == 0 {
		return checkpoint{State: NewState(j.nodes).Clone()} // Only a clone is safe to clone concurrently.
	}
	return j.checkpoints[k-1]
}

// SkippedCheckpoint reports whether the state was too large to save when the latest checkpoint was due.
func (j *Journal) SkippedCheckpoint() bool {
	k := len(j.checkpoints)
	return k > 0 && j.checkpoints[k-1].Seq < k*checkpointInterval
}

// ReleaseEvents frees the events and saved states that the journal holds. The journal keeps its
// length and its last state, and the caller can append and read later events. The caller must not
// read the released events or their messages, or call StateAt or Prefix again. Journals that Prefix
// returned earlier are not affected.
func (j *Journal) ReleaseEvents() {
	j.storage = eventStorage{released: j.Len(), created: chunkedList[Message]{length: j.storage.created.length}}
	j.checkpoints = nil
}

// CloneWithoutEvents returns an independent journal that continues from the same state, and that
// behaves as if [Journal.ReleaseEvents] had been called on it.
func (j *Journal) CloneWithoutEvents() *Journal {
	clone := *j
	clone.last = j.last.Clone()
	clone.ReleaseEvents()
	return &clone
}

// Last returns the state after the last event. The caller must not modify it, and the next Append
// updates it in place.
func (j *Journal) Last() *State { return j.last }

// StateAt returns the state after event seq, which must be from 0 to Len. The caller owns the
// result.
func (j *Journal) StateAt(seq int) *State {
	// The first k checkpoints are at or before seq.
	k := seq / checkpointInterval
	s := NewState(j.nodes)
	if k > 0 {
		s = j.checkpoints[k-1].Clone()
	}

	// To avoid copying entries, the result shares the logs of a later state where it can. The next checkpoint is not
	// always later, because a skipped checkpoint repeats the previous one.
	later := j.last
	if k < len(j.checkpoints) && j.checkpoints[k].Seq >= seq {
		later = j.checkpoints[k].State
	}

	for s.Seq < seq {
		e := j.Event(s.Seq + 1)
		s.apply(e, s.sharedLog(later, e))
	}
	return s
}

// Prefix returns a journal of the first n events, for use by a new branch. Appending to either
// journal does not affect the other.
func (j *Journal) Prefix(n int) *Journal {
	k := n / checkpointInterval
	return &Journal{nodes: j.nodes, storage: j.storage.prefix(n), last: j.StateAt(n), checkpoints: j.checkpoints[:k:k]}
}

// Clone is like [Journal.Prefix] for all events, but it copies the last state instead of computing it.
func (j *Journal) Clone() *Journal {
	return &Journal{
		nodes:       j.nodes,
		storage:     j.storage.prefix(j.Len()),
		last:        j.last.Clone(),
		checkpoints: slices.Clip(j.checkpoints),
	}
}

// FirstDifference returns the sequence number of the first event whose JSON differs between the two
// journals, or 0 if they are identical. If one journal is a prefix of the other, it returns the
// number of the first extra event. It calls yield before it compares each event.
func FirstDifference(a, b *Journal, yield func()) int {
	return firstDifference(a, b, yield, (*Event).AppendJSON)
}

// ReplayedTitlePrefix begins the title of each section in which a replay differs from its original run,
// and of all later sections.
const ReplayedTitlePrefix = "In the original run: "

// FirstDifferenceIgnoringTitles is like [FirstDifference], but ignores the titles of sections, which a replay changes.
func FirstDifferenceIgnoringTitles(a, b *Journal) int {
	return firstDifference(a, b, func() {}, func(e *Event, buffer []byte) []byte {
		if e.Kind == Section {
			e.Text = ""
		}
		return e.AppendJSON(buffer)
	})
}

// firstDifference implements [FirstDifference]. It compares the bytes that encode appends to a buffer for each event.
func firstDifference(a, b *Journal, yield func(), encode func(*Event, []byte) []byte) int {
	var jsonA, jsonB []byte
	for seq := 1; seq <= min(a.Len(), b.Len()); seq++ {
		yield()
		jsonA = encode(a.Event(seq), jsonA[:0])
		jsonB = encode(b.Event(seq), jsonB[:0])
		if !bytes.Equal(jsonA, jsonB) {
			return seq
		}
	}

	if a.Len() == b.Len() {
		return 0
	}
	return min(a.Len(), b.Len()) + 1
}
