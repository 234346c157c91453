package storagetest

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"raftplay/server/storage"
)

// firstError returns the first non-nil error. Go evaluates the arguments in order, so a call can
// list the steps of a test.
func firstError(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// expectErr returns an error unless got matches want. A nil want expects success.
func expectErr(want, got error) error {
	if !errors.Is(got, want) {
		return fmt.Errorf("got error %v, want %v", got, want)
	}
	return nil
}

// expectSession returns an error unless Read and ReadHead find exactly the given head and entries.
func expectSession(s storage.Store, id, head string, entries ...string) error {
	gotHead, got, err := s.Read(id, storage.At(0))
	text := make([]string, len(got))
	for i, e := range got {
		text[i] = string(e)
	}
	if err != nil || string(gotHead) != head || !slices.Equal(text, entries) {
		return fmt.Errorf("session %q has head %q and entries %q, want %q and %q: %v",
			id, gotHead, text, head, entries, err)
	}
	return expectHead(s, id, head)
}

func expectHead(s storage.Store, id, want string) error {
	if head, err := s.ReadHead(id); err != nil || string(head) != want {
		return fmt.Errorf("ReadHead(%q) returned %q, want %q: %v", id, head, want, err)
	}
	return nil
}

func expectNoHead(s storage.Store, id string) error {
	_, err := s.ReadHead(id)
	return expectErr(storage.ErrNotFound, err)
}

func expectBlob(s storage.Store, id, want string) error {
	if got, err := s.Get(id); err != nil || string(got) != want {
		return fmt.Errorf("blob %q is %.50q, want %.50q: %v", id, got, want, err)
	}
	return nil
}

// expectCounts returns an error unless Stats reports the given counts, and a size of 0 exactly if both are 0.
func expectCounts(s storage.Store, sessions, blobs int) error {
	stats, err := s.Stats()
	countsMatch := stats.Sessions == sessions && stats.Blobs == blobs
	sizeIsPlausible := (stats.Bytes > 0) == (sessions+blobs > 0)
	if err != nil || !countsMatch || !sizeIsPlausible {
		return fmt.Errorf("Stats() = %+v, want %d sessions and %d blobs: %v", stats, sessions, blobs, err)
	}
	return nil
}

// expectPresence publishes data under id, and returns an error unless the records of the other
// replicas equal want, which must be sorted.
func expectPresence(s storage.Store, id, data string, want ...string) error {
	others, err := s.ExchangePresence(id, []byte(data))
	got := make([]string, len(others))
	for i, record := range others {
		got[i] = string(record)
	}
	slices.Sort(got)
	if err != nil || !slices.Equal(got, want) {
		return fmt.Errorf("presence records for %s are %q, want %q: %v", id, got, want, err)
	}
	return nil
}

// expectPruned returns an error unless Prune(maxIdle) reports want sessions.
func expectPruned(s storage.Store, maxIdle time.Duration, want int) error {
	if got, err := s.Prune(maxIdle); err != nil || got != want {
		return fmt.Errorf("the store pruned %d sessions, want %d: %v", got, want, err)
	}
	return nil
}

// expectWithinCapacity returns an error if the store uses more than maxBytes.
func expectWithinCapacity(s storage.Store, maxBytes int64) error {
	if stats, err := s.Stats(); err != nil || stats.Bytes > maxBytes {
		return fmt.Errorf("the store uses %d bytes, want at most %d: %v", stats.Bytes, maxBytes, err)
	}
	return nil
}

// expectCorruptionDetected creates a session with four entries and corrupts it. It then verifies
// that Read returns the intact entries, that Read reports the number of missing entries given by
// lost, and that a second session is unaffected. A nil intact means that the session's head is lost
// too.
func expectCorruptionDetected(b Backend, id string, kind Corruption, lost int, intact []string) error {
	controlID := id + " control"
	fill := withStore(func(s storage.Store) error {
		errs := []error{s.Create(id, "", []byte("head")), s.Create(controlID, "", []byte("head"))}
		for i, entry := range []string{"one", "two", "three", "four"} {
			errs = append(errs, s.Append(id, storage.At(i), []byte(entry)))
		}
		return errors.Join(errs...)
	})
	if err := fill(b); err != nil {
		return err
	}

	if err := b.Corrupt(id, kind); err != nil {
		return err
	}

	verify := withStore(func(s storage.Store) error {
		if err := expectIntactPrefix(s, id, lost, intact); err != nil {
			return err
		}
		return firstError(
			expectHeadAfterCorruption(s, id, intact != nil),
			expectSession(s, controlID, "head"),
			// The corrupt session can be deleted, and its ID can be used again.
			expectErr(nil, s.Delete(id)),
			expectErr(nil, s.Create(id, "", nil)),
			expectSession(s, id, ""),
		)
	})
	return verify(b)
}

// expectIntactPrefix returns an error unless Read reports lost entries, and returns the head "head" and the entries
// intact. A nil intact means that the head is lost too.
func expectIntactPrefix(s storage.Store, id string, lost int, intact []string) error {
	head, entries, err := s.Read(id, storage.At(0))
	var corruption *storage.CorruptionError
	if !errors.As(err, &corruption) || corruption.LostEntries != lost {
		return fmt.Errorf("the read returned %v, want a CorruptionError with %d lost entries", err, lost)
	}

	gotHead := string(head) == "head"
	wantHead := intact != nil
	entriesMatch := string(bytes.Join(entries, []byte(" "))) == strings.Join(intact, " ")
	if gotHead != wantHead || !entriesMatch {
		return fmt.Errorf("the read returned head %q and entries %q, want entries %q", head, entries, intact)
	}
	return nil
}

// expectHeadAfterCorruption checks that ReadHead returns "head" if isIntact is true, and otherwise reports corruption.
func expectHeadAfterCorruption(s storage.Store, id string, isIntact bool) error {
	if isIntact {
		return expectHead(s, id, "head")
	}
	head, err := s.ReadHead(id)
	if head != nil || !errors.As(err, new(*storage.CorruptionError)) {
		return fmt.Errorf("ReadHead returned %q and %v, want a CorruptionError", head, err)
	}
	return nil
}

// runConcurrently calls do(0) through do(n-1) in separate goroutines and returns their errors.
func runConcurrently(n int, do func(i int) error) []error {
	errs := make([]error, n)
	var wait sync.WaitGroup
	for i := range n {
		wait.Go(func() { errs[i] = do(i) })
	}
	wait.Wait()
	return errs
}
