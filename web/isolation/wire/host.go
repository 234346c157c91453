package wire

import (
	"bufio"
	"encoding/gob"
	"errors"
	"io"
	"slices"

	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/metrics"
	"raftplay/server/storage"
)

// HostService is the name of the net/rpc service that the front offers to a worker.
const HostService = "Host"

// HostRequest is the first message of a stream that a worker opens for a request that may have to wait. It is
// encoded with gob, because a [storage.Position] need not be valid UTF-8.
type HostRequest struct {
	// Read, if not nil, repeats a read whose result was too large for a remote procedure call. The front
	// answers with [WriteLargeReply].
	Read *StoreArgs
	// Replayer is the owner who asks for permission to replay a long run, if Read is nil. The front answers
	// with an empty message when the replay may start, and the worker closes the stream afterward.
	Replayer fairshare.Owner
	// StreamID identifies the stream of the request that waits for that permission.
	StreamID uint32
}

// Settings is all that a worker learns when it starts.
type Settings struct {
	Limits         api.Limits
	Pseudonyms     fairshare.Pseudonyms
	Implementation string // Implementation names the default implementation of a new cluster, or is empty.
}

// LocalFiles is one revision of the operator's scenario files.
type LocalFiles struct {
	Revision int
	Files    []watch.File
}

// Report is what a worker sends to the front several times a second.
type Report struct {
	Summaries map[string]api.SessionSummary // Summaries holds the sessions that have changed, by ID.
	Samples   []metrics.Sample
}

// ShortLink is the argument and the result of the calls that save and load a short link.
type ShortLink struct {
	Owner   fairshare.Owner
	ID      string
	Payload string
	Err     *api.Error
}

// StoredLesson is the argument and the result of the call that loads a lesson of a class.
type StoredLesson struct {
	Member fairshare.Owner
	Name   string
	Source string
	Err    *api.Error
}

// StoreArgs holds the arguments of a method of [storage.Store].
type StoreArgs struct {
	ID    string
	IDs   []string
	Owner string
	At    storage.Position
	Data  []byte
}

// StoreReply holds the results of a method of [storage.Store].
type StoreReply struct {
	At      storage.Position
	Head    []byte
	Entries [][]byte
	Stats   storage.Stats
	Err     *StoreError
	// IsTooLarge is true if the reply to a read is empty, because the worker must send a [HostRequest] instead.
	IsTooLarge bool
}

// largeReply is the first value of a [StoreReply] on a stream. Each entry follows as a separate value.
type largeReply struct {
	Reply   StoreReply // Reply has no entries.
	Entries int
}

// WriteLargeReply writes the reply to a read, without making a copy of all of it.
func WriteLargeReply(to io.Writer, reply StoreReply) error {
	const bufferBytes = 64 << 10
	buffered := bufio.NewWriterSize(to, bufferBytes) // It keeps the first error for Flush.
	encoder := gob.NewEncoder(buffered)

	// The encoder buffers a whole value, so each entry is sent as its own value.
	entries := reply.Entries
	reply.Entries = nil
	_ = encoder.Encode(largeReply{Reply: reply, Entries: len(entries)})
	for _, entry := range entries {
		_ = encoder.Encode(entry)
	}
	return buffered.Flush()
}

// ReadLargeReply reads what [WriteLargeReply] wrote.
func ReadLargeReply(from io.Reader) (StoreReply, error) {
	decoder := gob.NewDecoder(from)
	var first largeReply
	if err := decoder.Decode(&first); err != nil {
		return StoreReply{}, err
	}

	reply := first.Reply
	reply.Entries = make([][]byte, first.Entries)
	for i := range reply.Entries {
		if err := decoder.Decode(&reply.Entries[i]); err != nil {
			return StoreReply{}, err
		}
	}
	return reply, nil
}

// StoreError is an error of a store in a form that can be encoded. It works with [errors.Is] and [errors.As]
// like the original error.
type StoreError struct {
	Message     string
	Sentinel    int // Sentinel is an index into storeSentinels, or -1.
	IsCorrupt   bool
	LostEntries int
}

var storeSentinels = []error{
	storage.ErrAmbiguousCommit, // This comes first, because it decides whether a write may have happened.
	storage.ErrNotFound, storage.ErrExists, storage.ErrConflict, storage.ErrHistoryLost,
	storage.ErrTooLarge, storage.ErrFull, storage.ErrClosed, storage.ErrUnavailable,
}

// StoreErrorOf converts a storage error to a form that keeps its kind when it is sent to another process.
// It returns nil if err is nil.
func StoreErrorOf(err error) *StoreError {
	if err == nil {
		return nil
	}

	converted := &StoreError{Message: err.Error()}
	converted.Sentinel = slices.IndexFunc(storeSentinels, func(sentinel error) bool { return errors.Is(err, sentinel) })
	if corruption, ok := errors.AsType[*storage.CorruptionError](err); ok {
		converted.IsCorrupt = true
		converted.LostEntries = corruption.LostEntries
	}
	return converted
}

func (e *StoreError) Error() string { return e.Message }

// Unwrap returns the error of package storage that the original error matched, or nil if there is none.
func (e *StoreError) Unwrap() error {
	switch {
	case e.IsCorrupt:
		return &storage.CorruptionError{LostEntries: e.LostEntries}
	case e.Sentinel >= 0:
		return storeSentinels[e.Sentinel]
	}
	return nil
}
