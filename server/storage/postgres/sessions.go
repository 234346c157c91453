package postgres

import (
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"

	"raftplay/server/storage"
)

// filled returns bytes that are not nil, which PostgreSQL would take for NULL.
func filled(b []byte) []byte {
	if b == nil {
		return []byte{}
	}
	return b
}

// Create keeps a new session.
func (s *store) Create(id, holder string, head []byte) error {
	return s.do("create_session($1, $2, $3, $4, $5)", []byte(id), []byte(holder), filled(head), token(), s.most)
}

// Append adds an entry to a session.
func (s *store) Append(id string, at int, entry []byte) error {
	return s.do("append($1, $2, $3, $4, $5)", []byte(id), at, filled(entry), token(), s.most)
}

// Rewrite puts other entries in the place of a session's, and adds one.
func (s *store) Rewrite(id string, entries [][]byte) error {
	texts := make([][]byte, len(entries))
	for i, entry := range entries {
		texts[i] = filled(entry)
	}
	return s.do("rewrite($1, $2, $3, $4)", []byte(id), texts, token(), s.most)
}

// Touch notes that sessions are used.
func (s *store) Touch(ids ...string) error {
	used := make([][]byte, len(ids))
	for i, id := range ids {
		used[i] = []byte(id)
	}
	return s.do("touch($1)", used)
}

// Delete removes a session.
func (s *store) Delete(id string) error { return s.do("delete_session($1)", []byte(id)) }

// Put keeps a blob for good.
func (s *store) Put(id string, blob []byte) error {
	if len(blob) > storage.MaxBlob {
		return storage.ErrLarge
	}
	return s.do("put($1, $2, $3)", []byte(id), filled(blob), s.most)
}

// Get returns a blob.
func (s *store) Get(id string) (blob []byte, err error) {
	var whole bool
	err = s.look(func(ctx context.Context) error {
		return s.pool.QueryRow(ctx, "SELECT blob, sum = raftplay.chain('', id, 0, blob) FROM raftplay.blobs WHERE id = $1", []byte(id)).Scan(&blob, &whole)
	})
	switch {
	case errors.Is(err, pgx.ErrNoRows):
		return nil, storage.ErrNone
	case err == nil && !whole:
		return nil, &storage.Damage{}
	}
	return blob, damageOr(err)
}

// Prune removes sessions that were not used for long, and those that are too many for a store that has become smaller.
func (s *store) Prune(unused time.Duration) (int, error) {
	for more := "more"; more != ""; {
		var err error
		if more, err = s.ask("prune($1, $2)", unused.Microseconds(), s.most); err != nil {
			return 0, err
		}
	}
	if _, err := s.ask("forget($1)", storage.MeetsFor.Microseconds()); err != nil {
		return 0, err
	}
	removed, err := s.ask("removed()")
	if err != nil {
		return 0, err
	}
	return strconv.Atoi(removed)
}

// Stats tells how much is kept.
func (s *store) Stats() (stats storage.Stats, err error) {
	var blobs int64
	err = s.look(func(ctx context.Context) error {
		return s.pool.QueryRow(ctx, "SELECT sessions, blobs, session_bytes + blob_bytes, blob_bytes FROM raftplay.store").
			Scan(&stats.Sessions, &stats.Blobs, &stats.Bytes, &blobs)
	})
	stats.BlobRoom = s.most/2 - blobs
	return stats, damageOr(err)
}
