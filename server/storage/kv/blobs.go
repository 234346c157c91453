package kv

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"slices"
	"strings"

	"raftplay/server/storage"
)

// freeBlobBytes returns the capacity that remains for blobs, which may use half of the total.
func (tx *transaction) freeBlobBytes() int64 { return max(0, tx.maxBytes/2-tx.totals.BlobBytes) }

// loadBlob returns a blob, ErrNotFound or a [storage.CorruptionError].
func (tx *transaction) loadBlob(id string) (value, error) {
	items := tx.scan(key(blobTable, id))
	if len(items) == 0 {
		return value{}, storage.ErrNotFound
	}
	v := decodeValue(items[0])
	if v.sum != storage.BlobChecksum(id, v.data) {
		return v, &storage.CorruptionError{}
	}
	return v, nil
}

// Put implements [storage.Store]. It replaces a corrupt copy of the blob, and evicts sessions if it needs their space.
func (s *store) Put(id string, blob []byte) error {
	if len(blob) > storage.MaxBlobBytes {
		return storage.ErrTooLarge
	}

	return s.transact(func(tx *transaction) error {
		stored, err := tx.loadBlob(id)
		switch {
		case err == nil && bytes.Equal(stored.data, blob):
			return nil // Storing the same blob again succeeds.
		case err == nil:
			return storage.ErrExists
		case err != storage.ErrNotFound: // Replace the corrupt copy.
			tx.totals.Blobs--
			tx.totals.BlobBytes -= stored.size()
		}

		v := value{sum: storage.BlobChecksum(id, blob), data: blob}
		if v.size() > tx.freeBlobBytes() {
			return storage.ErrFull
		}

		tx.put(key(blobTable, id), v.encode())
		tx.totals.Blobs++
		tx.totals.BlobBytes += v.size()
		return tx.enforceCapacity(nil) // No session is being written, so none needs to be spared.
	})
}

// Get implements [storage.Store].
func (s *store) Get(id string) ([]byte, error) {
	var v value
	err := s.transact(func(tx *transaction) (err error) {
		v, err = tx.loadBlob(id)
		return err
	})
	if err != nil {
		return nil, err
	}
	return v.data, nil
}

// DeleteBlob implements [storage.Store].
func (s *store) DeleteBlob(id string) error {
	return s.transact(func(tx *transaction) error {
		stored, err := tx.loadBlob(id)
		if err == storage.ErrNotFound {
			return nil
		}

		// Any other error means that the blob is corrupt, which does not prevent its deletion.
		tx.delete(key(blobTable, id))
		tx.totals.Blobs--
		tx.totals.BlobBytes -= stored.size()
		tx.putTotals()
		return nil
	})
}

// ListBlobs implements [storage.Store].
func (s *store) ListBlobs(limit int) (blobs []storage.BlobSize, err error) {
	err = s.transact(func(tx *transaction) error {
		blobs = nil // The transaction can run twice.
		for _, item := range tx.scan(blobTable) {
			id, _ := hex.DecodeString(strings.TrimPrefix(item.Key, blobTable)) // The store has encoded the ID itself.
			blobs = append(blobs, storage.BlobSize{ID: string(id), Bytes: int64(len(decodeValue(item).data))})
		}
		return nil
	})

	slices.SortStableFunc(blobs, func(a, b storage.BlobSize) int { return cmp.Compare(b.Bytes, a.Bytes) })
	return blobs[:min(limit, len(blobs))], err
}
