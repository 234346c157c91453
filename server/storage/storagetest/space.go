package storagetest

import (
	"errors"
	"fmt"
	"slices"

	"raftplay/server/storage"
)

// spaceCases describe how a store frees space.
var spaceCases = []Case{
	{"preferred sessions are evicted last", anyBackend, withCapacity(100_000, checkPreferredEviction)},
	{"blobs can be listed and deleted", anyBackend, withStore(checkBlobDeletion)},
}

// checkPreferredEviction checks that a preferred session is evicted only after all ordinary ones. s must have a
// capacity of 100,000 bytes.
func checkPreferredEviction(s storage.Store) error {
	const preferred = storage.PreferredPrefix + "class"

	// The first session is the oldest, and its owner is the largest.
	if err := s.Create("first", preferred, make([]byte, 40_000)); err != nil {
		return err
	}

	// Ordinary sessions that add up to more than the capacity evict only each other.
	for i := range 50 {
		if err := s.Create(fmt.Sprint("flood", i), fmt.Sprint("stranger", i), make([]byte, 3000)); err != nil {
			return err
		}
	}
	if _, err := s.ReadHead("first"); err != nil {
		return fmt.Errorf("reading the preferred session after a flood: %w", err)
	}

	// The two preferred sessions do not fit together, so the first one is evicted after all.
	if err := s.Create("second", preferred, make([]byte, 70_000)); err != nil {
		return err
	}
	_, err := s.ReadHead("first")
	return expectErr(storage.ErrNotFound, err)
}

// checkBlobDeletion checks that ListBlobs starts with the largest blobs, and that DeleteBlob frees their space and
// ignores a blob that does not exist.
func checkBlobDeletion(s storage.Store) error {
	if err := errors.Join(s.Put("a", []byte("1")), s.Put("b", []byte("123")), s.Put("c", []byte("12"))); err != nil {
		return err
	}
	want := []storage.BlobSize{{ID: "b", Bytes: 3}, {ID: "c", Bytes: 2}}
	if got, err := s.ListBlobs(2); err != nil || !slices.Equal(got, want) {
		return fmt.Errorf("ListBlobs returned %v and the error %v, want %v", got, err, want)
	}

	if err := errors.Join(s.DeleteBlob("a"), s.DeleteBlob("b"), s.DeleteBlob("c"), s.DeleteBlob("c")); err != nil {
		return err
	}
	if stats, err := s.Stats(); err != nil || stats.Blobs != 0 || stats.Bytes != 0 {
		return fmt.Errorf("after deleting all blobs, Stats returned %+v and the error %v", stats, err)
	}
	_, err := s.Get("a")
	return expectErr(storage.ErrNotFound, err)
}
