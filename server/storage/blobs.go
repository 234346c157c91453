package storage

import (
	"bytes"
	"errors"
)

// Put keeps a blob for good.
func (s *store) Put(id string, blob []byte) error {
	if len(blob) > MaxBlob {
		return ErrLarge
	}
	return s.do(func() error {
		switch kept, err := s.blob(id); {
		case err == nil && bytes.Equal(kept, blob):
			return nil
		case err == nil:
			return ErrExists
		case errors.As(err, new(*Damage)): // it is whole again
			if err := s.dropBlob(id); err != nil {
				return err
			}
		case err != ErrNone:
			return err
		}
		size := int64(len(blob)) + perItem
		if s.size.blobBytes+size > s.scales.most/2 {
			return ErrFull
		}
		if err := s.makeRoom(size, ""); err != nil {
			return err
		}
		if err := s.writeBlob(id, blob); err != nil {
			return err
		}
		s.recent.note(id, isBlob)
		s.size.blobs++
		s.size.blobBytes += size
		return nil
	})
}

func (s *store) dropBlob(id string) error {
	var bytes int64
	err := s.find("DELETE FROM blobs WHERE id = ? RETURNING length(blob)", []any{id}, &bytes)
	if err == nil {
		s.size.blobs--
		s.size.blobBytes -= bytes + perItem
	}
	return err
}

func (s *store) writeBlob(id string, blob []byte) error {
	_, err := s.change("INSERT INTO blobs (id, sum, blob) VALUES (?, ?, ?)", id, sumOf(0, id, 0, blob), filled(blob))
	return err
}

// Get returns a blob.
func (s *store) Get(id string) (blob []byte, err error) {
	err = s.do(func() error {
		blob, err = s.blob(id)
		return err
	})
	return blob, damageOr(err)
}

func (s *store) blob(id string) (blob []byte, err error) {
	var sum int64
	if err := s.find("SELECT sum, blob FROM blobs WHERE id = ?", []any{id}, &sum, &blob); err != nil {
		return nil, err
	}
	if sum != sumOf(0, id, 0, blob) {
		return nil, &Damage{}
	}
	return blob, nil
}
