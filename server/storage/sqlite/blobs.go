package sqlite

import (
	"bytes"
	"errors"

	"raftplay/server/storage"
)

// Put implements [storage.Store].
func (s *store) Put(id string, blob []byte) error {
	if len(blob) > storage.MaxBlobBytes {
		return storage.ErrTooLarge
	}

	return s.submitJob(func() error {
		stored, err := s.readBlob(id)
		switch {
		case err == nil && bytes.Equal(stored, blob):
			return nil // Storing the same blob again succeeds.
		case err == nil:
			return storage.ErrExists
		case errors.As(err, new(*storage.CorruptionError)): // replace the corrupt copy
			if err := s.deleteBlob(id); err != nil {
				return err
			}
		case err != storage.ErrNotFound:
			return err
		}
		return s.addBlob(id, blob)
	})
}

// addBlob stores a blob under an unused ID, and evicts sessions if it needs their space.
func (s *store) addBlob(id string, blob []byte) error {
	size := int64(len(blob)) + itemOverhead
	blobCapacity := s.ledger.maxBytes / 2 // for all blobs together
	if s.usage.blobBytes+size > blobCapacity {
		return storage.ErrFull
	}
	const noExemptSession = ""
	if err := s.ensureCapacity(size, noExemptSession); err != nil {
		return err
	}

	if err := s.insertBlob(id, blob); err != nil {
		return err
	}
	s.guard.recordWrite(id, markBlob)
	s.usage.blobs++
	s.usage.blobBytes += size
	return nil
}

// DeleteBlob implements [storage.Store].
func (s *store) DeleteBlob(id string) error {
	return s.submitJob(func() error {
		if err := s.deleteBlob(id); err != nil && err != storage.ErrNotFound {
			return err
		}
		s.guard.recordWrite(id, markBlobRemoved)
		s.needsScrub = true
		return nil
	})
}

// ListBlobs implements [storage.Store].
func (s *store) ListBlobs(limit int) (blobs []storage.BlobSize, err error) {
	err = s.submitJob(func() error {
		blobs = nil // The job runs again if its batch fails.
		rows, err := s.query("SELECT id, length(blob) FROM blobs ORDER BY length(blob) DESC, id LIMIT ?", limit)
		if err != nil {
			return err
		}
		defer rows.Close()

		for rows.Next() {
			var b storage.BlobSize
			if err := rows.Scan(&b.ID, &b.Bytes); err != nil {
				return wrapScanError(err)
			}
			blobs = append(blobs, b)
		}
		return rows.Err()
	})
	return blobs, translateCorruption(err)
}

// deleteBlob deletes a blob and updates the usage. It returns ErrNotFound if the blob does not exist.
func (s *store) deleteBlob(id string) error {
	var bytes int64
	err := s.scanRow("DELETE FROM blobs WHERE id = ? RETURNING length(blob)", []any{id}, &bytes)
	if err == nil {
		s.usage.blobs--
		s.usage.blobBytes -= bytes + itemOverhead
	}
	return err
}

func (s *store) insertBlob(id string, blob []byte) error {
	_, err := s.execCached("INSERT INTO blobs (id, sum, blob) VALUES (?, ?, ?)",
		id, storage.BlobChecksum(id, blob), emptyIfNil(blob))
	return err
}

// Get implements [storage.Store].
func (s *store) Get(id string) (blob []byte, err error) {
	err = s.submitJob(func() error {
		blob, err = s.readBlob(id)
		return err
	})
	return blob, translateCorruption(err)
}

// readBlob returns a blob, ErrNotFound, or a [storage.CorruptionError] if the blob fails its checksum.
func (s *store) readBlob(id string) (blob []byte, err error) {
	var sum int64
	if err := s.scanRow("SELECT sum, blob FROM blobs WHERE id = ?", []any{id}, &sum, &blob); err != nil {
		return nil, err
	}
	if sum != storage.BlobChecksum(id, blob) {
		return nil, &storage.CorruptionError{}
	}
	return blob, nil
}
