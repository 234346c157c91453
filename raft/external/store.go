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
	messageBytes = 8 * elementBytes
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
		return fmt.Errorf("the node sent %d messages in one step, but the limit is %d",
			len(reply.Messages), maxMessages)
	}

	// shareLogs and cleanDiagnostics each add the memory of their part of the reply to s.bytes.
	s.reply = new(*reply)
	s.bytes = s.parent.bytes + stepBytes + s.effectBytes()
	newEntries := s.shareLogs()
	s.cleanDiagnostics()

	// The steps of a node that can be cloned are not kept, so only the memory that outlives them counts.
	if s.node != nil {
		s.bytes = s.parent.bytes + s.lastingBytes(newEntries)
	}
	if s.bytes > t.maxBytes {
		const bytesPerKB = 1024
		return fmt.Errorf("the node's replies in this run exceed the limit of %d kB: "+
			"go back and start a shorter branch", t.maxBytes/bytesPerKB)
	}
	return nil
}

// shareLogs replaces the logs in the step's reply with copies that share memory with the parent's, and
// adds their size to the step's. It returns the entries that are new in the reported log.
func (s *step) shareLogs() (newEntries []nodeproto.Entry) {
	reply := s.reply
	s.logs = s.parent.logs
	reply.State.Log, newEntries = s.shareLog(&s.logs.reported, reply.State.Log)

	if reply.Inferred != nil {
		inferred := *reply.Inferred // The original belongs to the protocol node.
		inferred.Log, _ = s.shareLog(&s.logs.inferred, inferred.Log)
		reply.Inferred = &inferred
	}
	return newEntries
}

// cleanDiagnostics replaces the free text in the step's reply with short, printable copies, and adds an
// estimate of their size to the step's.
func (s *step) cleanDiagnostics() {
	reply := s.reply
	reply.Debug = s.cleanLines(reply.Debug)
	reply.Handler = cleanText(reply.Handler)
	s.bytes += len(reply.Handler)
	if fault := reply.Fault; fault != nil {
		stack := s.cleanLines(fault.Stack)
		reply.Fault = &nodeproto.Fault{Kind: fault.Kind, Message: cleanText(fault.Message), Stack: stack}
	}

	s.bytes += cleanVariables(reply) + cleanGoroutines(reply)
}

// cleanVariables replaces the variables of reply with short, printable copies, and estimates their size.
func cleanVariables(reply *nodeproto.Reply) (bytes int) {
	reply.Variables = truncatedCopy(reply.Variables)
	for i, variable := range reply.Variables {
		reply.Variables[i] = nodeproto.Variable{Name: cleanText(variable.Name), Value: cleanText(variable.Value)}
		bytes += elementBytes + len(variable.Name) + len(variable.Value)
	}
	return bytes
}

// cleanGoroutines replaces the lists of waiting and paused goroutines in reply with short, printable copies, and
// estimates their size.
func cleanGoroutines(reply *nodeproto.Reply) (bytes int) {
	reply.Waiting = truncatedCopy(reply.Waiting)
	for i, wait := range reply.Waiting {
		reply.Waiting[i].Position = cleanText(wait.Position)
		reply.Waiting[i].On = cleanText(wait.On)
		bytes += elementBytes + len(wait.Position) + len(wait.On)
	}

	reply.Paused = truncatedCopy(reply.Paused)
	for i, pause := range reply.Paused {
		reply.Paused[i] = nodeproto.Pause{
			Goroutine: cleanText(pause.Goroutine),
			Where:     cleanText(pause.Where),
			Since:     cleanText(pause.Since),
		}
		bytes += elementBytes + len(pause.Goroutine) + len(pause.Where)
	}
	return bytes
}

// truncatedCopy returns a copy of at most the first maxLines elements of list.
func truncatedCopy[T any](list []T) []T { return slices.Clone(list[:min(len(list), maxLines)]) }

// effectBytes estimates the memory of the step's request and reply, apart from the logs and the diagnostics.
func (s *step) effectBytes() int {
	reply := s.reply
	elements := len(reply.Capabilities) + len(reply.Reads) + len(reply.Applied) + len(reply.State.Progress)
	if reply.Inferred != nil {
		elements += len(reply.Inferred.Progress)
	}
	bytes := elementBytes*elements + len(reply.Name) + len(reply.Hash)

	if s.request.Snapshot != nil {
		bytes += len(s.request.Snapshot.Data)
	}
	for _, read := range reply.Reads {
		bytes += len(read.ID)
	}
	for _, applied := range reply.Applied {
		bytes += len(applied.Command)
		if applied.Snapshot != nil {
			bytes += 2 * len(*applied.Snapshot) // The state machine holds a decoded copy.
		}
	}
	for _, m := range reply.Messages {
		bytes += messageBytes + len(m.Payload) + len(m.Name) + len(m.Detail)
		if m.View != nil {
			bytes += entryBytes(m.View.Entries)
		}
	}
	return bytes
}

// lastingBytes estimates the memory that outlives the step of a [cloner], which added newEntries to its log.
func (s *step) lastingBytes(newEntries []nodeproto.Entry) int {
	bytes := cloneEntryFactor * entryBytes(newEntries)
	if s.request.Snapshot != nil {
		bytes += len(s.request.Snapshot.Data)
	}

	const shortPayloadBytes = 2 * elementBytes // The charge for an event covers a payload of this size.
	for _, m := range s.reply.Messages {
		bytes += max(0, len(m.Payload)-shortPayloadBytes)
	}
	return bytes
}

// shareLog returns a copy of log that shares its leading entries with the log in buffer, and stores
// that copy in buffer. It also returns the entries that are not shared, and adds the new memory to the
// step's size.
func (s *step) shareLog(buffer *logBuffer, log *nodeproto.Log) (shared *nodeproto.Log, added []nodeproto.Entry) {
	if log == nil {
		return nil, nil
	}

	old, common := alignLogs(buffer.log, log)
	added = log.Entries[common:]
	hasSameEntries := common == len(old) && len(added) == 0
	hasSameSnapshot := buffer.log != nil && buffer.log.Snapshot == log.Snapshot
	if hasSameEntries && hasSameSnapshot {
		return buffer.log, nil
	}

	entries := old[:common]
	if len(added) > 0 {
		canAppendInPlace := buffer.claimSpare(entries, len(added))
		if !canAppendInPlace {
			entries = buffer.reallocate(entries, len(added))
			s.bytes += elementBytes * common
		}
		entries = append(entries, added...)
		s.bytes += entryBytes(added)
	}

	buffer.log = &nodeproto.Log{Snapshot: log.Snapshot, Entries: entries}
	return buffer.log, added
}

// reallocate copies entries to a new array, and reserves the n elements that follow them there.
func (b *logBuffer) reallocate(entries []nodeproto.Entry, n int) []nodeproto.Entry {
	entries = slices.Grow(slices.Clip(entries), n) // Clip forces Grow to allocate.

	// Other steps still use the old array and its counter.
	b.spare = new(atomic.Int64)
	b.spare.Store(int64(cap(entries) - len(entries) - n))
	return entries
}

// claimSpare reserves the n elements that follow entries in their array, and reports whether it succeeded. It fails if
// entries is empty, if the array is too short, or if another log already uses those elements.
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
	compacted := min(after.Snapshot.Index-before.Snapshot.Index, uint64(len(before.Entries)))
	old = before.Entries[compacted:]

	// Logs that start at the same element of a shared array need no comparison.
	limit := min(len(old), len(after.Entries))
	if limit > 0 && &old[0] == &after.Entries[0] {
		return old, limit
	}

	for ; common < limit; common++ {
		a, b := &old[common], &after.Entries[common]
		// Comparing the pointers first avoids reflection for the many entries without a configuration.
		sameConfiguration := a.Configuration == b.Configuration || reflect.DeepEqual(a.Configuration, b.Configuration)
		if a.Term != b.Term || a.Command != b.Command || !sameConfiguration {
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
