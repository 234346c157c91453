package postgres

import (
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"

	"raftplay/server/storage"
)

// emptyIfNil replaces a nil slice with an empty slice, because the driver sends nil as NULL.
func emptyIfNil(b []byte) []byte {
	if b == nil {
		return []byte{}
	}
	return b
}

// Create implements [storage.Store].
func (s *store) Create(id, owner string, head []byte) error {
	return s.callWriteFunction("create_session($1, $2, $3, $4, $5)",
		[]byte(id), []byte(owner), emptyIfNil(head), newRequestToken(), s.maxBytes)
}

// Append implements [storage.Store].
func (s *store) Append(id string, at *storage.Position, entry []byte) error {
	return s.writeAfter(id, at, [][]byte{entry})
}

// Rewrite implements [storage.Store].
func (s *store) Rewrite(id string, at *storage.Position, entries [][]byte) error {
	if len(entries) != at.Index+1 {
		return storage.ErrConflict
	}
	return s.writeAfter(id, at, entries)
}

// writeAfter appends the last element of entries and advances at. Any other elements replace the
// session's existing entries.
func (s *store) writeAfter(id string, at *storage.Position, entries [][]byte) error {
	texts := make([][]byte, len(entries))
	for i, entry := range entries {
		texts[i] = emptyIfNil(entry)
	}

	// The result is either the status of a failure or the checksum of the new entry.
	result, err := s.callFunction("write_after($1, $2, $3, $4, $5, $6)",
		[]byte(id), at.Index, at.Checksum, texts, newRequestToken(), s.maxBytes)
	if err != nil {
		return err
	}
	if err := statusErrors[result]; err != nil {
		return err
	}
	*at = storage.Position{Index: at.Index + 1, Checksum: result}
	return nil
}

// Touch implements [storage.Store].
func (s *store) Touch(ids ...string) error {
	keys := make([][]byte, len(ids))
	for i, id := range ids {
		keys[i] = []byte(id)
	}
	return s.callWriteFunction("touch($1)", keys)
}

// Delete implements [storage.Store].
func (s *store) Delete(id string) error { return s.callWriteFunction("delete_session($1)", []byte(id)) }

// Put implements [storage.Store].
func (s *store) Put(id string, blob []byte) error {
	if len(blob) > storage.MaxBlobBytes {
		return storage.ErrTooLarge
	}
	return s.callWriteFunction("put_blob($1, $2, $3)", []byte(id), emptyIfNil(blob), s.maxBytes)
}

// Get implements [storage.Store].
func (s *store) Get(id string) (blob []byte, err error) {
	const query = "SELECT blob, sum = raftplay.chain_checksum('', id, 0, blob) FROM raftplay.blobs WHERE id = $1"
	var intact bool
	err = s.runLookup(func(ctx context.Context) error {
		return s.pool.QueryRow(ctx, query, []byte(id)).Scan(&blob, &intact)
	})
	switch {
	case errors.Is(err, pgx.ErrNoRows):
		return nil, storage.ErrNotFound
	case err == nil && !intact:
		return nil, &storage.CorruptionError{}
	}
	return blob, translateError(err)
}

// DeleteBlob implements [storage.Store].
func (s *store) DeleteBlob(id string) error {
	return s.callWriteFunction("delete_blob($1)", []byte(id))
}

// ListBlobs implements [storage.Store].
func (s *store) ListBlobs(limit int) (blobs []storage.BlobSize, err error) {
	const query = "SELECT encode(id, 'escape'), length(blob)::bigint FROM raftplay.blobs " +
		"ORDER BY length(blob) DESC, id LIMIT $1"
	err = s.runRead(func(ctx context.Context) error {
		rows, err := s.pool.Query(ctx, query, limit)
		if err == nil {
			blobs, err = pgx.CollectRows(rows, pgx.RowToStructByPos[storage.BlobSize])
		}
		return err
	})
	return blobs, translateError(err)
}

// Prune implements [storage.Store]. It also evicts sessions if the capacity has been lowered, and
// deletes expired presence records.
func (s *store) Prune(maxIdle time.Duration) (int, error) {
	// Each call removes one batch of sessions, and returns an empty status once none is left to remove.
	for {
		status, err := s.callFunction("prune($1, $2)", maxIdle.Microseconds(), s.maxBytes)
		if err != nil {
			return 0, err
		}
		if status == "" {
			break
		}
	}

	if _, err := s.callFunction("prune_presence($1)", storage.PresenceTTL.Microseconds()); err != nil {
		return 0, err
	}

	removed, err := s.callFunction("take_removed_count()")
	if err != nil {
		return 0, err
	}
	return strconv.Atoi(removed)
}

// Stats implements [storage.Store].
func (s *store) Stats() (stats storage.Stats, err error) {
	const query = "SELECT sessions, blobs, session_bytes + blob_bytes, blob_bytes FROM raftplay.store"
	err = s.runRead(func(ctx context.Context) error {
		return s.pool.QueryRow(ctx, query).Scan(&stats.Sessions, &stats.Blobs, &stats.Bytes, &stats.BlobBytes)
	})
	stats.FreeBlobBytes = s.maxBytes/2 - stats.BlobBytes // Blobs may use half of the capacity.
	return stats, translateError(err)
}
