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

// first returns the first error. What it is given has been done in order.
func first(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// is returns an error if got is not the error that is wanted.
func is(want, got error) error {
	if !errors.Is(got, want) {
		return fmt.Errorf("the error is %v, want %v", got, want)
	}
	return nil
}

func holds(s storage.Store, id, head string, entries ...string) error {
	gotHead, got, err := s.Read(id, 0)
	text := make([]string, len(got))
	for i, e := range got {
		text[i] = string(e)
	}
	if err != nil || string(gotHead) != head || strings.Join(text, "\n") != strings.Join(entries, "\n") || len(text) != len(entries) {
		return fmt.Errorf("session %q is %q with %q, want %q with %q: %v", id, gotHead, text, head, entries, err)
	}
	return nil
}

func gives(s storage.Store, id, want string) error {
	if got, err := s.Get(id); err != nil || string(got) != want {
		return fmt.Errorf("blob %q is %.50q, want %.50q: %v", id, got, want, err)
	}
	return nil
}

func counts(s storage.Store, sessions, blobs int) error {
	stats, err := s.Stats()
	if err != nil || stats.Sessions != sessions || stats.Blobs != blobs || (stats.Bytes > 0) != (sessions+blobs > 0) {
		return fmt.Errorf("the store says %+v, want %d sessions and %d blobs: %v", stats, sessions, blobs, err)
	}
	return nil
}

// meets returns an error unless a store that tells something finds what others have told.
func meets(s storage.Store, id, tells string, finds ...string) error {
	others, err := s.Meet(id, []byte(tells))
	got := make([]string, len(others))
	for i, told := range others {
		got[i] = string(told)
	}
	if slices.Sort(got); err != nil || !slices.Equal(got, finds) {
		return fmt.Errorf("of %s it finds %q, want %q: %v", id, got, finds, err)
	}
	return nil
}

// prunes returns an error unless so many sessions go that were unused for so long.
func prunes(s storage.Store, unused time.Duration, want int) error {
	if got, err := s.Prune(unused); err != nil || got != want {
		return fmt.Errorf("%d sessions are pruned, want %d: %v", got, want, err)
	}
	return nil
}

// fits returns an error if a store is larger than it may be.
func fits(s storage.Store, most int64) error {
	if stats, err := s.Stats(); err != nil || stats.Bytes > most {
		return fmt.Errorf("it keeps %d bytes, and may keep %d: %v", stats.Bytes, most, err)
	}
	return nil
}

// damages returns an error unless a store says of a session with four entries, to which
// harm is done, how many are lost, and gives those that are left. All others are whole.
func damages(p Place, id string, harm Harm, lost int, left []string) error {
	err := with(func(s storage.Store) error {
		errs := []error{s.Create(id, "", []byte("head")), s.Create(id+" not", "", []byte("head"))}
		for i, entry := range []string{"one", "two", "three", "four"} {
			errs = append(errs, s.Append(id, i, []byte(entry)))
		}
		return errors.Join(errs...)
	})(p)
	if err != nil {
		return err
	}
	if err := p.Spoil(id, harm); err != nil {
		return err
	}
	return with(func(s storage.Store) error {
		head, entries, err := s.Read(id, 0)
		var damage *storage.Damage
		if !errors.As(err, &damage) || damage.Lost != lost {
			return fmt.Errorf("it says %v, want that %d entries are lost", err, lost)
		}
		if (string(head) == "head") != (left != nil) || string(bytes.Join(entries, []byte(" "))) != strings.Join(left, " ") {
			return fmt.Errorf("%q with %q is left, want %q", head, entries, left)
		}
		return first(holds(s, id+" not", "head"), is(nil, s.Delete(id)), is(nil, s.Create(id, "", nil)), holds(s, id, ""))
	})(p)
}

// atOnce does something n times at once.
func atOnce(n int, do func(i int) error) []error {
	errs := make([]error, n)
	var wait sync.WaitGroup
	for i := range n {
		wait.Go(func() { errs[i] = do(i) })
	}
	wait.Wait()
	return errs
}
