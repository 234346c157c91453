package external

import (
	"fmt"
	"reflect"
	"slices"
	"sync/atomic"

	"raftplay/raft"
	"raftplay/raft/nodeproto"
)

// These constants limit what a node can make the simulator store.
const (
	maxMessages     = 1000     // messages in one reply
	maxLines        = 200      // lines of debug output, stack positions or variables in one reply
	maxHistoryBytes = 64 << 20 // all requests and replies of one node in one run
	// maxBuiltInBytes replaces maxHistoryBytes for the nodes that public servers run.
	maxBuiltInBytes = 16 << 20
)

// These constants approximate the memory of a tree's workers, of a step and of one element of a list,
// without their text.
const (
	workerBytes  = 32 << 10
	stepBytes    = 1000
	elementBytes = 64
	cloneBytes   = 4 << 10 // cloneBytes is the memory of a [cloner] without its log.
	// cloneEntryFactor is the memory of a log entry in a [cloner], as a multiple of its memory in the tree.
	cloneEntryFactor = 4
)

// logBuffers holds the latest logs that a node has reported and that its host has inferred.
type logBuffers struct{ reported, inferred logBuffer }

// logBuffer is a log whose entries may share an array with those of earlier and later steps. Every
// reply holds a whole log, so a history would otherwise need quadratic memory.
type logBuffer struct {
	log *nodeproto.Log
	// spare is the unused capacity of the array, which all steps that share the array update. A step
	// may append in place only if its own slice ends where the unused part begins, which is true for
	// at most one child of any step.
	spare *atomic.Int64
}

// setReply sets the step's reply to a copy of reply that shares memory with earlier steps. It
// truncates the debug output, fault details and variables, and removes their unprintable
// characters. It returns an error if the reply has too many messages or makes the history exceed
// the limit of t.
func (s *step) setReply(reply *nodeproto.Reply, t *tree) error {
	if len(reply.Messages) > maxMessages {
		return fmt.Errorf("the node sent %d messages in one step, but the limit is %d", len(reply.Messages), maxMessages)
	}
	r := *reply
	s.reply, s.logs, s.bytes = &r, s.parent.logs, s.parent.bytes+stepBytes
	var added []nodeproto.Entry
	r.State.Log, added = s.shareLog(&s.logs.reported, r.State.Log)
	lasting := cloneEntryFactor * entryBytes(added) // This is the memory that outlives the step of a cloner.
	if r.Inferred != nil {
		inferred := *r.Inferred
		inferred.Log, _ = s.shareLog(&s.logs.inferred, inferred.Log)
		r.Inferred = &inferred
		s.bytes += elementBytes * len(inferred.Progress)
	}
	r.Debug, r.Handler = s.cleanLines(r.Debug), cleanText(r.Handler)
	s.bytes += len(r.Handler)
	if r.Fault != nil {
		r.Fault = &nodeproto.Fault{Kind: r.Fault.Kind, Message: cleanText(r.Fault.Message), Stack: s.cleanLines(r.Fault.Stack)}
	}
	r.Variables = slices.Clone(r.Variables[:min(len(r.Variables), maxLines)])
	for i, v := range r.Variables {
		r.Variables[i] = nodeproto.Variable{Name: cleanText(v.Name), Value: cleanText(v.Value)}
		s.bytes += elementBytes + len(v.Name) + len(v.Value)
	}
	r.Waiting = slices.Clone(r.Waiting[:min(len(r.Waiting), maxLines)])
	for i, w := range r.Waiting {
		r.Waiting[i].Position, r.Waiting[i].On = cleanText(w.Position), cleanText(w.On)
		s.bytes += elementBytes + len(w.Position) + len(w.On)
	}
	r.Paused = slices.Clone(r.Paused[:min(len(r.Paused), maxLines)])
	for i, p := range r.Paused {
		r.Paused[i] = nodeproto.Pause{Goroutine: cleanText(p.Goroutine), Where: cleanText(p.Where), Since: cleanText(p.Since)}
		s.bytes += elementBytes + len(p.Goroutine) + len(p.Where)
	}
	s.bytes += len(r.Name) + len(r.Hash) + elementBytes*(len(r.Capabilities)+len(r.Reads)+len(r.Applied)+len(r.State.Progress))
	for _, read := range r.Reads {
		s.bytes += len(read.ID)
	}
	if s.request.Snapshot != nil {
		s.bytes += len(s.request.Snapshot.Data)
		lasting += len(s.request.Snapshot.Data)
	}
	for _, a := range r.Applied {
		if s.bytes += len(a.Command); a.Snapshot != nil {
			s.bytes += 2 * len(*a.Snapshot) // The state machine holds a decoded copy.
		}
	}
	for _, m := range r.Messages {
		if s.bytes += 8*elementBytes + len(m.Payload) + len(m.Name) + len(m.Detail); m.View != nil {
			s.bytes += entryBytes(m.View.Entries)
		}
		lasting += max(0, len(m.Payload)-2*elementBytes) // The charge for an event covers a short payload.
	}
	if s.node != nil {
		s.bytes = s.parent.bytes + lasting
	}
	if s.bytes > t.maxBytes {
		return fmt.Errorf("the node's replies in this run exceed the limit of %d kB: go back and start a shorter branch", t.maxBytes>>10)
	}
	return nil
}

// shareLog returns a copy of log that shares its leading entries with the log in buffer, and stores
// that copy in buffer. It also returns the entries that are not shared.
func (s *step) shareLog(buffer *logBuffer, log *nodeproto.Log) (*nodeproto.Log, []nodeproto.Entry) {
	if log == nil {
		return nil, nil
	}
	old, common := alignLogs(buffer.log, log)
	added := log.Entries[common:]
	hasSameEntries := common == len(old) && len(added) == 0
	if hasSameEntries && buffer.log != nil && buffer.log.Snapshot == log.Snapshot {
		return buffer.log, nil
	}
	entries := old[:common]
	s.bytes += entryBytes(added)
	if len(added) > 0 && !buffer.claimSpare(entries, len(added)) {
		entries = slices.Grow(slices.Clip(entries), len(added))
		s.bytes += elementBytes * common
		buffer.spare = new(atomic.Int64)
		buffer.spare.Store(int64(cap(entries) - len(log.Entries)))
	}
	buffer.log = &nodeproto.Log{Snapshot: log.Snapshot, Entries: append(entries, added...)}
	return buffer.log, added
}

// claimSpare reserves the n elements that follow entries in their array, and reports whether it succeeded. It fails if entries
// is empty, if the array is too short, or if another log already uses those elements.
func (b *logBuffer) claimSpare(entries []nodeproto.Entry, n int) bool {
	spare := int64(cap(entries) - len(entries))
	if len(entries) == 0 || spare < int64(n) {
		return false
	}
	return b.spare.CompareAndSwap(spare, spare-int64(n))
}

// alignLogs compares two successive logs of a node. old holds the entries of before that come after
// the snapshot index of after, and common is the length of the common prefix of old and
// after.Entries. old is nil if before is nil or has a later snapshot than after.
func alignLogs(before, after *nodeproto.Log) (old []nodeproto.Entry, common int) {
	if before == nil || after.Snapshot.Index < before.Snapshot.Index {
		return nil, 0
	}
	old = before.Entries[min(after.Snapshot.Index-before.Snapshot.Index, uint64(len(before.Entries))):]
	limit := min(len(old), len(after.Entries))
	if limit > 0 && &old[0] == &after.Entries[0] {
		return old, limit
	}
	for ; common < limit; common++ {
		a, b := &old[common], &after.Entries[common]
		if a.Term != b.Term || a.Command != b.Command {
			break
		}
		if a.Configuration != b.Configuration && !reflect.DeepEqual(a.Configuration, b.Configuration) {
			break
		}
	}
	return old, common
}

func isSameLog(a, b *nodeproto.Log) bool {
	if a == nil || b == nil {
		return a == b
	}
	_, common := alignLogs(a, b)
	return a.Snapshot == b.Snapshot && common == len(a.Entries) && common == len(b.Entries)
}

func entryBytes(entries []nodeproto.Entry) (n int) {
	for i := range entries {
		n += elementBytes + len(entries[i].Command)
	}
	return n
}

// cleanLines returns a printable copy of lines, and adds its size to the step's. If there are more
// than maxLines, it omits the middle, because the last lines often explain a failure.
func (s *step) cleanLines(lines []string) (clean []string) {
	if omitted := len(lines) - maxLines; omitted > 0 {
		notice := fmt.Sprintf("(%d of %d lines omitted)", omitted, len(lines))
		lines = slices.Concat(lines[:maxLines/2], []string{notice}, lines[maxLines/2+omitted:])
	}
	for i, line := range lines {
		clean = append(clean, cleanText(line))
		s.bytes += elementBytes + len(clean[i])
	}
	return clean
}

// cleanText returns text as one short line of printable characters.
func cleanText(text string) string { return raft.FreeTextNote(text).Text }
