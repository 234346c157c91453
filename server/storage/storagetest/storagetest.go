// Package storagetest is the conformance suite for implementations of [storage.Store]. An
// implementation's tests describe it as a [Backend] and call [Run].
//
// The package also provides [SharedStore], which simulates a database shared by several replicas.
package storagetest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftplay/server/storage"
)

// Backend describes a storage location under test, such as a directory or a database.
type Backend struct {
	// Open opens the store with a capacity of maxBytes.
	Open func(maxBytes int64) (storage.Store, error)
	// Persistent is true if the data survives closing and reopening the store.
	Persistent bool
	// Shared is true if several replicas can open the store at once.
	Shared bool
	// Corrupt simulates disk corruption of a session while the store is closed. Only persistent
	// backends need it.
	Corrupt func(session string, kind Corruption) error
}

// Corruption is a kind of disk corruption that affects one session.
type Corruption string

// The Corruption constants describe damage to a test session that has four entries.
const (
	FlippedBit     Corruption = "a bit is flipped in the second entry"
	LostEntry      Corruption = "the second entry is missing"
	LostTail       Corruption = "the last two entries are missing"
	StaleRecord    Corruption = "the session record predates the last entry"
	LostRecord     Corruption = "the session record is missing"
	FlippedHeadBit Corruption = "a bit is flipped in the head"
	LostEntries    Corruption = "the head and all entries are missing"
)

// Case is one conformance requirement. Check receives an empty backend, and returns an error if the
// store violates the requirement.
type Case struct {
	Name      string
	AppliesTo func(Backend) bool // reports whether the requirement applies to a backend
	Check     func(Backend) error
}

// Run runs every conformance case as a subtest. newBackend must return an empty backend on each
// call.
func Run(t *testing.T, newBackend func(t *testing.T) Backend) {
	for _, c := range slices.Concat(Cases, spaceCases, historyCases, replicaCases) {
		t.Run(strings.ReplaceAll(c.Name, " ", "_"), func(t *testing.T) {
			b := newBackend(t)
			if !c.AppliesTo(b) {
				t.Skip("this case does not apply to the backend")
			}
			if err := c.Check(b); err != nil {
				t.Error(err)
			}
		})
	}
}

const ampleCapacity = 1 << 30

// withStore returns a check that runs on a store with ample capacity.
func withStore(check func(storage.Store) error) func(Backend) error {
	return withCapacity(ampleCapacity, check)
}

// withCapacity returns a check that runs on a store with a capacity of maxBytes.
func withCapacity(maxBytes int64, check func(storage.Store) error) func(Backend) error {
	return func(b Backend) error {
		s, err := b.Open(maxBytes)
		if err != nil {
			return err
		}
		return errors.Join(check(s), s.Close())
	}
}

// Cases lists the requirements for a store that a single server uses.
var Cases = []Case{
	{"a session has a head and entries in order", anyBackend, withStore(func(s storage.Store) error {
		return firstError(
			expectErr(nil, s.Create("a", "", []byte("head"))),
			expectSession(s, "a", "head"),
			expectErr(nil, s.Append("a", storage.At(0), []byte("one"))),
			expectErr(nil, s.Append("a", storage.At(1), []byte("two"))),
			expectSession(s, "a", "head", "one", "two"),
		)
	})},
	{"ReadHead finds only sessions that exist", anyBackend, withStore(func(s storage.Store) error {
		return firstError(
			expectNoHead(s, "a"),
			expectErr(nil, s.Create("a", "", []byte("head"))),
			expectErr(nil, s.Append("a", storage.At(0), []byte("one"))),
			expectHead(s, "a", "head"),
			expectErr(nil, s.Delete("a")),
			expectNoHead(s, "a"),
		)
	})},
	{"IDs, heads and entries may hold arbitrary bytes", anyBackend, withStore(func(s storage.Store) error {
		hostile := "\x00\xff'; DROP TABLE sessions; --\u2028"
		return firstError(
			expectErr(nil, s.Create(hostile, "", nil)),
			expectErr(nil, s.Append(hostile, storage.At(0), []byte(hostile))),
			expectErr(nil, s.Append(hostile, storage.At(1), nil)),
			expectSession(s, hostile, "", hostile, ""),
		)
	})},
	{"Read starts at the given index", anyBackend, withStore(func(s storage.Store) error {
		if err := s.Create("a", "", nil); err != nil {
			return err
		}
		for i := range 600 { // more entries than a store reads in one batch
			if err := s.Append("a", storage.At(i), fmt.Append(nil, i)); err != nil {
				return err
			}
		}
		for _, from := range []int{0, 1, 500, 599, 600, 601} {
			_, entries, err := s.Read("a", storage.At(from))
			if want := max(0, 600-from); err != nil || len(entries) != want {
				return fmt.Errorf("from %d: %d entries, want %d: %v", from, len(entries), want, err)
			}
			for i, e := range entries {
				if string(e) != fmt.Sprint(from+i) {
					return fmt.Errorf("from %d: entry %d is %q", from, i, e)
				}
			}
		}
		return nil
	})},
	{"Create rejects an existing ID", anyBackend, withStore(func(s storage.Store) error {
		return firstError(
			expectErr(nil, s.Create("a", "", []byte("head"))),
			expectErr(storage.ErrExists, s.Create("a", "", []byte("other"))),
			expectErr(storage.ErrExists, s.Create("a", "", []byte("head"))),
			expectSession(s, "a", "head"),
		)
	})},
	{"Append rejects a wrong index", anyBackend, withStore(func(s storage.Store) error {
		return firstError(
			expectErr(nil, s.Create("a", "", nil)),
			expectErr(storage.ErrConflict, s.Append("a", storage.At(1), []byte("early"))),
			expectErr(storage.ErrConflict, s.Append("a", storage.At(-1), []byte("before"))),
			expectErr(nil, s.Append("a", storage.At(0), []byte("one"))),
			expectErr(storage.ErrConflict, s.Append("a", storage.At(0), []byte("again"))),
			expectSession(s, "a", "", "one"),
		)
	})},
	{"exactly one concurrent append at an index succeeds", anyBackend, withStore(func(s storage.Store) error {
		if err := s.Create("a", "", nil); err != nil {
			return err
		}
		const rounds, writers = 20, 16
		for round := range rounds {
			errs := runConcurrently(writers, func(i int) error {
				return s.Append("a", storage.At(round), fmt.Append(nil, i))
			})
			winner := -1
			for i, err := range errs {
				switch {
				case err == nil && winner < 0:
					winner = i
				case !errors.Is(err, storage.ErrConflict):
					return fmt.Errorf(
						"round %d: the winner is writer %d, but writer %d returned %v instead of ErrConflict",
						round, winner, i, err)
				}
			}
			if winner < 0 {
				return fmt.Errorf("round %d: no writer won", round)
			}
			_, entries, err := s.Read("a", storage.At(round))
			if err != nil || len(entries) != 1 || string(entries[0]) != fmt.Sprint(winner) {
				return fmt.Errorf("round %d: writer %d won, but the stored entries are %q: %v",
					round, winner, entries, err)
			}
		}
		return nil
	})},
	{"concurrent sessions do not interfere", anyBackend, withStore(func(s storage.Store) error {
		const sessions, entries = 16, 20
		errs := runConcurrently(sessions, func(i int) error {
			id := fmt.Sprint("session ", i)
			err := s.Create(id, "", []byte(id))
			for k := 0; k < entries && err == nil; k++ {
				err = s.Append(id, storage.At(k), fmt.Appendf(nil, "%d of %d", k, i))
			}
			return err
		})
		if err := errors.Join(errs...); err != nil {
			return err
		}
		for i := range sessions {
			var want []string
			for k := range entries {
				want = append(want, fmt.Sprintf("%d of %d", k, i))
			}
			id := fmt.Sprint("session ", i)
			if err := expectSession(s, id, id, want...); err != nil {
				return err
			}
		}
		return nil
	})},
	{"the store does not alias the caller's buffers", anyBackend, withStore(func(s storage.Store) error {
		head, entry, blob := []byte("head"), []byte("entry"), []byte("blob")
		err := firstError(
			expectErr(nil, s.Create("a", "", head)),
			expectErr(nil, s.Append("a", storage.At(0), entry)),
			expectErr(nil, s.Put("b", blob)),
		)
		for _, buffer := range [][]byte{head, entry, blob} {
			clear(buffer)
		}
		got, _ := s.Get("b")
		clear(got)
		return firstError(err, expectSession(s, "a", "head", "entry"), expectBlob(s, "b", "blob"))
	})},
	{"unknown IDs are not found", anyBackend, withStore(func(s storage.Store) error {
		_, _, read := s.Read("a", storage.At(0))
		_, got := s.Get("a")
		return firstError(
			expectErr(storage.ErrNotFound, read),
			expectErr(storage.ErrNotFound, got),
			expectErr(storage.ErrNotFound, s.Append("a", storage.At(0), nil)),
			expectErr(nil, s.Touch("a")),
			expectErr(nil, s.Delete("a")),
			expectCounts(s, 0, 0),
		)
	})},
	{"Delete removes a session and its entries", anyBackend, withStore(func(s storage.Store) error {
		return firstError(
			expectErr(nil, s.Create("a", "", []byte("head"))),
			expectErr(nil, s.Append("a", storage.At(0), []byte("one"))),
			expectErr(nil, s.Create("b", "", []byte("other"))),
			expectErr(nil, s.Delete("a")),
			expectErr(storage.ErrNotFound, s.Append("a", storage.At(1), nil)),
			expectErr(nil, s.Create("a", "", []byte("new"))),
			expectSession(s, "a", "new"),
			expectSession(s, "b", "other"),
		)
	})},
	{"Rewrite replaces all entries and appends one", anyBackend, withStore(func(s storage.Store) error {
		entries := func(texts ...string) (out [][]byte) {
			for _, text := range texts {
				out = append(out, []byte(text))
			}
			return out
		}
		err := firstError(
			expectErr(storage.ErrNotFound, s.Rewrite("a", storage.At(0), entries("one"))),
			expectErr(nil, s.Create("a", "", []byte("head"))),
			expectErr(storage.ErrConflict, s.Rewrite("a", storage.At(0), nil)),
			expectErr(nil, s.Rewrite("a", storage.At(0), entries("one"))),
			expectErr(nil, s.Append("a", storage.At(1), []byte("two, which is long"))),
			expectErr(storage.ErrConflict, s.Rewrite("a", storage.At(1), entries("1", "2"))),
			expectErr(storage.ErrConflict, s.Rewrite("a", storage.At(3), entries("1", "2", "3", "4"))),
			expectSession(s, "a", "head", "one", "two, which is long"),
			expectErr(nil, s.Rewrite("a", storage.At(2), entries("1", "", "three"))),
			expectErr(nil, s.Append("a", storage.At(3), []byte("four"))),
			expectSession(s, "a", "head", "1", "", "three", "four"),
			expectErr(nil, s.Create("b", "", []byte("head"))),
		)
		for i, text := range []string{"1", "", "three", "four"} {
			err = firstError(err, expectErr(nil, s.Append("b", storage.At(i), []byte(text))))
		}
		both, _ := s.Stats()
		err = firstError(err, expectErr(nil, s.Delete("b")))
		if single, _ := s.Stats(); err == nil && both.Bytes != 2*single.Bytes {
			err = fmt.Errorf("the rewritten session uses %d bytes, but an identical appended session uses %d",
				single.Bytes, both.Bytes-single.Bytes)
		}
		return err
	})},
	{"Read never returns a partly rewritten session", anyBackend, withStore(func(s storage.Store) error {
		const long = 520 // more entries than a store reads in one batch
		if err := s.Create("a", "", nil); err != nil {
			return err
		}
		for at := range long {
			if err := s.Append("a", storage.At(at), []byte("0")); err != nil {
				return err
			}
		}
		return errors.Join(runConcurrently(4, func(i int) error {
			for round := range 5 {
				if i == 0 {
					entries := slices.Repeat([][]byte{fmt.Append(nil, round)}, long+round+1)
					if err := s.Rewrite("a", storage.At(long+round), entries); err != nil {
						return err
					}
				}
				_, entries, err := s.Read("a", storage.At(0))
				if err != nil || len(entries) < long || !bytes.Equal(entries[0], entries[len(entries)-1]) {
					return fmt.Errorf("the read returned %d entries, with first %s and last %s: %w",
						len(entries), entries[0], entries[len(entries)-1], err)
				}
			}
			return nil
		})...)
	})},
	{"blobs are immutable", anyBackend, withStore(func(s storage.Store) error {
		return firstError(
			expectErr(nil, s.Put("a", []byte("blob"))),
			expectErr(nil, s.Put("a", []byte("blob"))),
			expectErr(storage.ErrExists, s.Put("a", []byte("other"))),
			expectErr(nil, s.Put("none", nil)),
			expectBlob(s, "a", "blob"),
			expectBlob(s, "none", ""),
			expectCounts(s, 0, 2),
		)
	})},
	{"blobs have a size limit", anyBackend, withStore(func(s storage.Store) error {
		maxBytes := strings.Repeat("x", storage.MaxBlobBytes)
		return firstError(
			expectErr(storage.ErrTooLarge, s.Put("a", []byte(maxBytes+"x"))),
			expectErr(nil, s.Put("a", []byte(maxBytes))),
			expectBlob(s, "a", maxBytes),
		)
	})},
	{"a store full of blobs rejects new blobs and evicts none", anyBackend,
		withCapacity(100_000, func(s storage.Store) error {
			stored := 0
			for s.Put(fmt.Sprint(stored), bytes.Repeat([]byte{'x'}, 5000)) == nil {
				if stored++; stored > 100 {
					return errors.New("the store never reported that it was full")
				}
			}
			if stored < 5 {
				return fmt.Errorf("the store is full after %d blobs of 5000 bytes, want at least 5", stored)
			}
			_, pruned := s.Prune(0)
			return firstError(
				expectErr(storage.ErrFull, s.Put("another", bytes.Repeat([]byte{'x'}, 5000))),
				expectErr(nil, s.Put("0", bytes.Repeat([]byte{'x'}, 5000))),
				expectErr(nil, s.Create("a", "", bytes.Repeat([]byte{'x'}, 5000))),
				pruned,
				expectCounts(s, 1, stored),
			)
		})},
	{"a class survives pruning, and the runs before and after it expire", anyBackend,
		withStore(func(s storage.Store) error {
			return firstError(
				s.Create("older run", "stranger", nil),
				s.Create("class", storage.PinnedPrefix+"class", []byte("head")),
				s.Append("class", storage.At(0), []byte("grades")),
				s.Create("newer run", storage.PreferredPrefix+"class", nil),
				expectPruned(s, 0, 2),
				expectSession(s, "class", "head", "grades"),
				expectCounts(s, 1, 0),
			)
		})},
	{"Prune removes only idle sessions", anyBackend, withStore(func(s storage.Store) error {
		if err := firstError(expectErr(nil, s.Create("a", "", nil)), expectErr(nil, s.Put("a", nil))); err != nil {
			return err
		}
		return firstError(
			expectPruned(s, time.Hour, 0),
			expectPruned(s, 0, 1),
			expectErr(storage.ErrNotFound, s.Append("a", storage.At(0), nil)),
			expectBlob(s, "a", ""),
			expectCounts(s, 0, 1),
		)
	})},
	{"the least recently used sessions are evicted at capacity", anyBackend,
		withCapacity(100_000, func(s storage.Store) error {
			for i := range 30 {
				id := fmt.Sprint(i)
				err := firstError(expectErr(nil, s.Create(id, id, bytes.Repeat([]byte{'x'}, 4000))),
					expectErr(nil, s.Touch()), expectErr(nil, s.Touch("none", "0", "2")),
					expectWithinCapacity(s, 100_000))
				if err != nil {
					return err
				}
			}
			evicted := 0
			for i := range 30 {
				_, _, err := s.Read(fmt.Sprint(i), storage.At(0))
				if err != nil {
					evicted++
				}
				if stored := i == 0 || i == 2 || i >= 2+evicted; stored != (err == nil) {
					return fmt.Errorf(
						"session %d of 30 violates the eviction order after %d evictions: Read returned %v",
						i, evicted, err)
				}
			}
			if evicted < 6 || evicted > 10 {
				return fmt.Errorf("%d of 30 sessions were evicted, want 6 to 10", evicted)
			}
			return firstError(
				expectPruned(s, time.Hour, evicted),
				expectCounts(s, 30-evicted, 0),
				expectWithinCapacity(s, 100_000),
			)
		})},
	{"storing a blob evicts sessions", anyBackend, withCapacity(100_000, func(s storage.Store) error {
		for i := range 30 {
			if err := s.Create(fmt.Sprint(i), "", bytes.Repeat([]byte{'x'}, 4000)); err != nil {
				return err
			}
		}
		return firstError(expectErr(nil, s.Put("a", bytes.Repeat([]byte{'x'}, 40_000))),
			expectWithinCapacity(s, 100_000), expectBlob(s, "a", strings.Repeat("x", 40_000)))
	})},
	{"an owner that fills the store evicts only its own sessions", anyBackend,
		withCapacity(1_000_000, func(s storage.Store) error {
			const classroomSessions = 30 // sessions that share one owner
			for i := range classroomSessions {
				id := fmt.Sprint("classroom ", i)
				if err := s.Create(id, "classroom", bytes.Repeat([]byte{'x'}, 900)); err != nil {
					return err
				}
			}
			for i := range 10 {
				id := fmt.Sprint("attacker ", i)
				err := s.Create(id, "attacker", nil)
				for at := 0; at < 10 && err == nil; at++ {
					err = s.Append(id, storage.At(at), bytes.Repeat([]byte{'x'}, 15_000))
				}
				if err != nil && !errors.Is(err, storage.ErrFull) {
					return err
				}
			}
			for i := range 300 {
				if err := s.Create(fmt.Sprint("flood ", i), "flood", bytes.Repeat([]byte{'x'}, 5000)); err != nil {
					return err
				}
			}
			for i := range classroomSessions {
				if err := expectSession(s, fmt.Sprint("classroom ", i), strings.Repeat("x", 900)); err != nil {
					return err
				}
			}
			return expectWithinCapacity(s, 1_000_000)
		})},
	{"pinned sessions are never evicted and never fill the store", anyBackend,
		withCapacity(1_000_000, func(s storage.Store) error {
			data := bytes.Repeat([]byte{'x'}, 10_000)
			if err := s.Create("grades", storage.PinnedPrefix+"teacher", []byte("head")); err != nil {
				return err
			}
			for stranger := range 5 { // Each one takes all the pinned space that it can get.
				id := fmt.Sprint("stranger ", stranger)
				err := s.Create(id, storage.PinnedPrefix+id, nil)
				for at := storage.At(0); err == nil; {
					err = s.Append(id, at, data)
				}
				createErr := s.Create(id+" again", storage.PinnedPrefix+id, data)
				err = firstError(expectErr(storage.ErrFull, err), expectErr(storage.ErrFull, createErr))
				if err != nil {
					return err
				}
			}
			for i := range 100 { // No owner exceeds its share, so the least recently used session is evicted.
				_ = s.Put(fmt.Sprint(i), data) // Half of the blobs fit.
				if err := s.Create(fmt.Sprint(i), fmt.Sprint(i), data); err != nil {
					return err
				}
			}
			_, pruneErr := s.Prune(time.Hour)
			return firstError(pruneErr,
				expectErr(nil, s.Append("grades", storage.At(0), data)),
				expectSession(s, "grades", "head", string(data)),
				expectErr(storage.ErrConflict, s.Append("stranger 0", storage.At(0), nil)),
				expectWithinCapacity(s, 1_000_000),
				expectErr(storage.ErrFull, s.Create("large", "", bytes.Repeat(data, 20))),
				expectSession(s, "99", string(data)),
				expectErr(nil, s.Delete("stranger 0")),
				expectErr(nil, s.Create("new", storage.PinnedPrefix+"new", bytes.Repeat(data, 5))))
		})},
	{"only the pinned sessions are listed", anyBackend, withCapacity(1_000_000, func(s storage.Store) error {
		err := firstError(s.Create("older", storage.PinnedPrefix+"a", []byte("head")),
			s.Append("older", storage.At(0), []byte("entry")),
			s.Create("newer", storage.PinnedPrefix+"b", nil), s.Create("unpinned", "c", nil),
			s.Create("deleted", storage.PinnedPrefix+"d", nil), s.Delete("deleted"))
		pinned, listErr := s.ListPinned()
		if err := firstError(err, listErr); err != nil {
			return err
		}
		slices.SortFunc(pinned, func(a, b storage.PinnedSession) int { return int(b.Idle - a.Idle) })
		var got []string
		for _, p := range pinned {
			got = append(got, fmt.Sprint(p.ID, " ", p.Bytes))
		}
		if want := []string{"older 137", "newer 64"}; !slices.Equal(got, want) {
			return fmt.Errorf("the IDs and sizes are %q, from the longest idle time to the shortest; want %q",
				got, want)
		}
		return nil
	})},
	{"an oversized write evicts nothing", anyBackend, withCapacity(10_000, func(s storage.Store) error {
		return firstError(
			expectErr(nil, s.Create("a", "", nil)),
			expectErr(storage.ErrFull, s.Create("b", "", bytes.Repeat([]byte{'x'}, 10_000))),
			expectErr(storage.ErrFull, s.Append("a", storage.At(0), bytes.Repeat([]byte{'x'}, 10_000))),
			expectSession(s, "a", ""),
		)
	})},
	{"a closed store returns ErrClosed", anyBackend, func(b Backend) error {
		s, err := b.Open(ampleCapacity)
		if err != nil {
			return err
		}
		err = firstError(expectErr(nil, s.Create("a", "", nil)), expectErr(nil, s.Close()))
		_, _, read := s.Read("a", storage.At(0))
		_, got := s.Get("a")
		_, pruned := s.Prune(0)
		_, stats := s.Stats()
		return firstError(
			err,
			expectErr(storage.ErrClosed, s.Create("b", "", nil)),
			expectErr(storage.ErrClosed, s.Append("a", storage.At(0), nil)),
			expectErr(storage.ErrClosed, s.Touch("a")),
			expectErr(storage.ErrClosed, s.Delete("a")),
			expectErr(storage.ErrClosed, s.Put("a", nil)),
			expectErr(storage.ErrClosed, read),
			expectErr(storage.ErrClosed, got),
			expectErr(storage.ErrClosed, pruned),
			expectErr(storage.ErrClosed, stats),
			expectErr(storage.ErrClosed, s.Check(context.Background())),
			expectErr(nil, s.Close()),
		)
	}},
	{"data survives reopening", isPersistent, func(b Backend) error {
		fill := func(s storage.Store) error {
			return firstError(
				expectErr(nil, s.Create("old", "", bytes.Repeat([]byte{'x'}, 60_000))),
				expectErr(nil, s.Create("a", "", []byte("head"))),
				expectErr(nil, s.Append("a", storage.At(0), []byte("one"))),
				expectErr(nil, s.Create("b", "", nil)),
				expectErr(nil, s.Delete("b")),
				expectErr(nil, s.Put("c", []byte("blob"))),
			)
		}
		verify := func(s storage.Store) error {
			return firstError(
				expectSession(s, "a", "head", "one"),
				expectBlob(s, "c", "blob"),
				expectCounts(s, 2, 1),
				expectErr(storage.ErrConflict, s.Append("a", storage.At(0), []byte("again"))),
				expectErr(nil, s.Append("a", storage.At(1), []byte("two"))),
				expectSession(s, "a", "head", "one", "two"),
				expectErr(storage.ErrExists, s.Put("c", []byte("other"))),
				expectErr(nil, s.Check(context.Background())),
			)
		}
		small := func(s storage.Store) error { // reopening preserves sizes and last-used times
			return firstError(expectPruned(s, time.Hour, 1), expectSession(s, "a", "head", "one", "two"))
		}
		return firstError(withStore(fill)(b), withStore(verify)(b), withCapacity(50_000, small)(b))
	}},
	{"a corrupt session is never reported as intact", isPersistent, func(b Backend) error {
		for _, c := range []struct {
			kind   Corruption
			lost   int
			intact []string
		}{
			{FlippedBit, 3, []string{"one"}},
			{LostEntry, 3, []string{"one"}},
			{LostTail, 2, []string{"one", "two"}},
			{StaleRecord, 0, []string{"one", "two", "three", "four"}},
			{LostRecord, 0, []string{"one", "two", "three", "four"}},
			{FlippedHeadBit, 4, nil},
			{LostEntries, 4, nil},
		} {
			if err := expectCorruptionDetected(b, string(c.kind), c.kind, c.lost, c.intact); err != nil {
				return fmt.Errorf("%s: %w", c.kind, err)
			}
		}
		return nil
	}},
}
