package postgres

import (
	"bytes"
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"raftplay/server/storage"
)

// look reads something, while the store is open.
func (s *store) look(read func(context.Context) error) error {
	if s.over.Err() != nil {
		return storage.ErrClosed
	}
	return s.again(s.over, read)
}

// readSession finds what there is of a session from a place on: its record, and its entries, each with whether it adds up with the
// one before. There is at least one row.
const readSession = `
SELECT s.entries, s.sum, e.at, CASE WHEN e.at >= $3 OR e.at < 0 THEN e.entry END, e.sum,
	e.sum = raftplay.chain(lag(e.sum, 1, '') OVER (ORDER BY e.at), e.session, e.at, e.entry)
FROM (SELECT $1::bytea AS id) AS asked
LEFT JOIN raftplay.sessions AS s ON s.id = asked.id
LEFT JOIN raftplay.entries AS e ON e.session = asked.id AND e.at >= $2
ORDER BY e.at`

// Read returns a session's head, or its entries without the first from.
func (s *store) Read(id string, from int) (head []byte, entries [][]byte, err error) {
	var r *reader
	err = s.look(func(ctx context.Context) error {
		r = &reader{from: from, next: from - 1} // the one before tells what the first has to add up with
		rows, err := s.pool.Query(ctx, readSession, []byte(id), r.next, from)
		if err != nil {
			return err
		}
		_, err = pgx.ForEachRow(rows, []any{&r.kept, &r.last, &r.at, &r.entry, &r.sum, &r.fits}, r.take)
		return err
	})
	if err == nil {
		err = r.verdict()
	}
	if errors.As(err, new(*storage.Damage)) || err == nil {
		return r.head, r.entries, err
	}
	return nil, nil, damageOr(err)
}

// reader takes what is there of a session, up to where it is damaged.
type reader struct {
	// The row that is read. All is nil that is not there.
	kept  *int   // entries, as the session's record says
	last  []byte // sum of the last one, as it says
	at    *int
	entry []byte
	sum   []byte
	fits  *bool

	from    int
	next    int    // where the next one must be
	before  []byte // sum of the last one that was whole
	there   int    // entries, whole or not
	broken  bool
	head    []byte
	entries [][]byte
}

// take takes the row that was read.
func (r *reader) take() error {
	if r.at == nil {
		return nil
	}
	at := *r.at
	if at >= r.from {
		r.there++
	}
	first := at == r.from-1
	if r.broken = r.broken || at != r.next || !*r.fits && (at < 0 || !first); r.broken {
		return nil
	}
	r.next, r.before = at+1, r.sum
	switch {
	case at < 0:
		r.head = r.entry
	case !first:
		r.entries = append(r.entries, r.entry)
	}
	return nil
}

// verdict returns a [storage.Damage] if what was read is not all.
func (r *reader) verdict() error {
	kept := 0
	switch {
	case r.kept == nil && r.at == nil:
		return storage.ErrNone
	case r.kept != nil:
		kept = *r.kept
	}
	if r.kept != nil && (kept < r.from || !r.broken && r.next == kept && bytes.Equal(r.before, r.last)) {
		return nil
	}
	return &storage.Damage{Lost: max(0, max(kept, r.from+r.there)-max(r.next, r.from))}
}
