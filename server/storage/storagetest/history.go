package storagetest

import (
	"errors"
	"fmt"

	"raftplay/server/storage"
)

// RollBack simulates a failover to a lagging standby, by discarding all but the first n entries of
// a session.
func RollBack(s storage.Store, id string, n int) error {
	head, entries, err := s.Read(id, storage.At(0))
	if err != nil {
		return err
	}
	err = errors.Join(s.Delete(id), s.Create(id, "", head))
	for i, entry := range entries[:n] {
		err = errors.Join(err, s.Append(id, storage.At(i), entry))
	}
	return err
}

// appendAll appends entries to the session "a" at the given position, which it advances.
func appendAll(s storage.Store, at *storage.Position, entries ...string) (err error) {
	for _, entry := range entries {
		err = errors.Join(err, s.Append("a", at, []byte(entry)))
	}
	return err
}

// readError returns the error of reading the session "a" from the given position, which it advances.
func readError(s storage.Store, from *storage.Position) error {
	_, _, err := s.Read("a", from)
	return err
}

// historyCases lists the requirements for a database that goes back in time.
var historyCases = []Case{
	{"a position from a lost history is rejected", anyBackend, withStore(func(s storage.Store) error {
		// The new history is shorter than, as long as, or longer than the lost history. Its third
		// entry is the same in both, so only a chained checksum tells them apart.
		newEntries := []string{"one", "other", "three", "four"}
		for length := 1; length <= len(newEntries); length++ {
			var common, lost storage.Position
			err := firstError(s.Delete("a"), s.Create("a", "", nil), appendAll(s, &common, "one"),
				appendAll(s, new(common), "two", "three"), readError(s, &lost),
				RollBack(s, "a", 1), appendAll(s, new(common), newEntries[1:length]...),
				expectErr(storage.ErrConflict, appendAll(s, &lost, "late")),
				expectErr(storage.ErrConflict, s.Rewrite("a", &lost, make([][]byte, 4))),
				expectErr(storage.ErrHistoryLost, readError(s, &lost)),
				expectSession(s, "a", "", newEntries[:length]...),
				readError(s, &common), appendAll(s, &common, "last"))
			if err != nil {
				return fmt.Errorf("with %d entries in the new history: %w", length, err)
			}
		}
		return nil
	})},
	{"a position covers the head", anyBackend, withStore(func(s storage.Store) error {
		var lost storage.Position
		return firstError(s.Create("a", "", []byte("head")), readError(s, &lost),
			s.Delete("a"), s.Create("a", "", []byte("other")),
			expectErr(storage.ErrConflict, appendAll(s, &lost, "one")),
			expectErr(storage.ErrHistoryLost, readError(s, &lost)))
	})},
	{"positions stay valid after rewrites", anyBackend, withStore(func(s storage.Store) error {
		var writer, reader storage.Position
		err := firstError(s.Create("a", "", nil), appendAll(s, &writer, "one", "two"), readError(s, &reader),
			s.Rewrite("a", &writer, [][]byte{nil, []byte("two"), []byte("three")}),
			s.Rewrite("a", &writer, make([][]byte, 4)),
			readError(s, &reader))
		if err == nil && reader != writer {
			err = fmt.Errorf("the reader is at %+v, but the writer is at %+v", reader, writer)
		}
		return firstError(err, appendAll(s, &reader, "five"))
	})},
}
