package postgres

import (
	"bytes"
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"

	"raftplay/server/storage"
)

// runRead calls read with retries, or returns ErrClosed if the store is closed.
func (s *store) runRead(read func(context.Context) error) error {
	if s.lifetime.Err() != nil {
		return storage.ErrClosed
	}
	return s.withRetry(s.lifetime, read)
}

// runLookup is like runRead, for the first read of a session, a class or a short link. Anybody can cause such reads
// with random IDs, so together they use at most half of the connections. The rest serve writes and loaded sessions.
func (s *store) runLookup(read func(context.Context) error) error {
	return s.runRead(func(ctx context.Context) error {
		select {
		case s.lookups <- struct{}{}:
			defer func() { <-s.lookups }()
			return read(ctx)
		case <-ctx.Done():
			return ctx.Err()
		}
	})
}

// readSessionSQL selects a session's record joined with its entries from index $2 on. Each row
// reports whether the entry's checksum is valid, given the checksum in the previous row. The query
// always returns at least one row.
const readSessionSQL = `
SELECT s.entries, s.sum, e.entry_index, CASE WHEN e.entry_index >= $3 OR e.entry_index < 0 THEN e.entry END, e.sum,
	coalesce(encode(coalesce(e.first_sum, e.sum), 'hex'), ''),
	e.sum = raftplay.chain_checksum(lag(e.sum, 1, '') OVER (ORDER BY e.entry_index), e.session, e.entry_index, e.entry)
FROM (SELECT $1::bytea AS id) AS requested
LEFT JOIN raftplay.sessions AS s ON s.id = requested.id
LEFT JOIN raftplay.entries AS e ON e.session = requested.id AND e.entry_index >= $2
ORDER BY e.entry_index`

// Read implements [storage.Store].
func (s *store) Read(id string, from *storage.Position) (head []byte, entries [][]byte, err error) {
	run := s.runRead
	if from.Index == 0 { // This is the first read of a session, which any client can cause.
		run = s.runLookup
	}

	var r *sessionReader
	err = run(func(ctx context.Context) error {
		// Each attempt starts one entry early, because the checksum chain needs the preceding checksum.
		r = &sessionReader{from: from.Index, next: from.Index - 1, end: *from}
		rows, err := s.pool.Query(ctx, readSessionSQL, []byte(id), r.next, from.Index)
		if err != nil {
			return err
		}
		columns := []any{&r.recordedEntries, &r.recordedSum, &r.index, &r.entry, &r.sum, &r.firstSum, &r.sumValid}
		_, err = pgx.ForEachRow(rows, columns, r.addRow)
		return err
	})
	if err == nil {
		err = r.finalError()
	}

	// A corrupt session still yields its intact prefix, along with the error.
	isCorrupt := errors.As(err, new(*storage.CorruptionError))
	if err != nil && !isCorrupt {
		return nil, nil, translateError(err)
	}
	*from = r.end
	return r.head, r.entries, err
}

// readHeadSQL selects whether a session exists, its head, and whether the head is intact. It always returns one row.
const readHeadSQL = `
SELECT s.id IS NOT NULL OR e.session IS NOT NULL, e.entry,
	coalesce(e.sum = raftplay.chain_checksum('', e.session, e.entry_index, e.entry), false)
FROM (SELECT $1::bytea AS id) AS requested
LEFT JOIN raftplay.sessions AS s ON s.id = requested.id
LEFT JOIN raftplay.entries AS e ON e.session = requested.id AND e.entry_index = -1`

// ReadHead implements [storage.Store].
func (s *store) ReadHead(id string) (head []byte, err error) {
	var exists, isIntact bool
	err = s.runLookup(func(ctx context.Context) error {
		return s.pool.QueryRow(ctx, readHeadSQL, []byte(id)).Scan(&exists, &head, &isIntact)
	})
	switch {
	case err != nil:
		return nil, translateError(err)
	case !exists:
		return nil, storage.ErrNotFound
	case !isIntact:
		return nil, &storage.CorruptionError{}
	}
	return head, nil
}

// ListPinned implements [storage.Store].
func (s *store) ListPinned() (pinned []storage.PinnedSession, err error) {
	const query = "SELECT id, bytes, (SELECT clock FROM raftplay.store) - last_used " +
		"FROM raftplay.sessions WHERE raftplay.is_pinned(owner)"
	err = s.runRead(func(ctx context.Context) error {
		rows, err := s.pool.Query(ctx, query)
		if err != nil {
			return err
		}
		pinned, err = pgx.CollectRows(rows, func(row pgx.CollectableRow) (storage.PinnedSession, error) {
			var id []byte
			var size, idleMicroseconds int64
			err := row.Scan(&id, &size, &idleMicroseconds)
			idle := time.Duration(idleMicroseconds) * time.Microsecond
			return storage.PinnedSession{ID: string(id), Bytes: size, Idle: idle}, err
		})
		return err
	})
	return pinned, translateError(err)
}

// sessionReader collects a session's entries up to the first corrupt entry.
type sessionReader struct {
	// These fields hold the current row. A NULL column is nil.
	recordedEntries *int   // entry count in the session's record
	recordedSum     []byte // checksum of the last entry, according to the session's record
	index           *int
	entry           []byte
	sum             []byte
	firstSum        string // checksum of the entry before any rewrite, in hex
	sumValid        *bool

	from     int
	next     int    // expected index of the next row
	prevSum  []byte // checksum of the last intact entry
	rowCount int    // number of entries found, whether intact or not
	corrupt  bool
	end      storage.Position // position after the last intact entry; initially the caller's position
	diverged bool             // whether the entry before from has a different checksum than the caller expects
	head     []byte
	entries  [][]byte
}

// addRow verifies the current row and adds its head or entry to the result. After the first corrupt row, it only counts
// rows. It never fails, because [sessionReader.finalError] reports problems.
func (r *sessionReader) addRow() error {
	if r.index == nil { // The query returns one row even if it finds no entries.
		return nil
	}
	index := *r.index
	if index >= r.from {
		r.rowCount++
	}

	// The query starts with the row before the caller's position. That row's checksum depends on a row that
	// the query did not read, unless it is the head.
	precedesStart := index == r.from-1
	isHead := index < 0
	isVerifiable := !precedesStart || isHead
	failsChecksum := isVerifiable && !*r.sumValid
	if index != r.next || failsChecksum {
		r.corrupt = true
	}
	if r.corrupt {
		return nil
	}

	if precedesStart && r.end.Checksum != "" { // r.end is still the caller's position.
		r.diverged = r.end.Checksum != r.firstSum
	}
	r.acceptRow(index)
	return nil
}

// acceptRow advances past the current row, which is intact and has the given index. It keeps the row's content if the
// caller asked for it.
func (r *sessionReader) acceptRow(index int) {
	r.next = index + 1
	r.prevSum = r.sum
	r.end = storage.Position{Index: r.next, Checksum: r.firstSum}

	if isHead := index < 0; isHead {
		r.head = r.entry
	} else if index >= r.from {
		r.entries = append(r.entries, r.entry)
	}
}

// finalError returns ErrNotFound if the session does not exist, ErrHistoryLost if it does not
// contain the caller's position, a [storage.CorruptionError] if the rows do not match the session's
// record, and otherwise nil.
func (r *sessionReader) finalError() error {
	hasRows := r.index != nil
	hasRecord := r.recordedEntries != nil
	if !hasRecord {
		if !hasRows {
			return storage.ErrNotFound
		}
		return r.corruptionError(0) // The entries have lost their record, so the recorded count is unknown.
	}
	if r.diverged {
		return storage.ErrHistoryLost
	}

	recorded := *r.recordedEntries
	if recorded < r.from { // The session ends before the caller's position.
		// Only a position with a checksum proves that the missing entries once existed.
		if !hasRows && r.end.Checksum != "" {
			return storage.ErrHistoryLost
		}
		return nil
	}

	matchesRecord := r.next == recorded && bytes.Equal(r.prevSum, r.recordedSum)
	if r.corrupt || !matchesRecord {
		return r.corruptionError(recorded)
	}
	return nil
}

// corruptionError counts the entries that follow the intact prefix. recorded is the number of
// entries according to the session's record.
func (r *sessionReader) corruptionError(recorded int) error {
	known := max(recorded, r.from+r.rowCount)
	intact := max(r.next, r.from)
	return &storage.CorruptionError{LostEntries: max(0, known-intact)}
}
