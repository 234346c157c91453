package storagetest

import (
	"bytes"
	"errors"
	"fmt"

	"raftplay/server/storage"
)

// These predicates select the backends to which a case applies.
var (
	anyBackend   = func(Backend) bool { return true }
	isPersistent = func(b Backend) bool { return b.Persistent }
	isExclusive  = func(b Backend) bool { return b.Persistent && !b.Shared }
	isShared     = func(b Backend) bool { return b.Shared }
)

// withThreeReplicas returns a check that runs on three stores that share a backend with a total
// capacity of maxBytes.
func withThreeReplicas(maxBytes int64, check func(s []storage.Store) error) func(Backend) error {
	return func(b Backend) error {
		var stores []storage.Store
		var err error
		for range 3 {
			s, openErr := b.Open(maxBytes)
			err = errors.Join(err, openErr)
			if openErr == nil {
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

// replicaCases lists the requirements for several servers that open the same backend.
var replicaCases = []Case{
	{"an exclusive backend cannot be opened twice", isExclusive, func(b Backend) error {
		s, err := b.Open(ampleCapacity)
		if err != nil {
			return err
		}
		defer s.Close()
		second, err := b.Open(ampleCapacity)
		if err == nil {
			return errors.Join(errors.New("the second Open succeeded"), second.Close())
		}
		return expectErr(nil, s.Create("a", "", nil))
	}},
	{"writes are visible to all replicas", isShared, withThreeReplicas(ampleCapacity, func(s []storage.Store) error {
		return firstError(
			expectErr(nil, s[0].Create("a", "", []byte("head"))),
			expectErr(storage.ErrExists, s[1].Create("a", "", []byte("head"))),
			expectErr(nil, s[1].Append("a", storage.At(0), []byte("one"))),
			expectErr(storage.ErrConflict, s[0].Append("a", storage.At(0), []byte("late"))),
			expectErr(nil, s[2].Append("a", storage.At(1), []byte("two"))),
			expectSession(s[0], "a", "head", "one", "two"),
			expectErr(nil, s[0].Put("b", []byte("blob"))),
			expectBlob(s[1], "b", "blob"),
			expectCounts(s[2], 1, 1),
			expectErr(nil, s[2].Delete("a")),
			expectErr(storage.ErrNotFound, s[0].Append("a", storage.At(2), nil)),
		)
	})},
	{"exactly one replica's append at an index succeeds", isShared,
		withThreeReplicas(ampleCapacity, func(s []storage.Store) error {
			if err := s[0].Create("a", "", nil); err != nil {
				return err
			}
			const rounds, writers = 20, 12
			for round := range rounds {
				won := 0
				errs := runConcurrently(writers, func(i int) error {
					return s[i%len(s)].Append("a", storage.At(round), []byte("the same"))
				})
				for _, err := range errs {
					switch {
					case err == nil:
						won++
					case !errors.Is(err, storage.ErrConflict):
						return err
					}
				}
				if won != 1 {
					return fmt.Errorf("round %d: %d appends succeeded, want 1", round, won)
				}
			}
			return nil
		})},
	{"concurrent replicas never exceed the capacity", isShared,
		withThreeReplicas(100_000, func(s []storage.Store) error {
			errs := runConcurrently(60, func(i int) error {
				id := fmt.Sprint("session ", i)
				err := s[i%3].Create(id, id, bytes.Repeat([]byte{'x'}, 2000))
				if err == nil {
					err = s[(i+1)%3].Append(id, storage.At(0), bytes.Repeat([]byte{'x'}, 2000))
				}
				if errors.Is(err, storage.ErrNotFound) { // the session has already been evicted
					err = nil
				}
				return errors.Join(err, expectWithinCapacity(s[i%3], 100_000))
			})
			return errors.Join(errs...)
		})},
	{"replicas are notified of other replicas' changes", isShared,
		withThreeReplicas(ampleCapacity, func(s []storage.Store) error {
			notifications := make(chan string, 100)
			if !s[0].Watch(func(id string) { notifications <- id }) {
				return errors.New("Watch returned false for a shared backend")
			}
			expectNotification := func(want string) error {
				if got := <-notifications; got != want {
					return fmt.Errorf("got a notification for %q, want %q", got, want)
				}
				return nil
			}
			return firstError(
				expectNotification(""), // the initial notification covers any earlier changes
				expectErr(nil, s[1].Create("a\x00", "", nil)),
				expectErr(nil, s[1].Append("a\x00", storage.At(0), nil)),
				expectNotification("a\x00"),
				expectErr(nil, s[0].Append("a\x00", storage.At(1), nil)), // a replica is not notified of its own write
				expectErr(nil, s[2].Delete("a\x00")),
				expectNotification("a\x00"),
				expectErr(nil, s[2].Create("b", "", nil)),
				expectErr(nil, s[2].Append("b", storage.At(0), nil)),
				expectNotification("b"), // there was no further notification about the first session
			)
		})},
	{"every subscriber of a replica is notified", isShared,
		withThreeReplicas(ampleCapacity, func(s []storage.Store) error {
			first, second := make(chan string, 100), make(chan string, 100)
			for _, notifications := range []chan string{first, second} {
				s[0].Watch(func(id string) { notifications <- id })
				<-notifications // the initial notification
			}
			if err := firstError(s[1].Create("a", "", nil), s[1].Append("a", storage.At(0), nil)); err != nil {
				return err
			}
			if got := <-first + <-second; got != "aa" {
				return fmt.Errorf("the two subscribers were notified of %q, want \"a\" each", got)
			}
			return nil
		})},
	{"replicas see each other's latest presence record", isShared,
		withThreeReplicas(ampleCapacity, func(s []storage.Store) error {
			return firstError(
				expectPresence(s[0], "a", "zero"),
				expectPresence(s[1], "b", "elsewhere"),
				expectPresence(s[1], "a", "one", "zero"),
				expectPresence(s[0], "a", "zero again", "one"),
				expectPresence(s[2], "a", "", "one", "zero again"),
				expectCounts(s[0], 0, 0),
			)
		})},
}
