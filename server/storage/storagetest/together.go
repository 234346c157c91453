package storagetest

import (
	"bytes"
	"errors"
	"fmt"

	"raftplay/server/storage"
)

// The stores that clauses can be about.
var (
	all    = func(Place) bool { return true }
	lasts  = func(p Place) bool { return p.Lasts }
	owned  = func(p Place) bool { return p.Lasts && !p.Shared }
	shared = func(p Place) bool { return p.Shared }
)

// three is a clause about a place that three servers use, which keep so many bytes together.
func three(most int64, check func(s []storage.Store) error) func(Place) error {
	return func(p Place) error {
		var stores []storage.Store
		var err error
		for range 3 {
			s, failed := p.Open(most)
			if err = errors.Join(err, failed); failed == nil {
				stores = append(stores, s)
			}
		}
		if err == nil {
			err = check(stores)
		}
		for _, s := range stores {
			err = errors.Join(err, s.Close())
		}
		return err
	}
}

// together are what must be true if several servers use one place.
var together = []Clause{
	{"two do not use one place", owned, func(p Place) error {
		s, err := p.Open(plenty)
		if err != nil {
			return err
		}
		defer s.Close()
		second, err := p.Open(plenty)
		if err == nil {
			return errors.Join(errors.New("it is opened twice"), second.Close())
		}
		return is(nil, s.Create("a", "", nil))
	}},
	{"what one server has kept all others have", shared, three(plenty, func(s []storage.Store) error {
		return first(
			is(nil, s[0].Create("a", "", []byte("head"))),
			is(storage.ErrExists, s[1].Create("a", "", []byte("head"))),
			is(nil, s[1].Append("a", 0, []byte("one"))),
			is(storage.ErrConflict, s[0].Append("a", 0, []byte("late"))),
			is(nil, s[2].Append("a", 1, []byte("two"))),
			holds(s[0], "a", "head", "one", "two"),
			is(nil, s[0].Put("b", []byte("blob"))),
			gives(s[1], "b", "blob"),
			counts(s[2], 1, 1),
			is(nil, s[2].Delete("a")),
			is(storage.ErrNone, s[0].Append("a", 2, nil)),
		)
	})},
	{"of many servers that append at one position exactly one wins", shared, three(plenty, func(s []storage.Store) error {
		if err := s[0].Create("a", "", nil); err != nil {
			return err
		}
		const rounds, rivals = 20, 12
		for round := range rounds {
			won := 0
			for _, err := range atOnce(rivals, func(i int) error { return s[i%len(s)].Append("a", round, []byte("the same")) }) {
				switch {
				case err == nil:
					won++
				case !errors.Is(err, storage.ErrConflict):
					return err
				}
			}
			if won != 1 {
				return fmt.Errorf("round %d: %d have won", round, won)
			}
		}
		return nil
	})},
	{"a store is never larger than it may be, however many servers write", shared, three(100_000, func(s []storage.Store) error {
		errs := atOnce(60, func(i int) error {
			id := fmt.Sprint("session ", i)
			err := s[i%3].Create(id, id, bytes.Repeat([]byte{'x'}, 2000))
			if err == nil {
				err = s[(i+1)%3].Append(id, 0, bytes.Repeat([]byte{'x'}, 2000))
			}
			if errors.Is(err, storage.ErrNone) { // it has made room
				err = nil
			}
			return errors.Join(err, fits(s[i%3], 100_000))
		})
		return errors.Join(errs...)
	})},
	{"servers hear which sessions others have changed", shared, three(plenty, func(s []storage.Store) error {
		heard := make(chan string, 100)
		if !s[0].Watch(func(id string) { heard <- id }) {
			return errors.New("it says that no other server can use it")
		}
		next := func(want string) error {
			if got := <-heard; got != want {
				return fmt.Errorf("it hears of %q, want %q", got, want)
			}
			return nil
		}
		return first(
			next(""), // whatever happened before
			is(nil, s[1].Create("a\x00", "", nil)),
			is(nil, s[1].Append("a\x00", 0, nil)),
			next("a\x00"),
			is(nil, s[0].Append("a\x00", 1, nil)), // its own
			is(nil, s[2].Delete("a\x00")),
			next("a\x00"),
			is(nil, s[0].Tell("mine")),
			is(nil, s[2].Tell("a word")),
			next("a word"),
		)
	})},
	{"servers meet, and know the latest of each other", shared, three(plenty, func(s []storage.Store) error {
		return first(
			meets(s[0], "a", "zero"),
			meets(s[1], "b", "elsewhere"),
			meets(s[1], "a", "one", "zero"),
			meets(s[0], "a", "zero again", "one"),
			meets(s[2], "a", "", "one", "zero again"),
			counts(s[0], 0, 0),
		)
	})},
}
