// Package storagetest says, clause by clause, what a server relies on in a store,
// and checks it.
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

// Place is where a store is.
type Place struct {
	// Open opens the store. It keeps so many bytes.
	Open func(most int64) (storage.Store, error)
	// Lasts: what is kept is there again when the place is opened again.
	Lasts bool
	// Shared: several servers may use it at once.
	Shared bool
	// Spoil damages a session as a disk can, while the store is closed. Only for stores
	// that last.
	Spoil func(session string, harm Harm) error
}

// Harm is what a disk can do to a session.
type Harm string

// What is done to a session that has at least three entries.
const (
	FlippedBit  Harm = "one bit of its second entry is another"
	LostEntry   Harm = "its second entry is missing"
	LostTail    Harm = "its last two entries are missing"
	StaleRecord Harm = "what is known of it is as it was before the last entry"
	LostRecord  Harm = "only its head and its entries are there"
	OtherHead   Harm = "one bit of its head is another"
	LostEntries Harm = "its head and its entries are missing"
)

// Clause is one thing that must be true of a store. Check gets a place where
// nothing is kept, and says what is not so.
type Clause struct {
	Name  string
	Of    func(Place) bool // which stores it is about
	Check func(Place) error
}

// Run checks all clauses. place returns a place where nothing is kept.
func Run(t *testing.T, place func(t *testing.T) Place) {
	for _, c := range slices.Concat(Clauses, together) {
		t.Run(strings.ReplaceAll(c.Name, " ", "_"), func(t *testing.T) {
			p := place(t)
			if !c.Of(p) {
				t.Skip("it is not about this store")
			}
			if err := c.Check(p); err != nil {
				t.Error(err)
			}
		})
	}
}

const plenty = 1 << 30

// with is a clause about a store that has room for everything.
func with(check func(storage.Store) error) func(Place) error { return sized(plenty, check) }

// sized is a clause about a store that keeps so many bytes.
func sized(most int64, check func(storage.Store) error) func(Place) error {
	return func(p Place) error {
		s, err := p.Open(most)
		if err != nil {
			return err
		}
		return errors.Join(check(s), s.Close())
	}
}

// Clauses are what must be true of a store that one server uses.
var Clauses = []Clause{
	{"a session has a head and entries in order", all, with(func(s storage.Store) error {
		return first(
			is(nil, s.Create("a", "", []byte("head"))),
			holds(s, "a", "head"),
			is(nil, s.Append("a", 0, []byte("one"))),
			is(nil, s.Append("a", 1, []byte("two"))),
			holds(s, "a", "head", "one", "two"),
		)
	})},
	{"heads and entries are any bytes, or none", all, with(func(s storage.Store) error {
		wild := "\x00\xff'; DROP TABLE sessions; --\u2028"
		return first(
			is(nil, s.Create(wild, "", nil)),
			is(nil, s.Append(wild, 0, []byte(wild))),
			is(nil, s.Append(wild, 1, nil)),
			holds(s, wild, "", wild, ""),
		)
	})},
	{"reading begins at a position", all, with(func(s storage.Store) error {
		if err := s.Create("a", "", nil); err != nil {
			return err
		}
		for i := range 600 { // more than a store may care to read in one go
			if err := s.Append("a", i, fmt.Append(nil, i)); err != nil {
				return err
			}
		}
		for _, from := range []int{0, 1, 500, 599, 600, 601} {
			_, entries, err := s.Read("a", from)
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
	{"a session is created once", all, with(func(s storage.Store) error {
		return first(
			is(nil, s.Create("a", "", []byte("head"))),
			is(storage.ErrExists, s.Create("a", "", []byte("other"))),
			is(storage.ErrExists, s.Create("a", "", []byte("head"))),
			holds(s, "a", "head"),
		)
	})},
	{"an entry is appended at the position that is expected, or not at all", all, with(func(s storage.Store) error {
		return first(
			is(nil, s.Create("a", "", nil)),
			is(storage.ErrConflict, s.Append("a", 1, []byte("early"))),
			is(storage.ErrConflict, s.Append("a", -1, []byte("before"))),
			is(nil, s.Append("a", 0, []byte("one"))),
			is(storage.ErrConflict, s.Append("a", 0, []byte("again"))),
			holds(s, "a", "", "one"),
		)
	})},
	{"of many who append at one position exactly one wins", all, with(func(s storage.Store) error {
		if err := s.Create("a", "", nil); err != nil {
			return err
		}
		const rounds, rivals = 20, 16
		for round := range rounds {
			errs := atOnce(rivals, func(i int) error { return s.Append("a", round, fmt.Append(nil, i)) })
			winner := -1
			for i, err := range errs {
				switch {
				case err == nil && winner < 0:
					winner = i
				case !errors.Is(err, storage.ErrConflict):
					return fmt.Errorf("round %d: %d and %d: %v", round, winner, i, err)
				}
			}
			_, entries, err := s.Read("a", round)
			if err != nil || winner < 0 || len(entries) != 1 || string(entries[0]) != fmt.Sprint(winner) {
				return fmt.Errorf("round %d: %d won and %q is kept: %v", round, winner, entries, err)
			}
		}
		return nil
	})},
	{"sessions do not mix, however many append at once", all, with(func(s storage.Store) error {
		const sessions, entries = 16, 20
		errs := atOnce(sessions, func(i int) error {
			id := fmt.Sprint("session ", i)
			err := s.Create(id, "", []byte(id))
			for k := 0; k < entries && err == nil; k++ {
				err = s.Append(id, k, fmt.Appendf(nil, "%d of %d", k, i))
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
			if err := holds(s, id, id, want...); err != nil {
				return err
			}
		}
		return nil
	})},
	{"what is read stays as it was", all, with(func(s storage.Store) error {
		head, entry, blob := []byte("head"), []byte("entry"), []byte("blob")
		err := first(is(nil, s.Create("a", "", head)), is(nil, s.Append("a", 0, entry)), is(nil, s.Put("b", blob)))
		for _, ours := range [][]byte{head, entry, blob} {
			clear(ours)
		}
		got, _ := s.Get("b")
		clear(got)
		return first(err, holds(s, "a", "head", "entry"), gives(s, "b", "blob"))
	})},
	{"there is nothing under other ids", all, with(func(s storage.Store) error {
		_, _, read := s.Read("a", 0)
		_, got := s.Get("a")
		return first(
			is(storage.ErrNone, read),
			is(storage.ErrNone, got),
			is(storage.ErrNone, s.Append("a", 0, nil)),
			is(nil, s.Touch("a")),
			is(nil, s.Delete("a")),
			counts(s, 0, 0),
		)
	})},
	{"a session that was deleted is gone, with its entries", all, with(func(s storage.Store) error {
		return first(
			is(nil, s.Create("a", "", []byte("head"))),
			is(nil, s.Append("a", 0, []byte("one"))),
			is(nil, s.Create("b", "", []byte("other"))),
			is(nil, s.Delete("a")),
			is(storage.ErrNone, s.Append("a", 1, nil)),
			is(nil, s.Create("a", "", []byte("new"))),
			holds(s, "a", "new"),
			holds(s, "b", "other"),
		)
	})},
	{"what is rewritten is as if it had always been so, and one entry more", all, with(func(s storage.Store) error {
		entries := func(texts ...string) (out [][]byte) {
			for _, text := range texts {
				out = append(out, []byte(text))
			}
			return out
		}
		err := first(
			is(storage.ErrNone, s.Rewrite("a", entries("one"))),
			is(nil, s.Create("a", "", []byte("head"))),
			is(storage.ErrConflict, s.Rewrite("a", nil)),
			is(nil, s.Rewrite("a", entries("one"))),
			is(nil, s.Append("a", 1, []byte("two, which is long"))),
			is(storage.ErrConflict, s.Rewrite("a", entries("1", "2"))),
			is(storage.ErrConflict, s.Rewrite("a", entries("1", "2", "3", "4"))),
			holds(s, "a", "head", "one", "two, which is long"),
			is(nil, s.Rewrite("a", entries("1", "", "three"))),
			is(nil, s.Append("a", 3, []byte("four"))),
			holds(s, "a", "head", "1", "", "three", "four"),
			is(nil, s.Create("b", "", []byte("head"))),
		)
		for i, text := range []string{"1", "", "three", "four"} {
			err = first(err, is(nil, s.Append("b", i, []byte(text))))
		}
		both, _ := s.Stats()
		err = first(err, is(nil, s.Delete("b")))
		if one, _ := s.Stats(); err == nil && both.Bytes != 2*one.Bytes {
			err = fmt.Errorf("it takes %d bytes, and the same that was never rewritten %d", one.Bytes, both.Bytes-one.Bytes)
		}
		return err
	})},
	{"who reads while a session is rewritten reads it as it was, or as it is", all, with(func(s storage.Store) error {
		const long = 520 // more than a store may care to read in one go
		if err := s.Create("a", "", nil); err != nil {
			return err
		}
		for at := range long {
			if err := s.Append("a", at, []byte("0")); err != nil {
				return err
			}
		}
		return errors.Join(atOnce(4, func(i int) error {
			for round := range 5 {
				if i == 0 {
					entries := slices.Repeat([][]byte{fmt.Append(nil, round)}, long+round+1)
					if err := s.Rewrite("a", entries); err != nil {
						return err
					}
				}
				_, entries, err := s.Read("a", 0)
				if err != nil || len(entries) < long || !bytes.Equal(entries[0], entries[len(entries)-1]) {
					return fmt.Errorf("%d entries, from %s to %s: %w", len(entries), entries[0], entries[len(entries)-1], err)
				}
			}
			return nil
		})...)
	})},
	{"a blob never changes", all, with(func(s storage.Store) error {
		return first(
			is(nil, s.Put("a", []byte("blob"))),
			is(nil, s.Put("a", []byte("blob"))),
			is(storage.ErrExists, s.Put("a", []byte("other"))),
			is(nil, s.Put("none", nil)),
			gives(s, "a", "blob"),
			gives(s, "none", ""),
			counts(s, 0, 2),
		)
	})},
	{"a blob has a size", all, with(func(s storage.Store) error {
		most := strings.Repeat("x", storage.MaxBlob)
		return first(
			is(storage.ErrLarge, s.Put("a", []byte(most+"x"))),
			is(nil, s.Put("a", []byte(most))),
			gives(s, "a", most),
		)
	})},
	{"a store that is full of blobs takes no more, and drops none", all, sized(100_000, func(s storage.Store) error {
		kept := 0
		for s.Put(fmt.Sprint(kept), bytes.Repeat([]byte{'x'}, 5000)) == nil {
			if kept++; kept > 100 {
				return errors.New("it is never full")
			}
		}
		if kept < 5 {
			return fmt.Errorf("it is full with %d blobs of 5000 bytes, half of the store", kept)
		}
		_, pruned := s.Prune(0)
		return first(
			is(storage.ErrFull, s.Put("another", bytes.Repeat([]byte{'x'}, 5000))),
			is(nil, s.Put("0", bytes.Repeat([]byte{'x'}, 5000))),
			is(nil, s.Create("a", "", bytes.Repeat([]byte{'x'}, 5000))),
			pruned,
			counts(s, 1, kept),
		)
	})},
	{"sessions unused for long are pruned, and nothing else", all, with(func(s storage.Store) error {
		if err := first(is(nil, s.Create("a", "", nil)), is(nil, s.Put("a", nil))); err != nil {
			return err
		}
		return first(
			prunes(s, time.Hour, 0),
			prunes(s, 0, 1),
			is(storage.ErrNone, s.Append("a", 0, nil)),
			gives(s, "a", ""),
			counts(s, 0, 1),
		)
	})},
	{"a store is never larger than it may be: what was unused longest makes room", all, sized(100_000, func(s storage.Store) error {
		for i := range 30 {
			id := fmt.Sprint(i)
			if err := first(is(nil, s.Create(id, id, bytes.Repeat([]byte{'x'}, 4000))), is(nil, s.Touch()), is(nil, s.Touch("none", "0", "2")), fits(s, 100_000)); err != nil {
				return err
			}
		}
		gone := 0
		for i := range 30 {
			_, _, err := s.Read(fmt.Sprint(i), 0)
			if err != nil {
				gone++
			}
			if kept := i == 0 || i == 2 || i >= 2+gone; kept != (err == nil) {
				return fmt.Errorf("session %d of 30 when %d are gone: %v", i, gone, err)
			}
		}
		if gone < 6 || gone > 10 {
			return fmt.Errorf("%d sessions of 30 are gone that were a quarter too large together", gone)
		}
		return first(prunes(s, time.Hour, gone), counts(s, 30-gone, 0), fits(s, 100_000))
	})},
	{"a blob takes the room of sessions", all, sized(100_000, func(s storage.Store) error {
		for i := range 30 {
			if err := s.Create(fmt.Sprint(i), "", bytes.Repeat([]byte{'x'}, 4000)); err != nil {
				return err
			}
		}
		return first(is(nil, s.Put("a", bytes.Repeat([]byte{'x'}, 40_000))), fits(s, 100_000), gives(s, "a", strings.Repeat("x", 40_000)))
	})},
	{"who fills a store loses by it, and nobody else", all, sized(1_000_000, func(s storage.Store) error {
		const hall = 30 // sessions of one address
		for i := range hall {
			if err := s.Create(fmt.Sprint("hall ", i), "hall", bytes.Repeat([]byte{'x'}, 900)); err != nil {
				return err
			}
		}
		for i := range 10 {
			id := fmt.Sprint("vandal ", i)
			err := s.Create(id, "vandal", nil)
			for at := 0; at < 10 && err == nil; at++ {
				err = s.Append(id, at, bytes.Repeat([]byte{'x'}, 15_000))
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
		for i := range hall {
			if err := holds(s, fmt.Sprint("hall ", i), strings.Repeat("x", 900)); err != nil {
				return err
			}
		}
		return fits(s, 1_000_000)
	})},
	{"what is too large for the store takes nobody's room", all, sized(10_000, func(s storage.Store) error {
		return first(
			is(nil, s.Create("a", "", nil)),
			is(storage.ErrFull, s.Create("b", "", bytes.Repeat([]byte{'x'}, 10_000))),
			is(storage.ErrFull, s.Append("a", 0, bytes.Repeat([]byte{'x'}, 10_000))),
			holds(s, "a", ""),
		)
	})},
	{"a closed store does nothing", all, func(p Place) error {
		s, err := p.Open(plenty)
		if err != nil {
			return err
		}
		err = first(is(nil, s.Create("a", "", nil)), is(nil, s.Close()))
		_, _, read := s.Read("a", 0)
		_, got := s.Get("a")
		_, pruned := s.Prune(0)
		_, stats := s.Stats()
		return first(
			err,
			is(storage.ErrClosed, s.Create("b", "", nil)),
			is(storage.ErrClosed, s.Append("a", 0, nil)),
			is(storage.ErrClosed, s.Touch("a")),
			is(storage.ErrClosed, s.Delete("a")),
			is(storage.ErrClosed, s.Put("a", nil)),
			is(storage.ErrClosed, read), is(storage.ErrClosed, got), is(storage.ErrClosed, pruned), is(storage.ErrClosed, stats),
			is(storage.ErrClosed, s.Check(context.Background())),
			is(nil, s.Close()),
		)
	}},
	{"everything is there when the store is opened again", lasts, func(p Place) error {
		fill := func(s storage.Store) error {
			return first(
				is(nil, s.Create("old", "", bytes.Repeat([]byte{'x'}, 60_000))),
				is(nil, s.Create("a", "", []byte("head"))),
				is(nil, s.Append("a", 0, []byte("one"))),
				is(nil, s.Create("b", "", nil)),
				is(nil, s.Delete("b")),
				is(nil, s.Put("c", []byte("blob"))),
			)
		}
		look := func(s storage.Store) error {
			return first(
				holds(s, "a", "head", "one"),
				gives(s, "c", "blob"),
				counts(s, 2, 1),
				is(storage.ErrConflict, s.Append("a", 0, []byte("again"))),
				is(nil, s.Append("a", 1, []byte("two"))),
				holds(s, "a", "head", "one", "two"),
				is(storage.ErrExists, s.Put("c", []byte("other"))),
				is(nil, s.Check(context.Background())),
			)
		}
		small := func(s storage.Store) error { // sizes and the order of use are remembered
			return first(prunes(s, time.Hour, 1), holds(s, "a", "head", "one", "two"))
		}
		return first(with(fill)(p), with(look)(p), sized(50_000, small)(p))
	}},
	{"a damaged session is never taken for a whole one", lasts, func(p Place) error {
		for _, c := range []struct {
			harm Harm
			lost int
			left []string
		}{
			{FlippedBit, 3, []string{"one"}},
			{LostEntry, 3, []string{"one"}},
			{LostTail, 2, []string{"one", "two"}},
			{StaleRecord, 0, []string{"one", "two", "three", "four"}},
			{LostRecord, 0, []string{"one", "two", "three", "four"}},
			{OtherHead, 4, nil},
			{LostEntries, 4, nil},
		} {
			if err := damages(p, string(c.harm), c.harm, c.lost, c.left); err != nil {
				return fmt.Errorf("%s: %w", c.harm, err)
			}
		}
		return nil
	}},
}
