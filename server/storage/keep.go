// Package storage holds what outlives the process: the sessions, each a head and
// the entries that were appended to it, and the runs behind short links.
//
// It does not know what heads, entries and blobs mean. [Store] says what a
// server may rely on, and package keeptest tests it. [Open] keeps everything in
// one SQLite file, or in memory.
package storage

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Store keeps sessions and blobs. Its methods can be called from any goroutine.
// What a method has returned from without an error is kept, whatever happens to
// the process then. A method that returns an error other than ErrUnsure has changed
// nothing, except that sessions may have made room.
//
// A store never keeps more bytes than it may. What comes takes the room of the session
// unused longest: of those whose holder keeps most, if that is more than a sixteenth of
// the room, else of all.
type Store interface {
	// Create keeps a new session, at the charge of a holder: a short text that means
	// nothing here. ErrExists: there is one with this id. ErrFull: it is
	// larger than the room that sessions can make.
	Create(id, holder string, head []byte) error
	// Append adds an entry to a session that has exactly at entries. ErrConflict:
	// it has another number of them. ErrNone: there is no such session. ErrFull: there is
	// no other session left that could make room. A [Damage]: it is not whole.
	Append(id string, at int, entry []byte) error
	// Rewrite puts other entries in the place of all that a session has, and adds one: the last. So who reads on from a position finds
	// what is new, as after Append, which has the same errors. What was there before is gone, as after Delete.
	Rewrite(id string, entries [][]byte) error
	// Read returns a session's head, and its entries; if from is not 0, only the entries
	// without the first from. ErrNone: there is no such session. A [Damage]: what is
	// returned is whole, and it is not all; the head is nil if it is lost, too.
	Read(id string, from int) (head []byte, entries [][]byte, err error)
	// Touch notes that sessions are used, as Create does, and Append to the minute. One
	// that does not exist is no error.
	Touch(ids ...string) error
	// Delete removes a session, if there is one. A store with files of its own has overwritten it there, as far as its database does
	// that, or does so soon if somebody reads them just then.
	Delete(id string) error

	// Put keeps a blob for good. The same blob can be put again. ErrExists:
	// another one has this id. ErrLarge: it is larger than MaxBlob. ErrFull: blobs
	// fill their share of the store.
	Put(id string, blob []byte) error
	// Get returns a blob. ErrNone: there is none with this id. A [Damage]: it is not
	// what was put.
	Get(id string) ([]byte, error)

	// Prune removes the sessions that have not been used for so long. Only the time
	// counts in which the store was open: neither a clock that is set nor a server
	// that stood still removes anything. Blobs stay. It returns how many sessions were
	// removed since the last time, those that made room among them.
	Prune(unused time.Duration) (int, error)
	// Check looks whether everything is there and in its place, while others go on. The
	// error names what is not. What was altered in its place is found when it is read.
	Check(ctx context.Context) error
	// Stats tells how much is kept.
	Stats() (Stats, error)

	// Watch reports whether other processes can use the store, too. If so, moved is called
	// from now on whenever one of them may have appended to a session or removed it, with ""
	// if that may be any session. It must not take long. Watch is called once.
	Watch(moved func(id string)) bool
	// Tell has the other processes hear of an id, as if a session with it had changed. Who watches may be told later, or not at all.
	Tell(id string) error
	// Meet leaves news under an id for the other processes, in the place of what this one left there before, and returns what each of
	// them has left there within [MeetsFor]. Nothing of it is kept for longer, or counts.
	Meet(id string, news []byte) (others [][]byte, err error)
	// Away returns why the store cannot be reached at the moment, nil if it can.
	Away() error
	// Close ends the store. All methods return ErrClosed from then on.
	Close() error
}

// MeetsFor is how long others find what one process has left for them: whoever is there leaves it again before that.
const MeetsFor = 5 * time.Second

// MaxBlob is how many bytes a blob may have: those of the longest link.
const MaxBlob = 1088 << 10

// Stats is how much a store keeps.
type Stats struct {
	Sessions int
	Blobs    int
	Bytes    int64 // of all heads, entries and blobs, and what each of them costs beside
	BlobRoom int64 // bytes that more blobs may take
	InMemory bool  // nothing of it outlives the process
}

// What a method returns if it cannot do what it is asked.
var (
	ErrNone     = errors.New("it is not kept here")
	ErrExists   = errors.New("another one is kept under this id")
	ErrConflict = errors.New("somebody else has appended in between")
	ErrLarge    = errors.New("it is too large to be kept")
	ErrFull     = errors.New("the server keeps as much as it can: try again later, or save the run as a file")
	ErrClosed   = errors.New("the store is closed")
	ErrAway     = errors.New("the store cannot be reached")
	ErrUnsure   = errors.New("the store does not answer: it may have been done, or not")
)

// Damage is the error of what is kept, but is not what it was: the disk has lost or
// changed some of it.
type Damage struct {
	Lost int // entries of a session that are lost, as far as can be told
}

func (d *Damage) Error() string {
	if d.Lost == 0 {
		return "what is kept of it is damaged"
	}
	return fmt.Sprintf("what is kept of it is damaged: %d entries are lost", d.Lost)
}

// perItem is what a head, an entry or a blob counts for beside its bytes: keys,
// indexes and the file's own order.
const perItem = 64
